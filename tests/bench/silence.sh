#!/usr/bin/env bash
# Measures the disk writes and the wake-ups of two idle clusters: one machine, and three masters.
# Each data folder is an ext4 on a loop device of its own, so the device's counter includes the journal.
# A wake-up is a voluntary context switch of one of Troupe's threads. Needs root.
#
#   sudo tests/bench/silence.sh [SECONDS]   default 300, the time between two writes of a node's status
#   MASTERS=0 …                             only the single machine
#
# A master makes a backup after 10 minutes and then every 12 hours. A short run that includes the first counts it too often.
. "$(dirname "$0")/../e2e/lab.sh" > /dev/null
seconds=${1:-300} masters=${MASTERS:-3}
declare -A DEVICE SECTORS WRITES

host_with_disk() { # NAME LAST-BYTE
    local data=$WORK/$1/data
    mkdir -p "$data" && truncate -s 1G "$WORK/$1.img" &&
        mkfs.ext4 -q -b 4096 -E lazy_itable_init=0,lazy_journal_init=0 "$WORK/$1.img" &&
        mount -o loop "$WORK/$1.img" "$data" && rmdir "$data/lost+found" || exit 1
    DEVICE[$1]=$(basename "$(findmnt -no SOURCE "$data")")
    host_add "$1" "$2"; lab_kubelet "$1"
    # The proxy reads this folder every minute. On the machine it has the files of every earlier lab.
    mkdir -p /var/lib/cni/results && host_empty_folder "$1" /var/lib/cni/results || exit 1
}
device_counters() { awk '{print $5, $7}' "/sys/block/${DEVICE[$1]}/stat"; } # HOST: write requests, sectors
switches() { # HOST: a line "TID NAME COUNT" for each thread
    local pid
    for pid in $(pgrep -f -- "troupe (up|init|join|run|actor-process|keeper) .*$WORK/$1/"); do cat "/proc/$pid"/task/*/status; done |
        awk '/^Name:/ {name = $2} /^Pid:/ {tid = $2} /^voluntary_ctxt/ {print tid, name, $2}'
}
report() { # HOST LIMIT-MIB [LIMIT-WAKE-UPS]
    local writes sectors
    read -r writes sectors < <(device_counters "$1")
    switches "$1" | awk -v host="$1" -v s="$seconds" -v writes=$((writes - WRITES[$1])) -v sectors=$((sectors - SECTORS[$1])) \
        -v mib_max="$2" -v wakes_max="${3:-}" '
        function verdict(value, max) { return max == "" ? "" : sprintf(" (target %d: %s)", max, value <= max ? "met" : "MISSED") }
        NR == FNR { before[$1] = $3; next }
        { rate[$2] += ($3 - before[$1]) / s; wakes += ($3 - before[$1]) / s }
        END {
            mib = sectors / 2048 * 86400 / s
            printf "%s: %.1f MiB a day%s in %d requests; %.1f wake-ups a second%s\n", host, mib, verdict(mib, mib_max),
                writes * 86400 / s, wakes, verdict(wakes, wakes_max)
            fflush()
            for (name in rate) if (rate[name] >= 0.01) printf "    %-16s %7.2f\n", name, rate[name] | "sort -k2,2rn"
        }' "$WORK/$1.switches" -
}

lab_new
host_with_disk single 10
for i in $(seq "$masters"); do host_with_disk "m$i" $((10 + i)); done
images || exit 1
troupe single up -d --data "$WORK/single/data" --run-dir "$WORK/single/run" --config-dir "$WORK/single/config" \
    --node single --node-ip "${IP_OF[single]}" > /dev/null || exit 1
[ "$masters" = 0 ] || line=$(cluster m1 init --master-token | join_line)
# shellcheck disable=SC2086
for i in $(seq 2 "$masters"); do cluster "m$i" join $line --master > /dev/null || exit 1; done
for h in "${HOSTS[@]}"; do await 30 ctl_on "$h" wait --for=condition=Ready "node/$h" --timeout=5s || exit 1; done

wait_s 20
for h in "${HOSTS[@]}"; do
    fsfreeze -f "$WORK/$h/data" && fsfreeze -u "$WORK/$h/data" # writes out all that the start has left
    read -r "WRITES[$h]" "SECTORS[$h]" < <(device_counters "$h")
    switches "$h" > "$WORK/$h.switches"
done
touch "$WORK/began"
wait_s "$seconds"
report single 10 15
for h in "${HOSTS[@]:1}"; do report "$h" 30; done
note "files that changed:"
(cd "$WORK" && find ./*/data -xdev -type f -newer began | sed 's/^../#   /')
