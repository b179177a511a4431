#!/usr/bin/env bash
# The lines of `troupe accept` that messages and the manual advise have their effect, and leave sound files alone.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_new
for i in 1 2; do host_add "m$i" "1$i"; lab_kubelet "m$i"; lab_long_timeouts "m$i"; done
images || exit 1
export CTL_HOST=m1
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1 < /dev/null; } # HOST VERB…
down() { local h; for h; do troupe "$h" down --run-dir "$WORK/$h/run" > /dev/null; done; }
obey() { local words; read -ra words < <(t "$1" up -d | accept_words) && t "$1" "${words[@]}"; } # HOST: the advice of its start
both_up() { t m1 up -d --wait 1; t m2 up -d --wait 1; until_true 60 t m2 status; }

# ---- the only master loses its CA
cluster m1 init > /dev/null
t m1 rotate secrets > /dev/null; ctl create secret generic word --from-literal=a=b > /dev/null
check_text "status names the timeout of the only node" 'NotReady after 8 s' "$(await 60 ctl get node m1; t m1 status)"
check_text "keys are not changed while Troupe runs" 'troupe down' "$(t m1 accept keys)"
down m1
for file in data/last-start.yaml config/topology.yaml config/keys/m1.cert_secret data/store data/pki data; do
    check_text "a sound $file is not given up" 'nothing was changed' "$(t m1 accept loss "$WORK/m1/$file")"
done
mv "$WORK"/m1/config/config.yaml{,.right} 2> /dev/null; echo 'eventTTL: many' > "$WORK/m1/config/config.yaml"
check_text "nor for a mistake in config.yaml" 'nothing was changed' "$(t m1 accept loss "$WORK/m1/config/topology.yaml")"
rm "$WORK/m1/config/config.yaml"; mv "$WORK"/m1/config/config.yaml{.right,} 2> /dev/null
for word in data cluster original settings ports; do check_text "there is no $word to accept" 'nothing was changed' "$(t m1 accept $word)"; done
for path in pvc-other pvc-other/disk.img; do
    check_text "$path of another node is not given up" 'nothing was changed: .*no record' "$(t m1 accept loss "$WORK/m1/data/volumes/$path")"
done
check "and is not made" test ! -e "$WORK/m1/data/volumes/pvc-other"
rm "$WORK"/m1/data/pki/{keyring,ca.key}
check "a lost CA is given up as advised" obey m1
check "the master starts" t m1 up -d
check "with its Secrets" ctl get secret word

# ---- all keys of another one, which has no backup
host_add x 19; lab_kubelet x; t x up -d > /dev/null
await 60 ctl_on x create secret generic word --from-literal=a=b; ctl_on x create configmap kept > /dev/null
lost=$(cut -d ' ' -f 1 "$WORK/x/data/pki/secrets.keys"); down x; rm -r "$WORK/x/data/pki"
check "lost keys are given up as advised" obey x
t x up -d --wait 1 > /dev/null
check "status names the key of the Secrets" until_true 60 eval "t x status | grep '\"$lost lost\"'"
down x; (umask 077; printf 'own %s\n%s lost\n' "$(head -c 32 /dev/urandom | base64)" "$lost" > "$WORK/x/own.keys")
check "with that line the master serves" t x up -d --encryption-keys "$WORK/x/own.keys"
check "its other objects" ctl_on x get configmap kept
down x

# ---- the first of two masters gives its data folder up
read -ra line < <(t m1 token create --master | join_line)
check "a second master joins" cluster m2 join "${line[@]}" --master
await 60 ctl wait --for=condition=StoreMember machine/m2 --timeout=10s
on_new() { troupe m1 "$@" --data "$WORK/m1/new" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" 2>&1; } # VERB…
down m1; cp -a "$WORK/m1/config/data-folders" "$WORK/records"
read -ra words < <(on_new up -d | accept_words)
check "its loss is accepted for a new folder" on_new "${words[@]}"
check_text "the master founds no second cluster there" 'other masters.*token create --replace m1' "$(on_new up -d --node m1 --node-ip "${IP_OF[m1]}")"
down m1; mv "$WORK/m1/config/topology.yaml" "$WORK"
check_text "nor without its topology" 'other masters.*token create --replace m1' "$(on_new up -d --node m1 --node-ip "${IP_OF[m1]}")"
check "and makes no store" test ! -e "$WORK/m1/new/store"
down m1; mv "$WORK/topology.yaml" "$WORK/m1/config"; rm -rf "$WORK"/m1/{new,config/data-folders}; mv "$WORK/records" "$WORK/m1/config/data-folders"
check "its former folder still serves" both_up

# ---- a recovery was a mistake
accepts() { [ "$(from_lan curl -sk -m 5 -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $2" "https://${IP_OF[$1]}:6443/apis")" = 200 ]; } # HOST TOKEN
set_token() { echo "$2,anna,1" > "$WORK/tokens"; chmod 600 "$WORK/tokens"; t "$1" config set "tokenFile=$WORK/tokens" > /dev/null; } # HOST TOKEN
down m1; cp -a "$WORK/m2/data/pki" "$WORK/older-pki"; t m1 up -d > /dev/null
await 60 set_token m1 current; await 60 accepts m1 current
down m1 m2
# m2 has missed that change.
rm -r "$WORK"/m2/data/{pki,settings}; mv "$WORK/older-pki" "$WORK/m2/data/pki"; t m2 accept keys > /dev/null
read -ra line < <(t m2 recover --yes | replace_line m1)
ctl_on m2 create configmap recovered > /dev/null
down m2; echo >> "$WORK/m2/data/store/lineage"
check "a damaged lineage is given up as advised" obey m2
check "the recovered master starts" t m2 up -d
check "and still stops its predecessor" grep -q '^replaces ' "$WORK/m2/data/store/lineage"
check "the other one is replaced" cluster m1 join "${line[@]}"
for i in 1 2 mistaken; do await 60 set_token m2 $i; await 60 accepts m2 $i; done
down m1 m2
for h in m1 m2; do check "$h goes back to its former store" t $h accept store "$WORK/$h"/data/store.before-*; done
check "both serve" both_up
check "the former cluster" prints_no_line recovered ctl get configmaps
check "with its Secrets" ctl get secret word
check "and its settings, on both masters" until_true 60 eval 'accepts m1 current && accepts m2 current'

# ---- the first key of Secrets comes while a master cannot restart
t m1 rotate secrets --off > /dev/null
cp "$WORK/m2/config/config.yaml" "$WORK/right.yaml" 2> /dev/null || echo '{}' > "$WORK/right.yaml"; echo 'maxPods: [' > "$WORK/m2/config/config.yaml"
(umask 077; echo "first $(head -c 32 /dev/urandom | base64)" > "$WORK/keys")
await 60 t m1 config set "encryptionKeys=$WORK/keys"; await 60 grep first "$WORK/m1/data/settings/in-use.json"
await 60 ctl create secret generic sealed --from-literal=a=b
check "it reads the Secrets all the same" until_true 60 ctl_on m2 get secret sealed
cp "$WORK/right.yaml" "$WORK/m2/config/config.yaml"

# ---- an earlier state of a sound store
down m2; cp -a "$WORK/m2/data/store" "$WORK/m2/data/store.before-1"; t m2 up -d > /dev/null
await 60 ctl create configmap later; down m2
check_text "is not taken without a question" 'LOSE CHANGES.*nothing was changed' "$(t m2 accept store "$WORK/m2/data/store.before-1" | tr '\n' ' ')"
check "and the present one still serves" both_up

ends_without_cluster "m1 is reset"
down m1 m2; truncate -s 100M "$WORK/m1/data/settings/cluster.json"
cp -a "$WORK/m2/data/store" "$WORK/m2/data/store.before-2"; touch "$WORK/m2/data/store/rejoin"
check_text "a store without keys says what follows" 'No keys were set aside' "$(t m2 accept store "$WORK/m2/data/store.before-2")"
check_text "what was given up comes back with its keys" 'settings of .*pki.given-up' "$(t m1 accept store "$WORK"/m1/data/store.given-up-*)"
check_text "settings that cannot be read are kept" given-up "$(find "$WORK/m1/data/settings" -name 'cluster.json*' -size 100M)"
t m1 reset --yes > /dev/null
check "a reset leaves no keys" prints_no_line . find "$WORK/m1" -name ca.key
