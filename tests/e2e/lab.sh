# lab - hosts made of namespaces, for the end-to-end tests: each has its own network, mounts, host
# name, processes and cgroup folder, on one switch of its own. Killing a host's first process is a
# power cut. Sourced by tests; everything is taken away at exit, also after a failure.
#
#   lab_new; host_add m1 11; host_add w1 12
#   on m1 troupe up -d …          run a program there
#   power_cut w1
#   some command & JOBS+=($!)     ended with the test
#
# Output is TAP: ok "…", not_ok "…"; check "what" command…
#
# TROUPE_TEST_PATIENCE_S=N (scripts/test sets it): no limit on the wall clock is shorter than N seconds, and
# nodes of the standard labs do not time out sooner. Without it the limits hold as the scripts write them.
# LAB_CRUN=1: the hosts have crun, and a cgroup layout in which Troupe chooses it.
# LAB_FILE=1: the hosts run the programs of the single file, with its containerd, CNI plugins and HAProxy.
# LAB_SWITCHES=link,power,hang,source: harder machines, see switches.sh.
# A failure leaves the logs of all hosts in LOG_DIR [build/log/labs/SCRIPT].
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=scripts/lib/programs.sh
. "$here/scripts/lib/programs.sh"
[ "$(id -u)" -ne 0 ] || need_programs scripts/packages cc curl ip iptables nft nsenter pgrep python3 unshare
BIN=${TROUPE_BIN:-$here/build/release/bin}
PATH=$here/build/restic:$PATH # see scripts/restic
LAB=tl$$
NET=172.31.20
PATIENCE_S=${TROUPE_TEST_PATIENCE_S:-0}
LOG_DIR=${LOG_DIR:-$here/build/log/labs/$(basename "$0" .sh)}
WORK=$(mktemp -d /tmp/troupe-lab-XXXXXX) || exit 1
export HOME=$WORK XDG_CONFIG_HOME= SHELL=/bin/sh # a test has settings of its own, and leaves none behind
HOSTS=() JOBS=()
declare -A INIT_PID IP_OF
TESTS=0 FAILURES=0
KEEP=${KEEP:-}
# $((DRAW % 9)) is the next number of a sequence that DRAW_STATE=SEED selects. Bash's own generator differs
# between its versions and takes a new seed in each subshell.
DRAW='(DRAW_STATE = (DRAW_STATE * 1103515245 + 12345) % 2147483648) / 65536' DRAW_STATE=1

# Waits so many seconds: on a pipe into which nobody writes. One for all: made anew each time, bash
# now and then goes on to wait for the process of `<(:)`, long gone, until some other child ends.
exec {SILENCE}<> <(:)
wait_s() { read -rt "$1" -u "$SILENCE" || true; }

ok() { TESTS=$((TESTS + 1)); echo "ok $TESTS - $*"; }
not_ok() { TESTS=$((TESTS + 1)); FAILURES=$((FAILURES + 1)); echo "not ok $TESTS - $*"; }
skip() { TESTS=$((TESTS + 1)); echo "ok $TESTS - $1 # SKIP $2"; }
note() { echo "# $*"; }
check() { # WHAT COMMAND…
    local what=$1 out; shift
    if out=$("$@" 2>&1); then ok "$what"; else not_ok "$what"; echo "$out" | sed 's/^/#   /' | tail -n 20; fi
}
check_text() { # WHAT EXPECTED-REGEX TEXT
    if grep -qE -- "$2" <<< "$3"; then ok "$1"; else not_ok "$1"; note "wanted /$2/ in:"; sed 's/^/#   /' <<< "$3" | head -n 20; fi
}
check_empty() { # WHAT COMMAND…: it succeeds, and prints nothing but errors
    local what=$1 out; shift
    if out=$("$@" 2> "$WORK/errors") && [ -z "$out" ]; then ok "$what"; else not_ok "$what"; cat - "$WORK/errors" <<< "$out" | sed 's/^/#   /' | tail -n 20; fi
}
# Both texts must have content: a command that has failed prints nothing, before and after.
check_same() { check "$1" compare_texts = "$2" "$3"; }     # WHAT BEFORE NOW
check_changed() { check "$1" compare_texts != "$2" "$3"; } # WHAT BEFORE NOW
compare_texts() {
    [[ $2 = *[![:space:]]* && $3 = *[![:space:]]* ]] || { echo "one text is empty: '$2', '$3'"; return 1; }
    diff <(echo "$2") <(echo "$3")
    test "$2" "$1" "$3"
}
# shellcheck source=tests/e2e/evidence.sh
. "$here/tests/e2e/evidence.sh"
limit_ms() { echo $(($1 > PATIENCE_S * 1000 ? $1 : PATIENCE_S * 1000)); } # MS: this limit on the wall clock, in this run
limit_s() { echo $(($1 > PATIENCE_S ? $1 : PATIENCE_S)); }              # SECONDS: the same, for a request that must succeed
check_time() { # WHAT TOOK-MS LIMIT-MS; an empty TOOK-MS means that it never happened
    local limit; limit=$(limit_ms "$3")
    if [ -n "$2" ] && [ "$2" -le "$limit" ]; then ok "$1 ($2 ms, limit $limit$([ "$limit" = "$3" ] || echo "; soak checks $3"))"; else not_ok "$1 (${2:-more than $limit} ms, limit $limit)"; fi
}
now_ms() { local t=${EPOCHREALTIME/[.,]/}; echo "${t%???}"; }
# until_true SECONDS COMMAND…: try again and again; prints the milliseconds it took.
until_true() {
    local start limit pause=0.05; start=$(now_ms); limit=$(limit_ms $(($1 * 1000))); shift
    until "$@" > "$WORK/last" 2>&1; do
        if [ $((${EPOCHREALTIME/[.,]/} / 1000 - start)) -gt $limit ]; then sed 's/^/#   /' "$WORK/last" | tail -n 12 >&2; return 1; fi
        wait_s $pause
        [ "$PATIENCE_S" = 0 ] || pause=0.15 # where no time is measured, asking less often leaves the processor to other labs
    done
    echo $(($(now_ms) - start))
}
# Waits like until_true for what the next checks need. It prints nothing unless it fails the test.
await() { until_true "$@" > /dev/null || { not_ok "waited without result for: ${*:2}"; return 1; }; } # SECONDS COMMAND…

# shellcheck source=tests/e2e/switches.sh
. "$here/tests/e2e/switches.sh"
lab_new() {
    [ "$(id -u)" -eq 0 ] || { skip "$0" "needs root"; exit 0; }
    trap lab_done EXIT
    trap 'trap "" INT TERM; exit 130' INT TERM # a second signal must not end the clean-up
    # A bridge without a MAC of its own takes the lowest of its ports. If that changes, hosts lose their gateway for up to a minute.
    ip netns add "$LAB-lan" && ip -n "$LAB-lan" link add br0 address 02:00:00:00:00:fe type bridge && ip -n "$LAB-lan" link set br0 up
    ip -n "$LAB-lan" addr add "$NET.1/24" dev br0
    ip -n "$LAB-lan" link set lo up
    printf 'nameserver %s.1\n' "$NET" > "$WORK/resolv.conf" # see dns_server.py; without it there are no names
    cat > "$WORK/init.c" <<'C'
#include <errno.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
int main(void) { signal(SIGTERM, SIG_IGN); for (;;) if (waitpid(-1, 0, 0) < 0 && errno == ECHILD) usleep(20000); }
C
    cc -O1 -static -o "$WORK/init" "$WORK/init.c"
    [ -z "${LAB_FILE:-}" ] || lab_unpack_file
    switches_on_new_lab
}
lab_unpack_file() {
    local built
    built=$("$here/tests/build_single_file" "$BIN" 2> "$WORK/build.log") && BIN=$(TROUPE_PROGRAMS=$WORK/programs "$built" --unpack)/bin ||
        { not_ok "the single file is built and unpacked"; exit 1; }
}
host_add() { # NAME LAST-BYTE
    local h=$1 ip=$NET.$2 ns=$LAB-$1 c
    HOSTS+=("$h"); IP_OF[$h]=$ip
    ip netns add "$ns"; ip -n "$ns" link set lo up
    ip link add eth0 netns "$ns" type veth peer name "p-$h" netns "$LAB-lan"
    ip -n "$LAB-lan" link set "p-$h" master br0 up
    ip -n "$ns" addr add "$ip/24" dev eth0; ip -n "$ns" link set eth0 up
    ip -n "$ns" route add default via "$NET.1"
    mkdir -p "$WORK/$h"/{data,run,config}
    for c in /sys/fs/cgroup/*/; do [ -e "$c/cgroup.procs" ] && mkdir -p "$c/$LAB-$h" 2> /dev/null; done
    switches_on_new_host "$h"
    host_power_on "$h"
}
# crun refuses a machine with both versions of cgroups, so the host keeps only version 1. Its later mounts are its own.
give_crun() { # HOST
    local dir
    [ -n "${LAB_CRUN:-}" ] || return 0
    dir=$("$here/tests/fetch_crun") &&
        on "$1" sh -c 'mount --make-rslave / && mount --make-rshared / && mount --bind "$0" /usr/local/sbin &&
            { ! mountpoint -q "$1" || umount "$1"; }' "$dir" /sys/fs/cgroup/unified
}
is_on() { [ -n "${INIT_PID[$1]:-}" ] && [ "$(readlink "/proc/${INIT_PID[$1]}/exe" 2> /dev/null)" = "$WORK/init" ]; } # HOST
host_power_on() { # NAME
    local h=$1
    # This file counts for one boot. A host of the lab keeps its boot id, but its disk may get another loop device.
    rm -f "$WORK/$h/run/data-place"
    nsenter --net="/run/netns/$LAB-$h" unshare -m -u -i -p -f --mount-proc --propagation shared \
        sh -c "hostname $h; mount --bind $WORK/resolv.conf /etc/resolv.conf; exec $WORK/init" > "$WORK/$h/init.log" 2>&1 < /dev/null &
    local outer=$! i
    disown $outer
    for i in $(seq 100); do
        INIT_PID[$h]=$(pgrep -P $outer 2> /dev/null | head -1)
        is_on "$h" && { give_crun "$h" && switches_on_power "$h"; return; }
        wait_s 0.02
    done
    note "host $h did not start"; return 1
}
lab_tool() { local name=$1; shift; cc -D_GNU_SOURCE -O1 -pthread -o "$WORK/$name" "$here/tests/e2e/$name.c" "$@"; } # NAME [FLAGS…]: a program beside this file
# What a kubelet of the lab must know: its cgroups, logs and root folder are its own.
lab_kubelet() { # HOST
    printf 'kind: Kubelet\ncgroupRoot: /%s-%s\npodLogDir: %s\n' "$LAB" "$1" "$WORK/$1/pod-logs" > "$WORK/$1/config/kubelet.yaml"
    echo "rootDir: $WORK/$1/kubelet" >> "$WORK/$1/config/kubelet.yaml"
}
# A busy machine must not look like a lost node. Tests about failures set REAL_TIMEOUTS.
lab_long_timeouts() { # HOST
    [ "$PATIENCE_S" = 0 ] || [ -n "${REAL_TIMEOUTS:-}" ] ||
        printf 'kind: Controllers\nnodeSilentAfter: %ss\nnodeUnheardAfter: %ss\n' "$PATIENCE_S" "$PATIENCE_S" > "$WORK/$1/config/controllers.yaml"
}
on() { # HOST COMMAND…
    local pid=${INIT_PID[$1]}; shift
    nsenter -t "$pid" -m -u -i -n -p --wd="$PWD" "$@"
}
# Gives the host an empty folder of its own in the place of FOLDER. The checkout stays if it lies below that.
host_empty_folder() { # HOST FOLDER
    on "$1" sh -ec 'case $1/ in "$0"/*) ;; *) exec mount -t tmpfs empty "$0" ;; esac
        mkdir -p "$2"; mount -t tmpfs empty "$2"; mount --make-private "$2"; mkdir -p "$2/${1#"$0"/}"
        mount --rbind "$1" "$2/${1#"$0"/}"; mount --rbind "$2" "$0"' "$2" "$here" "$WORK/$1/empty"
}
# runc freezes a container for a moment. If runc is killed then, the container stays frozen, and with cgroup v1 a
# frozen process does not exit.
thaw_cgroups() { find "/sys/fs/cgroup/freezer/$LAB-$1" -name freezer.state -exec sh -c 'for f; do echo THAWED > "$f"; done' - {} + 2> /dev/null; } # HOST
await_power_off() { # HOST
    local turns=0
    while kill -0 "${INIT_PID[$1]}" 2> /dev/null; do wait_s 0.01; ((++turns % 50)) || thaw_cgroups "$1"; done
    return 0
}
end_host() { kill -9 "${INIT_PID[$1]}"; await_power_off "$1"; }
power_cut() { switches_cut_power "$1"; }
unplug() { ip -n "$LAB-lan" link set "p-$1" down; }
plug() { ip -n "$LAB-lan" link set "p-$1" up; }
from_lan() { ip netns exec "$LAB-lan" "$@"; }
pod_network() { # ADDRESS: prints the path of the network namespace of the pod that has it
    local h file
    for h in "${HOSTS[@]}"; do
        while read -r file; do
            file=/proc/${INIT_PID[$h]}/root$file
            [[ $(nsenter --net="$file" ip -o addr) = *" $1/"* ]] && echo "$file" && return
        done < <(awk '$3 == "nsfs" && $2 ~ /cni-/ {print $2}' "/proc/${INIT_PID[$h]:-0}/mounts")
    done
    return 1
}

troupe() { # HOST ARGUMENT…; ends the test if the program is missing there, since all that follows would wait in vain
    on "$1" "$BIN/troupe" "${@:2}" && return
    local code=$?
    if [ $code = 127 ] && ! on "$1" test -x "$BIN/troupe"; then echo "$BIN/troupe is missing on $1" >> "$WORK/fatal"; kill -TERM $$; fi
    return $code
}
ctl_on() { local h=$1; shift; on "$h" "$BIN/troupectl" --socket "$WORK/$h/run/troupe.sock" "$@"; }
CTL_HOST=
ctl() { ctl_on "$CTL_HOST" "$@"; }
# Of the topology, on the first host or a named one.
pid_of() { on "${2:-m1}" pgrep -f "troupe actor-process .*--process $1 " | head -1; } # PROCESS [HOST]
kill_actors() { on "${1:-m1}" sh -c 'kill -9 $(pgrep -f "^troupe actor-process")'; } # [HOST]: all of its processes but the parent
images() { # made once, kept between runs of the tests
    local dir=${TROUPE_TEST_IMAGES:-$here/build/images}
    "$here/scripts/images" "$dir" > "$WORK/images.log" 2>&1 || { cat "$WORK/images.log"; return 1; }
    for h in "${HOSTS[@]}"; do mkdir -p "$WORK/$h/data/images" && cp -n "$dir"/*.tar "$WORK/$h/data/images/" && touch "$WORK/$h/data/images/.nobackup" && switches_on_images "$h"; done
}

# Most scripts need one machine only: m1 does everything.
lab_m1() { lab_new; host_add m1 11; images || exit 1; CTL_HOST=m1 IP=${IP_OF[m1]}; lab_kubelet m1; lab_long_timeouts m1; }
m1_up() { # [FLAGS…]
    troupe m1 up "$@" -d --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" --node m1 --node-ip "$IP" &&
        switches_on_cluster m1
}
m1_ready() { ctl get node m1 --no-headers | grep -qw Ready; }
lab_m1_up() {
    lab_m1
    check "troupe up starts a cluster" m1_up
    until_true 20 m1_ready > /dev/null || { not_ok "the node is Ready"; exit 1; }
}

cluster() { # HOST VERB…: init, join and others with the folders of the host
    local h=$1 verb=$2 node=(); shift 2
    [[ ! $verb =~ ^(up|run|init|join|restore|recover)$ ]] || node=(--node "$h" --node-ip "${IP_OF[$h]}")
    troupe "$h" "$verb" --data "$WORK/$h/data" --run-dir "$WORK/$h/run" --config-dir "$WORK/$h/config" "${node[@]}" "$@"
}
# shellcheck disable=SC2016
accept_words() { grep -oE 'troupe accept [a-z]+( /[^ `;]*)?' | head -n 1 | cut -d ' ' -f 2-; } # of the advice that it reads
join_line() { sed -n '/ --replace /d; s/.*troupe join //p'; } # of what init or `token create` print
replace_line() { grep -E -- " --replace $1( |$)" | sed -n 's/.*troupe join //p'; } # NAME
# A master m1 that takes no pods, and workers w1, w2 …
lab_cluster() { # WORKERS
    local i h line
    lab_new; host_add m1 11; for i in $(seq "$1"); do host_add "w$i" $((11 + i)); done
    images || exit 1
    CTL_HOST=m1 IP=${IP_OF[m1]}
    for h in "${HOSTS[@]}"; do lab_kubelet "$h"; done
    lab_long_timeouts m1
    line=$(cluster m1 init | join_line)
    # shellcheck disable=SC2086
    for i in $(seq "$1"); do check "worker w$i joins" cluster "w$i" join $line; done
    check "all nodes are Ready" ctl wait --for=condition=Ready node --all --timeout=30s
    switches_on_cluster "${HOSTS[@]:1}" || switch_failed hang
}

# A pod that runs a program of its host, since the images have no Python, and the service in front of it.
host_service() { # NAME COMMAND, as items of a list in YAML
    cat << Y
kind: Pod
apiVersion: v1
metadata: {name: $1, labels: {app: $1}}
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox
    command: [chroot, /host, $2]
    readinessProbe: {httpGet: {port: 8443, scheme: HTTPS}, periodSeconds: 1}
    volumeMounts: [{name: host, mountPath: /host}]
  volumes: [{name: host, hostPath: {path: /}}]
---
kind: Service
apiVersion: v1
metadata: {name: $1}
spec: {selector: {app: $1}, ports: [{port: 443, targetPort: 8443}]}
---
Y
}

# All masters use the certificate authority that the first one makes.
copy_pki() { # FROM TO…
    local pki=$WORK/$1/data/pki h; shift
    await 10 test -s "$pki/secrets.keys" # the last of its files
    for h in "$@"; do cp -r "$pki" "$WORK/$h/data/"; done
}

# Copies the logs and configuration files of the work folder, and what the cluster says of itself.
keep_logs() {
    rm -rf "$LOG_DIR"; mkdir -p "$LOG_DIR"
    (cd "$WORK" && find . -maxdepth 4 -type f \( -name '*.log' -o -name log -o -name '*.out' -o -name '*.err' -o -path '*/config/*.yaml' \) \
        ! -path '*/store/*' -size -64M -exec cp --parents -t "$LOG_DIR" {} +)
    [ -z "$CTL_HOST" ] || ctl get nodes,pods,events,actors -A -o wide --request-timeout=3s > "$LOG_DIR/cluster.txt" 2>&1
    note "the logs of all hosts are in $LOG_DIR"
}
# shellcheck source=tests/e2e/agreement.sh
. "$here/tests/e2e/agreement.sh"
cgroups_of_lab() { find /sys/fs/cgroup -depth -type d -path "*/$LAB-*" 2> /dev/null; }
lab_done() {
    local code=$? h job shell=$BASHPID
    [ "$FAILURES$code" != 00 ] || check_last_agreement
    trap '' PIPE INT TERM # the clean-up ends also without a reader of its output
    # The number of a job or a host that has ended may belong to another process by now.
    for job in "${JOBS[@]}"; do grep -qsx "PPid:.$shell" "/proc/$job/status" && kill "$job" 2> /dev/null; done
    [ ! -e "$WORK/fatal" ] || not_ok "$(head -n 1 "$WORK/fatal")"
    switches_end
    [ "$FAILURES$code" = 00 ] || keep_logs
    if [ -n "$KEEP" ]; then note "kept: $WORK, namespaces $LAB-*"; exit "$code"; fi
    for h in "${HOSTS[@]}"; do
        if [ "/proc/${INIT_PID[$h]:-0}/ns/net" -ef "/run/netns/$LAB-$h" ]; then kill -9 "${INIT_PID[$h]}"; else INIT_PID[$h]=; fi
    done
    for h in "${HOSTS[@]}"; do [ -z "${INIT_PID[$h]:-}" ] || await_power_off "$h"; done
    grep -o "${WORK:?}[^ ]*" /proc/self/mounts | sort -r | while read -r m; do umount -l "$m" 2> /dev/null; done
    for h in 1 2 3; do cgroups_of_lab | xargs -r -d '\n' rmdir 2> /dev/null; done
    for h in "${HOSTS[@]}" lan; do ip netns del "$LAB-$h" 2> /dev/null; done
    rm -rf --one-file-system "$WORK"
    echo "1..$TESTS"
    [ "$code" -eq 0 ] && [ "$FAILURES" -gt 0 ] && code=1
    exit "$code"
}
