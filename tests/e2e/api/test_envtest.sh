#!/usr/bin/env bash
# What Go's envtest expects of etcd and kube-apiserver, asked of the folder that `troupe dev assets` makes.
# shellcheck disable=SC2016
. "$(dirname "$0")/../lab.sh"
. "$here/tests/e2e/dev.sh"

# ---- the folder ---------------------------------------------------------------------------------------------------
check_text "the folder's path is printed" "^$PWD/assets$" "$(user troupe dev assets assets)"
user sh -c 'mkdir real; echo mine > real/etcd'
check_text "a real etcd is not replaced" "exists.* mine$" "$(user troupe dev assets real 2>&1) $(< real/etcd)"
check "etcd's help has --unsafe-no-fsync" user sh -c 'assets/etcd --help | grep -E "^\s*--unsafe-no-fsync\b"'
check "kube-apiserver's help lacks --insecure-port" prints_no_line insecure-port user assets/kube-apiserver --help

# ---- certificates, as envtest makes them ----------------------------------------------------------------------------
certificate() { # NAME SUBJECT [OPTIONS…]
    user openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -keyout "$1.key" -out "$1.crt" -subj "$2" "${@:3}" 2> /dev/null
}
for ca in serving clients sa other; do certificate $ca /CN=$ca; done
leaf=(-addext "basicConstraints=critical,CA:FALSE")
certificate apiserver /CN=localhost -CA serving.crt -CAkey serving.key "${leaf[@]}" -addext subjectAltName=IP:127.0.0.1
certificate admin /CN=admin/O=system:masters -CA clients.crt -CAkey clients.key "${leaf[@]}"
certificate ann /CN=ann -CA clients.crt -CAkey clients.key "${leaf[@]}"
certificate stranger /CN=admin/O=system:masters -CA other.crt -CAkey other.key "${leaf[@]}"

url=https://127.0.0.1:7443
flags=(--allow-privileged=true --authorization-mode=RBAC --bind-address=127.0.0.1 --cert-dir="$PWD" --client-ca-file="$PWD/clients.crt"
    --disable-admission-plugins=ServiceAccount --etcd-servers=http://127.0.0.1:2379 --secure-port=7443 --service-account-issuer="$url/"
    --service-account-signing-key-file="$PWD/sa.key" --service-cluster-ip-range=10.0.0.0/24)
as() { on h1 curl -sS --max-time "$(limit_s 10)" --cacert serving.crt --cert "$1.crt" --key "$1.key" -H 'Content-Type: application/yaml' "$url$2" "${@:3}"; } # USER PATH [OPTIONS…]
get() { as admin "$@" | tr -d ' \n'; }
post() { get "$1" --data-binary "$2"; } # PATH YAML
shows() { get "$2" | grep -E -- "$1"; } # REGEX PATH
start_apiserver() { background api assets/kube-apiserver "${flags[@]}" --service-account-key-file="$PWD/sa.crt" && await 60 on h1 curl -fk $url/healthz; }
refusal() { user timeout 60 assets/kube-apiserver "${flags[@]}" "$@" 2>&1; }

# ---- start ------------------------------------------------------------------------------------------------------------
check_text "without etcd it does not start" "etcd-servers.*refused" "$(refusal)"
background etcd assets/etcd --advertise-client-urls=http://127.0.0.1:2379 --data-dir="$PWD/data" --listen-client-urls=http://127.0.0.1:2379 \
    --listen-peer-urls=http://127.0.0.1:2380 --unsafe-no-fsync=true
check "etcd is healthy" until_true 30 on h1 curl -f http://127.0.0.1:2379/health
check_text "an unknown flag is refused" "max-requests-inflight: Troupe has no such setting" "$(refusal --max-requests-inflight=1)"
check_text "a plugin that must run" '"RBAC" cannot be disabled' "$(refusal --disable-admission-plugins=RBAC)"
check_text "another key for tokens" "verifies tokens only with" "$(refusal --service-account-key-file=other.crt)"
check_text "a certificate with the wrong key" "private key is another" "$(refusal --tls-cert-file=apiserver.crt --tls-private-key-file=other.key)"
start_apiserver
check_text "once it is healthy, it has its first objects, in the given range" '"clusterIP":"10.0.0.1"' "$(get /api/v1/namespaces/default/services/kubernetes)"

# ---- users ------------------------------------------------------------------------------------------------------------
pods=/api/v1/namespaces/default/pods
check_text "a user without a role is forbidden" 'User .*ann.* cannot list' "$(as ann $pods)"
check_text "a certificate of another CA is not accepted" "Unauthorized|system:anonymous" "$(as stranger $pods)"
post /api/v1/namespaces/default/serviceaccounts '{metadata: {name: robot}}' > /dev/null
token=$(post /api/v1/namespaces/default/serviceaccounts/robot/token '{spec: {}}' | sed 's/.*"token":"\([^"]*\)".*/\1/')
check_text "a token is accepted" "system:serviceaccount:default:robot" "$(on h1 curl -sk -H "Authorization: Bearer $token" $url$pods)"
check_text "its issuer is the given one" "\"iss\":\"$url/\"" "$(cut -d. -f2 <<< "$token" | basenc -d --base64url 2> /dev/null)"
x=$(openssl pkey -in sa.key -pubout -outform DER | tail -c 64 | head -c 32 | basenc --base64url | tr -d =)
check_text "and so is its key" "\"x\":\"$x\"" "$(get /openid/v1/jwks)"
check_text "also with a slash, as generated clients ask" "\"x\":\"$x\"" "$(get /openid/v1/jwks/)"

# ---- objects and webhooks ------------------------------------------------------------------------------------------------
spec='spec: {containers: [{name: c, image: x}]}'
check_text "a pod needs no service account" '"phase":"Pending"' "$(post $pods "{metadata: {name: p}, $spec}")"
check_text "a dry run may have a resourceVersion" '"phase":"Pending"' "$(post "$pods?dryRun=All" "{metadata: {name: q, resourceVersion: '7'}, $spec}")"
post /apis/apps/v1/namespaces/default/deployments "{metadata: {name: web}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, $spec}}}" > /dev/null
cp "$here/tests/e2e/webhook_server.py" .
background hook python3 webhook_server.py 9443 apiserver.crt apiserver.key
await 30 grep -q listening hook.out
client() { echo "clientConfig: {url: 'https://127.0.0.1:9443/$1', caBundle: $(base64 -w0 serving.crt)}"; } # PATH
hook() { # RESOURCE PATH
    post "/apis/admissionregistration.k8s.io/v1/$1" "{metadata: {name: h}, webhooks: [{name: h.example.com, $(client "$2"), sideEffects: None,
        admissionReviewVersions: [v1], rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}]}]}" > /dev/null
}
hook mutatingwebhookconfigurations label
hook validatingwebhookconfigurations //check # envtest joins a slash and a path that begins with one
maps=/api/v1/namespaces/default/configmaps
check_text "a webhook changes an object" '"seen":"yes"' "$(post $maps '{metadata: {name: a}}')"
check_text "a webhook refuses one" "forbiddenbyitslabel" "$(post $maps '{metadata: {name: b, labels: {forbidden: x}}}')"
check_text "it is called with single slashes, as Go's server needs it" '"POST /check' "$(< hook.out)"
version() { echo "{name: $1, served: true, storage: $2, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}"; }
post /apis/apiextensions.k8s.io/v1/customresourcedefinitions "{metadata: {name: widgets.example.com}, spec: {group: example.com, scope: Cluster,
    names: {plural: widgets, kind: Widget}, versions: [$(version v1 true), $(version v2 false)],
    conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], $(client convert)}}}}" > /dev/null
await 30 shows widgets /apis/example.com/v1
post /apis/example.com/v1/widgets '{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, spec: {size: 3}}' > /dev/null
check_text "a webhook converts one" '"width":3' "$(get /apis/example.com/v2/widgets/w)"
get /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com -X DELETE > /dev/null
check "a definition is deleted with its objects" until_true 30 shows '"items":\[\]' /apis/apiextensions.k8s.io/v1/customresourcedefinitions
check_text "no controller has acted" '"items":\[\]' "$(get /apis/apps/v1/replicasets)"

# ---- a restart, with controllers --------------------------------------------------------------------------------------------
signal TERM api
check_text "SIGTERM ends it" "^0$" "$(exit_code api)"
user troupe dev assets assets --controllers > /dev/null
start_apiserver
check "the objects outlive a restart, and now pods run" until_true 30 shows '"readyReplicas":1' /apis/apps/v1/namespaces/default/deployments/web
signal TERM api; signal TERM etcd; signal TERM hook
check "nothing is left" until_true 30 is_clean

background test sh -c 'assets/etcd --data-dir=data --listen-client-urls=http://127.0.0.1:2379 &
    until curl -sf http://127.0.0.1:2379/health; do sleep 0.05; done; assets/kube-apiserver "$@" & wait' - "${flags[@]}"
await 60 on h1 curl -fk $url/healthz
signal KILL test
check "both end when the test is killed" until_true 30 is_clean
