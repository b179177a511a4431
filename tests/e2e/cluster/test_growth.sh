#!/usr/bin/env bash
# The cluster of `troupe up` has every verb, opens its ports with the first token, and grows to three masters
# while its pod runs.
. "$(dirname "$0")/../lab.sh"
lab_new
i=10; for h in m1 m2 m3; do i=$((i + 1)); host_add $h $i; lab_kubelet $h; lab_long_timeouts $h; done
images || exit 1
export CTL_HOST=m1
IP=${IP_OF[m1]} DATA=$WORK/m1/data CONFIG=$WORK/m1/config

down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
value() { ctl get "$1" -o jsonpath="$2" --request-timeout=3s; }
ports() { echo "open: $(on "$1" ss -Hltn | grep -oE ':644[01] ' | tr -d ': ' | sort | xargs)"; } # HOST
has_key() { grep -F -e "\"$(value machine/m1 '{.spec.publicKey}')\"" "$1/keys/m1.cert"; }        # FOLDER
container() { value pod/web '{.status.containerStatuses[0].containerID} {.status.containerStatuses[0].restartCount}'; }

# ---- closed --------------------------------------------------------------------------------------------
echo 'nodeLabels: [disk=ssd]' >> "$CONFIG/kubelet.yaml"
on m1 mount --bind -o ro "$CONFIG" "$CONFIG"
check "up needs no writable configuration folder" m1_up
check "its machine is a master" until_true 20 ctl wait --for=condition=StoreMember machine/m1 --timeout=20s
check_text "with closed ports" '^open: $' "$(ports m1)"
check_text "and the labels of kubelet.yaml" '^ssd$' "$(value node/m1 '{.metadata.labels.disk}')"
check "timeouts can be set" cluster m1 config set timeouts=patient
check "and the machine follows" until_true 20 grep patient "$DATA/closed-master/machines/timeouts"
cluster m1 config set timeouts=standard > /dev/null
check_text "address lists the master" "^m1 +master +$IP " "$(cluster m1 address)"
check_text "a token needs a writable folder" 'ports for machines stay closed.*[Rr]ead-only' "$(cluster m1 token create 2>&1)"
on m1 umount "$CONFIG"

cluster m1 backup "$WORK/closed.backup" > /dev/null
key=$(value machine/m1 '{.spec.publicKey}')
check "the machine's key can be rotated" cluster m1 rotate machine m1
check "it is another one" test "$key" != "$(value machine/m1 '{.spec.publicKey}')"
check "a backup with the earlier key is restored" cluster m1 restore "$WORK/closed.backup" --yes
check "and the Machine has the present key" has_key "$DATA/closed-master"
check_text "the ports are still closed" '^open: $' "$(ports m1)"

down m1; rm -r "$DATA/closed-master"
cluster m1 up > "$WORK/foreground.log" 2>&1 & parent=$!
check "a lost key stops no start" until_true 30 m1_ready
ctl run web --image=nginx > /dev/null
await 30 ctl wait --for=condition=Ready pod/web --timeout=30s || exit 1
before=$(container)

# ---- what opens nothing --------------------------------------------------------------------------------
on m1 python3 -c 'import socket, sys; s = socket.create_server(("", 6441)); s.accept()' & JOBS+=($!)
await 20 eval '[ "$(ports m1)" = "open: 6441" ]'
check_text "a port that is in use" 'stay closed.*6441' "$(cluster m1 token create 2>&1)"
on m1 bash -c ': < /dev/tcp/127.0.0.1/6441'; wait "${JOBS[@]}"; JOBS=()
check_text "a user with the name of the machine" 'm1 exists already' "$(cluster m1 user m1 2>&1)"
check_text "a user without the data folder" 'ports for machines are closed' \
    "$(troupe m1 user anna --data "$WORK/other" --run-dir "$WORK/m1/run" --config-dir "$WORK/other" 2>&1)"
check "nothing was written" test ! -e "$CONFIG/topology.yaml"

# ---- it grows ------------------------------------------------------------------------------------------
read -ra line < <(cluster m1 token create --master | join_line)
check_text "the first token opens the ports" '^open: 6440 6441$' "$(ports m1)"
check "m2 joins at once" cluster m2 join "${line[@]}" --master
check "m3 joins" cluster m3 join "${line[@]}" --master
check "all three vote" until_true 30 ctl wait --for=condition=StoreMember machine/m{1,2,3} --timeout=30s
check "troupe up still runs in the foreground" kill -0 "$parent"
check "the Machine has the key of the configuration folder" has_key "$CONFIG"
check "the first master has the topology of init --workload" \
    diff <(grep -v -e '^#' -e registerWithTaints "$WORK/m2/config/topology.yaml") <(grep -v '^#' "$CONFIG/topology.yaml")
check "and admin.conf" grep "server: https://$IP:6443" "$CONFIG/admin.conf"
check "the pod answers" until_true 30 ctl exec web -- sh -c :
check_same "and was not restarted" "$before" "$(container)"

down m1; CTL_HOST=m2
check "the others go on without the first" until_true 60 ctl create configmap later --request-timeout=3s
check_text "reset keeps the data" 'data and keys stay' "$(cluster m1 reset --yes)"
check "so the master returns, also by the command line of a restore" m1_up -f @all-in-one-master
CTL_HOST=m1
check "and catches up" until_true 30 ctl get configmap later
for h in m1 m2 m3; do down $h; done
check "--delete-data deletes them" cluster m1 reset --yes --delete-data
check "with the files of the cluster" test ! -e "$DATA/store" -a ! -e "$CONFIG/topology.yaml" -a ! -e "$CONFIG/keys"

# ---- a folder of an earlier release --------------------------------------------------------------------
m1_up -f @all-in-one > /dev/null; down m1; m1_up > /dev/null
check_empty "a folder of @all-in-one stays as it is" ctl get machines -o name
check_text "a token names the command that converts it" 'troupe init --workload' "$(cluster m1 token create 2>&1)"
down m1; cluster m1 reset --yes --delete-data > /dev/null

# ---- a user opens the ports, too -----------------------------------------------------------------------
m1_up > /dev/null
cluster m1 user anna > "$WORK/anna.cluster"
check "a user reaches a new cluster" on m2 "$BIN/troupectl" --config "$WORK/anna.cluster" get node m1
down m1; cluster m1 reset --yes > /dev/null; rm -r "$DATA"/{store,pki,in-use,last-start.yaml}
check "up founds a cluster after a reset and the deletion of the data" m1_up
check_text "with closed ports" '^open: $' "$(ports m1)"
check "and its first token replaces the earlier files" cluster m1 token create
check "so the earlier user is refused" until_true 20 test ! -e "$CONFIG/machines/anna.cert"
