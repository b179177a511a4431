#!/usr/bin/env bash
# Rights and limits over HTTPS: groups of certificates, bodies of refused requests, warnings, tokens of
# nodes, large bodies, lists and watches, and requests that end early.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/rude_lab.sh
. "$(dirname "$0")/../rude_lab.sh"
lab_m1
rude_lab_up

# ---- a comma in a name
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$WORK/key" -out "$WORK/request" \
    -subj '/CN=Doe, Carl/O=devs,system:masters' 2> /dev/null
signing_request() { # NAME SIGNER
    printf '{"metadata":{"name":"%s"},"spec":{"signerName":"kubernetes.io/%s","usages":["client auth"],"request":"%s"}}' \
        "$1" "$2" "$(base64 -w0 "$WORK/request")"
}
REQUESTS=/apis/certificates.k8s.io/v1/certificatesigningrequests
api t-admin POST $REQUESTS -d "$(signing_request carl kube-apiserver-client)" > /dev/null
TYPE=merge-patch+json api t-admin PATCH $REQUESTS/carl/approval \
    -d '{"status":{"conditions":[{"type":"Approved","status":"True","reason":"Test"}]}}' > /dev/null
is_signed() { ctl get csr carl -o jsonpath='{.status.certificate}' | base64 -d > "$WORK/cert"; [ -s "$WORK/cert" ]; }
await 60 is_signed
carl=(--cert "$WORK/cert" --key "$WORK/key")
check "an organization with a comma makes no administrator" answers 403 '' GET /api/v1/secrets "${carl[@]}"
check_text "it is one group" '"username": ?"Doe, Carl".*\[ ?"devs,system:masters", ?"system:authenticated"' \
    "$(api '' POST /apis/authentication.k8s.io/v1/selfsubjectreviews "${carl[@]}" -d '{}')"

# ---- bodies
{ printf 'metadata: {name: x}\ndata:\n  a: &a x%099999d\n' 0; seq -f '  k%g: *a' 1000; } > "$WORK/aliases"
check_text "aliases count in bytes" '^HTTP/2 400 .*aliases repeat more than' \
    "$(TYPE=yaml api t-admin POST $DEFAULT/configmaps --data-binary "@$WORK/aliases")"
# The parser's warning would show in the refusal.
refusal=$(api t-team POST $DEFAULT/configmaps -d '{"metadata":{"name":"x"},"unknown":1}')
check_text "a user without rights is refused" '^HTTP/2 403 ' "$refusal"
check "before the body is parsed" test "${refusal/unknown field/}" = "$refusal"
ctl create rolebinding team --clusterrole=edit --user=team > /dev/null
await 60 answers 200 t-team GET $DEFAULT/configmaps
check_text "with rights it is parsed" '^HTTP/2 201 .*unknown field' \
    "$(api t-team POST $DEFAULT/configmaps -d '{"metadata":{"name":"x"},"unknown":1}')"
ctl create role narrow --verb=patch --resource=namespaces > /dev/null
ctl create role sweeper --verb=deletecollection --resource=configmaps > /dev/null
for role in narrow sweeper; do ctl create rolebinding $role --role=$role --group=system:authenticated > /dev/null; done
await 60 answers 200 '' DELETE "$DEFAULT/configmaps?fieldSelector=metadata.name=x" "${carl[@]}" -d '{}'
TYPE=merge-patch+json check "a role in a namespace holds for the namespace itself" answers 200 '' PATCH $DEFAULT "${carl[@]}" -d '{}'

# ---- control characters
ctl create -f - > /dev/null <<< '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"escapes"},"data":{"k":"x\u001b[31m\ry"}}'
check_text "describe shows control characters" 'x\^\[\[31m\\ry' "$(ctl describe configmap escapes)"
check_text "and so do custom columns" 'x\^\[\[31m\\ry' "$(ctl get configmap escapes -o custom-columns=K:.data.k)"

# ---- warnings
ctl create -f - > /dev/null <<'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.shop.example, finalizers: [definitions.shop.example]}
spec:
  group: shop.example
  scope: Namespaced
  names: {plural: gadgets, kind: Gadget}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
END
GADGETS=/apis/shop.example/v1/namespaces/default/gadgets
await 60 answers 200 t-admin GET $GADGETS
check_text "a custom object may have a finalizer without a slash" '^HTTP/2 201 .*prefer a domain-qualified finalizer name' \
    "$(api t-admin POST $GADGETS -d '{"apiVersion":"shop.example/v1","kind":"Gadget","metadata":{"name":"a","finalizers":["shop.example"]}}')"

pod() { # NAME FIELDS-OF-THE-SPEC
    api t-admin POST $DEFAULT/pods -d '{"metadata":{"name":"'"$1"'"},"spec":{"nodeName":"n1",'"$2"'"containers":[{"name":"c","image":"i"}]}}' > /dev/null
}
api t-admin POST /api/v1/nodes -d '{"metadata":{"name":"n1"}}' > /dev/null
ctl create serviceaccount robot > /dev/null
pod a '"hostPID":true,'
pod b '"hostPID":true,"serviceAccountName":"robot",'
pod c '"volumes":[{"name":"v","projected":{"sources":[{"serviceAccountToken":{"audience":"vault","path":"t"}}]}}],'
check_text "a stricter level names the pods that violate it" 'existing pods in namespace .*a \(and 1 other pod\): host namespaces' \
    "$(TYPE=merge-patch+json api t-admin PATCH $DEFAULT -d '{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"baseline"}}}')"
check_text "a template that violates it gets a warning" '^HTTP/2 201 .*would violate PodSecurity' \
    "$(api t-admin POST $DEFAULT/podtemplates -d '{"metadata":{"name":"t"},"template":{"spec":{"hostPID":true,"containers":[{"name":"c","image":"i"}]}}}')"

# ---- rights that a request needs beside its own
ctl apply -f - > /dev/null << E2
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: ben}, rules: [{apiGroups: [""], resources: [pods/exec], verbs: [get]},
  {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/approval, certificatesigningrequests/status], verbs: [patch]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ben}, subjects: [{kind: User, name: ben}],
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ben}}
E2
as_ben() { TYPE=merge-patch+json api t-admin "$@" -H 'Impersonate-User: ben'; }
api t-admin POST $REQUESTS -d "$(signing_request other legacy | sed 's,kubernetes.io/legacy,example.com/own,')" > /dev/null
check_text "an approval needs the right for the signer" '^HTTP/2 403 .*not permitted to approve' \
    "$(as_ben PATCH $REQUESTS/other/approval -d '{"status":{"conditions":[{"type":"Approved","status":"True"}]}}')"
check_text "and so does a signature" '^HTTP/2 403 .*not permitted to sign' \
    "$(as_ben PATCH $REQUESTS/other/status -d '{"status":{"conditions":[{"type":"Failed","status":"True"}]}}')"
check_text "exec by WebSocket needs the verb create" '^HTTP/1.1 403 .*cannot create resource .{1,2}pods/exec' \
    "$(as_ben GET "$DEFAULT/pods/a/exec?command=id&stdout=true" --http1.1 -H 'Connection: Upgrade' -H 'Upgrade: websocket' \
        -H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==' -H 'Sec-WebSocket-Protocol: v5.channel.k8s.io')"
check_text "a Service's name may begin with a digit" '^HTTP/2 201 ' \
    "$(api t-admin POST "$DEFAULT/services?dryRun=All" -d '{"metadata":{"name":"1st"},"spec":{"ports":[{"port":1}]}}')"
check_text "a new ServiceCIDR has no status from its client" '^HTTP/2 201 .*"status": ?\{ ?\}' \
    "$(api t-admin POST '/apis/networking.k8s.io/v1/servicecidrs?dryRun=All' -d '{"metadata":{"name":"c"},"spec":{"cidrs":["10.97.0.0/24"]},
        "status":{"conditions":[{"type":"Ready","status":"True","reason":"Mine","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}')"

# ---- nodes
token() { # ACCOUNT POD AUDIENCES
    api t-node POST "$DEFAULT/serviceaccounts/$1/token" -d '{"spec":{"audiences":['"$3"'],"boundObjectRef":{"apiVersion":"v1",
        "kind":"Pod","name":"'"$2"'","uid":"'"$(ctl get pod "$2" -o jsonpath='{.metadata.uid}')"'"}}}'
}
check_text "a node gets the token of its pod" '^HTTP/2 201 ' "$(token default a '')"
check_text "and one for the audience of a volume" '^HTTP/2 201 ' "$(token default c '"vault"')"
check_text "but none for another audience" '^HTTP/2 403 .*not found in pod spec' "$(token default a '"vault"')"
check_text "or another account" '^HTTP/2 403 .*different service account' "$(token robot a '')"
check_text "a token is for the account with the UID that the request names" '^HTTP/2 409 .*does not match the UID of the service account' \
    "$(api t-admin POST $DEFAULT/serviceaccounts/default/token -d '{"metadata":{"uid":"other"},"spec":{}}')"
check_text "a node asks for no certificate with another name" '^HTTP/2 403 .*CN=system:node:n1' \
    "$(api t-node POST $REQUESTS -d "$(signing_request other kube-apiserver-client-kubelet)")"
check_text "a node does not register with a protected label" '^HTTP/2 403 .*set the following labels' \
    "$(api t-node POST /api/v1/nodes -d '{"metadata":{"name":"n1","labels":{"node-role.kubernetes.io/a":""}}}')"

# ---- large bodies
check_text "the body of a refused request is not kept" '^codes \[403\], held 0$' "$(rude refused_uploads)"
printf '{"metadata":{"name":"padded"}}%3000000s' '' > "$WORK/body"
check "one without a length is taken" answers 201 t-team POST $DEFAULT/configmaps -T - < "$WORK/body"
check "up to the limit" answers 413 t-team POST $DEFAULT/configmaps -T - < <(cat "$WORK/body" "$WORK/body")
# At this rate the answer comes in time only if it does not wait for the body.
check "a refusal does not wait for the body" answers 403 '' POST $DEFAULT/pods/a:80/proxy/ --limit-rate 20k -m 30 -T "$WORK/body"

# ---- large answers
rude_secrets
check_text "a list that is sent in parts is the same in each form" '^16 items, wrong: \[\]$' "$(rude list_forms)"
check_text "watches that are read late are complete" '^complete \[True, True\], cut off 0$' "$(rude complete_watches 8)"
check_text "of many, a user loses its oldest" '^complete \[True, True\], cut off [1-9]' "$(rude complete_watches 70)"

# ---- requests that end early
# With few seats, most of them wait for it.
ctl patch prioritylevelconfiguration global-default --type=merge \
    -p '{"spec":{"limited":{"nominalConcurrencyShares":1,"borrowingLimitPercent":0}}}' > /dev/null
check_text "no seat or share is lost" '^nothing is held$' "$(rude endings)"

# ---- the addresses of the API
gateway_lease() { # NAMESPACE HOLDER SECONDS
    ctl create -f - > /dev/null <<< "{kind: Lease, apiVersion: coordination.k8s.io/v1,
        metadata: {name: gateway-a, namespace: $1, labels: {troupe.io/gateway: 'true'}},
        spec: {holderIdentity: '$2', leaseDurationSeconds: $3, renewTime: '2020-01-01T00:00:00.000000Z'}}"
}
external() { # ADDRESS PORT
    api t-team POST "$DEFAULT/services?dryRun=All" -d "{\"metadata\":{\"name\":\"x\"},\"spec\":{\"externalIPs\":[\"$1\"],\"ports\":[{\"port\":$2}]}}"
}
gateway_lease default 192.0.2.7:8080 2000000000
gateway_lease kube-system 192.0.2.9:8443 1
check_text "externalIPs cannot take a master's API at another port" 'the cluster uses 192.0.2.9:8443' "$(external 192.0.2.9 8443)"
check_text "that port is free at other addresses" '^HTTP/2 201 ' "$(external 192.0.2.8 8443)"
check_text "a tenant's Lease reserves nothing" '^HTTP/2 201 ' "$(external 192.0.2.7 8080)"
ctl delete endpoints kubernetes --wait=false > /dev/null
await 20 ctl get endpoints kubernetes
check_text "and is no endpoint of the API" " $IP:6443 " "$(ctl get endpoints kubernetes)"

# ---- handshakes
check_text "plain HTTP gets 400" 'HTTP request to an HTTPS server.*400$' "$(on m1 curl -s -w '%{http_code}' http://127.0.0.1:6443/ | tr -d '\n')"
check_text "a failed handshake gets an alert" 'alert handshake failure' \
    "$(on m1 openssl s_client -connect 127.0.0.1:6443 -tls1_2 -cipher AES128-SHA < /dev/null 2>&1)"
