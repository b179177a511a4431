# shellcheck shell=bash
# replicated - a master m1 in the lab, and two workers w1 and w2 in virtual machines with Debian's DRBD. Sourced after
# lab.sh and vm.sh.
#
# The pod db-0 writes numbered rows to SQLite. It sends each one to a ledger outside when its commit has returned.
# Only `synchronous = extra` makes SQLite's last commit outlast a power cut. A worker has its volumes on a second disk.
declare -A GUEST_PID GUEST_IN GUEST_OUT GUEST_IP=([w1]=$NET.21 [w2]=$NET.22)
LEDGER=$WORK/ledger WAIT_S=300
HOST_PROGRAM='/host/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2 --library-path /host/lib/x86_64-linux-gnu /host/bin'
SQLITE="$HOST_PROGRAM/sqlite3 -bail"

# ---- the machines -----------------------------------------------------------------------------------------------
# shellcheck disable=SC2034
use_guest() { # NAME: the functions of vm.sh mean this machine
    VM_DIR=$WORK/$1 VM_IP=${GUEST_IP[$1]} VM_TAP=tap-$1 VM_MAC=52:54:00:00:00:0${1#w}
    VM_PID=${GUEST_PID[$1]:-} VM_IN=${GUEST_IN[$1]:-} VM_OUT=${GUEST_OUT[$1]:-}
}
guest() { use_guest "$1"; vm "${@:2}"; }          # NAME COMMAND
guest_until() { use_guest "$1"; vm_until "$2"; } # NAME COMMAND
guest_boot() { use_guest "$1"; vm_boot; GUEST_PID[$1]=$VM_PID GUEST_IN[$1]=$VM_IN GUEST_OUT[$1]=$VM_OUT; }
guest_power_cut() { use_guest "$1"; vm_power_cut; GUEST_PID[$1]=''; }
guest_shut_down() {
    use_guest "$1"
    printf 'systemctl reboot\0' >&"$VM_IN"
    await "$VM_LIMIT_S" vm_is_off
    guest_power_cut "$1"
}
guest_reboot() { guest_shut_down "$1"; guest_boot "$1"; }
pair_set_clocks() { local name; for name in w1 w2; do use_guest "$name"; vm_set_clock; done; }
pair_done() { # EXIT-CODE
    local name
    for name in w1 w2; do
        use_guest "$name"
        kill -CONT "$VM_PID" 2> /dev/null
        vm_done "$1"
    done
}

# Boots both machines with Troupe's packages, and starts the ledger. /etc/mount-volumes mounts the second disk.
pair_boot() {
    local name files=$WORK/vm/files
    mkdir -p "$files/etc" "$files/var/lib/troupe/volumes"
    echo '/dev/vdb /var/lib/troupe/volumes ext4 defaults 0 0' > "$files/etc/volumes.fstab"
    [ -e "$files/etc/mount-volumes" ] || echo 'mount -T /etc/volumes.fstab -a' > "$files/etc/mount-volumes"
    vm_new bookworm amd64 drbd-utils sqlite3 nftables e2fsprogs wireguard-tools rsync
    trap 'code=$?; pair_done $code; (exit $code); lab_done' EXIT
    for name in w1 w2; do
        mkdir "$WORK/$name"
        cp --sparse=always "$WORK"/vm/{kernel,initrd,disk} "$WORK/$name"
        ip -n "$LAB-lan" tuntap add "tap-$name" mode tap
        ip -n "$LAB-lan" link set "tap-$name" master br0 up
        use_guest "$name"
        vm_add_disk 600M -m 0
        guest_boot "$name"
        vm_install
        # Without udev, systemd would wait for a device of /etc/fstab.
        vm_needs "$name has its name and its disk" vm "hostname $name && echo $name > /etc/hostname && mkdir -p /etc/systemd/system/troupe.service.d &&
            printf '[Service]\nExecStartPre=-/bin/sh /etc/mount-volumes\n' > /etc/systemd/system/troupe.service.d/disk.conf &&
            systemctl daemon-reload && sh /etc/mount-volumes"
    done
    : > "$LEDGER"
    ip netns exec "$LAB-lan" python3 -c 'import socketserver, sys
class Rows(socketserver.StreamRequestHandler):
    def handle(self):
        for row in self.rfile:
            if row.endswith(b"\n"):
                with open(sys.argv[1], "ab") as ledger: ledger.write(row)
socketserver.ThreadingTCPServer((sys.argv[2], 9000), Rows).serve_forever()' "$LEDGER" "$NET.1" 2> /dev/null &
    JOBS+=($!)
}
offer_drbd() { [ "$(ctl get nodes -l troupe.io/drbd=true --no-headers | grep -cw Ready)" = 2 ]; }
pair_new() { # [OPTION…] of troupe init
    local name line
    pair_boot
    host_add m1 11; images || exit 1
    # shellcheck disable=SC2034 # for lab.sh
    CTL_HOST=m1
    lab_kubelet m1
    line=$(cluster m1 init "$@" | join_line)
    for name in w1 w2; do pair_set_clocks; vm_needs "$name joins" guest "$name" "troupe join $line && sync"; done
    vm_needs "both workers offer DRBD" settles offer_drbd
}
ctl() { ctl_on m1 "$@"; }
master() { troupe m1 "$@" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"; } # VERB…
settles() { until_true "$WAIT_S" "$@"; }                                                                    # COMMAND…
says() { { master status || true; } | grep -E -- "$1"; } # REGEX

cut_link() { # ADDRESS ADDRESS: drops all packets between the two
    from_lan nft -f - <<< "table bridge cut { chain c { type filter hook forward priority 0;
        ip saddr $1 ip daddr $2 drop; ip saddr $2 ip daddr $1 drop; }; }"
}
mend_link() { from_lan nft delete table bridge cut; }

# ---- the database -----------------------------------------------------------------------------------------------
stateful_set() { # NAME CLASS MIB < SCRIPT: prints one whose pod runs the script, with its claim at /data
    cat << Y
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: $1}
spec:
  selector: {matchLabels: {app: $1}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: $2, accessModes: [ReadWriteOnce], resources: {requests: {storage: $3Mi}}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: host, hostPath: {path: /usr}}]
      containers:
      - name: c
        image: busybox
        volumeMounts: [{name: data, mountPath: /data}, {name: host, mountPath: /host, readOnly: true}]
        command:
        - sh
        - -c
        - |
$(sed 's/^/          /')
Y
}
database() { # NAME CLASS
    stateful_set "$1" "$2" 32 << Y
{ echo '.timeout 60000'
  echo 'pragma synchronous = extra; create table if not exists r (n integer primary key, t);'
  while usleep 300000; do
    echo "insert into r (t) values ('$1-' || hex(randomblob(8))); select * from r order by n desc limit 1;"
  done; } | $SQLITE /data/db | nc $NET.1 9000
Y
}
volume_of() { ctl get pvc "data-${1:-db}-0" -o 'jsonpath={.spec.volumeName}'; } # [NAME]
verdict() { # JQ-FILTER [NAME]
    ctl get pv "$(volume_of "${2:-}")" -o json | jq -er ".metadata.annotations[\"troupe.io/copies\"] | fromjson | $1"
}
# shellcheck disable=SC2120
primary() { verdict .primary.node "$@"; }
second() { verdict .second.node "$@"; }
is_whole() { verdict 'if .whole and .primary.state == "Serving" and .second.state == "Ready" and (.handover | not) then . else (tojson | halt_error) end' "$@"; }
rows() { grep -c "|${1:-db}-" "$LEDGER"; } # [NAME]
has_rows() { [ "$(rows "${2:-}")" -ge "$1" ]; }
writes_go_on() { settles has_rows $(($(rows "$@") + 3)) "$@"; } # [NAME]
writes_stand() { # for ten seconds
    local before; before=$(rows)
    wait_s 10
    [ "$(rows)" = "$before" ]
}
runs_on() { [ "$(ctl get pod "${2:-db}-0" -o 'jsonpath={.spec.nodeName} {.status.phase}')" = "$1 Running" ]; } # NODE [NAME]
has_all_rows() { # [NAME]
    local name=${1:-db}
    grep "|$name-" "$LEDGER" | sort > "$WORK/confirmed"
    # shellcheck disable=SC2086
    ctl exec "$name-0" -- $SQLITE -cmd '.timeout 60000' /data/db 'pragma integrity_check; select * from r' > "$WORK/stored" &&
        [ "$(head -n 1 "$WORK/stored")" = ok ] && [ -s "$WORK/confirmed" ] || return
    prints_nothing comm -23 "$WORK/confirmed" <(sort "$WORK/stored")
}
check_served_on() { # NODE WHAT [NAME]
    check "$2: the pod runs on $1" settles runs_on "$1" "${@:3}"
    check "$2: it confirms rows" writes_go_on "${@:3}"
    check "$2: no confirmed row is missing" settles has_all_rows "${@:3}"
}
check_whole() { vm_needs "$1: both copies are current" settles is_whole "${@:2}"; } # WHAT [NAME]
is_compared() { verdict '.whole and .comparedAt and (.comparison | not)'; }
image() { echo "/var/lib/troupe/volumes/$(volume_of db)/disk.img"; }
scale() { ctl scale statefulset "${2:-db}" --replicas "$1" && { [ "$1" != 0 ] || settles prints_no_line "^${2:-db}-0" ctl get pods; }; }

# With the file system frozen, both files must be equal byte by byte.
check_equal() { # WHAT [MIB]
    local mount name sums=()
    mount=$(dirname "$(image)")/mount
    guest "$(primary)" "fsfreeze -f $mount" > /dev/null
    for name in w1 w2; do sums+=("$(guest $name "dd if=$(image) iflag=direct bs=1M count=${2:-32} status=none | cksum")"); done
    guest "$(primary)" "fsfreeze -u $mount" > /dev/null
    check_text "$1: the copies are equal" "^${sums[0]:-none}$" "${sums[1]}"
}
