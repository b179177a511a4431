#!/usr/bin/env bash
# One member of the store on a real disk that is unkind: killed while it writes, its file system copied
# below the page cache at random instants, full, damaged. What was acknowledged is there afterwards, with
# its value and revision; what cannot be read is refused with file and position.
#   ROUNDS=200 tests/e2e/faults/test_store_disk.sh      more kills (SOAK=1: 200); tests/bench/store_ledger.c writes
. "$(dirname "$0")/../lab.sh"
ROUNDS=${ROUNDS:-${TROUPE_ROUNDS:-$([ -n "${SOAK:-}" ] && echo 200 || echo 6)}}
COPIES=${COPIES:-$([ -n "${SOAK:-}" ] && echo 50 || echo 2)}
[ "$(id -u)" -eq 0 ] || { skip "$0" "needs root"; exit 0; }
LEDGER="$BIN/store_ledger"
MOUNTS=() RUNS=()
clean_up() {
    local j r m
    for j in "${JOBS[@]}"; do kill "$j" 2> /dev/null; wait "$j" 2> /dev/null; done
    for r in "${RUNS[@]}"; do "$BIN/troupe" down --run-dir "$r" > /dev/null 2>&1; done
    [ "$FAILURES" -eq 0 ] || keep_logs
    for m in "${MOUNTS[@]}"; do umount -l "$m" 2> /dev/null; done
    if [ -n "$KEEP" ]; then note "kept: $WORK"; else rm -rf "$WORK"; fi
    echo "1..$TESTS"
    [ "$FAILURES" -eq 0 ] || exit 1
}
trap clean_up EXIT
trap 'exit 130' INT TERM

cat > "$WORK/store.yaml" <<'Y'
kind: Topology
processes:
- name: store
  dispatchers:
  - name: disk
    actors:
    - {role: disk, name: "${node}", set: {dataDir: "${data}/store", member: "${node}"}}
  - name: store
    actors:
    - {role: store, name: "${node}", set: {dataDir: "${data}/store", member: "${node}"}}
  listen:
  - {endpoint: "ipc://${run}/parts/store.sock", principal: part}
Y
# A cluster is named by its folder NAME: NAME/data, NAME/run.
sed '/role: disk/s/}}$/, cluster: other}}/' "$WORK/store.yaml" > "$WORK/other.yaml"
options() { echo --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" --node m1; }
start() {
    mkdir -p "$WORK/$1"; RUNS+=("$WORK/$1/run")
    # shellcheck disable=SC2046
    "$BIN/troupe" run -f "$WORK/store.yaml" $(options "$1") --node-ip 127.0.0.1 -d --wait 20 --log "$WORK/$1/log"
}
stop() { "$BIN/troupe" down --run-dir "$WORK/$1/run"; }
# shellcheck disable=SC2046
store() { local name=$1; shift; "$BIN/troupe" "$@" $(options "$name"); }
ledger() { local name=$1; shift; "$LEDGER" "$@" --socket "$WORK/$name/run/parts/store.sock"; }
writer_start() { # NAME: in the background, until writer_stop
    : > "$WORK/$1.ledger"
    "$LEDGER" write --socket "$WORK/$1/run/parts/store.sock" --ledger "$WORK/$1.ledger" --clients 4 --seconds 7200 > "$WORK/$1.out" 2>&1 &
    writer=$!; JOBS+=("$writer")
}
writer_stop() { kill "$writer" 2> /dev/null; wait "$writer" 2> /dev/null; }
member_pid() { pgrep -P "$(head -1 "$WORK/$1/run/troupe.pid")" 2> /dev/null | head -1; }
small_disk() { # NAME MIB [FOLDER]: an ext4 of that size in an image in memory, mounted at NAME/data/FOLDER
    local at=$WORK/$1/data/${3:-}
    (umask 077 && mkdir -p "$at")
    truncate -s "$2M" "$WORK/ram/$1.img"
    mkfs.ext4 -q -m 0 "$WORK/ram/$1.img" && mount -o loop "$WORK/ram/$1.img" "$at" && MOUNTS+=("$at")
}

# ---- kill -9 with writes in flight -------------------------------------------------------------------
start kill > "$WORK/out" 2>&1 && ok "a member starts" || { not_ok "a member starts"; cat "$WORK/out" "$WORK/kill/log"; exit 1; }
writer_start kill
kills=0
for ((i = 0; i < ROUNDS; i++)); do
    before=$(wc -l < "$WORK/kill.ledger")
    until_true 20 bash -c "[ \$(wc -l < $WORK/kill.ledger) -gt $((before + DRAW % 200)) ]" > /dev/null || break
    pid=$(member_pid kill) && kill -9 "$pid" 2> /dev/null && kills=$((kills + 1))
done
writer_stop
[ "$kills" -ge "$ROUNDS" ] && ok "$kills times killed while it wrote" || not_ok "$kills times killed while it wrote, of $ROUNDS"
check_text "kill -9: nothing acknowledged is lost" ' 0 are lost' "$(ledger kill check --ledger "$WORK/kill.ledger" 2>&1 | tail -3)"
note "$(wc -l < "$WORK/kill.ledger") writes were acknowledged"

# ---- operations on it ----------------------------------------------------------------------------------
check_text "status tells who leads" 'voter, leads' "$(store kill store status 2>&1)"
check_text "a snapshot is saved while it runs" "revision [0-9]+, [0-9]+ keys" "$(store kill snapshot save "$WORK/a.snap" 2>&1)"
check_text "a folder in use is not checked" 'sudo troupe down. first' "$(store kill store check 2>&1)"
check "it stops" stop kill
check_text "its folder is sound" 'sound +[0-9]+ keys' "$(store kill store check 2>&1)"
check_text "no folder is no folder" "not a store folder" "$("$BIN/troupe" store check /nowhere 2>&1)"
cp "$BIN/troupe" "$WORK/troupe" && chmod 755 "$WORK" "$WORK/troupe" # nobody may come as far as the folder
check_text "a folder of others is refused" 'Permission denied' "$(setpriv --reuid 65534 --clear-groups "$WORK/troupe" store check "$WORK/kill/data" 2>&1)"
check_text "the snapshot is sound" 'sound' "$(store kill snapshot status "$WORK/a.snap" 2>&1)"
check_text "a restore never overwrites" 'is there already' "$(store kill snapshot restore "$WORK/a.snap" 2>&1)"
check_text "the folder of another member is refused" 'another member' "$("$BIN/troupe" store recover "$WORK/kill/data" --node m7 --yes 2>&1)"
mkdir -p "$WORK/restored"
check_text "a snapshot becomes a new cluster" 'revision 1[0-9]{15}' "$(store restored snapshot restore "$WORK/a.snap" 2>&1)"
echo garbage > "$WORK/damaged.snap"
check_text "a damaged file sets no store aside" "^troupe snapshot: .*damaged.snap" "$(store restored snapshot restore "$WORK/damaged.snap" --set-aside 2>&1)"
check "and leaves it in place" test -e "$WORK/restored/data/store/log"
check "a sound one does" store restored snapshot restore "$WORK/a.snap" --set-aside
check "and the former store is kept" ls "$WORK"/restored/data/store.before-*/log
start restored > "$WORK/out" 2>&1
check_text "the restored cluster has every key, as it was" ' 0 are lost' "$(ledger restored check --ledger "$WORK/kill.ledger" 2>&1 | tail -3)"
stop restored > /dev/null 2>&1
check_text "a lost quorum: one survivor becomes a cluster" 'recovered: cluster' "$(store kill store recover --yes 2>&1)"
check_text "the recovered folder is sound" 'sound' "$(store kill store check 2>&1)"
start kill > "$WORK/out" 2>&1
check_text "the recovered cluster has every key, as it was" ' 0 are lost' "$(ledger kill check --ledger "$WORK/kill.ledger" 2>&1 | tail -3)"

# ---- what is refused, with nothing changed ------------------------------------------------------------
revision() { store kill store status | sed -nE 's/.*revision +([0-9]+).*/\1/p'; }
before=$(revision)
check_text "a value too large is refused" 'TOO_LARGE: .* 1600000 bytes; at most 1572864' "$(ledger kill put /large --bytes 1600000 2>&1)"
for verb in put get delete; do check_text "an empty key is refused: $verb" 'INVALID: .*the key is empty' "$(ledger kill $verb '' 2>&1)"; done
check_text "a revision from the future is refused" 'FUTURE_REVISION: revision 9000000000000000000 is in the future of [0-9]+' "$(ledger kill get /x --revision 9000000000000000000 2>&1)"
check_text "a member that is there is not added again" 'there is a member of this name' "$(store kill member add m1 2>&1)"
check_text "an unknown one is not promoted" 'no such member' "$(store kill member promote m9 2>&1)"
check_text "… not removed" 'no such member' "$(store kill member remove m9 --yes 2>&1)"
check_text "… and not handed over to" 'm9 is not a voting member that holds data. Those that can lead: ' "$(store kill member transfer m9 2>&1)"
check_text "a dry run asks the store" 'no such member' "$(store kill member promote m9 --dry-run 2>&1)"
check_text "… and changes nothing" 'would add it as a learner: m9' "$(store kill member add m9 --dry-run 2>&1)"
check_text "… nor does that of a snapshot" 'would save [0-9]+ keys' "$(store kill snapshot save "$WORK/dry.snap" --dry-run 2>&1)"
[ ! -e "$WORK/dry.snap" ] && [ ! -e "$WORK/dry.snap.part" ] && ok "… it writes no file" || not_ok "… it writes no file"
check_text "the last voter is not removed" 'it is the last voter' "$(store kill member remove m1 --yes 2>&1)"
check_text "… it still serves" 'voter, leads' "$(store kill store status 2>&1)"
[ -n "$before" ] && [ "$(revision)" = "$before" ] && ok "the revision is what it was ($before)" || not_ok "the revision is what it was ($before, now $(revision))"
check_text "a second process on the folder is refused" 'already running on data folder .*--run-dir.*kill [0-9]+' "$("$BIN/troupe" run -f "$WORK/store.yaml" --data "$WORK/kill/data" --run-dir "$WORK/second" --config-dir "$WORK/second" --node m1 --node-ip 127.0.0.1 -d --wait 20 2>&1)"
stop kill > /dev/null 2>&1
# RocksDB writes a diary of each opening; it may go on in it.
bytes_of() { find "$WORK/kill/data/store" -type f ! -name lock ! -name 'LOG*' -print0 | sort -z | xargs -0 sha256sum | sha256sum; }
bytes=$(bytes_of)
refused() { # NAME TEXT COMMAND…: does not start, says why, and leaves the folder as it is
    local name=$1 text=$2; shift 2
    if "$@" > "$WORK/out" 2>&1; then not_ok "$name: it started"; else check_text "$name" "$text" "$(cat "$WORK/out"; tail -n 3 "$WORK/kill/log")"; fi
    [ "$(bytes_of)" = "$bytes" ] && ok "… nothing was changed" || not_ok "… nothing was changed"
}
# shellcheck disable=SC2046
refused "the folder of another cluster is refused" 'is the log of cluster [0-9a-f]{16}, not of' \
    "$BIN/troupe" run -f "$WORK/other.yaml" $(options kill) --node-ip 127.0.0.1 -d --wait 5 --log "$WORK/kill/log"
chmod 711 "$WORK/kill/data/store"
refused "a folder that is open to others is refused" 'is open to others \(mode 0711\): chmod 700 it' start kill
chmod 700 "$WORK/kill/data/store"
# shellcheck disable=SC2046
refused "a folder that may not be read is refused" 'Permission denied' \
    setpriv --reuid 65534 --clear-groups "$WORK/troupe" run -f "$WORK/store.yaml" $(options kill) --node-ip 127.0.0.1 -d --wait 5
# A segment's header (docs/dev/store.md): the version at 8, the CRC-32C of all but itself at 12, 512 bytes in all.
bytes_at() { printf "$(printf '\\x%02x' "${@:2}")" | dd of="$newest" bs=1 seek="$1" conv=notrunc status=none; } # OFFSET BYTE…
set_version() { # N
    local crc=$((0xffffffff)) byte bit
    bytes_at 8 "$1"
    for byte in $(od -An -v -tu1 -N 12 "$newest") $(od -An -v -tu1 -j 16 -N 496 "$newest"); do
        for ((crc ^= byte, bit = 0; bit < 8; bit++)); do crc=$((crc & 1 ? crc >> 1 ^ 0x82f63b78 : crc >> 1)); done
    done
    crc=$((crc ^ 0xffffffff))
    bytes_at 12 $((crc & 255)) $((crc >> 8 & 255)) $((crc >> 16 & 255)) $((crc >> 24))
}
newest=$(find "$WORK/kill/data/store/log" -name '0*.seg' | sort | tail -1)
set_version 2; before=$bytes bytes=$(bytes_of)
refused "a folder of a newer version is refused" 'log format 2, this program supports 1' start kill
check_text "… by other commands as well" 'log format 2, this program supports 1' "$(store kill store check 2>&1)"
set_version 1
[ "$(bytes_of)" = "$before" ] && ok "… and it is what it was when the version is" || not_ok "… and it is what it was when the version is"

# ---- damage --------------------------------------------------------------------------------------------
flip() { # FILE OFFSET
    printf "\\x$(printf %02x $(($(od -An -tu1 -j "$2" -N 1 "$1") ^ 16)))" | dd of="$1" bs=1 seek="$2" conv=notrunc status=none
}
segment=$(ls "$WORK"/kill/data/store.before-*/log/0*.seg | tail -1)
damaged=$(dirname "$(dirname "$segment")")
flip "$segment" 560
check_text "a flipped bit in the log: file and position" "$(basename "$segment") at [0-9]+" "$("$BIN/troupe" store check "$damaged" 2>&1)"
"$BIN/troupe" store check "$damaged" > /dev/null 2>&1
check "the exit code says so" test $? = 1
flip "$segment" 560
check_text "flipped back, it is sound" 'sound' "$("$BIN/troupe" store check "$damaged" 2>&1)"
table=$(ls -S "$damaged"/db/*.sst 2> /dev/null | head -1)
if [ -n "$table" ]; then
    flip "$table" 3000
    check_text "a flipped bit in a table: file and position" "$(basename "$table")" "$("$BIN/troupe" store check "$damaged" 2>&1)"
fi
rm -rf "$WORK/kill/data/store" && cp -r "$damaged" "$WORK/kill/data/store" && flip "$WORK/kill/data/store/log/$(basename "$segment")" 560
start kill > "$WORK/out" 2>&1
check_text "a damaged member does not serve" 'UNAVAILABLE|connect' "$(timeout 5 "$LEDGER" get /x --socket "$WORK/kill/run/parts/store.sock" 2>&1 || echo UNAVAILABLE)"
check_text "… and says why" "$(basename "$segment") at [0-9]+" "$(cat "$WORK/kill/log" "$WORK/out")"
stop kill > /dev/null 2>&1

# ---- below the page cache --------------------------------------------------------------------------------
mkdir -p "$WORK/ram" && mount -t tmpfs -o size=700m tmpfs "$WORK/ram" && MOUNTS=("$WORK/ram" "${MOUNTS[@]}")
if small_disk cut 160 2> "$WORK/out"; then
    start cut > "$WORK/out" 2>&1
    writer_start cut
    await 20 test -s "$WORK/cut.ledger" # a copy without an acknowledged write would prove nothing
    copies=0
    for ((i = 0; i < COPIES; i++)); do
        wait_s "0.$((DRAW % 9 + 1))"; wait_s "0.$((DRAW % 9 + 1))"
        pid=$(member_pid cut); kill -STOP "$pid"
        cp "$WORK/cut.ledger" "$WORK/copy.ledger"
        # What a power cut now would leave: of one instant, though the kernel goes on writing back. A file of its
        # own: a host that another test has made meanwhile may still have the last copy mounted, and who mounts
        # the same file again is given that one, with what was in it.
        image=$WORK/ram/copy-$i.img
        for try in 1 2 3 4 5 6 7 8; do
            cp --sparse=always "$WORK/ram/cut.img" "$image"
            cmp -s "$WORK/ram/cut.img" "$image" && break
        done
        [ "$try" = 1 ] || note "copied $try times until nothing was written back meanwhile"
        kill -CONT "$pid"
        mkdir -p "$WORK/copy/data"
        mount -o loop "$image" "$WORK/copy/data" || break
        rm "$image" # gone with its last mount
        MOUNTS+=("$WORK/copy/data")
        start copy > "$WORK/out" 2>&1 || { note "the copy does not start:"; sed 's/^/#   /' "$WORK/out"; break; }
        ledger copy check --ledger "$WORK/copy.ledger" > "$WORK/copy.out" 2>&1 && copies=$((copies + 1)) || tail -3 "$WORK/copy.out" | sed 's/^/#   /'
        stop copy > /dev/null 2>&1
        # Else the next look would ask this one.
        until_true 20 umount "$WORK/copy/data" > /dev/null || { note "the copy does not go"; break; }
    done
    writer_stop
    [ "$copies" -eq "$COPIES" ] && ok "$copies copies of the disk below the page cache lack nothing acknowledged before" || not_ok "of $COPIES copies of the disk $copies lack nothing"
    stop cut > /dev/null 2>&1
else
    skip "copies below the page cache" "no loop mount here"
fi

# ---- a full disk -----------------------------------------------------------------------------------------
if small_disk full 160 2> "$WORK/out"; then
    start full > "$WORK/out" 2>&1
    ledger full write --ledger "$WORK/full.ledger" --seconds 1 > /dev/null
    pid=$(member_pid full)
    dd if=/dev/zero of="$WORK/full/data/filler" bs=1M > /dev/null 2>&1
    refused() { ledger full write --ledger "$WORK/full.ledger" --seconds 1; grep -q DISK_FULL <<< "$(ledger full put /full/a)"; }
    until_true 20 refused > /dev/null && ok "a full disk: writes are refused" || not_ok "a full disk: writes are refused"
    check_text "the error says what, where, and what to do" 'no space left on the disk of .*/full/data/store.*make room' "$(ledger full put /full/a 2>&1)"
    check_text "status shows the alarm" 'ALARM +disk full' "$(store full store status 2>&1)"
    key=$(head -1 "$WORK/full.ledger" | cut -d' ' -f1)
    check_text "reads go on" '^ok$' "$(ledger full get "$key" 2>&1)"
    check_text "deletes go on" '^ok' "$(ledger full delete "$key" 2>&1)"
    # Whether it was the log or the database that had no room, should one of them have failed.
    store full store status 2>&1 | grep ALARM | sed 's/^/#   /'; grep -E 'room|space|disk' "$WORK/full/log" | tail -n 6 | sed 's/^/#   /'
    check_text "what was deleted is gone" 'not there' "$(ledger full get "$key" 2>&1)"
    [ "$(member_pid full)" = "$pid" ] && ok "it was not restarted" || not_ok "it was not restarted"
    kill -9 "$pid"
    reads() { ledger full get /full/a; }
    until_true 20 reads > /dev/null && ok "killed on the full disk, it comes back and serves reads" || { not_ok "killed on the full disk, it comes back and serves reads"; tail -5 "$WORK/full/log" | sed 's/^/#   /'; }
    pid=$(member_pid full)
    still() { grep -q DISK_FULL <<< "$(ledger full put /full/a)"; }
    until_true 5 still > /dev/null && ok "… and still refuses writes" || not_ok "… and still refuses writes"
    rm "$WORK/full/data/filler"
    writes() { ledger full put /full/b; }
    until_true 20 writes > "$WORK/ms" && ok "with room again writes go on ($(cat "$WORK/ms") ms)" || not_ok "with room again writes go on"
    [ "$(member_pid full)" = "$pid" ] && ok "… without a restart" || not_ok "… without a restart"
    sed -i 1d "$WORK/full.ledger"
    check_text "nothing acknowledged is lost on the way" ' 0 are lost' "$(ledger full check --ledger "$WORK/full.ledger" 2>&1 | tail -3)"
    stop full > /dev/null 2>&1
else
    skip "a full disk" "no loop mount here"
fi

# ---- a full database ---------------------------------------------------------------------------------------
# RocksDB finds no room for a flush, refuses all, and looks again every 5 s. On the one disk above that
# happens only when a flush falls between its filling and the reserve; on a disk of its own it always does.
if small_disk base 24 store/db 2> "$WORK/out"; then
    start base > "$WORK/out" 2>&1
    pid=$(member_pid base)
    ledger base put /base/old > /dev/null
    dd if=/dev/zero of="$WORK/base/data/store/db/filler" bs=1M > /dev/null 2>&1
    # The flush comes after some MiB. Large values reach that also on a busy machine.
    stalled() { ledger base write --ledger "$WORK/base.ledger" --bytes 16384 --seconds 1; store base store status | grep 'the database waits'; }
    until_true 60 stalled > /dev/null && ok "a full database: it waits for room" || not_ok "a full database: it waits for room"
    check_text "… writes are refused" 'DISK_FULL' "$(ledger base put /base/new 2>&1)"
    check_text "… reads go on" '^ok$' "$(ledger base get /base/old 2>&1)"
    check_text "… also of what it could not take" '^ok$' "$(ledger base get "$(tail -n 1 "$WORK/base.ledger" | cut -d' ' -f1)" 2>&1)"
    check_text "… deletes go on" '^ok' "$(ledger base delete /base/old 2>&1)"
    check_text "… what was deleted is gone" 'not there' "$(ledger base get /base/old 2>&1)"
    rm "$WORK/base/data/store/db/filler"
    writes() { ledger base put /base/new; }
    until_true 20 writes > "$WORK/ms" && ok "… with room again writes go on ($(cat "$WORK/ms") ms)" || not_ok "… with room again writes go on"
    check_text "… and nothing is lost" ' 0 are lost' "$(ledger base check --ledger "$WORK/base.ledger" 2>&1 | tail -3)"
    check_text "… what was deleted stays gone" 'not there' "$(ledger base get /base/old 2>&1)"
    [ "$(member_pid base)" = "$pid" ] && ok "… without a restart" || not_ok "… without a restart"
    stop base > /dev/null 2>&1
    check_text "… its folder is sound" 'sound' "$(store base store check 2>&1)"
else
    skip "a full database" "no loop mount here"
fi
