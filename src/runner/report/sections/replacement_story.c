#include "runner/report/sections/replacement_story.h"

enum { CHANGES_SHOWN = 8 };

static struct message change_text(const struct replacement_change *c)
{
	if (c->from && c->to)
		return MESSAGE(REPLACED_FROM_TO, c->subject, c->from, c->to);
	if (c->from)
		return message_textf("%s (%s)", c->subject, c->from);
	return c->to ? message_textf("%s=%s", c->subject, c->to)
		     : message_text(c->subject);
}

static struct message changes_text(const struct replacement *r,
				   enum replacement_kind kind, size_t shown)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (size_t i = 0; i < r->n_changes; i++)
		if (r->changes[i].kind == kind && n++ < shown)
			message_append(&all, ", ", change_text(&r->changes[i]));
	return n > shown ? MESSAGE(REPLACED_MORE, all, n - shown) : all;
}

static struct message replaced_nodes_text(const struct replacement *r, const char *image)
{
	struct message brokers = changes_text(r, REPLACED_BROKER, NAMES_SHOWN);
	struct message removed = changes_text(r, REPLACED_REMOVED, NAMES_SHOWN);
	struct message all = MESSAGE(REPLACED_BY, r->nodes, image ? image : "?",
				     brokers.en ? brokers : message_text("?"));

	return MESSAGE(REPLACED_MEANING,
		       removed.en ? MESSAGE(REPLACED_WITHOUT, all, removed) : all);
}

struct sentences story_replacement(const struct replacement *r, const char *image,
				   bool is_short)
{
	static const struct {
		enum replacement_kind kind;
		enum msg_id phrase;
		bool is_always;
		unsigned flags;
	} rows[] = {
		{REPLACED_ADDRESS, MSG_REPLACED_ADDRESSES, false, 0},
		{REPLACED_SETTING_RAISED, MSG_REPLACED_RAISED, false, 0},
		{REPLACED_SETTING_KEPT, MSG_REPLACED_KEPT, false, 0},
		{REPLACED_SETTING_GIVEN, MSG_REPLACED_GIVEN, false, 0},
		{REPLACED_TOPIC_CREATED, MSG_REPLACED_CREATED, false, 0},
		{REPLACED_TOPIC_RAISED, MSG_REPLACED_TOPICS, true, 0},
		{REPLACED_SERVICE_ADAPTED, MSG_REPLACED_ADAPTED, false, 0},
		{REPLACED_ZOOKEEPER_KEPT, MSG_REPLACED_ZOOKEEPERS_KEPT, false, 0},
		{REPLACED_OTHER_KAFKA, MSG_REPLACED_OTHERS, true, 0},
		{REPLACED_ADDRESS_LOST, MSG_REPLACED_ADDRESSES_LOST, true, SENTENCE_BAD},
		{REPLACED_PORT_LOST, MSG_REPLACED_PORTS_LOST, true, SENTENCE_BAD},
		{REPLACED_COMMAND_LOST, MSG_REPLACED_COMMANDS_LOST, true, SENTENCE_BAD},
		{REPLACED_EXEC_LOST, MSG_REPLACED_EXECS_LOST, true, SENTENCE_BAD},
		{REPLACED_NEEDS_ZOOKEEPER, MSG_REPLACED_NEED_ZOOKEEPER, true,
		 SENTENCE_BAD},
		{REPLACED_DEAD_ADDRESS, MSG_REPLACED_DEAD_ADDRESSES, true, SENTENCE_BAD},
		{REPLACED_ACLS_LOST, MSG_REPLACED_WITHOUT_ACLS, true, SENTENCE_BAD},
		{REPLACED_LOGIN_LOST, MSG_REPLACED_LOGINS_LOST, true, SENTENCE_BAD},
	};
	struct sentences all = {0};

	if (r->nodes > 0)
		sentences_add(&all, 0, replaced_nodes_text(r, image));
	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		struct message values[] = {MESSAGE_NONE, MESSAGE_NONE};

		if (rows[i].is_always || !is_short)
			values[0] = changes_text(r, rows[i].kind,
						 is_short ? NAMES_SHOWN : CHANGES_SHOWN);
		if (values[0].en)
			sentences_add(&all, rows[i].flags,
				      message_make(rows[i].phrase, values));
	}
	return all;
}

struct sentences story_replacement_of(const struct findings *f, bool is_short)
{
	const struct run_header *h = &f->run->header;

	return story_replacement(&h->replacement, h->topology.image, is_short);
}

void replacement_append_text(const struct replacement *r, const char *image, size_t width,
			     struct strbuf *out)
{
	struct sentences all = story_replacement(r, image, false);

	for (size_t i = 0; i < all.len; i++) {
		strbuf_addstr(out, i ? "  " : "");
		layout_wrap(out, all.at[i].text.en, i ? 2 : 0, 4, width);
	}
	sentences_release(&all);
}
