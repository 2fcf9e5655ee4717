#include "base/written.h"

#include "base/file.h"
#include "base/mem.h"

#include <fcntl.h>
#include <openssl/sha.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

typedef unsigned char written_sum[SHA256_DIGEST_LENGTH];

/* Locked. -1: it cannot be opened, or belongs to another user. */
static int written_open_in(const char *folder, const char *name)
{
	char *path = path_join(folder, name);
	int fd = -1;
	struct stat st;

	if (file_make_dirs(folder, &(struct err){0}) == 0)
		fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	free(path);
	if (fd < 0 ||
	    (fstat(fd, &st) == 0 && st.st_uid == geteuid() && flock(fd, LOCK_EX) == 0))
		return fd;
	(void)close(fd); /* it was not used */
	return -1;
}

static int written_open(void)
{
	const char *temporary = environment_get("TMPDIR");
	char *state = path_of_state();
	char *name = xasprintf("kchaos-written-%ld", (long)geteuid());
	int fd = state ? written_open_in(state, "written") : -1;

	if (fd < 0)
		fd = written_open_in(temporary && *temporary ? temporary : "/tmp", name);
	free(name);
	free(state);
	return fd;
}

/* Was it known? With `remembers` it becomes the newest. */
static bool written_look_up(const struct strbuf *content, bool remembers)
{
	int fd = written_open();
	written_sum *sums;
	size_t len, at = 1;
	ssize_t bytes;

	if (fd < 0)
		return false;
	sums = xcalloc(1 + WRITTEN_MOST, sizeof(*sums));
	(void)SHA256((const unsigned char *)strbuf_text(content), content->len, sums[0]);
	bytes = pread(fd, sums + 1, WRITTEN_MOST * sizeof(*sums), 0);
	len = bytes > 0 ? (size_t)bytes / sizeof(*sums) : 0;
	while (at <= len && memcmp(sums[at], sums[0], sizeof(*sums)) != 0)
		at++;
	/* Those before it move back by one, into its place or over the oldest. */
	if (remembers)
		(void)file_write_all(fd, (const char *)sums,
				     (at < WRITTEN_MOST ? at : WRITTEN_MOST) *
					     sizeof(*sums));
	(void)close(fd);
	free(sums);
	return at <= len;
}

void written_remember(const struct strbuf *content)
{
	(void)written_look_up(content, true);
}

bool written_is_known(const struct strbuf *content)
{
	return written_look_up(content, false);
}
