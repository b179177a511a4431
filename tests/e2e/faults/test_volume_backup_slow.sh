#!/usr/bin/env bash
# PostgreSQL under pgbench stands still as long with a location that takes a second for each request as with a folder.
# It prints figures of docs/dev/storage.md.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
tools=$("$here/tests/fetch_cluster_tools" 2>&1) || { skip "PostgreSQL" "$tools"; exit 0; }
lab_cluster 1
mkdir "$WORK/nas"
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/slow_location.py" "$NET.1" 8000 1 2> "$WORK/location.log" & JOBS+=($!)
(umask 077; echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env")
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST WORD…
ctl apply -f - > /dev/null << END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
 spec: {terminationGracePeriodSeconds: 0, securityContext: {runAsUser: 65534},
  containers: [{name: c, image: busybox, command: [sh, -ec, '[ -e /data/pg ] || initdb --data-checksums /data/pg; exec postgres -D /data/pg -B 128'],
   env: [{name: PATH, value: '$tools/bin:/bin:/usr/bin'}, {name: PGDATABASE, value: postgres}],
   volumeMounts: [{name: data, mountPath: /data}, {name: tools, mountPath: '$tools', readOnly: true}]}],
  volumes: [{name: data, persistentVolumeClaim: {claimName: db}}, {name: tools, hostPath: {path: '$tools'}}]}}}}
END
run() { ctl exec db-0 -- sh -ec "$1"; }
# With so few buffers the tables are written all the time, so each freeze has the same work.
await 120 run 'pgbench -iq -s 10'
run 'pgbench -c 2 -R 50 -T 3000 > /dev/null 2>&1 &'

backup() { # LOCATION NAME [SETTINGS]: adds the length of the freeze to the file NAME
    echo "{backupInterval: 0s, backupKeep: 99, backupLocation: '$1', ${3:-}}" > "$WORK/m1/config/config.yaml"
    t m1 backup > "$WORK/backup.out" || { cat "$WORK/backup.out"; return 1; }
    sed -n 's,^default/db: copied. frozen for \([0-9]*\) ms.*,\1,p' "$WORK/backup.out" | grep . >> "$WORK/$2"
}
shortest() { sort -n "$WORK/$1" | head -n 1; } # NAME; other work on the machine only adds time
SLOW=rest:http://$NET.1:8000/troupe
# A busy machine disturbs most freezes, so there are up to twelve turns. One request in a freeze would fail them all.
for turn in $(seq 12); do
    check "a backup to the folder" backup "$WORK/nas" near
    check "a backup to the slow location" backup "$SLOW" slow
    percent=$((100 * $(shortest slow) / $(shortest near)))
    [ "$turn" -lt 3 ] || [ "$percent" -gt 120 ] || break
done
check "one without a local copy" backup "$SLOW" direct 'backupLocalCopy: false'
note "frozen with the folder: $(xargs < "$WORK/near") ms; with the slow location: $(xargs < "$WORK/slow") ms; without a local copy: $(< "$WORK/direct") ms"
check "the ratio of the shortest is at most 1.2 ($((percent / 100)).$(printf %02d $((percent % 100))))" test "$percent" -le 120

check "a backup under load" backup "$WORK/nas" last
ctl scale statefulset/db --replicas=0 > /dev/null; await 60 prints_no_line db-0 ctl get pods
check "is restored" until_true 60 t m1 restore --only default/db --yes
ctl scale statefulset/db --replicas=1 > /dev/null
BALANCED='select count(*) > 0 and sum(delta) = all(array[(select sum(abalance) from pgbench_accounts),
    (select sum(tbalance) from pgbench_tellers), (select sum(bbalance) from pgbench_branches)]) from pgbench_history'
check "its accounts are balanced" until_true 180 run "psql -Atc '$BALANCED' | grep -x t"
check "and its tables and indexes are sound" run 'pg_amcheck --install-missing --heapallindexed'
