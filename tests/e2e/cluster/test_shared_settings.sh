#!/usr/bin/env bash
# All masters have the same logins, audit and encryption: after a join, after `config set`, and after a restore.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
lab_new
for i in 1 2 3; do host_add m$i $((10 + i)); done
images || exit 1
code() { from_lan curl -sk -m "$(limit_s 5)" -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $2" "https://${IP_OF[$1]}:6443/apis"; } # HOST TOKEN
all_answer() { local h; for h in "${MASTERS[@]}"; do [ "$(code "$h" "$2")" = "$1" ] || return; done; } # CODE TOKEN
all_read() { local h; for h in "${MASTERS[@]}"; do [ "$(CTL_HOST=$h ctl get secret "$1" -o 'jsonpath={.data.a}')" = Yg== ] || return; done; } # SECRET
has_name() { from_lan openssl s_client -connect "${IP_OF[$1]}:6443" < /dev/null 2>&1 | openssl x509 -noout -text | grep "DNS:$2"; } # HOST NAME
restart() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null && t "$1" up -d; } # HOST
agree() { local text; text=$(t m1 status); echo "$text"; [[ $text = *m2* && $text != *"different settings"* ]]; }
new_key() { echo "$1 $(head -c 32 /dev/urandom | base64)"; } # NAME

own=$WORK/m1/config; mkdir -p "$own"
echo 'first,anna,1' > "$own/tokens"; new_key key1 > "$own/keys.txt"; chmod 600 "$own/tokens" "$own/keys.txt"
printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, users: [anna]}]\n' > "$own/policy.yaml"
printf '%s\n' "tokenFile: $own/tokens" "encryptionKeys: $own/keys.txt" "auditPolicy: $own/policy.yaml" 'certSANs: [api.example]' \
    "auditLog: $WORK/audit.log" > "$own/config.yaml"
CTL_HOST=m1 MASTERS=(m1 m2)
read -ra line < <(cluster m1 init --master-token | join_line)
await 30 ctl create secret generic early --from-literal a=b

# The cluster's first value must neither take the keys of config.yaml, nor keep them from a master that joins.
check_text "a key is set for one master" 'share: nodePortRange$' "$(t m1 config set nodePortRange=30000-31000)"
has_range() { grep 30000-31000 <(ctl create -f - 2>&1 <<< '{apiVersion: v1, kind: Service, metadata: {generateName: x}, spec: {type: NodePort, ports: [{port: 80, nodePort: 32000}]}}'); }
await 60 has_range && await 60 eval '[ "$(code m1 first)" = 200 ]'

# ---- a master joins -----------------------------------------------------------------------------------------------
check "m2 joins" cluster m2 join "${line[@]}" --master
check "it knows the first master's users" until_true 30 all_answer 200 first
check "it logs their requests" until_true 10 grep anna "$WORK/m2/data/audit.log"
check "it reads the Secrets" all_read early
check "its certificate has the name" has_name m2 api.example
check "status names no difference" agree
check "after a restart, too" eval 'restart m2 && until_true 60 all_answer 200 first && until_true 30 all_read early'
check_text "the source of a key is shown" 'tokenFile .* cluster$' "$(t m2 config show tokenFile)"
check_empty "only root reads the copies" find "$WORK/m2/data/settings" -perm /077

# ---- one master's own file changes --------------------------------------------------------------------------------
echo 'second,anna,1' > "$own/tokens"; restart m1 > /dev/null
check "status names a difference" until_true 30 eval 't m2 status | tee /dev/stderr | grep "have different settings: tokenFile"'
echo 'first,anna,1' > "$own/tokens"; kill_actors m1
check "a process that restarts reads the file, and status follows" until_true 60 eval 'all_answer 200 first && agree'
echo 'second,anna,1' > "$own/tokens"; restart m1 > /dev/null
check "the cure that it names" t m1 config share
check "gives the new token to all" until_true 60 all_answer 200 second
check "and ends the old one" all_answer 401 first
check "status is content" until_true 30 agree

# ---- config set ---------------------------------------------------------------------------------------------------
echo 'third,anna,1' > "$WORK/tokens"; chmod 600 "$WORK/tokens"
check_text "a master's own key is named" 'tokenFile in .*config.yaml:1 wins' "$(t m1 config set "tokenFile=$WORK/tokens")"
echo '{}' > "$own/config.yaml"; rm "$own"/{tokens,policy.yaml} "$WORK/tokens"; mv "$own/keys.txt" "$WORK/keys.txt"; restart m1 > /dev/null
check "without it, all follow the cluster" until_true 60 all_answer 200 third
check "and read the Secrets" until_true 30 all_read early
check "a key is set, and shared before that master has taken it" eval 'until_true 30 t m2 config set certSANs=kept.example && t m2 config share'
check "it stays" until_true 60 eval 'has_name m1 kept.example && has_name m2 kept.example'
await 60 all_answer 200 third
check_text "a missing file is refused" 'nothing was changed: .*nowhere' "$(t m2 config set "auditPolicy=$WORK/nowhere")"
echo 'rules: [{level: Loud}]' > "$WORK/bad.yaml"
check_text "so is a wrong one" 'nothing was changed' "$(t m2 config set "auditPolicy=$WORK/bad.yaml")"
check_text "and a wrong value" 'nothing was changed' "$(t m2 config set nodePortRange=many)"
check_text "and an unknown plugin" 'nothing was changed.*PodNodeSelector' "$(t m2 config set enabledAdmissionPlugins=PodNodeSelector)"
check_text "and thousands of names" 'at most 200' "$(t m2 config set "certSANs=$(seq -f 'h%g.example' -s , 2500)")"
sed 3,5d "$WORK/m2/data/pki/ca.crt" | cat "$WORK/m2/data/pki/ca.crt" - > "$WORK/bad.pem"
check_text "and a damaged CA" 'nothing was changed.*a damaged one' "$(t m2 config set "clientCAFile=$WORK/bad.pem")"
for port in 0 6440 6441 10250; do check_text "and the port $port for the API" 'nothing was changed: apiPort' "$(t m2 config set apiPort=$port)"; done
echo 'apiPort: 10250' > "$own/config.yaml"
check_text "also from a master's file" 'nothing was changed: apiPort' "$(t m1 config share)"
echo '{}' > "$own/config.yaml"
new_key key1 > "$WORK/keys.txt"
check_text "and another key with a known name" 'need the key "key1"' "$(t m2 config set "encryptionKeys=$WORK/keys.txt")"
check_text "the keys of Secrets cannot be removed" 'Secrets need these keys' "$(t m2 config set encryptionKeys=)"
printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n' > "$WORK/policy.yaml"
{ new_key key2; echo 'key0 lost'; } > "$WORK/keys.txt"
check "a file that lacks the old key is taken" t m2 config set "encryptionKeys=$WORK/keys.txt" certSANs=other.example "auditPolicy=$WORK/policy.yaml"
check "both masters restart" until_true 60 eval 'has_name m1 other.example && has_name m2 other.example'
await 30 ctl create secret generic late --from-literal a=b
check "old and new Secrets are read" until_true 60 eval 'all_read early && all_read late'

new_key key0 > "$WORK/keys.txt"
check_text "the name of a lost key is not used again" 'need the key "key0"' "$(t m2 config set "encryptionKeys=$WORK/keys.txt")"

: > "$WORK/m2/data/settings/tokenFile"; kill_actors m2
check "a damaged copy is written again before a process restarts" until_true 60 eval 'all_answer 200 third && all_read late'
rm "$WORK/m2/data/settings/cluster.json"; kill_actors m2
check "so is a lost one" until_true 60 eval 'all_answer 200 third && all_read late'

# ---- a value with which one master cannot start -------------------------------------------------------------------
take_port() { # HOST PORT FILE: until that file is deleted
    on "$1" python3 -c 'import os, socket, sys, time
s = socket.create_server(("", int(sys.argv[1])))
open(sys.argv[2], "w").close()
while os.path.exists(sys.argv[2]): time.sleep(0.2)' "$2" "$3" &
    await 30 test -e "$3"
}
refuses() { has_problem 'SettingRefused m2' t m1 status; }
take_port m2 7443 "$WORK/port-taken"
check "a port that only m2 has in use is set" until_true 30 t m1 config set apiPort=7443 certSANs=third.example
check "m2 takes the other key, and serves on" until_true 60 has_name m2 third.example
check "status says so" until_true 60 refuses
check "m2 also starts again" eval 'restart m2 && until_true 60 has_name m2 third.example'
check "and can take the value back" until_true 60 t m2 config set apiPort=
check "all serve at the former port" until_true 60 all_answer 200 third
check "the report ends" until_true 60 eval 'agree && lacks_problem SettingRefused t m1 status'
rm "$WORK/port-taken"

echo 'maxPods: 5O' > "$WORK/m2/config/config.yaml"
check "a value is set while m2 has a mistake in its own file" until_true 30 t m1 config set certSANs=fourth.example
check "m2 does not restart, and status says so" until_true 60 eval 'has_name m1 fourth.example && refuses && all_answer 200 third'
mkdir "$WORK/audit"; cp -p "$WORK/m2/data/settings/encryptionKeys" "$WORK/m2.keys"
printf '%s\n' "auditLog: $WORK/audit/log" "encryptionKeys: $WORK/m2.keys" > "$WORK/m2/config/config.yaml"
check "it restarts once that is corrected" until_true 120 has_name m2 fourth.example

{ new_key key3; echo 'key2 lost'; } > "$WORK/keys.txt"
check "a new key is set while m2 has its own file" until_true 30 t m1 config set "encryptionKeys=$WORK/keys.txt"
await 60 eval 't m1 status | grep "different settings: encryptionKeys"'
await 30 ctl create secret generic newest --from-literal a=b
check "both read all Secrets, also those of a key that is called lost" until_true 90 eval 'all_read newest && all_read late'
check "m2 makes a backup" until_true 30 t m2 backup "$WORK/m2.backup"

rm -r "$WORK/audit"; kill_actors m2
check "without its audit log, m2 serves no HTTPS" until_true 60 eval '[ "$(code m2 third)" = 000 ] && t m2 status | grep -i "not served\|HTTPS"'
check "but its store goes on" until_true 60 ctl create configmap both-vote
mkdir "$WORK/audit"
check "and it serves when the folder is back" until_true 60 all_answer 200 third
echo '{}' > "$WORK/m2/config/config.yaml"; restart m2 > /dev/null

down_m2() { troupe m2 down --run-dir "$WORK/m2/run" > /dev/null; }
echo '{kind: Gateway, address: 0.0.0.0}' > "$WORK/m2/config/gateway.yaml"; restart m2 > /dev/null; down_m2; mv "$WORK/m2/config/gateway.yaml" "$WORK"
check_text "the cluster's values do not hide a lost file" 'gateway.yaml had the option' "$(t m2 up -d)"
mv "$WORK/gateway.yaml" "$WORK/m2/config"
rm "$WORK/m2/data/settings/encryptionKeys"; t m2 up -d > /dev/null
check "the cluster's value has the former key of Secrets" until_true 60 all_read early

# ---- all is lost --------------------------------------------------------------------------------------------------
await 30 t m1 backup "$WORK/all.backup"
end_host m1; end_host m2; CTL_HOST=m3 MASTERS=(m3)
check "a restore on an empty machine" t m3 restore "$WORK/all.backup" --node-ip "${IP_OF[m3]}" --yes
check "brings the users back" until_true 60 all_answer 200 third
check "and the keys of Secrets" until_true 30 eval 'all_read early && all_read late'
check "a key is removed" t m3 config set tokenFile= --force
check "and its users with it" until_true 60 all_answer 401 third

# ---- a master joins a cluster with another port -------------------------------------------------------------------
host_add m4 14; images || exit 1
serves_at() { from_lan curl -sk -m "$(limit_s 5)" "https://${IP_OF[$1]}:$2/livez"; } # HOST PORT
await 60 t m3 config set apiPort=7443 --force; await 60 serves_at m3 7443
await 30 t m3 token create; read -ra line < <(t m3 token create --master | join_line)
take_port m4 7443 "$WORK/shared-taken"; take_port m4 6443 "$WORK/default-taken"
check_text "the join is refused while that port is in use" 'apiPort: .*has the port 7443' "$(cluster m4 join "${line[@]}" --master 2>&1)"
check "and makes no Machine" prints_no_line '^m4' ctl get machines
rm "$WORK/shared-taken"; await 30 prints_no_line ':7443 ' on m4 ss -Hltn
mkdir -p "$WORK/m4/config"; echo "auditLog: $WORK/nowhere/log" > "$WORK/m4/config/config.yaml"
check_text "it tries the other settings, too" 'setting of the cluster: .*auditLog' "$(cluster m4 join "${line[@]}" --master 2>&1)"
rm "$WORK/m4/config/config.yaml"
check "it does not need the default port" cluster m4 join "${line[@]}" --master
check "and serves at the cluster's" until_true 60 serves_at m4 7443
rm "$WORK/default-taken"
