#!/usr/bin/env bash
# What earlier releases stored and understood: today's programs open their data folders, snapshots, backups and
# repositories, have every object as that release printed it, and run their manifests (tests/data/released/README.md).
# Whole clusters run only on the data of those that match RELEASED_CLUSTERS. RELEASED names another folder of releases.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../backups/common.sh"
lab_m1
released=${RELEASED:-$here/tests/data/released}
DATA=$WORK/m1/data

# Store and API server alone: controllers and a kubelet would change the objects.
cat > "$WORK/still.yaml" <<'YAML'
kind: Topology
processes:
- name: main
  dispatchers:
  - name: disk
    actors:
    - {role: disk, name: "${node}", set: {dataDir: "${data}/store", member: "${node}"}}
  - name: store
    actors:
    - {role: store, name: "${node}", set: {dataDir: "${data}/store", member: "${node}"}}
  - name: api
    actors:
    - {role: apiserver, name: "${node}"}
  listen:
  - {endpoint: "ipc://${run}/troupe.sock", mode: "0660", principal: admin}
  - {endpoint: "ipc://${run}/parts/main.sock", principal: part}
YAML
down() { troupe m1 down --run-dir "$WORK/m1/run"; }
own_settings() { # a restore would bring those of the recorded machine
    lab_kubelet m1; lab_long_timeouts m1
    echo '{backupInterval: 0s}' > "$WORK/m1/config/config.yaml"
}
new_data() {
    check "$release: the machine is emptied" t m1 reset --yes --delete-data --delete-volumes --cgroup-root "/$LAB-m1"
    rm -rf "${DATA:?}"/{store,pki,volumes,last-start.yaml,in-use} "$WORK/m1/config/data-folders"
    own_settings
}
has_all_objects() { # [OPTION] of released_objects.py
    local kinds; kinds=$(basename -s .json "$WORK"/objects/*.json | paste -sd ,)
    ctl get "$kinds" -A -o json | "$here/tests/e2e/cluster/released_objects.py" "$WORK/objects" "$@"
}
serves() { from_lan curl -sf --max-time 1 "http://$IP:30080/" > /dev/null; } # the manifest's service web
check_serves() { # WHAT
    if until_true 60 serves > /dev/null; then ok "$release: $1"; else not_ok "$release: $1"; ctl get pods -A | sed 's/^/#   /'; fi
}
apply_manifests() {
    local name
    for name in manifest custom more; do
        [ ! -e "$folder/$name.yaml" ] || until_true 30 ctl apply -f "$folder/$name.yaml" || return
    done
    ctl apply --dry-run=server -f "$folder/configs/examples"
}

check_files() {
    local file
    tar -xzf "$folder/store.tar.gz" --no-same-owner -C "$DATA"
    check "$release: its data folder is sound" troupe m1 store check "$DATA/store"
    check "$release: its data folder is opened" m1_up -f "$WORK/still.yaml"
    check "$release: … with all objects" has_all_objects
    down > /dev/null; new_data
    for file in store.snap cluster.backup; do
        [ -e "$folder/$file" ] || continue
        check "$release: $file is restored" t m1 snapshot restore "$folder/$file" --node m1
        check "$release: … and opened" m1_up -f "$WORK/still.yaml"
        check "$release: … with all objects" has_all_objects --restored
        down > /dev/null; new_data
    done
}

check_cluster_on_data() {
    tar -xzf "$folder/store.tar.gz" --no-same-owner -C "$DATA"
    check "$release: the whole cluster starts on its data" m1_up -f @all-in-one
    check_serves "its service answers"
    [ "$release" != 69f21e4 ] || check_text "$release: it gets no new network feature" '^off off off routes off$' \
        "$(ctl get configmap troupe-network -n kube-system -o 'jsonpath={.data.loadBalancer} {.data.ingress} {.data.policies} {.data.podNetwork} {.data.kubeletPort}')"
    check "$release: its manifests are applied" apply_manifests
    check_agreement
    down > /dev/null; new_data
}

check_restores() {
    if [ -e "$folder/cluster.backup" ]; then
        check "$release: its backup brings the cluster back" t m1 restore "$folder/cluster.backup" --node-ip "$IP" --yes
        check_serves "… whose service answers"
        down > /dev/null; new_data
    fi
    [ -e "$folder/location.tar.gz" ] || return 0
    rm -rf "${WORK:?}/location"; tar -xzf "$folder/location.tar.gz" --no-same-owner -C "$WORK"
    echo RESTIC_PASSWORD=released > "$WORK/m1/config/backup.env"
    check_text "$release: its repository brings the cluster back, with both volumes" '^2$' \
        "$(RESTIC_PASSWORD=released t m1 restore --location "$WORK/location" --node-ip "$IP" --yes | grep -c ': restored on m1')"
    check "$release: … and with what a pod has written" on m1 grep -rl precious "$DATA/volumes"
    down > /dev/null; new_data
}

check_new_cluster() {
    check "$release: a new cluster starts" m1_up -f @all-in-one
    check "$release: … and takes its manifests" apply_manifests
    check_serves "… whose service answers"
    down > /dev/null; new_data
}

own_settings
for folder in "$released"/*/; do
    folder=${folder%/} release=$(basename "$folder")
    rm -rf "${WORK:?}/objects"
    if [ -d "$folder/objects" ]; then cp -r "$folder/objects" "$WORK"; else tar -xzf "$folder/objects.tar.gz" -C "$WORK"; fi
    check_files
    [[ $release =~ ${RELEASED_CLUSTERS:-.} ]] || continue
    check_cluster_on_data
    check_restores
    check_new_cluster
done

# The data of an older release open, but its installed program is not replaced.
mkdir "$WORK/old"; printf '#!/bin/sh\necho troupe 0.3.0\n' > "$WORK/old/troupe"; chmod +x "$WORK/old/troupe"
await 60 m1_up -f "$WORK/still.yaml"; down > /dev/null; rm "$DATA/defaults-0.5"
for flag in --check --prepare; do
    check_text "upgrade $flag refuses to skip a release" 'through 0\.4\.0' "$(PATH=$WORK/old:$PATH t m1 upgrade $flag)"
done
ends_without_cluster "each cluster is stopped"
