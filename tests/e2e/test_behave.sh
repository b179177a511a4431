#!/usr/bin/env bash
# Plays recorded scenarios and compares what controllers and scheduler do with those of Kubernetes.
# TROUPE_TEST_RECORDINGS names a folder with the program `behave` and its behaviour/. Takes 4 minutes.
#
# The cluster has no nodes of its own: `behave` is all kubelets.
. "$(dirname "$0")/recordings.sh"
recordings_need behave
# Known to differ: what an autoscaler says without metrics, which this cluster always has; the order
# of a slice's ports, which Kubernetes takes from a hash.
known="autoscaler/no-metrics endpoints/named-ports"
recordings_serve '{role: informers, name: m1}' \
    "{role: controllers, name: m1, set: {pkiDir: \"\${data}/pki\", allocateNodeRanges: false}}" '{role: scheduler, name: m1}'

compare behave > "$work/out"
summary=$(tail -n 1 "$work/out")
chaos() { "${TROUPE_BIN:-$here/build/release/bin}/troupectl" --socket "$work/run/troupe.sock" chaos "$@" > /dev/null || exit 1; }
# A busy machine may be seen too early: only what differs twice counts. And statefulset/parallel has a
# pod's status written before the controllers answer the step, as those of Kubernetes are slower. So the
# second time ours are slowed down for it.
differ=''
: > "$work/notes"
mapfile -t names < <(awk '$1 == "FAILED" { print $2 }' "$work/out")
for name in "${names[@]}"; do
    [[ " $known " = *" $name "* ]] && continue
    [ "$name" != statefulset/parallel ] || chaos delay controllers --delay 100ms --for 10m
    compare behave --only "$name" > "$work/again" || { differ+=" $name"; cat "$work/again" >> "$work/notes"; }
    [ "$name" != statefulset/parallel ] || chaos clear
done
if [[ $summary = *passed* ]] && [ -z "$differ" ]; then
    echo "ok 1 - scenarios of Kubernetes' controllers and scheduler: $summary"
else
    echo "not ok 1 - scenarios of Kubernetes' controllers and scheduler: $summary, again$differ"
    sed 's/^/#   /' "$work/notes" | cut -c 1-300
fi
echo 1..1
[[ $summary = *passed* ]] && [ -z "$differ" ]
