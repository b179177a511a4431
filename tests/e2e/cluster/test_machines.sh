#!/usr/bin/env bash
# The folder of machines, written by hand: two masters and a witness with the topologies @cluster-master and
# @cluster-witness. While they run, a worker's file is added, then a third master's. Links and rights follow on every machine, nothing is
# restarted, and the link between the two masters is never interrupted. The masters create Machine objects for the files. Deleting such an
# object removes the machine from the cluster, a master from the store, too.
. "$(dirname "$0")/../lab.sh"
lab_new
declare -A NODE=([m1]=master-1 [m2]=master-2 [m3]=master-3 [n1]=node-1 [w]=witness)
host_add m1 11; host_add m2 12; host_add m3 13; host_add w 14; host_add n1 21
images || exit 1

# ---- files by hand ----------------------------------------------------------------------------------------
mkdir "$WORK/keys" "$WORK/machines"
make_machine() { # HOST ROLE [ADDRESS]
    "$BIN/troupe" keys "${NODE[$1]}" --dir "$WORK/keys" > /dev/null
    sed "/name = /a\\    role = \"$2\"\n    address = \"${3:-}\"" "$WORK/keys/${NODE[$1]}.cert" > "$WORK/machines/${NODE[$1]}.cert"
    mkdir -p "$WORK/$1/config/keys" "$WORK/$1/config/machines"
    cp "$WORK/keys/${NODE[$1]}.cert_secret" "$WORK/$1/config/keys/"
    lab_kubelet "$1"
    printf 'kind: Disk\ncluster: lab\n' > "$WORK/$1/config/disk.yaml"
}
tell() { cp "$WORK/machines/${NODE[$2]}.cert" "$WORK/$1/config/machines/"; } # HOST OF-HOST
forget() { rm "$WORK/$1/config/machines/${NODE[$2]}.cert"; }
for h in m1 m2 m3; do make_machine "$h" master "${IP_OF[$h]}"; done
make_machine n1 worker
make_machine w witness "${IP_OF[w]}"
for h in m1 m2 w; do printf 'kind: Store\nmembers: [master-1, master-2, witness]\nwitness: witness\n' > "$WORK/$h/config/store.yaml"; done
printf 'kind: Store\njoin: true\n' > "$WORK/m3/config/store.yaml"
for h in m1 m2 m3 w n1; do tell "$h" m1; tell "$h" m2; tell "$h" w; tell "$h" "$h"; done

start() { # HOST ROLE
    troupe "$1" run -d -f "@cluster-$2" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" --node "${NODE[$1]}" --node-ip "${IP_OF[$1]}" --wait 60
}
is_ready() { ctl_on m2 get node "${NODE[$1]}" --no-headers | grep -qw Ready; }
log_says() { grep -qE "$2" "$WORK/$1/data/troupe.log"; } # HOST REGEX
soon() { # WHAT COMMAND…
    local what=$1 took; shift
    if took=$(until_true 40 "$@"); then ok "$what ($took ms)"; else not_ok "$what"; tail -n 12 "$WORK"/*/data/troupe.log | sed 's/^/#   /'; fi
}

# ---- two masters and a witness ----------------------------------------------------------------------------
check_text "a machine without the folder is told what to do" "folder of machines .* is missing: .troupe init. begins" \
    "$(troupe m1 run -f @cluster-master --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1" --node master-1 --node-ip "${IP_OF[m1]}" 2>&1)"
start m1 master > "$WORK/m1/start.log" 2>&1 & first=$!
copy_pki m1 m2 m3
rm "$WORK"/m2/data/pki/{keyring,secrets.keys} # it gets only the CA, as from a user who has one
# The witness has a short watchdog, for the last part.
sed 's/^- name: .*/&\n  hangAfter: 4s/' "$here/configs/cluster-witness.yaml" > "$WORK/witness.yaml"
check "the witness starts" troupe w run -d -f "$WORK/witness.yaml" --data "$WORK/w/data" --run-dir "$WORK/w/run" --config-dir "$WORK/w/config" --node witness --node-ip "${IP_OF[w]}" --wait 60
wait $first && ok "the first master serves with the witness" || { not_ok "the first master serves with the witness"; sed 's/^/#   /' "$WORK/m1/start.log"; }
check "the second master starts" start m2 master
soon "both masters are Ready" is_ready m1
has_machines() { [ "$(ctl_on m2 get machines -o name | sed 's|.*/||' | xargs)" = "$*" ]; }
soon "the masters register all machines" has_machines master-1 master-2 witness
await 30 ctl_on m2 create secret generic word --from-literal=a=sesame-in-a-secret; ctl_on m2 create configmap word --from-literal=a=sesame-in-a-map > /dev/null
check_text "a master that was given a CA encrypts Secrets, too" '^sesame-in-a-map$' "$(grep -rhoaE 'sesame-in-a-(secret|map)' "$WORK"/m[12]/data/store | sort -u | xargs)"
check "and the other one reads them" until_true 30 ctl_on m1 get secret word
check "both have the same keys" until_true 30 cmp "$WORK"/m[12]/data/pki/keyring
pids() { echo "$(pid_of master-1 m1) $(pid_of master-2 m2)"; }
before=$(pids)

# ---- a worker ---------------------------------------------------------------------------------------------
start n1 worker > "$WORK/n1/start.log" 2>&1 & worker=$!
soon "a worker without a file on the masters is refused" log_says m1 "key .* from .*${IP_OF[n1]} is not in .*/machines: refused"
for h in m1 m2 m3; do tell "$h" n1; done
soon "its file comes: the worker is Ready" is_ready n1
wait $worker && ok "… and its start returns" || { not_ok "… and its start returns"; sed 's/^/#   /' "$WORK/n1/start.log"; }

# ---- a third master ---------------------------------------------------------------------------------------
for h in m1 m2 w n1; do tell "$h" m3; done
start m3 master > "$WORK/m3/start.log" 2>&1 & third=$!
soon "a new master is linked to the others" log_says m3 "link/connect:${IP_OF[m1]}:6441: master-1: linked"
soon "the worker connects to it by itself" log_says n1 "link/connect:${IP_OF[m3]}:6440: master-3: linked"
member_list() { troupe m1 member list --run-dir "$WORK/m1/run" --data "$WORK/m1/data"; }
member_is() { member_list | grep -qE "^$1 +$2"; } # MEMBER ROLE
soon "it becomes a member of the store by itself" member_is master-3 voter
wait $third && ok "the new master serves" || { not_ok "the new master serves"; sed 's/^/#   /' "$WORK/m3/start.log"; }
check "through the new master, too, the worker is known" ctl_on m3 get node node-1

# ---- files that go ----------------------------------------------------------------------------------------
echo 'half a fi' > "$WORK/m1/config/machines/master-2.cert"
soon "a broken file is named in the log" log_says m1 "machines/master-2.cert: it has no public-key; the machine stays as it was"
tell m1 m2
forget n1 m3
soon "a master's file goes: the worker closes the link" log_says n1 "connection to master-3 lost: the link has ended"
check "a worker is removed" ctl_on m2 delete machine node-1 --timeout=30s
soon "the masters refuse its key" log_says m1 "connection to node-1 lost: machine node-1 was removed"
check_text "its Node is deleted" 'nodes "node-1" not found' "$(ctl_on m2 get node node-1 2>&1)"
[ "$(pids)" = "$before" ] && ok "no master was restarted" || not_ok "no master was restarted: $before, now $(pids)"
finds_nothing log_says m1 "connection to master-[23] lost" && finds_nothing log_says m2 "connection to master-[13] lost" && ok "the masters' links were not interrupted" || { not_ok "the masters' links were not interrupted"; grep -h "lost" "$WORK"/m?/data/troupe.log | sed 's/^/#   /'; }

# ---- a master that goes -----------------------------------------------------------------------------------
check "a master is removed" ctl_on m2 delete machine master-3 --timeout=30s
check "it is no member of the store" prints_no_line '^master-3 ' member_list
soon "the others refuse its key" log_says m1 "connection to master-3 lost: machine master-3 was removed"
has_machines master-1 master-2 witness && ok "the other machines stay" || not_ok "the other machines stay"

# ---- it is all in files -----------------------------------------------------------------------------------
check_text "a master stops" "^stopped" "$(troupe m1 down --run-dir "$WORK/m1/run" 2>&1)"
check "and \`troupe up\` starts it as before" troupe m1 up -d --data "$WORK/m1/data" --wait 60
soon "it is linked again" log_says m2 "connection to master-1 lost"
check "it serves" ctl_on m1 get nodes

# ---- the leader goes --------------------------------------------------------------------------------------
leader=$(troupe m2 member list --run-dir "$WORK/m2/run" --data "$WORK/m2/data" | awk '/ leads/ { print $1 }')
rest=m1; [ "$leader" = master-1 ] && rest=m2
check "the leader of the store, $leader, is removed" ctl_on "$rest" delete machine "$leader" --timeout=30s
soon "the other master and the witness go on" ctl_on "$rest" create configmap after-the-leader

# ---- many changes -----------------------------------------------------------------------------------------
for _ in $(seq 50); do touch "$WORK/w/config/machines/other.txt"; wait_s 0.1; done
finds_nothing log_says w "hung:" && ok "a folder that changes all the time keeps no process from its watchdog" || not_ok "a folder that changes all the time keeps no process from its watchdog"
