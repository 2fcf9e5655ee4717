#include "arrival_kit.h"

#include "application/stores/script.h"
#include "base/log.h"
#include "base/mem.h"
#include "runner/cluster/cluster_ops.h"
#include "unit.h"

struct arrival_kit arrival;

static void add_id(struct strbuf *out, char id)
{
	if (id == '.')
		strbuf_addstr(out, "other");
	else
		strbuf_addf(out, "kc00000abcw00n%08d", id - '0');
}

/* ---- tables ---- */

/* Returns the exit code. Each row has its id twice. */
static int table_print(const struct arrival_table *t, struct strbuf *out)
{
	for (const char *id = t->ids; *id && *id != ' '; id++) {
		if (*id == '!')
			return 1;
		if (*id == '-' || *id == '*') {
			strbuf_addstr(out, *id == '-' ? "FAILED\t"
						      : TRANSIENT_MARK "expires\n");
			continue;
		}
		add_id(out, *id);
		strbuf_addch(out, '\t');
		add_id(out, *id);
		strbuf_addch(out, '\n');
	}
	return 0;
}

static int table_call(struct arrival_table *t, const char *function, struct strbuf *out)
{
	const char *next = strchr(t->ids, ' ');
	int code;

	if (strcmp(function, "hold") == 0) {
		t->holds++;
		arrival.now_ns += TABLE_HOLD_NS;
		strbuf_addstr(out, t->has_no_lock ? NO_LOCK_MARK "\n10.0.0.2\n10.0.0.3\n"
						  : "\n");
		return t->refuses_hold;
	}
	ck_assert_str_eq(function, "rows");
	code = table_print(t, out);
	t->readings++;
	t->ids = next ? next + 1 : t->ids;
	return code;
}

/* As stores/script.h. Any other command prints itself. */
static int database_exec(UNUSED struct cluster *c, const struct node *n,
			 const struct streamed_command *command, int *out_code,
			 UNUSED struct strbuf *errors, UNUSED struct err *e)
{
	const char *const *argv = command->argv;
	struct strbuf out = STRBUF_INIT;

	ck_assert_str_eq(n->name, "db");
	*out_code = 0;
	if (!argv[3])
		strbuf_addstr(&out, argv[2]);
	for (size_t i = 0; argv[3] && i < arrival.n_tables; i++) {
		struct arrival_table *t = &arrival.tables[i];

		if (strcmp(argv[4], "all") == 0 ||
		    (t->shrinks && strcmp(argv[4], "passing") == 0)) {
			strbuf_addf(&out, TABLE_MARK "shop\t%s\n", t->name);
			(void)table_print(t, &out);
		} else if (strcmp(argv[5], "shop") == 0 &&
			   strcmp(argv[6], t->name) == 0) {
			*out_code = table_call(t, argv[4], &out);
		}
	}
	for (size_t i = 0; i < out.len; i++)
		command->on_stdout(command->arg, out.buf + i, 1);
	strbuf_release(&out);
	return 0;
}

struct arrival_table *arrival_rows(const char *name, const char *ids)
{
	ck_assert_uint_lt(arrival.n_tables, ARRAY_LEN(arrival.tables));
	arrival.tables[arrival.n_tables] = (struct arrival_table){.name = name,
								  .ids = ids};
	return &arrival.tables[arrival.n_tables++];
}

/* ---- topics ---- */

void arrival_watch(const char *topic, int64_t end)
{
	struct watched_topic *t = GROW(arrival.watched->topics,
				       arrival.watched->n_topics);

	t->name = xstrdup(topic);
	GROW(t->partitions, t->n_partitions)->end = end;
}

static void topic_write(const char *topic, const char *ids, int64_t timestamp_ms,
			int padding)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();
	struct strbuf value = STRBUF_INIT;
	rd_kafka_t *rk;

	ck_assert(!rd_kafka_conf_set(conf, "bootstrap.servers",
				     arrival.bench.mock.bootstrap, NULL, 0));
	rk = rd_kafka_new(RD_KAFKA_PRODUCER, conf, NULL, 0);
	for (; *ids; ids++) {
		strbuf_clear(&value);
		add_id(&value, *ids);
		strbuf_addf(&value, "%*s", padding, "");
		ck_assert(!rd_kafka_producev(rk, RD_KAFKA_V_TOPIC(topic),
					     RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
					     RD_KAFKA_V_VALUE(value.buf, value.len),
					     RD_KAFKA_V_TIMESTAMP(timestamp_ms),
					     RD_KAFKA_V_END));
	}
	ck_assert(!rd_kafka_flush(rk, 30000));
	rd_kafka_destroy(rk);
	strbuf_release(&value);
}

void arrival_topic(const char *name, const char *ids, int64_t timestamp_ms)
{
	mock_topic(&arrival.bench.mock, name, 1);
	topic_write(name, ids, timestamp_ms, 0);
	arrival_watch(name, (int64_t)strlen(ids));
}

/* The mock keeps 5 MiB of a partition. */
void arrival_trim(const char *topic)
{
	topic_write(topic, "......", 1, 900000);
}

struct watched_group *arrival_group(const char *topic, int64_t offset)
{
	struct watched *w = arrival.watched;
	size_t i = (size_t)(watched_topic(w, topic) - w->topics);
	struct watched_group *g = GROW(w->groups, w->n_groups);

	*g = (struct watched_group){.name = xstrdup("g"), .members = 1};
	*GROW(g->positions, g->n_positions) = (struct group_position){
		.topic = i, .offset = offset, .is_read = true, .is_committed = true};
	*GROW(w->topics[i].readers, w->topics[i].n_readers) = w->n_groups - 1;
	return g;
}

/* ---- the workload ---- */

void arrival_send(const char *outcomes)
{
	arrival.sent.series = (struct id_series){ID_TEXT, BENCH_RUN, 0, 0};
	for (; *outcomes; outcomes++)
		GROW(arrival.sent.at, arrival.sent.len)->is_accepted = *outcomes == 'a';
}

struct stage_plan *arrival_stage(enum stage_kind kind, const char *target)
{
	struct stage_plan *s = GROW(arrival.plan->arrives, arrival.plan->n_arrives);

	*s = (struct stage_plan){.kind = kind, .target = xstrdup(target), .times = 1};
	if (kind == STAGE_TABLE || kind == STAGE_COMMAND)
		s->service = xstrdup("db");
	if (kind == STAGE_TABLE)
		s->database = xstrdup("shop");
	return s;
}

static struct watched *copy_watched(UNUSED void *arg)
{
	return watched_copy(arrival.watched);
}

static void sleep_a_step(UNUSED int64_t until_ns)
{
	arrival.now_ns += arrival.step_ns;
}

static void note_warning(UNUSED void *arg, UNUSED enum log_level level, const char *line)
{
	strbuf_addstr(&arrival.warnings, line);
}

void arrival_kit_open(void)
{
	static const struct cluster_ops ops = {.exec_streamed = database_exec};
	static const struct clock clock = {.fake_now_ns = &arrival.now_ns,
					   .fake_sleep = sleep_a_step};
	static struct cluster cluster = {.ops = &ops};
	struct topology *t = &arrival.bench.topology;

	arrival = (struct arrival_kit){.context = {&cluster, t, &clock, &arrival.cancel,
						   copy_watched, NULL, true},
				       .watched = xcalloc(1, sizeof(struct watched)),
				       .step_ns = NS_PER_S};
	bench_open(&arrival.bench);
	t->nodes[0].name = xstrdup("kafka1");
	t->nodes[1].name = xstrdup("db");
	arrival.plan = bench_asker(&arrival.bench, "users", OPERATION_COMMAND);
	log_set_sink(note_warning, NULL);
}

void arrival_kit_close(void)
{
	log_set_sink(NULL, NULL);
	strbuf_release(&arrival.warnings);
	sent_requests_release(&arrival.sent);
	watched_free(arrival.watched);
	bench_close(&arrival.bench);
}
