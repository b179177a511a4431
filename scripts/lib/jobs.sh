# shellcheck shell=bash
# jobs - runs the parts of scripts/test, also side by side, and adds up their results. Sourced.
#
#   jobs_begin DIR
#   job NAME COMMAND…     its output goes to DIR/NAME.log; lines of TAP ("ok", "not ok") are counted
#   job_once KEY NAME COMMAND…   the same, unless it has passed with this key; JOBS_PASSED is the folder of those
#   jobs_key PATHSPEC…    prints a hash of these files of the checkout
#   tap WHAT COMMAND…     for use in a job: one line of TAP for a command
#   jobs_end              prints the failures, the seconds of each job and the sums, and exits
jobs_begin() {
    JOBS_DIR=$1
    rm -rf "$JOBS_DIR"
    mkdir -p "$JOBS_DIR"
    : > "$JOBS_DIR/results"
    trap 'trap - INT TERM; jobs_stop $$; wait; exit 130' INT TERM
}

# Ends the processes below PID. `timeout` passes the signal on, and its lab cleans up by itself.
jobs_stop() { # PID
    local child
    for child in $(pgrep -P "$1"); do
        kill -STOP "$child" 2> /dev/null || continue # or it would start its next job
        [ "$(cat "/proc/$child/comm")" = timeout ] || jobs_stop "$child"
        kill -TERM "$child"
        kill -CONT "$child" 2> /dev/null
    done
}

tap() {
    local what=$1 out; shift
    if out=$("$@" 2>&1); then echo "ok - $what"; else echo "not ok - $what"; tail -n 30 <<< "$out" | sed 's/^/#   /'; fi
}

job() {
    local name=$1 log=$JOBS_DIR/$1.log TIMEFORMAT='%0R %0U %0S' code passed failed skipped wall user system; shift
    (time "$@" > "$log" 2>&1) 2> "$log.time" # in a shell of its own, or the time of other jobs would be added
    code=$?
    read -r wall user system < <(tail -n 1 "$log.time"); rm "$log.time"
    if [ $code != 0 ] && ! grep -q '^not ok ' "$log"; then
        local last; last=$(tail -n 30 "$log" | sed 's/^/#   /')
        printf 'not ok - %s ended with exit code %d\n%s\n' "$name" $code "$last" >> "$log"
    fi
    [ "${CI:-}" != true ] || sed -i -E 's/^ok (.*)# SKIP/not ok \1is skipped:/' "$log"
    skipped=$(grep -c '^ok .*# SKIP' "$log") failed=$(grep -c '^not ok ' "$log")
    passed=$(($(grep -c '^ok ' "$log") - skipped))
    echo "$name $passed $failed $skipped $wall $((user + system))" >> "$JOBS_DIR/results"
    printf '%4d s  %-28s %s\n' "$SECONDS" "$name" "$([ "$failed" = 0 ] && echo ok || echo "FAILED, see $log")"
    [ "$failed" = 0 ]
}

jobs_key() { git ls-files -z --cached --others --exclude-standard -- "$@" | xargs -0 sha256sum 2> /dev/null | sha256sum | cut -c 1-64; }

job_once() {
    local key=$1 name=$2 file=${JOBS_PASSED:-}/$2; shift
    [ -n "${JOBS_PASSED:-}" ] || { job "$@"; return; }
    if [ -f "$file" ] && [ "$(head -n 1 "$file")" = "$key" ]; then
        tail -n 1 "$file" >> "$JOBS_DIR/results"
        echo "# passed in an earlier run" > "$JOBS_DIR/$name.log"
        printf '%4d s  %-28s %s\n' "$SECONDS" "$name" "ok in an earlier run"
        return
    fi
    mkdir -p "$JOBS_PASSED"; rm -f "$file"
    job "$@" || return
    # A skipped check has not passed.
    awk -v name="$name" -v key="$key" -v file="$file" '$1 == name && !$4 { print key "\n" $0 > file }' "$JOBS_DIR/results"
}

jobs_end() {
    local name
    wait
    while read -r name _; do # each failed or skipped check, with the first notes behind it
        awk -v file="$JOBS_DIR/$name.log" '/^ok / {left = /# SKIP/} /^not ok / {left = 31} left > 0 && /^(not )?ok / {$0 = "\n" file ": " $0} left-- > 0' "$JOBS_DIR/$name.log" | cut -c 1-400
    done < "$JOBS_DIR/results"
    # The processor time of a lab lacks that of its hosts.
    printf '\n%-28s %7s %7s %8s %12s\n' stage passed failed seconds 'cpu seconds'
    awk -v seconds="$SECONDS" '{ printf "%-28s %7d %7d %8d %12d\n", $1, $2, $3, $5, $6; passed += $2; failed += $3; skipped += $4 }
        END { printf "%-28s %24d\n\n%d passed, %d failed, %d skipped\n", "all, side by side", seconds, passed, failed, skipped; exit failed > 0 }' "$JOBS_DIR/results"
    exit
}
