#!/usr/bin/env bash
# A HorizontalPodAutoscaler on real containers: pods that use their processor time get more of them,
# and fewer once they are idle.
. "$(dirname "$0")/../lab.sh"
lab_m1_up

# Each pod is busy until it has a file /quiet.
ctl create -f - > /dev/null <<'Y'
apiVersion: apps/v1
kind: Deployment
metadata: {name: busy}
spec:
  selector: {matchLabels: {app: busy}}
  template:
    metadata: {labels: {app: busy}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: c
        image: busybox
        command: [sh, -c, 'until [ -e /quiet ]; do :; done; sleep 3600']
        resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}
Y
check_text "autoscale makes an autoscaler" 'horizontalpodautoscaler.*/busy autoscaled' "$(ctl autoscale deployment busy --min=1 --max=3 --cpu-percent=30 2>&1)"
ctl patch hpa busy --type=merge -p '{"spec": {"behavior": {"scaleDown": {"stabilizationWindowSeconds": 0}}}}' > /dev/null
check "the first pod runs" ctl rollout status deployment/busy --timeout=40s

replicas() { [ "$(ctl get deployment busy -o jsonpath='{.spec.replicas}')" = "$1" ]; }
hpa() { ctl get hpa busy -o jsonpath="$1"; }
check "a busy pod gets others beside it" until_true 90 replicas 3
check_text "its use was measured" '^1[0-9][0-9]$|^2[0-9][0-9]$' "$(hpa '{.status.currentMetrics[0].resource.current.averageUtilization}')"
check_text "the autoscaler says what it went by" 'calculate a replica count from cpu resource utilization' "$(hpa '{.status.conditions[?(@.type=="ScalingActive")].message}')"
check_text "and that there may be no more" '^TooManyReplicas$' "$(hpa '{.status.conditions[?(@.type=="ScalingLimited")].reason}')"
told() { ctl describe hpa busy | grep -q "$1"; }
check "an event tells the reason" until_true 5 told 'New size: 3; reason: cpu resource utilization (percentage of request) above target'

check "the others run" ctl rollout status deployment/busy --timeout=40s
for pod in $(ctl get pods -l app=busy -o name); do ctl exec "$pod" -- touch /quiet; done
check "idle pods go" until_true 120 replicas 1
check "an event tells that, too" until_true 5 told 'New size: 1; reason: All metrics below target'

ctl autoscale deployment busy --name=second --min=1 --max=5 --cpu-percent=1 > /dev/null
is_stopped() { [ "$(ctl get hpa "$1" -o 'jsonpath={.status.conditions[?(@.type=="ScalingActive")].reason}')" = AmbiguousSelector ]; }
check "a second autoscaler of these pods does not act" until_true 30 is_stopped second
