/*
 * message.h - a sentence of the findings or of a report, in each language.
 *
 * A message is made from a row of the catalogue and its values. A value is a name, a count or a message, so sentences can
 * contain others: MESSAGE(NODE_DOWN, "kafka2", MESSAGE(UNTIL, message_at(ns))).
 * Owner: the current pool (pool.h). A message never changes, so it is copied by assignment. A zeroed one is "none".
 * Threads: any. Fails: never.
 */
#ifndef MESSAGES_MESSAGE_H
#define MESSAGES_MESSAGE_H

#include "base/format.h"
#include "base/lists.h"
#include "model/messages/catalogue.h"
#include "model/messages/pool.h"

struct message {
	const char *en; /* NULL: none */
	const char *ru;
	enum msg_id id; /* MSG_COUNT: a name, a number or recorded text */
	/* The same with styles (styled.h) for the markup of its rows; NULL: they have none. */
	const char *styled[LANG_COUNT];
};

#define MESSAGE_NONE ((struct message){.id = MSG_COUNT})
/* For a place that is to stay empty. */
#define MESSAGE_EMPTY ((struct message){.en = "", .ru = "", .id = MSG_COUNT})

/* The values end with the first that is none; NULL: the row has no places. */
struct message message_make(enum msg_id id, const struct message *values);
/* The same with a row that is equal in each language, such as "{0} ({1})". */
struct message message_fill(const char *row, const struct message *values);

#define MESSAGE(id, ...)       MESSAGE_OF(MSG_##id, __VA_ARGS__)
#define MESSAGE_PLAIN(id)      message_make(MSG_##id, NULL)
#define MESSAGE_OF(id, ...)    message_make(id, VALUES(__VA_ARGS__))
#define MESSAGE_FILL(row, ...) message_fill(row, VALUES(__VA_ARGS__))

/* ---- values ---- */

/* A name, which is the same in each language; NULL: "?". */
struct message message_text(const char *text);
struct message message_textf(const char *fmt, ...) PRINTF_LIKE(1, 2);
/* A name that is printed as code. */
struct message message_code(const char *text);
/* "orders, payments, billing and 2 more" */
struct message message_of_names(const struct text_list *names);
/* Of a table that has both languages. */
struct message message_pair(const char *english, const char *russian);
struct message message_number(uint64_t n);
struct message message_signed(int64_t n);
/* A text of numbers and units: "3.81 s ± 200 ms" is "3,81 с ± 200 мс" in Russian. */
struct message message_units(const char *fmt, ...) PRINTF_LIKE(1, 2);
struct message message_decimal(double n, int digits);
struct message message_bytes(int64_t bytes);
struct message message_duration(int64_t ns);
/* See format_outage(). */
struct message message_outage(int64_t ns, int64_t bar_ns, enum outage_form form);
/* The same for a summary: see outage_is_pause(). */
struct message message_outage_briefly(int64_t ns, int64_t bar_ns, enum outage_form form);
/* "+10.31 s"; `ns` since the first phase began. */
struct message message_at(int64_t ns);
/* Recorded English text, translated if recorded.c has the sentence. */
struct message message_recorded(const char *text);

/* ---- lists ---- */

/* Appends `next` with `between` before it, unless nothing was there. Each call copies all: a long list is a message_list. */
void message_append(struct message *to, const char *between, struct message next);

/* Zeroed at first. It lives in the pool, too. */
struct message_list {
	struct message *at;
	size_t len;
};
/* None is not added. */
void message_list_add(struct message_list *all, struct message m);
/* These are an empty text if the list is empty. */
struct message message_list_join(const struct message_list *all, const char *between);
/* "a", "a and b", "a, b and c" */
struct message message_list_and(const struct message_list *all);

/* ---- its text; NULL: none ---- */

/* With the markup as the catalogue has it. */
const char *message_in(const struct message *m, enum lang lang);
/* For a tree of blocks. */
const char *message_styled(const struct message *m, enum lang lang);

/* ---- VALUES(): up to nine names, counts or messages as an array of messages ---- */

static inline struct message message_itself(struct message m)
{
	return m;
}

/* clang-format off */
#define AS_MESSAGE(x) _Generic((x), \
	struct message: message_itself, \
	char *: message_text, const char *: message_text, \
	unsigned short: message_number, unsigned: message_number, \
	unsigned long: message_number, unsigned long long: message_number, \
	short: message_signed, int: message_signed, long: message_signed, long long: message_signed)(x)
#define VALUES_1(x)      AS_MESSAGE(x)
#define VALUES_2(x, ...) AS_MESSAGE(x), VALUES_1(__VA_ARGS__)
#define VALUES_3(x, ...) AS_MESSAGE(x), VALUES_2(__VA_ARGS__)
#define VALUES_4(x, ...) AS_MESSAGE(x), VALUES_3(__VA_ARGS__)
#define VALUES_5(x, ...) AS_MESSAGE(x), VALUES_4(__VA_ARGS__)
#define VALUES_6(x, ...) AS_MESSAGE(x), VALUES_5(__VA_ARGS__)
#define VALUES_7(x, ...) AS_MESSAGE(x), VALUES_6(__VA_ARGS__)
#define VALUES_8(x, ...) AS_MESSAGE(x), VALUES_7(__VA_ARGS__)
#define VALUES_9(x, ...) AS_MESSAGE(x), VALUES_8(__VA_ARGS__)
#define VALUES_BY_COUNT(a, b, c, d, e, f, g, h, i, name, ...) name
#define VALUES(...) ((const struct message[]){ \
	VALUES_BY_COUNT(__VA_ARGS__, VALUES_9, VALUES_8, VALUES_7, VALUES_6, VALUES_5, \
			VALUES_4, VALUES_3, VALUES_2, VALUES_1, 0)(__VA_ARGS__), \
	{.id = MSG_COUNT}})
/* clang-format on */

#endif
