#include "fake_access.h"

#include <stdlib.h>
#include <string.h>

static void put_min_isr(struct strbuf *b)
{
	wire_put_str(b, "min.insync.replicas");
	wire_put_str(b, "2");
	wire_put_bool(b, false);
	wire_put_i8(b, 4); /* from the broker's file */
	wire_put_bool(b, false);
	wire_put_count(b, 0);
	wire_put_i8(b, 0);
	wire_put_str(b, NULL);
	wire_put_no_tags(b);
}

void fake_put_configs(struct strbuf *b, const struct fake_words *w, struct wire_reader *r)
{
	size_t n = wire_get_count(r, 2);

	wire_put_i32(b, 0);
	wire_put_count(b, n);
	for (size_t i = 0; i < n; i++) {
		int8_t type = wire_get_i8(r);
		char *name = wire_get_str(r);

		for (size_t keys = wire_get_count(r, 1); keys > 0; keys--)
			wire_skip_bytes(r);
		wire_skip_tags(r);
		wire_put_i16(b, w->access.configs_error);
		wire_put_str(b, NULL);
		wire_put_i8(b, type);
		wire_put_str(b, name);
		wire_put_count(b, 1);
		put_min_isr(b);
		wire_put_no_tags(b);
		free(name);
	}
	wire_put_no_tags(b);
}

void fake_put_acls(struct strbuf *b, const struct fake_words *w)
{
	wire_put_i32(b, 0);
	wire_put_i16(b, (int16_t)(w->access.has_authorizer ? w->access.cluster_error
							   : KERR_SECURITY_DISABLED));
	wire_put_str(b, NULL);
	wire_put_count(b, 0);
	wire_put_no_tags(b);
}

void fake_put_log_dirs(struct strbuf *b, const struct fake_words *w)
{
	wire_put_i32(b, 0);
	wire_put_i16(b, w->access.cluster_error);
	wire_put_count(b, 1);
	wire_put_i16(b, 0);
	wire_put_str(b, "/data");
	wire_put_count(b, 1);
	wire_put_str(b, w->access.unlisted ? w->access.unlisted : w->partition[0].topic);
	wire_put_count(b, 0);
	wire_put_no_tags(b);
	wire_put_i64(b, -1);
	wire_put_i64(b, -1);
	wire_put_no_tags(b);
	wire_put_no_tags(b);
}

void fake_put_topic_access(struct strbuf *b, const struct fake_words *w,
			   struct wire_reader *r)
{
	char *name;

	(void)wire_get_count(r, 2);
	(void)wire_get_uuid(r);
	name = wire_get_str(r);
	wire_put_i32(b, 0);
	wire_put_count(b, 0);
	wire_put_str(b, "cluster");
	wire_put_i32(b, 1);
	wire_put_count(b, 1);
	wire_put_i16(b, w->access.denied && strcmp(name, w->access.denied) == 0
				? KERR_TOPIC_AUTHORIZATION_FAILED
				: KERR_UNKNOWN_TOPIC_OR_PARTITION);
	wire_put_str(b, name);
	wire_put_uuid(b, (struct wire_uuid){{0}});
	wire_put_bool(b, false);
	wire_put_count(b, 0);
	wire_put_i32(b, 0);
	wire_put_no_tags(b);
	wire_put_no_tags(b);
	free(name);
}
