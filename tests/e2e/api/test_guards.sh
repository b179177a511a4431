#!/usr/bin/env bash
# Rights and limits over HTTPS: groups of certificates, bodies of refused requests, warnings, tokens of
# nodes, and watches and lists that are not read.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
printf '%s\n' 't-admin,admin,1,"system:masters"' 't-team,team,2,"devs"' 't-node,system:node:n1,3,"system:nodes"' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
check "troupe up starts a cluster" m1_up
api() { # TOKEN METHOD PATH [CURL OPTIONS…]: prints the headers and the body in one line
    on m1 curl -ski -m 60 ${1:+-H "Authorization: Bearer $1"} -X "$2" "https://127.0.0.1:6443$3" \
        -H "Content-Type: application/${TYPE:-json}" "${@:4}" | tr -d '\r\n' | tr -s ' '
}
answers() { local code=$1; shift; api "$@" | grep -q "^HTTP/2 $code "; } # CODE TOKEN METHOD PATH…
await 60 answers 200 t-admin GET /api/v1/namespaces/default/serviceaccounts/default
DEFAULT=/api/v1/namespaces/default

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

# ---- nodes
token() { # ACCOUNT POD AUDIENCES
    api t-node POST "$DEFAULT/serviceaccounts/$1/token" -d '{"spec":{"audiences":['"$3"'],"boundObjectRef":{"apiVersion":"v1",
        "kind":"Pod","name":"'"$2"'","uid":"'"$(ctl get pod "$2" -o jsonpath='{.metadata.uid}')"'"}}}'
}
check_text "a node gets the token of its pod" '^HTTP/2 201 ' "$(token default a '')"
check_text "and one for the audience of a volume" '^HTTP/2 201 ' "$(token default c '"vault"')"
check_text "but none for another audience" '^HTTP/2 403 .*not found in pod spec' "$(token default a '"vault"')"
check_text "or another account" '^HTTP/2 403 .*different service account' "$(token robot a '')"
check_text "a node asks for no certificate with another name" '^HTTP/2 403 .*CN=system:node:n1' \
    "$(api t-node POST $REQUESTS -d "$(signing_request other kube-apiserver-client-kubelet)")"
check_text "a node does not register with a protected label" '^HTTP/2 403 .*set the following labels' \
    "$(api t-node POST /api/v1/nodes -d '{"metadata":{"name":"n1","labels":{"node-role.kubernetes.io/a":""}}}')"

# ---- watches that are not read
# Small buffers in the lab's network namespace: the kernel takes little of a watch.
on m1 sh -c 'echo 4096 262144 524288 > /proc/sys/net/ipv4/tcp_wmem'
data=$(head -c 1000000 /dev/zero | base64 -w0)
for i in $(seq 16); do
    printf '{"metadata":{"name":"s%s"},"data":{"a":"%s"}}' "$i" "$data" > "$WORK/secret"
    answers 201 t-admin POST $DEFAULT/secrets -d "@$WORK/secret" || not_ok "a Secret of 1 MB is created"
done
# Opens watches, waits until each has begun, and then reads them. Prints how many had all Secrets.
complete_watches() { # COUNT
    on m1 python3 - "$1" <<'END'
import http.client, socket, ssl, sys
context, watches = ssl._create_unverified_context(), []
for _ in range(int(sys.argv[1])):
    link = http.client.HTTPSConnection("127.0.0.1", 6443, context=context, timeout=60)
    link.connect()
    link.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 128 << 10)
    link.request("GET", "/api/v1/namespaces/default/secrets?watch=1", headers={"Authorization": "Bearer t-team"})
    watches.append((link, link.getresponse()))
complete = 0
for link, response in watches[:4] + watches[4:][-4:]:
    try:
        complete += all(response.readline().endswith(b"}\n") for _ in range(16))
    except (OSError, http.client.HTTPException):
        pass
    link.close()
print(complete)
END
}
check_text "8 watches that are read late are complete: each holds a few MiB" '^8$' "$(complete_watches 8)"
check_text "of 80 the first 4 are cut off, and the last 4 are complete" '^4$' "$(complete_watches 80)"

# ---- lists that are not read
# Each list has 20 MiB: four fill the pool, and one is outside of it.
check_text "a sixth list waits until an unread one is cut off; a small one does not wait" \
    '^small: 200, cut off: [1-5], sixth: 16, at once: 8$' "$(on m1 python3 - <<'END'
import concurrent.futures, http.client, json, socket, ssl
context = ssl._create_unverified_context()
def ask(plural):
    link = http.client.HTTPSConnection("127.0.0.1", 6443, context=context, timeout=60)
    link.connect()
    link.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 128 << 10)
    link.request("GET", "/api/v1/namespaces/default/" + plural, headers={"Authorization": "Bearer t-team"})
    return link
def count_items(response):
    try:
        return len(json.load(response)["items"])
    except (OSError, http.client.HTTPException):
        return 0
links = []
for _ in range(5):
    link = ask("secrets")
    links.append((link, link.getresponse()))
sixth, small = ask("secrets"), ask("serviceaccounts")
code = small.getresponse().status
late = sixth.getresponse()
cut_off = sum(count_items(response) != 16 for _, response in links)
items = count_items(late)
def is_complete(link):
    return count_items(link.getresponse()) == 16
with concurrent.futures.ThreadPoolExecutor(8) as threads:
    complete = sum(threads.map(is_complete, [ask("secrets") for _ in range(8)]))
print(f"small: {code}, cut off: {cut_off}, sixth: {items}, at once: {complete}")
END
)"
