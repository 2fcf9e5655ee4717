# shellcheck shell=bash
# A minimal root of this system's distribution, from the package sources that apt knows. Sourced by
# build.sh and helper.sh; needs mmdebstrap.
#
#	make_root TAR PACKAGE...         a system with apt, and these installed
#	unpack_packages TAR PACKAGE...   only their files and those that they depend on; quick, and needs no root

# The files of apt's configuration that name the distribution itself; those of vendors are left out.
package_sources() {
	apt-get indextargets --format "\$(ORIGIN) \$(SOURCESENTRY)" 'Created-By: Packages' |
		awk -v own="$1" 'tolower($1) == own { sub(/:[0-9]+$/, "", $2); print $2 }' | sort -u
}

# apt knows the origin of a source only once it has its lists.
find_sources() {
	local distribution=$1
	if [ -z "$(package_sources "$distribution")" ]; then apt-get -q update >&2; fi
	package_sources "$distribution"
}

# mmdebstrap passes the number of a new pipe to dash, which accepts one digit only. A parallel make and locks use up those numbers.
with_free_descriptors() { "$@" 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-; }

# bootstrap MODE VARIANT TAR PACKAGE...
bootstrap() {
	local mode=$1 variant=$2 tar=$3 codename distribution found include proxy sources
	shift 3
	# shellcheck disable=SC1091 # not ours
	read -r distribution codename < <(. /etc/os-release && echo "$ID $VERSION_CODENAME")
	found=$(find_sources "$distribution")
	if [ -z "$found" ]; then
		echo "no package sources of $distribution in apt's configuration"
		return 1
	fi
	mapfile -t sources <<<"$found"
	proxy=$(apt-config shell proxy Acquire::http::Proxy)
	if [ -n "$proxy" ]; then eval "$proxy" && export http_proxy=$proxy; fi
	include=$(printf ',%s' "$@")
	with_free_descriptors mmdebstrap "--mode=$mode" "--variant=$variant" "--include=${include#,}" \
		--dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
		--dpkgopt='path-exclude=/usr/share/man/*/*/*' \
		"$codename" "$tar" "${sources[@]}"
}

make_root() { bootstrap auto minbase "$@"; }

unpack_packages() {
	local mode=chrootless
	if [ "$(id -u)" = 0 ]; then mode=root; fi
	bootstrap "$mode" extract "$@"
}
