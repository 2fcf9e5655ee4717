#include "docker/own_container.h"

#include <fcntl.h>
#include <inttypes.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/os.h"
#include "base/rng.h"
#include "docker/exec.h"
#include "docker/spec.h"

enum { ID_LEN = 64 };

/* Every id of a container in a path. */
static void own_container_add_ids(struct text_list *out, const char *path, size_t len)
{
	for (size_t i = 0, n; i < len; i += n + 1) {
		n = strspn(path + i, "0123456789abcdef");
		if (n == ID_LEN) {
			char *id = xstrndup(path + i, n);

			text_list_add_once(out, id);
			free(id);
		}
	}
}

/* Engines lay these over the image's own, from the folder that they have for the container. */
static bool is_given(const char *target, size_t len)
{
	static const char *const given[] = {"/etc/hostname", "/etc/hosts",
					    "/etc/resolv.conf"};

	for (size_t i = 0; i < ARRAY_LEN(given); i++)
		if (strlen(given[i]) == len && memcmp(given[i], target, len) == 0)
			return true;
	return false;
}

/* "1126 1117 254:0 /lib/docker/containers/ID/hostname /etc/hostname rw,relatime - ext4 ..." */
static bool read_mount(const char *line, struct text_list *out)
{
	enum { SOURCE = 3 };
	const char *source, *target;

	for (int i = 0; i < SOURCE; i++) {
		line += strcspn(line, " \n");
		line += *line == ' ';
	}
	source = line;
	line += strcspn(line, " \n");
	target = line + (*line == ' ');
	if (!is_given(target, strcspn(target, " \n")))
		return false;
	own_container_add_ids(out, source, (size_t)(line - source));
	return true;
}

void own_container_guesses(const char *mounts, const char *groups, const char *hostname,
			   struct text_list *out)
{
	bool is_contained = false;

	for (const char *line = mounts; *line; line += *line == '\n') {
		is_contained |= read_mount(line, out);
		line += strcspn(line, "\n");
	}
	if (!is_contained)
		return;
	own_container_add_ids(out, groups, strlen(groups));
	if (*hostname)
		text_list_add_once(out, hostname);
}

/* The root comes first, because a volume there could be in another container, too. An empty file of a name that
 * no other process has; NULL: no directory is writable. Caller frees. */
static char *make_proof(void)
{
	static const char *const dirs[] = {"", "/var/tmp", "/tmp"};
	uint64_t number = rng_fresh_seed();

	for (size_t i = 0; i < ARRAY_LEN(dirs); i++) {
		char *path = xasprintf("%s/.kchaos-%016" PRIx64, dirs[i], number);
		int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

		if (fd >= 0) {
			(void)close(fd); /* nothing was written to it */
			return path;
		}
		free(path);
	}
	return NULL;
}

static bool has_file(struct engine *en, const char *id, const char *path)
{
	struct strbuf empty = STRBUF_INIT;
	struct err ignored = {0}; /* then it is not shown to be this one */
	bool has = container_read_file(en, id, path, 0, &empty, &ignored) == ENGINE_DONE;

	strbuf_release(&empty);
	return has;
}

char *own_container_verify(struct engine *en, const struct text_list *guesses)
{
	char *path = guesses->len ? make_proof() : NULL, *found = NULL;

	for (size_t i = 0; path && !found && i < guesses->len; i++)
		if (has_file(en, guesses->items[i], path))
			found = xstrdup(guesses->items[i]);
	if (path)
		(void)unlink(path);
	free(path);
	return found;
}

void own_container_candidates(struct text_list *out)
{
	char *mounts = os_process_info(0, "mountinfo");
	char *groups = os_process_info(0, "cgroup");
	char hostname[256] = "";

	(void)gethostname(hostname, sizeof(hostname) - 1); /* stays "" */
	own_container_guesses(mounts, groups, hostname, out);
	free(mounts);
	free(groups);
}

char *own_container_find(struct engine *en)
{
	struct text_list guesses = {0};
	char *found;

	own_container_candidates(&guesses);
	found = own_container_verify(en, &guesses);
	text_list_release(&guesses);
	return found;
}
