#!/usr/bin/env bash
# Volumes of a CSI driver, and NFS volumes, on a worker that has joined. A script stands in for mount.nfs;
# tests/vm/test_node.sh has a real server. test_driver_kills.sh kills the parts at each step.
. "$(dirname "$0")/../lab.sh"
mkdir -p "$WORK/bin" "$WORK/export/files" "$WORK/in-pod"
cat > "$WORK/bin/mount.nfs" << S
#!/bin/sh
echo "\$1 \$4" >> $WORK/nfs.log
case \$1 in
dead.test:*) while [ ! -e $WORK/timeout ]; do sleep 0.2; done; echo "mount.nfs: Connection timed out"; exit 32 ;;
*) exec mount --bind "$WORK/export\${1#*:}" "\$2" ;;
esac
S
chmod +x "$WORK/bin/mount.nfs"
PATH=$WORK/bin:$PATH lab_cluster 1
. "$here/tests/e2e/drivers.sh"

# ---- registration
create << Y
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: csi.test}, spec: {podInfoOnMount: true, nodeAllocatableUpdatePeriodSeconds: 10}}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: pod.csi.test}, spec: {attachRequired: false, requiresRepublish: true,
 volumeLifecycleModes: [Ephemeral], tokenRequests: [{audience: vault}], serviceAccountTokenInSecrets: true, podInfoOnMount: true}}
---
{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: kube-system}, stringData: {word: open}}
---
{apiVersion: v1, kind: Pod, metadata: {name: driver}, spec: {terminationGracePeriodSeconds: 0,
 volumes: [{name: host, hostPath: {path: /}}, {name: root, hostPath: {path: $ROOT, type: Directory}}],
 containers: [{name: c, image: busybox, securityContext: {privileged: true},
  volumeMounts: [{name: host, mountPath: /host}, {name: root, mountPath: /host$ROOT, mountPropagation: Bidirectional}],
  command: [chroot, /host, /usr/bin/python3, $here/tests/e2e/csi_driver.py, pod.csi.test, w1, $ROOT, $WORK/w1/data, $WORK/in-pod]}]}}
Y
KEY='{namespace: kube-system, name: key}'
claim data '' 'mountOptions: [noatime],' "fsType: ext4, nodeStageSecretRef: $KEY, nodeExpandSecretRef: $KEY,"
ctl annotate pv data pv.beta.kubernetes.io/gid=777 > /dev/null
pod one "$(uses data)" 'securityContext: {fsGroup: 7},'
pod dead 'nfs: {server: dead.test, path: /}'
pod option 'nfs: {server: -onosuid, path: /}'
check "a pod says which driver it waits for" until_true 60 has_event one 'FailedMount.*csi.test not found in the list of registered'
ctl label node w1 csi.test/zone=a --overwrite > /dev/null
echo b > "$DRIVER/zone"; echo 4 > "$DRIVER/limit"
# A scan that followed these links would read 100 million folders.
for i in {1..100}; do ln -s . "$ROOT/plugins_registry/loop-$i"; done
driver_start
check "a driver whose zone is not the node's is refused" until_true 60 called '^refused: .*topology value collision'
rm "$DRIVER/zone" "$ROOT"/plugins_registry/loop-*
check "and registered when that is mended" until_true 60 has csinode/w1 '{.spec.drivers[?(@.name=="csi.test")]}' '"count":4.*id-of-w1.*csi.test/zone|id-of-w1.*csi.test/zone.*"count":4'
check "a driver in a pod registers, too" until_true 60 has node/w1 '{.metadata.annotations}' 'csi.test.*id-of-w1.*pod.csi.test.*id-of-w1'
echo 5 > "$DRIVER/limit"

# ---- one volume, two pods
await 60 has node/w1 '{.status.volumesInUse}' 'kubernetes.io/csi/csi.test\^data'
check "nothing is staged before it is attached" prints_no_line '^stage' cat "$DRIVER/calls"
attacher_start
check "the pod starts" is_ready one
uid=$(value pod/one '{.metadata.uid}')
check "the volume is staged at Kubernetes' path, with its options, attachment and Secret" called \
    "^stage data mode=7 fs=ext4 flags=noatime attached=lun=7 secrets=word=open at $ROOT/plugins/kubernetes.io/csi/csi.test/$(printf data | sha256sum | cut -c-64)/globalmount$"
check "and published with the pod's data" called "^publish data .* ro=0 .*ephemeral=false.*pod.name=one.* at $ROOT/pods/$uid/volumes/kubernetes.io~csi/data/mount$"
check_text "its files belong to the fsGroup" '^7$' "$(stat -c %g "$DRIVER/volumes/data/in-use-$uid")"
check_text "the container has the group that the volume names" '\b777\b' "$(ctl exec one -- id -G)"
has_figures() { ctl get --raw /api/v1/nodes/w1/proxy/metrics | grep -E '^kubelet_volume_stats_used_bytes.*"data".* 400$'; }
check "the node's metrics have the driver's figures" until_true 30 has_figures
check "the CSINode follows the driver's limit" until_true 60 has csinode/w1 '{.spec.drivers[?(@.name=="csi.test")].allocatable.count}' '^5$'
ctl exec one -- sh -c 'mkdir /v/part; echo kept > /v/part/word'
pod two 'persistentVolumeClaim: {claimName: data, readOnly: true}' '' 'volumeMounts: [{name: v, mountPath: /v, subPath: part}]'
truncate -s 1M "$WORK/disk"; device=$(losetup --find --show "$WORK/disk"); exec {OPEN}< "$device"; losetup -d "$device" # it goes with the lab
ln -s "$device" "$DRIVER/device"
claim raw 'volumeMode: Block,'
pod block "$(uses raw)" '' 'volumeDevices: [{name: v, devicePath: /dev/raw}]'
pod mistaken "$(uses raw)"
pod inline 'csi: {driver: pod.csi.test, volumeAttributes: {csi.storage.k8s.io/pod.name: forged, color: red}}'
pod no-inline 'csi: {driver: csi.test}'
pod share 'nfs: {server: files.test, path: /files}'
check "more pods start, while an NFS server does not answer" is_ready two block inline share
check_text "a subPath of the same volume, read-only" '^kept .*Read-only' "$(ctl exec two -- sh -c 'cat /v/word; touch /v/x 2>&1' 2> /dev/null | xargs -0 | paste -sd ' ')"
check_text "which was staged once" '^1$' "$(called '^stage data' | wc -l)"
ctl exec block -- sh -c 'echo sector | dd of=/dev/raw conv=fsync' 2> /dev/null
check_text "a block volume is a device" '^sector$' "$(head -c 6 "$WORK/disk")"
check "and cannot be mounted" until_true 60 has_event mistaken 'FailedMount.*volumeMode Block, but is specified in volumeMounts'
check "a mount that a driver makes in its container reaches the pod" test -e "$WORK"/in-pod/volumes/csi-*/in-use-*
check "an inline volume has its attributes, the true pod and a token" called \
    'secrets=.*serviceAccount.tokens=\{"vault":\{"token":"ey.* context=color=red,.*ephemeral=true,.*pod.name=inline,' "$WORK/in-pod"
is_republished() { [ "$(called '^publish' "$WORK/in-pod" | wc -l)" -gt 1 ]; }
check "and is published again" until_true 60 is_republished
check "a driver without inline volumes gets none" until_true 60 has_event no-inline 'FailedMount.*"Ephemeral" not supported'
check "an NFS volume is mounted" test -e "$WORK"/export/files/in-use-*
check "a server's name is never an option" until_true 60 has_event option 'FailedMount.*"-onosuid" is no host name'
touch "$WORK/timeout"
check "the error of mount.nfs is an event" until_true 60 has_event dead 'FailedMount.*dead.test:/ was not mounted.*Connection timed out'
ctl delete pod dead option no-inline mistaken block --wait=false > /dev/null

# ---- expansion, in the steps of the resizer
ctl patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "2Mi"}}}}' > /dev/null
echo INTERNAL > "$DRIVER/fail-NodeExpandVolume"
ctl patch pvc data --subresource=status --type=merge -p '{"status": {"allocatedResources": {"storage": "2Mi"}, "allocatedResourceStatuses": {"storage": "NodeResizePending"}}}' > /dev/null
ctl patch pv data -p '{"spec": {"capacity": {"storage": "2Mi"}}}' > /dev/null
check "an expansion that fails shows in the claim" until_true 60 has pvc/data '{.status.conditions}' 'as the test wants.*NodeResizeError|NodeResizeError.*as the test wants'
rm "$DRIVER/fail-NodeExpandVolume"
check "and is repeated" until_true 60 has pvc/data '{.status.capacity.storage}{.status.allocatedResourceStatuses}{.status.conditions}' '^2Mi$'
check "with the size and the Secret" called '^expand data to 2097152 secrets=word=open$'

# ---- errors and hangs
echo INVALID_ARGUMENT > "$DRIVER/fail-NodeStageVolume"
claim refused; pod refused "$(uses refused)"
check "a driver's error is an event" until_true 60 has_event refused 'FailedMount.*code = InvalidArgument desc = as the test wants'
ctl delete pod refused > /dev/null
rm "$DRIVER/fail-NodeStageVolume"
if [ -c /dev/fuse ]; then
    claim dead; pod stuck "$(uses dead)" '' 'volumeMounts: [{name: v, mountPath: /v, subPath: part}]'
    await 60 has pod/stuck '{.status.podIP}' .
fi
touch "$DRIVER/hold-NodeUnpublishVolume"
ctl delete pod two --wait=false > /dev/null
await 60 called '^holds NodeUnpublishVolume data'
pod plain 'emptyDir: {}'
check "a file system and a call that hang do not stop other pods" is_ready plain
check "a deleted pod stays until its volume is unmounted" ctl get pod two
rm "$DRIVER/hold-NodeUnpublishVolume"
check "then it goes" until_true 60 is_gone pod two
check "a volume stays staged for its other pod, and one that never was is not unstaged" prints_no_line '^unstage (data|refused)' cat "$DRIVER/calls"

# ---- the end
driver_kill; driver_start
check "all pods are deleted" ctl delete pod one inline share plain stuck --ignore-not-found --timeout="$(limit_s 60)s"
check "no mount, folder, record or attachment is left" until_true 60 nothing_is_left
check_text "the data stay" '^kept$' "$(cat "$DRIVER/volumes/data/part/word")"
check_empty "the drivers have seen no fault" sed -n '/^FAULT/p' "$DRIVER/calls" "$WORK/in-pod/calls"
rm "$ROOT/plugins_registry/pod.csi.test-reg.sock"
check "a driver whose socket is removed leaves the CSINode" until_true 60 has csinode/w1 '{.spec.drivers[*].name}' '^csi.test$'

pod last "$(uses data)"
await 60 is_ready last
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
check "troupe reset" cluster w1 reset --yes
check_empty "unmounts the volumes, and removes their folders" find "$ROOT" -name 'kubernetes.io*'
check_text "and keeps their data" '^kept$' "$(cat "$DRIVER/volumes/data/part/word")"
exec {OPEN}<&-
