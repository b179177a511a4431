#!/usr/bin/env bash
# churn - whether the memory of a master stays level while objects of many kinds come, change and go.
#
#   sudo tests/bench/churn.sh [MINUTES]      [60]
#
# The store first compacts its history after 20 minutes, which takes memory once. So the first third does not count.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../e2e/lab.sh"
minutes=${1:-60}
lab_m1
printf '%s\n' 't-admin,admin,a,"system:masters"' 't-team0,team0,0,"system:masters"' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\n' "$WORK/tokens" > "$WORK/m1/config/gateway.yaml"
check "troupe up starts a cluster" m1_up
await 20 ctl get serviceaccount default || exit 1
check_empty "it has large objects" on m1 python3 -B "$here/tests/e2e/costly/send.py" prepare
on m1 python3 -B "$here/tests/e2e/costly/churn.py" "$(pid_of main)" "$minutes" > "$WORK/levels"
note "MiB after each minute: $(xargs < "$WORK/levels")"
check "every request is answered" test "$(grep -cx '[0-9]*' "$WORK/levels") $(wc -l < "$WORK/levels")" = "$minutes $minutes"
most_of_third() { tail -n "$(($1 * minutes / 3))" "$WORK/levels" | head -n "$((minutes / 3))" | sort -n | tail -n 1; } # from the end
check "the last third needs at most 5 % more than the middle one" test $((100 * $(most_of_third 1))) -le $((105 * $(most_of_third 2)))
