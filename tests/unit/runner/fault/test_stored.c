/* Every action on a cluster whose data is the user's, and what is stored with that data afterwards. */
#include "base/word_list.h"
#include "runner/fault/action.h"
#include "runner/fault/stored.h"
#include "torture_kit.h"
#include "unit.h"

/* Each action is in one of these lists. */
static const char refused[] =
	"wipe-disk corrupt power-cut fill-disk read-only fail-log-dir slow-disk";
static const char reverted[] = "configure quota refuse-writes fail-database move";
/* They change for good only what the scenario names. */
static const char by_the_users_word[] =
	"poison elect add-partitions add-voter remove-voter command maintenance";
static const char not_stored[] =
	"stop start kill pause unpause restart rolling-restart crash-loop cpu memory partition loss "
	"lose-responses rate delay reorder-packets duplicate-packets corrupt-packets disconnect connect "
	"stop-engine kill-engine start-engine burst stop-client kill-client pause-client slow-client "
	"start-client scale-group restart-application deploy wait note heal repeat storm";

static struct torture t;
static struct err e;

static void set_up(void)
{
	e = (struct err){0};
	torture_begin(&t);
}
static void tear_down(void)
{
	torture_end(&t);
}

static void give_data_to_user(void)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(cluster_topology(fake_cluster(t.fake)), i));
	     i++)
		fake_cluster_disk(t.fake, n->id,
				  &(struct node_disk){.dir = (char[]){"/data"},
						      .volume = (char[]){"theirs"},
						      .size_bytes = 1 << 30});
}

static const struct action_plan *first_of(const char *kind)
{
	for (size_t i = 0; i < t.plan.n_phases; i++)
		for (size_t k = 0; k < t.plan.phases[i].n_actions; k++)
			if (strcmp(t.plan.phases[i].actions[k].kind, kind) == 0)
				return &t.plan.phases[i].actions[k];
	ck_abort_msg("everything.yaml has no '%s'", kind);
	return NULL;
}

static bool has_stored_fault(void)
{
	char *left = torture_leftovers(&t);
	bool has = strstr(left, "payments/") || strstr(left, "byte_rate") ||
		   strstr(left, "database") || strstr(left, "replicas") ||
		   strstr(left, "ballast") || strstr(left, "read-only");

	free(left);
	return has;
}

static int before_removal(bool keeps_volumes)
{
	struct journal *j = journal_open(t.journal, &e);
	int rc = stored_faults_revert(fake_cluster(t.fake), j, keeps_volumes, NULL, NULL,
				      &e);

	journal_close(j);
	return rc;
}

SUITE(.setup = set_up, .teardown = tear_down, .timeout = 60);

LOOP_TEST(no_action_leaves_a_fault_in_the_users_data, action_count())
{
	const char *name = action_row_at((size_t)_i)->type.name;

	give_data_to_user();
	if (strcmp(name, "replay") == 0) {
		struct action_ctx ctx = {.cluster = fake_cluster(t.fake),
					 .plan = &t.plan};

		ctx.topology = cluster_topology(ctx.cluster);
		ck_assert_int_lt(
			action_find(name)->possible(&ctx, &(struct action_plan){0}, &e),
			0);
		ck_assert_int_eq(e.code, CODE_USERS_DATA);
	} else if (word_list_has(refused, name)) {
		ck_assert(!torture_run_one(&t, first_of(name)));
		ck_assert_ptr_null(strstr(fake_cluster_calls(t.fake), "help"));
		ck_assert_ptr_null(strstr(fake_cluster_calls(t.fake), "kill"));
	} else if (word_list_has(reverted, name)) {
		ck_assert(torture_run_one(&t, first_of(name)));
		ck_assert(has_stored_fault());
		ck_assert_msg(before_removal(false) == 0, "%s", e.msg);
	} else if (word_list_has(not_stored, name)) {
		(void)torture_run_one(&t, first_of(name)); /* `start` has nothing to do */
	} else if (
		!(action_traits(name) &
		  ACTION_PAUSES_APPLICATION)) { /* its steps are `pause` and `unpause` */
		ck_assert_msg(word_list_has(by_the_users_word, name),
			      "what does '%s' do to the user's data?", name);
	}
	ck_assert_msg(!has_stored_fault(), "%s", name);
}

LOOP_TEST(what_cannot_be_reverted_must_name_its_topic, 2)
{
	struct action_ctx ctx = {.cluster = fake_cluster(t.fake), .plan = &t.plan};
	struct action_plan a = {.kind = _i ? (char[]){"elect"} : (char[]){"poison"}};
	const struct action_row *row = action_find(a.kind);

	params_set(&a.params, "type", "unclean", 0);
	ck_assert_int_eq(row->possible(&ctx, &a, &e), 0);
	give_data_to_user();
	ck_assert_int_lt(row->possible(&ctx, &a, &e), 0);
	ck_assert_int_eq(e.code, CODE_USERS_DATA);
	params_set(&a.params, "topic", "payments", 0);
	ck_assert_int_eq(row->possible(&ctx, &a, &e), 0);
	params_release(&a.params);
}

TEST(own_data_is_reverted_only_if_its_volumes_stay)
{
	ck_assert(torture_run_one(&t, first_of("refuse-writes")));
	ck_assert_int_eq(before_removal(false), 0);
	ck_assert(has_stored_fault());
	ck_assert_int_eq(before_removal(true), 0);
	ck_assert(!has_stored_fault());
}

TEST(a_database_that_has_ended_is_started_for_its_repair)
{
	const struct node *db = topology_any_by_name(
		cluster_topology(fake_cluster(t.fake)), "db");

	give_data_to_user();
	ck_assert(torture_run_one(&t, first_of("fail-database")));
	ck_assert_int_eq(cluster_kill(fake_cluster(t.fake), db, "SIGKILL", &e), 0);
	ck_assert_msg(before_removal(false) == 0, "%s", e.msg);
	ck_assert(!has_stored_fault());
}

TEST(a_fault_that_stays_ends_with_the_command_that_repairs_it)
{
	give_data_to_user();
	ck_assert(torture_run_one(&t, first_of("refuse-writes")));
	t.kafka.fail_at = t.kafka.calls;
	ck_assert_int_lt(before_removal(false), 0);
	ck_assert_int_eq(e.code, CODE_FAULT_STORED);
	ck_assert_ptr_nonnull(strstr(
		e.msg, "--entity-name payments --delete-config max.message.bytes"));
}
