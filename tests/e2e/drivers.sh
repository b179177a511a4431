# shellcheck shell=bash
# drivers - the CSI driver csi.test on worker w1 (csi_driver.py), a stand-in for its attacher, and objects that use
# them. Sourced after lab_cluster.
ROOT=$WORK/w1/kubelet DRIVER=$WORK/driver
mkdir "$DRIVER"; : > "$DRIVER/calls"
create() { ctl create -f - > /dev/null; }
is_ready() { ctl wait --for=condition=Ready --timeout="$(limit_s 60)s" "${@/#/pod/}"; }
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E -- "$2"; }
value() { ctl get "$1" -o "jsonpath=$2"; }       # KIND/NAME TEMPLATE
has() { value "$1" "$2" | grep -E -- "$3"; }     # KIND/NAME TEMPLATE REGEX
called() { grep -E -- "$1" "${2:-$DRIVER}/calls"; } # REGEX [FOLDER]
is_gone() { local left; left=$(ctl get "$@" --ignore-not-found -o name) && [ -z "$left" ]; }

driver_start() { on w1 /usr/bin/python3 "$here/tests/e2e/csi_driver.py" csi.test w1 "$ROOT" "$WORK/w1/data" "$DRIVER" >> "$WORK/driver.log" 2>&1 & disown; }
driver_pid() { on w1 pgrep -f 'csi_driver.py csi.test '; }
has_exited() { on w1 test ! -e "/proc/$1"; }
driver_kill() { local pid; pid=$(driver_pid) && on w1 kill -9 "$pid" && await 20 has_exited "$pid"; }

# Marks each new attachment as attached. The watch ends with the lab's hosts.
attacher_start() {
    ctl get volumeattachments --watch -o name 2> /dev/null | while read -r attachment; do
        ctl patch "$attachment" --subresource=status --type=merge -p '{"status": {"attached": true, "attachmentMetadata": {"lun": "7"}}}'
    done > /dev/null 2>&1 &
    JOBS+=($!)
}

claim() { # NAME [FIELDS OF BOTH SPECS] [FIELDS OF THE VOLUME'S SPEC] [FIELDS OF THE SOURCE]
    create << Y
{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1}, spec: {${2:-} ${3:-} storageClassName: test, capacity: {storage: 1Mi},
 accessModes: [ReadWriteOnce], claimRef: {namespace: default, name: $1}, csi: {${4:-} driver: csi.test, volumeHandle: $1}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {${2:-} storageClassName: test, accessModes: [ReadWriteOnce],
 resources: {requests: {storage: 1Mi}}}}
Y
}
# While it runs, it has a file in the volume, by which the driver notices an unmount that comes too early.
pod() { # NAME VOLUME [FIELDS OF THE SPEC] [HOW IT IS USED]
    create << Y
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {${3:-} volumes: [{name: v, $2}], containers: [{name: c, image: busybox,
 ${4:-volumeMounts: [{name: v, mountPath: /v\}]}, env: [{name: UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}],
 command: [sh, -c, 'trap "rm -f /v/in-use-\$UID; exit" TERM; touch /v/in-use-\$UID; sleep 3600 & wait'],
 readinessProbe: {exec: {command: [pidof, sleep]}, periodSeconds: 1}}]}}
Y
}
uses() { echo "persistentVolumeClaim: {claimName: $1}"; }

# Lists what volumes have left on the node and in the API.
leftovers() {
    on w1 grep -F "$ROOT/" "/proc/${1:-1}/mountinfo" | grep -F kubernetes.io
    find "$ROOT/plugins" "$WORK/w1/data/mounts" -mindepth 1 ! -type s
    find "$ROOT/pods" -mindepth 2
    find "$ROOT/pods" -mindepth 1 -maxdepth 1 -printf '%f\n' | while read -r uid; do [ -e "$WORK/w1/data/pods/$uid" ] || echo "$uid"; done
    ctl get volumeattachments -o name && value node/w1 '{.status.volumesInUse}{.status.volumesAttached}'
}
nothing_is_left() { prints_nothing leftovers "$@"; } # [A PROCESS WITH THE RUNTIME'S MOUNTS]

create <<< '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: test}, provisioner: kubernetes.io/no-provisioner, allowVolumeExpansion: true}'
