#!/usr/bin/env bash
# The built-in ingress with real traffic: rules, TLS, protocols, wrong input, and requests during changes and kills.
# The rules include the cases of kubernetes-sigs/ingress-controller-conformance. Pods run on w1.
. "$(dirname "$0")/../lab.sh"
mkdir "$WORK/bin"
printf '#!/bin/sh\necho >> "%s/starts.$(hostname)"; exec %s "$@"\n' "$WORK" "$(command -v haproxy)" > "$WORK/bin/haproxy"
chmod +x "$WORK/bin/haproxy"
PATH=$WORK/bin:$PATH lab_cluster 1
W1=${IP_OF[w1]} PEER=$here/tests/e2e/network/ingress_peer.py

is() { local wanted=$1 got; shift; got=$("$@" 2>&1); grep -qE -- "$wanted" <<< "$got" || { echo "wanted /$wanted/ in: $got"; false; }; } # REGEX COMMAND…
soon() { local what=$1; shift; check "$what" until_true 15 "$@"; } # WHAT COMMAND…
fetch() { from_lan curl -s --noproxy '*' --max-time "$(limit_s 5)" --path-as-is --connect-to "::${AT:-$W1}:" -w ' %{http_code}' "$@"; }
events_of() { ctl get events --field-selector "involvedObject.name=$1" -o jsonpath='{range .items[*]}{.reason} {.message}{"\n"}{end}'; }
addresses_of() { echo "[$(ctl get ingress "$1" -o jsonpath='{.status.loadBalancer.ingress[*].ip}')]"; }
# shellcheck disable=SC2120
haproxies() { on "${1:-w1}" pgrep -x -r D,R,S haproxy; }
has_none() { finds_nothing haproxies "$1" && [ ! -e "$WORK/$1/run/ingress" ]; }
set_ingress() { cluster m1 config set "ingress=$1" > /dev/null; }
to() { echo "{service: {name: ${2:-echo}, port: {$([[ $1 = [0-9]* ]] && echo number || echo name): $1}}}"; } # PORT [SERVICE]
path() { echo "{pathType: $1, path: $2, backend: $(to "$3" "${4:-}")},"; }                               # TYPE PATH PORT [SERVICE]
rule() { echo "{host: '$1', http: {paths: [${2:-$(path Prefix / a)}]}},"; }                                 # HOST [PATHS]
ingress() { # NAME SPEC [ANNOTATIONS]
    ctl apply -f - > /dev/null <<< "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: $1, annotations: {${3:-}}}, spec: {$2}}" ||
        not_ok "Ingress $1 is accepted"
}
secret() { # NAME CERTIFICATE KEY
    ctl apply -f - > /dev/null <<< "{apiVersion: v1, kind: Secret, metadata: {name: $1}, type: kubernetes.io/tls,
        data: {tls.crt: $(base64 -w0 "$WORK/$2.crt"), tls.key: $(base64 -w0 "$WORK/$3.key")}}"
}
certificate() { # FILE NAMES [FLAGS…]
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -addext "subjectAltName=$2" "${@:3}" \
        -keyout "$WORK/$1.key" -out "$WORK/$1.crt" 2> /dev/null
}
client() { # KIND HOST: it runs until the file "stop" exists
    ip netns exec "$LAB-lan" python3 "$PEER" "$1" "$W1" "$2" "$WORK/stop" > "$WORK/$1.out" 2>&1 &
    JOBS+=($!)
    await 15 grep -q ready "$WORK/$1.out"
}
lost_nothing() { until_true 15 grep -q '^done' "$WORK/$1.out" && is '^done: [0-9]+ answers, 0 failures' cat "$WORK/$1.out"; }

certificate site DNS:secure.test,DNS:other.test; certificate renewed DNS:secure.test; certificate wild 'DNS:*.wild.test'
secret site site site; secret wild wild wild
ctl apply -f - > /dev/null << Y
apiVersion: v1
kind: ConfigMap
metadata: {name: echo}
data:
  default.conf: |
    access_log off;
    server {
      listen 8001; listen 8002; listen 8003; listen 8004 http2; listen 8005 ssl;
      ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key;
      # As in gRPC, the request's body is read, and the response has no Content-Length.
      location /a.B/ { proxy_pass http://127.0.0.1:8001/; ssi on; ssi_types *; add_header protocol \$server_protocol; add_trailer grpc-status 0; }
      location / { return 200 '\$server_port \$request_method \$http_host \$request_uri \$server_protocol for=\$http_x_forwarded_for,\$http_x_forwarded_proto,\$http_x_forwarded_port pod=\$hostname'; }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: echo}
spec:
  replicas: 2
  selector: {matchLabels: {app: echo}}
  template:
    metadata: {labels: {app: echo}}
    spec:
      containers:
      - name: main
        image: nginx
        readinessProbe: {tcpSocket: {port: 8001}, periodSeconds: 1}
        volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}, {name: tls, mountPath: /tls}]
      volumes: [{name: config, configMap: {name: echo}}, {name: tls, secret: {secretName: wild}}]
---
apiVersion: v1
kind: Service
metadata: {name: echo}
spec:
  selector: {app: echo}
  ports:
  - {name: a, port: 81, targetPort: 8001}
  - {name: b, port: 82, targetPort: 8002}
  - {name: c, port: 83, targetPort: 8003}
  - {name: grpc, port: 84, targetPort: 8004, appProtocol: kubernetes.io/h2c}
  - {name: https, port: 85, targetPort: 8005}
---
apiVersion: v1
kind: Service
metadata: {name: socket}
spec: {ports: [{port: 80}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: socket, labels: {kubernetes.io/service-name: socket}}
addressType: IPv4
ports: [{name: "", port: 8080}]
endpoints: [{addresses: [$NET.1]}]
---
apiVersion: v1
kind: Service
metadata: {name: sticky}
spec: {sessionAffinity: ClientIP, ports: [{port: 80}]}
Y
sticky() { # LAST-BYTES: the endpoints of the Service sticky. One server answers on all of them.
    ctl apply -f - > /dev/null <<< "{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, ports: [{name: '', port: 8080}],
        metadata: {name: sticky, labels: {kubernetes.io/service-name: sticky}}, endpoints: [$(printf "{addresses: [$NET.%s]}," "$@")]}"
}
for i in {101..108}; do from_lan ip addr add "$NET.$i/24" dev br0; done
sticky {105..108}
ip netns exec "$LAB-lan" python3 "$PEER" serve 0.0.0.0 8080 > "$WORK/serve.out" 2>&1 &
JOBS+=($!)

# ---- the class, and a port that is taken ------------------------------------------------------------
soon "the cluster has the class" is '^troupe.io/ingress$' ctl get ingressclass troupe -o jsonpath='{.spec.controller}'
ingress foreign "ingressClassName: other, rules: [$(rule foreign)]"
ip netns exec "$LAB-m1" python3 "$PEER" serve "$IP" 443 > "$WORK/squatter.out" 2>&1 &
squatter=$!; JOBS+=($!)
await 15 is "$IP:443 " on m1 ss -ltn
check "an Ingress of another class starts nothing" has_none w1
ingress main "tls: [{hosts: [secure.test], secretName: site}, {hosts: ['*.wild.test'], secretName: wild}], rules: [
    $(rule exact "$(path Exact /foo a; path Exact /slash/ b)")
    $(rule prefix "$(path Prefix /foo a; path Prefix /aaa/bbb 82; path Prefix /aaa c; path Prefix /end/ a; path ImplementationSpecific /own b)")
    $(rule mixed "$(path Prefix /foo a; path Exact /foo b)")
    $(rule '*.wild.test' "$(path Prefix / b)") $(rule one.wild.test) $(rule secure.test)
    $(rule grpc.wild.test "$(path Prefix / grpc)") $(rule socket "$(path Prefix / 80 socket)")
    $(rule inner "$(path Prefix / https)") $(rule sticky "$(path Prefix / 80 sticky)")]"
soon "a taken port gives an event" is 'PortTaken node m1: another program listens on port 443' events_of main
await 15 test -e "$WORK/m1/data/ingress-port-taken"
kill "$squatter"
soon "a program that pauses keeps its port" is 'PortTaken node m1: another program had port' events_of main
check "so nothing listens there" prints_no_line ':443 ' on m1 ss -ltn
# shellcheck disable=SC2046
check "the command that ends the wait runs" troupe m1 $(events_of main | accept_words) --data "$WORK/m1/data" --run-dir "$WORK/m1/run"
check "the pods are ready" ctl rollout status deployment/echo --timeout="$(limit_s 30)s"
soon "the worker serves an Ingress without a class" is '^8001 .* 200$' fetch http://exact/foo
AT=$IP soon "so does the master, once its port is free" is '^8001 .* 200$' fetch http://exact/foo
soon "the status has the nodes' addresses" is "^.$IP $W1.$" addresses_of main
check "another class gets no status" is '^..$' addresses_of foreign

# ---- rules ------------------------------------------------------------------------------------------
answers() { # lines of URL and the backend's port or the status
    local url wanted got code=0
    while read -r url wanted; do
        got=$(fetch "http://$url")
        [[ $got = "$wanted "*" 200" || $got = *" $wanted" ]] || { echo "$url: wanted $wanted, got $got"; code=1; }
    done
    return $code
}
check "paths and hosts select the backend" answers << 'T'
exact/foo?q=1 8001
exact/foo/ 404
exact/FOO 404
exact/bar 404
exact/slash/ 8002
exact/slash 404
prefix/foo 8001
prefix/foo/ 8001
prefix/FOO 404
prefix/aaa/bbb 8002
prefix/aaa/bbb/ccc 8002
prefix/aaa/ccc 8003
prefix/aaa/bbbccc 8003
prefix/aaaccc 404
prefix/end 8001
prefix/end/ 8001
prefix/own/x 8002
mixed/foo 8002
mixed/foo/ 8001
MIXED.:80/foo 8002
any.wild.test/ 8002
one.wild.test/ 8001
two.labels.wild.test/ 404
wild.test/ 404
secure.test/ 8001
sub.secure.test/ 404
foreign/ 404
T
check "a request cannot leave its path" answers << 'T'
prefix/foo/../aaa 400
prefix/foo/%2e%2E/aaa 400
prefix/foo/..%2Faaa 400
prefix/foo/%00 400
prefix//aaa//%62bb 8002
prefix/./aaa/././bbb/. 8002
prefix/aaa/%2e/bbb 400
prefix/foo/./../aaa 400
exact/foo/%3F 404
T
check "or name a path in its host" is ' 400$' fetch -H 'Host: prefix|2F666F6F2F' http://prefix/secret
check "the backend gets the request and the client's address" is "^8001 PUT exact /foo HTTP/1.1 for=$NET.1,http,80 " \
    fetch -X PUT -H 'X-Forwarded-For: 192.0.2.1' -H 'X-Forwarded-Proto: https' http://exact/foo
count_pods() { fetch 'http://exact/foo?[1-8]' | grep -o 'pod=[^ ]*' | sort -u | wc -l; }
soon "all pods get requests" is '^2$' count_pods
check "a response without a Server header gets one" is '^server: troupe' fetch -i http://socket/
check "and another keeps its own" is '^server: nginx' fetch -i http://exact/foo
chosen() { local i; for i in {101..108}; do fetch --interface "$NET.$i" http://sticky/; done; } # the endpoints of eight clients
sticky {101..108}
soon "added endpoints get clients" is "$NET.10[1-4] 200" chosen
endpoints=$(chosen)

# ---- TLS and protocols ------------------------------------------------------------------------------
soon "TLS with the Secret's certificate" is "for=$NET.1,https,443 .* 200$" fetch --cacert "$WORK/site.crt" https://secure.test/
soon "SNI selects a wildcard; HTTP/2" is '^HTTP/2 200' fetch -i --cacert "$WORK/wild.crt" https://any.wild.test/
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=rsa -addext subjectAltName=DNS:rsa.wild.test -keyout "$WORK/rsa.key" -out "$WORK/rsa.crt" 2> /dev/null
secret rsa rsa rsa; ingress rsa "tls: [{hosts: [rsa.wild.test], secretName: rsa}], rules: [$(rule rsa.wild.test)]"
soon "an exact host keeps its RSA key beside the wildcard's ECDSA key" is ' 200$' fetch --cacert "$WORK/rsa.crt" https://rsa.wild.test/
check_agreement
check "a name that no Ingress lists gets the default certificate" is 'subject: CN ?= ?Troupe' fetch -kv https://other.test/
grpc=$(fetch -k -D - -d x -H 'content-type: application/grpc' -H 'te: trailers' https://grpc.wild.test/a.B/C)
check_text "gRPC: HTTP/2 to the pod" '^protocol: HTTP/2.0' "$grpc"
check_text "and trailers back" 'grpc-status: 0' "$grpc"
check "TLS to the pods" is '^8005 .* 200$' fetch http://inner/
check "HAProxy is not root" is '^haproxy$' on w1 ps -o user= -p "$(haproxies | tail -n 1)"
check_empty "only root reads its files" find "$WORK/w1/run/ingress" -type f ! -perm 600
note "HAProxy has $(on w1 awk '/^Pss:/ { print $2 }' "/proc/$(haproxies | tail -n 1)/smaps_rollup") KiB (PSS)"
# No reload may run above: curl drops trailers after a GOAWAY, and a new HAProxy begins as root.
ctl delete ingress rsa > /dev/null

# ---- shares of the connections ----------------------------------------------------------------------
from_lan ip address add "$NET.2/24" dev br0 # the kernel is slow to find 18,000 ports for one address
ctl create namespace loud > /dev/null
ctl -n loud apply -f - > /dev/null << Y
{apiVersion: v1, kind: List, items: [
  {apiVersion: v1, kind: Service, metadata: {name: mute}, spec: {ports: [{port: 80}]}},
  {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: mute, labels: {kubernetes.io/service-name: mute}},
   addressType: IPv4, ports: [{name: "", port: 8099}], endpoints: [{addresses: [$NET.1]}, {addresses: [$NET.2]}]},
  {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: mute}, spec: {rules: [$(rule mute.test "$(path Prefix / 80 mute)")]}}]}
Y
ingress quiet "rules: [$(rule quiet.test)]"
await 15 is '^8001 GET quiet.test' fetch http://quiet.test/
has_spare_fds() { # of the HAProxy that is under load
    local pid most
    most=$(for pid in $(haproxies); do on w1 ls "/proc/$pid/fd" | wc -l; done | sort -n | tail -1)
    echo "$most"; [ "$most" -gt 8000 ] && [ "$most" -lt 19000 ]
}
is_served_beside() { # WHAT KIND
    [ -z "${INGRESS_QUICK:-}" ] || return 0
    [ "$(ulimit -Hn)" -ge 20000 ] || { skip "$1" "needs 20,000 file descriptors"; return; }
    client "$2" mute.test
    check "$1" is '^8001 GET quiet.test' on m1 curl -s --noproxy '*' --max-time 20 -H 'Host: quiet.test' "http://$W1/"
    check "and HAProxy has spare file descriptors" has_spare_fds
    touch "$WORK/stop"; wait "${JOBS[-1]}"; rm "$WORK/stop"
}
is_served_beside "one client address does not take all connections" crowd
await 15 is '^8001 GET quiet.test' fetch http://quiet.test/
is_served_beside "a namespace whose backend hangs does not take all file descriptors" hang
ctl delete ingress quiet > /dev/null; ctl delete namespace loud > /dev/null

# ---- changes and wrong input, under load ------------------------------------------------------------
client load secure.test; client idle secure.test; client socket socket
certificate odd DNS:odd.test -pkeyopt ec_paramgen_curve:P-192
secret mismatch site wild; secret odd odd odd
[ -n "${LAB_FILE:-}" ] || starts=$(wc -l < "$WORK/starts.w1")
for i in {1..20}; do
    printf -- '---\n{apiVersion: v1, kind: Secret, metadata: {name: %s}, type: kubernetes.io/tls, data: {tls.crt: %s, tls.key: %s}}\n' \
        "odd$i" "$(base64 -w0 "$WORK/odd.crt")" "$(base64 -w0 "$WORK/odd.key")"
done | ctl create -f - > /dev/null
ingress odd "rules: [$(rule odd)], tls: [$(for i in {1..20}; do echo -n "{hosts: [odd$i], secretName: odd$i},"; done)]"
soon "certificates that HAProxy refuses give an event" is 'InvalidCertificate node w1: HAProxy refuses' events_of odd
ingress after-odd "rules: [$(rule after-odd)]"
soon "and the next Ingress is served" is '^8001 ' fetch http://after-odd/
# The single file has its own HAProxy, and does not run the script that counts.
[ -n "${LAB_FILE:-}" ] || check "without a start of HAProxy for each of them" test "$starts" -gt 0 -a "$(wc -l < "$WORK/starts.w1")" -le $((starts + 8))
ctl delete ingress odd after-odd > /dev/null
ingress redirect "rules: [$(rule redirect)]" "troupe.io/ssl-redirect: 'true'"
ingress wrong "tls: [{hosts: [a.test], secretName: mismatch}, {hosts: [b.test], secretName: absent}, {hosts: [odd.test], secretName: odd}], rules: [
    $(rule secure.test "$(path Prefix / c)")
    $(rule wrong "$(path Prefix /gone 80 absent; path Prefix '"/a b\n  bind :81 #${X}%[src]\\"' b)")]"
ingress beside "rules: [$(rule secure.test "$(path Prefix /admin/help b; path Prefix /team/a b)") $(rule one.guarded.test) $(rule '' "$(path Prefix /inner c)")]"
ingress guarded "rules: [$(rule secure.test "$(path Prefix /admin a; path ImplementationSpecific "'/team(/|$)(.*)'" a)")
    $(rule '*.guarded.test' "$(path ImplementationSpecific "'/in+'" a)")]" 'nginx.ingress.kubernetes.io/auth-type: basic'
soon "a path with any characters is only a path" is '^8002 ' fetch 'http://wrong/a%20b%0A%20%20bind%20:81%20%23$%7BX%7D%25%5Bsrc%5D%5C'
soon "an Ingress that asks for authentication refuses requests" is ' 403$' fetch http://secure.test/%61dmin
check "and all that its paths might match" answers << 'T'
secure.test/team 403
secure.test/team/users 403
secure.test//TE%41M/users 403
secure.test/team/a 403
secure.test/Admin.php 403
secure.test/ADMIN/help 403
secure.test/admin/help 8002
secure.test/tea 8001
any.guarded.test/inner 403
one.guarded.test/inner 8001
unknown.test/inner 8003
T
check "a missing Service gives 503" is ' 503$' fetch http://wrong/gone
check "the older Ingress keeps its path" is '^8001 ' fetch http://secure.test/
check "HTTP is redirected" is '^location: https://redirect/a\?b' fetch -i 'http://redirect/a?b'
check "and HTTPS is not" is '^8001 ' fetch -k https://redirect/
check "with session affinity, clients keep their endpoints over reloads" is "^$endpoints$" chosen
for event in 'Conflict the prefix / of secure.test is taken by Ingress default/main' 'InvalidBackend Service default/absent' \
    'InvalidCertificate Secret default/mismatch: tls.key is not' 'InvalidCertificate Secret default/absent' 'InvalidCertificate node w1'; do
    soon "event: $event" is "$event" events_of wrong
done
ctl delete ingress beside > /dev/null
soon "event: UnsupportedProtection" is 'UnsupportedProtection .*auth-type' events_of guarded
check "the actor is killed" ctl chaos kill ingress/w1
secret site renewed renewed
soon "a renewed certificate is used" is ' 200$' fetch --cacert "$WORK/renewed.crt" https://secure.test/
ingress fallback "defaultBackend: $(to c)"
soon "a default backend gets all other requests" is '^8003 DELETE some-host /resource ' fetch -X DELETE http://some-host/resource
newest() { on w1 pgrep -n -x haproxy; }
before=$(newest)
ctl rollout restart deployment/echo > /dev/null
check "all pods are replaced" ctl rollout status deployment/echo --timeout="$(limit_s 30)s"
count_all_pods() { ctl get pods --no-headers | wc -l; }
await 30 is '^2$' count_all_pods
check "without a reload" is "^$before$" newest
check "gRPC reaches the new pods" is '^protocol: HTTP/2.0' fetch -k -D - -d x https://grpc.wild.test/a.B/C
check "and so does TLS" is '^8005 .* 200$' fetch http://inner/
on w1 kill -9 "$(pid_of w1 w1)"
ingress late "rules: [$(rule late "$(path Prefix / b)")]"
soon "after a kill of Troupe's process, changes arrive again" is '^8002 ' fetch http://late/
touch "$WORK/stop"
check "no request was lost" lost_nothing load
note "$(tail -n 1 "$WORK/load.out")"
check "a connection that was idle all the time reaches the new pods" lost_nothing idle
check "the WebSocket stayed open" lost_nothing socket
has_one_haproxy() { # if not, it prints what the processes hold
    [ "$(haproxies | wc -l)" != 1 ] || return 0
    on w1 ss -Htxanop | grep haproxy | grep -v LISTEN | head -n 8
    on w1 ps -o pid,etime,stat,args -C haproxy
    return 1
}
soon "the old processes exit" has_one_haproxy
on w1 kill -9 "$(newest)"
soon "a killed HAProxy is restarted" is ' 200$' fetch --cacert "$WORK/renewed.crt" https://secure.test/
if [ -z "${INGRESS_QUICK:-}" ]; then
    on w1 kill -STOP "$(newest)"
    check "so is one that hangs" until_true 120 is ' 200$' fetch --cacert "$WORK/renewed.crt" https://secure.test/
fi

# ---- the ends ---------------------------------------------------------------------------------------
ctl apply -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/other},
    metadata: {name: other, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}}'
soon "with another default class, Ingresses without a class are left to it" has_none w1
soon "their status is removed" is '^..$' addresses_of main
soon "and an event says why" is 'NotServed' events_of main
ctl delete ingress foreign wrong guarded fallback > /dev/null
ingress named "ingressClassName: troupe, rules: [$(rule named)]"
soon "the class troupe is still served" is '^8001 ' fetch http://named/
ctl expose deployment echo --name=rival --type=LoadBalancer --port=80 --target-port=8002 > /dev/null
soon "a load balancer does not get port 80 from Ingresses" is 'PortInUse port 80/TCP is used by the Ingresses' events_of rival
set_ingress off
soon "turned off, HAProxy and its files are gone" has_none w1
soon "and so is the class" is NotFound ctl get ingressclass troupe
soon "the load balancer gets the port" is '^8002 ' fetch http://named/
set_ingress on
soon "turned on, Ingresses get an event" is 'PortTaken .* service default/rival' events_of named
soon "and no address" is '^..$' addresses_of named
check "HAProxy does not start" has_none w1
ctl delete service rival > /dev/null
soon "without that service, they are served again" is '^8001 ' fetch http://named/
soon "and have addresses" is "^.$IP $W1.$" addresses_of named
check "Troupe stops on the worker" troupe w1 down --run-dir "$WORK/w1/run"
check "requests are still served" is '^8001 ' fetch http://named/
check "reset" cluster w1 reset --yes
soon "reset ends HAProxy and deletes its files" has_none w1
ctl delete ingress named > /dev/null
soon "HAProxy ends with the last Ingress" has_none m1
