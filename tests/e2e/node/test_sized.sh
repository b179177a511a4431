#!/usr/bin/env bash
# Volumes of the class local-sized, and `troupe node stop`, on a worker that has joined. tests/vm/test_node.sh has
# what needs another kernel or systemd: growth, and a real shutdown.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
mkdir "$WORK/out"
VOLUMES=$WORK/w1/data/volumes
claim() { ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {storageClassName: local-sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: $2}}}}"; }
pod() { # NAME SPEC VOLUME CONTAINER SCRIPT
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {$2 volumes: [{name: v, $3}],
        containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /v}], $4 command: [sh, -c, \"$5\"]}]}}"
}
FOREVER='trap exit TERM; sleep 3600 & wait'
user_of() { pod "$1" 'securityContext: {runAsUser: 7, fsGroup: 7},' "persistentVolumeClaim: {claimName: $2}" '' "$FOREVER"; }
is_ready() { ctl wait --for=condition=Ready --timeout=60s "${@/#/pod/}"; }
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E -- "$2"; }
ask_for() { ctl patch pvc data -p "{\"spec\": {\"resources\": {\"requests\": {\"storage\": \"$1\"}}}}"; }
loops() { losetup -a | grep -c "$WORK/.*/volumes/"; }

OUT="hostPath: {path: $WORK/out}"
hook='lifecycle: {preStop: {exec: {command: [sh, -c, "echo hook >> /v/order"]}}},'
pod slow '' "$OUT" "$hook" "trap 'sleep 2; echo slow >> /v/order; exit' TERM; sleep 3600 & wait"
pod stubborn 'terminationGracePeriodSeconds: 3,' "$OUT" '' 'sleep 3600 & wait'
pod critical 'priorityClassName: system-node-critical,' "$OUT" '' "trap 'echo critical >> /v/order; exit' TERM; sleep 3600 & wait"

# ---- the size is enforced
claim data 32Mi; user_of one data; user_of two data
claim huge 900Ti; user_of greedy huge
check "two pods mount one volume" is_ready one two
image=$VOLUMES/$(ctl get pvc data -o 'jsonpath={.spec.volumeName}')/disk.img
check_text "it is empty" '^\.:\.\.$' "$(ctl exec one -- ls -a /v | paste -sd :)"
check_text "all its blocks are allocated" '^32$' "$(($(stat -c %b "$image") / 2048))"
ctl exec one -- sh -c 'echo kept | dd of=/v/word conv=fsync 2> /dev/null' # a power cut follows
check_text "a write ends at its size" 'No space left' "$(ctl exec one -- dd if=/dev/zero of=/v/large bs=1M count=40 2>&1)"
check_text "the other pod sees the files" '^kept 2[0-9]\.[0-9]M' "$(ctl exec two -- sh -c 'cat /v/word; du -h /v/large; rm /v/large' | xargs)"
check "a volume that the disk cannot hold is refused" until_true 60 has_event greedy 'FailedMount.*needs 943718400 MiB more, and the node has'
ask_for 900Ti > /dev/null
check "so is such growth" until_true 60 has_event data 'VolumeResizeFailed.*MiB more, and the node has'
check_text "and the claim keeps its size" '^32Mi$' "$(ctl get pvc data -o 'jsonpath={.status.capacity.storage}')"
check "the request can be lowered again" ask_for 40Mi
ctl delete pod greedy two > /dev/null; ctl delete pvc huge > /dev/null

# ---- troupe node stop
await 60 is_ready slow stubborn critical
check_text "node stop says if no node runs" 'no node runs' "$(troupe m1 node stop --run-dir "$WORK/none" 2>&1)"
check_empty "outside of a shutdown the unit's command does nothing" troupe w1 node stop --only-at-shutdown --run-dir "$WORK/w1/run"
check "node stop returns" troupe w1 node stop --run-dir "$WORK/w1/run"
check_text "hooks run first, and critical pods end last" '^hook slow critical$' "$(xargs < "$WORK/out/order")"
check "no container is left" prints_no_line Running troupe w1 node ps --run-dir "$WORK/w1/run"
says_why() { ctl get node w1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}' | grep -x 'node is shutting down'; }
check "the node says why it is not Ready" until_true 60 says_why

# ---- after a reboot
power_cut w1
host_power_on w1 # not inside `check`, whose subshell would lose the host's process id
start_w1() {
    rm -rf "${WORK:?}"/w1/run/*
    troupe w1 up -d --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config"
}
check "the worker starts again" start_w1
has_word() { ctl exec "$1" -- cat /v/word | grep -x kept; }
check "its pod runs, with the data" until_true 60 has_word one
check "the pods that were stopped run again" is_ready slow stubborn critical
check_text "there is one loop device" '^1$' "$(loops)"

# ---- an error of the file system
loop=$(losetup -nO NAME -j "$image")
on w1 fstrim "${image%/*}/mount"
echo test > "/sys/fs/ext4/${loop#/dev/}/trigger_fs_error"
touch "$WORK/w1/run/volumes/changed" # instead of waiting for the next poll
check "the claim gets an event" until_true 60 has_event data VolumeDamaged
ctl delete pod one > /dev/null; user_of one data
await 60 has_word one
check "the next pod can write" ctl exec one -- sh -c 'echo more > /v/other && sync'
check_text "the file system was checked" '^Filesystem state: +clean$' "$(dumpe2fs -h "$image" 2>&1)"
check "and has its space again" test "$(($(stat -c %b "$image") * 512))" -ge "$(stat -c %s "$image")"

# ---- a lost file, and deletion
ctl delete pod one > /dev/null
mv "$image" "$image.away"; user_of three data
check "a missing file is not replaced by an empty one" until_true 60 has_event three 'FailedMount.*disk.img is missing'
mv "$image.away" "$image"
check "the pod starts when the file is back" until_true 60 has_word three
ctl delete pod three > /dev/null
rm "$image"; touch "$image"; user_of four data
check "nor is an empty file formatted" until_true 60 has_event four 'FailedMount.*disk.img is missing or empty'
status_says() { touch "$WORK/w1/run/volumes/changed"; cluster m1 status | grep -E -- "$1"; }
check "the master names it" until_true 60 status_says 'disk.img of claim default/data is missing or empty'
read -ra advice < <(status_says 'disk.img of claim default/data' | accept_words); troupe w1 "${advice[@]}" --data "$WORK/w1/data"
check "the advised command gives a new volume" is_ready four
check "and holds only once" test ! -e "${image%/*}/start-empty"
check_empty "which is mounted in place of the old one" ctl exec four -- ls /v
mv "$image" "$image.away"
check_text "a file that a pod still uses is not given up" 'a pod still has' "$(troupe w1 accept loss "$image" --data "$WORK/w1/data" 2>&1)"
mv "$image.away" "$image"; touch "${image%/*}/start-empty" "$WORK/w1/run/volumes/changed"
check "a consent ends when the file is back" until_true 60 test ! -e "${image%/*}/start-empty"
cp "$image" "$image.copy"; mv "$image.copy" "$image"
check "a file that is replaced under a pod is named" until_true 60 status_says 'disk.img was replaced while it was mounted'
ctl delete pod four > /dev/null; user_of four data
await 60 is_ready four
check "until the pod has started anew" until_true 60 prints_no_line 'was replaced' status_says .
on w1 sh -c "cd ${image%/*}/mount; mv data old; mkdir data"
check "so is a folder in it" until_true 60 status_says 'mount/data was replaced'
ctl delete pod four > /dev/null; on w1 rmdir "${image%/*}/mount/data"; user_of five data
check "a missing folder in it is not made anew" until_true 60 has_event five 'FailedMount.*mount/data is missing'
check "and the master names it" until_true 60 status_says 'mount/data of claim default/data is missing'
on w1 mv "${image%/*}/mount/old" "${image%/*}/mount/lost+found/#12"
check "files that a repair has moved away are named" until_true 60 has_event five 'FailedMount.*lost\+found'
check "also by the master" until_true 60 status_says 'files of claim default/data in lost\+found'
check_text "and are not given up" 'lost\+found' "$(troupe w1 accept loss "${image%/*}/mount/data" --data "$WORK/w1/data" 2>&1)"
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: nas}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}'
user_of six nas; await 60 is_ready six; ctl delete pod six > /dev/null
nas=$VOLUMES/$(ctl get pvc nas -o 'jsonpath={.spec.volumeName}')
start_hang w1 "$nas"; touch "$WORK/w1/run/volumes/changed"
ctl delete pod five > /dev/null; ctl delete pvc data > /dev/null
check "a volume that hangs does not hold up the deletion of another" until_true 60 test ! -e "$image"
end_hang "$nas"; await 60 prints_no_line "$nas" on w1 cat /proc/mounts; ctl delete pvc nas > /dev/null
is_gone() { prints_nothing ls "$VOLUMES" && prints_nothing ctl get pv -o name && [ "$(loops)" = 0 ]; }
check "deleting the claim removes the folder and the loop device" until_true 60 is_gone

# ---- local volumes on devices: a blank one, and one whose superblock is lost
local_volume() { # NAME PATH
    ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, storageClassName: $1, local: {path: $2},
  mountOptions: [noatime, errors=remount-ro], nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {storageClassName: $1, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
Y
}
# shellcheck disable=SC2034 # the descriptor keeps the device until this script ends
on_device() { # NAME
    local device
    device=$(losetup -f --show "$WORK/$1.img") && exec {held}< "$device" && losetup -d "$device"
    local_volume "$1" "$device"
}
truncate -s 32M "$WORK"/{blank,used}.img
printf data | dd of="$WORK/used.img" bs=1M seek=30 conv=notrunc 2> /dev/null
before=$(sha256sum < "$WORK/used.img")
on_device blank; user_of left blank; user_of right blank
on_device used; user_of careful used
check "a blank device is formatted, and two pods mount it" is_ready left right
check "the fsGroup may write" ctl exec left -- sh -c 'echo kept > /v/word'
check_text "it has the volume's options" ' /v ext4 rw,noatime' "$(ctl exec right -- cat /proc/mounts)"
check "a device with unknown data is refused" until_true 60 has_event careful 'FailedMount.*only a blank device is formatted'
check_text "and not changed" "^$before$" "$(sha256sum < "$WORK/used.img")"
ctl delete pod left right careful > /dev/null
is_unmounted() { local all; all=$(on w1 cat /proc/mounts) && [[ $all != *local-volume* ]]; }
check "the device is unmounted after its pods" until_true 60 is_unmounted
user_of later blank
check "and keeps its data" until_true 60 has_word later
device=$(ctl get pv blank -o 'jsonpath={.spec.local.path}')
echo test > "/sys/fs/ext4/${device#/dev/}/trigger_fs_error"
check "the master names a device that has met an error" until_true 60 status_says "claim default/blank: the disk of $device has met an error"
ctl delete pod later > /dev/null
check_text "a node without drivers has a CSINode" '^csinode.*/w1$' "$(ctl get csinode w1 -o name)"
await 60 is_unmounted
blkdiscard -fz "$device" 2> /dev/null; user_of last blank
check "a device that has become blank is not formatted again" until_true 60 has_event last 'FailedMount.*was used before'
ctl delete pod last > /dev/null

# ---- disks that are mounted while Troupe runs
mkdir "$WORK/w1/disk"; on w1 mount -t tmpfs disk "$WORK/w1/disk"; on w1 mount -t tmpfs volumes "$VOLUMES"
check "one for volumes is recorded" until_true 60 grep -q "^disk .*/volumes$(printf '\t')" "$WORK/w1/data/in-use"
local_volume folder "$WORK/w1/disk"; user_of before folder
await 60 is_ready before
on w1 umount -l "$WORK/w1/disk"
check "the master names the missing disk of a local volume" until_true 60 status_says 'claim default/folder: .*/disk, which is not mounted'
on w1 umount -l "$VOLUMES"; user_of after folder
ctl exec before -- kill 1
check "a container is not restarted without the disk of its volume" until_true 60 has_event before 'Failed.*/disk, which is not mounted'
check "a local volume does not start without its disk" until_true 60 has_event after 'FailedMount.*/disk, which is not mounted'
check "and the master names the missing disk for volumes" until_true 60 status_says 'on node w1: .*/volumes, which is not mounted'
ctl delete pod before after > /dev/null
ctl delete pvc,pv folder > /dev/null; local_volume folder "$WORK/w1/disk"; user_of again folder
check "a later volume with the same path needs the disk, too" until_true 60 has_event again 'FailedMount.*/disk, which is not mounted'
ctl delete pod again > /dev/null

# ---- ext4 stops writing to the disk for volumes
truncate -s 32M "$WORK/volumes.img"; mkfs.ext4 -q "$WORK/volumes.img"
on w1 mount -o loop,errors=remount-ro "$WORK/volumes.img" "$VOLUMES"
loop=$(losetup -nO NAME -j "$WORK/volumes.img")
echo test > "/sys/fs/ext4/${loop#/dev/}/trigger_fs_error"
check "the master names a disk for volumes that has met an error" until_true 60 status_says 'on node w1: .*/volumes is read-only'
