#!/usr/bin/env bash
# Machines get new addresses, while Troupe runs and while it is down. First a cluster of one machine,
# which also gets a new host name; then one master with a worker; then three masters.
. "$(dirname "$0")/../lab.sh"
lab_new
i=10; for h in m1 m2 m3 w1; do i=$((i + 1)); host_add $h $i; lab_kubelet $h; done
images || exit 1
export CTL_HOST=m1

t() { # HOST VERB…: without --node and --node-ip
    local h=$1 verb=$2; shift 2
    troupe "$h" "$verb" --data "$WORK/$h/data" --run-dir "$WORK/$h/run" --config-dir "$WORK/$h/config" "$@"
}
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
move() { # HOST LAST-BYTE
    IP_OF[$1]=$NET.$2
    printf 'addr flush dev eth0\naddr add %s/24 dev eth0\nroute add default via %s\n' "$NET.$2" "$NET.1" | ip -n "$LAB-$1" -batch -
}
soon() { # WHAT COMMAND…
    local what=$1 ms; shift
    if ms=$(until_true 60 "$@"); then ok "$what ($ms ms)"; else not_ok "$what"; exit 1; fi
}
value() { ctl get "$1" -o jsonpath="$2" --request-timeout=2s; }
node_follows() { [ "$(value "node/$1" '{.status.addresses[0].address} {.status.conditions[?(@.type=="Ready")].status}')" = "${IP_OF[$1]} True" ]; }
machine_follows() { [ "$(value "machine/$1" '{.spec.address}')" = "${IP_OF[$1]}" ]; }
knows() { t "$1" address | grep -qE "^$2 +master +${IP_OF[$2]} +confirmed"; } # HOST MASTER
endpoints_are() { [ "$(value endpoints/kubernetes '{.subsets[0].addresses[*].ip}')" = "$*" ]; }
serves_by() { # KUBECONFIG: its server is m1's address, and accepts its certificate
    local key
    for key in certificate-authority client-certificate client-key; do sed -n "s/^ *$key-data: //p" "$1" | base64 -d > "$WORK/$key"; done
    grep -q "server: https://${IP_OF[m1]}:6443" "$1" &&
        from_lan curl -fsS -m 2 --noproxy '*' --cacert "$WORK/certificate-authority" --cert "$WORK/client-certificate" --key "$WORK/client-key" "https://${IP_OF[m1]}:6443/api/v1/nodes"
}
pod_reaches_api() { ctl exec "$1" --request-timeout=3s -- sh -c 'nc -w 1 kubernetes.default 443 < /dev/null'; }
containers() { value pods '{.items[*].status.containerStatuses[*].containerID} {.items[*].status.containerStatuses[*].restartCount}'; }
restarts() { grep -c 'restarting all processes' "$WORK/$1/data/troupe.log"; }

# ---- one machine ---------------------------------------------------------------------------------------
chmod 755 "$WORK/m1/data"
check "troupe up" t m1 up -d
check_text "the data folder is closed to other users" '^700$' "$(stat -c %a "$WORK/m1/data")"
ctl run client --image=busybox -- sleep 600 > /dev/null
ctl apply -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: host}, spec: {hostNetwork: true, containers: [{name: a, image: busybox, command: [sleep, "600"]}]}}'
soon "a pod reaches the API" pod_reaches_api client
check "both pods are Ready" ctl wait --for=condition=Ready pod --all --timeout=60s
before=$(containers)

# A second uplink with a better route, as a VPN adds it.
printf 'link add vpn type veth peer name far\naddr add 192.0.2.9/24 dev vpn\nlink set vpn up\nlink set far up\nroute add 128.0.0.0/1 dev vpn\n' | ip -n "$LAB-m1" -batch -
check_text "a VPN does not change the address" "server: https://${IP_OF[m1]}:6443" "$(t m1 kubeconfig)"
ip -n "$LAB-m1" addr flush dev eth0
soon "nor does a gap in the first address" grep -q "has lost its address ${IP_OF[m1]}" "$WORK/m1/data/troupe.log"
move m1 11
check_text "the processes were not restarted" '^0$' "$(restarts m1)"
down m1; ip -n "$LAB-m1" addr flush dev eth0
check "it starts with only the VPN" t m1 up -d
soon "and takes its address" endpoints_are 192.0.2.9
down m1
check "it starts there again" t m1 up -d
move m1 11
soon "and returns when its first address is back" endpoints_are "${IP_OF[m1]}"
restarted=$(restarts m1)
ip -n "$LAB-m1" link del vpn

move m1 50
check_time "it follows a new address while it runs: the API's endpoint" "$(until_true 60 endpoints_are "${IP_OF[m1]}")" 2000
soon "the node" node_follows m1
soon "the kubeconfig and the certificate" serves_by "$WORK/m1/run/kubeconfig"
soon "a pod reaches the API again" pod_reaches_api client
host_pod_follows() { [ "$(value pod/host '{.status.hostIP} {.status.podIP}')" = "${IP_OF[m1]} ${IP_OF[m1]}" ]; }
soon "a pod in the host's network has the new address" host_pod_follows
check_text "the processes were restarted once" "^$((restarted + 1))$" "$(restarts m1)"

down m1; ip -n "$LAB-m1" addr flush dev eth0
check "it starts without any address" t m1 up -d
check_text "status says that it waits for one" 'node m1: it waits for its address, and uses 127.0.0.1' "$(t m1 status)"
soon "so does its node" ctl wait --for=condition=AddressAwaited node/m1 --timeout=1s
move m1 50
serves_without_waiting() { t m1 status > "$WORK/status" && grep '1 of 1 are Ready' "$WORK/status" && finds_nothing grep 'waits for its address' "$WORK/status"; }
soon "until the address is back" serves_without_waiting

down m1; on m1 hostname renamed; move m1 51
check "it starts with another host name and address" t m1 up -d
soon "the node keeps its name and has the new address" node_follows m1
check_text "there is no second node" '^m1$' "$(value nodes '{.items[*].metadata.name}')"
check_same "no container was restarted" "$before" "$(containers)"
ctl delete pod client host --grace-period=0 --force > /dev/null 2>&1

# ---- one master and a worker ---------------------------------------------------------------------------
line=$(t m1 init | join_line)
rm -f "$WORK"/m1/run/parts/main.sock # left by `up`: each `troupe status` would try it first
# shellcheck disable=SC2086
check "a worker joins" t w1 join $line
ctl apply -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {nodeName: w1, containers: [{name: a, image: nginx, ports: [{containerPort: 80}]}]}}'
ctl expose pod web > /dev/null
web=$(value service/web '{.spec.clusterIP}')
web_answers() { on m1 curl -fsS -m 1 --noproxy '*' "http://$web/"; }
soon "its pod answers" web_answers
before=$(containers)

move w1 60
soon "a running worker follows" node_follows w1
soon "its pod answers at the new address" web_answers

down w1; move w1 61
sed -i '/^# nodeIP/d' "$WORK/w1/data/last-start.yaml" # as earlier releases wrote it
check "a worker starts with a new address" t w1 up -d
soon "its node follows" node_follows w1

down m1; move m1 52
check "the only master starts with a new address" t m1 up -d
soon "its Machine follows" machine_follows m1
soon "admin.conf follows" serves_by "$WORK/m1/config/admin.conf"
check_text "troupe address refuses an unknown name" 'no master or witness is called "m9"' "$(t w1 address "m1=$NET.52" "m9=$NET.9" 2>&1)"
check_text "and a wrong address" 'want an IP address or a DNS name' "$(t w1 address m1=10.0.0.300 2>&1)"
check_text "and has changed nothing" "^m1 +master +$NET.51 " "$(t w1 address)"
check "troupe address on the worker" t w1 address "m1=${IP_OF[m1]}"
soon "the worker has its master again" knows w1 m1
soon "and is Ready" node_follows w1

# ---- three masters -------------------------------------------------------------------------------------
line=$(t m1 token create --master | join_line)
# shellcheck disable=SC2086
check "m2 joins" t m2 join $line --master
# shellcheck disable=SC2086
check "m3 joins with --node-ip" t m3 join $line --master --node-ip "${IP_OF[m3]}"
one_may_fail() { t m1 status | tee /dev/stderr | grep -q '1 of 3 members may fail'; }
all_know() { local h m; for h in m1 m2 m3 w1; do for m in m1 m2 m3; do knows $h $m || return 1; done; done; }
soon "one of three masters may fail" one_may_fail

move m1 53 # no other master connects to the first by itself
soon "a running master follows: its Machine" machine_follows m1
soon "all machines have its address" all_know
soon "all masters are linked" one_may_fail
soon "its node follows" node_follows m1

down m3; move m3 54
check_text "a given address is kept, and the message has the next step" "does not have the address $NET.13.*--node-ip auto" "$(t m3 up -d 2>&1)"
check "the master starts with --node-ip auto" t m3 up -d --node-ip auto
soon "all machines have its address" all_know
soon "all masters are linked" one_may_fail

down m1; down m2; move m1 55; move m2 56
check "two masters have moved: the first starts" t m1 up -d
soon "it finds the third" machine_follows m1
check "the second starts" t m2 up -d
soon "all machines have their addresses" all_know
soon "all masters are linked" one_may_fail

# Between the two followers; the leader keeps both links.
leader=$(t m1 status | sed -n 's/^store: *\(m.\) leads.*/\1/p')
read -r a b <<< "$(printf 'm1\nm2\nm3\n' | grep -vx "$leader" | xargs)"
on "$a" iptables -I INPUT -s "${IP_OF[$b]}" -p tcp -j DROP
link_is_missing() { t "$leader" status | tee /dev/stderr | tr '\n' ' ' | grep -qE "0 of 3 members may fail.* ($a and $b|$b and $a) have no link"; }
soon "status names a missing link between followers" link_is_missing
on "$a" iptables -D INPUT -s "${IP_OF[$b]}" -p tcp -j DROP

for h in m1 m2 m3; do unplug $h; done
move m1 71; move m2 72; move m3 73
for h in m1 m2 m3; do plug $h; done
for h in m1 m2 m3 w1; do check "all masters have moved: troupe address on $h" t $h address "m1=$NET.71" "m2=$NET.72" "m3=$NET.73"; done
soon "all machines have the addresses" all_know
soon "all masters are linked" one_may_fail
for h in m1 m2 m3 w1; do soon "node $h follows" node_follows $h; done
soon "the API has three endpoints" endpoints_are "$NET".7{1,2,3}
soon "the pod answers" web_answers
check_same "its container was never restarted" "$before" "$(containers)"
