#!/usr/bin/env bash
# A backup notices each change of a file on ext4, XFS and btrfs, and costs little without one. Each backup is restored
# and compared. A huge sparse file waits for the other volumes.
#
#   SEED=N [1]      the files, and the order of the changes
#   ROUNDS=N [all]  so many changes on each file system
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
mkdir "$WORK/counting" "$WORK/nas"
cat > "$WORK/counting/restic" << END
#!/bin/sh
echo "\${RESTIC_REPOSITORY##*/} \$2" >> $WORK/runs
[ "\$2" = backup ] && [ -e "$WORK/refuse-\${RESTIC_REPOSITORY##*/}" ] && exit 1
exec $(command -v restic) "\$@"
END
chmod +x "$WORK/counting/restic"; PATH=$WORK/counting:$PATH
lab_m1_up
echo "{backupInterval: 0s, backupKeep: 99, backupLocation: $WORK/nas}" > "$WORK/m1/config/config.yaml"
echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env"
changes() { on m1 python3 "$here/tests/e2e/backups/file_changes.py" "$@"; }
SEED=${SEED:-1} SYSTEMS=()

for system in ext4 xfs btrfs; do
    grep -qw $system /proc/filesystems || modprobe $system || { skip $system "the kernel lacks it"; continue; }
    used_claim $system; SYSTEMS+=("$system")
    truncate -s 320M "$WORK/$system.img"; mkfs.$system -q "$WORK/$system.img" > /dev/null
    on m1 mount -o loop "$WORK/$system.img" "$(folder_of $system)"
    changes make "$(folder_of $system)" "$SEED-$system"
done

# Files that have changed in the last two seconds are always copied, which would hide a change that is missed.
back_up() { wait_s 2.1; : > "$WORK/runs"; t m1 backup; }
runs_for() { local folder; folder=$(folder_of "$1"); sed -n "s/^${folder##*/} //p" "$WORK/runs" | xargs; } # CLAIM
is_in_last_copy() { # CLAIM
    local folder; folder=$(folder_of "$1"); rm -rf "$WORK/restored"
    troupe m1 backup --data "$WORK/m1/data" --restic "volumes/${folder##*/}" -- restore latest --tag whole --target "$WORK/restored" &&
        diff <(changes describe "$folder") <(changes describe "$WORK/restored/data")
}

check "the first backup" back_up
check_text "without a change no volume is copied" "^${#SYSTEMS[@]}$" "$(back_up | grep -c ': copied earlier, and unchanged')"
check_text "and one costs two runs of restic" '^snapshots snapshots$' "$(runs_for ext4)"
check_text "both backups are good" '^good good$' "$(: > "$WORK/runs"; t m1 backup --list default/ext4 | awk '/^m1-/ {print $6}' | xargs)"
check_text "the list of one claim reads no other repository" '^1$' "$(grep -c '^pvc-' "$WORK/runs")"

for ((round = 0; round < ${ROUNDS:-$(changes count)}; round++)); do
    declare -A way=()
    for system in "${SYSTEMS[@]}"; do way[$system]=$(changes change "$(folder_of "$system")" "$SEED-$system" $round); done
    back_up > "$WORK/backup.out" || note "$(< "$WORK/backup.out")"
    for system in "${SYSTEMS[@]}"; do check "$system: ${way[$system]}" is_in_last_copy "$system"; done
done

check_text "the last state is unchanged" 'default/ext4: copied earlier' "$(back_up)"
check "a backup that shares a copy is restored" t m1 restore --only default/ext4 --as again --backup "$(last_name)" --yes
check "with the same files" diff <(changes describe "$(folder_of ext4)") <(changes describe "$(folder_of again)")

in_repository() { local folder; folder=$(folder_of ext4); troupe m1 backup --data "$WORK/m1/data" --restic "volumes/${folder##*/}" -- "$@"; }
check "restic takes files out of the copies, as its repair does" in_repository rewrite --forget --exclude 'file*'
check_text "such a copy is not shared" 'default/ext4: copied, frozen' "$(back_up)"
check "so the last one has all files" is_in_last_copy ext4

# It has never been copied, so it would go first. restic is spared its zeros.
used_claim holes; holes=$(folder_of holes); truncate -s 8T "$holes/disk"; touch "$WORK/refuse-${holes##*/}"
on m1 touch "$(folder_of ext4)/more"
check_text "a huge sparse file is copied after all other volumes" '^default/holes: FAILED' "$(back_up | grep '^default/' | tail -n 1)"
