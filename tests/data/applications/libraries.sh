#!/bin/bash
# libraries.sh [FOLDER] : installs the four client libraries of the tests' applications, by default into
# build/libraries, and prints that folder. What is there already stays.
#
#	PYTHONPATH=FOLDER/python                kafka-python and confluent-kafka
#	NODE_PATH=FOLDER/node/node_modules      kafkajs
#	CLASSPATH='FOLDER/java/*'               kafka-clients, out of the Kafka image
set -euo pipefail
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
readonly python_packages=(kafka-python==3.0.13 confluent-kafka==2.16.2) node_package=kafkajs@2.2.4

python_libraries() { python3 -m pip install -q --disable-pip-version-check --no-deps --only-binary :all: --target "$1" "${python_packages[@]}"; }

node_libraries() { npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$1" $node_package; }

java_libraries() {
	docker run --rm --network none --entrypoint sh "$("$top/compose/image/get.sh" --print)" -c \
		'cd /opt/kafka/libs && tar -chf - kafka-clients-*.jar slf4j-api-*.jar' | tar -xf - -C "$1"
}

mkdir -p "${1:-$top/build/libraries}"
cd "${1:-$top/build/libraries}"
for language in python node java; do
	[ ! -d $language ] || continue
	rm -rf $language.tmp
	mkdir $language.tmp
	"${language}_libraries" "$PWD/$language.tmp" >&2
	mv $language.tmp $language
done
pwd
