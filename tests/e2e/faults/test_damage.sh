#!/usr/bin/env bash
# Each form of a damaged store is found. It is repaired from a majority, or status has advice that works.
# DAMAGE_QUICK=1 tries fewer forms.
. "$(dirname "$0")/../lab.sh"
lab_new
for i in 1 2 3; do host_add "m$i" $((10 + i)); lab_kubelet "m$i"; lab_long_timeouts "m$i"; done
images || exit 1
export CTL_HOST=m1

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST VERB…
says() { { t "${@:2}" || true; } | grep -E -- "$1"; } # REGEX HOST VERB…
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
# The object before it keeps keys that change, such as a Lease, away from its block.
fill() { # NAME: an object that takes most of a table
    ctl create -f - > /dev/null << END
{apiVersion: v1, kind: ConfigMap, metadata: {name: before-$1}, data: {v: "$(head -c 15000 /dev/urandom | base64 -w 0)"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: $1}, data: {v: "$(head -c 150000 /dev/urandom | base64 -w 0)"}}
END
}
flip() { printf 'damage' | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; } # FILE OFFSET
damage() { # HOST FORM
    local store=$WORK/$1/data/store table segment
    table=$(find "$store/db" -name '*.sst' -printf '%s %p\n' | sort -n | sed -n '$s/^[0-9]* //p')
    segment=$(printf '%s\n' "$store"/log/0*.seg | tail -n 1)
    case $2 in
    table-block) flip "$table" $(($(stat -c %s "$table") / 2)) ;;
    table-short) truncate -s -100 "$table" ;;
    table-missing) rm "$table" ;;
    current-missing) rm "$store/db/CURRENT" ;;
    current-empty) : > "$store/db/CURRENT" ;;
    manifest-missing) rm "$store"/db/MANIFEST-* ;;
    manifest-flipped) flip "$store/db/$(cat "$store/db/CURRENT")" 30 ;;
    log-header) flip "$segment" 200 ;;
    log-record) flip "$segment" 520 ;;
    log-short) truncate -s 4000 "$segment" ;;
    log-empty) : > "$segment" ;;
    esac
}
FORMS=(table-short table-missing current-missing current-empty manifest-missing manifest-flipped log-header log-record log-short log-empty)
[ -z "${DAMAGE_QUICK:-}" ] || FORMS=(current-missing log-short)

# ---- the only master
line=$(cluster m1 init --master-token | join_line)
fill first && t m1 backup > /dev/null || exit 1
down m1; cp -a "$WORK/m1/data/store" "$WORK/sound"
for form in "${FORMS[@]}"; do
    rm -r "$WORK/m1/data/store"; cp -a "$WORK/sound" "$WORK/m1/data/store"
    damage m1 "$form" || not_ok "$form is made"
    said=$(t m1 up -d) advice='the store is damaged: .*troupe restore /.*\.backup`'
    [[ $form = log-* ]] || advice='the database is damaged, but the log has all changes.*troupe accept loss /.*/store/db`'
    check_text "$form: the start names the damage and the next step" "$advice" "$said"
    check_text "$form: so does status" "$advice" "$(t m1 status)"
    down m1
    if [[ $form = log-* ]]; then
        check_text "$form: the database is not given up" 'lacks changes' "$(t m1 accept loss "$WORK/m1/data/store/db")"; continue
    fi
    # shellcheck disable=SC2046
    t m1 $(accept_words <<< "$said") > /dev/null; t m1 up -d > /dev/null
    check "$form: that step loses nothing" ctl get configmap first
    down m1
done
backup=$(sed -n 's/.*troupe restore \(.*\)`.*/\1/p' <<< "$said")
on m1 mount --bind "$WORK/m1/data/store" "$WORK/m1/data/store"
check_text "a store on a mount point is not replaced" 'store is a mount point' "$(t m1 restore "$backup" --yes)"
on m1 umount "$WORK/m1/data/store"
behind_link() { mkdir "$WORK/$1/ssd"; mv "$WORK/$1/data/store" "$WORK/$1/ssd"; ln -s ../ssd/store "$WORK/$1/data/store"; } # HOST
behind_link m1
check "the backup is restored" t m1 restore "$backup" --yes
check "a link in the place of the store stays" test -L "$WORK/m1/data/store" -a -e "$WORK/m1/ssd/store/lineage"
down m1; rm "$WORK/m1/data/store"; mv "$WORK/m1/ssd/store" "$WORK/m1/data"; t m1 up -d > /dev/null
fill second; down m1; t m1 up -d > /dev/null
damage m1 log-record
check "damage is found while it runs" until_true 60 says 'The store of m1 is damaged: .*troupe backup' m1 status
check "it serves on, and makes a backup" t m1 backup "$WORK/rescue.backup"
check "which is restored" t m1 restore "$WORK/rescue.backup" --yes
check "without a loss" ctl get configmap first second
down m1; t m1 up -d > /dev/null; process=$(pid_of m1)
damage m1 table-block
check "a damaged table is found while it runs" until_true 60 says 'The store of m1 is damaged: .*troupectl get' m1 status
check_text "a backup that reads the damaged block fails" 'Corruption' "$(t m1 backup "$WORK/partial.backup")"
write_for_a_while() { for i in 1 2 3 4 5; do ctl create configmap "later-$i" || return; wait_s 0.3; done; }
check "the store still takes writes" write_for_a_while
check "the objects can still be saved" ctl get configmap first second -o yaml
check "because the process has survived that read" test "$process" = "$(pid_of m1)"
check "an older backup is restored" t m1 restore "$WORK/rescue.backup" --yes

# ---- three masters
# shellcheck disable=SC2086
for h in m2 m3; do check "master $h joins" cluster "$h" join $line --master; done
is_whole() { says '1 of 3 members may fail' m1 status && prints_no_line damaged t m1 status; }
is_repaired() { compgen -G "$WORK/$1/*/store.before-*/damaged" && [ ! -e "$WORK/$1/data/store/rejoin" ] && is_whole; }
await 60 is_whole || exit 1
fill third; down m3; behind_link m3; damage m3 table-block; t m3 up -d > /dev/null
check "a flipped byte on a follower is found and repaired" until_true 90 is_repaired m3
check "its keys and settings are set aside with the store" until_true 30 compgen -G "$WORK/m3/data/pki.before-*/cluster.json"
check "status on another master names the folder that was set aside" says 'store of m3 .*Check its disk.*accept loss /.*/m3/data/../ssd/store.before-' m1 status
# shellcheck disable=SC2046
check "that advice deletes it" t m3 $(t m1 status | accept_words)
check "and status names it no more" until_true 30 prints_no_line 'store of m3' t m1 status
check "its store is still behind its link" test -L "$WORK/m3/data/store"
check "it can lead" t m1 member transfer m3
check "with all data" until_true 30 ctl get configmap first second third

# ---- two masters go back to a snapshot, and the third returns with the later history
snapshot_of() { echo "$WORK/$1.snapshot"; }
stop_all() { for h in m1 m2 m3; do down $h; done; }
start() { for h; do t "$h" up -d --wait 1 > /dev/null; done; }
stop_all; for h in m2 m3; do cp -a "$WORK/$h/data/store/." "$(snapshot_of $h)"; done
start m1 m2 m3; await 60 ctl create configmap lost-history; await 60 is_whole
for h in m2 m3 m2 m1; do await 30 t m1 member transfer $h; done; stop_all # a later term, and a shorter log
for h in m2 m3; do rm -r "${WORK:?}/$h"/data/store/*; cp -a "$(snapshot_of $h)/." "$WORK/$h/data/store"; done
start m2 m3; await 60 ctl_on m2 create configmap new-history
for i in $(seq 150); do ctl_on m2 label configmap new-history --overwrite "n=$i" > /dev/null; done
rm -r "$WORK"/m1/*/store.before-*; start m1
check "it is refused" until_true 60 says 'm1 is refused.*another history' m2 status
check_empty "and keeps its store" find "$WORK/m1/data" -maxdepth 1 -name 'store.*'
down m1; t m1 store rebuild --yes > /dev/null; start m1
check "a rebuild gives that history up" until_true 90 is_whole
await 30 t m1 member transfer m1
check "it has the history of the others" until_true 30 ctl get configmap new-history

# ---- no majority
rm -rf "$WORK"/m1/data/store.before-*
down m3; down m1; damage m1 log-short; t m1 up -d > /dev/null
for h in m1 m2; do
    check "status on $h names the damage" until_true 60 says 'The store of m1 is damaged: .*too short.*start the other masters' "$h" status
done
check "one sound master of three rebuilds nothing" test -e "$WORK/m1/data/store/damaged"
t m3 up -d > /dev/null
check "with a majority the first master is repaired" until_true 90 is_repaired m1

# ---- other files that a start needs
mv "$WORK/m2/config/topology.yaml" "$WORK"
check "status names a lost topology file" says 'would not start again: .*topology.yaml is missing' m2 status
mv "$WORK/topology.yaml" "$WORK/m2/config"; mv "$WORK/m2/config/keys/m2.cert_secret" "$WORK"
check "a master without its key may not be restarted" says 'would not start: the secret key' m2 upgrade --check
mv "$WORK/m2.cert_secret" "$WORK/m2/config/keys"

# ---- files of a store are deleted while it has them open
tables=("$WORK"/m2/data/store/db/*.sst); mv "${tables[@]}" "$WORK"
check "status on another master names a deleted table" says 'The store of m2 is damaged: .*sst is missing.*troupe backup' m1 status
check "and no master may be restarted" says 'do not restart this machine now: the store of m2' m3 upgrade --check
mv "$WORK"/*.sst "$WORK/m2/data/store/db"
check "until it is put back" until_true 30 is_whole

down m2; down m3; mv "$WORK/m2/config/machines" "$WORK"
for verb in status check; do check "$verb on a stopped master names a lost folder of machines" says 'folder of machines .* is missing' m2 $verb; done
mv "$WORK/machines" "$WORK/m2/config"

# ---- two masters find their damage at the same time
starting=()
for h in m2 m3; do
    { : > "$WORK/$h/data/troupe.log"; t $h up -d > /dev/null; rm "$WORK/$h"/data/store/log/0*.seg; } & starting+=($!)
done
wait "${starting[@]}"
for h in m2 m3; do await 60 grep -q "The store of $h is damaged" "$WORK/$h/data/troupe.log"; done
wait_s 3
check "neither stops" test ! -e "$WORK/m2/data/store/damaged" -a ! -e "$WORK/m3/data/store/damaged"
check "so a backup can be made" t m2 backup "$WORK/last.backup"
