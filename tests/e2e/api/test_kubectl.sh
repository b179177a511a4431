#!/usr/bin/env bash
# Unmodified kubectl programs: one of the served release, one that knows only SPDY, the newest one;
# and Helm 3 and 4.
here=$(cd "$(dirname "$0")/.." && pwd)
new=$("$here/../fetch_kubectl" 33 2>&1) || { echo "ok 1 - kubectl and Helm # SKIP $new"; echo 1..1; exit 0; }
old=$("$here/../fetch_kubectl" 27 2>&1) || { echo "ok - an old kubectl # SKIP $old"; old=; }
newest=$("$here/../fetch_kubectl" 35 2>&1) || { echo "ok - the newest kubectl # SKIP $newest"; newest=; }
. "$here/lab.sh"
lab_m1_up
troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
chmod 600 "$WORK/admin.conf"

KUBECTL=$new/kubectl
k() { on m1 env HOME="$WORK/m1" KUBECONFIG="$WORK/admin.conf" timeout 60 "$KUBECTL" "$@"; }
helm() { on m1 env HOME="$WORK/m1" KUBECONFIG="$WORK/admin.conf" timeout 60 "$HELM" "$@"; }

check "kubectl creates a deployment" k create deployment web --image=nginx --port=80
check "and waits for it" k rollout status deployment/web --timeout=50s
check "and exposes it" k expose deployment web

# forward LOCAL TARGET: gets the page through a forwarded port.
forward() {
    local page
    : > "$WORK/forward" # a background job empties it too late: the line of the last one would be found
    k port-forward "$2" "$1:80" > "$WORK/forward" 2>&1 & JOBS+=($!)
    await 10 grep -q Forwarding "$WORK/forward"
    page=$(on m1 curl -s --max-time 10 "http://127.0.0.1:$1/" "http://127.0.0.1:$1/")
    kill $! 2> /dev/null
    grep -o 'Welcome to nginx!</h1>' <<< "$page" | wc -l
    cat "$WORK/forward"
}
streams() { # WHICH PORT
    check_text "$1: a command's output" '^nginx$' "$(k exec deployment/web -- cat /proc/1/comm 2>&1)"
    check_text "$1: its input" '^words$' "$(echo words | k exec -i deployment/web -- cat 2>&1)"
    k exec deployment/web -- sh -c 'exit 7' > /dev/null 2>&1
    check_text "$1: its exit code" '^7$' "$?"
    check_text "$1: a megabyte comes whole" '^1000000$' "$(k exec deployment/web -- head -c 1000000 /dev/zero 2> /dev/null | wc -c)"
    check_text "$1: a port of a pod" '^2$' "$(forward "$2" deployment/web)"
    check_text "$1: a port of a service" '^2$' "$(forward "$(($2 + 1))" service/web)"
}
streams "WebSocket" 18080
for target in pods/http:web:80 services/web services/web:80; do
    [ "${target#pods}" = "$target" ] || target=pods/$(k get pods -l app=web -o 'jsonpath={.items[0].metadata.name}'):80
    check_text "the proxy of ${target%%/*}" 'Welcome to nginx' "$(k get --raw "/api/v1/namespaces/default/$target/proxy/" 2>&1)"
done
if [ -n "$old" ]; then
    KUBECTL=$old/kubectl
    streams "SPDY" 18090
    check_text "kubectl 1.27 applies" 'configmap/old created' \
        "$(k apply -f - <<< '{"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": "old"}}' 2>&1)"
    check_text "and explains" 'FIELD: replicas <integer>' "$(k explain deployment.spec.replicas 2>&1)"
    KUBECTL=$new/kubectl
fi

if [ -n "$newest" ]; then
    KUBECTL=$newest/kubectl
    check_text "kubectl 1.35 applies on the server" 'configmap/newest serverside-applied' \
        "$(k apply --server-side -f - <<< '{"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": "newest"}}' 2>&1)"
    check_text "and gives a command its input" '^words$' "$(echo words | k exec -i deployment/web -- cat 2>&1)"
    check_text "and forwards a port" '^2$' "$(forward 18100 deployment/web)"
    check_text "and explains" 'FIELD: replicas <integer>' "$(k explain deployment.spec.replicas 2>&1)"
    KUBECTL=$new/kubectl
fi

# ---- troupectl does the same ---
for folder in base prod test; do
    on m1 "$BIN/troupectl" kustomize "$here/tests/data/kustomize/$folder" > "$WORK/ours" 2>&1
    check "troupectl kustomize prints what kubectl prints: $folder" diff "$WORK/ours" <(k kustomize "$here/tests/data/kustomize/$folder" 2> /dev/null)
done

# ---- debugging ----------------------------------------------------------------------------------------------
POD=$(k get pods -l app=web -o 'jsonpath={.items[0].metadata.name}')
k debug "$POD" --image=busybox --container=look --target=nginx -- sh -c 'ps; echo seen; exit 3' > "$WORK/debug" 2>&1
looked() { [ -n "$(k get pod "$POD" -o 'jsonpath={.status.ephemeralContainerStatuses[0].state.terminated.exitCode}')" ]; }
check "kubectl debug runs a container in a pod that runs" until_true 30 looked
check_text "it sees the processes of its target" 'nginx: master' "$(k logs "$POD" -c look 2>&1)"
check_text "the pod goes on" '^Running true 3$' \
    "$(k get pod "$POD" -o 'jsonpath={.status.phase} {.status.containerStatuses[0].ready} {.status.ephemeralContainerStatuses[0].state.terminated.exitCode}')"
has_answered() { grep -q there "$WORK/talk"; }
(echo 'echo there'; until_true 10 has_answered > /dev/null) | k debug "$POD" --image=busybox --container=talk -i -q --profile=general -- sh > "$WORK/talk" 2> /dev/null
check_text "a second one is attached to" '^there$' "$(cat "$WORK/talk")"
check_text "troupectl debug prints what its container prints" '^nginx: master' \
    "$(ctl debug "$POD" --image=busybox --target=nginx --attach -q -- sh -c "tr '\\0' ' ' < /proc/1/cmdline" 2>&1)"
ctl debug "$POD" --image=busybox --attach -q -- sh -c 'exit 3' > /dev/null 2>&1
check_text "and ends as it does" '^3$' "$?"

# ---- Helm ---------------------------------------------------------------------------------------------------
mkdir -p "$WORK/chart/templates"
cat > "$WORK/chart/Chart.yaml" <<'YAML'
apiVersion: v2
name: page
version: 1.0.0
YAML
echo 'text: first' > "$WORK/chart/values.yaml"
cat > "$WORK/chart/templates/all.yaml" <<'YAML'
apiVersion: v1
kind: ConfigMap
metadata: {name: "{{ .Release.Name }}"}
data: {text: "{{ .Values.text }}"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}", labels: {app: page}}
spec:
  selector: {matchLabels: {app: page}}
  template:
    metadata: {labels: {app: page}}
    spec: {containers: [{name: web, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}"}
spec: {selector: {app: page}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: "{{ .Release.Name }}-test", annotations: {helm.sh/hook: test, helm.sh/hook-delete-policy: hook-succeeded}}
spec: {restartPolicy: Never, containers: [{name: t, image: busybox, command: ["true"]}]}
YAML
cat > "$WORK/chart/templates/hook.yaml" <<'YAML'
apiVersion: batch/v1
kind: Job
metadata:
  name: "{{ .Release.Name }}-hook-{{ .Release.Revision }}"
  annotations: {helm.sh/hook: "pre-install,post-upgrade"}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: h, image: busybox, command: ["true"]}]}}}
YAML
text() { k get configmap page -o 'jsonpath={.data.text}' 2>&1; }
charts() { # HELM
    HELM=$1
    local version; version=$(helm version --short)
    check_text "helm $version installs a chart and waits for it" 'STATUS: deployed' "$(helm install page "$WORK/chart" --wait --timeout 50s 2>&1)"
    check_text "helm upgrades it" 'REVISION: 2' "$(helm upgrade page "$WORK/chart" --set text=second 2>&1)"
    check_text "as its values say" '^second$' "$(text)"
    check_text "it has waited for the hooks of both" '^1 1$' "$(k get jobs page-hook-1 page-hook-2 -o 'jsonpath={.items[*].status.succeeded}' 2>&1)"
    k delete jobs --all > /dev/null
    check_text "helm rolls back" 'Rollback was a success' "$(helm rollback page 1 2>&1)"
    check_text "to what it was" '^first$' "$(text)"
    check_text "helm tests it" 'Phase: +Succeeded' "$(helm test page --timeout 50s 2>&1)"
    check_text "helm lists it" '^page.*deployed' "$(helm list 2>&1)"
    check_text "helm uninstalls it" 'uninstalled' "$(helm uninstall page --wait --timeout 50s 2>&1)"
    check_text "and leaves nothing" 'No resources found' "$(k get configmap,service,deployment -l app.kubernetes.io/managed-by=Helm 2>&1)"
}
[ -z "$old" ] || charts "$old/helm"
charts "$new/helm"
