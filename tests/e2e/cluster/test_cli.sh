#!/usr/bin/env bash
# The command line as somebody meets it: sessions (run -it, attach, exec, port-forward), wrong usage,
# no cluster, Ctrl-C, a reader that goes away, man pages and what is installed.
. "$(dirname "$0")/../lab.sh"
lab_m1
says() { # WHAT EXIT-CODE REGEX COMMAND…
    local what=$1 wanted=$2 regex=$3 out code; shift 3
    out=$("$@" 2>&1 < /dev/null); code=$?
    if [ $code -eq "$wanted" ] && grep -qE -- "$regex" <<< "$out"; then ok "$what"
    else not_ok "$what"; note "exit $code, wanted $wanted and /$regex/ in:"; sed 's/^/#   /' <<< "$out" | head -n 12; fi
}

# ---- before there is a cluster -------------------------------------------------------------------------
says "no cluster: what, where, what to do" 1 'no cluster on this machine: .*troupe.sock is not there; start one with' ctl get pods
says "troupe down without one" 0 'no cluster runs' troupe m1 down --run-dir "$WORK/m1/run"
python3 -c "import socket; socket.socket(socket.AF_UNIX).bind('$WORK/stale.sock')"
says "a socket that nobody listens at" 1 'no process listens at .*stale.sock: the cluster has stopped' "$BIN/troupectl" --socket "$WORK/stale.sock" get pods --request-timeout=1s
check "troupe up starts a cluster" m1_up
says "troupe up twice" 1 'already running' m1_up
says "a socket that one may not use" 1 'permission denied: .*Use sudo, or join the group' setpriv --reuid 12345 --regid 12345 --clear-groups "$BIN/troupectl" --socket "$WORK/m1/run/troupe.sock" get pods
await 20 m1_ready

# ---- wrong usage: each verb names what it wants ----------------------------------------------------------
while IFS='|' read -r words regex; do
    # shellcheck disable=SC2086
    says "troupectl $words" 1 "$regex" ctl $words
done <<'ROWS'
frob|unknown command "frob"
get|must specify the type of resource
get frogs|doesn't have a resource type "frogs"
get --raw /api/v1/pods?watched=true|lists do not have the parameter "watched"
get --raw /api/v1/pods?limit=few|limit=few is not a number
get pods --frob|unknown flag: --frob
get pods --outptu=x|did you mean --output\?
get pods -o xml|allowed formats are
get pods -n|flag needs an argument: 'n' in -n
get pods --request-timeout=abc|invalid --request-timeout "abc"
get pod x y|pods "y" not found
create|must specify -f
create frob x|unknown short form "create frob"
apply -f /nope.yaml|the path "/nope.yaml" does not exist
delete pod|no name was specified
describe pod x|pods "x" not found
run x|required flag\(s\) "image" not set
run x --image=nginx --rm|--rm should only be used for attached containers
run x --image=nginx -t|-i/--stdin is required
run Bad_Name --image=nginx|is invalid
expose deploy x --port=80|deployments.apps "x" not found
scale deploy x|--replicas=COUNT flag is required
rollout frob deploy/x|unknown rollout command "frob"
rollout status service/kubernetes|want a deployment
logs|expected a POD or TYPE/NAME
logs x --tail=y|invalid --tail "y"
exec x|at least one command
exec x -- ls|pods "x" not found
attach x|pods "x" not found
port-forward x|list of ports are required
port-forward x 80|pods "x" not found
label pod x|at least one change is required
patch pod x|must specify --patch
set image deploy/x|at least one CONTAINER=IMAGE
cordon|want the NODE
wait pod/x|required flag\(s\) "for" not set
explain pod.frog|field "frog" does not exist
trace 99|no such trace
completion fish|want "bash" or "zsh"
ROWS
while IFS='|' read -r words regex; do
    # shellcheck disable=SC2086
    says "troupe $words" 1 "$regex" troupe m1 $words
done <<'ROWS'
frob|no verb is called "frob"
up --nodeip x|did you mean --node-ip\?
up -f /nope.yaml|/nope.yaml: No such file
run|give a topology with -f FILE
down x|x: unexpected argument
node|say `ps`, or `rm`
image remove|`list`, `remove` and images
config frog|no role frog
keys|give a NAME
store member list --socket x|members are changed with `troupe member`
keys a/b|letters, digits
ROWS

page=$(ctl get --raw '/api/v1/namespaces?limit=3')
check_text "get --raw gives a page of a list" '"continue":"[^"]+","remainingItemCount":1\}' "$page"
rest=$(ctl get --raw "/api/v1/namespaces?limit=3&continue=$(sed -E 's/.*"continue":"([^"]+)".*/\1/' <<< "$page")")
check_text "… and the rest" '^4$' "$(grep -o '"phase":"Active"' <<< "$page$rest" | wc -l)"

# ---- sessions ----------------------------------------------------------------------------------------------
check_text "run -i passes input on and ends with it" '^got one.got two.eof.pod "box" deleted.$' \
    "$(printf 'one\ntwo\n' | ctl run box --image=busybox --restart=Never -i --rm -- sh -c 'while read x; do echo got $x; done; echo eof' 2>&1 | tr '\n' '.')"
says "run -i ends with the command's code, its output is whole" 7 '^out' ctl run box --image=busybox --restart=Never -i --rm -- sh -c 'echo out; exit 7'
# Eight at once that end as soon as they have written: containerd 1.6 closes their output unread.
session() { ctl run "tail-$1" --image=busybox --restart=Never -i -- sh -c 'sleep 2; seq 1 20000' < /dev/null 2> /dev/null | (sleep 4; md5sum); }
whole=$(seq 1 20000 | md5sum)
sessions=(); for i in 1 2 3 4 5 6 7 8; do session $i > "$WORK/tail-$i" & sessions+=($!); done; wait "${sessions[@]}"
check_text "a slow reader of run -i gets the whole output" '^8$' "$(cat "$WORK"/tail-? | grep -cFx -- "$whole")"
check_text "and so does the log" '^8$' "$(for i in 1 2 3 4 5 6 7 8; do ctl logs "tail-$i" | md5sum; done | grep -cFx -- "$whole")"
ctl delete pod tail-{1,2,3,4,5,6,7,8} --now > /dev/null
out=$( (sleep 2; printf 'echo hi $((6*7)); tty; exit 3\n'; sleep 2) | script -qec "nsenter -t ${INIT_PID[m1]} -m -u -i -n -p '$BIN/troupectl' --socket $WORK/m1/run/troupe.sock run -it --rm box --image=busybox --restart=Never -- sh" /dev/null 2>&1; echo "code ${PIPESTATUS[1]}")
check_text "run -it --rm has a terminal, and its shell's code" 'hi 42.*/dev/pts/0.*code 3' "$(tr '\r\n' '  ' <<< "$out")"
says "what was run with --rm is gone" 1 'NotFound' ctl get pod box
check_text "run -it from a pipe does without the terminal, and ends" '^Unable to use a TTY.*:code 4$' "$(printf 'exit 4\n' | ctl run box --image=busybox --restart=Never -it --rm -- sh 2>&1 | tr '\n' ':'; echo "code ${PIPESTATUS[1]}")"
cat > "$WORK/echo.yaml" <<'Y'
apiVersion: v1
kind: Pod
metadata: {name: echo}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: busybox, stdin: true, command: [sh, -c, 'echo ready; while read x; do echo got $x; done; sleep 600']}
Y
ctl create -f "$WORK/echo.yaml" > /dev/null
said_ready() { ctl logs echo | grep -q ready; }
until_true 20 said_ready > /dev/null || not_ok "the pod runs"
has_answered() { grep -qx 'got hello' "$WORK/attached"; }
mkfifo "$WORK/typed"; exec {typed}<> "$WORK/typed"; echo hello >&"$typed"
nsenter -t "${INIT_PID[m1]}" -m -u -i -n "$BIN/troupectl" --socket "$WORK/m1/run/troupe.sock" attach -i echo < "$WORK/typed" > "$WORK/attached" 2> "$WORK/attach.err" & attached=$!
check "attach -i joins what runs" until_true 3 has_answered
kill $attached; wait $attached 2> /dev/null
cat > "$WORK/count.yaml" <<'Y'
apiVersion: v1
kind: Pod
metadata: {name: count}
spec:
  restartPolicy: Never
  containers:
  - {name: main, image: busybox, stdin: true, stdinOnce: true, command: [sh, -c, 'echo ready; sleep 2; wc -c']}
Y
ctl create -f "$WORK/count.yaml" > /dev/null
ctl wait --for=condition=Ready pod/count --timeout=20s > /dev/null
head -c 8000000 /dev/zero | ctl attach -i count > /dev/null 2>&1
ctl wait --for=jsonpath='{.status.phase}'=Succeeded pod/count --timeout=20s > /dev/null
check_text "attach -i loses nothing when the container reads late" '^8000000$' "$(ctl logs count --tail=1)"
says "the pod goes on after it" 0 '^got hello$' ctl logs echo --tail=1
says "exec passes the code on" 42 'terminated with exit code 42' ctl exec echo -- sh -c 'exit 42'
check_text "exec -i passes on more than a container reads at once" '^1288895$' "$(seq 1 200000 | ctl exec -i echo -- wc -c)"
seq 1 200000 > "$WORK/numbers"
check "cp to a container" ctl cp "$WORK/numbers" echo:/tmp/there
check "cp from a container" ctl cp echo:/tmp/there "$WORK/back"
check "a copied file is whole" cmp "$WORK/numbers" "$WORK/back"
says "cp of what is not there" 1 'No such file' ctl cp echo:/nope "$WORK/nope"
says "exec of what is not there" 127 'executable file not found' ctl exec echo -- nosuch
interrupted() { # COMMAND…: Ctrl-C after a second
    timeout -s INT 1 nsenter -t "${INIT_PID[m1]}" -m -u -i -n -p "$BIN/troupectl" --socket "$WORK/m1/run/troupe.sock" "$@" > /dev/null 2>&1
    echo $?
}
for words in "logs -f echo" "get pods -w" "wait --for=delete pod/echo" "exec echo -- sleep 100" "attach echo"; do
    # shellcheck disable=SC2086
    check_text "Ctrl-C ends $words" '^(124|130)$' "$(interrupted $words)"
done
sleepers_are() { local all; all=$(ctl exec echo -- ps) && [ "$(grep -c "sleep $1" <<< "$all")" = "$2" ]; } # SECONDS COUNT
script -qec "echo \$\$ > $WORK/exec.pid; exec nsenter -t ${INIT_PID[m1]} -m -u -i -n '$BIN/troupectl' --socket $WORK/m1/run/troupe.sock exec -it echo -- sleep 900" \
    /dev/null <&"$SILENCE" > /dev/null &
await 5 sleepers_are 900 1
kill "$(cat "$WORK/exec.pid")"
check "an interrupted exec with a terminal leaves no process" until_true 5 sleepers_are 900 0
check_text "a reader that goes away ends the output" '^y+ 0$' "$(timeout 10 bash -c "$(declare -p INIT_PID WORK BIN CTL_HOST); $(declare -f on ctl ctl_on); ctl exec echo -- sh -c 'while :; do echo yyyyyyyyyyyyyyyyyyyy; done' | head -1; echo \$?" | xargs)"

# ---- port-forward ------------------------------------------------------------------------------------------
ctl run web --image=nginx --port=80 --replicas=1 > /dev/null
ctl expose deployment web --name=myweb --port=8000 --target-port=80 > /dev/null
ctl rollout status deployment/web --timeout=60s > /dev/null
forwards() { # WORDS… ; then fetches 127.0.0.1:18080
    : > "$WORK/forward" # a background job empties it too late: the line of the last one would be found
    nsenter -t "${INIT_PID[m1]}" -m -u -i -n -p "$BIN/troupectl" --socket "$WORK/m1/run/troupe.sock" port-forward "$@" > "$WORK/forward" 2>&1 &
    local pid=$!
    await 5 grep -q Forwarding "$WORK/forward"
    on m1 curl -fsS --max-time "$(limit_s 3)" http://127.0.0.1:18080/
    pkill -P $pid; wait $pid 2> /dev/null # nsenter runs it as a child
}
check_text "port-forward to a service" 'Welcome to nginx' "$(forwards service/myweb 18080:8000)"
check_text "port-forward to a deployment" 'Welcome to nginx' "$(forwards deployment/web 18080:80)"
ctl exec echo -- sh -c 'nc -ll -p 81 -e echo inside > /dev/null 2>&1 &' > /dev/null 2>&1
ctl exec echo -- sh -c '(sleep 20 | nc -l -p 82 | (sleep 1; wc -c > /tmp/counted)) > /dev/null 2>&1 &' > /dev/null 2>&1
listens() { ctl exec echo -- netstat -ltn | grep -q ':82 '; }
await 10 listens
: > "$WORK/forward"
nsenter -t "${INIT_PID[m1]}" -m -u -i -n -p "$BIN/troupectl" --socket "$WORK/m1/run/troupe.sock" port-forward pod/echo 18082:82 > "$WORK/forward" 2>&1 &
forwarder=$!
await 5 grep -q Forwarding "$WORK/forward"
head -c 8000000 /dev/zero | on m1 busybox nc 127.0.0.1 18082 > /dev/null 2>&1
counted() { ctl exec echo -- cat /tmp/counted 2> /dev/null | grep -q .; }
await 10 counted
check_text "port-forward loses nothing when the pod reads late" '^8000000$' "$(ctl exec echo -- cat /tmp/counted)"
pkill -P $forwarder; wait $forwarder 2> /dev/null
says "port-forward of a port out of range" 1 'invalid port "99999"' ctl port-forward deployment/web 99999
says "rollout history of one revision" 0 'with revision #1' ctl rollout history deployment/web --revision=1

# ---- what is installed ---------------------------------------------------------------------------------------
if cmake --build "$here/build/release" --target share > "$WORK/share.log" 2>&1; then
    check "cmake --install" cmake --install "$here/build/release" --prefix "$WORK/installed"
    for page in man1/troupe.1 man1/troupectl.1 man5/troupe-topology.5; do [ -s "$WORK/installed/share/man/$page" ] && ok "$page is installed" || not_ok "$page is installed"; done
    check "so is the unit for systemd" grep -qx "ExecStart=troupe up" "$WORK/installed/lib/systemd/system/troupe.service"
    "$BIN/troupectl" --help | awk '/^Flags/ {exit} /^  [a-z]/ && $1 != "troupectl" {print ".Ss " $1}' | sort > "$WORK/verbs"
    check "the help names verbs" grep -qx '.Ss apply' "$WORK/verbs"
    check_empty "the man page knows every verb" comm -23 "$WORK/verbs" <(sort "$WORK/installed/share/man/man1/troupectl.1")
    # Libraries of C's own base (libc, libm) are on every machine; all others are counted, as Debian has them.
    libraries=$(. "$here/scripts/lib/debian.sh"; LD_PRELOAD=$(debian_gcc_libraries) ldd "$WORK/installed/bin/troupe" | grep -o '/[^ ]*' | grep -Ev '/(libc\.so|libm\.so|ld-linux)')
    size=$({ find "$WORK/installed" -type f; xargs readlink -f <<< "$libraries"; } | sort -u | xargs stat -c %s | awk '{s += $1} END {print int(s / 1048576)}')
    [ "$size" -le 42 ] && ok "all installed files and libraries: $size MiB" || not_ok "all installed files and libraries: $size MiB, at most 42"
else not_ok "the man pages are made"; fi
check_text "bash completes verbs" 'port-forward' "$(bash -c "PATH='$BIN':\$PATH; source <(troupectl completion bash); COMP_WORDS=(troupectl po) COMP_CWORD=1; _troupectl; echo \${COMPREPLY[*]}")"
