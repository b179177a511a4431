#!/usr/bin/env bash
# Tunnels, policies, nftables and IPv6 with Debian's kernel, whose modules are not loaded at first. Two nodes share one machine:
#
#     m1 (the machine) 192.0.2.1 ── router, with NAT for WireGuard ── 198.51.100.2 w1 (a namespace)
#
#   tests/vm/test_tunnels.sh [RELEASE [ARCH]]       default: bookworm amd64
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
vm_new "${1:-bookworm}" "${2:-amd64}" nftables wireguard-tools
vm_boot
vm_install
vm_needs "a router and a second host" vm "set -e; for n in router w1; do ip netns add \$n; ip -n \$n link set lo up; done
    ip link add up0 type veth peer name outside netns router
    ip -n w1 link add eth0 type veth peer name inside netns router
    ip address add 192.0.2.1/24 dev up0; ip link set up0 up; ip route add 198.51.100.0/24 via 192.0.2.2
    ip netns exec router sh -ec 'ip address add 192.0.2.2/24 dev outside; ip address add 198.51.100.1/24 dev inside
        ip link set outside up; ip link set inside up; sysctl -qw net.ipv4.ip_forward=1'
    ip -n w1 address add 198.51.100.2/24 dev eth0; ip -n w1 link set eth0 up; ip -n w1 route add default via 198.51.100.1
    ip netns exec router nft -f - << 'END'
table inet router {
    counter clear {}
    chain hide { type nat hook postrouting priority 100; oifname outside udp dport 51820 masquerade random; }
    chain pass {
        type filter hook forward priority 0
        iifname outside udp dport 51820 ct state new drop
        udp dport 8472 counter name clear
        ip daddr 10.244.0.0/16 counter name clear
    }
}
END
    for n in m1 w1; do
        mkdir -p /srv/\$n/config
        printf 'kind: Kubelet\ncgroupRoot: /%s\npodLogDir: /srv/%s/logs\nrootDir: /srv/%s/kubelet\n' \$n \$n \$n > /srv/\$n/config/kubelet.yaml
    done"
folders() { echo "--node $1 --data /srv/$1/data --run-dir /run/$1 --config-dir /srv/$1/config"; } # NODE
ON_W1='nsenter --net=/run/netns/w1' CTL='troupectl --socket /run/m1/troupe.sock'
vm_needs "m1 starts a cluster" vm "troupe init $(folders m1) --node-ip 192.0.2.1 > /srv/init.out"
vm_needs "w1 joins" vm "$ON_W1 troupe join $(folders w1) --node-ip 198.51.100.2 \$(sed -n 's/.*troupe join //p' /srv/init.out)"
for node in m1 w1; do
    vm "$CTL create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: $node}, spec: {nodeName: $node, containers: [{name: c,
        image: busybox, command: [sh, -c, \"mkdir /www; head -c 200000 /dev/zero > /www/large; exec httpd -f -h /www\"]}]}}'" > /dev/null
done
vm_needs "a pod runs on each node" vm_until "$CTL get pods --no-headers | grep -c ' 1/1 ' | grep -x 2"
reaches() { # POD POD
    vm_until "$CTL exec $1 -- sh -c \"timeout 5 wget -q -O - http://\$($CTL get pod $2 -o 'jsonpath={.status.podIP}')/large | wc -c\" | grep -x 200000"
}
clear_packets() { vm 'ip netns exec router nft reset counter inet router clear' | awk '$1 == "packets" {print $2}'; } # since the last call

check "VXLAN carries a large file" reaches m1 w1
check "in clear text" test "$(clear_packets)" -gt 0

check "WireGuard is turned on" vm "$CTL patch configmap troupe-network -n kube-system -p '{\"data\": {\"podNetwork\": \"wireguard\"}}'"
check "both nodes get the kernel's device" vm_until "ip -d link show troupe-wg | grep -w wireguard && $ON_W1 wg show troupe-wg peers | grep ."
clear_packets > /dev/null
check "a pod reaches the pod behind NAT" reaches m1 w1
check "and is reached from there" reaches w1 m1
check_text "the peer has the router's address" '192\.0\.2\.2:' "$(vm 'wg show troupe-wg endpoints')"
key=$(vm "$ON_W1 wg show troupe-wg public-key")
vm "$ON_W1 ip link delete troupe-wg"
check "a deleted device comes back" reaches m1 w1
check_changed "with a new key" "$key" "$(vm 'wg show troupe-wg peers')"
check_text "no packet of a pod was sent in clear text" '^0$' "$(clear_packets)"
check "no node reports a problem of the tunnel" prints_no_line 'PodsUnreachable|TunnelRulesMissing' vm "$CTL get nodes -o yaml"

# ---- the other features that need the kernel ------------------------------------------------------------------------
vm "ip address add 2001:db8::1/64 dev up0 nodad; ip -n router address add 2001:db8::2/64 dev outside nodad"
check "nftables, dual stack and a range of load balancers are turned on" vm "troupe config set --run-dir /run/m1 services=nftables \
    podRangeIPv6=fd00:10:244::/56 serviceRangeIPv6=fd00:10:96::/112 loadBalancer=192.0.2.50,2001:db8::50"
vm_needs "the node has an IPv6 range" vm_until 'grep -r fd00:10:244 /srv/m1/data/cni'
vm "$CTL create -f - << 'END'
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {nodeName: m1, containers: [{name: c, image: busybox,
 command: [sh, -c, 'mkdir /www; echo hello > /www/index.html; exec httpd -f -h /www']}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, ipFamilyPolicy: RequireDualStack, selector: {app: web},
 sessionAffinity: ClientIP, externalTrafficPolicy: Local, ports: [{port: 80}]}}
END" > /dev/null
from_router() { echo "ip netns exec router timeout 3 bash -c 'exec 3<> /dev/tcp/$1/80; (echo GET / HTTP/1.0; echo) >&3; grep hello <&3'"; } # ADDRESS
for address in 192.0.2.50 2001:db8::50; do check "the load balancer answers at $address" vm_until "$(from_router $address)"; done
check "by nftables" vm 'nft list table ip6 troupe_services | grep 2001:db8::50'
vm "$CTL create -f - <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: pods},
    spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}}'" > /dev/null
for address in 192.0.2.50 2001:db8::50; do check "a policy closes $address" vm_until "fails_with '^exit 124|connect: ' $(from_router $address)"; done
check "and admits a pod of the other node" reaches w1 m1
