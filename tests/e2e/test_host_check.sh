#!/usr/bin/env bash
# Ready means that it works: a node loads its modules, sets its switches, repairs its rules and routes,
# and reports the rest with the command that fixes it. One machine with a firewall.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/lab.sh"
lab_m1
echo 'leaseInterval: 500ms' >> "$WORK/m1/config/kubelet.yaml" # the machine is checked as often

eventually() { # WHAT COMMAND…
    local what=$1; shift
    if until_true 60 "$@" > /dev/null; then ok "$what"; else not_ok "$what"; fi
}
condition() { ctl get node m1 -o jsonpath="{.status.conditions[?(@.type==\"$1\")].${2:-message}}"; }
has_condition() { condition "$1" | grep -E -- "$2"; }
lacks_condition() { local types; types=$(ctl get node m1 -o jsonpath='{.status.conditions[*].type}') && [[ $types != *$1* ]]; }
has_event() { ctl get events --all-namespaces | grep -E -- "$1"; }
status() { troupe m1 status --data "$WORK/m1/data" --run-dir "$WORK/m1/run" 2>&1; }
switch_is() { [ "$(on m1 cat "/proc/sys/net/$1")" = "$2" ]; }
gets_page() { ctl exec client -- timeout 2 wget -q -O - http://web/ | grep -q Welcome; }

# ---- a kernel module that is not loaded -------------------------------------------------------------
# The switches of br_netfilter are hidden by a mount. This modprobe removes it, once it has the module.
on m1 sh -c 'echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables && mount -t tmpfs none /proc/sys/net/bridge'
mkdir "$WORK/bin"
cat > "$WORK/bin/modprobe" << END
#!/bin/sh
[ -e "$WORK/has-module" ] || exit 1
[ "\$1" != br_netfilter ] || umount /proc/sys/net/bridge
END
chmod +x "$WORK/bin/modprobe"
PATH=$WORK/bin:$PATH
check "the cluster starts" m1_up
eventually "a module that cannot be loaded is a condition" has_condition ModuleMissing 'br_netfilter cannot be loaded.*sudo modprobe br_netfilter'
check_text "the node is not Ready, and says why" "^False kernel module br_netfilter" "$(condition Ready status) $(condition Ready)"
check_text "status has the command" "^Error on node m1: .*sudo modprobe br_netfilter" "$(status)"
eventually "an event has it, too" has_event 'Warning +ModuleMissing'
touch "$WORK/has-module"
eventually "the node loads the module and is Ready" m1_ready
check "the condition is gone" lacks_condition ModuleMissing

ctl create deployment web --image=nginx --port=80 > /dev/null
ctl expose deployment web > /dev/null
ctl run client --image=busybox -- sleep 600 > /dev/null
eventually "a pod reaches a service on its own node" gets_page

# ---- switches ---------------------------------------------------------------------------------------
check "established connections have kube-proxy's timeout" switch_is netfilter/nf_conntrack_tcp_timeout_established 86400
check "and half-closed ones" switch_is netfilter/nf_conntrack_tcp_timeout_close_wait 3600
on m1 sh -c 'echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables; echo 0 > /proc/sys/net/ipv4/ip_forward'
eventually "forwarding is switched on again" switch_is ipv4/ip_forward 1
eventually "and the service answers again" gets_page

# ---- a warning --------------------------------------------------------------------------------------
: > "$WORK/resolv.conf"
eventually "a resolver without servers is a condition" has_condition ResolverMissing 'names no server'
check "the node stays Ready" m1_ready
check_text "status shows the warning" "^Warning on node m1: /etc/resolv.conf names no server" "$(status)"
echo "nameserver $NET.1" > "$WORK/resolv.conf"
eventually "until it has a server" lacks_condition ResolverMissing
