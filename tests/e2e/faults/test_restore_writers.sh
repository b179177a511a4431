#!/usr/bin/env bash
# A restore brings back a pod whose claim a newer pod uses. The newer one saves its data before the older one starts.
# The worker knows the newer pod. The master's kubelet starts again, and finds only its sandbox.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1

t() { troupe m1 "$@" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"; }
writer() { # NODE VERSION: saving takes longer than a pod without data gets
    ctl apply -f - > /dev/null << YAML
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {on-node: $1}},
  template: {metadata: {labels: {on-node: $1}}, spec: {nodeSelector: {kubernetes.io/hostname: $1}, tolerations: [{operator: Exists}],
    terminationGracePeriodSeconds: 120, volumes: [{name: v, persistentVolumeClaim: {claimName: $1}}],
    containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /v}],
      command: [sh, -c, "trap 'sleep 8; echo saved-$2 >> /v/log; exit' TERM; echo loaded-$2 >> /v/log; sleep 3600 & wait"]}]}}}}
YAML
}
log_of() { on "$1" sh -c "cat $WORK/$1/data/volumes/*/log" | xargs; } # NODE
both_have() { [ "$(log_of m1 | wc -w) $(log_of w1 | wc -w)" = "$1 $1" ]; } # LINES

for node in m1 w1; do writer $node old; done
check "a pod writes on each node" until_true 60 both_have 1
check "a backup is made" t backup "$WORK/old.backup"
for node in m1 w1; do writer $node new; done
check "both are replaced" until_true 90 both_have 3
check "the backup is restored" t restore "$WORK/old.backup" --yes
check "its pods run again" until_true 90 both_have 5
for node in m1 w1; do
    check_text "on $node the newer pod has saved before that" '^loaded-old saved-old loaded-new saved-new loaded-old$' "$(log_of $node)"
done

# ---- the newer pod is set aside
has_lines() { [ "$(log_of w1 | wc -w)" = "$1" ]; } # NUMBER
has_strikes() { [ "$(grep -c 'failed at an object' "$WORK/w1/data/troupe.log")" = "$1" ]; }
kubelet_is_up() { ctl get actors --no-headers | grep -E 'kubelet/w1.* ready '; }
writer w1 new; await 90 has_lines 7
for strike in 1 2; do
    await 60 kubelet_is_up
    ctl chaos crash kubelet/w1 --object "pod/default/$(ctl get pods -l on-node=w1 -o 'jsonpath={.items[0].metadata.name}')" > /dev/null 2>&1
    await 60 has_strikes $strike
done
is_set_aside() { cluster m1 status | grep 'set aside: kubelet'; }
await 60 is_set_aside
t restore "$WORK/old.backup" --yes > /dev/null; await 90 has_lines 9
check_text "a pod that is set aside saves first, too" 'loaded-new saved-new loaded-old saved-old loaded-new saved-new loaded-old$' "$(log_of w1)"

# ---- a copy of the volumes that is made while the pod writes
VOLUMES=$WORK/w1/data/volumes
down() { troupe w1 down --run-dir "$WORK/w1/run" > /dev/null; }
copy() { on w1 sh -ec "rm -rf $VOLUMES.old; mv $VOLUMES $VOLUMES.old; cp -ax $VOLUMES.old $VOLUMES"; }
down; copy
check_text "Troupe does not start on it" 'not the folder that Troupe started on' "$(cluster w1 up -d 2>&1)"
on w1 sh -ec "rm -r $VOLUMES; mv $VOLUMES.old $VOLUMES"
check "but on the earlier folder" cluster w1 up -d
copy; down
check_text "nor on a copy that was made while Troupe ran" 'not the folder that Troupe started on' "$(cluster w1 up -d 2>&1)"
on w1 sh -ec "rm -r $VOLUMES; mv $VOLUMES.old $VOLUMES"; cluster w1 up -d > /dev/null
check "the pods are stopped first" await 60 troupe w1 node stop --data "$WORK/w1/data" --run-dir "$WORK/w1/run"
down; copy
check "then it starts on a copy" cluster w1 up -d
has_all() { [[ $(log_of w1) = *'loaded-old saved-old loaded-old' ]]; }
check "which has the last write" until_true 60 has_all

# ---- another data folder while a pod without a claim runs
DATA=$WORK/w1/data
start_on() { troupe w1 run -d -f "$WORK/w1/config/topology.yaml" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config" --node w1 --node-ip "${IP_OF[w1]}" "$@" 2>&1; }
down; on w1 cp -ax "$DATA" "$DATA.copy"; on w1 rm -r "$DATA.copy/volumes"
check_text "a copy of the whole folder does not start" 'not the folder that Troupe started on' "$(start_on --data "$DATA.copy")"
check_text "nor a mistyped folder" "the containers of $DATA still run" "$(start_on --data "$DATA.typo")"
check_text "nor the default one" "has its data in $DATA" "$(start_on)"
check_text "nor another run folder" "Start with .--run-dir $WORK/w1/run" "$(troupe w1 up -d --data "$DATA" --run-dir "$WORK/w1/other-run" 2>&1)"
check_text "but the earlier one, which keeps its configuration" "using --config-dir $WORK/w1/config" "$(troupe w1 up -d --data "$DATA" 2>&1)"
check_text "a reset of other folders does not touch it" "Troupe runs on $DATA " \
    "$(troupe w1 reset --yes --keep-data --data "$DATA.typo" --run-dir "$WORK/w1/other-run" --config-dir "$WORK/w1/config" 2>&1)"

# ---- logs behind a link to a disk that is missing
down; on w1 sh -ec "mv $WORK/w1/pod-logs $WORK/w1/logs.old; ln -s /missing/logs $WORK/w1/pod-logs"; cluster w1 up -d > /dev/null
names_logs() { { t status || true; } | grep 'pod-logs is missing'; }
check "status says that pods may not start" until_true 60 names_logs
on w1 sh -ec "rm $WORK/w1/pod-logs; mv $WORK/w1/logs.old $WORK/w1/pod-logs"
