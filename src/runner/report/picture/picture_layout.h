/*
 * picture_layout.h - the places in a picture, in pixels. Private to report/picture/.
 *
 * A layout depends on the cast and the language alone, so nothing moves from one moment to the next.
 */
#ifndef REPORT_PICTURE_PICTURE_LAYOUT_H
#define REPORT_PICTURE_PICTURE_LAYOUT_H

#include "runner/report/picture/picture_model.h"
#include "runner/report/picture/svg.h"

enum {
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

#endif
