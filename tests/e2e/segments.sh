# shellcheck shell=bash
# segments - a second network segment for a lab, and pods that send traffic between the segments. Sourced after lab.sh.
#
#     m1, w1 ── br0 $NET.1 ── router ── br1 $FAR_NET.1 ── w2
#
# The router is the namespace of the lab's switch. It has no routes to pods. All hosts check source addresses strictly.
FAR_NET=172.31.21

eventually() { # WHAT COMMAND…
    local what=$1; shift
    if until_true 40 "$@" > /dev/null; then ok "$what"; else not_ok "$what"; fi
}

segments_new() { # m1 and w1 form a cluster. w2 has not joined yet.
    local h
    lab_new; host_add m1 11; host_add w1 12; host_add w2 13
    from_lan sh -ec "ip link add br1 type bridge; ip address add $FAR_NET.1/24 dev br1; ip link set br1 up
        ip link set p-w2 master br1; echo 1 > /proc/sys/net/ipv4/ip_forward"
    IP_OF[w2]=$FAR_NET.13
    on w2 sh -ec "ip -4 address flush dev eth0; ip address add ${IP_OF[w2]}/24 dev eth0; ip route replace default via $FAR_NET.1"
    images || exit 1
    # shellcheck disable=SC2034 # lab.sh uses it
    CTL_HOST=m1
    for h in "${HOSTS[@]}"; do
        lab_kubelet "$h"
        echo 'leaseInterval: 1s' >> "$WORK/$h/config/kubelet.yaml" # the machine is checked as often
        on "$h" sh -c 'echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter'
    done
    lab_long_timeouts m1
}
segments_start() { read -ra JOIN < <(cluster m1 init | join_line); segments_join w1; }
segments_join() { check "$1 joins" cluster "$1" join "${JOIN[@]}"; } # HOST
set_network() { check "troupe config set $*" troupe m1 config set --run-dir "$WORK/m1/run" "$@"; } # KEY=VALUE…
down() { troupe "$1" down --run-dir "$WORK/$1/run"; } # HOST

# wireguard-go provides the devices if the kernel cannot.
prepare_wireguard() {
    local h
    HAS_WIREGUARD=$(from_lan sh -c 'ip link add probe type wireguard && ip link delete probe && echo yes' 2> /dev/null)
    mkdir -p /run/wireguard # for its control sockets
    for h in "${HOSTS[@]}"; do on "$h" mount -t tmpfs none /run/wireguard; done
}
# The node runs `wg` as soon as the device exists. If wireguard-go has bound its socket but does not listen yet, `wg`
# deletes the socket as stale, and wireguard-go exits.
run_wireguard_go() { # HOST
    for _ in 1 2 3; do
        on "$1" wireguard-go -f troupe-wg > "$WORK/$1/wireguard.log" 2>&1
        grep -qs 'Failed to listen on uapi socket' "$WORK/$1/wireguard.log" || return 0
    done
}
provide_device() { # HOST
    [ -n "$HAS_WIREGUARD" ] || { run_wireguard_go "$1" > /dev/null 2>&1 & disown $!; }
}

# ---- pods ------------------------------------------------------------------------------------------------------------
# The pod has the name of its node. It serves /name, and /large with 1 MiB.
web_pod() { # NODE
    ctl create -f - > /dev/null << Y
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {on-node: $1}}
spec:
  nodeName: $1
  terminationGracePeriodSeconds: 0
  containers:
  - name: web
    image: busybox
    command: [sh, -c, 'mkdir /www; cd /www; echo secret-of-$1 > name; head -c 1048576 /dev/zero > large; exec httpd -f -vv']
    env: [{name: POD_IPS, valueFrom: {fieldRef: {fieldPath: status.podIPs}}}, {name: HOST_IPS, valueFrom: {fieldRef: {fieldPath: status.hostIPs}}}]
    readinessProbe: {httpGet: {port: 80, path: /name}, periodSeconds: 1}
Y
    check "a pod runs on $1" ctl wait --for=condition=Ready "pod/$1" --timeout="$(limit_s 30)s"
}
ip_of() { ctl get pod "$1" -o 'jsonpath={.status.podIP}'; }
pod_gets() { ctl exec "$1" -- timeout 3 wget -q -O - "http://$2/name" | grep -x "secret-of-$3"; } # POD ADDRESS ANSWERING-POD
reaches() { pod_gets "$1" "$(ip_of "$2")" "$2"; }                                                  # POD POD
gets_large() { [ "$(ctl exec "$1" -- sh -c "timeout 5 wget -q -O - http://$(ip_of "$2")/large | wc -c")" = 1048576 ]; }
pings() { ctl exec "$1" -- ping -c 1 -W 1 -s "$3" "$(ip_of "$2")"; } # POD POD BYTES
is_large() { [ "$("$@" | wc -c)" = 1048576 ]; }                      # COMMAND…

# ---- nodes -----------------------------------------------------------------------------------------------------------
has_device() { on "$1" ip link show "$2" | grep -E -- "${3:-UP}"; } # HOST DEVICE [REGEX]
lacks_device() { prints_no_line ": $2[:@]" on "$1" ip -o link; }     # HOST DEVICE
routes_of() { on "$1" sh -c 'ip route show proto 84; ip -6 route show proto 84'; }
has_route() { routes_of "$1" | grep -E -- "$2"; }      # HOST REGEX
lacks_route() { prints_no_line "$2" routes_of "$1"; } # HOST REGEX
range_of() { ctl get node "$1" -o 'jsonpath={.spec.podCIDR}'; }
offer_of() { ctl get node "$1" -o 'jsonpath={.metadata.annotations.troupe\.io/tunnel}'; }
has_offer() { offer_of "$1" | grep -E -- "$2"; } # NODE REGEX
condition() { ctl get node "$1" -o jsonpath="{.status.conditions[?(@.type==\"$2\")].message}"; }
has_condition() { condition "$1" "$2" | grep -E -- "$3"; } # NODE TYPE REGEX
lacks_condition() { local text; text=$(condition "$1" "$2") && [ -z "$text" ]; }
has_no_tunnel() { # HOST…
    local h
    for h; do
        prints_no_line 'troupe-(vxlan|wg|tunnel)|unreachable' on "$h" sh -c 'ip link; ip route; nft list tables' || return 1
    done
}
has_no_offer() { prints_no_line ' troupe.io/tunnel:' ctl get nodes -o yaml; }
