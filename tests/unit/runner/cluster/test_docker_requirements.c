#include "runner/cluster/docker_up.h"
#include "runner/cluster/labels.h"
#include "unit.h"

static char name[] = "kafka01";
static uint16_t ports[] = {9092, 29192};

static const struct {
	const char *label, *value; /* of the container that has the port */
	uint16_t port;
	const char *want;
} users[] = {
	{LABEL_COMPOSE_PROJECT, "course", 29192,
	 "by container 'kafka01' of project 'course': if that is a Kafka cluster, 'kchaos "
	 "run SCENARIO --adopt course' takes it as it runs; else 'docker stop kafka01'"},
	{LABEL_PROJECT, "lab", 29192,
	 "by container 'kafka01': 'kchaos down lab' removes that cluster"},
	{"other", "x", 9092, "by container 'kafka01': 'docker stop kafka01' ends it"},
	{LABEL_PROJECT, "lab", 9093,
	 "perhaps by what 'ss -ltnp sport = :9093' shows: stop that"},
};

LOOP_TEST(the_user_of_a_port_is_named_with_advice, ARRAY_LEN(users))
{
	struct container_item item = {
		.name = name, .published = ports, .n_published = ARRAY_LEN(ports)};
	struct container_list all = {.items = &item, .len = 1};
	char *text;

	pair_list_set(&item.labels, users[_i].label, users[_i].value);
	text = port_user_text(&all, users[_i].port);
	ck_assert_str_eq(text, users[_i].want);
	free(text);
	pair_list_release(&item.labels);
}

TEST(an_unknown_user_of_a_port_gives_general_advice)
{
	char *text = port_user_text(NULL, 80);

	ck_assert_ptr_nonnull(strstr(text, "ss -ltnp"));
	free(text);
}
