// All ways to read the time agree.
#include "probe.h"
#include <sys/sysinfo.h>
#include <sys/timex.h>

// AGREES tests that a call gives a time between two readings of a clock. The slack is for coarse clocks.
#define AGREES(clock, slack, call, value) do { \
	long before = now(clock); \
	if ((call) != -1) show(#value, before - (slack) <= (value) && (value) <= now(clock) + (slack), 1); \
} while (0)

#define COARSE (10 * SECOND)

static long micros(struct timeval t) { return t.tv_sec * SECOND + t.tv_usec * 1000; }

PROBE(readings) {
	struct timespec t;
	struct timeval v;
	struct timex x = {0};
	struct sysinfo info;
	time_t seconds;
	for (int clock = 0; clock <= CLOCK_TAI; clock++) {
		AGREES(clock, clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE ? COARSE : 0, CALL(clock_gettime, clock, &t), nanos(t));
		CALL(clock_getres, clock, &t), SHOW(clock_getres(clock, &t) ?: nanos(t));
	}
	AGREES(CLOCK_REALTIME, COARSE, 0, now(CLOCK_REALTIME_COARSE));
	AGREES(CLOCK_MONOTONIC, COARSE, 0, now(CLOCK_MONOTONIC_COARSE));
	AGREES(CLOCK_REALTIME, 60 * SECOND, 0, now(CLOCK_TAI));
	AGREES(CLOCK_REALTIME, 1000, gettimeofday(&v, 0), micros(v));
	AGREES(CLOCK_REALTIME, 2000, CALL(gettimeofday, &v), micros(v));
	AGREES(CLOCK_REALTIME, COARSE, time(&seconds), seconds * SECOND);
	AGREES(CLOCK_REALTIME, COARSE, TRY(time, &seconds), seconds * SECOND);
	AGREES(CLOCK_REALTIME, COARSE, TRY(adjtimex, &x), x.time.tv_sec * SECOND);
	AGREES(CLOCK_REALTIME, COARSE, TRY(clock_adjtime, CLOCK_REALTIME, &x), x.time.tv_sec * SECOND);
	AGREES(CLOCK_BOOTTIME, 2 * SECOND, CALL(sysinfo, &info), info.uptime * SECOND);
	CALL(clock_gettime, CLOCK_REALTIME, 8), CALL(gettimeofday, 8), CALL(time, 8);
	long begin = now(CLOCK_MONOTONIC_COARSE), ticks = TRY(times);
	usleep(300000), ticks = RAW(times) - ticks;
	SHOW(ticks * SECOND / sysconf(_SC_CLK_TCK) <= now(CLOCK_MONOTONIC) - begin + 200 * MS);
}

PROBE(file_times) {
	struct stat s;
	struct statx x;
	int fd = -1;
	AGREES(CLOCK_REALTIME, COARSE, CALL(fstat, fd = file("f"), &s), nanos(s.st_mtim));
	AGREES(CLOCK_REALTIME, COARSE, (futimens(fd, 0), CALL(stat, "f", &s)), nanos(s.st_atim));
	AGREES(CLOCK_REALTIME, COARSE, (symlink("f", "l"), CALL(lstat, "l", &s)), nanos(s.st_ctim));
	AGREES(CLOCK_REALTIME, COARSE, (unlink("l"), CALL(newfstatat, AT_FDCWD, ".", &s)), nanos(s.st_mtim));
	AGREES(CLOCK_REALTIME, COARSE, CALL(statx, file("g"), "", AT_EMPTY_PATH, STATX_ALL, &x), x.stx_mtime.tv_sec * SECOND);
	long chosen[] = {1000000000, time(0) - 60, time(0), time(0) + 60};
	for (int i = 0; i < 4; i++) {
		long at = chosen[i], whole[] = {at, at}, parts[] = {at, 7, at, 7};
		CALL(utime, "f", whole), fstat(fd, &s), SHOW(nanos(s.st_mtim) - at * SECOND);
		CALL(utimes, "f", parts), fstat(fd, &s), SHOW(nanos(s.st_mtim) - at * SECOND);
		CALL(utimensat, AT_FDCWD, "f", parts), fstat(fd, &s), SHOW(nanos(s.st_mtim) - at * SECOND);
		CALL(futimesat, AT_FDCWD, "f", parts), fstat(fd, &s), SHOW(nanos(s.st_atim) - at * SECOND);
	}
}

ALONE(packet_times) {
	int pair[2], on = 1;
	long control[8];
	struct msghdr message = {.msg_control = control, .msg_controllen = sizeof control};
	struct timespec *stamp = (void *)CMSG_DATA(CMSG_FIRSTHDR(&message));
	socketpair(AF_UNIX, SOCK_DGRAM, 0, pair), CALL(setsockopt, pair[0], SOL_SOCKET, SO_TIMESTAMPNS, &on, sizeof on);
	AGREES(CLOCK_REALTIME, COARSE, (send(pair[1], "", 0, 0), recvmsg(pair[0], &message, 0)), nanos(*stamp));
}

// Only with times that Linux refuses: any other could set the host's clock.
ALONE(set_clock) {
	long invalid[] = {-1, -1};
	CALL(clock_settime, CLOCK_REALTIME, invalid), CALL(settimeofday, invalid);
}
