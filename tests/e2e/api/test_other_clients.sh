#!/usr/bin/env bash
# Java's fabric8 client and Python's kopf, unmodified. KOPF_PYTHON names a Python that has kopf.
. "$(dirname "$0")/../lab.sh"
lab_m1_up
troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
client() { on m1 env HOME="$WORK/m1" KUBECONFIG="$WORK/admin.conf" "$@"; }
await 60 ctl get serviceaccount default
ctl run web --image=nginx --port=80 > /dev/null
await 60 ctl wait --for=condition=Ready pod/web

# ---- fabric8
if jars=$("$here/tests/fetch_fabric8" 2>&1); then
    client timeout 600 java -cp "$jars/*" "$here/tests/e2e/clients/Fabric8.java" > "$WORK/java.log" 2>&1
    while read -r line; do
        case $line in "ok "*) ok "fabric8: ${line#ok }" ;; "not ok "*) not_ok "fabric8: ${line#not ok }" ;; esac
    done < "$WORK/java.log"
    check_text "fabric8 has made all its checks" 'ok the second candidate' "$(cat "$WORK/java.log")"
else
    ok "fabric8 # SKIP $jars"
fi

# ---- kopf
python=${KOPF_PYTHON:-python3}
if ! "$python" -c 'import kopf' 2> /dev/null; then
    ok "kopf # SKIP $python lacks it; install it with pip"
    exit
fi
ctl create -f - > /dev/null << Y
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: shelves.shop.test}, spec: {group: shop.test, scope: Namespaced,
  names: {kind: Shelf, plural: shelves}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}},
  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: front}, spec: {ingressClassName: other, defaultBackend: {service: {name: web, port: {number: 80}}}}}
Y
ctl create deployment idle --image=nginx --replicas=0 > /dev/null
client "$python" -B -m kopf run --standalone --all-namespaces "$here/tests/e2e/clients/kopf_operator.py" > "$WORK/kopf.log" 2>&1 &
JOBS+=($!)
printed() { grep -x -- "$1" "$WORK/kopf.log"; }
has_status() { [ "$(ctl get shelf top -o 'jsonpath={.status.created.size}')" = 3 ]; }
check "kopf finds Deployments by their plural" until_true 60 printed 'seen deployments idle'
check "and Ingresses" until_true 60 printed 'seen ingresses front'
ctl create -f - > /dev/null <<< '{apiVersion: shop.test/v1, kind: Shelf, metadata: {name: top}, spec: {size: 3}}'
check "the result of a handler becomes the status" until_true 60 has_status
ctl patch shelf top --type=merge -p '{"spec": {"size": 4}}' > /dev/null
check "a change reaches its handler" until_true 60 printed 'update top'
check "a deletion ends" ctl delete shelf top --timeout=60s
check "after the handler behind its finalizer" printed 'delete top'
