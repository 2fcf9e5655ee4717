#include "model/run/coordinator.h"

#include "base/utf8.h"

/* String.hashCode() uses UTF-16, in which characters above U+FFFF are two units. */
static int32_t java_hash_code(const char *text)
{
	size_t len = strlen(text);
	uint32_t hash = 0, c;

	for (size_t at = 0; at < len;) {
		at += utf8_decode(text + at, len - at, &c);
		if (c > 0xFFFF && c != UTF8_BAD) {
			hash = 31 * hash + 0xD800 + ((c - 0x10000) >> 10);
			c = 0xDC00 + ((c - 0x10000) & 0x3FF);
		}
		hash = 31 * hash + c;
	}
	return (int32_t)hash;
}

int32_t coordinator_hash(const char *name)
{
	int32_t hash = java_hash_code(name);

	if (hash == INT32_MIN) /* Kafka's abs() of it is 0 */
		return 0;
	return hash < 0 ? -hash : hash;
}

int32_t coordinator_partition(const char *group, int32_t partitions)
{
	return coordinator_hash(group) % partitions;
}

const struct partition_view *coordinator_view_in(const struct view *v, const char *topic,
						 const char *name)
{
	size_t len;
	const struct partition_view **all = view_partitions(v, &len);
	int32_t partitions = 0;

	for (size_t i = 0; i < len; i++)
		partitions += strcmp(all[i]->topic, topic) == 0;
	free(all);
	return partitions
		       ? view_partition(v, topic, coordinator_partition(name, partitions))
		       : NULL;
}

const struct partition_view *coordinator_view(const struct view *v, const char *group)
{
	return coordinator_view_in(v, OFFSETS_TOPIC, group);
}
