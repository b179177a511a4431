#!/usr/bin/env bash
# Kinds that users add, with an unmodified kubectl and with troupectl: a CustomResourceDefinition as
# operators ship them, from `apply` to the deletion of the kind and its objects; an API server of their own.
here=$(cd "$(dirname "$0")/.." && pwd)
kubectl=$("$here/../fetch_kubectl" 33 2>&1) || { echo "ok 1 - custom kinds # SKIP $kubectl"; echo 1..1; exit 0; }
. "$here/lab.sh"
lab_m1_up
troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
chmod 600 "$WORK/admin.conf"
k() { on m1 env HOME="$WORK/m1" KUBECONFIG="$WORK/admin.conf" timeout 60 "$kubectl/kubectl" "$@"; }

cat > "$WORK/crd.yaml" <<'YAML'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.example.com
  annotations: {controller-gen.kubebuilder.io/version: v0.16.1}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Backup, listKind: BackupList, plural: backups, singular: backup, shortNames: [bk], categories: [all]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.copies, statusReplicasPath: .status.copies}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Copies, type: integer, jsonPath: .spec.copies}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        description: A copy of a volume.
        type: object
        required: [spec]
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            description: What is copied, and how often.
            type: object
            required: [volume]
            x-kubernetes-validations:
            - {rule: 'self.volume != "secret" || self.copies < 2', message: one copy of secrets is enough}
            properties:
              volume: {description: Name of the volume., type: string, minLength: 1}
              copies: {description: How many copies are kept., type: integer, format: int32, minimum: 0, default: 1}
              steps:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name]
                  properties: {name: {type: string}, image: {type: string}}
          status:
            type: object
            properties:
              copies: {type: integer}
              conditions:
                type: array
                items: {type: object, x-kubernetes-preserve-unknown-fields: true}
  - name: v1alpha1
    served: true
    storage: false
    deprecated: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
YAML
backup() { # NAME MORE
    printf 'apiVersion: example.com/v1\nkind: Backup\nmetadata: {name: %s}\nspec: {volume: data%s}\n' "$1" "$2"
}

check_text "a definition is applied" 'backups.example.com created' "$(k apply -f "$WORK/crd.yaml" 2>&1)"
check "the kind is established" k wait --for=condition=Established crd/backups.example.com --timeout=20s
check_text "it is discovered" '^backups +bk +example.com/v1 +true +Backup' "$(k api-resources --api-group=example.com 2>&1)"
check_text "its fields are explained" 'How many copies are kept' "$(k explain backup.spec.copies 2>&1)"
check_text "so are those that each object has" 'APIVersion defines.*Standard object.s metadata' "$(k explain backup 2>&1 | tr '\n' ' ')"
check_text "and their own fields" 'Standard object.s metadata.*CreationTimestamp is a timestamp' "$(k explain backup.metadata 2>&1 | tr '\n' ' ')"
backup a '' > "$WORK/a.yaml"
check_text "an object is applied" 'backup.example.com/a created' "$(k apply -f "$WORK/a.yaml" 2>&1)"
check_text "a second time changes nothing" 'backup.example.com/a unchanged' "$(k apply -f "$WORK/a.yaml" 2>&1)"
check_text "defaults are filled in" '^1$' "$(k get backup a -o 'jsonpath={.spec.copies}' 2>&1)"
check_text "an unknown field is refused" 'unknown field "spec.volum"' "$(backup b ', volum: x' | k create -f - 2>&1)"
check_text "so is a wrong value" 'spec.copies in body should be greater than or equal to 0' "$(backup b ', copies: -1' | k create -f - 2>&1)"
check_text "and one that a rule forbids" 'spec: Invalid value: "object": one copy of secrets is enough' \
    "$(k create -f - 2>&1 <<< '{apiVersion: example.com/v1, kind: Backup, metadata: {name: b}, spec: {volume: secret, copies: 2}}')"

k get backups --watch --output-watch-events > "$WORK/watch" 2>&1 & JOBS+=($!)
await 10 grep -q ADDED "$WORK/watch"
k patch backup a --type=merge -p '{"spec":{"volume":"other"}}' > /dev/null
check "a watch reports a change" until_true 10 grep -q '^MODIFIED  *a ' "$WORK/watch"
check_text "the status is a resource of its own" 'patched' \
    "$(k patch backup a --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"Ready","status":"True"}]}}' 2>&1)"
check_text "the object is scaled" 'scaled' "$(k scale backup/a --replicas=3 2>&1)"
check_text "a table has the columns of the definition" '^a +True +3 +[0-9]+[ms]' "$(k get bk 2>&1)"
check_text "the generation counts changes of the spec" '^3$' "$(k get backup a -o 'jsonpath={.metadata.generation}' 2>&1)"
apply_steps() { backup a ", steps: [{name: $1, image: $2}]" | k apply --server-side --field-manager="$1" --force-conflicts -f - 2>&1; }
apply_steps one first > /dev/null
check_text "two programs apply items of one list" 'serverside-applied' "$(apply_steps two second)"
check_text "and each keeps its own" '^one two$' "$(k get backup a -o 'jsonpath={.spec.steps[*].name}' 2>&1)"
check_text "an old version is served with a warning" 'deprecated; use example.com/v1 Backup' "$(k get backups.v1alpha1.example.com 2>&1)"

check_text "troupectl lists the objects" '^a +True +3 ' "$(ctl get backups 2>&1)"
check_text "and applies them" 'backup.example.com/c created' "$(backup c '' | ctl apply -f - 2>&1)"
check_text "it scales the field that the definition names" '^4$' \
    "$(ctl scale backup/a --current-replicas=3 --replicas=4 -o 'jsonpath={.spec.copies}' 2>&1)"
check_text "but not from another number than the user expects" 'Expected replicas to be 3, was 4' \
    "$(ctl scale backup/a --current-replicas=3 --replicas=5 2>&1)"
check_text "nor what has no replicas" 'Namespace "default" cannot be scaled' "$(ctl scale namespace default --replicas=2 2>&1)"

# Owners, namespaces and quotas.
uid=$(k get backup c -o 'jsonpath={.metadata.uid}')
k apply -f - > /dev/null <<YAML
{apiVersion: v1, kind: ConfigMap, metadata: {name: owned, ownerReferences: [{apiVersion: example.com/v1, kind: Backup, name: c, uid: $uid}]}}
YAML
k delete backup c > /dev/null
gone() { prints_nothing k get "$@" --ignore-not-found -o name; }
check "what an object owned is collected" until_true 20 gone configmap owned
k create namespace other > /dev/null
k -n other create quota few --hard=count/backups.example.com=1 > /dev/null
backup d '' | k -n other create -f - > /dev/null
check_text "a quota counts the objects" 'exceeded quota: few' "$(backup e '' | k -n other create -f - 2>&1)"
check "a namespace goes with its objects" k delete namespace other --timeout=30s

check_text "the definition is deleted" 'deleted' "$(k delete -f "$WORK/crd.yaml" --timeout=30s 2>&1)"
check_text "and the kind is gone" "resource type|could not find the requested resource" "$(k get backups 2>&1)"

# An API server of the user, in a pod.
check_text "groups of this cluster are APIServices" '^v1.apps +Local +True' "$(k get apiservices 2>&1)"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=guests \
    -addext 'subjectAltName=DNS:guests.default.svc' -keyout "$WORK/guests.key" -out "$WORK/guests.crt" 2> /dev/null
cp "$here/tests/e2e/api_server.py" "$WORK/"
k -n kube-system get configmap extension-apiserver-authentication \
    -o 'jsonpath={.data.requestheader-client-ca-file}' > "$WORK/front-proxy.crt"
k apply -f - > /dev/null << Y
$(host_service guests "python3, $WORK/api_server.py, '8443', $WORK/guests.crt, $WORK/guests.key, $WORK/front-proxy.crt")
kind: APIService
apiVersion: apiregistration.k8s.io/v1
metadata: {name: v1.guests.example.com}
spec:
  group: guests.example.com
  version: v1
  groupPriorityMinimum: 1000
  versionPriority: 15
  caBundle: $(base64 -w0 "$WORK/guests.crt")
  service: {namespace: default, name: guests}
Y
check "an APIService is available when its pod is ready" \
    k wait --for=condition=Available apiservice/v1.guests.example.com --timeout=60s
check_text "its kinds are discovered" '^guests +guests.example.com/v1 +false +Guest' "$(k api-resources --api-group=guests.example.com 2>&1)"
check_text "its server learns who asks, from a gateway that it can trust" '^someone a,system:authenticated front-proxy-client$' \
    "$(k get guests --as=someone --as-group=a --as-group=system:masters -o 'jsonpath={.items[0].metadata.name} {.items[0].groups[0]},{.items[0].groups[2]} {.items[0].proxy}' 2>&1)"
check_text "a user without rights does not reach it" 'Forbidden.*guests' "$(k get guests --as=stranger 2>&1)"
k delete apiservice v1.guests.example.com > /dev/null
check_text "without its APIService the group is gone" 'resource type|could not find the requested resource' "$(k get guests 2>&1)"
