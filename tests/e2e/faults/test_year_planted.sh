#!/usr/bin/env bash
# test_year must find each of these planted bugs (runtime/base/canary.h), for the right reason. Only the programs with
# sanitizers have them, and are slow. So each year has only the steps that matter.
#
#   PLANTED_ONLY=REGEX: only these bugs
here=$(cd "$(dirname "$0")/../../.." && pwd)
export TROUPE_BIN=$here/build/dev/bin ASAN_OPTIONS=detect_leaks=0 YEAR_STEPS=3 YEAR_SETTLE_S=90
code=0
while read -r bug seed steps finding; do
    [[ $bug =~ ${PLANTED_ONLY:-.} ]] || continue
    said=$(TROUPE_CANARY=$bug SEED=$seed YEAR_ONLY=$steps bash "$here/tests/e2e/faults/test_year.sh" 2>&1 < /dev/null)
    if found=$(grep -E "^not ok .* step [0-9]+, .*$finding" <<< "$said"); then
        echo "ok - $bug is found: ${found#* - }"
    else
        echo "not ok - $bug is found"; tail -n 20 <<< "$said" | sed 's/^/#   /'; code=1
    fi
done << BUGS
start-ignores-record   1 unmount    has started without its data
reset-enters-mounts    6 replace    acknowledged data are gone
log-trusts-short-files 1 short_log  acknowledged data are gone
informer-keeps-newer   1 restore    the nodes disagree with the API
store-skips-verifying  1 rot        has a damaged table
BUGS
exit $code
