/* A phase that ends when clients are served: `until: {served: ...}`. */
#include "base/mem.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#define TOP                                                                   \
	"name: x\n"                                                           \
	"cluster: {compose: c.yaml}\n"                                        \
	"topics: {payments: {partitions: 4}}\n"                               \
	"workloads:\n"                                                        \
	"  checkout: {produce: payments}\n"                                   \
	"  flood: {produce: payments, records: 1000, value: {size: 1000B}}\n" \
	"phases: [{name: p, until: {served: "

static int parse(struct scenario *s, const char *want, struct diags *d)
{
	char *text = xasprintf(TOP "%s}}]\n", want);
	const struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(s, &src, d);

	free(text);
	return rc;
}

TEST(a_phase_can_wait_for_clients)
{
	static const char *const wants[] = {"all", "checkout"};

	for (size_t i = 0; i < ARRAY_LEN(wants); i++) {
		struct diags d = DIAGS_INIT;
		struct scenario s;

		ck_assert_int_eq(parse(&s, wants[i], &d), 0);
		ck_assert_str_eq(s.plan.phases[0].until.kind, "served");
		ck_assert_str_eq(s.plan.phases[0].until.want, wants[i]);
		ck_assert_int_eq(s.plan.phases[0].until.timeout_ns, 60 * NS_PER_S);
		scenario_release(&s);
		diags_release(&d);
	}
}

TEST(what_cannot_be_served_is_refused)
{
	static const char *const rows[][2] = {
		{"chekout",
		 "'served' must be all or a workload, and none is called 'chekout' (did you mean 'checkout'?)"},
		{"flood",
		 "workload 'flood' has no rate, so nothing of it is late: wait with 'written: flood'"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		struct diags d = DIAGS_INIT;
		struct scenario s;

		ck_assert_int_eq(parse(&s, rows[i][0], &d), -1);
		ck_assert_uint_eq(diags_count_errors(&d), 1);
		ck_assert_str_eq(d.list[0].message, rows[i][1]);
		scenario_release(&s);
		diags_release(&d);
	}
}
