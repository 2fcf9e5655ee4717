/*
 * fake_access.h - the responses of fake_node.h that depend on the rights of a login: DescribeConfigs
 * v4, DescribeAcls v3, DescribeLogDirs v4, and Metadata v12 for one topic.
 */
#ifndef TESTS_FAKE_ACCESS_H
#define TESTS_FAKE_ACCESS_H

#include "fake_node.h"
#include "kafka/protocol/wire.h"

void fake_put_configs(struct strbuf *b, const struct fake_words *w,
		      struct wire_reader *r);
void fake_put_acls(struct strbuf *b, const struct fake_words *w);
void fake_put_log_dirs(struct strbuf *b, const struct fake_words *w);
void fake_put_topic_access(struct strbuf *b, const struct fake_words *w,
			   struct wire_reader *r);

#endif
