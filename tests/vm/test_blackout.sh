#!/usr/bin/env bash
# The house loses power: a worker on a whole machine, and its master m1 in the lab. The worker boots first. Its disk,
# its address, the time and the master come later, one by one. tests/e2e/packages/test_blackout.sh has all orders.
#
#   tests/vm/test_blackout.sh [RELEASE [ARCH]]       default: bookworm amd64
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../e2e/lab.sh"
# shellcheck source=tests/vm/vm.sh
. "$(dirname "$0")/vm.sh"
ctl() { ctl_on m1 "$@"; }
status() { troupe m1 status --strict --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"; }
waits_for() { vm_until "{ troupe status 2>&1 || true; } | grep '$1'"; } # REGEX
serves_row() { from_lan curl -fsS -m 30 --noproxy '*' "http://$1:30000/rows" | grep -x confirmed; } # ADDRESS
is_back() { # BOOT-ID
    ctl get node vm -o jsonpath='{.status.addresses[0].address} {.status.conditions[?(@.type=="Ready")].status} {.status.nodeInfo.bootID}' |
        grep -Fx "$VM_IP True $1"
}

vm_new "${1:-bookworm}" "${2:-amd64}"
vm_add_disk 600M
vm_boot
vm_needs "the data folder has a disk of its own" vm 'mkdir -p /var/lib/troupe && mount /dev/vdb /var/lib/troupe'
vm_install
vm "echo nameserver $NET.1 > /etc/resolv.conf"
host_add m1 12; images || exit 1; lab_kubelet m1; lab_long_timeouts m1
export CTL_HOST=m1
vm_set_clock
vm_needs "the worker joins" vm "troupe join $(cluster m1 init | join_line) && sync"
ctl create -f - > /dev/null << 'Y'
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: ledger, labels: {app: ledger}}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],
  containers: [{name: c, image: busybox, command: [httpd, -f, -h, /data], volumeMounts: [{name: v, mountPath: /data}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ledger}, spec: {type: NodePort, selector: {app: ledger}, ports: [{port: 80, nodePort: 30000}]}}
Y
vm_needs "a pod writes to its volume" until_true 600 ctl exec ledger -- sh -ec 'echo confirmed > /data/rows; busybox sync /data/rows /data'
chosen=$(vm 'cat /var/lib/troupe/last-start.yaml')

vm_power_cut; power_cut m1
VM_KERNEL_OPTIONS=vm_before_router=2025-06-01 vm_boot
check "status names the disk" waits_for '/var/lib/troupe.* is not mounted'
check "systemd does not give up" vm_until '[ "$(systemctl show --value -p NRestarts troupe)" -ge 6 ]'
vm 'mount /dev/vdb /var/lib/troupe'
check "then the address" waits_for 'waits for its address'
vm "ip address add $VM_IP/24 dev eth0 && ip route add default via $NET.1"
check "then the master" waits_for 'waits for a master'
host_power_on m1
check "the master starts" cluster m1 up -d
check "the node is Ready at its address" until_true 600 is_back "$(vm 'cat /proc/sys/kernel/random/boot_id')"
check "the volume is served before the clock is set" until_true 600 serves_row "$VM_IP"
vm_set_clock
check "Troupe notices the time" vm_until "grep 'the clock has jumped' /var/lib/troupe/troupe.log"
has_no_problem() { vm_set_clock && status; }
check "status has no problem" until_true 180 has_no_problem
check "the master reaches the pod" until_true 600 serves_row "${IP_OF[m1]}"
check_same "the worker has stored no other choice" "$chosen" "$(vm 'cat /var/lib/troupe/last-start.yaml')"
