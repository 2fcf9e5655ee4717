# Tests on the reasons of outages. Sourced after lib.sh.
# shellcheck shell=bash disable=SC2154

# among RUN WORKLOAD PARTS REASON... : windows longer than 4 s of these parts (a pattern) exist, and their
# reasons are among these
among() {
	python3 - "$work/$1/results.json" "${@:2}" <<'PY'
import json, re, sys
path, name, parts, *want = sys.argv[1:]
r = json.load(open(path))
long = [x for w in r["workloads"] if w["name"] == name for x in w["windows"]
        if sum(q["ns"] for q in x["reasons"]) > 4e9 and re.fullmatch(parts, x["part"])]
for x in long:
    if x["reason"] not in want:
        print("#", name, x["part"], x["reason"], x["reasons"], x["evidence"])
if not long:
    print("# no long window of", name, parts)
sys.exit(not long or any(x["reason"] not in want for x in long))
PY
}

# told RUN WORKLOAD PARTS PATTERN : one piece of evidence of each of those windows is like this
told() {
	python3 - "$work/$1/results.json" "${@:2}" <<'PY'
import json, re, sys
path, name, parts, pattern = sys.argv[1:]
r = json.load(open(path))
long = [x for w in r["workloads"] if w["name"] == name for x in w["windows"]
        if sum(q["ns"] for q in x["reasons"]) > 4e9 and re.fullmatch(parts, x["part"])]
bad = [x for x in long if not any(re.fullmatch(pattern, e) for e in x["evidence"])]
for x in bad:
    print("#", name, x["part"], x["reason"], x["evidence"])
sys.exit(not long or bool(bad))
PY
}

# sound RUN : the shares of each window are its length, and every reason has its evidence
sound() {
	test "$(field "$1" '[x["reason"] for w in r["workloads"] for x in w["windows"]
		if not x["evidence"] or max(q["ns"] for q in x["reasons"]) != [q["ns"] for q in x["reasons"] if q["name"] == x["reason"]][0]
		or sum(q["ns"] for q in x["reasons"]) != x["to_earliest_ns"] + (x["to_ns"] - x["to_earliest_ns"]) // 2
			- x["from_ns"] - (x["from_latest_ns"] - x["from_ns"]) // 2]')" = "[]"
}

# dead RUN ACTION : the node that this action killed
dead() { field "$1" "'kafka%d' % r['actions'][$2]['nodes'][0]"; }
