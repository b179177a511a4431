#!/usr/bin/env bash
# HelmChart and HelmChartConfig with an unmodified Helm: install, change, fail, prune and delete.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
tools=$("$here/tests/fetch_kubectl" 33) || { skip "HelmCharts" "Helm cannot be downloaded"; exit 0; }
lab_m1
python3 "$here/tests/e2e/image_user.py" "$WORK/m1/data/images/"{busybox,helm}.tar helm 0 '' "$tools/helm"
FOLDER=$WORK/m1/config/manifests
mkdir -p "$WORK/shop/templates" "$WORK/repo" "$FOLDER"
printf 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' > "$WORK/shop/Chart.yaml"
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .Release.Name }}}, data: {all: {{ toJson .Values | quote }}}}
{{ if .Values.broken }}{{ fail "broken values" }}{{ end }}' > "$WORK/shop/templates/map.yaml"
"$tools/helm" package "$WORK/shop" -d "$WORK/repo" > /dev/null && "$tools/helm" repo index "$WORK/repo"
echo '/:anna:secret' > "$WORK/httpd.conf"
ip netns exec "$LAB-lan" busybox httpd -f -p 8080 -h "$WORK/repo" -c "$WORK/httpd.conf" &
JOBS+=($!)
chart() { echo "{apiVersion: helm.cattle.io/v1, kind: ${3:-HelmChart}, metadata: {name: $1}, spec: {$2}}"; } # NAME SPEC [KIND]
has_values() { [ "$(ctl get configmap "$1" -n "${3:-default}" -o 'jsonpath={.data.all}')" = "$2" ] || { ctl get configmap "$1" -n "${3:-default}" -o yaml; false; }; }
lacks() { [[ $(ctl get "$@" 2>&1) = *'not found'* ]]; }
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E "$2"; }
status_says() { { cluster m1 status 2>&1 || true; } | grep -E -- "$1"; }

chart inline "chartContent: $(base64 -w0 "$WORK/repo/shop-1.0.0.tgz"), targetNamespace: shop, createNamespace: true,
    valuesContent: '{a: 1, b: 1}', set: {c: 'x,\$(HOME)', d: 2}" > "$FOLDER/chart.yaml"
up_behind_proxy() { HTTPS_PROXY=http://anna:secret@$NET.1:9 m1_up; } # nothing listens there
check "troupe up starts a cluster" up_behind_proxy
check "without the setting, status points to it" until_true 60 status_says 'explain helmImage'
cluster m1 config set helmImage=helm > /dev/null
await 30 ctl get helmcharts
cluster m1 manifests > /dev/null
# shellcheck disable=SC2016
check "a chart of the folder is installed" until_true 90 has_values inline '{"a":1,"b":1,"c":"x,$(HOME)","d":2}' shop
check "and gets an event" until_true 60 has_event inline HelmDone

ctl create secret generic values --from-literal=v='{e: 1}' > /dev/null
chart inline 'values: {b: 2}, valuesSecrets: [{name: values, keys: [v]}]' HelmChartConfig | ctl apply -f - > /dev/null
# shellcheck disable=SC2016
check "a HelmChartConfig changes it" until_true 90 has_values inline '{"a":1,"b":2,"c":"x,$(HOME)","d":2,"e":1}' shop
for b in 3 4 5; do
    { echo "{apiVersion: v1, kind: Secret, metadata: {name: other$b}}"; echo ---
        chart inline "values: {b: $b}, valuesSecrets: [{name: values, keys: [v]}]" HelmChartConfig; } | ctl apply -f - > /dev/null
    check "also directly after a change of a Secret" until_true 90 has_values inline "{\"a\":1,\"b\":$b,\"c\":\"x,\$(HOME)\",\"d\":2,\"e\":1}" shop
done
ctl delete crd helmchartconfigs.helm.cattle.io --timeout="$(limit_s 30)s" > /dev/null
check "a chart waits if its HelmChartConfig has gone with the definition" until_true 60 has_event inline 'InvalidChart.*HelmChartConfig is missing'
configure() { chart inline "values: {b: $1}, valuesSecrets: [{name: values, keys: [v]}]" HelmChartConfig | ctl apply -f -; }
check_text "and keeps its values" '"b":5' "$(ctl get configmap inline -n shop -o 'jsonpath={.data.all}')"
await 30 eval "ctl get configmaps -n kube-system | grep 'helm-inline-.*-config'"
ctl annotate helmchart inline troupe.io/helm-config- > /dev/null; ctl delete events --all > /dev/null
# Only a change of the chart repeats its event.
waits_again() { ctl annotate --overwrite helmchart inline "touched=$EPOCHSECONDS" && has_event inline 'HelmChartConfig is missing'; }
check "also when it loses its annotation, as by a replace" until_true 60 waits_again
check_text "with its values" '"b":5' "$(ctl get configmap inline -n shop -o 'jsonpath={.data.all}')"
await 60 configure 6
# shellcheck disable=SC2016
check "until that is back" until_true 90 has_values inline '{"a":1,"b":6,"c":"x,$(HOME)","d":2,"e":1}' shop
ctl delete helmchartconfig inline > /dev/null
# shellcheck disable=SC2016
check "deleting the HelmChartConfig itself takes its values away" until_true 90 has_values inline '{"a":1,"b":1,"c":"x,$(HOME)","d":2}' shop
await 60 configure 7
is_noted() { ctl get helmchart "$1" -o yaml | grep troupe.io/helm-config; }
await 60 is_noted inline
ctl get helmchart inline -o json | jq '.metadata |= {name: "copy", annotations}' | ctl create -f - > /dev/null
check "a chart that comes back without its HelmChartConfig waits, too" until_true 60 has_event copy 'HelmChartConfig is missing'
ctl delete secret values > /dev/null
check "a missing Secret starts no Job" until_true 30 has_event inline 'InvalidChart.*Secret values has no key v'
chart inline 'values: {broken: true}, failurePolicy: abort' HelmChartConfig | ctl apply -f - > /dev/null
check "a failure gives an event" until_true 90 has_event inline HelmFailed
check "and uninstalls nothing" ctl get configmap inline -n shop
rm "$FOLDER/chart.yaml"
check_text "nor does pruning" 'HelmChart inline stays' "$(cluster m1 manifests 2>&1)"
ctl delete helmchart inline --wait=false > /dev/null
check "deleting the HelmChart does" until_true 90 lacks configmap inline -n shop
check "and then it is gone" until_true 60 lacks helmchart inline
no_leftovers() { prints_no_line helm-inline ctl get jobs,secrets -n kube-system; }
check "with its Job and Secret" until_true 60 no_leftovers

ctl create secret generic login --from-literal=username=anna --from-literal=password=secret > /dev/null
chart remote "repo: 'http://$NET.1:8080', chart: shop, version: 1.0.0, authSecret: {name: login}" | ctl apply -f - > /dev/null
check "a chart comes from a repository with a password" until_true 90 has_values remote '{}'
check "which the Job does not show" prints_no_line anna ctl get jobs -n kube-system -o yaml

ctl apply -f - > /dev/null << 'Y'
{apiVersion: v1, kind: List, items: [
  {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: all}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]},
  {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: all},
   roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: all}, subjects: [{kind: User, name: tenant}]}]}
Y
as_tenant() { on m1 "$tools/kubectl" --kubeconfig "$WORK/m1/run/kubeconfig" --as tenant "$@" 2>&1; }
check_text "the owner of a namespace may not write a HelmChart" 'only a user with the role cluster-admin' "$(chart own 'chart: x' | as_tenant create -f -)"
check_text "nor a HelmChartConfig" 'only a user with' "$(chart remote '' HelmChartConfig | as_tenant create -f -)"
check_text "nor delete one" 'only a user with' "$(as_tenant delete helmchart remote)"

await 60 has_event remote HelmDone
chart remote "chartContent: $(base64 -w0 "$WORK/repo/shop-1.0.0.tgz"), targetNamespace: default, values: {stray: 1}" | ctl apply -n shop -f - > /dev/null
is_held() { ctl get events -n shop | grep 'InvalidChart.*namespace default has this release'; }
check "a second HelmChart of that release waits" until_true 60 is_held
check "it is deleted" ctl delete helmchart remote -n shop --timeout="$(limit_s 60)s"
check "and the release stays" has_values remote '{}'
chart remote "chartContent: $(base64 -w0 "$WORK/repo/shop-1.0.0.tgz"), targetNamespace: default, values: {heir: 1}" | ctl apply -n shop -f - > /dev/null
ctl delete helmchart remote --timeout="$(limit_s 60)s" > /dev/null
check "the second one takes the release over when the first is deleted" until_true 90 has_values remote '{"heir":1}'
content="chartContent: $(base64 -w0 "$WORK/repo/shop-1.0.0.tgz")"
is_done() { ctl get helmchart "$@" -o yaml | grep 'helm-hash: ..........'; } # NAME [OPTION…]
chart moved "$content, values: {older: 1}" | ctl apply -f - > /dev/null
await 90 is_done moved
chart moved "$content" | ctl apply -n shop -f - > /dev/null
await 90 is_done moved -n shop
chart moved "$content, values: {older: 1}, targetNamespace: shop" | ctl apply -f - > /dev/null
check "an older chart that gets the target of another one waits" until_true 60 has_event moved 'namespace shop has this release'
check "and that release stays" has_values moved '{}' shop

keep() { chart kept "values: {claim: $1}" HelmChartConfig | ctl apply -f -; }
keep 1 > /dev/null; chart kept "$content" | ctl apply -f - > /dev/null
await 90 has_values kept '{"claim":1}'
ctl delete crd helmcharts.helm.cattle.io helmchartconfigs.helm.cattle.io --timeout="$(limit_s 60)s" > /dev/null
check "deleting the definitions uninstalls nothing" has_values remote '{"heir":1}'
check "and they come back" until_true 30 ctl get helmcharts,helmchartconfigs
chart kept "$content" | ctl apply -f - > /dev/null
check "a chart that is then created again waits for its HelmChartConfig" until_true 60 has_event kept 'HelmChartConfig is missing'
check "and keeps its values" has_values kept '{"claim":1}'
is_marked() { ctl get configmaps -n kube-system | grep 'helm-kept-.*-config'; }
check "a chart without the annotation stays marked" is_marked
ctl annotate --overwrite helmchart kept troupe.io/helm-config=none > /dev/null
check "with the annotation none it goes on" until_true 90 has_values kept '{}'
check "and its mark is deleted" until_true 30 prints_no_line 'helm-kept-.*-config' ctl get configmaps -n kube-system
await 60 is_done kept
ctl annotate helmchart kept helmcharts.helm.cattle.io/unmanaged=true > /dev/null
chart kept "$content, targetNamespace: default, values: {stray: 1}" | ctl apply -n shop -f - > /dev/null
waits_for_unmanaged() { ctl get events -n shop --field-selector involvedObject.name=kept | grep 'has this release'; }
check "an unmanaged chart keeps its release from a second one" until_true 60 waits_for_unmanaged
chart absent "repo: 'https://charts.invalid', chart: absent" | ctl apply -f - > /dev/null
check "a Job that tries again gives an event" until_true 90 has_event absent 'HelmFailed.*tries again'
check_text "it has used the master's proxy" "proxyconnect.*$NET.1:9" "$(ctl get pods -n kube-system -o yaml | tr -d '\n')"
ctl delete helmchart absent --wait=false > /dev/null

# The hook fails while its namespace is missing.
cp -r "$WORK/shop" "$WORK/hooked"
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tables, namespace: late, annotations: {helm.sh/hook: post-install}}\n' > "$WORK/hooked/templates/hook.yaml"
chart hooked "chartContent: $(tar -C "$WORK" -cz hooked | base64 -w0)" | ctl apply -f - > /dev/null
revisions() { ctl get secrets -l "owner=helm,name=$1" -o name | grep -c "v1.$1.v"; } # RELEASE
await 90 ctl get secret sh.helm.release.v1.hooked.v1
for n in {1..12}; do
    echo "{apiVersion: v1, kind: Secret, metadata: {name: sh.helm.release.v1.piled.v$n, labels: {owner: helm, name: piled, status: failed, version: '$n'}}}"
    echo ---
done | ctl create -f - > /dev/null
chart piled "repo: 'http://$NET.1:8080', chart: absent, failurePolicy: abort" | ctl apply -f - > /dev/null
keeps_newest() { [ "$(revisions piled)" = 10 ] && lacks secret sh.helm.release.v1.piled.v2; }
check "the ten newest failed installations are kept" until_true 30 keeps_newest
await 90 has_event hooked 'HelmFailed|HelmDone'
uid=$(ctl get configmap hooked -o 'jsonpath={.metadata.uid}')
ctl create namespace late > /dev/null
await 120 is_done hooked
check "a failed install hook runs again" ctl get configmap tables -n late
check_text "and the objects of the failed installation stay" "^$uid\$" "$(ctl get configmap hooked -o 'jsonpath={.metadata.uid}')"

# The first installation fails on a port, and so does the first correction.
cp -r "$WORK/shop" "$WORK/fixed"
cat > "$WORK/fixed/templates/more.yaml" << 'Y'
{{- range $name, $port := .Values.ports }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {ports: [{port: {{ $port }}}]}
{{- end }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: fixed}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: fixed-hook, annotations: {helm.sh/hook: post-install}}
Y
fixed() { chart fixed "chartContent: $(tar -C "$WORK" -cz fixed | base64 -w0), failurePolicy: abort, values: {ports: {$1}}" | ctl apply -f -; }
has_failed() { ctl get jobs -n kube-system -o json | jq -e '.items[] | select(.metadata.name | startswith("helm-fixed")) | .status.failed'; }
fixed 'debug: 80, web: 99999' > /dev/null
await 90 has_failed
uid=$(ctl get pvc fixed -o 'jsonpath={.metadata.uid}')
fixed 'web: 88888' > /dev/null
await 90 has_values fixed '{"ports":{"web":88888}}'
fixed 'web: 80' > /dev/null
await 120 is_done fixed
check "corrected values remove what a failed installation has left" lacks service debug
check "and the install hook runs" ctl get configmap fixed-hook
check_text "and the claim stays" "^$uid\$" "$(ctl get pvc fixed -o 'jsonpath={.metadata.uid}')"

# The hook's pod finds no node, so Helm waits until it is killed.
cp -r "$WORK/shop" "$WORK/slow"
echo '{apiVersion: v1, kind: Pod, metadata: {name: slow, annotations: {helm.sh/hook: pre-upgrade}},
 spec: {restartPolicy: Never, nodeSelector: {slow: "yes"}, containers: [{name: c, image: busybox, command: ["true"]}]}}' > "$WORK/slow/templates/hook.yaml"
slow() { chart slow "chartContent: $(tar -C "$WORK" -cz slow | base64 -w0), forceConflicts: true, values: {step: $1}" | ctl apply -f -; }
slow 1 > /dev/null; await 90 is_done slow
slow 2 > /dev/null; await 90 ctl get pod slow
check "a release that Helm 4 has applied gets --force-conflicts" on m1 pgrep -f '^helm upgrade .*--force-conflicts.* slow '
on m1 kill -KILL "$(on m1 pgrep -f '^helm upgrade .* slow ')"
ctl label node m1 slow=yes > /dev/null
check "a release goes on after its Helm was killed" until_true 120 has_values slow '{"step":2}'

ctl create secret generic guarded --from-literal=v='{by: admin}' > /dev/null
guarded() { chart guarded "$content, valuesSecrets: [{name: guarded, keys: [v]}], set: {step: $1}" | ctl apply -f -; }
guarded 1 > /dev/null
await 90 is_done guarded
as_tenant patch secret guarded -p '{"stringData": {"v": "{by: tenant}"}}' > /dev/null
check "values of a user without all rights are held" until_true 30 has_event guarded 'HelmHeld.*Secret default/guarded'
guarded 2 > /dev/null; ctl delete events --all > /dev/null
is_held_again() { ctl annotate --overwrite helmchart guarded "touched=$EPOCHSECONDS" && has_event guarded HelmHeld; }
check "also when an administrator changes the chart" until_true 60 is_held_again
check "and the release stays" has_values guarded '{"by":"admin","step":1}'
ctl annotate secret guarded troupe.io/helm-unapproved- > /dev/null
check "until an administrator approves them" until_true 90 has_values guarded '{"by":"tenant","step":2}'

# Everything that a Job reads, written by a user with the role edit and by the owner of the namespace.
ctl create rolebinding editor --clusterrole=edit --user=editor > /dev/null
for user in editor tenant; do
    as_user() { on m1 "$tools/kubectl" --kubeconfig "$WORK/m1/run/kubeconfig" --as "$user" "$@" 2>&1; }
    inputs=(secret/values:v secret/config:v secret/login:password secret/registry:.dockerconfigjson configmap/ca:ca.crt)
    for input in "${inputs[@]}"; do
        name=${input#*/}
        echo "{apiVersion: v1, kind: $([[ $input = s* ]] && echo Secret, stringData || echo ConfigMap, data): {username: a, '${input#*:}': ''},
            metadata: {name: $user-${name%:*}}}" | ctl create -f - > /dev/null
    done
    chart "$user" "valuesSecrets: [{name: $user-config, keys: [v]}]" HelmChartConfig | ctl apply -f - > /dev/null
    chart "$user" "chart: absent, failurePolicy: abort, valuesSecrets: [{name: $user-values, keys: [v]}], authSecret: {name: $user-login},
        dockerRegistrySecret: {name: $user-registry}, repoCAConfigMap: {name: $user-ca}" | ctl apply -f - > /dev/null
    await 30 has_event "$user" HelmStarted
    for input in "${inputs[@]}"; do
        name=${input#*/}; name=$user-${name%:*}
        as_user patch "${input%/*}" "$name" -p "{\"data\": {\"${input#*:}\": \"e30=\"}}" > /dev/null
        check "$user's change of ${input%:*} holds the chart" until_true 30 has_event "$user" "HelmHeld.* default/$name,"
        ctl annotate "${input%/*}" "$name" troupe.io/helm-unapproved- > /dev/null
    done
    job=$(ctl get secrets -n kube-system -o name | grep helm-guarded)
    check_text "$user may not write the Secret of a Job" Forbidden "$(as_user patch -n kube-system "$job" -p '{"data": {"0": ""}}')"
    check_text "nor a revision" 'HelmChart default/guarded' "$(as_user annotate secret sh.helm.release.v1.guarded.v2 a=b)"
done
check_text "the owner may not write the Secret of its release" 'HelmChart default/guarded' "$(as_tenant label secret sh.helm.release.v1.guarded.v1 a=b)"
check "but may use Helm for other releases" on m1 "$tools/helm" --kubeconfig "$WORK/m1/run/kubeconfig" --kube-as-user tenant install planted "$WORK/shop"
chart planted "$content" | ctl apply -f - > /dev/null
check "a HelmChart for such a release is held" until_true 30 has_event planted 'HelmHeld.*owner=helm,name=planted'

cluster m1 config set helmImage=none > /dev/null
await 30 prints_no_line helm-uninstall ctl get helmchart guarded -o yaml
check "without the setting, the owner of a namespace may write a HelmChart" as_tenant create -f <(chart own "$content")
chart hooked 'values: {by: tenant}' HelmChartConfig | as_tenant create -f - > /dev/null
chart early "$content" | ctl apply -f - > /dev/null
cluster m1 config set helmImage=helm > /dev/null
check "with the setting, it is held" until_true 30 has_event own 'HelmHeld.*HelmChart default/own'
check "and so is a chart with a HelmChartConfig of that user" until_true 30 has_event hooked 'HelmHeld.*HelmChartConfig default/hooked'
check "a chart of an administrator runs" until_true 90 has_values early '{}'
check "the held charts have got no Job" prints_no_line 'helm-(own|planted)' ctl get jobs -n kube-system
check "and no values" has_values hooked '{}'

check "the routing of Services is left to a program that is not there yet" cluster m1 config set podNetwork=none loadBalancer=off policies=off ingressAddress=none services=off
has_no_route() { prints_no_line 10.96.0.1/32 on m1 iptables-save; }
await 30 has_no_route
chart network "$content, bootstrap: true" | ctl apply -f - > /dev/null
check "a chart with bootstrap is installed all the same" until_true 90 has_values network '{}'
cluster m1 config set podNetwork=auto services=iptables > /dev/null
