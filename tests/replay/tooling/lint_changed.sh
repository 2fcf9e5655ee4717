#!/bin/bash
# Which sources an analyzer reads: those that are new in the history, and have not passed in this build tree.
set -uo pipefail
tools=$(cd "$(dirname "$0")/../../support/tools" && pwd)
if ! command -v git >/dev/null; then
	echo "ok - unchanged files are recognised # SKIP git is not installed"
	exit 0
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/clone" && cd "$work/clone" || exit 3
bad=0

commit() { git add . && git -c user.name=test -c user.email=test -c commit.gpgsign=false commit -q -m next; }

# reads TEXT FILES [OPTION...] : the analyzer is called for these, and finds something in a file that says "wrong"
reads() {
	: >"$work/read"
	"$tools/lint_changed.py" --stamps "$work/stamps" --run "sh -c 'echo \$0 >>$work/read; ! grep -q wrong \$0'" "${@:3}" src/*/*.c \
		>"$work/said" || echo "fails" >>"$work/read"
	if [ "$(sort "$work/read" | xargs)" = "$2" ]; then echo "ok - $1"; else echo "not ok - $1: $(xargs <"$work/read")" && bad=1; fi
}

# newest TEXT N FILES : in a new build tree
newest() { rm -rf "$work/stamps" && reads "$1" "$3" --changed --newest "$2"; }

# ---- what has passed in the build tree ----

mkdir -p src/{a,b} && echo 1 >.clang-tidy
{ printf '#include "%s"\n' a/a.h b/table.h && seq 100; } >src/a/a.c
echo '#include "inner.h"' >src/a/a.h && touch src/a/inner.h
{ echo '#include "b/table.h"' && seq 200 300; } >src/b/b.c && echo '#define SOME_PHRASES(X)' >src/b/table.h
reads "each file is read" "src/a/a.c src/b/b.c"
reads "but only once in a build tree" ""
echo more >>src/a/inner.h
reads "a header of a header changes its source" src/a/a.c
echo row >>src/b/table.h
reads "a table of sentences changes only the sources beside it" src/b/b.c
echo 2 >.clang-tidy
reads "other settings change each file" "src/a/a.c src/b/b.c"
echo wrong >src/a/new.c
reads "a finding fails" "fails src/a/new.c"
reads "and its file is read again" "fails src/a/new.c"
rm src/a/new.c

# ---- what is new ----

newest "outside a clone each file is new" 9 "src/a/a.c src/b/b.c"
git init -q . && commit || exit 3
echo more >>src/b/b.c && commit
newest "the source that changed last comes first" 1 src/b/b.c
if grep -q 'newest 1 of 2 ' "$work/said"; then echo "ok - a line says what is left out"; else echo "not ok - a line says what is left out" && bad=1; fi
git mv src/a src/moved && sed -i 's,a/a.h,moved/a.h,' src/moved/a.c && commit
newest "a move and its includes are no change" 1 src/b/b.c
git mv src/b src/other && commit
newest "a change follows its file to a new name" 1 src/other/b.c
echo more >>src/moved/a.c
newest "what is not committed is newer" 1 src/moved/a.c
echo new >src/other/new.c
newest "and so is a file that is not added" 2 "src/moved/a.c src/other/new.c"
echo '#include "table.h"' >src/other/new.c && commit
echo more >>src/other/table.h
newest "a changed header is read with a source that includes it" 1 src/other/new.c
git clone -q --depth 1 "file://$PWD" "$work/shallow" && cd "$work/shallow" || exit 3
newest "in a shallow clone each file is new" 9 "src/moved/a.c src/other/b.c src/other/new.c"
newest "and the limit holds" 1 src/moved/a.c
exit "$bad"
