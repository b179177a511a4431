#!/usr/bin/env bash
# A pod with very many containers runs, and deleting it ends. They ignore SIGTERM, so all of them use
# their grace period: at the same time. One machine.
. "$(dirname "$0")/../lab.sh"
COUNT=${COUNT:-100} LIMIT_S=${LIMIT_S:-180}
lab_m1_up
{
    printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: many}\nspec:\n  terminationGracePeriodSeconds: 3\n  containers:\n'
    for i in $(seq "$COUNT"); do printf '  - {name: c%s, image: busybox, command: [sleep, "3600"]}\n' "$i"; done
} > "$WORK/many.yaml"
runs() { ctl get pod many --no-headers | grep -q "$COUNT/$COUNT *Running"; }
is_gone() { prints_no_line many ctl get pods --no-headers; }
ctl create -f "$WORK/many.yaml" > /dev/null
took=$(until_true "$LIMIT_S" runs) && ok "$COUNT containers run ($took ms)" || not_ok "$COUNT containers run"
ctl delete pod many --wait=false > /dev/null
took=$(until_true "$LIMIT_S" is_gone) && ok "the pod is deleted ($took ms)" || not_ok "the pod is deleted"
failed=$(grep -c 'StopContainer.*failed' "$WORK/m1/data/containerd.log")
[ "$failed" -eq 0 ] && ok "no stop timed out" || not_ok "$failed stops failed"
