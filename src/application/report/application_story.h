/*
 * application_story.h - the section about the clients of the user's application.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef APPLICATION_REPORT_APPLICATION_STORY_H
#define APPLICATION_REPORT_APPLICATION_STORY_H

#include "runner/report/sections/section_list.h"

/* "api, kafkajs: writes orders; stood still for up to 21.30 s in 'no majority'; came back; ..." */
struct message sentence_client(const struct findings *f, const struct subject *s);
/* Its end, in accept_section.c. */
section_fn section_accept;

#endif
