/* tool_output_foreign.c - output of other tools, which cannot answer the question. */
#include "predict/input/tool_output_reader.h"

static const struct foreign_tool {
	const char *name, *lacks;
	/* parts of its output, without spaces and line breaks; NULL follows them */
	const char *signs[9];
} foreign_tools[] = {
	{"kcat",
	 "min.insync.replicas and the quorum",
	 {"(frombroker", ",isrs:", "\"originating_broker\""}},
	{"rpk",
	 "the in-sync replicas or their minimum, and the quorum",
	 {"PARTITIONLEADEREPOCH", "PARTITIONLEADERREPLICAS", "KEYVALUESOURCE",
	  "NAMEPARTITIONSREPLICAS", "IDHOSTPORT", "SUMMARY=======NAME",
	  "In-SyncReplicasHighWatermark", "CLUSTERHEALTHOVERVIEW"}},
};

static const struct foreign_tool *foreign_tool_of(const char *unspaced)
{
	for (size_t i = 0; i < ARRAY_LEN(foreign_tools); i++)
		if (tool_text_has_any(unspaced, foreign_tools[i].signs))
			return &foreign_tools[i];
	return NULL;
}

void tool_name_foreign(const char *text, size_t len, const char *name, struct err *e)
{
	const struct foreign_tool *tool;
	struct strbuf unspaced = STRBUF_INIT;
	struct pasted_text lines;

	pasted_text_init(&lines, text, len);
	for (const char *line; (line = pasted_text_next(&lines));)
		strbuf_add_unspaced(&unspaced, line);
	tool = foreign_tool_of(strbuf_text(&unspaced));
	pasted_text_release(&lines);
	strbuf_release(&unspaced);
	if (!tool)
		return;
	*e = (struct err){0};
	(void)err_set(
		e, CODE_FILE_INVALID,
		"%s is output of %s, which lacks %s; run 'kchaos what-if HOST:PORT', "
		"or save the output of 'kafka-topics --bootstrap-server HOST:PORT "
		"--describe' and of 'kafka-metadata-quorum --bootstrap-server "
		"HOST:PORT describe --replication'",
		name, tool->name, tool->lacks);
}
