/*
 * replace_setup.c - set-up services in the image of a broker, which move to that of the nodes.
 *
 * That image is there anyway, and its tools speak to the nodes; the old one is large, and may be gone from its registry.
 */
#include "compose/nodes/replacing.h"
#include "compose/nodes/setup_script.h"
#include "compose/readers.h"

#define TOOLS_CONFIG "kafka-tool"

/* One script under all names by which other images have Kafka's tools. */
static const char tool_script[] =
	"#!/bin/bash\n"
	"tool=$(basename \"$0\" .sh) bootstrap=$TOOLS_BOOTSTRAP words=()\n"
	"if [[ $tool == ?ub ]]; then # Confluent's waiting\n"
	"  [[ $1 != kafka-ready ]] || until (: <>/dev/tcp/${bootstrap/://}) 2>/dev/null; do sleep 1; done\n"
	"  exit 0\n"
	"fi\n"
	"if [[ $tool == nc ]]; then # not every nc has -z\n"
	"  [[ \" $*\" =~ \\ -[a-z]*z ]] || exec /usr/bin/nc \"$@\"\n"
	"  while (($#)); do case $1 in -*w) shift ;; -*) ;; *) words+=(\"$1\") ;; esac; shift; done\n"
	"  (: <>\"/dev/tcp/${words[0]}/${words[1]}\") 2>/dev/null\n"
	"  exit\n"
	"fi\n"
	"while (($#)); do\n"
	"  case $1 in\n"
	"  --zookeeper) words+=(--bootstrap-server $bootstrap); shift ;;\n"
	"  --zookeeper=*) words+=(--bootstrap-server $bootstrap) ;;\n"
	"  --broker-list*) words+=(\"--bootstrap-server${1#--broker-list}\") ;;\n"
	"  --whitelist*) words+=(\"--include${1#--whitelist}\") ;;\n"
	"  *) words+=(\"$1\") ;;\n"
	"  esac\n"
	"  shift\n"
	"done\n"
	"exec /opt/kafka/bin/$tool.sh \"${words[@]}\"\n";

static void define_tool_script(struct replacing *x)
{
	struct ynode *root = x->reader->compose->doc.root, *added, *all;

	if (ynode_get(ynode_get(root, "configs"), TOOLS_CONFIG))
		return;
	added = replacing_copy(x, NULL, YNODE_MAP);
	all = replacing_copy(x, ynode_get(root, "configs"), YNODE_MAP);
	replacing_put_text(x, replacing_put_new(x, all, TOOLS_CONFIG, YNODE_MAP),
			   "content", "%s", tool_script);
	replacing_put(x, root, "configs", all);
	replacing_put(x, replacing_put_new(x, added, "configs", YNODE_MAP), TOOLS_CONFIG,
		      ynode_get(all, TOOLS_CONFIG));
	read_file_objects(x->reader, added);
}

/* Beside another cluster, it is not certain which of them a script is about. */
void replace_find_movable(struct replacing *x)
{
	if (replacement_has(x->done, REPLACED_OTHER_KAFKA, NULL))
		return;
	survey_foreach (it, x->survey) {
		const struct service *s = it->service;
		struct setup_needs needs = {0};

		if (it->kind == OLD_NONE && !s->is_off &&
		    image_is_of_kafka(s->spec.image) &&
		    strcmp(s->spec.image, x->image) != 0 && setup_is_portable(s, &needs))
			text_list_add(&x->movable, s->name);
		text_list_release(&needs.tools);
	}
}

void replace_move_setup(struct replacing *x, const struct service *old,
			struct ynode *service, const char *bootstrap)
{
	struct ynode *configs = replacing_copy(x, ynode_get(service, "configs"),
					       YNODE_LIST);
	struct setup_needs needs = {0};

	(void)setup_is_portable(old, &needs);
	replacing_put_image(x, service);
	ynode_drop(service, "platform");
	for (size_t i = 0; i < needs.tools.len; i++) {
		struct ynode *use = replacing_put_new(x, configs, NULL, YNODE_MAP);

		replacing_put_text(x, use, "source", TOOLS_CONFIG);
		replacing_put_text(x, use, "target", "%s", needs.tools.items[i]);
		replacing_put_text(x, use, "mode", "0555");
	}
	if (needs.tools.len) {
		define_tool_script(x);
		replacing_put(x, service, "configs", configs);
	}
	if (needs.starts_in_kafka)
		replacing_put_text(x, service, "working_dir", "/opt/kafka");
	replacing_set_pair(x, service, "environment", "KAFKA_HOME", "/opt/kafka");
	replacing_set_pair(x, service, "environment", "TOOLS_BOOTSTRAP", bootstrap);
	text_list_release(&needs.tools);
}
