#!/usr/bin/env bash
# What an operator does when masters are stopped or lost: a stopped master is started again by the
# shortest command, the only copy of the data is not taken away, and members of a cluster that was
# left behind by a recovery stop serving.
. "$(dirname "$0")/../masters.sh"
masters_new 1
masters_start

down() { troupe "$1" down --run-dir "$WORK/$1/run"; }
store() { troupe "$1" store "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run"; } # HOST VERB…
status() { troupe "$1" status --data "$WORK/$1/data" --run-dir "$WORK/$1/run" 2>&1; } # HOST
leads_or_follows() { member "$1" list | grep -q leads; }

# ---- a key that is let in, but has no rights --------------------------------------------------------------
"$BIN/troupe" keys laptop --dir "$keys" > /dev/null
check "troupe keys makes the folder of allowed keys" test -d "$keys/allowed"
for h in "${MASTERS[@]}"; do cp "$keys/laptop.cert" "$WORK/$h/config/keys/allowed/"; done
began=$(now_ms)
check_text "it is told what is missing" 'key "laptop" is accepted but has no right to send as cli' "$(from_lan "$BIN/troupectl" --server "tcp://${IP_OF[m1]}:6440" --key "$keys/laptop.cert_secret" --server-key "$keys/master-1.cert" get nodes 2>&1)"
check_time "… at once" $(($(now_ms) - began)) 5000

# ---- a restore of keys, and a recovery by mistake -----------------------------------------------------------
on_m3() { troupe m3 "$@" --data "$WORK/m3/data" --run-dir "$WORK/m3/run" --config-dir "$WORK/m3/config" 2>&1; }
check "a master makes a backup" on_m3 backup "$WORK/m3.backup"
down m3 > /dev/null; rm "$WORK"/m3/config/keys/{allowed/laptop.cert,master-3.cert_secret}
check "its lost key is restored" on_m3 restore "$WORK/m3.backup" --keys
check "a revoked one is not" test ! -e "$WORK/m3/config/keys/allowed/laptop.cert"
check_text "a recovery is refused while the others run" 'master-1 at .* still runs' "$(on_m3 recover --yes)"
start m3 > "$WORK/m3/start.log" 2>&1
await 60 whole

# ---- the leader is removed, and comes back ------------------------------------------------------------------
check_text "a member that is not there is named, with those that are" 'no such member: m9. Members: master-1, master-2, master-3' "$(member m1 remove m9 2>&1)"
check_text "… and is not added by a mistyped replace" 'no such member: m9. Members: master-1, master-2, master-3. If m9 left' "$(member m1 replace m9 --yes 2>&1)"
lease_names_leader() { [ "$(ctl_on m1 get lease store -n kube-system -o jsonpath='{.spec.holderIdentity}')" = "${NODE[$(leader)]}" ]; }
await 30 lease_names_leader # the controller looks every two seconds, and would miss a shorter lead
old=$(leader) through=$(another "$old")
check_text "the leader is removed, and the next one named" "${NODE[$old]} was removed. master-[123] leads now" "$(member "$through" remove "${NODE[$old]}" --yes 2>&1 | tee "$WORK/removed")"
check_text "… after a word on what may still fail" '2 members vote then: none may fail' "$(cat "$WORK/removed")"
down "$old" > /dev/null
check_text "it begins again with an empty folder" 'Start it' "$(store "$old" rebuild --yes 2>&1)"
start "$old" > "$WORK/$old/start.log" 2>&1
three_vote() { [ "$(member "$through" list | grep -cw voter)" = 3 ]; }
until_true 30 three_vote > /dev/null && ok "… and votes again" || not_ok "… and votes again"

until_true 10 lease_names_leader > /dev/null && ok "Lease store names the leader" || not_ok "Lease store names the leader"

# ---- a stopped master --------------------------------------------------------------------------------
check_text "status says how many masters may fail" 'master-[123] leads. 1 of 3 members may fail' "$(status m1)"
check "a master is stopped" down m2
is_missed() { status m1 | grep -qE '^master-2 .*missing'; } # "missing for 5s" if the leader has heard it before
until_true 10 is_missed > /dev/null && ok "… and who is missing" || not_ok "… and who is missing"
check_text "… that no other may fail, and what to do" '0 of 3 members may still fail.*master-2 does not answer. Start it there' "$(status m1 | tr '\n' ' ')"
event_tells() { ctl_on m1 get events --field-selector "reason=$1" --no-headers | grep -q "$2"; } # REASON REGEX
until_true 15 event_tells StoreMemberMissing node/master-2 > /dev/null && ok "an event tells it" || not_ok "an event tells it"
check "… and another one who leads instead of the member that was removed" event_tells StoreLeaderChanged "${NODE[$old]}"
check_text "troupe up starts what its data folder was last started with" 'topology.yaml as node master-2' "$(troupe m2 up -d --data "$WORK/m2/data" 2>&1)"
until_true 20 leads_or_follows m2 > /dev/null && ok "… and it is a member again" || not_ok "… and it is a member again"
check "it is stopped once more" down m2
check_text "… and the one-machine topology does not start there" 'was last started with' "$(troupe m2 up --processes -d --data "$WORK/m2/data" 2>&1)"

# ---- without a majority ------------------------------------------------------------------------------------
for h in m1 m3; do check "$h is stopped" down $h; done
missing='no leader: 1 of 3 members is up \(missing: master-[23], master-[23]\)'
began=$(now_ms)
check_text "a master that starts alone says what is missing" "master-1 runs, but cannot serve yet: $missing" "$(start m1 2>&1; echo "exit code $?")"
check_time "… and does not wait for the others" $(($(now_ms) - began)) 10000
check_text "… and so does troupectl" "apiserver/master-1 is not ready: .*$missing" "$(ctl_on m1 get nodes --request-timeout=3s 2>&1)"
check_text "… with an error with --wait" "$missing" "$(troupe m1 down --run-dir "$WORK/m1/run"; start m1 --wait 4 2>&1 && echo "no error")"
check_text "store status says the same" "ALARM +$missing" "$(store m1 status --node master-1 2>&1)"
check_text "… and status, with the next step" "$missing.*Start the missing ones" "$(status m1 | tr '\n' ' ')"
check_text "… and so do changes of members" "$missing" "$(member m1 list 2>&1)"
check "it is stopped" down m1
check_text "a missing key is named" 'keys/master-2.cert, which is missing' "$(mv "$WORK/m1/config/keys/master-2.cert" "$WORK/kept"; start m1 2>&1; mv "$WORK/kept" "$WORK/m1/config/keys/master-2.cert")"
check_text "… and a placeholder" 'MASTER-1 is a placeholder' "$(troupe m1 run -d -f "$here/configs/three-masters.yaml" --data "$WORK/m1/none" --run-dir "$WORK/m1/none" --config-dir "$WORK/m1/config" --node master-1 2>&1)"

# ---- recovery from one survivor, then the others return -------------------------------------------------
recovered=$(store m1 recover --yes --node master-1 2>&1)
check_text "one survivor becomes a cluster" 'recovered: cluster' "$recovered"
id=$(sed -nE 's/^recovered: cluster ([0-9a-f]{16}).*/\1/p' <<< "$recovered")
check_text "the only voter is not rebuilt" 'only voting member' "$(store m1 rebuild --yes --node master-1 2>&1)"
check "… its data are where they were" test -d "$WORK/m1/data/store/db"
check "the recovered master starts" start m1
worker_is_ready() { ctl get node node-1 --no-headers --request-timeout=5s | grep -qw Ready; }
until_true 30 worker_is_ready > /dev/null && ok "the worker belongs to it" || not_ok "the worker belongs to it"
starting=()
for h in m2 m3; do start $h > "$WORK/$h/start.log" 2>&1 & starting+=($!); done

log_has() { grep -qE "$2" "$WORK/$1/data/troupe.log"; } # HOST REGEX
for h in m1 m2; do
    took=$(until_true 20 log_has $h " error .*belongs to cluster [0-9a-f]{16}") && ok "an error in the log of $h ($took ms)" || not_ok "an error in the log of $h"
done
check_text "store status names who is refused" "ALARM +master-[23] is refused: it belongs to another cluster" "$(store m1 status --node master-1 2>&1)"
for h in m2 m3; do await 60 log_has $h "serves no more.*master-1 runs cluster $id" && ok "$h stops serving"; done
wait "${starting[@]}"
check_text "… and status says why" 'its cluster was replaced.*troupe store rebuild' "$(status m2)"
check "the worker stays with the cluster that it had" worker_is_ready
errors=$(grep -c ' error .*belongs to cluster' "$WORK/m1/data/troupe.log")
[ "$errors" -le 12 ] && ok "retries do not fill the log ($errors lines)" || not_ok "retries do not fill the log ($errors lines)"

# Earlier releases asked for the new id in the topology. Such files keep working.
down m1 > /dev/null
sed -i "s/cluster: troupe-1/cluster: $id/" "$WORK/m1/config/topology.yaml"
check "the recovered master starts with the new id in its topology" start m1
for h in m2 m3; do down $h > /dev/null; done # they belong to the replaced cluster
