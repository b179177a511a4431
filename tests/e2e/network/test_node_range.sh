#!/usr/bin/env bash
# The Node object of a running node is deleted: its pods must stay reachable, or get new addresses.
. "$(dirname "$0")/../lab.sh"
lab_m1_up

range() { ctl get node m1 -o 'jsonpath={.spec.podCIDR}'; }
address() { ctl get pod web -o 'jsonpath={.status.podIP}'; }
answers() { on m1 curl -sf --max-time 1 "http://$(address)/" > /dev/null; }
serves_in() { [ "$(range)" = "10.244.$1.0/24" ] && [[ $(address) = "10.244.$1."* ]] && answers; } # N
node() { printf '{apiVersion: v1, kind: Node, metadata: {name: %s}, spec: {podCIDR: %s, podCIDRs: [%s]}}' "$1" "$2" "$2"; }

ctl run web --image nginx > /dev/null
took=$(until_true 30 serves_in 0) && ok "a pod answers in the node's first range ($took ms)" || not_ok "a pod answers in the node's first range"
before=$(address)
check "the Node object is deleted" ctl delete node m1
took=$(until_true 20 m1_ready) && ok "… and made anew ($took ms)" || not_ok "… and made anew"
until_true 10 serves_in 0 > /dev/null && [ "$(address)" = "$before" ] && ok "the pod has kept its address" || not_ok "the pod has kept its address ($before, now $(address))"

# Another node takes the range before this one is back.
node other 10.244.0.0/24 > "$WORK/other.yaml"
take_range() { # the other one must come first, which it may not do on a busy machine
    ctl delete node other > /dev/null 2>&1
    ctl delete node m1 --wait=false > /dev/null && ctl create -f "$WORK/other.yaml" && until_true 5 m1_has_range && [ "$(range)" != 10.244.0.0/24 ]
}
m1_has_range() { [ -n "$(range)" ]; }
until_true 30 take_range > /dev/null && ok "another node takes the range meanwhile" || not_ok "another node takes the range meanwhile"
took=$(until_true 40 serves_in 1) && ok "the pod answers at a new address ($took ms)" || { not_ok "the pod answers at a new address"; note "$(range) $(address)"; ctl describe pod web | tail -n 12 | sed 's/^/#   /'; }
check_text "an event says why" 'PodRangeChanged.*from 10.244.0.0/24 to 10.244.1.0/24' "$(ctl get events -A 2>&1)"
ctl run new --image nginx > /dev/null
new_runs() { [[ $(ctl get pod new -o 'jsonpath={.status.podIP} {.status.phase}') = "10.244.1."*Running ]]; }
until_true 30 new_runs > /dev/null && ok "new pods start" || not_ok "new pods start"

# The lower range is free again: it must not be taken.
ctl delete node other > /dev/null
before=$(address)
ctl delete node m1 > /dev/null
await 20 m1_ready
until_true 10 serves_in 1 > /dev/null && [ "$(address)" = "$before" ] && ok "a lower free range changes nothing" || not_ok "a lower free range changes nothing ($before, now $(address), $(range))"
