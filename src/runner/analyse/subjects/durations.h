/*
 * durations.h - all durations by which the user's application is judged, each with its reason.
 *
 * Those that a running test needs, too, are in model/run/client_habits.h.
 */
#ifndef ANALYSE_SUBJECTS_DURATIONS_H
#define ANALYSE_SUBJECTS_DURATIONS_H

#include "runner/analyse/common/log_starts.h"

/* ---- whether a client came back ---- */

/* A silence at the end counts only if it is longer. Most clients commit once in this time. */
#define SILENCE_IGNORED_NS (5 * NS_PER_S)
/* A silent client is gone once Kafka was whole for so long. A group waits 45 s for a dead member. */
#define SILENCE_LIMIT_NS (50 * NS_PER_S)
/* A client reacts within this time: it ends after an error, reconnects, or joins when its session has expired. */
#define CLIENT_REACTS_NS (5 * NS_PER_S)
/* A pause is dated by the last success, so its start and its cause may lie this far apart. */
#define PAUSE_ONSET_SLACK_NS (5 * NS_PER_S)
/* A client whose last success is this close to the first fault was still at work when that came. */
#define STILL_AT_WORK_NS NS_PER_S
/* The steps of one restart lie within this time. What kchaos does to the process later is another interruption. */
#define RESTART_STEPS_NS NS_PER_S
/* The second start of a process may take so much longer than its first. */
#define SLOWER_START_NS (5 * NS_PER_S)
/* A record that is written so long after its reader ended is work that the reader has left. */
#define LEFT_BEHIND_NS (5 * NS_PER_S)
/* A member that sends nothing for so long has left its group: three times the longest usual interval of heartbeats. */
#define MEMBER_SILENCE_NS (15 * NS_PER_S)
/* A reader that does not fetch for so long has stopped. The longest usual fetch, kafka-go's, is shorter. */
#define READER_SILENCE_NS (10 * NS_PER_S)
/* An outage of Kafka that begins this close to the end of a phase belongs to the fault of the next one. */
#define PHASE_EDGE_NS NS_PER_S
/* From this time without a controller on, the verdict says that longer outages were not tried. */
#define NOTABLE_OUTAGE_NS (10 * NS_PER_S)

/* ---- the id of a request ---- */

/* Without a fault, an id reaches its last stage within this time. So the first fault cannot disturb an older one. */
#define ID_ARRIVES_NS (3 * NS_PER_S)
/* Without a fault, a reader has a record so soon after its request. */
#define ID_REACHES_READER_NS NS_PER_S
/* A record may wait in a client for so long before a fault loses it. */
#define ID_IN_CLIENT_NS (5 * NS_PER_S)
/* A reader may keep a committed record in a queue of its own for so long. */
#define ID_IN_QUEUE_NS (10 * NS_PER_S)
/* A reader that stops at a poison record has the records of about this time in hand. */
#define ID_IN_HAND_NS (2 * NS_PER_S)
/* A store that was emptied may then get ids that were sent so much earlier, which waited in a writer and in a reader. */
#define ID_OUTLIVES_STORE_NS (2 * ID_IN_CLIENT_NS)
/* Between two faults that are this close, an id belongs to the earlier one, whose errors the reader still has. */
#define ADJACENT_FAULTS_NS (2 * NS_PER_S)
/* Kafka's acknowledgement of a record and the response to its request lie at most this far apart. */
#define ACK_TO_RESPONSE_NS (500 * NS_PER_MS)

/* ---- the offsets of groups and topics ---- */

/* Shorter waits for a commit or a record are not kept: every busy group has many. */
#define WAIT_KEPT_NS NS_PER_S
/* No shorter wait is a stall, however regular the group was before. */
#define STALL_LEAST_NS (2 * NS_PER_S)
/* A stall exceeds the usual wait by a quarter and this time, because commits are not punctual. */
#define STALL_MARGIN_NS NS_PER_S
/* Offsets are polled, so the true length of a wait exceeds its certain part by at most this. */
#define STALL_BAR_NS (NS_PER_S / 2)
/* The lag of a group varies between two polls, so it is taken from a time of this length. */
#define LAG_SAMPLE_NS NS_PER_S
/* Commits, members and the ends of partitions are asked for apart. Their answers agree after this time. */
#define OFFSETS_AGREE_NS (2 * NS_PER_S)
/* Each broker answers for its own partitions of a topic. All have done so within this time. */
#define ALL_LEADERS_ANSWER_NS NS_PER_S
/* Deleted records are noticed so late. The group may have jumped over them and committed by then. */
#define DELETION_SEEN_NS (LOG_START_EVERY_NS * 3 / 2)
/* A node that was started answers within this time. */
#define NODE_BOOTS_NS (10 * NS_PER_S)

/* ---- programs ---- */

/* A silence that begins this close to the regular end of a program is that end, and no stall. */
#define PROGRAM_FINISHES_NS (5 * NS_PER_S)
/* A line with an error has no length. The timeline draws it with this one. */
#define ERROR_LINE_SHOWN_NS (NS_PER_S / 2)

#endif
