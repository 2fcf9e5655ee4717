/* phase_name.h - the name of a phase as a value of a message. */
#ifndef ANALYSE_FINDINGS_PHASE_NAME_H
#define ANALYSE_FINDINGS_PHASE_NAME_H

#include "messages/message.h"
#include "model/plan/plan.h"

/* In each language as the scenario calls it. */
static inline struct message message_phase_name(const struct phase_plan *phase)
{
	return message_pair(phase->name, phase_name_in(phase, LANG_RU));
}

#endif
