// It makes a ring if it has an argument. It prints a negative number if that fails, and ends with the next line of input.
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

int main(int count, char **args) {
	long parameters[15] = {0};
	printf("%ld\n", count > 1 ? syscall(SYS_io_uring_setup, 1, parameters) : (long)(__builtin_ia32_rdtsc() >> 1));
	fflush(stdout);
	getchar();
}
