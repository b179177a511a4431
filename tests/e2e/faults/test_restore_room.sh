#!/usr/bin/env bash
# A restore onto a full disk leaves the master serving.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
give_disk m1
t() { troupe m1 "$@" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" 2>&1; }
check "a cluster starts" m1_up
check "a backup is made" t backup "$WORK/full.backup"
fallocate -l "$(($(df --output=avail "$WORK/m1/data/" | tail -n 1) - 8192))K" "$WORK/m1/data/filler"
check_text "a restore without room is refused" 'less than 16 MiB free' "$(t restore "$WORK/full.backup" --yes)"
check "the master still serves" ctl get namespace default
rm "$WORK/m1/data/filler"
check "with room it succeeds" t restore "$WORK/full.backup" --yes

head -c 1000000 /dev/urandom > "$WORK/random"
for i in $(seq 30); do ctl create secret generic "large-$i" --from-file "$WORK/random" > /dev/null; done
check "a larger backup is made" t backup "$WORK/full.backup"
fallocate -l "$(($(df --output=avail "$WORK/m1/data/" | tail -n 1) - 20480))K" "$WORK/m1/data/filler"
check_text "it needs as much room as it has bytes" 'less than 2[89] MiB free' "$(t restore "$WORK/full.backup" --yes)"
rm "$WORK/m1/data/filler"
