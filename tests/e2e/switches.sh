# shellcheck shell=bash
# switches - harder machines for a lab. Sourced by lab.sh. LAB_SWITCHES lists those that are on, with commas, or is "all".
#
#   link      each host's data folder is a symbolic link
#   power     it lies on a file system of its own, and power_cut loses what was not synced
#   hang      a mount that does not answer lies in it, and a pod of each node waits for that mount
#   source    the network drops packets whose source is not a host's address
#
# A lab that counts all pods of a node sets NO_WAITING_POD=1. The functions of the first part also serve single labs.
SWITCHES=${LAB_SWITCHES:-}
[ "$SWITCHES" != all ] || SWITCHES=link,power,hang,source
[[ $SWITCHES, =~ ^((link|power|hang|source|),)*$ ]] || { echo "LAB_SWITCHES: link, power, hang, source or all" >&2; rmdir "$WORK"; exit 2; }
has_switch() { [[ ,$SWITCHES, = *,$1,* ]]; } # NAME

# ---- the faults ----------------------------------------------------------------------------------------------------
real_data() { realpath "$WORK/$1/data"; }                                                                            # HOST
link_data() { [ -L "$WORK/$1/data" ] || { mv "$WORK/$1/data" "$WORK/$1/large-disk" && ln -s large-disk "$WORK/$1/data"; }; } # HOST

# Moves the data folder to a disk whose page cache a power cut loses. Call it before the first start of Troupe.
give_disk() { # HOST
    local image=$WORK/$1/disk.img
    [ ! -e "$image" ] || return 0
    truncate -s 8G "$image" && mkfs.ext4 -q -m0 -J size=32 -E lazy_itable_init,lazy_journal_init -d "$(real_data "$1")" "$image" && mount_disk "$1"
}
mount_disk() { # HOST; the test and all hosts that run see it
    local folder device h
    folder=$(real_data "$1")
    mount -o loop,noinit_itable "$WORK/$1/disk.img" "$folder" && device=$(findmnt -no SOURCE "$folder") || return
    [ ! -d "$folder/lost+found" ] || rmdir "$folder/lost+found"
    for h in "${HOSTS[@]}"; do
        ! is_on "$h" || [ "$(on "$h" findmnt -no SOURCE "$folder")" = "$device" ] || on "$h" mount "$device" "$folder" || return
    done
}
# Shuts ext4 down without a flush. The disk is then copied, since other mount namespaces may still hold the old one.
lose_page_cache() { # HOST
    local folder image=$WORK/$1/disk.img
    folder=$(real_data "$1")
    # On a plain folder the call would shut down the test machine's own file system.
    [ "$(losetup -nO BACK-FILE "$(findmnt -no SOURCE --mountpoint "$folder")" 2> /dev/null)" = "$(realpath "$image")" ] ||
        { note "$folder is not on the disk of $1"; return 1; }
    python3 -c 'import fcntl, os, struct, sys; fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack("I", 2))' "$folder" &&
        umount -l "$folder" && cp --sparse=always "$image" "$image.new" && mv "$image.new" "$image" && mount_disk "$1"
}

# Every access to the folder waits until end_hang, or until the host loses power.
start_hang() { # HOST FOLDER
    touch "$(hang_mark "$2")"
    on "$1" python3 -c '
import ctypes, os, sys, time
options = b"fd=%d,rootmode=40000,user_id=0,group_id=0" % os.open("/dev/fuse", os.O_RDWR)
libc = ctypes.CDLL(None)
assert libc.mount(b"hang", sys.argv[1].encode(), b"fuse", 0, options) == 0
if os.fork(): os._exit(0)
while os.path.exists(sys.argv[2]): time.sleep(0.1)
libc.umount2(sys.argv[1].encode(), 2)' "$2" "$(hang_mark "$2")" > /dev/null 2>&1 < /dev/null || { not_ok "$2 cannot be made to hang"; return 1; }
}
hang_mark() { echo "$WORK/hangs-${1//\//-}"; }                           # FOLDER
end_hang() { rm "$(hang_mark "$1")"; }                                   # FOLDER: the accesses fail, and it is as before
are_waiting() { [ "$(on "$1" ps -eLo state= | grep -c D)" -ge "$2" ]; } # HOST COUNT: of threads, in the kernel

drop_foreign_sources() { from_lan sh -ec "sysctl -qw net.bridge.bridge-nf-call-iptables=1; iptables -A FORWARD ! -s $NET.0/24 -j DROP"; }

# ---- what lab.sh calls ---------------------------------------------------------------------------------------------
switch_failed() { not_ok "the switch \"$1\" cannot be set"; exit 1; }
switches_on_new_lab() {
    [ -z "$SWITCHES" ] || note "LAB_SWITCHES=$SWITCHES"
    ! has_switch source || drop_foreign_sources || switch_failed source
}
switches_on_new_host() { # HOST
    ! has_switch link || link_data "$1" || switch_failed link
    ! has_switch power || give_disk "$1" || switch_failed power
}
switches_on_power() { # HOST
    has_switch hang || return 0
    # The mount must not spread to the test machine.
    on "$1" sh -c 'mount --make-rslave / && mount --make-rshared /' && mkdir -p "$WORK/$1/data/nas" &&
        start_hang "$1" "$WORK/$1/data/nas" || switch_failed hang
}
switches_on_cluster() { # HOST…: nodes that have just started; the pods are made once
    local h
    has_switch hang && [ -z "${NO_WAITING_POD:-}" ] && [ ! -e "$WORK/waiting-pods" ] || return 0
    touch "$WORK/waiting-pods"
    until_true 60 ctl get serviceaccount default -n kube-public > /dev/null || return
    for h; do
        ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: waits-on-$h, namespace: kube-public},
            spec: {nodeName: $h, terminationGracePeriodSeconds: 0, automountServiceAccountToken: false,
                volumes: [{name: v, hostPath: {path: $WORK/$h/data/nas/films, type: Directory}}],
                containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: /v}]}]}}" || return
    done
}
# The end of the host's mount namespace would sync the disk, so the namespace is held until the page cache is lost.
switches_cut_power() { # HOST
    local mounts
    [ -e "$WORK/$1/disk.img" ] && is_on "$1" || { end_host "$1"; return; }
    exec {mounts}< "/proc/${INIT_PID[$1]}/ns/mnt"
    end_host "$1"
    lose_page_cache "$1" || switch_failed power
    exec {mounts}<&-
}
switches_on_images() { [ ! -e "$WORK/$1/disk.img" ] || sync -f "$WORK/$1/data/"; } # HOST
switches_end() { rm -f "$WORK"/hangs-*; }
