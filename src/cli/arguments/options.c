/* options.c - the table of options, which of them a command allows, and what it means to repeat
 * one. */
#include "cli/arguments/command.h"

#include "base/mem.h"
#include "base/str.h"
#include "cli/arguments/usage.h"
#include "runner/expect/verdict.h"

const struct option_row cli_options[OPTION_COUNT] = {
#define OPTION_ROW(id, name, letter, arg, help) [OPTION_##id] = {name, letter, arg, help},
	OPTIONS(OPTION_ROW)
#undef OPTION_ROW
};

static const bool options_of_all[OPTION_COUNT] = {[OPTION_HELP] = true,
						  [OPTION_VERSION] = true,
						  [OPTION_QUIET] = true,
						  [OPTION_VERBOSE] = true};

/* Their values are lists with commas. */
static const bool options_with_lists[OPTION_COUNT] = {
	[OPTION_STOP] = true,         [OPTION_THEN] = true,
	[OPTION_IGNORE] = true,       [OPTION_FAULTS] = true,
	[OPTION_PROFILE] = true,      [OPTION_KAFKA] = true,
	[OPTION_DATABASE] = true,     [OPTION_SKIP] = true,
	[OPTION_VOTERS] = true,       [OPTION_CREATE_TOPIC] = true,
	[OPTION_LEAVING] = true,      [OPTION_ALLOW_OUTSIDE] = true,
	[OPTION_BLOCK_OUTSIDE] = true};

char *cli_option_usage(size_t option)
{
	const struct option_row *row = &cli_options[option];
	const char letter[] = {'-', row->letter, ',', ' ', 0};

	return xasprintf("%s--%s%s%s", row->letter ? letter : "", row->name,
			 row->arg ? " " : "", row->arg ? row->arg : "");
}

bool cli_allows(const struct command *c, size_t option)
{
	return options_of_all[option] || cli_option_use(c, option);
}

static const char *cli_join_option(struct cli *cli, size_t option, const char *value)
{
	char *both = xasprintf("%s,%s", cli->value[option], value);

	free(cli->joined[option]);
	return cli->joined[option] = both;
}

/* Of an option that keeps each of its values; else NULL. */
static struct text_list *cli_values_of(struct cli *cli, size_t option)
{
	switch (option) {
	case OPTION_ARRIVES: return &cli->arrives;
	case OPTION_DEAD_LETTERS: return &cli->dead_letters;
	case OPTION_INVARIANT: return &cli->invariants;
	case OPTION_HEADER: return &cli->headers;
	case OPTION_SETUP: return &cli->setup;
	case OPTION_PROGRAM: return &cli->programs;
	case OPTION_IN_PLACE: return &cli->in_place;
	case OPTION_SET: return &cli->sets;
	case OPTION_VARY: return &cli->varied;
	default: return NULL;
	}
}

int cli_add_option(struct cli *cli, size_t option, const char *value, struct err *e)
{
	const char *before = cli->value[option];

	if (cli_values_of(cli, option)) {
		text_list_add(cli_values_of(cli, option), value);
	} else if (before && option == OPTION_COMPOSE) {
		text_list_add(&cli->more_compose, value);
		value = before;
	} else if (before && options_with_lists[option])
		value = cli_join_option(cli, option, value);
	else if (before && strcmp(before, value) != 0)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--%s' is given twice, as '%.100s' and as '%.100s'; "
			"it takes one value, so omit one of them",
			cli_options[option].name, before, value);
	cli->count[option]++;
	cli->value[option] = value;
	return 0;
}

void cli_split_list(const struct cli *cli, enum option option, struct text_list *out)
{
	char *copy = xstrdup(cli->value[option] ? cli->value[option] : ""), *rest = NULL;

	for (char *name = strtok_r(copy, ", ", &rest); name;
	     name = strtok_r(NULL, ", ", &rest))
		text_list_add(out, name);
	free(copy);
}

bool cli_takes_keys(const struct command *c)
{
	return c && c->run == command_do;
}

unsigned cli_rigour(const struct cli *cli)
{
	return (cli->count[OPTION_STRICT] ? JUDGE_STRICT : 0U) |
	       (cli->count[OPTION_COMPLETE] ? JUDGE_COMPLETE : 0U);
}

int cli_apply_seed(const struct cli *cli, uint64_t *seed, struct err *e)
{
	int64_t n;

	if (!cli->count[OPTION_SEED])
		return 0;
	if (!str_to_int(cli->value[OPTION_SEED], &n) || n < 0)
		return err_set(e, CODE_OPTION_VALUE,
			       "option '--seed' must be a whole number, not '%s'",
			       cli->value[OPTION_SEED]);
	*seed = (uint64_t)n;
	return 0;
}

void cli_release(struct cli *cli)
{
	for (size_t o = 0; o < OPTION_COUNT; o++)
		free(cli->joined[o]);
	text_list_release(&cli->more_compose);
	text_list_release(&cli->in_place);
	text_list_release(&cli->arrives);
	text_list_release(&cli->dead_letters);
	text_list_release(&cli->invariants);
	text_list_release(&cli->headers);
	text_list_release(&cli->programs);
	text_list_release(&cli->setup);
	text_list_release(&cli->sets);
	text_list_release(&cli->varied);
	text_list_release(&cli->keys);
	text_list_release(&cli->key_values);
	*cli = (struct cli){0};
}
