/*
 * path_survey.h - finds the places that every request passes, while the load runs. Rules: docs/internals/check-rules.md.
 *
 * path_survey_find() looks for the last ids everywhere, and holds each table for a moment. path_survey_time() sees what had to wait
 * for that, and path_survey_arrange() makes the path of it.
 * Owner: path_survey_release(). Threads: one at a time. Fails: never; a database that cannot be read is a warning.
 */
#ifndef ARRIVAL_PATH_SURVEY_H
#define ARRIVAL_PATH_SURVEY_H

#include "application/arrival/places.h"
#include "model/run/live_traffic.h"

struct surveyed_place {
	struct stage_plan plan;
	/* Of a topic: the sum of the timestamps of the same requests, and who has groups that read it. */
	uint64_t sum_ms;
	struct text_list readers;
	/* Of a table: when its hold ended, or NEVER; whether the responses waited for that; the topics that did, as bits. */
	int64_t held_until_ns;
	bool delays_responses;
	unsigned delayed_topics;
	/* Of a table with aliases: the topics whose records lack them, as bits. */
	unsigned unrelated_topics;
	/* Its store has no lock, so `writers` are all who are connected. */
	bool has_no_lock;
	/* the addresses of those who waited */
	struct text_list writers;
	/* the services that have one of these addresses */
	struct text_list services;
};

struct path_survey {
	struct surveyed_place at[STAGES_MAX];
	size_t len;
	/* The requests that path_survey_find() had. */
	size_t n_requests;
	/* The application has several programs on this machine, whose connections to a database look alike. */
	bool has_several_programs;
	/* The service that takes the requests; NULL: unknown. Borrowed. */
	const char *entry;
};

void path_survey_find(struct path_survey *s, const struct stage_context *c,
		      const struct workload_plan *w, const struct sent_requests *sent);
/* `sent` also has the requests of the time of path_survey_find(). */
void path_survey_time(struct path_survey *s, const struct stage_context *c,
		      const struct sent_requests *sent);

/* path_order.c, pure. */
void path_survey_name_clients(struct path_survey *s, const struct live_traffic *t,
			      const struct watched *w);
/* For the tables for which only these addresses, with spaces between them, have waited. */
void path_survey_name_writer(struct path_survey *s, const char *service,
			     const char *addresses);
/* These addresses are of a console or monitor. */
void path_survey_ignore_client(struct path_survey *s, const char *addresses);
/* Puts the places before the stages that the workload has. */
void path_survey_arrange(const struct path_survey *s, struct workload_plan *w);

/* path_logs.c, pure: the logs that would show a reader which no stage shows. Their names are borrowed from `t`. */
struct wanted_logs {
	struct wanted_log {
		const char *origin;
		/* the stage that it reads */
		int topic;
		/* It has the ids before the topic, too, and may print them then. */
		bool is_also_writer;
	} at[STAGES_MAX];
	size_t len;
};
struct wanted_logs path_wanted_logs(const struct workload_plan *w,
				    const struct live_traffic *t,
				    const struct watched *now);
bool client_has_group_in(const struct live_client *c, const struct watched *w,
			 const char *topic);

/* After path_survey_arrange(): appends those that have the ids. */
void path_survey_add_logs(const struct path_survey *s, const struct stage_context *c,
			  struct workload_plan *w, const struct sent_requests *sent,
			  const struct wanted_logs *wanted);

void path_survey_release(struct path_survey *s);

#endif
