#!/usr/bin/env bash
# The fields of a pod that no other lab looks at: each has its effect in a container, or is refused with a reason.
# tests/data/pod_fields names the test of every field.
. "$(dirname "$0")/../lab.sh"
lab_m1
EXTRA=$WORK/m1/config/containerd-extra.toml
cat > "$EXTRA" << 'T'
[plugins.'io.containerd.grpc.v1.cri'.containerd.runtimes.own]
runtime_type = "io.containerd.runc.v2"
pod_annotations = [
  "lab.test/*", # they reach the OCI runtime
]
T
check "troupe up starts a cluster" m1_up
await 60 m1_ready || exit
await 60 ctl get serviceaccount default
mkdir "$WORK/host"; mkfifo "$WORK/host/pipe"
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: words}, data: {WORD: hello}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 1}]}}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: own}, handler: own}
Y
pod() { # NAME SPEC CONTAINER SCRIPT
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1, annotations: {${NOTES:-}}, labels: {io.kubernetes.pod.uid: other}}, spec: {restartPolicy: Never,
        terminationGracePeriodSeconds: 0, $2 containers: [{name: c, image: busybox, $3 command: [sh, -c], args: [\"$4\"]}]}}"
}
has() { ctl get pod "$1" -o "jsonpath={.status.$2}" | grep -E -- "$3"; } # POD FIELD REGEX
has_event() { ctl get events --field-selector "involvedObject.name=$1" | grep -E -- "$2"; }
says() { # POD WHAT REGEX
    until_true 60 has "$1" phase 'Succeeded|Failed' > /dev/null
    check_text "$2" "$3" "$(ctl logs "$1" | tr -d '\r' | paste -sd ' ')"
}
TOKEN=/var/run/secrets/kubernetes.io/serviceaccount/token
mounted() { echo "volumeMounts: [{name: v, mountPath: /v, ${1:-}}],"; }

pod names 'hostname: one, subdomain: db, setHostnameAsFQDN: true, shareProcessNamespace: true, automountServiceAccountToken: false, enableServiceLinks: false,
    securityContext: {supplementalGroups: [77], sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "7"}]},' \
    'workingDir: /tmp, tty: true, envFrom: [{configMapRef: {name: words}}], env: [{name: TWICE, value: $(WORD)$(WORD)}], terminationMessagePath: /last,
    securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL], add: [KILL]}},' \
    "echo host=\$(cat /proc/sys/kernel/hostname) first=\$(cat /proc/1/comm) in=\$PWD env=\$TWICE link=\$DB_PORT. port=\$(cat /proc/sys/net/ipv4/ip_unprivileged_port_start);
    tty; grep -E 'Groups|CapEff|NoNewPrivs' /proc/self/status; cat $TOKEN; touch /a; echo bye > /last"
pod host 'hostPID: true, hostIPC: true, serviceAccount: robot, volumes: [{name: v, hostPath: {path: '"$WORK"'/host}}],' "$(mounted 'mountPropagation: HostToContainer')" \
    "readlink /proc/self/ns/pid; readlink /proc/self/ns/ipc; grep ' /v ' /proc/self/mountinfo; echo link=\$DB_PORT; cut -d. -f2 $TOKEN | base64 -d 2> /dev/null"
pod files 'serviceAccountName: robot, volumes: [{name: d, downwardAPI: {defaultMode: 0, items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}},
    {name: p, projected: {sources: [{configMap: {name: words}}]}},
    {name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}],' \
    'env: [{name: PART, value: left}], volumeMounts: [{name: d, mountPath: /d}, {name: p, mountPath: /p}, {name: v, mountPath: /v}, {name: v, mountPath: /part, subPathExpr: $(PART)}],' \
    "cat /d/name /p/WORD; echo; stat -Lc %a /d/name; touch /part/f; ls /v/left; cut -d. -f2 $TOKEN | base64 -d 2> /dev/null"
pod user 'securityContext: {runAsUser: 1000},' '' 'httpd -p 80 && echo listens; cat /proc/sys/net/ipv4/ping_group_range'
NOTES='lab.test/word: hello, kubernetes.io/egress-bandwidth: 3M, kubernetes.io/ingress-bandwidth: 5M' pod slow 'runtimeClassName: own,' '' 'sleep 3600'
NOTES='kubernetes.io/egress-bandwidth: fast' pod fast '' '' 'echo runs'
cp "$here/scripts/image/wget" "$WORK/host"
pod wget "volumes: [{name: v, hostPath: {path: $WORK/host}}]," "$(mounted)" \
    'httpd -h /etc; /v/wget -qT 600 -O- 127.0.0.1/hostname; killall -STOP httpd; /v/wget --timeout=1 -qO- 127.0.0.1 2>&1'
# What add-ons expect of a node: kured, Longhorn and Cilium enter its mounts, Tailscale routes, Velero reads volumes.
pod enters 'hostPID: true,' 'securityContext: {privileged: true},' 'nsenter -m/proc/1/ns/mnt -- readlink /proc/self/ns/mnt'
pod router '' 'securityContext: {privileged: true},' 'test -c /dev/net/tun && true <> /dev/net/tun && echo opens; sysctl -w net.ipv4.ip_forward=1'
mkdir "$WORK/disk"
ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: own, accessModes: [ReadWriteOnce], capacity: {storage: 1Mi},
  local: {path: $WORK/disk}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}
Y
for claim in local-path own; do
    ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $claim},
        spec: {storageClassName: $claim, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
done
pod owner 'volumes: [{name: a, emptyDir: {}}, {name: b, persistentVolumeClaim: {claimName: local-path}}, {name: c, persistentVolumeClaim: {claimName: own}}],' \
    'volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: c, mountPath: /c}], readinessProbe: {exec: {command: [cat, /c/f]}, periodSeconds: 1},' \
    'echo one > /a/f; echo two > /b/f; echo three > /c/f; exec sleep 3600'
pod late 'activeDeadlineSeconds: 1,' '' 'sleep 3600'
pod windows 'os: {name: windows},' '' true
pod long "subdomain: $(printf 'a%.0s' {1..50}), setHostnameAsFQDN: true," '' true
pod remote 'volumes: [{name: v, fc: {wwids: [a]}}],' "$(mounted)" true
pod pages 'volumes: [{name: v, emptyDir: {medium: HugePages}}],' "$(mounted)" true
pod pipe "volumes: [{name: v, hostPath: {path: $WORK/host/pipe, type: FileOrCreate}}]," "$(mounted)" true
pod device 'volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}],' \
    'volumeDevices: [{name: v, devicePath: /dev/v}],' true

says names "hostname, subdomain and setHostnameAsFQDN" 'host=one.db.default.svc.cluster.local '
says names "shareProcessNamespace" ' first=pause '
says names "workingDir, env, envFrom, and no service links" ' in=/tmp env=hellohello link=\. '
says names "sysctls and tty" ' port=7 /dev/pts/0 '
says names "supplementalGroups, capabilities and allowPrivilegeEscalation" 'Groups:.* 77 .*CapEff:.0+20 NoNewPrivs:.1 '
says names "no token, and a read-only root" 'token.*No such file.*/a: Read-only file system'
check "terminationMessagePath" has names 'containerStatuses[0].state.terminated.message' '^bye$'
says host "hostPID and hostIPC" "^$(on m1 readlink /proc/self/ns/{pid,ipc} | tr '[]' .. | xargs) "
says host "mountPropagation" ' /v .* master:[0-9]+ '
says host "service links, and the older field for the account" 'link=tcp://.*"name":"robot"'
says files "downwardAPI with mode 0, projected, ephemeral, subPathExpr and the account" '^fileshello 0 f .*"name":"robot"'
says user "a user other than root may listen on port 80, and may ping" '^listens 0.2147483647$'
says wget "the wget of the stand-ins accepts a timeout, and keeps it" '^wget .*download timed out'
check "a handler of containerd-extra.toml runs a pod" until_true 60 has slow phase Running
check "and gets its annotations" on m1 sh -c "grep -q 'lab.test/word.:.hello' $WORK/m1/run/containerd/*.task/k8s.io/*/config.json"
check_text "the bandwidth is limited in both directions" '^rate 3Mbit rate 5Mbit$' "$(on m1 tc qdisc | grep -oE 'rate [0-9]+Mbit' | sort | xargs)"
says fast "a pod with an invalid bandwidth runs" '^runs$'
check "and has an event" until_true 60 has_event fast 'InvalidBandwidth.*egress-bandwidth'
check "activeDeadlineSeconds" until_true 60 has late reason DeadlineExceeded

says enters "a privileged pod enters the mounts of the node's first process" "^$(on m1 readlink /proc/1/ns/mnt | tr '[]' ..)$"
if [ -c /dev/net/tun ]; then says router "a privileged pod has /dev/net/tun, and may forward packets" '^opens .*ip_forward = 1$'; else skip "/dev/net/tun" "it is missing"; fi
await 60 has owner 'containerStatuses[0].ready' true
folder_of() { echo "$WORK/m1/kubelet/pods/$(ctl get pod "$1" -o 'jsonpath={.metadata.uid}')"; } # POD
check "a pod without volumes has a folder below the rootDir" test -d "$(folder_of slow)" -a ! -L "$(folder_of slow)"
VOLUMES=$(folder_of owner)/volumes/kubernetes.io
pod reader "volumes: [{name: a, hostPath: {path: $VOLUMES~empty-dir/a}}, {name: c, hostPath: {path: $VOLUMES~local-volume/disk}},
    {name: b, hostPath: {path: $VOLUMES~csi/$(ctl get pvc local-path -o 'jsonpath={.spec.volumeName}')/mount}}]," \
    'volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: c, mountPath: /c}],' 'cat /a/f /b/f /c/f'
says reader "an emptyDir, a local-path volume and a local one are at the paths of Kubernetes" '^one two three$'

check "another operating system is refused" until_true 60 has windows reason PodOSNotSupported
check "a host name that is too long" until_true 60 has_event long 'FQDN .* is too long'
check "a kind of volume that is not there" until_true 60 has_event remote 'FailedMount.*not supported'
check "huge pages" until_true 60 has_event pages 'FailedMount.*"HugePages" is not supported'
check "a hostPath of another type" until_true 60 has_event pipe 'FailedMount.*pipe is not a File$'
check "a folder as a block device" until_true 60 has_event device 'FailedMount.*volumeMode Filesystem, but is specified in volumeDevices'

ctl delete pods --all > /dev/null
sandboxes_are_gone() { finds_nothing on m1 pgrep -x pause && prints_nothing on m1 ctr -a "$WORK/m1/run/containerd.sock" -n k8s.io containers list -q; }
check "a label with the name of the runtime's own leaves no sandbox behind" until_true 60 sandboxes_are_gone
check "no folder of a pod stays below the rootDir" until_true 60 prints_nothing ls "$WORK/m1/kubelet/pods"
check "the data behind its links stay" test -s "$WORK/disk/f"

echo 'root = "/elsewhere"' > "$EXTRA"
on m1 kill "$(cut -d' ' -f1 "$WORK/m1/run/containerd.pid")"
names_mistake() { ctl get node m1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}' | grep 'extra.toml:1: root is refused'; }
check "the node names a mistake in containerd-extra.toml" until_true 60 names_mistake
check_text "so does the check of the configuration" 'extra.toml:1: root is refused' "$(cluster m1 upgrade --check 2>&1)"
rm "$EXTRA"
check "and is ready when it is corrected" until_true 60 m1_ready
