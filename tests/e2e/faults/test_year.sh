#!/usr/bin/env bash
# A year of a cluster in minutes. Three masters and a worker get commands, deletions, damage, power cuts, restores,
# clones, older images and changing addresses from a seed. After each step only the three cures and the advice that
# Troupe prints are typed. Then status must be green, the nodes must agree with the API, and a ledger in objects and in
# a volume must be whole.
#
#   SEED=N [1]   YEAR_STEPS=N [25]   YEAR_SETTLE_S=N [150]: the time for the advice to work
#   YEAR_ONLY=REGEX: only the steps with these names   YEAR_FILES=GLOB: damage only these
[ "${LAB_SWITCHES:-}" = all ] || LAB_SWITCHES=link,${LAB_SWITCHES:-}
. "$(dirname "$0")/../lab.sh"
export DRAW_STATE=${SEED:-1}
MASTERS=(m1 m2 m3) MACHINES=(m1 m2 m3 w1)
SUSPECT='' SUSPECT_S=0 # the person knows that this machine was lost or set back, and replaces it from then on
lab_new
i=10; for h in "${MACHINES[@]}"; do host_add "$h" $((i += 1)); lab_kubelet "$h"; done
images && lab_tool kill_at || exit 1
host_add copy 20
export CTL_HOST=m1

t() { # HOST VERB…; all commands and their output are in commands.log
    local out code
    out=$(troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config" 2>&1 < /dev/null); code=$?
    printf '%s$ troupe %s\n%s\n' "$1" "${*:2}" "$out" >> "$WORK/commands.log"
    echo "$out"; return $code
}
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null 2>&1; }
pick() { local at=$((DRAW % $# + 1)); PICK=${!at}; } # WORD…: sets PICK
cut_power() { power_cut "$1"; rm -rf "${WORK:?}/$1/run"/*; host_power_on "$1"; }

# ---- advice ------------------------------------------------------------------------------------------------------
join() { # HOST
    local words
    read -ra words < <(t "$(other_than "$1")" token create --master | join_line)
    [ "$1" = w1 ] || words+=(--master)
    t "$1" join "${words[@]}" --node "$1" > /dev/null
}
is_removed() { ctl_on "$(other_than "$1")" get machines -o name > "$WORK/machines" && finds_nothing grep -x ".*/$1" "$WORK/machines"; }
join_anew() { is_removed "$1" && { down "$1"; t "$1" reset --yes > /dev/null; join "$1"; }; }
replace() { # HOST; after a recovery only one master serves
    local words=() h
    for h in "${MASTERS[@]}"; do
        [ "$h" = "$1" ] || [ ${#words[@]} -gt 0 ] || read -ra words < <(t "$h" token create --replace "$1" | replace_line "$1")
    done
    [ ${#words[@]} -gt 0 ] && t "$1" join "${words[@]}" > /dev/null
}
obey() { # HOST TEXT: types what the text advises on that host
    local h=$1 text=$2 rotation='sudo troupe (rotate [a-z-]+( --finish)?)' accepted
    local aside='store of (..) was replaced' data='node (..): the folder[^:]*: sudo troupe volume restore (pvc-[0-9a-f-]+)'
    read -ra accepted < <(accept_words <<< "$text")
    if [[ $text =~ $aside ]]; then t "${BASH_REMATCH[1]}" "${accepted[@]}" > /dev/null
    elif [[ $text =~ $data ]]; then t "${BASH_REMATCH[1]}" volume restore "${BASH_REMATCH[2]}" > /dev/null
    elif [[ $text = *'The worker w1 belongs to another cluster'* ]]; then down w1; t w1 "${accepted[@]}" > /dev/null; start w1
    elif [[ $text =~ the\ secret\ key\ of\ this\ machine|type\ that\ again|restore\ FILE\ --keys|(data\ are\ lost|store\ of\ $h\ is\ damaged).*--replace\ $h ]]; then replace "$h"
    elif [[ $text =~ serves\ no\ more.*--replace ]]; then replace "$h"
    elif [[ $text = *'and join again'* ]] && is_removed "$h"; then join_anew "$h"
    elif [[ $text = *'without this master'*--replace* && $(< "$WORK/step.out") = *"--replace $h"* ]]; then replace "$h"
    elif [ ${#accepted[@]} -gt 0 ] && [[ $text != *'accept store PATH'* ]]; then t "$h" "${accepted[@]}" > /dev/null; start "$h"
    elif [[ $text = *'this cluster lacks'*--accept-loss* ]]; then t "$h" backup --accept-loss --yes > /dev/null
    elif [[ $text =~ $rotation ]]; then
        # shellcheck disable=SC2086
        t "$h" ${BASH_REMATCH[1]} ${BASH_REMATCH[2]:+--force} > /dev/null
    elif [[ $text =~ (not\ running\ here|sudo\ troupe\ up\ -d) && -z ${3:-} ]]; then start "$h"
    fi
}
start() { local said; [ "$1" = "$SUSPECT" ] || said=$(t "$1" up -d) || obey "$1" "$said" after-start; }
other_than() { [ "$1" = m1 ] && echo m2 || echo m1; }
is_green() { # TEXT of status: it has no problem, except that a backup is late or gone
    grep -q '1 of 3 members may fail' <<< "$1" && grep -q '4 of 4 are Ready' <<< "$1" &&
        ! grep -vE '^((store|nodes|timing|backup|volumes): | {9}|MEMBER |m[123] +voter |$)|the next backup is|backup.s file is missing' <<< "$1"
}
give_location() { echo RESTIC_PASSWORD=year > "$WORK/$1/config/backup.env"; echo "backupLocation: $WORK/nas" > "$WORK/$1/config/config.yaml"; } # MASTER
turn_green() { # one round of status on each master
    local h said result=0
    for h in "${MASTERS[@]}"; do
        said=$(t "$h" status)
        is_green "$said" && continue
        result=1; echo "$h: $said"
        if [[ $SUSPECT && $h != "$SUSPECT" && $said = *"--replace $SUSPECT"* ]] && ((SECONDS >= SUSPECT_S)); then
            replace "$SUSPECT" && SUSPECT=; return 1
        fi
        [[ $said =~ node\ w1:\ not\ Ready:\ it\ sends\ no\ reports ]] && start w1
        [[ $said = *'this master has no backupLocation. Give'* ]] && give_location "$h"
        if [[ $said =~ node\ (..):\ not\ Ready[^$'\n']*troupe\ down\;\ sudo\ troupe\ up\ -d ]]; then
            h=${BASH_REMATCH[1]}; down "$h"; start "$h"; return 1
        fi
        [[ $h = "$SUSPECT" || $said = *' does not answer. '*[Ss]'tart it there'* || $said = *'Start the missing ones'* ]] || obey "$h" "$said"
    done
    if is_removed w1; then join_anew w1; result=1; fi # a cluster without its worker is green
    return $result
}

# ---- the ledger, and what the nodes do ---------------------------------------------------------------------------
STEP=0 ENTRIES=() SAVED=() LINES=0
desire() { # NUMBER: the service's node port and a page follow it, and a policy closes the pod db at odd numbers
    ctl apply -f - << Y
{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80, nodePort: $((30100 + $1))}]}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db}, spec: {podSelector: {matchLabels: {app: db}}, ingress: [$( (($1 % 2)) || echo '{}')]}}
Y
}
agrees() {
    local port ip h reach wanted=open
    port=$(ctl get service shop -o 'jsonpath={.spec.ports[0].nodePort}') && ip=$(ctl get pod db -o 'jsonpath={.status.podIP}') || return 1
    for h in "${MACHINES[@]}"; do [ "$(from_lan curl -s -m 1 "http://${IP_OF[$h]}:$port/")" = shop ] || { echo "port $port of $h"; return 1; }; done
    [ "$(on w1 curl -s -m 1 "http://$ip/")" = db ] || { echo "db is not at $ip"; return 1; }
    [ -n "$(ctl get networkpolicy db -o 'jsonpath={.spec.ingress}')" ] || wanted=closed
    reach=$(ctl exec shop -- sh -c "timeout 1 wget -qO /dev/null http://$ip/ && echo open || echo closed")
    [ "$reach" = $wanted ] || { echo "db is '$reach', not $wanted"; return 1; }
}
is_whole() {
    diff <(printf 'configmap/entry-%s\n' "${ENTRIES[@]}" | sort) <(ctl get configmaps -o name | grep /entry- | sort) &&
        diff <(seq 0 "$LINES") <(ctl exec db -- cat /v/ledger)
}
write() { # each write may be repeated
    ctl apply -f - <<< "{apiVersion: v1, kind: ConfigMap, metadata: {name: entry-$STEP}}" && desire "$STEP" &&
        ctl exec db -- sh -c "grep -qx $STEP /v/ledger || echo $STEP >> /v/ledger; sync /v/ledger"
}
pods() {
    local app
    for app in shop db; do
        ctl get pod $app > /dev/null 2>&1 || ctl create -f - << Y || return 1
{apiVersion: v1, kind: Pod, metadata: {name: $app, labels: {app: $app}}, spec: {nodeSelector: {kubernetes.io/hostname: w1},
  terminationGracePeriodSeconds: 0, volumes: [{name: v, persistentVolumeClaim: {claimName: ledger}}],
  containers: [{name: c, image: busybox, command: [sh, -c, "mkdir -p /w; echo $app > /w/index.html; exec httpd -f -p 80 -h /w"],
    volumeMounts: [{name: v, mountPath: /v, subPath: books}]}]}}
Y
    done
    agrees
}
settles() { turn_green && pods && nodes_agree m1 "${MACHINES[@]}"; } # a node that has just stopped is still Ready

# ---- steps -------------------------------------------------------------------------------------------------------
step_backup() { pick "${MASTERS[@]}"; t "$PICK" backup "$WORK/last.backup" && SAVED=("${ENTRIES[@]}"); }
step_command() {
    local h words
    pick "${MACHINES[@]}"; h=$PICK
    pick 'rotate ca' 'rotate service-accounts' 'rotate secrets' 'rotate secrets --off' 'rotate machine --all' 'rotate ca --finish' \
        'member transfer m1' 'member transfer m3' 'member promote m2' 'config set timeouts=patient' 'config set services=nftables' 'config set services=iptables' \
        "config set apiAddress=$NET.100" 'config set apiAddress=none' 'token create' 'user anna' 'upgrade --check' backup manifests check 'store check' \
        'store recover --yes' 'recover --yes' "restore $WORK/none --yes" 'reset --yes' 'up -d' "snapshot restore $WORK/last.backup" \
        "snapshot save $WORK/snapshot" 'bakup' 'rotate' 'store rebuild --yes --dry-run' 'reset --yse' 'image list' \
        'image repair' 'volume list' 'volume restore default/ledger' 'node ps' 'node stop' 'member remove m3' 'member add m2' init 'join' \
        "join $NET.11:6443 --token wrong" 'address' 'token list' kubeconfig metrics draw 'config kubelet' 'config set podNetwork=vxlan' down
    read -ra words <<< "$PICK"; echo "$h: $PICK"
    pick once twice together
    case $PICK in
    once) t "$h" "${words[@]}" ;;
    twice) t "$h" "${words[@]}"; t "$h" "${words[@]}" ;;
    together) t "$h" "${words[@]}" & local job=$!; t "$h" "${words[@]}"; wait $job ;;
    esac
}
step_delete() {
    pick 'node m2' 'node w1' 'service kubernetes' 'configmap kube-root-ca.crt' 'configmap -n kube-system --all' 'leases -n kube-node-lease --all' \
        'storageclass --all' 'serviceaccount default' 'endpointslices --all' 'clusterrolebindings --all' 'namespace kube-public' 'pod db' \
        'ingressclasses --all' 'service -n kube-system kube-dns' 'priorityclasses --all'
    echo "$PICK"
    # shellcheck disable=SC2086
    ctl delete $PICK --wait=false
}
step_stop() { pick "${MACHINES[@]}"; echo "$PICK"; down "$PICK"; }
step_power() { pick m1 m2 m3 w1 'm1 m2' 'm1 m2 m3 w1'; echo "$PICK"; for h in $PICK; do cut_power "$h"; done; }
step_reset_worker() { down w1; t w1 reset --yes --keep-data; }
step_replace() { pick w1 "${MACHINES[@]}"; echo "$PICK"; ctl_on "$(other_than "$PICK")" delete machine "$PICK"; }
step_damage() {
    local h file files
    pick "${MASTERS[@]}" "${MACHINES[@]}"; h=$PICK; down "$h"
    # Weeks lie between two steps. Within one hour, containerd's state would be replaced only once.
    for file in "$WORK/$h"/data/containerd/damaged-[0-9]*; do [ ! -e "$file" ] || mv "$file" "${file%-*}-$((${file##*-} - 1000000))"; done
    pick 'store/log/0*.seg' 'store/db/*.sst' 'store/db/[CM][UA]*' 'store' 'store/log' 'store/db' 'store/log/spare*' 'pki/[cs]a.*' 'pki/keyring' \
        'pki/front-proxy/*' 'last-start.yaml' 'in-use' 'cluster-uid' 'containerd/*bolt/meta.db' 'containerd/*overlayfs/metadata.db' 'containerd.toml' \
        'cni/*' 'registry/*/*' 'volumes/.claims/*' 'reserve' '../config/machines/*.cert' '../config/data-folders/*' '../config/admin.conf' \
        '../config/topology.yaml' '../config/keys/*'
    PICK=${YEAR_FILES:-$PICK}
    mapfile -t files < <(cd "$WORK/$h" && compgen -G "data/$PICK" || compgen -G "${PICK#../}")
    [ ${#files[@]} -gt 0 ] || return 0
    pick "${files[@]}"; file=$WORK/$h/${PICK#data/../}
    if [ -d "$file" ]; then pick remove; else pick remove empty half flip; fi
    echo "$PICK $file"
    case $PICK in
    remove) rm -r "$file" ;;
    empty) : > "$file" ;;
    half) truncate -s $(($(stat -c %s "$file") / 2)) "$file" ;;
    flip) printf damage | dd of="$file" bs=1 seek=$((DRAW % 600 % ($(stat -c %s "$file") + 1))) conv=notrunc status=none ;;
    esac
}
# A table rots in a part that no start reads. While status is green, that master must be able to lead.
step_rot() {
    local h file
    pick "${MASTERS[@]}"; h=$PICK; echo "$h"
    head -c 300000 /dev/urandom | base64 > "$WORK/filler"
    ctl create configmap filler --from-file "$WORK/filler" && ctl delete configmap filler && down "$h" || return 0
    file=$(find "$WORK/$h/data/store/db/" -name '*.sst' -printf '%s %p\n' | sort -n | tail -n 1 | cut -d ' ' -f 2-)
    printf damage | dd of="$file" bs=1 seek=$(($(stat -c %s "$file") / 2)) conv=notrunc status=none
    start "$h"
    until_true 30 test ! -e "$file" > /dev/null 2>&1 || ! turn_green || echo "status is green, and $h has a damaged table" > "$WORK/wrong"
}
# Two masters acknowledge a write, and one of them loses the end of its log. It starts first, with the third.
step_short_log() {
    local file end
    pick 'm1 m2 m3' 'm2 m3 m1' 'm3 m1 m2'; echo "$PICK"
    # shellcheck disable=SC2086
    set -- $PICK
    down "$3"
    file=$(find "$WORK/$2/data/store/log/" -name '0*.seg' | sort | tail -n 1)
    end=$(python3 -c 'import sys; print(len(open(sys.argv[1], "rb").read().rstrip(b"\0")))' "$file")
    echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: entry-$STEP-late}}" > "$WORK/late.yaml"
    until_true 30 ctl_on "$1" apply -f "$WORK/late.yaml" && ENTRIES+=("$STEP-late")
    cut_power "$1"; cut_power "$2"
    truncate -s "$end" "$file"
    t "$2" up -d & local job=$!; t "$3" up -d; wait $job
}
step_unmount() { # the disk is missing at a start, and comes back
    pick "${MACHINES[@]}"; echo "$PICK"; down "$PICK"
    on "$PICK" mount -t tmpfs -o mode=700 empty "$WORK/$PICK/data/"
    if t "$PICK" up -d; then echo "$PICK has started without its data" > "$WORK/wrong"; down "$PICK"; fi
    on "$PICK" umount -l "$WORK/$PICK/data/"
}
alone() { local h; pick "${MASTERS[@]}"; echo "$PICK"; for h in "${MASTERS[@]}"; do [ "$h" = "$PICK" ] || down "$h"; done; }
# The machine is lost with its disks. The worker's ledger comes back from the backup repository.
step_lose_machine() {
    pick "${MACHINES[@]}"; echo "$PICK"; SUSPECT=$PICK SUSPECT_S=0
    if [ "$PICK" = w1 ]; then mkdir -p "$WORK/nas"; give_location m1; back_up m1; fi
    t "$PICK" node stop; down "$PICK"; cut_power "$PICK"
    find "$WORK/$PICK/data/" "$WORK/$PICK/config" -mindepth 1 -maxdepth 1 ! -name images ! -name nas ! -name kubelet.yaml -exec rm -rf --one-file-system {} +
}
# An image has all but the containers and the volumes.
IMAGED=(store pki in-use last-run last-start.yaml cluster-uid settings flags.yaml)
take_image() { # HOST FOLDER
    local name
    rm -rf "$2"; mkdir -p "$2/data"; cp -a "$WORK/$1/config" "$2"
    for name in "${IMAGED[@]}"; do [ ! -e "$WORK/$1/data/$name" ] || cp -a "$WORK/$1/data/$name" "$2/data"; done
}
step_image() { pick "${MACHINES[@]}"; echo "$PICK"; down "$PICK"; take_image "$PICK" "$WORK/$PICK/image"; }
step_set_back() {
    pick "${MACHINES[@]}"; echo "$PICK"; SUSPECT=$PICK
    cut_power "$PICK"
    (cd "$WORK/$PICK" && rm -rf config "${IMAGED[@]/#/data/}" && cp -a image/config . && cp -a image/data/* data/)
    t "$PICK" up -d --wait 1; SUSPECT_S=$((SECONDS + 20))
}
has_clone_stopped() { [ ! -s "$WORK/copy/run/troupe.pid" ] || on copy test ! -e "/proc/$(cat "$WORK/copy/run/troupe.pid")"; }
step_clone() {
    pick "${MACHINES[@]}"; local h=$PICK; echo "$h"
    down "$h"; take_image "$h" "$WORK/copy/image"; t "$h" up -d
    until_true 60 settles || return 0
    sed -i "s/$LAB-$h/$LAB-copy/; s|/$h/|/copy/|" "$WORK/copy/image/config/kubelet.yaml"; chmod 700 "$WORK/copy/image/data"
    on copy sh -ec "mount --make-rslave /; mount --make-rshared /; cd $WORK/copy; mount --bind run ../$h/run
        for f in config data; do mount --bind image/\$f ../$h/\$f/; done"
    troupe copy up -d --wait 1 --data "$WORK/$h/data" --run-dir "$WORK/$h/run" --config-dir "$WORK/$h/config"
    until_true 90 has_clone_stopped && [ -e "$WORK/copy/image/data/twin" ] || echo "the clone of $h is not stopped" > "$WORK/wrong"
    cut_power copy
}
set_address() { printf 'addr flush dev eth0\naddr add %s/24 dev eth0\nroute replace default via %s\n' "${IP_OF[$1]}" "$NET.1" | ip -n "$LAB-$1" -batch -; } # HOST
step_gap() { # a VPN has the only address for some seconds
    pick "${MACHINES[@]}"; local h=$PICK; pick 2 5 40; echo "$h, $PICK s"
    printf 'link add vpn type veth peer name far\naddr add 192.0.2.9/24 dev vpn\nlink set vpn up\nlink set far up\naddr flush dev eth0\nroute replace default dev vpn\n' |
        ip -n "$LAB-$h" -batch -
    wait_s "$PICK"; set_address "$h"; wait_s 3; ip -n "$LAB-$h" link del vpn
}
step_new_address() {
    pick "${MACHINES[@]}"; echo "$PICK"
    IP_OF["$PICK"]=$NET.$((${IP_OF[$PICK]##*.} ^ 32)); set_address "$PICK"
}
step_restore() {
    alone; t "$PICK" restore "$WORK/last.backup" --yes && ENTRIES=("${SAVED[@]}")
}
step_recover() { alone; until_true 30 t "$PICK" recover --yes; }
# These three are killed after a counted system call (kill_at.c), and typed again.
is_killed_at() { # STEP HOST WORD…; undelete asks for a deleted class first
    local said code
    said=$(on "$2" "$WORK/kill_at" "$1" '^$' "$BIN/troupe" "${@:3}" --data "$WORK/$2/data" 2>&1 < /dev/null); code=$?
    printf '%s$ kill_at %s troupe %s\n%s\n' "$2" "$1" "${*:3}" "$said" | tee -a "$WORK/commands.log"
    [[ $said != *'needs its class'* ]] || t "$2" undelete storageclass/local-path --yes
    [ $code != 0 ] || : > "$WORK/finished"
    [ $code = 137 ] || [ $code = 0 ]
}
killed() { # HOST WORD…: the first kill comes before the end of any of these commands, the second one may come too late
    local early=$((1 + DRAW % 12)) late=$((13 + DRAW % 48))
    rm -f "$WORK/finished"
    until_true 60 is_killed_at $early "$@" && [ ! -e "$WORK/finished" ] || echo "troupe ${*:2} is not killed" > "$WORK/wrong"
    until_true 60 is_killed_at $late "$@" || echo "troupe ${*:2} fails after a kill" > "$WORK/wrong"
}
must() { until_true 60 t "$@" || echo "troupe ${*:2} fails" > "$WORK/wrong"; } # HOST WORD…
back_up() { [[ $(t "$1" backup) != *--accept-loss* ]] || must "$1" backup --accept-loss --yes; must "$1" backup; } # MASTER
without_pods() { pick "${MASTERS[@]}"; echo "$PICK"; ctl delete pod db shop; }
is_undeleted() { # The Restore of a killed command goes on.
    prints_no_line 'Pending|Planning|Reserving|Preparing|Fetching|Creating|Releasing|Finishing' ctl get restores || return
    ctl get pvc/ledger || is_killed_at 1000000 "$PICK" undelete pvc/ledger --yes
}
step_undelete() {
    without_pods; ctl delete pvc/ledger configmap/entry-0
    until_true 60 is_killed_at $((1 + DRAW % 60)) "$PICK" undelete pvc/ledger --yes || echo "troupe undelete fails" > "$WORK/wrong"
    until_true 60 is_undeleted || echo "troupe undelete fails after a kill" > "$WORK/wrong"
    must "$PICK" undelete configmap/entry-0 --yes
}
step_move() {
    without_pods
    killed "$PICK" volume move default/ledger "$PICK" --yes
    must "$PICK" volume move default/ledger w1 --yes
}
step_lose_volume() {
    without_pods; mkdir -p "$WORK/nas"
    give_location "$PICK"
    back_up "$PICK"; killed "$PICK" backup; must "$PICK" backup
    local volume; volume=$(ctl get pvc ledger -o 'jsonpath={.spec.volumeName}'); rm -r "$WORK/w1/data/volumes/${volume:?}"
    killed "$PICK" restore --volumes; must "$PICK" restore --volumes
}
mapfile -t STEPS < <(printf '%s\n' backup command command command command delete delete stop power power reset_worker replace damage damage damage \
    rot short_log unmount restore recover undelete move lose_volume lose_machine image set_back clone gap new_address | grep -E "${YEAR_ONLY:-.}")

# ---- the year ----------------------------------------------------------------------------------------------------
read -ra line < <(t m1 init --master-token --node m1 | join_line)
for h in m2 m3; do check "master $h joins" t $h join "${line[@]}" --master --node $h; done
check "the worker joins" t w1 join "${line[@]}" --node w1
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ledger}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}'
desire 0 > /dev/null
await 90 settles && await 30 write || exit 1
for h in "${MACHINES[@]}"; do down "$h"; take_image "$h" "$WORK/$h/image"; start "$h"; done
await 90 settles || exit 1
ENTRIES=(0); step_backup > /dev/null
while ((STEP < ${YEAR_STEPS:-25})); do
    pick "${STEPS[@]}"; name=$PICK
    "step_$name" > "$WORK/step.out" 2>&1
    what="seed ${SEED:-1}, step $((STEP + 1)), $name $(head -n 1 "$WORK/step.out" | sed "s|$WORK/||g" | cut -c 1-70)"
    if [ -e "$WORK/wrong" ]; then not_ok "$what: $(cat "$WORK/wrong")"
    elif ! until_true "${YEAR_SETTLE_S:-150}" settles > /dev/null; then
        not_ok "$what: $(turn_green > /dev/null && echo 'status is green, but the nodes disagree with the API' || echo 'the advice does not lead back to green')"
    elif ! until_true 10 is_whole > /dev/null; then not_ok "$what: acknowledged data are gone"
    else ok "$what"; fi
    [ "$FAILURES" = 0 ] || exit 1
    SUSPECT='' LINES=$((++STEP)); ENTRIES+=("$STEP")
    await 60 write || exit 1
done
