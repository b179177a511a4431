#!/usr/bin/env bash
# The kubelet's actor, its process, the driver and the machine are killed while a CSI call has had its effect and has
# not been answered. No volume is mounted twice, left behind, or unmounted while it is in use.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
. "$here/tests/e2e/drivers.sh"
driver_start; attacher_start
claim data

kill_actor() { ctl chaos kill kubelet/w1 > /dev/null; }
kill_process() { on w1 kill -9 "$(pid_of w1 w1)"; }
kill_driver() { driver_kill; driver_start; }
kill_at() { # METHOD VICTIM: the call must be held
    await 60 called "^holds $1"
    "kill_$2"
    sed -i '/^holds/d' "$DRIVER/calls"
    rm "$DRIVER/hold-$1"
}
hold() { for method; do touch "$DRIVER/hold-Node${method}Volume"; done; }
is_mounted_once() { [ "$(on w1 grep -cE "/volumes/data $ROOT/.*/(mount|globalmount) " "/proc/${1:-1}/mountinfo")" = 2 ]; }

for victim in actor process driver; do
    hold Stage Publish
    pod user "$(uses data)"
    kill_at NodeStageVolume $victim; kill_at NodePublishVolume $victim
    check "the $victim is killed at stage and publish: the pod starts" is_ready user
    check "its volume is mounted once" is_mounted_once
    hold Unpublish Unstage
    ctl delete pod user --wait=false > /dev/null
    kill_at NodeUnpublishVolume $victim; kill_at NodeUnstageVolume $victim
    check "at unpublish and unstage: nothing is left" until_true 60 nothing_is_left
    await 60 is_gone pod user
done

hold Publish
pod user "$(uses data)"
await 60 called '^holds NodePublishVolume'
ctl delete pod user --force --grace-period=0 > /dev/null 2>&1
kill_at NodePublishVolume process
check "a pod is deleted by force during a call whose answer is lost" until_true 60 nothing_is_left

up() { troupe w1 up -d --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config"; }
pod user "$(uses data)"; await 60 is_ready user
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
ctl delete pod user --force --grace-period=0 > /dev/null 2>&1
check "a volume stays attached for a pod that is deleted while Troupe is down" has node/w1 '{.status.volumesAttached}' 'csi.test\^data'
check "Troupe starts again" up
check "and unmounts it after the container has ended" until_true 60 nothing_is_left

# The driver holds its answer, so a shutdown that does not wait for it ends too early.
pod user "$(uses data)" '' 'volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /part, subPath: part}]'
await 60 is_ready user
hold Unstage
troupe w1 node stop --run-dir "$WORK/w1/run" > /dev/null & stop=$!
check "a shutdown unmounts the volume of a pod that stays" until_true 60 called '^holds NodeUnstageVolume'
await 60 has node/w1 '{.status.conditions}' 'node is shutting down'
check "and waits for the driver" kill -0 $stop
rm "$DRIVER/hold-NodeUnstageVolume"; wait $stop
check_empty "then no mount has a record" ls "$WORK/w1/data/mounts"
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null; up > /dev/null
check "the pod gets its volume at the next start" until_true 60 ctl exec user -- touch /part/again
check "also its sub-path" test -e "$DRIVER/volumes/data/part/again"
ctl delete pod user > /dev/null; await 60 nothing_is_left

# Where / is not shared, containerd has a mount namespace of its own, and a driver's pod mounts there.
pod user "$(uses data)"; await 60 is_ready user
ctl exec user -- sh -c 'echo kept > /v/word'
power_cut w1; host_power_on w1
on w1 mount --make-rprivate /
rm -rf "${WORK:?}"/w1/run/*
check "the machine starts again, with private mounts" up
containerd() { cut -d ' ' -f 1 "$WORK/w1/run/containerd.pid"; }
await 60 containerd
on w1 nsenter -t "$(containerd)" -m /usr/bin/python3 "$here/tests/e2e/csi_driver.py" csi.test w1 "$ROOT" "$WORK/w1/data" "$DRIVER" >> "$WORK/driver.log" 2>&1 & disown
has_word() { ctl exec user -- cat /v/word | grep -x kept; }
check "the pod gets its volume back" until_true 60 has_word
await 60 is_ready user
check "mounted once" is_mounted_once "$(containerd)"
ctl delete pod user > /dev/null
check "and nothing is left" until_true 60 nothing_is_left "$(containerd)"
check_empty "the driver has seen no fault" sed -n '/^FAULT/p' "$DRIVER/calls"
