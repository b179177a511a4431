#!/usr/bin/env bash
# Without reflinks, restic reads a local copy after the freeze. A folder that is older than its copies is not copied.
# shellcheck source=tests/e2e/lab.sh disable=SC2016
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
volumes=$WORK/w1/data/volumes RESTIC=$(command -v restic)
# restic notes its calls in a freeze, and the KiB of the local copy. It runs $WORK/meanwhile once, before it sends the claim a.
mkdir "$WORK/bin" "$WORK/nas"
cat > "$WORK/bin/restic" << END
#!/bin/sh
for mark in $WORK/w1/run/frozen/*; do [ ! -e \$mark ] || flock -n \$mark true || echo "\$2" >> $WORK/in-freeze; done
case "\$*" in *" backup "*--tag=shop/a*)
    du -sk $volumes/.copies | cut -f 1 >> $WORK/sizes
    [ ! -e $WORK/meanwhile ] || { mv $WORK/meanwhile $WORK/done; . $WORK/done; }
    $RESTIC "\$@" > $WORK/summary; code=\$?; cat $WORK/summary; exit \$code
esac
exec $RESTIC "\$@"
END
chmod +x "$WORK/bin/restic"; PATH=$WORK/bin:$PATH
lab_cluster 2
mkdir -p "$volumes"; truncate -s 400M "$WORK/ext4.img"; mkfs.ext4 -q -m 0 "$WORK/ext4.img"; on w1 mount -o loop "$WORK/ext4.img" "$volumes"
echo "{backupInterval: 0s, backupLocation: $WORK/nas}" > "$WORK/m1/config/config.yaml"
(umask 077; echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env")
ledger_up
VOLUME=$(volume_of a)
backup() { rm -f "$WORK/sizes"; : > "$WORK/in-freeze"; t m1 backup | tr '\n' ' '; }
in_copy() { troupe m1 backup --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" --restic "volumes/$VOLUME" -- dump latest "/data/$1"; } # FILE
largest_kib() { sort -n "$WORK/sizes" | tail -n 1; }

# ---- the local copy -------------------------------------------------------------------------------------------------
in_pod 'cd /a; mkdir quiet touched; head -c 9000000 /dev/urandom | tee quiet/big > big; echo first > touched/word; head -c 300000 big > touched/more
    touch -d "2020-01-01 00:00" big quiet/* quiet touched/* touched; sleep 2'
echo "echo second > $volumes/$VOLUME/touched/word" > "$WORK/meanwhile"
check_text "both claims are copied" '(shop/[ab]: copied, frozen for [1-9][0-9]* ms .*){2}' "$(backup)"
check_empty "restic does not run in a freeze" cat "$WORK/in-freeze"
check "quiet files take no room ($(largest_kib) KiB)" test "$(largest_kib)" -lt 1000
check "but are in the copy" cmp <(in_copy quiet/big) <(in_pod 'cat /a/big')
check_text "one that changes after the freeze costs a second round" '^2 second$' "$(wc -l < "$WORK/sizes") $(in_copy touched/word)"
check_empty "the local copy is gone" on w1 find "$volumes" -path '*/.copies/*'
on w1 cp -a "$volumes/$VOLUME" "$WORK/older"

in_pod 'ln -sf /dev/null /a/noise; ln -sf /dev/null /b/noise; head -c 200000 /dev/urandom > /a/new'; ledger_write
cat > "$WORK/meanwhile" << END
(until ls $WORK/nas/volumes/$VOLUME/locks | grep -x '[0-9a-f]*'; do sleep 0.1; done
    fallocate -l \$((\$(df --output=avail $volumes | tail -n 1) - 30000))KiB $volumes/.filler) > /dev/null 2>&1 &
exec $RESTIC "\$@" --limit-upload 2
END
check_text "the copy gives way when the disk fills" 'shop/a: copied.*waits for the backup repository.*too full' "$(backup)"
check "so restic runs in that freeze" grep backup "$WORK/in-freeze"
on w1 rm "$volumes/.filler"; wait_s 2
check_text "unchanged volumes are not frozen" '(shop/[ab]: copied, frozen for 0 ms .*){2}' "$(backup)"
check "nor copied ($(largest_kib) KiB)" test "$(largest_kib)" -lt 30
check "and restic skips their files" grep '"files_new":0,"files_changed":0' "$WORK/summary"

# ---- a folder that is older than its copies ---------------------------------------------------------------------------
scale() { ctl scale -n shop statefulset/ledger --replicas="$1" > /dev/null; [ "$1" = 1 ] || await 60 prints_no_line ledger ctl get pods -n shop; }
set_back() { on "$1" sh -ec 'rm -r "$0"; cp -a "$1" "$0"' "$WORK/$1/data/volumes/$VOLUME" "$WORK/older"; } # HOST
scale 0; set_back w1
check "the older folder moves to another node" t m1 volume move shop/a w2 --yes
check_text "and is refused there" 'shop/a: FAILED: node w2: a later copy is not from this folder.*restore --only shop/a' "$(backup)"
status_names_folder() { t m1 status | grep 'claim shop/a: a later copy'; }
check "the node reports it" until_true 60 status_names_folder
check "one advice takes the copy" until_true 30 t m1 restore --only shop/a --yes
check_text "then both moved volumes are copied" '(shop/[ab]: copied.*){2}' "$(backup)"
scale 1; check "they have every row" until_true 90 ledger_is_whole
scale 0; set_back w2
# shellcheck disable=SC2046
check "the other advice keeps an older folder" ctl $(backup | grep -o 'annotate --overwrite pv [^`]*' | head -n 1)
check_text "which is copied then" 'shop/a: copied' "$(backup)"
status_is_clear() { t m1 status > "$WORK/status"; grep '^volumes:' "$WORK/status" && finds_nothing grep 'later copy' "$WORK/status"; }
check "and no longer reported" until_true 60 status_is_clear
