#!/usr/bin/env bash
# A deployment and its service, as a user works with them: run, expose, heal, apply a file of
# an old API group, balance, roll, and what iptables shows. One machine.
. "$(dirname "$0")/../lab.sh"
lab_m1_up
fetch() { from_lan curl -fsS --max-time "${2:-2}" "http://$IP:$1/"; } # PORT [SECONDS]
ready_is() { [ "$(ctl get deployment "$1" -o jsonpath='{.status.readyReplicas}')" = "$2" ]; }
pods_are() { [ "$(ctl get pods -l "$1" --no-headers | grep -cw Running)" = "$2" ] && [ "$(ctl get pods -l "$1" --no-headers | wc -l)" = "$2" ]; }

# ---- run, expose ---------------------------------------------------------------------------
check_text "run --replicas makes a deployment" "^deployment.apps/nginx-deploy created$" "$(ctl run nginx-deploy --image=nginx --port=80 --replicas=2 2>&1)"
took=$(until_true 30 ready_is nginx-deploy 2) && ok "two replicas are ready ($took ms)" || not_ok "two replicas are ready"
check_text "get deployments. -o wide" "^nginx-deploy +2/2 +2 +2 .* nginx +nginx +|^nginx-deploy +2/2 +2 +2 " "$(ctl get deployments. -o wide)"
check_text "rollout status agrees" "successfully rolled out" "$(ctl rollout status deployment/nginx-deploy --timeout=20s)"
check_text "expose makes a service" "^service/myweb exposed$" "$(ctl expose deployment nginx-deploy --name=myweb --port=80 --type=NodePort 2>&1)"
port=$(ctl get service myweb -o jsonpath='{.spec.ports[0].nodePort}')
[ "$port" -ge 30000 ] && [ "$port" -le 32767 ] && ok "the node port lies in its range" || not_ok "the node port lies in its range: $port"
took=$(until_true 10 fetch "$port") && ok "the node answers on the port ($took ms)" || not_ok "the node answers on the port"
cluster_ip=$(ctl get service myweb -o jsonpath='{.spec.clusterIP}')
check "the cluster IP answers on the node" on m1 curl -fsS --max-time "$(limit_s 2)" "http://$cluster_ip/"
pod=$(ctl get pods -l run=nginx-deploy -o jsonpath='{.items[0].metadata.name}')
check "a pod reaches its own service (hairpin)" ctl exec "$pod" -- wget -q -O - "http://$cluster_ip/"

# ---- it heals ----------------------------------------------------------------------------------
restarts_of() { ctl get pod "$1" -o jsonpath='{.status.containerStatuses[0].restartCount}'; }
restarted() { [ "$(restarts_of "$1")" = "$2" ] && ctl get pod "$1" --no-headers | grep -qw Running; }
pod_ip=$(ctl get pod "$pod" -o jsonpath='{.status.podIP}')
id=$(ctl get pod "$pod" -o jsonpath='{.status.containerStatuses[0].containerID}'); id=${id#*//}
check "a container is deleted behind the API's back" troupe m1 node rm --run-dir "$WORK/m1/run" --data "$WORK/m1/data" "$id"
took=$(until_true 10 restarted "$pod" 1) && ok "it is made anew ($took ms)" || not_ok "it is made anew"
check_time "in time" "$took" 3000
check_text "same name, same IP" "^${pod_ip:-there was none}$" "$(ctl get pod "$pod" -o jsonpath='{.status.podIP}')"
ctl delete pod "$pod" > /dev/null
took=$(until_true 20 pods_are run=nginx-deploy 2) && ok "a deleted pod is replaced ($took ms)" || not_ok "a deleted pod is replaced"
check "scale up" ctl scale deployment nginx-deploy --replicas=4
took=$(until_true 30 pods_are run=nginx-deploy 4) && ok "four pods ($took ms)" || not_ok "four pods"
check "scale down" ctl scale deployment nginx-deploy --replicas=1
took=$(until_true 30 pods_are run=nginx-deploy 1) && ok "one pod ($took ms)" || not_ok "one pod"

# ---- namespaces of a pod's containers ---------------------------------------------------------------
cat > "$WORK/two.yaml" <<'Y'
apiVersion: v1
kind: Pod
metadata: {name: two}
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - {name: a, image: busybox, command: [sleep, "3600"]}
  - {name: b, image: busybox, command: [sleep, "3600"]}
Y
ctl create -f "$WORK/two.yaml" > /dev/null
two_runs() { ctl get pod two --no-headers | grep -q '2/2 *Running'; }
await 20 two_runs
ns_of() { ctl exec two -c "$1" -- readlink "/proc/self/ns/$2"; }
same=1; for n in uts ipc net; do [ -n "$(ns_of a $n)" ] && [ "$(ns_of a $n)" = "$(ns_of b $n)" ] || same=; done
[ -n "$same" ] && ok "containers of a pod share UTS, IPC and NET" || not_ok "containers of a pod share UTS, IPC and NET"
apart=1; for n in mnt pid; do [ -n "$(ns_of a $n)" ] && [ "$(ns_of a $n)" != "$(ns_of b $n)" ] || apart=; done
[ -n "$apart" ] && ok "and not MNT and PID" || not_ok "and not MNT and PID"
check_text "containers know the services that were there" "^MYWEB_SERVICE_HOST=$cluster_ip KUBERNETES_PORT_443_TCP_PORT=443$" "$(ctl exec two -c a -- sh -c 'echo MYWEB_SERVICE_HOST=$MYWEB_SERVICE_HOST KUBERNETES_PORT_443_TCP_PORT=$KUBERNETES_PORT_443_TCP_PORT' 2>&1)"
ctl delete pod two > /dev/null

# ---- names of services --------------------------------------------------------------------------------
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/dns_server.py" "$NET.1" > "$WORK/dns.log" 2>&1 & JOBS+=($!)
ctl create -f - > /dev/null << 'Y'
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  hostname: db-0
  subdomain: db
  containers: [{name: c, image: busybox, command: [sleep, "3600"], ports: [{name: sql, containerPort: 5432}]}]
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{name: sql, port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: away}
spec: {type: ExternalName, externalName: outside.example}
Y
check "a pod for questions runs" ctl wait --for=condition=Ready pod/db --timeout=30s
names() { ctl exec db -- nslookup "$@" 2>&1; }
zone=default.svc.cluster.local
has_endpoint() { names "db.$zone" | grep -q "$(ctl get pod db -o jsonpath='{.status.podIP}')"; }
until_true 10 has_endpoint > /dev/null && ok "a headless service has its pods' addresses" || not_ok "a headless service has its pods' addresses"
check_text "a service is found by its short name" "Welcome to nginx" "$(ctl exec db -- wget -q -O - http://myweb/ 2>&1)"
check_text "and by its full one" "$cluster_ip" "$(names myweb.$zone)"
check_text "a pod by its host name" "Address.* 10\.244\." "$(names db-0.db.$zone)"
check_text "named ports have SRV records" "service = 0 100 5432 db-0.db.$zone" "$(names -type=srv _sql._tcp.db.$zone)"
check_text "an address leads back to its name" "name = myweb.$zone" "$(names "$cluster_ip")"
check_text "another server knows other names" "192\.0\.2\.7" "$(names outside.example)"
check_text "also behind an ExternalName" "outside.example.*192\.0\.2\.7" "$(names away.$zone | tr '\n' ' ')"
# A question for the addresses of many.example: 200 of them, 16 bytes each.
many='\000\036\022\064\001\000\000\001\000\000\000\000\000\000\004many\007example\000\000\001\000\001'
check_text "long answers come by TCP" "^3232$" "$(ctl exec db -- sh -c "printf '$many' | nc -w 5 10.96.0.10 53 | wc -c" 2>&1)"
check "a process of the node may ask, too" on m1 python3 -c "
import socket
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM); s.settimeout(5); s.connect(('10.96.0.10', 53))
s.send(b'\\0\\7\\1\\0\\0\\1\\0\\0\\0\\0\\0\\0\\x05myweb\\7default\\3svc\\7cluster\\5local\\0\\0\\1\\0\\1'); assert s.recv(512)[-4:] == socket.inet_aton('$cluster_ip')"
check "its actor is killed" ctl chaos kill dns
check_text "the next one answers at once" "$cluster_ip" "$(names myweb.$zone)"
node_answers() { on m1 ip -o addr show lo | grep lo:dns > /dev/null; }
left_to_pods() { prints_no_line lo:dns on m1 ip -o addr show lo; }
ctl patch service kube-dns -n kube-system -p '{"spec":{"selector":{"app":"other"}}}' > /dev/null
until_true 10 left_to_pods > /dev/null && ok "an administrator's pods take the DNS service over" || not_ok "an administrator's pods take the DNS service over"
ctl delete service kube-dns -n kube-system > /dev/null
until_true 10 node_answers > /dev/null && ok "without them the node answers again" || not_ok "without them the node answers again"
check_text "also while the service is missing" "$cluster_ip" "$(names myweb.$zone)"
ctl run early --image=busybox -- sleep 999 > /dev/null
check "a new pod gets its last address" until_true 30 ctl exec early -- grep "^nameserver 10.96.0.10" /etc/resolv.conf
ctl delete pod db early --grace-period=0 --force > /dev/null 2>&1
ctl delete service db away > /dev/null

# ---- a file, old API group included --------------------------------------------------------------
check "the first deployment goes" ctl delete deployment nginx-deploy
check_text "apply makes both" "^deployment.extensions/nginx-deploy created
service/nginx-svc created$" "$(ctl apply -f "$here/configs/examples/nginx.yaml" 2>&1)"
check_text "again: unchanged" "^deployment.extensions/nginx-deploy unchanged$" "$(ctl apply -f "$here/configs/examples/nginx.yaml" 2>&1)"
check_text "edited: configured" "^deployment.extensions/nginx-deploy configured$" "$(sed 's/replicas: 3/replicas: 2/' "$here/configs/examples/nginx.yaml" | ctl apply -f - 2>&1)"
ctl apply -f "$here/configs/examples/nginx.yaml" > /dev/null
took=$(until_true 30 pods_are app=web-server 3) && ok "three pods ($took ms)" || not_ok "three pods"

# ---- balancing -----------------------------------------------------------------------------------
until_true 10 fetch 30000 > /dev/null || not_ok "port 30000 answers"
n=0
for p in $(ctl get pods -l app=web-server -o jsonpath='{.items[*].metadata.name}'); do
    n=$((n + 1)); ctl exec "$p" -- sh -c "echo page-$n > /usr/share/nginx/html/index.html"
done
answers_with() { [ "$(fetch 30000)" = "$1" ]; }
for n in 1 2 3; do await 20 answers_with "page-$n"; done # a pod that runs is not in the rules at once
requests=300
for i in $(seq $requests); do fetch 30000 "$(limit_s 2)" || echo failed; done | sort | uniq -c > "$WORK/counts"
sed 's/^/#   /' "$WORK/counts"
[ "$(grep -c 'page-' "$WORK/counts")" = 3 ] && finds_nothing grep failed "$WORK/counts" && ok "all three pods answer, none fails, over $requests requests" || not_ok "all three pods answer"
awk -v n=$requests '/page-/ {d = $1 / n - 1 / 3; if (d < 0) d = -d; if (d > worst) worst = d} END {printf "# furthest from a third: %.1f points\n", worst * 100; exit worst > 0.12}' "$WORK/counts" && ok "each close to a third" || not_ok "each close to a third"
for part in certificate key; do sed -n "s/.*client-$part-data: //p" "$WORK/m1/run/kubeconfig" | base64 -d > "$WORK/admin.$part"; done
proxy_reaches() {
    on m1 curl -sSk -m 10 --cert "$WORK/admin.certificate" --key "$WORK/admin.key" \
        "https://$IP:6443/api/v1/namespaces/default/services/nginx-svc:8080/proxy/" | grep -x "$1"
}
for n in 1 2 3; do check "the API's proxy, which webhooks use too, reaches pod $n" until_true 30 proxy_reaches "page-$n"; done

# ---- iptables --------------------------------------------------------------------------------------
rules=$(on m1 iptables-save 2> /dev/null; on m1 iptables-legacy-save 2> /dev/null)
check_text "KUBE-SERVICES leads to the service's chain" "KUBE-SERVICES -d $(ctl get svc nginx-svc -o jsonpath='{.spec.clusterIP}')/32 .*-j KUBE-SVC-" "$rules"
check_text "a third to the first endpoint" "statistic --mode random --probability 0\.3333[0-9]* -j KUBE-SEP-" "$rules"
check_text "half to the second" "statistic --mode random --probability 0\.5000[0-9]* -j KUBE-SEP-" "$rules"
check_text "DNAT to a pod" "KUBE-SEP-.* -j DNAT --to-destination 10\.244\.[0-9.]+:80" "$rules"
check_text "KUBE-NODEPORTS leads there, too" "KUBE-NODEPORTS .*--dport 30000 -j KUBE-EXT-" "$rules"

# ---- a rolling update loses no request ------------------------------------------------------------------
# With a readiness probe: without one a pod counts as ready when its process has started, before nginx listens.
ctl patch deployment nginx-deploy -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":1}}]}}}}' > /dev/null
check_text "the probe is rolled out" "successfully rolled out" "$(ctl rollout status deployment/nginx-deploy --timeout=60s 2>&1)"
await 40 pods_are app=web-server 3
( while [ ! -e "$WORK/stop" ]; do from_lan curl -fsS --max-time "$(limit_s 2)" -o /dev/null "http://$IP:30000/" 2>> "$WORK/lost" && echo x >> "$WORK/got"; done ) &
client=$!
ctl rollout restart deployment/nginx-deploy > /dev/null
check_text "a rolling update finishes" "successfully rolled out" "$(ctl rollout status deployment/nginx-deploy --timeout=60s 2>&1)"
took=$(until_true 40 pods_are app=web-server 3) || not_ok "old pods are gone"
touch "$WORK/stop"; wait $client
[ ! -s "$WORK/lost" ] && [ -s "$WORK/got" ] && ok "no request of $(wc -l < "$WORK/got") was lost" || { not_ok "$(wc -l < "$WORK/lost") requests were lost of $(wc -l < "$WORK/got")"; head -5 "$WORK/lost" | sed 's/^/#   /'; }

# Without a probe a pod counts as ready 100 ms after its container runs (Kubernetes: at once): a server that
# takes longer to listen refuses requests meanwhile. Counted, not judged: docs/dev/testing.md.
ctl patch deployment nginx-deploy -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":null}]}}}}' > /dev/null
rm -f "$WORK/stop"; : > "$WORK/lost"; : > "$WORK/got"
( while [ ! -e "$WORK/stop" ]; do from_lan curl -fsS --max-time "$(limit_s 2)" -o /dev/null "http://$IP:30000/" 2>> "$WORK/lost" && echo x >> "$WORK/got"; done ) &
client=$!
check_text "a rolling update without a probe finishes" "successfully rolled out" "$(ctl rollout status deployment/nginx-deploy --timeout=60s 2>&1)"
took=$(until_true 40 pods_are app=web-server 3) || not_ok "old pods are gone"
served() { [ "$(wc -l < "$WORK/got")" -gt 20 ]; } # a busy machine makes few requests during an update
until_true 10 served > /dev/null || true
touch "$WORK/stop"; wait $client
served && ok "without a readiness probe $(grep -c . "$WORK/lost") of $(cat "$WORK/got" "$WORK/lost" | wc -l) requests were lost" || not_ok "the client was served"

# ---- UDP: who speaks without a pause is led to another pod when its own is gone ----------------------------
lab_tool udp -static
ctl create -f - > /dev/null << Y
apiVersion: apps/v1
kind: Deployment
metadata: {name: who}
spec:
  replicas: 2
  selector: {matchLabels: {app: who}}
  template:
    metadata: {labels: {app: who}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: c, image: busybox, command: [/tools/udp, serve, "5353"], volumeMounts: [{name: tools, mountPath: /tools}]}]
      volumes: [{name: tools, hostPath: {path: $WORK}}]
---
apiVersion: v1
kind: Service
metadata: {name: who}
spec: {type: NodePort, selector: {app: who}, ports: [{port: 53, targetPort: 5353, protocol: UDP, nodePort: 30053}]}
Y
took=$(until_true 30 pods_are app=who 2) || { not_ok "two UDP servers run"; ctl get pods -l app=who | sed 's/^/#   /'; }
ip netns exec "$LAB-lan" "$WORK/udp" ask "$IP" 30053 "$WORK/udp.log" & asker=$!; JOBS+=($asker)
heard() { [ -s "$WORK/udp.log" ]; }
until_true 10 heard > /dev/null && ok "a UDP service answers" || not_ok "a UDP service answers"
told_by() { tail -n 1 "$WORK/udp.log" | cut -d' ' -f2; }
gone=$(told_by)
ctl delete pod "$gone" --grace-period=0 --force > /dev/null 2>&1
moved() { local now; now=$(told_by); [ -n "$now" ] && [ "$now" != "$gone" ]; }
check_time "the client's flow is led to another pod" "$(until_true 10 moved)" 3000
kill $asker; wait $asker 2> /dev/null
ctl delete deployment,service who > /dev/null

# ---- no endpoints: refused at once ----------------------------------------------------------------------
ctl scale deployment nginx-deploy --replicas=0 > /dev/null
await 20 pods_are app=web-server 0
refused_fast() { local s; s=$(now_ms); fetch 30000 && return 1; [ $(($(now_ms) - s)) -lt 1000 ]; }
took=$(until_true 5 refused_fast) && ok "a service without endpoints refuses at once" || not_ok "a service without endpoints refuses at once"

# ---- stop and reset: nothing is left --------------------------------------------------------------------
check "the DNS server makes its deleted Service again" until_true 90 ctl get service kube-dns -n kube-system
check_agreement; ends_without_cluster "the machine is reset"
check "troupe down" troupe m1 down --run-dir "$WORK/m1/run"
check "troupe reset" troupe m1 reset --yes --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --cgroup-root "/$LAB-m1"
# data/nas is the share of the switch `hang`, which stays.
left=$(on m1 sh -c "(iptables-nft-save; iptables-legacy-save; ip route show proto 84; ip link show cni0; ip -o addr show lo | grep lo:dns; grep $WORK /proc/self/mountinfo | grep -vF ' $WORK/m1/data/nas ') 2>/dev/null | grep -E 'KUBE-|cni0|proto|lo:dns|$WORK/m1/(data|run)'")
[ -z "$left" ] && ok "no rule, route, bridge or mount is left" || { not_ok "something is left"; sed 's/^/#   /' <<< "$left" | head; }
check "no runtime process is left" prints_no_line containerd on m1 ps -eo args
