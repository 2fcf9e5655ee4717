#include "compose/nodes/replacing.h"

#include "base/harmless.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/image_maker.h"

struct ynode *replacing_put(struct replacing *x, struct ynode *to, const char *key,
			    struct ynode *value)
{
	struct yaml_doc *doc = &x->reader->compose->doc;

	ynode_put(to, key ? ynode_new_text(doc, key, x->place) : NULL, value);
	return value;
}

struct ynode *replacing_put_new(struct replacing *x, struct ynode *to, const char *key,
				enum ynode_kind kind)
{
	return replacing_put(x, to, key, replacing_copy(x, NULL, kind));
}

struct ynode *replacing_put_text(struct replacing *x, struct ynode *to, const char *key,
				 const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	struct ynode *value;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	value = ynode_new_text(&x->reader->compose->doc, strbuf_text(&text), x->place);
	strbuf_release(&text);
	return replacing_put(x, to, key, value);
}

struct ynode *replacing_set_pair(struct replacing *x, struct ynode *service,
				 const char *key, const char *name, const char *value)
{
	const struct ynode *old = ynode_get(service, key);
	struct ynode *pairs = replacing_copy(x, old,
					     ynode_is_list(old) ? YNODE_LIST : YNODE_MAP);

	replacing_put(x, service, key, pairs);
	return ynode_is_list(old)
		       ? replacing_put_text(x, pairs, NULL, "%s=%s", name, value)
		       : replacing_put_text(x, pairs, name, "%s", value);
}

void replacing_carry(struct replacing *x, struct ynode *env, const char *key,
		     const struct kafka_setting *s)
{
	char *name = setting_variable(maker_apache.prefix, key);
	struct ynode *value = replacing_put_text(x, env, name, "%s", s->value);
	const char *text = s->at && s->form != SETTING_PROPERTY ? s->at->text : "";
	size_t before = strlen(text) - strlen(s->value);
	char *own = setting_variable(maker_apache.prefix, s->key);
	/* an env_file may be the project's .env */
	char *variable = xasprintf("${%s}", own);

	if (str_ends(text, s->value) && strncmp(text, ynode_written(s->at), before) == 0)
		ynode_set_written(value, ynode_written(s->at) + before);
	else if (!value_is_harmless(s->key, s->value))
		ynode_set_written(value, variable);
	FREE_TEXTS(name, own, variable);
}

void replacing_put_image(struct replacing *x, struct ynode *service)
{
	char *written = xasprintf("${KRAFT_IMAGE:-%s}", x->image);

	ynode_set_written(replacing_put_text(x, service, "image", "%s", x->image),
			  written);
	free(written);
}

struct ynode *replacing_copy(struct replacing *x, const struct ynode *from,
			     enum ynode_kind kind)
{
	struct ynode *copy = ynode_new(&x->reader->compose->doc, kind,
				       from ? from : x->place);

	yaml_foreach (e, from && from->kind == kind ? from : NULL)
		ynode_put(copy, e->key, e->value);
	return copy;
}

const struct old_broker *replacing_broker(const struct replacing *x, const char *service)
{
	for (size_t i = 0; i < x->n_brokers; i++)
		if (strcmp(x->brokers[i].service->name, service) == 0)
			return &x->brokers[i];
	return NULL;
}

const struct entrance *replacing_entrance(const struct replacing *x,
					  const struct old_listener *l)
{
	if (l->protocol == SECURITY_PLAINTEXT)
		return &x->entrances[0];
	for (size_t i = 1; i < x->n_entrances; i++)
		if (strcmp(x->entrances[i].old->name, l->name) == 0)
			return &x->entrances[i];
	return NULL;
}

bool old_listener_is_foreign(const struct old_broker *b, const struct old_listener *l)
{
	return strpbrk(l->host, ".:{$") && !host_is_loopback(l->host) &&
	       !service_has_name(b->service, l->host);
}
