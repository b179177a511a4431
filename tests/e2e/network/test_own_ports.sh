#!/usr/bin/env bash
# Neither a load balancer nor an Ingress takes the API's port while the control plane is down.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
lab_m1
echo 'apiPort: 443' > "$WORK/m1/config/config.yaml"
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit 1
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E "$2"; } # OBJECT REGEX

ctl create -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop},
    spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}'
check "an Ingress gets an event that names the setting" until_true 30 has_event shop "PortTaken.*port 443 is this machine's apiPort"
ctl delete ingress shop > /dev/null

who_pod a who m1 | ctl create -f - > /dev/null
check "the pod is ready" ctl wait --for=condition=Ready pod/a --timeout=60s
who_service web 443 "type: LoadBalancer"
check "a load balancer gets an event" until_true 30 has_event web 'node m1 does not serve port 443/TCP'

# The proxy looks at the ports every 10 s.
has_rule() { on m1 sh -c 'iptables-legacy-save; iptables-nft-save; nft list ruleset' 2> /dev/null | grep -F "$IP" | grep 'default/web'; }
is_kept_while_down() {
    local end=$((SECONDS + 13))
    while ((SECONDS < end)); do
        on m1 pkill -KILL -f 'actor-process .*--process main --parent'
        ! has_rule || return
        sleep 0.1
    done
}
check "it does not get the port while the API is down" is_kept_while_down
api_answers() { from_lan curl -sk --noproxy '*' --max-time 5 "https://$IP/livez" | grep -E '^ok|Unauthorized'; }
check "the API answers there again" until_true 60 api_answers
