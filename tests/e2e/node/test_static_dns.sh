#!/usr/bin/env bash
# A static pod that starts while no master answers has the cluster's DNS server.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
mkdir "$WORK/static" "$WORK/out"
ctl run first --image=busybox --dry-run=client -o yaml -- sleep 999 | sed 's/^spec:/&\n  nodeName: w1/' | ctl apply -f - > /dev/null
await 60 ctl exec first -- true
check_agreement; ends_without_cluster "the master is stopped"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
echo "staticPodPath: $WORK/static" >> "$WORK/w1/config/kubelet.yaml"
echo "{apiVersion: v1, kind: Pod, metadata: {name: alone}, spec: {volumes: [{name: out, hostPath: {path: $WORK/out}}], containers: [
    {name: c, image: busybox, command: [sh, -c, 'cp /etc/resolv.conf /out; sleep 999'], volumeMounts: [{name: out, mountPath: /out}]}]}}" > "$WORK/static/alone.yaml"
cluster w1 up -d > /dev/null 2>&1
check "it has the address that an earlier pod got" until_true 90 grep '^nameserver 10.96.0.10$' "$WORK/out/resolv.conf"
