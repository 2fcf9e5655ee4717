/* container.c - how a node is stopped, and whether it fits into its container. */
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/container_habits.h"
#include "compose/values.h"
#include "model/kafka/image_maker.h"
#include "runner/review/reviewer.h"

#include <inttypes.h>
#include <strings.h>

constexpr int64_t HEAP_MIB = INT64_C(1024) * 1024;
/* Of Kafka's start script. */
constexpr int64_t DEFAULT_HEAP_BYTES = 1024 * HEAP_MIB;
/* A broker asks to hand over its partitions with its next heartbeat, and these are two seconds apart. */
constexpr int HANDOVER_S = 2;

static void container_report_crash(struct reviewer *r, const struct ynode *at, char *fix,
				   const char *cause)
{
	review_report(
		r,
		(struct draft_finding){
			.rule = REVIEW_NO_GRACEFUL_SHUTDOWN, .at = at, .fix = fix},
		"%s, so each stop of a node is an outage as long as that of a crash",
		cause);
}

static void container_check_shutdown(struct reviewer *r, const struct kafka_node *n)
{
	static const char key[] = "controlled.shutdown.enable";
	const struct container_spec *spec = &n->service->spec;
	const char *is_enabled = node_known_text(n, key, "true");

	if (n->roles & ROLE_BROKER && is_enabled && strcasecmp(is_enabled, "false") == 0)
		container_report_crash(r, kafka_node_place(n, key),
				       node_spell_fix(n, key, "true"),
				       "controlled.shutdown.enable is false");
	if (spec->stop_signal && word_list_has("SIGKILL KILL 9", spec->stop_signal))
		container_report_crash(r, node_key_place(n, "stop_signal"),
				       xstrdup("write stop_signal: SIGTERM"),
				       "Docker stops Kafka with SIGKILL");
	else if (spec_stop_timeout_s(spec) < HANDOVER_S)
		container_report_crash(
			r, node_key_place(n, "stop_grace_period"),
			xstrdup("write stop_grace_period: 30s"),
			"Docker kills Kafka before it can hand over its partitions");
	if (service_starts_without_exec(n->service))
		container_report_crash(
			r, node_key_place(n, spec->cmd.len ? "command" : "entrypoint"),
			xstrdup("start Kafka with 'exec'"),
			"a shell starts Kafka and keeps SIGTERM from it");
}

/* 0: unknown. */
static int64_t node_heap_bytes(const struct kafka_node *n, const struct ynode **out_at)
{
	const struct image_maker *maker = image_maker_of(n->service->spec.image);
	const char *options = service_env(n->service, "KAFKA_HEAP_OPTS", out_at);
	const char *last = nullptr;
	int64_t bytes = 0;

	if (!options || !*options) {
		bool has_script = maker && maker->tools && maker != &maker_bitnami &&
				  !service_has_command(n->service);

		return has_script ? DEFAULT_HEAP_BYTES : 0;
	}
	for (const char *at = options; (at = strstr(at, "-Xmx")); last = at)
		at += strlen("-Xmx");
	if (!last)
		return 0;

	SCOPED(text_free) char *size = xstrndup(last, strcspn(last, " \t\n"));

	return value_bytes(size, &bytes) ? bytes : 0;
}

static const struct ynode *node_memory_place(const struct kafka_node *n)
{
	const struct ynode *resources = ynode_get(ynode_get(n->service->map, "deploy"),
						  "resources");
	const struct ynode *at = ynode_get(ynode_get(resources, "limits"), "memory");

	return at ? at : node_key_place(n, "mem_limit");
}

static void container_check_memory(struct reviewer *r, const struct kafka_node *n)
{
	struct draft_finding draft = {.rule = REVIEW_MEMORY_LIMIT,
				      .at = node_memory_place(n)};
	int64_t limit = n->service->spec.memory_bytes;
	int64_t heap = node_heap_bytes(n, &draft.other);

	if (!limit || heap < limit)
		return;
	draft.fix = xasprintf("allow %" PRId64 "m, or lower -Xmx in KAFKA_HEAP_OPTS",
			      2 * (heap / HEAP_MIB));
	review_report(r, draft,
		      "the container may use %" PRId64 " MiB and the heap alone %" PRId64
		      " MiB, so the kernel kills the node as the heap fills",
		      limit / HEAP_MIB, heap / HEAP_MIB);
}

void review_container(struct reviewer *r)
{
	FOR_EACH_NODE (n, r) {
		if (r->wants_redundancy || service_starts_without_exec(n->service))
			container_check_shutdown(r, n);
		container_check_memory(r, n);
	}
}
