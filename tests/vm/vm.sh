# shellcheck shell=bash
# vm - a whole Debian machine in qemu, with Debian's kernel and systemd. It shows what a lab's host cannot: modules,
# cgroup v2, AppArmor, a firewall, reboots. Everything comes from apt. Sourced after tests/e2e/lab.sh.
#
#   vm_new bookworm amd64 [PACKAGE…]    makes the disk: Debian, these packages, and Troupe's packages in /debs
#   vm_add_disk 400M [MKFS-OPTION…]     a second disk with an empty ext4: /dev/vdb
#   vm_boot                             returns when systemd has started the machine
#   vm 'dpkg -i /debs/*.deb'            runs a shell command there; prints its output and has its exit code
#   vm_reboot; vm_power_cut
#
# The machine is $VM_IP on the lab's switch, so `from_lan curl …` reaches it. Commands go through a serial port and
# work without a network. The machine uses KVM where that works, unless VM_EMULATE=1. Otherwise the processor is
# emulated, and the machine's clock counts its instructions: a busy computer then causes no timeout in the machine.
VM_IP=$NET.11 VM_DIR=$WORK/vm VM_PID='' VM_TAP=tap0 VM_MAC=52:54:00:12:34:56
VM_LIMIT_S=900 # of the wall clock, for a boot or one command

vm_begin() { # RELEASE ARCH
    VM_RELEASE=$1 VM_ARCH=$2
    lab_new
    trap 'code=$?; vm_done $code; (exit $code); lab_done' EXIT
}
vm_new() { # RELEASE ARCH [PACKAGE…]
    vm_begin "$1" "$2"; shift 2
    local files=$VM_DIR/files
    mkdir -p "$files/debs" "$files/images"
    vm_needs "scripts/package makes packages for $VM_RELEASE on $VM_ARCH" \
        "$here/scripts/package" --only debs --release "$VM_RELEASE" --arch "$VM_ARCH" --out "$files/debs"
    local images=$here/build/images
    [ "$VM_ARCH" = "$(dpkg --print-architecture)" ] || images+=-$VM_ARCH
    vm_needs "an image of nginx" "$here/scripts/images" --arch "$VM_ARCH" "$images" nginx
    cp "$images/nginx.tar" "$files/images"
    # What the packages depend on is installed already, since the machine has no access to Debian's archive.
    local depends
    mapfile -t depends < <(for deb in "$files"/debs/*.deb; do dpkg-deb -f "$deb" Depends; done | tr , '\n' | awk '$1 != "troupectl" {print $1}' | sort -u)
    vm_make_disk "${depends[@]}" "$@"
}
vm_make_disk() { # [PACKAGE…]; it also gets what is in $VM_DIR/files
    vm_needs "a disk with Debian $VM_RELEASE" "$here/tests/vm/make_disk" "$VM_RELEASE" "$VM_ARCH" "$VM_DIR/files" "$VM_DIR" "$@"
    ip -n "$LAB-lan" tuntap add tap0 mode tap
    ip -n "$LAB-lan" link set tap0 master br0 up
}
vm_needs() { check "$@"; [ "$FAILURES" = 0 ] || exit 1; } # WHAT COMMAND…
vm_add_disk() { vm_needs "a second disk" mkfs.ext4 -q "${@:2}" "$VM_DIR/second-disk" "$1"; } # SIZE [MKFS-OPTION…]

# In a virtual machine without nested virtualization, /dev/kvm may open and yet run no kernel. The flags show that.
vm_has_kvm() {
    [ -z "${VM_EMULATE:-}" ] && [ "$VM_ARCH" = "$(dpkg --print-architecture)" ] && [ -c /dev/kvm ] &&
        { : <> /dev/kvm; } 2> /dev/null && { [ "$VM_ARCH" != amd64 ] || grep -qE '^flags.* (vmx|svm)( |$)' /proc/cpuinfo; }
}
# With a newer processor the kernel clears and copies memory byte by byte, which is slow in an emulator.
vm_boot() {
    local machine=(qemu-system-x86_64 -M q35) processor=(-cpu Westmere -icount shift=0)
    local console=ttyS0 line disks=(-drive "file=$VM_DIR/disk,format=raw,if=virtio,cache=unsafe")
    [ ! -e "$VM_DIR/second-disk" ] || disks+=(-drive "file=$VM_DIR/second-disk,format=raw,if=virtio,cache=unsafe")
    [ "$VM_ARCH" = amd64 ] || machine=(qemu-system-aarch64 -M virt) processor=(-cpu cortex-a72 -icount shift=0) console=ttyAMA0
    if vm_has_kvm; then
        processor=(-accel kvm -cpu host)
        [ "$VM_ARCH" = amd64 ] || processor+=(-M gic-version=host)
    fi
    rm -f "$VM_DIR"/port.{in,out}; mkfifo "$VM_DIR"/port.{in,out}
    exec {VM_IN}<> "$VM_DIR/port.in" {VM_OUT}<> "$VM_DIR/port.out"
    ip netns exec "$LAB-lan" "${machine[@]}" "${processor[@]}" -m 1024 -nodefaults -display none -no-reboot \
        -chardev "file,id=console,path=$VM_DIR/console.log,append=on" -serial chardev:console \
        -kernel "$VM_DIR/kernel" -initrd "$VM_DIR/initrd" \
        -append "console=$console quiet mitigations=off init_on_alloc=0 cryptomgr.notests net.ifnames=0 panic=1 rw ${VM_KERNEL_OPTIONS:-} vm_address=$VM_IP/24 vm_router=$NET.1" \
        "${disks[@]}" -device virtio-rng-pci \
        -device virtio-serial-pci -chardev "pipe,id=port,path=$VM_DIR/port" -device virtserialport,chardev=port \
        -netdev "tap,id=lan,ifname=$VM_TAP,script=no,downscript=no" -device "virtio-net-pci,netdev=lan,romfile=,mac=$VM_MAC" \
        >> "$VM_DIR/qemu.log" 2>&1 < /dev/null &
    VM_PID=$!
    disown $VM_PID
    line=$(vm_answer) && [ "$line" = ready ] && return
    not_ok "the machine boots"; tail -n 20 "$VM_DIR"/{qemu,console}.log | sed 's/^/#   /'
    vm_power_cut
    exit 1
}
vm_is_on() { [ -n "$VM_PID" ] && kill -0 "$VM_PID" 2> /dev/null; }
vm_is_off() { [ -z "$VM_PID" ] || [ ! -e "/proc/$VM_PID" ]; }
vm_answer() { # prints the next line that tests/vm/agent sends
    local line='' part end=$((SECONDS + VM_LIMIT_S))
    until IFS= read -rt 1 -u "$VM_OUT" part; do
        line+=$part
        vm_is_on && [ $SECONDS -lt $end ] || return 1
    done
    echo "$line$part"
}

vm() { # COMMAND
    local answer
    printf '%s\0' "$*" >&"$VM_IN"
    answer=$(vm_answer) || { echo "the machine does not answer: $*" >&2; return 125; }
    base64 -d <<< "${answer% *}"
    return "${answer##* }"
}
# Waits in the machine, by its clock.
vm_until() { vm "until_true ${*@Q}"; } # COMMAND
# The machine's clock falls behind on a busy computer, and `troupe join` refuses one that differs by minutes.
vm_set_clock() { vm "date -s @$EPOCHSECONDS" > /dev/null; }
ctl() { vm "troupectl ${*@Q}"; }

vm_power_cut() {
    kill -9 "$VM_PID" 2> /dev/null
    await 10 vm_is_off
    exec {VM_IN}>&- {VM_OUT}>&-
}
vm_reboot() {
    printf 'systemctl reboot\0' >&"$VM_IN"
    await "$VM_LIMIT_S" vm_is_off
    vm_power_cut
    vm_boot
}

vm_done() { # EXIT-CODE
    vm_is_on || return 0
    [ "$FAILURES$1" = 00 ] || VM_LIMIT_S=30 vm 'echo w > /proc/sysrq-trigger; cat /proc/drbd; journalctl --no-pager -n 5000; cat /var/lib/troupe/*.log; iptables-save
        troupectl get nodes,pods,events -A -o wide --request-timeout=3s' > "$VM_DIR/machine.log" 2>&1
    vm_power_cut
}

# The first steps of docs/install.md.
vm_install() {
    # A root of another processor has only the files of its packages; dpkg does not know them.
    local force=; [ "$VM_ARCH" = "$(dpkg --print-architecture)" ] || force=--force-depends
    vm_needs "the packages are installed" vm "dpkg -i $force /debs/*.deb && mkdir -p /var/lib/troupe/images && cp /images/* /usr/share/troupe/images/busybox.tar /var/lib/troupe/images"
}
vm_node_is_ready() { vm_until 'troupectl get node vm --no-headers | grep -w Ready'; }
