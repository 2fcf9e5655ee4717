#include "runner/load/drivers/value.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/run/record_key.h"

#include <assert.h>
#include <inttypes.h>

typedef void payload_fn(struct value_maker *m, const struct value_facts *f);

/* A random item of a list. */
#define PICK(rng, list) ((list)[rng_below((rng), ARRAY_LEN(list))])

static void add_time(struct strbuf *out, int64_t wall_ns)
{
	char text[40];

	strbuf_addstr(out, clock_format_wall(text, sizeof(text), wall_ns));
}

static void payment(struct value_maker *m, const struct value_facts *f)
{
	static const char *const currencies[] = {"EUR", "USD", "GBP", "CHF", "JPY"};
	uint64_t cents = 100 + rng_below(&m->rng, 500000);

	strbuf_addf(&m->text,
		    "{\"id\":\"p-%u-%" PRIu32 "\",\"amount\":\"%" PRIu64 ".%02u\"",
		    (unsigned)f->stamp.producer, f->stamp.seq, cents / 100,
		    (unsigned)(cents % 100));
	strbuf_addf(&m->text, ",\"currency\":\"%s\"", PICK(&m->rng, currencies));
	strbuf_addf(&m->text, ",\"from\":\"acc-%06u\",\"to\":\"acc-%06u\",\"at\":\"",
		    (unsigned)rng_below(&m->rng, 1000000),
		    (unsigned)rng_below(&m->rng, 1000000));
	add_time(&m->text, f->due_wall_ns);
	strbuf_addstr(&m->text, "\"}");
}

static void click(struct value_maker *m, const struct value_facts *f)
{
	static const char *const pages[] = {"/", "/search", "/item", "/cart",
					    "/checkout"};

	strbuf_addf(&m->text, "{\"user\":\"u-%05u\",\"page\":\"%s\",\"ms\":%u,\"at\":\"",
		    (unsigned)rng_below(&m->rng, 100000), PICK(&m->rng, pages),
		    (unsigned)rng_below(&m->rng, 3000));
	add_time(&m->text, f->due_wall_ns);
	strbuf_addstr(&m->text, "\"}");
}

static void log_entry(struct value_maker *m, const struct value_facts *f)
{
	static const char *const levels[] = {"INFO", "INFO", "INFO", "WARN", "ERROR"};
	static const char *const services[] = {"api", "auth", "billing", "mail"};

	add_time(&m->text, f->due_wall_ns);
	strbuf_addf(&m->text, " %s %s request %08" PRIx64 " took %u ms",
		    PICK(&m->rng, levels), PICK(&m->rng, services),
		    rng_next(&m->rng) & UINT32_MAX, (unsigned)rng_below(&m->rng, 900));
}

/* Random letters, so that compression does not make the records much smaller. */
static void letters(struct value_maker *m, UNUSED const struct value_facts *f)
{
	static const char alphabet[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
	char some[320]; /* 10 letters of each random number, 6 bits for each */
	int64_t missing;

	while ((missing = m->plan->value_bytes - (int64_t)m->text.len) > 0) {
		size_t n = 0;

		while (n < sizeof(some) && (int64_t)n < missing) {
			uint64_t bits = rng_next(&m->rng);

			for (int i = 0; i < 10; i++, bits >>= 6)
				some[n++] = alphabet[bits & 63];
		}
		strbuf_add(&m->text, some, (int64_t)n > missing ? (size_t)missing : n);
	}
}

static void value_add_seq(struct value_maker *m, const struct value_facts *f)
{
	strbuf_addf(&m->text, "%" PRIu32, f->stamp.seq);
}

static void value_add_partition(struct value_maker *m, const struct value_facts *f)
{
	strbuf_addf(&m->text, "%" PRId32, f->stamp.partition);
}

static void value_add_run(struct value_maker *m, const struct value_facts *f)
{
	strbuf_addf(&m->text, "%08" PRIx32, f->stamp.run);
}

static void value_add_producer(struct value_maker *m, const struct value_facts *f)
{
	strbuf_addf(&m->text, "%u", (unsigned)f->stamp.producer);
}

static void value_add_now(struct value_maker *m, const struct value_facts *f)
{
	strbuf_addf(&m->text, "%" PRId64, f->due_wall_ns / NS_PER_MS);
}

static void value_add_key(struct value_maker *m, const struct value_facts *f)
{
	strbuf_addstr(&m->text, f->key ? f->key : "");
}

static void value_add_random(struct value_maker *m, UNUSED const struct value_facts *f)
{
	strbuf_addf(&m->text, "%08" PRIx64, rng_next(&m->rng) & UINT32_MAX);
}

static const struct value_variable {
	const char *name;
	payload_fn *add;
} variables[] = {
	{"seq", value_add_seq},       {"partition", value_add_partition},
	{"run", value_add_run},       {"producer", value_add_producer},
	{"now", value_add_now},       {"key", value_add_key},
	{"random", value_add_random},
};

static const struct value_variable *value_find_variable(const char *name, size_t len)
{
	for (size_t i = 0; i < ARRAY_LEN(variables); i++)
		if (strlen(variables[i].name) == len &&
		    memcmp(variables[i].name, name, len) == 0)
			return &variables[i];
	return NULL;
}

/* A piece of a template: text, and a variable after it if `name` is set. */
struct value_piece {
	const char *text;
	size_t text_len;
	const char *name; /* NULL: none follows */
	size_t name_len;
};

/* Reads the next piece, and returns the position after it. NULL: a "${" has no end. */
static const char *value_next_piece(const char *at, struct value_piece *out)
{
	const char *dollar = at + strcspn(at, "$"), *end;

	*out = (struct value_piece){.text = at, .text_len = (size_t)(dollar - at)};
	if (*dollar == '\0')
		return dollar;
	if (dollar[1] != '{') { /* "$$" is one dollar, and a lone one stands for itself */
		out->text_len++;
		return dollar + (dollar[1] == '$' ? 2 : 1);
	}
	end = strchr(dollar, '}');
	if (!end)
		return NULL;
	out->name = dollar + 2;
	out->name_len = (size_t)(end - out->name);
	return end + 1;
}

static void template(struct value_maker *m, const struct value_facts *f)
{
	const char *at = m->plan->value_file;
	const struct value_variable *v;
	struct value_piece p;

	while (*at) {
		at = value_next_piece(at, &p);
		assert(at); /* value_check() */
		strbuf_add(&m->text, p.text, p.text_len);
		v = p.name ? value_find_variable(p.name, p.name_len) : NULL;
		if (v)
			v->add(m, f);
	}
}

static int unknown_variable(const struct workload_plan *w, const struct value_piece *p,
			    struct err *e)
{
	char *name = xstrndup(p->name, p->name_len);
	const char *near = str_nearest(name, variables, ARRAY_LEN(variables),
				       sizeof(variables[0]));

	if (near)
		err_set(e, CODE_RECORD_TEMPLATE,
			"the template of workload '%s' uses the unknown variable '${%s}' (did you mean "
			"'${%s}'?)",
			w->name, name, near);
	else
		err_set(e, CODE_RECORD_TEMPLATE,
			"the template of workload '%s' uses the unknown variable '${%s}' (there are seq, "
			"partition, run, producer, now, key, random; '$$' is a dollar)",
			w->name, name);
	free(name);
	return -1;
}

int value_check(const struct workload_plan *w, struct err *e)
{
	const char *at = w->value_file;
	struct value_piece p;

	if (w->kind != WORKLOAD_PRODUCE || w->value != VALUE_FILE)
		return 0;
	if (!at)
		return err_set(e, CODE_RECORD_TEMPLATE, "workload '%s' has no template",
			       w->name);
	while (*at) {
		at = value_next_piece(at, &p);
		if (!at)
			return err_set(
				e, CODE_RECORD_TEMPLATE,
				"the template of workload '%s' has a '${' without '}'",
				w->name);
		if (p.name && !value_find_variable(p.name, p.name_len))
			return unknown_variable(w, &p, e);
	}
	return 0;
}

static payload_fn *const payloads[] = {
	[VALUE_PAYMENT] = payment, [VALUE_CLICK] = click,   [VALUE_LOG] = log_entry,
	[VALUE_SIZE] = letters,    [VALUE_FILE] = template,
};

static const struct value_kind_row kinds[] = {
	{"payment", VALUE_PAYMENT, "a payment as JSON, about 170 bytes"},
	{"click", VALUE_CLICK, "a page view as JSON, about 100 bytes"},
	{"log", VALUE_LOG, "a line of a log, about 90 bytes"},
	{"size", VALUE_SIZE, "that many bytes, the stamp included"},
	{"file", VALUE_FILE, "a template with ${seq}, ${now}, ${key}, ${random} ..."},
};
static_assert(ARRAY_LEN(kinds) == ARRAY_LEN(payloads), "one payload each");

const struct value_kind_row *value_kinds(size_t *out_len)
{
	*out_len = ARRAY_LEN(kinds);
	return kinds;
}

void value_maker_init(struct value_maker *m, const struct workload_plan *w, uint64_t seed)
{
	*m = (struct value_maker){.plan = w, .seed = seed};
}

void value_maker_release(struct value_maker *m)
{
	strbuf_release(&m->text);
}

const char *value_key(const struct value_maker *m, uint16_t producer, uint32_t seq,
		      char out[KEY_MAX])
{
	(void)snprintf(out, KEY_MAX, "key-%" PRIu64,
		       record_key_number(m->plan, m->seed, producer, seq));
	return out;
}

const struct strbuf *value_make(struct value_maker *m, const struct value_facts *f)
{
	char head[STAMP_MAX];
	size_t n = stamp_write(head, &f->stamp);

	strbuf_clear(&m->text);
	strbuf_add(&m->text, head, n);
	record_rng_init(&m->rng, m->seed, "value", f->stamp.producer, f->stamp.seq);
	payloads[m->plan->value](m, f);
	while ((int64_t)m->text.len < m->plan->value_bytes)
		strbuf_addch(&m->text, ' '); /* the minimum size */
	return &m->text;
}
