/* lang.h - the languages of the reports. */
#ifndef BASE_LANG_H
#define BASE_LANG_H

enum lang { LANG_EN, LANG_RU, LANG_COUNT };

/* `russian` may be NULL: then `text` serves both languages. */
static inline const char *text_in(const char *text, const char *russian, enum lang lang)
{
	return lang == LANG_RU && russian ? russian : text;
}

#endif
