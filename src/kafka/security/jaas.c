#include "kafka/security/jaas.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "model/kafka/security.h"

#include <strings.h>

enum { JAAS_MAX_OPTIONS = 100 };

enum token_type {
	TOKEN_END,
	TOKEN_WORD, /* quoted or not */
	TOKEN_SIGN, /* one of = ; { } */
	TOKEN_BAD,  /* a quote that is never closed */
};

struct jaas_reader {
	const char *at;
	enum token_type type; /* the token that was read last */
	char sign;
	struct strbuf word;
};

static const char blanks[] = " \t\r\n\f\v";

/* Steps over blanks and over comments of both of Java's forms. */
static void jaas_skip_blanks(struct jaas_reader *r)
{
	for (;;) {
		const char *end;

		r->at += strspn(r->at, blanks);
		if (str_starts(r->at, "//")) {
			r->at += strcspn(r->at, "\r\n");
		} else if (str_starts(r->at, "/*")) {
			end = strstr(r->at + 2, "*/");
			r->at = end ? end + 2 : r->at + strlen(r->at);
		} else {
			return;
		}
	}
}

/* Java's escapes, without the octal ones. */
static char jaas_unescape(char c)
{
	static const char letters[] = "tnrf", chars[] = "\t\n\r\f";
	const char *letter = c ? strchr(letters, c) : NULL;

	if (letter)
		c = chars[letter - letters];
	return c;
}

static enum token_type jaas_read_quoted(struct jaas_reader *r)
{
	char quote = *r->at++;

	while (*r->at && *r->at != quote) {
		if (*r->at == '\\' && r->at[1])
			strbuf_addch(&r->word, jaas_unescape(*++r->at));
		else
			strbuf_addch(&r->word, *r->at);
		r->at++;
	}
	if (!*r->at)
		return TOKEN_BAD;
	r->at++;
	return TOKEN_WORD;
}

static enum token_type read_token(struct jaas_reader *r)
{
	size_t n;

	jaas_skip_blanks(r);
	strbuf_clear(&r->word);
	r->sign = '\0';
	if (!*r->at)
		return r->type = TOKEN_END;
	if (strchr("=;{}", *r->at)) {
		r->sign = *r->at++;
		return r->type = TOKEN_SIGN;
	}
	if (*r->at == '"' || *r->at == '\'')
		return r->type = jaas_read_quoted(r);
	n = strcspn(r->at, " \t\r\n\f\v=;{}\"'");
	strbuf_add(&r->word, r->at, n);
	r->at += n;
	return r->type = TOKEN_WORD;
}

static char *jaas_copy_word(const struct jaas_reader *r)
{
	return xstrdup(strbuf_text(&r->word));
}

void jaas_login_release(struct jaas_login *l)
{
	free(l->module);
	free(l->username);
	security_free_secret(l->password);
	for (size_t i = 0; i < l->options.len; i++)
		mem_wipe(l->options.items[i].value, strlen(l->options.items[i].value));
	pair_list_release(&l->options);
	*l = (struct jaas_login){0};
}

static void jaas_replace_text(char **to, const char *text)
{
	security_free_secret(*to);
	*to = xstrdup(text);
}

/* The users that a server's module knows, in case it names none for itself. */
struct known_user {
	char *name;
	char *password;
};

static void keep_option(struct jaas_login *l, struct known_user *known, const char *key,
			const char *value)
{
	if (strcmp(key, "username") == 0)
		jaas_replace_text(&l->username, value);
	else if (strcmp(key, "password") == 0)
		jaas_replace_text(&l->password, value);
	else if (strcmp(key, "tokenauth") == 0)
		l->is_token = strcasecmp(value, "true") == 0;
	else if (str_starts(key, "user_") && !known->name) {
		known->name = xstrdup(key + strlen("user_"));
		known->password = xstrdup(value);
	} else if (l->options.len < JAAS_MAX_OPTIONS) {
		pair_list_set(&l->options, key, value);
	}
}

/* Reads "key=value ... ;", the first token of which has been read. */
static enum jaas_result read_options(struct jaas_reader *r, struct jaas_login *l,
				     struct known_user *known)
{
	while (r->type == TOKEN_WORD) {
		char *key = jaas_copy_word(r);
		bool is_option = read_token(r) == TOKEN_SIGN && r->sign == '=' &&
				 read_token(r) == TOKEN_WORD;

		if (is_option)
			keep_option(l, known, key, strbuf_text(&r->word));
		free(key);
		if (!is_option)
			return JAAS_MALFORMED;
		(void)read_token(r);
	}
	if (r->type == TOKEN_END || (r->type == TOKEN_SIGN && r->sign == '}'))
		return JAAS_NO_SEMICOLON;
	return r->type == TOKEN_SIGN && r->sign == ';' ? JAAS_READ : JAAS_MALFORMED;
}

/* Reads "MODULE required key=value ... ;", the first token of which has been read. */
static enum jaas_result read_module(struct jaas_reader *r, struct jaas_login *out)
{
	struct known_user known = {0};
	enum jaas_result result;

	out->module = jaas_copy_word(r);
	if (read_token(r) != TOKEN_WORD) /* required, sufficient, ... */
		return JAAS_MALFORMED;
	(void)read_token(r);
	result = read_options(r, out, &known);
	if (!out->username && known.name) {
		jaas_replace_text(&out->username, known.name);
		jaas_replace_text(&out->password, known.password);
	}
	free(known.name);
	security_free_secret(known.password);
	if (result == JAAS_READ && (!out->username || !out->password))
		return JAAS_NO_USER;
	return result;
}

/* Reads the modules up to the end or the brace that closes their section, until one has a user. */
static enum jaas_result read_modules(struct jaas_reader *r, struct jaas_login *out)
{
	enum jaas_result result = r->type == TOKEN_WORD ? JAAS_NO_USER : JAAS_MALFORMED;
	struct jaas_login l = {0};

	while (r->type == TOKEN_WORD && result == JAAS_NO_USER) {
		jaas_login_release(&l);
		result = read_module(r, &l);
		if (result == JAAS_NO_USER)
			(void)read_token(r);
	}
	if (result == JAAS_READ || result == JAAS_NO_USER) {
		jaas_login_release(out);
		*out = l;
	} else {
		jaas_login_release(&l);
	}
	return result;
}

/* "sasl_ssl.KafkaServer" is KafkaServer for one listener. */
static bool is_section(const char *name, const char *wanted)
{
	const char *dot = strrchr(name, '.');

	return !wanted || strcmp(name, wanted) == 0 ||
	       (dot && strcmp(dot + 1, wanted) == 0);
}

/* Steps behind the brace that closes a section. */
static void skip_section(struct jaas_reader *r)
{
	while (!(r->type == TOKEN_SIGN && r->sign == '}') && r->type != TOKEN_END &&
	       r->type != TOKEN_BAD)
		(void)read_token(r);
	if (read_token(r) == TOKEN_SIGN && r->sign == ';')
		(void)read_token(r);
}

/* Does a section begin where `r` stands, behind a first word? */
static bool is_before_brace(const struct jaas_reader *r)
{
	struct jaas_reader ahead = {.at = r->at};

	jaas_skip_blanks(&ahead);
	return *ahead.at == '{';
}

static enum jaas_result read_sections(struct jaas_reader *r, const char *section,
				      struct jaas_login *out)
{
	enum jaas_result result = JAAS_NO_SECTION;

	while (r->type == TOKEN_WORD && result != JAAS_READ) {
		bool is_wanted = is_section(strbuf_text(&r->word), section);

		if (read_token(r) != TOKEN_SIGN || r->sign != '{')
			return JAAS_MALFORMED;
		(void)read_token(r);
		if (is_wanted)
			result = read_modules(r, out);
		if (result != JAAS_READ && result != JAAS_NO_USER &&
		    result != JAAS_NO_SECTION)
			return result;
		skip_section(r);
	}
	return result;
}

enum jaas_result jaas_read(const char *text, const char *section, struct jaas_login *out)
{
	struct jaas_reader r = {.at = text};
	enum jaas_result result = JAAS_MALFORMED;

	*out = (struct jaas_login){0};
	if (read_token(&r) == TOKEN_WORD)
		result = is_before_brace(&r) ? read_sections(&r, section, out)
					     : read_modules(&r, out);
	if (r.word.buf)
		mem_wipe(r.word.buf, r.word.cap);
	strbuf_release(&r.word);
	if (result != JAAS_READ && result != JAAS_NO_USER)
		jaas_login_release(out);
	return result;
}
