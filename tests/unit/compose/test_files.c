/*
 * Compose files that take in others: tests/data/compose-files/NAME/compose.yaml. NAME/expected says what
 * is told about them and what their services are in the end; GOLDEN_WRITE=1 writes it anew. The values are
 * those that compose-go, the reader inside docker compose, makes of the same folders.
 */
#include "compose/service.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "unit.h"

#include <dirent.h>
#include <unistd.h>

#define FOLDER "tests/data/compose-files"

static char *names[100];
static int n_names;

/* Paths of this machine become "DIR/...", names of projects are the file's own. */
static void put_path(struct strbuf *out, const char *path)
{
	char *here = realpath(FOLDER, NULL);
	size_t n = strlen(here);

	if (path && strncmp(path, here, n) == 0)
		strbuf_addf(out, "DIR%s", path + n);
	else
		strbuf_addstr(out, path ? path : "-");
	free(here);
}

static void put_texts(struct strbuf *out, const char *what, const struct text_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		strbuf_addf(out, "%s%s", i ? " | " : what, l->items[i]);
	if (l->len)
		strbuf_addch(out, '\n');
}

static int by_key(const void *a, const void *b)
{
	return strcmp(((const struct env_var *)a)->key, ((const struct env_var *)b)->key);
}

static void put_service(struct strbuf *out, const struct service *s)
{
	struct env_var *env = xmemdup(s->env, s->n_env * sizeof(*env));

	strbuf_addf(out, "%s: %s\n", s->name, s->spec.image);
	qsort(env, s->n_env, sizeof(*env), by_key);
	for (size_t i = 0; i < s->n_env; i++)
		strbuf_addf(out, "  %s=%s\n", env[i].key, env[i].value);
	for (size_t i = 0; i < s->spec.n_ports; i++)
		strbuf_addf(out, "  port %u:%u\n", (unsigned)s->spec.ports[i].host_port,
			    (unsigned)s->spec.ports[i].container_port);
	for (size_t i = 0; i < s->spec.n_mounts; i++) {
		strbuf_addstr(out, "  mount ");
		put_path(out, s->spec.mounts[i].source);
		strbuf_addf(out, " at %s%s\n", s->spec.mounts[i].target,
			    s->spec.mounts[i].is_read_only ? ", read-only" : "");
	}
	for (size_t i = 0; i < s->spec.labels.len; i++)
		strbuf_addf(out, "  label %s=%s\n", s->spec.labels.items[i].key,
			    s->spec.labels.items[i].value);
	put_texts(out, "  command ", &s->spec.cmd);
	put_texts(out, "  entrypoint ", &s->spec.entrypoint);
	put_texts(out, "  dns ", &s->spec.dns);
	for (size_t i = 0; i < s->n_depends; i++)
		strbuf_addf(out, "  after %s\n", s->depends[i].service);
	for (size_t i = 0; i < s->n_networks; i++)
		strbuf_addf(out, "  network %s\n", s->networks[i].key);
	free(env);
}

static char *read_folder(const char *name)
{
	char *yaml = xasprintf(FOLDER "/%s/compose.yaml", name);
	struct compose_opts opts = {0};
	struct strbuf out = STRBUF_INIT;
	struct text_list files = {0};

	diags = (struct diags)DIAGS_INIT;
	compose = compose_load(yaml, &opts, &diags);
	diags_text(&diags, &out);
	if (compose) {
		compose_paths(compose, &files);
		strbuf_addf(&out, "project %s\n", compose_project(compose));
		for (size_t i = 0; i < files.len; i++) {
			strbuf_addstr(&out, "file ");
			put_path(&out, files.items[i]);
			strbuf_addch(&out, '\n');
		}
		text_list_release(&files);
	}
	for (size_t i = 0; compose && i < compose->n_services; i++)
		put_service(&out, &compose->services[i]);
	free(yaml);
	return strbuf_detach(&out);
}

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(files_are_merged_as_compose_merges_them, n_names)
{
	char *path = xasprintf(FOLDER "/%s/expected", names[_i]);
	char *said = read_folder(names[_i]);
	struct strbuf want = STRBUF_INIT;
	struct err e = {0};

	if (getenv("GOLDEN_WRITE"))
		ck_assert_int_eq(file_write_atomic(path, said, strlen(said), &e), 0);
	ck_assert_msg(file_read(path, 1 << 20, &want, &e) == 0, "%s", e.msg);
	ck_assert_msg(strcmp(strbuf_text(&want), said) == 0, "%s: expected\n%s\nsaid\n%s",
		      names[_i], strbuf_text(&want), said);
	strbuf_release(&want);
	free(said);
	free(path);
}

TEST(the_corpus_is_there)
{
	ck_assert_int_ge(n_names, 5);
}

static int by_text(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Before the loop above is counted. */
__attribute__((constructor)) static void list_corpus(void)
{
	DIR *dir = opendir(FOLDER);
	const struct dirent *entry;

	while (dir && (entry = readdir(dir)) && n_names < (int)ARRAY_LEN(names))
		if (entry->d_name[0] != '.')
			names[n_names++] = xstrdup(entry->d_name);
	if (dir)
		closedir(dir);
	qsort(names, (size_t)n_names, sizeof(char *), by_text);
}
