#!/usr/bin/env bash
# A database on a replicated volume loses no confirmed row, with Debian's kernel on two machines.
#
#   tests/vm/test_replicated.sh [PART…]       default: all; see the last lines
. "$(dirname "$0")/../e2e/lab.sh"
. "$(dirname "$0")/vm.sh"
. "$(dirname "$0")/replicated.sh"

is_outdated() { verdict '.whole | not'; }

# ---- faults -----------------------------------------------------------------------------------------------------
part_power() {
    local p s; p=$(primary) s=$(second)
    check "the volume is trimmed" guest "$p" "fstrim $(dirname "$(image)")/mount"
    guest "$s" sync > /dev/null
    guest_power_cut "$s"
    check "the second node loses power: its copy is outdated" settles is_outdated
    check_served_on "$p" "without the second node"
    check "status names it" settles says "Claim default/data-db-0: Only $p has its data: $s is not Ready"
    check_text "the alert's metric is 0" '^troupe_replicated_volume_whole.*persistentvolume=.* 0$' "$(ctl get --raw "/api/v1/nodes/$p/proxy/metrics")"
    guest_boot "$s"
    check_whole "it is back"
    check "its space is reserved again" guest "$s" "[ \$(du -m $(image) | cut -f 1) -ge 32 ]"
    check "all blocks were compared, and only the differences were sent" guest "$s" "dmesg | grep FullSync && dmesg | grep -E ' ([5-9][0-9]|100) % had equal checksums'"

    guest_power_cut "$p"
    check_served_on "$s" "the primary loses power"
    guest_boot "$p"
    check_whole "the former primary is back"
    check_equal "after a failover"

    guest_power_cut "$s"; guest_power_cut "$p"
    guest_boot "$s"
    check_served_on "$s" "both lose power, and only the primary returns"
    guest_boot "$p"
    check_whole "both are back"
    check_equal "after a power cut of both"
}

DELAY_TABLE='0 $(blockdev --getsz /dev/vdb) delay /dev/vdb 0 0 /dev/vdb 0 0 /dev/vdb 0' # and the time of a flush
log_file() { echo "$(dirname "$(image)")/mount/log"; }

# Stops the database, and makes a file of zeros. On the second node its blocks become holes, so a write to them lasts only
# after a flush. That node has its disk below dm-delay until its next boot.
prepare_log() {
    local p s volumes=/var/lib/troupe/volumes; p=$(primary) s=$(second)
    scale 0 > /dev/null
    guest "$p" "dd if=/dev/zero of=$(log_file) bs=64k count=1 conv=fsync status=none"
    guest "$s" 'systemctl disable troupe' > /dev/null
    guest_reboot "$s"
    vm_needs "the second node gets a disk of dm-delay" guest "$s" "modprobe dm-delay &&
        dmsetup create slow --noudevsync --table \"$DELAY_TABLE 0\" && dmsetup mknodes && mount /dev/mapper/slow $volumes &&
        fallocate --dig-holes $(image) && systemctl enable --now troupe"
    guest_until "$s" 'grep "cs:Connected.*UpToDate/UpToDate" /proc/drbd' > /dev/null
    check_whole "with that disk"
}

# Overwrites a block of that file, as a database does in its log. The second node answers the write, and does not flush it.
commit_unflushed() { # WORD
    local p s; p=$(primary) s=$(second)
    guest "$p" "sync; sleep 1"
    vm_needs "its flushes take a minute" guest "$s" "sync && dmsetup load slow --table \"$DELAY_TABLE 60000\" &&
        dmsetup suspend --nolockfs --noudevsync slow && dmsetup resume --noudevsync slow"
    vm_needs "fdatasync returns" guest "$p" "echo $1 | dd of=$(log_file) bs=4k conv=notrunc,sync,fdatasync status=none"
}
count_in_copy() { guest "$1" "dd if=$(image) iflag=direct bs=1M status=none | grep -ac $2"; } # NODE WORD

part_unflushed() {
    local p s; p=$(primary) s=$(second)
    prepare_log
    guest "$p" 'systemctl stop troupe' > /dev/null
    commit_unflushed FIRST-COMMIT
    guest_power_cut "$s"
    check "the second node loses power: the primary holds its writes" guest_until "$p" "grep ' C s' /proc/drbd"
    guest_boot "$s"
    check "it returns, and tries to connect" guest_until "$p" "grep -E 'cs:(StandAlone|Connected)' /proc/drbd"
    check_text "it lacks the block" '^0$' "$(count_in_copy "$s" FIRST-COMMIT)"
    check "the primary does not take it back as it is" guest "$p" "grep -E 'cs:StandAlone.*DUnknown +s' /proc/drbd"
    check "the volume is not whole" is_outdated
    guest "$p" 'systemctl start troupe' > /dev/null
    check_whole "the primary has gone on"
    check_text "the second copy has the block" '^1$' "$(count_in_copy "$s" FIRST-COMMIT)"
    check_equal "after a lost cache"
    scale 1 > /dev/null
    check_served_on "$p" "after a lost cache"
}

part_blackout() {
    local p s; p=$(primary) s=$(second)
    prepare_log
    commit_unflushed LAST-COMMIT
    guest_power_cut "$s"; guest_power_cut "$p"
    guest_boot "$s"
    check "both lose power, and the second returns first: status says why it waits" \
        settles says "The copy on $s has lost power.*LOSE those writes: sudo troupe volume promote default/data-db-0 $s"
    check_text "it lacks the block" '^0$' "$(count_in_copy "$s" LAST-COMMIT)"
    check_text "promote names the loss" "may lack the last confirmed writes. All that only $p has is LOST" \
        "$(master volume promote default/data-db-0 "$s" < /dev/null 2>&1 | tr '\n' ' ')"
    guest_boot "$p"
    check_whole "the primary is back"
    check_text "the second copy has the block" '^1$' "$(count_in_copy "$s" LAST-COMMIT)"
    check_equal "after a blackout"
    scale 1 > /dev/null
    check_served_on "$p" "after a blackout"

    unplug m1
    guest_shut_down "$p"; guest_shut_down "$s"
    plug m1
    guest_boot "$s"
    check_served_on "$s" "both shut down, and only the second returns"
    guest_boot "$p"
    check_whole "both are back"
}

spoil() { guest "$1" "echo $2 | dd of=$(image) bs=4k seek=8000 conv=notrunc,sync oflag=direct status=none"; } # NODE WORD

part_compare() {
    local p s; p=$(primary) s=$(second)
    check "a new volume is compared by itself" settles is_compared
    check_text "the command finds equal copies while rows are written" 'are equal' "$(master volume verify default/data-db-0 2>&1)"
    check "DRBD has the options" guest "$s" "drbdsetup show | tr -s ' \t\n' ' ' | grep -E 'timeout 25;.*ko-count 8;.*verify-alg .sha256'"
    spoil "$s" SPOILED-BLOCK
    check_text "a changed block is found" "differ in at least 4 KiB.*promote default/data-db-0 NODE" "$(master volume verify default/data-db-0 2>&1 | tr '\n' ' ')"
    check "it is a problem" settles sh -c "'$BIN/troupe' status -o json --data $WORK/m1/data --run-dir $WORK/m1/run --config-dir $WORK/m1/config | grep CopiesDiffer"
    check_served_on "$p" "with copies that differ"
    check "the second node records it" guest_until "$s" "grep differentBytes $(dirname "$(image)")/replica"
    guest_power_cut "$s"; guest_boot "$s"
    check "after a power cut it does not connect" guest_until "$s" "grep 'cs:StandAlone.*UpToDate' /proc/drbd"
    check "writes go on" writes_go_on
    check_text "and it still has its block" '^1$' "$(count_in_copy "$s" SPOILED-BLOCK)"
    check_text "promote chooses the primary" 'copies differ.*takes over' "$(master volume promote default/data-db-0 "$p" --yes 2>&1 | tr '\n' ' ')"
    check_whole "after the choice"
    check_served_on "$p" "after the choice"
    check "the other copy is in the trash" guest "$s" "grep -aq SPOILED-BLOCK /var/lib/troupe/volumes/.trash/*/disk.img"
    check_text "the copies are equal again" 'are equal' "$(master volume verify default/data-db-0 2>&1)"
}

# Starts `verify` with a block that only the primary has, and returns when the comparison has begun at a low rate.
begin_slow_verify() { # WORD
    local p; p=$(primary)
    vm_needs "no comparison runs" settles is_compared
    spoil "$p" "$1"
    guest "$p" 'drbdsetup disk-options 0 --c-max-rate=300k'
    master volume verify default/data-db-0 > "$WORK/verify" 2>&1 &
    JOBS+=($!)
    vm_needs "a comparison begins" guest_until "$p" 'grep VerifyS /proc/drbd'
}
check_difference_stays() { # WHAT NODE WORD
    check "$1: the copies differ" settles verdict '.differentBytes and .primary.state == "Serving" and .second.state == "Ready"'
    check_text "$1: $2 still has its block" '^1$' "$(count_in_copy "$2" "$3")"
    check "$1: a copy is chosen" master volume promote default/data-db-0 "$(primary)" --yes
    check_whole "$1"
}

part_broken_comparison() {
    local p s port; p=$(primary) s=$(second) port=$(verdict .port)
    ctl cordon "$s" > /dev/null
    begin_slow_verify AFTER-THE-BREAK
    check "verify says what the volume waits for" settles grep "Node $p waits for the end of a comparison" "$WORK/verify"
    check "the connection breaks and returns while Troupe is paused" guest "$p" "systemctl kill -s STOP troupe
        ss -K '( sport = :$port or dport = :$port )'; until_true 'finds_nothing grep VerifyS /proc/drbd' &&
        until_true 'grep \"cs:Connected.*UpToDate/UpToDate C r\" /proc/drbd'; code=\$?
        drbdsetup disk-options 0 --c-max-rate=400M; systemctl kill -s CONT troupe; [ \$code = 0 ]"
    check "verify ends" settles grep -E 'differ in|equal' "$WORK/verify"
    check_text "it has begun anew, and finds the block" 'differ in at least 4 KiB' "$(cat "$WORK/verify")"
    ctl uncordon "$s" > /dev/null
    check_text "a move is refused" 'cannot move, because its copies differ' "$(master volume move default/data-db-0 "$s" --yes 2>&1)"
    check_difference_stays "after a break" "$p" AFTER-THE-BREAK
}

connected_flag() { # NODE: prints that flag of the metadata in its file
    guest "$1" "flags=\$(dd if=$(image) iflag=direct bs=4k skip=\$((\$(stat -c %s $(image)) / 4096 - 1)) status=none | od -An -tu1 -j59 -N1)
        echo \$((flags / 4 % 2))"
}

part_former_primary() {
    local p s; p=$(primary) s=$(second)
    guest "$s" 'echo 0 > /sys/block/drbd0/queue/stable_writes'
    begin_slow_verify ONLY-THE-DEPOSED
    guest "$p" 'systemctl stop troupe; drbdsetup disk-options 0 --c-max-rate=400M' > /dev/null
    check "the second copy takes over after the mark" settles verdict ".primary.node == \"$s\""
    guest "$p" 'systemctl start troupe' > /dev/null
    check "verify reports the difference" settles grep 'differ in at least 4 KiB' "$WORK/verify"
    check_difference_stays "deposed in a comparison" "$p" ONLY-THE-DEPOSED
    check_text "the trash names the difference" '^trash/.*DIFFERED' "$(guest "$p" troupe volume list)"
    check_text "the device has stable writes" '^1$' "$(guest "$s" 'cat /sys/block/drbd0/queue/stable_writes')"

    p=$(primary) s=$(second)
    vm_needs "no comparison runs" settles is_compared
    check_text "the metadata show the connection" '^1$' "$(connected_flag "$s")"
    spoil "$p" ONLY-THE-FORMER
    guest "$p" 'systemctl disable troupe' > /dev/null
    guest_reboot "$p"
    vm_needs "the former primary has a record as from release 0.3" guest "$p" \
        "sh /etc/mount-volumes && sed -i 's/,\"flushed\":true//' $(dirname "$(image)")/replica"
    check_text "after a shutdown the metadata show no connection" '^0$' "$(connected_flag "$p")"
    check "the second copy has taken over" settles verdict ".primary.node == \"$s\""
    guest "$p" 'systemctl enable --now troupe' > /dev/null
    check_difference_stays "a former primary without a flush" "$p" ONLY-THE-FORMER
}

# One free block of the primary's file cannot be read.
part_bad_sector() {
    local p s block at volumes=/var/lib/troupe/volumes; p=$(primary) s=$(second)
    spoil "$p" BAD-SECTOR; spoil "$s" BAD-SECTOR
    block=$(guest "$p" "sync; filefrag -e -b512 $(image)" | awk -F '[ .:]+' '$3 <= 64000 && 64000 <= $4 && $2 ~ /^[0-9]+$/ {print $5 + 64000 - $3}')
    at=${block:?the block is not found}
    guest "$p" 'systemctl disable troupe; sync' > /dev/null
    guest_power_cut "$s"; guest_power_cut "$p"
    guest_boot "$s"; guest_boot "$p"
    vm_needs "both lose power, and the primary gets a bad sector" guest "$p" "modprobe dm-mod &&
        printf '0 $at linear /dev/vdb 0\n$at 8 error\n$((at + 8)) %s linear /dev/vdb $((at + 8))\n' \$((\$(blockdev --getsz /dev/vdb) - $at - 8)) |
        dmsetup create bad --noudevsync && dmsetup mknodes && mount /dev/mapper/bad $volumes && systemctl enable --now troupe"
    check "the sync meets it: status names the way out" \
        settles says "waits for your choice.*that copy alone.*promote default/data-db-0 $p\$"
    check_text "promote names the risk" 'has ONE copy.*takes over' "$(master volume promote default/data-db-0 "$p" --yes 2>&1 | tr '\n' ' ')"
    check "status says that it stays alone" settles says "Only $p has its data, and its disk has failed during a sync"
    check_served_on "$p" "alone"
    check "it does not connect" guest "$p" "grep 'cs:StandAlone.*UpToDate/.* r' /proc/drbd"
    vm_needs "the disk is repaired" guest "$p" "dmsetup load bad --table \"0 \$(blockdev --getsz /dev/vdb) linear /dev/vdb 0\" &&
        dmsetup suspend --nolockfs --noudevsync bad && dmsetup resume --noudevsync bad"
    check "promote asks for a second copy" master volume promote default/data-db-0 "$p" --yes
    check_whole "after the repair"
    check_served_on "$p" "after the repair"
}

# The cordon keeps the second copy from taking over before the image has booted.
part_image() {
    local p s stamp; p=$(primary) s=$(second) stamp=$(verdict .primary.stamp)
    kill -STOP "${GUEST_PID[$p]}"; cp --sparse=always "$WORK/$p/second-disk" "$WORK/image"; kill -CONT "${GUEST_PID[$p]}"
    guest "$p" 'systemctl restart troupe' > /dev/null # in place of an hour
    check "the primary reports a later stamp" settles verdict ".primary.stamp > $stamp"
    check_whole "after the image was taken"
    check_served_on "$p" "after the image was taken"
    ctl cordon "$s" > /dev/null
    guest_power_cut "$p"; mv "$WORK/image" "$WORK/$p/second-disk"; guest_boot "$p"
    check "the primary boots from the image: the second copy takes over" settles verdict ".primary.node == \"$s\""
    ctl uncordon "$s" > /dev/null
    check_served_on "$s" "after the image"
    check_whole "the image is repaired"
    check_equal "after the image"
}

part_cuts() {
    local p s; p=$(primary) s=$(second)
    cut_link "${GUEST_IP[w1]}" "${GUEST_IP[w2]}"
    check "the copies are cut apart: the second is outdated" settles is_outdated
    check_served_on "$p" "cut apart"
    check_text "drain waits" 'second copy of its claim data-db-0 is not current' "$(ctl drain "$p" --timeout=2s 2>&1)"
    ctl uncordon "$p" > /dev/null
    check_text "so does an upgrade" 'not current yet' "$(master upgrade --check 2>&1)"
    mend_link
    check_whole "the cut is mended"

    from_lan nft -f - <<< "table bridge cut { chain c { type filter hook forward priority 0;
        ip saddr ${GUEST_IP[$p]} ip daddr ${GUEST_IP[$s]} meta length > 1400 drop; }; }"
    check "large packets are lost: the second copy is outdated" settles is_outdated
    check "status says that its sync breaks off" settles says 'breaks off again and again.*MTU'
    check_served_on "$p" "the sync waits"
    mend_link
    check_whole "large packets pass again"

    cut_link "${GUEST_IP[$p]}" "${IP_OF[m1]}"
    check_served_on "$s" "the primary is cut from the master"
    check_text "it holds its writes" 'writes are held' "$(guest "$p" troupe volume list)"
    mend_link
    check_whole "it is linked again"
    check "no row of the deposed pod is confirmed" has_all_rows

    kill -STOP "${GUEST_PID[$s]}"
    check_served_on "$p" "the primary is frozen"
    kill -CONT "${GUEST_PID[$s]}"
    check_whole "it wakes"
    check "no row of the woken pod is confirmed" has_all_rows
    check_equal "after two takeovers"
}

part_no_master() {
    local p s; p=$(primary) s=$(second)
    unplug m1
    check "without the master, writes go on" writes_go_on
    cut_link "${GUEST_IP[w1]}" "${GUEST_IP[w2]}"
    check "without the peer too, the fence is refused" guest_until "$p" "troupe volume list | grep 'writes are held'"
    check "and no row is confirmed" writes_stand
    mend_link
    check "the peer alone ends that" writes_go_on
    plug m1
    check_whole "the master is back"
}

part_second_failure() {
    local p s; p=$(primary) s=$(second)
    cut_link "${GUEST_IP[w1]}" "${GUEST_IP[w2]}"
    settles is_outdated > /dev/null && writes_go_on > /dev/null
    guest "$p" 'drbdsetup pause-sync 0' > /dev/null
    mend_link
    check "a sync begins" settles says "$s is catching up"
    check_text "a drain of that node waits" 'data-db-0 needs it: its second copy is catching up' "$(ctl drain "$s" --timeout=2s 2>&1)"
    ctl uncordon "$s" > /dev/null
    guest_power_cut "$p"
    check "the primary loses power in it: status says why nothing runs" settles says "Its node $p is not Ready. There is no other complete copy"
    check "no row is confirmed" writes_stand
    check_text "half a copy cannot be promoted" 'middle of a sync' "$(master volume promote default/data-db-0 "$s" --yes 2>&1)"
    local half=/var/lib/troupe/volumes/.trash/half
    guest "$s" "mkdir -p $half ${half%/*}/.claims; cp $(image) $half; cp ${half%/*}/../.claims/$(volume_of) ${half%/*}/.claims/half" > /dev/null
    check_text "in the trash it is called unusable" '^trash/half .*NOT USABLE' "$(guest "$s" troupe volume list)"
    check_text "and no claim gets it" 'middle of a sync' "$(guest "$s" "troupe volume restore trash/half; rm -r $half")"
    guest_boot "$p"
    check_served_on "$p" "it is back"
    check_whole "the sync has ended"
    check_equal "after an interrupted sync"
}

part_disks() {
    local p s; p=$(primary) s=$(second)
    guest "$s" "chattr +i $(image)" > /dev/null
    check "the second disk fails: its copy is outdated" settles is_outdated
    check_served_on "$p" "without the second disk"
    guest "$s" "chattr -i $(image)" > /dev/null
    check_whole "it works again"

    guest "$s" 'cat /dev/zero > /var/lib/troupe/volumes/.full; sync' > /dev/null
    guest "$p" "chattr +i $(image)" > /dev/null
    check_served_on "$s" "the primary's disk fails, and the other one is full"
    guest "$s" 'rm /var/lib/troupe/volumes/.full' > /dev/null
    guest "$p" "chattr -i $(image)" > /dev/null
    check_whole "both work again"
    check_equal "after failed disks"

    guest "$p" "rm -r $(dirname "$(image)")" > /dev/null
    check "a deleted second copy is made anew" guest_until "$p" "test -s $(dirname "$(image)")/replica"
    check_whole "after that"

    # Without bus mastering the disk completes no request. Without the cache, the kubelet's own readings wait, too.
    # shellcheck disable=SC2016
    guest "$s" 'printf "\003" | dd of=$(readlink -f /sys/block/vdb/device/..)/config bs=1 seek=4 conv=notrunc status=none
        echo 1 > /proc/sys/vm/drop_caches'
    check_served_on "$p" "the primary's disk hangs"
    guest_power_cut "$s"; guest_boot "$s"
    check_whole "after a reboot"
    check_equal "after a disk that hung"
}

part_restore() {
    local p s; p=$(primary) s=$(second)
    check "a backup has the verdict" master backup "$WORK/before.backup"
    cut_link "${GUEST_IP[$p]}" "${IP_OF[m1]}"
    check_served_on "$s" "after the backup"
    guest_power_cut "$s"
    check "the store is restored" master restore "$WORK/before.backup" --yes
    mend_link
    check "the restored verdict is not trusted" settles says "not known which copy is current. It waits for node $s"
    check "the outdated primary confirms no row" writes_stand
    guest_boot "$s"
    check_served_on "$s" "both nodes have compared their records"
    check_whole "after the restore"
}

part_deleted() {
    local volume s; volume=$(volume_of) s=$(second)
    check "a backup has the claim" master backup "$WORK/claim.backup"
    check "then its volume moves" master volume move default/data-db-0 "$s" --yes
    check_served_on "$s" "after that move"
    check_whole "after that move"
    scale 0 > /dev/null
    check "then the claim is deleted" ctl delete pvc data-db-0
    check "and its volume goes" settles prints_no_line "$volume" ctl get pv
    check "a restore brings the claim back" master restore "$WORK/claim.backup" --yes
    check_served_on "$s" "both copies have left the trash"
    check_whole "the claim that was deleted"
}

part_promote() {
    local p s; p=$(primary) s=$(second)
    cut_link "${GUEST_IP[w1]}" "${GUEST_IP[w2]}"
    settles is_outdated > /dev/null && writes_go_on > /dev/null
    guest_power_cut "$p"
    mend_link
    check "the only current copy is lost: status names the command" settles says "LOSE the newer writes: sudo troupe volume promote default/data-db-0 $s"
    check "the verdict says that the primary is away" settles verdict .primaryAway
    check "the outdated copy does not take over" writes_stand
    check_text "the command names the loss" "All that only $p has is LOST" "$(master volume promote default/data-db-0 "$s" --yes 2>&1)"
    check "the pod runs on the older data" settles runs_on "$s"
    check_text "they lack the newer rows" '^[0-9]+\|db-' "$(writes_go_on > /dev/null; has_all_rows)"
    : > "$LEDGER"
    guest_boot "$p"
    check_whole "the lost node is back"
    check_text "its newer copy is in the trash" "^trash/$(volume_of) " "$(guest "$p" troupe volume list)"
    check_served_on "$s" "after the promotion"
}

# ---- daily life -------------------------------------------------------------------------------------------------
part_ports() {
    local p s port name; p=$(primary) s=$(second) port=$(verdict .port)
    for name in w1 w2; do guest $name "nft add table ip count; nft add chain ip count c '{ type filter hook input priority 50; }'
        nft add rule ip count c tcp dport $port tcp flags == syn counter" > /dev/null; done
    for name in w1 w2; do
        ctl exec db-0 -- nc -w 2 "${GUEST_IP[$name]}" "$port" < /dev/null > /dev/null 2>&1
        guest "$p" "busybox nc -w 2 ${GUEST_IP[$name]} $port" > /dev/null
        from_lan timeout 2 bash -c ": < /dev/tcp/${GUEST_IP[$name]}/$port" 2> /dev/null
    done
    for name in w1 w2; do
        check_text "no pod, program or other machine reaches the port on $name" 'packets 0 ' "$(guest $name 'nft list table ip count; nft delete table ip count')"
    done
    check_text "the peers have authenticated each other" 'Peer authenticated' "$(guest "$s" dmesg)"

    for name in w1 w2; do
        ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: taker-$name}, spec: {nodeName: $name, terminationGracePeriodSeconds: 0,
            containers: [{name: c, image: busybox, command: [sleep, '9999'], ports: [{containerPort: 80, hostPort: $port}]}]}}"
    done
    check "pods ask for the port as a hostPort" ctl wait --for=condition=Ready pod/taker-w1 pod/taker-w2 --timeout="${WAIT_S}s"
    cut_link "${GUEST_IP[w1]}" "${GUEST_IP[w2]}"; settles is_outdated > /dev/null; mend_link
    check_whole "they do not get the next connection"
    ctl delete pod taker-w1 taker-w2 > /dev/null

    check "WireGuard is turned on" master config set podNetwork=wireguard
    check "the copies use the tunnel's addresses" settles verdict '.primary.tunnelled and .second.tunnelled and .whole'
    check_whole "with WireGuard"
    from_lan nft -f - <<< "table bridge plain { chain c { type filter hook forward priority 0; tcp dport $port counter; }; }"
    check_served_on "$p" "with WireGuard"
    check_text "no packet of DRBD is in clear text" 'packets 0 ' "$(from_lan nft list table bridge plain)"
    check "WireGuard is turned off" master config set podNetwork=auto
    check "the copies follow" settles verdict '(.primary.tunnelled or .second.tunnelled | not) and .whole'
}

part_moves() {
    local p s; p=$(primary) s=$(second)
    check_text "status counts the volume" '1 of 1 replicated volumes are in sync' "$(master status)"
    check_text "the node lists its copy" "replicated +second copy; in sync with $p; last primary $p" "$(guest "$s" troupe volume list)"
    check_text "it has a metric" '^troupe_replicated_volume_whole.* 1$' "$(ctl get --raw "/api/v1/nodes/$s/proxy/metrics")"
    ctl cordon "$s" > /dev/null
    check "status names a pod without a failover" settles says "has no failover: pod db-0 cannot run on $s"
    ctl uncordon "$s" > /dev/null
    guest "$s" 'mv /sbin/drbdmeta /root'
    check "and a node that has lost DRBD's programs" settles says "node $s cannot use DRBD: no-drbd-utils"
    check_text "promote refuses that node" 'cannot use DRBD' "$(master volume promote default/data-db-0 "$s" --yes 2>&1)"
    guest "$s" 'mv /root/drbdmeta /sbin'; settles prints_no_line 'cannot use DRBD' master status > /dev/null
    guest "$p" "mount --bind $(dirname "$(image)")/mount/data /mnt"
    check "the primary is drained" ctl drain "$p" --timeout="${WAIT_S}s"
    check "status says that the volume is still mounted" settles says "It moves to $s when no pod or program on $p"
    guest "$p" 'umount /mnt'
    check_served_on "$s" "after the drain"
    ctl uncordon "$p" > /dev/null
    check_whole "after the drain"
    check "a command moves it back" master volume move default/data-db-0 "$p" --yes
    check_served_on "$p" "after the move"
    check_whole "after the move"

    guest "$p" 'systemctl restart troupe' > /dev/null
    check_served_on "$p" "Troupe has restarted"
    check_text "its container has not" '^0$' "$(ctl get pod db-0 -o 'jsonpath={.status.containerStatuses[0].restartCount}')"
    guest_reboot "$p"
    check_whole "the primary has rebooted"
    check "writes go on" writes_go_on
    check "no row is missing" settles has_all_rows
    check_equal "after a reboot"
}

part_shutdown() {
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-slow-0},
        spec: {storageClassName: replicated, accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}}"
    ctl create -f - > /dev/null <<< "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: slow}, spec: {selector: {matchLabels: {app: slow}},
        template: {metadata: {labels: {app: slow}}, spec: {terminationGracePeriodSeconds: 200,
        volumes: [{name: a, persistentVolumeClaim: {claimName: data-slow-0}}],
        containers: [{name: c, image: busybox, volumeMounts: [{name: a, mountPath: /x}],
        command: [sh, -c, 'trap \"[ -e /x/end ] || sleep 30; echo clean > /x/end; sync /x/end /x; exit\" TERM; sleep 9999 & wait']}]}}}}"
    check_whole "a database that ends slowly" slow
    local p s; p=$(primary slow) s=$(second slow)
    check "it runs" settles runs_on "$p" slow
    guest "$s" 'systemctl stop troupe' > /dev/null
    check "the alert's metric is 0 while Troupe is stopped on the second node" \
        settles sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock get --raw /api/v1/nodes/$p/proxy/metrics | grep '_whole.*$(volume_of slow).* 0$'"
    guest "$s" 'systemctl start troupe' > /dev/null
    check "that node is back" settles verdict '.secondAway | not' slow
    guest_shut_down "$p"
    check "its node shuts down: it starts on the other one" settles runs_on "$s" slow
    check_text "it had the time to end" '^clean$' "$(ctl exec slow-0 -- cat /x/end)"
    guest_boot "$p"
    ctl delete statefulset/slow pvc/data-slow-0 > /dev/null
    check_whole "after the shutdown"
}

part_growth() {
    ctl patch pvc data-db-0 -p '{"spec": {"resources": {"requests": {"storage": "96Mi"}}}}' > /dev/null
    check "the claim grows" settles sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock get pvc data-db-0 | grep 96Mi"
    check "60 MiB fit" ctl exec db-0 -- sh -c 'dd if=/dev/zero of=/data/large bs=1M count=60 conv=fsync && echo end >> /data/large'
    check_whole "after the growth"
    check_text "its former metadata are no difference" 'are equal' "$(master volume verify default/data-db-0 2>&1)"
    check_whole "after that comparison"
    local s; s=$(second)
    check "it moves" master volume move default/data-db-0 "$s" --yes
    check_served_on "$s" "after the growth"
    check_text "the other copy has the file" '^end$' "$(ctl exec db-0 -- sh -c 'tail -c 4 /data/large; rm /data/large')"
    check_whole "after that"

    local p=$s mib filler=/var/lib/troupe/volumes/.filler; s=$(second)
    guest "$p" "fallocate -l \$((\$(df --output=avail -B1 ${filler%/*} | tail -n 1) - 8000000)) $filler" > /dev/null
    for mib in 112 120; do
        ctl patch pvc data-db-0 -p '{"spec": {"resources": {"requests": {"storage": "'$mib'Mi"}}}}' > /dev/null
        check "the second copy grows to $mib MiB" settles verdict ".second.bytes == $mib * 1048576"
    done
    check "only the second node has room to grow" settles says "$p says: .*needs"
    check "the volume moves there" master volume move default/data-db-0 "$s" --yes
    check_whole "with a larger file on the primary"
    check_text "a cordon names the claim" "Warning: node $s has a copy of .*default/data-db-0" "$(ctl cordon "$s" 2>&1)"
    check "that node is drained" ctl drain "$s" --timeout="${WAIT_S}s"
    check_served_on "$p" "the smaller copy takes over"
    ctl uncordon "$s" > /dev/null; guest "$p" "rm $filler" > /dev/null
    check "with room it grows" settles sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock get pvc data-db-0 | grep 120Mi"
    check_whole "after the late growth"
    check_text "the metadata of a size that the primary has skipped are no difference" 'are equal' "$(master volume verify default/data-db-0 2>&1)"
    check_whole "after that comparison"
}

# One claim has grown only on its second node, and was then made smaller again.
part_deployment() {
    local name p
    for name in x y; do
        ctl create -f - <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-$name-0},
            spec: {storageClassName: replicated, accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}}" > /dev/null
    done
    ctl create -f - > /dev/null <<< "{apiVersion: apps/v1, kind: Deployment, metadata: {name: two}, spec: {selector: {matchLabels: {app: two}},
        template: {metadata: {labels: {app: two}}, spec: {terminationGracePeriodSeconds: 1,
        volumes: [{name: a, persistentVolumeClaim: {claimName: data-x-0}}, {name: b, persistentVolumeClaim: {claimName: data-y-0}}],
        containers: [{name: c, image: busybox, command: [sleep, '9999'], volumeMounts: [{name: a, mountPath: /x}, {name: b, mountPath: /y}]}]}}}}"
    check_whole "the first of two claims" x; check_whole "the second one" y
    check "their pod writes" settles ctl exec deploy/two -- sh -c 'echo one > /x/f; echo two > /y/f; sync /x/f /y/f /x /y'
    p=$(primary x)
    ask_for() { ctl patch pvc data-x-0 -p "{\"spec\": {\"resources\": {\"requests\": {\"storage\": \"$1\"}}}}" > /dev/null; }
    ask_for 20Gi
    check "no node has room to grow" settles verdict .second.problem x
    check "the second copy is given up" master volume promote default/data-x-0 "$p" --yes
    check_whole "it is made anew with the present size" x
    guest "$p" 'cd /var/lib/troupe/volumes; fallocate -l $(($(df --output=avail . | tail -n 1) - 60000))K .full' > /dev/null
    ask_for 120Mi
    check "only the second node has room to grow" settles verdict '.second.bytes > 1e8 and .primary.problem' x
    check "its primary is chosen anew" master volume promote default/data-x-0 "$p" --yes
    check "and serves without room to grow" settles verdict '.primary.state == "Serving" and .primary.bytes < 1e8' x
    ask_for 20Mi
    check "the node is drained" ctl drain "$p" --timeout="${WAIT_S}s"
    check "the pod has both volumes on the other one" settles sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock exec deploy/two -- cat /x/f /y/f | xargs | grep -x 'one two'"
    ctl uncordon "$p" > /dev/null
    check_whole "the claim that did not grow" x; check_whole "the other one" y; check_whole "the database"
    guest "$p" 'rm /var/lib/troupe/volumes/.full' > /dev/null
    ctl delete deploy/two pvc/data-x-0 pvc/data-y-0 > /dev/null
}

part_trash() {
    local volume p; volume=$(volume_of) p=$(primary)
    local data=/var/lib/troupe/volumes/$volume/mount/data
    scale 0 > /dev/null; guest "$p" "mv $data $data.old"; scale 1 > /dev/null
    check "status names a volume without its folder of data" settles says "$data of claim default/data-db-0 is missing"
    scale 0 > /dev/null; guest "$p" "mv $data.old $data"
    check "the claim is deleted" ctl delete pvc data-db-0
    check "its volume goes" settles prints_no_line "$volume" ctl get pv
    for name in w1 w2; do
        check_text "$name has it in the trash" "^trash/${volume}[.0-9]* .*last primary $p" "$(guest $name troupe volume list)"
        check "$name has no device and no rules" guest_until $name \
            '{ test ! -e /proc/drbd || finds_nothing grep cs: /proc/drbd; } && prints_no_line drbd nft list tables && prints_no_line disk.img losetup'
    done
    guest "$p" 'systemctl stop troupe' > /dev/null
    check "an undelete finds the data while the last primary is away" prints_no_line EMPTY master undelete pvc/data-db-0 -n default --dry-run
    guest "$p" "rm -r /var/lib/troupe/volumes/.trash/$volume*; systemctl start troupe" > /dev/null
    check "it is undeleted from the second copy" master undelete pvc/data-db-0 -n default --yes
    scale 1 > /dev/null
    check_whole "after the undelete"
    check_served_on "$(primary)" "after the undelete"
}

# It leaves one worker, so it comes last.
part_reset() {
    local p s; p=$(primary) s=$(second)
    cut_link "${GUEST_IP[$p]}" "${IP_OF[m1]}"
    check_served_on "$s" "the primary is cut from the master"
    check "it is reset while it holds writes" guest "$p" 'systemctl stop troupe && troupe reset --yes'
    check "it has no device" guest "$p" 'test ! -e /proc/drbd || finds_nothing grep cs: /proc/drbd'
    check "no row of its pod is confirmed" has_all_rows
    mend_link
    ctl delete machine "$p" > /dev/null

    scale 0 > /dev/null
    check "on the last node the claim is deleted" ctl delete pvc data-db-0
    check "its volume goes" settles prints_no_line data-db-0 ctl get pv
    check "its data reach the trash" guest_until "$s" 'troupe volume list | grep "^trash/"'
    check "it is undeleted" master undelete pvc/data-db-0 -n default --yes
    scale 1 > /dev/null
    check_served_on "$s" "with one node"
}

part_replicate() {
    local from to
    database old local-path | ctl create -f - > /dev/null
    check "a pod writes to a local-path volume" writes_go_on old
    from=$(ctl get pod old-0 -o 'jsonpath={.spec.nodeName}') to=w1
    [ "$from" != w1 ] || to=w2
    master backup "$WORK/local.backup" > /dev/null
    check "a move makes it replicated" master volume move default/data-old-0 $to --replicate --yes
    check_whole "the former local volume" old
    check_served_on $to "the former local volume" old
    check_text "its claim has the class" '^replicated$' "$(ctl get pvc data-old-0 -o 'jsonpath={.spec.storageClassName}')"

    local volume; volume=$(volume_of old)
    check "a backup from before the move is restored" master restore "$WORK/local.backup" --yes
    check "its pod does not take the second copy" settles sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock get events | grep 'data-old-0 was replicated'"
    check "both workers are back after the restore" settles says '3 of 3 are Ready'
    check_text "nor does a move" 'data-old-0 was replicated' "$(master volume move default/data-old-0 $to --replicate --yes 2>&1)"
    ctl delete statefulset/old pvc/data-old-0 > /dev/null
    check "the last primary is given to the claim" guest_until $to "troupe volume restore $volume"
    database old replicated | ctl create -f - > /dev/null
    check_whole "the claim that was made again" old
    check_served_on $to "the claim that was made again" old
    ctl delete statefulset/old pvc/data-old-0 > /dev/null
    check_whole "the database"
}

part_backup() {
    local p; p=$(primary)
    mkdir -p "$WORK/location"
    guest "$p" 'mkdir -p '"$WORK/location" > /dev/null
    printf 'backupLocation: %s\n' "$WORK/location" >> "$WORK/m1/config/config.yaml"
    echo 'RESTIC_PASSWORD=a password of this test' > "$WORK/m1/config/backup.env"; chmod 600 "$WORK/m1/config/backup.env"
    ctl exec db-0 -- sh -c 'echo early > /data/word' > /dev/null
    check_text "the volume is backed up" 'data-db-0' "$(master backup 2>&1)"
    ctl exec db-0 -- sh -c 'echo late > /data/word' > /dev/null
    scale 0 > /dev/null
    local copy; copy=$(verdict .second.id)
    check "its data are restored" master restore --only default/data-db-0 --yes
    check "by then the other copy is given up" verdict ".second.id != $copy"
    : > "$LEDGER"
    scale 1 > /dev/null
    check_served_on "$p" "after the restore of its data"
    check_whole "both copies were replaced"
    # shellcheck disable=SC2016
    guest "$p" 'printf "#!/bin/sh\n[ \$2 != backup ] || exec sleep 9876\nexec /usr/libexec/troupe/restic \"\$@\"\n" | install /dev/stdin /usr/local/bin/restic'
    master backup > "$WORK/slow.out" 2>&1 & local slow=$!
    check "a slow backup reads the volume" guest_until "$p" 'pgrep -xf "sleep 9876"'
    check "its node is drained all the same" ctl drain "$p" --timeout="${WAIT_S}s" # a move would wait for the backup
    wait $slow; ctl uncordon "$p" > /dev/null
    check "that backup says why it has failed" grep 'volume was unmounted' "$WORK/slow.out"
    guest "$p" 'rm /usr/local/bin/restic'
    check_text "the other copy has the restored data" '^early$' "$(settles ctl exec db-0 -- true > /dev/null; ctl exec db-0 -- cat /data/word)"
    check_whole "after that"

    check "it moves back" master volume move default/data-db-0 "$p" --yes
    check_whole "before both copies are lost"
    scale 0 > /dev/null
    local name folder; folder=$(dirname "$(image)")
    guest "$p" "cp -a $WORK/location /root" > /dev/null # a boot empties /tmp
    for name in w1 w2; do guest $name 'systemctl disable troupe; sync' > /dev/null; done
    guest_power_cut w1; guest_power_cut w2
    for name in w1 w2; do guest_boot $name; guest $name "mount -T /etc/volumes.fstab -a; rm -r $folder; systemctl enable --now troupe" > /dev/null; done
    guest "$p" "mkdir -p $WORK && cp -a /root/location $WORK" > /dev/null
    check "status says that both copies are lost" settles says "cannot take over.*missing.*promote default/data-db-0 $p"
    check_text "the data are fetched" "restored on $p.*promote default/data-db-0 $p" "$(master restore --volumes 2>&1 | tr '\n' ' ')"
    check_text "promote says what they lack" 'from a backup.*is LOST.*takes over' "$(master volume promote default/data-db-0 "$p" --yes 2>&1 | tr '\n' ' ')"
    : > "$LEDGER"
    scale 1 > /dev/null
    check_served_on "$p" "after the loss of both copies"
    check_whole "after that"
}

pair_new --timeouts patient
database db replicated | ctl create -f - > /dev/null
check_whole "a new volume"
check_served_on "$(primary)" "a new volume"
[ $# -gt 0 ] || set -- compare broken_comparison former_primary bad_sector image cuts no_master disks power unflushed blackout second_failure restore deleted promote ports moves shutdown growth backup replicate deployment trash reset
for part; do "part_$part"; done
