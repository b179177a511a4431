#!/usr/bin/env bash
# Ready means that it works: a node loads its modules, sets its switches, repairs its rules and routes,
# and reports the rest with the command that fixes it. One machine with a firewall.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
echo 'leaseInterval: 500ms' >> "$WORK/m1/config/kubelet.yaml" # the machine is checked as often
mkdir "$WORK/static"; echo "staticPodPath: $WORK/static" >> "$WORK/m1/config/kubelet.yaml"

eventually() { # WHAT COMMAND…
    local what=$1; shift
    if until_true 60 "$@" > /dev/null; then ok "$what"; else not_ok "$what"; fi
}
condition() { ctl get node m1 -o jsonpath="{.status.conditions[?(@.type==\"$1\")].${2:-message}}"; }
has_condition() { condition "$1" | grep -E -- "$2"; }
lacks_condition() { local types; types=$(ctl get node m1 -o jsonpath='{.status.conditions[*].type}') && [[ $types != *$1* ]]; }
has_event() { ctl get events --all-namespaces | grep -E -- "$1"; }
status() { troupe m1 status --data "$WORK/m1/data" --run-dir "$WORK/m1/run" 2>&1; }
switch_is() { [ "$(on m1 cat "/proc/sys/net/$1")" = "$2" ]; }
resolves() { ctl exec client -- nslookup -timeout=2 web.default.svc.cluster.local | grep 'Address: 10\.96\.'; }
reaches_api() { ctl exec client -- sh -c 'nc -w 2 10.96.0.1 443 < /dev/null'; }
has_rule() { on m1 "iptables-$1-save" | grep -E -- "$2"; } # BACKEND REGEX
lacks_rule() { prints_no_line "$2" on m1 "iptables-$1-save"; }
has_route() { on m1 ip route show proto 84 | grep -E -- "$1"; }
gets_page() { ctl exec client -- timeout 2 wget -q -O - http://web/ | grep Welcome; }

# The machine has a firewall in nft that drops by default, old rules of Troupe in the other variant,
# and a name server on port 53 of all its addresses.
on m1 iptables-nft-restore << 'END'
*filter
:INPUT DROP [0:0]
:FORWARD DROP [0:0]
-A INPUT -i lo -j ACCEPT
-A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
-A INPUT -p udp --dport 30514 -j ACCEPT
COMMIT
END
on m1 sh -c 'iptables-legacy -t nat -N KUBE-SERVICES && iptables-legacy -t nat -A OUTPUT -j KUBE-SERVICES'
on m1 iptables-legacy -t mangle -N KUBE-IPTABLES-HINT
on m1 python3 "$here/tests/e2e/dns_server.py" 0.0.0.0 > /dev/null 2>&1 & # ends with its host
has_name_server() { on m1 ss -lnu | grep '0.0.0.0:53 '; }
eventually "another name server has port 53" has_name_server

# ---- a kernel module that is not loaded -------------------------------------------------------------
# The switches of br_netfilter are hidden by a mount. This modprobe removes it, once it has the module.
on m1 sh -c 'echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables && mount -t tmpfs none /proc/sys/net/bridge'
mkdir "$WORK/bin"
cat > "$WORK/bin/modprobe" << END
#!/bin/sh
[ -e "$WORK/has-module" ] || exit 1
[ "\$1" != br_netfilter ] || umount /proc/sys/net/bridge
END
chmod +x "$WORK/bin/modprobe"
PATH=$WORK/bin:$PATH
check "the cluster starts" m1_up
eventually "a module that cannot be loaded is a condition" has_condition ModuleMissing 'br_netfilter cannot be loaded.*sudo modprobe br_netfilter'
check_text "the node is not Ready, and says why" "^False kernel module br_netfilter" "$(condition Ready status) $(condition Ready)"
check_text "status has the command" "^Error on node m1: .*sudo modprobe br_netfilter" "$(status)"
eventually "an event has it, too" has_event 'Warning +ModuleMissing'
touch "$WORK/has-module"
eventually "the node loads the module and is Ready" m1_ready
check "the condition is gone" lacks_condition ModuleMissing

ctl create deployment web --image=nginx --port=80 > /dev/null
ctl expose deployment web > /dev/null
ctl run client --image=busybox -- sleep 600 > /dev/null
eventually "a pod reaches a service on its own node" gets_page
check "the packets of other bridges still bypass the firewall" switch_is bridge/bridge-nf-call-iptables 0

check "the rules are beside those of the firewall" has_rule nft KUBE-SVC-
check "so is the chain by which containers choose the variant" on m1 iptables-nft -t mangle -S KUBE-IPTABLES-HINT
eventually "and no longer in the other variant" lacks_rule legacy KUBE-
eventually "a pod reaches the API through the firewall" reaches_api
misses_api_directly() { fails_in_pod ctl exec client -- sh -c "nc -w 1 $IP 6443 < /dev/null"; }
check "the firewall still guards the node's own address" misses_api_directly

# ---- a pod with host port 53, and one behind a UDP node port -----------------------------------------
lab_tool udp -static
ctl create -f - > /dev/null << END
apiVersion: v1
kind: Pod
metadata: {name: udp, labels: {app: udp}}
spec:
  containers:
  - name: c
    image: busybox
    command: [/tools/udp, serve, "53"]
    ports: [{containerPort: 53, hostPort: 53, protocol: UDP}]
    volumeMounts: [{name: tools, mountPath: /tools}]
  volumes: [{name: tools, hostPath: {path: $WORK}}]
END
host_port_answers() {
    from_lan python3 -c "
import socket
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM); s.settimeout(1); s.sendto(b'?', ('$IP', 53)); assert s.recv(9) == b'udp'"
}
eventually "a pod answers on host port 53" host_port_answers
check "the cluster's DNS server still gets the questions of pods" resolves

ip netns exec "$LAB-lan" "$WORK/udp" ask "$IP" 30514 "$WORK/udp.log" & JOBS+=($!)
is_tracked() { on m1 conntrack -L -p udp --dport 30514 | grep UNREPLIED; }
eventually "a UDP client sends to a node port that does not exist yet" is_tracked
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: Service, metadata: {name: udp}, spec: {type: NodePort, selector: {app: udp}, ports: [{port: 53, nodePort: 30514, protocol: UDP}]}}'
eventually "it gets answers when the service exists" test -s "$WORK/udp.log"

# ---- other programs remove rules, routes and addresses -----------------------------------------------
on m1 iptables-nft -t nat -F KUBE-SERVICES
eventually "a flushed chain is written again" gets_page
on m1 sh -c 'iptables-nft -t nat -F; iptables-nft -t nat -X; iptables-nft -t mangle -X'
eventually "so is a flushed table" gets_page
eventually "and the chain for containers" has_rule nft KUBE-IPTABLES-HINT
eventually "with the host ports of pods" host_port_answers
for chain in CNI-HOSTPORT-DNAT "$(on m1 iptables-nft-save | grep -om 1 'CNI-DN-[0-9a-f]*')"; do
    on m1 iptables-nft -t nat -F "$chain"
    eventually "a host port comes back after a flush of ${chain%-*}" host_port_answers
done
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
on m1 sh -c 'iptables-nft -t nat -F; iptables-nft -t nat -X'
m1_up > /dev/null
eventually "and after a flush while Troupe was stopped" host_port_answers
ctl delete pod udp --grace-period=1 > /dev/null
eventually "the restored rules go with their pod" lacks_rule nft CNI-DN-
: > "$WORK/static/empty.yaml"
names_empty_file() { status | grep "^Warning on node m1: static pods .* $WORK/static/empty.yaml "; }
eventually "status names the file of a static pod that cannot be read" names_empty_file
echo '{apiVersion: v1, kind: Pod, metadata: {name: cut}, spec: {containers: [{name: c}]}}' > "$WORK/static/empty.yaml"
eventually "and the mistake of an invalid one" has_condition StaticPodsUnreadable 'empty.yaml is invalid: spec.containers.0..image'
echo '{apiVersion: v1, kind: Pod, metadata: {name: early, namespace: prod}, spec: {terminationGracePeriodSeconds: 0,
  containers: [{name: c, image: busybox, command: [sleep, "3600"]}]}}' > "$WORK/static/empty.yaml"
names_refusal() { status | grep '^Warning on node m1: the API refuses the static pod .*namespaces "prod" not found'; }
eventually "and a pod that the API refuses" names_refusal
ctl create namespace prod > /dev/null
eventually "until it has its mirror" lacks_condition StaticPodRefused
rm "$WORK/static/empty.yaml"
on m1 sh -c 'mount --make-rslave / && mount --make-rshared /'
ln -s "$WORK/nas/pod.yaml" "$WORK/link.yaml"; mkdir "$WORK/nas"
start_hang m1 "$WORK/nas" && mv "$WORK/link.yaml" "$WORK/static"
names_hang() { status | grep "^Warning on node m1: static pods .* $WORK/static hangs"; }
eventually "and a folder that hangs, so the kubelet still works" names_hang
end_hang "$WORK/nas"; rm "$WORK/static/link.yaml"
eventually "until it can be read" lacks_condition StaticPodsUnreadable
mkdir "$WORK/disk"
echo '{apiVersion: v1, kind: Pod, metadata: {name: kept}, spec: {terminationGracePeriodSeconds: 0,
  containers: [{name: c, image: busybox, command: [sleep, "3600"]}]}}' > "$WORK/disk/kept.yaml"
on m1 mount --bind "$WORK/disk" "$WORK/static"; : > "$WORK/static/.wake" # a mount alone causes no inotify event
await 60 ctl exec kept-m1 -- true
on m1 umount "$WORK/static"; : > "$WORK/disk/.wake"
names_disk() { status | grep "^Warning on node m1: static pods are left as they are: .* $WORK/static, which is not mounted"; }
eventually "and a disk that is not mounted" names_disk
check "its pod stays" ctl exec kept-m1 -- true
# shellcheck disable=SC2046
check "the command for an empty folder runs" troupe m1 $(condition StaticPodsUnreadable | accept_words) --data "$WORK/m1/data" --config-dir "$WORK/m1/config"
: > "$WORK/static/.wake"
eventually "and ends the condition" lacks_condition StaticPodsUnreadable
on m1 ip route flush proto 84
eventually "routes come back" has_route '^10\.96\.0\.0/16'
on m1 ip address del 10.96.0.10/32 dev lo
eventually "and the address of the DNS server" resolves

# ---- a second node, in another segment ---------------------------------------------------------------
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: Node, metadata: {name: far}, spec: {podCIDR: 10.244.9.0/24}, status: {addresses: [{type: InternalIP, address: 198.51.100.9}]}}'
eventually "a node in another segment is a condition" has_condition PodsUnreachable "pods of node far: 198.51.100.9 .*ip route add 10.244.0.0/16 via $NET.1"
eventually "its pods need the API's port" has_condition FirewallBlocks 'blocks TCP port 6443'
check_text "status shows both" "^2$" "$(status | grep -c '^Warning on node m1')"
for type in PodsUnreachable FirewallBlocks; do
    command=$(condition $type | grep -oE 'sudo [^`]*')
    check "the command for $type runs" on m1 sh -c "${command#sudo }"
    eventually "and ends the condition" lacks_condition $type
done
on m1 ip route del 10.244.0.0/16
on m1 iptables-nft -D INPUT -p tcp -m multiport --dports 6443 -j ACCEPT
eventually "a later change of the firewall is noticed" has_condition FirewallBlocks 6443
ctl delete node far > /dev/null

# ---- firewalls that come later -----------------------------------------------------------------------
type_cure() { # CONDITION
    local command
    command=$(condition "$1" | grep -oE 'sudo [^`]*') && on m1 sh -c "${command//sudo /}"
}
blocks() { # WHAT COMMAND
    on m1 sh -c "$2"
    eventually "$1 is a condition" has_condition FirewallBlocks 'drops packets of pods'
    check "pods are cut off indeed" fails_in_pod gets_page
    check "its command runs" type_cure FirewallBlocks
    eventually "and ends the condition" lacks_condition FirewallBlocks
    eventually "and the block" gets_page
}
FORWARD='type filter hook forward priority 0;'
blocks "a chain that ends in reject" "nft 'table inet own { chain pass { $FORWARD ct state established accept; reject; }; }'"
blocks "a table that accepts pods only for input" "nft 'delete table inet own; table inet own {
    chain in { type filter hook input priority 0; ip saddr 10.244.0.0/16 accept; }; chain pass { $FORWARD policy drop; }; }'"
blocks "a chain of nft in the table of iptables" "nft 'delete table inet own; add chain ip filter own { $FORWARD policy drop; }'"
on m1 nft 'flush chain ip filter own; delete chain ip filter own'
blocks "a rule before those of Troupe" "iptables-nft -I FORWARD -m comment --comment 'the end' -j REJECT"

node_gets_page() { on m1 curl -fsm 1 -o /dev/null "http://$(ctl get pods -l app=web -o 'jsonpath={.items[0].status.podIP}')/"; }
on m1 sh -c 'iptables-nft -A OUTPUT -o lo -j ACCEPT; iptables-nft -A OUTPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT; iptables-nft -P OUTPUT DROP'
eventually "a firewall that denies outgoing traffic is a condition" has_condition FirewallBlocks 'connections to pods'
check "the node is cut off indeed" cannot_connect node_gets_page
check "its command runs" type_cure FirewallBlocks
eventually "and ends the condition" lacks_condition FirewallBlocks
check "and the block" node_gets_page
on m1 iptables-nft -P OUTPUT ACCEPT

# Another program turns the sysctl on, as Docker does. The two ports are those of virtual machines.
on m1 sh -ec 'echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables; ip link add vmbr0 type bridge
    for tap in vnet0 vnet1; do ip tuntap add $tap mode tap; ip link set $tap master vmbr0; done; iptables-nft -A FORWARD -o lo -j DROP'
eventually "a bridge whose packets the firewall drops is a condition" has_condition FirewallBlocks 'bridge vmbr0'
check "its command runs" type_cure FirewallBlocks
eventually "and ends the condition" lacks_condition FirewallBlocks

on m1 sh -c "ip route add 10.0.0.0/8 via $NET.1 table 52 && ip rule add priority 5270 lookup 52"
eventually "a routing table that takes the packets for pods is a condition" has_condition PodsUnreachable 'as of a VPN'
check "pods are cut off indeed" fails_in_pod gets_page
check "its command runs" type_cure PodsUnreachable
eventually "and ends the condition" lacks_condition PodsUnreachable
eventually "and the block" gets_page
on m1 sh -c 'ip rule del priority 5270 && ip rule del priority 1'

# ---- switches ---------------------------------------------------------------------------------------
check "established connections have kube-proxy's timeout" switch_is netfilter/nf_conntrack_tcp_timeout_established 86400
check "and half-closed ones" switch_is netfilter/nf_conntrack_tcp_timeout_close_wait 3600
on m1 sh -c 'echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables; echo 0 > /proc/sys/net/ipv4/ip_forward'
eventually "forwarding is switched on again" switch_is ipv4/ip_forward 1
eventually "and the service answers again" gets_page
check "the sysctl for all bridges stays off" switch_is bridge/bridge-nf-call-iptables 0
on m1 ip link add other type bridge
for device in other cni0 eth0; do on m1 sh -c "echo 0 > /proc/sys/net/ipv4/conf/$device/forwarding"; done
for device in cni0 eth0; do eventually "so it is for $device alone" switch_is "ipv4/conf/$device/forwarding" 1; done
check "but not for a device that pods do not use" switch_is ipv4/conf/other/forwarding 0

# ---- a warning --------------------------------------------------------------------------------------
: > "$WORK/resolv.conf"
eventually "a resolver without servers is a condition" has_condition ResolverMissing 'names no server'
check "the node stays Ready" m1_ready
check_text "status shows the warning" "^Warning on node m1: /etc/resolv.conf names no server" "$(status)"
echo "nameserver $NET.1" > "$WORK/resolv.conf"
eventually "until it has a server" lacks_condition ResolverMissing

# ---- another program breaks the bridge; the reset below ends its pods ---------------------------------
differences() { cluster m1 check --no-traffic --wait 1 2>&1; }
repairs() { # WHAT COMMAND
    on m1 sh -c "$2"
    eventually "$1 is repaired" has_bridge_route
    check "and pods reach each other" until_true 10 gets_page
}
has_bridge_route() { on m1 ip route show dev cni0 | grep 10.244; }
on m1 ip link add veth0123abcd type veth peer name foreign
repairs "a bridge that is down" 'ip link set cni0 down'
repairs "a lost route" 'ip route flush dev cni0'
repairs "a lost address" 'ip address flush dev cni0'
repairs "a deleted bridge" 'ip link del cni0'
check "another program's device is not attached" prints_no_line master on m1 ip link show veth0123abcd
eventually "no condition stays" lacks_condition PodsUnreachable
on m1 sh -c 'ip link del veth0123abcd; mount -t tmpfs none /var/lib/cni/results; ip link del cni0'
eventually "without the results of the CNI plugin it is a condition" has_condition PodsUnreachable 'bridge was deleted.*node stop'
check_text "and a difference" 'network device of pod default/client' "$(differences)"
on m1 umount /var/lib/cni/results

# ---- reset ------------------------------------------------------------------------------------------
check "troupe down" troupe m1 down --run-dir "$WORK/m1/run"
check "troupe reset" troupe m1 reset --yes --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"
check "no rule of services or host ports is left" lacks_rule nft 'KUBE-|CNI-'
check "the firewall is" has_rule nft 'dport 30514'

# ---- the machine has moved into a network that lies in the pod range; iptables fails ------------------
on m1 ip address add 10.244.0.11/24 dev eth0
printf '#!/bin/sh\necho no such match >&2; exit 1\n' > "$WORK/bin/iptables-nft-restore"
chmod +x "$WORK/bin/iptables-nft-restore"
check "the cluster starts again" m1_up
eventually "the overlap is a condition, with a free range" has_condition RangeOverlap '10.244.0.0/24 on eth0.*podRange: 10.42.0.0/16'
eventually "so are rules that cannot be written" has_condition RulesNotWritten 'services have no rules: iptables-restore: no such match'
check_text "both are errors" "^False HostError HostError$" "$(condition Ready status) $(condition RangeOverlap reason) $(condition RulesNotWritten reason)"
has_no_bridge() { prints_no_line ': cni0:' on m1 ip -o link; }
check "no bridge has taken the router's address" has_no_bridge
rm "$WORK/bin/iptables-nft-restore"
on m1 ip address del 10.244.0.11/24 dev eth0
eventually "without both the node is Ready" m1_ready
eventually "and its pods work" gets_page

# ---- disks that containers cannot use, and a sandbox that cannot start --------------------------------
check_agreement; ends_without_cluster "Troupe is stopped"
check "the cluster stops" troupe m1 down --run-dir "$WORK/m1/run"
power_cut m1; host_power_on m1
mv "$WORK/m1/data/containerd" "$WORK/containerd"
mkdir "$WORK"/{lower,upper,overlay-work} "$WORK/m1/data/containerd"
on m1 mount -t overlay overlay -o "lowerdir=$WORK/lower,upperdir=$WORK/upper,workdir=$WORK/overlay-work" "$WORK/m1/data/containerd"
check "it starts with containerd's data on overlayfs" m1_up
eventually "that is a condition" has_condition DiskUnfit 'is on overlayfs.*--data'
check_text "and the node is not Ready" '^False .*overlayfs' "$(condition Ready status) $(condition Ready)"
check "the cluster stops again" troupe m1 down --run-dir "$WORK/m1/run"
power_cut m1; host_power_on m1
echo 'sandboxImage: lab.invalid/pause:1' >> "$WORK/m1/config/kubelet.yaml"
refusal=$(m1_up 2>&1)
check_text "without that mount it does not start" 'containerd, which is not mounted' "$refusal"
# shellcheck disable=SC2046
check "the command of the message gives it up" troupe m1 $(accept_words <<< "$refusal") --data "$WORK/m1/data" --config-dir "$WORK/m1/config"
check "it starts on a plain disk, with an image for sandboxes that does not exist" m1_up
eventually "the test sandbox fails" has_condition SandboxFails 'lab.invalid/pause:1.*troupe image import'
check_text "and the node is not Ready for that" '^False pods cannot start' "$(condition Ready status) $(condition Ready)"
on m1 sh -c 'mount -t tmpfs -o size=4k pods "$0" && head -c 4096 /dev/zero > "$0/file"' "$WORK/m1/data/pods"
eventually "a full disk for the folders of pods is a condition" has_condition DiskAlmostFull 'data/pods is missing or full'
on m1 mount -o remount,ro "$WORK/m1/data/pods"
eventually "so is a read-only one" has_condition DiskUnfit 'is read-only'
on m1 umount "$WORK/m1/data/pods"
eventually "until it is writable" lacks_condition DiskUnfit
on m1 sh -c 'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0"' "$WORK/m1/data/containerd"
eventually "a disk that becomes read-only is a condition" has_condition DiskUnfit 'is read-only'
