/* Dead members leave their group, whatever its protocol. */
#include "admin_kit.h"
#include "kafka/protocol/wire.h"
#include "runner/admin/group_eviction.h"
#include "unit.h"

/* Each letter is a field: see put_fields(). The member "m" has the client id "c". */
static const struct protocol {
	enum kapi describe, leave;
	/* the group between its name and its members, and the answer to leaving after its error */
	const char *group, *member, *left;
	/* the request to leave, in hex */
	const char *request;
} protocols[] = {
	{KAPI_DESCRIBE_GROUPS, KAPI_LEAVE_GROUP, "tt", "mi ct --", "-",
	 "026702026d000000"},
	{KAPI_CONSUMER_GROUP_DESCRIBE, KAPI_LEAVE_GROUP, "44 t", "min4 ct -n -. -.", "-",
	 "026702026d000000"},
	{KAPI_STREAMS_GROUP_DESCRIBE, KAPI_STREAMS_GROUP_HEARTBEAT, "44 x",
	 "m4in ct 4t x --- ---. ---. .", "nm 4444 nnnn 4n",
	 "0267026dffffffff000000000000ffffffffff00000000ff0000000000"},
	{KAPI_SHARE_GROUP_DESCRIBE, KAPI_SHARE_GROUP_HEARTBEAT, "44 t", "mn4 ct - -.",
	 "nm 44 x", "0267026dffffffff000000"},
};
constexpr size_t OF_STREAMS = 2;

static struct {
	/* of the group; nullptr: there is no group */
	const struct protocol *protocol;
	const char *instance;
	/* how many of the protocols the broker knows */
	size_t known;
	/* of the descriptions in the other newer protocols, and of leaving */
	int16_t other_error, leave_error;
} broker;
static struct admin_kit *kit;

static void put_fields(struct strbuf *b, const char *letters)
{
	for (; *letters; letters++)
		switch (*letters) {
		case ' ': break;
		case '-': wire_put_count(b, 0); break;
		case '.': wire_put_no_tags(b); break;
		case '4': wire_put_i32(b, 0); break;
		case 'i': wire_put_str(b, broker.instance); break;
		case 'n': wire_put_str(b, nullptr); break;
		case 'x': wire_put_i8(b, -1); break;
		default: wire_put_str(b, (char[]){*letters, '\0'});
		}
}

static void put_versions(struct strbuf *b)
{
	wire_put_i16(b, KERR_NONE);
	wire_put_count(b, 2 * broker.known);
	for (size_t i = 0; i < 2 * broker.known; i++) {
		const struct protocol *p = &protocols[i / 2];

		wire_put_i16(b, (int16_t)(i % 2 ? p->leave : p->describe));
		wire_put_i16(b, 0);
		wire_put_i16(b, 20);
		wire_put_no_tags(b);
	}
	put_fields(b, "4.");
}

static void put_description(struct strbuf *b, const struct protocol *p)
{
	bool is_found = p == broker.protocol, is_classic = p == protocols;

	wire_put_count(b, 1);
	wire_put_i16(b, is_found || is_classic ? KERR_NONE : broker.other_error);
	put_fields(b, is_classic ? "g" : "ng");
	wire_put_str(b, is_classic && !is_found ? "Dead" : "");
	put_fields(b, p->group);
	wire_put_count(b, is_found);
	if (is_found) {
		put_fields(b, p->member);
		wire_put_no_tags(b);
	}
	put_fields(b, "4..");
}

static bool reply(struct strbuf *b, int api)
{
	put_fields(b, "4");
	for (size_t i = 0; i < ARRAY_LEN(protocols); i++)
		if (api == (int)protocols[i].describe) {
			put_description(b, &protocols[i]);
			return true;
		}
	wire_put_i16(b, broker.leave_error);
	put_fields(b, broker.protocol->left);
	wire_put_no_tags(b);
	return true;
}

static void begin(void)
{
	broker = (typeof(broker)){.known = ARRAY_LEN(protocols),
				  .other_error = KERR_GROUP_ID_NOT_FOUND};
	kit = admin_kit_begin(1, 1, 1);
	admin_kit_says(kit, 1, SIDE_BROKER)->own_versions = put_versions;
	admin_kit_says(kit, 1, SIDE_BROKER)->own_reply = reply;
}

static void end(void)
{
	admin_kit_end(kit);
}

static struct group_eviction evict(int64_t timeout_ns)
{
	static char client_id[] = "c", *client_ids[] = {client_id};
	struct group_eviction g = {.group = "g", .client_ids = {client_ids, 1}};

	admin_evict_members(admin_kit_cluster(kit), nullptr, &g, 1, timeout_ns);
	return g;
}

SUITE(.setup = begin, .teardown = end, .timeout = 60);

LOOP_TEST(a_member_leaves_by_the_request_of_its_protocol, ARRAY_LEN(protocols))
{
	struct group_eviction g;

	broker.protocol = &protocols[_i];
	g = evict(20 * NS_PER_S);
	ck_assert(g.is_done);
	ck_assert_uint_eq(g.removed, 1);
	ck_assert_uint_eq(admin_kit_asked(kit, 1, SIDE_BROKER, broker.protocol->leave),
			  1);
	ck_assert_str_eq(admin_kit_request(kit, 1, SIDE_BROKER),
			 broker.protocol->request);
}

TEST(a_refusal_is_no_success)
{
	struct group_eviction g;

	broker.protocol = &protocols[OF_STREAMS];
	broker.leave_error = KERR_GROUP_AUTHORIZATION_FAILED;
	g = evict(NS_PER_S);
	ck_assert(!g.is_done);
	ck_assert_uint_eq(g.removed, 0);
}

TEST(a_coordinator_that_moves_between_two_questions_has_not_answered)
{
	broker.other_error = KERR_NOT_COORDINATOR;
	ck_assert(!evict(NS_PER_S).is_done);
}

LOOP_TEST(no_group_needs_no_eviction_whatever_protocols_the_broker_knows,
	  ARRAY_LEN(protocols))
{
	broker.known = (size_t)_i + 1;
	ck_assert(evict(20 * NS_PER_S).is_done);
	broker.other_error = KERR_UNSUPPORTED_VERSION;
	ck_assert(evict(20 * NS_PER_S).is_done);
}

LOOP_TEST(a_static_member_is_seen, OF_STREAMS + 1)
{
	broker.protocol = &protocols[_i];
	broker.instance = "one";
	ck_assert(admin_group_may_be_static(admin_kit_cluster(kit), nullptr, "g"));
	broker.instance = nullptr;
	ck_assert(!admin_group_may_be_static(admin_kit_cluster(kit), nullptr, "g"));
}
