/*
 * config.c - `config:` of workloads, topics and actions: properties of Kafka, passed on as they are written.
 *
 * Kafka's own numbers have no unit: the property's name tells it. librdkafka would take the 30 of "30s" for
 * milliseconds, so a number with a unit becomes one in the unit of the property before it is passed on.
 */
#include "base/mem.h"
#include "runner/scenario/build.h"

#include <ctype.h>
#include <inttypes.h>

static const struct property_unit {
	const char *ending; /* of the property's name */
	enum field_type type;
	int64_t size; /* of the property's unit, in what a field of this type counts */
} property_units[] = {
	{".ms", FIELD_DURATION, NS_PER_MS}, {".kbytes", FIELD_SIZE, 1024},
	{".bytes", FIELD_SIZE, 1},          {"batch.size", FIELD_SIZE, 1},
	{"buffer.memory", FIELD_SIZE, 1},   {"max.request.size", FIELD_SIZE, 1},
};

static const struct property_unit *property_unit_of(const char *name)
{
	size_t len = strlen(name);

	for (size_t i = 0; i < ARRAY_LEN(property_units); i++) {
		size_t n = strlen(property_units[i].ending);

		if (len >= n && strcmp(name + len - n, property_units[i].ending) == 0)
			return &property_units[i];
	}
	return NULL;
}

/* "-1", "30000", "0.5": already in the property's unit. */
static bool is_plain_number(const char *text)
{
	const char *digits = text + (*text == '-' || *text == '+');
	const char *end = digits + strspn(digits, "0123456789");

	if (end == digits)
		return false;
	if (*end == '.' && isdigit((unsigned char)end[1]))
		end += 1 + strspn(end + 1, "0123456789");
	return *end == '\0';
}

/* "0.5" for 500 us in milliseconds: linger.ms takes it, other properties refuse it. */
static char *number_in_unit(int64_t value, int64_t unit)
{
	return value % unit == 0 ? xasprintf("%" PRId64, value / unit)
				 : xasprintf("%.15g", (double)value / (double)unit);
}

static void read_unit(struct build *b, const struct yentry *e, struct params *out)
{
	const struct property_unit *unit = property_unit_of(e->key->text);
	struct field row = {.name = e->key->text};
	char *number;
	int64_t value;

	if (!unit || !ynode_is_scalar(e->value) || ynode_is_null(e->value) ||
	    is_plain_number(e->value->text))
		return;
	row.type = unit->type;
	if (!yfield_check(e->value, &row, b->diags) ||
	    !field_parse(&row, e->value->text, &value))
		return;
	number = number_in_unit(value, unit->size);
	params_set(out, row.name, number, 0);
	free(number);
}

void read_kafka_config(struct build *b, const struct ynode *map, const char *what,
		       struct params *out)
{
	scenario_read_text_map(b, map, what, out);
	if (ynode_is_map(map))
		yaml_foreach (e, map)
			read_unit(b, e, out);
}
