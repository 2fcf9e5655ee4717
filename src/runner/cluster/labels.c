#include "runner/cluster/labels.h"

#include <inttypes.h>
#include <pwd.h>
#include <time.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/layout.h"
#include "base/mem.h"
#include "runner/cluster/project.h"

#ifndef KCHAOS_VERSION
#define KCHAOS_VERSION "0"
#endif

char *label_filter(const char *key, const char *value)
{
	return xasprintf("%s=%s", key, value);
}

int containers_labelled(struct engine *en, const char *key, const char *value,
			const char *role, struct container_list *out, struct err *e)
{
	char *texts[] = {value ? label_filter(key, value) : xstrdup(key),
			 role ? label_filter(LABEL_ROLE, role) : NULL};
	const struct text_list labels = {texts, role ? 2 : 1};
	int rc = container_list(en, &labels, out, e);

	free(texts[0]);
	free(texts[1]);
	return rc;
}

char *project_owner_here(void)
{
	struct passwd entry, *found = NULL;
	char texts[4096], host[256] = "";

	(void)getpwuid_r(geteuid(), &entry, texts, sizeof(texts), &found);
	(void)gethostname(host, sizeof(host) - 1);
	if (found)
		return xasprintf("%s@%s", found->pw_name, host);
	return xasprintf("%u@%s", (unsigned)geteuid(), host);
}

void labels_origin(struct pair_list *out)
{
	char *owner = project_owner_here(), started[32];
	time_t now = time(NULL);
	struct tm tm;

	(void)gmtime_r(&now, &tm);
	(void)strftime(started, sizeof(started), "%Y-%m-%dT%H:%M:%SZ", &tm);
	pair_list_set(out, LABEL_OWNER, owner);
	pair_list_set(out, LABEL_STARTED, started);
	free(owner);
}

void labels_beside(const char *project, const char *role, const char *run_id,
		   const char *up, struct pair_list *out)
{
	pair_list_set(out, LABEL_VERSION, KCHAOS_VERSION);
	pair_list_set(out, LABEL_PROJECT, project);
	pair_list_set(out, LABEL_ROLE, role);
	if (up)
		pair_list_set(out, LABEL_UP, up);
	if (run_id)
		pair_list_set(out, LABEL_RUN_ID, run_id);
}

static void own_labels(const struct label_set *l, const char *role, struct pair_list *out)
{
	pair_list_set(out, LABEL_COMPOSE_PROJECT, l->compose->project);
	pair_list_set(out, "com.docker.compose.version", KCHAOS_VERSION);
	labels_beside(l->compose->project, role, l->run_id, l->up, out);
	labels_origin(out);
}

static uint64_t hash_text(uint64_t hash, const char *text)
{
	return hash_number(hash_bytes(hash, text, text ? strlen(text) : 0), 0xff);
}

/* Compose looks only whether there is one; it cannot be its own, which depends on its sources. */
static void config_hash(const struct service *s, char out[65])
{
	for (size_t word = 0; word < 4; word++) {
		uint64_t hash = HASH_START + word;

		hash = hash_text(hash, s->spec.image);
		for (size_t i = 0; i < s->n_env; i++)
			hash = hash_text(hash_text(hash, s->env[i].key), s->env[i].value);
		for (size_t i = 0; i < s->spec.cmd.len; i++)
			hash = hash_text(hash, s->spec.cmd.items[i]);
		(void)snprintf(out + 16 * word, 17, "%016" PRIx64, hash);
	}
}

static void depends_label(const struct service *s, struct pair_list *out)
{
	static const char *const words[] = {
		[DEPENDS_STARTED] = "service_started",
		[DEPENDS_HEALTHY] = "service_healthy",
		[DEPENDS_COMPLETED] = "service_completed_successfully"};
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < s->n_depends; i++)
		strbuf_addf(&text, "%s%s:%s:false", i ? "," : "", s->depends[i].service,
			    words[s->depends[i].kind]);
	pair_list_set(out, "com.docker.compose.depends_on", strbuf_text(&text));
}

/* As Compose lists them: absolute, in the order of merging. */
static void files_label(const struct compose *c, struct pair_list *out)
{
	SCOPED(strbuf_release) struct strbuf files = STRBUF_INIT;

	strbuf_addstr(&files, c->file);
	for (size_t i = 0; i < c->merged.len; i++) {
		SCOPED(text_free) char *real = realpath(c->merged.items[i], NULL);

		strbuf_addf(&files, ",%s", real ? real : c->merged.items[i]);
	}
	pair_list_set(out, LABEL_COMPOSE_FILES, strbuf_text(&files));
}

void labels_service(const struct label_set *l, const struct service *s,
		    const char *image_id, bool is_node, struct pair_list *out)
{
	char hash[65];

	config_hash(s, hash);
	pair_list_copy(out, &s->spec.labels);
	own_labels(l, is_node ? "node" : "service", out);
	if (is_node)
		pair_list_set(out, LABEL_NODES, COUNT_TEXT(l->compose->topology.len));
	pair_list_set(out, LABEL_COMPOSE_SERVICE, s->name);
	pair_list_set(out, "com.docker.compose.container-number", "1");
	pair_list_set(out, LABEL_COMPOSE_ONEOFF, "False");
	pair_list_set(out, "com.docker.compose.config-hash", hash);
	pair_list_set(out, "com.docker.compose.project.working_dir", l->compose->dir);
	files_label(l->compose, out);
	pair_list_set(out, "com.docker.compose.image", image_id);
	depends_label(s, out);
}

/* No config-hash on these: a wrong one makes Compose recreate a network and ask about a volume. */
void labels_network(const struct label_set *l, const struct resource *r,
		    struct pair_list *out)
{
	pair_list_copy(out, &r->labels);
	own_labels(l, "network", out);
	pair_list_set(out, "com.docker.compose.network", r->key);
}

void labels_volume(const struct label_set *l, const struct resource *r, bool is_removed,
		   struct pair_list *out)
{
	pair_list_copy(out, &r->labels);
	if (is_removed)
		own_labels(l, "volume", out);
	pair_list_set(out, LABEL_COMPOSE_PROJECT, l->compose->project);
	pair_list_set(out, LABEL_COMPOSE_VOLUME, r->key);
}
