#!/usr/bin/env bash
# Plays recorded scenarios and compares what controllers and scheduler do with those of Kubernetes.
# tests/recorded/README.md describes the scenarios. The test waits for most of its 4 minutes.
#
# The cluster has no nodes of its own: `behave` is all kubelets.
. "$(dirname "$0")/../recordings.sh"
recordings_serve '{role: informers, name: m1}' \
    "{role: controllers, name: m1, set: {pkiDir: \"\${data}/pki\", allocateNodeRanges: false}}" '{role: scheduler, name: m1}'

# Known to differ: what an autoscaler says without metrics, which this cluster always has; the order
# of a slice's ports, which Kubernetes takes from a hash.
compare behave --skip autoscaler/no-metrics --skip endpoints/named-ports > "$work/out"
code=$?
what="1 - scenarios of Kubernetes' controllers and scheduler: $(tail -n 1 "$work/out")"
if [ $code = 0 ]; then echo "ok $what"; else
    echo "not ok $what"
    awk '/^[^ ]/ { is_shown = $1 != "ok" } is_shown' "$work/out" | cut -c 1-300 | sed 's/^/#   /'
fi
echo 1..1
exit $code
