#!/usr/bin/env bash
# Objects that are mutated along the OpenAPI schema (tests/e2e/mutations) go through a cluster that has ASan and UBSan.
# Each round stores about 70 objects, changes them 500 times, and deletes them.
#
#   SEED=1 ROUNDS=6      the seed of the first round; each further round takes the next one
export TROUPE_BIN=${TROUPE_BIN:-$(cd "$(dirname "$0")/../../.." && pwd)/build/dev/bin}
export ASAN_OPTIONS=detect_leaks=0 UBSAN_OPTIONS=print_stacktrace=1 # reports go to the log
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
SEED=${SEED:-1} ROUNDS=${ROUNDS:-6} MODES=(iptables nftables)
lab_m1
check_text "the program has the sanitizers" libasan "$(ldd "$BIN/troupe")"
echo 't-admin,admin,a,"system:masters"' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a.test -keyout "$WORK/tls.key" -out "$WORK/tls.crt" 2> /dev/null
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit 1
check "it gets IPv6, and addresses for load balancers" \
    cluster m1 config set podRangeIPv6=fd00:10:244::/56 serviceRangeIPv6=fd00:10:96::/112 "loadBalancer=$NET.200-$NET.201"
DNS=$(ctl -n kube-system get service kube-dns -o 'jsonpath={.spec.clusterIP}')

mutate() { on m1 python3 -B "$here/tests/e2e/mutations/mutate.py" "$1" "$WORK" "${@:2}"; }
in_namespace() { ctl -n mutated "$@"; }
# Without a quota, a mutated number of replicas would fill the machine.
begin_round() {
    cluster m1 config set "services=${MODES[$1 % 2]}" && ctl create namespace mutated &&
        in_namespace create quota counts --hard=pods=24,persistentvolumeclaims=8,count/jobs.batch=8 &&
        until_true 60 in_namespace get serviceaccount default &&
        in_namespace wait --for=jsonpath='{.status.used.pods}'=0 resourcequota/counts --timeout=60s
}
ask_dns() {
    local name type
    for name in {a,b,c,far,a.b,_http._tcp.{a,b,c}}.mutated.svc.cluster.local 77.0.244.10.in-addr.arpa; do
        for type in a aaaa srv ptr; do on m1 busybox nslookup -timeout=1 -retry=1 "-type=$type" "$name" "$DNS"; done
    done
}
# Prints what the actors have made of the objects. Tables and descriptions read the mutated objects, too.
observe() {
    local kinds=all,pvc,pv,ingress,networkpolicy,endpointslices,pdb,resourceclaims,resourceslices,quota,limits,events,nodes
    in_namespace get $kinds -o wide && in_namespace describe $kinds && ctl get --raw /api/v1/nodes/m1/proxy/stats/summary || return
    ask_dns; on m1 iptables-save; on m1 nft list ruleset
    on m1 curl -sk -m 5 --noproxy '*' -o /dev/null -w 'HAProxy answers %{http_code}\n' --connect-to "::$IP:" https://a.test/a
    return 0
}
findings() { cat "$WORK/m1/data/troupe.log" "$WORK/observed.log" | grep -m1 -A15 -E '[0-9]: runtime error|AddressSanitizer|Assertion'; }
has_no_finding() { local found; found=$(findings); echo "$found"; [ -z "$found" ]; }
processes() { on m1 pgrep -f '/troupe up |^troupe actor-process' | xargs; }
started=$(processes)
has_no_restart() {
    local restarts
    restarts=$(ctl get actors -o 'jsonpath={.items[*].status.restarts}') || return
    grep -a ': ended: ' "$WORK/m1/data/troupe.log"
    [ "$(xargs -n1 <<< "$restarts" | awk '{ sum += $1 } END { print sum }')" = 0 ]
}
is_unharmed() { # AFTER WHAT; ends the lab if not, since a stored object would end the process again and again
    check "$1: no sanitizer has a finding" has_no_finding
    check_same "$1: no process has ended" "$started" "$(processes)"
    check "$1: no actor was restarted" has_no_restart
    [ "$FAILURES" = 0 ] || exit 1
}

: > "$WORK/observed.log"
for ((seed = SEED; seed < SEED + ROUNDS; seed++)); do
    begin_round "$seed" > /dev/null || not_ok "seed $seed: the round begins"
    check_empty "seed $seed: the API stores mutated objects, or refuses them" mutate play "$seed"
    grep '^#' "$WORK/errors"
    is_unharmed "seed $seed, stored"
    check "seed $seed: the node agrees with the API" nodes_agree m1 m1
    observe >> "$WORK/observed.log" 2>&1 || not_ok "seed $seed: the objects can be shown"
    check_empty "seed $seed: they can be deleted" mutate clear
    is_unharmed "seed $seed, deleted"
done

# One round may miss an actor, because a mutation has broken a reference.
was_reached() { [ "$ROUNDS" -lt 6 ] || check "the objects have reached $1" grep -qE -- "$2" "$WORK/observed.log"; } # WHAT REGEX
was_reached "the controllers of workloads" 'SuccessfulCreate +replicaset/'
was_reached "the controller of endpoints" '^endpointslice.discovery.k8s.io/[abc]-'
was_reached "the controller of volumes" '^persistentvolumeclaim/\S+ +Bound'
was_reached "the scheduler's search for devices" '^resourceclaim\S+ +allocated'
was_reached "the kubelet" '^pod/[abc] .* Running .* m1 '
was_reached "the proxy, with iptables" 'KUBE-SVC.*mutated/'
was_reached "the proxy, with nftables" '^table ip troupe_services'
was_reached "the network policies" '^table inet troupe_policy'
was_reached "the DNS server" 'mutated.svc.cluster.local\s+service = '
was_reached "HAProxy" 'HAProxy answers [1-9]'
