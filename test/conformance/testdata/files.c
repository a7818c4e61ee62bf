// The calls on files, with good and bad arguments.
#include "probe.h"
#include <linux/aio_abi.h>
#include <linux/fs.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/uio.h>

static void describe(int fd) {
	struct stat s;
	unsigned char data[64];
	unsigned hash = 0;
	for (long n = pread(fd, data, sizeof data, 0); n > 0;) hash = 31 * hash + data[--n];
	fstat(fd, &s);
	SHOW(s.st_size), SHOW(s.st_nlink), SHOW(s.st_mode), SHOW(hash), SHOW(lseek(fd, 0, SEEK_CUR));
}

PROBE(writes) {
	int source = file("source"), ends[2], flags[] = {O_RDWR, O_RDWR | O_APPEND, O_RDWR | O_SYNC, O_RDONLY, O_PATH};
	struct iovec parts[] = {{"ab", 2}, {"c", 1}};
	pipe(ends), close(file("f"));
	for (int i = 0; i < 5; i++) {
		long from = 1, fd = open("f", flags[i]);
		CALL(write, fd, "x", 1), CALL(write, fd, "", 0), CALL(write, fd, 8, 1);
		CALL(pwrite64, fd, "y", 1, 20), CALL(pwrite64, fd, "y", 1, -2);
		CALL(writev, fd, parts, 2), CALL(writev, fd, 8, 2), CALL(writev, fd, parts, -1);
		CALL(pwritev, fd, parts, 2, 5), CALL(pwritev2, fd, parts, 2, -1, 0, RWF_APPEND), CALL(pwritev2, fd, parts, 2, 0, 0, 1 << 30);
		CALL(sendfile, fd, source, &from, 2), CALL(copy_file_range, source, &from, fd, 0, 100), SHOW(from);
		write(ends[1], "pq", 2), CALL(splice, ends[0], 0, fd, 0, 2);
		describe(fd);
		CALL(ftruncate, fd, 30), CALL(ftruncate, fd, -1), CALL(fallocate, fd, 0, 0, 40), CALL(fallocate, fd, 0, -1, 0);
		CALL(fallocate, fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 1, 2), CALL(ioctl, fd, FICLONE, source);
		CALL(fsync, fd), CALL(fdatasync, fd);
		describe(fd), CALL(close, fd);
	}
	CALL(truncate, "f", 3), CALL(truncate, ".", 0), CALL(fsync, ends[0]), CALL(fsync, open(".", O_PATH)), CALL(fsync, open(".", O_RDONLY));
	CALL(syncfs, -1), CALL(syncfs, open(".", O_PATH));
}

// These wait for what all other programs have written.
ALONE(whole_disk) { CALL(syncfs, file("f")), CALL(sync); }

PROBE(names) {
	long how[] = {O_RDWR | O_CREAT | O_EXCL, 0600, 0}, here = AT_FDCWD;
	for (int again = 0; again < 2; again++) {
		CALL(creat, "a", 0666), CALL(open, "b", O_CREAT | O_EXCL, 0600), CALL(openat, here, "c/", O_CREAT, 0600);
		CALL(openat2, here, "c", how, sizeof how), CALL(open, 8, O_CREAT), CALL(open, "", O_CREAT);
		CALL(mkdir, "d", 0700), CALL(mkdirat, here, "d/e", 0700), CALL(mknod, "p", S_IFIFO | 0600), CALL(mknodat, here, "q", S_IFSOCK);
		CALL(link, "a", "l"), CALL(linkat, here, "a", here, "m"), CALL(symlink, "s", "s"), CALL(symlinkat, "a", here, "t"), CALL(creat, "s");
	}
	for (int again = 0; again < 2; again++) {
		CALL(rename, "a", "l"), CALL(rename, "d", "d/e/f"), CALL(renameat, here, "b", here, "c");
		CALL(renameat2, here, "a", here, "c", RENAME_NOREPLACE), CALL(renameat2, here, "a", here, "c", RENAME_EXCHANGE);
		CALL(rmdir, "d"), CALL(unlinkat, here, "d/e", AT_REMOVEDIR), CALL(unlink, "p"), CALL(unlink, "q"), CALL(unlink, "s"), CALL(rmdir, "a");
	}
	describe(open("a", O_RDONLY));
}

PROBE(removed_files) {
	int removed = file("a"), replaced = file("b"), twin = file("c");
	char path[40];
	link("c", "d"), link("c", "e"), unlink("a"), rename("d", "b"), unlink("c");
	CALL(write, removed, "x", 1), CALL(fchmod, removed, 0600);
	describe(removed), describe(replaced), describe(twin);
	sprintf(path, "/proc/self/fd/%d", removed), CALL(linkat, AT_FDCWD, path, AT_FDCWD, "back", AT_SYMLINK_FOLLOW);
	flock(twin, LOCK_EX), write(twin, "x", 1), close(twin), CALL(flock, open("e", O_RDONLY), LOCK_EX | LOCK_NB);
}

// Its mount is in a namespace of its own.
ALONE(unmount) {
	mkdir("m", 0700), close(file("m/f"));
	CALL(umount2, "m"), fsync(open("m/f", O_RDONLY));
	if (unshare(CLONE_NEWUSER | CLONE_NEWNS) || RAW(mount, "m", "m", 0, MS_BIND)) return;
	close(file("m/f")), CALL(umount2, "m");
}

PROBE(attributes) {
	long fd = file("f"), value[] = {(long)"v", 1}, here = AT_FDCWD;
	struct stat before, after;
	CALL(chmod, "f", 0400), CALL(fchmod, fd, 0), CALL(write, fd, "x", 1), CALL(fchmodat, here, "f", 0640), CALL(fchmodat2, here, "f", 0600);
	CALL(setxattr, "f", "user.a", "v", 1), CALL(lsetxattr, "f", "user.b", "v", 1), CALL(fsetxattr, fd, "user.c", "v", 1);
	CALL(setxattrat, here, "f", 0, "user.d", value, sizeof value), CALL(flistxattr, fd);
	CALL(removexattr, "f", "user.a"), CALL(lremovexattr, "f", "user.b"), CALL(fremovexattr, fd, "user.a");
	CALL(removexattrat, here, "f", 0, "user.d"), CALL(flistxattr, fd);
	fstat(fd, &before), usleep(20000), pwrite(fd, "x", 1, 0), fstat(fd, &after);
	SHOW(nanos(before.st_atim) == nanos(after.st_atim));
	describe(fd);
}

PROBE(mappings) {
	int fd = file("f");
	char *page = (char *)TRY(mmap, 0, 8192, PROT_READ, MAP_SHARED, fd);
	CALL(mprotect, page, 4096, PROT_READ | PROT_WRITE), CALL(pkey_mprotect, page, 4096, PROT_READ | PROT_WRITE, -1);
	*page = 'm';
	CALL(msync, page, 4096, MS_SYNC), CALL(msync, page + 1, 1, MS_SYNC), CALL(msync, page, 4096, MS_SYNC | MS_ASYNC);
	munmap(page + 4096, 4096), CALL(msync, page, 8192, MS_SYNC);
	TRY(mmap, 0, 4096, PROT_WRITE, MAP_SHARED, open("f", O_RDONLY));
	describe(fd);
}

PROBE(asynchronous) {
	aio_context_t context = 0;
	struct io_event event = {0};
	struct iocb block = {.aio_data = 7, .aio_lio_opcode = IOCB_CMD_PWRITE, .aio_fildes = file("f"), .aio_buf = (long)"abc", .aio_nbytes = 3};
	struct iocb *list = &block;
	CALL(io_setup, 4, &context), CALL(io_submit, context, 1, &list), CALL(io_getevents, context, 1, 1, &event), SHOW(event.res), SHOW(event.data);
	describe(block.aio_fildes);
	block = (struct iocb){.aio_lio_opcode = IOCB_CMD_FSYNC, .aio_fildes = block.aio_fildes};
	CALL(io_submit, context, 1, &list), CALL(io_pgetevents, context, 1, 1, &event), SHOW(event.res);
	block.aio_fildes = 999;
	CALL(io_submit, context, 1, &list), CALL(io_getevents, context, 2, 1, &event), CALL(io_destroy, context), CALL(io_destroy, context);
}

static void watch(const char *name, int mask) {
	int fd = file("f"), watcher = inotify_init1(IN_NONBLOCK);
	_Alignas(struct inotify_event) char events[4096];
	CALL(inotify_add_watch, watcher, name, mask);
	pwrite(fd, "x", 1, 0), fsync(fd), close(fd), rename("f", "g"), unlink("g");
	for (long at = 0, size = read(watcher, events, sizeof events); at < size;) {
		struct inotify_event *event = (void *)(events + at);
		SHOW(event->mask), at += sizeof *event + event->len;
	}
}

PROBE(watch_changes) { watch(".", IN_ALL_EVENTS & ~(IN_OPEN | IN_ACCESS | IN_CLOSE_NOWRITE)); }
ALONE(watch_reads) { watch(".", IN_OPEN | IN_ACCESS); }
ALONE(watch_end) { watch("f", IN_DELETE_SELF); }
ALONE(lease) { CALL(fcntl, file("f"), F_SETLEASE, F_WRLCK); }

ALONE(ring) {
	long parameters[15] = {0};
	int fd = CALL(io_uring_setup, 1, parameters);
	CALL(io_uring_enter, fd);
}
