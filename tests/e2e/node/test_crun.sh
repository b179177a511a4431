#!/usr/bin/env bash
# Runs labs on hosts that have crun beside runc. With containerd 2 a node must not choose a crun that is too old for it.
here=$(cd "$(dirname "$0")/../../.." && pwd)
"$here/tests/fetch_crun" > /dev/null || { echo "ok - crun # SKIP its package cannot be downloaded"; exit 0; }
export LAB_CRUN=1 PATH=/usr/local/sbin:$PATH
logs=${LOG_DIR:-$here/build/log/labs/test_crun}

(
    LOG_DIR=$logs/choice
    . "$here/tests/e2e/lab.sh"
    lab_m1_up
    check_text "the node chooses crun" 'container runtime: crun' "$(cat "$WORK/m1/data/troupe.log")"
) || exit
code=0
for name in pods pod_life; do LOG_DIR=$logs/$name bash "$here/tests/e2e/node/test_$name.sh" || code=1; done
LOG_DIR=$logs/containerd_2 bash "$here/tests/e2e/node/test_containerd_2.sh" pod_rules || code=1
exit $code
