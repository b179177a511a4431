#!/usr/bin/env bash
# PostgreSQL under pgbench is backed up to an S3 server, with and without reflinks. Then all machines are lost, and at last it moves.
# It prints the figures of docs/dev/storage.md. BIG_MIB [1024] is the size of a file, and FILES [0] a number of small ones.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
tools=$("$here/tests/fetch_cluster_tools" 2>&1) || { skip "PostgreSQL and S3" "$tools"; exit 0; }
grep -qw xfs /proc/filesystems || modprobe xfs || { skip "reflinks" "the kernel lacks XFS"; exit 0; }
lab_new; host_add m1 11; host_add w1 12; images || exit 1
CTL_HOST=m1 LOCATION=s3:http://$NET.1:8333/backups/troupe
mkdir -p "$WORK/w1/data/volumes"
truncate -s 8G "$WORK/xfs.img"; mkfs.xfs -q "$WORK/xfs.img"; on w1 mount -o loop "$WORK/xfs.img" "$WORK/w1/data/volumes"
start_s3 "$tools/bin/weed" '{"identities": [{"name": "a", "credentials": [{"accessKey": "key", "secretKey": "secret"}], "actions": ["Admin", "Read", "Write", "List"]}]}'
for h in m1 w1; do lab_kubelet $h; done; lab_long_timeouts m1
secrets() { printf 'RESTIC_PASSWORD=sesame\nAWS_ACCESS_KEY_ID=key\nAWS_SECRET_ACCESS_KEY=secret\n' > "$WORK/$1/config/backup.env"; } # HOST
secrets m1
echo "{backupInterval: 0s, backupLocation: '$LOCATION', backupFreezeTime: 20m}" > "$WORK/m1/config/config.yaml"
# shellcheck disable=SC2046
check "a worker joins" cluster w1 join $(cluster m1 init --workload | join_line)

app() { # NAME NODE COMMAND
    ctl apply -f - > /dev/null << END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: $1}, spec: {selector: {matchLabels: {app: $1}}, template: {metadata: {labels: {app: $1}},
 spec: {nodeSelector: {kubernetes.io/hostname: $2}, terminationGracePeriodSeconds: 0, securityContext: {runAsUser: 65534},
  containers: [{name: c, image: busybox, command: [sh, -ec, '$3'], env: [{name: PATH, value: '$tools/bin:/bin:/usr/bin'}, {name: PGDATABASE, value: postgres}],
   volumeMounts: [{name: data, mountPath: /data}, {name: tools, mountPath: '$tools', readOnly: true}]}],
  volumes: [{name: data, persistentVolumeClaim: {claimName: $1}}, {name: tools, hostPath: {path: '$tools'}}]}}}}
END
}
run() { ctl exec "$1-0" -- sh -ec "$2"; } # NAME COMMAND
NODES=(m1 w1)
for n in "${NODES[@]}"; do app "db-$n" "$n" '[ -e /data/pg ] || initdb --data-checksums /data/pg; exec postgres -D /data/pg'; done
for n in "${NODES[@]}"; do
    await 120 run "db-$n" 'pgbench -iq'
    run "db-$n" 'pgbench -c 2 -R 50 -T 900 > /dev/null 2>&1 &'
done
await 120 from_lan curl -s "http://$NET.1:8333"
backup() { t m1 backup > "$WORK/backup.out" || { cat "$WORK/backup.out"; false; }; }
frozen_ms() { sed -n "s,^default/$1: copied. frozen for \([0-9]*\) ms,\1,p" "$WORK/backup.out"; }
figures() { note "$1: frozen for $(frozen_ms "$2-w1") ms with reflinks, and $(frozen_ms "$2-m1") ms without"; } # WHAT NAME
check "both databases are copied under load" backup
figures PostgreSQL db
check_text "status has them" 'volumes: +2 in a backup, at most [^;]*$' "$(t m1 status)"
BEFORE=$(date -u +%FT%TZ)
for n in "${NODES[@]}"; do run "db-$n" 'kill $(pidof pgbench)'; ctl annotate pvc "db-$n" troupe.io/backup=false > /dev/null; done

# ---- figures --------------------------------------------------------------------------------------------------------
MIB=${BIG_MIB:-1024}
for n in "${NODES[@]}"; do app "big-$n" "$n" 'exec sleep 9999'; done
for n in "${NODES[@]}"; do await 120 run "big-$n" "dd if=/dev/urandom of=/data/big bs=1M count=$MIB"; done
check "large files are copied" backup
for n in "${NODES[@]}"; do run "big-$n" "dd if=/dev/urandom of=/data/big bs=10485 count=$MIB seek=$((30 * MIB)) conv=notrunc" 2> /dev/null; done
sent() { on w1 cat /proc/net/dev | awk '$1 == "eth0:" {print $10}'; }
before=$(sent)
check "and again after a change of 1 %" backup
share=$((($(sent) - before) * 1000 / (MIB << 20)))
check "which sends at most 5 % ($((share / 10)).$((share % 10)) %)" test "$share" -le 50
figures "$MIB MiB in one file" big
if [ "${FILES:-0}" -gt 0 ]; then
    for n in "${NODES[@]}"; do
        run "big-$n" "cd /data; rm big; for d in \$(seq $((FILES / 1000))); do mkdir \$d; for f in \$(seq 1000); do echo \$d \$f > \$d/\$f; done; done"
    done
    (while :; do for p in $(pgrep -x restic); do grep -s VmHWM "/proc/$p/status"; done; wait_s 1; done > "$WORK/memory") & JOBS+=($!)
    for turn in first second; do
        began=$(now_ms); check "$FILES files are copied" backup
        note "restic has used at most $(awk '$2 > most {most = $2} END {print int(most / 1024)}' "$WORK/memory") MiB"
        figures "$FILES files, $turn backup of both in $((($(now_ms) - began) / 1000)) s" big
    done
fi

# ---- all machines are lost --------------------------------------------------------------------------------------------
for h in m1 w1; do end_host $h; done
host_add m2 21; host_add w2 22; images; lab_kubelet m2; lab_kubelet w2; secrets m2
t m2 restore --location "$LOCATION" --before "$BEFORE" --node-ip "${IP_OF[m2]}" --yes > "$WORK/restore.out" &
JOBS+=($!)
await 180 grep 'Waiting for node w1' "$WORK/restore.out"
# shellcheck disable=SC2034
CTL_HOST=m2
ctl delete machine w1 --timeout=60s > /dev/null
# shellcheck disable=SC2046
check "an empty worker joins" t w2 join $(join_line < "$WORK/restore.out" | head -n 1) --node w1 --node-ip "${IP_OF[w2]}"
BALANCED='select count(*) > 0 and sum(delta) = all(array[(select sum(abalance) from pgbench_accounts),
    (select sum(tbalance) from pgbench_tellers), (select sum(bbalance) from pgbench_branches)]) from pgbench_history'
for n in "${NODES[@]}"; do
    check "the accounts of db-$n are balanced" until_true 180 run "db-$n" "psql -Atc '$BALANCED' | grep -x t"
    check "and its tables and indexes are sound" run "db-$n" 'pg_amcheck --install-missing --heapallindexed'
done

# ---- a move under load ------------------------------------------------------------------------------------------------
ctl patch statefulset db-w1 --type=json -p '[{"op": "remove", "path": "/spec/template/spec/nodeSelector"}]' > /dev/null
await 120 ctl rollout status statefulset/db-w1 --timeout=60s
await 120 run db-w1 'psql -c "create table confirmed (n bigint)"'
run db-w1 'pgbench -n -c 2 -R 50 -T 900 > /dev/null 2>&1 &'
(while :; do n=$(now_ms); run db-w1 "psql -c 'insert into confirmed values ($n)'" && echo "$n" >> "$WORK/confirmed"; done) > /dev/null 2>&1 &
writer=$!; JOBS+=("$writer")
await 60 test -s "$WORK/confirmed"
check "the database moves to another node" t m2 volume move default/db-w1 m1 --yes
moved=$(now_ms)
has_later_row() { [ "$(tail -n 1 "$WORK/confirmed")" -gt "$moved" ]; }
check "and takes writes there" until_true 120 has_later_row
kill "$writer"; cp "$WORK/confirmed" "$WORK/wanted"
check_empty "it has every confirmed row" comm -23 "$WORK/wanted" <(run db-w1 "psql -Atc 'select n from confirmed order by n'")
check "and is sound" run db-w1 "psql -Atc '$BALANCED' | grep -x t; pg_amcheck --heapallindexed"
note "longest time without a write: $(awk 'NR > 1 && $1 - last > gap {gap = $1 - last} {last = $1} END {print gap}' "$WORK/wanted") ms"
