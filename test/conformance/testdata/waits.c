// No timed wait ends early, also not for a signal that the program ignores.
#include "probe.h"
#include <linux/aio_abi.h>
#include <linux/futex.h>
#include <mqueue.h>
#include <sys/epoll.h>
#include <sys/sem.h>
#include <sys/timerfd.h>

// Where time is skipped, the waits last minutes. They must then not end much too late, either.
#define MILLIS (getenv("SKIPPED") ? 200000L : 30L)
#define LATEST (100 * SECOND)
#define MICRO ((struct timeval){MILLIS / 1000, MILLIS % 1000 * 1000})

// LASTS makes a call that waits for "span", "micro" or MILLIS, or until "end". Meanwhile it gets signals, if "ignored" is set.
#define LASTS(clock, ...) do { \
	pid_t sender = disturb(); \
	span = spec(MILLIS * MS), micro = MICRO, end = spec(now(clock) + MILLIS * MS); \
	__VA_ARGS__; \
	show("it has lasted", ended(clock), 1); \
	if (sender) status(sender); \
} while (0)

// WAIT is CALL, and notes the time before it prints.
#define WAIT(name, ...) show(#name "(" #__VA_ARGS__ ")", stamp(RAW(name, __VA_ARGS__)), 1)

static struct timespec span, end;
static struct timeval micro;
static long stamps[CLOCK_TAI + 1], slack;
static int ignored, clocks[] = {CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_BOOTTIME, CLOCK_TAI};

static long stamp(long result) {
	for (int i = 0; i < 4; i++) stamps[clocks[i]] = now(clocks[i]);
	if (result == -1 && (errno == ENOSYS || errno == EPERM)) end = spec(0); // an old kernel, or a sandbox
	return result;
}

static int ended(int clock) { return stamps[clock] + slack >= nanos(end) && (!nanos(end) || stamps[clock] < nanos(end) + LATEST); }

static pid_t disturb(void) {
	pid_t child = ignored ? fork() : 0;
	if (ignored && !child) usleep(5000), kill(getppid(), ignored), usleep(5000), _exit(0);
	return child;
}

// TWICE defines a probe that also runs under ignored signals. Its handler makes the disk model trace it.
#define TWICE(name) \
	static void name(void); \
	PROBE(name##_with_signals) { handle(SIGTERM, 0), signal(ignored = SIGUSR1, SIG_IGN), name(); } \
	PROBE(name)

TWICE(sleeps) {
	LASTS(CLOCK_MONOTONIC, WAIT(nanosleep, &span));
	for (int i = 0; i < 4; i++) {
		LASTS(clocks[i], WAIT(clock_nanosleep, clocks[i], 0, &span));
		LASTS(clocks[i], WAIT(clock_nanosleep, clocks[i], TIMER_ABSTIME, &end));
	}
	SHOW(nanos(span) / MILLIS), span.tv_nsec = -1;
	CALL(nanosleep, &span), CALL(nanosleep, 8), CALL(clock_nanosleep, CLOCK_REALTIME, TIMER_ABSTIME, &span);
}

TWICE(polls) {
	struct epoll_event event;
	long poller = epoll_create1(0), none = 0;
	LASTS(CLOCK_MONOTONIC, WAIT(poll, 0, 0, MILLIS));
	LASTS(CLOCK_MONOTONIC, WAIT(ppoll, 0, 0, &span), SHOW(nanos(span)));
	LASTS(CLOCK_MONOTONIC, WAIT(select, 0, 0, 0, 0, &micro), SHOW(micro.tv_usec));
	LASTS(CLOCK_MONOTONIC, WAIT(pselect6, 0, 0, 0, 0, &span));
	LASTS(CLOCK_MONOTONIC, WAIT(epoll_wait, poller, &event, 1, MILLIS));
	LASTS(CLOCK_MONOTONIC, WAIT(epoll_pwait, poller, &event, 1, MILLIS, &none, 8));
	LASTS(CLOCK_MONOTONIC, WAIT(epoll_pwait2, poller, &event, 1, &span));
	LASTS(CLOCK_MONOTONIC, WAIT(rt_sigtimedwait, &none, 0, &span, 8));
}

TWICE(events) {
	aio_context_t context = 0;
	struct io_event event;
	RAW(io_setup, 1, &context);
	LASTS(CLOCK_MONOTONIC, WAIT(io_getevents, context, 1, 1, &event, &span));
	LASTS(CLOCK_MONOTONIC, WAIT(io_pgetevents, context, 1, 1, &event, &span));
}

TWICE(futexes) {
	enum { lock_pi2 = 13, four_bytes = 2 };
	int word = 0, other = 0, taken = getppid();
	long waiter[] = {0, (long)&word, four_bytes};
	LASTS(CLOCK_MONOTONIC, WAIT(futex, &word, FUTEX_WAIT_PRIVATE, 0, &span));
	LASTS(CLOCK_REALTIME, WAIT(futex, &taken, FUTEX_LOCK_PI, 0, &end));
	for (int i = 0; i < 2; i++) {
		int flag = clocks[i] == CLOCK_REALTIME ? FUTEX_CLOCK_REALTIME : 0;
		LASTS(clocks[i], WAIT(futex, &word, FUTEX_WAIT_BITSET | flag, 0, &end, 0, 1));
		LASTS(clocks[i], WAIT(futex, &word, FUTEX_WAIT_REQUEUE_PI | flag, 0, &end, &other));
		LASTS(clocks[i], WAIT(futex, &taken, lock_pi2 | flag, 0, &end));
		LASTS(clocks[i], WAIT(futex_waitv, waiter, 1, 0, &end, clocks[i]));
		LASTS(clocks[i], WAIT(futex_wait, &word, 0, 1, four_bytes, &end, clocks[i]));
	}
}

TWICE(queues) {
	char name[40];
	sprintf(name, "/whitewater-%d", getpid());
	int queue = mq_open(name, O_RDWR | O_CREAT, 0600, &(struct mq_attr){.mq_maxmsg = 1, .mq_msgsize = 1}), set = semget(IPC_PRIVATE, 1, 0600);
	struct sembuf take = {0, -1, 0}, give = {0, 1, 0};
	mq_unlink(name);
	LASTS(CLOCK_REALTIME, WAIT(mq_timedreceive, queue, name, 1, 0, &end));
	mq_send(queue, "x", 1, 0);
	LASTS(CLOCK_REALTIME, WAIT(mq_timedsend, queue, "x", 1, 0, &end));
	slack = 30 * MS; // older kernels count ticks here, which can come late and all at once
	LASTS(CLOCK_MONOTONIC, WAIT(semtimedop, set, &take, 1, &span));
	LASTS(CLOCK_MONOTONIC, fork() ? WAIT(semop, set, &take, 1) : (nanosleep(&span, 0), _exit(semop(set, &give, 1)), 0));
	semctl(set, 0, IPC_RMID);
}

TWICE(timers) {
	long count, alarms = 1 << (SIGALRM - 1);
	struct itimerspec setting = {{3600}};
	struct itimerval old = {{3600}};
	RAW(rt_sigprocmask, SIG_BLOCK, &alarms, 0, 8);
	for (int i = 0; i < 4; i++) {
		int clock = clocks[i / 2], absolute = i % 2, fd = timerfd_create(clock, 0), timer;
		CALL(timer_create, clock, 0, &timer);
		LASTS(clock, setting.it_value = absolute ? end : span, CALL(timerfd_settime, fd, absolute, &setting), WAIT(read, fd, &count, 8));
		CALL(timerfd_gettime, fd, &setting), SHOW(setting.it_interval.tv_sec);
		LASTS(clock, setting.it_value = absolute ? end : span, CALL(timer_settime, timer, absolute, &setting), WAIT(rt_sigtimedwait, &alarms, 0, 0, 8));
		CALL(timer_gettime, timer, &setting), SHOW(setting.it_interval.tv_sec);
	}
	LASTS(CLOCK_MONOTONIC, old.it_value = micro, CALL(setitimer, ITIMER_REAL, &old), WAIT(rt_sigtimedwait, &alarms, 0, 0, 8));
	CALL(getitimer, ITIMER_REAL, &old), SHOW(old.it_interval.tv_sec);
	TRY(alarm, 3500), getitimer(ITIMER_REAL, &old), SHOW(old.it_value.tv_sec / 1000), SHOW(alarm(0) / 1000);
}

PROBE(time_left) {
	long count, alarms = 1 << (SIGALRM - 1), began = now(CLOCK_MONOTONIC), whole = 3600 * SECOND;
	int once = timerfd_create(CLOCK_MONOTONIC, 0), often = timerfd_create(CLOCK_MONOTONIC, 0), timer;
	struct itimerspec left = {{0}, spec(whole)};
	struct itimerval old;
	struct stat before, after;
	RAW(rt_sigprocmask, SIG_BLOCK, &alarms, 0, 8), RAW(timer_create, CLOCK_MONOTONIC, 0, &timer), close(file("before"));
	timerfd_settime(once, 0, &left, 0), RAW(timer_settime, timer, 0, &left), alarm(3600);
	timerfd_settime(often, 0, &(struct itimerspec){spec(MILLIS * MS / 5), spec(MILLIS * MS / 5)}, 0);
	poll(0, 0, 2 * MILLIS), whole -= MILLIS * MS;
	timerfd_gettime(once, &left), SHOW(nanos(left.it_value) < whole);
	RAW(timer_gettime, timer, &left), SHOW(nanos(left.it_value) < whole);
	getitimer(ITIMER_REAL, &old), SHOW(old.it_value.tv_sec * SECOND < whole), SHOW((alarm(0) - 1) * SECOND < whole);
	SHOW(read(often, &count, 8)), SHOW(count >= 9), SHOW(count <= 1 + (now(CLOCK_MONOTONIC) - began) / (MILLIS * MS / 5));
	fstat(file("after"), &after), stat("before", &before);
	SHOW(nanos(after.st_mtim) - nanos(before.st_mtim) > 2 * MILLIS * MS - 2 * SECOND), SHOW(nanos(after.st_mtim) <= now(CLOCK_REALTIME));
}

ALONE(socket_limits) {
	struct sockaddr_storage address;
	socklen_t size;
	char byte;
	struct iovec part = {&byte, 1};
	struct mmsghdr message = {{.msg_iov = &part, .msg_iovlen = 1}};
	struct timeval limit = MICRO;
	int pair[2], server = listener(AF_UNIX, 1, &address, &size);
	socketpair(AF_UNIX, SOCK_STREAM, 0, pair), fill(*pair), handle(SIGTERM, 0), signal(ignored = SIGUSR1, SIG_IGN);
	setsockopt(*pair, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit), setsockopt(*pair, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
	setsockopt(server, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
	slack = 30 * MS; // Linux counts ticks here
	LASTS(CLOCK_MONOTONIC, WAIT(accept, server));
	LASTS(CLOCK_MONOTONIC, WAIT(accept4, server));
	LASTS(CLOCK_MONOTONIC, WAIT(read, *pair, &byte, 1));
	LASTS(CLOCK_MONOTONIC, WAIT(readv, *pair, &part, 1));
	LASTS(CLOCK_MONOTONIC, WAIT(recvfrom, *pair, &byte, 1));
	LASTS(CLOCK_MONOTONIC, WAIT(recvmsg, *pair, &message));
	LASTS(CLOCK_MONOTONIC, WAIT(recvmmsg, *pair, &message, 1));
	LASTS(CLOCK_MONOTONIC, WAIT(write, *pair, &byte, 1));
	LASTS(CLOCK_MONOTONIC, WAIT(sendto, *pair, &byte, 1));
	LASTS(CLOCK_MONOTONIC, WAIT(sendmsg, *pair, &message));
	LASTS(CLOCK_MONOTONIC, WAIT(sendmmsg, *pair, &message, 1));
}

PROBE(new_socket) { CALL(socket, AF_UNIX, SOCK_STREAM, -1), SHOW(RAW(socket, AF_UNIX, SOCK_STREAM, 0) >= 0); }
