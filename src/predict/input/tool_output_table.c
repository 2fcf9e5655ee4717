/*
 * tool_output_table.c - the table of `kafka-metadata-quorum describe --replication`:
 *
 *     NodeId  DirectoryId  LogEndOffset  Lag  LastFetchTimestamp  LastCaughtUpTimestamp  Status
 *     1       AAAA...      61            0    1795368621681       1795368621681          Leader
 *
 * Older versions lack DirectoryId. A row is read from its end, so that a prefix does not matter.
 */
#include "base/mem.h"
#include "base/str.h"
#include "predict/input/tool_output_reader.h"

#include <string.h>

enum { DIRECTORY_CHARS = 22 };

/* "6 ms ago" counts back from here, which is as good for comparing times. */
#define ROW_NOW_MS (INT64_C(1) << 40)

enum row_status { ROW_LEADER, ROW_FOLLOWER, ROW_OBSERVER, ROW_STATUSES };
static const char *const row_statuses[ROW_STATUSES] = {"Leader", "Follower", "Observer"};

struct quorum_row {
	struct described_replica replica;
	enum row_status status;
	/* "": the row has none */
	char directory[DIRECTORY_CHARS + 1];
	/* other words stand before it */
	bool has_prefix;
};

/* ---- one row ---- */

/* The words of a text that are left, to be taken from its end. */
struct row_words {
	const char *text;
	size_t len;
	/* the last one taken; "" if there was none, or it is too long for a row */
	char word[32];
};

static const char *row_take_word(struct row_words *w)
{
	size_t end = w->len;

	while (w->len && w->text[w->len - 1] != ' ')
		w->len--;
	(void)snprintf(w->word, sizeof(w->word), "%.*s",
		       end - w->len < sizeof(w->word) ? (int)(end - w->len) : 0,
		       w->text + w->len);
	w->len -= w->len > 0;
	return w->word;
}

/* Since 1970, "6 ms ago", or -1. */
static bool row_take_time(struct row_words *w, int64_t *out)
{
	if (strcmp(row_take_word(w), "ago") != 0)
		return str_to_int(w->word, out) && *out >= -1;
	if (strcmp(row_take_word(w), "ms") != 0 || !str_to_int(row_take_word(w), out))
		return false;
	*out = *out < 0 ? ROW_NOW_MS : *out < ROW_NOW_MS ? ROW_NOW_MS - *out : 0;
	return true;
}

static bool text_is_directory_id(const char *text)
{
	return strlen(text) == DIRECTORY_CHARS &&
	       strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
			    "0123456789-_") == DIRECTORY_CHARS;
}

static bool row_parse(const char *text, struct quorum_row *out)
{
	struct row_words w = {.text = text, .len = strlen(text)};
	struct described_replica *r = &out->replica;
	int64_t lag, id;

	*out = (struct quorum_row){0};
	(void)row_take_word(&w);
	while (out->status < ROW_STATUSES &&
	       strcmp(w.word, row_statuses[out->status]) != 0)
		out->status++;
	if (out->status == ROW_STATUSES ||
	    !row_take_time(&w, &r->last_caught_up_wall_ms) ||
	    !row_take_time(&w, &r->last_fetch_wall_ms) ||
	    !str_to_int(row_take_word(&w), &lag) ||
	    !str_to_int(row_take_word(&w), &r->log_end))
		return false;
	if (!str_to_int(row_take_word(&w), &id)) {
		if (text_is_directory_id(w.word))
			memcpy(out->directory, w.word, DIRECTORY_CHARS);
		(void)row_take_word(&w);
	}
	if (!str_to_int(w.word, &id))
		return false;
	r->id = (int32_t)(id & INT32_MAX);
	r->is_voter = out->status != ROW_OBSERVER;
	out->has_prefix = w.len > 0;
	return r->id == id;
}

static struct described_replica row_replica(const struct quorum_row *row)
{
	struct described_replica r = row->replica;

	r.directory = *row->directory ? xstrdup(row->directory) : NULL;
	return r;
}

static int tool_add_observer(struct tool_reader *r, const struct quorum_row *row)
{
	struct description *d = &r->out->now;

	if (d->n_replicas >= TOOL_OUTPUT_NODES_MAX || !tool_broker(r, row->replica.id))
		return tool_refuse(r, r->text.line_number, "there are more than %d nodes",
				   TOOL_OUTPUT_NODES_MAX);
	*GROW(d->replicas, d->n_replicas) = row_replica(row);
	return 0;
}

static void tool_table_begin(struct tool_reader *r)
{
	r->mentions_quorum = true;
	r->table_line = r->table_line ? r->table_line : r->text.line_number;
}

static int tool_add_row(struct tool_reader *r, const struct quorum_row *row)
{
	struct described_replica *voter;

	tool_table_begin(r);
	r->follows_row = true;
	if (row->status == ROW_OBSERVER)
		return tool_add_observer(r, row);
	voter = tool_voter(&r->out->now, row->replica.id);
	if (!voter || ids_has(&r->table_voters, voter->id) ||
	    (row->status == ROW_LEADER && r->has_leader_row))
		return tool_refuse(
			r, r->text.line_number,
			"the table of the quorum has this voter or a leader twice; "
			"save one output of kafka-metadata-quorum");
	*voter = row_replica(row);
	ids_add(&r->table_voters, voter->id);
	if (row->status == ROW_LEADER) {
		r->out->now.leader = voter->id;
		r->has_leader_row = true;
	}
	return 0;
}

/* ---- wrapped rows ---- */

static int tool_refuse_row(struct tool_reader *r, size_t line)
{
	return tool_refuse(
		r, line,
		"a row of the quorum's table is cut or garbled; save the complete "
		"output of kafka-metadata-quorum");
}

static void tool_clear_row(struct tool_reader *r)
{
	while (r->row_len)
		free(r->row[--r->row_len]);
}

/* Each line break was between two words or within one. Only one choice gives a row. */
static bool tool_join_row(const struct tool_reader *r, struct quorum_row *out)
{
	struct strbuf text = STRBUF_INIT;
	bool is_row = false;

	for (unsigned spaces = 0; !is_row && spaces < (1U << r->row_len) / 2; spaces++) {
		if (!(spaces & 1) && !strchr(r->row[0], ' '))
			continue; /* no line is as short as an id; it was cut */
		strbuf_clear(&text);
		for (size_t i = 0; i < r->row_len; i++)
			strbuf_addf(&text, "%s%s", i && spaces >> (i - 1) & 1 ? " " : "",
				    r->row[i]);
		is_row = row_parse(strbuf_text(&text), out) && !out->has_prefix;
	}
	strbuf_release(&text);
	return is_row;
}

static int tool_continue_row(struct tool_reader *r, const char *text)
{
	struct quorum_row row;

	r->row[r->row_len++] = xstrdup(text);
	if (!tool_join_row(r, &row))
		return r->row_len < ROW_LINES_MAX ? 0 : tool_refuse_row(r, r->row_line);
	tool_clear_row(r);
	return tool_add_row(r, &row);
}

/* Directly behind a row, any number does. Behind other text, it needs the second column too. */
static bool tool_text_begins_row(const struct tool_reader *r, const char *text)
{
	size_t digits = strspn(text, "0123456789");
	const char *next = text + digits + (text[digits] == ' ');
	size_t len = strcspn(next, " ");

	if (!r->table_line || strchr(text, '=') || !digits ||
	    (text[digits] && text[digits] != ' '))
		return false;
	return r->follows_row || len == DIRECTORY_CHARS ||
	       (len && strspn(next, "-0123456789") == len);
}

/* ---- the table ---- */

/* Behind the first word that is a status. NULL: there is none. */
static char *row_end(char *text)
{
	for (char *at = text; *at;) {
		size_t len = strcspn(at, " ");

		for (size_t i = 0; i < ROW_STATUSES; i++)
			if (len == strlen(row_statuses[i]) &&
			    str_starts(at, row_statuses[i]))
				return at + len;
		at += len + (at[len] == ' ');
	}
	return NULL;
}

/* One row at most. 1: it was a part of the table. */
static int tool_take_row(struct tool_reader *r, const char *text, bool has_status,
			 bool is_log)
{
	struct quorum_row row;

	if (r->row_len && !is_log)
		return tool_continue_row(r, text) < 0 ? -1 : 1;
	if (has_status && row_parse(text, &row))
		return tool_add_row(r, &row) < 0 ? -1 : 1;
	if (is_log)
		return 0;
	if (has_status && r->table_line)
		return tool_refuse_row(r, r->text.line_number);
	if (!tool_text_begins_row(r, text)) {
		r->follows_row = false;
		return 0;
	}
	r->row_line = r->text.line_number;
	return tool_continue_row(r, text) < 0 ? -1 : 1;
}

/* Returns what follows the header. */
static char *tool_take_header(struct tool_reader *r, char *text)
{
	const char *first = line_find_word(text, "NodeId");
	char *status = strstr(text, " Status ");

	tool_table_begin(r);
	r->follows_row = true;
	if (first && first > text && text == r->text.start)
		pasted_text_learn_prefix(&r->text, first);
	return status ? status + strlen(" Status ") : text + strlen(text);
}

int tool_table_take(struct tool_reader *r, char *text, bool is_log)
{
	int found = strstr(text, "NodeId ") &&
		    (!is_log || strstr(text, " LogEndOffset ")) &&
		    (strstr(text, " LogEnd") || strstr(text, " Director"));

	if (found)
		text = tool_take_header(r, text);
	else if (strstr(text, " configs for "))
		return tool_table_end(r);
	while (*text) {
		char *end = row_end(text);
		bool has_more = end && *end;
		int rc;

		if (has_more)
			*end = '\0';
		rc = tool_take_row(r, text, end != NULL, is_log);
		if (has_more)
			*end = ' ';
		if (rc < 0)
			return -1;
		found |= rc;
		text = has_more ? end + 1 : text + strlen(text);
	}
	return found;
}

int tool_table_end(struct tool_reader *r)
{
	r->follows_row = false;
	return r->row_len ? tool_refuse_row(r, r->row_line) : 0;
}

int tool_table_finish(struct tool_reader *r)
{
	if (tool_table_end(r) < 0)
		return -1;
	if (r->table_line && !r->has_leader_row)
		return tool_refuse(
			r, r->table_line,
			"the table of the quorum has no row of the leader; save the "
			"complete output of kafka-metadata-quorum");
	/* Also without the row of any broker: it is cut, or none has fetched from this leader. */
	r->out->evidence.lists_all_brokers = r->table_line != 0;
	return 0;
}

void tool_table_release(struct tool_reader *r)
{
	tool_clear_row(r);
	ids_release(&r->table_voters);
}
