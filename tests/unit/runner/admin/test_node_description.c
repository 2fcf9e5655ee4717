/* Version and settings of the nodes, as they report them. */
#include "runner/admin/node_description.h"

#include "admin_kit.h"
#include "model/failures/failover_settings.h"
#include "runner/admin/cluster_description.h"
#include "unit.h"

/* ApiVersions v3 of a node that supports metadata.version up to `newest` and uses `in_use`. */
static struct described_node node_with_metadata(int16_t newest, int16_t in_use)
{
	struct strbuf b = STRBUF_INIT;
	struct described_node out = {0};
	struct queried_node n = {0};
	struct wire_reader r;
	struct err e = {0};

	wire_put_i16(&b, 0);
	wire_put_count(&b, 0);
	wire_put_i32(&b, 0);
	wire_put_i8(&b, 2); /* tags */
	for (int8_t tag = 0; tag <= 2; tag += 2) {
		wire_put_i8(&b, tag);
		wire_put_i8(&b, 23); /* bytes */
		wire_put_count(&b, 1);
		wire_put_str(&b, "metadata.version");
		wire_put_i16(&b, (int16_t)(tag ? in_use : 7));
		wire_put_i16(&b, (int16_t)(tag ? in_use : newest));
		wire_put_no_tags(&b);
	}
	r = wire_reader_of(b.buf, b.len);
	r.version = 3;
	r.is_flexible = true;
	ck_assert_msg(api_versions_read(&n.conn.versions, &r, &e) == 0, "%s", e.msg);
	described_node_set_version(&out, &n);
	response_release(&api_versions_response, &n.conn.versions);
	strbuf_release(&b);
	return out;
}

SUITE(.timeout = 30);

TEST(the_version_is_that_of_the_software_and_elr_that_of_the_cluster)
{
	struct described_node created = node_with_metadata(30, 30);
	struct described_node upgraded = node_with_metadata(30, 21);

	ck_assert_int_eq(created.kafka_version, 403);
	ck_assert(created.has_elr);
	ck_assert_int_eq(upgraded.kafka_version, 403);
	ck_assert(!upgraded.has_elr);
	ck_assert_int_eq(node_with_metadata(14, 14).kafka_version, 306);
}

TEST(brokers_and_controllers_report_their_own_settings)
{
	struct admin_kit *kit = admin_kit_begin(3, 2, 3);
	struct failover_settings s;
	struct description d;

	*admin_kit_says(kit, 1, SIDE_BROKER) = (struct says){
		.config_owner = "1", .value = "2", .source = 4, .replicas = "12"};
	*admin_kit_says(kit, 2, SIDE_BROKER) = (struct says){.replicas = "12"};
	*admin_kit_says(kit, 3, SIDE_CONTROLLER) = (struct says){
		.config_owner = "3", .value = "3", .source = 4};
	cluster_read_description(admin_kit_cluster(kit), 10 * NS_PER_S, &d);
	ck_assert_int_eq(described_node_setting(&d.nodes[0], SETTING_MIN_ISR).value, 2);
	ck_assert_int_eq(described_node_setting(&d.nodes[1], SETTING_MIN_ISR).source,
			 SOURCE_UNKNOWN);
	ck_assert_int_eq(described_node_setting(&d.nodes[2], SETTING_MIN_ISR).value, 3);
	s = failover_settings_described(&d, NULL);
	ck_assert_int_eq(s.min_insync, 2);
	ck_assert(failover_timeouts_are_known(&s));
	description_release(&d);
	admin_kit_end(kit);
}
