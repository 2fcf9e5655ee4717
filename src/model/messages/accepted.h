/* accepted.h - sentences about the findings that a scenario accepts. */
#ifndef MESSAGES_ACCEPTED_H
#define MESSAGES_ACCEPTED_H

/* clang-format off */
#define ACCEPTED_PHRASES(X) \
	X(ACCEPTED_BUG, "known and accepted: {0}", "известно и допущено: {0}") \
	X(ACCEPTED_TITLE, "accepted", "допущено") \
	X(ACCEPTED_REASON, "{0}; reason: {1}", "{0}; причина: {1}") \
	X(ACCEPTED_ONLY, "no new bug was found", "новых ошибок не найдено") \
	X(ACCEPTED_UNUSED, "{0} unused {0:item|items} of `accept`", "неиспользованных пунктов в `accept`: {0}") \
	X(ACCEPTED_NOT_FOUND, "{0} was tried and not found: if it is fixed, remove it from `accept`", \
	  "{0}: проверено и не найдено; если ошибка исправлена, уберите её из `accept`") \
	X(ACCEPTED_NOT_TRIED, "{0} is accepted, but was not tried: this run does not show that it is fixed", \
	  "{0}: допущено, но не проверялось; этот прогон не показывает, что ошибка исправлена") \
	X(ACCEPTED_NO_CLIENT, "{0} is accepted, but no client or finding of this run has that name", \
	  "{0}: допущено, но в этом прогоне нет ни клиента, ни находки с таким именем") \
	X(ACCEPTED_BUT_GONE, "{0} stayed away after its accepted bug, so the rest of the run has not tested it", \
	  "{0}: клиент не вернулся после допущенной ошибки, поэтому остаток прогона его не проверил") \
	X(ACCEPTED_BUT_WIPED, "{0} was emptied, which hides any other loss before that", \
	  "{0}: хранилище опустело, поэтому другие потери до этого момента не видны") \
	X(ACCEPTED_HOW, "To accept these bugs until they are fixed, put this into the scenario, and start it with `kchaos run`:", \
	  "Чтобы допустить эти ошибки до их исправления, впишите это в сценарий и запустите его через `kchaos run`:")
/* clang-format on */

#endif
