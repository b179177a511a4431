#!/usr/bin/env bash
# services=off: Troupe leaves the routing of Services to another program. Kubernetes' kube-proxy stands for it.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/segments.sh
. "$here/tests/e2e/segments.sh"
TOOLS=$("$here/tests/fetch_cluster_tools" 2>&1) || { skip "services=off" "$TOOLS"; rm -rf "$WORK"; exit 0; }
lab_m1
echo 'leaseInterval: 1s' >> "$WORK/m1/config/kubelet.yaml"
printf 'kind: Proxy\ncheckInterval: 1s\n' > "$WORK/m1/config/proxy.yaml"
mkdir "$WORK"/m1/{etc,etc-work}
on m1 sh -ec "mount -t overlay overlay -o lowerdir=/etc,upperdir=$WORK/m1/etc,workdir=$WORK/m1/etc-work /etc
    mount --bind $WORK/resolv.conf /etc/resolv.conf; rm -rf /etc/cni; mkdir -p /etc/cni/net.d" && host_empty_folder m1 /opt || exit 1
on m1 sh -c 'cat > /etc/cni/net.d/10-example.conflist' << END
{"cniVersion": "0.4.0", "name": "example", "plugins": [{"type": "bridge", "bridge": "example0", "isGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "dataDir": "$WORK/m1/ipam", "subnet": "10.244.0.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
check "troupe up starts a cluster" m1_up
check_text "the routing cannot end while other features need it" 'services=off needs podNetwork=none, loadBalancer=off' \
    "$(troupe m1 config set --run-dir "$WORK/m1/run" services=off 2>&1)"
set_network podNetwork=none services=nftables
await 30 m1_ready
web_pod m1
ctl create -f - > /dev/null << 'END'
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {on-node: m1}, ports: [{port: 80}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: outer}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {on-node: m1},
  ports: [{port: 81, targetPort: 80}]}}
END
service_answers() { on m1 curl -sf -m 1 "http://$(ctl get service web -o 'jsonpath={.spec.clusterIP}')/name"; }
outer_addresses() { ctl get service outer -o 'jsonpath={.status.loadBalancer.ingress}'; }
all_rules() { on m1 sh -c 'iptables-save; ip6tables-save; nft list tables; ip route show proto 84'; }
has_no_rules() { prints_no_line 'KUBE-([^VIF]|F[^I])|troupe_services|^10\.96' all_rules; }
guards_localnet() { on m1 sh -c 'iptables -C INPUT -j KUBE-FIREWALL && iptables -S KUBE-FIREWALL | grep 127.0.0.0/8.*DROP'; }
localnet_is() { [ "$(on m1 sysctl -n net.ipv4.conf.all.route_localnet)" = "$1" ]; }
troupe_here() { troupe m1 "$@" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"; }
node_agrees() {
    troupe_here check --no-traffic --wait 5 > "$WORK/check.out" 2>&1
    grep '^ok.*agrees' "$WORK/check.out" || { cat "$WORK/check.out"; false; }
}
eventually "Troupe routes a Service" service_answers
eventually "and serves a load balancer" on m1 curl -sf -m 1 "http://$IP:81/name"
check "node ports answer on 127.0.0.1" localnet_is 1
HEALTH_PORT=$(ctl get service outer -o 'jsonpath={.spec.healthCheckNodePort}')
on m1 iptables -t mangle -N KUBE-VIP-EGRESS

# ---- off ---------------------------------------------------------------------------------------------------------
set_network services=off loadBalancer=off
eventually "no rule and no route is left" has_no_rules
check "the chain of another program stays" on m1 iptables -t mangle -S KUBE-VIP-EGRESS
check "other machines cannot reach 127.0.0.1" localnet_is 0
check "nor can pods, whatever their CNI plugin sets" guards_localnet
eventually "the ports of health checks are free" prints_no_line ":(10249|10256|$HEALTH_PORT) " on m1 ss -ltn
check "the Service does not answer" cannot_connect service_answers
eventually "the load balancer lists no address" prints_nothing outer_addresses
eventually "the Ingress is served" from_lan curl -sf -m 1 "http://$IP/name"
check "check finds no difference in rules and routes" node_agrees
check_text "but its pods reach no Service" 'pod to a service.*services=off' "$(troupe_here check --wait 1 2>&1 | tr '\n' ' ')"

# ---- the cost ----------------------------------------------------------------------------------------------------
# A check of the rules would be due after each second, and after each change of another program.
on m1 sh -c "printf '#!/bin/sh\necho >> $WORK/saves\nexec xtables-nft-multi iptables-nft-save\n' > /opt/save; chmod +x /opt/save
    cp -a /usr/sbin /opt/sbin; ln -sf /opt/save /opt/sbin/iptables-nft-save; mount --bind /opt/sbin /usr/sbin"
touch "$WORK/saves"
on m1 iptables -t mangle -N OTHER
ctl delete pod m1 > /dev/null; web_pod m1
wait_s 2
check "the proxy does not read the rules" test ! -s "$WORK/saves"
on m1 sh -c 'iptables -D INPUT -j KUBE-FIREWALL; iptables -D OUTPUT -j KUBE-FIREWALL; iptables -F KUBE-FIREWALL; iptables -X KUBE-FIREWALL'
eventually "but a deleted guard of 127.0.0.1 returns" guards_localnet

# ---- another program ---------------------------------------------------------------------------------------------
troupe_here kubeconfig > "$WORK/kubeconfig"
kube_proxy() { # [OPTION…]
    # shellcheck disable=SC2016
    on m1 sh -c 'echo $$ > "$0"; exec "$@"' "$WORK/kube-proxy.pid" "$TOOLS/bin/kube-proxy" --kubeconfig "$WORK/kubeconfig" --hostname-override m1 \
        --oom-score-adj 0 --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 "$@" \
        > "$WORK/kube-proxy.log" 2>&1
}
node_resolves() { # udp|tcp
    on m1 python3 -c 'import socket, sys
is_tcp = sys.argv[1] == "tcp"
s = socket.socket(type=socket.SOCK_STREAM if is_tcp else socket.SOCK_DGRAM); s.settimeout(2); s.connect(("10.96.0.10", 53))
query = b"id\1\0\0\1\0\0\0\0\0\0\3web\7default\3svc\7cluster\5local\0\0\1\0\1"
s.send(len(query).to_bytes(2, "big") * is_tcp + query)
sys.exit(not s.recv(512).endswith(socket.inet_aton(sys.argv[2])))' "$1" "$(ctl get service web -o 'jsonpath={.spec.clusterIP}')"
}
kube_proxy --proxy-mode nftables &
JOBS+=($!)
eventually "kube-proxy routes the Service with nftables" service_answers
eventually "pods resolve names through it" pod_gets m1 web m1
for protocol in udp tcp; do eventually "and so does the host's network, by $protocol" node_resolves "$protocol"; done
on m1 kill "$(cat "$WORK/kube-proxy.pid")"; wait "${JOBS[-1]}"
on m1 nft delete table ip kube-proxy
eventually "without that proxy, Troupe has no table" prints_no_line troupe_dns on m1 nft list tables
kube_proxy &
JOBS+=($!)
eventually "kube-proxy routes the Service" service_answers
eventually "and has its port for health checks" on m1 curl -s "http://$IP:$HEALTH_PORT"
eventually "through it, pods reach Troupe's DNS server" pod_gets m1 web m1
eventually "so does the node, by TCP" node_resolves tcp
on m1 kill "$(cat "$WORK/kube-proxy.pid")"
check "Troupe stops" down m1
on m1 sh -c 'iptables -t mangle -X KUBE-IPTABLES-HINT; iptables -D INPUT -j KUBE-FIREWALL; iptables -F KUBE-FIREWALL'
check "and starts" m1_up
eventually "it still marks the variant of iptables for containers" on m1 iptables -t mangle -S KUBE-IPTABLES-HINT
eventually "and guards 127.0.0.1" guards_localnet
check "check takes those rules for no difference" node_agrees
check "they stay" service_answers

# ---- on again ----------------------------------------------------------------------------------------------------
on m1 sh -c 'iptables-save | grep -v KUBE- | iptables-restore; ip6tables-save | grep -v KUBE- | ip6tables-restore'
ctl delete pod m1 > /dev/null; web_pod m1
set_network services=auto loadBalancer=nodes
eventually "Troupe routes the Service to its present pod" service_answers
eventually "and serves the load balancer" on m1 curl -sf -m 1 "http://$IP:81/name"
eventually "pods resolve names" pod_gets m1 web m1
has_dns_port() { ctl -n kube-system get endpoints kube-dns -o 'jsonpath={.subsets[0].ports[*].port}' | grep -x "$1 $1"; }
eventually "the endpoints of the DNS server have port 53 again" has_dns_port 53
: > "$WORK/saves"
eventually "the proxy checks its rules again" test -s "$WORK/saves"

# ---- off, while Troupe is down -----------------------------------------------------------------------------------
on m1 iptables-save > "$WORK/rules"
set_network services=off loadBalancer=off
eventually "the rules of iptables are removed, too" has_no_rules
down m1 > /dev/null; on m1 iptables-restore < "$WORK/rules"
check "a node starts with the rules of an earlier run" m1_up
eventually "and removes them" has_no_rules
