/*
 * log_patterns.c - explains lines of the nodes' logs in plain words, and counts them by phase.
 *
 * The texts are those of Kafka 3.3 to 4.4. Lines that are not in the table are ignored, because most lines of
 * a log do not report a problem. These rows only explain: no number and no verdict depends on them.
 */
#include "analyse/findings_steps.h"
#include "base/mem.h"

/* The words say no more than the line does, also when it is written at a start or at each retry.
 * The first that fits counts. '#' in the words: the number or name right behind the needle. */
/* clang-format off */
static const struct log_pattern {
	const char *needle, *words, *russian;
} log_patterns[] = {
	{"No space left on device", "its disk was full",
	 "на диске кончилось место"},
	{"java.lang.OutOfMemoryError", "ran out of memory",
	 "кончилась память"},
	{"Stopping serving logs in", "stopped using a log directory",
	 "отказался от каталога журналов"},
	{"CorruptRecordException", "found corrupt records",
	 "нашёл повреждённые записи"},
	{"Found invalid messages in log segment", "found corrupt records in a log",
	 "нашёл повреждённые записи в журнале"},
	{"Encountered fatal fault", "had a fatal error",
	 "столкнулся с фатальной ошибкой"},
	{"Exiting Kafka due to fatal exception", "exited because of a fatal error",
	 "завершился из-за фатальной ошибки"},
	{"unable to register with the controller quorum", "exited because it could not register with the quorum",
	 "завершился: не смог зарегистрироваться в кворуме"},
	{"Becoming the active controller at epoch ", "became the active controller, epoch #",
	 "стал активным контроллером, эпоха #"},
	{"Renouncing the leadership due to a metadata log event", "is no longer the active controller",
	 "больше не активный контроллер"},
	{"Did not receive fetch request from the majority of the voters", "was the quorum leader, but received no requests from a majority",
	 "был лидером кворума, но не получал запросов от большинства"},
	{"Completed transition to ResignedState", "was no longer the leader of the quorum (resigned)",
	 "больше не был лидером кворума (resigned)"},
	{"to Prospective state due to fetch timeout", "had no contact with the quorum leader and started a pre-vote",
	 "потерял связь с лидером кворума и начал предварительное голосование"},
	{"Become candidate due to fetch timeout", "had no contact with the quorum leader and became a candidate",
	 "потерял связь с лидером кворума и выдвинулся на выборы"},
	{"Completed transition to CandidateState", "became a candidate for quorum leader",
	 "выдвинулся на выборы в кворуме"},
	{"Fencing broker ", "fenced broker #, because its session expired",
	 "исключил (fenced) брокер #: его сессия истекла"},
	{"using an unclean election", "elected an out-of-sync replica as leader (unclean election)",
	 "сделал лидером несинхронную реплику (unclean election)"},
	{"UNCLEAN partition change", "elected an out-of-sync replica as leader (unclean election)",
	 "сделал лидером несинхронную реплику (unclean election)"},
	{"Unable to send a heartbeat because", "could not send a heartbeat to the controller",
	 "не смог отправить контроллеру heartbeat"},
	{"DUPLICATE_BROKER_REGISTRATION", "logged a registration that was refused, because an earlier one was still valid",
	 "сообщил об отказе в регистрации: прежняя ещё действовала"},
	{"The broker has been unfenced", "was unfenced",
	 "снова допущен к работе (unfenced)"},
	{"Shrinking ISR from", "requested to shrink an ISR",
	 "попросил сократить ISR"},
	{"Timed out waiting for the controller to approve controlled shutdown", "stopped waiting for the controller to approve its shutdown",
	 "перестал ждать согласия контроллера на остановку"},
	{"Beginning controlled shutdown", "started a controlled shutdown",
	 "начал плановую остановку"},
	{"since no clean shutdown file was found", "found no sign of a clean shutdown, and checked its logs",
	 "не нашёл признака штатной остановки и проверил журналы"},
	{"Kafka Server started", "had started",
	 "запустился"},
	{"from now on will use node ", "tried # as the controller",
	 "обращался к # как к контроллеру"},
};
/* clang-format on */

enum { LONGEST_NAME = 40 };

/* "became the active controller, epoch 7": `name` stands for the '#'. */
static char *log_pattern_format(const char *words, const char *name)
{
	const char *mark = strchr(words, '#');

	return mark ? xasprintf("%.*s%s%s", (int)(mark - words), words, name, mark + 1)
		    : xstrdup(words);
}

static struct message log_pattern_message(const struct log_pattern *s, const char *behind)
{
	size_t len = strspn(behind, "0123456789abcdefghijklmnopqrstuvwxyz"
				    "ABCDEFGHIJKLMNOPQRSTUVWXYZ_-");
	char *name = xstrndup(behind, len > LONGEST_NAME ? LONGEST_NAME : len);
	struct message m = {.en = log_pattern_format(s->words, name),
			    .ru = log_pattern_format(s->russian, name),
			    .id = MSG_COUNT};

	free(name);
	return m;
}

/* None: a line that means nothing here. */
static struct message log_pattern_match(const char *line)
{
	for (size_t i = 0; i < ARRAY_LEN(log_patterns); i++) {
		const char *at = strstr(line, log_patterns[i].needle);

		if (at)
			return log_pattern_message(&log_patterns[i],
						   at + strlen(log_patterns[i].needle));
	}
	return (struct message){NULL, NULL, MSG_COUNT};
}

/* -1: in none. */
static int log_pattern_phase_at(const struct findings *f, int64_t at_ns)
{
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (f->phases[i].begun && at_ns >= f->phases[i].begin_ns &&
		    at_ns < f->phases[i].end_ns)
			return (int)i;
	return -1;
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

/* Takes `words`. Lines come in the order of time, so rows are by their first one. */
static void log_pattern_count_line(struct findings *f, int phase,
				   const struct node_log_line *line, struct message words)
{
	struct log_pattern_row *row = log_pattern_find_row(f, phase, line->node,
							   words.en);

	if (row) {
		row->count++;
		row->last_ns = line->at_ns;
		message_release(&words);
		return;
	}
	*GROW(f->log_patterns,
	      f->n_log_patterns) = (struct log_pattern_row){.phase = phase,
							    .node = line->node,
							    .words = words,
							    .count = 1,
							    .first_ns = line->at_ns,
							    .last_ns = line->at_ns};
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
		*GROW(f->notes, f->n_notes) = MESSAGE(NOTE_LOGS_UNREADABLE,
						      message_text(e.msg));
		return;
	}
	for (size_t i = 0; i < len; i++) {
		int phase = log_pattern_phase_at(f, lines[i].at_ns);
		struct message words = {NULL, NULL, MSG_COUNT};

		if (phase >= 0)
			words = log_pattern_match(lines[i].text);
		if (words.en)
			log_pattern_count_line(f, phase, &lines[i], words);
	}
	run_log_lines_free(lines, len);
}
