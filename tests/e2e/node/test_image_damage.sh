#!/usr/bin/env bash
# Images after a power cut that loses the page cache: ext4 is shut down without a flush.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
mkdir "$WORK/bin"
printf '#!/bin/sh\n[ ! -e %s ] || exec sleep 3600\n%s "$@" && touch %s\n' "$WORK/slow" "$(command -v sync)" "$WORK/synced" > "$WORK/bin/sync"
chmod +x "$WORK/bin/sync"
lab_m1
DATA=$WORK/m1/data
give_disk m1 || exit 1

start() { PATH=$WORK/bin:$PATH m1_up > /dev/null; }
reboot() {
    power_cut m1; rm -rf "$WORK/m1/run" "$WORK/slow" "$WORK/synced"; mkdir "$WORK/m1/run"; ip -n "$LAB-m1" link del cni0
    host_power_on m1; start
}
serves() { on m1 curl -fs --max-time 3 -o /dev/null "http://$(ctl get pod web -o 'jsonpath={.status.podIP}')/"; }
cannot_start() { ctl logs web | grep 'exec format error'; }
empty_nginx() { on m1 find "$DATA/containerd" -path '*/fs/*' -type f -name nginx -exec truncate -s 0 {} + && on m1 sync -f "$DATA"; }
image() { troupe m1 image "$@" --data "$DATA" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"; }

start; await 60 m1_ready; await 60 ctl get serviceaccount default; on m1 sync -f "$DATA"
touch "$WORK/slow"
ctl run web --image=nginx > /dev/null; await 60 serves
reboot
check "layers that were not synced yet are unpacked again, also that of the sandbox" until_true 60 serves

snapshots() { on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io snapshots "$@"; }
layer_times() { snapshots ls | awk '$NF == "Committed" {print $1}' | while read -r key; do snapshots info "$key" | sed -n 's/.*"Created": "\(.*\)".*/\1/p'; done | sort; }
is_synced() { [ -e "$WORK/synced" ] && on m1 find "$DATA/containerd/synced" -newermt "$(tail -1 <<< "$layers")" | grep -q .; }
layers=$(layer_times)
check "new layers are synced" until_true 60 is_synced
on m1 python3 -c 'import os, sys; os.fsync(os.open(sys.argv[1], os.O_RDONLY))' "$DATA/containerd/synced"
reboot
check "they outlast a power cut" until_true 60 serves
check "and are not unpacked again" test "${layers:-none}" = "$(layer_times)"

empty_nginx; reboot
check "an image that was damaged earlier cannot run" until_true 60 cannot_start
check "troupe image repair" image repair
reboot
check "has it unpacked again at the next boot" until_true 60 serves

# containerd does not fetch the archive of a layer that it has unpacked from another image.
image repair > /dev/null
on m1 sh -c "for blob in \$(find $DATA/containerd/*content/blobs -type f -size +1024k -printf 'sha256:%f\n' | head -5); do
    tar -tf $DATA/images/pause*.tar | grep -q \${blob#*:} || ctr -a $WORK/m1/run/containerd.sock -n k8s.io content rm \$blob; done" > "$WORK/removed"
check "the archive of a layer is missing" test -s "$WORK/removed"
reboot
check "the image is pulled again" until_true 90 serves

on m1 sh -c "dd if=/dev/zero of=\$(ls -S $DATA/containerd/*content/blobs/sha256/* | head -1) count=1 conv=notrunc status=none"
check_text "the repair names an image whose archive is damaged, and waits" 'nginx:latest.*add --force' "$(image repair 2>&1 | tr '\n' ' ')"
check "it can be forced" image repair --force
on m1 sync -f "$DATA"; reboot
check "and the image comes from the images folder" until_true 90 serves

on m1 sh -c "rm $DATA/containerd/*content/blobs/sha256/*; sync -f $DATA"; reboot
advises_repair() { ctl get node m1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}' | grep 'troupe image repair --force'; }
check "a node that has lost all archives advises a repair" until_true 60 advises_repair
check "which succeeds" image repair --force
check "and brings the images back" until_true 90 serves
