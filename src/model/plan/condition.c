#include "model/plan/condition.h"

#include "base/str.h"

static const struct {
	const char *key;
	enum condition_source source;
} condition_rows[] = {
#define CONDITION_ROW(id, source, key, ...) {key, TOLD_BY_##source},
	CONDITIONS(CONDITION_ROW)};

enum condition condition_named(const char *key)
{
	for (enum condition c = 0; c < CONDITION_NONE; c++)
		if (str_is(key, condition_rows[c].key))
			return c;
	return CONDITION_NONE;
}

const char *condition_key(enum condition c)
{
	return condition_rows[c].key;
}

bool condition_is_told_by(const char *key, enum condition_source source)
{
	enum condition c = condition_named(key);

	return c != CONDITION_NONE && condition_rows[c].source == source;
}

int64_t condition_look_ns(const char *key)
{
	bool needs_request = condition_is_told_by(key, TOLD_BY_CONTROLLER);

	return (needs_request ? 200 : 50) * NS_PER_MS;
}

bool condition_needs_all_nodes(const char *kind, const char *want)
{
	return condition_named(kind) == CONDITION_NODES ||
	       (condition_named(kind) == CONDITION_ISR && str_is(want, "full"));
}
