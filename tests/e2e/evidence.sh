# shellcheck shell=bash
# evidence - conditions which show that something is absent or refused. Use them in the place of `! COMMAND`, which
# also holds when the command is misspelled, its host is off, or the API does not answer.
# lab.sh sources this file, and so does the agent in a virtual machine.

# The command succeeds, and no line of its output matches. Prints the lines that do.
prints_no_line() { # REGEX COMMAND…
    local out
    out=$("${@:2}") || return
    grep -E -- "$1" <<< "$out"
    [ $? = 1 ]
}
prints_nothing() { prints_no_line . "$@"; } # COMMAND…

# A search such as grep, pgrep or pidof ends with 1, and prints neither a result nor an error.
finds_nothing() { # COMMAND…
    local out code=0
    out=$("$@" 2>&1) || code=$?
    [ "$code$out" = 1 ] || { printf '%s\nexit %s\n' "$out" "$code"; return 1; }
}

# The command fails, and a line of its output or its errors matches. The last line is "exit CODE". Prints all lines.
fails_with() { # REGEX COMMAND…
    local out code=0
    out=$("${@:2}" 2>&1) || code=$?
    out+=$'\n'"exit $code"
    echo "$out"
    [ "$code" != 0 ] && grep -qE -- "$1" <<< "$out"
}
cannot_connect() { fails_with '^exit (7|28)$' "$@"; } # COMMAND… that ends with curl: it is refused, or times out
# The program has run in its pod, and has failed or was ended by `timeout`.
fails_in_pod() { fails_with '^command terminated with exit code (1|124|143)$' "$@"; } # COMMAND… that calls `exec`

# COMMAND is `troupe status` with its folders. A problem is its id, or its id and name: 'SettingRefused m2'.
problems_of() { local json; json=$("$@" -o json) && jq -rn 'input.problems[] | "\(.id) \(.name)"' <<< "$json"; } # COMMAND…
has_problem() { local all; all=$(problems_of "${@:2}") && echo "$all" && grep -qE "^$1( |\$)" <<< "$all"; }      # PROBLEM COMMAND…
lacks_problem() { prints_no_line "^$1( |\$)" problems_of "${@:2}"; }                                             # PROBLEM COMMAND…
