// A handler without SA_RESTART interrupts the calls that wait, and no others.
#include "probe.h"
#include <linux/aio_abi.h>
#include <sys/eventfd.h>
#include <sys/mman.h>

// HAIL counts how often a call gets EINTR, if a signal comes within microseconds of its beginning.
#define HAIL(call) do { \
	int interrupted = 0; \
	for (int i = 0; i < 20; i++) { \
		timer_settime(timer, 0, &(struct itimerspec){{0}, {0, 2000 + 300 * i * i}}, 0); \
		interrupted += (long)(call) == -1 && errno == EINTR; \
	} \
	show(#call, interrupted, 1); \
} while (0)

static timer_t timer;

static void aim(int signal) {
	handle(signal, 0);
	timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = signal}, &timer);
}

PROBE(hail_on_files) {
	int fd = file("f");
	aim(SIGALRM);
	HAIL(pwrite(fd, "x", 1, 0));
	HAIL(creat("g", 0600));
	HAIL(rename("g", "h"));
	HAIL(mmap(0, 1, PROT_WRITE, MAP_SHARED, fd, 0));
	HAIL(execl("none", "none", NULL));
	CALL(rt_sigaction, SIGUSR1, 8, 0, 8);
}

PROBE(hail_from_a_terminal) {
	int fd = file("f");
	aim(SIGINT);
	HAIL(write(fd, "x", 1));
}

PROBE(hail_on_others) {
	struct sockaddr_storage address;
	socklen_t size;
	int ends[2], counter = eventfd(0, 0), null = open("/dev/null", O_WRONLY);
	pipe(ends), aim(SIGUSR1);
	int server = listener(AF_UNIX, 4, &address, &size);
	HAIL(eventfd_write(counter, 1));
	HAIL(write(null, "x", 1));
	HAIL(write(ends[1], "x", 1));
	HAIL(connect(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&address, size) ?: accept(server, 0, 0));
}

// poll calls these pipes full, but their last page has room.
PROBE(hail_on_pipes) {
	char text[4096] = "";
	struct iovec parts[] = {{"b", 1}, {"cd", 2}};
	int ends[2];
	pipe(ends), mkfifo("p", 0600), aim(SIGUSR1), signal(SIGPIPE, SIG_IGN);
	int reader = open("p", O_RDONLY | O_NONBLOCK), writer = open("p", O_WRONLY);
	fcntl(ends[1], F_SETPIPE_SZ, 4096), fcntl(writer, F_SETPIPE_SZ, 4096);
	HAIL(write(ends[1], "a", 1));
	HAIL(write(ends[1], "", 0));
	HAIL(RAW(writev, writer, parts, 2));
	show(text, read(ends[0], text, 100), 1), show(text, read(reader, text, 100), 1);
	HAIL(creat("p", 0600));
	close(reader);
	HAIL(write(writer, "a", 1));
	HAIL(open("p", O_RDONLY | O_CREAT, 0600));
}

// These writes add their odd bytes to the last page before they wait, so a signal makes them short.
PROBE(hail_on_large_writes) {
	char text[4098] = "xy";
	struct iovec parts[] = {{"b", 1}, {text, 4097}};
	int ends[2], interrupted = 0;
	pipe(ends), fcntl(ends[1], F_SETPIPE_SZ, 4096), write(ends[1], "a", 1), aim(SIGUSR1);
	for (int i = 0; i < 20; i++) {
		timer_settime(timer, 0, &(struct itimerspec){{0, 20 * MS}, {0, 2000 + 300 * i * i}}, 0);
		interrupted += (i % 2 ? write(ends[1], text, sizeof text) : RAW(writev, ends[1], parts, 2)) < 0;
	}
	timer_delete(timer);
	SHOW(interrupted), show(text, read(ends[0], text, 100), 1);
}

// await_reader starts a process that opens the pipe "p", and tells whether it was seen to wait there.
static int await_reader(pid_t *child) {
	char path[40];
	if (!(*child = fork())) _exit(open("p", O_RDONLY) < 0);
	sprintf(path, "/proc/%d/wchan", *child);
	for (int i = 0; i < 1000; i++, usleep(1000)) {
		char place[40] = "";
		int fd = open(path, O_RDONLY);
		read(fd, place, sizeof place - 1), close(fd);
		if (!strcmp(place, "wait_for_partner") || !strcmp(place, "fifo_open")) return 1;
	}
	return 0;
}

PROBE(hail_on_an_awaited_pipe) {
	int interrupted = 0;
	mkfifo("p", 0600), aim(SIGUSR1);
	for (int i = 0, waits = 1; i < 10 && waits; i++) {
		pid_t child;
		waits = await_reader(&child);
		timer_settime(timer, 0, &(struct itimerspec){{0}, {0, 3000 + 1000 * i * i}}, 0);
		if (waits) interrupted += close(creat("p", 0600)) < 0;
		kill(child, SIGKILL), status(child);
	}
	SHOW(interrupted);
}

PROBE(hail_on_sockets) {
	struct sockaddr_storage address;
	socklen_t size;
	int pair[2], tcp = socket(AF_INET, SOCK_STREAM, 0);
	listener(AF_INET, 1, &address, &size), CALL(connect, tcp, &address, size), socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
	aim(SIGUSR1);
	HAIL(write(tcp, "x", 1));
	HAIL(write(pair[0], "x", 1));
}

// It ends at the first EINTR, as a program does that does not expect one.
ALONE(hail_until_error) {
	int fd = file("f"), failed = 0;
	handle(SIGALRM, 0), tick(SIGALRM, MS / 10);
	for (int i = 0; i < 2000 && !failed; i++) failed = pwrite(fd, "x", 1, 0) < 0;
	tick(0, 0), SHOW(failed);
}

// It says nothing about the error.
ALONE(hail_until_exit) {
	int fd = SHOW(file("f"));
	handle(SIGALRM, 0), tick(SIGALRM, MS / 10);
	for (int i = 0; i < 2000; i++) {
		if (pwrite(fd, "x", 1, 0) < 0) _exit(1);
	}
}

ALONE(handler_without_signal) { handle(SIGTERM, 0), SHOW(file("f")); }

PROBE(interrupted_waits) {
	struct sockaddr_storage address;
	socklen_t size;
	int full[2], empty[2], pair[2], counter = eventfd(5, 0), source = file("f");
	long start = 0, how[] = {O_RDONLY, 0, 0};
	pipe(full), pipe(empty), socketpair(AF_UNIX, SOCK_STREAM, 0, pair), fill(full[1]), fill(pair[0]), mkfifo("p", 0600);
	listener(AF_UNIX, 0, &address, &size), connect(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&address, size);
	handle(SIGALRM, 0), tick(SIGALRM, 20 * MS);
	CALL(write, full[1], "x", 1), CALL(write, pair[0], "x", 1), SHOW(eventfd_write(counter, -3));
	CALL(sendfile, pair[0], source, &start, 1), CALL(splice, empty[0], 0, source, 0, 1);
	CALL(creat, "p", 0600), CALL(open, "p", O_WRONLY | O_TRUNC), CALL(openat, AT_FDCWD, "p", O_CREAT), CALL(openat2, AT_FDCWD, "p", how, sizeof how);
	CALL(connect, socket(AF_UNIX, SOCK_STREAM, 0), &address, size);
	SHOW(poll(0, 0, 3600000)), SHOW(sleep(3600) > 3000);
}

PROBE(interrupted_events) {
	aio_context_t context = 0;
	struct io_event event;
	struct timespec limit = spec(100 * MS);
	long none = 0, alarms = 1 << (SIGALRM - 1), lets_in[] = {(long)&none, 8}, keeps_out[] = {(long)&alarms, 8};
	RAW(io_setup, 1, &context), handle(SIGALRM, 0), tick(SIGALRM, 20 * MS);
	CALL(io_getevents, context, 1, 1, &event), CALL(io_pgetevents, context, 1, 1, &event, &limit, keeps_out);
	RAW(rt_sigprocmask, SIG_BLOCK, &alarms, 0, 8), CALL(io_pgetevents, context, 1, 1, &event, 0, lets_in);
}

PROBE(stop_and_continue) {
	int state, fd = file("f");
	handle(SIGUSR1, 0);
	pid_t child = fork();
	while (!child) {
		if (pwrite(fd, "x", 1, 0) != 1) _exit(1);
	}
	for (int i = 0; i < 3; i++) {
		kill(child, SIGSTOP), waitpid(child, &state, WUNTRACED), SHOW(state);
		kill(child, SIGCONT), waitpid(child, &state, WCONTINUED), SHOW(state);
	}
	kill(child, SIGTERM), SHOW(status(child));
}
