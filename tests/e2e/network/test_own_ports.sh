#!/usr/bin/env bash
# No Ingress, node port or load balancer takes the API's port, not even while the control plane is down.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/network/who.sh
. "$here/tests/e2e/network/who.sh"
lab_m1_up
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E "$2"; } # OBJECT REGEX
api_answers() { from_lan curl -sk --noproxy '*' --max-time 5 "https://$IP/livez" | grep -E '^ok|Unauthorized'; }

ctl create -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop},
    spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}'
check "HAProxy runs for an Ingress" until_true 30 on m1 pgrep -x haproxy
printf 'apiPort: 443\nnodePortRange: 441-445\n' > "$WORK/m1/config/config.yaml"
troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
m1_up > /dev/null
check "it gives way to a new apiPort" until_true 60 api_answers
check "the Ingress gets an event that names the setting" until_true 30 has_event shop "PortTaken.*port 443 is this machine's apiPort"
ctl delete ingress shop > /dev/null

cluster m1 config set ingress=off > /dev/null
for role in edit cluster-admin; do
    ctl create serviceaccount $role > /dev/null
    ctl create rolebinding $role --clusterrole=$role --serviceaccount=default:$role > /dev/null
done
node_ports() { # ROLE PORTS: prints the answer to a Service with these ports
    from_lan curl -sk --noproxy '*' --max-time 10 -H "Authorization: Bearer $(ctl create token "$1")" -H 'Content-Type: application/yaml' \
        -d "{apiVersion: v1, kind: Service, metadata: {name: x}, spec: {type: NodePort, ports: [$2]}}" \
        "https://$IP/api/v1/namespaces/default/services?dryRun=All" | tr -d ' '
}
check_text "a tenant cannot name it as a node port" 'machinesusethisport' "$(node_ports edit '{port: 1, nodePort: 443}')"
check_text "but another one" '"nodePort":442' "$(node_ports edit '{port: 1, nodePort: 442}')"
check_text "an administrator can" '"nodePort":443' "$(node_ports cluster-admin '{port: 1, nodePort: 443}')"
check_text "it is never drawn" 'rangeisfull' "$(node_ports cluster-admin "$(printf '{name: p%d, port: %d},' 1 1 2 2 3 3 4 4 5 5)")"

who_pod a who m1 | ctl create -f - > /dev/null
check "the pod is ready" ctl wait --for=condition=Ready pod/a --timeout=60s
who_service web 443 "type: LoadBalancer"
check "a load balancer gets an event" until_true 30 has_event web 'node m1 does not serve port 443/TCP'

# The proxy looks at the ports every 10 s.
rules() { on m1 sh -c 'iptables-legacy-save; iptables-nft-save; nft list ruleset' 2> /dev/null; }
is_kept_while_down() {
    local end=$((SECONDS + 13))
    while ((SECONDS < end)); do
        on m1 pkill -KILL -f 'actor-process .*--process main --parent'
        prints_no_line "$IP.*default/web|default/web.*$IP" rules || return
        sleep 0.1
    done
}
check "it does not get the port while the API is down" is_kept_while_down
check "the API answers there again" until_true 60 api_answers
