#!/usr/bin/env bash
# Restart rules, variables from files, image volumes, hostnameOverride, the resize of a whole pod, and admission policies.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
await 60 ctl get serviceaccount default
pod() { ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {restartPolicy: Never, terminationGracePeriodSeconds: 0, $2}}"; } # NAME SPEC
box() { echo "{name: $1, image: busybox, imagePullPolicy: IfNotPresent, ${3:-} command: [sh, -c, \"$2\"]}"; } # NAME SCRIPT [FIELDS]
has() { ctl get pod "$1" -o "jsonpath={.status.$2}" | grep -E -- "$3"; } # POD FIELD REGEX
says() { ctl logs "$1" -c "${3:-c}" | paste -sd ' ' | grep -E -- "$2"; } # POD REGEX [CONTAINER]
SHARED='volumes: [{name: v, emptyDir: {}}],' MOUNT='volumeMounts: [{name: v, mountPath: /v}],'
on_42() { echo "$MOUNT restartPolicy: Never, restartPolicyRules: [{action: $1, exitCodes: {operator: In, values: [42]}}],"; } # ACTION
from_file() { echo "{name: $1, valueFrom: {fileKeyRef: {volumeName: v, path: $2, key: $1, ${3:-}}}}"; } # KEY PATH [FIELDS]
ctl label node w1 topology.kubernetes.io/zone=east > /dev/null

pod named "hostnameOverride: till.shop.example, subdomain: other, containers: [$(box c 'hostname; tail -n 1 /etc/hosts' 'resources: {requests: {cpu: 2m}},')]"
pod retried "$SHARED containers: [$(box c 'test -e /v/again && exit 3; touch /v/again; exit 42' "$(on_42 Restart)")]"
pod all "$SHARED initContainers: [$(box setup 'echo setup >> /v/runs' "$MOUNT")], containers: [$(box other 'echo other >> /v/runs; exec sleep 3600' "$MOUNT"),
    $(box c 'until grep -q other /v/runs; do sleep 0.1; done; test -e /v/again && exec tail -f /v/runs; touch /v/again; echo first; exit 42' "$(on_42 RestartAllContainers)")]"
echo "SECRET='of the host'" > "$WORK/outside"
WRITE=$(box write "printf \\\"SIZE='9'\\\\\\\\nTEXT='\\\\\$a\\\\\\\\nb'\\\" > /v/vars; echo oops > /v/wrong; ln -s vars /v/link; ln -s $WORK/outside /v/out" "$MOUNT")
pod vars "$SHARED initContainers: [$WRITE], containers: [$(box c 'echo $SIZE $TEXT $TWICE ${NONE-unset}' \
    "env: [$(from_file SIZE vars), $(from_file TEXT link), $(from_file NONE missing 'optional: true'), {name: TWICE, value: \$(SIZE)\$(SIZE)}],"),
    $(box outside true "env: [$(from_file SECRET out)],"), $(box wrong true "env: [$(from_file A wrong)],")]"
LARGE=$(for i in {1..40}; do echo "{name: A$i, valueFrom: {fileKeyRef: {volumeName: v, path: f, key: A}}},"; done)
pod large "$SHARED initContainers: [$(box write "printf \\\"A='%0120000d'\\\" 0 > /v/f" "$MOUNT")],
    containers: [$(for i in 1 2 3; do echo "$(box "c$i" true "env: [$LARGE],"),"; done)]"
pod image "volumes: [{name: v, image: {reference: nginx, pullPolicy: IfNotPresent}}], containers: [$(box c 'exec sleep 3600' \
    'volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /part, subPath: etc/nginx}],')]"
pod missing "volumes: [{name: v, image: {reference: none.invalid/none, pullPolicy: Never}}], containers: [$(box c true "$MOUNT")]"
pod whole "resources: {limits: {cpu: 500m, memory: 64Mi}}, containers: [$(box c 'exec sleep 3600')]"
pod nowhere "nodeSelector: {disk: none}, containers: [$(box c true)]"

check "the scheduler names the generation that it saw" until_true 60 has nowhere 'conditions[0].observedGeneration' '^1$'
check "hostnameOverride" until_true 60 says named '^till.shop.example [0-9.]+.till.shop.example$'
check "a pod reports the sum of its requests" until_true 30 has named allocatedResources '^\{"cpu":"2m"\}$'
check_text "a pod has the zone of its node" '^east$' "$(ctl get pod named -o 'jsonpath={.metadata.labels.topology\.kubernetes\.io/zone}')"
check "a rule restarts a container for one exit code" until_true 60 has retried phase Failed
check "and not for another" has retried 'containerStatuses[0].restartCount' '^1$'
check "a rule restarts all containers, init containers first" until_true 60 says all '^setup other setup other$'
check "the pod is ready again" ctl wait --for=condition=Ready pod/all --timeout="$(limit_s 30)s"
check "an init container that ran again shows its earlier end" has all 'initContainerStatuses[0].lastState.terminated.reason' Completed
check_text "the log of the container that caused it is kept" '^first$' "$(ctl logs all -c c --previous)"
check "variables come from a file" until_true 60 says vars '^9 \$a b 99 unset$'
check "a link does not lead out of the volume" until_true 60 has vars 'containerStatuses[1].state.waiting.message' 'key "SECRET" not found'
check "the containers share one limit for such values" until_true 60 has large 'containerStatuses[0].state.waiting.message' 'too many variables'
check "a wrong file is named with its line" until_true 60 has vars 'containerStatuses[2].state.waiting.message' "\"wrong\".*line 1: '=' is missing"

# ---- image volumes ----------------------------------------------------------------------------------
runtime() { on w1 ctr -a "$WORK/w1/run/containerd.sock" -n k8s.io "$@"; }
shows_image() { ctl exec image -- sh -c 'grep -q Welcome /v/usr/share/nginx/html/index.html && test -s /part/nginx.conf'; }
check "an image volume has the files of its image, also by a sub-path" until_true 60 shows_image
check_text "it is read-only" 'Read-only file system' "$(ctl exec image -- touch /v/a 2>&1)"
check "a missing image holds its container back" until_true 60 has missing 'containerStatuses[0].state.waiting.reason' ErrImageNeverPull
# shellcheck disable=SC2046
runtime images rm --sync $(runtime images ls | awk '/nginx/ { digest = $3 } { of[$1] = $3 } END { for (name in of) if (of[name] == digest) print name }') > /dev/null
check "its files stay when the image is deleted" shows_image

# ---- the resize of a whole pod ------------------------------------------------------------------------
resize() { ctl patch pod whole --subresource resize -p "{\"spec\": {\"resources\": {\"limits\": {$1}, \"requests\": {$1}}}}" > /dev/null; }
limits_are() { # BYTES: the pod's cgroup and that of its container have this limit
    local uid; uid=$(ctl get pod whole -o 'jsonpath={.metadata.uid}')
    [ "$(find /sys/fs/cgroup -path "*/$LAB-w1/*pod$uid*" \( -name memory.limit_in_bytes -o -name memory.max \) -exec cat {} + | grep -cx "$1")" = 2 ]
}
await 60 has whole resources.limits.memory 64Mi
resize '"cpu": "200m", "memory": "128Mi"'
check "a whole pod gets another size" until_true 30 has whole resources.limits '"cpu":"200m","memory":"128Mi"'
check "and so does a container without limits of its own" limits_are $((128 << 20))
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
resize '"cpu": "600m", "memory": "32Mi"'
cluster w1 up -d > /dev/null
check "also after a restart of the node's Troupe" until_true 60 limits_are $((32 << 20))
check "no container was restarted for it" has whole 'containerStatuses[0].restartCount' '^0$'

ctl delete pods --all --timeout="$(limit_s 30)s" > /dev/null
has_no_snapshot() { local all; all=$(runtime snapshots ls && runtime leases ls) && [[ $all != */images/* ]]; }
check "a deleted pod leaves no snapshot" until_true 30 has_no_snapshot

# ---- admission policies -------------------------------------------------------------------------------
RULE='matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE]}]}'
ctl create -f - > /dev/null << Y
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: {name: none}, spec: {$RULE, reinvocationPolicy: Never,
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 0}}"}}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: {name: none}, spec: {policyName: none}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: typo}, spec: {$RULE, validations: [{expression: "object.spec.replica < 5"}]}}
Y
field_is() { ctl get "$1" -o "jsonpath={$2}" | grep -E -- "$3"; } # KIND/NAME PATH REGEX
ctl create deployment web --image=nginx > /dev/null
check "a mutating policy changes a Deployment" field_is deployment/web .spec.replicas '^0$'
await 30 field_is deployment/web '.metadata.annotations.deployment\.kubernetes\.io/revision' '^1$'
check "its revision is no change of its generation" field_is deployment/web .metadata.generation '^1$'
check "a validating policy gets warnings about its types" until_true 30 field_is validatingadmissionpolicy/typo .status.typeChecking "undefined field 'replica'"
ctl create -f - > /dev/null << Y
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: boxes.example.com}, spec: {group: example.com, scope: Cluster,
    names: {kind: Box, plural: boxes}, versions: [{name: v1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}]}}
Y
await 30 ctl get boxes
ctl create -f - > /dev/null << Y
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: box}, spec: {
    matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], resources: [missing, boxes], operations: [CREATE]}]},
    validations: [{expression: "object.size < 5"}, {expression: "object.weight < 5"}]}}
Y
check "also for a custom kind" until_true 30 field_is validatingadmissionpolicy/box '.status.typeChecking.expressionWarnings[*].fieldRef' '^spec.validations\[1\].expression$'
