/* print.c - prints what the commands have made, and their errors. */
#include "cli/arguments/command.h"

void cli_print_error(const struct err *e)
{
	if (e->kind != ERR_NONE && e->msg[0])
		(void)fprintf(stderr, "kchaos: error: %s [%s]\n", e->msg,
			      code_text(e->code));
}

void cli_print(struct strbuf *text)
{
	(void)fputs(strbuf_text(text), stdout); /* main() checks stdout */
	strbuf_release(text);
}
