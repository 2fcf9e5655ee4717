#include "runner/analyse/findings/changes.h"

#include "base/clock.h"
#include "base/mem.h"

struct cluster_change *changes_add(struct cluster_changes *all, enum change_kind kind,
				   int64_t at_ns, const char *name)
{
	struct cluster_change *c = GROW(all->at, all->len);

	*c = (struct cluster_change){.kind = kind,
				     .at_ns = at_ns,
				     .end_ns = NEVER,
				     .name = xstrdup_or_null(name),
				     .partition = -1,
				     .before = -1,
				     .after = -1};
	return c;
}

static int cluster_change_compare(const void *x, const void *y)
{
	const struct cluster_change *a = x, *b = y;
	int by_name;

	if (a->at_ns != b->at_ns)
		return a->at_ns < b->at_ns ? -1 : 1;
	if (a->kind != b->kind)
		return a->kind > b->kind ? -1 : 1;
	by_name = a->name && b->name ? strcmp(a->name, b->name) : 0;
	return by_name ? by_name
		       : (a->partition > b->partition) - (a->partition < b->partition);
}

void changes_sort(struct cluster_changes *all)
{
	if (all->len)
		qsort(all->at, all->len, sizeof(*all->at), cluster_change_compare);
}

void changes_release(struct cluster_changes *all)
{
	for (size_t i = 0; i < all->len; i++) {
		free(all->at[i].name);
		ids_release(&all->at[i].added);
		ids_release(&all->at[i].removed);
	}
	for (size_t i = 0; i < all->n_quorums; i++) {
		ids_release(&all->quorums[i].voters);
		ids_release(&all->quorums[i].lost);
	}
	free(all->at);
	free(all->quorums);
}

struct cluster_change *changes_find(const struct cluster_changes *all,
				    enum change_kind kind, const char *name,
				    int32_t partition)
{
	for (size_t i = all->len; i-- > 0;)
		if (all->at[i].kind == kind && all->at[i].partition == partition &&
		    strcmp(all->at[i].name, name) == 0)
			return &all->at[i];
	return NULL;
}

bool changes_topic_went_with_metadata(const struct cluster_changes *all,
				      const char *topic)
{
	const struct cluster_change *c = changes_find(all, CHANGE_TOPIC_DELETED, topic,
						      -1);

	return c && c->cause == CHANGE_BY_LOST_METADATA;
}

const struct voters_step *changes_voters_at(const struct cluster_changes *all,
					    int64_t at_ns)
{
	size_t i = all->n_quorums - 1;

	while (i > 0 && all->quorums[i].at_ns > at_ns)
		i--;
	return &all->quorums[i];
}

bool voters_step_can_vote(const struct voters_step *s, int32_t node)
{
	return ids_has(&s->voters, node) && !ids_has(&s->lost, node);
}

size_t changes_count_isr(const struct cluster_changes *all, const char *topic,
			 struct span within)
{
	size_t n = 0;

	FOR_EACH_CHANGE (c, all)
		if (c->kind == CHANGE_ISR && c->at_ns >= within.from_ns &&
		    c->at_ns < within.to_ns && (!topic || strcmp(topic, c->name) == 0))
			n += c->added.len + c->removed.len;
	return n;
}
