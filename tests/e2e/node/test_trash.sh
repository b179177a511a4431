#!/usr/bin/env bash
# The data of volumes survive a deletion and a restore of the cluster: the trash, `troupe volume`, and folders without
# a claim. The volumes of w1 are on a small disk of their own.
. "$(dirname "$0")/../lab.sh"
lab_cluster 2
VOLUMES=$WORK/w1/data/volumes
folders() { echo --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config"; }
# shellcheck disable=SC2046
verb() { local h=$1; shift; troupe "$h" "$@" $(folders "$h") 2>&1; }
restart_w1() { troupe w1 down --run-dir "$WORK/w1/run" && "$@" && verb w1 up -d; } # COMMAND…: runs while it is down
claim() { ctl create -n "$1" -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $2}, spec: {storageClassName: ${3:-local-path}, accessModes: [ReadWriteOnce], resources: {requests: {storage: ${4:-16Mi}}}}}"; } # NAMESPACE NAME [CLASS [SIZE]]
pod() { # NAMESPACE CLAIM [NODE]: without NODE it prefers w2
    local place='affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w2]}]}}]}}'
    [ -z "${3:-}" ] || place="nodeSelector: {kubernetes.io/hostname: $3}"
    ctl create -n "$1" -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $2}, spec: {$place, terminationGracePeriodSeconds: 1, volumes: [{name: v, persistentVolumeClaim: {claimName: $2}}],
        containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /v}], command: [sh, -c, 'trap exit TERM; sleep 3600 & wait']}]}}"
}
in_pod() { await 60 ctl exec -n "$1" "$2" -- true && ctl exec -n "$1" "$2" -- sh -c "$3"; } # NAMESPACE NAME SCRIPT
app() { claim "$1" "$2" "${4:-}" "${5:-}"; pod "$1" "$2" w1; in_pod "$1" "$2" "echo $3 > /v/word"; } # NAMESPACE NAME WORD [CLASS [SIZE]]
content() { in_pod "$1" "$2" 'echo "[$(ls -A /v)]" $(cat /v/word 2> /dev/null)'; }
volume_of() { ctl get pvc -n "$1" "$2" -o 'jsonpath={.spec.volumeName}'; }
remove() { local v; v=$(volume_of "$1" "$2"); ctl delete -n "$1" "pod/$2" "pvc/$2" > /dev/null; await 60 prints_no_line "$v" ctl get pv; }
lists() { verb w1 volume list | grep -E -- "$1"; }
status_has() { verb m1 status | grep -E -- "$1"; }
has_event() { ctl get events -A | grep -E -- "$1"; }
local_volume() { # NAME PATH: on w1, with the class NAME
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1}, spec: {storageClassName: $1, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
        local: {path: $2}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]}]}}}}"
}
new_namespace() { ctl create namespace "$1" > /dev/null; await 60 ctl get serviceaccount default -n "$1"; }

mkdir "$VOLUMES"; truncate -s 200M "$WORK/disk"; mkfs.ext4 -q -m0 "$WORK/disk"
check "w1 starts with a disk for its volumes" restart_w1 on w1 mount -o loop "$WORK/disk" "$VOLUMES"

# ---- the trash, and the way back
app default db first; first=$(volume_of default db)
check_text "a pod sees only its data" '^\[word\] first$' "$(content default db)"
check "the list names the claim" lists "^$first +default/db +local-path +bound"
check "a folder of an earlier release" restart_w1 on w1 rm -r "$VOLUMES/.claims"
check "gets its record" until_true 60 lists "^$first +default/db +local-path +bound"
remove default db
check "deleted data are in the trash" lists "^trash/$first +default/db +local-path +in the trash"
claim default db; pod default db w1
check_text "a claim that was deleted on purpose starts empty" '^\[\]$' "$(content default db)"
in_pod default db 'echo second > /v/word'; second=$(volume_of default db)
check_text "restore refuses while a pod uses the claim" 'stop the pods of claim default/db' "$(verb w1 volume restore "trash/$first")"
check_text "and refuses the volume of a claim" 'is the present volume' "$(verb w1 volume restore "$second" default/other)"
check_text "and a name that is not in the list" 'this node has no' "$(verb w1 volume restore trash/..)"
ctl delete pod db > /dev/null
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: crash}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: db}}],
    containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /v}], command: ['false']}]}}"
await 60 ctl wait pod/crash '--for=jsonpath={.status.containerStatuses[0].state.waiting.reason}=CrashLoopBackOff'
check_text "and while a pod waits for its next restart" 'pod default/crash uses' "$(verb w1 volume restore "trash/$first")"
ctl delete pod crash > /dev/null
on w1 sh -c 'mv "$0/$1" "$0/.elsewhere" && ln -s .elsewhere "$0/$1"' "$VOLUMES" "$second"
pod default db; in_pod default db true
check_text "and while a pod uses a folder behind a link" 'pod default/db uses' "$(verb w1 volume restore "trash/$first")"
ctl delete pod db > /dev/null
on w1 sh -c 'rm "$0/$1" && mv "$0/.elsewhere" "$0/$1"' "$VOLUMES" "$second"
check_text "without the pod it succeeds" "former data are in trash/$second.*also if the volume has the policy Retain" "$(verb w1 volume restore "trash/$first" | xargs)"
pod default db
check_text "the claim has its first data" 'first$' "$(content default db)"
check_text "data can wait for a claim" 'wait for claim default/copy' "$(verb w1 volume restore "trash/$second" default/copy)"
await 60 status_has 'restored-default-copy'
claim default copy; pod default copy
check_text "its pod goes to their node" 'second$' "$(content default copy)"

# ---- sized volumes
app default large kept local-sized 100Mi; large=$(volume_of default large)
remove default large
claim default huge local-sized 900Ti; pod default huge w1
await 60 has_event 'huge.*MiB more'
check "a volume that cannot fit takes nothing from the trash" verb w1 volume restore "trash/$large"
remove default huge
await 60 status_has 'restored-default-large'
claim default large local-sized 100Mi; pod default large
check_text "a sized volume comes back" 'kept$' "$(content default large)"
large=$(volume_of default large); remove default large
app default next new local-sized 100Mi
check_text "a new one gets the room of the trash" 'new$' "$(content default next)"
check "which has given up the data" prints_no_line "$large" verb w1 volume list
remove default next

app default small little local-sized 16Mi; small=$(volume_of default small); remove default small
app default roomy spare local-sized 48Mi; await 60 ctl wait --for=condition=Ready pod/roomy; ctl delete pod roomy > /dev/null
check "a smaller volume is restored in the place of a larger one" verb w1 volume restore "trash/$small" default/roomy
pod default roomy
# The file system itself grows only with CAP_SYS_RESOURCE, which a test machine may lack.
has_grown() { on w1 stat -c %s "$VOLUMES/$(volume_of default roomy)/disk.img" | grep -x $((48 << 20)) && content default roomy | grep little; }
check "and its file grows to the size of its claim" until_true 60 has_grown
remove default roomy

truncate -s 200M "$WORK/btrfs"; mkfs.btrfs -q "$WORK/btrfs" > /dev/null
mkdir "$WORK/w2/data/volumes"; on w2 mount -o loop "$WORK/btrfs" "$WORK/w2/data/volumes"
claim default fixed local-sized; pod default fixed w2; in_pod default fixed true
check_text "on btrfs the file is written in place" '^-*C-* ' "$(on w2 lsattr "$WORK/w2/data/volumes/$(volume_of default fixed)/disk.img")"

# ---- a restore of the cluster
check "a backup" verb m1 backup "$WORK/backup"
new_namespace tenant
app default ledger precious; app default moved old; app tenant ledger secret
ledger=$(volume_of default ledger) secret=$(volume_of tenant ledger) moved=$(volume_of default moved)
remove default copy
check "is restored" verb m1 restore "$WORK/backup" --yes
check "status names the folders without a claim" until_true 90 status_has "node w1: .*$ledger \(claim default/ledger\)"
check_text "a claim that the restore brings back has its data" 'second$' "$(content default copy)"
claim default ledger; pod default ledger
check_text "so has a claim that is made again" 'precious$' "$(content default ledger)"
new_namespace tenant; claim tenant ledger; pod tenant ledger w1
check_text "a new namespace with an old name gets no data" '^\[\]$' "$(content tenant ledger)"
check "they stay" until_true 60 lists "^$secret +tenant/ledger +local-path +without a claim"
check_text "nor by a restore that does not name it" 'is of an earlier namespace tenant' "$(verb w1 volume restore "$secret")"
new_namespace brief; app brief db hidden; hidden=$(volume_of brief db); remove brief db
verb w1 volume restore "trash/$hidden" > /dev/null; ctl delete namespace brief > /dev/null
new_namespace brief; claim brief db; pod brief db w1
check_text "nor data that waited in the earlier one" '^\[\]$' "$(content brief db)"
new_namespace named
check_text "a worker asks for the UID of a namespace that it does not know" 'Add --namespace-uid' "$(verb w1 volume restore restored-brief-db named/db)"
check "and takes it" verb w1 volume restore restored-brief-db named/db --namespace-uid "$(ctl get namespace named -o 'jsonpath={.metadata.uid}')"
ctl delete namespace named > /dev/null; new_namespace named; claim named db; pod named db w1
check_text "a later namespace with the typed name gets no data" '^\[\]$' "$(content named db)"
mkdir -p "$WORK/m1/data/volumes/found"
check "a master reads the UID from the API" verb m1 volume restore found named/other
check "and records it" grep "$(ctl get namespace named -o 'jsonpath={.metadata.uid}')" "$WORK/m1/data/volumes/.claims/restored-named-other"
claim default moved; pod default moved w2
check "data do not wait for a claim that goes on elsewhere" until_true 60 lists "^$moved .*without a claim"

claim default again; pod default again w1; in_pod default again 'echo twice > /v/word'; again=$(volume_of default again)
check "the backup is restored once more" verb m1 restore "$WORK/backup" --yes
await 90 lists "^$again .*waits for its claim"
claim default again; pod default again w1
check_text "and a claim gets its data back once more" 'twice$' "$(content default again)"
new_namespace tenant; app tenant ledger new

local_volume nowhere "$WORK/nowhere"; claim default nowhere nowhere; pod default nowhere w1 # for the last check

# ---- a file system that cannot be repaired
app default broken word local-sized; broken=$VOLUMES/$(volume_of default broken)
ctl delete pod broken > /dev/null
unmount_all() { on w1 sh -c "for p in /proc/[0-9]*; do nsenter -m -t \${p#/proc/} umount $broken/mount; done 2> /dev/null"; prints_nothing on w1 losetup -j "$broken/disk.img"; }
await 60 unmount_all
on w1 dd if=/dev/zero of="$broken/disk.img" bs=4k count=1 conv=notrunc status=none; pod default broken w1
check "status names it" until_true 90 status_has 'claim default/broken could not be repaired'
remove default broken

# ---- claims that are deleted by force while their pods run
for class in local-path local-sized; do
    app default forced early $class; volume=$(volume_of default forced)
    ctl delete pvc forced --wait=false > /dev/null; ctl patch pvc forced -p '{"metadata":{"finalizers":null}}' > /dev/null
    check "status names $class data in the trash that a pod uses" until_true 60 status_has "still uses.*default/forced.*volume restore trash/$volume"
    in_pod default forced 'sleep 2; echo late > /v/word'
    check "their time does not run" lists "^trash/$volume .* for 0s"
    ctl delete pod forced > /dev/null
    check "until the pod has ended" until_true 60 lists "^trash/$volume .* for [1-9]"
    check "the advice gives them back" verb w1 volume restore "trash/$volume"
    claim default forced $class; pod default forced
    check_text "with the last write" '^\[word\] late$' "$(content default forced)"
    remove default forced
done

# ---- a disk for one volume, and the end of the period
own=$(volume_of tenant ledger)
on w1 sh -c 'mount -t tmpfs tmpfs "$0" && touch "$0/word"' "$VOLUMES/$own"
remove tenant ledger
check "a deleted volume on a disk of its own stays" lists "^$own .*retained"
remove default db
await 60 lists '^trash/'
check "the period is shortened" restart_w1 sed -i '$a volumeTrashPeriod: 1s' "$WORK/w1/config/kubelet.yaml"
is_emptied() { [ "$(on w1 ls -A "$VOLUMES/.trash")" = .claims ]; }
check "the trash is emptied after it" until_true 60 is_emptied
check "all else stays" on w1 test -e "$VOLUMES/$own/word" -a -e "$VOLUMES/$secret/word"

# ---- data that go away below the first pod of a claim
end_container() { verb w1 node rm "$(verb w1 node ps | awk -v pod="default/$1" '$NF == pod {print $1}')" > /dev/null; }
app default plain one; app default sized two local-sized 16Mi
folder=$VOLUMES/$(volume_of default plain) image=$VOLUMES/$(volume_of default sized)/disk.img
on w1 mv "$image" "$VOLUMES/.away.img"
check "status names a missing file of a sized volume" until_true 120 status_has 'disk.img of claim default/sized is missing'
on w1 mv "$folder" "$VOLUMES/.away"
end_container plain; end_container sized
check "a container that restarts waits for its folder" until_true 60 has_event "pod/plain .*folder .* is missing"
check "or for its file" until_true 60 has_event "pod/sized .*disk.img is missing"
on w1 mv "$VOLUMES/.away.img" "$image"
check "status names the missing folder" until_true 120 status_has 'of claim default/plain is missing'
check_text "another node does not accept that loss" 'nothing was changed: .*no record' \
    "$(troupe m1 accept loss "$WORK/m1/data/volumes/${folder##*/}" --data "$WORK/m1/data" 2>&1)"
check "and makes no folder" test ! -e "$WORK/m1/data/volumes/${folder##*/}"
check "its node does, also without the volume's record" eval "on w1 rm $VOLUMES/.claims/${folder##*/} && troupe w1 accept loss $folder --data $WORK/w1/data"
on w1 mv -T "$VOLUMES/.away" "$folder"; end_container plain
check_text "and then has its data" '^\[word\] one \[word\] two$' "$(content default plain) $(content default sized)"

# ---- a PersistentVolume that is deleted by force
volume=$(volume_of default plain)
ctl delete pv "$volume" --wait=false > /dev/null; ctl patch pv "$volume" -p '{"metadata":{"finalizers":null}}' > /dev/null
check "status names the claim that is Lost" until_true 60 status_has "Claim default/plain is Lost.*troupe volume restore $volume"
ctl delete pod/plain pvc/plain > /dev/null
check "its command gives the folder back" until_true 120 verb w1 volume restore "$volume"
claim default plain; pod default plain
check_text "the new claim has the data" '^\[word\] one$' "$(content default plain)"

# ---- a local volume on the folder of a built-in one
app default owner shared; shared=$(real_data w1)/volumes/$(volume_of default owner)
local_volume alias "${shared%/*}//${shared##*/}/"
claim default alias alias; pod default alias w1; in_pod default alias true; remove default owner
check "the folder outlasts its first claim" lists "^${shared##*/} .*retained"
ctl delete pod alias > /dev/null; on w1 mv "$shared" "$VOLUMES/.trash"
check "status names a claim whose folder has gone to the trash" until_true 120 status_has 'default/alias is in the trash'
wait_s 5
check "the folder outlasts the period" on w1 test -e "$VOLUMES/.trash/${shared##*/}/word"
check "its command runs" on w1 sh -c "$(status_has 'default/alias is in the trash' | grep -oE 'mv [^ ]+ [^ ]*pvc-[0-9a-f-]+')"
check "then status has no word of that folder" until_true 120 prints_no_line "${shared##*/}" verb m1 status
pod default alias w1
check_text "and the pod has its data" 'shared$' "$(content default alias)"

# ---- a volume with a disk of its own, which is not mounted
folder=$VOLUMES/$(volume_of default plain)
ctl delete pod plain > /dev/null; on w1 mount -t tmpfs own "$folder"
pod default plain; in_pod default plain 'echo own > /v/word'
ctl delete pod plain > /dev/null; await 60 on w1 umount "$folder"
check "status names the missing disk" until_true 120 status_has "$folder.*not mounted"

check "status names a pod that waits for a local volume" until_true 180 status_has 'Pod default/nowhere has a claim or a hostPath, and does not start on w1'
