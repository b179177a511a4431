#!/usr/bin/env bash
# A cluster of release 0.4.0, which is built from git, is upgraded by its own `troupe upgrade FILE`, and goes back.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/bare.sh
. "$here/tests/e2e/bare.sh"
# shellcheck disable=SC2034
RELEASE=64633466 PROGRAMS=$BIN BARE_KUBELET= # its pods run on a stand-in, which that release takes without a setting
bare_new
OLD=$("$here/tests/build_released" $RELEASE 2> "$WORK/build.log")
case $? in
0) ;;
77) skip "an upgrade from $RELEASE" "$(tail -n 1 "$WORK/build.log")"; exit 0 ;;
*) not_ok "$RELEASE is built; it needs: scripts/packages released"; tail -n 20 "$WORK/build.log" | sed 's/^/#   /'; exit 1 ;;
esac
mkdir "$WORK/old"; cp "$OLD"/troupe{,ctl} "$PROGRAMS"/{launcher,troupe-cni} "$WORK/old"
check "the old programs become a single file" \
    env LEVEL=1 "$here/scripts/single-file" "$WORK/old" "$here/build/images" "$here/build/parts" "$WORK/files/old"
bare_rename "$WORK/files" second
name_of() { tail -c 128 "$WORK/files/$1" | cut -d ' ' -f 3; } # FILE
export CTL_HOST=m1
t() { bare "$1" troupe "${@:2}" 2>&1; } # HOST VERB…
number=10
for h in m1 m2 m3 w1; do bare_add "$h" $((number += 1)); bare "$h" /files/old install > /dev/null; done
read -ra line < <(t m1 init --workload | join_line)
for h in m2 m3; do check "$h joins as a master" t "$h" join "${line[@]}" --master; done
check "w1 joins" t w1 join "${line[@]}"
bare_objects | ctl create -f - > /dev/null
all_run() { ctl get daemonset web -o 'jsonpath={.status.numberReady}' | grep -x 4; }
await 90 all_run || exit 1
containers() { ctl get pods -o jsonpath='{.items[*].status.containerStatuses[0].containerID}'; }
before=$(containers)
all_have() { [ "$(for h in "${HOSTS[@]}"; do bare_version "$h"; done | uniq)" = "$(name_of "$1")" ]; } # FILE

# ---- there and back -----------------------------------------------------------------------------------------------------
printf '{apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, jwt: [{issuer: {url: "https://127.0.0.1:9", audiences: [a]},
    claimMappings: {username: {claim: sub, prefix: ""}}}]}\n' > "$WORK/m1/root/etc/troupe/logins.yaml"
await 60 t m1 config set authenticationConfig=/etc/troupe/logins.yaml
await 90 t m1 upgrade --check
said=$(t m1 upgrade $FILE | tr '\n' ' ')
check_text "the upgrade stops, since a login could fail" 'safer defaults.*touch /etc/troupe/accept-0.5.*logins by https://127.0.0.1:9' "$said"
check "before any change" all_have old
for h in m1 m2 m3; do touch "$WORK/$h/root/etc/troupe/accept-0.5"; done
check_text "the old command upgrades all machines" '^All machines run the new version' "$(t m1 upgrade $FILE)"
check "which then have it" all_have troupe
check_same "no container was restarted" "$before" "$(containers)"
check "a new pod still gets the stand-in that its node has used" eval 'ctl rollout restart daemonset/web && ctl rollout status daemonset/web --timeout=120s'
before=$(containers)
check "the next upgrade" t m2 upgrade /files/second
for h in w1 m3 m2 m1; do
    await 60 t m1 upgrade --check
    check "$h goes back" bare "$h" sh -c '/files/old install && troupe down && troupe up -d'
done
check "all machines have the old version" all_have old
check "which accepts the data" until_true 60 t m1 upgrade --check
check_same "no container was restarted" "$before" "$(containers)"
