/*
 * run_capture.h - the capture as a part of a run. Private to run/; for its main thread.
 *
 * Without `capture` in the plan, r->capture stays NULL and the functions do nothing.
 */
#ifndef RUN_RUN_CAPTURE_H
#define RUN_RUN_CAPTURE_H

#include "application/capture/decoder.h"
#include "runner/run/running.h"

struct run_capture {
	struct decoder *decoder;
	struct capture *capture; /* NULL: not begun, or ended */
	bool has_ended;
	int64_t next_sample_ns;
	/* for the threads of the capture; NULL: the clocks of the hosts are not compared yet */
	struct engine_watch *_Atomic engine;
};

/* Before the cluster starts: its brokers are then captured from their start. */
int running_open_capture(struct running_scenario *r, struct err *e);
/* Before the first container starts, and after each group of them. */
void running_start_capture(struct running_scenario *r);
/* When the cluster runs and r->engine watches it. */
void running_attach_capture(struct running_scenario *r);
/* At each tick: lets the decoder tell the programs on this machine apart. */
void running_sample_sockets(struct running_scenario *r);
/* When the clients have ended, and before r->engine ends. May be repeated. */
void running_end_capture(struct running_scenario *r);
/* After its end: reads back what the captured clients have written. */
int running_check_captured(struct running_scenario *r, struct err *e);
/* Before the record is closed. */
void running_free_capture(struct running_scenario *r);

#endif
