#!/bin/bash
# The pictures of the cluster agree with `kchaos describe --json` (see pictures.py), and `describe -o` writes them.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
python3 tests/replay/reports/pictures.py || bad=1
cd "$work" || exit 3
unpack guide-first-run run

refuses() { # CODE ARGUMENT...
	local code=$1
	shift
	! "$KCHAOS" describe run "$@" >said 2>&1 && grep -q "$code" said && ! compgen -G 'x.*' >/dev/null
}
lacks_converters() { PATH=/nowhere "$KCHAOS" describe run -o x.png >said 2>&1; [ $? = 3 ] && grep -q K812 said; }
draws_png() { "$KCHAOS" describe run -o end.png && [ "$(head -c 4 end.png | tail -c 3)" = PNG ]; }

check "another extension is refused" refuses K103 -o x.txt
check "so is a picture with --json" refuses K105 -o x.svg --json
check "so is a language without a picture" refuses K105 --lang ru
check "a PNG without a converter says what to install" lacks_converters
if command -v rsvg-convert >/dev/null; then check "a PNG is made" draws_png; fi
