#!/usr/bin/env bash
# What only containerd 2 and runc 1.2 can do: user namespaces, mounts that are read-only all the way down, and
# groups without those of the image. test_containerd_2.sh runs this script with them.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
chmod 711 "$WORK" # a pod's root must reach its root file system below the run folder
echo 'ociRuntime: runc' >> "$WORK/m1/config/kubelet.yaml"
mkdir -p "$WORK/tree/below" && on m1 mount -t tmpfs below "$WORK/tree/below"
python3 "$here/tests/e2e/image_user.py" "$WORK/m1/data/images/"{busybox,grouped}.tar grouped 0 wheel:x:10:root
check "troupe up starts a cluster" m1_up
await 60 m1_ready && await 60 ctl get serviceaccount default || exit 1

pod() { # NAME SPEC CONTAINER
    ctl create -f - > /dev/null << Y
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0, $2
  containers: [{name: c, image: grouped, ${3:-} command: [sleep, "3600"]}]}}
Y
    check "pod $1 runs" ctl wait --for=condition=Ready "pod/$1" --timeout="$(limit_s 30)s"
}
inside() { ctl exec "$1" -- sh -c "$2" 2>&1 | xargs -d '\n' | tr -s ' ' | sed 's/^ //'; }

# ---- user namespaces --------------------------------------------------------------------------------------------------
pod first 'hostUsers: false, volumes: [{name: v, emptyDir: {}}],' 'volumeMounts: [{name: v, mountPath: /v}], securityContext: {procMount: Unmasked},'
check_text "its root is another user of the machine" '^0 1073741824 65536$' "$(inside first 'cat /proc/self/uid_map')"
check_text "who cannot open the kernel's settings for writing" 'Permission denied' "$(inside first 'true >> /proc/sys/kernel/core_pattern')"
check_text "it owns its volumes and reads its token" '^0 0 ey$' "$(inside first 'touch /v/file && stat -c "%u %g" /v/file && head -c 2 /var/run/secrets/kubernetes.io/serviceaccount/token')"
check "Troupe stops" troupe m1 down --run-dir "$WORK/m1/run"
check "and starts again" m1_up
pod second 'hostUsers: false,'
check_text "another pod has other users" '^0 1073807360 65536$' "$(inside second 'cat /proc/self/gid_map')"
ctl delete pod first > /dev/null

# ---- mounts and groups ------------------------------------------------------------------------------------------------
pod tree "volumes: [{name: v, hostPath: {path: $WORK/tree}}]," \
    'volumeMounts: [{name: v, mountPath: /top, readOnly: true}, {name: v, mountPath: /all, readOnly: true, recursiveReadOnly: Enabled}],'
check_text "a mount below a read-only one is writable" '^written$' "$(inside tree 'touch /top/below/file && echo written')"
check_text "unless that is recursiveReadOnly" 'Read-only file system' "$(inside tree 'touch /all/below/file')"
pod merged 'securityContext: {runAsUser: 0, runAsGroup: 5, supplementalGroups: [77]},'
check_text "a container has the groups of its image, too" '^5 10 77$' "$(inside merged 'id -G')"
pod strict 'securityContext: {runAsUser: 0, runAsGroup: 5, supplementalGroups: [77], supplementalGroupsPolicy: Strict},'
check_text "with the policy Strict a container has only the groups of its spec" '^5 77$' "$(inside strict 'id -G')"
