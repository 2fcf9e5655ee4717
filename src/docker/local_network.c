#include "docker/local_network.h"

#include <arpa/inet.h>
#include <ifaddrs.h>

#include "base/str.h"

/* Docker names a bridge after the start of its network's id. */
#define BRIDGE_PREFIX "br-"
enum { BRIDGE_ID_DIGITS = 12 };

bool local_network_is_bridge(const struct endpoint *p, const char *name,
			     const char *address)
{
	const char *id = str_starts(name, BRIDGE_PREFIX) ? name + strlen(BRIDGE_PREFIX)
							 : "";

	/* Two engines choose the same subnets, so the id counts where there is one. */
	if (strspn(id, "0123456789abcdef") == BRIDGE_ID_DIGITS)
		return p->network_id && str_starts(p->network_id, id);
	return p->gateway && strcmp(p->gateway, address) == 0;
}

static bool interfaces_have_bridge(const struct ifaddrs *all, const struct endpoint *p)
{
	for (const struct ifaddrs *i = all; i; i = i->ifa_next) {
		char address[INET_ADDRSTRLEN];
		struct sockaddr_in in;

		if (!i->ifa_addr || i->ifa_addr->sa_family != AF_INET)
			continue;
		memcpy(&in, i->ifa_addr, sizeof(in));
		if (inet_ntop(AF_INET, &in.sin_addr, address, sizeof(address)) &&
		    local_network_is_bridge(p, i->ifa_name, address))
			return true;
	}
	return false;
}

const char *local_network_address(const struct container_state *s)
{
	struct ifaddrs *all;
	const char *found = NULL;

	if (getifaddrs(&all) != 0)
		return NULL;
	for (size_t i = 0; i < s->n_networks && !found; i++) {
		const struct endpoint *p = &s->networks[i];

		if (p->ipv4 && *p->ipv4 && interfaces_have_bridge(all, p))
			found = p->ipv4;
	}
	freeifaddrs(all);
	return found;
}
