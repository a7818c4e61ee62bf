// All ways to read the time agree.
#include "probe.h"
#include <sys/sysinfo.h>
#include <sys/timex.h>

// AGREES tests that a call gives a time between two readings of a clock. The slack is for coarser units.
#define AGREES(clock, slack, call, value) do { \
	long before = now(clock); \
	if ((call) != -1) show(#value, before - (slack) <= (value) && (value) <= now(clock) + (slack), 1); \
} while (0)

// TICKED tests that a call gives a time, in whole units, between the coarse clock before it and the fine clock after it.
#define TICKED(clock, unit, call, value) do { \
	long before = now(clock##_COARSE) / (unit); \
	if ((call) != -1) { \
		long got = (value); \
		show(#value, before <= got && got <= now(clock) / (unit), 1); \
	} \
} while (0)

static long micros(struct timeval t) { return t.tv_sec * SECOND + t.tv_usec * 1000; }

PROBE(readings) {
	struct timespec t;
	struct timeval v;
	struct timex x = {0};
	struct sysinfo info;
	time_t seconds;
	for (int clock = 0; clock <= CLOCK_TAI; clock++) {
		AGREES(clock, 0, CALL(clock_gettime, clock, &t), nanos(t));
		CALL(clock_getres, clock, &t), SHOW(clock_getres(clock, &t) ?: nanos(t));
	}
	TICKED(CLOCK_REALTIME, 1, 0, now(CLOCK_REALTIME_COARSE));
	TICKED(CLOCK_MONOTONIC, 1, 0, now(CLOCK_MONOTONIC_COARSE));
	AGREES(CLOCK_REALTIME, 60 * SECOND, 0, now(CLOCK_TAI));
	AGREES(CLOCK_REALTIME, 1000, gettimeofday(&v, 0), micros(v));
	AGREES(CLOCK_REALTIME, 2000, CALL(gettimeofday, &v), micros(v));
	TICKED(CLOCK_REALTIME, SECOND, time(&seconds), seconds);
	TICKED(CLOCK_REALTIME, SECOND, TRY(time, &seconds), seconds);
	TICKED(CLOCK_REALTIME, SECOND, TRY(adjtimex, &x), x.time.tv_sec);
	TICKED(CLOCK_REALTIME, SECOND, TRY(clock_adjtime, CLOCK_REALTIME, &x), x.time.tv_sec);
	AGREES(CLOCK_BOOTTIME, 2 * SECOND, CALL(sysinfo, &info), info.uptime * SECOND);
	CALL(clock_gettime, CLOCK_REALTIME, 8), CALL(gettimeofday, 8), CALL(time, 8);
	long begin = now(CLOCK_MONOTONIC_COARSE), ticks = TRY(times);
	usleep(300000), ticks = RAW(times) - ticks;
	SHOW(ticks * SECOND / sysconf(_SC_CLK_TCK) <= now(CLOCK_MONOTONIC) - begin + 200 * MS);
}

// Were time ahead of the coarse clock, a new file could seem to be from the second before.
PROBE(turn_of_a_second) {
	usleep((SECOND - now(CLOCK_REALTIME) % SECOND) / 1000);
	long library = time(0), kernel = RAW(time), coarse = now(CLOCK_REALTIME_COARSE) / SECOND;
	SHOW(library <= kernel && kernel <= coarse);
}

PROBE(file_times) {
	struct stat s;
	struct statx x;
	int fd = -1;
	TICKED(CLOCK_REALTIME, 1, CALL(fstat, fd = file("f"), &s), nanos(s.st_mtim));
	TICKED(CLOCK_REALTIME, 1, (futimens(fd, 0), CALL(stat, "f", &s)), nanos(s.st_atim));
	TICKED(CLOCK_REALTIME, 1, (symlink("f", "l"), CALL(lstat, "l", &s)), nanos(s.st_ctim));
	TICKED(CLOCK_REALTIME, 1, (unlink("l"), CALL(newfstatat, AT_FDCWD, ".", &s)), nanos(s.st_mtim));
	TICKED(CLOCK_REALTIME, SECOND, CALL(statx, file("g"), "", AT_EMPTY_PATH, STATX_ALL, &x), x.stx_mtime.tv_sec);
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
	AGREES(CLOCK_REALTIME, 0, (send(pair[1], "", 0, 0), recvmsg(pair[0], &message, 0)), nanos(*stamp));
}

// Only with times that Linux refuses: any other could set the host's clock.
ALONE(set_clock) {
	long invalid[] = {-1, -1};
	CALL(clock_settime, CLOCK_REALTIME, invalid), CALL(settimeofday, invalid);
}
