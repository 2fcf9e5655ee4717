#include "runner/cluster/fence_rules.h"

#include <arpa/inet.h>

#include "base/mem.h"
#include "base/rng.h"
#include "base/server_list.h"
#include "base/str.h"
#include "base/strbuf.h"

/* The first four bytes of a hardware address name the project. */
#define FENCE_MAC_MASK "ff:ff:ff:ff:00:00"

enum { FENCE_STATE_NEW = 8 };

char *fence_hardware_address(const char *project, size_t number)
{
	struct rng mixed;
	unsigned own;

	rng_init(&mixed, 0, project);
	own = (unsigned)rng_next(&mixed);
	return xasprintf("06:%02x:%02x:%02x:%02zx:%02zx", own & 0xff, own >> 8 & 0xff,
			 own >> 16 & 0xff, number >> 8 & 0xff, number & 0xff);
}

/* ---- the table ---- */

/* clang-format off */
/* Sets are named after the headers that they match. */
#define FENCE_SETS(ip, type) \
	"set leaving_" ip " { type " type " . " type " . inet_proto . inet_service . ct_state; " \
	"  flags dynamic, timeout; timeout 1s; size 256; }; " \
	"set passed_" ip " { type " type " . " type " . inet_proto . inet_service; flags timeout; }; "
#define FENCE_KEY(ip) ip " saddr . " ip " daddr . meta l4proto . th dport"

/*
 * $own are the bridges, and $mac is the beginning of the hardware addresses. Responses, the search for neighbours and
 * DNS pass. The end of a connection is not noted, nor a packet of one that the kernel has forgotten.
 */
static const char fence_table[] =
	"table inet $table { flags owner; counter received {}; "
	FENCE_SETS("ip", "ipv4_addr")
	FENCE_SETS("ip6", "ipv6_addr")
	"chain gate {}; "
	"chain decided {}; "
	"chain leaving { "
	"  ct direction reply accept; "
	"  ct state invalid accept; "
	"  ether daddr & " FENCE_MAC_MASK " == $mac accept; "
	"  meta l4proto ipv6-icmp accept; "
	"  meta pkttype { broadcast, multicast } accept; "
	"  meta l4proto != { tcp, udp } goto gate; "
	"  th dport 53 accept; "
	"  jump decided; "
	"  " FENCE_KEY("ip") " @passed_ip accept; "
	"  " FENCE_KEY("ip6") " @passed_ip6 accept; "
	"  tcp flags & (fin | rst) != 0 goto gate; "
	"  ct state new tcp flags & syn == 0 goto gate; "
	"  add @leaving_ip { " FENCE_KEY("ip") " . ct state }; "
	"  add @leaving_ip6 { " FENCE_KEY("ip6") " . ct state }; "
	"  goto gate; }; "
	"chain sender { iifname $own goto leaving; ether saddr & " FENCE_MAC_MASK " == $mac goto leaving; }; "
	"chain response { oifname $own ct direction reply counter name received; }; "
	"chain to_machine { type filter hook input priority -1; jump sender; }; "
	"chain from_machine { type filter hook output priority -1; jump response; }; "
	"chain through_machine { type filter hook forward priority -1; "
	"  iifname != $own jump response; oifname $own accept; jump sender; }; }";
/* clang-format on */

/* A set is never empty. */
static const char fence_find_bridges[] =
	"command -v nft >/dev/null || { echo 'the helper image has no nft' >&2; exit 3; }\n"
	"own='{ \"kchaos-none\"'\n"
	"for subnet in $subnets; do\n"
	"  set -- $(ip -o addr show to $subnet)\n"
	"  [ -n \"$2\" ] || { echo \"the Docker daemon's machine shows no bridge for $subnet\" >&2; exit 3; }\n"
	"  own=\"$own, \\\"$2\\\"\"\n"
	"done\n"
	"own=\"$own }\"\n";

/* nft reads commands as long as the pipe has a writer. Each line takes effect as a whole. */
static const char fence_run_nft[] =
	"mkfifo /dev/shm/rules\n"
	"exec 3<&0 4<>/dev/shm/rules\n"
	"{\n"
	"  echo \"$rules\"\n"
	"  cat <&4 & commands=$!\n"
	"  while echo \"list table inet $table\"; do sleep 0.25; done & listing=$!\n"
	"  cat <&3 >/dev/null\n"
	"  kill $listing\n"
	"  $outlasts || kill $commands\n"
	"} | nft -n -i\n";

char *fence_script(const struct fence_shape *shape)
{
	SCOPED(text_free) char *mac = fence_hardware_address(shape->project, 0);
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "table=%s mac=%s outlasts=%s subnets='", shape->table, mac,
		    shape->outlasts_input ? "true" : "false");
	for (size_t i = 0; i < shape->subnets.len; i++) {
		const char *subnet = shape->subnets.items[i];

		strbuf_addf(&out, "%.*s ", (int)strspn(subnet, "0123456789abcdef.:/"),
			    subnet);
	}
	strbuf_addf(&out, "'\n%srules=\"%s\"\n%s", fence_find_bridges, fence_table,
		    fence_run_nft);
	return strbuf_detach(&out);
}

/* ---- commands ---- */

static const char *fence_header(const char *address)
{
	return strchr(address, ':') ? "ip6" : "ip";
}

char *fence_close_command(const char *table)
{
	return xasprintf("add rule inet %s gate drop; flush set inet %s leaving_ip; "
			 "flush set inet %s leaving_ip6; add counter inet %s closed\n"
			 "list table inet %s",
			 table, table, table, table, table);
}

char *fence_allow_command(const char *table, const char *address, int port)
{
	return xasprintf("add rule inet %s decided %s daddr %s th dport %d-%d accept",
			 table, fence_header(address), address, port,
			 port ? port : UINT16_MAX);
}

char *fence_pass_command(const char *table, const struct fence_connection *c, int seconds)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "add element inet %s passed_%s { %s . %s . %d . %d", table,
		    fence_header(c->to), c->from, c->to, c->protocol, c->port);
	if (seconds)
		strbuf_addf(&out, " timeout %ds", seconds);
	strbuf_addstr(&out, " }");
	return strbuf_detach(&out);
}

char *fence_refuse_command(const char *table, const struct fence_connection *c)
{
	const char *ip = fence_header(c->to);
	bool is_tcp = c->protocol == FENCE_TCP;

	return xasprintf(
		"insert rule inet %s decided %s saddr %s %s daddr %s %s dport %d %s",
		table, ip, c->from, ip, c->to, is_tcp ? "tcp" : "udp", c->port,
		is_tcp ? "reject with tcp reset" : "drop");
}

/* ---- the listing ---- */

/* "172.18.0.10 . 192.0.2.1 . 6 . 443 . 0x8 expires 900ms," */
static bool fence_connection_read(const char *text, struct fence_connection *out)
{
	char protocol[4], port[6], state[8];
	int64_t protocol_number, port_number;

	if (sscanf(text, "%45s . %45s . %3s . %5s . 0x%7s", out->from, out->to, protocol,
		   port, state) != 5 ||
	    !str_to_int(protocol, &protocol_number) || !str_to_int(port, &port_number) ||
	    port_number < 0 || port_number > UINT16_MAX)
		return false;
	out->protocol = (int)protocol_number;
	out->port = (int)port_number;
	out->is_new = strtol(state, NULL, 16) == FENCE_STATE_NEW;
	return host_is_ip_address(out->from) && host_is_ip_address(out->to);
}

struct fence_line fence_line_read(const char *line)
{
	static const char first[] = "elements = { ";
	struct fence_line read = {.kind = FENCE_OTHER};
	char bytes[20];

	line += strspn(line, " \t");
	if (str_starts(line, "table inet "))
		read.kind = FENCE_LISTED;
	else if (str_starts(line, "counter closed "))
		read.kind = FENCE_CLOSED;
	else if (sscanf(line, "packets %*s bytes %19s", bytes) == 1 &&
		 str_to_int(bytes, &read.bytes))
		read.kind = FENCE_RECEIVED;
	else if (fence_connection_read(
			 line + (str_starts(line, first) ? strlen(first) : 0),
			 &read.connection))
		read.kind = FENCE_LEAVES;
	return read;
}
