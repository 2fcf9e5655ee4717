/* The image of the Kafka nodes: chosen beside the Compose file, and what is said when it cannot be had. */
#include "base/str.h"
#include "cluster_kit.h"
#include "compose/service.h"
#include "compose_kit.h"
#include "unit.h"

static const char *image_of(const struct compose *c, const char *service)
{
	const struct service *s = compose_service(c, service);

	return s ? s->spec.image : NULL;
}

TEST(an_image_replaces_that_of_the_nodes_only)
{
	const struct compose_opts opts = {.image = "kchaos/kafka:4.3.1"};
	const struct compose *c = compose_kit_load(
		"services:\n" COMPOSE_NODE "  ui: {image: 'ui:1'}\n", &opts);

	ck_assert_str_eq(image_of(c, "kafka1"), "kchaos/kafka:4.3.1");
	ck_assert_str_eq(image_of(c, "ui"), "ui:1");
	ck_assert_str_eq(compose_topology(c)->image, "kchaos/kafka:4.3.1");
}

SUITE(.setup = cluster_kit_open, .teardown = cluster_kit_close);

TEST(an_image_that_is_here_is_offered_in_the_place_of_one_that_is_not)
{
	world_image(kit.world, "kchaos/kafka:9", "apache/kafka:9");
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_msg(strstr(kit.err.msg,
			     "cannot be fetched ('--image kchaos/kafka:9' takes the one "
			     "that is here; ") != NULL,
		      "%s", kit.err.msg);
}
