#!/usr/bin/env bash
# `troupe init` and `troupe join` on hosts of their own: the cluster of one machine becomes the first
# master; two workers, two masters and a witness join; a master is lost and replaced; a worker leaves. The masters
# have host names. One worker accepts no connection from outside.
. "$(dirname "$0")/../lab.sh"
lab_new
i=10; for h in m1 w1 w2 m2 m3 m4 v; do i=$((i + 1)); host_add $h $i; lab_kubelet $h; echo "${IP_OF[$h]} $h.lab" >> "$WORK/hosts"; done
for h in "${HOSTS[@]}"; do on "$h" mount --bind "$WORK/hosts" /etc/hosts; done
images || exit 1
CTL_HOST=m1

join() { # HOST FLAGS…: by the line that was printed last
    local h=$1; shift
    # shellcheck disable=SC2086
    cluster "$h" join $line "$@"
}
is_ready() { ctl get node "$1" --no-headers --request-timeout=3s | grep -qw Ready; }
voters_are() { [ "$(ctl get machines -o jsonpath='{range .items[*]}{.status.conditions[?(@.type=="StoreMember")].status}{"\n"}{end}' --request-timeout=3s | grep -c True)" = "$1" ]; }

# ---- the first master --------------------------------------------------------------------------------
printf 'kind: Gateway\nport: 7443\n' > "$WORK/m1/config/gateway.yaml"
check "a cluster of one machine" cluster m1 up -d
check_text "a kubeconfig has the port of the gateway" "server: https://${IP_OF[m1]}:7443$" "$(cluster m1 kubeconfig)"
rm "$WORK/m1/config/gateway.yaml"
ctl create configmap kept > /dev/null
out=$(cluster m1 init --address m1.lab 2>&1)
line=$(join_line <<< "$out")
check_text "init prints the line that others join with" '^m1.lab:6443 --token [a-z0-9]{6}\.[a-z0-9]{16} --ca-hash sha256:[0-9a-f]{64}$' "$line"
[ -n "$line" ] || { note "$out"; tail -n 20 "$WORK/m1/data/troupe.log"; exit 1; }
until_true 10 is_ready m1 > /dev/null && ok "the master is Ready" || not_ok "the master is Ready"
check "it keeps its data" ctl get configmap kept
ctl create secret generic word --from-literal=a=sesame-in-a-secret > /dev/null; ctl create configmap word --from-literal=a=sesame-in-a-map > /dev/null
check_text "a new cluster encrypts its Secrets" '^sesame-in-a-map$' "$(grep -rhoaE 'sesame-in-a-(secret|map)' "$WORK/m1/data/store" | sort -u | xargs)"
check_text "and a snapshot names the key that it needs" 'need these keys.*: first-[0-9a-f]+\.' "$(troupe m1 snapshot save "$WORK/first.snap" --data "$WORK/m1/data" 2>&1)"
check_text "init may be repeated, and keeps its --address" "join m1.lab:6443" "$(cluster m1 init 2>&1)"
check_text "secrets are for root alone" '^600 600 600 700$' "$(stat -c %a "$WORK"/m1/config/{keys/m1.cert_secret,admin.conf} "$WORK"/m1/data/{pki/ca.key,store} | xargs)"

# ---- what is refused, and the next step -----------------------------------------------------------------
token=$(grep -o '[a-z0-9]\{6\}\.[a-z0-9]\{16\}' <<< "$line"); good=$line
line=${good/$token/aaaaaa.0123456789abcdef}
check_text "a wrong token" 'the token is wrong or has expired; .troupe token create. on a master' "$(join w1 2>&1)"
line=${good/sha256:??/sha256:zz}
check_text "another CA than the line names" 'has another CA .* than --ca-hash names' "$(join w1 2>&1)"
line=${good/:6443/:6444}
check_text "no master there" 'no connection to .*:6444: Connection refused' "$(join w1 2>&1)"
line=$good
[ -e "$WORK/w1/config/topology.yaml" ] && not_ok "nothing was written" || ok "nothing was written"

# ---- workers ------------------------------------------------------------------------------------------------
on w2 iptables -A INPUT -i eth0 -p tcp --syn -j DROP # as behind NAT, or a firewall
for h in w1 w2; do
    start=$(now_ms)
    # The registration of w2 is slow, so a command that did not wait for it would be found out.
    [ $h = w1 ] || check "creates are delayed" ctl chaos delay apiserver --message '*Create' --delay 500ms --for 1m
    check "$h joins" join $h
    check "its node is there when the command returns" ctl get node $h
    ctl chaos clear > /dev/null
    until_true 10 is_ready $h > /dev/null && ok "$h is Ready ($(($(now_ms) - start)) ms after the command was typed)" || { not_ok "$h is Ready"; tail -n 20 "$WORK/$h/data/troupe.log" | sed 's/^/#   /'; }
done
check_text "another machine with a name that is taken" 'another machine is called w1' "$(join m2 --node w1 2>&1)"
ctl taint node m1 node-role.kubernetes.io/control-plane=:NoSchedule > /dev/null
ctl create deployment web --image=nginx --replicas=3 > /dev/null
check "pods run" ctl rollout status deployment/web --timeout=30s
printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: inside}\nspec: {nodeName: w2, containers: [{name: a, image: nginx}]}\n' > "$WORK/pod.yaml"
ctl apply -f "$WORK/pod.yaml" > /dev/null
ctl wait --for=condition=Ready pod/inside --timeout=20s > /dev/null
check "a command runs in a pod of the worker without open ports" ctl exec inside -- sh -c :

# ---- masters ---------------------------------------------------------------------------------------------------
check_text "the line of init makes no master" 'for workers only; .troupe token create --master' "$(join m2 --master 2>&1)"
line=$(cluster m1 token create | join_line)
check_text "nor does the usual token" 'this token is for workers only' "$(join m2 --master 2>&1)"
check_text "nor a witness" 'this token is for workers only' "$(join v --witness 2>&1)"
line=$(cluster m1 token create --master | join_line)
for h in m2 m3; do check "$h joins as a master" join $h --master --address $h.lab; done
await 10 is_ready m2
check "other API servers trust both gateways" cmp "$WORK"/m{1,2}/data/pki/front-proxy/ca.crt
check_text "it takes no ordinary pods" 'node-role.kubernetes.io/control-plane:NoSchedule' "$(ctl describe node m2)"
cluster m2 user anna > "$WORK/anna.cluster"
check "a user on another computer" on w1 "$BIN/troupectl" --config "$WORK/anna.cluster" get nodes
if took=$(until_true 20 voters_are 3); then ok "all three masters vote ($took ms)"; else not_ok "all three masters vote"; ctl get machines -o yaml | sed 's/^/#   /'; fi
check "a witness joins" join v --witness
until_true 20 voters_are 4 > /dev/null && ok "it votes, too" || { not_ok "it votes, too"; ctl get machines -o yaml | sed 's/^/#   /'; }
check_text "its status points to the masters" 'nodes: +not known: this is a witness' "$(cluster v status 2>&1)"
check "it leaves the store" ctl delete machine v --timeout=20s

power_cut m1
export CTL_HOST=m2
check "a master is lost, and the cluster goes on" until_true 10 ctl scale deployment web --replicas=4
check "the lost one is removed" ctl delete machine m1 --timeout=20s
out=$(cluster m2 token create --master 2>&1); line=$(join_line <<< "$out")
check "another one takes its place" join m4 --master
if took=$(until_true 20 voters_are 3); then ok "three masters vote again ($took ms)"; else not_ok "three masters vote again"; ctl get machines -o yaml | sed 's/^/#   /'; fi
check "all pods run" ctl rollout status deployment/web --timeout=30s
touch -d '1 hour ago' "$WORK/anna.cluster"
on w1 "$BIN/troupectl" --config "$WORK/anna.cluster" get nodes > /dev/null
check_text "the user's file learns the masters of now" '^m2 m3 m4 $' "$(grep -oE '^ +m[0-9]+ =' "$WORK/anna.cluster" | grep -oE 'm[0-9]' | sort | tr '\n' ' ')"
check "and goes on working" on w1 "$BIN/troupectl" --config "$WORK/anna.cluster" get nodes

# ---- away ---------------------------------------------------------------------------------------------------------
for command in "up -d" init "join $line"; do
    # shellcheck disable=SC2086
    check_text "${command%% *} refuses another name" 'this machine is called w2, not w9' \
        "$(troupe w2 $command --node w9 --data "$WORK/w2/data" --run-dir "$WORK/w2/run" --config-dir "$WORK/w2/config" 2>&1)"
done
check "a worker is removed from the cluster" ctl delete machine w2 --timeout=20s
cluster w2 down > /dev/null 2>&1 || troupe w2 down --run-dir "$WORK/w2/run" > /dev/null
# As a runtime leaves it that is killed while it ends a container. Version 2 has no such file.
frozen=/sys/fs/cgroup/freezer/$LAB-w2/kubepods/freezer.state
[ ! -e "$frozen" ] || echo FROZEN > "$frozen"
mkdir "$WORK/w2/data/photos"
check_text "a reset of another folder is refused" "has its data in $WORK/w2/data, not in $WORK/w2\\." \
    "$(troupe w2 reset --yes --data "$WORK/w2" --run-dir "$WORK/w2/run" --config-dir "$WORK/w2/config" 2>&1)"
mv "$WORK/w2/config/topology.yaml" "$WORK/w2/data/last-start.yaml" "$WORK"
check_text "without its topology a worker founds nothing" 'has served a worker' "$(cluster w2 up -d 2>&1)"
mv "$WORK/topology.yaml" "$WORK/w2/config"; mv "$WORK/last-start.yaml" "$WORK/w2/data"
mv "$WORK/w2/config" "$WORK/w2/lost-config"
check_text "nor without its configuration folder" 'belongs to a cluster already' "$(cluster w2 init 2>&1)"
rm -rf "$WORK/w2/config"; mv "$WORK/w2/lost-config" "$WORK/w2/config"
check "and reset" troupe w2 reset --yes --data "$WORK/w2/data" --run-dir "$WORK/w2/run" --config-dir "$WORK/w2/config"
check "the folder of another program stays" rmdir "$WORK/w2/data/photos"
check_text "its own configuration is left, and its images" '^config/kubelet.yaml data/images $' "$(cd "$WORK/w2" && shopt -s nullglob && echo config/* data/* pod-logs/* '')"
mkdir -p "$WORK"/w2/data/volumes/pvc-kept
check_text "a start after the reset says that it founds a cluster" 'founds a NEW cluster' "$(cluster w2 up -d 2>&1)"
rmdir "$WORK/w2/data/volumes/pvc-kept"; troupe w2 down --run-dir "$WORK/w2/run" > /dev/null; key=$(cat "$WORK/w2/data/pki/ca.key")
check_text "a machine with another cluster does not become a master" 'has the store and the keys of another cluster.*reset --set-aside' "$(join w2 --master 2>&1)"
check "and keeps its keys" test "$key" = "$(cat "$WORK/w2/data/pki/ca.key")"
check "it may join again" join w2

# ---- a worker types the line of another cluster -------------------------------------------------------------------
host_add x1 30; lab_kubelet x1
await 60 test -s "$WORK/w2/data/cluster-uid"
line=$(cluster x1 init | join_line)
check_text "it is refused while its own cluster runs" 'worker of another cluster.*troupe down.*troupe reset' "$(join w2 2>&1)"
check "and gets no Machine there" prints_no_line '^w2' ctl_on x1 get machines
for h in m2 m3 m4; do power_cut $h; done
check "it moves when its masters are gone" join w2
CTL_HOST=x1
check "and serves the new cluster" until_true 60 is_ready w2
check "without the former masters" test ! -e "$WORK/w2/config/machines/m2.cert"

# ---- a line with a forwarded port, which another program has on the new master ------------------------------------
host_add x2 31; lab_kubelet x2
on x1 iptables -t nat -A PREROUTING -p tcp --dport 443 -d "${IP_OF[x1]}" -j REDIRECT --to-ports 6443
line=$(cluster x1 token create --master --address "${IP_OF[x1]}:443" | join_line)
touch "$WORK/port-taken"
on x2 python3 -c 'import os, socket, sys, time
s = socket.create_server(("", 443))
while os.path.exists(sys.argv[1]): time.sleep(0.1)' "$WORK/port-taken" &
await 30 eval 'on x2 ss -Hltn | grep -w 443'
check "that port is not taken for apiPort" join x2 --master
rm "$WORK/port-taken"
