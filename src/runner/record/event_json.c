#include "runner/record/event_json.h"

#include "base/secret.h"
#include "base/utf8.h"
#include "runner/record/json_layout.h"
#include "runner/record/writer.h"

static const char *const steps[] = {
#define STEP_WORD(id, name) [STEP_##id] = (name),
	STEPS(STEP_WORD)
#undef STEP_WORD
		NULL};
static const char *const signals[] = {
#define SIGNAL_WORD(id, name) [SIGNAL_##id] = (name),
	SIGNALS(SIGNAL_WORD)
#undef SIGNAL_WORD
		NULL};
static const char *const effect_flags[] = {"recorded", "on_clients", "new_address",
					   "killed",   "bypassed",   NULL};
static const char *const sides[] = {
	[SIDE_BROKER] = "broker", [SIDE_CONTROLLER] = "controller", NULL};

#define MINE(kind, member)     MEMBER(kind, struct event, member)
#define AS(name, kind, member) MEMBER_AS(name, kind, struct event, member)
#define MASKED(name)           TEXT_SHOWN(name, false, struct event, text, secret_mask)

static const struct json_member voter_rows[] = {
	MEMBER(INT32, struct voter_lag, id),
	MEMBER_AS("end", INT64, struct voter_lag, log_end_offset), MEMBER_END};
static const struct json_layout voter = {sizeof(struct voter_lag), voter_rows};

static const struct json_member changed_setting_rows[] = {
	MEMBER(TEXT, struct changed_setting, topic),
	MEMBER(TEXT, struct changed_setting, key),
	TEXT_SHOWN("value", true, struct changed_setting, value, secret_mask),
	MEMBER_END};
static const struct json_layout changed_setting = {sizeof(struct changed_setting),
						   changed_setting_rows};
static const struct json_member changed_client_rows[] = {
	MEMBER(TEXT, struct changed_client, workload),
	MEMBER(INT32, struct changed_client, member), MEMBER_END};
static const struct json_layout changed_client = {sizeof(struct changed_client),
						  changed_client_rows};
static const struct json_member effect_rows[] = {
	MEMBER_OF("flags", FLAGS, struct effect, flags, effect_flags),
	MEMBER(IDS, struct effect, peers),
	MEMBER(TEXT, struct effect, listener),
	TEXT_SHOWN("image", true, struct effect, image, secret_mask),
	LIST_OF("settings", struct effect, settings, n_settings, &changed_setting),
	LIST_OF("clients", struct effect, clients, n_clients, &changed_client),
	MEMBER_END};
static const struct json_layout effect_layout = {sizeof(struct effect), effect_rows};

static char *fact_value_masked(UNUSED const char *name, const char *text)
{
	return secret_mask(text);
}

#define WITH_FACT                                                                        \
	AS("fact", TEXT, fact.id),                                                       \
	{                                                                                \
		"values", MEMBER_SOME_PARAMS, true, offsetof(struct event, fact.values), \
			0, NULL, NULL, NULL, fact_value_masked                           \
	}

static const struct json_member file_length_rows[] = {
	MEMBER(TEXT, struct file_length, file), MEMBER(INT64, struct file_length, length),
	MEMBER(TEXT, struct file_length, crc32c), MEMBER_END};
static const struct json_layout file_length_layout = {sizeof(struct file_length),
						      file_length_rows};

static const struct json_member run_event_rows[] = {
	MASKED("text"), WITH_FACT,
	MEMBER_ROW("files", SOME_LIST, true, offsetof(struct event, files),
		   offsetof(struct event, n_files), &file_length_layout, NULL),
	MEMBER_END};
static const struct json_member text_rows[] = {MASKED("text"), WITH_FACT, MEMBER_END};
static const struct json_member phase_rows[] = {MINE(INT32, phase), AS("begin", BOOL, up),
						MASKED("text"), WITH_FACT, MEMBER_END};
static const struct json_member action_rows[] = {
	MINE(INT32, phase),
	MINE(INT32, action),
	AS("kind", TEXT, name),
	MEMBER_OF("step", ENUM, struct event, step, steps),
	MEMBER_OPTIONAL(INT32, struct event, node),
	AS("nodes", IDS, ids),
	MASKED("text"),
	MINE(TEXT, code),
	MEMBER_OPTIONAL(IDS, struct event, others),
	MEMBER_OPTIONAL(INT32, struct event, listed),
	PART_OPTIONAL("effect", struct event, effect, &effect_layout),
	MEMBER_END};
static const struct json_member workload_rows[] = {MINE(TEXT, name), MINE(INT32, member),
						   MASKED("text"), WITH_FACT, MEMBER_END};
static const struct json_member response_rows[] = {
	MINE(TEXT, name), MINE(INT32, node), AS("took_ns", INT64, late_ns), MEMBER_END};
static const struct json_member signal_rows[] = {
	MINE(TEXT, name),
	MINE(INT32, member),
	MEMBER_OF("signal", ENUM, struct event, signal, signals),
	MINE(INT32, node),
	MINE(INT32, partition),
	AS("for_ns", INT64, late_ns),
	MEMBER_END};
static const struct json_member instrument_rows[] = {
	MINE(INT64, late_ns), MINE(INT64, cpu_ns), MINE(INT64, rss_kib),
	MEMBER_OPTIONAL(INT64, struct event, contended_ns), MEMBER_END};
static const struct json_member cpu_rows[] = {
	AS("own_ns", INT64, cpu_ns),
	MINE(INT64, used_ns),
	MINE(INT64, idle_ns),
	MINE(INT64, contended_ns),
	MEMBER_OPTIONAL(INT64, struct event, thread_wait_ns),
	MEMBER_END};
static const struct json_member check_event_rows[] = {
	AS("expectation", INT32, action), AS("took_ns", INT64, late_ns),
	MINE(INT32, exit_code),           MASKED("output"),
	AS("error", TEXT, name),          MEMBER_END};
static const struct json_member settled_rows[] = {
	MINE(TEXT, topic),
	MINE(INT32, partition),
	AS("begin", INT64, begin_offset),
	AS("end", INT64, end_offset),
	MINE(INT64, high_watermark),
	MINE(INT64, read),
	MINE(INT64, foreign),
	MINE(BOOL, complete),
	MEMBER_ROW("read_to_end", BOOL, true, offsetof(struct event, up), 0, NULL, NULL),
	MASKED("text"),
	MEMBER_END};
static const struct json_member arrival_rows[] = {
	MEMBER_ROW("as_of_ns", INT64, true, offsetof(struct event, offset), 0, NULL,
		   NULL),
	AS("workload", TEXT, name),
	AS("stage", INT32, member),
	MINE(TEXT, topic),
	MINE(INT64, read),
	MINE(BOOL, complete),
	MASKED("text"),
	AS("drained", BOOL, up),
	AS("waited_ns", INT64, late_ns),
	MEMBER_ROW("offsets", SOME64, true, offsetof(struct event, end_offset), 0, NULL,
		   NULL),
	MEMBER_OPTIONAL(SOME64, struct event, dead_letters),
	MEMBER_ROW("grown", SOME64, true, offsetof(struct event, foreign), 0, NULL, NULL),
	MEMBER_END};
static const struct json_member replica_event_rows[] = {MINE(INT32, node),
							MINE(TEXT, topic),
							MINE(INT32, partition),
							AS("same", BOOL, up),
							AS("against", INT32, leader),
							AS("begin", INT64, begin_offset),
							AS("end", INT64, end_offset),
							MINE(INT64, high_watermark),
							MINE(INT64, read),
							MINE(BOOL, complete),
							MINE(INT64, offset),
							MASKED("text"),
							MEMBER_END};
static const struct json_member reach_rows[] = {
	MINE(INT32, node), MEMBER_OF("side", ENUM, struct event, side, sides),
	MINE(BOOL, up),    MASKED("text"),
	WITH_FACT,         MEMBER_END};
static const struct json_member claim_rows[] = {
	MINE(INT32, node),
	AS("leads", BOOL, up),
	MINE(INT32, epoch),
	AS("high_watermark", INT64, offset),
	LIST_OF("voters", struct event, voters, n_voters, &voter),
	AS("directories", TEXT, text),
	MEMBER_ROW("voters_behind", IDS, true, offsetof(struct event, others), 0, NULL,
		   NULL),
	MEMBER_ROW("idle", BOOL, true, offsetof(struct event, complete), 0, NULL, NULL),
	MEMBER_ROW("lost_voters", IDS, true, offsetof(struct event, ids), 0, NULL, NULL),
	MEMBER_END};
static const struct json_member belief_rows[] = {MINE(INT32, node), MINE(INT32, leader),
						 MINE(INT32, epoch), MEMBER_END};
static const struct json_member partition_event_rows[] = {
	MINE(INT32, node),   MINE(TEXT, topic),  MINE(INT32, partition),
	MINE(INT32, leader), MINE(INT32, epoch), MINE(IDS, replicas),
	MINE(IDS, isr),      MINE(IDS, elr),     MEMBER_END};
static const struct json_member topic_event_rows[] = {
	MINE(INT32, node), MINE(TEXT, topic), AS("id", TEXT, name),
	AS("partitions", INT32, partition), MEMBER_END};
static const struct json_member log_start_rows[] = {MINE(INT32, node), MINE(TEXT, topic),
						    MINE(INT32, partition),
						    MINE(INT64, offset), MEMBER_END};
static const struct json_member registered_rows[] = {
	MINE(INT32, node), AS("unfenced", IDS, ids), MINE(IDS, fenced), MEMBER_END};
static const struct json_member metadata_rows[] = {MINE(INT32, node), MINE(INT64, offset),
						   MEMBER_END};
static const struct json_member gap_rows[] = {MINE(INT64, late_ns), MEMBER_END};
static const struct json_member program_rows[] = {MINE(TEXT, name),
						  MINE(INT32, exit_code), MEMBER_END};
static const struct json_member offset_rows[] = {
	MEMBER(INT32, struct partition_offset, partition),
	MEMBER(INT64, struct partition_offset, offset), MEMBER_END};
static const struct json_layout offset_layout = {sizeof(struct partition_offset),
						 offset_rows};
static const struct json_member offsets_rows[] = {
	AS("group", TEXT, name),
	MINE(TEXT, topic),
	MINE(INT64, unsure_ns),
	AS("after_outage", BOOL, up),
	LIST_OF("offsets", struct event, offsets, n_offsets, &offset_layout),
	MEMBER_END};
static const struct json_member group_rows[] = {
	AS("group", TEXT, name),
	MINE(INT32, node),
	MASKED("state"),
	AS("members", INT32, member),
	TEXT_SHOWN("clients", false, struct event, clients, secret_mask),
	MEMBER_END};
static const struct json_member watched_rows[] = {
	AS("group", TEXT, name), MINE(TEXT, topic), MINE(BOOL, up), MEMBER_END};
static const struct json_member health_rows[] = {AS("symptom", TEXT, name),
						 MINE(TEXT, topic),
						 MINE(IDS, ids),
						 MASKED("text"),
						 MINE(INT64, unsure_ns),
						 AS("at_start", BOOL, up),
						 MEMBER_END};
static const struct json_member user_data_rows[] = {AS("entry", TEXT, name),
						    MINE(TEXT, topic),
						    AS("group", TEXT, clients),
						    AS("partitions", IDS, ids),
						    AS("count", INT64, read),
						    AS("for_ns", INT64, late_ns),
						    AS("sign", TEXT, code),
						    MASKED("detail"),
						    MEMBER_END};
static const struct json_member engine_rows[] = {
	MINE(INT32, node),
	AS("what", TEXT, name),
	MINE(INT32, exit_code),
	MASKED("detail"),
	MEMBER_OPTIONAL(SOME64, struct event, unsure_ns),
	MEMBER_END};
static const struct json_member host_rows[] = {AS("host", TEXT, name), MINE(BOOL, up),
					       AS("nodes", IDS, ids), MASKED("text"),
					       MEMBER_END};
static const struct json_member clock_rows[] = {
	AS("host", TEXT, name), MINE(INT64, offset), MINE(INT64, unsure_ns), MEMBER_END};

static const struct json_layout kinds[] = {
	[EVENT_RUN] = {sizeof(struct event), run_event_rows},
	[EVENT_PHASE] = {sizeof(struct event), phase_rows},
	[EVENT_ACTION] = {sizeof(struct event), action_rows},
	[EVENT_WORKLOAD] = {sizeof(struct event), workload_rows},
	[EVENT_RESPONSE] = {sizeof(struct event), response_rows},
	[EVENT_SIGNAL] = {sizeof(struct event), signal_rows},
	[EVENT_INSTRUMENT] = {sizeof(struct event), instrument_rows},
	[EVENT_CPU] = {sizeof(struct event), cpu_rows},
	[EVENT_CHECK] = {sizeof(struct event), check_event_rows},
	[EVENT_SETTLED] = {sizeof(struct event), settled_rows},
	[EVENT_ARRIVAL] = {sizeof(struct event), arrival_rows},
	[EVENT_REPLICA] = {sizeof(struct event), replica_event_rows},
	[EVENT_NOTE] = {sizeof(struct event), text_rows},
	[EVENT_REACH] = {sizeof(struct event), reach_rows},
	[EVENT_CLAIM] = {sizeof(struct event), claim_rows},
	[EVENT_BELIEF] = {sizeof(struct event), belief_rows},
	[EVENT_PARTITION] = {sizeof(struct event), partition_event_rows},
	[EVENT_TOPIC] = {sizeof(struct event), topic_event_rows},
	[EVENT_LOG_START] = {sizeof(struct event), log_start_rows},
	[EVENT_REGISTERED] = {sizeof(struct event), registered_rows},
	[EVENT_METADATA] = {sizeof(struct event), metadata_rows},
	[EVENT_GAP] = {sizeof(struct event), gap_rows},
	[EVENT_PROGRAM] = {sizeof(struct event), program_rows},
	[EVENT_OFFSETS] = {sizeof(struct event), offsets_rows},
	[EVENT_GROUP] = {sizeof(struct event), group_rows},
	[EVENT_WATCHED] = {sizeof(struct event), watched_rows},
	[EVENT_HEALTH] = {sizeof(struct event), health_rows},
	[EVENT_USER_DATA] = {sizeof(struct event), user_data_rows},
	[EVENT_ENGINE] = {sizeof(struct event), engine_rows},
	[EVENT_HOST] = {sizeof(struct event), host_rows},
	[EVENT_CLOCK] = {sizeof(struct event), clock_rows},
};
static_assert(ARRAY_LEN(kinds) == EVENT_COUNT, "one table for each kind");

const struct json_layout *event_layout(enum event_kind k)
{
	return &kinds[k];
}

char *event_to_json(const struct event *ev)
{
	struct strbuf line = STRBUF_INIT;

	strbuf_addstr(&line, "{\"t\":");
	json_append_limited(&line, ev->at_ns);
	strbuf_addf(&line, ",\"event\":\"%s\"", event_name(ev->kind));
	json_layout_append(&kinds[ev->kind], ev, &line);
	strbuf_addch(&line, '}');
	return strbuf_detach(&line);
}

/* These texts are required by other functions: a line without them is damaged. */
static int event_check_texts(const struct event *ev, struct err *e)
{
	bool has_topic = ev->kind == EVENT_SETTLED || ev->kind == EVENT_PARTITION ||
			 ev->kind == EVENT_REPLICA || ev->kind == EVENT_OFFSETS ||
			 ev->kind == EVENT_TOPIC || ev->kind == EVENT_LOG_START ||
			 (ev->kind == EVENT_WATCHED && !ev->name);

	if (has_topic && !ev->topic)
		return err_set(e, CODE_RUN_DAMAGED, "'topic' is missing");
	if ((ev->kind == EVENT_ENGINE || ev->kind == EVENT_ACTION ||
	     ev->kind == EVENT_WORKLOAD || ev->kind == EVENT_RESPONSE ||
	     ev->kind == EVENT_PROGRAM || ev->kind == EVENT_GROUP ||
	     ev->kind == EVENT_TOPIC || ev->kind == EVENT_HOST ||
	     ev->kind == EVENT_SIGNAL || ev->kind == EVENT_CLOCK) &&
	    !ev->name)
		return err_set(e, CODE_RUN_DAMAGED, "the name is missing");
	return 0;
}

static enum event_line read_event(struct event *ev, json_t *line, struct err *e)
{
	const json_t *at = json_object_get(line, "t");
	const char *name = json_string_value(json_object_get(line, "event"));

	if (!json_is_integer(at) || json_integer_value(at) < -SPAN_MOST ||
	    json_integer_value(at) > SPAN_MOST || !name) {
		err_set(e, CODE_RUN_DAMAGED,
			"not an event: 't' or 'event' is missing or invalid");
		return EVENT_LINE_BAD;
	}
	if (!event_kind_from(name, &ev->kind))
		return EVENT_LINE_NEW;
	ev->at_ns = json_integer_value(at);
	if (json_layout_read(&kinds[ev->kind], line, ev, e) < 0 ||
	    event_check_texts(ev, e) < 0) {
		err_wrap(e, "%s", name);
		event_release(ev);
		return EVENT_LINE_BAD;
	}
	return EVENT_LINE_OK;
}

enum event_line event_from_json(struct event *ev, const char *line, size_t n,
				struct err *e)
{
	size_t mark = utf8_mark_length(line, n);
	json_error_t why;
	json_t *root = json_loadb(line + mark, n - mark, JSON_REJECT_DUPLICATES, &why);
	enum event_line result = EVENT_LINE_BAD;

	*ev = (struct event)EVENT(NOTE, 0);
	if (root)
		result = read_event(ev, root, e);
	else
		err_set(e, CODE_RUN_DAMAGED, "%s", why.text);
	json_decref(root);
	return result;
}
