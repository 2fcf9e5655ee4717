#include "application/arrival/stage_reader.h"

#include "application/arrival/table_filter.h"
#include "application/arrival/table_row.h"
#include "application/stores/script.h"
#include "base/hash.h"
#include "base/http_target.h"
#include "base/mem.h"
#include "base/str.h"
#include "docker/web_client.h"
#include "model/run/client_habits.h"
#include "runner/fault/host.h"
#include "runner/load/drivers/request_service.h"
#include "runner/load/topic_scan.h"

#define FIND_SERVICE_NS (5 * NS_PER_S)
#define HOLD_LIMIT_NS   (30 * NS_PER_S)
#define GLANCE_NS       (20 * NS_PER_MS)

/* Limits a row, and the part of a response or output that is searched for assigned ids. */
enum { STAGE_LINE_MAX = 16 << 20 };

/* A record may have its id in key, value and headers, and is still one. */
static void stage_on_id(void *arg, uint32_t seq)
{
	struct stage_reader *r = arg;

	r->n_seen++;
	if (r->table && (seq < r->n_seqs || r->seeks_passing) &&
	    !text_list_has(&r->tables, r->table))
		text_list_add(&r->tables, r->table);
	if (seq >= r->n_seqs || (r->last_record && r->last_record[seq] == r->read))
		return;
	if (r->plan->kind == STAGE_LOG && r->counts[seq])
		return;
	r->n_counted++;
	r->last_seq = seq;
	if (r->last_record) {
		r->identical_copies += r->counts[seq] && r->last_digest[seq] == r->digest;
		r->last_record[seq] = r->read;
		r->last_digest[seq] = r->digest;
	}
	r->dead_letters += r->is_dead_letter;
	if (r->ranks && !r->ranks[seq].ordinal)
		r->ranks[seq] = (struct id_rank){r->key, r->read};
	r->counts[seq] += r->counts[seq] < UINT32_MAX;
	if (r->positions)
		r->positions[seq] = r->position;
	if (r->is_marked_failed)
		r->is_marked_failed[seq] |= r->row_is_failed;
}

void stage_reader_init(struct stage_reader *r, const struct stage_context *context,
		       const struct stage_plan *plan, const struct id_series *series,
		       size_t n_seqs)
{
	*r = (struct stage_reader){.context = context,
				   .plan = plan,
				   .counts = xcalloc(n_seqs + 1, sizeof(*r->counts)),
				   .n_seqs = n_seqs,
				   .series = *series};
	id_search_init(&r->search, series, stage_on_id, r);
	if (plan->kind == STAGE_TOPIC || plan->kind == STAGE_TABLE) {
		r->last_record = xcalloc(n_seqs + 1, sizeof(*r->last_record));
		r->last_digest = xcalloc(n_seqs + 1, sizeof(*r->last_digest));
	}
	if (plan->kind == STAGE_TABLE)
		r->is_marked_failed = xcalloc(n_seqs + 1, sizeof(bool));
	if (plan->kind != STAGE_TOPIC)
		return;
	r->topic = topic_scan_new(context->topology, context->clock, plan->target, true);
	r->positions = xcalloc(n_seqs + 1, sizeof(*r->positions));
	r->ranks = xcalloc(n_seqs + 1, sizeof(*r->ranks));
}

void stage_reader_release(struct stage_reader *r)
{
	topic_scan_free(r->topic);
	free(r->last_record);
	free(r->last_digest);
	free(r->counts);
	free(r->positions);
	free(r->ranks);
	free(r->is_marked_failed);
	free(r->table);
	strbuf_release(&r->line);
	text_list_release(&r->tables);
}

static bool stage_is_cancelled(const void *arg)
{
	const struct stage_reader *r = arg;

	return atomic_load(r->context->cancel);
}

/* ---- a topic ---- */

void stage_search_text(struct stage_reader *r, const void *bytes, size_t n)
{
	id_search_feed(&r->search, bytes, n);
	id_search_break(&r->search);
	if (r->assigned)
		assigned_ids_search(r->assigned, bytes, n, stage_on_id, r);
	if (r->aliases && r->plan->has_aliases)
		assigned_ids_search(id_aliases_unique(r->aliases), bytes, n, stage_on_id,
				    r);
}

/* A key, value, header or column. */
static void stage_search_part(struct stage_reader *r, const void *bytes, size_t n)
{
	SCOPED(strbuf_release) struct strbuf uuids = STRBUF_INIT;

	stage_search_text(r, bytes, n);
	if (n != BINARY_UUID_BYTES)
		return;
	uuid_add_readings(&uuids, bytes);
	stage_search_text(r, uuids.buf, uuids.len);
}

static bool record_is_dead_letter(const struct kmessage *m, const char *topic)
{
	const char *name;
	bool is = false;

	for (size_t i = 0; (name = kmessage_header_name(m, i)); i++) {
		if (str_starts(name, RETRY_HEADERS))
			return header_marks_dead_letter(name, topic);
		is |= header_marks_dead_letter(name, topic);
	}
	return is;
}

/* A part with the id itself is no alias. */
static void stage_offer_alias(struct stage_reader *r, const void *bytes, size_t n)
{
	uint64_t before = r->n_seen;

	stage_search_text(r, bytes, n);
	if (r->n_seen == before)
		id_aliases_offer(r->aliases, bytes, n, r->last_seq);
}

static void stage_on_record(void *arg, const struct kmessage *m)
{
	struct stage_reader *r = arg;
	const void *header;
	uint64_t before = r->n_counted;
	bool is_append_time;
	size_t len;

	r->read++;
	r->position = (struct id_position){m->partition, m->offset,
					   kmessage_timestamp(m, &is_append_time)};
	r->key = m->key_len ? hash_bytes((uint64_t)m->partition << 32 | 1, m->key,
					 m->key_len)
			    : 0;
	r->is_dead_letter = record_is_dead_letter(m, r->plan->target);
	r->digest = hash_bytes(hash_bytes(1, m->key, m->key_len), m->value, m->value_len);
	for (size_t i = 0; kmessage_header(m, i, &header, &len); i++)
		r->digest = hash_bytes(r->digest, header, len);
	stage_search_part(r, m->key, m->key_len);
	stage_search_part(r, m->value, m->value_len);
	for (size_t i = 0; kmessage_header(m, i, &header, &len); i++)
		stage_search_part(r, header, len);
	if (!r->aliases || r->n_counted != before + 1)
		return;
	stage_offer_alias(r, m->key, m->key_len);
	for (size_t i = 0; kmessage_header(m, i, &header, &len); i++)
		stage_offer_alias(r, header, len);
}

static bool stage_may_continue(void *arg)
{
	return !stage_is_cancelled(arg);
}

static int stage_read_topic(struct stage_reader *r, int64_t timeout_ns, struct err *e)
{
	struct topic_scan_job job = {.record = stage_on_record,
				     .may_continue = stage_may_continue,
				     .arg = r,
				     .until_ns = clock_now(r->context->clock) +
						 timeout_ns};

	return topic_scan_read(r->topic, &job, e);
}

bool stage_is_trimmed(const struct stage_reader *r)
{
	for (int p = 0; r->topic && p < topic_scan_partitions(r->topic); p++)
		if (topic_scan_start(r->topic, p) > 0)
			return true;
	return false;
}

int64_t stage_offsets_read(const struct stage_reader *r)
{
	int64_t n = 0;

	for (int p = 0; r->topic && p < topic_scan_partitions(r->topic); p++)
		n += topic_scan_end(r->topic, p) - topic_scan_start(r->topic, p);
	return n;
}

const struct watched_group *stage_awaits_group(const struct stage_reader *r,
					       const struct watched *w, size_t seq)
{
	const struct watched_topic *t = r->topic && r->counts[seq]
						? watched_topic(w, r->plan->target)
						: NULL;

	for (size_t i = 0; t && i < t->n_readers; i++) {
		const struct watched_group *g = &w->groups[t->readers[i]];
		size_t k = watched_position_index(g, (size_t)(t - w->topics),
						  r->positions[seq].partition);

		if (k < g->n_positions && g->positions[k].is_read &&
		    watched_group_commits(g) &&
		    g->positions[k].offset <= r->positions[seq].offset)
			return g;
	}
	return NULL;
}

/* ---- a table ---- */

static void stage_search_row(struct stage_reader *r, const char *row, size_t n)
{
	SCOPED(strbuf_release) struct strbuf column = STRBUF_INIT;

	r->read++;
	r->row_is_failed = row_marks_failure(row);
	r->digest = hash_bytes(1, row, n);
	stage_search_text(r, row, n);
	while ((row = row_next_binary(row, &column)))
		stage_search_part(r, strbuf_text(&column), column.len);
}

static void stage_end_row(struct stage_reader *r)
{
	const char *line = strbuf_text(&r->line);

	if (!r->plan->target && str_starts(line, TABLE_MARK)) {
		free(r->table);
		r->table = xstrdup(line + strlen(TABLE_MARK));
	} else if (strcmp(line, TRANSIENT_MARK "deletes") == 0) {
		r->may_be_deleted = true;
	} else if (str_starts(line, TRANSIENT_MARK)) {
		r->is_transient |= r->line.len > strlen(TRANSIENT_MARK);
	} else {
		stage_search_row(r, line, r->line.len);
	}
	strbuf_clear(&r->line);
}

const char *stage_transience(const struct stage_reader *r)
{
	return (r->is_transient || r->may_be_deleted) && !r->plan->is_role_given
		       ? "its entries expire or are removed, so a missing one proves no loss"
		       : NULL;
}

static void stage_on_rows(void *arg, const char *bytes, size_t n)
{
	struct stage_reader *r = arg;

	for (size_t i = 0; i < n; i++)
		if (bytes[i] == '\n')
			stage_end_row(r);
		else if (r->line.len < STAGE_LINE_MAX)
			strbuf_addch(&r->line, bytes[i]);
}

static int stage_run_in_service(const struct stage_reader *r,
				const struct streamed_command *command, int *out_code,
				struct strbuf *errors, struct err *e)
{
	const struct node *n = topology_any_by_name(r->context->topology,
						    r->plan->service);

	if (!n)
		return err_set(e, CODE_NOT_READ, "there is no service '%s'",
			       r->plan->service);
	return cluster_exec_streamed(r->context->cluster, n, command, out_code, errors,
				     e);
}

/* A longer TTL can neither have ended in the run so far, nor end in the rest of it. */
static int64_t stage_ttl_horizon_ns(const struct stage_context *c)
{
	int64_t now_ns = clock_now(c->clock);

	return c->longest_run_ns - now_ns > now_ns ? c->longest_run_ns - now_ns : now_ns;
}

static int stage_call_table(const struct stage_reader *r, const char *function,
			    struct streamed_command command, int *out_code,
			    struct strbuf *errors, struct err *e)
{
	/* Aliases may be secrets, and a server may log its queries. */
	struct table_filter filter = r->plan->has_aliases
					     ? (struct table_filter){.form = "",
								     .keys = xstrdup("")}
					     : table_filter_make(&r->series, r->assigned);
	SCOPED(text_free) char *script = store_reading_script();
	SCOPED(text_free)
	char *horizon = xasprintf("%.0f", ns_to_s(stage_ttl_horizon_ns(r->context)));
	const char *const argv[] = {"sh",
				    "-c",
				    script,
				    "sh",
				    function,
				    r->plan->database ? r->plan->database : "",
				    r->plan->target ? r->plan->target : "",
				    filter.form,
				    filter.keys,
				    filter.part,
				    horizon,
				    NULL};
	int rc;

	command.argv = argv;
	command.gets_container_command = true;
	rc = stage_run_in_service(r, &command, out_code, errors, e);
	free(filter.keys);
	return rc;
}

struct table_answer {
	const struct clock *clock;
	int64_t ended_ns;
	struct strbuf text;
};

static void stage_on_answer(void *arg, const char *bytes, size_t n)
{
	struct table_answer *a = arg;

	a->ended_ns = clock_now(a->clock);
	if (a->text.len < STAGE_LINE_MAX)
		strbuf_add(&a->text, bytes, n);
}

/* Adds the lines that are not empty. Returns when the last one came; NEVER: it failed. */
static int64_t stage_ask_table(const struct stage_reader *r, const char *function,
			       struct text_list *out)
{
	struct table_answer a = {r->context->clock, clock_now(r->context->clock),
				 STRBUF_INIT};
	SCOPED(strbuf_release) struct strbuf errors = STRBUF_INIT;
	int code = 0,
	    rc = stage_call_table(r, function,
				  (struct streamed_command){NULL, HOLD_LIMIT_NS,
							    stage_on_answer, &a, false},
				  &code, &errors, &(struct err){0});
	char *text = strbuf_detach(&a.text), *rest = text;

	for (const char *line; (line = strsep(&rest, "\n"));)
		if (*line)
			text_list_add(out, line);
	free(text);
	return rc == 0 && code == 0 ? a.ended_ns : NEVER;
}

int64_t stage_hold_table(const struct stage_reader *r, struct text_list *out_writers)
{
	return stage_ask_table(r, "hold", out_writers);
}

bool service_list_writes(const struct stage_context *c, const char *service,
			 struct text_list *out)
{
	struct stage_plan plan = {.kind = STAGE_TABLE, .service = xstrdup(service)};
	int64_t at_ns = stage_ask_table(
		&(struct stage_reader){.context = c, .plan = &plan}, "writes", out);

	free(plan.service);
	return at_ns != NEVER;
}

/* ---- a URL ---- */

static void stage_on_bytes(void *arg, const char *bytes, size_t n)
{
	struct stage_reader *r = arg;

	r->read += (int64_t)n;
	if (r->assigned && r->assigned->len && r->line.len < STAGE_LINE_MAX)
		strbuf_add(&r->line, bytes, n);
	id_search_feed(&r->search, bytes, n);
}

static const char *web_failure_text(enum web_outcome outcome)
{
	switch (outcome) {
	case WEB_TIMED_OUT: return "there was no complete response in time";
	case WEB_UNRESOLVED: return "its host has no address";
	case WEB_NOT_CONNECTED: return "no connection could be made";
	case WEB_TLS_FAILED: return "the TLS handshake failed";
	case WEB_GARBLED: return "the response is not HTTP";
	case WEB_ANSWERED:
	case WEB_ENDED:
	case WEB_LOST: break;
	}
	return "the connection ended before the response was complete";
}

static int stage_get(struct stage_reader *r, const char *via, int64_t timeout_ns,
		     struct err *e)
{
	struct web_client *web = web_client_new();
	struct web_response got = web_client_request(
		web, &(struct web_request){.method = "GET",
					   .url = r->plan->target,
					   .via = via,
					   .timeout_ns = timeout_ns,
					   .must_end = stage_is_cancelled,
					   .arg = r,
					   .on_content = stage_on_bytes,
					   .content_arg = r});

	web_client_free(web);
	if (got.outcome != WEB_ANSWERED)
		return err_set(e, CODE_NOT_READ, "%s", web_failure_text(got.outcome));
	/* 206 is only a part. */
	if (got.status / 100 != 2 || got.status == 206)
		return err_set(e, CODE_NOT_READ, "the status of the response is %d",
			       got.status);
	return 0;
}

static int stage_read_url(struct stage_reader *r, int64_t timeout_ns, struct err *e)
{
	const struct stage_context *c = r->context;
	struct http_target to = {{0}, 0};
	const struct node *n = http_target_parse(r->plan->target, &to)
				       ? NULL
				       : topology_any_by_name(c->topology, to.host);
	struct request_service *service;
	const char *via;
	int rc;

	if (!n)
		return stage_get(r, NULL, timeout_ns, e);
	service = request_service_new(c->topology, n, to.port, c->cancel);
	via = request_service_find(service, FIND_SERVICE_NS);
	rc = via ? stage_get(r, via, timeout_ns, e)
		 : err_set(e, CODE_NOT_READ,
			   "service '%s' does not run, or its port %d is not reachable",
			   n->name, to.port);
	request_service_free(service);
	return rc;
}

/* ---- a command ---- */

static int stage_run_command(struct stage_reader *r, int64_t timeout_ns, int *out_code,
			     struct strbuf *errors, struct err *e)
{
	const struct stage_context *c = r->context;
	const char *const argv[] = {"/bin/sh", "-c", r->plan->target, NULL};

	if (r->plan->kind == STAGE_TABLE)
		return stage_call_table(r,
					r->plan->target    ? "rows"
					: r->seeks_passing ? "passing"
							   : "all",
					(struct streamed_command){NULL, timeout_ns,
								  stage_on_rows, r,
								  false},
					out_code, errors, e);
	if (!r->plan->service)
		return host_run(&(struct host_job){.script = r->plan->target,
						   .timeout_ns = timeout_ns,
						   .cancel = c->cancel,
						   .topology = c->topology,
						   .on_stdout = stage_on_bytes,
						   .arg = r},
				out_code, errors, e);
	return stage_run_in_service(
		r, &(struct streamed_command){argv, timeout_ns, stage_on_bytes, r, false},
		out_code, errors, e);
}

static int stage_read_command(struct stage_reader *r, int64_t timeout_ns, struct err *e)
{
	struct strbuf errors = STRBUF_INIT, tail = STRBUF_INIT;
	int code = 0, rc = stage_run_command(r, timeout_ns, &code, &errors, e);

	host_tail(&tail, strbuf_text(&errors));
	if (rc == 0 && code != 0)
		rc = err_set(e, CODE_NOT_READ, "exit code %d%s%s", code,
			     tail.len ? ": " : "", strbuf_text(&tail));
	strbuf_release(&errors);
	strbuf_release(&tail);
	return rc;
}

/* ---- any ---- */

static void stage_forget(struct stage_reader *r)
{
	memset(r->counts, 0, r->n_seqs * sizeof(*r->counts));
	if (r->last_record)
		memset(r->last_record, 0, r->n_seqs * sizeof(*r->last_record));
	if (r->is_marked_failed)
		memset(r->is_marked_failed, 0, r->n_seqs * sizeof(bool));
	strbuf_clear(&r->line);
	r->read = 0;
	r->identical_copies = 0;
	id_search_break(&r->search);
}

/* An output with the ids of kchaos would have each request twice. */
static void stage_search_assigned(struct stage_reader *r)
{
	const char *at = strbuf_text(&r->line), *end = at + r->line.len;

	for (size_t seq = 0; seq < r->n_seqs; seq++)
		if (r->counts[seq])
			return;
	/* It lists lines, or JSON objects. */
	for (size_t n; at < end; at += n + 1) {
		n = strcspn(at, "\n}");
		assigned_ids_search(r->assigned, at, n, stage_on_id, r);
	}
}

void stage_pause(const struct stage_context *c, int64_t ns)
{
	int64_t until_ns = clock_now(c->clock) + ns;

	while (!atomic_load(c->cancel) && clock_now(c->clock) < until_ns)
		clock_sleep_until(c->clock, clock_now(c->clock) + GLANCE_NS);
}

int stage_read(struct stage_reader *r, int64_t timeout_ns, struct err *e)
{
	int rc;

	if (r->plan->kind == STAGE_TOPIC)
		return stage_read_topic(r, timeout_ns, e);
	stage_forget(r);
	if (r->plan->kind == STAGE_LOG) {
		stage_read_log(r);
		return 0;
	}
	rc = r->plan->kind == STAGE_URL ? stage_read_url(r, timeout_ns, e)
					: stage_read_command(r, timeout_ns, e);
	if (rc < 0)
		stage_forget(r);
	else if (r->assigned)
		stage_search_assigned(r);
	return rc;
}
