#!/usr/bin/env bash
# A worker whose containerd is damaged or cannot start: it is NotReady, only its running pods stay in their services,
# and damaged state is set aside when no container runs.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
mkdir "$WORK/bin" "$WORK/out"
printf '#!/bin/sh\n[ ! -e %s ] || { echo "containerd: wrong setting" >&2; exit 1; }\nexec %s "$@"\n' "$WORK/wrong" "$(command -v containerd)" > "$WORK/bin/containerd"
chmod +x "$WORK/bin/containerd"; PATH=$WORK/bin:$PATH
lab_cluster 1
STATE=$WORK/w1/data/containerd
META=$STATE/io.containerd.metadata.v1.bolt/meta.db LAYERS=$STATE/io.containerd.snapshotter.v1.overlayfs/metadata.db

w1() { troupe w1 "$@" --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config"; }
restart() { troupe w1 down --run-dir "$WORK/w1/run" > /dev/null && w1 up -d > /dev/null; }
boot() { host_power_on w1 && w1 up -d > /dev/null; }
says() { ctl get node w1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status} {.status.conditions[?(@.type=="Ready")].message}' | grep -E -- "$1"; }
serving() { ctl get endpoints web -o 'jsonpath={.subsets[*].addresses[*].targetRef.name}' | xargs -n1 | sort | xargs | grep -x -- "$1"; }
work() { says ^True && serving 'a b' && ctl exec a -- true && ctl exec b -- true; }
repairs() { find "$STATE" -maxdepth 1 -name 'damaged-*' | wc -l; }
zero() { dd if=/dev/zero of="$1" bs=4096 seek="$2" count=$(($(stat -c %s "$1") / 4096 - $2)) conv=notrunc,fsync status=none; } # FILE FIRST-PAGE
kill_containerd() { on w1 kill -9 "$(cut -d' ' -f1 "$WORK/w1/run/containerd.pid")"; }

await 60 ctl get serviceaccount default
for name in a b; do ctl run "$name" --image=busybox --labels=app=web --command -- sh -c "sleep 3600; : pod-$name" > /dev/null; done
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: once}, spec: {restartPolicy: Never, volumes: [{name: v, hostPath: {path: $WORK/out}}],
  containers: [{name: c, image: busybox, command: [sh, -c, 'echo ran >> /v/once; sleep 3600'], volumeMounts: [{name: v, mountPath: /v}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: early}, spec: {restartPolicy: Never, volumes: [{name: v, hostPath: {path: $WORK/out}}], containers: [{name: c, image: busybox}],
  initContainers: [{name: i, image: busybox, command: [sh, -c, 'echo ran >> /v/early; sleep 3600'], volumeMounts: [{name: v, mountPath: /v}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: half}, spec: {restartPolicy: OnFailure, volumes: [{name: v, hostPath: {path: $WORK/out}}], containers: [
  {name: done, image: busybox, command: [sh, -c, 'echo ran >> /v/half'], volumeMounts: [{name: v, mountPath: /v}]},
  {name: slow, image: busybox, command: [sh, -c, 'until [ -e /v/end ]; do sleep 1; done'], volumeMounts: [{name: v, mountPath: /v}]}]}}
Y
await 60 ctl wait '--for=jsonpath={.status.containerStatuses[0].state.terminated.reason}=Completed' pod/half
await 60 ctl wait '--for=jsonpath={.status.initContainerStatuses[0].started}=true' pod/early
await 60 work; await 60 ctl wait --for=condition=Ready pod/once

# ---- the network's folder is deleted while containerd runs
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null; rm -r "$WORK/w1/data/cni"; w1 up -d > /dev/null
ctl run new --image=busybox --command -- sleep 3600 > /dev/null
check "a new pod starts after the folder of the network was lost" ctl wait --for=condition=Ready pod/new --timeout=60s
ctl delete pod new --now > /dev/null

rm -r "$WORK/w1/data/cni"
ctl run new --image=busybox --command -- sleep 3600 > /dev/null
check "also if Troupe runs meanwhile" ctl wait --for=condition=Ready pod/new --timeout=120s
ctl delete pod new --now > /dev/null
network=$WORK/w1/data/cni/10-troupe.conflist; : > "$network"
check "an emptied configuration of the network is written again" until_true 120 test -s "$network"
on w1 ip link set eth0 mtu 1400
check "so is one with a former MTU" until_true 120 grep '"mtu": 1400' "$network"
ctl run new --image=busybox --command -- sleep 3600 > /dev/null
check "a new pod has the lower one" until_true 60 ctl exec new -- grep -x 1400 /sys/class/net/eth0/mtu
ctl delete pod new --now > /dev/null; on w1 ip link set eth0 mtu 1500

# ---- the records of the pods' addresses are deleted
addresses() { ctl get pods -o 'jsonpath={.items[*].status.podIP}' | xargs -n1 | sort; }
rm -r "$WORK/w1/run/ipam"
ctl run new --image=busybox --command -- sleep 3600 > /dev/null
await 60 ctl wait --for=condition=Ready pod/new
check_text "the addresses of running pods stay reserved" "^$(addresses | xargs)\$" "$(find "$WORK/w1/run/ipam" -name '[0-9]*' -printf '%f\n' | sort | xargs)"
ctl delete pod new --now > /dev/null
leaked=$WORK/w1/run/ipam/troupe/$(addresses | head -n 1 | sed 's/[0-9]*$/250/')
printf '%064d\r\neth0' 1 > "$leaked"
check "a record without a sandbox is deleted" until_true 60 test ! -e "$leaked"

# ---- the data folder goes away while Troupe runs
if has_switch power; then # it is a mount, which cannot be renamed; its empty mount point stays
    take_away() { on w1 sh -c 'mount --make-rslave / && mount --make-rshared /' && on w1 umount -l "$WORK/w1/data/"; }
    is_away() { diff <(on w1 find "$WORK/w1/data/" 2>&1) - <<< "$beneath"; }
    put_back() { on w1 mount "$(findmnt -no SOURCE "$WORK/w1/data/")" "$WORK/w1/data/"; }
    beneath=$(unshare -m sh -c 'umount -l "$0" && find "$0"' "$WORK/w1/data/")
else
    take_away() { on w1 mv "$WORK/w1/data" "$WORK/w1/away"; }
    is_away() { test ! -e "$WORK/w1/data"; }
    put_back() { on w1 mv -T "$WORK/w1/away" "$WORK/w1/data"; }
fi
mkdir "$WORK/static"; echo "staticPodPath: $WORK/static" >> "$WORK/w1/config/kubelet.yaml"
restart; await 60 work
check "the data folder is taken away" take_away
echo '{apiVersion: v1, kind: Pod, metadata: {name: late}, spec: {containers: [{name: c, image: busybox}]}}' > "$WORK/static/late.yaml"
ctl run new --image=busybox --command -- sleep 3600 > /dev/null
check "the node is NotReady without its data folder" until_true 60 says '^False .*has lost its disk, or was moved'
check "and creates nothing in its place" is_away
rm "$WORK/static/late.yaml"; put_back
check "it goes on when the folder is back" ctl wait --for=condition=Ready pod/new --timeout=120s
ctl delete pod new --now > /dev/null

rm "$WORK/w1/run/containerd.sock"
check "a deleted socket of containerd comes back" until_true 120 test -S "$WORK/w1/run/containerd.sock"
await 60 work

# ---- pid files are deleted
rm "$WORK"/w1/run/{troupe,containerd}.pid
pid=$(w1 up -d 2>&1 | sed -n 's/.*sudo kill \([0-9]*\).*/\1/p')
check "up names the process that down does not find" on w1 kill "$pid"
await 60 w1 up -d; await 60 work
check_text "only one containerd runs" '^1$' "$(on w1 pgrep -cx containerd)"

# ---- containerd cannot start
touch "$WORK/wrong"; kill_containerd; restart
check "the node is NotReady, with containerd's words" until_true 30 says '^False .*containerd fails: wrong setting'
check_text "troupe check fails there" '^FAILED +runtime' "$(w1 check 2>&1)"
check "running pods stay in their service" serving 'a b'
on w1 kill -9 "$(on w1 pgrep -f ': [p]od-b')"
check "a pod whose container ends leaves it" until_true 30 serving a
rm "$WORK/wrong"
check "all is back with containerd" until_true 60 work
check "nothing is set aside for a wrong setting" prints_no_line '^damaged-' ls "$STATE"

# ---- a damaged database
touch "$WORK/wrong"; kill_containerd; await 30 says 'wrong setting'; zero "$META" 2; rm "$WORK/wrong"
check "damaged state stays while containers run" until_true 90 says '^False .*damaged.*reboot this machine'
check "and they stay in their service" serving 'a b'
touch "$WORK/wrong"; power_cut w1; boot
check "after a boot without a runtime the dead pods leave it" until_true 30 serving ''
rm "$WORK/wrong"
check "the state is set aside, and the pods run again" until_true 90 work
check "the damaged database is kept" test -s "$STATE"/damaged-*/io.containerd.metadata.v1.bolt/meta.db
check_text "a pod with the policy Never has failed, and has run once" '^Failed ran$' "$(ctl get pod once -o 'jsonpath={.status.phase}') $(xargs < "$WORK/out/once")"
check_text "so has one that was in its init container" '^Failed ran$' "$(ctl get pod early -o 'jsonpath={.status.phase}') $(xargs < "$WORK/out/early")"
check "with OnFailure, the container that had not finished runs again" until_true 60 ctl exec half -c slow -- true
restart; await 60 ctl exec half -c slow -- true; touch "$WORK/out/end"
check "and the pod succeeds" ctl wait '--for=jsonpath={.status.phase}=Succeeded' pod/half --timeout=60s
check_text "its finished container has run once" '^ran$' "$(xargs < "$WORK/out/half")"
check "it can be deleted" ctl delete pod half --timeout=60s

power_cut w1; zero "$META" 0; boot
check "a second damage within an hour waits" until_true 60 says '^False .*second time in an hour'
mv "$STATE"/damaged-* "$STATE/damaged-1000"
check "a database that containerd refuses is set aside, too" until_true 90 work
check "old state is deleted after a day" until_true 60 test ! -e "$STATE/damaged-1000"

power_cut w1; : > "$LAYERS"; boot
check "an empty database of layers is damage, too" until_true 60 says '^False .*second time in an hour'
rm -r "$STATE"/damaged-*
check "and is set aside" until_true 90 work

# ---- the layers, and then the run folder, are deleted while pods run
rm -r "$STATE"/damaged-*; mv "${LAYERS%/*}/snapshots" "$WORK"
check "missing layers are damage" until_true 90 says '^False .*damaged.*reboot this machine'
power_cut w1; boot
check "which a boot repairs" until_true 90 work
mv "$WORK/w1/run/containerd" "$WORK/tasks"
check "containerd does not start without its tasks" until_true 90 says '^False .*a second time: reboot this machine'
check_text "so no container runs twice" '^1$' "$(on w1 pgrep -cf ': [p]od-a')"
power_cut w1; boot
check "a boot repairs that, too" until_true 90 work
rm "$META"; mv "$WORK/w1/data/pods"{,.lost}; kill_containerd
check "nor without its database and the pods' folders" until_true 90 says '^False .*data/containerd were deleted.*reboot this machine'
check_text "each container still runs once" '^1$' "$(on w1 pgrep -cf ': [p]od-a')"
power_cut w1; boot
check "and after a boot" until_true 90 work
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: door}, spec: {containers: [
    {name: c, image: busybox, command: [sleep, '3600'], ports: [{containerPort: 80, hostPort: 8080}]}]}}"
await 60 ctl exec door -- true
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
mapfile -t pids < <(for shim in $(on w1 pgrep containerd-shim); do on w1 pgrep -P "$shim"; echo "$shim"; done)
kill_containerd; on w1 kill -9 "${pids[@]}"; rm "$META"
w1 up -d > /dev/null; await 90 work; await 60 ctl exec door -- true
holds_only_running() { # the node has a lease and a link for each pod that runs, and one host port
    local used
    used=$(ctl get pods --field-selector status.phase=Running -o 'jsonpath={.items[*].status.podIP}' | xargs -n1 | sort)
    diff <(find "$WORK/w1/run/ipam" -name '[0-9]*' -printf '%f\n' | sort) - <<< "$used" &&
        [ "$(on w1 ip -o link show master cni0 | wc -l)" = "$(wc -l <<< "$used")" ] &&
        on w1 sh -c 'iptables-legacy-save; iptables-nft-save' 2> /dev/null | grep -c 'dport 8080 -j DNAT' | grep -x 1
}
check "without a boot, the former pods lose their addresses, links and host ports" until_true 90 holds_only_running
ctl delete pod door --now > /dev/null
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
on w1 rm -rf --one-file-system "$WORK/w1/run" 2> /dev/null # the mount points in the folders of tasks stay
w1 up -d > /dev/null
check "nor with what rm leaves of the run folder" until_true 60 says '^False .*a second time: reboot this machine'
check_text "and no container runs twice" '^1$' "$(on w1 pgrep -cf ': [p]od-a')"

# ---- the database of the layers, on a disk of its own
power_cut w1; rm -r "$STATE"/damaged-*; zero "$LAYERS" 0; mv "$STATE" "$WORK/state"; mkdir "$STATE"
truncate -s 400M "$WORK/disk.img"; mkfs.ext4 -q -m0 "$WORK/disk.img"; host_power_on w1
on w1 sh -c "mount -o loop $WORK/disk.img $STATE && cp -a $WORK/state/. $STATE && fallocate -l \$((\$(df -B1 --output=avail $STATE | tail -1) - 20000000)) $STATE/.filler"
w1 up -d > /dev/null
check "nothing is set aside on a full disk" until_true 60 says '^False .*damaged; its disk is full'
on w1 rm "$STATE/.filler"
check "but when it has room" until_true 90 work
