# untouched_lib.sh - runs of `kchaos check` in the current folder that change no file of it and show no secret. Sourced after lib.sh.
# The caller sets `options`. Each planted secret has MADEUP in it.
# shellcheck shell=bash disable=SC2034,SC2154
applications=$top/tests/data/applications
export CI=true GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=$work/summary.out

# Names, owners, modes, times and contents. `written_by_program` is where the user's own program on this machine writes.
fingerprint() { find . -mindepth 1 -path "./${written_by_program:-none}" -prune -o ! -name kchaos-check.yaml -printf '%p %U %m %T@\n' -type f -exec cksum {} + | sort; }
is_untouched() { fingerprint | diff "$work/before" - | sed -n '1,10s/^/# /p'; }
has_no_secret() { ! sed 's/^/# /' <(grep -rsIil madeup "$work/$1" "$work"/*.{out,err} kchaos-check.yaml) | grep .; }
is_gone() { nothing_left && [ -z "$(docker ps -aq --filter "label=io.kchaos.project=$project")" ]; }

# start NAME ARGS... : kchaos check in the background
start() {
	name=$1
	fingerprint >"$work/before"
	recorded+=("$name")
	env --default-signal=INT "$KCHAOS" check --project "$project" -o "$work/$name" "${options[@]}" "${@:2}" \
		>"$work/$name.out" 2>"$work/$name.err" </dev/null &
	pid=$!
}

# ends_with CODE...
ends_with() {
	wait "$pid"
	local status=$?
	[[ " $* " == *" $status "* ]] || check "$name: it ends with $*" is $status "$1" "$name"
	check "$name: every file is as before" is_untouched
	check "$name: no secret is in any output" has_no_secret "$name"
	check "$name: nothing is left" is_gone
}
