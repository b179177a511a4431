#!/usr/bin/env bash
# A device plugin and a DRA driver on a worker. Troupe or the plugin is killed during each call; no device is given
# twice or stays prepared, and no container restarts.
# DEVICES_QUICK=1 leaves out the reboot, and the wait of 30 s for the slices of a driver that is gone.
. "$(dirname "$0")/../lab.sh"
/usr/bin/python3 -c 'import grpc' 2> /dev/null || { skip "$0" "needs python3-grpcio"; exit 0; }
lab_cluster 1
ROOT=$WORK/w1/kubelet TOY=$WORK/toy GPU=$WORK/gpu
mkdir "$TOY" "$GPU"
CDI=()
[[ $(ctl get node w1 -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion}') =~ //v?1\.[0-6]\. ]] || CDI=("/run/cdi/$LAB.json")

tool() { "$here/tests/e2e/device_plugins.py" "$1" "$ROOT" "${@:2}"; }
background() { "$here/tests/e2e/device_plugins.py" "$1" "$ROOT" "${@:2}" >> "$WORK/plugins.log" 2>&1 & JOBS+=($!); disown; }
start_toy() { background plugin "$TOY"; toy=$!; }
start_gpu() { background driver "$GPU" gpu.example "$1" "${CDI[@]}"; gpu=$!; } # VERSION
kill_troupe() { on w1 sh -c 'kill -9 $(pgrep -f "troup[e] actor-process")'; }
shows() { ctl get "$1" -o "jsonpath=$2" | tee /dev/stderr | grep -qE -- "$3"; } # OBJECT PATH REGEX
offers() { shows node/w1 '{.status.capacity.example\.com/toy} {.status.allocatable.example\.com/toy}' "^$1\$"; }
is_ready() { shows "pod/$1" '{.status.conditions[?(@.type=="Ready")].status}' True; }
waits_with() { shows "pod/$1" '{.status.containerStatuses[0].state.waiting.message}' "$2"; }
has_health() { shows "pod/$1" '{.status.containerStatuses[0].allocatedResourcesStatus}' "$2"; }
is_gone() { [[ $(ctl get "$1" 2>&1) == *'not found'* ]]; }
hang() { : > "$1/calls"; echo "$2" > "$1/hang"; } # FOLDER METHOD
pod() { # NAME RESOURCES [MORE-SPEC]
    ctl apply -f - > /dev/null << Y
{kind: Pod, apiVersion: v1, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 1, ${3:-}
 containers: [{name: c, image: busybox, resources: $2, command: [sh, -c, 'trap exit TERM; sleep 3600 & wait']}]}}
Y
}
toys_of() { ctl exec "$1" -c c -- sh -c 'echo $TOYS'; }

# ---- the device plugin
start_toy
check "the node offers the plugin's devices, each once" until_true 20 offers '3 3'
check_text "an unknown version is refused" 'version "v9" is not supported' "$(tool register v9 a.sock example.com/a)"
check_text "a resource of Kubernetes is refused" 'ResourceName "cpu" is invalid' "$(tool register v1beta1 a.sock cpu)"
check_text "an endpoint outside of the folder is refused" 'must be the name of a socket' "$(tool register v1beta1 ../a.sock example.com/a)"
check_text "a large request is refused" 'too large' "$(tool register v1beta1 a.sock "$(printf 'a%.0s' {1..20000})")"

pod first '{limits: {example.com/toy: 1}}' \
    "initContainers: [{name: i, image: busybox, command: [sh, -c, 'echo \$TOYS'], resources: {limits: {example.com/toy: 2}}}],"
check "a pod with devices runs" until_true 30 is_ready first
check_text "its init container has got the preferred ones" '^toy-1,toy-2$' "$(ctl logs first -c i)"
check_text "its container uses one of them again" '^toy-1$' "$(toys_of first)"
check "it has the device file, and the read-only mount" \
    ctl exec first -c c -- sh -c 'head -c1 /dev/toy-1 > /dev/null && test -e /manual/calls && touch /manual/x 2>&1 | grep Read-only'
check_text "the plugin was called before each container" '^2$' "$(grep -c PreStartContainer "$TOY/calls")"
check_text "exporters see the devices of the node and the pod" '^node toy-0 toy-1 toy-2;first toy-1;$' "$(tool list | tr '\n' ';')"

echo toy-1 > "$TOY/unhealthy"
check "an unhealthy device is not allocatable" until_true 10 offers '3 2'
check "the pod's status shows it" until_true 10 has_health first '"health":"Unhealthy","resourceID":"toy-1"|"resourceID":"toy-1","health":"Unhealthy"'
rm "$TOY/unhealthy"
await 10 offers '3 3'

echo Allocate > "$TOY/fail"
pod second '{limits: {example.com/toy: 1}}'
check "a pod shows the plugin's error" until_true 20 waits_with second 'example.com/toy: .*on purpose'
rm "$TOY/fail"
for victim in troupe:GetPreferredAllocation plugin:Allocate troupe:Allocate troupe:PreStartContainer; do
    ctl delete pod second > /dev/null
    hang "$TOY" "${victim#*:}"
    pod second '{limits: {example.com/toy: 1}}'
    await 30 grep -q "${victim#*:}" "$TOY/calls"
    if [ "${victim%:*}" = troupe ]; then kill_troupe; else
        kill -9 "$toy"
        check "without its plugin nothing is allocatable" until_true 10 offers '3 0'
        start_toy
    fi
    rm "$TOY/hang"
    await 40 is_ready second
    check_text "after a kill of $victim the next pod gets the free device" '^toy-0$' "$(toys_of second)"
done

# ---- the DRA driver
ctl apply -f - > /dev/null << 'Y'
{kind: DeviceClass, apiVersion: resource.k8s.io/v1, metadata: {name: gpu},
 spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example'"}}]}}
---
{kind: ResourceSlice, apiVersion: resource.k8s.io/v1, metadata: {name: w1},
 spec: {driver: gpu.example, nodeName: w1, pool: {name: pool, resourceSliceCount: 1}, devices: [{name: gpu-0}, {name: gpu-1}]}}
---
{kind: ResourceSlice, apiVersion: resource.k8s.io/v1, metadata: {name: other},
 spec: {driver: other.example, nodeName: w1, pool: {name: pool, resourceSliceCount: 1}}}
---
{kind: ResourceClaim, apiVersion: resource.k8s.io/v1, metadata: {name: shared},
 spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}
---
{kind: ResourceClaimTemplate, apiVersion: resource.k8s.io/v1, metadata: {name: own},
 spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}}
Y
claiming() { pod "$1" '{claims: [{name: g}]}' "resourceClaims: [{name: g, $2}],"; }
prepared() { [ "$(cd "$GPU/prepared" && echo *)" = "$1" ]; } # NAMES; "*": none

claiming one 'resourceClaimName: shared'
check "a pod waits for its driver" until_true 20 waits_with one 'DRA driver gpu.example is not registered'
hang "$GPU" Prepare
start_gpu v1
await 30 grep -q Prepare "$GPU/calls"
kill_troupe
rm "$GPU/hang"
claiming two 'resourceClaimName: shared'
check "two pods share a claim, after a kill during its preparation" ctl wait --for=condition=Ready pod/one pod/two --timeout="$(limit_s 40)s"
check_text "exporters see the claim's device" '^one gpu-0$' "$(tool list)"
echo gpu-0 > "$GPU/unhealthy"
check "the driver's report is in the pod's status" until_true 10 has_health one 'too hot'

claiming cdi 'resourceClaimTemplateName: own'
if [ ${#CDI[@]} = 0 ]; then
    check "an old containerd starts no container without its CDI device" until_true 20 waits_with cdi 'needs containerd 1.7'
else
    await 30 is_ready cdi
    check_text "a container gets its CDI device" '^zero$' "$(ctl exec cdi -- sh -c 'echo $GPU')"
fi
ctl delete pod cdi two > /dev/null
check "only the claim that no pod uses is unprepared" prepared shared
check_text "no container was restarted" '^0 0 0$' "$(ctl get pods -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}')"

if [ -z "${DEVICES_QUICK:-}" ]; then
    power_cut w1
    host_power_on w1
    rm -rf "${WORK:?}"/w1/run/* "$GPU/prepared/shared"
    check "the worker starts again" troupe w1 up -d --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config"
    check "after a reboot the claim is prepared again" until_true 60 prepared shared
    keeps_toys() { [ "$(toys_of first) $(toys_of second)" = 'toy-1 toy-0' ]; }
    check "containers get the same devices" until_true 60 keeps_toys
fi

hang "$GPU" Unprepare
ctl delete pod one --wait=false > /dev/null
await 30 grep -q Unprepare "$GPU/calls"
kill -9 "$gpu"
kill_troupe
check "the claim stays allocated until it is unprepared" shows resourceclaim/shared '{.status.reservedFor[*].name}' '^one$'
rm "$GPU/hang"
start_gpu v1beta1
check "the pod goes when a driver of the older version is back" until_true 40 is_gone pod/one
check "nothing is prepared" prepared '*'
check "the claim is free" until_true 10 shows resourceclaim/shared '({.status.allocation}{.metadata.finalizers})' '^\(\)$'

claiming forced 'resourceClaimTemplateName: own'
await 30 is_ready forced
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
ctl delete pod forced --force --grace-period=0 > /dev/null 2>&1
troupe w1 up -d --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config" > /dev/null
check "the claim of a pod that was deleted while Troupe was down is unprepared" until_true 40 prepared '*'

if [ -z "${DEVICES_QUICK:-}" ]; then
    kill "$gpu"
    check "the slices of a driver that is gone are deleted" until_true 60 is_gone resourceslice/w1
    check "those of other drivers stay" ctl get resourceslice other
fi

kill "$toy"
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
check "the worker is reset" cluster w1 reset --yes
check_empty "no socket and no state of devices is left" find "$WORK/w1" -name device-plugins -o -name pod-resources -o -name devices.state
