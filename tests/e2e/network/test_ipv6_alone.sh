#!/usr/bin/env bash
# A cluster on machines without IPv4: links, the API and its address, pods, services, names, load balancers, ingress.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
CLIENT=2001:db8::1 VIP=2001:db8::100
lab_new; host_add m1 11; host_add m2 12; host_add w1 13
images || exit 1
# shellcheck disable=SC2034 # lab.sh uses it
CTL_HOST=m1
from_lan ip address add $CLIENT/64 dev br0 nodad
for h in "${HOSTS[@]}"; do
    lab_kubelet "$h"; lab_long_timeouts "$h"
    # shellcheck disable=SC2004 # the array is associative
    IP_OF[$h]=2001:db8::${IP_OF[$h]##*.}
    on "$h" sh -ec "ip address add ${IP_OF[$h]}/64 dev eth0 nodad; ip -6 route add default via $CLIENT"
    [ "$h" = w1 ] || on "$h" ip -4 address flush dev eth0 # w1 has both families, and must choose IPv6
done
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
field_is() { [[ $(field_of "$1" "$2") =~ ^$3$ ]]; } # KIND/NAME PATH REGEX
api_answers() { from_lan curl -gfsS -m 3 --cacert "$WORK/m1/data/pki/ca.crt" "https://[$1]:6443/healthz"; } # ADDRESS

# ---- machines ---------------------------------------------------------------------------------------
mkdir "$WORK/wrong" && printf 'kind: Controllers\npodRange: 10.42.0.0/16\n' > "$WORK/wrong/controllers.yaml"
check_text "ranges of two families are refused" 'not of the family of serviceRange' \
    "$(troupe m1 init --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/wrong" 2>&1)"
check_text "so is an address for the API that is in use" 'another machine has' "$(t m1 init --api-address "${IP_OF[m2]}")"
read -ra JOIN < <(t m1 init --master-token --workload --api-address $VIP | join_line)
check "a second master joins" t m2 join "${JOIN[@]}" --master
check "and a worker" t w1 join "${JOIN[@]}"
check "all nodes are Ready" ctl wait --for=condition=Ready node --all --timeout="$(limit_s 30)s"
check "each has found its IPv6 address" field_is nodes '.items[*].status.addresses[?(@.type=="InternalIP")].address' "${IP_OF[m1]} ${IP_OF[m2]} ${IP_OF[w1]}"
check "and has an IPv6 range" field_is nodes '.items[*].spec.podCIDRs[*]' 'fd00:10:244::/64 fd00:10:244:1::/64 fd00:10:244:2::/64'
check "the API answers at a master's address" until_true 20 api_answers "${IP_OF[m2]}"
check "and at its own" until_true 30 api_answers $VIP
check_text "admin.conf names that" "https://\[$VIP\]:6443" "$(cat "$WORK/m2/config/admin.conf")"
check_text "dual stack is refused" 'IPv6 alone' "$(t m1 config set podRangeIPv6=fd00:1::/56 serviceRangeIPv6=fd00:2::/112)"

# ---- pods and services ------------------------------------------------------------------------------
{ who_pod a who m1; who_pod b who w1 | sed 's/tcpSocket: {/httpGet: {/'; } | ctl create -f - > /dev/null
check "pods pass their probes" ctl wait --for=condition=Ready pod --all --timeout=60s
check "a pod has one address" field_is pod/b '.status.podIPs[*].ip' 'fd00:10:244:2::[0-9a-f]+'
POD_A=$(field_of pod/a .status.podIP)
check_text "a service cannot have IPv4" 'not configured on this cluster' "$(who_service four 80 'ipFamilies: [IPv4]' 2>&1)"
who_service web 80 'type: NodePort, ipFamilyPolicy: PreferDualStack'
check "a service has IPv6" field_is service/web '.spec.clusterIPs[*]' 'fd00:10:96::[0-9a-f]+'
check "it leads to all pods" until_true 20 who_are m2 "[$(field_of service/web .spec.clusterIP)]:80" 'a b'
check "a pod reaches it by name" until_true 20 who_says pod/a web:80 "b $POD_A"
check "and a pod by the name of its address" who_says pod/b "${POD_A//:/-}.default.pod.cluster.local:8080" 'a .*'
check "a node port" until_true 20 who_are lan "[${IP_OF[m2]}]:$(field_of service/web '.spec.ports[0].nodePort')" 'a b'
in_cluster() { on w1 curl -gfsS -m 3 --cacert "$WORK/m1/data/pki/ca.crt" 'https://[fd00:10:96::1]/healthz'; }
check "Service kubernetes leads to the API" until_true 20 in_cluster
who_pod inside inside w1 | sed '/readinessProbe/d; s/-p 8080/-p [::1]:8080/' | ctl create -f - > /dev/null
await 60 ctl wait --for=condition=Ready pod/inside --timeout=5s
ctl port-forward --address ::1 pod/inside 8000:8080 > "$WORK/forward.log" 2>&1 & # ends with its host
check "port-forward reaches a pod that listens on IPv6 alone" until_true 20 who_says m1 '[::1]:8000' 'inside ::1'
ctl create -f - > /dev/null <<< '{kind: Ingress, apiVersion: networking.k8s.io/v1, metadata: {name: web},
    spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}'
check "an Ingress" until_true 30 who_are lan "[${IP_OF[w1]}]:80" 'a b'
ctl delete ingress web > /dev/null
check_text "a node has kube-proxy's pages" '"healthy":true}.iptables$' "$(on w1 curl -fsS localhost:10256/healthz localhost:10249/proxyMode | tr '\n' ' ')"
check "but not for other machines" who_refuses lan "$NET.13:10256"
for h in m1 w1; do ctl label node $h topology.kubernetes.io/zone=$h node-role.kubernetes.io/control-plane- > /dev/null; done
ctl annotate service web service.kubernetes.io/topology-mode=Auto > /dev/null
check "with topology-mode a zone uses its own pod" until_true 20 who_are w1 "[$(field_of service/web .spec.clusterIP)]:80" b
ctl annotate service web service.kubernetes.io/topology-mode- > /dev/null

# ---- load balancers ---------------------------------------------------------------------------------
who_service shop 81 'type: LoadBalancer'
check "a load balancer has the nodes' addresses" until_true 20 who_are lan "[${IP_OF[w1]}]:81" 'a b'
check "it can get a range" t m1 config set loadBalancer=2001:db8::200/120
check "and an address of it" until_true 20 field_is service/shop '.status.loadBalancer.ingress[*].ip' 2001:db8::201
check "which is announced" until_true 20 who_are lan '[2001:db8::201]:81' 'a b'
holders() { local h; for h in "${HOSTS[@]}"; do ip -n "$LAB-$h" -o address show to 2001:db8::201 | sed "s/.*/$h/"; done | xargs; }
mac_of() { on "$1" ip -br link show eth0 | awk '{print $3}'; }
has_moved() { [[ $(holders) =~ ^..$ && $(holders) != "$1" ]] && from_lan ip neighbour show to 2001:db8::201 | grep "$(mac_of "$(holders)")"; }
holder=$(holders)
ctl label node "$holder" node.kubernetes.io/exclude-from-external-load-balancers= > /dev/null
check "when it moves, clients learn that without asking" until_true 20 has_moved "$holder"
check "and go on" who_are lan '[2001:db8::201]:81' 'a b'

# ---- a firewall -------------------------------------------------------------------------------------
finding() { field_of node/m2 '.status.conditions[?(@.type=="FirewallBlocks")].message'; }
finding_is() { [[ $(finding) =~ ^$1$ ]]; } # REGEX
on m2 ip6tables-nft-restore --noflush <<< '*filter
-A INPUT -p ipv6-icmp -j ACCEPT
-A INPUT -p udp -j ACCEPT
-A INPUT -p tcp -m multiport --dports 1:6442,6444:65535 -j ACCEPT
-A INPUT -j DROP
COMMIT'
check "a firewall of IPv6 that closes the API's port is reported" until_true 40 finding_is '.*blocks TCP port 6443.*'
cure=$(finding)
check "the finding's command runs" on m2 sh -c "${cure#*sudo }"
check "and opens the port" api_answers "${IP_OF[m2]}"
on m2 ip6tables-nft -D INPUT -j DROP

# ---- changes of a machine ---------------------------------------------------------------------------
from_lan sh -ec "ip link add br1 type bridge; ip address add 2001:db8:1::1/64 dev br1 nodad; ip link set br1 up
    ip link set p-w1 master br1; echo 1 > /proc/sys/net/ipv6/conf/all/forwarding"
on w1 sh -ec "ip address add 2001:db8:1::33/64 dev eth0; ip address delete ${IP_OF[w1]}/64 dev eth0; ip -6 route replace default via 2001:db8:1::1"
check "a worker follows its move to another segment" until_true 40 field_is node/w1 '.status.addresses[0].address' 2001:db8:1::33
check "and its pod is reached through a tunnel" until_true 40 who_says pod/a web:80 "b $POD_A"
ctl create -f - > /dev/null <<< "{kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, metadata: {name: only-pods},
    spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}], egress: [{to: [{namespaceSelector: {}}]}]}}"
check "a policy closes the pod to other nodes" until_true 20 who_drops m2 "[$(field_of pod/b .status.podIP)]:8080"
check "and admits pods, which still resolve names" until_true 20 who_says pod/a web:80 "b $POD_A"
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
check "it starts with its IPv4 address" t w1 up -d --node-ip "$NET.13"
says_family() { field_of node/w1 '.status.conditions[*].message' | grep 'needs an IPv6 address'; }
check "and says that this is wrong" until_true 40 says_family
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
check "it is reset" troupe w1 reset --yes --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --cgroup-root "/$LAB-w1"
check "and has no address, rule or route left" prints_no_line 'KUBE-|fd00:10:|2001:db8::201' on w1 sh -ec 'ip6tables-save; ip -6 route; ip address'
