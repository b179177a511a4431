#!/usr/bin/env bash
# Troupe and containerd restart while containers start. None with the policy Never runs twice, and a restart of Troupe
# fails none. Each run of a pod adds a line to a file.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
export NO_WAITING_POD=1
lab_m1
lab_long_timeouts m1
RUNS=$WORK/runs GATE=$WORK/gate
mkdir "$RUNS"
# While GATE exists, `runc start` of a container does not return after the program has begun.
cat > "$WORK/runc" << S
#!/bin/sh
case " \$* " in *" start "*) ;; *) exec runc "\$@" ;; esac
runc "\$@" || exit
for id; do :; done
grep -qs 'container-type":"sandbox"' "$WORK/m1/run/containerd/io.containerd.runtime.v2.task/k8s.io/\$id/config.json" && exit
while [ -e $GATE ]; do sleep 0.1 > /dev/null 2>&1; done
S
chmod +x "$WORK/runc"
echo "runtimeHandlers: ['gated=$WORK/runc']" >> "$WORK/m1/config/kubelet.yaml"
check "troupe up starts a cluster" m1_up
await 60 m1_ready && await 60 ctl get serviceaccount default || exit
ctl create -f - > /dev/null <<< '{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: gated}, handler: gated}'

manifest() { # NAME POLICY [OF THE POD] [NEXT COMMAND]
    echo "---
{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {round: ${1%-*}}}, spec: {restartPolicy: $2, terminationGracePeriodSeconds: 0,
  volumes: [{name: v, hostPath: {path: $RUNS}}], containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /runs}],
  command: [sh, -c, 'echo $1 >> /runs/${1%-*}; ${4:-}']}], ${3:-}}}"
}
create() { ctl create -f - > /dev/null; }
pid_of_containerd() { cut -d ' ' -f 1 "$WORK/m1/run/containerd.pid"; }
has_other_containerd() { [ "$(pid_of_containerd)" != "$1" ]; } # PID
kill_containerd() { local pid; pid=$(pid_of_containerd); on m1 kill -9 "$pid"; await 60 has_other_containerd "$pid"; }
# shellcheck disable=SC2119
restart_troupe() { troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; m1_up > /dev/null; }
results() { # ROUND: a line with name, phase, reason and restarts for each pod
    ctl get pods -l "round=$1" -o json |
        jq -r '.items[] | [.metadata.name, .status.phase, (.status.containerStatuses[0] | .state.terminated.reason, .restartCount)] | join(" ")'
}
all_are() { local all; all=$(results "$1") && [ -n "$all" ] && ! grep -vE "$2" <<< "$all"; } # ROUND REGEX
have_ended() { all_are "$1" ' (Succeeded|Failed) '; }                                       # ROUND
none_ran_twice() { [ -s "$RUNS/$1" ] && prints_nothing uniq -d <(sort "$RUNS/$1"); }        # ROUND
all_completed() { all_are "$1" ' Succeeded Completed 0$'; }                                 # ROUND
await_first_run() { for _ in {1..6000}; do [ ! -s "$RUNS/$1" ] || return 0; wait_s 0.01; done; not_ok "$1: a pod runs"; } # ROUND

# ---- bursts ------------------------------------------------------------------------------------------------------
for action in restart_troupe kill_actors kill_containerd; do
    for number in 1 2; do
        round=${action//_/}$number
        for i in {1..8}; do manifest "$round-$i" Never; done | create &
        await_first_run "$round"; $action; wait $!
        await 120 have_ended "$round"
        check "$action in a burst: no pod runs twice" none_ran_twice "$round"
        [ $action = kill_containerd ] || check "and all succeed" all_completed "$round"
    done
done
has_no_shim() { finds_nothing on m1 pgrep -ax containerd-shim; }
check "finished pods keep no shim" until_true 30 has_no_shim

# ---- the program has run, and its start has not returned ---------------------------------------------------------
interrupt() { # ROUND POLICY ACTION [NEXT COMMAND]
    : > "$GATE"
    manifest "$1-1" "$2" 'runtimeClassName: gated' "${4:-}" | create
    await_first_run "$1"; $3; rm "$GATE"
}
for action in restart_troupe kill_actors; do
    round=late${action//_/}
    interrupt "$round" Never $action; await 120 have_ended "$round"
    check "$action at the end of a start: the pod runs once" none_ran_twice "$round"
    check "and succeeds" all_completed "$round"
done
interrupt never Never kill_containerd; await 120 have_ended never
check "containerd is killed at the end of a start: the pod runs once" none_ran_twice never
check_text "and its result is true or unknown" '(Succeeded Completed|Failed ContainerStatusUnknown) 0$' "$(results never)"
interrupt always Always kill_containerd "[ \$(wc -l < /runs/always) = 1 ] || exec sleep 7001"
await 120 ctl wait --for=condition=Ready pod/always-1 --timeout=5s
check_text "a repeat counts as a restart" ' Running  1$' "$(results always)"

# ---- containerd cannot write the status of a container, as on a full disk ----------------------------------------
statuses=$WORK/m1/data/containerd/io.containerd.grpc.v1.cri/containers
protect() { on m1 mount --bind -o ro "$statuses" "$statuses"; }
unprotect() { on m1 umount -l "$statuses"; }
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep "$2"; } # POD TEXT
container_of() { ctl get pod "$1" -o jsonpath='{.status.containerStatuses[0].containerID}' | sed 's|.*/||'; } # POD
interrupt unstored Never protect; await 60 has_event unstored-1 'failed to update container'
kill_actors m1; unprotect; await 120 have_ended unstored
check "a start that containerd cannot record: the pod runs once" none_ran_twice unstored
# The task is gone and its events are over before the new actors start. CRI shows the end only later.
manifest slow-1 Never '' 'until [ -e /runs/slow-ends ]; do sleep 0.1; done' | create
await 60 ctl wait --for=condition=Ready pod/slow-1 --timeout=5s
exit_code=$WORK/m1/run/containerd/io.containerd.grpc.v1.cri/containers/$(container_of slow-1)/exit-code
protect; : > "$RUNS/slow-ends"; wait_s 1; rm -f "$exit_code"; kill_actors m1; await 60 m1_ready; wait_s 6; unprotect
check "an end that containerd stores late is found by new actors" until_true 40 have_ended slow
# containerd deletes the tasks, cannot store their ends, and exits before it can.
for round in reported forgotten; do manifest $round-1 OnFailure '' "until [ -e /runs/$round-ends ]; do sleep 0.1; done"; done | create
await 60 ctl wait --for=condition=Ready pod/{reported,forgotten}-1 --timeout=5s
protect; : > "$RUNS/reported-ends"
check "an end that containerd cannot store is reported" until_true 15 all_completed reported
task=$WORK/m1/run/containerd/io.containerd.runtime.v2.task/k8s.io/$(container_of forgotten-1)
: > "$RUNS/forgotten-ends"; await 60 test ! -e "$task"
kill_containerd; kill_actors m1; unprotect; await 60 m1_ready; await 120 have_ended forgotten
check "an exit code that containerd has lost is kept" all_completed forgotten
check "and that pod has run once" none_ran_twice forgotten
manifest kept-1 Never '' 'exec sleep 7002' | create; await 60 ctl wait --for=condition=Ready pod/kept-1 --timeout=5s
manifest deleted-1 Always '' 'trap "sleep 1; echo TERM >> /runs/deleted; exit" TERM; sleep 7003 & wait' | create
manifest stubborn-1 Always '' 'exec sleep 7004' | create
manifest ending-1 OnFailure '' 'until [ -e /runs/ending-ends ]; do sleep 0.1; done' | create
manifest probed-1 Always '' 'httpd -p 8080 -h /runs; exec sleep 7005' |
    sed 's|name: c,|& readinessProbe: {httpGet: {port: 8080, path: /probed}, periodSeconds: 1, failureThreshold: 1},|' | create
await 60 ctl wait --for=condition=Ready pod/{deleted,stubborn,ending,probed}-1 --timeout=5s
processes=$(on m1 pgrep -fx 'sleep 700[12]') deleted=$(ctl get pod deleted-1 -o jsonpath='{.metadata.uid}')
protect; kill_containerd
check "a container that containerd has not loaded is reported" until_true 60 has_event kept-1 ContainerNotListed
ctl delete pod deleted-1 --grace-period=30 --wait=false > /dev/null
check "it stops when its pod is deleted" until_true 60 finds_nothing on m1 pgrep -fx "sleep 7003"
check "and has its grace period" grep -q TERM "$RUNS/deleted"
check "one that ignores TERM is killed after it" ctl delete pod stubborn-1 --grace-period=2 --timeout=60s
kill_actors m1; await 60 m1_ready; rm "$RUNS/probed"; : > "$RUNS/ending-ends"
check "new actors go on with the probes" until_true 20 ctl wait --for=condition=Ready=false pod/probed-1 --timeout=2s
check "and report an end with its exit code" until_true 20 all_completed ending
check "exec works" ctl exec kept-1 -- true
kept=$(container_of kept-1); : > "$WORK/room"; unprotect
check "containerd is restarted, and loads the others" until_true 120 test "$statuses/$kept/status" -nt "$WORK/room"
check "which have kept their processes" test "$(on m1 pgrep -fx 'sleep 700[12]')" = "$processes"
check_text "and have not restarted" ' Running  0$' "$(results kept)"
kill_actors m1; await 60 m1_ready; wait_s 2
check "the exit code stays" all_completed ending
check "and that pod has run once" none_ran_twice ending
check "the deleted one leaves no record" until_true 60 prints_nothing \
    on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io containers ls -q "labels.\"io.kubernetes.pod.uid\"==$deleted"

# ---- containerd cannot send a record, because it has more than 16 MiB --------------------------------------------
jq -n '{apiVersion: "v1", kind: "ConfigMap", metadata: {name: "large"}, data: ([range(4) | {"K\(.)": ("<" * 100000)}] | add)}' | create
sources=$(printf '{prefix: %s, configMapRef: {name: large}}, ' A B C D)
{ manifest large-1 Never '' 'exec sleep 7006'; manifest largeending-1 OnFailure '' 'until [ -e /runs/large-ends ]; do sleep 0.1; done'; } |
    sed "s|name: c,|& envFrom: [${sources%, }],|" | create
for i in {1..5}; do manifest "beside-$i" Never '' 'exec sleep 7007'; done | create
await 90 ctl wait --for=condition=Ready pod/large{,ending}-1 pod/beside-{1..5} --timeout=5s
processes=$(on m1 pgrep -fx 'sleep 700[1267]')
protect; kill_containerd
for i in {1..5}; do await 30 has_event "beside-$i" ContainerNotListed || break; done
: > "$RUNS/large-ends"
check "a container with such a record ends with its exit code" until_true 20 all_completed largeending
check "the others keep their processes" test "$(on m1 pgrep -fx 'sleep 700[1267]')" = "$processes"
containerd=$(pid_of_containerd); unprotect; await 120 has_other_containerd "$containerd"
await 60 on m1 test "$statuses/$kept/status" -nt "$RUNS/large-ends"
check "and are deleted as usual" ctl delete pod -l 'round in (large, largeending, beside)' --timeout=60s
check "that container has run once" none_ran_twice largeending

# ---- a slow shim -------------------------------------------------------------------------------------------------
process=$(on m1 pgrep -fx 'sleep 7001') shim=$(on m1 ps -o ppid= -p "$process" | xargs)
on m1 kill -STOP "$shim"; kill_containerd; wait_s 14; on m1 kill -CONT "$shim"
await 120 ctl exec always-1 -- true
check "a shim that stalls while containerd starts keeps its pod" test "$(on m1 pgrep -fx 'sleep 7001')" = "$process"
