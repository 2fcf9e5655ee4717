#include "compose/port_reservation.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/os.h"
#include "base/rng.h"

enum {
	LOWEST = 15000,          /* below: ports that other programs often use */
	USUAL_EPHEMERAL = 32768, /* default start of the kernel's own range */
	TRIES = 200,
};

struct claim {
	char *variable; /* NULL: a port given by number */
	char text[8];   /* the number again */
	uint16_t port;
	uint16_t missed; /* the wanted one, if that was in use */
	int held;        /* the bound socket, -1: handed over */
	int name;        /* os_claim_port() */
};

struct port_reservations {
	struct claim *items;
	size_t len;
	struct rng rng;
	uint16_t below; /* where the kernel's own range begins */
	bool is_elsewhere;
};

static uint16_t ephemeral_begin(void)
{
	int64_t low = os_first_chosen_port();

	return low > LOWEST + TRIES && low <= UINT16_MAX ? (uint16_t)low
							 : USUAL_EPHEMERAL;
}

struct port_reservations *port_reservations_new(bool is_elsewhere)
{
	struct port_reservations *c = xcalloc(1, sizeof(*c));

	rng_init(&c->rng, rng_fresh_seed(), "ports");
	c->below = ephemeral_begin();
	c->is_elsewhere = is_elsewhere;
	return c;
}

static void port_reservation_close_socket(int *fd)
{
	if (*fd >= 0)
		(void)close(*fd); /* nothing was written to it */
	*fd = -1;
}

static void give_back(const struct claim *c)
{
	if (c->name >= 0)
		os_give_back_port(c->port, c->name);
}

void port_reservations_free(struct port_reservations *c)
{
	if (!c)
		return;
	for (size_t i = 0; i < c->len; i++) {
		port_reservation_close_socket(&c->items[i].held);
		give_back(&c->items[i]);
		free(c->items[i].variable);
	}
	free(c->items);
	free(c);
}

static int bind_port(const char *ip, uint16_t port)
{
	struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(port)};
	int fd = os_socket(AF_INET, SOCK_STREAM);
	int on = 1;

	if (inet_pton(AF_INET, ip, &at.sin_addr) != 1)
		at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	/* As the engine's proxy does it: a listener prevents it, but connections of an earlier cluster that are closing do
	 * not. Without listen() two processes could bind the same port; no client gets a response before the port is
	 * handed over. */
	if (fd >= 0 && (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) != 0 ||
			bind(fd, (const struct sockaddr *)&at, sizeof(at)) != 0 ||
			listen(fd, 1) != 0))
		port_reservation_close_socket(&fd);
	return fd;
}

static struct claim *find_port(const struct port_reservations *c, uint16_t port)
{
	for (size_t i = 0; i < c->len; i++)
		if (c->items[i].port == port)
			return &c->items[i];
	return NULL;
}

static bool port_reservation_add(struct port_reservations *c, const char *ip,
				 uint16_t port, const char *variable)
{
	struct claim claim = {.port = port, .held = -1, .name = -1};

	if (find_port(c, port))
		return false;
	claim.name = os_claim_port(port);
	claim.held = claim.name >= 0 ? bind_port(ip, port) : -1;
	if (claim.held < 0) {
		give_back(&claim);
		return false;
	}
	claim.variable = xstrdup_or_null(variable);
	(void)snprintf(claim.text, sizeof(claim.text), "%u", (unsigned)port);
	*GROW(c->items, c->len) = claim;
	return true;
}

bool port_reservations_has(const struct port_reservations *c, uint16_t port)
{
	return find_port(c, port) != NULL;
}

bool port_reservations_take(struct port_reservations *c, const char *ip, uint16_t port)
{
	return port_reservation_add(c, ip, port, NULL);
}

void port_reservations_keep(struct port_reservations *c, uint16_t port)
{
	if (!find_port(c, port))
		*GROW(c->items, c->len) = (struct claim){
			.port = port, .held = -1, .name = os_claim_port(port)};
}

static struct claim *port_reservation_find_variable(const struct port_reservations *c,
						    const char *variable)
{
	for (size_t i = 0; i < c->len; i++)
		if (c->items[i].variable && strcmp(c->items[i].variable, variable) == 0)
			return &c->items[i];
	return NULL;
}

const char *port_reservations_get(const struct port_reservations *c, const char *variable)
{
	const struct claim *found = port_reservation_find_variable(c, variable);

	return found ? found->text : NULL;
}

uint16_t port_reservations_choose(struct port_reservations *c, const char *variable,
				  uint16_t wanted)
{
	const struct claim *had = port_reservation_find_variable(c, variable);

	if (had)
		return had->port;
	if (wanted && !c->is_elsewhere &&
	    port_reservation_add(c, "127.0.0.1", wanted, variable))
		return wanted;
	for (int i = 0; i < TRIES; i++) {
		uint64_t off = rng_below(&c->rng, (uint64_t)c->below - LOWEST);
		uint16_t port = (uint16_t)(LOWEST + off);

		if (!port_reservation_add(c, "127.0.0.1", port, variable))
			continue;
		c->items[c->len - 1].missed = c->is_elsewhere ? 0 : wanted;
		return port;
	}
	return 0;
}

uint16_t port_reservations_missed(const struct port_reservations *c, uint16_t chosen)
{
	const struct claim *found = c ? find_port(c, chosen) : NULL;

	return found ? found->missed : 0;
}

/* Without listen(), so that another process can take the port meanwhile. */
bool port_has_listener(uint16_t port)
{
	struct sockaddr_in at = {.sin_family = AF_INET,
				 .sin_port = htons(port),
				 .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	int fd = os_socket(AF_INET, SOCK_STREAM);
	int on = 1;
	bool has = fd >= 0 &&
		   setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
		   bind(fd, (const struct sockaddr *)&at, sizeof(at)) != 0 &&
		   errno == EADDRINUSE;

	port_reservation_close_socket(&fd);
	return has;
}

void port_reservations_hand_over(struct port_reservations *c, uint16_t port)
{
	struct claim *found = c ? find_port(c, port) : NULL;

	if (found)
		port_reservation_close_socket(&found->held);
}
