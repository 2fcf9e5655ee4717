#include "runner/load/received_records.h"

#include "base/mem.h"

bool received_write_row(const struct control *control, struct stream *rows,
			const struct kmessage *m, int64_t at_ns)
{
	size_t len;
	const void *stamped = kmessage_stamped(m, &len);
	struct stamp stamp;

	if (!control_read_stamp(control, stamped, len, &stamp))
		return false;
	stream_consumed(rows, &(struct consumed){.received_ns = at_ns,
						 .offset = m->offset,
						 .seq = stamp.seq,
						 .producer = stamp.producer,
						 .partition = (uint16_t)m->partition});
	return true;
}

void received_note_record(struct client *c, const struct kmessage *m, int64_t at_ns)
{
	marks_raise(&c->team->received, m->partition, m->offset + 1);
	if (received_write_row(c->control, c->rows, m, at_ns))
		client_count_outcome(c->counters, OUTCOME_ACKED, 0, at_ns);
	else
		c->foreign++;
}

void received_note_rebalance(void *client, bool assigned, int n, const char *text)
{
	struct client *c = client;

	atomic_fetch_add(&c->assigned, assigned ? n : -n);
	client_fact(c, assigned ? FACT(ASSIGNED, text) : FACT(REVOKED, text));
}

struct params group_member_config(const struct client *c)
{
	const struct params *all = &c->plan->config;
	struct params own = {0};

	for (size_t i = 0; i < all->len; i++) {
		const struct param *x = &all->item[i];
		bool is_id = strcmp(x->name, "group.instance.id") == 0;
		char *text = is_id && c->plan->members > 1
				     ? xasprintf("%s-%d", x->text, c->member)
				     : xstrdup(x->text);

		params_set(&own, x->name, text, x->num);
		free(text);
	}
	return own;
}
