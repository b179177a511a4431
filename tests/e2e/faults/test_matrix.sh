#!/usr/bin/env bash
# The live matrix: every actor × every fault × every situation, on three masters and three workers with
# real containerd. Clients fetch the page of a service without a pause, a writer notes what was
# acknowledged, a watch follows every pod. Each cell: the steady state holds, the fault is seen, and when it
# is over the steady state is reached again; nothing acknowledged is lost, no pod is bound twice, a
# bystander's container is never touched.
#
#   MATRIX_SHARE=N    every Nth cell (20; 1: all)
#   MATRIX_SEED=N     which of the N shares, and the choice of victims (0)
#   MATRIX_ONLY=REGEX only those cells, "scheduler pause rolling"; then all of them
#   MATRIX_JOINED=1   the cluster is made by `troupe init` and `join`; the cells of the actors that only it has
#   MATRIX_SECONDS=N  no new cell after that long (no limit)
#   MATRIX_RESUME=1   only cells that have no good result in MATRIX_DIR
#   MATRIX_STILL_S=N  so long the bystander's node may seem lost, when the whole machine halts (5; soak: 1)
#   MATRIX_DIR=DIR    log and result of each cell (build/matrix); results of earlier runs stay
#   MATRIX_TABLE=FILE all results in MATRIX_DIR as a page, docs/dev/matrix.md
. "$(dirname "$0")/../masters.sh"
. "$here/tests/e2e/roles.sh"
ONLY=${MATRIX_ONLY:-} SHARE=${MATRIX_SHARE:-20} SEED=${MATRIX_SEED:-0}
[ -n "$ONLY" ] && SHARE=1
LIMIT_S=${MATRIX_SECONDS:-100000}
DIR=${MATRIX_DIR:-$here/build/matrix} FOR_S=1 STILL_S=${MATRIX_STILL_S:-5}
MASTER_ACTORS=(disk store apiserver informers controllers scheduler chaos gateway webhooks link) NODE_ACTORS=(kubelet host runtime pod proxy policy ingress dns port)
JOINED_ACTORS=(machines) HOST_KINDS=(master worker)
ACTORS=("${MASTER_ACTORS[@]}" "${NODE_ACTORS[@]}" "${JOINED_ACTORS[@]}" "${HOST_KINDS[@]}")
FAULTS=(kill pause partition delay duplicate reorder disk-slow cpu) SITUATIONS=(idle rolling failover)
# To be steady again: a node's notice, eviction and a rolling update on a slow machine.
RECOVER_MAX_S=60
mkdir -p "$DIR"

# ---- which cells ------------------------------------------------------------------------------------------
# Shuffled once and for all: share S of N is every Nth from the Sth on. In each share the seed shuffles again.
shuffled() { shuf --random-source=<(yes "$1"); }
# disk-slow and cpu hit a whole process, and each host has one. So they run for a master, a worker, and the
# hosts that lead the store and the controllers.
is_cell() { # ACTOR FAULT
    local joined=; [[ " ${JOINED_ACTORS[*]} " != *" $1 "* ]] || joined=1
    [ "$joined" = "${MATRIX_JOINED:-}" ] && [[ $2 != @(disk-slow|cpu) || $1 = @(store|controllers|master|worker) ]]
}
cells() { local a f s; for a in "${ACTORS[@]}"; do for f in "${FAULTS[@]}"; do for s in "${SITUATIONS[@]}"; do ! is_cell "$a" "$f" || echo "$a $f $s"; done; done; done; }
has_result() { [ -n "${MATRIX_RESUME:-}" ] && grep -qs '^[0-9]' "$DIR/${1// /-}.result"; }
mapfile -t CELLS < <(cells | while read -r c; do has_result "$c" || echo "$c"; done | shuffled matrix | awk -v n="$SHARE" -v k=$((SEED % SHARE)) 'NR % n == k' | grep -E -- "${ONLY:-.}" | shuffled "$SEED")
[ ${#CELLS[@]} -gt 0 ] || { echo "no cell matches \"$ONLY\""; exit 2; }
note "${#CELLS[@]} cells of $(cells | wc -l), seed $SEED; again: ${MATRIX_JOINED:+MATRIX_JOINED=1 }MATRIX_SHARE=$SHARE MATRIX_SEED=$SEED bash $0"
DRAW_STATE=$SEED
pick() { local n=$((DRAW % $#)); shift $n; PICKED=$1; } # no subshell, so that the sequence goes on

# ---- the cluster and what runs in it ------------------------------------------------------------------------
masters_new 3
lab_tool load
check_all_roles "${MASTER_ACTORS[@]}" "${NODE_ACTORS[@]}" "${JOINED_ACTORS[@]}"
if [ -n "${MATRIX_JOINED:-}" ]; then masters_join; else masters_start; fi
[[ ${CELLS[*]} != *webhooks* ]] || start_webhook
manifest() { # NAME REPLICAS SCHEDULING SECONDS-OF-TOLERATION
    cat << Y
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      $3
      tolerations:
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: $4}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: $4}
      containers:
      - name: nginx
        image: nginx
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}
Y
}
# The bystander stands on the worker that no fault ever hits; clients come through that worker, too.
manifest web 3 'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]' 1 | client create -f - > /dev/null
manifest still 1 'nodeSelector: {kubernetes.io/hostname: node-3}' "$STILL_S" | client create -f - > /dev/null
for d in web still; do check "deployment $d runs" client rollout status deployment/$d --timeout=60s; done
client expose deployment web --port=80 --type=NodePort > /dev/null
port=$(client get service web -o jsonpath='{.spec.ports[0].nodePort}')
answers() { from_lan curl -fsS --max-time 2 -o /dev/null "http://${IP_OF[n3]}:$port/"; }
until_true 10 answers > /dev/null || { not_ok "the service answers"; exit 1; }
ip netns exec "$LAB-lan" "$WORK/load" "${IP_OF[n3]}" "$port" 2 "$WORK/counts" "$WORK/load.log" & JOBS+=($!)
client get pods --watch --no-headers -o custom-columns=UID:.metadata.uid,NODE:.spec.nodeName,NAME:.metadata.name > "$WORK/watched" 2> "$WORK/watched.err" & JOBS+=($!)
writer() {
    local n=0
    until [ -e "$WORK/stop" ]; do
        n=$((n + 1))
        printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: w-%s, labels: {writer: "1"}}\n' $n | client create -f - --request-timeout=5s > /dev/null 2>&1 && echo "w-$n" >> "$WORK/acked"
        wait_s 0.2
    done
}
: > "$WORK/acked"; writer & WRITER=$!; JOBS+=($WRITER)

# ---- what must hold -----------------------------------------------------------------------------------------
ctl_try() { ctl "$@" --request-timeout=3s; }
counts() { local r f; read -r r f < "$WORK/counts"; REQUESTS=$((10#$r)) FAILED=$((10#$f)); }
still() { client get pods -l app=still -o jsonpath='{range .items[*]}{.metadata.uid} {.status.containerStatuses[0].containerID} {.status.containerStatuses[0].restartCount}{"\n"}{end}' --request-timeout=5s; }
# A request may have been sent in the cell before: its time is negative then.
why_failed() { # CELL'S-START-MS COUNT
    grep ' failed ' "$WORK/load.log" | tail -n "$2" | head -n 3 |
        awk -v cell="$1" '{printf "%ssent at %d ms from port %d, %s %s", (NR > 1 ? ", " : ""), $1 - $3 - cell, $5, $6, $7}'
}
# What it is now, and the events that may say who did it.
why_touched() {
    {
        echo "was ${STILL//$'\n'/, }, is ${still//$'\n'/, };"
        client get events -n default --no-headers -o custom-columns=O:.involvedObject.name,R:.reason,M:.message --request-timeout=5s |
            grep -E '^(still|node-3)' | grep -vE ' (Pull|Creat|Start|Success|Scheduled)' | tail -n 3 | tr -s ' '
    } | paste -sd' '
}
pods_run() { [ "$(ctl_try get pods --no-headers | awk '{n[$2 " " $3]++} END {for (k in n) print n[k], k}')" = "4 1/1 Running" ]; }
# Every node Ready; one ready leader of each kind, and all masters agree on the store's; no fault is on; web
# is rolled out and not a pod more is there; a write is taken; the page is fetched.
steady() {
    pods_run || { echo "not all pods run"; return 1; } # this takes longest, so it saves the other commands
    ready_are 6 || { ctl_try get nodes; return 1; }
    whole || { echo "the masters do not agree on a leader"; return 1; }
    [ "$(sort <(ctl_try get leases -n kube-system -o jsonpath='{range .items[*]}{.metadata.name} {.spec.holderIdentity}{"\n"}{end}' | awk '$1 ~ /^(scheduler|controllers|chaos)$/ {print $2}') \
        <(ctl_try get actors -o jsonpath='{range .items[*]}{.metadata.name} {.status.state} {.status.epoch}{"\n"}{end}' | awk '$2 == "ready" && $3 {print $1}') | uniq -d | wc -l)" = 3 ] || { echo "not every elected kind has its leader"; return 1; }
    ctl_try chaos list | grep '^f-' && return 1
    [ "$(ctl_try get deployment web -o jsonpath='{.status.updatedReplicas} {.status.availableReplicas} {.status.replicas} {.status.observedGeneration}={.metadata.generation}' | awk -F'[ =]' '{print $1, $2, $3, $4 == $5}')" = "3 3 3 1" ] || { echo "web is not rolled out"; return 1; }
    pods_run || { ctl_try get pods -o wide; return 1; }
    ctl_try patch deployment still -p "{\"metadata\":{\"annotations\":{\"seen\":\"$EPOCHREALTIME\"}}}" > /dev/null && answers
}
# MISSING: acknowledged and not there. What was acknowledged up to now is looked for, then removed.
look_for_lost() {
    local n; n=$(wc -l < "$WORK/acked") MISSING="(no list)"
    head -n "$n" "$WORK/acked" | tail -n +$((${LOOKED:-0} + 1)) | sort > "$WORK/due"
    client get configmaps -l writer=1 -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}' | sort > "$WORK/there" || return
    MISSING=$(comm -23 "$WORK/due" "$WORK/there" | head -n 3 | tr '\n' ' ')
    [ -s "$WORK/due" ] && client delete configmap $(comm -12 "$WORK/due" "$WORK/there") > /dev/null
    LOOKED=$n
}

# ---- a fault ---------------------------------------------------------------------------------------------------
instance_of() { # ACTOR HOST: its address there
    case $1 in
    pod) ctl_try get actors -o name | sed -n 's|^actor[^/]*/\(pod/default.web-.*\)|\1|p' | shuf -n1 --random-source=<(yes $((DRAW))) ;;
    link) echo "link/listen:${IP_OF[$2]}:6440" ;;
    *) echo "$1/${NODE[$2]}" ;;
    esac
}
leading() { # ACTOR: the host of its leader; nothing: it has none
    case $1 in
    store | disk) leader ;;
    scheduler | controllers | chaos) host_of "$(ctl_try get lease "$1" -n kube-system -o jsonpath='{.spec.holderIdentity}' | cut -d/ -f2)" ;;
    esac
}
incarnation() { ctl_try get actor "$1" -o jsonpath='{.status.incarnation}'; }
alive() { kill -0 "${INIT_PID[$1]}" 2> /dev/null; }
heard() { from_lan busybox ping -c1 -W1 "${IP_OF[$1]}" > /dev/null 2>&1; }
# Applies it to VICTIM on HOST and prints what shows that it is on; fails when nothing does.
apply() { # ACTOR FAULT
    local was id flags=()
    case "$1 $2" in
    master\ kill | worker\ kill) power_cut "$HOST"; alive "$HOST" && return 1; echo "power cut"; return ;;
    master\ pause | worker\ pause) local p; p=$(process_of "$HOST"); on "$HOST" kill -STOP "$p"; stopped() { on "$HOST" grep -q ') T ' "/proc/$p/stat"; }; until_true 5 stopped > /dev/null && echo "the process is stopped"; return ;;
    master\ partition | worker\ partition) heard "$HOST" || return 1; unplug "$HOST"; heard "$HOST" && return 1; echo "not heard on the network"; return ;;
    esac
    [ "$2" = kill ] && was=$(incarnation "$VICTIM")
    case $2 in
    kill) ;;
    delay) flags=(--delay 60ms --jitter 40ms) ;;
    duplicate | reorder) flags=(--probability 0.5) ;;
    disk-slow) flags=(--delay 30ms) ;;
    esac
    [ "$2" = kill ] || flags+=(--for 10s)
    id=$(ctl_try chaos "$2" "$VICTIM" "${flags[@]}"); echo "$id"; FAULT_ID=$(grep -oE "f-[0-9a-f]+" <<< "$id" | head -1)
    # A link that is killed may take the answer to the order with it: its next life shows that it was.
    [ -n "$FAULT_ID" ] || [ "$1 $2" = "link kill" ] || return 1
    case $2 in
    # An actor that is gone (a pod's, with its pod) has died as well.
    kill) died() { [ "$(incarnation "$VICTIM")" != "$was" ]; }; until_true 10 died > /dev/null && echo "another life than $was" ;;
    # Through a link that is paused nobody answers: that its process took the order must do.
    pause) [[ $1 = link && $id = *"in 1 process"* ]] || ctl_try get actor "$VICTIM" -o jsonpath='{.status.state}' | grep paused ;;
    *) ctl_try chaos list | grep "^$FAULT_ID" ;;
    esac
}
undo() { # ACTOR FAULT: after FOR_S it is over
    [ "$2" = kill ] || wait_s $FOR_S
    case "$1 $2" in
    master\ kill | worker\ kill) host_power_on "$HOST"; rm -rf "${WORK:?}/$HOST/run"/*; start "$HOST" ;;
    master\ pause | worker\ pause) on "$HOST" kill -CONT "$(process_of "$HOST")" ;;
    master\ partition | worker\ partition) plug "$HOST" ;;
    *\ kill) ;;
    *) ctl_try chaos clear "$FAULT_ID" || true ;; # else it ends by itself, and steady() waits for that
    esac
}

# ---- one cell ------------------------------------------------------------------------------------------------------
result() { echo "$2" > "$DIR/${1// /-}.result"; } # CELL TEXT
cell() { # ACTOR FAULT SITUATION
    local actor=$1 fault=$2 situation=$3 why= still other start began_ms took failed requests out=$DIR/$1-$2-$3.log
    CTL_HOST=m1
    { echo "$*"; date -u +%FT%T.%3NZ; } > "$out"
    until_true 60 steady >> "$out" 2>&1 || { result "$*" "FAIL: not steady before"; not_ok "$*: the steady state holds before"; tail -n 12 "$out" | sed 's/^/#   /'; return; }
    if [[ " ${NODE_ACTORS[*]} worker " = *" $actor "* ]]; then pick n1 n2; HOST=$PICKED; else HOST=$(leading "$actor"); [ -n "$HOST" ] || { pick m1 m2 m3; HOST=$PICKED; }; fi
    # In a failover another master dies than the one that the fault hits; commands go to the third.
    case $HOST in m1) other=m2 CTL_HOST=m3 ;; m2) other=m3 CTL_HOST=m1 ;; m3) other=m1 CTL_HOST=m2 ;; *) other=$(leader) CTL_HOST=$(another "$other") ;; esac
    if [ "$actor" = master ] || [ "$actor" = worker ]; then VICTIM=node/${NODE[$HOST]}; else VICTIM=$(instance_of "$actor" "$HOST"); fi
    works() { ! has_probe "$actor" || "${actor}_works" "$HOST" "${NODE[$HOST]}"; }
    [[ $actor != @(webhooks|policy|ingress) ]] || until_true 10 works >> "$out" 2>&1 # that starts the actor
    counts; failed=$FAILED requests=$REQUESTS began_ms=$(now_ms)
    { echo "victim $VICTIM, failover of $other, commands to $CTL_HOST"; ctl get pods -o wide; } >> "$out" 2>&1
    [ "$situation" = rolling ] && { client rollout restart deployment/web >> "$out" 2>&1 || why="; the rolling update begins"; wait_s 0.2; }
    apply "$actor" "$fault" >> "$out" 2>&1 || why="$why; the fault is not seen"
    works >> "$out" 2>&1 & local probe=$! # the fault has a request to act on; that one may fail
    [ "$situation" = failover ] && on "$other" kill -9 "$(process_of "$other")"
    undo "$actor" "$fault" >> "$out" 2>&1 || why="$why; the host is there again"
    start=$(now_ms)
    until_true $RECOVER_MAX_S steady >> "$out" 2>&1 || why="$why; no steady state after $RECOVER_MAX_S s"
    took=$(($(now_ms) - start))
    wait $probe
    until_true $RECOVER_MAX_S works >> "$out" 2>&1 || why="$why; the actor does not answer its request"
    [ "$actor" != policy ] || client delete networkpolicy probe >> "$out" 2>&1
    # What is under way to a worker that is gone fails after the client's patience: in this cell, not in the next.
    [[ "$actor $fault" = worker\ @(kill|partition) ]] && wait_s 3
    counts; failed=$((FAILED - failed)) requests=$((REQUESTS - requests)); look_for_lost
    [ -z "$MISSING" ] || why="$why; acknowledged writes are lost: $MISSING"
    still=$(still)
    [ "$still" = "$STILL" ] || why="$why; the bystander was touched: $(why_touched)"
    STILL=$still
    # No request may fail, but for those under way to a worker whose power or cable is gone, until its endpoints
    # are dropped: that is the clients' own path.
    [ "$failed" = 0 ] || [[ "$actor $fault" = worker\ @(kill|partition) ]] || why="$why; $failed of $requests requests failed: $(why_failed "$began_ms" "$failed")"
    [ "$requests" -gt 0 ] || why="$why; clients fetched nothing"
    { echo "steady after $took ms; $failed of $requests requests failed${why:+; FAILED: ${why#; }}"; ctl get actors; } >> "$out" 2>&1
    if [ -z "$why" ]; then result "$*" "$took$([ "$failed" = 0 ] || echo ", $failed lost")"; ok "$*: steady $took ms after the fault, $failed of $requests requests failed"; else
        result "$*" "FAIL${why/;/:}"
        not_ok "$*: ${why#; }"; note "victim $VICTIM; log: $out"; tail -n 15 "$out" | grep -v '^#' | head -n 6 | sed 's/^/#   /'
        for h in "${HOSTS[@]}"; do echo "---- ${NODE[$h]}"; tail -n 60 "$WORK/$h/data/troupe.log"; done >> "$out" 2>&1
    fi
}
STILL=$(still); LOOKED=0
left=() began=$SECONDS
for c in "${CELLS[@]}"; do
    [ $((SECONDS - began)) -ge "$LIMIT_S" ] && { left+=("$c"); continue; }
    cell $c
done
touch "$WORK/stop"; wait $WRITER
[ ${#left[@]} = 0 ] || note "no time for ${#left[@]} cells: $(printf '%s; ' "${left[@]}")"

# ---- over all cells ---------------------------------------------------------------------------------------------------
twice=$(awk '$2 != "<none>" {if ($1 in node && node[$1] != $2) print $3, node[$1], $2; node[$1] = $2}' "$WORK/watched")
[ -s "$WORK/watched" ] && [ -z "$twice" ] && ok "no pod was bound twice ($(cut -d' ' -f1 "$WORK/watched" | sort -u | wc -l) pods in one watch)" || not_ok "no pod was bound twice: $twice $(tail -n 2 "$WORK/watched.err")"
counts; note "$FAILED of $REQUESTS requests failed; $(wc -l < "$WORK/acked") writes acknowledged"

table() {
    local a f s r row
    echo "| actor | situation |$(printf ' %s |' "${FAULTS[@]}")"; echo "|---|---|$(printf -- '---|%.0s' "${FAULTS[@]}")"
    for a in "${ACTORS[@]}"; do for s in "${SITUATIONS[@]}"; do
        row=
        for f in "${FAULTS[@]}"; do r=$(cat "$DIR/$a-$f-$s.result" 2> /dev/null); row+=" ${r:-·} |"; done
        [[ ! "$row" =~ [0-9F] ]] || echo "| $a | $s |$row"
    done; done
}
table | sed 's/^/# /'
page() { # docs/dev/matrix.md
    cat << 'PAGE'
# Results of the fault matrix

<!-- Written by `MATRIX_SHARE=1 MATRIX_TABLE=docs/dev/matrix.md tests/e2e/faults/test_matrix.sh`. Do not edit. -->

A number is the time in milliseconds from the end of the fault (kill: from the kill) until the cluster was in its steady state again. Checking that takes 0.3 to 1.5 s and is included, as are rolling updates.
*N lost*: requests of clients that failed. `·`: not run; disk-slow and cpu hit a whole process, so few actors stand for all. [Tests](testing.md#end-to-end) says what a cell checks.

PAGE
    table
}
[ -z "${MATRIX_TABLE:-}" ] || page > "$MATRIX_TABLE"
