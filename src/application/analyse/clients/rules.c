#include "application/analyse/clients/rules.h"

const struct judge_rule *judge_rule_at(size_t index)
{
	static const struct judge_rule_table *const tables[] = {
		&client_rule_table,          &pause_rule_table,
		&poisoned_outage_rule_table, &absence_rule_table,
		&bootstrap_rule_table,       &failover_rule_table,
		&unnamed_exit_rule_table,    &exit_rule_table,
		&replaced_kafka_rule_table,  &missing_id_rule_table,
		&dual_write_rule_table,      &stage_doubt_rule_table};

	for (size_t i = 0; i < ARRAY_LEN(tables); i++)
		for (size_t k = 0; k < tables[i]->len; k++) {
			const void *row = (const char *)tables[i]->rows +
					  k * tables[i]->row_size;
			const struct judge_rule *rule = row;

			if (rule->name && index-- == 0)
				return rule;
		}
	return NULL;
}
