#!/usr/bin/env bash
# instructions - counts the instructions of each row of the operators' work (operator_work.py), for this build and for
# the release ed129847. The count depends little on the load of the machine. It fails if a row is above 110 %.
#
#   tests/bench/instructions.sh [ROW…]     needs valgrind, and no root
#
# Variables: OBJECTS [500]  BIN=DIR with Troupe's programs [build/release/bin]  KEEP=DIR for callgrind's files
set -euo pipefail
. "$(dirname "$0")/../../scripts/lib/programs.sh"
need_programs "scripts/packages bench" valgrind curl openssl
here=$(cd "$(dirname "$0")/../.." && pwd)
declare -A BIN_OF=([now]=${BIN:-$here/build/release/bin})
BIN_OF[released]=$("$here/tests/build_released" ed129847)
work=$(mktemp -d /tmp/troupe-instructions-XXXXXX) pid=
stop() { [ -z "$pid" ] || { kill "$pid" 2> /dev/null || true; wait "$pid" || true; }; pid=; }
trap 'stop; rm -rf "$work"' EXIT
token=$(openssl rand -hex 16)
echo "$token,bench,1,\"system:masters\"" > "$work/tokens.csv"

await_api() { # the end of the wait, as a value of SECONDS
    until curl -sfk -o /dev/null -H "Authorization: Bearer $token" "$url/api/v1/namespaces/default"; do
        if ! kill -0 "$pid" || [ $SECONDS -gt "$1" ]; then tail "$work/log" >&2; exit 1; fi
        sleep 0.2
    done
}
# One thread runs all actors, so no thread waits for another by spinning.
write_topology() { # FOLDER SYSTEM
    cat > "$1/topology.yaml" << END
kind: Topology
$([ "$2" = released ] || echo 'separate: false')
processes:
- name: main
  hangAfter: 0s
  dispatchers:
  - name: all
    actors:
    - {role: disk, name: bench, set: {dataDir: "$1/store", member: bench}}
    - {role: store, name: bench, set: {dataDir: "$1/store", member: bench}}
    - {role: apiserver, name: bench, set: {pkiDir: "$1/pki", threads: 1}}
    - role: gateway
      name: bench
      set: {address: 127.0.0.1, port: $port, nodeIP: 127.0.0.1, pkiDir: "$1/pki", tokenFile: "$work/tokens.csv", threads: 1}
  listen:
  - {endpoint: "ipc://$1/run/troupe.sock", principal: admin}
END
}
# valgrind cannot follow the parent to its child. So a first start shows the child's arguments.
start() { # SYSTEM
    local folder=$work/$1 words i
    mkdir "$folder"; write_topology "$folder" "$1"
    "${BIN_OF[$1]}/troupe" run -f "$folder/topology.yaml" --data "$folder" --run-dir "$folder/run" --config-dir "$folder" \
        --node bench --node-ip 127.0.0.1 > "$work/log" 2>&1 &
    pid=$!; await_api $((SECONDS + 120))
    mapfile -d '' words < "/proc/$(pgrep -P "$pid" -f actor-process)/cmdline"
    stop
    for i in "${!words[@]}"; do [ "${words[i]}" != --parent ] || words[i + 1]=$$; done
    valgrind --tool=callgrind --callgrind-out-file="${KEEP:-$work}/$1.out" "${BIN_OF[$1]}/troupe" "${words[@]:1}" \
        > "$work/log" 2>&1 3< /dev/null 4> >(cat > /dev/null) &
    pid=$!; await_api $((SECONDS + 120))
}

# The store reads all its data 10 s after its start, and then daily. That would count for whichever row runs then.
await_verification() {
    local end=$((SECONDS + 120))
    until curl -sfk -H "Authorization: Bearer $token" "$url/metrics" | grep 'store_verifications_total.* [1-9]' > /dev/null; do
        [ $SECONDS -le $end ] || { echo "the store has not verified its data" >&2; exit 1; }
        sleep 1
    done
}

for system in released now; do
    port=$("$here/tests/free_port"); url=https://127.0.0.1:$port
    start $system
    [ $system = released ] || await_verification # ed129847 has none
    COUNTER=callgrind OBJECTS=${OBJECTS:-500} "$here/tests/bench/operator_work.py" "$url" "$token" "$work/$system" "$pid" "$@" |
        sed -n 's/^cpu_//p' > "$work/$system.counts"
    stop
done
printf '%-16s %10s %10s   (thousands of instructions for a request)\n' '' ed129847 now
paste "$work"/{released,now}.counts |
    awk '{ printf "%-16s %10.0f %10.0f %5.0f %%\n", $1, $2, $4, 100 * $4 / $2; fails += $4 > 1.1 * $2 } END { exit fails > 0 }'
