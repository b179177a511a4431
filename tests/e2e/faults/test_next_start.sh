#!/usr/bin/env bash
# A worker that would not start again is named by the status of a master, until it is cured.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
status() { cluster m1 status 2>&1 || true; }
names_it() { status | grep 'Warning on node w1: .*would not start again'; }
mkdir -p "$WORK/w1/data/volumes/kept"
troupe w1 down --run-dir "$WORK/w1/run" > /dev/null; cluster w1 up -d > /dev/null
on w1 sh -ec "cp -ax $WORK/w1/data/volumes $WORK/copy; mount --bind $WORK/copy $WORK/w1/data/volumes"
check "a copy that hides its volumes is named" until_true 120 names_it
check "its log has the reason" grep 'would not start again: .*is not the folder that Troupe started on' "$WORK/w1/data/troupe.log"
on w1 umount "$WORK/w1/data/volumes"
check "the warning ends with the cure" until_true 60 prints_no_line 'would not start' status

for file in config/topology.yaml data/last-start.yaml; do
    cp "$WORK/m1/$file" "$WORK/saved"; : > "$WORK/m1/$file"
    check_text "status names an empty $file" "would not start again: .*$file" "$(status)"
    cat "$WORK/saved" > "$WORK/m1/$file"
done
cp "$WORK/w1/data/last-start.yaml" "$WORK/saved"; : > "$WORK/w1/data/last-start.yaml"
check_text "so does check on a worker" 'last start is damaged' "$(troupe w1 check --data "$WORK/w1/data" --run-dir "$WORK/w1/run" --config-dir "$WORK/w1/config" 2>&1)"
check "and the master names that worker" until_true 120 names_it
cat "$WORK/saved" > "$WORK/w1/data/last-start.yaml"
check "that warning ends, too" until_true 60 prints_no_line 'would not start' status

mv "$WORK/w1/config/keys/w1.cert_secret" "$WORK/saved"
check "a worker that has lost its key is named" until_true 120 names_it
mv "$WORK/saved" "$WORK/w1/config/keys/w1.cert_secret"
