#!/usr/bin/env bash
# Objects made by the short forms of `create`, and what they then do in a cluster: quotas, roles,
# tokens, addresses, jobs, priorities, and a disruption budget that holds up a drain.
. "$(dirname "$0")/../lab.sh"
lab_m1_up

# ---- a schedule: its first job starts within a minute, while the rest is tested -----------------------------
check_text "a cron job is made" '^cronjob.batch/tick created$' "$(ctl create cronjob tick --image=busybox --schedule='* * * * *' -- date 2>&1)"

# ---- a deployment that a quota stops ------------------------------------------------------------------------
ctl create namespace small > /dev/null
check_text "a quota is made" '^resourcequota/pods created$' "$(ctl create quota pods --hard=pods=2 -n small 2>&1)"
check_text "with bad syntax it is not" 'expected <resource>=<value>' "$(ctl create quota bad --hard=pods -n small 2>&1)"
used() { [ "$(ctl get quota pods -n small -o jsonpath='{.status.used.pods}')" = "$1" ]; }
check "its status says that nothing is used" until_true 10 used 0
ctl create deployment web --image=busybox --replicas=4 -n small -- sleep 3600 > /dev/null
check "two pods fit into it" until_true 20 used 2
refused() { ctl get rs -n small -o jsonpath='{.items[0].status.conditions}' | grep -q 'exceeded quota: pods, requested: pods=1, used: pods=2, limited: pods=2'; }
check "the ReplicaSet's condition says why there are no more" until_true 10 refused
failed() { ctl get deployment web -n small -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].reason}' | grep -qx FailedCreate; }
check "and so does the Deployment's" until_true 10 failed
check_text "there are two pods" '^2$' "$(ctl get pods -n small -o name | wc -l)"
ctl patch quota pods -n small --type=merge -p '{"spec": {"hard": {"pods": "5"}}}' > /dev/null
check "a larger quota lets the others come" until_true 60 used 4
ctl delete namespace small --wait=false > /dev/null

# ---- priorities ---------------------------------------------------------------------------------------------
check_text "a priority class is made" 'priorityclass.*/high created' "$(ctl create priorityclass high --value=1000 --description=first 2>&1)"
ctl create -f - > /dev/null <<'Y'
apiVersion: v1
kind: Pod
metadata: {name: first}
spec:
  priorityClassName: high
  terminationGracePeriodSeconds: 0
  containers: [{name: c, image: busybox, command: [sleep, "3600"]}]
Y
check_text "a pod has its value" '^1000$' "$(ctl get pod first -o jsonpath='{.spec.priority}')"

# ---- rights -------------------------------------------------------------------------------------------------
ctl create serviceaccount reader > /dev/null
check_text "a role is made" 'role.*/pods created' "$(ctl create role pods --verb=get,list --resource=pods 2>&1)"
check_text "and bound" 'rolebinding.*/pods created' "$(ctl create rolebinding pods --role=pods --serviceaccount=default:reader 2>&1)"
token=$(ctl create token reader)
check_text "a token has three parts" '^[^.]+\.[^.]+\.[^.]+$' "$token"
troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
sed -n 's/.*certificate-authority-data: //p' "$WORK/admin.conf" | base64 -d > "$WORK/ca.crt"
with_token() { on m1 curl -sS --max-time 10 --cacert "$WORK/ca.crt" -H "Authorization: Bearer $token" "https://$IP:6443$1"; }
check_text "its bearer reads what the role allows" '"kind":"PodList"' "$(with_token /api/v1/namespaces/default/pods)"
check_text "and nothing else" 'User \\"system:serviceaccount:default:reader\\" cannot list resource \\"secrets\\"' \
    "$(with_token /api/v1/namespaces/default/secrets)"

# ---- addresses ----------------------------------------------------------------------------------------------
ctl create service clusterip db --tcp=5432 > /dev/null
address=$(ctl get service db -o jsonpath='{.spec.clusterIP}')
check_text "the address of a service is an object" "^$address +services/default/db *$" "$(ctl get ipaddress "$address" --no-headers 2>&1)"
ctl delete service db > /dev/null
check_text "it goes with the service" 'NotFound' "$(ctl get ipaddress "$address" 2>&1)"
check_text "the first service has one, too" ' services/default/kubernetes *$' "$(ctl get ipaddress --no-headers 2>&1)"

# ---- jobs ---------------------------------------------------------------------------------------------------
check_text "a job is made" '^job.batch/once created$' "$(ctl create job once --image=busybox -- echo "done" 2>&1)"
check "and completes" ctl wait --for=condition=complete job/once --timeout=40s
check_text "its log is what it printed" '^done$' "$(ctl logs job/once)"

# ---- a drain that a disruption budget holds up --------------------------------------------------------------
ctl create deployment web --image=busybox --replicas=2 -- sleep 3600 > /dev/null
check_text "a disruption budget is made" 'poddisruptionbudget.*/web created' "$(ctl create pdb web --selector=app=web --min-available=2 2>&1)"
check "the pods run" ctl rollout status deployment/web --timeout=40s
allows() { [ "$(ctl get pdb web -o jsonpath='{.status.currentHealthy} {.status.disruptionsAllowed}')" = "$1" ]; }
check "no pod may go" until_true 10 allows '2 0'
ctl drain m1 --force --ignore-daemonsets --grace-period=0 --timeout=60s > "$WORK/drain" 2>&1 & JOBS+=($!)
drain=$!
check "the drain waits" until_true 20 grep -q "violate the pod's disruption budget" "$WORK/drain"
check_text "both pods are still there" '^2$' "$(ctl get pods -l app=web --field-selector=status.phase=Running -o name | wc -l)"
ctl patch pdb web --type=merge -p '{"spec": {"minAvailable": 0}}' > /dev/null
wait $drain
check_text "with a budget that allows it, it ends" 'node/m1 drained' "$(cat "$WORK/drain")"
check_text "its pods wait for another node" '^2$' "$(ctl get pods -l app=web --field-selector=status.phase=Pending -o name | wc -l)"
ctl uncordon m1 > /dev/null
check "or for this one" ctl rollout status deployment/web --timeout=40s

# ---- the schedule -------------------------------------------------------------------------------------------
started() { ctl get jobs -o name | grep -q '^job.batch/tick-'; }
check "the cron job has started a job" until_true 65 started
