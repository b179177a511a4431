#!/usr/bin/env bash
# The standard timeouts grow for a worker and a master that pause, on three masters and one worker.
. "$(dirname "$0")/../lab.sh"
lab_new
for i in 1 2 3; do host_add "m$i" "1$i"; done
host_add w1 21
images || exit 1
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; done
export CTL_HOST=m1
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
all_vote() { [ "$(t m1 member list --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = 3 ]; }
is_calm() { await 60 all_vote && await 60 ctl wait --for=condition=Ready node --all; }
store_leader() { t m1 member list --timeout 3 | awk '$5 == "leads" { print $1 }'; }
status_has() { t m1 status | grep -E "$1"; }
masters_allow() { local h; for h in m1 m2 m3; do [ "$(sed -n 2p "$WORK/$h/config/machines/timeouts")" = "$1" ] || return; done; }
pause() { on "$1" kill -STOP -1; wait_s 3; on "$1" kill -CONT -1; is_calm; } # as a paused virtual machine
elections() { cat "$WORK"/*/data/troupe.log | grep -c ': leads '; }
lost_links() { cat "$WORK"/*/data/troupe.log | grep -c 'connection to .* lost'; }
ready_since() { ctl get node "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].lastTransitionTime}'; }

# A busy test machine pauses by itself while the cluster starts.
line=$(cluster m1 init --master-token --timeouts fixed | join_line)
# shellcheck disable=SC2086
for h in m2 m3; do check "$h joins" cluster $h join $line --master; done
# shellcheck disable=SC2086
check "w1 joins" cluster w1 join $line
is_calm || exit 1
check "troupe status shows the fixed timeouts" status_has '^timing: +fixed timeouts'
check_text "earlier releases read them as standard" '^standard$' "$(ctl get configmap troupe-timeouts -n kube-system -o 'jsonpath={.data.setting}')"
check "the timeouts become standard" t m1 config set timeouts=standard
wait_s 2 # after a change of the setting, the time of all nodes starts again

for fault in pause partition; do
    check "a $fault of the worker is injected" ctl chaos $fault node/w1 --for 3s
    wait_s 4; is_calm
done
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null; wait_s 2
check "Troupe starts again on the worker" t w1 up -d
is_calm; wait_s 1 # the controller writes at most twice a second
check_empty "injected faults and announced stops change nothing" sed -n '/w1 may pause/p' <(t m1 status)

pause w1
check "status says that the worker's timeout has grown, and why" until_true 20 status_has '^ +w1 may pause for 20.0 s: its node sent no report for [0-9.]+ s, within the last hour'
before=$(ready_since w1)
pause w1
check_text "its next pause leaves it Ready" "^$before\$" "$(ready_since w1)"

leader=$(store_leader)
pause "$leader"
check "status says that the leaders' timeout has grown" until_true 20 status_has "^ +$leader may pause for 20.0 s, and leaders for 10.0 s: "
check "each master has it on its disk" until_true 20 masters_allow 10000
before=$(elections)
for h in m1 m2 m3; do pause $h; done
check_text "a pause of each master causes no election" "^$before\$" "$(elections)"

wait_s 1 # a link that ends just after a pause is no suspicion
leader=$(store_leader)
other=$([ "$leader" = m2 ] && echo m3 || echo m2)
on "$leader" kill -KILL "$(pid_of "$leader" "$leader")"
check_time "a leader whose process exits is still replaced at once" "$(until_true 20 ctl_on "$other" create configmap after-crash)" 2000
is_calm || exit 1

before="$(elections) $(lost_links)"
check "one setting turns it off" t m1 config set timeouts=fixed
check "the masters follow" until_true 20 masters_allow ''
check_empty "status shows no longer timeout" sed -n '/may pause/p' <(t m1 status)
check_text "the change causes no election, and ends no link" "^$before\$" "$(elections) $(lost_links)"
