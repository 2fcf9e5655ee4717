/* picture_svg.h - writes a scene as SVG. Private to report/picture/. */
#ifndef REPORT_PICTURE_PICTURE_SVG_H
#define REPORT_PICTURE_PICTURE_SVG_H

#include "runner/report/picture/picture_layout.h"

struct drawing {
	const struct picture_cast *cast;
	const struct picture_layout *layout;
	const struct scene *now;
	/* What differs from it is marked; it may be `now`. */
	const struct scene *before;
	enum lang lang;
	bool has_style;
	struct strbuf *out;

	/* What has been drawn, for the legend. */
	bool has_mark[REPLICA_MARKS];
	bool has_change;
};

void picture_draw(struct drawing *d);

/* A dot on the top right corner. */
void draw_change(struct drawing *d, struct picture_box b, bool has_changed);
const char *drawn_words(const struct drawing *d, struct message m);

/* ---- picture_tiles.c ---- */

void draw_tiles(struct drawing *d);
void draw_duty(struct drawing *d, enum duty duty);
struct message scene_summary(const struct picture_cast *c, const struct scene *s);

#endif
