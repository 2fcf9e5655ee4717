#include "runner/record/header_json.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "model/cluster/topology.h"
#include "model/plan/path.h"
#include "model/plan/plan.h"
#include "model/run/ledger.h"
#include "runner/record/json_layout.h"
#include "runner/record/upgrade.h"

static const char *const acks_words[] = {
#define ACKS_WORD(id, name, num) [ACKS_##id] = (name),
	ACKS(ACKS_WORD)
#undef ACKS_WORD
		NULL};
static const char *const workload_words[] = {[WORKLOAD_PRODUCE] = "produce",
					     [WORKLOAD_CONSUME] = "consume",
					     [WORKLOAD_REQUEST] = "ask",
					     NULL};
static const char *const operation_names[] = {
#define OPERATION_WORD(id, name, parts) [OPERATION_##id] = (name),
	OPERATIONS(OPERATION_WORD)
#undef OPERATION_WORD
		NULL};
static const char *const value_words[] = {
	[VALUE_PAYMENT] = "payment", [VALUE_CLICK] = "click", [VALUE_LOG] = "log",
	[VALUE_SIZE] = "size",       [VALUE_FILE] = "file",   NULL};
static const char *const spread_words[] = {[SPREAD_ROUND_ROBIN] = "round-robin",
					   [SPREAD_KEY] = "key",
					   [SPREAD_PARTITION] = "partition",
					   NULL};
static const char *const commit_words[] = {[COMMIT_UNSEEN] = "unseen",
					   [COMMIT_AUTO] = "auto",
					   [COMMIT_SYNC] = "sync",
					   [COMMIT_ASYNC] = "async",
					   NULL};
static const char *const role_words[] = {"broker", "controller", NULL}; /* bit 0, bit 1 */
static_assert(ROLE_BROKER == 1 && ROLE_CONTROLLER == 2, "in the order of role_words");

/* It was put together before the Compose file, and so some credentials, were read. */
#define TYPED(type, member) \
	TEXT_SHOWN(#member, false, type, member, secret_hide_credentials)

#define TOPIC(kind, member) MEMBER(kind, struct topic_plan, member)
static const struct json_member topic_plan_rows[] = {
	TOPIC(TEXT, name),
	TOPIC(INT32, partitions),
	TOPIC(INT32, replication),
	PARAMS_SHOWN(false, struct topic_plan, config, secret_shown_setting),
	MEMBER_OPTIONAL(BOOL, struct topic_plan, existing),
	MEMBER_OPTIONAL(BOOL, struct topic_plan, is_canary),
	MEMBER_END};
static const struct json_layout topic_layout = {sizeof(struct topic_plan),
						topic_plan_rows};

#define WARNING(kind, member) MEMBER(kind, struct config_warning, member)
static const struct json_member config_warning_rows[] = {
	WARNING(TEXT, property), WARNING(TEXT, text), WARNING(TEXT, effective),
	WARNING(BOOL, is_ignored), MEMBER_END};
static const struct json_layout config_warning_layout = {sizeof(struct config_warning),
							 config_warning_rows};

static const char *const id_form_words[] = {[ID_NONE] = "none",
					    [ID_TEXT] = "id",
					    [ID_UUID] = "uuid",
					    [ID_NUMBER] = "number",
					    NULL};
static const char *const stage_words[] = {
	[STAGE_TOPIC] = "topic", [STAGE_URL] = "url", [STAGE_COMMAND] = "command",
	[STAGE_TABLE] = "table", [STAGE_LOG] = "log", NULL};
static const struct json_member stage_rows[] = {
	MEMBER_OF("kind", ENUM, struct stage_plan, kind, stage_words),
	TEXT_SHOWN("target", false, struct stage_plan, target, secret_as_written),
	MEMBER(TEXT, struct stage_plan, service),
	MEMBER(TEXT, struct stage_plan, name),
	MEMBER(INT32, struct stage_plan, times),
	MEMBER(TEXT, struct stage_plan, database),
	MEMBER(TEXT, struct stage_plan, by),
	MEMBER_OPTIONAL(INT32, struct stage_plan, skips),
	MEMBER(TEXT, struct stage_plan, group),
	ENUM_OPTIONAL("role", struct stage_plan, role, stage_role_names),
	MEMBER_OPTIONAL(BOOL, struct stage_plan, is_role_given),
	MEMBER_OPTIONAL(UINT32, struct stage_plan, whole_from),
	MEMBER_OPTIONAL(UINT32, struct stage_plan, seen_from),
	MEMBER_OPTIONAL(UINT32, struct stage_plan, seen_until),
	MEMBER_OPTIONAL(BOOL, struct stage_plan, has_identical_copies),
	MEMBER_OPTIONAL(BOOL, struct stage_plan, is_unplaced),
	MEMBER_OPTIONAL(BOOL, struct stage_plan, has_aliases),
	TEXT_SHOWN("contains", true, struct stage_plan, contains, secret_as_written),
	MEMBER_END};
static const struct json_layout stage_layout = {sizeof(struct stage_plan), stage_rows};

#define LOAD(kind, member)          MEMBER(kind, struct workload_plan, member)
#define LOAD_OPTIONAL(kind, member) MEMBER_OPTIONAL(kind, struct workload_plan, member)
#define LOAD_ENUM(name, member, words) \
	MEMBER_OF(name, ENUM, struct workload_plan, member, words)
static const struct json_member workload_plan_rows[] = {
	LOAD(TEXT, name),
	LOAD_ENUM("kind", kind, workload_words),
	LOAD(TEXT, topic),
	PARAMS_SHOWN(false, struct workload_plan, config, secret_shown_setting),
	LOAD(INT64, rate_mps),
	LOAD_ENUM("acks", acks, acks_words),
	LOAD(BOOL, idempotent),
	LOAD_ENUM("spread", spread, spread_words),
	LOAD(INT64, keys),
	LOAD(INT32, partition),
	LOAD_ENUM("value", value, value_words),
	LOAD(INT64, value_bytes),
	LOAD(TEXT, value_file),
	LOAD(INT64, late_after_ns),
	LOAD(TEXT, group),
	LOAD(INT32, members),
	ENUM_OPTIONAL("ask", struct workload_plan, ask, operation_names),
	LOAD_OPTIONAL(INT64, every_ns),
	LOAD_OPTIONAL(INT64, timeout_ns),
	LOAD_OPTIONAL(BOOL, fresh),
	TEXT_SHOWN("target", true, struct workload_plan, target, secret_as_written),
	LOAD_OPTIONAL(TEXT, method),
	TEXT_SHOWN("body", true, struct workload_plan, body, secret_as_written),
	LOAD_OPTIONAL(TEXT, status),
	TEXT_SHOWN("contains", true, struct workload_plan, contains, secret_as_written),
	ENUM_OPTIONAL("id_form", struct workload_plan, id_form, id_form_words),
	LIST_OPTIONAL("arrives", struct workload_plan, arrives, n_arrives, &stage_layout),
	LOAD_OPTIONAL(BOOL, finds_path),
	LOAD_OPTIONAL(BOOL, names_dead_letters),
	LIST_OPTIONAL("dead_letters", struct workload_plan, dead_letters, n_dead_letters,
		      &stage_layout),
	LOAD(TEXT, id_from),
	LOAD_OPTIONAL(SOME64, drain_quiet_ns),
	LOAD_OPTIONAL(SOME64, drain_timeout_ns),
	LOAD_OPTIONAL(INT64, records),
	LOAD_OPTIONAL(INT32, begin_phase),
	LOAD_OPTIONAL(INT32, records_per_turn),
	LOAD_OPTIONAL(BOOL, join_batches),
	LOAD_OPTIONAL(TEXT, source),
	LOAD_OPTIONAL(INT64, commit_every_ns),
	LOAD_OPTIONAL(INT64, commit_records),
	LOAD_OPTIONAL(TEXT, client),
	LOAD_OPTIONAL(SOME64, abort_every),
	LOAD_OPTIONAL(SOME64, abort_ppm),
	LOAD_OPTIONAL(SOME64, tombstones_ppm),
	LOAD_OPTIONAL(SOME64, each_record_ns),
	LOAD_OPTIONAL(BOOL, starts_late),
	ENUM_OPTIONAL("commit", struct workload_plan, commit, commit_words),
	LOAD_OPTIONAL(TEXT, bootstrap),
	LOAD_OPTIONAL(IDS, bootstrap_nodes),
	LIST_OPTIONAL("config_warnings", struct workload_plan, config_warnings,
		      n_config_warnings, &config_warning_layout),
	MEMBER_END,
};
static const struct json_layout workload_layout = {sizeof(struct workload_plan),
						   workload_plan_rows};

static const char *const program_kinds[] = {[WORKLOAD_PRODUCE] = "produce",
					    [WORKLOAD_CONSUME] = "consume",
					    [WORKLOAD_REQUEST] = "ask",
					    [WORKLOAD_PROGRAM] = "program",
					    NULL};
static const char *const program_roles[] = {[PROGRAM_ROLE_UNKNOWN] = "unknown",
					    [PROGRAM_PRODUCER] = "producer",
					    [PROGRAM_CONSUMER] = "consumer",
					    NULL};
static const struct json_member program_plan_rows[] = {
	LOAD(TEXT, name),
	LOAD_ENUM("kind", kind, program_kinds),
	LOAD(TEXT, client),
	TEXT_SHOWN("target", false, struct workload_plan, target, secret_as_written),
	LOAD_ENUM("role", program_role, program_roles),
	LOAD(BOOL, is_finite),
	LOAD(TEXT, bootstrap),
	LOAD(IDS, bootstrap_nodes),
	MEMBER_END};
static const struct json_layout program_layout = {sizeof(struct workload_plan),
						  program_plan_rows};

static const struct json_member watched_name_rows[] = {
	MEMBER(TEXT, struct watched_name, name),
	MEMBER(BOOL, struct watched_name, is_group), MEMBER_END};
static const struct json_layout watched_name_layout = {sizeof(struct watched_name),
						       watched_name_rows};

#define ACTION(kind, member) MEMBER(kind, struct action_plan, member)
static const struct json_layout action_layout; /* actions can contain actions */
static const struct json_member action_plan_rows[] = {
	ACTION(TEXT, kind),
	ACTION(TEXT, label),
	PARAMS_SHOWN(false, struct action_plan, params, action_param_shown),
	ACTION(INT64, at_ns),
	ACTION(INT32, line),
	MEMBER_OPTIONAL(INT64, struct action_plan, weight),
	LIST_OPTIONAL("inner", struct action_plan, inner, n_inner, &action_layout),
	MEMBER_END};
static const struct json_layout action_layout = {sizeof(struct action_plan),
						 action_plan_rows};

#define EXPECT(kind, member) MEMBER(kind, struct expect_plan, member)
static const struct json_member expect_rows[] = {
	EXPECT(TEXT, kind),
	PARAMS_SHOWN(false, struct expect_plan, params, action_param_shown),
	TYPED(struct expect_plan, text),
	EXPECT(INT32, phase),
	EXPECT(INT32, line),
	MEMBER_END};
static const struct json_layout expect_layout = {sizeof(struct expect_plan), expect_rows};

#define UNTIL(kind, member) MEMBER(kind, struct until_plan, member)
static const struct json_member until_rows[] = {UNTIL(TEXT, kind), UNTIL(TEXT, want),
						UNTIL(INT64, timeout_ns), MEMBER_END};
static const struct json_layout until_layout = {sizeof(struct until_plan), until_rows};

#define PHASE(kind, member) MEMBER(kind, struct phase_plan, member)
static const struct json_member phase_plan_rows[] = {
	PHASE(TEXT, name),
	PHASE(TEXT, name_ru),
	TYPED(struct phase_plan, about),
	TYPED(struct phase_plan, about_ru),
	MEMBER_OPTIONAL(BOOL, struct phase_plan, is_optional),
	MEMBER_OPTIONAL(BOOL, struct phase_plan, settles),
	PHASE(INT64, for_ns),
	PART_OF("until", struct phase_plan, until, &until_layout),
	LIST_OF("actions", struct phase_plan, actions, n_actions, &action_layout),
	MEMBER_END};
static const struct json_layout phase_layout = {sizeof(struct phase_plan),
						phase_plan_rows};

static const struct json_member answer_rows[] = {MEMBER(TEXT, struct answer_plan, kind),
						 MEMBER(TEXT, struct answer_plan, of),
						 MEMBER_END};
static const struct json_layout answer_layout = {sizeof(struct answer_plan), answer_rows};

#define QUESTION(kind, member) MEMBER(kind, struct question_plan, member)
static const struct json_member question_rows[] = {
	QUESTION(TEXT, id),
	QUESTION(TEXT, ask),
	QUESTION(TEXT, ask_ru),
	LIST_OF("answers", struct question_plan, answers, n_answers, &answer_layout),
	MEMBER_OPTIONAL(TEXT, struct question_plan, yes_if),
	QUESTION(IDS, phases),
	QUESTION(INT32, line),
	MEMBER_END};
static const struct json_layout question_layout = {sizeof(struct question_plan),
						   question_rows};

static const struct json_member replace_rows[] = {
	MEMBER(INT32, struct replace_plan, nodes),
	MEMBER(INT32, struct replace_plan, replicas),
	MEMBER(TEXT, struct replace_plan, kafka),
	PARAMS_SHOWN(false, struct replace_plan, settings, secret_shown_setting),
	MEMBER_END};
static const struct json_layout replace_layout = {sizeof(struct replace_plan),
						  replace_rows};

#define CHANGE(member) MEMBER(TEXT, struct replacement_change, member)
static const struct json_member change_rows[] = {
	MEMBER_OF("kind", ENUM, struct replacement_change, kind, replacement_kind_names),
	CHANGE(subject), CHANGE(from), CHANGE(to), MEMBER_END};
static const struct json_layout change_layout = {sizeof(struct replacement_change),
						 change_rows};
static const struct json_member replacement_rows[] = {
	MEMBER(INT32, struct replacement, nodes),
	LIST_OF("changes", struct replacement, changes, n_changes, &change_layout),
	MEMBER_END};
static const struct json_layout replacement_layout = {sizeof(struct replacement),
						      replacement_rows};

static const struct json_member accepted_rows[] = {
	MEMBER_AS("finding", TEXT, struct accepted_finding, kind),
	MEMBER(TEXT, struct accepted_finding, service),
	TEXT_SHOWN("reason", true, struct accepted_finding, reason, secret_as_written),
	MEMBER_END};
static const struct json_layout accepted_layout = {sizeof(struct accepted_finding),
						   accepted_rows};

#define PLAN(kind, member)       MEMBER(kind, struct plan, member)
#define PLAN_LIST(member, shape) LIST_OF(#member, struct plan, member, n_##member, shape)
static const struct json_member given_set_rows[] = {
	MEMBER_ROW("given", TEXT, false, 0, 0, NULL, NULL), MEMBER_END};
static const struct json_layout given_set_layout = {sizeof(char *), given_set_rows};

static const struct json_member override_rows[] = {
	MEMBER_OF("place", ENUM, struct override, place, override_place_names),
	MEMBER(TEXT, struct override, target),
	MEMBER(TEXT, struct override, name),
	MEMBER_AS("value", TEXT, struct override, shown),
	MEMBER_END,
};
static const struct json_layout override_layout = {sizeof(struct override),
						   override_rows};

static const struct json_member plan_rows[] = {
	PLAN(TEXT, name),
	PLAN(TEXT, title),
	PLAN(TEXT, title_ru),
	TYPED(struct plan, about),
	TYPED(struct plan, about_ru),
	PLAN(TEXT, file),
	PLAN(TEXT, compose),
	PLAN(UINT64, seed),
	MEMBER_OPTIONAL(BOOL, struct plan, capture),
	MEMBER_OPTIONAL(BOOL, struct plan, allows_redelivery),
	MEMBER_OPTIONAL(BOOL, struct plan, asks_role),
	MEMBER_OPTIONAL(TEXT, struct plan, ignored),
	MEMBER_ROW("accept", SOME_LIST, true, offsetof(struct plan, accepted),
		   offsetof(struct plan, n_accepted), &accepted_layout, NULL),
	PLAN_LIST(topics, &topic_layout),
	PLAN_LIST(workloads, &workload_layout),
	LIST_OPTIONAL("programs", struct plan, programs, n_programs, &program_layout),
	MEMBER_ROW("watch_all_groups", BOOL, true,
		   offsetof(struct plan, watch.all_groups), 0, NULL, NULL),
	MEMBER_ROW("watch_all_topics", BOOL, true,
		   offsetof(struct plan, watch.all_topics), 0, NULL, NULL),
	LIST_OPTIONAL("watch", struct plan, watch.names, watch.n_names,
		      &watched_name_layout),
	PLAN_LIST(phases, &phase_layout),
	PLAN_LIST(expects, &expect_layout),
	PARAMS_SHOWN(true, struct plan, variables, secret_shown_setting),
	MEMBER_OPTIONAL(TEXT, struct plan, question),
	PLAN(TEXT, question_ru),
	LIST_OPTIONAL("questions", struct plan, questions, n_questions, &question_layout),
	MEMBER_OPTIONAL(TEXT, struct plan, image),
	PART_OPTIONAL("replace", struct plan, replace, &replace_layout),
	MEMBER_OPTIONAL(TEXT, struct plan, client_names),
	TYPED(struct plan, options),
	MEMBER_ROW("sets", SOME_LIST, true, offsetof(struct plan, sets.items),
		   offsetof(struct plan, sets.len), &given_set_layout, NULL),
	MEMBER_ROW("overrides", SOME_LIST, true, offsetof(struct plan, overrides.items),
		   offsetof(struct plan, overrides.len), &override_layout, NULL),
	MEMBER_END,
};
const struct json_layout plan_layout = {sizeof(struct plan), plan_rows};

static const struct json_member endpoint_rows[] = {MEMBER(TEXT, struct address, host),
						   MEMBER(INT32, struct address, port),
						   MEMBER_END};
static const struct json_layout endpoint_layout = {sizeof(struct address), endpoint_rows};

static const struct json_member node_setup_rows[] = {
	MEMBER(BOOL, struct node_setup, is_known),
	PARAMS_SHOWN(false, struct node_setup, settings, secret_shown_setting),
	MEMBER(INT64, struct node_setup, stop_grace_ns),
	MEMBER(BOOL, struct node_setup, is_initial_voter),
	MEMBER(BOOL, struct node_setup, keeps_logs_in_tmpfs),
	MEMBER_END,
};
static const struct json_layout node_setup_layout = {sizeof(struct node_setup),
						     node_setup_rows};

static const struct json_member topology_node_rows[] = {
	MEMBER(INT32, struct node, id),
	MEMBER(TEXT, struct node, name),
	MEMBER(TEXT, struct node, container),
	MEMBER_OF("roles", FLAGS, struct node, roles, role_words),
	PART_OF("broker", struct node, broker, &endpoint_layout),
	PART_OF("controller", struct node, controller, &endpoint_layout),
	MEMBER_OPTIONAL(INT32, struct node, host),
	MEMBER(TEXT, struct node, rack),
	PART_OPTIONAL("setup", struct node, setup, &node_setup_layout),
	MEMBER_END,
};
static const struct json_layout node_layout = {sizeof(struct node), topology_node_rows};

static const struct json_member aux_service_rows[] = {
	MEMBER(INT32, struct node, id),
	MEMBER(TEXT, struct node, name),
	MEMBER(TEXT, struct node, container),
	MEMBER(TEXT, struct node, left_out),
	MEMBER(TEXT, struct node, missing_service),
	MEMBER(TEXT, struct node, missing_image),
	MEMBER_OPTIONAL(BOOL, struct node, is_store),
	MEMBER_OPTIONAL(INT32, struct node, connect_port),
	MEMBER_END};
static const struct json_layout aux_service_layout = {sizeof(struct node),
						      aux_service_rows};

#define HOST(member) MEMBER(TEXT, struct host, member)
static const struct json_member topology_host_rows[] = {
	HOST(name), HOST(engine), HOST(rack), HOST(address), MEMBER_END};
static const struct json_layout host_layout = {sizeof(struct host), topology_host_rows};

static const struct json_member topology_rows[] = {
	MEMBER(TEXT, struct topology, project),
	MEMBER(TEXT, struct topology, image),
	MEMBER(TEXT, struct topology, image_id),
	MEMBER(TEXT, struct topology, servers),
	MEMBER_OPTIONAL(TEXT, struct topology, client_listener),
	LIST_OF("nodes", struct topology, nodes, len, &node_layout),
	LIST_OPTIONAL("companions", struct topology, aux_services, n_aux_services,
		      &aux_service_layout),
	LIST_OPTIONAL("hosts", struct topology, hosts.at, hosts.len, &host_layout),
	MEMBER_END};
static const struct json_layout topology_layout = {sizeof(struct topology),
						   topology_rows};

static const struct json_member file_line_rows[] = {MEMBER(TEXT, struct file_line, file),
						    MEMBER(INT32, struct file_line, line),
						    MEMBER_END};
static const struct json_layout file_line_layout = {sizeof(struct file_line),
						    file_line_rows};

static const struct json_member review_finding_rows[] = {
	MEMBER(TEXT, struct review_finding, rule),
	MEMBER_OF("level", ENUM, struct review_finding, level, review_level_names),
	MEMBER(BOOL, struct review_finding, is_accepted),
	PART_OF("at", struct review_finding, at, &file_line_layout),
	PART_OF("other", struct review_finding, other, &file_line_layout),
	MEMBER(TEXT, struct review_finding, text),
	MEMBER(TEXT, struct review_finding, fix),
	MEMBER_END,
};
static const struct json_layout review_finding_layout = {sizeof(struct review_finding),
							 review_finding_rows};

static const struct json_member setting_line_rows[] = {
	MEMBER(TEXT, struct setting_line, node),
	MEMBER(TEXT, struct setting_line, key),
	PART_OF("at", struct setting_line, at, &file_line_layout),
	MEMBER_END,
};
static const struct json_layout setting_line_layout = {sizeof(struct setting_line),
						       setting_line_rows};

static const struct json_member review_rows[] = {
	MEMBER(BOOL, struct review, is_done),
	LIST_OF("findings", struct review, findings, n_findings, &review_finding_layout),
	LIST_OF("lines", struct review, lines, n_lines, &setting_line_layout),
	MEMBER_END,
};
static const struct json_layout review_layout = {sizeof(struct review), review_rows};

/* Ledger rows have 16 bits for the partition. */
enum { MOST_PARTITIONS = 1 << 16 };

static const struct json_member header_rows[] = {
	MEMBER(INT32, struct run_header, format),
	MEMBER(TEXT, struct run_header, kchaos),
	MEMBER_OPTIONAL(TEXT, struct run_header, build),
	MEMBER(UINT32, struct run_header, run_id),
	MEMBER(WALL, struct run_header, wall_start_ns),
	MEMBER_OPTIONAL(INT32, struct run_header, repeats),
	MEMBER_OPTIONAL(TEXT, struct run_header, language),
	MEMBER(PARAMS, struct run_header, environment),
	MEMBER(PARAMS, struct run_header, client_defaults),
	PART_OF("topology", struct run_header, topology, &topology_layout),
	PART_OPTIONAL("replacement", struct run_header, replacement, &replacement_layout),
	PART_OPTIONAL("review", struct run_header, review, &review_layout),
	PART_OF("plan", struct run_header, plan, &plan_layout),
	MEMBER_END,
};
static const struct json_layout header_layout = {sizeof(struct run_header), header_rows};

char *header_to_json(const struct run_header *h)
{
	SCOPED(text_free) char *text = json_layout_text(&header_layout, h, 2);

	return xasprintf("%s\n", text);
}

/* Checked first, because a newer version may use the other members differently. */
static int header_check_format(const json_t *root, struct err *e)
{
	const json_t *format = json_object_get(root, "format");
	const char *writer = json_string_value(json_object_get(root, "kchaos"));

	if (!json_is_integer(format) || json_integer_value(format) < 1)
		return err_set(e, CODE_RUN_DAMAGED,
			       "not the header of a run: no 'format'");
	if (json_integer_value(format) > RUN_FORMAT)
		return err_set(
			e, CODE_RUN_NEWER,
			"written by kchaos %s in format %lld; this version reads formats up "
			"to %d: use that version or a newer one",
			writer ? writer : "(unknown)",
			(long long)json_integer_value(format), RUN_FORMAT);
	return 0;
}

/* Indices and sizes are checked here, so that other functions can rely on them. */
static int header_check_topics(const struct plan *p, struct err *e)
{
	for (size_t i = 0; i < p->n_topics; i++) {
		const struct topic_plan *t = &p->topics[i];
		/* The run may have ended before it found an existing topic. */
		int least = t->existing ? 0 : 1;

		if (t->partitions < least || t->partitions > MOST_PARTITIONS ||
		    t->replication < least)
			return err_set(e, CODE_RUN_DAMAGED,
				       "plan: topic '%s': %d partitions with %d replicas",
				       t->name, t->partitions, t->replication);
	}
	return 0;
}

static bool header_stages_are_valid(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (!w->arrives[i].target || w->arrives[i].times < 1 ||
		    w->arrives[i].skips < 0 || w->arrives[i].skips > (int)i)
			return false;
	for (size_t i = 0; i < w->n_dead_letters; i++)
		if (!w->dead_letters[i].target)
			return false;
	return w->n_arrives <= (w->kind == WORKLOAD_REQUEST ? STAGES_MAX : 0);
}

static int header_check_workloads(const struct plan *p, struct err *e)
{
	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		if (!header_stages_are_valid(w))
			return err_set(e, CODE_RUN_DAMAGED,
				       "plan: workload '%s': invalid stages", w->name);
		if (w->records < 0 || w->records > PERF_RECORDS_MAX ||
		    w->begin_phase < 0 ||
		    (w->begin_phase > 0 && w->begin_phase >= (int)p->n_phases))
			return err_set(
				e, CODE_RUN_DAMAGED,
				"plan: workload '%s': %lld records from phase %d on",
				w->name, (long long)w->records, w->begin_phase);
	}
	return 0;
}

static int header_check_plan(const struct plan *p, struct err *e)
{
	if (header_check_workloads(p, e) < 0)
		return -1;
	for (size_t i = 0; i < p->n_expects; i++)
		if (p->expects[i].phase < -1 || p->expects[i].phase >= (int)p->n_phases)
			return err_set(e, CODE_RUN_DAMAGED,
				       "plan: expects: item %zu: no phase %d", i,
				       p->expects[i].phase);
	for (size_t i = 0; i < p->sets.len; i++)
		if (!p->sets.items[i])
			return err_set(e, CODE_RUN_DAMAGED,
				       "plan: sets: item %zu is empty", i);
	for (size_t i = 0; i < p->overrides.len; i++)
		if (!p->overrides.items[i].name || !p->overrides.items[i].shown)
			return err_set(
				e, CODE_RUN_DAMAGED,
				"plan: overrides: item %zu lacks its name or value", i);
	return 0;
}

/* NULL: nothing is missing. */
static const char *header_missing_of_application(const struct run_header *h)
{
	const struct plan *p = &h->plan;

	for (size_t i = 0; i < p->n_programs; i++)
		if (!p->programs[i].name || !p->programs[i].target ||
		    p->programs[i].kind != WORKLOAD_PROGRAM)
			return "a program's name or command";
	for (size_t i = 0; i < p->watch.n_names; i++)
		if (!p->watch.names[i].name)
			return "the name of a watched group or topic";
	for (size_t i = 0; i < h->replacement.n_changes; i++)
		if (!h->replacement.changes[i].subject)
			return "what was replaced";
	return NULL;
}

/* Checks that the texts exist which other functions require. */
static int header_check_texts(const struct run_header *h, struct err *e)
{
	const struct plan *p = &h->plan;
	const struct node *n;
	const char *gone = header_missing_of_application(h);

	if (!h->kchaos || !p->name)
		gone = "the version or the plan's name";
	for (size_t i = 0; i < p->n_topics; i++)
		if (!p->topics[i].name)
			gone = "a topic's name";
	for (size_t i = 0; i < p->n_workloads; i++)
		if (!p->workloads[i].name || !p->workloads[i].topic)
			gone = "a workload's name or topic";
	for (size_t i = 0; i < p->n_expects; i++)
		if (!p->expects[i].kind)
			gone = "an expectation's kind";
	for (size_t i = 0; (n = topology_each(&h->topology, i)); i++)
		if (!n->name)
			gone = "a node's name";
	for (size_t i = 0; i < h->review.n_findings; i++)
		if (!h->review.findings[i].rule || !h->review.findings[i].text ||
		    !h->review.findings[i].fix)
			gone = "a text of the review";
	return gone ? err_set(e, CODE_RUN_DAMAGED, "%s is missing", gone) : 0;
}

static bool have_kinds(
	const struct action_plan *a, /* NOLINT(misc-no-recursion): as deep as the file */
	size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!a[i].kind || !have_kinds(a[i].inner, a[i].n_inner))
			return false;
	return true;
}

static int header_check_phases(const struct plan *p, struct err *e)
{
	for (size_t i = 0; i < p->n_phases; i++) {
		const struct phase_plan *phase = &p->phases[i];

		if (!phase->name)
			return err_set(e, CODE_RUN_DAMAGED, "a phase's name is missing");
		if (!have_kinds(phase->actions, phase->n_actions))
			return err_set(e, CODE_RUN_DAMAGED,
				       "an action's kind is missing in phase '%s'",
				       phase->name);
	}
	return 0;
}

static int read_header(struct run_header *h, json_t *root, struct err *e)
{
	if (header_check_format(root, e) < 0)
		return -1;
	header_upgrade(root);
	if (json_layout_read(&header_layout, root, h, e) < 0)
		return -1;
	if (header_check_texts(h, e) < 0 || header_check_phases(&h->plan, e) < 0 ||
	    header_check_topics(&h->plan, e) < 0)
		return -1;
	for (enum quorum_kind k = QUORUM_STATIC; k <= QUORUM_DYNAMIC; k++)
		if (strcmp(params_text(&h->environment, "quorum", ""),
			   quorum_kind_name(k)) == 0)
			h->topology.quorum = k;
	plan_find_start(&h->plan);
	return header_check_plan(&h->plan, e);
}

int header_from_json(struct run_header *h, const char *text, size_t n, struct err *e)
{
	size_t mark = utf8_mark_length(text, n);
	json_error_t why;
	json_t *root = json_loadb(text + mark, n - mark, JSON_REJECT_DUPLICATES, &why);
	int rc = -1;

	*h = (struct run_header){0};
	if (root)
		rc = read_header(h, root, e);
	else
		err_set(e, CODE_RUN_DAMAGED, "line %d: %s", why.line, why.text);
	if (rc < 0)
		run_header_release(h);
	json_decref(root);
	return rc;
}
