/* Any text as a Compose file: a cluster, or errors that say why. */
#include "kit.h"

#include "base/file.h"
#include "base/secret.h"
#include "base/yaml/tree.h"
#include "compose/nodes/container_habits.h"
#include "compose/nodes/load.h"
#include "compose/nodes/store_addresses.h"
#include "compose/redact.h"
#include "compose/write.h"
#include "runner/review/review.h"

/* What was accepted has a name and nodes that can be told apart. */
static void look_at(const struct compose *c)
{
	const struct topology *t = compose_topology(c);

	MUST(compose_project(c)[0] && t->len > 0);
	for (size_t i = 0; i < t->len; i++) {
		const struct service *s = compose_service(c, t->nodes[i].name);

		if (s) {
			(void)service_starts_without_exec(s);
			(void)service_lacks_data_volume(s);
		}
		MUST(t->nodes[i].name && t->nodes[i].roles);
		MUST(topology_by_id(t, t->nodes[i].id) == &t->nodes[i]);
	}
}

/* The copy for the run directory is YAML again, because `kchaos plan RUN` reads it. */
static void copy_without_secrets(const char *text, size_t size)
{
	char *path = path_join(kit_dir(), "compose.yaml"), *copy;
	struct diags d = DIAGS_INIT;
	struct yaml_doc doc = {0};
	struct err e = {0};

	kit_write("compose.yaml", text, size);
	copy = compose_public_text(path, &e);
	if (kit_said_why(copy ? 0 : -1, &e) == 0)
		MUST(yaml_load_layers(&doc, path, copy, strlen(copy), &d) == 0);
	yaml_release(&doc);
	diags_release(&d);
	free(copy);
	free(path);
}

/* With other nodes in the place of its Kafka, it is a cluster that can be written, or has errors. */
static void replace_its_kafka(const char *text, size_t size)
{
	struct replace_plan plan = {.nodes = 3};
	struct compose_opts opts = {.replace = &plan};
	struct diags d = DIAGS_INIT;
	struct strbuf file = STRBUF_INIT;
	struct text_list spelled = {0};
	struct compose *c = compose_parse("/nowhere/fuzz/compose.yaml", text, size, &opts,
					  &d);

	MUST(c || diags_count_errors(&d) > 0);
	if (c) {
		look_at(c);
		compose_write(c, "fuzz", size % 2 ? "/nowhere" : ".", &file, &spelled);
		MUST(file.len > 0);
	}
	compose_free(c);
	strbuf_release(&file);
	text_list_release(&spelled);
	diags_release(&d);
}

static void check_store_address(void *arg, const struct store_address *a)
{
	(void)arg;
	MUST(a->host[0] && !strchr(a->host, '@') && a->port <= UINT16_MAX);
}

/* The length says whether the project's name and an image are given, so that real files are seeds as they are. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char *const images[7] = {"apache/kafka", "apache/kafka-native",
					      "cp-kafka", "bitnami/kafka"};
	struct compose_opts opts = {.project = size % 2 ? "fuzz" : NULL,
				    .image = images[size % ARRAY_LEN(images)]};
	struct bytes in = {data, size};
	char *text = take_text(&in);
	struct diags d = DIAGS_INIT;
	struct strbuf said = STRBUF_INIT;
	struct compose *c = compose_parse("/nowhere/fuzz/compose.yaml", text, size, &opts,
					  &d);

	if (c) {
		struct review review = review_cluster(c, &(struct plan){}, &d);

		MUST(review.is_done);
		review_release(&review);
		look_at(c);
		copy_without_secrets(text, size);
	} else {
		MUST(diags_count_errors(&d) > 0);
	}
	compose_free(c);
	replace_its_kafka(text, size);
	store_addresses_scan(text, size % 2 ? "DB_HOST" : NULL, check_store_address,
			     NULL);
	diags_text(&d, &said);
	diags_release(&d);
	strbuf_release(&said);
	free(text);
	secret_forget_all();
	return 0;
}
