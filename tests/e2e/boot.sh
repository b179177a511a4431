# shellcheck shell=bash
# boot - a host of the lab as a machine that systemd boots, with a root of its own. Sourced after lab.sh.
#
#   lab_new; host_add m1 11; boot "commands"      they fill the current folder, the new root
#   inside systemctl …                            run a program there; `ctl` is its troupectl
#   BOOTED=m2 boot …; BOOTED=m2 inside …          another host than m1
#   power_cut m1; boot_again                      the commands run again, and systemd starts the enabled units
BOOTED=m1
SYSTEMD=/lib/systemd/systemd
boots() { INIT_PID["$BOOTED"]=$(pgrep -P "$outer") && [ "$(inside cat /proc/1/comm)" = systemd ] && inside systemctl is-active basic.target; }
inside() { nsenter -t "${INIT_PID[$BOOTED]}" -a --wd "$@"; }
ctl() { inside troupectl "$@"; }
main_pid() { inside systemctl show troupe -p MainPID --value; }
is_another() { local p; p=$(main_pid); [ "$p" != 0 ] && [ "$p" != "$1" ] && [ "$(inside systemctl is-active troupe)" = active ]; }
containers() { ctl get pods -o jsonpath='{range .items[*]}{.status.containerStatuses[*].containerID} {.status.containerStatuses[*].restartCount}{"\n"}{end}' | sort; }

# The machine sees no cgroups but its own. Its network is that of the host, whose first process ends here.
boot() { # COMMANDS
    power_cut "$BOOTED"
    ends_without_cluster "systemd runs Troupe in a root of its own"
    mkdir "$WORK/$BOOTED/root"
    cat > "$WORK/$BOOTED/boot" << Y
set -e
mount --make-rprivate /
mount -t tmpfs root $WORK/$BOOTED/root
cd $WORK/$BOOTED/root
$1
mkdir -p proc sys dev run tmp old
echo $(tr -d - < /proc/sys/kernel/random/uuid) > etc/machine-id   # without one systemd enables all it finds
echo $BOOTED > etc/hostname
mount --rbind /dev dev; mount -t proc proc proc; mount -t sysfs sysfs sys
[ ! -e $WORK/$BOOTED/boot-id ] || mount --bind $WORK/$BOOTED/boot-id proc/sys/kernel/random/boot_id
if [ -e /sys/fs/cgroup/cgroup.controllers ]; then mount -t cgroup2 cgroup sys/fs/cgroup
else
    mount -t tmpfs cgroup sys/fs/cgroup
    awk '\$2 ~ "^/sys/fs/cgroup/" {print \$2, \$3, \$4}' /proc/mounts | while read -r at type options; do
        options=\$(echo "\$options" | tr , '\n' | grep -vE '^(rw|ro|(rel|no)atime|no(suid|dev|exec)|xattr|release_agent=.*)\$' | paste -sd,)
        mkdir ".\$at"; mount -t "\$type" \${options:+-o "\$options"} cgroup ".\$at"
    done
fi
pivot_root . old; umount -l old
exec env -i container=lab PATH=/usr/local/bin:/usr/bin:/usr/sbin:/bin:/sbin $SYSTEMD --unit=\$1
Y
    cat > "$WORK/$BOOTED/plug" << Y
[ -e /sys/fs/cgroup/cgroup.controllers ] && mkdir -p /sys/fs/cgroup/$LAB-$BOOTED
# A new cpuset takes no process before it has processors and memory: the hosts would share their parent's.
own=/sys/fs/cgroup/cpuset/$LAB-$BOOTED
for f in cpuset.cpus cpuset.mems; do [ ! -e \$own/\$f ] || cat \$own/../\$f > \$own/\$f; done
for c in /sys/fs/cgroup/$LAB-$BOOTED /sys/fs/cgroup/*/$LAB-$BOOTED; do echo \$\$ > \$c/cgroup.procs; done 2> /dev/null
target=\$1; shift
exec unshare -m -u -i -p -C -f "\$@" sh $WORK/$BOOTED/boot \$target
Y
    start_systemd basic.target
    ok "systemd boots a machine"
}
start_systemd() { # TARGET [OPTION-OF-UNSHARE…]
    nsenter --net="/run/netns/$LAB-$BOOTED" sh "$WORK/$BOOTED/plug" "$@" > "$WORK/$BOOTED/boot.log" 2>&1 < /dev/null & disown $!
    outer=$!
    until_true 30 boots > /dev/null || { not_ok "systemd boots a machine"; sed 's/^/#   /' "$WORK/$BOOTED/boot.log"; exit 1; }
}
# The machine gets what a new kernel has: a boot id, a monotonic clock at zero, no cgroups, and a network
# without addresses, routes and rules. Its eth0 keeps the MAC.
boot_again() {
    local ns=$LAB-$BOOTED mac uptime_s
    mac=$(ip netns exec "$ns" cat /sys/class/net/eth0/address)
    ip -n "$ns" link del eth0; ip netns del "$ns"; ip netns add "$ns"
    ip link add eth0 address "$mac" netns "$ns" type veth peer name "p-$BOOTED" netns "$LAB-lan"
    ip -n "$LAB-lan" link set "p-$BOOTED" master br0 up; ip -n "$ns" link set eth0 up; ip -n "$ns" link set lo up
    find /sys/fs/cgroup -depth -type d -path "*/$ns/*" -delete 2> /dev/null
    cat /proc/sys/kernel/random/uuid > "$WORK/$BOOTED/boot-id"
    uptime_s=$(python3 -c 'import time; print(int(time.monotonic()))')
    start_systemd multi-user.target --time --monotonic "-$uptime_s" --boottime "-$uptime_s"
}
