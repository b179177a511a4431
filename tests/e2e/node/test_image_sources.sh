#!/usr/bin/env bash
# An image that is imported on a master runs on a worker. Troupe's own busybox stands in only when no registry answers.
. "$(dirname "$0")/../lab.sh"
lab_new; host_add m1 11; host_add w1 12
images || exit 1
export CTL_HOST=m1
lab_kubelet m1; lab_kubelet w1; lab_long_timeouts m1

# The programs lie as a package installs them, with their images beside them.
mkdir -p "$WORK"/usr/{bin,share/troupe/images} "$WORK/image"
cp "$BIN"/{troupe,troupectl} "$WORK/usr/bin"; BIN=$WORK/usr/bin
cp "$WORK"/w1/data/images/{pause,busybox}.tar "$WORK/usr/share/troupe/images"
rm "$WORK"/{m1,w1}/data/images/*
line=$(cluster m1 init | join_line)
# shellcheck disable=SC2086
check "a worker joins" cluster w1 join $line
await 60 ctl get serviceaccount default

pod() { # NAME IMAGE POLICY
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0,
        nodeName: w1, containers: [{name: c, image: '$2', imagePullPolicy: $3, command: [sleep, '3600']}]}}"
}
runs() { pod "$@" && ctl wait --for=condition=Ready "pod/$1" --timeout="$(limit_s 30)s"; } # NAME IMAGE POLICY
events() { ctl get events --field-selector "involvedObject.name=$1"; }
has_event() { events "$1" | grep -E -- "$2"; } # POD REGEX
is_refused() { pod "$1" "$2" "$3" && until_true 30 has_event "$1" "$4" && ctl delete pod "$1"; } # NAME IMAGE POLICY REGEX
import() { # HOST NAME [ARCHITECTURE [MEGABYTES]]: a Docker archive of busybox, and a layer with the name in it
    local dir=$WORK/image
    tar -C "$dir" -xf "$WORK/usr/share/troupe/images/busybox.tar"
    mv "$(find "$dir/blobs" -size +1M)" "$dir/base.tar"
    yes "$2" | head -c "${4:-3}000000" > "$dir/name"; tar -C "$dir" -cf "$dir/top.tar" name
    echo "{\"architecture\": \"${3:-$(dpkg --print-architecture)}\", \"os\": \"linux\", \"config\": {}, \"rootfs\": {\"type\": \"layers\",
        \"diff_ids\": [$(cd "$dir" && sha256sum base.tar top.tar | sed 's/ .*/"/; s/^/"sha256:/' | paste -sd,)]}}" > "$dir/config.json"
    echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$2\"], \"Layers\": [\"base.tar\", \"top.tar\"]}]" > "$dir/manifest.json"
    tar -C "$dir" -c manifest.json config.json base.tar top.tar |
        troupe "$1" image --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" import - 2>&1
}
name_in() { ctl exec "$1" -- head -n 1 /name; }

# ---- the images of a master
check_text "an import on the master" '^unpacked lab.test/app:1$' "$(import m1 lab.test/app:1)"
check "the image runs on the worker" runs shared lab.test/app:1 IfNotPresent
check_text "with its files" '^lab.test/app:1$' "$(name_in shared)"
check_empty "the worker keeps no archive" ls "$WORK/w1/data/images"
for host in m1 w1; do
    registry=$(grep -ohm 1 'http://127.0.0.1:[0-9]*' "$WORK/$host/data/registry/_default/with-folder.toml")
    check_text "another program of $host does not get it" '^403$' "$(on "$host" curl -so /dev/null -w '%{http_code}' "$registry/v2/app/manifests/1?ns=lab.test")"
done
check_empty "only root can read the token" find "$WORK"/{m1,w1}/data/registry -type f -perm /077
import m1 lab.test/app:2 > /dev/null
check "the policy Never finds it, too" runs never lab.test/app:2 Never
check "and no image that the master lacks" is_refused missing lab.test/app:3 Never ErrImageNeverPull
import m1 lab.test/foreign:1 s390x > /dev/null
check "an image for another processor is left to the registry" is_refused foreign lab.test/foreign:1 Always 'Failed to pull.*https://lab.test/'
check_text "an import on a worker says that it serves only that node" 'only this node' "$(import w1 lab.test/own:1)"
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: up}, spec: {nodeName: m1, containers: [{name: c, image: 'lab.test/own:1', imagePullPolicy: Never}]}}"
check "the master takes no image from a worker" until_true 30 has_event up ErrImageNeverPull

# A slow link keeps the pull going while the actors on its way are killed.
import m1 lab.test/large:1 '' 40 > /dev/null
tc -n "$LAB-m1" qdisc add dev eth0 root tbf rate 40mbit burst 64k latency 50ms
pod large lab.test/large:1 IfNotPresent
has_fetched() { [ "$(du -sm "$WORK"/w1/data/containerd/*content/ingest | cut -f1)" -gt "$1" ] || has_event large Pulled; } # MIB
for step in 2:runtime/w1 6:runtime/m1; do
    await 60 has_fetched "${step%:*}"
    check "${step#*:} is killed during a pull" ctl chaos kill "${step#*:}"
done
tc -n "$LAB-m1" qdisc del dev eth0 root
check "the pod runs all the same" ctl wait --for=condition=Ready pod/large --timeout="$(limit_s 60)s"

# ---- stand-ins
restart_worker() { troupe w1 down --run-dir "$WORK/w1/run" > /dev/null && cluster w1 up -d "$@" > /dev/null; } # [OPTION…]
check_text "troupe check needs no registry" "^ok.*w1" "$(cluster m1 check w1 2>&1 | grep -v FAILED | grep -i dns)"
check "by default no stand-in runs in place of busybox" is_refused strict busybox Always 'Error: ErrImagePull'
ctl delete pod strict > /dev/null; restart_worker --stand-in-images
check "with the setting busybox runs without a registry" runs offline busybox Always
check "an event names the stand-in" until_true 30 has_event offline 'StandIn .*stand-in.troupe.invalid/library/busybox:latest'
restart_worker --stand-in-images=false
check "without it, a node goes on with the stand-in that it has, also for the policy Never" runs offline-never busybox Never
ip netns exec "$LAB-lan" python3 -c '
import http.server as h, sys
class Refusal(h.BaseHTTPRequestHandler):
    def do_HEAD(self): self.send_error(403)
    do_GET = do_HEAD
h.HTTPServer((sys.argv[1], 5000), Refusal).serve_forever()' "$NET.1" 2> /dev/null & JOBS+=($!)
await 30 from_lan curl -s "http://$NET.1:5000/"
echo "mirrors: {docker.io: {endpoint: ['http://$NET.1:5000']}}" > "$WORK/w1/config/registries.yaml"
check "after a registry's refusal there is no stand-in" is_refused refused busybox Always 'Error: ErrImagePull'
rm "$WORK/w1/config/registries.yaml"
import m1 busybox:latest > /dev/null
check "a real busybox is taken, although the stand-in is on the node" runs real busybox IfNotPresent
check_text "the pod has its files" '^busybox:latest$' "$(name_in real)"

# ---- the images folder stays out of pulls from a registry, and serves other pulls meanwhile
mkdir "$WORK/gate"; touch "$WORK/gate/closed"
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/image_server.py" "$NET.1" 5001 "$WORK/usr/share/troupe/images/busybox.tar" 64 "$WORK/gate" 2> /dev/null & JOBS+=($!)
await 30 from_lan curl -fsI "http://$NET.1:5001/v2/app/manifests/1"
echo "mirrors: {lab.test: {endpoint: ['http://$NET.1:5001']}}" > "$WORK/w1/config/registries.yaml"
check "a download that fails has the registry's reason" is_refused limited lab.test/limited:1 Always 'Failed to pull.*429 Too Many'
pod slow lab.test/slow:1 Always
await 60 test -e "$WORK/gate/pull"
check "during a download, an image of a master runs" runs beside lab.test/app:1 Always
check_text "and is not the registry's image of that name" '^lab.test/app:1$' "$(name_in beside)"
import w1 lab.test/own:2 > /dev/null
check "so does one that is imported meanwhile" runs imported lab.test/own:2 IfNotPresent
check_text "with its own files" '^lab.test/own:2$' "$(name_in imported)"
rm "$WORK/gate/closed"
check "the download ends" ctl wait --for=condition=Ready pod/slow --timeout="$(limit_s 30)s"

# ---- downloads that stall end with the need for them
touch "$WORK/gate/closed"
stall() { rm -f "$WORK/gate/pull"; pod "$1" "lab.test/stalled:$1" Always; await 60 test -e "$WORK/gate/pull"; } # NAME
for name in first second third; do stall $name; done
ctl set image pod/first c=lab.test/app:1 > /dev/null
check "a pod whose download stalls gets another image" ctl wait --for=condition=Ready pod/first --timeout="$(limit_s 30)s"
stall fourth
ctl delete pod second > /dev/null
check "the download of a deleted pod gives its place up" runs next lab.test/app:1 Always
rm "$WORK/gate/closed"
check "the other downloads go on" ctl wait --for=condition=Ready pod/third pod/fourth --timeout="$(limit_s 30)s"
