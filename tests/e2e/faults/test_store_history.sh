#!/usr/bin/env bash
# Real members of the store under kill -9, SIGSTOP, partitions, one-way losses, full disks, clocks that
# differ, members that lose their data folder and are rebuilt, and members that are exchanged for others: all
# that clients were told goes into a history, and store_load judges it (store/check/history.h). Members speak
# over tcp with CURVE from a network namespace each; clients reach every member over its socket, also a parted
# one, so that a leader who leads no more is asked.
#   SOAK=600 tests/e2e/faults/test_store_history.sh      ten minutes of it; HISTORY_DIR=… keeps the histories
. "$(dirname "$0")/../lab.sh"
ALONE=${SOAK:-8} THREE=${SOAK:-32} CLIENTS=${CLIENTS:-16}
lab_new
ends_without_cluster "it has only members of the store"
host_add m1 11; host_add m2 12; host_add m3 13; host_add m4 14
SEED=${SEED:-1}; DRAW_STATE=$SEED
LEASES=$([ $((SEED % 2)) = 1 ] && echo true || echo false)
note "seed $SEED, reads by lease: $LEASES"
# Full in a moment, and nobody else's.
for h in "${HOSTS[@]}"; do on "$h" mount -t tmpfs -o size=200m "$h" "$WORK/$h/data" || exit 1; done

topology() { # BEGINNING HOST…: of each of these, who differ by what ${…} stands for; how its Store begins: `members: […]`, `join: true`
    local m beginning=$1; shift
    cat <<Y
kind: Topology
processes:
- name: \${node}
  dispatchers:
  - name: disk
    actors:
    - {role: disk, name: "\${node}", set: {dataDir: "\${data}/store", member: "\${node}", cluster: $LAB}}
  - name: store
    actors:
    - {role: store, name: "\${node}", set: {dataDir: "\${data}/store", member: "\${node}", $beginning, leaseReads: $LEASES}}
  listen:
  - {endpoint: "ipc://\${run}/troupe.sock", principal: admin}
Y
    [ $# -gt 1 ] || return 0
    echo "  - {endpoint: \"tcp://\${nodeIP}:6442\", key: \"\${config}/keys/\${node}.cert_secret\", allowed: \"\${config}/keys/allowed\"}"
    echo "  mesh:"
    for m in "$@"; do
        echo "  - {peer: $m, endpoint: \"tcp://${IP_OF[$m]}:6442\", key: \"\${config}/keys/\${node}.cert_secret\", serverKey: \"\${config}/keys/allowed/$m.cert\"}"
    done
    echo "principals:"
    for m in "$@"; do echo "- {name: $m, roles: [store/$m, disk/$m]}"; done
    echo "- {name: load, roles: [admin/load]}"
}
start() { # HOST [COMMAND…]: run by that. Its log is not where the disk gets full
    on "$1" "${@:2}" "$BIN/troupe" run -f "$WORK/$1/store.yaml" --node "$1" --node-ip "${IP_OF[$1]}" --data "$WORK/$1/data" \
        --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" -d --wait 20 --log "$WORK/$1/troupe.log"
}
stop() { troupe "$1" down --run-dir "$WORK/$1/run"; }
member() { troupe "$1" member "${@:2}" --run-dir "$WORK/$1/run" --data "$WORK/$1/data" --timeout 3; }

# ---- faults: each ends by itself -----------------------------------------------------------------------
declare -A HAPPENED=()
# Its folder is gone, and it is made whole from the others. Never started without the mark: it may have voted.
rebuilt() { # HOST
    local job code
    stop "$1"; on "$1" rm -rf "$WORK/$1/data/store"
    troupe "$1" store rebuild --yes --node "$1" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" & job=$!
    until on "$1" test -e "$WORK/$1/data/store/rejoin"; do kill -0 $job || return 1; wait_s 0.02; done
    start "$1"
    until_true 20 is_voter "$1" > /dev/null; code=$?
    [ $code -eq 0 ] || kill $job
    wait $job
    return $code
}
is_voter() { troupe "$1" store status --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --timeout 3 | grep -A1 "^$1\$" | grep -q voter; }

# Another one takes the place of a member. Each turn asks another of the four, and does what is still to be done:
# whatever was struck, lost or half done before, it ends with the one in and the other out.
exchanged() { # OLD NEW
    local turn h end=$(($(now_ms) + $(limit_ms 20000)))
    for ((turn = 0; $(now_ms) < end; turn++)); do
        h=${HOSTS[turn % ${#HOSTS[@]}]}
        member "$h" add "$2"; member "$h" promote "$2" > "$WORK/promoted" 2>&1 || grep -q 'votes already' "$WORK/promoted" || continue
        member "$h" remove "$1" --yes > "$WORK/removed" 2>&1 || grep -q 'no such member' "$WORK/removed" || continue
        return 0
    done
    cat "$WORK/promoted" "$WORK/removed"
    return 1
}
swap() { # HOST: it leaves, unless one is leaving already
    local job faults=(kill stop part deaf dumb slow); LEAVES=${LEAVES:-$1}
    on "$STANDBY" pgrep -f "troupe actor-process" > /dev/null || start "$STANDBY" > "$WORK/$STANDBY/start.log" 2>&1
    exchanged "$LEAVES" "$STANDBY" > "$WORK/swap.log" 2>&1 & job=$!
    fault "${faults[DRAW % ${#faults[@]}]}" "${HOSTS[DRAW % ${#HOSTS[@]}]}"
    wait $job || return 1
    stop "$LEAVES" > /dev/null 2>&1; on "$LEAVES" rm -rf "$WORK/$LEAVES/data/store"
    cp "$WORK/newcomer.yaml" "$WORK/$LEAVES/store.yaml"
    MEMBERS=("${MEMBERS[@]/#$LEAVES/$STANDBY}"); STANDBY=$LEAVES LEAVES=
}

fault() { # KIND HOST
    local pid offset
    case $1 in
    kill) pid=$(pid_of "$2" "$2") && [ -n "$pid" ] && on "$2" kill -9 "$pid" 2> /dev/null ;;
    stop) pid=$(pid_of "$2" "$2"); [ -n "$pid" ] || return 0
          on "$2" kill -STOP "$pid" 2> /dev/null; wait_s "0.$((DRAW % 9 + 1))"; wait_s 0.4
          on "$2" kill -CONT "$pid" 2> /dev/null ;;
    part) unplug "$2"; wait_s "1.$((DRAW % 9))"; plug "$2" ;;
    deaf) on "$2" iptables -A INPUT -i eth0 -j DROP; wait_s "1.$((DRAW % 9))"; on "$2" iptables -F INPUT ;;
    dumb) on "$2" iptables -A OUTPUT -o eth0 -j DROP; wait_s "1.$((DRAW % 9))"; on "$2" iptables -F OUTPUT ;;
    full) on "$2" dd if=/dev/zero of="$WORK/$2/data/filler" bs=1M 2> /dev/null; wait_s "1.$((DRAW % 9))"
          on "$2" rm "$WORK/$2/data/filler" ;;
    clock) stop "$2" > /dev/null 2>&1; offset=$((DRAW * 3))
          start "$2" unshare --time --boottime $offset --monotonic $offset > "$WORK/$2/start.log" 2>&1 || return 0 ;;
    replace) rebuilt "$2" > "$WORK/$2/rebuild.log" 2>&1 || { note "$2 was not rebuilt:"; sed 's/^/#   /' "$WORK/$2/rebuild.log"; return 0; } ;;
    swap) swap "$2" || { note "$STANDBY has not taken the place of $LEAVES yet:"; sed 's/^/#   /' "$WORK/swap.log"; return 0; } ;;
    slow) on "$2" tc qdisc add dev eth0 root netem delay 60ms 40ms loss 10% 2> /dev/null; wait_s "1.$((DRAW % 9))"
          on "$2" tc qdisc del dev eth0 root 2> /dev/null ;;
    esac
    HAPPENED[$1]=$((${HAPPENED[$1]:-0} + 1))
    return 0
}
storm() { # SECONDS "KINDS": one fault after the other, the kinds in turn, each at least once; then calm, for the last answers
    local end=$(($(now_ms) + $1 * 1000)) kinds at=$((DRAW)) first; first=$at; read -ra kinds <<< "$2"
    while [ "$(now_ms)" -lt "$end" ] || [ $((at - first)) -lt ${#kinds[@]} ]; do
        wait_s "0.$((DRAW % 9 + 1))"
        if [ -n "$LEAVES" ]; then fault swap "$LEAVES"; else fault "${kinds[at++ % ${#kinds[@]}]}" "${MEMBERS[DRAW % ${#MEMBERS[@]}]}"; fi
    done
}

# Load and storm; the verdict is the test.
judged() { # NAME SECONDS "KINDS"; of MEMBERS, and who stands by
    local name=$1 seconds=$2 h sockets='' code
    for h in "${MEMBERS[@]}" $STANDBY; do sockets+=",ipc://$WORK/$h/run/troupe.sock"; done
    HAPPENED=()
    "$BIN/store_load" run --connect "${sockets:1}" --clients "$CLIENTS" --seconds "$seconds" --seed "$SEED" \
        --watches 3 --history "$WORK/$name.history" > "$WORK/$name.out" 2>&1 &
    local load=$!
    storm "$seconds" "$3"
    wait "$load"; code=$?
    sed 's/^/# /' "$WORK/$name.out"
    note "faults:$(for k in "${!HAPPENED[@]}"; do printf ' %s %s' "${HAPPENED[$k]}" "$k"; done)"
    [ -n "${HISTORY_DIR:-}" ] && mkdir -p "$HISTORY_DIR" && cp "$WORK/$name.history" "$HISTORY_DIR/"
    if [ "$code" -eq 0 ]; then ok "$name: the clients were told the truth"; else not_ok "$name: the clients were told the truth (code $code, seed $SEED)"; fi
    local answered; answered=$(sed -n 's/^answered \([0-9]*\),.*/\1/p' "$WORK/$name.out")
    [ "${answered:-0}" -ge $((seconds * 50)) ] && ok "$name: it went on meanwhile ($answered answers)" || not_ok "$name: it went on meanwhile (${answered:-0} answers)"
}

# ---- one member ----------------------------------------------------------------------------------------
MEMBERS=(m1) STANDBY='' LEAVES=''
topology 'members: [m1]' m1 > "$WORK/m1/store.yaml"
check "one member starts" start m1
judged alone "$ALONE" "kill kill stop"
sed '0,/ put /s/ put \([^ ]*\) / put \1x /' "$WORK/alone.history" > "$WORK/forged.history"
"$BIN/store_load" check "$WORK/forged.history" > "$WORK/forged.out" 2>&1
[ $? -eq 1 ] && ok "a forged history is told from a true one" || { not_ok "a forged history is told from a true one"; sed 's/^/#   /' "$WORK/forged.out"; }
check "it stops" stop m1
on m1 rm -rf "$WORK"/m1/data/{store,in-use} "$WORK/m1/config/data-folders"

# ---- three members -------------------------------------------------------------------------------------
MEMBERS=(m1 m2 m3) STANDBY=m4
mkdir -p "$WORK/load" && "$BIN/troupe" keys load --dir "$WORK/load" > /dev/null || not_ok "keys of the load"
for h in "${HOSTS[@]}"; do
    mkdir -p "$WORK/$h/config/keys"
    "$BIN/troupe" keys "$h" --dir "$WORK/$h/config/keys" > /dev/null || not_ok "keys of $h"
done
topology 'join: true' "${HOSTS[@]}" > "$WORK/newcomer.yaml"
for h in "${HOSTS[@]}"; do
    mkdir -p "$WORK/$h/config/keys/allowed" && cp "$WORK"/load/load.cert "$WORK"/m?/config/keys/m?.cert "$WORK/$h/config/keys/allowed/"
    topology 'members: [m1, m2, m3]' "${HOSTS[@]}" > "$WORK/$h/store.yaml"
done
cp "$WORK/newcomer.yaml" "$WORK/$STANDBY/store.yaml"
for h in "${MEMBERS[@]}"; do check "member $h starts" start "$h"; done
judged three "$THREE" "kill full swap stop replace part swap deaf kill clock dumb slow"
[ -z "$LEAVES" ] || fault swap "$LEAVES"
for k in full replace clock swap; do [ "${HAPPENED[$k]:-0}" -gt 0 ] && ok "three: $k happened" || not_ok "three: $k happened"; done
note "members are now ${MEMBERS[*]}, $STANDBY stands by"

# ---- a copied key ----------------------------------------------------------------------------------------
# Of two members the one whose name sorts later connects: so does the copy.
read -r first copied <<< "$(printf '%s\n' "${MEMBERS[@]}" | sort | sed -n '1p;$p' | xargs)"
copy() { # a process on the other host that has its name, its key, and the folder that lies there
    local h=$STANDBY
    stop "$h" > /dev/null 2>&1
    rm -f "$WORK/$h/troupe.log"
    on "$h" "$BIN/troupe" run -f "$WORK/copy.yaml" --node "$copied" --node-ip "${IP_OF[$h]}" --data "$WORK/$h/data" \
        --run-dir "$WORK/$h/run" --config-dir "$WORK/$copied/config" -d --wait 1 --log "$WORK/$h/troupe.log" > "$WORK/copy.log" 2>&1
}
copy_says() { grep -E "$1" "$WORK/$STANDBY/troupe.log"; }
told() { # WHAT TEXT
    until_true 10 copy_says "$2" > /dev/null && ok "$1" || { not_ok "$1"; tail -n 12 "$WORK/$STANDBY/troupe.log" | sed 's/^/#   /'; }
}
stop "$copied" > /dev/null; stop "$STANDBY" > /dev/null 2>&1; on "$STANDBY" rm -rf "$WORK/$STANDBY/data/store"
on "$copied" tar -C "$WORK/$copied/data" --exclude reserve -cf - store | on "$STANDBY" tar -C "$WORK/$STANDBY/data" -xf -
start "$copied" > /dev/null
handed_over() { is_voter "$copied" && { member "$first" list | grep -q "^$first .* leads" || { member "$first" transfer "$first"; false; }; }; }
until_true 20 handed_over > /dev/null || not_ok "$first is given the leadership"
topology "members: [$(IFS=,; echo "${MEMBERS[*]}")]" "${HOSTS[@]}" > "$WORK/copy.yaml"
pid=$(pid_of "$copied" "$copied")
endpoints='' certs=''
for h in "${MEMBERS[@]}"; do endpoints+=",tcp://${IP_OF[$h]}:6442"; certs+=",$WORK/$h/config/keys/$h.cert"; done
check_text "over tcp, with a key of its own, an administrator is served" 'put, 8 clients: [1-9][0-9]*/s' \
    "$(from_lan "$BIN/store_load" rate --connect "${endpoints:1}" --name load --key "$WORK/load/load.cert_secret" --server-key "${certs:1}" --clients 8 --seconds 1 2>&1)"
copy
told "a copy of a member that lives is refused, and told why" "refused by the other side: $copied is linked already, from ${IP_OF[$copied]}"
[ -n "$pid" ] && [ "$(pid_of "$copied" "$copied")" = "$pid" ] && is_voter "$copied" > /dev/null && ok "… the member goes on" || not_ok "… the member goes on"
stop "$copied" > /dev/null; copy
told "an older copy of a folder is no member" "the log ends at entry [0-9]+, but $first knows that this member had entry [0-9]+"
stop "$STANDBY" > /dev/null; on "$STANDBY" rm -rf "$WORK/$STANDBY/data/store"; copy
told "an empty folder in the place of a full one is known for it" 'the data folder was lost: it is made anew from the others'
told "… and is, before it votes" 'is a member again'
check "the copy stops" stop "$STANDBY"
for h in "${MEMBERS[@]}"; do [ "$h" = "$copied" ] || check "member $h stops" stop "$h"; done
