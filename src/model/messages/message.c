#include "model/messages/message.h"

#include "base/mem.h"
#include "model/messages/recorded.h"
#include "model/messages/styled.h"

#include <inttypes.h>

enum { MOST_VALUES = 9 }; /* a place in a row is one digit */

/* A buffer has room to spare, which the pool need not keep. */
static const char *message_keep(struct strbuf *text)
{
	const char *kept = message_pool_keep(xstrdup(strbuf_text(text)));

	strbuf_release(text);
	return kept;
}

const char *message_in(const struct message *m, enum lang lang)
{
	return text_in(m->en, m->ru, lang);
}

const char *message_styled(const struct message *m, enum lang lang)
{
	const char *plain = message_in(m, lang);

	if (m->styled[lang])
		return m->styled[lang];
	return plain && styled_has_marks(plain)
		       ? message_pool_keep(styled_of_plain(plain))
		       : plain;
}

/* ---- rows ---- */

typedef const char *message_text_fn(const struct message *m, enum lang lang);

static const char *message_render(const char *row, enum lang lang,
				  const struct message *values, message_text_fn *text_of)
{
	const char *texts[MOST_VALUES + 1] = {NULL};
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; values && i < MOST_VALUES && values[i].en; i++)
		texts[i] = text_of(&values[i], lang);
	phrase_fill(&out, row, lang, texts);
	return message_keep(&out);
}

static const char *message_render_styled(const char *row, enum lang lang,
					 const struct message *values)
{
	bool has_styles = strpbrk(row, "`*") != NULL;
	const char *text;
	char *marked;

	for (size_t i = 0; values && i < MOST_VALUES && values[i].en; i++)
		has_styles |= values[i].styled[lang] != NULL;
	if (!has_styles)
		return NULL;
	marked = styled_of_markup(row);
	text = message_render(marked, lang, values, message_styled);
	free(marked);
	return text;
}

static struct message message_of_rows(enum msg_id id, const char *english,
				      const char *russian, const struct message *values)
{
	return (struct message){
		.en = message_render(english, LANG_EN, values, message_in),
		.ru = message_render(russian, LANG_RU, values, message_in),
		.id = id,
		.styled = {[LANG_EN] = message_render_styled(english, LANG_EN, values),
			   [LANG_RU] = message_render_styled(russian, LANG_RU, values)}};
}

struct message message_make(enum msg_id id, const struct message *values)
{
	return message_of_rows(id, phrase_template(id, LANG_EN),
			       phrase_template(id, LANG_RU), values);
}

struct message message_fill(const char *row, const struct message *values)
{
	return message_of_rows(MSG_COUNT, row, row, values);
}

/* ---- values ---- */

static struct message message_of_kept(const char *english, const char *russian)
{
	return (struct message){.en = english, .ru = russian, .id = MSG_COUNT};
}

struct message message_text(const char *text)
{
	const char *kept = message_pool_keep(xstrdup(text ? text : "?"));

	return message_of_kept(kept, kept);
}

struct message message_textf(const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	const char *kept;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	kept = message_keep(&text);
	return message_of_kept(kept, kept);
}

struct message message_code(const char *text)
{
	return MESSAGE_FILL("`{0}`", text);
}

struct message message_pair(const char *english, const char *russian)
{
	return message_of_kept(message_text(english).en, message_text(russian).en);
}

struct message message_number(uint64_t n)
{
	return message_textf("%" PRIu64, n);
}

struct message message_signed(int64_t n)
{
	return message_textf("%" PRId64, n);
}

struct message message_units(const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT, russian = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	units_in_russian(strbuf_text(&text), &russian);
	return message_of_kept(message_keep(&text), message_keep(&russian));
}

struct message message_decimal(double n, int digits)
{
	return message_units("%.*f", digits, n);
}

struct message message_bytes(int64_t bytes)
{
	return message_units("%s", BYTES_TEXT(bytes));
}

struct message message_duration(int64_t ns)
{
	return message_units("%s", DURATION_TEXT(ns));
}

struct message message_outage(int64_t ns, int64_t bar_ns, enum outage_form form)
{
	return message_units("%s", OUTAGE_TEXT(ns, bar_ns, form));
}

struct message message_outage_briefly(int64_t ns, int64_t bar_ns, enum outage_form form)
{
	if (outage_is_pause(ns))
		return MESSAGE_PLAIN(UNDER_A_SECOND);
	return message_outage(ns, bar_ns, form);
}

struct message message_at(int64_t ns)
{
	return message_units("%+.2f s", ns_to_s(ns));
}

struct message message_recorded(const char *text)
{
	struct strbuf russian = STRBUF_INIT;

	recorded_in_russian(text, &russian);
	return message_of_kept(message_text(text).en, message_keep(&russian));
}

struct message message_of_names(const struct text_list *names)
{
	enum { NAMES_SHOWN = 3 };
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < names->len && i < NAMES_SHOWN; i++)
		message_append(&all, ", ", message_text(names->items[i]));
	return names->len > NAMES_SHOWN
		       ? MESSAGE(STORY_MORE, all, names->len - NAMES_SHOWN)
		       : all;
}

/* ---- lists ---- */

static const char *message_join_texts(const struct message_list *all, const char *between,
				      enum lang lang, message_text_fn *text_of)
{
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < all->len; i++) {
		strbuf_addstr(&out, i ? between : "");
		strbuf_addstr(&out, text_of(&all->at[i], lang));
	}
	return message_keep(&out);
}

struct message message_list_join(const struct message_list *all, const char *between)
{
	struct message m = message_of_kept(
		message_join_texts(all, between, LANG_EN, message_in),
		message_join_texts(all, between, LANG_RU, message_in));

	for (enum lang lang = 0; lang < LANG_COUNT; lang++)
		for (size_t i = 0; i < all->len && !m.styled[lang]; i++)
			if (all->at[i].styled[lang])
				m.styled[lang] = message_join_texts(all, between, lang,
								    message_styled);
	return m;
}

struct message message_list_and(const struct message_list *all)
{
	if (all->len < 2)
		return message_list_join(all, "");
	return MESSAGE_FILL(
		"{0}{1}{2}",
		message_list_join(&(struct message_list){all->at, all->len - 1}, ", "),
		MESSAGE_PLAIN(AND), all->at[all->len - 1]);
}

/* The list moves whenever its length is a power of two. */
void message_list_add(struct message_list *all, struct message m)
{
	if (!m.en)
		return;
	if ((all->len & (all->len - 1)) == 0) {
		struct message *larger = xcalloc(2 * all->len + 1, sizeof(*larger));

		for (size_t i = 0; i < all->len; i++)
			larger[i] = all->at[i];
		all->at = message_pool_keep(larger);
	}
	all->at[all->len++] = m;
}

void message_append(struct message *to, const char *between, struct message next)
{
	struct message both[] = {*to, next};

	if (!to->en)
		*to = next;
	else if (next.en)
		*to = message_list_join(&(struct message_list){both, 2}, between);
}
