#!/usr/bin/env bash
# Nodes with pod ranges of both families: routes, VXLAN and WireGuard carry IPv6. w2 has no IPv6 address.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../segments.sh"
segments_new
prepare_wireguard
on m1 ip address add 2001:db8::11/64 dev eth0 nodad
on w1 ip address add 2001:db8::12/64 dev eth0 nodad
on w2 sh -c 'echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6'
segments_start
ips_of() { ctl get pod "$1" -o "jsonpath={.status.$2IPs[*].ip}"; } # POD pod|host
ipv6_of() { ips_of "$1" pod | cut -s -d ' ' -f 2; }
reaches_ipv6() { [ "$(ctl exec "$1" -- sh -c "timeout 3 wget -q -O - http://[$(ipv6_of "$2")]/large | wc -c")" = 1048576 ]; } # POD POD
has_addresses() { [ "$(ctl get node "$1" -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}')" = "$2" ]; }

# ---- one segment -------------------------------------------------------------------------------------------------
web_pod m1
check "without dual stack a node reports one address" has_addresses m1 "${IP_OF[m1]}"
check_text "and does not forward IPv6" '^0$' "$(on m1 cat /proc/sys/net/ipv6/conf/all/forwarding)"
before=$(ips_of m1 pod)
set_network podRangeIPv6=fd00:244::/48 serviceRangeIPv6=fd00:96::/112
for h in m1 w1; do await 20 grep -q fd00:244 "$WORK/$h/data/cni/10-troupe.conflist"; done
web_pod w1
check_text "a running pod keeps its address" "^$before$" "$(ips_of m1 pod)"
ctl delete pod m1 > /dev/null
web_pod m1
check "a node reports both addresses" has_addresses w1 "${IP_OF[w1]} 2001:db8::12"
check_text "a new pod has both" '^10\.244\.[0-9.]+ fd00:244:[0-9a-f:]+$' "$(ips_of w1 pod)"
check_text "its environment has them, and those of its node" "^$(ips_of w1 pod | tr ' ' ,) ${IP_OF[w1]},2001:db8::12$" "$(ctl exec w1 -- sh -c 'echo $POD_IPS $HOST_IPS')"
check_text "so has /etc/hosts" "^$(ipv6_of w1)\s+w1$" "$(ctl exec w1 -- cat /etc/hosts)"
eventually "pods reach each other by IPv6" reaches_ipv6 m1 w1
check "by a direct route" has_route m1 'via 2001:db8::12 dev eth0'
eventually "without a tunnel" has_no_tunnel m1 w1
check_text "the node still accepts router advertisements" '^2$' "$(on w1 cat /proc/sys/net/ipv6/conf/eth0/accept_ra)"
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: host}, spec: {nodeName: w1, hostNetwork: true,
    terminationGracePeriodSeconds: 0, containers: [{name: c, image: busybox, command: [sleep, '1000']}]}}"
on w1 sh -c 'ip address add 2001:db8::99/64 dev eth0 nodad; ip address delete 2001:db8::12/64 dev eth0'
eventually "the routes follow a new address of a node" has_route m1 'via 2001:db8::99'
host_pod_has() { [ "$(ips_of host pod)" = "$1" ]; }
eventually "so does a pod with hostNetwork" host_pod_has "${IP_OF[w1]} 2001:db8::99"
before=$(ips_of w1 pod)
check "Troupe stops on a node" down w1
check "and starts" cluster w1 up -d
eventually "its pod is still reached" reaches_ipv6 m1 w1

# ---- tunnels -----------------------------------------------------------------------------------------------------
cluster w2 join "${JOIN[@]}" > "$WORK/w2/join.log" 2>&1 & JOBS+=($!)
eventually "a node with IPv6 turned off says so" has_condition w2 IPv6Missing 'conf.all.disable_ipv6=0'
on w2 sh -c 'echo 0 > /proc/sys/net/ipv6/conf/all/disable_ipv6'
web_pod w2
check "a node without an IPv6 address reports none" has_addresses w2 "${IP_OF[w2]}"
eventually "VXLAN carries IPv6 to it" reaches_ipv6 w1 w2
check "and back" reaches_ipv6 w2 w1
check "a node reaches a pod there" on m1 curl -sf -m 5 "http://[$(ipv6_of w2)]/name"
set_network podNetwork=wireguard
for h in "${HOSTS[@]}"; do provide_device "$h"; done
for h in "${HOSTS[@]}"; do await 20 has_route "$h" '^fd00:244:.* dev troupe-wg'; done
eventually "WireGuard carries IPv6" reaches_ipv6 w1 w2
eventually "also within a segment" reaches_ipv6 m1 w1
check "and IPv4" reaches w1 w2
check_text "the restart has not changed the pod's addresses" "^$before$" "$(ips_of w1 pod)"
down w2 > /dev/null
check "troupe reset" cluster w2 reset --yes
check "leaves no route of either family" lacks_route w2 .
