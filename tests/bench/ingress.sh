#!/usr/bin/env bash
# Requests per processor second and memory of the ingress, beside Traefik with the same route, certificate and pod.
# Needs root, h2load (scripts/packages bench) and Traefik, for example from conda-forge.
#
#   sudo TRAEFIK=PROGRAM tests/bench/ingress.sh [SECONDS]       5 unless said
. "$(dirname "$0")/../../scripts/lib/programs.sh"
seconds=${1:-5} traefik=${TRAEFIK:-traefik}
need_programs "scripts/packages bench, and TRAEFIK=PROGRAM" h2load openssl "$traefik"
. "$(dirname "$0")/../e2e/lab.sh" > /dev/null
lab_m1
# A copy: pages of the program that other clusters of this machine run are not counted as shared.
mkdir "$WORK/bin" && cp "$BIN"/troupe "$BIN"/troupectl "$WORK/bin/" && BIN=$WORK/bin
m1_up > /dev/null
await 20 m1_ready || exit 1
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=web -keyout "$WORK/tls.key" -out "$WORK/tls.crt" 2> /dev/null
ctl apply -f - > /dev/null << Y
{apiVersion: v1, kind: Secret, metadata: {name: web}, type: kubernetes.io/tls,
 data: {tls.crt: $(base64 -w0 "$WORK/tls.crt"), tls.key: $(base64 -w0 "$WORK/tls.key")}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {default.conf: 'server { listen 80; access_log off; return 200 hello; }'}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {volumes: [{name: config, configMap: {name: web}}],
 containers: [{name: web, image: nginx, volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {tls: [{secretName: web}],
 rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
Y
await 30 from_lan curl -fsk "https://$IP/" || exit 1
cat > "$WORK/routes.yaml" << Y
http:
  routers:
    plain: {entryPoints: [plain], rule: 'PathPrefix("/")', service: web}
    secure: {entryPoints: [secure], rule: 'PathPrefix("/")', service: web, tls: {}}
  services: {web: {loadBalancer: {servers: [{url: "http://$(ctl get pod web -o jsonpath='{.status.podIP}')"}]}}}
tls: {stores: {default: {defaultCertificate: {certFile: $WORK/tls.crt, keyFile: $WORK/tls.key}}}}
Y
on m1 "$traefik" --global.checkNewVersion=false --entryPoints.plain.address=:8080 --entryPoints.secure.address=:8443 \
    --providers.file.filename="$WORK/routes.yaml" > "$WORK/traefik.log" 2>&1 &
JOBS+=($!)
await 30 from_lan curl -fsk "https://$IP:8443/" || exit 1

memory() { # WHEN
    local name pid
    for name in troupe haproxy traefik; do
        for pid in $(on m1 pgrep "^$name"); do on m1 cat "/proc/$pid/smaps_rollup"; done |
            awk -v what="$name, $1" '/^Pss:/ { sum += $2 } END { printf "%-28s %6.1f MiB (PSS)\n", what, sum / 1024 }'
    done
}
ticks() { on m1 awk '{ print $14 + $15 }' "/proc/$(on m1 pgrep -n -x "$1")/stat"; } # PROGRAM
measure() { # PROGRAM WHAT FLAGS…
    local before answers; before=$(ticks "$1")
    answers=$(from_lan h2load -D "$seconds" "${@:3}" | awk '/^status codes/ { print $3 }')
    printf '%-8s %-19s %6d requests per processor second\n' "$1" "$2" $((answers * $(getconf CLK_TCK) / ($(ticks "$1") - before)))
}
note "load of the machine: $(cut -d' ' -f1-3 /proc/loadavg)"
memory idle
for _ in 1 2 3; do
    measure haproxy HTTP/1.1 --h1 -c 32 "http://$IP/"
    measure traefik HTTP/1.1 --h1 -c 32 "http://$IP:8080/"
    measure haproxy "HTTP/2 with TLS" -c 8 -m 4 "https://$IP/"
    measure traefik "HTTP/2 with TLS" -c 8 -m 4 "https://$IP:8443/"
done
memory "after the load"
