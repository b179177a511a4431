# A cluster for rude_clients.py. Source it after lab.sh.
# shellcheck shell=bash
rude() { on m1 python3 "$here/tests/e2e/rude_clients.py" "$@" 2>&1; } # CASE [ARGUMENT…]
api() { # TOKEN METHOD PATH [CURL OPTIONS…]: prints the headers and the body in one line
    on m1 curl -ski -m 60 ${1:+-H "Authorization: Bearer $1"} -X "$2" "https://127.0.0.1:6443$3" \
        -H "Content-Type: application/${TYPE:-json}" "${@:4}" | tr -d '\r\n' | tr -s ' '
}
answers() { local code=$1; shift; api "$@" | grep -q "^HTTP/2 $code "; } # CODE TOKEN METHOD PATH…
DEFAULT=/api/v1/namespaces/default

rude_lab_up() {
    printf '%s\n' 't-admin,admin,1,"system:masters"' 't-team,team,2,"devs"' 't-node,system:node:n1,3,"system:nodes"' \
        't-other,other,4,"devs"' > "$WORK/tokens"
    printf '%s\n' 'kind: Gateway' "tokenFile: $WORK/tokens" > "$WORK/m1/config/gateway.yaml"
    check "troupe up starts a cluster" m1_up
    await 60 answers 200 t-admin GET $DEFAULT/serviceaccounts/default
    # Small buffers in the lab's network namespace: the kernel takes little of an answer.
    on m1 sh -c 'echo 4096 262144 524288 > /proc/sys/net/ipv4/tcp_wmem'
}

# Creates 16 Secrets of 1 MB that cannot be compressed. The last is larger than a page of a list.
rude_secrets() {
    local i
    for i in $(seq 16); do
        printf '{"metadata":{"name":"s%s"},"data":{"a":"%s"}}' "$i" \
            "$(head -c $((i < 16 ? 1000000 : 1048576)) /dev/urandom | base64 -w0)" > "$WORK/secret"
        answers 201 t-admin POST $DEFAULT/secrets -d "@$WORK/secret" || not_ok "a Secret of 1 MB is created"
    done
}
