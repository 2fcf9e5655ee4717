#!/bin/bash
# Users' text commands neither a terminal nor a CI runner, and turns no line around, in any format.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
cd "$work" || exit 3
text='<\u001b[2J\u001b[8m\u009b\u202e\n::warning::x\n ##[error]y\rsection_start:1:a\r\u001b[0K>'

unpack guide-first-run run
jq ".plan.title = \"T$text\" | .plan.about = \"A$text\" | .plan.phases[1].name = \"P$text\"" run/run.json >edited
mv edited run/run.json
printf '{"t":20000000000,"event":"note","text":"N%s"}\n' "$text" >>run/events.jsonl
printf '+20.000000000 out ##[error]x \033[2J\n' >>run/logs/kafka1.log

is_inert() { # FILE
	[ -s "$1" ] && ! LC_ALL=C grep -qaP '\x1b|\r.|\xc2\x9b|\xe2\x80\xae|^\s*::|##\[' "$1"
}

prints_inert() {
	"$KCHAOS" "$@" >printed 2>&1
	is_inert printed
}

for format in text short summary html json junit tap csv md print; do
	check "$format is inert" prints_inert report run --format "$format"
	"$KCHAOS" report run --format "$format" -o "report.$format"
	check "also in a file" is_inert "report.$format"
done
cat charts/*.svg >pictures
check "so are the pictures" is_inert pictures
check "JSON keeps its meaning" [ "$(jq ".phases[1].name == \"P$text\"" report.json)" = true ]
check "show is inert" prints_inert show run
check "describe" prints_inert describe run --phase 2
check "logs" prints_inert logs run
check "compare" prints_inert compare run run
check "and an error" prints_inert report $'a\e[2J\n::error::x'

python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' env -u NO_COLOR TERM=xterm "$KCHAOS" report run </dev/null >screen
check "a terminal gets our colours" grep -qa $'\e\\[32m' screen
sed -E $'s/\e\\[(0|1|3[123])m//g' screen >plain
check "and not those of others" is_inert plain

unpack connect-sink-dies sink
sed -i -E 's/,"files":\[[^]]*\]//' sink/events.jsonl
sed -i -E 's|"connector":\{"text":"shipping"|"connector":{"text":"a b/c?"|; s/max.retries=0, retry.backoff.ms=1000//g' sink/connect.jsonl
check "a connector's name is encoded in the URL of its fix" grep -qF '/connectors/a%20b%2Fc%3F/restart' <("$KCHAOS" report sink --format json)
