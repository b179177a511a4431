#!/usr/bin/env bash
# `troupe dev` as an ordinary user: commands, simulated pods, states, faults, and what is left at the end.
# shellcheck disable=SC2016
. "$(dirname "$0")/../lab.sh"
. "$here/tests/e2e/dev.sh"

start() { local name=$1; shift; background "$name" troupe dev "$@" && await 60 grep -q TROUPE_SOCKET "$name.out"; } # NAME OPTIONS…
variable() { sed -n "s/^export $2=//p" "$1.out"; }                                                                   # NAME VARIABLE
at() { user env TROUPE_SOCKET="$(variable "$cluster" TROUPE_SOCKET)" "$@"; }                                         # COMMAND…
ctl() { at troupectl "$@"; }
shows() { local wanted=$1; shift; "$@" 2>&1 | tee /dev/stderr | grep -cE -- "$wanted"; }                             # REGEX COMMAND…
soon() { local what=$1; shift; check "$what" until_true 30 "$@"; }
https() { # PATH: with what the kubeconfig has
    local key config; config=$(variable "$cluster" KUBECONFIG)
    for key in certificate-authority client-certificate client-key; do sed -n "s/.* $key-data: //p" "$config" | base64 -d > "$key"; done
    on h1 curl --fail-with-body -sS --max-time 5 --cacert certificate-authority --cert client-certificate --key client-key "$(sed -n 's/.* server: //p' "$config")$1"
}

# ---- a command ----------------------------------------------------------------------------------------------------
began=$(now_ms); user troupe dev -- true
check_time "a cluster starts and ends" $(($(now_ms) - began)) 300
check_text "three nodes are there at once" "^3$" "$(user troupe dev -- troupectl get nodes -o name | wc -l)"
check_text "the exit code is passed on" "^42$" "$(user troupe dev -- sh -c 'exit 42'; echo $?)"
check_text "also that of a signal" "^137$" "$(user troupe dev -- sh -c 'kill -9 $$'; echo $?)"
check_text "and of a missing program" "^127$" "$(user troupe dev -- no-such-program 2> /dev/null; echo $?)"
check "another cluster of the environment is not used" user env TROUPE_CONFIG=/none troupe dev -- troupectl get nodes
check "status, draw and metrics need no option" user troupe dev -- sh -c 'troupe status && troupe draw && troupe metrics'
check_text "verbs that would reach the real cluster are refused" '^6$' \
    "$(user troupe dev -- sh -c 'for verb in undelete manifests token kubeconfig user check; do troupe $verb; done' 2>&1 | grep -c 'real cluster of this machine')"
# Like sudo, `env -u` below a shell drops the variable. The empty /run hides any real cluster.
check_text "without the variable, both programs refuse the real cluster" '^2$' \
    "$(on h1 env PATH="$WORK/bin:$PATH" TMPDIR="$WORK/tmp" troupe dev -- unshare -m sh -c 'mount -t tmpfs none /run || exit
        env -u TROUPE_SOCKET troupe down --no-such-flag; env -u TROUPE_SOCKET troupectl get nodes --request-timeout=100ms; troupe status' 2>&1 |
        grep -c 'Leave sudo out')"
check_text "300 nodes all get a pod range" "^300$" "$(user troupe dev --nodes=300 -- troupectl get nodes -o jsonpath='{.items[*].spec.podCIDR}' | wc -w)"
check_text "without controllers a pod is stored, and nothing else happens" "^pod/p$" "$(user troupe dev --controllers=false -- sh -c '
    troupectl create deployment d --image=x && troupectl run p --image=x && troupe dev save off.state &&
    troupectl get pods,replicasets,nodes,serviceaccounts -o name && troupe dev reset' | tail -n +3 | tr -d '\n')"
for wrong in --masters=0 --nodes=5001 "--controllers=false --nodes=1" --port=70000 --from=missing kubectl "reset --nodes=1"; do
    # shellcheck disable=SC2086
    check_text "$wrong is refused" "^troupe dev: " "$(user troupe dev $wrong -- true 2>&1)"
done
check "a named cluster keeps no pipe of its caller" user timeout 60 sh -c '(troupe dev --name x 3>&1 > /dev/null 2>&1) | cat; troupe dev delete x'
check_text "reset needs a development cluster" "names no running cluster" "$(user env TROUPE_SOCKET="$PWD/troupe.sock" troupe dev reset 2>&1)"
check_empty "nothing is left" leftovers

# ---- two clusters; simulated pods -----------------------------------------------------------------------------------
start a; start b
cluster=b; ctl create namespace of-b > /dev/null
cluster=a
check "two clusters do not share objects" prints_no_line of-b https /api/v1/namespaces
check_text "a port in use is reported" "Address already in use" \
    "$(user troupe dev --port="$(sed -n 's/.* server: .*://p' "$(variable a KUBECONFIG)")" -- true 2>&1)"
cat > objects.yaml << 'Y'
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com},
 spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: talks, annotations: {simulated.troupe.io/log: "one\ntwo"}},
 spec: {initContainers: [{name: i, image: x}], containers: [{name: c, image: "web:1"}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: crashes, annotations: {simulated.troupe.io/exit-code: "7"}}, spec: {containers: [{name: c, image: x}]}}
Y
ctl apply -f objects.yaml > /dev/null
ctl create job work --image=x > /dev/null
ctl create deployment web --image=x --replicas=3 > /dev/null
ctl expose deployment web --port=80 > /dev/null
soon "a pod with an init container and a claim runs" shows "1/1 +Running" ctl get pod talks
soon "a Job completes" shows Complete ctl get job work
check_text "a pod has a log" "^simulated container c started, image web:1 one two $" "$(ctl logs talks -c c | tr '\n' ' ')"
check_text "its last line" "^two$" "$(ctl logs talks -c c --tail=1 | tr -d '\n')"
soon "the log of the previous container" shows "exited with code 7" ctl logs crashes --previous
check_text "exec is refused with a reason" "is simulated: pod talks has no processes" "$(ctl exec talks -- ls 2>&1)"
check_text "so is a connection" "is simulated" "$(https /api/v1/namespaces/default/pods/talks:80/proxy/ 2>&1)"
background follow env TROUPE_SOCKET="$(variable a TROUPE_SOCKET)" troupectl logs -f talks -c c
await 30 grep -q two follow.out
ctl delete pod/talks pvc/data > /dev/null
check_text "a log that is followed ends with its container" "^0 .* exited with code 143$" "$(exit_code follow) $(tail -n 1 follow.out)"
soon "the volume of a deleted claim goes" prints_no_line . ctl get pv -o name

# ---- states ---------------------------------------------------------------------------------------------------------
ctl create -f - <<< '{apiVersion: example.com/v1, kind: Widget, metadata: {name: w, finalizers: [example.com/stays]}}' > /dev/null
names() { ctl get -A -o name deployments,replicasets,services,endpointslices,jobs,customresourcedefinitions; }
await 30 shows 3/3 ctl get deployment web
before=$(names) pods=$(ctl get pods -l app=web -o name) ip=$(ctl get service web -o jsonpath='{.spec.clusterIP}')
check "save" at troupe dev save saved.state
ctl cordon node-1 > /dev/null; ctl create namespace more > /dev/null
began=$(now_ms); check "reset" at troupe dev reset
check_time "it is quick" $(($(now_ms) - began)) 100
check "the new objects are gone, the node takes pods" prints_no_line "web|work|widget|more|Disabled" ctl get -A deployments,services,jobs,crd,namespaces,nodes
soon "and no pod is left" prints_no_line . ctl get pods -A -o name
check "the service's address is free" ctl create -f - <<< "{apiVersion: v1, kind: Service, metadata: {name: other}, spec: {clusterIP: $ip, ports: [{port: 80}]}}"
head -c 1000 saved.state > cut.state
check_text "a damaged file changes nothing" "cut.state.* service/other" "$(at troupe dev restore cut.state 2>&1) $(ctl get service other -o name)"
check "restore" at troupe dev restore saved.state
check_same "the objects are back" "$before" "$(names)"
check "custom ones, too" ctl get widget w
soon "the deployment is available" shows 3/3 ctl get deployment web
check_same "with the same pods" "$pods" "$(ctl get pods -l app=web -o name)"
check "restores while the pods are still stopping" at sh -ec 'for _ in $(seq 10); do troupe dev reset; troupe dev restore saved.state; sleep 0.1; done'
has_same_objects() { shows 3/3 ctl get deployment web && diff <(echo "$before$pods") <(echo "$(names)$(ctl get pods -l app=web -o name)"); }
soon "no pod has failed, and no object is made anew" has_same_objects
check_text "a new cluster begins with a saved state, and reset returns to it" "^widget.example.com/w$" "$(user troupe dev --from saved.state -- sh -c '
    troupectl delete deployment web && troupe dev reset && troupectl rollout status deployment/web && troupectl get widget w -o name')"

# ---- the end ----------------------------------------------------------------------------------------------------------
signal INT a; signal TERM b
check_text "SIGINT and SIGTERM end a cluster" "^0 0$" "$(exit_code a) $(exit_code b)"
check_empty "nothing is left" leftovers
background a troupe dev -- sh -c 'trap "troupectl get nodes && exit 5" TERM; echo waits; while sleep 0.1; do :; done'
await 60 grep -q waits a.out; signal TERM a
check_text "a signal goes to the command, which can still use the cluster" "^5$" "$(exit_code a)"
check_text "at a terminal only the command prints, and Ctrl-C ends it" "^waits 130$" "$(user timeout 90 python3 -c '
import os, pty, signal
pid, terminal = pty.fork()
if not pid:
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    os.execvp("troupe", ["troupe", "dev", "--", "sh", "-c", "echo waits; exec sleep 600"])
print(os.read(terminal, 100).decode().strip(), end=" ")
os.write(terminal, b"\3")
print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))')"
check_empty "nothing is left" leftovers
background a troupe dev -- sh -c 'echo waits; exec sleep 600'
await 60 grep -q waits a.out; signal KILL a
soon "nothing is left after SIGKILL, not the command either" is_clean
start a; on h1 kill -KILL "$(on h1 pgrep -P "$(< a.pid)")"
check_text "a killed parent process is reported" "^1 .*was stopped" "$(exit_code a) $(tail -n 1 a.out)"
soon "and nothing is left" is_clean
start a; parent=$(on h1 pgrep -P "$(< a.pid)")
on h1 kill -STOP "$parent"; on h1 kill -KILL "$(< a.pid)" "$parent"
await 30 prints_no_line troupe on h1 ps -e -o comm=
user mkdir -m 700 "$WORK/tmp/troupe-dev-mine"
user troupe dev -- true
check_text "the next start removes the folder of a cluster that was killed whole, and no other" "^troupe-dev-mine$" "$(leftovers | tr -d '\n')"
rmdir "$WORK/tmp/troupe-dev-mine"

# ---- the page -----------------------------------------------------------------------------------------------------------
mkdir "$WORK/stand-in"; ln "$WORK/bin/troupe" "$WORK/stand-in/"
printf '#!/bin/sh\necho "page $* $(troupectl get node node-1 -o name)"\nexec sleep 600\n' | install /dev/stdin "$WORK/stand-in/troupectl"
background a "$WORK/stand-in/troupe" dev --ui
soon "--ui starts the troupectl beside troupe, with the cluster's variables" grep -qx "page ui node/node-1" a.out
signal INT a; exit_code a > /dev/null
check_empty "and ends it" leftovers

# ---- three masters ---------------------------------------------------------------------------------------------------------
start a --masters=3
writes() { ctl label --overwrite --request-timeout=2s namespace default "at=$(now_ms)"; }
is_whole() { shows "1 of 3 members may fail" at troupe status && prints_no_line . ctl chaos list; }
soon "three members" is_whole
check_text "each master is a host and a process" "^master-2 master-2$" "$(ctl get actor store/master-2 -o jsonpath='{.status.host} {.status.process}')"
ctl create configmap kept > /dev/null
ctl chaos kill 'node/master-*' > /dev/null 2>&1
soon "killed masters return with their data, at the same address" https /api/v1/namespaces/default/configmaps/kept
five_requests() { for _ in 1 2 3 4 5; do https /api/v1/namespaces/default || return; done; }
for fault in partition pause; do
    await 60 is_whole
    leader=$(at troupe status | sed -n 's/^store: *\(master-.\) leads.*/\1/p')
    # A paused master can only wait for the end of its fault.
    ctl chaos $fault "node/$leader" --for="$([ $fault = pause ] && echo 6s || echo 5m)" > /dev/null
    soon "$fault of the leader: writes go on" writes
    soon "and HTTPS" five_requests
    ctl create deployment $fault --image=x --replicas=6 > /dev/null
    check_time "and pods start" "$(until_true 30 shows 6/6 ctl get deployment $fault)" 3000
    ctl delete deployment $fault > /dev/null; ctl chaos clear > /dev/null 2>&1
done
await 60 is_whole
ctl chaos partition 'node/master-*' --for=5m > /dev/null
is_refused() { fails_with 'Timeout|ServiceUnavailable|no answer' writes; }
soon "without a quorum no write succeeds" is_refused
check "the fault can still be cleared" ctl chaos clear
for fault in "delay process/master-3 --delay=50ms" "disk-slow disk/master-1 --delay=50ms"; do
    await 60 is_whole
    # shellcheck disable=SC2086
    check "chaos $fault" ctl chaos $fault --for=1500ms
    soon "writes go on" writes
    soon "and HTTPS" https /api/v1/namespaces/default
done
soon "the faults end by themselves" is_whole

# ---- faults of one node -------------------------------------------------------------------------------------------------------
ctl apply -f - > /dev/null << 'Y'
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
 spec: {containers: [{name: c, image: x}], tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 0}]}}}}
Y
await 60 shows 1/1 ctl get deployment web
node=$(ctl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')
check_text "a pause hits one node" "^Hit: kubelet/$node$" "$(ctl chaos pause "node/$node" --for=5m)"
check_time "it is NotReady" "$(until_true 30 shows NotReady ctl get node "$node")" 1500
runs_elsewhere() { ctl get pods -l app=web -o wide | grep -vw "$node" | grep Running; }
soon "its pod is replaced" runs_elsewhere
check "resume" ctl chaos resume "node/$node"
soon "it is Ready again" shows " Ready" ctl get node "$node"
check_text "a fault of a whole process is refused" "shares its process" "$(ctl chaos cpu node/node-1 2>&1)"
ctl apply -f - > /dev/null << 'Y'
{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: x}, spec: {duration: 4s, recoveryTimeout: 60s, steadyState: [{type: API}], faults: [
 {name: leader, action: kill, targets: [leader/store], at: 100ms},
 {name: cut, action: partition, targets: [node/node-3], at: 1s, for: 2500ms},
 {name: dead, action: kill, targets: [node/node-2], at: 1s}]}}
Y
soon "a killed node is NotReady for a while" shows NotReady ctl get node node-2
soon "an experiment passes" shows "Completed, Passed" ctl chaos report x
soon "all nodes are back" prints_no_line NotReady ctl get nodes
ctl create deployment victim --image=x --replicas=3 > /dev/null; ctl rollout status deployment/victim > /dev/null
before=$(ctl get pods -l app=victim -o name)
experiment() { ctl apply -f - 2>&1 <<< "{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: pods}, spec: {duration: 1s, faults: [$1]}}"; } # FAULT
check_text "a pod has no clock to skew" 'the actions for pods are' "$(experiment '{action: skew, offset: 1s, targets: [pods/default/a]}')"
experiment '{action: kill, targets: [pods/default/victim-*]}' > /dev/null
soon "an experiment kills a pod" shows "Completed, Passed" ctl chaos report pods
two_are_left() { [ "$(ctl get pods -l app=victim -o name | grep -cxF "$before")" = 2 ]; }
soon "only one of them" two_are_left
verdict_of() { # FAULT
    ctl delete experiment pods > /dev/null
    ctl apply -f - > /dev/null <<< "{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: pods}, spec: {duration: 1s, recoveryTimeout: 4s, faults: [$1]}}"
    ctl wait --for=jsonpath='{.status.phase}'=Completed experiment/pods --timeout=60s > /dev/null
    ctl get experiment pods -o jsonpath='{.status.verdict} {.status.message}'
}
ctl apply -f - > /dev/null << 'Y'
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, updateStrategy: {type: OnDelete},
 template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: x}]}}}}
Y
ctl run owned --image=x --restart=Never > /dev/null
ctl patch pod owned -p "{metadata: {finalizers: [example.com/member], ownerReferences: [{apiVersion: v1, kind: Namespace, name: default,
    uid: '$(ctl get namespace default -o jsonpath='{.metadata.uid}')'}]}}" > /dev/null
ctl wait --for=condition=Ready pod/db-0 pod/owned --timeout=60s > /dev/null
check_text "an owner that makes no new pod fails it" '^Failed .*pods/default/owned has not come back' "$(verdict_of '{action: kill, targets: [pods/default/owned]}')"
ctl patch pod owned --type=merge -p '{metadata: {finalizers: null}}' > /dev/null
ctl patch statefulset db -p '{spec: {template: {spec: {nodeSelector: {no: where}}}}}' > /dev/null
check_text "so does a StatefulSet whose pod stays away" '^Failed .*statefulset default/db: 0 of 1' "$(verdict_of '{action: kill, targets: [pods/default/db-0]}')"
ctl delete statefulset db > /dev/null
check_text "and a fault that no process makes" '^Failed fault power-off: node/master-1: process ' "$(verdict_of '{action: power-off, targets: [node/master-1]}')"
ctl apply -f - > /dev/null << 'Y'
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: keep}, spec: {validations: [{expression: 'false'}],
 matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [DELETE], resources: [pods]}]}}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: keep}, spec: {policyName: keep, validationActions: [Deny]}}
Y
check_text "and a kill that is refused" '^Failed fault kill: pods/default/victim-.*denied' "$(verdict_of '{action: kill, targets: [pods/default/victim-*]}')"
signal INT a; exit_code a > /dev/null
check_empty "nothing is left" leftovers
