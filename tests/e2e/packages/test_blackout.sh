#!/usr/bin/env bash
# The house loses power. Three masters, a worker and the router come back in any order, with late addresses and late
# disks. The test then types only commands that read, and the cluster must end up without a problem.
#
# The router is a DHCP server: no machine has an address or a route before it runs. Each data folder is on a disk of
# its own, which loses what was not synced. m1 has a fixed address; the others follow their machines.
#
#   SEED=N        selects the orders, and when each address and disk comes [1]
#   ROUNDS=N      the number of power cuts [6]; "all": one for each of the 60 orders, as m2 and m3 are alike
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/boot.sh
. "$(dirname "$0")/../boot.sh"
lab_new
[ -x "$SYSTEMD" ] || { skip "$0" "no systemd here"; exit 0; }
SEED=${SEED:-1} ROUNDS=${ROUNDS:-6} API=$NET.100 DATA=/var/lib/troupe
# shellcheck disable=SC2034 # DRAW reads it
DRAW_STATE=$SEED
at() { local BOOTED=$1; shift; inside "$@"; } # HOST COMMAND…

# ---- the house ---------------------------------------------------------------------------------------------------
# The root is a folder, so that it outlasts a power cut. Its programs are this machine's.
install_machine() { # HOST
    local root=$WORK/$1/system unit
    mkdir -p "$root/usr" "$root$DATA"
    cp -a /bin /sbin /lib* /etc "$root"
    rm -rf "$root"/etc/systemd/system/* "$root/etc/troupe"; mkdir "$root/etc/troupe"
    cp --remove-destination "$WORK/resolv.conf" "$root/etc"
    cp "$here/configs/troupe.service" "$root/etc/systemd/system"
    for unit in getty.target dbus.service systemd-logind.service; do ln -s /dev/null "$root/etc/systemd/system/$unit"; done
    BOOTED=$1 boot "mount --bind $root .; cd $WORK/$1/root
mount --rbind /usr usr; mount -t tmpfs local usr/local; mkdir usr/local/bin; mount --bind -o ro '$BIN' usr/local/bin"
}
give_address() { at "$1" sh -ec "ip addr add ${IP_OF[$1]}/24 dev eth0; ip route add default via $NET.1"; } # HOST
mount_data() { at "$1" mount "$(findmnt -no SOURCE "$WORK/$1/data")" $DATA; }                               # HOST
# The end of a mount namespace would sync the disk, so each is held until the page cache is lost.
cut_all_power() {
    local h fd held=() pids=()
    for h in "${HOSTS[@]}"; do exec {fd}< "/proc/${INIT_PID[$h]}/ns/mnt"; held+=("$fd"); pids+=("${INIT_PID[$h]}"); done
    kill -9 "${pids[@]}"
    for h in "${HOSTS[@]}"; do await_power_off "$h"; lose_page_cache "$h" || exit 1; done
    for fd in "${held[@]}"; do exec {fd}<&-; done
    ip -n "$LAB-lan" addr flush dev br0
}

# ---- what must hold ----------------------------------------------------------------------------------------------
has_no_problem() { local h; for h in m1 m2 m3; do at $h troupe status --strict || return; done; }
# The boot id shows that the node has reported since the power cut.
nodes_are_back() {
    local h
    diff <(for h in "${HOSTS[@]}"; do echo "$h ${IP_OF[$h]} True $(at "$h" cat /proc/sys/kernel/random/boot_id)"; done) \
        <(ctl get nodes --request-timeout=5s -o jsonpath='{range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address} {.status.conditions[?(@.type=="Ready")].status} {.status.nodeInfo.bootID}{"\n"}{end}')
}
one_master_serves_api_address() {
    [ "$(for h in m1 m2 m3; do ip -n "$LAB-$h" -o addr; done | grep -cF " $API/")" = 1 ] &&
        from_lan curl -fsS -m 5 --noproxy '*' --cacert "$WORK/m1/data/pki/ca.crt" "https://$API:6443/readyz"
}
every_node_serves_rows() {
    local h
    for h in "${HOSTS[@]}"; do from_lan curl -fsS -m 5 --noproxy '*' "http://${IP_OF[$h]}:30000/rows" | diff "$WORK/confirmed" - || return; done
}
pod_reaches_service() { ctl exec ledger-0 --request-timeout=10s -- wget -q -T 5 -O - http://ledger/rows | diff "$WORK/confirmed" -; }
store_has_rows() { ctl get configmaps --request-timeout=5s -o name | sed -n 's,^configmap/row-,,p' | sort -n | diff "$WORK/confirmed" -; }
# A new address or a new cluster would show here.
choices() { local h; for h in "${HOSTS[@]}"; do at "$h" sh -c "cat $DATA/last-start.yaml; troupe address | cut -c -40"; done; }
# Only the log may lie below a mount point.
written_without_disk() { find "$WORK"/*/system$DATA -mindepth 1 ! -name troupe.log; }
write_row() { # NUMBER
    ctl exec ledger-0 -- sh -ec "echo $1 | dd of=/data/rows oflag=append conv=notrunc,fsync; busybox sync /data" &&
        ctl create configmap "row-$1" && echo "$1" >> "$WORK/confirmed"
}
check_house() { # WHEN
    check "$1: the nodes are Ready at their own addresses" until_true 120 nodes_are_back
    check "$1: every node serves the volume's rows" until_true 120 every_node_serves_rows
    check "$1: the pod reaches its Service by name" until_true 60 pod_reaches_service
    check "$1: the store has every row" until_true 60 store_has_rows
    check "$1: one master serves the API's address" until_true 60 one_master_serves_api_address
    check "$1: status has no problem on any master" until_true 120 has_no_problem
}
end_if_failed() {
    local h
    [ "$FAILURES" != 0 ] || return 0
    for h in "${HOSTS[@]}"; do at "$h" journalctl -b --no-pager -o short-precise > "$WORK/$h/journal.log" 2>&1; done
    ctl get nodes,pods,events -A -o wide --request-timeout=5s > "$WORK/cluster.log" 2>&1
    exit 1
}

# ---- the return of the power -------------------------------------------------------------------------------------
# Prints each order of the words on a line, behind PREFIX.
orders_of() { # PREFIX WORD…
    local prefix=$1 i; shift
    [ $# -gt 0 ] || echo "$prefix"
    for ((i = 1; i <= $#; i++)); do orders_of "$prefix ${!i}" "${@:1:i-1}" "${@:i+1}"; done
}
LATE=() # "give_address HOST" and "mount_data HOST" that may happen now
declare -A HAS
deliver() { # INDEX in LATE
    local verb h
    read -r verb h <<< "${LATE[$1]}"
    LATE=("${LATE[@]:0:$1}" "${LATE[@]:$1+1}")
    "$verb" "$h" || { not_ok "$verb $h"; exit 1; }
    HAS["$verb $h"]=1 STORY+=", ${verb#*_} of $h"
    # In one case of three the next step does not wait, and so falls into the start.
    ((DRAW % 3 == 0)) || await 60 has_reacted "$h" || end_if_failed
}
has_majority() { [ "$(for h in m1 m2 m3; do echo "${HAS["mount_data $h"]:-}${HAS["give_address $h"]:-}"; done | grep -c 11)" -ge 2 ]; }
# Succeeds if the machine's status names what it lacks. With its disk and its address, its unit must run.
has_reacted() { # HOST
    local wanted
    if [ -z "${HAS["mount_data $1"]:-}" ]; then wanted="the start of Troupe waits.*$DATA.* is not mounted"
    elif [ "$1" = w1 ] && [ -n "${HAS["give_address w1"]:-}" ] && ! has_majority; then wanted='waits for a master'
    elif [ -n "${HAS["give_address $1"]:-}" ]; then at "$1" systemctl is-active troupe; return
    elif [ "$1" = m1 ]; then wanted="the start of Troupe waits.*does not have the address ${IP_OF[m1]}"
    else wanted='waits for its address'; fi
    { at "$1" troupe status 2>&1 || true; } | tee /dev/stderr | grep -- "$wanted"
}
switch_on() { # HOST or "router"
    local h
    HAS[$1]=1 STORY+=", $1"
    if [ "$1" = router ]; then
        ip -n "$LAB-lan" addr add "$NET.1/24" dev br0
        for h in "${HOSTS[@]}"; do [ -z "${HAS[$h]:-}" ] || LATE+=("give_address $h"); done
    else
        BOOTED=$1 boot_again
        LATE+=("mount_data $1")
        [ -z "${HAS[router]:-}" ] || LATE+=("give_address $1")
        ((DRAW % 3 == 0)) || await 60 has_reacted "$1" || end_if_failed
    fi
}
passes_start_limit() { [ "$(at "$1" systemctl show --value -p NRestarts troupe)" -ge 6 ]; } # HOST
restore_power() { # ORDER…
    local next
    HAS=() STORY=
    for next; do
        switch_on "$next"
        # In the first round one machine waits for longer than systemd repeats a start that fails at once.
        [[ $round != 1 || $next != m1 ]] || check "systemd does not give up" until_true 60 passes_start_limit m1
        while ((${#LATE[@]} && DRAW % 2)); do deliver $((DRAW % ${#LATE[@]})); done
    done
    while ((${#LATE[@]})); do deliver $((DRAW % ${#LATE[@]})); done
    note "round $round:${STORY#,}"
}

# ---- the cluster -------------------------------------------------------------------------------------------------
host_add m1 11; host_add m2 12; host_add m3 13; host_add w1 21
images || exit 1
rm "$WORK"/*/data/images/nginx.tar
for h in "${HOSTS[@]}"; do give_disk "$h" && install_machine "$h" && mount_data "$h" && sync -f "$WORK/$h/data/" || exit 1; done
read -ra line < <(at m1 troupe init --master-token --node-ip "${IP_OF[m1]}" | join_line)
for h in m2 m3; do check "master $h joins" at $h troupe join "${line[@]}" --master; done
check "worker w1 joins" at w1 troupe join "${line[@]}"
check "the API gets an address" at m1 troupe config set "apiAddress=$API"
check "a pod with a volume, and its Service" ctl apply -f - << 'Y'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      nodeSelector: {kubernetes.io/hostname: w1}
      containers: [{name: c, image: busybox, command: [httpd, -f, -h, /data], volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec: {type: NodePort, selector: {app: ledger}, ports: [{port: 80, nodePort: 30000}]}
Y
await 120 ctl exec ledger-0 -- true && check "a first row is confirmed" write_row 0
end_if_failed
check_house "at first"
end_if_failed
chosen=$(choices)

mapfile -t orders < <(orders_of '' m1 m2 m3 w1 router | grep 'm2.*m3')
[ "$ROUNDS" != all ] || ROUNDS=${#orders[@]}
note "SEED=$SEED ROUNDS=$ROUNDS"
unused=()
for ((round = 1; round <= ROUNDS; round++)); do
    ((${#unused[@]})) || unused=("${orders[@]}")
    i=$((DRAW % ${#unused[@]}))
    read -ra order <<< "${unused[i]}"
    unused=("${unused[@]:0:i}" "${unused[@]:i+1}")
    check "round $round: a row is confirmed" write_row $round
    cut_all_power
    restore_power "${order[@]}"
    began_ms=$(now_ms)
    check_house "round $round"
    note "round $round: checked $(($(now_ms) - began_ms)) ms after the last step"
    check_same "round $round: no machine has stored another choice" "$chosen" "$(choices)"
    check_empty "round $round: nothing was written in the place of a disk" written_without_disk
    end_if_failed
done

# ---- a disk that is mounted in the middle of a start -------------------------------------------------------------
# A start asks for the host name when it has found no last-start.yaml.
cc -shared -fPIC -x c -o "$WORK/m1/system/mount_late.so" - << C
#include <string.h>
#include <sys/mount.h>
int gethostname(char *name, size_t size) {
    mount("$(findmnt -no SOURCE "$WORK/m1/data")", "$DATA", "ext4", 0, 0);
    strncpy(name, "m1", size);
    return 0;
}
C
at m1 sh -c "troupe down > /dev/null; umount -l $DATA"
check_text "a start that has begun without its disk fails" 'was mounted during the start' "$(at m1 env LD_PRELOAD=/mount_late.so timeout 10 troupe up 2>&1)"
check "the next one succeeds" at m1 troupe up -d
check_same "and the address is still fixed" "$chosen" "$(choices)"
check_house "at last"
check "the nodes agree with the API" at m1 troupe check --no-traffic --wait "$(limit_s 30)"
