#!/usr/bin/env bash
# Every actor a process of its own, over ipc, or with LINKS=tcp over tcp with a CURVE key each: each is
# killed in turn, and nothing is lost. And who may use the command line's socket.
. "$(dirname "$0")/../lab.sh"
lab_m1
SOCKET=$WORK/m1/run/troupe.sock
chmod 711 "$WORK"   # the socket's own owner and mode decide, not the test's folder

placement=(up --processes)
if [ "${LINKS:-ipc}" = tcp ]; then
    placement=(run -f "$here/configs/all-in-one-processes-tcp.yaml")
    mkdir -p "$WORK/m1/config/keys/allowed"
    for process in disk store apiserver controllers scheduler kubelet proxy dns; do
        "$BIN/troupe" keys "$process" --dir "$WORK/m1/config/keys" > /dev/null
        cp "$WORK/m1/config/keys/$process.cert" "$WORK/m1/config/keys/allowed/"
    done
fi
# As after `sudo troupe up` by user 1234.
up() {
    on m1 env SUDO_UID=1234 SUDO_GID=1234 "$BIN/troupe" "${placement[@]}" -d --data "$WORK/m1/data" \
        --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" --node m1 --node-ip "$IP"
}
runs() { [ "$(ctl get pods -l app=box --no-headers | grep -c ' 1/1 *Running ')" = "$1" ]; }
log() { cat "$WORK/m1/data/troupe.log"; }

check "troupe ${placement[0]} starts a cluster over ${LINKS:-ipc}" up
until_true 20 m1_ready > /dev/null && ok "the node is Ready" || { not_ok "the node is Ready"; log | tail -n 30 | sed 's/^/#   /'; }
check_text "it is eight processes and their parent" "^9$" "$(on m1 pgrep -c '^troupe|^exe')"

cat > "$WORK/box.yaml" <<'Y'
apiVersion: apps/v1
kind: Deployment
metadata: {name: box}
spec:
  replicas: 2
  selector: {matchLabels: {app: box}}
  template:
    metadata: {labels: {app: box}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: c, image: busybox, command: [sleep, "3600"]}]
Y
check_text "a deployment is made" "created" "$(ctl create -f "$WORK/box.yaml" 2>&1)"
until_true 30 runs 2 > /dev/null && ok "its two pods run" || { not_ok "its two pods run"; ctl get pods -o wide | sed 's/^/#   /'; }
known() { ctl get actors --no-headers | grep -v ' silent ' | grep -cE '^(disk|store|apiserver|controllers|scheduler|kubelet|proxy)/m1 '; }
check_text "get actors shows the actors of every process" "^7$" "$(known)"
containers() { ctl get pods -l app=box -o jsonpath='{.items[*].status.containerStatuses[*].containerID}' | tr ' ' '\n' | sort; }
before=$(containers)

# The proxy knows the range of services, and the kubelet reports the overlap.
on m1 ip address add 10.96.7.1/24 dev eth0
overlaps() { ctl get node m1 -o 'jsonpath={.status.conditions[*].type}' | grep -w RangeOverlap; }
check "the kubelet checks the machine with the proxy's help" until_true 30 overlaps
on m1 ip address del 10.96.7.1/24 dev eth0

api_answers() { ctl get pods --request-timeout=1s; }
n=0
for process in disk store apiserver controllers scheduler kubelet proxy dns; do
    victim=$(pid_of "$process")
    on m1 kill -9 "$victim"
    took=$(until_true 10 api_answers) && ok "$process is killed: the API answers ($took ms)" || not_ok "$process is killed: the API answers"
    other() { local p; p=$(pid_of "$process") && [ -n "$p" ] && [ "$p" != "$victim" ]; }
    until_true 5 other > /dev/null && ok "$process is there again" || not_ok "$process is there again"
    n=$((n + 1))
    ctl create -f - <<< "{apiVersion: v1, kind: ConfigMap, metadata: {name: after-$process}}" > /dev/null 2>&1 && ok "and writes" || not_ok "and writes"
    ctl scale deployment box --replicas=$((2 + n % 2)) > /dev/null 2>&1
    until_true 20 runs $((2 + n % 2)) > /dev/null && ok "and the cluster still scales" || { not_ok "and the cluster still scales"; ctl get pods -o wide | sed 's/^/#   /'; }
done
kept=$(comm -12 <(echo "$before") <(containers) | wc -l)
[ "$kept" -ge 1 ] && ok "containers were adopted, not restarted ($kept of 2 are the first ones)" || not_ok "containers were adopted"
check_text "no container was restarted" "^(0 ?)+$" "$(ctl get pods -l app=box -o jsonpath='{.items[*].status.containerStatuses[*].restartCount}')"

# ---- faults by the names of processes and of the node ----------------------------------------------------
sleeps() { on m1 grep -q '^State:.*stopped' "/proc/$(pid_of "$1")/status"; }
wakes() { on m1 grep '^State:.[RSD]' "/proc/$(pid_of "$1")/status"; }
# Who slept for long was cut off by the others: its connections are new ones, a moment after it wakes.
all_known() { [ "$(known)" = 7 ]; }
slept() { # WHAT: the command is answered before the sleep begins
    until_true 5 sleeps apiserver > /dev/null && until_true 10 all_known > /dev/null && ok "$1" && return
    not_ok "$1"
    ctl get actors | sed 's/^/#   /'
}
is_other() { local p; p=$(pid_of "$1") && [ -n "$p" ] && [ "$p" != "$2" ]; }
check_text "a process is paused by name" "^f-[0-9a-f]+ pause: in 1 process, for 60 s$" "$(ctl chaos pause process/scheduler --for 60s 2>&1)"
until_true 5 sleeps scheduler > /dev/null && ok "and sleeps" || not_ok "and sleeps"
check_text "it is listed" "^f-[0-9a-f/]+ +pause .* process/scheduler$" "$(ctl chaos list)"
if [ "${LINKS:-ipc}" = ipc ]; then   # over tcp it is lost to the others by now
    check_text "get actors shows who does not answer" "^scheduler/m1 +scheduler +silent +scheduler +m1 " "$(ctl get actors)"
    victim=$(pid_of scheduler)
    check_text "it can be killed all the same" "^Killed process/scheduler \(fault f-[0-9a-f]+\)\.$" "$(ctl chaos kill process/scheduler 2>&1)"
    until_true 5 is_other scheduler "$victim" > /dev/null && until_true 5 sleeps scheduler > /dev/null && ok "and its next life sleeps on" || not_ok "and its next life sleeps on"
fi
check "it is resumed before its time" ctl chaos resume process/scheduler
until_true 5 wakes scheduler > /dev/null && ok "and wakes" || not_ok "and wakes"
check "the API server's own process: the command hears that it was done" ctl chaos pause process/apiserver --for 1s
slept "and sleeps, and knows all others once it is awake"
check_text "so does who pauses the whole node, and that nothing wakes it before" "^The pause of process proxy cannot be ended earlier" "$(ctl chaos pause node/m1 --for 1s 2>&1)"
slept "which wakes in time, whole"
check "the messages of a process are delayed" ctl chaos delay process/proxy --delay 1ms --for 60s
on m1 kill -9 "$(pid_of apiserver)"
await 10 all_known
wait_s 1.2   # every second each process says what is on
on m1 kill -9 "$(pid_of proxy)"
is_slow() { ctl chaos list | grep -E "^f-[0-9a-f/]+ +delay +proxy +[0-9.]+s +process/proxy ↔ \* by 1ms$"; }
await 10 all_known
until_true 5 is_slow > /dev/null && ok "a fault outlasts its process and the API server that was told of it" || { not_ok "a fault outlasts its process and the API server that was told of it"; ctl chaos list | sed 's/^/#   /'; }
check_text "it is cleared" "^cleared$" "$(ctl chaos clear 2>&1)"
victim=$(pid_of controllers)
check "a process is killed by name" ctl chaos kill process/controllers
until_true 5 is_other controllers "$victim" > /dev/null && ok "and is there again" || not_ok "and is there again"
victim=$(pid_of proxy)
check "all processes of the node are killed by its name" ctl chaos kill node/m1
until_true 5 is_other proxy "$victim" > /dev/null && ok "and are there again" || not_ok "and are there again"
until_true 10 api_answers > /dev/null && ok "and the API answers" || not_ok "and the API answers"

# ---- who may use the command line -----------------------------------------------------------------
as() { local uid=$1; shift; on m1 setpriv --reuid "$uid" --regid "$uid" --clear-groups "$BIN/troupectl" --socket "$SOCKET" "$@"; }
chmod 755 "$WORK/m1/run" "$WORK/m1"
check_text "the user who called sudo may" "^m1 " "$(as 1234 get nodes --no-headers 2>&1)"
check_text "another user may not, and is told why" "group|sudo|ermission" "$(as 1235 get nodes 2>&1)"
if [ "${LINKS:-ipc}" = tcp ]; then
    check "the parts have no sockets, which would need no key" on m1 test -S "$SOCKET" -a ! -e "$WORK/m1/run/parts"
else
    check "the parts' sockets are closed to users" on m1 setpriv --reuid 1234 --regid 1234 --clear-groups test -d "$WORK/m1/run/parts" -a ! -x "$WORK/m1/run/parts"
fi

# ---- the whole -------------------------------------------------------------------------------------
on m1 kill -9 "$(tr -dc 0-9 < "$WORK/m1/run/troupe.pid")"
check "after SIGKILL of the parent another start works" up
took=$(until_true 10 api_answers) && ok "and the API answers ($took ms)" || not_ok "and the API answers"
check_agreement; ends_without_cluster "Troupe is stopped"
check_text "troupe down stops it" "^stopped" "$(troupe m1 down --run-dir "$WORK/m1/run")"
check_text "no process is left" "^0$" "$(on m1 pgrep -cf 'troupe actor-process')"
