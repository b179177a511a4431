#!/usr/bin/env bash
# A restore loses its master and its node. Restores and backups meet full disks.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
mkdir "$WORK/nas"
lab_cluster 1
ledger_up
in_pod 'head -c 9000000 /dev/urandom > /a/big'
echo "{backupInterval: 0s, backupKeep: 2, backupLocation: $WORK/nas}" > "$WORK/m1/config/config.yaml"
echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env"
delete_namespace() { ctl delete namespace shop --timeout=90s > /dev/null; await 60 prints_no_line '^pvc-' ctl get pv; }

check "a backup" t m1 backup
delete_namespace
ctl apply -f - > /dev/null <<< '{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: shop}, spec: {only: {namespace: shop}}}'
await 60 ctl get namespace shop
for h in m1 w1; do troupe $h down --run-dir "$WORK/$h/run" > /dev/null; await 60 t $h up -d; done
check "a restore goes on after a restart of both machines" until_true 180 ctl wait --for=condition=Complete restore/shop
check "the pod has every row" until_true 90 ledger_is_whole

# ---- full disks ---------------------------------------------------------------------------------------------------
check "the new volumes are copied" t m1 backup
repository=$WORK/nas/volumes/$(volume_of a)
cp -a "$repository" "$WORK/repository"
on w1 sh -c "mount -t tmpfs -o size=12m none $repository && cp -a $WORK/repository/. $repository"
in_pod 'head -c 9000000 /dev/urandom > /a/big'
check_text "a full location fails the copy" 'shop/a: FAILED: .*no space' "$(t m1 backup | tr '\n' ' ')"
check_text "and a metric says so" '^troupe_backup_failed.node="m1". 1$' "$(troupe m1 metrics --data "$WORK/m1/data" --run-dir "$WORK/m1/run")"
check "and the pod writes on" in_pod 'echo >> /a/noise'
in_pod 'rm /a/big'
check "less data fit" t m1 backup
in_pod 'head -c 9000000 /dev/urandom > /a/big'
sed -i 's/backupKeep: 2/backupKeep: 1/' "$WORK/m1/config/config.yaml"
check "a lower backupKeep makes room before the copy" t m1 backup
on w1 umount "$repository"
mkdir -p "$WORK/m1/data/volumes"; on m1 mount -t tmpfs -o size=4m none "$WORK/m1/data/volumes"
check_text "a node without room refuses the restore" 'the copy needs .* and the disk has room for' "$(t m1 restore --only shop/a --as spare --to m1 --yes | tr '\n' ' ')"
check "which creates no claim" prints_no_line spare ctl get pvc -n shop
delete_namespace
check "the earlier copy still comes back" t m1 restore --only shop --yes
check "with every row" until_true 90 ledger_is_whole
