#!/usr/bin/env bash
# The kernel's DRBD has the states that the simulator's model has: both play tests/data/drbd_steps.
#
#   tests/vm/test_drbd_steps.sh [RELEASE]       default: bookworm
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
vm_begin "${1:-bookworm}" amd64
mkdir -p "$VM_DIR/files/root"
install "$BIN/drbd_steps" "$VM_DIR/files/root/play" && cp "$here/tests/data/drbd_steps" "$VM_DIR/files/root/steps"
vm_make_disk drbd-utils nftables e2fsprogs libprotobuf-c1 dmsetup
vm_boot
check "each step has the model's state" vm 'cd /root && modprobe -a loop dm-delay dm-flakey && truncate -s 20M a b c && for name in a b; do
        loop=$(losetup -f --show --direct-io $name)
        dmsetup create $name --noudevsync --table "0 $((18 * 2048)) delay $loop 0 0 $loop 0 0 $loop 0 0"
    done && dmsetup create broken --noudevsync --table "0 8 flakey $(losetup -f --show c) 0 0 9999" && dmsetup mknodes && ./play steps /dev/mapper/a /dev/mapper/b || { dmesg | tail -n 12; false; }'
