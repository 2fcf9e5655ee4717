/* Actions on clients: what they ask of the load, how they are reverted, and what a scenario may not say. */
#include "base/mem.h"
#include "fake_admin.h"
#include "fault_world.h"
#include "unit.h"

static struct plan loads;
static struct {
	struct client_change change;
	char workload[20];
	bool is_so_already, is_refused;
	int calls;
} asked;
static struct {
	struct client_change change;
	int64_t at_ns;
	int calls;
} later;

static int change_clients(void *arg UNUSED, const struct client_change *change,
			  struct strbuf *done, int64_t *at_ns, struct err *e)
{
	asked.change = *change;
	(void)snprintf(asked.workload, sizeof(asked.workload), "%s",
		       change->workload ? change->workload : "all");
	asked.calls++;
	*at_ns = clock_now(&the_clock);
	if (asked.is_refused)
		return err_set(e, CODE_NO_LOAD, "the client does not react");
	if (!asked.is_so_already)
		strbuf_addstr(done, "ledger-1 had payments/2");
	return 0;
}

static int running_members(void *arg UNUSED, const char *workload)
{
	return strcmp(workload, "ledger") == 0 ? 2 : 0;
}

static void undo_at(void *arg UNUSED, const struct deferred_undo *l)
{
	ck_assert_ptr_nonnull(l->clients);
	later.change = *l->clients;
	later.at_ns = l->at_ns;
	later.calls++;
}

static struct workload_plan *add_workload(const char *name, enum workload_kind kind)
{
	struct workload_plan *w = GROW(loads.workloads, loads.n_workloads);

	w->name = xstrdup(name);
	w->kind = kind;
	w->topic = xstrdup("payments");
	w->members = 2;
	return w;
}

static void setup(void)
{
	struct topic_plan *t;

	fault_set_up();
	memset(&asked, 0, sizeof(asked));
	memset(&later, 0, sizeof(later));
	t = GROW(loads.topics, loads.n_topics);
	t->name = xstrdup("payments");
	t->partitions = 3;
	add_workload("ledger", WORKLOAD_CONSUME)->group = xstrdup("g");
	add_workload("reader", WORKLOAD_CONSUME);
	add_workload("checkout", WORKLOAD_PRODUCE);
	add_workload("flood", WORKLOAD_PRODUCE)->records = 1000;
	add_workload("probe", WORKLOAD_REQUEST);
	add_workload("jvm", WORKLOAD_PRODUCE)->client = xstrdup("java");
	ctx.plan = &loads;
	ctx.change_clients = change_clients;
	ctx.running_members = running_members;
	ctx.undo_at = undo_at;
}

static void teardown(void)
{
	fault_tear_down();
	plan_release(&loads);
}

static int act_on(const char *kind, const char *workload, const char *key, int64_t value)
{
	return act(kind, (struct given[]){{"workload", workload, 0},
					  {key, "", value},
					  {NULL, NULL, 0}});
}

SUITE(.setup = setup, .teardown = teardown);

TEST(each_action_asks_for_its_state)
{
	static const struct {
		const char *kind;
		enum client_state want;
	} rows[] = {{"stop-client", CLIENT_STOPPED},
		    {"kill-client", CLIENT_KILLED},
		    {"pause-client", CLIENT_PAUSED},
		    {"start-client", CLIENT_RUNNING}};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		ck_assert_msg(act_on(rows[i].kind, "ledger", "member", 1) == 0, "%s",
			      why.msg);
		ck_assert_str_eq(asked.workload, "ledger");
		ck_assert_int_eq(asked.change.member, 1);
		ck_assert_int_eq(asked.change.want, rows[i].want);
		ck_assert_str_eq(result.text, "ledger-1 had payments/2");
	}
	ck_assert_int_eq(act_on("kill-client", "ledger", NULL, 0), 0);
	ck_assert_int_eq(asked.change.member, ALL_MEMBERS);
	ck_assert_int_eq(later.calls, 0);
	ck_assert_int_eq(act_on("kill-client", "jvm", NULL, 0), 0);
}

TEST(after_its_time_a_client_runs_again)
{
	ck_assert_int_eq(
		act("kill-client", (struct given[]){{"workload", "ledger", 0},
						    {"member", "", 1},
						    {"for", "10s", 10 * NS_PER_S},
						    {NULL, NULL, 0}}),
		0);
	ck_assert_int_eq(later.calls, 1);
	ck_assert_int_eq(later.change.member, 1);
	ck_assert_int_eq(later.change.want, CLIENT_RUNNING);
	ck_assert_int_eq(later.at_ns, result.effective_ns + 10 * NS_PER_S);
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(a_group_gets_its_former_size_back)
{
	ck_assert_int_eq(act("scale-group", (struct given[]){{"workload", "ledger", 0},
							     {"members", "", 3},
							     {"for", "1s", NS_PER_S},
							     {NULL, NULL, 0}}),
			 0);
	ck_assert_int_eq(asked.change.running, 3);
	ck_assert_int_eq(later.change.running, 2);
}

TEST(an_action_without_a_change_has_no_effect)
{
	asked.is_so_already = true;
	ck_assert_int_eq(act_on("start-client", "ledger", NULL, 0), -1);
	ck_assert_str_eq(why.msg,
			 "no effect: the clients of 'ledger' are in this state already");
	asked.is_refused = true;
	ck_assert_int_eq(act_on("kill-client", "ledger", NULL, 0), -1);
	ck_assert_str_eq(why.msg, "the client does not react");
	ctx.change_clients = NULL;
	ck_assert_int_eq(act_on("kill-client", "ledger", NULL, 0), -1);
	ck_assert_str_eq(why.msg, "no effect: there is no load");
}

TEST(heal_starts_clients_again)
{
	ck_assert_int_eq(run_with("heal", "", NULL, NULL, 0), 0);
	ck_assert_str_eq(asked.workload, "all");
	ck_assert_int_eq(asked.change.want, CLIENT_RUNNING);
	ck_assert_str_eq(result.text, "clients running again: ledger-1 had payments/2");
}

TEST(a_scenario_cannot_name_clients_that_are_not_there)
{
	static const struct {
		const char *kind, *workload, *key;
		int64_t value;
		const char *says;
	} rows[] = {
		{"kill-client", "ledgr", NULL, 0,
		 "no workload is called 'ledgr' (did you mean 'ledger'?)"},
		{"kill-client", "ledger", "member", 2,
		 "workload 'ledger' has no client 2; they are numbered from 0 to 1"},
		{"kill-client", "reader", "member", 2,
		 "workload 'reader' has no client 2; they are numbered from 0 to 1"},
		{"pause-client", "checkout", "member", 1,
		 "workload 'checkout' has no client 1; they are numbered from 0 to 0"},
		{"stop-client", "flood", NULL, 0,
		 "workload 'flood' has 'records' instead of a rate; its client cannot be changed"},
		{"stop-client", "probe", NULL, 0,
		 "workload 'probe' sends requests; only clients that produce or consume can be changed"},
		{"pause-client", "jvm", NULL, 0,
		 "workload 'jvm' writes with 'client: java', which cannot be paused: Kafka's tool "
		 "would send afterwards what was due meanwhile; use stop-client or kill-client"},
		{"burst", "jvm", "rate", 1000,
		 "workload 'jvm' writes with 'client: java', and Kafka's tool cannot change its rate; "
		 "use a second workload that start-client starts for this time"},
		{"scale-group", "reader", "members", 1,
		 "workload 'reader' is no consumer group: it has no 'group'"},
		{"scale-group", "ledger", "members", 4,
		 "4 members cannot share the 3 partitions of 'payments'; a partition goes to one member only, so more members need more partitions"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		ck_assert_int_eq(act_on(rows[i].kind, rows[i].workload, rows[i].key,
					rows[i].value),
				 -1);
		ck_assert_int_eq(why.kind, ERR_USAGE);
		ck_assert_str_eq(why.msg, rows[i].says);
	}
	ck_assert_int_eq(asked.calls, 0);
}

TEST(a_slowing_ends_after_its_time)
{
	ck_assert_int_eq(act("slow-client", (struct given[]){{"workload", "ledger", 0},
							     {"each_record", "", 50},
							     {"for", "1s", NS_PER_S},
							     {NULL, NULL, 0}}),
			 0);
	ck_assert(asked.change.each_record_ns == 50 && !asked.change.ends_slowing);
	ck_assert(later.change.each_record_ns == 50 && later.change.ends_slowing);
}
