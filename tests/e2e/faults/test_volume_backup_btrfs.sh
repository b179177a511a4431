#!/usr/bin/env bash
# With reflinks, a backup has each change of a file, the subvolumes in a volume, and the frozen state of a folder behind a link.
# A restore keeps holes.
# shellcheck source=tests/e2e/lab.sh disable=SC2016
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
grep -qw btrfs /proc/filesystems || modprobe btrfs || { skip "reflinks" "the kernel lacks btrfs"; exit 0; }
quick_restic
lab_cluster 1
volumes=$WORK/w1/data/volumes
mkdir -p "$volumes" "$WORK/nas"
truncate -s 400M "$WORK/btrfs.img"; mkfs.btrfs -q "$WORK/btrfs.img" > /dev/null; on w1 mount -o loop "$WORK/btrfs.img" "$volumes"
echo "{backupInterval: 0s, backupLocation: $WORK/nas}" > "$WORK/m1/config/config.yaml"
(umask 077; echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env")
ctl create namespace shop > /dev/null
{ ledger_claim a local-path; cat << 'Y'; } | ctl apply -n shop -f - > /dev/null
{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {selector: {matchLabels: {app: d}}, template: {metadata: {labels: {app: d}}, spec: {
  nodeSelector: {kubernetes.io/hostname: w1}, terminationGracePeriodSeconds: 0, volumes: [{name: a, persistentVolumeClaim: {claimName: a}}], containers: [{name: c,
  image: busybox, volumeMounts: [{name: a, mountPath: /a}], command: [sh, -c, 'while :; do echo >> /a/first; echo >> /a/second; usleep 2000; done']}]}}}}
Y
await 60 ctl exec -n shop deployment/d -- test -e /a/second
folder=$volumes/$(volume_of a)
on w1 sh -ec "btrfs -q subvolume create $folder/inner; echo rows > $folder/inner/table; mv $folder $volumes/.moved; ln -s .moved $folder"
write_in_place() { on w1 sh -ec 'echo "$1" > "$0"; touch -d 2026-01-01 "$0"; sleep 2' "$folder/vault" "$1"; } # WORD
# The busy file leaves no room for a second one.
on w1 sh -ec 'cd "$0"; head -c 220M /dev/zero > busy; truncate -s "$1" sparse; echo end >> sparse' "$folder" 1G
write_in_place old
check_text "a local copy takes no room" '^shop/a: copied, frozen for [0-9]+ ms$' "$(t m1 backup | grep ^shop/a)"
on w1 rm "$folder/busy"; write_in_place new
check "a second backup" t m1 backup
ctl scale -n shop deployment/d --replicas=0 > /dev/null
check "a restore beside the claim" t m1 restore --only shop/a --as b --yes
copy=$volumes/$(volume_of b)
check "it has the files of the subvolume" until_true 30 on w1 grep rows "$copy/inner/table"
check "and the two files of one moment" on w1 sh -ec 'ahead=$(($(wc -c < "$0/first") - $(wc -c < "$0/second"))); [ $ahead = 0 ] || [ $ahead = 1 ]' "$copy"
check "a change that keeps the size and the time of a file" on w1 grep -x new "$copy/vault"
check "and its holes" on w1 sh -ec '[ "$(stat -c %b "$0")" -lt 1000 ] && cmp "$0" "$1"' "$copy/sparse" "$folder/sparse"
