#include "docker/registry_login.h"

#include "base/base64.h"
#include "base/child.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "docker/call.h"

/* Under this name logins to Docker Hub are kept, for reasons of history. */
#define HUB_KEY "https://index.docker.io/v1/"

enum {
	ANSWER_MAX = 64 * 1024,
	PROGRAM_SECONDS = 60, /* a keychain may ask its user */
};

char *registry_of_image(const char *ref)
{
	size_t n = strcspn(ref, "/");
	char *first = xstrndup(ref, n);

	/* "a/b" is Docker Hub's; a host has a dot or a port, or is localhost. */
	if (ref[n] && (strpbrk(first, ".:") || strcmp(first, "localhost") == 0) &&
	    strcmp(first, "index.docker.io") != 0)
		return first;
	free(first);
	return xstrdup("docker.io");
}

/* ---- a credential program ---- */

struct credential_query {
	struct strbuf answer;
	login_off_fn *is_off;
	void *arg;
};

static bool credential_query_must_end(void *arg)
{
	const struct credential_query *q = arg;

	return q->answer.len > ANSWER_MAX || (q->is_off && q->is_off(q->arg));
}

/* The server's name is its input. */
static struct child_result credential_program_run(const char *name, const char *server,
						  struct credential_query *q)
{
	char *file = xasprintf("docker-credential-%s", name);
	char *argv[] = {file, (char[]){"get"}, NULL};
	struct child_result r = {.ending = CHILD_NOT_STARTED};
	struct strbuf input = STRBUF_INIT;

	strbuf_addstr(&input, server);
	if (!strchr(name, '/'))
		r = child_run(&(struct child_job){
			.argv = argv,
			.input = &input,
			.out = {.text = &q->answer, .most = ANSWER_MAX + 1},
			.timeout_ns = PROGRAM_SECONDS * NS_PER_S,
			.is_cancelled = credential_query_must_end,
			.arg = q});
	strbuf_release(&input);
	free(file);
	return r;
}

static void credential_program_warn(const char *name, const char *server, const char *why)
{
	log_warn(
		"docker",
		"no credentials for %s from docker-credential-%s, continuing without it: %s",
		server, name, why);
}

/* Such a program prints its error instead of the JSON. Output with JSON in it may hold the secret, and is not shown. */
static void credential_program_failed(const char *name, const char *server, int exit_code,
				      const char *output)
{
	char *line, *why;

	if (strstr(output, "credentials not found"))
		return;
	line = xstrndup(output, strchr(output, '{') ? 0 : strcspn(output, "\r\n\033"));
	why = xasprintf("exit code %d%s%.200s; 'docker login' renews credentials",
			exit_code, *line ? ", " : "", line);
	credential_program_warn(name, server, why);
	FREE_TEXTS(line, why);
}

/* {"ServerURL": ..., "Username": ..., "Secret": ...}; NULL: it has none, or is not there. */
static json_t *read_program(const char *name, const char *server, login_off_fn *is_off,
			    void *arg)
{
	struct credential_query q = {.is_off = is_off, .arg = arg};
	struct child_result r = credential_program_run(name, server, &q);
	bool is_too_long = q.answer.len > ANSWER_MAX;
	bool has_answered = r.ending == CHILD_EXITED && !is_too_long;
	struct err ignored = {0};
	json_t *o = has_answered && r.exit_code == 0
			    ? js_parse(strbuf_text(&q.answer), q.answer.len, &ignored)
			    : NULL;

	if (r.ending == CHILD_NOT_STARTED)
		credential_program_warn(
			name, server,
			"it cannot be started; install it, or remove it from Docker's config.json");
	else if (has_answered && r.exit_code != 0)
		credential_program_failed(name, server, r.exit_code,
					  strbuf_text(&q.answer));
	else if (!o && (r.ending != CHILD_CANCELLED || is_too_long))
		credential_program_warn(name, server,
					"it gave no valid response; try 'docker login'");
	strbuf_release(&q.answer);
	return o;
}

/* ---- a login ---- */

static void registry_login_put(json_t *o, const char *key, const char *value)
{
	if (*value)
		json_object_set_new(o, key, json_string(value));
}

/* `user` "<token>": the secret is a token that stands for the user. */
static json_t *login_of(const char *user, const char *secret, const char *server)
{
	json_t *o = json_object();
	bool is_token = strcmp(user, "<token>") == 0;

	secret_add(secret, NULL);
	registry_login_put(o, "username", is_token ? "" : user);
	registry_login_put(o, is_token ? "identitytoken" : "password", secret);
	registry_login_put(o, "serveraddress", server);
	return o;
}

static json_t *login_of_program(const char *name, const char *server,
				login_off_fn *is_off, void *arg)
{
	json_t *o = read_program(name, server, is_off, arg), *login = NULL;

	if (*js_text(o, "Secret"))
		login = login_of(js_text(o, "Username"), js_text(o, "Secret"), server);
	json_decref(o);
	return login;
}

/* "https://registry.example/v1/" is the login of registry.example. */
static bool is_of_host(const char *key, const char *host)
{
	const char *scheme = strstr(key, "://");
	size_t n = strlen(host);

	key = scheme ? scheme + 3 : key;
	return strncmp(key, host, n) == 0 && (key[n] == '\0' || key[n] == '/');
}

static const json_t *find_auth(json_t *auths, const char *server)
{
	const json_t *exact = js_at(auths, server);
	const char *key;
	json_t *value;

	if (exact || strcmp(server, HUB_KEY) == 0)
		return exact;
	json_object_foreach (auths, key, value) {
		if (is_of_host(key, server))
			return value;
	}
	return NULL;
}

/* "auth" is "user:password" in base64, and beats both apart. */
static json_t *login_of_file(json_t *auths, const char *server)
{
	const json_t *auth = find_auth(auths, server);
	struct strbuf both = STRBUF_INIT;
	const char *user = js_text(auth, "username");
	const char *password = js_text(auth, "password");
	json_t *login = NULL;
	char *colon;

	(void)base64_read(js_text(auth, "auth"), &both);
	colon = both.len ? strchr(both.buf, ':') : NULL;
	if (colon) {
		*colon = '\0';
		user = both.buf;
		password = colon + 1;
	}
	if (*password || *js_text(auth, "identitytoken") ||
	    *js_text(auth, "registrytoken")) {
		login = login_of(user, password, server);
		registry_login_put(login, "identitytoken",
				   js_text(auth, "identitytoken"));
		registry_login_put(login, "registrytoken",
				   js_text(auth, "registrytoken"));
	}
	strbuf_release(&both);
	return login;
}

static json_t *login_of_environment(const char *server)
{
	const char *text = docker_environment("DOCKER_AUTH_CONFIG");
	json_t *config = json_loads(text, 0, NULL);
	json_t *auths = json_object_get(config, "auths"),
	       *login = login_of_file(auths, server);

	if (*text && !json_is_object(auths))
		log_warn(
			"docker",
			"continuing without DOCKER_AUTH_CONFIG: it must be JSON with 'auths', as in Docker's config.json");
	json_decref(config);
	return login;
}

static json_t *registry_login_find(json_t *config, const char *server,
				   login_off_fn *is_off, void *arg)
{
	const char *program = js_text(js_at(config, "credHelpers"), server);
	json_t *login = login_of_environment(server);

	if (login)
		return login;
	if (!*program)
		program = js_text(config, "credsStore");
	login = *program ? login_of_program(program, server, is_off, arg) : NULL;
	return login ? login : login_of_file(json_object_get(config, "auths"), server);
}

char *registry_login_header(const char *ref, login_off_fn *is_off, void *arg)
{
	char *host = registry_of_image(ref), *text;
	const char *server = strcmp(host, "docker.io") == 0 ? HUB_KEY : host;
	char *dir = docker_config_dir();
	json_t *config = docker_config_read(dir, "config.json");
	json_t *login = registry_login_find(config, server, is_off, arg);
	struct strbuf out = STRBUF_INIT;

	if (login) {
		text = json_dumps(login, JSON_COMPACT);
		strbuf_addstr(&out, "X-Registry-Auth: ");
		base64url_add(&out, text, strlen(text));
		free(text);
	}
	json_decref(login);
	json_decref(config);
	free(dir);
	free(host);
	return login ? strbuf_detach(&out) : NULL;
}
