#!/usr/bin/env bash
# What only a whole machine shows: a module that cannot be loaded, cgroup v2 under systemd, the kernel's order of
# killing, systemd-resolved, ufw, AppArmor, a new address and time, a reboot and a power cut.
#
#   tests/vm/test_machine.sh [RELEASE [ARCH]]       default: trixie amd64
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
vm_new "${1:-trixie}" "${2:-amd64}" systemd-resolved ufw apparmor crun openssl
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/dns_server.py" "$NET.1" > "$WORK/dns.log" 2>&1 & JOBS+=($!)
vm_boot
vm_install
check "systemd-resolved is the machine's resolver" vm "mkdir -p /etc/systemd/resolved.conf.d && printf '[Resolve]\nDNS=$NET.1\n' > /etc/systemd/resolved.conf.d/lan.conf &&
    systemctl restart systemd-resolved && grep 'nameserver 127.0.0.53' /etc/resolv.conf"

# ---- a module that cannot be loaded ------------------------------------------------------------------------------
vm "mkdir -p /etc/modprobe.d; echo 'install br_netfilter /bin/false' > /etc/modprobe.d/test.conf"
vm_needs "Troupe starts" vm 'systemctl enable --now troupe'
check "without br_netfilter the node is NotReady, and says why" vm_until "troupectl get node vm -o 'jsonpath={.status.conditions[?(@.type==\"Ready\")]}' | grep False | grep br_netfilter"
check_text "troupe status names the cure" 'modprobe br_netfilter' "$(vm 'troupe status')"
vm 'rm /etc/modprobe.d/test.conf'
vm_needs "when the module can be loaded, the node becomes Ready" vm_node_is_ready
check "only the packets of the pods' bridge pass the firewall" vm 'grep -x 0 /proc/sys/net/bridge/bridge-nf-call-iptables && grep -x 1 /sys/class/net/cni0/bridge/nf_call_iptables'
check "the table of connections has room" vm '[ $(cat /proc/sys/net/netfilter/nf_conntrack_max) -ge 131072 ]'

# ---- cgroup v2, and the kernel's order of killing ------------------------------------------------------------------
vm "troupectl create -f - << 'Y'
apiVersion: v1
kind: Pod
metadata: {name: sized, labels: {app: web}}
spec:
  containers: [{name: c, image: nginx, resources: {limits: {cpu: 500m, memory: 64Mi}}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30000}]}
---
apiVersion: v1
kind: Pod
metadata: {name: caller}
spec:
  terminationGracePeriodSeconds: 0
  containers: [{name: c, image: busybox, command: [sh, -c, 'trap exit TERM; sleep 100000 & wait']}]
---
apiVersion: v1
kind: Pod
metadata: {name: own-resolver}
spec:
  terminationGracePeriodSeconds: 0
  dnsPolicy: Default
  containers: [{name: c, image: busybox, command: [sh, -c, 'trap exit TERM; sleep 100000 & wait']}]
Y" > /dev/null
pods_have_restarted() { vm_until "troupectl get pods --no-headers | grep -c ' 1/1 *Running *$1 ' | grep -x 3"; } # TIMES
vm_needs "pods run" pods_have_restarted 0
check_text "limits are those of cgroup v2" '^67108864 50000 100000$' "$(ctl exec sized -- cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max | xargs)"
check_text "a Guaranteed pod is killed last" '^-997$' "$(ctl exec sized -- cat /proc/1/oom_score_adj)"
check_text "Troupe and containerd after all pods" '^-999$' "$(vm 'for pid in $(pgrep ^troupe:) $(pgrep -x containerd); do cat /proc/$pid/oom_score_adj; done | sort -u | xargs')"
check_text "all pods together, and each one, have limits" '^[0-9]+ [0-9]+ [0-9]+$' "$(vm 'cd /sys/fs/cgroup/kubepods; cat memory.max pids.max pod*/pids.max | xargs')"
check_text "a BestEffort pod first" '^1000$' "$(ctl exec caller -- cat /proc/1/oom_score_adj)"

vm "troupectl create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: hoarder}, spec: {volumes: [{name: m, emptyDir: {medium: Memory, sizeLimit: 2Gi}}],
    containers: [{name: c, image: busybox, command: [sh, -c, \"fallocate -l 400M /m/0; while fallocate -l 16M /m/\$((++n)); do sleep 1; done\"], volumeMounts: [{name: m, mountPath: /m}]}]}}'" > /dev/null
check "a pod that takes all memory of the machine is evicted" vm_until "troupectl get pod hoarder -o yaml | grep 'The node was low on resource: memory'"
ctl delete pod hoarder > /dev/null
check "the node recovers" vm_until "troupectl get node vm -o 'jsonpath=[{.spec.taints}]' | grep -Fx '[]'"
check "and the other pods have gone on" pods_have_restarted 0

# ---- AppArmor -----------------------------------------------------------------------------------------------------
check_text "a container has the runtime's profile" '^cri-containerd.apparmor.d \(enforce\)$' "$(ctl exec caller -- cat /proc/1/attr/current)"
confined() { # NAME PROFILE
    vm "troupectl create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {restartPolicy: Never, securityContext: {appArmorProfile: $2},
        containers: [{name: c, image: busybox, command: [sh, -c, \"cat /proc/1/attr/current; touch /tmp/file\"]}]}}'" > /dev/null
}
confined strict '{type: Localhost, localhostProfile: no-tmp}'
check "a container waits for a profile that is not loaded" vm_until "troupectl get pod strict -o yaml | grep 'apparmor profile not found'"
check "the profile is loaded" vm "apparmor_parser <<< 'profile no-tmp flags=(attach_disconnected) { file, signal, deny /tmp/** w, }'"
check "the container runs, and cannot write what the profile denies" vm_until "troupectl logs strict | xargs | grep '^no-tmp (enforce) .*Permission denied'"
confined free '{type: Unconfined}'
check "a container can do without a profile" vm_until "troupectl logs free | grep -x unconfined"
check "the distribution's profile for crun is loaded" vm "grep -x 'crun (unconfined)' /sys/kernel/security/apparmor/profiles || [ $VM_RELEASE = bookworm ]"
check "the node runs crun" vm "grep 'container runtime: crun' /var/lib/troupe/troupe.log"
vm "troupectl create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: signals}, spec: {terminationGracePeriodSeconds: 0,
    containers: [{name: c, image: busybox, securityContext: {allowPrivilegeEscalation: false},
        command: [sh, -c, \"sleep 999 & kill \$! && echo sent; cat /proc/1/attr/current; exec sleep 999\"]}]}}'" > /dev/null
check "a container that may gain no privileges signals its processes" vm_until "troupectl logs signals | xargs | grep -Fx 'sent cri-containerd.apparmor.d (enforce)'"
check "so does a command in it" ctl exec signals -- kill -CONT 1
ctl delete pod strict free signals > /dev/null

# ---- names --------------------------------------------------------------------------------------------------------
check_text "dnsPolicy Default gives the real name server" "^nameserver $NET\.1\$" "$(ctl exec own-resolver -- cat /etc/resolv.conf)"
check_text "cluster DNS finds other names" '192\.0\.2\.7' "$(ctl exec caller -- nslookup -type=a outside.example.)"

# ---- a firewall that denies by default ------------------------------------------------------------------------------
pod_reaches_all() { vm_until "troupectl exec caller -- sh -ec 'busybox timeout 5 wget -q -O - http://web/; nc -w 5 kubernetes.default 443 < /dev/null'"; }
check "a pod reaches a service, DNS and the API" pod_reaches_all
check "ufw is turned on" vm 'ufw --force enable && iptables -S INPUT | grep -x -- "-P INPUT DROP"'
check "the pod reaches them through it" pod_reaches_all
check "troupe check passes" vm 'troupe check'
check "and leaves no container" vm_until 'finds_nothing pgrep -x httpd'
check "all rules are flushed" vm 'ufw disable && iptables -F && iptables -t nat -F'
check "the node makes its own again" pod_reaches_all

# ---- with and without systemd's commands ------------------------------------------------------------------------------
check "troupe down and up -d leave the unit active" vm 'troupe down && troupe up -d && systemctl is-active troupe'

# ---- another address and another time, while it runs -------------------------------------------------------------------
answers() { from_lan curl -fsS --max-time 30 "http://$VM_IP:30000/"; }
has_address() { vm_until "troupectl get node vm -o wide | grep -w Ready | grep -wF $VM_IP"; }
VM_IP=$NET.13
check "the machine gets a new address" vm "ip address flush dev eth0 && ip address add $VM_IP/24 dev eth0 && ip route add default via $NET.1"
check "the node follows" has_address
check "the service answers at the new address" until_true 120 answers
check "the clock is set back by a day" vm 'date -s yesterday'
check "Troupe notices it" vm_until "grep 'the clock has jumped by -86' /var/lib/troupe/troupe.log"
check "kubectl's certificates are valid at the new time" vm_until "troupectl exec caller -- sh -c 'nc -w 5 kubernetes.default 443 < /dev/null' &&
    sed -n 's/.*client-certificate-data: //p' /run/troupe/kubeconfig | base64 -d | openssl verify -CAfile /var/lib/troupe/pki/ca.crt"
check "no container was restarted" pods_have_restarted 0

# ---- a reboot, and a power cut --------------------------------------------------------------------------------------------
vm_reboot
check "after a reboot the pods run again" pods_have_restarted 1
check "and reach a service, DNS and the API" pod_reaches_all
# As a power cut leaves them when it comes within half a minute after a pod's start.
check "the results of the CNI plugins are emptied" vm 'truncate -s 0 /var/lib/cni/results/troupe-* && sync /var/lib/cni/results/*'
check "a write is acknowledged" ctl create configmap last --from-literal=word=kept
vm_power_cut
VM_IP=$NET.12
vm_boot
check "after a power cut the write is there" vm_until "troupectl get configmap last -o 'jsonpath={.data.word}' | grep -x kept"
check "the node has the address with which the machine booted" has_address
check "the pods run again" pods_have_restarted 2
check "the service answers there" until_true 120 answers
check "and pods reach a service, DNS and the API" pod_reaches_all
