#!/usr/bin/env bash
# A majority of old masters stops when it returns, also if it connects only to an address that the new cluster has left.
. "$(dirname "$0")/../lab.sh"
lab_new
for i in 1 2 3 4 5; do host_add "m$i" "1$i"; lab_kubelet "m$i"; done
images || exit 1

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
down() { local h; for h in "$@"; do troupe "$h" down --run-dir "$WORK/$h/run" > /dev/null; done; }
voters_are() { [ "$(t "$1" member list --timeout 3 | grep -cw voter)" = "$2" ]; } # HOST COUNT
is_replaced() { [[ $(t "$1" status) = *'serves no more: its cluster was replaced'* ]]; }
join_with() { local words; read -ra words <<< "$2"; cluster "$1" join "${words[@]}" "${@:3}"; } # HOST LINE [OPTION…]
old_masters_stop() { # WHEN
    local h starting=()
    for h in m2 m3; do t "$h" up -d > "$WORK/$h/up.log" & starting+=($!); done
    wait "${starting[@]}"
    for h in m2 m3; do check "$h stops $1" until_true 30 is_replaced $h; done
}
rejoin() { local h; for h in m2 m3; do check "$h returns by its line" join_with $h "$(replace_line $h <<< "$1")"; done; } # TEXT

line=$(cluster m1 init --master-token | join_line)
for h in m2 m3; do check "$h joins" join_with $h "$line" --master; done
await 60 voters_are m1 3 || exit 1

# ---- a restore on another address, and a further master before the old ones return
check "a backup" t m1 backup "$WORK/backup"
down m1 m2 m3
said=$(t m4 restore "$WORK/backup" --node-ip "${IP_OF[m4]}" --yes)
export CTL_HOST="m4"
check "a new master joins the restored one" join_with m5 "$(t m4 token create --master | join_line)" --master
await 60 voters_are m4 2 || exit 1
old_masters_stop "after the restore"
rejoin "$said"
check "the restored master no longer connects to their former addresses" until_true 30 test ! -e "$WORK/m4/data/former-masters"
ctl delete machine m5 > /dev/null; await 60 voters_are m4 3 || exit 1

# ---- the master of a recovery gets another address
down m5 m2 m3; await 60 eval 't m4 status | grep "no leader"'
check "a recovery" t m4 recover --yes
down m4; on m4 ip address del "${IP_OF[m4]}/24" dev eth0
IP_OF[m4]=$NET.104; on m4 ip address add "${IP_OF[m4]}/24" dev eth0; on m4 ip route add default via "$NET.1"
check "its master moves" t m4 up -d --node-ip "${IP_OF[m4]}"
await 60 prints_no_line moved-from cat "$WORK/m4/config/machines/m1.cert"
down m4; t m4 up -d > /dev/null # that ends its announcement
old_masters_stop "after the recovery"
rejoin "$(for h in m2 m3; do t m4 token create --replace $h; done)"
