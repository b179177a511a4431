#!/usr/bin/env bash
# Each form of `troupe rotate` is killed at each of its steps, and typed again.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../kill_steps.sh"
lab_new
ends_without_cluster "the hosts have no images, so no node is Ready"
host_add m1 11; host_add m2 12; host_add w1 21
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; lab_long_timeouts "$h"; done
export CTL_HOST=m1
folders=(--data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config")
rotate=("$BIN/troupe" rotate "${folders[@]}" --timeout "$(limit_s 30)")
both_vote() { [ "$(troupe m1 member list "${folders[@]}" --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = 2 ]; }

read -ra line <<< "$(cluster m1 init --master-token | join_line)"
cluster m2 join "${line[@]}" --master > /dev/null && cluster w1 join "${line[@]}" > /dev/null && await 60 both_vote || exit 1
ctl create secret generic login --from-literal=password=swordfish > /dev/null
cp "$WORK/m1/data/pki/ca.crt" "$WORK/first.crt"

# A token of one master, at the other master, from a client that trusts only the CA from before the rotation.
serves() {
    from_lan curl -fsS -m "$(limit_s 5)" --cacert "$WORK/first.crt" -H "Authorization: Bearer $(ctl create token default)" "https://${IP_OF[m2]}:6443/apis" > /dev/null &&
        [ "$(ctl_on m2 get secret login -o 'jsonpath={.data.password}' | base64 -d)" = swordfish ] && cmp "$WORK"/m[12]/data/pki/keyring
}
remember() { was=$(cat "$WORK/m2/data/pki/$FILE" 2> /dev/null); true; }
has_changed() { [ "$was" != "$(cat "$WORK/m2/data/pki/$FILE")" ]; }
again() { on m1 "$@" && has_changed && serves; }
FILE=secrets.keys
kill_at_each_step "rotate secrets" remember again m1 "${rotate[@]}" secrets

finish_first() { on m1 "${rotate[@]}" "$WHAT" --finish --force && remember; }
begin_first() { on m1 "${rotate[@]}" "$WHAT"; }
finished() { on m1 "$@" && serves && prints_no_line "rotate $WHAT" troupe m1 status "${folders[@]}"; }
for WHAT in service-accounts ca; do
    FILE=$([ $WHAT = ca ] && echo ca.key || echo sa.key)
    begin() { finish_first && cp "$WORK/m1/data/pki/ca.crt" "$WORK/first.crt"; }
    overlap() { cp "$WORK/m1/data/pki/ca.crt" "$WORK/first.crt" && begin_first; }
    kill_at_each_step "rotate $WHAT" begin again m1 "${rotate[@]}" $WHAT
    kill_at_each_step "rotate $WHAT --finish" overlap finished m1 "${rotate[@]}" $WHAT --finish --force
done

key_of() { ctl get machine "$NAME" -o 'jsonpath={.spec.publicKey}{.spec.secondPublicKey}'; }
remember_key() { was=$(key_of); }
has_new_key() { on m1 "$@" && key=$(key_of) && [ ${#key} = 40 ] && [ "$key" != "$was" ] && grep -qF -- "$key" "$WORK/$NAME/config/keys/$NAME.cert_secret"; }
for NAME in w1 m1; do kill_at_each_step "rotate machine $NAME" remember_key has_new_key m1 "${rotate[@]}" machine $NAME; done
check "the masters are linked" until_true 30 both_vote
