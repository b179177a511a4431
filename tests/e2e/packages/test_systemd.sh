#!/usr/bin/env bash
# The unit for systemd under a real systemd: it starts what is installed, starts it again when its process
# dies or hangs, and stops it; pods run through all of it.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../boot.sh"
lab_new
[ -x $SYSTEMD ] || { skip "$0" "no systemd here"; exit 0; }
host_add m1 11; images || exit 1; lab_kubelet m1

# Its programs are this machine's, /etc is a copy without the services, all else is empty.
boot "mkdir -p usr var/lib/troupe/images
cp -a /bin /sbin /lib* /etc .
rm -rf etc/systemd/system/*
mount --rbind /usr usr
mount -t tmpfs local usr/local
cmake --install '$here/build/release' --prefix usr/local > /dev/null
mkdir -p etc/troupe etc/systemd/system/troupe.service.d
cp $WORK/m1/config/* etc/troupe; cp $WORK/m1/data/images/* var/lib/troupe/images
printf '[Service]\nWatchdogSec=2s\n' > etc/systemd/system/troupe.service.d/soon.conf"

attempts() { inside systemctl show --value -p NRestarts troupe; }
passes_start_limit() { [ "$(attempts)" -ge 6 ]; }
waits_for() { grep "the start of Troupe waits.*$1" <<< "$(inside troupe status 2>&1)"; } # REGEX
boot_unit() { inside troupe down > /dev/null; inside sh -ec "$1; systemctl reset-failed; systemctl start --no-block troupe"; } # COMMANDS
change_unit() { printf '%s\n' '[Service]' "$@" | inside sh -c 'cat > /etc/systemd/system/troupe.service.d/test.conf; systemctl daemon-reload'; } # LINE…

# ---- what the first start waits for ------------------------------------------------------------------------------
inside sh -c "rm -f /etc/resolv.conf; echo nameserver $NET.1 > /etc/resolv.conf; systemctl -q enable troupe"
if faketime=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1 2> /dev/null); then
    in_1970=("LD_PRELOAD=$faketime" "FAKETIME=-$((EPOCHSECONDS - 86400))" FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1)
    change_unit "Environment=${in_1970[*]}"
    boot_unit 'mount -t tmpfs shm /dev/shm' # libfaketime leaves files there
    check "status names a clock that is not set" until_true 30 waits_for 'the clock shows 1970'
    check_text "troupe up -d does not wait for it" 'the clock shows 1970' "$(inside timeout "$(limit_s 10)" env "${in_1970[@]}" troupe up -d 2>&1)"
fi
inside troupe down > /dev/null
change_unit StandardOutput=append:/var/log/troupe.out
boot_unit 'echo tokenFile: /mnt/tokens > /etc/troupe/config.yaml'
check "and a missing file of a setting, also in a unit without the journal" until_true 30 waits_for /mnt/tokens
inside troupe down > /dev/null
change_unit ExecStart= 'ExecStart=troupe run -f /etc/named.yaml --data /tmp/named --node master-1'
inside tee /etc/named.yaml < "$here/configs/three-masters.yaml" > /dev/null
boot_unit 'rm /etc/troupe/config.yaml'
check "and a master's name that cannot be resolved" until_true 30 waits_for MASTER-1
inside troupe down > /dev/null
change_unit

# ---- the unit ----------------------------------------------------------------------------------------------------
back() { ctl get node m1 --no-headers | grep -qw Ready && [ "$(containers)" = "$pods" ]; }
check "systemctl enable --now troupe" inside systemctl enable --now troupe
check_text "it has said that the cluster is ready" "^Status: (running|serving)$" "$(inside systemctl show troupe -p StatusText | sed 's/StatusText=/Status: /')"
ctl create deployment web --image=nginx --replicas=2 > /dev/null
check "pods run" ctl rollout status deployment/web --timeout=30s
pods=$(containers)
ctl expose deployment web --port=80 > /dev/null
ctl create -f - > /dev/null <<< '{kind: Ingress, apiVersion: networking.k8s.io/v1, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}'
serves() { from_lan curl -fsS --max-time "$(limit_s 3)" -o /dev/null "http://${IP_OF[m1]}/"; }
await 15 serves
haproxy=$(inside pgrep -nx haproxy)
victim=$(main_pid); inside kill -9 "$victim"
until_true 10 is_another "$victim" > /dev/null && until_true 10 back > /dev/null && ok "its process dies: started again, the same containers run" || not_ok "its process dies: started again, the same containers run"
victim=$(main_pid); inside kill -STOP "$victim"
until_true 20 is_another "$victim" > /dev/null && until_true 10 back > /dev/null && ok "its process hangs: the watchdog does the same" || not_ok "its process hangs: the watchdog does the same"
check "systemctl stop troupe" inside systemctl stop troupe
check_text "nothing of it is left but containerd and the pods" "^containerd nginx$" "$(inside ps -e -o comm= | grep -E '^(troupe|exe|containerd|nginx)$' | sort -u | paste -sd' ')"
check "an Ingress is still served" serves
check "systemctl start troupe" inside systemctl start troupe
until_true 10 back > /dev/null && ok "it takes them over" || not_ok "it takes them over"
await 15 ctl get actor ingress/m1 && check_text "and the same HAProxy" "^$haproxy$" "$(inside pgrep -nx haproxy)"

# ---- the manual's commands ---------------------------------------------------------------------------------------
state() { inside systemctl is-active troupe; }
check "the log is in troupe.log, with the lines of the child processes" inside grep -q ' kubelet/m1: ' /var/lib/troupe/troupe.log
check_text "and in the journal" ' kubelet/m1: ' "$(inside journalctl -u troupe --no-pager -o cat)"
check "troupe down" inside troupe down
check_text "stops the unit" '^inactive$' "$(state)"
check "troupe up -d" inside env SUDO_UID=1234 troupe up -d --max-pods 77
check_text "starts the unit, and returns when it serves" '^active serving$' "$(state) $(inside systemctl show --value -p StatusText troupe)"
check_text "the kubeconfig belongs to the user who called sudo" '^1234$' "$(inside stat -c %u /run/troupe/kubeconfig)"
check "the unit has the flag" ctl wait node/m1 --for='jsonpath={.status.capacity.pods}=77' --timeout="$(limit_s 30)s"
victim=$(main_pid)
check_text "a second start is refused" 'already running' "$(inside troupe up -d 2>&1)"
check_text "and changes nothing" "^$victim$" "$(main_pid)"
inside kill -STOP "$victim"
check "troupe down stops a process that hangs" inside troupe down --wait 1
check_text "and systemd does not start it again" '^(inactive|failed)$' "$(state)"
inside sh -c 'mv /var/lib/troupe/store /var/lib/troupe/kept && touch /var/lib/troupe/store'
check_text "a start that fails prints its cause" '^troupe up: process main: .*/var/lib/troupe/store' "$(inside troupe up -d 2>&1)"
check_text "and is not repeated" '^(inactive|failed)$' "$(state)"
inside sh -c 'rm /var/lib/troupe/store && mv /var/lib/troupe/kept /var/lib/troupe/store'
check_text "options that the unit lacks start Troupe without it" "runs without it" "$(inside troupe up -d --node m1 2>&1)"
inside troupe down > /dev/null
check "troupe up -d returns to the unit" inside troupe up -d
await 60 back && check_text "with the same containers" '^active$' "$(state)"

# ---- a cluster of several machines -------------------------------------------------------------------------------
check "troupe init starts the first master by the same unit" inside troupe init
check_text "it serves when the command returns" '^serving$' "$(inside systemctl show --value --property=StatusText troupe)"
check_text "and with the machine" "^active enabled$" "$(inside systemctl is-active troupe) $(inside systemctl is-enabled troupe)"
check "its pods run on" back
check_text "the node agrees with the API" 'm1: agrees with the API' "$(inside troupe check --no-traffic --wait "$(limit_s 30)" 2>&1)"

# ---- what comes late at a boot -----------------------------------------------------------------------------------
boot_unit "echo nodeIP: ${IP_OF[m1]} >> /etc/troupe/config.yaml; ip addr del ${IP_OF[m1]}/24 dev eth0"
check "status names a fixed address that is missing" until_true 30 waits_for "does not have the address ${IP_OF[m1]}"
check "systemd does not give up" until_true 60 passes_start_limit
check_text "the log has the cause once" '^1$' "$(inside grep -c 'does not have the address' /var/lib/troupe/troupe.log)"
inside sh -ec "ip addr add ${IP_OF[m1]}/24 dev eth0; ip route add default via $NET.1"
check "the master serves when it has come" until_true 30 back

boot_unit "ip addr del ${IP_OF[m1]}/24 dev eth0; ip addr add $NET.99/24 dev eth0"
await 30 waits_for 'does not have the address'
check "a start with another address" inside troupe up -d --node-ip "$NET.99"
check_text "ends the unit's attempts" '^(inactive|failed)$' "$(state)"
inside troupe down > /dev/null
inside sh -ec "ip addr flush dev eth0; ip addr add ${IP_OF[m1]}/24 dev eth0; ip route add default via $NET.1"
check "and a start can take that address back" inside troupe up -d --node-ip auto

boot_unit 'mkdir /disk; mount -t tmpfs disk /disk; cp -a /var/lib/troupe/pki/. /disk; chmod 700 /disk; mount --bind /disk /var/lib/troupe/pki'
await 30 back
boot_unit 'umount /var/lib/troupe/pki'
check "status names a disk that is not mounted" until_true 30 waits_for 'pki.* is not mounted'
inside mount --bind /disk /var/lib/troupe/pki
check "the master serves when it is mounted" until_true 30 back

boot_unit 'umount /var/lib/troupe/pki'
await 30 waits_for 'is not mounted'
check "troupe down ends a wait" inside troupe down
check_text "for systemd, too" '^(inactive|failed)$' "$(state)"
inside mount --bind /disk /var/lib/troupe/pki
check_text "and status no longer names it" '^troupe status: Troupe is not running' "$(inside troupe status 2>&1)"
check "troupe up -d" inside troupe up -d
inside troupe down > /dev/null
inside umount /var/lib/troupe/pki
check "troupe reset" inside troupe reset --yes
check_text "leaves neither" "^inactive disabled$" "$(inside systemctl is-active troupe) $(inside systemctl is-enabled troupe)"

# ---- a late disk with the configuration and the data, which /etc/fstab does not list -----------------------------
mount_both() { inside sh -ec 'mount --bind /both/etc /etc/troupe; mount --bind /both/data /var/lib/troupe'; }
inside sh -ec 'mkdir /both; mount -t tmpfs both /both; mkdir /both/etc /both/data; cp /etc/troupe/kubelet.yaml /both/etc'
mount_both
check "a cluster on that disk" inside sh -ec 'troupe up -d; troupectl create configmap kept; troupe down; troupe reset --yes --keep-data'
boot_unit 'umount /etc/troupe; rm -r /etc/troupe/*; cp -a /both/etc/. /etc/troupe'
check "a start does not take an earlier copy of the configuration" until_true 30 waits_for '/etc/troupe was on a disk'
boot_unit 'umount /var/lib/troupe; rm -r /etc/troupe/* /var/lib/troupe/*'
check "it waits without any record in both folders" until_true 30 waits_for '/etc/troupe was on a disk'
check_text "init founds nothing meanwhile" 'is not mounted' "$(inside troupe init 2>&1)"
inside troupe accept loss /etc/troupe > /dev/null
check "the data are still needed after the loss of the configuration" until_true 30 waits_for ': /var/lib/troupe was on a disk'
check_empty "nothing is written below the mount points" inside find /etc/troupe /var/lib/troupe -mindepth 1
mount_both
check "the cluster serves when the disk has come" until_true 30 ctl get configmap kept
check "troupe reset" inside sh -ec 'troupe down; troupe reset --yes'
check_empty "leaves no record in /etc" inside find /etc -maxdepth 1 -name 'troupe-*.disks'
[ "$FAILURES" = 0 ] || inside journalctl -u troupe -n 40 --no-pager -o cat | sed 's/^/#   /'
