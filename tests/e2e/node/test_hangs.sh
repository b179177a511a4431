#!/usr/bin/env bash
# A volume whose server does not answer stops only its own pods. A node whose own folders hang is NotReady.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
export NO_WAITING_POD=1
[ -c /dev/fuse ] || { skip "$0" "needs FUSE"; exit 0; }
lab_m1_up
await 60 ctl get serviceaccount default
NAS=$WORK/m1/nas LATE=$WORK/m1/late
mkdir -p "$NAS" "$LATE/films" "$WORK/out"

pod() { # NAME VOLUME [MOUNT-FIELDS [SPEC [SCRIPT]]]
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0, ${4:-}
        volumes: [{name: v, $2}, {name: out, hostPath: {path: $WORK/out}}], containers: [{name: c, image: busybox, command: [sh, -c, '${5:-sleep 3600}'],
        volumeMounts: [{name: v, mountPath: /v, ${3:-}}, {name: out, mountPath: /out}]}]}}"
}
claim() { ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {${2:-} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"; } # NAME [SPEC]
is_ready() { ctl wait --for=condition=Ready --timeout=60s "${@/#/pod/}"; }
is_gone() { prints_no_line "/$2\$" ctl get "$1" -o name; } # KIND NAME
others_work() { pod "$1" 'emptyDir: {}' 'subPath: a' && is_ready "$1" && ctl delete pod "$1" --wait=false && until_true 60 is_gone pods "$1"; } # NAME
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E -- "$2"; } # OBJECT REGEX
ready_is() { ctl get node m1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")]}' | grep -E -- "$1"; }

claim data; pod db 'persistentVolumeClaim: {claimName: data}'
for i in 1 2 3 4; do pod "player$i" "hostPath: {path: $LATE/films}" '' '' 'until rm /out/end-$HOSTNAME; do sleep 0.2; done 2> /dev/null'; done
await 60 is_ready db player{1,2,3,4}

# ---- volumes that hang before their pods start
start_hang m1 "$NAS"
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, storageClassName: '',
  local: {path: $NAS/disk}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [m1]}]}]}}}}"
claim disk "storageClassName: '',"
pod media "hostPath: {path: $NAS/films, type: Directory}"
pod local 'persistentVolumeClaim: {claimName: disk}' '' 'securityContext: {fsGroup: 7},'
pod link 'emptyDir: {}' 'subPath: films' "initContainers: [{name: i, image: busybox, command: [ln, -s, $NAS/films, /v/films], volumeMounts: [{name: v, mountPath: /v}]}],"
check "a hostPath, a local volume and a sub-path hang" until_true 60 are_waiting m1 3
check "another pod starts and ends" others_work first
check "the event of a waiting pod names the path" until_true 90 has_event media "FailedMount.*access to $NAS/films has not ended"
ctl delete pod local link --wait=false > /dev/null
check "such pods can be deleted" until_true 60 is_gone pods '(local|link)'

# ---- a volume that hangs while containers restart
start_hang m1 "$LATE"; touch "$WORK"/out/end-player{1,2,3,4}
check "four starts hang in containerd" until_true 60 are_waiting m1 7
check "another pod starts and ends" others_work second

# ---- the disk of a local-path volume
volume=$(ctl get pvc data -o 'jsonpath={.spec.volumeName}')
on m1 mount --bind "$WORK/m1/data/volumes"{,} # a disk that is still mounted when its hang ends
start_hang m1 "$WORK/m1/data/volumes"
summary() { ctl get --raw /api/v1/nodes/m1/proxy/stats/summary | grep -q '"name": *"db"'; }
check "the node's figures are served" until_true 60 summary
ctl delete pod db > /dev/null; ctl delete pvc data > /dev/null
check "its measurement and its deletion hang" until_true 60 are_waiting m1 9
check "another pod starts and ends" others_work third
check "the node is Ready" m1_ready

end_hang "$WORK/m1/data/volumes"; end_hang "$LATE"; end_hang "$NAS"
await 60 on m1 mkdir "$NAS/films"
check "the pods start when their servers are back" is_ready media player{1,2,3,4}
check "and the volume is deleted" until_true 90 is_gone pv "$volume"

# ---- an archive of images on a server that hangs
mkdir "$WORK/m1/archives"; start_hang m1 "$WORK/m1/archives"
ln -s "$WORK/m1/archives/app.tar" "$WORK/m1/data/images/app.tar"
ctl run pulled --image=busybox --image-pull-policy=Always -- sleep 3600 > /dev/null
check "a pod with another image starts" is_ready pulled
names_archive() { troupe m1 status --data "$WORK/m1/data" --run-dir "$WORK/m1/run" | grep 'images/app.tar hangs'; }
check "status names the archive" until_true 90 names_archive
end_hang "$WORK/m1/archives"; rm "$WORK/m1/data/images/app.tar"
is_green() { prints_no_line hangs troupe m1 status --data "$WORK/m1/data" --run-dir "$WORK/m1/run"; }
check "until it is gone" until_true 90 is_green

# ---- manifests on a server that hangs
mkdir -p "$WORK/m1/config/manifests/shared"; start_hang m1 "$WORK/m1/config/manifests/shared"
check_text "troupe manifests names the folder" 'manifests/shared hangs' "$(cluster m1 manifests 2>&1)"
end_hang "$WORK/m1/config/manifests/shared"
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: listed}}' > "$WORK/m1/config/manifests/a.yaml"
await 60 test -s "$WORK/m1/data/manifests-applied"; start_hang m1 "$WORK/m1/config/manifests"
check_text "status names it if the whole folder hangs" 'manifests hangs' \
    "$(on m1 timeout -s KILL 60 "$BIN/troupe" status --data "$WORK/m1/data" --run-dir "$WORK/m1/run" 2>&1)"
end_hang "$WORK/m1/config/manifests"

# ---- the node's own folders
start_hang m1 "$WORK/m1/data/pods"; pod last 'emptyDir: {}'
check "a node whose own folders hang is NotReady" until_true 120 ready_is 'no pod can start or end'
end_hang "$WORK/m1/data/pods"
check "and Ready afterwards" until_true 60 m1_ready
