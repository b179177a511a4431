#!/usr/bin/env bash
# The usual folders are moved, replaced by empty ones, or on disks that come late. No start may found a cluster, use
# outdated data or give up, and each refusal must have advice that works. A bind mount stands for a disk.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/boot.sh
. "$(dirname "$0")/../boot.sh"
lab_new
[ -x "$SYSTEMD" ] || { skip "$0" "no systemd here"; exit 0; }
DATA=/var/lib/troupe

install_machine() { # HOST LAST-BYTE
    local root=$WORK/$1/system unit
    host_add "$1" "$2"
    mkdir -p "$root"/{usr,var/lib,disks,mnt/disk,srv}
    cp -a /bin /sbin /lib* /etc "$root"
    rm -rf "$root"/etc/systemd/system/* "$root"/etc/troupe*; : > "$root/etc/fstab"
    cp --remove-destination "$WORK/resolv.conf" "$root/etc"
    cp "$here/configs/troupe.service" "$root/etc/systemd/system"
    for unit in getty.target dbus.service systemd-logind.service; do ln -s /dev/null "$root/etc/systemd/system/$unit"; done
    BOOTED=$1 boot "mount --bind $root .; cd $WORK/$1/root
mount --rbind /usr usr; mount -t tmpfs local usr/local; mkdir usr/local/bin; mount --bind -o ro '$BIN' usr/local/bin"
}
typed() { inside timeout "$(limit_s 60)" sh -ec "$1" 2>&1 < /dev/null; } # COMMANDS
given() { local out; out=$(typed "$1") || { not_ok "$1"; note "${out//$'\n'/$'\n# '}"; }; } # COMMANDS
says() { check_text "$1" "$2" "$(typed "$3")"; }                                          # WHAT REGEX COMMANDS
switch_off() { given "troupe down; troupe reset --yes --keep-data"; }
found() { given "systemctl enable --now troupe; troupectl create configmap mine; troupe backup /srv/backup"; }
list_disk() { given "echo '/dev/disk/by-label/late $1 ext4 nofail 0 0' > /etc/fstab"; } # POINT
has_own_cluster() { ctl get configmap mine; }
is_waiting() { grep "waits, and is repeated: .*${1:-not mounted}" <<< "$(typed "troupe status")"; } # [REGEX]
waits_and_returns() { # WHAT COMMANDS-THAT-MOUNT
    given "systemctl reset-failed; systemctl start --no-block troupe"
    check "$1: the unit waits" until_true 10 is_waiting
    given "$2"
    check "... and then serves the same cluster" until_true 20 has_own_cluster
}
start_over() {
    switch_off
    given "systemctl disable troupe; systemctl reset-failed; : > /etc/fstab; cd \$(mktemp -d /var/lib/old-XXXXXX)
        umount -q /etc/troupe || true; umount -q $DATA || true; umount -q /mnt/disk || true
        mkdir etc; mv /etc/troupe* etc || true; mv $DATA /disks /mnt /srv .; mkdir -p /disks /mnt/disk /srv"
}
install_machine m1 11

# systemd makes the missing source of a bind mount, so a late disk gives empty folders.
given "mkdir -p /etc/troupe $DATA /disks/etc /disks/data; mount --bind /disks/etc /etc/troupe; mount --bind /disks/data $DATA"
found; switch_off
given "mkdir /mnt/disk/etc /mnt/disk/data; mount --bind /mnt/disk/etc /etc/troupe; mount --bind /mnt/disk/data $DATA"
says "empty folders in the place of both found nothing" "Another disk or folder is there" "troupe up -d"
says "... nor does init" "Another disk or folder is there" "troupe down; troupe init"
given "troupe down; troupe reset --yes"
check "... until a reset" typed "troupe up -d"
switch_off; given "umount /etc/troupe $DATA; cp -a /disks/data /disks/old; troupe up -d; troupe down; troupe reset --yes --keep-data"

given "mount --bind /disks/old $DATA"
says "a restore refuses an outdated copy" "^troupe restore: $DATA is an outdated copy" "troupe restore /srv/backup --yes"
says "... and so does a recovery" "^troupe recover: $DATA is an outdated copy" "troupe recover --yes"
check "... and their advice works" typed "troupe accept data; troupe restore /srv/backup --yes"
switch_off; given "umount $DATA"; start_over

given "mkdir $DATA /disks/data /srv/config; mount --bind /disks/data $DATA
    troupe up -d --config-dir /srv/config; troupectl create configmap mine; systemctl enable troupe"
switch_off; given "umount $DATA"
waits_and_returns "a late data folder that names the configuration" "mount --bind /disks/data $DATA"
switch_off; given "umount $DATA; mkdir /disks/empty; mount --bind /disks/empty $DATA"
waits_and_returns "an empty disk in its place" "umount $DATA; mount --bind /disks/data $DATA"
start_over

given "mkdir -p /etc/troupe $DATA /disks/etc /disks/data; mount --bind /disks/etc /etc/troupe; mount --bind /disks/data $DATA"
found; switch_off
check "folders that were emptied on the same disks are a new machine" typed "find /etc/troupe $DATA -mindepth 1 -delete; troupe up -d"
switch_off; given "umount /etc/troupe $DATA; mkdir /disks/new-etc /disks/new-data; mount --bind /disks/new-etc /etc/troupe; mount --bind /disks/new-data $DATA"
says "a restore asks before it uses new disks" "accept loss /etc/troupe" "troupe restore /srv/backup --yes"
check "... and its advice works" typed "troupe accept loss /etc/troupe; troupe accept loss $DATA; troupe restore /srv/backup --yes"
check "... with the former objects" until_true 20 has_own_cluster
switch_off; given "umount /etc/troupe $DATA; systemctl enable troupe; troupe accept loss /etc/troupe; troupe accept loss $DATA"
says "a boot founds no cluster after both folders were given up" "join --replace" \
    "systemctl reset-failed; systemctl start troupe || systemctl show troupe -p StatusText; journalctl -u troupe -n 20"
check "... and leaves the data folder without a store" typed "troupe down; test ! -e $DATA/store"
for command in status check "up -d" init import; do says "... and $command names the cures" "join --replace" "troupe $command"; done
check "... until a reset" typed "test ! -e $DATA/store; troupe reset --yes; troupe up -d"
start_over

found; switch_off
given "cp -a /etc/troupe /disks/etc; cp -a $DATA /disks/data; mount --bind /disks/etc /etc/troupe; mount --bind /disks/data $DATA; troupe up -d"
switch_off; given "umount /etc/troupe $DATA; troupe accept loss /etc/troupe"
says "the former data below a mount point do not end the wait for its disk" "$DATA, which is not mounted" "troupe up -d"
given "troupe down"; start_over

given "mkdir -p $DATA/volumes/pvc-1"
found; switch_off
given "mv $DATA/volumes /disks/volumes; mkdir $DATA/volumes"; list_disk $DATA/volumes
waits_and_returns "volumes that have just moved to a late disk" "mount --bind /disks/volumes $DATA/volumes"
switch_off; given "umount -q $DATA/volumes || true"; start_over

found
given "troupe node stop; troupe down; cp -a $DATA /disks/copy; mount --bind /disks/copy $DATA"
check "status accepts a copy that was made after the pods had ended" prints_no_line "was replaced" typed "troupe status || true"
start_over

given "mkdir $DATA"; list_disk $DATA/volumes
says "a first start asks for the disk of the volumes" "volumes, which is not mounted" "troupe up -d"
says "... and so does an import" "volumes, which is not mounted" "troupe import"
given ": > /etc/fstab; ln -s /mnt/disk/config /etc/troupe"
says "a restore names a link to a lost configuration" "mkdir -p /mnt/disk/config" "troupe restore /srv/backup --yes"
start_over

found; switch_off
given "mount --bind /disks /mnt/disk; cp -a /etc/troupe /mnt/disk/config; troupe up -d --config-dir /mnt/disk/config"
switch_off; given "umount /mnt/disk"
waits_and_returns "a late configuration in another place" "mount --bind /disks /mnt/disk"
start_over

found; switch_off
given "mv $DATA /disks/data; ln -s /mnt/disk/data $DATA"; list_disk /mnt/disk
waits_and_returns "a data folder that has just moved to a late disk" "mount --bind /disks /mnt/disk"
switch_off; given "mount -o remount,bind,ro /mnt/disk; systemctl start --no-block troupe"
check "a read-only disk: the unit waits" until_true 10 is_waiting "Read-only"
given "mount -o remount,bind,rw /mnt/disk"
check "... and then serves the same cluster" until_true 20 has_own_cluster
switch_off; given "mv /disks/data /disks/lost"
says "a restore names a link to a lost data folder" "mkdir -p /mnt/disk/data" "troupe restore /srv/backup --yes"
check "... and its advice works" typed "mkdir -p /mnt/disk/data; troupe restore /srv/backup --yes"
start_over

found; switch_off
given "mv $DATA/store /disks/store; ln -s /mnt/disk/store $DATA/store"; list_disk /mnt/disk
for command in "store rebuild --yes" "store recover --yes" "accept store $DATA/store" "snapshot restore /srv/backup" "image import /srv/backup"; do
    says "$command names the missing disk" "not mounted" "troupe $command"
done
waits_and_returns "a store that has just moved to a late disk" "mount --bind /disks /mnt/disk"
switch_off; given "umount /mnt/disk; : > /etc/fstab; troupe accept loss /mnt/disk; troupe restore /srv/backup --yes"
switch_off; given "mount --bind /disks /mnt/disk"
says "a store on a disk that was given up is refused" "$DATA/store is an outdated copy" "troupe up -d"
check "... until it is accepted" typed "troupe down; troupe accept data; troupe up -d"
start_over

install_machine m2 12
line=$(typed "troupe init --master-token" | join_line)
BOOTED=m2
list_disk $DATA
says "a replacement asks for a disk of fstab first" "not mounted" "troupe join $line --master --replace m2"
given ": > /etc/fstab; mkdir -p $DATA /disks/old /disks/new; mount --bind /disks/old $DATA; troupe join $line"
switch_off; given "umount $DATA; mount --bind /disks/new $DATA"
says "a worker with a new disk names its line" "join --replace" "troupe up -d"
given "troupe down"
check "a worker with a new disk needs its advice once" typed "troupe accept loss $DATA; troupe up -d"
given "troupe down; cp -a /etc/troupe /disks/etc; rm -r /etc/troupe/*; mount --bind /disks/etc /etc/troupe; troupe up -d"
switch_off; given "umount /etc/troupe $DATA; troupe accept loss /etc/troupe; troupe accept loss $DATA"
says "a worker that has given up both disks does not join as a new one" "join --replace" "troupe join $line"
mkdir "$WORK/m2/system$DATA/images"; cp "$here/build/images/pause.tar" "$WORK/m2/system$DATA/images" # the line waits for a ready node
replacement=$(BOOTED=m1 typed "troupe token create --replace m2" | replace_line m2)
check "... and its line replaces it" until_true 30 typed "troupe join $replacement"
given "troupe down; troupe reset --yes --delete-data"
BOOTED=m1 given "troupectl delete machine m2"
given "troupe join $line --master"
check "m2 votes" ctl wait --for=condition=StoreMember machine/m2 --timeout="$(limit_s 30)s"
switch_off; given "mv $DATA /etc/troupe/data-folders /srv"
says "a joined master without data and record makes no CA" "--replace m2" "troupe up -d; test ! -e $DATA/pki"
BOOTED=m1
given "troupe down; mv /etc/troupe /disks/etc; mkdir /etc/troupe; mount --bind /disks/etc /etc/troupe; systemctl start troupe"
given "troupe down; umount /etc/troupe"
says "a member names the late disk of its configuration" "/etc/troupe, which is not mounted" "troupe up -d"
given "rmdir /etc/troupe; mv /disks/etc /etc/troupe; systemctl reset-failed; systemctl start troupe"
given "troupe down; mv /etc/troupe/machines /srv"
says "init refuses one of two masters without its folder of machines" "--replace m1" "troupe init"
given "troupe down; mv /etc/troupe /srv/config"
says "... or without its configuration" "--replace m1" "troupe init"
