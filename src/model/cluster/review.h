/*
 * review.h - what the review of a Compose file has found. A run records it, so that no report reads the user's files.
 *
 * Owner: the caller; review_release(). Zeroed memory is a review that has not taken place. Threads: plain data. Fails: never.
 */
#ifndef MODEL_CLUSTER_REVIEW_H
#define MODEL_CLUSTER_REVIEW_H

#include "base/lists.h"

/* X(id, name, what Russian reports say instead of the recorded text) */
/* clang-format off */
#define REVIEW_RULES(X) \
	X(FEW_VOTERS, "few-voters", "кворум не переживёт потерю контроллера") \
	X(FEW_BROKERS, "few-brokers", "кластер не переживёт потерю брокера") \
	X(REPLICATION_FACTOR, "replication-factor", "число реплик не подходит кластеру") \
	X(MIN_ISR_HIGH, "min-isr-too-high", "потеря одной реплики остановит запись") \
	X(MIN_ISR_LOW, "min-isr-too-low", "подтверждённая запись может храниться в одной копии") \
	X(UNCLEAN_ELECTION, "unclean-election", "лидером может стать отставшая реплика") \
	X(SHORT_RETENTION, "short-retention", "данные удаляются раньше, чем через час") \
	X(ADVERTISED_ADDRESS, "advertised-address", "объявленный адрес не ведёт к своему узлу") \
	X(INVALID_LISTENERS, "invalid-listeners", "с такими слушателями узел не запустится") \
	X(NODES_NOT_AUTHORIZED, "nodes-not-authorized", "авторизатор не пускает узлы друг к другу") \
	X(DATA_NOT_ON_VOLUME, "data-not-on-volume", "новый контейнер запустится без данных") \
	X(DATA_IN_MEMORY, "data-in-memory", "данные исчезают при остановке узла") \
	X(UNUSABLE_DATA, "unusable-data", "узел не может писать в свой каталог данных") \
	X(MEMORY_LIMIT, "memory-limit", "куча не помещается в память контейнера") \
	X(NOEXEC_TMP, "noexec-tmp", "брокер не сможет загрузить библиотеки сжатия") \
	X(HEALTH_CHECK, "failing-health-check", "проверка состояния исправного узла не проходит") \
	X(NO_GRACEFUL_SHUTDOWN, "no-graceful-shutdown", "остановка узла действует как авария") \
	X(SLOW_FAILOVER, "slow-failover", "отказ узла обнаруживается слишком поздно") \
	X(CONFLICTING_TIMEOUTS, "conflicting-timeouts", "тайм-ауты противоречат друг другу") \
	X(NODES_DIFFER, "nodes-differ", "настройка различается между узлами") \
	X(IGNORED_SETTING, "ignored-setting", "настройка не действует")

enum review_rule {
#define REVIEW_RULE_ID(id, name, russian) REVIEW_##id,
	REVIEW_RULES(REVIEW_RULE_ID)
#undef REVIEW_RULE_ID
	REVIEW_RULE_COUNT
};
/* clang-format on */

/* Both end with nullptr. */
extern const char *const review_rule_names[REVIEW_RULE_COUNT + 1];
extern const char *const review_level_names[];

/* REVIEW_RULE_COUNT: no rule has this name. */
[[nodiscard]] enum review_rule review_rule_named(const char *name);

enum review_level {
	/* The cluster works until something happens to it. */
	LEVEL_RISK,
	/* It starts, and a part of it cannot work. */
	LEVEL_BROKEN,
	/* Its nodes cannot start, or cannot work together. */
	LEVEL_FATAL,
};

struct file_line {
	/* from the folder in which kchaos was started; nullptr: there is no line */
	char *file;
	int32_t line;
};

struct review_finding {
	/* A later release may have recorded a name that this one does not know. */
	char *rule;
	enum review_level level;
	bool is_accepted;
	/* `other`: the line that the first one does not agree with */
	struct file_line at, other;
	/* The mistake with its consequence, and what to write instead; without full stops. */
	char *text, *fix;
};

/* Where a node, or one of its settings, is written. */
struct setting_line {
	char *node;
	/* nullptr: the service itself */
	char *key;
	struct file_line at;
};

struct review {
	bool is_done;
	struct review_finding *findings;
	size_t n_findings;
	struct setting_line *lines;
	size_t n_lines;
};

void file_line_release(struct file_line *at);
void review_release(struct review *r);
[[nodiscard]] struct review review_copy(const struct review *from);

/* Copies all texts. */
void review_add(struct review *r, const struct review_finding *finding);
void review_add_setting_line(struct review *r, const struct setting_line *line);

/* The findings that are not accepted, and have this level or a higher one. */
[[nodiscard]] size_t review_count(const struct review *r, enum review_level least);
/* Adds the rules of the findings that are accepted, or of the others; each once. */
void review_list_rules(const struct review *r, bool accepted, struct text_list *out);

/* The line of a setting. `node` nullptr: in the first node that has it. nullptr: it is not written. */
[[nodiscard]] const struct file_line *review_line_of(const struct review *r,
						     const char *node, const char *key);
/* The line that a message about a node is about: that of a setting which it names, or else the node's. nullptr: it names no node. */
[[nodiscard]] const struct setting_line *review_line_in(const struct review *r,
							const char *message);

#endif
