#!/usr/bin/env bash
# One user takes all that it can: connections, streams of a node, memory. Others are still served,
# and the master stays small.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/rude_lab.sh
. "$(dirname "$0")/../rude_lab.sh"
lab_m1
rude_lab_up
ctl create rolebinding devs --clusterrole=edit --group=devs > /dev/null
ctl run p --image=busybox -- sh -c 'echo hello; sleep 600' > /dev/null
rude_secrets

# ---- memory
pid=$(pid_of main)
mib() { on m1 awk -v key="$1:" '$1 == key { print int($2 / 1024) }' "/proc/$pid/status"; }
stays_small() { # WHAT EXPECTED CASE…: the sanitizers multiply memory, so only a release build is measured
    on m1 sh -c "echo 5 > /proc/$pid/clear_refs"
    check_text "$1" "$2" "$(rude "${@:3}")"
    note "peak: $(mib VmHWM) MiB"
    on m1 grep -q libasan "/proc/$pid/maps" || check "and the master stays below 200 MiB" test "$(mib VmHWM)" -lt 200
}
note "before: $(mib VmRSS) MiB"
stays_small "50 large bodies at a time are all taken" '^201: 50$' uploads
stays_small "50 large lists at a time are all complete" '^16: 50$' lists
for path in 'secrets?watch=1' secrets 'secrets?limit=500' secrets/s1; do
    stays_small "50 times $path is not read" '^done$' flood "$path"
done
for type in yaml vnd.kubernetes.protobuf; do stays_small "nor is a list in $type" '^done$' flood secrets application/$type; done
check_text "a body that does not end gives way to others" '^administrator 201, third 201, slow \[408, 408\]$' "$(rude slow_uploads)"
check_text "so does a list that is not read" '^small 200, administrator 16, last 16, cut off [1-5]$' "$(rude unread_lists)"

# ---- streams and connections
check "a pod runs" ctl wait --for=condition=Ready pod/p --timeout=60s
stays_small "input that containers do not read is limited on the node" 'too much input waits on this node' unread_input 60 1
stays_small "and on its way" 'too much data waits for slow readers' unread_input 6 8
check_text "other commands get all their input" '^ *50000000$' "$(head -c 50000000 /dev/zero | ctl exec -i p -- wc -c)"
has_counted() { ctl exec p -- cat "/tmp/count$1" | grep -x "$1"; }
rude input_and_close 2000000 > /dev/null
ctl exec p -- touch /tmp/go
check "a command that reads only after its WebSocket was closed gets all input" until_true 30 has_counted 2000000
rude input_and_close 40000000 > /dev/null
check "one message may be larger than all buffers" until_true 30 has_counted 40000000
check_text "a user gets a share of the streams of a node" '^200: 96, 429: 204; others \[200, 200\], health 200$' \
    "$(rude beside_streams 300 'pods/p/log?follow=true' pods/p/log)"
has_share_again() { rude beside_streams 96 'pods/p/log?follow=true' pods/p/log | grep '^200: 96;'; }
check "and gets all of it again" until_true 30 has_share_again
check_text "a user gets a share of the connections" '^200: 166[0-4], 429: [0-9]+; others \[200, 200\], health 200$' \
    "$(rude beside_streams 1800 'limitranges?watch=1' limitranges)"

# ---- the objects of a pod
head -c 1000000 /dev/zero > "$WORK/zeros"
for i in $(seq 17 34); do ctl create secret generic "s$i" --from-file="a=$WORK/zeros" > /dev/null; done
pod_with_secrets() { # NAME COUNT
    ctl create -f - <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {
        containers: [{name: c, image: busybox, command: [sleep, '600'],
            volumeMounts: [$(for i in $(seq "$2"); do echo "{name: s$i, mountPath: /s$i},"; done)]}],
        volumes: [$(for i in $(seq "$2"); do echo "{name: s$i, secret: {secretName: s$i}},"; done)]}}" > /dev/null
}
pod_with_secrets some 20; pod_with_secrets all 34
check "a pod with 20 MB of Secrets starts" ctl wait --for=condition=Ready pod/some --timeout=60s
check_text "and has all of them" '^20048576$' "$(ctl exec some -- sh -c 'cat /s[0-9]*/a | wc -c')"
is_refused() { ctl get events --field-selector involvedObject.name=all | grep 'FailedMount.*more than 32 MiB together'; }
check "one with 34 MB gets an event" until_true 30 is_refused
check "and can be deleted" ctl delete pod all --timeout=30s

ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: loud}, spec: {containers: [{name: c, image: busybox,
    command: [sleep, '600'], readinessProbe: {timeoutSeconds: 20, exec: {command: [head, -c, '12000000', /dev/zero]}}}]}}"
check "a probe may print 12 MB" ctl wait --for=condition=Ready pod/loud --timeout=60s

check "the node is still Ready" m1_ready
check_text "no process was restarted" "^$pid\$" "$(pid_of main)"
