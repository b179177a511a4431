#!/usr/bin/env bash
# The machine is an unprivileged container, as Proxmox makes by default: root of a user namespace with 65,536 ids.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
on m1 unshare --user --mount --net --uts --ipc sleep 3600 > /dev/null 2>&1 & JOBS+=($!)
find_box() { on m1 pgrep -x sleep; }
await 10 find_box && box=$(find_box) || exit 1
inside() { on m1 nsenter -t "$box" -U -m -n -u -i --wd="$PWD" "$@"; }
check "the container has its ids" on m1 sh -ec "echo 0 0 65536 > /proc/$box/uid_map; echo 0 0 65536 > /proc/$box/gid_map"
check "and a network" inside sh -ec "mount --make-rshared /; ip link set lo up; ip link add eth0 type veth peer name lan; ip link set lan up
    ip address add $IP/24 dev eth0; ip link set eth0 up; ip route add default via $NET.1"
folders=(--data "$WORK/m1/data" --run-dir "$WORK/m1/run")
check "troupe up starts a cluster in it" inside "$BIN/troupe" up -d --node m1 --node-ip "$IP" "${folders[@]}" --config-dir "$WORK/m1/config"
check "the node is Ready" until_true 60 m1_ready
await 30 ctl get serviceaccount default
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: first}, spec: {containers: [{name: c, image: busybox, imagePullPolicy: Never, command: [sleep, "999"]}]}}'
check "a pod runs" ctl wait --for=condition=Ready pod/first --timeout="$(limit_s 30)s"
check_text "the node agrees with the API" 'agrees with the API' "$(inside "$BIN/troupe" check m1 --no-traffic --wait "$(limit_s 30)" "${folders[@]}" 2>&1)"
check "Troupe stops" inside "$BIN/troupe" down --run-dir "$WORK/m1/run"
ends_without_cluster "it ran in a container of its own"
