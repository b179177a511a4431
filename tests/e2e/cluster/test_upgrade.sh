#!/usr/bin/env bash
# Three masters and two workers are made by `init` and `join` of the last release, which is built from git.
# They are upgraded one by one as docs/upgrade.md says, and then go back. Meanwhile clients fetch a page through
# every host, and a writer uses every master. After each step the mixed cluster must roll out a deployment.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
RELEASE=64633466 NEW=$BIN MASTERS=(m1 m2 m3) WORKERS=(w1 w2)
lab_new
OLD=$("$here/tests/build_released" $RELEASE 2> "$WORK/build.log")
case $? in
0) ;;
77) skip "an upgrade from $RELEASE" "$(tail -n 1 "$WORK/build.log")"; exit 0 ;;
*) not_ok "$RELEASE is built; it needs: scripts/packages released"; tail -n 20 "$WORK/build.log" | sed 's/^/#   /'; exit 1 ;;
esac
i=10
for h in "${MASTERS[@]}" "${WORKERS[@]}"; do host_add "$h" $((i += 1)); lab_kubelet "$h"; ln -s "$OLD" "$WORK/$h/bin"; done
images || exit 1
lab_tool load

# Each host types its commands with the programs that it has installed.
troupe() { on "$1" "$(readlink "$WORK/$1/bin")/troupe" "${@:2}"; }
ctl_on() { on "$1" "$WORK/$1/bin/troupectl" --socket "$WORK/$1/run/troupe.sock" "${@:2}"; }
folders() { echo "--data $WORK/$1/data --run-dir $WORK/$1/run --config-dir $WORK/$1/config"; }
# shellcheck disable=SC2046
t() { troupe "$1" "${@:2}" $(folders "$1"); } # HOST VERB…
# shellcheck disable=SC2046
new_t() { on "$1" "$NEW/troupe" "${@:2}" $(folders "$1"); } # the same with the new program, installed or not

# ---- the old cluster -------------------------------------------------------------------------------------------
export CTL_HOST=m1
read -ra line < <(cluster m1 init | join_line)
for h in m2 m3; do check "$h joins as a master" cluster $h join "${line[@]}" --master; done
for h in "${WORKERS[@]}"; do check "$h joins" cluster "$h" join "${line[@]}"; done
check_text "no worker may be upgraded before the masters" 'upgrade the master m. first' "$(new_t w1 upgrade --check 2>&1)"
ctl create -f - > /dev/null << 'Y'
{kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web}},
 strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}},
 template: {metadata: {labels: {app: web}}, spec: {
  topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway,
                               labelSelector: {matchLabels: {app: web}}, matchLabelKeys: [pod-template-hash]}],
  containers: [{name: a, image: nginx, readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}}]}}}}
---
{kind: Service, apiVersion: v1, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}}
---
{kind: ConfigMap, apiVersion: v1, metadata: {name: settings}, data: {a: b}}
---
{kind: DaemonSet, apiVersion: apps/v1, metadata: {name: still}, spec: {selector: {matchLabels: {app: still}},
 template: {metadata: {labels: {app: still}}, spec: {tolerations: [{operator: Exists}],
  volumes: [{name: settings, configMap: {name: settings}}, {name: scratch, emptyDir: {}}],
  containers: [{name: a, image: nginx, livenessProbe: {httpGet: {path: /, port: 80}, timeoutSeconds: 30},
                volumeMounts: [{name: settings, mountPath: /settings}, {name: scratch, mountPath: /scratch}]}]}}}}
Y
pods_run() { [ "$(ctl get pods --no-headers --request-timeout=5s | awk '{print $2, $3}' | uniq -c | xargs)" = "7 1/1 Running" ]; }
nodes_are_ready() { [ "$(ctl get nodes --no-headers --request-timeout=5s | grep -cw Ready)" = 5 ]; }
answers() { from_lan curl -fsS --max-time 2 -o /dev/null "http://${IP_OF[$1]}:30080/"; } # HOST
await 60 pods_run || exit 1
for h in "${HOSTS[@]}"; do await 30 answers "$h" || exit 1; done

# ---- the load --------------------------------------------------------------------------------------------------
for h in "${HOSTS[@]}"; do
    ip netns exec "$LAB-lan" "$WORK/load" "${IP_OF[$h]}" 30080 1 "$WORK/$h/counts" "$WORK/$h/load.log" & JOBS+=($!)
done
writer() {
    local n=0
    until [ -e "$WORK/stop" ]; do
        n=$((n + 1))
        ! ctl_on "${MASTERS[n % 3]}" create configmap "w-$n" --from-literal "n=$n" --request-timeout=2s > /dev/null 2>&1 || echo "w-$n $n"
        wait_s 0.1
    done
}
writer > "$WORK/acked" & WRITER=$!; JOBS+=("$WRITER")

# ---- what must hold --------------------------------------------------------------------------------------------
requests() { cat "$WORK"/*/counts | awk -v column="$1" '{sum += $column} END {print sum + 0}'; } # 1: all, 2: failed
check_requests() { # WHEN: since the last call
    local all=$(($(requests 1) - ${ALL:-0})) failed=$(($(requests 2) - ${FAILED:-0}))
    if [ $failed = 0 ] && [ $all -gt 0 ]; then ok "$1: none of $all requests failed"; else
        not_ok "$1: $failed of $all requests failed"; grep ' failed ' "$WORK"/*/load.log | sort -t: -k2 | tail -n 5 | sed 's/^/#   /'
    fi
    ALL=$((${ALL:-0} + all)) FAILED=$((${FAILED:-0} + failed))
}
lost_writes() { # MASTER
    sort "$WORK/acked" > "$WORK/due"
    ctl_on "$1" get configmaps -o jsonpath='{range .items[*]}{.metadata.name} {.data.n}{"\n"}{end}' | sort | comm -23 "$WORK/due" -
}
containers() {
    ctl get pods -o jsonpath='{range .items[*]}{.metadata.name} {.status.containerStatuses[0].containerID} {.status.containerStatuses[0].restartCount}{"\n"}{end}'
}
processes() { local h; for h in "${HOSTS[@]}"; do on "$h" pgrep -f 'nginx|httpd' | sed "s/^/$h /"; done; }
pod_on() { ctl get pods -l app=still --field-selector "spec.nodeName=$1" -o name; } # HOST
every_master_reaches() { # HOST: a command runs in its pod, finds its volume, and reaches the service by name
    local m
    for m in "${MASTERS[@]}"; do
        ctl_on "$m" exec "$(pod_on "$1")" -- sh -c 'test -s /settings/a && wget -qO /dev/null http://web/' || return
    done
}

# ---- one machine -----------------------------------------------------------------------------------------------
install() { # HOST PROGRAMS
    local h=$1 step before
    step="$h $([ "$2" = "$NEW" ] && echo is upgraded || echo goes back)"
    CTL_HOST=$([ "$h" = m1 ] && echo m2 || echo m1)
    await 60 new_t "$h" upgrade --check
    check_text "$step: upgrade --check allows it" 'may be restarted' "$(cat "$WORK/last")"
    before=$(containers; processes)
    troupe "$h" down --run-dir "$WORK/$h/run" > /dev/null
    if [ "$h" = m2 ]; then
        refuses() { fails_with 'do not restart this machine now' new_t m3 upgrade --check; }
        await 30 refuses
        check_text "… and refuses another master meanwhile" 'do not restart this machine now' "$(cat "$WORK/last")"
    fi
    ln -sfn "$2" "$WORK/$h/bin"
    check "… it starts" t "$h" up -d
    await 60 nodes_are_ready && await 60 pods_run
    check "… every master reaches its pod" until_true 30 every_master_reaches "$h"
    check_same "… no container was restarted" "$before" "$(containers; processes)"
    check_requests "… during the restart"
    ctl rollout restart deployment/web > /dev/null
    check "… a rolling update ends" ctl rollout status deployment/web --timeout="$(limit_s 60)s"
    await 60 pods_run
    check_requests "… during the update"
    check_empty "… no acknowledged write is lost" lost_writes "$([[ $h = m* ]] && echo "$h" || echo m1)"
}

check "a snapshot is taken first" t m1 snapshot save "$WORK/before-upgrade.snap"
install m1 "$NEW"
check_text "status lists the versions" 'The versions differ' "$(t m1 status 2>&1)"
for h in m2 m3 "${WORKERS[@]}"; do install "$h" "$NEW"; done
check_empty "status lists no versions when they are the same" sed -n '/versions differ/p' <(t m1 status 2>&1)
BIN=$NEW check_agreement
for h in "${WORKERS[@]}" m3 m2 m1; do install "$h" "$OLD"; done

touch "$WORK/stop"; wait "$WRITER"
for h in "${MASTERS[@]}"; do check_empty "$h has all $(wc -l < "$WORK/acked") acknowledged writes" lost_writes "$h"; done
note "$FAILED of $ALL requests failed"

# ---- the old release restores and resets ---------------------------------------------------------------------------
upgrades_again() { # WHAT
    check_text "$1: upgrade --check accepts the data" '^It accepts' "$(new_t m1 upgrade --check 2>&1)"
    troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
    check "… and the new release starts on them" new_t m1 up -d
    troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
}
for h in "${HOSTS[@]}"; do troupe "$h" down --run-dir "$WORK/$h/run" > /dev/null; done
mv "$WORK/m1/data/store" "$WORK/m1/data/store.old"
check "the old release restores the snapshot" t m1 snapshot restore "$WORK/before-upgrade.snap" --yes
t m1 up -d > /dev/null
upgrades_again "after a restore"
check "the old release resets m1" t m1 reset --yes --cgroup-root "/$LAB-m1"
images
check "… and founds another cluster" cluster m1 init
upgrades_again "after a reset"
for h in "${HOSTS[@]}"; do power_cut "$h"; done
ends_without_cluster "its machines are off"
