/* phase_name.h - the name of a phase as a value of a message. */
#ifndef ANALYSE_FINDINGS_PHASE_NAME_H
#define ANALYSE_FINDINGS_PHASE_NAME_H

#include "model/messages/message.h"
#include "model/plan/plan.h"
#include "runner/analyse/findings/findings.h"

/* In each language as the scenario calls it. */
static inline struct message message_phase_name(const struct phase_plan *phase)
{
	return message_pair(phase->name, phase_name_in(phase, LANG_RU));
}

/* With the reason for which it was left out. */
static inline struct message message_left_out_phase(const struct findings *f, size_t i)
{
	return MESSAGE(APP_UNSEEN_PHASE,
		       message_phase_name(&f->run->header.plan.phases[i]),
		       message_recorded(fact_value(f->phases[i].end_fact, "why")));
}

#endif
