/* tool_output.c - cuts the text into records, and hands them and the rest to their readers. */
#include "base/mem.h"
#include "base/str.h"
#include "predict/input/tool_output_reader.h"

#include <string.h>

enum {
	/* Of a record that goes on; "Configs:" can list thousands of throttled replicas. */
	RECORD_MAX = 1 << 17,
	RECORD_LINES_MAX = 1024,
	/* Only a shorter record goes on behind lines that do not fit, and only behind so many. */
	INTERRUPTED_RECORD_MAX = 4096,
	SKIPPED_LINES_MAX = 64,
	/* more than any text that is looked for in the noise */
	NOISE_KEPT = 48,
};

/* "(id:" has no `fit`, because spaces matter in the name of a rack. */
static const struct tool_record tool_records[] = {
	{"Topic:", tool_topic_fit, tool_topic_end},
	{"(id:", NULL, NULL},
	{"LeaderId:", tool_number_fit, tool_leader_end},
	{"LeaderEpoch:", tool_number_fit, NULL},
	{"HighWatermark:", tool_number_fit, NULL},
	{"MaxFollowerLag:", tool_number_fit, tool_lag_end},
	{"MaxFollowerLagTimeMs:", tool_number_fit, tool_lag_time_end},
	{"CurrentVoters:", tool_list_fit, tool_voters_end},
	{"CurrentObservers:", tool_list_fit, tool_observers_end},
};
#define TOPIC_RECORD  (&tool_records[0])
#define BROKER_RECORD (&tool_records[1])

int tool_refuse(struct tool_reader *r, size_t line, const char *fmt, ...)
{
	char what[400];
	va_list ap;

	va_start(ap, fmt);
	(void)vsnprintf(what, sizeof(what), fmt, ap);
	va_end(ap);
	return err_set(r->e, CODE_FILE_INVALID, "%s, line %zu: %s", r->name, line, what);
}

/* ---- records ---- */

static bool is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* The first key in `text`. NULL: there is none. */
static char *tool_find_key(char *text, const struct tool_record **kind)
{
	for (char *colon = text; (colon = strchr(colon, ':')); colon++) {
		char *key = colon;

		while (key > text && is_letter(key[-1]))
			key--;
		key -= key > text && key[-1] == '(' && *key == 'i';
		for (size_t i = 0; i < ARRAY_LEN(tool_records); i++)
			if (*key == *tool_records[i].key &&
			    str_starts(key, tool_records[i].key)) {
				*kind = &tool_records[i];
				return key;
			}
	}
	return NULL;
}

static int tool_end_record(struct tool_reader *r)
{
	const struct tool_record *kind = r->kind;

	r->kind = NULL;
	return kind && kind->end ? kind->end(r) : 0;
}

static void tool_cut_record(struct tool_reader *r, size_t len)
{
	r->record.buf[r->record.len = len] = '\0';
}

/* Returns the words of `text` from the first one that does not fit. */
static char *tool_begin_record(struct tool_reader *r, const struct tool_record *kind,
			       char *text)
{
	size_t fit, kept = strlen(kind->key);
	char *rest = text + kept;

	r->kind = kind;
	r->record_line = r->text.line_number;
	r->skipped = 0;
	r->skipped_min_isr = false;
	r->mentions_quorum |= kind != TOPIC_RECORD && kind->end;
	r->record_lines = 1;
	strbuf_clear(&r->record);
	strbuf_add_unspaced(&r->record, text);
	fit = kind->fit(r);
	if (fit == r->record.len)
		return text + strlen(text);
	for (size_t word; *rest && kept + (word = strcspn(rest, " ")) <= fit;
	     kept += word)
		rest += word + (rest[word] == ' ');
	tool_cut_record(r, kept);
	return rest;
}

/* Settings have no spaces between them. Before a key, text may also be an unknown prefix. */
static bool text_may_be_configs(const char *text, bool precedes_key)
{
	const char *space = strchr(text, ' ');

	return (!space || !space[1]) && (!precedes_key || strchr(text, '='));
}

/* Without their spaces, they would look like one. */
static bool text_has_adjacent_numbers(const char *text)
{
	for (const char *at = text; (at = strchr(at, ' ')); at++)
		if (at > text && at[-1] >= '0' && at[-1] <= '9' && at[1] >= '0' &&
		    at[1] <= '9')
			return true;
	return false;
}

/* True: all of `text` belongs to the open record. */
static bool tool_continue_record(struct tool_reader *r, const char *text,
				 bool precedes_key)
{
	size_t before = r->record.len;
	bool in_configs = r->kind == TOPIC_RECORD && tool_topic_is_in_configs(r);

	if (!r->kind || before > RECORD_MAX || r->record_lines++ > RECORD_LINES_MAX ||
	    r->skipped > SKIPPED_LINES_MAX ||
	    (r->skipped && before > INTERRUPTED_RECORD_MAX) ||
	    text_has_adjacent_numbers(text) ||
	    (in_configs && !text_may_be_configs(text, precedes_key)))
		return false;
	strbuf_add_unspaced(&r->record, text);
	if (r->kind->fit(r) == r->record.len)
		return true;
	tool_cut_record(r, before);
	return false;
}

/* ---- other text ---- */

bool tool_text_has_any(const char *text, const char *const *parts)
{
	for (; *parts; parts++)
		if (strstr(text, *parts))
			return true;
	return false;
}

static int tool_find_errors(struct tool_reader *r, const char *text, bool is_log)
{
	static const char *const of_quorum[] = {
		"describeMetadataQuorum", "MetadataQuorumCommand",
		"ClusterAuthorizationException", "TimeoutException",

		NULL};
	size_t line = r->text.line_number;

	if (r->noise.len > NOISE_KEPT)
		strbuf_drop_front(&r->noise, r->noise.len - NOISE_KEPT);
	strbuf_add_unspaced(&r->noise, text);
	if (strstr(strbuf_text(&r->noise), "Errorwhileexecutingtopiccommand"))
		return tool_refuse(r, line,
				   "kafka-topics failed here, so topics may be missing; "
				   "run it again");
	if (!r->quorum_error_line && strstr(text, "Exception") &&
	    strstr(text, "describeMetadataQuorum"))
		r->quorum_error_line = line;
	if (!r->quorum_tool_line && strstr(strbuf_text(&r->noise), "metadata-quorum"))
		r->quorum_tool_line = line;
	r->has_no_quorum_api |= strstr(strbuf_text(&r->noise), "UnsupportedVersion") !=
				NULL;
	if (is_log)
		strbuf_clear(&r->noise);
	else if (!r->quorum_error_line &&
		 tool_text_has_any(strbuf_text(&r->noise), of_quorum))
		r->quorum_error_line = line;
	return 0;
}

/* Would the state lack something without it? */
static bool text_is_rest_of_record(const char *text)
{
	return strstr(text, "PartitionCount:") || strstr(text, "Isr:") ||
	       (strstr(text, "rack:") && !strstr(text, "rack: null"));
}

static int tool_take_other(struct tool_reader *r, char *text, bool is_log)
{
	int is_of_table;

	if (!*text)
		return 0;
	r->skipped++;
	r->skipped_min_isr |= text_has_part_of_min_isr(text);
	if (tool_find_errors(r, text, is_log) < 0)
		return -1;
	if (!is_log && text_is_rest_of_record(text))
		return tool_refuse(
			r, r->text.line_number,
			"the beginning of this line is missing or garbled; save "
			"the output to a file instead of copying it");
	if (!is_log)
		tool_settings_take(r, text);
	is_of_table = tool_table_take(r, text, is_log);
	return is_of_table > 0 ? tool_end_record(r) : is_of_table;
}

/* ---- lines ---- */

/* Text before the first key of a line, or a line without one. 1: it was no continuation. */
static int tool_take_start(struct tool_reader *r, char *text, bool precedes_key)
{
	bool is_log;

	if (!*text)
		return 0;
	is_log = line_is_of_log(text);
	if (!is_log && !precedes_key && r->broker.len)
		return tool_broker_continue(r, text);
	if (!is_log && tool_continue_record(r, text, precedes_key))
		return 0;
	return tool_take_other(r, text, is_log) < 0 ? -1 : 1;
}

/* `text` begins with the key, and ends before the next one. */
static int tool_take_record(struct tool_reader *r, const struct tool_record *kind,
			    const char *lead, char *text)
{
	if (tool_end_record(r) < 0 || tool_table_end(r) < 0 || tool_broker_end(r) < 0)
		return -1;
	strbuf_clear(&r->noise);
	if (kind != BROKER_RECORD)
		return tool_take_other(r, tool_begin_record(r, kind, text), false);
	if (tool_broker_begin(r, lead, text) < 0)
		return -1;
	text = strstr(text, " ->");
	return text ? tool_take_other(r, text + 1, false) : 0;
}

/* Clients name nodes and topics in their logs, too. */
static bool key_is_of_log(const struct tool_record *kind, const char *line,
			  const char *key)
{
	return (kind == BROKER_RECORD ||
		(kind == TOPIC_RECORD && !strstr(key, "Partition"))) &&
	       line_is_of_log(line);
}

/* What stands before the first key continues a wrapped record, or is the prefix of the lines. */
static int tool_take_lead(struct tool_reader *r, char *line, char *key,
			  const struct tool_record *kind)
{
	char *lead = key > line ? xstrndup(line, (size_t)(key - line)) : NULL;
	int rc = lead ? tool_take_start(r, lead, true) : 0;

	free(lead);
	if (rc > 0 && kind != BROKER_RECORD)
		pasted_text_learn_prefix(&r->text, key);
	return rc < 0 ? -1 : 0;
}

/* A line has several records if a shell or an editor has joined the lines. */
static int tool_take_line(struct tool_reader *r, char *line)
{
	const struct tool_record *kind = NULL, *next_kind = NULL;
	char *key = tool_find_key(line, &kind), *next;

	if (!key || key_is_of_log(kind, line, key))
		return tool_take_start(r, line, false) < 0 ? -1 : 0;
	if (tool_take_lead(r, line, key, kind) < 0)
		return -1;
	for (; key; line = key, key = next, kind = next_kind) {
		char first = '\0';
		int rc;

		next = tool_find_key(key + strlen(kind->key), &next_kind);
		if (next) {
			first = *next;
			*next = '\0';
		}
		rc = tool_take_record(r, kind, line, key);
		if (next)
			*next = first;
		if (rc < 0)
			return -1;
	}
	return 0;
}

/* ---- the whole ---- */

static int tool_finish(struct tool_reader *r)
{
	if (tool_end_record(r) < 0 || tool_broker_end(r) < 0 ||
	    tool_topics_finish(r) < 0 || tool_table_finish(r) < 0)
		return -1;
	tool_quorum_finish(r);
	if (!failover_timeouts_are_known(&r->out->settings))
		cluster_state_assume(r->out, "timeouts are Kafka's defaults");
	/* A text cannot show either; the answer is about what it describes. */
	r->out->evidence.has_all_topics = r->out->evidence.is_current = true;
	return 0;
}

static void tool_reader_release(struct tool_reader *r)
{
	pasted_text_release(&r->text);
	strbuf_release(&r->record);
	strbuf_release(&r->noise);
	tool_table_release(r);
	strbuf_release(&r->broker);
	free(r->broker_host);
	ids_release(&r->replica_nodes);
	ids_release(&r->status_observers);
}

int tool_output_read(struct cluster_state *out, const char *text, size_t len,
		     const char *name, struct err *e)
{
	struct tool_reader r = {.name = name, .out = out, .e = e};
	char *line;
	int rc = 0;

	cluster_state_init(out);
	pasted_text_init(&r.text, text, len);
	while (rc == 0 && (line = pasted_text_next(&r.text)))
		rc = tool_take_line(&r, line);
	if (rc == 0)
		rc = tool_finish(&r);
	tool_reader_release(&r);
	if (rc < 0 && !out->now.n_topics)
		tool_name_foreign(text, len, name, e);
	if (rc < 0)
		cluster_state_release(out);
	return rc;
}
