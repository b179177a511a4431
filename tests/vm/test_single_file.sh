#!/usr/bin/env bash
# The single file on Debian's own kernel under systemd, on a machine that has none of a node's packages: installed, used,
# upgraded with a bad and a good file, and removed.
#
#   tests/vm/test_single_file.sh [RELEASE [ARCH]]       default: trixie amd64
# TROUPE_TEST_FILE=PATH: take this file instead of building one.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../e2e/lab.sh"
# shellcheck source=tests/e2e/bare.sh
. "$here/tests/e2e/bare.sh"
# shellcheck source=tests/vm/vm.sh
. "$here/tests/vm/vm.sh"
vm_begin "${1:-trixie}" "${2:-amd64}"
files=$VM_DIR/files/files file=${TROUPE_TEST_FILE:-$WORK/troupe-linux-$VM_ARCH}
[ -e "$file" ] || vm_needs "scripts/package makes the file" "$here/scripts/package" --only file --arch "$VM_ARCH" --out "$WORK"
install -D "$file" "$files/troupe"
bare_rename "$files" second
bare_spoil "$files" crashing "$BARE_CRASHES"
bare_objects > "$files/web.yaml"
vm_make_disk
vm_boot
note "$(vm 'uname -rm; systemctl --version | head -n 1' | paste -sd ';')"
check "the machine has none of a node's programs" vm 'finds_nothing type -p containerd runc crun iptables nft haproxy'

IP_OF[vm]=$VM_IP
runs_from() { vm 'readlink "/proc/$(systemctl show --value -p MainPID troupe)/exe"'; }
container() { ctl get pods -o 'jsonpath={.items[0].status.containerStatuses[0].containerID}'; }
check_text "install names the next step" 'systemctl enable --now troupe' "$(vm /files/troupe install)"
vm_needs "that starts a cluster" vm 'mkdir -p /etc/troupe && echo "standInImages: true" >> /etc/troupe/config.yaml && systemctl enable --now troupe'
vm_needs "the node is Ready" vm_node_is_ready
vm 'troupectl create -f /files/web.yaml' > /dev/null
vm_needs "a pod answers through an Ingress" until_true "$VM_LIMIT_S" bare_answers vm
check "it runs with the file's crun" vm "grep 'container runtime: crun, with cgroup v2' /var/lib/troupe/troupe.log"
first=$(runs_from) before=$(container)

check_text "a version that cannot start goes back" 'it runs its old version again' "$(vm troupe upgrade /files/crashing)"
check_same "systemd runs the first version" "$first" "$(runs_from)"
vm_until 'troupe upgrade --check' > /dev/null
check "an upgrade" vm troupe upgrade /files/second
check_text "systemd runs the new version" -second/bin/troupe "$(runs_from)"
check "the container was not restarted" test "$(container)" = "${before:-none}"
vm_power_cut; vm_boot
check_text "after a power cut the new version starts" -second/bin/troupe "$(runs_from)"
check "and the pod answers" until_true "$VM_LIMIT_S" bare_answers vm

check_text "uninstall keeps the store" ' /var/lib/troupe/store$' "$(vm troupe uninstall --yes)"
check "unit, programs and processes are gone" vm 'fails_with "No files found" systemctl cat troupe && test ! -e /opt/troupe && finds_nothing pgrep "troupe|containerd|httpd" && finds_nothing pgrep haproxy'
