#include "model/plan/assigned_ids.h"

#include "base/mem.h"

#include <ctype.h>

static size_t id_word_length(const char *at, const char *end)
{
	size_t n = 0;

	while (at + n < end && n <= ASSIGNED_ID_MAX &&
	       (isalnum((unsigned char)at[n]) || at[n] == '-' || at[n] == '_'))
		n++;
	return n;
}

static const char *id_skip_quotes(const char *at, const char *end)
{
	while (at < end && (isspace((unsigned char)*at) || *at == '"'))
		at++;
	return at;
}

/* Behind its colon; `end`: it is not there. */
static const char *id_find_member(const char *at, const char *end, const char *member)
{
	size_t n = strlen(member);

	for (; (size_t)(end - at) > n + 2; at++) {
		const char *colon;

		if (*at != '"' || memcmp(at + 1, member, n) != 0 || at[n + 1] != '"')
			continue;
		colon = id_skip_quotes(at + n + 2, end);
		if (colon < end && *colon == ':')
			return colon + 1;
	}
	return end;
}

bool assigned_id_take(const char *bytes, size_t n, const char *member,
		      char out[ASSIGNED_ID_MAX + 1])
{
	bool is_whole = strcmp(member, ".") == 0;
	const char *end = bytes + n;
	const char *at = id_skip_quotes(
		is_whole ? bytes : id_find_member(bytes, end, member), end);
	size_t len = id_word_length(at, end);

	if (!len || len > ASSIGNED_ID_MAX ||
	    (is_whole && id_skip_quotes(at + len, end) != end))
		return false;
	memcpy(out, at, len);
	out[len] = '\0';
	return strcmp(out, "null") != 0;
}

void assigned_ids_add(struct assigned_ids *all, const char *text, uint32_t seq)
{
	size_t len = strlen(text);
	struct assigned_id *id;

	if (len > ASSIGNED_ID_MAX)
		return;
	id = GROW(all->at, all->len);
	memcpy(id->text, text, len + 1);
	id->seq = seq;
	all->has_length[len] = true;
}

static int assigned_id_compare(const void *a, const void *b)
{
	return strcmp(a, b);
}

void assigned_ids_sort(struct assigned_ids *all)
{
	if (all->len)
		qsort(all->at, all->len, sizeof(*all->at), assigned_id_compare);
	for (size_t i = 1; i < all->len; i++)
		all->has_repetitions |= strcmp(all->at[i - 1].text, all->at[i].text) == 0;
}

static bool assigned_ids_look_up(const struct assigned_ids *all, const char *text,
				 id_found_fn *found, void *arg)
{
	const struct assigned_id *id = bsearch(text, all->at, all->len, sizeof(*all->at),
					       assigned_id_compare);

	if (id)
		found(arg, id->seq);
	return id != NULL;
}

/* A number that goes on is another one: "ORD-20270101-1" is not in "ORD-20270101-19". Ids of one length may be followed by
 * any byte, as in Avro. */
static bool assigned_id_goes_on(const struct assigned_ids *all, const char *at,
				size_t len, size_t word)
{
	size_t end = len;

	while (end < word && isdigit((unsigned char)at[end]))
		end++;
	return end > len && end <= ASSIGNED_ID_MAX && all->has_length[end];
}

/* Finds the longest id that begins there, and returns its length; 0: none does. */
static size_t assigned_ids_match(const struct assigned_ids *all, const char *at,
				 const char *end, id_found_fn *found, void *arg)
{
	size_t word = id_word_length(at, end);
	char text[ASSIGNED_ID_MAX + 1];

	for (size_t len = word < ASSIGNED_ID_MAX ? word : ASSIGNED_ID_MAX;
	     len >= LONG_ID_LEAST; len--) {
		if (!all->has_length[len] || assigned_id_goes_on(all, at, len, word))
			continue;
		memcpy(text, at, len);
		text[len] = '\0';
		if (assigned_ids_look_up(all, text, found, arg))
			return len;
	}
	return 0;
}

void assigned_ids_search(const struct assigned_ids *all, const char *bytes, size_t n,
			 id_found_fn *found, void *arg)
{
	char text[ASSIGNED_ID_MAX + 1];

	if (!all->len || !n)
		return;
	if ((assigned_id_take(bytes, n, ".", text) ||
	     assigned_id_take(bytes, n, all->member, text)) &&
	    strlen(text) < LONG_ID_LEAST)
		(void)assigned_ids_look_up(all, text, found, arg);
	for (size_t i = 0, len; i < n; i += len ? len : 1)
		len = assigned_ids_match(all, bytes + i, bytes + n, found, arg);
}

void assigned_ids_release(struct assigned_ids *all)
{
	free(all->at);
	*all = (struct assigned_ids){0};
}
