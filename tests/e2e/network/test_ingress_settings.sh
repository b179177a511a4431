#!/usr/bin/env bash
# Ingresses as people bring them from Traefik: entry points, protocols, proxies in front, large headers and policies.
# Also the access log, the metrics and the address that moves. The pod runs on w1.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
W1=${IP_OF[w1]} FLOATING=$NET.200 ROUTER=traefik.ingress.kubernetes.io/router

is() { local wanted=$1 got; shift; got=$("$@" 2>&1); grep -qE -- "$wanted" <<< "$got" || { echo "wanted /$wanted/ in: $got"; false; }; } # REGEX COMMAND…
soon() { check "$1" until_true 15 is "${@:2}"; } # WHAT REGEX COMMAND…
fetch() { from_lan curl -sk --noproxy '*' --max-time "${WAIT:-$(limit_s 5)}" --connect-to "::${AT:-$IP}:" -w ' %{http_code}' "$@"; }
events_of() { ctl get events --field-selector "involvedObject.name=$1" -o jsonpath='{range .items[*]}{.reason} {.message}{"\n"}{end}'; }
configure() { cluster m1 config set "$@" > /dev/null; }
apply() { ctl apply -f - > /dev/null; }
ingress() { # NAME HOST PORT [ANNOTATIONS] [SERVICE] [CLASS]
    apply <<< "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: $1, annotations: {${4:-}}}, spec: {${6:+ingressClassName: $6,}
        rules: [{host: $2, http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: ${5:-echo}, port: {number: $3}}}}]}}]}}"
}
service() { apply <<< "{apiVersion: v1, kind: Service, metadata: {name: $1, annotations: {${3:-}}}, spec: {selector: {app: echo}, ${4:+$4,} ports: [$2]}}"; }

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pod -keyout "$WORK/tls.key" -out "$WORK/tls.crt" 2> /dev/null
ctl create secret tls pod --cert="$WORK/tls.crt" --key="$WORK/tls.key" > /dev/null
apply << 'Y'
apiVersion: v1
kind: ConfigMap
metadata: {name: echo}
data:
  default.conf: |
    access_log off;
    large_client_header_buffers 8 64k;
    server {
      listen 8001; listen 8002; listen 8443 ssl; listen 8005 ssl;
      ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key;
      location /login { add_header one $http_one; add_header two $http_one; add_header three $http_one; return 200; }
      location /more { return 200 'prefix=$http_x_forwarded_prefix cert=$http_x_forwarded_tls_client_cert user=$http_x_forwarded_user'; }
      location / { return 200 '$server_port for=$http_x_forwarded_for real=$http_x_real_ip $http_x_forwarded_proto:$http_x_forwarded_port'; }
    }
---
apiVersion: v1
kind: Pod
metadata: {name: echo, labels: {app: echo}}
spec:
  containers: [{name: main, image: nginx, volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}, {name: tls, mountPath: /tls}]}]
  volumes: [{name: config, configMap: {name: echo}}, {name: tls, secret: {secretName: pod}}]
Y
service echo '{name: a, port: 81, targetPort: 8001, nodePort: 30081}, {name: b, port: 82, targetPort: 8002},
    {name: c, port: 443, targetPort: 8443}, {name: https-ui, port: 85, targetPort: 8005}, {name: https-not, port: 86, targetPort: 8002}' '' 'type: NodePort'
service annotated '{port: 80, targetPort: 8005}' 'traefik.ingress.kubernetes.io/service.serversscheme: https'
check "the pod is ready" ctl wait --for=condition=Ready pod/echo --timeout="$(limit_s 30)s"

# ---- protocols and entry points -----------------------------------------------------------------------
ingress by-port by-port 443; ingress by-name by-name 85 '' echo traefik; ingress plain plain 86
ingress by-service by-service 80 '' annotated; ingress by-ingress by-ingress 85 'nginx.ingress.kubernetes.io/backend-protocol: HTTPS'
ingress pair-http pair 81 "$ROUTER.entrypoints: web, $ROUTER.middlewares: default-redirect@kubernetescrd"
ingress pair-https pair 81 "$ROUTER.entrypoints: websecure"
ingress two-https two 82 "$ROUTER.entrypoints: websecure"; ingress two-http two 81 "$ROUTER.entrypoints: web"
ingress guarded guarded 81 "$ROUTER.entrypoints: web, $ROUTER.middlewares: default-password@kubernetescrd"
ingress nginx nginx 81 '' echo nginx
ingress inside inside 81 "$ROUTER.entrypoints: web"
soon "an Ingress for web is served on port 80" '^8001 .* 200$' fetch http://inside/
check "and not on 443" is ' 404$' fetch https://inside/
check "TLS to a pod's port that ends in 443" is '^8443 ' fetch http://by-port/
check "to a port named https-…, for the class traefik" is '^8005 ' fetch http://by-name/
check "without that class, another port still gets HTTP" is '^8002 ' fetch http://plain/
check "TLS by an annotation of the Service" is '^8005 ' fetch http://by-service/
check "and of the Ingress" is '^8005 ' fetch http://by-ingress/
check "Traefik's pair for a redirect serves HTTPS" is '^8001 .* 200$' fetch https://pair/
check "and redirects HTTP" is ' 308$' fetch http://pair/
check "each entry point has its own backend" is '^8001 .*8002 ' fetch http://two/ https://two/
check "a middleware without a twin still refuses" is ' 403$' fetch http://guarded/
service locked '{port: 80, targetPort: 8001}' 'traefik.ingress.kubernetes.io/service.middlewares: password@file'
ingress locked locked 80 '' locked
soon "so does one of a Service" ' 403$' fetch http://locked/
ctl annotate service locked traefik.ingress.kubernetes.io/service.middlewares- > /dev/null
soon "until it is removed" '^8001 .* 200$' fetch http://locked/
soon "a class without a controller gives an event" 'NotServed no IngressClass is called nginx' events_of nginx

# ---- headers, the log and metrics -----------------------------------------------------------------------
big=$(printf '%07000d' 0) huge=$(printf '%040000d' 0)
check "21 kB of headers pass in a request" is ' 200$' fetch -H "a: $big" -H "b: $big" -H "c: $big" https://pair/
check "and in a response" is ' 200$' fetch -H "one: $big" http://inside/login
check "40 kB do not" is ' 400$' fetch -H "a: $huge" http://inside/
access_log() { cat "$WORK/m1/run/ingress/access.log"; }
soon "the log has the refused request" "client=$NET.1 status=400 " access_log
check "and no other" prints_no_line status=200 access_log
forged=(-H 'X-Forwarded-For: 192.0.2.9, 192.0.2.1' -H 'X-Forwarded-Proto: https' -H 'X-Troupe-Port-80: 1')
check "the headers of a stranger are replaced" is "for=$NET.1 real=$NET.1 http:80 200$" fetch "${forged[@]}" http://inside/
more=(-H 'X-Forwarded-Prefix: /a' -H 'X-Forwarded-Tls-Client-Cert: b' -H 'X-Forwarded-User: c' http://inside/more)
check "or deleted, if Traefik deletes them" is '^prefix= cert= user=c 200$' fetch "${more[@]}"
configure ingressHeaderSize=64Ki ingressLog=all "ingressTrustedProxies=10.9.9.9,$NET.0/28" ingressTimeout=2h
soon "a setting allows larger headers" ' 200$' fetch -H "a: $huge" http://inside/
soon "those of a trusted proxy stay" "for=192.0.2.9, 192.0.2.1, $NET.1 real=192.0.2.1 https:443 200$" fetch "${forged[@]}" http://inside/
check "all of them" is '^prefix=/a cert=b user=c 200$' fetch "${more[@]}"
check "so it is not redirected" is '^8001 .* 200$' fetch "${forged[@]}" http://pair/
check "without them it is" is ' 308$' fetch http://pair/
fetch 'http://inside/a/b?password=secret' > /dev/null
soon "the log has all requests, without their query" 'status=200 backend=default_echo_81 .* host=inside method=GET path=/a/b$' access_log
check "the timeout is set" grep 'timeout server 7200000' "$WORK/m1/run/ingress/haproxy.cfg"
check "requests are counted" until_true 30 is '^ingress_requests_total\{.*service="echo",port="81",code="2xx".* [1-9]' troupe m1 metrics --run-dir "$WORK/m1/run"

# ---- a policy that admits the ingress ---------------------------------------------------------------------
policy() { apply <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: only}, spec: {podSelector: {}, ingress: [{from: [
    {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {app.kubernetes.io/name: $1}}}]}]}}"; }
check "a node port leads to the pod" is ' 200$' fetch "http://$IP:30081/"
policy other
WAIT=1 soon "a policy for other pods closes the way through the master" ' 000$' fetch http://inside/
AT=${IP_OF[w1]} WAIT=1 soon "and that through the pod's own node" ' 000$' fetch http://inside/
check "whose other programs reach the pod" on w1 curl -sf --noproxy '*' -m "$(limit_s 5)" "http://$(ctl get endpoints echo -o jsonpath='{.subsets[0].addresses[0].ip}'):8001/"
apply <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: only}, spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: ${IP_OF[w1]}/32}}]}]}}"
AT=${IP_OF[w1]} WAIT=2 soon "a block with that node's address opens it" ' 200$' fetch http://inside/
policy other
AT=${IP_OF[w1]} WAIT=1 await 15 is ' 000$' fetch http://inside/
policy traefik
AT=${IP_OF[w1]} WAIT=2 soon "so does a policy for Traefik" ' 200$' fetch http://inside/
WAIT=2 soon "also through the master" ' 200$' fetch http://inside/
WAIT=1 check "but not that of the node port" is ' 000$' fetch "http://$IP:30081/"
check_agreement
configure podNetwork=vxlan
tunnelled() { on m1 ip route | grep 'dev troupe'; }
await 30 tunnelled
WAIT=2 soon "nor does a tunnel close it" ' 200$' fetch http://by-port/
ctl delete networkpolicy only > /dev/null

# ---- the address that moves -------------------------------------------------------------------------------
holder() { local h; for h in m1 w1; do on $h ip -o address | grep " $FLOATING/" > /dev/null && echo -n "$h"; done; }
configure "ingressAddress=$FLOATING"
AT=$FLOATING WAIT=2 soon "Ingresses are served at their own address" '^8001 .* 200$' fetch http://inside/
soon "their status has it" "^$FLOATING$" ctl get ingress inside -o jsonpath='{.status.loadBalancer.ingress[*].ip}'
WAIT=2 AT=$FLOATING check "node ports are closed there" is ' 000$' fetch http://inside:30081/
check "source ranges on its Service are refused" is 'source ranges cannot limit' \
    ctl patch -n kube-system service/troupe-ingress -p '{"spec": {"loadBalancerSourceRanges": ["192.0.2.0/24"]}}'
apply <<< "{apiVersion: v1, kind: Service, metadata: {name: rival}, spec: {externalIPs: [$IP], ports: [{port: 443}]}}"
soon "a Service that takes a port of the Ingresses gets an event" 'PortTaken .*rival .*443/TCP' ctl get events
ctl delete service rival > /dev/null
first=$(holder) second=$([ "$first" = m1 ] && echo w1 || echo m1)
ctl label node "$first" node.kubernetes.io/exclude-from-external-load-balancers= > /dev/null
soon "it moves to another node" "^$second$" holder
AT=$FLOATING WAIT=2 soon "which serves" '^8001 .* 200$' fetch https://pair/
check_agreement
ctl label node "$first" node.kubernetes.io/exclude-from-external-load-balancers- > /dev/null
configure ingress=off
await 15 is '^$' holder
await 15 is '^0$' on "$first" pgrep -cx haproxy
ip netns exec "$LAB-$first" python3 -m http.server 80 > /dev/null 2>&1 &
squatter=$!; JOBS+=($!)
await 15 is ':80 ' on "$first" ss -ltn
ctl label node "$second" node.kubernetes.io/exclude-from-external-load-balancers= > /dev/null
configure ingress=on
ctl label node "$second" node.kubernetes.io/exclude-from-external-load-balancers- > /dev/null
condition() { ctl get node "$first" -o jsonpath='{.status.conditions[?(@.type=="IngressNotServed")].message}'; }
check "a node whose port is taken gets a condition" until_true 30 is 'listens on port 80' condition
soon "and does not keep the address" "^$second$" holder
await 15 test -e "$WORK/$first/data/ingress-port-taken"
kill "$squatter"; rm "$WORK/$first/data/ingress-port-taken"
check "the condition ends with its cause" until_true 40 is '^$' condition
configure ingressAddress=none
soon "without the setting no node has it" '^$' holder
soon "and the status has the nodes again" "^$IP $W1$" ctl get ingress inside -o jsonpath='{.status.loadBalancer.ingress[*].ip}'

# ---- a reload that fails
outdated() { ctl get node w1 -o jsonpath='{.status.conditions[?(@.type=="IngressOutdated")].message}'; }
AT=$W1 soon "w1 serves" ' 200$' fetch http://inside/
on w1 sh -c 'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0"' "$WORK/w1/run/ingress"
ingress later later 1
check "a node that cannot reload HAProxy gets a condition" until_true 30 is 'serves earlier Ingresses.*Read-only' outdated
on w1 umount -l "$WORK/w1/run/ingress"
check "it ends with the next reload" until_true 40 is '^$' outdated
