#!/usr/bin/env bash
# kubernetes - Troupe against a real Kubernetes on this machine, one after the other, with the same
# clients (h2load, curl), the same token and the same requests. Prints both and the ratio.
#
#   KUBE_BIN=DIR tests/bench/kubernetes.sh [ROUNDS]     1 round unless said; medians are printed
#
# DIR has kube-apiserver, kube-scheduler, kube-controller-manager and etcd; etcd may also come from the
# package (scripts/packages bench). All sockets are on 127.0.0.1, needs no root. The nodes are API objects
# without a machine, so no container is started.
#
# Variables: PODS created one by one [10000]  REPLICAS of the deployment [3000]  NODES [50]  WATCHERS [1000]
#            ONLY=troupe|kubernetes           BIN=DIR with Troupe's programs [build/release/bin]
#            HTTP=2|1.1 [2, as programs in Go use it: 20 watches share a connection]
#            SEPARATE=false: as root, Troupe runs without its jail
#            WORK=cluster|operators|"ROW…" [cluster and operators]
#
# The work of operators (operator_work.py has its rows) runs on API servers and stores alone, so DIR needs
# only kube-apiserver and etcd for it. OBJECTS is its number of pods [5000]. PROFILE=DIR writes a file of
# `perf record $PERF_OPTIONS` for each row. With THREADS=N Troupe's gateway and API server have N threads each,
# and the share of the busiest thread in the work that cannot be spread is printed.
set -euo pipefail
here=$(cd "$(dirname "$0")/../.." && pwd)
BIN=${BIN:-$here/build/release/bin} PODS=${PODS:-10000} REPLICAS=${REPLICAS:-3000} NODES=${NODES:-50} WATCHERS=${WATCHERS:-1000}
[ "${1:-1}" -ge 1 ] 2> /dev/null && [[ -n ${KUBE_BIN:-} || ${ONLY:-} = troupe ]] || { sed -n '2,/^set /s/^# \{0,1\}//p' "$0" >&2; exit 2; }
rounds=${1:-1}
case ${HTTP:-2} in
2) protocol=(--npn-list=h2) shared=20 ;;
1.1) protocol=(--h1) shared=1 ;;
*) echo "HTTP=$HTTP: it must be 2 or 1.1" >&2; exit 2 ;;
esac
PATH=${KUBE_BIN:+$KUBE_BIN:}$PATH
parts=(cluster operators) operator_rows=() programs=(h2load curl openssl python3)
case ${WORK:-} in
'') ;;
cluster | operators) parts=("$WORK") ;;
*) parts=(operators); read -ra operator_rows <<< "$WORK" ;;
esac
[ "${ONLY:-}" = troupe ] || programs+=(kube-apiserver etcd)
[[ ${ONLY:-} = troupe || ${parts[0]} != cluster ]] || programs+=(kube-scheduler kube-controller-manager)
. "$(dirname "$0")/../../scripts/lib/programs.sh"
need_programs "KUBE_BIN, or scripts/packages bench" "${programs[@]}" curl openssl

work=$(mktemp -d /tmp/troupe-kubernetes-XXXXXX)
pids=() # of the system that is measured
stop() { [ ${#pids[@]} = 0 ] || { kill "${pids[@]}" 2> /dev/null || true; wait "${pids[@]}" 2> /dev/null || true; }; pids=(); }
trap 'stop; rm -rf "$work"' EXIT
token=$(openssl rand -hex 16)
echo "$token,bench,1,\"system:masters\"" > "$work/tokens.csv"

free_port() { "$here/tests/free_port"; }
now_ms() { local t=${EPOCHREALTIME/[.,]/}; echo "${t%???}"; }
pause() { read -rt "$1" <> <(:) || true; }
api() { curl -sSk --max-time 60 -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "$@"; } # …URL
until_true() { # SECONDS COMMAND…
    local deadline=$(($(now_ms) + $1 * 1000)); shift
    until "$@"; do [ "$(now_ms)" -lt $deadline ] || { echo "no result in time: $*" >&2; tail -n 5 "$work"/*.log >&2; exit 1; }; pause 0.1; done
}

# ---- the two systems --------------------------------------------------------------------------------------
start_troupe() { # FOLDER
    local control=
    [ "$part" != cluster ] || control="- {name: control, actors: [{role: informers, name: bench},
      {role: controllers, name: bench, set: {pkiDir: \"$1/pki\", nodeUnheardAfter: 10m}}, {role: scheduler, name: bench}]}"
    cat > "$1/topology.yaml" << END
kind: Topology
${SEPARATE:+separate: $SEPARATE}
processes:
- name: main
  dispatchers:
  - {name: disk, actors: [{role: disk, name: bench, set: {dataDir: "$1/store", member: bench}}]}
  - {name: store, actors: [{role: store, name: bench, set: {dataDir: "$1/store", member: bench}}]}
  - {name: api, actors: [{role: apiserver, name: bench, set: {pkiDir: "$1/pki"${THREADS:+, threads: $THREADS}}}]}
  $control
  - name: gateway
    actors:
    - role: gateway
      name: bench
      set: {address: 127.0.0.1, port: $port, nodeIP: 127.0.0.1, pkiDir: "$1/pki", tokenFile: "$work/tokens.csv"${THREADS:+, threads: $THREADS}}
  listen:
  - {endpoint: "ipc://$1/run/troupe.sock", principal: admin}
END
    "$BIN/troupe" run -f "$1/topology.yaml" --data "$1" --run-dir "$1/run" --config-dir "$1" --node bench --node-ip 127.0.0.1 > "$work/troupe.log" 2>&1 &
    pids=($!)
}
kube_program() { # PROGRAM OPTIONS…
    "$@" > "$work/$1.log" 2>&1 &
    pids+=($!)
}
start_kubernetes() { # FOLDER
    local client peer; client=$(free_port); peer=$(free_port)
    kube_program etcd --data-dir "$1/etcd" --listen-client-urls "http://127.0.0.1:$client" --advertise-client-urls "http://127.0.0.1:$client" \
        --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" --initial-cluster "default=http://127.0.0.1:$peer"
    openssl genrsa -out "$1/sa.key" 2048 2> /dev/null
    kube_program kube-apiserver --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$port" --cert-dir="$1/certificates" \
        --etcd-servers="http://127.0.0.1:$client" --service-cluster-ip-range=10.96.0.0/16 --token-auth-file="$work/tokens.csv" \
        --authorization-mode=RBAC --service-account-issuer=https://bench --service-account-key-file="$1/sa.key" \
        --service-account-signing-key-file="$1/sa.key" --disable-admission-plugins=TaintNodesByCondition
    [ "$part" = cluster ] || return 0
    cat > "$1/config" << END
{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
 clusters: [{name: c, cluster: {server: "https://127.0.0.1:$port", insecure-skip-tls-verify: true}}], users: [{name: u, user: {token: $token}}]}
END
    # Their own limits of 20 and 50 requests a second would be measured otherwise.
    kube_program kube-controller-manager --kubeconfig="$1/config" --bind-address=127.0.0.1 --secure-port=0 --service-account-private-key-file="$1/sa.key" \
        --use-service-account-credentials=false --leader-elect=false --kube-api-qps=10000 --kube-api-burst=10000 --node-monitor-grace-period=1h --controllers='*,-node-lifecycle-controller'
    kube_program kube-scheduler --kubeconfig="$1/config" --bind-address=127.0.0.1 --secure-port=0 --leader-elect=false --kube-api-qps=10000 --kube-api-burst=10000
}

# ---- what is measured -------------------------------------------------------------------------------------
processes() { local p all="${pids[*]}"; for p in "${pids[@]}"; do all+=" $(pgrep -P "$p" | tr '\n' ' ')"; done; echo "$all"; } # troupe has children
cpu_ms() { local p sum=0; for p in $(processes); do sum=$((sum + $(sed 's/.*) //' "/proc/$p/stat" | awk '{print $12 + $13}'))); done; echo $((sum * 1000 / $(getconf CLK_TCK))); }
memory_mib() { local p sum=0; for p in $(processes); do sum=$((sum + $(awk '/^Pss:/ {print $2}' "/proc/$p/smaps_rollup"))); done; awk "BEGIN {printf \"%.1f\", $sum / 1024}"; }
record() { echo "$system $1 $2" >> "$work/results"; } # KEY VALUE; the keys are those of `rows`
# Sends so many requests from so many connections: their rate, and the server's CPU time for each in µs.
headers=()
load() { # KEY REQUESTS CONNECTIONS PATH [BODY]
    local key=$1 requests=$2 connections=$3 path=$4 cpu_before out
    cpu_before=$(cpu_ms)
    out=$(h2load "${protocol[@]}" -n "$requests" -c "$connections" -H "Authorization: Bearer $token" "${headers[@]}" ${5:+-H 'Content-Type: application/json' -d "$5"} "$url$path")
    grep -q "requests: $requests total.* $requests succeeded, 0 failed" <<< "$out" || { echo "$key: $out" >&2; exit 1; }
    record "$key" "$(sed -n 's/^finished in .*, \([0-9.]*\) req\/s.*/\1/p' <<< "$out")"
    record "cpu_$key" "$(awk "BEGIN {print ($(cpu_ms) - $cpu_before) * 1000 / $requests}")"
}
pods=/api/v1/namespaces/default/pods
spec='{"containers":[{"name":"c","image":"nginx","resources":{"requests":{"cpu":"1m"}}}]}'
is_served() { [ "$(api -o /dev/null -w '%{http_code}' "$url$1" 2> /dev/null)" = 200 ]; } # PATH
are_made() { api "$url/apis/apps/v1/namespaces/default/deployments/web" | grep -q "\"replicas\": *$REPLICAS,.*\"updatedReplicas\"\|\"updatedReplicas\": *$REPLICAS\b"; }
are_bound() { api "$url$pods?fieldSelector=spec.nodeName=&labelSelector=app=web&limit=1" | tr -d ' \n' | grep -q '"items":\[\]'; }

measure_cluster() { # FOLDER
    local began i cpu_before
    began=$(now_ms); "start_$system" "$1"
    until_true 120 is_served /api/v1/namespaces/default/serviceaccounts/default
    record start "$(awk "BEGIN {print ($(now_ms) - $began) / 1000}")"
    pause 10; record memory_idle "$(memory_mib)"

    for i in $(seq "$NODES"); do
        api -o /dev/null -d "{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"node-$i\"},\"status\":{\"allocatable\":{\"cpu\":\"64\",\"memory\":\"256Gi\",\"pods\":\"10000\"},
            \"capacity\":{\"cpu\":\"64\",\"memory\":\"256Gi\",\"pods\":\"10000\"},\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\"}]}}" "$url/api/v1/nodes"
    done
    began=$(now_ms)
    api -o /dev/null -d "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"web\"},\"spec\":{\"replicas\":$REPLICAS,\"selector\":{\"matchLabels\":{\"app\":\"web\"}},
        \"template\":{\"metadata\":{\"labels\":{\"app\":\"web\"}},\"spec\":$spec}}}" "$url/apis/apps/v1/namespaces/default/deployments"
    until_true 600 are_made; until_true 600 are_bound
    record bound "$(awk "BEGIN {print $REPLICAS * 1000 / ($(now_ms) - $began)}")"
    record memory_pods "$(memory_mib)"

    # A scheduler that is not there: these pods stay as they are.
    echo "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"generateName\":\"p-\"},\"spec\":{\"schedulerName\":\"none\",${spec#\{}}" > "$work/pod.json"
    load create "$PODS" 64 "$pods" "$work/pod.json"
    api -o /dev/null -d "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"one\"},\"spec\":{\"schedulerName\":\"none\",${spec#\{}}" "$url$pods"
    load get $((PODS * 2)) 64 "$pods/one"
    load list500 200 8 "$pods?limit=500"
    load list_all 10 2 "$pods?resourceVersion=0"
    headers=(-H 'Accept-Encoding: gzip') # as programs in Go ask; h2load does not unpack it
    load list_gzip 10 2 "$pods?resourceVersion=0"
    headers+=(-H 'Accept: application/vnd.kubernetes.protobuf')
    load list_protobuf 10 2 "$pods?resourceVersion=0"
    headers=()

    # Watches end by themselves after 40 s; meanwhile 100 ConfigMaps are created.
    cpu_before=$(cpu_ms)
    h2load "${protocol[@]}" -n "$WATCHERS" -c $(((WATCHERS + shared - 1) / shared)) -m $shared -H "Authorization: Bearer $token" "$url/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=40&resourceVersion=0" > "$work/watch" 2>&1 &
    local watching=$!
    pause 15; local opened; opened=$(cpu_ms)
    echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"generateName":"c-"},"data":{"key":"value"}}' > "$work/configmap.json"
    load changes 100 1 /api/v1/namespaces/default/configmaps "$work/configmap.json"
    pause 10; record watch "$(awk "BEGIN {print ($(cpu_ms) - $opened) * 1000 / (100 * $WATCHERS)}")"
    record open_watch "$(awk "BEGIN {print ($opened - $cpu_before) * 1000 / $WATCHERS}")"
    wait $watching
    local received; received=$(sed -n 's/^traffic: .*(\([0-9]*\)) total.*/\1/p' "$work/watch")
    grep -q " $WATCHERS succeeded, 0 failed" "$work/watch" && [ "$received" -gt $((WATCHERS * 100 * 150)) ] || # an event has more than 150 bytes
        { echo "not every watcher received every event" >&2; cat "$work/watch" >&2; exit 1; }
    record memory_end "$(memory_mib)"
}

measure_operators() { # FOLDER
    "start_$system" "$1"
    until_true 120 is_served /readyz; until_true 120 is_served /api/v1/namespaces/default
    "$here/tests/bench/operator_work.py" "$url" "$token" "$1" "$(processes)" "${operator_rows[@]}" | while read -r key value; do record "$key" "$value"; done
}

measure() { # SYSTEM PART
    local folder=$work/$1
    system=$1 part=$2 port=$(free_port); url=https://127.0.0.1:$port
    mkdir -p "$folder"
    "measure_$part" "$folder"
    stop
    rm -rf "$folder"
}

# KEY, whether more or less is better, TITLE
rows='start less start until ready, s
memory_idle less memory idle, MiB
bound more pods of a Deployment created and bound per second, NODES nodes
memory_pods less memory after these REPLICAS pods, MiB
create more pods created per second, 64 connections
cpu_create less   CPU time of a create, µs
get more gets per second, 64 connections
cpu_get less   CPU time of a get, µs
list500 more lists of 500 pods per second, 8 connections
cpu_list500 less   CPU time of a list of 500, µs
list_all more lists of all pods (PODS and more) per second, 2 connections
cpu_list_all less   CPU time of a list of all, µs
list_gzip more the same lists with gzip, per second
list_protobuf more the same lists with gzip and protobuf, per second
open_watch less CPU time to open a watch, µs
watch less CPU time for each event and watcher, WATCHERS watchers, µs
memory_end less memory at the end, MiB
apply_create more custom objects created by apply per second, 16 clients
cpu_apply_create less   CPU time of such a create, µs
apply_change more custom objects changed by apply per second
cpu_apply_change less   CPU time of such a change, µs
status_patch more patches of their status per second
cpu_status_patch less   CPU time of such a patch, µs
pod_create more watched pods created per second, 16 clients
cpu_pod_create less   CPU time of such a create, µs
pod_patch more strategic patches of pods per second
cpu_pod_patch less   CPU time of such a patch, µs
merge_patch more merge patches of pods per second, one client
cpu_merge_patch less   CPU time of such a patch, µs
first_list more first lists of these pods per second
cpu_first_list less   CPU time of such a list, µs
secret_create more Secrets of 200 kB created per second, 4 clients
cpu_secret_create less   CPU time of such a create, µs
secret_list more first lists of these Secrets per second
cpu_secret_list less   CPU time of such a list, µs'
median() { awk -v s="$1" -v k="$2" '$1 == s && $2 == k {print $3}' "$work/results" | sort -g | awk '{v[NR] = $1} END {if (NR) print v[int((NR + 1) / 2)]}'; }

echo "load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors"
for _ in $(seq "$rounds"); do
    for p in "${parts[@]}"; do for s in troupe kubernetes; do [ "${ONLY:-$s}" != $s ] || measure $s "$p"; done; done
done
echo "load of the machine after: $(cut -d' ' -f1-3 /proc/loadavg)"
printf '%-75s %10s %10s %8s\n' '' Troupe Kubernetes 'better by'
while read -r key better title; do
    title=${title/NODES/$NODES} title=${title/REPLICAS/$REPLICAS} title=${title/PODS/$PODS} title=${title/WATCHERS/$WATCHERS}
    awk -v t="$title" -v a="$(median troupe "$key")" -v b="$(median kubernetes "$key")" -v better="$better" 'BEGIN {
        if (a b == "") exit
        ratio = a && b ? sprintf("%.1f×", better == "more" ? a / b : b / a) : "-"
        printf "%-75s %10s %10s %8s\n", t, shown(a), shown(b), ratio}
        function shown(v) {return v == "" ? "-" : sprintf(v >= 1000 ? "%.0f" : "%.4g", v)}'
    serial=$(median troupe "${key/cpu_/serial_}")
    [[ $key != cpu_* || -z $serial ]] || printf '%-75s %10.1f\n' 'its serial part on the busiest thread, %' "$serial"
done <<< "$rows"
