#include "application/arrival/table_filter.h"

#include "base/mem.h"
#include "base/strbuf.h"

static bool id_is_uuid(const char *id)
{
	enum { UUID_CHARS = 36 };
	bool is = strlen(id) == UUID_CHARS &&
		  strspn(id, "0123456789abcdefABCDEF-") == UUID_CHARS;

	for (size_t i = 0; is && i < UUID_CHARS; i++)
		is = (id[i] == '-') == (i == 8 || i == 13 || i == 18 || i == 23);
	return is;
}

/* They consist of letters, digits, '-' and '_'. Linux limits an argument to 128 KiB. */
static struct table_filter table_filter_of_assigned(const struct assigned_ids *all)
{
	enum { KEYS_MAX = 120000 };
	struct strbuf keys = STRBUF_INIT;
	bool are_uuids = true;

	for (size_t i = 0; i < all->len; i++) {
		if (keys.len > KEYS_MAX || strlen(all->at[i].text) < LONG_ID_LEAST) {
			strbuf_release(&keys);
			return (struct table_filter){.form = "", .keys = xstrdup("")};
		}
		are_uuids &= id_is_uuid(all->at[i].text);
		strbuf_addf(&keys, "%s '%s'", i ? "," : "in (", all->at[i].text);
	}
	strbuf_addch(&keys, ')');
	return (struct table_filter){.form = are_uuids ? "uuid" : "text",
				     .keys = strbuf_detach(&keys)};
}

struct table_filter table_filter_make(const struct id_series *series,
				      const struct assigned_ids *assigned)
{
	static const char *const forms[] = {[ID_NONE] = "text",
					    [ID_TEXT] = "text",
					    [ID_UUID] = "uuid",
					    [ID_NUMBER] = "number"};
	char first[REQUEST_ID_MAX], last[REQUEST_ID_MAX];
	struct table_filter filter = {.form = forms[series->form]};

	if (assigned && assigned->len)
		return table_filter_of_assigned(assigned);
	filter.keys = xasprintf("between '%s' and '%s'",
				request_id_write(first, series, 0),
				request_id_write(last, series, REQUEST_SEQ_LAST));
	memcpy(filter.part, first + (first[0] == 'k' ? strlen("kc") : 0),
	       sizeof(filter.part) - 1);
	return filter;
}
