#include "messages/recorded.h"

#include "base/str.h"
#include "messages/catalogue.h"

#include <ctype.h>

/* '*' stands for any text; in the Russian one "{0}" is the first of them. The first that fits counts. */
/* clang-format off */
static const struct recorded_row {
	const char *english, *russian;
} recorded_rows[] = {
	{"* was not running when kchaos attached to the cluster; it is not changed", "{0} не работал, когда kchaos подключился к кластеру, и оставлен как есть"},
	{"cluster.variables of the scenario have no effect, because the cluster is adopted and keeps its settings",
	 "cluster.variables сценария не действуют: используется уже работающий кластер со своими настройками"},
	{"the cluster has no topic __consumer_offsets; it creates the topic for the consumer groups of this run and keeps it",
	 "в кластере нет топика __consumer_offsets; он создаёт его для групп консьюмеров этого прогона и оставляет"},
	{"the first phase started although not all replicas were in sync: *", "первая фаза началась, хотя синхронны были не все реплики: {0}"},
	{"the log lines of the controllers are missing: they are neither in the containers' logs nor in *; with apache/kafka 3.x, take * out of *",
	 "строк лога контроллеров нет ни в логах контейнеров, ни в {0}; для apache/kafka 3.x уберите {1} из {2}"},
	{"all brokers have exited, so no record is read back", "все брокеры завершились, поэтому контрольного чтения не будет"},
	{"no consumer group reads a topic", "ни одна группа консьюмеров не читает топиков"},
	{"the application writes only in transactions or with Kafka Streams", "приложение пишет только в транзакциях или через Kafka Streams"},
	{"the application writes only with Kafka Connect", "приложение пишет только через Kafka Connect"},
	{"the application has written to none of its topics", "приложение не писало в свои топики"},
	{"no program or client service of the application is running", "ни одна программа и ни один сервис приложения не работают"},
	{"the broker listened before tcpdump had started", "брокер начал принимать соединения раньше, чем начался захват"},
	{"the replicas were not compared: *", "реплики не сравнивались: {0}"},
	{"the latency of the load was not stable after * s; the first phase starts nevertheless",
	 "задержка нагрузки не стабилизировалась за {0} с; первая фаза всё равно начинается"},
	{"'*' of phase '*' was scheduled at * and starts * late, because the previous action took too long",
	 "действие {0} фазы «{1}» было назначено на {2} и началось с опозданием на {3}: предыдущее действие затянулось"},
	{"the wall clock moved by * relative to the monotonic clock; times from Docker can be wrong by this amount",
	 "системные часы сдвинулись на {0} относительно монотонных; на столько же может ошибаться время, которое сообщает Docker"},
	{"* did not respond within *, so its faults are still active; run 'kchaos heal *' when it responds again",
	 "{0}: нет ответа за {1}, поэтому его отказы ещё действуют; когда он ответит, выполните «kchaos heal {2}»"},
	{"topic '*' exists: the run writes test records into it, which its consumers receive and which stay there",
	 "топик {0} уже существует: прогон пишет в него тестовые записи; его консьюмеры их получат, и они в нём останутся"},
	{"'*' has no effect without '*'", "{0} не действует без {1}"},
	{"'*' has no effect with '*'", "{0} не действует вместе с {1}"},
	{"'*' has no effect: '*' is the same property", "{0} не действует: {1} — то же самое свойство"},
	{"'*' has no effect on a consumer", "{0} не действует на консьюмера"},
	{"'*' has no effect on a producer", "{0} не действует на продюсера"},
	{"'*' is limited to * by 'retry.backoff.max.ms'", "{0} ограничено значением retry.backoff.max.ms: {1}"},
	{"group *: its coordinator has 1 replica, on *; while * is down, no member can join or commit",
	 "у координатора группы {0} одна реплика, на {1}; пока {2} не работает, нельзя войти в группу и зафиксировать смещения"},
	{"the bytes of the batch of offsets * to * (*, byte *) do not have its checksum",
	 "у пакета с офсетами от {0} до {1} ({2}, байт {3}) неверная контрольная сумма"},
	{"the topic is compacted, by each replica for itself", "топик уплотняется, и каждая реплика делает это сама"},
	/* Fatal errors of clients. */
	{"fatal: *; replaced the producer by one with the same transactional id",
	 "фатальная ошибка {0}; создан новый продюсер с тем же transactional.id"},
	{"fatal: *; replaced the producer", "фатальная ошибка {0}; создан новый продюсер"},
	{"fatal: *; no new producer: *",
	 "фатальная ошибка {0}; нового продюсера создать не удалось: {1}"},
	{"fatal: the Java client has ended: *", "клиент Java завершился: {0}"},
	{"fatal: *", "фатальная ошибка {0}"},
	/* Defects of librdkafka. They are recorded as one list, so a row ends with the rest of it. */
	{"librdkafka *: *", "librdkafka {0}: {1}"},
	{"; *", "; {0}"},
	{" (fixed in *)*", " (исправлено в {0}){1}"},
	{"after a disconnect or time-out an idempotent producer can fail for good; it is replaced, and the outcome of its records in flight is unknown*",
	 "после разрыва соединения или тайм-аута идемпотентный продюсер может отказать окончательно; он заменяется новым, и результат уже отправленных записей неизвестен{0}"},
	{"an idempotent producer can fail to send a large batch again (*)*",
	 "идемпотентный продюсер может не суметь повторно отправить большой пакет{1}"},
	{"a client that finds a leader moved needs a metadata request to find the new one*",
	 "после смены лидера клиенту нужен запрос метаданных, чтобы найти нового{0}"},
	{"a metadata request to an unreachable broker holds up finding a new group coordinator*",
	 "запрос метаданных к недоступному брокеру задерживает поиск нового координатора группы{0}"},
	{"a consumer waits 0.5 s after a change of leader*",
	 "после смены лидера консьюмер ждёт 0,5 с{0}"},
	{"a consumer waits 1 s after a change of leader to check its offset*",
	 "после смены лидера консьюмер ждёт 1 с, чтобы проверить своё смещение{0}"},
	{"a passing metadata error makes a client forget its topics*",
	 "из-за временной ошибки метаданных клиент забывает свои топики{0}"},
	{"a client that has lost all brokers may go on with the bootstrap brokers only*",
	 "клиент, потерявший связь со всеми брокерами, может продолжить работу только с bootstrap-серверами{0}"},
	{"planned disconnects can be reported as \"all brokers down\"*",
	 "плановые отключения могут вызывать ошибку _ALL_BROKERS_DOWN{0}"},
	{"a client with outdated metadata may go on asking the brokers that it has it from*",
	 "клиент с устаревшими метаданными может и дальше запрашивать их у тех же брокеров{0}"},
	{"when records of an idempotent producer time out (message.timeout.ms), it sends again what was in flight: duplicates without any defect of the cluster*",
	 "когда у записей идемпотентного продюсера истекает message.timeout.ms, он повторяет уже отправленные, и появляются дубликаты, хотя кластер исправен{0}"},
	{"an idempotent producer that waits for the answers to five requests uses up to a core of CPU*",
	 "идемпотентный продюсер, ожидающий ответов на пять запросов, занимает до одного ядра процессора{0}"},
	/* Why a run ended before the first fault. */
	{"*, while programs of this machine waited for a CPU * % of the time", "{0}; программы на этой машине {1} % времени ждали процессора"},
	{"responses to '*' took up to *", "ответы на запросы «{0}» занимали до {1}"},
	{"in '*' it expected *, and observed *", "в фазе «{0}» ожидалось: {1}; наблюдалось: {2}"},
	/* Why there is no chart. */
	{"there is no gnuplot to draw with: install gnuplot-nox and fonts-dejavu-core",
	 "нет программы gnuplot, которая его рисует (установите gnuplot-nox и fonts-dejavu-core)"},
	/* As earlier versions recorded it. */
	{"an idempotent producer can become fatal after a disconnect or time-out; it is made anew and its records in flight are of unknown outcome (*; fixed in *)",
	 "после разрыва соединения или тайм-аута идемпотентный продюсер может отказать окончательно; он заменяется новым, и результат уже отправленных записей неизвестен ({0}; исправлено в {1})"},
	{"a metadata request waiting on an unreachable broker holds up finding new leaders and coordinators (*; fixed in *)",
	 "запрос метаданных к недоступному брокеру задерживает поиск новых лидеров и координаторов ({0}; исправлено в {1})"},
	{"a consumer waits fetch.error.backoff.ms (500 ms) after a change of leader (*; fixed in *)",
	 "после смены лидера консьюмер ждёт fetch.error.backoff.ms, 500 мс (исправлено в {1})"},
	{"the topic cache is dropped on transient metadata errors (*; fixed in *)",
	 "из-за временной ошибки метаданных клиент забывает свои топики (исправлено в {1})"},
	{"the first record to a partition waits up to 1 s for its leader; hence the warm-up (*; fixed in *)",
	 "первая запись в партицию ждёт её лидера до 1 с, поэтому нужен прогрев (исправлено в {1})"},
	{"when records of an idempotent producer time out (message.timeout.ms), the client starts a new epoch and sends again what was in flight: *",
	 "когда у записей идемпотентного продюсера истекает message.timeout.ms, он начинает новую эпоху и повторяет уже отправленные, и появляются дубликаты, хотя кластер исправен"},
	{"the threads of an idempotent producer turn without waiting while five records of a partition are unanswered and more are waiting: *",
	 "идемпотентный продюсер, ожидающий ответов на пять запросов, занимает до одного ядра процессора"},
	{"the load had not settled in after * s: the first phase begins all the same",
	 "задержка нагрузки не стабилизировалась за {0} с; первая фаза всё равно начинается"},
};
/* clang-format on */

static const struct {
	const char *english, *russian;
} units[] = {
	{"s", "с"},     {"ms", "мс"},   {"us", "мкс"},  {"min", "мин"},
	{"h", "ч"},     {"B", "Б"},     {"KiB", "КиБ"}, {"MiB", "МиБ"},
	{"GiB", "ГиБ"}, {"TiB", "ТиБ"}, {"MB", "МБ"},   {"%", "%"},
};

/* The Russian unit that `p` begins with; NULL: none, or a longer word. */
static const char *unit_at(const char *p, size_t *len)
{
	for (size_t i = 0; i < ARRAY_LEN(units); i++) {
		size_t n = strlen(units[i].english);

		if (strncmp(p, units[i].english, n) != 0 ||
		    isalnum((unsigned char)p[n]) || p[n] == '_')
			continue;
		*len = n;
		return units[i].russian;
	}
	return NULL;
}

static size_t number_len(const char *p)
{
	size_t n = strspn(p, "0123456789");

	if (n && p[n] == '.' && isdigit((unsigned char)p[n + 1]))
		n += 1 + strspn(p + n + 1, "0123456789");
	return n;
}

static void number_in_russian(const char *p, size_t n, struct strbuf *out)
{
	for (size_t i = 0; i < n; i++)
		strbuf_addch(out, (char)(p[i] == '.' ? ',' : p[i]));
}

/* "±0.20" has no unit of its own. Returns its length. */
static size_t error_bar_in_russian(const char *text, struct strbuf *out)
{
	size_t sign = strlen("±"), n = number_len(text + sign), unit_len;

	if (text[sign + n] == ' ' && unit_at(text + sign + n + 1, &unit_len))
		n = 0;
	number_in_russian(text, sign + n, out);
	return sign + n;
}

void units_in_russian(const char *text, struct strbuf *out)
{
	bool in_word = false;

	if (number_len(text) == strlen(text)) {
		number_in_russian(text, strlen(text), out);
		return;
	}
	while (*text) {
		size_t n = in_word ? 0 : number_len(text), unit_len = 0;
		bool gap = n && text[n] == ' ';
		const char *unit = n ? unit_at(text + n + gap, &unit_len) : NULL;

		if (str_starts(text, "±")) {
			text += error_bar_in_russian(text, out);
			in_word = false;
			continue;
		}
		if (unit && (gap || *unit == '%')) {
			number_in_russian(text, n, out);
			strbuf_addf(out, "%s%s", gap ? " " : "", unit);
			text += n + gap + unit_len;
			continue;
		}
		/* A minus continues a word (kafka-4), but begins none (-0.01 s). */
		in_word = isalnum((unsigned char)*text) || strchr("._/", *text) ||
			  (in_word && *text == '-') || (unsigned char)*text >= 0x80;
		strbuf_addch(out, *text++);
	}
}

enum { STARS = 10 };

struct match {
	const char *from[STARS];
	size_t len[STARS], n;
};

/* NOLINTNEXTLINE(misc-no-recursion): once for each star of a pattern */
static bool recorded_row_fits(const char *pattern, const char *text, struct match *m)
{
	size_t plain = strcspn(pattern, "*");

	if (strncmp(pattern, text, plain) != 0)
		return false;
	text += plain;
	pattern += plain;
	if (!*pattern)
		return !*text;
	for (size_t len = 0;; len++) {
		size_t star = m->n++;

		m->from[star] = text;
		m->len[star] = len;
		if (recorded_row_fits(pattern + 1, text + len, m))
			return true;
		m->n = star;
		if (!text[len])
			return false;
	}
}

/* Each star's text may be a sentence of its own. */
/* NOLINTNEXTLINE(misc-no-recursion): a star is shorter than the text it is in */
static void add_star(const char *from, size_t len, struct strbuf *out)
{
	struct strbuf part = STRBUF_INIT;

	strbuf_add(&part, from, len);
	recorded_in_russian(strbuf_text(&part), out);
	strbuf_release(&part);
}

/* NOLINTNEXTLINE(misc-no-recursion): see add_star() */
static void add_recorded_row(const char *russian, const struct match *m,
			     struct strbuf *out)
{
	for (; *russian; russian++) {
		size_t star;

		if (*russian != '{') {
			strbuf_addch(out, *russian);
			continue;
		}
		star = (size_t)(russian[1] - '0');
		add_star(m->from[star], m->len[star], out);
		russian = strchr(russian, '}');
	}
}

/* NOLINTNEXTLINE(misc-no-recursion): see add_star() */
void recorded_in_russian(const char *text, struct strbuf *out)
{
	for (size_t i = 0; i < ARRAY_LEN(recorded_rows); i++) {
		struct match m = {.n = 0};

		if (recorded_row_fits(recorded_rows[i].english, text, &m)) {
			add_recorded_row(recorded_rows[i].russian, &m, out);
			return;
		}
	}
	units_in_russian(text, out);
}
