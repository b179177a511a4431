#!/usr/bin/env bash
# Scheduled backups, `troupe recover` and `troupe restore`, on a cluster made by `init` and `join`. No file is edited.
. "$(dirname "$0")/../lab.sh"
lab_new
host_add m1 11; host_add m2 12; host_add w1 13; host_add spare 14
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; lab_long_timeouts "$h"; done
images || exit 1
export CTL_HOST=m1

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
says() { { t "${@:2}" || true; } | grep -E -- "$1"; } # REGEX HOST VERB…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
voters_are() { [ "$(t "$1" member list --timeout 3 | grep -cw voter)" = "$2" ]; } # HOST COUNT
rebuild() { # HOST: the command waits for the member, so Troupe is started meanwhile
    down "$1"; t "$1" store rebuild --yes & local job=$!
    until_true 60 test -e "$WORK/$1/data/store/rejoin" && t "$1" up -d && wait $job
}
container() { ctl get pod steady -o 'jsonpath={.status.containerStatuses[0].containerID}'; }
password() { ctl get secret login -o 'jsonpath={.data.password}' | base64 -d; }
settings() { echo "{kind: Backup, $1}" > "$WORK/m1/config/backup.yaml"; }
backups=$WORK/m1/data/backups

echo "key1 $(printf '%032d' 7 | base64)" > "$WORK/secrets.keys"; chmod 600 "$WORK/secrets.keys"
for h in m1 m2; do echo "{kind: ApiServer, encryptionKeys: $WORK/secrets.keys}" > "$WORK/$h/config/apiserver.yaml"; done
printf '#!/bin/sh\nbasename "$1" >> %s/hooked; test ! -e %s/refuse\n' "$WORK" "$WORK" > "$WORK/hook"; chmod +x "$WORK/hook"
settings "interval: 2s, keep: 2, recipients: [], hook: $WORK/hook"
line=$(cluster m1 init --master-token | join_line)
# shellcheck disable=SC2086
check "a master joins" cluster m2 join $line --master
# shellcheck disable=SC2086
check "a worker joins" cluster w1 join $line
await 60 voters_are m1 2 || exit 1
ctl create secret generic login --from-literal=password=swordfish > /dev/null
ctl run steady --image=busybox -- sleep 3600 > /dev/null
await 60 ctl wait --for=condition=Ready pod/steady --timeout=30s || exit 1
running=$(container)

# ---- the schedule
hook_has_run() { [ "$(wc -l < "$WORK/hooked")" -ge "$1" ]; }
check "backups are made by themselves, and the hook gets each" until_true 60 hook_has_run 3
check "status shows their age" until_true 30 says "^backup: +[0-9]+s old, $backups/troupe-m1-" m1 status
check_text "so do the metrics" '^troupe_backup_timestamp_seconds\{node="m1"\} [0-9]{10}$' \
    "$(troupe m1 metrics --data "$WORK/m1/data" --run-dir "$WORK/m1/run")"
mv "$WORK/m1/config/backup.yaml" "$WORK"; sleep 4; mv "$WORK/backup.yaml" "$WORK/m1/config"
check "they go on after backup.yaml was away for a moment" until_true 30 hook_has_run $(($(wc -l < "$WORK/hooked") + 2))
touch "$WORK/refuse"
check "a hook that fails is reported" until_true 30 says 'last backup failed: .* is written, but the hook .* status 1' m1 status
settings 'interval: 0s, keep: 2'
down m1; rm "$WORK/m1/run/backup-failed"; t m1 up -d > /dev/null
check "also after a boot" until_true 30 says 'last backup failed: .* the hook' m1 status
settings "interval: 0s, recipients: [], hook: $WORK/hook"; rm "$WORK/refuse" "$WORK/hooked"; last=$(readlink "$WORK/m1/data/last-backup")
check "the hook stays due" test -e "$WORK/m1/data/last-backup.hook-due"
await 30 t m1 backup --scheduled --repeat-hook
check_text "it is repeated with the same file" "^${last##*/}\$" "$(cat "$WORK/hooked")"
check "which ends the report" prints_no_line 'last backup failed' t m1 status
echo damage | dd of="$last" bs=1 seek=4000 conv=notrunc status=none
check "a backup that is damaged in its middle is reported" says 'is damaged. Make a new one' m1 status
truncate -s -1 "$last"
check "a backup that is cut short is reported" says 'cut short. Make a new one' m1 status
settings 'interval: 0s, keep: 2'; await 30 t m1 backup
check_text "two are kept, and only root reads them" '^600 600$' "$(stat -c %a "$backups"/* | xargs)"
mkdir "$WORK/nas"; on m1 mount -t tmpfs nas "$WORK/nas"
settings "interval: 0s, recipients: [], dir: $WORK/nas/troupe"
await 30 t m1 backup
on m1 umount "$WORK/nas"
check_text "none is written below a share that is not mounted" 'nas, which is not mounted' "$(t m1 backup)"
if [ -c /dev/fuse ]; then
    start_hang m1 "$WORK/nas"
    check_text "status names a share that hangs" 'reading .*/nas/troupe/.* hangs' "$(t m1 status)"
    settings "interval: 0s, recipients: [], hook: $WORK/nas/hook"
    echo "auditLog: $WORK/nas/audit.log" > "$WORK/m1/config/config.yaml"
    said=$(t m1 check --wait 1 --no-traffic); rm "$WORK/m1/config/config.yaml"
    check_text "check names a hook there" 'reading .*/nas/hook hangs' "$said"
    check_text "and an audit log" 'reading .*/nas/audit.log hangs' "$said"
    end_hang "$WORK/nas"
fi
settings 'dir: backups'
check_text "a mistake names its line" 'backup.yaml:1: dir: must be a path that begins with /' "$(t m1 backup)"
check_text "a worker makes none" 'type the command on a master' "$(t w1 backup)"
age-keygen -o "$WORK/age.key" 2> /dev/null; age-keygen -o "$WORK/other.key" 2> /dev/null
settings 'interval: 0s'
check "a backup is written to a named file" until_true 30 says verified m1 backup "$WORK/plain"
key=$(cat "$WORK/secrets.keys")
: > "$WORK/secrets.keys"
check_text "status names an empty file of keys" 'secrets.keys.*restore FILE --keys' "$(t m1 status)"
echo "key1 $(printf '%032d' 8 | base64)" > "$WORK/secrets.keys"
check_text "no backup is written with a key that was overwritten" 'do not decrypt the Secret.*restore FILE --keys' "$(t m1 backup "$WORK/keyless")"
mv "$WORK/m1/config/keys/m1.cert_secret" "$WORK"
check_text "or without the machine's key" 'secret key of this machine.*is missing' "$(t m1 backup "$WORK/keyless")"
check_text "which status names, too" 'secret key of this machine.*is missing' "$(t m1 status)"
check "the advice puts both back" t m1 restore "$WORK/plain" --keys --yes
check_text "so backups go on" verified "$(t m1 backup "$WORK/with-keys")"
echo "$key" > "$WORK/secrets.keys"
settings "interval: 0s, recipients: [$(age-keygen -y "$WORK/age.key")]"
for i in once again; do check "an encrypted one, $i" t m1 backup "$WORK/sealed.backup"; done
mv "$WORK/m1/config/backup.yaml" "$WORK"
check_text "after a named one, a lost backup.yaml does not end the encryption" 'last backup was encrypted' "$(t m1 backup "$WORK/new.backup")"
settings 'interval: 0s'
check_text "a plain backup does not replace an encrypted one" 'is encrypted, but backupRecipients is not set' "$(t m1 backup "$WORK/sealed.backup")"
mv "$WORK/backup.yaml" "$WORK/m1/config"; mv "$WORK/sealed.backup" "$WORK/sealed"
await 30 t m1 backup; mv "$WORK/m1/config/backup.yaml" "$WORK"
check_text "a lost backup.yaml does not end the encryption" 'last backup was encrypted.*missing or empty' "$(t m1 backup)"
mv "$WORK/backup.yaml" "$WORK/m1/config"
mv "$WORK/m1/config/backup.yaml" "$WORK"; printf 'kind: Backup\nrecipients:\n' > "$WORK/m1/config/backup.yaml"
check_text "nor does one that is cut short" 'last backup was encrypted.*has no value' "$(t m1 backup)"
settings 'interval: 0s, recipients: [], hook: /bin/true'; await 30 t m1 backup; rm "$WORK/m1/config/backup.yaml"
check_text "the loss of a hook is reported" 'is written, but backupHook is gone from .*/backup.yaml' "$(t m1 backup 2>&1)"
settings 'interval: 0s'
echo "{backupHook: /bin/true, backupRecipients: $(age-keygen -y "$WORK/age.key")}" > "$WORK/m1/config/config.yaml"
await 30 t m1 backup; : > "$WORK/m1/config/config.yaml"
check_text "backup.yaml does not hide the loss of config.yaml" 'was encrypted, but backupRecipients is gone from .*/config.yaml' "$(t m1 backup)"
echo 'backupRecipients: []' > "$WORK/m1/config/config.yaml"
check_text "nor that of its hook" 'is written, but backupHook is gone from .*/config.yaml' "$(t m1 backup)"
echo 'backupHook: ""' >> "$WORK/m1/config/config.yaml"
check "the advice ends both" t m1 backup
rm "$WORK/m1/config/config.yaml"
mv "$WORK/backup.yaml" "$WORK/m1/config"; await 30 t m1 backup
check_text "it shows no key" '^1 0$' "$(grep -c -m1 'PRIVATE KEY' "$WORK/plain") $(grep -c 'PRIVATE KEY' "$WORK/sealed")"
check_text "another file is not replaced" 'is there already' "$(t m1 backup "$WORK/hook")"
check_text "nor an encrypted one with another name" 'does not end in .backup' "$(t m1 backup "$WORK/sealed")"
check_text "a missing folder is named" "$WORK/none/" "$(t m1 backup "$WORK/none/file")"
ctl create configmap later > /dev/null

# ---- wrong files, wrong machines
head -c -20 "$WORK/plain" > "$WORK/cut"
restore() { t "$1" restore "$WORK/$2" --yes "${@:3}"; } # HOST FILE OPTION…
check_text "a damaged file is refused" 'nothing was changed; use another backup' "$(restore spare cut)"
check_text "so is a file that is no backup" 'is not a snapshot' "$(restore spare age.key)"
check_text "an encrypted one needs its key" 'name its key with --identity' "$(restore spare sealed)"
check_text "and no other" 'the key is another one' "$(restore spare sealed -i "$WORK/other.key")"
check_text "a worker refuses a restore" 'this machine is a worker' "$(restore w1 plain)"
check_text "and a recovery" 'no master with data' "$(t w1 recover --yes)"
check_text "no second cluster starts beside one that runs" 'the master m[12] at .* still runs' "$(restore spare plain)"
check_text "a cluster with a leader is not recovered" 'has a leader' "$(t m2 recover --yes)"
check_text "an empty name is refused" 'the name of the file is empty' "$(t spare restore '')"
check_text "an empty machine has nothing to recover" 'if none is left: troupe restore FILE' "$(t spare recover --yes)"
check_text "and nothing to back up" 'Troupe is not running here' "$(t spare backup)"
check_text "a worker sets no address for the API" 'on a master' "$(t w1 config set "apiAddress=$NET.100")"
check_text "the empty machine is still empty" '^images$' "$(ls "$WORK/spare/data")"

# ---- files of another cluster
cluster spare init > /dev/null
t spare backup "$WORK/foreign" > /dev/null; t spare snapshot save "$WORK/foreign.snap" > /dev/null
check_text "a backup of another cluster is refused" 'a master of another cluster. Restore on.*reset --set-aside' "$(restore m1 foreign)"
check_text "so is its snapshot" 'this snapshot is of another cluster.*snapshot restore FILE --set-aside' "$(restore m1 foreign.snap)"
check_text "and it is not replaced" 'is of another cluster; choose another name' "$(t m1 backup "$WORK/foreign")"
check "the cluster has served on" ctl get configmap later
down spare; cluster spare reset --yes > /dev/null

# ---- recover
# A master writes missing files again a minute after its last look, so the test makes it look now.
rm "$WORK/m2/config/machines/w1.cert"; ctl annotate machine w1 look=now > /dev/null
await 70 test -e "$WORK/m2/config/machines/w1.cert"
mv "$WORK/m2/config/machines/m1.cert" "$WORK"
check "a master that has lost another one's file says so" until_true 60 says 'Do not recover here: the store has 2 voters' m2 status
check_text "and is not recovered" 'has the files of 1' "$(t m2 recover --yes)"
down m2
check_text "nor when it is stopped" 'has the files of 1' "$(t m2 recover --yes)"
mv "$WORK/m1.cert" "$WORK/m2/config/machines"; t m2 up -d > /dev/null
await 60 voters_are m2 2
down m1
await 60 says 'troupe recover --help' m2 status
down m2; cp -a "$WORK/m2/data/store/log" "$WORK/m2/log.sound"
printf 'damage' | dd of="$(printf '%s\n' "$WORK"/m2/data/store/log/*.seg | head -n 1)" bs=1 seek=200 conv=notrunc status=none
check_text "damaged data are not recovered" 'Recover on another master, or type .troupe restore' "$(t m2 recover --yes)"
rm -r "$WORK/m2/data/store/log"; mv "$WORK/m2/log.sound" "$WORK/m2/data/store/log"
t m2 up -d > /dev/null
check_text "the last master recovers" 'serves again, with m2 as its only master' "$(t m2 recover --yes)"
CTL_HOST=m2
check "it has all data" ctl get configmap later
t m2 snapshot save "$WORK/recovered.snap" > /dev/null
check "the worker follows" until_true 60 ctl exec steady -- true
check "the old master is rebuilt" rebuild m1
await 60 voters_are m2 2 || exit 1

# ---- restore on one of the masters
ctl create -f - > /dev/null <<< "{apiVersion: cluster.troupe.io/v1, kind: Machine, metadata: {name: late}, spec: {role: worker, publicKey: '$(printf '%040d' 1)'}}"
await 60 test -e "$WORK/m2/config/machines/late.cert"
down m1; down m2
mv "$WORK/m2/config/topology.yaml" "$WORK"
check_text "a master without its topology does not become the other one" 'has those of the master m1' "$(restore m2 plain)"
mv "$WORK/topology.yaml" "$WORK/m2/config"
rm -r "$WORK/m2/data/settings" # what it got when it joined
mv "$WORK/m2/config/apiserver.yaml" "$WORK"; echo '{kind: ApiServer}' > "$WORK/m2/config/apiserver.yaml"
check_text "a master without the keys of Secrets is told to name them" "encryptionKeys: $WORK/secrets.keys" "$(restore m2 plain)"
{ echo identity; cat "$WORK/secrets.keys"; } > "$WORK/off.keys"; chmod 600 "$WORK/off.keys"
echo "{kind: ApiServer, encryptionKeys: $WORK/off.keys}" > "$WORK/m2/config/apiserver.yaml"
echo "{kind: Gateway, auditPolicy: $WORK/absent.yaml, auditLog: $WORK/audit.log}" > "$WORK/m2/config/gateway.yaml"
said=$(restore m2 plain)
check_text "a restore says that encryption would end" 'stored UNENCRYPTED' "$said"
check_text "it fails at its start" 'the start did not finish' "$said"
check_text "its store is not recovered" 'that of an unfinished restore' "$(t m2 recover --yes)"
check_text "the restore of another file fails, too" 'the start did not finish' "$(restore m2 sealed -i "$WORK/age.key")"
mv "$WORK/apiserver.yaml" "$WORK/m2/config"; rm "$WORK/m2/config/gateway.yaml"
t m1 up -d > /dev/null
said=$(t m2 up -d)
check_text "up does not finish it" 'a restore into .* is unfinished' "$said"
check_text "nor does the command, while another master runs" 'the master m1 at .* still runs' "$(restore m2 plain)"
read -ra give_up < <(accept_words <<< "$said")
check "the advice gives it up" t m2 "${give_up[@]}"
check_text "typed again, it moves nothing" 'nothing was changed' "$(t m2 "${give_up[@]}")"
t m2 up -d > /dev/null
check "and later changes stay" until_true 60 ctl get configmap later
down m1
said=$(restore m2 plain)
check_text "the other master's backup is restored" 'serves again, with m2' "$said"
check_text "a machine that joined after the backup is named" 'joined after the backup.*: late\.$' "$said"
check_text "later changes are gone" 'not found' "$(ctl get configmap later 2>&1)"
check "its old data stay" compgen -G "$WORK/m2/data/store.before-*"
down m2; restore m1 plain > /dev/null; t m2 up -d > /dev/null
check "two restored masters get a command" until_true 60 says 'm1 is refused: .*token create --replace m1' m2 status
check "which names only machines" prints_no_line 'replace m1/' t m2 status
check "a rebuild joins them" rebuild m1
await 60 voters_are m2 2; down m1
touch "$WORK/m1/data/store/rejoin"
check_text "a master that is being rebuilt is not recovered" 'being rebuilt, and lacks data' "$(t m1 recover --yes)"

# ---- restore on an empty machine with another host name and address
down m2; power_cut m1
for h in m1 m2; do # back to the cluster of the backup
    mv "$WORK/$h/data/store" "$WORK/$h/store.aside"; cp -a "$(printf '%s\n' "$WORK/$h"/data/store.before-* | head -n 1)" "$WORK/$h/data/store"
done
rm "$WORK/secrets.keys"
echo '{kind: Backup, interval: 0s}' > "$WORK/spare/config/backup.yaml"
mkdir "$WORK/spare/config/backup.yaml.from-backup" # in the way of a file
check_text "a restore fails in its middle" 'from-backup: Is a directory' "$(restore spare sealed -i "$WORK/age.key" --node-ip "${IP_OF[spare]}")"
rmdir "$WORK/spare/config/backup.yaml.from-backup"
check_text "then no cluster starts" 'a restore into .* is unfinished' "$(t spare up -d)"
mv "$WORK/spare/config" "$WORK/config.aside"; mv "$WORK/spare/data/store" "$WORK/store.aside"
check_text "nor is one founded, if it had failed earlier" 'a restore into .* is unfinished' "$(t spare up -d)"
rm -rf "$WORK/spare/config"; mv "$WORK/config.aside" "$WORK/spare/config"; mv "$WORK/store.aside" "$WORK/spare/data/store"
check_text "and status names the restore" 'a restore into .* is unfinished' "$(t spare status)"
said=$(restore spare sealed -i "$WORK/age.key" --node-ip "${IP_OF[spare]}")
check_text "an empty machine becomes the master" 'serves again, with m1' "$said"
CTL_HOST=spare
check_text "Secrets can be read" '^swordfish$' "$(password)"
check_text "its Machine and admin.conf have the new address" "^${IP_OF[spare]} .*https://${IP_OF[spare]}:6443" \
    "$(ctl get machine m1 -o 'jsonpath={.spec.address}') $(grep server: "$WORK/spare/config/admin.conf")"
check_text "options that it had already stay, and the backup's lie beside them" 'recipients: .age1' "$(cat "$WORK/spare/config/backup.yaml.from-backup")"
check_text "they do not end the encryption" 'last backup was encrypted' "$(t spare backup)"
echo "{kind: Backup, interval: 0s, recipients: [], dir: $WORK/nas/troupe}" > "$WORK/spare/config/backup.yaml"
check_text "it writes no backup below the share of the lost master" 'nas, which is not mounted' "$(t spare backup)"
# It also knows a lost master that had this address, and whose name comes first.
sed "s/\"m2\"/\"a0\"/; s/${IP_OF[m2]}/${IP_OF[spare]}/; s/public-key = .*/public-key = \"$(printf '%040d' 2)\"/; /^#/d" \
    "$WORK/w1/config/machines/m2.cert" > "$WORK/w1/config/machines/a0.cert"
# shellcheck disable=SC2046
check "the worker joins with the printed line" cluster w1 join $(join_line <<< "$said")
check "its pod is reached" until_true 60 ctl exec steady -- true
check_text "in the container of the beginning" "^$running\$" "$(container)"
t m2 up -d > /dev/null
check "an old master that returns stops, and says why" until_true 60 says 'its cluster was replaced' m2 status
check "it is rebuilt" rebuild m2
check "and votes" until_true 60 voters_are spare 2

# ---- the master that made the backup returns; no link leads to it, and it connects to none
host_power_on m1; t m1 up -d > /dev/null
check "it stops, and says why" until_true 60 says "replaced by a restore at ${IP_OF[spare]}.*troupe reset" m1 status
check_text "it cannot be rebuilt under its name" 'another --node' "$(t m1 store rebuild --yes)"
down m1
check_text "a reset does not advise deleting the Machine" 'Another one has the name m1' "$(cluster m1 reset --yes)"
# shellcheck disable=SC2046
check "it joins under another name" t m1 join $(join_line <<< "$said") --node again
check "the new cluster is unharmed" voters_are spare 2

# ---- a master that was removed
ctl delete machine m2 > /dev/null
down m2; t m2 up -d > /dev/null
check "its status advises no recovery" until_true 60 says 'cluster serves at m1, without this master' m2 status
check_text "and it refuses one" 'the master m1 at .* still runs' "$(t m2 recover --yes)"

# ---- a master that joined after the backup types the printed lines
down m2; cluster m2 reset --yes > /dev/null
token=$(t spare token create | grep -oE -m 1 '\b[a-z0-9]{6}\.[a-z0-9]{16}' | cut -d . -f 1)
t spare user anna > /dev/null; t spare backup "$WORK/early" > /dev/null; ctl delete machine anna > /dev/null
t spare token delete "$token" > /dev/null
for last in 112 113; do on m2 ip address add "$NET.$last/24" dev eth0; done
on m2 iptables -t nat -A PREROUTING -d "$NET.113" -j DNAT --to-destination "$NET.112"
# shellcheck disable=SC2046
await 1 t m2 join $(t spare token create --master | join_line) --master --workload --node-ip "$NET.112" --address "$NET.113"
await 60 voters_are spare 2; down m2
said=$(restore spare early)
check_text "it gets a line with its role" 'troupe join .* --master --replace m2$' "$said"
check_text "so is a deleted user who has access again" 'have access again: anna\.' "$said"
check_text "and a deleted join token" "are valid: .*${token:-none}" "$said"
t m2 store rebuild --yes > /dev/null; t m2 up -d > /dev/null
# shellcheck disable=SC2046
check "it joins after its rebuild" t m2 join $(t spare token create --master | join_line) --master
await 60 voters_are spare 2 && await 60 ctl wait --for=condition=Ready node/m2 --timeout=30s
check_text "with its --address and --node-ip" "^$NET.113 $NET.112\$" \
    "$(ctl get machine m2 -o 'jsonpath={.spec.address}') $(ctl get node m2 -o 'jsonpath={.status.addresses[0].address}')"
check "and its --workload" prints_no_line control-plane ctl get node m2 -o 'jsonpath={.spec.taints}'

# ---- a snapshot from after a recovery, on a master that knows only the backup from before it
down m2
said=$(restore spare recovered.snap)
check_text "it is known by its CA" 'serves again, with m1' "$said"
check_text "and the master keeps its new address" "^${IP_OF[spare]}\$" "$(ctl get machine m1 -o 'jsonpath={.spec.address}')"
# shellcheck disable=SC2046
check "which the worker gets from the printed line" cluster w1 join $(join_line <<< "$said")
