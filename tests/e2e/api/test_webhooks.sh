#!/usr/bin/env bash
# Webhooks as users run them: one at an address of its own, one in a pod behind a service.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lab.sh"
lab_m1
printf '127.0.0.1 localhost\n::1 hook.test\n127.0.0.1 hook.test\n' > "$WORK/hosts"
on m1 sh -c "mount --make-rslave / && mount --make-rshared / && mount --bind $WORK/hosts /etc/hosts"
check "troupe up starts a cluster" m1_up
await 20 m1_ready || exit 1

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=hook \
    -addext 'subjectAltName=DNS:hook.default.svc,DNS:hook.test,IP:127.0.0.1' -keyout "$WORK/hook.key" -out "$WORK/hook.crt" 2> /dev/null
AUTHORITIES=$(base64 -w0 "$WORK/hook.crt")
cp "$here/tests/e2e/webhook_server.py" "$WORK/"
on m1 python3 "$WORK/webhook_server.py" 8443 "$WORK/hook.crt" "$WORK/hook.key" > "$WORK/hook.log" 2>&1 &
until_true 10 grep -q listening "$WORK/hook.log" > /dev/null || not_ok "the webhook listens"

configuration() { # KIND NAME CLIENT-CONFIG [MORE]
    cat << Y
kind: $1
apiVersion: admissionregistration.k8s.io/v1
metadata: {name: $2}
webhooks:
- name: $2.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {caBundle: $AUTHORITIES, $3}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps]}]
  ${4:-}
Y
}
configuration MutatingWebhookConfiguration label 'url: "https://127.0.0.1:8443/label"' | ctl apply -f - > /dev/null
check "an object that a webhook changes is made" ctl create configmap first
check_text "it has the webhook's label" '^yes$' "$(ctl get configmap first -o 'jsonpath={.metadata.labels.seen}')"
configuration MutatingWebhookConfiguration label 'url: "https://127.0.0.1:8443/label/beta"' | sed 's/Versions: .v1.$/Versions: [v9, v1beta1, v1]/' | ctl apply -f - > /dev/null
check_text "a webhook gets the first version of reviews that both know" '^yes$' "$(ctl create configmap beta -o 'jsonpath={.metadata.labels.seen}' 2>&1)"
configuration MutatingWebhookConfiguration label 'url: "https://hook.test:8443/label"' | ctl apply -f - > /dev/null
check_text "the next address of a host is tried if the first refuses" '^yes$' "$(ctl create configmap by-name -o 'jsonpath={.metadata.labels.seen}' 2>&1)"
flawed() { # PORT FLAW [OPENSSL FLAGS]
    local port=$1 flaw=$2; shift 2
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=hook.test "$@" \
        -keyout "$WORK/$port.key" -out "$WORK/$port.crt" 2> /dev/null
    on m1 python3 "$WORK/webhook_server.py" "$port" "$WORK/$port.crt" "$WORK/$port.key" > "$WORK/$port.log" 2>&1 &
    await 10 grep -q listening "$WORK/$port.log"
    AUTHORITIES=$(base64 -w0 "$WORK/$port.crt") configuration ValidatingWebhookConfiguration flawed "url: 'https://hook.test:$port/check'" |
        ctl apply -f - > /dev/null
    check_text "a certificate is refused for its $flaw" "failed to verify certificate: x509: .*$flaw" \
        "$(ctl create configmap "flawed-$port" 2>&1)"
}
flawed 8444 'Common Name'
flawed 8445 'key usage' -addext subjectAltName=DNS:hook.test -addext extendedKeyUsage=clientAuth
ctl delete validatingwebhookconfiguration flawed > /dev/null

configuration ValidatingWebhookConfiguration secrets 'url: "https://127.0.0.1:8443/check"' | sed s/configmaps/secrets/ | ctl apply -f - > /dev/null
ctl create -f - > /dev/null <<< '{kind: Secret, apiVersion: v1, type: kubernetes.io/service-account-token, metadata: {name: t, annotations: {kubernetes.io/service-account.name: default}}}'
has_token() { ctl get secret t -o 'jsonpath={.data.token}' | grep .; }
check "a Secret that a webhook checks gets its token" until_true 30 has_token

# In a pod.
host_service hook "python3, $WORK/webhook_server.py, '8443', $WORK/hook.crt, $WORK/hook.key" > "$WORK/hook.yaml"
sed -n '/^kind: Service$/,$p' "$WORK/hook.yaml" | ctl apply -f - > /dev/null
configuration ValidatingWebhookConfiguration check 'service: {namespace: default, name: hook, path: /check}' | ctl apply -f - > /dev/null
check_text "a webhook without a ready pod refuses what it should see" \
    'failed calling webhook "check.example.com": failed to call webhook: .*no endpoints available for service "hook"' \
    "$(ctl create configmap early 2>&1)"
ctl apply -f - < "$WORK/hook.yaml" > /dev/null
check "the pod that serves the webhook is ready" ctl wait --for=condition=Ready pod/hook --timeout=60s
makes() { ctl create configmap "$1" > /dev/null 2>&1; }
check "what it allows is made" until_true 10 makes second
check_text "what it refuses is not" 'admission webhook "check.example.com" denied the request: forbidden by its label' \
    "$(ctl label configmap second forbidden=1 2>&1)"
check_empty "and stays as it was" ctl get configmap second -o 'jsonpath={.metadata.labels.forbidden}'

# Webhooks and bindings are evaluated in the order of their names, so the warnings come after the refusals.
troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
for part in certificate key; do sed -n "s/.*client-$part-data: //p" "$WORK/admin.conf" | base64 -d > "$WORK/admin.$part"; done
as_admin() { on m1 curl -sSk --max-time "$(limit_s 10)" --cert "$WORK/admin.certificate" --key "$WORK/admin.key" "$@"; }
post_forbidden() {
    as_admin -i -H 'Content-Type: application/json' -d '{"metadata": {"name": "x", "labels": {"forbidden": "1"}}}' \
        "https://$IP:6443/api/v1/namespaces/default/configmaps" | tr -d '\r\n'
}
configuration ValidatingWebhookConfiguration late 'url: "https://127.0.0.1:8443/check"' | ctl apply -f - > /dev/null
configuration ValidatingWebhookConfiguration warn 'url: "https://127.0.0.1:8443/warn"' | ctl apply -f - > /dev/null
check_text "the first refusal is returned with the warnings of all webhooks" \
    'advice of a webhook.*check.example.com.. denied the request' "$(post_forbidden)"
ctl delete validatingwebhookconfigurations late warn > /dev/null
policy_object() { echo "{kind: ValidatingAdmissionPolicy$1, apiVersion: admissionregistration.k8s.io/v1, metadata: {name: $2}, spec: {$3}}"; echo ---; }
{
    policy_object "" none "validations: [{expression: 'false'}],
        matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}"
    policy_object Binding a "policyName: none, validationActions: [Deny]"
    policy_object Binding b "policyName: none, validationActions: [Deny]"
    policy_object Binding c "policyName: none, validationActions: [Warn]"
} | ctl apply -f - > /dev/null
check_text "the first denial is returned with the warnings of all policies" \
    "Validation failed .* with binding 'c'.*with binding 'a' denied request" "$(post_forbidden)"
ctl delete validatingadmissionpolicybindings a b c > /dev/null

{
    policy_object "" writer "validations: [{expression: 'false', messageExpression: request.userInfo.username}],
        matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [replicasets]}]}"
    policy_object Binding writer "policyName: writer, validationActions: [Deny]"
} | ctl apply -f - > /dev/null
ctl create deployment refused --image=busybox > /dev/null
names_account() { ctl get deployment refused -o yaml | grep 'system:serviceaccount:kube-system:deployment-controller'; }
check "a policy sees a controller as its service account" until_true 20 names_account
ctl delete deployment refused > /dev/null

{
    policy_object "" doors "validations: [{expression: 'false', messageExpression: \"has(object.path) ? 'path ' + object.path : has(object.ports) ? 'ports ' + object.ports.map(p, string(p)).join('+') : 'nothing'\"}],
        matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CONNECT], resources: ['*/proxy', pods/portforward]}]}"
    policy_object Binding doors "policyName: doors, validationActions: [Deny]"
} | ctl apply -f - > /dev/null
connect() { as_admin "https://$IP:6443/api/v1/namespaces/default/$1"; }
check_text "a policy sees the decoded path of a proxy" 'request: path /admin/a"' "$(connect 'pods/hook/proxy/%61dmin/a?b=c')"
check_text "also to a service" 'request: path /b"' "$(connect services/hook/proxy/b)"
check_text "and the ports of a port-forward" 'request: ports 22\+80\+443"' "$(connect 'pods/hook/portforward?ports=22,80&ports=443')"
check_text "if the query names them" 'request: nothing"' "$(connect pods/hook/portforward)"
check_text "a port that is no number is refused" 'is no port' "$(connect 'pods/hook/portforward?ports=22x')"
ctl delete validatingadmissionpolicybindings doors > /dev/null

configuration ValidatingWebhookConfiguration stranger 'url: "https://127.0.0.1:8443/check"' | sed "s/caBundle: [^,]*,//" | ctl apply -f - > /dev/null
check_text "a certificate of strangers is not trusted" 'failed to verify certificate' "$(ctl create configmap third 2>&1)"
ctl delete validatingwebhookconfigurations stranger check > /dev/null
check "without the webhook all is allowed again" ctl create configmap third

configuration ValidatingWebhookConfiguration doors 'url: "https://127.0.0.1:8443/connect"' |
    sed 's|operations: .*|operations: [CONNECT], resources: [pods/exec]}]|' | ctl apply -f - > /dev/null
check_text "a command that a webhook refuses does not run" 'denied the request: no exec in hook' "$(ctl exec hook -- true 2>&1)"
ctl delete validatingwebhookconfigurations doors > /dev/null
check "without the webhook it runs" ctl exec hook -- true

version() { # NAME STORED FIELD
    echo "{name: $1, served: true, storage: $2, selectableFields: [{jsonPath: .spec.$3}], schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {$3: {type: integer}}}}}}}"
}
boxes() { # V1-IS-STORED V2-IS-STORED [beta1]
    cat << Y | ctl apply -f - > /dev/null
kind: CustomResourceDefinition
apiVersion: apiextensions.k8s.io/v1
metadata: {name: boxes.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: boxes, kind: Box}
  versions: [$(version v1 "$1" size), $(version v2 "$2" width)]
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1${3:-}]
      clientConfig: {caBundle: $AUTHORITIES, service: {namespace: default, name: hook, path: /convert${3:+/beta}}}
Y
}
boxes true false
ctl wait --for=condition=Established crd/boxes.example.com --timeout=20s > /dev/null
for n in 1 2; do echo "{kind: Box, apiVersion: example.com/v$n, metadata: {name: b$n}, spec: {$([ $n = 1 ] && echo size || echo width): $n}}"; echo ---; done |
    ctl apply -f - > /dev/null
check_text "a webhook converts objects to the version that is asked for" '^1 2$' \
    "$(ctl get boxes.v2.example.com -o 'jsonpath={.items[*].spec.width}')"
check_text "and to the other one" '^1 2$' "$(ctl get boxes.v1.example.com -o 'jsonpath={.items[*].spec.size}')"
check_text "fields are selected in the version that is asked for" '^box.example.com/b2$' \
    "$(ctl get boxes.v2.example.com --field-selector spec.width=2 -o name)"
ctl get boxes.v2.example.com --field-selector spec.width=2 --watch -o name > "$WORK/seen" 2>&1 & JOBS+=($!)
await 10 grep -q b2 "$WORK/seen"
ctl patch boxes.v1.example.com b1 --type merge -p '{"spec": {"size": 2}}' > /dev/null
check "by watches as well" until_true 10 grep -q b1 "$WORK/seen"
echo "{kind: Box, apiVersion: example.com/v1, metadata: {name: b3}, spec: {size: 3}}" | ctl apply -f - > /dev/null
as_admin -X DELETE "https://$IP:6443/apis/example.com/v2/namespaces/default/boxes?fieldSelector=spec.width%3D3" > "$WORK/deleted"
check_text "and by the deletion of many" '^b1 b2$' "$(ctl get boxes.v1.example.com -o 'jsonpath={.items[*].metadata.name}')"

# ---- owners of a field that has another name in each version
patch_box() { # VERSION PATH TYPE BODY
    as_admin -X PATCH -H "Content-Type: application/$3" -d "$4" "https://$IP:6443/apis/example.com/$1/namespaces/default/boxes/$2"
}
apply_box() { patch_box "$2" "owned?fieldManager=$1" apply-patch+yaml "{kind: Box, apiVersion: example.com/$2, spec: {$3}}"; }
apply_box a v1 'size: 1' > /dev/null
check_text "managers conflict across versions" 'conflict with .*spec.size' "$(apply_box b v2 'width: 2')"
apply_box b v2 'width: 1' > /dev/null
check_text "a field stays while another version's manager owns it" '"size":1' "$(apply_box a v1 '')"
apply_box b v2 'width: 1' > /dev/null
check_text "its last manager removes it in any version" '"spec":\{\}' "$(apply_box b v1 '')"

# ---- parameters and exclusions of policies
rule() { echo "{apiGroups: ['$1'], apiVersions: ['$2'], operations: ['*'], resources: [$3]}"; }
{
    policy_object "" wide "paramKind: {apiVersion: example.com/v2, kind: Box}, validations: [{expression: '!has(params.spec.width)'}],
        matchConstraints: {resourceRules: [$(rule '*' '*' 'pods/exec, boxes')], excludeResourceRules: [$(rule example.com v1 boxes)]}"
    policy_object Binding wide "policyName: wide, validationActions: [Deny], paramRef: {name: b1, parameterNotFoundAction: Deny}"
} | ctl apply -f - > /dev/null
check "a policy gets changed parameters" ctl label boxes.v1.example.com b1 changed=1
check_text "in the version that it names" 'denied request: failed expression' "$(ctl exec hook -- true 2>&1)"
ctl patch validatingadmissionpolicy wide --type merge -p '{"spec": {"validations": [{"expression": "false"}]}}' > /dev/null
check "an exclusion holds for all versions" ctl label boxes.v2.example.com b1 excluded=1
ctl delete validatingadmissionpolicybindings wide > /dev/null

# ---- a new default, and subresources that the stored version lacks
ctl patch crd boxes.example.com --type json -p '[{"op": "add", "path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size/default", "value": 7},
    {"op": "add", "path": "/spec/versions/1/subresources", "value": {"status": {}, "scale": {"specReplicasPath": ".spec.width", "statusReplicasPath": ".status.width"}}}]' > /dev/null
check_text "a field selector sees a new default" '/owned$' "$(ctl get boxes.v1.example.com --field-selector spec.size=7 -o name)"
ctl create -f - > /dev/null << Y
{kind: Pod, apiVersion: v1, spec: {schedulerName: none, containers: [{name: c, image: nginx}]}, metadata: {name: boxed, labels: {in: box},
  ownerReferences: [{apiVersion: example.com/v2, kind: Box, name: b2, controller: true, uid: $(ctl get box b2 -o 'jsonpath={.metadata.uid}')}]}}
---
{kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: boxed}, spec: {maxUnavailable: 1, selector: {matchLabels: {in: box}}}}
Y
expects_two() { [ "$(ctl get pdb boxed -o 'jsonpath={.status.expectedPods}')" = 2 ]; }
check "a disruption budget reads the scale of a custom owner" until_true 30 expects_two
check_text "only one version has /status" '"width":2' "$(patch_box v2 b2/status merge-patch+json '{"spec": {"width": 9}}')"
check_text "and /scale" '"replicas":4' "$(patch_box v2 b2/scale merge-patch+json '{"spec": {"replicas": 4}}')"
patch_box v2 'b2/scale?fieldManager=a&force=true' apply-patch+yaml '{kind: Scale, apiVersion: autoscaling/v1, spec: {replicas: 5}}' > /dev/null
check_text "which changes the stored field" '^5$' "$(ctl get boxes.v1.example.com b2 -o 'jsonpath={.spec.size}')"

ctl create namespace old > /dev/null
echo "{kind: Box, apiVersion: example.com/v1, metadata: {name: b, namespace: old}, spec: {size: 1}}" | ctl apply -f - > /dev/null
boxes false true beta1
check_text "a conversion can be asked for in v1beta1" '^1$' "$(ctl get boxes.v2.example.com b -n old -o 'jsonpath={.spec.width}' 2>&1)"
check "a namespace with an object of the former stored version can go" ctl delete namespace old --timeout=20s
ctl patch crd boxes.example.com --type json -p '[{"op": "replace", "path": "/spec/versions/0/served", "value": false}]' > /dev/null
check "the garbage collector follows a kind whose first version is no longer served" \
    ctl delete boxes.v2.example.com b2 --cascade=foreground --timeout="$(limit_s 30)s"
