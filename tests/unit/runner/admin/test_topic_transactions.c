/* Whether a topic is written in transactions, by what one of its brokers remembers. */
#include "admin_kit.h"
#include "kafka/protocol/wire.h"
#include "runner/admin/topic_transactions.h"
#include "unit.h"

static const struct remembered_producer {
	int32_t coordinator_epoch;
	int64_t open_offset;
	bool is_transactional;
} producers[] = {{-1, -1, false}, {-1, 0, true}, {0, -1, true}};
static const struct remembered_producer *remembered;

/* `p` NULL: the broker has no replica. */
static void put_partition_producers(struct strbuf *b, int32_t partition,
				    const struct remembered_producer *p)
{
	wire_put_i32(b, partition);
	wire_put_i16(b, p ? KERR_NONE : KERR_NOT_LEADER_OR_FOLLOWER);
	wire_put_str(b, NULL);
	wire_put_count(b, p ? 1 : 0);
	if (p) {
		wire_put_i64(b, 1000);
		wire_put_i32(b, 0);
		wire_put_i32(b, 7);
		wire_put_i64(b, 1);
		wire_put_i32(b, p->coordinator_epoch);
		wire_put_i64(b, p->open_offset);
		wire_put_no_tags(b);
	}
	wire_put_no_tags(b);
}

static bool reply_with_producers(struct strbuf *b, int api,
				 const struct remembered_producer *p)
{
	if (api != KAPI_DESCRIBE_PRODUCERS)
		return false;
	wire_put_i32(b, 0);
	wire_put_count(b, 1);
	wire_put_str(b, "t");
	wire_put_count(b, 2);
	put_partition_producers(b, 0, NULL);
	put_partition_producers(b, 1, p);
	wire_put_no_tags(b);
	wire_put_no_tags(b);
	return true;
}

static bool reply_without_replica(struct strbuf *b, int api)
{
	return reply_with_producers(b, api, NULL);
}

static bool reply_with_replica(struct strbuf *b, int api)
{
	return reply_with_producers(b, api, remembered);
}

SUITE(.timeout = 60);

LOOP_TEST(an_open_or_ended_transaction_counts_and_an_idempotent_producer_does_not,
	  ARRAY_LEN(producers))
{
	struct admin_kit *kit = admin_kit_begin(2, 2, 1);
	struct err e = {0};
	bool has = !producers[_i].is_transactional;

	remembered = &producers[_i];
	for (int32_t id = 1; id <= 2; id++) {
		struct says *s = admin_kit_says(kit, id, SIDE_BROKER);

		s->replicas = "2";
		s->own_reply = id == 2 ? reply_with_replica : reply_without_replica;
	}
	ck_assert_msg(admin_topic_has_transactions(admin_kit_cluster(kit), "t",
						   20 * NS_PER_S, &has, &e) == 0,
		      "%s", e.msg);
	ck_assert_int_eq(has, producers[_i].is_transactional);
	admin_kit_end(kit);
}
