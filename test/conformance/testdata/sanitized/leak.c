// With an argument it leaks. It has a second thread, and a handler for which the disk model traces it.
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static void *volatile last;
static void nothing(int signal) {}
static void *idle(void *unused) { for (;;) pause(); }

int main(int count, char **args) {
	pthread_t thread;
	sigaction(SIGTERM, &(struct sigaction){.sa_handler = nothing}, 0);
	pthread_create(&thread, 0, idle, 0);
	for (int i = 0; count > 1 && i < 100; i++) last = malloc(8);
}
