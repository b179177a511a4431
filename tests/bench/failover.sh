#!/usr/bin/env bash
# How long until the end of each part is noticed, and how long until its work is done again: each actor,
# the masters' processes, containers, nodes, on three masters and two workers; beside etcd's change of
# leader (three members) and Docker Swarm's replacement of a task in the same run. Of RUNS each.
#
#   sudo tests/bench/failover.sh [RUNS [SECTION…]]     20; actors leaders containers nodes etcd swarm
#
# A quarter of an hour. How far it is, is told on standard error. Swarm's programs are fetched and not installed.
# Clients are started before the blow: where three masters run, no time is that of a command's start.
. "$(dirname "$0")/../../scripts/lib/programs.sh"
RUNS=${1:-20}; shift || true
SECTIONS=${*:-actors leaders containers nodes etcd swarm}
has() { [[ " $SECTIONS " == *" $1 "* ]]; }
! has etcd || need_programs "scripts/packages bench" etcd etcdctl
! has swarm || need_programs "scripts/packages bench" busybox
. "$(dirname "$0")/../e2e/masters.sh" > /dev/null

# ---- the table ---------------------------------------------------------------------------------------------
NOTICED=() BACK=() # ms, of the row to come
spread() { # MILLISECONDS…: median, 95th percentile, worst
    [ $# -gt 0 ] || { printf '%6s %6s %6s' - - -; return; }
    printf '%s\n' "$@" | sort -n | awk '{ a[NR] = $1 } END { printf "%6d %6d %6d", a[int((NR + 1) / 2)], a[int(NR * 0.95 + 0.999)], a[NR] }'
}
row() { # WHAT
    [ -t 2 ] && printf '\r\033[K' >&2
    printf '%-64s %3d  %s  %s\n' "$1" ${#BACK[@]} "$(spread "${NOTICED[@]}")" "$(spread "${BACK[@]}")"
    NOTICED=() BACK=()
}
progress() { # WHAT RUN
    if [ -t 2 ]; then printf '\r\033[K%d:%02d  %s: %d of %d' $((SECONDS / 60)) $((SECONDS % 60)) "$1" "$2" "$RUNS" >&2
    elif [ "$2" = 1 ]; then printf '%d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1" >&2; fi
}
# From START until the command succeeds, in BACK; a run that does not end is said and not counted.
insist() { # START COMMAND…: again and again
    local start=$1; shift
    until "$@" > "$WORK/last" 2>&1; do [ $(($(now_ms) - start)) -lt 30000 ] || { note "not within 30 s: $*: $(tail -n 1 "$WORK/last")"; return 1; }; done
}
took() { insist "$@" && BACK+=($(($(now_ms) - $1))); }
echo "load of the machine: $(cut -d' ' -f1-3 /proc/loadavg)"
printf '%-64s %3s  %20s  %20s\n%-64s %3s  %6s %6s %6s  %6s %6s %6s\n' '' '' noticed 'back at work' milliseconds runs median p95 worst median p95 worst

if has actors || has leaders || has containers || has nodes; then
    masters_new 2 > /dev/null
    # Our own wishes: pods of a node that is gone are given up after a second, and a node a second, for
    # here one dies every few seconds: at 0.1 a second most would wait for their turn.
    for h in "${MASTERS[@]}"; do
        printf 'kind: ApiServer\ndefaultTolerationSeconds: 1\n' > "$WORK/$h/config/apiserver.yaml"
        printf 'kind: Controllers\nevictionsPerThousandSeconds: 1000\n' > "$WORK/$h/config/controllers.yaml"
    done
    masters_start > /dev/null
fi

# ---- what happens to pods, as watches on all masters see it ------------------------------------------------
watch_pods() { # HOST: "MILLISECONDS NAME NODE RESTARTS SINCE", also after its master died
    while :; do
        ctl_on "$1" get pods --watch --no-headers -o custom-columns='N:.metadata.name,O:.spec.nodeName,R:.status.containerStatuses[0].restartCount,S:.status.containerStatuses[0].state.running.startedAt' 2> /dev/null |
            while read -r n o r s; do t=${EPOCHREALTIME/[.,]/}; echo "${t%???} $n $o $r $s"; done
        wait_s 0.1
    done >> "$WORK/pods"
}
watching() { [ -z "${WATCHED:-}" ] || return; WATCHED=1; for h in "${MASTERS[@]}"; do watch_pods "$h" & JOBS+=($!); done; }
seen() { # START REGEX: when a line was seen from then on; waits for it
    local at
    until at=$(awk -v since="$1" -v what="$2" '$1 >= since && $0 ~ what {print $1}' "$WORK/pods" | sort -n | head -1) && [ -n "$at" ]; do
        [ $(($(now_ms) - $1)) -lt 30000 ] || { note "not within 30 s: $2"; return 1; }
        wait_s 0.02
    done
    echo "$at"
}

# ---- actors: Down and Up as an Experiment's chaos actor hears them; one kind after the other ---------------
actors() {
    local target kind failed=
    for target in scheduler controllers apiserver/master-1 store/master-1 disk/master-1 informers/master-1 kubelet/node-1 proxy/node-1; do
        kind=${target%/*}
        ctl create -f - > /dev/null << Y
apiVersion: chaos.troupe.io/v1
kind: Experiment
metadata: {name: $kind}
spec:
  seed: 1
  duration: $((RUNS + 2))s
  recoveryTimeout: 20s
  steadyState: [{type: API}]
  faults: [{name: $kind, action: kill, targets: ["$target"], at: 1s, every: 1s}]
Y
        progress "$target" 1
        over() { [[ $(ctl get experiment "$kind" -o jsonpath='{.status.phase}') = @(Completed|Failed) ]]; }
        until_true $((RUNS * 2 + 60)) over > /dev/null
        ctl get experiment "$kind" -o jsonpath='{range .status.faults[*]}{.detectedMillis} {.recoveredMillis}{"\n"}{end}' | grep '[0-9] [0-9]' > "$WORK/strikes"
        NOTICED=($(cut -d' ' -f1 "$WORK/strikes")) BACK=($(cut -d' ' -f2 "$WORK/strikes"))
        row "$target: actor killed; it is there again"
        failed+=$(ctl get experiment "$kind" -o jsonpath='{.status.verdict}' | grep -v Passed)
    done
    [ -z "$failed" ] || echo "an experiment's verdict is $failed"
}

# ---- leaders: another leads, and their work is done again --------------------------------------------------
leads() { host_of "$(ctl_on "$2" get lease "$1" -n kube-system -o jsonpath='{.spec.holderIdentity}' | sed 's|.*/||')"; } # ROLE HOST
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {terminationGracePeriodSeconds: 0, containers: [{name: c, image: busybox, imagePullPolicy: IfNotPresent, command: [sleep, "3600"]}]}\n' "$1"; }
deployment() { printf 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s}\nspec: {replicas: 1, selector: {matchLabels: {app: d}}, template: {metadata: {labels: {app: d}}, spec: {%s containers: [{name: c, image: busybox, command: [sleep, "7200"]}]}}}\n' "$1" "${2:-}"; }
config_map() { printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\n' "$1"; }
# A command that has been started and waits for its manifest.
poised() { # HOST VERB…
    rm -f "$WORK/manifest"; mkfifo "$WORK/manifest"
    ctl_on "$@" -f - < "$WORK/manifest" > "$WORK/last" 2>&1 & POISED=$!
    exec {FEED}> "$WORK/manifest"
    wait_s 0.15
}
feed() { cat >&"$FEED"; exec {FEED}>&-; }
outside() { pgrep -f "troupe actor-process .*$WORK/$1/" | head -1; } # HOST: its process, as this shell may kill it
work_of() { # ROLE NAME: its manifest
    case $1 in scheduler) pod "$2" ;; controllers) deployment "$2" 'nodeSelector: {no: where},' ;; store) config_map "$2" ;; esac
}
leader_dies() { # ROLE actor|process RUN
    local role=$1 name=$1-$2-$3 victim through start at pid
    until_true 20 whole > /dev/null
    if [ "$role" = store ]; then victim=$(leader); else victim=$(leads "$role" m1); fi
    [ -n "$victim" ] || return
    through=$(another "$victim"); work_of "$role" "$name" > "$WORK/work"
    poised "$through" create --request-timeout=8s
    pid=$(outside "$victim") start=$(now_ms)
    if [ "$2" = actor ]; then ctl_on "$through" delete actor "$role/${NODE[$victim]}" > /dev/null; else kill -9 "$pid"; fi
    feed < "$WORK/work"
    wait $POISED || insist "$start" ctl_on "$through" create -f "$WORK/work" || return
    at=$(now_ms)
    case $role in
    scheduler) at=$(seen "$start" " $name [^<]") || return ;;
    controllers) at=$(seen "$start" " $name-") || return ;;
    esac
    # The order to end an actor takes its time to come; the log says when it did.
    [ "$2" = actor ] && start=$(logged "$start" " $role/${NODE[$victim]}: started again .deleted")
    BACK+=($((at - start)))
    at=$(logged "$start" " $role/[^ ]*: leads ") && NOTICED+=($((at - start)))
    ctl_on "$through" delete -f "$WORK/work" --wait=false > /dev/null
    wait_s 0.3
}
leaders() {
    local how role i
    declare -A does=([scheduler]='the next pod is bound' [controllers]='the next pod is made' [store]='the next put is acknowledged')
    watching
    for how in actor process; do
        for role in scheduler controllers store; do
            for i in $(seq "$RUNS"); do progress "leader of $role, its $how" "$i"; leader_dies "$role" $how "$i"; done
            row "leader of $role: its $how killed; ${does[$role]}"
        done
    done
}

# ---- containers: each of RUNS pods once, so that none is in its back-off -----------------------------------
containers() {
    local i pid name start at
    for i in $(seq "$RUNS"); do pod "c-$i" | ctl create -f - > /dev/null; done
    all_run() { [ "$(ctl get pods --no-headers | grep -c '^c-.*Running')" = "$RUNS" ]; }
    until_true 60 all_run > /dev/null || { note "not all pods run"; return; }
    watching; wait_s 1; i=0
    for pid in $(pgrep -fx 'sleep 3600'); do
        grep -q "$LAB-" "/proc/$pid/cgroup" 2> /dev/null || continue
        i=$((i + 1)); progress containers $i
        name=$(nsenter -t "$pid" -u hostname); start=$(now_ms)
        kill -9 "$pid"
        at=$(seen "$start" " $name [^ ]+ 1 [0-9]") && BACK+=($((at - start)))
        at=$(seen "$start" " $name ") && NOTICED+=($((at - start)))
    done
    row "container: killed; running again"
    ctl delete pods --all > /dev/null
}

# ---- a worker's power is cut -------------------------------------------------------------------------------------
nodes() {
    local i start victim
    deployment web | ctl create -f - > /dev/null
    on_node() { ctl get pods -l app=d --no-headers -o wide | awk '$3 == "Running" && $2 == "1/1" {print $7}' | head -1; }
    somewhere() { [ -n "$(on_node)" ]; }
    gone() { ctl get node "${NODE[$victim]}" --no-headers | grep -qw NotReady; }
    elsewhere() { ctl get pods -l app=d --no-headers -o wide | grep -v " ${NODE[$victim]} " | grep -q '1/1 *Running'; }
    for i in $(seq "$RUNS"); do
        progress nodes "$i"
        until_true 30 ready_are 5 > /dev/null && until_true 30 somewhere > /dev/null || { note "run $i did not begin"; break; }
        victim=$(host_of "$(on_node)")
        [[ $victim = n* ]] || { ctl delete pods -l app=d > /dev/null; continue; }
        wait_s 0.5; start=$(now_ms)
        power_cut "$victim"
        insist "$start" gone && NOTICED+=($(($(now_ms) - start)))
        took "$start" elsewhere
        host_power_on "$victim"; rm -rf "${WORK:?}/$victim/run"/*; start "$victim" > /dev/null
    done
    row "node: power cut, NotReady; its pod runs elsewhere (toleration 1 s)"
    ctl delete deployment web > /dev/null
}

# ---- etcd: three members on loopback ---------------------------------------------------------------------------------
etcd() {
    local i m leader other start all= PIDS=()
    for m in 1 2 3; do all+="${all:+,}e$m=http://127.0.0.1:2${m}80"; done
    member_up() { # M STATE
        ip netns exec "$LAB-lan" etcd --name "e$1" --data-dir "$WORK/etcd/$1" --listen-client-urls "http://127.0.0.1:2${1}79" --advertise-client-urls "http://127.0.0.1:2${1}79" \
            --listen-peer-urls "http://127.0.0.1:2${1}80" --initial-advertise-peer-urls "http://127.0.0.1:2${1}80" --initial-cluster "$all" --initial-cluster-state new --log-level error > "$WORK/etcd-$1.log" 2>&1 &
        PIDS[$1]=$!; JOBS+=($!)
    }
    # A put that its member forwards to the dead leader waits 7 s: it is asked again after 0.3.
    ask() { from_lan env ETCDCTL_API=3 etcdctl --command-timeout=300ms --endpoints "127.0.0.1:2${1}79" "${@:2}"; }
    for m in 1 2 3; do member_up $m; done
    all_serve() { local m; for m in 1 2 3; do ask $m put k v || return 1; done; }
    for i in $(seq "$RUNS"); do
        progress etcd "$i"
        until_true 30 all_serve > /dev/null || { note "etcd does not serve"; return; }
        leader=; for m in 1 2 3; do ask $m endpoint status -w fields 2> /dev/null | awk '/"MemberID"/ {id = $NF} /"Leader"/ {l = $NF} END {exit id == "" || id != l}' && leader=$m; done
        [ -n "$leader" ] || continue
        other=$((leader % 3 + 1))
        kill -9 "${PIDS[$leader]}"; start=$(now_ms)
        took "$start" ask $other put k "$i"
        wait "${PIDS[$leader]}" 2> /dev/null; member_up "$leader"
    done
    row "etcd's leader: killed; the next put is acknowledged"
    kill "${PIDS[@]}"
}

# ---- Docker Swarm: one task whose process is killed again and again -----------------------------------------------------
swarm() {
    local d=$WORK/swarm i start task
    mkdir -p "$d/deb" "$d/root" "$d/fs/bin"
    (cd "$d/deb" && apt-get download docker.io tini > /dev/null 2>&1) || { note "docker.io cannot be fetched"; return; }
    for i in "$d"/deb/*.deb; do dpkg -x "$i" "$d/root"; done
    cp "$(command -v busybox)" "$d/fs/bin/"; ln -s busybox "$d/fs/bin/sleep"
    host_add d1 91
    printf 'version = 2\nroot = "%s"\nstate = "%s"\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]\n[grpc]\n  address = "%s"\n' "$d/ctd-root" "$d/ctd-run" "$d/c.sock" > "$d/containerd.toml"
    on d1 containerd -c "$d/containerd.toml" > "$d/containerd.log" 2>&1 & JOBS+=($!)
    until [ -S "$d/c.sock" ]; do wait_s 0.05; done
    # Without the variable each task asks a registry first, for 20 s where there is none.
    on d1 env DOCKER_SERVICE_PREFER_OFFLINE_IMAGE=1 PATH="$d/root/usr/sbin:$d/root/usr/bin:$PATH" dockerd --containerd="$d/c.sock" --data-root="$d/data" --exec-root="$d/run" -p "$d/d.pid" -H "unix://$d/docker.sock" --oom-score-adjust=0 --cgroup-parent="/$LAB-d1" > "$d/dockerd.log" 2>&1 & JOBS+=($!)
    docker() { on d1 "$d/root/usr/bin/docker" -H "unix://$d/docker.sock" "$@"; }
    until_true 30 docker info > /dev/null || { note "dockerd does not start: $(tail -n 1 "$d/dockerd.log")"; return; }
    tar -C "$d/fs" -c . | docker import - box > /dev/null
    docker swarm init --advertise-addr "${IP_OF[d1]}" > /dev/null
    docker service create -d --no-resolve-image --name s --network host --restart-delay 0s box sleep 5400 > /dev/null
    runs() { task=$(docker ps -q --no-trunc --filter status=running | head -1); [ -n "$task" ] && [ "$task" != "$was" ]; }
    was=
    until_true 30 runs > /dev/null || { note "the task does not run"; return; }
    for i in $(seq "$RUNS"); do
        progress swarm "$i"; was=$task
        on d1 kill -9 "$(docker inspect -f '{{.State.Pid}}' "$task")"; start=$(now_ms)
        took "$start" runs; wait_s 0.5
    done
    row "Docker Swarm's task: its process killed; another task runs"
    docker service rm s > /dev/null
}

if has actors; then actors; fi
if has leaders; then leaders; fi
if has containers; then containers; fi
if has nodes; then nodes; fi
if has etcd || has swarm; then [ ${#HOSTS[@]} -gt 0 ] || lab_new; fi
if has etcd; then etcd; fi
if has swarm; then swarm; fi
