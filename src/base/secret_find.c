#include "base/secret_find.h"

#include "base/harmless.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"

#include <ctype.h>
#include <strings.h>

#define BLANKS " \t"
#define QUOTES "\"'"
/* In the shell, a form or a query. */
#define WORD_ENDS BLANKS QUOTES "\r\n;&|`()<>"

enum {
	FOUND_NAME_MAX = 200,
	FOUND_VALUE_MAX = 4096,
	FOUND_LOGIN_MAX = 256,
	OPAQUE_MIN = 8,
	/* of a token without a name: letters and digits in a row, and digits among them */
	TOKEN_MIN = 24,
	TOKEN_DIGITS_MIN = 3,
};

struct secret_finder {
	const char *text;
	/* the name that is looked at, and its copy */
	const char *from, *end;
	char name[FOUND_NAME_MAX + 1];
	/* within this word */
	bool is_in_url, is_behind_at;
	/* what leads a password in the command so far; NULL: nothing */
	const char *password_option;
};

/* ---- names ---- */

static bool name_ends_in(const char *name, const char *ending)
{
	size_t len = strlen(name), n = strlen(ending);

	return len >= n && strcasecmp(name + len - n, ending) == 0;
}

bool name_is_of_credential(const char *name)
{
	/* They are also joined to other words: PGPASSWORD, requirepass, authtoken. */
	static const char *const endings[] = {"password", "passwd", "pass",
					      "secret",   "token",  "apikey"};

	if (name_ends_with_word(
		    name, "url uri endpoint file path dir name type ttl length stdin") ||
	    str_starts(name, "--no-"))
		return false;
	for (size_t i = 0; i < ARRAY_LEN(endings); i++)
		if (name_ends_in(name, endings[i]))
			return true;
	if (name_ends_with_word(name, "key"))
		return strcasecmp(name + strspn(name, "-"), "key") != 0 &&
		       !name_has_word(
			       name,
			       "idempotency partition routing message record primary foreign sort cache public");
	return name_has_word(name, "password passwd passphrase secret token") ||
	       name_ends_with_word(
		       name,
		       "pw pwd pin otp auth authorization cookie credential credentials signature sig");
}

static size_t name_length(const char *at)
{
	size_t n = 0;

	while (isalnum((unsigned char)at[n]) || (at[n] && strchr("._-", at[n])))
		n++;
	return n;
}

static bool finder_is_behind(const struct secret_finder *f, const char *at,
			     const char *lead)
{
	size_t n = strlen(lead);

	return (size_t)(at - f->text) >= n && strncmp(at - n, lead, n) == 0;
}

/* ---- values ---- */

static size_t length_until(const char *at, const char *ends, size_t most)
{
	size_t n = 0;

	while (n < most && !strchr(ends, at[n]))
		n++;
	return n;
}

static bool span_contains_text(const char *at, size_t len, const char *part)
{
	size_t n = strlen(part);

	for (size_t i = 0; i + n <= len; i++)
		if (at[i] == *part && strncmp(at + i, part, n) == 0)
			return true;
	return false;
}

bool secret_has_placeholder(const char *at, size_t len)
{
	static const char *const all[] = {"{id}", "{uuid}", "{number}", "{key}", "{{"};

	for (size_t i = 0; i < ARRAY_LEN(all); i++)
		if (span_contains_text(at, len, all[i]))
			return true;
	return false;
}

/* "$NAME", "${NAME}", "$(command)", also with the "$$" of a scenario */
static bool value_is_reference(const char *value)
{
	const char *name = value + strspn(value, "$");

	return *value == '`' ||
	       (name > value &&
		(*name == '{' || *name == '(' || !*name ||
		 (!isdigit((unsigned char)*name) && !name[name_length(name)])));
}

/* "x7Kq29ab", but not "created_at", "2027-01-08" or an address */
static bool value_is_opaque(const char *value)
{
	bool has_digit = false, has_small = false, has_capital = false;

	for (const char *c = value; *c; c++) {
		has_digit |= isdigit((unsigned char)*c) != 0;
		has_small |= islower((unsigned char)*c) != 0;
		has_capital |= c > value && isupper((unsigned char)*c);
	}
	return strlen(value) >= OPAQUE_MIN && !strpbrk(value, " /:") &&
	       has_digit + has_small + has_capital >= 2 && !secret_is_exempt(value);
}

static bool span_may_be_secret(const struct secret_span *s)
{
	char *value = xstrndup(s->at, s->len);
	bool may = value[strspn(value, BLANKS "*{}[]()|\\=>")] &&
		   !value_is_reference(value) && !secret_has_placeholder(s->at, s->len) &&
		   !word_list_has("null None nil", value) &&
		   !value_is_plain_path(value) && !value_is_harmless(s->name, value) &&
		   (s->kind != SECRET_OPAQUE || value_is_opaque(value));

	free(value);
	return may;
}

/* The shell writes a quote within quotes as '\''. A backslash before a quote may end a text within a text. */
static size_t bare_value_length(const char *at, const char *ends)
{
	size_t n = 0;

	while (n < FOUND_VALUE_MAX && at[n]) {
		if (str_starts(at + n, "'\\''"))
			n += strlen("'\\''");
		else if (strchr(ends, at[n]) || str_starts(at + n, "\\\"") ||
			 str_starts(at + n, ", ") || str_starts(at + n, " #"))
			break;
		else
			n++;
	}
	while (n > 0 && strchr(BLANKS ",}]", at[n - 1]))
		n--;
	return n;
}

/* Of ", ' or \", which is in JSON within a command. 0: it is none. */
static size_t quote_length(const char *at)
{
	if (str_starts(at, "\\\""))
		return 2;
	return *at == '"' || *at == '\'' ? 1 : 0;
}

static size_t quoted_value_length(const char *quote, size_t quote_len)
{
	const char *at = quote + quote_len;
	size_t n = 0;

	while (n < FOUND_VALUE_MAX && at[n]) {
		if (*quote == '\'' && str_starts(at + n, "'\\''"))
			n += strlen("'\\''");
		else if (strncmp(at + n, quote, quote_len) == 0)
			break;
		else
			n += *quote == '"' && at[n] == '\\' && at[n + 1] ? 2 : 1;
	}
	return n;
}

/* The default of "${NAME:-default}"; NULL: it is something else. */
static const char *variable_default(const char *at)
{
	if (!str_starts(at, "${"))
		return NULL;
	for (at += 2; isalnum((unsigned char)*at) || *at == '_';)
		at++;
	at += *at == ':';
	return *at == '-' || *at == '+' || *at == '=' ? at + 1 : NULL;
}

/* Without its quotes, and without a scheme such as "Bearer". */
static struct secret_span span_of_value(const struct secret_finder *f, const char *at,
					const char *ends, enum secret_kind kind)
{
	static const char *const schemes[] = {"Bearer ", "Basic ", "Token "};
	size_t quote = quote_length(at);
	const char *fallback = variable_default(at + quote);
	struct secret_span s = {kind, at + quote, 0, f->name};

	s.len = quote ? quoted_value_length(at, quote) : bare_value_length(at, ends);
	if (fallback) {
		s.at = fallback;
		s.len = length_until(fallback, "}", FOUND_VALUE_MAX);
	}
	if (quote && kind == SECRET_NAMED)
		s.kind = SECRET_LITERAL;
	for (size_t i = 0; kind >= SECRET_NAMED && i < ARRAY_LEN(schemes); i++) {
		size_t n = strlen(schemes[i]);

		if (strncasecmp(s.at, schemes[i], n) == 0) {
			s.at += n;
			s.len = s.len > n ? s.len - n : 0;
		}
	}
	return s;
}

/* ---- the forms; each gives an empty span if the text has another one ---- */

static enum secret_kind finder_kind_of_name(const struct secret_finder *f)
{
	bool is_query = f->is_in_url && strchr("?&", f->from[-1]);
	bool is_header = finder_is_behind(f, f->from, "-H '") ||
			 finder_is_behind(f, f->from, "-H \"");

	if (name_is_of_credential(f->name))
		return SECRET_NAMED;
	return is_query || is_header || strcmp(f->name, "--key") == 0
		       ? SECRET_OPAQUE
		       : SECRET_OTHER_VALUE;
}

/* name=value */
static struct secret_span find_assignment(struct secret_finder *f)
{
	struct secret_span s = {0};

	if (*f->end == '=' && !strchr(BLANKS, f->end[1]))
		s = span_of_value(f, f->end + 1, WORD_ENDS, finder_kind_of_name(f));
	if (s.kind == SECRET_NAMED && !strpbrk(f->name, "abcdefghijklmnopqrstuvwxyz"))
		s.kind = SECRET_LITERAL;
	return s;
}

/* name = value, name: value, "name": "value", 'Header:value' */
static struct secret_span find_member(struct secret_finder *f)
{
	size_t quote = quote_length(f->end);
	const char *mark = f->end + quote + strspn(f->end + quote, BLANKS);
	const char *value = *mark ? mark + 1 + strspn(mark + 1, BLANKS) : mark;
	bool is_header = isupper((unsigned char)*f->name) && f->from > f->text &&
			 strchr(QUOTES, f->from[-1]);
	bool has_colon = *mark == ':' && (mark > f->end || value > mark + 1 || is_header);

	if ((!has_colon && (*mark != '=' || mark == f->end)) || strchr("{[", *value))
		return (struct secret_span){0};
	return span_of_value(f, value, quote ? WORD_ENDS "," : QUOTES "\r\n}",
			     finder_kind_of_name(f));
}

/* --name value, PASSWORD 'value', <name>value */
static struct secret_span find_argument(struct secret_finder *f)
{
	const char *next = f->end + strspn(f->end, BLANKS);

	if (*f->end == '>' && finder_is_behind(f, f->from, "<"))
		return span_of_value(f, f->end + 1, "<\r\n", finder_kind_of_name(f));
	/* The value of -c is a script, and that of --override is a setting. */
	if (*f->end == ' ' && *next != '-' && !word_list_has("-c --override", f->name) &&
	    (*f->name == '-' || (*next == '\'' && strcasecmp(f->name, "password") == 0)))
		return span_of_value(f, next, WORD_ENDS, finder_kind_of_name(f));
	return (struct secret_span){0};
}

/* Options whose name says nothing. */
static struct secret_span find_password_option(struct secret_finder *f)
{
	static const struct {
		const char *programs, *option;
	} rows[] = {
		{"mysql mysqladmin mysqldump mariadb", "-p"},
		{"mongo mongosh sshpass login", "-p "},
		{"redis-cli valkey-cli", "-a "},
		{"IDENTIFIED", "BY "},
		{"identified", "by "},
	};
	const char *option = f->password_option;
	struct secret_span s = {0};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (word_list_has(rows[i].programs, f->name))
			f->password_option = rows[i].option;
	if (option && str_starts(f->from, option)) {
		s = span_of_value(f, f->from + strlen(option), WORD_ENDS, SECRET_LITERAL);
	} else if (word_list_has("-u -U --user --proxy-user", f->name) && *f->end &&
		   strchr(" =", *f->end)) {
		struct secret_span login = span_of_value(f, f->end + 1, WORD_ENDS,
							 SECRET_LITERAL);
		const char *colon = memchr(login.at, ':', login.len);

		/* not the "1000:1000" of `docker run` */
		if (colon && !isdigit((unsigned char)*login.at))
			s = (struct secret_span){
				SECRET_LITERAL, colon + 1,
				(size_t)(login.at + login.len - colon - 1), NULL};
	}
	s.name = "password";
	return s;
}

static struct secret_span find_bearer(struct secret_finder *f)
{
	struct secret_span s = {0};

	if (word_list_has("Bearer Basic", f->name) && *f->end == ' ')
		s = span_of_value(f, f->end + 1, WORD_ENDS, SECRET_LITERAL);
	s.name = "token";
	return s.len && !secret_is_ordinary(s.at, s.len) ? s : (struct secret_span){0};
}

static struct secret_span find_private_key(struct secret_finder *f)
{
	struct secret_span s = {SECRET_LITERAL, f->end, 0, "private_key"};

	if (str_starts(f->from, "KEY-----") && finder_is_behind(f, f->from, "PRIVATE ")) {
		s.at = f->from + strlen("KEY-----");
		while (s.len < FOUND_VALUE_MAX && !strchr(QUOTES, s.at[s.len]) &&
		       !str_starts(s.at + s.len, "-----"))
			s.len++;
	}
	return s;
}

/* Not a digest, and not a folder. */
static struct secret_span find_token(struct secret_finder *f)
{
	size_t run = 0, digits = 0;

	if (finder_is_behind(f, f->from, "sha256:") ||
	    (!f->is_in_url && finder_is_behind(f, f->from, "/")))
		return (struct secret_span){0};
	for (const char *c = f->from; c < f->end; c++) {
		run = isalnum((unsigned char)*c) ? run + 1 : 0;
		digits = run ? digits + (isdigit((unsigned char)*c) != 0) : 0;
		if (run >= TOKEN_MIN && digits >= TOKEN_DIGITS_MIN)
			return (struct secret_span){SECRET_OPAQUE, f->from,
						    (size_t)(f->end - f->from), "token"};
	}
	return (struct secret_span){0};
}

/* Behind the colon of user:password@host. The password may have a '/' or an '@', but a port is none. */
static struct secret_span find_login(const char *at)
{
	size_t word = length_until(at, BLANKS QUOTES "\r\n", FOUND_LOGIN_MAX);
	size_t digits = strspn(at, "0123456789");
	const char *end = memchr(at, '@', word);

	if (!end || *at == '/' || (digits && strchr("/?,;", at[digits])) ||
	    str_starts(end, "@sha256:"))
		return (struct secret_span){0};
	for (const char *c = end; c < at + word && !strchr("/?,;", *c); c++)
		end = *c == '@' ? c : end;
	return (struct secret_span){SECRET_LITERAL, at, (size_t)(end - at), "password"};
}

/* ---- the text ---- */

static void finder_take_name(struct secret_finder *f, const char *at, size_t len)
{
	f->from = at;
	f->end = at + len;
	(void)snprintf(f->name, sizeof(f->name), "%.*s",
		       (int)(len < FOUND_NAME_MAX ? len : FOUND_NAME_MAX), at);
}

/* A credential comes before another value. */
static struct secret_span find_at_name(struct secret_finder *f)
{
	static typeof(find_token) *const forms[] = {
		find_password_option, find_bearer,   find_private_key, find_assignment,
		find_member,          find_argument, find_token};
	struct secret_span other = {0};

	for (size_t i = 0; i < ARRAY_LEN(forms); i++) {
		struct secret_span s = forms[i](f);

		if (!s.len || !span_may_be_secret(&s))
			continue;
		if (s.kind != SECRET_OTHER_VALUE)
			return s;
		other = s;
	}
	return other;
}

static struct secret_span find_at_mark(struct secret_finder *f, const char *at)
{
	const char *fallback = variable_default(at);
	struct secret_span s = {0};

	if (str_starts(at, "://"))
		f->is_in_url = true;
	if (strchr(BLANKS QUOTES "\r\n", *at))
		f->is_in_url = f->is_behind_at = false;
	f->is_behind_at |= *at == '@';
	if (strchr(";|&\n", *at))
		f->password_option = NULL;
	if (fallback) {
		finder_take_name(f, at + 2, strcspn(at + 2, ":-+="));
		s = span_of_value(f, at, "}",
				  name_is_of_credential(f->name) ? SECRET_LITERAL
								 : SECRET_OPAQUE);
	} else if (*at == ':' && at[1] != '-' && at[1] != '?' &&
		   (f->is_in_url || !f->is_behind_at)) { /* not in "1@kafka1:9093" */
		s = find_login(at + 1);
	}
	return s.len && span_may_be_secret(&s) ? s : (struct secret_span){0};
}

void secret_find(const char *text, secret_span_fn *use, void *arg)
{
	struct secret_finder f = {.text = text};

	while (*text) {
		size_t len = name_length(text);
		struct secret_span s;

		if (len)
			finder_take_name(&f, text, len);
		s = len ? find_at_name(&f) : find_at_mark(&f, text);
		if (s.len)
			use(arg, &s);
		if (s.len && s.kind != SECRET_OTHER_VALUE)
			text = s.at + s.len;
		else
			text += len ? len : 1;
	}
}
