#include "runner/observe/observer.h"

#include "await.h"
#include "base/mem.h"
#include "fake_node.h"
#include "kafka/protocol/wire.h"
#include "record_kit.h"
#include "unit.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

/* One fake node that is a combined node 1, an observer of it, and a record. */
struct rig {
	struct kit kit;
	struct clock clock;
	struct topology topology;
	struct fake_words says;
	struct fake_node *node;
	struct observer *observer;
	struct run run; /* after rig_read() */
};

static const struct fake_words leading = {
	.leads = true,
	.epoch = 4,
	.leader = 1,
	.high_watermark = 100,
	.image = 99,
	.partition = {{"a", 0, 1, 3, 3, 0, 0},
		      {"a", 1, 2, 3, 2, 1, 0},
		      {"b", 0, -1, 7, 0, 2, 0}},
	.n_partitions = 3,
};

#define EVERY_NS (20 * NS_PER_MS)

static struct rig *rig_within(const struct fake_words *says, int64_t timeout_ns)
{
	const struct observer_opts quick = {EVERY_NS, 2 * EVERY_NS, timeout_ns, false};
	struct rig *r = xcalloc(1, sizeof(*r));
	struct err e = {0};
	struct node *n;

	r->kit = kit_new();
	r->says = *says;
	r->node = fake_node_new(says);
	clock_start(&r->clock);
	n = topology_add(&r->topology);
	*n = (struct node){.id = 1,
			   .name = xstrdup("kafka1"),
			   .roles = ROLE_BROKER | ROLE_CONTROLLER,
			   .broker = {xstrdup("127.0.0.1"), fake_node_port(r->node)},
			   .controller = {xstrdup("127.0.0.1"), fake_node_port(r->node)}};
	r->observer = observer_start(&r->topology, &r->clock, r->kit.record, &quick, &e);
	ck_assert_msg(r->observer != NULL, "%s", e.msg);
	return r;
}

/* Only a silent node may run into the time limit: one that a busy machine delays is not down. */
static int64_t timeout_for(enum fake_mood mood)
{
	return mood == FAKE_SILENT ? 200 * NS_PER_MS : NS_PER_HOUR;
}

static struct rig *rig_new(const struct fake_words *says)
{
	return rig_within(says, timeout_for(says->mood));
}

static void rig_say(struct rig *r)
{
	fake_node_say(r->node, &r->says);
}

/* Until the observer has asked `api` so many times more. */
static void rig_await_asked(struct rig *r, int api, size_t more)
{
	size_t want = fake_node_count(r->node, api) + more;

	AWAIT(fake_node_count(r->node, api) >= want);
}

/* Shows a later image, and waits until its partitions were asked for and the answer was read. */
static void rig_next_image(struct rig *r)
{
	size_t before = fake_node_count(r->node, KAPI_DESCRIBE_TOPIC_PARTITIONS);

	r->says.image++;
	rig_say(r);
	AWAIT(fake_node_count(r->node, KAPI_DESCRIBE_TOPIC_PARTITIONS) > before);
	rig_await_asked(r, KAPI_API_VERSIONS, 2);
}

typedef bool seen_fn(const struct node_view *n);

static bool rig_sees(struct rig *r, seen_fn *seen)
{
	struct view v;
	bool ok;

	observer_view(r->observer, &v);
	ok = seen(&v.nodes[0]);
	view_release(&v);
	return ok;
}

static void rig_await(struct rig *r, seen_fn *seen)
{
	AWAIT(rig_sees(r, seen));
}

/* Stops observing and opens what was recorded. */
static void rig_read(struct rig *r)
{
	observer_stop(r->observer);
	kit_close(&r->kit);
	kit_open(&r->kit, &r->run);
}

static void rig_free(struct rig *r)
{
	run_close(&r->run);
	fake_node_free(r->node);
	topology_release(&r->topology);
	kit_remove(&r->kit);
	free(r);
}

static size_t count_of(const struct rig *r, enum event_kind kind)
{
	size_t n = 0;

	for (size_t i = 0; i < r->run.timeline.len; i++)
		n += r->run.timeline.at[i].kind == kind;
	return n;
}

static const struct event *nth_of(const struct rig *r, enum event_kind kind, size_t n)
{
	for (size_t i = 0; i < r->run.timeline.len; i++)
		if (r->run.timeline.at[i].kind == kind && n-- == 0)
			return &r->run.timeline.at[i];
	ck_abort_msg("no such %s", event_name(kind));
	return NULL;
}

static const struct event *down_of(const struct rig *r, enum side side)
{
	for (size_t i = 0; i < r->run.timeline.len; i++) {
		const struct event *ev = &r->run.timeline.at[i];

		if (ev->kind == EVENT_REACH && ev->side == side && !ev->up)
			return ev;
	}
	return NULL;
}

/* "" when it never was. */
static const char *why_down(const struct rig *r, enum side side)
{
	const struct event *ev = down_of(r, side);

	return ev ? ev->text : "";
}

static bool claims(const struct node_view *n)
{
	return n->claims;
}

static bool does_not_claim(const struct node_view *n)
{
	return n->answers[SIDE_CONTROLLER] && !n->claims && n->reported_leader == 1;
}

static bool knows_partitions(const struct node_view *n)
{
	return n->partitions.len == 3 && n->metadata_offset == 99;
}

static bool is_down(const struct node_view *n)
{
	return !n->answers[SIDE_CONTROLLER] && !n->answers[SIDE_BROKER];
}

SUITE(.timeout = 30);

TEST(a_claim_is_seen_with_its_epoch_and_voters)
{
	struct rig *r = rig_new(&leading);
	const struct event *ev;

	rig_await(r, claims);
	rig_read(r);
	ev = nth_of(r, EVENT_CLAIM, 0);
	ck_assert(ev->up);
	ck_assert_int_eq(ev->epoch, 4);
	ck_assert_int_eq(ev->offset, 100);
	ck_assert_uint_eq(ev->n_voters, 3);
	ck_assert_int_eq(ev->voters[0].log_end_offset, 101);
	rig_free(r);
}

TEST(a_follower_claims_nothing_and_names_its_leader)
{
	struct fake_words says = leading;
	struct rig *r;

	says.leads = false;
	r = rig_new(&says);
	rig_await(r, does_not_claim);
	rig_read(r);
	ck_assert(!nth_of(r, EVENT_CLAIM, 0)->up);
	ck_assert_int_eq(nth_of(r, EVENT_BELIEF, 0)->leader, 1);
	ck_assert_int_eq(nth_of(r, EVENT_BELIEF, 0)->epoch, 4);
	rig_free(r);
}

static const struct {
	enum fake_mood mood;
	const char *why;
} moods[] = {
	{FAKE_REFUSES, "refused: "},
	{FAKE_HANGS_UP, "not served: "},
	{FAKE_SILENT, "timed out: connection accepted, but no answer within "},
};

/* However often it is tried: the same reason is not reported twice in a row. */
static void check_told_once(const struct rig *r)
{
	const char *last[2] = {"", ""};

	for (size_t i = 0; i < r->run.timeline.len; i++) {
		const struct event *ev = &r->run.timeline.at[i];

		if (ev->kind != EVENT_REACH)
			continue;
		ck_assert_str_ne(last[ev->side], ev->text);
		last[ev->side] = ev->text;
	}
}

static bool is_controller_down(const struct event *ev, UNUSED const void *arg)
{
	return ev->kind == EVENT_REACH && ev->side == SIDE_CONTROLLER && !ev->up;
}

LOOP_TEST(a_node_that_never_answered_is_down_with_the_reason, ARRAY_LEN(moods))
{
	struct fake_words says = leading;
	struct rig *r;

	says.mood = moods[_i].mood;
	r = rig_new(&says);
	ck_assert(kit_wait_event(&r->kit, is_controller_down, NULL, NULL));
	(void)usleep(400000); /* further attempts, which must add nothing */
	rig_read(r);
	ck_assert_msg(strncmp(why_down(r, SIDE_CONTROLLER), moods[_i].why,
			      strlen(moods[_i].why)) == 0,
		      "%s", why_down(r, SIDE_CONTROLLER));
	check_told_once(r);
	rig_free(r);
}

RANGE_TEST(a_node_that_goes_away_is_down_on_both_sides, FAKE_SILENT, FAKE_REFUSES + 1)
{
	struct rig *r = rig_within(&leading, timeout_for((enum fake_mood)_i));

	rig_await(r, knows_partitions);
	rig_await(r, claims);
	r->says.mood = (enum fake_mood)_i;
	rig_say(r);
	rig_await(r, is_down);
	rig_read(r);
	ck_assert_ptr_nonnull(down_of(r, SIDE_BROKER));
	ck_assert_ptr_nonnull(down_of(r, SIDE_CONTROLLER));
	rig_free(r);
}

TEST(a_node_that_comes_back_claims_anew)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, claims);
	r->says.mood = FAKE_REFUSES;
	rig_say(r);
	rig_await(r, is_down);
	r->says.mood = FAKE_ANSWERS;
	rig_say(r);
	rig_await(r, claims); /* the view drops the claim of a node that is down */
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_CLAIM), 2);
	rig_free(r);
}

TEST(a_lone_cut_connection_is_no_outage)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, claims);
	rig_await(r, knows_partitions);
	fake_node_cut(r->node);
	rig_await_asked(r, KAPI_DESCRIBE_QUORUM, 3);
	rig_await_asked(r, KAPI_API_VERSIONS, 3);
	rig_read(r);
	ck_assert_ptr_null(down_of(r, SIDE_BROKER));
	ck_assert_ptr_null(down_of(r, SIDE_CONTROLLER));
	rig_free(r);
}

TEST(only_changes_are_written)
{
	struct rig *r = rig_new(&leading);

	rig_await_asked(r, KAPI_API_VERSIONS, 12);
	rig_await_asked(r, KAPI_FETCH, 12);
	rig_await_asked(r, KAPI_DESCRIBE_CLUSTER, 3);
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_REACH), 2);
	ck_assert_uint_eq(count_of(r, EVENT_CLAIM), 1);
	ck_assert_uint_eq(count_of(r, EVENT_BELIEF), 1);
	ck_assert_uint_eq(count_of(r, EVENT_METADATA), 1);
	ck_assert_uint_eq(count_of(r, EVENT_PARTITION), 3);
	ck_assert_uint_eq(count_of(r, EVENT_REGISTERED), 1);
	rig_free(r);
}

/* Keeps changing what the node says until it was asked `rounds` times. */
static void keep_moving(struct rig *r, size_t rounds)
{
	for (size_t i = 0; i < rounds; i++) {
		r->says.high_watermark++;
		r->says.image++;
		rig_say(r);
		rig_await_asked(r, KAPI_DESCRIBE_QUORUM, 1);
	}
}

static void check_gaps(const struct rig *r, enum event_kind kind)
{
	for (size_t i = 1; i < count_of(r, kind); i++)
		ck_assert_int_ge(nth_of(r, kind, i)->at_ns -
					 nth_of(r, kind, i - 1)->at_ns,
				 250 * NS_PER_MS);
}

TEST(offsets_are_reported_at_most_four_times_a_second)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, knows_partitions);
	keep_moving(r, 40); /* 0.8 s */
	rig_read(r);
	ck_assert_uint_ge(count_of(r, EVENT_CLAIM), 2);
	ck_assert_uint_ge(count_of(r, EVENT_METADATA), 2);
	check_gaps(r, EVENT_CLAIM);
	check_gaps(r, EVENT_METADATA);
	rig_free(r);
}

/* In the first round that sees it, long before an offset would be due. */
TEST(a_new_epoch_is_reported_at_once)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, claims);
	r->says.epoch = 5;
	rig_say(r);
	rig_await_asked(r, KAPI_FETCH, 2);
	rig_read(r);
	ck_assert_int_eq(nth_of(r, EVENT_CLAIM, 1)->epoch, 5);
	rig_free(r);
}

TEST(partitions_on_several_pages_are_all_reported)
{
	struct fake_words says = leading;
	struct rig *r;

	says.page = 1;
	r = rig_new(&says);
	rig_await(r, knows_partitions);
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_PARTITION), 3);
	rig_free(r);
}

TEST(a_partition_is_reported_with_leader_isr_and_elr)
{
	struct rig *r = rig_new(&leading);
	const struct event *ev;

	rig_await(r, knows_partitions);
	rig_read(r);
	ev = nth_of(r, EVENT_PARTITION, 2);
	ck_assert_str_eq(ev->topic, "b");
	ck_assert_int_eq(ev->leader, -1);
	ck_assert_int_eq(ev->epoch, 7);
	ck_assert_uint_eq(ev->replicas.len, 3);
	ck_assert_uint_eq(ev->isr.len, 0);
	ck_assert_uint_eq(ev->elr.len, 2);
	rig_free(r);
}

static bool isr_shrank(const struct node_view *n)
{
	return n->partitions.len == 3 && n->partitions.at[1]->isr.len == 1;
}

TEST(a_shrunken_isr_is_reported_alone)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, knows_partitions);
	r->says.partition[1].n_isr = 1;
	r->says.image++;
	rig_say(r);
	rig_await(r, isr_shrank);
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_PARTITION), 4);
	ck_assert_int_eq(nth_of(r, EVENT_PARTITION, 3)->partition, 1);
	rig_free(r);
}

/* Known by its bytes; the one behind it is news all the same. */
TEST(unchanged_partitions_are_not_reported_again)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, knows_partitions);
	rig_next_image(r);
	r->says.partition[1].n_isr = 1;
	r->says.image++;
	rig_say(r);
	rig_await(r, isr_shrank);
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_PARTITION), 4);
	rig_free(r);
}

TEST(a_deleted_partition_is_reported_without_replicas)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, knows_partitions);
	r->says.n_partitions = 2;
	rig_next_image(r);
	rig_read(r);
	ck_assert_str_eq(nth_of(r, EVENT_PARTITION, 3)->topic, "b");
	ck_assert_uint_eq(nth_of(r, EVENT_PARTITION, 3)->replicas.len, 0);
	rig_free(r);
}

TEST(partitions_are_not_asked_for_while_the_image_stands_still)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, knows_partitions);
	rig_await_asked(r, KAPI_API_VERSIONS, 10);
	ck_assert_uint_eq(fake_node_count(r->node, KAPI_DESCRIBE_TOPIC_PARTITIONS), 1);
	rig_read(r);
	rig_free(r);
}

TEST(the_image_is_reported_before_its_contents)
{

	struct rig *r = rig_new(&leading);
	const struct event *partition;

	rig_await(r, knows_partitions);
	(void)usleep(
		300000); /* TELL_EVERY_NS is over: a moving image might be reported at once */
	r->says.partition[1].n_isr = 1;
	r->says.image++;
	rig_say(r);
	rig_await(r, isr_shrank);
	rig_read(r);
	partition = nth_of(r, EVENT_PARTITION, 3);
	ck_assert_int_eq(nth_of(r, EVENT_METADATA, 1)->offset, 100);
	ck_assert(nth_of(r, EVENT_METADATA, 1) < partition); /* both in the timeline */
	/* Together: else this broker would be trusted before it has reported. */
	ck_assert_int_eq(nth_of(r, EVENT_METADATA, 1)->at_ns, partition->at_ns);
	rig_free(r);
}

static bool has_none_fenced(const struct node_view *n)
{
	return n->unfenced.len == 3;
}

static bool has_fenced(const struct node_view *n)
{
	return n->fenced.len == 1;
}

TEST(a_fenced_broker_is_reported)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, has_none_fenced);
	r->says.n_fenced = 1;
	rig_say(r);
	rig_await(r, has_fenced);
	rig_read(r);
	ck_assert_int_eq(nth_of(r, EVENT_REGISTERED, 1)->fenced.id[0], 3);
	ck_assert_uint_eq(nth_of(r, EVENT_REGISTERED, 1)->ids.len, 2);
	rig_free(r);
}

static bool knows_all(const struct node_view *n)
{
	return knows_partitions(n) && has_none_fenced(n) && claims(n) &&
	       n->reported_leader == 1;
}

TEST(a_snapshot_reports_everything_again)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, knows_all);
	observer_snapshot(r->observer);
	rig_await_asked(r, KAPI_API_VERSIONS, 4); /* one may have been on its way */
	rig_await_asked(r, KAPI_FETCH, 3);
	rig_await_asked(r, KAPI_DESCRIBE_CLUSTER, 3);
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_REACH), 4);
	ck_assert_uint_eq(count_of(r, EVENT_CLAIM), 2);
	ck_assert_uint_eq(count_of(r, EVENT_BELIEF), 2);
	ck_assert_uint_eq(count_of(r, EVENT_METADATA), 2);
	ck_assert_uint_eq(count_of(r, EVENT_PARTITION), 6);
	ck_assert_uint_eq(count_of(r, EVENT_REGISTERED), 2);
	rig_free(r);
}

TEST(an_answer_that_makes_no_sense_is_no_answer)
{
	struct rig *r = rig_new(&leading);

	rig_await(r, claims);
	rig_await(r, knows_partitions);
	r->says.mood = FAKE_BABBLES;
	rig_say(r);
	rig_await(r, is_down);
	rig_read(r);
	ck_assert_msg(strncmp(why_down(r, SIDE_BROKER), "garbage: ", 9) == 0, "%s",
		      why_down(r, SIDE_BROKER));
	rig_free(r);
}

static bool is_paused(const struct node_view *n)
{
	return n->process == PROCESS_PAUSED;
}

TEST(engine_events_are_in_the_view)
{
	struct rig *r = rig_new(&leading);
	struct event ev = EVENT(ENGINE, 5);

	ev.node = 1;
	ev.name = xstrdup("pause");
	observer_apply(r->observer, &ev);
	rig_await(r, is_paused);
	rig_read(r);
	event_release(&ev);
	rig_free(r);
}

#define STALL_NS (1500 * NS_PER_MS)

static bool is_long_gap(const struct event *ev, UNUSED const void *arg)
{
	return ev->kind == EVENT_GAP && ev->late_ns >= STALL_NS / 2;
}

/* Stops this whole process, from outside. */
static void stall(void)
{
	pid_t me = getpid(), waker = fork();

	if (waker == 0) {
		(void)kill(me, SIGSTOP);
		(void)usleep(STALL_NS / NS_PER_US);
		(void)kill(me, SIGCONT);
		_exit(0);
	}
	(void)waitpid(waker, NULL, 0);
}

/* It stops its process. */
SUITE(.timeout = 30, .tags = "dies");

TEST(our_own_stall_is_a_gap_and_no_burst_of_polls_follows)
{
	/* While answers are awaited, a gap counts from their time limit. */
	struct rig *r = rig_within(&leading, 200 * NS_PER_MS);
	size_t before, rounds;
	int64_t began, running;

	rig_await(r, claims);
	began = clock_now(&r->clock);
	before = fake_node_count(r->node, KAPI_DESCRIBE_QUORUM);
	stall();
	(void)usleep(300000); /* time for a burst, if there is one */
	rig_await_asked(r, KAPI_DESCRIBE_QUORUM, 3);
	rounds = fake_node_count(r->node, KAPI_DESCRIBE_QUORUM) - before;
	running = clock_now(&r->clock) - began - STALL_NS;
	/* Making up for the stall would add 75; stopping late, a few. */
	ck_assert_int_lt((int64_t)rounds, running / EVERY_NS + 35);
	ck_assert(kit_wait_event(&r->kit, is_long_gap, NULL, NULL));
	rig_read(r);
	rig_free(r);
}

/* It has only Metadata and ApiVersions, and its features stay in epoch 0. With an id it has just started. */
static bool reply_as_old_broker(struct strbuf *b, int32_t id, int api,
				UNUSED struct wire_reader *r)
{
	static const uint8_t versions[] = {0,  0, 3, 0, 3, 0, 0, 0, 11, 0, 0,
					   18, 0, 0, 0, 3, 0, 0, 0, 0,  0, 1,
					   1,  8, 0, 0, 0, 0, 0, 0, 0,  0};
	static const uint8_t blank[] = {0, 0, 0, 0, 1, 0, 255, 255, 255, 255, 1, 0};

	if (api == KAPI_API_VERSIONS)
		strbuf_add(b, versions, sizeof(versions));
	else if (id)
		strbuf_add(b, blank, sizeof(blank));
	return b->len > 0;
}

SUITE(.timeout = 30);

TEST(a_broker_outside_kraft_is_read_each_round_and_its_start_deletes_nothing)
{
	struct fake_words says = leading;
	struct rig *r;

	says.own_reply = reply_as_old_broker;
	r = rig_new(&says);
	rig_await_asked(r, KAPI_METADATA, 4);
	r->says.partition[0].n_isr = 2;
	rig_say(r);
	rig_await_asked(r, KAPI_METADATA, 4);
	r->says.id = 1;
	rig_say(r);
	rig_await_asked(r, KAPI_METADATA, 4);
	rig_read(r);
	ck_assert_uint_eq(count_of(r, EVENT_PARTITION), 2 + 1);
	ck_assert_uint_eq(count_of(r, EVENT_TOPIC), 1);
	rig_free(r);
}
