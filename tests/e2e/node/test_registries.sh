#!/usr/bin/env bash
# registries.yaml with Debian's docker-registry: a private CA, a password, mirrors, plain HTTP and a proxy. Each change
# of the file acts at the next pull. Then archives in the images folder.
# The registry is unpacked into build/docker-registry, once; nothing is installed.
. "$(dirname "$0")/../lab.sh"
program=$here/build/docker-registry/usr/bin/docker-registry
if [ ! -x "$program" ]; then
    mkdir -p "$here/build/docker-registry"
    (cd "$here/build/docker-registry" && apt-get -qq -o APT::Sandbox::User=root download docker-registry && dpkg-deb -x ./*.deb .) ||
        { echo "ok - docker-registry # SKIP its package cannot be downloaded"; exit 0; }
fi
lab_m1
SAFE=$NET.1:5000 PLAIN=$NET.1:5001 FILE=$WORK/m1/config/registries.yaml

# ---- two registries with the same images
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$WORK/tls.key" -out "$WORK/tls.crt" \
    -subj /CN=registry -addext "subjectAltName=IP:$NET.1" 2> /dev/null
echo 'team:$2b$04$PNIbntwVgeO1wC6Q2l3WiOcqhpaO3g0IE4vUcrCRLL4xieRBKrUpy' > "$WORK/passwords" # bcrypt of the password below
serve() { # ADDRESS MORE-OF-HTTP MORE
    echo "{version: 0.1, storage: {filesystem: {rootdirectory: $WORK/stored}}, http: {addr: '$1', ${2:-}}, ${3:-}}" > "$WORK/$1.yml"
    ip netns exec "$LAB-lan" "$program" serve "$WORK/$1.yml" > "$WORK/$1.log" 2>&1 & JOBS+=($!)
}
serve "$SAFE" "tls: {certificate: $WORK/tls.crt, key: $WORK/tls.key}" "auth: {htpasswd: {realm: lab, path: $WORK/passwords}}"
serve "$PLAIN"
await 20 from_lan curl -fs "http://$PLAIN/v2/"
mkdir "$WORK/image"; tar -C "$WORK/image" -xf "$WORK/m1/data/images/busybox.tar"
push() { # NAME
    local blob place manifest
    for blob in "$WORK"/image/blobs/sha256/*; do
        place=$(from_lan curl -fs -X POST -o /dev/null -w '%header{location}' "http://$PLAIN/v2/$1/blobs/uploads/")
        from_lan curl -fsS -T "$blob" "$place&digest=sha256:${blob##*/}" || return
    done
    manifest=$(grep -oE 'sha256:[0-9a-f]+' "$WORK/image/index.json")
    from_lan curl -fsS -T "$WORK/image/blobs/${manifest/://}" -H 'Content-Type: application/vnd.oci.image.manifest.v1+json' "http://$PLAIN/v2/$1/manifests/1"
}
check "the registry has an image" push team/app
check "and a private one" push team/private
check "and one below a prefix" push cache/team/other

check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit
await 60 ctl get serviceaccount default
pod() { # NAME IMAGE [SPEC]
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0, ${3:-}
        containers: [{name: c, image: '$2', imagePullPolicy: ${POLICY:-Always}, command: [sleep, '3600']}]}}"
}
events_of() { ctl get events --field-selector "involvedObject.name=$1"; }
has_event() { events_of "$1" | grep -E -- "$2"; } # POD REGEX
is_pulled() { pod "$1" "$2" && until_true 60 has_event "$1" 'Successfully pulled' && prints_no_line 'Failed to pull' events_of "$1"; } # POD IMAGE
is_refused() { pod "$1" "$2" "${4:-}" && until_true 60 has_event "$1" "$3" && ctl delete pod "$1"; } # POD IMAGE REGEX [SPEC]

# ---- a CA and a password
check "an unknown CA is refused" is_refused no-ca "$SAFE/team/app:1" 'certificate signed by unknown authority'
echo "configs: {'$SAFE': {tls: {ca_file: $WORK/tls.crt}}}" > "$FILE"
check "with the CA, the password is missing" is_refused no-password "$SAFE/team/app:1" 'authoriz'
check "a missing pull secret is named" is_refused no-secret "$SAFE/team/app:1" 'pull secrets \(login\)' 'imagePullSecrets: [{name: login}],'

# ---- a private image that is on the node
PRIVATE=$SAFE/team/private:1 with_login='imagePullSecrets: [{name: team}],'
keys="{\"auths\": {\"$SAFE\": {\"auth\": \"$(printf 'team:12 "3\134' | base64)\"}}}"
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Secret, metadata: {name: team}, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: '$keys'}}"
runs() { pod "$1" "$2" "${3:-}" && ctl wait --for=condition=Ready "pod/$1" --timeout="$(limit_s 60)s"; } # POD IMAGE [SPEC]
never() { POLICY=Never "$@"; }
check "a pod with a pull secret runs a private image" runs owner "$PRIVATE" "$with_login"
POLICY=IfNotPresent check "a pod without it must ask the registry" is_refused other "$PRIVATE" 'authoriz'
await 20 grep -q '^grant' "$WORK/m1/data/image-access"
ctl chaos kill runtime/m1 > /dev/null
check "the policy Never does not help, also after a restart" never is_refused other-never "$PRIVATE" ErrImageNeverPull
check "a pod with the secret needs no registry" never runs colleague "$PRIVATE" "$with_login"
rm "$WORK/m1/data/image-access"; ctl chaos kill runtime/m1 > /dev/null
await 20 grep -q 'image-access is missing' "$WORK/m1/data/troupe.log"
check "lost records open nothing" never is_refused other-lost "$PRIVATE" ErrImageNeverPull
id=$(ctl get pod colleague -o 'jsonpath={.status.containerStatuses[0].containerID}')
on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io tasks kill -s KILL "${id##*/}"
has_restarted() { [ "$(ctl get pod colleague -o 'jsonpath={.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready}')" = '1 true' ]; }
check "but a container that ran starts again" until_true 60 has_restarted

# ---- the node's own password
login="configs: {'$SAFE': {tls: {ca_file: $WORK/tls.crt}, auth: {username: team, password: '12 \"3\\'}}}"
echo "$login" > "$FILE"
check "with both the image is pulled" is_pulled direct "$SAFE/team/app:1"
await 60 ctl wait --for=condition=Ready pod/direct --timeout=60s
check "containerd's configuration has no password" test "$(grep -c password "$WORK/m1/data/containerd.toml")" = 0

# ---- mirrors
cat > "$FILE" << Y
${login%\}}, '$NET.1:5999': {auth: {username: first, password: other}}}
mirrors:
  docker.io: {endpoint: ["https://$NET.1:5999", "https://$SAFE"]}
  prefixed.test:
    endpoint: ["$SAFE"]
    rewrite: {"(.*)": "cache/\$1"}
  "*": {endpoint: ["http://$PLAIN"]}
Y
check "the second mirror gets its own password, and serves when the first is down" is_pulled mirrored team/app:1
check "a mirror with a prefix serves" is_pulled prefixed prefixed.test/team/other:1
check "plain HTTP serves all other registries" is_pulled plain other.test/team/app:1
check "the images folder still comes first" is_pulled local nginx

# ---- a proxy: the registry also answers requests that are meant for one
printf 'mirrors: {far.test: {endpoint: ["http://far.test"]}}\nproxy: {http: "http://%s"}\n' "$PLAIN" > "$FILE"
check "an image comes through the proxy" is_pulled proxied far.test/team/app:1
check_text "the files of removed mirrors are gone" '^_default far.test$' "$(cd "$WORK/m1/data/registry" && echo *)"
check_text "no container was restarted for all that" '^0 true$' "$(ctl get pod direct -o 'jsonpath={.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready}')"

# ---- archives in the images folder
folder=$WORK/m1/data/images
archive() { # NAME TAR-OPTION…
    sed -i -E "s|[a-z./]*/(busybox\|[a-z]*):(latest\|1)|lab.test/$1:1|" "$WORK/image/index.json"
    tar -C "$WORK/image" "${@:2}" -c .
}
archive gzip -z > "$folder/gzip.tar.gz"; archive never --zstd > "$folder/never.tar.zst"
echo broken > "$folder/broken.tgz"; echo words > "$folder/words.tar"
mkdir -p "$WORK"/saved/{a,b}
{ read -r config; read -r layer; } < <(grep -oE 'sha256:[0-9a-f]+' "$WORK/image/blobs/$(grep -oE 'sha256:[0-9a-f]+' "$WORK/image/index.json" | tr : /)" | tr : /)
cp "$WORK/image/blobs/$config" "$WORK/saved/config.json"; cp "$WORK/image/blobs/$layer" "$WORK/saved/a/layer.tar"; ln -s ../a/layer.tar "$WORK/saved/b/layer.tar"
sed 's/"os"/"author":"second","os"/' "$WORK/saved/config.json" > "$WORK/saved/second.json"
echo '[{"Config": "config.json", "RepoTags": ["lab.test/saved:1"], "Layers": ["a/layer.tar"]},
       {"Config": "second.json", "RepoTags": ["lab.test/second:1"], "Layers": ["b/layer.tar"]}]' > "$WORK/saved/manifest.json"
tar -C "$WORK/saved" -czf "$folder/saved.tgz" .
for name in gzip saved second; do check "the image $name comes from an archive" is_pulled $name lab.test/$name:1; done
check "and runs" ctl wait --for=condition=Ready pod/second --timeout=60s
ctl run never --image=lab.test/never:1 --image-pull-policy=Never -- sleep 3600 > /dev/null
check "the policy Never finds an image in the folder" ctl wait --for=condition=Ready pod/never --timeout=60s
ctl run nowhere --image=far.test/team/app:2 --image-pull-policy=Never > /dev/null
check "and asks no registry" until_true 60 has_event nowhere ErrImageNeverPull
check_text "the log names the files that are not used" 'broken.tgz is not used: .*gzip.* .*words.tar is not used' "$(grep 'is not used' "$WORK/m1/data/troupe.log" | tr '\n' ' ')"
rm "$folder"/{gzip.tar.gz,saved.tgz}
check "an image is pulled after two archives are deleted" is_pulled later lab.test/never:1
check_text "and their copies are gone" '^never.tar.zst$' "$(ls -A "$WORK/m1/data/images-unpacked")"

# ---- troupe image import
image() { troupe m1 image --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" "$@" 2>&1; }
id_of() { image list | awk -v name="$1" '$1 == name {print $2}'; }
check_text "import reads a compressed archive from standard input" 'unpacked lab.test/piped:1$' "$(archive piped -J | image import -)"
check_text "and the node has the image" '^lab.test/piped:1$' "$(on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io images list -q)"
tar -C "$WORK/saved" -cf "$WORK/one.tar" .
check_text "import names all images of a Docker archive" '^saved .*\.tar unpacked lab.test/saved:1 unpacked lab.test/second:1 No other master gets a copy' "$(image import "$WORK/one.tar" | xargs)"
before=$(id_of lab.test/second:1)
sed -i 's/"second"/"third"/' "$WORK/saved/second.json"; sed -i 's|test/saved:|test/third:|' "$WORK/saved/manifest.json"
tar -C "$WORK/saved" -cf "$WORK/one.tar" .
check "another archive of that name is imported" image import "$WORK/one.tar"
check_changed "and replaces the image" "$before" "$(id_of lab.test/second:1)"
files=$(ls -A "$folder")
check_text "a cut archive is refused" 'no complete OCI or Docker archive' "$(head -c 100000 "$WORK/one.tar" | image import -)"
check_text "so is a damaged compression" 'gzip could not unpack' "$(gzip -1 < "$WORK/one.tar" | head -c 9999 | image import -)"
check_text "and a missing file" 'nothing.tar: No such file' "$(image import "$WORK/nothing.tar")"
check "they leave no file" test "$(ls -A "$folder")" = "$files"

# ---- images that would fill the runtime's list
long_user() { # NAME BYTES
    python3 -c 'import json, sys; c = json.load(sys.stdin); c["config"]["User"] = "u" * int(sys.argv[1]); print(json.dumps(c))' "$2" \
        < "$WORK/saved/config.json" > "$WORK/saved/long.json"
    echo "[{\"Config\": \"long.json\", \"RepoTags\": [\"lab.test/$1:1\"], \"Layers\": [\"a/layer.tar\"]}]" > "$WORK/saved/manifest.json"
    tar -C "$WORK/saved" -c .
}
long_user long 2000 > "$folder/long.tar"
check "an image with a very long user name is refused" is_refused long lab.test/long:1 'its USER has more than'
check_empty "and deleted" id_of lab.test/long:1
long_user huge 17000000 | on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io images import - > /dev/null
has_no_list() { fails_with 'list of images is unreadable' image list; }
await 20 has_no_list
check "one that is there already is reported to pods" is_refused blocked "$PRIVATE" 'images cannot be listed' "$with_login"
ctl chaos kill kubelet/m1 > /dev/null
is_reported() { ctl get node m1 -o yaml | grep ImagesNotListed; }
check "and by the node" until_true 60 is_reported
check "it can be deleted by name" image remove lab.test/huge:1
check "which repairs the list" image list

# ---- a mistake
printf 'mirrors:\n  far.test:\n    endpoints: ["http://far.test"]\n' > "$FILE"
check_text "troupe check warns of an unknown key" 'registries.yaml:3: endpoints: this key has no effect' "$(cluster m1 check 2>&1)"
printf 'mirrors:\n  far.test:\n    endpoint: http://far.test\n' > "$FILE"
check "a mistake stops pulls, and the event has its line" is_refused wrong far.test/team/app:1 'registries.yaml:3: endpoint: must be a list'
check_text "troupe check shows it" 'registries.yaml:3: endpoint: must be a list' "$(cluster m1 check 2>&1)"
