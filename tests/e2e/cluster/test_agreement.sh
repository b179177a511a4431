#!/usr/bin/env bash
# `troupe check` names each difference between a node and the API. The actor that would repair one is paused meanwhile.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
network() { troupe m1 config set "$@" --data "$WORK/m1/data" > /dev/null; }
compare() { troupe m1 check w1 --no-traffic --wait 1 --data "$WORK/m1/data" 2>&1; echo "exit $?"; }
finds() { check_text "$1" "^FAILED +node w1: $2" "$said"; }
pause() { ctl chaos pause "$@" --for 5m > /dev/null; }
resume() { ctl chaos clear > /dev/null; check "$1" nodes_agree m1 w1; }
pod_process() { on w1 pgrep -xf "sleep $1"; }
make_secret() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop.example -keyout "$WORK/key" -out "$WORK/crt" 2> /dev/null &&
        ctl create secret tls shop --cert "$WORK/crt" --key "$WORK/key"
}
pod() { # NAME NUMBER
    echo "{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {app: $1}}, spec: {terminationGracePeriodSeconds: 0,
      volumes: [{name: v, emptyDir: {}}, {name: w, emptyDir: {}}, {name: d, persistentVolumeClaim: {claimName: $1}}],
      containers: [{name: c, image: busybox, command: [sleep, '$2'], ports: [{name: http, containerPort: 80, hostPort: $2}],
      volumeMounts: [{name: v, mountPath: '/my data/'}, {name: w, mountPath: /w}, {name: d, mountPath: a/./b/../d}]}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---"
}
objects() { # NODE-PORT POLICY-PORT PATH SELECTED-POD
    cat << Y
{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: NodePort, selector: {app: $4}, ports: [{port: 80, nodePort: $1}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: direct}, spec: {clusterIP: None, selector: {app: $4}}}
---
{apiVersion: v1, kind: Service, metadata: {name: empty}, spec: {type: NodePort, selector: {app: none}, ports: [{port: 53, protocol: UDP}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: guarded}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, sessionAffinity: ClientIP,
  loadBalancerSourceRanges: [10.0.0.0/9, 10.128.0.0/9, 192.0.2.1/32], selector: {app: db}, ports: [{port: 81}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: open}, spec: {type: LoadBalancer, loadBalancerSourceRanges: [0.0.0.0/0], selector: {app: db}, ports: [{port: 82}]}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db}, spec: {podSelector: {matchLabels: {app: db}}, egress: [{}],
  ingress: [{from: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.1/32]}}], ports: [{port: http}, {port: $2}]}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, spec: {tls: [{hosts: [shop.example], secretName: shop}],
  rules: [{host: shop.example, http: {paths: [{path: $3, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]}}
Y
}
check "the Secret of the Ingress is made" make_secret
{ pod shop 7001; pod db 7002; objects 30001 5432 /old shop; } | ctl apply -f - > /dev/null
check "the pods run" ctl wait --for=condition=Ready pod --all --timeout="$(limit_s 30)s"
check "a sound node agrees" nodes_agree m1 w1
check_text "a node that does not exist is refused" 'no node is called "w9"' "$(troupe m1 check w9 --data "$WORK/m1/data" 2>&1)"

# ---- the API changes, and the node does not follow ------------------------------------------------------------------
shop=$(ctl get pod shop -o 'jsonpath={.status.podIP}') db=$(ctl get pod db -o 'jsonpath={.status.podIP}')
selects() { [ "$(ctl get endpoints shop direct -o 'jsonpath={.items[*].subsets[*].addresses[*].ip}')" = "$1 $1" ]; }
pause proxy/w1 policy/w1 ingress/w1
objects 30002 3306 /new db | ctl apply -f - > /dev/null
await 30 selects "$db"
said=$(compare)
finds "another endpoint" "service rules: [0-9.]+:80/tcp of Service default/shop: expected $db:80, found $shop:80"
finds "a node port that is missing" "service rules: node port 30002/tcp of Service default/shop: missing: $db:80"
finds "a node port too many" "service rules: node port 30001/tcp: unexpected: $shop:80"
finds "another port of a policy" "policies: ingress to $db of pod default/db: expected .*tcp 3306 accept.*, found .*tcp 5432 accept"
finds "a path of an Ingress that is missing" 'ingress: route shop.example/new/\*: missing: default_shop_80'
finds "another server of an Ingress" "ingress: backend default_shop_80: expected $db:80, found $shop:80"
check_text "the exit status is 1" '^exit 1$' "$said"
network services=nftables
resume "the node agrees again, now with nftables"

# ---- the machine changes behind the node's back ---------------------------------------------------------------------
pause proxy/w1 policy/w1 ingress/w1 dns/w1
on w1 nft flush chain ip troupe_services prerouting; on w1 nft flush chain ip troupe_services output
on w1 nft insert rule inet troupe_policy ingress accept
on w1 iptables -t nat -F POSTROUTING
# The proxy may have added a second entry, if it read the rules just before the CNI plugin wrote them.
chain=$(on w1 iptables -t nat -S | awk '/--dport 7001 -j DNAT/ { print $2; exit }')
printf '*nat\n%s\nCOMMIT\n' "$(on w1 iptables -t nat -S CNI-HOSTPORT-DNAT | sed -n "/ -j $chain/s/^-A/-D/p")" | on w1 iptables-restore --noflush
on w1 ip route del 10.244.0.0/24
on w1 ip addr del 10.96.0.10/32 dev lo
said=$(compare)
finds "elements that no packet reaches" "service rules: node port 30002/tcp of Service default/shop: missing: $db:80"
finds "a missing jump" 'service rules: iptables chain POSTROUTING of table nat: missing: jump to KUBE-POSTROUTING'
finds "a rule that lets all packets pass" 'policies: chain ingress: expected accept .*, found accept accept '
finds "a missing host port" "service rules: host port 7001/tcp of pod default/shop: missing: $shop:80"
finds "a missing route" 'routes: 10.244.0.0/24 of node m1: missing: (via|dev) '
finds "a missing address" 'addresses: DNS server: missing: 10.96.0.10'
ctl chaos clear > /dev/null; ctl chaos kill proxy/w1 dns/w1 > /dev/null
ctl delete pod shop > /dev/null; pod shop 7001 | ctl apply -f - > /dev/null
ctl wait --for=condition=Ready pod/shop --timeout="$(limit_s 30)s" > /dev/null; shop=$(ctl get pod shop -o 'jsonpath={.status.podIP}')
resume "restarted actors repair all that"

pause dns/w1
said=$(compare)
finds "a DNS server that does not answer" 'names: cannot be read: the DNS server at 10.96.0.10 does not answer'
ctl chaos clear > /dev/null

leases=$WORK/w1/run/ipam/troupe
pause runtime/w1
mv "$leases/$shop" "$leases/10.244.1.250"
said=$(compare)
finds "an address that is reserved for no pod" 'addresses: lease of 10.244.1.250: unexpected: sandbox [0-9a-f]+ does not run'
finds "an address that is not reserved" "addresses: lease of $shop: unexpected: it is missing"
mv "$leases/10.244.1.250" "$leases/$shop"
ctl chaos clear > /dev/null

# ---- pods -----------------------------------------------------------------------------------------------------------
process=$(pod_process 7001)
on w1 nsenter -t "$process" -n ip addr flush dev eth0
on w1 nsenter -t "$process" -n ip addr add 10.244.1.200/24 dev eth0
on w1 python3 -c 'import ctypes, sys; c = ctypes.CDLL(None); ns = open(f"/proc/{sys.argv[1]}/ns/mnt")
sys.exit(c.setns(ns.fileno(), 0) or c.umount2(b"/w", 0))' "$process"
rmdir "$WORK/w1/data/pods/$(ctl get pod shop -o 'jsonpath={.metadata.uid}')/volumes/v"
volume=$WORK/w1/data/volumes/$(ctl get pvc shop -o 'jsonpath={.spec.volumeName}'); mv "$volume" "$WORK/w1/data/moved"; mkdir "$volume"
on w1 ip link set "$(on w1 ip -o link | sed -n "s/^$(on w1 nsenter -t "$process" -n ip -o link show eth0 | sed 's/.*@if\([0-9]*\):.*/\1/'): \([^@]*\).*/\1/p")" nomaster
process=$(pod_process 7002); shim=$(on w1 ps -o ppid= -p "$process" | xargs)
on w1 kill -STOP "$shim"; on w1 kill -9 "$process"
said=$(compare)
on w1 kill -CONT "$shim"
finds "a pod with another address" "addresses: pod default/shop: expected $shop, found 10.244.1.200"
finds "a volume that is not mounted" 'mounts: /w in container c of pod default/shop: missing: a writable mount'
finds "a volume whose folder is gone" 'mounts: /my data in container c of pod default/shop: .*a mount of a deleted folder'
finds "a volume whose folder was replaced" 'mounts: /a/d in container c of pod default/shop: .*another folder'
finds "a pod that is off the bridge" "addresses: network device of pod default/shop: .*not on the node's bridge"
finds "a container whose end containerd has missed" 'containers: container c of pod default/db: missing: running as '
check "the pod is deleted" ctl delete pod shop
