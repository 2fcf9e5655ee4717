#include "hunt/hunted_scenario.h"

#include "base/mem.h"
#include "base/word_list.h"
#include "base/yaml/emit.h"
#include "model/plan/action.h"
#include "model/plan/expectation.h"

#include <inttypes.h>

/* By default, Linux writes a page to the disk when it has been dirty for this time. */
#define UNFLUSHED_MOST_NS (30 * NS_PER_S)

const char hunt_default_scenario[] =
	"name: promises\n"
	"cluster: {compose: ../compose/combined-3.yaml}\n"
	"topics:\n"
	"  hunt-orders: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}\n"
	"  hunt-copies: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}\n"
	"  hunt-events: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}\n"
	"workloads:\n"
	"  checkout: {produce: hunt-orders, rate: 10/s, transactional: {commit_every: 1s, abort_every: 4}}\n"
	"  copier: {produce: hunt-copies, from: hunt-orders}\n"
	"  ledger: {consume: hunt-copies, isolation: read_committed}\n"
	"  writer: {produce: hunt-events, rate: 15/s, acks: all, idempotent: true}\n"
	"  reader: {consume: hunt-events, group: hunt-readers, members: 2, config: {session.timeout.ms: 10s}}\n"
	"phases: [{name: steady, for: 2s}]\n"
	"expect: [lost: 0, duplicated: 0, reordered: 0, skipped: 0, torn_transactions: 0, aborted_visible: 0, not_exactly_once: 0,\n"
	"  inconsistent_offsets: 0, vanished: 0, nonmonotonic_polls: 0, replicas: identical, exited: 0, stale_controller: {at_most: 8s}]\n";

struct hunted_writer {
	const struct ynode *root;
	const struct hunt_space *space;
	const struct hunt_schedule *schedule;
	struct strbuf out;
	/* `heal` would revert what the first phases have prepared. */
	bool has_lasting_preparation;
};

static const char *hunted_text_at(const struct ynode *map, const char *key)
{
	const struct ynode *n = ynode_get(map, key);

	return n ? n->text : "";
}

const char *hunted_item_name(const struct ynode *item)
{
	return ynode_is_map(item) && item->len ? item->items->key->text : item->text;
}

uint64_t hunted_workload_bit(const struct ynode *root, const char *name)
{
	uint64_t bit = 1;

	yaml_foreach (e, ynode_get(root, "workloads")) {
		if (strcmp(e->key->text, name) == 0)
			return bit;
		bit <<= 1;
	}
	return 0;
}

struct hunt_failure hunt_failure_named(const char *kind, const char *workload)
{
	struct hunt_failure x;

	(void)snprintf(x.name, sizeof(x.name), "%s%s%s", kind,
		       workload && *workload ? " " : "", workload ? workload : "");
	return x;
}

static void hunted_add_entry(struct strbuf *out, const struct yentry *e)
{
	yaml_add_node(out, e->key);
	strbuf_addstr(out, ": ");
	yaml_add_node(out, e->value);
}

static void hunted_add_map_without(struct strbuf *out, const struct ynode *map,
				   const char *key)
{
	const char *comma = "";

	strbuf_addch(out, '{');
	yaml_foreach (e, map)
		if (strcmp(e->key->text, key) != 0) {
			strbuf_addstr(out, comma);
			hunted_add_entry(out, e);
			comma = ", ";
		}
	strbuf_addch(out, '}');
}

static void hunted_add_time(struct strbuf *out, const char *before, int64_t ns,
			    const char *after)
{
	if (ns % NS_PER_S)
		strbuf_addf(out, "%s%" PRId64 "ms%s", before, ns / NS_PER_MS, after);
	else
		strbuf_addf(out, "%s%" PRId64 "s%s", before, ns / NS_PER_S, after);
}

/* ---- cluster, topics and workloads ---- */

static bool hunted_drops_workload(const struct hunted_writer *w, const char *name)
{
	return w->schedule->dropped & hunted_workload_bit(w->root, name);
}

/* kchaos sees each of its records or requests. */
static bool hunted_workload_is_measured(const struct ynode *keys)
{
	return !ynode_get(keys, "program") && !ynode_get(keys, "service");
}

/* Only dropped workloads name it, and no application may use it. */
static bool hunted_drops_topic(const struct hunted_writer *w, const char *name)
{
	bool was_used = false;

	yaml_foreach (e, ynode_get(w->root, "workloads"))
		yaml_foreach (key, e->value) {
			bool names_it = strcmp(key->value->text, name) == 0;

			if (word_list_has("program service arrives", key->key->text) ||
			    (names_it && !hunted_drops_workload(w, e->key->text)))
				return false;
			was_used |= names_it;
		}
	return was_used && !ynode_get(w->root, "watch");
}

/* The actions that would start a workload late are gone. */
static void hunted_add_section(struct hunted_writer *w, const struct yentry *section)
{
	bool of_workloads = strcmp(section->key->text, "workloads") == 0,
	     of_topics = strcmp(section->key->text, "topics") == 0;

	strbuf_addf(&w->out, "%s:\n", section->key->text);
	yaml_foreach (e, section->value) {
		if (of_workloads ? hunted_drops_workload(w, e->key->text)
				 : of_topics && hunted_drops_topic(w, e->key->text))
			continue;
		strbuf_addstr(&w->out, "  ");
		yaml_add_node(&w->out, e->key);
		strbuf_addstr(&w->out, ": ");
		if (of_workloads && ynode_is_map(e->value))
			hunted_add_map_without(&w->out, e->value, "started");
		else
			yaml_add_node(&w->out, e->value);
		strbuf_addch(&w->out, '\n');
	}
}

static void hunted_add_head(struct hunted_writer *w)
{
	yaml_foreach (e, w->root) {
		if (word_list_has("title about question questions seed phases expect",
				  e->key->text) ||
		    strncmp(e->key->text, "x-", 2) == 0)
			continue;
		if (ynode_is_map(e->value) && e->value->len) {
			hunted_add_section(w, e);
		} else {
			hunted_add_entry(&w->out, e);
			strbuf_addch(&w->out, '\n');
		}
	}
}

/* ---- expectations ---- */

static bool hunted_name_counts(const char *name, enum anomaly anomaly)
{
	const struct expect_row *row = expect_row_find(name);

	return row && row->counts == anomaly;
}

/* No fault that Kafka promises to survive may break it. Limits on time and availability are not of this kind. */
static bool expect_row_is_about_safety(const struct expect_row *row)
{
	return (row->harm <= HARM_RECORDS && row->harm != HARM_DESIGN) ||
	       row->traits & EXPECT_OF_SPLIT_BRAIN;
}

/* The scenario's expectations about safety. */
struct safety_items {
	struct safety_item {
		const struct yentry *entry;
		bool is_kept;
	} * at;
	size_t len;
};

static bool safety_items_keep(const struct safety_items *all, const char *kind)
{
	for (size_t i = 0; i < all->len; i++)
		if (all->at[i].is_kept && strcmp(all->at[i].entry->key->text, kind) == 0)
			return true;
	return false;
}

/* The `command` of a phase may hold only in that phase. */
static void safety_items_add(struct safety_items *all, const struct ynode *list,
			     bool of_phase)
{
	yaml_foreach (e, list) {
		const char *kind = hunted_item_name(e->value);
		const struct expect_row *row = expect_row_find(kind);
		const struct ynode *keys = ynode_get(e->value, kind);
		bool is_local = of_phase && expect_name_is(kind, EXPECT_RUNS_COMMAND);

		if (row && keys && expect_row_is_about_safety(row) &&
		    (!of_phase || is_local || !safety_items_keep(all, kind)))
			*GROW(all->at, all->len) = (struct safety_item){
				e->value->items,
				!is_local && !ynode_get(keys, "at_least")};
	}
}

/* Caller frees `at`. */
static struct safety_items safety_items_of(const struct ynode *root)
{
	struct safety_items all = {0};

	safety_items_add(&all, ynode_get(root, "expect"), false);
	yaml_foreach (e, ynode_get(root, "phases"))
		safety_items_add(&all, ynode_get(e->value, "expect"), true);
	return all;
}

void hunted_list_left_out(const struct ynode *root, struct strbuf *out)
{
	struct safety_items all = safety_items_of(root);

	for (size_t i = 0; i < all.len; i++)
		if (!all.at[i].is_kept)
			strbuf_addf(out, "%s%s %s", out->len ? "; " : "",
				    all.at[i].entry->key->text,
				    ynode_get(all.at[i].entry->value, "at_least")
					    ? "with at_least"
					    : "of a phase");
	free(all.at);
}

/* Returns how many it has added. `stale_controller` is expected in episodes, and the others for the whole run. */
static size_t hunted_add_expectations(struct hunted_writer *w, bool in_episode)
{
	const char *wanted = w->schedule->failure.name,
		   *indent = in_episode ? "    " : "";
	struct safety_items all = safety_items_of(w->root);
	size_t n = 0;

	for (size_t i = 0; i < all.len; i++) {
		const struct yentry *e = all.at[i].entry;
		const char *kind = e->key->text;
		struct hunt_failure its = hunt_failure_named(
			kind, hunted_text_at(e->value, "workload"));

		if (!all.at[i].is_kept ||
		    in_episode != expect_name_is(kind, EXPECT_OF_SPLIT_BRAIN) ||
		    (*wanted && strcmp(wanted, its.name) != 0 &&
		     !hunted_name_counts(kind, ANOMALY_NO_RECOVERY)))
			continue;
		if (!n++)
			strbuf_addf(&w->out, "%sexpect:\n", indent);
		strbuf_addf(&w->out, "%s  - ", indent);
		hunted_add_entry(&w->out, e);
		strbuf_addch(&w->out, '\n');
	}
	free(all.at);
	return n;
}

static void hunted_expect_recovery(struct hunted_writer *w)
{
	strbuf_addstr(&w->out,
		      "    expect:\n      - partitions: {offline: 0, refusing: 0}\n");
	yaml_foreach (e, ynode_get(w->root, "topics"))
		if (!hunted_drops_topic(w, e->key->text))
			strbuf_addf(&w->out, "      - isr: {topic: %s, full: true}\n",
				    e->key->text);
	yaml_foreach (e, ynode_get(w->root, "workloads"))
		if (hunted_workload_is_measured(e->value) &&
		    !hunted_drops_workload(w, e->key->text) &&
		    strcmp(hunted_text_at(e->value, "acks"), "0") != 0)
			strbuf_addf(&w->out,
				    "      - outage: {workload: %s, at_most: 4s}\n",
				    e->key->text);
}

/* ---- phases ---- */

static bool hunted_phase_prepares(const struct ynode *phase)
{
	yaml_foreach (e, ynode_get(phase, "do")) {
		const char *kind = hunted_item_name(e->value);

		if (action_effect(kind) != ACTION_LEAVES_UP ||
		    action_traits(kind) &
			    (ACTION_STARTS_CLIENTS | ACTION_STOPS_CLIENTS) ||
		    !(action_traits(kind) &
		      (ACTION_IS_HARMLESS | ACTION_IS_ORDERLY | ACTION_CONFIGURES_TOPIC)))
			return false;
	}
	return true;
}

/* The phases before the first fault stay if they do or await something. */
static void hunted_add_preparation(struct hunted_writer *w)
{
	yaml_foreach (e, ynode_get(w->root, "phases")) {
		if (!hunted_phase_prepares(e->value))
			break;
		if (!ynode_get(e->value, "do") && !ynode_get(e->value, "until"))
			continue;
		yaml_foreach (item, ynode_get(e->value, "do"))
			w->has_lasting_preparation |= !(
				action_traits(hunted_item_name(item->value)) &
				ACTION_IS_HARMLESS);
		strbuf_addstr(&w->out, "  - ");
		hunted_add_map_without(&w->out, e->value, "expect");
		strbuf_addch(&w->out, '\n');
	}
	strbuf_addstr(&w->out, "  - {name: before the faults, for: 2s}\n");
}

static void hunted_add_faults(struct hunted_writer *w, const struct hunt_episode *e)
{
	const struct hunt_aim *first = &w->space->aims[e->faults->aim];
	int64_t left_ns = episode_length_ns(e);

	strbuf_addstr(&w->out, "    do:\n");
	if (first->separation && !w->has_lasting_preparation)
		strbuf_addf(&w->out, "      - %s\n      - wait: 1s\n", first->separation);
	for (const struct hunt_fault *f = e->faults; f < e->faults + e->len; f++) {
		const struct hunt_aim *a = &w->space->aims[f->aim];
		/* A power cut first waits for what it will lose, so that time is a part of the wait. */
		int64_t unflushed_ns = a->flags & AIM_LOSES_CACHE
					       ? ns_min(f->wait_ns, UNFLUSHED_MOST_NS)
					       : 0;

		if (f->wait_ns > unflushed_ns)
			hunted_add_time(&w->out,
					"      - wait: ", f->wait_ns - unflushed_ns,
					"\n");
		left_ns -= f->wait_ns;
		strbuf_addf(&w->out, "      - %s", a->action);
		if (a->keys) {
			strbuf_addf(&w->out, ": {%s", a->keys);
			if (unflushed_ns)
				hunted_add_time(&w->out, ", unflushed: ", unflushed_ns,
						"");
			hunted_add_time(&w->out, ", for: ", f->for_ns, "}");
		}
		strbuf_addch(&w->out, '\n');
	}
	hunted_add_time(&w->out, "      - wait: ", left_ns, "\n");
	if (!w->has_lasting_preparation || first->flags & AIM_NEEDS_HEAL)
		strbuf_addstr(&w->out, "      - heal\n");
}

static const char *hunted_clients_condition(const struct hunted_writer *w)
{
	yaml_foreach (e, ynode_get(w->root, "expect"))
		if (hunted_name_counts(hunted_item_name(e->value), ANOMALY_NO_RECOVERY))
			return "clients: served";
	yaml_foreach (e, ynode_get(w->root, "workloads"))
		if (hunted_workload_is_measured(e->value))
			return "served: all";
	return "traffic: all";
}

/* An `until` that times out makes a run inconclusive. To fail instead, the last episode gets a fixed time. */
static void hunted_add_episode(struct hunted_writer *w, size_t i)
{
	const struct hunt_episode *e = &w->schedule->episodes[i];
	bool has_fixed_time = hunt_failure_is_recovery(&w->schedule->failure) &&
			      i + 1 == w->schedule->len;

	strbuf_addf(&w->out, "  - name: episode %zu\n%s", i + 1,
		    *w->schedule->failure.name ? "" : "    optional: true\n");
	hunted_add_faults(w, e);
	if (has_fixed_time)
		hunted_add_time(&w->out, "    for: ", episode_length_ns(e) + 3 * NS_PER_S,
				"\n");
	else
		hunted_add_time(&w->out, "    until: {nodes: in-sync, timeout: ",
				episode_length_ns(e) + w->space->recovery_ns, "}\n");
	/* A controller that does not answer counts as stale in any Kafka. */
	if (!(episode_flags(w->space, e) & AIM_SILENCES))
		(void)hunted_add_expectations(w, true);
	strbuf_addf(&w->out, "  - name: recovery %zu\n", i + 1);
	if (has_fixed_time) {
		hunted_add_time(&w->out, "    for: ", w->space->recovery_ns, "\n");
		return;
	}
	strbuf_addf(&w->out, "    do: [wait: 2s]\n    until: {%s",
		    hunted_clients_condition(w));
	hunted_add_time(&w->out, ", timeout: ", w->space->recovery_ns, "}\n");
	if (ynode_get(w->root, "programs"))
		strbuf_addstr(&w->out, "    wait_for_programs: false\n");
}

char *hunted_scenario_text(const struct ynode *root, const struct hunt_space *space,
			   const struct hunt_schedule *s, uint64_t seed)
{
	struct hunted_writer w = {root, space, s, STRBUF_INIT, false};

	hunted_add_head(&w);
	strbuf_addf(&w.out, "seed: %" PRIu64 "\nphases:\n", seed & INT64_MAX);
	hunted_add_preparation(&w);
	/* The waits of an episode must end without any fault. */
	if (!s->len)
		strbuf_addf(&w.out,
			    "  - {name: the nodes are in sync, until: {nodes: in-sync}}\n"
			    "  - {name: the clients are available, until: {%s}}\n",
			    hunted_clients_condition(&w));
	for (size_t i = 0; i < s->len; i++)
		hunted_add_episode(&w, i);
	strbuf_addstr(&w.out, "  - name: after the faults\n    for: 5s\n");
	if (hunt_failure_is_recovery(&s->failure))
		hunted_expect_recovery(&w);
	if (!hunted_add_expectations(&w, false) &&
	    (!*s->failure.name || hunted_name_counts(s->failure.name, ANOMALY_LOST)))
		strbuf_addstr(&w.out, "expect:\n  - lost: 0\n");
	return strbuf_detach(&w.out);
}
