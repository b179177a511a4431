#!/usr/bin/env bash
# A running cluster gets dual stack: pods, services in both modes, names, load balancers, policies, and further ranges.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
lab_cluster 2
for h in w1 w2; do on $h sysctl -qw net.bridge.bridge-nf-call-ip{,6}tables=0; done # as after Troupe has loaded the module
network() { cluster m1 config set "$@"; }
field_is() { [[ $(field_of "$1" "$2") =~ ^$3$ ]]; } # KIND/NAME PATH REGEX
CLIENT=2001:db8::1 W1=2001:db8::12 W2=2001:db8::13
from_lan ip address add $CLIENT/64 dev br0 nodad
for h in m1 w1 w2; do on $h ip address add "2001:db8::${IP_OF[$h]##*.}/64" dev eth0 nodad; done
who_pod old who w1 | ctl create -f - > /dev/null
await 60 ctl wait --for=condition=Ready pod/old --timeout=5s

# ---- turning it on ----------------------------------------------------------------------------------
check_text "before, IPv6 is refused" 'not configured on this cluster' "$(who_service six 80 'ipFamilies: [IPv6]' 2>&1)"
check_text "one range is not enough" 'together' "$(network podRangeIPv6=fd00:10:244::/56 2>&1)"
check "both ranges are set" network podRangeIPv6=fd00:10:244::/56 serviceRangeIPv6=fd00:10:96::/112
check_text "they cannot change" 'cannot change' "$(network podRangeIPv6=fd00:11::/56 2>&1)"
check "a node gets a second range" until_true 10 field_is node/w2 '.spec.podCIDRs[*]' '10.244.2.0/24 fd00:10:244:2::/64'
check "the default ServiceCIDR has both" until_true 10 field_is servicecidr/kubernetes '.spec.cidrs[*]' '10.96.0.0/16 fd00:10:96::/112'
has_ipv6() { grep -rq fd00:10:244 "$WORK/$1/data/cni" "$WORK/$1/run/cni" 2> /dev/null; }
for h in w1 w2; do await 20 has_ipv6 $h; done
{ who_pod a who w1; who_pod b who w2; who_pod near near w2; } | ctl create -f - > /dev/null
check "new pods are ready" ctl wait --for=condition=Ready pod --all --timeout=60s
check "they have both addresses" field_is pod/a '.status.podIPs[*].ip' '10\.244\.1\.[0-9]+ fd00:10:244:1::[0-9a-f]+'
POD_A=$(field_of pod/a '.status.podIPs[1].ip')

# ---- services ---------------------------------------------------------------------------------------
who_service both 80 'type: LoadBalancer, ipFamilyPolicy: RequireDualStack'
who_service local 81 'type: LoadBalancer, ipFamilies: [IPv6], externalTrafficPolicy: Local'
who_service sticky 82 'ipFamilies: [IPv6], sessionAffinity: ClientIP'
who_service headless 8080 'clusterIP: None, ipFamilyPolicy: RequireDualStack'
FOUR=$(field_of service/both '.spec.clusterIPs[0]') SIX=$(field_of service/both '.spec.clusterIPs[1]')
check "a load balancer has the nodes' IPv6 addresses" until_true 20 field_is service/local '.status.loadBalancer.ingress[*].ip' "$W1 $W2"
check_services() { # MODE
    check "$1: IPv4 leads to all pods" until_true 20 who_are m1 "$FOUR:80" 'a b old'
    check "$1: IPv6 leads to those that have it" until_true 20 who_are m1 "[$SIX]:80" 'a b'
    check "$1: a pod keeps its address" until_true 20 who_says pod/a "[$SIX]:80" "b $POD_A"
    check "$1: and reaches itself" until_true 20 who_says pod/a "[$SIX]:80" 'a .*'
    check "$1: a node port" until_true 20 who_are lan "[$W1]:$(field_of service/both '.spec.ports[0].nodePort')" 'a b'
    check "$1: a load balancer keeps the client's address" until_true 20 who_says lan "[$W2]:81" "b $CLIENT"
    check_text "$1: affinity" '^[ab]$' "$(who_answers w1 "[$(field_of service/sticky .spec.clusterIP)]:82")"
}
check_services iptables
check "the health check answers by IPv6" who_ask lan "[$W2]:$(field_of service/local .spec.healthCheckNodePort)"
network services=nftables > /dev/null
uses_nftables() { on "$1" nft list table ip6 troupe_services && prints_no_line KUBE-SVC on "$1" ip6tables-save -t nat; }
for h in m1 w1 w2; do await 20 uses_nftables $h; done
check_services nftables
names() { ctl exec a -- nslookup -type=aaaa "$1.default.svc.cluster.local" 2>&1; }
check_text "a name has the IPv6 address" "$SIX" "$(names both)"
check_text "a headless service has those of its pods" "$POD_A" "$(names headless)"
check "a pod reaches a service of IPv6 alone by name" who_says pod/b sticky:82 '[ab] fd00.*'

echo machine > "$WORK/index.html"
on w1 busybox httpd -p "[$W1]:2222" -h "$WORK"
who_service ssh 2222 'type: LoadBalancer, ipFamilyPolicy: RequireDualStack'
has_event() { ctl get events --field-selector involvedObject.name=ssh | grep -F "$1"; }
check "a port that a program has in IPv6 gives an event" until_true 20 has_event "node w1 does not serve port 2222/TCP on $W1"
check "the node serves it in IPv4" until_true 20 who_says lan "${IP_OF[w1]}:2222" '(a|b|old) .*'
check "and the program keeps it in IPv6" who_says lan "[$W1]:2222" machine
ctl delete service ssh > /dev/null

POD_B="[$(field_of pod/b '.status.podIPs[1].ip')]:8080"
ctl create -f - > /dev/null <<< "{kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, metadata: {name: only-pods},
    spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}}"
is_closed() { cannot_connect who_ask m1 "$POD_B" 1; }
check "a policy closes a pod's IPv6 address" until_true 20 is_closed
check "and admits the pods that it names" until_true 20 who_says pod/a "$POD_B" "b $POD_A"
check "also on the same node" until_true 20 who_says pod/near "$POD_B" 'b fd00.*'
ctl delete networkpolicy only-pods > /dev/null

# ---- a load balancer's own address ------------------------------------------------------------------
OWN=2001:db8::201
# Without the setting, the node gives up an address that leaves the device of its first one.
echo "nodeIPv6: $W2" >> "$WORK/w2/config/kubelet.yaml"
troupe w2 down --run-dir "$WORK/w2/run" > /dev/null; cluster w2 up -d > /dev/null
ctl label node m1 w1 node.kubernetes.io/exclude-from-external-load-balancers= --overwrite > /dev/null
ctl delete service both > /dev/null
network loadBalancer=$OWN-$OWN > /dev/null
is_held_on() { on w2 ip -o address show to $OWN | awk '{print $2}' | xargs | grep -x "$1"; } # DEVICE
check "an IPv6 address is held on the device of the node's" until_true 20 is_held_on eth0
on w2 sh -ec "ip link add lan0 up link eth0 type macvlan; ip address add $W2/64 dev lan0 nodad; ip address delete $W2/64 dev eth0"
check "it follows that to another device" until_true 20 is_held_on lan0
check "and clients reach it there" until_true 20 who_says lan "[$OWN]:81" "b $CLIENT"

on w2 ip link del cni0
check "a deleted bridge gets its IPv6 address again" until_true 30 who_ask w2 "$POD_B" 1

# ---- a further range --------------------------------------------------------------------------------
ctl create -f - > /dev/null <<< '{kind: ServiceCIDR, apiVersion: networking.k8s.io/v1, metadata: {name: more}, spec: {cidrs: [10.97.0.0/24]}}'
check "a further ServiceCIDR is ready" ctl wait --for=condition=Ready servicecidr/more --timeout=20s
who_service more 80 'clusterIP: 10.97.0.5'
check "a service has an address of it" until_true 20 who_says pod/a 10.97.0.5:80 '(a|b|old) .*'
ctl delete servicecidr more --wait=false > /dev/null
check "it stays while the service does" until_true 10 field_is servicecidr/more '.status.conditions[0].reason' Terminating
check_text "and gives out no address" 'does not match' "$(who_service late 80 'clusterIP: 10.97.0.6' 2>&1)"
ctl delete service more > /dev/null

troupe w2 down --run-dir "$WORK/w2/run" > /dev/null
check "a node is reset" troupe w2 reset --yes --data "$WORK/w2/data" --run-dir "$WORK/w2/run" --cgroup-root "/$LAB-w2"
check "it has no IPv6 rule or route left" prints_no_line 'KUBE-|CNI-|troupe|fd00' on w2 sh -ec 'ip6tables-save; nft list tables; ip -6 route'
check "the further range goes after its service" ctl wait --for=delete servicecidr/more --timeout=40s
