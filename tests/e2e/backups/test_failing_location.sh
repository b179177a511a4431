#!/usr/bin/env bash
# Requests of a backup fail in turn. After each run, every backup that is listed as good is restored and compared.
#
#   STEP=N [23]   only each N-th request fails, with the next kind of fault. KINDS=all: with each of the five
#   FIRST=N [1]   the first of them
#   S3=1          the server is SeaweedFS. Otherwise it is a REST server for a folder
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
if [ -n "${S3:-}" ]; then
    tools=$("$here/tests/fetch_cluster_tools" 2>&1) || { skip SeaweedFS "$tools"; exit 0; }
fi
quick_restic
lab_m1_up
used_claim db; DB=$(folder_of db)
SERVER=$here/tests/e2e/backups/failing_location.py UPSTREAM=${S3:+$NET.1:8333} LOCATION=rest:http://$NET.1:8000/backups

save() { if [ -n "$UPSTREAM" ]; then from_lan "$SERVER" save "$UPSTREAM" "$1"; else cp -a "$WORK/bucket" "$1"; fi; } # FOLDER
load() { if [ -n "$UPSTREAM" ]; then from_lan "$SERVER" load "$UPSTREAM" "$1"; else rm -rf "$WORK/bucket"; cp -a "$1" "$WORK/bucket"; fi; }
mkdir "$WORK/seed" "$WORK/empty" "$WORK/words"
printf 'RESTIC_PASSWORD=sesame\nAWS_ACCESS_KEY_ID=key\nAWS_SECRET_ACCESS_KEY=secret\n' > "$WORK/m1/config/backup.env"
for name in cluster "volumes/${DB##*/}"; do
    troupe m1 backup --data "$WORK/m1/data" --config-dir "$WORK/m1/config" --location "$WORK/seed" --restic "$name" -- init > /dev/null
done
if [ -n "$UPSTREAM" ]; then
    LOCATION=s3:http://$NET.1:8000/backups
    start_s3 "$tools/bin/weed" "$(jq -n '{identities: [{name: "anonymous"}, {name: "a", credentials: [{accessKey: "key", secretKey: "secret"}]}]} |
        .identities[].actions = ["Admin", "Read", "Write", "List"]')"
fi
await 60 load "$WORK/seed" || exit 1
ip netns exec "$LAB-lan" "$SERVER" serve "$NET.1" 8000 "$WORK" "$UPSTREAM" 2> "$WORK/server.log" & JOBS+=($!)
await 30 from_lan curl -s "http://$NET.1:8000/backups/cluster/config"
echo "{backupInterval: 0s, backupKeep: 2, backupLocation: '$LOCATION'}" > "$WORK/m1/config/config.yaml"
note "$(restic version), $LOCATION"

back_up() { # NUMBER KIND [OPTION…]: that request fails
    head -c 20000 /dev/urandom > "$DB/word"; next_second; rm -f "$WORK/failed"
    echo "$1 $2" > "$WORK/fault"
    t m1 backup "${@:3}" > "$WORK/backup.out"; local code=$?
    cp "$WORK/count" "$WORK/requests"; echo "0 none" > "$WORK/fault"
    cp "$DB/word" "$WORK/words/$(last_name)"
    return $code
}
good_ones() { t m1 backup --list | tee "$WORK/list" | awk '/^m1-/ && $6 == "good" {print $1}'; }
is_restored() { t m1 restore --only default/db --backup "$1" --as copy --yes && cmp "$WORK/words/$1" "$(folder_of copy)/word"; } # NAME
all_are_restored() { # LEAST [NAME]: so many are good, and this one is among them
    local good name; good=$(good_ones); cat "$WORK/backup.out" "$WORK/list"
    [ "$(wc -w <<< "$good")" -ge "$1" ] && [[ $good = *${2:-}* ]] || return 1
    for name in $good; do is_restored "$name" || return 1; done
}

check "a backup" back_up 0 none
check "is restored" all_are_restored 1 "$(last_name)"
ctl annotate pvc copy troupe.io/backup=false > /dev/null
back_up 0 none; save "$WORK/earlier"; back_up 0 none; REQUESTS=$(< "$WORK/requests")
note "a backup has $REQUESTS requests"

# A check that has failed makes no backup good until the next one. But the earlier ones are never lost.
FAULTS=(403 404 503 hang cut) turn=0
for number in $(seq "${FIRST:-1}" "${STEP:-23}" "$REQUESTS"); do
    [ "${KINDS:-}" = all ] && kinds=("${FAULTS[@]}") || kinds=("${FAULTS[turn++ % ${#FAULTS[@]}]}")
    for kind in "${kinds[@]}"; do
        if back_up "$number" "$kind"; then
            check "$kind for request $number, $(cat "$WORK/failed" 2> /dev/null): the backup succeeds, and is restored" all_are_restored 1 "$(last_name)"
        else
            check "$kind for request $number, $(cat "$WORK/failed" 2> /dev/null): the backup fails, and the good ones are restored" all_are_restored 0
            note "$(tail -n 1 "$WORK/backup.out")"
            check "and the next one succeeds" back_up 0 none
        fi
    done
done
check "in the end a backup is good" all_are_restored 1

save "$WORK/latest"; load "$WORK/empty"
back_up 0 none
check_text "an empty bucket fails the backup" 'has had copies' "$(cat "$WORK/backup.out")"
check_empty "no backup is good there" eval 'good_ones; true'
mkdir -p "$WORK/after"; save "$WORK/after/bucket"
check "and nothing is created" prints_no_line config find "$WORK/after" -type f
load "$WORK/latest"
check "when it is back, so are the backups" all_are_restored 1

load "$WORK/earlier"
check "a bucket that went back in time has no good backup that is wrong" all_are_restored 0
back_up 0 none
check_text "a backup reports the loss" 'lacks [0-9]+ of its .*--accept-loss' "$(cat "$WORK/backup.out")"
check "but it is restored" all_are_restored 1 "$(last_name)"
check "one command accepts the loss" back_up 0 none --accept-loss --yes
check "and all that stays is sound" t m1 backup --verify
