#!/usr/bin/env bash
# The first day of a user on Debian's own kernel, from the packages, under systemd: run and expose a deployment,
# call it by name from a pod, break it, apply a file, balance, and kill Troupe.
#
#   tests/vm/test_main_job.sh [RELEASE [ARCH]]       default: bookworm amd64
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
vm_new "${1:-bookworm}" "${2:-amd64}"
vm_boot
note "$(vm 'uname -rm; systemctl --version | head -n 1; containerd --version' | paste -sd ';')"
check "the machine has cgroup v2, and br_netfilter is not loaded" vm 'test -e /sys/fs/cgroup/cgroup.controllers -a ! -e /proc/sys/net/bridge'
vm_install
vm_needs "systemctl enable --now troupe" vm 'systemctl enable --now troupe'
vm_needs "the node is Ready" vm_node_is_ready
check_text "it names its processor and the build" "^$VM_ARCH v1\.[0-9.]+\+troupe-[0-9.]+" "$(ctl get node vm -o 'jsonpath={.status.nodeInfo.architecture} {.status.nodeInfo.kubeletVersion}')"

fetch() { from_lan curl -fsS --max-time 30 "http://$VM_IP:$1/"; } # PORT
pods_are() { vm_until "troupectl get pods -l $1 --no-headers | busybox awk '\$2 \$3 == \"1/1Running\" {n++} END {exit n != $2 || NR != $2}'"; } # SELECTOR COUNT
pod_has() { vm_until "troupectl get pod $pod -o 'jsonpath=$1' | grep -x '$2'"; } # TEMPLATE REGEX

# ---- run and expose ------------------------------------------------------------------------------------------
check "run" ctl run nginx-deploy --image=nginx --port=80 --replicas=2
vm_needs "two pods are ready" pods_are run=nginx-deploy 2
check_text "get deployments" '^nginx-deploy +2/2 +2 +2 ' "$(ctl get deployments. -o wide)"
check_text "expose" '^service/myweb exposed$' "$(ctl expose deployment nginx-deploy --name=myweb --port=80 --type=NodePort)"
port=$(ctl get service myweb -o 'jsonpath={.spec.ports[0].nodePort}')
check "another machine reaches the node port" until_true 120 fetch "$port"
read -r pod pod_ip id < <(ctl get pods -o 'jsonpath={.items[0].metadata.name} {.items[0].status.podIP} {.items[0].status.containerStatuses[0].containerID}')
# Of eight requests some go to the other pod, and some come back to the caller.
check "a pod reaches the service by its name" ctl exec "$pod" -- sh -ec 'for i in 1 2 3 4 5 6 7 8; do busybox timeout 10 wget -q -O - http://myweb/; done'
check_text "out of memory, the kernel would kill the whole container" '^1$' "$(ctl exec "$pod" -- cat /sys/fs/cgroup/memory.oom.group)"
check_text "BestEffort has the least CPU weight" '^1$' "$(vm cat /sys/fs/cgroup/kubepods/besteffort/cpu.weight)"

# ---- least privilege -------------------------------------------------------------------------------------------
for process in main main/edge; do
    check_text "process $process has no root and no capability, and a seccomp filter" '^Uid:( [1-9][0-9]*){4}( Cap...: 0{16}){5} NoNewPrivs: 1 Seccomp: 2$' \
        "$(vm "grep -E '^(Uid|Cap...|NoNewPrivs|Seccomp):' /proc/\$(pgrep -f '^[^ ]*troupe actor-process .*--process $process ')/status | xargs")"
done
check "neither sees containerd's socket, and the edge sees no key" vm 'control=$(pgrep -x troupe:main) edge=$(pgrep -f "^[^ ]*troupe actor-process .*--process main/edge ")
    test -S /run/troupe/containerd.sock -a -e /proc/$control/root/var/lib/troupe/pki/ca.key -a ! -e /proc/$edge/root/var/lib/troupe/pki \
        -a ! -e /proc/$control/root/run/troupe/containerd.sock -a ! -e /proc/$edge/root/run/troupe/containerd.sock'
check "no protection is missing" vm 'finds_nothing grep "runs without" /var/lib/troupe/troupe.log && grep -qw landlock /sys/kernel/security/lsm'

# ---- it heals --------------------------------------------------------------------------------------------------
state='{.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready} {.status.podIP}'
check "a container is removed by hand" vm "troupe node rm ${id#*//}"
check "it runs again, in the same pod at the same address" pod_has "$state" "1 true $pod_ip"
check "the pod's pause container is killed" vm "for p in \$(pgrep -x pause); do nsenter -t \$p -n ip -o address | grep -qwF $pod_ip && kill -9 \$p && exit; done; false"
check "the pod gets a new sandbox" pod_has "$state" '2 true .*'
check "a pod is deleted" ctl delete pod "$pod"
check "another one takes its place" pods_are run=nginx-deploy 2

# ---- a file, and balancing ------------------------------------------------------------------------------------
apply() { ctl apply -f /usr/share/troupe/configs/examples/nginx.yaml; }
check "the deployment is deleted" ctl delete deployment nginx-deploy
check_text "apply" '^deployment.extensions/nginx-deploy created$' "$(apply)"
check_text "apply again" '^deployment.extensions/nginx-deploy unchanged$' "$(apply)"
check "three pods are ready" pods_are app=web-server 3
check "each gets a page of its own" vm 'set -e; for pod in $(troupectl get pods -l app=web-server -o name); do troupectl exec $pod -- sh -c "hostname > /usr/share/nginx/html/index.html"; done'
all_answer() { for _ in $(seq 60); do fetch 30000 || echo failed; done | sort | uniq -c | tee "$WORK/pages"; [ "$(grep -c ' nginx-deploy-' "$WORK/pages")/$(wc -l < "$WORK/pages")" = 3/3 ]; }
check "all three answer, and no request fails" all_answer
rules=$(vm iptables-save)
for rule in 'KUBE-SERVICES .*-j KUBE-SVC-' 'probability 0\.3333[0-9]* -j KUBE-SEP-' 'probability 0\.5000[0-9]* -j KUBE-SEP-' \
    'KUBE-SEP-.* -j DNAT --to-destination 10\.244\.[0-9.]+:80' 'KUBE-NODEPORTS .*--dport 30000'; do
    check_text "iptables-save shows $rule" "$rule" "$rules"
done

# ---- Troupe is killed; wrong input ------------------------------------------------------------------------------
containers() { ctl get pods -l app=web-server -o 'jsonpath={.items[*].status.containerStatuses[*].containerID}'; }
before=$(containers)
check "all processes of Troupe are killed" vm 'old=$(systemctl show troupe -p MainPID --value); kill -9 $(pgrep -P $old -f "troupe actor-process") $old &&
    until_true "systemctl is-active troupe && [ \$(systemctl show troupe -p MainPID --value) != $old ]"'
check "systemd starts it again, and the node is Ready" vm_node_is_ready
check_text "a port out of range is refused" 'Invalid value: 70000' "$(ctl expose deployment nginx-deploy --name=wrong --port=70000)"
check "the service still answers" all_answer
check_text "from the same containers" "^${before:-none ran}\$" "$(containers)"
check_text "the node agrees with the API" 'vm: agrees with the API' "$(vm 'troupe check --no-traffic --wait 120')"

# ---- another processor ------------------------------------------------------------------------------------------
if [ "$VM_ARCH" != "$(dpkg --print-architecture)" ]; then
    simulation=$("$BIN/troupe" simulate --seed 7 --masters 3 2> /dev/null | grep 'trace hash')
    check_text "a seed gives the same simulation as on this machine" "^${simulation:-none}\$" "$(vm 'troupe simulate --seed 7 --masters 3 2> /dev/null')"
fi
