#include "model/kafka/image_maker.h"

#include <ctype.h>

const struct image_maker maker_apache = {
	.images = {"apache/kafka", "kchaos/kafka"},
	.prefix = "KAFKA_",
	.cluster_id = {"CLUSTER_ID"},
	.uid = 1000,
	.log_dir = "/tmp/kafka-logs",
	.home = "/var/lib/kafka",
	.volume = "/var/lib/kafka/data",
	.config_file = "/mnt/shared/config/server.properties",
	.start = "/etc/kafka/docker/run",
	.tools = "/opt/kafka/bin/",
	.tool_suffix = ".sh",
	.libs = "/opt/kafka/libs",
	.own_folders = {"/opt/kafka", "/etc/kafka/docker"},
};

const struct image_maker maker_native = {
	.images = {"apache/kafka-native"},
	.prefix = "KAFKA_",
	.cluster_id = {"CLUSTER_ID"},
	.uid = 1000,
	.log_dir = "/tmp/kafka-logs",
	.home = "/home/appuser",
	.volume = "/home/appuser",
	.config_file = "/mnt/shared/config/server.properties",
	.start = "/etc/kafka/docker/run",
	.own_folders = {"/opt/kafka", "/etc/kafka/docker"},
};

const struct image_maker maker_confluent = {
	.images = {"cp-kafka", "cp-server"},
	.prefix = "KAFKA_",
	.cluster_id = {"CLUSTER_ID"},
	.uid = 1000,
	.log_dir = "/var/lib/kafka/data",
	.home = "/var/lib/kafka",
	.volume = "/var/lib/kafka/data",
	.start = "/etc/confluent/docker/run",
	.tools = "/usr/bin/",
	.tool_suffix = "",
	.libs = "/usr/share/java/kafka",
	.own_folders = {"/etc/confluent", "/usr/share/java",
			"/etc/kafka/kafka.properties"},
};

const struct image_maker maker_bitnami = {
	.images = {"bitnami/kafka", "bitnamilegacy/kafka"},
	.prefix = "KAFKA_CFG_",
	.cluster_id = {"KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"},
	.uid = 1001,
	.log_dir = "/bitnami/kafka/data",
	.home = "/bitnami/kafka",
	.volume = "/bitnami/kafka/data",
	.config_file = "/bitnami/kafka/config/server.properties",
	.start = "/opt/bitnami/scripts/kafka/run.sh",
	.tools = "/opt/bitnami/kafka/bin/",
	.tool_suffix = ".sh",
	.libs = "/opt/bitnami/kafka/libs",
	.own_folders = {"/opt/bitnami", "/bitnami"},
};

/* Without tag and digest. A colon before the last slash is that of a registry's port. */
static size_t image_name_length(const char *image)
{
	const char *slash = strrchr(image, '/');
	size_t len = slash ? (size_t)(slash - image) : 0;

	return len + strcspn(image + len, ":@");
}

bool image_is(const char *image, const char *name)
{
	size_t len = image ? image_name_length(image) : 0, n = strlen(name);

	return image && len >= n && strncmp(image + len - n, name, n) == 0 &&
	       (len == n || image[len - n - 1] == '/');
}

const struct image_maker *image_maker_of(const char *image)
{
	static const struct image_maker *const makers[] = {
		&maker_apache, &maker_native, &maker_confluent, &maker_bitnami, NULL};

	for (size_t i = 0; makers[i]; i++)
		for (const char *const *name = makers[i]->images; *name; name++)
			if (image_is(image, *name))
				return makers[i];
	return NULL;
}

int image_tag_version(const char *image)
{
	const struct image_maker *maker = image_maker_of(image);
	const char *tag = image ? image + image_name_length(image) : "";
	int major, minor;

	if (tag[0] != ':' || !isdigit((unsigned char)tag[1]) || tag[2] != '.' ||
	    !isdigit((unsigned char)tag[3]))
		return 0;
	major = tag[1] - '0' - (maker == &maker_confluent ? 4 : 0);
	minor = tag[3] - '0';
	if (isdigit((unsigned char)tag[4]))
		minor = minor * 10 + tag[4] - '0';
	return major > 0 && (maker || major == 3 || major == 4) ? major * 100 + minor : 0;
}

int image_kafka_version(const char *image)
{
	return image_maker_of(image) ? image_tag_version(image) : 0;
}

int image_kafka_major(const char *image)
{
	const struct image_maker *maker = image_maker_of(image);
	const char *tag = maker ? image + image_name_length(image) : "";
	int major;

	if (tag[0] != ':' || !isdigit((unsigned char)tag[1]) ||
	    isalnum((unsigned char)tag[2]))
		return 0;
	major = tag[1] - '0' - (maker == &maker_confluent ? 4 : 0);
	return major > 0 ? major : 0;
}
