// Threads, fork, vfork, exec and ptrace.
#include "probe.h"
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>

static char *successor[] = {"probes", "next_program", 0};

static void pass_time(void) {
	char text[30];
	sprintf(text, "%ld", now(CLOCK_REALTIME)), setenv("BEFORE", text, 1);
}

ALONE(next_program) {
	long passed = now(CLOCK_REALTIME) - atol(getenv("BEFORE"));
	close(file("next"));
	exit(passed < 0 || passed > 3600 * SECOND);
}

PROBE(write_then_start) {
	int fd = file("f");
	pid_t child;
	pass_time();
	pwrite(fd, "x", 1, 0), posix_spawn(&child, SELF, 0, 0, successor, environ), SHOW(status(child));
	pwrite(fd, "x", 1, 0);
	if (!(child = vfork())) _exit(ftruncate(fd, 1));
	SHOW(status(child));
	if (!(child = fork())) _exit(RAW(execveat, open(SELF, O_PATH), "", successor, environ, AT_EMPTY_PATH));
	SHOW(status(child));
	CALL(execve, "f", successor, environ), CALL(execveat, AT_FDCWD, "none", successor, environ);
}

static void *replace(void *unused) { exit(execv(SELF, successor)); }
PROBE(exec_in_a_thread) { pass_time(), handle(SIGUSR1, 0), pthread_join(thread(replace), 0); }

static pthread_t first;

static void *outlive(void *unused) {
	pthread_join(first, 0);
	struct timespec end = spec(now(CLOCK_REALTIME) + 20 * MS);
	handle(SIGUSR1, 0);
	CALL(clock_nanosleep, CLOCK_REALTIME, TIMER_ABSTIME, &end), SHOW(now(CLOCK_REALTIME) >= nanos(end)), CALL(fsync, file("f"));
	exit(0);
}

PROBE(first_thread_ends) { first = pthread_self(), thread(outlive), RAW(exit); }

static void *append(void *unused) {
	for (int i = 0, fd = open("f", O_WRONLY | O_APPEND); i < 20; i++) write(fd, "x", 1);
	return 0;
}

PROBE(threads_append) {
	int fd = file("f");
	pthread_t all[] = {thread(append), thread(append), thread(append)};
	for (int i = 0; i < 3; i++) pthread_join(all[i], 0);
	SHOW(lseek(fd, 0, SEEK_END));
}

PROBE(own_filter) { forbid(__NR_mkdir), CALL(mkdir, "d", 0700), CALL(fsync, file("f")); }

ALONE(own_listener) {
	struct sock_filter allow = BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW);
	struct sock_fprog program = {1, &allow};
	CALL(prctl, PR_SET_NO_NEW_PRIVS, 1), CALL(seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &program);
}

ALONE(own_tracer) {
	handle(SIGUSR1, 0);
	pid_t child = fork();
	if (!child) _exit(RAW(ptrace, PTRACE_TRACEME) != 0);
	SHOW(status(child));
	if (!(child = fork())) for (;;) pause();
	CALL(ptrace, PTRACE_SEIZE, child), kill(child, SIGKILL), SHOW(status(child));
}

ALONE(private_fork) {
	prctl(PR_SET_DUMPABLE, 0);
	pid_t child = fork();
	if (!child) SHOW(usleep(1000)), _exit(0);
	SHOW(status(child));
}
