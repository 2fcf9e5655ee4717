/*
 * tool_output_reader.h - what the files of tool_output.h share. Private to them.
 *
 * The text is read as records. Each begins with a key such as "Topic:", and goes on for as long as
 * the following words and lines fit its form. All other text is skipped, unless it is a row of the
 * quorum's table, a setting, an error of a tool, or the remains of a record.
 * Fails: -1 and `e` of the reader.
 */
#ifndef PREDICT_INPUT_TOOL_OUTPUT_READER_H
#define PREDICT_INPUT_TOOL_OUTPUT_READER_H

#include "predict/input/pasted_text.h"
#include "predict/input/tool_output.h"

/* The lines that a row of the quorum's table may be wrapped into. */
enum { ROW_LINES_MAX = 3 };

#define QUORUM_COMMAND "'kafka-metadata-quorum describe --replication'"

struct tool_reader;

struct tool_record {
	/* with its colon; the record begins with it */
	const char *key;
	/* How many bytes at the start of `r->record`, which has no spaces, fit its form. */
	size_t (*fit)(const struct tool_reader *r);
	/* or NULL */
	int (*end)(struct tool_reader *r);
};

struct tool_reader {
	const char *name;
	struct cluster_state *out;
	struct err *e;
	struct pasted_text text;

	/* ---- the open record ---- */
	/* NULL: none */
	const struct tool_record *kind;
	struct strbuf record;
	size_t record_line, record_lines;
	/* lines behind it that did not fit */
	size_t skipped;
	/* one of them has a part of the key min.insync.replicas */
	bool skipped_min_isr;
	/* the end of the skipped text, without spaces */
	struct strbuf noise;

	/* ---- topics ---- */
	int64_t partitions_due;
	size_t topic_line;
	/* the nodes that have a replica, sorted */
	struct ids replica_nodes;
	size_t n_replicas;
	/* of the first partition of the last topic */
	bool has_elr;
	/* of the last topic */
	bool promotes_observers;
	/* Kafka has them since 2.8, as it has KRaft. */
	bool has_topic_ids;

	/* ---- the quorum ---- */
	bool mentions_quorum;
	/* its tool failed as it does with ZooKeeper */
	bool has_no_quorum_api;
	/* 0: none */
	size_t quorum_error_line, table_line;
	/* where its tool is named, in a command or by a shell that did not find it; 0: nowhere */
	size_t quorum_tool_line;
	/* CurrentObservers */
	struct ids status_observers;
	int64_t lag, lag_ms;
	bool has_lag, has_lag_time;
	bool follows_row, has_leader_row;
	/* voters that have a row */
	struct ids table_voters;
	/* a row that is not complete yet */
	char *row[ROW_LINES_MAX];
	size_t row_len, row_line;

	/* ---- brokers ---- */
	/* "(id: 1 rack: a", with '\n' where it was wrapped; and its host, or NULL */
	struct strbuf broker;
	char *broker_host;
	size_t broker_line;
	bool in_topic_configs;
};

int tool_refuse(struct tool_reader *r, size_t line, const char *fmt, ...)
	PRINTF_LIKE(3, 4);
/* `parts` ends with NULL. */
bool tool_text_has_any(const char *text, const char *const *parts);

/* ---- tool_output_topics.c ---- */

size_t tool_topic_fit(const struct tool_reader *r);
int tool_topic_end(struct tool_reader *r);
/* Has the open record come to the value of "Configs:", which any text would fit? */
bool tool_topic_is_in_configs(const struct tool_reader *r);
bool text_has_part_of_min_isr(const char *text);
int tool_topics_finish(struct tool_reader *r);
/* Gives the brokers' minimum to the topics that list none. False: there are none. */
bool tool_fill_min_isr(struct description *d, int64_t minimum);

/* ---- tool_output_foreign.c ---- */

/* For a text without topics: if it is the output of another tool, `e` says so instead. */
void tool_name_foreign(const char *text, size_t len, const char *name, struct err *e);

/* ---- tool_output_quorum.c ---- */

size_t tool_number_fit(const struct tool_reader *r);
size_t tool_list_fit(const struct tool_reader *r);
int tool_leader_end(struct tool_reader *r);
int tool_lag_end(struct tool_reader *r);
int tool_lag_time_end(struct tool_reader *r);
int tool_voters_end(struct tool_reader *r);
int tool_observers_end(struct tool_reader *r);
/* NULL: there are too many. */
struct described_replica *tool_voter(struct description *d, int32_t id);
void tool_quorum_finish(struct tool_reader *r);

/* ---- tool_output_table.c ---- */

/* Text outside of records, which it may change. 1: it was a part of the table. */
int tool_table_take(struct tool_reader *r, char *text, bool is_log);
/* Other output follows, so no row may be incomplete. */
int tool_table_end(struct tool_reader *r);
int tool_table_finish(struct tool_reader *r);
void tool_table_release(struct tool_reader *r);

/* ---- tool_output_brokers.c ---- */

/* Adds it if it is new. NULL: there are too many. */
struct described_node *tool_broker(struct tool_reader *r, int32_t id);
/* `lead` stands before "(id:", which `text` begins with. */
int tool_broker_begin(struct tool_reader *r, const char *lead, const char *text);
/* While `r->broker` has text. */
int tool_broker_continue(struct tool_reader *r, const char *text);
int tool_broker_end(struct tool_reader *r);
void tool_settings_take(struct tool_reader *r, const char *text);

#endif
