#include "runner/cluster/fence_case.h"

#include <fnmatch.h>

#include "base/mem.h"
#include "base/server_list.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/outside.h"
#include "docker/spec.h"

/* ---- the look ---- */

/* Command lines, with a space before and behind them. Whatever is not here is held for an application. */
static const char *const installer_patterns[] = {
	"*[ /]pip*[ ]install *",
	"*[ /]uv *",
	"*[ /]poetry *",
	"*[ /]pipenv *",
	"*[ /]pdm *",
	"*[ /]conda *",
	"*mamba *",
	"*[ /]npm *",
	"*[ /]npx *",
	"*[ /]npm-cli.js *",
	"*[ /]yarn[ .-]*",
	"*[ /]pnpm[ .]*",
	"*[ /]bun install *",
	"*/apt/methods/*",
	"*[ /]apk *",
	"*dnf *",
	"*[ /]yum *",
	"*plexus.classworlds*",
	"*.maven.wrapper.*",
	"*org.gradle.*",
	"*[ /]go [bgimr]*",
	"*[ /]cargo *",
	"*[ /]gem install *",
	"*[ /]bundle install *",
	"*[ /]composer *",
	"*[ /]dotnet restore *",
	"*MSBuild.dll *",
	"*git-remote-http*",
	"*confluent?hub*",
	"*__pip-runner__*",
};

/* Names are looked up side by side. Java shows an IPv4 address as [::ffff:ADDRESS]. */
static const char fence_look_body[] =
	"for name in $names; do\n"
	"  timeout 3 getent ahosts $name | while read -r address kind rest; do\n"
	"    [ $kind != STREAM ] || echo \"name $address $name\"\n"
	"  done &\n"
	"done\n"
	"for pid in $(ss -Hntup state connected dport = :$port | grep -o 'pid=[0-9]*' | sort -u | head -8); do\n"
	"  echo \"owner $(tr '\\0\\n' '  ' </proc/${pid#pid=}/cmdline | cut -c1-4000) \"\n"
	"done 2>/dev/null\n"
	"ss -Hnlt 'not src 127.0.0.0/8 and not src [::1]' | sed 's/.*/listens/;q'\n"
	"ss -Hnt state established | sed 's/ *$//; s/.* //; s/:[0-9]*$//; s/[][]//g; s/^::ffff://; s/^/peer /' | sort -u | head -200\n"
	"wait\n";

static bool host_fits_script(const char *host)
{
	for (const char *c = host; *c; c++)
		if (!is_part_of_host(*c) && *c != ':')
			return false;
	return *host != '-';
}

char *fence_look_script(int port, const struct text_list *addresses)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "set +e\nport=%d names='", port);
	for (size_t i = 0; i < addresses->len; i++) {
		int its_port;
		SCOPED(text_free)
		char *host = outside_address_split(addresses->items[i], &its_port);

		if (host_fits_script(host))
			strbuf_addf(&out, "%s ", host);
	}
	strbuf_addf(&out, "'\n%s", fence_look_body);
	return strbuf_detach(&out);
}

static bool command_is_installer(const char *line)
{
	for (size_t i = 0; i < ARRAY_LEN(installer_patterns); i++)
		if (fnmatch(installer_patterns[i], line, 0) == 0)
			return true;
	return false;
}

static void fence_look_add_line(struct fence_look *l, const char *line)
{
	char address[FENCE_ADDRESS_SIZE], name[256];

	if (sscanf(line, "name %45s %255s", address, name) == 2 &&
	    host_is_ip_address(address))
		*GROW(l->names, l->n_names) = (struct text_pair){xstrdup(address),
								 xstrdup(name)};
	else if (sscanf(line, "peer %45s", address) == 1)
		text_list_add(&l->peers, address);
	else if (str_starts(line, "owner "))
		l->installs |= command_is_installer(line + strlen("owner"));
	else
		l->listens |= strcmp(line, "listens") == 0;
}

void fence_look_read(const char *output, struct fence_look *out)
{
	char *copy = xstrdup(output), *rest = NULL;

	for (const char *line = strtok_r(copy, "\n", &rest); line;
	     line = strtok_r(NULL, "\n", &rest))
		fence_look_add_line(out, line);
	free(copy);
}

void fence_look_release(struct fence_look *l)
{
	for (size_t i = 0; i < l->n_names; i++)
		FREE_TEXTS(l->names[i].key, l->names[i].value);
	free(l->names);
	text_list_release(&l->peers);
	*l = (struct fence_look){0};
}

static bool fence_look_resolves(const struct fence_look *l, const char *host,
				const char *address)
{
	for (size_t i = 0; i < l->n_names; i++)
		if (strcmp(l->names[i].key, address) == 0 &&
		    strcmp(l->names[i].value, host) == 0)
			return true;
	return false;
}

void fence_look_add_names(struct fence_look *to, const struct fence_look *from)
{
	enum { NAMES_MAX = 4096 };

	for (size_t i = 0; i < from->n_names && to->n_names < NAMES_MAX; i++) {
		const struct text_pair *n = &from->names[i];

		if (!fence_look_resolves(to, n->value, n->key))
			*GROW(to->names, to->n_names) = (struct text_pair){
				xstrdup(n->key), xstrdup(n->value)};
	}
}

const char *fence_look_find(const struct fence_look *l, const struct text_list *addresses,
			    const struct fence_connection *c)
{
	const char *found = NULL;

	for (size_t i = 0; i < addresses->len; i++) {
		int port;
		SCOPED(text_free)
		char *host = outside_address_split(addresses->items[i], &port);

		if ((strcmp(host, c->to) == 0 || fence_look_resolves(l, host, c->to)) &&
		    (port == c->port || (!port && !found)))
			found = addresses->items[i];
	}
	return found;
}

/* ---- the decision ---- */

enum fence_decision fence_decide(const struct fence_case *c)
{
	if (c->is_of_guest)
		return FENCE_PASS;
	if (c->is_blocked_by_user)
		return FENCE_REFUSE;
	if (c->is_allowed_by_user || c->is_to_run)
		return FENCE_PASS;
	if (c->is_over || c->awaits_program)
		return FENCE_FORGET;
	if (c->is_starting && c->installs)
		return FENCE_PASS_INSTALLER;
	if (c->is_starting && c->repeats_start && !c->was_refused)
		return FENCE_PASS_START;
	return c->is_unjudged ? FENCE_REFUSE : FENCE_END_RUN;
}
