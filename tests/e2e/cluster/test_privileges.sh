#!/usr/bin/env bash
# The control plane, DNS and the kubelet's port run without root, and reach only their own files. Files of root that the
# user has named keep working.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"

lab_new; host_add m1 11; host_add w1 12
images || exit 1
export CTL_HOST=m1
IP=${IP_OF[m1]} DATA=$WORK/m1/data CONFIG=$WORK/m1/config OWN=$WORK/m1/private
for h in m1 w1; do lab_kubelet $h; done
lab_long_timeouts m1
echo 'port: 1000' >> "$WORK/w1/config/kubelet.yaml"
mkdir -m 700 "$OWN"
(umask 077
echo 'first-token-of-ann,ann,1,"system:masters"' > "$OWN/tokens.csv"
printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n' > "$OWN/policy.yaml"
printf 'kind: Gateway\ntokenFile: %s\nauditPolicy: %s\nauditLog: %s\n' "$OWN/tokens.csv" "$OWN/policy.yaml" "$OWN/audit.log" > "$CONFIG/gateway.yaml")
read -ra words < <(cluster m1 init | join_line) || { not_ok "the master starts"; exit 1; }
check "a worker joins" cluster w1 join "${words[@]}"
check "both nodes are Ready" ctl wait --for=condition=Ready node --all --timeout="$(limit_s 30)s"

# ---- who runs as what ----------------------------------------------------------------------------------------------
status_of() { on "$1" grep -E '^(Uid|Groups|Cap...|NoNewPrivs|Seccomp):' "/proc/$(pid_of "$2" "$1")/status" | xargs; } # HOST PROCESS
user_of() { status_of "$@" | cut -d ' ' -f 2; }
CONFINED='^Uid:( [1-9][0-9]*){4} Groups:( Cap...: 0{16}){5} NoNewPrivs: 1 Seccomp: 2$'
for process in m1:m1 m1:m1/edge w1:w1/edge; do
    check_text "process ${process#*:} has no root and no capability, and a seccomp filter" "$CONFINED" "$(status_of "${process%:*}" "${process#*:}")"
done
CONTROL=$(user_of m1 m1)
check "the control plane and the edge are different users" test "$CONTROL" != "$(user_of m1 m1/edge)"
check_text "the agents have root" '^0 0$' "$(user_of m1 m1/agent) $(user_of w1 w1)"
check "no process lacks a protection" prints_no_line 'runs without' cat "$DATA/troupe.log" "$WORK/w1/data/troupe.log"
ports_of() { on "$1" ss -Hlntup | grep "pid=$(pid_of "$2" "$1")," | awk '{ print $5 }' | sort -u; } # HOST PROCESS
check_text "the edge has the kubelet's port and DNS" '^\*:1000 10\.96\.0\.10:6453$' "$(await 20 eval '[ "$(ports_of w1 w1/edge | wc -l)" = 2 ]'; ports_of w1 w1/edge | xargs)"

# ---- what they reach -----------------------------------------------------------------------------------------------
opens() { on "$1" python3 -B "$here/tests/e2e/privileges.py" "$(pid_of "$2" "$1")" "${@:3}" | xargs; } # HOST PROCESS PATH…
of_node() { printf '%s\n' "$WORK/$1"/{run/containerd.sock,data/images,data/pods,config/kubelet.yaml} /etc/shadow /.host/etc/shadow /proc/1/status; }
mapfile -t NODE < <(of_node m1)
check "these files exist" on m1 ls "${NODE[@]:0:2}" "$DATA/pki/ca.key" "$CONFIG/keys/m1.cert_secret" "$WORK/w1/config/keys/w1.cert_secret"
check_text "the control plane opens its store, and nothing of the node" "^$DATA/store/log\$" "$(opens m1 m1 "$DATA/store/log" "${NODE[@]}" "$WORK/m1/run/agent")"
check_text "the edge of a master opens no key, and not the store" '^/dev/null$' \
    "$(opens m1 m1/edge /dev/null "${NODE[@]}" "$DATA"/{store/log,pki/ca.key,pki/keyring} "$CONFIG/keys/m1.cert_secret" "$WORK/m1/run/troupe.sock")"
mapfile -t NODE < <(of_node w1)
check_text "nor does that of a worker" '^/dev/null$' "$(opens w1 w1/edge /dev/null "${NODE[@]}" "$WORK/w1/config/keys/w1.cert_secret")"
check_text "the store and the folder of keys belong to the control plane" "^$CONTROL\$" "$(find "$DATA/store" -printf '%U\n' | cat - <(stat -c %u "$DATA/pki") | sort -u)"
check_text "the data folder and the user's files stay root's" '^0:700 0:700 0:600 0:600$' "$(stat -c %u:%a "$DATA" "$OWN" "$OWN/tokens.csv" "$OWN/audit.log" | xargs)"

# ---- it all works --------------------------------------------------------------------------------------------------
get() { from_lan curl -sk -m "$(limit_s 10)" -H "Authorization: Bearer $1" "https://$2"; }
check_text "a token from a file of root is accepted" '"name":"w1"' "$(get first-token-of-ann "$IP:6443/api/v1/nodes/w1")"
check "and the request is in the audit log" await 10 grep -q '"username":"ann"' "$OWN/audit.log"
ctl create serviceaccount reader > /dev/null
ctl create clusterrolebinding reader --clusterrole=cluster-admin --serviceaccount=default:reader > /dev/null
TOKEN=$(ctl create token reader)
check_text "the kubelet serves a port below 1024" '^ok$' "$(get "$TOKEN" "${IP_OF[w1]}:1000/healthz")"
for h in m1 w1; do
    ctl apply -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: on-$h, labels: {node: $h}},
        spec: {nodeName: $h, containers: [{name: main, image: busybox, command: [sleep, '1000']}]}}"
done
check "pods run on both nodes" ctl wait --for=condition=Ready pod --all --timeout="$(limit_s 30)s"
resolves() { ctl exec "on-$1" -- nslookup -type=a kubernetes.default.svc.cluster.local | grep -q 10.96.0.1; }
for h in m1 w1; do check "a pod on $h resolves a name" await 20 resolves $h; done
ctl apply -f - > /dev/null <<< "{apiVersion: v1, kind: Service, metadata: {name: local}, spec: {type: LoadBalancer,
    externalTrafficPolicy: Local, healthCheckNodePort: 31000, selector: {node: w1}, ports: [{port: 81}]}}"
health_is() { [ "$(from_lan curl -s -m 3 -o /dev/null -w '%{http_code}' "${IP_OF[$1]}:31000")" = "$2" ]; } # HOST CODE
check "a health check port answers on the node of the pod" await 20 health_is w1 200
check "and refuses on the other node" await 20 health_is m1 503
check_text "the agents listen only on loopback" '^127\.0\.0\.1$' "$({ ports_of m1 m1/agent; ports_of w1 w1; } | sed 's/:[0-9]*$//' | sort -u | xargs)"
on w1 kill -9 "$(pid_of w1/edge w1)"
check "a new edge opens the health check port again" await 30 health_is w1 200
rm -r "$WORK/w1/run/edge"
on w1 kill -9 "$(pid_of w1/edge w1)"
check "also after its socket was deleted" await 30 health_is w1 200
ctl delete service local > /dev/null
check "and closes it with its Service" await 20 health_is w1 000
chmod 600 "$WORK/resolv.conf" && echo 'options attempts:3' >> "$WORK/resolv.conf"
check "the control plane follows a resolv.conf that only root can read" await 20 on m1 grep -q attempts:3 "/proc/$(pid_of m1)/root/.names/resolv.conf"
check_text "under its usual name" '^/etc/resolv.conf$' "$(opens m1 m1 /etc/resolv.conf)"
actors() { ctl get actors -o 'jsonpath={range .items[*]}{.metadata.name}@{.status.process}{"\n"}{end}' | grep -E '^(kubelet|dns|store)/' | sort | xargs; }
check_text "each actor is listed with its process" '^dns/m1@m1/edge dns/w1@w1/edge kubelet/m1@m1/agent kubelet/w1@w1 store/m1@m1$' "$(actors)"

# ---- restarts ------------------------------------------------------------------------------------------------------
is_new() { local pid; pid=$(pid_of "$1") && [ -n "$pid" ] && [ "$pid" != "$2" ] && ctl get --raw /readyz; } # PROCESS OLD-PID
others="$(pid_of m1/agent) $(pid_of m1/edge)" pid=$(pid_of m1)
on m1 kill -9 "$(on m1 pgrep -P "$pid" -x troupe-keeper)"
check "a process starts again when its keeper is killed" await 30 is_new m1 "$pid"
pid=$(pid_of m1)
cp -r "$CONFIG/machines" "$CONFIG/copy" && mv "$CONFIG/machines" "$CONFIG/old" && mv "$CONFIG/copy" "$CONFIG/machines"
check "and when one of its folders is replaced" await 30 is_new m1 "$pid"
check_text "the other processes go on" "^$others\$" "$(pid_of m1/agent) $(pid_of m1/edge)"
check "and are linked again" await 30 resolves m1
pid=$(pid_of m1) parent=$(on m1 ps -o ppid= -p "$(pid_of m1)" | xargs)
on m1 kill -STOP "$parent" && on m1 kill "$pid"
has_ended() { on m1 ps -o stat= -p "$1" | grep -q Z; } # PID
check "a process ends while the parent is stopped" await 20 has_ended "$pid"
check "and leaves the sockets of the others, which the parent would miss" test -S "$WORK/m1/run/agent/hub"
on m1 kill -CONT "$parent"
check "it starts again" await 30 is_new m1 "$pid"
pid=$(pid_of m1)
chown -R root:root "$CONFIG" "$DATA/store"; chmod 600 "$DATA/store/log"
is_given_back() { [ "$(stat -c %u "$CONFIG/machines" "$DATA/store/log" | sort -u)" = "$CONTROL" ]; }
check "folders get their owner back" await 30 is_given_back
cp -a "$DATA/store" "$DATA/copy"
check "and the store takes writes again" await 30 ctl create configmap after-copy
mv "$DATA/store" "$DATA/real"
check "the loss of the store's folder is reported" await 30 grep -q 'store is missing or empty' "$WORK/m1/run/store-replaced"
mv "$DATA/copy" "$DATA/store"
check "status names a copy in the place of the store" await 30 has_problem FolderReplaced cluster m1 status
mv "$DATA/store" "$DATA/copy" && mv "$DATA/real" "$DATA/store"
check "until the store is back" await 30 lacks_problem FolderReplaced cluster m1 status
check_text "the process has kept its data" "^$pid configmap/after-copy\$" "$(pid_of m1) $(ctl get configmap after-copy -o name)"

down() { troupe m1 down --run-dir "$WORK/m1/run"; }
check "the master stops" down
check "no keeper is left" await 10 finds_nothing on m1 pgrep -x troupe-keeper
echo 'separate: false' >> "$CONFIG/topology.yaml"
check "a topology that stays whole starts on these data" cluster m1 up -d
check_text "with one process, as root" '^1 0$' "$(on m1 pgrep -cf 'troupe actor-process') $(user_of m1 m1)"
check "it writes to the store" await 30 ctl create configmap whole
serves_port() { get "$TOKEN" "$IP:10250/healthz" | grep -x ok; }
check "and serves the kubelet's port" await 20 serves_port
down > /dev/null
sed -i '$d' "$CONFIG/topology.yaml"
mv "$DATA"/pki/ca.{crt,key} "$OWN" && ln -s "$OWN"/ca.{crt,key} "$DATA/pki"
ln -s "$OWN/missing" "$DATA/pki/earlier.crt"
check "the separated one starts again, with links to the CA's files and to a missing one" cluster m1 up -d
check "the CA is the same" cmp "$OWN/ca.crt" "$DATA/pki/ca.crt"
check "and has what root has written" await 30 ctl get configmap whole
check_text "without root" "$CONFINED" "$(status_of m1 m1)"
down > /dev/null
mkdir "$OWN/folder" && ln -s "$OWN/folder" "$DATA/pki/folder"
check_text "it does not start with a link to a folder, which the jail would not show" \
    'cannot give up root: .*/pki/folder is a link.*separate: false' "$(cluster m1 up -d 2>&1)"
rm "$DATA/pki/folder"
check "it starts without that link" cluster m1 up -d
