/* chart_lanes.c - the upper panel of the timeline's picture: phases, actions, rows and legend. */
#include "base/mem.h"
#include "runner/report/document/answers.h"
#include "runner/report/document/canvas.h"
#include "runner/report/render/escape.h"
#include "runner/report/timeline/look_inks.h"

constexpr int LANE_HEIGHT = 21;
/* Of the column with the names of the rows. */
constexpr int LANE_NAMES_LEAST = 84;
constexpr int LANE_NAMES_MOST = 210;

static int int_larger(int a, int b)
{
	return a > b ? a : b;
}

static int int_smaller(int a, int b)
{
	return a < b ? a : b;
}

struct chart_lanes {
	struct chart_lane {
		struct timeline_row row;
		const char *label;
	} * at;
	size_t len;
};

static void chart_lanes_release(struct chart_lanes *all)
{
	for (size_t i = 0; i < all->len; i++)
		timeline_row_release(&all->at[i].row);
	free(all->at);
}

/* ---- which rows, in which words ---- */

/* Without details, the pictures of the steps show the ISR. */
static bool chart_shows_row(const struct writer *w, enum row_kind kind, size_t index)
{
	return w->is_verbose ||
	       (kind != ROW_ISR && (kind != ROW_WORKLOAD || workload_is_main(w, index)));
}

/* Workloads are called as in the document's text. */
static const char *chart_row_label(const struct writer *w, const struct timeline_row *r,
				   size_t index)
{
	static const enum msg_id kinds[] = {[WORKLOAD_PRODUCE] = MSG_G_PRODUCER,
					    [WORKLOAD_CONSUME] = MSG_G_CONSUMER,
					    [WORKLOAD_REQUEST] = MSG_G_CLIENT};

	if (r->kind == ROW_WORKLOAD)
		return w_plain(
			w, MESSAGE_OF(kinds[w->plan->workloads[index].kind], r->name));
	return message_pool_keep(timeline_row_label(r, w->lang));
}

/* One bar with its number for each size. */
static void chart_join_isr(struct timeline_row *r)
{
	size_t n = 0;

	for (size_t i = 0; i < r->len; i++) {
		struct row_bar b = r->bars[i];

		b.look = b.look == LOOK_FINE ? LOOK_NAMED : b.look;
		if (b.look == LOOK_UNKNOWN)
			b.value = -1;
		b.text = b.value < 0 ? MESSAGE_PLAIN(STATE_NOT_OBSERVED)
				     : message_textf("ISR %d", b.value);
		if (n && r->bars[n - 1].value == b.value && r->bars[n - 1].look == b.look)
			r->bars[n - 1].to_ns = b.to_ns;
		else
			r->bars[n++] = b;
	}
	r->len = n;
}

static struct chart_lanes chart_lanes_make(const struct writer *w)
{
	static const enum row_kind kinds[] = {ROW_NODE, ROW_CONTROLLER, ROW_WORKLOAD,
					      ROW_YOURS, ROW_ISR};
	struct chart_lanes all = {};

	for (size_t k = 0; k < ARRAY_LEN(kinds); k++)
		for (size_t i = 0; i < timeline_rows_count(w->f, kinds[k]); i++) {
			if (!chart_shows_row(w, kinds[k], i))
				continue;

			struct timeline_row r = timeline_row_make(w->f, kinds[k], i);

			if (r.kind == ROW_ISR)
				chart_join_isr(&r);
			*GROW(all.at, all.len) = (struct chart_lane){
				r, chart_row_label(w, &r, i)};
		}
	return all;
}

/* ---- phases and actions ---- */

/* Phases of one number have the name of the first, as their step has. Where that has no room, it is added to `unnamed`. */
static void chart_draw_phases(struct canvas *c, struct ids *unnamed)
{
	const struct phase_finding *p = c->w->f->phases;

	for (size_t i = 0; i < c->w->plan->n_phases && p[i].begun; i++) {
		size_t first = i;
		struct picture_box b = {canvas_x(c, p[i].begin_ns), c->top, 0,
					CANVAS_LINE + 2};

		i = canvas_last_of_number(c, first);
		b.width = canvas_x(c, p[i].end_ns) - b.x;
		draw_rect(c->out, "phase", b, 0);
		if (!canvas_label(c, b, w_phase_title(c->w, first), nullptr) &&
		    canvas_label(c, b, w_phase_number(c->w, first), nullptr))
			ids_add_once(unnamed, (int32_t)first);
	}
	c->top += CANVAS_LINE + 2;
}

/* The text of an action. Its line hangs from it at `x`, through all tiers beneath. */
struct action_flag {
	int x, tier, from, to;
	const char *text;
};

/* Do their texts overlap, or does the line of one pass the text of the other, if that counts? */
static bool action_flags_collide(const struct action_flag *a, const struct action_flag *b,
				 bool counts_lines)
{
	const struct action_flag *upper = a->tier < b->tier ? a : b,
				 *lower = upper == a ? b : a;

	if (a->tier == b->tier)
		return a->from <= b->to && b->from <= a->to;
	return counts_lines && upper->x > lower->from && upper->x < lower->to;
}

/* In the highest free tier. */
static bool action_flag_place(struct action_flag *flag, const struct action_flag *others,
			      size_t n, bool counts_lines)
{
	int tiers = counts_lines ? 4 : 9;

	for (flag->tier = 0; flag->tier < tiers; flag->tier++) {
		size_t i = 0;

		while (i < n && !action_flags_collide(flag, &others[i], counts_lines))
			i++;
		if (i == n)
			return true;
	}
	return false;
}

/* Right of its line, or else left of it. */
static struct action_flag action_flag_of(const struct canvas *c, const struct row_bar *b)
{
	int x = canvas_x(c, b->from_ns),
	    room = int_larger(x, PICTURE_WIDTH - x) - CANVAS_MARGIN;
	const char *text = message_pool_keep(
		picture_text_fit(w_plain(c->w, b->text), FONT_PLAIN, room));
	int width = picture_text_width(text, FONT_PLAIN) + CANVAS_MARGIN;
	int from = x + width > PICTURE_WIDTH ? x - width : x;

	return (struct action_flag){x, 0, from, from + width, text};
}

/* In a crowd, lines pass behind texts. An action without any place has only its line through the rows. */
static void chart_draw_actions(struct canvas *c)
{
	constexpr int tier_height = 14;
	SCOPED(timeline_row_release)
	struct timeline_row r = timeline_row_make(c->w->f, ROW_ACTIONS, 0);
	struct action_flag *flags = xcalloc(r.len + 1, sizeof(*flags));
	int top = c->top + 2;
	size_t n = 0;

	for (size_t i = 0; i < r.len; i++) {
		flags[n] = action_flag_of(c, &r.bars[i]);
		if (action_flag_place(&flags[n], flags, n, true) ||
		    action_flag_place(&flags[n], flags, n, false))
			c->top = int_larger(c->top,
					    top + (flags[n++].tier + 1) * tier_height);
	}
	for (const struct action_flag *flag = flags; flag < flags + n; flag++)
		canvas_action_line(c, flag->x, top + flag->tier * tier_height + 1,
				   c->top);
	for (const struct action_flag *flag = flags; flag < flags + n; flag++) {
		struct picture_box b = {flag->from + 1, top + flag->tier * tier_height,
					flag->to - flag->from - 2, tier_height};
		bool is_left = flag->from < flag->x;

		strbuf_addstr(c->out, "\n<g>");
		draw_rect(c->out, "paper", b, 0);
		(void)draw_text(c->out,
				(struct text_place){flag->x + (is_left ? -3 : 3),
						    b.y + 10, b.width, FONT_PLAIN,
						    is_left ? "kp-e" : nullptr},
				flag->text);
		strbuf_addstr(c->out, "</g>");
	}
	free(flags);
}

/* ---- rows ---- */

/* Of a bar in the middle of `lane`. */
static struct picture_box chart_bar_box(enum bar_look look, struct picture_box lane)
{
	static const int heights[] = {[BAR_THIN] = 5, [BAR_MEDIUM] = 13, [BAR_HIGH] = 19};
	int height = int_smaller(heights[look_inks[look].height], lane.height);

	return (struct picture_box){lane.x, lane.y + (lane.height - height) / 2,
				    lane.width, height};
}

/* Its whole text, or what fits of it. What was done to a node stands above the rows. */
static void chart_label_bar(const struct canvas *c, enum row_kind kind,
			    const struct row_bar *b, struct picture_box box)
{
	const char *look = look_inks[b->look].is_dark ? "kp-m kp-inv" : nullptr;

	if (look_inks[b->look].height == BAR_THIN ||
	    (kind != ROW_NODE && canvas_label(c, box, w_plain(c->w, b->text), look)))
		return;
	if (b->state != MSG_COUNT)
		(void)canvas_label(c, box, canvas_words(c, b->state), look);
	else if (b->value >= 0 && kind == ROW_CONTROLLER)
		(void)canvas_label(
			c, box, topology_name(&c->w->f->run->header.topology, b->value),
			look);
	else if (b->value >= 0)
		(void)canvas_label(c, box, message_signed(b->value).en, look);
}

/* The shortest bar is still seen. Controllers that follow each other have two shades. */
static void chart_draw_bars(const struct canvas *c, const struct timeline_row *r,
			    enum bar_look look)
{
	constexpr int least = 2;
	int drawn_to = 0;

	for (size_t i = 0, n = 0; i < r->len; i++) {
		const struct row_bar *b = &r->bars[i];
		int x = canvas_x(c, b->from_ns),
		    to = int_larger(canvas_x(c, b->to_ns), x + least);

		if (b->look != look || to <= drawn_to)
			continue;

		struct picture_box box = chart_bar_box(
			look, (struct picture_box){x, c->top, to - x, LANE_HEIGHT});
		bool is_second = r->kind == ROW_CONTROLLER && look == LOOK_NAMED &&
				 n++ % 2;

		draw_rect(c->out, is_second ? "second" : look_inks[look].name, box, 0);
		chart_label_bar(c, r->kind, b, box);
		drawn_to = to;
	}
}

/* Worse looks come later, and so lie on top. */
static void chart_draw_lane(struct canvas *c, const struct chart_lane *lane)
{
	xml_tag(c->out, "\n<g data-row=\"%s\">", lane->label);
	(void)draw_text(c->out,
			(struct text_place){c->left - CANVAS_MARGIN,
					    c->top + LANE_HEIGHT / 2 + 4,
					    c->left - CANVAS_MARGIN, FONT_PLAIN, "kp-e"},
			lane->label);
	for (enum bar_look look = 0; look < LOOK_COUNT; look++)
		chart_draw_bars(c, &lane->row, look);
	strbuf_addstr(c->out, "</g>");
	c->top += LANE_HEIGHT;
}

/* ---- the legend ---- */

static bool chart_lanes_have(const struct chart_lanes *all, unsigned kinds,
			     enum bar_look look)
{
	for (size_t i = 0; i < all->len; i++)
		for (size_t k = 0;
		     kinds & 1U << all->at[i].row.kind && k < all->at[i].row.len; k++)
			if (all->at[i].row.bars[k].look == look)
				return true;
	return false;
}

static void chart_name_keys(const struct canvas *c, const char *name)
{
	(void)draw_text(c->out,
			(struct text_place){c->left - CANVAS_MARGIN,
					    c->top + CANVAS_BASELINE, c->left, FONT_PLAIN,
					    "kp-e kp-dim"},
			name);
}

/* Those keys that a row of one of the `kinds`, a bit each, has. */
static void chart_draw_keys(struct canvas *c, const struct chart_lanes *all,
			    unsigned kinds, enum msg_id name, const struct legend *l)
{
	constexpr int swatch = 14;
	int x = c->left;

	for (const struct legend_key *key = l->key; key < l->key + l->len; key++) {
		if (!chart_lanes_have(all, kinds, key->look))
			continue;
		if (x == c->left)
			chart_name_keys(c, canvas_words(c, name));

		int at = canvas_flow(c, &x, swatch + 4, canvas_words(c, key->state));

		draw_rect(c->out, look_inks[key->look].name,
			  chart_bar_box(key->look,
					(struct picture_box){at, c->top + 2, swatch, 12}),
			  0);
	}
	if (x > c->left)
		c->top += CANVAS_LINE;
}

static void chart_draw_legend(struct canvas *c, const struct chart_lanes *all)
{
	static const struct legend isr = {{{LOOK_NAMED, MSG_G_ISR_FULL},
					   {LOOK_DEGRADED, MSG_G_ISR_SHORT},
					   {LOOK_DOWN, MSG_G_ISR_TOO_SMALL},
					   {LOOK_LAST_KNOWN, MSG_G_ISR_FROZEN},
					   {LOOK_UNKNOWN, MSG_STATE_NOT_OBSERVED}},
					  5};
	struct legend nodes = {}, clients = {};

	legend_add(&nodes, c->w->f, ROW_NODE);
	legend_add(&clients, c->w->f, ROW_WORKLOAD);
	legend_add(&clients, c->w->f, ROW_YOURS);
	chart_draw_keys(c, all, 1U << ROW_NODE, MSG_G_NODES, &nodes);
	chart_draw_keys(c, all, 1U << ROW_WORKLOAD | 1U << ROW_YOURS, MSG_G_CLIENTS,
			&clients);
	chart_draw_keys(c, all, 1U << ROW_ISR, MSG_G_ISR, &isr);
}

static void chart_draw_phase_names(struct canvas *c, const struct ids *phases)
{
	int x = c->left;

	chart_name_keys(c, message_textf("%s:", canvas_words(c, MSG_T_PHASE)).en);
	for (size_t i = 0; i < phases->len; i++)
		(void)canvas_flow(c, &x, 0, w_phase_title(c->w, (size_t)phases->id[i]));
	c->top += CANVAS_LINE;
}

void canvas_draw_lanes(struct canvas *c)
{
	SCOPED(chart_lanes_release) struct chart_lanes all = chart_lanes_make(c->w);
	SCOPED(ids_release) struct ids unnamed = {};

	c->left = LANE_NAMES_LEAST;
	for (size_t i = 0; i < all.len; i++)
		c->left = int_larger(c->left,
				     picture_text_width(all.at[i].label, FONT_PLAIN) +
					     CANVAS_MARGIN);
	c->left = int_smaller(c->left, LANE_NAMES_MOST);
	chart_draw_phases(c, &unnamed);
	chart_draw_actions(c);
	canvas_backdrop(c, (int)all.len * LANE_HEIGHT + 2);
	for (size_t i = 0; i < all.len; i++)
		chart_draw_lane(c, &all.at[i]);
	c->top += 2;
	canvas_axis(c, MSG_G_SECONDS);
	chart_draw_legend(c, &all);
	/* Without details, the headings of the steps have them. */
	if (unnamed.len && c->w->is_verbose)
		chart_draw_phase_names(c, &unnamed);
	c->top += CANVAS_MARGIN;
}
