# shellcheck shell=bash
# recordings - a server on loopback for the programs that compare an API server with a recorded one.
# Sourced by tests. The programs and the recordings are in tests/recorded.
#
#   recordings_serve [ACTOR…]   store, API server and gateway, and actors as a topology writes them
#                               $more_tokens may have more lines for its token file
#   compare PROGRAM [FLAGS…]    runs it against the server, all steps shown
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
recordings=$here/tests/recorded
work='' server=''

recordings_finish() {
    local code=$? kept; kept=${LOG_DIR:-$here/build/log/labs/$(basename "$0" .sh)}
    [ -z "$server" ] || { kill "$server"; wait "$server"; } 2> /dev/null
    [ "$code" = 0 ] || { mkdir -p "$kept" && cp "$work"/{log,out} "$kept" && echo "# the logs are in $kept"; }
    rm -rf "$work"
}

recordings_serve() { # ACTOR…
    local actor more=
    work=$(mktemp -d /tmp/troupe-recordings-XXXXXX)
    trap recordings_finish EXIT
    trap 'exit 130' INT TERM
    mkdir -p "$work/data/pki" "$work/run" "$work/config"
    openssl genrsa -out "$work/data/pki/sa.key" 2048 2> /dev/null # as the recorded server had
    printf '%s\n' 'secret,root,0,"system:masters"' ${more_tokens:+"$more_tokens"} > "$work/tokens"
    port=$("$here/tests/free_port")
    for actor in "$@"; do more+="    - $actor"$'\n'; done
    cat > "$work/topology.yaml" << YAML
kind: Topology
processes:
- name: main
  dispatchers:
  - name: disk
    actors:
    - {role: disk, name: m1, set: {dataDir: "\${data}/store", member: m1}}
  - name: store
    actors:
    - {role: store, name: m1, set: {dataDir: "\${data}/store", member: m1}}
  - name: api
    actors:
    - {role: apiserver, name: m1, set: {pkiDir: "\${data}/pki"}}
${more:+  - name: control
    actors:
$more}  - name: gateway
    actors:
    - role: gateway
      name: m1
      set: {pkiDir: "\${data}/pki", nodeIP: "\${nodeIP}", address: 127.0.0.1, port: $port, tokenFile: "$work/tokens"}
  listen:
  - {endpoint: "ipc://\${run}/troupe.sock", mode: "0660", principal: admin}
  - {endpoint: "ipc://\${run}/parts/main.sock", principal: part}
YAML
    : > "$work/log"
    "${TROUPE_BIN:-$here/build/release/bin}/troupe" run -f "$work/topology.yaml" --data "$work/data" --run-dir "$work/run" \
        --config-dir "$work/config" --node m1 --node-ip 127.0.0.1 > "$work/log" 2>&1 < /dev/null &
    server=$!
    # The gateway listens before the API server has loaded its caches.
    local end_s=$((SECONDS + 120))
    until grep -q 'troupe: ready' "$work/log" && curl -fs --noproxy '*' -m 10 -o /dev/null --cacert "$work/data/pki/ca.crt" \
        -H 'Authorization: Bearer secret' "https://127.0.0.1:$port/readyz"; do
        if ! kill -0 "$server" 2> /dev/null || [ "$SECONDS" -ge "$end_s" ]; then
            echo "not ok 1 - the server starts"
            sed 's/^/#   /' "$work/log"
            echo 1..1
            exit 1
        fi
        read -rt 0.1 <> <(:)
    done
}

compare() { # PROGRAM [FLAGS…]
    local program=$1; shift
    "$recordings/$program" --server "https://127.0.0.1:$port" --token secret --cacert "$work/data/pki/ca.crt" -v "$@" 2>&1
}
