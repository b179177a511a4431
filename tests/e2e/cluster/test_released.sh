#!/usr/bin/env bash
# What earlier releases stored and understood: today's programs open their data folders and snapshots,
# print every object as that release did, and run their manifests. tests/data/released/COMMIT has the
# data folder of a one-member cluster, a snapshot of it, the manifest, and objects/KIND.json.
. "$(dirname "$0")/../lab.sh"
lab_m1
released=$here/tests/data/released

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
new_data() { rm -rf "$WORK"/m1/data/{store,last-start.yaml,in-use} "$WORK/m1/config/data-folders"; }
# The revisions of a restored snapshot are new ones.
kind_is_the_same() { # FOLDER KIND [IGNORED-REGEX]
    # The API server adds the network settings. It leaves out a time that is not set, as Kubernetes 1.34 does.
    diff <(grep -vE "${3:-^$}|\"creationTimestamp\": null,$" "$1/objects/$2.json") <(ctl get "$2" -A --field-selector 'metadata.name!=troupe-network' -o json | grep -vE "${3:-^$}")
}
all_kinds_are_the_same() { # FOLDER [IGNORED-REGEX]
    local file kind
    for file in "$1"/objects/*.json; do
        kind=$(basename "$file" .json)
        check "… $kind" kind_is_the_same "$1" "$kind" "${@:2}"
    done
}
serves() { from_lan curl -sf --max-time 1 "http://$IP:30080/" > /dev/null; } # the manifest's service web

for folder in "$released"/*/; do
    folder=${folder%/} release=$(basename "$folder")
    new_data; tar -xzf "$folder/store.tar.gz" -C "$WORK/m1/data"
    check "$release: its data folder is sound" troupe m1 store check "$WORK/m1/data/store"
    check "$release: its data folder is opened" m1_up -f "$WORK/still.yaml"
    all_kinds_are_the_same "$folder"
    down > /dev/null

    new_data
    check "$release: its snapshot is restored" troupe m1 snapshot restore "$folder/store.snap" --data "$WORK/m1/data" --node m1
    check "$release: … and opened" m1_up -f "$WORK/still.yaml"
    all_kinds_are_the_same "$folder" '"resourceVersion":'
    down > /dev/null

    new_data; tar -xzf "$folder/store.tar.gz" -C "$WORK/m1/data"
    check "$release: the whole cluster starts on its data" m1_up -f @all-in-one
    took=$(until_true 60 serves) && ok "$release: its service answers ($took ms)" || { not_ok "$release: its service answers"; ctl get pods -A | sed 's/^/#   /'; }
    check_text "$release: it gets no new network feature" '^off off off routes off$' \
        "$(ctl get configmap troupe-network -n kube-system -o 'jsonpath={.data.loadBalancer} {.data.ingress} {.data.policies} {.data.podNetwork} {.data.kubeletPort}')"
    check "$release: its manifest is applied" ctl apply -f "$folder/manifest.yaml"
    check_agreement; ends_without_cluster "each cluster is stopped"
    down > /dev/null

    new_data
    check "$release: a new cluster starts" m1_up -f @all-in-one
    check "$release: … and takes its manifest" ctl apply -f "$folder/manifest.yaml"
    took=$(until_true 60 serves) && ok "$release: … whose service answers ($took ms)" || { not_ok "$release: … whose service answers"; ctl get pods -A | sed 's/^/#   /'; }
    down > /dev/null
done
