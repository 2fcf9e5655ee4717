#include "base/secret.h"

#include "base/base64.h"
#include "base/escapes.h"
#include "base/mem.h"

#include <ctype.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>

enum {
	WORD_MIN = 4,      /* a shorter word is masked only in the output of commands */
	DISTINCT_MIN = 6,  /* a shorter value, or number, occurs in texts by chance */
	ORDINARY_MAX = 15, /* a longer one is no ordinary word or number */
	CUT_MIN = 40,      /* messages quote at least this much of a long value */
	ENCODED_MAX =
		1024, /* a longer value is a file, whose lines are secrets of their own */
};

/* A trie, so that the time for a line of a log does not grow with the number of values. Index 0: none. */
struct trie_node {
	uint32_t child, sibling;
	char byte;
	/* `is_replaced`: a typed text that messages must not show as it is */
	bool is_secret, is_replaced, is_exempt;
	bool begins_secret, begins_exempt;
	char *written, *name;
};

static struct {
	pthread_mutex_t lock;
	/* The first two bytes have the most branches. */
	uint32_t first[UCHAR_MAX + 1], second[UCHAR_MAX + 1][UCHAR_MAX + 1];
	struct trie_node *nodes;
	size_t len;
} trie = {.lock = PTHREAD_MUTEX_INITIALIZER};

static atomic_bool are_more_secrets_expected;

void secret_expect_more(bool does)
{
	atomic_store(&are_more_secrets_expected, does);
}

bool secret_expects_more(void)
{
	return atomic_load(&are_more_secrets_expected);
}

/* Where the children begin that may have this byte. */
static uint32_t *trie_head(uint32_t parent, char byte)
{
	unsigned char before;

	if (!parent)
		return &trie.first[(unsigned char)byte];
	before = (unsigned char)trie.nodes[parent].byte;
	return trie.first[before] == parent ? &trie.second[before][(unsigned char)byte]
					    : &trie.nodes[parent].child;
}

static uint32_t trie_step(uint32_t from, char byte)
{
	uint32_t at = *trie_head(from, byte);

	while (at && trie.nodes[at].byte != byte)
		at = trie.nodes[at].sibling;
	return at;
}

static uint32_t trie_add_child(uint32_t parent, char byte)
{
	struct trie_node *node = GROW(trie.nodes, trie.len);
	uint32_t *head = trie_head(parent, byte);

	*node = (struct trie_node){.byte = byte, .sibling = *head};
	*head = (uint32_t)(trie.len - 1);
	return *head;
}

enum trie_use { TRIE_SECRET, TRIE_EXEMPT, TRIE_TYPED };

/* The empty text gets node 0, which no search finds. */
static struct trie_node *trie_insert(const char *text, enum trie_use use)
{
	uint32_t at = 0;

	if (trie.len == 0)
		*GROW(trie.nodes, trie.len) = (struct trie_node){0};
	for (; *text; text++) {
		uint32_t next = trie_step(at, *text);

		at = next ? next : trie_add_child(at, *text);
		trie.nodes[at].begins_secret |= use == TRIE_SECRET;
		trie.nodes[at].begins_exempt |= use == TRIE_EXEMPT;
	}
	return &trie.nodes[at];
}

static const struct trie_node *trie_find(const char *text)
{
	uint32_t at = trie_step(0, *text);

	while (at && *++text)
		at = trie_step(at, *text);
	return at ? &trie.nodes[at] : NULL;
}

/* Within a longer text, such as "user:password", a value begins 0 to 2 bytes into a group of three. The digits at its
 * ends depend on its neighbours, too, and are left out. */
static void trie_add_base64(const char *value, typeof(base64_add) *encode)
{
	for (size_t before = 0; before < 3; before++) {
		char *shifted = xasprintf("%*s%s", (int)before, "", value);
		size_t len = strlen(shifted);
		struct strbuf digits = STRBUF_INIT;

		encode(&digits, shifted, len);
		digits.buf[len * 4 / 3] = '\0';
		trie_insert(digits.buf + (before * 4 + 2) / 3, TRIE_SECRET)->is_secret =
			true;
		strbuf_release(&digits);
		free(shifted);
	}
}

void secret_add(const char *value, const char *name)
{
	size_t len = strlen(value);
	struct trie_node *node;
	bool is_new;

	pthread_mutex_lock(&trie.lock);
	node = trie_insert(value, TRIE_SECRET);
	is_new = !node->is_secret;
	node->is_secret = true;
	if (name && !node->name)
		node->name = xstrdup(name);
	if (is_new && len >= DISTINCT_MIN && len <= ENCODED_MAX) {
		trie_add_base64(value, base64_add);
		trie_add_base64(value, base64url_add);
	}
	pthread_mutex_unlock(&trie.lock);
}

void secret_add_typed(const char *text, const char *written)
{
	char *shown = secret_hide_credentials(written);
	bool is_replaced = strcmp(shown, text) != 0;
	struct trie_node *node;

	secret_add_text(text);
	pthread_mutex_lock(&trie.lock);
	node = trie_insert(text, is_replaced ? TRIE_SECRET : TRIE_TYPED);
	if (!node->written || strcmp(written, text) != 0) {
		free(node->written);
		node->written = xstrdup(written);
	}
	node->is_replaced |= is_replaced;
	pthread_mutex_unlock(&trie.lock);
	free(shown);
}

void secret_exempt(const char *value)
{
	pthread_mutex_lock(&trie.lock);
	trie_insert(value, TRIE_EXEMPT)->is_exempt = true;
	pthread_mutex_unlock(&trie.lock);
}

bool secret_is_exempt(const char *value)
{
	const struct trie_node *node;
	bool is_exempt;

	pthread_mutex_lock(&trie.lock);
	node = trie_find(value);
	is_exempt = node && node->is_exempt;
	pthread_mutex_unlock(&trie.lock);
	return is_exempt;
}

/* NULL: it was not typed. Caller frees. */
static char *trie_copy_written(const char *text)
{
	const struct trie_node *node;
	char *copy;

	pthread_mutex_lock(&trie.lock);
	node = trie_find(text);
	copy = xstrdup_or_null(node ? node->written : NULL);
	pthread_mutex_unlock(&trie.lock);
	return copy;
}

char *secret_unexpanded(const char *text)
{
	char *written = trie_copy_written(text);

	return written ? written : xstrdup(text);
}

char *secret_as_written(const char *text)
{
	char *written = trie_copy_written(text);
	char *shown = written ? secret_hide(written) : xstrdup(text);

	free(written);
	return shown;
}

void secret_forget_all(void)
{
	pthread_mutex_lock(&trie.lock);
	for (size_t i = 0; i < trie.len; i++) {
		free(trie.nodes[i].written);
		free(trie.nodes[i].name);
	}
	free(trie.nodes);
	trie.nodes = NULL;
	trie.len = 0;
	memset(trie.first, 0, sizeof(trie.first));
	memset(trie.second, 0, sizeof(trie.second));
	pthread_mutex_unlock(&trie.lock);
}

/* ---- masking ---- */

enum mask_mode {
	MASK_TEXT,
	MASK_OUTPUT,
	MASK_VALUES,      /* neither typed texts nor cut ones */
	MASK_CREDENTIALS, /* of these, only those with a name that are not ordinary */
};

/* `len` bytes at `at`, within `text`. */
struct occurrence {
	const char *text, *at;
	size_t len;
	/* valid while the trie is locked */
	const struct trie_node *node;
};

static bool text_has_only(const char *text, size_t len, const char *allowed)
{
	size_t n = 0;

	while (n < len && strchr(allowed, text[n]))
		n++;
	return n == len;
}

static bool text_is_number(const char *text, size_t len)
{
	return text_has_only(text, len, "0123456789.");
}

bool secret_is_ordinary(const char *value, size_t len)
{
	if (len < DISTINCT_MIN || len > ORDINARY_MAX)
		return len < DISTINCT_MIN;
	return text_is_number(value, len) ||
	       text_has_only(value, len, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") ||
	       (isalpha((unsigned char)*value) &&
		text_has_only(value + 1, len - 1, "abcdefghijklmnopqrstuvwxyz "));
}

static bool occurrence_is_word(const struct occurrence *o)
{
	return (o->at == o->text || !isalnum((unsigned char)o->at[-1])) &&
	       !isalnum((unsigned char)o->at[o->len]);
}

static bool occurrence_is_value(const struct occurrence *o)
{
	const char *before = o->at;
	char after = o->at[o->len];

	if (before == o->text ||
	    o->len < (text_is_number(o->at, o->len) ? DISTINCT_MIN : WORD_MIN))
		return false;
	before--;
	if ((*before == ':' && after == '@') || (*before == '"' && after == '"'))
		return true;
	while (before > o->text && strchr(" '", *before))
		before--;
	return *before == '=';
}

static bool occurrence_is_masked(const struct occurrence *o, enum mask_mode mode)
{
	const struct trie_node *node = o->node;
	bool is_message = mode == MASK_TEXT || mode == MASK_OUTPUT;

	/* It may be the start of one that was cut off. */
	if (!node->is_secret && !(is_message && node->is_replaced))
		return is_message && o->len >= CUT_MIN && !node->begins_exempt &&
		       !node->written && (!o->at[o->len] || o->at[o->len] == '\'');
	if (node->is_exempt)
		return false;
	if (mode == MASK_CREDENTIALS)
		return node->name && !secret_is_ordinary(o->at, o->len);
	return !secret_is_ordinary(o->at, o->len) ||
	       (occurrence_is_word(o) && (mode == MASK_OUTPUT || occurrence_is_value(o)));
}

/* Takes an escape for what it means, if a secret goes on with that. Returns the bytes of the text that it has taken. */
static size_t trie_step_escaped(uint32_t *node, const char *at)
{
	char meant[ESCAPED_BYTES];
	size_t len = escape_read(at, meant);
	uint32_t next = trie_step(*node, *meant);

	for (const char *c = meant + 1; next && *c; c++)
		next = trie_step(next, *c);
	if (!next || !trie.nodes[next].begins_secret)
		return 0;
	*node = next;
	return len;
}

/* Lengthens `longest`, and tells whether it has met an escape. A name with a comma behind it is still that name. */
static bool trie_walk(struct occurrence *longest, enum mask_mode mode, bool reads_escapes)
{
	struct occurrence o = {.text = longest->text, .at = longest->at};
	bool is_name = false, has_escape = false;

	for (uint32_t i = 0;;) {
		const char *next = o.at + o.len;
		size_t taken = reads_escapes ? trie_step_escaped(&i, next) : 0;

		has_escape |= escape_may_begin(*next);
		if (!taken)
			i = trie_step(i, *next);
		if (!i || !trie.nodes[i].begins_secret)
			return has_escape;
		o.len += taken ? taken : 1;
		o.node = &trie.nodes[i];
		is_name = o.node->is_exempt || (is_name && strchr(",;", *next));
		if (!is_name && o.len > longest->len && occurrence_is_masked(&o, mode))
			*longest = o;
	}
}

/* The longest secret that begins at `at`; its length is 0 if there is none. */
static struct occurrence find_one_secret(const char *text, const char *at,
					 enum mask_mode mode)
{
	struct occurrence longest = {.text = text, .at = at};

	if (trie_walk(&longest, mode, false))
		(void)trie_walk(&longest, mode, true);
	return longest;
}

/* With those that begin within it, of which else an end would be left. */
static struct occurrence find_secret(const char *text, const char *at,
				     enum mask_mode mode)
{
	struct occurrence o = find_one_secret(text, at, mode);

	for (size_t i = 1; i < o.len && !o.node->is_replaced; i++) {
		size_t end = i + find_one_secret(text, at + i, mode).len;

		o.len = end > o.len ? end : o.len;
	}
	return o;
}

size_t secret_length_at(const char *text, const char *at, const char **out_name)
{
	struct occurrence o;

	pthread_mutex_lock(&trie.lock);
	o = find_secret(text, at, out_name ? MASK_CREDENTIALS : MASK_VALUES);
	if (o.len && out_name)
		*out_name = o.node->name;
	pthread_mutex_unlock(&trie.lock);
	return o.len;
}

/* It rules out most bytes of a log. */
static bool secret_may_begin(const char *at)
{
	uint32_t first = trie.first[(unsigned char)at[0]];
	uint32_t second = trie.second[(unsigned char)at[0]][(unsigned char)at[1]];

	if (!first)
		return escape_may_begin(at[0]);
	return (second && trie.nodes[second].begins_secret) ||
	       trie.nodes[first].is_secret || trie.nodes[first].is_replaced ||
	       escape_may_begin(at[0]) || escape_may_begin(at[1]);
}

/* The next secret from `at` on, and a copy of its written text if it was typed. At the end, its length is 0. */
static struct occurrence find_next_secret(const char *text, const char *at,
					  enum mask_mode mode, char **out_written)
{
	struct occurrence o = {.at = at};

	pthread_mutex_lock(&trie.lock);
	for (; *at && !o.len; at++)
		if (secret_may_begin(at))
			o = find_secret(text, at, mode);
	*out_written = o.len && o.node->is_replaced ? xstrdup(o.node->written) : NULL;
	pthread_mutex_unlock(&trie.lock);
	return o;
}

static char *mask_text(const char *text, enum mask_mode mode)
{
	struct strbuf out = STRBUF_INIT;
	const char *done = text;

	for (;;) {
		char *written, *shown;
		struct occurrence o = find_next_secret(text, done, mode, &written);

		if (!o.len)
			break;
		shown = written ? secret_hide(written) : NULL;
		strbuf_add(&out, done, (size_t)(o.at - done));
		strbuf_addstr(&out, shown ? shown : SECRET_MASK);
		free(written);
		free(shown);
		done = o.at + o.len;
	}
	strbuf_addstr(&out, done);
	return strbuf_detach(&out);
}

char *secret_mask(const char *text)
{
	return mask_text(text, MASK_TEXT);
}

char *secret_mask_output(const char *text)
{
	return mask_text(text, MASK_OUTPUT);
}

bool secret_masked_fits(const char *masked, const char *plain)
{
	const char *first = strstr(masked, SECRET_MASK), *rest = first;
	size_t head, tail;

	if (!first)
		return strcmp(masked, plain) == 0;
	for (const char *at = first; at; at = strstr(rest, SECRET_MASK))
		rest = at + strlen(SECRET_MASK);
	head = (size_t)(first - masked);
	tail = strlen(rest);
	return strcmp(masked, plain) == 0 ||
	       (head + tail > 0 && strlen(plain) > head + tail &&
		strncmp(masked, plain, head) == 0 &&
		strcmp(plain + strlen(plain) - tail, rest) == 0);
}
