/*
 * What faults read: selectors, conditions, the undo journal after a crash and what its intents say,
 * a node's kernel as the helper shows it. The first byte picks.
 */
#include "kit.h"

#include "base/log.h"
#include "runner/cluster/fence_case.h"
#include "runner/fault/journal.h"
#include "runner/fault/journal_file.h"
#include "runner/fault/net_script.h"
#include "runner/fault/override_layer.h"
#include "runner/fault/undo.h"
#include "runner/selector/condition.h"
#include "runner/selector/selector.h"

/* ---- a cluster in which most selectors pick something ---- */

struct world {
	struct topology topology;
	struct view view;
	struct plan plan;
	struct ids stopped;
	struct node_labels node_labels;
};

static void tell_node(struct world *w, int32_t id)
{
	struct event reach = EVENT(REACH, NS_PER_S), metadata = EVENT(METADATA, NS_PER_S);

	reach.node = metadata.node = id;
	reach.up = true;
	view_apply(&w->view, &reach);
	reach.side = SIDE_CONTROLLER;
	view_apply(&w->view, &reach);
	metadata.offset = 100;
	view_apply(&w->view, &metadata);
}

static void tell_cluster(struct world *w)
{
	static const int32_t all[] = {1, 2, 3};
	struct event claim = EVENT(CLAIM, NS_PER_S), p = EVENT(PARTITION, NS_PER_S);

	for (int32_t id = 1; id <= 3; id++)
		tell_node(w, id);
	claim.node = 2;
	claim.up = true;
	claim.epoch = 5;
	view_apply(&w->view, &claim);
	p.node = 1;
	p.topic = (char[]){"t"};
	p.leader = 3;
	ids_set(&p.replicas, all, ARRAY_LEN(all));
	ids_set(&p.isr, all, 2);
	view_apply(&w->view, &p);
	ids_release(&p.replicas);
	ids_release(&p.isr);
}

static struct world *world(void)
{
	static struct world w;

	if (w.topology.len)
		return &w;
	w.topology = kit_topology();
	view_init(&w.view, &w.topology);
	tell_cluster(&w);
	*GROW(w.plan.topics, w.plan.n_topics) = (struct topic_plan){
		.name = xstrdup("t"), .partitions = 4, .replication = 3};
	ids_add(&w.stopped, 1);
	node_labels_set(&w.node_labels, "x", &w.stopped);
	return &w;
}

/* ---- selectors ---- */

static void check_picked(const struct ids *l, const struct topology *t)
{
	for (size_t i = 0; i < l->len; i++) {
		MUST(topology_by_id(t, l->id[i]));
		for (size_t k = 0; k < i; k++)
			MUST(l->id[k] != l->id[i]);
	}
}

static void resolve(const struct selector *s)
{
	struct world *w = world();
	struct rng rng;
	struct selector_world now = {.topology = &w->topology,
				     .view = &w->view,
				     .now_ns = NS_PER_S,
				     .stopped = &w->stopped,
				     .node_labels = &w->node_labels,
				     .rng = &rng};
	struct ids out = {0};
	struct strbuf seen = STRBUF_INIT;
	struct err e = {0};

	rng_init(&rng, 7, "fuzz");
	if (kit_said_why(selector_resolve(s, &now, &out, &seen, &e), &e) < 0)
		MUST(out.len == 0);
	else
		check_picked(&out, &w->topology);
	ids_release(&out);
	strbuf_release(&seen);
}

static void selectors(const char *text, UNUSED size_t n)
{
	struct world *w = world();
	struct selector_place place = {0};
	struct selector s;
	struct err e = {0};

	if (kit_said_why(selector_parse(text, &s, &place, &e), &e) < 0) {
		MUST(place.offset + place.length <= strlen(text));
		return;
	}
	MUST(s.len > 0);
	if (kit_said_why(selector_check(&s, &w->topology, &w->plan, &place, &e), &e) < 0)
		MUST(place.offset + place.length <= strlen(text));
	resolve(&s);
	selector_release(&s);
}

/* ---- conditions: "isr 2" ---- */

static void conditions(const char *text, UNUSED size_t n)
{
	struct world *w = world();
	struct condition_world now = {&w->topology, &w->plan, &w->view, NS_PER_S,
				      false,        NULL,     NULL};
	size_t len = strcspn(text, " ");
	char *kind = xstrndup(text, len);
	const char *want = text + len + (text[len] == ' ');
	struct strbuf seen = STRBUF_INIT;

	if (condition_is_told_by(kind, TOLD_BY_VIEW)) {
		(void)condition_holds(kind, want, &now, &seen);
		MUST(seen.len > 0);
	}
	strbuf_release(&seen);
	free(kind);
}

/* ---- the journal ---- */

static void no_log(UNUSED void *arg, UNUSED enum log_level level, UNUSED const char *line)
{
}

/* How many are pending after it was opened; -1: it was refused. */
static int64_t open_and_close(const char *path)
{
	struct ids nodes = {0};
	struct err e = {0};
	struct journal *j = journal_open(path, &e);
	int64_t pending = -1;

	(void)kit_said_why(j ? 0 : -1, &e);
	if (j) {
		pending = (int64_t)journal_pending(j);
		journal_nodes(j, UNDO_START, &nodes);
		MUST((int64_t)nodes.len <= pending);
	}
	ids_release(&nodes);
	journal_close(j);
	return pending;
}

/* Adds to it, and takes all of that back: what was pending before is pending again. */
static void work_with(const char *path, int64_t pending)
{
	struct err e = {0};
	struct journal *j = journal_open(path, &e);
	int64_t number;

	MUST(j && (int64_t)journal_pending(j) == pending);
	number = journal_add_undo(j, UNDO_COMMAND, NULL, "a ~ b\n%7e", &e);
	MUST(number > 0 && (int64_t)journal_pending(j) == pending + 1);
	journal_done(j, number);
	MUST((int64_t)journal_pending(j) == pending);
	journal_close(j);
}

/* Reads the file "j", and removes it. */
static void use_journal(void)
{
	char *path = xasprintf("%s/j", kit_dir());
	int64_t pending = open_and_close(path);

	if (pending > 0) {
		MUST(open_and_close(path) == pending);
		work_with(path, pending);
	}
	kit_remove("j");
	free(path);
}

static void journals(const char *text, size_t n)
{
	log_set_sink(no_log, NULL);
	kit_write("j", text, n);
	use_journal();
}

static void ignore_line(UNUSED void *arg, UNUSED const char *words)
{
}

/* The same with right checksums, which mutations would not hit. */
static void signed_journals(const char *text, UNUSED size_t n)
{
	char *path = xasprintf("%s/j", kit_dir());
	struct journal_file f;
	struct err e = {0};

	log_set_sink(no_log, NULL);
	MUST(journal_file_open(&f, path, ignore_line, NULL, &e) == 0);
	while (*text) {
		size_t len = strcspn(text, "\n");

		if (len)
			MUST(journal_file_append(&f, &e, "%.*s", (int)len, text) == 0);
		text += len + (text[len] == '\n');
	}
	journal_file_close(&f, false);
	use_journal();
	free(path);
}

/* ---- details of intents ---- */

static void overlays(const char *text, UNUSED size_t n)
{
	struct override_layer o, back;
	char *once, *twice;

	if (!override_layer_parse(text, &o))
		return;
	once = override_layer_detail(&o);
	MUST(override_layer_parse(once, &back));
	twice = override_layer_detail(&back);
	MUST(strcmp(once, twice) == 0);
	free(once);
	free(twice);
	override_layer_release(&o);
	override_layer_release(&back);
}

/* A wish that was read is written, read and said again. */
static void wishes(const char *text, UNUSED size_t n)
{
	struct strbuf once = STRBUF_INIT, twice = STRBUF_INIT, said = STRBUF_INIT;
	struct net_fault w, back;

	(void)undo_detail_num(text, "leave", -1);
	if (!net_fault_parse(text, &w))
		return;
	net_fault_write(&w, &once);
	MUST(net_fault_parse(strbuf_text(&once), &back));
	net_fault_write(&back, &twice);
	MUST(strcmp(strbuf_text(&once), strbuf_text(&twice)) == 0);
	net_fault_format(&w, &said);
	MUST(said.len > 0);
	net_fault_release(&w);
	net_fault_release(&back);
	strbuf_release(&once);
	strbuf_release(&twice);
	strbuf_release(&said);
}

/* What the helpers of the fence print. Its addresses become part of a command. */
static void read_fence_output(const char *text)
{
	struct fence_line line = fence_line_read(text);
	struct fence_look look = {0};

	MUST(line.kind != FENCE_LEAVES || !strpbrk(line.connection.to, " ;\n"));
	fence_look_read(text, &look);
	for (size_t i = 0; i < look.n_names; i++)
		MUST(!strpbrk(look.names[i].key, " ;\n"));
	fence_look_release(&look);
}

static void kernels(const char *text, UNUSED size_t n)
{
	struct net_seen seen;
	int64_t packets;

	read_fence_output(text);
	(void)net_count_rules(text, 7, &packets);
	MUST(packets >= 0);
	if (!net_seen_read(text, &seen))
		return;
	MUST(seen.at_wall_ns == NEVER || seen.at_wall_ns >= 0);
	(void)net_count_rules(seen.is, 7, &packets);
	(void)net_has_qdiscs(seen.was);
	net_seen_release(&seen);
}

typedef void fault_fn(const char *text, size_t n);
static fault_fn *const readers[] = {selectors, conditions, journals, signed_journals,
				    overlays,  wishes,     kernels};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct bytes in = {data, size};
	fault_fn *read = readers[take_byte(&in) % ARRAY_LEN(readers)];
	size_t n = in.left;
	char *text = take_text(&in);

	read(text, n);
	free(text);
	return 0;
}
