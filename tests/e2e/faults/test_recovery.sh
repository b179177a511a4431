#!/usr/bin/env bash
# Three masters made by `init` and `join` are recovered from one of them, and later restored from a backup.
# No file is edited. Masters that return with their old data stop serving until they are rebuilt.
. "$(dirname "$0")/../lab.sh"
lab_new
for i in 1 2 3; do host_add "m$i" "1$i"; lab_kubelet "m$i"; done
images || exit 1

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config"; } # HOST VERB…
down() { local h; for h in "$@"; do troupe "$h" down --run-dir "$WORK/$h/run" > /dev/null; done; }
voters_are() { [ "$(t "$1" member list --timeout 3 2> /dev/null | grep -cw voter)" = "$2" ]; } # HOST COUNT
has() { CTL_HOST=$1 ctl get configmap "$2" --request-timeout=3s; }                             # HOST NAME
is_replaced() { [[ $(t "$1" status 2>&1) = *'serves no more: its cluster was replaced'* ]]; }
come_back() { # HOST…
    local h starting=()
    for h in "$@"; do t "$h" up -d > "$WORK/$h/up.log" 2>&1 & starting+=($!); done
    wait "${starting[@]}"
    for h in "$@"; do await 60 is_replaced "$h" && ok "$h returns with its old data, stops and says why"; done
}
rebuild() { # HOST: the command waits for the member, so Troupe is started meanwhile
    t "$1" store rebuild --yes & local job=$!
    until_true 60 test -e "$WORK/$1/data/store/rejoin" && t "$1" up -d && wait $job
}
settings() { cat "$WORK"/m?/config/*.yaml | sha256sum; }

line=$(cluster m1 init --master-token | join_line)
# shellcheck disable=SC2086
for h in m2 m3; do check "$h joins" cluster $h join $line --master; done
await 60 voters_are m1 3 || exit 1
CTL_HOST=m1 ctl create configmap before > /dev/null
check "a backup is taken" t m1 snapshot save "$WORK/backup.snap"
await 60 has m3 before || exit 1
files=$(settings)

# ---- a lost quorum -------------------------------------------------------------------------------------
down m3
await 60 ctl_on m1 create configmap without-m3
check_text "a stopped master does not replace a majority that serves" 'needs no recovery' "$(t m3 store recover --yes 2>&1)"
down m1 m2
check "m3 becomes a cluster alone" t m3 store recover --yes
check "… and starts" t m3 up -d
export CTL_HOST=m3
check "… and accepts a write" ctl create configmap after
come_back m1 m2
check_text "… and answers no request" 'exit code [1-9]' "$(has m2 before 2>&1; echo "exit code $?")"
check "the older cluster does not stop the new one" has m3 after
down m1 m2
check_text "a later start is refused" 'was replaced .*m3 runs cluster.*troupe store rebuild' "$(t m1 up -d 2>&1)"
check_text "the old data are whole" 'sound' "$(t m1 store check 2>&1)"
for h in m1 m2; do check "$h is rebuilt" rebuild $h; done
await 60 voters_are m3 3 && ok "all three vote" || exit 1
down m1
check "a rebuilt master starts again" t m1 up -d
await 60 has m1 after && ok "… and serves the new data"

# ---- a restore -----------------------------------------------------------------------------------------
down m1 m2 m3
mv "$WORK/m2/data/store" "$WORK/m2/data/store.old"
check "the backup is restored on m2" t m2 snapshot restore "$WORK/backup.snap" --yes
check "… and starts" t m2 up -d
check "m3 is rebuilt before it has reached m2" rebuild m3
await 60 voters_are m2 2 && ok "… and votes" || exit 1
check "… and has the data of the backup" has m3 before
check_text "… and no later ones" 'not found' "$(has m3 after 2>&1)"
come_back m1
check_text "… and is rebuilt while Troupe runs" 'has everything and votes' "$(t m1 store rebuild --yes 2>&1)"
check "no configuration file was changed" test "$(settings)" = "$files"
