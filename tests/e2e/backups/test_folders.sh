#!/usr/bin/env bash
# A folder of a node and the claim of a driver join the backups, and come back. A script stands in for mount.nfs.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
mkdir -p "$WORK/nas" "$WORK/export/files" "$WORK/srv/photos/disk"
# shellcheck disable=SC2016
printf '#!/bin/sh\nexec mount --bind "%s/export${1#*:}" "$2"\n' "$WORK" > "$WORK/quick/mount.nfs"; chmod +x "$WORK/quick/mount.nfs"
lab_cluster 1
PHOTOS=$WORK/srv/photos
workload() { # NAME VOLUME [COMMAND]
    apply_text "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {selector: {matchLabels: {app: $1}}, template: {metadata: {labels: {app: $1}},
        spec: {terminationGracePeriodSeconds: 0, volumes: [{name: d, $2}],
        containers: [{name: c, image: busybox, command: [sh, -c, '${3:-sleep 3600}'], volumeMounts: [{name: d, mountPath: /d}]}]}}}}" > /dev/null
}
stop() { ctl scale deployment "$1" --replicas=0 > /dev/null; await 60 prints_nothing ctl get pods -l "app=$1" -o name; }
has() { [ "$(on w1 cat "$1")" = "$2" ]; } # FILE TEXT
backup() { next_second; t m1 backup | tr '\n' ' '; }
workload site "hostPath: {path: $PHOTOS}" 'while :; do date > /d/clock; sleep 0.2; done'
apply_text "{apiVersion: v1, kind: PersistentVolume, metadata: {name: share}, spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteMany], nfs: {server: nas.test, path: /files}}}" > /dev/null
apply_text "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: share}, spec: {storageClassName: '', accessModes: [ReadWriteMany], resources: {requests: {storage: 1Mi}}}}" > /dev/null
workload wiki 'persistentVolumeClaim: {claimName: share}'
await 60 ctl exec deployment/site -- sh -c 'echo cat > /d/a.jpg; chown 7:8 /d; chmod 750 /d'
await 60 ctl exec deployment/wiki -- sh -c 'echo page > /d/a.txt'
t m1 backup --set-up "$WORK/nas" > /dev/null

# ---- joining ------------------------------------------------------------------------------------------------------
said=$(t m1 status)
check_text "status names the command for a folder" "add-folder w1:$PHOTOS" "$said"
check_text "and the annotation for a driver's claim" "annotate pvc -n default share troupe.io/backup=true" "$said"
check_text "a missing folder does not join" 'no such folder' "$(t m1 volume add-folder "w1:$WORK/typo")"
check_text "nor one of an unknown node" 'w9.* not found' "$(t m1 volume add-folder "w9:$PHOTOS")"
check_text "nor one with Troupe's data" "overlaps Troupe's own" "$(t m1 volume add-folder "w1:$WORK/w1")"
ln -s srv "$WORK/link"
check_text "nor one behind a link" 'has a link' "$(t m1 volume add-folder "w1:$WORK/link/photos")"
check "the folder joins" t m1 volume add-folder "w1:$PHOTOS/"
VOLUME=$(ctl get pv | awk '/^folder-/ {print $1}')
ctl annotate pvc share troupe.io/backup=true > /dev/null
check "then status names no gap" prints_no_line 'No backup has' t m1 status
on w1 mount -t tmpfs disk "$PHOTOS/disk"; on w1 sh -c "echo dog > $PHOTOS/disk/b.jpg"
said=$(backup)
check_text "the pod that writes to the folder is frozen" "w1:$PHOTOS: copied, frozen for [1-9]" "$said"
check_text "the claim is copied" "default/share: copied" "$said"
check_text "the backup names a mount inside the folder" "WITHOUT the link or mount $PHOTOS/disk" "$said"
check_text "so does the list" "incomplete +w1:$PHOTOS: the link or mount" "$(t m1 backup --list)"
check_text "and status" "add-folder w1:$PHOTOS/disk" "$(t m1 status)"
check "that mount joins, too" t m1 volume add-folder "w1:$PHOTOS/disk"
backup > /dev/null
check_text "then the backup is good" ' good' "$(t m1 backup --list "w1:$PHOTOS" | sed -n 2p)"

# ---- a folder comes back ------------------------------------------------------------------------------------------
echo damaged > "$PHOTOS/a.jpg"; on w1 sh -c "echo damaged > $PHOTOS/disk/b.jpg"
check_text "a restore of missing volumes keeps it" "w1:$PHOTOS: w1 has its folder, which stays" "$(t m1 restore --volumes)"
check_text "it is not replaced under a pod" 'pod default/site.* uses' "$(t m1 restore --only "w1:$PHOTOS" --yes)"
check "it comes back beside itself" t m1 restore --only "w1:$PHOTOS" --as "w1:$WORK/beside/photos" --yes
check "with its files" has "$WORK/beside/photos/a.jpg" cat
stop site
check_text "it is not replaced with a mount inside" 'contains the mount' "$(t m1 restore --only "w1:$PHOTOS" --yes)"
check_text "a mount point is replaced" 'restored on w1.*trash' "$(t m1 restore --only "w1:$PHOTOS/disk" --yes)"
check "and has only its files" test "$(on w1 sh -c "cd $PHOTOS/disk; ls -A; cat b.jpg" | xargs)" = 'b.jpg dog'
check "the trash has the former ones, from another file system" grep -x damaged "$WORK"/w1/data/volumes/.trash/folder-*/b.jpg
on w1 umount "$PHOTOS/disk"
check "the named folder is replaced" t m1 restore --only "w1:$PHOTOS" --yes
check "with its files, its owner and its mode" test "$(cat "$PHOTOS/a.jpg") $(stat -c '%u:%g %a' "$PHOTOS")" = 'cat 7:8 750'
check "its former content is in the trash" has "$WORK/w1/data/volumes/.trash/$VOLUME/a.jpg" damaged
check_text "which the node lists" "trash/$VOLUME +w1:$PHOTOS .*in the trash" "$(t w1 volume list)"
check "no work folder is left" test "$(ls -A "$WORK/srv")" = photos
check_text "a folder whose disk is not mounted is not fetched" 'disk: FAILED' "$(t m1 restore --volumes)"
check "it leaves the backups" t m1 volume remove-folder "w1:$PHOTOS/disk"
rm -r "$PHOTOS"; mkdir "$PHOTOS"; echo anew > "$PHOTOS/a.jpg"
check_text "a folder that is made anew is not copied" 'a later copy is not from this folder' "$(backup)"
rm "$PHOTOS/a.jpg"; mkdir "$PHOTOS/disk"; on w1 mount -t tmpfs disk "$PHOTOS/disk"
check_text "a mount does not count as its data" "FAILED.*contains the mount" "$(t m1 restore --volumes)"
on w1 umount "$PHOTOS/disk"
check_text "nor does an empty folder" "w1:$PHOTOS: restored on w1" "$(t m1 restore --volumes)"
rm -r "$PHOTOS"
check_text "a missing folder is fetched" "w1:$PHOTOS: restored on w1" "$(t m1 restore --volumes)"
check "with its files" has "$PHOTOS/a.jpg" cat

mkdir -p "$WORK/big/raw"; ln -s "$WORK/big/raw" "$PHOTOS/raw"
workload raw "hostPath: {path: $PHOTOS/raw}"
await 60 ctl exec deployment/raw -- true
check_text "a backup names where a link leads a pod's mount" "WITHOUT the link or mount $WORK/big/raw" "$(backup)"
check_text "so does status" "add-folder w1:$WORK/big/raw" "$(t m1 status)"
t m1 volume add-folder "w1:$WORK/big" > /dev/null
check "until a folder with it joins" prints_no_line 'big/raw' t m1 status
stop raw

# ---- a driver's claim comes back ----------------------------------------------------------------------------------
echo damaged > "$WORK/export/files/a.txt"
check_text "the claim is not replaced under its pod" 'pod default/wiki.* uses' "$(t m1 restore --only default/share --yes)"
stop wiki
said=$(backup)
check_text "without a pod the backup names the claim" 'default/share: no running pod has it mounted' "$said"
check_text "and goes on with the restored folder" "w1:$PHOTOS: copied" "$said"
check_text "the claim is restored" 'default/share: restored on w1.*trash' "$(t m1 restore --only default/share --yes)"
check "with only its files" test "$(ls -A "$WORK/export/files") $(cat "$WORK/export/files/a.txt")" = 'a.txt page'
check "its former content is in the trash" has "$WORK/w1/data/volumes/.trash/share/a.txt" damaged
check "the pod of the restore ends" until_true 60 prints_nothing ctl get pods -o name
check "the claim also comes back into a folder" t m1 restore --only default/share --as "w1:$WORK/beside/wiki" --yes
check "with its files" has "$WORK/beside/wiki/a.txt" page

# ---- imported images ----------------------------------------------------------------------------------------------
IMAGES=$WORK/m1/data/images
check "without imported images there is no repository for them" test ! -e "$WORK/nas/volumes/imported-images"
ctl annotate pvc share --overwrite troupe.io/backup=false > /dev/null
mv "$IMAGES/nginx.tar" "$WORK/"; ln -s "$WORK/nginx.tar" "$IMAGES/"; rm "$IMAGES/.nobackup"
await 120 eval 'ctl get node m1 -o yaml | grep "imported-images:.*busybox"'
check_text "a backup names an archive that is only a link" "imported-images: copied.*WITHOUT the link or mount $IMAGES/nginx.tar" "$(backup)"
mv "$IMAGES/busybox.tar" "$WORK/"; echo own > "$IMAGES/pause.tar"
check_text "a missing archive comes back" 'back in .*: 1$' "$(t m1 restore --images)"
check "as it was" cmp "$IMAGES/busybox.tar" "$WORK/busybox.tar"
check "and no other is replaced" has "$IMAGES/pause.tar" own
