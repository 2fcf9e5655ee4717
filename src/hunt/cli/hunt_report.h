/* hunt_report.h - what a hunt has covered and found, as blocks. Pure. */
#ifndef HUNT_CLI_HUNT_REPORT_H
#define HUNT_CLI_HUNT_REPORT_H

#include "base/yaml/tree.h"
#include "hunt/cli/hunt_summary.h"
#include "hunt/shrink.h"
#include "runner/report/loaded_run.h"
#include "runner/report/render/tree.h"

void hunt_report_coverage(struct tree *out, const struct hunt_summary *s);

struct hunts_answer {
	/* FAIL: one has found something. */
	enum verdict verdict;
	bool is_finished;
	/* borrowed */
	const char *sentence;
};

/* Of one hunt or several, which are in `dirs`. */
struct hunts_answer hunts_answer_of(const struct hunt_summary *parts,
				    const char *const *dirs, size_t len);
void hunt_report_joined(struct tree *out, const struct hunt_summary *parts,
			const char *const *dirs, size_t len);

/* An entry for each item. */
void hunt_report_list(struct tree *out, const char *label, const struct text_list *list);
/* HUNT_IS_REFUSED: by --complete. */
enum hunt_ending { HUNT_HAS_ENDED, HUNT_IS_REFUSED, HUNT_IS_UNFINISHED };
void hunt_report_nothing(struct tree *out, const struct hunt_coverage *c,
			 const struct ynode *scenario, const struct text_list *expected,
			 const struct text_list *held, enum hunt_ending ending);

/* `run` is that of its outcome, and `file` has its scenario. Returns what follows "FOUND"; caller frees. */
char *hunt_report_example(struct tree *out, const struct hunt_space *space,
			  const struct hunt_example *x, const struct loaded_run *run,
			  const char *file);
/* "failed 4 of 5 times". Caller frees. */
char *hunt_example_rate(const struct hunt_example *x);

#endif
