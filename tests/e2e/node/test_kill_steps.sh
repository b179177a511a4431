#!/usr/bin/env bash
# The kubelet and containerd are killed at each step of a pod's start and end. No pod stays stuck, and none leaves
# anything behind. Each pod is named after the step at which it waits while the file GATE/closed exists. It reports
# its arrival with the file GATE/STEP.
#
#   KILL_ONLY=REGEX    only the rounds whose titles match
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
export NO_WAITING_POD=1
lab_m1
DATA=$WORK/m1/data RUN=$WORK/m1/run GATE=$WORK/gate
CRI=$DATA/containerd/io.containerd.grpc.v1.cri
mkdir "$GATE" "$WORK/cni"
lab_tool hold_open

# ---- programs that wait at the gate -----------------------------------------------------------------------------------
cat > "$GATE/.wait" << 'S'
#!/bin/sh
[ ! -e "${0%/*}/closed" ] || : > "${0%/*}/$1"
while [ -e "${0%/*}/closed" ]; do sleep 0.2; done
S
plugins=/usr/lib/cni
[ -d $plugins ] || plugins=/opt/cni/bin
cp $plugins/{bridge,host-local,loopback} "$WORK/cni"
# portmap runs while the pod has its address: last at the start, and first at the end.
cat > "$WORK/cni/portmap" << S
#!/bin/sh
case "\$CNI_COMMAND;\$CNI_ARGS;" in
ADD*"K8S_POD_NAME=cni-add;"*) $GATE/.wait cni-add > /dev/null 2>&1 ;;
DEL*"K8S_POD_NAME=cni-del;"*) $GATE/.wait cni-del > /dev/null 2>&1 ;;
DEL*"K8S_POD_NAME=forced;"*) $GATE/.wait forced > /dev/null 2>&1 ;;
esac
exec $plugins/portmap
S
cat > "$WORK/runc" << S
#!/bin/sh
verb=
for id; do case \$id in create | start | delete) verb=\$id ;; esac; done
spec=$RUN/containerd/io.containerd.runtime.v2.task/k8s.io/\$id/config.json
if [ -n "\$verb" ] && [ -e $GATE/closed ]; then
    step=runc-\$verb
    ! grep -qs 'container-type":"sandbox"' "\$spec" || step=sandbox-\$verb
    if grep -qs "sandbox-name\\":\\"\$step\\"" "\$spec"; then $GATE/.wait "\$step" > /dev/null 2>&1; fi
fi
exec $(command -v runc) "\$@"
S
chmod +x "$GATE/.wait" "$WORK/cni/portmap" "$WORK/runc"
printf 'cniBinDir: %s\nociRuntime: runc\nruntimeHandlers: [runc=%s]\n' "$WORK/cni" "$WORK/runc" >> "$WORK/m1/config/kubelet.yaml"
echo "mirrors: {lab.test: {endpoint: ['http://$NET.1:5000']}}" > "$WORK/m1/config/registries.yaml"
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/image_server.py" "$NET.1" 5000 "$DATA/images/busybox.tar" 64 "$GATE" \
    2> "$WORK/registry.log" & JOBS+=($!)
await 20 from_lan curl -fsI "http://$NET.1:5000/v2/app/manifests/1" || exit
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit
await 60 ctl get serviceaccount default

# ---- pods -----------------------------------------------------------------------------------------------------------
ROUND=0
manifest() { # STEP
    local image=busybox init='' more='' on_term=: path=$GATE restarts=Never mounts
    mounts='{name: gate, mountPath: /gate}, {name: disk, mountPath: /disk}, {name: memory, mountPath: /memory, subPath: part}'
    case $1 in
    volumes | forced-volumes) path=$GATE/late ;;
    pull) image=lab.test/app:round-$ROUND ;;
    init)
        restarts=OnFailure # containerd 2 loses the exit code of a container that ends while it is down
        init="{name: init, image: busybox, command: [sh, -c, 'echo kept > /memory/file; /gate/.wait init'], volumeMounts: [$mounts]}"
        more='startupProbe: {exec: {command: [grep, kept, /memory/file]}, periodSeconds: 1, failureThreshold: 600},' ;;
    post-start) more='lifecycle: {postStart: {exec: {command: [/gate/.wait, post-start]}}},' restarts=Always ;; # a hook fails with containerd
    pre-stop) more='lifecycle: {preStop: {exec: {command: [/gate/.wait, pre-stop]}}},' ;;
    stop) on_term='/gate/.wait stop' ;;
    forced) more='resources: {requests: {cpu: 10m}},' ;; # its cgroup is in another class
    esac
    cat << Y
---
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 600, restartPolicy: $restarts, initContainers: [$init],
  volumes: [{name: disk, emptyDir: {}}, {name: memory, emptyDir: {medium: Memory}}, {name: gate, hostPath: {path: $path, type: Directory}}],
  containers: [{name: c, image: '$image', $more volumeMounts: [$mounts],
    command: [sh, -c, 'trap "$on_term; exit 0" TERM; : > /gate/$1.runs; sleep 3600 & wait']}]}}
Y
}
create() { local step; for step; do manifest "$step"; done | ctl create -f - > /dev/null; }
delete() { ctl delete pod --wait=false "$@" > /dev/null 2>&1; }
value() { ctl get pod "$1" -o "jsonpath={$2}"; }
folder_of() { echo "$DATA/pods/$(value "$1" .metadata.uid)"; }
runtime() { on m1 ctr -a "$RUN/containerd.sock" -n k8s.io "$@"; }
have_arrived() { (cd "$GATE" && ls "$@"); }
are_ready() { ctl get pods --no-headers | awk -v n=$# '{print} $2 != "1/1" || $3 != "Running" {bad = 1} END {exit bad || NR != n}'; }
has_no_sandbox() { [ "$(runtime containers list -q "labels.\"io.kubernetes.pod.name\"==$1" 2>&1)" = "" ]; }
has_memory_volume() { on m1 sh -c "cat /proc/[0-9]*/mounts; true" 2> /dev/null | grep "$(folder_of "$1")/volumes/memory "; }

HOLDERS=()
hold_removal() { # STEP FOLDER
    mkdir "$2/held" && : > "$2/held/file"
    "$WORK/hold_open" "$2/held" "$GATE/$1.ready" "$GATE/$1" & JOBS+=($!) HOLDERS+=($!)
    await 20 have_arrived "$1.ready"
}
# The node must kill the first process. It cannot see the second one, which is in another pid namespace.
hold_cgroup() { # POD
    local procs=/sys/fs/cgroup/pids/$LAB-m1
    [ -d "$procs" ] || procs=/sys/fs/cgroup/$LAB-m1
    procs+=/kubepods/besteffort/pod$(value "$1" .metadata.uid)/stray/cgroup.procs
    mkdir "${procs%/*}"
    on m1 sh -c "sleep 3600 > /dev/null 2>&1 & echo \$! > $procs"
    sleep 3600 & JOBS+=($!) HOLDERS+=($!)
    echo $! > "$procs"
}

# A node starts at most four sandboxes or containers at a time, so the pods that block a start come last.
EARLY=(volumes pull init post-start)
ENDING=(pre-stop stop runc-delete cni-del removal cgroup forced folders)
hold_starts() { # STEP… that blocks a start
    create "${EARLY[@]}"
    await 60 have_arrived pull init post-start && await 60 has_memory_volume volumes || return
    create "$@"
    await 60 have_arrived "$@"
}
prepare_ends() {
    create "${ENDING[@]}"
    await 60 are_ready "${ENDING[@]}" && await 60 have_arrived "${ENDING[@]/%/.runs}" || return
    create forced-volumes
    await 60 has_memory_volume forced-volumes
}
# The pods "forced" and "forced-volumes" are gone from the API before the node has removed them.
hold_ends() {
    local id; id=$(value removal '.status.containerStatuses[0].containerID')
    hold_removal removal "$CRI/containers/${id#*//}" && hold_cgroup cgroup || return
    delete pre-stop stop runc-delete cni-del removal cgroup
    delete forced --force --grace-period=0
    await 60 have_arrived pre-stop stop runc-delete cni-del removal forced && await 60 has_no_sandbox cgroup || return
    # This blocks host/m1, so it comes last.
    hold_removal folders "$(folder_of folders)/volumes/disk" && delete folders && await 60 have_arrived folders || return
    delete forced-volumes --force --grace-period=0
}
release() {
    mkdir "$GATE/late"
    rm "$GATE/closed"
    [ ${#HOLDERS[@]} = 0 ] || { kill "${HOLDERS[@]}"; wait "${HOLDERS[@]}"; } 2> /dev/null
    JOBS=("${JOBS[0]}") HOLDERS=()
}

# ---- what is left -----------------------------------------------------------------------------------------------------
pid_of_containerd() { cut -d' ' -f1 "$RUN/containerd.pid"; }
leftovers() {
    ctl get pods -o name
    runtime containers list -q
    runtime snapshots list | grep -w Active | grep -v ^extract- # containerd deletes those of a pull after a day
    find "$DATA/pods" "$WORK/m1/pod-logs" -mindepth 1 -maxdepth 2 ! -name .removed
    find "$CRI"/{containers,sandboxes} "$RUN"/containerd/io.containerd.runtime.v2.task/k8s.io -mindepth 1 -maxdepth 1
    find "$RUN/ipam" -name '[0-9]*'
    find /sys/fs/cgroup/{,*/}"$LAB-m1/kubepods" -type d -name 'pod*' -prune 2> /dev/null
    on m1 cat /proc/1/mounts "/proc/$(pid_of_containerd)/mounts" | cut -d' ' -f2 | grep "^$WORK/m1/" | grep -v /data/nas$
    on m1 ip -o link show master cni0
    on m1 ps -eo comm,pid,args | grep -E '^(containerd-shim|runc|pause|sleep)'
}
nothing_is_left() { local all; all=$(leftovers 2>&1); ! grep . <<< "$all"; } # errors count, too

# ---- rounds -----------------------------------------------------------------------------------------------------------
is_replaced() { local now; now=$("${@:2}") && [ -n "$now" ] && [ "$now" != "$1" ] && ctl get node m1; } # PID COMMAND…
kill_process() { local pid; pid=$("$@") && on m1 kill -9 "$pid" && await 60 is_replaced "$pid" "$@"; }  # COMMAND… that prints its pid
kill_kubelet() { kill_process pid_of main/agent; }
kill_containerd() { kill_process pid_of_containerd; }
step() { # WHAT COMMAND…: a later check would only repeat a failure
    if "${@:2}"; then ok "$TITLE: $1"; else not_ok "$TITLE: $1"; exit 1; fi
}
begin_round() { # TITLE
    [[ $1 =~ ${KILL_ONLY:-.} ]] || return
    TITLE=$1 ROUND=$((ROUND + 1))
    rm -rf "${GATE:?}"/*
    : > "$GATE/closed"
}
hold_all() { prepare_ends && hold_starts "$@" && hold_ends; }
# SIGTERM has no effect on a first process that has not set its handler yet.
remove_all() { delete --all --grace-period=1; await 60 nothing_is_left; }

pods_go_on() { # VICTIM TITLE
    local blocking=(cni-add sandbox-create runc-create runc-start)
    begin_round "$2" || return 0
    step "pods wait at all steps" hold_all "${blocking[@]}"
    "kill_$1"
    release
    step "starting pods run, and ending pods are gone" await 60 are_ready "${EARLY[@]}" "${blocking[@]}"
    step "nothing is left after they are deleted" remove_all
}
starting_pods_are_deleted() { # VICTIM TITLE
    begin_round "$2" || return 0
    step "pods wait at the steps of their start" hold_starts cni-add sandbox-start runc-create runc-start
    delete --all --grace-period=1
    "kill_$1"
    release
    step "nothing is left" await 60 nothing_is_left
}
pods_go_on kubelet "the kubelet is killed"
pods_go_on containerd "containerd is killed"
starting_pods_are_deleted kubelet "the kubelet is killed while starting pods are deleted"
starting_pods_are_deleted containerd "containerd is killed while starting pods are deleted"

# A removal that is cancelled after its first write leaves a container that only CRI still has.
finish_half_removed_container() {
    local id; id=$(value half '.status.containerStatuses[0].containerID')
    runtime containers delete "${id#*//}" && rm -r "$CRI/containers/${id#*//}" && remove_all
}
if begin_round "a removal was interrupted inside containerd"; then
    ctl run half --image=busybox --restart=Never -- true > /dev/null
    await 60 ctl wait pod/half '--for=jsonpath={.status.phase}=Succeeded' --timeout=1s
    step "nothing is left" finish_half_removed_container
fi

# Where / is not shared, containerd gets a mount namespace of its own.
on m1 mount --make-rprivate /
kill_kubelet
kill_containerd
has_own_mounts() { [ "$(on m1 readlink /proc/1/ns/mnt "/proc/$(pid_of_containerd)/ns/mnt" | uniq | wc -l)" = 2 ]; }
await 60 has_own_mounts
pods_go_on containerd "containerd is killed in its own mount namespace"
