#!/usr/bin/env bash
# A server with its own CA that refuses deletions: the set-up, backups of a worker's volume, and a restore from its text.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
lab_cluster 1
ledger_up
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=nas -addext "subjectAltName=IP:$NET.1" \
    -keyout "$WORK/server.key" -out "$WORK/server.crt" 2> /dev/null
touch "$WORK/append-only"
ip netns exec "$LAB-lan" "$here/tests/e2e/backups/failing_location.py" serve "$NET.1" 8000 "$WORK" 2> "$WORK/server.log" & JOBS+=($!)
await 30 from_lan curl -sk "https://$NET.1:8000/backups/cluster/config"
LOCATION=rest:https://$NET.1:8000/backups

check_text "an unknown CA is named, with the cure" 'nothing is stored: .*unknown CA.*--ca-cert' "$(t m1 backup --set-up "$LOCATION")"
check_text "a private key is not taken for it" 'only the certificate' "$(t m1 backup --set-up "$LOCATION" --ca-cert "$WORK/server.key")"
cp "$WORK/server.crt" "$WORK/ca.crt"
RESTIC_CACERT=$WORK/ca.crt t m1 backup --set-up "$LOCATION" --backup-keep 1 --backup-keep-daily 0 --backup-keep-weekly 0 \
    --backup-keep-monthly 0 > "$WORK/kept"
rm "$WORK/ca.crt"
check_text "the set-up says that the server deletes nothing" 'refuses to delete' "$(< "$WORK/kept")"
check "a backup" t m1 backup
ledger_write; next_second
check_text "one that would delete the first one succeeds, and says that it stays" 'old copies stay.*verified$' "$(t m1 backup | xargs)"
check "status has no problem" t m1 status --strict
check "a claim is restored" t m1 restore --only shop/a --as again --yes
check "with its rows" cmp "$WORK/confirmed" "$WORK/w1/data/volumes/$(volume_of again)/rows"
host_add new 31
install -m 600 "$WORK/kept" "$WORK/new/config/backup.env"
check_text "the printed text has the CA" '^m1-.* good' "$(t new backup --list)"
