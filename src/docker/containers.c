#include "docker/containers.h"

#include "base/clock.h"
#include "base/mem.h"
#include "docker/call.h"
#include "docker/images.h"

#define NO_CONTAINER "no such container"

/* Names the two refusals a person can do something about. */
static int create_refused(struct engine *en, const struct call *c,
			  const struct container_spec *s, struct err *e)
{
	if (call_gone(c, "no such image") || call_gone(c, "image not known")) {
		char *advice = image_advice(s->image);

		(void)err_set(e, CODE_IMAGE_MISSING,
			      "image '%s' is not on the Docker daemon at %s: %s",
			      s->image, engine_url(en), advice);
		free(advice);
		return -1;
	}
	(void)call_refused(c, e);
	if (c->reply.status == 409)
		return err_wrap(e, "container name '%s' is in use", s->name);
	return -1;
}

static char *create_first(struct engine *en, const struct container_spec *s,
			  struct err *e)
{
	struct call c = CALL("POST");
	json_t *o = NULL;
	char *id = NULL;
	int rc;

	call_path(&c, "/containers/create", "", "");
	if (s->name)
		call_query(&c, "name", s->name);
	if (s->platform)
		call_query(&c, "platform", s->platform);
	c.body = spec_to_json(s, en);
	rc = call_run(en, &c, e);
	if (rc == 0 && call_ok(&c))
		o = js_parse(strbuf_text(&c.reply.body), c.reply.body.len, e);
	else if (rc == 0)
		(void)create_refused(en, &c, s, e);
	if (o)
		id = js_dup(o, "Id");
	json_decref(o);
	call_release(&c);
	return id;
}

/* An older engine would mount the whole volume without an error. */
static int check_subpaths(const struct engine *en, const struct container_spec *spec,
			  struct err *e)
{
	for (size_t i = 0; i < spec->n_mounts; i++)
		if (spec->mounts[i].subpath && !engine_has_api(en, 45))
			return err_set(
				e, CODE_ENGINE_VERSION,
				"a folder of a volume ('subpath: %s') can be mounted "
				"by Docker 26 or newer only, and the Docker daemon at %s is "
				"older",
				spec->mounts[i].subpath, engine_url(en));
	return 0;
}

int container_create(struct engine *en, const struct container_spec *spec, char **out_id,
		     struct err *e)
{
	struct err ignored = {0};
	char *id = check_subpaths(en, spec, e) == 0 ? create_first(en, spec, e) : NULL;
	enum engine_result result;

	if (!id)
		return -1;
	/* Engines below API 1.44 take one network at creation: the others follow. */
	for (size_t i = 1; i < spec->n_networks; i++) {
		result = network_connect(en, id, &spec->networks[i], e);
		if (result == ENGINE_DONE || result == ENGINE_ALREADY)
			continue;
		if (result == ENGINE_GONE)
			(void)err_set(e, CODE_CONTAINER_GONE,
				      "container '%.12s' vanished while it was made", id);
		(void)container_remove(en, id, true, true, &ignored); /* the err has it */
		free(id);
		return -1;
	}
	*out_id = id;
	return 0;
}

/* POST /containers/ID/VERB */
static struct call verb(const char *id, const char *what)
{
	struct call c = CALL("POST");

	call_path(&c, "/containers/", id, what);
	return c;
}

enum engine_result container_start(struct engine *en, const char *id, struct err *e)
{
	struct call c = verb(id, "/start");

	return call_act(en, &c, NO_CONTAINER, e);
}

/* Without a timeout of its own, the daemon would take its default. */
static int container_own_grace_s(struct engine *en, const char *id)
{
	struct container_state s;
	struct err ignored = {0}; /* the stop reports it better */
	int grace_s = DEFAULT_STOP_TIMEOUT_S;

	if (container_inspect(en, id, &s, &ignored) != ENGINE_DONE)
		return grace_s;
	if (s.stop_timeout_s >= 0)
		grace_s = s.stop_timeout_s;
	container_state_release(&s);
	return grace_s;
}

enum engine_result container_stop(struct engine *en, const char *id, int grace_s,
				  struct err *e)
{
	struct call c = verb(id, "/stop");

	if (grace_s < 0)
		grace_s = container_own_grace_s(en, id);
	call_query_int(&c, "t", grace_s);
	c.extra_ms = grace_s * INT64_C(1000);
	return call_act(en, &c, NO_CONTAINER, e);
}

enum engine_result container_inspect(struct engine *en, const char *id,
				     struct container_state *out, struct err *e)
{
	struct call c = CALL("GET");
	const struct strbuf *body = &c.reply.body;
	enum engine_result result;

	call_path(&c, "/containers/", id, "/json");
	result = call_result(en, &c, NO_CONTAINER, e);
	if (result == ENGINE_DONE &&
	    container_state_read(strbuf_text(body), body->len, out, e) < 0)
		result = ENGINE_FAILED;
	if (result == ENGINE_DONE && c.reply.date_s > 0 &&
	    c.reply.date_s <= SPAN_MOST / NS_PER_S)
		out->reported_at_ns = c.reply.date_s * NS_PER_S;
	call_release(&c);
	return result;
}

enum container_goal { GOAL_STOPPED, GOAL_PAUSED, GOAL_UNPAUSED, GOAL_REMOVED };

static bool container_is(const struct container_state *s, enum container_goal goal)
{
	switch (goal) {
	case GOAL_STOPPED: return !s->running;
	case GOAL_PAUSED: return s->paused;
	case GOAL_UNPAUSED: return !s->paused;
	case GOAL_REMOVED: break;
	}
	return s->status == CONTAINER_REMOVING;
}

/* Runs a call that engines refuse in many ways when there is nothing to do: if refused, the state
 * decides. Releases. */
static enum engine_result container_change_state(struct engine *en, struct call *c,
						 const char *id, enum container_goal goal,
						 struct err *e)
{
	enum engine_result result = ENGINE_FAILED;
	struct container_state s;
	struct err ignored = {0}; /* the refusal itself is the news */

	if (call_run(en, c, e) < 0)
		goto out;
	if (call_ok(c)) {
		result = ENGINE_DONE;
		goto out;
	}
	result = container_inspect(en, id, &s, &ignored);
	if (result == ENGINE_DONE) {
		result = container_is(&s, goal) ? ENGINE_ALREADY : ENGINE_FAILED;
		container_state_release(&s);
	}
	if (result == ENGINE_FAILED)
		(void)call_refused(c, e);
out:
	call_release(c);
	return result;
}

enum engine_result container_kill(struct engine *en, const char *id, const char *signal,
				  struct err *e)
{
	struct call c = verb(id, "/kill");

	call_query(&c, "signal", signal);
	return container_change_state(en, &c, id, GOAL_STOPPED, e);
}

enum engine_result container_rename(struct engine *en, const char *id, const char *name,
				    struct err *e)
{
	struct call c = verb(id, "/rename");

	call_query(&c, "name", name);
	return call_act(en, &c, NO_CONTAINER, e);
}

enum engine_result container_pause(struct engine *en, const char *id, struct err *e)
{
	struct call c = verb(id, "/pause");

	return container_change_state(en, &c, id, GOAL_PAUSED, e);
}

enum engine_result container_unpause(struct engine *en, const char *id, struct err *e)
{
	struct call c = verb(id, "/unpause");

	return container_change_state(en, &c, id, GOAL_UNPAUSED, e);
}

enum engine_result container_remove(struct engine *en, const char *id, bool force,
				    bool with_volumes, struct err *e)
{
	struct call c = CALL("DELETE");

	call_path(&c, "/containers/", id, "");
	call_query_int(&c, "force", force);
	call_query_int(&c, "v", with_volumes);
	return container_change_state(en, &c, id, GOAL_REMOVED, e);
}

enum engine_result container_wait(struct engine *en, const char *id, int64_t timeout_ms,
				  int *out_exit_code, struct err *e)
{
	struct call c = verb(id, "/wait");
	enum engine_result result;
	struct err mine = {0};
	json_t *o;

	call_query(&c, "condition", "not-running");
	c.req.timeout_ms = timeout_ms > 0 ? timeout_ms : 1; /* 0 would mean for ever */
	result = call_json(en, &c, NO_CONTAINER, &o, &mine);
	if (result == ENGINE_DONE)
		*out_exit_code = (int)js_int(o, "StatusCode");
	else if (c.reply.timed_out && c.reply.status == 200)
		result = ENGINE_TIMED_OUT;
	else if (result == ENGINE_FAILED)
		*e = mine;
	json_decref(o);
	return result;
}

static void read_published(const json_t *ports, struct container_item *out)
{
	const json_t *port;
	size_t i;

	json_array_foreach (ports, i, port) {
		const char *type = js_text(port, "Type");
		int64_t number = js_int(port, "PublicPort");

		if (type && strcmp(type, "tcp") == 0 && number > 0 &&
		    number <= UINT16_MAX)
			*GROW(out->published, out->n_published) = (uint16_t)number;
	}
}

static void item_add_address(struct text_list *to, const json_t *o, const char *key)
{
	if (*js_text(o, key))
		text_list_add_once(to, js_text(o, key));
}

static void item_read_addresses(json_t *networks, struct container_item *out)
{
	const char *name;
	json_t *o;

	json_object_foreach (networks, name, o) {
		item_add_address(&out->addresses, o, "IPAddress");
		item_add_address(&out->addresses, o, "GlobalIPv6Address");
		item_add_address(&out->addresses, js_at(o, "IPAMConfig"), "IPv4Address");
		item_add_address(&out->gateways, o, "Gateway");
		item_add_address(&out->gateways, o, "IPv6Gateway");
	}
}

static void item_read(const json_t *o, struct container_item *out)
{
	const char *name = json_string_value(json_array_get(js_at(o, "Names"), 0));

	*out = (struct container_item){
		.id = js_dup(o, "Id"),
		.name = xstrdup(name && *name == '/' ? name + 1 : ""),
		.status = container_status_parse(js_text(o, "State")),
	};
	js_pairs(o, "Labels", &out->labels);
	read_published(js_at(o, "Ports"), out);
	for (size_t i = 0; i < json_array_size(js_at(o, "Mounts")); i++)
		mount_map_read(json_array_get(js_at(o, "Mounts"), i),
			       GROW(out->mounts, out->n_mounts));
	item_read_addresses(js_at(js_at(o, "NetworkSettings"), "Networks"), out);
}

static void item_release(struct container_item *item)
{
	free(item->published);
	mount_maps_free(item->mounts, item->n_mounts);
	text_list_release(&item->addresses);
	text_list_release(&item->gateways);
	free(item->id);
	free(item->name);
	pair_list_release(&item->labels);
}

/* Keeps it if it carries every label: an engine might not filter, and what is listed here is removed. */
static void item_add(struct container_list *l, struct container_item *take,
		     const struct text_list *labels)
{
	bool carries = true;

	for (size_t i = 0; labels && i < labels->len; i++)
		carries = carries && pair_list_carries(&take->labels, labels->items[i]);
	if (carries)
		*GROW(l->items, l->len) = *take;
	else
		item_release(take);
}

int container_list(struct engine *en, const struct text_list *labels,
		   struct container_list *out, struct err *e)
{
	struct call c = CALL("GET");
	enum engine_result result;
	json_t *all, *o;
	size_t i;

	call_path(&c, "/containers/json", "", "");
	call_query_int(&c, "all", 1);
	call_filter_labels(&c, labels);
	*out = (struct container_list){0};
	result = call_json(en, &c, NEVER_GONE, &all, e);
	json_array_foreach (all, i, o) {
		struct container_item item;

		item_read(o, &item);
		item_add(out, &item, labels);
	}
	json_decref(all);
	return result == ENGINE_DONE ? 0 : -1;
}

void container_list_release(struct container_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		item_release(&l->items[i]);
	free(l->items);
	*l = (struct container_list){0};
}

enum engine_result container_cpu_ns(struct engine *en, const char *id, int64_t *out_ns,
				    struct err *e)
{
	struct call c = CALL("GET");
	enum engine_result result;
	json_t *o;

	call_path(&c, "/containers/", id, "/stats");
	call_query(&c, "stream", "false");
	call_query(&c, "one-shot", "true");
	result = call_json(en, &c, NO_CONTAINER, &o, e);
	*out_ns = js_int(js_at(js_at(o, "cpu_stats"), "cpu_usage"), "total_usage");
	json_decref(o);
	return result;
}

enum engine_result container_update(struct engine *en, const char *id,
				    const struct container_limits *limits, struct err *e)
{
	struct call c = verb(id, "/update");
	json_t *o = c.body = json_object();

	js_put_int(o, "Memory", limits->memory_bytes);
	js_put_int(o, "MemorySwap", limits->memory_swap_bytes);
	js_put_int(o, "NanoCpus", limits->nano_cpus);
	js_put_int(o, "CpuQuota", limits->cpu_quota_us);
	return call_act(en, &c, NO_CONTAINER, e);
}

/* ---- held containers ---- */

enum { GLANCE_MS = 100, ANSWER_MS = 10000 };

struct container_held {
	struct call call;
	struct transfer transfer;
};

static long container_held_http_status(const struct container_held *h)
{
	long status = 0;

	(void)curl_easy_getinfo(h->transfer.curl, CURLINFO_RESPONSE_CODE, &status);
	return status;
}

/* The engine answers with a head alone; then the connection is the container's input. */
static int await_answer(struct container_held *h, struct engine *en, struct err *e)
{
	struct clock since;

	clock_start(&since);
	while (transfer_run(&h->transfer) && container_held_http_status(h) != 200) {
		if (engine_is_cancelled(en))
			return err_set(e, CODE_INTERRUPTED, "%s: interrupted",
				       h->call.req.what);
		if (clock_now(&since) > ANSWER_MS * NS_PER_MS)
			return err_set(e, CODE_ENGINE_GONE,
				       "the Docker daemon at %s does not answer %s",
				       engine_url(en), h->call.req.what);
		transfer_wait(&h->transfer, GLANCE_MS);
	}
	if (!h->transfer.is_over)
		return 0;
	if (h->transfer.code != CURLE_OK)
		return http_finish(h->transfer.http, h->transfer.code, e);
	h->call.reply.status = container_held_http_status(h);
	return call_refused(&h->call, e);
}

/* `on_bytes` NULL: its input; otherwise its output. */
static struct container_held *container_attach(struct engine *en, const char *id,
					       http_bytes_fn *on_bytes, void *arg,
					       struct err *e)
{
	struct container_held *h = xcalloc(1, sizeof(*h));

	h->call = CALL("POST");
	call_path(&h->call, "/containers/", id, "/attach");
	call_query_int(&h->call, "stream", 1);
	call_query_int(&h->call, on_bytes ? "stdout" : "stdin", 1);
	if (on_bytes)
		call_query_int(&h->call, "stderr", 1);
	h->call.req.on_bytes = on_bytes;
	h->call.req.arg = arg;
	h->call.req.is_last = true; /* the engine takes the connection over */
	transfer_begin(&h->transfer, en, &h->call);
	if (await_answer(h, en, e) == 0)
		return h;
	container_held_release(h);
	return NULL;
}

struct container_held *container_hold(struct engine *en, const char *id, struct err *e)
{
	return container_attach(en, id, NULL, NULL, e);
}

struct container_held *container_follow(struct engine *en, const char *id,
					http_bytes_fn *on_bytes, void *arg, struct err *e)
{
	return container_attach(en, id, on_bytes, arg, e);
}

bool container_held_wait(struct container_held *h, int timeout_ms)
{
	if (!h->transfer.is_over && transfer_run(&h->transfer))
		transfer_wait(&h->transfer, timeout_ms);
	return !h->transfer.is_over;
}

void container_held_release(struct container_held *h)
{
	if (!h)
		return;
	transfer_end(&h->transfer);
	call_release(&h->call);
	free(h);
}
