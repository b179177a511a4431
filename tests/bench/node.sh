#!/usr/bin/env bash
# node - a whole machine with Troupe against one with Kubernetes, one after the other. Both use the single file's
# containerd, and the same kubectl. Kubernetes has the standard CNI plugins. Prints the figures of both, and the ratios.
#
#   sudo KUBE_BIN=DIR tests/bench/node.sh
#
# DIR has kube-apiserver, kube-controller-manager, kube-scheduler, kubelet, kube-proxy and kubectl; etcd may also come
# from the package (scripts/packages bench). Kubernetes runs no DNS server here, Troupe does.
# Memory is the PSS of all processes but the pods' own. A start lasts from `kubectl apply` of Deployments and their
# Service until all pods are Ready and the Service answers. A boot lasts from the start of the programs after a power
# cut until all pods run, and the Service answers 100 requests in a row. The page cache stays warm. Medians are printed.
#
# Variables: MEMORY_PODS ["0 10 100"]  START_PODS ["1 50"]  BOOT_PODS [30]  ROUNDS [3]  REST_S before memory is measured [10]
#            RUNTIME=crun|runc of both [crun]
[ -x "${KUBE_BIN:-}/kubelet" ] || { sed -n '2,14p' "$0" | sed 's/^# \{0,1\}//' >&2; exit 2; }
PATH=$KUBE_BIN:$PATH SERVICE_IP=10.96.0.80
. "$(dirname "$0")/../../scripts/lib/programs.sh"
need_programs "KUBE_BIN, or scripts/packages bench" kube-apiserver kube-controller-manager kube-scheduler kube-proxy kubectl etcd busybox jq openssl
export LAB_FILE=1
[ "${RUNTIME:-crun}" = runc ] || export LAB_CRUN=1
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../e2e/lab.sh"
lab_new
PATH=$BIN/../tools:$PATH
host_add troupe 11; host_add kubernetes 12
images || exit 1
K=$WORK/kubernetes

# ---- the two systems --------------------------------------------------------------------------------------
start_troupe() {
    lab_kubelet troupe
    cluster troupe up -d > /dev/null
    cp "$WORK/troupe/run/kubeconfig" "$WORK/troupe/kubeconfig" || exit 1
}
# A kubelet writes to fixed folders, and insists on settings of the whole kernel. It gets private copies of both.
isolate_kubelet() {
    local folder setting
    on kubernetes sh -c 'mount --make-rslave / && mount --make-rshared /' || exit 1
    for folder in /var/lib /var/log; do on kubernetes mount -t tmpfs private $folder || exit 1; done
    on kubernetes mount -t tmpfs private /run || exit 1
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
        kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        echo "${setting#*=}" > "$K/${setting##*/}"
        on kubernetes mount --bind "$K/${setting##*/}" "/proc/sys/${setting%=*}" || exit 1
    done
}
program() { on kubernetes "$@" > "$K/$1.log" 2>&1 & disown; } # PROGRAM OPTIONS…: it ends with the host
# containerd gets the files that Troupe has made for its own.
prepare_kubernetes() {
    local file plugins token; token=$(openssl rand -hex 16)
    mkdir -p "$K/data/cni"
    plugins=$(sed -n 's/.*bin_dir = "\(.*\)"/\1/p' "$WORK/troupe/data/containerd.toml")
    mkdir "$K/plugins" && ln -s "$plugins"/* "$K/plugins" && ln -sf "$plugins"/standard/* "$K/plugins" || exit 1
    for file in containerd.toml cni/10-troupe.conflist; do sed "s,$plugins,$K/plugins,; s,$WORK/troupe,$K,g" "$WORK/troupe/data/$file" > "$K/data/$file"; done
    echo "$token,bench,1,\"system:masters\"" > "$K/tokens.csv"
    openssl genrsa -out "$K/sa.key" 2048 2> /dev/null
    cat > "$K/kubeconfig" << END
{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
 clusters: [{name: c, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}], users: [{name: u, user: {token: $token}}]}
END
    cat > "$K/kubelet.yaml" << END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$K/run/containerd.sock
cgroupRoot: /$LAB-kubernetes
failCgroupV1: false
failSwapOn: false
protectKernelDefaults: true
oomScoreAdj: 0
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
END
}
# The other programs start when the API is ready, so that none of them waits in a back-off.
start_kubernetes() {
    local image is_new=
    [ -e "$K/kubeconfig" ] || { is_new=1; prepare_kubernetes; }
    isolate_kubelet
    program containerd --config "$K/data/containerd.toml"
    for image in ${is_new:+pause nginx}; do await 30 on kubernetes ctr -a "$K/run/containerd.sock" -n k8s.io images import "$K/data/images/$image.tar" || exit 1; done
    program etcd --data-dir "$K/etcd"
    program kube-apiserver --advertise-address="${IP_OF[kubernetes]}" --cert-dir="$K/certificates" --etcd-servers=http://127.0.0.1:2379 \
        --service-cluster-ip-range=10.96.0.0/16 --token-auth-file="$K/tokens.csv" --authorization-mode=Node,RBAC \
        --service-account-issuer=https://bench --service-account-key-file="$K/sa.key" --service-account-signing-key-file="$K/sa.key"
    await 120 on kubernetes curl -fsk https://127.0.0.1:6443/readyz || exit 1
    program kube-controller-manager --kubeconfig="$K/kubeconfig" --service-account-private-key-file="$K/sa.key" \
        --root-ca-file="$K/certificates/apiserver.crt" --leader-elect=false
    program kube-scheduler --kubeconfig="$K/kubeconfig" --leader-elect=false
    program kubelet --config="$K/kubelet.yaml" --kubeconfig="$K/kubeconfig" --root-dir="$K/kubelet" --node-ip="${IP_OF[kubernetes]}"
    program kube-proxy --kubeconfig="$K/kubeconfig" --oom-score-adj 0 \
        --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
}

# ---- what is measured -------------------------------------------------------------------------------------
kube() { on "$system" kubectl --kubeconfig "$WORK/$system/kubeconfig" "$@"; }
record() { printf '%s\t%s\t%s\n' "$system" "$1" "$2" >> "$WORK/results"; } # WHAT VALUE
pss_mib() { # NAMES, as a pattern
    # shellcheck disable=SC2016
    on "$system" sh -c 'for pid in $(pgrep -x "$0"); do cat /proc/$pid/smaps_rollup; done' "$1" | awk '/^Pss:/ {sum += $2} END {print sum / 1024}'
}
print_workloads() { # PODS: in Deployments of four replicas
    local left
    for ((left = $1; left > 0; left -= 4)); do
        echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web-$((($1 - left) / 4))}, spec: {replicas: $((left < 4 ? left : 4)),
            selector: {matchLabels: {part: p$((($1 - left) / 4))}}, template: {metadata: {labels: {app: web, part: p$((($1 - left) / 4))}},
            spec: {terminationGracePeriodSeconds: 1, containers: [{name: c, image: nginx, imagePullPolicy: Never}]}}}}"
        echo ---
    done
    echo "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: $SERVICE_IP, selector: {app: web}, ports: [{port: 80}]}}"
}
# `kubectl wait` would add a delay for each Deployment.
await_replicas() { # COUNT
    local watcher name ready sum=0
    local -A counts=()
    {
        read -r watcher
        while ((sum != $1)) && read -r name ready; do ((sum += ready - ${counts[$name]:-0}, counts[$name] = ready)); done
    } < <(on "$system" sh -c 'echo $$; exec "$@"' sh kubectl --kubeconfig "$WORK/$system/kubeconfig" get deployments --watch \
        --request-timeout=600s -o 'jsonpath={.metadata.name} {.status.readyReplicas}{"\n"}')
    on "$system" kill "$watcher"
    ((sum == $1))
}
run_pods() { # COUNT
    print_workloads "$1" | kube apply -f - > /dev/null && await_replicas "$1" || exit 1
    await 60 on "$system" curl -fsS --connect-timeout 0.1 "http://$SERVICE_IP/" || exit 1
}
has_no_shims() { ! on "$system" pgrep -x containerd-shim; }
remove_pods() { kube delete deployments --all > /dev/null && kube delete service/web > /dev/null && await 300 has_no_shims || exit 1; }
has_servers() { [ "$(on "$system" pgrep -cf '^nginx: master')" = "$1" ]; } # COUNT
answers_always() { on "$system" curl -fsS --fail-early --connect-timeout 0.1 -H 'Connection: close' "http://$SERVICE_IP/?[1-100]"; }
has_dns() { on troupe busybox nslookup -type=a web.default.svc.cluster.local 10.96.0.10; }
has_ingress() { from_lan curl -fs --max-time 1 "http://${IP_OF[troupe]}/"; }
# A boot empties /run, and the kernel's tables and devices.
reboot() {
    local ns=$LAB-$system device
    power_cut "$system"; rm -rf "${WORK:?}/$system/run"; mkdir "$WORK/$system/run"
    cgroups_of_lab | grep "/$LAB-$system/" | xargs -r rmdir
    for device in $(ip -n "$ns" -j link | jq -r '.[].ifname | select(. != "lo" and . != "eth0")'); do ip -n "$ns" link delete "$device" 2> /dev/null; done
    ip netns exec "$ns" nft flush ruleset
    host_power_on "$system"
}
time_of() { await 120 "${@:3}" && record "$2" $(($(now_ms) - $1)); } # BEGAN-MS WHAT COMMAND…
measure_boot() { # PODS
    local began job waits=()
    reboot; began=$(now_ms); "start_$system"
    [ "$system" != troupe ] || { time_of "$began" 'ms from a boot until DNS answers' has_dns & waits+=($!)
        time_of "$began" 'ms from a boot until the ingress answers' has_ingress & waits+=($!); }
    await 300 has_servers "$1" && time_of "$began" "ms from a boot until $1 pods answer" answers_always || exit 1
    for job in "${waits[@]}"; do wait "$job" || exit 1; done
    wait_s 5
}
measure() {
    local pods began own='troupe.*|exe|etcd|kube.*'
    await 40 kube wait "node/$system" --for=condition=Ready --timeout=5s && await 60 kube get serviceaccount default || exit 1
    for pods in ${MEMORY_PODS-0 10 100}; do
        [ "$pods" = 0 ] || run_pods "$pods"
        wait_s "${REST_S:-10}"
        record "MiB with $pods pods, without containerd and shims" "$(pss_mib "$own")"
        record "MiB with $pods pods, with them" "$(pss_mib "$own|containerd.*")"
    done
    [ "${pods:-0}" = 0 ] || { remove_pods; wait_s "${REST_S:-10}"; }
    for pods in ${START_PODS-1 50}; do
        for _ in $(seq "${ROUNDS:-3}"); do
            began=$(now_ms); run_pods "$pods"
            record "ms to start $pods pods" $(($(now_ms) - began))
            remove_pods
        done
    done
    [ "${BOOT_PODS:=30}" != 0 ] || return 0
    run_pods "$BOOT_PODS"
    kube create ingress web --rule='/*=web:80' > /dev/null; wait_s 2
    for _ in $(seq "${ROUNDS:-3}"); do measure_boot "$BOOT_PODS"; done
}

for system in troupe kubernetes; do "start_$system"; measure; power_cut $system; done
kubelet --version; containerd --version; grep -o -m1 'container runtime: [a-z]*' "$WORK/troupe/data/troupe.log"
values() { awk -F'\t' -v s="$1" -v what="$2" '$1 == s && $2 == what {print $3}' "$WORK/results" | sort -g; } # SYSTEM WHAT
summary() { values "$@" | awk '{v[NR] = $1} END {if (NR) printf "%.0f (%.0f-%.0f)", v[int((NR + 1) / 2)], v[1], v[NR]}'; }
printf '%-50s %22s %22s %6s\n' '' Troupe Kubernetes ratio
cut -f 2 "$WORK/results" | awk '!seen[$0]++' | while read -r what; do
    awk -v what="$what" -v a="$(summary troupe "$what")" -v b="$(summary kubernetes "$what")" \
        'BEGIN { printf "%-50s %22s %22s %6s\n", what, a, b, b == "" ? "" : sprintf("%.1f", b / a) }'
done
