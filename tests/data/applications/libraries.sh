#!/bin/bash
# libraries.sh [FOLDER [SET...]] : installs libraries of the tests' applications, by default the first three sets into
# build/libraries, and prints that folder. What is there already stays.
#
#	PYTHONPATH=FOLDER/python                kafka-python and confluent-kafka, for the Python of this machine and of image.sh
#	NODE_PATH=FOLDER/node/node_modules      kafkajs
#	CLASSPATH='FOLDER/java/*'               kafka-clients, out of the Kafka image
#	PYTHONPATH=FOLDER/fastapi               FastAPI, uvicorn, aiokafka and PyMySQL, for the Python of image.sh
#	PYTHONPATH=FOLDER/stores                confluent-kafka, pg8000 and PyMySQL, for the same
#	PYTHONPATH=FOLDER/documents             confluent-kafka, PyMongo and redis, for the same
#	PYTHONPATH=FOLDER/avro                  Apache Avro, for any Python
#	PYTHONPATH=FOLDER/old_python            kafka-python 2.0
#	CLASSPATH='FOLDER/spring/*'             those of frameworks/spring/pom.xml; needs Maven
#	CLASSPATH='FOLDER/streams/*'            those of frameworks/streams/pom.xml; needs Maven
#	PYTHONPATH=FOLDER/pytest                pytest and pytest-xdist, and the set python
#	CLASSPATH='FOLDER/junit/*'              those of src/fixtures/junit/pom.xml; needs Maven
#	PYTHONPATH=FOLDER/msk                   AWS's signer of tokens for MSK
#	PYTHONPATH=FOLDER/careful_python        confluent-kafka and pg8000, for the Python of image.sh
#	NODE_PATH=FOLDER/careful_kafkajs/node_modules   kafkajs and pg
#	CLASSPATH='FOLDER/careful_java/*'       those of careful/java/pom.xml; needs Maven
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
top=$(cd "$here/../../.." && pwd)
readonly python_packages=(kafka-python==3.0.13 confluent-kafka==2.16.2) node_package=kafkajs@2.2.4
readonly fastapi_packages=(fastapi==0.171.0 starlette==1.11.2 pydantic==2.14.4 uvicorn==0.59.1 aiokafka==0.15.0 pymysql==1.2.4)
readonly pytest_packages=(pytest==9.2.0 pytest-xdist==3.9.0)

pip_install() { python3 -m pip install -q --disable-pip-version-check --no-warn-conflicts --only-binary :all: --target "$@"; }

# The compiled module has the version of Python in its name, so one folder serves both.
python_libraries() {
	pip_install "$1" --no-deps "${python_packages[@]}"
	install_for_image "$1/image" --no-deps "${python_packages[1]}"
	cp -Rn "$1/image/." "$1"
	rm -r "$1/image"
}

pytest_libraries() { pip_install "$1" "${pytest_packages[@]}" "${python_packages[@]}"; }

old_python_libraries() { pip_install "$1" kafka-python==2.0.6; }

avro_libraries() { pip_install "$1" avro==1.12.2; }

msk_libraries() { pip_install "$1" aws-msk-iam-sasl-signer-python==1.0.2; }

npm_install() { npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$@"; }

node_libraries() { npm_install "$1" $node_package; }

java_libraries() {
	docker run --rm --network none --entrypoint sh "$("$top/compose/image/get.sh" --print)" -c \
		'cd /opt/kafka/libs && tar -chf - kafka-clients-*.jar slf4j-api-*.jar' | tar -xf - -C "$1"
}

# install_for_image FOLDER PACKAGE...
install_for_image() {
	local version
	"$here/image.sh"
	version=$(docker run --rm --network none kchaos/test-programs:1 python3 -V)
	pip_install "$1" --python-version "${version#Python }" "${@:2}"
}

fastapi_libraries() { install_for_image "$1" "${fastapi_packages[@]}"; }

stores_libraries() { install_for_image "$1" "${python_packages[1]}" pg8000==1.31.8 pymysql==1.2.4; }

# Later versions of PyMongo refuse the MongoDB 4.2 of databases.sh.
documents_libraries() { install_for_image "$1" "${python_packages[1]}" pymongo==4.17.0 redis==8.2.1 async-timeout==5.0.1; }

# maven_copy PROJECT SCOPE FOLDER
maven_copy() {
	mvn -q -B -f "$1/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
		"-DincludeScope=$2" "-DoutputDirectory=$3"
}

spring_libraries() { maven_copy "$here/frameworks/spring" runtime "$1"; }

streams_libraries() { maven_copy "$here/frameworks/streams" runtime "$1"; }

junit_libraries() { maven_copy "$top/src/fixtures/junit" test "$1"; }

careful_python_libraries() { install_for_image "$1" confluent-kafka==2.17.0 pg8000==1.31.8; }

careful_kafkajs_libraries() { npm_install "$1" $node_package pg@8.23.1; }

careful_java_libraries() { maven_copy "$here/careful/java" runtime "$1"; }

mkdir -p "${1:-$top/build/libraries}"
cd "${1:-$top/build/libraries}"
[ $# -gt 1 ] || set -- . python node java
for set in "${@:2}"; do
	[ ! -d "$set" ] || continue
	rm -rf "$set.tmp"
	mkdir "$set.tmp"
	"${set}_libraries" "$PWD/$set.tmp" >&2
	mv "$set.tmp" "$set"
done
pwd
