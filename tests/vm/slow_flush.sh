# shellcheck shell=bash disable=SC2154
# slow_flush - a replicated volume on disks whose flushes take time. Sourced after replicated.sh. It needs the size MIB,
# the times FLUSH_MS, and PAUSE_US between two rows.
#
# The writer overwrites blocks of zeros and calls fdatasync, as a database does in its log. Each boot gives the disk
# one of those times, and makes holes of the zeros. So a write lasts only when that disk has flushed it.
mkdir -p "$WORK/vm/files/etc"
cat > "$WORK/vm/files/etc/mount-volumes" << 'SH'
volumes=/var/lib/troupe/volumes
mountpoint -q $volumes && exit
table="0 $(blockdev --getsz /dev/vdb) delay /dev/vdb 0 0 /dev/vdb 0 0 /dev/vdb 0 $(sed 's/.*flush_ms=\([0-9]*\).*/\1/' /proc/cmdline)"
modprobe dm-delay && dmsetup create slow --noudevsync --table "$table" && dmsetup mknodes && mount /dev/mapper/slow $volumes &&
    find $volumes -maxdepth 2 -name disk.img -exec fallocate --dig-holes {} \;
SH
VM_KERNEL_OPTIONS=flush_ms=0
boot() { # NODE
    # shellcheck disable=SC2034 # for vm.sh
    VM_KERNEL_OPTIONS=flush_ms=${FLUSH_MS[RANDOM % ${#FLUSH_MS[@]}]}
    guest_boot "$1"
}

# A round has a file of 512 blocks. A new pod goes on behind the last row. It writes none while the file `pause` exists,
# and a second process sends empty flushes while the file `flush` exists.
writer() {
    stateful_set db replicated "$MIB" << Y
until [ -e /data/log ]; do sleep 1; done
while :; do [ -e /data/flush ] && $HOST_PROGRAM/sync -d /data/flush /data/flush /data/flush /data/flush || sleep 1; done &
n=\$(strings /data/log | tail -n 1 | cut -d '|' -f 1)
while n=\$((n + 1)); [ \$n -lt 512 ] && usleep $PAUSE_US; do
  while [ -e /data/pause ]; do sleep 1; done
  row="\$n|db-\$(cat /proc/sys/kernel/random/uuid)"
  echo \$row | $HOST_PROGRAM/dd of=/data/log bs=4k seek=\$n conv=notrunc,sync,fdatasync status=none && echo \$row
done | nc $NET.1 9000
Y
}
in_volume() { guest "$(primary)" "cd $(dirname "$(image)")/mount/data && $1"; } # COMMAND
has_all_rows() {
    sort "$LEDGER" > "$WORK/confirmed"
    in_volume 'busybox strings log' > "$WORK/stored" && [ -s "$WORK/confirmed" ] || return
    prints_nothing comm -23 "$WORK/confirmed" <(sort "$WORK/stored")
}

begin_round() { # NUMBER WHAT
    : > "$LEDGER"
    in_volume "ln -sfn log-$1 log && sync ." > /dev/null
    scale 1 > /dev/null
    vm_needs "$2: rows are confirmed" writes_go_on
}
slow_pair_new() { # ROUNDS
    local name
    pair_new --timeouts patient
    writer | ctl create -f - > /dev/null
    check_whole "a new volume"
    scale 0 > /dev/null
    vm_needs "each round has a file of zeros" in_volume "for i in \$(seq $1); do head -c 2M /dev/zero > log-\$i; done; sync -f ."
    for name in w1 w2; do guest_shut_down $name; boot $name; check_whole "$name has a slow disk"; done
}
