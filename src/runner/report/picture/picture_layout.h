/*
 * picture_layout.h - the places in a picture, in pixels, and the room that texts take. Private to report/picture/.
 *
 * A layout depends on the cast and the language alone, so nothing moves from one moment to the next.
 */
#ifndef REPORT_PICTURE_PICTURE_LAYOUT_H
#define REPORT_PICTURE_PICTURE_LAYOUT_H

#include "runner/report/picture/picture_model.h"

enum {
	PICTURE_WIDTH = 680,
	PICTURE_MARGIN = 6,
	PICTURE_GAP = 6,
	/* between the border of a box and its content */
	PICTURE_PAD = 6,
	PICTURE_LINE = 14,
	TILES_TOP = 21,
	TILE_HEIGHT = 37,
	/* A node's name and state. */
	NODE_HEAD = 39,
	CELL_SIDE = 17,
	CELL_STEP = 20,
	SUM_BAR_HEIGHT = 8,
};

struct picture_box {
	int x, y, width, height;
};

struct shelf_place {
	/* from the top of the box */
	int y;
	/* 0: it shows a bar and counts */
	int cells_per_line;
	/* The two counts stand one below the other. */
	bool is_stacked;
};

struct picture_layout {
	int height;
	/* Of the column with the names of topics; 0: there is none. */
	int label_width;
	/* as the nodes of the cast */
	struct picture_box *nodes;
	int brokers_top;
	struct shelf_place shelves[PICTURE_SHELVES];
	struct picture_box chips[DUTIES][PICTURE_CHIPS];
	int legend_top;
};

/* The caller frees `nodes`. */
struct picture_layout picture_lay_out(const struct picture_cast *c, enum lang lang);

enum picture_font { FONT_PLAIN, FONT_BOLD, FONT_LARGE };

/* At least the width in DejaVu Sans, which is the widest of the usual fonts. */
int picture_text_width(const char *text, enum picture_font font);

/* A text that is too wide loses its middle, because names tend to differ at their ends. Caller frees. */
char *picture_text_fit(const char *text, enum picture_font font, int width);

#endif
