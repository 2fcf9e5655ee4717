#include "compose/nodes/image_settings.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "compose/build.h"
#include "compose/nodes/kafka_node.h"
#include "model/kafka/image_maker.h"

/* The images of the known makers have no settings there. */
static void image_read_env(const struct compose *c, const char *image,
			   struct pair_list *out)
{
	struct text_list env = {0};

	if (image && c->image_env && !image_maker_of(image))
		c->image_env(image, &env);
	for (size_t i = 0; i < env.len; i++) {
		char *equals = strchr(env.items[i], '=');

		if (!equals)
			continue;
		*equals = '\0';
		if (!pair_list_get(out, env.items[i]))
			pair_list_set(out, env.items[i], equals + 1);
	}
	text_list_release(&env);
}

/* Never those of an image from an earlier build: it is built again. */
static void service_read_image_env(const struct compose *c, const struct service *s,
				   struct pair_list *out)
{
	struct strbuf text = STRBUF_INIT;
	struct err ignored = {0}; /* the build reports it */
	char *image;

	if (s->build && service_build_dockerfile(s->build, &text, &ignored) == 0)
		image = dockerfile_env(strbuf_text(&text), s->build->target,
				       &s->build->args, out);
	else
		image = xstrdup_or_null(s->spec.image);
	image_read_env(c, image, out);
	free(image);
	strbuf_release(&text);
}

static void service_add_image_settings(struct compose_reader *r, struct service *s)
{
	const struct ynode *at = ynode_key(s->map, s->build ? "build" : "image");
	struct pair_list env = {0};
	size_t own = s->n_env;

	service_read_image_env(r->compose, s, &env);
	for (const struct text_pair *v = env.items; v && v < env.items + env.len; v++)
		if ((str_starts(v->key, "KAFKA_") || strcmp(v->key, "CLUSTER_ID") == 0) &&
		    *v->value && !service_env(s, v->key, NULL))
			*GROW(s->env, s->n_env) = (struct env_var){
				xstrdup(v->key), xstrdup(v->value), at ? at : s->at};
	pair_list_release(&env);
	s->is_kafka = s->is_kafka || (s->n_env > own && r->is_node(s));
	for (size_t i = own; s->is_kafka && i < s->n_env; i++)
		secret_add_setting(s->env[i].key, s->env[i].value);
	for (; !s->is_kafka && s->n_env > own; s->n_env--)
		FREE_TEXTS(s->env[s->n_env - 1].key, s->env[s->n_env - 1].value);
}

static bool service_has_kafka_variable(const struct service *s)
{
	for (size_t i = 0; i < s->n_env; i++)
		if (str_starts(s->env[i].key, "KAFKA_"))
			return true;
	return false;
}

void nodes_add_image_settings(struct compose_reader *r)
{
	struct compose *c = r->compose;
	bool has_node = false;

	for (size_t i = 0; i < c->n_services; i++)
		has_node |= c->services[i].is_kafka;
	for (size_t i = 0; i < c->n_services; i++) {
		struct service *s = &c->services[i];

		if (!has_node || s->is_kafka || service_has_kafka_variable(s))
			service_add_image_settings(r, s);
	}
}
