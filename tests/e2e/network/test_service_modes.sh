#!/usr/bin/env bash
# Services behave the same with iptables and with nftables, and the mode changes without a lost request.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
lab_cluster 2
M1=${IP_OF[m1]} W1=${IP_OF[w1]} W2=${IP_OF[w2]} CLIENT=$NET.1 OUTER=192.0.2.9
network() { cluster m1 config set "$@"; }
from_lan ip route add 192.0.2.0/24 via "$W1"
{ who_pod a who w1; who_pod b who w2; who_pod alone alone w1; } | ctl create -f - > /dev/null
check "the pods are ready" ctl wait --for=condition=Ready pod --all --timeout=60s
POD_A=$(field_of pod/a .status.podIP)

who_service plain 80 "type: NodePort, externalIPs: [$OUTER]"
who_service local 81 "type: NodePort, externalTrafficPolicy: Local, internalTrafficPolicy: Local"
who_service sticky 82 "type: NodePort, sessionAffinity: ClientIP"
who_service closed 83 "type: LoadBalancer, loadBalancerSourceRanges: [198.51.100.0/24]"
who_service annotated 88 "type: LoadBalancer"
ctl annotate service annotated service.beta.kubernetes.io/load-balancer-source-ranges=fd00::/8 > /dev/null
who_service open 84 "type: LoadBalancer, loadBalancerSourceRanges: [$CLIENT/32]"
who_service near 85 "trafficDistribution: PreferSameNode"
who_service empty 86 "type: NodePort"
who_service alone 87
ctl patch service empty -p '{"spec":{"selector":{"app":"empty"}}}' > /dev/null
ctl patch service alone -p '{"spec":{"selector":{"app":"alone"}}}' > /dev/null
inner() { echo "$(field_of "service/$1" .spec.clusterIP):$(field_of "service/$1" '.spec.ports[0].port')"; }
node_port() { field_of "service/$1" '.spec.ports[0].nodePort'; }
for h in m1 w1 w2; do await 20 who_says "$h" "$(inner alone)" 'alone .*'; done

is_told() { [[ $(who_ask "$1" "$2") =~ ^$3$ ]]; } # FROM ADDRESS:PORT REGEX: at the first try
check_services() { # MODE
    check_text "$1: a cluster IP leads to all pods" '^a b$' "$(who_answers m1 "$(inner plain)")"
    check "$1: a pod keeps its address" is_told pod/a "$(inner alone)" "alone $POD_A"
    check "$1: a pod reaches itself" is_told pod/alone "$(inner alone)" 'alone .*'
    check_text "$1: a node port leads to all pods" '^a b$' "$(who_answers lan "$M1:$(node_port plain)")"
    check_text "$1: so does an external address" '^a b$' "$(who_answers lan "$OUTER:80")"
    check_text "$1: Local keeps clients on the node" '^b$' "$(who_answers lan "$W2:$(node_port local)")"
    check "$1: and keeps their address" is_told lan "$W1:$(node_port local)" "a $CLIENT"
    check "$1: a node without such a pod drops them" who_drops lan "$M1:$(node_port local)"
    check_text "$1: but serves itself" '^a b$' "$(who_answers m1 "$M1:$(node_port local)")"
    check_text "$1: Local inside the cluster" '^a$' "$(who_answers w1 "$(inner local)")"
    check_text "$1: affinity keeps a client at one pod" '^[ab]$' "$(who_answers lan "$M1:$(node_port sticky)")"
    check "$1: a client in the source ranges is served" is_told lan "$W1:84" '[ab] .*'
    check "$1: another is dropped" who_drops lan "$W1:83"
    check "$1: also by the annotation, and if no range has its family" who_drops lan "$W1:88"
    check_text "$1: a hint keeps traffic on the node" '^b$' "$(who_answers w2 "$(inner near)")"
    check_text "$1: a node without a hint uses all pods" '^a b$' "$(who_answers m1 "$(inner near)")"
    check "$1: a service without pods refuses" who_refuses w1 "$(inner empty)"
    check "$1: also on its node port" who_refuses lan "$W1:$(node_port empty)"
    check "$1: names are found" is_told pod/a plain '[ab] .*'
}
# 251 external addresses times 1,001 endpoints exceed a limit of the node.
check_limit() { # MODE
    local address slice
    ctl create -f - > /dev/null <<< "{kind: Service, apiVersion: v1, metadata: {name: wide-$1}, spec: {ports: [{name: p1, port: 1, targetPort: 8080}]}}"
    slice="{kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, addressType: IPv4, metadata: {name: wide-$1-%s, labels: {kubernetes.io/service-name: wide-$1}},
        ports: [%s], endpoints: [%s]}"
    # shellcheck disable=SC2059
    printf "$slice" pod '{name: p1, port: 8080}' "{addresses: [$POD_A]}" | ctl create -f - > /dev/null
    address=$(inner "wide-$1")
    await 20 who_says w1 "$address" 'a .*'
    ctl patch service "wide-$1" -p "{\"spec\": {\"externalIPs\": [$(printf '"198.18.0.%d",' {1..250})\"198.18.1.1\"]}}" > /dev/null
    # shellcheck disable=SC2059
    printf "$slice" many '{name: p1, port: 8080}' "$(printf '{addresses: [198.19.%s], conditions: {ready: false}},' {1..4}.{1..250})" | ctl create -f - > /dev/null
    check "$1: a Service beyond a limit is closed" until_true 10 who_refuses w1 "$address"
    check "$1: and gets an event" until_true 10 has_event "wide-$1"
    check "$1: others are served" is_told w1 "$(inner plain)" '[ab] .*'
    ctl delete endpointslice "wide-$1-many" > /dev/null
    check "$1: it is served when it fits" until_true 10 who_says w1 "$address" 'a .*'
    ctl delete service "wide-$1" > /dev/null
}
has_event() { ctl get events --field-selector "involvedObject.name=$1,reason=ShareExceeded" | grep 'node w1 does not serve'; } # SERVICE
has_table() { on "$1" nft list tables | grep troupe_services; }
has_chains() { on "$1" iptables-save -t nat | grep -c KUBE-SVC; }
uses_nftables() { has_table "$1" && prints_no_line KUBE-SVC on "$1" iptables-save -t nat; }
uses_iptables() { prints_no_line troupe_services on "$1" nft list tables && has_chains "$1"; }
switch_to() { # MODE [COMMAND…]: the command makes the nodes change to that mode
    local address client
    address=$M1:$(node_port plain)
    rm -f "$WORK/stop"
    while [ ! -e "$WORK/stop" ]; do who_ask lan "$address" || echo lost; done > "$WORK/answers" &
    client=$!
    JOBS+=("$client")
    await 10 test -s "$WORK/answers"
    if [ $# = 1 ]; then check_text "the mode becomes $1" "^services=$1$" "$(network "services=$1")"; else "${@:2}" > /dev/null; fi
    for h in m1 w1 w2; do await 20 "uses_$1" "$h"; done
    touch "$WORK/stop"
    wait "$client"
    check_text "no request is lost by that" '^0$' "$(grep -c lost "$WORK/answers")"
}

check "a new cluster uses iptables" uses_iptables w1
check_services iptables
# 100 ports times 50 endpoints are too many for iptables.
PORTS=$(for i in {1..100}; do printf '{name: p%d, port: %d},' "$i" "$i"; done)
cat > "$WORK/large.yaml" << END
{kind: Service, apiVersion: v1, metadata: {name: large}, spec: {ports: [$PORTS]}}
---
{kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, addressType: IPv4, ports: [$PORTS],
 metadata: {name: large, labels: {kubernetes.io/service-name: large}}, endpoints: [$(printf '{addresses: [198.19.0.%d]},' {1..50})]}
END
switch_to nftables ctl create -f "$WORK/large.yaml"
check_agreement
gone=$(field_of service/large .spec.clusterIP)
ctl delete -f "$WORK/large.yaml" > /dev/null
await 20 prints_no_line " $gone " on w1 nft list table ip troupe_services
check "the node keeps that mode without the large Service" uses_nftables w1
switch_to iptables
check_limit iptables
check_text "an unknown mode is refused" 'choose one of: iptables nftables' "$(network services=ipvs 2>&1)"
check_text "also in the ConfigMap" 'choose one of: iptables nftables' \
    "$(ctl patch configmap troupe-network -n kube-system -p '{"data":{"services":"ipvs"}}' 2>&1)"
switch_to nftables
check_services nftables
check_limit nftables

ctl label pod b app=away --overwrite > /dev/null
check "an endpoint is removed" until_true 10 who_are m1 "$(inner plain)" a
ctl label pod b app=who --overwrite > /dev/null
check "and comes back" until_true 10 who_are m1 "$(inner plain)" 'a b'
on w1 nft delete table ip troupe_services
check "a deleted table is written again" until_true 10 who_says w1 "$(inner plain)" '[ab] .*'
on w1 nft add table ip troupe_services '{ flags dormant; }'
await 10 ctl chaos kill proxy/w1
check "a table that was left dormant is replaced" until_true 10 who_says w1 "$(inner plain)" '[ab] .*'
check "the proxies are killed" ctl chaos kill 'proxy/*'
check_text "traffic goes on" '^a b$' "$(who_answers lan "$W1:$(node_port plain)")"
gone=$(node_port sticky)
ctl delete service sticky > /dev/null
check "a deleted service has no rules" until_true 10 who_refuses lan "$M1:$gone"
switch_to iptables

# With long names, the rules within a node's limits have more than 64 MiB.
mkdir "$WORK/bin"
cat > "$WORK/bin/iptables-nft-save" << 'END'
#!/bin/sh
printf '#%70000000s\n' ''
exec "/usr/sbin/${0##*/}"
END
cat > "$WORK/bin/iptables-nft-restore" << END
#!/bin/sh
while [ -e "$WORK/slow" ]; do sleep 0.2; done
exec "/usr/sbin/\${0##*/}" "\$@"
END
printf '#!/bin/sh\n[ ! -e "%s/no-nft" ] && exec /usr/sbin/nft "$@"\n' "$WORK" > "$WORK/bin/nft"
chmod +x "$WORK"/bin/*
cp "$WORK"/bin/iptables-{nft,legacy}-save
cp "$WORK"/bin/iptables-{nft,legacy}-restore
troupe w2 down --run-dir "$WORK/w2/run" > /dev/null
PATH=$WORK/bin:$PATH cluster w2 up -d > /dev/null
who_service late 89
check "a node with very long rules serves a new Service" until_true 20 who_says w2 "$(inner late)" '[ab] .*'
check_agreement

touch "$WORK/no-nft"
network services=nftables > /dev/null
problems_of_w2() { ctl get node w2 -o 'jsonpath={.status.conditions[?(@.status=="True")].message}'; }
names_nft() { problems_of_w2 | grep 'nft: it failed'; }
await 30 names_nft
network services=iptables > /dev/null
check "the warning about nft ends when the node no longer needs it" until_true 30 prints_no_line 'nft: it failed' problems_of_w2
rm "$WORK/no-nft"

touch "$WORK/slow"
who_service delayed 90
is_named_as_slow() { { cluster m1 status || true; } | grep 'w2.*rules of services are out of date.*services=auto'; }
check "status names a node whose iptables is slow" until_true 60 is_named_as_slow
rm "$WORK/slow"

network services=nftables > /dev/null
await 20 uses_nftables w2
troupe w2 down --run-dir "$WORK/w2/run" > /dev/null
check "a node is reset" troupe w2 reset --yes --data "$WORK/w2/data" --run-dir "$WORK/w2/run" --cgroup-root "/$LAB-w2"
check "it has no table left" prints_no_line troupe on w2 nft list tables
