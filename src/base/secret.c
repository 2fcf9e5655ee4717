#include "base/secret.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "base/utf8.h"

#include <ctype.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>

enum {
	WORD_MIN = 4,      /* a shorter word is masked only in the output of commands */
	DISTINCT_MIN = 6,  /* a shorter value, or number, occurs in texts by chance */
	ORDINARY_MAX = 15, /* a longer one is no ordinary word or number */
	CUT_MIN = 40,      /* messages quote at least this much of a long value */
};

/* A trie, so that the time for a line of a log does not grow with the number of values. Index 0: none. */
struct trie_node {
	uint32_t child, sibling;
	char byte;
	bool is_secret, is_exempt;
	bool begins_secret, begins_exempt;
	char *written;
};

static struct {
	pthread_mutex_t lock;
	uint32_t first[UCHAR_MAX + 1];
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

static uint32_t trie_step(uint32_t from, char byte)
{
	uint32_t at = from ? trie.nodes[from].child : trie.first[(unsigned char)byte];

	while (at && trie.nodes[at].byte != byte)
		at = trie.nodes[at].sibling;
	return at;
}

static uint32_t trie_add_child(uint32_t parent, char byte)
{
	struct trie_node *node = GROW(trie.nodes, trie.len);
	uint32_t *head = parent ? &trie.nodes[parent].child
				: &trie.first[(unsigned char)byte];

	*node = (struct trie_node){.byte = byte, .sibling = *head};
	*head = (uint32_t)(trie.len - 1);
	return *head;
}

/* The empty text gets node 0, which no search finds. */
static struct trie_node *trie_insert(const char *text, bool is_secret)
{
	uint32_t at = 0;

	if (trie.len == 0)
		*GROW(trie.nodes, trie.len) = (struct trie_node){0};
	for (; *text; text++) {
		uint32_t next = trie_step(at, *text);

		at = next ? next : trie_add_child(at, *text);
		trie.nodes[at].begins_secret |= is_secret;
		trie.nodes[at].begins_exempt |= !is_secret;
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

void secret_add(const char *value, const char *written)
{
	struct trie_node *node;

	pthread_mutex_lock(&trie.lock);
	node = trie_insert(value, true);
	node->is_secret = true;
	if (written) {
		free(node->written);
		node->written = xstrdup(written);
	}
	pthread_mutex_unlock(&trie.lock);
}

void secret_exempt(const char *value)
{
	pthread_mutex_lock(&trie.lock);
	trie_insert(value, false)->is_exempt = true;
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

char *secret_as_written(const char *text)
{
	const struct trie_node *node;
	char *copy;

	pthread_mutex_lock(&trie.lock);
	node = trie_find(text);
	copy = xstrdup(node && node->written ? node->written : text);
	pthread_mutex_unlock(&trie.lock);
	return copy;
}

void secret_forget_all(void)
{
	pthread_mutex_lock(&trie.lock);
	for (size_t i = 0; i < trie.len; i++)
		free(trie.nodes[i].written);
	free(trie.nodes);
	trie.nodes = NULL;
	trie.len = 0;
	memset(trie.first, 0, sizeof(trie.first));
	pthread_mutex_unlock(&trie.lock);
}

/* ---- masking ---- */

enum mask_mode { MASK_TEXT, MASK_OUTPUT, MASK_COLUMNS };

/* `len` bytes at `at`, within `text`. */
struct occurrence {
	const char *text, *at;
	size_t len;
	const char *written;
};

static bool occurrence_is_number(const struct occurrence *o)
{
	return strspn(o->at, "0123456789.") >= o->len;
}

/* "kafka", "timed out", "INFO", "30000" */
static bool occurrence_is_ordinary(const struct occurrence *o)
{
	if (o->len < DISTINCT_MIN || o->len > ORDINARY_MAX)
		return o->len < DISTINCT_MIN;
	return occurrence_is_number(o) ||
	       strspn(o->at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") >= o->len ||
	       (isalpha((unsigned char)*o->at) &&
		1 + strspn(o->at + 1, "abcdefghijklmnopqrstuvwxyz ") >= o->len);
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
	    o->len < (occurrence_is_number(o) ? DISTINCT_MIN : WORD_MIN))
		return false;
	before--;
	if ((*before == ':' && after == '@') || (*before == '"' && after == '"'))
		return true;
	while (before > o->text && strchr(" '", *before))
		before--;
	return *before == '=';
}

static bool occurrence_is_masked(const struct occurrence *o, const struct trie_node *node,
				 enum mask_mode mode)
{
	if (!node->is_secret) /* but it may be the start of one that was cut off */
		return o->len >= CUT_MIN && !node->begins_exempt &&
		       (!o->at[o->len] || o->at[o->len] == '\'');
	if (node->is_exempt)
		return false;
	return !occurrence_is_ordinary(o) ||
	       (occurrence_is_word(o) && (mode == MASK_OUTPUT || occurrence_is_value(o)));
}

/* The longest secret that begins at `at`; its length is 0 if there is none. A name with a comma behind it is still that name. */
static struct occurrence find_secret(const char *text, const char *at,
				     enum mask_mode mode)
{
	struct occurrence o = {.text = text, .at = at}, longest = o;
	bool is_name = false;

	for (uint32_t i = trie_step(0, *at); i && trie.nodes[i].begins_secret;
	     i = trie_step(i, at[o.len])) {
		is_name = trie.nodes[i].is_exempt || (is_name && strchr(",;", at[o.len]));
		o.len++;
		o.written = trie.nodes[i].written;
		if (!is_name && occurrence_is_masked(&o, &trie.nodes[i], mode))
			longest = o;
	}
	return longest;
}

static char *mask_text(const char *text, enum mask_mode mode)
{
	struct strbuf out = STRBUF_INIT;
	const char *done = text;

	pthread_mutex_lock(&trie.lock);
	for (const char *at = text; *at;) {
		struct occurrence o = find_secret(text, at, mode);

		if (o.len == 0) {
			at++;
			continue;
		}
		strbuf_add(&out, done, (size_t)(at - done));
		if (mode != MASK_COLUMNS)
			strbuf_addstr(&out, o.written ? o.written : SECRET_MASK);
		else
			for (size_t n = utf8_count(at, o.len); n > 0; n--)
				strbuf_addch(&out, '*');
		at += o.len;
		done = at;
	}
	pthread_mutex_unlock(&trie.lock);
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

char *secret_mask_columns(const char *text)
{
	return mask_text(text, MASK_COLUMNS);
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
