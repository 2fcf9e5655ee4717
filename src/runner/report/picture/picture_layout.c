#include "runner/report/picture/picture_layout.h"

#include "base/mem.h"

enum {
	LABEL_LEAST = 84,
	LABEL_MOST = 132,
	/* Without the column of labels, one more box fits. */
	COLUMNS_MOST = PICTURE_COLUMNS + 1,
	BOX_WIDTH_MOST = 260,
	/* The badge of a controller stands on the top border. */
	BADGE_ROOM = 7,
	CELL_LINES_MOST = 3,
};

static int layout_label_width(const struct picture_cast *c)
{
	int width = LABEL_LEAST;

	if (c->n_brokers > PICTURE_COLUMNS)
		return 0;
	for (size_t i = 0; i < c->n_shelves; i++) {
		int needed = c->shelves[i].topic ? picture_text_width(c->shelves[i].topic,
								      FONT_PLAIN) +
							   PICTURE_GAP
						 : LABEL_MOST;

		width = needed > width ? needed : width;
	}
	return width < LABEL_MOST ? width : LABEL_MOST;
}

static bool layout_stacks_counts(const struct shelf *s, int room, enum lang lang)
{
	struct message leads = MESSAGE(PICTURE_LEADS, s->partitions),
		       in_sync = MESSAGE(PICTURE_ISR, s->partitions, s->partitions);

	return picture_text_width(message_in(&leads, lang), FONT_PLAIN) + PICTURE_GAP +
		       picture_text_width(message_in(&in_sync, lang), FONT_PLAIN) >
	       room;
}

/* Returns the height of a broker's box. */
static int layout_shelves(struct picture_layout *l, const struct picture_cast *c,
			  int box_width, enum lang lang)
{
	int room = box_width - 2 * PICTURE_PAD, y = NODE_HEAD + 4;
	int per_line = (room + CELL_STEP - CELL_SIDE) / CELL_STEP;

	for (size_t i = 0; i < c->n_shelves; i++) {
		const struct shelf *s = &c->shelves[i];
		struct shelf_place *p = &l->shelves[i];

		p->y = y;
		if (l->label_width && s->topic && s->partitions <= PICTURE_CELLS &&
		    (int)s->partitions <= CELL_LINES_MOST * per_line) {
			p->cells_per_line = per_line;
			y += ((int)s->partitions + per_line - 1) / per_line * CELL_STEP +
			     2;
			continue;
		}
		p->is_stacked = layout_stacks_counts(s, room, lang);
		y += SUM_BAR_HEIGHT + (p->is_stacked ? 2 : 1) * PICTURE_LINE + 5;
	}
	return c->n_shelves ? y : NODE_HEAD;
}

/* Places the brokers, or else the dedicated controllers, from `top` on. Returns where they end. */
static int layout_nodes(struct picture_layout *l, const struct picture_cast *c,
			bool of_brokers, int top, enum lang lang)
{
	int n = (int)(of_brokers ? c->n_brokers : c->n_nodes - c->n_brokers);
	int most = l->label_width ? PICTURE_COLUMNS : COLUMNS_MOST;
	int columns = n < most ? n : most, left = PICTURE_MARGIN + l->label_width, k = 0;
	struct picture_box box = {.height = NODE_HEAD};

	if (!n)
		return top;
	box.width = (PICTURE_WIDTH - PICTURE_MARGIN - left + PICTURE_GAP) / columns -
		    PICTURE_GAP;
	box.width = box.width < BOX_WIDTH_MOST ? box.width : BOX_WIDTH_MOST;
	if (of_brokers)
		box.height = layout_shelves(l, c, box.width, lang);
	for (size_t i = 0; i < c->n_nodes; i++) {
		if (c->nodes[i].is_broker != of_brokers)
			continue;
		box.x = left + k % columns * (box.width + PICTURE_GAP);
		box.y = top + BADGE_ROOM +
			k / columns * (box.height + PICTURE_GAP + BADGE_ROOM);
		l->nodes[i] = box;
		k++;
	}
	return box.y + box.height + PICTURE_GAP;
}

/* Returns where they end. */
static int layout_chips(struct picture_layout *l, const struct picture_cast *c, int top)
{
	const int step = TILE_HEIGHT + PICTURE_GAP;
	int n = 0, k = 0, columns, width;

	for (size_t i = 0; i < DUTIES; i++)
		n += (int)cast_chips(&c->duties[i]);
	columns = n == 3 || n > 4 ? 3 : 2;
	width = (PICTURE_WIDTH - 2 * PICTURE_MARGIN + PICTURE_GAP) / columns;
	for (size_t i = 0; i < DUTIES; i++)
		for (size_t chip = 0; chip < cast_chips(&c->duties[i]); chip++, k++)
			l->chips[i][chip] = (struct picture_box){
				PICTURE_MARGIN + k % columns * width,
				top + k / columns * step, width - PICTURE_GAP,
				TILE_HEIGHT};
	return top + (n + columns - 1) / columns * step;
}

struct picture_layout picture_lay_out(const struct picture_cast *c, enum lang lang)
{
	struct picture_layout l = {.label_width = layout_label_width(c),
				   .nodes = xcalloc(c->n_nodes + 1, sizeof(*l.nodes))};
	int y = layout_nodes(&l, c, false, TILES_TOP + TILE_HEIGHT + PICTURE_GAP, lang);

	l.brokers_top = y + BADGE_ROOM;
	y = layout_nodes(&l, c, true, y, lang);
	l.legend_top = layout_chips(&l, c, y) + 1;
	l.height = l.legend_top + PICTURE_LINE + 2;
	return l;
}
