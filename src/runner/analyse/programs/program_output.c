#include "runner/analyse/programs/program_output.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "runner/analyse/subjects/durations.h"
#include "runner/record/service_log.h"

enum { KINDS_OF_A_WEIGHT = 32 };

/* ---- a line ---- */

void program_output_add(struct program_output *o, int64_t at_ns, const char *text)
{
	struct output_line *l;

	if (o->len && str_starts(text, SERVICE_LOG_GAP)) {
		*GROW(o->gaps.at, o->gaps.len) = (struct span){o->lines[o->len - 1].at_ns,
							       at_ns};
		return;
	}
	if (!text[strspn(text, " \t\r")])
		return;
	l = GROW(o->lines, o->len);
	*l = (struct output_line){.at_ns = at_ns, .text = text_without_colours(text)};
	l->kind = line_classify(l->text, &l->weight);
}

void program_output_release(struct program_output *o)
{
	for (size_t i = 0; i < o->len; i++) {
		free(o->lines[i].text);
		free(o->lines[i].kind);
	}
	free(o->lines);
	free(o->gaps.at);
}

/* ---- the lines of a time ---- */

static void output_digest_add(struct output_digest *d, const struct output_line *l)
{
	size_t of_weight = 0;

	d->lines++;
	for (size_t i = 0; i < d->len; i++) {
		struct output_kind *k = &d->kinds[i];

		of_weight += k->first->weight == l->weight;
		if (k->first->weight == l->weight &&
		    strcmp(k->first->kind, l->kind) == 0) {
			k->last = l;
			k->count++;
			return;
		}
	}
	if (of_weight < KINDS_OF_A_WEIGHT)
		*GROW(d->kinds, d->len) = (struct output_kind){l, l, 1};
}

static int output_kind_compare(const void *left, const void *right)
{
	const struct output_kind *a = left, *b = right;

	if (a->first->weight != b->first->weight)
		return a->first->weight > b->first->weight ? -1 : 1;
	if (a->count != b->count)
		return a->count > b->count ? -1 : 1;
	return a->first < b->first ? -1 : a->first > b->first;
}

struct output_digest program_output_within(const struct program_output *o, struct span s)
{
	struct output_digest d = {.has_gap = spans_covered(o->gaps.at, o->gaps.len, s) >
					     0};

	for (size_t i = 0; i < o->len; i++)
		if (o->lines[i].at_ns >= s.from_ns && o->lines[i].at_ns < s.to_ns)
			output_digest_add(&d, &o->lines[i]);
	if (d.len > 1)
		qsort(d.kinds, d.len, sizeof(*d.kinds), output_kind_compare);
	return d;
}

struct spans program_output_errors(const struct program_output *o)
{
	struct spans all = {0};

	for (size_t i = 0; i < o->len; i++) {
		int64_t at_ns = o->lines[i].at_ns;

		if (o->lines[i].weight != LINE_ERROR)
			continue;
		if (!all.len || at_ns - all.at[all.len - 1].to_ns > ERROR_LINES_JOINED_NS)
			GROW(all.at, all.len)->from_ns = at_ns;
		all.at[all.len - 1].to_ns = at_ns + ERROR_LINE_SHOWN_NS;
	}
	return all;
}
