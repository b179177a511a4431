#!/usr/bin/env bash
# What changes while a Restore runs, or between two of them: claims, namespaces, backups and controllers.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# A download waits while $WORK/hold exists, and fails while $WORK/fail does.
mkdir "$WORK/bin" "$WORK/nas"
cat > "$WORK/bin/restic" << END
#!/bin/sh
if [ "\$1" = restore ] || [ "\$2" = restore ]; then
    [ ! -e $WORK/fail ] || exit 1
    while [ -e $WORK/hold ]; do touch $WORK/held; sleep 0.1; done
fi
exec $(command -v restic) "\$@"
END
chmod +x "$WORK/bin/restic"; PATH=$WORK/bin:$PATH
lab_cluster 2
echo "{backupInterval: 0s, backupKeep: 9, backupLocation: $WORK/nas}" > "$WORK/m1/config/config.yaml"
install -m 600 /dev/stdin "$WORK/m1/config/backup.env" <<< RESTIC_PASSWORD=sesame
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST WORD…
quiet() { ctl "$@" > /dev/null; }
claim() { # NAMESPACE
    quiet apply -n "$1" -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}'
}
is_unused() { ! compgen -G "$WORK/w?/data/pods/*/volumes/.claims/pvc-*"; }
start_pod() { # NAMESPACE NODE COMMAND
    ctl apply -n "$1" -f - <<< "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {restartPolicy: Never,
        nodeSelector: {kubernetes.io/hostname: $2}, volumes: [{name: d, persistentVolumeClaim: {claimName: db}}],
        containers: [{name: c, image: busybox, command: [sh, -c, '$3'], volumeMounts: [{name: d, mountPath: /d}]}]}}"
}
on_claim() { # The same, and prints its output.
    await 30 start_pod "$@"
    await 60 ctl wait -n "$1" pod/p '--for=jsonpath={.status.phase}=Succeeded'
    ctl logs -n "$1" p; quiet delete -n "$1" pod/p
    await 60 is_unused
}
restore() { quiet apply -f - <<< "{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: $1}, spec: $2}"; } # NAME SPEC
has_ended() { ctl get restore "$1" -o 'jsonpath={.status.completionTime}' | grep .; }
outcome() { await 120 has_ended "$1"; ctl get restore "$1" -o 'jsonpath={.status.phase}: {.status.message}'; }
hold_download() { rm -f "$WORK/held"; touch "$WORK/hold"; restore "$@"; await 60 test -e "$WORK/held"; }
delete_claim() { quiet delete -n "$1" pvc/db; await 60 prints_no_line " $1/db " ctl get pv; }

quiet create namespace shop; quiet create -n shop secret generic login
claim shop; on_claim shop w1 'echo good > /d/word'
check "a backup" t m1 backup

on_claim shop w1 'echo damage > /d/word'
mkfifo "$WORK/answer"
t m1 restore --only shop/db <> "$WORK/answer" > "$WORK/asked" & JOBS+=($!)
await 60 grep 'The objects are of' "$WORK/asked"
check "another one while a restore asks" t m1 backup
echo y > "$WORK/answer"; wait "${JOBS[-1]}"
check_text "the restore takes the copy that it has shown" '^good$' "$(on_claim shop w1 'cat /d/word')"

hold_download given-up '{only: {namespace: shop, claim: db, newClaim: other}}'
quiet patch restore given-up --type=merge -p '{"spec": {"cancel": true}}'
check_text "a restore is given up in its download" '^Cancelled' "$(outcome given-up)"
check_empty "and leaves none of it" ls -A "$WORK/w1/data/volumes/.copies"

hold_download overtaken '{only: {namespace: shop, claim: db}}'
delete_claim shop; claim shop; on_claim shop w1 'echo new > /d/word'
rm "$WORK/hold"
check_text "a claim that is made anew during the download is named" '^Failed.*keeps its data' "$(outcome overtaken)"
check_text "and has its data" '^new$' "$(on_claim shop w1 'cat /d/word')"

quiet delete namespace shop --timeout=90s; await 60 prints_no_line ' shop/db ' ctl get pv
wait_s 1; touch "$WORK/fail"; restore first '{only: {namespace: shop}}'
check_text "a failed download leaves an empty namespace" '^Failed' "$(outcome first)"
rm "$WORK/fail"
check "which the next backup has" t m1 backup
quiet delete namespace shop --timeout=90s; restore second '{only: {namespace: shop}}'
check_text "a restore of that is no success" '^Failed.*created again.*spec.before to 2' "$(outcome second)"
restore third "{only: {namespace: shop}, before: '$(outcome second | grep -o '[^ ]*$')'}"
check_text "and its advice works" '^Succeeded' "$(outcome third)"
check "with the claim" ctl get -n shop pvc/db
quiet delete -n shop secret/login
check "a backup of a part of that namespace" t m1 backup
restore fourth '{only: {namespace: shop}}'
check_text "is not taken for the whole" '^Failed.*created again' "$(outcome fourth)"
quiet create -n shop secret generic login
check "one of all its objects" t m1 backup
restore fifth '{only: {namespace: shop}}'
check_text "lacks nothing" '^Succeeded' "$(outcome fifth)"

# An undelete fails after it has made the data wait. Then the name of the namespace goes to another team.
quiet create namespace team; claim team; on_claim team w1 'echo secret > /d/word'; delete_claim team
quiet create quota -n team none --hard=persistentvolumeclaims=0
await 30 ctl wait -n team quota/none '--for=jsonpath={.status.hard.persistentvolumeclaims}=0'
check_text "a quota refuses an undelete" 'exceeded quota' "$(t m1 undelete pvc/db -n team --yes)"
check_text "which finds its data again" 'is created, with .*data' "$(t m1 undelete pvc/db -n team --dry-run)"
quiet delete namespace team --timeout=90s; quiet create namespace team
claim team; on_claim team w2 'echo own > /d/word'; delete_claim team; rm -r "$WORK"/w2/data/volumes/.trash/pvc-*
check_text "but the next team does not" 'is created EMPTY' "$(t m1 undelete pvc/db -n team --dry-run)"
quiet create namespace gone; claim gone; on_claim gone w2 'echo secret > /d/word'; delete_claim gone
await 30 t w1 volume restore "$(t w1 volume list | awk '$2 == "shop/db" && /^trash/ {print $1; exit}')" gone/db \
    --namespace-uid "$(ctl get namespace gone -o 'jsonpath={.metadata.uid}')"
check_text "a claim is not erased while other data wait for its name on any node" 'waits for a claim of that name' "$(t m1 undelete pvc/db -n gone --erase --yes)"
quiet create namespace old; claim old; on_claim old w1 'echo kept > /d/word'
volume=$(ctl get -n old pvc/db -o 'jsonpath={.spec.volumeName}')
quiet patch pv "$volume" -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}'
renamed=$(ctl get pv "$volume" -o json | jq 'del(.spec.claimRef, .status) | .metadata = {name: "renamed"}')
quiet delete namespace old --timeout=90s; quiet delete pv "$volume"; quiet create -f - <<< "$renamed"
check_text "an erase names a renamed copy of the claim's volume" 'volume renamed keeps' "$(t m1 undelete pvc/db -n old --erase --yes)"
check "and leaves its data" grep -x kept "$WORK/w1/data/volumes/$volume/word"
quiet delete pv renamed
quiet create namespace old; claim old; on_claim old w1 'echo kept > /d/word'
volume=$(ctl get -n old pvc/db -o 'jsonpath={.spec.volumeName}')
quiet patch pv "$volume" -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}'
quiet delete namespace old --timeout=90s; quiet delete pv "$volume"
quiet apply -f - <<< "{apiVersion: v1, kind: PersistentVolume, metadata: {name: own}, spec: {capacity: {storage: 1Mi},
    accessModes: [ReadWriteOnce], hostPath: {path: $WORK/w1/data/volumes/$volume}}}"
check_text "an erase names a volume of the user in the claim's folder" 'volume own keeps' "$(t m1 undelete namespace/old --erase --yes)"
check "and leaves its data" grep -x kept "$WORK/w1/data/volumes/$volume/word"

mkdir -p "$WORK/m1/config/manifests"
echo '{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: again}, spec: {missingVolumes: true}}' > "$WORK/m1/config/manifests/r.yaml"
is_refused() { t m1 status | grep 'this Restore would run again'; }
check "the manifests folder takes no operation" until_true 60 is_refused
rm "$WORK/m1/config/manifests/r.yaml"

quiet create namespace many
seq 1000 | sed 's/.*/--- {apiVersion: v1, kind: ConfigMap, metadata: {name: c&}, data: {a: b}}/' | quiet create -n many -f -
check "a backup of many objects" t m1 backup
restore many '{only: {namespace: many, newNamespace: copy}}'
await 60 ctl get -n copy configmap/c500; kill_actors m1
check_text "their restore goes on after a kill" '^Succeeded' "$(outcome many)"
check_text "to the last one" '^1000$' "$(ctl get configmaps -n copy -o name | grep -c '/c[0-9]')"
