# agreement - compares what the nodes of a lab really do with its API, by `troupe check`. lab.sh sources it, and
# ends each lab with it. The check fails if there is nothing to compare. So a lab that takes its cluster down calls
# check_agreement before that, and then ends_without_cluster.
# shellcheck shell=bash
NO_CLUSTER=
ends_without_cluster() { NO_CLUSTER=$1; } # REASON

# Prints the names of the nodes whose Troupe runs. A node without power may still be Ready.
running_nodes() {
    local h pid
    for h in "${HOSTS[@]}"; do
        pid=$(cat "$WORK/$h/run/troupe.pid" 2> /dev/null) && on "$h" kill -0 "$pid" 2> /dev/null || continue
        on "$h" pgrep -aP "$pid" | grep -oP ' --node \K\S+' || { echo "$h: Troupe runs, but has no process with a node name" >&2; return 1; }
    done
}
# Writes "HOST NODE…" to a file: a master that answers, and its running nodes that are Ready. Fails without any.
find_nodes_to_compare() { # FILE
    local h running ready
    running=$(running_nodes) || return
    for h in "${HOSTS[@]}"; do
        [ -S "$WORK/$h/run/troupe.sock" ] || continue
        ready=$(ctl_on "$h" get nodes --no-headers --request-timeout=5s | awk '$2 ~ /^Ready/ {print $1}' | grep -xFf <(echo "$running")) || continue
        echo "$h" "$(xargs <<< "$ready")" > "$1"
        return
    done
    echo "no master answers with a Ready node. Troupe runs on: $(xargs <<< "$running")"
    return 1
}
# Prints the differences and fails, unless each of the nodes agrees or runs another release.
nodes_agree() { # HOST NODE…
    local said
    said=$(troupe "$1" check "${@:2}" --no-traffic --wait "$(limit_s 30)" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" 2>&1)
    [ "$(grep -cE ': (agrees with the API|not compared with the API: it runs another release.*)$' <<< "$said")" = $(($# - 1)) ] ||
        { grep -v '^ok' <<< "$said"; return 1; }
}
# An actor has the state "running" until it has become ready.
actors_are_ready() { # HOST NODE…
    local actors
    actors=$(ctl_on "$1" get actors --no-headers --request-timeout=5s) || return
    prints_nothing awk -v nodes=" ${*:2} " '$3 == "running" && index(nodes, " " $5 " ")' <<< "$actors"
}
check_agreement() {
    local words
    until_true 30 find_nodes_to_compare "$WORK/to-compare" > /dev/null ||
        { not_ok "there are nodes to compare with the API, or the lab calls ends_without_cluster"; return; }
    read -ra words < "$WORK/to-compare"
    check "the nodes agree with the API: ${words[*]:1}" nodes_agree "${words[@]}"
    check "and their actors are ready" until_true 30 actors_are_ready "${words[@]}"
}
# Benchmarks use labs, too, and end as they like.
check_last_agreement() {
    if [[ -z $NO_CLUSTER && ${#HOSTS[@]} -gt 0 && ${0##*/} = test_* ]] || find_nodes_to_compare "$WORK/to-compare" > /dev/null 2>&1; then
        check_agreement
    fi
}
