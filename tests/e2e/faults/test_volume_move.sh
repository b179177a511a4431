#!/usr/bin/env bash
# Moves of volumes under writes, by the verb and by kubectl: what they keep and refuse, failures, kills, a hangup.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/ledger.sh
. "$here/tests/e2e/ledger.sh"
# The commands in $WORK/before-check run before each comparison.
mkdir "$WORK/bin"
cat > "$WORK/bin/rsync" << END
#!/bin/sh
case "\$*" in *--checksum*) [ ! -e $WORK/before-check ] || . $WORK/before-check ;; esac
exec $(command -v rsync) "\$@"
END
chmod +x "$WORK/bin/rsync"; PATH=$WORK/bin:$PATH
tools=$("$here/tests/fetch_kubectl" 33) || { skip "moves" "kubectl cannot be downloaded"; exit 0; }
kubectl() { on m1 "$tools/kubectl" --kubeconfig "$WORK/m1/config/admin.conf" "$@" 2>&1; }
lab_cluster 2
ledger_up
echo outside > "$WORK/outside"
in_pod "ln -s $WORK/outside /a/link; mkdir -m 2750 /a/dir; chown 7:8 /a/dir; echo x > /a/dir/file; chmod 4604 /a/dir/file
    ln /a/dir/file /a/twin; truncate -s 20M /a/sparse; mkfifo /a/pipe; chmod 751 /a; echo good > /a/word; head -c 9000000 /dev/urandom > /a/big"
VOLUME=$(volume_of a)
python3 -c 'import os, sys; os.setxattr(sys.argv[1], "user.colour", b"blue")
if not os.path.exists("/sys/fs/selinux/enforce"): os.setxattr(sys.argv[1], "security.selinux", b"label-of-w1")' "$WORK/w1/data/volumes/$VOLUME/word"
facts() { in_pod 'cd /a; stat -c "%N %a %u:%g %h %F" . dir dir/file link pipe; stat -c "%s %b" sparse; md5sum big'; }
facts > "$WORK/facts"
runs_on() { ctl get pod -n shop ledger-0 -o 'jsonpath={.spec.nodeName}' | grep -x "$1" && ledger_is_whole; } # NODE
is_tidy() { prints_no_line '^running|mark of a move|have no volume' t m1 status && ! compgen -G "$WORK/w?/data/volumes/*.partial"; }
(while :; do ledger_write; wait_s 0.2; done) > /dev/null 2>&1 &
writer=$!; JOBS+=("$writer")

# ---- refusals -----------------------------------------------------------------------------------------------------
check_text "a node that does not exist" 'no node w9' "$(t m1 volume move shop/a w9 --yes)"
check_text "a claim that does not exist" 'no claim z' "$(t m1 volume move shop/z w2 --yes)"
check_text "without an answer nothing moves" 'shop/a: .* move from w1 to w2.*shop/b: .*ledger-0 is deleted.*nothing was changed' \
    "$(t m1 volume move shop/a w2 < /dev/null | tr '\n' ' ')"
ctl create -n shop -f - > /dev/null <<< '{apiVersion: apps/v1, kind: Deployment, metadata: {name: media}, spec: {selector: {matchLabels: {app: media}},
    template: {metadata: {labels: {app: media}}, spec: {schedulerName: none, containers: [{name: c, image: busybox}],
    volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, {name: films, hostPath: {path: /films}}]}}}}'
await 30 sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock get pods -n shop | grep media"
check_text "the question names a hostPath that stays" 'hostPath /films does NOT move' "$(t m1 volume move shop/a w2 --dry-run)"
ctl patch -n shop deployment media -p '{"spec": {"paused": true, "template": {"spec": {"nodeName": "w1"}}}}' > /dev/null
check_text "a workload that names its node" 'nodeName: w1' "$(t m1 volume move shop/a w2 --dry-run)"
ctl delete -n shop deployment media --cascade=foreground > /dev/null
ctl cordon w2 > /dev/null
check_text "a node that the pod cannot use" 'ledger-0 does not tolerate' "$(t m1 volume move shop/a w2 --yes)"
ctl uncordon w2 > /dev/null
move() { kubectl apply -f - <<< "{apiVersion: troupe.io/v1, kind: VolumeMove, metadata: {name: $1}, spec: {namespace: shop, claim: a, node: $2}}"; } # NAME NODE
move nowhere w9 > /dev/null
check "an object fails for the same reasons" kubectl wait --for=condition=Failed volumemove/nowhere --timeout=60s
check_text "and has the problem" '^MoveFailed .*no node w9' "$(kubectl get volumemove nowhere -o 'jsonpath={.status.problems[0].id} {.status.problems[0].message}')"
on w1 sh -c 'mkdir "$0"; mount -t tmpfs none "$0"' "$WORK/w1/data/volumes/$VOLUME/disk"
check_text "a mount inside the volume" 'disk would not move' "$(t m1 volume move shop/a w2 --yes)"
on w1 sh -c 'umount "$0"; rmdir "$0"' "$WORK/w1/data/volumes/$VOLUME/disk"
on w1 mount -t tmpfs none "$WORK/w1/data/volumes/$VOLUME"; t m1 volume move shop/a w2 --dry-run > /dev/null
on w1 umount "$WORK/w1/data/volumes/$VOLUME"
check_text "a volume whose own disk is not mounted" 'claim a: .*mount' "$(t m1 volume move shop/a w2 --yes)"
rm "$WORK/w1/data/volumes/.claims/.$VOLUME.disk"
check_text "only a move changes the node of a volume" immutable "$(ctl patch pv "$VOLUME" --type=json -p \
    '[{"op": "replace", "path": "/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0", "value": "w2"}]' 2>&1)"

# ---- failures -----------------------------------------------------------------------------------------------------
echo "echo \$\$ > data/word" > "$WORK/before-check"
check_text "a copy that keeps differing is not used" 'shop/a: stays on w1.*keeps differing' "$(t m1 volume move shop/a w2 --yes | tr '\n' ' ')"
check "and the pod goes on where it was" until_true 60 runs_on w1
echo "touch $WORK/hangs; exec sleep 600" > "$WORK/before-check"
begin_move() { # NODE
    rm -f "$WORK/hangs"
    on m1 sh -c "echo \$\$ > $WORK/pid; exec '$BIN/troupe' volume move shop/a $1 --yes --data $WORK/m1/data" > "$WORK/move.out" 2>&1 & mover=$!
    JOBS+=("$mover")
    await 60 test -e "$WORK/hangs"
}
begin_move w2
check "a new pod waits during the last copy" until_true 30 sh -c "'$BIN/troupectl' --socket $WORK/m1/run/troupe.sock events -n shop | grep 'moves to another node'"
check_text "status names the move" '^running: volumemove.troupe.io/.*: Comparing, compare claim' "$(t m1 status)"
check "and takes its unfinished copy for no lost volume" prints_no_line 'partial|mark of a move' t m1 status
on m1 kill "$(< "$WORK/pid")"; wait "$mover"
check_text "a signal gives the move up" 'shop/a: stays on w1' "$(< "$WORK/move.out")"
check "and the pod goes on again" until_true 60 runs_on w1
check "nothing is left of both" until_true 30 is_tidy
cat > "$WORK/stay.yaml" << 'Y'
{kind: ValidatingAdmissionPolicy, apiVersion: admissionregistration.k8s.io/v1, metadata: {name: stay}, spec: {
 matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [persistentvolumes]}]},
 validations: [{expression: object.spec.nodeAffinity == oldObject.spec.nodeAffinity, message: volumes stay}]}}
---
{kind: ValidatingAdmissionPolicyBinding, apiVersion: admissionregistration.k8s.io/v1, metadata: {name: stay},
 spec: {policyName: stay, validationActions: [Deny]}}
Y
rm -f "$WORK/before-check"; ctl create -f "$WORK/stay.yaml" > /dev/null
check_text "a move fails at its last step" 'volumes stay' "$(t m1 volume move shop/a w2 --yes)"
check "and leaves no copy that a restore could take for newer data" test ! -e "$WORK/w2/data/volumes/$VOLUME"
ctl delete -f "$WORK/stay.yaml" > /dev/null; await 60 runs_on w1

# ---- a move -------------------------------------------------------------------------------------------------------
# As after a write through mmap, one file changes but keeps its size and time. Two names of another one become two files.
in_pod 'echo old > /a/state; ln /a/state /a/state.bak'
echo "rm $WORK/before-check data/state; echo new > data/state; cp -p data/word $WORK/word; tr 0-9 x < $WORK/word > data/word; touch -r $WORK/word data/word" > "$WORK/before-check"
check_text "both claims of the pod move" 'shop/a: is on w2, verified shop/b: is on w2, verified' "$(t m1 volume move shop/a w2 --yes | tr '\n' ' ')"
check "the pod follows, with every confirmed row" until_true 60 runs_on w2
check "owners, modes, links and holes are the same" diff "$WORK/facts" <(facts)
attributes() { python3 -c 'import os, sys; print([os.getxattr(sys.argv[1], n) for n in os.listxattr(sys.argv[1])])' "$WORK/w2/data/volumes/$VOLUME/word"; }
check_text "and extended attributes" blue "$(attributes)"
check "but for the label of SELinux" prints_no_line label-of-w1 attributes
check "the comparison has found the hidden change" in_pod 'grep -x "x*" /a/word'
check_text "and the link that has ended" '^new old$' "$(in_pod 'cat /a/state /a/state.bak' | xargs)"
check_text "the old copy is in the trash" "trash/$VOLUME +shop/a" "$(t w1 volume list)"

# ---- kills --------------------------------------------------------------------------------------------------------
# The verb loses its terminal while the pod is stopped. Then each part is killed in turn, while the comparison hangs.
echo "touch $WORK/hangs; exec sleep 600" > "$WORK/before-check"
begin_move w1
on m1 kill -HUP "$(< "$WORK/pid")"; wait "$mover"
move back w2 > /dev/null
is_waiting() { grep 'waits for volumemove.troupe.io/command-' <<< "$(kubectl get operations)"; }
check "a second move waits for the first" until_true 30 is_waiting
check "and can be deleted meanwhile" kubectl delete volumemove back --timeout=60s
goes_on() { rm -f "$WORK/hangs"; "$@" && until_true 90 test -e "$WORK/hangs"; } # COMMAND…
restart() { troupe "$1" down --run-dir "$WORK/$1/run" && t "$1" up -d; } # HOST
check "the move goes on after a kill of the controllers" goes_on ctl chaos kill controllers/m1
check "of the old node's kubelet" goes_on ctl chaos kill kubelet/w2
check "of all processes of the new node" goes_on kill_actors w1
check "and after a restart of the master" goes_on restart m1
rm "$WORK/before-check"; ctl chaos kill apiserver/m1 > /dev/null 2>&1
check "and ends" until_true 90 runs_on w1
check "it leaves nothing" until_true 30 is_tidy

# ---- a full disk; a restore ---------------------------------------------------------------------------------------
ctl taint node m1 node-role.kubernetes.io/control-plane- > /dev/null
on m1 sh -c "mkdir -p $WORK/m1/data/volumes; mount -t tmpfs -o size=8m none $WORK/m1/data/volumes"
check_text "a node without room is refused" 'node m1: it needs .* MiB, and the disk has room for' "$(t m1 volume move shop/a m1 --yes)"
# The master records the new disk by itself. A record that is written after the unmount would stay.
for record in "$WORK"/m1/{config/data-folders/*,data/in-use}; do await 90 grep '^disk .*/volumes$' "$record"; done
on m1 umount "$WORK/m1/data/volumes"; troupe m1 accept loss "$WORK/m1/data/volumes" --data "$WORK/m1/data" --config-dir "$WORK/m1/config" > /dev/null
t m1 backup "$WORK/before.backup" > /dev/null
move again w2 > /dev/null
check "an object moves the claims once more" kubectl wait --for=condition=Complete volumemove/again --timeout=120s
await 60 runs_on w2; await 30 ledger_write; kill "$writer"
check "the cluster goes back to before that move" t m1 restore "$WORK/before.backup" --yes
mkdir "$WORK/nas"
fetch() { grep "$1" <(RESTIC_PASSWORD=x t m1 restore --volumes --location "$WORK/nas"); }
check "no older copy is fetched for them" until_true 60 fetch 'shop/a: FAILED: w2 has its folder.*volume move shop/a w2'
check_text "the claims then take their newest data" 'takes the one that w2 has.*shop/a: is on w2' \
    "$(until_true 60 t m1 volume move shop/a w2 --dry-run > /dev/null; t m1 volume move shop/a w2 --yes | tr '\n' ' ')"
check "with every confirmed row" until_true 90 runs_on w2
ctl delete -n shop pvc/b --wait=false > /dev/null
check_text "a claim that would end with its pod is refused" 'claim b is deleted' "$(t m1 volume move shop/a w1 --yes)"

# ---- a StatefulSet without pods ---------------------------------------------------------------------------------------
template() { echo "{metadata: {name: $1}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"; } # NAME
ctl apply -n shop -f - > /dev/null << END
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
 volumeClaimTemplates: [$(template data), $(template wal)], template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 0,
 nodeSelector: {kubernetes.io/hostname: w1}, containers: [{name: c, image: busybox, command: [sleep, "600"]}]}}}}
END
await 60 ctl exec -n shop db-0 -- true
ctl scale -n shop statefulset/db --replicas=0 > /dev/null; await 60 prints_no_line db-0 ctl get pods -n shop
check_text "the claims of a stopped StatefulSet move together" 'wal-db-0' "$(t m1 volume move shop/data-db-0 w2 --dry-run)"
ctl patch -n shop statefulset/db -p '{"spec": {"replicas": 1, "template": {"spec": {"nodeSelector": null, "volumes": [{"name": "host", "persistentVolumeClaim": {"claimName": "host"}}]}}}}' > /dev/null
ctl apply -n shop -f - > /dev/null << 'END'
{apiVersion: v1, kind: PersistentVolume, metadata: {name: host}, spec: {storageClassName: host, accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /tmp}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: host}, spec: {storageClassName: host, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
END
await 60 ctl exec -n shop db-0 -- true
check_text "a claim with a hostPath is named" 'hostPath /tmp does NOT move' "$(t m1 volume move shop/data-db-0 w2 --dry-run)"
ctl label namespace shop pod-security.kubernetes.io/enforce=restricted > /dev/null 2>&1
check_text "a pod that the API would refuse now stays" 'db-0 could not be created again.*PodSecurity' "$(t m1 volume move shop/data-db-0 w2 --yes)"

# ---- a restore brings back a claim that was moved and deleted -----------------------------------------------------------
ctl label namespace shop pod-security.kubernetes.io/enforce- > /dev/null
ctl scale -n shop statefulset/db --replicas=0 > /dev/null; await 60 prints_no_line db-0 ctl get pods -n shop
VOLUME=$(volume_of data-db-0)
t m1 backup "$WORK/unmoved.backup" > /dev/null
check "the stopped claims move" t m1 volume move shop/data-db-0 w2 --yes
echo newest > "$WORK/w2/data/volumes/$VOLUME/word"
check_text "the old node marks its copy" "trash/$VOLUME .*another node may have newer data" "$(t w1 volume list)"
ctl delete -n shop pvc data-db-0 > /dev/null; await 60 prints_no_line "$VOLUME" ctl get pv
check "the cluster goes back" t m1 restore "$WORK/unmoved.backup" --yes
check "the move is typed again" until_true 60 t m1 volume move shop/data-db-0 w2 --yes
check "the claim has its newest data from the trash" until_true 60 grep newest "$WORK/w2/data/volumes/$VOLUME/word"
