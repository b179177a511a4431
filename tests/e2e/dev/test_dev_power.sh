#!/usr/bin/env bash
# PostgreSQL on a claim of a named cluster keeps each committed row after a stop, after kill -9, and after a power cut of the computer.
# shellcheck disable=SC2016
. "$(dirname "$0")/../lab.sh"
tools=$("$here/tests/fetch_cluster_tools" 2>&1) || { skip "PostgreSQL" "$tools"; echo 1..1; exit 0; }
. "$here/tests/e2e/dev.sh"
. "$here/tests/e2e/rootless.sh"
allow_containers; give_images pause busybox
# The folder of named clusters moves to a disk whose page cache can be lost.
user mkdir -p .local; mv .local "$WORK/h1/data/local"; ln -s "$WORK/h1/data/local" .local
give_disk h1 || exit 1
sync -f .local/

ctl() { user env TROUPE_SOCKET="$STATE/clusters/shop/troupe.sock" troupectl "$@"; }
sql() { ctl exec db-0 -- psql -h 127.0.0.1 -d postgres -qAtc "$1"; }
signal_all() { on h1 sh -c 'kill "-$0" $(pgrep -u 65534)' "$1" 2> /dev/null; } # SIGNAL
has_rows() { [ "$(sql 'select count(*) from orders')" = "$1" ]; } # COUNT
add_rows() { await 90 sql 'insert into orders select generate_series(1, 1000)'; }

check "a cluster starts" user troupe dev --containers --nodes=2 --name shop --mount "$tools"
ctl apply -f - > /dev/null << END
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
  template: {metadata: {labels: {app: db}}, spec: {securityContext: {runAsUser: 65534}, volumes: [{name: tools, hostPath: {path: '$tools'}}],
    containers: [{name: main, image: busybox, env: [{name: PGDATA, value: /data/db}, {name: PATH, value: '$tools/bin:/bin:/usr/bin'}],
      command: [sh, -c, '[ -d /data/db ] || initdb; exec postgres -k /tmp'],
      volumeMounts: [{name: data, mountPath: /data}, {name: tools, mountPath: '$tools', readOnly: true}]}]}}}}
END
await 90 sql 'create table orders (n int)' || { ctl logs db-0; exit 1; }

add_rows
# The disk goes first, since the end of a container's overlay would sync it.
signal_all STOP; lose_page_cache h1 || exit 1; end_host h1
host_power_on h1; prepare_host; allow_containers
check "it starts after a power cut soon after its creation" user troupe dev start shop
check "with all rows" until_true 90 has_rows 1000

add_rows
user troupe dev stop shop
check "it starts after a stop" user troupe dev start shop
check "with all rows" until_true 90 has_rows 2000

add_rows
signal_all KILL
await 30 is_clean
check "it starts after kill -9" user troupe dev start shop
check "with all rows" until_true 90 has_rows 3000
check "delete ends it" user troupe dev delete shop
