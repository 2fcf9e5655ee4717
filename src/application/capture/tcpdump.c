#include "application/capture/tcpdump.h"

#include "base/clock.h"
#include "base/strbuf.h"

#define SAYS_CAPTURING "kchaos: capturing"
#define SAYS_IN_TIME   SAYS_CAPTURING " in time"

/* The kernel keeps this much while tcpdump or kchaos waits for a CPU. */
enum { BUFFER_KIB = 64 * 1024 };

#define LINGER_NS (3 * NS_PER_S)
#define BEHIND_NS (15 * NS_PER_S)

/* Docker's output becomes part of a script. */
static bool tcpdump_is_address(const char *text)
{
	return *text && !text[strspn(text, "0123456789abcdefABCDEF.:")];
}

static void tcpdump_add_filter(struct strbuf *out, const struct listens *ports,
			       const struct text_list *nodes, const char *broker,
			       const char *peer)
{
	strbuf_addstr(out, "((");
	for (size_t i = 0; i < ports->n_client_ports; i++)
		strbuf_addf(out, "%stcp %s port %d", i ? " or " : "", broker,
			    ports->client_ports[i].port);
	strbuf_addf(out, ") and not %s net 127.0.0.0/8 and not %s host ::1", peer, peer);
	for (size_t i = 0; i < nodes->len; i++)
		if (tcpdump_is_address(nodes->items[i]))
			strbuf_addf(out, " and not %s host %s", peer, nodes->items[i]);
	strbuf_addch(out, ')');
}

/* The end of the input ends tcpdump, which then says how many packets were dropped. */
static const char tcpdump_pipeline[] =
	"if ! command -v tcpdump >/dev/null; then\n"
	"  echo 'the helper image has no tcpdump' >&2\n"
	"  exit 3\n"
	"fi\n"
	"ulimit -c 0\n"
	"exec 3>&1 4<&0\n"
	"sh -c '(cat <&4; kill $$) >/dev/null 2>&1 3>&- &\n"
	"  exec tcpdump -Z root -p -n -i any -s 0 -B $1 -w - \"$2\" 2>&1 >&3' \\\n"
	"  tcpdump $buffer \"$filter\" | while read -r line; do\n"
	"  case $line in\n"
	"  *'listening on'*)\n"
	"    if open=$(ss -Hltn \"$ports\") && [ -z \"$open\" ]; then\n"
	"      echo '" SAYS_IN_TIME "'\n"
	"    else\n"
	"      echo '" SAYS_CAPTURING "'\n"
	"    fi ;;\n"
	"  *) echo \"$line\" ;;\n"
	"  esac\n"
	"done >&2\n";

const char *tcpdump_why_not(const struct listens *ports)
{
	bool has_own = !ports->clients, are_known = ports->n_client_ports > 0;

	if (ports->n_client_ports == CLIENT_PORTS_MAX) /* the list may be cut */
		return "it has too many listeners";
	for (size_t i = 0; i < ports->n_client_ports; i++) {
		has_own = has_own || ports->client_ports[i].port == ports->clients;
		are_known = are_known && ports->client_ports[i].port > 0;
	}
	return are_known && has_own ? NULL : "the ports of its listeners are unknown";
}

char *tcpdump_script(const struct listens *ports, const struct text_list *nodes)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "buffer=%d\nfilter='", BUFFER_KIB);
	tcpdump_add_filter(&out, ports, nodes, "dst", "src");
	strbuf_addstr(&out, " or ");
	tcpdump_add_filter(&out, ports, nodes, "src", "dst");
	strbuf_addstr(&out, "'\nports='");
	for (size_t i = 0; i < ports->n_client_ports; i++)
		strbuf_addf(&out, "%ssport = :%d", i ? " or " : "",
			    ports->client_ports[i].port);
	strbuf_addf(&out, "'\n%s", tcpdump_pipeline);
	return strbuf_detach(&out);
}

enum tcpdump_reading tcpdump_reading_at(int64_t now_ns, int64_t end_ns, int64_t packet_ns,
					int64_t output_ns)
{
	if (packet_ns > end_ns ||
	    (now_ns > end_ns + LINGER_NS && now_ns > output_ns + NS_PER_S))
		return TCPDUMP_READ_ALL;
	return now_ns > end_ns + BEHIND_NS ? TCPDUMP_BEHIND : TCPDUMP_READING;
}

/* "12 packets dropped by kernel", "1 packet dropped by kernel" */
static int64_t tcpdump_dropped(const char *said)
{
	const char *line = strstr(said, " dropped by kernel\n");
	size_t digits;

	if (!line)
		return -1;
	while (line > said && line[-1] != '\n')
		line--;
	digits = strspn(line, "0123456789");
	return digits > 0 && digits < 18 ? strtoll(line, NULL, 10) : -1;
}

struct tcpdump_news tcpdump_news_read(const char *said)
{
	bool was_in_time = strstr(said, SAYS_IN_TIME "\n");

	return (struct tcpdump_news){.is_capturing = was_in_time ||
						     strstr(said, SAYS_CAPTURING "\n"),
				     .was_in_time = was_in_time,
				     .dropped = tcpdump_dropped(said)};
}
