#!/usr/bin/env bash
# Three masters of 0.4.0 have their own backupLocation. The upgrade stops while these differ, and then adopts the one
# that they share. Any master serves it, and the way back keeps all backups.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/backups/common.sh
. "$here/tests/e2e/backups/common.sh"
OLD=$("$here/tests/build_released" 64633466) || { not_ok "release 0.4.0 is built"; exit 1; }
NEW=$BIN BIN=$OLD NAS=$WORK/nas
quick_restic
lab_new
host_add m1 11; host_add m2 12; host_add m3 13
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; lab_long_timeouts "$h"; done
images || exit 1
export CTL_HOST=m1
mkdir "$NAS" "$WORK/other"
settings() { echo "{backupLocation: $2, backupKeep: $3}" > "$WORK/$1/config/config.yaml"; } # HOST FOLDER KEEP
restart() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; t "$1" up -d > /dev/null; await 60 ctl_on "$1" wait --for=condition=Ready node --all; }
voters_are() { [ "$(t m1 member list --timeout 3 | grep -cE 'voter +[0-9]+ +0 ')" = "$1" ]; }
listed() { t m1 backup --list | grep -c '^m[123]-'; }
policy() { ctl get backuppolicy cluster -o "jsonpath=$1"; }

read -ra line <<< "$(cluster m1 init | join_line)"
for h in m2 m3; do cluster $h join "${line[@]}" --master --workload > /dev/null; done
await 60 voters_are 3 || exit 1
used_claim db
for h in m1 m2; do echo RESTIC_PASSWORD=sesame > "$WORK/$h/config/backup.env"; done
settings m1 "$NAS" 1; settings m2 "$WORK/other" 9
check "0.4.0 makes a backup on m1" t m1 backup
check "and one to another place on m2" t m2 backup
check_text "the upgrade stops, and names the command" 'differs from that of the master m2.*backup --set-up ADDRESS' "$(BIN=$NEW t m1 upgrade --check)"
settings m2 "$NAS" 9
for _ in 1 2; do wait_s 1; t m2 backup > /dev/null; done
check "it goes on when they agree" prints_no_line backupLocation eval "BIN=$NEW t m1 upgrade --check; true"

BIN=$NEW; restart m1
check "a backup while the masters differ in their release" t m1 backup
check "nothing is adopted yet" prints_no_line cluster ctl get backuppolicies -o name
before=$(listed)
restart m2; restart m3
check "after the last master the cluster has a policy" until_true 90 ctl get backuppolicy cluster
has_both_numbers() { [ "$(policy '{.spec.keep}')" = 10 ]; }
check "with the numbers of both files" until_true 90 has_both_numbers
ctl patch backuppolicy cluster --type merge -p '{"spec": {"timeZone": "Europe/Berlin"}}' > /dev/null
check_text "a master that had no location makes a backup" 'in the backup repository as m3-' "$(t m3 backup)"
check "the lower number of one master deletes at most one" test "$before" -ge 3 -a "$(listed)" -ge "$before"
check_text "the policy has the outcome" '^m3 Succeeded$' "$(policy '{.status.last.node} {.status.last.phase}')"
echo 'backupLocation: ""' > "$WORK/m3/config/config.yaml"
check "an empty value is not overridden" prints_no_line 'in the backup repository' t m3 backup

before=$(listed)
BIN=$OLD; for h in m3 m2 m1; do restart $h; done
check_text "after the way back 0.4.0 lists the backups" "^m3-.* good" "$(t m1 backup --list)"
check_text "all of them" "^$before$" "$(listed)"
check "makes another one" t m2 backup
check "and restores a claim" t m2 restore --only default/db --as again --yes
check "its status names no object that it does not know" prints_no_line '[Pp]olicy|set aside' t m2 status
BIN=$NEW; for h in m1 m2 m3; do restart $h; done
check_text "the next upgrade finds the policy as it was" '^Europe/Berlin$' "$(policy '{.spec.timeZone}')"

mkdir "$WORK/next"
settings m1 "$WORK/next" 1; settings m2 "$WORK/next" 9
for h in m1 m2; do t $h backup > /dev/null; done
has_moved() { policy '{.metadata.annotations}' | grep -q "$WORK/next"; }
check "the policy follows when all files name another folder" until_true 90 has_moved
