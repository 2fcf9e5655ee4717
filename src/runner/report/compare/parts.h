/* parts.h - private to report/: what the files of a comparison share. */
#ifndef REPORT_COMPARE_PARTS_H
#define REPORT_COMPARE_PARTS_H

#include "runner/report/compare/series.h"

enum { WHOLE_RUN = -1, NO_WORKLOAD = -1, NOT_THERE = -2 };

/* What a number is of. */
struct metric_scope {
	const struct loaded_run *run;
	int phase; /* in this run's plan; WHOLE_RUN; NOT_THERE: this run has no such thing */
	int workload; /* in this run's plan; NO_WORKLOAD; NOT_THERE */
	size_t of;    /* as the metric's */
};

struct metric {
	const char *what;
	enum sense sense;
	/* The text is the caller's to free. */
	struct value (*measure)(const struct metric_scope *s);
	size_t of; /* which number, if `measure` has several: a percentile, or the place of a member */
};

/* metrics.c; each ends with a NULL `what`. */
extern const struct metric run_metrics[];            /* of the whole run alone */
extern const struct metric phase_metrics[];          /* of a phase, or the whole run */
extern const struct metric workload_metrics[];       /* of a workload in one of these */
extern const struct metric reconciliation_metrics[]; /* of a producer in the whole run */

/* What a series shows: damage of the whole run, all else of each workload. Ends without `measure`. */
struct series_metric {
	enum msg_id title;
	enum series_unit unit;
	struct metric metric;
};
extern const struct series_metric series_metrics[];

/* settings.c: fills c->settings. */
void compare_settings(struct comparison *c);
void compare_release_settings(struct comparison *c);
bool compared_setting_is_same(const struct compared_setting *s, size_t n);
void compared_setting_release(struct compared_setting *s, size_t n);
/* services.c: the first of c->settings. */
void compare_services(struct comparison *c);

/* How many numbers of `run` differ so from the first run's. */
size_t compare_count_differences(const struct comparison *c, enum difference d,
				 size_t run);

/* "A", "B", ... "Z", then "27" */
const char *compare_letter(char *buf, size_t cap, size_t run);
#define LETTER(run) compare_letter((char[24]){0}, 24, run)

/* The same workload in another plan, or NOT_THERE. */
int compare_find_workload(const struct plan *p, const struct workload_plan *like);

#endif
