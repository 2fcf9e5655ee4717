/*
 * application_story.h - the clients of the user's application in sentences, for all formats.
 *
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef APPLICATION_REPORT_APPLICATION_STORY_H
#define APPLICATION_REPORT_APPLICATION_STORY_H

#include "runner/report/sections/sentences.h"

struct application_client;

/* "api, kafkajs: writes orders; stood still for up to 21.30 s in 'no majority'; came back; ..." */
struct message sentence_client(const struct findings *f, const struct subject *s);
/* Without its library, topics and counts. */
struct message sentence_client_brief(const struct findings *f, const struct subject *s);

/* Each client, with the evidence of its problems as details; last, what was not seen.
 * Empty if the run had no capture, or no traffic. */
struct sentences story_application(const struct findings *f);

#endif
