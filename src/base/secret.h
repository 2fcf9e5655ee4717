/*
 * secret.h - the secret values that this process has read, and their masking (docs/reference/touches.md#secrets).
 *
 * A credential is known by its name or form (secret_find.h). Any other value of a setting is a secret, too, unless it is
 * harmless (harmless.h). Readers of the user's input add both. Errors, diagnostics, the log, node logs and the texts of
 * events are masked where they are built, so their callers need not do it. Only single texts are masked, never a whole
 * JSON document, a name or a number.
 * Owner: the process; arguments are copied, and the caller frees each returned text. Threads: any. Fails: never.
 */
#ifndef BASE_SECRET_H
#define BASE_SECRET_H

#include "base/strbuf.h"

#define SECRET_MASK "***"

/* ---- secret_parts.c: what was read ---- */

/* The credentials of any text: a command, URL, body, option, comment or file of configuration. */
void secret_add_text(const char *text);
/* Those that are no words or expressions of a programming language. */
void secret_add_source_code(const char *text);
/* The credentials, and each other value of k=v, "k: v" and "--k v" that is not harmless. */
void secret_add_parts(const char *text);
/* A property or variable. Unless it is harmless, its value and the parts of its value are secret. */
void secret_add_setting(const char *name, const char *value);
/* A text that is recorded anyway, such as a name or a list of addresses. It and its items are never masked. */
void secret_add_public(const char *text);
/* A variable that is used in a harmless place, whatever its name is. */
void secret_allow_variable(const char *name, const char *value);
/* The value if it is harmless; else SECRET_MASK. */
char *secret_shown_setting(const char *name, const char *value);

/* ---- secret_typed.c: what the user has typed ---- */

/* Appends what stands instead of a credential. */
typedef void secret_stand_in_fn(void *arg, const char *name, const char *value,
				struct strbuf *out);
/* Replaces the credentials that the text shows by itself, however short, and those that were read elsewhere. */
char *secret_replace_credentials(const char *text, secret_stand_in_fn *stand_in,
				 void *arg);
char *secret_hide_credentials(const char *text);
/* Hides all other secrets, too. Placeholders, and the host of a text that is a URL, stay for the analysis. */
char *secret_hide(const char *text);
/* The same with a '*' for each character, so that columns stay where they are. */
char *secret_mask_columns(const char *text);

/* ---- secret_guess.c: what could not be read ---- */

/* A line with a '*' for each character of what looks like a secret. Quotes and brackets stay. */
char *secret_mask_unparsed(const char *line);

/* ---- secret.c: the set of values ---- */

/* It is also masked in Base64, and with the escapes of URLs and JSON. `name`: that of a credential; else NULL. */
void secret_add(const char *value, const char *name);
/* A command, URL or body, and the text that was expanded to it. Messages show that one, through secret_hide(). */
void secret_add_typed(const char *text, const char *written);
void secret_exempt(const char *value);
bool secret_is_exempt(const char *value);
/* "kafka", "timed out", "INFO", "30000": it occurs in texts by chance. */
bool secret_is_ordinary(const char *value, size_t len);
void secret_forget_all(void);
/* While more values are expected, the logs of services are held back, because they may have them already. */
void secret_expect_more(bool does);
bool secret_expects_more(void);

/* What is recorded of a typed text: as written, through secret_hide(). Any other text is copied. */
char *secret_as_written(const char *text);
/* As written, with its credentials: for a command that must be run again. */
char *secret_unexpanded(const char *text);

/* The length of the secret that begins at `at` within `text`, or 0. With `out_name`, only credentials count. */
size_t secret_length_at(const char *text, const char *at, const char **out_name);

/* An ordinary secret is masked only where it stands as a value: k=v, "v", :v@ */
char *secret_mask(const char *text);
/* For the output of commands, which is not analysed: masks those secrets wherever they are a whole word. */
char *secret_mask_output(const char *text);
/* May `masked` be what masking has made of `plain`? Names are compared so, of which only one was masked. */
bool secret_masked_fits(const char *masked, const char *plain);

#endif
