/* Where a value of --set goes, and what is refused. */
#include "base/mem.h"
#include "runner/load/load.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#define OWN \
	"cluster: {compose: c.yaml}\ntopics: {a: &t {config: {min.insync.replicas: 2}}, b: *t, e: {existing: true}}\n"
#define FOREIGN  "cluster: {compose: c.yaml}\ntopics: {a: {existing: true}}\n"
#define EXTERNAL "cluster: {bootstrap: '127.0.0.1:9'}\ntopics: {a: {}}\n"

static const char rest_of_file[] =
	"name: ${NAME:-x}\nworkloads:\n"
	"  p: {produce: a, rate: 1/s, config: {message.timeout.ms: 5s}}\n"
	"  j: {produce: a, rate: 1/s, client: java}\n"
	"  c: {consume: a, isolation: read_committed}\n"
	"phases: [{name: p, for: 10s}]\n";

/* clang-format off */
static const struct {
	const char *file, *sets, *has, *lacks;
} examples[] = {
	{OWN, "acks=1", "p acks=1 idempotent=0 message.timeout.ms=5000\nj acks=1 idempotent=0\n", "error"},
	{OWN, "acks=1 client/j:acks=-1", "p acks=1 idempotent=0 message.timeout.ms=5000\nj acks=all idempotent=1\n", "error"},
	{OWN, "enable.idempotence=true", "p acks=all idempotent=1", "error"},
	{OWN, "delivery.timeout.ms=1m", "p acks=all idempotent=0 delivery.timeout.ms=60000\n", "error"},
	{OWN, "message.timeout.ms=1m", "clients/j:delivery.timeout.ms=60000", "error"},
	{OWN, "fetch.max.wait.ms=9", "clients/c:fetch.wait.max.ms=9", "error"},
	{OWN, "max.block.ms=9", "client 'p' has no 'max.block.ms'", "error"},
	{OWN, "consumers:retry.backoff.ms=9", "clients/c:", "clients/p:"},
	{OWN, "isolation.level=read_uncommitted", " isolation.level=read_uncommitted", "error"},
	{OWN, "min.insync.replicas=1", "a 3x3 min.insync.replicas=1\nb 3x3 min.insync.replicas=1\ne 0x0\n", "error"},
	{OWN, "topic/b:min.insync.replicas=1", "a 3x3 min.insync.replicas=2\nb 3x3 min.insync.replicas=1\n", "error"},
	{OWN "prefix: k-\n", "topic/a:partitions=5 replication.factor=2", "k-a 5x2 min.insync.replicas=2\nb 3x2", "error"},
	{FOREIGN, "min.insync.replicas=1", "nodes/:min.insync.replicas=1", "error"},
	{FOREIGN, "retention.ms=1s", "nodes/:log.retention.ms=1000", "error"},
	{OWN, "broker.session.timeout.ms=3s", "nodes/:broker.session.timeout.ms=3000", "error"},
	{OWN, "brokers:of.a.newer.kafka=true", "brokers/:of.a.newer.kafka=true", "error"},
	{OWN, "nodes:min.insync.replicas=1 topics:min.insync.replicas=3", "nodes/:", "error"},
	{OWN, "NAME=y NAME=z", "name z\n", "\nvariable/"},
	{OWN, "image=a/b:1", "image/:image=a/b:1", "error"},
	{OWN, "nodes:ssl.key.password=s3cret-word", "ssl.key.password=***", "s3cret"},
	{OWN, "ssl.key.password=s3cret-word", "is ambiguous", "s3cret"},
	{OWN, "compression.type=lz4", "producers:compression.type or topics:compression.type or nodes:", NULL},
	{OWN, "request.timeout.ms=1", "is ambiguous", NULL},
	{OWN, "min.insync.replica=1", "did you mean 'min.insync.replicas'", NULL},
	{OWN, "brokers:acks=1", "write producers:acks", NULL},
	{OWN, "consumers:acks=1", "none of these clients", NULL},
	{OWN, "client/q:acks=1", "no such workload", NULL},
	{OWN, "topic/e:retention.ms=1", "creates no topic called e", NULL},
	{OWN, "acks=2", "--set:1:1: error", NULL},
	{OWN, "acks", "NAME=VALUE", NULL},
	{OWN, "acks=", "needs a value", NULL},
	{OWN, "broker:acks=1", "is no place", NULL},
	{OWN, "brokers:ACKS=1", "is a variable", NULL},
	{OWN, "brokers:image=a", "of all nodes", NULL},
	{OWN, "nodes:min.insync.replicas=1", "no effect on topic 'a'", NULL},
	{OWN, "session.timeout.ms=9000", "would not be in effect for client 'c'", NULL},
	{OWN, "client/j:metadata.recovery.strategy=none", "too old", NULL},
	{EXTERNAL, "num.io.threads=1", "does not start this cluster", NULL},
	{EXTERNAL, "image=a", "does not start this cluster", NULL},
	{EXTERNAL, "NAME=a", "does not start this cluster", NULL},
};
/* clang-format on */

static void describe_config(const struct params *config, struct strbuf *out)
{
	for (size_t i = 0; i < config->len; i++)
		strbuf_addf(out, " %s=%s", config->item[i].name, config->item[i].text);
	strbuf_addch(out, '\n');
}

static void describe(struct plan *p, struct strbuf *out)
{
	struct err e = {0};

	load_review_config(p);
	if (scenario_check_overrides(p, "apache/kafka:3.7.0", &e) < 0)
		strbuf_addf(out, "error: %s\n", e.msg);
	strbuf_addf(out, "name %s\n", p->name);
	for (size_t i = 0; i < p->n_topics; i++) {
		const struct topic_plan *t = &p->topics[i];

		strbuf_addf(out, "%s %dx%d", t->name, t->partitions, t->replication);
		describe_config(&t->config, out);
	}
	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		strbuf_addf(out, "%s acks=%s idempotent=%d", w->name, acks_name(w->acks),
			    w->idempotent);
		describe_config(&w->config, out);
	}
	for (size_t i = 0; i < p->overrides.len; i++) {
		const struct override *o = &p->overrides.items[i];

		strbuf_addf(out, "%s/%s:%s=%s\n", override_place_names[o->place],
			    o->target ? o->target : "", o->name, o->shown);
	}
}

LOOP_TEST(a_value_finds_its_place_or_is_refused, ARRAY_LEN(examples))
{
	char *text = xasprintf("%s%s", examples[_i].file, rest_of_file);
	char *words = xstrdup(examples[_i].sets), *rest = words;
	struct text_list sets = {0};
	struct scenario_source src = {.path = "x.yaml",
				      .text = text,
				      .len = strlen(text),
				      .trust_files = true,
				      .sets = &sets};
	struct strbuf out = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s;

	while (rest)
		text_list_add(&sets, strsep(&rest, " "));
	if (scenario_parse(&s, &src, &d) == 0)
		describe(&s.plan, &out);
	diags_text(&d, &out);
	ck_assert_msg(strstr(out.buf, examples[_i].has), "%s", out.buf);
	ck_assert_msg(!examples[_i].lacks || !strstr(out.buf, examples[_i].lacks), "%s",
		      out.buf);
	scenario_release(&s);
	diags_release(&d);
	strbuf_release(&out);
	text_list_release(&sets);
	free(words);
	free(text);
}
