#!/usr/bin/env bash
# The folder of manifests on two masters: applied at the start, followed, and pruned.
. "$(dirname "$0")/../lab.sh"
lab_new; host_add m1 11; host_add m2 12
ends_without_cluster "the hosts have no images, so no node is Ready"
for h in m1 m2; do lab_kubelet $h; lab_long_timeouts $h; done
export CTL_HOST=m1
one=$WORK/m1/config/manifests two=$WORK/m2/config/manifests
map() { printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {v: "%s"}}\n' "$@"; } # NAME VALUE
has() { [ "$(ctl get configmap "$1" -o 'jsonpath={.data.v}')" = "$2" ]; }
lacks() { [[ $(ctl get "$@" 2>&1) = *'not found'* ]]; }
logged() { grep -E -- "$2" "$WORK/$1/data/troupe.log"; } # HOST REGEX
prune() { cluster m1 manifests 2>&1; }
status_says() { { cluster m1 status 2>&1 || true; } | grep -E -- "$1"; }

mkdir -p "$one/shop"
{ map first 1; map second 1; map taken 1; } > "$one/maps.yaml"
map ignored 1 > "$one/.hidden.yaml"; map ignored 1 > "$one/maps.yaml~"
cat > "$one/shop/all.yml" << 'Y'
{apiVersion: shop.test/v1, kind: Shelf, metadata: {name: top, namespace: shop}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: shelves.shop.test}
spec:
  group: shop.test
  scope: Namespaced
  names: {kind: Shelf, plural: shelves}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
Y
line=$(cluster m1 init --master-token | join_line)
check "files are applied at the start" until_true 60 has first 1
check "an object follows its definition and namespace" until_true 60 ctl get shelf top -n shop
check "hidden files and copies of editors are not" lacks configmap ignored

# ---- as in k3s
job() { echo "{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {suspend: true, ttlSecondsAfterFinished: 0,
    template: {spec: {restartPolicy: Never, containers: [{name: c, image: $1}]}}}}"; }
job one > "$one/job.yaml"; map upper 1 > "$one/A.YAML"; touch "$one/skipped.yaml.skip"; map skipped 1 > "$one/skipped.yaml"
check "a name in upper case counts" until_true 60 has upper 1
await 60 ctl get job once
check "a file with a .skip beside it does not" lacks configmap skipped
ctl delete job once > /dev/null; ln -s /nowhere "$one/lost"; map upper 2 > "$one/A.YAML"
check "a link to nothing stops no other file" until_true 60 has upper 2
check "status names it" until_true 60 status_says 'lost is a link to nothing, so nothing is pruned'
check "a Job that has deleted itself does not run again" lacks job once
scheduled() { cluster m1 manifests --scheduled 2>&1 || true; }
: > "$one/job.yaml"; scheduled > /dev/null; touch "$one/job.yaml.skip"; scheduled > /dev/null
job one > "$one/job.yaml"; rm "$one/job.yaml.skip"; scheduled > /dev/null
check "nor after its file was empty or skipped" lacks job once
rm "$one/lost"; job two > "$one/job.yaml"
check "unless it has changed" until_true 60 ctl get job once
touch "$one/A.YAML.skip"; prune > /dev/null
check "the objects of a skipped file stay" has upper 2
rm "$one"/{job.yaml,A.YAML*,skipped.yaml*}; prune > /dev/null

# ---- changes
ctl patch configmap first -p '{"data": {"v": "by hand", "more": "kept"}}' > /dev/null
ctl delete configmap taken > /dev/null; ctl create configmap taken --from-literal=v=own > /dev/null
map first 2 > "$one/maps.yaml"
check "a changed file is applied" until_true 60 has first 2
check_text "fields that it does not name stay" '^kept$' "$(ctl get configmap first -o 'jsonpath={.data.more}')"
await 60 logged m1 'they are pruned if it stays unchanged'
check "an object that has left the file stays until the folder is quiet" has second 1
check "or until the command is typed" prune
check "it is deleted then" lacks configmap second
check "but not another one of the same name" has taken own

# ---- a broken file
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: first}\ndatum: {}\n' > "$one/maps.yaml"
map third 1 > "$one/new.yaml"
has_event() { ctl get events -n kube-system | grep -E 'ManifestFailed.*maps.yaml:4.*datum'; }
check "a broken file gives an event" until_true 60 has_event
check "and a line in the status" until_true 60 status_says 'in full: maps.yaml:4'
check "other files are applied" until_true 60 has third 1
check "and its own objects stay" has first 2
map first 3 > "$one/moved.yaml"; rm "$one/maps.yaml"
uid=$(ctl get configmap first -o 'jsonpath={.metadata.uid}')
check "an object can move to another file" until_true 60 has first 3
check_text "and remains the same" "^$uid\$" "$(ctl get configmap first -o 'jsonpath={.metadata.uid}')"
check "the command reports no problem then" until_true 60 cluster m1 manifests
map Third_ 1 > "$one/new.yaml"
check "a mistyped name prunes nothing" until_true 60 status_says 'in full: nothing is pruned while an object is refused'
map '""' 1 > "$one/new.yaml"
check_text "nor does a missing one" 'has no name.* 1$' "$(prune | tr '\n' ' ') $(ctl get configmap third -o 'jsonpath={.data.v}')"
{ map third 1; map last 1; } > "$one/new.yaml"; await 60 has last 1
exec {writer}> "$one/new.yaml"; map third 2 >&"$writer"
check_text "a file is not read while its writer pauses" 'new.yaml is still being written' "$(prune)"
check "so its half is not applied, and the rest is not pruned" eval 'has third 1 && has last 1'
map last 2 >&"$writer"; exec {writer}>&-
check "it is applied when it is closed" until_true 60 has last 2
map third 1 > "$one/new.yaml"
if [ -c /dev/fuse ]; then
    mkdir "$one/nas"; start_hang m1 "$one/nas"
    check "status names a mount that hangs in the folder" until_true 60 status_says 'in full: reading .*/manifests hangs'
    check_text "a backup fails, and names it" 'reading .*/manifests/nas hangs' "$(cluster m1 backup 2>&1)"
    end_hang "$one/nas"
    await 60 on m1 rmdir "$one/nas"
fi
: > "$one/empty.yaml"; await 60 status_says 'empty.yaml has no object'; mv "$one" "$one.away"
check "the errors of a folder go with it" until_true 60 test ! -e "$WORK/m1/run/manifests-failed"
mv "$one.away" "$one"
check "and return with it" until_true 60 status_says 'empty.yaml has no object'
rm "$one/empty.yaml"

# ---- pruning
policy() { echo "{apiVersion: $1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}" > "$one/deny.yaml"; }
policy extensions/v1beta1; await 60 prune
policy networking.k8s.io/v1; await 60 prune
check "an object stays whose file names another API group now" ctl get networkpolicy deny
policy extensions/v1beta1; await 60 prune; rm "$one/deny.yaml"
check_text "and goes with its file" 'NetworkPolicy deny is deleted' "$(prune)"
map heir 1 > "$one/heir.yaml"; await 60 prune
rm "$WORK/m1/data/manifests-applied" "$one/heir.yaml"
check "objects of an earlier machine are named" until_true 60 status_says 'in full: heir.yaml: objects stay'
check_text "and only the command prunes them" 'heir is deleted' "$(prune)"
owned_by() { echo "ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: $1, uid: $(ctl get configmap "$1" -o 'jsonpath={.metadata.uid}')}]"; }
{ map database 1; map taken 2; map plain 1; } > "$one/db.yaml"
await 60 prune
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: ConfigMap, metadata: {name: instance, $(owned_by database)}}"
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, $(owned_by instance)},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
for text in '' '# rendered by a slow program'; do
    echo "$text" > "$one/db.yaml"
    check_text "a file with \"$text\" is broken" 'db.yaml has no object' "$(prune)"
    check "and its objects stay" has plain 1
done
rm -r "$one/db.yaml" "$one/shop"/*
check "a subfolder without files may be a missing disk" until_true 60 status_says 'in full: shop/ is empty, so its objects stay'
echo '# a note' > "$one/note.yaml"
said=$(prune)
check "a custom object is pruned" lacks shelf top -n shop
check "and those of a deleted file" lacks configmap plain
check_text "the owner of a claim stays" 'database stays, because it owns PersistentVolumeClaim data' "$said"
check "an object stays that the manifest has only changed" has taken 2
check_text "a namespace stays" 'Namespace shop stays, because it may hold data' "$said"
check "as does its definition" ctl get namespace/shop crd/shelves.shop.test
job three > "$one/job.yaml"; await 60 ctl get job once; scheduled > /dev/null; ctl delete job once > /dev/null
mkdir "$two"; cp "$one"/{job,new}.yaml "$two"
# shellcheck disable=SC2086
check "a second master joins" cluster m2 join $line --master
await 60 logged m2 'ConfigMap third is applied'
check "it does not run a Job again that the first one has run" lacks job once
rm "$one/job.yaml" "$two/job.yaml"
echo 'kind: [' > "$two/broken.yaml"
check "status names the failure of another master" until_true 60 status_says '^Warning on node m2: .*folder of manifests'
rm "$two/broken.yaml" "$one/new.yaml"
check_text "an object stays while another master has it" 'third stays, because another master' "$(prune)"
mkdir "$one/apps" "$one.apps"; map site old > "$one/apps/site.yaml"; map site new > "$one.apps/site.yaml"
on m1 mount --bind "$one.apps" "$one/apps"; prune > /dev/null; on m1 umount "$one/apps"
check_text "old files below an unmounted subfolder are not applied" 'apps, which is not mounted' "$(scheduled)"
check "so the object stays as it is" has site new
rm -r "$one/apps"; prune > /dev/null
mv "$one" "$one.disk"; ln -s /nowhere "$one"
check "status names a folder that is a link to nothing" until_true 60 status_says 'manifests is a link to nothing'
rm "$one"; mkdir "$one"
on m1 sh -c "mount -t tmpfs disk $one && cp -a $one.disk/. $one"; prune > /dev/null; on m1 umount "$one"
check_text "a disk that is unmounted prunes nothing" 'mounted.* 3$' \
    "$(cluster m1 manifests --scheduled 2>&1 | tr '\n' ' ') $(ctl get configmap first -o 'jsonpath={.data.v}')"
rm "$WORK/m1/data/manifests-disk"
check_text "a folder that is empty at the start prunes nothing" 'is empty, so nothing is pruned.* 3$' \
    "$(cluster m1 manifests --scheduled --first 2>&1 | tr '\n' ' ') $(ctl get configmap first -o 'jsonpath={.data.v}')"
rmdir "$one"; mv "$one.disk" "$one"
mv "$one" "$one.away"
check_text "a missing folder prunes nothing" 'No such file.* 3$' "$(cluster m1 manifests 2>&1 | xargs) $(ctl get configmap first -o 'jsonpath={.data.v}')"
rm "$two/new.yaml"
check "the last master deletes it, when its folder is quiet" until_true 90 lacks configmap third
check "status names the missing folder" status_says 'manifests is missing, and its objects stay'
mkdir "$one"; map fourth 1 > "$one/site.yaml"
check "a new folder does not prune the objects of the lost one" until_true 90 status_says 'objects stay .* from an earlier folder'
check "so they are still there" has first 3
echo "staticPodPath: $two/" >> "$WORK/m2/config/kubelet.yaml"
check_text "a folder of static pods is not applied" 'holds static pods' "$(cluster m2 manifests 2>&1)"
