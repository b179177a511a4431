#!/usr/bin/env bash
# A lost file of settings turns no protection off, and a restore does not close a master that has workers.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
host_add w1 12; lab_kubelet w1
DATA=$WORK/m1/data CONFIG=$WORK/m1/config LOST='had the option.*is missing or empty'
t() { troupe m1 "$@" --data "$DATA" --run-dir "$WORK/m1/run" --config-dir "$CONFIG" 2>&1; }
down() { troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; }
printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None}]\n' > "$WORK/policy.yaml"
printf 'kind: Gateway\nauditPolicy: %s\nauditLog: %s\n' "$WORK/policy.yaml" "$WORK/audit.log" > "$CONFIG/gateway.yaml"
printf 'kind: Config\napiBindAddress: %s\n' "$IP" > "$CONFIG/config.yaml"
check "troupe up starts a cluster" m1_up --node-log-dir none
check "a line with kind does not hide the settings" until_true 30 on m1 sh -c "ss -ltn | grep -F $IP:6443"

# ---- while it runs --------------------------------------------------------------------------------------------------
check "a backup before the first token" t backup "$WORK/closed.backup"
mv "$CONFIG/config.yaml" "$WORK"
check_text "no backup is made without config.yaml" "config.yaml $LOST" "$(t backup "$WORK/bad.backup")"
check_text "nor a token, which restarts the processes" "config.yaml $LOST" "$(t token create)"
restart_is_refused() { rm -f "$WORK/m1/run/agent/hub"; grep "config.yaml $LOST" "$DATA/troupe.log"; }
check "a restart that Troupe decides on is refused, too" until_true 90 restart_is_refused
mv "$WORK/config.yaml" "$CONFIG"
check "until the file is back" until_true 60 m1_ready

mv "$WORK/policy.yaml" "$WORK/policy.away"
check_text "status names a lost file that a setting names" 'would not start again: .*policy.yaml' "$(t status)"
mv "$WORK/policy.away" "$WORK/policy.yaml"

# ---- at a start -----------------------------------------------------------------------------------------------------
down; mv "$CONFIG/gateway.yaml" "$WORK"
check_text "a lost component file is noticed beside config.yaml" "gateway.yaml $LOST" "$(t up -d)"
mv "$WORK/gateway.yaml" "$CONFIG"; mv "$DATA/flags.yaml" "$WORK"
check_text "lost flags are noticed beside one that is typed" "flags.yaml $LOST" "$(t up -d --api-bind-address "$IP")"
mv "$WORK/flags.yaml" "$DATA"; mv "$CONFIG" "$WORK/lost-config"
check "the keys of a backup are restored" t restore "$WORK/closed.backup" --keys
check "and with them a lost configuration" diff -r -x data-folders "$WORK/lost-config" "$CONFIG"
rm -r "$CONFIG"
check_text "a start without it names that command" 'restore FILE --keys' "$(t up -d)"
check "a whole restore" t restore "$WORK/closed.backup" --yes
check "brings it back, too" cmp "$WORK/lost-config/gateway.yaml" "$CONFIG/gateway.yaml"
down
on m1 ip address add "$NET.77/24" dev eth0
t up -d --node-ip "$NET.77" > /dev/null; down; t up -d > /dev/null
check "--node-ip holds for the next start" grep "$NET.77" "$DATA/last-start.yaml"
down; m1_up --api-bind-address "$NET.77" > /dev/null
api_endpoint_is() { ctl get endpoints kubernetes -o 'jsonpath={.subsets[*].addresses[*].ip}' | grep -Fx "$1"; }
check "the Service kubernetes leads to the address on which the API listens" until_true 30 api_endpoint_is "$NET.77"
down; m1_up --api-bind-address "$NET.78" > /dev/null
names_lost_api() { t status | grep "m1: .* does not serve the HTTPS API"; }
check "status names an API that cannot listen" until_true 30 names_lost_api
check_text "and check its cause" "does not have $NET.78" "$(t check)"
down; m1_up --api-bind-address 127.0.0.1 > /dev/null
check_text "no ports are opened for an API on loopback" "stay closed: the API listens only on" "$(t token create)"
down; m1_up --api-bind-address= > /dev/null

# ---- backups from before and after the first token ------------------------------------------------------------------------
read -ra line < <(t token create | join_line)
check "a worker joins" cluster w1 join "${line[@]}"
mkdir "$CONFIG/manifests"; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: gone}}' > "$CONFIG/manifests/gone.yaml"
check "a backup with the worker" t backup "$WORK/open.backup"
t init --workload > /dev/null
check "init keeps the mark by which reset keeps the data" grep "$DATA" "$CONFIG/topology.yaml"
rm "$CONFIG/topology.yaml"; t init --workload > /dev/null
check "also if it replaces a lost topology" grep "$DATA" "$CONFIG/topology.yaml"
is_open() { on m1 ss -ltn | grep ":6440 "; }
lose_data() { down; mv "$DATA"/{store,pki,last-start.yaml} "$(mktemp -d -p "$WORK")"; }
down; mv "$CONFIG" "$WORK/real-config"; mkdir "$CONFIG"; echo '{kind: Kubelet, maxPodz: 3}' > "$CONFIG/kubelet.yaml"
t restore "$WORK/open.backup" --yes > /dev/null
# shellcheck disable=SC2046
check "a restore without the configuration fails, and is given up" t $(t up -d | accept_words)
check "the backup's manifests do not meet the former store" test ! -e "$CONFIG/manifests" -a ! -e "$DATA/unfinished"
rm -r "$CONFIG"; mv "$WORK/real-config" "$CONFIG"
lose_data; rm -r "$CONFIG/manifests"
mv "$WORK/policy.yaml" "$WORK/policy.away"
check_text "a restore fails at its start" 'the start did not finish' "$(t restore "$WORK/open.backup" --yes)"
mv "$WORK/policy.away" "$WORK/policy.yaml"
check "a master that has lost its data is restored" t restore "$WORK/open.backup" --yes
check "a file that was deleted from its configuration stays away" test ! -e "$CONFIG/manifests"
check "it sends no backup to a location yet, since it may be a trial" test -e "$DATA/last-backup.location-held"
lose_data
check "the earlier backup is restored" t restore "$WORK/closed.backup" --yes
check "the ports stay open" is_open
lose_data; rm -rf "$CONFIG"/{topology.yaml,keys,machines,admin.conf}
check "so it is on a master that has also lost its keys" t restore "$WORK/closed.backup" --yes
check "and then the later one" t restore "$WORK/open.backup" --yes
check "the worker is back" until_true 60 ctl get actor kubelet/w1
down; rm -r "$CONFIG/machines"; t restore "$WORK/open.backup" --keys > /dev/null
check "a lost folder of machines is restored with the keys" test -s "$CONFIG/machines/w1.cert"
: > "$CONFIG/topology.yaml"; t restore "$WORK/open.backup" --keys > /dev/null
check "so is an empty topology" t up -d

# ---- a restore at another address ---------------------------------------------------------------------------------------
check_agreement; ends_without_cluster "Troupe is stopped"
await 30 t backup "$WORK/early.backup"
mkdir -p "$CONFIG/manifests"; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: later}}' > "$CONFIG/manifests/later.yaml"
await 30 t backup "$WORK/later.backup"
down; host_add m2 13; lab_kubelet m2
t2() { troupe m2 "$@" --data "$WORK/m2/data" --run-dir "$WORK/m2/run" --config-dir "$WORK/m2/config" 2>&1; }
check "an empty machine gets an early backup" t2 restore "$WORK/early.backup" --yes --node-ip "$NET.13"
check_text "its settings are not applied to a later one" 'manifests of an earlier backup' "$(t2 restore "$WORK/later.backup" --yes)"
echo 'maxPodz: 3' >> "$WORK/m2/config/kubelet.yaml"
check_text "a mistake in the configuration is found" maxPodz "$(t2 restore "$WORK/early.backup" --yes)"
check "before the master is stopped" test -e "$WORK/m2/run/troupe.pid"
troupe m2 down --run-dir "$WORK/m2/run" > /dev/null
t up -d > /dev/null; await 30 t backup "$WORK/latest.backup"; down
check_text "nor to one that the former master has made after that trial" 'manifests of an earlier backup' "$(t2 restore "$WORK/latest.backup" --yes)"
sed -i /maxPodz/d "$WORK/m2/config/kubelet.yaml"
check "the trial ends with a reset" t2 reset --yes --delete-data
check_text "which leaves the settings, and the refusal" 'manifests of an earlier backup' "$(t2 restore "$WORK/latest.backup" --yes --node-ip "$NET.13")"
t2 restore "$WORK/early.backup" --yes --node-ip "$NET.13" > /dev/null; troupe m2 down --run-dir "$WORK/m2/run" > /dev/null
mkdir -p "$WORK/m2/data/volumes/pvc-kept"; touch "$WORK/m2/config/backup.env"
check_text "its advice needs no work by hand" 'troupe reset --set-aside' "$(t2 restore "$WORK/latest.backup" --yes)"
mv "$WORK/m2/data/store" "$WORK/m2/disk"; ln -s ../disk "$WORK/m2/data/store"
said=$(t2 reset --yes --set-aside)
check "that command empties the machine" test $? = 0
check_text "it names the data behind a link" 'store was a link: its data stay in .*/m2/disk' "$said"
check "and does not advise deleting them" prints_no_line 'delete them' echo "$said"
check "and keeps the store, the keys and the configuration" ls "$WORK"/m2/data/set-aside/*/{data/store/log,data/pki/ca.key,config/config.yaml}
check "volumes and backup.env stay in place" rm -d "$WORK/m2/data/volumes/pvc-kept" "$WORK/m2/config/backup.env"
lab_kubelet m2
check_text "a later reset names that folder" 'stay in .*/data/set-aside' "$(t2 reset --yes --delete-data)"
said=$(t2 restore "$WORK/latest.backup" --yes --node-ip "$NET.13")
check "without those settings, the machine takes the master's place" test $? = 0
check_text "and is not advised to reset itself" 'On the former m1, if that is another machine' "$said"
check "with the later manifests" test -e "$WORK/m2/config/manifests/later.yaml"
check "the API listens at that machine's address" until_true 30 on m2 sh -c "ss -ltn | grep -F $NET.13:6443"
mkdir -p "$WORK/m2/data/backups"; for i in 1 2 3 4 5 6; do cp "$WORK/open.backup" "$WORK/m2/data/backups/troupe-m1-2020010${i}T000000Z.backup"; done
check "its own backup is accepted" eval "t2 backup $WORK/own.backup && t2 restore $WORK/own.backup --yes"
check "it makes a scheduled backup" troupe m2 backup --scheduled --data "$WORK/m2/data"
check_text "and deletes none of the earlier cluster, since it may be a trial" '^7$' "$(find "$WORK/m2/data/backups" -name '*.backup' | wc -l)"
troupe m2 down --run-dir "$WORK/m2/run" > /dev/null
printf 'cluster 5\nkept 77\nbackup 9\nnew-machine 1\nserved 1\n' > "$WORK/m2/data/unfinished"; rm "$WORK/m2/data/last-start.yaml"
check_text "a start without the file of the last one names the node, and no restore that has served" 'Add --node m1$' "$(t2 up -d)"
check "with that name it starts" t2 up -d --node m1
troupe m2 down --run-dir "$WORK/m2/run" > /dev/null; troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
