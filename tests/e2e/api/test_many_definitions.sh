#!/usr/bin/env bash
# With 500 definitions of 40 KB a master stays below 150 MiB, also while clients read OpenAPI.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
COUNT=500 LIMIT_MIB=150
lab_m1
echo 't-admin,admin,1,"system:masters"' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
check "troupe up starts a cluster" m1_up
api() { on m1 curl -skf -m 120 -H 'Authorization: Bearer t-admin' "https://127.0.0.1:6443$1" "${@:2}"; } # PATH [CURL OPTIONS…]
await 60 api /api/v1/namespaces/default
check_memory() { # WHEN
    local now peak
    read -r peak now < <(on m1 cat "/proc/$(pid_of main)/status" | awk '/^Vm(HWM|RSS)/ { printf "%d ", $2 / 1024 }')
    check "$1: $now MiB, at most $peak" test "$peak" -lt $LIMIT_MIB
}
cpu_ms() { on m1 cat "/proc/$(pid_of main)/stat" | awk '{ print ($14 + $15) * 10 }'; }

# No two schemas are equal, and their texts are random words.
python3 - $COUNT > "$WORK/definitions" <<'END'
import json, random, sys
random.seed(1)
words = ["".join(random.choices("etaoinshrdlu", k=random.randint(2, 9))) for _ in range(2000)]
def schema(depth, is_object):
    made = {"type": "string", "description": " ".join(random.choices(words, k=23))}
    if is_object:
        made.update(type="object", properties={f"field{i}": schema(depth - 1, depth and i < 4) for i in range(10)})
    return made
for i in range(int(sys.argv[1])):
    version = {"name": "v1", "served": True, "storage": True,
               "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": schema(2, True)}}}}
    print("---\n" + json.dumps({
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": f"k{i}s.many.example"},
        "spec": {"group": "many.example", "scope": "Namespaced", "names": {"plural": f"k{i}s", "kind": f"K{i}"}, "versions": [version]}}))
END
check "a definition has 40 KB" test "$(wc -c < "$WORK/definitions")" -gt $((COUNT * 40000))
ctl create -f "$WORK/definitions" > /dev/null
serves_all() { [ "$(api /apis/many.example/v1 | grep -o '"singularName"' | wc -l)" = $COUNT ]; }
await 300 serves_all
check_memory "all are served"

PROTOBUF=(-H 'Accept: application/com.github.proto-openapi.spec.v2@v1.0+protobuf')
kinds_in() { api "$@" | grep -aoE 'example\.many\.v1\.K[0-9]+List' | sort -u | wc -l; }
check "/openapi/v2 has all kinds in protobuf" test "$(kinds_in /openapi/v2 --compressed "${PROTOBUF[@]}")" = $COUNT
check "and in JSON" test "$(kinds_in /openapi/v2 --compressed)" = $COUNT
check "/openapi/v3 has them" test "$(kinds_in /openapi/v3/apis/many.example/v1 --compressed)" = $COUNT
check "and so has an answer without compression" test "$(kinds_in /openapi/v2 "${PROTOBUF[@]}")" = $COUNT
check_memory "each document was read"

before=$(cpu_ms) readers=()
for _ in {1..10}; do api /openapi/v2 "${PROTOBUF[@]}" -o /dev/null & readers+=($!); done
wait "${readers[@]}"
note "a further request takes $((($(cpu_ms) - before) / 10)) ms of processor time"
check_memory "ten clients have read at once"

troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
check "the master starts again" m1_up
await 300 serves_all
check_memory "after the start"
