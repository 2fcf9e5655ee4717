#include "model/cluster/node_setup.h"

#include "model/cluster/kafka_setting.h"

const char *node_setup_key(size_t i)
{
	static const char *const of_logs[] = {"log.cleanup.policy", "log.retention.bytes",
					      "log.retention.ms", "log.retention.minutes",
					      "log.retention.hours"};

	if (i < SETTINGS_WITH_KEY)
		return kafka_setting_rows[i].key;
	i -= SETTINGS_WITH_KEY;
	return i < ARRAY_LEN(of_logs) ? of_logs[i] : nullptr;
}

struct node_setup node_setup_copy(const struct node_setup *from)
{
	struct node_setup copy = *from;

	copy.settings = (struct params){};
	for (size_t i = 0; i < from->settings.len; i++)
		params_set(&copy.settings, from->settings.item[i].name,
			   from->settings.item[i].text, 0);
	return copy;
}
