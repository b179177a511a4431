#!/usr/bin/env bash
# `troupe undelete`: objects, namespaces and their volumes, a hangup, keys, erasing and limits. Then `troupe dev --from` a backup.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
lab_cluster 1
ledger_up
undelete() { t m1 undelete "$@" | tr '\n' ' '; }
field() { ctl get -n shop "$1" -o "jsonpath={$2}"; } # OBJECT PATH
delete_namespace() { ctl delete namespace shop --timeout=90s > /dev/null; await 60 prints_no_line '^pvc-' ctl get pv; }
mkdir "$WORK/share"
ctl apply -f - > /dev/null << END
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: tills.example.com}, spec: {group: example.com,
 scope: Namespaced, names: {kind: Till, plural: tills}, versions: [{name: v1, served: true, storage: true,
 schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {type: NodePort, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: share}, spec: {storageClassName: own, accessModes: [ReadWriteOnce],
 capacity: {storage: 1Gi}, hostPath: {path: $WORK/share}}}
---
$(ledger_claim share own)
END
till() { ctl apply -n shop -f - <<< '{apiVersion: example.com/v1, kind: Till, metadata: {name: one}, spec: {cash: 7}}'; }
await 30 till
ctl create -n shop -f - > /dev/null <<< "{apiVersion: v1, kind: Secret, metadata: {name: pin, ownerReferences:
    [{apiVersion: example.com/v1, kind: Till, name: one, uid: $(field till/one .metadata.uid), controller: true}]}}"
ADDRESS=$(field service/web '.spec.clusterIP} {.spec.ports[0].nodePort')

# ---- objects ------------------------------------------------------------------------------------------------------
ctl delete -n shop secret/login pod/ledger-0 till/one > /dev/null
await 30 prints_no_line pin ctl get secrets -n shop
check_text "the list says who deleted what" 'shop +secret/login +[0-9ms]+ ago +kubernetes-admin.*secret/pin.*controller-manager' "$(undelete)"
check "and lacks what a controller makes again" prints_no_line 'pod/|event' t m1 undelete -n shop
check_text "the command shows its plan, and asks" 'Secret shop/login, deleted .* by kubernetes-admin: is created.*nothing was changed' \
    "$(undelete secret/login -n shop < /dev/null)"
check_text "another namespace has no such object" 'no deleted secret default/login' "$(undelete secret/login --yes)"
check "a Secret comes back" t m1 undelete secret login -n shop --yes
check "and its pod starts" until_true 60 ledger_is_whole
ctl create configmap twice --from-literal=a=1 > /dev/null; ctl delete configmap twice > /dev/null; ctl create configmap twice > /dev/null
check_text "an object that exists stays" 'exists, and stays Nothing is missing, so nothing was changed. $' "$(undelete configmap/twice --yes)"
apply_as_helm() { ctl apply --server-side --field-manager=helm -f - <<< "{apiVersion: v1, kind: ConfigMap, metadata: {name: applied}, data: $1}"; }
apply_as_helm '{a: one, b: one}' > /dev/null; ctl delete configmap applied > /dev/null; undelete configmap/applied --yes > /dev/null
check "an object keeps the managers of its fields" apply_as_helm '{a: two}'
check_text "so a field that the manifest lacks is removed" '^."a":"two".$' "$(ctl get configmap applied -o 'jsonpath={.data}')"
check_text "a worker names no option that the command lacks" 'command on a master$' "$(t w1 undelete)"
check "an owner comes back" t m1 undelete till/one -n shop --yes
check_text "and owns its Secret again" "^$(field till/one .metadata.uid)$" "$(field secret/pin '.metadata.ownerReferences[0].uid')"
ctl create configmap owner > /dev/null
ctl create -f - > /dev/null <<< "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, roleRef: {kind: ClusterRole, name: admin}, subjects: [{kind: User, name: lead}],
    metadata: {name: tied, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: $(ctl get configmap owner -o 'jsonpath={.metadata.uid}')}]}}"
ctl delete configmap owner > /dev/null; await 30 prints_no_line tied ctl get rolebindings
check_text "but not a RoleBinding that was tied to it" 'rolebinding[^ ]*/tied stays deleted.*Done' "$(undelete configmap/owner --yes)"
check_text "a plan names the subjects of a binding" 'give access again: +default/tied: admin for User lead' "$(undelete rolebinding/tied --dry-run)"
ctl delete -n shop secret/pin > /dev/null; undelete secret/pin -n shop --yes > /dev/null
check_text "an object keeps an owner that still exists" "^$(field till/one .metadata.uid)$" "$(field secret/pin '.metadata.ownerReferences[0].uid')"
ctl create namespace bare > /dev/null; ctl create -n bare -f - > /dev/null <<< '{apiVersion: example.com/v1, kind: Till, metadata: {name: far}}'
ctl delete namespace bare --timeout=90s > /dev/null
ctl delete crd tills.example.com > /dev/null; await 30 prints_no_line pin ctl get secrets -n shop
check_text "a namespace comes back without the objects of a deleted definition" 'far: is left out.*1 objects are left out' "$(undelete namespace/bare --yes)"
check "a definition comes back" t m1 undelete crd/tills.example.com --yes
check_text "with its objects" '^7$' "$(field till/one .spec.cash)"
store_in() { # VERSION CONVERSION
    local version list=''
    for version in v1 v2; do list+="{name: $version, served: true, storage: $([ $version = "$1" ] && echo true || echo false),
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}},"; done
    ctl patch crd tills.example.com --type=merge -p "{spec: {versions: [$list], conversion: $2}}" > /dev/null
}
ctl create -n shop -f - > /dev/null <<< '{apiVersion: example.com/v1, kind: Till, metadata: {name: old}}'; ctl delete -n shop till/old > /dev/null
store_in v2 "{strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {url: 'https://127.0.0.1:9'}}}"
await 30 ctl get tills.v2.example.com -n default -o name
check_text "an object of an earlier version is not stored without its conversion" 'old: FAILED: .*version v1.*conversion webhook' "$(undelete till/old -n shop --yes)"
store_in v1 '{strategy: None, webhook: null}'
check "and its copy stays" until_true 30 t m1 undelete till/old -n shop --yes
check "and with what they owned" field secret/pin .metadata.name
ctl create secret generic sh.helm.release.v1.app.v2 > /dev/null
ctl label secret sh.helm.release.v1.app.v2 name=app version=2 status=uninstalling > /dev/null; ctl delete secret sh.helm.release.v1.app.v2 > /dev/null
check_text "a release of Helm needs a rollback" 'helm rollback app 2 -n default' "$(undelete namespace/default --since 10m --dry-run)"
t m1 config set helmImage=helm > /dev/null; await 30 ctl get helmcharts -o name
ctl create -f - > /dev/null << END
{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: app, annotations: {helmcharts.helm.cattle.io/unmanaged: ""}}, spec: {chart: app}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: of-chart, namespace: shop, annotations: {meta.helm.sh/release-name: app}},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
END
await 30 ctl get helmchartconfigs -o name
ctl create -f - > /dev/null <<< '{apiVersion: helm.cattle.io/v1, kind: HelmChartConfig, metadata: {name: app}, spec: {}}'
ctl delete helmchart/app helmchartconfig/app > /dev/null; ctl delete -n shop pvc/of-chart > /dev/null
check_text "a HelmChart names its deleted claims" 'EMPTY.*undelete pvc/of-chart -n shop' "$(undelete helmchart/app --dry-run)"
check_text "and its deleted values" 'FIRST type .troupe undelete helmchartconfig/app -n default' "$(undelete helmchart/app --dry-run)"
said=$(undelete namespace/default --since 10m --dry-run)
check_text "so does its namespace, for claims elsewhere" 'EMPTY.*undelete pvc/of-chart -n shop' "$said"
check "which brings the values back by itself" prints_no_line 'undelete helmchartconfig' echo "$said"
t m1 undelete --erase pvc/of-chart -n shop --yes > /dev/null
{ ctl create -f - <<< '{apiVersion: helm.cattle.io/v1, kind: HelmChartConfig, metadata: {name: held}, spec: {valuesSecrets: [{name: values, keys: [k]}]}}'
    ctl delete helmchartconfig/held; } > /dev/null
check_text "values without a Secret come back as they were" 'is created They' "$(undelete helmchartconfig/held --dry-run)"
ctl create secret generic values > /dev/null
check_text "a Secret that was not guarded meanwhile holds them" 'is HELD.*Secret values.*helm-unapproved-.*They get.*Done' "$(undelete helmchartconfig/held --yes)"
check_text "by their mark" '^[*]$' "$(ctl get helmchartconfig held -o 'jsonpath={.metadata.annotations.troupe\.io/helm-unapproved}')"
ctl create -f - > /dev/null <<< '{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9}'
ctl create namespace part > /dev/null; ctl create configmap -n part parent > /dev/null
await 30 ctl get -n part serviceaccount/default
ctl create -n part -f - > /dev/null << END
{apiVersion: v1, kind: Secret, metadata: {name: child, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: parent,
 uid: $(ctl get -n part configmap/parent -o 'jsonpath={.metadata.uid}')}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {priorityClassName: high, schedulerName: none, containers: [{name: c, image: busybox}]}}
END
ctl delete namespace part --timeout=90s > /dev/null; ctl delete priorityclass high > /dev/null
check_text "an object that is refused is named" 'Pod part/p: FAILED' "$(undelete namespace/part --yes)"
check_text "and the others get their owners" parent "$(ctl get -n part secret/child -o 'jsonpath={.metadata.ownerReferences[0].name}')"

# The name of a namespace goes to another team.
{ ctl create namespace team; ctl create secret generic -n team first; ctl create configmap -n team first
    ctl label namespace team pod-security.kubernetes.io/enforce=baseline
    ctl create rolebinding -n team first --clusterrole=edit --user=first; ctl delete namespace team --timeout=90s; ctl create namespace team; } > /dev/null
check_text "another namespace with the name gets no former users" 'ANOTHER one.*RoleBindings give.*WEAKER.*--namespace-uid.*nothing was changed' "$(undelete namespace/team --yes)"
check_text "an object that opens nothing needs no option" 'ANOTHER one.*Done' "$(undelete configmap/first -n team --yes)"
check_text "but a namespace in use gets no Secret" 'is in use.*nothing was changed' "$(undelete secret/first -n team --yes)"
check_text "nor after a single yes" 'MIXED.*nothing was changed' "$(undelete secret/first -n team <<< y)"
ctl apply -f - > /dev/null <<< '{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: mix}, spec: {deleted: {resource: secret, namespace: team, name: first}}}'
await 60 ctl wait --for=condition=Failed restore/mix
check_text "nor by an object" 'nothing was changed.*spec.namespaceUIDs' "$(ctl get restore mix -o 'jsonpath={.status.message}')"
check_text "only with its UID" 'Done' "$(undelete secret/first -n team --yes --namespace-uid "$(ctl get namespace team -o 'jsonpath={.metadata.uid}')")"
{ wait_s 1; ctl create secret generic -n team second; ctl delete namespace team --timeout=90s; } > /dev/null
check_text "a namespace comes back without the objects of an earlier one" 'rolebinding[^ ]*/first stays deleted.*Secret team/second, .*Done' "$(undelete namespace/team --yes)"

# The webhook never answers, so the test removes it when its Deployment is back.
ctl create namespace operator > /dev/null; ctl create deployment -n operator hook --image=nginx --replicas=0 > /dev/null
ctl apply -n operator -f - > /dev/null << END
{apiVersion: v1, kind: Service, metadata: {name: hook}, spec: {ports: [{port: 443}]}}
---
{apiVersion: example.com/v1, kind: Till, metadata: {name: two}}
END
ctl create -n operator -f - > /dev/null <<< "{apiVersion: v1, kind: Secret, metadata: {name: pin, ownerReferences:
    [{apiVersion: example.com/v1, kind: Till, name: two, uid: $(ctl get -n operator till/two -o 'jsonpath={.metadata.uid}')}]}}"
ctl apply -f - > /dev/null << END
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: hook}, webhooks: [{name: a.example.com,
 clientConfig: {service: {namespace: operator, name: hook}}, sideEffects: None, admissionReviewVersions: [v1],
 rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [tills]},
  {apiGroups: [troupe.io], apiVersions: [v1], operations: [CREATE], resources: [restores]}]}]}
END
ctl delete namespace operator --timeout=90s > /dev/null
on m1 sh -c "echo \$\$ > $WORK/pid; exec '$BIN/troupe' undelete namespace/operator --yes --data $WORK/m1/data" > "$WORK/undelete.out" 2>&1 & JOBS+=($!)
check "the server of a webhook comes back before the objects that need it" until_true 30 ctl get -n operator deployment/hook
await 30 grep 'Till operator/two: waits for its webhook' "$WORK/undelete.out"; on m1 kill -HUP "$(< "$WORK/pid")"; wait "${JOBS[-1]}"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; await 60 t m1 up -d; await 60 ctl delete validatingwebhookconfiguration hook
owner_of_pin() { ctl get -n operator secret/pin -o 'jsonpath={.metadata.ownerReferences[0].name}' | grep two; }
check "they follow after a hangup and a restart, and own their objects again" until_true 60 owner_of_pin

# ---- namespaces and volumes ---------------------------------------------------------------------------------------
ctl patch -n shop serviceaccount/default -p '{"automountServiceAccountToken": false}' > /dev/null
delete_namespace
ctl apply -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolume, metadata: {name: free}, spec: {storageClassName: local-path,
    accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: $WORK/share}}}"
check_text "an object needs its namespace" 'undelete namespace/shop' "$(undelete secret/login -n shop --yes)"
check_text "a namespace comes back with its volumes" 'shop/a, deleted [^ ]* ago by [^ ]* is created, with its data on w1.*Done' "$(undelete namespace/shop --yes)"
check_text "the default account has its settings" '^false$' "$(field serviceaccount/default .automountServiceAccountToken)"
check "the pod has all its rows" until_true 60 ledger_is_whole
check_text "no claim has taken a free volume of its class" Available "$(ctl get pv free)"
ctl delete pv free > /dev/null
check_text "the Service has its address and port" "^$ADDRESS$" "$(field service/web '.spec.clusterIP} {.spec.ports[0].nodePort')"
check "the retained volume is bound again" ctl wait -n shop pvc/share --for=jsonpath='{.status.phase}'=Bound --timeout=30s

ctl delete -n shop pvc/share > /dev/null; await 30 prints_no_line Bound ctl get pv share
ledger_claim share local-path | ctl apply -f - > /dev/null
check_text "a claim with another volume is not called undeleted" 'in the volume share: delete the claim.*--since.*deletion $' "$(undelete pvc/share -n shop --yes)"
ctl delete -n shop pvc/share > /dev/null
ctl patch pv share -p '{"spec": {"claimRef": null}}' > /dev/null
check_text "a volume that was made available is bound again, too" 'with its retained volume share' "$(undelete pvc/share -n shop --since 1h --yes)"
await 30 ctl wait -n shop pvc/share --for=jsonpath='{.status.phase}'=Bound

ctl patch pv share -p '{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}' > /dev/null
ctl delete -n shop pvc/share > /dev/null; await 30 ctl wait pv/share --for=jsonpath='{.status.phase}'=Failed
check_text "and one that no program deletes" 'with its retained volume share' "$(undelete pvc/share -n shop --yes)"
await 30 ctl wait -n shop pvc/share --for=jsonpath='{.status.phase}'=Bound
ctl patch pv share -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' > /dev/null

ctl patch pv share -p '{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}' > /dev/null; ctl delete pv share --wait=false > /dev/null
ctl patch pv share -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' > /dev/null
ctl delete -n shop pvc/share > /dev/null; await 30 prints_no_line share ctl get pv
check_text "and one that got the policy Retain during its deletion" 'with its volume share' "$(undelete pvc/share -n shop --yes)"
await 30 ctl wait -n shop pvc/share --for=jsonpath='{.status.phase}'=Bound

await 30 ledger_write; delete_namespace; ctl delete pv share > /dev/null
ctl apply -f - > /dev/null <<< '{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: by-hand}, spec: {deleted: {resource: namespace, name: shop}}}'
check "an object undeletes" ctl wait --for=condition=Complete restore/by-hand --timeout=120s
ctl get restore by-hand -o json | jq 'del(.status) | .metadata |= {name: "copy", annotations}' | ctl create -f - > /dev/null
check "its copy does not run" ctl wait --for=jsonpath='{.status.phase}'=Abandoned restore/copy --timeout=60s
check "and the namespace has every row" until_true 60 ledger_is_whole
check "and its deleted volume of another kind" ctl wait -n shop pvc/share --for=jsonpath='{.status.phase}'=Bound --timeout=30s

# A tool such as Flux creates the claim again, and the pod starts on an empty volume.
scale() { ctl scale -n shop statefulset/ledger --replicas="$1" > /dev/null; }
scale 0; old=$(volume_of a); ctl delete -n shop pvc/a > /dev/null; await 60 prints_no_line "$old" ctl get pv
t m1 undelete --erase "pv/$old" --yes > /dev/null # as if that copy had expired
ledger_claim a local-path | ctl apply -f - > /dev/null; scale 1; await 60 in_pod 'test ! -e /a/rows'
check_text "data in use are not replaced" 'stop the pods of claim shop/a' "$(undelete pvc/a -n shop --yes)"
scale 0; await 60 prints_no_line ledger ctl get pods -n shop
check "a claim that was created again gets its data" until_true 30 t m1 undelete pvc/a -n shop --yes
scale 1
check "with every row" until_true 60 ledger_is_whole
scale 0; began=$(now_ms); old=$(volume_of a); ctl delete -n shop pvc/a > /dev/null; await 60 prints_no_line "$old" ctl get pv
ledger_claim a local-sized | ctl apply -f - > /dev/null
check_text "one of another class does not" 'exists, and stays.*delete the claim' "$(undelete pvc/a -n shop --yes)"
ctl delete -n shop pvc/a > /dev/null
check "until it is deleted" t m1 undelete pvc/a -n shop --since "$((($(now_ms) - began) / 1000 + 3))s" --yes
scale 1; await 60 ledger_is_whole
make_class() { ctl replace --force -f - > /dev/null <<< "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: changed}, provisioner: troupe.io/$1,
    volumeBindingMode: WaitForFirstConsumer}"; }
make_class local-path
ledger_claim c changed | ctl apply -f - > /dev/null
ctl create -n shop -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: once}, spec: {restartPolicy: Never, volumes: [{name: c, persistentVolumeClaim: {claimName: c}}],
    containers: [{name: c, image: busybox, command: [touch, /c/file], volumeMounts: [{name: c, mountPath: /c}]}]}}'
await 60 ctl wait -n shop pod/once --for=jsonpath='{.status.phase}'=Succeeded --timeout=5s
old=$(volume_of c); ctl delete -n shop pod/once pvc/c > /dev/null; await 60 prints_no_line "$old" ctl get pv
make_class local-sized
check_text "nor a class that has got another provisioner" 'need the provisioner troupe.io/local-path' "$(undelete pvc/c -n shop --yes)"

# ---- keys ---------------------------------------------------------------------------------------------------------
ctl apply -f - > /dev/null <<< "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: idle}}"
t m1 snapshot save "$WORK/sealed.snap" > /dev/null
check_text "a snapshot is rehearsed like a backup, without the Secrets that it has no key for" 'idle is left out.*Secrets are left out.*namespace/shop' \
    "$(on m1 env PATH="$BIN:$PATH" troupe dev --from "$WORK/sealed.snap" -- troupectl get namespace shop -o name 2>&1 | tr '\n' ' ')"
t m1 rotate secrets --off > /dev/null
ctl create secret generic -n shop old --from-literal=word=abracadabra > /dev/null; ctl delete -n shop secret/old > /dev/null
in_store() { t m1 snapshot save "$WORK/now.snap" > /dev/null && grep -c "$1" "$WORK/now.snap"; }
check "a deleted Secret is in the store" in_store abracadabra
check "the key of Secrets is rotated" t m1 rotate secrets
check_text "which encrypts the deleted one" '^0$' "$(in_store abracadabra)"
check "and rotated again" t m1 rotate secrets
check "the Secret still comes back" t m1 undelete secret/old -n shop --yes
check_text "with its value" abracadabra "$(field secret/old .data.word | base64 -d)"
ctl delete -n shop secret/old > /dev/null
check_text "a new copy is encrypted, too" '^0$' "$(in_store abracadabra)"

# ---- a rehearsal --------------------------------------------------------------------------------------------------
ctl apply -f - > /dev/null << END
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard}, webhooks: [{name: a.example.com,
 clientConfig: {url: 'https://${IP_OF[w1]}:9'}, sideEffects: None, admissionReviewVersions: [v1],
 rules: [{apiGroups: [batch], apiVersions: [v1], operations: [CREATE], resources: [jobs]}]}]}
END
t m1 backup "$WORK/real.backup" > /dev/null
rehearse() { on m1 env PATH="$BIN:$PATH" troupe dev --from "$WORK/real.backup" -- sh -ec "$1" 2>&1 | tr '\n' ' '; }
check_text "a rehearsal has the real nodes, pods and Secrets" "guard is left out.*m1 +Ready.*w1 +Ready.* $(ctl get node w1 -o 'jsonpath={.status.capacity.memory}') c2VzYW1l.*condition met" \
    "$(rehearse 'troupectl get nodes; troupectl get node w1 -o "jsonpath={.status.capacity.memory} "
        troupectl get secret -n shop login -o "jsonpath={.data.password} "; troupectl wait -n shop pod/ledger-0 --for=condition=Ready')"
check_text "it takes new work, and the loss of a node" 'job.batch/j condition met.*node/w1 condition met' \
    "$(rehearse 'troupectl create job j --image=x; troupectl wait job/j --for=condition=Complete
        troupectl chaos pause node/w1 --for=1m; troupectl wait node/w1 --for=condition=Ready=Unknown --timeout=100s')"
check_text "it opens no connection" 'not permitted' "$(rehearse "troupectl apply -f - << END
$(ctl get validatingwebhookconfiguration guard -o json | jq -c 'del(.metadata.uid, .metadata.resourceVersion)')
END
    for i in \$(seq 50); do troupectl create job j\$i --image=x; sleep 0.1; done")"
check_text "a restore of that file leaves the webhook out, too" 'guard is left out.*job.batch/j created' \
    "$(rehearse "troupe dev restore $WORK/real.backup; troupectl create job j --image=x")"
check_text "a cluster with a network refuses the file" 'state of a real cluster.*troupe dev --from.*"shop" not found' \
    "$(on m1 env PATH="$BIN:$PATH" troupe dev -- sh -c "troupe dev restore $WORK/real.backup; troupectl get namespace shop" 2>&1 | tr '\n' ' ')"

# ---- erasing; limits ----------------------------------------------------------------------------------------------
ctl create secret generic -n shop old > /dev/null; ctl delete -n shop secret/old > /dev/null
check_text "erasing shows each copy" 'secret/old.*secret/old.*ERASED.*Done' "$(undelete --erase secret/old -n shop --yes)"
check_text "an erased Secret is gone" 'no deleted secret shop/old' "$(undelete secret/old -n shop --yes)"
a=$(volume_of a); delete_namespace; t m1 undelete --erase "pv/$a" --yes > /dev/null
check "a namespace is erased" t m1 undelete --erase namespace/shop --yes
check "with the data of its claims" until_true 30 prints_no_line "$a.*/rows" find "$WORK/w1/data/volumes"
check_text "and nothing is kept of it" 'No deleted object' "$(undelete -n shop)"

ctl create configmap small > /dev/null; ctl delete configmap small > /dev/null
ctl create namespace loud > /dev/null; head -c 1000000 /dev/zero > "$WORK/large"
for i in $(seq 84); do ctl create configmap -n loud "c$i" --from-file="$WORK/large" && ctl delete configmap -n loud "c$i"; done > /dev/null
check "a namespace that deletes much loses its oldest copies" until_true 30 prints_no_line 'configmap/c1 ' t m1 undelete -n loud
check_text "and others keep theirs" 'configmap/small.*configmap/c84' "$(undelete)"
host_add m2 13; images; lab_kubelet m2
# shellcheck disable=SC2046
check "a second master joins" cluster m2 join $(t m1 token create --master | join_line) --master
await 60 ctl_on m2 get namespace default
check "each master can erase" t m1 undelete --erase configmap/c84 -n loud --yes
check "and bring back, also as a follower" t m2 undelete configmap/small --yes
echo 'undeletePeriod: 3s' >> "$WORK/m1/config/config.yaml"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; await 60 t m1 up -d
check "copies expire" until_true 30 prints_no_line ago t m1 undelete
ctl create configmap last > /dev/null
sed -i 's/^undeletePeriod: .*/undeletePeriod: 0s/' "$WORK/m1/config/config.yaml"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; await 60 t m1 up -d; await 60 ctl delete configmap last
check "a period of 0s keeps nothing" prints_no_line configmap/last t m1 undelete
