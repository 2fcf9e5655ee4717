/* The settings in the log of a node, and their spellings. */
#include "runner/admin/reported_settings.h"

#include "model/cluster/setting_names.h"
#include "unit.h"

TEST(only_the_latest_values_of_the_node_itself_count)
{
	static const char log[] =
		"[08:31:40,786] INFO KafkaConfig values: \n\tnum.io.threads = 8\n"
		"[08:31:41,786] INFO KafkaConfig values: \n\tnum.io.threads = 3\n"
		"\tlog.roll.ms = null\n\tssl.key.password = [hidden]\n"
		"[08:31:42,786] INFO ProducerConfig values: \n\tacks = 1\n";
	struct params all = {0};

	ck_assert(!logged_node_settings("\ta = 1\n", &all));
	ck_assert(logged_node_settings(log, &all));
	ck_assert_uint_eq(all.len, 1);
	ck_assert_str_eq(params_text(&all, "num.io.threads", ""), "3");
	params_release(&all);
}

TEST(another_spelling_is_the_same_value)
{
	ck_assert(setting_values_equal("TRUE", "true"));
	ck_assert(setting_values_equal("1.0E7", "10000000"));
	ck_assert(setting_values_equal("[compact, delete]", "compact,delete"));
	ck_assert(!setting_values_equal("9223372036854775807", "9223372036854775806"));
	ck_assert(!setting_values_equal("", "0"));
}
