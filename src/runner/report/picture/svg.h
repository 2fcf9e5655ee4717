/*
 * svg.h - boxes and texts of a picture as SVG, in pixels, and the room that texts take. Threads: any. Fails: never.
 *
 * Looks are CSS classes that begin with "kp-".
 */
#ifndef REPORT_PICTURE_SVG_H
#define REPORT_PICTURE_SVG_H

#include "base/strbuf.h"

/* Between the margins of A4, so pictures are printed as large as they are drawn. */
constexpr int PICTURE_WIDTH = 680;

struct picture_box {
	int x, y, width, height;
};

enum picture_font { FONT_PLAIN, FONT_BOLD, FONT_LARGE };

/* At least the width in DejaVu Sans, which is the widest of the usual fonts. */
int picture_text_width(const char *text, enum picture_font font);

/* A text that is too wide loses its middle, because names tend to differ at their ends. Caller frees. */
char *picture_text_fit(const char *text, enum picture_font font, int width);

/* Appends the start of a picture, and its paper. `style` nullptr: the page around it has that. */
void svg_begin(struct strbuf *out, int height, const char *title, const char *style);
/* The CSS of paper, fonts and anchors. */
#define SVG_STYLE                                                                           \
	".kp{font:11px Arial,'Liberation Sans',Helvetica,sans-serif;fill:#1c2430}"          \
	".kp-paper{fill:#fff}.kp-b{font-weight:700}.kp-big{font-size:13px;font-weight:700}" \
	".kp-m{text-anchor:middle}.kp-e{text-anchor:end}"                                   \
	".kp-dim{fill:#566070}.kp-inv{fill:#fff}.kp-red{fill:#8c1710}"

/* `y` is its baseline. */
struct text_place {
	int x, y, width;
	enum picture_font font;
	/* more classes; or NULL */
	const char *look;
};

/* `look` is a class without its prefix. */
void draw_rect(struct strbuf *out, const char *look, struct picture_box b, int radius);
/* Shortens the text to its place. Returns the width that it may take. */
int draw_text(struct strbuf *out, struct text_place p, const char *text);

#endif
