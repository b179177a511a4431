#!/usr/bin/env bash
# Files that people type: mistakes are refused before a first start and are warnings later; files as
# Windows saves them work; ranges are set once; pods get the servers behind a local resolver.
. "$(dirname "$0")/../lab.sh"
lab_new; host_add m1 11; host_add m2 12; images || exit 1
export CTL_HOST=m1
for h in m1 m2; do lab_kubelet $h; done
config=$WORK/m1/config
windows() { sed 's/$/\r/' | iconv -t UTF-16; }
eventually() { local what=$1; shift; if until_true 60 "$@" > /dev/null; then ok "$what"; else not_ok "$what"; fi; }
policy() { printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: None\n  %s\n- level: RequestResponse\nomitManagedFields: true\n' "$1" | windows > "$config/policy.yaml"; }

# ---- a new cluster -----------------------------------------------------------------------------------------------
printf 'kind: Gateway\ntokenFile: %s\nauditPolicy: %s\nauditLog: %s\n' "$config/tokens.csv" "$config/policy.yaml" "$WORK/audit.log" | windows > "$config/gateway.yaml"
printf 'Token;User;UID;Groups\n word-1 ; anna ; 1 ; dev, system:masters\n' | windows > "$config/tokens.csv"
policy 'user: [ben]'
printf 'kind: ApiServer\nserviceRange: 10.244.0.0/16\n' > "$config/apiserver.yaml"
said=$(cluster m1 init 2>&1) && not_ok "init refuses mistakes" || ok "init refuses mistakes"
check_text "it names the line of the policy" 'policy.yaml:5: user: unknown key; did you mean users' "$said"
check_text "and the ranges" 'apiserver.yaml:2: serviceRange: .* must not overlap' "$said"
check "nothing was written" test ! -e "$config/topology.yaml" -a ! -e "$WORK/m1/data/pki"
policy 'users: [ben]'
printf 'kind: ApiServer\nserviceRange: 172.31.0.0/16\n' > "$config/apiserver.yaml"
check_text "a range that contains the machine's network is refused" "^troupe up: .*172.31.0.0/16" "$(cluster m1 up -d 2>&1)"

printf 'kind: ApiServer\nserviceRange: 10.60.0.0/16\neventTTL: 1.5h\n' | windows > "$config/apiserver.yaml"
printf 'kind: Controllers\npodRange: 10.50.0.0/20\nnodeRangeBits: 25\nnodeSilentAfter: 60s\nnodeUnheardAfter: 60s\n' > "$config/controllers.yaml"
printf 'nameserver 127.0.0.53\n' > "$WORK/resolv.conf"
on m1 sh -c "mount -t tmpfs run /run && mkdir -p /run/systemd/resolve && echo 'nameserver $NET.1' > /run/systemd/resolve/resolv.conf"
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/dns_server.py" "$NET.1" > /dev/null 2>&1 & JOBS+=($!)
line=$(cluster m1 init --master-token --workload | join_line)
check "with right files it starts" test -n "$line"
ctl apply --server-side -f - > /dev/null <<< "{apiVersion: v1, kind: ConfigMap, metadata: {name: managed}, data: {a: b}}"
as_anna() { on m1 curl -fsk -m 10 -H 'Authorization: Bearer word-1' https://127.0.0.1:6443/api/v1/namespaces/default/configmaps; }
eventually "the user of the token file has her groups" as_anna
eventually "her request is in the audit log" grep -q '"username":"anna".*"responseObject".*"managed"' "$WORK/audit.log"
check_text "the answer has managedFields" managedFields "$(as_anna)"
check_text "the log omits them" '^0$' "$(grep -c managedFields "$WORK/audit.log")"

ctl apply -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {dnsPolicy: Default, containers: [{name: main, image: busybox, command: [sleep, "600"]}]}}'
check "a pod runs" ctl wait --for=condition=Ready pod/own --timeout=60s
check_text "with dnsPolicy Default it gets the server behind systemd-resolved" "^nameserver $NET.1$" "$(ctl exec own -- cat /etc/resolv.conf)"
reaches_lan() { [[ $(ctl exec own -- nslookup -type=a outside.example.) = *192.0.2.7* ]]; }
eventually "podRange alone lets it reach the machine's network" reaches_lan

# ---- an existing cluster -----------------------------------------------------------------------------------------
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
sed -i '/Range/d' "$config/controllers.yaml"
policy 'resources: [{resources: events}]'
check_text "a policy that cannot work is refused" '^troupe up: .*policy.yaml:5: resources: must be a list' "$(cluster m1 up -d 2>&1)"
policy 'user: [ben]'
check_text "so is one whose mistyped key would turn the log off" '^troupe up: .*policy.yaml:5: user: unknown key' "$(cluster m1 up -d 2>&1)"
policy 'users: [ben]'
check "with a right one it starts" cluster m1 up -d

# shellcheck disable=SC2086
check "a master without files joins" cluster m2 join --master $line
has_part() { [[ $(ctl get node m2 -o 'jsonpath={.spec.podCIDR}') = 10.50.0.128/25 ]]; }
eventually "its node gets a part of the cluster's pod range" has_part
ctl_on m2 create service clusterip by-m2 --tcp 80 > /dev/null
check_text "its API server uses the cluster's service range" '^10\.60\.' "$(ctl_on m2 get service by-m2 -o 'jsonpath={.spec.clusterIP}')"
has_address() { on m2 curl -fs -m 10 --cacert "$WORK/m2/data/pki/ca.crt" --connect-to ::127.0.0.1:6443 https://10.60.0.1/version; }
eventually "its certificate has the first address of that range" has_address
ranges() { ctl get service kubernetes -o 'jsonpath={.metadata.annotations}' | grep '10.50.0.0/20.*10.60.0.0/16'; }
check "the Service kubernetes is deleted" ctl delete service kubernetes --wait=false
eventually "it comes back with both ranges" ranges
