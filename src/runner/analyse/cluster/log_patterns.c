/*
 * log_patterns.c - explains lines of the nodes' logs in plain words, and counts them by phase.
 *
 * The texts are those of Kafka 3.3 to 4.4. log_warnings.c has the warnings that are not in the table.
 * These rows only explain: no number and no verdict depends on them.
 */
#include "base/mem.h"
#include "base/sieve.h"
#include "base/system_text.h"
#include "model/plan/probe_topic.h"
#include "runner/analyse/cluster/log_warnings.h"
#include "runner/analyse/cluster/steps.h"

/* It is meant only with the C library's words for a name server that failed. */
static const char failed_lookup[] = "UnknownHostException: ";

/* The words say no more than the line does, also when it is written at a start or at each retry.
 * The first that fits counts, and tells most. '#' in the words: the number or name right behind the
 * needle; of refused writes, their topic. */
/* clang-format off */
static const struct log_pattern {
	enum log_subject subject;
	const char *needle, *words, *russian;
} log_patterns[] = {
	{LOG_ABOUT_FAILURE, SYSTEM_TEXT_NO_SPACE,
	 "had a full disk",
	 "исчерпал место на диске"},
	{LOG_ABOUT_FAILURE, "java.lang.OutOfMemoryError",
	 "ran out of memory",
	 "исчерпал память"},
	{LOG_ABOUT_FAILURE, "Stopping serving logs in",
	 "stopped using a log directory",
	 "отказался от каталога с данными"},
	{LOG_ABOUT_FAILURE, "CorruptRecordException",
	 "found corrupt records",
	 "нашёл повреждённые записи"},
	{LOG_ABOUT_FAILURE, "Found invalid messages in log segment",
	 "found corrupt records in a log",
	 "нашёл повреждённые записи в файле партиции"},
	{LOG_ABOUT_FAILURE, "Encountered fatal fault",
	 "had a fatal error",
	 "столкнулся с фатальной ошибкой"},
	{LOG_ABOUT_FAILURE, "Exiting Kafka due to fatal exception",
	 "exited because of a fatal error",
	 "завершился из-за фатальной ошибки"},
	{LOG_ABOUT_FAILURE, "unable to register with the controller quorum",
	 "exited because it could not register with the quorum",
	 "завершился: не смог зарегистрироваться в кворуме"},
	{LOG_ABOUT_FAILURE, "using an unclean election",
	 "elected an out-of-sync replica as leader (unclean election)",
	 "сделал лидером несинхронную реплику"},
	{LOG_ABOUT_FAILURE, "UNCLEAN partition change",
	 "elected an out-of-sync replica as leader (unclean election)",
	 "сделал лидером несинхронную реплику"},
	{LOG_ABOUT_REFUSED_WRITE, "NotEnoughReplicasException: ",
	 "refused writes to #, whose ISR was smaller than min.insync.replicas",
	 "отклонял запись в #: в ISR было меньше реплик, чем min.insync.replicas"},
	{LOG_ABOUT_QUORUM, "Did not receive fetch request from the majority of the voters",
	 "was the quorum leader, but received no requests from a majority",
	 "был лидером кворума, но не получал запросов от большинства участников"},
	{LOG_ABOUT_QUORUM, "Becoming the active controller at epoch ",
	 "became the active controller, epoch #",
	 "стал активным контроллером, эпоха #"},
	{LOG_ABOUT_QUORUM, "Renouncing the leadership due to a metadata log event",
	 "is no longer the active controller",
	 "перестал быть активным контроллером"},
	{LOG_ABOUT_QUORUM, "Completed transition to ResignedState",
	 "was no longer the leader of the quorum (resigned)",
	 "сложил с себя лидерство в кворуме"},
	{LOG_ABOUT_QUORUM, "to Prospective state due to fetch timeout",
	 "had no contact with the quorum leader and started a pre-vote",
	 "потерял связь с лидером кворума и начал предварительное голосование"},
	{LOG_ABOUT_QUORUM, "Become candidate due to fetch timeout",
	 "had no contact with the quorum leader and became a candidate",
	 "потерял связь с лидером кворума и выдвинулся на выборы"},
	{LOG_ABOUT_QUORUM, "Completed transition to CandidateState",
	 "became a candidate for quorum leader",
	 "выдвинулся на выборы лидера кворума"},
	{LOG_ABOUT_CONNECTION, failed_lookup,
	 "could not look up a name, because the name server failed",
	 "не смог найти адрес по имени из-за сбоя сервера имён"},
	{LOG_ABOUT_CONNECTION, "could not be established. ",
	 "could not connect to a node",
	 "не мог соединиться с узлом кластера"},
	{LOG_ABOUT_CONNECTION, "Error connecting to node ",
	 "could not connect to a node",
	 "не мог соединиться с узлом кластера"},
	{LOG_ABOUT_BROKER, "OutOfOrderSequenceException: ",
	 "refused records whose sequence number it did not expect",
	 "отклонял записи с неожиданным порядковым номером"},
	{LOG_ABOUT_BROKER, "Fencing broker ",
	 "fenced broker #, because its session expired",
	 "отстранил брокер #: его сессия истекла"},
	{LOG_ABOUT_BROKER, "Unable to send a heartbeat because",
	 "could not send a heartbeat to the controller",
	 "не смог сообщить контроллеру, что работает"},
	{LOG_ABOUT_BROKER, "DUPLICATE_BROKER_REGISTRATION",
	 "logged a registration that was refused, because an earlier one was still valid",
	 "сообщил об отказе в регистрации: прежняя ещё действовала"},
	{LOG_ABOUT_BROKER, "Shrinking ISR from",
	 "requested to shrink an ISR",
	 "запросил сокращение ISR"},
	{LOG_ABOUT_BROKER, "Timed out waiting for the controller to approve controlled shutdown",
	 "stopped waiting for the controller to approve its shutdown",
	 "перестал ждать согласия контроллера на остановку"},
	{LOG_ABOUT_BROKER, "since no clean shutdown file was found",
	 "found no sign of a clean shutdown, and checked its logs",
	 "не нашёл признака штатной остановки и проверил свои данные"},
	{LOG_ABOUT_GROUP, " has failed, removing it from the group",
	 "stopped waiting for a silent member of a consumer group, and removed it",
	 "перестал ждать замолчавшего участника группы консьюмеров и исключил его"},
	{LOG_ABOUT_ROUTINE, "The broker has been unfenced",
	 "was unfenced",
	 "снова допущен к работе"},
	{LOG_ABOUT_ROUTINE, "Beginning controlled shutdown",
	 "started a controlled shutdown",
	 "начал штатную остановку"},
	{LOG_ABOUT_ROUTINE, "Kafka Server started",
	 "had started",
	 "запустился"},
	{LOG_ABOUT_ROUTINE, "from now on will use node ",
	 "tried # as the controller",
	 "обращался к # как к контроллеру"},
};
/* clang-format on */

#define NAME_LETTERS "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-"

enum { LONGEST_NAME = 40, LONGEST_TOPIC = 249 };

/* "became the active controller, epoch 7": `name` stands for the '#'. */
static char *log_pattern_format(const char *words, const char *name)
{
	const char *mark = strchr(words, '#');

	return mark ? xasprintf("%.*s%s%s", (int)(mark - words), words, name, mark + 1)
		    : xstrdup(words);
}

/* Of "... for partition pay-ments-0, ...". Caller frees. */
static char *log_line_topic(const char *line)
{
	static const char before[] = " for partition ";
	const char *at = strstr(line, before);
	size_t len = at ? strspn(at += strlen(before), NAME_LETTERS ".") : 0;

	while (len > 0 && at[len - 1] != '-')
		len--;
	return len > 1 && len <= LONGEST_TOPIC + 1 ? xstrndup(at, len - 1) : xstrdup("?");
}

/* What stands for the '#'. Caller frees. */
static char *log_line_name(const struct log_pattern *p, const char *line)
{
	const char *behind = strstr(line, p->needle) + strlen(p->needle);
	size_t len = strspn(behind, NAME_LETTERS);

	if (p->subject == LOG_ABOUT_REFUSED_WRITE)
		return log_line_topic(behind);
	return xstrndup(behind, len > LONGEST_NAME ? LONGEST_NAME : len);
}

/* NULL: a line that means nothing here. */
static const struct log_pattern *log_pattern_match(const char *line)
{
	struct sieve text;

	sieve_init(&text, line);
	for (size_t i = 0; i < ARRAY_LEN(log_patterns); i++)
		if (sieve_has(&text, log_patterns[i].needle) &&
		    (log_patterns[i].needle != failed_lookup ||
		     system_error_in(line, SYSTEM_LOOKUP_FAILED)))
			return &log_patterns[i];
	return NULL;
}

bool log_line_is_explained(const char *line)
{
	return log_pattern_match(line) != NULL;
}

/* -1: in none. */
static int log_pattern_phase_at(const struct findings *f, int64_t at_ns)
{
	size_t phase = findings_phase_at(f, at_ns);

	return phase < f->run->header.plan.n_phases ? (int)phase : -1;
}

static struct log_pattern_row *log_pattern_find_row(struct findings *f, int phase,
						    int32_t node, const char *words)
{
	for (size_t i = 0; i < f->n_log_patterns; i++)
		if (f->log_patterns[i].phase == phase &&
		    f->log_patterns[i].node == node &&
		    strcmp(f->log_patterns[i].words.en, words) == 0)
			return &f->log_patterns[i];
	return NULL;
}

/* Lines come in the order of time, so rows are by their first one. */
static void log_pattern_count_line(struct findings *f, int phase,
				   const struct node_log_line *line,
				   const struct log_pattern *p)
{
	SCOPED(text_free) char *name = log_line_name(p, line->text);
	char *words = log_pattern_format(p->words, name);
	struct log_pattern_row *row = log_pattern_find_row(f, phase, line->node, words);

	if (row) {
		free(words);
	} else {
		row = GROW(f->log_patterns, f->n_log_patterns);
		*row = (struct log_pattern_row){
			.phase = phase,
			.node = line->node,
			.words = {.en = message_pool_keep(words),
				  .ru = message_pool_keep(
					  log_pattern_format(p->russian, name)),
				  .id = MSG_COUNT},
			.first_ns = line->at_ns,
			.subject = p->subject,
			.rank = (unsigned)(p - log_patterns),
			.line = xstrdup(line->text),
			.topic = p->subject == LOG_ABOUT_REFUSED_WRITE ? xstrdup(name)
								       : NULL};
	}
	row->count++;
	row->last_ns = line->at_ns;
}

/* Confluent 8 prints the lines of these loggers twice. */
static bool log_line_may_be_doubled(const struct node_log_line *line)
{
	return strstr(line->text, " (kafka.") ||
	       strstr(line->text, " (state.change.logger)");
}

/* Empties the second line of each pair, if nearly all of the node's come in pairs. Otherwise equal lines are events of
 * the same millisecond. */
static void log_lines_undouble(struct node_log_line *lines, size_t len, int32_t node)
{
	const char *before = "";
	size_t *copies = NULL, n_copies = 0, n = 0;

	for (size_t i = 0; i < len; i++) {
		bool is_copy;

		if (lines[i].node != node || !log_line_may_be_doubled(&lines[i]))
			continue;
		n++;
		is_copy = strcmp(before, lines[i].text) == 0;
		if (is_copy)
			*GROW(copies, n_copies) = i;
		before = is_copy ? "" : lines[i].text;
	}
	for (size_t i = 0; 2 * n_copies + n / 10 >= n && i < n_copies; i++)
		lines[copies[i]].text[0] = '\0';
	free(copies);
}

/* A log that cannot be read is no reason to refuse the run: no number rests on it. */
void find_log_patterns(struct findings *f)
{
	struct err e = {0};
	struct node_log_line *lines;
	size_t len;

	if (!f->run->dir) /* a run that was never on a disk */
		return;
	if (run_log_lines(f->run, f->begin_ns, f->end_ns, &lines, &len, &e) < 0) {
		*GROW(f->notes, f->n_notes) = MESSAGE(NOTE_LOGS_UNREADABLE, e.msg);
		return;
	}
	for (size_t i = 0; i < f->run->header.topology.len; i++)
		log_lines_undouble(lines, len, f->run->header.topology.nodes[i].id);
	for (size_t i = 0; i < len; i++) {
		int phase = log_pattern_phase_at(f, lines[i].at_ns);
		const struct log_pattern *p = phase < 0
						      ? NULL
						      : log_pattern_match(lines[i].text);

		if (p && !strstr(lines[i].text, "[Partition " PROBE_TOPIC_PREFIX))
			log_pattern_count_line(f, phase, &lines[i], p);
	}
	run_log_lines_free(lines, len);
}
