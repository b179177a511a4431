#!/usr/bin/env bash
# One tenant goes to the limits of all kinds that it may write (tests/e2e/costly/loud.py), while Troupe has a limit on its
# memory. Meanwhile and afterwards, the new objects of other namespaces work, and nothing restarts.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
MEMORY_MIB=${LOUD_MEMORY_MIB:-1536} SOON_S=120
lab_m1
printf 't-admin,admin,a,"system:masters"\nt-loud,loud,l\n' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
check "troupe up starts a cluster" m1_up
await 20 m1_ready || exit 1
create() { ctl create -f - > /dev/null; }
soon() { local took; if took=$(until_true $SOON_S "${@:2}"); then ok "$1 ($took ms)"; else not_ok "$1"; fi; } # WHAT COMMAND…
certificate() { # FILE CURVE
    openssl req -x509 -newkey ec -pkeyopt "ec_paramgen_curve:$2" -nodes -subj "/CN=$1" -addext 'subjectAltName=DNS:*.quiet.test' \
        -keyout "$WORK/$1.key" -out "$WORK/$1.crt" 2> /dev/null
}
certificate good P-256; certificate weak P-192; certificate quiet P-256

# The number of stored objects has no limit but a quota.
create << Y || not_ok "the tenant gets its namespace"
{apiVersion: v1, kind: Namespace, metadata: {name: loud, labels: {pod-security.kubernetes.io/enforce: restricted}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: loud, namespace: loud},
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}, subjects: [{kind: User, name: loud}]}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: counts, namespace: loud}, spec: {hard: {pods: 1000, persistentvolumeclaims: 100}}}
---
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: toy}, spec: {}}
---
{apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: toys}, spec: {driver: toy.example, allNodes: true,
 pool: {name: toys, resourceSliceCount: 1}, devices: [$(for i in $(seq 120); do echo -n "{name: d$i, attributes: {group: {int: $((i % 12))}}},"; done)]}}
Y
check "load balancers get four addresses" cluster m1 config set "loadBalancer=$NET.200-$NET.203"
has_field() { [[ $(ctl -n "$1" get "$2" -o "jsonpath={$3}") =~ $4 ]]; } # NAMESPACE KIND/NAME PATH REGEX
await 20 has_field loud resourcequota/counts .status.used.pods 0
await 20 ctl -n loud get serviceaccount default

# HAProxy, iptables and nft are started by these processes, and count for the limit, too.
TROUPES='/troupe up |^troupe actor-process'
if [ -d /sys/fs/cgroup/memory ]; then group=/sys/fs/cgroup/memory/$LAB-limit limit=memory.limit_in_bytes peak=memory.max_usage_in_bytes kills=memory.oom_control
else group=/sys/fs/cgroup/$LAB-limit limit=memory.max peak=memory.peak kills=memory.events; fi
limit_memory() {
    local pid
    mkdir "$group" && echo $((MEMORY_MIB << 20)) > "$group/$limit" &&
        for pid in $(pgrep --ns "${INIT_PID[m1]}" --nslist pid -f "$TROUPES"); do echo "$pid" > "$group/cgroup.procs" || return; done
}
check "Troupe gets a limit of $MEMORY_MIB MiB" limit_memory
processes() { on m1 pgrep -f "$TROUPES" | xargs; }
ready_since() { field_of node/m1 '.status.conditions[?(@.type=="Ready")].lastTransitionTime'; }
started=$(processes) since=$(ready_since)
loud() { on m1 python3 -B "$here/tests/e2e/costly/loud.py" "$1" "$WORK"; }

neighbour_works() { # NAMESPACE
    local ns=$1 host=$1.quiet.test ip freed
    ctl create namespace "$ns" > /dev/null
    await $SOON_S ctl -n "$ns" get serviceaccount default
    ctl -n "$ns" create -f - > /dev/null << Y || not_ok "$ns: the objects are accepted"
$(who_pod web who m1 | sed /nodeName/d)
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: who}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web}, type: kubernetes.io/tls,
 data: {tls.crt: $(base64 -w0 "$WORK/quiet.crt"), tls.key: $(base64 -w0 "$WORK/quiet.key")}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {tls: [{hosts: [$host], secretName: web}],
 rules: [{host: $host, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
---
{apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: toy}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: toy}}]}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: toy}, spec: {containers: [{name: c, image: busybox}], resourceClaims: [{name: c, resourceClaimName: toy}]}}
Y
    value() { ctl -n "$ns" get service web -o "jsonpath={$1}"; }
    soon "$ns: a pod runs" has_field "$ns" pod/web '.status.conditions[?(@.type=="Ready")].status' True
    soon "$ns: a pod gets its device" has_field "$ns" pod/toy .spec.nodeName m1
    soon "$ns: a Service answers" who_says m1 "$(value .spec.clusterIP):80" 'web .*'
    soon "$ns: also at its node port" who_says lan "$IP:$(value '.spec.ports[0].nodePort')" 'web .*'
    soon "$ns: its name is resolved" ctl -n "$ns" exec web -- nslookup -type=a "web.$ns.svc.cluster.local"
    [ "$ns" = afterwards ] && freed=balanced1 || freed=balanced0 # two more of the tenant's wait
    await $SOON_S has_field "$ns" service/web '.status.conditions[0].reason' RangeFull
    ctl -n loud delete service "$freed" > /dev/null
    soon "$ns: it gets the next free address of a load balancer" has_field "$ns" service/web '.status.loadBalancer.ingress[0].ip' "$NET"
    ip=$(value '.status.loadBalancer.ingress[0].ip')
    soon "$ns: and answers there" who_says lan "$ip:80" 'web .*'
    soon "$ns: an Ingress answers with its certificate" \
        from_lan curl -fsS -m 5 --noproxy '*' --cacert "$WORK/quiet.crt" --connect-to "::$IP:" "https://$host/"
    ip=$(ctl -n "$ns" get pod web -o 'jsonpath={.status.podIP}')
    from_lan ip route add "$ip" via "$IP"
    await $SOON_S who_says lan "$ip:8080" 'web .*'
    ctl -n "$ns" create -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}'
    is_closed() { cannot_connect who_ask lan "$ip:8080" 5 && who_ask m1 "$ip:8080"; }
    soon "$ns: a policy is enforced" is_closed
    note "most memory so far: $(($(cat "$group/$peak") >> 20)) MiB"
}

check_empty "the tenant creates pods and certificates, and takes the addresses and node ports" loud early
loud late > "$WORK/loud.out" 2>&1 &
tenant=$!; JOBS+=("$tenant")
await $SOON_S ctl -n loud get service x-ports17
neighbour_works meanwhile
wait $tenant || not_ok "the tenant's program ends well"
check_empty "its other objects are accepted, except those that no node could serve" cat "$WORK/loud.out"
has_event() { ctl -n loud get events --field-selector "reason=$1" | grep -E -- "$2"; } # REASON REGEX
for cause in 'does not serve this Service.* service ports' 'gets no endpoints.* endpoints of service ports' 'gets no endpoints.* bytes of labels' \
    'networkpolicy/.* ranges' 'Ingress is not served.* backends' 'is not used.* names of certificates' \
    'sends no requests of Ingresses'; do
    soon "the tenant gets the event: $cause" has_event ShareExceeded "$cause"
done
soon "and one about the certificates that HAProxy refuses" has_event InvalidCertificate 'HAProxy refuses'
neighbour_works afterwards

check "the Service of the API answers" on m1 curl -fsSk -m "$(limit_s 5)" "https://$(field_of service/kubernetes .spec.clusterIP)/healthz"
check_same "no process has ended" "$started" "$(processes)"
check "the kernel has killed none for memory" grep -x 'oom_kill 0' "$group/$kills"
check "no actor was restarted" prints_no_line '[1-9]' ctl get actors -o 'jsonpath={.items[*].status.restarts}'
check_same "the node was Ready all the time" "$since" "$(ready_since)"
ctl delete namespace loud --wait=false > /dev/null
is_gone() { [[ $(ctl get namespace loud 2>&1) == *'not found'* ]]; }
soon "the tenant's namespace can be deleted" is_gone
ctl delete namespace meanwhile afterwards > /dev/null
