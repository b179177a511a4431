#!/usr/bin/env bash
# What clients know leads to the same place after a restore or an undelete, and never to a copy.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
# shellcheck source=tests/e2e/network/gateway_api.sh
. "$here/tests/e2e/network/gateway_api.sh"
quick_restic
lab_m1_up > /dev/null
mkdir "$WORK/nas"
t m1 config set "loadBalancer=$NET.200-$NET.220" > /dev/null
gateway_api_definitions | ctl apply -f - > /dev/null
await 60 ctl get gatewayclass troupe
ctl create namespace edge > /dev/null
field() { ctl get -n "${NS:-edge}" "$1" -o "jsonpath={$2}" | grep .; } # OBJECT PATH
address() { field "gateway/$1" '.status.addresses[0].value'; }
addresses() { address private && address outer && field service/web '.status.loadBalancer.ingress[0].ip'; }
has_addresses() { [ "$(addresses)" = "$ADDRESSES" ]; }
# The older object of each pair has the later name.
for name in private outer; do
    gateway_api_object Gateway $name 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}]' | ctl apply -n edge -f - > /dev/null
    apply_text "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: $name, namespace: edge}, spec: {rules: [{host: shop.test, http: {paths:
        [{path: /, pathType: Prefix, backend: {service: {name: $([ $name = private ] && echo web || echo missing), port: {number: 80}}}}]}}]}}" > /dev/null
    await 60 address $name; wait_s 1
done
ctl create deployment -n edge web --image=nginx --port=80 > /dev/null
ctl expose deployment -n edge web --type=LoadBalancer > /dev/null
ctl create cronjob -n edge bills --image=busybox --schedule='0 0 1 1 *' > /dev/null
apply_text "{apiVersion: v1, kind: PersistentVolume, metadata: {name: share}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: $WORK/share}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: share, namespace: edge, annotations: {troupe.io/backup: 'false'}},
 spec: {accessModes: [ReadWriteOnce], storageClassName: '', volumeName: share, resources: {requests: {storage: 1Gi}}}}" > /dev/null
has_site() { from_lan curl -sf -m 5 -H 'Host: shop.test' "http://$IP/"; }
await 60 addresses; await 60 has_site
ADDRESSES=$(addresses) PORT=$(field service/web '.spec.ports[0].nodePort') CLUSTER_IP=$(field service/web .spec.clusterIP)
t m1 backup --set-up "$WORK/nas" > /dev/null
check "a backup" t m1 backup

# ---- a copy ---------------------------------------------------------------------------------------------------------
plan=$(t m1 restore --only edge --as trial --yes)
for line in 'Ingress private: is left out' 'Gateway outer: is left out' 'trial/bills: is created, suspended' \
    'trial/web: is created, as ClusterIP instead of LoadBalancer'; do
    check_text "the plan of a copy says: $line" "$line" "$plan"
done
check_empty "the copy has no host and no Gateway" ctl get ingress,gateway -n trial -o name
check_text "and one Service, for the cluster only" '^web ClusterIP$' "$(NS=trial field services '.items[*].metadata.name} {.items[*].spec.type')"
check_text "its CronJob is suspended" true "$(NS=trial field cronjob/bills .spec.suspend)"
check_text "its claim cannot bind the volume of the original" '^local-path $' "$(NS=trial field pvc/share '.spec.storageClassName} {.spec.volumeName')"
apply_text "{apiVersion: v1, kind: PersistentVolume, metadata: {name: free}, spec: {storageClassName: local-path, capacity: {storage: 1Gi},
    accessModes: [ReadWriteOnce], hostPath: {path: $WORK/free}}}" > /dev/null
apply_text '{apiVersion: v1, kind: Pod, metadata: {name: user, namespace: trial}, spec: {terminationGracePeriodSeconds: 0,
    volumes: [{name: v, persistentVolumeClaim: {claimName: share}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]}}' > /dev/null
NS=trial await 60 field pvc/share .spec.volumeName
check_text "nor a free one of its new class" '^pvc-' "$(NS=trial field pvc/share .spec.volumeName)"
check "and its pod starts" ctl wait -n trial --for=condition=Ready pod/user --timeout=60s

# ---- the original ---------------------------------------------------------------------------------------------------
ctl delete namespace edge --timeout=120s > /dev/null
check "the namespace is undeleted" t m1 undelete namespace/edge --yes
check "Gateways and Services have their addresses" until_true 60 has_addresses
check "the older Ingress has its host" until_true 60 has_site
ctl delete -n edge gateway/outer gateway/private > /dev/null
await 60 prints_no_line troupe ctl get services -n edge
for name in outer private; do check "the Gateway $name is undeleted" t m1 undelete -n edge gateway/$name --yes; done
check "each has its address" until_true 60 has_addresses

ctl delete namespace edge --timeout=120s > /dev/null
apply_text "{apiVersion: v1, kind: Service, metadata: {name: other}, spec: {type: LoadBalancer, clusterIP: $CLUSTER_IP, ports: [{port: 80}]}}" > /dev/null
NS=default await 60 field service/other '.status.loadBalancer.ingress[0].ip'
check_text "a Service whose cluster IP is taken gets another" 'edge/web: has a new cluster IP' "$(t m1 restore --only edge --yes)"
check_text "but keeps its node port" "^$PORT\$" "$(field service/web '.spec.ports[0].nodePort')"
waits() { field service/private-troupe '.status.conditions[*].message' | grep 'its former address'; }
check "a Gateway whose address is taken waits" until_true 60 waits
ctl delete service/other > /dev/null
check "then all have their addresses" until_true 60 has_addresses
check "and the older Ingress has its host" until_true 60 has_site

# ---- a route needs its access policy --------------------------------------------------------------------------------
gateway_api_definition gateway.envoyproxy.io SecurityPolicy securitypolicies | ctl apply -f - > /dev/null
ctl create namespace guarded > /dev/null
gateway_api_object Gateway own 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}]' | ctl apply -n guarded -f - > /dev/null
gateway_api_object HTTPRoute admin 'parentRefs: [{name: own}]' | ctl apply -n guarded -f - > /dev/null
await 30 apply_text '{apiVersion: gateway.envoyproxy.io/v1, kind: SecurityPolicy, metadata: {name: login, namespace: guarded},
    spec: {basicAuth: {}, targetRefs: [{kind: HTTPRoute, name: admin}]}}'
is_closed() { NS=guarded field httproute/admin '.status.parents[0].conditions[*].reason' | grep UnsupportedProtection; }
await 60 is_closed
t m1 backup > /dev/null
ctl delete -n guarded httproute/admin > /dev/null
target() { ctl patch -n guarded securitypolicy login --type=merge -p "{\"spec\":{\"targetRefs\":[{\"kind\":\"HTTPRoute\",\"name\":\"$1\"}]}}" > /dev/null; } # ROUTE
target other
for way in 'undelete -n guarded httproute/admin' 'restore --only guarded'; do
    ctl delete -n guarded httproute/admin --ignore-not-found > /dev/null
    # shellcheck disable=SC2086
    t m1 $way --yes > /dev/null
    check "after $way, a route whose policy has changed stays closed" until_true 30 is_closed
done
target admin
ctl delete -n guarded httproute/admin securitypolicy/login > /dev/null
check_text "a route is not undeleted without its policy" 'without the SecurityPolicy guarded/login' "$(t m1 undelete -n guarded httproute/admin --yes 2>&1)"
t m1 undelete -n guarded securitypolicy/login --yes > /dev/null
check "but after it" t m1 undelete -n guarded httproute/admin --yes
ctl delete namespace guarded --timeout=120s > /dev/null
apply_text '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: gone}, webhooks: [{name: a.gone.test,
    admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {name: gone, namespace: default}},
    rules: [{apiGroups: [gateway.envoyproxy.io], apiVersions: ["*"], operations: [CREATE], resources: ["*"]}]}]}' > /dev/null
check_text "a restore fails if the policy is refused" 'SecurityPolicy guarded/login: FAILED' "$(t m1 restore --only guarded --yes 2>&1)"
check_empty "and does not create the route" ctl get httproutes -A -o name
ctl delete validatingwebhookconfiguration gone > /dev/null
ctl delete namespace guarded --timeout=120s > /dev/null
ctl delete crd securitypolicies.gateway.envoyproxy.io > /dev/null
check_text "an undelete opens no route" 'without the SecurityPolicy' "$(t m1 undelete namespace/guarded --since 10m --yes 2>&1)"
check_text "nor does a restore" 'without the SecurityPolicy' "$(t m1 restore --only guarded --yes 2>&1)"
check_empty "so the route stays deleted" ctl get httproutes -A -o name
