# shellcheck shell=bash
# The licences of what the archive and the container image take from this system. Sourced after stage.sh; needs dpkg.
#
#	begin_licenses PREFIX   makes PREFIX/share/kchaos/licenses, with those of the code in the program
#	add_license FILE        adds that of a file of this system, and a row in INDEX.txt
# shellcheck disable=SC2154 # top is set by stage.sh

has_licenses() { command -v dpkg-query >/dev/null; }

# dpkg knows a file by one name only: with or without /usr.
package_of() {
	local real
	real=$(readlink -f "$1")
	{ dpkg-query -S "$real" || dpkg-query -S "${real#/usr}"; } 2>/dev/null | sed -n '$s/: .*//p'
}

# shellcheck disable=SC1091 # the system's
distribution() (. /etc/os-release && echo "$PRETTY_NAME")

begin_licenses() {
	local uplot=$top/build/page/npm/node_modules/uplot/LICENSE librdkafka=$1/share/kchaos/LICENSES.txt
	licenses=$1/share/kchaos/licenses
	mkdir "$licenses"
	cp "$top/LICENSE" "$licenses/kchaos.txt"
	cp -RL /usr/share/common-licenses "$licenses/"
	if [ -e "$uplot" ]; then cp "$uplot" "$licenses/uplot.txt"; fi
	if [ -e "$librdkafka" ]; then mv "$librdkafka" "$licenses/librdkafka.txt"; fi
	cat >"$licenses/INDEX.txt" <<-END
		These files are unchanged copies from $(distribution).
		You may replace them. On that system, "apt-get source SOURCE" downloads their source code.
		The texts that their licences refer to are in common-licenses/.
		Licences that are not listed here are those of code inside bin/kchaos.

		FILE                       LICENCE              SOURCE
	END
}

# Fails if dpkg does not know the file, or its licence was removed.
add_license() {
	local package source source_version
	package=$(package_of "$1") || return 1
	read -r source source_version < <(dpkg-query -W -f '${source:Package} ${source:Version}\n' "$package")
	cp "/usr/share/doc/${package%:*}/copyright" "$licenses/$source.txt" &&
		printf '%-26s %-20s %s\n' "${1##*/}" "$source.txt" "$source=$source_version" >>"$licenses/INDEX.txt"
}
