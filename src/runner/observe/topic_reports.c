#include "runner/observe/topic_reports.h"

#include "base/mem.h"
#include "model/plan/probe_topic.h"

void topic_list_drop_probes(struct topic_list *list)
{
	struct topic_list dropped = {0};
	size_t kept = 0;

	for (size_t i = 0; i < list->len; i++)
		if (topic_name_is_probe(list->rows[i].name))
			*GROW(dropped.rows, dropped.len) = list->rows[i];
		else
			list->rows[kept++] = list->rows[i];
	list->len = kept;
	topic_list_release(&dropped);
}

static bool topic_row_has_id(const struct topic_row *t)
{
	static const struct wire_uuid none;

	return memcmp(&t->id, &none, sizeof(none)) != 0;
}

/* Without an id, a late report of a topic cannot be told from a new topic of the same name. */
static void topic_report(const struct probe *p, const struct topic_row *t,
			 size_t partitions, int64_t now_ns)
{
	struct event ev = EVENT(TOPIC, now_ns);

	if (!topic_row_has_id(t))
		return;
	ev.node = p->node;
	ev.topic = t->name;
	ev.name = wire_uuid_text(t->id);
	ev.partition = (int32_t)partitions;
	p->publish(p->arg, &ev);
	free(ev.name);
}

/* It is mostly at the same index in both lists. NULL: `list` has none with its name and id. */
static const struct topic_row *topic_list_find_same(const struct topic_list *list,
						    const struct topic_row *t,
						    size_t index)
{
	const struct topic_row *same = index < list->len && strcmp(list->rows[index].name,
								   t->name) == 0
					       ? &list->rows[index]
					       : topic_list_find(list, t->name);

	/* An upgrade gives ids to existing topics. */
	if (same && same->n_partitions &&
	    !(topic_row_has_id(same) && topic_row_has_id(t)))
		return same;
	return same && memcmp(&same->id, &t->id, sizeof(t->id)) == 0 ? same : NULL;
}

void topics_report_changes(const struct probe *p, const struct topic_list *before,
			   const struct topic_list *now, int64_t now_ns)
{
	for (size_t i = 0; i < before->len; i++)
		if (before->rows[i].n_partitions &&
		    !topic_list_find_same(now, &before->rows[i], i))
			topic_report(p, &before->rows[i], 0, now_ns);
	for (size_t i = 0; i < now->len; i++) {
		const struct topic_row *t = &now->rows[i];
		const struct topic_row *old = topic_list_find_same(before, t, i);

		if (t->n_partitions > (old ? old->n_partitions : 0))
			topic_report(p, t, t->n_partitions, now_ns);
	}
}

bool log_starts_are_due(const struct log_start_probe *s, int64_t now_ns)
{
	return !s->has_asked || now_ns - s->asked_ns >= LOG_START_EVERY_NS;
}

void log_starts_request(int32_t node, const struct topic_list *topics,
			struct strbuf *body)
{
	struct offset_query *all = NULL;
	size_t len = 0;

	for (size_t i = 0; i < topics->len; i++) {
		const struct topic_row *t = &topics->rows[i];

		for (size_t k = 0; !t->is_internal && k < t->n_partitions; k++)
			if (t->partitions[k].leader == node)
				*GROW(all, len) = (struct offset_query){
					t->name, t->partitions[k].index, OFFSET_EARLIEST};
	}
	list_offsets_request(body, OFFSETS_AS_CONSUMER, all, len);
	free(all);
}

static void log_starts_report(const struct probe *p, const struct offset_view *last,
			      const struct offset_topic *t, int64_t now_ns)
{
	for (size_t i = 0; i < t->n_rows; i++) {
		const struct offset_row *row = &t->rows[i], *old;
		struct event ev = EVENT(LOG_START, now_ns);

		if (row->error || row->offset <= 0)
			continue;
		old = offset_view_find(last, t->name, row->partition);
		if (old && old->offset == row->offset)
			continue;
		ev.node = p->node;
		ev.topic = t->name;
		ev.partition = row->partition;
		ev.offset = row->offset;
		p->publish(p->arg, &ev);
	}
}

enum probe_reply log_starts_reply(const struct probe *p, struct log_start_probe *s,
				  struct wire_reader *r, int64_t now_ns, struct err *e)
{
	struct offset_view now;

	if (response_read(&list_offsets_response, r, &now, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	for (size_t i = 0; i < now.n_topics; i++)
		log_starts_report(p, &s->last, &now.topics[i], now_ns);
	log_start_probe_release(s);
	*s = (struct log_start_probe){true, now_ns, now};
	return PROBE_REPLY_DONE;
}

void log_start_probe_release(struct log_start_probe *s)
{
	response_release(&list_offsets_response, &s->last);
}
