/*
 * application_parts.h - the user's programs and the services that are clients of Kafka, for the actions that end and start
 * them together. Private to fault/.
 *
 * Owner: the caller; application_parts_release(). Threads: the action's. Fails: as chain.h.
 */
#ifndef FAULT_APPLICATION_PARTS_H
#define FAULT_APPLICATION_PARTS_H

#include "runner/fault/chain.h"

/* clang-format off */
#define APPLICATION_EXCEPT \
	{"except", FIELD_TEXT, 0, NULL, NULL, \
	 "services and programs that are left alone, separated by commas"}
#define APPLICATION_KEYS \
	{"evict", FIELD_BOOL, 0, "false", NULL, \
	 "remove the killed members from their groups; needs a capture"}, \
	{"also", FIELD_TEXT, 0, NULL, NULL, "further services, which are no clients"}, \
	APPLICATION_EXCEPT
/* clang-format on */

struct application_parts {
	struct text_list services, programs;
	/* No other program of the plan runs on this machine. */
	bool has_all_programs;
};
void application_parts_add(struct application_parts *to,
			   const struct application_parts *more);
void application_parts_release(struct application_parts *p);

/* Those that run now. Fails if there is none. */
int application_find_parts(const struct action_ctx *ctx, const struct action_plan *a,
			   struct application_parts *out, struct err *e);
void application_append_names(const struct text_list *names, struct strbuf *out);

/* Notes the fact for each service and program, with its name and `value`. */
void application_note_each(const struct action_ctx *ctx,
			   const struct application_parts *p, enum fact_id fact,
			   const char *value);

bool application_has_client(const struct application_parts *p,
			    const struct live_traffic *t, const struct live_client *c);
/* The caller releases both. */
struct text_list application_groups(const struct plan *plan,
				    const struct application_parts *p,
				    const struct live_traffic *t);
struct ids application_running_brokers(const struct action_ctx *ctx);

/* Runs an inner action with one key. */
int application_step(struct chain *s, const char *kind, const char *key,
		     const char *value, struct err *e);
/* Removes their members from these groups, or from all of theirs. */
void application_evict_from(const struct action_ctx *ctx,
			    const struct application_parts *p,
			    const struct text_list *names, struct strbuf *text);
void application_evict(const struct action_ctx *ctx, const struct application_parts *p,
		       struct strbuf *text);
int application_start(struct chain *s, const struct application_parts *p, struct err *e);
/* Applies the action of its kind to each part. */
int application_change(struct chain *s, const char *of_program, const char *of_service,
		       const struct application_parts *p, struct err *e);
/* The last step of the chain. */
int application_start_again(struct chain *s, const struct action_plan *a,
			    const struct application_parts *p, struct strbuf *text,
			    struct err *e);

/* For action_row.fits, .possible and .has_subject. */
int application_is_known(const struct plan *plan, const struct action_plan *a,
			 struct err *e);
int application_check_exceptions(struct action_ctx *ctx, const struct action_plan *a,
				 struct err *e);
int application_has_parts(struct action_ctx *ctx, const struct action_plan *a,
			  struct err *e);

/* Adds the other services that have one of these clients. */
void traffic_list_services(const struct live_traffic *traffic, const struct topology *t,
			   struct ids *out);

#endif
