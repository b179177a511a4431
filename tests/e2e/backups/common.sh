# common - what the labs of backups share. Sourced after lab.sh.
# shellcheck shell=bash disable=SC2154

# Puts restic into the PATH, with cheap keys in each folder that it creates.
quick_restic() {
    local real; real=$(command -v restic)
    mkdir "$WORK/quick"
    cat > "$WORK/quick/restic" << END
#!/bin/sh
case "\$1 \$2 \${RESTIC_REPOSITORY:-}" in *" init /"* | "init  /"*) ;; *) exec $real "\$@" ;; esac
$real "\$@" && exec $(command -v python3) $here/tests/e2e/backups/cheap_key.py $real "\$RESTIC_REPOSITORY"
END
    chmod +x "$WORK/quick/restic"; PATH=$WORK/quick:$PATH
}
t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # HOST WORD…
folder_of() { echo "$WORK/$CTL_HOST/data/volumes/$(ctl get pvc "$1" -o 'jsonpath={.spec.volumeName}')"; } # CLAIM
apply_text() { ctl apply -f - <<< "$1"; }
used_claim() { # NAME: a claim that a pod has used
    await 30 apply_text "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
    await 30 apply_text "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {restartPolicy: Never,
        volumes: [{name: d, persistentVolumeClaim: {claimName: $1}}],
        containers: [{name: c, image: busybox, command: ['true'], volumeMounts: [{name: d, mountPath: /d}]}]}}"
    await 60 ctl wait "pod/$1" '--for=jsonpath={.status.phase}=Succeeded'
    ctl delete "pod/$1" > /dev/null
}
last_name() { readlink "$WORK/$CTL_HOST/data/last-backup" | sed 's,.*/troupe-,,; s,\.backup.*,,'; }
# Two backups of one second would have one name.
next_second() { while [[ $(last_name) = *$(date -u +%Y%m%dT%H%M%SZ) ]]; do wait_s 0.1; done; }
# Starts SeaweedFS on the LAN, port 8333. Its sockets have fixed names in /tmp, so it gets a /tmp of its own.
start_s3() { # PROGRAM IDENTITIES-AS-JSON
    mkdir -p "$WORK/s3/data"; echo "$2" > "$WORK/s3/identities.json"
    # shellcheck disable=SC2016
    ip netns exec "$LAB-lan" unshare --mount sh -ec 'cd "$1"; exec 3< "$0"; mount -t tmpfs own /tmp; mkdir /tmp/s3; mount --no-canonicalize --bind . /tmp/s3
        cd /tmp/s3; exec /proc/self/fd/3 server -dir data -ip "$2" -s3 -s3.config identities.json -volume.max 30' \
        "$1" "$WORK/s3" "$NET.1" > "$WORK/s3.log" 2>&1 &
    JOBS+=($!)
}
