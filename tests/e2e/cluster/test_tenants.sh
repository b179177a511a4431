#!/usr/bin/env bash
# The mistakes of one team do not disturb the others, on a machine that is started with a strict umask.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
printf 't-loud,loud,l\nt-quiet,quiet,q\n' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
strict_up() { (umask 077 && m1_up); }
check "troupe up starts a cluster" strict_up
await 20 m1_ready || exit 1
await 20 ctl get serviceaccount default
create() { ctl create -f - > /dev/null; }
eventually() { check "$1" until_true 20 "${@:2}"; }

create << Y
{apiVersion: v1, kind: Pod, metadata: {name: user}, spec: {restartPolicy: Never, securityContext: {runAsUser: 1000},
 containers: [{name: c, image: busybox, command: ['true']}]}}
Y
eventually "a pod without root can read its image" ctl wait pod/user --for=jsonpath='{.status.phase}'=Succeeded --timeout=1s

# ---- a claim on a node where no pod has used one
create << Y
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copy, annotations: {volume.kubernetes.io/selected-node: m1}},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
Y
await 20 ctl wait pvc/copy --for=jsonpath='{.status.phase}'=Bound --timeout=1s
ctl delete pvc copy > /dev/null
eventually "its volume is deleted with it" prints_no_line pvc- ctl get pv

# ---- costly requests
for user in loud quiet; do ctl create rolebinding $user --clusterrole=edit --user=$user > /dev/null; done
for sort in patch yaml; do
    check_text "a cheap request passes most of 40 costly ones: $sort" '^[12]?[0-9]$' \
        "$(from_lan python3 "$here/tests/e2e/costly/impatient.py" "$IP" $sort 2>&1)"
done

# ---- a conversion webhook that is down
SCHEMA='served: true, schema: {openAPIV3Schema: {type: object}}'
define() { # SPEC-FIELDS
    ctl apply -f - > /dev/null << Y
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: dbs.example.com},
 spec: {group: example.com, scope: Namespaced, names: {kind: Db, plural: dbs}, $1}}
Y
}
define "versions: [{name: v1, storage: true, $SCHEMA}]"
create_db() { create <<< '{apiVersion: example.com/v1, kind: Db, metadata: {name: main}}'; }
await 20 create_db
define "versions: [{name: v1, storage: false, $SCHEMA}, {name: v2, storage: true, $SCHEMA}], conversion: {strategy: Webhook,
    webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: operator, namespace: default}}}}"
ctl chaos kill controllers > /dev/null
ctl create deployment web --image=busybox --replicas=0 > /dev/null
has_replica_set() { ctl get replicasets | grep web-; }
eventually "the controllers work after a restart" has_replica_set
check "the log names the webhook" grep 'watch of dbs lost.*conversion webhook' "$WORK/m1/data/troupe.log"
