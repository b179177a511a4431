#!/usr/bin/env bash
# 1,000 updates of a large object do not fill the disk, and its space comes back when it is deleted.
. "$(dirname "$0")/../lab.sh"
lab_m1_up
mib() { du -sm "$WORK/m1/data/store/$1" | cut -f1; } # FOLDER
is_below() { [ "$(mib "$1")" -lt "$2" ]; }           # FOLDER MIB
check_size() { # WHAT FOLDER MIB
    if until_true 30 is_below "$2" "$3" > /dev/null; then ok "$1 ($(mib "$2") MiB)"; else not_ok "$1 ($(mib "$2") MiB, limit $3)"; fi
}
update_often() { local i; for i in $(seq 1000); do ctl label configmap large --overwrite "turn=$i" > /dev/null || return; done; }

head -c 200000 /dev/urandom > "$WORK/large" # cannot be compressed
ctl create configmap large --from-file "$WORK/large" > /dev/null
check "a ConfigMap of 200 kB is updated 1,000 times" update_often
check_size "the database stays small" db 110
check_size "so does the log" log 64

ctl delete configmap large > /dev/null
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
printf 'kind: Store\nhistoryKeep: 2s\n' > "$WORK/m1/config/store.yaml"
check "Troupe starts with a short time for history" m1_up
check_size "the space of the deleted ConfigMap comes back" db 16
