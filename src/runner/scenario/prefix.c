/* prefix.c - `prefix`: renames the topics that kchaos writes to, and its groups, wherever the scenario names them. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "base/word_list.h"

/* The last four are answers to questions. */
#define KEYS_OF_TOPICS "topic produce consume from partitions replication isr leaders"
/* With "orders/0". Their other values are no topics. */
#define KEYS_OF_PARTITIONS "partition holding what"
#define KEYS_OF_FREE_TEXT \
	"name title about question ask phase note text command maintenance program run undo url body config arrives"

struct renaming {
	struct yaml_doc *doc;
	const char *prefix;
	struct text_list topics, groups;
};

/* Selectors have names after "of": "leader of orders/0", "coordinator of billing". */
static void prefix_rename_text(const struct renaming *r, const char *key, struct ynode *n)
{
	bool is_partition = word_list_has(KEYS_OF_PARTITIONS, key) &&
			    n->text[strcspn(n->text, " /")] == '/';
	const struct text_list *names = is_partition || word_list_has(KEYS_OF_TOPICS, key)
						? &r->topics
						: NULL;
	struct strbuf out = STRBUF_INIT;
	bool follows_coordinator = false;

	for (const char *at = n->text; *at;) {
		size_t len = strcspn(at, " ,/"), gap = strspn(at + len, " ,/");
		char *word = xstrndup(at, len);

		if (names && text_list_has(names, word))
			strbuf_addstr(&out, r->prefix);
		names = strcmp(word, "of") != 0 ? NULL
			: follows_coordinator   ? &r->groups
						: &r->topics;
		follows_coordinator = strcmp(word, "coordinator") == 0;
		strbuf_add(&out, at, len + gap);
		at += len + gap;
		free(word);
	}
	if (out.len != strlen(n->text))
		ynode_set_text(n, strbuf_text(&out));
	strbuf_release(&out);
}

/* NOLINTNEXTLINE(misc-no-recursion): no deeper than YAML_MAX_DEPTH */
static void prefix_rename_in(const struct renaming *r, const char *key, struct ynode *n)
{
	if (ynode_is_scalar(n))
		prefix_rename_text(r, key, n);
	yaml_foreach (e, n)
		if (!e->key || !word_list_has(KEYS_OF_FREE_TEXT, e->key->text))
			prefix_rename_in(r, e->key ? e->key->text : key, e->value);
}

static struct ynode *prefix_new_name(const struct renaming *r, const struct ynode *old)
{
	char *text = xasprintf("%s%s", r->prefix, old->text);
	struct ynode *n = ynode_new_text(r->doc, text, old);

	free(text);
	return n;
}

static void prefix_find_names(struct renaming *r, const struct ynode *workload,
			      const struct ynode *topics)
{
	const struct ynode *topic = ynode_get(workload, "produce"),
			   *group = ynode_get(workload, "group");
	const struct ynode *existing =
		topic ? ynode_get(ynode_get(topics, topic->text), "existing") : NULL;

	if (topic && ynode_key(topics, topic->text) &&
	    (!existing || strcmp(existing->text, "false") == 0))
		text_list_add(&r->topics, topic->text);
	if (ynode_is_scalar(group) && !ynode_is_null(group))
		text_list_add(&r->groups, group->text);
}

static void prefix_rename_workload(const struct renaming *r, struct ynode *workload)
{
	const struct ynode *group = ynode_get(workload, "group");

	if (group && text_list_has(&r->groups, group->text))
		ynode_put(workload, ynode_key(workload, "group"),
			  prefix_new_name(r, group));
	prefix_rename_in(r, "", workload);
}

void prefix_apply(struct yaml_doc *doc)
{
	const struct ynode *prefix = ynode_get(doc->root, "prefix"),
			   *workloads = ynode_get(doc->root, "workloads");
	struct ynode *topics = ynode_get(doc->root, "topics");
	struct renaming r = {.doc = doc};

	if (ynode_is_null(prefix) || !ynode_is_map(topics))
		return;
	r.prefix = prefix->text;
	yaml_foreach (e, workloads)
		prefix_find_names(&r, e->value, topics);
	yaml_foreach (e, workloads)
		prefix_rename_workload(&r, e->value);
	for (size_t i = 0; i < topics->len; i++)
		if (text_list_has(&r.topics, topics->items[i].key->text))
			topics->items[i].key = prefix_new_name(&r, topics->items[i].key);
	prefix_rename_in(&r, "", ynode_get(doc->root, "phases"));
	prefix_rename_in(&r, "", ynode_get(doc->root, "expect"));
	yaml_foreach (e, ynode_get(doc->root, "questions"))
		prefix_rename_in(&r, "", ynode_get(e->value, "answer"));
	text_list_release(&r.topics);
	text_list_release(&r.groups);
}
