/* needs.c - `cluster: needs:`, the shape of cluster that a scenario is written for. */
#include "runner/scenario/build.h"

#include "base/str.h"

void read_needs(struct build *b, const struct ynode *map)
{
	struct params p = {0};

	if (ynode_is_map(map))
		read_fields(b, map, needs_fields, NULL, "'needs'", &p);
	params_release(&p);
}

bool scenario_check_needs(const struct scenario *s, const struct topology *t,
			  struct diags *d)
{
	const struct ynode *needs = ynode_get(ynode_get(s->doc.root, "cluster"), "needs");
	const struct {
		const char *key, *what;
		size_t has;
		bool is_least;
	} rows[] = {
		{"brokers", "broker", topology_brokers(t), false},
		{"voters", "voter", topology_voters(t), false},
		{"min_voters", "voter", topology_voters(t), true},
		{"nodes", "node", t->len, false},
		{"combined", "combined node",
		 topology_brokers(t) + topology_voters(t) - t->len, false},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		const struct ynode *at = ynode_get(needs, rows[i].key);
		int64_t n, has = (int64_t)rows[i].has;

		if (!at || !str_to_int(at->text, &n) || has == n ||
		    (rows[i].is_least && has > n))
			continue;
		diags_report(
			d, CODE_CLUSTER_UNFIT, at,
			"scenario '%s' is written for %s%lld %s%s, but the cluster has %zu",
			s->plan.name, rows[i].is_least ? "at least " : "", (long long)n,
			rows[i].what, n == 1 ? "" : "s", rows[i].has);
		return false;
	}
	return true;
}
