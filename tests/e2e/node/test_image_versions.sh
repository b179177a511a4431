#!/usr/bin/env bash
# 200 versions of an image are deployed one after the other, without a failure. Together they need twice the data
# disk. The node has its default thresholds, and most versions are younger than imageMinimumGCAge when it is full.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
VERSIONS=200 LAYER_KIB=2560 # containerd keeps a layer twice: packed and unpacked
lab_m1
DATA=$WORK/m1/data
truncate -s 512M "$WORK/disk" && mkfs.ext4 -q -m0 "$WORK/disk" && mv "$DATA/images" "$WORK/images"
on m1 mount -o loop "$WORK/disk" "$DATA" || { skip "a small disk" "no loop mount here"; exit 0; }
echo "imagesDir: $WORK/images" >> "$WORK/m1/config/kubelet.yaml"
echo "mirrors: {lab.test: {endpoint: ['http://$NET.1:5000']}}" > "$WORK/m1/config/registries.yaml"
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/image_server.py" "$NET.1" 5000 "$WORK/images/busybox.tar" $LAYER_KIB \
    2> "$WORK/registry.log" & JOBS+=($!)
await 20 from_lan curl -fsI "http://$NET.1:5000/v2/app/manifests/1" || exit
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit
await 60 ctl get serviceaccount default
ctl get node m1 --watch -o 'jsonpath={.status.conditions[?(@.type=="DiskPressure")].status}{"\n"}' > "$WORK/pressure.out" 2>&1 & JOBS+=($!)

# The container fails unless its image has the right version.
deploy() { # VERSION
    ctl apply -f - << Y && ctl rollout status deployment/app --timeout="$(limit_s 30)s"
{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {selector: {matchLabels: {app: app}},
  template: {metadata: {labels: {app: app}}, spec: {containers: [{name: c, image: "lab.test/app:$1",
    command: [sh, -c, 'grep -qx $1 /version || exit 1; trap "exit 0" TERM; sleep 3600 & wait']}]}}}}
Y
}
deployed=0 fullest=0
while [ $deployed -lt $VERSIONS ] && deploy $((deployed + 1)) > "$WORK/deploy.out" 2>&1; do
    deployed=$((deployed + 1))
    used=$(on m1 df --output=pcent "$DATA") && used=${used//[!0-9]/}
    [ "$used" -le "$fullest" ] || fullest=$used
done
check_text "all versions are deployed" "^$VERSIONS " "$deployed $(cat "$WORK/deploy.out")"
has_one_pod() { [ "$(ctl get pods -o name | wc -l)" = 1 ]; }
await 60 has_one_pod
check_text "the last one runs" "^$VERSIONS\$" "$(ctl exec deployment/app -- cat /version)"
check "the disk has reached the threshold for deleting images (at most $fullest % were used)" test "$fullest" -ge 85
check_empty "no pod had a warning" ctl get events --no-headers --field-selector type=Warning,involvedObject.kind=Pod
check_text "the node never had DiskPressure" '^False$' "$(sort -u "$WORK/pressure.out" | xargs)"
check_text "the store always had room" '^0$' "$(on m1 grep -c 'no space left' "$DATA/troupe.log")"
check_text "each version was pulled once" "^$VERSIONS\$" "$(grep -c 'HEAD /v2/app/manifests/[0-9]*?ns=' "$WORK/registry.log")"
kept=$(troupe m1 image list --data "$DATA" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" | grep -o '^lab.test/app:[0-9]*' | cut -d: -f2 | sort -n | xargs)
check_text "the version before it is kept for a rollback" " $((VERSIONS - 1)) $VERSIONS\$" "$kept"
