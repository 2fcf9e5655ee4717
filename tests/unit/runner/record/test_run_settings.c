/* The settings of a run follow its actions. `configure` and `heal` run on a fake cluster. */
#include "base/mem.h"
#include "fake_admin.h"
#include "fault_world.h"
#include "runner/record/event_json.h"
#include "runner/record/reader.h"
#include "runner/record/upgrade.h"
#include "runner/record/writer.h"
#include "unit.h"

static struct run recorded;

static void setup(void)
{
	struct plan *plan = &recorded.header.plan;
	struct node *n = topology_add(&recorded.header.topology);

	topic_set_up();
	GROW(plan->topics, plan->n_topics)->name = xstrdup("payments");
	n->id = 1;
	n->roles = ROLE_BROKER;
	recorded.header.topology.image = xstrdup("apache/kafka:3.9.1");
	effective_settings_add(&recorded.settings,
			       (struct setting_change){.node = 1,
						       .roles = ROLE_BROKER,
						       .id = SETTING_MIN_ISR,
						       .from_ns = AT_START,
						       .to = {2, SOURCE_COMPOSE}});
}

static void teardown(void)
{
	run_close(&recorded);
	topic_tear_down();
}

static void add_step(const char *kind, enum step step, const char *text, int64_t at_ns)
{
	struct event ev = EVENT(ACTION, at_ns);

	ev.name = xstrdup(kind);
	ev.step = step;
	ev.text = xstrdup(text);
	ev.node = 1;
	*timeline_add(&recorded.timeline) = ev;
	run_upgrade(&recorded);
}

/* The events that the actions emitted so far, all at one time. */
static void take_events(int64_t at_ns)
{
	for (size_t i = 0; i < world_told.len; i++) {
		struct event *ev = timeline_add(&recorded.timeline);

		event_copy(ev, &world_told.at[i]);
		ev->at_ns = at_ns;
	}
	timeline_release(&world_told);
}

static void check_topic(enum setting_id id, int64_t at_ns, int64_t value,
			enum setting_source source)
{
	struct setting_value v = topic_setting_at(&recorded.settings, "payments", id,
						  at_ns);

	ck_assert_int_eq(v.value, value);
	ck_assert_int_eq(v.source, source);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(configure_counts_until_it_is_healed)
{
	ck_assert_int_eq(configure("min.insync.replicas", "3"), 0);
	take_events(10);
	ck_assert_int_eq(configure("unclean.leader.election.enable", "true"), 0);
	take_events(20);
	ck_assert_int_eq(run("heal", NULL), 0);
	take_events(30);
	run_find_settings(&recorded);
	check_topic(SETTING_MIN_ISR, 9, 2, SOURCE_COMPOSE);
	check_topic(SETTING_MIN_ISR, 10, 3, SOURCE_ACTION);
	check_topic(SETTING_UNCLEAN_ELECTION, 19, 0, SOURCE_UNKNOWN);
	check_topic(SETTING_UNCLEAN_ELECTION, 29, 1, SOURCE_ACTION);
	check_topic(SETTING_MIN_ISR, 30, 2, SOURCE_COMPOSE);
	check_topic(SETTING_UNCLEAN_ELECTION, 30, 0, SOURCE_UNKNOWN);
}

TEST(a_revert_restores_the_value_that_it_names)
{
	add_step("configure", STEP_EFFECTIVE,
		 "topic payments; a is 1 already; min.insync.replicas 3, was 1", 10);
	add_step("configure", STEP_UNDONE,
		 "topic payments: min.insync.replicas 1 again, was 3", 20);
	run_find_settings(&recorded);
	check_topic(SETTING_MIN_ISR, 19, 3, SOURCE_ACTION);
	check_topic(SETTING_MIN_ISR, 20, 1, SOURCE_ACTION);
}

TEST(after_a_failed_configure_the_value_is_unknown)
{
	add_step("configure", STEP_FAILED, "no answer", 10);
	run_find_settings(&recorded);
	check_topic(SETTING_MIN_ISR, 10, 0, SOURCE_UNKNOWN);
}

TEST(a_restart_changes_version_and_settings_of_its_node)
{
	const struct effective_settings *s = &recorded.settings;

	add_step(
		"restart", STEP_EFFECTIVE,
		"exited, running again 0.59 s later, with image apache/kafka:4.3.1, with "
		"replica.lag.time.max.ms=5000, with a=b, with min.insync.replicas=3, with "
		"another address",
		10);
	run_find_settings(&recorded);
	ck_assert_int_eq(cluster_setting_at(s, SETTING_VERSION, 9).value, 309);
	ck_assert_int_eq(cluster_setting_at(s, SETTING_VERSION, 10).value, 403);
	ck_assert_int_eq(node_setting_at(s, 1, SETTING_REPLICA_LAG, 10).value,
			 5 * NS_PER_S);
	check_topic(SETTING_MIN_ISR, 9, 2, SOURCE_COMPOSE);
	check_topic(SETTING_MIN_ISR, 10, 0, SOURCE_UNKNOWN);
}

TEST(a_value_that_an_earlier_version_cut_is_unknown)
{
	static const char end[] = ", with broker.session.timeout.ms=180";
	char *text = xasprintf("%-*s%s", 199 - (int)strlen(end), "exited", end);

	add_step("restart", STEP_EFFECTIVE, text, 10);
	free(text);
	run_find_settings(&recorded);
	ck_assert_int_eq(
		node_setting_at(&recorded.settings, 1, SETTING_SESSION_TIMEOUT, 10)
			.source,
		SOURCE_UNKNOWN);
}

TEST(the_members_of_a_stored_event_count_and_not_its_text)
{
	struct event ev = EVENT(ACTION, 10);
	struct err unread = {0};
	char *line;

	ev.name = xstrdup("restart");
	ev.step = STEP_EFFECTIVE;
	ev.node = 1;
	ev.text = xstrdup("exited, with broker.session.timeout.ms=180");
	ev.effect.flags = EFFECT_IS_RECORDED;
	effect_add_setting(&ev.effect, NULL, "broker.session.timeout.ms", "18000");
	line = event_to_json(&ev);
	ck_assert_int_eq(event_from_json(timeline_add(&recorded.timeline), line,
					 strlen(line), &unread),
			 EVENT_LINE_OK);
	free(line);
	event_release(&ev);
	run_upgrade(&recorded);
	run_find_settings(&recorded);
	ck_assert_int_eq(
		node_setting_at(&recorded.settings, 1, SETTING_SESSION_TIMEOUT, 10).value,
		18 * NS_PER_S);
}
