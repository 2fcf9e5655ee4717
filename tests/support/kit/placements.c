#include "placements.h"

#include "base/mem.h"
#include "model/plan/action_schedule.h"
#include "model/run/watched.h"
#include "placement_world.h"
#include "runner/analyse/findings/span.h"

#include <check.h>

/* Random choices are drawn until so many in a row were not new. */
enum { DRAWS_WITHOUT_NEWS = 12 };

static bool courses_add(struct placed_courses *all, const struct placed_course *c)
{
	for (size_t i = all->len; i > 0; i--)
		if (memcmp(&all->at[i - 1], c, sizeof(*c)) == 0)
			return false;
	*GROW(all->at, all->len) = *c;
	return true;
}

static void complain(const struct played_action *m, const char *what)
{
	if (!m->x->problem->len)
		strbuf_addf(m->x->problem, "phase '%s', %s '%s': %s", m->x->phase,
			    m->a->kind, m->text ? m->text : "", what);
}

/* ---- the effect of an action ---- */

/* Nodes have returned, so each role may be anywhere again. */
static void bring_back(struct placed_course *c, unsigned nodes)
{
	c->stopped &= (nodeset)~nodes;
	c->paused &= (nodeset)~nodes;
	c->timed &= (nodeset)~nodes;
	c->unfenced &= c->stopped;
	memset(c->holder, 0, sizeof(c->holder));
}

static void end_faults(struct placed_course *c, unsigned nodes)
{
	c->cut &= (nodeset)~nodes;
	bring_back(c, nodes);
	if (!nodes_away(c))
		memset(c->replicas, 0, sizeof(c->replicas));
}

static void take_down(const struct played_action *m, struct placed_course *c,
		      nodeset nodes)
{
	const struct action_plan *a = m->a;

	if (m->row->type.stops)
		c->stopped |= nodes;
	else if (m->row->goal == PROCESS_PAUSED)
		c->paused |= nodes;
	else if (!action_text(a, "from") && !action_text_is(a, "listener", "replication"))
		c->cut |= nodes;
	else
		return;
	c->paused &= (nodeset)~c->stopped;
	c->timed |= schedule_revert_after(a) ? nodes : 0;
	c->unfenced |= has_quorum(m->x, c) ? 0 : nodes & c->stopped;
	if (c->holder[CONTROLLER] != NOWHERE && c->holder[CONTROLLER] & nodes)
		c->former_controller = c->holder[CONTROLLER];
	for (size_t i = 0; i < ROLES_MOST; i++)
		if (i == CONTROLLER ? c->holder[i] & nodes || !has_quorum(m->x, c)
				    : c->holder[i] & nodes && has_quorum(m->x, c))
			c->holder[i] = NOT_PLACED;
}

static nodeset nodes_in_state(const struct placed_course *c, enum process_state state)
{
	if (state == PROCESS_RUNNING)
		return (nodeset) ~(c->stopped | c->paused);
	return state == PROCESS_EXITED   ? c->stopped
	       : state == PROCESS_PAUSED ? c->paused
					 : 0;
}

static size_t label_index(struct placement_player *x, const char *label)
{
	size_t i = 0;

	if (!text_list_has(&x->labels, label))
		text_list_add(&x->labels, label);
	while (strcmp(x->labels.items[i], label) != 0)
		i++;
	ck_assert_uint_lt(i, LABELS_MOST);
	return i;
}

/* By the words of the selector, not by its code. */
static bool takes_too_many(const struct played_action *m, nodeset nodes)
{
	const struct placed_course *c = m->course;
	int voters = size_of(m->x->voters);
	int down = size_of(m->x->voters & (nodes | c->stopped | c->paused));

	if (strstr(m->text, "minority"))
		return 2 * down >= voters;
	if (strstr(m->text, "majority"))
		return down > voters / 2 + 1;
	if (strstr(m->text, "quorum-breaking"))
		return down > (voters + 1) / 2;
	return strstr(m->text, "broker-and-voter") &&
	       (size_of(nodes & m->x->voters) > 1 || size_of(nodes & m->x->brokers) > 1);
}

static bool has_target(const struct played_action *m, const struct ids *these,
		       struct ids *others)
{
	struct previous_action previous = {m->x->previous,
					   ids_of_set(m->x, m->course->previous)};
	nodeset selected = set_of_ids(m->x, these);
	struct ids targets = {0};
	bool has = !selected || selected & ~nodes_in_state(m->course, m->row->goal) ||
		   action_is_anticipated(m->a, these, &previous);

	if (m->row->targets) {
		if (!action_text(m->a, "from"))
			*others = ids_of_set(m->x, ~(unsigned)selected);
		m->row->targets(m->x->t, m->a, these, others, &targets);
		has = targets.len && !(set_of_ids(m->x, others) & selected);
	}
	ids_release(&targets);
	ids_release(&previous.nodes);
	return has;
}

/* True: the course that results is new. */
static bool apply(struct played_action *m, const struct ids *these, struct ids *others)
{
	struct placed_course c = *m->course;
	nodeset nodes = set_of_ids(m->x, these) & ~nodes_in_state(&c, m->row->goal);

	if (!has_target(m, these, others))
		complain(m, "it has no effect, or a node is on both sides");
	if (takes_too_many(m, nodes))
		complain(m, "it takes more nodes than it says");
	if (m->x->rules & PLACEMENT_SAME_COUNT && m->taken >= 0 &&
	    m->taken != size_of(nodes))
		complain(m, "the number of its nodes depends on where the roles are");
	m->taken = size_of(nodes);
	if (m->row->type.effect == ACTION_BRINGS_BACK)
		(m->row->goal == PROCESS_RUNNING ? bring_back : end_faults)(&c, nodes);
	else if (m->row->type.effect == ACTION_TAKES_DOWN || m->row->type.stops)
		(m->row->type.lasts ? take_down(m, &c, nodes) : bring_back(&c, 0));
	if (m->a->label)
		c.labelled[label_index(m->x, m->a->label)] = nodes;
	c.previous = action_traits(m->a->kind) & ACTION_KILLS ? nodes : 0;
	return courses_add(&m->next, &c);
}

/* ---- each random choice, in each placement ---- */

static void draw(struct played_action *m, struct selector_world *w)
{
	for (int stale = 0; stale < DRAWS_WITHOUT_NEWS && !m->x->problem->len; stale++) {
		struct ids these = {0}, others = {0};
		struct strbuf seen = STRBUF_INIT;
		struct rng before = *w->rng;
		struct err e = {0};

		if (selector_resolve(&m->these, w, &these, &seen, &e) < 0 ||
		    selector_resolve(&m->others, w, &others, &seen, &e) < 0)
			complain(m, e.msg);
		else if (apply(m, &these, &others))
			stale = 0;
		ids_release(&these);
		ids_release(&others);
		strbuf_release(&seen);
		if (memcmp(&before, w->rng, sizeof(before)) == 0)
			return;
	}
}

static void resolve(struct played_action *m, const struct placed_course *c)
{
	static char name[] = BUSIEST;
	struct watched_partition partition = {.written.total = 1};
	struct watched_topic topic = {
		.name = name, .partitions = &partition, .n_partitions = 1};
	struct watched_group group = {.name = name, .members = 1};
	struct watched watched = {
		.topics = &topic, .n_topics = 1, .groups = &group, .n_groups = 1};
	struct ids stopped = ids_of_set(m->x, c->stopped),
		   paused = ids_of_set(m->x, c->paused);
	struct node_labels labels = {0};
	struct view view;
	struct rng rng;

	m->course = c;
	for (size_t i = 0; i < m->x->labels.len; i++) {
		struct ids ids = ids_of_set(m->x, c->labelled[i]);

		node_labels_set(&labels, m->x->labels.items[i], &ids);
		ids_release(&ids);
	}
	placement_view(m, &view);
	watched_free(view.watched);
	view.watched = &watched;
	rng_init(&rng, m->next.len, "placements");
	draw(m, &(struct selector_world){.topology = m->x->t,
					 .view = &view,
					 .stopped = &stopped,
					 .paused = &paused,
					 .node_labels = &labels,
					 .aux_services = true,
					 .rng = &rng,
					 .plan = m->x->plan,
					 .ask = &placement_queries,
					 .ask_arg = m});
	view.watched = NULL;
	view_release(&view);
	node_labels_release(&labels);
	ids_release(&stopped);
	ids_release(&paused);
}

/* A topic that the plan does not have is on all brokers. */
static int replication_of(const struct placement_player *x, size_t role)
{
	const struct topic_plan *topic = plan_topic(x->plan, x->roles[role].name);

	return topic_is_known(topic) ? topic->replication : size_of(x->brokers);
}

/* A node that is paused or cut off keeps its partitions for some seconds. */
static nodeset possible_holders(const struct placement_player *x,
				const struct placed_course *c, size_t role)
{
	if (role == CONTROLLER)
		return has_quorum(x, c) ? x->voters & ~nodes_away(c) : 0;
	return c->replicas[role] & (~c->stopped | c->unfenced);
}

/* NOLINTNEXTLINE(misc-no-recursion): two levels for each role */
static void place(struct played_action *m, struct placed_course c, size_t role)
{
	nodeset brokers = m->x->brokers, holders;

	if (role == m->x->n_roles) {
		resolve(m, &c);
	} else if (!(m->needed_roles >> role & 1U) || c.holder[role] != NOT_PLACED) {
		place(m, c, role + 1);
	} else if (role != CONTROLLER && !c.replicas[role]) {
		for (c.replicas[role] = brokers; c.replicas[role];
		     c.replicas[role] = (nodeset)((c.replicas[role] - 1) & brokers))
			if (size_of(c.replicas[role]) == replication_of(m->x, role))
				place(m, c, role);
	} else {
		holders = possible_holders(m->x, &c, role);
		do {
			c.holder[role] = holders ? (nodeset)(holders & -holders)
						 : NOWHERE;
			place(m, c, role + 1);
			holders &= (nodeset)(holders - 1);
		} while (holders);
	}
}

/* ---- the plan ---- */

static void end_in_all(struct placement_player *x, bool only_timed)
{
	struct placed_courses next = {0};

	for (struct placed_course *c = x->courses.at; c < x->courses.at + x->courses.len;
	     c++) {
		if (!only_timed || c->timed)
			end_faults(c, only_timed ? c->timed : NOWHERE);
		(void)courses_add(&next, c);
	}
	free(x->courses.at);
	x->courses = next;
}

static void pass_time(struct placement_player *x, int64_t ns)
{
	x->now_ns += ns;
	if (x->now_ns >= x->timed_until_ns)
		end_in_all(x, true);
}

static void parse_key(struct played_action *m, const char *text, struct selector *out)
{
	if (text && strcmp(text, FROM_CLIENTS) != 0)
		ck_assert_int_eq(selector_parse(text, out, &(struct selector_place){0},
						&(struct err){0}),
				 0);
	m->needed_roles |= placement_roles_of(m->x, out->terms, out->len);
}

static const char *first_selector(const struct action_row *row,
				  const struct action_plan *a)
{
	for (const struct field *f = row->type.fields; f->name; f++)
		if (f->type == FIELD_SELECTOR && action_text(a, f->name) &&
		    !field_has_keyword(f, action_text(a, f->name)))
			return action_text(a, f->name);
	return NULL;
}

static void play_on_nodes(struct played_action *m)
{
	struct placement_player *x = m->x;

	parse_key(m, m->text, &m->these);
	parse_key(m, m->row->targets ? action_text(m->a, "from") : NULL, &m->others);
	for (size_t i = 0; i < x->courses.len && !x->problem->len; i++)
		place(m, x->courses.at[i], CONTROLLER);
	free(x->courses.at);
	x->courses = m->next;
	x->timed_until_ns = ns_max(x->timed_until_ns,
				   x->now_ns + schedule_revert_after(m->a));
	selector_release(&m->these);
	selector_release(&m->others);
}

/* Each inner action is played once, and alone. NOLINTNEXTLINE(misc-no-recursion): two levels */
static void play_action(struct placement_player *x, const struct action_plan *a)
{
	struct played_action m = {
		.x = x, .a = a, .row = action_find(a->kind), .taken = -1};
	unsigned traits = m.row->type.traits;

	for (size_t i = 0; i < a->n_inner; i++) {
		play_action(x, &a->inner[i]);
		pass_time(x, schedule_revert_after(&a->inner[i]));
	}
	m.text = first_selector(m.row, a);
	if (m.text)
		play_on_nodes(&m);
	else if (traits & ACTION_REVERTS_ALL)
		end_in_all(x, false);
	else if (traits & ACTION_WAITS)
		pass_time(x, action_sets(a, "for") ? action_num(a, "for") : NS_PER_HOUR);
	if (!(traits & ACTION_IS_HARMLESS))
		x->previous = a;
}

static void check_expected_quorum(struct placement_player *x, int phase)
{
	for (const struct expect_plan *e = x->plan->expects;
	     e && e < x->plan->expects + x->plan->n_expects; e++) {
		const char *leader = params_text(&e->params, "leader", "");

		for (size_t i = 0; e->phase == phase && *leader && !x->problem->len &&
				   i < x->courses.len;
		     i++)
			if (has_quorum(x, &x->courses.at[i]) !=
			    (strcmp(leader, "present") == 0))
				strbuf_addf(x->problem, "phase '%s' may end without '%s'",
					    x->phase, e->text);
	}
}

static void play_phase(struct placement_player *x, int phase)
{
	const struct phase_plan *ph = &x->plan->phases[phase];

	x->phase = ph->name;
	for (size_t i = 0; i < ph->n_actions && !x->problem->len; i++)
		play_action(x, &ph->actions[i]);
	if (x->rules & PLACEMENT_KEEPS_QUORUM)
		check_expected_quorum(x, phase);
	pass_time(x, ph->until.kind ? ph->until.timeout_ns : ph->for_ns);
}

void placements_play(const struct plan *p, const struct topology *t, unsigned rules,
		     struct strbuf *problem)
{
	struct placement_player x = {
		.plan = p, .t = t, .rules = rules, .problem = problem, .n_roles = 1};

	ck_assert_uint_le(t->len, NODES_MOST);
	for (size_t i = 0; i < t->len; i++) {
		nodeset node = (nodeset)(1U << i);

		if (t->nodes[i].roles & ROLE_CONTROLLER)
			x.voters |= node;
		if (t->nodes[i].roles & ROLE_BROKER)
			x.brokers |= node;
	}
	(void)courses_add(&x.courses, &(struct placed_course){0});
	for (size_t i = 0; i < p->n_phases && !problem->len; i++)
		if (!(p->phases[i].is_optional && rules & PLACEMENT_SKIPS_OPTIONAL))
			play_phase(&x, (int)i);
	for (size_t i = 0; i < x.n_roles; i++)
		free(x.roles[i].name);
	text_list_release(&x.labels);
	free(x.courses.at);
}
