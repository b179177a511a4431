#!/usr/bin/env bash
# What monitoring systems and log collectors use of a node: the kubelet's port, its pages, the links to logs, and
# Kubernetes' metric names.
. "$(dirname "$0")/../lab.sh"
eval "lab_$(declare -f lab_kubelet)"
lab_kubelet() { lab_lab_kubelet "$1"; echo "nodeLogDir: $WORK/$1/node-logs" >> "$WORK/$1/config/kubelet.yaml"; }
NO_WAITING_POD=1 lab_cluster 1
W1=https://${IP_OF[w1]}:10250 API=https://$IP:6443 LINKS=$WORK/w1/containers LOGS=$WORK/w1/node-logs
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
unpack() { # NAME: the files of the administrator, as they are now
    local key
    for key in certificate-authority client-certificate client-key; do
        sed -n "s/^ *$key-data: //p" "$WORK/m1/config/admin.conf" | base64 -d > "$WORK/$1.$key"
    done
}
CA=$WORK/old.certificate-authority
fetch() { from_lan curl -sS -m "$(limit_s 10)" --path-as-is --cacert "$CA" "$@" 2>&1; }
code() { fetch -o /dev/null -w '%{http_code}' "$@"; }
is() { [ "$("${@:2}")" = "$1" ]; } # TEXT COMMAND…
has() { "${@:2}" > "$WORK/page" && grep -qE -- "$1" "$WORK/page"; } # REGEX COMMAND…
as_admin() { "$1" --cert "$WORK/old.client-certificate" --key "$WORK/old.client-key" "${@:2}"; } # fetch|code ARGUMENT…
as() { "$2" -H "Authorization: Bearer $(cat "$WORK/$1.token")" "${@:3}"; }                       # ACCOUNT fetch|code ARGUMENT…
of_node() { ctl get node "$1" -o "jsonpath=$2"; }
port_of() { of_node "$1" '{.status.daemonEndpoints.kubeletEndpoint.Port}'; }
unpack old

SUBRESOURCES=(metrics stats pods healthz configz log proxy)
for name in "${SUBRESOURCES[@]}"; do cat << Y; done | ctl create -f - > /dev/null
{apiVersion: v1, kind: ServiceAccount, metadata: {name: $name}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: $name},
 rules: [{apiGroups: [""], resources: [nodes/$name], resourceNames: [w1], verbs: [get]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: $name},
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: $name},
 subjects: [{kind: ServiceAccount, namespace: default, name: $name}]}
---
Y
for name in "${SUBRESOURCES[@]}"; do ctl create token "$name" > "$WORK/$name.token"; done
ctl create token metrics --audience=other > "$WORK/other.token"
ctl create -f - > /dev/null << 'Y'
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
 spec: {storageClassName: local-sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {terminationGracePeriodSeconds: 0,
 volumes: [{name: v, persistentVolumeClaim: {claimName: data}}, {name: scratch, emptyDir: {}}],
 containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /v}, {name: scratch, mountPath: /scratch}],
   readinessProbe: {exec: {command: ["true"]}, periodSeconds: 2, timeoutSeconds: 30},
   command: [sh, -c, "head -c 500000 /dev/urandom > /scratch/a; echo hello; until rm /v/end 2> /dev/null; do sleep 0.2; done"]}]}}
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: frogs.example.com},
 spec: {group: example.com, scope: Cluster, names: {kind: Frog, plural: frogs},
   versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
Y
mkdir -p "$LOGS/apt"; head -c 1000000 /dev/urandom > "$LOGS/apt/a b.log"; : > "$LOGS/<b>"; ln -s ../config "$LOGS/link"

# ---- the Node
check "the Node names the port" until_true 10 is 10250 port_of w1
check_text "and has Kubernetes' labels and features" '^linux (true|false) .*RestartAllContainersOnContainerExits' \
    "$(of_node w1 '{.metadata.labels.beta\.kubernetes\.io/os} {.status.features.supplementalGroupsPolicy} {.status.declaredFeatures}')"
check "a node that no client has asked has no certificate" is 0 grep -c server_ttl <(ctl get --raw /api/v1/nodes/w1/proxy/metrics)

# ---- who may read what
check_text "the cluster's CA has signed the certificate, and a client needs credentials" '^401$' "$(code "$W1/healthz")"
check_text "it is valid for the node's name" '^401$' "$(code --resolve "w1:10250:${IP_OF[w1]}" https://w1:10250/healthz)"
check_text "and not for the API" 'no alternative certificate' "$(code --resolve "kubernetes:10250:${IP_OF[w1]}" https://kubernetes:10250/)"
check_text "a master has one, too" '^ok$' "$(as_admin fetch "https://$IP:10250/healthz")"
check_text "a wrong token is refused" '^401 401$' "$(code -H 'Authorization: Bearer x' "$W1/healthz") $(as other code "$W1/metrics")"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /O=system:masters/CN=me -keyout "$WORK/own.pem" -out "$WORK/own.pem" 2> /dev/null
check_text "so is a certificate of another CA" '^401$' "$(code --cert "$WORK/own.pem" "$W1/healthz")"
PAGES=(metrics metrics/cadvisor metrics/resource metrics/probes stats/summary pods runningpods/ healthz configz logs/)
readable() { as "$1" fetch -w '\n@%{http_code} %{url_effective}\n' "${PAGES[@]/#/$W1/}" | sed -n "s,^@200 $W1/,,p" | xargs; }
while read -r name pages; do check_text "nodes/$name allows $pages" "^$pages$" "$(readable "$name")"; done << 'E2'
metrics metrics metrics/cadvisor metrics/resource metrics/probes
stats stats/summary
pods pods runningpods/
healthz healthz
configz configz
log logs/
proxy pods runningpods/ healthz configz
E2
check_text "a right for one node opens no other" 'Forbidden \(user=system:serviceaccount:default:metrics, .*\[metrics\]' "$(as metrics fetch "https://$IP:10250/metrics")"
check_text "no path leads around a right" '^403 403$' "$(as metrics code "$W1/metrics/../pods") $(as log code "$W1/logs/../pods")"
check_text "the port only reads" '^405 404$' "$(as_admin code -d x "$W1/pods") $(as_admin code -d x "$W1/exec/default/web/c")"
ctl delete clusterrolebinding healthz > /dev/null; ctl delete serviceaccount stats > /dev/null
ctl delete crd frogs.example.com > /dev/null

# ---- the node's logs
same_file() { "$@" | cmp - "$LOGS/apt/a b.log"; }
check "a large file comes whole" same_file as log fetch "$W1/logs/apt/a%20b.log"
check "also through the API" same_file as_admin fetch "$API/api/v1/nodes/w1:10250/proxy/logs/apt/a%20b.log"
check_text "a folder is listed without markup from names" '^%3Cb%3E apt/ link$' "$(as log fetch "$W1/logs/" | sed -n 's/^<a.*">\(.*\)<\/a>$/\1/p' | xargs)"
for url in "$W1" "$API/api/v1/nodes/w1/proxy"; do
    check_empty "no path below $url leaves the folder" \
        sed -n /cgroupRoot/p <(as_admin fetch "$url"/logs/{../config,%2e%2e/config,..%2fconfig,link,apt/../../config}/kubelet.yaml)
done
check_text "a missing file and a query are refused" '^404 400$' "$(as log code "$W1/logs/none") $(as log code "$W1/logs/?query=kubelet")"

# ---- metrics
await 60 ctl wait --for=condition=Ready pod/web --timeout=30s || exit 1
check "probes are counted" until_true 20 has '^prober_probe_total\{container="c",namespace="default",pod="web",.*probe_type="Readiness",result="successful"\} [1-9]' \
    as metrics fetch "$W1/metrics/probes"
check "a claim has the size of its volume" until_true 20 has '^kubelet_volume_stats_capacity_bytes\{namespace="default",persistentvolumeclaim="data"\} [23][0-9]{7}$' \
    as metrics fetch "$W1/metrics"
for sample in 'kubelet_running_pods 1' 'kubelet_pod_start_duration_seconds_count 1' 'kubelet_runtime_operations_total.operation_type="run_podsandbox". 2' \
    'kubernetes_build_info.*git_version="v1.*' 'process_resident_memory_bytes [0-9]{7,9}' 'rest_client_requests_total.code="200". [1-9].*' \
    'kubelet_certificate_manager_server_ttl_seconds 259[0-9]{4}'; do
    check "the kubelet has ${sample%%[ .]*}" until_true 10 has "^$sample$" as metrics fetch "$W1/metrics"
done
check "the summary has rates and claims" until_true 10 has '"usageNanoCores":[0-9]+.*"pvcRef":\{"name":"data"' as_admin fetch "$W1/stats/summary"
has_disks() {
    as_admin fetch "$W1/stats/summary" | jq -e '.node.runtime.imageFs.usedBytes > 0 and (.pods[] | select(.podRef.name == "web") |
        (.volume[] | select(.name == "scratch").usedBytes) as $scratch | .containers[0] as $c | $scratch >= 500000 and
        $c.logs.usedBytes > 0 and $c.rootfs.capacityBytes > 0 and .["ephemeral-storage"].usedBytes >= $scratch + $c.logs.usedBytes)'
}
check "and what images, pods and containers use of the disk" until_true 40 has_disks
has_system() {
    as_admin fetch "$W1/stats/summary" | jq -e '.node | .rlimit.maxpid > .rlimit.curproc and .rlimit.curproc > 0 and (.startTime | length > 0) and
        ([.systemContainers[] | select(.memory.workingSetBytes > 0).name] == ["pods", "kubelet", "runtime"])'
}
check "and the system's containers and processes" has_system
as_admin fetch "$API"/api/v1/{namespaces/default/pods,namespaces/default/pods/none,invented,namespaces/default/pods/web/invented} > /dev/null
fetch "$API/api/v1/secrets" > /dev/null
page=$(as_admin fetch "$API/metrics")
for sample in 'apiserver_request_total.code="404",.*resource="pods",scope="resource",subresource="",verb="GET",version="v1". 1' \
    'apiserver_request_duration_seconds_bucket.*resource="pods",scope="namespace".*verb="LIST".*le="\+Inf". 1' \
    'apiserver_storage_objects.*resource="pods". 1' 'workqueue_adds_total.*name="namespace-controller". [1-9].*' \
    'apiserver_flowcontrol_nominal_limit_seats.*priority_level="global-default". [1-9].*' \
    'scheduler_schedule_attempts_total.*result="scheduled". 1' 'process_cpu_seconds_total [0-9.]+'; do
    check_text "the API has ${sample%%[ .]*}" "^$sample$" "$page"
done
check_empty "clients cannot add series at will" sed -nE '/^apiserver_request.*(invented|secrets)|^prober/p' <<< "$page"
check_empty "no series or family comes twice" sh -c "sed 's/ [^ ]*$//' | sort | uniq -d" <<< "$page"

# ---- links to logs
link_of() { echo "$LINKS/web_default_c-$(ctl get pod web -o 'jsonpath={.status.containerStatuses[0].containerID}' | cut -d/ -f3).log"; }
leads_to() { [[ $(readlink "$(link_of)") == "$WORK"/w1/pod-logs/default_web_*/c/$1 ]] && grep -q 'stdout F hello' "$(link_of)"; }
check "a container has a link to its log" until_true 10 leads_to 0.log
ctl exec web -- touch /v/end 2> /dev/null
check "so has the next one" until_true 30 leads_to 1.log
rm "$(link_of)"; ln -s "$WORK/w1/pod-logs/gone_gone_1/c/0.log" "$LINKS/stale.log"; ln -s /none "$LINKS/foreign.log"
ctl delete actor kubelet/w1 > /dev/null
check "a killed kubelet repairs the links" until_true 30 leads_to 1.log
check "and removes a stale one" test ! -L "$LINKS/stale.log"
check "its port answers again" until_true 20 is 200 as metrics code "$W1/metrics"
ctl delete pod web > /dev/null
check "the links go with the pod, and one of another program stays" until_true 30 is foreign.log ls "$LINKS"

# ---- limits
from_lan python3 -c 'import os, socket, sys, time
parent = os.getppid()
held = [socket.create_connection((sys.argv[1], 10250)) for _ in range(300)]
print(flush=True)
while os.getppid() == parent: time.sleep(0.2)' "${IP_OF[w1]}" > "$WORK/held" & JOBS+=($!)
await 60 test -s "$WORK/held"
check_text "300 idle connections keep no client out" '^200$' "$(as metrics code "$W1/metrics")"
check_text "and few of them stay open" '^[0-6]?[0-9]$' "$(on w1 ss -Htn state established 'sport = :10250' | wc -l)"
check_text "rights are kept for a short time" '^200$' "$(as configz code "$W1/configz")"
ctl delete clusterrolebinding configz > /dev/null
check_text "a deleted account is refused" '^401$' "$(until_true 15 is 401 as stats code "$W1/stats/summary" > /dev/null; as stats code "$W1/stats/summary")"

# ---- a new CA
t m1 rotate ca --timeout "$(limit_s 30)" > /dev/null; t m1 rotate ca --finish --force --timeout "$(limit_s 30)" > /dev/null
CA=$WORK/m1/data/pki/ca.crt
check "the port follows a new CA" until_true 20 is 200 as metrics code "$W1/metrics"
check "and refuses clients of the old one" until_true 20 is 401 as_admin code "$W1/healthz"
check "a right that was taken away has ended" until_true 15 is 403 as configz code "$W1/configz"

# ---- off, and a port in use
t m1 config set kubeletPort=off > /dev/null
check "kubeletPort=off closes the port" until_true 10 is 0 port_of w1
check_empty "for good" on w1 ss -Hltn 'sport = :10250'
check_text "the API still has the pages" '^ok$' "$(ctl get --raw /api/v1/nodes/w1/proxy/healthz)"
check_text "but not the node's logs" 'kubeletPort is off' "$(ctl get --raw /api/v1/nodes/w1/proxy/logs/ 2>&1)"
on w1 python3 -c 'import os, socket, sys, time
held = socket.create_server(("", 10250))
open(sys.argv[1], "w").close()
while os.path.exists(sys.argv[1]): time.sleep(0.1)' "$WORK/taken" & JOBS+=($!)
await 30 test -e "$WORK/taken"
t m1 config set kubeletPort=on > /dev/null
finding() { of_node w1 '{.status.conditions[?(@.type=="KubeletPortInUse")].message}'; }
check "a port in use is reported" until_true 20 has 'port 10250 \(Address already in use\)' finding
check_text "and the node stays Ready" '^True 0$' "$(of_node w1 '{.status.conditions[?(@.type=="Ready")].status}') $(port_of w1)"
rm "$WORK/taken"
check "the kubelet takes it when it is free" until_true 20 is 10250 port_of w1
check "and the condition goes" until_true 20 is '' finding
check_empty "a deleted definition has caused no warnings" sed -n '/watch of frogs lost/p' "$WORK/m1/data/troupe.log"
metrics() { troupe m1 metrics --run-dir "$WORK/m1/run"; }
for role in kubelet gateway; do
    check "a $role renews its Lease without a write" until_true 30 has "^apiserver_lease_renewals_total.*role=\"$role\"" metrics
done
