/* captured_processes.c - the program of each connection from this machine, and when the process of a connection ended. */
#include "application/analyse/capture/captured_run.h"
#include "base/str.h"
#include "model/plan/program.h"

/* ---- programs ---- */

static bool connection_is_of_machine(const struct seen_connection *s)
{
	return !s->is_left_out && !s->opened->service && !s->opened->address;
}

static bool connections_share_id(const struct seen_connection *a,
				 const struct seen_connection *b)
{
	return connection_is_of_machine(a) && connection_is_of_machine(b) &&
	       !optional_texts_compare(a->client_id, b->client_id);
}

enum { WORK_WRITES = 1, WORK_READS = 2 };

static int connection_work(const struct seen_connection *s)
{
	return (s->produce >= 0 || s->commits_in_transactions ? WORK_WRITES : 0) |
	       (s->fetch >= 0 || s->group ? WORK_READS : 0);
}

static bool connection_works_like(const struct seen_connection *s,
				  const struct seen_connection *other, bool is_strict)
{
	if (!connections_share_id(s, other) ||
	    connection_work(s) & ~connection_work(other))
		return false;
	return !is_strict || (s->topic && s->topic == other->topic) ||
	       (s->group && !optional_texts_compare(s->group, other->group));
}

/* How many programs have matched connections like this one: 0, 1, or 2 for more. */
static int connection_count_programs(const struct captured_run *run,
				     const struct seen_connection *s, bool is_strict,
				     const char **out)
{
	int n = 0;

	for (size_t i = 0; i < run->n_connections; i++) {
		const struct seen_connection *other = &run->connections[i];

		if (!other->is_matched || !connection_works_like(s, other, is_strict))
			continue;
		if (n && optional_texts_compare(*out, other->program) != 0)
			return 2;
		*out = other->program;
		n = 1;
	}
	return n;
}

/* For one that was too short to be matched. False: it has done work, and its program is unknown. */
static bool connection_infer_program(const struct captured_run *run,
				     struct seen_connection *s)
{
	const char *program = NULL;
	int n = connection_count_programs(run, s, false, &program);

	if (n == 1 || (n && connection_count_programs(run, s, true, &program) == 1)) {
		s->program = program;
		return true;
	}
	s->is_stray = n && !connection_work(s) && !s->is_unread;
	return s->is_stray;
}

/* A client with a part of its connections would have false pauses, and retries without a first try. */
static void connections_forget_programs(struct captured_run *run,
					const struct seen_connection *like)
{
	for (size_t i = 0; i < run->n_connections; i++) {
		struct seen_connection *s = &run->connections[i];

		if (!connections_share_id(s, like))
			continue;
		s->program = NULL;
		s->is_matched = true;
		s->is_stray = false;
	}
}

static void connections_find_written_topics(struct captured_run *run)
{
	const struct mapped *rows = &run->files.writes;

	for (size_t at = 0; at + CAPTURED_WRITE_BYTES <= rows->len;
	     at += CAPTURED_WRITE_BYTES) {
		struct captured_write w;
		struct seen_connection *s;

		captured_write_unpack(&w, rows->bytes + at);
		s = captured_connection(run, w.connection);
		if (s)
			s->topic = w.topic;
	}
}

static void connections_find_programs(struct captured_run *run)
{
	connections_find_written_topics(run);
	for (size_t i = 0; i < run->n_connections; i++) {
		struct seen_connection *s = &run->connections[i];

		if (connection_is_of_machine(s) && !s->is_matched &&
		    !connection_infer_program(run, s))
			connections_forget_programs(run, s);
	}
}

/* ---- ends ---- */

static bool event_ends_program(const struct event *ev, const char *name)
{
	bool is_end = ev->kind == EVENT_PROGRAM || fact_ends_client(&ev->fact);

	return is_end && !optional_texts_compare(ev->name, name);
}

static int64_t program_next_end_ns(const struct timeline *t, const char *name,
				   int64_t after_ns)
{
	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].at_ns > after_ns && event_ends_program(&t->at[i], name))
			return t->at[i].at_ns;
	return INT64_MAX;
}

/* If its program is unknown, all of them must have ended. */
static int64_t machine_process_end_ns(const struct findings *f,
				      const struct seen_connection *s)
{
	int64_t last_ns = NEVER;

	for (size_t i = 0; i < f->run->header.plan.n_programs; i++) {
		const struct workload_plan *p = &f->run->header.plan.programs[i];

		if (!program_is_service(p) &&
		    (!s->program || strcmp(s->program, p->name) == 0))
			last_ns = ns_max(last_ns,
					 program_next_end_ns(&f->run->timeline, p->name,
							     s->opened->at_ns));
	}
	return last_ns == NEVER ? INT64_MAX : last_ns;
}

static void connections_note_service_end(struct captured_run *run, const struct event *ev)
{
	const char *service = topology_name(&run->f->run->header.topology, ev->node);

	for (size_t i = 0; service && i < run->n_connections; i++) {
		struct seen_connection *s = &run->connections[i];

		if (s->opened->at_ns < ev->at_ns &&
		    !optional_texts_compare(s->opened->service, service))
			s->process_end_ns = ns_min(s->process_end_ns, ev->at_ns);
	}
}

void captured_find_processes(struct captured_run *run)
{
	const struct timeline *t = &run->f->run->timeline;

	connections_find_programs(run);
	for (size_t i = 0; i < run->n_connections; i++) {
		struct seen_connection *s = &run->connections[i];

		s->process_end_ns = connection_is_of_machine(s)
					    ? machine_process_end_ns(run->f, s)
					    : INT64_MAX;
	}
	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_ENGINE &&
		    !optional_texts_compare(t->at[i].name, "die"))
			connections_note_service_end(run, &t->at[i]);
}
