#!/usr/bin/env bash
# `troupe dev --containers` from the single file, as an ordinary user on Debian's kernel, with a delegated cgroup and without.
# A named cluster with PostgreSQL survives a stop, a kill and a power cut.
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
# PostgreSQL is the computer's.
python3 - > "$VM_DIR/files/db.json" << 'END'
import json
shown = {"/lib64": "/usr/lib64", "/lib/x86_64-linux-gnu": "/usr/lib/x86_64-linux-gnu", "/usr/lib/postgresql": "", "/usr/share": "", "/etc/passwd": ""}
claim = {"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
container = {"name": "c", "image": "busybox", "securityContext": {"runAsUser": 65534},
             "command": ["sh", "-ec", "[ -e /data/pg ] || initdb --data-checksums /data/pg; exec postgres -D /data/pg -k ''"],
             "env": [{"name": "PATH", "value": "/usr/lib/postgresql/15/bin:/bin:/usr/bin"}],
             "volumeMounts": [{"name": "data", "mountPath": "/data"}] + [{"name": f"v{i}", "mountPath": path} for i, path in enumerate(shown)]}
volumes = [{"name": f"v{i}", "hostPath": {"path": source or path}} for i, (path, source) in enumerate(shown.items())]
print(json.dumps({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {
    "selector": {"matchLabels": {"app": "db"}}, "volumeClaimTemplates": [claim],
    "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [container], "volumes": volumes}}}}))
END
mkdir -p "$VM_DIR/files/etc/systemd/system"; ln -s /dev/null "$VM_DIR/files/etc/systemd/system/postgresql.service"
vm_make_disk uidmap postgresql-15
vm_boot
vm 'useradd -m dev; chmod 666 /dev/net/tun' > /dev/null
as_user() { vm "runuser -l dev -c ${*@Q} 2>&1"; } # COMMAND
in_cluster() { vm_until "runuser -l dev -c 'eval \$(troupe dev env one); $*'"; }
delegated() { vm "systemd-run --quiet --uid=dev -p Delegate=yes -p ExitType=cgroup -p WorkingDirectory=/home/dev --collect --unit=one /usr/local/bin/troupe $*"; }
has_left_nothing() { vm_until 'prints_no_line "^ *[0-9]{4,} +[^Z ]" ps -eo uid=,stat=,args= &&
    ! compgen -G "/home/dev/.cache/troupe/*-dev-*" && ! compgen -G "/home/dev/.local/state/troupe/*-dev-*"'; }

said=$(as_user 'troupe dev --containers -- true')
check_text "a module that is not loaded has its command" 'sudo modprobe -a br_netfilter' "$said"
prepare="$(sed -n 's/^    sudo //p' <<< "$said"); chmod 666 /dev/net/tun"
vm "$prepare" > /dev/null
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
check "an experiment cuts a pod off" in_cluster 'troupectl exec client -- wget -qO- -T 2 http://web 2>&1 | grep "terminated with exit code 1"'
check "for its time" in_cluster troupectl exec client -- wget -qO- -T 5 http://web
check "and passes" in_cluster 'troupectl chaos report cut | grep "Completed, Passed"'
round_trip() { in_cluster troupectl exec client -- time wget -qO /dev/null -T 20 http://web 2\>\&1 | awk '$1 == "real" {print int($3)}'; }
check "a pod's packets are delayed" in_cluster troupectl chaos delay pods/default/app=web --delay=1s --for=1h
check_text "so its answers are late" '^[2-9]$' "$(round_trip)"
in_cluster troupectl chaos clear > /dev/null
check "until the fault is cleared" in_cluster 'troupectl exec client -- wget -qO- -T 1 http://web'
in_cluster troupectl chaos power-off node/node-2 --for=1s > /dev/null
check "a pod comes back after a power cut" in_cluster 'troupectl get pod web --no-headers | grep -E " Running +1 "'

sql() { in_cluster "troupectl exec db-0 -- psql -h 127.0.0.1 -Atc \"$1\" postgres"; } # STATEMENT
in_cluster troupectl apply -f /db.json > /dev/null
vm_needs "PostgreSQL runs on a claim" sql 'create table if not exists ends (how text primary key)'
stop() { as_user 'troupe dev stop one'; }
kill_all() { vm 'pkill -KILL -u dev'; }
cut_power() { vm_power_cut; vm_boot; vm "$prepare"; }
rows=0
for how in stop kill_all cut_power; do
    sql "insert into ends values (chr(65 + $rows)) on conflict do nothing" > /dev/null
    "$how" > /dev/null
    vm_until 'fails_with "^(inactive|failed)" systemctl is-active one' > /dev/null
    delegated dev start one
    check_text "it has all its rows after $how" "^$((rows += 1))$" "$(sql 'select count(*) from ends')"
done
check "the cluster is deleted" as_user 'troupe dev delete one'
check "nothing is left" has_left_nothing
