#!/usr/bin/env bash
# Pods whose containers end, fail, start slowly or ask for something special, on one machine. All of
# them start together; then each is looked at.
. "$(dirname "$0")/../lab.sh"
lab_m1
user_image() { python3 "$(dirname "$0")/../image_user.py" "$WORK/m1/data/images/busybox.tar" "$WORK/m1/data/images/$1.tar" "$1" "$2"; }
check "images with a user are made" user_image numbered 1234
check "by name, too" user_image named www-data
check "troupe up starts a cluster" m1_up
until_true 20 m1_ready > /dev/null || { not_ok "the node is Ready"; exit 1; }

pod() { # NAME SPEC-WITHOUT-CONTAINERS CONTAINER
    printf -- '---\napiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec:\n  terminationGracePeriodSeconds: 5\n%s\n  containers:\n  - name: c\n    image: busybox\n%s\n' "$1" "$2" "$3"
}
status() { ctl get pod "$1" -o jsonpath="{.status.containerStatuses[0].$2}"; }
status_is() { [ "$(status "$1" "$2")" = "$3" ]; }
ready() { await 40 status_is "$1" ready true; }
waits_for() { await 40 status_is "$1" state.waiting.reason "$2"; }
inside() { local name=$1; shift; ctl exec "$name" -- "$@" 2>&1; }
SLEEP='    command: [sleep, "3600"]'
{
    pod bytes '  volumes: [{name: v, emptyDir: {}}]' '    volumeMounts: [{name: v, mountPath: /v}]
    command: [sh, -c, "if mkdir /v/once; then printf \"bad\\377byte\" > /dev/termination-log; exit 3; fi; sleep 3600"]'
    pod logged '  restartPolicy: Never' '    terminationMessagePolicy: FallbackToLogsOnError
    command: [sh, -c, "echo first; echo last; exit 1"]'
    pod init '  initContainers:
  - {name: i, image: busybox, resources: {limits: {memory: 256Mi, cpu: 1}}, command: [sh, -c, "x=$(head -c 30000000 /dev/zero | tr \"\\0\" a); echo ${#x}"]}' '    resources: {limits: {memory: 16Mi, cpu: 5m}}
'"$SLEEP"
    pod sized '' '    resources: {requests: {cpu: 20m, memory: 35Mi}, limits: {memory: 45Mi}}
'"$SLEEP"
    pod dns '  dnsConfig: {nameservers: [192.0.2.53], options: [{name: ndots, value: "3"}]}' "$SLEEP"
    pod aliases '  hostNetwork: true
  hostAliases: [{ip: 192.0.2.7, hostnames: [seven]}]' "$SLEEP"
    pod numbered '  securityContext: {runAsNonRoot: true}' "$SLEEP" | sed 's/image: busybox/image: numbered/'
    pod named '  securityContext: {runAsNonRoot: true}' "$SLEEP" | sed 's/image: busybox/image: named/'
    pod group '  securityContext: {runAsGroup: 7}' "$SLEEP"
    printf -- '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: words}\ndata: {text: first}\n'
    pod mapped '  volumes: [{name: m, configMap: {name: words}}]' '    volumeMounts: [{name: m, mountPath: /m}]
'"$SLEEP"
    pod root '  securityContext: {runAsNonRoot: true}' "$SLEEP"
    pod probed '' '    livenessProbe: {exec: {command: ["true"]}, periodSeconds: 1, failureThreshold: 1}
'"$SLEEP"
    pod slow '' '    livenessProbe: {exec: {command: [sleep, "9"]}, periodSeconds: 1, failureThreshold: 1}
'"$SLEEP"
    pod refused '' '    readinessProbe: {httpGet: {port: 81, path: /up}, periodSeconds: 1}
'"$SLEEP"
    pod late '' '    readinessProbe: {tcpSocket: {port: 82}, periodSeconds: 600}
    command: [sh, -c, "sleep 4; exec httpd -f -p 82"]'
    pod starting '' '    startupProbe: {tcpSocket: {port: 81}, periodSeconds: 600, failureThreshold: 2}
    livenessProbe: {tcpSocket: {port: 82}, failureThreshold: 1}
    command: [sh, -c, "sleep 2; exec httpd -f -p 81"]'
    pod hook '' '    lifecycle: {postStart: {exec: {command: [sh, -c, "sleep 4; touch /hooked"]}}}
'"$SLEEP"
    pod badhook '' '    lifecycle: {postStart: {exec: {command: ["false"]}}}
    command: [sh, -c, "trap \"echo asked > /dev/termination-log; exit 0\" TERM; while :; do sleep 0.1; done"]'
    pod full '  volumes: [{name: v, emptyDir: {sizeLimit: 1Mi}}]' '    volumeMounts: [{name: v, mountPath: /v}]
    command: [sh, -c, "head -c 3000000 /dev/zero > /v/file; sleep 3600"]'
    pod wordy '' '    resources: {limits: {ephemeral-storage: 1Mi}}
    command: [sh, -c, "head -c 3000000 /dev/zero | tr \"\\0\" a | fold; sleep 3600"]'
    pod memory '  volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 1Mi}}]' '    volumeMounts: [{name: v, mountPath: /v}]
'"$SLEEP"
    pod nopull '' "$SLEEP" | sed 's/image: busybox/image: nowhere\n    imagePullPolicy: Never/'
} > "$WORK/pods.yaml"
check "all pods are accepted" ctl create -f "$WORK/pods.yaml"
check "a job is accepted" ctl create job once --image=busybox -- echo "done"
check "and a cron job" ctl create cronjob yearly --image=busybox --schedule=@yearly -- sh -c 'exit 3'
check "whose job starts at once when asked" ctl create job now --from=cronjob/yearly

# ---- hooks ------------------------------------------------------------------------------------------
ready hook; check "a container is ready after its postStart hook" ctl exec hook -- ls /hooked
asked() { ctl get pod badhook -o jsonpath='{.status.containerStatuses[0]}' | grep -q asked; }
check "a failed hook stops its container with TERM" until_true 30 asked
check_text "and an event says so" "PostStartHook failed" "$(ctl describe pod badhook)"

# ---- ends -------------------------------------------------------------------------------------------
check "a container that wrote bytes of no text is restarted and ready" ready bytes
check_text "its message is repaired" "^bad.+byte 3$" "$(status bytes lastState.terminated.message) $(status bytes lastState.terminated.exitCode)"
failed() { [ "$(ctl get pod logged -o jsonpath='{.status.phase}')" = Failed ]; }
await 20 failed
check_text "the log's end is a message without prefixes" "^first last $" "$(status logged state.terminated.message | tr '\n' ' ')"

# ---- jobs -------------------------------------------------------------------------------------------
check "a job completes" ctl wait --for=condition=complete job/once --timeout=40s
check_text "and is shown so" "^once +Complete +1/1 " "$(ctl get job once)"
check_text "its pod's log is its own" "^done$" "$(ctl logs job/once)"
check_text "a cron job's job belongs to it" "^Controlled By: +CronJob/yearly$" "$(ctl describe job now)"

# ---- limits, names, users ---------------------------------------------------------------------------
check "an init container may use more than the containers after it" ready init
ready dns; check_text "a dnsConfig adds to the cluster's name server" 'nameserver 10\.96\.0\.10 .*nameserver 192\.0\.2\.53 .*ndots:3' "$(inside dns cat /etc/resolv.conf | tr '\n' ' ')"
ready aliases; check_text "host aliases count on the host network" "192.0.2.7.seven" "$(inside aliases cat /etc/hosts)"
ready numbered; check_text "an image's numeric user passes runAsNonRoot" "uid=1234 gid=0" "$(inside numbered id)"
ready group; check_text "runAsGroup alone is enough" "uid=0.* gid=7" "$(inside group id)"
waits_for root CreateContainerConfigError; check_text "an image that runs as root does not" "image will run as root" "$(status root state.waiting.message)"
waits_for named CreateContainerConfigError; check_text "a named user cannot be verified" "non-numeric user \(www-data\)" "$(status named state.waiting.message)"
waits_for nopull ErrImageNeverPull; check_text "logs names the reason of a waiting container" 'waiting to start: ErrImageNeverPull' "$(ctl logs nopull 2>&1)"

# ---- what they use ----------------------------------------------------------------------------------
check_text "top shows each container's memory and processor time" '^dns +[a-z]+ +[0-9]+m +[0-9]+Mi$' "$(ctl top pod dns --containers --no-headers)"
check_text "… and those of the node" '^m1 +[0-9]+m +[0-9]+% +[1-9][0-9]*Mi +[0-9]+%$' "$(ctl top node --no-headers)"

troupe m1 kubeconfig --data "$WORK/m1/data" > "$WORK/admin.conf"
for part in certificate-authority client-certificate client-key; do awk -v k="$part-data:" '$1 == k {print $2}' "$WORK/admin.conf" | base64 -d > "$WORK/$part"; done
page() { on m1 curl -sS --max-time 10 --cacert "$WORK/certificate-authority" --cert "$WORK/client-certificate" --key "$WORK/client-key" "https://$IP:6443/api/v1/nodes/m1/proxy/$1"; }
check_text "the node has a page with cAdvisor's names" '^container_memory_working_set_bytes\{container="c",id="/.+/kubepods/.+",image="[^"]*busybox[^"]*",name="[0-9a-f]+",namespace="default",pod="dns"\} [1-9][0-9]+ [0-9]+$' "$(page metrics/cadvisor)"
check_text "… which counts what a pod receives" '^container_network_receive_bytes_total\{container="",.*pod="dns",interface="eth0"\} [1-9]' "$(page metrics/cadvisor)"
check_text "… and one for a metrics server" '^container_cpu_usage_seconds_total\{container="c",namespace="default",pod="dns"\} [0-9.e-]+ [0-9]+$' "$(page metrics/resource)"
check_text "troupectl prints such pages, too" '^kubelet_node_name\{node="m1"\} 1$' "$(ctl get --raw /api/v1/nodes/m1/proxy/metrics)"
check_text "… and says when there is none" 'error: 404 page not found' "$(ctl get --raw /api/v1/nodes/m1/proxy/nothing 2>&1)"
check_text "… and statistics" '"podRef":\{"name":"dns",' "$(page stats/summary)"
check_text "… for those with the right to it" 'cannot get resource \\"nodes/proxy\\"' "$(on m1 curl -sS --cacert "$WORK/certificate-authority" "https://$IP:6443/api/v1/nodes/m1/proxy/pods")"
check_text "another page is not there" 'not found' "$(page nothing)"

# ---- disk space -------------------------------------------------------------------------------------
reason() { ctl get pod "$1" -o jsonpath='{.status.phase} {.status.reason}: {.status.message}'; }
evicted() { [[ $(reason "$1") == "Failed Evicted: "* ]]; }
await 60 evicted full; check_text "a pod whose volume grows too large is evicted" '^Failed Evicted: Usage of EmptyDir volume "v" exceeds the limit "1Mi"\. $' "$(reason full)"
await 60 evicted wordy; check_text "and one that logs too much" '^Failed Evicted: Pod ephemeral local storage usage exceeds the total limit of containers 1Mi\. $' "$(reason wordy)"
has_no_volumes() { local uid; uid=$(ctl get pod full -o jsonpath='{.metadata.uid}') && [ ! -e "$WORK/m1/data/pods/$uid/volumes" ]; }
check "its volumes are deleted, the pod stays" until_true 20 has_no_volumes
ready memory; check_text "a volume in memory has its size" '^tmpfs +1024 ' "$(inside memory df -k /v)"

# ---- files of ConfigMaps ----------------------------------------------------------------------------
check_text "a pod reads a ConfigMap" '^first$' "$(ready mapped; inside mapped cat /m/text)"
ctl patch configmap words --type=merge -p '{"data": {"text": null, "other": "second"}}' > /dev/null
changed() { [ "$(inside mapped sh -c 'ls /m; cat /m/other')" = "$(printf 'other\nsecond')" ]; }
check "and its changes while it runs" until_true 45 changed
check_text "all at once, through one link" '^\.\.data/other$' "$(inside mapped readlink /m/other)"

# ---- sizes ------------------------------------------------------------------------------------------
resize() { ctl patch pod sized --subresource=resize -p "{\"spec\": {\"containers\": [{\"name\": \"c\", \"resources\": $1}]}}" 2>&1; }
limit_is() { [ "$(inside sized sh -c 'cat /sys/fs/cgroup/memory/memory.limit_in_bytes /sys/fs/cgroup/memory.max 2> /dev/null; true')" = "$1" ]; }
ready sized; before=$(status sized containerID)
check_text "a running pod is resized" 'pod/sized patched' "$(resize '{"requests": {"cpu": "30m"}, "limits": {"memory": "50Mi"}}')"
check "its container has the new limit" until_true 10 limit_is 52428800
check_text "and is the same one" "^${before:-none} 0 .*\"cpu\":\"30m\"" "$(status sized containerID) $(status sized restartCount) $(status sized resources.requests)"
resize '{"requests": {"memory": "8Ki"}, "limits": {"memory": "8Ki"}}' > /dev/null
error_of() { ctl get pod sized -o jsonpath='{.status.conditions[?(@.type=="PodResizeInProgress")].message}'; }
says_error() { [ -n "$(error_of)" ]; }
await 10 says_error; check_text "less memory than it uses is no size for it" 'memory limit \(8192\) below current usage' "$(error_of)"
check "it runs on as before" limit_is 52428800

# ---- probes -----------------------------------------------------------------------------------------
check "a container that begins to listen does not wait for the next period" ctl wait --for=condition=Ready pod/late --timeout=60s
check_text "a startup probe keeps its period, and so holds the liveness probe back" '^false 0$' "$(status starting started) $(status starting restartCount)"
check_text "a failed probe says why" 'Readiness probe failed: Get "http://[0-9.]+:81/up": dial tcp [0-9.]+:81: connect: connection refused' "$(ctl describe pod refused)"
check_text "a command that takes too long fails" 'Liveness probe failed: command timed out: "sleep 9" timed out after 1s' "$(ctl describe pod slow)"
ready probed
before=$(status probed containerID)
containerd=$(on m1 cut -d' ' -f1 "$WORK/m1/run/containerd.pid")
check "containerd is killed" on m1 kill -9 "$containerd"
await 20 inside probed true
wait_s 4
check_text "containers with probes outlive it" "^${before:-none} 0$" "$(status probed containerID) $(status probed restartCount)"

# ---- volumes that outlive pods ----------------------------------------------------------------------
{
    printf 'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}\n'
    pod writer '  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]' '    volumeMounts: [{name: v, mountPath: /v}]
    command: [sh, -c, "echo kept > /v/file; sleep 3600"]'
} > "$WORK/claim.yaml"
pod reader '  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]' '    volumeMounts: [{name: v, mountPath: /v}]
'"$SLEEP" > "$WORK/reader.yaml"
ctl create -f "$WORK/claim.yaml" > /dev/null
check "a pod gets a volume for its claim" ready writer
await 5 inside writer cat /v/file
check "it is deleted" ctl delete pod writer
ctl create -f "$WORK/reader.yaml" > /dev/null; ready reader
check_text "the next pod finds what it wrote" '^kept$' "$(inside reader cat /v/file)"
ctl delete pod reader > /dev/null; ctl delete pvc data > /dev/null
no_volumes() { prints_nothing ls "$WORK/m1/data/volumes" && prints_nothing ctl get pv -o name; }
check "the volume goes with its claim" until_true 20 no_volumes

# ---- the order of reports ---------------------------------------------------------------------------
pod result '  restartPolicy: Never' '    command: [sh, -c, "until [ -e /end ]; do sleep 0.1; done; printf 42 > /dev/termination-log"]' | ctl create -f - > /dev/null
ready result
check "the node reads files slowly" ctl chaos delay host/m1 --delay 1s --for 5s
inside result touch /end > /dev/null
await 40 status_is result state.terminated.exitCode 0
check_text "the first report of a container's end has its message" '^42$' "$(status result state.terminated.message)"
