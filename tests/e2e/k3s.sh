# shellcheck shell=bash disable=SC2154
# k3s - hosts that stand in for k3s: Kubernetes' own programs with k3s' ranges, CAs, folders and objects. Sourced after
# lab.sh. The host s1 is the server. Each host has its own /etc, /run, /usr/local/bin and /var/lib, so Troupe has its
# usual folders there.
#
# A host is like an old release of k3s (2022) or a new one (2025):
#
#                      old                                   new
#   kill script        finds shims below any folder "k3s";   finds them below K3S_DATA_DIR;
#                      unmounts below the data folder        withdraws the routes of Tailscale
#   k3s.io/node-env    K3S_DATA_DIR=DATA/data/HASH           empty
K3S=/var/lib/rancher/k3s
K3S_PROGRAMS=$K3S/data/$(printf '0123456789abcdef%.0s' 1 2 3 4)
declare -A K3S_RELEASE K3S_UNIT

k3s_new() { # [KIND OF CA]; sets TOOLS and CLIENTS
    if ! TOOLS=$("$here/tests/fetch_cluster_tools" 2>&1) || ! CLIENTS=$("$here/tests/fetch_kubectl" 33); then
        skip "a cluster like k3s" "$TOOLS"; rm -rf "$WORK"; exit 0
    fi
    lab_new
    mkdir -p "$WORK/images" "$WORK/tls"
    "$here/scripts/images" "$here/build/images" > /dev/null && cp "$here"/build/images/{pause,busybox}.tar "$WORK/images"
    k3s_certificates "$@"
}
k3s_image() { python3 "$here/tests/e2e/image_user.py" "$WORK/images/"{busybox,"$1"}.tar "$1" 0 '' "${@:2}"; } # NAME PROGRAM…
# The kinds of CA, with the certificates in the file of each:
#   plain     one that has signed itself. Old releases have only this kind, and no service.current.key
#   own       the user's: the CA, an intermediate one, the root
#   rotated   after `k3s certificate rotate-ca`: the CA, a new root, that root signed by the first CA, the first CA
k3s_certificates() ( # [KIND]
    cd "$WORK/tls" || exit
    kind=${1:-rotated}
    new_key() { openssl ecparam -name prime256v1 -genkey -noout -out "$1.key"; }
    new_root() { # NAME COMMON-NAME
        new_key "$1"
        openssl req -x509 -key "$1.key" -subj "/CN=$2" -days 3650 -out "$1.crt" -addext keyUsage=critical,digitalSignature,keyEncipherment,keyCertSign
    }
    issue() { # ISSUER NAME COMMON-NAME
        openssl req -new -key "$2.key" -subj "/CN=$3" | openssl x509 -req -CA "$1.crt" -CAkey "$1.key" -days 3650 \
            -extfile <(printf 'basicConstraints=critical,CA:true\nkeyUsage=critical,digitalSignature,keyEncipherment,keyCertSign\n')
    }
    if [ "$kind" = own ]; then
        new_root root k3s-root-ca@1700000000; new_key middle
        issue root middle k3s-intermediate-ca@1700000000 > middle.crt
    fi
    for ca in client server; do
        case $kind in
        plain) new_root $ca-ca k3s-$ca-ca@1700000000; cp $ca-ca.crt root.crt; cp $ca-ca.key root.key ;;
        own) new_key $ca-ca; issue middle $ca-ca k3s-$ca-ca@1700000000 | cat - middle.crt root.crt > $ca-ca.crt ;;
        rotated)
            new_root first k3s-$ca-ca@1700000000; new_root root k3s-$ca-root@1700000001; new_key $ca-ca
            { issue root $ca-ca k3s-$ca-ca@1700000001; cat root.crt; issue first root k3s-$ca-root@1700000001; cat first.crt; } > $ca-ca.crt
            cat root.key >> $ca-ca.key ;;
        esac
    done
    sign() { # CA NAME SUBJECT EXTENSION
        openssl ecparam -name prime256v1 -genkey -noout -out "$2.key"
        openssl req -new -key "$2.key" -subj "$3" | openssl x509 -req -CA "$1-ca.crt" -CAkey "$1-ca.key" -extfile <(echo "$4") -out "$2.crt"
        cat "$1-ca.crt" >> "$2.crt"
    }
    sign server serving /CN=kube-apiserver "subjectAltName=IP:127.0.0.1,IP:10.43.0.1,IP:$NET.11"
    sign client client-admin /O=system:masters/CN=system:admin extendedKeyUsage=clientAuth
    cp root.crt root-ca.crt; cp root.key root-ca.key
    sign root stranger /O=system:masters/CN=stranger extendedKeyUsage=clientAuth
    openssl genrsa -traditional -out service.key 2048
    [ "$kind" = plain ] || cp service.key service.current.key
) 2> /dev/null
k3s_kubeconfig() { # ADDRESS
    cat << END
{apiVersion: v1, kind: Config, current-context: default, contexts: [{name: default, context: {cluster: default, user: default}}],
 clusters: [{name: default, cluster: {server: "https://$1:6443", certificate-authority-data: $(base64 -w0 "$WORK/tls/server-ca.crt")}}],
 users: [{name: default, user: {client-certificate-data: $(base64 -w0 "$WORK/tls/client-admin.crt"),
                                client-key-data: $(base64 -w0 "$WORK/tls/client-admin.key")}}]}
END
}

# ---- a host -------------------------------------------------------------------------------------------------------
k3s_add() { # HOST NUMBER [RELEASE [UNIT]]; the number counts from 11
    local h=$1 own=$WORK/$1 setting
    K3S_RELEASE[$h]=${3:-new} K3S_UNIT[$h]=${4:-k3s}
    host_add "$h" "$2"
    ends_without_cluster "Troupe has the default folders, and the lab goes back to k3s"
    mkdir -p "$own"/{bin,etc/{rancher/k3s,troupe,systemd/system/multi-user.target.wants},etc.work,log} \
        "$own"/lib/{troupe/images,rancher/k3s/{agent/cni,storage}}
    lab_kubelet "$h"; lab_long_timeouts "$h"
    cp "$own"/config/* "$own/etc/troupe"
    cp "$WORK/resolv.conf" "$own/etc"
    cp "$WORK/images/pause.tar" "$own/lib/troupe/images"
    cp "$WORK/tls/server-ca.crt" "$own/lib/rancher/k3s/agent"
    ln -s "$BIN"/troupe{,ctl} "$CLIENTS"/{kubectl,helm} "$own/bin"
    k3s_scripts "$own/bin" "${K3S_RELEASE[$h]}"
    echo '[Service]' > "$own/etc/systemd/system/${K3S_UNIT[$h]}.service"
    install -D -t "$own/${K3S_PROGRAMS#/var}/bin" "$(command -v containerd-shim-runc-v2)"
    k3s_node_files "$h" "$own/lib/rancher/k3s/agent" "10.42.$(($2 - 11)).0/24"
    if [ "$h" = s1 ]; then
        mkdir -p "$own"/lib/rancher/k3s/server/{manifests,static/charts}
        cp -r "$WORK/tls" "$own/lib/rancher/k3s/server"
        k3s_kubeconfig 127.0.0.1 > "$own/etc/rancher/k3s/k3s.yaml"
    fi
    # shellcheck disable=SC2016
    on "$h" sh -ec 'mount --make-rslave /; mount --make-rshared /; mount -t tmpfs -o mode=755 run /run
        mount -t overlay -o "lowerdir=/etc,upperdir=$0/etc,workdir=$0/etc.work" etc /etc
        mount --bind "$0/lib" /var/lib; mount --bind "$0/log" /var/log; mount --bind "$0/bin" /usr/local/bin' "$own" || exit 1
    # A kubelet insists on settings of the whole kernel. It gets private copies.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
        kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        echo "${setting#*=}" > "$own/${setting##*/}"
        on "$h" mount --bind "$own/${setting##*/}" "/proc/sys/${setting%=*}" || exit 1
    done
}
k3s_node_files() { # HOST FOLDER POD-RANGE
    k3s_kubeconfig "$NET.11" > "$2/kubelet.kubeconfig"
    cat > "$2/containerd.toml" << END
version = 2
root = "$K3S/agent/containerd"
state = "/run/k3s/containerd"
grpc.address = "/run/k3s/containerd/containerd.sock"
[plugins."io.containerd.internal.v1.opt"]
path = "$K3S/agent/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$(tar -xOf "$WORK/images/pause.tar" index.json | jq -r '.manifests[0].annotations["io.containerd.image.name"]')"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$K3S/agent/cni"}
END
    echo '{"cniVersion": "0.4.0", "name": "cbr0", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
        "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "'"$3"'"}},
        {"type": "portmap", "capabilities": {"portMappings": true}}]}' > "$2/cni/10-flannel.conflist"
    echo "---
        {apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, cgroupRoot: /$LAB-$1, failCgroupV1: false,
        containerRuntimeEndpoint: 'unix:///run/k3s/containerd/containerd.sock', failSwapOn: false, protectKernelDefaults: true,
        oomScoreAdj: 0, imageGCHighThresholdPercent: 100, evictionHard: {memory.available: 100Mi}, clusterDNS: [10.43.0.10],
        clusterDomain: cluster.local, authentication: {anonymous: {enabled: true}, webhook: {enabled: false}},
        authorization: {mode: AlwaysAllow}}" > "$2/kubelet.yaml"
}
# These have the effects of the scripts that k3s' installer writes. They remove mounts, but leave the other files below
# /run/k3s and /var/lib/kubelet. The programs in /run/k3s/pids stand for the unit, and the routes for Flannel's device.
k3s_scripts() { # FOLDER RELEASE
    printf '#!/bin/sh\nexec "$@"\n' > "$1/k3s" # only `k3s ctr`
    printf '#!/bin/sh\nrelease=%s\n' "$2" | tee "$1/k3s-uninstall.sh" > "$1/k3s-killall.sh"
    cat >> "$1/k3s-killall.sh" << 'END'
shims=${K3S_DATA_DIR:-/var/lib/rancher/k3s} mounts='/run/k3s|/var/lib/kubelet/(pods|plugins)|/run/netns/cni-' rules='KUBE-|CNI-|flannel'
[ $release = new ] || shims=k3s mounts="$mounts|/var/lib/rancher/k3s" rules='KUBE-|CNI-'
tree() { for pid; do echo "$pid"; tree $(pgrep -P "$pid"); done; }
kill -9 $(cat /run/k3s/pids) $(tree $(pgrep -f "$shims/data/[^/]*/bin/containerd-shim")) 2> /dev/null
rm -f /run/k3s/pids
for mount in $(grep -oE " ($mounts)[^ ]*" /proc/self/mounts | sort -r); do umount -l "$mount" && rm -rf "$mount"; done
ip link delete cni0
ip route flush proto 42
[ $release = old ] || ! command -v tailscale || tailscale set --advertise-routes=
rm -rf /var/lib/cni
[ -z "$NO_IPTABLES" ] || exit 0
for ip in ip ip6; do ${ip}tables-save | grep -viE "$rules" | ${ip}tables-restore; done
END
    cat >> "$1/k3s-uninstall.sh" << 'END'
data=/var/lib/rancher/k3s
[ $release = old ] || data=${K3S_DATA_DIR:-$data}
k3s-killall.sh
rm -rf /etc/systemd/system/k3s* /etc/rancher/k3s /run/k3s "$data" /var/lib/kubelet /usr/local/bin/k3s* /usr/local/bin/kubectl
END
    chmod +x "$1"/k3s*
}

# ---- starting and stopping ----------------------------------------------------------------------------------------
kube() { on s1 kubectl --kubeconfig "$WORK/s1/lib/rancher/k3s/agent/kubelet.kubeconfig" "$@"; }
k3s_program() { # HOST PROGRAM OPTION…
    # shellcheck disable=SC2016
    on "$1" env "PATH=$K3S_PROGRAMS/bin:$PATH" sh -c 'mkdir -p /run/k3s; "$@" > "$0" 2>&1 & echo $! >> /run/k3s/pids' \
        "$WORK/$1/${2##*/}.log" "${@:2}"
}
k3s_start_server() {
    local tls=$K3S/server/tls issuer=https://kubernetes.default.svc.cluster.local own=--kubeconfig=/etc/rancher/k3s/k3s.yaml
    local key=$tls/service.current.key
    [ -e "$WORK/tls/service.current.key" ] || key=$tls/service.key
    k3s_program s1 "$TOOLS/bin/etcd" --data-dir $K3S/server/db
    k3s_program s1 "$TOOLS/bin/kube-apiserver" --advertise-address="$NET.11" --etcd-servers=http://127.0.0.1:2379 \
        --tls-cert-file=$tls/serving.crt --tls-private-key-file=$tls/serving.key --client-ca-file=$tls/client-ca.crt \
        --service-cluster-ip-range=10.43.0.0/16 --authorization-mode=Node,RBAC --allow-privileged \
        --kubelet-preferred-address-types=InternalIP --service-account-issuer=$issuer --api-audiences=$issuer,k3s \
        --service-account-key-file=$tls/service.key --service-account-signing-key-file="$key"
    await 180 kube get --raw /readyz || exit 1
    k3s_program s1 "$TOOLS/bin/kube-controller-manager" $own --service-account-private-key-file="$key" \
        --root-ca-file=$tls/server-ca.crt --leader-elect=false --use-service-account-credentials --allocate-node-cidrs \
        --cluster-cidr=10.42.0.0/16
    k3s_program s1 "$TOOLS/bin/kube-scheduler" $own --leader-elect=false
}
k3s_start() { # HOST ARGUMENT…: those of k3s, which only go into the Node
    local h=$1 other image own=--kubeconfig=$K3S/agent/kubelet.kubeconfig
    on "$h" ln -sf "../${K3S_UNIT[$h]}.service" /etc/systemd/system/multi-user.target.wants
    k3s_program "$h" containerd --config $K3S/agent/containerd.toml
    [ "$h" != s1 ] || k3s_start_server
    # It first cleans up after the containers that the kill script has ended, and a kubelet does not wait for that.
    await 120 on "$h" ctr -a /run/k3s/containerd/containerd.sock version || exit 1
    for image in "$WORK"/images/*.tar; do
        [ -e "$WORK/$h/has-images" ] || await 60 on "$h" ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images import "$image" || exit 1
    done
    touch "$WORK/$h/has-images"
    for other in "${HOSTS[@]}"; do
        [ "$other" = "$h" ] || on "$h" ip route replace "10.42.$((${IP_OF[$other]##*.} - 11)).0/24" via "${IP_OF[$other]}" proto 42
    done
    on "$h" sysctl -qw net.ipv4.ip_forward=1
    k3s_program "$h" "$TOOLS/bin/kubelet" --config=$K3S/agent/kubelet.yaml $own --node-ip="${IP_OF[$h]}"
    k3s_program "$h" "$TOOLS/bin/kube-proxy" $own --oom-score-adj 0 --cluster-cidr=10.42.0.0/16 \
        --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
    await 120 kube wait "node/$h" --for=condition=Ready --timeout=5s || exit 1
    [ $# -gt 1 ] || return 0
    k3s_annotate "$@"
    kube patch node "$h" -p '{"metadata": {"finalizers": ["wrangler.cattle.io/node"]}}' > /dev/null
    [ "$2" != server ] || kube label node "$h" node-role.kubernetes.io/control-plane=true > /dev/null
}
# k3s splits "--OPTION=VALUE" into two words, and hides the values of secrets.
k3s_annotate() { # HOST ARGUMENT…
    local words variables={}
    words=$(jq -cn '$ARGS.positional | map(capture("^(?<option>--[^=]*)=(?<value>.*)")[] // .) | . as $all |
        [range(length) | if . > 0 and ($all[. - 1] | test("^(-t|--(agent-)?token|--datastore-endpoint|--etcd-s3-(access|secret)-key)$"))
            then "********" else $all[.] end]' --args -- "${@:2}")
    [ "${K3S_RELEASE[$1]}" = new ] || variables="{\"K3S_DATA_DIR\":\"$K3S_PROGRAMS\"}"
    kube annotate --overwrite node "$1" "k3s.io/node-args=$words" "k3s.io/node-env=$variables" "k3s.io/hostname=$1" \
        "k3s.io/internal-ip=${IP_OF[$1]}" "k3s.io/node-config-hash=$(openssl sha256 -binary <<< "$words$variables" | base32 -w0)" > /dev/null
}
k3s_disable() { on "$1" rm "/etc/systemd/system/multi-user.target.wants/${K3S_UNIT[$1]}.service"; }
# Runs the last line for the stop that the import has printed. The hosts have neither sudo nor systemd.
k3s_type_stop_line() { # HOST FILE
    # shellcheck disable=SC2016
    on "$1" sh -c 'sudo() { "$@"; }; systemctl() { rm "/etc/systemd/system/multi-user.target.wants/${2%.service}.service"; }
        eval "$0"' "$(grep '^    sudo systemctl disable' "$2" | tail -n 1)"
}

# ---- objects ------------------------------------------------------------------------------------------------------
k3s_definition() { # GROUP KIND PLURAL [VERSION]
    echo "--- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: $3.$1}, spec: {group: $1,
        scope: Namespaced, names: {kind: $2, plural: $3}, versions: [{name: ${4:-v1}, served: true, storage: true,
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}" | sed '1s/ /\n/'
}
k3s_owner() { # KIND NAME: annotations
    echo "objectset.rio.cattle.io/owner-gvk: '$1', objectset.rio.cattle.io/owner-name: $2, objectset.rio.cattle.io/owner-namespace: kube-system"
}
k3s_addon() { k3s_owner 'k3s.cattle.io/v1, Kind=Addon' "$1"; }
k3s_sleeper() { # LABEL [FIELDS OF THE CONTAINER]: the spec of a workload that does nothing
    echo "{selector: {matchLabels: {app: $1}}, template: {metadata: {labels: {app: $1}}, spec: {terminationGracePeriodSeconds: 0,
        containers: [{name: c, image: busybox, imagePullPolicy: IfNotPresent, command: [sleep, '9999'], ${2:-}}]}}}"
}
# Applies what k3s itself brings, but for Traefik. Its pods only sleep.
k3s_own_objects() {
    { k3s_definition k3s.cattle.io Addon addons; k3s_definition helm.cattle.io HelmChart helmcharts
      k3s_definition helm.cattle.io HelmChartConfig helmchartconfigs; } | kube create -f - > /dev/null
    kube wait crd --all --for=condition=Established > /dev/null
    kube create -n kube-system -f - > /dev/null << END
{apiVersion: v1, kind: List, items: [
 {apiVersion: k3s.cattle.io/v1, kind: Addon, metadata: {name: coredns}},
 {apiVersion: v1, kind: Secret, metadata: {name: s1.node-password.k3s}},
 {apiVersion: v1, kind: ConfigMap, metadata: {name: coredns, annotations: {$(k3s_addon coredns)}},
  data: {Corefile: ".:53 {\n  errors\n  kubernetes cluster.local in-addr.arpa ip6.arpa {\n    pods insecure\n  }\n  forward . /etc/resolv.conf\n}\n"}},
 {apiVersion: apps/v1, kind: Deployment, metadata: {name: coredns, annotations: {$(k3s_addon coredns)}}, spec: $(k3s_sleeper kube-dns)},
 {apiVersion: v1, kind: Service, metadata: {name: kube-dns, annotations: {$(k3s_addon coredns)}},
  spec: {clusterIP: 10.43.0.10, selector: {app: kube-dns}, ports: [{port: 53, protocol: UDP}]}},
 {apiVersion: apps/v1, kind: Deployment, metadata: {name: local-path-provisioner, annotations: {$(k3s_addon local-storage)}},
  spec: $(k3s_sleeper local-path)},
 {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer,
  metadata: {name: local-path, annotations: {storageclass.kubernetes.io/is-default-class: 'true', $(k3s_addon local-storage)}}}]}
END
}
# Does the work of k3s' provisioner, and prints the folder.
k3s_provision() { # HOST NAMESPACE CLAIM
    local uid; uid=$(kube get pvc -n "$2" "$3" -o 'jsonpath={.metadata.uid}')
    local folder=$K3S/storage/pvc-${uid}_$2_$3
    on "$1" mkdir -m 777 "$folder"
    kube create -f - > /dev/null << END
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pvc-$uid, annotations: {pv.kubernetes.io/provisioned-by: rancher.io/local-path}},
 spec: {storageClassName: local-path, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete,
  local: {path: $folder}, claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: $2, name: $3, uid: $uid},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$1]}]}]}}}}
END
    echo "$folder"
}
