/* application_frameworks.c - the framework around a client, by its client id or by what its process printed. */

#include "application/analyse/steps.h"
#include "base/mem.h"
#include "base/str.h"

enum { FRAMEWORK_LINES = 2000 };

static const struct {
	enum framework framework;
	enum client_family family;
	/* the start of a client id, or NULL; a part of a line */
	const char *id, *sign;
} framework_signs[] = {
	{FRAMEWORK_QUARKUS, FAMILY_JAVA, "kafka-producer-", "powered by Quarkus"},
	{FRAMEWORK_QUARKUS, FAMILY_JAVA, "kafka-consumer-", "SRMSG18"},
	{FRAMEWORK_SPRING, FAMILY_JAVA, NULL, ":: Spring Boot ::"},
	{FRAMEWORK_SPRING, FAMILY_JAVA, NULL, "org.springframework."},
	{FRAMEWORK_SPRING, FAMILY_JAVA, NULL, " o.s.k."},
	{FRAMEWORK_NESTJS, FAMILY_KAFKAJS, "nestjs-", "[Nest] "},
};

static enum framework framework_by_signs(const struct captured_client *c,
					 const struct node_log_line *lines, size_t len)
{
	enum framework by_id = FRAMEWORK_UNKNOWN;

	for (size_t i = 0; i < ARRAY_LEN(framework_signs); i++) {
		if (framework_signs[i].family != c->family)
			continue;
		for (size_t k = 0; k < len && k < FRAMEWORK_LINES; k++)
			if (strstr(lines[k].text, framework_signs[i].sign))
				return framework_signs[i].framework;
		if (framework_signs[i].id && c->client_id &&
		    str_starts(c->client_id, framework_signs[i].id))
			by_id = framework_signs[i].framework;
	}
	return by_id;
}

static void client_find_framework(const struct findings *f, struct application_client *c)
{
	struct node program = {.id = NO_NODE,
			       .name = c->program ? xasprintf("%s.program", c->program)
						  : NULL};
	const struct node *n = c->program ? &program
					  : topology_any_by_id(&f->run->header.topology,
							       c->service);
	struct node_log_line *lines = NULL;
	struct err unread = {0};
	size_t len = 0;

	if (n && f->run->dir)
		(void)run_container_log(f->run, n, &lines, &len, &unread);
	c->framework = framework_by_signs(c->seen, lines, len);
	run_log_lines_free(lines, len);
	free(program.name);
}

void find_frameworks(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].seen && a->clients[i].n_problems)
			client_find_framework(f, &a->clients[i]);
}
