#include "model/plan/request_id.h"

#include "base/strbuf.h"

#include <inttypes.h>

/* At the shortest interval of requests, 8 digits last for 57 days. */
enum { SEQ_DIGITS = 8, SEQS = REQUEST_SEQ_LAST + 1, SEARCH_BLOCK = 4096 };

const char *id_placeholder(enum id_form form)
{
	static const char *const names[] = {[ID_NONE] = "",
					    [ID_TEXT] = "{id}",
					    [ID_UUID] = "{uuid}",
					    [ID_NUMBER] = "{number}"};

	return names[form];
}

static const char *placeholder_find(const char *text, const char *from, enum id_form form)
{
	const char *name = id_placeholder(form);
	const char *at = *name ? strstr(from, name) : NULL;

	while (at && at > text && at[-1] == '$')
		at = strstr(at + 1, name);
	return at;
}

bool text_has_placeholder(const char *text, enum id_form form)
{
	return text && placeholder_find(text, text, form);
}

static const char *key_placeholder_find(const char *text, const char *from)
{
	const char *at = strstr(from, KEY_PLACEHOLDER);

	while (at && at > text &&
	       (at[-1] == '$' || (at[-1] == '{' && at[strlen(KEY_PLACEHOLDER)] == '}')))
		at = strstr(at + 1, KEY_PLACEHOLDER);
	return at;
}

bool text_has_key_placeholder(const char *text)
{
	return text && key_placeholder_find(text, text);
}

/* Takes the text. */
static char *request_key_fill(char *text, int64_t key)
{
	struct strbuf out = STRBUF_INIT;
	const char *from = text;

	for (const char *at; (at = key_placeholder_find(text, from));
	     from = at + strlen(KEY_PLACEHOLDER))
		strbuf_addf(&out, "%.*s%" PRId64, (int)(at - from), from, key);
	strbuf_addstr(&out, from);
	free(text);
	return strbuf_detach(&out);
}

const char *request_id_write(char out[REQUEST_ID_MAX], const struct id_series *s,
			     uint32_t seq)
{
	unsigned workload = (unsigned)(s->workload % 100);

	seq %= SEQS;
	if (s->form == ID_UUID)
		(void)snprintf(out, REQUEST_ID_MAX,
			       "%08" PRIx32 "-6b63-40%02u-8000-0000%08" PRIu32, s->run,
			       workload, seq);
	else if (s->form == ID_NUMBER) /* below 2^53, and above times in microseconds */
		(void)snprintf(out, REQUEST_ID_MAX, "%" PRIu32 "%02u%08" PRIu32,
			       300000 + s->run % 600000, workload, seq);
	else
		(void)snprintf(out, REQUEST_ID_MAX, "kc%08" PRIx32 "w%02un%08" PRIu32,
			       s->run, workload, seq);
	return out;
}

char *request_id_fill(const char *text, const struct id_series *s, uint32_t seq)
{
	struct strbuf out = STRBUF_INIT;
	char id[REQUEST_ID_MAX];
	const char *from = text, *at;

	if (!text)
		return NULL;
	while ((at = placeholder_find(text, from, s->form))) {
		strbuf_add(&out, from, (size_t)(at - from));
		strbuf_addstr(&out, request_id_write(id, s, seq));
		from = at + strlen(id_placeholder(s->form));
	}
	strbuf_addstr(&out, from);
	return s->keys ? request_key_fill(strbuf_detach(&out), seq % s->keys + 1)
		       : strbuf_detach(&out);
}

/* ---- searching ---- */

/* Copies the bytes as they are compared. Returns the length of the copy. */
static size_t id_search_fold(const struct id_search *s, char *to, const char *from,
			     size_t n)
{
	size_t len = 0;

	for (size_t i = 0; i < n; i++) {
		char c = from[i];

		to[len] = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
		len += c != '-' || !s->skips_hyphens;
	}
	return len;
}

void id_search_init(struct id_search *s, const struct id_series *series,
		    id_found_fn *found, void *arg)
{
	char id[REQUEST_ID_MAX];

	*s = (struct id_search){
		.skips_hyphens = series->form == ID_UUID, .found = found, .arg = arg};
	(void)request_id_write(id, series, 0);
	s->prefix_len = id_search_fold(s, s->prefix, id, strlen(id) - SEQ_DIGITS);
}

static bool seq_read(const char *digits, uint32_t *out)
{
	*out = 0;
	for (int i = 0; i < SEQ_DIGITS; i++) {
		if (digits[i] < '0' || digits[i] > '9')
			return false;
		*out = *out * 10 + (uint32_t)(digits[i] - '0');
	}
	return true;
}

/* Reports the ids in `text`, and keeps its end if an id may begin there. */
static void id_search_block(struct id_search *s, const char *text, size_t len)
{
	size_t id_len = s->prefix_len + SEQ_DIGITS, at = 0;
	uint32_t seq;

	while (at + id_len <= len) {
		if (text[at] == s->prefix[0] &&
		    memcmp(text + at, s->prefix, s->prefix_len) == 0 &&
		    seq_read(text + at + s->prefix_len, &seq)) {
			s->found(s->arg, seq);
			at += id_len;
		} else {
			at++;
		}
	}
	s->tail_len = len - at;
	memcpy(s->tail, text + at, s->tail_len);
}

void id_search_feed(struct id_search *s, const void *bytes, size_t n)
{
	char block[REQUEST_ID_MAX + SEARCH_BLOCK];

	for (size_t at = 0; at < n; at += SEARCH_BLOCK) {
		size_t take = n - at < SEARCH_BLOCK ? n - at : SEARCH_BLOCK;
		size_t len = s->tail_len;

		memcpy(block, s->tail, len);
		len += id_search_fold(s, block + len, (const char *)bytes + at, take);
		id_search_block(s, block, len);
	}
}

void id_search_break(struct id_search *s)
{
	s->tail_len = 0;
}
