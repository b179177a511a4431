#!/usr/bin/env bash
# Nodes in two segments: routes within a segment, VXLAN between them, and no tunnel where routes suffice.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../segments.sh"
segments_new
segments_start
web_pod w1
check "a cluster in one segment has no tunnel" has_no_tunnel m1 w1
check "and its nodes offer none" has_no_offer

# ---- a node in another segment joins -----------------------------------------------------------------------------
segments_join w2
web_pod w2
eventually "a pod that started before the tunnel reaches the other segment" reaches w1 w2
eventually "and is reached from there" reaches w2 w1
check_text "a pod sees the address of its client" "$(ip_of w1).*url:/name" "$(ctl logs w2)"
check "nodes of one segment keep their direct routes" has_route w1 "^$(range_of m1) via ${IP_OF[m1]} dev eth0"
check "the tunnel's MTU follows from the node's device" has_device w1 troupe-vxlan 'mtu 1450'
check "no node has reported a problem meanwhile" prints_no_line PodsUnreachable ctl get events -A

ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: Service, metadata: {name: far}, spec: {type: NodePort, selector: {on-node: w2}, ports: [{port: 80, nodePort: 30080}]}}'
service=$(ctl get service far -o 'jsonpath={.spec.clusterIP}') pod=$(ip_of w2)
eventually "a pod reaches a service there" pod_gets w1 far w2
eventually "so does a node" on m1 curl -sf -m 2 "http://$service/name"
eventually "a node port leads through the tunnel" from_lan curl -sf -m 2 "http://${IP_OF[w1]}:30080/name"
check "a node reaches a pod" on w1 curl -sf -m 5 "http://$pod/name"
check "also from its own address" on w1 curl -sf -m 5 --interface "${IP_OF[w1]}" "http://$pod/name"

set_network services=nftables
for h in m1 w1; do await 20 sh -c "ip netns exec $LAB-$h nft list ruleset | grep 30080"; done
eventually "with nftables a node reaches the service, too" on m1 curl -sf -m 2 "http://$service/name"
eventually "and the node port works" from_lan curl -sf -m 2 "http://${IP_OF[w1]}:30080/name"
set_network services=iptables

on m1 sh -c 'ip route add 10.0.0.0/8 dev lo table 52 && ip rule add priority 5270 lookup 52'
eventually "a node without pods reports a routing table that takes their packets" has_condition m1 PodsUnreachable 'as of a VPN'
check "its command runs" on m1 sh -c "$(condition m1 PodsUnreachable | grep -oE 'ip rule [^`]*')"
check "and leads to the pods again" on m1 curl -sf -m 5 "http://$pod/name"
on m1 ip route flush table 52
eventually "the condition ends" lacks_condition m1 PodsUnreachable

# ---- VXLAN from others -------------------------------------------------------------------------------------------
# The frame has a ping from w1's pod for w2's pod. It is for w2's device, whose MAC address follows from the pod range.
pings_received() { ctl exec w2 -- awk '$1 == "Icmp:" && $2 ~ /^[0-9]/ {print $2}' /proc/net/snmp; }
send_frame() { # COMMAND…, which runs a program in some network namespace
    "$@" python3 - "$(ip_of w1)" "$pod" "${IP_OF[w2]}" << 'END'
import socket, struct, sys
source, target = (socket.inet_aton(text) for text in sys.argv[1:3])
header = struct.pack("!BBHIBB", 0x45, 0, 28, 0, 64, 1)
total = sum(struct.unpack("!9H", header + source + target))
packet = header + struct.pack("!H", 0xffff - total % 0xffff) + source + target + b"\x08\0\xf7\xff\0\0\0\0"
frame = b"\x02\x54" + target[:3] + b"\0" + b"\x02\0\0\0\0\x01\x08\0" + packet
socket.socket(type=socket.SOCK_DGRAM).sendto(struct.pack("!II", 8 << 24, 84 << 8) + frame, (sys.argv[3], 8472))
END
}
await 20 on w2 nft list table inet troupe-tunnel
send_frame on w1
check_text "VXLAN from a node is accepted" '^1$' "$(pings_received)"
send_frame from_lan
check_text "but not from another machine" '^1$' "$(pings_received)"
send_frame on w1 nsenter -n -t "$(on w1 pgrep -x httpd | head -1)"
check_text "nor from a pod" '^1$' "$(pings_received)"

# ---- large packets -----------------------------------------------------------------------------------------------
without_icmp() { for h in w1 w2; do on $h iptables-nft "$1" OUTPUT -p icmp --icmp-type fragmentation-needed -j DROP; done; } # -I|-D
without_icmp -I
check "TCP carries large packets without ICMP" gets_large w1 w2
check "also in the other direction" gets_large w2 w1
check "and through a node port" is_large from_lan curl -sf -m 5 "http://${IP_OF[w1]}:30080/large"
without_icmp -D
eventually "a packet of the pod's full MTU arrives" pings w1 w2 1472
eventually "and one in fragments" pings w2 w1 8000
on w2 ip link set eth0 mtu 1400
eventually "a smaller MTU of one node applies at both ends" has_device w1 troupe-vxlan 'mtu 1350'
eventually "and large packets still arrive" gets_large w1 w2

# ---- kills and damage --------------------------------------------------------------------------------------------
index_of_device() { on "${1:-w2}" ip -o link show troupe-vxlan | cut -d : -f 1; }
index=$(index_of_device)
check "the proxy is killed" ctl chaos kill proxy/w2
check "traffic flows on" reaches w1 w2
check "Troupe stops on that node" down w2
check "traffic still flows" reaches w1 w2
on w2 bridge fdb add 02:54:0a:f4:63:00 dev troupe-vxlan dst 198.51.100.1
check "Troupe starts again" cluster w2 up -d
eventually "it removes the entry of a node that has left" prints_no_line 198.51.100.1 on w2 bridge fdb show
check_text "and keeps the device" "^$index$" "$(index_of_device)"
on w1 ip link delete troupe-vxlan
eventually "a deleted device comes back" reaches w1 w2
ctl annotate node w2 --overwrite 'troupe.io/tunnel=vxlan 1 ; nonsense' > /dev/null
eventually "a node corrects its annotation" has_offer w2 "^vxlan 1400 $FAR_NET.0/24$"
eventually "and is reached again" reaches w1 w2

# ---- firewall ----------------------------------------------------------------------------------------------------
on w2 sh -c 'iptables-nft -A INPUT -p tcp -j ACCEPT; iptables-nft -P INPUT DROP'
eventually "a firewall that closes the port is reported" has_condition w2 FirewallBlocks 'blocks UDP port 8472'
check "it does stop the traffic" fails_in_pod pings w1 w2 56
cure=$(condition w2 FirewallBlocks)
on w2 sh -c "${cure#*sudo }"
eventually "the finding's command opens it" reaches w1 w2
eventually "and ends the condition" lacks_condition w2 FirewallBlocks

# ---- routes of the administrator ---------------------------------------------------------------------------------
for h in m1 w1 w2; do from_lan ip route add "$(range_of $h)" via "${IP_OF[$h]}"; done
for h in m1 w1; do on $h ip route add 10.244.0.0/16 via "$NET.1"; done
eventually "routes at only one end are published" has_offer w1 10.244.0.0/16
check "and both ends keep the tunnel" has_route w1 "^$(range_of w2) .*troupe-vxlan"
on w2 ip route add 10.244.0.0/16 via "$FAR_NET.1"
eventually "with routes at both ends the tunnel is removed" has_no_tunnel m1 w1 w2
eventually "so are the offers" has_no_offer
eventually "and the router carries the traffic" reaches w1 w2
on w2 ip route delete 10.244.0.0/16
eventually "without such a route the tunnel is back" has_device w2 troupe-vxlan

# ---- reset -------------------------------------------------------------------------------------------------------
await 20 on w2 nft list table inet troupe-tunnel
down w2 > /dev/null
check "troupe reset" cluster w2 reset --yes
check "leaves no device, route or table" has_no_tunnel w2
ctl delete node w2 > /dev/null
eventually "the other nodes remove their tunnels" has_no_tunnel m1 w1

# ---- a network that drops foreign source addresses ---------------------------------------------------------------
web_pod m1
eventually "pods of one segment reach each other" reaches w1 m1
drop_foreign_sources
eventually "with a source check on the switch the nodes take the tunnel" has_route w1 "^$(range_of m1) .*troupe-vxlan"
eventually "and pods reach each other again" reaches w1 m1
index=$(index_of_device w1)
down w1 > /dev/null; cluster w1 up -d > /dev/null
eventually "also after a restart" reaches w1 m1
check_text "which keeps the device" "^$index$" "$(index_of_device w1)"
from_lan iptables -F FORWARD
eventually "without the source check the tunnel is removed" has_no_tunnel m1 w1
set_network podNetwork=vxlan
eventually "it can be chosen" has_route w1 "^$(range_of m1) .*troupe-vxlan"
eventually "and carries the traffic" reaches w1 m1
