/*
 * cluster_picture.h - the cluster at one moment as a picture: nodes, their partitions, the quorum, and whether writing and
 * reading work. What it shows: docs/reference/reports.md.
 *
 * All pictures of a run have the same size in one language. Pure. Threads: one.
 */
#ifndef REPORT_PICTURE_CLUSTER_PICTURE_H
#define REPORT_PICTURE_CLUSTER_PICTURE_H

#include "runner/analyse/findings/findings.h"

struct picture_moment {
	/* On the run's clock. A time outside the measurement stands for its nearer end. */
	int64_t at_ns;
	/* What differs from this moment stands out. NEVER: nothing does. */
	int64_t before_ns;
};

/* False: the run has nothing to draw. */
bool cluster_picture_is_known(const struct findings *f);

/* The start of a phase that has begun, compared with the start of the previous one. The number of phases means the end. */
struct picture_moment cluster_picture_at_phase(const struct findings *f, size_t phase);

/* Appends a standalone SVG. */
void cluster_picture_svg(const struct findings *f, struct picture_moment m,
			 enum lang lang, struct strbuf *out);

/* The same of a running cluster, without writing and reading. */
void cluster_picture_of_description(const struct description *d, enum lang lang,
				    struct strbuf *out);

/* One short line: the picture's alt text, and its stand-in where no picture can be shown. */
struct message cluster_picture_summary(const struct findings *f, struct picture_moment m);

/* ---- for a page that plays the run ---- */

/*
 * The moments at which the picture changes, by time. The start and the end of each phase are always among them. Beyond `most`
 * moments, the states that lasted for the shortest time are left out. Caller frees *out.
 */
size_t cluster_picture_moments(const struct findings *f, size_t most, int64_t **out);

/* Appends to out[i] the SVG of moments[i], without its style. It reads the events once; the moments may be in any order. */
void cluster_picture_series(const struct findings *f,
			    const struct picture_moment *moments, size_t n,
			    enum lang lang, struct strbuf *out);

/* The CSS that those need. All its classes begin with "kp", and it has all colours. */
const char *cluster_picture_style(void);

#endif
