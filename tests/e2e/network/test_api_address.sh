#!/usr/bin/env bash
# One address for the API on three masters: it moves after a power cut, a freeze and a cut cable.
. "$(dirname "$0")/../lab.sh"
lab_new
ends_without_cluster "the hosts have no images, so no node is Ready"
for i in 1 2 3; do host_add "m$i" "1$i"; lab_kubelet "m$i"; lab_long_timeouts "m$i"; done
export CTL_HOST=m1
VIP=$NET.100
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
all_vote() { [ "$(t m1 member list --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = 3 ]; }
owners() { local h; for h in m1 m2 m3; do ip -n "$LAB-$h" -o addr show to "$VIP" | sed "s/.*/$h/"; done | xargs; }
owners_are() { [[ $(owners) =~ ^$1$ ]]; }
find_owner() { owner=$(owners); [[ $owner =~ ^m[123]$ ]]; } # one look: the address can move between two
ask() { # HOST: a read that needs a leader, as a client in the network that checks the certificate
    from_lan curl -fsS --connect-timeout "$([ "$PATIENCE_S" = 0 ] && echo 0.1 || echo 3)" -m "$(limit_s 1)" --cacert "$WORK/m1/data/pki/ca.crt" --connect-to "::$VIP:" \
        "https://$1:6443/api/v1/namespaces/kube-public/configmaps/cluster-info"
}
has_moved() { [[ $(owners) =~ m[^${1#m}] ]] && ask "$VIP"; } # FROM

check_text "an address that is in use is refused" 'another machine has the address' "$(cluster m1 init --api-address "${IP_OF[m2]}" 2>&1)"
check_text "so is one of another network" 'no other address in the subnet' "$(cluster m1 init --api-address 10.9.9.9 2>&1)"
line=$(cluster m1 init --master-token --api-address "$VIP" --timeouts fixed | join_line)
check "the API answers at its address" until_true 30 ask "$VIP"
check "init can be typed again" cluster m1 init --api-address "$VIP"
# shellcheck disable=SC2086
for h in m2 m3; do check "$h joins" cluster $h join $line --master; done
await 60 all_vote || exit 1
check_text "each master has an admin.conf with the address" '^3$' "$(cat "$WORK"/m?/config/admin.conf | grep -c "https://$VIP:6443")"
check_text "troupe kubeconfig names it" "server: https://$VIP:6443" "$(t m3 kubeconfig)"

check_text "upgrade --check lets a master go" 'may be restarted now. The other masters serve' "$(t m2 upgrade --check)"

fail_owner() { # WHAT BREAK MEND
    local owner
    await 60 all_vote && await 30 find_owner || exit 1
    "$2" "$owner"
    check_time "after $1 another master answers" "$(until_true 10 has_moved "$owner")" 1000
    check "the old owner loses the address" until_true 10 owners_are "m[^${owner#m}]"
    "$3" "$owner"
}
freeze() { on "$1" kill -STOP "$(pid_of "$1" "$1")"; }
thaw() { on "$1" kill -CONT "$(pid_of "$1" "$1")"; }
boot() { host_power_on "$1"; t "$1" up -d > /dev/null; }
fail_owner "a freeze" freeze thaw
fail_owner "a cut cable" unplug plug
fail_owner "a power cut" power_cut boot

await 60 all_vote || exit 1
check "the timeouts become patient" t m1 config set timeouts=patient
for h in m1 m2 m3; do await 30 grep -q 'uses patient timeouts' "$WORK/$h/data/troupe.log"; done
await 30 all_vote && await 30 find_owner || exit 1
unplug "$owner"
check "then a leader that is cut off gives the address up" until_true 10 owners_are "(m[^${owner#m}])?"
plug "$owner"
check "and the API answers there again" until_true 60 ask "$VIP"
await 60 t m1 config set timeouts=fixed

await 60 all_vote || exit 1
check_text "a name can be set instead" 'https://api.lab.test:6443, which must lead' "$(t m2 config set apiAddress=api.lab.test)"
check "no master holds the old address" until_true 10 owners_are ''
VIP=${IP_OF[m3]}
check "the certificates have the name" until_true 10 ask api.lab.test
check_text "admin.conf follows" 'server: https://api.lab.test:6443' "$(cat "$WORK/m2/config/admin.conf")"
t m3 config set apiAddress=api.lab.test > /dev/null
check_text "on another master after the same line" 'server: https://api.lab.test:6443' "$(cat "$WORK/m3/config/admin.conf")"
check_text "a port is refused" 'without a port' "$(t m2 config set apiAddress=api.lab.test:6443)"
check_text "it can be removed" "no address of its own.* https://${IP_OF[m2]}:6443" "$(t m2 config set apiAddress=none | head -n 1) $(grep server: "$WORK/m2/config/admin.conf")"
check_text "a load balancer's address can be set" "https://$NET.1:6443, which must lead" "$(t m1 config set --external "apiAddress=$NET.1")"
check "the certificates have it" until_true 10 ask "$NET.1"

# ---- a restore in another subnet
t m1 config set "apiAddress=$NET.100" > /dev/null; await 30 t m1 backup "$WORK/saved"
host_add far 14; lab_kubelet far; ip -n "$LAB-far" addr add 10.9.9.9/24 dev eth0; unplug far
said=$(t far restore "$WORK/saved" --yes --node-ip 10.9.9.9)
check_text "a restored master that cannot hold the address says so" "$NET.100 is not in this machine's subnet" "$said"
check_text "and its admin.conf leads to itself" 'server: https://10.9.9.9:6443' "$(cat "$WORK/far/config/admin.conf")"
