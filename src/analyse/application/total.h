/*
 * total.h - joins the counts of ledgers, ids and the capture, so that a record counts once however many of them saw it.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_APPLICATION_TOTAL_H
#define ANALYSE_APPLICATION_TOTAL_H

#include "analyse/findings/findings.h"

/* The lost or the duplicated records of the workload with this name; NULL: of the whole run. */
uint64_t findings_total(const struct findings *f, enum damage_kind kind,
			const char *workload);

/* The duplicates of a client in topics beyond which ids are followed. Only the last stage counts them. */
struct captured_client;
uint64_t client_duplicates_on_the_way(const struct findings *f,
				      const struct captured_client *c);

/* The duplicates of all captured clients without those. */
uint64_t capture_lasting_duplicates(const struct findings *f);

#endif
