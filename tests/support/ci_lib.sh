# ci_lib.sh - what stands in for GitHub: a repository with the action, and its release on 127.0.0.1. After live/lib.sh.
# shellcheck shell=bash disable=SC2034,SC2154
python=$("$top/compose/host/packages.sh" --python)
modules=$("$python" -c 'import yaml; print(yaml.__path__[0])')/..
store=$work/github
archive=kchaos-linux-$(uname -m).tar.gz
export KCHAOS_REPOSITORY=example/kchaos KCHAOS_VERSION=v1 no_proxy=127.0.0.1
release=$work/site/$KCHAOS_REPOSITORY/releases/download/$KCHAOS_VERSION

# commit FOLDER : all its files
commit() {
	git init -q "$1" && git -C "$1" add -A &&
		git -C "$1" -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm files
}

# publish ARCHIVE : sets `server` to the process that the caller has to end
publish() {
	local repository=$store/$KCHAOS_REPOSITORY port
	mkdir -p "$repository/.github" "$release"
	cp -R "$top/.github/actions" "$repository/.github/"
	commit "$repository" && git -C "$repository" tag "$KCHAOS_VERSION"
	cp "$1" "$release/$archive" && (cd "$release" && sha256sum "$archive" >SHA256SUMS) || return
	mkfifo "$work/port"
	"$python" -u -m http.server --bind 127.0.0.1 --directory "$work/site" 0 1<>"$work/port" 2>/dev/null &
	server=$!
	read -r _ _ _ _ _ port _ <"$work/port"
	export GITHUB_SERVER_URL=http://127.0.0.1:$port
}

# ci_job ARGUMENT... : see ci_job.py. Python starts sooner if it need not look for site-packages.
ci_job() { PYTHONPATH=$modules "$python" -B -S "$top/tests/support/ci_job.py" "$@"; }

# github_job WORKFLOW : in the current folder, as a pull request from a fork unless FROM_FORK is empty
github_job() {
	rm -rf "$store/artifacts" "$store/summary.md"
	FROM_FORK=${FROM_FORK-1} ci_job github "$1" "$store"
}
