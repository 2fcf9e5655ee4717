/* check_phases.c - the phases of the scenario that `kchaos check` writes. */
#include "application/cli/check_text.h"

#include "base/str.h"
#include "base/yaml/quote.h"

static const char check_start[] =
	"phases:\n"
	"  # Without a record in this time, the run ends here and is inconclusive.\n"
	"  - name: first records\n"
	"    until: {traffic: any, timeout: 60s}\n"
	"  - name: steady\n"
	"    until: {clients: started, timeout: 90s}\n"
	"\n"
	"  # The brokers store writes, and the clients never hear of it. Retries duplicate them.\n"
	"  - name: lost responses\n"
	"    optional: true\n"
	"    do:\n"
	"      - lose-responses: {node: brokers, for: 1500ms}\n"
	"      - wait: 2s\n"
	"    until: {clients: served, timeout: 12s}\n"
	"\n";

static const char check_leader[] =
	"  # For its last 2 s no follower reaches it: what it acknowledges alone dies with it.\n"
	"  # It stays down until the clients work without it.\n"
	"  - name: a leader dies\n"
	"    optional: true\n"
	"    do:\n"
	"      - partition: {node: coordinator of any transaction, as: leader}   # or the busiest leader\n"
	"      - wait: 2s\n"
	"      - kill: same as leader\n"
	"      - wait: 4s\n"
	"    until: {clients: served, timeout: 60s}\n"
	"\n";

static const char check_leader_returns[] = "  - name: the leader returns\n"
					   "    do:\n"
					   "      - heal\n"
					   "      - wait: {nodes: in-sync}\n"
					   "    until: {clients: served, timeout: 12s}\n"
					   "\n";

static const char check_write_waits[] =
	"  # Even a client with one write at a time is waiting for this broker when it dies.\n"
	"  - name: a write waits\n"
	"    optional: true\n"
	"    settle: false\n"
	"    do:\n"
	"      - pause: {as: frozen, node: \"coordinator of busiest group";

static const char check_recovery[] =
	"\"}\n"
	"      - wait: 1500ms\n"
	"      - kill: same as frozen\n"
	"    for: 3s\n"
	"\n"
	"  - name: all brokers die\n"
	"    do:\n"
	"      - kill: brokers\n"
	"      - wait: 8s   # a client sees an error if the outage outlasts its timeouts\n"
	"      - heal\n"
	"    until: {nodes: in-sync, timeout: 90s}\n"
	"\n"
	"  # The limit is longer than the session of a consumer group, 45 s, and than the limits before it.\n"
	"  - name: recovery\n"
	"    until: {clients: served, timeout: 61s}\n"
	"\n";

static const char check_slow_faults[] =
	"  - name: rolling restart\n"
	"    do:\n"
	"      - rolling-restart: all\n"
	"    until: {clients: served, timeout: 60s}\n"
	"  - name: new address\n"
	"    optional: true\n"
	"    do:\n"
	"      - restart: {node: leader of busiest partition, new_address: true}\n"
	"      - wait: {nodes: in-sync}\n"
	"    until: {clients: served, timeout: 60s}\n"
	"  - name: a coordinator dies\n"
	"    do:\n"
	"      - kill: coordinator of busiest group\n"
	"      - wait: 4s\n"
	"    until: {clients: served, timeout: 60s}\n"
	"  - name: Kafka freezes\n"
	"    optional: true\n"
	"    do:\n"
	"      - heal\n"
	"      - wait: {nodes: in-sync}\n"
	"      - pause: brokers\n"
	"      - wait: 65s   # longer than the usual timeouts of requests, sessions and sends\n"
	"      - heal\n"
	"      - wait: {nodes: in-sync}\n"
	"    until: {clients: served, timeout: 62s}\n"
	"  - name: long outage\n"
	"    do:\n"
	"      - kill: brokers\n"
	"      - wait: 125s   # longer than delivery.timeout.ms\n"
	"      - heal\n"
	"      - wait: {nodes: in-sync}\n"
	"    until: {clients: served, timeout: 62s}\n"
	"\n";

static const char check_refused_writes[] =
	"  # This error is not retriable, so the application has to handle it.\n"
	"  - name: refused writes\n"
	"    optional: true\n"
	"    do:\n"
	"      - refuse-writes: {for: 2s, in_turn: true}\n"
	"      - wait: 2s\n"
	"    until: {clients: served, timeout: 52s}\n"
	"\n";

static const char check_sessions_expire[] =
	"  # The readers wake up outside their groups, so their next commit is refused.\n"
	"  - name: sessions expire\n"
	"    optional: true\n"
	"    do:\n"
	"      - expire-sessions\n"
	"    until: {clients: served, timeout: 62s}\n"
	"\n";

static const char check_kill_in_backlog[] =
	"  # Workers overtake each other now, and what one has committed over is lost.\n"
	"  - name: killed in a backlog\n"
	"    optional: true\n"
	"    do:\n"
	"      - restart-application: {backlog: true, evict: true}\n"
	"    until: {clients: served, timeout: 75s}\n"
	"\n";

static const char check_replay[] =
	"  # The readers get their last records again. No store may change.\n"
	"  - name: replay\n"
	"    optional: true\n"
	"    do:\n"
	"      - replay\n"
	"    until: {clients: served, timeout: 75s}\n"
	"\n";

static const char check_poison[] =
	"  # A reader that stops here gets a warning, as long as this is the last fault.\n"
	"  - name: poison record\n"
	"    optional: true\n"
	"    do:\n"
	"      - poison\n"
	"    for: 2s\n"
	"\n";

static void check_add_services(struct strbuf *out, const char *before,
			       const struct text_list *services, const char *after)
{
	if (!services->len)
		return;
	for (size_t i = 0; i < services->len; i++) {
		strbuf_addstr(out, i ? ", " : before);
		yaml_add_literal(out, services->items[i]);
	}
	strbuf_addstr(out, after);
}

/* One after the other, because a reader gets no work while the database of its writer fails. */
static void check_add_databases(const struct text_list *databases, struct strbuf *out)
{
	for (size_t i = 0; i < databases->len; i++) {
		strbuf_addf(out,
			    "  # A reader must not go on to the next record.\n"
			    "  - name: database %s%sfails\n"
			    "    optional: true\n"
			    "    do:\n",
			    databases->len > 1 ? databases->items[i] : "",
			    databases->len > 1 ? " " : "");
		check_add_services(out, "      - fail-database: {service: [",
				   &(struct text_list){&databases->items[i], 1},
				   "], for: 3s}\n"
				   "      - wait: 3s\n"
				   "      - heal\n"
				   "      - wait: 2s\n"
				   "    until: {clients: served, timeout: 52s}\n\n");
	}
}

/* The end of the keys of an action on the whole application, and of its line. */
static void check_add_application_keys(const struct check_request *r, struct strbuf *out)
{
	if (r->entry) {
		strbuf_addstr(out, "also: ");
		yaml_add_literal(out, r->entry);
		strbuf_addstr(out, ", ");
	}
	strbuf_addstr(out, "evict: true}\n");
}

static void check_add_kill_in_hang(const struct check_request *r, struct strbuf *out)
{
	strbuf_addstr(
		out,
		"  # What the application has accepted and keeps in its memory is lost now.\n"
		"  # So is a record whose reader waits for its commit before it does the work.\n"
		"  - name: killed while Kafka hangs\n"
		"    optional: true\n"
		"    do:\n"
		"      - restart-application: {hang: 1500ms, ");
	check_add_application_keys(r, out);
	strbuf_addstr(out, "      - wait: 3s\n"
			   "    until: {clients: served, timeout: 75s}\n\n");
}

static void check_add_kill(const struct check_request *r,
			   const struct text_list *databases, struct strbuf *out)
{
	strbuf_addstr(
		out,
		"  # What a consumer has committed before processing it is lost now.\n"
		"  - name: application killed\n"
		"    optional: true\n"
		"    do:\n");
	check_add_services(
		out, "      - pause: {node: [", databases,
		"], for: 1500ms}\n"
		"      - wait: 1s      # so that even a fast one has work in hand\n");
	strbuf_addstr(out, "      - restart-application: {");
	check_add_application_keys(r, out);
	strbuf_addstr(out, "    until: {clients: served, timeout: 75s}\n\n");
	strbuf_addstr(out, check_kill_in_backlog);
}

static void check_add_bootstrap(const char *broker, struct strbuf *out)
{
	strbuf_addstr(out, "  # A client that knows only this broker cannot start.\n"
			   "  - name: start without a broker\n"
			   "    do:\n"
			   "      - stop: ");
	yaml_add_literal(out, broker);
	strbuf_addstr(out, "\n      - restart-application: {evict: true}\n"
			   "    until: {clients: served, timeout: 15s}\n"
			   "  - name: all brokers again\n"
			   "    do:\n"
			   "      - start: stopped\n"
			   "      - wait: {nodes: in-sync}\n"
			   "    until: {clients: served, timeout: 35s}\n\n");
}

/* Are ids followed to what a reader makes of them? */
static bool check_follows_reader(const struct check_request *r)
{
	return check_finds_path(r) || r->arrives.len > 1 ||
	       (r->arrives.len &&
		(r->topic || !str_starts(r->arrives.items[0], "topic:")));
}

static void check_add_deployment(const struct check_request *r, struct strbuf *out)
{
	bool has_second = check_follows_reader(r) &&
			  !text_list_has(&r->skipped, "second-instance");

	if (text_list_has(&r->skipped, "deployment"))
		return;
	strbuf_addf(
		out,
		"  # On SIGTERM, the application has to finish the work that it has in hand.\n"
		"  - name: deployment\n"
		"    optional: true\n"
		"    do:\n"
		"      - deploy: {second_instance: %s, ",
		has_second ? "true" : "false");
	check_add_application_keys(r, out);
	strbuf_addstr(out, "    until: {clients: served, timeout: 75s}\n\n");
}

/* It restarts the readers, and needs requests that can pause. */
bool check_replays(const struct check_request *r)
{
	return r->searched.len && (r->url || r->topic || r->send) &&
	       !text_list_has(&r->skipped, "replay") &&
	       !text_list_has(&r->skipped, "restart");
}

/* Without ids or an invariant, a kill of the application shows nothing. */
void check_add_phases(const struct check_request *r, struct strbuf *out)
{
	bool restarts = !text_list_has(&r->skipped, "restart"),
	     is_own = r->nodes || r->is_shipped;
	struct text_list databases = {0};

	if (!text_list_has(&r->skipped, "database"))
		databases = r->databases;
	strbuf_addstr(out, check_start);
	strbuf_addstr(out, check_leader);
	/* Of kchaos' three nodes, the second one that goes takes the majority with it. */
	strbuf_addstr(out, is_own ? "" : check_leader_returns);
	strbuf_addstr(out, check_write_waits);
	strbuf_addstr(out, is_own ? "" : ", quorum-breaking");
	strbuf_addstr(out, check_recovery);
	if (r->has_slow_faults)
		strbuf_addstr(out, check_slow_faults);
	if (!text_list_has(&r->skipped, "refused-writes"))
		strbuf_addstr(out, check_refused_writes);
	check_add_databases(&databases, out);
	if (!text_list_has(&r->skipped, "sessions"))
		strbuf_addstr(out, check_sessions_expire);
	if (restarts && (check_follows_reader(r) || r->invariants.len))
		check_add_kill(r, &databases, out);
	if (restarts && (r->arrives.len || check_finds_path(r) || r->invariants.len)) {
		check_add_kill_in_hang(r, out);
		check_add_deployment(r, out);
	}
	if (r->bootstrap_node)
		check_add_bootstrap(r->bootstrap_node, out);
	if (check_replays(r))
		strbuf_addstr(out, check_replay);
	if (!text_list_has(&r->skipped, "poison"))
		strbuf_addstr(out, check_poison);
}
