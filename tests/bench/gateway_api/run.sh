#!/usr/bin/env bash
# The Gateway API beside Traefik: the time until a new route answers, failed requests during changes, and memory.
# Needs root, Traefik, and the definitions of the standard channel. Traefik runs alone, after Troupe's routes are deleted.
#
#   sudo TRAEFIK=PROGRAM tests/bench/gateway_api/run.sh DEFINITIONS [ROUTES]       a file or a folder; 5,000 unless said
. "$(dirname "$0")/../../../scripts/lib/programs.sh"
definitions=$1 routes=${2:-5000} traefik=${TRAEFIK:-traefik}
need_programs "TRAEFIK=PROGRAM" "$traefik"
. "$(dirname "$0")/../../e2e/lab.sh" > /dev/null
. "$(dirname "$0")/../../e2e/network/gateway_api.sh"
lab_cluster 1 > /dev/null
apply() { ctl apply -f - > /dev/null; }
ctl apply -f "$definitions" > /dev/null
apply << 'Y'
{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {default.conf: 'server { listen 80; access_log off; return 200 hello; }'}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {volumes: [{name: config, configMap: {name: web}}],
 containers: [{name: web, image: nginx, volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{name: a, port: 80}, {name: b, port: 81, targetPort: 80}]}}
Y
ctl wait --for=condition=Ready pod/web --timeout=60s > /dev/null || exit 1
ctl create clusterrolebinding bench --clusterrole=cluster-admin --serviceaccount=default:default > /dev/null
TOKEN=$(ctl create token default) CA=$WORK/ca.crt
export TOKEN CA
ctl get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}' > "$CA"

memory() { # HOST PATTERN
    local pid
    for pid in $(on "$1" pgrep "$2"); do on "$1" cat "/proc/$pid/smaps_rollup"; done | awk '/^Pss:/ { sum += $2 } END { printf "%.1f", sum / 1024 }'
}
troupe_memory() { note "troupe, $1: worker $(memory w1 ^troupe) + HAProxy $(memory w1 ^haproxy) MiB; master $(memory m1 ^troupe) MiB (PSS)"; }
traefik_memory() { note "traefik, $1: $(memory w1 ^traefik) MiB (PSS)"; }
gateway() { gateway_api_object Gateway "$1" "gatewayClassName: $1, listeners: [{name: http, port: $2, protocol: HTTP}]" | apply; } # CLASS PORT
measure() { # CLASS PORT
    local client=(from_lan env "API=$IP" python3 "$here/tests/bench/gateway_api/client.py" "${IP_OF[w1]}" "$1" "$2")
    await 30 from_lan curl -s --noproxy '*' "http://${IP_OF[w1]}:$2/" || exit 1
    "$1_memory" "an idle Gateway"
    "${client[@]}" fill 0 1000 && wait_s 10
    note "$1, 1,000 routes: $("${client[@]}" add 20)"
    note "$1, 1,000 routes: $("${client[@]}" change 10)"
    "${client[@]}" fill 1000 "$routes" && wait_s 20
    "$1_memory" "$routes routes"
    note "load of the machine: $(cut -d' ' -f1-3 /proc/loadavg)"
    [ "$1" != troupe ] || "${client[@]}" clear
}
troupe_memory "no Gateway"
gateway troupe 80
measure troupe 80
ctl delete gateway troupe > /dev/null

gateway_api_object GatewayClass traefik 'controllerName: traefik.io/gateway-controller' | apply
gateway traefik 8080
on w1 "$traefik" --global.checkNewVersion=false --entryPoints.web.address=:8080 --providers.providersThrottleDuration=0 \
    --providers.kubernetesGateway.endpoint="https://$IP:6443" --providers.kubernetesGateway.token="$TOKEN" \
    --providers.kubernetesGateway.certAuthFilePath="$CA" > "$WORK/traefik.log" 2>&1 &
JOBS+=($!)
measure traefik 8080
