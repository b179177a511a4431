#!/usr/bin/env bash
# A node looks after itself: it deletes unused images, and evicts pods that take all memory, process ids
# or disk space. A full disk traps no operator. The data disk has 200 MiB, and a bystander pod runs throughout.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
DATA=$WORK/m1/data
truncate -s 200M "$WORK/disk" && mkfs.ext4 -q -m0 -b 1024 -N 20000 "$WORK/disk" && mv "$DATA/images" "$WORK/images"
on m1 mount -o loop "$WORK/disk" "$DATA" || { skip "a small disk" "no loop mount here"; exit 0; }
cat >> "$WORK/m1/config/kubelet.yaml" << Y
imagesDir: $WORK/images
memory: 500Mi
evictionPressureTransitionPeriod: 5s
imageMinimumGCAge: 1ms
evictionSoft: ["nodefs.inodesFree<15000"]
evictionSoftGracePeriod: 3s
evictionMaxPodGracePeriod: 60
Y
pids=/sys/fs/cgroup/pids/$LAB-m1
[ -d "$pids" ] || pids=/sys/fs/cgroup/$LAB-m1
check "the machine allows 200 threads" sh -c "echo 200 > $pids/pids.max"
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit 1

value() { ctl get "$1" -o jsonpath="$2"; }
has() { value "$1" "$2" | grep -E -- "$3"; } # OBJECT PATH REGEX
eventually() { if until_true 60 "${@:2}" > /dev/null; then ok "$1"; else not_ok "$1"; fi; }
image() { troupe m1 image "$@" --data "$DATA" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" 2>&1; }
run() { # NAME SCRIPT [MORE OF THE SPEC]
    ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: ${GRACE_S:-0}, ${3:-}
 volumes: [{name: memory, emptyDir: {medium: Memory}}],
 containers: [{name: c, image: busybox, command: [sh, -c, '$2'], volumeMounts: [{name: memory, mountPath: /memory}]}]}}
Y
}
is_evicted() { has "pod/$1" '{.status.phase} {.status.reason} {.status.message}' "^Failed Evicted The node was low on resource: $2\."; }
is_healthy() { [ "$(value node/m1 '{.status.conditions[?(@.status=="True")].type}{.spec.taints}')" = Ready ]; }
# Conditions may last only seconds, so their changes are recorded.
ctl get node m1 --watch -o jsonpath='{.status.conditions[?(@.status=="True")].type} {.spec.taints[*].key}{"\n"}' > "$WORK/conditions.out" 2>&1 & JOBS+=($!)
had() { grep -E "$1.*node.kubernetes.io/$2" "$WORK/conditions.out"; }
fill() { on m1 sh -c "cat /dev/zero >> $DATA/filler; sync -f $DATA; cat /dev/zero >> $DATA/filler" 2> /dev/null; }

# ---- images ---------------------------------------------------------------------------------------------------------
run bystander 'sleep 10000'
nginx_is_unused() { image list | grep 'nginx.* no$'; }
use_nginx() {
    ctl run web --image=nginx --restart=Never --command -- nginx -v && until_true 60 has pod/web '{.status.phase}' Succeeded &&
        ctl delete pod web && until_true 60 nginx_is_unused
}
check "a pod has used nginx" use_nginx
eventually "the node's status lists images" has node/m1 '{.status.images[*].names}' 'docker.io/library/busybox:latest'
await 60 has pod/bystander '{.status.phase}' Running
check_text "troupe image list shows an unused image" '^docker.io/library/nginx:latest +[0-9a-f]{13} +[0-9.]+ MiB +no$' "$(image list)"
check_text "a used one is not deleted" 'busybox is used by a container' "$(image remove nginx busybox)"
check_text "nor an unknown one" 'no image ngnix on this node' "$(image remove ngnix)"
check_text "troupe image remove --unused deletes only nginx" '^deleted docker.io/library/nginx:latest$' "$(image remove --unused | xargs)"
check "a pod gets it again" use_nginx
has_only_used_images() { [ "$(image list | awk '{print $NF}' | xargs)" = "USED yes yes" ]; }
await 60 on m1 test -e "$DATA/store/reserve" -a -e "$DATA/reserve/0"
# Leaves a tenth of the disk free.
on m1 sh -c "fallocate -l \$(df -B1 --output=used,avail $DATA | awk 'NR == 2 {printf \"%d\", \$2 - (\$1 + \$2) / 10}') $DATA/filler"
eventually "on a disk that is 90 % full, the node deletes the unused image" has_only_used_images
on m1 rm "$DATA/filler"

# ---- memory and process ids -------------------------------------------------------------------------------------------
run hoarder 'trap "" TERM; head -c 385m /dev/zero > /memory/file; sleep 10000'
eventually "a pod that fills a memory volume is evicted" is_evicted hoarder memory
eventually "the node had MemoryPressure and its taint" had MemoryPressure memory-pressure
await 60 is_healthy
SPAWN='sh -c "while sleep 10000 & do :; done" 2> /dev/null; exec sleep 10000'
run forker "$SPAWN"
is_contained() { [ "$(cat "$pids/kubepods/besteffort/pod$(value pod/forker '{.metadata.uid}')/pids.current")" -ge 99 ]; }
eventually "a pod that forks without end gets half of the process ids" is_contained
check "another pod can still start a process" ctl exec bystander -- true
run second "$SPAWN" 'priorityClassName: system-cluster-critical,'
eventually "with a critical pod that does the same, it is evicted" is_evicted forker pids
eventually "the node had PIDPressure and its taint" had PIDPressure pid-pressure
check "the critical pod and the evicted ones can be deleted" ctl delete pod second forker hoarder --timeout=60s
await 60 is_healthy

# ---- the disk -----------------------------------------------------------------------------------------------------------
ctl create -f - > /dev/null << 'Y'
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: old}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: old}, spec: {restartPolicy: Never, volumes: [{name: v, persistentVolumeClaim: {claimName: old}}],
  containers: [{name: c, image: busybox, command: [sh, -c, 'head -c 30m /dev/zero > /v/file'], volumeMounts: [{name: v, mountPath: /v}]}]}}
Y
run modest 'head -c 5m /dev/zero > /file; sync; exec sleep 10000'
await 60 has pod/old '{.status.phase}' Succeeded; await 60 ctl exec modest -- pidof sleep
trashed=$DATA/volumes/.trash/$(value pvc/old '{.spec.volumeName}')
ctl delete pod/old pvc/old > /dev/null
await 60 on m1 test -s "$trashed/file"
on m1 sh -c "fallocate -l \$((\$(df -B1 --output=avail $DATA | tail -1) - 5000000)) $DATA/filler"
eventually "on a full disk the trash of volumes is emptied" on m1 test ! -e "$trashed"
check_text "and no pod is evicted" '^Running$' "$(value pod/modest '{.status.phase}')"
on m1 rm "$DATA/filler"; ctl delete pod modest > /dev/null
await 60 is_healthy
run writer 'while :; do cat /dev/zero >> /file 2> /dev/null; sleep 0.2; done'
eventually "a pod that fills the disk is evicted" is_evicted writer ephemeral-storage
eventually "the node had DiskPressure and its taint" had DiskPressure disk-pressure
eventually "and is healthy again" is_healthy
run logger 'exec > /log; rm /log; while :; do cat /dev/zero 2> /dev/null; sleep 0.2; done'
eventually "so is one that fills it with a deleted file" is_evicted logger ephemeral-storage
await 90 is_healthy
GRACE_S=60 run saver 'trap "sleep 3; exit 7" TERM; seq 6000 | xargs touch; sleep 10000 & wait'
eventually "a pod is evicted below a soft threshold" is_evicted saver 'inodes\. Threshold quantity: 15000, available: [0-9]+'
eventually "and gets its time to stop" has pod/saver '{.status.containerStatuses[0].state.terminated.exitCode}' '^7$'
await 60 is_healthy
check_text "the bystander has run all the time" '^Running 0$' "$(value pod/bystander '{.status.phase} {.status.containerStatuses[0].restartCount}')"

ctl create deployment app --image=busybox -- sh -c 'trap exit TERM; sleep 10000 & wait' > /dev/null
ctl create -f - > /dev/null << 'Y'
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}},
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}],
  template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 0,
    containers: [{name: c, image: busybox, command: [sleep, "10000"], volumeMounts: [{name: data, mountPath: /data}]}]}}}}
Y
await 60 has deployment/app '{.status.readyReplicas}' 1
await 60 has statefulset/db '{.status.readyReplicas}' 1
volume=$DATA/volumes/$(value pvc/data-db-0 '{.spec.volumeName}')
await 60 on m1 test -d "$volume"
head -c 600000 /dev/urandom | base64 > "$WORK/text"
writes=0
is_refused() { fill; writes=$((writes + 1)); grep 'no space left' <<< "$(ctl create configmap "c$writes" --from-file="$WORK/text" 2>&1)"; }
eventually "on a disk that another program has filled, new objects are refused" is_refused
fill
has_no_apps() { [ "$(ctl get pods -l app -o name 2>&1)" = "" ]; }
check "a Deployment can be scaled down" ctl scale deployment app --replicas=0
check "and a StatefulSet" ctl scale statefulset db --replicas=0
eventually "their pods are deleted" has_no_apps
check "a claim can be deleted" ctl delete pvc data-db-0 --timeout=60s
eventually "and the folder of its volume is removed" on m1 test ! -e "$volume"
eventually "all that while new objects were refused" is_refused
check_text "a pod that uses no disk space is not evicted" '^Running$' "$(value pod/bystander '{.status.phase}')"

# ---- a start on a full disk -------------------------------------------------------------------------------------------------
cut_power() { power_cut m1; rm -rf "$WORK/m1/run"/*; host_power_on m1; on m1 mount -o loop "$WORK/disk" "$DATA"; fill; }
cut_power
check "after a power cut Troupe starts on the full disk" m1_up
check "and answers" ctl get pod bystander
cut_power
check_text "without its reserve it says why it cannot start" 'the disk of .* is full; delete other files' "$(m1_up 2>&1)"
on m1 rm "$DATA/filler"
check "with room it starts" m1_up
eventually "and the pod runs again" has pod/bystander '{.status.containerStatuses[0].ready} {.status.containerStatuses[0].restartCount}' '^true [1-9]'

# ---- a disk of its own for containerd ---------------------------------------------------------------------------------------
power_cut m1; rm -rf "$WORK/m1/run"/*; host_power_on m1
truncate -s 150M "$WORK/layers" && mkfs.ext4 -q -m0 -b 1024 -N 40000 "$WORK/layers"
on m1 sh -c "mount -o loop $WORK/disk $DATA && rm -r $DATA/containerd && mkdir $DATA/containerd && mount -o loop $WORK/layers $DATA/containerd"
check "Troupe starts with a second disk" m1_up
await 60 ctl exec bystander -- true
check "a pod has used nginx there" use_nginx
on m1 sh -c "fallocate -l \$(df -B1 --output=used,avail $DATA/containerd | awk 'NR == 2 {printf \"%d\", \$2 - (\$1 + \$2) / 10}') $DATA/containerd/filler"
eventually "when that disk is 90 % full, the unused image is deleted" has_only_used_images
on m1 rm "$DATA/containerd/filler"
run layer 'while :; do cat /dev/zero >> /file 2> /dev/null; sleep 0.2; done'
eventually "a pod that fills it is evicted" is_evicted layer ephemeral-storage
check_text "and the bystander is not" '^Running$' "$(value pod/bystander '{.status.phase}')"
