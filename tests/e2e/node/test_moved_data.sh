#!/usr/bin/env bash
# The folders of a machine are moved, copied and deleted. The user's files stay, and no outdated copy starts.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
M=$WORK/m1
on m1 sh -c 'mount --make-rslave / && mount --make-rshared /'
t() { on m1 timeout "$(limit_s 30)" "$BIN/troupe" "$@" --run-dir "$M/run" 2>&1; }
on_data() { t "${@:2}" --data "$M/$1" --config-dir "$M/config"; } # FOLDER VERB…
down() { t down > /dev/null; }

printf 'kind: Gateway\naddress: %s\n' "$IP" > "$M/config/gateway.yaml"
mkdir -p "$M"/{old,nas/app,ssd,large/volumes/pvc-1}; cp -r "$M/data/images" "$M/old"; touch "$M/nas/app/photo"
check "a cluster starts" on_data old up -d
await 30 ctl get serviceaccount default
ctl apply -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {terminationGracePeriodSeconds: 0,
    volumes: [{name: v, hostPath: {path: $M/nas}}], automountServiceAccountToken: false,
    containers: [{name: c, image: busybox, command: [sleep, '3600'], volumeMounts: [{name: v, mountPath: /v, subPath: app}]}]}}"
await 30 ctl exec p -- true

# ---- a move
check "the pod is stopped" on_data old node stop
down; on m1 sh -c "cp -ax $M/old $M/new; cp -ax $M/old $M/spare"
for point in "$M"/new/pods/*/subpaths/c/0; do touch "$point/copied"; done
check "Troupe starts on a copy" on_data new up -d
check "so does the pod, although its mount point has files" until_true 30 ctl exec p -- ls /v/photo
on m1 rm -rf "$M/old"
check "deleting the old folder spares the files of a sub-path" test -e "$M/nas/app/photo"

# ---- volumes that hang
mkdir -p "$M/new/volumes"; on m1 mount --bind "$M/new/volumes" "$M/new/volumes"; start_hang m1 "$M/new/volumes"
check_text "status names a folder of volumes that hangs" 'volumes hangs' "$(on_data new status)"
down; check "the node starts meanwhile" on_data new up -d
end_hang "$M/new/volumes"
down; await 10 on m1 ls "$M/new/volumes"
on m1 sh -ec "cd $M/new; umount -l volumes; mkdir ../share; mv volumes ../share; ln -s ../share/volumes; mount --bind ../share ../share"
on_data new up -d > /dev/null; down; start_hang m1 "$M/share"
check "also if a link leads there" on_data new up -d
check "its disk stays recorded" grep "^disk .*/share" "$M/new/in-use"
end_hang "$M/share"
on_data new node stop > /dev/null; down
on m1 sh -ec "cd $M/new; rm volumes; mkdir volumes; mount --bind volumes volumes"

# ---- earlier copies on the same path
run_once() { on_data new up -d && on_data new node stop && down; }
mkdir "$M/new/volumes/.claims"; check "a node has a folder of volumes" run_once
on m1 sh -c "cp -ax $M/new $M/disk; cp -ax $M/new/volumes $M/volumes"; check "and runs again after a copy" run_once
on m1 sh -c "mount --bind $M/disk $M/new; mount --bind $M/new/volumes $M/new/volumes"
check_text "that copy of the data folder is refused" 'new is an outdated copy' "$(run_once)"
on m1 sh -c "umount -l $M/new; mount --bind $M/volumes $M/new/volumes"
refusal=$(run_once)
# shellcheck disable=SC2046
type_advice() { on_data new $(accept_words <<< "$refusal") > /dev/null; }
check_text "so is that of the volumes" 'volumes is an outdated copy' "$refusal"
type_advice
check "until the advice is typed" run_once
mkdir "$M/empty"; on m1 sh -c "mount --bind $M/empty $M/new/volumes"
check "a node goes on with a new folder of volumes" run_once
on m1 umount "$M/new/volumes"
check_text "the earlier one is refused when it returns" 'volumes is an outdated copy' "$(run_once)"
type_advice; run_once > /dev/null
on m1 sh -c "umount $M/new/volumes $M/new/volumes; mkdir $M/new/volumes/pvc-old"
check_text "a reset does not forget a disk that hides old volumes" 'volumes was on a disk' "$(on_data new reset --yes)"
on m1 rmdir "$M/new/volumes/pvc-old"
check_text "nor one with an empty mount point" 'volumes was on a disk' "$(on_data new reset --yes)"
check_text "another disk's loss does not count" 'nothing was changed' "$(on_data new accept loss "$M/new/pods")"
check "its own loss is accepted" on_data new accept loss "$M/new/volumes"
on m1 sh -c "cd $M/new; mount --bind volumes volumes"

# ---- a configuration folder that has become read-only
on_data new up -d > /dev/null; on m1 mount --bind -o ro "$M/config" "$M/config"
check "a key is rotated with a read-only configuration" on_data new rotate service-accounts
check "and the old one is retired" on_data new rotate service-accounts --finish --force
on_data new backup "$M/b.backup" > /dev/null
check "a restore works then" on_data new restore "$M/b.backup" --yes
down; rm "$M/new/pki/keyring"
check "and a lost keyring is made anew" run_once
on m1 umount "$M/config"

# ---- the data folder goes back in place, to before a rotation
on m1 sh -c "mkdir $M/snapshot; cd $M/new; cp -a store pki in-use $M/snapshot"
on_data new up -d > /dev/null
check "Secrets get a key after a snapshot of the disk" on_data new rotate secrets
on_data new rotate service-accounts > /dev/null; on_data new rotate service-accounts --finish --force > /dev/null
on_data new node stop > /dev/null; down
on m1 sh -c "cd $M/new; rm -r store pki; cp -a $M/snapshot/* ."
check_text "its earlier keys are refused" 'the whole data folder went back' "$(run_once)"
on_data new accept keys > /dev/null
check "until they are accepted" run_once

# ---- a reset
mv "$M"/new/store/* "$M/ssd"; chmod 700 "$M/ssd"; on m1 mount --bind "$M/ssd" "$M/new/store"
check_text "an earlier copy does not start" 'outdated copy' "$(on_data spare up -d)"; down
check_text "nor a mistyped configuration" 'gateway.yaml had the option' "$(mkdir "$M/typo"; cp "$M/config/kubelet.yaml" "$M/typo"; t up -d --data "$M/new" --config-dir "$M/typo")"; down
mv "$M/config" "$M/moved"
check_text "nor one that was moved" 'had the configuration' "$(t up -d --data "$M/new")"; down
mv -T "$M/moved" "$M/config"
on m1 sh -ec "cd $M/new/volumes; mkdir -p pvc-2/media; mount --bind $M/nas pvc-2/media"
check "a reset that keeps the data" on_data new reset --yes
check "leaves the disk of the store mounted" on m1 test -d "$M/new/store/log"
check "and a disk inside a volume" on m1 umount "$M/new/volumes/pvc-2/media"
on m1 sh -ec "cd $M/new; umount store volumes; mv volumes volumes.disk; cp -a volumes.disk volumes"
check_text "the next start still needs both disks" 'volumes was on a disk.*store was on a disk' "$(on_data new up -d)"; down
on_data new init > /dev/null
check "init changes nothing without them" test ! -e "$M/config/topology.yaml"
on m1 sh -ec "cd $M/new; rm -r volumes.disk; mount --bind volumes volumes; mount --bind $M/ssd store"
on m1 sh -ec "cd $M/new; umount volumes; rm -r volumes; mkdir large; mount --bind $M/large large; ln -s large/volumes volumes; touch notes"
check "the reset of scripts/down" on_data new reset --yes --delete-data
check "deletes the cluster's files" test ! -e "$M/new/pki"
check "and keeps volumes behind a link, and other files" ls "$M/large/volumes/pvc-1" "$M/new/notes"

ends_without_cluster "the machine is reset"

# ---- a reset of a folder that was never Troupe's
for name in registry pki volumes; do
    mkdir -p "$M/$name.srv/$name"; echo theirs > "$M/$name.srv/$name/ca.crt"
    check_text "is refused for its $name" 'is no data folder of Troupe' "$(on_data $name.srv reset --yes --delete-data --delete-volumes)"
    check "and leaves the files" test -s "$M/$name.srv/$name/ca.crt"
done
