#include "model/plan/id_aliases.h"

#include "base/mem.h"

/* A value of more records than ALIAS_REPEATS_MAX is a constant, such as the name of a tenant, and no repeated id. */
enum { ALIAS_REPEATS_MAX = 16, ALIAS_OFFERS_MAX = 1000000 };
enum { ALIAS_IS_UNIQUE = 1, ALIAS_IS_REPEATED = 2 };

struct id_aliases {
	struct assigned_ids offered, unique;
	/* by sequence number: ALIAS_IS_* */
	unsigned char *kinds;
	size_t n_seqs, n_sifted;
};

struct id_aliases *id_aliases_new(size_t n_seqs)
{
	struct id_aliases *a = xcalloc(1, sizeof(*a));

	a->kinds = xcalloc(n_seqs + 1, 1);
	a->n_seqs = n_seqs;
	return a;
}

void id_aliases_free(struct id_aliases *a)
{
	if (!a)
		return;
	assigned_ids_release(&a->offered);
	assigned_ids_release(&a->unique);
	free(a->kinds);
	free(a);
}

void id_aliases_offer(struct id_aliases *a, const char *bytes, size_t n, uint32_t seq)
{
	/* Longer than any 64-bit number, and shorter than an ObjectId, which may have only digits. */
	enum { DIGITS_LEAST = 24 };
	char text[ASSIGNED_ID_MAX + 1];

	if (n < LONG_ID_LEAST || seq >= a->n_seqs || a->offered.len == ALIAS_OFFERS_MAX ||
	    !assigned_id_take(bytes, n, ".", text))
		return;
	if (strlen(text) >= (text[strspn(text, "0123456789-_TZ")] ? (size_t)LONG_ID_LEAST
								  : (size_t)DIGITS_LEAST))
		assigned_ids_add(&a->offered, text, seq);
}

/* Of the offers with the text of `first`. Returns their number. */
static size_t id_aliases_sift(struct id_aliases *a, const struct assigned_id *first,
			      size_t most)
{
	bool is_unique = true;
	size_t n = 1;

	for (; n < most && strcmp(first[n].text, first->text) == 0; n++)
		is_unique &= first[n].seq == first->seq;
	if (is_unique)
		assigned_ids_add(&a->unique, first->text, first->seq);
	for (size_t i = 0; i < n && (is_unique || n <= ALIAS_REPEATS_MAX); i++)
		a->kinds[first[i].seq] |= is_unique ? ALIAS_IS_UNIQUE : ALIAS_IS_REPEATED;
	return n;
}

const struct assigned_ids *id_aliases_unique(struct id_aliases *a)
{
	if (a->n_sifted == a->offered.len)
		return &a->unique;
	assigned_ids_sort(&a->offered);
	assigned_ids_release(&a->unique);
	a->unique.member = ".";
	memset(a->kinds, 0, a->n_seqs);
	for (a->n_sifted = 0; a->n_sifted < a->offered.len;)
		a->n_sifted += id_aliases_sift(a, &a->offered.at[a->n_sifted],
					       a->offered.len - a->n_sifted);
	return &a->unique;
}

bool id_aliases_identify(struct id_aliases *a, uint32_t seq)
{
	(void)id_aliases_unique(a);
	return seq < a->n_seqs && a->kinds[seq] == ALIAS_IS_UNIQUE &&
	       a->offered.len < ALIAS_OFFERS_MAX;
}
