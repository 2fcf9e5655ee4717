#include "application/stores/script.h"

#include "base/shell_word.h"
#include "base/strbuf.h"

#include <inttypes.h>

extern const struct asset asset_common_sh;

/* "client=$(command -v mariadb || command -v mysql)" */
static void script_add_client(struct strbuf *out, const struct store *s)
{
	strbuf_addstr(out, "client=$(command -v ");
	for (const char *c = s->clients; *c; c++)
		if (*c == ' ')
			strbuf_addstr(out, " || command -v ");
		else
			strbuf_addch(out, *c);
	strbuf_addch(out, ')');
}

char *store_reading_script(void)
{
	struct strbuf out = STRBUF_INIT;
	const struct store *s;

	strbuf_addf(&out, "%sheld=0.%03d dumped=%d\n", asset_text(&asset_common_sh),
		    (int)(TABLE_HOLD_NS / NS_PER_MS), STORE_DUMPED_MIB << 20);
	for (size_t i = 0; (s = store_at(i)); i++) {
		if (!s->script)
			continue;
		strbuf_addstr(&out, "if ");
		script_add_client(&out, s);
		strbuf_addstr(&out, "; then\nprogram=");
		shell_append_quoted(&out, s->program ? asset_text(s->program) : "");
		strbuf_addf(&out, "\n%sserve \"$@\"\nexit\nfi\n", asset_text(s->script));
	}
	strbuf_addstr(
		&out,
		"fail 'kchaos searches only PostgreSQL, MySQL, MariaDB, MongoDB and Redis'\n");
	return strbuf_detach(&out);
}

char *store_refusal_script(const struct store *s, const char *function, int64_t saved)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addstr(&out, "exec 2>/dev/null\n");
	script_add_client(&out, s);
	strbuf_addf(&out, " || exit\n%s%ssaved=%" PRId64 "\nlogin && %s",
		    asset_text(&asset_common_sh), asset_text(s->script), saved, function);
	return strbuf_detach(&out);
}
