#include "model/messages/labels.h"

#include "base/base.h"

static const struct {
	const char *english, *russian;
} labels[] = {
	/* the table of nodes */
	{"node", "узел"},
	{"name", "имя"},
	{"roles", "роли"},
	{"process", "процесс"},
	{"controller", "контроллер"},
	{"broker", "брокер"},
	{"leaders", "лидер партиций"},
	{"in sync", "синхронных реплик"},
	{"under min", "ISR ниже минимума"},
	{"offline", "недоступно"},
	{"disk", "диск"},
	{"rack", "стойка"},
	{"host", "хост"},
	{"broker,controller", "брокер, контроллер"},
	{"broker, controller", "брокер, контроллер"},
	/* states of a node */
	{"running", "работает"},
	{"paused", "приостановлен"},
	{"stopped", "остановлен"},
	{"gone", "удалён"},
	{"unknown", "неизвестно"},
	{"hit", "под действием отказа"},
	{"silent", "не отвечает"},
	{"answers", "отвечает"},
	{"active", "активный"},
	{"fenced", "исключён"},
	{"unfenced", "в кластере"},
	{"unregistered", "не зарегистрирован"},
	/* how a phase ended */
	{"time", "по времени"},
	{"until", "по условию"},
	{"timeout", "по тайм-ауту"},
	{"left out", "пропущена"},
	{"given up", "ожидание прекращено"},
	{"cut short by a signal", "прервана сигналом"},
	{"interrupted", "прервана"},
	{"interrupted: the cluster was removed from outside",
	 "прервана: кластер удалён извне"},
	/* the environment of a run */
	{"system", "система"},
	{"kernel", "ядро"},
	{"cpu model", "процессор"},
	{"kafka version", "версия Kafka"},
	{"cpus", "процессоров"},
	{"memory_mib", "память, МиБ"},
	{"image", "образ"},
	{"volumes added", "добавлены тома"},
	{"image used", "использованный образ"},
	{"image id", "идентификатор образа"},
	{"quorum", "кворум"},
	{"engine", "демон Docker"},
	{"engine host", "машина с Docker"},
	{"engine memory MiB", "память машины с Docker, МиБ"},
	{"librdkafka artefact", "известные дефекты librdkafka"},
	{"cpu priority", "приоритет на процессоре"},
	{"cpu priority detail", "приоритет на процессоре, подробности"},
	{"companions", "другие сервисы"},
	{"adopted", "уже работавший кластер"},
};

const char *label_in(const char *english, enum lang lang)
{
	for (size_t i = 0; lang == LANG_RU && i < ARRAY_LEN(labels); i++)
		if (strcmp(labels[i].english, english) == 0)
			return labels[i].russian;
	return english;
}
