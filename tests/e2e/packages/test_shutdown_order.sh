#!/usr/bin/env bash
# A shutdown under a real systemd: pods end before the units that serve their disks and networks.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/boot.sh
. "$(dirname "$0")/../boot.sh"
lab_new
{ [ -x "$SYSTEMD-logind" ] && command -v dbus-daemon > /dev/null; } || { skip "$0" "needs systemd-logind and dbus"; exit 0; }
host_add m1 11; images || exit 1; lab_kubelet m1
mkdir "$WORK/out" "$WORK/units"

unit() { # NAME ORDER
    printf '[Unit]\n%b\n[Service]\nType=oneshot\nRemainAfterExit=true\nExecStart=/bin/true\nExecStop=/bin/sh -c "echo %s >> /out/order"\n' "$2" "$1" > "$WORK/units/$1.service"
}
unit storage 'DefaultDependencies=no\nWants=remote-fs-pre.target\nBefore=remote-fs-pre.target shutdown.target\nConflicts=shutdown.target' # as open-iscsi
unit vpn ''
# The last step of a shutdown is left out, so that the machine can be used again.
printf '[Unit]\nDefaultDependencies=no\nRequires=shutdown.target\nAfter=shutdown.target\n' > "$WORK/units/poweroff.target"
printf '[Unit]\nDefaultDependencies=no\n' > "$WORK/units/reboot.target" # a shutdown that stops nothing

boot "mkdir -p usr out var/lib/troupe/images
cp -a /bin /sbin /lib* /etc .
rm -rf etc/systemd/system/*
mount --rbind /usr usr; mount -t tmpfs local usr/local; mount --bind $WORK/out out
mkdir -p etc/troupe usr/local/bin
cp '$BIN/troupe' '$BIN/troupectl' usr/local/bin; cp '$here/configs/troupe.service' $WORK/units/* etc/systemd/system
cp $WORK/m1/config/* etc/troupe; cp $WORK/m1/data/images/* var/lib/troupe/images"

order_is() { xargs < "$WORK/out/order" | grep -xE -- "$1"; }
has_lock() { inside systemd-inhibit --list --no-pager | grep 'Troupe.*shutdown.*delay'; }
waits_long() { inside busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager InhibitDelayMaxUSec | grep -x 't 255000000'; }
has_started() { order_is start && m1_ready; }
has_stopped() { inside systemctl is-active poweroff.target; }

inside systemctl start dbus systemd-logind storage vpn remote-fs.target troupe
await 60 ctl get serviceaccount default
# It needs longer than logind waits by default.
ctl create -f - > /dev/null << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {volumes: [{name: d, hostPath: {path: /out}}], containers: [{name: c, image: busybox, volumeMounts: [{name: d, mountPath: /d}],
  command: [sh, -c, 'trap "sleep 7; echo saved >> /d/order; exit" TERM; echo start >> /d/order; sleep 3600 & wait']}]}}
Y
await 60 has_started
check "the node holds an inhibitor lock" until_true 30 has_lock
check "and logind waits as long as pods may need" until_true 30 waits_long

inside systemctl reboot
check "after a shutdown that has not happened the pod runs again" until_true 60 order_is 'start saved start'
check "and the lock is held again" until_true 30 has_lock

inside systemctl poweroff; await 60 has_stopped
check "a pod ends before any unit stops" order_is 'start saved start saved (storage vpn|vpn storage)'

: > "$WORK/out/order"
inside systemctl stop poweroff.target; inside systemctl start storage remote-fs.target troupe
await 60 has_started
inside systemctl start --no-block poweroff.target; await 60 has_stopped
check "without logind it ends before the logout from iSCSI" order_is 'start saved storage'

# With KillUserProcesses, logind stops the scope of a session after its hangup. The restore is held in its last phase.
inside systemctl stop poweroff.target; inside systemctl start dbus troupe
await 60 inside troupe backup /out/one.backup
inside mkdir /etc/systemd/system/troupe.service.d
inside sh -c 'printf "[Service]\nExecStartPre=/bin/sh -c \"until [ -e /out/go ]; do sleep 0.2; done\"\n" > /etc/systemd/system/troupe.service.d/hold.conf; systemctl daemon-reload'
inside systemd-run -q --scope --unit session-7 sh -c 'echo $$ > /out/pid; exec troupe restore /out/one.backup --yes' > /dev/null 2>&1 & JOBS+=($!)
await 120 inside grep -x '# phase: starting Troupe' /run/troupe/command.log
check_text "status names a command that runs" 'troupe restore .* is running, in the phase' "$(inside troupe status 2>&1)"
inside kill -HUP "$(< "$WORK/out/pid")"; wait "${JOBS[-1]}"
inside systemctl stop session-7.scope 2> /dev/null; touch "$WORK/out/go"
check "a restore outlives the end of its session" until_true 60 inside grep -x '# exit: 0' /run/troupe/command.log
[ "$FAILURES" = 0 ] || inside tail -n 30 /var/lib/troupe/troupe.log | sed 's/^/#   /'
