/* health.c - what the expectation `healthy` needs, and what needs it. */
#include "runner/scenario/build.h"

#include "base/str.h"
#include "model/plan/expectation.h"
#include "model/run/health.h"

static void check_needs_healthy(struct build *b, const struct ynode *key)
{
	if (key && !plan_health(b->plan))
		diags_report(
			b->diags, CODE_KEY_MISSING, key,
			"'%s' needs the expectation 'healthy': add 'healthy: 10s' under 'expect'",
			key->text);
}

static void check_restarted(struct build *b, const struct ynode *at)
{
	int64_t n = 0;

	if (ynode_is_scalar(at) && strcmp(at->text, "all") != 0 &&
	    !(str_to_int(at->text, &n) && n > 0))
		diags_report(
			b->diags, CODE_WRONG_VALUE, at,
			"'restarted' must be all or a number of brokers, not '%.40s'",
			at->text);
}

static void check_leaving(struct build *b, const struct ynode *at)
{
	struct ids ids = {0};

	if (ynode_is_scalar(at) && !ids_from_text(at->text, strlen(at->text), 0, &ids))
		diags_report(b->diags, CODE_WRONG_VALUE, at,
			     "'leaving' must be ids of brokers such as 4,5, not '%.40s'",
			     at->text);
	ids_release(&ids);
}

static void check_healthy(struct build *b, const struct ynode *key, bool is_first)
{
	if (!is_first)
		diags_report(b->diags, CODE_NAME_TWICE, key,
			     "'healthy' is expected twice: keep one");
	else if (!b->plan->external.servers)
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, key,
			"'healthy' is for a cluster with 'bootstrap': use 'partitions' and 'quorum'");
	else if (!b->plan->n_topics)
		diags_report(
			b->diags, CODE_KEY_MISSING, key,
			"'healthy' commits offsets, and needs a topic for them under 'topics'");
}

void check_health_keys(struct build *b, const struct ynode *root)
{
	size_t n = 0;

	yaml_foreach (item, ynode_get(root, "expect"))
		yaml_foreach (e, ynode_is_map(item->value) ? item->value : NULL)
			if (expect_name_is(e->key->text, EXPECT_OF_HEALTH)) {
				check_healthy(b, e->key, n++ == 0);
				check_leaving(b, ynode_get(e->value, "leaving"));
			}
	if (!n && plan_health(b->plan))
		check_healthy(b, ynode_key(root, "expect"), true);
	yaml_foreach (e, plan_canary(b->plan) ? ynode_get(root, "topics") : NULL)
		check_needs_healthy(b, ynode_key(e->value, "canary"));
	yaml_foreach (e, ynode_get(root, "phases")) {
		const struct ynode *until = ynode_get(e->value, "until");

		check_needs_healthy(b, ynode_key(until, HEALTHY));
		check_needs_healthy(b, ynode_key(until, "restarted"));
		check_restarted(b, ynode_get(until, "restarted"));
	}
}
