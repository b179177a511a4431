#!/usr/bin/env bash
# `troupe import` moves a server and an agent that are like k3s (k3s.sh), goes back, moves again, and finishes.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/k3s.sh
. "$here/tests/e2e/k3s.sh"
k3s_new rotated
k3s_image traefik "$TOOLS/bin/traefik"; k3s_image klipper-helm "$CLIENTS/helm"; k3s_image unused
k3s_add s1 11 new; k3s_add a1 12 old k3s-node
SERVER=$WORK/s1/lib/rancher/k3s/server
# shellcheck disable=SC2034
CTL_HOST=s1
ctl_on() { on "$1" troupectl "${@:2}"; }
helm() { on s1 helm --kubeconfig "$WORK/old.kubeconfig" "$@"; }
k3s_kubeconfig "$NET.11" > "$WORK/old.kubeconfig"; chmod 600 "$WORK/old.kubeconfig"

# ---- the old cluster ----------------------------------------------------------------------------------------------
install_traefik() {
    local kind chart=$WORK/traefik
    mkdir -p "$chart"/{templates,crds}
    printf 'apiVersion: v2\nname: traefik\nversion: 1.0.0\n' > "$chart/Chart.yaml"
    for kind in IngressRoute{,TCP,UDP} Middleware{,TCP} ServersTransport{,TCP} TLS{Option,Store} TraefikService; do
        k3s_definition traefik.io "$kind" "${kind,,}s" v1alpha1
    done > "$chart/crds/all.yaml"
    cp "$here/tests/data/import/traefik.yaml" "$chart/templates"
    helm package "$chart" -d "$SERVER/static/charts" && helm install -n kube-system traefik "$chart" || return
    echo "{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: traefik, namespace: kube-system, annotations: {$(k3s_addon traefik)},
        finalizers: [wrangler.cattle.io/on-helm-chart-remove]}, spec: {chart: 'https://%{KUBERNETES_API}%/static/charts/traefik-1.0.0.tgz'}}" |
        tee "$SERVER/manifests/traefik.yaml" | kube create -f -
    kube create -n kube-system -f - << END
{apiVersion: v1, kind: List, items: [
 {apiVersion: batch/v1, kind: Job, metadata: {name: helm-install-traefik, annotations: {$(k3s_owner 'helm.cattle.io/v1, Kind=HelmChart' traefik)}},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: klipper-helm, imagePullPolicy: Never, command: ['true']}]}}}},
 {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: svclb-traefik-1a2b3c4d}, spec: $(k3s_sleeper svclb 'ports: [{containerPort: 80, hostPort: 80}]')}]}
END
    kube patch service traefik -n kube-system --subresource=status -p "{\"status\": {\"loadBalancer\": {\"ingress\": [{\"ip\": \"$NET.11\"}]}}}"
}
install_shop() {
    mkdir -p "$WORK/shop/templates"
    printf 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' > "$WORK/shop/Chart.yaml"
    cp "$here/tests/data/import/shop.yaml" "$WORK/shop/templates"
    helm install -n shop --create-namespace shop "$WORK/shop" --set "tools=$TOOLS,users=anna:$(openssl passwd -apr1 secret)"
    printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: shop}, data: {a: b, c: d}}\n' from-folder second |
        tee "$SERVER/manifests/own.yaml" | sed "s|shop}|shop, annotations: {$(k3s_addon own)}}|" | kube create --field-manager=deploy@s1 -f -
}
site() { from_lan curl -sS --max-time 1 -H 'Host: shop.example' "$@" "http://$NET.11/cgi-bin/orders"; }
site_shows() { [ "$(site -u anna:secret | xargs)" = "$1" ] || { site -u anna:secret; false; }; }
order() { kube exec -n shop db-0 -- "$TOOLS/bin/psql" -h 127.0.0.1 -U shop postgres -c "create table if not exists orders (what text); insert into orders values ('$1')"; }
identities() {
    kube get -n shop deployment,rs,sts,cronjob,pvc,svc,secret,ingressroute,middleware,netpol,pv -o json |
        jq -c '.items[] | [.kind, .metadata.name, .metadata.uid, .metadata.ownerReferences[0].uid, .spec.clusterIP, .spec.ports[0].nodePort]' | sort
}

printf 'mirrors:\n  registry.example:\n    endpoint: ["https://mirror.example"]\n' > "$WORK/s1/etc/rancher/k3s/registries.yaml"
on s1 sh -c "echo HTTPS_PROXY=http://proxy.example > /etc/systemd/system/k3s.service.env
    mkdir -p $K3S/agent/etc/kubelet.conf.d; echo 'maxPods: 250' > $K3S/agent/etc/kubelet.conf.d/10-own.conf"
OPTIONS=(server --tls-san API.example --kubelet-arg=max-pods=77 --embedded-registry --etcd-snapshot-retention=30 --token secret)
k3s_start s1 "${OPTIONS[@]}"
k3s_start a1 agent --node-external-ip 203.0.113.7
k3s_own_objects
on a1 ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images tag docker.io/library/unused:latest Bad_Name > /dev/null
kube create service loadbalancer pending --tcp 80 > /dev/null # it is older than the Service that has the port
check "Traefik is installed" install_traefik
check "and a shop" install_shop
FOLDER=$(k3s_provision a1 shop data)
on a1 mkdir "$K3S/storage/unclaimed"
echo '{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: shop, namespace: shop,
    annotations: {helmcharts.helm.cattle.io/unmanaged: ""}}, spec: {chart: shop}}' | kube create -f - > /dev/null
await 180 order before || exit 1
await 120 site_shows before || exit 1
identities > "$WORK/identities"
# No pod answers for this webhook, so it would refuse the Service of DNS.
kube create -f - > /dev/null << 'END'
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard}, webhooks: [
 {name: guard.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: shop, name: guard}},
  objectSelector: {matchLabels: {k8s-app: kube-dns}}, rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [services]}]}]}
END
TOKEN=$(kube create token -n shop reader --duration 2h)
LEGACY=$(kube get secret -n shop reader -o 'jsonpath={.data.token}' | base64 -d)

# ---- the dry run --------------------------------------------------------------------------------------------------
troupe_files() { find "$WORK"/s1/{lib,etc}/troupe -type f | sort; }
troupe_files > "$WORK/files"
REPORT=$(on s1 troupe import --dry-run 2>&1); echo "$REPORT" > "$WORK/report.out"
check "the dry run fits on a screen" test "$(wc -l <<< "$REPORT")" -le 24
ALL=$(on s1 troupe import --dry-run --all 2>&1)
check_text "with --all it says what is copied" '^copied +IngressRoute shop/shop' "$ALL"
check_text "where the data stay" "^copied +PersistentVolume .*shop/data.*$FOLDER" "$ALL"
check_text "it names the settings" '^stays +settings of this machine: .*backupKeep=30' "$REPORT"
check_text "what is built in" '^built in +Deployment kube-system/coredns' "$REPORT"
check_text "which options have no effect" '^changes +embedded-registry of k3s on s1' "$REPORT"
check_text "and that nothing is lost" 'Lost: 0' "$REPORT"
check_text "a data folder in k3s' own is refused" 'choose another' "$(on a1 troupe import --prepare --data "$K3S/storage/troupe" 2>&1)"
check_text "an agent names its command" 'import --prepare' "$(on a1 troupe import 2>&1)"
on a1 mkdir -p /var/lib/stale/agent/etc /var/lib/programs/data/current
check_text "a folder that k3s does not use is refused" "k3s runs with the folder $K3S," "$(on a1 troupe import --prepare --k3s-data /var/lib/stale 2>&1)"
check_text "and so is one with only its programs" 'programs/agent is missing' "$(on a1 troupe import --prepare --k3s-data /var/lib/programs 2>&1)"
check_text "which proxy is lost" '^changes .*k3s.service.env: its proxy' "$REPORT"
on s1 sh -c "echo 'cpuManagerPolicy: static' > $K3S/agent/etc/kubelet.conf.d/20-own.conf"
k3s_annotate s1 "${OPTIONS[@]}" --kube-apiserver-arg audit-policy-file=/etc/missing.yaml
WRONG=$(on s1 troupe import --dry-run 2>&1; echo "exit $?")
check_text "and which options of the kubelet" '^LOST .*20-own.conf: .*cpuManagerPolicy' "$WRONG"
check_text "it tries the settings that the import would write" 'Troupe would not start.*missing.yaml' "$WRONG"
check_text "and fails with them" '^exit [1-9]' "$WRONG"
on s1 rm "$K3S/agent/etc/kubelet.conf.d/20-own.conf"; k3s_annotate s1 "${OPTIONS[@]}"
on a1 sh -c 'mkdir /run/small && mount -t tmpfs -o size=1m small /run/small'
check_text "images do not fill a disk" 'not copied.*MiB of free space' "$(on a1 troupe import --prepare --data /run/small --yes 2>&1)"
on a1 mount -o "remount,size=$((2 * $(du -sk "$WORK/images" | cut -f1)))k" /run/small
check_text "room for only their archive is a loss" '^LOST +images: ' "$(on a1 troupe import --prepare --data /run/small/new 2>&1 < /dev/null)"
check "which is not accepted without a question" on a1 test ! -e /run/small/new
install -m 644 "$WORK/old.kubeconfig" "$WORK/s1/etc/rancher/open.kubeconfig"; chmod 700 "$SERVER"
check_text "a dry run that cannot read k3s' files gives no verdict" 'with sudo' \
    "$(on s1 setpriv --bounding-set=-dac_override,-dac_read_search --reuid=1 troupe import --dry-run --kubeconfig /etc/rancher/open.kubeconfig 2>&1)"
check "it changes nothing" diff "$WORK/files" <(troupe_files)

# ---- the move -----------------------------------------------------------------------------------------------------
import_says() { grep -E -- "$1" "$WORK/import.out" || { tail "$WORK/import.out"; false; }; }
begin_import() {
    on s1 troupe import > "$WORK/import.out" 2>&1 &
    IMPORT=$!; JOBS+=("$IMPORT")
    await 240 import_says 'Now stop k3s' || exit 1
}
join_agent() {
    # shellcheck disable=SC2046
    on a1 troupe join $(join_line < "$WORK/import.out" | grep -- --token | head -n 1) $(sed -n 's/^ *on a1://p' "$WORK/import.out")
}
on a1 ln -s /var/lib/rancher/k3s/agent /var/lib/big
check_text "a data folder that leads into k3s' folder is refused" 'k3s deletes /var/lib/big/new' "$(on a1 troupe import --prepare --data /var/lib/big/new 2>&1)"
begin_import
check "the objects are read again after the copy of the images" \
    test "$(jq -r .readMs "$WORK/s1/lib/troupe/import/objects.json")" -ge "$(date -r "$WORK/s1/lib/troupe/images/from-k3s.tar" +%s%3N)"
check_text "a reset is refused while the import waits" 'troupe import. is running, in the phase "waiting' "$(on s1 troupe reset 2>&1 < /dev/null)"
ln -s /bin/true "$WORK/a1/bin/tailscale"
PREPARED=$(on a1 troupe import --prepare 2>&1)
check_text "the agent is prepared" 'is prepared' "$PREPARED"
check_text "without the image that has an invalid name" 'image Bad_Name is not copied' "$PREPARED"
check "but with the others" test -s "$WORK/a1/lib/troupe/images/from-k3s.tar"
check_text "it keeps the routes of Tailscale" 'routes that Tailscale advertises' "$PREPARED"
check_text "by a reboot, and names its own unit" 'sudo systemctl disable k3s-node.service; sudo reboot$' "$PREPARED"
rm "$WORK/a1/bin/tailscale"; mv "$WORK"/a1/bin/{k3s-killall.sh,away}
check_text "so does a machine without the kill script" 'First type: .*; sudo reboot' "$(on a1 troupe up -d 2>&1)"
mv "$WORK"/a1/bin/{away,k3s-killall.sh}
check_text "Troupe does not start beside k3s" 'k3s is enabled at boot' "$(on s1 troupe up -d 2>&1)"
kube create configmap -n shop late > /dev/null
await 60 grep -q '"late"' "$WORK/s1/lib/troupe/import/objects.json"
on s1 env NO_IPTABLES=1 k3s-killall.sh
old_rules() { on "$1" sh -c 'iptables -t nat -N CNI-DN-OLD; iptables -t nat -A OUTPUT -j CNI-DN-OLD; iptables -N KUBE-POD-FW-OLD'; } # HOST
check "a machine without iptables keeps the rules of k3s" old_rules s1
check "the import waits while k3s is enabled" until_true 30 import_says 'Waiting: k3s is enabled'
k3s_disable s1
check "and while the agent runs" until_true 30 import_says "Waiting: a kubelet still runs at $NET.12"
on s1 pkill -KILL -f '^troupe import'; wait "$IMPORT" 2> /dev/null
on a1 env NO_IPTABLES=1 k3s-killall.sh; old_rules a1
old_files() { (cd "$WORK" && find {s1,a1}/{lib,etc}/rancher -type f ! -path '*/storage/*' -printf '%p %s %T@\n' | sort); }
old_files > "$WORK/old-files"
import_again() { on s1 troupe import > "$WORK/import.out" 2>&1 || { cat "$WORK/import.out"; false; }; }
check "after an interruption it is typed again" import_again
check_text "the agent does not join while its k3s is enabled" 'k3s is enabled at boot' "$(join_agent 2>&1)"
k3s_disable a1
check "status says that it has not joined" until_true 60 on s1 sh -c 'troupe status | grep "a1 has not joined"'
check_text "a prepared machine founds no cluster" 'prepared for an import' "$(on a1 troupe up -d 2>&1)"
cgroups=(/sys/fs/cgroup/*/"$LAB-a1")
on a1 sh -c 'mkdir -p "$0"; echo $$ > "$0/cgroup.procs"; exec sleep 601' "${cgroups[-1]}/kubepods/docker" & JOBS+=($!)
await 10 on a1 pgrep -fx 'sleep 601'
check_text "nor beside a pod of another runtime" 'old pods still run.*Reboot' "$(join_agent 2>&1)"
on a1 pkill -fx 'sleep 601'
check "and then it does" join_agent
for h in s1 a1; do check "the old rules of $h are removed" prints_no_line -OLD on $h iptables-save; done
check "the site shows the order" until_true 120 site_shows before
check_text "and asks for its password" '401' "$(site)"
check "UIDs, owners, addresses and ports are the same" diff "$WORK/identities" <(identities)
check "a change after the first read has moved" kube get configmap -n shop late
as() { from_lan curl -fsS --cacert "$WORK/tls/server-ca.crt" -H "Authorization: Bearer $1" "https://$NET.11:6443/api/v1/namespaces/shop/pods"; }
check "a token of the old cluster works" as "$TOKEN"
check "and one from a Secret" as "$LEGACY"
trusts() { on s1 openssl s_client -connect "$1" -verify_return_error -no-CApath -no-CAstore -CAfile "$2" < /dev/null; } # ADDRESS FILE
kube get configmap kube-root-ca.crt -o 'jsonpath={.data.ca\.crt}' > "$WORK/tls/pods.crt"
for ca in first root pods; do check "OpenSSL trusts the API with $ca.crt" trusts "$NET.11:6443" "$WORK/tls/$ca.crt"; done
check "and a kubelet" until_true 30 trusts "$NET.12:10250" "$WORK/tls/first.crt"
for address in "$NET.11:6443/api" "$NET.12:10250/pods"; do
    check_text "a client certificate of the root is refused at ${address#*:}" '^401$' \
        "$(on s1 curl -sk -o /dev/null -w '%{http_code}' --cert "$WORK/tls/stranger.crt" --key "$WORK/tls/stranger.key" "https://$address")"
done
check_text "and other API servers trust only the CA for clients" '^1$' \
    "$(kube get configmap -n kube-system extension-apiserver-authentication -o 'jsonpath={.data.client-ca-file}' | grep -c BEGIN)"
kube label secret -n shop reader kubernetes.io/legacy-token-invalid-since=2026-01-01 > /dev/null
is_refused() { grep 401 <(as "$1" 2>&1); }
check "unless Kubernetes has marked it as invalid" until_true 20 is_refused "$LEGACY"
check "the old kubeconfig reaches the pods" order troupe
check "the CronJob runs" until_true 150 kube exec -n shop deployment/web -- test -e /tmp/ticked
reaches_db() { kube exec -n "$1" "$2" -- nc -w 2 db.shop.svc.cluster.local 5432 -e true; }
check "the policy lets the site reach the database by name" reaches_db shop deployment/web
check_text "and no other pod" 'timed out' "$(reaches_db kube-system deployment/traefik 2>&1)"
check "no pod has failed" prints_no_line OutOf kube get pods -A
check_text "the server keeps the value of its role" s1 "$(kube get nodes -l node-role.kubernetes.io/control-plane=true)"
check "an unmanaged HelmChart is deleted" kube delete helmchart -n shop shop --timeout=30s
check "Helm upgrades its release" helm upgrade -n shop shop "$WORK/shop" --reuse-values
check_text "k3s' arguments have become settings" '^77$' "$(kube get node s1 -o 'jsonpath={.status.capacity.pods}')"
check_text "also on the agent" '203.0.113.7' "$(kube get node a1 -o 'jsonpath={.status.addresses}')"
check "the name of --tls-san is in the certificate" kube --tls-server-name api.example get nodes
check "registries.yaml is copied" cmp "$WORK"/s1/etc/{rancher/k3s,troupe}/registries.yaml
check_text "and only the user's manifests" '^own.yaml$' "$(cd "$WORK/s1/etc/troupe/manifests" && echo *)"
on s1 troupe manifests > /dev/null; on s1 sed -i '/second/d; s/, c: d//' /etc/troupe/manifests/own.yaml; on s1 troupe manifests > /dev/null
check_text "what leaves such a file leaves the cluster" '^."a":"b".$' "$(kube get configmap -n shop from-folder second --ignore-not-found -o 'jsonpath={..data}')"
check "what is built in is left out" prints_no_line 'coredns|svclb|local-path|helm-install' kube get pods -A
check_text "status names the open import" 'import is not finished' "$(on s1 troupe status 2>&1)"
for_good() { on a1 realpath "$FOLDER" | grep -v "^$K3S/"; }
check "the volume is out of the uninstall script's reach" for_good
check "k3s' files are unchanged" diff "$WORK/old-files" <(old_files)

# ---- the way back -------------------------------------------------------------------------------------------------
leave() { on "$1" sh -ec 'troupe node stop; troupe down; troupe reset --yes'; }
check "the agent leaves Troupe" leave a1
on s1 sh -ec 'troupe node stop; troupe down' > /dev/null
check_text "an import does not take the store of an earlier one" 'earlier import' "$(on s1 troupe import 2>&1)"
check "the server leaves, too" on s1 troupe reset --yes
check "k3s has its folder of volumes back" on a1 test ! -L "$K3S/storage" -a -d "$FOLDER"
k3s_start s1; k3s_start a1
check_text "a copy that was edited in Troupe is named" 'LOST .*own.yaml: it is newer' "$(on s1 troupe import --dry-run 2>&1)"
on s1 rm /etc/troupe/manifests/own.yaml
check "k3s serves the site again, with the newer order" until_true 180 site_shows 'before troupe'

# ---- the move without a pause ---------------------------------------------------------------------------------------
begin_import
on a1 troupe import --prepare > "$WORK/prepare.out" 2>&1
check "the agent is prepared again" grep 'is prepared' "$WORK/prepare.out"
echo '# changed while the import waits' >> "$SERVER/manifests/own.yaml"
began=$(now_ms)
k3s_type_stop_line a1 "$WORK/prepare.out"; k3s_type_stop_line s1 "$WORK/import.out"
check_text "the import goes on by itself" '^0$' "$(await 120 import_says 'To go back'; echo $?)"
check "the agent joins" join_agent
check "a manifest moves as it was at the end" cmp "$SERVER/manifests/own.yaml" "$WORK/s1/etc/troupe/manifests/own.yaml"
await 120 site_shows 'before troupe'
check_time "the site was down briefly" $(($(now_ms) - began)) 30000
echo '{apiVersion: helm.cattle.io/v1, kind: HelmChartConfig, metadata: {name: traefik, namespace: kube-system}, spec: {valuesContent: "mark: new"}}' |
    kube create -f - > /dev/null
is_marked() { [ "$(kube get service -n kube-system traefik -o 'jsonpath={.metadata.labels.mark}')" = new ]; }
check "a HelmChartConfig changes Traefik, from the copy of k3s' chart" until_true 120 is_marked

# ---- the end --------------------------------------------------------------------------------------------------------
folder=$(on a1 sh -c "echo $K3S/storage/pvc-*_shop_data")
on a1 mount --bind "$folder" "$folder"
check_text "a volume that cannot move is found first" 'nothing was moved: a1: .*cross-device' "$(on s1 troupe import --finish --dry-run 2>&1)"
on a1 umount "$folder"
on a1 sh -c "mkdir $K3S/storage/released; echo kept > $K3S/storage/released/file"
kube create -f - > /dev/null << END
{apiVersion: v1, kind: PersistentVolume, metadata: {name: released, annotations: {troupe.io/imported-on: a1, pv.kubernetes.io/provisioned-by: rancher.io/local-path}},
 spec: {local: {path: $K3S/storage/released}, capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete,
  claimRef: {namespace: shop, name: gone, uid: 00000000-0000-4000-8000-000000000001},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a1]}]}]}}}}
END
FINISH=$(on s1 troupe import --finish --yes 2>&1)
check_text "the import is finished" 'import is finished' "$FINISH"
check_text "it says what else the uninstall does" 'deletes the link kubectl' "$FINISH"
check_text "and names the data that stay behind" 'WARNING on a1: .*/unclaimed' "$FINISH"
check "the archive of images is deleted" test ! -e "$WORK/a1/lib/troupe/images/from-k3s.tar"
check_text "an image that no pod has used is kept" unused "$(on a1 troupe image list)"
check "while the database runs" order finished
check "status no longer warns" prints_no_line 'import' on s1 troupe status
for h in a1 s1; do check "k3s is uninstalled on $h" on $h sh -ec 'troupe node stop; troupe down; k3s-uninstall.sh; troupe up -d'; done
check "the site has all orders" until_true 180 site_shows 'before troupe finished'
check "a volume without a claim has kept its data" grep kept "$WORK/a1/lib/troupe/volumes/released/file"
check_text "and the volume is a built-in one" 'shop/data' "$(on a1 troupe volume list 2>&1)"
check "the nodes agree with the API" on s1 troupe check --no-traffic --wait "$(limit_s 30)"
