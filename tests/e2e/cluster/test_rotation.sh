#!/usr/bin/env bash
# `troupe rotate` on a cluster made by `init` and `join`, while clients with old credentials send requests.
. "$(dirname "$0")/../lab.sh"
lab_new
host_add m1 11; host_add m2 12; host_add m3 13; host_add w1 21
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; lab_long_timeouts "$h"; done
images || exit 1
export CTL_HOST=m1

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
rotate() { t "$1" rotate "${@:2}" --timeout "$(limit_s 30)"; } # HOST WHAT…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
voters_are() { [ "$(t m1 member list --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = "$1" ]; }
in_pod() { ctl exec steady -- cat "/var/run/secrets/kubernetes.io/serviceaccount/$1"; }
pod_has_other() { in_pod "$1" > "$WORK/seen" && fails_with '^exit 1$' cmp -s "$WORK/seen" "$WORK/old.$1"; }
container() { ctl get pod steady -o 'jsonpath={.status.containerStatuses[0].containerID}'; }
unpack() { # KUBECONFIG NAME
    local key
    for key in certificate-authority client-certificate client-key; do sed -n "s/^ *$key-data: //p" "$1" | base64 -d > "$WORK/$2.$key"; done
}
code() { from_lan curl -sS -m "$(limit_s 5)" -o /dev/null -w '%{http_code}' "${@:2}" "https://${IP_OF[$1]}:6443/apis" 2>&1; } # HOST FLAG…
by_cert() { code "$1" --cacert "$WORK/$2.certificate-authority" --cert "$WORK/$2.client-certificate" --key "$WORK/$2.client-key"; }
by_token() { code "$1" --cacert "$WORK/old.ca.crt" -H "Authorization: Bearer $(cat "$WORK/$2")"; }
on_all() { local h; for h in "${MASTERS[@]}"; do "$1" "$h" "$2"; echo; done | sort -u | xargs; }
secret_token() { ctl get secret robot -o 'jsonpath={.data.token}' | base64 -d > "$WORK/$1" && test -s "$WORK/$1"; }
password() { ctl_on "${1:-m1}" get secret login -o 'jsonpath={.data.password}' | base64 -d; }
plain_copies() { rm -f "$WORK/snap"; t m1 snapshot save "$WORK/snap" > /dev/null && grep -ac swordfish "$WORK/snap"; }
key_of() { ctl get machine "$1" -o 'jsonpath={.spec.publicKey}{.spec.secondPublicKey}'; }

MASTERS=(m1 m2)
read -ra line <<< "$(cluster m1 init --master-token | join_line)"
cluster m2 join "${line[@]}" --master > /dev/null && cluster w1 join "${line[@]}" > /dev/null && await 60 voters_are 2 || exit 1
ctl create secret generic login --from-literal=password=swordfish > /dev/null
ctl run steady --image=busybox -- sleep 3600 > /dev/null
echo '{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
       metadata: {name: robot, annotations: {kubernetes.io/service-account.name: default}}}' > "$WORK/robot.yaml"
ctl apply -f "$WORK/robot.yaml" > /dev/null
await 60 ctl wait --for=condition=Ready pod/steady --timeout=30s && await 30 secret_token old.robot || exit 1
running=$(container)
in_pod token > "$WORK/old.token"; in_pod ca.crt > "$WORK/old.ca.crt"
unpack "$WORK/m1/config/admin.conf" old

# ---- mistakes
check_text "a rotation needs its object" 'name one of: ca' "$(rotate m1 everything)"
check_text "an option must fit" '--finish has no meaning' "$(rotate m1 secrets --finish)"
check_text "a worker names the right machine" 'type the command on a master' "$(rotate w1 ca)"
check_text "an unknown machine is refused" 'no machine w9' "$(rotate m1 machine w1 w9)"

# ---- Secrets
check_text "Secrets are encrypted from the start" '^0$' "$(plain_copies)"
rotate m1 secrets --off > /dev/null
check_text "until that is turned off" '^1$' "$(plain_copies)"
t m1 backup "$WORK/first.backup" > /dev/null
check_text "one command encrypts them" 'All Secrets are encrypted' "$(rotate m2 secrets)"
check_text "the store has no plain copy" '^0$' "$(plain_copies)"
check "a master joins without a copied file" cluster m3 join "${line[@]}" --master
MASTERS+=(m3)
await 60 voters_are 3 && await 60 password m3 || exit 1
check_text "and reads them" swordfish "$(password m3)"
down m3
check_text "no step is taken without a master" 'master m3 is not reachable.*type this command again' "$(t m1 rotate secrets --timeout 1)"
mv "$WORK/m3/data/pki/keyring" "$WORK/keyring"; head -c 100 "$WORK/keyring" > "$WORK/m3/data/pki/keyring"
check "a master with a damaged keyring starts" t m3 up -d
check "and gets that of the others" until_true 60 cmp "$WORK/keyring" "$WORK/m3/data/pki/keyring"
await 60 password m3
check_text "they are decrypted again" 'plain text' "$(rotate m3 secrets --off)"
check_text "so the store has a plain copy" '^1$' "$(plain_copies)"
check "and get another key" rotate m1 secrets
check_text "all masters have all keys" '^3 3 3$' "$(for h in m1 m2 m3; do grep -c = "$WORK/$h/data/pki/secrets.keys"; done | xargs)"

# ---- the CA and the key of service accounts
keep_asking() {
    until [ -e "$WORK/stop" ] || [ ! -d "$WORK" ]; do on_all by_cert old; on_all by_token old.token; done > "$WORK/codes"
}
keep_asking & asker=$!
check_text "the CA is rotated" 'still accept the old one' "$(rotate m1 ca)"
check_text "so is the key of service accounts" 'Secret default/robot gets a new token' "$(rotate m2 service-accounts)"
check "the pod gets a new token" until_true 30 pod_has_other token
check "and both CAs" until_true 30 pod_has_other ca.crt
touch "$WORK/stop"; wait "$asker"
check_text "no request with old credentials has failed" '^200$' "$(sort -u "$WORK/codes" | xargs)"
in_pod token > "$WORK/new.token"
is_renewed() { unpack "$WORK/m3/config/admin.conf" new && fails_with '^exit 1$' cmp -s "$WORK"/{old,new}.client-certificate && openssl x509 -in "$WORK/new.client-certificate" -noout -issuer | grep troupe-ca-; }
check "admin.conf is renewed on another master" until_true 70 is_renewed
check_text "new credentials are accepted" '^200 200$' "$(on_all by_cert new) $(on_all by_token new.token)"
check_text "both public keys are published" '^2$' "$(from_lan curl -sS --cacert "$WORK/old.ca.crt" -H "Authorization: Bearer $(cat "$WORK/new.token")" \
    "https://${IP_OF[m1]}:6443/openid/v1/jwks" | grep -o '"kid"' | wc -l)"
check_text "status names what is left to do" 'rotate ca --finish' "$(t m3 status)"
ca=$(cat "$WORK/m1/data/pki/ca.crt")
check "the command typed again succeeds" rotate m3 ca
check "and makes no third CA" test "$ca" = "$(cat "$WORK/m1/data/pki/ca.crt")"
check_text "the overlap does not end by accident" 'began 0 minutes ago.*--force' "$(rotate m1 ca --finish | sed 's/began [0-9]*/began 0/')"
ctl create -f - > /dev/null <<< '{kind: Secret, apiVersion: v1, type: kubernetes.io/service-account-token,
    metadata: {name: fixed, annotations: {kubernetes.io/service-account.name: default}}}'
has_token() { ctl get secret fixed -o 'jsonpath={.data.token}' | grep -q .; }
await 30 has_token
ctl patch secret fixed -p '{"immutable":true}' > /dev/null
check "it ends for the CA, although a tenant's Secret cannot be changed" rotate m1 ca --finish --force
check_text "and for tokens" 'Secret default/robot has a new token' "$(rotate m3 service-accounts --finish --force)"
await 30 secret_token new.robot
check_text "old credentials are refused" '^401 401 401$' "$(on_all by_cert old) $(on_all by_token old.token) $(on_all by_token old.robot)"
check_text "new ones are accepted, also by a client that trusts only the old CA" '^200 200 200$' \
    "$(on_all by_cert new) $(on_all by_token new.token) $(on_all by_token new.robot)"
at_kubelet() { from_lan curl -sk -m "$(limit_s 5)" -o /dev/null -w '%{http_code}' --cert "$WORK/$1.client-certificate" --key "$WORK/$1.client-key" "https://${IP_OF[m1]}:10250/healthz"; }
kubelet_follows() { [ "$(at_kubelet old) $(at_kubelet new)" = "401 200" ]; }
check "the kubelet's port accepts only the new CA" until_true 60 kubelet_follows
check_text "the old CAs are no longer published" '^2$' \
    "$(ctl get configmap -n kube-system extension-apiserver-authentication -o 'jsonpath={.data}' | grep -o BEGIN | wc -l)"
check "a strict client of the old CA accepts the new one" from_lan sh -c \
    "openssl s_client -connect ${IP_OF[m2]}:6443 -CAfile $WORK/old.ca.crt -verify_return_error -x509_strict < /dev/null"
check "the CA is rotated a second time" rotate m1 ca

# ---- keys of machines
before=$(for h in "${HOSTS[@]}"; do key_of "$h"; echo; done)
cp -a "$WORK/w1/config" "$WORK/stolen"
t m1 user anna > /dev/null
said=$(rotate m2 machine --all)
check_text "all machines get new keys" '^4$' "$(grep -c 'has a new key' <<< "$said")"
check_text "the users whose files work no more are named" 'old keys of masters: anna. They work no more' "$said"
ctl delete machine anna > /dev/null
has_no_old_key() { local h key; for h in "${HOSTS[@]}"; do key=$(key_of "$h") && finds_nothing grep -F -- "$before" <<< "$key" || return; done; }
check "the cluster has none of the old ones" has_no_old_key
check "the worker answers" until_true 30 in_pod token
check_text "its upgrade --check asks the masters" 'This worker may be restarted now' "$(t w1 upgrade --check)"
check "the masters are linked" until_true 30 voters_are 3
down w1
check_text "a master waits for a worker" 'machine w1 is not reachable.*--force' "$(t m1 rotate machine m3 --timeout 1)"
check "or goes on without it" rotate m1 machine m3 --force
mv "$WORK/w1/config" "$WORK/own"; cp -a "$WORK/stolen" "$WORK/w1/config"
cp "$WORK"/m1/config/machines/m?.cert "$WORK/w1/config/machines"
t w1 up -d > /dev/null &
check "the old key of the worker is refused" until_true 30 grep -rq 'is not in .*: refused' "$WORK/m1/data" --include='*.log'
down w1; wait; rm -r "$WORK/w1/config"; mv "$WORK/own" "$WORK/w1/config"
t w1 up -d > /dev/null
knows_m3() { grep -qF -- "$(key_of m3)" "$WORK/w1/config/machines/m3.cert"; }
check "the worker learns the master's key when it returns" until_true 30 knows_m3
check "no container was restarted" test "$running" = "$(container)"

check_agreement

# ---- restores
t m1 backup "$WORK/last.backup" > /dev/null
check_text "a restore finds the other masters, although their CA is new" 'still runs' "$(t m1 restore "$WORK/first.backup" --yes)"
down m3
said=$(rotate m1 machine --all --force)
check_text "--all --force leaves out a master that is off" '^m3 is not reachable, and keeps its key' "$said"
check_text "and rotates the others" '^3$' "$(grep -c 'has a new key' <<< "$said")"
keys=$(cat "$WORK/m1/data/pki/ca.crt"; key_of m1; key_of w1)
down m2
read -ra line <<< "$(t m1 restore "$WORK/first.backup" --yes | join_line)"
check "a backup from before all rotations is restored, and the new keys stay" test "$keys" = "$(cat "$WORK/m1/data/pki/ca.crt"; key_of m1; key_of w1)"
check "the worker takes the printed line" cluster w1 join "${line[@]}"
check "and answers" until_true 30 in_pod token
is_encrypted() { [ "$(plain_copies)" = 0 ]; }
check "the restored Secrets are encrypted" until_true 30 is_encrypted
rotate m1 machine w1 --force > /dev/null; t m1 backup "$WORK/newest.backup" > /dev/null; keys=$(key_of w1)
down m1
t m2 restore "$WORK/newest.backup" --yes > /dev/null
check "a master that has missed a rotation brings no old key back" test "$keys" = "$(CTL_HOST=m2 key_of w1)"
down m2; down w1 # it cannot find a master at a new address
host_add spare 14; lab_kubelet spare && images
check "the last backup is restored on an empty machine" t spare restore "$WORK/last.backup" --yes
check_text "which reads the Secrets" swordfish "$(password spare)"
# Until its kubelet has written a status, the Node has the Ready of the backup.
is_ready_anew() { grep -q 'pods can start' "$WORK/spare/data/troupe.log" && ctl_on spare wait --for=condition=Ready node/m1 --timeout=1s; }
check "and can start pods" until_true 60 is_ready_anew
