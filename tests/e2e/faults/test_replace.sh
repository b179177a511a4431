#!/usr/bin/env bash
# One line of `join` replaces any machine: a lost or damaged one, those after a recovery, and those after a restore.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
lab_new
declare -A HOST_OF
NEXT=11
machine() { host_add "$1" $((NEXT++)); images || exit 1; lab_kubelet "$1"; } # HOST
join_with() { local words; read -ra words <<< "$2"; t "$1" join "${words[@]}" --node-ip "${IP_OF[$1]}" "${@:3}"; } # HOST LINE [OPTION…]
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; } # HOST
line_for() { t "$CTL_HOST" token create --replace "$1" | replace_line "$1"; } # NAME
has_voters() { [ "$(t "$CTL_HOST" member list | grep -cw voter)" = "$1" ]; }
word_of() { ctl exec "$1" -- cat /d/word; } # POD
has_word() { [ "$(word_of "$1")" = "$2" ]; }
keeper() { # NODE [NAME]: a pod without a controller, and its claim
    local name=${2:-on-$1}
    await 30 apply_text "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $name},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
    await 30 apply_text "{apiVersion: v1, kind: Pod, metadata: {name: $name}, spec: {nodeSelector: {kubernetes.io/hostname: $1},
        tolerations: [{operator: Exists}], volumes: [{name: d, persistentVolumeClaim: {claimName: $name}}],
        containers: [{name: c, image: busybox, command: [sleep, '9999'], volumeMounts: [{name: d, mountPath: /d}]}]}}"
    await 60 ctl exec "$name" -- sh -c "echo $1 > /d/word"
}

for h in m1 m2 m3 w1; do machine $h; HOST_OF[$h]=$h; done
CTL_HOST=m1
line=$(cluster m1 init --master-token --workload | join_line)
for h in m2 m3; do check "$h joins" join_with $h "$line" --master --workload; done
check "w1 joins" join_with w1 "$line"
await 60 has_voters 3
for h in m1 m2 m3 w1; do keeper $h; done
ctl label node w1 disk=ssd > /dev/null; ctl taint node w1 team=a:NoSchedule > /dev/null

# ---- without backups ----------------------------------------------------------------------------------------------
check_text "an unknown name gets no token" 'no machine "w9"' "$(t m1 token create --replace w9)"
old=$(line_for w1); line=$(line_for w1)
check_text "the list says what a token is for" 'replaces w1' "$(t m1 token list)"
machine a
check_text "the line is refused while the old machine is connected" 'w1 is connected' "$(join_with a "$line")"
check_text "an earlier token has ended" 'is not the last one' "$(join_with a "$old")"
check_text "it is for no other name" 'is not the last one for the worker m2' "$(join_with a "${line/replace w1/replace m2}")"
check_text "nor for another role" 'is not the last one for the master w1' "$(join_with a "$line" --master)"
check_text "and lets no further machine in" 'token is for' "$(join_with a "${line% --replace*}")"
check_text "nor on a machine with the data of another" 'this machine is m3, and the line is for w1' "$(join_with m3 "$line")"
check_text "a wrong time is refused before anything else" 'before: want a time' "$(join_with a "$line" --before yesterday)"
check_text "so is a wrong name of a backup" 'backup: want a name' "$(join_with a "$line" --backup latest)"
check_text "a master's own line names another master" "^(${IP_OF[m2]}|${IP_OF[m3]}):6443 " "$(line_for m1)"
echo 'volumeTrashPeriod: 2000h' > "$WORK/w1/config/config.yaml"; down w1; t w1 up -d > /dev/null; rm "$WORK/w1/config/config.yaml"
check_text "it does not go on without a protecting setting" 'config.yaml had the option' "$(join_with w1 "$line")"
echo '{}' > "$WORK/w1/config/config.yaml"; await 30 has_word on-w1 w1
container=$(ctl get pod on-w1 -o 'jsonpath={.status.containerStatuses[0].containerID}')
rm -r "$WORK"/w1/config/{keys,machines,topology.yaml,data-folders}
check "a worker that has lost its configuration is cured while it runs" join_with w1 "$line"
check "its container goes on" until_true 30 has_word on-w1 w1
check_text "without a restart" "^$container$" "$(ctl get pod on-w1 -o 'jsonpath={.status.containerStatuses[0].containerID}')"

# ---- one machine is lost ------------------------------------------------------------------------------------------
mkdir "$WORK/nas"
t m1 backup --set-up "$WORK/nas" > "$WORK/backup.env"
check "a backup" t m1 backup; FIRST=$(last_name)
down w1
check "status names the cure" until_true 90 eval 't m1 status | grep "token create --replace w1"'
said=$(join_with a "$(line_for w1)"); HOST_OF[w1]=a
check_text "an empty machine fetches the volume, and prints its age" 'default/on-w1: restored on w1, as of 20.* old' "$said"
check "and no other" prints_no_line on-m echo "$said"
check "the pod has its data" until_true 60 has_word on-w1 w1
check_text "the Node keeps its labels and taints" '^ssd team$' "$(ctl get node w1 -o 'jsonpath={.metadata.labels.disk} {.spec.taints[?(@.value=="a")].key}')"
down a
check_text "the old key is revoked" 'no API server has accepted it' "$(t w1 up -d)"
end_host w1; t a up -d > /dev/null

end_host m1; CTL_HOST=m2; machine b
await 60 line_for m1; line=$(line_for m1)
check_text "the line of a master has its role" '--master --workload --replace m1' "$line"
check_text "the first master is replaced" 'default/on-m1: restored on m1' "$(join_with b "$line")"; HOST_OF[m1]=b
check "it votes again" has_voters 3
check "and serves the pod's data" until_true 60 eval 'CTL_HOST=b has_word on-m1 m1'

line=$(CTL_HOST=m3 line_for m3); down m3; rm -r "$WORK"/m3/data/{store,pki}
check "a master that has lost its store and its keys is cured by its own line" join_with m3 "$line"
check "it votes again" has_voters 3
line=$(line_for m3); down m3; rm "$WORK/m3/data/pki/"{keyring,ca.crt}
check_text "a start without keys names that cure" 'ca.crt is missing.*token create --replace' "$(t m3 up -d)"
for file in topology store disk; do head -c 100 /dev/zero > "$WORK/m3/config/$file.yaml"; done
check "it also writes the damaged files of an earlier join anew" join_with m3 "$line"
check "and has the set-up of backups" until_true 30 eval 't m3 backup --list | grep good'

keeper w1 late; folder=$WORK/a/data/volumes/$(ctl get pvc late -o 'jsonpath={.spec.volumeName}')
ctl delete pod late --grace-period=1 > /dev/null; down a; rm -r "$folder"
said=$(join_with a "$(line_for w1)" --backup "$FIRST" | tr '\n' ' ')
check_text "a claim that is newer than the backup gets its ways out" 'late: FAILED.*restore --volumes.*newest copies.*start empty' "$said"
check "and the advice does not repeat that backup" prints_no_line "[-]-backup $FIRST" echo "$said"
check "status has the line for an empty start" until_true 120 eval 't m2 status | grep "accept loss $folder"'
ctl delete pvc late > /dev/null

line=$(line_for m3); down b
check_text "a master that the majority needs is refused" 'must serve without this machine' "$(join_with m3 "$line")"
check "and runs on with its store" until_true 60 ctl_on m3 create configmap still-there
t b up -d > /dev/null

machine v; check "a witness joins" join_with v "$(t m2 token create --master | join_line)" --witness
await 60 eval 't m2 member list | grep -w witness'; end_host v; machine v2
await 60 eval 't m2 status | grep "v does not answer"'
check_text "it is replaced, too" 'v has everything and votes' "$(join_with v2 "$(line_for v)")"
ctl delete machine v > /dev/null; end_host v2

# ---- the majority is lost -----------------------------------------------------------------------------------------
down b; down m3; await 60 eval 't m2 status | grep "no leader"'
said=$(t m2 recover --yes)
machine c; HOST_OF[m3]=c
truncate -s 200 "$WORK/${HOST_OF[m1]}/config/keys/m1.cert_secret" # a damaged key needs no other command
for name in m1 m3; do check "after a recovery, $name returns by its line" join_with "${HOST_OF[$name]}" "$(replace_line $name <<< "$said")"; done
t m3 up -d > /dev/null
check "the former m3 stops when it returns" until_true 60 eval '{ t m3 status || true; } | grep "its cluster was replaced"'
end_host m3
check "three masters vote" until_true 60 has_voters 3
check "all pods have their data" until_true 60 eval 'has_word on-m1 m1 && has_word on-m3 m3 && has_word on-w1 w1'
check "status is green" until_true 60 t m2 status

# ---- all is lost --------------------------------------------------------------------------------------------------
ctl exec on-w1 -- sh -c 'echo later > /d/word'
check "a later backup" t m2 backup
for name in m1 m2 m3 w1; do end_host "${HOST_OF[$name]}"; machine "n$name"; done
install -m 600 "$WORK/backup.env" "$WORK/nm1/config/backup.env"; CTL_HOST=nm1
t nm1 restore --backup "$FIRST" --node-ip "${IP_OF[nm1]}" --yes > "$WORK/restore.out" & JOBS+=($!)
await 120 grep 'Waiting for node' "$WORK/restore.out"
check "a line that names no backup lets the restore choose" join_with nw1 "$(line_for w1)"
for name in m2 m3; do check "$name is back by its line" join_with "n$name" "$(replace_line $name < "$WORK/restore.out")"; done
wait "${JOBS[-1]}"; check "the restore ends" test $? = 0
check "three masters vote" until_true 60 has_voters 3
for name in m1 m2 m3 w1; do check "the volume of $name is that of the chosen backup" until_true 60 has_word "on-$name" $name; done
