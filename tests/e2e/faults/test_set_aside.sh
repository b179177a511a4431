#!/usr/bin/env bash
# An object on which an actor crashes or hangs twice is set aside. It is named, nothing of it is removed,
# and a change tries it again.
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
await 60 ctl get serviceaccount default
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Pod, metadata: {name: kept}, spec: {terminationGracePeriodSeconds: 0,
  containers: [{name: c, image: busybox, command: [sleep, '3600']}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: bad}, spec: {clusterIP: 10.96.7.1, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: good}, spec: {clusterIP: 10.96.7.2, ports: [{port: 80}]}}
Y
eventually() { check "$1" until_true 60 "${@:2}"; }
status() { cluster m1 status; }
names() { status | grep -F "$1 is set aside: $2 in process"; } # OBJECT BY
names_nothing() { local said; said=$(status) && [[ $said = *'2 of 2 are Ready'* && $said != *'set aside'* ]]; }
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep "SetAside.*$2 in process"; } # NAME BY
strikes() { cat "$WORK"/{m1,w1}/data/troupe.log | grep -c 'failed at an object'; }
has_strikes() { [ "$(strikes)" = "$1" ]; }
is_up() { ctl get actors --no-headers | grep -E "$1.* ready "; }
# The process may end before it confirms the fault.
strike() { # FAULT ACTOR OBJECT
    local before; before=$(strikes)
    await 60 is_up "$2"
    ctl chaos "$1" "$2" --object "$3" > /dev/null 2>&1
    await 60 has_strikes $((before + 1))
    await 60 is_up "$2"
}
rules() { on w1 sh -c 'iptables-nft-save; iptables-legacy-save; nft list ruleset' 2> /dev/null; }
serves() { rules | grep -F "$1"; }
serves_only_good() { local all; all=$(rules); [[ $all = *10.96.7.2* && $all != *10.96.7.1* ]]; }
tasks() { on w1 ctr -a "$WORK/w1/run/containerd.sock" -n k8s.io tasks list -q; }
await 60 ctl wait --for=condition=Ready pod/kept --timeout=1s
await 60 serves 10.96.7.1

# ---- a Service
strike crash proxy/w1 service/default/bad
eventually "one crash sets nothing aside" names_nothing
strike crash proxy/w1 service/default/bad
eventually "after the second, status names the Service" names 'Service default/bad' proxy
check_text "and so does check" 'Service default/bad is set aside' "$(cluster m1 check --no-traffic --wait=1 2>&1)"
eventually "and so does an event" has_event bad proxy
eventually "it is closed, and another one is served" serves_only_good
check "its status can be written" ctl patch service bad --subresource=status --type=merge \
    -p '{"status":{"conditions":[{"type":"A","status":"True","reason":"A","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}'
echo '{apiVersion: v1, kind: Service, metadata: {name: later}, spec: {clusterIP: 10.96.7.3, ports: [{port: 80}]}}' | ctl apply -f - > /dev/null
await 60 serves 10.96.7.3
check "which does not try it again" serves_only_good
check "it can be read and changed" ctl annotate service bad changed=yes
eventually "then it is served again" serves 10.96.7.1
eventually "and status names it no more" names_nothing

# ---- in the confined processes
for actor in dns/w1 controllers; do
    by=${actor%/*}
    for _ in 1 2; do strike crash "$actor" service/default/good; done
    eventually "$by sets it aside" names 'Service default/good' "$by"
    eventually "with an event" has_event good "$by"
done
check "it can be deleted" ctl delete service good
eventually "which ends that" names_nothing

# ---- a NetworkPolicy that selects no pod; a second one keeps the policies in force
for name in bad good; do
    ctl create -f - > /dev/null <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $name}, spec: {podSelector: {matchLabels: {a: b}}}}"
done
ip=$(ctl get pod kept -o 'jsonpath={.status.podIP}')
isolates() { local table; table=$(on w1 nft list table inet troupe_policy) && [ "$(grep -c "$ip : jump" <<< "$table")" = "$1" ]; } # DIRECTIONS
await 60 isolates 0
for _ in 1 2; do strike crash policy/w1 networkpolicy/default/bad; done
eventually "a policy is set aside" names 'NetworkPolicy default/bad' policy
eventually "the pods of its namespace are isolated" isolates 2
eventually "and the node says that policies differ" ctl wait node/w1 --for=condition=PoliciesNotEnforced --timeout=5s
ctl delete networkpolicy bad > /dev/null
eventually "until it is deleted" isolates 0
for _ in 1 2; do strike crash policy/w1 pod/default/kept; done
eventually "the policies set a pod aside" names 'Pod default/kept' policy
ctl delete networkpolicy good > /dev/null
eventually "which ends with the last policy" names_nothing

# ---- a pod
id=$(ctl get pod kept -o 'jsonpath={.status.containerStatuses[0].containerID}'); id=${id##*/}
strike hang kubelet/w1 pod/default/kept
strike crash kubelet/w1 pod/default/kept
eventually "a hang counts, too" names 'Pod default/kept' kubelet
ctl run other --image=busybox -- sleep 3600 > /dev/null
check "another pod starts" ctl wait --for=condition=Ready pod/other --timeout="$(limit_s 60)s"
check_text "the container of the first still runs" "$id" "$(tasks)"
check "the pod can be deleted" ctl delete pod kept --force --grace-period=0
has_ended() { local all; all=$(tasks) && [[ $all != *$id* ]]; }
eventually "and then its container ends" has_ended
eventually "status names nothing" names_nothing
