#!/usr/bin/env bash
# The folder of manifests on two masters: applied at the start, followed, and pruned.
. "$(dirname "$0")/../lab.sh"
lab_new; host_add m1 11; host_add m2 12
for h in m1 m2; do lab_kubelet $h; lab_long_timeouts $h; done
export CTL_HOST=m1
one=$WORK/m1/config/manifests two=$WORK/m2/config/manifests
map() { printf -- '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {v: "%s"}}\n' "$@"; } # NAME VALUE
has() { [ "$(ctl get configmap "$1" -o 'jsonpath={.data.v}')" = "$2" ]; }
lacks() { [[ $(ctl get "$@" 2>&1) = *'not found'* ]]; }
logged() { grep -E -- "$2" "$WORK/$1/data/troupe.log"; } # HOST REGEX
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
line=$(cluster m1 init | join_line)
check "files are applied at the start" until_true 60 has first 1
check "an object follows its definition and namespace" until_true 60 ctl get shelf top -n shop
check "hidden files and copies of editors are not" lacks configmap ignored

# ---- changes
ctl patch configmap first -p '{"data": {"v": "by hand", "more": "kept"}}' > /dev/null
ctl delete configmap taken > /dev/null; ctl create configmap taken --from-literal=v=own > /dev/null
map first 2 > "$one/maps.yaml"
check "a changed file is applied" until_true 60 has first 2
check_text "fields that it does not name stay" '^kept$' "$(ctl get configmap first -o 'jsonpath={.data.more}')"
check "an object that has left the file is deleted" until_true 60 lacks configmap second
check "but not another one of the same name" has taken own

# ---- a broken file
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: first}\ndatum: {}\n' > "$one/maps.yaml"
map third 1 > "$one/new.yaml"
has_event() { ctl get events -n kube-system | grep -E 'ManifestFailed.*maps.yaml:4.*datum'; }
check "a broken file gives an event" until_true 60 has_event
check "and a line in the status" until_true 60 status_says '^maps.yaml:4'
check "other files are applied" until_true 60 has third 1
check "and its own objects stay" has first 2
map first 3 > "$one/moved.yaml"; rm "$one/maps.yaml"
uid=$(ctl get configmap first -o 'jsonpath={.metadata.uid}')
check "an object can move to another file" until_true 60 has first 3
check_text "and remains the same" "^$uid\$" "$(ctl get configmap first -o 'jsonpath={.metadata.uid}')"
check "the command reports no problem then" until_true 60 cluster m1 manifests

# ---- pruning
rm -r "$one/shop"
check "a custom object is pruned" until_true 60 lacks shelf top -n shop
check "the log says that its namespace stays" until_true 60 logged m1 'Namespace shop stays, because it may hold data'
check "as does its definition" ctl get namespace/shop crd/shelves.shop.test
mkdir "$two"; cp "$one/new.yaml" "$two"
# shellcheck disable=SC2086
check "a second master joins" cluster m2 join $line --master
await 60 logged m2 'ConfigMap third is applied'
rm "$one/new.yaml"
check "an object stays while another master has it" until_true 60 logged m1 'third stays, because another master'
mv "$one" "$one.away"
check_text "a missing folder prunes nothing" 'No such file.* 3$' "$(cluster m1 manifests 2>&1 | xargs) $(ctl get configmap first -o 'jsonpath={.data.v}')"
rm "$two/new.yaml"
check "the last master deletes it" until_true 60 lacks configmap third
echo "staticPodPath: $two/" >> "$WORK/m2/config/kubelet.yaml"
check_text "a folder of static pods is not applied" 'holds static pods' "$(cluster m2 manifests 2>&1)"
