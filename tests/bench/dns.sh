#!/usr/bin/env bash
# How fast the node's DNS server answers, beside dnsmasq with the same names, by turns on one host.
# Needs root and dnsmasq (scripts/packages bench).
#
#   sudo tests/bench/dns.sh [SERVICES [SECONDS]]       10000 and 5 unless said
#
# Servers and load get real-time priority, where the machine allows it: then other work on a busy
# machine does not show as waiting time.
. "$(dirname "$0")/../../scripts/lib/programs.sh"
need_programs "scripts/packages bench" dnsmasq
. "$(dirname "$0")/../e2e/lab.sh" > /dev/null
services=${1:-10000} seconds=${2:-5}
bench=$BIN/bench_dns
[ -x "$bench" ] || { echo "build it first: cmake --build build/release --target bench_dns" >&2; exit 2; }
"$bench" index "$services"
lab_m1
m1_up > /dev/null
until_true 20 m1_ready > /dev/null || { not_ok "the node becomes Ready"; exit 1; }
awk -v n="$services" 'BEGIN { for (i = 0; i < n; i++) printf "---\napiVersion: v1\nkind: Service\nmetadata: {name: service-%05d}\nspec: {ports: [{port: 80}]}\n", i }' > "$WORK/services.yaml"
ctl create -f "$WORK/services.yaml" > /dev/null
ctl get services -o jsonpath='{range .items[*]}{.spec.clusterIP} {.metadata.name}.default.svc.cluster.local{"\n"}{end}' > "$WORK/hosts"
on m1 dnsmasq --keep-in-foreground --user=root --port=5300 --listen-address="$IP" --bind-interfaces --no-resolv --no-hosts --addn-hosts="$WORK/hosts" --pid-file= --conf-file=/dev/null & JOBS+=($!)
wait_s 5 # the proxy writes its rules
server=$(on m1 pgrep -f "troupe actor-process .*--process main/edge ")
peer=$(on m1 pgrep -x dnsmasq)
load=()
if chrt --fifo 10 true 2> /dev/null; then
    for pid in "$server" "$peer"; do on m1 chrt --all-tasks --fifo --pid 10 "$pid"; done
    load=(chrt --fifo 10)
fi
note "load of the machine: $(cut -d' ' -f1-3 /proc/loadavg)"
for window in 1 64; do
    for _ in 1 2 3; do
        printf 'Troupe   '; on m1 "${load[@]}" "$bench" 10.96.0.10 "$server" "$services" $window "$seconds"
        printf 'dnsmasq  '; on m1 "${load[@]}" "$bench" "$IP:5300" "$peer" "$services" $window "$seconds"
    done
done
