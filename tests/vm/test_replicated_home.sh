#!/usr/bin/env bash
# The usual home lab: two masters that also hold the copies, and a witness. A volume of release 0.4.0 goes through the
# upgrade, back to 0.4.0, through the upgrade again, and through reboots of all machines, without a person.
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
. "$(dirname "$0")/replicated.sh"
NEW=$BIN
OLD=$("$here/tests/build_released" 64633466) || { [ $? = 77 ] && skip "$0" "this copy of the source lacks release 0.4.0"; exit; }

ctl() { from_lan "$NEW/troupectl" --config "$WORK/admin.cluster" --request-timeout=30s "$@"; }
has_voters() { [ "$(guest w1 'troupe member list' | grep -cE 'leader|follower|voter|witness')" = "$1" ]; }
check_database() { # WHAT
    check_whole "$1"
    check "$1: rows are confirmed" writes_go_on
    check "$1: no confirmed row is missing" settles has_all_rows
}
upgrade() { vm_needs "$1 is upgraded" guest "$1" 'dpkg -i /debs/*.deb && sync'; } # NODE
go_back() { # NODE
    vm_needs "$1 goes back to 0.4.0" guest "$1" 'systemctl stop troupe && cp --remove-destination /old/troupe /usr/bin && sync && systemctl start troupe'
}
witness_runs() { # BIN
    troupe v down --run-dir "$WORK/v/run" > /dev/null
    BIN=$1
    vm_needs "the witness starts again" troupe v up -d --data "$WORK/v/data" --run-dir "$WORK/v/run" --config-dir "$WORK/v/config"
}
check_new_connection() { # WHAT NODE OTHER-NODE
    local port; port=$(verdict .port)
    vm_needs "$1: $2 ends the connection" guest "$2" "drbdsetup disconnect ipv4:${GUEST_IP[$2]}:$port ipv4:${GUEST_IP[$3]}:$port --force"
    check "$1: the nodes connect anew" guest_until "$2" "grep 'cs:Connected.*UpToDate/UpToDate C r' /proc/drbd"
    check_database "$1"
}

mkdir -p "$WORK/vm/files/old"
strip -o "$WORK/vm/files/old/troupe" "$OLD/troupe"
pair_boot
for name in w1 w2; do guest $name 'cp /old/troupe /usr/bin' > /dev/null; done
line=$(guest w1 'troupe init --master-token --workload --timeouts patient' | join_line)
pair_set_clocks
vm_needs "a second master joins" guest w2 "troupe join $line --master --workload"
vm_needs "it votes" settles has_voters 2
host_add v 11
BIN=$OLD
pair_set_clocks
vm_needs "a witness joins" eval "cluster v join $line --witness"
vm_needs "it votes, too" settles has_voters 3
guest w1 'troupe user admin 2> /dev/null' > "$WORK/admin.cluster"
vm_needs "both masters offer DRBD" settles offer_drbd
database db replicated | ctl create -f - > /dev/null
check_database "release 0.4.0"
ctl patch pvc data-db-0 -p '{"spec": {"resources": {"requests": {"storage": "48Mi"}}}}' > /dev/null
check "the volume grows" settles verdict '.primary.bytes == 48 * 1048576'

p=$(primary) s=$(second)
upgrade "$p"
check_new_connection "mixed versions" "$p" "$s"
upgrade "$s"
witness_runs "$NEW"
check "the volume is compared once, and its growth is no difference" settles is_compared
check_database "after the upgrade"

p=$(primary) s=$(second)
go_back "$s"
check_new_connection "the second node has gone back" "$s" "$p"
go_back "$p"
witness_runs "$OLD"
check_new_connection "both nodes have gone back" "$p" "$s"
check "release 0.4.0 moves the volume" guest "$p" "troupe volume move default/data-db-0 $s --yes"
check_served_on "$s" "moved by 0.4.0"
check_whole "moved by 0.4.0"
upgrade "$p"
upgrade "$s"
witness_runs "$NEW"
check "the volume still counts as compared" settles is_compared
check_database "after the second upgrade"

for order in 'w1 w2' 'w2 w1'; do
    for name in $order; do guest_shut_down "$name"; done
    witness_runs "$NEW"
    for name in $order; do guest_boot "$name"; done
    check_database "all machines have rebooted ($order)"
done
check "the last comparison still holds" settles is_compared
check_equal "at the end"
ends_without_cluster "its nodes are virtual machines"
