/*
 * load.h - runs all workloads of a plan.
 *
 *   load_check        before the cluster is started: are the properties and templates valid?
 *   load_start        starts consumers first, then producers; each has its own thread
 *   load_warm         waits until each partition of each workload has worked once
 *   load_begin        the common start of all schedules
 *   load_add          more records for a limited time: a burst
 *   load_change_clients   ends, pauses and starts clients
 *   load_served       are the clients served?
 *   load_stop_producing, load_drain, load_stop
 *
 * Each workload has one or more clients, which a driver runs (client.h).
 *
 * Every record has exactly one row in "load/NAME-0.produced", or without a schedule a place in a
 * range (drivers/perf_producer.c). Records that consumers receive are in "load/NAME-MEMBER.consumed", and
 * requests in "load/NAME-MEMBER.asked" (drivers/prober.c). Everything else (started, warm, fatal errors,
 * group assignments) is a WORKLOAD event in the stream "load.jsonl".
 *
 * Owner: the running scenario. Threads: the main thread calls all functions. Any thread may call
 * load_interrupt(), and between start and stop load_counters(), load_add() and
 * load_change_clients(). The threads of the workloads write rows and events.
 * Fails: with struct err until the load is started. Afterwards, outages are data, not errors.
 * record_failed() reports a full disk.
 */
#ifndef LOAD_LOAD_H
#define LOAD_LOAD_H

#include "base/clock.h"
#include "base/err.h"
#include "base/strbuf.h"
#include "model/cluster/topology.h"
#include "model/plan/client_change.h"
#include "model/plan/plan.h"
#include "model/run/live_counters.h"
#include "runner/record/writer.h"

struct load;

/* Checks whether load_start() would accept the plan's workloads, without any connection. Kind ERR_USAGE. */
int load_check(const struct plan *plan, struct err *e);

/* Adds to the config_warnings of each workload what its client says about its properties. */
void load_review_config(struct plan *plan);

/* Asks where the partitions of an existing topic end, and sets its start_offsets. To be called
 * before load_start(). -1: not all leaders have answered within `timeout_ms`. */
int load_find_start_offsets(struct topic_plan *topic, const struct topology *topology,
			    int64_t wall_ms, int timeout_ms, struct err *e);

/* Commits where the group of a workload begins, if it would not find the first records of the run
 * by itself. To be called before load_start(). -1: it may be called again. */
int load_position_group(const struct plan *plan, const struct workload_plan *w,
			const struct topology *topology, int timeout_ms, struct err *e);

/* Data for run.json: `environment` gets "librdkafka" (its version) and, if there are any, "librdkafka
 * artefact": its known defects that can affect the plan's workloads (NULL: any without idempotence), in one
 * line. `defaults` gets one row per property that kchaos sets, with the text "VALUE: REASON". */
void load_describe(const struct plan *plan /* or NULL */, struct params *environment,
		   struct params *defaults);

/* Is a Kafka client still closing in the background? Then the process must end with _exit(), because exit() would
 * unload libraries that the client still uses. */
bool load_is_still_closing(void);

/* All arguments are borrowed until load_stop(). Topics must exist. NULL on failure. */
struct load *load_start(const struct plan *plan, const struct topology *topology,
			const struct clock *clock, struct record *record, uint32_t run_id,
			struct err *e);

/* If the plan has `setup`, applications get no request before this call. */
void load_end_setup(struct load *load, const struct pair_list *values);

/* Waits until every partition of every producing workload has acknowledged a record and every consuming
 * workload has received one from each such partition, and each kind of request was answered once by each
 * target. -1: not until `until_ns` (the error names what is missing), or interrupted. */
int load_warm(struct load *load, int64_t until_ns, struct err *e);

/* Record n of a workload is due at at_ns + n / rate. Give the threads 50 ms to notice. */
void load_begin(struct load *load, int64_t at_ns);

/* The requests of workload `index` get a new schedule, which begins now. 0: none is due until the next call. */
void load_set_interval(struct load *load, size_t index, int64_t every_ns);

/* Phase `phase` has begun: workloads without a schedule may wait for it. */
void load_enter_phase(struct load *load, int phase);

/* True if a workload without a schedule has finished. Appends its progress to `seen` (or NULL). */
bool load_written(const struct load *load, const char *workload, struct strbuf *seen);

/*
 * Is a workload ("all": is each one) served? Then, for `late_after` and 0.5 s more, no record or
 * request failed, none waited longer than `late_after` for its response, and consumers received all
 * acknowledged records within `late_after`. Only the time since load_watch_served() counts. To be
 * called several times a second. Appends what is missing to `seen` (or NULL).
 */
void load_watch_served(struct load *load);
bool load_served(struct load *load, const char *workload, struct strbuf *seen);

/* Adds a burst to a workload (NULL: to each producing one): `rate_mps` thousandths of a record per second
 * more, from `from_ns` (at least 50 ms ahead) to `until_ns`, or until load_stop_producing(). Returns when the
 * threads have accepted it. -1: there is no such workload, or it has stopped producing. */
int load_add(struct load *load, const char *workload /* or NULL */, int64_t rate_mps,
	     int64_t from_ns, int64_t until_ns, struct err *e);

/* Changes clients of a workload, and returns when all have changed. Clients that are in the
 * desired state already are skipped. Appends the changes to `done`, such as "ledger-2 had
 * payments/1", or nothing if there were none. `*at_ns`: time of the last change. -1: the change
 * is not possible, or a client did not react. */
int load_change_clients(struct load *load, const struct client_change *change,
			struct strbuf *done, int64_t *at_ns, struct err *e);

/* -1: a program of the user has ended by itself, and was not to. */
int load_check_programs(const struct load *load, struct err *e);

/* The session of the processes of this program; 0: it does not run on this machine. */
int load_program_session(const struct load *load, const char *name);

/* Writes one for each program that kchaos runs, and returns their number. `out` has room for plan.n_programs. */
struct program_status;
size_t load_program_statuses(const struct load *load, struct program_status *out);

/* Is a client of this workload neither stopped nor paused? */
bool load_is_active(const struct load *load, size_t workload);

/* Its first line that line_is_bootstrap_failure() accepts, borrowed until load_stop(); NULL: none. */
const char *load_bootstrap_failure(const struct load *load, const char *name);

/* Does one run that is stopped with the producers although it may be a consumer? */
bool load_runs_program_without_role(const struct load *load);

/* Stops in order the user's programs that are consumers, or all the others, and waits for their end. Any thread. */
void load_stop_programs(struct load *load, bool consumers);
/* Starts the programs with `rerun` that have ended by themselves. */
void load_rerun_programs(struct load *l);

/* The number of running members of a workload; paused ones run. 0: there is no such workload. */
int load_running_members(const struct load *load, const char *workload);

/* For the read-back: how the records of Kafka's producer tool are numbered (control_read_stamp()). Valid until
 * load_stop(). */
struct marks;
const struct marks *load_tool_firsts(const struct load *load);

/* No record is due from now on. Those due before are still sent. Returns at once. */
void load_stop_producing(struct load *load);

/* Waits until every record has its outcome, and then, for at most LOAD_CATCH_UP_NS, until the consumers have
 * received all acknowledged records. Records without a response at `until_ns` get the outcome unknown;
 * returns their number. Calls load_stop_producing() if that was not done. */
#define LOAD_CATCH_UP_NS (5 * NS_PER_S)
int64_t load_drain(struct load *load, int64_t until_ns);

/* Ends all threads, without waiting for outstanding responses, and frees everything. Takes NULL. */
void load_stop(struct load *load);

/* Makes a load_warm() or load_drain() return soon. Any thread; async-signal-safe. */
void load_interrupt(struct load *load);

/* Writes pointers to the live counters of workload `index` into `out`, one for each client, at
 * most `cap`. Returns the number of clients. Valid until load_stop(). */
size_t load_counters(const struct load *load, size_t index,
		     const struct live_counters **out, size_t cap);

#endif
