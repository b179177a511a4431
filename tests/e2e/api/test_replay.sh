#!/usr/bin/env bash
# Replays recorded requests of Kubernetes clients and compares the answers with those of a real API
# server, the OpenAPI documents too. tests/recorded/README.md describes the recordings.
#
# It fails if a step differs that is not in tests/data/replay_differences.
# The server has no controllers, scheduler and kubelets, since they would change the objects.
. "$(dirname "$0")/../recordings.sh"
list=$here/tests/data/replay_differences
recordings_serve

# replay OUTPUT [FLAGS…]: the steps that differ, as lines CASE STEP<tab>the first difference
replay() {
    local out=$1; shift
    compare replay "$@" > "$out"
    awk '/^[^ ]/ { name = $2 } /^  step / { step = $2 + 0; told = 0 }
         /^    / && !told { told = 1; sub(/^ +/, ""); print name " " step "\t" $0 }' "$out"
}
replay "$work/out" > "$work/differ"
steps=$(sed -nE 's/^steps: [0-9]+ of ([0-9]+) passed$/\1/p' "$work/out")
grep -vE '^(#|$)' "$list" | sort > "$work/known"
sort "$work/differ" | awk -F '\t' 'NR == FNR { known[$0] = 1; next } !($1 in known)' "$work/known" - > "$work/new"
what="$((${steps:-0} - $(wc -l < "$work/known"))) of ${steps:-0} recorded answers agree"
if [ -n "$steps" ] && [ ! -s "$work/new" ]; then
    echo "ok 1 - $what"
else
    echo "not ok 1 - $what"
    head -n 40 "$work/new" | cut -c 1-300 | sed 's/^/#   /'
    [ -n "$steps" ] || tail -n 20 "$work/out" | sed 's/^/#   /'
fi
cut -f 1 "$work/differ" | sort | comm -13 - "$work/known" | sed 's/^/# agrees now, and can leave the list: /'

# Clients learn kinds, fields and how lists merge from the OpenAPI documents. Known: other versions of
# Kubernetes have other groups, and a scale has a default.
python3 "$here/tests/e2e/openapi_gaps.py" "$recordings/openapi" "https://127.0.0.1:$port" secret "$work/data/pki/ca.crt" > "$work/gaps" 2>&1
gaps=$?
grep -vE '(DeleteOptions|WatchEvent): x-kubernetes-group-version-kind:|ScaleSpec replicas: default:' "$work/gaps" > "$work/openapi"
if [ $gaps = 0 ] && [ ! -s "$work/openapi" ]; then
    echo "ok 2 - the OpenAPI documents tell what those of Kubernetes tell"
else
    echo "not ok 2 - the OpenAPI documents tell what those of Kubernetes tell"
    head -n 40 "$work/openapi" | cut -c 1-300 | sed 's/^/#   /'
fi
echo 1..2
[ -n "$steps" ] && [ ! -s "$work/new" ] && [ $gaps = 0 ] && [ ! -s "$work/openapi" ]
