#!/usr/bin/env bash
# Three masters and a worker: imported images reach every master, from the last release on, and outlive a machine.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
RELEASE=64633466 NEW=$BIN
lab_new
BIN=$("$here/tests/build_released" $RELEASE 2> "$WORK/build.log")
case $? in
0) ;;
77) skip "images from $RELEASE on" "$(tail -n 1 "$WORK/build.log")"; exit 0 ;;
*) not_ok "$RELEASE is built; it needs: scripts/packages released"; exit 1 ;;
esac
# With this Lease, an image counts as lone after 15 s.
set_up() { lab_kubelet "$1"; printf 'leaseInterval: 500ms\nimageGCHighThresholdPercent: 95\n' >> "$WORK/$1/config/kubelet.yaml"; }
i=10; for h in m1 m2 m3 w1 new; do host_add $h $((i += 1)); set_up $h; lab_long_timeouts $h; done
images || exit 1
mkdir "$WORK/image"; tar -C "$WORK/image" -xf "$WORK/m1/data/images/busybox.tar"
mv "$(find "$WORK/image/blobs" -size +1M)" "$WORK/image/base.tar"
rm "$WORK"/{m1,m2,m3,w1,new}/data/images/{.nobackup,busybox.tar,nginx.tar}
rm -r "$WORK/new/data/images"

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST WORD…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
up() { t "$1" up -d > "$WORK/$1/up.log" || not_ok "$1 starts"; }
archive() { # NAME CONTENT [MEGABYTES]: prints a Docker archive of busybox, with the content in /content
    local dir=$WORK/image
    yes "content=$2" | head -c "${3:-1}000000" > "$dir/content"; tar -C "$dir" -cf "$dir/top.tar" content
    echo "{\"architecture\": \"$(dpkg --print-architecture)\", \"os\": \"linux\", \"config\": {}, \"rootfs\": {\"type\": \"layers\",
        \"diff_ids\": [$(cd "$dir" && sha256sum base.tar top.tar | sed 's/ .*/"/; s/^/"sha256:/' | paste -sd,)]}}" > "$dir/config.json"
    echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"lab.test/$1:1\"], \"Layers\": [\"base.tar\", \"top.tar\"]}]" > "$dir/manifest.json"
    tar -C "$dir" -c manifest.json config.json base.tar top.tar
}
import() { archive "${@:2}" | t "$1" image import -; } # HOST NAME CONTENT [MEGABYTES]
has() { local h; for h in "${@:2}"; do on "$h" grep -rlx "content=$1" "$WORK/$h/data/images" || return; done; } # CONTENT HOST…
lacks() { local h; for h in "${@:2}"; do on "$h" grep -rlx "content=$1" "$WORK/$h/data/images"; [ $? = 1 ] || return; done; }
pod() { # NAME IMAGE POLICY
    echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0, nodeName: w1,
        containers: [{name: c, image: 'lab.test/$2:1', imagePullPolicy: $3, command: [sleep, '3600']}]}}" > "$WORK/pod.yaml"
    await 60 ctl apply -f "$WORK/pod.yaml"
}
content_in() { pod "$@" && until_true 60 ctl exec "$1" -- true > /dev/null && ctl exec "$1" -- head -n 1 /content; } # NAME IMAGE POLICY
status_has() { grep -E -- "$1" <<< "$(t m2 status)"; }
status_lacks() { local text; text=$(t m2 status); grep m3 <<< "$text" && ! grep -E -- "$1" <<< "$text"; }
voters_are_three() { [ "$(t m2 member list --timeout 3 | grep -cw voter)" = 3 ]; }

# ---- images from before the upgrade
export CTL_HOST=m2
read -ra line < <(cluster m1 init | join_line)
for h in m2 m3; do check "$h joins as a master" cluster $h join "${line[@]}" --master; done
check "w1 joins" cluster w1 join "${line[@]}"
await 60 voters_are_three || exit 1
import m1 app first > /dev/null
archive two of-m2 > "$WORK/m2/data/images/mine.tar"
archive three of-m3 > "$WORK/m3/data/images/mine.tar"
upgrade() { down "$1"; BIN=$NEW up "$1"; }
upgrade m1
BIN=$NEW
is_lone() { ctl get node m1 -o yaml | grep ImageOnOneMaster; }
check "beside masters of the last release, an image is reported as lone" until_true 60 is_lone
check_text "these still serve their images" '^content=of-m3$' "$(content_in old three IfNotPresent)"
for h in m2 m3 w1; do upgrade $h; done
check "after the upgrade all masters have the import" until_true 30 has first m1 m2 m3
for content in of-m2 of-m3; do check "and the file mine.tar $content" until_true 30 has $content m1 m2 m3; done
check "tar reads a copy" tar -tf "$(has first m3)"
check "status names no lone image" until_true 30 status_lacks 'no other master has'

# ---- workers, and files that are copied by hand
check_text "an import on a worker says that it is lost with the machine" 'lost with this machine' "$(import w1 local of-w1)"
check_text "a worker removes no image for good" 'on a master' "$(t w1 image remove --imported lab.test/local:1)"
archive slow by-hand > "$WORK/slow.tar"
head -c -500000 "$WORK/slow.tar" > "$WORK/m3/data/images/slow.tar"
archive packed zipped | gzip -1 > "$WORK/m3/data/images/packed.tar.gz"
check "a compressed archive reaches the others" until_true 30 has zipped m1 m2
check "half an archive does not" lacks by-hand m1 m2
tail -c 500000 "$WORK/slow.tar" >> "$WORK/m3/data/images/slow.tar"
check "until it is complete" until_true 30 has by-hand m1 m2
check "no master has the worker's image" lacks of-w1 m1 m2 m3
check "the worker has no copies" lacks first w1
rm "$(has first m2)"
check "a file that is deleted by hand comes back" until_true 30 has first m2
mv "$WORK/m3/data/images" "$WORK/m3/lost-images"
check "so does a whole folder" until_true 30 eval 'has first m3 && has of-m3 m3 && has zipped m3 && has by-hand m3'

# ---- a lost master
end_host m1
check_text "without the master of the import, a node gets the image" '^content=first$' "$(content_in lost app IfNotPresent)"
# shellcheck disable=SC2046
check "an empty machine replaces it" until_true 60 t new join $(t m2 token create --replace m1 | replace_line m1) --node-ip "${IP_OF[new]}"
for content in first of-m2 of-m3 zipped by-hand; do check "it gets the image $content" until_true 30 has $content new; done
check_text "it is the first by name, and serves its copy" '^content=zipped$' "$(content_in replaced packed IfNotPresent)"
await 60 voters_are_three

# ---- a new version and a removal, while one master is off
down new
import m3 app second > /dev/null
check_text "an image is removed" '^deleted .*/mine.tar' "$(t m2 image remove --imported lab.test/two:1)"
check "the new version replaces the old one" until_true 30 eval 'has second m2 && lacks first m2 m3'
check "the removal reaches the other master" until_true 30 lacks of-m2 m2 m3
up new
check "the master that was off follows both" until_true 30 eval 'has second new && lacks first new && lacks of-m2 new'
check "and has brought nothing back" eval 'lacks first m2 m3 && lacks of-m2 m2 m3'
check_text "a pod gets the new version" '^content=second$' "$(content_in newer app Always)"
pod removed two Never
check "and no removed image" until_true 30 eval 'ctl get events --field-selector involvedObject.name=removed | grep ErrImageNeverPull'
check "a kubelet moves to a process of its own" ctl actors move kubelet/m3 --to own
import new two again > /dev/null
check "it can be imported again" until_true 30 has again m2 m3

# ---- a small disk, and .nobackup
down new
on new sh -c 'cp -a "$0" "$0.saved" && mount -t tmpfs -o size=50m small "$0" && cp -a "$0.saved/." "$0"' "$WORK/new/data/images"
up new
touch "$WORK/m3/data/images/.nobackup"
import m2 app third 40 > /dev/null
import m2 small beside > /dev/null
check "status names a copy that would fill a disk" until_true 30 status_has 'cannot copy the image lab.test/app:1 from m2: .* more than 95% full'
check "it is not begun" lacks third new
check "a small image gets there" until_true 30 has beside new
check_text "that master does not serve its old version" '^content=third$' "$(content_in newest app Always)"
check "status names the images that one master has" until_true 60 status_has 'no other master has the image lab.test/app:1'
check "a folder with .nobackup gets no copy" lacks beside m3

# A slow link keeps the copy going while the actors on its way are killed.
tc -n "$LAB-lan" qdisc add dev p-new root tbf rate 40mbit burst 64k latency 50ms
used_mib() { on new df -m --output=used "$WORK/new/data/images" | tail -n 1; }
before=$(used_mib)
is_copying() { [ "$(used_mib)" -gt $((before + 2)) ]; }
has_begun_again() { [ "$(used_mib)" -le $((before + 2)) ]; }
on new mount -o remount,size=200m "$WORK/new/data/images"
for actor in kubelet/m1 kubelet/m2; do
    await 120 is_copying
    check "$actor is killed during a copy" ctl chaos kill $actor
    [ $actor = kubelet/m2 ] || await 30 has_begun_again
done
tc -n "$LAB-lan" qdisc del dev p-new root
check "with room, the copy ends all the same" until_true 60 has third new
check_empty "and no part of it stays" on new find "$WORK/new/data/images" -name '.*' ! -name .removed
rm "$WORK/m3/data/images/.nobackup"
check "without .nobackup, that master follows" until_true 30 has third m3
check "and status names nothing" until_true 30 status_lacks 'cannot copy|no other master has'
