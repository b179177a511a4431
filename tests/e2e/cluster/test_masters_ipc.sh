#!/usr/bin/env bash
# Three masters on one machine: when one stands still, the same commands go on through the others.
. "$(dirname "$0")/../lab.sh"
lab_m1

check "troupe up starts three masters over ipc" m1_up -f "$here/configs/three-masters-ipc.yaml"
until_true 20 m1_ready > /dev/null && ok "the node is Ready" || not_ok "the node is Ready"

write() { ctl create -f - --request-timeout="$(limit_s 5)s" <<< "{apiVersion: v1, kind: ConfigMap, metadata: {name: $1}}"; }
for master in m1 m2 m3; do
    pid=$(pid_of $master)
    on m1 kill -STOP "$pid"
    took=$(until_true 5 ctl get nodes --request-timeout=2s) && ok "$master stands still: a read is answered ($took ms)" || not_ok "$master stands still: a read is answered"
    took=$(until_true 5 write "without-$master") && ok "… and a write ($took ms)" || not_ok "… and a write"
    on m1 kill -CONT "$pid"
done
check_text "all writes are there" "^3$" "$(ctl get configmaps --no-headers | grep -c ^without-)"
