// signals NAME: makes calls that signals disturb, and prints a number.
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

static sigset_t wanted;

static void *steal(void *unused) {
	struct signalfd_siginfo info;
	for (int fd = signalfd(-1, &wanted, SFD_NONBLOCK);; usleep(500)) kill(getpid(), SIGUSR1), read(fd, &info, sizeof info);
}

// Waits for a signal that another thread takes away. It returns an error that Linux does not give, or 0.
static int compete(void) {
	pthread_t thief;
	sigaddset(&wanted, SIGUSR1), sigprocmask(SIG_BLOCK, &wanted, 0), pthread_create(&thief, 0, steal, 0);
	for (int i = 0; i < 100; i++) {
		if (sigtimedwait(&wanted, 0, &(struct timespec){0, 2000000}) < 0 && errno != EINTR && errno != EAGAIN) return errno;
	}
	return 0;
}

// Without a tracer, each of these calls waits for ever.
static int transfer(const char *name) {
	static char data[32 << 20];
	struct iovec parts[] = {{data, 1}, {data, sizeof data}};
	struct msghdr message = {.msg_iov = parts, .msg_iovlen = 2};
	int pair[2], self = getpid();
	socketpair(AF_UNIX, SOCK_STREAM, 0, pair), write(pair[1], data, 2);
	if (fork() == 0) {
		while (getppid() == self && kill(self, SIGWINCH) == 0) usleep(10000);
		_exit(0);
	}
	if (!strcmp(name, "write")) return write(*pair, data, sizeof data);
	if (!strcmp(name, "writev")) return writev(*pair, parts, 2);
	if (!strcmp(name, "send")) return send(*pair, data, sizeof data, 0);
	if (!strcmp(name, "sendmsg")) return sendmsg(*pair, &message, 0);
	if (!strcmp(name, "recv")) return recv(*pair, data, sizeof data, MSG_WAITALL);
	return recvmsg(*pair, &message, MSG_WAITALL);
}

int main(int argc, char **argv) {
	if (!strcmp(argv[1], "ptrace")) printf("%ld\n", ptrace(PTRACE_TRACEME, 0, 0, 0));
	else printf("%d\n", strcmp(argv[1], "compete") ? transfer(argv[1]) : compete());
}
