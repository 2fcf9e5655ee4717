#include "runner/report/sections/cluster_tables.h"

#include "base/format.h"
#include "base/layout.h"
#include "base/mem.h"
#include "model/messages/catalogue.h"
#include "model/messages/labels.h"

#include <inttypes.h>

enum { WIDTH = 100, LABEL = 24 /* as kafka-metadata-quorum pads them */ };

/* ---- nodes ---- */

static const char *described_node_roles(const struct described_node *n)
{
	if (n->is_broker && n->is_controller)
		return "broker,controller";
	return n->is_broker ? "broker" : "controller";
}

static const char *registration(const struct described_node *n)
{
	const char *is = n->registered ? n->registered : "?";

	return strcmp(is, "no") == 0 ? "unregistered" : is;
}

static void add_broker(struct table *t, const struct description *d,
		       const struct described_node *n, enum lang lang)
{
	struct described_share s = described_share(d, n->id);

	if (!n->is_broker) {
		TABLE_ADD(t, "-", "-", "-", "-", "-", "-");
		return;
	}
	table_add(t, "%s%s%s", label_in(registration(n), lang),
		  n->broker_answers ? "" : ", ",
		  n->broker_answers ? "" : label_in("silent", lang));
	if (d->topics_told) {
		TABLE_ADD(t, COUNT_TEXT(s.leads));
		table_add(t, "%zu %s %zu", s.in_sync, phrase_template(MSG_OUT_OF, lang),
			  s.replicas);
		TABLE_ADD(t, COUNT_TEXT(s.under_min), COUNT_TEXT(s.offline));
	} else {
		TABLE_ADD(t, "?", "?", "?", "?");
	}
	TABLE_ADD(t, n->bytes < 0 ? "?" : BYTES_TEXT(n->bytes));
}

static const char *described_controller_state(const struct description *d,
					      const struct described_node *n)
{
	if (!n->is_controller)
		return "-";
	if (n->id == d->leader)
		return "active";
	if (n->controller_hidden)
		return "?";
	return n->controller_answers ? "answers" : "silent";
}

/* Without hosts there is nothing to show. */
static bool has_hosts(const struct description *d)
{
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].host)
			return true;
	return false;
}

static void add_node(struct table *t, const struct description *d,
		     const struct described_node *n, enum lang lang)
{
	table_add(t, "%d", n->id);
	TABLE_ADD(t, n->name ? n->name : "?", label_in(described_node_roles(n), lang),
		  label_in(n->process ? n->process : "?", lang),
		  label_in(described_controller_state(d, n), lang));
	add_broker(t, d, n, lang);
	TABLE_ADD(t, n->rack ? n->rack : "-");
}

struct table report_node_cells(const struct description *d, enum lang lang)
{
	static const char *const titles[] = {
		"node",   "name",    "roles",   "process",   "controller",
		"broker", "leaders", "in sync", "under min", "offline",
		"disk",   "rack",    "host"};
	bool hosts = has_hosts(d);
	struct table t = {.align = hosts ? "rlllllrrrrrll" : "rlllllrrrrrl"};

	for (size_t i = 0; t.align[i]; i++)
		TABLE_ADD(&t, label_in(titles[i], lang));
	for (size_t i = 0; i < d->n_nodes; i++) {
		add_node(&t, d, &d->nodes[i], lang);
		if (hosts)
			TABLE_ADD(&t, d->nodes[i].host ? d->nodes[i].host : "-");
	}
	return t;
}

/* ---- the quorum, as kafka-metadata-quorum describe --status and --replication ---- */

static char *describe_quorum_members(const struct description *d, bool voters)
{
	struct strbuf b = STRBUF_INIT;
	const char *comma = "";

	strbuf_addch(&b, '[');
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].is_voter == voters) {
			strbuf_addf(&b, "%s%d", comma, d->replicas[i].id);
			comma = ",";
		}
	strbuf_addch(&b, ']');
	return strbuf_detach(&b);
}

/* The largest value of all followers; -1: one of them is unknown. */
typedef int64_t lag_fn(const struct description *d, const struct described_replica *r);
static int64_t describe_max_follower_lag(const struct description *d, lag_fn *lag)
{
	int64_t most = 0;

	for (size_t i = 0; i < d->n_replicas; i++) {
		int64_t one = lag(d, &d->replicas[i]);

		if (!d->replicas[i].is_voter)
			continue;
		if (one < 0)
			return -1;
		most = one > most ? one : most;
	}
	return most;
}

struct table report_status_cells(const struct description *d)
{
	struct table t = {.align = "ll"};
	char *voters = describe_quorum_members(d, true),
	     *observers = describe_quorum_members(d, false);

	TABLE_ADD(&t, "quorum", "value",
		  "ClusterId:", d->cluster_id ? d->cluster_id : "?", "LeaderId:");
	table_add(&t, "%d", d->leader);
	table_add(&t, "LeaderEpoch:");
	table_add(&t, "%d", d->epoch);
	table_add(&t, "HighWatermark:");
	table_add(&t, "%" PRId64, d->high_watermark);
	table_add(&t, "MaxFollowerLag:");
	table_add(&t, "%" PRId64, describe_max_follower_lag(d, described_lag));
	table_add(&t, "MaxFollowerLagTimeMs:");
	table_add(&t, "%" PRId64, describe_max_follower_lag(d, described_lag_ms));
	TABLE_ADD(&t, "CurrentVoters:", voters, "CurrentObservers:", observers);
	free(voters);
	free(observers);
	return t;
}

struct table report_quorum_cells(const struct description *d)
{
	struct table t = {.align = "lllllll"};

	TABLE_ADD(&t, "NodeId", "DirectoryId", "LogEndOffset", "Lag",
		  "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status");
	for (size_t i = 0; i < d->n_replicas; i++) {
		const struct described_replica *r = &d->replicas[i];

		table_add(&t, "%d", r->id);
		TABLE_ADD(&t, r->directory ? r->directory : "?");
		table_add(&t, "%" PRId64, r->log_end);
		table_add(&t, "%" PRId64, described_lag(d, r));
		table_add(&t, "%" PRId64, r->last_fetch_wall_ms);
		table_add(&t, "%" PRId64, r->last_caught_up_wall_ms);
		TABLE_ADD(&t, !r->is_voter         ? "Observer"
			      : r->id == d->leader ? "Leader"
						   : "Follower");
	}
	return t;
}

void report_quorum_status(const struct description *d, struct strbuf *out)
{
	struct table t = report_status_cells(d);

	for (size_t i = 2; i + 2 <= t.len; i += 2)
		strbuf_addf(out, "%-*s%s\n", LABEL, t.cells[i], t.cells[i + 1]);
	table_clear(&t);
}

static void describe_print_quorum(const struct description *d, size_t width,
				  struct strbuf *out)
{
	struct table t;

	if (d->leader < 0) {
		strbuf_addstr(out, "quorum: no controller reports that it is active\n");
		return;
	}
	report_quorum_status(d, out);
	strbuf_addch(out, '\n');
	t = report_quorum_cells(d);
	table_print(&t, 0, width, out);
}

/* ---- topics, as kafka-topics --describe ---- */

static void describe_print_configs(const struct described_topic *t, struct strbuf *out)
{
	if (!t->configs_told)
		strbuf_addstr(out, "?");
	for (size_t i = 0; i < t->n_configs; i++) {
		strbuf_addstr(out, i ? "," : "");
		strbuf_addstr(out, t->configs[i].name);
		strbuf_addch(out, '=');
		strbuf_addstr(out,
			      t->configs[i].value ? t->configs[i].value : "(secret)");
	}
}

static void describe_print_ids(const char *name, const struct ids *l, struct strbuf *out)
{
	strbuf_addf(out, "\t%s: ", name);
	ids_text(l, out);
}

static void describe_print_partition(const char *topic,
				     const struct described_partition *p,
				     struct strbuf *out)
{
	strbuf_addstr(out, "\tTopic: ");
	strbuf_addstr(out, topic);
	strbuf_addf(out, "\tPartition: %d\tLeader: ", p->partition);
	if (p->leader < 0)
		strbuf_addstr(out, "none");
	else
		strbuf_addf(out, "%d", p->leader);
	describe_print_ids("Replicas", &p->replicas, out);
	describe_print_ids("Isr", &p->isr, out);
	describe_print_ids("Elr", &p->elr, out);
	describe_print_ids("LastKnownElr", &p->last_known_elr, out);
	strbuf_addch(out, '\n');
}

void report_topic(const struct described_topic *t, size_t most, struct strbuf *out)
{
	strbuf_addstr(out, "Topic: ");
	strbuf_addstr(out, t->name);
	strbuf_addstr(out, "\tTopicId: ");
	strbuf_addstr(out, t->id ? t->id : "?");
	strbuf_addf(out, "\tPartitionCount: %zu\tReplicationFactor: %zu\tConfigs: ",
		    t->n_partitions, t->n_partitions ? t->partitions[0].replicas.len : 0);
	describe_print_configs(t, out);
	strbuf_addch(out, '\n');
	for (size_t i = 0; i < t->n_partitions && i < most; i++)
		describe_print_partition(t->name, &t->partitions[i], out);
	if (t->n_partitions > most)
		strbuf_addstr(out, "\t...\n");
}

void report_description(const struct description *d, int width, struct strbuf *out)
{
	report_description_of(d, d, width, out);
}

void report_description_of(const struct description *d, const struct description *listed,
			   int width, struct strbuf *out)
{
	report_nodes(d, width, out);
	strbuf_addch(out, '\n');
	describe_print_quorum(d, (size_t)(width > 0 ? width : WIDTH), out);
	strbuf_addch(out, '\n');
	for (size_t i = 0; i < listed->n_topics; i++)
		report_topic(&listed->topics[i], SIZE_MAX, out);
	if (!d->topics_told)
		strbuf_addstr(out, "topics: no broker reported them\n");
}

void report_nodes(const struct description *d, int width, struct strbuf *out)
{
	struct table t = report_node_cells(d, LANG_EN);

	table_print(&t, 0, (size_t)(width > 0 ? width : WIDTH), out);
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].why)
			strbuf_addf(out, "node %d: %s\n", d->nodes[i].id,
				    d->nodes[i].why);
}
