/*
 * api_groups.h - consumer groups: FindCoordinator, DeleteGroups, JoinGroup, SyncGroup, LeaveGroup,
 * StreamsGroupHeartbeat, ShareGroupHeartbeat, OffsetCommit, OffsetFetch. All but the first are for the coordinator of the
 * group, others respond with NOT_COORDINATOR.
 *
 * Owner, threads, failures: response.h. Responses without a struct of their own are read into an int16_t: the error.
 */
#ifndef KAFKA_PROTOCOL_API_GROUPS_H
#define KAFKA_PROTOCOL_API_GROUPS_H

#include "kafka/protocol/response.h"

/* Every broker responds from its own image of the metadata. The group need not exist, because only its name counts. The
 * first request of this kind makes the cluster create __consumer_offsets; until this topic has leaders, the error is
 * COORDINATOR_NOT_AVAILABLE. */
struct coordinator_view {
	int16_t error;
	char *message; /* or NULL */
	int32_t node;  /* -1: none */
};
extern const struct response find_coordinator_response;
void find_coordinator_request(struct strbuf *body, const char *group);

/* NON_EMPTY_GROUP: it has members; GROUP_ID_NOT_FOUND: it does not exist. */
extern const struct response delete_groups_response; /* int16_t */
void delete_groups_request(struct strbuf *body, const char *group);

/* The groups of all protocols that one broker coordinates. */
struct listed_group {
	char *name;
	/* "consumer", "connect", ...; "": it only stores offsets */
	char *protocol;
	/* "Stable", "Empty", ...; NULL: not told */
	char *state;
};
struct group_list {
	int16_t error;
	struct listed_group *rows;
	size_t len;
};
extern const struct response list_groups_response;
void list_groups_request(struct strbuf *body);

/* ---- a (classic) group with one member, which is assigned nothing ---- */

struct joined {
	int16_t error;
	int32_t generation; /* -1: none */
	char *member; /* name of the member, also with MEMBER_ID_REQUIRED; NULL only when empty */
};
extern const struct response join_group_response;

struct join {
	const char *group;
	/* "": unknown. The response is MEMBER_ID_REQUIRED with a name: join again with it */
	const char *member;
	int32_t session_timeout_ms;
	int32_t rebalance_timeout_ms;
};

/* Waits for group.initial.rebalance.delay.ms in an empty group, and for each earlier member for up to its rebalance
 * timeout. */
void join_group_request(struct strbuf *body, const struct join *j);

/* As the leader of the group. */
void sync_group_request(struct strbuf *body, const char *group, int32_t generation,
			const char *member);
extern const struct response sync_group_response; /* int16_t */

void leave_group_request(struct strbuf *body, const char *group, const char *member);
extern const struct response leave_group_response; /* int16_t */

/* ---- LeaveGroup is only for classic and consumer groups; a member of the others leaves by a last heartbeat ---- */

void leave_streams_group_request(struct strbuf *body, const char *group,
				 const char *member);
extern const struct response streams_heartbeat_response; /* int16_t */

void leave_share_group_request(struct strbuf *body, const char *group,
			       const char *member);
extern const struct response share_heartbeat_response; /* int16_t */

/* ---- offsets ---- */

struct commit {
	const char *group;
	int32_t generation; /* -1: not from a member */
	const char *member; /* "": the same */
	const char *topic;
	int32_t partition;
	int64_t offset;
};

/* Written with acks=all, so it needs the ISR of the coordinator's partition of __consumer_offsets; fetching needs only
 * its leader. A group with members refuses commits from others (UNKNOWN_MEMBER_ID). */
void offset_commit_request(struct strbuf *body, const struct commit *c);
extern const struct response offset_commit_response; /* int16_t */

struct committed {
	int16_t error;     /* of the partition, else of the group */
	int32_t partition; /* -1: the response has none */
	int64_t offset;    /* -1: none */
};
extern const struct response offset_fetch_response;
void offset_fetch_request(struct strbuf *body, const char *group, const char *topic,
			  int32_t partition);

#endif
