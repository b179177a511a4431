#!/usr/bin/env bash
# The catalog of a backup repository: names, losses, damage, retention, and the repository of release 0.3.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
lab_m1_up
NAS=$WORK/nas; mkdir "$NAS"
settings() { echo "{backupInterval: 0s, backupLocation: $NAS, $1}" > "$WORK/m1/config/config.yaml"; }
settings 'backupKeep: 3'
echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env"
used_claim db; used_claim logs
DB=$(folder_of db) LOGS=$(folder_of logs); REPOSITORY=$NAS/volumes/${DB##*/}
back_up() { echo "$1" > "$DB/word"; next_second; t m1 backup "${@:2}"; } # WORD [OPTION…]
states() { t m1 backup --list "$@" | awk '/^m1-/ {print $6}' | xargs; }
restored() { t m1 restore --only default/db --as copy --yes "$@" > "$WORK/restore.out" && cat "$(folder_of copy)/word" || cat "$WORK/restore.out"; }
in_db() { troupe m1 backup --data "$WORK/m1/data" --config-dir "$WORK/m1/config" --restic "volumes/${DB##*/}" -- "$@"; }

# ---- names --------------------------------------------------------------------------------------------------------
check_text "a backup prints its name" 'in the backup repository as m1-20[0-9TZ]+$' "$(back_up one)"; ONE=$(last_name)
check_text "status says when it was verified" 'verified .* ago; all data were read' "$(t m1 status)"
back_up two > /dev/null; TWO=$(last_name); cp -a "$NAS" "$WORK/earlier"
back_up three > /dev/null
check_text "the list has name, day, time, size and state" "^$ONE +[A-Z][a-z]{2} 20.*Z +[0-9.]+ KiB +good" "$(t m1 backup --list)"
check_text "also for one claim" "^$TWO .* 4 (B|bytes) +good" "$(t m1 backup --list default/db)"
check_text "a restore takes a name" '^one$' "$(restored --backup "$ONE")"
ctl annotate pvc copy troupe.io/backup=false > /dev/null
check_text "an unknown name is refused" 'no backup has the name.*--list' "$(restored --backup m1-never)"
check_text "so is an empty one" 'want a name' "$(restored --backup '')"
apply_text '{apiVersion: v1, kind: Pod, metadata: {name: ending, finalizers: [example.com/hold]}, spec: {nodeSelector: {a: b},
    volumes: [{name: d, persistentVolumeClaim: {claimName: db}}], containers: [{name: c, image: busybox}]}}' > /dev/null
ctl delete pod ending --wait=false > /dev/null
t m1 restore --only default/db --dry-run > "$WORK/restore.out" & JOBS+=($!)
await 60 grep 'uses the claim' "$WORK/restore.out"
ctl patch pod ending -p '{"metadata": {"finalizers": null}}' > /dev/null; wait "${JOBS[-1]}"
check_text "a restore waits for a pod that is ending" 'REPLACED' "$(< "$WORK/restore.out")"
mv "$WORK/m1/data/last-backup" "$WORK"
check_text "a master without a file does not say that the cluster has no backup" "^backup: .* old, in $NAS" "$(t m1 status)"
mv "$WORK/last-backup" "$WORK/m1/data"

# ---- losses -------------------------------------------------------------------------------------------------------
mv "$NAS" "$WORK/later"; mv "$WORK/earlier" "$NAS"
check_text "a repository that went back in time lists the loss" '^incomplete good good$' "$(states)"
check_text "a restore does not pass over it" 'is lost.*--backup NAME' "$(restored)"
rm "$WORK/m1/data/last-backup.catalog"
t m1 backup --verify > /dev/null; mv "$NAS" "$WORK/earlier"; mv "$WORK/later" "$NAS"
check "after a verification it is enough to put the later state back" prints_no_line 'gone back|incomplete' t m1 backup --list
mv "$NAS" "$WORK/later"; mv "$WORK/earlier" "$NAS"
check_text "a master without its own catalog notices it, too" 'cluster has gone back in time' "$(t m1 backup --list)"
check_text "and restores no older backup unasked" 'gone back in time.*--backup NAME' "$(restored)"
check_text "a backup reports it" 'gone back in time.*--accept-loss' "$(back_up four)"
check_text "and so does status, once" '^1$' "$(t m1 status | grep -c 'gone back in time')"
check_text "the loss is accepted only after a question" 'gone back.*nothing was changed' "$(t m1 backup --accept-loss < /dev/null | xargs -0 | tr '\n' ' ')"
check "one command accepts it" back_up five --accept-loss --yes
check "then status is clean" prints_no_line 'Error|Warning.*backup' t m1 status
check_text "and the oldest has expired" '^good good good 3$' "$(states) $(in_db snapshots --json | jq length)"
check_text "nothing else can be accepted" 'nothing is missing' "$(t m1 backup --accept-loss --yes)"

mv "$REPOSITORY" "$WORK/away"
check_text "a volume's repository that is missing fails the copy" 'default/db: FAILED: .*--accept-loss' "$(back_up six)"
check "and is not made anew" test ! -e "$REPOSITORY"
check_text "status names it" 'volumes/pvc.*default/db\) is missing' "$(t m1 status)"
mv "$WORK/away" "$REPOSITORY"
check "it is enough to put it back" back_up seven
check_text "the failed copy is listed" '^good incomplete good$' "$(states default/db)"
check_text "a copy that has outlasted its backup is restored by its time" '^four$' \
    "$(restored --before "$(t m1 backup --list default/db | awk '$1 == "-" {print $3}')")"

echo kept > "$DB/old"; back_up hidden > /dev/null; HIDDEN=$(last_name); rm "$DB/old"
snapshot=$REPOSITORY/snapshots/$(in_db snapshots --json | jq -r '.[-1].id'); mv "$snapshot" "$WORK/snapshot"
back_up beside > /dev/null; mv "$WORK/snapshot" "$snapshot"
check_text "a copy that was away during a backup keeps its data" '^hidden$' "$(restored --backup "$HIDDEN")"

# ---- damage -------------------------------------------------------------------------------------------------------
head -c 100000 /dev/urandom > "$DB/random"; back_up eight > /dev/null
index=$(find "$REPOSITORY/index" -type f -printf '%T@ %p\n' | sort -n | tail -n 1 | cut -d ' ' -f 2); cp "$index" "$WORK/index"; : > "$index"
check_text "a backup notices a damaged index, although restic has it in its cache" 'cannot be read in full' "$(back_up eight)"
cp "$WORK/index" "$index"
pack=$(find "$REPOSITORY/data" -type f -size +90k); cp "$pack" "$WORK/pack"
printf damage | dd of="$pack" bs=1 seek=5000 conv=notrunc status=none
check_text "--verify finds changed bytes" 'default/db\) cannot be read in full: restic check finds errors' "$(t m1 backup --verify)"
check "no backup is good then" prints_no_line good states
cp "$WORK/pack" "$pack"; t m1 backup --verify > /dev/null
printf damage | dd of="$pack" bs=1 seek=5000 conv=notrunc status=none
touch "$WORK/m1/data/last-backup.location-held"; t m1 backup --verify > /dev/null; rm "$WORK/m1/data/last-backup.location-held"
check "nor if the verification could not write the catalog" prints_no_line good states
cp "$WORK/pack" "$pack"
check_text "until the data are sound again" 'all data were read' "$(t m1 backup --verify)"
rm "$pack"; before=$(in_db snapshots --json | jq length)
check_text "a backup notices that the server has dropped a file" 'cannot be read in full' "$(back_up nine)"
check_text "and deletes no older copy" "^$((before + 1))$" "$(in_db snapshots --json | jq length)"
mv "$REPOSITORY" "$WORK/damaged"
check "the advice begins that repository anew" back_up ten --accept-loss --yes
check_text "which has the data" '^ten$' "$(restored)"

rm "${LOGS%/*}/.claims/.${LOGS##*/}.copied" # as on a node to which it has just moved
t m1 restore --only default/db --as logs --yes > /dev/null
check_text "a folder that a person has chosen is not older than the copies of its claim" 'default/logs: copied' "$(back_up chosen)"

# ---- retention ----------------------------------------------------------------------------------------------------
in_db backup --tag whole --host troupe --time '2099-01-01 00:00:00' "$WORK/pack" > /dev/null
# The hook waits until a claim is gone that the file still has.
printf '#!/bin/sh\ntouch %s; while [ ! -e %s ]; do sleep 0.1; done\n' "$WORK/written" "$WORK/deleted" > "$WORK/hook"; chmod +x "$WORK/hook"
settings "backupKeep: 3, backupRecipients: [], backupHook: $WORK/hook"; back_up racing > /dev/null & JOBS+=($!)
await 60 test -e "$WORK/written"; ctl delete pvc logs > /dev/null; await 60 prints_no_line default/logs ctl get pv; touch "$WORK/deleted"; wait "${JOBS[-1]}"
check_text "a claim that is deleted during a backup is missing in it" "^$(last_name) .*incomplete +default/logs: no copy" "$(t m1 backup --list)"
settings 'backupKeep: 3, backupHook: ""'; back_up deleted > /dev/null
settings 'backupKeep: 1'
check "a copy from a wrong clock does not stop backups" back_up eleven
check_text "a lower backupKeep has made room before the upload" 'delete expired copies=Succeeded upload' \
    "$(ctl get backups -o 'jsonpath={range .items[*].status.steps[*]}{.name}={.state} {end}')"
check_text "and is not the newest one" '^eleven$' "$(restored)"
logs_copies() { find "$NAS/volumes/${LOGS##*/}/snapshots" -type f | wc -l; }
check_text "the copies of a deleted volume stay" '^[1-9]$' "$(logs_copies)"
settings 'backupKeep: 1, backupKeepDeleted: false'; back_up twelve > /dev/null
check_text "but expire on request" '^0$' "$(logs_copies)"
rm -r "${NAS:?}"/*; cp "$WORK/m1/data/last-backup.catalog" "$WORK/old.catalog"
check_text "an empty location is not begun anew" 'has had copies.*--accept-loss' "$(back_up thirteen)"
check "but by one command" back_up fourteen --accept-loss --yes
cp "$WORK/old.catalog" "$WORK/m1/data/last-backup.catalog"; ctl delete -n kube-system configmap troupe-backups > /dev/null
check "a master with an earlier catalog takes the new one, also after a restore" back_up fifteen

# ---- release 0.3, on an empty machine -------------------------------------------------------------------------------
end_host m1; host_add new 21; images; lab_kubelet new
CTL_HOST=new; export RESTIC_PASSWORD=sesame
check_text "an empty machine lists the backups" '^m1-.* good' "$(t new backup --list --location "$NAS")"
mkdir "$WORK/old"; tar -xzf "$here/tests/data/released/769a3ab0/location.tar.gz" -C "$WORK/old" --strip-components 1
RESTIC_PASSWORD=released
list=$(t new backup --list --location "$WORK/old"); OLD=$(awk '/^m1-/ {print $1; exit}' <<< "$list")
check_text "also those of release 0.3" '^m1-.* KiB +good' "$list"
echo "{backupInterval: 0s, backupLocation: $WORK/old}" > "$WORK/new/config/config.yaml"
echo RESTIC_PASSWORD=released > "$WORK/new/config/backup.env"
check_text "one is restored by its name, with both volumes" '^2$' \
    "$(t new restore --backup "$OLD" --node-ip "${IP_OF[new]}" --yes | tee "$WORK/restore.out" | grep -c ': restored on m1')"
t new backup --scheduled --sync; t new restore --backup "$OLD" --yes > /dev/null; t new backup --scheduled --sync
check "a second restore there ends no hold" has_problem BackupsHeld t new status
check "and the repository is continued" t new backup
check_text "with both backups" "^good good$" "$(t new backup --list | awk '/^m1-/ {print $6}' | xargs)"
check "whose data are sound" t new backup --verify
