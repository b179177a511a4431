#!/usr/bin/env bash
# Deleting a pod whose volume holds very many files: the node goes on reporting, other pods start, and a
# killed process continues where it stopped. Until then its size is measured again and again. One machine.
#
#   FILES=1000000 GAP_MAX_MS=200: the figure in docs/dev/bench.md, on a machine that does nothing else
. "$(dirname "$0")/../lab.sh"
FILES=${FILES:-100000} GAP_MAX_MS=${GAP_MAX_MS:-1000}
lab_m1
echo "aliveInterval: 50ms" >> "$WORK/m1/config/kubelet.yaml"
check "troupe up starts a cluster" m1_up
until_true 20 m1_ready > /dev/null || { not_ok "the node is Ready"; exit 1; }
pods=$WORK/m1/data/pods
runs() { ctl get pod "$1" --no-headers | grep -qw Running; }
is_gone() { [[ $(ctl get pod "$1" 2>&1) = *NotFound* ]]; }
uid_of() { ctl get pod "$1" -o jsonpath='{.metadata.uid}'; }
is_deleted() { [ ! -e "$pods/$1" ] && [ -z "$(ls -A "$pods/.removed" 2> /dev/null)" ]; } # UID
is_being_deleted() { [ ! -e "$pods/$1" ] && [ -n "$(ls -A "$pods/.removed" 2> /dev/null)" ]; } # UID
gap_ms() { troupe m1 metrics --run-dir "$WORK/m1/run" | sed -nE 's/.*longest_report_gap_ms\{[^}]*\} ([0-9]+).*/\1/p'; }
start_pod() { # NAME
    ctl create -f - > /dev/null <<Y
apiVersion: v1
kind: Pod
metadata: {name: $1}
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - {name: main, image: busybox, command: [sleep, "3600"], volumeMounts: [{name: scratch, mountPath: /scratch}]}
  volumes: [{name: scratch, emptyDir: {sizeLimit: 100Gi}}]
Y
    until_true 20 runs "$1"
}
fill() { # POD FILES, in folders of 1,000
    local dir; dir=$pods/$(uid_of "$1")/volumes/scratch
    (cd "$dir" && seq -f 'd%.0f' 0 $(($2 / 1000 - 1)) | while read -r d; do mkdir "$d" && (cd "$d" && seq 1000 | xargs touch); done)
}

start_pod first > /dev/null && fill first "$FILES" && ok "a pod has $FILES files in its volume" || not_ok "a pod has $FILES files in its volume"
is_quiet() { [ "$(gap_ms)" -lt 100 ]; } # filling the volume took the processor
[ "$PATIENCE_S" != 0 ] || await 30 is_quiet
before=$(gap_ms)
begun=$(now_ms) uid=$(uid_of first)
ctl delete pod first --wait=false > /dev/null
took=$(until_true 20 is_gone first) && ok "the deleted pod is gone ($took ms)" || not_ok "the deleted pod is gone"
took=$(start_pod second) && ok "another pod starts meanwhile ($took ms)" || not_ok "another pod starts meanwhile"
until_true 500 is_deleted "$uid" > /dev/null && ok "its files are deleted ($(($(now_ms) - begun)) ms)" || not_ok "its files are deleted"
check_time "the longest time between two reports of the node (before: $before ms)" "$(gap_ms)" "$GAP_MAX_MS"

fill second $((FILES > 300000 ? FILES : 300000))
uid=$(uid_of second)
ctl delete pod second --wait=false > /dev/null
await 20 is_being_deleted "$uid"
on m1 kill -9 "$(pid_of main/agent)"
is_being_deleted "$uid" && ok "the process is killed before all files are deleted" || not_ok "the process is killed before all files are deleted"
until_true 500 is_deleted "$uid" > /dev/null && ok "the next process deletes them" || not_ok "the next process deletes them"
until_true 30 is_gone second > /dev/null && ok "and the pod is gone" || not_ok "and the pod is gone"
