#!/usr/bin/env bash
# Pods take all memory, process ids and disk space of a machine with 1 GiB and the default options. A web server beside
# them answers every request, the API answers, and the node recovers by itself. All times are the machine's.
#
#   tests/vm/test_pressure.sh [RELEASE]       default: bookworm
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
DATA=/var/lib/troupe DISK='emptyDir: {}'
install -D -t "$VM_DIR/files/usr/local/bin" "$here/tests/vm/observe_api"
cc -O1 -static -pthread -o "$VM_DIR/files/usr/local/bin/observer" "$here/tests/vm/observer.c"
cc -x c -O1 -static -o "$VM_DIR/files/usr/local/bin/forks" - <<< $'#include <unistd.h>\nint main(void) { for (;;) if (fork() < 0) sleep(5); }'
vm_new "${1:-bookworm}" "$(dpkg --print-architecture)" e2fsprogs
vm_add_disk 400M -b 4096 -N 8192
vm_boot
vm_needs "data and logs are on the small disk" vm "mkdir -p $DATA /var/log/pods && mount /dev/vdb $DATA && mkdir $DATA/logs && mount --bind $DATA/logs /var/log/pods"
vm_install
vm "echo nameserver $NET.1 > /etc/resolv.conf"
vm_needs "Troupe starts" vm 'systemctl start troupe'
vm_needs "the node is Ready" vm_node_is_ready

# ---- functions ------------------------------------------------------------------------------------------------------
create() { local manifest; manifest=$(cat); vm "troupectl create -f - <<< ${manifest@Q}" > /dev/null; }
# The pod ignores TERM and asks for an hour to stop. It is bound by hand, so that it starts on a node with a taint.
run() { # NAME SCRIPT [SOURCE OF THE VOLUME /v]
    create << Y
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {nodeName: vm, terminationGracePeriodSeconds: 3600,
 tolerations: [{operator: Exists}], volumes: [{name: v, ${3:-$DISK}}],
 containers: [{name: c, image: busybox, resources: {${RESOURCES:-}},
   command: [sh, -c, 'trap "" TERM; $2'], volumeMounts: [{name: v, mountPath: /v}]}]}}
Y
}
# Each new process takes the emulator long, so these wait without polling.
await_field() { ctl wait "$1" "--for=jsonpath=$2=$3" --timeout=120s; } # OBJECT TEMPLATE VALUE
is_healthy() { vm 'grep -m 1 -E " api ok [0-9]+ Ready $" < <(timeout 120 tail -n 0 -f /run/observed)'; }
vm_now_ms() { vm 'date +%s%3N'; }
observed() { vm 'cat /run/observed' | awk -v since="$1" "\$1 >= since && $2"; } # SINCE-MS AWK-RULE
check_vm_time() { PATIENCE_S=0 check_time "$@"; } # a busy computer does not lengthen the machine's times
declare -A LOW_AT

evicted() { # WHAT RESOURCE POD SCRIPT [SOURCE OF THE VOLUME]
    local since; since=$(vm_now_ms)
    run "${@:3}"
    was_evicted "$1" "$2" "$3" "$since"
}
was_evicted() { # WHAT RESOURCE POD SINCE-MS
    local at
    await_field "pod/$3" '{.status.reason}' Evicted > /dev/null
    check_text "$1 is evicted" "^Failed The node was low on resource: $2\." "$(ctl get pod "$3" -o 'jsonpath={.status.phase} {.status.message}')"
    LOW_AT[$3]=$(observed "$4" "\$3 == \"$2\" {print \$1; exit}")
    at=$(vm "journalctl -u troupe -o cat | grep 'pod default/$3: evicted'") && at=$(date -d "${at%% *}" +%s%3N)
    check_vm_time "$3: eviction begins soon after the threshold" "${at:+$((at - LOW_AT[$3]))}" 2000
}
recovered() { # POD CONDITION TAINT
    local at; at=$(observed "${LOW_AT[$1]:-0}" "\$3 == \"ok\" && \$2 == \"api\" {
        if (/$2.*$3/) had = 1; else if (had && !/$2|$3/) {print \$1; exit} }")
    check_vm_time "$1: $2 and its taint begin, and end by themselves" "${at:+$((at - LOW_AT[$1]))}" 60000
}
all_answered() { # web|api WHAT
    check_empty "$2 has answered all $(observed 0 "\$2 == \"$1\"" | wc -l) requests" observed 0 "\$2 == \"$1\" && \$3 != \"ok\""
    check_vm_time "its slowest answer" "$(observed 0 "\$2 == \"$1\" {print \$4}" | sort -n | tail -n 1)" 5000
}

# ---- the pods that run throughout ---------------------------------------------------------------------------------------
create << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: nginx,
  resources: {requests: {cpu: 100m, memory: 32Mi}}, readinessProbe: {httpGet: {port: 80}}}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
Y
run crasher 'echo failed; exit 1'
address=$(ctl get service web -o 'jsonpath={.spec.clusterIP}')
vm_needs "the web server answers" vm_until "busybox timeout 5 busybox wget -q -O - http://$address/"
observe() { vm "systemd-run -q -p OOMScoreAdjust=-1000 -p StandardOutput=append:/run/observed $*"; }
observe observer "$address" "$DATA"
observe observe_api
processes() { vm 'pgrep "^(troupe:|containerd$)" | xargs'; }
before=$(processes)

# ---- memory and disk space: their conditions end in the same 30 s -------------------------------------------------------------
# The second pod of a pair waits, because a node pauses for some seconds after an eviction.
# With a request this one is in the web server's QoS class.
RESOURCES='requests: {memory: 16Mi}' evicted "a pod that fills a memory volume" memory shm 'cat /dev/zero > /v/file; sleep 10000' 'emptyDir: {medium: Memory}'
evicted "a pod that fills its writable layer" ephemeral-storage layer 'sleep 4; while :; do cat /dev/zero >> /file; sleep 1; done 2> /dev/null'
check "the node is healthy again" is_healthy
recovered shm MemoryPressure memory-pressure
recovered layer DiskPressure disk-pressure

evicted "a pod whose memory grows" memory leak 'n=400; while :; do dd if=/dev/zero bs=${n}M | sleep 10000 & n=32; sleep 0.5; done'
evicted "a pod that fills an emptyDir" ephemeral-storage scratch 'sleep 4; while :; do cat /dev/zero >> /v/file; sleep 1; done 2> /dev/null'
check "the node is healthy again" is_healthy
recovered leak MemoryPressure memory-pressure
recovered scratch DiskPressure disk-pressure

evicted "a pod that takes all memory at once" memory greedy 'dd if=/dev/zero bs=900M | sleep 10000'
evicted "a pod that creates files without end" inodes files 'sleep 4; while :; do echo > /$((n += 1)) || sleep 1; done 2> /dev/null'
check "the node is healthy again" is_healthy
recovered greedy MemoryPressure memory-pressure
recovered files DiskPressure disk-pressure

# ---- process ids ----------------------------------------------------------------------------------------------------------
PROGRAMS='hostPath: {path: /usr/local/bin}'
run forks /v/forks "$PROGRAMS"
check "a pod that forks without end gets half of the process ids" vm_until 'grep -x $(($(< /proc/sys/kernel/threads-max) / 2)) /sys/fs/cgroup/kubepods/*/pod*/pids.current'
since=$(vm_now_ms)
run more-forks /v/forks "$PROGRAMS"
was_evicted "with a second one, it" pids forks "$since"
check "the second one ignores TERM, and can be deleted" ctl delete pod more-forks --grace-period=1 --timeout=60s
check "the node is healthy again" is_healthy
recovered forks PIDPressure pid-pressure

# ---- logs and a sized volume ----------------------------------------------------------------------------------------------
FLOOD='yes $(printf %0200d 1)'
since=$(vm_now_ms)
run flood "$FLOOD"
check "a pod writes logs as fast as it can, and they are rotated" vm_until 'ls /var/log/pods/default_flood_*/c/0.log.4'
sizes=$(vm 'du -m /var/log/pods/default_flood_*/c/* | cut -f 1' | xargs)
check "it can be deleted" ctl delete pod flood --grace-period=1 --timeout=60s
check_empty "its logs ($sizes MiB) have not filled the disk" observed "$since" '$2 == "low"'

free_mib() { vm "df -m --output=avail $DATA | tail -n 1"; }
vm_until "! compgen -G '/var/log/pods/default_flood_*' && ! compgen -G '$DATA/pods/.removed/*'" > /dev/null
create << Y
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: local-sized, accessModes: [ReadWriteOnce],
  resources: {requests: {storage: $(($(free_mib) - 50))Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: database}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],
  containers: [{name: c, image: busybox, command: [sh, -c, 'cat /dev/zero > /v/file; sleep 10000'], volumeMounts: [{name: v, mountPath: /v}]}]}}
Y
check "a pod fills a sized volume that leaves 50 MiB of the disk" vm_until "troupectl logs database | grep 'No space left' || { sleep 0.5; false; }"
check_empty "that causes no pressure" observed "$since" '$2 == "low"'
check_text "Troupe and containerd were not restarted" "^${before:-none ran}\$" "$(processes)"
evicted "a pod whose logs fill the rest" ephemeral-storage logs "$FLOOD"
check "the node is healthy again" is_healthy
recovered logs DiskPressure disk-pressure

# ---- all that time ----------------------------------------------------------------------------------------------------------
all_answered web "the web server"
all_answered api "the API"
check_empty "the node was Ready" observed 0 '$2 == "api" && !/ Ready /'
check_text "the other pods run, without a restart" '^Running Running 0 0$' "$(ctl get pods web database -o 'jsonpath={.items[*].status.phase} {.items[*].status.containerStatuses[0].restartCount}')"
# If the logs took the last block, the control plane has restarted once to get the blocks of root (docs/security.md).
for_blocks=$(vm 'journalctl -u troupe | grep -c "process main: ended with status.* has room only for root"')
check "no process has restarted for another reason" test "$(xargs -n 1 <<< "$before" | grep -cvxFf <(processes | xargs -n 1))" = "$for_blocks" -a "$for_blocks" -le 1
check "the kernel has killed nothing" prints_no_line 'Killed process' vm dmesg
check_text "a pod that crashes for ever is still restarted" '^Running [4-9]$' "$(ctl get pod crasher -o 'jsonpath={.status.phase} {.status.containerStatuses[0].restartCount}')"
check_text "it has the logs of two containers at most" '^[12]$' "$(vm 'ls /var/log/pods/default_crasher_*/c | wc -l')"
