#!/usr/bin/env bash
# podNetwork=wireguard, with a worker behind NAT.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../segments.sh"
segments_new
prepare_wireguard
# The router hides w2's segment. The switch and the router count every packet with a pod's address, and VXLAN.
from_lan nft -f - << END
table inet router {
    counter clear {}
    chain hide { type nat hook postrouting priority 100; ip saddr $FAR_NET.0/24 oifname br0 masquerade random; }
    chain block { type filter hook forward priority 0; iifname br0 oifname br1 ct state new drop; }
    chain count {
        type filter hook prerouting priority -300
        ip daddr 10.244.0.0/16 counter name clear
        udp dport 8472 counter name clear
    }
}
END
from_lan sh -c 'echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables'
clear_packets() { from_lan nft list counter inet router clear | awk '$1 == "packets" {print $2}'; }
segments_start
segments_join w2
web_pod w1
web_pod w2
eventually "without WireGuard the master reaches a pod of its segment" on m1 curl -sf -m 2 "http://$(ip_of w1)/name"
check "in clear text" test "$(clear_packets)" -gt 0
on w1 ip route add 10.244.0.0/16 via "$NET.1" # as an administrator may have done

# ---- turned on ---------------------------------------------------------------------------------------------------
set_network podNetwork=wireguard
for h in "${HOSTS[@]}"; do await 20 has_route "$h" '^unreachable 10.244.0.0/16'; done
for h in m1 w1; do await 20 lacks_route $h ' via '; done
from_lan nft reset counter inet router clear > /dev/null
if [ -z "$HAS_WIREGUARD" ]; then
    eventually "a kernel without WireGuard is reported" has_condition w1 PodsUnreachable 'create network device troupe-wg.*modprobe wireguard'
    check "and its pods are cut off" cannot_connect on m1 curl -sf -m 2 "http://$(ip_of w1)/name"
fi
for h in "${HOSTS[@]}"; do provide_device "$h"; done
eventually "a pod reaches a pod behind NAT" reaches w1 w2
check "and is reached from there" reaches w2 w1
eventually "the master reaches a pod of its segment" on m1 curl -sf -m 2 "http://$(ip_of w1)/name"
check "large packets arrive" gets_large w1 w2
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: Service, metadata: {name: far}, spec: {type: NodePort, selector: {on-node: w2}, ports: [{port: 80, nodePort: 30080}]}}'
eventually "a node port leads behind the NAT" from_lan curl -sf -m 2 "http://${IP_OF[w1]}:30080/name"
check "a node reaches a pod from its own address" on w1 curl -sf -m 5 --interface "${IP_OF[w1]}" "http://$(ip_of w2)/name"
key=$(on w2 wg show troupe-wg public-key)
check_text "a node publishes its public key" '^ok$' "$([ "$(offer_of w2)" = "wireguard 1500 $key" ] && echo ok)"
check "its private key is in no file and no object" finds_nothing grep -rlF -D skip --exclude-dir={containerd,images} -- "$(on w2 wg show troupe-wg private-key)" "$WORK"/{m1,w2}
check "the VXLAN device is gone" lacks_device w2 troupe-vxlan
eventually "no condition remains" lacks_condition w1 PodsUnreachable

# ---- kills and damage --------------------------------------------------------------------------------------------
on w1 wg set troupe-wg peer "$(wg genkey | wg pubkey)" allowed-ips 10.244.99.0/24
check "the proxy is killed" ctl chaos kill proxy/w1
eventually "the next one removes an unknown peer" prints_no_line 10.244.99 on w1 wg show troupe-wg allowed-ips
check_text "and keeps the endpoint that the NAT has chosen" "$NET\.1:" "$(on w1 wg show troupe-wg endpoints)"
check "Troupe stops on a node" down w2
check "traffic flows on" reaches w1 w2
on w2 ip link delete troupe-wg
check "without the device nothing is sent" cannot_connect on w2 curl -sf -m 2 "http://$(ip_of w1)/name"
provide_device w2
echo 'noRoutes: true' >> "$WORK/w2/config/config.yaml"
check "Troupe starts again, with noRoutes" cluster w2 up -d
eventually "the node gets a new key, and is reached again" reaches w1 w2
check_text "no packet of a pod was sent in clear text" '^0$' "$(clear_packets)"

# A machine of the segment uses the address of a pod. The node itself would accept that.
received() { ctl exec w1 -- awk '$1 == "Icmp:" && $2 ~ /^[0-9]/ {print $2}' /proc/net/snmp; }
on w1 sh -c 'for f in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 0 > $f; done'
from_lan sh -c "ip address add $(ip_of w2)/32 dev lo; ip route add $(ip_of w1) via ${IP_OF[w1]}"
before=$(received)
from_lan python3 -c "import socket; s = socket.socket(type=socket.SOCK_RAW, proto=1); s.bind(('$(ip_of w2)', 0)); s.sendto(b'\x08\0\xf7\xff\0\0\0\0', ('$(ip_of w1)', 0))"
check_text "an unencrypted packet with a pod's address is dropped" "^$before$" "$(received)"

# ---- turned off --------------------------------------------------------------------------------------------------
from_lan nft delete table inet router
set_network podNetwork=auto
eventually "noRoutes holds again" lacks_route w2 '^unreachable'
check "and makes no route to the pods of other nodes" lacks_route w2 troupe-vxlan
down w2 > /dev/null
sed -i /noRoutes/d "$WORK/w2/config/config.yaml"
check "the node starts without it" cluster w2 up -d
eventually "with auto the nodes use VXLAN" has_route w1 troupe-vxlan
eventually "and the pods reach each other" reaches w1 w2
for h in "${HOSTS[@]}"; do eventually "$h has nothing left of WireGuard" prints_no_line 'troupe-wg|unreachable 10|unencrypted' on "$h" sh -ec 'ip link; ip route; nft list ruleset'; done
check_text "the administrator's route is still there" "via $NET.1" "$(on w1 ip route show 10.244.0.0/16)"
