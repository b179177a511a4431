#!/usr/bin/env bash
# Two masters and a witness of release 0.4.0 run under systemd, with the machine's containerd. They are upgraded by hand
# to the single file, and then by `troupe upgrade`. The files and commands of the old release must go on working.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/bare.sh
. "$here/tests/e2e/bare.sh"
# shellcheck source=tests/e2e/boot.sh
. "$here/tests/e2e/boot.sh"
# shellcheck source=tests/e2e/packages.sh
. "$here/tests/e2e/packages.sh"
RELEASE=64633466
[ -x "$SYSTEMD" ] || { skip "$0" "no systemd here"; exit 0; }
bare_new
OLD=$("$here/tests/build_released" $RELEASE 2> "$WORK/build.log")
case $? in
0) ;;
77) skip "an upgrade from $RELEASE" "$(tail -n 1 "$WORK/build.log")"; exit 0 ;;
*) not_ok "$RELEASE is built; it needs: scripts/packages released"; tail -n 20 "$WORK/build.log" | sed 's/^/#   /'; exit 1 ;;
esac
bare_rename "$WORK/files" second
type_on() { BOOTED=$1 on_machine "cd /debs; PATH=/usr/local/bin:\$PATH; ${*:2}" 2>&1; } # HOST COMMAND…
ctl() { BOOTED=m1 inside /usr/local/bin/troupectl "$@"; }

# ---- the old cluster -------------------------------------------------------------------------------------------
host_add m1 11; host_add m2 12; host_add x1 13
images || exit 1
mkdir "$WORK/files/old"; cp "$OLD"/troupe{,ctl} "$WORK"/m1/data/images/{pause,busybox}.tar "$WORK/files/old"
for h in "${HOSTS[@]}"; do
    BOOTED=$h boot_with_packages / "$WORK/files"
    type_on "$h" 'rm -rf /opt/troupe; ln -s /debs/old/troupe /debs/old/troupectl /usr/local/bin
        mkdir -p /etc/troupe /var/lib/troupe/images; cp /debs/old/*.tar /var/lib/troupe/images
        printf "kind: Kubelet\nmaxPods: 42\n" > /etc/troupe/kubelet.yaml'
done
line=$(type_on m1 troupe init --workload --timeouts patient | join_line)
check "m2 joins as a master" type_on m2 troupe join "$line" --master --workload
await 60 ctl wait --for=condition=StoreMember machine/m2 --timeout=5s
check "x1 joins as a witness" type_on x1 troupe join "$line" --witness
check "a network feature is turned off" type_on m1 troupe config set kubeletPort=off
check "a user gets a file" type_on m1 'troupe user anna > anna.cluster'
check "a snapshot is saved" type_on m1 troupe snapshot save old.snap
bare_objects | ctl create -f - > /dev/null
all_run() { ctl get daemonset web -o 'jsonpath={.status.numberReady}' | grep -x 2; }
await 90 all_run && await 60 bare_answers m1 || exit 1
before=$(containers)

# ---- by hand ---------------------------------------------------------------------------------------------------
for h in "${HOSTS[@]}"; do
    await 60 type_on "$h" ./troupe upgrade --check
    check_text "install on $h asks for a restart" 'still runs the version before' "$(type_on "$h" ./troupe install)"
    check "$h is restarted" type_on "$h" 'troupe down && troupe up -d'
    check_text "its unit runs the file" '^/opt/troupe/' "$(type_on "$h" 'readlink /proc/$(systemctl show troupe -p MainPID --value)/exe')"
done
has_new_runtime() { ctl get nodes -o wide | grep -c ' Ready .*containerd://2' | grep -x 2; }
check "both nodes are Ready with the file's containerd" until_true 90 has_new_runtime
check "no container was restarted" test "$before" = "$(containers)"
check "an old container runs a command" until_true 30 ctl exec daemonset/web -- true
check "the Ingress answers" until_true 30 bare_answers m2

# ---- files and commands of the old release -----------------------------------------------------------------------
check_text "the settings are those of before" '^timeouts patient .* kubeletPort off .* maxPods 42 /etc/troupe/kubelet.yaml:2$' \
    "$(type_on m2 troupe config show timeouts kubeletPort maxPods | tail -n +2 | xargs)"
check "they can be changed" type_on m1 'troupe config set kubeletPort=on'
check "the user's file works with both clients" type_on m1 'troupectl --config anna.cluster get nodes && old/troupectl --config anna.cluster get nodes'
check "the old snapshot is accepted" type_on m1 'troupe snapshot status old.snap'
ctl rollout restart daemonset/web > /dev/null
check "new pods replace the old ones" ctl rollout status daemonset/web --timeout="$(limit_s 60)s"

# ---- the next upgrade ------------------------------------------------------------------------------------------
said=$(type_on m1 troupe upgrade /debs/second)
check_text "one command upgrades both masters and the witness" '^x1: runs .*-second \(3 of 3\)' "$said"
check_text "it then runs the new version" 'This version runs already' "$(type_on x1 ./second install)"
