#!/usr/bin/env bash
# A node is Ready only if it can start and remove a sandbox. The test leaves nothing behind, and disturbs no pod.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
export NO_WAITING_POD=1
lab_m1
DATA=$WORK/m1/data RUN=$WORK/m1/run GATE=$WORK/gate TEST_UID=00000000-0000-0000-0000-000000000000
mkdir "$GATE" "$WORK/cni"
plugins=/usr/lib/cni
[ -d $plugins ] || plugins=/opt/cni/bin
cp $plugins/{bridge,host-local,loopback} "$WORK/cni"
# portmap runs while a sandbox has its address. The test sandbox waits there while GATE/ADD or GATE/DEL exists.
cat > "$WORK/cni/portmap" << S
#!/bin/sh
[ "\$CNI_COMMAND" != ADD ] || [ ! -e $GATE/broken ] || { echo '{"code": 100, "msg": "the plugin is broken"}'; exit 1; }
case "\$CNI_ARGS" in *sandbox-test*)
    while [ -e "$GATE/\$CNI_COMMAND" ]; do : > $GATE/arrived; sleep 0.2; done > /dev/null 2>&1 ;;
esac
exec $plugins/portmap
S
chmod +x "$WORK/cni/portmap"
printf 'cniBinDir: %s\npodCIDR: 10.244.0.0/30\n' "$WORK/cni" >> "$WORK/m1/config/kubelet.yaml" # one address for pods

says() { ctl get node m1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status} {.status.conditions[?(@.type=="Ready")].message}' | grep -E -- "$1"; }
status() { troupe m1 status --data "$DATA" --run-dir "$RUN" 2>&1; }
restart() { troupe m1 down --run-dir "$RUN" > /dev/null && m1_up > /dev/null; }
passes() { grep -c "pods can start" "$DATA/troupe.log"; }
has_passed_since() { [ "$(passes)" -gt "$1" ]; } # PASSES
serves() { ctl get endpoints web -o 'jsonpath={.subsets[*].addresses[*].targetRef.name}' | grep -x web; }
leftovers() {
    on m1 ctr -a "$RUN/containerd.sock" -n k8s.io containers list -q
    find "$DATA/pods" "$DATA/containerd/io.containerd.grpc.v1.cri/sandboxes" -mindepth 1 -maxdepth 1 ! -name .removed
    find "$RUN/ipam" -name '[0-9]*'
    find /sys/fs/cgroup/{,*/}"$LAB-m1/kubepods" -type d -name "pod$TEST_UID" -prune 2> /dev/null
    on m1 ip -o link show master cni0
    on m1 ps -eo comm,pid,args | grep -E '^(containerd-shim|runc|pause)'
}
nothing_is_left() { local all; all=$(leftovers 2>&1); ! grep . <<< "$all"; } # errors count, too

# ---- a machine without internet that lacks the image of sandboxes
mv "$DATA/images/pause.tar" "$WORK"
check "the cluster starts" m1_up
check "the node is NotReady, and names the image" until_true 90 says '^False pods cannot start.*registry.k8s.io/pause:3.9'
check_text "status has the command" '^Error on node m1: pods cannot start.*troupe image import' "$(status)"
check "which works" troupe m1 image import "$WORK/pause.tar" --data "$DATA" --run-dir "$RUN" --config-dir "$WORK/m1/config"
check "the node becomes Ready" until_true 60 says ^True
check "nothing is left of the test" nothing_is_left

# ---- kills
for victim in troupe containerd; do
    for step in ADD DEL; do
        rm -f "$GATE/arrived"; touch "$GATE/$step"; restart
        await 60 test -e "$GATE/arrived"
        before=$(passes)
        if [ $victim = troupe ]; then kill_actors; else on m1 kill -9 "$(cut -d' ' -f1 "$RUN/containerd.pid")"; fi
        rm "$GATE/$step"
        await 60 has_passed_since "$before"
        check "$victim is killed during the test's $step: nothing is left" until_true 60 nothing_is_left
    done
done

# ---- a node without a free address
await 60 ctl get serviceaccount default
ctl run web --image=busybox --port=80 -- sleep 3600 > /dev/null; ctl expose pod web > /dev/null
await 60 serves
endpoints=$(ctl get endpoints web -o 'jsonpath={.metadata.resourceVersion}') before=$(passes)
restart
check "a node whose pods have all addresses passes the test" until_true 60 has_passed_since "$before"
check "and is Ready" says ^True

# ---- a fault that comes later
mv "$WORK/cni/loopback" "$WORK"
ctl run second --image=busybox -- sleep 3600 > /dev/null
check "a pod whose sandbox fails causes a test, also just after one has passed" until_true 30 says '^False pods cannot start.*loopback'
mv "$WORK/loopback" "$WORK/cni"
check "the node is Ready when the cause is gone" until_true 60 says ^True
check_text "the first pod has never left its service" "^$endpoints\$" "$(ctl get endpoints web -o 'jsonpath={.metadata.resourceVersion}')"

# ---- a fault at a restart
ctl delete pods web second --grace-period=1 > /dev/null
touch "$GATE/broken"; restart
check "a Ready node that fails after a restart is NotReady, with the plugin's words" until_true 60 says '^False .*the plugin is broken'
rm "$GATE/broken"
check "and is Ready again afterwards" until_true 60 says ^True
check "nothing is left of the failed tests" until_true 60 nothing_is_left
