#include "application/analyse/capture/captured_run.h"
#include "base/mem.h"
#include "base/sort.h"

/* ---- connections and topics ---- */

static void connection_read_version(struct seen_connection *s,
				    const struct capture_note *n)
{
	if (n->request == CAPTURED_API_VERSIONS)
		s->api_versions = n->value;
	else if (n->request == CAPTURED_METADATA)
		s->metadata = n->value;
	else if (n->request == CAPTURED_PRODUCE)
		s->produce = n->value;
	else if (captured_request_is_fetch(n->request))
		s->fetch = n->value;
}

static void connection_read_note(struct seen_connection *s, const struct capture_note *n)
{
	if (n->kind == NOTED_LEFT_OUT) {
		s->is_left_out = true;
	} else if (n->kind == NOTED_CONNECTION || n->kind == NOTED_NAMED) {
		s->client_id = n->name;
	} else if (n->kind == NOTED_LIBRARY && n->name) {
		s->library = n;
	} else if (n->kind == NOTED_VERSION) {
		connection_read_version(s, n);
	} else if (n->kind == NOTED_UNREAD) {
		s->is_unread = true;
	} else if (n->kind == NOTED_PROGRAM) {
		s->program = n->name;
		s->is_matched = true;
	} else if (n->kind == NOTED_READS) {
		s->topic = n->topic;
	} else if (n->kind == NOTED_COMMIT && n->value) {
		s->commits_in_transactions = true;
	} else if (n->kind == NOTED_JOIN || n->kind == NOTED_COMMIT) {
		s->group = n->name;
	} else if (n->kind == NOTED_CLOSED) {
		s->closed_ns = n->at_ns;
		s->last_request_ns = n->until_ns;
		if (n->value == ENDED_BY_CLIENT || n->value == ENDED_BY_BROKER)
			s->ended_by = (enum connection_end)n->value;
	}
}

/* In a replaced cluster, the name of a former broker forwards the first requests of other clients. */
static bool connection_is_forwarded(const struct captured_run *run,
				    const struct seen_connection *s)
{
	return s->opened->service && s->produce < 0 && s->fetch < 0 && !s->is_unread &&
	       replacement_has(&run->f->run->header.replacement, REPLACED_BROKER,
			       s->opened->service);
}

static void captured_find_connections(struct captured_run *run)
{
	for (size_t i = 0; i < run->files.n_notes; i++) {
		const struct capture_note *n = &run->files.notes[i];
		struct seen_connection *s;

		if (n->kind == NOTED_CONNECTION &&
		    n->connection == (int64_t)run->n_connections + 1)
			*GROW(run->connections, run->n_connections) =
				(struct seen_connection){.opened = n,
							 .closed_ns = n->at_ns,
							 .last_request_ns = n->at_ns,
							 .api_versions = -1,
							 .metadata = -1,
							 .produce = -1,
							 .fetch = -1};
		s = n->connection ? captured_connection(run, n->connection) : NULL;
		if (s)
			connection_read_note(s, n);
	}
	for (size_t i = 0; i < run->n_connections; i++)
		if (connection_is_forwarded(run, &run->connections[i]))
			run->connections[i].is_forwarded =
				run->connections[i].is_left_out = true;
}

/* A topic that no Metadata response has named is "#" and its number, which no topic can be called. */
static void captured_find_topics(struct captured_run *run)
{
	const char **names = xcalloc(CAPTURED_TOPICS_MAX, sizeof(*names));
	struct text_list *all = &run->out->topics;

	for (size_t at = 0; at < run->files.n_notes; at++) {
		const struct capture_note *n = &run->files.notes[at];

		if (n->kind != NOTED_TOPIC || n->topic < 1 ||
		    n->topic > CAPTURED_TOPICS_MAX)
			continue;
		names[n->topic - 1] = n->name;
		run->n_topics = (size_t)n->topic > run->n_topics ? (size_t)n->topic
								 : run->n_topics;
	}
	run->topics = xcalloc(run->n_topics + 1, sizeof(*run->topics));
	for (size_t i = 0; i < run->n_topics; i++) {
		char *name = names[i] ? xstrdup(names[i]) : xasprintf("#%zu", i + 1);

		while (run->topics[i] < all->len &&
		       strcmp(all->items[run->topics[i]], name) != 0)
			run->topics[i]++;
		if (run->topics[i] == all->len)
			text_list_add(all, name);
		free(name);
	}
	free(names);
}

/* ---- what limits all clients ---- */

static struct message captured_at(const struct captured_run *run, int64_t at_ns)
{
	return message_at(at_ns - run->f->begin_ns);
}

static void capture_add_unobserved(struct capture_findings *out, struct message why)
{
	*GROW(out->unobserved, out->n_unobserved) = why;
}

static const char *captured_node_name(const struct captured_run *run,
				      const struct capture_note *n)
{
	const char *name = topology_name(&run->f->run->header.topology, (int32_t)n->node);

	return name ? name : "?";
}

/* An error that an earlier period had is not spelled out again. */
static struct message period_error(const struct captured_run *run,
				   const struct capture_note *n)
{
	for (const struct capture_note *k = run->files.notes; k < n; k++)
		if (k->kind == NOTED_PERIOD && k->text && strcmp(k->text, n->text) == 0)
			return MESSAGE(SAME_ERROR_AS, captured_node_name(run, k));
	return message_recorded(n->text);
}

static void captured_read_period(struct captured_run *run, const struct capture_note *n)
{
	const char *node = captured_node_name(run, n);
	struct capture_findings *out = run->out;

	if (n->text) {
		capture_add_unobserved(out, MESSAGE(UNSEEN_PERIOD, node,
						    captured_at(run, n->at_ns),
						    captured_at(run, n->until_ns),
						    period_error(run, n)));
		return;
	}
	out->packets += n->count > 0 && out->packets < SPAN_MOST ? n->count : 0;
	out->dropped = n->value < 0 || out->dropped < 0 || out->dropped > SPAN_MOST
			       ? -1
			       : out->dropped + n->value;
	if (n->value > 0)
		capture_add_unobserved(out, MESSAGE(UNSEEN_DROPPED, n->value, node));
	else if (n->value < 0)
		capture_add_unobserved(out, MESSAGE(UNSEEN_DROPS_UNKNOWN, node));
}

static void captured_note_corruption(struct captured_run *run,
				     const struct observation *fault)
{
	const struct action_finding *a = &run->f->actions[fault->action];
	const char *node = a->nodes.len ? topology_name(&run->f->run->header.topology,
							a->nodes.id[0])
					: NULL;

	capture_add_unobserved(
		run->out,
		MESSAGE(UNSEEN_PERIOD, node ? node : "?",
			captured_at(run, fault->from_ns),
			captured_at(run, fault->to_ns == NOT_ENDED ? run->f->end_ns
								   : fault->to_ns),
			a->kind));
}

/* kchaos itself talks to each broker, so a capture without a packet does not work. */
static void captured_find_silent_brokers(struct captured_run *run)
{
	const struct topology *t = &run->f->run->header.topology;

	for (size_t i = 0; i < t->len; i++) {
		bool is_open = t->nodes[i].roles & ROLE_BROKER;

		for (size_t at = 0; is_open && at < run->files.n_notes; at++) {
			const struct capture_note *n = &run->files.notes[at];

			is_open = n->kind != NOTED_PERIOD || n->node != t->nodes[i].id ||
				  (n->count <= 0 && !n->value && !n->text);
		}
		if (is_open)
			capture_add_unobserved(
				run->out,
				MESSAGE(UNSEEN_PERIOD, t->nodes[i].name,
					captured_at(run, run->f->begin_ns),
					captured_at(run, run->f->end_ns),
					message_recorded("no packet was seen")));
	}
}

/* Such a reason may also hide whole clients, so it comes before those of single ones. */
static void captured_find_coverage(struct captured_run *run)
{
	struct capture_findings *out = run->out;
	bool has_end = false, has_period = false;

	for (size_t at = 0; at < run->files.n_notes; at++) {
		const struct capture_note *n = &run->files.notes[at];

		has_end = has_end || n->kind == NOTED_END;
		has_period = has_period || n->kind == NOTED_PERIOD;
		if (n->kind == NOTED_PERIOD)
			captured_read_period(run, n);
	}
	FOR_EACH_OBSERVATION (fault, &run->faults, SEEN_FAULT)
		if (fault_corrupts_packets(run, fault))
			captured_note_corruption(run, fault);
	if (!has_end || !has_period || run->is_incomplete)
		capture_add_unobserved(out, MESSAGE_PLAIN(UNSEEN_UNFINISHED));
	else
		captured_find_silent_brokers(run);
	if (!out->n_unobserved)
		return;
	out->lost_doubt = out->unobserved[0];
	out->duplicated_doubt = out->unobserved[0];
	for (struct captured_client *c = out->clients; c < out->clients + out->n_clients;
	     c++)
		c->is_lost_open = c->is_duplicated_open = c->is_partly_seen = true;
}

/* ---- the notes of a client ---- */

static void client_add_error(struct captured_client *c, const struct capture_note *n)
{
	const char *request = captured_request_name(n->request);
	struct client_error *x = c->errors;

	while (x && x < c->errors + c->n_errors &&
	       (x->request != request || x->code != (int16_t)n->value))
		x++;
	if (!x || x == c->errors + c->n_errors) {
		x = GROW(c->errors, c->n_errors);
		*x = (struct client_error){
			request, (int16_t)n->value, 0, n->at_ns, n->until_ns, NULL, 0};
	}
	*GROW(x->bursts, x->n_bursts) = (struct error_burst){{n->at_ns, n->until_ns},
							     (uint64_t)n->count};
	x->count += (uint64_t)n->count;
	x->first_ns = n->at_ns < x->first_ns ? n->at_ns : x->first_ns;
	x->last_ns = n->until_ns > x->last_ns ? n->until_ns : x->last_ns;
}

bool client_was_refused(const struct captured_client *c)
{
	for (size_t i = 0; i < c->n_errors; i++)
		if (c->errors[i].code == REFUSED_AS_TOO_LARGE)
			return true;
	return false;
}

static int client_errors_compare(const void *left, const void *right)
{
	const struct client_error *a = left, *b = right;

	return (a->count < b->count) - (a->count > b->count);
}

static struct client_group *client_group_of(struct captured_client *c, const char *name)
{
	for (size_t i = 0; i < c->n_groups; i++)
		if (strcmp(c->groups[i].name, name) == 0)
			return &c->groups[i];
	*GROW(c->groups, c->n_groups) = (struct client_group){.name = xstrdup(name),
							      .session_timeout_ms = -1,
							      .rebalance_timeout_ms = -1,
							      .first_join_ns = NEVER,
							      .last_commit_ns = NEVER};
	return &c->groups[c->n_groups - 1];
}

static void client_add_to_group(struct captured_client *c, const struct capture_note *n)
{
	struct client_group *g = client_group_of(c, n->name ? n->name : "");

	g->is_share_group |= n->request == CAPTURED_SHARE_HEARTBEAT ||
			     n->request == CAPTURED_SHARE_ACKNOWLEDGE;
	if (n->kind == NOTED_COMMIT) {
		g->commits += (uint64_t)n->count;
		g->last_commit_ns = n->until_ns > g->last_commit_ns ? n->until_ns
								    : g->last_commit_ns;
		return;
	}
	g->first_join_ns = g->joins++ ? ns_min(g->first_join_ns, n->at_ns) : n->at_ns;
	g->session_timeout_ms = (int32_t)n->value;
	g->rebalance_timeout_ms = (int32_t)n->other;
	g->has_consumer_protocol = n->request == CAPTURED_GROUP_HEARTBEAT;
}

static struct message unread_text(const struct captured_run *run,
				  const struct capture_note *n)
{
	switch (n->value) {
	case UNREAD_TLS: return MESSAGE_PLAIN(UNSEEN_TLS);
	case UNREAD_GAP: return MESSAGE(UNSEEN_GAP, captured_at(run, n->at_ns));
	case UNREAD_VERSION: return MESSAGE(UNSEEN_VERSION, n->text ? n->text : "?");
	case UNREAD_LIMIT: return MESSAGE(UNSEEN_LIMIT, captured_at(run, n->at_ns));
	default: return MESSAGE(UNSEEN_GARBLED, captured_at(run, n->at_ns));
	}
}

static void client_read_note(struct captured_run *run, struct captured_client *c,
			     const struct capture_note *n)
{
	const char *topic = n->kind == NOTED_READS ? captured_topic(run, n->topic) : NULL;

	if (topic && !text_list_has(&c->topics_read, topic)) {
		text_list_add(&c->topics_read, topic);
	} else if (n->kind == NOTED_SERVED && captured_request_is_fetch(n->request)) {
		c->fetched += (uint64_t)n->count;
	} else if (n->kind == NOTED_ERROR) {
		client_add_error(c, n);
	} else if (n->kind == NOTED_TRANSACTION && !c->transactional_id) {
		c->transactional_id = xstrdup_or_null(n->name);
	} else if (n->kind == NOTED_JOIN || n->kind == NOTED_COMMIT) {
		client_add_to_group(c, n);
	} else if (n->kind == NOTED_UNREAD) {
		c->is_partly_seen = true;
		captured_add_unobserved(run, c, OPEN_LOST | OPEN_DUPLICATED,
					unread_text(run, n));
	}
}

static void captured_read_notes(struct captured_run *run)
{
	for (size_t at = 0; at < run->files.n_notes; at++) {
		const struct capture_note *n = &run->files.notes[at];
		const struct seen_connection *s =
			n->connection ? captured_connection(run, n->connection) : NULL;

		if (s && s->client)
			client_read_note(run, s->client, n);
	}
	for (size_t i = 0; i < run->out->n_clients; i++) {
		struct captured_client *c = &run->out->clients[i];

		sort_nearly(c->errors, c->n_errors, sizeof(*c->errors),
			    client_errors_compare);
		text_list_sort(&c->topics_read);
	}
}

int find_captured_clients(struct findings *f, const struct record_query *asked,
			  struct err *e)
{
	struct captured_run run = {.f = f, .asked = asked};
	int rc;

	if (!f->run->header.plan.capture)
		return 0;
	run.out = f->capture = xcalloc(1, sizeof(*f->capture));
	rc = f->run->dir ? captured_files_open(&run.files, f->run->dir, e) : 0;
	if (rc == 0) {
		observations_find_faults(&run.faults, f);
		captured_find_connections(&run);
		captured_find_topics(&run);
		captured_find_processes(&run);
		captured_find_clients(&run);
		captured_read_notes(&run);
		captured_find_pauses(&run);
		captured_check_records(&run);
		captured_find_coverage(&run);
	}
	observations_release(&run.faults);
	captured_files_close(&run.files);
	free(run.connections);
	free(run.topics);
	return rc;
}

static void captured_client_release(struct captured_client *c)
{
	free(c->service);
	free(c->program);
	free(c->address);
	free(c->client_id);
	free(c->transactional_id);
	free(c->library);
	free(c->library_version);
	text_list_release(&c->topics_written);
	text_list_release(&c->topics_read);
	for (size_t i = 0; i < c->n_groups; i++)
		free(c->groups[i].name);
	free(c->groups);
	for (size_t i = 0; i < c->n_errors; i++)
		free(c->errors[i].bursts);
	free(c->errors);
	free(c->connections);
	free(c->pauses);
	free(c->returns);
	free(c->damages);
	free(c->unobserved);
}

void captured_clients_release(struct findings *f)
{
	struct capture_findings *all = f->capture;

	if (!all)
		return;
	for (size_t i = 0; i < all->n_clients; i++)
		captured_client_release(&all->clients[i]);
	free(all->clients);
	free(all->unobserved);
	text_list_release(&all->topics);
	free(all->traced);
	free(all);
	f->capture = NULL;
}
