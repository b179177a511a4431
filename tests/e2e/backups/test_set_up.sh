#!/usr/bin/env bash
# `troupe backup --set-up` on three masters and a worker: the trials, the shared schedule, and a restore from its text.
# shellcheck source=tests/e2e/lab.sh disable=SC2016
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
lab_new
host_add m1 11; host_add m2 12; host_add m3 13; host_add w1 21
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; lab_long_timeouts "$h"; done
images || exit 1
export CTL_HOST=m1
NAS=$WORK/nas
mkdir "$NAS"

set_up() { t "$1" backup --set-up "${@:2}"; } # HOST WORD…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
voters_are() { [ "$(t m1 member list --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = "$1" ]; }
shows() { t "$1" config backup | grep -E "^# $2( |$)"; } # HOST REGEX
snapshots() { # HOST REPOSITORY
    troupe "$1" backup --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" --restic "$2" -- snapshots --json --no-lock 2>&1
}
sent() { snapshots m1 cluster | grep -o '"whole"' | wc -l; }
files() { local h; for h in m1 m2 m3; do find "$WORK/$h/data/backups" -name '*.backup' | wc -l; done | xargs; }
password() { sed -n "s/^RESTIC_PASSWORD='\(.*\)'$/\1/p" "$WORK/kept"; }

read -ra line <<< "$(cluster m1 init --master-token | join_line)"
cluster m2 join "${line[@]}" --master > /dev/null && cluster w1 join "${line[@]}" > /dev/null && await 60 voters_are 2 || exit 1
ctl create namespace shop > /dev/null
{ ledger_claim a local-path; cat << 'Y'; } | ctl apply -n shop -f - > /dev/null
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeSelector: {kubernetes.io/hostname: w1}, terminationGracePeriodSeconds: 0,
  volumes: [{name: a, persistentVolumeClaim: {claimName: a}}], containers: [{name: c, image: busybox, volumeMounts: [{name: a, mountPath: /a}], command: [sleep, '3600']}]}}
Y
await 60 ctl exec -n shop p -- sh -c 'echo rows > /a/table' || exit 1

# ---- refusals
check_text "S3 without credentials is refused" 'needs credentials' "$(echo A=b | set_up m1 s3:http://127.0.0.1:9/bucket --from -)"
check_text "so is a wrong setting" 'backup-hour.*23' "$(set_up m1 "$NAS" --backup-hour 24)"
on w1 mount -t tmpfs none "$NAS"
check_text "a folder that is another one on a node is refused" 'nothing is stored: node w1: .* is not the folder' "$(set_up m1 "$NAS")"
check "and no master has it" shows m1 'backupLocation +"" +default'
on w1 umount "$NAS"

# ---- the set-up
set_up m1 "$NAS" --backup-keep-daily 9 > "$WORK/kept"
check_text "the same command works when the cause is gone" '^[0-9a-f]{40}$' "$(password)"
check "another master has the location" shows m2 "backupLocation +.$NAS. +the cluster's"
check "and the settings" shows m2 "backupKeepDaily +9 +the cluster's"
check "copies of deleted volumes expire" shows m2 "backupKeepDeleted +false +the cluster's"
check_text "another password is refused" 'nothing is stored.*wrong password' "$(echo RESTIC_PASSWORD=other | set_up m2 --from -)"
check "a master joins" cluster m3 join "${line[@]}" --master
await 60 voters_are 3 || exit 1
check "and gets the set-up" until_true 30 shows m3 "backupLocation +.$NAS. +the cluster's"

# ---- the schedule
edit_policy() { ctl patch backuppolicy cluster --type merge -p "{\"spec\": $1}" 2>&1; } # JSON
policy() { ctl get backuppolicy cluster -o "jsonpath=$1"; }
has_ended() { [ "$(policy '{.status.last.phase}')" = "$1" ] && prints_no_line '^$' ctl get backups -o 'jsonpath={range .items[*]}{.status.completionTime}{"\n"}{end}end'; } # PHASE
gauges() { local h; for h in m1 m2 m3; do troupe $h metrics --data "$WORK/$h/data" --run-dir "$WORK/$h/run" | sed -n "s/^troupe_backup_$1.* //p"; done | xargs; }
check_text "the policy has the schedule and the retention" '^24h 3 [A-Za-z/_]+ 9$' "$(policy '{.spec.interval} {.spec.hour} {.spec.timeZone} {.spec.keepDaily}')"
check_text "it refuses an unknown zone" 'unknown time zone' "$(edit_policy '{"timeZone": "Mars/Base"}')"
check_text "and a retention without a number" 'keepWeekly: Required' "$(edit_policy '{"keepWeekly": null}')"
has_backup() { ctl get backups -o name | grep schedule-; }
edit_policy '{"interval": "9s", "hour": null}' > /dev/null; await 60 has_backup; edit_policy '{"interval": "24h"}' > /dev/null
check "the controller makes a backup" until_true 120 has_ended Succeeded
check_text "with the volume" '"whole"' "$(snapshots m3 "volumes/$(volume_of a)")"
check_text "all masters show its time" '^([0-9]{10}) \1 \1$' "$(gauges timestamp_seconds)"
before=$(sent); t m3 backup --scheduled > /dev/null
check_text "a master's timer writes only its own file" "^1 $before$" "$(files | cut -d ' ' -f 3) $(sent)"

by_hand() { apply_text "{apiVersion: troupe.io/v1, kind: $1, metadata: {name: $2}, spec: {${3:-}}}" && ctl wait --for=condition=Complete "$1/$2" --timeout=300s; } # KIND NAME [SPEC]
echo 'backupLocation: ""' > "$WORK/m1/config/config.yaml"
check "an object needs no master's name" by_hand Backup by-hand
check_text "one that sends nothing leaves it to the next" '^m2$' "$(ctl get backup by-hand -o 'jsonpath={.status.node}')"
check "so does a Restore" by_hand Restore by-hand 'missingVolumes: true'
echo '{}' > "$WORK/m1/config/config.yaml"
mv "$NAS" "$WORK/away"; t m2 backup > /dev/null; await 30 has_ended Failed
check_text "all masters show the failure of one" '^1 1 1$' "$(gauges failed)"
check_text "also in status" 'last backup failed: .*is missing' "$(t m3 status)"
before=$(files); edit_policy '{"interval": "1s"}' > /dev/null
has_failed_often() { [ "$(policy '{.status.failures}')" -ge 8 ]; }
check "the next attempts go to the other masters" until_true 120 has_failed_often
edit_policy '{"suspend": true, "interval": "24h", "hour": 3}' > /dev/null; await 30 has_ended Failed
check_text "and replace their own files" '^1 1 1$' "$(paste <(xargs -n 1 <<< "$before") <(files | xargs -n 1) | awk '{print $2 - $1}' | xargs)"
mv "$WORK/away" "$NAS"; t m1 backup > /dev/null; await 30 has_ended Succeeded
check_text "a good backup of another master ends the failure" '^0 0 0$' "$(gauges failed)"
check "but not a suspension that a person has chosen" has_problem BackupsSuspended t m3 status
edit_policy '{"suspend": false, "keepMonthly": 11}' > /dev/null
check "status has no word on backups or keys" prints_no_line 'backupLocation|set-up|other keys|last backup' t m3 status

# ---- a master is away, and loses its keyring
down m3
check_text "no change is made without a master" 'master m3 is not reachable' "$(set_up m1 --backup-keep-weekly 2)"
check_text "unless it is forced" 'NOT tried: node m3' "$(set_up m1 --backup-keep-weekly 2 --force)"
rm "$WORK/m3/data/pki/keyring"
t m3 up -d > /dev/null
check_text "the policy gets it, and keeps what was edited there" '^2 11$' "$(policy '{.spec.keepWeekly} {.spec.keepMonthly}')"
check "that master gets the change" until_true 60 shows m3 "backupKeepWeekly +2"
await 60 ctl_on m3 get namespace shop
check "a rotation" t m2 rotate secrets --timeout "$(limit_s 30)"
check "keeps the set-up" shows m3 "backupKeepWeekly +2"
echo "backupLocation: $WORK/own" > "$WORK/m3/config/config.yaml"
check_text "status names a master that has its own location" "backupLocation in .* differs from the cluster's set-up" "$(t m3 status)"
check_text "it does not get the cluster's password" 'needs a password' "$(snapshots m3 cluster)"
echo '{}' > "$WORK/m3/config/config.yaml"
await 60 ctl_on m3 get namespace shop && await 60 ctl wait --for=condition=Ready node --all --timeout=30s

# ---- encryption
echo "backupRecipients: [$(age-keygen 2> /dev/null | age-keygen -y)]" > "$WORK/m1/config/config.yaml"
t m1 backup > /dev/null
check_text "status warns of recipients that only one master has" 'backupRecipients in .*config.yaml' "$(t m1 status)"
check_text "another master sends no plain backup after its encrypted one" 'set-up --backup-recipients=KEY' "$(t m2 backup)"
check "the set-up takes this master's recipients" set_up m1
check_text "so another master encrypts" 'backup.age: .*verified' "$(t m2 backup)"
check "until the set-up ends that" set_up m2 --backup-recipients=
check_text "and it sends plain files again" 'in the backup repository as' "$(t m2 backup)"
echo 'backupRecipients: []' > "$WORK/m1/config/config.yaml"

# ---- a flag lowers only the number that it gives, in its own repository
set_up m1 --backup-keep 19 > /dev/null; t m1 backup > /dev/null; before=$(sent)
echo '{}' > "$WORK/m1/config/config.yaml"
echo 'backupKeep: 1' > "$WORK/m3/config/config.yaml"; set_up m1 --backup-keep 20 > /dev/null; t m3 backup > /dev/null
check_text "a master's own lower number deletes nothing" "^$((before + 1))$" "$(sent)"
echo '{}' > "$WORK/m3/config/config.yaml"
mkdir "$WORK/small"; set_up m1 "$WORK/small" --backup-keep 1 > /dev/null
set_up m1 "$NAS" --from "$WORK/kept" > /dev/null; t m1 backup > /dev/null
check_text "nor does that of another repository" "^$((before + 2))$" "$(sent)"

# ---- SFTP, with keys that only the set-up has
if sshd=$(PATH=$PATH:/usr/sbin command -v sshd); then
    server=$WORK/server
    mkdir -p "$server/files"; chmod 711 "$WORK"
    for key in host client other; do ssh-keygen -q -t ed25519 -N '' -f "$server/$key"; done
    chown -R daemon "$server"
    host_add nas 31
    on nas setpriv --reuid daemon "$sshd" -f /dev/null -h "$server/host" -p 2222 -o PidFile=none -o StrictModes=no \
        -o "AuthorizedKeysFile=$server/client.pub" -o 'Subsystem=sftp internal-sftp'
    LOCATION=sftp://daemon@${IP_OF[nas]}:2222/$server/files
    check_text "an unknown server is refused" 'Host key verification failed' "$(set_up m1 "$LOCATION" --ssh-key "$server/client" --ssh-host-key "$server/other.pub")"
    check_text "a refused key is named" 'Permission denied' "$(set_up m1 "$LOCATION" --ssh-key "$server/other" --ssh-host-key "$server/host.pub")"
    check "the earlier set-up stays" shows m2 "backupLocation +.$NAS."
    set_up m1 "$LOCATION" --ssh-key "$server/client" --ssh-host-key "$server/host.pub" > "$WORK/kept"
    check_text "SFTP is set up" 'node w1 reaches' "$(cat "$WORK/kept")"
else
    skip "SFTP" "sshd is not installed"
    LOCATION=$NAS
fi
check "a backup on another master" t m2 backup
name=$(t m2 backup --list | awk '$6 == "good" {print $1; exit}')
set_up m1 --backup-keep 30 > /dev/null; t m1 backup > /dev/null
check "no log has the password" finds_nothing grep -rlF -- "$(password)" "$WORK"/{m1,m2,m3,w1}/data/troupe.log
t m1 snapshot save "$WORK/snapshot" > /dev/null
check "nor has the store" finds_nothing grep -alF -- "$(password)" "$WORK/snapshot"

# ---- the end of a set-up
check_text "the set-up ends" 'has ended' "$(set_up m1 --end --yes)"
check "with its policy" prints_no_line cluster ctl get backuppolicies -o name
check "a backup is only a file then" t m2 backup
check "and no keyring has the password" finds_nothing grep -rlF -- "$(password)" "$WORK"/{m1,m2,m3}/data/pki

# ---- all masters and the volume are lost
folder=$WORK/w1/data/volumes/$(volume_of a)
for h in m1 m2 m3; do end_host $h; unplug $h; done
down w1; end_host w1; rm -r "$folder"; host_power_on w1
host_add new 12; lab_kubelet new; images
install -m 600 "$WORK/kept" "$WORK/new/config/backup.env"
t w1 up -d > /dev/null & JOBS+=($!)
check_text "an empty machine lists the backups with only the printed text" "^$name .* good" "$(t new backup --list)"
check "an empty machine restores with only the printed text" t new restore --backup "$name" --node-ip "${IP_OF[new]}" --yes
check "the volume is back" on w1 grep rows "$folder/table"
rm "$WORK/new/config/backup.env"
for h in m1 m3; do ctl_on new delete machine $h --timeout=60s > /dev/null; done
host_add m4 14; lab_kubelet m4; images
read -ra line <<< "$(troupe new token create --master --data "$WORK/new/data" --run-dir "$WORK/new/run" --config-dir "$WORK/new/config" | join_line | head -n 1)"
cluster m4 join "${line[@]}" --master > /dev/null; await 60 shows m4 "backupLocation +.$LOCATION."
await 60 ctl_on m4 get node m4
ctl_on new delete backups --all > /dev/null
export CTL_HOST=new
apply_text '{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: trial}, spec: {node: m4}}' > /dev/null; await 120 has_ended Failed
check_text "a master that joins a restored cluster sends no backup" 'cluster was restored' "$(policy '{.status.last.message}')"
check "and says so" has_problem BackupsHeld t m4 status
apply_text '{apiVersion: troupe.io/v1, kind: BackupPolicy, metadata: {name: cluster}, spec: {hour: 4, suspend: false}}' > /dev/null
check_text "a manifest changes its fields, but ends no hold" '^4 +cluster .* held' "$(policy '{.spec.hour}') $(ctl get backuppolicy --no-headers)"
t m4 backup --scheduled --sync; ctl delete backuppolicy cluster > /dev/null; t m4 backup --scheduled --sync
check_text "nor does its deletion" ' held' "$(ctl get backuppolicy --no-headers)"
check_text "until one is typed, and the later retention still counts" 'still counts: 30 backups.*verified' "$(t new backup | tr '\n' ' ')"

# ---- the server is rebuilt, with new credentials
rm -r "${NAS:?}"/* "$WORK"/server/files/* 2> /dev/null; echo NEW_KEY=1 | cat "$WORK/kept" - > "$WORK/new.env"
check_text "new credentials that find no repository need --force" 'add --force' "$(set_up new --from "$WORK/new.env")"
check_text "and are stored then" 'backup --accept-loss' "$(set_up new --from "$WORK/new.env" --force)"
check_text "a master that has never sent begins no repository" 'has had copies' "$(t m4 backup)"
check "until the loss is accepted" t m4 backup --accept-loss --yes
