#!/bin/bash
# The Word file has A4, its language, whole words in the headings of tables, and each picture on the page of its step.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
"$top/compose/host/packages.sh" paper || exit 3
word() { python3 "$top/tests/replay/writeup/word.py" "$@"; }

cd "$work" || exit 3
unpack homework-example run
mkdir bin out
# The only converter on this PATH keeps its input.
printf '#!/bin/bash\nPATH=%q\ncp in.md %q\nexec pandoc "$@"\n' "$PATH" "$work/given.md" >bin/pandoc
chmod +x bin/pandoc

check "it is written in Russian, with all details" "$KCHAOS" report run --lang ru --verbose -o out/ru.docx
check "on A4, as Russian, with pictures in pixels" word frame out/ru.docx ru png
check "the headings of its tables have whole words" word tables out/ru.docx
check "each picture stays with its heading" word pictures out/ru.docx
check "nothing else stays in its folder" [ "$(ls out)" = ru.docx ]
check "it is written with pandoc alone" env PATH="$work/bin" "$KCHAOS" report run -o out/en.docx
check "which gets its pictures as files" grep -qF '](picture-7.svg)' given.md
check "on A4, as English, with the drawings themselves" word frame out/en.docx en svg
