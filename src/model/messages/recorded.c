#include "model/messages/recorded.h"

#include "base/pattern.h"
#include "base/str.h"
#include "model/messages/catalogue.h"

#include <ctype.h>

/* '*' stands for any text; in the Russian one "{0}" is the first of them. The first that fits counts. */
/* clang-format off */
static const struct recorded_row {
	const char *english, *russian;
} recorded_rows[] = {
	{"no consumer group reads a topic", "ни одна группа консьюмеров не читает топиков"},
	{"the application writes only in transactions or with Kafka Streams", "приложение пишет только в транзакциях или через Kafka Streams"},
	{"the application writes only with Kafka Connect", "приложение пишет только через Kafka Connect"},
	{"the application was not seen to write to a topic", "не видно, чтобы приложение писало в топики"},
	{"no program or service of the application is known to be a running client", "среди программ и сервисов приложения не видно работающих клиентов"},
	{"no results of a reader were found, and another kill follows", "результаты читателей не найдены, а принудительное завершение ещё будет"},
	{"no faults were active", "действующих отказов не было"},
	{"kchaos has not started it", "его запустил не kchaos"},
	{"it has a network_mode", "у него задан network_mode"},
	{"it has a writable mount", "у него есть том или каталог, открытый для записи"},
	{"no member of its groups is seen", "участников его групп не видно"},
	{"a URL or a command may show the results of only one instance", "URL или команда могут показывать результаты лишь одного экземпляра"},
	{"it would have the same *", "у него был бы тот же {0}"},
	{"it ended by itself", "он завершился сам"},
	{"the first one ended meanwhile", "первый тем временем завершился"},
	{"its groups got no additional member", "участников в его группах не прибавилось"},
	{"it did not join the groups of the first", "он не вошёл в группы первого"},
	{"Connect gives it no task of a worker that has just stopped", "Connect не передаёт ему задачи только что остановленного исполнителя"},
	{"it is no container", "это не контейнер"},
	{"the application has written to none of its topics", "приложение не писало в свои топики"},
	{"no program or client service of the application is running", "ни одна программа и ни один сервис приложения не работают"},
	{"the machine was busy", "машина была занята"},
	{"not all were verified", "проверены не все"},
	{"an action failed", "действие не удалось"},
	{"it lost requests", "запросы терялись"},
	{"ids not verified", "идентификаторы не проверены"},
	{"the generator lagged", "генератор отставал"},
	{"the generator was the limit", "пределом был генератор"},
	{"not all was sent", "отправлено не всё"},
	{"the broker listened before tcpdump had started", "брокер начал принимать соединения раньше, чем начался захват"},
	{"'*' has no effect without '*'", "{0} не действует без {1}"},
	{"'*' has no effect with '*'", "{0} не действует вместе с {1}"},
	{"'*' has no effect: '*' is the same property", "{0} не действует: {1} — то же самое свойство"},
	{"'*' has no effect on a consumer", "{0} не действует на консьюмера"},
	{"'*' has no effect on a producer", "{0} не действует на продюсера"},
	{"'*' is limited to * by 'retry.backoff.max.ms'", "{0} ограничено значением retry.backoff.max.ms: {1}"},
	{"the bytes of the batch of offsets * to * (*, byte *) do not have its checksum",
	 "у пакета с офсетами от {0} до {1} ({2}, байт {3}) неверная контрольная сумма"},
	{"the topic is compacted, by each replica for itself", "топик уплотняется, и каждая реплика делает это сама"},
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
	{"cut short by a signal", "сигналом"},
	{"at least *% of scheduled records succeeded in time*", "вовремя обслужено не менее {0} % запланированного{1}"},
	{"*% (*, * of * in time)", "{0} % ({1}, {2} из {3} вовремя)"},
	{"in '*' it expected *, and observed *", "в фазе «{0}» ожидалось: {1}; наблюдалось: {2}"},
	/* Why an action failed. */
	{"no effect: node * (*) would be cut off from *, but none of these has an address and such a port now*",
	 "узел {0} ({1}) не отрезан, потому что у другой стороны сейчас нет адреса с таким портом{3}"},
	{"no effect: no session of group * has expired", "не действует: ни одна сессия группы {0} не истекла"},
	{"no effect: * is so already*", "не действует: узлы уже в таком состоянии"},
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

/* The text of a star may be a sentence of its own. */
/* NOLINTNEXTLINE(misc-no-recursion): a star is shorter than the text it is in */
void recorded_in_russian(const char *text, struct strbuf *out)
{
	struct text_list stars = {0};
	size_t i = 0;

	while (i < ARRAY_LEN(recorded_rows) &&
	       !pattern_extract(recorded_rows[i].english, text, &stars))
		i++;
	if (i == ARRAY_LEN(recorded_rows)) {
		units_in_russian(text, out);
		return;
	}
	for (const char *at = recorded_rows[i].russian; *at; at++) {
		if (*at != '{') {
			strbuf_addch(out, *at);
			continue;
		}
		recorded_in_russian(stars.items[at[1] - '0'], out);
		at += strlen("0}");
	}
	text_list_release(&stars);
}
