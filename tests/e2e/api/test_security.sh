#!/usr/bin/env bash
# What protects a cluster over HTTPS: the audit log, and Secrets that are encrypted in the store.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lab.sh"
lab_m1
config=$WORK/m1/config
cat > "$config/policy.yaml" << 'END'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: RequestResponse, verbs: [create, delete, list], resources: [{group: "", resources: [configmaps]}]}
- {level: Metadata, verbs: [watch]}
- {level: Metadata, verbs: [create], resources: [{group: "", resources: [pods]}]}
- {level: Metadata, nonResourceURLs: [/apis, /troupe/*]}
END
printf 'kind: Gateway\nrequestsMax: 10\nauditPolicy: %s\nauditLog: %s\n' "$config/policy.yaml" "$WORK/audit.log" > "$config/gateway.yaml"
printf 'kind: ApiServer\nencryptionKeys: %s\n' "$config/secrets.keys" > "$config/apiserver.yaml"
new_key() { printf '%s %s\n' "$1" "$(head -c 32 /dev/urandom | base64)"; }
keys() { cat > "$config/secrets.keys"; chmod 600 "$config/secrets.keys"; }
one=$(new_key one) two=$(new_key two)
echo "$one" | keys
check "troupe up starts a cluster" m1_up
until_true 20 m1_ready > /dev/null || { not_ok "the node is Ready"; exit 1; }

troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
field() { sed -n "s/.*$1: //p" "$WORK/admin.conf" | base64 -d > "$WORK/$2"; }
field certificate-authority-data ca.crt
field client-certificate-data admin.crt
field client-key-data admin.key
api() { # METHOD PATH [CURL FLAGS]
    on m1 curl -sS --max-time 10 --cacert "$WORK/ca.crt" --cert "$WORK/admin.crt" --key "$WORK/admin.key" \
        -H 'Content-Type: application/json' -X "$1" "${@:3}" "https://$IP:6443$2"
}
core=/api/v1/namespaces/default
api POST $core/secrets -d '{"metadata":{"name":"s"},"stringData":{"word":"sesame"}}' > /dev/null
api POST "$core/configmaps?fieldManager=me" -d '{"metadata":{"name":"a"},"data":{"k":"open"}}' > /dev/null
api GET $core/configmaps/a > /dev/null
api GET $core/configmaps > /dev/null
api GET "$core/pods?watch=1&timeoutSeconds=1" > /dev/null
api GET $core/secrets/none -H 'Impersonate-User: jane' > /dev/null

logged() { grep -c "$1" "$WORK/audit.log"; }
check "the audit log has the requests" until_true 5 logged '"impersonatedUser":{"username":"jane"}.*"name":"none".*"reason":"Forbidden","code":403'
check_text "at level Metadata without what is in them" '^0$' "$(logged 'sesame\|c2VzYW1l')"
check_text "at level RequestResponse with both objects" '^1$' \
    "$(logged '"requestURI":"/api/v1/namespaces/default/configmaps?fieldManager=me","verb":"create".*"code":201.*"requestObject":{.*"k":"open".*"responseObject":{"kind":"ConfigMap"')"
check "a list with its items" logged '"verb":"list".*"responseObject":{"kind":"ConfigMapList".*"k":"open"'
check_text "a request that no rule names is not there" '^0$' "$(logged '"verb":"get".*"resource":"configmaps"')"
check_text "a watch has a line for its start and one for its end" '^2$' "$(logged '"verb":"watch".*"resource":"pods"')"
has_line() { check "$1" until_true 10 logged "$2"; } # WHAT REGEX
ctl label namespace default pod-security.kubernetes.io/audit=restricted > /dev/null
check_text "a client does not see what admission writes for the audit log" '^0$' "$(api POST "$core/pods?dryRun=All" -i \
    -d '{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}' | grep -c violate)"
has_line "but the log has it" '"pod-security.kubernetes.io/audit-violations":"would violate'
as_token() { on m1 curl -sS --cacert "$WORK/ca.crt" -H "Authorization: Bearer $1" "${@:3}" "https://$IP:6443$2"; } # TOKEN PATH [CURL FLAGS]
id=$(api POST $core/secrets -i -d '{"metadata":{"generateName":"made-"}}' | tr -d '\r' | sed -n 's/^audit-id: //p')
has_line "a created object is named, under the id that its client got" "\"auditID\":\"${id:-none}\".*\"name\":\"made-[a-z0-9]"
as_token wrong $core/secrets/unknown-token > /dev/null
has_line "a request with a wrong token has no user" '"user":{},.*"name":"unknown-token".*"code":401'
ctl create rolebinding reader --clusterrole=edit --serviceaccount=default:default > /dev/null
await 30 ctl get serviceaccount default
token=$(api POST $core/serviceaccounts/default/token -d '{}' | sed 's/.*"token": *"\([^"]*\)".*/\1/')
await 30 as_token "$token" $core/secrets/s --fail
has_line "an account has its uid and extra, and the binding that allows it" \
    '"username":"system:serviceaccount:default:default","uid":.*"extra":{"auth.*decision":"allow",.*reason":"RBAC: allowed by RoleBinding \\"reader/'
has_line "a refusal has its decision" '"name":"none".*decision":"forbid"'
await 30 as_token "$(cluster m1 token create | join_line | grep -o 'token [^ ]*' | cut -c7-)" /apis --fail
has_line "a join token has its user" '"requestURI":"/apis","verb":"get","user":{"username":"system:bootstrap:'
ctl create configmap by-command --from-literal=k=typed > /dev/null
has_line "troupectl is there, with both objects" \
    '"verb":"create","user":{"username":"kubernetes-admin".*"userAgent":"troupectl".*"name":"by-command".*"code":201.*"requestObject":{.*"typed".*"responseObject":{.*"allow"'
ctl get secret by-command 2> /dev/null
has_line "also when it fails" '"requestURI":"/api/v1/namespaces/default/secrets/by-command".*"reason":"NotFound","code":404'
ctl chaos clear > /dev/null
has_line "and when it has no counterpart over HTTPS" '"requestURI":"/troupe/ClearFaults","verb":"post"'
check "each line is an Event" python3 -c '
import json, sys
assert all(json.loads(line)["kind"] == "Event" for line in open(sys.argv[1]))' "$WORK/audit.log"
status() { troupe m1 status --data "$WORK/m1/data" --run-dir "$WORK/m1/run"; }
warns() { status | grep 'Warning on actor gateway/m1: the audit log .* is not written: Is a directory'; }
rm "$WORK/audit.log"; mkdir "$WORK/audit.log"; api GET $core/secrets/unwritten > /dev/null
check "status warns while the log cannot be written" until_true 30 warns
check_text "so does check" 'gateway/m1.*the audit log' "$(cluster m1 check --no-traffic 2>&1)"
rmdir "$WORK/audit.log"
has_line "its lines follow when it can" secrets/unwritten
check "and the warning ends" until_true 30 prints_no_line 'audit log' status

# Jane has one seat. Her other requests wait, and past 50 of them she is told to come again.
ctl create -f - > /dev/null << 'END'
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: narrow}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 1
    borrowingLimitPercent: 0
    limitResponse: {type: Queue, queuing: {queues: 4, handSize: 1, queueLengthLimit: 10}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: devs}
spec:
  priorityLevelConfiguration: {name: narrow}
  rules: [{subjects: [{kind: Group, group: {name: dev}}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/version]}]}]
END
# Above 64 connections of one address, those whose handshake takes 10 s are closed.
many() { # CURL FLAGS: the codes of 400 requests, 60 at a time, and how often each came
    on m1 curl -sS --no-progress-meter --parallel --parallel-immediate --parallel-max 60 --cacert "$WORK/ca.crt" "$@" \
        -o /dev/null -w '%{http_code} %header{retry-after}\n' "https://$IP:6443/version?[1-400]" 2> /dev/null | sort | uniq -c
}
troupe m1 kubeconfig --data "$WORK/m1/data" --user jane --group dev > "$WORK/jane.conf"
sed -n 's/.*client-certificate-data: //p' "$WORK/jane.conf" | base64 -d > "$WORK/jane.crt"
sed -n 's/.*client-key-data: //p' "$WORK/jane.conf" | base64 -d > "$WORK/jane.key"
has_schema() {
    on m1 curl -si --cacert "$WORK/ca.crt" --cert "$WORK/jane.crt" --key "$WORK/jane.key" "https://$IP:6443/version" |
        grep -i "^x-kubernetes-pf-flowschema-uid: $(ctl get flowschema devs -o jsonpath='{.metadata.uid}')"
}
check "a new FlowSchema takes the requests that it matches" until_true 10 has_schema
check_text "also those of an administrator who acts as such a user" "[Uu]id: $(ctl get flowschema devs -o jsonpath='{.metadata.uid}')" \
    "$(api GET /version -i -H 'Impersonate-User: joe' -H 'Impersonate-Group: dev')"
ctl chaos delay gateway:apiserver --delay 30ms --for 60s > /dev/null # so that they meet
codes=$(many --cert "$WORK/jane.crt" --key "$WORK/jane.key")
ctl chaos clear > /dev/null
note "$codes"
check_text "a user with too many requests is told to come again" '^ *[0-9]* 429 1$' "$codes"
check_text "the others are answered" '^ *[0-9]* 200 $' "$codes"
check_text "and none fails" '^2$' "$(wc -l <<< "$codes")"
check_text "an administrator does not wait" '^ *400 200 $' "$(many --cert "$WORK/admin.crt" --key "$WORK/admin.key")"

# The store's files hold the Secret in no readable form, before and after a change of the key.
hidden() { finds_nothing grep -rla -D skip sesame "$WORK/m1/data"; }
word() { api GET $core/secrets/s | grep -o '"word":"[^"]*"'; }
check_text "a Secret is read as it was written" '"word":"c2VzYW1l"' "$(word)"
check "the store holds it encrypted" hidden
printf '%s\n%s\n' "$two" "$one" | keys
restart() { troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; m1_up && until_true 20 m1_ready; }
check "the cluster starts with a new key" restart
check_text "the Secret is still read" '"word":"c2VzYW1l"' "$(word)"
check "and is stored anew" until_true 10 grep -q 'stored anew, with key "two"' "$WORK/m1/data/troupe.log"
echo "$two" | keys
check "the cluster starts without the old key" restart
check_text "the Secret does not need it" '"word":"c2VzYW1l"' "$(word)"
check "the store holds it encrypted" hidden
