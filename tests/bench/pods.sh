#!/usr/bin/env bash
# pods - the processor time that a pod's start costs, with all programs of the machine. Three machines take turns:
# the release ed129847 and this build with Debian's containerd and runc, and this build as the single file.
#
#   sudo tests/bench/pods.sh [ROUNDS]     3 rounds of 20 pods unless said
#
# Variables: ONLY="released packages file"
#            WORKLOADS=5 divides the pods among five Deployments, so that they share shims. The default is 1.
#            PROFILE=DIR writes a file of `perf record` for each machine. `perf report --sort comm` has the shares.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../../scripts/lib/programs.sh"
[ -z "${PROFILE:-}" ] || need_programs "apt install linux-perf" perf
. "$(dirname "$0")/../e2e/lab.sh"
ROUNDS=${1:-3} PODS=20 WORKLOADS=${WORKLOADS:-1}
read -ra systems <<< "${ONLY:-released packages file}"
lab_new
declare -A BIN_OF=([packages]=$BIN)
[[ ${systems[*]} != *released* ]] || BIN_OF[released]=$("$here/tests/build_released" ed129847) || exit 1
[[ ${systems[*]} != *file* ]] || { lab_unpack_file; BIN_OF[file]=$BIN; }
COUNTERS=/sys/fs/cgroup/cpuacct
[ -d $COUNTERS ] || COUNTERS=/sys/fs/cgroup

cpu_us() { # HOST
    local group=$COUNTERS/$LAB-$1
    if [ -e "$group/cpuacct.usage" ]; then echo $(($(< "$group/cpuacct.usage") / 1000)); else sed -n 's/^usage_usec //p' "$group/cpu.stat"; fi
}
# crun refuses a machine with both versions of cgroups, so each host keeps only one.
start() { # HOST
    lab_kubelet "$1"; mkdir -p "$COUNTERS/$LAB-$1/system"
    on "$1" sh -c 'mount --make-rslave / && mount --make-rshared / && { ! mountpoint -q "$0" || umount "$0"; }' /sys/fs/cgroup/unified
    (
        [ ! -d /sys/fs/cgroup/unified ] || echo $BASHPID > "/sys/fs/cgroup/unified/$LAB-$1/cgroup.procs" # perf reads this one
        echo $BASHPID > "$COUNTERS/$LAB-$1/system/cgroup.procs" && BIN=${BIN_OF[$1]} cluster "$1" up -d > /dev/null
    ) || exit 1
    await 30 kube "$1" wait --for=condition=Ready "node/$1" --timeout=5s || exit 1
    for i in $(seq "$WORKLOADS"); do kube "$1" create -f - > /dev/null << END || exit 1; done
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web$i}, spec: {replicas: 0, selector: {matchLabels: {app: web, part: p$i}},
 template: {metadata: {labels: {app: web, part: p$i}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: c, image: nginx, imagePullPolicy: IfNotPresent}]}}}}
END
    kube "$1" create -f - > /dev/null <<< '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}' || exit 1
    scale "$1" 1
}
kube() { BIN=${BIN_OF[$1]} ctl_on "$@"; } # HOST WORD…
has_tasks() { [ "$(on "$1" sh -c 'ls -d "$0"/*task/k8s.io/*' "$WORK/$1/run/containerd" | wc -l)" = "$2" ]; } # HOST COUNT
scale() { # HOST REPLICAS
    local i
    for i in $(seq "$WORKLOADS"); do kube "$1" scale "deployment/web$i" --replicas="$2" > /dev/null || exit 1; done
    for i in $(seq "$WORKLOADS"); do kube "$1" rollout status "deployment/web$i" --timeout=300s > /dev/null || exit 1; done
    await 120 has_tasks "$1" $((2 * $2 * WORKLOADS)) || exit 1
}
measure() { # HOST
    local before profiler=
    if [ -n "${PROFILE:-}" ]; then perf record -q -a -e cpu-clock -G "$LAB-$1" -o "$PROFILE/$1" & profiler=$!; wait_s 2; fi
    before=$(cpu_us "$1")
    scale "$1" $((PODS / WORKLOADS + 1)); wait_s 1
    echo "$1 $((($(cpu_us "$1") - before) / PODS))" >> "$WORK/results"
    [ -z "$profiler" ] || { kill "$profiler"; wait "$profiler"; }
    scale "$1" 1; wait_s 2
}

for i in "${!systems[@]}"; do host_add "${systems[i]}" $((11 + i)); done
images || exit 1
for system in "${systems[@]}"; do start "$system"; done
for _ in $(seq "$ROUNDS"); do for system in "${systems[@]}"; do measure "$system"; done; done
awk '{ round = ++rounds[$1]; ms = $2 / 1000; if ($1 == "released") base[round] = ms
       printf "round %d  %-10s %6.1f ms a pod%s\n", round, $1, ms, base[round] ? sprintf("  %.2f", ms / base[round]) : "" }' "$WORK/results"
for system in "${systems[@]}"; do power_cut "$system"; done
