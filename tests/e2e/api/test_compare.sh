#!/usr/bin/env bash
# Sends the same requests to Troupe and to a real kube-apiserver, and compares code, warnings and body.
# tests/e2e/compare has the requests. Neither server has controllers, and all sockets are on 127.0.0.1.
#
# It fails for a difference that is not in tests/data/compare_differences, and for an entry there that
# matches no difference. COMPARE_SEED=N draws other random requests, and COMPARE_ONLY=REGEX selects parts
# by their titles; then unused entries are no error.
. "$(dirname "$0")/../recordings.sh"
programs=$("$here/tests/fetch_kubernetes" 2>&1) || { echo "ok 1 - a real kube-apiserver # SKIP $programs"; echo 1..1; exit 0; }
PATH=$programs:$PATH

# shellcheck disable=SC2034 # recordings_serve reads it
more_tokens='view,view,1,"team"
edit,edit,2,"team"
admin,admin,3,"team"
node,system:node:x,4,"system:nodes"
odd,odd,5,"team"'
recordings_serve

real=()
finish() {
    local code=$?
    # Their data is thrown away, and kube-apiserver takes long to stop when etcd is gone.
    [ ${#real[@]} = 0 ] || { kill -KILL "${real[@]}"; wait "${real[@]}"; } 2> /dev/null
    (exit "$code")
    recordings_finish
}
trap finish EXIT

client=$("$here/tests/free_port") peer=$("$here/tests/free_port") real_port=$("$here/tests/free_port")
etcd --data-dir "$work/etcd" --unsafe-no-fsync --listen-client-urls "http://127.0.0.1:$client" \
    --advertise-client-urls "http://127.0.0.1:$client" --listen-peer-urls "http://127.0.0.1:$peer" \
    --initial-advertise-peer-urls "http://127.0.0.1:$peer" --initial-cluster "default=http://127.0.0.1:$peer" >> "$work/out" 2>&1 &
real+=($!)
# These are on by default in Kubernetes 1.36.
gates=$(printf '%s=true,' ContainerRestartRules EnvFiles HostnameOverride ImageVolume RelaxedServiceNameValidation StrictIPCIDRValidation \
    DeploymentReplicaSetTerminatingReplicas HPAConfigurableTolerance ResourceHealthStatus MutableCSINodeAllocatableCount \
    DRA{ConsumableCapacity,DeviceTaints,ExtendedResource,PartitionableDevices,DeviceBindingConditions})
kube-apiserver --feature-gates="${gates%,}" --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$real_port" --cert-dir="$work/certificates" \
    --etcd-servers="http://127.0.0.1:$client" --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/16 \
    --token-auth-file="$work/tokens" --enable-bootstrap-token-auth --authorization-mode=Node,RBAC \
    --enable-admission-plugins=NodeRestriction --allow-privileged --watch-cache=false \
    --service-account-issuer=https://kubernetes.default.svc --service-account-key-file="$work/data/pki/sa.key" \
    --service-account-signing-key-file="$work/data/pki/sa.key" >> "$work/out" 2>&1 &
real+=($!)

# Another program may take the place of compare.py.
if [ -n "${COMPARE_PROGRAM:-}" ]; then
    python3 -B "$here/tests/e2e/compare/$COMPARE_PROGRAM" "$real_port" "$port" "$here/tests/data/compare_differences" "$@"
    exit
fi

python3 -B "$here/tests/e2e/compare/compare.py" "$real_port" "$port" "$here/tests/data/compare_differences" \
    --only "${COMPARE_ONLY:-}" ${COMPARE_SEED:+--seed "$COMPARE_SEED"}
