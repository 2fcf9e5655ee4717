#include "cli/output/check_text.h"

#include "base/crc32c.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/request_id.h"
#include "yaml/quote.h"

#include <inttypes.h>

static void check_add_value(struct strbuf *out, const char *before, const char *value,
			    const char *after)
{
	strbuf_addstr(out, before);
	yaml_add_literal(out, value);
	strbuf_addstr(out, after);
}

static void check_add_cluster(const struct check_request *r, struct strbuf *out)
{
	bool is_list = r->compose.len > 1;

	strbuf_addstr(
		out,
		"name: check\n"
		"title: Does the application lose or double records when Kafka fails?\n\n"
		"cluster:\n  compose: ");
	for (size_t i = 0; i < r->compose.len; i++)
		check_add_value(out,
				i         ? ", "
				: is_list ? "["
					  : "",
				r->compose.items[i], "");
	strbuf_addstr(out, is_list ? "]\n" : "\n");
	if (r->image)
		check_add_value(out, "  image: ", r->image, "\n");
	if (r->client_config)
		check_add_value(out, "  client: ", r->client_config, "\n");
	if (r->profiles)
		check_add_value(out, "  variables: {COMPOSE_PROFILES: ", r->profiles,
				"}\n");
	if (r->kafka)
		check_add_value(out, "  kafka: ", r->kafka, "\n");
	if (r->nodes)
		strbuf_addf(out,
			    "  nodes: %d          # in the place of the file's Kafka\n",
			    r->nodes);
	strbuf_addstr(
		out,
		"  services: all     # also those whose images must be pulled\n\n"
		"capture: true       # see what the clients send and are answered\n"
		"watch: all          # follow the offsets of all topics and groups\n\n");
}

/* ---- workloads ---- */

static int check_add_stage(const char *place, struct strbuf *out, struct err *e)
{
	const char *colon = strchr(place, ':');
	char *service;

	if (!colon || colon == place || !colon[1])
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--arrives' must be topic:NAME, a URL, command:TEXT or SERVICE:TEXT, not '%.100s'",
			place);
	if (str_starts(place, "http://") || str_starts(place, "https://")) {
		check_add_value(out, "      - url: ", place, "\n");
	} else if (str_starts(place, "topic:")) {
		check_add_value(out, "      - topic: ", colon + 1, "\n");
	} else {
		check_add_value(out, "      - command: ", colon + 1, "\n");
		service = xstrndup(place, (size_t)(colon - place));
		if (strcmp(service, "command") != 0)
			check_add_value(out, "        in: ", service, "\n");
		free(service);
	}
	return 0;
}

static bool check_has_id(const struct check_request *r)
{
	for (enum id_form form = ID_TEXT; form <= ID_NUMBER; form++)
		if (text_has_placeholder(r->url, form) ||
		    text_has_placeholder(r->body, form))
			return true;
	return false;
}

static int check_add_requests(const struct check_request *r, struct strbuf *out,
			      struct err *e)
{
	check_add_value(out, "  users:\n    ask: http\n    url: ", r->url, "\n");
	if (r->body)
		check_add_value(out, "    method: POST\n    body: ", r->body, "\n");
	strbuf_addstr(out, "    every: 100ms\n    timeout: 10s\n    late_after: 2s\n");
	if (!r->arrives.len)
		return 0;
	if (!check_has_id(r))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--arrives' needs an id to look for: write {id}, {uuid} or {number} into '--body' or '--url'");
	strbuf_addstr(
		out,
		"    drain_quiet: 12s    # ids that are missing for so long at the end are lost\n"
		"    arrives:            # where each id must be found, in turn\n");
	for (size_t i = 0; i < r->arrives.len; i++)
		if (check_add_stage(r->arrives.items[i], out, e) < 0)
			return -1;
	return 0;
}

static int check_add_workloads(const struct check_request *r, struct strbuf *out,
			       struct err *e)
{
	if (!r->url && (r->body || r->arrives.len))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--%s' is about requests: say with '--url' where they go",
			r->body ? "body" : "arrives");
	if (!r->url && !r->command)
		return 0;
	strbuf_addstr(out, "workloads:\n");
	if (r->command)
		check_add_value(out, "  app:\n    program: ", r->command,
				"\n    finite: true        # exit code 0 is no crash\n");
	if (r->command && r->url)
		strbuf_addstr(
			out,
			"    role: consumer      # it runs until the last request has arrived\n");
	if (r->url && check_add_requests(r, out, e) < 0)
		return -1;
	strbuf_addch(out, '\n');
	return 0;
}

/* ---- phases ---- */

static const char check_faults[] =
	"phases:\n"
	"  # Without a record in this time, the run ends here and is inconclusive.\n"
	"  - name: first records\n"
	"    until: {traffic: any, timeout: 40s}\n"
	"  - name: steady\n"
	"    for: 6s\n"
	"\n"
	"  - name: orderly restart\n"
	"    do:\n"
	"      - restart: leader of busiest partition\n"
	"      - wait: {nodes: in-sync}\n"
	"    until: {clients: served, timeout: 12s}\n"
	"\n"
	"  # The brokers store writes, and the clients never hear of it. Retries double them.\n"
	"  - name: lost responses\n"
	"    do:\n"
	"      - lose-responses: {node: brokers, for: 2s}\n"
	"      - wait: 3s\n"
	"    until: {clients: served, timeout: 12s}\n"
	"\n"
	"  # For its last 3 s no follower reaches it: what it acknowledges alone dies with it.\n"
	"  - name: a leader dies\n"
	"    do:\n"
	"      - partition: {node: leader of busiest partition, as: leader}\n"
	"      - wait: 3s\n"
	"      - kill: same as leader\n"
	"      - wait: 7s\n"
	"      - heal\n"
	"      - wait: {nodes: in-sync}\n"
	"    until: {clients: served, timeout: 12s}\n"
	"\n"
	"  - name: a coordinator dies\n"
	"    do:\n"
	"      - kill: coordinator of busiest group\n"
	"      - wait: 9s\n"
	"      - start: stopped\n"
	"      - wait: {nodes: in-sync}\n"
	"    until: {clients: served, timeout: 12s}\n"
	"\n"
	"  # A client sees an error only if this lasts longer than its timeouts.\n"
	"  - name: no majority\n"
	"    do:\n"
	"      - kill: quorum-breaking\n"
	"      - wait: 15s\n"
	"      - start: stopped\n"
	"    until: {nodes: in-sync, timeout: 75s}\n"
	"\n"
	"  # Longer than the session of a consumer group, 45 s.\n"
	"  - name: recovery\n"
	"    until: {clients: served, timeout: 52s}\n"
	"\n";

/* A crash of the application shows commits that come before the work, if ids are followed
 * beyond a topic. Its start shows a single bootstrap server, if that one is down. */
static void check_add_restart(const struct check_request *r, struct strbuf *out)
{
	if (!r->bootstrap_node && r->arrives.len < 2)
		return;
	strbuf_addstr(
		out,
		"  # What a consumer has committed before processing it is lost now.\n");
	if (!r->bootstrap_node) {
		strbuf_addstr(out, "  - name: the application restarts\n"
				   "    do: [restart-application]\n"
				   "    until: {clients: served, timeout: 52s}\n\n");
		return;
	}
	check_add_value(out,
			"  # A client that knows only this broker cannot start.\n"
			"  - name: the application restarts\n"
			"    do:\n"
			"      - stop: ",
			r->bootstrap_node,
			"\n      - restart-application\n"
			"    until: {clients: served, timeout: 15s}\n"
			"  - name: all brokers again\n"
			"    do:\n"
			"      - start: stopped\n"
			"      - wait: {nodes: in-sync}\n"
			"    until: {clients: served, timeout: 35s}\n\n");
}

int check_text_write(const struct check_request *r, struct strbuf *out, struct err *e)
{
	check_add_cluster(r, out);
	if (check_add_workloads(r, out, e) < 0)
		return -1;
	strbuf_addstr(out, check_faults);
	check_add_restart(r, out);
	strbuf_addstr(
		out,
		"expect:\n"
		"  - recovered: all    # no client stays away, and no service crashes\n"
		"  - lost: 0\n"
		"  - duplicated: 0     # remove it if the readers of your records skip repetitions\n");
	return 0;
}

/* ---- edits ---- */

void check_text_seal(const char *text, struct strbuf *out)
{
	strbuf_addf(out,
		    "# Written by `kchaos check` (%08" PRIx32
		    "), which replaces this file until you edit it.\n%s",
		    crc32c(0, text, strlen(text)), text);
}

bool check_text_is_unedited(const char *sealed)
{
	const char *line_end = strchr(sealed, '\n');
	struct strbuf again = STRBUF_INIT;
	bool is;

	if (!line_end)
		return false;
	check_text_seal(line_end + 1, &again);
	is = strcmp(strbuf_text(&again), sealed) == 0;
	strbuf_release(&again);
	return is;
}
