#!/usr/bin/env bash
# Commands come and go: what does the process that answers them keep of each? Its caches are bounded (the
# trace ring's 16 K hops fill within some five thousand commands), so the level stands still after that.
#
#   CALLS=10000: also checks that the level stands still, for scripts/soak
. "$(dirname "$0")/../lab.sh"
CALLS=${CALLS:-1000} LEVEL_MAX_KB=16384 STEP_MAX_KB=512
lab_m1_up
level_kb() { on m1 awk '/^RssAnon/ {print $2}' "/proc/$(on m1 pgrep -f 'troupe actor-process' | head -1)/status"; }
burst() { on m1 sh -c "for j in 1 2; do for k in \$(seq $(($1 / 2))); do '$BIN/troupectl' --socket $WORK/m1/run/troupe.sock get namespace default -o name; done & done; wait" | grep -cx namespace/default; }
first=$(level_kb) answered=0; last=$first
for quarter in 1 2 3 4; do
    before=$last answered=$((answered + $(burst $((CALLS / 4))))); last=$(level_kb)
    note "after $((CALLS * quarter / 4)) commands: $last KiB of its own memory"
done
check_text "every command is answered" "^$((CALLS / 8 * 8))\$" "$answered"
[ "$last" -le $LEVEL_MAX_KB ] && ok "after $CALLS commands it has $last KiB (before them $first)" || not_ok "after $CALLS commands it has $last KiB (before them $first)"
[ "$CALLS" -lt 8000 ] || { [ $((last - before)) -le $STEP_MAX_KB ] && ok "and the last $((CALLS / 4)) cost $((last - before)) KiB" || not_ok "the last $((CALLS / 4)) cost $((last - before)) KiB"; }
