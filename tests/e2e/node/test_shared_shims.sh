#!/usr/bin/env bash
# Pods share shims. A killed shim restarts exactly its pods, and a pod harms no other one of its shim.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
export NO_WAITING_POD=1
lab_m1
lab_long_timeouts m1
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit 1

# The process of each pod is `sleep NUMBER`.
spec() { echo "terminationGracePeriodSeconds: 0, containers: [{name: c, image: busybox, command: [sh, -c, 'echo up; exec sleep $1'], ${2:-}}]"; } # NUMBER [OF THE CONTAINER]
is_ready() { ctl wait --for=condition=Ready "pod/$1" --timeout=5s "${@:2}"; }
run() { # NAME NUMBER [OF THE METADATA] [OF THE POD] [OF THE CONTAINER]
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1, ${3:-}}, spec: {$(spec "$2" "${5:-}"), ${4:-}}}"
    await 90 process_of "$2"
}
process_of() { on m1 pgrep -f "^sleep $1\$"; } # NUMBER
shim_of() { local pid; for pid in $(process_of "$1"); do on m1 ps -o ppid= -p "$pid" | xargs; done; } # NUMBER
shims_are() { [ "$(on m1 pgrep -cx containerd-shim)" = "$1" ]; }
shares() { [ -n "$(shim_of "$1")" ] && [ "$(shim_of "$1")" = "$(shim_of "$2")" ]; } # NUMBER NUMBER
is_alone() { [ "$(on m1 pgrep -cP "$(shim_of "$1")")" = 2 ]; } # NUMBER: with its sandbox
has_new_process() { process_of "$1" | grep -vx "$2"; } # NUMBER FORMER-PID
restarts() { local pid; pid=$(process_of "$1") && on m1 kill -9 "$pid" && until_true 60 has_new_process "$1" "$pid"; } # NUMBER
m1_stop() { troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; }

# ---- groups ------------------------------------------------------------------------------------------------------
run first 7001; run second 7002; run third 7003
check "three pods have one shim" eval 'shims_are 1 && shares 7001 7002 && shares 7001 7003'
ctl create namespace other > /dev/null; await 30 ctl get serviceaccount default -n other
group=$(on m1 sh -c "cat $WORK/m1/run/containerd/*task/k8s.io/*/config.json" | jq -r '.annotations["io.containerd.runc.v2.group"]' | sort -u)
run stranger 7004 "namespace: other, annotations: {io.containerd.runc.v2.group: '$group'}"
check "a pod of another namespace cannot join it" is_alone 7004
run keeper 7005 "annotations: {io.containerd.runc.v2.group: '$group', troupe.io/workload: x}" 'volumes: [{name: v, hostPath: {path: /tmp}}]'
check "nor can a pod with lasting data" is_alone 7005
ctl create -f - > /dev/null <<< "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3,
    selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {$(spec 7006)}}}}"
has_three_shims() { [ "$(shim_of 7006 | sort -u | wc -l)" = 3 ]; }
check "replicas have different shims" until_true 90 has_three_shims
check "and one of them is shared" shims_are 5
ctl delete deployment web > /dev/null; await 60 shims_are 3

# ---- the first pod goes ------------------------------------------------------------------------------------------
second=$(process_of 7002)
ctl delete pod first > /dev/null
wait_s 8 # the search for leftover shims
check "the shim outlives its first pod" test "$(process_of 7002)" = "$second"
check_text "it runs commands" '^here$' "$(ctl exec second -- echo here)"
check "and restarts a container" eval 'restarts 7003 && shares 7002 7003'
m1_stop; on m1 kill -9 "$(cut -d ' ' -f 1 "$WORK/m1/run/containerd.pid")"
check "Troupe and containerd start again" m1_up
await 60 ctl exec second -- true; run fourth 7007; wait_s 8
check "the pods go on" test "$(process_of 7002)" = "$second"
check "a new pod joins the shim" shares 7002 7007
check "so does a new container" eval 'restarts 7007 && shares 7002 7007'

# ---- bad neighbours ----------------------------------------------------------------------------------------------
is_unharmed() { [ "$(process_of 7002)" = "$second" ] && ctl exec second -- true && ctl logs second | grep -x up; }
run flood 7008; await 30 is_ready flood
ctl exec flood -- sh -c 'yes > /proc/1/fd/1 2> /dev/null < /dev/null &'
check "a pod floods its log" until_true 30 eval 'shares 7002 7008 && ctl logs flood --tail 1 | grep -x y'
check "and harms no other" is_unharmed
ctl delete pod flood > /dev/null
run hog 7009 '' '' 'resources: {limits: {memory: 20Mi}}'; await 30 is_ready hog
check "a pod runs out of memory" eval 'shares 7002 7009 && fails_with "exit code 137" ctl exec hog -- tail /dev/zero'
check "and harms no other" is_unharmed
ctl delete pod hog > /dev/null
# The first process of a pid namespace cannot exit before each other one is reaped.
run stuck 7010; stuck=$(process_of 7010)
on m1 sh -c "nsenter -t $stuck -p sleep 7011 > /dev/null 2>&1 &"
await 30 process_of 7011; holder=$(shim_of 7011); on m1 kill -STOP "$holder"
check "a pod that cannot end is in the shim" shares 7002 7010
ctl delete pod stuck --wait=false > /dev/null; await 30 finds_nothing process_of 7010
run fifth 7012
check "its deletion hangs" on m1 test -e "/proc/$stuck"
check "and harms no other" eval 'is_unharmed && shares 7002 7012 && restarts 7012 && ctl delete pod fifth --timeout=60s'
on m1 kill -9 "$holder"

# ---- the shim is killed ------------------------------------------------------------------------------------------
run sixth 7015 # containerd has not loaded this one at its start
check "one more pod is in the shim" shares 7002 7015
sixth=$(process_of 7015) third=$(process_of 7003) others=$(process_of '700[45]')
on m1 kill -9 "$(shim_of 7002)"
check "its pods restart" until_true 120 eval "has_new_process 7002 $second && has_new_process 7003 $third && is_ready second && is_ready third"
await 120 has_new_process 7015 "$sixth"
check "none of them runs twice" test "$(process_of '70(02|03|15)' | wc -l)" = 3
check "the others go on" test "$(process_of '700[45]')" = "$others"

# The wrapper kills the shim when the runtime has started the second process, which is the pod's container.
cat > "$WORK/wrapper" << END
#!/bin/sh
runc "\$@" || exit
case " \$* " in *" start "*) echo >> "$WORK/starts"; [ "\$(wc -l < "$WORK/starts")" != 2 ] || kill -9 \$PPID ;; esac
END
chmod +x "$WORK/wrapper"
echo "runtimeHandlers: ['wrapped=$WORK/wrapper']" >> "$WORK/m1/config/kubelet.yaml"; m1_stop; m1_up > /dev/null
ctl create -f - > /dev/null <<< '{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: wrapped}, handler: wrapped}'
run cut 7016 '' 'runtimeClassName: wrapped'
check "a pod whose shim dies in its start runs" until_true 120 is_ready cut
check "once" test "$(process_of 7016 | wc -l) $(wc -l < "$WORK/starts")" = "1 4"

# A process that writes to a frozen file system does not exit after SIGKILL.
frozen=$WORK/frozen; mkdir "$frozen"; truncate -s 16M "$frozen.img"; mkfs.ext4 -q "$frozen.img"; on m1 mount -o loop "$frozen.img" "$frozen"
run job 7017 '' 'restartPolicy: Never, volumes: [{name: v, hostPath: {path: /tmp}}]'; await 30 is_ready job
job_is() { ctl get pod job -o jsonpath='{.status.phase} {.status.containerStatuses[0].ready} {.status.containerStatuses[0].state}' | grep -E "$1"; }
job=$(process_of 7017) shim=$(shim_of 7017)
on m1 fsfreeze -f "$frozen"
trap 'trap "" INT TERM; on m1 fsfreeze -u "$frozen"; exit 130' INT TERM # else the host cannot end
on m1 sh -c '(for group in $(find /sys/fs/cgroup -type d -name "$1"); do echo 0 > "$group/cgroup.procs"; done; exec touch "$0/file") > /dev/null 2>&1 &' \
    "$frozen" "$(on m1 grep -oEm1 '[0-9a-f]{64}$' "/proc/$job/cgroup")"
await 30 on m1 pgrep -fr D "^touch $frozen"
on m1 kill -9 "$shim"
await 120 job_is ' false '; wait_s 2
check "a container that has a process left has not ended" job_is '^Running false .*running'
m1_stop; m1_up > /dev/null; await 60 m1_ready; wait_s 3
check "nor after a restart of Troupe" job_is '^Running false .*running'
on m1 fsfreeze -u "$frozen"
check "its pod fails when that process has exited" until_true 30 job_is '^Failed false .*terminated'
check "and nothing of it runs" finds_nothing process_of 7017

# ---- containerd forgets running pods -----------------------------------------------------------------------------
database=$WORK/m1/data/containerd/io.containerd.metadata.v1.bolt/meta.db
has_failed() { [ "$(ctl get pod "$1" -o jsonpath='{.status.phase}')" = Failed ]; }
forget() {
    local pid; pid=$(cut -d ' ' -f 1 "$WORK/m1/run/containerd.pid")
    on m1 kill -STOP "$pid"; cp "$WORK/older.db" "$database"; on m1 kill -9 "$pid"
}
for number in 7020 7022; do
    cp "$database" "$WORK/older.db"
    run "never$number" $number '' 'restartPolicy: Never'; run "always$number" $((number + 1))
    await 30 is_ready "never$number"; await 30 is_ready "always$number"
    former=$(process_of $((number + 1))); forget
    [ $number = 7020 ] || kill_actors
    check "a forgotten pod with the policy Never fails ($number)" until_true 60 has_failed "never$number"
    check "when nothing of it runs" finds_nothing process_of "$number"
    check "another one starts again" until_true 60 has_new_process $((number + 1)) "$former"
    check "and runs once" test "$(process_of $((number + 1)) | wc -l)" = 1
done
run renewed 7024; await 30 is_ready renewed; cp "$database" "$WORK/older.db"
await 90 restarts 7024
former=$(process_of 7024); forget; kill_actors
check "a forgotten container of a known sandbox starts again" until_true 60 has_new_process 7024 "$former"
check "and runs once" test "$(process_of 7024 | wc -l)" = 1

# ---- no sharing --------------------------------------------------------------------------------------------------
exec {trial}> "$WORK/m1/run/upgrade-trial"; flock "$trial"
run early 7013
check "nothing is shared before an upgrade is confirmed" is_alone 7013
flock -u "$trial"; exec {trial}>&-
mkdir "$WORK/script"
for name in runc crun; do
    path=$(command -v $name) || continue
    printf '#!/bin/sh\nexec %s "$@"\n' "$path" > "$WORK/script/$name"; chmod +x "$WORK/script/$name"
done
if [ -z "${LAB_FILE:-}" ]; then # the single file has its own runtime
    m1_stop; PATH=$WORK/script:$PATH m1_up > /dev/null
    run scripted 7018
    check "nor if the runtime is a script" is_alone 7018
fi
echo 'podsPerShim: 1' >> "$WORK/m1/config/kubelet.yaml"; m1_stop; m1_up > /dev/null
run single 7014
check "nor with podsPerShim 1" is_alone 7014
ctl delete pods --all > /dev/null; ctl delete pods --all -n other > /dev/null
check "no shim outlives its last pod" until_true 60 shims_are 0
