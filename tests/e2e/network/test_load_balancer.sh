#!/usr/bin/env bash
# Services of type LoadBalancer: on the nodes' addresses, and with addresses of their own that move.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
export REAL_TIMEOUTS=1
lab_cluster 2
M1=${IP_OF[m1]} W1=${IP_OF[w1]} W2=${IP_OF[w2]} CLIENT=$NET.1
network() { cluster m1 config set "$@"; }
addresses_are() { [[ $(field_of "service/$1" '.status.loadBalancer.ingress[*].ip') =~ ^$2$ ]]; } # SERVICE REGEX
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E "$2"; }         # SERVICE REGEX
{ who_pod a who w1; who_pod b who w2; } | ctl create -f - > /dev/null
check "the pods are ready" ctl wait --for=condition=Ready pod --all --timeout=60s

# ---- the nodes' addresses ---------------------------------------------------------------------------
who_service web 80 "type: LoadBalancer"
check "a service gets the addresses of the nodes" until_true 10 addresses_are web "$M1 $W1 $W2"
for ip in "$M1" "$W1"; do check "its port on $ip leads to all pods" until_true 10 who_are lan "$ip:80" 'a b'; done
check "a pod reaches it there" until_true 10 who_says pod/a "$W2:80" '[ab] .*'
who_service second 80 "type: LoadBalancer"
check "a second service for the port gets an event" until_true 10 has_event second 'PortInUse.*80/TCP is used by service default/web'
check "and no address" addresses_are second ''
who_service api 6443 "type: LoadBalancer"
check "the port of the API is not given away" until_true 10 has_event api '6443/TCP is used by the masters'
ctl delete service web api > /dev/null
check "the second service gets the free port" until_true 10 addresses_are second "$M1 $W1 $W2"

echo machine > "$WORK/index.html"
on w1 busybox httpd -p 2222 -h "$WORK"
who_service ssh 2222 "type: LoadBalancer"
check "a port of a machine's own program gives an event" until_true 10 has_event ssh 'node w1 does not serve port 2222/TCP'
check "other nodes serve the port" until_true 10 who_says lan "$W2:2222" '[ab] .*'
check "the program keeps it" until_true 10 who_says lan "$W1:2222" machine
ip netns exec "$LAB-w1" busybox httpd -f -p 2223 -h "$WORK" & pausing=$!; JOBS+=($!)
await 10 who_says lan "$W1:2223" machine
who_service paused 2223 "type: LoadBalancer"
await 30 grep -q 2223 "$WORK/w1/data/balancer-ports-taken"
kill "$pausing"
check "the proxy is killed" ctl chaos kill proxy/w1
who_service witness 2224 "type: LoadBalancer"
await 15 who_says lan "$W1:2224" '[ab] .*'
check "a program that pauses keeps its port" who_refuses lan "$W1:2223"
check_agreement
check "an administrator ends the wait" troupe w1 accept ports --data "$WORK/w1/data" --run-dir "$WORK/w1/run"
check "and the Service has the port" until_true 20 who_says lan "$W1:2223" '[ab] .*'
ctl delete service paused witness > /dev/null

OUTER=198.51.100.12
on w1 ip address add $OUTER/24 dev eth0; from_lan ip address add 198.51.100.1/24 dev br0
check "a node's second address serves, too" until_true 10 who_says lan "$OUTER:80" '[ab] .*'
check "except for the port of a program" until_true 10 who_says lan "$OUTER:2222" machine
check_agreement
network loadBalancerAddresses=first > /dev/null
is_refused() { cannot_connect who_ask lan "$OUTER:80" 2; }
check "a setting ends that" until_true 10 is_refused

who_service local 81 "type: LoadBalancer, externalTrafficPolicy: Local"
check "with Local only nodes with a pod are named" until_true 10 addresses_are local "$W1 $W2"
check "and the pod sees the client" until_true 10 who_says lan "$W2:81" "b $CLIENT"
who_service foreign 82 "type: LoadBalancer, loadBalancerClass: example.com/other"
who_service named 83 "type: LoadBalancer, loadBalancerClass: troupe.io/load-balancer"
check "Troupe's class is served" until_true 10 addresses_are named "$M1 $W1 $W2"
check "another class is left alone" addresses_are foreign ''
ctl delete service second ssh local named foreign > /dev/null

# ---- addresses of their own -------------------------------------------------------------------------
check_text "a wrong range is refused" 'choose off, nodes, or' "$(network "loadBalancer=$NET.202-$NET.200" 2>&1)"
who_service web 80 "type: LoadBalancer"
network "loadBalancer=$OUTER" > /dev/null
check "a machine's second address as the range gives an event" until_true 10 has_event web AddressInUse
check "the service answers there" until_true 10 who_says lan "$OUTER:80" '[ab] .*'
check "and the machine's programs still do" who_says lan "$OUTER:2222" machine
check "a range is set" network "loadBalancer=$NET.200-$NET.202"
FIRST=$NET.200 SECOND=$NET.201 THIRD=$NET.202
who_service wish 80 "type: LoadBalancer, loadBalancerIP: $SECOND"
who_service web 80 "type: LoadBalancer"
check "a service gets the address that it names" until_true 10 addresses_are wish "$SECOND"
check "another gets a free one" until_true 10 addresses_are web "$FIRST"
ctl annotate service web metallb.io/loadBalancerIPs=192.0.2.7 > /dev/null
check "a later wish that cannot be met gives an event" until_true 10 has_event web 'AddressNotAvailable.*192.0.2.7'
check "the network reaches the address" until_true 10 who_are lan "$FIRST:80" 'a b'
check "so does a pod" until_true 10 who_says pod/b "$FIRST:80" '[ab] .*'
for h in m1 w2; do on $h busybox httpd -p 2222 -h "$WORK"; done
await 10 who_says lan "$W2:2222" machine
check "the address does not lead to the programs of its node" who_refuses lan "$FIRST:2222"
check "nor to node ports" who_refuses lan "$FIRST:$(field_of service/wish '.spec.ports[0].nodePort')"
who_service local 80 "type: LoadBalancer, externalTrafficPolicy: Local"
check "with Local the pod sees the client" until_true 10 who_says lan "$THIRD:80" "[ab] $CLIENT"
who_service late 80 "type: LoadBalancer"
check "a full range gives an event" until_true 10 has_event late RangeFull

holders() { for h in m1 w1 w2; do ip -n "$LAB-$h" -o addr show to "$1" | sed "s/.*/$h/"; done | xargs; } # ADDRESS
find_holder() { holder=$(holders "$1") && [[ $holder =~ ^$2$ ]]; }                                       # ADDRESS REGEX
is_served_by() { [[ $(from_lan curl -fsS --connect-timeout 0.1 -m "$(limit_s 1)" "http://$THIRD/") == "$1 "* ]]; }
check "the controllers and the proxies are killed" ctl chaos kill 'controllers/*' 'proxy/*'
check "traffic goes on" until_true 10 who_says lan "$FIRST:80" '[ab] .*'
await 20 find_holder "$THIRD" 'w[12]' || exit 1
lost=$holder
if [ "$lost" = w1 ]; then other=w2 pod=b; else other=w1 pod=a; fi
unplug "$lost"
check_time "an address moves when its node is cut off" "$(until_true 20 is_served_by $pod)" 1000
plug "$lost"
check "the old node gives it up" until_true 20 find_holder "$THIRD" '(w1|w2)'
await 20 ctl wait --for=condition=Ready node --all --timeout=1s
await 20 find_holder "$THIRD" $other
ctl delete pod $pod > /dev/null
check "with Local it follows the pods" until_true 20 find_holder "$THIRD" "$lost"

check "the load balancer is turned off" network loadBalancer=off
check "services lose their addresses" until_true 10 addresses_are web ''
for ip in "$FIRST" "$THIRD"; do check "no node holds $ip" until_true 10 find_holder "$ip" ''; done
