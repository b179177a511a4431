#!/usr/bin/env bash
# Actors change their place while the rest runs: each kind from a thread to a process of its own and
# back, remembered over a restart, refused with a reason. And what a segfault costs in either place.
. "$(dirname "$0")/../lab.sh"
lab_m1

process_of() { ctl get actor "$1" -o jsonpath='{.status.process}'; }
api_answers() { ctl get pods --request-timeout=500ms; }
containers() { ctl get pods -l run=web -o jsonpath='{.items[*].status.containerStatuses[*].containerID}' | tr ' ' '\n' | sort; }
runs() { [ "$(ctl get pods -l run=web --no-headers | grep -c ' 1/1 *Running ')" = "$1" ]; }

m1_up > /dev/null; until_true 20 m1_ready > /dev/null && ok "the node is Ready" || not_ok "the node is Ready"
ctl run web --image=nginx --replicas=2 > /dev/null
until_true 30 runs 2 > /dev/null && ok "two pods run" || not_ok "two pods run"
before=$(containers)

movers="scheduler controllers chaos kubelet proxy store"
home_of() { [[ $1 = kubelet || $1 = proxy ]] && echo main/agent || echo main; }
check_text "no actor moves to a process of another user" "runs as another user" "$(ctl actors move scheduler/m1 --to main/agent 2>&1)"
for role in $movers; do
    check_text "$role moves to a process of its own" "moved from process $(home_of "$role") to $role/m1 in" "$(ctl actors move "$role/m1" --to own 2>&1)"
done
check_text "the disk of the store stays, and why" "holds the files of its store member" "$(ctl actors move disk/m1 --to own 2>&1)"
check_text "the API server stays where command lines reach it" "no socket for command lines" "$(ctl actors move apiserver/m1 --to own 2>&1)"
check_text "who is there already is told so" "in process scheduler/m1 already" "$(ctl actors move scheduler/m1 --to own 2>&1)"
check_text "a process that nobody knows is refused" "no process is called nowhere" "$(ctl actors move scheduler/m1 --to nowhere 2>&1)"
ctl scale deployment web --replicas=3 > /dev/null
until_true 20 runs 3 > /dev/null && ok "and the cluster scales" || { not_ok "and the cluster scales"; ctl get pods,actors | sed 's/^/#   /'; }

# ---- a segfault in a process of its own ------------------------------------------------------------
others() { local r; for r in main controllers/m1 kubelet/m1 store/m1; do pid_of "$r"; done; }
untouched=$(others) victim=$(pid_of scheduler/m1)
ctl chaos crash scheduler/m1 > /dev/null
has_other() { local p; p=$(pid_of scheduler/m1) && [ -n "$p" ] && [ "$p" != "$victim" ]; }
until_true 5 has_other > /dev/null && ok "a segfault in the scheduler's process: it is there again" || not_ok "a segfault in the scheduler's process: it is there again"
check_text "no other process was touched" "^$untouched\$" "$(others)"
knows_why() { ctl get actor scheduler/m1 --no-headers | grep -q 'signal 11 (Segmentation fault)'; }
until_true 5 knows_why > /dev/null && ok "and get actors says why" || { not_ok "and get actors says why"; ctl get actor scheduler/m1 | sed 's/^/#   /'; }

# ---- remembered --------------------------------------------------------------------------------------
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null; m1_up > /dev/null
until_true 20 m1_ready > /dev/null && ok "after a restart the node is Ready" || not_ok "after a restart the node is Ready"
for role in $movers; do
    lives_alone() { [ "$(process_of "$role/m1")" = "$role/m1" ]; }
    until_true 5 lives_alone > /dev/null && ok "and $role is where it was moved to" || not_ok "and $role is where it was moved to"
done
for role in $movers; do
    check_text "$role goes home" "moved from process $role/m1 to $(home_of "$role") in" "$(ctl actors move "$role/m1" --to main 2>&1)"
done
are_home() { [ "$(on m1 pgrep -cf 'troupe actor-process')" = 3 ]; }
until_true 5 are_home > /dev/null && ok "and the processes have ended" || { not_ok "and the processes have ended"; on m1 pgrep -af troupe | sed 's/^/#   /'; }

# ---- a segfault where all are threads of one process -----------------------------------------------------
began=$(now_ms) victim=$(pid_of main)
ctl chaos crash scheduler/m1 > /dev/null
gone() { on m1 test ! -e "/proc/$victim"; }
await 5 gone; await 5 api_answers
check_time "a segfault of the one process: the API answers again" $(($(now_ms) - began)) 1000
ctl scale deployment web --replicas=4 > /dev/null
until_true 20 runs 4 > /dev/null && ok "and the cluster scales" || not_ok "and the cluster scales"
check_text "the first two containers are the same ones" "^2\$" "$(comm -12 <(echo "$before") <(containers) | wc -l)"
check_text "and none was restarted" "^(0 ?)+$" "$(ctl get pods -l run=web -o jsonpath='{.items[*].status.containerStatuses[*].restartCount}')"
