# shellcheck shell=sh disable=SC2034,SC2154 # variables are shared with the script of the store
# What the scripts of all stores share. They run in the store's container, so its passwords stay there. stores/script.h says how they are called.
refused='the server does not run, or refuses the credentials in its environment'
tab=$(printf '\t')

fail() {
	echo "$1" >&2
	exit 1
}

# value NAME : the variable, or the content of the file that NAME_FILE names
value() {
	eval "v=\$$1 f=\$$1_FILE"
	if [ -z "$v" ] && [ -n "$f" ]; then cat "$f"; else printf %s "$v"; fi
}

settings() {
	printf '%s\n' "$KCHAOS_COMMAND" "$REDIS_ARGS" "$REDIS_EXTRA_FLAGS" "$VALKEY_EXTRA_FLAGS" | tr '\n' ' '
	echo
	for word in $KCHAOS_COMMAND; do
		case $word in *.conf) sed 's/^[[:blank:]]*/--/; s/\r//' "$word" && echo ;; esac
	done
}

# option NAME : what its value may be, by the container's command and the configuration files that this names
# shellcheck disable=SC2016 # the command may have substitutions
option() {
	printf '%s\n' "$KCHAOS_COMMAND" | sed -n "/^--$1\$/{n;p;}"
	settings | sed -n "s/.*--$1[ =:] *//p" | while IFS= read -r v; do
		case $v in
		\"*) v=${v#?} && v=${v%%\"*} ;;
		\'*) v=${v#?} && v=${v%%\'*} ;;
		'$(cat '*) ;;
		*) v=${v%% *} ;;
		esac
		case $v in
		'$(cat '*) v=${v#* } && v=$(cat "${v%%\)*}") ;;
		\$*) v=${v#?} && v=${v#\{} && v=$(printenv "${v%%[!A-Za-z0-9_]*}") ;;
		esac
		printf '%s\n' "$v"
	done
}

port_option() { option port 2>/dev/null | sed -n '/^[0-9][0-9]*$/{p;q;}'; }

lines_marked() { printf '%s\n' "$said" | LC_ALL=C sed -n "s/^$1\\(.\\)/\\1/p"; }

# Some clients mix results with remarks, and may exit with 0 after an error. So each line of $said has a mark.
print_said() {
	[ "$(lines_marked '=')" = "done" ] || { why=$(lines_marked !) && fail "${why:-$refused}"; }
	lines_marked '>'
}

# For a store with SQL; the others have their own. Where the server cannot search, more is read whole.
serve() {
	form=$4 keys=$5 part=$6 most=$((8 << 20)) is_named=false watched=8 looks=300 pause=0.003
	[ -n "$part" ] || most=$((64 << 20))
	[ "$1" = all ] || is_named=true
	{ login || login_as_user; } 2>/dev/null || fail "$refused"
	"$1" "$2" "$3"
}
