#!/usr/bin/env bash
# Backups, restores and moves of volumes while some machines run release 0.3.0, which is built from git.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
RELEASE=769a3ab0
OLD=$("$here/tests/build_released" $RELEASE 2> "$WORK/build.log")
case $? in
0) ;;
77) skip "steps of $RELEASE" "$(tail -n 1 "$WORK/build.log")"; exit 0 ;;
*) not_ok "$RELEASE is built; it needs: scripts/packages released"; tail -n 20 "$WORK/build.log" | sed 's/^/#   /'; exit 1 ;;
esac
# While $WORK/hang exists, the comparison of a move hangs.
mkdir "$WORK/bin" "$WORK/nas"
cat > "$WORK/bin/rsync" << END
#!/bin/sh
case "\$*" in *--checksum*) [ ! -e $WORK/hang ] || { touch $WORK/hangs; exec sleep 600; } ;; esac
exec $(command -v rsync) "\$@"
END
chmod +x "$WORK/bin/rsync"; PATH=$WORK/bin:$PATH
for h in m1 w1 w2; do ln -s "$OLD" "$WORK/bin/$h"; done
troupe() { on "$1" "$(readlink "$WORK/bin/$1")/troupe" "${@:2}"; }
install() { # HOST FOLDER
    troupe "$1" down --run-dir "$WORK/$1/run" && ln -sfT "$2" "$WORK/bin/$1" && t "$1" up -d && until_true 60 ctl wait --for=condition=Ready node --all
}
runs_on() { ctl get pod -n shop ledger-0 -o 'jsonpath={.spec.nodeName}' | grep -x "$1" && ledger_is_whole; } # NODE
lab_cluster 2
ledger_up
echo "{backupInterval: 0s, backupLocation: $WORK/nas}" > "$WORK/m1/config/config.yaml"
echo RESTIC_PASSWORD=sesame > "$WORK/m1/config/backup.env"

# ---- an old master and a new node -----------------------------------------------------------------------------------
check "a worker is upgraded" install w2 "$BIN"
check "the old master moves volumes to it" until_true 60 t m1 volume move shop/a w2 --yes
check "with every row" until_true 90 runs_on w2
check_text "it copies them there" 'shop/a: copied, frozen for [1-9]' "$(t m1 backup)"
check_text "and fetches one" 'shop/near: restored on w2, as of 20' "$(t m1 restore --only shop/a --as near --yes)"
touch "$WORK/hang"
on m1 sh -c "echo \$\$ > $WORK/pid; exec $OLD/troupe volume move shop/a w1 --yes --data $WORK/m1/data" > /dev/null 2>&1 & JOBS+=($!)
await 60 test -e "$WORK/hangs"; on m1 kill -KILL "$(< "$WORK/pid")"; rm "$WORK/hang"

# ---- a new master and an old node -----------------------------------------------------------------------------------
check "the master is upgraded" install m1 "$BIN"
check_text "status names the move that the old one has left" 'troupe volume move shop/a w1' "$(t m1 status)"
check "that move is given up" until_true 60 t m1 volume move shop/a w2 --yes
check "and the pod goes on" until_true 90 runs_on w2
check_text "the new master fetches a volume on the old node" 'shop/far: restored on w1, as of 20' "$(t m1 restore --only shop/a --as far --to w1 --yes)"
await 60 ctl wait -n shop --for=jsonpath='{.status.phase}'=Bound pvc/far
ctl delete -n shop pvc/near pvc/far > /dev/null; await 60 prints_no_line 'shop/far' ctl get pv
check "and brings it back from its trash" t m1 undelete pvc/far -n shop --yes
await 60 ctl wait -n shop --for=jsonpath='{.status.phase}'=Bound pvc/far
check "with its data" until_true 60 test -s "$WORK/w1/data/volumes/$(volume_of far)/rows"
is_copied() { grep 'shop/far: copied' <<< "$(t m1 backup)"; }
check "a backup copies it there" is_copied
t m1 volume move shop/a w1 --yes > "$WORK/move.out" & JOBS+=($!)
check "a move to the old node waits for its upgrade" until_true 60 grep 'Waiting for an upgrade of node w1' "$WORK/move.out"
check "which happens" install w1 "$BIN"
check "then the move ends" until_true 120 grep 'shop/b: is on w1, verified' "$WORK/move.out"
check "with every row" until_true 90 runs_on w1

# ---- the way back -----------------------------------------------------------------------------------------------------
for h in w1 w2 m1; do check "$h goes back" install $h "$OLD"; done
check_text "the old master goes on with the copies" 'shop/a: copied' "$(t m1 backup)"
check "the new one starts again" install m1 "$BIN"
check_text "and has its objects" Succeeded "$(ctl get operations)"
