#!/usr/bin/env bash
# proxy - Troupe's proxy against kube-proxy, one after the other on one host and with one API server. Prints for
# each mode the time from the program's start until the last service answers, and the time of a change.
#
#   sudo KUBE_PROXY=PROGRAM tests/bench/proxy.sh [SERVICES [MODE…]]      10000; nftables and iptables
#
# A service has three endpoints on another node. A change is timed from the start of the write until a new endpoint answers.
[ -x "${KUBE_PROXY:-}" ] || { sed -n '2,7p' "$0" | sed 's/^# \{0,1\}//' >&2; exit 2; }
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../e2e/lab.sh"
services=${1:-10000} modes=("${@:2}")
[ ${#modes[@]} -gt 0 ] || modes=(nftables iptables)
lab_cluster 1
probe=$here/tests/bench/proxy_probe.py
ip -n "$LAB-lan" route add local 10.192.0.0/10 dev lo
ip netns exec "$LAB-lan" "$probe" serve &
JOBS+=($!)
for file in ca.crt:certificate-authority admin.crt:client-certificate admin.key:client-key; do
    sed -n "s/.*${file#*:}-data: //p" "$WORK/m1/config/admin.conf" | base64 -d > "$WORK/${file%:*}"
done
stop_troupe() { troupe w1 down --run-dir "$WORK/w1/run" > /dev/null; }
stop_troupe
await 10 ctl chaos pause proxy/m1 --for 1h

for ((i = 0; i < services; i++)); do
    at=$((i / 250 + 1)).$((i % 250 + 1))
    echo "{kind: Service, apiVersion: v1, metadata: {name: s$i}, spec: {clusterIP: 10.96.$at, ports: [{port: 80}]}}
---
{kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, metadata: {name: s$i, labels: {kubernetes.io/service-name: s$i}}, addressType: IPv4,
 ports: [{port: 8080}],
 endpoints: [{addresses: [10.201.$at], nodeName: m1}, {addresses: [10.202.$at], nodeName: m1}, {addresses: [10.203.$at], nodeName: m1}]}
---"
done | ctl create -f - > /dev/null
last=$(ctl get service "s$((services - 1))" -o 'jsonpath={.spec.clusterIP}')

measure() { # COMMAND…: sets start_ms, change_ms and pid
    on w1 nft flush ruleset
    read -r start_ms pid < <(on w1 "$probe" start "$last" "$@" 2>> "$WORK/programs.log")
    change_ms=$(on w1 "$probe" change 10.96.1.1 "$IP" "$WORK")
}
for mode in "${modes[@]}"; do
    cluster m1 config set "services=$mode" > /dev/null
    measure "$BIN/troupe" up -d --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config" --node w1 --node-ip "${IP_OF[w1]}"
    own=("$start_ms" "$change_ms")
    stop_troupe
    measure "$KUBE_PROXY" --kubeconfig "$WORK/m1/config/admin.conf" --proxy-mode "$mode" --iptables-min-sync-period 0s \
        --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 --oom-score-adj 0
    on w1 kill "$pid"
    awk -v mode="$mode" -v a="${own[0]}" -v b="$start_ms" -v c="${own[1]}" -v d="$change_ms" 'BEGIN {
        printf "%s: start %d ms, kube-proxy %d ms (%.1f times); change %d ms, kube-proxy %d ms (%.1f times)\n", mode, a, b, b / a, c, d, d / c }'
done
