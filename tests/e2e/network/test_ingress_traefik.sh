#!/usr/bin/env bash
# Sends the same requests to the built-in ingress and to a real Traefik, which read the same Ingresses.
# Where Traefik serves a request or a certificate and Troupe differs, tests/data/ingress_differences must have a reason.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
tools=$("$here/tests/fetch_cluster_tools" 2>&1) || { skip "a real Traefik" "$tools"; exit 0; }
lab_m1_up
COMPARE=$here/tests/e2e/network/ingress_compare.py ROUTER=traefik.ingress.kubernetes.io/router
ip netns exec "$LAB-lan" python3 "$COMPARE" serve 9001 9002 9003 9004 &
JOBS+=($!)

certificate() { # NAME HOSTS
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -addext "subjectAltName=DNS:${2//,/,DNS:}" \
        -keyout "$WORK/key" -out "$WORK/crt" 2> /dev/null
    ctl create secret tls "$1" --cert="$WORK/crt" --key="$WORK/key" > /dev/null
    echo "s/$(openssl x509 -in "$WORK/crt" -outform der | sha256sum | cut -c -64)/served $1/" >> "$WORK/names.sed"
}
path() { echo "{path: '$1', pathType: ${3:-Prefix}, backend: {service: {name: all, port: {number: $2}}}}"; } # PATH PORT [TYPE]
ingress() { # NAME HOST PATHS [TLS] [ANNOTATIONS]
    ctl apply -f - > /dev/null <<< "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: $1, annotations: {${5:-}}},
        spec: {tls: [${4:-}], rules: [{host: '$2', http: {paths: [$3]}}]}}"
}
ports='{name: a, port: 9001}, {name: b, port: 9002}, {name: c, port: 9003}, {name: d, port: 9004}'
ctl apply -f - > /dev/null << END
{apiVersion: v1, kind: Service, metadata: {name: all}, spec: {ports: [$ports]}}
---
{apiVersion: v1, kind: Endpoints, metadata: {name: all}, subsets: [{addresses: [{ip: $NET.1}], ports: [$ports]}]}
END
certificate two a.test,second.test,foreign.test; certificate wild '*.wild.test'; certificate exact exact.wild.test; certificate bare bare.test
ingress a a.test "$(path / 9001), $(path /api 9002), $(path /exact 9003 Exact), $(path /dir/ 9004)" '{hosts: [a.test], secretName: two}'
ingress second second.test "$(path / 9001)"
ingress wild '*.wild.test' "$(path /api 9004)" "{hosts: ['*.wild.test'], secretName: wild}, {hosts: [exact.wild.test], secretName: exact}"
ingress bare bare.test "$(path / 9001)" '{secretName: bare}'
ctl create namespace other > /dev/null
ctl apply -n other -f - > /dev/null <<< "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: foreign},
    spec: {rules: [{host: foreign.test, http: {paths: [$(path / 9001)]}}]}}"
ingress web web.test "$(path / 9001)" '' "$ROUTER.entrypoints: web"
ingress websecure websecure.test "$(path / 9001)" '' "$ROUTER.entrypoints: websecure"
ingress tls tls.test "$(path / 9001)" '' "$ROUTER.tls: 'true'"
on m1 env KUBECONFIG="$WORK/m1/run/kubeconfig" "$tools/bin/traefik" --providers.kubernetesingress --global.checknewversion=false \
    --entrypoints.web.address=:8000 --entrypoints.websecure.address=:8443 --entrypoints.websecure.http.tls=true > "$WORK/traefik.log" 2>&1 &
disown
for port in 443 8443; do await 60 from_lan curl -fsSk -H 'Host: tls.test' "https://$IP:$port/"; done
results() { from_lan python3 "$COMPARE" send "$IP" "$@" | sed -E -f "$WORK/names.sed" -e 's/[0-9a-f]{64}$/default/'; } # PORTS
has_certificates() { results 80 443 | tee "$WORK/troupe.out" | grep 'served bare'; }
await 30 has_certificates
results 8000 8443 > "$WORK/traefik.out"

paste "$WORK/traefik.out" "$WORK/troupe.out" | awk -F '\t' '$2 != $4 && $2 ~ /^served/ {print $1 ": " $2 " | " $4}' > "$WORK/differences.out"
grep -v '^#\|^$' "$here/tests/data/ingress_differences" > "$WORK/known"
note "$(wc -l < "$WORK/troupe.out") requests; Traefik serves $(grep -c $'\tserved' "$WORK/traefik.out"), and Troupe differs in $(wc -l < "$WORK/differences.out") of those"
check "both have got all requests" cmp <(cut -f 1 "$WORK/traefik.out") <(cut -f 1 "$WORK/troupe.out")
is_explained() { finds_nothing grep -vEf "$WORK/known" "$WORK/differences.out"; }
check "each difference has a reason" is_explained
while read -r pattern; do check "there still is the difference $pattern" grep -qE -- "$pattern" "$WORK/differences.out"; done < "$WORK/known"
