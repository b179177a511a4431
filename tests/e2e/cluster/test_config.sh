#!/usr/bin/env bash
# Settings: config.yaml and flags reach the confined processes and outlast restarts, and `troupe config` shows and
# sets those of the cluster.
. "$(dirname "$0")/../lab.sh"
lab_new; host_add m1 11; images || exit 1
export CTL_HOST=m1
lab_kubelet m1
settings=$WORK/m1/config/config.yaml
by_socket() { on m1 env TROUPE_SOCKET="$WORK/m1/run/troupe.sock" "$BIN/troupe" "$@" --config-dir "$WORK/m1/config"; }
node_has() { ctl get node m1 -o "jsonpath={$1}" | grep -qx -- "$2"; } # PATH VALUE
has_name() { on m1 sh -c 'openssl s_client -connect 127.0.0.1:7443 < /dev/null | openssl x509 -noout -text' | grep -q api.example.org; }
eventually() { local what=$1; shift; if until_true 60 "$@" > /dev/null; then ok "$what"; else not_ok "$what"; fi; }

for verb in status config backup check image kubeconfig manifests member node rotate volume token user reset upgrade; do
    check "$verb --help offers no flag of a start" prints_no_line '--node-ip|--max-pods' "$BIN/troupe" "$verb" --help
done
check_text "up --help has the settings" '--max-pods=N' "$("$BIN/troupe" up --help)"

# ---- a machine ---------------------------------------------------------------------------------------------------
printf 'maxPods: 20\napiPort: 7443\nnodeLabels: [disk=ssd]\ntls-san: [old.example.org]\n' > "$settings"
check_text "a wrong flag is refused" '--max-pods: maxPods: must be a whole number' "$(cluster m1 init --max-pods many 2>&1)"
check_text "a key of k3s is refused" '^troupe init: .*config.yaml:4: tls-san: this key of k3s has no effect' "$(cluster m1 init 2>&1)"
sed -i /^tls-san/d "$settings"
check "without it the cluster starts" cluster m1 init --workload --max-pods 30 --cert-sans api.example.org
eventually "the flag wins over the file" node_has .status.capacity.pods 30
check "the node has the label of the file" node_has .metadata.labels.disk ssd
eventually "the gateway has the port of the file and the name of the flag" has_name
said=$(cluster m1 config show)
check_text "show names the flag" '^maxPods +30 +flag --max-pods$' "$said"
check_text "and the line of the file" '^apiPort +7443 +.*/config.yaml:2$' "$said"

admin_conf=$WORK/m1/config/admin.conf
start_with() { troupe m1 down --run-dir "$WORK/m1/run" > /dev/null && cluster m1 up -d --wait 60 "$@" > /dev/null; }
start_with --api-port 7444
check "admin.conf follows a new apiPort" grep 'server: .*:7444' "$admin_conf"
sed -i 's/:7444/:8443/' "$admin_conf"
check "a start takes flags back" start_with --max-pods= --api-port=
check "admin.conf keeps a port that its user has written" grep 'server: .*:8443' "$admin_conf"
sed -i 's/:8443/:7443/' "$admin_conf"
eventually "now the file applies" node_has .status.capacity.pods 20
eventually "the other flag still holds" has_name
check "a backup is made" cluster m1 backup "$WORK/one.backup"
check "it has the flags" grep -qa flags.yaml "$WORK/one.backup"

# ---- the cluster -------------------------------------------------------------------------------------------------
check_text "one wrong value refuses all" 'slow' "$(by_socket config set ingress=off timeouts=slow 2>&1)"
check_text "so nothing has changed" '^ingress +on +cluster$' "$(by_socket config show ingress)"
check_text "a key of a machine is not set" 'config.yaml' "$(by_socket config set maxPods=5 2>&1)"
check "set takes several keys" cluster m1 config set ingress=off apiAddress=api.example.org timeouts=fast
check_text "show has them" '^apiAddress api.example.org cluster ingress off cluster timeouts fast cluster$' \
    "$(by_socket config show apiAddress ingress timeouts | grep cluster | sort | xargs)"
check "an address is removed" cluster m1 config set apiAddress=none
check_text "show has that" '^apiAddress +none +cluster$' "$(by_socket config show apiAddress)"
