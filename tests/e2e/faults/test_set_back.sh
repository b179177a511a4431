#!/usr/bin/env bash
# The disk of the first master goes back to the time when it was the only voter, while two later masters run.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_new
i=10; for h in m1 m2 m3; do host_add $h $((i += 1)); lab_kubelet $h; done
images || exit 1
export CTL_HOST=m2
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1 < /dev/null; } # HOST VERB…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
says() { { t "$1" status || true; } | grep -E -- "$2"; } # HOST REGEX
take_snapshot() { down m1; rm -rf "$WORK/snapshot"; mkdir "$WORK/snapshot"; cp -a "$WORK"/m1/{data/{store,pki,in-use,last-run},config} "$WORK/snapshot"; t m1 up -d; }
go_back() {
    down m1; rm -r "$WORK"/m1/{data/{store,pki},config}
    cp -a "$WORK"/snapshot/{store,pki,in-use,last-run} "$WORK/m1/data"; cp -a "$WORK/snapshot/config" "$WORK/m1"
}
rebuild() { down "$1"; t "$1" store rebuild --yes && t "$1" up -d; } # HOST
is_whole() { says m2 '1 of 3 members may fail' && ctl_on m1 get configmap "$1" && prints_no_line own ctl_on m1 get configmaps; } # CONFIGMAP

# ---- it knows no other master
read -ra line < <(cluster m1 init | join_line)
check "the only master has a snapshot" take_snapshot
for h in m2 m3; do check "master $h joins" cluster $h join "${line[@]}" --master; done
await 60 says m2 '1 of 3 members may fail'
ctl create configmap first > /dev/null
go_back; t m1 up -d > /dev/null; await 60 ctl_on m1 create configmap own
check "the others name the second cluster" until_true 60 says m2 'm1 serves, but has no link to the leader.*set back'
down m1; cp "$WORK"/m2/config/machines/* "$WORK/m1/config/machines"
check "it can be rebuilt as advised" rebuild m1
check "and has the data of the others" until_true 60 is_whole first

# ---- it knows them from before a recovery
for h in m1 m2; do echo 'apiBindAddress: 127.0.0.1' > "$WORK/$h/config/config.yaml"; down $h; t $h up -d > /dev/null; done
down m3; mv "$WORK/m3/data/pki" "$WORK/pki"
check_text "a recovery without the CA sees a master whose API it cannot reach" 'the master m[12] .* still runs' "$(t m3 recover --yes)"
mv "$WORK/pki" "$WORK/m3/data/pki"
for h in m1 m2; do echo '{}' > "$WORK/$h/config/config.yaml"; done
down m2; down m1
check "m1 recovers the cluster" t m1 recover --yes
check "and has a snapshot" take_snapshot
for h in m2 m3; do check "$h is rebuilt" rebuild $h; done
await 60 says m2 '1 of 3 members may fail'
ctl create configmap second > /dev/null
go_back; unplug m1; t m1 up -d > /dev/null
for i in $(seq 100); do echo "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: own-$i}}"; done > "$WORK/own.yaml"
await 60 ctl_on m1 apply -f "$WORK/own.yaml"
plug m1
check "it stops when it meets the other leader" until_true 60 says m2 'store of m1 is damaged: .*older copy.*troupe store rebuild'
check "it can be rebuilt" rebuild m1
check "and has the data of the others again" until_true 60 is_whole second
