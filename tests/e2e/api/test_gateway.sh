#!/usr/bin/env bash
# Kubernetes' HTTPS API: certificates, documents, objects, watches and logs, with curl and with an
# unmodified kubectl.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lab.sh"
lab_m1
printf 'kind: Gateway\nwatchesMax: 3\n' > "$WORK/m1/config/gateway.yaml"
check_text "troupe up names a configuration for kubectl" "KUBECONFIG=$WORK/m1/run/kubeconfig$" "$(SUDO_UID=1234 m1_up)"
check_text "only the user who called sudo reads it" '^1234 600$' "$(stat -c '%u %a' "$WORK/m1/run/kubeconfig")"
until_true 20 m1_ready > /dev/null || { not_ok "the node is Ready"; exit 1; }

URL=https://$IP:6443
cp "$WORK/m1/run/kubeconfig" "$WORK/admin.conf"
troupe m1 kubeconfig --data "$WORK/m1/data" --user jane --group dev > "$WORK/jane.conf"
field() { sed -n "s/.*$2: //p" "$WORK/$1.conf" | base64 -d > "$WORK/$3"; }
field admin certificate-authority-data ca.crt
troupe m1 kubeconfig --data "$WORK/m1/data" --user guest > "$WORK/guest.conf"
for user in admin jane guest; do
    field $user client-certificate-data $user.crt
    field $user client-key-data $user.key
done
# as USER METHOD PATH [CURL FLAGS]: the answer's code, then its body.
as() {
    local user=$1 method=$2 path=$3; shift 3
    on m1 curl -sS --max-time 10 --cacert "$WORK/ca.crt" --cert "$WORK/$user.crt" --key "$WORK/$user.key" \
        -X "$method" -w '\n%{http_code}' "$@" "$URL$path"
}
anonymous() { on m1 curl -sS --max-time 10 --cacert "$WORK/ca.crt" -w '\n%{http_code}' "$URL$1"; }
json=(-H 'Content-Type: application/json')

check_text "anybody may read the version" '"gitVersion": "v1' "$(anonymous /version)"
check_text "and nothing else" '^403$' "$(anonymous /api/v1/pods)"
for version in 1.1 2; do
    check_text "HTTP/$version is served" "^$version 200$" \
        "$(as admin GET /api/v1/nodes --http$version -o /dev/null -w '%{http_version} %{http_code}')"
done
check_text "a timeout that is no duration is refused" 'invalid timeout specified.*"code":400' "$(as admin GET '/version?timeout=soon')"
check_text "a client that waits before its body is told to go on" '^< HTTP/2 100' \
    "$(as admin POST /apis/authentication.k8s.io/v1/selfsubjectreviews --http2 -v -H 'Expect: 100-continue' -d '{}' 2>&1)"
check_text "a header may end in a space" '^ok' "$(as admin GET /healthz --http2 -H 'User-Agent: tool ')"
check_text "a user without rights is refused by name" 'User \\"jane\\" cannot list resource \\"pods\\"' "$(as jane GET /api/v1/pods)"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /O=system:masters/CN=admin \
    -keyout "$WORK/stranger.key" -out "$WORK/stranger.crt" 2> /dev/null
check_text "a certificate of another CA is refused" '"reason":"Unauthorized","code":401' "$(as stranger GET /api/v1/pods)"
for _ in {1..12}; do cat "$WORK/admin.crt"; done > "$WORK/chain.crt"
check_text "a handshake in small records ends" '^ok' "$(printf 'GET /healthz HTTP/1.0\r\n\r\n' | from_lan timeout "$(limit_s 5)" openssl s_client -quiet \
    -connect "$IP:6443" -max_send_frag 512 -cert "$WORK/admin.crt" -key "$WORK/admin.key" -cert_chain "$WORK/chain.crt" 2>&1)"
check_text "a user without a group has no rights either" 'User \\"guest\\" cannot list resource' "$(as guest GET /api/v1/pods)"
check_text "a space after a header's value is dropped" 'User \\"jane\\" cannot list' "$(as admin GET /api/v1/pods --http2 -H 'Impersonate-User: jane ')"
check_text "an administrator acts as another user" 'User \\"jane\\" cannot list' "$(as admin GET /api/v1/pods -H 'Impersonate-User: jane')"
check_text "names in Latin-1 become valid UTF-8" '"username":"j�","uid":"u�","groups":\["g�",.*"k�":\["v�"' \
    "$(as admin POST /apis/authentication.k8s.io/v1/selfsubjectreviews "${json[@]}" -d '{}' -H $'Impersonate-User: j\xe9' \
        -H $'Impersonate-Uid: u\xe9' -H $'Impersonate-Group: g\xe9' -H $'Impersonate-Extra-k%e9: v\xe9')"
check_text "others may not" 'User \\"jane\\" cannot impersonate' "$(as jane GET /api/v1/pods -H 'Impersonate-User: admin')"
ctl create -f - > /dev/null << Y
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: limited}, rules: [
  {apiGroups: [authentication.k8s.io], resources: [users], resourceNames: [viewer], verbs: ["impersonate:user-info"]},
  {apiGroups: [""], resources: [pods], verbs: ["impersonate-on:user-info:list"]}]}
Y
ctl create clusterrolebinding limited --clusterrole=limited --user=guest > /dev/null
ctl create clusterrolebinding viewer --clusterrole=view --user=viewer > /dev/null
as_viewer() { as guest GET "$1" -H 'Impersonate-User: viewer' | grep -E "$2"; } # PATH REGEX
check "a user may act as another one for one verb" until_true 10 as_viewer /api/v1/pods '"kind":"PodList"'
check "not for another kind" as_viewer /api/v1/configmaps 'cannot impersonate-on:user-info:list'
check "not for a watch" as_viewer '/api/v1/pods?watch=1' 'cannot impersonate-on:user-info:watch'
check "not for logs" as_viewer /api/v1/namespaces/default/pods/a/log 'cannot impersonate-on:user-info:get'
check "not for a path" as_viewer /apis 'cannot impersonate-on:user-info:get path'
ctl delete clusterrolebinding limited viewer > /dev/null
check_text "resources are discovered" '"name":"deployments/scale"' "$(as admin GET /apis/apps/v1)"
check_text "an object is created" '^201$' \
    "$(as admin POST /api/v1/namespaces/default/configmaps "${json[@]}" -d '{"metadata":{"name":"a"},"data":{"k":"v"}}')"
check_text "and read as YAML" '^  k: v$' "$(as admin GET /api/v1/namespaces/default/configmaps/a -H 'Accept: application/yaml')"
check_text "twice is a conflict" 'configmaps \\"a\\" already exists' \
    "$(as admin POST /api/v1/namespaces/default/configmaps "${json[@]}" -d '{"metadata":{"name":"a"}}')"
printf '{"metadata":{"name":"large"},"data":{"k":"%s"}}' "$(head -c 1100000 /dev/zero | tr '\0' x)" > "$WORK/large.json"
check_text "a connection goes on after a large request" '^2$' \
    "$(as admin POST /api/v1/namespaces/default/configmaps --http1.1 "${json[@]}" -d "@$WORK/large.json" "$URL/api/v1/namespaces/default/configmaps" | grep -o '"code":422' | wc -l)"
check_text "an unknown field is refused when validation is strict" 'unknown field \\"dat\\"' \
    "$(as admin POST '/api/v1/namespaces/default/configmaps?fieldValidation=Strict' "${json[@]}" -d '{"metadata":{"name":"b"},"dat":{}}')"
check_text "a name with an end of line stays text in a warning" '^warning: 299 - "unknown field \\"a X-Made: 1\\""' \
    "$(as admin POST '/api/v1/namespaces/default/configmaps?dryRun=All' "${json[@]}" -i -d '{"metadata":{"name":"b"},"a\nX-Made: 1":{}}')"
check_text "a body that is no JSON is refused" '^400$' \
    "$(as admin POST /api/v1/namespaces/default/configmaps "${json[@]}" -d '{')"
check_text "a NUL does not cut a name short" '^40[04]$' "$(as admin DELETE /api/v1/namespaces/default/configmaps/a%00b)"
ctl create namespace configmaps > /dev/null
as admin DELETE /api/v1/namespaces//configmaps > /dev/null
check_text "an empty namespace in a path does not address another object" '^configmaps +Active' "$(ctl get namespace configmaps 2>&1)"
check_text "and no object is deleted" '^200$' "$(as admin GET /api/v1/namespaces/default/configmaps/a)"
check_text "a list of it has all namespaces" '"namespace":"default"' "$(as admin GET /api/v1/namespaces//configmaps)"
paged='/api/v1/namespaces/configmaps/configmaps?labelSelector=paged&limit=1'
for name in one two; do as admin POST "${paged%\?*}" "${json[@]}" -d '{"metadata":{"name":"'$name'","labels":{"paged":""}}}' > /dev/null; done
check_text "an exact deletion of a collection needs a revision that exists" '^410$' \
    "$(as admin DELETE "$paged&dryRun=All&resourceVersion=99999999&resourceVersionMatch=Exact")"
check_text "and a token must be valid" '^400$' "$(as admin DELETE "$paged&dryRun=All&continue=x")"
as admin DELETE "$paged&continue=$(as admin GET "$paged" | sed -n 's/.*"continue":"\([^"]*\)".*/\1/p')" > /dev/null
check_text "a deletion of a collection begins after its token" '^configmap/one$' "$(ctl get configmaps -n configmaps -l paged -o name)"
waiting='{"kind":"Pod","apiVersion":"v1","metadata":{"name":"waiting"},"spec":{"schedulerName":"none",
    "containers":[{"name":"c","image":"busybox"}],"imagePullSecrets":[{}]}}'
await 10 ctl get serviceaccount default
ctl create -f - <<< "$waiting" > /dev/null 2>&1
check_text "the log of a pod without a node is empty" '^204$' "$(as admin GET /api/v1/namespaces/default/pods/waiting/log)"
check_text "a refusal carries the warnings that came before it" '^warning: 299 .*invalid empty name' \
    "$(as admin POST /api/v1/namespaces/default/pods "${json[@]}" -i -d "$waiting")"
check_text "troupectl prints them too" '^Warning: .*invalid empty name' "$(ctl create -f - 2>&1 <<< "$waiting")"
ctl delete pod waiting > /dev/null
check_text "an unknown resource is not found" '^404$' "$(as admin GET /api/v1/nothings)"

# A list without a limit is put together from the API server's pages.
ctl create namespace many > /dev/null
printf -- '---\n{kind: Secret, apiVersion: v1, metadata: {name: item-%04d}}\n' $(seq 1100) | ctl -n many create -f - > /dev/null
items() { as admin GET "/api/v1/namespaces/many/secrets${2:-}" -H "Accept: application/$1" | grep -aoE 'item-[0-9]{4}' | uniq; } # TYPE [QUERY]
for type in json yaml vnd.kubernetes.protobuf 'json;as=Table;v=v1;g=meta.k8s.io'; do
    check "a long list has each object once, in order: $type" diff <(printf 'item-%04d\n' $(seq 1100)) <(items "$type")
done
# Its exact revision makes the list the same each time.
ctl -n many annotate secrets --all "note=$(printf '%0200d' 0)" > /dev/null
exact="resourceVersionMatch=Exact&resourceVersion=$(ctl -n many get secret item-1100 -o jsonpath='{.metadata.resourceVersion}')"
same_with_gzip() { # TYPE
    as admin GET "/api/v1/namespaces/many/secrets?$exact" -H "Accept: application/$1" > "$WORK/plain" &&
        as admin GET "/api/v1/namespaces/many/secrets?$exact" -H "Accept: application/$1" --compressed -D "$WORK/headers" > "$WORK/unpacked" &&
        grep -qi '^content-encoding: gzip' "$WORK/headers" && cmp "$WORK/plain" "$WORK/unpacked"
}
for type in json json yaml vnd.kubernetes.protobuf; do # the second time, of parts that were kept
    check "it is the same with gzip: $type" same_with_gzip "$type"
done
check_text "it has no token for more" '^{"kind":"SecretList","apiVersion":"v1","metadata":{"resourceVersion":"[0-9]*"},' \
    "$(as admin GET /api/v1/namespaces/many/secrets | cut -c 1-200)"
check_text "a limit is kept" '^700$' "$(items json '?limit=700' | sort -u | wc -l)"

# A watch from now on sees the next change, and ends when it was asked to.
revision=$(as admin GET /api/v1/namespaces/default/configmaps | sed -n 's/.*"ConfigMapList","apiVersion":"v1","metadata":{"resourceVersion":"\([0-9]*\)".*/\1/p')
as admin GET "/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=2&resourceVersion=$revision" > "$WORK/watch" &
watch=$!
wait_s 0.5
as admin PATCH /api/v1/namespaces/default/configmaps/a -H 'Content-Type: application/merge-patch+json' -d '{"data":{"k":"w"}}' > /dev/null
wait $watch
check_text "a watch reports a change" '^{"type":"MODIFIED","object":{"kind":"ConfigMap".*"k":"w"' "$(cat "$WORK/watch")"
check_text "and ends in time" '^200$' "$(cat "$WORK/watch")"

check "the API server is slow" ctl chaos delay gateway:apiserver --delay 200ms --for 60s
check_text "a watch is still refused with its own code" '^403$' "$(as jane GET '/api/v1/secrets?watch=true')"
check "the API server is fast again" ctl chaos clear
check_text "a watch without events has its headers at once" '^200$' "$(as admin GET '/api/v1/limitranges?watch=true' --max-time 3 2>&1)"

check "watches by WebSocket" on m1 python3 "$here/tests/e2e/api/websocket_watches.py" "$IP" "$WORK/ca.crt" "$WORK/admin.crt" "$WORK/admin.key"

# A user may have three watches here.
watches=()
for i in 1 2 3; do
    on m1 sh -c 'echo $$ >> "$0"; exec "$@"' "$WORK/watchers" curl -sSN --max-time 60 --cacert "$WORK/ca.crt" \
        --cert "$WORK/admin.crt" --key "$WORK/admin.key" "$URL/api/v1/namespaces/default/configmaps?watch=true" > "$WORK/watch-$i" 2>&1 & watches+=($!)
    await 10 grep -q ADDED "$WORK/watch-$i"
done
watch_now() { as "$1" GET '/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=1' -i | tr -d '\r'; } # USER
check_text "one watch too many is told to come again" '429 .*retry-after: 1 .*raise watchesMax' "$(watch_now admin | xargs)"
check_text "other users are not limited by it" '^403$' "$(watch_now jane)"
on m1 xargs kill < "$WORK/watchers"
wait "${watches[@]}" 2> /dev/null
watches_again() { watch_now admin | grep -q ADDED; }
check "watches that have ended do not count" until_true 10 watches_again

# A program in a pod finds the API by its environment, and proves itself by the files of its account.
ctl create rolebinding reads --clusterrole=view --serviceaccount=default:default > /dev/null
ctl run inside --image=busybox --restart=Never -- sleep 60 > /dev/null
check "a pod with a token starts" ctl wait --for=condition=Ready pod/inside --timeout=30s
folder=/var/run/secrets/kubernetes.io/serviceaccount
ctl exec inside -- cat "$folder/ca.crt" > "$WORK/inside.crt"
service=$(ctl exec inside -- sh -c 'echo $KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT')
bearer="Authorization: Bearer $(ctl exec inside -- cat "$folder/token")"
inside() { on m1 curl -sS --max-time 10 --cacert "$WORK/inside.crt" -H "$bearer" "https://$service$1"; }
check_text "its account reads what its role allows" '"k":"w"' "$(inside /api/v1/namespaces/default/configmaps/a)"
check_text "and nothing else" 'User \\"system:serviceaccount:default:default\\" cannot list resource \\"secrets\\"' \
    "$(inside /api/v1/secrets)"
check_text "troupectl says what others may do" '^no$' "$(ctl auth can-i list secrets --as=jane)"

# A kubelet reads the Secrets that the pods on its node use, and no others.
for node in m1 m2; do
    troupe m1 kubeconfig --data "$WORK/m1/data" --user system:node:$node --group system:nodes > "$WORK/$node.conf"
    field $node client-certificate-data $node.crt
    field $node client-key-data $node.key
done
for name in used other; do ctl create secret generic $name --from-literal=word=sesame > /dev/null; done
printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: reader}\nspec:\n  containers:\n  - {name: c, image: busybox, command: [sleep, "60"], envFrom: [{secretRef: {name: used}}]}\n' |
    ctl create -f - > /dev/null
check "a pod that uses a Secret starts" ctl wait --for=condition=Ready pod/reader --timeout=30s
check_text "it has the Secret's words" '^sesame$' "$(ctl exec reader -- sh -c 'echo $word')"
secrets=/api/v1/namespaces/default/secrets
check_text "its node reads the Secret" '^200$' "$(as m1 GET $secrets/used)"
check_text "and no other one" "no relationship found between node 'm1' and this object" "$(as m1 GET $secrets/other)"
check_text "nor all of them" '^403$' "$(as m1 GET $secrets)"
check_text "another node does not read it" "no relationship found between node 'm2' and this object" "$(as m2 GET $secrets/used)"
ctl delete pod inside reader --now > /dev/null

# A tenant cannot take the cluster's own traffic.
ctl create rolebinding tenant --clusterrole=edit --user=tenant > /dev/null
external() { # USER ADDRESS PORT
    as admin POST '/api/v1/namespaces/default/services?dryRun=All' ${1:+-H "Impersonate-User: $1"} -H 'Content-Type: application/json' \
        -d "{\"metadata\":{\"name\":\"x\"},\"spec\":{\"externalIPs\":[\"$2\"],\"ports\":[{\"port\":$3}]}}"
}
ctl create -f - > /dev/null <<< '{kind: ServiceCIDR, apiVersion: networking.k8s.io/v1, metadata: {name: more}, spec: {cidrs: [10.97.0.0/24]}}'
ctl patch configmap troupe-network -n kube-system -p '{"data":{"podRangeIPv6":"fd00:1::/56","serviceRangeIPv6":"fd00:2::/112"}}' > /dev/null
for taken in '10.96.0.10 53' '10.244.0.7 80' '10.97.0.9 80' 'fd00:1::9 80' 'fd00:2::9 80' "$IP 6440" "$IP 8472" "$IP 31000"; do
    check_text "externalIPs with $taken are refused" 'the cluster uses' "$(external tenant "${taken% *}" "${taken#* }")"
done
check_text "other externalIPs are accepted" '"kind":"Service"' "$(external tenant "$IP" 8080)"
check_text "an administrator may take any" '"kind":"Service"' "$(external '' "$IP" 6443)"

# Clients that are not built on client-go.
check "the older form of discovery has no removed version" prints_no_line '"extensions"|apps/v1beta' as admin GET /apis
check_text "an answer is indented on request" '^  "kind": "Namespace",$' "$(as admin GET '/api/v1/namespaces/default?pretty=true')"
ctl create configmap doomed > /dev/null
check_text "a deletion may have the body null" '"status":"Success"' "$(as admin DELETE /api/v1/namespaces/default/configmaps/doomed -H 'Content-Type: application/json' -d null)"
check_text "an impersonated key has all its values" '"scopes":\["read","write"\]' "$(as admin POST /apis/authentication.k8s.io/v1/selfsubjectreviews \
    -H 'Impersonate-User: anna' -H 'Impersonate-Extra-Scopes: read' -H 'Impersonate-Extra-Scopes: write' -H 'Content-Type: application/json' -d '{}')"
check_text "the key of a kubeconfig has the form that Java reads" '^-----BEGIN EC PRIVATE KEY-----$' "$(sed -n 's/.*client-key-data: *//p' "$WORK/admin.conf" | base64 -d | head -n 1)"

# An API server of the user, in a pod.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=guests \
    -addext 'subjectAltName=DNS:guests.default.svc' -keyout "$WORK/guests.key" -out "$WORK/guests.crt" 2> /dev/null
cp "$here/tests/e2e/api_server.py" "$WORK/"
ctl -n kube-system delete configmap extension-apiserver-authentication > /dev/null
check "the ConfigMap with the CAs comes back" until_true 30 ctl -n kube-system get configmap extension-apiserver-authentication
ctl -n kube-system get configmap extension-apiserver-authentication \
    -o 'jsonpath={.data.requestheader-client-ca-file}' > "$WORK/front-proxy.crt"
discovery() { as admin GET /apis -H 'Accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' --fail; }
discovered() { discovery | grep -qE -- "$1"; } # REGEX: in aggregated discovery, which kubectl reads first
ctl apply -f - > /dev/null << Y
$(host_service guests "python3, $WORK/api_server.py, '8443', $WORK/guests.crt, $WORK/guests.key, $WORK/front-proxy.crt, modern")
kind: APIService
apiVersion: apiregistration.k8s.io/v1
metadata: {name: v1.guests.example.com}
spec:
  group: guests.example.com
  version: v1
  groupPriorityMinimum: 17790
  versionPriority: 15
  caBundle: $(base64 -w0 "$WORK/guests.crt")
  service: {namespace: default, name: guests}
Y
check "the kinds of another API server are discovered" until_true 30 discovered '"resource":"guests".*"shortNames":\["gst"\]'
printf 'oid_section = oids\n[oids]\nkubeUID = 1.3.6.1.4.1.57683.2\n' > "$WORK/uid.cnf"
openssl req -x509 -config "$WORK/uid.cnf" -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /O=system:masters/CN=u/kubeUID=u-1 \
    -CA "$WORK/ca.crt" -CAkey "$WORK/m1/data/pki/ca.key" -keyout "$WORK/uid.key" -out "$WORK/uid.crt" 2> /dev/null
check_text "that server gets the UID of a certificate" '"uid": "u-1"' "$(as uid GET /apis/guests.example.com/v1/guests)"
token=$(as admin POST /api/v1/namespaces/default/serviceaccounts/default/token "${json[@]}" -d '{}' | sed -n 's/.*"token":"\([^"]*\)".*/\1/p')
check_text "and that of a service account" "\"uid\": \"$(ctl get serviceaccount default -o 'jsonpath={.metadata.uid}')\"" \
    "$(on m1 curl -sS --max-time 10 --cacert "$WORK/ca.crt" -H "Authorization: Bearer $token" "$URL/apis/guests.example.com/v1")"
check "their group stands where its priority says" discovered '"name":"apps".*"name":"guests.example.com".*"name":"events.k8s.io"'
openapi=$(as admin GET /openapi/v3 | grep -o '/openapi/v3/apis/guests.example.com/v1?hash=1')
check_text "their fields are described by that server" 'Name of the gateway' "$(as admin GET "$openapi")"
ctl create namespace cloakroom > /dev/null
check "a namespace is deleted" ctl delete namespace cloakroom --timeout="$(limit_s 30)s"
check_text "with its objects in that server" 'cloakroom/coats/red deleted by .*:namespace-controller$' "$(ctl logs guests)"
since=$(ctl logs guests --timestamps | sed -n 's/\..* deleted by .*/Z/p')
log_since() { as admin GET "/api/v1/namespaces/default/pods/guests/log?sinceTime=$(date -u -d "$since + $1 second" +%FT%TZ)"; }
check_text "a log begins at sinceTime" '^1 0$' "$(log_since 0 | grep -c 'deleted by') $(log_since 1 | grep -c 'deleted by')"
described() { as admin GET /openapi/v2 | grep -q 'Name of the gateway'; }
check "and in the document that old clients read" until_true 10 described
ctl apply -f - > /dev/null << Y
{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1beta1.external.metrics.k8s.io},
 spec: {group: external.metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100,
        caBundle: $(base64 -w0 "$WORK/guests.crt"), service: {namespace: default, name: guests}}}
---
{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: worker}, spec: {selector: {matchLabels: {app: worker}},
 template: {metadata: {labels: {app: worker}}, spec: {nodeSelector: {pool: none}, containers: [{name: c, image: busybox}]}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: worker}, spec: {maxReplicas: 5,
 scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: worker},
 metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "10"}}}]}}
Y
check "an autoscaler follows a metric of that server" ctl wait --for=jsonpath='{.spec.replicas}'=3 replicaset/worker --timeout="$(limit_s 40)s"
metric_reader() { ctl logs guests | sed -n 's/^metric read by //p' | tail -n 1 | grep .; }
await 10 metric_reader
may_read_metric() { # GROUP VERB; a real server of metrics sends this review
    as admin POST /apis/authorization.k8s.io/v1/subjectaccessreviews -H 'Content-Type: application/json' -d '{"spec": {"user": "'"$(metric_reader)"'",
        "resourceAttributes": {"group": "'"$1"'", "verb": "'"$2"'", "namespace": "default", "resource": "queue"}}}'
}
check_text "its user may list external metrics" '"allowed":true' "$(may_read_metric external.metrics.k8s.io list)"
check_text "and get custom metrics" '"allowed":true' "$(may_read_metric custom.metrics.k8s.io get)"
ctl create -f - > /dev/null << Y
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: pools.scaled.test}, spec: {group: scaled.test, scope: Namespaced,
  names: {kind: Pool, plural: pools}, versions: [
  {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}},
  {name: v1, served: true, storage: false,
  subresources: {scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}},
  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
Y
await 20 ctl apply -f - <<< '{apiVersion: scaled.test/v1, kind: Pool, metadata: {name: pool}, spec: {replicas: 1}, status: {replicas: 1, selector: app=pool}}'
ctl create -f - > /dev/null << Y
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: pool}, spec: {maxReplicas: 5,
 scaleTargetRef: {apiVersion: scaled.test/v1, kind: Pool, name: pool},
 metrics: [{type: External, external: {metric: {name: held}, target: {type: AverageValue, averageValue: "10"}}}]}}
Y
is_metric_held() { ctl logs guests | grep 'a metric is held'; }
await 40 is_metric_held
ctl patch pool pool --type=merge -p '{"spec": {"replicas": 0}}' > /dev/null
as admin GET /api/v1/namespaces/default/pods/https:guests:8443/proxy/release > /dev/null
await 20 ctl wait --for=condition=AbleToScale hpa/pool
check_text "a target that is scaled to 0 during the read of a metric stays there" '^0$' "$(ctl get pool pool -o 'jsonpath={.spec.replicas}')"
ctl patch pool pool --type=merge -p '{"spec": {"replicas": 1}}' > /dev/null
ctl patch hpa pool -p '{"spec": {"maxReplicas": 2}}' > /dev/null
check "it is scaled by the version that has a scale" ctl wait --for=jsonpath='{.spec.replicas}'=2 pool/pool --timeout="$(limit_s 40)s"
ctl delete hpa/pool crd/pools.scaled.test hpa/worker replicaset/worker apiservice/v1beta1.external.metrics.k8s.io > /dev/null
ctl create configmap contested > /dev/null
check_text "100 patches of one object at once all succeed" '^ *100 200$' "$(on m1 python3 - "$IP" "$WORK" << 'PYTHON' | sort | uniq -c
import http.client, ssl, sys
address, work = sys.argv[1:]
context = ssl.create_default_context(cafile=f"{work}/ca.crt")
context.load_cert_chain(f"{work}/admin.crt", f"{work}/admin.key")
clients = [http.client.HTTPSConnection(address, 6443, context=context, timeout=60) for _ in range(100)]
for client in clients:
    client.connect()
for i, client in enumerate(clients):
    client.request("PATCH", "/api/v1/namespaces/default/configmaps/contested", f'{{"data": {{"k{i}": ""}}}}',
                   {"Content-Type": "application/merge-patch+json"})
for client in clients:
    print(client.getresponse().status)
PYTHON
)"
page=/api/v1/namespaces/default/pods/https:guests:8443/proxy
check_text "links of a page lead through the proxy" "^<a href=\"$page/rewriteme\">test</a>$" "$(as admin GET $page/page)"
moved=$(as admin GET $page/moved -i | tr -d '\r')
check_text "so do redirects; the program learns its own path" "^location: $page/page\?from=$page/moved$" "$moved"
check_text "it cannot open this cluster's address to other sites" '^0$' "$(grep -ci access-control <<< "$moved")"
check_text "a token among the subprotocols does not reach the pod" '^x-protocols: chat$' \
    "$(as admin GET $page/moved -i -H 'Sec-WebSocket-Protocol: base64url.bearer.authorization.k8s.io.YQ, chat' | tr -d '\r' | tr '[:upper:]' '[:lower:]')"
echo_through() { # PATH: changes the protocol, sends a long line and prints how much of it comes back
    on m1 python3 - "$IP" "$1" "$WORK/ca.crt" "$WORK/admin.crt" "$WORK/admin.key" <<'PYTHON'
import socket, ssl, sys
address, path, ca, certificate, key = sys.argv[1:]
context = ssl.create_default_context(cafile=ca)
context.load_cert_chain(certificate, key)
with context.wrap_socket(socket.create_connection((address, 6443), 10), server_hostname=address) as s:
    s.sendall(f"GET {path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n".encode())
    replies = s.makefile("rb")
    print(replies.readline().decode().strip())
    while replies.readline().strip():
        pass
    s.sendall(b"x" * 999_999 + b"\n")
    print(len(replies.readline()))
PYTHON
}
check_text "a connection through the proxy may change its protocol" 'HTTP/1.1 101.* 1000000$' "$(echo_through $page/echo 2>&1 | xargs)"
check_text "one to another API server as well" 'HTTP/1.1 101.* 1000000$' "$(echo_through /apis/guests.example.com/v1/echo 2>&1 | xargs)"
upgrade() { # USER PATH
    as "$1" GET "$2" --http1.1 -H 'Connection: Upgrade' -H 'Upgrade: websocket' -H 'Sec-WebSocket-Version: 13' \
        -H 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==' -H 'Sec-WebSocket-Protocol: v4.channel.k8s.io'
}
check_text "ports that are forwarded must be named" 'query parameter ..ports.. is required' \
    "$(upgrade admin /api/v1/namespaces/default/pods/guests/portforward)"
check_text "a command in a pod that is not there: the answer's code says so" '^404$' \
    "$(upgrade admin '/api/v1/namespaces/default/pods/none/exec?command=true&stdout=true')"
check_text "… and to a user without the right" '^403$' \
    "$(upgrade jane '/api/v1/namespaces/default/pods/guests/exec?command=true&stdout=true')"
for version in 1.1 2; do
    check "a page that breaks off is none for a client with HTTP/$version either" fails_with '^exit (18|52|56|92)$' as admin GET "$page/cut" --http$version
done
in_browser() { # PATH PROTOCOL [MESSAGE]: the text messages of a WebSocket, a line each
    on m1 python3 - "$IP" "$WORK/ca.crt" "$WORK/admin.crt" "$WORK/admin.key" "$@" <<'PYTHON'
import socket, ssl, sys
address, ca, certificate, key, path, protocol, *messages = sys.argv[1:]
context = ssl.create_default_context(cafile=ca)
context.load_cert_chain(certificate, key)
with context.wrap_socket(socket.create_connection((address, 6443), 10), server_hostname=address) as s:
    s.sendall(f"GET {path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
              f"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: {protocol}\r\n\r\n".encode())
    frames = s.makefile("rb")
    while frames.readline().strip():
        pass
    left = 2  # of a forwarded port, only the first message of each channel is read
    for message in messages:
        s.sendall(bytes([0x81, 0x80 | len(message), 0, 0, 0, 0]) + message.encode())
    while (head := frames.read(2)) and head[0] == 0x81:
        print(frames.read(head[1] if head[1] < 126 else int.from_bytes(frames.read(2), "big")).decode(), flush=True)
        if "portforward" in path and (left := left - 1) == 0:
            sys.exit()
    frames.read()  # as the official client, it does not answer the close
    print("ended")
PYTHON
}
command='/api/v1/namespaces/default/pods/guests/exec?command=head&command=-n1&stdin=true&stdout=true'
answers=$(in_browser "$command" v4.base64.channel.k8s.io "0$(echo words | base64)" 2>&1)
check_text "the first frame of a command is empty" '^1$' "$(head -n 1 <<< "$answers")"
check_text "a command's input and output in base64" "^1$(echo words | base64)$" "$answers"
check_text "and its Status" '"status":"Success"' "$(sed -n 's/^3//p' <<< "$answers" | base64 -d)"
check_text "then the server ends the connection" '^ended$' "$answers"
both='/api/v1/namespaces/default/pods/guests/exec?command=ls&command=-d&command=/&command=/none'
channels() { in_browser "$both&$1" v4.base64.channel.k8s.io 2>&1 | sed -n 's/^\([12]\)..*/\1/p' | sort -u | xargs; }
check_text "only the output that was asked for is sent" '^1,2$' "$(channels 'stdout=true&stderr=false'),$(channels stderr=true)"
check_text "a forwarded port is named on the data channel first" '^0UAA= 1UAA=$' \
    "$(in_browser '/api/v1/namespaces/default/pods/guests/portforward?ports=80' v4.base64.channel.k8s.io 2>&1 | xargs)"
check "streams lose no data at their ends" on m1 python3 "$here/tests/e2e/api/stream_ends.py" "$IP" "$WORK/ca.crt" "$WORK/admin.crt" "$WORK/admin.key"
check_text "a proxy's path ends with a slash" "^location: $page/\?a=b" "$(as admin GET "$page?a=b" -i | tr -d '\r')"
ctl delete pod guests --now > /dev/null
check "a server that is gone makes its version stale" until_true 20 discovered '"guests.example.com"},[^]]*"freshness":"Stale"'
ctl create namespace waiting > /dev/null; ctl delete namespace waiting --wait=false > /dev/null
check "a deleted namespace waits for it" ctl wait namespace/waiting --for=condition=NamespaceDeletionDiscoveryFailure --timeout="$(limit_s 30)s"
ctl delete apiservice v1.guests.example.com > /dev/null
check "until its APIService is deleted" ctl wait namespace/waiting --for=delete --timeout="$(limit_s 30)s"
check "without its APIService the group is gone" until_true 10 prints_no_line guests.example.com discovery

kubectl=$("$here/tests/fetch_kubectl" 33 2>&1) || { skip "kubectl" "$kubectl"; exit 0; }
kubectl+=/kubectl
k() { on m1 env HOME="$WORK/m1" KUBECONFIG="$WORK/admin.conf" timeout 60 "$kubectl" "$@"; }

# Requests for certificates: an administrator approves one; a kubelet's own needs no approval.
if command -v openssl > /dev/null; then
    request() { # NAME SUBJECT SIGNER [KUBECTL FLAGS]
        openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$WORK/$1.key" -subj "$2" -out "$WORK/$1.csr" 2> /dev/null
        printf 'apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: {name: %s}\nspec: {signerName: %s, expirationSeconds: 3600, usages: [digital signature, client auth], request: %s}\n' \
            "$1" "$3" "$(base64 -w0 "$WORK/$1.csr")" > "$WORK/$1.yaml"
        k create "${@:4}" -f "$WORK/$1.yaml" 2>&1
    }
    certificate() { k get csr "$1" -o jsonpath='{.status.certificate}' | base64 -d > "$WORK/$1.crt"; [ -s "$WORK/$1.crt" ]; }
    client=kubernetes.io/kube-apiserver-client
    check_text "a request makes no user a master" 'signer with system:masters group is not allowed' "$(request root /O=system:masters/CN=x $client)"
    check_text "a certificate is asked for" 'anna created' "$(request anna /O=dev/CN=anna $client)"
    check_text "kubectl approves the request" 'anna approved' "$(k certificate approve anna 2>&1)"
    check "the certificate is signed" until_true 10 certificate anna
    check_text "the gateway accepts it" 'User \\"anna\\" cannot list' "$(as anna GET /api/v1/pods)"
    request late /O=system:nodes/CN=system:node:m1 $client-kubelet --as=system:node:m1 --as-group=system:nodes > /dev/null
    check "a kubelet's own certificate is signed without approval" until_true 10 certificate late
    check_text "and accepted" '"name":"m1"' "$(as late GET /api/v1/nodes/m1)"
    request wrong /O=dev/CN=eve $client-kubelet > /dev/null
    k certificate approve wrong > /dev/null 2>&1
    check_text "a subject that the signer refuses fails" 'subject organization is not system:nodes' \
        "$(k wait csr wrong --for=condition=Failed --timeout=10s > /dev/null; k get csr wrong -o yaml)"
fi
check_text "kubectl prints a table" '^m1 +Ready ' "$(k get nodes 2>&1)"
check "kubectl creates a deployment" k create deployment web --image=nginx --replicas=2
check "and waits for its rollout" k rollout status deployment/web --timeout=50s
check_text "kubectl get -o wide" 'nginx +app=web' "$(k get deployment web -o wide 2>&1)"
check "kubectl scales" k scale deployment web --replicas=1
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: file}\ndata: {a: "1"}\n' > "$WORK/file.yaml"
check_text "kubectl applies a file" 'configmap/file created' "$(k apply -f "$WORK/file.yaml" 2>&1)"
check_text "a second time changes nothing" 'configmap/file unchanged' "$(k apply -f "$WORK/file.yaml" 2>&1)"
sed -i 's/"1"/"2"/' "$WORK/file.yaml"
check_text "a changed one is merged" 'configmap/file configured' "$(k apply -f "$WORK/file.yaml" 2>&1)"
check_text "kubectl applies it on the server side" 'configmap/file serverside-applied' "$(k apply --server-side -f "$WORK/file.yaml" 2>&1)"
check_text "kubectl explains a field" 'FIELD: replicas <integer>' "$(k explain deployment.spec.replicas 2>&1)"
check_text "kubectl describes a pod" 'Successfully assigned' "$(k describe pods -l app=web 2>&1)"
check_text "kubectl reads logs" 'start worker process' "$(k logs deployment/web 2>&1)"
check_text "kubectl runs a command" '^nginx$' "$(k exec deployment/web -- cat /proc/1/comm 2>&1)"
check_text "its input arrives" '^words$' "$(echo words | k exec -i deployment/web -- cat 2>&1)"
k exec deployment/web -- sh -c 'exit 7' > /dev/null 2>&1
check_text "its exit code comes back" '^7$' "$?"
check_text "and the reason if it does not start" 'executable file not found' "$(k exec deployment/web -- nosuch 2>&1)"
web=$(k get pods -l app=web -o 'jsonpath={.items[0].metadata.name}')
check_text "a log without new lines has its headers" '^200$' \
    "$(as admin GET "/api/v1/namespaces/default/pods/$web/log?follow=true&tailLines=0" --max-time 3 2> /dev/null)"
check_text "a megabyte comes whole" '^1000000$' "$(k exec deployment/web -- head -c 1000000 /dev/zero 2> /dev/null | wc -c)"
check_text "kubectl deletes and waits" 'deployment.apps "web" deleted' "$(k delete deployment web 2>&1)"

# A patch may use the kinds that the gateway has read a moment ago, but not if they would refuse it.
gears=/apis/example.com/v1/gears definitions=/apis/apiextensions.k8s.io/v1/customresourcedefinitions
gear_versions() { # MORE-OF-THE-VERSION PROPERTIES
    printf '[{"name":"v1","served":true,"storage":true,%s"schema":{"openAPIV3Schema":{"type":"object","properties":{%s}}}}]' "$1" "$2"
}
in_a_row() { # VERSIONS PATH PATCH: reads the gear, changes its definition and patches it, on one connection
    local same=(-sS --max-time 10 --cacert "$WORK/ca.crt" --cert "$WORK/admin.crt" --key "$WORK/admin.key")
    local patch=(-X PATCH -H 'Content-Type: application/merge-patch+json')
    on m1 curl "${same[@]}" -o /dev/null "$URL$gears/a" \
        --next "${same[@]}" "${patch[@]}" -o /dev/null -d "{\"spec\":{\"versions\":$1}}" "$URL$definitions/gears.example.com" \
        --next "${same[@]}" "${patch[@]}" -d "$3" "$URL$gears/$2"
}
as admin POST $definitions "${json[@]}" -d "{\"metadata\":{\"name\":\"gears.example.com\"},\"spec\":{\"group\":\"example.com\",\"scope\":\"Cluster\",
    \"names\":{\"plural\":\"gears\",\"kind\":\"Gear\"},\"versions\":$(gear_versions '' '')}}" > /dev/null
await 10 as admin POST $gears -f "${json[@]}" -d '{"apiVersion":"example.com/v1","kind":"Gear","metadata":{"name":"a"}}'
check_text "a strict patch may set a field that was defined a moment ago" '"teeth":7' \
    "$(in_a_row "$(gear_versions '' '"teeth":{"type":"integer"}')" 'a?fieldValidation=Strict' '{"teeth":7}')"
check_text "a patch may use a subresource that was defined a moment ago" '"status":\{\}' \
    "$(in_a_row "$(gear_versions '"subresources":{"status":{}},' '"status":{"type":"object"}')" a/status '{"status":{}}')"
sleep 6 # leaders without a rival are silent
check "idle leaders are healthy" prints_no_line 'no leader' as admin GET /api/v1/componentstatuses
