#include "model/cluster/override.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "model/cluster/topology.h"

#define VARIABLE_LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
#define SETTING_LETTERS  VARIABLE_LETTERS "abcdefghijklmnopqrstuvwxyz.-"

const char *const override_place_names[] = {
	"nodes",     "brokers",  "controllers", "topics",   "producers",
	"consumers", "clients",  "service",     "variable", "scenario_variable",
	"image",     "unplaced", NULL};

static void override_release(struct override *o)
{
	free(o->target);
	free(o->name);
	free(o->value);
	free(o->shown);
}

static int override_parse_place(struct override *o, const char *where, struct err *e)
{
	static const char *const singles[] = {[OVERRIDE_NODES] = "node/",
					      [OVERRIDE_TOPICS] = "topic/",
					      [OVERRIDE_CLIENTS] = "client/",
					      [OVERRIDE_SERVICE] = "service/"};

	for (o->place = OVERRIDE_NODES; o->place <= OVERRIDE_SERVICE; o->place++) {
		const char *single = singles[o->place];

		if (single && str_starts(where, single) && where[strlen(single)])
			o->target = xstrdup(where + strlen(single));
		if (o->target || (o->place != OVERRIDE_SERVICE &&
				  strcmp(where, override_place_names[o->place]) == 0))
			return 0;
	}
	return err_set(
		e, CODE_SET_REFUSED,
		"'%.60s' is no place for '--set': write nodes, brokers, controllers, topics, producers, consumers, clients, node/NAME, topic/NAME, client/NAME or service/NAME",
		where);
}

static int override_classify(struct override *o, struct err *e)
{
	bool is_variable = !o->name[strspn(o->name, VARIABLE_LETTERS)];
	bool is_image = strcmp(o->name, "image") == 0;
	bool has_place = o->place != OVERRIDE_UNPLACED;

	if (!*o->name || o->name[strspn(o->name, SETTING_LETTERS)])
		return err_set(
			e, CODE_SET_REFUSED,
			"'--set' takes a name of letters, digits, '.', '_' and '-' before '='");
	if (is_image && has_place && (o->place != OVERRIDE_NODES || o->target))
		return err_set(e, CODE_SET_REFUSED,
			       "'image' is that of all nodes: write --set image=IMAGE");
	if (o->place == OVERRIDE_SERVICE)
		return 0;
	if (is_variable && has_place)
		return err_set(
			e, CODE_SET_REFUSED,
			"'%.80s' is a variable: write it alone or after service/NAME:, or use Kafka's name of the setting",
			o->name);
	if (!is_variable && (!*o->value || strpbrk(o->value, "\r\n")))
		return err_set(e, CODE_SET_REFUSED,
			       "'--set %.80s' needs a value of one line", o->name);
	if (is_variable || is_image)
		o->place = is_image ? OVERRIDE_IMAGE : OVERRIDE_VARIABLE;
	return 0;
}

int override_parse(struct overrides *to, const char *text, struct err *e)
{
	struct override o = {.place = OVERRIDE_UNPLACED, .origin = (int)to->len};
	const char *equals = strchr(text, '=');
	char *left, *colon;
	bool has_failed;

	if (!equals)
		return err_set(
			e, CODE_SET_REFUSED,
			"'--set' takes [WHERE:]NAME=VALUE, such as acks=1 or brokers:num.io.threads=4");
	left = xstrndup(text, (size_t)(equals - text));
	colon = strrchr(left, ':');
	o.name = xstrdup(colon ? colon + 1 : left);
	o.value = xstrdup(equals + 1);
	if (colon)
		*colon = '\0';
	has_failed = (colon && override_parse_place(&o, left, e) < 0) ||
		     override_classify(&o, e) < 0;
	free(left);
	if (has_failed)
		override_release(&o);
	else
		*GROW(to->items, to->len) = o;
	return has_failed ? -1 : 0;
}

char *override_mask(const char *text)
{
	size_t n = strcspn(text, "=");
	char *left = xstrndup(text, n);
	const char *colon = strrchr(left, ':');
	char *shown = secret_shown_setting(colon ? colon + 1 : left,
					   text + n + (text[n] != '\0'));
	char *masked = xasprintf("%s=%s", left, shown);

	free(left);
	free(shown);
	return masked;
}

static bool override_is(const struct override *o, enum override_place place,
			const char *target, const char *name)
{
	return o->place == place && strcmp(o->name, name) == 0 &&
	       strcmp(o->target ? o->target : "", target ? target : "") == 0;
}

void overrides_put(struct overrides *to, const struct override *o, const char *target,
		   const char *name, const char *value)
{
	size_t kept = 0;

	for (size_t i = 0; i < to->len; i++)
		if (override_is(&to->items[i], o->place, target, name))
			override_release(&to->items[i]);
		else
			to->items[kept++] = to->items[i];
	to->len = kept;
	*GROW(to->items,
	      to->len) = (struct override){.place = o->place,
					   .target = xstrdup_or_null(target),
					   .name = xstrdup(name),
					   .value = xstrdup(value),
					   .shown = secret_shown_setting(name, value),
					   .origin = o->origin};
}

void overrides_release(struct overrides *all)
{
	for (size_t i = 0; i < all->len; i++)
		override_release(&all->items[i]);
	free(all->items);
	*all = (struct overrides){0};
}

bool override_selects_node(const struct override *o, const char *node, unsigned roles)
{
	if (o->place == OVERRIDE_NODES)
		return !o->target || strcmp(o->target, node) == 0;
	return (o->place == OVERRIDE_BROKERS && (roles & ROLE_BROKER)) ||
	       (o->place == OVERRIDE_CONTROLLERS && (roles & ROLE_CONTROLLER));
}

bool override_decides_node(const struct overrides *all, const struct override *o,
			   const char *node, unsigned roles)
{
	if (!override_selects_node(o, node, roles))
		return false;
	for (const struct override *later = o + 1; later < all->items + all->len; later++)
		if (override_selects_node(later, node, roles) &&
		    strcmp(later->name, o->name) == 0)
			return false;
	return true;
}

bool overrides_change_topic(const struct overrides *all, const char *topic,
			    const char *name)
{
	for (size_t i = 0; i < all->len; i++)
		if (override_is(&all->items[i], OVERRIDE_TOPICS, topic, name))
			return true;
	return false;
}
