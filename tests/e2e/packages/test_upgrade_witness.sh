#!/usr/bin/env bash
# `troupe upgrade FILE` on two masters and a witness: with a file that fails there, given up, and with a good file.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/bare.sh
. "$here/tests/e2e/bare.sh"
bare_new
export CTL_HOST=m1
t() { bare "$1" troupe "${@:2}" 2>&1; } # HOST VERB…
number=10
for h in m1 m2 v; do bare_add "$h" $((number += 1)); bare "$h" "$FILE" install > /dev/null; done
read -ra line < <(t m1 init --master-token | join_line)
check "m2 joins as a master" t m2 join "${line[@]}" --master
check "v joins as a witness" t v join "${line[@]}" --witness
FIRST=$(bare_version v) SECOND=${FIRST%-*}-second
bare_rename "$WORK/files" second

await 60 t m1 upgrade --check
check_text "a check names the witness's version" '^v +[0-9]+\.[0-9]+\.[0-9]' "$(t m1 upgrade --check)"
check "which is that of the masters" prints_no_line 'differ' t m1 status

# The masters get the new version first, so that the trials below are those of the witness.
for h in m1 m2; do
    bare "$h" /files/second install > /dev/null; t "$h" down > /dev/null; t "$h" up -d > /dev/null
    await 60 t m1 upgrade --check
done
program=$(bare v /files/second --unpack)/bin/troupe
mv "$WORK/v/root$program" "$WORK/good"
spoil() { # COMMAND: the witness's new program runs it at a start. It keeps its size, so it is not unpacked again.
    printf '#!/bin/sh\n[ $1 = upgrade-step ] || %s\necho ok; exit\n' "$1" | install /dev/stdin "$WORK/v/root$program"
    truncate -r "$WORK/good" "$WORK/v/root$program"
}
spoil 'exit 1'
check_text "a version that cannot start goes back" 'v: it runs its old version again. The new one has failed: it has exited' \
    "$(t m1 upgrade /files/second)"
check "the witness has its first version" test "$(bare_version v)" = "$FIRST"
install "$WORK/good" "$WORK/v/root$program"

await 60 t m1 upgrade --check
t m1 upgrade /files/second --timeout 1h > /dev/null &
command=$!
await 60 bare v grep -qs serves /run/troupe/upgrade
bare m1 sh -c 'kill $(ps | awk "/troupe [u]pgrade .files/ {print \$1}")'
wait $command
is_cancelled() { ctl get upgrades.troupe.io -o 'jsonpath={.items[*].status.phase}' | grep -w Cancelled; }
check "an upgrade that is given up ends the witness's trial" until_true 60 is_cancelled
check "so that it has gone back" test "$(bare_version v)" = "$FIRST"

await 60 t m1 upgrade --check
check_text "a good version stays" "^v: runs $SECOND .1 of 1. All machines run the new version" "$(t m2 upgrade /files/second | tail -n 2 | xargs)"
check "and is installed" test "$(bare_version v)" = "$SECOND"
check_text "a second command has nothing to do" '^Nothing was changed: all machines run this file already' "$(t m1 upgrade /files/second)"
