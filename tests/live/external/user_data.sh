#!/bin/bash
# What `kchaos watch` says about the user's own topics and groups. The truth is what the user's clients saw (truth/shop.go).
# CASES="a b" or CASES=a,b selects cases; otherwise all run, in this order. Their steps are those of maintain.sh.
# Covers: src/external/health src/model/run/user_data src/external/run/run_user_data src/runner/analyse/subjects
# Covers: tests/live/external/maint tests/live/external/truth/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"
# shellcheck source=tests/live/external/maintenances_lib.sh
. "$here/maintenances_lib.sh"
script=user-data

# shop [large-clicks] [lookalikes] : a cluster with new topics and groups, whose clients will run beside the watch
shop() {
	cluster dedicated 3 sasl "log.retention.check.interval.ms=${retention_check:-2000}" log.initial.task.delay.ms=1000 \
		log.cleaner.backoff.ms=1000
	steps 'admin stock'
	client=kafka/ops.properties truth_job=(shop measuring "$@") limit=10 before='' deadline=240
}

# figure KIND SUBJECT : of the truth
figure() { seen truth | awk -v key="$1 $2" '$1 " " $2 == key { print $3 }'; }

# truth_is KIND SUBJECT -eq|-ge|... NUMBER
truth_is() { check "$name: the truth agrees: $*" test "$(figure "$1" "$2")" "$3" "$4"; }

# Lines such as "missing clicks". Compaction and retention may remove records, and a batch job and a rare writer may be silent.
damage() {
	seen truth | awk '
		$1 == "missing" && $2 ~ /^(profiles|metrics)$/ || $1 == "silent" && $2 ~ /^(exports?|audit)$/ { next }
		$1 ~ /^(missing|refused|skipped|recreated|forgotten)$/ && $3 > 0 || $1 == "silent" && $3 >= 5 { print $1, $2 }' | sort
}

has_only_damage() { [[ $(figure forgotten nightly) && $(damage) == "$(printf '%s\n' "$@" | sort)" ]]; }

the_verdict() { statements 'PASS|FAIL|INCONCLUSIVE' | paste -sd ' '; }

# outcome EXIT_CODE ['KIND SUBJECT'...] : the truth has this damage and no other
outcome() {
	echo "# $name: truth: $(seen truth | awk '$3' | paste -sd , | sed 's/,/, /g')"
	echo "# $name: kchaos: $(the_verdict)"
	check "$name: the truth agrees: ${2:-no damage}${3:+, ${*:3}}" has_only_damage "${@:2}"
	check "$name: the exit code is $1" is "$rc" "$1" "$name"
}

# verdict_says PATTERN...
verdict_says() {
	local words
	for words in "$@"; do check "$name: the verdict says '$words'" grep -qE -- "$words" <<<"$(the_verdict)"; done
}

# is_close_below FIGURE TRUTH
is_close_below() { [[ $1 && $2 ]] && (($1 > 0 && $1 <= $2 && 3 * $1 >= 2 * $2)); }

# harmless 'STEPS' : the batch job ends during them
harmless() {
	maintenance "(sleep 2; touch seen/exports-end) & $1; wait"
	outcome 0
	truth_is silent exports -ge 1
	truth_is lag export -eq 0
	truth_is missing profiles -gt 0
	truth_is missing metrics -gt 0
	truth_is aborted payments -gt 0
	never_says 'records of [a-z]+ (lost|deleted)|will delete|created again'
}

# The roll goes on while the throttle keeps the other replica of clicks behind.
case_unclean() {
	local lost
	shop large-clicks
	steps 'throttle clicks 10000'
	maintenance 'stop 2; sleep 8; start 2; admin in-sync clicks; sleep 3; stop 1; start 1; throttle clicks; in_sync'
	outcome 1 'missing clicks'
	lost=$(the_verdict | sed -nE 's/.*at least ([0-9]+) records of clicks lost.*/\1/p')
	check "$name: the verdict counts most of the lost records, and no more" is_close_below "$lost" "$(figure missing clicks)"
}

# A week, in seconds.
case_retention() {
	shop
	maintenance 'admin configure ledger retention.ms 604800; sleep 6'
	outcome 1 'missing ledger'
	truth_is missing ledger -eq 3000
	verdict_says 'at least 3000 records of ledger deleted before group nightly read them'
	steps 'admin configure ledger retention.ms' # or a broker that restarts applies it to the next topic of that name
}

# A configuration tool resets the policy of a compacted topic whose retention is short.
case_uncompacted() {
	shop
	steps 'admin delete-groups nightly; admin configure ledger cleanup.policy compact; admin configure ledger retention.ms 604800'
	maintenance 'admin configure ledger cleanup.policy; sleep 6'
	outcome 1 'missing ledger' 'forgotten nightly'
	verdict_says 'compacted topic ledger lost up to 3000 records'
	steps 'admin configure ledger retention.ms'
}

case_recreate() {
	shop
	maintenance 'admin delete ledger; sleep 0.5; admin create ledger; sleep 2'
	outcome 1 'missing ledger' 'recreated ledger' 'forgotten nightly'
	truth_is missing ledger -eq 3000
	verdict_says 'topic ledger was deleted and created again' 3000
}

# billing has nothing left to read.
case_acl() {
	shop
	maintenance 'admin revoke shop write topic orders; sleep 5'
	outcome 1 'refused orders' 'silent orders' 'silent billing'
	truth_is lag billing -eq 0
	verdict_says 'topic orders' 'no records' ACL
	never_says 'group billing stopped'
}

case_offsets() {
	shop
	maintenance 'touch seen/billing-away; admin delete-groups billing; sleep 8; rm seen/billing-away; sleep 2'
	outcome 1 'skipped billing'
	verdict_says billing
}

case_idle_offsets() {
	shop
	maintenance 'admin delete-groups nightly; sleep 2'
	outcome 4 'forgotten nightly'
	verdict_says nightly
}

case_ignored() {
	shop
	maintenance 'admin revoke billing read topic orders; sleep 5' --ignore billing
	outcome 0 'silent billing'
	truth_is lag billing -ge 200
}

case_stalled() {
	shop
	maintenance 'each "restart_with_users guest,ops,shop" 1 2 3; sleep 3'
	outcome 1 'silent billing'
	truth_is lag billing -ge 200
	verdict_says 'group billing' stopped
	discard
}

case_apply() {
	shop lookalikes
	harmless 'admin create returns; nodes tool TopicCommand --alter --topic orders --partitions 6
		admin grant crm read topic orders; quota --add-config producer_byte_rate=50000000,consumer_byte_rate=50000000'
	says 'partitions 3 → 6'
	says 'group billing has no offset in the new partitions of orders'
	steps 'admin revoke crm read topic orders; quota --delete-config producer_byte_rate,consumer_byte_rate'
}

case_reassign() {
	shop lookalikes large-clicks
	harmless 'throttle clicks 1500000; admin place 3,2 clicks; throttle clicks; admin place 3,1 orders ledger metrics payments'
}

case_new_disk() {
	shop lookalikes
	harmless 'stop 3; nodes wipe 3; start 3; in_sync'
	truth_is leaders kafka3 -eq 0
	says leaders
}

case_roll() {
	shop lookalikes
	harmless 'each restart 1 2 3'
}

# The first two rows of the permissions in docs/guides/any-cluster.md.
case_few_acls() {
	shop lookalikes
	steps 'admin grant guest create,write,read,delete topic "kchaos-*"; admin grant guest read,delete group "kchaos-*"'
	client=kafka/guest.properties
	harmless 'restart 2'
	verdict_says 'not checked'
}

# The brokers check retention once an hour. The steps are in a file, because the screen shows the command.
case_later() {
	retention_check=3600000 shop
	echo 'admin configure ledger retention.ms 604800; admin configure orders min.insync.replicas 1' >"$work/changes"
	maintenance '. ./changes; sleep 3'
	outcome 1
	says 'retention\.ms'
	says 'min\.insync\.replicas'
	says 'will delete.*nightly|nightly.*will delete'
	discard
}

run_cases
