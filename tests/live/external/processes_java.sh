# processes_java.sh - the jars and the JVM of processes.sh, which sources it.
# shellcheck shell=bash disable=SC2154

# Sets version, jars, jvm and archive. Only a quick cluster has a class-data archive, which fits one Java and one path.
choose_java() {
	version=$(cat "$dir/version" 2>/dev/null || cat "$top/compose/image/VERSION")
	jars=$libraries/kafka-$version
	jvm=(java -Xms256m -Xmx256m -Xmn20m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData
		-Duser.timezone=UTC -cp "$jars/*")
	archive=
	[ -e "$dir/quick" ] || return 0
	archive=$jars-$(cksum <<<"$jars $(stat -Lc %Y "$(command -v java)")" | cut -d ' ' -f 1).jsa
	[ ! -e "$archive" ] || jvm+=("-XX:SharedArchiveFile=$archive" -Xlog:disable)
}

# archive_classes LIST : a node still writes the list, so its last line may be incomplete
archive_classes() {
	[[ $archive && ! -e $archive ]] || return 0
	sed '$d' "$1" >"$dir/classes"
	"${jvm[@]}" -Xshare:dump "-XX:SharedClassListFile=$dir/classes" "-XX:SharedArchiveFile=$archive.$$" >"$dir/archive.log" 2>&1 ||
		fail "cannot write the class-data archive: $(tail -n 5 "$dir/archive.log")"
	mv -f "$archive.$$" "$archive"
}

# logging [tools-] : the option that configures it
logging() {
	case $version in
	[23].*) echo "-Dlog4j.configuration=file:$top/compose/image/config/${1:-}log4j.properties" ;;
	*) echo "-Dlog4j2.configurationFile=$top/compose/image/config/${1:-}log4j2.yaml" ;;
	esac
}

run_class() { "${jvm[@]}" "$(logging tools-)" "$@"; }

# tool_class NAME : with its package, which differs between Kafka's versions
tool_class() {
	grep -ahoE "(org/apache/)?kafka/[a-z/]+/$1\.class" "$jars"/kafka{-tools-[0-9],_}*.jar | sed -n '1 { s/\.class$//; s,/,.,g; p; }'
}

jars_from_image() {
	local image
	image=$(KAFKA_IMAGE='' "$top/compose/image/get.sh" --print) &&
		docker run --rm --network none --entrypoint tar "$image" -C /opt/kafka/libs -chf - . | tar -C "$1" -xof -
}

# The checksums of a version that has no image are in this folder.
jars_from_maven() (
	sums=$top/compose/image/SHA256SUMS-$version
	[ -e "$sums" ] || sums=$here/SHA256SUMS-$version
	cd "$1" && cp "$top/compose/image/pom.xml" . &&
		mvn -q -B -P kafka3 "-Dkafka.version=$version" dependency:copy-dependencies -DincludeScope=runtime "-DoutputDirectory=$1" &&
		diff <(sha256sum -- *.jar | sort) <(sort "$sums")
)

get_jars() {
	local part=$jars.$$ source=image
	[ ! -d "$jars" ] || return 0
	[ ! -e "$dir/version" ] || source=maven
	mkdir -p "$part"
	if "jars_from_$source" "$part" >&2; then
		mv -T "$part" "$jars" 2>/dev/null || true # another test may have been quicker
	fi
	rm -rf "$part"
	[ -d "$jars" ] || fail "cannot get the jars of Kafka $version (source: $source)"
}
