#!/usr/bin/env bash
# The values of the setting `timeouts`, on three masters and two workers that are made by `init` and `join`.
. "$(dirname "$0")/../lab.sh"
lab_new
for i in 1 2 3; do host_add "m$i" "1$i"; done
for i in 1 2; do host_add "w$i" "2$i"; done
images || exit 1
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; done
export CTL_HOST=m1
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
all_vote() { [ "$(t m1 member list --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = 3 ]; }
all_use() { local h; for h in "${HOSTS[@]}"; do grep -o 'uses .* timeouts' "$WORK/$h/data/troupe.log" | tail -n 1 | grep -w "$1" || return; done; }
toleration() { ctl_on "$1" run probe --image=nginx --dry-run=server -o 'jsonpath={.spec.tolerations[0].tolerationSeconds}'; }
ready_on() { ctl get pods -l app=web --no-headers -o wide | awk '$2 == "1/1" && $3 == "Running"' | grep -ow 'w[12]' | sort | xargs; }
runs_on() { [ "$(ready_on)" = "$*" ]; }

check_text "init refuses a wrong name" 'unknown timeouts "slow": choose fast, standard, fixed or patient' "$(cluster m1 init --timeouts slow 2>&1)"
check_empty "… before it writes anything" find "$WORK/m1/config" -name topology.yaml
printf 'kind: ApiServer\ndefaultTolerationSeconds: 77\n' > "$WORK/m3/config/apiserver.yaml"
line=$(cluster m1 init --master-token --timeouts patient | join_line)
# shellcheck disable=SC2086
for h in m2 m3; do check "$h joins" cluster $h join $line --master; done
# shellcheck disable=SC2086
for h in w1 w2; do check "$h joins" cluster $h join $line; done
await 60 all_vote && await 60 ctl wait --for=condition=Ready node --all || exit 1
check "the machines that have joined use the cluster's setting" until_true 10 all_use patient
check_text "troupe status shows it" '^timing: +patient timeouts' "$(t m2 status)"

# ---- patient: a pause changes nothing ------------------------------------------------------------------
ctl create deployment web --image=nginx --replicas=2 > /dev/null
await 60 runs_on w1 w2 || exit 1
store_leader() { t m1 member list --timeout 3 | awk '$5 == "leads" { print $1 }'; }
controllers_leader() { ctl get lease controllers -n kube-system -o 'jsonpath={.spec.holderIdentity}' | sed 's|.*/||'; }
# Elections and lost connections are logged. A pod or node that was not ready has a new version.
history_of_cluster() {
    cat "$WORK"/*/data/troupe.log | grep -cE ': leads |connection to .* lost'
    ctl get pods -o 'jsonpath={.items[*].metadata.resourceVersion}{"\n"}'
    ctl get nodes -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].lastTransitionTime}{"\n"}'
}
freeze() { on "$1" kill -STOP -1; } # all processes of the host, as in a paused virtual machine
thaw() { on "$1" kill -CONT -1; }
loses_nothing() { # WHAT HOST BREAK MEND
    local before; before=$(history_of_cluster)
    "$3" "$2"; wait_s 5; "$4" "$2"
    await 60 all_vote
    wait_s 1 # for what a machine does when it wakes up
    check_empty "$1 for 5 s: no election, no lost connection, no pod or node is unready" diff <(echo "$before") <(history_of_cluster)
}
loses_nothing "a worker is frozen" w1 freeze thaw
loses_nothing "the store's leader is frozen" "$(store_leader)" freeze thaw
loses_nothing "the controllers' leader is cut off" "$(controllers_leader)" unplug plug

leader=$(store_leader)
other=$([ "$leader" = m2 ] && echo m3 || echo m2)
on "$leader" kill -KILL "$(pid_of "$leader" "$leader")"
check_time "a leader whose process exits is replaced without that wait" "$(until_true 20 ctl_on "$other" create configmap after-crash)" 2000
await 60 all_vote || exit 1

# ---- a change ------------------------------------------------------------------------------------------
check_text "a wrong name is refused" 'choose fast, standard, fixed or patient' "$(t m2 config set timeouts=quick)"
check_text "… and changes nothing" '^timeouts +patient ' "$(t m2 config show timeouts)"
check_text "a change says what existing pods need" 'Existing pods keep their tolerations' "$(t m2 config set timeouts=fast)"
check "all machines follow" until_true 10 all_use fast
check_text "new pods get a short toleration" '^1$' "$(toleration m2)"
check_text "an option in a file wins" '^77$' "$(toleration m3)"
rm "$WORK/m3/config/apiserver.yaml"
troupe m3 down --run-dir "$WORK/m3/run" > /dev/null
check "a master starts again" t m3 up -d
check_text "… with the setting, before it connects" 'uses fast timeouts' "$(tac "$WORK/m3/data/troupe.log" | sed '/troupe: stopped/q' | tac | sed '/linked/q')"
await 60 all_vote && await 60 ctl wait --for=condition=Ready node --all || exit 1

# ---- fast ----------------------------------------------------------------------------------------------
ctl delete deployment web --cascade=foreground > /dev/null
ctl create deployment web --image=nginx --replicas=2 > /dev/null
await 60 runs_on w1 w2 || exit 1
power_cut w1
check_time "the pod of a node without power runs on the other one" "$(until_true 10 runs_on w2 w2)" 5000
