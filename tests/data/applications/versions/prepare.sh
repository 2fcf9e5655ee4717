#!/bin/bash
# prepare.sh FOLDER [NAME...] : makes the commands FOLDER/NAME-broken and FOLDER/NAME-fixed for the pairs of pairs.txt,
# by default for all. Both run the same program, LIBRARY/writer.* or LIBRARY/reader.*, and give it their own name.
# Installed libraries stay, and a program is compiled again only if it has changed. Needs pip, npm, Go, Maven and a JDK.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
declare -rA modules=(
	["sarama"]=github.com/IBM/sarama
	["sarama-single"]=github.com/IBM/sarama
	["sarama-batches"]=github.com/IBM/sarama
)

# install_* LIBRARY VERSION : into the current folder.
install_py() {
	# The old releases of aiokafka have no later builds. They also run without their compiled modules.
	PIP_ROOT_USER_ACTION=ignore python3 -m pip install -q --disable-pip-version-check --no-warn-conflicts --no-compile \
		--only-binary :all: --python-version 3.13 --target . "$1==$2"
}

install_cjs() { npm install --silent --no-audit --no-fund --ignore-scripts --prefix . "$1@$2"; }

install_go() {
	go mod init versions
	go get "${modules[$1]}@v$2"
}

install_java() {
	local artifact
	for artifact in "org.apache.kafka:$1:$2" org.slf4j:slf4j-{api,simple}:1.7.36; do
		MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" mvn -q -B \
			org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy "-Dartifact=$artifact" "-DoutputDirectory=$PWD"
	done
}

# build SOURCE FOLDER : the copy of the source comes last, and marks the build as complete.
build() {
	local file=${1##*/}
	! cmp -s "$1" "$2/$file" || return 0
	case $file in
	*.go) CGO_ENABLED=0 go build -C "$2" -mod=mod -buildvcs=false -ldflags=-s -o "${file%.go}" "$1" ;;
	*.java) javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$2/*" -d "$2" "$1" ;;
	esac
	cp "$1" "$2/"
}

# launcher NAME FILE FOLDER : prints the script that starts the program.
launcher() {
	local command
	case $2 in
	*.py) command="python3 -u \"\$home/$2\"" ;;
	*.cjs) command="node \"\$home/$2\"" ;;
	*.go) command="\"\$home/${2%.go}\"" ;;
	*.java) command="java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp \"\$home:\$home/*\" ${2%.java}" ;;
	esac
	printf '%s\n' '#!/bin/sh' "home=\$(dirname \"\$0\")/$3" "exec $command $1"
}

# prepare NAME LIBRARY VERSION ROLE
prepare() {
	local home=lib/$2-$3 source script
	source=$(find "$here/$2" -maxdepth 1 -iname "$4.*")
	if [ ! -d "$home" ]; then
		rm -rf "$home.tmp"
		mkdir -p "$home.tmp"
		(cd "$home.tmp" && "install_${source##*.}" "$2" "$3")
		mv "$home.tmp" "$home"
	fi
	build "$source" "$home"
	script=$(launcher "$1" "${source##*/}" "$home")
	echo "$script" >"$1"
	chmod +x "$1"
}

mkdir -p "${1:?usage: prepare.sh FOLDER [NAME...]}"
cd "$1"
shift
for name; do
	grep -q "^$name " "$here/pairs.txt" || { echo "prepare.sh: no pair '$name' in pairs.txt" >&2 && exit 2; }
done
while read -r -u 3 name library broken fixed role _; do
	[[ $name != '#'* && ($# = 0 || " $* " = *" $name "*) ]] || continue
	prepare "$name-broken" "$library" "$broken" "$role" >&2
	prepare "$name-fixed" "$library" "$fixed" "$role" >&2
done 3<"$here/pairs.txt"
