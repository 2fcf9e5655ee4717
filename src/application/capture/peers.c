#include "application/capture/peers.h"

#include <arpa/inet.h>
#include <ifaddrs.h>

/* No service can have these names. */
#define OWNER_NODE    "(node)"
#define OWNER_MACHINE "(machine)"

static void peers_add_own_address(struct peers *p, const struct sockaddr *a)
{
	char text[TRAFFIC_ADDRESS_MAX];
	struct sockaddr_in in;
	struct sockaddr_in6 in6;
	const void *address = &in.sin_addr;

	if (a->sa_family == AF_INET) {
		memcpy(&in, a, sizeof(in));
	} else if (a->sa_family == AF_INET6) {
		memcpy(&in6, a, sizeof(in6));
		address = &in6.sin6_addr;
	} else {
		return;
	}
	if (inet_ntop(a->sa_family, address, text, sizeof(text)))
		pair_list_set(&p->owners, text, OWNER_MACHINE);
}

/* They are what a broker sees of kchaos in a container, or on another machine than the broker's. */
static void peers_add_own_addresses(struct peers *p)
{
	struct ifaddrs *all;

	if (getifaddrs(&all) != 0)
		return;
	for (const struct ifaddrs *i = all; i; i = i->ifa_next)
		if (i->ifa_addr)
			peers_add_own_address(p, i->ifa_addr);
	freeifaddrs(all);
}

void peers_init(struct peers *p)
{
	*p = (struct peers){.read_ns = INT64_MIN};
	(void)pthread_mutex_init(&p->lock, NULL);
}

void peers_release(struct peers *p)
{
	pair_list_release(&p->owners);
	text_list_release(&p->names);
	(void)pthread_mutex_destroy(&p->lock);
}

void peers_update(struct peers *p, const struct project_addresses *a, int64_t now_ns)
{
	(void)pthread_mutex_lock(&p->lock); /* fails on misuse only */
	peers_add_own_addresses(p);
	for (size_t i = 0; i < a->gateways.len; i++)
		pair_list_set(&p->owners, a->gateways.items[i], OWNER_MACHINE);
	for (size_t i = 0; i < a->nodes.len; i++)
		pair_list_set(&p->owners, a->nodes.items[i], OWNER_NODE);
	for (size_t i = 0; i < a->services.len; i++) {
		const struct text_pair *s = &a->services.items[i];

		pair_list_set(&p->owners, s->key, s->value);
		if (!text_list_has(&p->names, s->value))
			text_list_add(&p->names, s->value);
	}
	p->read_ns = now_ns;
	(void)pthread_mutex_unlock(&p->lock);
}

bool peers_are_outdated(struct peers *p, const char *address, int64_t at_ns)
{
	const char *owner;
	bool is_outdated;

	(void)pthread_mutex_lock(&p->lock);
	owner = pair_list_get(&p->owners, address);
	is_outdated = at_ns > p->read_ns && !(owner && strcmp(owner, OWNER_MACHINE) == 0);
	(void)pthread_mutex_unlock(&p->lock);
	return is_outdated;
}

static const char *peers_service_named(const struct peers *p, const char *owner)
{
	for (size_t i = 0; owner && i < p->names.len; i++)
		if (strcmp(p->names.items[i], owner) == 0)
			return p->names.items[i];
	return NULL;
}

const char *peers_service_among(struct peers *p, const struct text_list *addresses)
{
	const char *service = NULL;

	(void)pthread_mutex_lock(&p->lock);
	for (size_t i = 0; !service && i < addresses->len; i++)
		service = peers_service_named(
			p, pair_list_get(&p->owners, addresses->items[i]));
	(void)pthread_mutex_unlock(&p->lock);
	return service;
}

bool peers_identify(struct peers *p, struct traffic_connection *c)
{
	const char *owner;
	bool is_client;

	(void)pthread_mutex_lock(&p->lock);
	owner = pair_list_get(&p->owners, c->peer);
	is_client = !owner || strcmp(owner, OWNER_NODE) != 0;
	c->origin = owner ? TRAFFIC_FROM_MACHINE : TRAFFIC_FROM_ELSEWHERE;
	c->service = peers_service_named(p, owner);
	if (c->service)
		c->origin = TRAFFIC_FROM_SERVICE;
	(void)pthread_mutex_unlock(&p->lock);
	return is_client;
}
