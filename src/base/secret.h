/*
 * secret.h - the secret values that this process has read, and their masking (docs/reference/secrets.md).
 *
 * Readers of the user's files add values. Errors, diagnostics, the log, node logs and the texts of events are masked
 * where they are built, so their callers need not do it. Only single texts are masked, never a whole JSON document,
 * a name or a number.
 * Owner: the process; arguments are copied, and the caller frees each returned text. Threads: any. Fails: never.
 */
#ifndef BASE_SECRET_H
#define BASE_SECRET_H

#include "base/base.h"

#define SECRET_MASK "***"

/* ---- secret_parts.c: what was read ---- */

/* A property or variable. Unless it is harmless (harmless.h), its value and the parts of its value are secret. */
void secret_add_setting(const char *name, const char *value);
/* The parts of a command or file that may appear alone: v of k=v, "k: v" and "--k v", passwords in URLs, lines of keys. */
void secret_add_parts(const char *text);
/* A text that is recorded anyway, such as a name or a list of addresses. It and its items are never masked. */
void secret_add_public(const char *text);
/* A variable that is used in a harmless place, whatever its name is. */
void secret_allow_variable(const char *name, const char *value);
/* The value if it is harmless; else SECRET_MASK. */
char *secret_shown_setting(const char *name, const char *value);

/* ---- secret_guess.c: what could not be read ---- */

/* A line with a '*' for each character of what looks like a secret. Quotes and brackets stay. */
char *secret_mask_unparsed(const char *line);

/* ---- secret.c: the set of values ---- */

/* `written`: the text that was expanded to `value`, to be shown in its place; or NULL. */
void secret_add(const char *value, const char *written);
void secret_exempt(const char *value);
bool secret_is_exempt(const char *value);
void secret_forget_all(void);
/* While more values are expected, the logs of services are held back, because they may have them already. */
void secret_expect_more(bool does);
bool secret_expects_more(void);

/* The text before its variables were expanded; a copy of `text` if it had none. */
char *secret_as_written(const char *text);

/* A secret that may as well be an ordinary word or number is masked only where it stands as a value: k=v, "v", :v@ */
char *secret_mask(const char *text);
/* May `masked` be what masking has made of `plain`? Names are compared so, of which only one was masked. */
bool secret_masked_fits(const char *masked, const char *plain);
/* For the output of commands, which is not analysed: masks those secrets wherever they are a whole word. */
char *secret_mask_output(const char *text);
/* As secret_mask(), with a '*' for each character, so that columns stay where they are. */
char *secret_mask_columns(const char *text);

#endif
