#!/bin/bash
# Each row of the table of the C library's texts finds what musl and glibc really say.
# Covers: src/base/system_text
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
"$top/compose/host/packages.sh" musl || exit 3

cat >"$work/texts.c" <<'C'
#include "base/system_text.h"
#include <stdio.h>

int main(void)
{
	int missed = 0;

	for (enum system_error e = SYSTEM_NO_ERROR + 1; e < SYSTEM_ERRORS; e++) {
		char line[200];

		snprintf(line, sizeof(line), "java.io.IOException: %s", system_error_own_text(e));
		printf("# %s\n", line);
		missed += !system_error_in(line, e);
	}
	return missed;
}
C

finds_all() { "$1" -I"$top/src" -o "$work/$1" "$work/texts.c" "$top/src/base/system_text.c" && "$work/$1" | tee "$work/$1.out"; }
check "the texts of musl are found" finds_all musl-gcc
check "and those of glibc" finds_all cc
check "some of them differ" test -n "$(diff "$work/musl-gcc.out" "$work/cc.out")"
