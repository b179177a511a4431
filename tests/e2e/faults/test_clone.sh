#!/usr/bin/env bash
# A clone of the only master gets neither the API's address, nor the backup repository, nor the worker.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
VIP=$NET.100
t() { troupe "$1" "${@:2}" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" 2>&1 < /dev/null; } # HOST VERB…
down() { troupe "$1" down --run-dir "$WORK/m1/run" > /dev/null; }
says() { { t "$1" status || true; } | grep -E -- "$2"; } # HOST REGEX
holds() { ip -n "$LAB-$1" -o addr show to "$VIP" | grep .; } # HOST
logs() { grep -E -- "$1" "$WORK/w1/data/troupe.log"; }       # REGEX
pod_runs() { on w1 pgrep -fx 'sleep 1001'; }
snapshots() { find "$WORK/nas" -path '*/snapshots/*' -type f | sort; }

mkdir "$WORK/nas"
echo RESTIC_PASSWORD=clone > "$WORK/m1/config/backup.env"; echo "backupLocation: $WORK/nas" > "$WORK/m1/config/config.yaml"
t m1 config set "apiAddress=$VIP" > /dev/null
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {terminationGracePeriodSeconds: 1, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],
  containers: [{name: c, image: busybox, command: [sleep, "1001"], volumeMounts: [{name: v, mountPath: /v}]}]}}
Y
await 60 pod_runs || exit 1
host_add clone 21
down m1
# A bind mount lacks the mounts in the folder.
on m1 sh -ec "cd $WORK/clone; cp -a ../m1/config .; mkdir source; mount --bind ../m1/data source; cp -a source disk; umount source"
lab_kubelet clone
on clone sh -ec "mount --make-rslave /; mount --make-rshared /; cd $WORK/clone; mount --bind disk ../m1/data; for f in config run; do mount --bind \$f ../m1/\$f; done"
check "the original starts again" t m1 up -d
check "and holds the API's address" until_true 30 holds m1
check "it sends a backup" until_true 60 t m1 backup

# ---- the clone has an address of its own
check "the clone starts" t clone up -d --node-ip "${IP_OF[clone]}"
check "its status names the other holder of the address" until_true 60 says clone "another machine has answered for the API's address $VIP"
check_empty "which it leaves alone" ip -n "$LAB-clone" -o addr show to "$VIP"
before=$(snapshots)
check_text "its backup is refused" 'has changes that this cluster lacks.*clone.*--accept-loss' "$(t clone backup)"
check_same "and has changed no repository" "$before" "$(snapshots)"
on m1 kill -STOP "$(pid_of m1)"; wait_s 3; on m1 kill -CONT "$(pid_of m1)"
check "the original has it again after a pause" until_true 30 holds m1
check "the original sends the next one" t m1 backup
check "and its status is green" until_true 30 t m1 status

# ---- the clone gets the original's address for a time, while both run
give_address() { # FROM TO
    unplug "$1"; plug "$2"
    ip -n "$LAB-w1" neigh flush all
}
down clone; unplug clone
ip -n "$LAB-clone" addr flush dev eth0; ip -n "$LAB-clone" addr add "$IP/24" dev eth0
t clone up -d --node-ip "$IP" > /dev/null
give_address m1 clone
check "the worker takes it for a master that was set back" until_true 90 logs 'this worker follows them'
give_address clone m1
check "it notices the clone when the original is back" until_true 90 logs 'a master and its clone use one address'
check "and serves the original" until_true 60 ctl exec db -- true
give_address m1 clone
check "from then on it refuses the clone, whose status says so" until_true 90 says clone 'w1 is refused.*set back or cloned'
check "its pod has run all the time" pod_runs

# ---- a person keeps the clone
down m1
read -ra line < <(t clone token create --replace w1 | replace_line w1)
check "the worker follows the clone by its line" cluster w1 join "${line[@]}"
check "the clone takes the repository by a command" t clone backup --accept-loss --yes
down clone; give_address clone m1; t m1 up -d > /dev/null
check_text "and the original is refused there" 'has changes that this cluster lacks' "$(t m1 backup)"
