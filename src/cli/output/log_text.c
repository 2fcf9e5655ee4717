#include "cli/output/log_text.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "model/kafka/kafka_error.h"
#include "model/kafka/log_format.h"
#include "runner/analyse/cluster/exits.h"
#include "runner/record/merged_logs.h"
#include "runner/report/sections/sentences.h"
#include "runner/report/sections/time_of_day.h"

#include <inttypes.h>

#define LOG_DAY_NS (86400 * NS_PER_S)

enum { LOG_FOLDED_CHARS = 1000 };

/* A line, with the indented ones that follow it. */
struct listed_message {
	int64_t at_ns, last_ns;
	/* NULL: a landmark */
	const char *source;
	struct text_list lines;
	/* Entries of one source with the same shape are repetitions. */
	uint64_t shape;
	size_t order, repeats;
	bool is_second_instance, is_hidden;
};

struct log_listing {
	const struct findings *f;
	const struct log_choice *choice;
	struct listed_message *at;
	size_t len;
};

struct text_list log_sources(const struct run *run)
{
	const struct plan *plan = &run->header.plan;
	struct text_list all = {0};
	const struct node *n;

	for (size_t i = 0; (n = topology_each(&run->header.topology, i)); i++)
		text_list_add(&all, n->name);
	for (size_t i = 0; i < plan->n_programs; i++)
		if (!text_list_has(&all, plan->programs[i].name))
			text_list_add(&all, plan->programs[i].name);
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (!text_list_has(&all, plan->workloads[i].name))
			text_list_add(&all, plan->workloads[i].name);
	text_list_add(&all, "kchaos");
	return all;
}

/* ---- times ---- */

static bool log_wall_time_parse(const struct findings *f, const char *text,
				int64_t *out_ns)
{
	int64_t wall_ns;

	if (!clock_parse_rfc3339(text, &wall_ns))
		return false;
	*out_ns = ns_max(wall_ns, 0) - ns_max(f->run->header.wall_start_ns, 0);
	return true;
}

/* On the day on which it is nearest to the middle of the run. */
static bool log_day_time_parse(const struct findings *f, const char *text,
			       int64_t *out_ns)
{
	int64_t middle_ns = f->begin_ns / 2 + f->end_ns / 2;
	size_t n = strspn(text, "0123456789:.");
	char *whole = xasprintf("%.11s%.*s%s%s", UTC_TEXT(f, middle_ns), (int)n, text,
				n == strlen("07:35") ? ":00" : "",
				text[n] && strcmp(text + n, " UTC") != 0 ? text + n
									 : "Z");
	bool is_time = log_wall_time_parse(f, whole, out_ns);

	free(whole);
	if (is_time && llabs(*out_ns - middle_ns) > LOG_DAY_NS / 2)
		*out_ns += *out_ns > middle_ns ? -LOG_DAY_NS : LOG_DAY_NS;
	return is_time;
}

bool log_time_parse(const struct findings *f, const char *text, int64_t *out_ns)
{
	const char *number = text + (*text == '+' || *text == '-');
	size_t n = strspn(number, "0123456789.");
	char *duration;
	int64_t ns = 0;
	bool is_time;

	if (strchr(text, ':'))
		return log_wall_time_parse(f, text, out_ns) ||
		       log_day_time_parse(f, text, out_ns);
	duration = xasprintf("%.*s%s", (int)n, number,
			     number[n] ? number + n + (number[n] == ' ') : "s");
	is_time = str_to_duration(duration, &ns) && ns < INT64_MAX / 2;
	free(duration);
	if (is_time)
		*out_ns = f->begin_ns + (*text == '-' ? -ns : ns);
	return is_time;
}

/* ---- entries ---- */

static bool listing_wants(const struct log_listing *l, const char *source, int64_t at_ns)
{
	const struct log_choice *c = l->choice;

	return at_ns != NEVER && at_ns >= c->within.from_ns && at_ns <= c->within.to_ns &&
	       (!source || !c->sources.len || text_list_has(&c->sources, source));
}

/* The first digit of a status, as in an access log; 0: it has none. */
static uint64_t log_line_status(const char *text)
{
	static const char *const signs[] = {"HTTP/1.1", "HTTP/1.0", "statusCode",
					    "status"};

	for (size_t i = 0; i < ARRAY_LEN(signs); i++) {
		const char *at = strstr(text, signs[i]);

		if (at) {
			at += strlen(signs[i]);
			return (unsigned char)at[strspn(at, "\":= ")];
		}
	}
	return 0;
}

static void entry_add_line(const struct log_listing *l, struct listed_message *x,
			   const char *text)
{
	char *shown = log_line_shown(text, l->choice->is_unfolded ? SIZE_MAX
								  : LOG_FOLDED_CHARS);

	*GROW(x->lines.items, x->lines.len) = shown;
	x->shape = x->shape * 31 + log_line_shape(shown) +
		   (log_line_status(shown) << 8U) + log_line_level(shown);
}

/* Takes the text. NULL: it is not wanted. */
static struct listed_message *listing_add(struct log_listing *l, const char *source,
					  int64_t at_ns, char *text)
{
	struct listed_message *x = NULL;

	if (listing_wants(l, source, at_ns)) {
		x = GROW(l->at, l->len);
		*x = (struct listed_message){
			.at_ns = at_ns, .source = source, .order = l->len};
		entry_add_line(l, x, text);
	}
	free(text);
	return x;
}

static bool listing_take_line(void *arg, const struct merged_line *line)
{
	struct log_listing *l = arg;
	struct listed_message *x = l->len ? &l->at[l->len - 1] : NULL;

	if (!listing_wants(l, line->source, line->at_ns))
		return false;
	if (x && x->source == line->source &&
	    x->is_second_instance == line->is_second_instance &&
	    strchr(" \t", *line->text) &&
	    log_line_level(line->text) == LINE_HAS_NO_LEVEL && line->at_ns >= x->at_ns &&
	    line->at_ns - 50 * NS_PER_MS < x->at_ns) {
		entry_add_line(l, x, line->text);
		return false;
	}
	x = listing_add(l, line->source, line->at_ns, xstrdup(line->text));
	if (x)
		x->is_second_instance = line->is_second_instance;
	return false;
}

static void listing_add_landmarks(struct log_listing *l)
{
	const struct findings *f = l->f;
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_phases; i++)
		if (f->phases[i].begun)
			(void)listing_add(
				l, NULL, f->phases[i].begin_ns,
				xasprintf("phase %zu: %s", i + 1, plan->phases[i].name));
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		struct message m;

		if (a->traits & ACTION_WAITS)
			continue;
		m = sentence_action(f, a);
		(void)listing_add(l, NULL, a->requested_ns,
				  xasprintf("%s%s", m.en, a->failed ? " (failed)" : ""));
		(void)listing_add(l, NULL, a->undone_ns, xasprintf("%s reverted", m.en));
	}
	for (size_t i = 0; i < f->n_exits; i++) {
		struct message m = exit_message(f, &f->exits[i]);

		(void)listing_add(l, NULL, f->exits[i].at_ns, xstrdup(m.en));
	}
	if (plan->n_phases && f->phases[0].begun)
		(void)listing_add(l, NULL, f->end_ns, xstrdup("end of the phases"));
}

/* ---- the clients of kchaos ---- */

/* Caller frees. */
static char *client_signal_text(const struct event *ev, const char *node)
{
	switch (ev->signal) {
	case SIGNAL_QUEUE_FULL: return xstrdup("its queue is full");
	case SIGNAL_QUEUE_FREE: return xstrdup("its queue has room again");
	case SIGNAL_THROTTLED:
		return xasprintf("throttled by %s for %.3f s", node,
				 ns_to_s(ev->late_ns));
	case SIGNAL_READS_FROM:
		return xasprintf("reads partition %d from %s", (int)ev->partition, node);
	case SIGNAL_NO_OFFSET:
		return xasprintf("has no valid offset in partition %d",
				 (int)ev->partition);
	case SIGNAL_POLL_OVERDUE: break;
	}
	return xstrdup("left its group after max.poll.interval.ms");
}

static void listing_add_event(struct log_listing *l, const struct event *ev)
{
	const char *name = topology_name(&l->f->run->header.topology, ev->node);
	const char *node = name ? name : "a broker";

	if (ev->kind == EVENT_WORKLOAD && ev->text)
		(void)listing_add(l, ev->name, ev->at_ns,
				  xasprintf("client %d: %s", ev->member, ev->text));
	else if (ev->kind == EVENT_SIGNAL)
		(void)listing_add(l, ev->name, ev->at_ns, client_signal_text(ev, node));
	else if (ev->kind == EVENT_RESPONSE)
		(void)listing_add(l, ev->name, ev->at_ns,
				  xasprintf("%s responded after %.3f s", node,
					    ns_to_s(ev->late_ns)));
}

/* Caller frees. */
static char *client_error_text(const struct workload_plan *w, enum ledger_kind kind,
			       const struct produced *row)
{
	bool is_request = w->kind == WORKLOAD_REQUEST;
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "%s %" PRIu32 " failed: ",
		    is_request                ? "request"
		    : kind == LEDGER_PRODUCED ? "record"
					      : "transaction",
		    row->seq);
	if (row->error >= ERROR_EXIT_CODES)
		strbuf_addf(&out, "exit code %d", row->error - ERROR_EXIT_CODES);
	else if (row->error >= ERROR_HTTP_STATUSES)
		strbuf_addf(&out, "status %d", row->error);
	else if (is_request && row->error == REQUEST_NEVER_SENT)
		strbuf_addstr(&out,
			      "not sent, because the previous one had no response yet");
	else
		strbuf_addstr(&out, kafka_error_name(row->error));
	return strbuf_detach(&out);
}

static void listing_add_errors(struct log_listing *l, const struct ledger *ledger)
{
	const struct workload_plan *w =
		&l->f->run->header.plan.workloads[ledger->workload];

	for (size_t i = 0; i < ledger->len; i++) {
		struct produced row;
		struct listed_message *x;

		produced_unpack(&row, ledger_row(ledger, i));
		if (!row.error || row.outcome == OUTCOME_ACKED)
			continue;
		x = listing_add(l, w->name, row.done_ns,
				client_error_text(w, ledger->kind, &row));
		if (x)
			x->shape += (uint16_t)row.error;
	}
}

static void listing_add_clients(struct log_listing *l)
{
	const struct run *run = l->f->run;

	for (size_t i = 0; i < run->timeline.len; i++)
		if (run->timeline.at[i].name)
			listing_add_event(l, &run->timeline.at[i]);
	for (size_t i = 0; i < run->n_ledgers; i++)
		if (run->ledgers[i].kind == LEDGER_PRODUCED ||
		    run->ledgers[i].kind == LEDGER_REQUESTS)
			listing_add_errors(l, &run->ledgers[i]);
}

/* ---- order and repetitions ---- */

static int entries_by_time(const void *left, const void *right)
{
	const struct listed_message *a = left, *b = right;

	if (a->at_ns != b->at_ns)
		return a->at_ns < b->at_ns ? -1 : 1;
	return (a->order > b->order) - (a->order < b->order);
}

static int entries_compare_shapes(const struct listed_message *a,
				  const struct listed_message *b)
{
	if (a->shape != b->shape)
		return a->shape < b->shape ? -1 : 1;
	if (a->is_second_instance != b->is_second_instance)
		return a->is_second_instance ? 1 : -1;
	return strcmp(a->source, b->source);
}

static int entries_by_shape(const void *left, const void *right)
{
	int order = entries_compare_shapes(left, right);

	return order ? order : entries_by_time(left, right);
}

static void entries_fold(struct listed_message *all, size_t len)
{
	struct listed_message *first = all;

	qsort(all, len, sizeof(*all), entries_by_shape);
	for (size_t i = 1; i < len; i++) {
		all[i].is_hidden = entries_compare_shapes(first, &all[i]) == 0;
		if (all[i].is_hidden) {
			first->repeats++;
			first->last_ns = all[i].at_ns;
		} else {
			first = &all[i];
		}
	}
	qsort(all, len, sizeof(*all), entries_by_time);
}

/* Folding begins anew at each landmark, so that what follows a fault stands behind it. */
static void listing_arrange(struct log_listing *l)
{
	if (l->len)
		qsort(l->at, l->len, sizeof(*l->at), entries_by_time);
	for (size_t from = 0, to; !l->choice->is_unfolded && from < l->len;
	     from = to + 1) {
		for (to = from; to < l->len && l->at[to].source;)
			to++;
		entries_fold(l->at + from, to - from);
	}
	for (size_t i = l->len, shown = 0; l->choice->tail && i-- > 0;) {
		l->at[i].is_hidden |= shown == l->choice->tail;
		shown += l->at[i].source && !l->at[i].is_hidden;
	}
}

/* ---- the text ---- */

static void listing_print_time(const struct log_listing *l, int64_t at_ns, int width,
			       FILE *out)
{
	if (l->choice->is_utc)
		(void)fputs(UTC_TEXT(l->f, at_ns), out);
	else
		(void)fprintf(out, "%+*.3f s", width,
			      ns_to_s(at_ns) - ns_to_s(l->f->begin_ns));
}

static int entry_source_width(const struct listed_message *x)
{
	const char *name = x->source ? x->source : "==";

	return (int)utf8_count(name, strlen(name)) + (x->is_second_instance ? 2 : 0);
}

static void listing_print_entry(const struct log_listing *l,
				const struct listed_message *x, int width, FILE *out)
{
	char *source = log_line_shown(x->source ? x->source : "==", SIZE_MAX);

	for (size_t i = 0; i < x->lines.len; i++) {
		listing_print_time(l, x->at_ns, 9, out);
		(void)fprintf(out, "  %s%s%*s  %s", source,
			      x->is_second_instance ? "#2" : "",
			      width - entry_source_width(x), "", x->lines.items[i]);
		if (i == 0 && x->repeats) {
			(void)fprintf(out, "  [%zu more like it until ", x->repeats);
			listing_print_time(l, x->last_ns, 0, out);
			(void)fputc(']', out);
		}
		(void)fputc('\n', out);
	}
	free(source);
}

static void listing_print_notes(const struct log_listing *l,
				const struct text_list *damaged, FILE *out)
{
	size_t folded = 0;

	for (size_t i = 0; i < l->len; i++)
		folded += l->at[i].is_hidden ? 0 : l->at[i].repeats;
	(void)fprintf(out, "# +0 s is %s", UTC_TEXT(l->f, l->f->begin_ns));
	if (folded)
		(void)fprintf(out, "; --all shows %zu folded message%s", folded,
			      plural_ending(folded));
	(void)fputc('\n', out);
	if (topology_is_external(&l->f->run->header.topology))
		(void)fprintf(out, "# %s\n",
			      phrase_template(MSG_EXTERNAL_NO_LOGS, LANG_EN));
	for (size_t i = 0; i < damaged->len; i++) {
		char *file = log_line_shown(damaged->items[i], SIZE_MAX);

		(void)fprintf(out, "# %s could not be read completely\n", file);
		free(file);
	}
}

void logs_print(const struct findings *f, const struct log_choice *choice, FILE *out)
{
	struct log_listing l = {.f = f, .choice = choice};
	struct merged_logs files;
	int width = 0;

	listing_add_landmarks(&l);
	files = merged_logs_read(f->run, listing_take_line, &l);
	listing_add_clients(&l);
	listing_arrange(&l);
	listing_print_notes(&l, &files.damaged, out);
	for (size_t i = 0; i < l.len; i++)
		if (entry_source_width(&l.at[i]) > width)
			width = entry_source_width(&l.at[i]);
	for (size_t i = 0; i < l.len; i++) {
		if (!l.at[i].is_hidden)
			listing_print_entry(&l, &l.at[i], width, out);
		text_list_release(&l.at[i].lines);
	}
	merged_logs_release(&files);
	free(l.at);
}
