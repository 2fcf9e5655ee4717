/* expire-sessions on a service whose member cannot be removed, so that its session has to run out. */
#include "base/mem.h"
#include "fake_admin.h"
#include "fault_world.h"
#include "model/run/watched.h"
#include "unit.h"

static char reader_name[] = "billing", reader_topic[] = "orders";
static const struct plan reader_plan = {.capture = true};
static atomic_int next_action;
static int64_t now_ns, expiry_ns, interrupt_ns;
static bool was_paused;

static enum process_state reader_state(void)
{
	return state(topology_any_by_name(ctx.topology, reader_name)->id);
}

static void reader_copy_view(UNUSED void *arg, struct view *out)
{
	struct partition_offset commit = {};
	struct event group = EVENT(GROUP, 0), offsets = EVENT(OFFSETS, 0);

	view_init(out, ctx.topology);
	group.name = offsets.name = reader_name;
	group.member = now_ns < expiry_ns;
	watched_apply(&out->watched, &group);
	offsets.topic = reader_topic;
	offsets.offsets = &commit;
	offsets.n_offsets = 1;
	for (commit.offset = 1; commit.offset <= 2; commit.offset++)
		watched_apply(&out->watched, &offsets);
}

static struct live_traffic reader_copy_traffic(UNUSED void *arg)
{
	struct live_traffic t = {};
	struct live_client *c = GROW(t.clients, t.n_clients);

	*c = (struct live_client){.service = xstrdup(reader_name)};
	text_list_add(&c->groups, reader_name);
	return t;
}

static void reader_sleep(int64_t until_ns)
{
	now_ns = until_ns;
	was_paused |= reader_state() == PROCESS_PAUSED;
	atomic_store(&cancel, now_ns >= interrupt_ns);
}

static void reader_set_up(void)
{
	fault_set_up_on(fake_cluster_with_services(
		1, (const char *const[]){reader_name, nullptr}));
	fake_admin_init(&kafka, ctx.cluster);
	expiry_ns = interrupt_ns = INT64_MAX;
	the_clock.fake_now_ns = &now_ns;
	the_clock.fake_sleep = reader_sleep;
	ctx.plan = &reader_plan;
	ctx.next_action = &next_action;
	ctx.copy_view = reader_copy_view;
	ctx.copy_traffic = reader_copy_traffic;
}

static void reader_tear_down(void)
{
	ck_assert(was_paused);
	ck_assert_int_eq(reader_state(), PROCESS_RUNNING);
	fake_admin_release(&kafka);
	fault_tear_down();
}

SUITE(.setup = reader_set_up, .teardown = reader_tear_down);

TEST(a_reader_resumes_when_its_session_has_expired)
{
	expiry_ns = 10 * NS_PER_S;
	ck_assert_msg(run("expire-sessions", nullptr) == 0, "%s", why.msg);
	ck_assert_int_ge(now_ns, expiry_ns);
}

TEST(without_an_expired_session_it_has_no_effect)
{
	ck_assert_int_eq(run("expire-sessions", nullptr), -1);
	ck_assert_int_eq(why.code, CODE_NO_EFFECT);
	ck_assert_str_eq(why.msg, "no effect: no session of group billing has expired");
}

TEST(after_ctrl_c_the_journal_resumes_the_reader)
{
	interrupt_ns = 5 * NS_PER_S;
	ck_assert_int_eq(run("expire-sessions", nullptr), -1);
	ck_assert_int_eq(why.code, CODE_INTERRUPTED);
	why = (struct err){};
	ck_assert_int_eq(heal(ctx.cluster, journal, nullptr, nullptr, nullptr, &why), 0);
}
