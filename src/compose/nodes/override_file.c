/*
 * override_file.c - a changed copy of a mounted properties file.
 *
 * Docker would write a copy through a mount into the user's folder. So no mount of the user may hold its path: a mounted
 * folder is replaced by mounts of its other entries.
 */
#include "compose/nodes/overrides.h"

#include "base/file.h"
#include "base/mem.h"
#include "compose/service_files.h"
#include "model/kafka/image_maker.h"

#include <dirent.h>

enum { SPLIT_MOUNTS_MAX = 200, COPIED_PATH_MAX = 100 };

static void service_mount_entry(struct service *s, const struct mount_map *folder,
				const char *name)
{
	char *dir = path_trimmed(folder->target);
	struct mount_map m = {.kind = MOUNT_BIND,
			      .source = path_join(folder->source, name),
			      .target = path_join(dir, name),
			      .is_read_only = folder->is_read_only,
			      .selinux = folder->selinux};
	const struct mount_map *other = mounts_find(s->spec.mounts, s->spec.n_mounts,
						    m.target);

	if (file_exists(m.source) && !(other && path_below(other->target, m.target)))
		*GROW(s->spec.mounts, s->spec.n_mounts) = m;
	else
		FREE_TEXTS(m.source, m.target);
	free(dir);
}

/* False: the folder cannot be listed, or is too large. */
static bool service_mount_entries(struct service *s, const struct mount_map *folder)
{
	DIR *dir = opendir(folder->source);
	const struct dirent *entry;

	if (!dir)
		return false;
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): the folder is open here only */
	while (s->spec.n_mounts < SPLIT_MOUNTS_MAX && (entry = readdir(dir)))
		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
			service_mount_entry(s, folder, entry->d_name);
	(void)closedir(dir);
	return s->spec.n_mounts < SPLIT_MOUNTS_MAX;
}

/* A writable folder may hold data, which a run copies only as a whole mount. Its files alone can be made read-only. */
static bool service_protect_entries(struct service *s, size_t first, const char *path)
{
	for (size_t i = first; i < s->spec.n_mounts; i++) {
		struct mount_map *m = &s->spec.mounts[i];

		if (!path_is_dir(m->source))
			m->is_read_only = true;
		else if (!m->is_read_only &&
			 mounts_find(s->spec.mounts, s->spec.n_mounts, path) != m)
			return false;
	}
	return true;
}

static bool service_split_mount(struct service *s, size_t i, const char *path)
{
	struct mount_map old = s->spec.mounts[i];
	size_t kept = --s->spec.n_mounts;
	bool is_done;

	memmove(s->spec.mounts + i, s->spec.mounts + i + 1,
		(s->spec.n_mounts - i) * sizeof(old));
	is_done = path_below(old.target, path) ||
		  (service_mount_entries(s, &old) &&
		   service_protect_entries(s, kept, path));
	FREE_TEXTS(old.source, old.target, old.options, old.propagation, old.subpath);
	return is_done;
}

/* Bitnami's file lies within the mount for the data, which stays whole. A new volume takes the copy. */
static bool service_unmount(struct service *s, const char *path)
{
	const struct mount_map *m;

	while ((m = mounts_find(s->spec.mounts, s->spec.n_mounts, path))) {
		if (strcmp(path, maker_bitnami.config_file) == 0 &&
		    path_below(maker_bitnami.home, m->target)) {
			*GROW(s->spec.mounts, s->spec.n_mounts) = (struct mount_map){
				.kind = MOUNT_VOLUME, .target = path_dir(path)};
			return true;
		}
		if (m->kind != MOUNT_BIND ||
		    !service_split_mount(s, (size_t)(m - s->spec.mounts), path))
			return false;
	}
	return true;
}

static void properties_append(struct strbuf *text, const struct pair_list *settings)
{
	strbuf_addstr(text, "\n\n"); /* the last line may end with a backslash */
	for (size_t i = 0; i < settings->len; i++) {
		strbuf_addf(text, "%s=", settings->items[i].key);
		for (const char *c = settings->items[i].value; *c; c++)
			strbuf_addf(text, "%s%c", *c == '\\' ? "\\" : "", *c);
		strbuf_addch(text, '\n');
	}
}

/* Only such paths can be compared as texts. */
static bool container_path_is_plain(const char *path)
{
	return *path == '/' && !strstr(path, "//") && !strstr(path, "/./") &&
	       !strstr(path, "/..");
}

static bool service_mounts_are_plain(const struct service *s)
{
	for (size_t i = 0; i < s->spec.n_mounts; i++)
		if (!container_path_is_plain(s->spec.mounts[i].target))
			return false;
	return s->spec.volumes_from.len == 0;
}

int service_override_file(struct service *s, const char *path,
			  const struct pair_list *settings, struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	int rc = service_file_read(s, path, &text, e);

	if (rc == 0 &&
	    (strlen(path) > COPIED_PATH_MAX || !container_path_is_plain(path) ||
	     !service_mounts_are_plain(s) || !service_unmount(s, path)))
		rc = err_set(
			e, CODE_SET_REFUSED,
			"a copy of %s cannot be kept apart from your files; mount that file alone, outside other mounts, or its folder read-only",
			path);
	if (rc == 0) {
		properties_append(&text, settings);
		pair_list_set(&s->files, path, strbuf_text(&text));
		/* The user of the container is not known, and start scripts edit the file. */
		*GROW(s->copies,
		      s->n_copies) = (struct file_copy){.path = xstrdup(path),
							.text = strbuf_detach(&text),
							.mode = 0666};
	}
	strbuf_release(&text);
	return rc;
}
