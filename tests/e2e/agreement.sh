# agreement - compares what the nodes of a lab really do with its API, by `troupe check`. lab.sh sources it, and
# ends each lab with it. A lab that takes its cluster down calls check_agreement before that.
# shellcheck shell=bash

# Prints the names of the nodes whose Troupe runs. A node without power may still be Ready.
running_nodes() {
    local h pid
    for h in "${HOSTS[@]}"; do
        pid=$(cat "$WORK/$h/run/troupe.pid" 2> /dev/null) && on "$h" kill -0 "$pid" 2> /dev/null &&
            on "$h" sed -n "s/^node: '\(.*\)'$/\1/p" "$WORK/$h/data/last-start.yaml"
    done
}
# Prints "HOST NODE…": a master that answers, and its running nodes that are Ready.
nodes_to_compare() {
    local h nodes
    for h in "${HOSTS[@]}"; do
        [ -S "$WORK/$h/run/troupe.sock" ] && nodes=$(ctl_on "$h" get nodes --no-headers --request-timeout=5s 2> /dev/null) || continue
        echo "$h" "$(awk '$2 ~ /^Ready/ {print $1}' <<< "$nodes" | grep -xFf <(running_nodes) | xargs)"
        return
    done
}
# Prints the differences and fails, unless each of the nodes agrees or runs another release.
nodes_agree() { # HOST NODE…
    local said
    said=$(troupe "$1" check "${@:2}" --no-traffic --wait "$(limit_s 30)" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" 2>&1)
    [ "$(grep -cE ': (agrees with the API|not compared with the API: it runs another release.*)$' <<< "$said")" = $(($# - 1)) ] ||
        { grep -v '^ok' <<< "$said"; return 1; }
}
check_agreement() {
    local words
    read -ra words < <(nodes_to_compare)
    if [ ${#words[@]} -gt 1 ]; then check "the nodes agree with the API: ${words[*]:1}" nodes_agree "${words[@]}"; fi
}
