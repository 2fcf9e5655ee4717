#include "cli/output/live_block.h"

#include "base/format.h"
#include "base/layout.h"
#include "base/mem.h"
#include "base/secret.h"
#include "model/plan/client_kind.h"
#include "model/run/line_weight.h"
#include "model/run/view_answers.h"
#include "model/run/watched.h"

#include <inttypes.h>

enum { LIVE_INDENT = CLOCK_WIDTH + 2, LIVE_WATCHED_SHOWN = 3 };

/* A topic or a client of kchaos without a record for so long is quiet. */
#define LIVE_STILL_NS (3 * NS_PER_S)
/* More than the interval of automatic commits. */
#define LIVE_NO_COMMIT_NS (7 * NS_PER_S)

/* ---- rows of items ---- */

struct live_page {
	const struct live_look *look;
	const struct run_status *s;
	struct strbuf *out;
	/* the column at which the open row ends; 0: none is open */
	size_t at;
};

static void live_row_end(struct live_page *p)
{
	if (p->at)
		layout_end_line(p->out);
	p->at = 0;
}

static void live_row(struct live_page *p, const char *label)
{
	live_row_end(p);
	strbuf_addf(p->out, "%*s", CLOCK_WIDTH, label);
	p->at = CLOCK_WIDTH;
}

/* An item moves to the next line as a whole. Only one that is wider than a line is broken, between its words. `paint` NULL: none. */
static void live_item(struct live_page *p, const char *paint, const char *fmt, ...)
	PRINTF_LIKE(3, 4);
static void live_item(struct live_page *p, const char *paint, const char *fmt, ...)
{
	size_t columns = p->look->columns ? p->look->columns : SIZE_MAX, width;
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	va_list ap;

	paint = p->look->colour ? paint : NULL;
	strbuf_addstr(&text, paint ? paint : "");
	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	strbuf_addstr(&text, paint ? PLAIN : "");
	width = layout_width(strbuf_text(&text));
	if (!p->at || (p->at > CLOCK_WIDTH && p->at + 2 + width > columns))
		live_row(p, "");
	strbuf_addstr(p->out, "  ");
	p->at += 2 + width;
	if (p->at <= columns) {
		strbuf_addstr(p->out, strbuf_text(&text));
	} else {
		layout_wrap(p->out, strbuf_text(&text), LIVE_INDENT, LIVE_INDENT,
			    columns);
		p->at = 0;
	}
}

static void live_row_at(struct live_page *p, int64_t at_ns)
{
	live_row(p, p->look->begin_ns == NEVER ? "setup"
					       : CLOCK_TEXT(at_ns, p->look->begin_ns));
}

void live_add_line(const struct live_look *look, int64_t at_ns, const char *text,
		   struct strbuf *out)
{
	struct live_page p = {.look = look, .out = out};
	SCOPED(text_free) char *masked = secret_mask(text);

	live_row_at(&p, at_ns);
	live_item(&p, NULL, "%s", masked);
	live_row_end(&p);
}

/* ---- the phase ---- */

/* What a phase counts in the progress of the run; one that waits for a condition takes some time. */
static int64_t phase_weight_ns(const struct phase_plan *p)
{
	return p->for_ns ? p->for_ns : 10 * NS_PER_S;
}

/* Of a phase that ends with `written`: the share of the records that have an outcome; else -1. */
static double progress_written(const struct run_status *s)
{
	const struct until_plan *until = &s->plan->phases[s->phase].until;

	for (size_t i = 0; until_is(until, CONDITION_WRITTEN) && i < s->n_workloads; i++)
		if (strcmp(until->want, s->workloads[i].name) == 0 &&
		    s->plan->workloads[i].records > 0)
			return (double)(s->workloads[i].good + s->workloads[i].bad) /
			       (double)s->plan->workloads[i].records;
	return -1;
}

static double progress_percent(const struct run_status *s)
{
	double weight = (double)phase_weight_ns(&s->plan->phases[s->phase]);
	double share = progress_written(s) >= 0
			       ? progress_written(s)
			       : (double)(s->now_ns - s->phase_begin_ns) / weight;
	double done = weight * (share < 1 ? share : 1), all = 0;

	for (size_t i = 0; i < s->plan->n_phases; i++) {
		all += (double)phase_weight_ns(&s->plan->phases[i]);
		if ((int)i < s->phase)
			done += (double)phase_weight_ns(&s->plan->phases[i]);
	}
	return 100 * done / all;
}

static void live_add_phase(struct live_page *p)
{
	const struct run_status *s = p->s;
	const struct phase_plan *ph = s->phase >= 0 ? &s->plan->phases[s->phase] : NULL;
	double spent_s = ns_to_s(s->now_ns - s->phase_begin_ns);

	live_row_at(p, s->now_ns);
	if (!ph) {
		live_item(p, BOLD, "%s", s->stage);
		return;
	}
	live_item(p, BOLD, "phase %d/%zu: %s", s->phase + 1, s->plan->n_phases, ph->name);
	live_item(p, NULL, "%.0f %%", progress_percent(s));
	if (s->phase_end_ns != NEVER && s->phase_end_ns >= s->now_ns)
		live_item(p, NULL, "%.1f s to go", ns_to_s(s->phase_end_ns - s->now_ns));
	else if (s->phase_end_ns == NEVER && ph->settles)
		live_item(p, NULL, "until the cluster has settled, %.1f s", spent_s);
	else if (s->phase_end_ns == NEVER && ph->until.kind)
		live_item(p, NULL, "until %s %s, %.1f s (at most %s)", ph->until.kind,
			  ph->until.want, spent_s, DURATION_TEXT(ph->until.timeout_ns));
	else
		live_item(p, NULL, "for %.1f s so far", spent_s);
}

/* ---- whether writing and reading work ---- */

enum live_service { LIVE_IDLE, LIVE_SERVED, LIVE_IN_PART, LIVE_UNSERVED, LIVE_SERVICES };

/* A reader that gets some partitions only falls behind the writers of its topic, by more than two average seconds of their records. */
static bool live_reader_is_behind(const struct run_status *s, size_t reader)
{
	const char *topic = s->plan->workloads[reader].topic;
	double written = 0, allowed = 0;

	for (size_t i = 0; i < s->n_workloads; i++)
		if (s->workloads[i].operation == OPERATION_PRODUCE &&
		    strcmp(s->plan->workloads[i].topic, topic) == 0) {
			written += (double)s->workloads[i].good;
			allowed += 1 + (double)s->workloads[i].good /
					       ns_to_s(s->now_ns + 1) * 2;
		}
	return written - (double)s->workloads[reader].good > allowed;
}

/* A client that has finished, or that the scenario has stopped, expects nothing. */
static enum live_service live_service_of(const struct run_status *s, size_t i)
{
	const struct workload_status *w = &s->workloads[i];
	const struct workload_plan *plan = &s->plan->workloads[i];
	bool is_recent = w->good && w->silent_ns < LIVE_STILL_NS + plan->every_ns;

	if (s->is_over || w->is_stopped || !workload_measurable(plan))
		return LIVE_IDLE;
	if (w->out || (w->is_failing && (!w->good || w->silent_ns > NS_PER_S)))
		return LIVE_UNSERVED;
	/* The records of a load test always wait. */
	if (w->is_failing ||
	    (w->waiting_ns > plan->late_after_ns && !workload_is_perf(plan)))
		return is_recent ? LIVE_IN_PART : LIVE_UNSERVED;
	if (is_recent && w->operation == OPERATION_CONSUME && live_reader_is_behind(s, i))
		return LIVE_IN_PART;
	return is_recent ? LIVE_SERVED : LIVE_IDLE;
}

/* Of all workloads with this operation together. */
static enum live_service live_service_of_all(const struct run_status *s,
					     enum operation op)
{
	bool has[LIVE_SERVICES] = {false};

	for (size_t i = 0; i < s->n_workloads; i++)
		if (s->workloads[i].operation == op)
			has[live_service_of(s, i)] = true;
	if (has[LIVE_IN_PART] || (has[LIVE_SERVED] && has[LIVE_UNSERVED]))
		return LIVE_IN_PART;
	if (has[LIVE_UNSERVED])
		return LIVE_UNSERVED;
	return has[LIVE_SERVED] ? LIVE_SERVED : LIVE_IDLE;
}

/* Only the analysis knows whether there was something to read, so a reader without records is no alarm. */
static void live_add_answer(struct live_page *p)
{
	enum live_service writing = live_service_of_all(p->s, OPERATION_PRODUCE);
	enum live_service reading = live_service_of_all(p->s, OPERATION_CONSUME);

	if (p->s->phase < 0 || (writing == LIVE_IDLE && reading == LIVE_IDLE))
		return;
	live_row(p, "now");
	if (writing == LIVE_SERVED)
		live_item(p, GREEN, "writing works");
	else if (writing == LIVE_IN_PART)
		live_item(p, YELLOW, "some writes wait or fail");
	else if (writing == LIVE_UNSERVED)
		live_item(p, RED, "writing does NOT work");
	if (reading == LIVE_SERVED && writing <= LIVE_SERVED)
		live_item(p, GREEN, "reading works");
	else if (reading == LIVE_UNSERVED)
		live_item(p, NULL, "readers get nothing");
	else if (reading != LIVE_IDLE)
		live_item(p, NULL, "readers get some records");
}

/* ---- the nodes ---- */

static const char *node_state(const struct node_view *n)
{
	if (n->process == PROCESS_EXITED)
		return "stopped";
	if (n->process == PROCESS_PAUSED)
		return "paused";
	if ((n->roles & ROLE_BROKER) && n->answers[SIDE_BROKER])
		return "up";
	if (!(n->roles & ROLE_BROKER) && n->answers[SIDE_CONTROLLER])
		return "up";
	return n->host_is_unresponsive ? "unknown" : "no answer";
}

static struct node_text silent_host(const struct topology *t, const struct node *n)
{
	const struct host *h = topology_host(t, n);
	struct node_text out;

	(void)snprintf(out.text, sizeof(out.text), "%s%.120s does not respond",
		       h ? "host " : "the Docker daemon", h ? h->name : "");
	return out;
}

static void live_add_node(struct live_page *p, size_t i, int32_t controller)
{
	const struct node *n = &p->s->topology->nodes[i];
	const char *state = node_state(&p->s->view->nodes[i]);

	live_item(p, strcmp(state, "up") == 0 ? GREEN : RED, "%s %s%s", n->name, state,
		  n->id == controller ? "*" : "");
	if (p->s->view->nodes[i].host_is_unresponsive)
		live_item(p, NULL, "(%s)", silent_host(p->s->topology, n).text);
}

/* With hosts, each has a line. */
static void live_add_nodes(struct live_page *p)
{
	const struct run_status *s = p->s;
	const struct hosts *hosts = &s->topology->hosts;
	int32_t epoch, controller = view_controller(s->view, s->now_ns, &epoch);
	struct isr_count isr = view_isr(s->view, NULL);

	for (size_t g = 0; g < (hosts->len ? hosts->len : 1); g++) {
		live_row(p, g ? "" : "nodes");
		if (hosts->len)
			live_item(p, NULL, "%s:", hosts->at[g].name);
		for (size_t i = 0; i < s->topology->len; i++)
			if (!hosts->len || s->topology->nodes[i].host == (int32_t)g)
				live_add_node(p, i, controller);
	}
	if (controller >= 0)
		live_item(p, NULL, "(* active controller, epoch %d)", epoch);
	else if (view_quorum(s->view, s->now_ns).has_controller == TRUTH_NO)
		live_item(p, RED, "no active controller");
	else
		live_item(p, NULL, "active controller unknown");
	if (!isr.replicas)
		return;
	live_row(p, "in sync");
	live_item(p, NULL, "%zu of %zu replicas%s", isr.in_sync, isr.replicas,
		  controller >= 0 ? "" : " (stale)");
	if (isr.leaderless)
		live_item(p, RED, "partitions without a leader: %zu", isr.leaderless);
}

/* ---- the user's programs, topics and groups ---- */

static void live_add_program(struct live_page *p, const struct program_status *w)
{
	live_row(p, "program");
	live_item(p, NULL, "%s", w->name);
	if (w->activity == PROGRAM_HAS_EXITED)
		live_item(p, RED, "exited (%d)%s%s", w->exit_code,
			  *w->error ? ", last error: " : "", w->error);
	else if (w->activity == PROGRAM_HAS_FINISHED)
		live_item(p, NULL, "finished");
	else if (w->activity != PROGRAM_IS_RUNNING)
		live_item(p, NULL, "%s",
			  w->activity == PROGRAM_IS_PAUSED ? "paused" : "stopped");
	else if (*w->error && p->s->now_ns - w->error_ns < ERROR_LINES_JOINED_NS)
		live_item(p, RED, "printing errors: %s", w->error);
	else
		live_item(p, NULL, "running");
}

static void live_row_of_watched(struct live_page *p, const char *label, const char *name)
{
	char *shown = watched_shown_name(name), *masked = secret_mask(shown);

	live_row(p, label);
	live_item(p, NULL, "%s", masked);
	free(masked);
	free(shown);
}

static void live_add_topic(struct live_page *p, const struct watched_topic *t)
{
	int64_t last_ns = 0;

	for (size_t i = 0; i < t->n_partitions; i++)
		last_ns = ns_max(last_ns, t->partitions[i].written.last_ns);
	live_row_of_watched(p, "topic", t->name);
	if (!t->written)
		live_item(p, NULL, "no record seen yet");
	else if (p->s->now_ns - last_ns < LIVE_STILL_NS)
		live_item(p, GREEN, "gets records, %" PRId64 " so far", t->written);
	else
		live_item(p, YELLOW, "no record seen for %.0f s",
			  ns_to_s(p->s->now_ns - last_ns));
}

static void live_add_group_state(struct live_page *p, const struct watched_group *g)
{
	int64_t lag = watched_lag(g, p->s->view->watched);
	int64_t still_ns = p->s->now_ns - g->committed.last_ns;

	live_row_of_watched(p, "group", g->name);
	if (!g->committed.total)
		live_item(p, NULL, "no commit seen yet");
	else if (still_ns < LIVE_NO_COMMIT_NS)
		live_item(p, GREEN, "moves");
	else
		live_item(p, lag ? YELLOW : NULL, "no commit seen for %.0f s",
			  ns_to_s(still_ns));
	if (lag)
		live_item(p, NULL, "%" PRId64 " behind", lag);
}

/* Those in use come first. After the phases they are expected to stand still. */
static void live_add_watched(struct live_page *p)
{
	const struct watched *w = p->s->view->watched;
	size_t topics = 0, groups = 0;

	if (!w || p->s->is_over)
		return;
	for (int idle = 0; idle < 2; idle++)
		for (size_t i = 0; i < w->n_topics && topics < LIVE_WATCHED_SHOWN; i++)
			if ((w->topics[i].written == 0) == idle) {
				live_add_topic(p, &w->topics[i]);
				topics++;
			}
	for (int idle = 0; idle < 2; idle++)
		for (size_t i = 0; i < w->n_groups && groups < LIVE_WATCHED_SHOWN; i++)
			if ((w->groups[i].committed.total == 0) == idle) {
				live_add_group_state(p, &w->groups[i]);
				groups++;
			}
	if (w->n_topics + w->n_groups > topics + groups) {
		live_row(p, "");
		live_item(p, NULL, "and %zu more of yours",
			  w->n_topics + w->n_groups - topics - groups);
	}
}

/* ---- kchaos' own clients ---- */

/* As in the reports, only the time of the phases has failures and outages. The warm-up shows its own while it lasts. */
static void live_add_workload(struct live_page *p, const struct workload_status *w,
			      size_t name_width)
{
	const int64_t bad = w->bad - (p->look->begin_ns == NEVER ? 0 : w->bad_in_warmup);
	const char *length = OUTAGE_TEXT(w->silent_ns, 0, OUTAGE_IN_PROSE);
	const char *what = w->operation == OPERATION_PRODUCE   ? "acked"
			   : w->operation == OPERATION_CONSUME ? "received"
							       : "answered";

	live_row(p, operation_name(w->operation));
	live_item(p, NULL, "%s%*s", w->name, (int)(name_width - layout_width(w->name)),
		  "");
	live_item(p, NULL, "%5.0f/s %7" PRId64 " %s", w->per_s, w->good, what);
	if (bad)
		live_item(p, NULL, "%" PRId64 " failed", bad);
	if (p->s->is_over)
		return;
	if (w->is_stopped)
		live_item(p, NULL, "not running");
	else if (w->out &&
		 (w->operation == OPERATION_CONSUME || p->look->begin_ns == NEVER))
		live_item(p, NULL, "nothing for %s", length);
	else if (w->out)
		live_item(p, RED, "OUT for %s", length);
}

void live_add_block(const struct live_look *look, const struct run_status *s,
		    struct strbuf *out)
{
	struct live_page p = {.look = look, .s = s, .out = out};
	size_t name_width = 0;

	live_add_phase(&p);
	live_add_answer(&p);
	live_add_nodes(&p);
	for (size_t i = 0; i < s->n_programs; i++)
		live_add_program(&p, &s->programs[i]);
	live_add_watched(&p);
	for (size_t i = 0; i < s->n_workloads; i++)
		if (layout_width(s->workloads[i].name) > name_width)
			name_width = layout_width(s->workloads[i].name);
	for (size_t i = 0; i < s->n_workloads; i++)
		live_add_workload(&p, &s->workloads[i], name_width);
	live_row_end(&p);
}
