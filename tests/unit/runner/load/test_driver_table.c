/* Each kind of client is found from its workload, and has a complete driver. */
#include "runner/load/driver_table.h"
#include "unit.h"

#define KIND_ROW(id, ...) &id##_ops,
static const struct client_ops *const all_ops[] = {CLIENT_KINDS(KIND_ROW)};

LOOP_TEST(each_kind_is_found_and_can_do_what_its_row_says, ARRAY_LEN(all_ops))
{
	const struct client_kind *k = &client_kinds[_i];
	char client[32];
	struct workload_plan w = {
		.kind = k->role, .client = client, .records = k->is_unscheduled};
	struct driver d;

	(void)snprintf(client, sizeof(client), "%s", k->client);
	d = driver_of(&w);
	ck_assert_ptr_eq(d.kind, k);
	ck_assert_ptr_eq(d.ops, all_ops[_i]);
	ck_assert(d.ops->open && d.ops->poll && d.ops->release);
	ck_assert_int_eq(d.ops->change == NULL, k->refuses_change != NULL);
}

TEST(workloads_of_other_versions_have_a_kind)
{
	char later[] = "not yet invented";
	struct workload_plan unknown = {.kind = WORKLOAD_PRODUCE, .client = later};

	ck_assert_ptr_eq(driver_of(&unknown).ops, &librdkafka_producer_ops);
}
