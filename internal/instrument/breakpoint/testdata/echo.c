// Each line of input starts a process that prints it. This is C and C++.
#include <unistd.h>

#ifdef __cplusplus
namespace wal {
template <class T> long append(T line) { return write(1, line, 2); }
}
using wal::append;
#else
static long append(char *line) { return write(1, line, 2); }
#endif

void unused(void) {}

int main(void) {
  char line[2];
  while (read(0, line, 2) == 2)
    if (fork() == 0) return append(line) != 2;
}
