#!/usr/bin/env bash
# The disks of masters go back to a snapshot. A worker follows only if all of them have, and no two histories mix.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_new
i=10; for h in m1 m2 m3 w1; do host_add $h $((i += 1)); lab_kubelet $h; done
images || exit 1
export CTL_HOST=m2
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1 < /dev/null; } # HOST VERB…
down() { local h; for h; do troupe "$h" down --run-dir "$WORK/$h/run" > /dev/null; done; }
up() { local h; for h; do t "$h" up -d; done; }
says() { { t "$1" status || true; } | grep -E -- "$2"; } # HOST REGEX
take_snapshot() { # HOST…
    local h
    down "$@"
    for h; do rm -rf "$WORK/$h/snapshot"; mkdir "$WORK/$h/snapshot"; cp -a "$WORK/$h"/{data/{store,pki,in-use,last-run},config} "$WORK/$h/snapshot"; done
    up "$@"
}
go_back() { # HOST…
    local h
    down "$@"
    for h; do
        rm -r "$WORK/$h"/{data/{store,pki},config}
        cp -a "$WORK/$h"/snapshot/{store,pki,in-use,last-run} "$WORK/$h/data"; cp -a "$WORK/$h/snapshot/config" "$WORK/$h"
    done
}
rebuild() { down "$1"; t "$1" store rebuild --yes && t "$1" up -d; } # HOST
replace() { # HOST MASTER
    local line
    read -ra line < <(t "$2" token create --replace "$1" | replace_line "$1")
    t "$1" join "${line[@]}" --node-ip "${IP_OF[$1]}"
}
is_whole() { says m2 '1 of 3 members may fail' && ctl_on m1 get configmap "$1" && prints_no_line own ctl_on m1 get configmaps; } # CONFIGMAP
pod_runs() { on w1 pgrep -fx "sleep $1"; } # SECONDS
# The worker gets the latest mark when it connects, and stores it when it stops.
start_pod() { # SECONDS
    echo "{apiVersion: v1, kind: Pod, metadata: {name: sleep-$1}, spec: {nodeName: w1, terminationGracePeriodSeconds: 1,
        tolerations: [{operator: Exists}], containers: [{name: c, image: busybox, command: [sleep, '$1']}]}}" > "$WORK/pod.yaml"
    await 60 ctl apply -f "$WORK/pod.yaml"
    await 60 pod_runs "$1"; down w1; up w1; down w1; up w1
}
w1_is_ready() { ctl_on "$1" get node w1 | grep -w Ready; } # MASTER

# ---- it knows no other master
read -ra line < <(cluster m1 init --master-token | join_line)
check "the worker joins" cluster w1 join "${line[@]}"
check "the only master has a snapshot" take_snapshot m1
for h in m2 m3; do check "master $h joins" cluster $h join "${line[@]}" --master; done
await 60 says m2 '1 of 3 members may fail'
ctl create configmap first > /dev/null
start_pod 1001 > /dev/null
down m2 m3; go_back m1; up m1 > /dev/null; await 60 ctl_on m1 create configmap own
check "the worker tells it of the later history" until_true 60 says m1 'w1 is refused.*set back'
down w1; lines=$(wc -l < "$WORK/w1/data/troupe.log"); up w1 > /dev/null
has_logged() { tail -n "+$lines" "$WORK/w1/data/troupe.log" | grep "$1"; } # REGEX
check "also after its restart" until_true 60 has_logged 'different histories'
check "and keeps its pod" pod_runs 1001
up m2 m3 > /dev/null
check "the others name the second cluster" until_true 60 says m2 'm1 serves, but has no link to the leader.*set back.*--replace m1'
check "and have the worker" until_true 60 w1_is_ready m2
check "it can be replaced as advised" replace m1 m2
check "and has the data of the others" until_true 60 is_whole first
check "the pod has run all the time" pod_runs 1001

# ---- a majority goes back
take_snapshot m1 m2 m3 > /dev/null
start_pod 1002 > /dev/null
down m3; go_back m1 m2; up m1 m2 > /dev/null; await 60 ctl_on m1 create configmap older
up m3 > /dev/null
check "the majority names the master with the later history" until_true 60 says m1 'm3 is refused.*set back'
check "and that one names it" until_true 60 says m3 'm[12] is refused.*set back'
check "the worker follows neither" until_true 60 says m1 'w1 is refused'
check "and keeps its pod" pod_runs 1002
check "the later history is given up as advised" replace m3 m1
check "the worker follows now" until_true 60 eval 'finds_nothing pod_runs 1002 && w1_is_ready m1'
check "status is green" until_true 60 t m3 status

# ---- all go back
take_snapshot m1 m2 m3 > /dev/null
start_pod 1003 > /dev/null
go_back m1 m2 m3; up m1 m2 m3 > /dev/null
check "the worker follows by itself" until_true 60 eval 'finds_nothing pod_runs 1003 && w1_is_ready m1'
check "status is green" until_true 60 t m1 status
check "the first pod still runs" pod_runs 1001

# ---- it knows them from before a recovery
for h in m1 m2; do echo 'apiBindAddress: 127.0.0.1' > "$WORK/$h/config/config.yaml"; down $h; t $h up -d > /dev/null; done
down m3; mv "$WORK/m3/data/pki" "$WORK/pki"
check_text "a recovery without the CA sees a master whose API it cannot reach" 'the master m[12] .* still runs' "$(t m3 recover --yes)"
mv "$WORK/pki" "$WORK/m3/data/pki"
for h in m1 m2; do echo '{}' > "$WORK/$h/config/config.yaml"; done
down m2; down m1
check "m1 recovers the cluster" t m1 recover --yes
check "and has a snapshot" take_snapshot m1
for h in m2 m3; do check "$h is rebuilt" rebuild $h; done
await 60 says m2 '1 of 3 members may fail'
ctl create configmap second > /dev/null
go_back m1; unplug m1; t m1 up -d > /dev/null
for i in $(seq 100); do echo "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: own-$i}}"; done > "$WORK/own.yaml"
await 60 ctl_on m1 apply -f "$WORK/own.yaml"
plug m1
check "it stops when it meets the other leader" until_true 60 says m2 'store of m1 is damaged: .*older copy.*--replace m1'
check "it can be replaced" replace m1 m2
check "and has the data of the others again" until_true 60 is_whole second
