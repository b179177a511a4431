#!/usr/bin/env bash
# The examples of --help, as they stand there, on a machine of their own: default folders, no --socket.
. "$(dirname "$0")/../lab.sh"
lab_new
host_add n1 11
images || exit 1
lab_kubelet n1
ends_without_cluster "the examples use the default folders, in a mount namespace of their own"

for tool in troupe troupectl; do
    "$BIN/$tool" --help | awk '/^Flags/ {exit} /^  [a-z]/ && $1 != "troupectl" && $1 != "troupe" {print $1}' | while read -r verb; do
        "$BIN/$tool" "$verb" --help | awk '/^Examples:/ {on = 1; next} /^$/ {on = 0} on {sub(/^ +/, ""); print}'
    done
done > "$WORK/examples"

cat > "$WORK/inside.sh" <<'S'
# Runs in mounts of its own: /run, /var/lib/troupe and /etc are this machine's alone.
mount -t tmpfs tmpfs /run
mkdir -p /run/lock "$WORK/etc" "$WORK/etc-work"
mount -t overlay overlay -o "lowerdir=/etc,upperdir=$WORK/etc,workdir=$WORK/etc-work" /etc
mount -t tmpfs tmpfs /var/lib
mkdir -p /etc/troupe /var/lib/troupe
cp "$WORK/n1/config/kubelet.yaml" /etc/troupe/
ln -s "$WORK/n1/data/images" /var/lib/troupe/images
PATH=$BIN:$PATH
sudo() { "$@"; }
cd "$here" || exit 1

# Runs a line. What would go on for ever gets two seconds.
run_line() { # LINE
    local limit=40
    case $1 in *" -f deployment/"* | *" -f web" | *" -w" | *port-forward* | *" attach "*) limit=2 ;; esac
    printf '%s\n' "$1" > "$WORK/line"
    export -f sudo
    EDITOR=true timeout -s INT $limit bash "$WORK/line" > "$WORK/said" 2>&1 <<< 'exit'
}
troupe up -d --node n1 --node-ip "$IP" || exit 1

# ---- the objects of the examples exist, and no example is refused as a wrong usage -----------------------
cd "$WORK" && cp "$here/configs/examples/nginx.yaml" .
troupectl delete deployment --all > /dev/null 2>&1
troupectl create deployment web --image=nginx --replicas=1 > /dev/null
troupectl run web --image=nginx --port=80 > /dev/null
troupectl run box --image=busybox --command -- sleep 600 > /dev/null
troupectl get pod web -o yaml | sed 's/name: web$/name: made/' > pod.yaml
troupectl wait --for=condition=Ready pod/web pod/box --timeout=30s > /dev/null
while IFS= read -r line <&3; do
    run_line "$line"
    if grep -qE "^error: (unknown|required|invalid|want|must)|See 'troupe|unexpected argument|usage:" "$WORK/said"; then
        echo "fail $line"; sed 's/^/#   /' "$WORK/said" | tail -n 8
    else echo "pass $line"; fi
done 3< "$WORK/examples"

troupe down > /dev/null
S
export WORK BIN here IP=${IP_OF[n1]}
while IFS= read -r line; do
    case $line in
    "pass "*) ok "as written: ${line#pass }" ;;
    "fail "*) not_ok "as written: ${line#fail }" ;;
    *) echo "$line" ;;
    esac
done < <(timeout 150 nsenter -t "${INIT_PID[n1]}" -m -u -i -n -p unshare -m --propagation private bash "$WORK/inside.sh" 2>&1)
[ "$TESTS" -ge 40 ] || not_ok "all blocks were read: only $TESTS lines"
