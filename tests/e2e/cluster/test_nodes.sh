#!/usr/bin/env bash
# One master and three workers, hosts of their own, linked over tcp with CURVE keys: pods spread, every
# node answers on the node port, a key that is not listed is refused, a node whose power is cut is
# replaced, and a master that dies leaves the pods alone.
. "$(dirname "$0")/../lab.sh"
lab_new
host_add m1 11; host_add n1 21; host_add n2 22; host_add n3 23
images || exit 1
CTL_HOST=m1
declare -A NODE=([m1]=master-1 [n1]=node-1 [n2]=node-2 [n3]=node-3)

# ---- keys: each host has its own, the master knows the workers' ---------------------------------------
keys=$WORK/keys; mkdir -p "$keys"
for name in master node-1 node-2 node-3 admin stranger; do check "troupe keys $name" "$BIN/troupe" keys "$name" --dir "$keys/keys"; done
[ "$(stat -c %a "$keys/keys/master.cert_secret")" = 600 ] && ok "secrets are 0600" || not_ok "secrets are 0600"
config_of() { # HOST
    local h=$1 c=$WORK/$1/config
    mkdir -p "$c/keys/allowed"
    cp "$keys/keys/master.cert" "$c/keys/"
    if [ "$h" = m1 ]; then
        cp "$keys/keys/master.cert_secret" "$c/keys/"
        for n in node-1 node-2 node-3 admin; do cp "$keys/keys/$n.cert" "$c/keys/allowed/"; done
        cp "$here/configs/master.yaml" "$c/topology.yaml"
    else
        cp "$keys/keys/${NODE[$h]}.cert_secret" "$c/keys/"
        sed "s/MASTER/${IP_OF[m1]}/" "$here/configs/worker.yaml" > "$c/topology.yaml"
    fi
    lab_kubelet "$h"
    # The tests' own wishes: a pod on a node that is gone is given up after a second.
    printf 'kind: ApiServer\ndefaultTolerationSeconds: 1\n' > "$c/apiserver.yaml"
}
start() { # HOST
    local h=$1
    troupe "$h" run -d -f "$WORK/$h/config/topology.yaml" --data "$WORK/$h/data" --run-dir "$WORK/$h/run" --config-dir "$WORK/$h/config" --node "${NODE[$h]}" --node-ip "${IP_OF[$h]}"
}
for h in m1 n1 n2 n3; do config_of $h; check "$h starts" start $h; done
ready_are() { [ "$(ctl get nodes --no-headers | grep -cw Ready)" = "$1" ]; }
took=$(until_true 20 ready_are 4) && ok "four nodes are Ready ($took ms)" || { not_ok "four nodes are Ready"; ctl get nodes | sed 's/^/#   /'; exit 1; }

# ---- keys: a listed one is let in from there, another one from the same place is not ---------------------
by_key() { on n1 "$BIN/troupectl" --server "tcp://${IP_OF[m1]}:6440" --key "$keys/keys/$1.cert_secret" --server-key "$keys/keys/master.cert" get nodes --no-headers --request-timeout="${2:-2}s"; } # NAME [SECONDS]
check_text "a listed key is let in" '^node-1 ' "$(by_key admin "$(limit_s 2)" 2>&1)"
out=$(by_key stranger 2>&1) && not_ok "a key that is not listed is refused" || check_text "a key that is not listed is refused" 'allow the key' "$out"
check_text "and the master says whose it was" "the key .* is not in .*refused" "$(grep zap "$WORK/m1/data/troupe.log")"

# ---- pods spread, every node answers ----------------------------------------------------------------------
ctl run web --image=nginx --port=80 --replicas=3 > /dev/null
pods_run() { [ "$(ctl get pods -l run=web --no-headers | grep -cw Running)" = 3 ]; }
took=$(until_true 40 pods_run) && ok "three pods run ($took ms)" || { not_ok "three pods run"; ctl get pods -o wide | sed 's/^/#   /'; }
nodes_used=$(ctl get pods -l run=web -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort -u | wc -l)
[ "$nodes_used" = 3 ] && ok "on three nodes" || not_ok "on three nodes: $nodes_used"
check_empty "none on the master" ctl get pods -l run=web --field-selector spec.nodeName=master-1 -o name
ctl expose deployment web --port=80 --type=NodePort > /dev/null
port=$(ctl get service web -o jsonpath='{.spec.ports[0].nodePort}')
n=0; for p in $(ctl get pods -l run=web -o jsonpath='{.items[*].metadata.name}'); do n=$((n + 1)); ctl exec "$p" -- sh -c "echo page-$n > /usr/share/nginx/html/index.html"; done
for h in m1 n1 n2 n3; do
    answers() { from_lan curl -fs --max-time 2 "http://${IP_OF[$h]}:$port/"; }
    took=$(until_true 10 answers) && ok "$h answers on the node port" || not_ok "$h answers on the node port"
done
seen=$(for i in $(seq 30); do from_lan curl -fs --max-time "$(limit_s 2)" "http://${IP_OF[m1]}:$port/"; done | sort -u | wc -l)
[ "$seen" = 3 ] && ok "the master's port leads to pods on all nodes" || not_ok "the master's port leads to $seen pods"

# ---- the master's process dies: pods do not notice ----------------------------------------------------------
ids() { ctl get pods -l run=web -o jsonpath='{.items[*].status.containerStatuses[0].containerID}' | tr ' ' '\n' | sort; }
before=$(ids)
kill_actors
api() { ctl get nodes --request-timeout=2s; }
took=$(until_true 10 api) && ok "the API answers again ($took ms)" || not_ok "the API answers again"
took=$(until_true 10 ready_are 4) && ok "all nodes are Ready again ($took ms)" || not_ok "all nodes are Ready again"
[ -n "$before" ] && [ "$(ids)" = "$before" ] && ok "no container was restarted" || not_ok "no container was restarted"

# ---- the master's cable is pulled: three of four nodes are silent, and nobody is given up -------------------
pods() { ctl get pods -l run=web -o jsonpath='{.items[*].metadata.uid} {.items[*].status.containerStatuses[0].restartCount}'; }
pids() { for h in n1 n2 n3; do on "$h" pgrep -f 'nginx: master' || true; done; }
before_pods=$(pods) before=$(ids) before_pids=$(pids)
unplug m1
all_silent() { [ "$(ctl get nodes --no-headers | grep -cw NotReady)" = 3 ]; }
took=$(until_true 10 all_silent) && ok "cut off, the master misses three nodes ($took ms)" || not_ok "cut off, the master misses three nodes"
taints() { ctl get nodes node-1 node-2 node-3 -o 'jsonpath={.items[*].spec.taints[*].key}'; }
sleep 4 # three times longer than the pods tolerate it
[ -n "$before_pids" ] && [ "$(pids)" = "$before_pids" ] && ok "the workers keep their pods running" || not_ok "the workers keep their pods running"
check_text "the silent nodes are tainted" '(unreachable.*){3}' "$(taints)"
plug m1
# A second and a half on a machine that is loaded with ten; 6 s when it waited for timers that grow.
check_time "all nodes are Ready again" "$(until_true 20 ready_are 4)" 4000
# A node that dies before the controller has counted its return still has its 10 s to report.
check "and lose their taints" until_true 20 prints_nothing taints
await 20 pods_run
[ "$(pods)" = "$before_pods" ] && [ "$(ids)" = "$before" ] && [ "$(pids)" = "$before_pids" ] && ok "the pods are the same, none was restarted" || { not_ok "the pods are the same, none was restarted"; ctl get pods -o wide | sed 's/^/#   /'; }

# ---- a worker's power is cut ----------------------------------------------------------------------------------
victim=n2 start_ms=$(now_ms)
power_cut $victim
# Who connects now may be led to the pod that is no more, and is led elsewhere when it asks again.
callers=()
for i in $(seq 15); do from_lan curl -fs --max-time "$(limit_s 10)" -o /dev/null "http://${IP_OF[n1]}:$port/" & callers+=($!); done
not_ready() { ctl get node node-2 --no-headers | grep -qw NotReady; }
until_true 20 not_ready > /dev/null && ok "the node is NotReady ($(($(now_ms) - start_ms)) ms after the cut)" || not_ok "the node is NotReady"
replaced() { [ "$(ctl get pods -l run=web --field-selector spec.nodeName!=node-2 --no-headers | grep -c '1/1 *Running')" = 3 ]; }
until_true 30 replaced > /dev/null && ok "its pod runs elsewhere ($(($(now_ms) - start_ms)) ms after the cut)" || { not_ok "its pod runs elsewhere"; ctl get pods -o wide | sed 's/^/#   /'; }
lost=0; for caller in "${callers[@]}"; do wait "$caller" || lost=$((lost + 1)); done
[ $lost = 0 ] && ok "all who called the service as the node died were answered" || not_ok "$lost of ${#callers[@]} who called the service as the node died were not answered"
lost=0; for i in $(seq 20); do from_lan curl -fs --max-time "$(limit_s 2)" -o /dev/null "http://${IP_OF[n1]}:$port/" || lost=$((lost + 1)); done
[ $lost = 0 ] && ok "the service answers through the others" || not_ok "$lost of 20 requests failed"

# ---- power comes back -----------------------------------------------------------------------------------------
host_power_on $victim && rm -rf "$WORK/$victim/run"/* && check "the node starts again" start $victim
took=$(until_true 20 ready_are 4) && ok "it is Ready again ($took ms)" || not_ok "it is Ready again"

# ---- a worker and the master's process at once: nobody remembers the node, it is noticed all the same ---------
others() { ctl get nodes node-1 node-2 master-1 -o jsonpath='{range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status} {.status.conditions[?(@.type=="Ready")].lastTransitionTime}{"\n"}{end}'; }
before=$(others) victim=n3
power_cut $victim; kill_actors; start_ms=$(now_ms)
not_ready() { ctl get node node-3 --no-headers --request-timeout=1s | grep -qw NotReady; }
check_time "a node that died with the master is NotReady" "$(until_true 20 not_ready)" 2500
[ "$(wc -l <<< "$before")" = 3 ] && [ "$(others)" = "$before" ] && ok "and no other was, for a moment" || { not_ok "and no other was"; diff <(echo "$before") <(others) | sed 's/^/#   /'; }

# ---- a backup from before a recovery: the workers must not wait for its revisions to come ------------------------
store() { troupe m1 "$@" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --node master-1; }
check "a backup is taken" store snapshot save "$WORK/backup.snap"
check "the master stops" troupe m1 down --run-dir "$WORK/m1/run"
for i in once twice; do check "its store becomes a new cluster, $i" store store recover --yes; done
check "the master starts" start m1
until_true 20 ready_are 3 > /dev/null || not_ok "the nodes are Ready after a recovery"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
mv "$WORK/m1/data/store" "$WORK/m1/data/store.old"
check "the backup is restored" store snapshot restore "$WORK/backup.snap" --yes
check "the master starts" start m1
until_true 20 ready_are 3 > /dev/null || not_ok "the nodes are Ready after a restore"
ctl create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: late}, spec: {nodeName: node-1, containers: [{name: c, image: nginx}]}}' > /dev/null
check "a worker runs a new pod" ctl wait --for=condition=Ready pod/late --timeout=20s
