/*
 * codes.h - every message of kchaos itself as one of these families, each with a short code.
 *
 * A family has one cause and one next step, whatever the words of its messages; help/codes.c has both in full. The kind of
 * an error follows from its row, so a call site names one thing. By hundreds: 0 general, 1 command line, 2 scenario file,
 * 3 Compose file, 4 engine, 5 cluster, 6 faults and the undo journal, 7 Kafka, 8 files and run directories, 9 verdict.
 * A number is never given to another family, also when its own has gone: see docs/reference/compatibility.md.
 * Threads: const tables, pure functions. Fails: never.
 */
#ifndef BASE_CODES_H
#define BASE_CODES_H

#include "base/base.h"

#define CODE_KINDS(X)                                                        \
	X(USAGE, "incorrect use", "exit code 2")                             \
	X(MISTAKE, "error in a file", "exit code 2")                         \
	X(ENVIRONMENT, "problem of the environment (Docker, Kafka or disk)", \
	  "exit code 3")                                                     \
	X(INTERRUPTED, "interruption", "exit code 130")                      \
	X(WARNING, "warning", "no effect on the exit code")                  \
	X(CAVEAT, "reason for an inconclusive verdict", "exit code 4")

enum code_kind {
#define CODE_KIND_ENUM(id, name, ends) CODE_IS_##id,
	CODE_KINDS(CODE_KIND_ENUM)
#undef CODE_KIND_ENUM
};

/* Numbers below 8 may have zeros before them; 008 would be no number in C. */
#define CODES(X)                                                                             \
	/* general: the first three are those of enum err_kind */                            \
	X(USAGE, 001, USAGE, "incorrect use without a specific code")                        \
	X(ENVIRONMENT, 002, ENVIRONMENT,                                                     \
	  "failure of the environment without a specific code")                              \
	X(INTERRUPTED, 003, INTERRUPTED, "kchaos was interrupted by Ctrl-C or a signal")     \
	X(WARNING, 004, WARNING, "warning without a specific code")                          \
	X(MISTAKE, 005, MISTAKE, "error in a file without a specific code")                  \
	X(NO_RESOURCE, 006, ENVIRONMENT,                                                     \
	  "the operating system refused a thread, a pipe, a timer or memory")                \
	/* command line */                                                                   \
	X(COMMAND_UNKNOWN, 101, USAGE, "unknown command")                                    \
	X(OPTION_UNKNOWN, 102, USAGE, "unknown option, or an option of another command")     \
	X(OPTION_VALUE, 103, USAGE, "missing or invalid value of an option")                 \
	X(ARGUMENTS, 104, USAGE, "too few or too many arguments")                            \
	X(OPTIONS_TOGETHER, 105, USAGE, "options that exclude each other")                   \
	X(WORD_UNKNOWN, 106, USAGE, "unknown name")                                          \
	X(OUTPUT_TAKEN, 107, USAGE,                                                          \
	  "the output would overwrite an existing file or directory")                        \
	X(WHICH_CLUSTER, 108, USAGE,                                                         \
	  "no cluster of kchaos is running, or there are several")                           \
	X(NODE_UNNAMED, 109, USAGE, "the cluster has no node with this name")                \
	X(IGNORE_UNUSED, 116, WARNING, "a name in --ignore matches no topic")                \
	X(SET_REFUSED, 117, USAGE, "--set cannot make this change")                          \
	X(SET_NO_EFFECT, 118, USAGE, "a value of --set is not in effect")                    \
	/* scenario file, and YAML in general */                                             \
	X(FILE_INVALID, 201, USAGE, "a file has errors; nothing was started")                \
	X(SCENARIO_NOT_FOUND, 202, USAGE, "the scenario does not exist")                     \
	X(NO_TEXT, 203, MISTAKE, "a file is not a valid text file")                          \
	X(NO_YAML, 204, MISTAKE, "a file is not YAML")                                       \
	X(EMPTY, 205, MISTAKE, "a list or mapping is empty but must have an entry")          \
	X(TOO_LARGE, 206, MISTAKE, "a file, a text or a list exceeds its size limit")        \
	X(KEY_TWICE, 207, MISTAKE, "duplicate key in a mapping")                             \
	X(VARIABLE, 208, MISTAKE, "a ${VARIABLE} is not set or has a syntax error")          \
	X(KEY_UNKNOWN, 209, MISTAKE, "unknown key")                                          \
	X(KEY_MISSING, 210, MISTAKE, "required key is missing")                              \
	X(WRONG_SHAPE, 211, MISTAKE,                                                         \
	  "a value has the wrong type: mapping, list or text")                               \
	X(WRONG_VALUE, 212, MISTAKE, "invalid value of a key")                               \
	X(KEYS_TOGETHER, 213, MISTAKE, "keys that exclude or require each other")            \
	X(NAME_FORM, 214, MISTAKE, "a name is too long or contains invalid characters")      \
	X(NAME_TWICE, 215, MISTAKE, "duplicate name")                                        \
	X(NAME_UNKNOWN, 216, MISTAKE,                                                        \
	  "the scenario does not define a topic, workload, group or phase with this name")   \
	X(ACTION_UNKNOWN, 217, MISTAKE, "unknown action")                                    \
	X(EXPECTATION_UNKNOWN, 218, MISTAKE,                                                 \
	  "unknown expectation, or not allowed at this position")                            \
	X(ANSWER_UNKNOWN, 219, MISTAKE, "unknown kind of answer to a question")              \
	X(NO_PARTITION, 220, MISTAKE, "the topic does not have this partition")              \
	X(REPLICATION, 221, MISTAKE, "more replicas required than possible")                 \
	X(TOO_LATE, 222, MISTAKE,                                                            \
	  "an action starts after the end of its phase, or never ends")                      \
	X(NESTING, 223, MISTAKE, "an action cannot be part of this other action")            \
	X(WORKLOAD_UNFIT, 224, MISTAKE, "the workload is not suitable for this purpose")     \
	X(QUESTION_UNFIT, 225, MISTAKE,                                                      \
	  "the request type of a workload does not allow one of its keys")                   \
	X(CLIENT_PROPERTY, 226, MISTAKE,                                                     \
	  "unknown, invalid or reserved property of the Kafka client")                       \
	X(RECORD_TEMPLATE, 227, MISTAKE, "the template of the records cannot be used")       \
	X(SELECTOR_FORM, 228, MISTAKE, "syntax error in a selector")                         \
	X(SELECTOR_NOBODY, 229, MISTAKE,                                                     \
	  "a selector can never match a node of this cluster")                               \
	X(NODE_UNKNOWN, 230, MISTAKE,                                                        \
	  "the cluster of the scenario has no node with this name")                          \
	X(ACTION_VALUE, 231, MISTAKE, "invalid keys of an action")                           \
	X(EXPECTATION_VALUE, 232, MISTAKE, "invalid keys of an expectation")                 \
	X(NOT_ADOPTED, 233, USAGE, "the action is not allowed on an adopted cluster")        \
	X(ADOPT_SETTINGS, 234, WARNING,                                                      \
	  "the scenario sets variables that have no effect on an adopted cluster")           \
	X(VARIABLE_UNSET, 235, WARNING,                                                      \
	  "a ${VARIABLE} is not set and is replaced by an empty text")                       \
	X(HOST_ENTRY, 236, MISTAKE, "invalid entry of a host in a hosts file")               \
	X(PLACEMENT, 237, MISTAKE,                                                           \
	  "the nodes cannot be placed on the hosts as specified")                            \
	X(HOST_COMMANDS, 238, USAGE, "a host lacks a command that an action needs")          \
	X(CLIENT_SECRET, 239, WARNING, "the scenario file contains a password")              \
	X(VARIABLE_UNREAD, 240, WARNING,                                                     \
	  "the Compose file does not use a variable of the scenario")                        \
	X(ROLES_TOGETHER, 241, MISTAKE,                                                      \
	  "the scenario requires dedicated controllers, but the cluster has combined nodes") \
	X(CLIENT_PROPERTY_VOID, 245, WARNING,                                                \
	  "a property of a client does not act as it is written")                            \
	X(TOO_SMALL, 248, WARNING,                                                           \
	  "the cluster has too few nodes to survive the loss of one")                        \
	X(USERS_DATA, 249, USAGE, "the action would change your own data for good")          \
	X(CLUSTER_UNFIT, 250, MISTAKE,                                                       \
	  "the scenario is written for another shape of cluster")                            \
	X(PROGRAM_ADDRESS, 251, WARNING,                                                     \
	  "the cluster may lack a program's address or topic")                               \
	X(NOT_EXTERNAL, 252, USAGE, "an external cluster cannot do this")                    \
	X(FAULTS_NOT_ALLOWED, 253, USAGE,                                                    \
	  "faults on an external cluster need your permission")                              \
	X(CLUSTER_DEGRADED, 254, USAGE,                                                      \
	  "faults on a degraded cluster need your permission")                               \
	X(CANARY_UNFIT, 255, WARNING, "the topic of kchaos does not fit the cluster")        \
	/* Compose file */                                                                   \
	X(COMPOSE_MISSING, 301, MISTAKE, "the Compose file cannot be found or read")         \
	X(COMPOSE_UNSUPPORTED, 302, MISTAKE,                                                 \
	  "the Compose file uses an unsupported feature")                                    \
	X(COMPOSE_IGNORED, 303, WARNING, "a key of the Compose file is ignored")             \
	X(COMPOSE_LEFT_OUT, 304, WARNING,                                                    \
	  "a service of the Compose file is not started")                                    \
	X(COMPOSE_SERVICES, 305, MISTAKE, "the Compose file has no usable services")         \
	X(COMPOSE_PROJECT, 306, MISTAKE,                                                     \
	  "the name of the Compose project is missing or invalid")                           \
	X(COMPOSE_DANGLING, 307, MISTAKE,                                                    \
	  "a service refers to an undefined network, volume or service")                     \
	X(COMPOSE_PORTS, 308, MISTAKE, "syntax error in a port")                             \
	X(COMPOSE_PUBLISHED, 309, WARNING,                                                   \
	  "a port is published differently from the Compose file")                           \
	X(ENV_FILE, 310, MISTAKE, "syntax error in a file of environment variables")         \
	X(KAFKA_NO_NODE, 311, MISTAKE, "no service is a Kafka node in KRaft mode")           \
	X(KAFKA_NODE_ID, 312, MISTAKE,                                                       \
	  "the id of a Kafka node is missing, invalid or not unique")                        \
	X(KAFKA_DISAGREE, 313, MISTAKE,                                                      \
	  "Kafka nodes differ in a setting that must be the same")                           \
	X(KAFKA_LISTENERS, 314, MISTAKE,                                                     \
	  "clients on this machine could not reach a node")                                  \
	X(KAFKA_VOTERS, 315, MISTAKE,                                                        \
	  "the list of voters does not match the controllers")                               \
	X(KAFKA_NO_VOTE, 316, WARNING, "a controller is not a voter at the start")           \
	X(NO_FREE_PORT, 317, MISTAKE, "this machine has no free port for a node")            \
	X(SETTINGS_UNSEEN, 318, WARNING, "a node's settings cannot be read")                 \
	X(KAFKA_PROTOCOL, 319, MISTAKE, "a listener has no security protocol")               \
	X(CLUSTER_BROKEN, 320, MISTAKE, "a part of the cluster cannot work")                 \
	X(CLUSTER_RISK, 321, WARNING, "the cluster has a risk")                              \
	X(NOT_REPLACEABLE, 350, MISTAKE, "the Compose file's Kafka cannot be replaced")      \
	X(MAY_BREAK, 351, WARNING, "the replacement of Kafka may break a service")           \
	X(OUTSIDE, 352, WARNING, "the application names a server outside the project")       \
	X(OUTSIDE_OPEN, 353, USAGE,                                                          \
	  "test traffic could reach a server outside the project")                           \
	/* engine: its machine, images, containers, networks */                              \
	X(ENGINE_UNREACHABLE, 401, ENVIRONMENT, "the Docker daemon is not reachable")        \
	X(ENGINE_GONE, 402, ENVIRONMENT,                                                     \
	  "the connection to the Docker daemon was lost or timed out")                       \
	X(ENGINE_ADDRESS, 403, ENVIRONMENT,                                                  \
	  "the address of the Docker daemon cannot be used")                                 \
	X(ENGINE_VERSION, 404, ENVIRONMENT,                                                  \
	  "the Docker daemon and kchaos support no common API version")                      \
	X(ENGINE_OTHER, 405, ENVIRONMENT,                                                    \
	  "the address does not belong to a Docker daemon for Linux containers")             \
	X(ENGINE_REFUSED, 406, ENVIRONMENT, "the Docker daemon refused a request")           \
	X(ENGINE_GARBLED, 407, ENVIRONMENT, "invalid response of the Docker daemon")         \
	X(IMAGE_MISSING, 408, ENVIRONMENT,                                                   \
	  "an image is missing and could not be pulled")                                     \
	X(HELPER_MISSING, 409, ENVIRONMENT,                                                  \
	  "the image of the helper containers is missing or incomplete")                     \
	X(HELPER_FAILED, 410, ENVIRONMENT,                                                   \
	  "a helper container or a command in a container failed")                           \
	X(HELPER_STAYS, 411, WARNING, "a helper container may not have been removed")        \
	X(CONTAINER_GONE, 412, ENVIRONMENT,                                                  \
	  "a container has disappeared or cannot be removed")                                \
	X(KERNEL_MODULE, 413, ENVIRONMENT,                                                   \
	  "the kernel of the Docker host lacks a module")                                    \
	X(PORT_IN_USE, 414, ENVIRONMENT, "a port that a node requires is in use")            \
	X(NETWORK_TAKEN, 415, ENVIRONMENT,                                                   \
	  "a network with this name exists and was not created by kchaos")                   \
	X(NODE_ADDRESS, 416, ENVIRONMENT,                                                    \
	  "a node did not get its previous network address")                                 \
	X(ADDRESS_MAY_CHANGE, 417, WARNING,                                                  \
	  "the network address of a node is not reserved")                                   \
	X(HOST_NETWORK, 418, USAGE,                                                          \
	  "the nodes cannot use the network of their hosts with these settings")             \
	X(NO_OVERLAY, 419, ENVIRONMENT, "the hosts are not in one Docker swarm")             \
	X(HOST_UNREACHED, 420, ENVIRONMENT, "a host cannot reach another host")              \
	X(IMAGES_DIFFER, 421, ENVIRONMENT, "an image differs between the hosts")             \
	X(ENDPOINT, 422, USAGE, "syntax error in the address of a Docker daemon")            \
	X(IMAGE_COPY, 423, ENVIRONMENT, "an image could not be copied to another host")      \
	X(HOST_UNSEEN, 424, ENVIRONMENT,                                                     \
	  "a host does not respond; its nodes are not listed")                               \
	X(EXTERNAL_MISSING, 425, ENVIRONMENT,                                                \
	  "an external network or volume of the Compose file does not exist")                \
	X(NOT_JOINED, 426, ENVIRONMENT,                                                      \
	  "the container of kchaos cannot join the nodes' networks")                         \
	X(BUILD_FAILED, 454, ENVIRONMENT, "the image of a service could not be built")       \
	X(CAPTURE_FAILED, 466, WARNING, "the packets of a broker are not captured")          \
	/* cluster */                                                                        \
	X(CLUSTER_EXISTS, 501, ENVIRONMENT,                                                  \
	  "a cluster with this project name exists already")                                 \
	X(CLUSTER_PARTLY, 502, ENVIRONMENT, "the cluster exists but is incomplete")          \
	X(CLUSTER_NOT_FOUND, 503, ENVIRONMENT, "the project has no Kafka node")              \
	X(NOT_ADOPTABLE, 504, ENVIRONMENT, "kchaos cannot attach to this cluster")           \
	X(NOT_GIVEN_BACK, 505, ENVIRONMENT,                                                  \
	  "an earlier run left faults active in the cluster")                                \
	X(DEPENDENCY, 506, ENVIRONMENT,                                                      \
	  "a service under depends_on failed or timed out")                                  \
	X(NOT_READY, 507, ENVIRONMENT, "the cluster did not become ready in time")           \
	X(NODE_ENDED, 508, ENVIRONMENT, "a node stopped while the cluster was starting")     \
	X(CLUSTER_MAY_STAY, 509, WARNING,                                                    \
	  "parts of the cluster may not have been removed")                                  \
	X(NODE_FOLDER, 510, ENVIRONMENT,                                                     \
	  "the log directory or volume of a node was not found")                             \
	X(HOST_MEMORY, 511, ENVIRONMENT,                                                     \
	  "the memory limit of a node cannot be set or removed")                             \
	X(CLUSTER_IN_USE, 512, ENVIRONMENT, "a run is active on the cluster")                \
	X(LOCK_MISSING, 513, WARNING,                                                        \
	  "other users cannot see that a run is active on the cluster")                      \
	X(CLUSTER_REMOVED, 514, ENVIRONMENT, "the cluster was removed during the run")       \
	X(NAMES_UNRESOLVED, 515, ENVIRONMENT,                                                \
	  "the nodes cannot resolve each other's names")                                     \
	X(PROGRAM_ENDED, 562, ENVIRONMENT,                                                   \
	  "a program of the scenario ended before the first phase")                          \
	X(DATA_IN_USE, 563, ENVIRONMENT,                                                     \
	  "a running container has the data of a service mounted")                           \
	X(DATA_NOT_COPIED, 564, ENVIRONMENT,                                                 \
	  "the data of a service is too large or cannot be copied")                          \
	X(PROGRAM_UNCONNECTED, 565, ENVIRONMENT, "a program does not reach the cluster")     \
	X(OUTSIDE_BLOCKED, 566, ENVIRONMENT,                                                 \
	  "a service needs a server outside the project")                                    \
	/* faults */                                                                         \
	X(PICKED_NOBODY, 601, ENVIRONMENT, "a selector matches no node at this moment")      \
	X(NOT_KNOWN_YET, 602, ENVIRONMENT,                                                   \
	  "the state that a selector requires is not known yet")                             \
	X(NO_LEADER, 603, ENVIRONMENT,                                                       \
	  "there is currently no such leader, controller or replica")                        \
	X(CANNOT_ASK, 604, ENVIRONMENT,                                                      \
	  "the selector requires a request that is not possible here")                       \
	X(PICKED_WRONG, 605, ENVIRONMENT,                                                    \
	  "the selector matches nodes that the action does not support")                     \
	X(TOO_MANY_DOWN, 606, ENVIRONMENT,                                                   \
	  "the action would exceed the allowed number of nodes under fault")                 \
	X(NO_EFFECT, 607, ENVIRONMENT, "an action was executed but had no effect")           \
	X(STILL_THERE, 608, ENVIRONMENT, "a fault was reverted, but its effect remains")     \
	X(COMMAND_FAILED, 609, ENVIRONMENT, "a command of the scenario failed")              \
	X(DISK_UNFIT, 610, ENVIRONMENT,                                                      \
	  "the disk of a node is not suitable for disk faults")                              \
	X(DISK_SCRIPT, 611, ENVIRONMENT, "an operation on the disk of a node failed")        \
	X(NETWORK_FAULT, 612, ENVIRONMENT, "a network fault could not be injected")          \
	X(FAULTS_CLASH, 613, ENVIRONMENT,                                                    \
	  "two faults cannot be active at the same time")                                    \
	X(NODE_UP, 614, ENVIRONMENT,                                                         \
	  "a node is running that must be stopped for this action")                          \
	X(IN_VAIN, 615, ENVIRONMENT, "the condition was not met within the time limit")      \
	X(NO_LOAD, 616, ENVIRONMENT, "no active workload, or the workload is blocked")       \
	X(ACTION_FAILED, 617, WARNING, "an action failed")                                   \
	X(NOT_IN_TIME, 618, WARNING, "a fault was not reverted on time")                     \
	X(PHASE_IN_VAIN, 619, WARNING,                                                       \
	  "the end condition of a phase was not met in time")                                \
	X(WITHHELD, 620, ENVIRONMENT,                                                        \
	  "a fault was withheld, because an earlier action or wait had failed")              \
	X(STATE_UNKNOWN, 621, ENVIRONMENT,                                                   \
	  "the nodes did not report the state that an action depends on")                    \
	X(JOURNAL_FILE, 650, ENVIRONMENT, "the undo journal cannot be written or read")      \
	X(JOURNAL_HELD, 651, ENVIRONMENT, "another process of kchaos uses this cluster")     \
	X(JOURNAL_GARBLED, 652, ENVIRONMENT,                                                 \
	  "the undo journal contains an invalid entry")                                      \
	X(JOURNAL_ROOM, 653, USAGE,                                                          \
	  "an action exceeds the size limit of the undo journal")                            \
	X(JOURNAL_BEHIND, 654, WARNING, "the undo journal is incomplete")                    \
	X(NOT_HEALED, 655, WARNING, "not all faults could be reverted")                      \
	X(STILL_TO_UNDO, 656, ENVIRONMENT,                                                   \
	  "faults remain on a host whose Docker daemon does not respond")                    \
	X(KCHAOS_DIED, 657, WARNING,                                                         \
	  "kchaos ended unexpectedly, and its watchdog cleans up")                           \
	X(FAULT_STORED, 658, ENVIRONMENT, "a fault is still stored with your own data")      \
	/* Kafka and its client */                                                           \
	X(KAFKA_UNREACHABLE, 701, ENVIRONMENT,                                               \
	  "the Kafka port of a node is not reachable")                                       \
	X(KAFKA_NO_ANSWER, 702, ENVIRONMENT,                                                 \
	  "Kafka did not complete the request in time")                                      \
	X(KAFKA_REFUSED, 703, ENVIRONMENT, "Kafka refused a request")                        \
	X(KAFKA_GARBLED, 704, ENVIRONMENT, "invalid response or log segment of Kafka")       \
	X(TOPIC_DIFFERS, 705, ENVIRONMENT,                                                   \
	  "the topic exists already with other settings")                                    \
	X(TOPIC_NOT_MADE, 706, ENVIRONMENT,                                                  \
	  "a topic could not be created, or has no leaders")                                 \
	X(CLIENT_REFUSED, 708, USAGE, "the Kafka client refused a topic")                    \
	X(NAME_TAKEN, 709, USAGE,                                                            \
	  "the adopted cluster already has a topic or group with this name")                 \
	X(NOT_WARM, 710, ENVIRONMENT,                                                        \
	  "a client received no response before the measurement")                            \
	X(NOT_READ, 711, ENVIRONMENT, "the records in the cluster could not be read")        \
	X(ISR_INCOMPLETE, 712, WARNING, "not all replicas are in sync")                      \
	X(UNANSWERED, 713, WARNING, "records without a response")                            \
	X(TOPIC_LEFT, 714, WARNING, "a topic contains records of an earlier run")            \
	X(EXISTING_TOPIC, 715, USAGE,                                                        \
	  "a topic with 'existing: true' is missing or cannot be used")                      \
	X(REQUEST_REFUSED, 716, ENVIRONMENT, "the application refuses the requests")         \
	X(NOTHING_TO_CHECK, 717, USAGE, "the project has no application")                    \
	X(SETUP_FAILED, 718, ENVIRONMENT, "the set-up failed")                               \
	X(REHEARSAL_FAILED, 719, ENVIRONMENT, "the rehearsal failed")                        \
	X(CLIENT_SECURITY, 720, USAGE,                                                       \
	  "the client properties for a secured cluster are invalid")                         \
	X(KEYSTORE, 721, USAGE, "certificates or keys cannot be read from the keystore")     \
	X(KAFKA_LOGIN, 722, ENVIRONMENT, "authentication with a node failed")                \
	X(TOKEN_UNAVAILABLE, 726, ENVIRONMENT, "the token endpoint is not available")        \
	X(TOKEN_REFUSED, 727, ENVIRONMENT,                                                   \
	  "the endpoint, command or file gave no token")                                     \
	X(NOT_WATCHED, 762, USAGE,                                                           \
	  "a group or topic that the scenario names did not appear in the cluster")          \
	X(ACL_MISSING, 763, ENVIRONMENT, "the user lacks an ACL that the run needs")         \
	X(INVARIANT_UNMET, 764, ENVIRONMENT,                                                 \
	  "an invariant does not hold before the first fault")                               \
	/* files and run directories */                                                      \
	X(FILE_READ, 801, USAGE, "a file cannot be read")                                    \
	X(FILE_SIZE, 802, USAGE, "a file exceeds its size limit")                            \
	X(FILE_WRITE, 803, ENVIRONMENT, "a file or directory cannot be written")             \
	X(NOT_A_RUN, 804, USAGE,                                                             \
	  "the directory is not a run directory, or contains no runs")                       \
	X(RUN_NEWER, 805, USAGE, "the run was recorded by a newer version of kchaos")        \
	X(RUN_DAMAGED, 806, USAGE, "a run directory is damaged")                             \
	X(RUN_HAS_NOT, 807, USAGE, "the run has no data for this phase")                     \
	X(RUN_WRITE, 808, ENVIRONMENT, "the run directory cannot be written")                \
	X(LOG_INCOMPLETE, 809, WARNING, "kchaos.log is missing or incomplete")               \
	X(CHART, 810, ENVIRONMENT, "the chart could not be drawn")                           \
	X(SUMMARY, 811, WARNING,                                                             \
	  "the summary for the build server could not be written")                           \
	X(CONVERTER, 812, ENVIRONMENT, "a converter made no file")                           \
	/* verdict */                                                                        \
	X(PHASE_UNFINISHED, 901, CAVEAT, "a phase did not start or was not completed")       \
	X(ACTION_UNPROVEN, 902, CAVEAT, "an action failed or had no confirmed effect")       \
	X(NOT_MEASURED, 903, CAVEAT,                                                         \
	  "no measured values, because there are no acknowledgements")                       \
	X(NO_DEMAND, 904, CAVEAT, "no requests were scheduled")                              \
	X(THIN_DEMAND, 905, CAVEAT, "too few requests were scheduled for a verdict")         \
	X(GENERATOR_LAGGED, 906, CAVEAT, "the load generator of kchaos was too slow")        \
	X(WITHIN_BAR, 907, CAVEAT,                                                           \
	  "the value is closer to the limit than its error bar")                             \
	X(OBSERVER_GAP, 908, CAVEAT,                                                         \
	  "monitoring had a gap that is longer than the evaluated time")                     \
	X(NOT_OBSERVED, 909, CAVEAT, "monitoring has no data for the expectation")           \
	X(READ_BACK, 910, CAVEAT, "not all written records were verified")                   \
	X(NOT_COMPARED, 911, CAVEAT, "not all replicas were compared")                       \
	X(CLOCK_UNSURE, 912, CAVEAT, "a host's clock moved, or could not be compared")       \
	X(OVERLOADED, 913, CAVEAT,                                                           \
	  "responses were late or missing even before the first fault")                      \
	X(MACHINE_BUSY, 914, CAVEAT,                                                         \
	  "other programs used the CPUs, which can explain the delay")                       \
	X(NOT_RUN, 918, CAVEAT, "the cluster is too small, so the phases did not run")       \
	X(CHECK_NOT_RUN, 922, CAVEAT, "the command of an expectation could not be run")      \
	X(NO_ID_ARRIVED, 958, CAVEAT, "no id of the requests was found at a stage")          \
	X(STAGE_UNREAD, 959, CAVEAT, "a stage under 'arrives' could not be read")            \
	X(NOT_DRAINED, 960, CAVEAT, "ids were still arriving at the time limit")             \
	X(NOT_CAPTURED, 970, CAVEAT,                                                         \
	  "the capture does not show all records of a client")                               \
	X(NO_TRAFFIC, 974, CAVEAT, "the application wrote no records")                       \
	X(NOT_BACK_YET, 975, CAVEAT, "it is not known whether a client came back")           \
	X(IMPAIRED, 976, CAVEAT, "a service may have failed because Kafka was replaced")     \
	X(ACCEPTED_UNSEEN, 977, CAVEAT, "accepted requests were not followed")               \
	X(HAD_NOTHING_TO_CHECK, 978, CAVEAT, "an expectation had nothing to check")          \
	X(UNTIL_NOT_MET, 979, CAVEAT, "a phase timed out waiting for its condition")         \
	X(INCOMPLETE, 980, CAVEAT,                                                           \
	  "something that took part in the run was not checked")                             \
	X(ROLE_UNKNOWN, 981, CAVEAT, "it is not known whether a place may lack ids")         \
	X(NOT_RECOVERED_YET, 982, CAVEAT, "it is not known whether the cluster recovers")

enum code {
	CODE_NONE = 0,
#define CODE_ENUM(id, number, kind, meaning) CODE_##id = (number),
	CODES(CODE_ENUM)
#undef CODE_ENUM
};

struct code_row {
	const char *text; /* "K101"; first member: str_nearest() walks these */
	enum code code;
	enum code_kind kind;
	const char *meaning;
};
extern const struct code_row code_rows[]; /* by number; ends with text NULL */

/* `code` may be a general kind of error (enum err_kind). NULL: none. */
const struct code_row *code_find(int code);

/* "K101"; "" for CODE_NONE. */
const char *code_text(enum code code);

const char *code_kind_name(enum code_kind k); /* "wrong use" */
const char *code_kind_ends(enum code_kind k); /* "exit code 2" */

#endif
