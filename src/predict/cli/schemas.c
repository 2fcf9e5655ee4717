/* schemas.c - the rows of `kchaos schema` for what the commands of this folder print. */
#include "base/base.h"
#include "cli/help/schema.h"
#include "predict/report/check_json.h"
#include "predict/report/forecast_json.h"
#include "predict/report/sweep_json.h"
#include "predict/report/what_if_json.h"

static const struct schema_row predict_schemas[] = {
	{"plan", "What `kchaos plan SCENARIO --json` prints", .table = &forecast_table},
	{"plan-run", "What `kchaos plan RUN --json` prints",
	 .table = &forecast_check_table},
	{"sweep", "What `kchaos sweep --json` prints", .table = &sweep_table_json},
	{"what-if", "What `kchaos what-if --json` prints", .table = &what_if_table},
};

BEFORE_MAIN(register_predict_schemas)
{
	for (size_t i = 0; i < ARRAY_LEN(predict_schemas); i++)
		schema_row_insert(predict_schemas[i], "validate");
}
