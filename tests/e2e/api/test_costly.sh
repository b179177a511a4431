#!/usr/bin/env bash
# Large, deep, repetitive and unread requests (tests/e2e/costly) do not harm a master that has 256 MiB.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
{ echo 't-admin,admin,a,"system:masters"'; for i in 0 1 2 3 4; do echo "t-team$i,team$i,$i,teams"; done; } > "$WORK/tokens"
printf 'kind: Gateway\nthreads: 1\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
printf 'kind: ApiServer\nthreads: 1\n' > "$WORK/m1/config/apiserver.yaml"
check "troupe up starts a cluster" m1_up
await 20 m1_ready || exit 1
await 20 ctl get serviceaccount default
ctl create clusterrolebinding teams --clusterrole=cluster-admin --group=teams > /dev/null
send() { on m1 python3 -B "$here/tests/e2e/costly/send.py" "$@"; }
processes() { on m1 pgrep -f '/troupe up |^troupe actor-process' | xargs; }

if [ -d /sys/fs/cgroup/memory ]; then group=/sys/fs/cgroup/memory/$LAB-limit limit=memory.limit_in_bytes
else group=/sys/fs/cgroup/$LAB-limit limit=memory.max; fi
started=$(processes) master=$(pid_of main)
limit_memory() {
    mkdir "$group" && echo $(((256 << 20) - (had_kb << 10))) > "$group/$limit" &&
        for pid in $(pgrep --ns "${INIT_PID[m1]}" --nslist pid -f '/troupe up |^troupe actor-process'); do echo "$pid" > "$group/cgroup.procs" || return; done
}
# What the processes have already is not moved to the group.
had_kb=$(on m1 awk '/^RssAnon/ {print $2}' "/proc/$master/status")
check "the master gets a limit of 256 MiB" limit_memory
ready_since() { ctl get node m1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].lastTransitionTime}'; }
since=$(ready_since)
is_unharmed() { # AFTER WHAT
    check_same "$1: no process has ended" "$started" "$(processes)"
    check_same "$1: the node was Ready all the time" "$since" "$(ready_since)"
    note "most memory so far: $(on m1 awk '/^VmHWM/ {print int($2 / 1024)}' "/proc/$master/status") MiB"
}

check_empty "the objects are valid before they are enlarged" send prepare
# Processor time, too, grows on a busy machine. Work that is more than linear takes many seconds at these sizes.
most_ms=$([ "$PATIENCE_S" = 0 ] && echo 250 || echo 1000)
check_empty "no request keeps a thread for more than $most_ms ms of processor time" send alone "$master" "$most_ms"
[ "$FAILURES" != 0 ] || cat "$WORK/errors"
is_unharmed "one at a time"
check_empty "50 requests at a time are answered, beside 50 that are not read" send together
is_unharmed "50 at a time"
ctl run after --image=busybox -- sleep 1000 > /dev/null
check "a pod starts afterwards" ctl wait --for=condition=Ready pod/after --timeout=60s
