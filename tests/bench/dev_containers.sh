#!/usr/bin/env bash
# dev_containers - measures `troupe dev --containers` with three nodes, as an ordinary user and with the image at hand.
#
#   sudo tests/bench/dev_containers.sh [ROUNDS]     5 unless said; medians are printed
#
# The time ends when a pod's web server has answered through `exec`. The memory is the PSS of all processes 5 s later.
# shellcheck disable=SC2016
. "$(dirname "$0")/../e2e/lab.sh"
. "$here/tests/e2e/dev.sh"
. "$here/tests/e2e/rootless.sh"
allow_containers; give_images pause busybox
ANSWERS='troupectl run p --image=busybox -- httpd -f -h /etc
    until troupectl exec p -- wget -qO- http://127.0.0.1/hostname; do sleep 0.02; done'
pss_mib() { on h1 sh -c 'for p in $(ps -eo uid=,pid= | awk "\$1 { print \$2 }"); do cat /proc/$p/smaps_rollup; done 2> /dev/null' | awk '/^Pss:/ { kib += $2 } END { print int(kib / 1024) }'; }
median() { sort -n "$1" | awk '{ at[NR] = $1 } END { print at[int((NR + 1) / 2)] }'; } # FILE

for ((round = 0; round < ${1:-5}; round++)); do
    began=$(now_ms)
    user troupe dev --containers --name bench > /dev/null 2>&1 || exit
    user timeout 60 sh -ec 'eval "$(troupe dev env bench)"; '"$ANSWERS" > /dev/null 2>&1 || exit
    echo $(($(now_ms) - began)) >> "$WORK/times"
    wait_s 5; pss_mib >> "$WORK/sizes"
    user troupe dev delete bench > /dev/null
done
echo "three nodes and a pod that answers: $(median "$WORK/times") ms, $(median "$WORK/sizes") MiB"
