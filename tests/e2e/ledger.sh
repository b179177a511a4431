# shellcheck shell=bash
# ledger - a pod with a claim of each built-in class, for the labs that move or delete volumes. Sourced after lab.sh.
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST WORD…
in_pod() { ctl exec -n shop ledger-0 -- sh -ec "$1"; }
volume_of() { ctl get pvc -n shop "$1" -o 'jsonpath={.spec.volumeName}'; } # CLAIM

ledger_claim() { # NAME CLASS
    echo "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1, namespace: shop},
        spec: {storageClassName: $2, accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}}"
    echo ---
}

# The pod writes to both claims without a pause.
ledger_up() {
    ctl create namespace shop > /dev/null
    ctl create secret generic -n shop login --from-literal=password=sesame > /dev/null
    { ledger_claim a local-path; ledger_claim b local-sized; cat << 'Y'; } | ctl apply -n shop -f - > /dev/null
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      terminationGracePeriodSeconds: 0
      affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference:
        {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]}}]}}
      containers:
      - name: c
        image: busybox
        command: [sh, -c, 'while :; do for f in /a/noise /b/noise; do echo $RANDOM >> $f; done; usleep 50000; done']
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
        volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]
      volumes:
      - {name: a, persistentVolumeClaim: {claimName: a}}
      - {name: b, persistentVolumeClaim: {claimName: b}}
Y
    : > "$WORK/confirmed"
    await 90 ledger_write
}

ledger_write() { local row; row=$(now_ms); in_pod "echo $row >> /a/rows; echo $row >> /b/rows" && echo "$row" >> "$WORK/confirmed"; }
# Succeeds if the pod has its Secret, and both claims have every confirmed row.
ledger_is_whole() {
    local file confirmed; confirmed=$(< "$WORK/confirmed")
    for file in /a/rows /b/rows; do
        in_pod "[ \$PASSWORD = sesame ]; cat $file" > "$WORK/rows" && finds_nothing grep -vxFf "$WORK/rows" <<< "$confirmed" || return 1
    done
}
