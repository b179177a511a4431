# shellcheck shell=bash
# kill_steps - kills a command at each of its steps. Source it after lab.sh.
#
#   kill_at_each_step WHAT BEFORE AFTER HOST PROGRAM ARGUMENT…
#
# For N = 1, 2, …: calls BEFORE, runs the program on HOST, kills it after its Nth step (kill_at.c), and calls AFTER.
# BEFORE sets up the first state. AFTER gets PROGRAM ARGUMENT…, types that again and verifies the result. Both are
# functions that run in this shell, and STEP is N. The rounds end with the first in which the program is not killed;
# AFTER is not called then. The output is one check. It fails at the first round that fails, and shows its output.
#
#   KILL_IGNORED=REGEX   calls with such a path are no steps
#   KILL_EVERY=N         only each Nth step
#   KILL_FROM=N          begin with this step
#   KILL_ONLY=REGEX      only the commands whose WHAT matches
kill_at_each_step() {
    local what=$1 before=$2 after=$3 host=$4 log=$WORK/step.log code rounds=0
    shift 4
    [[ $what =~ ${KILL_ONLY:-.} ]] || return 0
    [ -e "$WORK/kill_at" ] || lab_tool kill_at
    for ((STEP = ${KILL_FROM:-1}; STEP < 1000; STEP += ${KILL_EVERY:-1}, rounds++)); do
        code=unprepared
        : > "$log"
        "$before" >> "$log" 2>&1 || break
        on "$host" "$WORK/kill_at" "$STEP" "${KILL_IGNORED:-^$}" "$@" >> "$log" 2>&1
        code=$?
        echo "$what: $STEP: $(grep '^killed after' "$log")" >> "$WORK/steps.log"
        if [ "$code" != 137 ] || ! "$after" "$@" >> "$log" 2>&1; then break; fi
    done
    if [ "$code" = 0 ] && [ "$rounds" -gt 0 ]; then
        ok "$what is killed at each step and typed again ($rounds kills)"
        return
    fi
    not_ok "$what is killed at step $STEP and typed again (exit code $code)"
    tail -n 60 "$log" | sed 's/^/#   /'
    return 1
}
