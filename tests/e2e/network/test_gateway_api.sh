#!/usr/bin/env bash
# Gateways on the nodes' ports beside an Ingress, then with addresses of their own. The pod runs on w1.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/gateway_api.sh
. "$(dirname "$0")/gateway_api.sh"
lab_cluster 1
AT=${IP_OF[w1]}

is() { local wanted=$1 got; shift; got=$("$@" 2>&1); grep -qE -- "$wanted" <<< "$got" || { echo "wanted /$wanted/ in: $got"; false; }; } # REGEX COMMAND…
soon() { check "$1" until_true 15 is "${@:2}"; } # WHAT REGEX COMMAND…
fetch() { from_lan curl -sk --noproxy '*' --max-time "${WAIT:-$(limit_s 5)}" --connect-to "::$AT:" -w ' %{http_code}' "$@"; }
subject() { fetch -v "$@" 2>&1 | grep 'subject:'; }
configure() { cluster m1 config set "$@" > /dev/null; }
apply() { ctl apply -f - > /dev/null; }
put() { gateway_api_object "$@" | apply; }
to() { echo "backendRefs: [{name: echo, port: $1}]"; }
route() { put HTTPRoute "$1" "parentRefs: [{name: ${3:-web}}], hostnames: [$1], rules: [$2]"; } # NAME RULES [GATEWAY]
conditions() { ctl get "$1" -o jsonpath="{range .status${2:-}.conditions[*]}{.type}={.status} {.reason} {.message}{'\n'}{end}"; } # OBJECT [PATH]
apply_login() { apply <<< '{apiVersion: gateway.envoyproxy.io/v1, kind: SecurityPolicy, metadata: {name: login},
    spec: {targetSelectors: [{kind: HTTPRoute, matchLabels: {login: "yes"}}], basicAuth: {users: {name: people}}}}'; }
haproxy_pid() { on w1 pgrep -nx haproxy; }
peer() { # KIND ADDRESS HOST; it ends when the file HOST.stop exists
    from_lan python3 "$here/tests/e2e/network/ingress_peer.py" "$1" "$2" "$3" "$WORK/$3.stop" > "$WORK/$3.$1.log" 2>&1 &
    JOBS+=($!)
    await 15 grep ready "$WORK/$3.$1.log"
}
certificate() { # NAME
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -addext "subjectAltName=DNS:$1" \
        -keyout "$WORK/$1.key" -out "$WORK/$1.crt" 2> /dev/null
    ctl create secret tls "$1" --cert="$WORK/$1.crt" --key="$WORK/$1.key" > /dev/null
}
for name in pod listener second ingress next newer; do certificate $name; done
apply << 'Y'
apiVersion: v1
kind: ConfigMap
metadata: {name: echo}
data:
  default.conf: |
    access_log off;
    large_client_header_buffers 4 64k;
    server {
      listen 8001; listen 8002; listen 8443 ssl http2;
      ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key;
      return 200 '$server_port $request_uri a=$http_x_a for=$http_x_forwarded_for $http_x_forwarded_proto:$http_x_forwarded_port$http_x_troupe_place$http_upgrade';
    }
    server { listen 8001; server_name hop; return 200 '[$http_connection]';
    }
---
apiVersion: v1
kind: Pod
metadata: {name: echo, labels: {app: echo}}
spec:
  containers: [{name: main, image: nginx, volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}, {name: tls, mountPath: /tls}]}]
  volumes: [{name: config, configMap: {name: echo}}, {name: tls, secret: {secretName: pod}}]
---
{apiVersion: v1, kind: Service, metadata: {name: echo}, spec: {selector: {app: echo},
 ports: [{name: a, port: 8001}, {name: b, port: 8002}, {name: c, port: 8443}]}}
Y
check "the pod is ready" ctl wait --for=condition=Ready pod/echo --timeout="$(limit_s 30)s"

# ---- on the nodes' ports --------------------------------------------------------------------------------
gateway_api_definitions | apply
soon "the definitions bring the class" '^Accepted=True' conditions gatewayclass/troupe
put GatewayClass other 'controllerName: example.com/other'
put Gateway foreign 'gatewayClassName: other, listeners: [{name: http, port: 80, protocol: HTTP}]'
check "but no HAProxy" is '^0$' on w1 pgrep -cx haproxy
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: early}, spec: {
    rules: [{host: early, http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: echo, port: {number: 8001}}}}]}}]}}'
await 15 is '^8001 ' fetch http://early/
peer idle "$AT" early
put Gateway web 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}, {name: more, port: 8080, protocol: HTTP},
    {name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: listener}, {name: second}]}},
    {name: tls, port: 443, protocol: TLS, hostname: pod, tls: {mode: Passthrough}}, {name: tcp, port: 9000, protocol: TCP}]'
route shop "{$(to 8001)}"
put TLSRoute pod "parentRefs: [{name: web}], hostnames: [pod], rules: [{$(to 8443)}]"
put TCPRoute tcp "parentRefs: [{name: web}], rules: [{$(to 8002)}]"
soon "a route is served without any setting" "^8001 / a= for=$NET.1 http:80 200$" fetch http://shop/
touch "$WORK/early.stop"
soon "an open connection of an Ingress outlasts the first Gateway" '^done: 2 answers, 0 failures' cat "$WORK/early.idle.log"
ctl delete ingress early > /dev/null
soon "with HTTPS" "for=$NET.1 https:443 200$" fetch https://shop/
check "and on another port" is 'http:8080 200$' fetch http://shop:8080/
soon "TLS is passed through" CN=pod subject https://pod/
soon "so is TCP" '^8002 .* for= ' fetch http://any:9000/
soon "the Gateway has the nodes' addresses" "$AT" ctl get gateway web -o jsonpath='{.status.addresses[*].value}'
check_empty "a Gateway of another class has no status" ctl get gateway foreign -o jsonpath='{.status}'
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: old}, spec: {tls: [{secretName: ingress}],
    rules: [{host: old, http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: echo, port: {number: 8002}}}}]}}]}}'
soon "an Ingress shares the ports" "^8002 .* for=$NET.1 https:443 200$" fetch https://old/
soon "and keeps its certificate" CN=ingress subject https://old/
check "the listener keeps its own" is CN=listener subject https://shop/
check "and chooses among its certificates by name" is CN=second subject https://second/
check "the Ingress is not on the other ports" is ' 404$' fetch http://old:8080/
upgrade() { fetch -H 'Connection: Upgrade' -H "Upgrade: $1" "http://$2/"; } # PROTOCOLS HOST
check "an upgrade reaches the pod" is ':80other 200$' upgrade other shop
for host in shop old; do check "but none to HTTP/2, which would pass all rules ($host)" is ':80 200$' upgrade 'other, H2C' $host; done
check "a client cannot choose its port" is ' 404$' fetch -H 'X-Troupe-Place: *:80|' http://old:8080/
check "loopback has the ports of the web only" is '^000$' on w1 curl -s --noproxy '*' --max-time "$(limit_s 5)" -w '%{http_code}' http://127.0.0.1:9000/
put Gateway thief 'gatewayClassName: troupe, listeners: [{name: tls, port: 443, protocol: TLS, hostname: bare, tls: {mode: Passthrough}}]'
put TLSRoute thief "parentRefs: [{name: thief}], hostnames: [bare], rules: [{$(to 8443)}]"
await 15 is CN=pod subject https://bare/
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: bare}, spec: {
    rules: [{host: bare, http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: echo, port: {number: 8002}}}}]}}]}}'
await 15 is '^8002 ' fetch http://bare/
check "an Ingress that does not ask for TLS leaves the name to a listener of its namespace" is CN=pod subject https://bare/
ctl patch ingress bare --type=merge -p '{"spec":{"tls":[{"hosts":["bare"]}]}}' > /dev/null
soon "one that asks has its host, also without a certificate" "^8002 .* https:443 200$" fetch https://bare/
soon "and the Gateway gets an event" 'HostTaken .*thief .*Ingress default/bare has TLS for bare' ctl get events
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: default}, spec: {tls: [{secretName: ingress}],
    rules: [{http: {paths: [{pathType: Exact, path: /default, backend: {service: {name: echo, port: {number: 8002}}}}]}}]}}'
ctl patch ingress bare --type=merge -p '{"spec":{"tls":null}}' > /dev/null
ctl patch ingress bare --type=json -p '[{"op":"replace","path":"/spec/rules/0/host","value":"shop"}]' > /dev/null
await 15 is '^8002 ' fetch http://shop/
await 15 is '^8002 ' fetch http://any/default
check "the default certificate does not replace that of a listener" is CN=listener subject https://shop/
ctl delete ingress/bare ingress/default gateway/thief tlsroute/thief > /dev/null
await 15 is CN=listener subject https://any.wild/
route exact.wild "{$(to 8001)}"
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: wild}, spec: {tls: [{secretName: ingress}],
    rules: [{host: "*.wild", http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: echo, port: {number: 8002}}}}]}}]}}'
soon "the wildcard of an Ingress goes before a listener without a hostname" CN=ingress subject https://any.wild/
check "and gets the requests" is '^8002 ' fetch http://any.wild/
check "but an exact host of a route goes first" is '^8001 ' fetch http://exact.wild/
check "also with HTTPS" is '^8001 ' fetch https://exact.wild/
check "and with the listener's certificate" is CN=listener subject https://exact.wild/
ctl patch gateway web --type=merge -p '{"spec":{"tls":{"frontend":{}}}}' > /dev/null
for scheme in http https; do soon "the wildcard does not get it while the Gateway is refused ($scheme)" ' 404$' fetch $scheme://exact.wild/; done
check "but keeps its other hosts" is '^8002 ' fetch http://any.wild/
ctl patch gateway web --type=merge -p '{"spec":{"tls":null}}' > /dev/null
await 15 is '^8001 ' fetch https://exact.wild/
ctl delete ingress/wild httproute/exact.wild > /dev/null
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: rest}, spec: {defaultBackend: {service: {name: echo, port: {number: 8002}}},
    rules: [{host: lent, http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: echo, port: {number: 8002}}}}]}}]}}'
await 15 is '^8002 ' fetch http://any/
soon "a listener lends its certificate to a host of an Ingress" CN=listener subject https://lent/
check "which gets the requests" is '^8002 ' fetch https://lent/
check "a listener's connection is not for the host of another listener" is ' 421$' fetch -H 'Host: pod' https://shop/
check "nor for a default backend" is ' 421$' fetch -H 'Host: any' https://shop/
check "which gets the names that no route has" is '^8002 ' fetch https://any/
route all "{$(to 8001)}"
ctl patch httproute all --type=merge -p '{"spec":{"hostnames":null}}' > /dev/null
soon "until a route has no hostname" '^8001 ' fetch https://any/
soon "and then the Ingress gets an event" 'HostTaken .*rest .*a route of Gateway default/web has no hostname' ctl get events
ctl delete httproute all > /dev/null
check "nor is a connection of the Ingresses for a host that is passed through" is ' 421$' fetch -H 'Host: pod' https://old/
ctl delete ingress rest > /dev/null
soon "a client without a server name reaches an Ingress behind a listener" '^8002 ' fetch -H 'Host: old' "https://$AT/"
if [ "$(ulimit -Hn)" -ge 20000 ]; then
    ip -n "$LAB-lan" address add "$NET.2/24" dev br0
    for ports in '443:4400 80:6000' '80:6000 443:4400' '9000:4400 8080:6000'; do
        # shellcheck disable=SC2086
        check "one address with idle connections ($ports) leaves room for others" is '^8002 ' from_lan python3 \
            "$here/tests/e2e/network/idle_connections.py" "$NET.2" "$AT" $ports -- curl -sk --noproxy '*' --max-time "$(limit_s 5)" --connect-to "::$AT:" https://old/
    done
else
    skip "one address with idle connections leaves room for others" "needs 20,000 file descriptors"
fi
put Gateway second 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}]'
soon "a second Gateway for the same port says what it needs" 'HostnameConflict .*loadBalancer=RANGE' conditions gateway/second '.listeners[0]'
check_agreement

apply <<< '{apiVersion: v1, kind: Service, metadata: {name: posing, labels: {service.kubernetes.io/service-proxy-name: troupe-gateway}},
    spec: {type: LoadBalancer, loadBalancerClass: troupe.io/load-balancer, selector: {app: echo}, ports: [{port: 80, targetPort: 8001}]}}'
ctl label service posing service.kubernetes.io/service-proxy-name- > /dev/null
soon "a Service that has posed as a Gateway's gets no port" PortInUse conditions service/posing
ctl patch service web-troupe -p '{"metadata":{"labels":null},"spec":{"selector":{"app":"none"}}}' > /dev/null
check "nor does a changed one of a Gateway take the Ingresses' port" is '^8002 ' fetch http://old/
ctl patch service posing --type=merge -p '{"spec":{"ports":[{"port":8090,"targetPort":8002}]}}' > /dev/null
await 15 is 'serves 8090/TCP' conditions service/posing
put Gateway partly 'gatewayClassName: troupe, listeners: [{name: a, port: 8090, protocol: HTTP}, {name: b, port: 8091, protocol: TLS, tls: {certificateRefs: [{name: listener}]}}]'
soon "a listener names the Service that has its port" '^Programmed=False Pending .*8090/TCP is used by service default/posing' conditions gateway/partly '.listeners[0]'
soon "and the other listener is served" '^Programmed=True' conditions gateway/partly '.listeners[1]'
ctl delete service posing > /dev/null
soon "the port is served when it is free" ' 404$' fetch http://any:8090/

ctl create namespace poor > /dev/null
ctl -n poor create quota none --hard=services.loadbalancers=0 > /dev/null
await 15 is loadbalancers ctl -n poor get quota none -o jsonpath='{.status.used}'
ctl -n poor create service clusterip all-troupe --tcp=80 > /dev/null
put Gateway 'all, namespace: poor' 'gatewayClassName: troupe, listeners: [{name: a, port: 8080, protocol: HTTP}, {name: b, port: 8092, protocol: HTTP}]'
await 15 is 'belongs to something else' ctl -n poor get gateway all -o jsonpath='{.status.conditions}'
ctl -n poor delete service all-troupe > /dev/null
soon "a Gateway names the quota that forbids its Service" 'all-troupe: .*exceeded quota' ctl -n poor get gateway all -o jsonpath='{.status.conditions}'
sleep 1 # ages are in seconds
put Gateway named 'gatewayClassName: troupe, listeners: [{name: a, port: 8092, protocol: HTTP, hostname: named}]'
route named "{$(to 8001)}" named
soon "and keeps no other Gateway from a host" '^8001 ' fetch http://named:8092/
put HTTPRoute unnamed "parentRefs: [{name: named}], rules: [{matches: [{path: {value: /a}}], $(to 8002)}]"
put HTTPRoute named "parentRefs: [{name: named}], hostnames: [named], rules: [{matches: [{path: {type: Exact, value: /}}], $(to 8001)}]"
await 15 is '^8002 ' fetch http://named:8092/a
route named "{$(to 8001)}" named
soon "a route that names the listener's hostname goes before one without" '^8001 ' fetch http://named:8092/a
ctl delete httproute unnamed > /dev/null
put Gateway 'refused, namespace: poor' 'gatewayClassName: troupe, tls: {frontend: {}}, listeners: [{name: a, port: 8093, protocol: HTTP}]'
soon "the quota applies to a refused Gateway, too" 'refused-troupe cannot be written' ctl -n poor get events
ctl -n poor delete gateway all refused > /dev/null
put Gateway wide 'gatewayClassName: troupe, listeners: [{name: a, port: 8092, protocol: HTTP}]'
put HTTPRoute wide "parentRefs: [{name: wide}], rules: [{$(to 8002)}]"
await 15 is '^8002 ' fetch http://any:8092/
put HTTPRoute hidden "parentRefs: [{name: wide}], hostnames: [named], rules: [{$(to 8002)}]"
soon "a route names the Gateway that has its host" '^Accepted=False HostnameConflict .*default/named' conditions httproute/hidden '.parents[0]'
ctl patch service named-troupe -p '{"spec":{"loadBalancerSourceRanges":["10.9.0.0/16"]}}' > /dev/null
soon "a wider listener does not get the host of a closed one" ' 404$' fetch http://named:8092/
ctl patch service named-troupe -p '{"spec":{"loadBalancerSourceRanges":null}}' > /dev/null
await 15 is '^8001 ' fetch http://named:8092/
ctl patch gateway named --type=merge -p '{"spec":{"tls":{"frontend":{}}}}' > /dev/null
soon "nor that of a Gateway that is refused later" ' 404$' fetch http://named:8092/
ctl create namespace other > /dev/null
put Gateway 'newer, namespace: other' 'gatewayClassName: troupe, listeners: [{name: a, port: 8094, protocol: HTTP, hostname: newer}]'
put HTTPRoute 'newer, namespace: other' 'parentRefs: [{name: newer}], rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]}]'
await 15 is ' 302$' fetch http://newer:8094/
put Gateway wide 'gatewayClassName: troupe, listeners: [{name: a, port: 8094, protocol: HTTP}]'
await 15 is '^8002 ' fetch http://any:8094/
check "an edit of an older Gateway takes no host from a running one" is ' 302$' fetch http://newer:8094/
put Gateway wide 'gatewayClassName: troupe, listeners: [{name: a, port: 8094, protocol: HTTP, hostname: newer}]'
await 15 is HostnameConflict conditions gateway/wide '.listeners[0]'
ctl -n kube-system delete configmap troupe-gateway-api > /dev/null
await 15 ctl -n kube-system get configmap troupe-gateway-api
await 15 is ' 404$' fetch http://any:8094/
check "nor after the list of claims was deleted" is ' 302$' fetch http://newer:8094/
check "by the status, too" is HostnameConflict conditions gateway/wide '.listeners[0]'
ctl -n other delete gateway/newer httproute/newer > /dev/null
ctl delete gateway/named gateway/wide httproute/named httproute/wide httproute/hidden > /dev/null
await 15 is '^0$' on w1 sh -c 'ss -ltn | grep -c ":809[24] "'

# ---- changes ----------------------------------------------------------------------------------------------
before=$(haproxy_pid)
text='%[src] ${HOME} #;|!,&\"'\''%41'
quoted=\'${text//\'/\'\'}\'
route text "{matches: [{path: {value: '/a;b#c'}, headers: [{name: 'x-#|', value: $quoted}], queryParams: [{name: 'q|', value: 'a,b c'}]}], $(to 8001),
    filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: x-a, value: $quoted}]}},
              {type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: '/%[src] x'}}}]}"
odd=(-H "x-#|: $text" 'http://text//a;b%23c/d%2Fe?q|=a%2Cb+c')
until_true 15 is ' 200$' fetch "${odd[@]}" > /dev/null
check_same "users' text stays text" "8001 /%25%5Bsrc%5D%20x/d%2Fe?q|=a%2Cb+c a=$text for=$NET.1 http:80 200" "$(fetch "${odd[@]}")"
long=$(printf '%04000d' 0)
route long "{$(to 8001), filters: [{type: ResponseHeaderModifier, responseHeaderModifier: {add: [{name: a, value: '$long'}, {name: b, value: '1$long'}]}}]}"
soon "a long rule arrives whole" "^b: 1$long.$" fetch -i http://long/
# This padding, like a body, fills the part of HAProxy's buffer that is not kept for filters.
padded() { fetch -H "x-pad: $(printf '%031000d' 0)" -o /dev/null "$@"; }
filtered() { echo "{matches: [{path: {value: /$1}}], $(to 8001), filters: [{type: ${2^}, $3: {$4}}]},"; } # PATH TYPE KEY FILTER
route full "$(filtered set RequestHeaderModifier requestHeaderModifier "set: [{name: b, value: '$long'}]"
    filtered add RequestHeaderModifier requestHeaderModifier "add: [{name: x-pad, value: '$long'}]"
    filtered path URLRewrite urlRewrite "path: {type: ReplaceFullPath, replaceFullPath: /$long}"
    filtered host URLRewrite urlRewrite 'hostname: other'
    filtered empty RequestHeaderModifier requestHeaderModifier "set: [{name: X-A, value: ''}], remove: [Accept]"
    filtered response ResponseHeaderModifier responseHeaderModifier "add: [{name: a, value: '$(printf '%036000d' 0)'}]")"
soon "a rule that would add too much fails" ' 500$' fetch http://full/response
soon "and says so" '^PartiallyInvalid=True .*10 KiB' conditions httproute/full '.parents[0]'
for path in set add path host empty; do check "the filter for /$path works" is ' 200$' fetch "https://full/$path?q"; done
for path in set add path; do check "a full request has room for /$path" is ' 200$' padded http://full/$path; done
route guarded "{matches: [{path: {value: /admin}}], $(to 8001), filters: [{type: ExtensionRef, extensionRef: {name: password}}]}, {$(to 8001)}"
soon "a rule with an unknown filter fails" ' 500$' fetch http://guarded/admin/x
check "the other rule serves" is ' 200$' fetch http://guarded/
for path in 'admin;x' Admin admin.php ';x/admin' 'x/..;/admin'; do check "its fence has /$path" is ' 500$' fetch "http://guarded/$path"; done
put HTTPRoute help "parentRefs: [{name: web}], hostnames: [guarded], rules: [{matches: [{path: {value: /admin/help}}], $(to 8001)}]"
soon "but no longer path" ' 200$' fetch http://guarded/admin/help
put HTTPRoute wider "parentRefs: [{name: web}], rules: [{matches: [{path: {value: /administrator}}], $(to 8001)}]"
soon "also if that is a path for all hosts" ' 200$' fetch http://guarded/administrator
check "and the fence stays" is ' 500$' fetch http://guarded/Admin
ctl delete httproute wider > /dev/null
route hop "{$(to 8001)}"
soon "a client cannot have the pod drop a header" '^\[\] 200$' fetch -H 'Connection: X-Real-IP' http://hop/
check "also with an upgrade" is '^\[upgrade\] 200$' fetch -H 'Connection: X-Real-IP, Upgrade' -H 'Upgrade: other' http://hop/
gateway_api_definition gateway.envoyproxy.io SecurityPolicy securitypolicies | apply
await 15 apply_login
ctl label httproute hop login=yes > /dev/null
soon "an access policy of another controller closes its route" ' 403$' fetch http://hop/
soon "and the status names it" '^Accepted=False UnsupportedProtection .*SecurityPolicy default/login' conditions httproute/hop '.parents[0]'
check_agreement
ctl delete securitypolicy login > /dev/null
soon "until it is deleted" ' 200$' fetch http://hop/
soon "the status of a failing rule says so" '^PartiallyInvalid=True UnsupportedValue .*ExtensionRef' conditions httproute/guarded '.parents[0]'
route pattern "{matches: [{path: {type: RegularExpression, value: '/app/admin.*'}}], $(to 8001), filters: [{type: ExtensionRef}]},
    {matches: [{path: {value: /app}}, {path: {value: /}}], $(to 8001)}"
soon "with a pattern, it fails behind a longer prefix, too" ' 500$' fetch http://pattern/app/%41dmin.php
put HTTPRoute beside "parentRefs: [{name: web}], hostnames: [pattern], rules: [{matches: [{path: {value: /app/admin/a}}, {path: {value: /b}}], $(to 8001), filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplaceFullPath, replaceFullPath: /beside}}}]}]"
await 15 is /beside fetch http://pattern/b
check "and behind that of another route" is ' 500$' fetch http://pattern/app/admin/a
for path in app/x x; do check "but /$path is served" is ' 200$' fetch http://pattern/$path; done
# cert-manager's solver adds such a route beside one that redirects the host.
route site '{filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]}'
put HTTPRoute solver "parentRefs: [{name: web, sectionName: http}], hostnames: [site],
    rules: [{matches: [{path: {type: Exact, value: /.well-known/acme-challenge/a_B-1}}], $(to 8001)}]"
soon "a challenge goes before the redirect" ' 200$' fetch http://site/.well-known/acme-challenge/a_B-1
check "which has the other paths" is '^location: https://site/a\?b' fetch -i 'http://site/a?b'
ctl delete httproute long > /dev/null
soon "a deleted route is gone" ' 404$' fetch http://long/
check_same "none of this needed a reload" "$before" "$(haproxy_pid)"
# During a slow reload, the file is already that of the next process.
sed -i '/bind 0.0.0.0/d' "$WORK/w1/run/ingress/haproxy.cfg"
kill_actors w1
route long "{$(to 8001)}"
await 15 is '^8001 ' fetch http://long/
check_same "HAProxy keeps its ports, whatever its file says" "$before" "$(haproxy_pid)"

peer load "$AT" shop; peer idle "$AT:8080" shop
for port in 8002 8001 8002; do
    route shop "{$(to $port)}"
    await 15 is "^$port " fetch http://shop/
done
kill_actors w1
route shop "{$(to 8001)}"
soon "a change arrives after a kill" '^8001 ' fetch http://shop/
touch "$WORK/shop.stop"
soon "no request has failed" '^done: .* 0 failures' cat "$WORK/shop.load.log"
soon "nor that of a connection from before the reloads" '^done: 2 answers, 0 failures' cat "$WORK/shop.idle.log"

# Prints each certificate that a new connection gets, until it is the wanted one.
certificates_until() { # NAME URL
    local got end=$((SECONDS + $(limit_s 15)))
    until [[ ${got:-} = *"CN=$1" ]] || ((SECONDS > end)); do got=$(subject "$2"); echo "${got#*CN=}"; done | uniq | xargs -d '\n'
}
name_secret() { ctl patch "$1" --type=json -p "[{\"op\":\"replace\",\"path\":\"$2\",\"value\":\"$3\"}]" > /dev/null; } # OBJECT PATH NAME
name_secret gateway/web /spec/listeners/2/tls/certificateRefs/0/name next
check "a listener keeps its certificate until the next one is there" is '^(listener )?next$' certificates_until next https://shop/
name_secret ingress/old /spec/tls/0/secretName newer
check "so does an Ingress" is '^(ingress )?newer$' certificates_until newer https://old/
name_secret gateway/web /spec/listeners/2/tls/certificateRefs/0/name missing
check "a missing Secret leaves the other one in use" is '^(next )?second$' certificates_until second https://shop/
name_secret gateway/web /spec/listeners/2/tls/certificateRefs/0/name listener
await 15 is CN=listener subject https://shop/
echo broken > "$(grep -l '^# default/second$' "$WORK"/w1/run/ingress/certificates/*.pem)"
on w1 kill -9 "$(haproxy_pid)"
check "HAProxy starts without a certificate that it refuses" until_true 30 is CN=listener subject https://second/
ctl patch service web-troupe -p '{"metadata":{"ownerReferences":null}}' > /dev/null
soon "a Service without an owner is adopted" '^web$' ctl get service web-troupe -o jsonpath='{.metadata.ownerReferences[*].name}'

route moved '{filters: [{type: RequestRedirect, requestRedirect: {hostname: new, statusCode: 301}}]}'
route cors "{$(to 8001), filters: [{type: CORS, cors: {allowOrigins: ['https://app:443']}}]}"
soon "an origin may name its default port" '^access-control-allow-origin: https://app.$' fetch -i -H 'Origin: https://app' http://cors/
check "a client cannot choose the scheme of a redirect" is '^location: http://new/' fetch -i -H 'X-Forwarded-Proto: https' http://moved/
configure "ingressTrustedProxies=$NET.1"
soon "a trusted proxy can" '^location: https://new/' fetch -i -H 'X-Forwarded-Proto: https' http://moved/
configure ingressTrustedProxies=none

policy() { put BackendTLSPolicy pod "targetRefs: [{kind: Service, name: echo, sectionName: c}],
    validation: {hostname: $1, caCertificateRefs: [{kind: ConfigMap, name: authority}]}"; }
policy pod; route secure "{$(to 8443)}"
soon "a policy without its authority fails" ' 500$' fetch http://secure/
ctl create configmap authority --from-file=ca.crt="$WORK/pod.crt" > /dev/null
soon "with it the pod gets TLS" '^8443 .* 200$' fetch http://secure/
check "a WebSocket reuses no connection of HTTP/2" is 'websocket 200$' fetch http://secure/ --next -s --noproxy '*' --connect-to "::$AT:" \
    -w ' %{http_code}' -H 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==' -H 'Connection: Upgrade' -H 'Upgrade: websocket' http://secure/
put TLSRoute ended "parentRefs: [{name: partly}], rules: [{$(to 8443)}]"
soon "also behind a listener that ends TLS" '^8443 .* 200$' fetch https://listener:8091/
check_agreement
ctl delete gateway partly > /dev/null
policy other
soon "but not under another name" ' 503$' fetch http://secure/

ip netns exec "$LAB-w1" python3 -m http.server 8081 -d "$WORK/w1/config" > /dev/null 2>&1 &
squatter=$!; JOBS+=($!)
await 15 is ':8081 ' on w1 ss -ltn
put Gateway taken 'gatewayClassName: troupe, listeners: [{name: a, port: 8081, protocol: HTTP}, {name: b, port: 8082, protocol: HTTP}]'
route taken "{$(to 8001)}" taken
soon "a port that a program has delays no other" '^8001 ' fetch http://taken:8082/
soon "and gives an event" 'node w1 does not serve port 8081' ctl get events
check "its listener is not programmed" until_true 30 is '^Programmed=False Pending .*node w1' conditions gateway/taken '.listeners[0]'
check "unlike the other one" is '^Programmed=True' conditions gateway/taken '.listeners[1]'
await 15 test -e "$WORK/w1/data/ingress-port-taken"
kill_actors w1
route later "{$(to 8002)}"
soon "after a restart, port 80 does not wait with it" '^8002 ' fetch http://later/
kill "$squatter"; rm "$WORK/w1/data/ingress-port-taken"
soon "it is served when the program has gone and the wait is ended" '^8001 ' fetch http://taken:8081/
check "and is programmed then" until_true 30 is '^Programmed=True' conditions gateway/taken '.listeners[0]'

serve_kind() { ctl patch crd "${2:-tcproutes}".gateway.networking.k8s.io --type=json -p "[{\"op\":\"replace\",\"path\":\"/spec/versions/0/served\",\"value\":$1}]" > /dev/null; }
serve_kind false
kill_actors w1
apply <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: meanwhile}, spec: {
    defaultBackend: {service: {name: echo, port: {number: 8002}}}, rules: [{host: meanwhile, http: {paths: [{pathType: Prefix, path: /, backend: {service: {name: echo, port: {number: 8002}}}}]}}]}}'
check "a kind that cannot be listed stops no Ingress" until_true 30 is '^8002 ' fetch http://meanwhile/
check "the hosts of Gateways are closed meanwhile" is ' 404$' fetch http://shop/
serve_kind true
check "and the Gateways return with it" until_true 30 is '^8001 ' fetch http://shop/
serve_kind false httproutes
kill_actors w1
check "a default backend gets no host while the routes cannot be listed" until_true 30 is ' 503$' fetch http://shop/
check "but an Ingress keeps the host that it names" is '^8002 ' fetch http://meanwhile/
serve_kind true httproutes
await 30 is '^8001 ' fetch http://shop/
ctl delete ingress meanwhile > /dev/null

web=$(ctl get gateway web -o jsonpath='{.spec.listeners}')
put Gateway web 'gatewayClassName: troupe, listeners: [{name: tls, port: 443, protocol: TLS, tls: {certificateRefs: [{name: listener}]}}]'
soon "a listener that ends TLS takes no name without a route" ' 404$' fetch https://any/
put TLSRoute any "parentRefs: [{name: web}], rules: [{$(to 8001)}]"
soon "with one it does" '^8001 .* for= ' fetch https://any/
check "but a client without a name still reaches the Ingresses" is '^8002 ' fetch -H 'Host: old' "https://$AT/"
ctl delete tlsroute any > /dev/null
put Gateway web "gatewayClassName: troupe, listeners: $web"

# ---- with a range ---------------------------------------------------------------------------------------
address_of() { ctl get gateway "$1" -o jsonpath='{.status.addresses[*].value}'; }
holder() { local h; for h in m1 w1; do on $h ip -o address | grep " $AT/" > /dev/null && echo -n "$h"; done; }
configure "loadBalancer=$NET.200-$NET.210"
put HTTPRoute other "parentRefs: [{name: second}], rules: [{$(to 8002)}]"
for name in web second; do soon "Gateway $name gets an address" "^$NET.2[01][0-9]$" address_of $name; done
AT=$(address_of second)
WAIT=2 soon "each address has the routes of its Gateway" '^8002 ' fetch http://shop/
WAIT=2 check "and only its ports" is ' 000$' fetch http://shop:8080/
put Gateway second 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: UDP}]'
WAIT=2 await 15 is ' 404$' fetch http://shop/
WAIT=2 check "an address without a valid listener has no Ingress" is ' 404$' fetch http://old/
put Gateway second 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}],
    infrastructure: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 10.9.0.0/16}}'
soon "source ranges are refused" '^Programmed=False Invalid .*source ranges' conditions gateway/second
WAIT=2 soon "and let no one in" ' (404|000)$' fetch http://shop/
for host in m1 w1; do
    ip netns exec "$LAB-$host" python3 -m http.server 8083 -d "$WORK/$host/config" > /dev/null 2>&1 & JOBS+=($!)
    await 15 is ':8083 ' on $host ss -ltn
done
put Gateway taken 'gatewayClassName: troupe, listeners: [{name: b, port: 8083, protocol: HTTP}, {name: c, port: 8084, protocol: HTTP}]'
AT=$(address_of taken)
WAIT=2 soon "a new port is served at the address" '^8001 ' fetch http://taken:8084/
WAIT=2 check "a program of the node is not" is ' 000$' fetch http://taken:8083/
AT=$(address_of web)
WAIT=2 soon "also the first one" '^8001 ' fetch https://shop/
for node in m1 w1; do
    apply <<< "{apiVersion: v1, kind: Pod, metadata: {name: port-$node}, spec: {nodeName: $node, terminationGracePeriodSeconds: 0,
        containers: [{name: main, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]}}"
    await 30 is 'Welcome to nginx' on m1 curl -s --noproxy '*' --max-time 2 "http://${IP_OF[$node]:-$IP}:8080/"
done
check "a host port does not take the port of that address" is '^8001 ' fetch http://shop:8080/
ctl delete pod port-m1 port-w1 > /dev/null
check "but no Ingress" is ' 404$' fetch http://old/
AT=$IP check "which stays on the nodes" is '^8002 .* 200$' fetch https://old/
AT=$IP soon "where the Gateways are not" ' 404$' fetch http://shop/
first=$(holder) second=$([ "$first" = m1 ] && echo w1 || echo m1)
ctl label node "$first" node.kubernetes.io/exclude-from-external-load-balancers= > /dev/null
soon "the address moves" "^$second$" holder
WAIT=2 soon "and is served there" '^8001 ' fetch http://shop/
check_agreement

# ---- the end ----------------------------------------------------------------------------------------------
put Gateway second 'gatewayClassName: other, listeners: [{name: http, port: 80, protocol: HTTP}]'
soon "a Gateway that changes its class loses its Service" NotFound ctl get service second-troupe
soon "and its routes their status" '^\[\]$' ctl get httproute other -o jsonpath='{.status.parents}'
soon "and the Gateway its own" '^Accepted=Unknown Pending' conditions gateway/second
put GatewayClass mine 'controllerName: troupe.io/gateway'
put Gateway second 'gatewayClassName: mine, listeners: [{name: http, port: 80, protocol: HTTP}]'
soon "a class with a Gateway gets a finalizer" gateway-exists ctl get gatewayclass mine -o jsonpath='{.metadata.finalizers}'
ctl delete gatewayclass mine --wait=false > /dev/null
soon "so it serves after its deletion" '^Programmed=True' conditions gateway/second
ctl delete gateway second > /dev/null
soon "until its last Gateway is gone" NotFound ctl get gatewayclass mine
ctl delete crd gatewayclasses.gateway.networking.k8s.io --wait=false > /dev/null
soon "the finalizer does not keep the definition" NotFound ctl get crd gatewayclasses.gateway.networking.k8s.io
soon "a Gateway without a class is not programmed" '^Programmed=Unknown' conditions gateway/web
gateway_api_definitions | apply
soon "until the class returns" '^Programmed=True' conditions gateway/web
gateway_api_definitions | ctl delete -f - > /dev/null
AT=${IP_OF[w1]}
soon "without the definitions the ports of Gateways close" '^0$' on w1 sh -c 'ss -ltn | grep -c ":8080 "'
soon "and the Ingress goes on" '^8002 .* 200$' fetch https://old/
ctl delete ingress old > /dev/null
soon "without it HAProxy ends" '^0$' on w1 pgrep -cx haproxy
soon "and the ConfigMap is gone" NotFound ctl get -n kube-system configmap troupe-gateway-api
