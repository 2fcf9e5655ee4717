/* Replicas of a partition held against each other: nodes that tell where they are, and segments made by
 * hand. */
#include "admin_kit.h"
#include "base/mem.h"
#include "batch_kit.h"
#include "runner/admin/replicas.h"
#include "unit.h"

enum { MAX_EMITTED = 16 };

static struct admin_kit *kit;
static struct err why;
static struct strbuf logs[4]; /* by node id */
static struct event emitted[MAX_EMITTED];
static size_t n_emitted;
static bool must_stop;

static bool read_log(UNUSED void *arg, const struct node *node, const char *dir,
		     node_file_fn *file, node_bytes_fn *bytes, void *to)
{
	if (strcmp(dir, "/data/t-0") != 0)
		return false;
	if (file(to, "t-0/00000000000000000000.log"))
		(void)bytes(to, logs[node->id].buf, logs[node->id].len);
	return true;
}

static void set_up(void)
{
	kit = admin_kit_begin(3, 3, 3);
	why = (struct err){0};
	n_emitted = 0;
	must_stop = false;
	fake_cluster_on_read(admin_kit_fake(kit), read_log, NULL);
	for (int32_t id = 1; id <= 3; id++) {
		*admin_kit_says(kit, id, SIDE_BROKER) = (struct says){.freshness = 10,
								      .value = "2",
								      .source = 1,
								      .replicas = "312",
								      .isr = "123",
								      .dir = "/data",
								      .log_end = 5};
		logs[id] = (struct strbuf)STRBUF_INIT;
		batch_kit_add(&logs[id], 0, 3, 0, "abc");
		batch_kit_add(&logs[id], 3, 2, 0, "de");
	}
}

static void tear_down(void)
{
	admin_kit_end(kit);
	for (size_t i = 0; i < n_emitted; i++)
		event_release(&emitted[i]);
	for (size_t i = 0; i < ARRAY_LEN(logs); i++)
		strbuf_release(&logs[i]);
}

static bool stop(UNUSED void *arg)
{
	return must_stop;
}

static void publish_event(UNUSED void *arg, const struct event *ev)
{
	ck_assert_uint_lt(n_emitted, MAX_EMITTED);
	event_copy(&emitted[n_emitted++], ev);
}

static int compare(void)
{
	static const char *const topics[] = {"t"};
	struct replicas_job job = {.topics = topics,
				   .n_topics = 1,
				   .timeout_ns = 60 * NS_PER_S,
				   .stop = stop,
				   .publish = publish_event};

	return replicas_compare(admin_kit_cluster(kit), &job, &why);
}

/* Of t/0; t/1 is on no disk. */
static const struct event *of(int32_t node)
{
	for (size_t i = 0; i < n_emitted; i++)
		if (emitted[i].node == node && emitted[i].partition == 0)
			return &emitted[i];
	ck_abort_msg("nothing was told of node %d", node);
	return NULL;
}

SUITE(.setup = set_up, .teardown = tear_down, .timeout = 60);

TEST(identical_replicas_are_reported_as_such)
{
	ck_assert_msg(compare() == 0, "%s", why.msg);
	ck_assert_uint_eq(n_emitted, 6); /* t/0 and t/1 */
	for (int32_t id = 1; id <= 3; id++) {
		const struct event *ev = of(id);

		ck_assert_int_eq(ev->kind, EVENT_REPLICA);
		ck_assert_str_eq(ev->topic, "t");
		ck_assert(ev->complete && ev->up);
		ck_assert_int_eq(ev->leader, id == 1 ? -1 : 1); /* against the leader's */
		ck_assert_int_eq(ev->read, 5);
		ck_assert_int_eq(ev->high_watermark, 5);
		ck_assert_int_eq(ev->end_offset, 5);
		ck_assert_int_eq(ev->offset, -1);
	}
}

TEST(a_partition_with_an_unknown_end_is_not_compared)
{
	ck_assert_int_eq(compare(), 0);
	for (size_t i = 0; i < n_emitted; i++)
		if (emitted[i].partition == 1) {
			ck_assert(!emitted[i].complete);
			ck_assert_str_eq(emitted[i].text,
					 "no leader reported the high watermark");
		}
}

TEST(a_differing_replica_is_reported_with_its_offset)
{
	strbuf_clear(&logs[3]);
	batch_kit_add(&logs[3], 0, 3, 0, "abc");
	batch_kit_add(&logs[3], 3, 2, 0, "dX");
	ck_assert_int_eq(compare(), 0);
	ck_assert(of(1)->up && of(2)->up);
	ck_assert(of(3)->complete && !of(3)->up);
	ck_assert_int_eq(of(3)->offset, 3);
	ck_assert_int_eq(of(3)->leader, 1);
}

/* The leader's own log may be the bad one: then the next is what the others are held against. */
TEST(a_broken_log_is_not_the_reference)
{
	logs[1].buf[61 + 3 + 61] ^= 1;
	ck_assert_int_eq(compare(), 0);
	ck_assert(!of(1)->up && of(1)->complete);
	ck_assert_int_eq(of(1)->offset, 3);
	ck_assert_int_eq(of(1)->leader, -1);
	ck_assert(of(3)->up);
	ck_assert_int_eq(of(3)->leader, -1); /* in the order of the replicas */
	ck_assert(of(2)->up);
	ck_assert_int_eq(of(2)->leader, 3);
}

TEST(a_silent_node_is_not_compared_and_the_others_are)
{
	admin_kit_says(kit, 2, SIDE_BROKER)->silent = true;
	ck_assert_int_eq(compare(), 0);
	ck_assert(!of(2)->complete);
	ck_assert_ptr_nonnull(of(2)->text);
	ck_assert(of(1)->up && of(3)->up);
}

TEST(a_compacted_topic_is_not_compared)
{
	for (int32_t id = 1; id <= 3; id++)
		admin_kit_says(kit, id, SIDE_BROKER)->policy = "compact,delete";
	ck_assert_int_eq(compare(), 0);
	for (int32_t id = 1; id <= 3; id++) {
		ck_assert(!of(id)->complete);
		ck_assert_str_eq(of(id)->text,
				 "the topic is compacted, by each replica for itself");
	}
}

TEST(offsets_deleted_on_one_replica_are_not_compared)
{
	admin_kit_says(kit, 2, SIDE_BROKER)->log_begin = 3;
	strbuf_drop_front(&logs[2], 64);
	logs[1].buf[62] ^= 1; /* in the batch that is gone on node 2 */
	ck_assert_int_eq(compare(), 0);
	for (int32_t id = 1; id <= 3; id++) {
		ck_assert(of(id)->up);
		ck_assert_int_eq(of(id)->begin_offset, 3);
		ck_assert_int_eq(of(id)->read, 2);
	}
}

TEST(it_ends_when_it_must)
{
	must_stop = true;
	ck_assert_int_eq(compare(), 0);
	for (int32_t id = 1; id <= 3; id++) {
		ck_assert(!of(id)->complete);
		ck_assert_str_eq(of(id)->text, "there was no time left for it");
	}
}

TEST(without_a_broker_there_is_nothing_to_compare)
{
	for (int32_t id = 1; id <= 3; id++)
		admin_kit_says(kit, id, SIDE_BROKER)->silent = true;
	ck_assert_int_eq(compare(), -1);
	ck_assert_str_eq(why.msg, "no broker reported the replicas");
	ck_assert_uint_eq(n_emitted, 0);
}
