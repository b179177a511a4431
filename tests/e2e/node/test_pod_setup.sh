#!/usr/bin/env bash
# What a node sets up for a pod and what it refuses: secrets in memory, nested mounts, runtime handlers.
# The data of volumes outlive mistakes, and neither a leftover task nor a probe that hangs blocks a pod.
. "$(dirname "$0")/../lab.sh"
lab_m1
link_data m1
chmod 711 "$WORK" # for the root of a user namespace
echo "runtimeHandlers: [other=$WORK/other]" >> "$WORK/m1/config/kubelet.yaml"
printf '#!/bin/sh\ntouch %s/other-ran\nexec %s "$@"\n' "$WORK" "$(command -v runc)" > "$WORK/other"
chmod +x "$WORK/other"
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit

pod() { # NAME SPEC CONTAINER SCRIPT
    ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0, $2
  containers: [{name: c, image: busybox, $3 command: [sh, -c, "$4"]}]}}
Y
}
has() { ctl get pod "$1" -o "jsonpath={.status.$2}" | grep -qE -- "$3"; } # POD FIELD REGEX
waits() { has "$1" 'containerStatuses[0].state.waiting.message' "$2"; }
on_claim() { # POD CLAIM SCRIPT
    pod "$1" "restartPolicy: Never, volumes: [{name: v, persistentVolumeClaim: {claimName: $2}}]," \
        'volumeMounts: [{name: v, mountPath: /v}],' "$3"
}
volume_of() { ctl get pvc "$1" -o 'jsonpath={.spec.volumeName}'; }

await 60 ctl get serviceaccount default
ctl create configmap conf --from-literal=a=one > /dev/null
ctl create secret generic tls --from-literal=key=hidden-word > /dev/null
for name in other missing; do echo "---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: $name}, handler: $name}"; done | ctl create -f - > /dev/null
for name in kept bound; do echo "---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $name},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"; done | ctl create -f - > /dev/null
pod hangs '' "livenessProbe: {exec: {command: [sh, -c, 'sleep 7 & false']}, failureThreshold: 1}," 'sleep 3600'
pod nested 'securityContext: {runAsUser: 1000}, volumes: [{name: conf, configMap: {name: conf}}, {name: tls, secret: {secretName: tls}}],' \
    'volumeMounts: [{name: conf, mountPath: /app/}, {name: tls, mountPath: /app/sub/tls}, {name: tls, mountPath: /app/key, subPath: key}],' 'sleep 3600'
pod other 'runtimeClassName: other,' '' 'sleep 3600'
pod missing 'runtimeClassName: missing,' '' 'sleep 3600'
pod users 'hostUsers: false,' '' 'sleep 3600'
pod confined 'securityContext: {appArmorProfile: {type: Localhost, localhostProfile: not-loaded}},' '' 'sleep 3600'
pod limited 'restartPolicy: Never, resources: {limits: {memory: 32Mi}},' '' 'exec dd if=/dev/zero of=/dev/null bs=100M count=1'
pod later "initContainers: [{name: i, image: busybox, command: [sh, -c, 'until [ -e /go ]; do sleep 0.1; done']}]," \
    'envFrom: [{secretRef: {name: later, optional: true}}],' 'echo got $WORD; sleep 3600'
on_claim kept kept 'echo data > /v/file'
on_claim bound bound 'echo data > /v/file'
ctl create -f - > /dev/null << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: task}, spec: {terminationGracePeriodSeconds: 0, restartPolicy: Never, containers: [
  {name: a, image: busybox, command: [sh, -c, "mkdir /once || sleep 3600"]}, {name: b, image: busybox, command: [sleep, "3600"]}]}}
Y

# ---- files ----------------------------------------------------------------------------------------------
check "a pod with mounts inside a ConfigMap's volume runs" until_true 60 has nested phase Running
check_text "it reads all of them" '^onehidden-wordhidden-word$' "$(ctl exec nested -- cat /app/a /app/sub/tls/key /app/key)"
check_text "its secret is in memory" ' /app/sub/tls tmpfs ' "$(ctl exec nested -- cat /proc/mounts)"
check_text "its token is its user's" '^600 1000$' "$(ctl exec nested -- stat -Lc '%a %u' /var/run/secrets/kubernetes.io/serviceaccount/token)"
uid=$(ctl get pod nested -o 'jsonpath={.metadata.uid}')
check "it is deleted" ctl delete pod nested --grace-period=1 --timeout=60s
unmounted() { finds_nothing on m1 grep "$uid" /proc/mounts; }
check "with its mounts" until_true 60 unmounted

await 60 has later 'initContainerStatuses[0].state' running
ctl create secret generic later --from-literal=WORD=new > /dev/null
ctl exec later -c i -- touch /go > /dev/null 2>&1
has_logged() { ctl logs later -c c | grep -q got; }
await 60 has_logged
check_text "a container gets a Secret that was created while the init container ran" 'got new' "$(ctl logs later -c c)"

# ---- isolation ------------------------------------------------------------------------------------------
check "a pod of a RuntimeClass runs" until_true 60 has other phase Running
check "under its handler" test -e "$WORK/other-ran"
check "a pod waits for a handler that the node lacks" until_true 60 waits missing '"missing"'
is_not_root() { waits users 'hostUsers: false is not supported' || ctl exec users -- grep 1073741824 /proc/self/uid_map; }
check "a pod gets its user namespace, or waits for a runtime that has them" until_true 60 is_not_root
if grep -qs Y /sys/module/apparmor/parameters/enabled; then refusal=(waits confined apparmor); else refusal=(has confined reason AppArmor); fi
check "a pod does not start without its AppArmor profile" until_true 60 "${refusal[@]}"
check "a container is killed at the memory limit of its pod" until_true 60 has limited 'containerStatuses[0].state.terminated.exitCode' '^137$'

# ---- a task that CRI has no record of -------------------------------------------------------------------
await 60 has task 'containerStatuses[0].state.terminated.reason' Completed
id=$(ctl get pod task -o 'jsonpath={.status.containerStatuses[0].containerID}')
check "an ended container gets a task again" on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io tasks start -d --null-io "${id#*//}"
check "its pod can be deleted" ctl delete pod task --grace-period=1 --timeout=60s

# ---- volumes --------------------------------------------------------------------------------------------
await 60 has kept phase Succeeded; await 60 has bound phase Succeeded
kept=$(volume_of kept) bound=$(volume_of bound) volumes=$WORK/m1/data/volumes
is_used() { ctl get pv "$kept" -o yaml | grep -q troupe.io/folder-used; }
await 60 is_used
mv "$volumes/$kept" "$volumes/aside"
on_claim again kept 'cat /v/file'
misses_folder() { ctl get events --field-selector involvedObject.name=again | grep -q "$kept is missing"; }
check "a pod waits for the lost folder of its volume" until_true 60 misses_folder
mv "$volumes/aside" "$volumes/$kept"
check "and runs when it is back" until_true 60 has again phase Succeeded

ctl delete pv "$bound" --wait=false > /dev/null
ctl patch pv "$kept" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' > /dev/null
ctl delete pod kept again bound > /dev/null; ctl delete pvc kept > /dev/null
check "a retained volume is deleted" ctl delete pv "$kept" --timeout=60s
check "its data stay" test -s "$volumes/$kept/file"
check "so do those of a deleted volume that is still bound" test -s "$volumes/$bound/file"
ctl delete pvc bound > /dev/null
check "until its claim is gone" until_true 60 test ! -e "$volumes/$bound"

check "a failed probe whose child outlives the timeout restarts its container" until_true 60 has hangs 'containerStatuses[0].restartCount' '^[1-9]'

# A subPath is a mount below the data folder, which is a link here.
pod part "volumes: [{name: v, hostPath: {path: $volumes}}]," "volumeMounts: [{name: v, mountPath: /v, subPath: $kept}]," 'sleep 999'
await 60 has part phase Running
check_agreement; ends_without_cluster "the machine is reset"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
check_text "reset names the volumes that it keeps" "volumes stay: 1 in $volumes.* in the trash: 1;" "$(cluster m1 reset --yes | xargs -d '\n')"
# The switch "hang" has mounted the user's share "nas", which stays.
check "no mount of a pod is left" prints_no_line "$WORK/m1/large-disk/" on m1 grep -v "^hang $WORK/m1/large-disk/nas " /proc/self/mounts
check "reset --delete-volumes" cluster m1 reset --yes --delete-volumes
check "deletes them" test ! -e "$volumes"
