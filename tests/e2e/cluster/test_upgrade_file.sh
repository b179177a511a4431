#!/usr/bin/env bash
# `troupe upgrade FILE` on three masters and two workers under traffic: with files that fail, with a power cut at each
# step, and with a good file. UPGRADE_QUICK=1 has one master and one worker, and fewer faults.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/bare.sh
. "$here/tests/e2e/bare.sh"
QUICK=${UPGRADE_QUICK:-} MASTERS=(m1 m2 m3) WORKERS=(w1 w2)
[ -z "$QUICK" ] || MASTERS=(m1) WORKERS=(w1)
bare_new
export CTL_HOST=m1
t() { bare "$1" troupe "${@:2}" 2>&1; } # HOST VERB…
number=10
for h in "${MASTERS[@]}" "${WORKERS[@]}"; do bare_add "$h" $((number += 1)); bare "$h" "$FILE" install > /dev/null; done
read -ra line < <(t m1 init --master-token --workload | join_line)
for h in "${MASTERS[@]:1}"; do check "$h joins as a master" t "$h" join "${line[@]}" --master; done
for h in "${WORKERS[@]}"; do check "$h joins" t "$h" join "${line[@]}"; done
bare_objects | ctl create -f - > /dev/null
all_run() { ctl get daemonset web -o 'jsonpath={.status.numberReady}' | grep -x ${#HOSTS[@]}; }
await 90 all_run || exit 1
for h in "${HOSTS[@]}"; do await 60 bare_answers "$h" || exit 1; done

# ---- files of other versions --------------------------------------------------------------------------------------------
read -r _ _ FIRST ARCH _ < <(tail -c 128 "$WORK/files/troupe")
RELEASE=${FIRST%-*}
bare_spoil "$WORK/files" alien 'exit 1' riscv64
bare_spoil "$WORK/files" refusing 'printf "#!/bin/sh\nexit 1" > bin/troupe'
bare_spoil "$WORK/files" crashing "$BARE_CRASHES"
bare_spoil "$WORK/files" hanging 'printf "#!/bin/sh\n[ \$1 = upgrade-step ] || exec sleep 1000; echo ok" > bin/troupe'
bare_spoil "$WORK/files" podless 'printf "#!/bin/sh\nexit 1" > cni/bridge'
bare_spoil "$WORK/files" doorless 'printf "#!/bin/sh\nexit 1" > tools/haproxy'
for name in second applied third fourth; do bare_rename "$WORK/files" $name; done

all_have() { [ "$(for h in "${HOSTS[@]}"; do bare_version "$h"; done | uniq)" = "$1" ]; } # NAME
containers() { ctl get pods -o jsonpath='{range .items[*]}{.status.containerStatuses[0].containerID} {.status.containerStatuses[0].restartCount}{"\n"}{end}'; }
# Waits for as long as the command runs: sending the files and the backup take no fixed time.
await_during() { # PID CONDITION…
    until "${@:2}" > /dev/null; do kill -0 "$1" 2> /dev/null || return 1; wait_s 0.01; done
}
last_upgrade() { CTL_HOST=${MASTERS[-1]} ctl get upgrades.troupe.io -l troupe.io/created-by -o "jsonpath={.items[-1:]$1}"; } # PATH
has_ended_as() { last_upgrade .status.phase | grep -x "$1"; }
before=$(containers)
lab_tool load
for h in "${HOSTS[@]}"; do
    ip netns exec "$LAB-lan" "$WORK/load" "${IP_OF[$h]}" 80 1 "$WORK/$h/counts" "$WORK/$h/load.log" & JOBS+=($!)
done

# ---- refusals -----------------------------------------------------------------------------------------------------------
check_text "another file is refused" 'nothing was changed: /bin/busybox is not Troupe.s single file' "$(t m1 upgrade /bin/busybox)"
check_text "so is one for another processor" "m1 needs a file for $ARCH" "$(t m1 upgrade /files/alien)"
check_text "a worker cannot begin an upgrade" 'on a master' "$(t w1 upgrade /files/second)"
check_text "uninstall says how a machine leaves the cluster" 'troupectl delete machine m1' "$(t m1 uninstall < /dev/null)"
echo "nodeIP: $NET.99" > "$WORK/m1/root/etc/troupe/config.yaml"
check_text "a master that lacks its new address is not restarted" "would not start: .* $NET.99" "$(t m1 upgrade --check)"
rm "$WORK/m1/root/etc/troupe/config.yaml"
check_text "a program that does not run restarts nothing" 'no machine was restarted. m1: the new program does not run' "$(t m1 upgrade /files/refusing)"
echo 'maxPods: many' >> "$WORK/w1/root/etc/troupe/kubelet.yaml"
check_text "nor does a mistake in the configuration of a worker" 'no machine was restarted. w1: it would not start' "$(t m1 upgrade /files/second)"
sed -i '$d' "$WORK/w1/root/etc/troupe/kubelet.yaml"
echo 'evictionSoft: ["nodefs.available<99%"]' >> "$WORK/m1/root/etc/troupe/kubelet.yaml"
check_text "nor a disk without room above the threshold of eviction" 'm1: the disk of /opt/troupe needs' "$(t m1 upgrade /files/second)"
sed -i '$d' "$WORK/m1/root/etc/troupe/kubelet.yaml"

# ---- versions that fail -------------------------------------------------------------------------------------------------
STOPPED='stopped after 0 of . machines. m1: it runs its old version again. The new one has failed'
check_text "a version that cannot start goes back" "$STOPPED: it has exited" "$(t m1 upgrade /files/crashing)"
await 60 t m1 upgrade --check
t m1 upgrade /files/podless --timeout 1h > "$WORK/upgrade.out" &
command=$!
await_during $command bare m1 grep -qs serves /run/troupe/upgrade
await 60 last_upgrade .status.phase
bare m1 sh -c 'kill $(ps | awk "/troupe [u]pgrade .files/ {print \$1}")'
wait $command
check "an upgrade that is given up has ended its trial" until_true 120 has_ended_as Cancelled
check "so that its machine has gone back" all_have "$FIRST"
if [ -z "$QUICK" ]; then
    await 60 t m1 upgrade --check
    check_text "so does one that hangs" "$STOPPED: it was not healthy in time" "$(t m1 upgrade /files/hanging --timeout 10s)"
    await 60 t m1 upgrade --check
    check_text "and one that cannot start pods" "$STOPPED: it was not healthy in time; .*sandbox" "$(t m1 upgrade /files/podless --timeout 20s)"
    await 60 t m1 upgrade --check
    check_text "or HAProxy" "$STOPPED: it was not healthy in time; HAProxy" "$(t m1 upgrade /files/doorless --timeout 20s)"

    await 60 t m1 upgrade --check
    t m1 upgrade /files/second > "$WORK/upgrade.out" &
    command=$!
    await_during $command bare m1 sh -c 'grep -qs serves /run/troupe/upgrade && kill -ABRT $(ps | awk "/[-]-process m1.edge/ {print \$1}")'
    wait $command
    check_text "one process that crashes is enough" "$STOPPED: process m1/edge: killed by signal 6" "$(< "$WORK/upgrade.out")"
    await 60 t m1 upgrade --check
    echo "apiBindAddress: $NET.99" > "$WORK/m1/root/etc/troupe/config.yaml" # the host lacks it
    check_text "so is a master without HTTPS" "$STOPPED: .*HTTPS API" "$(t m1 upgrade /files/second --timeout 30s)"
    echo '{}' > "$WORK/m1/root/etc/troupe/config.yaml"
    t m1 down > /dev/null; t m1 up -d > /dev/null

    await 60 t m1 upgrade --check
    t m1 upgrade /files/hanging > /dev/null &
    check "a trial hangs" await_during $! bare m1 pidof sleep
    bare m1 sh -c 'kill -HUP $(ps | awk "/troupe [u]pgrade .files/ {print \$1}")'
    t m1 down > /dev/null
    check "troupe down ends a trial" until_true 30 finds_nothing bare m1 pidof sleep troupe
    check "and Troupe can be started again" t m1 up -d
fi
check "all machines have the first version" all_have "$FIRST"

# ---- a good version -----------------------------------------------------------------------------------------------------
await 60 t m1 upgrade --check
echo 'nodeIPv6: mistyped' >> "$WORK/w1/root/etc/troupe/kubelet.yaml"
check_text "a check shows the warnings of a machine" '^w1: .*nodeIPv6' "$(t m1 upgrade --check /files/second)"
said=$(t m1 upgrade /files/second)
sed -i '$d' "$WORK/w1/root/etc/troupe/kubelet.yaml"
check_text "so does the upgrade" '^w1: .*nodeIPv6' "$said"
check_text "the masters go first" "^${HOSTS[*]} All\$" "$(sed -n 's/: runs .*//p; s/^All machines run.*/All/p' <<< "$said" | xargs)"
check_text "after a backup" '^/var/lib/troupe/backups/before-.*-second.backup: .*verified$' "$said"
check "all machines have the new version" all_have "$RELEASE-second"
check_text "a second command restarts nothing" '^Nothing was changed: all machines run this file already.$' "$(t m1 upgrade /files/second | xargs)"
check "HAProxy is that of the new version" bare w1 sh -c 'for p in $(pidof haproxy); do readlink /proc/$p/exe; done | grep second'
check "no container was restarted" test "$before" = "$(containers)"
check_text "no request has failed" '^[1-9][0-9]* requests, 0 failed$' "$(cat "$WORK"/*/counts | awk '{all += $1; failed += $2} END {print all " requests, " failed " failed"}')"
check_text "the folders of failed versions are gone" "^$FIRST $RELEASE-second\$" "$(cd "$WORK/m1/root/opt/troupe" && echo "$RELEASE"-*)"

# ---- the object ---------------------------------------------------------------------------------------------------------
apply_upgrade() { # NAME FILE [FILE-OF-THE-CHECKSUM]
    ctl apply -f - > /dev/null <<< "{apiVersion: troupe.io/v1, kind: Upgrade, metadata: {name: $1}, spec: {node: m1, files: [
        {path: /files/$2, sha256: '$(sha256sum < "$WORK/files/${3:-$2}" | cut -d ' ' -f 1)'}]}}"
}
field_of() { ctl get "upgrade.troupe.io/$1" -o "jsonpath={$2}"; } # NAME PATH
apply_upgrade forged third second
check "an Upgrade fails if its file has another checksum" ctl wait --for=condition=Failed upgrade.troupe.io/forged --timeout=60s
check_text "and says so" '^nothing was changed: /files/third has another checksum' "$(field_of forged .status.message)"
apply_upgrade again second
check "one that has nothing to do is complete" ctl wait --for=condition=Complete upgrade.troupe.io/again --timeout=90s
rotation_of() { # TIME
    ctl apply -n kube-system -f - > /dev/null <<< "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: troupe-rotate-m9-1},
        spec: {holderIdentity: m9, renewTime: '$(date -u -d "$1" +%FT%T.000000Z)'}}"
}
waits_for_rotation() { rotation_of now; ctl delete upgrade.troupe.io again > /dev/null; apply_upgrade again second; wait_s 1; field_of again .status.waitingFor | grep 'rotate. on m9'; }
check "an Upgrade waits for a rotation" until_true 60 waits_for_rotation
rotation_of '1 minute ago'
check "but not for one that was killed" ctl wait --for=condition=Complete upgrade.troupe.io/again --timeout=90s
[ -z "$QUICK" ] || exit 0
apply_upgrade applied applied
runs_version() { bare_version "$1" | grep -q "$2"; } # HOST NAME
await 240 runs_version m1 applied
t m3 upgrade /files/applied > "$WORK/upgrade.out" &
command=$!
check_text "a rotation waits for an Upgrade" '^Waiting for upgrade.troupe.io/applied. All Secrets' "$(t m3 rotate secrets --timeout 120 | xargs)"
wait $command
check_text "the verb with the same file follows it" '^Following upgrade.troupe.io/applied. .* All machines run the new' "$(xargs < "$WORK/upgrade.out")"
check "kubectl has started that one, and sees its end" ctl wait --for=condition=Complete upgrade.troupe.io/applied --timeout=0
check "all machines have its version" all_have "$RELEASE-applied"

t w2 down > /dev/null
ctl delete node w2 > /dev/null
check_text "a worker that is away is named" '^w2 was left out' "$(t m2 upgrade /files/third)"
t w2 up -d > /dev/null
await 60 ctl wait --for=condition=Ready node/w2 --timeout=5s
check_text "the command for it keeps the first backup" '^keeping the backup' "$(t m2 upgrade /files/third)"
check "an upgrade keeps the folder from which shims run" test -x "$WORK/w1/root/opt/troupe/$FIRST/tools/crun"

# ---- a power cut at each step -------------------------------------------------------------------------------------------
kill "${JOBS[@]}"; JOBS=()
cut_power() { # HOST WHEN
    power_cut "$1"; host_power_on "$1"; bare_enter "$1"
    check "$1 starts after a power cut $2" t "$1" up -d
}
t m1 upgrade /files/fourth > "$WORK/upgrade.out" &
command=$!
await_during $command test -e "$WORK/w1/root/opt/troupe/$RELEASE-fourth/lib"
cut_power w1 "while it unpacks"
await_during $command grep -q 'making a backup' "$WORK/upgrade.out"
cut_power m1 "during the backup"
wait $command
await 240 runs_version m2 fourth
cut_power m2 "during its trial"
check "the upgrade has gone on without its command until then" until_true 120 has_ended_as Failed
check_text "and says why it has stopped" 'stopped after 1 of 5 machines. m2: it runs its old version again' "$(last_upgrade .status.message)"
await 90 all_run; await 60 t m1 upgrade --check

t m1 upgrade /files/fourth > "$WORK/upgrade.out" &
command=$!
await_during $command runs_version m2 fourth
bare m1 sh -c 'kill -HUP $(ps | awk "/troupe [u]pgrade .files/ {print \$1}")'
wait $command
await 240 runs_version m3 fourth
cut_power m1 "while it watches the trial of another machine"
check "the upgrade outlasts a hangup, and the loss of its master" until_true 400 has_ended_as Succeeded
power_cut w2; host_power_on w2; bare_enter w2
check "a machine starts after a power cut at the end" t w2 up -d
check "all machines have the new version" all_have "$RELEASE-fourth"
