#!/usr/bin/env bash
# podNetwork=none: a CNI plugin of the user connects the pods. The setting changes both ways in a running cluster.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../segments.sh"
lab_m1
echo 'leaseInterval: 1s' >> "$WORK/m1/config/kubelet.yaml"
# The host gets an /etc and an /opt of its own.
mkdir "$WORK"/m1/{etc,etc-work}
on m1 sh -ec "mount -t overlay overlay -o lowerdir=/etc,upperdir=$WORK/m1/etc,workdir=$WORK/m1/etc-work /etc
    mount --bind $WORK/resolv.conf /etc/resolv.conf" && host_empty_folder m1 /opt || exit 1
on m1 rm -rf /etc/cni
check "troupe up starts a cluster" m1_up
await 20 m1_ready
web_pod m1
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Node, metadata: {name: near}, spec: {podCIDR: 10.244.9.0/24}, status: {addresses: [{type: InternalIP, address: $NET.99}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {on-node: m1}, ports: [{port: 80}]}}
Y
host_pod() { # NAME
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {nodeName: m1, hostNetwork: true,
        tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0, containers: [{name: c, image: busybox, command: [sleep, '1000']}]}}"
    ctl wait --for=jsonpath='{.status.phase}'=Running "pod/$1" --timeout="$(limit_s 30)s"
}
check "a pod with hostNetwork runs" host_pod early
await 20 has_route m1 '^10.244.9.0/24'
serves_in() { [[ $(ip_of m1) = "$1".* ]] && on m1 curl -sf -m 1 "http://$(ctl get service web -o 'jsonpath={.spec.clusterIP}')/name"; } # PREFIX

# ---- no plugin yet -----------------------------------------------------------------------------------------------
set_network podNetwork=none
eventually "the node is NotReady, and says why" has_condition m1 Ready 'podNetwork is none: install a CNI plugin.*/etc/cni/net.d'
check "Troupe's bridge is gone" lacks_device m1 cni0
check "so is its network configuration" test ! -e "$WORK/m1/data/cni/10-troupe.conflist"
check "and its route to the other node" lacks_route m1 '^10.244'
check "the route to services stays" has_route m1 '^10.96'
check "a pod with hostNetwork starts" host_pod late

# ---- a plugin ----------------------------------------------------------------------------------------------------
on m1 sh -ec "printf '#!/bin/sh\nexec /opt/cni/bin/bridge\n' > /opt/cni/bin/example; chmod +x /opt/cni/bin/example
    cat > /etc/cni/net.d/new && mv /etc/cni/net.d/new /etc/cni/net.d/10-example.conflist" << END
{"cniVersion": "0.4.0", "name": "example", "plugins": [{"type": "example", "bridge": "example0", "isGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "dataDir": "$WORK/m1/ipam", "subnet": "10.244.77.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
eventually "with a plugin the node is Ready" m1_ready
eventually "the pod gets an address from it, and its service works" serves_in 10.244.77
eventually "the pod resolves names" pod_gets m1 web m1
check "Troupe stops" down m1
check "and starts" m1_up
on m1 iptables-nft -P INPUT DROP
on m1 iptables-nft -A INPUT -i lo -j ACCEPT
eventually "the machine is checked again" has_condition m1 FirewallBlocks 6443
on m1 iptables-nft -P INPUT ACCEPT
check "the plugin's network is no overlap" lacks_condition m1 RangeOverlap
check "Troupe has written no configuration" test ! -e "$WORK/m1/data/cni/10-troupe.conflist"

# ---- back --------------------------------------------------------------------------------------------------------
set_network podNetwork=auto
eventually "with auto the pod has an address of Troupe again" serves_in 10.244.0
check_empty "the plugin has got its address back" find "$WORK/m1/ipam" -name '10.*'
check_text "Troupe's links to programs are gone" '^example$' "$(on m1 ls /opt/cni/bin | xargs)"
check "the route to the other node is back" has_route m1 '^10.244.9.0/24'
check_text "pods with hostNetwork were not restarted" '^0 0$' "$(ctl get pod early late -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}')"
