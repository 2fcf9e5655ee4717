/* history_context.c - what happened around a record: log lines that name it, commits, leaders, faults and exits. */
#include "runner/analyse/history/history_steps.h"

#include "base/mem.h"
#include "model/run/watched.h"
#include "runner/analyse/cluster/exits.h"
#include "runner/record/merged_logs.h"

#include <ctype.h>
#include <inttypes.h>

/* For how long after its response a request may still be in the application's hands. */
#define HISTORY_IN_HAND_NS (5 * NS_PER_S)

enum { HISTORY_LINE_CHARS = 400 };

/* ---- log lines ---- */

struct line_search {
	const struct history_draft *d;
	/* "orders-1", if it is missing there */
	char *truncated;
	/* A replica that cuts its log further back has left earlier. */
	int64_t nearest_cut;
	bool has_ids, is_named;
	struct id_search ids;
};

static bool line_has_word(const char *line, const char *word)
{
	for (const char *at = line; (at = strstr(at, word)); at++)
		if ((at == line ||
		     !(isalnum((unsigned char)at[-1]) || strchr("._-", at[-1]))) &&
		    !isalnum((unsigned char)at[strlen(word)]))
			return true;
	return false;
}

static void line_search_on_id(void *arg, uint32_t seq)
{
	struct line_search *s = arg;

	s->is_named |= seq == s->d->out.ref.number;
}

/* The offset to which it cuts the record's partition; -1: it does not, or only behind the record. */
static int64_t line_truncation(const struct line_search *s,
			       const struct merged_line *line)
{
	static const char words[] = "Truncating to offset ";
	const char *at = s->truncated && line->origin == LOG_OF_NODE
				 ? strstr(line->text, words)
				 : NULL;
	int64_t offset = at && line_has_word(line->text, s->truncated)
				 ? strtoll(at + strlen(words), NULL, 10)
				 : -1;

	return offset <= s->d->offset ? offset : -1;
}

static bool line_names_record(void *arg, const struct merged_line *line)
{
	struct line_search *s = arg;

	if (line->at_ns < s->d->out.under_way.from_ns - (s->has_ids ? NS_PER_S : 0))
		return false;
	/* A transactional id names all transactions of its producer. */
	if (s->d->out.ref.kind == REF_TRANSACTION &&
	    line->at_ns > s->d->out.under_way.to_ns + NS_PER_S)
		return false;
	s->nearest_cut = ns_max(s->nearest_cut, line_truncation(s, line));
	s->is_named = line_truncation(s, line) >= 0;
	if (s->has_ids && line->origin != LOG_OF_NODE) {
		id_search_feed(&s->ids, line->text, strlen(line->text));
		id_search_break(&s->ids);
	}
	for (size_t i = 0; i < s->d->words.len; i++)
		s->is_named |= line_has_word(line->text, s->d->words.items[i]);
	return s->is_named;
}

static void history_add_lines(struct history_draft *d)
{
	struct line_search s = {.d = d, .has_ids = d->plan && workload_has_ids(d->plan)};
	struct merged_logs lines;

	if (s.has_ids) {
		struct id_series ids = workload_id_series(d->run, d->out.ref.workload);

		id_search_init(&s.ids, &ids, line_search_on_id, &s);
	}
	/* Another record may have got the offset of one that is missing. */
	if (d->offset >= 0 && history_count(d, HISTORY_FOUND))
		*GROW(d->words.items, d->words.len) = xasprintf(
			"%s-%d@%" PRId64, d->topic, (int)d->partition, d->offset);
	else if (d->offset >= 0)
		s.truncated = xasprintf("%s-%d", d->topic, (int)d->partition);
	lines = merged_logs_read(d->run, line_names_record, &s);
	for (size_t i = 0; i < lines.len; i++) {
		char *text = log_line_shown(lines.at[i].text, HISTORY_LINE_CHARS);
		int64_t cut = line_truncation(&s, &lines.at[i]);

		if (cut < 0 || cut == s.nearest_cut)
			history_add(
				d, lines.at[i].at_ns, HISTORY_LOG,
				message_textf("%s%s: %s", lines.at[i].source,
					      lines.at[i].is_second_instance ? " #2" : "",
					      text));
		free(text);
	}
	merged_logs_release(&lines);
	free(s.truncated);
}

/* ---- its partition ---- */

static bool event_commits_record(const struct history_draft *d, const struct event *ev)
{
	if (ev->kind != EVENT_OFFSETS || !ev->name || !ev->topic ||
	    ev->at_ns < d->out.under_way.from_ns || strcmp(ev->topic, d->topic) != 0)
		return false;
	for (size_t i = 0; i < ev->n_offsets; i++)
		if (ev->offsets[i].partition == d->partition &&
		    ev->offsets[i].offset > d->offset)
			return true;
	return false;
}

static void history_add_commits(struct history_draft *d)
{
	struct text_list told = {0};

	for (size_t i = 0; i < d->run->timeline.len; i++) {
		const struct event *ev = &d->run->timeline.at[i];
		char *group;

		if (!event_commits_record(d, ev) || text_list_has(&told, ev->name))
			continue;
		text_list_add(&told, ev->name);
		group = watched_shown_name(ev->name);
		history_add(d, ev->at_ns, HISTORY_COMMITTED,
			    MESSAGE(HISTORY_GROUP_COMMIT, group));
		free(group);
	}
	text_list_release(&told);
}

static void history_add_leader(struct history_draft *d, const struct partition_view *p,
			       int64_t at_ns)
{
	struct message place = history_place(d->topic, d->partition, -1),
		       isr = MESSAGE_NONE;

	if (p->leader < 0) {
		history_add(d, at_ns, HISTORY_LEADER, MESSAGE(HISTORY_NO_LEADER, place));
		return;
	}
	for (size_t i = 0; i < p->isr.len; i++)
		message_append(&isr, ", ", history_node(d, p->isr.id[i]));
	history_add(d, at_ns, HISTORY_LEADER,
		    MESSAGE(HISTORY_LEADER, place, history_node(d, p->leader),
			    isr.en ? isr : message_text("-")));
}

/* The leader when it was sent, and the later ones until `until_ns`. With `wants_next`, at least until the next epoch has one. */
static void history_add_leaders(struct history_draft *d, int64_t until_ns,
				bool wants_next)
{
	struct event_cursor next = {.run = d->run};
	bool has_next = event_cursor_next_instant(&next);
	int32_t told = INT32_MIN, told_epoch = 0;
	int64_t at_ns = d->out.under_way.from_ns;
	struct view v;

	view_init(&v, &d->run->header.topology);
	for (; at_ns <= until_ns || wants_next; at_ns = next.instant.at->at_ns) {
		const struct partition_view *p;

		for (; has_next && next.instant.at->at_ns <= at_ns;
		     has_next = event_cursor_next_instant(&next))
			for (size_t i = 0; i < next.instant.len; i++)
				view_apply(&v, &next.instant.at[i]);
		p = view_partition(&v, d->topic, d->partition);
		if (p && p->leader != told && (p->epoch >= told_epoch || p->epoch < 0)) {
			history_add_leader(d, p, at_ns);
			wants_next &= told == INT32_MIN || p->leader < 0 ||
				      at_ns <= d->out.under_way.to_ns;
			told = p->leader;
			told_epoch = p->epoch;
		}
		if (!has_next)
			break;
	}
	event_cursor_release(&next);
	view_release(&v);
}

/* ---- faults ---- */

static void history_add_faults(struct history_draft *d, struct span life)
{
	int64_t in_hand_ns = life.to_ns + (d->plan && workload_has_ids(d->plan)
						   ? HISTORY_IN_HAND_NS
						   : 0);

	for (size_t i = 0; i < d->f->n_actions; i++) {
		const struct action_finding *a = &d->f->actions[i];
		bool ends_process = a->traits & (ACTION_KILLS | ACTION_STOPS_GRACEFULLY |
						 ACTION_STOPS_CLIENTS);
		struct history_step *s;

		if (!a->is_fault || a->failed ||
		    a->in_effect.from_ns > (ends_process ? in_hand_ns : life.to_ns) ||
		    a->in_effect.to_ns < life.from_ns)
			continue;
		s = history_add(d, a->requested_ns, HISTORY_FAULT, MESSAGE_NONE);
		if (s)
			s->action = a;
	}
	for (size_t i = 0; i < d->f->n_exits; i++)
		if (d->f->exits[i].at_ns >= life.from_ns &&
		    d->f->exits[i].at_ns <= in_hand_ns)
			history_add(d, d->f->exits[i].at_ns, HISTORY_EXIT,
				    exit_message(d->f, &d->f->exits[i]));
}

static int64_t history_last_ns(const struct history_draft *d)
{
	size_t i = d->out.len;

	while (i > 1 && d->out.steps[i - 1].at_ns == HISTORY_AT_END)
		i--;
	return ns_max(d->out.steps[i - 1].at_ns, d->out.under_way.to_ns);
}

void history_add_context(struct history_draft *d)
{
	bool is_gone = history_count(d, HISTORY_MISSING) &&
		       history_count(d, HISTORY_ACKNOWLEDGED);
	struct span life = d->out.under_way;

	history_add_lines(d);
	if (d->offset >= 0 && history_count(d, HISTORY_FOUND))
		history_add_commits(d);
	if (d->partition >= 0)
		history_add_leaders(d, history_last_ns(d), is_gone);
	if (d->plan && workload_has_ids(d->plan))
		life.to_ns += NS_PER_S;
	else if (is_gone && history_count(d, HISTORY_LEADER) < 2)
		life.to_ns = d->f->end_ns;
	life.to_ns = ns_max(life.to_ns, history_last_ns(d));
	history_add_faults(d, life);
}
