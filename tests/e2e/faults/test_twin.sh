#!/usr/bin/env bash
# A clone of a worker or a master never takes its place, also when the original is away for a time.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_cluster 1
host_add m2 13; lab_kubelet m2
read -ra line < <(troupe m1 token create --master --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config" | join_line)
check "a second master joins" cluster m2 join "${line[@]}" --master
as() { troupe "$2" "${@:3}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1; } # ORIGINAL HOST VERB…
clone() { # ORIGINAL LAST-BYTE
    local copy=$1-clone
    host_add "$copy" "$2"
    troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null
    # A bind mount lacks the mounts in the folder, of which one may hang.
    on "$1" sh -ec "cd $WORK/$copy; cp -a ../$1/config .; mkdir source; mount --bind ../$1/data source; cp -a source disk; umount source"
    check "$1 starts again after it was cloned" as "$1" "$1" up -d
    rm -f "$WORK/$copy/config/kubelet.yaml"; lab_kubelet "$copy"
    on "$copy" sh -ec "mount --make-rslave /; mount --make-rshared /; cd $WORK/$copy; mount --bind disk ../$1/data; for f in config run; do mount --bind \$f ../$1/\$f; done"
}
has_stopped() { [ -s "$WORK/$1/disk/twin" ] && [ ! -e "$WORK/$1/run/troupe.pid" ]; } # HOST
address_of() { ctl get node "$1" -o 'jsonpath={.status.addresses[0].address}'; }
clone m1 21; clone w1 22

for h in m1 w1; do as $h $h-clone up -d --node-ip "${IP_OF[$h-clone]}" > "$WORK/$h-clone.out" & starts+=($!); done
wait "${starts[@]}"
for h in w1 m1; do
    check "the clone of $h stops by itself" until_true 90 has_stopped $h-clone
    troupe $h down --run-dir "$WORK/$h/run" > /dev/null
    check_text "and does not start while $h is down" "linked already, from ${IP_OF[$h]}.*troupe accept original" "$(as $h $h-clone up -d)"
    check "$h starts again" as $h $h up -d
    check_text "and is still the node" "^${IP_OF[$h]}$" "$(address_of $h)"
    check_text "a reset of the clone does not advise deleting $h" "Another one has the name $h" "$(as $h $h-clone reset --delete-data --yes)"
    check "so it may join under another name" test ! -e "$WORK/$h-clone/disk/twin"
done
check_text "the master's Machine has kept its address" "^${IP_OF[m1]}$" "$(ctl get machine m1 -o 'jsonpath={.spec.address}')"
check "the other master has never followed the clone" prints_no_line 'm1 has moved' cat "$WORK/m2/data/troupe.log"
