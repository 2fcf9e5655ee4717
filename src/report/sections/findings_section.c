/* findings_section.c - what follows the verdict: the findings in order of damage, each with its fix. */
#include "report/sections/section_list.h"

void section_findings(const struct report *r)
{
	report_add(r, story_next_steps(r->f, r->v), STYLE_BAD);
}
