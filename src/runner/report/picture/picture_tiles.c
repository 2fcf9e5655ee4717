/* picture_tiles.c - the figures above the nodes, the clients below them, and the summary. */
#include "runner/report/picture/picture_svg.h"

#include "base/mem.h"
#include "runner/report/render/escape.h"

/* ---- the tiles ---- */

struct tile {
	const char *key;
	struct message caption, value;
	/* "plain", "warn", "bad" or "stale" */
	const char *look;
};

static const char *scene_controller_name(const struct picture_cast *c,
					 const struct scene *s)
{
	for (size_t i = 0; i < c->n_nodes; i++)
		if (c->nodes[i].id == s->controller)
			return c->nodes[i].name;
	return message_textf("%d", s->controller).en;
}

static struct tile tile_of_controller(const struct picture_cast *c, const struct scene *s)
{
	struct tile t = {"controller", MESSAGE_PLAIN(PICTURE_CONTROLLER),
			 MESSAGE_PLAIN(PICTURE_UNKNOWN), "stale"};

	if (s->has_controller == TRUTH_NO)
		return (struct tile){t.key, t.caption, MESSAGE_PLAIN(STATE_NO_CONTROLLER),
				     "bad"};
	if (s->has_controller == TRUTH_UNKNOWN)
		return t;
	return (struct tile){t.key,
			     s->epoch < 0 ? t.caption
					  : MESSAGE(PICTURE_CONTROLLER_IN, s->epoch),
			     message_text(scene_controller_name(c, s)), "plain"};
}

static struct message picture_share(size_t part, size_t whole)
{
	return MESSAGE(PICTURE_SHARE, part, whole);
}

static struct tile tile_of_voters(UNUSED const struct picture_cast *c,
				  const struct scene *s)
{
	struct tile t = {"voters", MESSAGE_PLAIN(PICTURE_VOTERS),
			 picture_share(s->voters_up, s->voters), "plain"};

	if (s->voters_unknown == s->voters)
		t.value = MESSAGE_PLAIN(PICTURE_UNKNOWN);
	else if (s->voters_unknown)
		t.value = MESSAGE(PICTURE_AT_LEAST, t.value);
	if (!s->voters || s->voters_unknown)
		t.look = "stale";
	else if (s->voters_up < s->voters)
		t.look = s->voters_up < quorum_majority(s->voters) ? "bad" : "warn";
	return t;
}

static struct tile tile_of_metadata(const struct scene *s, struct tile t)
{
	if (!s->partitions)
		t.value = message_text("–");
	if (!s->partitions || (s->staleness != MSG_COUNT && strcmp(t.look, "plain") == 0))
		t.look = "stale";
	return t;
}

static struct tile tile_of_online(UNUSED const struct picture_cast *c,
				  const struct scene *s)
{
	return tile_of_metadata(
		s, (struct tile){"online", MESSAGE_PLAIN(PICTURE_ONLINE),
				 picture_share(s->partitions - s->isr.leaderless,
					       s->partitions),
				 s->isr.leaderless ? "bad" : "plain"});
}

static struct tile tile_of_in_sync(UNUSED const struct picture_cast *c,
				   const struct scene *s)
{
	return tile_of_metadata(
		s, (struct tile){"in-sync", MESSAGE_PLAIN(PICTURE_IN_SYNC),
				 picture_share(s->isr.in_sync, s->isr.replicas),
				 s->isr.in_sync < s->isr.replicas ? "warn" : "plain"});
}

static struct tile tile_of_under_replicated(UNUSED const struct picture_cast *c,
					    const struct scene *s)
{
	return tile_of_metadata(
		s,
		(struct tile){"under-replicated", MESSAGE_PLAIN(PICTURE_UNDER_REPLICATED),
			      message_number(s->isr.under_replicated),
			      s->isr.under_replicated ? "warn" : "plain"});
}

static void draw_tile(struct drawing *d, const struct tile *t, struct picture_box b)
{
	struct text_place p = {b.x + PICTURE_PAD, b.y + 14, b.width - PICTURE_PAD - 2,
			       FONT_PLAIN, "kp-dim"};
	const char *value = drawn_words(d, t->value);

	xml_tag(d->out, "\n<g data-tile=\"%s\">", t->key);
	draw_rect(d->out, t->look, b, 4);
	(void)draw_text(d->out, p, drawn_words(d, t->caption));
	p.y += 16;
	p.font = picture_text_width(value, FONT_LARGE) <= p.width ? FONT_LARGE
								  : FONT_BOLD;
	p.look = strcmp(t->look, "stale") == 0 ? "kp-old"
		 : strcmp(t->look, "bad") == 0 ? "kp-red"
					       : NULL;
	(void)draw_text(d->out, p, value);
	strbuf_addstr(d->out, "</g>");
}

void draw_tiles(struct drawing *d)
{
	static const struct {
		struct tile (*make)(const struct picture_cast *, const struct scene *);
		int width;
	} tiles[] = {{tile_of_controller, 158},
		     {tile_of_voters, 92},
		     {tile_of_online, 126},
		     {tile_of_in_sync, 126},
		     {tile_of_under_replicated, 142}};
	struct picture_box b = {PICTURE_MARGIN, TILES_TOP, 0, TILE_HEIGHT};

	for (size_t i = 0; i < ARRAY_LEN(tiles); i++) {
		struct tile now = tiles[i].make(d->cast, d->now),
			    before = tiles[i].make(d->cast, d->before);

		b.width = tiles[i].width;
		draw_tile(d, &now, b);
		draw_change(d, b,
			    strcmp(now.value.en, before.value.en) != 0 ||
				    strcmp(now.caption.en, before.caption.en) != 0);
		b.x += b.width + PICTURE_GAP;
	}
}

/* ---- writing and reading ---- */

static const char *chip_look(enum bar_look look)
{
	if (look == LOOK_FINE)
		return "good";
	if (look <= LOOK_NAMED)
		return "plain";
	if (look >= LOOK_LAST_KNOWN)
		return "stale";
	return look >= LOOK_STOPPED || look == LOOK_ERRORS || look == LOOK_HIT ? "bad"
									       : "warn";
}

static enum msg_id chip_state(struct legend_key k)
{
	return k.state == MSG_STATE_UNSCHEDULED ? MSG_PICTURE_FLAT_OUT : k.state;
}

static struct message chip_caption(const struct witnesses *w, enum duty duty, size_t chip)
{
	static const enum msg_id names[DUTIES] = {[DUTY_DAMAGED] = MSG_PICTURE_BY_THE_END,
						  [DUTY_WRITING] = MSG_PICTURE_WRITING,
						  [DUTY_READING] = MSG_PICTURE_READING,
						  [DUTY_PROGRAMS] = MSG_PICTURE_PROGRAM};
	const struct timeline_row *row = &w->at[chip].row;

	if (duty == DUTY_WHOLE_CLUSTER)
		return MESSAGE_PLAIN(PICTURE_WHOLE_CLUSTER);
	if (w->are_ours)
		return MESSAGE_OF(names[duty], MESSAGE_PLAIN(PICTURE_OUR_CLIENTS));
	if (chip + 1 == PICTURE_CHIPS && w->len > PICTURE_CHIPS)
		return MESSAGE_OF(names[duty], MESSAGE(PICTURE_MORE, w->len - chip));
	if (!row->name)
		return MESSAGE_OF(names[duty], row->what);
	return duty == DUTY_PROGRAMS
		       ? MESSAGE_OF(names[duty], row->name)
		       : MESSAGE_OF(names[duty],
				    MESSAGE_FILL("{0} {1}", row->what, row->name));
}

void draw_duty(struct drawing *d, enum duty duty)
{
	static const char *const keys[DUTIES] = {"damaged", "writing", "reading",
						 "program", "whole-cluster"};
	const struct witnesses *w = &d->cast->duties[duty];

	for (size_t i = 0; i < cast_chips(w); i++) {
		struct legend_key now = d->now->chips[duty][i];
		struct picture_box b = d->layout->chips[duty][i];

		draw_tile(d,
			  &(struct tile){keys[duty], chip_caption(w, duty, i),
					 message_make(chip_state(now), NULL),
					 chip_look(now.look)},
			  b);
		draw_change(d, b,
			    chip_state(now) != chip_state(d->before->chips[duty][i]));
	}
}

/* ---- in one line ---- */

struct message scene_summary(const struct picture_cast *c, const struct scene *s)
{
	struct message m = MESSAGE_NONE;
	size_t up = 0, troubled = 0, unknown = 0;

	for (size_t i = 0; i < c->n_nodes; i++) {
		up += s->nodes[i].look == NODE_LOOKS_UP;
		troubled += s->nodes[i].look == NODE_LOOKS_HIT ||
			    s->nodes[i].look == NODE_LOOKS_SILENT;
		unknown += s->nodes[i].look == NODE_LOOKS_UNKNOWN;
	}
	if (unknown < c->n_nodes)
		m = MESSAGE(PICTURE_SAYS_NODES, picture_share(up + troubled, c->n_nodes));
	if (troubled)
		m = MESSAGE(PICTURE_SAYS_TROUBLED, m, troubled);
	message_append(&m, "; ",
		       MESSAGE(PICTURE_SAYS_CONTROLLER, tile_of_controller(c, s).value));
	if (s->partitions)
		message_append(
			&m, "; ",
			MESSAGE(PICTURE_SAYS_IN_SYNC, tile_of_in_sync(c, s).value));
	if (s->isr.leaderless)
		message_append(&m, ", ",
			       MESSAGE(PICTURE_SAYS_OFFLINE, s->isr.leaderless));
	if (c->lacks_topics && s->partitions)
		message_append(&m, ", ", MESSAGE_PLAIN(PICTURE_SOME_TOPICS));
	if (s->staleness != MSG_COUNT)
		message_append(&m, " ", MESSAGE_PLAIN(PICTURE_SAYS_STALE));
	return m;
}
