/* Node 3 is added to and removed from the voters 1 and 2, of which 2 leads. */
#include "admin_kit.h"
#include "kafka/protocol/wire.h"
#include "replies.h"
#include "unit.h"

#include <stdatomic.h>

enum { OLD_DISK = 0xaa, NEW_DISK = 0xbb };
#define DIRECTORY(first) first "000000000000000000000000000000"

static struct admin_kit *kit;
static struct err why;
static struct strbuf proof;
static struct {
	atomic_bool is_static, has_third, is_uncommitted;
	/* The leader's time is the number of DescribeQuorum requests. */
	atomic_int now, new_disk_from, error;
	char request[200];
} quorum;

static void put_one(struct strbuf *b, int32_t id, uint8_t disk, int64_t fetched)
{
	put_replica(b, id, (struct wire_uuid){{quorum.is_static ? 0 : disk}}, 100,
		    fetched, fetched);
}

static void put_members(struct strbuf *b)
{
	int now = ++quorum.now;

	wire_put_count(b, quorum.has_third ? 3 : 2);
	put_one(b, 1, 1, now);
	put_one(b, 2, 2, now);
	if (quorum.has_third)
		put_one(b, 3, OLD_DISK, 0);
	wire_put_count(b, now >= quorum.new_disk_from ? 2 : 1);
	put_one(b, 3, OLD_DISK, 0);
	if (now >= quorum.new_disk_from)
		put_one(b, 3, NEW_DISK, now);
}

static void put_description(struct strbuf *b)
{
	wire_put_i16(b, 0);
	wire_put_str(b, NULL);
	wire_put_count(b, 1);
	wire_put_str(b, "__cluster_metadata");
	wire_put_count(b, 1);
	wire_put_i32(b, 0);
	wire_put_i16(b, 0);
	wire_put_str(b, NULL);
	wire_put_i32(b, 2); /* leader */
	wire_put_i32(b, 5); /* epoch */
	wire_put_i64(b, quorum.is_uncommitted ? 99 : 100);
	put_members(b);
	wire_put_no_tags(b);
	wire_put_no_tags(b);
	wire_put_count(b, 0); /* nodes */
}

static bool reply_as_leader(struct strbuf *b, int api)
{
	if (api == KAPI_DESCRIBE_QUORUM) {
		put_description(b);
	} else {
		(void)snprintf(quorum.request, sizeof(quorum.request), "%s",
			       admin_kit_request(kit, 2, SIDE_CONTROLLER));
		quorum.has_third = api == KAPI_ADD_RAFT_VOTER;
		wire_put_i32(b, 0);
		wire_put_i16(b, (int16_t)quorum.error);
		wire_put_str(b, NULL);
	}
	wire_put_no_tags(b);
	return true;
}

static void set_up(void)
{
	memset(&quorum, 0, sizeof(quorum));
	why = (struct err){0};
	kit = admin_kit_begin(3, 3, 3);
	admin_kit_says(kit, 2, SIDE_CONTROLLER)->own_reply = reply_as_leader;
	admin_kit_says(kit, 3, SIDE_CONTROLLER)->listeners = "CLIENTS://:1, C://:9093";
}

static void tear_down(void)
{
	admin_kit_end(kit);
	strbuf_release(&proof);
}

static int change(enum admin_voter_change how, int seconds)
{
	struct cluster *c = admin_kit_cluster(kit);

	return admin_change_voter(c, how, topology_by_id(cluster_topology(c), 3),
				  seconds * NS_PER_S, &proof, &why);
}

SUITE(.setup = set_up, .teardown = tear_down, .timeout = 60);

LOOP_TEST(a_voter_is_removed_with_the_directory_that_votes, 2)
{
	quorum.has_third = true;
	quorum.error = _i ? KERR_REQUEST_TIMED_OUT : 0;
	ck_assert_msg(change(ADMIN_REMOVE_VOTER, 30) == 0, "%s", why.msg);
	ck_assert(!quorum.has_third);
	ck_assert_str_eq(quorum.request, "0000000003" DIRECTORY("aa") "00");
	ck_assert_str_eq(strbuf_text(&proof),
			 "directory qgAAAAAAAAAAAAAAAAAAAA; voters now 1,2");
}

TEST(the_directory_of_a_replaced_disk_is_not_added)
{
	quorum.new_disk_from = 4;
	ck_assert_msg(change(ADMIN_ADD_VOTER, 30) == 0, "%s", why.msg);
	ck_assert(quorum.has_third);
	/* after cluster id and timeout; the listener is C, kafka3, 9093 */
	ck_assert_str_eq(quorum.request + 10,
			 "00000003" DIRECTORY("bb") "020243076b61666b613323850000");
}

TEST(a_change_that_is_not_committed_has_failed)
{
	quorum.has_third = quorum.is_uncommitted = true;
	quorum.error = KERR_REQUEST_TIMED_OUT;
	ck_assert_int_eq(change(ADMIN_REMOVE_VOTER, 3), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "no majority of the new voters"));
}

LOOP_TEST(voters_that_are_so_already_are_no_effect, 2)
{
	quorum.has_third = _i;
	ck_assert_int_eq(change(_i ? ADMIN_ADD_VOTER : ADMIN_REMOVE_VOTER, 30), -1);
	ck_assert_int_eq(why.code, CODE_NO_EFFECT);
	ck_assert_str_eq(quorum.request, "");
}

TEST(a_static_quorum_gets_no_request)
{
	quorum.has_third = quorum.is_static = true;
	ck_assert_int_eq(change(ADMIN_REMOVE_VOTER, 30), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "the quorum is static"));
	ck_assert_str_eq(quorum.request, "");
}
