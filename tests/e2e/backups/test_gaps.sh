#!/usr/bin/env bash
# A backup names the host paths and imported images that it lacks. On a replaced machine, a pod waits for its host path.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
quick_restic
lab_cluster 1
mkdir "$WORK/nas"
rm "$WORK/w1/data/images/.nobackup"
PHOTOS=$WORK/photos
apply_text "{apiVersion: apps/v1, kind: Deployment, metadata: {name: site}, spec: {selector: {matchLabels: {app: site}}, template: {metadata: {labels: {app: site}},
    spec: {nodeSelector: {kubernetes.io/hostname: w1}, terminationGracePeriodSeconds: 0, volumes: [{name: d, hostPath: {path: $PHOTOS, type: DirectoryOrCreate}}],
    containers: [{name: c, image: busybox, command: [sleep, '3600'], volumeMounts: [{name: d, mountPath: /d}]}]}}}}" > /dev/null
in_pod() { ctl exec deployment/site -- "$@"; }
await 60 in_pod touch /d/cat.jpg
has_images() { ctl get node w1 -o 'jsonpath={.metadata.annotations}' | grep 'imported-images.*library/busybox'; }
check "a node lists its imported images" until_true 30 has_images
check_text "the set-up names what no backup has" "^# .*No backup has $PHOTOS.*add-folder" "$(t m1 backup --set-up "$WORK/nas")"
check_text "the backup names what it lacks" "but WITHOUT $PHOTOS on w1 of default, the imported image busybox" "$(t m1 backup)"
check_text "so does the list" "incomplete +default: $PHOTOS on w1; default: the imported image busybox" "$(t m1 backup --list)"
ctl scale deployment site --replicas=0 > /dev/null; await 60 prints_nothing ctl get pods -o name
check_text "it also does so while the workload has no pod" "but WITHOUT $PHOTOS of default" "$(t m1 backup)"
ctl scale deployment site --replicas=1 > /dev/null; await 60 in_pod true
check_text "but not that of another namespace" ' good' "$(t m1 backup --list kube-system)"
advice() { t m1 status | sed -n 's/.*No backup has.*: troupectl //p' | head -n 1 | grep .; }
for gap in path image; do check "status says how the $gap opts out" eval "ctl $(advice)"; done
check "then it names neither" prints_no_line 'No backup has' t m1 status
next_second
check "nor does the next backup" prints_no_line WITHOUT t m1 backup
check_text "which is good" ' good' "$(t m1 backup --list | sed -n 2p)"

end_host w1; mv "$PHOTOS" "$WORK/saved"
host_add new 21; images; lab_kubelet new
# shellcheck disable=SC2046
check "an empty machine replaces the node" until_true 60 t new join $(t m1 token create --replace w1 | replace_line w1) --node-ip "${IP_OF[new]}"
waits() { ctl get events | grep "hostPath $PHOTOS is missing"; }
check "the pod waits for its folder" until_true 90 waits
check "which is not made" test ! -e "$PHOTOS"
mv "$WORK/saved" "$PHOTOS"
check "with the data it starts" until_true 150 in_pod test -e /d/cat.jpg
apply_text "{apiVersion: v1, kind: Pod, metadata: {name: below}, spec: {nodeName: w1, volumes: [{name: d, hostPath: {path: $PHOTOS}}],
    containers: [{name: c, image: busybox, command: [sleep, '3600'], volumeMounts: [{name: d, mountPath: /d, subPath: wiki}]}]}}" > /dev/null
check "a pod also waits for a missing sub-path" until_true 90 eval "ctl get events | grep 'hostPath $PHOTOS/wiki is missing'"
ctl delete pod below --force > /dev/null 2>&1
mkdir "$WORK/disk"; on new mount -t tmpfs disk "$WORK/disk"
apply_text "{apiVersion: v1, kind: Pod, metadata: {name: disk}, spec: {nodeName: w1, volumes: [{name: d, hostPath: {path: $WORK/disk, type: Directory}}],
    containers: [{name: c, image: busybox, command: [sleep, '3600'], volumeMounts: [{name: d, mountPath: /d}]}]}}" > /dev/null
check "and for an empty disk" until_true 90 eval "ctl get events | grep '$WORK/disk has no data'"
on new touch "$WORK/disk/cat.jpg"
check "until that has a file" until_true 150 ctl exec disk -- test -e /d/cat.jpg
