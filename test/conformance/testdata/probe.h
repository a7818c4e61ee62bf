// A probe prints what Linux answers. It must print the same on a busy machine, so it tests that a wait is not short, never that it is.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

// Older headers lack these.
#define __NR_openat2 437
#define __NR_epoll_pwait2 441
#define __NR_futex_waitv 449
#define __NR_fchmodat2 452
#define __NR_futex_wait 455
#define __NR_setxattrat 463
#define __NR_removexattrat 466

// PROBE defines one, which gets a process and an empty folder. ALONE defines one that runs only if it is named.
#define PROBE(name) DEFINE(name, 0)
#define ALONE(name) DEFINE(name, 1)
#define DEFINE(name, alone) \
	static void name(void); \
	__attribute__((constructor)) static void add_##name(void) { add(#name, name, alone); } \
	static void name(void)
void add(const char *name, void (*run)(void), int alone);

// RAW makes a system call, with zeros for the missing arguments. CALL prints its result too, and TRY only whether it has failed.
#define RAW(name, ...) SIX(__NR_##name, ##__VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define SIX(nr, a, b, c, d, e, f, ...) syscall(nr, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define CALL(name, ...) show(#name "(" #__VA_ARGS__ ")", RAW(name, ##__VA_ARGS__), 1)
#define TRY(name, ...) show(#name "(" #__VA_ARGS__ ")", RAW(name, ##__VA_ARGS__), 0)
#define SHOW(value) show(#value, (long)(value), 1)
long show(const char *what, long result, int exact);

#define SELF "/proc/self/exe"
#define MS 1000000L
#define SECOND (1000 * MS)

long nanos(struct timespec t);
long now(clockid_t clock);
struct timespec spec(long nanos);
int file(const char *name);              // a new one with ten bytes
void handle(int signal, int flags);      // with a handler that does nothing
void tick(int signal, long interval);    // sends it again and again; 0 ends that
int status(pid_t child);                 // waits for it
pthread_t thread(void *(*run)(void *));
int listener(int family, int backlog, struct sockaddr_storage *address, socklen_t *size);
void fill(int fd);                       // until a write would wait
void forbid(int call);                   // as a sandbox does
