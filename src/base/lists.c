#include "base/lists.h"

#include "base/mem.h"

void text_list_add(struct text_list *l, const char *text)
{
	char **slot = GROW(l->items, l->len);

	*slot = xstrdup(text);
}

bool text_list_has(const struct text_list *l, const char *text)
{
	for (size_t i = 0; i < l->len; i++)
		if (strcmp(l->items[i], text) == 0)
			return true;
	return false;
}

void text_list_add_once(struct text_list *l, const char *text)
{
	if (text && !text_list_has(l, text))
		text_list_add(l, text);
}

void text_list_remove(struct text_list *l, const char *text)
{
	size_t kept = 0;

	for (size_t i = 0; i < l->len; i++)
		if (strcmp(l->items[i], text) == 0)
			free(l->items[i]);
		else
			l->items[kept++] = l->items[i];
	l->len = kept;
}

void text_list_copy(struct text_list *to, const struct text_list *from)
{
	for (size_t i = 0; i < from->len; i++)
		text_list_add(to, from->items[i]);
}

static int compare_texts(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

void text_list_sort(struct text_list *l)
{
	if (l->len)
		qsort(l->items, l->len, sizeof(*l->items), compare_texts);
}

void text_list_release(struct text_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		free(l->items[i]);
	free(l->items);
	*l = (struct text_list){0};
}

static struct text_pair *pair_find(const struct pair_list *l, const char *key)
{
	for (size_t i = 0; i < l->len; i++)
		if (strcmp(l->items[i].key, key) == 0)
			return &l->items[i];
	return NULL;
}

void pair_list_set(struct pair_list *l, const char *key, const char *value)
{
	struct text_pair *p = pair_find(l, key);
	char *copy = xstrdup(value);

	if (!p) {
		p = GROW(l->items, l->len);
		p->key = xstrdup(key);
	}
	free(p->value);
	p->value = copy;
}

const char *pair_list_get(const struct pair_list *l, const char *key)
{
	const struct text_pair *p = pair_find(l, key);

	return p ? p->value : NULL;
}

bool pair_list_carries(const struct pair_list *l, const char *label)
{
	const char *equals = label ? strchr(label, '=') : NULL;
	SCOPED(text_free)
	char *key = label ? xstrndup(label,
				     equals ? (size_t)(equals - label) : strlen(label))
			  : NULL;
	const char *value = key ? pair_list_get(l, key) : "";

	return value && (!equals || strcmp(value, equals + 1) == 0);
}

void pair_list_copy(struct pair_list *to, const struct pair_list *from)
{
	for (size_t i = 0; i < from->len; i++)
		pair_list_set(to, from->items[i].key, from->items[i].value);
}

void pair_list_release(struct pair_list *l)
{
	for (size_t i = 0; i < l->len; i++) {
		free(l->items[i].key);
		free(l->items[i].value);
	}
	free(l->items);
	*l = (struct pair_list){0};
}

bool words_mention(const struct text_list *words, const char *part)
{
	for (size_t i = 0; i < words->len; i++)
		if (strstr(words->items[i], part))
			return true;
	return false;
}
