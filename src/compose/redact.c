/*
 * redact.c - which parts of a Compose file are harmless, and the copy that has only those.
 *
 * The copy is written from the tree, so comments and unused anchors cannot reach it, and an alias is judged where
 * it is used.
 */
#include "compose/redact.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "base/yaml/secret_scan.h"

enum part {
	PART_FILE,
	PART_SECTION,    /* services, volumes, ...: definitions by name */
	PART_DEFINITION, /* a service, volume, ... */
	PART_NAMES,      /* public, with keys that the user chooses */
	PART_PUBLIC,
	PART_SETTINGS, /* NAME: value, or a list of NAME=value */
	PART_SCRIPT,   /* a command or the content of a file; it may have settings */
	PART_UNKNOWN,
	PART_EXTENSION, /* x-...: left out */
};

/* The first row that fits counts. No keys: any key. */
static const struct {
	enum part in, is;
	const char *keys;
} parts[] = {
	{PART_FILE, PART_SECTION, "services networks volumes configs secrets"},
	{PART_FILE, PART_PUBLIC, "name version include"},
	{PART_SECTION, PART_DEFINITION, NULL},
	{PART_DEFINITION, PART_SETTINGS,
	 "environment labels annotations driver_opts storage_opt"},
	{PART_DEFINITION, PART_SCRIPT, "command entrypoint content"},
	{PART_DEFINITION, PART_NAMES, "depends_on networks extra_hosts"},
	{PART_DEFINITION, PART_PUBLIC,
	 "image pull_policy profiles container_name hostname domainname mac_address platform user group_add "
	 "working_dir env_file label_file ports expose volumes volumes_from tmpfs secrets configs network_mode "
	 "links external_links dns dns_opt dns_search healthcheck stop_grace_period stop_signal restart deploy "
	 "scale logging mem_limit mem_reservation memswap_limit mem_swappiness oom_kill_disable oom_score_adj "
	 "cpus cpu_quota cpu_period cpu_shares cpuset pids_limit shm_size ulimits cap_add cap_drop security_opt "
	 "sysctls devices device_cgroup_rules pid ipc uts userns_mode cgroup cgroup_parent runtime init tty "
	 "stdin_open privileged read_only attach extends name driver external internal attachable enable_ipv4 "
	 "enable_ipv6 ipam file"},
	{PART_NAMES, PART_PUBLIC, NULL},
	{PART_PUBLIC, PART_SETTINGS, "labels options driver_opts"},
	{PART_PUBLIC, PART_SCRIPT, "test"},
	{PART_PUBLIC, PART_PUBLIC, NULL},
	{PART_SETTINGS, PART_SETTINGS, NULL},
};

static enum part part_of_entry(enum part in, const struct yentry *e)
{
	if (!e->key)
		return in == PART_NAMES ? PART_PUBLIC : in;
	if (str_starts(e->key->text, "x-") &&
	    (in == PART_FILE || in == PART_DEFINITION || in == PART_PUBLIC))
		return PART_EXTENSION;
	for (size_t i = 0; i < ARRAY_LEN(parts); i++)
		if (parts[i].in == in &&
		    (!parts[i].keys || word_list_has(parts[i].keys, e->key->text)))
			return parts[i].is;
	return PART_UNKNOWN;
}

struct assignment {
	char *name; /* the caller frees it */
	const char *value;
};

/* "NAME=value" or "NAME = value". Without '=' the value is empty. */
static struct assignment assignment_split(const char *text)
{
	size_t n = strcspn(text, "=");
	const char *value = text[n] ? text + n + 1 : "";

	while (n > 0 && text[n - 1] == ' ')
		n--;
	return (struct assignment){xstrndup(text, n), value + strspn(value, " ")};
}

static struct assignment assignment_of_entry(enum part in, const struct yentry *e)
{
	if (in == PART_SETTINGS && e->key)
		return (struct assignment){xstrdup(e->key->text), e->value->text};
	return assignment_split(e->value->text);
}

/* ---- scripts ---- */

/* Harmless settings, and the words by which settings.c finds them. `scan` may be NULL. */
static bool script_word_is_kept(const char *word, struct secret_scan *scan)
{
	struct assignment a;
	bool is_kept;

	if (!strchr(word, '='))
		return word_list_has(
			       "CMD CMD-SHELL NONE sh bash /bin/sh /bin/bash -c exec --override",
			       word) ||
		       (!strpbrk(word, ":@") &&
			(str_ends(word, ".sh") || str_ends(word, ".properties")));
	a = assignment_split(word);
	is_kept = *a.value && !strpbrk(a.name, " \t:/@?#") && !strpbrk(a.value, " \t") &&
		  written_setting_is_harmless(a.name, a.value);
	if (is_kept && scan)
		secret_scan_setting(scan, a.name, a.value);
	free(a.name);
	return is_kept;
}

/* One mask stands for all words between two that are kept. */
static void script_add_word(struct strbuf *out, const char *word, char separator)
{
	size_t n = strlen(SECRET_MASK);

	if (!word && out->len >= n && strcmp(out->buf + out->len - n, SECRET_MASK) == 0)
		return;
	if (out->len)
		strbuf_addch(out, separator);
	strbuf_addstr(out, word ? word : SECRET_MASK);
}

static void script_add_line(struct strbuf *out, char *line, struct secret_scan *scan)
{
	static const char between[] = " \t\"';";
	char *rest = NULL, separator = '\n';

	line += strspn(line, " \t");
	if (*line == '#')
		return;
	if (strstr(line, " = ") && script_word_is_kept(line, scan)) {
		script_add_word(out, line, separator);
		return;
	}
	for (const char *word = strtok_r(line, between, &rest); word;
	     word = strtok_r(NULL, between, &rest)) {
		script_add_word(out, script_word_is_kept(word, scan) ? word : NULL,
				separator);
		separator = ' ';
	}
}

/* Caller frees. */
static char *script_redacted(const char *text, struct secret_scan *scan)
{
	struct strbuf out = STRBUF_INIT;
	char *copy = xstrdup(text), *rest = NULL;

	for (char *line = strtok_r(copy, "\n", &rest); line;
	     line = strtok_r(NULL, "\n", &rest))
		script_add_line(&out, line, scan);
	free(copy);
	return strbuf_detach(&out);
}

/* ---- the values to mask ---- */

/* A list is read as one line, because an option and its value are two items. */
static void scan_script(struct secret_scan *s, const struct ynode *n)
{
	SCOPED(strbuf_release) struct strbuf line = STRBUF_INIT;
	SCOPED(text_free) char *text = nullptr;

	strbuf_limit(&line, YAML_MAX_SCALAR);
	strbuf_addstr(&line, n->text);
	yaml_foreach (e, n)
		strbuf_addf(&line, "%s ", e->value->text);
	text = secret_scan_text(s, strbuf_text(&line));
	if (text) {
		secret_add_parts(text);
		free(script_redacted(strbuf_text(&line), s));
	}
}

static void scan_entry(struct secret_scan *s, enum part in, const struct yentry *e)
{
	enum part part = part_of_entry(in, e);

	if (part == PART_SETTINGS) {
		struct assignment a = assignment_of_entry(in, e);

		secret_scan_setting(s, a.name, a.value);
		free(a.name);
	} else if (part == PART_PUBLIC) {
		secret_scan_public(s, e->value->text);
	} else {
		free(secret_scan_text(s, e->value->text));
	}
}

/* NOLINTNEXTLINE(misc-no-recursion): no deeper than YAML_MAX_DEPTH */
static void scan_entries(struct secret_scan *s, enum part in, const struct ynode *n)
{
	yaml_foreach (e, n) {
		enum part part = part_of_entry(in, e);

		if (in == PART_SECTION && e->key)
			secret_exempt(e->key->text);
		if (part == PART_SCRIPT)
			scan_script(s, e->value);
		else if (ynode_is_scalar(e->value))
			scan_entry(s, in, e);
		else if (part != PART_EXTENSION)
			scan_entries(s, part, e->value);
	}
}

void compose_scan_secrets(const struct ynode *root, yaml_lookup_fn *lookup, void *arg)
{
	scan_entries(&(struct secret_scan){.lookup = lookup, .arg = arg}, PART_FILE,
		     root);
}

/* ---- the copy ---- */

static char *setting_redacted(enum part in, const struct yentry *e)
{
	struct assignment a = assignment_of_entry(in, e);
	char *text;

	if (written_setting_is_harmless(a.name, a.value))
		text = xstrdup(e->value->text);
	else
		text = e->key ? xstrdup(SECRET_MASK)
			      : xasprintf("%s=" SECRET_MASK, a.name);
	free(a.name);
	return text;
}

/* Caller frees. */
static char *scalar_redacted(enum part in, const struct yentry *e)
{
	enum part part = part_of_entry(in, e);
	const char *text = e->value->text;

	if (ynode_is_null(e->value))
		return xstrdup(text);
	if (part == PART_SETTINGS)
		return setting_redacted(in, e);
	if (part == PART_SCRIPT)
		return script_redacted(text, NULL);
	if (part == PART_PUBLIC &&
	    (!strstr(text, "://") || written_setting_is_harmless("host", text)))
		return xstrdup(text);
	return xstrdup(SECRET_MASK);
}

static void copy_text(struct strbuf *out, const struct ynode *n, const char *text)
{
	if (n->is_plain && strcmp(text, n->text) == 0 && !strchr(text, '\n')) {
		strbuf_addstr(out, text);
		return;
	}
	strbuf_addch(out, '"');
	for (; *text; text++) {
		if (*text == '"' || *text == '\\' || *text == '\n')
			strbuf_addf(out, "\\%c", *text == '\n' ? 'n' : *text);
		else if ((unsigned char)*text < ' ' || *text == '\x7f')
			strbuf_addf(out, "\\x%02x", (unsigned)*text);
		else
			strbuf_addch(out, *text);
	}
	strbuf_addch(out, '"');
}

static bool has_copied_entries(enum part in, const struct ynode *n)
{
	yaml_foreach (e, n)
		if (part_of_entry(in, e) != PART_EXTENSION)
			return true;
	return false;
}

static void copy_line(struct strbuf *out, enum part in, const struct yentry *e)
{
	static const char *const tags[] = {[YNODE_MERGE] = "",
					   [YNODE_RESET] = " !reset",
					   [YNODE_OVERRIDE] = " !override"};

	if (e->key)
		copy_text(out, e->key, e->key->text);
	strbuf_addf(out, "%c%s", e->key ? ':' : '-', tags[e->value->tag]);
	if (e->value->kind == YNODE_SCALAR) {
		SCOPED(text_free) char *text = scalar_redacted(in, e);

		strbuf_addch(out, ' ');
		copy_text(out, e->value, text);
	} else if (!has_copied_entries(part_of_entry(in, e), e->value)) {
		strbuf_addstr(out, ynode_is_map(e->value) ? " {}" : " []");
	}
	strbuf_addch(out, '\n');
}

/* NOLINTNEXTLINE(misc-no-recursion): no deeper than YAML_MAX_DEPTH */
static void copy_entries(struct strbuf *out, enum part in, const struct ynode *n,
			 int indent)
{
	yaml_foreach (e, n) {
		if (out->overflow || part_of_entry(in, e) == PART_EXTENSION)
			continue;
		strbuf_addf(out, "%*s", indent, "");
		copy_line(out, in, e);
		copy_entries(out, part_of_entry(in, e), e->value, indent + 2);
	}
}

char *compose_public_text(const char *path, struct err *e)
{
	SCOPED(diags_release) struct diags d = DIAGS_INIT;
	SCOPED(yaml_release) struct yaml_doc doc = {0};
	SCOPED(strbuf_release) struct strbuf out = STRBUF_INIT;
	int rc = yaml_load_layers(&doc, path, NULL, 0, &d);
	char *text = NULL;

	strbuf_limit(&out, YAML_MAX_INTERPOLATED);
	strbuf_addstr(&out, "# A copy by kchaos. " SECRET_MASK
			    " stands for a value that may be a secret.\n");
	for (size_t i = 0; rc == 0 && i < doc.n_layers; i++) {
		strbuf_addstr(&out, i ? "---\n" : "");
		copy_entries(&out, PART_FILE, doc.layers[i], 0);
	}
	if (rc < 0)
		err_set(e, CODE_FILE_READ, "cannot read '%s' once more", path);
	else if (out.overflow)
		err_set(e, CODE_FILE_SIZE,
			"with its aliases written out, '%s' is larger than %d MiB: use fewer of them",
			path, YAML_MAX_INTERPOLATED / 1024 / 1024);
	else
		text = strbuf_detach(&out);
	return text;
}
