#!/usr/bin/env bash
# The usual home lab: two masters that also hold the copies, and a witness. A volume of release 0.3.0 goes through the
# upgrade, and through reboots of all machines, without a person.
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
. "$(dirname "$0")/replicated.sh"
NEW=$BIN
OLD=$("$here/tests/build_released" 769a3ab0) || { [ $? = 77 ] && skip "$0" "this copy of the source lacks release 0.3.0"; exit; }

ctl() { from_lan "$NEW/troupectl" --config "$WORK/admin.cluster" --request-timeout=30s "$@"; }
witness_up() { troupe v up -d --data "$WORK/v/data" --run-dir "$WORK/v/run" --config-dir "$WORK/v/config"; }
has_voters() { [ "$(guest w1 'troupe member list' | grep -cE 'leader|follower|voter|witness')" = "$1" ]; }
check_database() { # WHAT
    check_whole "$1"
    check "$1: rows are confirmed" writes_go_on
    check "$1: no confirmed row is missing" settles has_all_rows
}
upgrade() { vm_needs "$1 is upgraded" guest "$1" 'dpkg -i /debs/*.deb && sync'; } # NODE

mkdir -p "$WORK/vm/files/old"
strip -o "$WORK/vm/files/old/troupe" "$OLD/troupe"
pair_boot
for name in w1 w2; do guest $name 'cp /old/troupe /usr/bin' > /dev/null; done
line=$(guest w1 'troupe init --workload --timeouts patient' | join_line)
vm_needs "a second master joins" guest w2 "troupe join $line --master --workload"
vm_needs "it votes" settles has_voters 2
host_add v 11
BIN=$OLD
vm_needs "a witness joins" eval "cluster v join $line --witness"
vm_needs "it votes, too" settles has_voters 3
guest w1 'troupe user admin 2> /dev/null' > "$WORK/admin.cluster"
vm_needs "both masters offer DRBD" settles offer_drbd
database db replicated | ctl create -f - > /dev/null
check_database "release 0.3.0"
ctl patch pvc data-db-0 -p '{"spec": {"resources": {"requests": {"storage": "48Mi"}}}}' > /dev/null
check "the volume grows" settles verdict '.primary.bytes == 48 * 1048576'

p=$(primary) s=$(second)
upgrade "$p"
check "the upgraded primary waits with the comparison" settles verdict '.primary.waitsFor | test("upgrade of the other node")'
guest "$p" "drbdsetup disconnect ipv4:${GUEST_IP[$p]}:$(verdict .port) ipv4:${GUEST_IP[$s]}:$(verdict .port) --force" > /dev/null
check "mixed versions connect anew, without verify-alg" guest_until "$p" "grep 'cs:Connected.*UpToDate/UpToDate C r' /proc/drbd && ! drbdsetup show | grep verify-alg"
check_database "mixed versions"
upgrade "$s"
troupe v down --run-dir "$WORK/v/run" > /dev/null
BIN=$NEW
vm_needs "the witness is upgraded" witness_up
check "the volume is compared once, and its growth is no difference" settles is_compared
check_database "after the upgrade"

for order in 'w1 w2' 'w2 w1'; do
    for name in $order; do guest_shut_down "$name"; done
    troupe v down --run-dir "$WORK/v/run" > /dev/null
    vm_needs "the witness starts again" witness_up
    for name in $order; do guest_boot "$name"; done
    check_database "all machines have rebooted ($order)"
done
check "the last comparison still holds" settles is_compared
check_equal "at the end"
ends_without_cluster "its nodes are virtual machines"
