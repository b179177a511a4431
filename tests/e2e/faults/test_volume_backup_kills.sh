#!/usr/bin/env bash
# Backups and restores of volumes are killed at each step, and meet full disks. STEP_MS [800] is the distance between two kills.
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
# Kills each run later than the one before, until one succeeds. AFTER must succeed after each kill.
sweep() { # AFTER WORD…
    local ms=100; KILLS=0
    until t_for KILL "$((ms / 1000)).$(printf %03d $((ms % 1000)))" "${@:2}" > "$WORK/sweep.out"; do
        KILLS=$((KILLS + 1)) ms=$((ms + ${STEP_MS:-800} + ms / 8))
        if [ "$ms" -gt 120000 ] || ! until_true 30 "$1" > /dev/null; then sed 's/^/#   /' "$WORK/sweep.out"; return 1; fi
    done
}
delete_namespace() { ctl delete namespace shop --timeout=90s > /dev/null; await 60 prints_no_line '^pvc-' ctl get pv; }

if sweep ledger_write backup; then ok "after each of $KILLS kills of a backup the pod writes on"; else not_ok "a killed backup"; fi
delete_namespace
if sweep true restore --only shop --yes; then ok "a restore ends after $KILLS kills"; else not_ok "a killed restore"; fi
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
