#!/bin/bash
# A command loads libcurl only if it needs it, and says so if it cannot.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
if [[ $KCHAOS != */release/kchaos ]] || ! getconf GNU_LIBC_VERSION >/dev/null; then
	echo "ok - this build is linked with libcurl, or its loader is not glibc's"
	exit
fi

touch "$work"/{libcurl.so.4,libcurl-gnutls.so.4}
broken() { DOCKER_HOST=unix://$work/no-engine LD_LIBRARY_PATH=$work "$KCHAOS" "$@" >"$work/said" 2>&1; }

check "validate needs no libcurl" broken validate scenarios/minority-outage.yaml
broken status
check "status ends with an error if libcurl is broken" test $? = 3
check "which names the library and the next step" grep -q 'error: cannot load libcurl.*next step: make setup' "$work/said"
