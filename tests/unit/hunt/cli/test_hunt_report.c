/* The end of a hunt that has found nothing. */
#include "hunt/cli/hunt_report.h"

#include "unit.h"

LOOP_TEST(a_refused_or_unfinished_hunt_does_not_say_nothing_found, 3)
{
	const struct text_list none = {0};
	struct strbuf text = STRBUF_INIT;
	struct tree tree = {0};

	hunt_report_nothing(&tree, &(struct hunt_coverage){.episodes = 2}, NULL, &none,
			    &none, (enum hunt_ending)_i);
	tree_to_markdown(&tree, &text);
	ck_assert_int_eq(strstr(strbuf_text(&text), "NOTHING FOUND") == NULL,
			 _i != HUNT_HAS_ENDED);
	ck_assert_int_eq(strstr(strbuf_text(&text), "K980") != NULL,
			 _i == HUNT_IS_REFUSED);
	ck_assert_int_eq(strstr(strbuf_text(&text), "unfinished") != NULL,
			 _i == HUNT_IS_UNFINISHED);
	strbuf_release(&text);
	tree_release(&tree);
}
