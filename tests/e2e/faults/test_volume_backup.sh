#!/usr/bin/env bash
# Backups of volumes in a folder: one freeze for two claims, its ends, and restores of a claim, a namespace and all.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
# While $WORK/hang exists, restic hangs in a freeze. $WORK/visit names a volume that gets a file once, behind restic's back.
# $WORK/scribble names a file that changes in each pass.
mkdir "$WORK/bin" "$WORK/nas"
cat > "$WORK/bin/restic" << END
#!/bin/sh
[ ! -e $WORK/scribble ] || [ "\$2" != backup ] || { sleep 0.1; date +%N > "\$(cat $WORK/scribble)"; }
for mark in $WORK/w1/run/frozen/*; do
    [ -e \$mark ] && ! flock -n \$mark true || continue
    [ -e $WORK/hang ] && touch $WORK/hangs && exec sleep 600
    [ "\$2" = backup ] && grep -qsx "\${RESTIC_REPOSITORY##*/}" $WORK/visit && rm $WORK/visit || continue
    $(command -v restic) "\$@" && exec touch "$WORK/w1/data/volumes/\${RESTIC_REPOSITORY##*/}/visited"
done
exec $(command -v restic) "\$@"
END
chmod +x "$WORK/bin/restic"; PATH=$WORK/bin:$PATH
tools=$("$here/tests/fetch_kubectl" 33) || { skip "backups" "kubectl cannot be downloaded"; exit 0; }
kubectl() { on m1 "$tools/kubectl" --kubeconfig "$WORK/m1/config/admin.conf" "$@" 2>&1; }
lab_cluster 2
settings() { echo "{backupLocalCopy: false, backupInterval: 0s, backupKeep: 9, backupLocation: $WORK/nas, ${1:-}}" > "$WORK/m1/config/config.yaml"; }
in_pod() { ctl exec -n "${NS:-shop}" deployment/ledger -- sh -ec "$1"; }
claim() { # NAME CLASS [ANNOTATIONS]
    echo "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1, annotations: {${3:-}}},
        spec: {storageClassName: $2, accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}}"
    echo ---
}

ctl create namespace shop > /dev/null
ctl create secret generic -n shop login --from-literal=password=sesame > /dev/null
ctl create secret generic -n shop sh.helm.release.v1.a.v1 > /dev/null
ctl apply -n shop -f - > /dev/null << 'Y'
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {externalIPs: [192.0.2.7], ports: [{port: 80}]}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: share}, spec: {storageClassName: own, accessModes: [ReadWriteOnce],
 capacity: {storage: 1Gi}, nfs: {server: 192.0.2.8, path: /share}}}
Y
claim share own | ctl apply -n shop -f - > /dev/null
# The pod writes each line to /a and then to /b. It notes at its start by how many lines they differ.
{ claim a local-path; claim b local-sized; claim cache local-path 'troupe.io/backup: "false"'; cat << 'Y'; } | ctl apply -n shop -f - > /dev/null
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      terminationGracePeriodSeconds: 0
      affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference:
        {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]}}]}}
      containers:
      - name: c
        image: busybox
        command:
        - sh
        - -c
        - |
          touch /a/lines /b/lines; echo $(($(wc -l < /a/lines) - $(wc -l < /b/lines))) > /tmp/gap; cp /a/lines /b/lines
          while :; do echo >> /a/lines; echo >> /b/lines; usleep 20000; done
        livenessProbe: {exec: {command: ["true"]}, periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 2}
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
        volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: cache, mountPath: /cache}]
      volumes:
      - {name: a, persistentVolumeClaim: {claimName: a}}
      - {name: b, persistentVolumeClaim: {claimName: b}}
      - {name: cache, persistentVolumeClaim: {claimName: cache}}
Y
echo outside > "$WORK/outside"
await 90 in_pod "echo first > /a/word; echo x > /cache/x; ln -s $WORK/outside /a/link; mkdir -m 2750 /a/dir; chown 7:8 /a/dir
    echo x > /a/dir/file; chmod 4604 /a/dir/file; ln /a/dir/file /a/twin; truncate -s 20M /a/sparse; mkfifo /a/pipe; echo mine > /a/disk.img; chmod 751 /a"
volume_of() { ctl get pvc -n "${NS:-shop}" "$1" -o 'jsonpath={.spec.volumeName}'; }
VOLUME=$(volume_of a)
python3 -c 'import os, sys; os.setxattr(sys.argv[1], "user.colour", b"blue")' "$WORK/w1/data/volumes/$VOLUME/word"
facts() { in_pod 'cd /a; stat -c "%N %a %u:%g %h %F" . dir dir/file link pipe; stat -c "%s %b" sparse'; }
facts > "$WORK/facts"
is_whole() { in_pod "grep -x '[01]' /tmp/gap; grep -x $1 /a/word; [ \$(wc -l < /b/lines) -gt 9 -a \$PASSWORD = sesame ]"; } # WORD

ctl label node w1 disk=ssd > /dev/null

# ---- backups ------------------------------------------------------------------------------------------------------
check_text "status names the volumes without a backup" 'volumes: +2 in no backup: shop/[ab], shop/[ab]$' "$(t m1 status)"
check "which is a problem" has_problem BackupLocationMissing t m1 status
echo 'backupLocation: ""' > "$WORK/m1/config/config.yaml"
check "unless that is intended" lacks_problem BackupLocationMissing t m1 status
settings
check_text "the location needs a password" 'needs a password.*backup.env' "$(t m1 backup)"
check_text "check tries the location" 'backupLocation: .*needs a password' "$(t m1 check --no-traffic)"
check_text "and status shows that failure" 'last backup failed: .*needs a password' "$(t m1 status)"
ctl delete pv "$VOLUME" --wait=false > /dev/null # it stays in use
# shellcheck disable=SC2016
echo 'RESTIC_PASSWORD="$(cat password)"' > "$WORK/m1/config/backup.env"
check_text "a command is not taken for the password" 'backup.env:1: no shell reads' "$(t m1 backup)"
echo "export RESTIC_PASSWORD='open sesame'" > "$WORK/m1/config/backup.env"
echo "$VOLUME" > "$WORK/visit"
t m1 backup > "$WORK/backup.out"
check_text "both claims of the pod are copied" 'shop/[ab]: copied, frozen for.*shop/[ab]: copied.*verified' "$(xargs < "$WORK/backup.out")"
check_text "status says how old and how near the copies are" '2 in a backup, at most .* old; copies on their volume.s own machine: 2$' "$(t m1 status)"
echo 'backupKeep: 9' > "$WORK/m1/config/config.yaml"
check_text "the cluster has adopted the location" "^backup: +[0-9]+s old, in $WORK/nas$" "$(t m1 status)"
settings
snapshots() { restic --no-cache -r "$WORK/nas/volumes/$VOLUME" snapshots --json "$@"; }
RESTIC_PASSWORD=$(printf %s "volumes/$VOLUME" | openssl dgst -sha256 -hmac 'open sesame' -r | cut -d ' ' -f 1); export RESTIC_PASSWORD
check "the derived password opens the volume's repository" snapshots
check_text "but not that of the cluster" 'wrong password' "$(restic --no-cache -r "$WORK/nas/cluster" snapshots 2>&1)"
check "a file that came during the last pass is in the copy" restic --no-cache -r "$WORK/nas/volumes/$VOLUME" dump latest /data/visited
mv "$WORK/nas/cluster/config" "$WORK/config.away"; t m1 backup > /dev/null
check "a repository without its config is not founded again" test ! -e "$WORK/nas/cluster/config"
mv "$WORK/config.away" "$WORK/nas/cluster/config"
stays_away() { mv "$WORK/nas/$1" "$WORK/away"; grep 'has had copies' <<< "$(t m1 backup)" && test ! -e "$WORK/nas/$1" && mv "$WORK/away" "$WORK/nas/$1"; } # REPOSITORY
check "nor one that is away" stays_away cluster
ctl annotate pv "$VOLUME" troupe.io/backup-on-own-machine- > /dev/null # as on a share
check "nor that of a volume" stays_away "volumes/$VOLUME"
BETWEEN=$(date -u +%FT%TZ); wait_s 1

# ---- a freeze always ends -------------------------------------------------------------------------------------------
writes() { in_pod 'n=$(wc -l < /a/lines); sleep 0.2; [ $(wc -l < /a/lines) -gt $n ]'; }
touch "$WORK/hang"
settings 'backupFreezeTime: 9s'
check_text "past the time limit the copy fails" 'longer than its pods may be frozen' "$(t m1 backup)"
check "and the pod runs on" writes
check "that copy waits for the next backup" test ! -e "$WORK/m1/data/last-backup.hook-due"
check_text "status shows the failure" 'last copy of shop/. failed' "$(t m1 status)"
settings
hang() { rm -f "$WORK/hangs"; t m1 backup > /dev/null & JOBS+=($!); await 180 test -e "$WORK/hangs"; } # restic has a low priority
lines() { wc -l < "$WORK/w1/data/volumes/$VOLUME/lines"; }
has_thawed() { [ "$(lines)" -gt "$frozen_at" ]; }
hang; frozen_at=$(lines); rm "$WORK/hangs"; on w1 pkill -KILL -x 'troupe.*|exe'
check "the pod thaws when Troupe is killed" until_true 10 has_thawed
await 30 t w1 up -d
check "the backup goes on when the node is back" until_true 180 test -e "$WORK/hangs"
frozen_at=$(lines); on w1 pkill -KILL -f 'node-step'
check "the pod thaws when the guard of its freeze is killed, too" until_true 10 has_thawed
rm "$WORK/hang"; wait "${JOBS[-1]}"
check_text "no probe has killed it" '^0$' "$(ctl get pods -n shop -o 'jsonpath={.items[*].status.containerStatuses[*].restartCount}')"

POD=$(ctl get pods -n shop -o name)
ctl annotate -n shop "$POD" 'troupe.io/before-backup=echo second > /a/word' 'troupe.io/after-backup=echo later > /a/word' > /dev/null
# The last write to a mapped page that is dirty leaves the file's times as they are.
python3 - "$WORK/w1/data/volumes/$VOLUME" << 'END' & mapper=$!; JOBS+=("$mapper")
import mmap, pathlib, sys, time
folder = pathlib.Path(sys.argv[1])
(folder / "mapped").write_text("early")
with open(folder / "mapped", "r+b") as file, mmap.mmap(file.fileno(), 0) as page:
    while (folder / "word").read_text() != "later\n":
        page[:] = b"early"
        time.sleep(0.01)
    page[:] = b"final"
END
ctl create -f - > /dev/null << 'Y'
{kind: ValidatingAdmissionPolicy, apiVersion: admissionregistration.k8s.io/v1, metadata: {name: refuse}, spec: {
 matchConstraints: {resourceRules: [{apiGroups: [troupe.io], apiVersions: [v1], operations: [CREATE], resources: [backups]}]},
 validations: [{expression: 'false', message: no writes}]}}
---
{kind: ValidatingAdmissionPolicyBinding, apiVersion: admissionregistration.k8s.io/v1, metadata: {name: refuse},
 spec: {policyName: refuse, validationActions: [Deny]}}
Y
is_refused() { fails_with 'no writes' kubectl create --dry-run=server -f - <<< '{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: x}}'; }; await 30 is_refused
said=$(t m1 backup | tr '\n' ' '); ctl delete validatingadmissionpolicybinding refuse > /dev/null
check_text "a file is written although the object is refused" 'writes only the file.*no writes.*verified.*nothing has gone to the backup repository' "$said"
await 30 kubectl create --dry-run=server -f - <<< '{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: x}}'
check_text "a pod with commands is not frozen" 'copied, frozen for 0 ms' "$(t m1 backup)"
check "and its second command runs" in_pod 'grep -x later /a/word'
check_text "only whole copies are left" '^2 2$' "$(snapshots | jq length) $(snapshots --tag whole | jq length)"
wait "$mapper"; echo "$WORK/w1/data/volumes/$VOLUME/scribbled" > "$WORK/scribble"
kubectl apply -f - > /dev/null <<< '{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: by-hand}}'
check "an object makes a backup" kubectl wait --for=condition=Complete backup/by-hand --timeout=300s
rm "$WORK/scribble"
check "it has no password" prints_no_line "sesame|$RESTIC_PASSWORD" kubectl get backup by-hand -o yaml
kubectl get backup by-hand -o json | jq 'del(.status) | .metadata |= {name: "copy", annotations}' | kubectl create -f - > /dev/null
check "its copy does not run" kubectl wait --for=jsonpath='{.status.phase}'=Abandoned backup/copy --timeout=60s
check_text "status names a copy whose files have changed meanwhile" 'NOT of one moment: shop/' "$(t m1 status)"
check_text "the next backup has the last write to a mapped file" '^final$' "$(restic --no-cache -r "$WORK/nas/volumes/$VOLUME" dump latest /data/mapped)"
ctl annotate -n shop "$POD" --overwrite 'troupe.io/before-backup=touch /tmp/begun; sleep 3; touch /tmp/locked' 'troupe.io/after-backup=rm /tmp/locked && rm /tmp/begun' > /dev/null
signal_backup() { # SIGNAL
    on m1 sh -c "echo \$\$ > $WORK/pid; exec '$BIN/troupe' backup --data $WORK/m1/data" > /dev/null 2>&1 & JOBS+=($!)
    await 60 in_pod 'test -e /tmp/begun'; on m1 kill "-$1" "$(< "$WORK/pid")"; wait "${JOBS[-1]}"
}
signal_backup TERM
check "the second command also runs after an interruption, when the first one has ended" in_pod 'test ! -e /tmp/begun'
check_text "status counts that backup as failed" 'last backup failed: it was given up' "$(t m1 status)"
failed_metric() { troupe m1 metrics --data "$WORK/m1/data" --run-dir "$WORK/m1/run" | sed -n 's/^troupe_backup_failed.* //p'; }
check_text "so does the metric" '^1$' "$(failed_metric)"
ctl annotate -n shop "$POD" --overwrite 'troupe.io/before-backup=touch /tmp/begun; sleep 3; echo second > /a/word' 'troupe.io/after-backup=echo later > /a/word; touch /tmp/again' > /dev/null
signal_backup HUP; troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; await 30 t m1 up -d
check "a backup goes on after a hangup and a restart of its master" until_true 300 in_pod 'test -e /tmp/again'
is_good() { [ "$(failed_metric)" = 0 ]; }
check "which ends the failure" until_true 60 is_good

# ---- restores in the running cluster ----------------------------------------------------------------------------------
check_text "a claim in use is not overwritten" 'uses the claim' "$(t m1 restore --only shop/a --yes)"
on m1 sh -c "echo \$\$ > $WORK/pid; exec '$BIN/troupe' restore --only shop/b --as spare --yes --data $WORK/m1/data" > /dev/null 2>&1 & JOBS+=($!)
has_restore() { ctl get restores | grep shop/b; }
await 120 has_restore; on m1 kill -HUP "$(< "$WORK/pid")" 2> /dev/null; wait "${JOBS[-1]}"
check "a claim comes back beside it, also after a hangup" kubectl wait --for=condition=Complete restore --all --timeout=120s
check "the master keeps no objects of that backup" prints_no_line . ls "$WORK/m1/data/restores"
check_text "and counts for backups although no pod has used it" '1 restored from a backup, and not copied since: shop/spare' "$(t m1 status)"
restore_by_hand() { # NAME SPEC
    kubectl apply -f - <<< "{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: $1}, spec: $2}" && kubectl wait --for=condition=Complete "restore/$1" --timeout=120s
}
check "an object fetches missing volumes" restore_by_hand volumes '{missingVolumes: true}'
for spec in 'deleted: {resource: svc, namespace: shop, name: web}' 'only: {namespace: shop}'; do
    ctl delete -n shop service/web > /dev/null
    check "an object with ${spec%%:*} brings a Service back" restore_by_hand "${spec%%:*}" "{$spec}"
    check "which is there" ctl get -n shop service/web
done
plan() { t m1 restore --only shop --as copy --dry-run | tr '\n' ' '; }
check "a claim that was created only once has no earlier one" prints_no_line 'earlier claim' plan
check_text "a copy does not take a volume of the original" 'copy/share: is created EMPTY, in the class local-path' "$(plan)"
check_text "nor its release of Helm" 'sh.helm.release.v1.a.v1: is left out' "$(plan)"
check_text "a namespace comes back under another name, on another node" 'a: restored on w2, as of ([^ ]+) copy/b: restored on w2, as of \1$' \
    "$(t m1 restore --only shop --as copy --to w2 --before "$BETWEEN" --yes | grep -v '^# ' | xargs)"
NS=copy check "both claims are of one moment" until_true 90 is_whole first
NS=copy check "a file with the name of a sized volume's image stays a file" in_pod 'grep -x mine /a/disk.img'
NS=copy check "owners, modes, links and holes are the same" diff "$WORK/facts" <(NS=copy facts)
check_text "and extended attributes" blue "$(python3 -c 'import os, sys; print(os.getxattr(sys.argv[1], "user.colour"))' "$WORK/w2/data/volumes/$(NS=copy volume_of a)/word")"
check_text "the copy of a Service has no externalIPs" '^web$' "$(ctl get service -n copy web -o 'jsonpath={.metadata.name}{.spec.externalIPs}')"
NS=copy check "a claim that has opted out is empty" in_pod 'test ! -e /cache/x'
ctl scale -n copy deployment/ledger --replicas=0 > /dev/null
await 60 prints_no_line ledger ctl get pods -n copy
check_text "replacing data is asked for" 'REPLACED.*nothing was changed' "$(t m1 restore --only shop/a --as copy/a < /dev/null | xargs)"
check "a claim gets the newest copy" until_true 30 t m1 restore --only shop/a --as copy/a --yes
check "which has what the first command wrote" grep -x second "$WORK/w2/data/volumes/$(NS=copy volume_of a)/word"
check_text "data of another class are refused before the download" 'a has the class local-path' "$(t m1 restore --only shop/b --as copy/a --dry-run)"
ctl apply -n copy -f - > /dev/null <<< "$(claim small local-sized | sed s/32Mi/16Mi/)"
check_text "so is a claim that is too small" 'small is smaller than it was' "$(t m1 restore --only shop/b --as copy/small --dry-run)"
check_text "a node with a taint is named" 'tolerate its taint' "$(t m1 restore --only shop --as other --to m1 --dry-run)"
ctl create configmap own > /dev/null; ctl delete -n copy service/web > /dev/null
check_text "a namespace in use is not mixed with another one" 'default is ANOTHER one.*--namespace-uid.*nothing was changed' \
    "$(t m1 restore --only shop --as default --yes | tr '\n' ' ')"
check "a copy is not another one for the same command" prints_no_line ANOTHER plan
ctl delete namespace copy --wait=false > /dev/null
claim lazy local-path | ctl apply -n shop -f - > /dev/null
check_text "sized data do not go to a claim of another class" 'lazy has the class local-path' "$(t m1 restore --only shop/b --as lazy --yes)"

# ---- all machines are lost --------------------------------------------------------------------------------------------
for h in m1 w1 w2; do end_host $h; done
host_add new 21; host_add w3 22; images; lab_kubelet w3; lab_kubelet new
export RESTIC_PASSWORD='open sesame'
begin_restore() {
    rm -f "$WORK/restore.out"
    t new restore --location "$WORK/nas" --before "$BETWEEN" --node-ip "${IP_OF[new]}" --yes > "$WORK/restore.out" &
    JOBS+=($!)
    await 90 grep 'Waiting for node w1' "$WORK/restore.out"
}
begin_restore
ctl_on new create configmap meanwhile > /dev/null
on new sh -c 'kill "$(pgrep -of "^[^ ]*troupe restore")"'; wait "${JOBS[-1]}"
begin_restore
check "a restore that is typed again keeps what the cluster has accepted" ctl_on new get configmap meanwhile
check "the advice keeps the time" until_true 10 grep -e "restore --volumes .*--before $BETWEEN" "$WORK/restore.out"
# shellcheck disable=SC2034
CTL_HOST=new
# shellcheck disable=SC2046
check "an empty worker joins under the old name" t w3 join $(replace_line w1 < "$WORK/restore.out") --node-ip "${IP_OF[w3]}"
check_text "with the labels of the lost one" '^ssd$' "$(ctl get node w1 -o 'jsonpath={.metadata.labels.disk}')"
check "and advises a backup only at its end" until_true 60 sh -c "tail -n 1 $WORK/restore.out | grep 'sudo troupe backup$'"
check "the pod goes on with them" until_true 120 is_whole first
check_text "the backup that has written the file does not go on" 'Abandoned' "$(ctl get backups)"
check_text "a second fetch overwrites nothing" 'shop/a: w1 has its folder' "$(t new restore --volumes)"
mv "$WORK/new/config/config.yaml" "$WORK/config.away"; echo 'backupKeep: many' > "$WORK/new/config/config.yaml"
t new backup > /dev/null; mv "$WORK/config.away" "$WORK/new/config/config.yaml" # one that writes no file changes nothing
check "a restored cluster sends no backup, and says so" has_problem BackupsHeld t new status
apply_text '{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: trial}}' > /dev/null; await 120 ctl wait --for=condition=Failed backup/trial
check_text "also not for an object" 'not in backupLocation.*trial' "$(ctl get backup trial)"
echo "RESTIC_PASSWORD=$RESTIC_PASSWORD" > "$WORK/new/config/backup.env"
password=$(printf %s "volumes/$VOLUME" | openssl dgst -sha256 -hmac "$RESTIC_PASSWORD")
check "the former cluster makes a copy, as after a trial" env RESTIC_PASSWORD="${password##* }" \
    restic --no-cache -r "$WORK/nas/volumes/$VOLUME" backup --host troupe --tag draft,whole,shop/a "$WORK/restore.out"
check_text "the fetched folder is named as older" 'shop/a: FAILED: .*later copy.*restore --only shop/a' "$(t new restore --volumes)"
status_says() { t new status | grep "$1"; }
check "also by status" until_true 60 status_says 'shop/a: a later copy is not from this folder'
refusal=$(t new backup)
check_text "and does not become the newest copy" 'shop/a: FAILED: .*later copy' "$refusal"
# shellcheck disable=SC2046
check "the advice keeps it" ctl $(grep -om 1 'annotate --overwrite pv [^`]*' <<< "$refusal")
check_text "a typed backup goes to the location" 'shop/a: copied' "$(t new backup)"

# ---- a claim that is being deleted; one that was created again ----------------------------------------------------------
ctl patch pv "$(volume_of b)" -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' > /dev/null
in_pod 'echo last-of-b > /b/word'; ctl delete -n shop pvc/b --wait=false > /dev/null; t new backup > /dev/null; wait_s 2
check "the copy of a claim that only its pod keeps is found" t new restore --only shop/b --as kept --yes
check_text "and keeps the policy Retain" Retain "$(ctl get pv "$(volume_of kept)" -o 'jsonpath={.spec.persistentVolumeReclaimPolicy}')"
ctl scale -n shop deployment/ledger --replicas=0 > /dev/null; await 60 prints_no_line '^b ' ctl get pvc -n shop
claim b local-sized | ctl apply -n shop -f - > /dev/null; t new backup > /dev/null
refusal=$(t new restore --only shop/b --yes)
check_text "a claim without a copy gets no other data by itself" 'earlier claim shop/b.*--backup.*has no data' "$(xargs <<< "$refusal")"
check "but with the advice" t new restore --only shop/b --yes --backup "$(sed -n 's/.*add --backup //p' <<< "$refusal")"
check "which names its last copy" on w3 grep -qa last-of-b "$WORK/w3/data/volumes/$(volume_of b)/disk.img"

# ---- a folder that is lost or renamed; a retained volume -------------------------------------------------------------------
scale() { ctl scale -n shop deployment/ledger --replicas="$1" > /dev/null; }
ctl patch -n shop deployment/ledger -p '{"spec": {"template": {"metadata": {"annotations": {"troupe.io/after-backup": "touch /tmp/copied"}}}}}' > /dev/null
scale 1; await 90 in_pod 'echo third > /a/word; echo newest > /b/word'; t new backup > /dev/null
check "a second command runs without a first one" in_pod 'test -e /tmp/copied'
check_text "a claim that was created again and copied does not hide the earlier one" 'earlier claim shop/b.*--backup' \
    "$(t new restore --only shop/b --as newest --yes)"
check "the first copy of a new volume is used" on w3 grep -qa newest "$WORK/w3/data/volumes/$(volume_of newest)/disk.img"
volumes=$WORK/w3/data/volumes
mkdir -p "$volumes/$VOLUME/bucket/troupe/volumes/$VOLUME/keys"
check_text "a volume that holds its own repository is not copied" 'shop/a: FAILED: .*contains its own backup repository' "$(t new backup)"
mv "$volumes/$VOLUME" "$volumes/.earlier"; mkdir "$volumes/$VOLUME"
check_text "a folder that was replaced under its pod is not copied" 'shop/a: FAILED: .*was replaced' "$(t new backup)"
check "and status names it" until_true 60 status_says 'still writes to the earlier folder'
rmdir "$volumes/$VOLUME"; mv "$volumes/.earlier" "$volumes/$VOLUME"
until_true 30 rm -r "$volumes/$VOLUME" > /dev/null
check_text "no copy is fetched under a running pod" 'shop/a: FAILED: .*still uses the deleted folder' "$(t new restore --volumes)"
scale 0; await 60 prints_no_line ledger ctl get pods -n shop
wait_s 1; with_data=$(date -u +%FT%TZ); wait_s 1
mkdir "$volumes/$VOLUME"; on w3 mount -t tmpfs none "$volumes/$VOLUME"; t new backup > /dev/null
refusal=$(t new restore --only shop/a --before "$with_data" --yes) advice=$(sed -n 's/.*type on its node: //p' <<< "$refusal")
check_text "a volume on its own disk is not replaced" 'disk of its own, so the data are in' "$refusal"
check "but the advice restores it" on w3 sh -ec "${advice//sudo /}; grep -x third $volumes/$VOLUME/word"
on w3 umount "$volumes/$VOLUME"; fetched=${advice#sudo cp -a }; rm -r "${fetched%%/. *}"
check_text "a volume whose own disk is not mounted is not copied" 'shop/a: FAILED: .*mount' "$(t new backup)"
rmdir "$volumes/$VOLUME"; rm "$volumes/.claims/.$VOLUME.disk"
mkdir "$volumes/renamed"; cp "$volumes/.claims/$VOLUME" "$volumes/.claims/renamed"
check_text "nor beside another folder of the claim" 'shop/a: FAILED: .*volume restore renamed shop/a' "$(t new restore --volumes)"
cache=$(volume_of cache)
ctl patch pv "$cache" -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' > /dev/null; ctl delete -n shop pvc/cache > /dev/null
t new backup > /dev/null
check "a volume stays out of backups after its claim" test ! -e "$WORK/nas/volumes/$cache"
mkdir "$WORK/nas2"; echo "backupLocation: $WORK/nas2" > "$WORK/new/config/config.yaml"
check_text "status tells the copies of an earlier location apart" 'in ANOTHER backup repository' "$(t new status)"
ctl apply -n shop -f - > /dev/null << 'Y'
{apiVersion: batch/v1, kind: CronJob, metadata: {name: both}, spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
 containers: [{name: c, image: busybox}], volumes: [{name: a, persistentVolumeClaim: {claimName: kept}}, {name: b, persistentVolumeClaim: {claimName: newest}}]}}}}}}
Y
t new backup > /dev/null
time_of() { # CLAIM
    local volume; volume=$(volume_of "$1")
    RESTIC_PASSWORD=$(printf %s "volumes/$volume" | openssl dgst -sha256 -hmac 'open sesame' -r | cut -d ' ' -f 1) \
        restic --no-cache -r "$WORK/nas2/volumes/$volume" snapshots --json | jq -r '.[-1].time'
}
check_text "the claims of a CronJob are of one moment" '^(20[^ ]+) \1$' "$(time_of kept) $(time_of newest)"
check "a new location gets the volumes that the old one has just got" test -e "$WORK/nas2/volumes/$(volume_of newest)"
sized=$volumes/$(volume_of newest)
ln -sfT data "$sized/mount/data"
check "only another mount namespace has a volume, as a pod with a hostPath may" on w3 sh -ec "
    mountpoint -q $sized/mount || mount -o loop $sized/disk.img $sized/mount
    unshare -m sh -c 'sleep 600 > /dev/null 2>&1 &'
    umount $sized/mount; test -L $sized/mount/data"
ctl create namespace again > /dev/null
check_text "that volume is copied" 'shop/newest: copied' "$(t new backup)"; wait_s 2
ctl delete namespace again > /dev/null; ctl create namespace again > /dev/null; t new backup > /dev/null
check_text "a namespace that was created again does not hide the earlier one" 'created AGAIN.*--before' "$(t new restore --only again --dry-run)"
