#!/usr/bin/env bash
# Volumes and the life of pods in rare cases: unusual paths, a shared volume, a lost sandbox, a restart of Troupe.
. "$(dirname "$0")/../lab.sh"
export NO_WAITING_POD=1
lab_m1
mkdir -p "$WORK"/{disk,out,releases/1}
echo one > "$WORK/releases/1/name"; ln -s 1 "$WORK/releases/current"
printf 'shutdownGracePeriod: 2s\nshutdownGracePeriodCriticalPods: 1h\n' >> "$WORK/m1/config/kubelet.yaml"
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit
await 60 ctl get serviceaccount default

FOREVER='trap exit TERM; sleep 3600 & wait'
OUT="{name: out, hostPath: {path: $WORK/out}}" IN_OUT='volumeMounts: [{name: out, mountPath: /out}],'
box() { echo "{name: $1, image: busybox, $2 command: [sh, -c, \"${3:-$FOREVER}\"]},"; } # NAME FIELDS [SCRIPT]
pod() { ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {$2 containers: [$3]}}"; } # NAME SPEC CONTAINERS
has() { ctl get pod "$1" -o "jsonpath={.status.$2}" | grep -qE -- "$3"; } # POD FIELD REGEX
is_ready() { has "$1" 'conditions[?(@.type=="Ready")].status' True; }
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E -- "$2"; } # OBJECT REGEX
file_is() { [ "$(xargs < "$WORK/out/$1")" = "$2" ]; } # FILE WORDS

if [ -c /dev/fuse ]; then # all later checks run beside a volume that hangs
    mkdir "$WORK/m1/nas"; start_hang m1 "$WORK/m1/nas"
    pod media "volumes: [{name: v, hostPath: {path: $WORK/m1/nas/films}}]," "$(box c 'volumeMounts: [{name: v, mountPath: /v}],')"
    check "a pod's hostPath hangs" until_true 60 are_waiting m1 1
fi
ctl create configmap words --from-literal=key=hello > /dev/null
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, storageClassName: "", local: {path: $WORK/disk},
  mountOptions: [noatime], nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [m1]}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: disk}, spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
Y
DISK='{name: v, persistentVolumeClaim: {claimName: disk}}' IN_V='volumeMounts: [{name: v, mountPath: /v}],'

pod needy "volumes: [$OUT]," "$(box c "$IN_OUT" "echo \$LATE_SERVICE_PORT > /out/port; [ -z \$LATE_SERVICE_PORT ] || exec sleep 3600; until [ -e /out/go ]; do sleep 0.2; done; exit 1")"
pod paths "volumes: [{name: items, configMap: {name: words, items: [{key: key, path: ./file}]}}, {name: links, hostPath: {path: $WORK/releases}},
    {name: scratch, emptyDir: {}}, {name: memory, emptyDir: {medium: Memory}}, {name: unused, secret: {secretName: missing}}],
    initContainers: [$(box side 'restartPolicy: Always,' ": marker; $FOREVER")]," \
    "$(box c 'volumeMounts: [{name: items, mountPath: /items}, {name: links, mountPath: /app, subPath: current}, {name: scratch, mountPath: scratch}, {name: memory, mountPath: /memory}, {name: memory, mountPath: /part, subPath: new}],') $(box d '')"
pod job "restartPolicy: OnFailure, volumes: [$OUT]," \
    "$(box once "$IN_OUT" 'echo ran >> /out/once')
     $(box stays "$IN_OUT lifecycle: {preStop: {exec: {command: [sh, -c, 'echo hook >> /out/stays']}}}," "trap 'exit 0' TERM; echo began; echo start >> /out/stays; sleep 3600 & wait")"
pod db "securityContext: {fsGroup: 2000}, volumes: [$DISK]," "$(box c "$IN_V")"
pod critical 'priorityClassName: system-node-critical, terminationGracePeriodSeconds: 3600,' "$(box c '' 'sleep 3600; true')"

await 60 test -e "$WORK/out/port"
ctl create service clusterip late --tcp=81 > /dev/null
touch "$WORK/out/go"

# ---- paths
check "a pod starts although the Secret of an unused volume is missing" until_true 60 is_ready paths
check_text "an item's path may begin with ./, and a subPath may be a link" '^helloone$' "$(ctl exec paths -c c -- cat /items/file /app/name)"
check_text "a new subPath has the sticky bit of a volume in memory" '^1777$' "$(ctl exec paths -c c -- stat -c %a /part)"
ctl exec paths -c c -- sh -c 'chmod 700 /scratch; echo 192.0.2.1 added >> /etc/hosts'
check "the containers of a pod share /etc/hosts" ctl exec paths -c d -- grep added /etc/hosts
if on m1 unshare -m mount -t tmpfs -o noswap tmpfs "$WORK/out" 2> /dev/null; then
    check "a volume in memory is not swapped" ctl exec paths -c c -- grep ' /memory .*noswap' /proc/mounts
else
    skip "a volume in memory is not swapped" "needs Linux 6.4"
fi
ctl patch pod paths --subresource=ephemeralcontainers > /dev/null -p '{"spec":{"ephemeralContainers":[
    {"name":"debug","image":"busybox","command":["sh","-c","exit ${#key}"],"envFrom":[{"secretRef":{"name":"other","optional":true}},{"configMapRef":{"name":"words"}}]},
    {"name":"wrong","image":"busybox","volumeMounts":[{"name":"unused","mountPath":"/v"}]},
    {"name":"zoom","image":"busybox","targetContainerName":"side","command":["grep","-q",": [m]arker","/proc/1/cmdline"]}]}}'
check "an ephemeral container gets the variables of a ConfigMap" until_true 60 has paths 'ephemeralContainerStatuses[0].state.terminated.exitCode' '^5$'
check "and waits for a volume that only it mounts" until_true 60 has paths 'ephemeralContainerStatuses[1].state.waiting.message' 'secret "missing" not found'
check "it can see the processes of a sidecar" until_true 60 has paths 'ephemeralContainerStatuses[2].state.terminated.reason' Completed

# ---- a local volume
await 60 is_ready db
if ctl get node m1 -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion}' | grep -q '//2'; then
    check "containerd 2 reports a container's groups" until_true 60 has db 'containerStatuses[0].user.linux.supplementalGroups' 2000
fi
check "a mount option without effect is reported" until_true 60 has_event db 'UnsupportedMountOptions.*"noatime"'
ctl exec db -- mkdir -m 700 /v/data
pod backup "restartPolicy: Never, securityContext: {fsGroup: 3000}, volumes: [$DISK]," "$(box c "$IN_V" true)"
await 60 has backup phase Succeeded
check_text "a second pod leaves the files of a running one as they are" '^drwx--[S-]--- 2000$' "$(stat -c '%A %g' "$WORK/disk/data")"

# ---- a sandbox whose process has exited
await 60 has job 'containerStatuses[0].state.terminated.reason' Completed
await 60 file_is stays start
runtime() { on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io "$@"; }
runtime tasks kill -s KILL "$(runtime containers list -q 'labels."io.kubernetes.pod.name"==job,labels."io.cri-containerd.kind"==sandbox')"
check "a container gets its hook, and starts again in a new sandbox" until_true 60 file_is stays 'start hook start'
check "one that has succeeded does not" file_is once ran
check "the status shows the restart" until_true 60 has job 'containerStatuses[1].restartCount' '^1$'
check_text "the log of the earlier container stays" '^began$' "$(ctl logs job -c stays --previous)"

check "a restarted container gets the variables of a new service" until_true 60 file_is port 81

# ---- a restart of Troupe
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
check "Troupe is restarted" m1_up
await 60 ctl exec paths -c d -- true
ctl exec paths -c d -- kill 1 > /dev/null 2>&1 # the command may be killed with its container
await 60 has paths 'containerStatuses[1].restartCount' '^1$'
check_text "an emptyDir keeps its mode" '^700$' "$(ctl exec paths -c c -- stat -c %a /scratch)"
check "nothing has run again in the pod with two sandboxes" file_is stays 'start hook start'
check "that pod can be deleted" ctl delete pod job --timeout=60s

long=$(printf 'n%.0s' {1..253})
pod "$long" '' "$(box c '' "echo started; $FOREVER")"
check "a pod with the longest name runs" until_true 60 is_ready "$long"
check_text "and has its log" '^started$' "$(ctl logs "$long")"
ctl exec "$long" -- sh -c 'touch /tmp/begun; until [ -e /tmp/end ]; do sleep 0.1; done' & session=$!; JOBS+=("$session")
await 60 ctl exec "$long" -- test -e /tmp/begun
pod wordy '' "{name: c, image: $(head -c 200000 /dev/zero | tr '\0' a)}"
check "an error of containerd that is too long to send fails its pod" until_true 60 has wordy 'containerStatuses[0].state.waiting.message' 'too long to send'
ctl exec "$long" -- touch /tmp/end
wait "$session"; check_text "and does not end a call of another pod" '^0$' $?
check "both can be deleted" ctl delete pod wordy "$long" --timeout=60s
check_agreement; ends_without_cluster "the node is stopped"
check "critical pods get no more than the whole time of a shutdown" timeout 60 nsenter -t "${INIT_PID[m1]}" -m -n -p "$BIN/troupe" node stop --run-dir "$WORK/m1/run"
