#!/usr/bin/env bash
# Five machines of their own, each with the installed packages and default folders, as `troupe init` and
# `troupe join` make a cluster of them; a master is lost, and a sixth machine takes its place.
#
#   tests/e2e/packaged_cluster.sh       (scripts/soak --only package)
. "$(dirname "$0")/lab.sh"
. "$(dirname "$0")/boot.sh"
. "$(dirname "$0")/packages.sh"
lab_new
packages_needed
debs=$WORK/debs; mkdir "$debs"
packages_make "$debs"
i=10
for BOOTED in m1 m2 m3 w1 w2 m4; do
    i=$((i + 1)); host_add "$BOOTED" $i
    boot_with_packages / "$debs"
    check "$BOOTED: install" on_machine "dpkg -i /debs/*.deb"
    inside mkdir -p /var/lib/troupe/images
    inside sh -c 'cat > /var/lib/troupe/images/nginx.tar' < "$images/nginx.tar"
done
at() { local BOOTED=$1; shift; inside "$@"; } # HOST COMMAND…
join() { # HOST FLAGS…
    local h=$1; shift
    # shellcheck disable=SC2086
    check "$h joins${1:+ with $1}" at "$h" troupe join $line "$@"
}
voters_are() { [ "$(at "$1" troupe member list | grep -cw voter)" = "$2" ]; } # HOST COUNT

BOOTED=m1
out=$(inside troupe init --master-token 2>&1)
line=$(join_line <<< "$out")
[ -n "$line" ] && ok "init prints the line for the others" || { not_ok "init prints the line for the others: $out"; exit 1; }
join m2 --master; join m3 --master; join w1; join w2
check "all five are Ready" ctl wait --for=condition=Ready node/m1 node/m2 node/m3 node/w1 node/w2 --timeout=30s
until_true 30 voters_are m1 3 > /dev/null && ok "three masters vote" || not_ok "three masters vote"
check "a deployment" ctl run web --image=nginx --port=80 --replicas=4
check "its pods run" ctl rollout status deployment/web --timeout=60s
check_text "one master may fail" '1 of 3 members may fail' "$(inside troupe status)"

power_cut m1
BOOTED=m2
check "a master is lost, and changes go on" until_true 15 ctl scale deployment web --replicas=6
check_text "no other may fail" '0 of 3 members may still fail' "$(wait_s 4; inside troupe status)"
check "it is removed" ctl delete machine m1 --timeout=30s
line=$(inside troupe token create --master | join_line)
join m4 --master
until_true 30 voters_are m2 3 > /dev/null && ok "three masters vote again" || not_ok "three masters vote again"
check "all pods run" ctl rollout status deployment/web --timeout=60s

check "a worker leaves" ctl delete machine w2 --timeout=30s
check "and is cleaned up" at w2 sh -c 'troupe down; troupe reset --yes'
join w2
check "it is Ready again" ctl wait --for=condition=Ready node/w2 --timeout=30s
