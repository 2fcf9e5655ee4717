#include "compose/values.h"

#include "base/mem.h"
#include "compose/dotenv.h"
#include "compose/nodes/listeners.h"
#include "compose/port_variables.h"
#include "compose/words.h"
#include "model/kafka/log_cause.h"
#include "runner/cluster/docker_cluster.h"
#include "unit.h"

enum { REFUSED = -7 };

static const struct {
	const char *text;
	int64_t want;
} sizes[] = {
	{"512m", 512 << 20},
	{"1g", 1 << 30},
	{"1.5k", 1536},
	{"64KiB", 65536},
	{"100", 100},
	{"10 MB", 10 << 20},
	{"2b", 2},
	{"", REFUSED},
	{"m", REFUSED},
	{"-1m", REFUSED},
	{"1x", REFUSED},
	{".", REFUSED},
	{"99999999999t", REFUSED},
	{"1e9", 1000000000},
	{"1e3k", 1024000},
	{"1.9999k", 2047},
	{"+1k", 1024},
	{"1p", INT64_C(1) << 50},
	{"1_000", 1000},
	{"-1", REFUSED},
	{"1,5g", REFUSED},
	{"512 m ", REFUSED},
};

LOOP_TEST(sizes_are_read_as_compose_reads_them, ARRAY_LEN(sizes))
{
	int64_t got = REFUSED;
	bool ok = value_bytes(sizes[_i].text, &got);

	ck_assert_msg(ok == (sizes[_i].want != REFUSED), "'%s'", sizes[_i].text);
	ck_assert_int_eq(got, sizes[_i].want);
}

static const struct {
	const char *text;
	int64_t want_ms;
} durations[] = {
	{"30s", 30000},   {"1m30s", 90000},  {"500ms", 500},        {"1.5h", 5400000},
	{"1d", 86400000}, {"1w", 604800000}, {"30", REFUSED},       {"", REFUSED},
	{"s", REFUSED},   {"1s ", REFUSED},  {"1m30", REFUSED},     {"-1s", REFUSED},
	{"0", 0},         {"+2s", 2000},     {"1.001s", 1001},      {"5000\xC2\xB5s", 5},
	{".5s", 500},     {"10 s", REFUSED}, {"9999999w", REFUSED},
};

LOOP_TEST(durations_are_read_as_compose_reads_them, ARRAY_LEN(durations))
{
	int64_t got = REFUSED * NS_PER_MS;
	bool ok = value_duration(durations[_i].text, &got);

	ck_assert_msg(ok == (durations[_i].want_ms != REFUSED), "'%s'",
		      durations[_i].text);
	ck_assert_int_eq(got, durations[_i].want_ms * NS_PER_MS);
}

static const struct {
	const char *yaml;
	const char *want;
} printed[] = {
	{"TRUE", "true"},
	{"False", "false"},
	{"\"TRUE\"", "TRUE"},
	{"yes", "yes"},
	{"1.0", "1"},
	{"1.50", "1.5"},
	{"0.1", "0.1"},
	{"1e3", "1000"},
	{"0x1F", "31"},
	{"0o17", "15"},
	{"0777", "511"},
	{"'0777'", "0777"},
	{"1_000", "1000"},
	{"-5", "-5"},
	{"~", ""},
	{"1.2.3", "1.2.3"},
	{"22:22", "22:22"},
	{"-Xmx256m", "-Xmx256m"},
	{"1e30", "1e+30"},
	{"0b101", "5"},
	{"123456789.5", "1.234567895e+08"},
	{"100000.0", "100000"},
	{"1000000.0", "1e+06"},
	{"-0", "-0"},
	{"12345678901234567890", "12345678901234567890"},
	{"2024-01-02", "2024-01-02 00:00:00 +0000 UTC"},
	{"2024-02-30", "2024-02-30"},
	{"089", "89"},
};

LOOP_TEST(values_are_printed_as_compose_prints_them, ARRAY_LEN(printed))
{
	struct yaml_doc doc;
	struct diags d = DIAGS_INIT;
	char *text = xasprintf("v: %s\n", printed[_i].yaml), *got;

	ck_assert_int_eq(yaml_parse(&doc, "t", text, strlen(text), &d), 0);
	got = value_print(ynode_get(doc.root, "v"));
	ck_assert_str_eq(got, printed[_i].want);
	free(got);
	free(text);
	yaml_release(&doc);
	diags_release(&d);
}

static const struct {
	const char *text;
	const char *want; /* words with '|' between; NULL: refused */
} commands[] = {
	{"sh -c 'echo  a'", "sh|-c|echo  a"},
	{"  a\tb\nc ", "a|b|c"},
	{"\"a \\\" b\" c\\ d", "a \" b|c d"},
	{"'it''s'", "its"},
	{"a ''", "a|"},
	{"", ""},
	{"\"open", NULL},
	{"'open", NULL},
};

LOOP_TEST(command_lines_are_split_as_a_shell_does, ARRAY_LEN(commands))
{
	struct text_list words = {0};
	struct strbuf got = STRBUF_INIT;
	bool ok = value_words(commands[_i].text, &words);

	ck_assert_int_eq(ok, commands[_i].want != NULL);
	for (size_t i = 0; ok && i < words.len; i++)
		strbuf_addf(&got, "%s%s", i ? "|" : "", words.items[i]);
	if (ok)
		ck_assert_str_eq(strbuf_text(&got), commands[_i].want);
	strbuf_release(&got);
	text_list_release(&words);
}

static const struct {
	const char *text;
	const char *want; /* variable, or NULL */
	uint16_t port;
} hosts[] = {
	{"${A:-29091}:9092", "A", 29091},
	{"127.0.0.1:${A-29091}:9092", "A", 29091},
	{"127.0.0.1:${A}:9092", "A", 0},
	{"$A:9092", "A", 0},
	{"${IP:-127.0.0.1}:${A:-1}:9092/tcp", "A", 1},
	{"[::1]:${A:-2}:9092", "A", 2},
	{"${A:?set it}:9092", "A", 0},
	{"${A:-${B:-3}}:9092", "A", 0},
	{"${A:+4}:9092", NULL, 0},
	{"${A:-1}-${B:-2}:1-2", NULL, 0},
	{"29091:9092", NULL, 0},
	{"9092", NULL, 0},
	{"${A:-9092}", NULL, 0},
	{"$:9092", NULL, 0},
	{"${}:9092", NULL, 0},
	{"${1}:9092", NULL, 0},
	{":9092", NULL, 0},
};

LOOP_TEST(variables_that_stand_for_a_host_port_are_found, ARRAY_LEN(hosts))
{
	size_t len = 0;
	uint16_t port = 0;
	const char *part = port_host_part(hosts[_i].text, &len);
	char *name = part ? port_variable(part, len, &port) : NULL;

	ck_assert_msg((name != NULL) == (hosts[_i].want != NULL), "'%s'", hosts[_i].text);
	if (name)
		ck_assert_str_eq(name, hosts[_i].want);
	ck_assert_uint_eq(port, hosts[_i].port);
	free(name);
}

static const struct {
	const char *text;
	const char
		*want; /* words with '|' between, then what is left out; NULL: refused */
} command_lines[] = {
	{"sh -c 'a && b; c'", "sh|-c|a && b; c"},
	{"echo a && echo b", "echo|a ... && echo b"},
	{"echo a 2>/dev/null", "echo|a ... >/dev/null"},
	{"echo \"$(date +%s)\" $(date +%s) `a b`", "echo|$(date +%s)|$(date +%s)|`a b`"},
	{"a\\&b ''", "a&b|"},
	{"echo (a)", NULL},
	{"echo $(a", NULL},
	{"echo a\\", NULL},
};

LOOP_TEST(a_command_ends_where_compose_ends_it, ARRAY_LEN(command_lines))
{
	struct text_list words = {0};
	struct strbuf got = STRBUF_INIT;
	const char *left_out;
	bool ok = value_command_line(command_lines[_i].text, &words, &left_out);

	ck_assert_int_eq(ok, command_lines[_i].want != NULL);
	for (size_t i = 0; i < words.len; i++)
		strbuf_addf(&got, "%s%s", i ? "|" : "", words.items[i]);
	if (left_out)
		strbuf_addf(&got, " ... %s", left_out);
	if (ok)
		ck_assert_str_eq(strbuf_text(&got), command_lines[_i].want);
	strbuf_release(&got);
	text_list_release(&words);
}

static const char *one_variable(UNUSED void *arg, const char *name)
{
	return strcmp(name, "OUTER") == 0 ? "outer" : NULL;
}

static const struct {
	const char *text;
	const char *want; /* "K=v;", NULL: refused */
} files[] = {
	{"A=1\nB=2\n", "A=1;B=2;"},
	{"# c\n\n  export A = 1 # no\n", "A=1;"},
	{"A: x\r\nB='a $OUTER # \\n'\n", "A=x;B=a $OUTER # \\n;"},
	{"A=\"l1\\nl2 ${OUTER} \\$X\"", "A=l1\nl2 outer $X;"},
	{"A=a\nB=${A}b\n", "A=a;B=ab;"},
	{"OUTER\nMISSING\n", "OUTER=outer;"},
	{"A=a#b\n", "A=a#b;"},
	{"A=\n", "A=;"},
	{"A=\"two\nlines\"\nB=1", "A=two\nlines;B=1;"},
	{"\xEF\xBB\xBF"
	 "A=1\n",
	 "A=1;"},
	{"A=pa$\nB=$(date)\n", "A=pa$;B=$(date);"},
	{"A=#lead\nB=a\t#c\nC=a #c\n", "A=#lead;B=a\t#c;C=a;"},
	{"A='it\\'s'\nB=\"a\\db\\x41\\0101\"\n", "A=it's;B=a\\db\\x41A;"},
	{"A\xC2\xA0=\xC2\xA0x\xC2\xA0\n", "A=x;"},
	{"A=\"\xFF\"\n", NULL}, /* no UTF-8 */
	{"# c\rA=1\r", NULL},   /* one line */
	{"A=1\r", "A=1;"},
	{"# c\rA=1\r", NULL}, /* one line */
	{"A=1\r", "A=1;"},
	{"# \xFF\nA=1\n", "A=1;"},
	{"A=\"\\0000\"\n", NULL}, /* a NUL */
	{"A=\"x\";\n", NULL},
	{"A='open\n", NULL},
	{"=1\n", NULL},
	{"A b\n", NULL},
};

static int parse_variables(const char *path, const char *text, struct pair_list *out,
			   struct err *e)
{
	struct dotenv_file file = {.path = path, .outside = one_variable};

	return dotenv_read_text(&file, text, out, e);
}

LOOP_TEST(files_of_variables_are_read, ARRAY_LEN(files))
{
	struct pair_list vars = {0};
	struct strbuf got = STRBUF_INIT;
	struct err e = {0};
	int rc = parse_variables(".env", files[_i].text, &vars, &e);

	ck_assert_msg((rc == 0) == (files[_i].want != NULL), "'%s': %s", files[_i].text,
		      e.msg);
	for (size_t i = 0; i < vars.len; i++)
		strbuf_addf(&got, "%s=%s;", vars.items[i].key, vars.items[i].value);
	if (rc == 0)
		ck_assert_str_eq(strbuf_text(&got), files[_i].want);
	strbuf_release(&got);
	pair_list_release(&vars);
}

/* Quadratic reading would take minutes, and the test would be ended. */
TEST(a_file_of_100000_variables_is_read_at_once)
{
	struct strbuf text = STRBUF_INIT;
	struct pair_list vars = {0};
	struct err e = {0};

	for (int i = 0; i < 100000; i++)
		strbuf_addf(&text, "N%d=%d\n", i, i);
	strbuf_addstr(&text, "N500=last\nEND=${N99999}\n");
	ck_assert_int_eq(parse_variables("e", strbuf_text(&text), &vars, &e), 0);
	ck_assert_uint_eq(vars.len, 100001);
	ck_assert_str_eq(vars.items[500].value, "last");
	ck_assert_str_eq(vars.items[100000].value, "99999");
	pair_list_release(&vars);
	strbuf_release(&text);
}

TEST(a_file_of_variables_names_the_line_that_is_wrong)
{
	struct pair_list vars = {0};
	struct err e = {0};

	ck_assert_int_lt(parse_variables(".env", "A=1\n\nB=${\n", &vars, &e), 0);
	ck_assert_msg(strncmp(e.msg, ".env:3: ", 8) == 0, "%s", e.msg);
	pair_list_release(&vars);
}

TEST(listeners_keep_their_names_hosts_and_ports)
{
	struct listeners l = {0};

	ck_assert(listeners_parse(" A://:1 ,B://host:2, C://[::1]:3,", &l));
	ck_assert_uint_eq(l.len, 3);
	ck_assert_str_eq(l.items[0].host, "");
	ck_assert_str_eq(listeners_find(&l, "B")->host, "host");
	ck_assert_str_eq(listeners_find(&l, "C")->host, "::1");
	ck_assert_int_eq(listeners_find(&l, "C")->port, 3);
	ck_assert_ptr_null(listeners_find(&l, "D"));
	listeners_release(&l);
}

TEST(a_folded_list_of_voters_with_blanks_is_read)
{
	struct voters v = {0};

	ck_assert(voters_parse("1@a:9093, 2@b:9093,\n 3@c:9093", &v));
	ck_assert_uint_eq(v.len, 3);
	ck_assert_int_eq(v.items[2].id, 3);
	ck_assert_str_eq(v.items[2].host, "c");
	voters_release(&v);
	ck_assert(!voters_parse("a:9093", &v));
	voters_release(&v);
}

TEST(the_exception_counts_more_than_what_follows_it)
{
	char out[80];

	log_cause(
		"ERROR a\norg.apache.kafka.common.config.ConfigException: Invalid value\n"
		"\tat x\n[2026] ERROR Exiting (kafka.Kafka$)\n",
		out, sizeof(out));
	ck_assert_str_eq(out,
			 "org.apache.kafka.common.config.ConfigException: Invalid value");
}

TEST(a_line_that_points_at_the_one_above_is_not_the_cause)
{
	char out[80];

	log_cause(
		"something else\nyou must specify voters\nentrypoint: cannot format: see above\n",
		out, sizeof(out));
	ck_assert_str_eq(out, "you must specify voters");
}

TEST(without_an_exception_the_last_line_is_the_cause)
{
	char out[8];

	log_cause("one\n  a long last line \n\n", out, sizeof(out));
	ck_assert_str_eq(out, "a long ");
	log_cause("", out, sizeof(out));
	ck_assert_str_eq(out, "");
}

TEST(whom_a_node_looked_for_last_in_vain_is_read_from_its_log)
{
	char name[16];

	ck_assert(log_unknown_host("java.net.UnknownHostException: k1\n\tat x\n"
				   "java.net.UnknownHostException: k2: Name or service "
				   "not known\n",
				   name, sizeof(name)));
	ck_assert_str_eq(name, "k2");
	ck_assert(!log_unknown_host("INFO all is well\n", name, sizeof(name)));
}

TEST(the_cause_at_the_end_of_joined_lines_is_shown)
{
	char log[1000], out[60];

	(void)snprintf(
		log, sizeof(log),
		"Bootstrap metadata: %0800d java.nio.file.AccessDeniedException: /var/lib/kafka\n",
		0);
	log_cause(log, out, sizeof(out));
	ck_assert_str_eq(out, "java.nio.file.AccessDeniedException: /var/lib/kafka");
	(void)snprintf(log, sizeof(log),
		       "Bootstrap metadata: %0800d /data: Read-only file system\n", 0);
	log_cause(log, out, sizeof(out));
	ck_assert_str_eq(out, "/data: Read-only file system");
}

TEST(a_long_line_is_cut_between_words)
{
	char out[26];

	log_cause("requirement failed: No security protocol\n", out, sizeof(out));
	ck_assert_str_eq(out, "requirement failed: No");
	log_cause("java.lang.IllegalArgumentException: x\n", out, sizeof(out));
	ck_assert_str_eq(out, "java.lang.IllegalArgument");
}
