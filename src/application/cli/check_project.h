/*
 * check_project.h - what `kchaos check` needs to know about a Compose project before it writes its scenario.
 *
 * Owner: the caller; check_project_release(). Threads: one. Fails: never; what is wrong with the file is reported when
 * the run reads it.
 */
#ifndef APPLICATION_CLI_CHECK_PROJECT_H
#define APPLICATION_CLI_CHECK_PROJECT_H

#include "cli/arguments/command.h"

struct check_project {
	/* False: the lists are empty, because the file has errors. */
	bool is_read;
	/* With three brokers or more: the one that a client is most likely to know alone. NULL: Kafka is replaced. */
	char *first_broker;
	/* All services beside Kafka; of them the databases, and the registries, consoles and monitors. */
	struct text_list services, databases, tools;
	/* They are searched for ids, but not made to fail. */
	struct text_list caches;
	/* The others, but for proxies. */
	struct text_list own;
	/* Another service may be the application. */
	bool has_application;
	/* with those of Kafka */
	struct text_list all_services;
};

void check_project_read(struct check_project *out, const struct cli *cli,
			const char *path, const struct text_list *programs);
void check_project_release(struct check_project *p);

#endif
