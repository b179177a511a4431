# shellcheck shell=bash
# roles - the roles of all actors in the program, for the labs that must put each one under faults.
# Sourced after lab.sh.

declare -A LEFT_OUT=( # role: why no lab gives it a fault of its own
    [system]="it carries out the faults of its process, and is killed with that process"
    [steward]="it carries out the faults of its thread, and is killed with its process"
    [moved]="it runs only while a master announces a new address, in the parent process; see test_address"
    [upgrader]="only a witness has it, and it works only during an upgrade; see test_upgrade_witness"
)

# Prints the role of each actor_def_t: the rows of actors/machine/topology/roles.c, and the actors that those start.
program_roles() {
    grep -rl --include='*.c' --exclude-dir=simulate 'actor_def_t' "$here"/{actors,runtime,cli/troupe} | xargs awk '
        match($0, /actor_def_t [a-z0-9_]+ = /) { inside = 1; role = substr($0, RSTART + 12, RLENGTH - 15); sub(/_actor$/, "", role) }
        inside && match($0, /\.role = "[^"]+"/) { role = substr($0, RSTART + 9, RLENGTH - 10) }
        inside && /};$/ { print role; inside = 0 }' | sort -u
}
# Fails the test unless each role of the program is either named here or in LEFT_OUT.
check_all_roles() { # ROLE…
    check_empty "every role of the program is tested, or left out for a reason in roles.sh" \
        comm -3 <(program_roles) <(printf '%s\n' "$@" "${!LEFT_OUT[@]}" | sort)
}

# ---- roles that a rolling update does not need: each gets a request that only it can answer -----------------
gateway_works() { # HOST
    [ -s "$WORK/$1/admin.pem" ] || troupe "$1" kubeconfig --data "$WORK/$1/data" |
        sed -nE 's/.*client-(certificate|key)-data: //p' | base64 -d > "$WORK/$1/admin.pem"
    from_lan curl -fsS --max-time 3 --cacert "$WORK/$1/data/pki/ca.crt" --cert "$WORK/$1/admin.pem" -o /dev/null \
        "https://${IP_OF[$1]}:6443/api/v1/namespaces/default"
}
webhooks_works() { # HOST
    [ "$(ctl_on "$1" create configmap probe -n kube-public --dry-run=server --request-timeout=3s -o jsonpath='{.metadata.labels.seen}')" = yes ]
}
# Starts a webhook for the probe alone. An API server starts its actor `webhooks` with the first call.
start_webhook() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=hook \
        -addext "subjectAltName=IP:$NET.1" -keyout "$WORK/hook.key" -out "$WORK/hook.crt" 2> /dev/null
    ip netns exec "$LAB-lan" python3 "$here/tests/e2e/webhook_server.py" 8443 "$WORK/hook.crt" "$WORK/hook.key" > "$WORK/hook.log" 2>&1 &
    JOBS+=($!)
    ctl create -f - > /dev/null << Y
kind: MutatingWebhookConfiguration
apiVersion: admissionregistration.k8s.io/v1
metadata: {name: probe}
webhooks:
- name: probe.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig: {caBundle: $(base64 -w0 "$WORK/hook.crt"), url: "https://$NET.1:8443/label"}
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-public}}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
Y
}
# A new Machine gets its file in the host's folder of machines, and a deleted one loses it.
machines_works() { # HOST
    local file=$WORK/$1/config/machines/probe.cert
    [ -e "$WORK/probe.cert" ] || "$BIN/troupe" keys probe --dir "$WORK" > /dev/null
    ctl apply --request-timeout=3s -f - << Y
{kind: Machine, apiVersion: cluster.troupe.io/v1, metadata: {name: probe},
 spec: {role: worker, publicKey: '$(sed -n 's/.*public-key = "\(.*\)"/\1/p' "$WORK/probe.cert")'}}
Y
    until_true 10 test -e "$file" && ctl delete machine probe --request-timeout=3s && until_true 10 test ! -e "$file"
}
# The volume of a new pod is prepared.
host_works() { # HOST NODE
    local name=probe-${EPOCHREALTIME/[.,]/}
    ctl create -f - --request-timeout=3s << Y || return
{kind: Pod, apiVersion: v1, metadata: {name: $name, namespace: kube-public}, spec: {nodeName: $2, terminationGracePeriodSeconds: 0,
 containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, emptyDir: {}}]}}
Y
    ctl wait --for=condition=Ready "pod/$name" -n kube-public --timeout=30s && ctl delete pod "$name" -n kube-public
}
# While a policy exists, a new pod starts only with an answer of policy/NODE.
start_policy() {
    ctl apply --request-timeout=3s -f - <<< '{kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, metadata: {name: probe},
        spec: {podSelector: {}, ingress: [{ports: [{port: 80}]}]}}'
}
policy_works() { start_policy && host_works "$@" && on "$1" nft list chain inet troupe_policy ingress; } # HOST NODE
redirects() { from_lan curl -si --max-time 3 -H "Host: $2" "http://${IP_OF[$1]}/" | grep '^HTTP/1.1 308'; } # HOST NAME
# A changed Ingress is served. The first one starts the actor.
ingress_works() { # HOST
    local name=probe-${EPOCHREALTIME/[.,]/}
    ctl apply --request-timeout=3s -f - << Y || return
{kind: Ingress, apiVersion: networking.k8s.io/v1, metadata: {name: probe, annotations: {troupe.io/ssl-redirect: "true"}},
 spec: {rules: [{host: $name, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
Y
    until_true 10 redirects "$1" "$name"
}
dns_works() { # HOST
    on "$1" busybox nslookup -type=a kubernetes.default.svc.cluster.local "$(ctl get service kube-dns -n kube-system -o jsonpath='{.spec.clusterIP}')"
}
# The port needs a certificate from its kubelet for this answer.
port_works() { from_lan curl -sk --max-time 3 "https://${IP_OF[$1]}:10250/healthz" | grep -x Unauthorized; } # HOST
has_probe() { declare -F "$1_works" > /dev/null; } # ROLE
