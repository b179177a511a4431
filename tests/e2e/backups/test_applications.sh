#!/usr/bin/env bash
# Three masters and a worker run a database from an imported image, and sites on folders that have joined. After the loss
# of a worker, of a master and of all machines, they answer with their data. Only `restore` and lines of `join` are typed.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
lab_new
declare -A HOST_OF
NEXT=11
machine() { # HOST NODE: an empty one, which has only the image of sandboxes
    host_add "$1" $((NEXT++)); lab_kubelet "$1"; lab_long_timeouts "$1"; HOST_OF[$2]=$1
    mkdir "$WORK/$1/data/images"; cp "$WORK/archives/pause.tar" "$WORK/$1/data/images/"
}
lose() { end_host "${HOST_OF[$1]}"; rm -rf "${WORK:?}/srv-$1"; } # NODE
join_with() { local words; read -ra words <<< "$2"; t "$1" join "${words[@]}" --node-ip "${IP_OF[$1]}" "${@:3}"; } # HOST LINE [OPTION…]
line_for() { t "$CTL_HOST" token create --replace "$1" | replace_line "$1"; } # NODE
has_voters() { [ "$(t "$CTL_HOST" member list | grep -cw voter)" = "$1" ]; }
application() { # NAME NODE VOLUME: it writes "empty" if it starts without its data
    await 30 apply_text "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {selector: {matchLabels: {app: $1}}, template: {metadata: {labels: {app: $1}},
        spec: {nodeSelector: {kubernetes.io/hostname: $2}, terminationGracePeriodSeconds: 0, volumes: [{name: d, $3}],
        containers: [{name: c, image: busybox, command: [sh, -c, 'test -e /d/word || echo empty > /d/word; sleep 9999'], volumeMounts: [{name: d, mountPath: /d}]}]}}}}"
    await 90 ctl exec "deployment/$1" -- sh -c "test -e /d/word && echo $1 > /d/word"
}
all_answer() { local name; for name in db site wiki; do [ "$(ctl exec "deployment/$name" -- cat /d/word)" = $name ] || return 1; done; }

images || exit 1
ln -s "${TROUPE_TEST_IMAGES:-$here/build/images}" "$WORK/archives"
for h in m1 m2 m3 w1; do machine $h $h; done
CTL_HOST=m1
line=$(cluster m1 init --master-token --workload | join_line)
for h in m2 m3; do check "$h joins" join_with $h "$line" --master --workload; done
check "w1 joins" join_with w1 "$line"
await 60 has_voters 3
check "one master imports the image" t m1 image import "$WORK/archives/busybox.tar"
await 30 apply_text "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
application db w1 'persistentVolumeClaim: {claimName: db}'
application site w1 "hostPath: {path: $WORK/srv-w1/site, type: DirectoryOrCreate}"
await 30 apply_text "{apiVersion: v1, kind: PersistentVolume, metadata: {name: wiki}, spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: $WORK/srv-m1/wiki}}}"
await 30 apply_text "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: wiki}, spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
application wiki m1 'persistentVolumeClaim: {claimName: wiki}'
check "the folder of a hostPath joins" t m2 volume add-folder "w1:$WORK/srv-w1/site"
check "so does that of a PersistentVolume" t m2 volume add-folder "m1:$WORK/srv-m1/wiki"
mkdir "$WORK/nas"
t m1 backup --set-up "$WORK/nas" > "$WORK/backup.env"
check_text "a backup copies the images" 'imported-images: copied' "$(t m1 backup)"
check_text "and is good" ' good' "$(t m2 backup --list | sed -n 2p)"

# ---- one machine is lost ------------------------------------------------------------------------------------------
lose w1; machine a w1
await 60 line_for w1
check_text "the worker's successor fetches its folder" 'srv-w1/site: restored on w1' "$(until_true 60 join_with a "$(line_for w1)" > /dev/null; cat "$WORK/last")"
check "all answer with their data" until_true 120 all_answer

await 120 eval 'ctl get node m2 -o yaml | grep "imported-images:.*busybox"'
lose m1; CTL_HOST=m2; machine b m1
mkdir -p "$WORK/srv-m1/wiki"; on b mount -t tmpfs disk "$WORK/srv-m1/wiki" # a new disk
await 60 line_for m1
check_text "so does that of the master, onto an empty disk" 'srv-m1/wiki: restored on m1' "$(until_true 60 join_with b "$(line_for m1)" > /dev/null; cat "$WORK/last")"
check "all answer with their data" until_true 120 all_answer
check "the next backup succeeds" t m2 backup
check_text "and is good" ' good' "$(t m2 backup --list | sed -n 2p)"
ORIGIN=$(t m2 backup --list | sed -n '2s/-.*//p')

# ---- all are lost -------------------------------------------------------------------------------------------------
for name in m1 m2 m3 w1; do lose $name; machine "n$name" $name; done
CTL_HOST=n$ORIGIN
install -m 600 "$WORK/backup.env" "$WORK/$CTL_HOST/config/backup.env"
t "$CTL_HOST" restore --location "$WORK/nas" --node-ip "${IP_OF[$CTL_HOST]}" --yes > "$WORK/restore.out" & JOBS+=($!)
await 120 grep 'Waiting for node' "$WORK/restore.out"
check_text "the images are back before the cluster starts" 'imported images that are back.*serves again' "$(tr '\n' ' ' < "$WORK/restore.out")"
for name in m1 m2 m3 w1; do
    [ $name = "$ORIGIN" ] || check "$name is back by its line" join_with "n$name" "$(replace_line $name < "$WORK/restore.out")"
done
code=0; wait "${JOBS[-1]}" || code=$? # `check` has a subshell, which cannot wait for it
check "the restore ends" test $code = 0
check "all answer with their data" until_true 120 all_answer
check_text "nothing is left to fetch" 'no imported image that this master lacks' "$(t "$CTL_HOST" restore --images)"
check "the restored cluster goes on with the same copies" t "$CTL_HOST" backup
check_text "in a good backup" ' good' "$(t "$CTL_HOST" backup --list | sed -n 2p)"
