/* Scenarios as people type, paste and save them: the right value, or a message that says how it is written. */
#include "base/mem.h"
#include "diag_kit.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

#define TOP       "name: x\ncluster: {compose: c.yaml}\n"
#define TOPICS    "topics: {t: {}}\n"
#define WORKLOADS "workloads: {w: {produce: t}}\n"
#define PHASES    "phases: [{name: p, for: 10s}]\n"

static int read_text(const char *text)
{
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};

	return scenario_parse(&s, &src, &d);
}

static void read_good(const char *text)
{
	struct strbuf said = STRBUF_INIT;
	int rc = read_text(text);

	diags_text(&d, &said);
	ck_assert_str_eq(strbuf_text(&said), "");
	ck_assert_int_eq(rc, 0);
	strbuf_release(&said);
}

/* ---- Kafka's properties ---- */

static const struct {
	const char *name, *written, *want;
} properties[] = {
	{"message.timeout.ms", "30s", "30000"},
	{"message.timeout.ms", "1m30s", "90000"},
	{"linger.ms", "5s", "5000"},
	{"linger.ms", "500us", "0.5"},
	{"linger.ms", "0.5", "0.5"},
	{"batch.size", "16KiB", "16384"},
	{"batch.size", "16384", "16384"},
	{"message.max.bytes", "2MB", "2000000"},
	{"queue.buffering.max.kbytes", "64MiB", "65536"},
	{"retention.ms", "-1", "-1"},
	{"client.rack", "30s", "30s"},
};

SUITE(.teardown = tear_down);

LOOP_TEST(a_number_with_a_unit_is_passed_on_in_the_unit_of_the_property,
	  ARRAY_LEN(properties))
{
	char *text = xasprintf(TOP
			       "topics: {t: {config: {%s: %s}}}\n"
			       "workloads: {w: {produce: t, config: {%s: %s}}}\n" PHASES,
			       properties[_i].name, properties[_i].written,
			       properties[_i].name, properties[_i].written);

	read_good(text);
	ck_assert_str_eq(
		params_text(&s.plan.workloads[0].config, properties[_i].name, ""),
		properties[_i].want);
	ck_assert_str_eq(params_text(&s.plan.topics[0].config, properties[_i].name, ""),
			 properties[_i].want);
	free(text);
}

/* ---- names ---- */

#define QUESTION(phase) \
	"questions: [{ask: {ru: Кто?}, phase: " phase ", answer: [controller]}]\n"
#define NAMED(name) "phases:\n- name: " name "\n  for: 1m30s\n"

static const char *const same_names[] = {
	TOP TOPICS WORKLOADS NAMED("всё спокойно") QUESTION("всё\u00a0спокойно"),
	TOP TOPICS WORKLOADS NAMED("всё\u202f спокойно\u00a0") QUESTION("всё спокойно"),
	TOP TOPICS WORKLOADS NAMED(">\n    всё\n    спокойно") QUESTION("всё спокойно"),
	TOP TOPICS WORKLOADS NAMED("все\u0308 спокойно") QUESTION("всё спокойно"),
	TOP TOPICS WORKLOADS
	"phases\u00a0:\n- name\u00a0: всё спокойно\n  for: 90s\u00a0\n" QUESTION(
		"\"всё  спокойно\""),
};

LOOP_TEST(a_name_is_the_same_with_other_spaces_and_composed_letters,
	  ARRAY_LEN(same_names))
{
	read_good(same_names[_i]);
	ck_assert_str_eq(s.plan.phases[0].name, "всё спокойно");
	ck_assert_int_eq(s.plan.phases[0].for_ns, 90 * NS_PER_S);
	ck_assert_uint_eq(s.plan.questions[0].phases.len, 1);
	ck_assert_str_eq(s.plan.questions[0].ask, "Кто?");
	ck_assert_str_eq(s.plan.questions[0].ask_ru, "Кто?");
}

#define TEN_LETTERS   "абвгдежзик"
#define FORTY_LETTERS TEN_LETTERS TEN_LETTERS TEN_LETTERS TEN_LETTERS

TEST(the_length_of_a_name_is_counted_in_letters)
{
	read_good(TOP TOPICS WORKLOADS NAMED(FORTY_LETTERS FORTY_LETTERS));
	scenario_release(&s);
	ck_assert_int_eq(
		read_text(TOP TOPICS WORKLOADS NAMED(FORTY_LETTERS FORTY_LETTERS "x")),
		-1);
}

TEST(a_secret_behind_an_odd_space_is_hidden_all_the_same)
{
	struct strbuf said = STRBUF_INIT;

	(void)read_text("name: x\ncluster: {compose: c.yaml, client: "
			"{sasl.password\u00a0: hunter2}}\n" TOPICS WORKLOADS PHASES);
	diags_text(&d, &said);
	ck_assert_ptr_null(strstr(strbuf_text(&said), "hunter2"));
	ck_assert_ptr_null(strstr(s.plan.file_text, "hunter2"));
	strbuf_release(&said);
}

/* ---- what is refused ---- */

static const struct {
	const char *text, *want;
} refused[] = {
	{TOP TOPICS "workloads: {w: {produce: t, config: {batch.size: 16KB}}}\n" PHASES,
	 "4:50: error: 'batch.size' must be a size such as 512B, 1KiB or 64MiB, not '16KB' "
	 "(did you mean '16KiB' or '16kB'?)"},
	{TOP TOPICS "workloads: {w: {Produce: t}}\n" PHASES
		    "expect: [available: {at_least: 90%}]\n",
	 "4:17: error: unknown key 'Produce' in workload 'w' (did you mean 'produce'?)"},
	{TOP "topics: {t: {partitions: 6.0}}\n"
	     "workloads: {r: {consume: t, group: g, members: 4}}\n" PHASES,
	 "3:26: error: 'partitions' must be a whole number, not '6.0'"},
	{TOP TOPICS WORKLOADS "phases: [{name: p, For: 10s}]\n",
	 "5:20: error: unknown key 'For' in phase 'p' (did you mean 'for'?)"},
	{TOP TOPICS WORKLOADS "phases: [{name: p, for: 10s, do: [stop:controller]}]\n",
	 "5:35: error: a space is missing behind ':': 'stop: controller'"},
	{TOP TOPICS WORKLOADS "phases:\n- name: p\n  for:10s\n",
	 "7:6: error: a space is missing behind ':'"},
	{TOP "about:\u00a0x\n" TOPICS WORKLOADS PHASES,
	 "3:6: error: a no-break space (U+00A0) stands behind ':': write a plain one"},
	{TOP TOPICS WORKLOADS PHASES "expect:\n  -lost: 0\n",
	 "7:3: error: a space is missing behind '-'"},
	{TOP TOPICS WORKLOADS
	 "phases:\n- name: p\n  for: 10s\n  do:\n  - stop: controller\n"
	 "    timeout: 20s\n",
	 "10:5: error: 'timeout' belongs into the braces of 'stop': write 'stop: {node: "
	 "controller, timeout: 20s}'"},
	{TOP TOPICS WORKLOADS PHASES "questions: [{ask: x, phase: " FORTY_LETTERS
				     "x" FORTY_LETTERS ", answer: [controller]}]\n",
	 "6:29: error: there is no phase '" FORTY_LETTERS "'"},
	{TOP TOPICS WORKLOADS "phases: [{name: \"a\\e[31mb\", for: 10s}]\n",
	 "5:17: error: a phase's name is shown on terminals: it may not hold the control "
	 "character \\x1b"},
	{TOP TOPICS WORKLOADS PHASES "about: \"\\e[2J\"\n",
	 "6:8: error: 'about' is shown on terminals: it may not hold the control "
	 "character \\x1b"},
	{"services: {kafka1: {image: x}}\n",
	 "1:1: error: this is a Compose file, not a scenario, which names it: 'cluster: "
	 "{compose: FILE}'"},
	{"```yaml\nname: x\n```\n",
	 "1:1: error: this line is Markdown, not YAML: leave out the lines that begin with "
	 "```"},
	{"question: \xd7\xf2\xee?\n",
	 "1:11: error: byte 0xd7 is not UTF-8 text: save the file as UTF-8"},
};

LOOP_TEST(what_is_refused_is_told_once_and_how_it_is_written, ARRAY_LEN(refused))
{
	struct strbuf said = STRBUF_INIT;
	char *first;

	ck_assert_int_eq(read_text(refused[_i].text), -1);
	diags_plain(&d, &said);
	ck_assert_msg(diags_count_errors(&d) == 1, "%s", strbuf_text(&said));
	first = xstrndup(strbuf_text(&said), strcspn(strbuf_text(&said), "\n"));
	ck_assert_str_eq(first + strlen("x.yaml:"), refused[_i].want);
	free(first);
	strbuf_release(&said);
}
