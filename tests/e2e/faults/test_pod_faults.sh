#!/usr/bin/env bash
# Faults of the user's pods, by `troupectl chaos` and in Experiments, and the user's URL as the measure.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1

soon() { local what=$1; shift; check "$what" until_true 20 "$@"; }
shows() { local wanted=$1; shift; { "$@" 2>&1 || true; } | tee /dev/stderr | grep -cE -- "$wanted"; } # REGEX COMMAND…
reaches() { ctl exec "$1" -- wget -qO /dev/null -T "${3:-$(limit_s 5)}" "http://$2/hostname"; }   # POD SERVICE [SECONDS]
is_cut() { shows 'timed out' reaches "$1" "$2" 1; }                                      # POD SERVICE
has_no_faults() { shows 'No faults' ctl chaos list; }
for name in web db other; do
    ctl apply -f - > /dev/null << Y
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: $name}, spec: {replicas: 2, podManagementPolicy: Parallel, selector: {matchLabels: {app: $name}},
 template: {metadata: {labels: {app: $name}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: c, image: busybox, command: [httpd, -f, -h, /etc]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: $name}, spec: {selector: {app: $name}, ports: [{port: 80}]}}
Y
done
for name in web db other; do await 60 ctl rollout status statefulset/$name; await 30 reaches other-0 $name; done

# ---- by hand ------------------------------------------------------------------------------------------------------
check_text "a selector hits all its pods" 'Hit: pods/default/web-0, pods/default/web-1' "$(ctl chaos pause pods/default/app=web --for=1h)"
check "frozen pods do not answer" is_cut other-0 web
check "others do" reaches other-0 db
check_text "the fault is listed" 'pause .*pods/default/web-1' "$(ctl chaos list)"
ctl chaos pause pods/default/app=web --for=100ms > /dev/null; wait_s 1
check "the end of a second pause leaves the first" is_cut other-0 web
ctl chaos resume pods/default/app=web > /dev/null
soon "resume thaws them" reaches other-0 web
# Like su, this process stops itself after it is continued.
ctl exec other-0 -- sh -c "sh -c 'trap \"trap - CONT; kill -STOP \$\$; touch /tmp/on; exit\" CONT; sleep 999 & wait' > /dev/null 2>&1 &"
ctl chaos pause pods/default/other-0 --for=100ms > /dev/null
soon "a pause leaves no process stopped" ctl exec other-0 -- test -e /tmp/on
ctl chaos partition pods/default/app=web:pods/default/app=db --for=1h > /dev/null
check "a cut between two sets holds through a Service" is_cut web-0 db
check "in both directions" is_cut db-1 web
check "and for no other pod" reaches other-0 db
ctl chaos clear > /dev/null
soon "clear ends it" reaches web-0 db
check "and its rule" has_no_faults
ctl apply -f - > /dev/null << 'Y'
{apiVersion: v1, kind: Service, metadata: {name: outer}, spec: {type: LoadBalancer, selector: {app: port}, ports: [{port: 7100, targetPort: 80, nodePort: 30100}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: port, labels: {app: port}}, spec: {terminationGracePeriodSeconds: 0,
 containers: [{name: c, image: busybox, command: [httpd, -f, -h, /etc], ports: [{containerPort: 80, hostPort: 7200}]}]}}
Y
await 30 ctl wait pod/port --for=condition=Ready
node=$(ctl get pod port -o jsonpath='{.status.hostIP}')
for port in 30100 7100 7200; do await 30 reaches web-0 "$node:$port"; done
await 30 shows "$node" ctl get service outer
for way in '' --one-way; do
    ctl chaos partition pods/default/app=web:pods/default/app=port --for=1h $way > /dev/null
    for entrance in 'node port:30100' 'load balancer:7100' 'host port:7200'; do
        check "a cut${way:+ in one direction} holds through a ${entrance%:*}" is_cut web-0 "$node:${entrance#*:}"
    done
    check "other pods get through" reaches other-0 "$node:30100"
    ctl chaos clear > /dev/null; await 20 reaches web-0 "$node:30100"
done
ctl chaos partition pods/default/app=port:pods/default/app=web --for=1h --one-way > /dev/null
check "a cut in one direction also loses the answers through a Service" is_cut web-0 outer:7100
ctl chaos clear > /dev/null; await 20 reaches web-0 outer:7100
ctl chaos drop pods/default/app=web:pods/default/app=port --probability=0.5 --for=1h > /dev/null
address_of() { ctl get pod "$1" -o jsonpath='{.status.podIP}'; }
nsenter --net="$(pod_network "$(address_of web-0)")" python3 -c 'import contextlib, socket, sys
one = socket.socket(type=socket.SOCK_DGRAM)
for _ in range(400):
    with contextlib.suppress(PermissionError): one.sendto(b"x", (sys.argv[1], 81))' "$(address_of port)"
# The limits are five standard deviations from 200. With the probability applied twice, 100 arrive.
half_arrived() { ctl exec port -- cat /proc/net/snmp | awk '/^Udp: [0-9]/ {print n = $3} END {exit !(n > 150 && n < 250)}'; }
soon "drop applies its probability once to each packet" half_arrived
ctl chaos clear > /dev/null; ctl delete pod/port service/outer > /dev/null
ctl chaos partition pods/default/app=web:pods/default/app=db --for=1h > /dev/null
ctl chaos resume pods/default/app=web > /dev/null
check "resume of one side ends the whole cut" has_no_faults
for fault in pause partition; do
    ctl chaos $fault pods/default/app=web --for=4s > /dev/null
    kill_actors w1
    soon "a $fault ends though Troupe was killed" reaches other-0 web
done
ctl chaos pause pods/default/app=web --for=1h > /dev/null
kill_actors w1
soon "a long fault is listed again after a kill" shows 'pause .*pods/default/web-1' ctl chaos list
await 20 shows 'pause .*pods/default/web-0' ctl chaos list
ctl chaos clear > /dev/null
soon "and can be ended" reaches other-0 web
helpers() { # NAME: the processes of that name that end the faults
    local fd
    for fd in /proc/[0-9]*/fd/4; do
        if [[ $(readlink "$fd") = "$WORK/w1/run/faults/"* ]] && grep -qxE "$1" "${fd%/fd/4}/comm"; then cut -d/ -f3 <<< "$fd"; fi
    done
}
has_helpers() { [ "$(helpers head | wc -l)" = 2 ]; }
kill_helpers() { await 20 has_helpers; helpers "$1" | xargs kill -KILL || true; } # NAME
ctl chaos partition pods/default/app=web --for=1h > /dev/null
kill_helpers '.*'
soon "the kubelet ends a fault whose helper is killed" reaches other-0 web
soon "and no longer lists it" has_no_faults
ctl chaos pause pods/default/app=web --for=1h > /dev/null
kill_helpers sh; ctl chaos clear > /dev/null
soon "clear ends a pause whose shell is killed" reaches other-0 web
soon "nothing is left of the faults" prints_no_line . on w1 ls "$WORK/w1/run/faults"
uids() { ctl get pods -l "app=$1" -o jsonpath='{.items[*].metadata.uid}' | tr ' ' '\n'; }
before=$(uids db)
ctl chaos kill 'pods/default/db-*' > /dev/null
has_one_left() { [ "$(uids db | grep -cxF "$before")" = 1 ] && [ "$(uids db | wc -w)" = 2 ]; }
soon "a pattern hits one pod" has_one_left
await 60 ctl rollout status statefulset/db
ctl chaos partition pods/default/app=web:pods/default/app=db --for=1h > /dev/null
ctl delete pod -l app=db > /dev/null
soon "a cut ends with its peers, whose addresses other pods may get" has_no_faults
await 60 ctl rollout status statefulset/db
check_text "a fault that pods lack is refused" 'the actions for pods are' "$(ctl chaos skew pods/default/app=web 2>&1)"
check_text "so is a selector without pods" 'no running pod matches' "$(ctl chaos kill pods/default/app=none 2>&1)"
if ! said=$(ctl chaos delay pods/default/app=web --delay=300ms --for=1s 2>&1); then
    check_text "a delay says what it needs" 'needs tc, the kernel module sch_netem' "$said"
fi

# ---- experiments --------------------------------------------------------------------------------------------------
url=http://$(ctl get service web -o jsonpath='{.spec.clusterIP}')/hostname
create() { ctl create -f - 2>&1 <<< "{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: $1}, spec: {$([[ $2 = duration:* ]] || echo 'duration: 5s,') $2}}"; } # NAME SPEC
report() { create "$@" > /dev/null; ctl wait "experiment/$1" --for=jsonpath='{.status.phase}'=Completed --timeout="$(limit_s 60)s" > /dev/null; ctl chaos report "$1" | tr '\n' ' '; }
frozen="faults: [{action: pause, targets: [pods/default/app=web], at: 500ms, for: 4s}]"
check_text "a verdict has the availability beside it" "Passed \($url: [1-6][0-9]\.[0-9] % available, longest gap [2-9]\.[0-9] s\)" \
    "$(report measured "steadyState: [{type: HTTP, address: '$url'}], $frozen")"
check_text "a gap can be forbidden, and has the whole time of the pause" 'Failed .*had a gap of .* maxGap is 3400ms' "$(report gap "steadyState: [{type: HTTP, address: '$url', maxGap: 3400ms}], $frozen")"
check_text "and availability be demanded" 'Failed .*minAvailability is 99' "$(report lossy "steadyState: [{type: HTTP, address: '$url', minAvailability: 99}],
    faults: [{action: drop, probability: 0.5, targets: [pods/default/app=web]}]")"
ctl apply -f - > /dev/null <<< '{apiVersion: v1, kind: Service, metadata: {name: sticky}, spec: {sessionAffinity: ClientIP, selector: {app: web}, ports: [{port: 81, targetPort: 80}]}}'
sticky="steadyState: [{type: HTTP, address: 'http://$(ctl get service sticky -o jsonpath='{.spec.clusterIP}'):81/hostname', maxGap: 2s}]"
ctl apply -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: sticky}, spec: {rules: [{host: sticky.example.com,
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: sticky, port: {number: 81}}}}]}}]}}'
ingress="steadyState: [{type: HTTP, address: 'http://${IP_OF[w1]}/hostname', host: sticky.example.com, maxGap: 2s}]"
for pod in web-0 web-1; do
    check_text "behind an Ingress, the clients that are tied to $pod count" 'Failed .*had a gap of .* maxGap is 2s' \
        "$(report "ingress-$pod" "$ingress, faults: [{action: pause, targets: [pods/default/$pod], at: 500ms, for: 4s}]")"
    check_text "with affinity, the clients of $pod count" 'Failed .*had a gap of .* maxGap is 2s' \
        "$(report "sticky-$pod" "$sticky, faults: [{action: partition, targets: [pods/default/$pod], at: 500ms, for: 4s}]")"
done
check_text "a fault that no request notices is named" 'Passed .*warning: no request has failed during the fault of pods/default/db-0' \
    "$(report unnoticed "duration: 1s, steadyState: [{type: HTTP, address: '$url'}], faults: [{action: pause, targets: [pods/default/db-0], for: 1s}]")"
check_text "time without a measure counts as a gap" 'Failed .*no master has measured .* maxGap is 1s' \
    "$(report unmeasured "steadyState: [{type: HTTP, address: '$url', maxGap: 1s}], faults: [{action: pause, targets: [node/m1], at: 500ms, for: 3s}]")"
check_text "a verdict without a URL says so" 'Passed \(no URL was measured\)' "$(report blind 'faults: [{action: partition, targets: ["pods/default/app=web:pods/default/app=db"]}]')"
check_text "a fault that the duration shortens has a warning" 'Passed .*warning: fault long was shortened from 30 s to 1 s' \
    "$(report long 'faults: [{name: long, action: pause, targets: [pods/default/app=web], at: 4s, for: 30s}]')"
create cleared 'faults: [{action: pause, targets: [pods/default/app=web]}]' > /dev/null
await 20 shows 'pause .*pods/default/web-1' ctl chaos list; ctl chaos clear > /dev/null
check_text "one that is cleared fails it" 'Failed .*ended after [0-9.]+ s of 5 s' "$(report cleared '')"
create replaced 'faults: [{action: partition, targets: ["pods/default/app=web:pods/default/app=other"]}]' > /dev/null
await 20 shows 'partition .*pods/default/other-1' ctl chaos list; ctl delete pod other-1 > /dev/null
check_text "so does one whose peer is replaced" 'Failed .*ended after .*the pod default/other-1 has' "$(report replaced '')"
ctl apply -f - > /dev/null << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: live}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: c, image: busybox, command: [httpd, -f, -h, /etc],
 livenessProbe: {httpGet: {port: 80, path: /hostname}, periodSeconds: 1, failureThreshold: 1, initialDelaySeconds: 1}}]}}
Y
await 30 ctl wait pod/live --for=condition=Ready
create live 'duration: 9s, faults: [{action: pause, targets: [pods/default/live], for: 9s}]' > /dev/null
check_text "a restart by a probe passes, and is named" 'Passed .*warning: fault pause: pods/default/live: ended after .*container c was restarted' "$(report live '')"
ctl exec live -- mkdir /etc/folder
folder="type: HTTP, address: 'http://$(ctl get pod live -o jsonpath='{.status.podIP}')/folder'"
check_text "a redirect meets no demand" 'Failed .*redirects to "/folder/"' "$(report redirect "steadyState: [{$folder, maxGap: 1s}]")"
check_text "without one it is named" 'Passed .*redirects count as available' "$(report redirects "duration: 1s, steadyState: [{$folder}]")"
ctl delete pod live --wait=false > /dev/null
check_text "too many strikes get a warning" 'Warning: .*more than 256 times' "$(create many 'faults: [{action: kill, targets: [scheduler], every: 10ms}]')"
check_text "and fail at once" 'Failed .*more than 256 times' "$(report many '')"
ctl apply -f - > /dev/null << 'Y'
{apiVersion: v1, kind: Pod, metadata: {name: half}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: down, image: busybox, command: ["false"]},
 {name: c, image: busybox, command: [nc, -ll, -p, "80", -e, sh, -c, 'read -r _ path _; while read -r line && [ ${#line} -gt 1 ]; do :; done;
   printf "HTTP/1.1 200 OK\r\nContent-Length: %s\r\n\r\nabc" "${path#/}"']}]}}
Y
await 30 shows '^abc$' ctl exec half -c c -- wget -qO- http://127.0.0.1/3
await 30 shows '^[0-9]' ctl get pod half -o jsonpath='{.status.podIP}' # exec works before the status is stored
half=$(ctl get pod half -o jsonpath='{.status.podIP}')
check_text "a URL may have capitals and a fragment" 'Passed' "$(report whole "steadyState: [{type: HTTP, address: 'HTTP://$half/3#top'}]")"
check_text "an answer whose body is cut is none" 'Failed .*does not answer' \
    "$(report half "recoveryTimeout: 2s, steadyState: [{type: HTTP, address: 'http://$half/9'}]")"
check "a pod whose first container is down can be hit" ctl chaos partition pods/default/half --for=100ms
ctl delete pod half > /dev/null
ctl apply -f - > /dev/null << 'Y'
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: down}, webhooks: [{name: down.example.com,
 admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {namespace: default, name: missing}},
 rules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]}]}
Y
await 20 shows 'webhook' ctl delete pod db-0 --dry-run=server
check_text "a kill that a webhook fails is no pass" 'Failed .*fault kill: pods/default/db-0: .*webhook' "$(report hook 'faults: [{action: kill, targets: [pods/default/db-0]}]')"
check_text "a fault after the duration fails it" 'Failed .*fault late would never be made' "$(report late 'faults: [{name: late, action: kill, targets: [scheduler], at: 9s}]')"
check_text "a name in place of an address is refused" 'put a name into' "$(create named 'steadyState: [{type: HTTP, address: "http://web/"}]')"
check "the experiments have left no fault" has_no_faults

# The container ignores SIGTERM, so it outlives the fault.
ctl delete validatingwebhookconfiguration down > /dev/null
ctl apply -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: slow}, spec: {nodeName: w1, terminationGracePeriodSeconds: 3600,
 containers: [{name: c, image: busybox, command: [sleep, "9999"]}]}}'
await 30 ctl wait pod/slow --for=condition=Ready
ctl chaos pause pods/default/slow --for=1h > /dev/null
await 20 shows 'pause .*pods/default/slow' ctl chaos list
check_agreement
troupe w1 node stop --data "$WORK/w1/data" --run-dir "$WORK/w1/run" > /dev/null 2>&1 & JOBS+=($!)
check "a shutdown takes the faults that it ends off the list" until_true 10 has_no_faults
check_text "while their pod still runs" Running "$(ctl get pod slow --no-headers)"
ends_without_cluster "its worker shuts down"
