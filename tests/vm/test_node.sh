#!/usr/bin/env bash
# A node on a whole machine: a sized volume grows while it is mounted, pods end in order when the machine reboots,
# a pod mounts a folder of an NFS server, and pods run without the memory cgroup.
#
#   tests/vm/test_node.sh [RELEASE [ARCH]]       default: bookworm amd64
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
vm_new "${1:-bookworm}" "${2:-amd64}" e2fsprogs nfs-kernel-server
vm_boot
vm_install
vm_needs "Troupe starts" vm 'systemctl enable --now troupe'
vm_needs "the node is Ready" vm_node_is_ready
vm "troupectl create -f - << 'Y'
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: local-sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: database}
spec:
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
  containers:
  - name: c
    image: busybox
    volumeMounts: [{name: v, mountPath: /v}]
    lifecycle: {preStop: {exec: {command: [sh, -c, 'echo hook >> /v/log']}}}
    command: [sh, -c, 'trap \"sleep 3; echo saved >> /v/log; exit\" TERM; echo started >> /v/log; sleep 100000 & wait']
Y" > /dev/null
has_log() { vm_until "troupectl exec database -- cat /v/log | xargs | grep -x '$1'"; }
vm_needs "a pod writes to a sized volume" has_log started

fill() { ctl exec database -- dd if=/dev/zero of=/v/large bs=1M count=20; }
check_text "20 MiB do not fit" 'No space left' "$(fill)"
ctl patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "64Mi"}}}}' > /dev/null
check "the claim grows" vm_until "troupectl get pvc data -o 'jsonpath={.status.capacity.storage}' | grep -x 64Mi"
check "now they fit" fill
check "systemd restarts Troupe" vm 'systemctl restart troupe'
check "the container has gone on through both" has_log started

vm_reboot
check "at a reboot the hook runs, the container gets its time, and it starts again" has_log 'started hook saved started'
check_text "the volume has kept its size and files" '^20971520$' "$(ctl exec database -- stat -c %s /v/large)"

vm_needs "the machine exports a folder" vm 'mkdir -p /srv/nfs && echo served > /srv/nfs/word && systemctl start nfs-server &&
    exportfs -o rw,no_root_squash,fsid=0 127.0.0.1:/srv/nfs'
vm "troupectl create -f - << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: reader}, spec: {terminationGracePeriodSeconds: 0, volumes: [{name: v, nfs: {server: 127.0.0.1, path: /}}],
 containers: [{name: c, image: busybox, command: [sleep, '100000'], volumeMounts: [{name: v, mountPath: /word, subPath: word}]}]}}
Y" > /dev/null
check "a pod reads a file of an NFS volume" vm_until 'troupectl exec reader -- cat /word | grep -x served'
check "systemd restarts Troupe again" vm 'systemctl restart troupe'
check_text "the volume is mounted once" '^1$' "$(vm 'grep -c kubernetes.io~nfs /proc/mounts')"
ctl delete pod reader > /dev/null
check "it is unmounted after its pod" vm_until 'finds_nothing grep -E " nfs4? " /proc/mounts'
check_text "and keeps its files" '^served$' "$(vm 'cat /srv/nfs/word')"

VM_KERNEL_OPTIONS=cgroup_disable=memory vm_reboot # as Raspberry Pi OS boots
check "without the memory cgroup a pod starts" has_log 'started hook saved started hook saved started'
vm "troupectl create -f - << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: limited}, spec: {containers: [{name: c, image: busybox, resources: {limits: {memory: 64Mi}}}]}}
Y" > /dev/null
check "one with a memory limit says why it does not" vm_until 'troupectl describe pod limited | grep "lacks the cgroup controller memory"'
