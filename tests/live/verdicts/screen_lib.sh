# shellcheck shell=bash disable=SC2154
# Checks of the last screen of the run $name, whose exit code is $rc.
screen() { if is_live; then "$KCHAOS" report "$work/$name" --format short; else cat "$work/$name.out"; fi; }
screen_has() { grep -qE -- "$1" <<<"$(screen | tr -s ' \n' ' ')"; }
lacks() { ! "$@"; }
says() { check "$name: the screen says '$1'" screen_has "$1"; }
never_says() { check "$name: the screen does not say '$1'" lacks screen_has "$1"; }
holds() { check "$name: $1" test "$(field "$name" "$2")" = True; }
passes() { check "$name: the run passes" is "$rc" 0 "$name"; }
fails_by() { holds "it fails by $1 alone" "' '.join(x['kind'] for x in r['expectations'] if x['verdict'] != 'pass') == '$1' and $rc == 1"; }
