// probes: runs all probes at once. probes NAME: runs that one here. probes --without NUMBER COMMAND...: forbids a call to a command.
// probes --own-network COMMAND...: gives a command a loopback of its own.
#include "probe.h"
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>

static struct probe {
	const char *name;
	void (*run)(void);
	int alone;
	pid_t process;
} probes[200], *end = probes, *current;

void add(const char *name, void (*run)(void), int alone) { *end++ = (struct probe){name, run, alone, 0}; }

long show(const char *what, long result, int exact) {
	if (result == -1) dprintf(1, "%s: %s = %m\n", current->name, what);
	else dprintf(1, "%s: %s = %ld\n", current->name, what, exact ? result : 0);
	return result;
}

long nanos(struct timespec t) { return t.tv_sec * SECOND + t.tv_nsec; }
struct timespec spec(long n) { return (struct timespec){n / SECOND, n % SECOND}; }

long now(clockid_t clock) {
	struct timespec t = {0};
	clock_gettime(clock, &t);
	return nanos(t);
}

int file(const char *name) {
	int fd = open(name, O_RDWR | O_CREAT | O_TRUNC, 0644);
	if (write(fd, "0123456789", 10) != 10) show(name, -1, 0);
	return fd;
}

static void nothing(int signal) {}
void handle(int signal, int flags) { sigaction(signal, &(struct sigaction){.sa_handler = nothing, .sa_flags = flags}, 0); }

void tick(int signal, long interval) {
	static timer_t timer;
	if (interval) timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = signal}, &timer);
	timer_settime(timer, 0, &(struct itimerspec){spec(interval), spec(interval)}, 0);
}

int status(pid_t child) {
	int result = -1;
	while (waitpid(child, &result, 0) < 0 && errno == EINTR) {}
	return result;
}

pthread_t thread(void *(*run)(void *)) {
	pthread_t t;
	pthread_create(&t, 0, run, 0);
	return t;
}

int listener(int family, int backlog, struct sockaddr_storage *address, socklen_t *size) {
	struct sockaddr_in any = {family, 0, {htonl(INADDR_LOOPBACK)}};
	int fd = socket(family, SOCK_STREAM, 0);
	*size = sizeof *address;
	if (bind(fd, (void *)&any, family == AF_INET ? sizeof any : sizeof any.sin_family) || listen(fd, backlog)) abort();
	getsockname(fd, (void *)address, size);
	return fd;
}

void fill(int fd) {
	static char zeros[1 << 16];
	fcntl(fd, F_SETFL, O_NONBLOCK);
	while (write(fd, zeros, sizeof zeros) > 0) {}
	fcntl(fd, F_SETFL, 0);
}

void forbid(int call) {
	struct sock_filter code[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ, call, 0, 1),
		BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | EPERM), BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
	};
	struct sock_fprog program = {4, code};
	if (RAW(prctl, PR_SET_NO_NEW_PRIVS, 1) || RAW(seccomp, SECCOMP_SET_MODE_FILTER, 0, &program)) abort();
}

// Where namespaces are forbidden, the process stays in the host's network.
static void leave_network(void) {
	if (unshare(CLONE_NEWNET) && unshare(CLONE_NEWUSER | CLONE_NEWNET)) return;
	int fd = socket(AF_INET, SOCK_DGRAM, 0);
	if (ioctl(fd, SIOCSIFFLAGS, &(struct ifreq){.ifr_name = "lo", .ifr_flags = IFF_UP})) abort();
	close(fd);
}

int main(int count, char **args) {
	if (count > 2 && !strcmp(args[1], "--own-network")) {
		leave_network();
		return execv(args[2], args + 2);
	}
	if (count > 3 && !strcmp(args[1], "--without")) {
		forbid(atoi(args[2]));
		return execv(args[3], args + 3);
	}
	for (current = probes; current < end; current++) {
		if (count > 1 ? strcmp(args[1], current->name) : current->alone || (current->process = fork())) continue;
		if (count == 1 && (mkdir(current->name, 0755) || chdir(current->name))) abort();
		current->run();
		return 0;
	}
	int failed = count > 1;
	for (current = probes; current < end; current++) {
		if (current->process) failed |= show("status", status(current->process), 1) != 0;
	}
	return failed;
}
