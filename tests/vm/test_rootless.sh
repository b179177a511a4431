#!/usr/bin/env bash
# `troupe dev --containers` from the single file, as an ordinary user on Debian's kernel, with a delegated cgroup and without.
# shellcheck source=tests/e2e/lab.sh disable=SC2016
. "$(dirname "$0")/../e2e/lab.sh"
# shellcheck source=tests/vm/vm.sh
. "$here/tests/vm/vm.sh"
vm_begin bookworm amd64
file=$("$here/tests/build_single_file" "$BIN" 2> "$WORK/build.log") || { not_ok "the single file is built"; exit 1; }
install -D "$file" "$VM_DIR/files/usr/local/bin/troupe"
ln -s troupe "$VM_DIR/files/usr/local/bin/troupectl"
cat > "$VM_DIR/files/pods.yaml" << 'END'
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {nodeName: node-2, containers: [{name: c, image: busybox,
  command: [sh, -c, 'echo hello > /tmp/index.html; exec httpd -f -h /tmp'], resources: {limits: {memory: 32Mi}}}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: c, image: busybox, command: [sleep, '9999']}]}}
END
echo '{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: cut}, spec: {duration: 30s, recoveryTimeout: 2m, faults: [
    {action: partition, targets: [pods/default/web], for: 30s}, {action: drop, probability: 0.01, targets: [pods/default/client]}]}}' > "$VM_DIR/files/cut.yaml"
vm_make_disk uidmap
vm_boot
vm 'useradd -m dev; chmod 666 /dev/net/tun' > /dev/null
as_user() { vm "runuser -l dev -c ${*@Q} 2>&1"; } # COMMAND
in_cluster() { vm_until "runuser -l dev -c 'eval \$(troupe dev env one); $*'"; }
delegated() { vm "systemd-run --quiet --uid=dev -p Delegate=yes -p ExitType=cgroup -p WorkingDirectory=/home/dev --unit=one /usr/local/bin/troupe $*"; }
has_left_nothing() { vm_until '! ps -eo uid=,stat=,args= | awk "\$1 >= 1000 && \$2 !~ /Z/" | grep . && ! ls -d /home/dev/.cache/troupe/troupe-dev-*'; }

said=$(as_user 'troupe dev --containers -- true')
check_text "a module that is not loaded has its command" 'sudo modprobe -a br_netfilter' "$said"
vm "$(sed -n 's/^    sudo //p' <<< "$said"); chmod 666 /dev/net/tun" > /dev/null
said=$(as_user 'troupe dev --containers --nodes=1 -- sh -ec "troupectl run p --image=busybox -- sleep 99; troupectl wait pod/p --for=condition=Ready --timeout=5m"')
check_text "without a delegated cgroup a pod runs" 'condition met' "$said"
check_text "and a warning names the limits" 'limits of pods do not hold' "$said"

delegated dev --containers --nodes=2 --name one
vm_needs "with one, a cluster starts" in_cluster troupectl apply -f /pods.yaml
check_text "a pod reaches a Service on another node by its name" '^hello$' "$(in_cluster troupectl exec client -- wget -qO- -T 5 http://web)"
check_text "a limit holds" "^$((32 << 20))$" "$(in_cluster troupectl exec web -- cat /sys/fs/cgroup/memory.max)"
check "usage is measured" in_cluster troupectl top pod web
check "troupe check passes" as_user 'troupe dev shell --name one node-1 -- troupe check'
check_text "the computer's folders stay read-only" 'denied' "$(as_user 'troupe dev shell --name one node-1 -- mount -o remount,bind,rw /etc')"
in_cluster troupectl apply -f /cut.yaml > /dev/null
check "an experiment cuts a pod off" in_cluster '! troupectl exec client -- wget -qO- -T 2 http://web && troupectl exec client -- true'
check "for its time" in_cluster troupectl exec client -- wget -qO- -T 5 http://web
check "and passes" in_cluster 'troupectl chaos report cut | grep "Completed, Passed"'
in_cluster troupectl chaos power-off node/node-2 --for=1s > /dev/null
check "a pod comes back after a power cut" in_cluster 'troupectl get pod web --no-headers | grep -E " Running +1 "'
check "the cluster is deleted" as_user 'troupe dev delete one'
check "nothing is left" has_left_nothing
