# shellcheck shell=bash
# bare - hosts whose root has only a static busybox, for the labs of the single file. Sourced after lab.sh.
# Such a host has Troupe in the usual folders. It sees $WORK/files at /files.

bare_new() { # sets FILE, the single file as the hosts see it
    local built
    lab_new
    built=$("$here/tests/build_single_file" "$BIN" 2> "$WORK/build.log") ||
        { not_ok "the single file is built"; tail -n 20 "$WORK/build.log" | sed 's/^/#   /'; exit 1; }
    install -D "$built" "$WORK/files/troupe"
    # shellcheck disable=SC2034
    FILE=/files/troupe BIN=/usr/local/bin
}
bare_add() { # HOST NUMBER
    local root=$WORK/$1/root
    host_add "$1" "$2"
    ends_without_cluster "Troupe runs in a root of its own"
    mkdir -p "$root"/{bin,dev,etc/troupe,files,old,proc,run,sys,tmp,var}
    chmod 1777 "$root/tmp"
    cp /bin/busybox "$root/bin"
    chroot "$root" /bin/busybox --install -s /bin
    cp "$WORK/resolv.conf" "$root/etc"
    echo 'root:x:0:0::/:/bin/sh' > "$root/etc/passwd"
    echo '127.0.0.1 localhost' > "$root/etc/hosts"
    printf 'kind: Kubelet\ncgroupRoot: /%s-%s\n%s\n' "$LAB" "$1" "${BARE_KUBELET-standInImages: true}" > "$root/etc/troupe/kubelet.yaml"
    lab_long_timeouts "$1"
    cp -r "$WORK/$1/config/." "$root/etc/troupe"
    mkdir -p "$root/var/lib/troupe"; touch "$root/var/lib/troupe/troupe.log"
    ln "$root/var/lib/troupe/troupe.log" "$WORK/$1" # where a failed lab finds it
    bare_enter "$1"
}
bare_enter() { # HOST: after each power-on
    # shellcheck disable=SC2016
    on "$1" sh -ec 'mount --make-rprivate /; mount --bind "$0" "$0"; cd "$0"
        for d in dev proc sys; do mount --rbind /$d $d; done
        mount --bind "$1" files; mount -t tmpfs -o mode=755 run run
        pivot_root . old; cd /; /bin/umount -l /old; /bin/mount --make-rshared /' "$WORK/$1/root" "$WORK/files"
    # On a machine with both versions of cgroups, masters get runc. Workers keep only version 1, and get crun.
    [[ $1 = m* ]] || bare "$1" umount /sys/fs/cgroup/unified 2> /dev/null || true
}
bare() { nsenter -t "${INIT_PID[$1]}" -m -u -i -n -p /bin/env -i PATH=/usr/local/bin:/bin "${@:2}"; } # HOST COMMAND…
# Prints the name of the folder from which the parent process runs, and that of the installed one.
# shellcheck disable=SC2016
bare_version() { bare "$1" sh -c 'readlink /proc/$(cat /run/troupe/troupe.pid 2> /dev/null)/exe | cut -d / -f 4; readlink /opt/troupe/current' | uniq; }
ctl_on() { bare "$1" troupectl "${@:2}"; }

# Prints a web server on each node, behind an Ingress.
bare_objects() {
    cat << 'Y'
{kind: DaemonSet, apiVersion: apps/v1, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
 template: {metadata: {labels: {app: web}}, spec: {tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0,
  containers: [{name: c, image: busybox, command: [sh, -c, 'echo hello > /tmp/index.html; exec httpd -f -p 8080 -h /tmp']}]}}}}
---
{kind: Service, apiVersion: v1, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 8080}]}}
---
{kind: Ingress, apiVersion: networking.k8s.io/v1, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 8080}}}}}
Y
}
bare_answers() { from_lan curl -fsS --max-time 2 "http://${IP_OF[$1]}/" | grep -x hello; } # HOST

# ---- files of other versions, beside FOLDER/troupe. The last 128 bytes of a file have its name. -------------------------
bare_end() { # FOLDER NAME [BYTES [ARCH]]
    local name arch bytes
    read -r _ _ name arch bytes < <(tail -c 128 "$1/troupe")
    printf '%-127s\n' "troupe-file 1 ${name%-*}-$2 ${4:-$arch} ${3:-$bytes}"
}
bare_rename() { { head -c -128 "$1/troupe"; bare_end "$1" "$2"; } | install /dev/stdin "$1/$2"; } # FOLDER NAME
# The file unpacks the good one under this name, and then runs SCRIPT in its folder.
bare_spoil() { # FOLDER NAME SCRIPT [ARCH]
    bare_rename "$1" "$2"; mv "$1/$2"{,.good}
    { printf '#!/bin/sh\ncd "$(/files/%s.good --unpack)" || exit\n%s\nexit\n' "$2" "$3"; bare_end "$1" "$2" 1 "${4:-}"; } > "$1/$2"
}
# shellcheck disable=SC2034 # a program that passes the checks before an upgrade, and then does not start
BARE_CRASHES='printf "#!/bin/sh\n[ \$1 = upgrade-step ] && echo ok" > bin/troupe'
