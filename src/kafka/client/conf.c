#include "kafka/client/conf.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/str.h"
#include "kafka/client/client.h"
#include "kafka/security/certificates.h"

#include <assert.h>
#include <math.h>
#include <netdb.h>
#include <pthread.h>

/* Properties that belong to the scenario's own keys, or would blind the instrument. */
static const struct reserved {
	const char *property;
	const char *instead;
} reserved[] = {
	{"bootstrap.servers", "use the workload's own key 'bootstrap'"},
	{"metadata.broker.list", "use the workload's own key 'bootstrap'"},
	{"acks", "use the workload's own key 'acks'"},
	{"request.required.acks", "use the workload's own key 'acks'"},
	{"enable.idempotence", "use the workload's own key 'idempotent'"},
	{"group.id", "use the workload's own key 'group'"},
	{"delivery.report.only.error", "every record's outcome is written down"},
};

static int refuse_reserved(const char *name, struct err *e)
{
	for (size_t i = 0; i < ARRAY_LEN(reserved); i++)
		if (strcmp(reserved[i].property, name) == 0)
			return err_set(e, CODE_CLIENT_PROPERTY,
				       "'%s' cannot be set here: %s", name,
				       reserved[i].instead);
	return 0;
}

/* Names people use that librdkafka lists under another one. */
static const struct {
	const char *alias, *name;
} aliases[] = {
	{"linger.ms", "queue.buffering.max.ms"},
	{"retries", "message.send.max.retries"},
	{"compression.type", "compression.codec"},
	{"max.in.flight", "max.in.flight.requests.per.connection"},
	{"delivery.timeout.ms", "message.timeout.ms"},
	{"sasl.mechanism", "sasl.mechanisms"},
	{"max.partition.fetch.bytes", "fetch.message.max.bytes"},
};

const char *client_property_name(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(aliases); i++)
		if (strcmp(aliases[i].alias, name) == 0)
			return aliases[i].name;
	return name;
}

/* The dump is name, value, name, value: a table whose rows start with the name. */
static const char *nearest_in(const char **dump, size_t n, const char *name)
{
	return str_nearest(name, dump, n / 2, 2 * sizeof(*dump));
}

static int unknown_property(rd_kafka_conf_t *conf, const char *name, struct err *e)
{
	rd_kafka_topic_conf_t *tconf = rd_kafka_topic_conf_new();
	size_t n, tn;
	const char **dump = rd_kafka_conf_dump(conf, &n);
	const char **tdump = rd_kafka_topic_conf_dump(tconf, &tn);
	const char *near = str_nearest(name, aliases, ARRAY_LEN(aliases),
				       sizeof(*aliases));

	if (!near)
		near = nearest_in(dump, n, name);
	if (!near)
		near = nearest_in(tdump, tn, name);
	if (near)
		err_set(e, CODE_CLIENT_PROPERTY,
			"librdkafka %s has no property '%s' (did you mean '%s'?)",
			client_version(), name, near);
	else
		err_set(e, CODE_CLIENT_PROPERTY, "librdkafka %s has no property '%s'",
			client_version(), name);
	rd_kafka_conf_dump_free(tdump, tn);
	rd_kafka_conf_dump_free(dump, n);
	rd_kafka_topic_conf_destroy(tconf);
	return -1;
}

/*
 * librdkafka reads a number as far as it goes and drops the rest: "5x" is 5, "1e4" is 1, "010" is 8. What it made of the
 * text is compared with the text.
 */
static int refuse_misread_number(const rd_kafka_conf_t *conf, const struct param *p,
				 struct err *e)
{
	char taken[64], *end;
	size_t size = sizeof(taken);
	double number, meant;

	if (rd_kafka_conf_get(conf, p->name, taken, &size) != RD_KAFKA_CONF_OK ||
	    size > sizeof(taken) || strcmp(taken, p->text) == 0)
		return 0;
	number = strtod(taken, &end);
	if (end == taken || *end)
		return 0; /* a word, such as "true" for 1 */
	meant = strtod(p->text, &end);
	if (end != p->text && !*end && fabs(meant - number) <= fabs(number) * 1e-5)
		return 0; /* "0.50": the client shows six digits */
	return err_set(e, CODE_CLIENT_PROPERTY,
		       "'%s' must be a plain number, not '%s', of which the client would "
		       "take %s",
		       p->name, p->text, taken);
}

static int set_user(rd_kafka_conf_t *conf, const struct param *p, struct err *e)
{
	char why[256];

	if (refuse_reserved(p->name, e) < 0)
		return -1;
	switch (rd_kafka_conf_set(conf, p->name, p->text, why, sizeof(why))) {
	case RD_KAFKA_CONF_OK: return refuse_misread_number(conf, p, e);
	case RD_KAFKA_CONF_UNKNOWN: return unknown_property(conf, p->name, e);
	case RD_KAFKA_CONF_INVALID: break;
	}
	why[strcspn(why, "\n")] = '\0';
	return err_set(e, CODE_CLIENT_PROPERTY, "cannot set '%s' to '%s': %s", p->name,
		       p->text, why);
}

void client_conf_set(rd_kafka_conf_t *conf, const char *name, const char *value)
{
	char why[256];
	rd_kafka_conf_res_t res = rd_kafka_conf_set(conf, name, value, why, sizeof(why));

	assert(res == RD_KAFKA_CONF_OK);
	(void)res;
}

/* Runs on librdkafka's threads. */
static void client_on_log(const rd_kafka_t *rk, UNUSED int level, const char *fac,
			  const char *text)
{
	log_debug("rdkafka", "%s %s: %s", rd_kafka_name(rk), fac, text);
}

/* A version of librdkafka that does not know one of the properties does without it. */
static void set_defaults(rd_kafka_conf_t *conf, enum client_purpose kind)
{
	size_t n;
	const struct client_default *rows = client_defaults(&n);

	for (size_t i = 0; i < n; i++)
		if (rows[i].kinds & kind)
			(void)rd_kafka_conf_set(conf, rows[i].property, rows[i].value,
						NULL, 0);
}

static pthread_mutex_t cluster_lock = PTHREAD_MUTEX_INITIALIZER; /* of all handles */

void client_handle_forget_cluster(struct client_handle *self)
{
	(void)pthread_mutex_lock(&cluster_lock);
	self->cluster = NULL;
	(void)pthread_mutex_unlock(&cluster_lock);
}

bool client_handle_trusts(const struct client_handle *self, const void *der, size_t len)
{
	char *trusted;
	bool found;

	(void)pthread_mutex_lock(&cluster_lock);
	trusted = self->cluster ? xstrdup_or_null(self->cluster->security.ca_pem) : NULL;
	(void)pthread_mutex_unlock(&cluster_lock);
	found = trusted && certificates_contain(trusted, der, len);
	free(trusted);
	return found;
}

/* Where `host`:`port` is reached from here; NULL: as it is written. False: there is no cluster any more. */
static bool client_find_address(const struct client_handle *self, const char *host,
				const char *port, char **out_host, int *out_port)
{
	const struct address *at = NULL;
	int64_t number;
	bool has_cluster;

	*out_host = NULL;
	(void)pthread_mutex_lock(&cluster_lock);
	has_cluster = self->cluster != NULL;
	if (has_cluster && host && port && str_to_int(port, &number))
		at = topology_advertised_at(self->cluster, host, (int)number);
	if (at) {
		*out_host = xstrdup(at->host);
		*out_port = at->port;
	}
	(void)pthread_mutex_unlock(&cluster_lock);
	return has_cluster;
}

/*
 * Brokers advertise names that only their containers know, or "localhost", which may be ::1 where
 * nothing listens. The topology knows where each advertised address is reached from here. Runs on
 * librdkafka's threads.
 */
static int client_resolve(const char *host, const char *port,
			  const struct addrinfo *hints, struct addrinfo **list,
			  void *opaque)
{
	char *reached_host, port_text[8];
	int reached_port = 0, rc;

	if (!host && !port) {
		freeaddrinfo(*list);
		return 0;
	}
	if (!client_find_address(opaque, host, port, &reached_host, &reached_port))
		return EAI_FAIL;
	if (!reached_host)
		return getaddrinfo(host, port, hints, list);
	(void)snprintf(port_text, sizeof(port_text), "%d", reached_port);
	rc = getaddrinfo(reached_host, port_text, hints, list);
	free(reached_host);
	return rc;
}

static int set_cluster(rd_kafka_conf_t *conf, struct client_handle *self, struct err *e)
{
	enum security_protocol protocol;
	char *bootstrap;

	rd_kafka_conf_set_opaque(conf, self);
	if (!self->cluster)
		return 0;
	bootstrap = topology_advertised_bootstrap(self->cluster, self->bootstrap);
	client_conf_set(conf, "bootstrap.servers", bootstrap);
	rd_kafka_conf_set_resolve_cb(conf, client_resolve);
	free(bootstrap);
	protocol = topology_protocol(self->cluster);
	return protocol == SECURITY_PLAINTEXT
		       ? 0
		       : client_conf_secure(conf, protocol, &self->cluster->security, e);
}

rd_kafka_conf_t *client_conf_new(enum client_purpose kind, struct client_handle *self,
				 const struct params *user, struct err *e)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();
	int rc;

	rd_kafka_conf_set_log_cb(conf, client_on_log);
	set_defaults(conf, kind);
	rc = set_cluster(conf, self, e);
	for (size_t i = 0; rc == 0 && user && i < user->len; i++)
		rc = set_user(conf, &user->item[i], e);
	if (rc == 0)
		return conf;
	rd_kafka_conf_destroy(conf);
	return NULL;
}

rd_kafka_t *client_new(rd_kafka_type_t type, rd_kafka_conf_t *conf, struct err *e)
{
	char why[256];
	rd_kafka_t *rk = rd_kafka_new(type, conf, why, sizeof(why));

	if (!rk) {
		rd_kafka_conf_destroy(conf); /* still ours when it fails */
		err_set(e, CODE_CLIENT_PROPERTY,
			"librdkafka refuses this configuration: %s", why);
	} else {
		/* Tokens are also renewed for a client that does not poll. It fails without OAUTHBEARER. */
		rd_kafka_error_destroy(rd_kafka_sasl_background_callbacks_enable(rk));
	}
	return rk;
}

void *client_unconst(const void *p)
{
	union {
		const void *from;
		void *to;
	} u = {.from = p};

	return u.to;
}

const char *client_version(void)
{
	return rd_kafka_version_str();
}

const char *client_error_name(int code)
{
	return rd_kafka_err2name((rd_kafka_resp_err_t)code);
}

static_assert(CLIENT_ERR_QUEUE_FULL == (int)RD_KAFKA_RESP_ERR__QUEUE_FULL, "same code");
static_assert(CLIENT_ERR_ALL_BROKERS_DOWN == (int)RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN,
	      "same code");
static_assert(CLIENT_ERR_FATAL == (int)RD_KAFKA_RESP_ERR__FATAL, "same code");
static_assert(CLIENT_ERR_PURGE_INFLIGHT == (int)RD_KAFKA_RESP_ERR__PURGE_INFLIGHT,
	      "same code");
static_assert(CLIENT_ERR_NO_START == (int)RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET,
	      "same code");

/* ---- the end of a client ---- */

enum { PATIENCE_MS = 1000 };

struct closing {
	rd_kafka_t *rk;
	struct client_handle *self;
	bool has_ended;
	bool is_left_alone; /* its thread releases this */
	pthread_cond_t changed;
};

/* of all clients that end */
static pthread_mutex_t closing_lock = PTHREAD_MUTEX_INITIALIZER;
static size_t n_left_alone;

static void closing_free(struct closing *c)
{
	(void)pthread_cond_destroy(&c->changed);
	free(c);
}

static void *closing_main(void *arg)
{
	struct closing *c = arg;
	bool is_left_alone;

	rd_kafka_destroy_flags(c->rk, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
	(void)pthread_mutex_lock(&closing_lock);
	free(c->self);
	c->has_ended = true;
	is_left_alone = c->is_left_alone;
	n_left_alone -= is_left_alone;
	(void)pthread_cond_signal(&c->changed);
	(void)pthread_mutex_unlock(&closing_lock);
	if (is_left_alone)
		closing_free(c);
	return NULL;
}

/* Returns whether it has ended in time. */
static bool closing_wait(struct closing *c, pthread_t thread)
{
	struct clock clock;
	struct timespec until;
	bool has_ended;

	clock_start(&clock);
	until = clock_abstime(&clock, PATIENCE_MS * NS_PER_MS);
	(void)pthread_mutex_lock(&closing_lock);
	while (!c->has_ended && os_cond_wait(&c->changed, &closing_lock, &until) == 0)
		continue;
	has_ended = c->has_ended;
	if (!has_ended) {
		c->is_left_alone = true;
		n_left_alone++;
		client_handle_forget_cluster(c->self);
		(void)pthread_detach(thread);
	}
	(void)pthread_mutex_unlock(&closing_lock);
	return has_ended;
}

void client_close(rd_kafka_t *rk, struct client_handle *self)
{
	struct closing *c = xcalloc(1, sizeof(*c));
	pthread_t thread;

	*c = (struct closing){.rk = rk, .self = self};
	os_cond_init(&c->changed);
	if (pthread_create(&thread, NULL, closing_main, c) != 0) {
		rd_kafka_destroy_flags(rk, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
		free(self);
		closing_free(c);
	} else if (closing_wait(c, thread)) {
		(void)pthread_join(thread, NULL);
		closing_free(c);
	}
}

bool client_is_any_closing(void)
{
	bool is_any;

	(void)pthread_mutex_lock(&closing_lock);
	is_any = n_left_alone > 0;
	(void)pthread_mutex_unlock(&closing_lock);
	return is_any;
}
