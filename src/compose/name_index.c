#include "compose/name_index.h"

#include "base/hash.h"
#include "base/mem.h"

/* The slot that holds the name, or the free one where it belongs. */
static struct name_slot *find_slot(const struct name_index *x, const char *name)
{
	size_t i = (size_t)hash_bytes(HASH_START, name, strlen(name)) & (x->n_slots - 1);

	while (x->slots[i].name && strcmp(x->slots[i].name, name) != 0)
		i = (i + 1) & (x->n_slots - 1);
	return &x->slots[i];
}

static void name_index_grow(struct name_index *x)
{
	struct name_index old = *x;

	x->n_slots = old.n_slots ? old.n_slots * 2 : 64;
	x->slots = xcalloc(x->n_slots, sizeof(*x->slots));
	for (size_t i = 0; i < old.n_slots; i++)
		if (old.slots[i].name)
			*find_slot(x, old.slots[i].name) = old.slots[i];
	free(old.slots);
}

ptrdiff_t name_index_find(const struct name_index *x, const char *name)
{
	const struct name_slot *slot = x->n_slots ? find_slot(x, name) : NULL;

	return slot && slot->name ? (ptrdiff_t)slot->position : -1;
}

void name_index_add(struct name_index *x, const char *name, size_t position)
{
	if (x->len * 2 >= x->n_slots)
		name_index_grow(x);
	*find_slot(x, name) = (struct name_slot){name, position};
	x->len++;
}

void name_index_add_pairs(struct name_index *x, const struct pair_list *pairs)
{
	for (size_t i = x->len; i < pairs->len; i++)
		name_index_add(x, pairs->items[i].key, i);
}

const char *name_index_value(const struct name_index *x, const struct pair_list *pairs,
			     const char *name)
{
	ptrdiff_t at = name_index_find(x, name);

	return at < 0 ? NULL : pairs->items[at].value;
}

void name_index_release(struct name_index *x)
{
	free(x->slots);
	*x = (struct name_index){0};
}
