/* dockerfile.c - the variables that a Dockerfile sets, and whether it needs BuildKit. */
#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/yaml/interpolate.h"
#include "compose/build.h"
#include "compose/words.h"

/* Far beyond any Dockerfile; what is above is not read. */
enum { BUILD_STAGES_MAX = 100, STAGE_VARIABLES_MAX = 1000, VARIABLE_BYTES_MAX = 4096 };

struct build_stage {
	char *name; /* or NULL */
	char *base;
	struct pair_list env, args;
};

struct dockerfile {
	const struct pair_list *given;
	struct build_stage *stages; /* the first one is what stands before any FROM */
	size_t len;
};

static struct build_stage *dockerfile_stage(const struct dockerfile *f, const char *name)
{
	for (size_t i = 1; i < f->len; i++)
		if (f->stages[i].name && strcasecmp(f->stages[i].name, name) == 0)
			return &f->stages[i];
	return NULL;
}

static const char *stage_variable(void *arg, const char *name)
{
	const struct build_stage *s = arg;
	const char *value = pair_list_get(&s->env, name);

	return value ? value : pair_list_get(&s->args, name);
}

/* NULL: it has a variable that is not set here. Caller frees. */
static char *stage_expand(struct build_stage *s, const char *text)
{
	struct strbuf out = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	char *value = NULL;

	if (strlen(text) <= VARIABLE_BYTES_MAX &&
	    yaml_interpolate_text(text, stage_variable, s, NULL, &out, &d) == 0 &&
	    !d.len && out.len <= VARIABLE_BYTES_MAX)
		value = xstrdup(strbuf_text(&out));
	diags_release(&d);
	strbuf_release(&out);
	return value;
}

/* `value` NULL: it is unknown from here on. */
static void stage_set(struct pair_list *l, const char *name, const char *value)
{
	if (value && (l->len < STAGE_VARIABLES_MAX || pair_list_get(l, name)))
		pair_list_set(l, name, value);
	for (size_t i = 0; !value && i < l->len; i++)
		if (strcmp(l->items[i].key, name) == 0) {
			FREE_TEXTS(l->items[i].key, l->items[i].value);
			l->items[i] = l->items[--l->len];
		}
}

/* FROM [--platform=P] IMAGE [AS NAME] */
static void dockerfile_read_from(struct dockerfile *f, const struct text_list *words)
{
	struct build_stage s = {0};
	const struct build_stage *on;
	size_t i = 0;

	while (i < words->len && str_starts(words->items[i], "--"))
		i++;
	s.base = i < words->len ? stage_expand(&f->stages[0], words->items[i]) : NULL;
	s.name = i + 2 < words->len ? xstrdup(words->items[i + 2]) : NULL;
	on = s.base ? dockerfile_stage(f, s.base) : NULL;
	if (on) {
		free(s.base);
		s.base = xstrdup_or_null(on->base);
		pair_list_copy(&s.env, &on->env);
	}
	*GROW(f->stages, f->len) = s;
}

/* ARG NAME[=DEFAULT] */
static void dockerfile_read_arg(struct dockerfile *f, const char *word)
{
	struct build_stage *s = &f->stages[f->len - 1];
	char *name = xstrndup(word, strcspn(word, "="));
	const char *equals = strchr(word, '=');
	char *value = xstrdup_or_null(pair_list_get(f->given, name));

	if (!value)
		value = equals ? stage_expand(s, equals + 1)
			       : xstrdup_or_null(pair_list_get(&f->stages[0].args, name));
	stage_set(&s->args, name, value);
	FREE_TEXTS(name, value);
}

/* ENV NAME=VALUE ..., or the older ENV NAME VALUE. Quotes and backslashes are gone from `words`, so a '$' that one
 * of them may have guarded (`is_guarded`) makes a value unknown. */
static void dockerfile_read_env(struct build_stage *s, const struct text_list *words,
				bool is_guarded)
{
	struct strbuf old_form = STRBUF_INIT;
	struct pair_list values = {0};
	bool is_old = words->len > 0 && !strchr(words->items[0], '=');
	size_t n = is_old ? 1 : words->len < STAGE_VARIABLES_MAX ? words->len : 0;

	for (size_t i = 1; is_old && i < words->len; i++)
		strbuf_addf(&old_form, "%s%s", i > 1 ? " " : "", words->items[i]);
	/* All values of one instruction see the variables as they were before it. */
	for (size_t i = 0; i < n; i++) {
		const char *word = words->items[i], *equals = strchr(word, '=');
		const char *text = equals ? equals + 1 : strbuf_text(&old_form);

		*GROW(values.items, values.len) = (struct text_pair){
			xstrndup(word, strcspn(word, "=")),
			is_guarded && strchr(text, '$') ? NULL : stage_expand(s, text)};
	}
	for (size_t i = 0; i < values.len; i++)
		stage_set(&s->env, values.items[i].key, values.items[i].value);
	pair_list_release(&values);
	strbuf_release(&old_form);
}

static bool instruction_is(const char *line, const char *verb)
{
	return strcspn(line, " \t") == strlen(verb) &&
	       strncasecmp(line, verb, strlen(verb)) == 0;
}

static void dockerfile_read_instruction(struct dockerfile *f, const char *line)
{
	struct text_list words = {0};
	const char *rest;

	line += strspn(line, " \t");
	rest = line + strcspn(line, " \t");
	if (instruction_is(line, "FROM")) {
		(void)value_words(rest, &words); /* an open quote fails in the build */
		dockerfile_read_from(f, &words);
	} else if (rest - line == 3 && value_words(rest, &words)) {
		if (strncasecmp(line, "ENV", 3) == 0)
			dockerfile_read_env(&f->stages[f->len - 1], &words,
					    strchr(rest, '\'') || strstr(rest, "\\$"));
		for (size_t i = 0; strncasecmp(line, "ARG", 3) == 0 && i < words.len; i++)
			dockerfile_read_arg(f, words.items[i]);
	}
	text_list_release(&words);
}

/* Joins lines that end with a backslash, without the comments and empty lines between them. Returns what follows. */
static const char *dockerfile_next_instruction(const char *text, struct strbuf *out)
{
	strbuf_clear(out);
	while (*text) {
		const char *line = text;
		size_t n = strcspn(line, "\n");

		text += n + (line[n] == '\n');
		while (n > 0 && strchr(" \t\r", line[n - 1]))
			n--;
		if (n == 0 || line[strspn(line, " \t")] == '#')
			continue;
		strbuf_add(out, line, n - (line[n - 1] == '\\'));
		if (line[n - 1] != '\\')
			break;
	}
	return text;
}

char *dockerfile_env(const char *text, const char *target, const struct pair_list *args,
		     struct pair_list *out)
{
	struct dockerfile f = {.given = args};
	struct strbuf line = STRBUF_INIT;
	const struct build_stage *s;
	char *base = NULL;

	(void)GROW(f.stages, f.len);
	text += utf8_mark_length(text, strlen(text));
	while (*text && f.len <= BUILD_STAGES_MAX) {
		text = dockerfile_next_instruction(text, &line);
		dockerfile_read_instruction(&f, strbuf_text(&line));
	}
	s = target ? dockerfile_stage(&f, target) : &f.stages[f.len - 1];
	if ((!target || s) && !*text) {
		pair_list_copy(out, &s->env);
		base = xstrdup_or_null(s->base);
	}
	for (size_t i = 0; i < f.len; i++) {
		FREE_TEXTS(f.stages[i].name, f.stages[i].base);
		pair_list_release(&f.stages[i].env);
		pair_list_release(&f.stages[i].args);
	}
	free(f.stages);
	strbuf_release(&line);
	return base;
}

/* ---- what only BuildKit builds ---- */

/* A word such as <<EOF, <<-"END" or 3<<X, outside of quotes. */
static bool has_here_document(const char *text)
{
	char quote = 0;

	for (const char *p = text; *p; p++) {
		if (*p == '\\' && p[1]) {
			p++;
		} else if (quote) {
			quote = (char)(*p == quote ? 0 : quote);
		} else if (*p == '"' || *p == '\'') {
			quote = *p;
		} else if (*p == ' ' || *p == '\t') {
			const char *word = p + 1 + strspn(p + 1, "0123456789");

			if (str_starts(word, "<<") &&
			    !strchr("<$=0123456789", word[2 + strspn(word + 2, " \t")]))
				return true;
		}
	}
	return false;
}

/* The classic builder leaves these empty. */
static const char *platform_argument_in(const char *text, const struct pair_list *args)
{
	static const char *const names[] = {
		"BUILDARCH",  "BUILDOS",  "BUILDPLATFORM",  "BUILDVARIANT",
		"TARGETARCH", "TARGETOS", "TARGETPLATFORM", "TARGETVARIANT"};

	for (size_t i = 0; i < ARRAY_LEN(names); i++) {
		const char *at = strstr(text, names[i]);

		if (at && at[strlen(names[i])] != '=' && !pair_list_get(args, names[i]))
			return names[i];
	}
	return NULL;
}

static char *instruction_buildkit_feature(const char *line, const struct pair_list *args)
{
	const char *rest = line + strcspn(line, " \t");

	if (instruction_is(line, "ARG") || instruction_is(line, "FROM"))
		return xstrdup_or_null(platform_argument_in(rest, args));
	if (!instruction_is(line, "ADD") && !instruction_is(line, "COPY") &&
	    !instruction_is(line, "RUN"))
		return NULL;
	if (has_here_document(rest))
		return xstrdup("a here-document");
	for (; str_starts(rest += strspn(rest, " \t"), "--");
	     rest += strcspn(rest, " \t"))
		if (!str_starts(rest, "--from=") && !str_starts(rest, "--chown="))
			return xasprintf("%.*s %.*s", (int)strcspn(line, " \t"), line,
					 (int)strcspn(rest, "= \t"), rest);
	return NULL;
}

char *dockerfile_buildkit_feature(const char *text, const struct pair_list *args)
{
	struct strbuf line = STRBUF_INIT;
	char *first, *found = NULL;

	text += utf8_mark_length(text, strlen(text));
	first = xstrndup(text, strcspn(text, "\n"));
	if (*first == '#' && str_starts(first + strspn(first, "# \t"), "syntax") &&
	    strchr(first, '=') && !strstr(first, "docker/dockerfile"))
		found = xstrdup("a frontend in '# syntax'");
	while (*text && !found) {
		text = dockerfile_next_instruction(text, &line);
		found = instruction_buildkit_feature(
			strbuf_text(&line) + strspn(strbuf_text(&line), " \t"), args);
	}
	strbuf_release(&line);
	free(first);
	return found;
}
