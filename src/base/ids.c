#include "base/ids.h"

#include "base/mem.h"
#include "base/str.h"

#include <ctype.h>

void ids_release(struct ids *s)
{
	free(s->id);
	*s = (struct ids){0};
}

void ids_add(struct ids *s, int32_t id)
{
	*GROW(s->id, s->len) = id;
}

void ids_add_once(struct ids *s, int32_t id)
{
	if (!ids_has(s, id))
		ids_add(s, id);
}

void ids_merge(struct ids *to, const struct ids *from)
{
	for (size_t i = 0; i < from->len; i++)
		ids_add_once(to, from->id[i]);
}

void ids_set(struct ids *to, const int32_t *id, size_t n)
{
	*to = (struct ids){0};
	for (size_t i = 0; i < n; i++)
		ids_add(to, id[i]);
}

void ids_remove(struct ids *s, int32_t id)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->len; i++)
		if (s->id[i] != id)
			s->id[kept++] = s->id[i];
	s->len = kept;
}

void ids_copy(struct ids *to, const struct ids *from)
{
	ids_set(to, from->id, from->len);
}

bool ids_has(const struct ids *s, int32_t id)
{
	for (size_t i = 0; i < s->len; i++)
		if (s->id[i] == id)
			return true;
	return false;
}

bool ids_same(const struct ids *a, const struct ids *b)
{
	if (a->len != b->len)
		return false;
	for (size_t i = 0; i < a->len; i++)
		if (!ids_has(b, a->id[i]) || !ids_has(a, b->id[i]))
			return false;
	return true;
}

void ids_text(const struct ids *s, struct strbuf *out)
{
	for (size_t i = 0; i < s->len; i++)
		strbuf_addf(out, "%s%d", i ? "," : "", s->id[i]);
}

bool ids_from_text(const char *text, size_t len, int32_t least, struct ids *out)
{
	char *copy = xstrndup(text, len), *rest = NULL;
	int64_t id = least;

	for (char *w = strtok_r(copy, ",", &rest); w; w = strtok_r(NULL, ",", &rest)) {
		if (!str_to_int(w, &id) || id < least || id > INT32_MAX) {
			free(copy);
			ids_release(out);
			return false;
		}
		ids_add(out, (int32_t)id);
	}
	free(copy);
	return true;
}

bool partition_from_text(const char *text, char **topic, int32_t *partition)
{
	const char *slash = strchr(text, '/');
	int64_t n;

	if (!slash || slash == text || !isdigit((unsigned char)slash[1]) ||
	    !str_to_int(slash + 1, &n) || n > INT32_MAX)
		return false;
	*topic = xstrndup(text, (size_t)(slash - text));
	*partition = (int32_t)n;
	return true;
}
