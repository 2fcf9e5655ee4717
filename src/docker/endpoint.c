/* endpoint.c - finds the address of the Docker daemon: option, environment or context of the
 * `docker` command. */
#include "docker/call.h"

#include <dirent.h>
#include <sys/un.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "docker/engine.h"

enum { CONFIG_MAX = 1024 * 1024 };

const char *docker_environment(const char *name)
{
	const char *value = environment_get(name);

	return value ? value : "";
}

char *docker_config_dir(void)
{
	const char *dir = docker_environment("DOCKER_CONFIG");

	return *dir ? xstrdup(dir) : path_join(docker_environment("HOME"), ".docker");
}

json_t *docker_config_read(const char *dir, const char *name)
{
	char *path = path_join(dir, name);
	struct strbuf text = STRBUF_INIT;
	struct err ignored = {0};
	json_t *o = NULL;

	if (file_exists(path) && file_read(path, CONFIG_MAX, &text, &ignored) == 0)
		o = js_parse(strbuf_text(&text), text.len, &ignored);
	strbuf_release(&text);
	free(path);
	return o;
}

/* ---- an address as text ---- */

#define DEFAULT_PATH "/var/run/docker.sock"
enum { PORT_MOST = 65535 };

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS  "0123456789"

/* What ssh's other side hands to a shell, and what may not be taken for an option here. */
#define HOST_CHARS LETTERS DIGITS "._-"
#define IPV6_CHARS DIGITS "abcdefABCDEF:.%"
#define USER_CHARS LETTERS DIGITS "._+@\\-"
#define PATH_CHARS LETTERS DIGITS "/._+@%:,=-"

static const char *const tls_names[] = {"ca.pem", "cert.pem", "key.pem"};

static int where_unix(const char *path, struct engine_where *out, struct err *e)
{
	struct sockaddr_un un;

	if (!*path)
		path = DEFAULT_PATH;
	if (strlen(path) >= sizeof(un.sun_path))
		return err_set(e, CODE_ENGINE_ADDRESS,
			       "the Docker daemon's socket path '%s' is longer than %zu "
			       "bytes: use a shorter one, such as a symbolic link",
			       path, sizeof(un.sun_path) - 1);
	*out = (struct engine_where){.url = xasprintf("unix://%s", path),
				     .socket_path = xstrdup(path),
				     .base = xstrdup("http://docker")};
	return 0;
}

/* "user@host:port/path" in its parts; "" for those that are not there. All owned. */
struct parts {
	char *user;
	char *host; /* an IPv6 address with its brackets */
	char *port;
	char *path; /* with its slash */
};

static void address_split_parts(const char *rest, struct parts *out)
{
	size_t n = strcspn(rest, "/");
	char *authority = xstrndup(rest, n), *host = strrchr(authority, '@'), *port;
	char *bracket;

	out->path = xstrdup(rest + n);
	out->user = host ? xstrndup(authority, (size_t)(host - authority)) : xstrdup("");
	host = host ? host + 1 : authority;
	bracket = strchr(host, ']'); /* the end of an IPv6 address */
	port = strchr(bracket ? bracket : host, ':');
	if (!bracket && port && strchr(port + 1, ':'))
		port = NULL; /* an IPv6 address without brackets, to be refused as such */
	out->host = port ? xstrndup(host, (size_t)(port - host)) : xstrdup(host);
	out->port = xstrdup(port ? port + 1 : "");
	if (port && !port[1]) { /* "host:" is no port, and no default either */
		free(out->port);
		out->port = xstrdup(":");
	}
	free(authority);
}

static bool all_of(const char *text, const char *chars)
{
	return text[strspn(text, chars)] == '\0';
}

static bool host_is_good(const char *host)
{
	size_t n = strlen(host);
	char *inner;
	bool good;

	if (host[0] != '[')
		return host[0] != '-' && all_of(host, HOST_CHARS);
	if (n < 3 || host[n - 1] != ']')
		return false;
	inner = xstrndup(host + 1, n - 2);
	good = all_of(inner, IPV6_CHARS);
	free(inner);
	return good;
}

static bool port_is_good(const char *port)
{
	int64_t number;

	return !*port || (all_of(port, DIGITS) && str_to_int(port, &number) &&
			  number >= 1 && number <= PORT_MOST);
}

/* Refuses what an address cannot hold. The text is not repeated where it may hold a password. */
static int address_check_parts(const char *scheme, const struct parts *p, struct err *e)
{
	const char *wrong = NULL;

	if (strpbrk(p->host, "?#") || strpbrk(p->port, "?#") || strpbrk(p->path, "?#"))
		wrong = "it has a query or a fragment ('?', '#'): leave it out";
	else if (strchr(p->user, ':'))
		wrong = "it has a password, and passwords are not taken: use a key (ssh) "
			"or certificates (TLS)";
	else if (*p->user && strcmp(scheme, "ssh") != 0)
		wrong = "it has a user, which only ssh:// knows";
	else if (!all_of(p->user, USER_CHARS) || p->user[0] == '-')
		wrong = "its user has a character that is not taken";
	else if (!host_is_good(p->host))
		wrong = "its host has a character that is not taken; an IPv6 address "
			"stands in brackets, as in tcp://[::1]:2375";
	else if (!port_is_good(p->port))
		wrong = "its port is no number from 1 to 65535";
	if (!wrong)
		return 0;
	return err_set(e, CODE_ENGINE_ADDRESS,
		       "the Docker daemon's address %s://%s%s cannot be used: %s", scheme,
		       *p->user ? "...@" : "", p->host, wrong);
}

static void tls_files(const char *dir, struct engine_where *out)
{
	char **const slot[] = {&out->ca_file, &out->cert_file, &out->key_file};

	for (size_t i = 0; i < ARRAY_LEN(slot); i++) {
		char *path = path_join(dir, tls_names[i]);

		if (file_exists(path))
			*slot[i] = path;
		else
			free(path);
	}
}

/* The port's default depends on TLS. */
static void where_tcp(const struct parts *p, const char *tls_dir /* or NULL */,
		      struct engine_where *out)
{
	const char *host = *p->host ? p->host : "localhost";
	const char *port = *p->port ? p->port : tls_dir ? "2376" : "2375";
	const char *base = strcmp(p->path, "/") == 0 ? "" : p->path;

	*out = (struct engine_where){.url = xasprintf("tcp://%s:%s%s", host, port, base),
				     .base = xasprintf("%s://%s:%s%s",
						       tls_dir ? "https" : "http", host,
						       port, base)};
	if (tls_dir)
		tls_files(tls_dir, out);
}

static int where_ssh(const struct parts *p, struct engine_where *out, struct err *e)
{
	const char *socket = strcmp(p->path, "/") == 0 ? "" : p->path;
	size_t n = strlen(p->host);
	bool bare = p->host[0] != '[';

	if (!n)
		return err_set(e, CODE_ENGINE_ADDRESS,
			       "the Docker daemon's address ssh:// names no host: write "
			       "ssh://user@host");
	if (!all_of(socket, PATH_CHARS))
		return err_set(e, CODE_ENGINE_ADDRESS,
			       "the Docker daemon's address ssh://%s cannot be used: the "
			       "path of its socket has a character that is not taken",
			       p->host);
	*out = (struct engine_where){
		.url = xasprintf("ssh://%s%s%s%s%s%s", p->user, *p->user ? "@" : "",
				 p->host, *p->port ? ":" : "", p->port, socket),
		/* A literal address: nothing is looked up, as nothing is connected to. */
		.base = xstrdup("http://127.0.0.1"),
		.ssh_host = bare ? xstrdup(p->host) : xstrndup(p->host + 1, n - 2),
		.ssh_user = *p->user ? xstrdup(p->user) : NULL,
		.ssh_port = *p->port ? xstrdup(p->port) : NULL,
		.ssh_socket = *socket ? xstrdup(socket) : NULL};
	return 0;
}

/* Of "tcp" and "ssh". */
static int where_remote(const char *scheme, const char *rest, const char *tls_dir,
			struct engine_where *out, struct err *e)
{
	struct parts p;
	int rc;

	address_split_parts(rest, &p);
	rc = address_check_parts(scheme, &p, e);
	if (rc == 0 && strcmp(scheme, "ssh") == 0)
		rc = where_ssh(&p, out, e);
	else if (rc == 0)
		where_tcp(&p, tls_dir, out);
	FREE_TEXTS(p.user, p.host, p.port, p.path);
	return rc;
}

/* "unix:///path", "tcp://host:port" or "ssh://user@host"; a bare "host:port" is TCP. `tls_dir` NULL: TCP without
 * TLS; of its files, those that exist are used. */
static int address_parse(const char *text, const char *tls_dir, struct engine_where *out,
			 struct err *e)
{
	if (str_starts(text, "unix://"))
		return where_unix(text + strlen("unix://"), out, e);
	if (str_starts(text, "ssh://"))
		return where_remote("ssh", text + strlen("ssh://"), NULL, out, e);
	if (str_starts(text, "tcp://"))
		return where_remote("tcp", text + strlen("tcp://"), tls_dir, out, e);
	if (!strstr(text, "://"))
		return where_remote("tcp", text, tls_dir, out, e);
	return err_set(e, CODE_ENGINE_ADDRESS,
		       "the Docker daemon's address '%s' is neither unix:///path nor "
		       "tcp://host:port nor ssh://user@host: check DOCKER_HOST",
		       text);
}

/* All three, and only for TCP: a certificate that is silently left out verifies nothing. */
static int check_tls(const char *endpoint, const char *dir, struct err *e)
{
	int rc = 0;

	if (!str_starts(endpoint, "tcp://"))
		return err_set(e, CODE_ENDPOINT,
			       "TLS files are given for the Docker daemon at '%s', but "
			       "only tcp:// endpoints use them",
			       endpoint);
	for (size_t i = 0; rc == 0 && i < ARRAY_LEN(tls_names); i++) {
		char *path = path_join(dir, tls_names[i]);

		if (!file_exists(path))
			rc = err_set(e, CODE_ENGINE_ADDRESS,
				     "there is no '%s', which TLS with the Docker daemon "
				     "at '%s' needs (ca.pem, cert.pem and key.pem)",
				     path, endpoint);
		free(path);
	}
	return rc;
}

static bool has_password(const char *endpoint)
{
	const char *rest = strstr(endpoint, "://"), *colon, *at;

	rest = rest ? rest + 3 : endpoint;
	colon = strchr(rest, ':');
	at = strrchr(rest, '@');
	return colon && at && colon < at && !str_starts(endpoint, "unix://");
}

static int check_scheme(const char *endpoint, struct err *e)
{
	bool is_unix = str_starts(endpoint, "unix://");
	const char *rest = strstr(endpoint, "://");

	if (has_password(endpoint))
		return err_set(e, CODE_ENDPOINT,
			       "a Docker daemon's address has a password, and passwords "
			       "are not taken: use a key (ssh) or certificates (TLS)");
	if (is_unix && endpoint[strlen("unix://")] != '/')
		return err_set(
			e, CODE_ENDPOINT,
			"the Docker daemon's socket in '%s' requires an absolute path, as "
			"in unix:///run/docker.sock",
			endpoint);
	if (!is_unix && !str_starts(endpoint, "tcp://") &&
	    !str_starts(endpoint, "ssh://"))
		return err_set(e, CODE_ENDPOINT,
			       "the Docker daemon's address '%s' is neither unix:///path "
			       "nor tcp://host:port nor ssh://user@host",
			       endpoint);
	if (!is_unix && (!rest[3] || rest[3] == ':' || rest[3] == '/'))
		return err_set(e, CODE_ENDPOINT,
			       "the Docker daemon's address '%s' names no host",
			       endpoint);
	return 0;
}

int engine_where_of(const char *endpoint, const char *tls_dir, const char *base_dir,
		    struct engine_where *out, struct err *e)
{
	char *dir = tls_dir ? path_join(base_dir ? base_dir : "", tls_dir) : NULL;
	int rc = check_scheme(endpoint, e);

	*out = (struct engine_where){0};
	if (rc == 0 && dir)
		rc = check_tls(endpoint, dir, e);
	if (rc == 0 && (rc = address_parse(endpoint, dir, out, e)) < 0)
		e->kind = ERR_USAGE;
	out->is_named = true;
	free(dir);
	return rc;
}

/* ---- which engine ---- */

static int where_host(const char *host, struct engine_where *out, struct err *e)
{
	const char *cert_path = docker_environment("DOCKER_CERT_PATH");
	bool verifies = *docker_environment("DOCKER_TLS_VERIFY");
	char *dir = NULL;
	int rc;

	if (verifies || *docker_environment("DOCKER_TLS"))
		dir = *cert_path ? xstrdup(cert_path) : docker_config_dir();
	rc = address_parse(host, dir, out, e);
	if (rc == 0)
		out->skip_verify = dir && !verifies;
	free(dir);
	return rc;
}

/*
 * Contexts lie in contexts/meta/<hash of the name>/meta.json, their TLS files in
 * contexts/tls/<same hash>/docker. Looking through them all saves us the hash.
 */
static int try_context(const char *config, const char *hash, const char *name,
		       struct engine_where *out, struct err *e)
{
	char *dir = xasprintf("%s/contexts/meta/%s", config, hash);
	char *tls = xasprintf("%s/contexts/tls/%s/docker", config, hash);
	json_t *meta = docker_config_read(dir, "meta.json");
	const json_t *end = js_at(js_at(meta, "Endpoints"), "docker");
	bool is_it = meta && strcmp(js_text(meta, "Name"), name) == 0;
	bool skips = js_bool(end, "SkipTLSVerify"); /* which stands for TLS */
	int rc = 1;                                 /* not this one */

	if (is_it) {
		rc = address_parse(js_text(end, "Host"),
				   skips || file_exists(tls) ? tls : NULL, out, e);
		if (rc == 0)
			out->skip_verify = skips;
	}
	json_decref(meta);
	free(dir);
	free(tls);
	return rc;
}

static int search_contexts(const char *config, const char *name, struct engine_where *out,
			   struct err *e)
{
	char *path = path_join(config, "contexts/meta");
	DIR *dir = opendir(path);
	const struct dirent *entry;
	int rc = 1;

	// NOLINTNEXTLINE(concurrency-mt-unsafe): a directory stream of our own
	while (rc > 0 && dir && (entry = readdir(dir)))
		if (entry->d_name[0] != '.')
			rc = try_context(config, entry->d_name, name, out, e);
	if (dir)
		(void)closedir(dir); /* only read */
	free(path);
	return rc;
}

int engine_where_context(const char *name, struct engine_where *out, struct err *e)
{
	char *config;
	int rc;

	if (strcmp(name, "default") == 0)
		return where_host("unix://" DEFAULT_PATH, out, e);
	config = docker_config_dir();
	rc = search_contexts(config, name, out, e);
	if (rc > 0)
		rc = err_set(
			e, CODE_ENGINE_ADDRESS,
			"there is no Docker context '%s' in '%s': see 'docker context "
			"ls'",
			name, config);
	free(config);
	return rc;
}

int engine_where_find(const char *host, struct engine_where *out, struct err *e)
{
	const char *context = docker_environment("DOCKER_CONTEXT");
	char *config;
	json_t *settings;
	int rc;

	if (!host)
		host = docker_environment("DOCKER_HOST");
	if (*host)
		return where_host(host, out, e);
	config = docker_config_dir();
	settings = docker_config_read(config, "config.json");
	if (!*context)
		context = js_text(settings, "currentContext");
	rc = engine_where_context(*context ? context : "default", out, e);
	json_decref(settings);
	free(config);
	return rc;
}

void engine_where_copy(struct engine_where *to, const struct engine_where *from)
{
	*to = (struct engine_where){.url = xstrdup_or_null(from->url),
				    .socket_path = xstrdup_or_null(from->socket_path),
				    .base = xstrdup_or_null(from->base),
				    .ca_file = xstrdup_or_null(from->ca_file),
				    .cert_file = xstrdup_or_null(from->cert_file),
				    .key_file = xstrdup_or_null(from->key_file),
				    .ssh_user = xstrdup_or_null(from->ssh_user),
				    .ssh_host = xstrdup_or_null(from->ssh_host),
				    .ssh_port = xstrdup_or_null(from->ssh_port),
				    .ssh_socket = xstrdup_or_null(from->ssh_socket),
				    .is_named = from->is_named,
				    .skip_verify = from->skip_verify};
}

void engine_where_release(struct engine_where *w)
{
	FREE_TEXTS(w->url, w->socket_path, w->base, w->ca_file, w->cert_file, w->key_file,
		   w->ssh_user, w->ssh_host, w->ssh_port, w->ssh_socket);
	*w = (struct engine_where){0};
}
