#!/usr/bin/env bash
# replicated - measures the class replicated on two virtual machines, by their clocks: the memory that it adds, a
# synced write against local-sized, and the time from a power cut to the next confirmed row.
#
#   sudo tests/bench/replicated.sh       on a machine that does nothing else
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/../vm/vm.sh"
. "$(dirname "$0")/../vm/replicated.sh"

# The kernel's own pages and Troupe's. The package drbd-utils has loaded the module with a large pool.
used_kib() { # NODE
    guest "$1" 'sync; echo 3 > /proc/sys/vm/drop_caches
        own=$(for p in $(pgrep -x troupe; pgrep -f "^troupe "); do echo $p; done | sort -u | while read -r p; do cat /proc/$p/status; done |
            awk "/^RssAnon/ {n += \$2} END {print n}")
        awk -v own=$own "{k[\$1] = \$2} END {print k[\"MemTotal:\"] - k[\"MemFree:\"] - k[\"Cached:\"] - k[\"Buffers:\"] - k[\"AnonPages:\"] + own}" /proc/meminfo'
}
claim() { # NAME CLASS
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-$1-0, annotations: {volume.kubernetes.io/selected-node: w1}},
        spec: {storageClassName: $2, accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}"
}
write_us() { # NAME: of 4 KiB, with O_DSYNC
    guest w1 "cd /var/lib/troupe/volumes/$(volume_of "$1")/mount || exit; dd if=/dev/zero of=f bs=4k count=500 conv=fsync status=none
        start=\$(date +%s%N); dd if=/dev/zero of=f bs=4k count=500 oflag=dsync conv=notrunc status=none
        echo \$(((\$(date +%s%N) - start) / 500000))"
}
uptime_ms() { guest "$1" "awk '{print \$1 * 1000}' /proc/uptime"; } # NODE

measure_cost() {
    local name before=()
    for name in w1 w2; do guest $name 'modprobe -r drbd; modprobe loop'; before+=("$(used_kib $name)"); done
    claim idle replicated
    check_whole "an idle volume" idle
    note "memory of one idle volume: primary $(($(used_kib w1) - before[0])) KiB, second $(($(used_kib w2) - before[1])) KiB"
    claim plain local-sized
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: plain}, spec: {restartPolicy: Never, volumes: [{name: v, persistentVolumeClaim: {claimName: data-plain-0}}],
        containers: [{name: c, image: busybox, command: ['true'], volumeMounts: [{name: v, mountPath: /v}]}]}}"
    ctl wait --for=jsonpath='{.status.phase}'=Succeeded pod/plain --timeout=300s > /dev/null
    for _ in 1 2 3; do note "a synced write: local-sized $(write_us plain) µs, replicated $(write_us idle) µs"; done
    ctl delete pod/plain pvc/data-plain-0 pvc/data-idle-0 > /dev/null
}

measure_failover() {
    local p s start start_ms seen; p=$(primary) s=$(second)
    start_ms=$(uptime_ms "$s") start=$(now_ms)
    guest_power_cut "$p"
    wait_s 1
    seen=$(rows)
    settles has_rows $((seen + 1)) > /dev/null
    note "power cut to the next confirmed row: $(($(uptime_ms "$s") - start_ms)) ms in the machine, $(($(now_ms) - start)) ms outside"
    check_served_on "$s" "after the power cut"
    guest_boot "$p"
    check_whole "the node is back"
}

pair_new
measure_cost
database db replicated | ctl create -f - > /dev/null
check_whole "a database"
check_served_on "$(primary)" "a database"
for _ in 1 2 3; do measure_failover; done
