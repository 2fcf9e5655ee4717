#!/bin/bash
# prepare.sh bugs|cured FOLDER LIBRARY... : makes FOLDER a project of these libraries' programs, with the scenario cures.yaml.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
libraries=$("$here/../libraries.sh" "${LIBRARIES:-}")
"$here/../image.sh"
mkdir -p "$2/stored"
chmod 777 "$2/stored"
cp "$here"/{common.py,topics.py,with_*} "$2"
for library in "${@:3}"; do
	case $library in
	java | spring)
		"$here/../../../../compose/host/packages.sh" image
		"$here/../compile.sh" "$here/java" "$2" spring
		;;
	sarama | *-go) "$here/../compile.sh" "$here/go" "$2" ;;
	aiokafka) "$here/../libraries.sh" "$libraries" fastapi >/dev/null ;;
	esac
done
python3 "$here/project.py" "$1" "$(realpath "$2")" "$libraries" "${@:3}"
