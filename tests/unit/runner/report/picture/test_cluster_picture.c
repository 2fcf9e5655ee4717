#include "base/mem.h"
#include "report_kit.h"
#include "runner/report/picture/cluster_picture.h"
#include "runner/report/picture/picture_layout.h"
#include "unit.h"

static struct report_kit k;
static struct description described;
static struct strbuf svg;

static void begin(void)
{
	report_kit_begin(&k);
	described = (struct description){.leader = 1, .epoch = 12, .topics_told = true};
	svg = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&svg);
	description_release(&described);
	free(k.run.timeline.at);
	k.run.timeline = (struct timeline){0};
	k.f.node_spans = NULL;
	report_kit_end(&k);
}

SUITE(.setup = begin, .teardown = end);

/* ---- reading a picture ---- */

static size_t occurrences(const char *part)
{
	size_t n = 0;

	for (const char *p = svg.buf; (p = strstr(p, part)); p++)
		n++;
	return n;
}

static int attribute(const char *tag, const char *name)
{
	return (int)strtol(strstr(tag, name) + strlen(name), NULL, 10);
}

/* The classes of a node's cells or bars, as "LS". */
static const char *marks_of(int node)
{
	static char marks[200];
	char *start = xasprintf("data-node=\"%d\"", node);
	const char *p = strstr(svg.buf, start), *stop = strchr(p, '\n');
	size_t n = 0;

	while ((p = strstr(p + 1, "<rect class=\"kp-")) && p < stop)
		if (p[17] == '"')
			marks[n++] = p[16];
	marks[n] = '\0';
	free(start);
	return marks;
}

static struct picture_box box_of_text(const char *tag, bool is_cell)
{
	const char *from = strchr(tag, '>') + 1;
	char *head = xstrndup(tag, (size_t)(from - tag)),
	     *text = xstrndup(from, strcspn(from, "<"));
	enum picture_font font = strstr(head, "kp-big") ? FONT_LARGE
				 : strstr(head, "kp-b") ? FONT_BOLD
							: FONT_PLAIN;
	struct picture_box b = {attribute(head, " x=\""), attribute(head, " y=\"") - 10,
				picture_text_width(text, font), 13};

	b.x -= is_cell || strstr(head, "kp-m") ? b.width / 2
	       : strstr(head, "kp-e")          ? b.width
					       : 0;
	free(head);
	free(text);
	return b;
}

static void assert_texts_are_apart(void)
{
	int height = attribute(svg.buf, " height=\"");
	struct picture_box *all = NULL;
	size_t n = 0;

	for (const char *p = svg.buf; (p = strstr(p + 1, "<text "));) {
		struct picture_box b = box_of_text(
			p, p[9 + strspn(p + 9, "0123456789")] == '.');

		ck_assert_msg(b.x >= 0 && b.y >= 0 && b.x + b.width <= PICTURE_WIDTH &&
				      b.y + b.height <= height,
			      "cut off: %.90s", p);
		for (const struct picture_box *a = all; a < all + n; a++)
			if (a->x < b.x + b.width && b.x < a->x + a->width &&
			    a->y < b.y + b.height && b.y < a->y + a->height)
				ck_abort_msg("overlaps: %.90s", p);
		*GROW(all, n) = b;
	}
	ck_assert_uint_gt(n, 10);
	free(all);
}

/* ---- a described cluster ---- */

/* The first three are voters, too. */
static void add_brokers(int n, const char *prefix)
{
	for (int id = 1; id <= n; id++)
		*GROW(described.nodes, described.n_nodes) = (struct described_node){
			.id = id,
			.name = xasprintf("%s%d", prefix, id),
			.process = xstrdup("running"),
			.is_broker = true,
			.is_controller = id <= 3,
			.broker_answers = true,
			.controller_answers = id <= 3};
}

static struct described_topic *add_topic(const char *name, int partitions)
{
	struct described_topic *t = GROW(described.topics, described.n_topics);
	int brokers = (int)described.n_nodes;

	*t = (struct described_topic){.name = xstrdup(name)};
	for (int i = 0; i < partitions; i++) {
		struct described_partition *p = GROW(t->partitions, t->n_partitions);

		*p = (struct described_partition){.partition = i,
						  .leader = i % brokers + 1};
		for (int r = 0; r < 3 && r < brokers; r++)
			ids_add(&p->replicas, (i + r) % brokers + 1);
		ids_copy(&p->isr, &p->replicas);
	}
	return t;
}

static void stop_broker(int id)
{
	struct described_node *n = &described.nodes[id - 1];

	free(n->process);
	n->process = xstrdup("stopped");
	n->broker_answers = n->controller_answers = false;
}

static void draw_described(enum lang lang)
{
	strbuf_clear(&svg);
	cluster_picture_of_description(&described, lang, &svg);
}

TEST(each_replica_has_its_mark_and_internal_topics_are_only_counted)
{
	struct described_topic *t;

	add_brokers(3, "kafka");
	(void)add_topic("__consumer_offsets", 5);
	t = add_topic("orders", 3);
	ids_remove(&t->partitions[0].isr, 2);
	t->partitions[2].leader = -1;
	draw_described(LANG_EN);
	ck_assert_str_eq(marks_of(1), "LSX");
	ck_assert_str_eq(marks_of(2), "BLX");
	ck_assert_uint_eq(occurrences(">23 of 24<"), 1);
	ck_assert_uint_eq(occurrences(">7 of 8<"), 1);
	ck_assert_uint_eq(occurrences("__consumer"), 0);
	ck_assert_uint_eq(occurrences("still listed") + occurrences("last known"), 0);
	ck_assert_uint_lt(svg.len, 8192);
}

TEST(a_stopped_node_that_the_metadata_lists_is_not_drawn_as_serving)
{
	add_brokers(3, "kafka");
	(void)add_topic("orders", 2);
	stop_broker(2);
	draw_described(LANG_EN);
	ck_assert_str_eq(marks_of(2), "sl");
	ck_assert_uint_eq(occurrences("Kafka still lists"), 1);
	stop_broker(3);
	draw_described(LANG_EN);
	ck_assert_uint_eq(occurrences("last known state, no controller"), 1);
	ck_assert_uint_eq(occurrences("class=\"kp-boss\""), 0);
}

TEST(a_controller_that_stopped_after_its_answer_is_not_active)
{
	add_brokers(3, "kafka");
	stop_broker(1);
	draw_described(LANG_EN);
	ck_assert_uint_eq(occurrences("class=\"kp-boss\""), 0);
	ck_assert_uint_eq(occurrences(">unknown<"), 1);
}

TEST(thirty_nodes_and_ten_thousand_partitions_are_summed_up)
{
	add_brokers(30, "kafka");
	for (int i = 0; i < 100; i++) {
		char *name = xasprintf("topic-%03d", i);

		(void)add_topic(name, 100);
		free(name);
	}
	ids_remove(&described.topics[0].partitions[0].isr, 2);
	for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
		draw_described(lang);
		assert_texts_are_apart();
		ck_assert_uint_eq(occurrences("…"), 0);
		ck_assert_str_eq(marks_of(2), "LSB");
		ck_assert_uint_lt(svg.len, 32768);
		ck_assert_int_lt(attribute(svg.buf, " height=\""), 600);
	}
	ck_assert_uint_eq(occurrences(">29999 из 30000<"), 1);
}

TEST(topics_beyond_a_few_share_a_row)
{
	add_brokers(3, "kafka");
	for (char name[] = "a"; *name < 'g'; ++*name)
		(void)add_topic(name, 3);
	draw_described(LANG_EN);
	ck_assert_uint_eq(occurrences(">3 more topics<"), 1);
	ck_assert_uint_eq(occurrences(">ISR 9/9<"), 3);
}

TEST(counts_of_only_some_topics_say_so)
{
	add_brokers(3, "kafka");
	(void)add_topic("orders", 1);
	described.topics_hidden = true;
	draw_described(LANG_EN);
	ck_assert_uint_eq(occurrences(">not all topics are counted<"), 1);
}

TEST(names_stay_text)
{
	add_brokers(1, "<b>&\x01");
	(void)add_topic("\"><script>", 1);
	draw_described(LANG_EN);
	ck_assert_uint_eq(
		occurrences("<script") + occurrences("<b>") + occurrences("\x01"), 0);
	ck_assert_uint_gt(occurrences("&lt;b&gt;&amp;1"), 0);
}

/* With all marks in the legend. */
LOOP_TEST(no_text_is_cut_off_or_overlaps_another, 3 * 7)
{
	static const char *const prefixes[] = {"kafka",
					       "WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW-",
					       "日本語のとても長いブローカーの名前"};
	const char *prefix = prefixes[_i % 3];
	int brokers = _i / 3 + 1;
	struct described_topic *t;

	add_brokers(brokers, prefix);
	(void)add_topic("big", 700);
	t = add_topic(prefix, 12);
	t->partitions[3].leader = -1;
	ids_remove(&t->partitions[1].isr, 3);
	stop_broker(1);
	for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
		draw_described(lang);
		assert_texts_are_apart();
		ck_assert(_i % 3 || !occurrences("…"));
	}
}

/* ---- a run ---- */

static void record_partition(double at, int32_t leader, size_t in_sync)
{
	static int32_t ids[] = {2, 3, 1};
	static char topic[] = "payments";

	*GROW(k.run.timeline.at,
	      k.run.timeline.len) = (struct event){.kind = EVENT_PARTITION,
						   .at_ns = SEC(at),
						   .node = 2,
						   .topic = topic,
						   .leader = leader,
						   .epoch = leader,
						   .replicas = {ids, 3},
						   .isr = {ids, in_sync}};
}

/* kafka1 leads until it is killed at 25 s, and is fenced at 34 s. */
static void record_kill(void)
{
	static struct node_span spans[] = {{SEC(5), SEC(25), 0, NODE_UP, NULL},
					   {SEC(25), SEC(85), 0, NODE_STOPPED, "kill"},
					   {SEC(5), SEC(85), 1, NODE_UP, NULL},
					   {SEC(5), SEC(85), 2, NODE_UP, NULL}};

	k.f.observed = true;
	k.f.n_gaps = 0;
	k.f.node_spans = spans;
	k.f.n_node_spans = ARRAY_LEN(spans);
	k.actions[0].requested_ns = SEC(25);
	k.actions[0].traits = ACTION_KILLS;
	k.actions[0].is_fault = true;
	*GROW(k.run.timeline.at, k.run.timeline.len) = (struct event){.kind = EVENT_REACH,
								      .at_ns = SEC(1),
								      .node = 2,
								      .side = SIDE_BROKER,
								      .up = true};
	record_partition(1, 1, 3);
	record_partition(34, 2, 2);
	record_partition(50, 2, 2);
}

static void draw_moment(double at, int64_t before_ns, enum lang lang)
{
	strbuf_clear(&svg);
	cluster_picture_svg(&k.f, (struct picture_moment){SEC(at), before_ns}, lang,
			    &svg);
}

TEST(a_run_shows_the_state_of_its_moment_and_what_has_changed)
{
	record_kill();
	draw_moment(10, NEVER, LANG_EN);
	ck_assert_str_eq(marks_of(1), "L");
	ck_assert_uint_eq(occurrences("<circle"), 0);
	draw_moment(30, NEVER, LANG_EN);
	ck_assert_str_eq(marks_of(1), "l");
	ck_assert_uint_eq(occurrences(">killed<"), 1);
	draw_moment(40, SEC(10), LANG_RU);
	ck_assert_str_eq(marks_of(1), "X");
	ck_assert_str_eq(marks_of(2), "L");
	ck_assert_uint_gt(occurrences("<circle"), 3);
	assert_texts_are_apart();
}

TEST(an_outage_is_not_shown_before_its_fault)
{
	record_kill();
	k.all[0] = k.any[0] = (struct span){SEC(24.9), SEC(34)};
	k.workloads[0].all = k.all;
	k.workloads[0].any = k.any;
	k.workloads[0].n_all = k.workloads[0].n_any = 1;
	draw_moment(24.95, NEVER, LANG_EN);
	ck_assert_uint_eq(occurrences("unavailable<"), 0);
	draw_moment(25.1, NEVER, LANG_EN);
	ck_assert_uint_gt(occurrences("unavailable<"), 0);
}

TEST(a_series_in_any_order_has_the_pictures_of_its_moments)
{
	const struct picture_moment moments[] = {{SEC(40), SEC(10)}, {SEC(10), NEVER}};
	struct strbuf each[2] = {0};

	record_kill();
	cluster_picture_series(&k.f, moments, 2, LANG_EN, each);
	for (size_t i = 0; i < 2; i++) {
		strbuf_clear(&svg);
		cluster_picture_svg(&k.f, moments[i], LANG_EN, &svg);
		ck_assert_str_eq(strstr(each[i].buf, "<rect"), strstr(svg.buf, "<rect"));
		ck_assert_ptr_null(strstr(each[i].buf, "<style"));
	}
	ck_assert_int_eq(attribute(each[0].buf, " height=\""),
			 attribute(each[1].buf, " height=\""));
	strbuf_release(&each[0]);
	strbuf_release(&each[1]);
}

static bool has_moment(size_t most, int64_t at_ns)
{
	int64_t *all;
	size_t n = cluster_picture_moments(&k.f, most, &all);
	bool has = false;

	for (size_t i = 0; i < n; i++)
		has |= all[i] == at_ns;
	free(all);
	return has;
}

TEST(moments_are_changes_and_always_the_ends_of_phases)
{
	record_kill();
	ck_assert(has_moment(100, SEC(34)));
	ck_assert(!has_moment(100, SEC(50)));
	ck_assert(!has_moment(1, SEC(34)));
	ck_assert(has_moment(1, k.phases[0].end_ns) && has_moment(1, k.phases[1].end_ns));
}
