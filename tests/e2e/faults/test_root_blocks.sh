#!/usr/bin/env bash
# The store's disk has only the blocks that ext4 reserves for root: the control plane restarts once, and loses nothing.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
STORE=$WORK/m1/data/store LOG=$WORK/m1/data/troupe.log
mkdir "$STORE"; truncate -s 400M "$WORK/disk"; mkfs.ext4 -q -m 5 "$WORK/disk"
on m1 sh -c "mount -o loop $WORK/disk $STORE && rmdir $STORE/lost+found && chmod 700 $STORE"
check "troupe up starts a cluster" m1_up
await 20 m1_ready || exit 1
ctl create configmap before > /dev/null

on m1 fallocate -l $(($(on m1 df -B1 --output=avail "$STORE" | tail -n 1) + (3 << 20))) "$STORE/other"
check "the control plane ends by itself, without a signal" until_true 30 grep 'process main: ended with status.* has room only for root' "$LOG"
check "it has what it had confirmed" until_true 30 ctl get configmap before
on m1 rm "$STORE/other"
check "with room again it takes writes" until_true 60 ctl create configmap after
check_text "it was restarted once" '^1$' "$(grep -c 'starts again in' "$LOG")"
