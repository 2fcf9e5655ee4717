#!/bin/bash
# prepare.sh bugs|twins FOLDER : makes FOLDER a project of the seven programs, each with its bug or without.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
case $1 in
bugs) settings=(BUGS=1 STOCK_BROKERS=kafka1:9092) ;;
twins) settings=("STOCK_BROKERS=kafka1:9092,kafka2:9092,kafka3:9092") ;;
*) echo "usage: prepare.sh bugs|twins FOLDER" >&2 && exit 2 ;;
esac
libraries=$("$here/../libraries.sh")
"$here/../image.sh"
"$here/../../../../compose/host/packages.sh" image
mkdir -p "$2/journal"
chmod 777 "$2/journal"
cp "$here"/{*.py,*.cjs,*.yaml} "$2"
javac --release 11 -cp "$libraries/java/*" -d "$2" "$here/Stock.java"
printf '%s\n' "LIBRARIES=$libraries" "${settings[@]}" >"$2/.env"
