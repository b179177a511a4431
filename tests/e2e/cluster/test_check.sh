#!/usr/bin/env bash
# troupe check: before a start, on a healthy cluster, on one whose network drops packets, and after Ctrl-C.
# Also the forms of `troupe status` for programs.
. "$(dirname "$0")/../lab.sh"
lab_new; host_add m1 11; host_add w1 12; images || exit 1
export CTL_HOST=m1
for h in m1 w1; do lab_kubelet $h; done
# Long enough for a busy machine; the last check waits for it.
printf 'kind: Controllers\nnodeSilentAfter: 5s\nnodeUnheardAfter: 60s\n' > "$WORK/m1/config/controllers.yaml"
run_check() { local h=$1; shift; cluster "$h" check "$@" 2>&1; echo "exit $?"; }
run_status() { cluster m1 status "$@" 2>&1; echo "exit $?"; }
problems() { cluster m1 status -o json 2> /dev/null | python3 -c 'import json, sys; print(*(p["id"] + "/" + p["name"] for p in json.load(sys.stdin)["problems"]))'; }
is_clean() { prints_no_line /troupe-check ctl get namespaces -o name && prints_nothing ctl get pods -A -o name; }

# ---- before a start ----------------------------------------------------------------------------------------------
said=$(run_check m1 --master)
check_text "a machine that has everything passes" '^exit 0$' "$said"
check "nothing is changed" test "$(ls "$WORK/m1/data")$(ls "$WORK/m1/run")" = images
ip netns exec "$LAB-m1" python3 -m http.server 6443 --bind 127.0.0.1 -d "$WORK/m1/run" > /dev/null 2>&1 & server=$!; JOBS+=($!)
await 60 on m1 curl -fs http://127.0.0.1:6443/
on m1 ip addr add 10.244.7.1/24 dev eth0
printf 'kind: Gateway\naddress: localhost\n' > "$WORK/m1/config/gateway.yaml"
said=$(run_check m1)
check_text "a port in use fails, with the command that shows the program" '^FAILED +machine: TCP port 6443 is in use: `ss ' "$said"
check_text "a network inside the pod range fails" '^FAILED +machine: .*10.244.7.0/24.*To fix it' "$said"
check_text "a wrong value fails" '^FAILED +configuration: .*gateway.yaml:2: address' "$said"
check_text "the exit status is 1" '^exit 1$' "$said"
kill $server; wait $server; JOBS=(); on m1 ip addr del 10.244.7.1/24 dev eth0; rm "$WORK/m1/config/gateway.yaml"

# ---- a healthy cluster -------------------------------------------------------------------------------------------
check_text "a master that does not run is a problem in JSON" '^SourceUnreadable/store$' "$(problems)"
line=$(cluster m1 init | join_line)
# A join that was interrupted before the node could register must wait again when it is repeated.
# shellcheck disable=SC2086
join() { cluster w1 join $line > /dev/null 2>&1; }
runs_anew() { local pid; pid=$(cat "$WORK/w1/run/troupe.pid") && [ -n "$pid" ] && [ "$pid" != "$1" ]; }
on m1 iptables -I INPUT -p tcp --dport 6440 -j REJECT --reject-with tcp-reset
join & joining=$!
await 60 runs_anew ''
first=$(cat "$WORK/w1/run/troupe.pid")
on w1 kill "$(on w1 pgrep -f "^$BIN/troupe join")"; wait $joining
join & joining=$!
await 60 runs_anew "$first"
on m1 iptables -D INPUT -p tcp --dport 6440 -j REJECT --reject-with tcp-reset
wait $joining && ok "a repeated join succeeds" || not_ok "a repeated join succeeds"
check "its node exists when join returns" ctl get node w1
check "both nodes are Ready" ctl wait --for=condition=Ready node --all --timeout=60s
said=$(run_check m1 --wait 60)
check_text "the cluster passes" '^exit 0$' "$said"
check_text "with six kinds of traffic from each node" '^12$' "$(grep -c '^ok  *node .*: pod to' <<< "$said")"
check "the test pods are gone" is_clean
check_text "a worker refers to the masters" 'traffic: not tested, .* on a running master' "$(run_check w1)"
check "status --strict passes" until_true 60 cluster m1 status --strict
ctl chaos drop apiserver --message='*ListActors' --force --for 60s > /dev/null
check_text "a source that does not answer is a problem" 'SourceUnreadable/actors' "$(problems)"
ctl chaos clear > /dev/null

# ---- faults ------------------------------------------------------------------------------------------------------
# The worker drops packets of its pods to the service range.
on w1 iptables -t raw -A PREROUTING -d 10.96.0.0/16 -j DROP
said=$(run_check m1 --wait 3)
for what in 'a service with its pod on the same node' 'a service with its pod on node m1' DNS 'the API'; do
    check_text "dropped packets: $what fails" "^FAILED +node w1: pod to $what: no answer" "$said"
done
check_text "the exit status is 1" '^exit 1$' "$said"
on w1 iptables -t raw -R PREROUTING 1 -p tcp --dport 8080 -j DROP
said=$(run_check m1 --wait 3)
check_text "pod to pod fails on one node" '^FAILED +node w1: pod to a pod on the same node' "$said"
check_text "and between nodes" '^FAILED +node m1: pod to a pod on node w1' "$said"
check_text "a missing image is named" '^FAILED +node w1: a test pod does not run: .*Image.*--image' "$(run_check m1 --image 127.0.0.1:1/none)"
check "the test pods are gone" is_clean

run_check m1 --wait 600 > "$WORK/interrupted" & waiting=$!
await 60 ctl get pod -n troupe-check client-1
on m1 kill -INT "$(on m1 pgrep -f "^$BIN/troupe check")"; wait $waiting
check_text "Ctrl-C ends it" '^troupe check: interrupted$' "$(cat "$WORK/interrupted")"
check "after the cleanup" is_clean

ctl create namespace troupe-check > /dev/null
check_text "a user's namespace of the same name is refused" 'has not created it' "$(run_check m1)"
check "and stays" ctl get namespace troupe-check
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null
check "a stopped node is not Ready" ctl wait --for=condition=Ready=Unknown node/w1 --timeout=60s
check_text "and fails" '^FAILED +node w1: not Ready' "$(run_check m1)"
check_text "status still exits with 0" '^exit 0$' "$(run_status)"
check_text "but not with --strict" '^exit 1$' "$(run_status --strict)"
check_text "its JSON names the node" 'NodeLost/w1' "$(problems)"
check_text "and so does the metric" '^troupe_problems.id="NodeLost",severity="error",subject="node",name="w1". 1$' \
    "$(troupe m1 metrics --data "$WORK/m1/data" --run-dir "$WORK/m1/run")"
