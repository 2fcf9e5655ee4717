#include "base/spill.h"

#include "base/mem.h"

#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum {
	SPILL_FROM_BYTES = 256 * 1024,
	/* about 1 MiB of items */
	STEPS_PER_TRIM = 16384,
	ZEROS_BYTES = 64 * 1024,
};

struct spill_region {
	void *at;
	size_t bytes;
	int fd;
	bool is_writable;
};

static struct {
	pthread_mutex_t lock;
	struct spill_region *at;
	size_t len;
} spill_regions = {.lock = PTHREAD_MUTEX_INITIALIZER};

/* At its address, if it has one. */
static bool spill_region_map(struct spill_region *r)
{
	void *at = mmap(r->at, r->bytes, PROT_READ | (r->is_writable ? PROT_WRITE : 0),
			(r->is_writable ? MAP_SHARED : MAP_PRIVATE) |
				(r->at ? MAP_FIXED : 0),
			r->fd, 0);

	r->at = at == MAP_FAILED ? NULL : at;
	return r->at != NULL;
}

static void spill_region_add(struct spill_region r)
{
	(void)pthread_mutex_lock(&spill_regions.lock);
	*GROW(spill_regions.at, spill_regions.len) = r;
	(void)pthread_mutex_unlock(&spill_regions.lock);
}

/* Returns its size; 0: no region begins there. */
static size_t spill_region_remove(const void *at)
{
	size_t bytes = 0;

	(void)pthread_mutex_lock(&spill_regions.lock);
	for (size_t i = 0; i < spill_regions.len && !bytes; i++) {
		struct spill_region *r = &spill_regions.at[i];

		if (r->at != at)
			continue;
		bytes = r->bytes;
		(void)close(r->fd); /* its content is not needed */
		*r = spill_regions.at[--spill_regions.len];
	}
	(void)pthread_mutex_unlock(&spill_regions.lock);
	return bytes;
}

/* With a sparse file, a full disk would show later, as SIGBUS. Half of the free space is left to other programs. */
static bool spill_file_fill(int fd, size_t bytes)
{
	static char zeros[ZEROS_BYTES];
	struct statvfs disk;

	if (fstatvfs(fd, &disk) != 0 ||
	    (uint64_t)disk.f_bavail * disk.f_frsize / 2 < bytes)
		return false;
	for (size_t done = 0; done < bytes; done += sizeof(zeros))
		if (write(fd, zeros, sizeof(zeros)) != (ssize_t)sizeof(zeros))
			return false;
	return true;
}

static void *spill_new_in(const char *folder, size_t bytes)
{
	char *path = xasprintf("%s/kchaos-XXXXXX", folder);
	struct spill_region r = {
		.bytes = bytes, .fd = mkstemp(path), .is_writable = true};

	if (r.fd >= 0 && unlink(path) == 0 && fcntl(r.fd, F_SETFD, FD_CLOEXEC) == 0 &&
	    spill_file_fill(r.fd, bytes) && spill_region_map(&r))
		spill_region_add(r);
	else if (r.fd >= 0)
		(void)close(r.fd); /* it is not used */
	free(path);
	return r.at;
}

void *spill_new(size_t n, size_t size)
{
	/* On many systems /tmp is in memory. */
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): the environment changes only before the first thread */
	const char *folders[] = {getenv("TMPDIR"), "/var/tmp", "/tmp"};
	bool is_large = size && n <= SIZE_MAX / size && n * size >= SPILL_FROM_BYTES;
	void *array = NULL;

	for (size_t i = 0; is_large && !array && i < ARRAY_LEN(folders); i++)
		if (folders[i] && *folders[i])
			array = spill_new_in(folders[i], n * size);
	return array ? array : xcalloc(n, size);
}

void spill_free(void *array)
{
	size_t bytes = array ? spill_region_remove(array) : 0;

	if (bytes)
		(void)munmap(array, bytes); /* a valid mapping */
	else
		free(array);
}

void *spill_map_file(int fd, size_t bytes)
{
	struct spill_region r = {.bytes = bytes, .fd = fd};

	if (!spill_region_map(&r))
		return NULL;
	r.fd = bytes >= SPILL_FROM_BYTES ? fcntl(fd, F_DUPFD_CLOEXEC, 0) : -1;
	if (r.fd >= 0)
		spill_region_add(r);
	return r.at;
}

void spill_unmap_file(void *at, size_t bytes)
{
	(void)spill_region_remove(at); /* a small file has none */
	(void)munmap(at, bytes);
}

/* Unlike madvise(), a new mapping in the same place also frees the page tables, and does the same on all systems. */
void spill_step(void)
{
	static thread_local unsigned steps;

	if (++steps % STEPS_PER_TRIM)
		return;
	(void)pthread_mutex_lock(&spill_regions.lock);
	for (size_t i = 0; i < spill_regions.len; i++)
		if (!spill_region_map(&spill_regions.at[i]))
			out_of_memory(1, spill_regions.at[i].bytes);
	(void)pthread_mutex_unlock(&spill_regions.lock);
}
