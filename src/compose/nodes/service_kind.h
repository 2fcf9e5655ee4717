/*
 * service_kind.h - what a service beside Kafka is, mostly by the name of its image.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef NODES_SERVICE_KIND_H
#define NODES_SERVICE_KIND_H

#include "compose/service.h"

bool service_is_database(const struct service *s);
/* As Redis: `check` looks for ids in it, but does not make it fail. */
bool service_is_only_searched(const struct service *s);
/* It only passes requests on. */
bool service_is_proxy(const struct service *s);
/* A database, a cache or an index. */
bool service_is_store(const struct compose *c, const struct service *s);
bool service_is_awaited_to_end(const struct compose *c, const struct service *s);

/* The port of its REST API, if it is a worker of Kafka Connect; else 0. */
int service_connect_port(const struct service *s);

bool service_is_kafka_ui(const struct service *s);
/* That, a registry or a monitor. */
bool service_is_tool(const struct service *s);

#endif
