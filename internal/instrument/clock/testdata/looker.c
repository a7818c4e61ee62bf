// Prints 1 if /proc names the vDSO that the C library uses, and otherwise 0.
#include <stdio.h>
#include <sys/auxv.h>

int main(void) {
	unsigned long pair[2];
	FILE *vector = fopen("/proc/self/auxv", "r");
	while (fread(pair, sizeof pair, 1, vector) == 1) {
		if (pair[0] == AT_SYSINFO_EHDR) printf("%d\n", pair[1] == getauxval(AT_SYSINFO_EHDR));
	}
}
