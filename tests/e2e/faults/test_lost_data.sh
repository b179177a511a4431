#!/usr/bin/env bash
# A missing store or data folder founds nothing, a worker serves only its own cluster, and a restore reaches it.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
logs() { grep -qE -- "$2" "$WORK/$1/data/troupe.log"; } # HOST REGEX
DATA=$WORK/m1/data

objects() { # NODE-PORT TEXT INGRESS-RULES
    ctl apply -f - > /dev/null << Y
{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80, nodePort: $1}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {index.html: $2}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db}, spec: {podSelector: {matchLabels: {app: db}}, ingress: $3}}
Y
}
objects 30080 good '[]'
for app in shop db; do
    ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Pod, metadata: {name: $app, labels: {app: $app}}, spec: {volumes: [{name: p, configMap: {name: page}}],
  containers: [{name: c, image: busybox, command: [httpd, -f, -p, "80", -h, /w], volumeMounts: [{name: p, mountPath: /w}]}]}}
Y
done
await 60 ctl wait --for=condition=Ready pod --all --timeout=30s || exit 1
db=$(ctl get pod db -o 'jsonpath={.status.podIP}')
serves() { [ "$(from_lan curl -s -m 1 "http://${IP_OF[w1]}:$1/")" = "$2" ]; } # NODE-PORT TEXT
db_is() { [ "$(ctl exec shop -- sh -c "timeout 1 wget -qO /dev/null http://$db/ && echo open || echo closed")" = "$1" ]; }
await 60 serves 30080 good && t m1 backup > /dev/null || exit 1
backup=$(echo "$DATA"/backups/*.backup)
restore() { t m1 restore "$backup" --yes; }

# ---- a restore reaches the worker
objects 30081 bad '[{}]'
on w1 kill -9 "$(on w1 pgrep -nx httpd)"
restarted() { [ "$(ctl get pods -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}' | tr -d ' 0')" = 1 ]; }
await 60 restarted && await 60 serves 30081 bad && await 60 db_is open || exit 1
t m1 config set "apiAddress=$NET.100" > /dev/null
check "a dry run of a restore succeeds" t m1 restore "$backup" --dry-run
check "a backup is restored" restore
check_text "admin.conf does not name the API's later address" "server: .*https://$IP:6443" "$(cat "$WORK/m1/config/admin.conf")"
check "the worker has its node port and its file again" until_true 60 serves 30080 good
check "and its policy" until_true 60 db_is closed
check "a pod's status shows the restart that came after the backup" until_true 60 restarted

# ---- the only master loses its keys
down m1; mv "$DATA/pki" "$WORK/pki"
check_text "it makes no new CA" 'pki/ca.crt is missing or empty.*restore FILE --keys' "$(t m1 up -d)"
check_text "status gives the same advice" 'pki/ca.crt is missing or empty.*restore FILE --keys' "$(t m1 status)"
echo garbage > "$WORK/m1/config/keys/m1.cert_secret"
check_text "so does a start without the machine's key" 'm1.cert_secret, is damaged.*restore FILE --keys' "$(t m1 up -d)"
check "the keys come back from the backup" t m1 restore "$backup" --keys
check "all of them" diff -r "$DATA/pki" "$WORK/pki"
check "and it starts" t m1 up -d

is_back() { ctl exec shop -- true; }
manifest() { echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: listed}, data: {age: $1}}" > "$WORK/m1/config/manifests/a.yaml"; }
listed_is() { [ "$(ctl get cm listed -o 'jsonpath={.data.age}')" = "$1" ]; }
mkdir -p "$WORK/m1/config/manifests"; manifest old; t m1 backup "$WORK/listed.backup" > /dev/null; manifest new; await 60 listed_is new
down m1; rm -r "$WORK/m1/config"; ln -s "$WORK/unmounted/etc" "$WORK/m1/config"
check_text "a link to a missing configuration founds nothing" 'config is a link that leads nowhere' \
    "$(troupe m1 up -d --data "$WORK/unmounted" --run-dir "$WORK/booted" --config-dir "$WORK/m1/config" 2>&1)"
rm -rf "$WORK/m1/config" "$WORK/unmounted"
mkdir "$WORK/m1/config"; echo "/dev/late $WORK/m1/config none bind,nofail" > "$WORK/fstab"
with_fstab() { # VERB…
    on m1 unshare -m sh -c 'mount --bind "$0" /etc/fstab && exec "$@"' "$WORK/fstab" \
        "$BIN/troupe" "$@" --data "$WORK/unmounted" --run-dir "$WORK/booted" --config-dir "$WORK/m1/config" 2>&1
}
check_text "a recovery names a missing disk" 'config, which is not mounted' "$(with_fstab recover --yes)"
check_text "nothing is founded if that disk has the configuration and the data" 'config, which is not mounted' "$(with_fstab up -d)"
rm -rf "$WORK/m1/config" "$WORK/unmounted"
check_text "init makes no new key for a master that has lost its configuration" 'has lost .*m1.cert_secret.*restore FILE --keys' "$(cluster m1 init 2>&1)"
check_text "the backup has that, too" 'manifests.from-backup, and are not applied' "$(t m1 restore "$WORK/listed.backup" --keys)"
check "it starts" t m1 up -d
check "and the worker is back" until_true 60 is_back
check "the old manifest is kept" grep old "$WORK/m1/config/manifests.from-backup/a.yaml"
check "and has not set its object back" listed_is new
down m1; cp -a "$WORK/m1/config/keys" "$WORK/keys"; troupe m1 keys m1 --force --dir "$WORK/m1/config/keys" > /dev/null
line=$(cluster m1 init | join_line)
# shellcheck disable=SC2086
check "without a backup, the worker joins a master with a new key" cluster w1 join $line
check "and is back" until_true 60 is_back
check_text "the only master cannot be removed" 'this is the only master' "$(ctl delete machine m1 --wait=false 2>&1)"
down m1; cp -a "$WORK/keys" "$WORK/m1/config"
# shellcheck disable=SC2046
cluster w1 join $(cluster m1 init | join_line) > /dev/null

# ---- the master's key is rotated after the backup, and the master loses everything
t m1 backup "$WORK/before.backup" > /dev/null; t m1 rotate machine m1 > /dev/null
down m1; mv "$WORK/m1/config" "$WORK/config.lost"; mv "$DATA"/{store,pki,in-use,last-start.yaml} "$WORK/config.lost"
# shellcheck disable=SC2046
check "the worker joins the restored master" cluster w1 join $(t m1 restore "$WORK/before.backup" --yes --node-ip "$IP" | join_line)
await 60 is_back
ctl label machine w1 changed=yes > /dev/null # the worker then writes its folder of machines
has_key() { is_back && grep -F -e "$(ctl get machine m1 -o 'jsonpath={.spec.publicKey}')" "$WORK/w1/config/machines/m1.cert"; }
check "and keeps the restored key" has_key

t m1 rotate secrets > /dev/null
check "the record has a rotation at once" until_true 30 grep -q '^key secrets.keys ' "$DATA/in-use"
mv "$DATA/pki/keyring" "$WORK/keyring"
check_text "status names a keyring that is lost while the master runs" 'keyring is missing or damaged.*troupe up -d' "$(t m1 status)"
check_text "no backup is made without it" 'keyring is missing' "$(t m1 backup)"
mv "$DATA/pki/secrets.keys" "$WORK"
check_text "without their key it advises to save the Secrets first" 'Before you stop this master.*get secrets -A' "$(t m1 status)"
mv "$WORK/keyring" "$WORK/secrets.keys" "$DATA/pki"
down m1; rm -r "$WORK/pki"; mv "$DATA/pki" "$WORK/pki"
check_text "--keys refuses a backup without the key of the Secrets" 'secrets.keys is missing.*this backup lacks it' "$(t m1 restore "$backup" --keys --yes)"
check_text "a whole restore asks first" 'Keys were rotated after this backup' "$(t m1 restore "$backup" < /dev/null)"
check "and neither has written a key" test ! -e "$DATA/pki"
cp -a "$WORK/pki" "$DATA"; rm "$DATA/pki/keyring"
rm "$DATA/pki/sa.key"; t m1 restore "$backup" --keys --yes > /dev/null
check "one key comes back, and newer ones stay" diff -r -x keyring "$WORK/pki" "$DATA/pki"
check "a lost keyring is made anew" t m1 up -d
ctl create secret generic word --from-literal=k=v > /dev/null; t m1 backup "$WORK/rotated.backup" > /dev/null
t m1 rotate secrets > /dev/null
check "the next rotation keeps the old key" grep -qxFf "$WORK/pki/secrets.keys" "$DATA/pki/secrets.keys"
down m1; cp "$DATA/pki/secrets.keys" "$WORK/newest.keys"; cp "$WORK/pki/keyring" "$DATA/pki"
check "it starts with an outdated keyring" t m1 up -d
check "which has not replaced the newer key" cmp "$WORK/newest.keys" "$DATA/pki/secrets.keys"
t m1 backup "$WORK/newest.backup" > /dev/null
down m1; cp "$WORK"/pki/{keyring,secrets.keys} "$DATA/pki"
check_text "an outdated key counts as lost" 'secrets.keys is not the key that this master has used last.*restore FILE --keys' "$(t m1 up -d)"
t m1 restore "$WORK/newest.backup" --keys > /dev/null
check "that advice brings the right one back" cmp "$WORK/newest.keys" "$DATA/pki/secrets.keys"
rm "$DATA"/pki/{keyring,front-proxy/ca.key}
check "a restore without a keyring works" t m1 restore "$WORK/rotated.backup" --yes
check "and keeps the newer keys" diff <(sort "$WORK/newest.keys") <(sort "$DATA/pki/secrets.keys")
check "its Secrets can be read" ctl get secret word
t m1 snapshot save "$WORK/word.snapshot" > /dev/null
down m1; mv "$DATA"/pki/{keyring,secrets.keys} "$WORK/pki"
check_text "without any key of Secrets it does not start" 'secrets.keys is missing.*restore FILE --keys' "$(t m1 up -d)"
mv "$WORK/pki/secrets.keys" "$DATA/pki"; sed -i '/^keyring /d; /^key secrets/d' "$DATA/in-use" "$WORK"/m1/config/data-folders/*
t m1 up -d --wait 1 > /dev/null
check "a copy that no record names is not used, and nothing is served without it" until_true 60 logs m1 'word is encrypted with key'
check_text "a snapshot is refused without the key of its Secrets" 'nothing was changed.*do not decrypt' "$(t m1 restore "$WORK/word.snapshot" --yes)"
status_says() { t "$1" status | grep -E "$2"; } # HOST REGEX
said=$(t m1 status)
check_text "status names that file" 'secrets.keys is not in use.*name it as .encryptionKeys' "$said"
check_text "and why the API does not serve" 'word is encrypted with key.*restore FILE --keys' "$said"
down m1; echo "{kind: ApiServer, encryptionKeys: $DATA/pki/secrets.keys}" > "$WORK/m1/config/apiserver.yaml"; t m1 up -d > /dev/null
check "with that advice Secrets can be read" ctl get secret word
rm "$WORK/m1/config/apiserver.yaml"
check_text "status names a needed file that is lost while the master runs" 'would not start again: .*apiserver.yaml had the option' "$(t m1 status)"
down m1
check_text "a lost apiserver.yaml does not end the encryption" 'apiserver.yaml had the option encryptionKeys' "$(t m1 up -d)"
check_text "status gives that reason, too" 'apiserver.yaml had the option encryptionKeys' "$(t m1 status)"
: > "$WORK/m1/config/apiserver.yaml"
check_text "nor does an empty one" 'apiserver.yaml had the option encryptionKeys' "$(t m1 up -d)"
echo 'kind: ApiServer' > "$WORK/m1/config/apiserver.yaml"
echo "{kind: Gateway, clientCAFile: $WORK/clients.crt}" > "$WORK/m1/config/gateway.yaml"
mv "$WORK/pki/keyring" "$DATA/pki"; t m1 up -d > /dev/null
check "status names a master that does not serve HTTPS" until_true 60 status_says m1 'does not serve the HTTPS API'
cp "$DATA/pki/ca.crt" "$WORK/clients.crt"
check "until it has its file" until_true 60 prints_no_line 'HTTPS API' t m1 status
t m1 backup "$WORK/clients.backup" > /dev/null; rm "$WORK/m1/config/gateway.yaml"
check "a backup has that file" test "$(grep -ac "$WORK/clients.crt" "$WORK/clients.backup")" -ge 2

# ---- the only master loses its store
mv "$DATA/store" "$WORK/store.lost"
check_text "while it serves, status advises a backup before any restore" 'would not start again: .*store had.*sudo troupe backup' "$(t m1 status)"
check_text "restored keys do not advise a restart then" 'Before you stop it' "$(t m1 restore "$WORK/clients.backup" --keys)"
mv "$DATA/last-start.yaml" "$WORK"
check_text "without the whole folder, a backup advises a snapshot" 'troupe snapshot save' "$(t m1 backup "$WORK/last.backup")"
check "which works" t m1 snapshot save "$WORK/last.snapshot"
mv "$WORK/last-start.yaml" "$DATA"
on m1 kill -9 "$(pid_of m1)"
check "a process that is restarted without its store founds nothing" until_true 30 logs m1 'store had this cluster.s data, and is missing'
down m1
check_text "nor does a start" 'store had this cluster.s data, and is missing or empty. Is its disk mounted' "$(t m1 up -d)"
check_text "status gives the reason" 'is missing or empty.*troupe restore FILE' "$(t m1 status)"
check_text "so does init" 'is missing or empty' "$(cluster m1 init 2>&1)"
check_text "there is no other master to rebuild it from" 'only voting member' "$(t m1 store rebuild --yes)"
check_text "nor can its loss be accepted" 'troupe restore FILE' "$(t m1 accept loss "$DATA")"
check "no store was made" test ! -e "$DATA/store"
mkdir -p "$WORK/www/log"
check_text "a folder of another program is not rebuilt" 'www has other files, and no store' "$(t m1 store rebuild "$WORK/www" --yes)"
mkdir "$DATA/store"; cp -a "$WORK/store.lost/db" "$DATA/store"
check_text "a start names a store's lost log" 'store has lost its log, .*troupe restore FILE' "$(t m1 up -d)"
rm -r "$DATA/store"

# ---- it founds a cluster with the same keys, as an earlier release does
rm -r "$WORK/m1/config/data-folders" "$DATA/in-use"
check "without its record the master starts an empty cluster" t m1 up -d
check "the worker says that this is not its cluster" until_true 60 logs w1 'the masters run another cluster'
down w1; : > "$WORK/w1/data/troupe.log"; t w1 up -d --wait 1 > /dev/null
check "also after a restart" until_true 60 logs w1 'the masters run another cluster'
check "status on the master names it" until_true 60 status_says m1 'The worker w1 belongs to another cluster.*troupe restore FILE.*accept cluster'
down w1; cp "$WORK/w1/data/cluster-uid" "$WORK/cluster-uid"
check "the worker takes that advice" eval "t w1 accept cluster && test ! -e $WORK/w1/data/cluster-uid"
cp "$WORK/cluster-uid" "$WORK/w1/data"; : > "$WORK/w1/data/troupe.log"; t w1 up -d --wait 1 > /dev/null
await 60 logs w1 'the masters run another cluster'
check_text "it does not register" NotFound "$(ctl get node w1 2>&1)"
check "its pod and its service stay" serves 30080 good
check_text "and so does its policy" "\\b$db\\b" "$(on w1 nft list table inet troupe_policy)"
echo '{kind: Backup, keep: 1}' > "$WORK/m1/config/backup.yaml"
check "the empty cluster makes a backup" t m1 backup
check "that of the real cluster stays" test -e "$backup"
check "it is restored" restore
check "and the worker follows by itself" until_true 60 db_is closed
check "with the containers that it had" restarted
down w1
check_text "a healthy worker accepts no other cluster" 'nothing was changed: .*not found another cluster' "$(t w1 accept cluster)"
check "and keeps its record" cmp "$WORK/cluster-uid" "$WORK/w1/data/cluster-uid"
t w1 up -d > /dev/null

# ---- the disk of the data folder is not mounted
cp "$backup" "$WORK/kept.backup"; backup=$WORK/kept.backup
t m1 backup "$WORK/late.backup" > /dev/null; cp "$DATA/pki/secrets.keys" "$WORK/late.keys"
for h in m1 w1; do
    down "$h"; on "$h" mount -t tmpfs -o mode=700 empty "$WORK/$h/data"
    check_text "$h does not start on an empty data folder" 'is missing or empty. Is its disk mounted' "$(t "$h" up -d)"
    cure=$([ "$h" = m1 ] && echo 'troupe restore FILE' || echo "--node $h") # a backup has the name
    check_text "also under another name" "Is its disk mounted.*$cure" "$(t "$h" up -d --node host-name)"
    check_text "troupe check says so" 'data: .*Is its disk mounted' "$(t "$h" check)"
    check_text "nor does it join" 'Is its disk mounted' "$(cluster "$h" join "$IP" --token abcdef.0123456789abcdef --ca-hash "sha256:$(printf %064d 0)" 2>&1)"
    on "$h" umount "$WORK/$h/data"
done
rm -r "$DATA"/{store*,pki,last-start.yaml,in-use}
said=$(restore)
check "a master that has lost all its data restores its own backup" test $? = 0
check_text "it has no former master" '^0$' "$(grep -c 'On the former' <<< "$said")"
check_text "status asks for the rotation that was lost" 'old key, or none: sudo troupe rotate secrets' "$(t m1 status)"
check "a later backup is restored" t m1 restore "$WORK/late.backup" --yes
check "and brings its keys" cmp "$WORK/late.keys" "$DATA/pki/secrets.keys"
check "so status asks no more" prints_no_line 'troupe rotate' t m1 status
check_text "a start with another data folder founds nothing" "has its data in $DATA, .*--data $DATA" \
    "$(troupe m1 up -d --data "$WORK/m1/other" --run-dir "$WORK/m1/other-run" --config-dir "$WORK/m1/config" 2>&1)"
check_text "nor does init" "has its data in $DATA, " "$(troupe m1 init --data "$WORK/m1/other" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" 2>&1)"
: > "$WORK/w1/data/last-start.yaml"
check_text "an empty record of the last start names its cure" 'accept loss /.*/last-start.yaml., then .sudo troupe up -d' "$(t w1 up -d)"
check "which sets it aside" t w1 accept loss "$WORK/w1/data/last-start.yaml"
check_text "no other file is given up" 'nothing was changed' "$(t w1 accept loss "$WORK/w1/data/cluster-uid")"
check "the worker starts" t w1 up -d
check "and serves the cluster" until_true 60 db_is closed

# ---- the first master of three loses its store
voters_are() { [ "$(t m2 member list --timeout 3 | grep -cw voter)" = "$1" ]; }
line=$(t m1 token create --master | join_line)
for i in 2 3; do
    host_add "m$i" $((20 + i)); lab_kubelet "m$i"
    # shellcheck disable=SC2086
    check "master m$i joins" cluster "m$i" join $line --master
    [ "$i" = 2 ] && await 60 voters_are 2 || continue
    down m2
    check_text "one of two masters is not rebuilt" 'two voting members.*sudo troupe recover' "$(t m2 store rebuild --yes)"
    check "and starts with its data" t m2 up -d
done
await 60 voters_are 3 || exit 1
down m1; rm -r "$DATA/store"
check_text "it founds no second cluster" 'with other masters type .troupe token create --replace m1' "$(t m1 up -d)"
read -ra words < <(t m2 token create --replace m1 | replace_line m1)
check_text "that advice brings it back" 'm1 has everything and votes' "$(t m1 join "${words[@]}" --node-ip "$IP")"
check "with the cluster's objects" until_true 60 ctl get pod db

# ---- the worker starts while no API server is ready
for h in w1 m1 m2 m3; do down $h; done
: > "$WORK/w1/data/troupe.log"
t m2 up -d --wait 1 > /dev/null; t w1 up -d --wait 1 > /dev/null
is_linked() { on w1 ss -Htn state established dport = :6440 | grep -F "${IP_OF[m2]}"; }
await 60 is_linked
t m3 up -d --wait 1 > /dev/null
check "it registers when they have a majority" until_true 60 logs w1 'node is registered'
await 60 t m1 up -d

# ---- a master gets the keys of another cluster
down m3; mv "$WORK/m3/data/pki" "$WORK/m3.pki"
check_text "a master with peers is not advised to make new keys" 'ca.crt is missing.*restore FILE --keys.. Or type [^.]* its line here. In a cluster made by hand, copy it from there$' "$(t m3 up -d)"
host_add x 30; lab_kubelet x; cluster x init > /dev/null && t x rotate secrets > /dev/null; down x
cp -a "$WORK/x/data/pki" "$WORK/m3/data"; cp "$DATA/pki/keyring" "$WORK/keyring"
check_text "it does not start with foreign keys" 'ca.key is not the key that this master has used last' "$(t m3 up -d)"
t m3 accept keys > /dev/null; t m3 up -d --wait 1 > /dev/null
check "once they are accepted it does, and the others refuse its keyring" until_true 60 logs m1 'm3 has the keys of another cluster'
check "theirs stays" cmp "$WORK/keyring" "$DATA/pki/keyring"
check "status names that master" until_true 60 status_says m1 'keys of master m3 differ'
# shellcheck disable=SC2046
check "its line of join gives it the keys of the others" t m3 join $(t m1 token create --replace m3 | replace_line m3) --node-ip "${IP_OF[m3]}"
check "no Secret was stored with the foreign key" ctl get secrets -A
check "and status names it no more" prints_no_line 'keys of master' t m1 status

# ---- too few masters have their data
down m1; down m2; down m3; rm -r "$WORK/m3/data/store"; t m3 up -d --wait 1 > /dev/null
check_text "a master that has lost its store is not recovered" 'lacks data' "$(t m3 recover --yes)"
rm "$WORK/m3/data/store/rejoin"
check_text "nor one that an earlier release has started so" 'never received the cluster.s data' "$(t m3 recover --yes)"
t m2 up -d --wait 1 > /dev/null; down m3; rm -r "$WORK/m3/data/store"
t m3 store rebuild --yes > /dev/null & rebuild=$!; JOBS+=("$rebuild")
await 30 test -e "$WORK/m3/data/store/rejoin" && t m3 up -d --wait 1 > /dev/null
check "status names the empty one, and the ways out" until_true 60 status_says m2 'm3 gets its data only from a majority.*troupe recover'
t m1 up -d > /dev/null; wait "$rebuild"

# ---- a reset allows a new cluster
down m3; rm -r "$WORK/m3/data/store"; mv "$WORK/m3/data/pki" "$WORK/m3/vault"; ln -s ../vault "$WORK/m3/data/pki"
said=$(cluster m3 reset --yes 2>&1)
check "a master without its store is reset" test $? = 0
check_text "the data behind a link are named" "pki was a link: its data stay in $WORK/m3/vault" "$said"
check_text "and then founds a cluster" 'is the first master' "$(cluster m3 init 2>&1)"
down m3
check "its Machine is deleted" ctl delete machine m3 --timeout="$(limit_s 30)s"
