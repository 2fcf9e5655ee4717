#include "runner/analyse/findings/reason.h"

#include "model/kafka/kafka_error.h"
#include "model/kafka/operation.h"

static const struct {
	const char *name[LANG_COUNT], *meaning[LANG_COUNT];
} reasons[] = {
#define REASON_ROW(id, name, name_ru, meaning, meaning_ru) \
	[REASON_##id] = {{name, name_ru}, {meaning, meaning_ru}},
	REASONS(REASON_ROW)
#undef REASON_ROW
};
static_assert(ARRAY_LEN(reasons) == REASON_COUNT, "one row each");

const char *reason_name_in(enum reason r, enum lang lang)
{
	return reasons[r].name[lang];
}

const char *reason_meaning_in(enum reason r, enum lang lang)
{
	return reasons[r].meaning[lang];
}

const char *reason_name(enum reason r)
{
	return reason_name_in(r, LANG_EN);
}

const char *reason_key(enum reason r)
{
	return r == REASON_CLIENT_ARTEFACT ? "client artefact" : reason_name(r);
}

const char *reason_meaning(enum reason r)
{
	return reason_meaning_in(r, LANG_EN);
}

static const struct {
	int code;
	enum reason reason;
} reasons_of_errors[] = {
	{-190, REASON_STALE_METADATA},       /* _UNKNOWN_PARTITION */
	{-183, REASON_BELOW_MIN_ISR},        /* _ISR_INSUFF */
	{-180, REASON_COORDINATOR_GONE},     /* _WAIT_COORD */
	{-167, REASON_STALE_METADATA},       /* _OUTDATED */
	{3, REASON_STALE_METADATA},          /* UNKNOWN_TOPIC_OR_PARTITION */
	{5, REASON_NO_LEADER},               /* LEADER_NOT_AVAILABLE */
	{6, REASON_STALE_METADATA},          /* NOT_LEADER_OR_FOLLOWER */
	{14, REASON_COORDINATOR_GONE},       /* COORDINATOR_LOAD_IN_PROGRESS */
	{15, REASON_COORDINATOR_GONE},       /* COORDINATOR_NOT_AVAILABLE */
	{16, REASON_COORDINATOR_GONE},       /* NOT_COORDINATOR */
	{19, REASON_BELOW_MIN_ISR},          /* NOT_ENOUGH_REPLICAS */
	{20, REASON_BELOW_MIN_ISR},          /* NOT_ENOUGH_REPLICAS_AFTER_APPEND */
	{41, REASON_CONTROLLER_NOT_REACHED}, /* NOT_CONTROLLER */
	{74, REASON_STALE_METADATA},         /* FENCED_LEADER_EPOCH */
	{75, REASON_STALE_METADATA},         /* UNKNOWN_LEADER_EPOCH */
	{10, REASON_REFUSED},                /* MESSAGE_TOO_LARGE */
	{18, REASON_REFUSED},                /* RECORD_LIST_TOO_LARGE */
	{29, REASON_REFUSED},                /* TOPIC_AUTHORIZATION_FAILED */
	{30, REASON_REFUSED},                /* GROUP_AUTHORIZATION_FAILED */
	{31, REASON_REFUSED},                /* CLUSTER_AUTHORIZATION_FAILED */
	{32, REASON_REFUSED},                /* INVALID_TIMESTAMP */
	{44, REASON_REFUSED},                /* POLICY_VIOLATION */
	{53, REASON_REFUSED},                /* TRANSACTIONAL_ID_AUTHORIZATION_FAILED */
	{87, REASON_REFUSED},                /* INVALID_RECORD */
	{-144, REASON_FENCED},               /* _FENCED */
	{47, REASON_FENCED},                 /* INVALID_PRODUCER_EPOCH */
	{90, REASON_FENCED},                 /* PRODUCER_FENCED */
};

enum reason reason_of_error(int code)
{
	for (size_t i = 0; i < ARRAY_LEN(reasons_of_errors); i++)
		if (reasons_of_errors[i].code == code)
			return reasons_of_errors[i].reason;
	if (code >= ERROR_HTTP_STATUSES)
		return REASON_APPLICATION;
	return code && kafka_error_find(code)->class == ERROR_CLASS_CLIENT
		       ? REASON_CLIENT_ARTEFACT
		       : REASON_UNKNOWN;
}
