/* forecast_text.c - a forecast on one screen. */
#include "base/layout.h"
#include "base/mem.h"
#include "model/run/watched.h"
#include "predict/simulation/forecast.h"

#include <math.h>
#include <string.h>

enum {
	PHASE_WIDTH = 21,
	CELL_WIDTH = 16,
	COLUMNS = 3, /* workloads beside each other */
	REASONS_SHOWN = 5,
};

char *forecast_count(char *buf, size_t cap, size_t n, const char *noun)
{
	(void)snprintf(buf, cap, "%zu %s%s", n, noun, n == 1 ? "" : "s");
	return buf;
}

static void targets_text(const struct expected_outage *o, struct strbuf *out)
{
	if (o->n_targets > 1 && o->targets.most < o->n_targets)
		strbuf_addf(out, " (%lld/%d)", (long long)o->targets.most, o->n_targets);
}

/* "8-11 s"; short ones with a decimal. */
static void seconds_text(struct range ns, struct strbuf *out)
{
	double least = ns_to_s(ns.least), most = ns_to_s(ns.most);
	int decimals = most < 3;

	if (least < 0.5) {
		strbuf_addf(out, "up to %.0f s", ceil(most));
		return;
	}
	if (most - least < (decimals ? 0.1 : 1))
		strbuf_addf(out, "%.*f s", decimals, most);
	else
		strbuf_addf(out, "%.*f-%.*f s", decimals, decimals ? least : round(least),
			    decimals, most);
}

void expected_outage_text(const struct expected_outage *o, struct strbuf *out)
{
	const char *word = !o->has_claim                  ? "no claim"
			   : o->is_short                  ? "-"
			   : o->ns.most < 500 * NS_PER_MS ? "available"
							  : NULL;

	if (word) {
		strbuf_addstr(out, word);
		return;
	}
	if (o->to_end > 0.97)
		strbuf_addstr(out, "out");
	else if (o->to_end > 0.3 && o->ns.least < 500 * NS_PER_MS)
		strbuf_addstr(out, "may be out");
	else if (o->to_end > 0.3)
		strbuf_addf(out, "%.0f s-out", ns_to_s(o->ns.least));
	else
		seconds_text(o->ns, out);
	targets_text(o, out);
}

static void forecast_cluster_text(const struct forecast *f, struct strbuf *out)
{
	const struct failover_settings *s = f->in.settings;
	size_t voters = topology_voters(f->in.topology);

	strbuf_addf(out, "%s: forecast; nothing was started\n", f->in.plan->name);
	if (failover_version_is_known(s))
		strbuf_addf(out, "Kafka %d.%d, ", (int)(s->version / 100),
			    (int)(s->version % 100));
	strbuf_addf(out, "%s, %s", COUNTED(topology_brokers(f->in.topology), "broker"),
		    COUNTED(voters, "controller"));
	if (forecast_knows_voters(&f->in))
		strbuf_addf(out, " (%zu can fail)", quorum_minority(voters));
	for (size_t i = 0; i < f->in.plan->n_topics; i++) {
		const struct topic_plan *p = &f->in.plan->topics[i];

		if (!topic_is_known(p))
			strbuf_addf(out, "; %s: exists", p->name);
		else
			strbuf_addf(out, "; %s: %s, %s", p->name,
				    COUNTED((size_t)p->partitions, "partition"),
				    COUNTED((size_t)p->replication, "replica"));
	}
	strbuf_addch(out, '\n');
	if (failover_version_is_known(s) &&
	    s->version < failover_settings_of(KAFKA_3_9).version)
		strbuf_addf(
			out,
			"The rules are those of Kafka %s; this older version may behave differently\n",
			kafka_series_rows[KAFKA_3_9].name);
}

/* Those with a claim; *from: where to go on. */
static size_t next_workloads(const struct forecast *f, size_t *from, size_t *out)
{
	size_t n = 0;

	for (; *from < f->in.plan->n_workloads && n < COLUMNS; ++*from)
		if (f->phases[0].workloads[*from].is_measured)
			out[n++] = *from;
	return n;
}

static void heading_text(const struct forecast *f, const size_t *workloads, size_t n,
			 struct strbuf *out)
{
	strbuf_addf(out, "\n%-*s %-8s ", PHASE_WIDTH, "phase", "length");
	for (size_t i = 0; i < n; i++) {
		const struct workload_plan *w = &f->in.plan->workloads[workloads[i]];
		SCOPED(text_free)
		char *title = w->kind == WORKLOAD_PRODUCE
				      ? xasprintf("%.10s (%s)", w->name,
						  acks_name(w->acks))
				      : xasprintf("%.*s", CELL_WIDTH - 1, w->name);

		strbuf_addf(out, "%-*s ", CELL_WIDTH, title);
	}
	strbuf_addf(out, "%-10s %s\n", "controller", "in sync");
}

static void controller_text(const struct expected_phase *p, struct strbuf *out)
{
	const char *text = p->has_controller < 0.03           ? "none"
			   : p->has_controller < 0.97         ? "uncertain"
			   : p->controller_changes.most == 0  ? "stays"
			   : p->controller_changes.least == 0 ? "may change"
							      : "changes";

	strbuf_addf(out, "%-10s ", text);
}

static void phase_text(const struct forecast *f, size_t phase, const size_t *workloads,
		       size_t n, struct strbuf *out)
{
	const struct expected_phase *p = &f->phases[phase];
	int64_t least = p->length_ns.least, most = p->length_ns.most;
	const char *until = f->in.plan->phases[phase].until.kind;
	char length[32];

	if (until && (p->no_claim || condition_is_told_by(until, TOLD_BY_OFFSETS)))
		(void)snprintf(length, sizeof(length), "no claim");
	else if (most - least < NS_PER_S)
		(void)snprintf(length, sizeof(length), "%.0f s", ns_to_s(most));
	else
		(void)snprintf(length, sizeof(length), "%.0f-%.0f s", ns_to_s(least),
			       ns_to_s(most));
	layout_pad(out, f->in.plan->phases[phase].name, PHASE_WIDTH);
	strbuf_addf(out, " %-8s ", length);
	for (size_t i = 0; i < n; i++) {
		SCOPED(strbuf_release) struct strbuf cell = STRBUF_INIT;

		expected_outage_text(&p->workloads[workloads[i]], &cell);
		strbuf_addf(out, "%-*s ", CELL_WIDTH, strbuf_text(&cell));
	}
	if (p->no_claim) {
		strbuf_addstr(out, "no claim   no claim\n");
		return;
	}
	controller_text(p, out);
	if (p->in_sync.least == p->in_sync.most)
		strbuf_addf(out, "%lld of %d\n", (long long)p->in_sync.most, p->replicas);
	else
		strbuf_addf(out, "%lld-%lld of %d\n", (long long)p->in_sync.least,
			    (long long)p->in_sync.most, p->replicas);
}

static void reasons_text(const struct forecast *f, struct strbuf *out)
{
	bool told[RULE_COUNT] = {false};
	int n = 0;

	for (size_t p = 0; p < f->in.plan->n_phases; p++)
		for (size_t i = 0; i < f->in.plan->n_workloads; i++) {
			const struct expected_outage *o = &f->phases[p].workloads[i];
			SCOPED(strbuf_release) struct strbuf line = STRBUF_INIT;

			if (!o->has_claim || o->why == RULE_NONE ||
			    o->ns.most < 500 * NS_PER_MS || told[o->why] ||
			    n == REASONS_SHOWN)
				continue;
			told[o->why] = true;
			strbuf_addstr(out, n++ ? "  " : "\nWhy\n  ");
			strbuf_addf(&line, "%s: ", rules[o->why].name);
			rule_sentence(o->why, &line);
			layout_wrap(out, strbuf_text(&line), 0, 4, FORECAST_WIDTH);
		}
}

static void no_claim_line(const char *who, const char *why, const char *what, int *lines,
			  struct strbuf *out)
{
	SCOPED(text_free)
	char *line = xasprintf("No claim%s%s: %s%s", *who ? " for " : "", who, why, what);

	if (!(*lines)++)
		strbuf_addch(out, '\n');
	layout_wrap(out, line, 0, 2, FORECAST_WIDTH);
}

void forecast_unknown_text(const struct forecast *f, struct strbuf *out)
{
	const struct plan *plan = f->in.plan;
	const char *last = NULL;
	int lines = 0;

	for (size_t p = 0; p < plan->n_phases; p++) {
		const char *what = f->phases[p].no_claim;

		if (what && (!last || strcmp(last, what) != 0))
			no_claim_line("", "there is no rule for ", what, &lines, out);
		last = what ? what : last;
	}
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		const char *why = forecast_unknown_workload(f, w);
		const char *removal = forecast_unknown_records(f, w);
		SCOPED(text_free) char *records = xasprintf("the records of %s", w->name);

		if (why)
			no_claim_line(w->name, why, "", &lines, out);
		if (removal)
			no_claim_line(records, removal, "", &lines, out);
	}
	for (size_t i = 0; i < plan->n_programs; i++)
		no_claim_line(
			plan->programs[i].name,
			"there is no rule for a program's clients, groups or share groups",
			"", &lines, out);
}

/* Whose rules were applied to the producers and consumers. */
static void clients_text(const struct forecast *f, struct strbuf *out)
{
	const struct plan *plan = f->in.plan;
	bool has_java = false, has_default = false;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];

		if (w->kind != WORKLOAD_REQUEST && !forecast_unknown_workload(f, w))
			*(workload_is_java(w) ? &has_java : &has_default) = true;
	}
	if (has_java || has_default)
		strbuf_addf(out,
			    "The times are those of %s%s%s; other clients may differ\n",
			    has_default ? "librdkafka" : "",
			    has_default && has_java ? " and of " : "",
			    has_java ? "Kafka's Java client" : "");
}

static void names_text(const struct forecast *f, bool lose, struct strbuf *out)
{
	bool is_unknown = f->in.plan->n_programs > 0;
	int n = 0;

	for (size_t i = 0; i < f->in.plan->n_workloads; i++) {
		const struct expected_records *r = &f->records[i];

		if (f->in.plan->workloads[i].kind != WORKLOAD_PRODUCE)
			continue;
		if (lose ? r->loss_is_unknown : r->repeat_is_unknown)
			is_unknown = true;
		else if ((lose ? r->may_lose : r->may_repeat) > 0)
			strbuf_addf(out, "%s%s", n++ ? ", " : "", r->workload);
	}
	if (is_unknown)
		strbuf_addstr(out, n ? ", no claim for others" : "no claim");
	else if (!n)
		strbuf_addstr(out, "none");
}

/* Returns the number of workloads in them. Without any, there is one for the cluster. */
static size_t tables_text(const struct forecast *f, struct strbuf *out)
{
	size_t workloads[COLUMNS], from = 0, shown = 0;

	do {
		size_t n = next_workloads(f, &from, workloads);

		if (!n && shown)
			break;
		heading_text(f, workloads, n, out);
		for (size_t p = 0; p < f->in.plan->n_phases; p++)
			phase_text(f, p, workloads, n, out);
		shown += n;
	} while (shown);
	return shown;
}

void forecast_text(const struct forecast *f, struct strbuf *out)
{
	size_t shown;

	forecast_cluster_text(f, out);
	shown = f->in.plan->n_phases ? tables_text(f, out) : 0;
	reasons_text(f, out);
	forecast_unknown_text(f, out);
	strbuf_addstr(out, "\nAcknowledged records may be lost: ");
	names_text(f, true, out);
	strbuf_addstr(out, "; duplicated: ");
	names_text(f, false, out);
	strbuf_addch(out, '\n');
	if (shown)
		strbuf_addstr(
			out,
			"Longest outage of a partition; (2/6): at most 2 of 6 partitions; out: to the end of the phase\n");
	clients_text(f, out);
}
