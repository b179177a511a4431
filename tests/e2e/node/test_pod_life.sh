#!/usr/bin/env bash
# What pods go through and see on a master's three workers: sidecars and init containers in order,
# probes, hooks, readiness gates, volumes that change, limits, usage. And names: a pod calls a service by
# its name while DNS servers and proxies are killed.
. "$(dirname "$0")/../lab.sh"
lab_cluster 3
# What a server of grpc.health.v1 answers when it serves: SETTINGS, their acknowledgement, HEADERS, the
# message SERVING, and the headers behind it.
{
    printf '\0\0\0\4\0\0\0\0\0\0\0\0\4\1\0\0\0\0'
    printf '\0\0\024\1\4\0\0\0\1\210\017\020\020application/grpc'
    printf '\0\0\7\0\0\0\0\0\1\0\0\0\0\2\010\1'
    printf '\0\0\017\1\5\0\0\0\1\0\013grpc-status\0010'
} > "$WORK/serving"
ctl create configmap grpc --from-file="$WORK/serving" > /dev/null
cat > "$WORK/pods.yaml" <<'Y'
apiVersion: v1
kind: Pod
metadata: {name: ordered}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, emptyDir: {}}]
  initContainers:
  - name: side
    image: busybox
    restartPolicy: Always
    command: [sh, -c, "echo side >> /v/order; sleep 1; touch /v/up; sleep 3600"]
    startupProbe: {exec: {command: [test, -e, /v/up]}, periodSeconds: 1}
    volumeMounts: [{name: v, mountPath: /v}]
  - name: once
    image: busybox
    command: [sh, -c, "echo once $(ls /v) >> /v/order"]
    volumeMounts: [{name: v, mountPath: /v}]
  containers:
  - name: c
    image: busybox
    command: [sh, -c, "echo main >> /v/order; sleep 3600"]
    volumeMounts: [{name: v, mountPath: /v}]
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  terminationGracePeriodSeconds: 5
  containers:
  - name: c
    image: busybox
    command: [httpd, -f, -vv, -p, "80"]
    readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
    livenessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 1, failureThreshold: 300}
    lifecycle: {preStop: {httpGet: {port: 80, path: /bye}}}
---
apiVersion: v1
kind: Pod
metadata: {name: gated}
spec:
  terminationGracePeriodSeconds: 30
  readinessGates: [{conditionType: example.com/open}]
  containers:
  - name: c
    image: busybox
    command: [sh, -c, "trap 'exit 0' TERM; while :; do sleep 0.1; done"]
    lifecycle: {preStop: {sleep: {seconds: 3}}}
---
apiVersion: v1
kind: Pod
metadata: {name: huge}
spec:
  nodeName: w1
  containers: [{name: c, image: busybox, resources: {requests: {cpu: "1000"}}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: words}
data: {text: first}
---
apiVersion: v1
kind: Pod
metadata: {name: served}
spec:
  nodeName: w2
  terminationGracePeriodSeconds: 1
  volumes: [{name: words, configMap: {name: words}}, {name: grpc, configMap: {name: grpc}}, {name: small, emptyDir: {sizeLimit: 10Mi}}]
  containers:
  - name: c
    image: busybox
    command: [nc, -ll, -p, "9000", -e, sh, -c, "sleep 0.2; cat /grpc/serving; sleep 1"]
    readinessProbe: {grpc: {port: 9000}, periodSeconds: 1, timeoutSeconds: 5}
    volumeMounts: [{name: words, mountPath: /words}, {name: grpc, mountPath: /grpc}, {name: small, mountPath: /small}]
Y
check "the pods are accepted" ctl create -f "$WORK/pods.yaml"

# ---- order ------------------------------------------------------------------------------------------
check "a pod with a sidecar and an init container is ready" ctl wait --for=condition=Ready pod/ordered --timeout=40s
check_text "the sidecar is up before the next one begins" '^side once order up main $' "$(ctl exec ordered -c c -- cat /v/order | tr '\n' ' ')"

is_refused() { [ "$(ctl get pod huge -o jsonpath='{.status.phase} {.status.reason}')" = "Failed OutOfcpu" ]; }
check "a pod that does not fit is refused" until_true 20 is_refused

# ---- gates, hooks -------------------------------------------------------------------------------------
condition() { ctl get pod gated -o jsonpath="{.status.conditions[?(@.type==\"$1\")].status}"; }
condition_is() { [ "$(condition "$1")" = "$2" ]; }
await 20 condition_is ContainersReady True
check_text "a readiness gate keeps a pod out of service" '^False$' "$(condition Ready)"
ctl patch pod gated --subresource=status -p '{"status":{"conditions":[{"type":"example.com/open","status":"True"}]}}' > /dev/null
check "until its condition is true" until_true 10 condition_is Ready True
start=$(now_ms)
ctl delete pod gated > /dev/null
took=$(($(now_ms) - start))
[ $took -ge 3000 ] && ok "a preStop hook delays the end ($took ms)" || not_ok "a preStop hook delays the end: $took ms"
check "TCP and HTTP probes find a server" ctl wait --for=condition=Ready pod/web --timeout=20s
ctl logs -f web > "$WORK/web.log" 2>&1 & JOBS+=($!)
ctl delete pod web > /dev/null
said_bye() { grep -q '/bye' "$WORK/web.log"; }
check "a hook calls the server before it ends" until_true 10 said_bye

# ---- a gRPC server, its volumes, its usage ------------------------------------------------------------------
check "a gRPC probe finds a server" ctl wait --for=condition=Ready pod/served --timeout=30s
ctl patch configmap words -p '{"data":{"text":"second"}}' > /dev/null
has_changed() { [ "$(ctl exec served -- cat /words/text)" = second ]; }
check "a ConfigMap changes in the running pod" until_true 90 has_changed
for h in w1 w2 w3; do
    check_text "counters of $h by cAdvisor's names" "^container_memory_working_set_bytes\{.*id=\"/\"" "$(ctl get --raw "/api/v1/nodes/$h/proxy/metrics/cadvisor")"
done
is_measured() { ctl top pod served --no-headers | grep -qE 'served +[0-9]+m +[0-9]+Mi'; }
check "top shows what it uses" until_true 30 is_measured
ctl exec served -- sh -c 'head -c 20000000 /dev/zero > /small/file' > /dev/null 2>&1
is_evicted() { ctl get pod served -o jsonpath='{.status.reason} {.status.message}' | grep -q '^Evicted Usage of EmptyDir volume "small" exceeds the limit "10Mi"'; }
check "it is evicted when a volume is larger than its limit" until_true 60 is_evicted

# ---- names, while the servers that know them are killed -------------------------------------------------
ctl create deployment site --image=nginx --replicas=2 > /dev/null
ctl expose deployment site --port=80 > /dev/null
check "a service runs" ctl rollout status deployment/site --timeout=40s
call='n=0 failed=0; while [ ! -e /v/stop ]; do wget -q -O /dev/null http://site.default.svc.cluster.local/ || failed=$((failed + 1)); n=$((n + 1)); echo $n > /v/n; done; echo "$n calls, $failed failed"'
calls_are() { [ "$(ctl exec ordered -c c -- cat /v/n 2> /dev/null || echo 0)" -ge "$1" ]; }
ctl exec ordered -c c -- sh -c "$call" > "$WORK/calls" 2>&1 & caller=$!
check "a pod calls it by name" until_true 20 calls_are 5
for _ in 1 2 3; do
    for actor in dns proxy; do
        ctl chaos kill $actor > /dev/null
        n=$(ctl exec ordered -c c -- cat /v/n); await 20 calls_are $((n + 5))
    done
done
ctl exec ordered -c c -- touch /v/stop; wait $caller
check_text "no call fails while DNS servers and proxies are killed" '^[0-9]+ calls, 0 failed$' "$(cat "$WORK/calls")"
