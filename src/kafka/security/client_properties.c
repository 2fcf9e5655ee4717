#include "kafka/security/client_property.h"

#include "base/file.h"
#include "base/secret.h"
#include "base/str.h"
#include "kafka/security/keystore.h"

#include <dirent.h>
#include <fnmatch.h>

/* ---- finding properties ------------------------------------------------------------------ */

bool property_is_for_listener(const char *key, const char *name)
{
	size_t key_len = strlen(key), len = strlen(name);

	return str_starts(key, "listener.name.") && key_len > len &&
	       key[key_len - len - 1] == '.' && strcmp(key + key_len - len, name) == 0;
}

const struct text_pair *property_find(const struct property_reader *r, const char *name)
{
	const struct pair_list *l = r->properties;

	for (size_t i = 0; i < l->len; i++)
		if (strcmp(l->items[i].key, name) == 0)
			return &l->items[i];
	for (size_t i = 0; i < l->len; i++)
		if (property_is_for_listener(l->items[i].key, name))
			return &l->items[i];
	return NULL;
}

const char *property_value(const struct property_reader *r, const char *name)
{
	const struct text_pair *p = property_find(r, name);

	return p && p->value[0] ? p->value : NULL;
}

const char *property_first(const struct property_reader *r, const char *const *names)
{
	const char *value = NULL;

	for (; *names && !value; names++)
		value = property_value(r, *names);
	return value;
}

bool property_is_of_broker(const struct property_reader *r)
{
	return property_find(r, "listeners") || property_find(r, "process.roles") ||
	       property_find(r, "advertised.listeners");
}

/* A broker's config providers read inside its container. A client's have been asked by now. */
static int refuse_providers(const struct property_reader *r, struct err *e)
{
	const struct pair_list *l = r->properties;

	if (!property_is_of_broker(r) || !property_find(r, "config.providers"))
		return 0; /* it is part of the text then, of a password for example */
	for (size_t i = 0; i < l->len; i++) {
		const char *key = l->items[i].key;

		if ((str_starts(key, "ssl.") || str_starts(key, "sasl.")) &&
		    strstr(l->items[i].value, "${"))
			return err_set(
				e, CODE_CLIENT_SECURITY,
				"%s refers to a config provider of the node, which kchaos does not ask: name a client configuration with --client-config FILE",
				key);
	}
	return 0;
}

/* ---- protocol ---------------------------------------------------------------------------- */

static int property_read_protocol(struct property_reader *r, struct err *e)
{
	const char *name = property_value(r, "security.protocol");

	if (!name)
		return 0;
	r->has_protocol = true;
	return security_protocol_read(name, &r->protocol, e);
}

/* ---- all of it --------------------------------------------------------------------------- */

static int property_read_all(struct property_reader r, struct client_security *out,
			     enum security_protocol *out_protocol, struct err *e)
{
	struct client_security s = {0};

	r.out = &s;
	r.protocol = SECURITY_PLAINTEXT;
	if (refuse_providers(&r, e) < 0 || property_read_protocol(&r, e) < 0 ||
	    client_login_read(&r, e) < 0 || client_certificates_read(&r, e) < 0) {
		client_security_release(&s);
		return -1;
	}
	if (s.password)
		secret_add_setting("password", s.password);
	*out = s;
	*out_protocol = r.protocol;
	return 0;
}

int client_security_read(const struct pair_list *properties, client_file_fn *read_file,
			 void *arg, struct client_security *out,
			 enum security_protocol *out_protocol, struct err *e)
{
	struct property_reader r = {
		.properties = properties, .read_file = read_file, .arg = arg};

	return property_read_all(r, out, out_protocol, e);
}

/* ---- the user's configuration ------------------------------------------------------------- */

/* OpenSSL trusts those files of a folder that are named by a hash. */
static int is_hashed_certificate(const struct dirent *entry)
{
	return strspn(entry->d_name, "0123456789abcdef") == 8 &&
	       fnmatch(".[0-9]*", entry->d_name + 8, 0) == 0;
}

static int read_certificate_folder(const char *folder, struct strbuf *out, struct err *e)
{
	struct dirent **entries = NULL;
	int n = scandir(folder, &entries, is_hashed_certificate, NULL), rc = 0;

	if (n < 0)
		return err_set_errno(e, CODE_KEYSTORE, "cannot read '%s'", folder);
	for (int i = 0; i < n; i++) {
		char *path = path_join(folder, entries[i]->d_name);

		if (rc == 0 && out->len <= KEYSTORE_MAX_BYTES && path_is_file(path))
			rc = file_read(path, KEYSTORE_MAX_BYTES, out, e);
		free(path);
		free(entries[i]);
	}
	free(entries);
	if (rc == 0 && out->len == 0)
		return err_set(
			e, CODE_KEYSTORE,
			"'%s' is a folder without hashed certificates: name a file, or run 'openssl rehash' on it",
			folder);
	return rc;
}

int client_read_user_file(void *arg, const char *path, struct strbuf *out, struct err *e)
{
	const struct client_config *client = arg;
	char *here = path_join(client->dir, path);
	int rc = path_is_dir(here) ? read_certificate_folder(here, out, e)
				   : file_read(here, KEYSTORE_MAX_BYTES, out, e);

	free(here);
	return rc;
}

int client_security_of_config(const struct client_config *client,
			      enum security_protocol protocol,
			      struct client_security *out, struct err *e)
{
	struct client_config copy;
	struct property_reader r = {.properties = &copy.properties,
				    .read_file = client_read_user_file,
				    .arg = &copy,
				    .oauth_message = client->oauth_message};
	enum security_protocol same;
	int rc;

	client_config_copy(&copy, client);
	pair_list_set(&copy.properties, "security.protocol",
		      security_protocol_name(protocol));
	rc = property_read_all(r, out, &same, e);
	client_config_release(&copy);
	return rc < 0 ? err_wrap(e, "client configuration") : 0;
}
