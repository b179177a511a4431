#!/usr/bin/env bash
# The single file on a root that has only busybox: from the file to a pod behind an Ingress, and away again.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/bare.sh
. "$here/tests/e2e/bare.sh"
bare_new
bare_add m1 11
export CTL_HOST=m1
ROOT=$WORK/m1/root
m1() { bare m1 "$@" 2>&1; }
as_user() { nsenter -t "${INIT_PID[m1]}" -m -u -i -n -p -S 1000 -G 1000 /bin/env -i PATH=/bin "$@" 2>&1; }

# ---- an ordinary user -------------------------------------------------------------------------------------------
ln -s troupe "$WORK/files/troupectl"
check_text "troupe dev runs without root and without a home" '^default +Active' "$(as_user "$FILE" dev -- troupectl get namespace default)"
check "its command gets no tools of a node" as_user "$FILE" dev -- sh -c 'which containerd; [ $? = 1 ]'
check_text "under the name troupectl the file is the client" 'Client Version' "$(as_user /files/troupectl version --client)"
check_text "it lists its parts" '^containerd	2\.[^	]+	Apache-2.0	containerd ' "$(as_user "$FILE" version --parts)"
with_haproxy() { as_user "$FILE" version --parts | sed -E "s/^(haproxy.)[^\t]+/\1$1/" | "$here/scripts/check-parts" 2>&1; echo "exit $?"; }
check_text "the build refuses a part that is too old" 'needs haproxy 3.0 or later, and has 2.6.12 .*exit 1$' "$(with_haproxy 2.6.12-1 | xargs)"
check_text "and warns of one that was not tested" 'haproxy 3.99.1 was not tested.* exit 0$' "$(with_haproxy 1:3.99.1+ds-1 | xargs)"
check "but not of a patch release" prints_no_line haproxy with_haproxy 3.0.99-1
rm "$ROOT"/tmp/troupe-programs-1000/*/lib/libzmq*
check_text "a file that was cleaned away is unpacked again" '^troupe [0-9]' "$(as_user "$FILE" version)"
chmod 777 "$ROOT/tmp/troupe-programs-1000"
check_text "a folder that others can write to is not used" 'not a private folder' "$(as_user "$FILE" version)"

# ---- damaged files ------------------------------------------------------------------------------------------------
head -c 9000000 "$WORK/files/troupe" > "$WORK/files/short"
cp "$WORK/files/troupe" "$WORK/files/flipped"
printf damage | dd of="$WORK/files/flipped" bs=1 seek=9000000 conv=notrunc status=none
chmod +x "$WORK/files/short"
check_text "an incomplete file says so" 'this file is incomplete' "$(m1 /files/short install)"
check_text "so does a damaged one" 'this file is damaged' "$(m1 /files/flipped install)"
m1 mount -t tmpfs -o size=200m small /old
check_text "a disk that would be nearly full is not used" 'needs [0-9]+ MiB of free space' "$(m1 env TROUPE_PROGRAMS=/old "$FILE" install)"
check_empty "none of them has left anything" bare m1 find /opt/troupe /old -mindepth 1

# ---- settings that this machine cannot follow -----------------------------------------------------------------------
printf 'nodeIP: %s\nbackupRecipients: [age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p]\n' "$NET.99" > "$ROOT/etc/troupe/config.yaml"
said=$(m1 env TROUPE_PROGRAMS=/tmp/other "$FILE" check --master)
check_text "check finds an address that the machine lacks" "^FAILED .*address $NET.99.* nodeIP in config.yaml" "$said"
check_text "and that backups need age" '^warning .*backupRecipients: the program age is missing' "$said"
rm "$ROOT/etc/troupe/config.yaml"

# ---- from the file to an answer -------------------------------------------------------------------------------------
start=$(now_ms)
check_text "install says what to start without systemd" 'run ./usr/local/bin/troupe up. at each boot' "$(m1 "$FILE" install)"
check "troupe up starts a cluster" m1 troupe up -d
bare_objects | ctl create -f - > /dev/null
check "a pod answers through an Ingress" until_true 60 bare_answers m1
check_time "from the file to that answer" $(($(now_ms) - start)) 5000
check_text "a join as a master says how to give this cluster up" 'reset --delete-data' \
    "$(m1 troupe join 127.0.0.1 --token abcdef.0123456789abcdef --ca-hash sha256:0 --master)"
check_text "HAProxy runs without root, although the machine has no account for it" '^Uid:	65523' \
    "$(m1 sh -c 'cat /proc/$(pidof haproxy | cut -d " " -f 1)/status')"
# A short-lived process may have ended since pidof, and has no environment then.
tunables() { # PROGRAM…
    m1 sh -c 'for p in $(pidof "$@"); do
        all=$(cat /proc/$p/environ 2> /dev/null | tr "\0" "\n")
        [ -z "$all" ] || echo "$all" | grep ^GLIBC_ || echo none
    done' sh "$@" | sort -u | xargs
}
m1 troupe down > /dev/null; m1 env GLIBC_TUNABLES=glibc.malloc.hugetlb=1 troupe up > /dev/null & # as under systemd
await 60 ctl get nodes
check_text "Troupe, containerd and the shims get no huge pages" '^(GLIBC_TUNABLES=[^ ]*hugetlb=0 ?)+$' \
    "$(tunables troupe containerd containerd-shim-runc-v2)"
check_text "pods keep their own default" '^none$' "$(tunables httpd pause)"
check "an ordinary user runs the installed client" as_user /usr/local/bin/troupectl version --client
check "a CronJob may have a time zone" ctl create -f - << 'Y'
{kind: CronJob, apiVersion: batch/v1, metadata: {name: night}, spec: {schedule: "0 3 29 2 *", timeZone: US/Eastern,
 jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}}}
Y
ctl create -f - > /dev/null << 'Y'
{kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: data}, spec: {storageClassName: local-sized, accessModes: [ReadWriteOnce],
 resources: {requests: {storage: 16Mi}}}}
---
{kind: Pod, apiVersion: v1, metadata: {name: db}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],
 containers: [{name: c, image: busybox, command: [sh, -c, 'trap "echo closed >> /v/file; exit" TERM; sleep 10000 & wait'],
  ports: [{containerPort: 1, hostPort: 8001}], volumeMounts: [{name: v, mountPath: /v}]}]}}
---
{kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, metadata: {name: closed}, spec: {podSelector: {matchLabels: {app: other}}}}
Y
check "a pod with a host port writes to a sized volume" until_true 60 ctl exec db -- sh -c 'echo kept > /v/file'
check "and reaches a Service by its name" until_true 60 ctl exec db -- timeout 3 wget -q -O - http://web:8080/
# The standard plugin connects the first pod, and puts the MAC addresses into its result.
check "troupe-cni has connected a later pod" bare m1 sh -c 'grep -L \"mac\" /var/lib/cni/results/troupe-* | grep .'
check "troupe check finds no fault" m1 troupe check

# ---- away, and back -------------------------------------------------------------------------------------------------
check_text "a file in another folder does not uninstall it" 'installed in /opt/troupe' "$(m1 env TROUPE_PROGRAMS=/tmp/other "$FILE" uninstall --yes)"
check_text "uninstall asks first" 'nothing was changed' "$(m1 troupe uninstall < /dev/null)"
echo 'maxPods: many' > "$ROOT/etc/troupe/config.yaml"
check_text "with a mistake in the settings it stops nothing" '^troupe uninstall: nothing was changed: .*maxPods' "$(m1 troupe uninstall --yes)"
rm "$ROOT/etc/troupe/config.yaml"
mkdir "$ROOT/opt/troupe/mine"
said=$(m1 troupe uninstall --yes)
check_text "it says where the volumes stay" '^  volumes +/var/lib/troupe/volumes$' "$said"
check "and names no option that it lacks" prints_no_line --delete-volumes echo "$said"
check_text "only another program's folder is left" '^mine$' "$(find "$ROOT"/{opt/troupe,usr/local/bin} -mindepth 1 -printf '%f')"
check "no process is left" until_true 30 finds_nothing m1 pidof troupe containerd haproxy httpd pause
check "it is installed again" m1 "$FILE" install
check "and starts" m1 troupe up -d
check "with the data of before" until_true 60 ctl exec db -- grep kept /v/file
check "which the pod had closed in order" ctl exec db -- grep closed /v/file

# ---- on another disk --------------------------------------------------------------------------------------------------
m1 sh -c 'troupe down; rmdir /opt/troupe/mine; mv /opt/troupe /var/programs; ln -s /var/programs /opt/troupe' > /dev/null
check "programs that were moved behind a link are uninstalled" m1 troupe uninstall --yes
check_empty "with their commands" find "$ROOT"/{var/programs,usr/local/bin} -mindepth 1
check "and the link serves the next installation" m1 "$FILE" install
