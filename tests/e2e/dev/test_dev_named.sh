#!/usr/bin/env bash
# The daily loop with a named cluster of `troupe dev`: stop and start, the computer's folders and ports, and what survives.
# shellcheck disable=SC2016
. "$(dirname "$0")/../lab.sh"
. "$here/tests/e2e/dev.sh"
. "$here/tests/e2e/rootless.sh"
allow_containers; give_images pause busybox

at() { user sh -c 'eval "$(troupe dev env "$0")" && exec "$@"' "$cluster" "$@"; } # COMMAND…
ctl() { at troupectl "$@"; }
soon() { local what=$1; shift; check "$what" until_true 90 "$@"; }
shows() { local wanted=$1; shift; { "$@" 2>&1 || true; } | tee /dev/stderr | grep -cE -- "$wanted"; } # REGEX COMMAND…
fetch() { on h1 curl -fsS --noproxy '*' --max-time 3 "http://127.0.0.1:$1/file"; }       # PORT
dev() { user troupe dev "$@" 2>&1; }
kill_all() { on h1 pkill -KILL -u 65534; await 30 has_no_process; }

# ---- simulated nodes ----------------------------------------------------------------------------------------------
cluster=sim
dev --name sim > /dev/null
ctl create deployment web --image=nginx > /dev/null
config=$(dev env sim --plain | sed -n 's/^KUBECONFIG=//p')
check_text "its context has its name" 'current-context: troupe-sim' "$(cat "$config")"
check "and the context troupe still works" grep -x -- '- name: troupe' "$config"
server=$(grep server: "$config")
check "it stops" dev stop sim
check "with all its processes" has_no_process
check_text "and is listed" '^sim +simulated .* stopped' "$(dev list)"
check_text "env says how to go on" 'troupe dev start sim' "$(dev env sim)"
check_text "other options are refused" 'exists with other options: --masters=1 --nodes=[0-9]+\. Add these' "$(dev --name sim --masters=3)"
check "it starts" dev start sim
check "with its objects" ctl rollout status deployment/web
check_same "at its address" "$server" "$(grep server: "$config")"
kill_all
dev -- true; user env TMPDIR="$STATE" troupe dev -- true
check "after a kill, the first command starts it again" dev --name sim
check "with its objects, though other clusters have cleaned up" ctl get deployment web
dev save --name sim state > /dev/null; dev stop sim
# Release 0.4.0 kept it in the cache.
user mkdir -p "$CACHE"; mv "$STATE"/* "$CACHE"
check_text "a stopped cluster in the cache is listed in its new place" '^sim +simulated +[^ ]*/.local/state/troupe/clusters/sim/kubeconfig +stopped' "$(dev list)"
rm -r "${CACHE:?}/clusters"; check_empty "and has left the cache" find "$CACHE" -name '*-dev-*'
dev start sim > /dev/null
check "with its objects" ctl get deployment web
dev stop sim
check_text "--from does not replace its objects" 'would replace its objects' "$(dev --name sim --from state)"
mv "$STATE/clusters/sim/master-1" "$STATE/away"
check_text "a missing store founds nothing" 'master-1 is missing' "$(dev start sim)"
mv "$STATE/away" "$STATE/clusters/sim/master-1"
folder=$(realpath "$STATE/clusters/sim"); mv "$folder" "$STATE/away"
check_text "nor does a missing folder" 'named-dev-.* is missing' "$(dev --name sim)"
user ln -s away "$folder"
check_text "a folder that was moved is listed" '^sim +simulated .* stopped' "$(dev list)"
dev --name sim > /dev/null
check "and keeps its objects" ctl get deployment web
dev stop sim
rm "$STATE/clusters/sim"; mv "$STATE/away" "$STATE/clusters/sim"
dev --name sim > /dev/null
check "so does one in place of its link, as after cp -rL" ctl get deployment web
dev stop sim
rm "$folder"; mv "$STATE/clusters/sim" "$folder"; user ln -s "../${folder##*/}" "$STATE/clusters/sim"
mv "$STATE/clusters/sim/options.json" "$STATE/away"
check_text "a folder of an earlier release is left to delete" 'earlier release; `troupe dev delete sim`' "$(dev --name sim)"
mv "$STATE/away" "$STATE/clusters/sim/options.json"
: > "$STATE/clusters/sim/options.json"
check_text "a damaged record is named" 'options.json is damaged' "$(dev --name sim)"
check "and deletes nothing" test -d "$STATE/clusters/sim/master-1"
check "delete removes a stopped cluster" dev delete sim
check_empty "with its folder" find "$STATE" -maxdepth 1 -name '*-dev-*'

# ---- the computer's folders and ports -----------------------------------------------------------------------------
user sh -c 'mkdir src other linked; echo linked > linked/file; ln -s "$PWD/linked" src/absolute; echo mounted > src/file; echo served > other/file'
for options in '--mount /var/lib' '--mount missing' '--local-port 6443' '--local-port x'; do
    # shellcheck disable=SC2086
    check_text "$options is refused" "^troupe dev: ${options% *}" "$(dev --containers $options -- true)"
done
ip netns exec "$LAB-h1" python3 "$here/tests/e2e/image_server.py" 127.0.0.1 5001 "$here/build/images/busybox.tar" 64 2> /dev/null & JOBS+=($!)
for port in 5002 5003; do ip netns exec "$LAB-h1" python3 -m http.server -b 127.0.0.1 -d other $port > /dev/null 2>&1 & JOBS+=($!); done
cluster=shop
user cp "$WORK"/bin/troupe{,ctl} .
check "a cluster with containers starts" user env PATH="$PWD:$WORK/bin:/usr/bin:/bin" troupe dev --containers --nodes=2 --name shop --mount src/ --mount src/absolute --local-port 5001 --local-port 5002 --local-port 5004
check "a mounted link leads to its folder on a node" shows linked at troupe dev shell node-1 -- cat "$PWD/src/absolute/file"
check_text "a node has troupe of the home folder, but no other file of it" '^src troupe troupectl$' "$(at troupe dev shell node-1 -- ls "$PWD" | grep -vx linked | xargs)"
check_empty "all its machines have their label" ctl get nodes -l '!troupe.io/dev-machine' -o name
ctl apply -f - > /dev/null << END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p, labels: {app: p}}, spec: {nodeSelector: {kubernetes.io/hostname: node-2}, terminationGracePeriodSeconds: 20,
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: src, hostPath: {path: $PWD/src}}, {name: other, hostPath: {path: $PWD/other}}],
  containers: [{name: main, image: "localhost:5001/app:1", ports: [{containerPort: 80, hostPort: 7000}, {containerPort: 80, hostPort: 5002}],
    command: [sh, -c, 'trap "sleep 2; echo stopped > /v/end; exit" TERM; httpd -h /src; sleep 9999 & wait'],
    volumeMounts: [{name: data, mountPath: /v}, {name: src, mountPath: /src}, {name: other, mountPath: /other}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: p}, spec: {type: NodePort, selector: {app: p}, ports: [{port: 80, nodePort: 30080}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: p}, spec: {defaultBackend: {service: {name: p, port: {number: 80}}}}}
END
soon "a node pulls from the computer's loopback, and its pod has the folder" shows mounted ctl exec p -- cat /src/file
ctl exec p -- sh -c 'echo kept > /v/file; echo written > /src/back'
check_same "the pod's file is the user's" 65534 "$(stat -c %u src/back)"
soon "another folder of the computer gets an event" shows "HostPathNotMounted.*$PWD/other" ctl get events
user ln -s ../other src/link
ctl create -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: link}, spec: {volumes: [{name: v, hostPath: {path: $PWD/src/link}}], containers: [{name: c, image: busybox}]}}"
soon "so does a link that leads out of a mounted one" shows "HostPathNotMounted.*$PWD/src/link" ctl get events
ctl delete pod link --now > /dev/null
check "the pod reaches a chosen port by the fixed name, though it is also a host port" shows served ctl exec p -- wget -qO- -T 5 http://host.troupe.internal:5002/file
at troupe dev shell node-2 -- ln -sf 5001 /run/troupe-dev/local/5002
check "a link that a machine makes does not redirect it" shows served ctl exec p -- wget -qO- -T 5 http://host.troupe.internal:5002/file
check "it reaches no other port" shows refused ctl exec p -- wget -qO- -T 5 http://host.troupe.internal:5003/file
soon "a host port is forwarded" fetch 7000
soon "an Ingress too" fetch 8080
balance() { ctl expose pod p --name="$1" --type=LoadBalancer --port="$2" --target-port=80 > /dev/null; } # NAME PORT
port_of() { at troupe dev ports | grep "service default/$1, load balancer"; }                          # NAME
balance local 5004
soon "a Service leaves a port of --local-port free" shows ':13004 ' port_of local
# Both want the port 8081, and a list has them in the other order.
balance old 8081; await 90 port_of old; balance new 81; await 90 port_of new
select_for_old() { ctl patch service old -p "{\"spec\":{\"externalTrafficPolicy\":\"Local\",\"selector\":{\"app\":\"$1\"}}}" > /dev/null; } # APP
select_for_old none; await 90 prints_no_line 'default/old, load balancer' at troupe dev ports
ctl delete service new > /dev/null; balance newer 81; await 90 port_of newer
select_for_old p
soon "a Service keeps its port while it has no pod" shows ':8081 ' port_of old
soon "the actors of the Ingress are ready" shows '^ingress/node-2 +ingress +ready' ctl get actors
run() { # NAME FIELD
    ctl apply -f - > /dev/null <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {$2, containers: [{name: c, image: busybox, command: [sleep, '9999']}]}}"
}
run own-users 'hostUsers: false'; run high 'securityContext: {runAsUser: 1000680000}'
soon "a user id that the computer lacks is explained" shows 'the user 1000680000.*up to 65536' ctl get events
soon "so is hostUsers" shows 'hostUsers: false needs' ctl get events
ctl delete pod own-users high --now > /dev/null
check_text "without a cgroup, top shows no zeros" '^[^0]*$' "$(ctl top pods --no-headers 2> /dev/null) "

# ---- faults -------------------------------------------------------------------------------------------------------
ctl chaos power-off node/node-1 --for=10m > /dev/null
await 30 shows 'node-1 master off' cat "$STATE/clusters/shop/states"
soon "without a master, a node port leads to another machine" fetch 30080
check "a machine can still be unplugged" ctl chaos unplug node/node-2 --for=1s
check "and the master be switched on" ctl chaos resume node/node-1
soon "which works" ctl exec p -- true
ctl chaos unplug node/node-1 --for=10m > /dev/null
await 60 ctl wait node/node-2 --for=condition=Ready=Unknown --timeout=5s
soon "while the master is unplugged, a node port leads to another machine" fetch 30080
ctl chaos resume node/node-1 > /dev/null
await 60 ctl exec p -- true
supervisor() { at troupe dev shell node-2 -- cat /run/troupe/troupe.pid; }
before=$(supervisor)
at troupe dev shell node-2 -- sh -c 'parent=$(cat /run/troupe/troupe.pid); kill -KILL "$parent" $(pgrep -P "$parent" -f actor-process)'
has_new_supervisor() { supervisor | grep -vx "$before" && ctl exec p -- true; }
soon "Troupe starts again on a machine after it was killed" has_new_supervisor
at troupe dev shell node-2 -- troupe down > /dev/null
await 30 prints_no_line '^kubelet/node-2' ctl get actors
check "a machine whose Troupe is down can be rebooted" ctl chaos power-off node/node-2 --for=1s
soon "and returns" shows kept ctl exec p -- cat /v/file
at troupe dev shell node-1 -- troupe down > /dev/null
check "so can the only master" ctl chaos power-off node/node-1 --for=1s
await 90 ctl exec p -- true
state() { grep "^node-2 worker $1" "$STATE/clusters/shop/states"; }
ctl apply -f - > /dev/null <<< '{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: overlap}, spec: {duration: 10m, faults: [
    {name: long, action: unplug, targets: [node/node-2], for: 10m}, {name: short, action: unplug, targets: [node/node-2], for: 100ms}]}}'
await 90 ctl wait experiment/overlap --for=jsonpath='{.status.faults[1].outcome}'=Made --timeout=5s
await 30 prints_no_line '^x-overlap-2' ctl chaos list
check "the end of a short fault leaves a longer one on" state unplugged
ctl chaos power-off node/node-2 --for=1s > /dev/null
await 30 state off; await 30 prints_no_line '^node-2 worker off' cat "$STATE/clusters/shop/states"
check "also after a boot" state unplugged
ctl delete experiment overlap > /dev/null
soon "until that one is cleared" state up
before=$(on h1 pgrep -x slirp4netns)
on h1 kill -KILL "$before"
await 30 shows '^[0-9]+$' sh -c "nsenter -t ${INIT_PID[h1]} -p -m pgrep -x slirp4netns | grep -vx $before"
soon "the ports return after slirp4netns was killed" fetch 30080
on h1 kill -KILL "$(on h1 pgrep -x troupe:ports)"
balance later 7100
soon "they follow the Services after troupe:ports was killed" fetch 7100
check "and keep their numbers" shows ':8081 ' port_of old

soon "a pod's page is there" fetch 7000
ctl chaos pause pods/default/p --for=1h > /dev/null; ctl chaos unplug node/node-2 --for=1h > /dev/null
await 30 prints_no_line '^kubelet/node-2' ctl get actors
ctl chaos clear > /dev/null
soon "clear also ends a pod's fault on a node that was out of reach" fetch 7000

# ---- an Experiment measures what a client gets --------------------------------------------------------------------
measure() { # NAME ADDRESS FAULT: prints the report
    ctl apply -f - > /dev/null <<< "{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: $1}, spec: {duration: 3s, recoveryTimeout: 90s,
        steadyState: [{type: HTTP, address: 'http://$2/file', minAvailability: 100}], faults: [{$3, at: 0s, for: 3s}]}}"
    await 120 ctl wait "experiment/$1" --for=jsonpath='{.status.phase}'=Completed --timeout=5s
    ctl chaos report "$1" 2>&1 | tr '\n' ' '
}
ctl apply -f - > /dev/null << END
{apiVersion: v1, kind: Pod, metadata: {name: near, labels: {app: near}}, spec: {nodeName: node-1, terminationGracePeriodSeconds: 0,
  volumes: [{name: src, hostPath: {path: $PWD/src}}],
  containers: [{name: main, image: busybox, command: [httpd, -f, -h, /src], volumeMounts: [{name: src, mountPath: /src}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: near}, spec: {type: NodePort, externalIPs: [198.18.0.12], selector: {app: near}, ports: [{port: 7200, targetPort: 80, nodePort: 30081}]}}
END
check_text "an unplugged master does not count the answers of its own pod" 'Failed.*minAvailability.*measures is unplugged' \
    "$(measure own 198.18.0.11:30081 'action: unplug, targets: [node/node-1]')"
check_text "an external address is down with its machine" 'Failed.*minAvailability' \
    "$(measure external 198.18.0.12:7200 'action: unplug, targets: [node/node-2]')"
check_text "and stays up in a fault that leaves its way open" 'Passed .*100.0 % available' \
    "$(measure open 198.18.0.12:7200 'action: pause, targets: [scheduler]')"
ctl delete service/near pod/near > /dev/null

# ---- stop and start -----------------------------------------------------------------------------------------------
kill "${JOBS[0]}"
ctl exec p -- rm -f /v/end
await 30 ctl chaos pause pods/default/p --for=1h
dev stop shop > /dev/null &
await 30 test -e "$STATE/clusters/shop/stopping"; wait_s 1
check "a second stop waits for the first" dev stop shop
wait $! || not_ok "the first stop succeeds"
check "with all its processes" has_no_process
check "it starts" dev start shop
soon "its frozen pod had time to end, and has its claim and its image" shows 'keptstopped' ctl exec p -- sh -c 'cat /v/file /v/end | tr -d "\n"'
soon "its folder and its ports" fetch 30080
soon "which lead to the same Services" shows ':8081 ' port_of old
dev stop shop > /dev/null &
await 30 test -e "$STATE/clusters/shop/stopping"
check "a start waits for a stop" dev start shop
wait $! || not_ok "the stop succeeds"
soon "and then runs" fetch 30080
await 30 ctl chaos pause pods/default/p --for=1h
before=$(< "$STATE/clusters/shop.lock"); on h1 kill -KILL "$before"
check "a start also waits for the shutdown after a kill of the first process" dev start shop
check_changed "and makes a new one" "$before" "$(< "$STATE/clusters/shop.lock")"
soon "which runs" fetch 30080
kill_all
mv src moved
check_text "a missing folder is named" "$PWD/src: that is no folder" "$(dev start shop)"
mv moved src
check "it starts after kill -9" dev start shop
soon "with its claim" shows kept ctl exec p -- cat /v/file
dev stop shop
dev --containers --nodes=1 --name first > /dev/null
check_text "a start says that its address is taken" 'another cluster has 127.0.0.1, .* now on 127.0.0.2' "$(dev start shop)"
dev delete first; dev stop shop; dev start shop > /dev/null
soon "a cluster keeps its address" shows '127.0.0.2:30080' at troupe dev ports
check "delete ends it" dev delete shop
check_empty "and removes its folder" find "$STATE" -maxdepth 1 -name '*-dev-*'
