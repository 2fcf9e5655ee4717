#include "runner/report/picture/picture_svg.h"

#include "base/mem.h"
#include "runner/report/picture/cluster_picture.h"
#include "runner/report/render/escape.h"

/* In grey print, the marks differ in fill, outline and shape. */
const char *cluster_picture_style(void)
{
	return SVG_STYLE
		".kp-old{fill:#566070;font-style:italic}"
		".kp-box{fill:#fff;stroke:#8b95a3}.kp-plain{fill:#f3f5f8;stroke:#d0d6de}"
		".kp-good{fill:#e6f5ec;stroke:#4c9a6d}.kp-warn{fill:#fff2cc;stroke:#b07a00}"
		".kp-bad{fill:#fbdedb;stroke:#9c1c15;stroke-width:2.2}"
		".kp-stale{fill:#fff;stroke:#566070;stroke-dasharray:3 2}"
		".kp-down{fill:#e6e8ec;stroke:#566070;stroke-dasharray:6 3}"
		".kp-L{fill:#17559c;stroke:#17559c}.kp-S{fill:#d5e6f9;stroke:#17559c}"
		".kp-l{fill:#b4bac4;stroke:#1c2430;stroke-dasharray:2 2}"
		".kp-s{fill:#fff;stroke:#566070;stroke-dasharray:2 2}"
		".kp-B{fill:#ffd666;stroke:#7a5500}.kp-X{fill:#fff;stroke:#d9837d}"
		".kp-boss{fill:#1c2430}.kp-new{fill:#8e24c9;stroke:#fff;stroke-width:1.5}";
}

const char *drawn_words(const struct drawing *d, struct message m)
{
	return message_in(&m, d->lang);
}

static const char *drawn_phrase(const struct drawing *d, enum msg_id id)
{
	return drawn_words(d, message_make(id, NULL));
}

void draw_change(struct drawing *d, struct picture_box b, bool has_changed)
{
	if (!has_changed)
		return;
	d->has_change = true;
	strbuf_addf(d->out, "<circle class=\"kp-new\" cx=\"%d\" cy=\"%d\" r=\"%d\"/>",
		    b.x + b.width - 2, b.y, b.width > CELL_SIDE ? 5 : 4);
}

/* ---- partitions ---- */

static void draw_mark(struct drawing *d, enum replica_mark mark, struct picture_box b)
{
	static const char *const looks[REPLICA_MARKS] = {[REPLICA_LEADS] = "L",
							 [REPLICA_IN_SYNC] = "S",
							 [REPLICA_LISTED_AS_LEADER] = "l",
							 [REPLICA_LISTED_IN_SYNC] = "s",
							 [REPLICA_BEHIND] = "B",
							 [REPLICA_OFFLINE] = "X"};

	d->has_mark[mark] = true;
	draw_rect(d->out, looks[mark], b,
		  mark == REPLICA_BEHIND ? (b.height + 1) / 2 : 0);
	if (mark == REPLICA_OFFLINE)
		strbuf_addf(d->out, "<path class=\"kp-X\" d=\"M%d %dl%d %d\"/>", b.x,
			    b.y + b.height, b.width, -b.height);
}

/* A node that has changed as a whole, or is down, has dots only where it has become the leader. */
static void draw_cells(struct drawing *d, size_t node, size_t shelf,
		       struct picture_box in)
{
	const struct scene_node *now = &d->now->nodes[node],
				*before = &d->before->nodes[node];
	int per_line = d->layout->shelves[shelf].cells_per_line;

	for (int i = 0; i < (int)d->cast->shelves[shelf].partitions; i++) {
		enum replica_mark mark = now->holdings[shelf].cells[i];
		struct picture_box b = {in.x + i % per_line * CELL_STEP,
					in.y + i / per_line * CELL_STEP, CELL_SIDE,
					CELL_SIDE};

		if (mark == REPLICA_ABSENT)
			continue;
		draw_mark(d, mark, b);
		strbuf_addf(d->out, "<text x=\"%d.5\" y=\"%d.5\"%s>%d</text>",
			    b.x + CELL_SIDE / 2, b.y + 12,
			    mark == REPLICA_LEADS ? " class=\"kp-b kp-inv\"" : "", i);
		draw_change(d, b,
			    mark != before->holdings[shelf].cells[i] &&
				    ((now->look == before->look && now->serves) ||
				     mark == REPLICA_LEADS));
	}
}

/* A single replica among thousands still gets some pixels. */
static void draw_bar(struct drawing *d, const struct node_holding *h, uint32_t all,
		     struct picture_box in)
{
	enum { LEAST = 6 };
	struct picture_box b = {in.x, in.y, 0, SUM_BAR_HEIGHT};
	int room = in.width, given = 0;
	uint64_t sum = 0;

	for (enum replica_mark m = REPLICA_LEADS; m < REPLICA_MARKS; m++)
		room -= h->count[m] ? LEAST : 0;
	for (enum replica_mark m = REPLICA_LEADS; m < REPLICA_MARKS; m++) {
		if (!h->count[m])
			continue;
		sum += h->count[m];
		b.width = LEAST + (int)(sum * (uint64_t)room / all) - given;
		given += b.width - LEAST;
		draw_mark(d, m, b);
		b.x += b.width;
	}
}

static void draw_sum(struct drawing *d, size_t node, size_t shelf, struct picture_box in)
{
	const struct node_holding *h = &d->now->nodes[node].holdings[shelf];
	uint32_t leads = h->count[REPLICA_LEADS] + h->count[REPLICA_LISTED_AS_LEADER];
	uint32_t in_sync = leads + h->count[REPLICA_IN_SYNC] +
			   h->count[REPLICA_LISTED_IN_SYNC];
	uint32_t all = in_sync + h->count[REPLICA_BEHIND] + h->count[REPLICA_OFFLINE];
	struct text_place p = {in.x, in.y + SUM_BAR_HEIGHT + 13, in.width + PICTURE_PAD,
			       FONT_PLAIN, d->now->nodes[node].serves ? NULL : "kp-old"};
	int width;

	if (!all)
		return;
	draw_bar(d, h, all, in);
	width = draw_text(d->out, p, drawn_words(d, MESSAGE(PICTURE_LEADS, leads)));
	if (d->layout->shelves[shelf].is_stacked)
		p.y += PICTURE_LINE - 1;
	else
		p.x += width + PICTURE_GAP;
	(void)draw_text(d->out, p, drawn_words(d, MESSAGE(PICTURE_ISR, in_sync, all)));
	draw_change(d,
		    (struct picture_box){in.x + in.width - CELL_SIDE, in.y, CELL_SIDE, 0},
		    d->now->nodes[node].look == d->before->nodes[node].look &&
			    memcmp(h->count, d->before->nodes[node].holdings[shelf].count,
				   sizeof(h->count)) != 0);
}

static void draw_holding(struct drawing *d, size_t node, size_t shelf)
{
	const struct shelf_place *p = &d->layout->shelves[shelf];
	struct picture_box b = d->layout->nodes[node];

	b = (struct picture_box){b.x + PICTURE_PAD, b.y + p->y, b.width - 2 * PICTURE_PAD,
				 0};
	strbuf_addstr(d->out, p->cells_per_line ? "<g class=\"kp-m\"" : "<g");
	xml_attr(d->out, "data-topic",
		 d->cast->shelves[shelf].topic ? d->cast->shelves[shelf].topic : "");
	strbuf_addch(d->out, '>');
	if (p->cells_per_line)
		draw_cells(d, node, shelf, b);
	else
		draw_sum(d, node, shelf, b);
	strbuf_addstr(d->out, "</g>");
}

/* ---- nodes ---- */

static void draw_badge(struct drawing *d, struct picture_box of, bool is_active)
{
	enum picture_font font = is_active ? FONT_BOLD : FONT_PLAIN;
	const char *text = drawn_phrase(d, is_active ? MSG_ROW_CONTROLLER
						     : MSG_PICTURE_VOTER);
	struct picture_box b = {of.x + PICTURE_PAD, of.y - 8, 0, 15};

	if (picture_text_width(text, font) + 3 * PICTURE_PAD > of.width && is_active)
		text = drawn_phrase(d, MSG_PICTURE_ACTIVE);
	b.width = picture_text_width(text, font) + PICTURE_PAD;
	draw_rect(d->out, is_active ? "boss" : "box", b, 7);
	(void)draw_text(d->out,
			(struct text_place){b.x + b.width / 2, b.y + 11, b.width, font,
					    is_active ? "kp-m kp-inv" : "kp-m kp-dim"},
			text);
}

static const struct {
	const char *key, *head;
	enum msg_id words;
} node_looks[NODE_LOOKS] = {
	[NODE_LOOKS_UNKNOWN] = {"unknown", "stale", MSG_PICTURE_UNKNOWN},
	[NODE_LOOKS_UP] = {"up", "good", MSG_STATE_UP},
	[NODE_LOOKS_HIT] = {"hit", "warn", MSG_PICTURE_HIT},
	[NODE_LOOKS_SILENT] = {"silent", "warn", MSG_PICTURE_SILENT},
	[NODE_LOOKS_PAUSED] = {"paused", "bad", MSG_PICTURE_PAUSED},
	[NODE_LOOKS_STOPPED] = {"stopped", "bad", MSG_STATE_STOPPED},
	[NODE_LOOKS_KILLED] = {"killed", "bad", MSG_PICTURE_KILLED},
};

static void draw_node(struct drawing *d, size_t i)
{
	const struct cast_node *who = &d->cast->nodes[i];
	const struct scene_node *n = &d->now->nodes[i];
	const struct picture_box b = d->layout->nodes[i];
	bool is_active = who->id == d->now->controller,
	     is_down = node_look_is_down(n->look);
	struct text_place p = {b.x + PICTURE_PAD, b.y + 20, b.width - PICTURE_PAD - 2,
			       FONT_LARGE, NULL};

	xml_tag(d->out, "\n<g data-node=\"%d\" data-state=\"%s\">", (int)who->id,
		node_looks[n->look].key);
	if (b.height > NODE_HEAD)
		draw_rect(d->out, is_down ? "down" : "box", b, 4);
	draw_rect(d->out, node_looks[n->look].head,
		  (struct picture_box){b.x, b.y, b.width, NODE_HEAD - 1}, 4);
	if (picture_text_width(who->name, FONT_LARGE) > p.width)
		p.font = FONT_BOLD;
	(void)draw_text(d->out, p, who->name);
	p = (struct text_place){p.x, p.y + 13, p.width, is_down ? FONT_BOLD : FONT_PLAIN,
				is_down ? "kp-red" : NULL};
	(void)draw_text(d->out, p, drawn_phrase(d, node_looks[n->look].words));
	if (n->is_voter || is_active || !who->is_broker)
		draw_badge(d, b, is_active);
	for (size_t shelf = 0; who->is_broker && shelf < d->cast->n_shelves; shelf++)
		draw_holding(d, i, shelf);
	draw_change(d, b,
		    n->look != d->before->nodes[i].look ||
			    (is_active && who->id != d->before->controller));
	strbuf_addstr(d->out, "</g>");
}

static const char *drawn_shelf_name(const struct drawing *d, size_t shelf)
{
	const struct shelf *s = &d->cast->shelves[shelf];

	if (s->topic)
		return s->topic;
	return drawn_words(d, shelf ? MESSAGE(PICTURE_MORE_TOPICS, s->topics)
				    : MESSAGE(PICTURE_TOPICS, s->topics));
}

static void draw_shelf_names(struct drawing *d)
{
	const struct picture_layout *l = d->layout;
	struct text_place p = {PICTURE_MARGIN, l->brokers_top + 33,
			       l->label_width - PICTURE_GAP, FONT_PLAIN, "kp-dim"};

	if (!l->label_width || !d->cast->n_shelves)
		return;
	(void)draw_text(d->out, p, drawn_phrase(d, MSG_PICTURE_PARTITIONS));
	p.look = NULL;
	for (size_t i = 0; i < d->cast->n_shelves; i++) {
		p.y = l->brokers_top + l->shelves[i].y + 12;
		(void)draw_text(d->out, p, drawn_shelf_name(d, i));
	}
}

/* ---- the frame ---- */

static void draw_heading(struct drawing *d)
{
	struct text_place p = {PICTURE_WIDTH - PICTURE_MARGIN, 14,
			       PICTURE_WIDTH - 2 * PICTURE_MARGIN, FONT_PLAIN,
			       "kp-e kp-old"};
	struct message what = MESSAGE_NONE;

	if (d->now->staleness != MSG_COUNT)
		p.width -= draw_text(d->out, p, drawn_phrase(d, d->now->staleness)) +
			   PICTURE_GAP;
	if (d->cast->begin_ns != NEVER)
		what = message_at(d->now->at_ns - d->cast->begin_ns);
	if (!d->layout->label_width && d->cast->n_shelves)
		message_append(&what, ", ", message_text(drawn_shelf_name(d, 0)));
	if (d->cast->lacks_topics)
		message_append(&what, ", ", MESSAGE_PLAIN(PICTURE_SOME_TOPICS));
	if (what.en)
		(void)draw_text(d->out,
				(struct text_place){PICTURE_MARGIN, p.y, p.width,
						    FONT_PLAIN, "kp-dim"},
				drawn_words(d, what));
}

static void draw_legend(struct drawing *d)
{
	static const enum msg_id names[REPLICA_MARKS] = {
		[REPLICA_LEADS] = MSG_PICTURE_KEY_LEADER,
		[REPLICA_IN_SYNC] = MSG_PICTURE_KEY_IN_SYNC,
		[REPLICA_LISTED_AS_LEADER] = MSG_PICTURE_KEY_LISTED_LEADER,
		[REPLICA_LISTED_IN_SYNC] = MSG_PICTURE_KEY_LISTED_IN_SYNC,
		[REPLICA_BEHIND] = MSG_PICTURE_KEY_BEHIND,
		[REPLICA_OFFLINE] = MSG_PICTURE_KEY_OFFLINE};
	struct picture_box b = {PICTURE_MARGIN, d->layout->legend_top, 11, 11};
	struct text_place p = {0, b.y + 10, PICTURE_WIDTH, FONT_PLAIN, "kp-dim"};

	strbuf_addch(d->out, '\n');
	for (enum replica_mark m = REPLICA_LEADS; m < REPLICA_MARKS; m++) {
		if (!d->has_mark[m])
			continue;
		draw_mark(d, m, b);
		p.x = b.x + b.width + 4;
		b.x = p.x + draw_text(d->out, p, drawn_phrase(d, names[m])) + 8;
	}
	if (!d->has_change)
		return;
	draw_change(d, (struct picture_box){b.x - 3, b.y + 6, b.width, b.height}, true);
	p.x = b.x + b.width + 4;
	(void)draw_text(d->out, p, drawn_phrase(d, MSG_PICTURE_KEY_CHANGED));
}

void picture_draw(struct drawing *d)
{
	svg_begin(d->out, d->layout->height,
		  drawn_words(d, scene_summary(d->cast, d->now)),
		  d->has_style ? cluster_picture_style() : nullptr);
	draw_heading(d);
	draw_tiles(d);
	draw_shelf_names(d);
	for (size_t i = 0; i < d->cast->n_nodes; i++)
		draw_node(d, i);
	for (enum duty duty = 0; duty < DUTIES; duty++)
		draw_duty(d, duty);
	draw_legend(d);
	strbuf_addstr(d->out, "</svg>\n");
}
