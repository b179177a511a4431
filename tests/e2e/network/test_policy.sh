#!/usr/bin/env bash
# Network policies with real traffic on two workers: selectors, ports, services, new pods, kills,
# a flushed ruleset, a node without nft, and the two verbs of troupectl.
. "$(dirname "$0")/../lab.sh"
lab_cluster 2
for h in w1 w2; do on $h sysctl -qw net.bridge.bridge-nf-call-ip{,6}tables=0; done # as after Troupe has loaded the module

pod() { # NAMESPACE/NAME NODE APP [COMMAND]
    cat << Y
kind: Pod
apiVersion: v1
metadata: {namespace: ${1%/*}, name: ${1#*/}, labels: {app: $3}}
spec:
  nodeName: $2
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox
    command: [sh, -c, '${4:-exec sleep 3600}']
    ports: [{name: sql, containerPort: 5432}]
---
Y
}
policy() { # NAMESPACE/NAME SPEC
    ctl apply -f - <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: ${1%/*}, name: ${1#*/}}, spec: {$2}}"
}
network() { cluster m1 config set "$@" > /dev/null; }
field() { ctl -n "${1%/*}" get pod "${1#*/}" -o jsonpath="{$2}"; } # NAMESPACE/NAME PATH
has_table() { on "$1" nft list chain inet troupe_policy ingress | grep vmap; }
lacks_table() { prints_no_line troupe_policy on "$1" nft list tables; }

# The traffic comes from programs of this machine in the network namespaces of pods and hosts.
cat > "$WORK/peer.py" << 'P'
import select, socket, sys
if sys.argv[1] == "serve":
    tcp = [socket.create_server(("::", p), family=socket.AF_INET6, dualstack_ipv6=True) for p in (80, 5432, 8000, 8010, 8011)]
    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    udp.bind(("", 80))
    while True:
        for s in select.select([*tcp, udp], [], [])[0]:
            s.sendto(*s.recvfrom(64)) if s is udp else s.accept()[0].close()
with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as s:
    s.settimeout(float(sys.argv[3]))
    s.sendto(b"?", (sys.argv[2], 80))
    s.recv(64)
P
PYTHON=$(python3 -c 'import sys; print(sys.executable)')
declare -A NETNS ADDRESS
enter() { # NAMESPACE/NAME
    local name=${1#*/}
    ADDRESS[$name]=$(field "$1" .status.podIP)
    NETNS[$name]=$(pod_network "${ADDRESS[$name]}") || { not_ok "pod $1 has a network namespace"; exit 1; }
}
from() { nsenter --net="${NETNS[$1]}" "${@:2}"; }
serve() { nsenter --net="${NETNS[$1]}" "$PYTHON" -IS "$WORK/peer.py" serve > /dev/null 2>&1 & JOBS+=($!); }
try() { # FROM TO PORT SECONDS; the port "udp" is 80/UDP
    if [ "$3" = udp ]; then from "$1" "$PYTHON" -IS "$WORK/peer.py" ask "${ADDRESS[$2]}" "$4"
    else from "$1" timeout "$4" bash -c ": < /dev/tcp/${ADDRESS[$2]}/$3"; fi
}
is_open() { try "$@" 1; }
is_closed() { fails_with '^exit 124$|connect: |^(TimeoutError|ConnectionRefusedError|OSError)' try "$@" 0.3; }
allowed() { check "$1" until_true 10 is_open "${@:2}"; }
# A busy machine could look like a refusal, so the kernel must also have recorded the flow.
was_refused() { # FROM TO PORT
    local flow="${ADDRESS[$1]} . ${ADDRESS[$2]} . 6 . $3 "
    [ "$3" != udp ] || flow="${ADDRESS[$1]} . ${ADDRESS[$2]} . 17 . 80 "
    is_closed "$@" && for h in w1 w2; do on $h nft -nn list set inet troupe_policy refused4 || :; done | grep -F "$flow"
}
denied() { check "$1" until_true 10 was_refused "${@:2}"; }

ctl create namespace shop > /dev/null; ctl create namespace ops > /dev/null; ctl label namespace ops team=ops > /dev/null
{ pod shop/db w1 db; pod shop/web w1 web; pod shop/near w1 other; pod shop/far w2 web; pod ops/watch w2 web; } > "$WORK/pods.yaml"
await 10 ctl apply -f "$WORK/pods.yaml"
check "pods start without policies" ctl wait --for=condition=Ready pod --all -A --timeout="$(limit_s 30)s"
enter shop/db; enter shop/web; enter shop/near; enter shop/far; enter ops/watch
for h in m1 w1 w2; do NETNS[$h]=/run/netns/$LAB-$h ADDRESS[$h]=${IP_OF[$h]}; done
NETNS[lan]=/run/netns/$LAB-lan ADDRESS[lan]=$NET.1
for name in db far lan w1; do serve $name; done
ctl -n shop expose pod db --port=99 --target-port=5432 > /dev/null
ADDRESS[service]=$(ctl -n shop get service db -o jsonpath='{.spec.clusterIP}')
ADDRESS[db-link]=$(from db ip -6 -o addr show dev eth0 scope link | sed 's,.*inet6 \([^/]*\)/.*,\1%eth0,')
allowed "without policies, pods reach each other" watch db 80
allowed "also by their link-local addresses" near db-link 80
check "no table exists" lacks_table w1
check_empty "and no actor" eval "ctl get actors | { grep policy/ || :; }"

# ---- the first policy, and a pod right behind it ------------------------------------------------------
# The server closes a connection at once, so a pod that was open leaves no refused flow.
connect="wget -q -O - http://$NET.1:8000/ &"
first_is_refused() { ctl refused-traffic w2 | grep " $1  *$NET.1:8000/TCP "; } # NAMESPACE/NAME
ctl apply -f - > /dev/null << Y
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: ops, name: first},
 spec: {podSelector: {matchLabels: {app: first}}, policyTypes: [Egress]}}
---
$(pod ops/first w2 first "$connect exec sleep 3600")
Y
check "the first policy of a cluster refuses the first packet of its pod" until_true 20 first_is_refused ops/first

# ---- ingress ----------------------------------------------------------------------------------------
check_text "a policy is created without a warning" "^networkpolicy.* created$" "$(policy shop/db 'podSelector: {matchLabels: {app: db}}, ingress: [
  {from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: sql}, {port: 80, protocol: UDP}]},
  {from: [{namespaceSelector: {matchLabels: {team: ops}}}], ports: [{port: 8000, endPort: 8010}]}]' 2>&1 | tr -d '\n')"
denied "a pod of the same bridge is refused" near db 5432
check "also by the link-local address" is_closed near db-link 80
allowed "a selected pod reaches the named port" web db 5432
allowed "from another node" far db 5432
allowed "and by UDP" far db udp
denied "but not the same port by TCP" far db 80
denied "a pod selector ends at the namespace" watch db 5432
allowed "a namespace selector, at the end of a range of ports" watch db 8010
denied "not behind it" watch db 8011
allowed "through a service" web service 99
check "which opens nothing" is_closed near service 99
allowed "the node reaches its pod" w1 db 80
denied "another node does not" w2 db 80
allowed "a pod reaches itself through its service" db service 99
allowed "an isolated pod gets replies" db far 80
ctl -n shop label pod near app=web --overwrite > /dev/null
allowed "a new label of a pod acts" near db 5432
ctl label namespace ops team- > /dev/null
denied "a removed label of a namespace acts" watch db 8000

# ---- egress -----------------------------------------------------------------------------------------
ADDRESS[dns]=$(ctl -n kube-system get service kube-dns -o jsonpath='{.spec.clusterIP}')
to_db="{to: [{podSelector: {matchLabels: {app: db}}}], ports: [{port: sql}]}"
to_lan="{to: [{ipBlock: {cidr: $NET.0/24, except: [$NET.8/29]}}, {ipBlock: {cidr: $NET.0/30}}], ports: [{port: 80}]}"
to_dns="{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53}, {port: 53, protocol: UDP}]}"
policy shop/web "podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [$to_db, $to_lan]" > /dev/null
denied "egress to another pod is refused" web far 80
allowed "egress to a named port, through a service" web service 99
allowed "egress to an ipBlock" web lan 80
denied "not to its exception, which is the pod's own node" web w1 80
allowed "the pod still answers" watch far 80
check "the DNS server is closed" is_closed web dns 53
policy shop/web "podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.244.0.0/16}}]}]" > /dev/null
check "a block with the pod range opens it" until_true 10 ctl -n shop exec web -- nslookup db.shop.svc.cluster.local
check "and explain-traffic agrees" ctl explain-traffic shop/web "${ADDRESS[dns]}:53/udp"
policy shop/web "podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [$to_lan, {to: [{ipBlock: {cidr: ${ADDRESS[dns]}/32}}]}]" > /dev/null
allowed "a block with the server's address and no port is in force" web lan 80
allowed "it opens the server" web dns 53
denied "but no program of the node at that address" web dns 80
policy shop/web "podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [$to_db]" > /dev/null
await 10 is_closed web dns 53
policy shop/web "podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [$to_db, $to_dns]" > /dev/null
check "the usual rule for CoreDNS opens it" until_true 10 ctl -n shop exec web -- nslookup db.shop.svc.cluster.local

# ---- troupectl --------------------------------------------------------------------------------------
explain() { ctl explain-traffic "$@" 2>&1 | tr '\n' ' '; echo "exit ${PIPESTATUS[0]}"; }
check_text "explain-traffic names the policies that allow" \
    "5432/TCP: allowed +egress: +allowed by shop/web \(rule 1\) +ingress: allowed by shop/db \(rule 1\) exit 0" "$(explain -n shop far db:sql)"
check_text "and the one that denies" "^ops/watch .*: denied .*no policy selects.*ingress: denied by shop/db.* exit 2" "$(explain "${ADDRESS[watch]}" shop/db:80/udp)"
check_text "it knows the pod's node" "a node always reaches its own pods exit 0" "$(explain "${IP_OF[w1]}" shop/db:80)"
check_text "and the DNS server" "the DNS server .*allowed by shop/web \(rule 2\).* exit 0" "$(explain shop/web "${ADDRESS[dns]}:53/udp")"
while IFS='|' read -r words error; do
    # shellcheck disable=SC2086
    check_text "explain-traffic $words" "^error: .*$error.* exit 1" "$(explain $words)"
done << WRONG
shop/web|usage
shop/web shop/db|has no port
shop/web shop/db:65536|neither a number
shop/web shop/db:80/icmp|unknown protocol
web shop/db:80|no pod "web" in the namespace "default"
shop/web fd00::1:80|in brackets
shop/web [fd00::1]:80|no address family in common
shop/web ${ADDRESS[service]}:99|address of service shop/db
WRONG
refused=$(ctl refused-traffic 2>&1)
check_text "refused-traffic names pods" "^[0-9]+s +w1 +ops/watch +shop/db:8011/TCP +[1-9]" "$refused"
check_text "and shows the DNS server's usual port" " shop/web +${ADDRESS[dns]}:53/TCP " "$refused"

# ---- new pods ---------------------------------------------------------------------------------------
# Its first packets: one that a policy refuses, and one query that is not repeated.
first_packets() { echo "$connect nslookup -type=a -retry=1 -timeout=$(limit_s 5) db.shop.svc.cluster.local; echo end; exec sleep 3600"; }
has_log() { ctl -n shop logs "$1" | grep -x end; }
is_held() { field "$1" '.status.containerStatuses[0].state.waiting.message' | grep -E "$2"; }
check_first_packets() { # NAME
    await 20 has_log "$1"
    check_text "$1: its first allowed packet arrives" "Address: ${ADDRESS[service]}" "$(ctl -n shop logs "$1")"
    check "$1: its first other packet is refused" until_true 10 first_is_refused "shop/$1"
}
pod shop/new w2 web "$(first_packets)" | ctl apply -f - > /dev/null
check_first_packets new
ctl chaos pause policy/w2 --for 5m > /dev/null
pod shop/late w2 web "$(first_packets)" | ctl apply -f - > /dev/null
check "while the actor is paused, a new pod waits" until_true 20 is_held shop/late "waiting for the rules of network policies"
enter shop/late
check "its address is closed" is_closed late lan 80
allowed "other traffic flows" far db 5432
ctl chaos resume policy/w2 > /dev/null
check_first_packets late

# ---- services in the nftables mode ------------------------------------------------------------------
has_only_nftables() { prints_no_line KUBE-SVC on w1 iptables-save -t nat; }
network services=nftables
await 20 has_only_nftables
allowed "with services=nftables, a selected pod passes through a service" web service 99
denied "and another pod is still refused" watch db 5432
check "also through the service" is_closed watch service 99
check "the rule for CoreDNS holds" until_true 10 ctl -n shop exec web -- nslookup db.shop.svc.cluster.local

# ---- kills and other programs -----------------------------------------------------------------------
table_handle() { on w1 nft -a list table inet troupe_policy | head -1; }
is_rewritten() { has_table w1 && [ "$(table_handle)" != "$handle" ]; }
handle=$(table_handle)
ctl -n shop label pod near app=other --overwrite > /dev/null
denied "a change" near db udp
check_same "does not replace the table" "$handle" "$(table_handle)"
check "the actor is killed" ctl chaos kill policy/w1
check "the rules hold" is_closed near db 5432
check "it writes them anew" until_true 10 is_rewritten
handle=$(table_handle); on w1 nft flush map inet troupe_policy ingress4
check "an emptied map is repaired" until_true 10 is_rewritten
handle=$(table_handle); on w1 nft flush ruleset
check "and a flushed ruleset" until_true 10 is_rewritten
denied "the policies hold again" near db 5432
saved=$WORK/w1/run/policies.nft; rm "$saved"
ctl -n shop annotate networkpolicy --all seen=yes > /dev/null
check "a lost file of the rules is written again" until_true 90 test -s "$saved"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
mv "$saved" "$saved.away" # the node does not need it while it runs
for round in first second; do
    handle=$(table_handle); on w1 nft flush ruleset
    check "without the master, a $round flush is repaired too" until_true 10 is_rewritten
    denied "with the last rules" near db 5432
done
mv "$saved.away" "$saved"
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
for moment in before after; do
    handle=$(table_handle); on w1 nft flush ruleset
    [ $moment = after ] || cluster w1 up -d --wait 1 > /dev/null 2>&1
    check "so is a flush $moment a start of the worker" until_true 20 is_rewritten
    denied "with the saved rules" near db 5432
done
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
handle=$(table_handle); on w1 nft flush map inet troupe_policy ingress4
cluster w1 up -d --wait 1 > /dev/null 2>&1
check "and a change while the worker was down" until_true 20 is_rewritten
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
on w1 nft flush ruleset; rm "$saved" # as after a boot
mkdir "$WORK/static"
printf 'staticPodPath: %s\npodCIDR: %s\n' "$WORK/static" "${ADDRESS[db]%.*}.0/24" >> "$WORK/w1/config/kubelet.yaml"
for ns in shop default; do pod "$ns/static" w1 db "exec sleep 3600 # static-$ns" | sed '/nodeName/d; /^---/d; s/exec sleep 3600/sleep 3600; exit/' > "$WORK/static/$ns.yaml"; done
is_waiting() { runs_static "$1"; [ $? = 1 ]; }
runs_static() { on w1 pgrep -f "[s]tatic-$1"; }
cluster w1 up -d --wait 1 > /dev/null 2>&1
check "without a master, a static pod starts in a namespace without policies" until_true 30 runs_static default
wait_s 3
check "but not in one with a policy" is_waiting shop
check "the master starts again" cluster m1 up -d
check "and then that pod" until_true 60 runs_static shop
rm "$WORK"/static/*.yaml
await 60 ctl exec -n shop db -- true

# ---- a bridge that the CNI plugin has made ------------------------------------------------------------
on w2 ip link del cni0 # the node makes it again only with its next check
{ pod shop/db2 w2 db; pod shop/near2 w2 other; } | ctl apply -f - > /dev/null
await 30 ctl -n shop wait --for=condition=Ready pod/db2 pod/near2 --timeout=1s
enter shop/db2; enter shop/near2; serve db2
await 10 is_open w2 db2 80
check "its first pods are kept apart" was_refused near2 db2 80
await 30 is_open far db 5432

# ---- a namespace above its share ----------------------------------------------------------------------
large() { # NAME FIRST-PORT
    ctl create -f - > /dev/null <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: ops, name: $1},
        spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{}, {ports: [$(seq -f '{port: %g},' "$2" $(($2 + 26000)))]}]}}"
}
share_event() { ctl -n ops get events --field-selector reason=ShareExceeded | grep 'node w2 closes the pods .* 50000 rules'; }
share_condition() { ctl get node w2 -o jsonpath='{.status.conditions[?(@.type=="PoliciesNotEnforced")].message}' | grep 'shares: ops'; }
allowed "a pod reaches the network" watch lan 80
ctl -n ops label pod watch app=away --overwrite > /dev/null
large one 1; large two 2
ctl -n ops label pod watch app=web --overwrite > /dev/null
denied "too large policies close it, although they allow all" watch lan 80
check "the namespace gets an event" until_true 10 share_event
check "and the node a condition" until_true 20 share_condition
allowed "a pod of another namespace is open" w1 far 8011
policy shop/far 'podSelector: {matchLabels: {app: web}}' > /dev/null
denied "and its new policy is enforced" w1 far 8011
ctl -n shop delete networkpolicy far > /dev/null
ctl -n ops label pod watch app=away --overwrite > /dev/null
ctl -n ops delete networkpolicy one two > /dev/null
ctl -n ops label pod watch app=web --overwrite > /dev/null
allowed "without the large policies the pod is open again" watch lan 80

# ---- a slow nft, and a namespace that changes its policy without a pause -------------------------------
cp "$(realpath "$(command -v nft)")" "$WORK/nft"
printf '#!/bin/sh\n[ "$1" != -f ] || sleep 4\nexec %s "$@"\n' "$WORK/nft" > "$WORK/slow-nft"; chmod +x "$WORK/slow-nft"
if [ -z "${LAB_FILE:-}" ]; then
    pod default/busy w2 busy | ctl apply -f - > /dev/null; await 30 ctl wait --for=condition=Ready pod/busy --timeout=1s
    on w2 mount --bind "$WORK/slow-nft" "$(realpath "$(command -v nft)")"
    for port in {1..200}; do policy default/busy "podSelector: {matchLabels: {app: busy}}, ingress: [{ports: [{port: $port}]}]"; wait_s 0.5; done > /dev/null & JOBS+=($!)
    pod shop/beside w2 beside | ctl apply -f - > /dev/null
    check "a pod starts although each run of nft outlasts its request" ctl -n shop wait --for=condition=Ready pod/beside --timeout=60s
    kill "${JOBS[-1]}"; wait "${JOBS[-1]}"; on w2 umount -l "$(realpath "$(command -v nft)")"
    await 30 ctl delete networkpolicy/busy pod/busy
fi

# ---- a node without nft -----------------------------------------------------------------------------
nft=$(realpath "$(command -v nft)")
condition() { ctl get node w2 -o jsonpath='{.status.conditions[?(@.type=="PoliciesNotEnforced")].message}' | grep -F "apt install nftables"; }
[ -z "${LAB_FILE:-}" ] || rm "$BIN/../fallback/nft" # the single file has one of its own
on w2 mount --bind /dev/null "$nft"
pod shop/held w2 web | ctl apply -f - > /dev/null
check "without nft, a selected pod waits and says why" until_true 20 is_held shop/held "apt install nftables"
check "the node has a condition" until_true 20 condition
check_text "explain-traffic warns" "Warning: node w2: network policies are not enforced" "$(explain shop/far shop/db:80)"
on w2 umount "$nft"
check "with nft the pod starts" ctl -n shop wait --for=condition=Ready pod/held --timeout="$(limit_s 20)s"

# ---- off ----------------------------------------------------------------------------------------------
network policies=off
check "policies=off removes the table" until_true 10 lacks_table w1
allowed "and opens the pods" near db 5432
check_text "a new policy gets a warning" "Warning: .*troupe config set policies=on" "$(policy ops/none 'podSelector: {}' 2>&1)"
network policies=on
denied "policies=on closes them" near db 5432
check_text "the settings cannot be deleted" 'troupe config set KEY=VALUE' "$(ctl -n kube-system delete configmap troupe-network 2>&1)"
check_text "a missing key keeps its value" 'Warning: data.policies. is missing' \
    "$(ctl -n kube-system patch configmap troupe-network -p '{"data": null, "immutable": true}' 2>&1)"
handle=$(table_handle)
check "immutable settings can be deleted" ctl -n kube-system delete configmap troupe-network --wait=false
await 10 ctl -n kube-system get configmap troupe-network
pod shop/later w1 web | ctl apply -f - > /dev/null
check "a selected pod starts afterwards" ctl -n shop wait --for=condition=Ready pod/later --timeout="$(limit_s 20)s"
check_same "the table was never removed" "$handle" "$(table_handle)"
denied "and the policies hold" near db 5432
check "the sysctl for all bridges has stayed off" on w1 grep -x 0 /proc/sys/net/bridge/bridge-nf-call-iptables
check "a worker stops" troupe w1 down --run-dir "$WORK/w1/run"
denied "its rules still refuse" near db 8010
allowed "and allow" far db 5432
ctl delete networkpolicy --all -A > /dev/null
check "the table goes with the last policy" until_true 10 lacks_table w2
check "troupe reset" troupe w1 reset --yes --run-dir "$WORK/w1/run" --data "$WORK/w1/data" --config-dir "$WORK/w1/config"
check "removes the table" lacks_table w1
