// waiter NAME MS [storm]: prints 0, waits in the named way for so many milliseconds, and prints how long that took on its monotonic clock,
// in nanoseconds, or -errno. With "storm", a child keeps sending it a signal that it ignores.
#define _GNU_SOURCE
#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static long monotonic(void) {
	struct timespec t;
	clock_gettime(CLOCK_MONOTONIC, &t);
	return t.tv_sec * 1000000000 + t.tv_nsec;
}

static int await(const char *name, long ms) {
	struct timespec spec = {ms / 1000, ms % 1000 * 1000000};
	struct timeval val = {ms / 1000, ms % 1000 * 1000};
	struct epoll_event event;
	int word = 0, pair[2];
	timer_t timer;
	sigset_t ring;
	sigemptyset(&ring);
	sigaddset(&ring, SIGALRM);
	sigprocmask(SIG_BLOCK, &ring, NULL);
	if (!strcmp(name, "sleep")) return nanosleep(&spec, &spec);
	if (!strcmp(name, "poll")) return poll(NULL, 0, ms);
	if (!strcmp(name, "select")) return select(0, NULL, NULL, NULL, &val);
	if (!strcmp(name, "epoll")) return epoll_wait(epoll_create1(0), &event, 1, ms);
	if (!strcmp(name, "futex")) return syscall(SYS_futex, &word, FUTEX_WAIT, 0, &spec);
	if (!strcmp(name, "signal")) return sigtimedwait(&ring, NULL, &spec);
	if (!strcmp(name, "socket")) {
		socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
		setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &val, sizeof val);
		return read(pair[0], &word, 1);
	}
	if (!strcmp(name, "alarm")) alarm(ms / 1000);
	if (!strcmp(name, "itimer")) setitimer(ITIMER_REAL, &(struct itimerval){.it_value = val}, NULL);
	if (!strcmp(name, "timer")) {
		timer_create(CLOCK_MONOTONIC, NULL, &timer);
		timer_settime(timer, 0, &(struct itimerspec){.it_value = spec}, NULL);
	}
	return sigwaitinfo(&ring, NULL);
}

int main(int argc, char **argv) {
	pid_t self = getpid();
	if (argc > 3 && fork() == 0) {
		while (getppid() == self && kill(self, SIGWINCH) == 0) usleep(10000);
		_exit(0);
	}
	dprintf(1, "0\n");
	long began = monotonic();
	int failed = await(argv[1], atol(argv[2])) < 0 && errno != EAGAIN && errno != ETIMEDOUT;
	dprintf(1, "%ld\n", failed ? -errno : monotonic() - began);
}
