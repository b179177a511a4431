# shellcheck shell=bash
# programs - lets a script name all programs that it lacks, before it begins its work. Sourced.
need_programs() { # WHERE-TO-GET-THEM PROGRAM…
    local program missing=()
    for program in "${@:2}"; do type -P "$program" > /dev/null || missing+=("$program"); done
    [ ${#missing[@]} -gt 0 ] || return 0
    echo "$0: missing programs: ${missing[*]}. Get them with: $1" >&2
    exit 2
}
