/* secret_typed.c - takes the secrets out of a text that the user has typed. Its credentials are found where they stand,
 * so a password may be as short or as ordinary as it likes. */
#include "base/secret.h"

#include "base/mem.h"
#include "base/secret_find.h"
#include "base/str.h"
#include "base/utf8.h"

struct typed_text {
	const char *text;
	/* `out` has the text up to `done` */
	const char *done;
	struct strbuf out;
	/* where known secrets are looked for next */
	const char *next;
	bool takes_all_secrets;
	secret_stand_in_fn *stand_in;
	void *arg;
};

static void typed_replace(struct typed_text *t, const char *at, size_t len,
			  const char *name)
{
	char *value = xstrndup(at, len);

	strbuf_add(&t->out, t->done, (size_t)(at - t->done));
	t->stand_in(t->arg, name, value, &t->out);
	t->next = t->done = at + len;
	free(value);
}

static size_t typed_known_length(const struct typed_text *t, const char *at,
				 const char **name)
{
	size_t len = secret_length_at(t->text, at, t->takes_all_secrets ? NULL : name);

	return secret_has_placeholder(at, len) ? 0 : len;
}

static void typed_replace_known(struct typed_text *t, const char *until)
{
	while (t->next < until) {
		const char *name = "";
		size_t len = typed_known_length(t, t->next, &name);

		if (len)
			typed_replace(t, t->next, len, name);
		else
			t->next++;
	}
}

/* A known secret may begin before the span, or go on behind it. */
static void typed_replace_found(void *arg, const struct secret_span *s)
{
	struct typed_text *t = arg;
	const char *name, *from, *end;
	size_t known;

	if (s->kind == SECRET_OTHER_VALUE)
		return;
	typed_replace_known(t, s->at);
	known = typed_known_length(t, s->at, &name);
	from = s->at > t->done ? s->at : t->done;
	end = s->at + (known > s->len ? known : s->len);
	if (from < end)
		typed_replace(t, from, (size_t)(end - from), s->name);
}

/* "http://api:8080/" of a text that is a URL. */
static size_t typed_origin_length(const char *text)
{
	size_t n;

	if (!str_starts(text, "http://") && !str_starts(text, "https://"))
		return 0;
	n = strcspn(text, ":") + strlen("://");
	n += strcspn(text + n, "/?# ");
	return n + (text[n] != '\0');
}

static char *typed_replace_all(const char *text, bool takes_all_secrets,
			       secret_stand_in_fn *stand_in, void *arg)
{
	struct typed_text t = {.text = text,
			       .done = text,
			       .next = text + typed_origin_length(text),
			       .takes_all_secrets = takes_all_secrets,
			       .stand_in = stand_in,
			       .arg = arg};

	secret_find(text, typed_replace_found, &t);
	typed_replace_known(&t, text + strlen(text));
	strbuf_addstr(&t.out, t.done);
	return strbuf_detach(&t.out);
}

static void typed_add_mask(UNUSED void *arg, UNUSED const char *name,
			   UNUSED const char *value, struct strbuf *out)
{
	strbuf_addstr(out, SECRET_MASK);
}

static void typed_add_stars(UNUSED void *arg, UNUSED const char *name, const char *value,
			    struct strbuf *out)
{
	for (size_t n = utf8_count(value, strlen(value)); n > 0; n--)
		strbuf_addch(out, '*');
}

char *secret_replace_credentials(const char *text, secret_stand_in_fn *stand_in,
				 void *arg)
{
	return typed_replace_all(text, false, stand_in, arg);
}

char *secret_hide_credentials(const char *text)
{
	return typed_replace_all(text, false, typed_add_mask, NULL);
}

char *secret_hide(const char *text)
{
	return typed_replace_all(text, true, typed_add_mask, NULL);
}

char *secret_mask_columns(const char *text)
{
	return typed_replace_all(text, true, typed_add_stars, NULL);
}
