/* net_fault.c - network faults as text for the journal and for reports, and how several faults are combined. */
#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/fault/job.h"
#include "runner/fault/net.h"

#include <inttypes.h>
#include <stddef.h>

static const char *const kinds[] = {
#define NET_NAME(id, name) [NET_##id] = (name),
	NET_KINDS(NET_NAME)
#undef NET_NAME
};

static const char *const listeners[] = {
	[NET_ANY] = "all",
	[NET_CONTROLLER] = "controller",
	[NET_REPLICATION] = "replication",
	[NET_CLIENTS] = "clients",
};

static const struct fault_number {
	const char *name;
	size_t at;
} numbers[] = {
	{"ppm", offsetof(struct net_fault, ppm)},
	{"in", offsetof(struct net_fault, in_rate)},
	{"out", offsetof(struct net_fault, out_rate)},
	{"delay_ns", offsetof(struct net_fault, delay_ns)},
	{"jitter_ns", offsetof(struct net_fault, jitter_ns)},
};

/* -1: there is no such name. */
static int net_find_name(const char *const *names, int n, const char *name)
{
	int i = 0;

	while (i < n && strcmp(names[i], name) != 0)
		i++;
	return i < n ? i : -1;
}

bool net_kind_from(const char *name, enum net_kind *out)
{
	int i = net_find_name(kinds, ARRAY_LEN(kinds), name);

	*out = i < 0 ? NET_DROP : (enum net_kind)i;
	return i >= 0;
}

bool net_kind_drops(enum net_kind kind)
{
	return kind == NET_DROP || kind == NET_LOSS || kind == NET_RESPONSES;
}

bool net_listener_from(const char *name, enum net_listener *out)
{
	int i = net_find_name(listeners, ARRAY_LEN(listeners), name);

	*out = i < 0 ? NET_ANY : (enum net_listener)i;
	return i >= 0;
}

int net_port(const struct node *n, enum net_listener l)
{
	switch (l) {
	case NET_CONTROLLER: return n->listens.controller;
	case NET_REPLICATION: return n->listens.replication;
	case NET_CLIENTS: return n->listens.clients;
	case NET_ANY: break;
	}
	return 0;
}

void net_fault_release(struct net_fault *w)
{
	ids_release(&w->from);
}

static int64_t *net_fault_number(struct net_fault *w, const struct fault_number *n)
{
	return (int64_t *)((char *)w + n->at);
}

void net_fault_write(const struct net_fault *w, struct strbuf *out)
{
	struct net_fault copy = *w;

	strbuf_addstr(out, kinds[w->kind]);
	if (w->from_clients || w->from.len)
		strbuf_addstr(out, " from=");
	if (w->from_clients)
		strbuf_addstr(out, "clients");
	else
		ids_text(&w->from, out);
	if (w->listener != NET_ANY)
		strbuf_addf(out, " listener=%s", listeners[w->listener]);
	for (size_t i = 0; i < ARRAY_LEN(numbers); i++)
		if (*net_fault_number(&copy, &numbers[i]))
			strbuf_addf(out, " %s=%" PRId64, numbers[i].name,
				    *net_fault_number(&copy, &numbers[i]));
}

static bool net_fault_parse_number(const char *key, const char *value,
				   struct net_fault *out)
{
	for (size_t i = 0; i < ARRAY_LEN(numbers); i++)
		if (strcmp(numbers[i].name, key) == 0)
			return str_to_int(value, net_fault_number(out, &numbers[i])) &&
			       *net_fault_number(out, &numbers[i]) > 0;
	return false;
}

/* "from=2,3" */
static bool net_fault_parse_pair(char *word, struct net_fault *out)
{
	char *value = strchr(word, '=');

	if (!value)
		return false;
	*value++ = '\0';
	if (strcmp(word, "listener") == 0)
		return net_listener_from(value, &out->listener);
	if (strcmp(word, "from") != 0)
		return net_fault_parse_number(word, value, out);
	out->from_clients = strcmp(value, "clients") == 0;
	return out->from_clients ||
	       (ids_from_text(value, strlen(value), 0, &out->from) && out->from.len > 0);
}

bool net_fault_parse(const char *text, struct net_fault *out)
{
	char *copy = xstrdup(text), *rest = NULL;
	char *word = strtok_r(copy, " ", &rest);
	bool ok;

	*out = (struct net_fault){0};
	ok = word && net_kind_from(word, &out->kind);
	while (ok && (word = strtok_r(NULL, " ", &rest)))
		ok = net_fault_parse_pair(word, out);
	free(copy);
	if (!ok)
		net_fault_release(out);
	return ok;
}

/* ---- as text in reports ---- */

static void net_fault_format_peers(const struct net_fault *w, struct strbuf *out)
{
	if (w->from_clients) {
		strbuf_addstr(out, "clients");
	} else if (w->from.len) {
		strbuf_addstr(out, w->from.len == 1 ? "node " : "nodes ");
		ids_text(&w->from, out);
	} else {
		strbuf_addstr(out, "everybody");
	}
}

static void net_fault_format_rate(const struct net_fault *w, struct strbuf *out)
{
	strbuf_addstr(out, "limited to ");
	if (w->in_rate)
		strbuf_addf(out, "%s/s in", BYTES_TEXT(w->in_rate));
	if (w->in_rate && w->out_rate)
		strbuf_addstr(out, " and ");
	if (w->out_rate)
		strbuf_addf(out, "%s/s out", BYTES_TEXT(w->out_rate));
	if (w->from_clients || w->from.len) {
		strbuf_addstr(out, " to ");
		net_fault_format_peers(w, out);
	}
}

/* "delaying by 100 ms (+- 10 ms) what it sends to nodes 2,3" */
static void net_fault_format_netem(const struct net_fault *w, struct strbuf *out)
{
	static const char *const doing[] = {
		[NET_REORDER] = "reordering",
		[NET_DUPLICATE] = "duplicating",
		[NET_CORRUPT] = "corrupting",
	};

	if (w->kind == NET_DELAY)
		strbuf_addf(out, "delaying by %s", DURATION_TEXT(w->delay_ns));
	else
		strbuf_addf(out, "%s %g%% of", doing[w->kind], (double)w->ppm / 1e4);
	if (w->kind == NET_DELAY && w->jitter_ns)
		strbuf_addf(out, " (+- %s)", DURATION_TEXT(w->jitter_ns));
	strbuf_addstr(out, " what it sends to ");
	net_fault_format_peers(w, out);
}

void net_fault_format(const struct net_fault *w, struct strbuf *out)
{
	switch (w->kind) {
	case NET_DROP:
		strbuf_addstr(out, "cut off from ");
		net_fault_format_peers(w, out);
		break;
	case NET_LOSS:
		strbuf_addf(out, "losing %g%% of what comes from ", (double)w->ppm / 1e4);
		net_fault_format_peers(w, out);
		break;
	case NET_RESPONSES: strbuf_addstr(out, "losing its responses to clients"); break;
	case NET_RATE: net_fault_format_rate(w, out); break;
	case NET_DELAY:
	case NET_REORDER:
	case NET_DUPLICATE:
	case NET_CORRUPT: net_fault_format_netem(w, out); break;
	}
	if (w->listener != NET_ANY)
		strbuf_addf(out, " (%s listener)", listeners[w->listener]);
}

void net_fault_record(const struct net_fault *w, struct effect *out)
{
	if (w->from_clients || w->kind == NET_RESPONSES)
		out->flags |= EFFECT_ON_CLIENTS;
	else
		ids_merge(&out->peers, &w->from);
	if (w->listener != NET_ANY)
		out->listener = xstrdup(listeners[w->listener]);
}

/* ---- all faults of a node combined ---- */

static int64_t stricter(int64_t a, int64_t b)
{
	return a == 0 || (b != 0 && b < a) ? b : a;
}

static int tc_params_add_filtered(struct tc_params *s, const struct net_fault *w,
				  struct err *e)
{
	int64_t *share = &s->ppm[w->kind];
	const char *name = kinds[w->kind];

	if (s->filter && (s->filter->from_clients != w->from_clients ||
			  !ids_same(&s->filter->from, &w->from)))
		return err_set(e, CODE_FAULTS_CLASH,
			       "'%s' cannot be laid over another fault in what the node "
			       "sends, which has another 'from': give both the same, or "
			       "let the first end before",
			       name);
	if (*share)
		return err_set(
			e, CODE_FAULTS_CLASH,
			"a second '%s' cannot be laid over the first: let that end "
			"before, or put both into one",
			name);
	*share = w->ppm;
	if (w->kind == NET_RATE)
		s->link_rate = stricter(s->link_rate, w->out_rate);
	else
		s->has_netem = true;
	s->delay_ns += w->delay_ns;
	s->jitter_ns += w->jitter_ns;
	s->filter = w;
	return 0;
}

int tc_params_add(struct tc_params *s, const struct net_fault *w, struct err *e)
{
	switch (w->kind) {
	case NET_DROP:
	case NET_RESPONSES:
	case NET_LOSS: return 0; /* these have rules, which can be combined */
	case NET_RATE:
		if (w->from_clients || w->from.len)
			break;
		s->in_rate = stricter(s->in_rate, w->in_rate);
		s->out_rate = stricter(s->out_rate, w->out_rate);
		return 0;
	case NET_DELAY:
	case NET_REORDER:
	case NET_DUPLICATE:
	case NET_CORRUPT: break;
	}
	return tc_params_add_filtered(s, w, e);
}

void net_plan_make(struct net_plan *p, struct journal *j, const struct node *node,
		   int64_t except)
{
	struct undo_entries pending;

	*p = (struct net_plan){.node = node};
	journal_list(j, UNDO_NET, node->id, &pending);
	for (size_t i = 0; i < pending.len; i++) {
		struct net_item item = {.number = pending.item[i].number};

		/* An invalid entry may be of another version of kchaos, and must not prevent reverting the others. */
		if (item.number != except &&
		    net_fault_parse(pending.item[i].detail, &item.net_fault))
			*GROW(p->items, p->len) = item;
		if (item.number == except &&
		    str_starts(pending.item[i].detail, kinds[NET_RESPONSES]))
			p->resets_for = except;
	}
	undo_entries_release(&pending);
	for (size_t i = 0; i < p->len; i++) {
		struct err ignored = {0}; /* is_left_out is sufficient */

		p->items[i].is_left_out = tc_params_add(&p->tc_params,
							&p->items[i].net_fault,
							&ignored) < 0;
	}
}

void net_plan_release(struct net_plan *p)
{
	for (size_t i = 0; i < p->len; i++)
		net_fault_release(&p->items[i].net_fault);
	free(p->items);
	*p = (struct net_plan){0};
}

struct net_item *net_plan_find(struct net_plan *p, int64_t number)
{
	for (size_t i = 0; i < p->len; i++)
		if (p->items[i].number == number)
			return &p->items[i];
	return NULL;
}
