/* From the text of random clusters to the answer: it is that of an oracle, however the text was
 * pasted. Each failure names its seed. */
#include "base/mem.h"
#include "predict/input/tool_output.h"
#include "predict/what_if/what_if_text.h"
#include "random_cluster.h"
#include "unit.h"

#include <string.h>

enum form { WITH_STATUS = 1, WITH_TABLE = 2, WITH_BOTH = 3 };

static struct rng rng;
static struct random_cluster cluster;
static struct strbuf clean, changed;
static unsigned stopped;
static int seed;

static void teardown(void)
{
	strbuf_release(&clean);
	strbuf_release(&changed);
}

static void make_case(unsigned form, bool all_fenced)
{
	rng_init(&rng, (uint64_t)seed, "what-if");
	random_cluster_make(&cluster, &rng, all_fenced);
	stopped = random_cluster_pick(&cluster, &rng);
	strbuf_clear(&clean);
	random_cluster_print_topics(&cluster, &clean);
	if (form & WITH_STATUS)
		random_cluster_print_status(&cluster, &clean);
	if (form & WITH_TABLE)
		random_cluster_print_table(&cluster, &clean);
	random_cluster_print_racks(&cluster, &clean);
}

/* Those that the text does not name are left out. */
static struct ids ids_of(const struct description *d, unsigned nodes)
{
	struct ids ids = {0};

	for (int i = 0; i < cluster.n_nodes; i++)
		if (nodes >> i & 1 && description_has_node(d, cluster.nodes[i].id))
			ids_add(&ids, cluster.nodes[i].id);
	return ids;
}

struct reply {
	bool is_refused;
	/* of the nodes together, of one and then the others, and of a rolling restart */
	enum safety together, in_turn, rolling;
	/* the table and the steps; caller frees */
	char *text;
};

static enum safety ask_steps(const struct what_if *w, const unsigned *nodes, size_t n,
			     struct strbuf *text)
{
	struct ids steps[2] = {0};
	struct node_loss losses[2];
	struct what_if_answer a;

	for (size_t i = 0; i < n; i++)
		steps[i] = ids_of(w->in.now, nodes[i]);
	what_if_sequence(&w->in, steps, n, losses);
	a = what_if_answer_of(w, losses, n);
	what_if_answer_text(&a, text);
	for (size_t i = 0; i < n; i++) {
		node_loss_release(&losses[i]);
		ids_release(&steps[i]);
	}
	return a.safety;
}

static void check_count_of_pairs(const struct what_if *w)
{
	size_t lasting = 0;

	for (size_t i = 0; i < w->n_pairs; i++)
		lasting += node_loss_lasts(&w->pairs[i]);
	if (lasting != w->n_lasting_pairs || w->n_pairs != w->n_all_pairs)
		ck_abort_msg("seed %d: %zu pairs leave an outage, not %zu", seed, lasting,
			     w->n_lasting_pairs);
}

static struct reply ask(const struct strbuf *from)
{
	unsigned later = stopped & (stopped - 1);
	struct strbuf text = STRBUF_INIT;
	struct reply r = {0};
	struct cluster_state s;
	struct what_if_input in;
	struct err e = {0};
	struct what_if w;

	if (tool_output_read(&s, strbuf_text(from), from->len, "text", &e) < 0)
		return (struct reply){.is_refused = true, .text = xstrdup(e.msg)};
	in = what_if_input_of(&s);
	in.lists_pairs = true;
	what_if_make(&w, &in);
	check_count_of_pairs(&w);
	r.together = ask_steps(&w, &stopped, 1, &text);
	r.in_turn = ask_steps(&w, (const unsigned[]){stopped ^ later, later}, 2, &text);
	r.rolling = what_if_answer_of(&w, NULL, 0).safety;
	what_if_text(&w, &text);
	r.text = strbuf_detach(&text);
	what_if_release(&w);
	cluster_state_release(&s);
	return r;
}

/* Only a failure is reported to the runner, which makes thousands of cases quick. */
static void must(bool holds, const char *what, const struct strbuf *text, const char *got)
{
	if (!holds)
		ck_abort_msg("seed %d, nodes %#x: %s\n%.700s\n%.3200s", seed, stopped,
			     what, got, strbuf_text(text));
}

static enum safety safety_of(bool is_safe)
{
	return is_safe ? SAFETY_SAFE : SAFETY_UNSAFE;
}

/* ---- against the oracle ---- */

static bool oracle_rolling_is_safe(void)
{
	for (int i = 0; i < cluster.n_nodes; i++)
		if (!oracle_stop_is_safe(&cluster, 1U << i))
			return false;
	return true;
}

SUITE(.teardown = teardown, .timeout = 300);

TEST(with_the_table_of_the_quorum_the_answer_is_that_of_the_oracle)
{
	int safe = 0;

	for (seed = 0; seed < 3000; seed++) {
		struct reply r;
		enum safety right;

		make_case(seed % 2 ? WITH_TABLE : WITH_BOTH, false);
		r = ask(&clean);
		right = safety_of(oracle_stop_is_safe(&cluster, stopped));
		must(r.together == right, "together", &clean, r.text);
		must(r.in_turn == right, "in turn", &clean, r.text);
		must(r.rolling == safety_of(oracle_rolling_is_safe()), "rolling", &clean,
		     r.text);
		safe += right == SAFETY_SAFE;
		free(r.text);
	}
	ck_assert_int_gt(safe, 600);
	ck_assert_int_lt(safe, 2400);
}

static bool all_voters_follow(void)
{
	for (int i = 0; i < cluster.n_nodes; i++)
		if (cluster.nodes[i].is_voter && cluster.nodes[i].state != RANDOM_UP)
			return false;
	return true;
}

TEST(with_the_status_alone_an_unsafe_stop_is_never_safe)
{
	int unknown = 0;

	for (seed = 0; seed < 2000; seed++) {
		struct reply r;
		bool is_safe;

		make_case(WITH_STATUS, true);
		r = ask(&clean);
		is_safe = oracle_stop_is_safe(&cluster, stopped);
		must(!r.is_refused, "refused", &clean, r.text);
		must(is_safe || (r.together != SAFETY_SAFE && r.in_turn != SAFETY_SAFE),
		     "safe", &clean, r.text);
		must(oracle_rolling_is_safe() || r.rolling != SAFETY_SAFE, "rolling",
		     &clean, r.text);
		must(!all_voters_follow() || r.together == safety_of(is_safe),
		     "all follow", &clean, r.text);
		unknown += r.together == SAFETY_UNKNOWN;
		free(r.text);
	}
	ck_assert_int_gt(unknown, 50);
}

TEST(with_only_topics_no_stop_is_safe)
{
	int unknown = 0;

	for (seed = 0; seed < 1000; seed++) {
		struct reply r;
		bool is_safe;

		make_case(0, true);
		r = ask(&clean);
		is_safe = oracle_partitions_survive(&cluster, stopped);
		must((r.together != SAFETY_UNSAFE) == is_safe, "together", &clean,
		     r.text);
		must(r.together != SAFETY_UNKNOWN || strstr(r.text, "--voters"), "option",
		     &clean, r.text);
		unknown += r.together == SAFETY_UNKNOWN;
		must(r.together != SAFETY_SAFE, "safe", &clean, r.text);
		free(r.text);
	}
	ck_assert_int_gt(unknown, 100);
}

/* ---- ways to paste it ---- */

typedef void line_change_fn(const char *line, int len, int number, struct strbuf *out);
static int width;

static void change_lines(line_change_fn *change)
{
	char *text = strbuf_detach(&changed);
	int number = 1;

	for (const char *at = text; *at; at += strcspn(at, "\n") + 1)
		change(at, (int)strcspn(at, "\n"), number++, &changed);
	free(text);
}

static void add_prefix(const char *line, int len, int number, struct strbuf *out)
{
	static const char *const fixed[] = {"> ",   "# ",      "tools-1  | ",
					    "n1: ", "[INFO] ", "out.txt:"};
	int kind = seed % 9;

	if (kind == 6)
		strbuf_addf(out, "2026-03-01T10:00:%02d.%07dZ ", number % 60,
			    number * 7919);
	else if (kind == 7)
		strbuf_addf(out, "%6d\t", number);
	else if (kind == 8)
		strbuf_addf(out, "%d:", number);
	else
		strbuf_addstr(out, fixed[kind]);
	strbuf_addf(out, "%.*s\n", len, line);
}

static void add_colour(const char *line, int len, UNUSED int number, struct strbuf *out)
{
	int from = (int)rng_below(&rng, (uint64_t)len + 1);
	int to = from + (int)rng_below(&rng, (uint64_t)(len - from) + 1);

	strbuf_addf(out, "%.*s\033[01;31m\033[K%.*s\033[m\033[K%.*s\n", from, line,
		    to - from, line + from, len - to, line + to);
}

static void add_noise(const char *line, int len, UNUSED int number, struct strbuf *out)
{
	static const char *const noise[] = {
		"[2026-03-01 10:00:00,000] WARN [AdminClient clientId=adminclient-1] Error connecting to node n3:9092 (id: 3 rack: null) (org.apache.kafka.clients.NetworkClient)",
		"SLF4J: Class path contains multiple SLF4J bindings.",
		"Picked up JAVA_TOOL_OPTIONS: -Dfile.encoding=UTF8",
		"$ kafka-topics.sh --bootstrap-server n1:9092 --describe", ""};

	strbuf_addf(out, "%.*s\n", len, line);
	if (rng_below(&rng, 4) == 0)
		strbuf_addf(out, "%s\n", noise[rng_below(&rng, ARRAY_LEN(noise))]);
}

static void expand_tabs(const char *line, int len, UNUSED int number, struct strbuf *out)
{
	size_t start = out->len;

	for (int i = 0; i < len; i++)
		if (line[i] == '\t')
			strbuf_addf(out, "%*s", (int)(8 - (out->len - start) % 8), "");
		else
			strbuf_addch(out, line[i]);
	strbuf_addch(out, '\n');
}

static void wrap_anywhere(const char *line, int len, UNUSED int number,
			  struct strbuf *out)
{
	for (int at = 0; at < len; at += width)
		strbuf_addf(out, "%.*s\n", len - at < width ? len - at : width,
			    line + at);
}

static void wrap_at_spaces(const char *line, int len, UNUSED int number,
			   struct strbuf *out)
{
	while (len > width) {
		int n = width;

		while (n > 0 && line[n] != ' ')
			n--;
		n = n ? n : width;
		strbuf_addf(out, "%.*s\n", n, line);
		line += n;
		len -= n;
	}
	strbuf_addf(out, "%.*s\n", len, line);
}

static void join_lines(const char *line, int len, UNUSED int number, struct strbuf *out)
{
	strbuf_addf(out, "%.*s ", len, line);
}

/* Applies the changes, which end with NULL. Returns how many texts were refused. */
static int paste(int cases, line_change_fn *const *changes)
{
	int refused = 0;

	for (seed = 0; seed < cases; seed++) {
		struct reply right, r;

		make_case(1 + (unsigned)seed % 4 % 3, false);
		width = 60 + seed % 101;
		strbuf_clear(&changed);
		strbuf_addstr(&changed, clean.buf);
		for (line_change_fn *const *change = changes; *change; change++)
			change_lines(*change);
		right = ask(&clean);
		r = ask(&changed);
		must(r.is_refused ? strstr(r.text, "text, line ") != NULL
				  : strcmp(r.text, right.text) == 0,
		     "another answer", &changed, r.text);
		refused += r.is_refused;
		free(right.text);
		free(r.text);
	}
	return refused;
}
#define PASTE(cases, ...) paste(cases, (line_change_fn *const[]){__VA_ARGS__, NULL})

TEST(prefixes_colours_and_log_lines_change_nothing)
{
	ck_assert_int_eq(PASTE(180, add_prefix), 0);
	ck_assert_int_eq(PASTE(100, add_colour), 0);
	ck_assert_int_eq(PASTE(200, add_noise), 0);
	ck_assert_int_eq(PASTE(180, add_noise, add_prefix, add_colour), 0);
	ck_assert_int_eq(PASTE(100, join_lines), 0);
}

TEST(wrapped_lines_change_nothing_or_are_refused_with_the_line)
{
	ck_assert_int_eq(PASTE(303, expand_tabs, wrap_anywhere), 0);
	ck_assert_int_eq(PASTE(303, expand_tabs, wrap_at_spaces), 0);
	ck_assert_int_eq(PASTE(303, expand_tabs, wrap_anywhere, add_prefix), 0);
	ck_assert_int_lt(PASTE(303, add_prefix, expand_tabs, wrap_anywhere), 100);
	ck_assert_int_lt(PASTE(303, add_noise, expand_tabs, wrap_anywhere), 200);
	ck_assert_int_lt(PASTE(303, expand_tabs, wrap_anywhere, add_noise), 200);
	ck_assert_int_lt(PASTE(303, add_colour, expand_tabs, wrap_anywhere), 200);
}

/* ---- cut lines ---- */

/* A topic's line that ends before any part of min.insync.replicas describes a topic with the
 * default, 1. */
static bool cut_leaves_whole_topic(const char *line, size_t kept)
{
	const char *configs = strstr(line, "Configs:");

	return line[0] == 'T' && configs && line + kept >= configs + strlen("Configs:") &&
	       line + kept <= strstr(configs, "min.insync") - 1 + (configs[9] == 'm');
}

static void cut_line(const char *line, size_t kept, size_t len)
{
	struct reply r;

	strbuf_clear(&changed);
	strbuf_add(&changed, clean.buf, (size_t)(line - clean.buf) + kept);
	strbuf_addstr(&changed, line + len);
	r = ask(&changed);
	must(r.is_refused || r.together != SAFETY_SAFE, "safe after a cut", &changed,
	     r.text);
	free(r.text);
}

TEST(a_cut_line_does_not_make_an_unsafe_stop_safe)
{
	int cases = 0;

	for (seed = 0; cases < 30; seed++) {
		make_case(seed % 2 ? WITH_TABLE : WITH_BOTH, false);
		if (oracle_stop_is_safe(&cluster, stopped))
			continue;
		cases++;
		for (const char *line = clean.buf; *line != 'k';
		     line += strcspn(line, "\n") + 1) {
			size_t len = strcspn(line, "\n");
			/* Without a whole row, the table is that of a smaller quorum. */
			size_t least = *line >= '0' && *line <= '9';

			for (size_t kept = least; kept < len; kept++)
				if (!cut_leaves_whole_topic(line, kept))
					cut_line(line, kept, len);
		}
	}
}
