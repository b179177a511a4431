#!/usr/bin/env bash
# Kubernetes' client library for JavaScript, unmodified: client.mjs uses a cluster through it. An informer
# goes on when the gateway, and then the whole control plane, was killed.
here=$(cd "$(dirname "$0")/.." && pwd)
client=$("$here/../fetch_client" 2>&1) || { echo "ok 1 - a client library # SKIP $client"; echo 1..1; exit 0; }
. "$here/lab.sh"
lab_m1_up
troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
chmod 600 "$WORK/admin.conf"
cp "$here/tests/e2e/client.mjs" "$client/"
use() { on m1 env HOME="$WORK/m1" KUBECONFIG="$WORK/admin.conf" timeout 120 node "$client/client.mjs" "$@"; }

check "a deployment runs" ctl create deployment web --image=nginx --port=80
check "its pod is there" ctl rollout status deployment/web --timeout=50s
while read -r line; do
    if [[ $line = "ok "* ]]; then ok "${line#ok }"; else not_ok "${line#not ok }"; fi
done < <(use 2>&1)

# ---- an informer outlives what it follows -----------------------------------------------------------------
use follow > "$WORK/followed" 2>&1 & JOBS+=($!)
told() { grep -qx -- "$1" "$WORK/followed"; }
add() { until_true 20 ctl create configmap "$1" > /dev/null && until_true 20 told "+$1"; }
took=$(add first) && ok "an informer follows ($took ms)" || not_ok "an informer follows"
check "the gateway is killed" ctl chaos kill gateway/m1
took=$(add second) && ok "it goes on with the next gateway ($took ms)" || not_ok "it goes on with the next gateway"
check "the process is killed" on m1 kill -9 "$(pid_of main)"
took=$(add last) && ok "it goes on with the next process ($took ms)" || { not_ok "it goes on with the next process"; sed 's/^/#   /' "$WORK/followed"; }
