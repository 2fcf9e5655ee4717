/* admin_quota.c - the quotas of admin.h. */
#include "kafka/protocol/api_quotas.h"
#include "runner/admin/admin_wire.h"
#include "runner/cluster/cluster_ops.h"

int admin_quota(struct cluster *c, const char *client, const char *key,
		int64_t timeout_ns, char **out, struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct quota_view v = {0};

	if (c->admin)
		return c->admin->quota(c, client, key, timeout_ns, out, e);
	describe_quotas_request(&body, client);
	if (admin_request(c, SIDE_BROKER, &describe_quotas_response, &body, timeout_ns,
			  &v, e) < 0)
		return err_wrap(e, "cannot read '%s' of client '%s'", key, client);
	*out = quota_view_value(&v, key);
	response_release(&describe_quotas_response, &v);
	return 0;
}

int admin_set_quota(struct cluster *c, const char *client, const char *key,
		    const char *value, int64_t timeout_ns, struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct change_result result = {0};

	if (c->admin)
		return c->admin->set_quota(c, client, key, value, timeout_ns, e);
	alter_quota_request(&body, client, key, value);
	if (admin_request(c, admin_change_side(c), &alter_quota_response, &body,
			  timeout_ns, &result, e) < 0)
		return err_wrap(e, "cannot change '%s' of client '%s'", key, client);
	response_release(&alter_quota_response, &result);
	return 0;
}
