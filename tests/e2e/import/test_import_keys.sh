#!/usr/bin/env bash
# `troupe import` keeps the clients of a k3s with a plain CA, as in an old release, or with the user's own root.
# test_import.sh has a rotated CA.
#
#   test_import_keys.sh plain|own
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/k3s.sh
. "$here/tests/e2e/k3s.sh"
k3s_new "$1"
if [ "$1" = plain ]; then k3s_add s1 11 old; else k3s_add s1 11 new; fi
k3s_start s1 server
await 60 kube get serviceaccount default || exit 1
TOKEN=$(kube create token default)
on s1 sh -c "cd $K3S/server/tls; mv server-ca.key right.key; cp client-ca.key server-ca.key"
check_text "a key that is not the CA's is refused" 'is not the key of' "$(on s1 troupe import --dry-run 2>&1)"
on s1 mv "$K3S"/server/tls/{right,server-ca}.key

on s1 troupe import > "$WORK/import.out" 2>&1 &
IMPORT=$!; JOBS+=("$IMPORT")
await 120 grep 'Now stop k3s' "$WORK/import.out" || exit 1
k3s_type_stop_line s1 "$WORK/import.out"
check "the printed line lets the import go on" until_true 120 grep 'To go back' "$WORK/import.out"
check "the old kubeconfig works" kube get nodes
check "and an old token" from_lan curl -fsS --cacert "$WORK/tls/server-ca.crt" -H "Authorization: Bearer $TOKEN" "https://$NET.11:6443/api"
kube get configmap kube-root-ca.crt -o 'jsonpath={.data.ca\.crt}' > "$WORK/tls/pods.crt"
for ca in root pods; do
    check "OpenSSL trusts the API with $ca.crt" \
        on s1 openssl s_client -connect "$NET.11:6443" -verify_return_error -no-CApath -no-CAstore -CAfile "$WORK/tls/$ca.crt" < /dev/null
done

check "the CA is rotated" until_true 60 on s1 troupe rotate ca
check "in the overlap the old kubeconfig works" kube get nodes
tied=/etc/troupe/k3s-client-ca.crt
on s1 cp $tied "$WORK/tied"; on s1 sed -i 1d $tied
check_text "it does not end while a CA of k3s would stay" 'certificates of k3s would stay valid' "$(on s1 troupe rotate ca --finish --force 2>&1)"
on s1 cp "$WORK/tied" $tied
check "the overlap ends" on s1 troupe rotate ca --finish --force
is_refused() { grep -i 'logged in\|unauthorized' <(kube get nodes 2>&1); }
check "and with it the client certificates of k3s" until_true 30 is_refused
