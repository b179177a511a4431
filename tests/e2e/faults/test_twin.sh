#!/usr/bin/env bash
# A clone of a worker never takes the node over, also when the worker is away for a time.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
host_add clone 13
W1=$WORK/w1
as_w1() { troupe "$1" "${@:2}" --data "$W1/data" --run-dir "$W1/run" --config-dir "$W1/config" 2>&1; } # HOST VERB…
address() { ctl get node w1 -o 'jsonpath={.status.addresses[0].address}'; }
on w1 cp -ax "$W1/config" "$WORK/clone/"; on w1 cp -ax "$W1/data/." "$WORK/clone/data/"
rm -f "$WORK"/clone/config/kubelet.yaml; lab_kubelet clone
on clone sh -ec "mount --make-rslave /; mount --make-rshared /; for f in data config run; do mount --bind $WORK/clone/\$f $W1/\$f; done"

as_w1 clone up -d --node-ip "${IP_OF[clone]}" > "$WORK/clone.out"
has_stopped() { [ -s "$WORK/clone/data/twin" ] && [ ! -e "$WORK/clone/run/troupe.pid" ]; }
check "the clone stops by itself" until_true 90 has_stopped
troupe w1 down --run-dir "$W1/run" > /dev/null
refusal=$(as_w1 clone up -d)
check_text "and does not start while the worker is down" "linked already, from ${IP_OF[w1]}.*sudo rm $W1/data/twin" "$refusal"
check "the worker starts again" as_w1 w1 up -d
check_text "and is still the node" "^${IP_OF[w1]}$" "$(address)"
check "a reset of the clone, as advised, removes the mark" as_w1 clone reset --delete-volumes --yes
check "so it may join under another name" test ! -e "$WORK/clone/data/twin"
