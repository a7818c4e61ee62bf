// It prints 0, and after a jump of an hour how often the coarse clock has gone back or has passed the fine one.
#include <stdio.h>
#include <time.h>

static long now(clockid_t clock) {
	struct timespec t;
	clock_gettime(clock, &t);
	return t.tv_sec * 1000000000 + t.tv_nsec;
}

int main(void) {
	long end = time(0) + 3600, last = 0, wrong = 0;
	puts("0"), fflush(stdout);
	while (time(0) < end) {
		long coarse = now(CLOCK_MONOTONIC_COARSE);
		wrong += coarse < last || coarse > now(CLOCK_MONOTONIC);
		last = coarse;
	}
	printf("%ld\n", wrong);
}
