#!/usr/bin/env bash
# `troupe dev --containers` as an ordinary user: what it needs, workloads, ports, images, faults of machines, and the end.
# shellcheck disable=SC2016
. "$(dirname "$0")/../lab.sh"
. "$here/tests/e2e/dev.sh"
. "$here/tests/e2e/rootless.sh"

at() { user sh -c 'eval "$(troupe dev env "$0")" && exec "$@"' "$cluster" "$@"; } # COMMAND…
ctl() { at troupectl "$@"; }
soon() { local what=$1; shift; check "$what" until_true 90 "$@"; }
shows() { local wanted=$1; shift; "$@" 2>&1 | tee /dev/stderr | grep -cE -- "$wanted"; } # REGEX COMMAND…
address_of() { at troupe dev ports | awk -v of="$1" '$0 ~ of { print $1; exit }' | grep :; } # REGEX
answers() { local address; address=$(address_of "$1") && on h1 curl -fsS --max-time 3 "${@:2}" "http://$address/"; } # REGEX CURL-OPTION…
reaches_web() { ctl exec p -- wget -qO- -T 2 http://web; }
is_refused() { fails_in_pod reaches_web; }
runs_on() { at troupe dev shell "$1" -- true; } # NODE
is_off() { fails_with "no machine $1 runs" runs_on "$1"; } # NODE
https() { # PATH: with what the kubeconfig has
    local key config; config=$(at printenv KUBECONFIG)
    for key in certificate-authority client-certificate client-key; do sed -n "s/.* $key-data: //p" "$config" | base64 -d > "$key"; done
    on h1 curl -fsS --max-time 5 --cacert certificate-authority --cert client-certificate --key client-key "$(sed -n 's/.* server: //p' "$config")$1"
}

# ---- what it needs ------------------------------------------------------------------------------------------------
said=$(user troupe dev --containers -- true 2>&1)
check_text "missing ids have their command" 'sudo tee -a /etc/subuid /etc/subgid' "$said"
check_text "so has a closed device" 'sudo chmod 666 /dev/net/tun' "$said"
on h1 sh -c "$(sed -n 's/^    \(.*\)sudo /\1/p' <<< "$said")" > /dev/null
give_images pause busybox
ln -s missing "$CACHE/images/lost.tar"
check_text "an archive that cannot be used is named" 'images/lost.tar must be your own file' "$(user troupe dev --containers -- true 2>&1)"
rm "$CACHE/images/lost.tar"
echo "/dev/sdb1 /var ext4 defaults" > "$WORK/fstab"; on h1 mount --bind "$WORK/fstab" /etc/fstab
check "these commands cure it, also if the computer has a disk at /var" user troupe dev --containers --nodes=1 -- troupectl get node node-1
check_text "eleven machines are refused" '^troupe dev: ' "$(user troupe dev --containers --nodes=11 -- true 2>&1)"
check_text "simulated nodes have no power" 'only machines of' "$(user troupe dev -- troupectl chaos power-off node/master-1 2>&1)"
check_empty "nothing is left" leftovers

# ---- a named cluster ----------------------------------------------------------------------------------------------
ip netns exec "$LAB-lan" python3 "$here/tests/e2e/image_server.py" "$NET.1" 5000 "$here/build/images/busybox.tar" 64 2> "$WORK/registry.log" & JOBS+=($!)
await 30 from_lan curl -fsI "http://$NET.1:5000/v2/app/manifests/1" || exit
user mkdir -p .config/troupe
echo "mirrors: {lab.test: {endpoint: ['http://$NET.1:5000']}}" > .config/troupe/registries.yaml
cluster=one
check_text "it says that limits do not hold" 'no cgroup is delegated' "$(user troupe dev --containers --name one 2>&1)"
check_text "it is listed" '^one +containers' "$(user troupe dev list)"
check_text "its name is taken" '^troupe dev: ' "$(user troupe dev --containers --name one 2>&1)"
check_text "the kubeconfig reaches it" 'node-3' "$(https /api/v1/nodes)"
check_text "an archive is loaded through a pipe" '^loaded .*nginx' "$(at troupe dev load - < "$here/build/images/nginx.tar")"
ctl apply -f - > /dev/null << 'END'
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {
  metadata: {labels: {app: web}}, spec: {nodeSelector: {kubernetes.io/hostname: node-2}, containers: [{name: web, image: nginx, imagePullPolicy: Never}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: public}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 7000, targetPort: 80}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: web.test, http: {paths: [
  {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeSelector: {kubernetes.io/hostname: node-3}, terminationGracePeriodSeconds: 1,
  securityContext: {runAsUser: 1000}, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],
  containers: [{name: main, image: lab.test/app:1, command: [sleep, "9999"], volumeMounts: [{name: data, mountPath: /v}]}]}}
END
soon "a pod with a pulled image writes into a claim of the class standard" ctl exec p -- sh -c 'echo kept > /v/file'
at troupe dev shell node-1 -- sh -c "mkdir -p /data '$PWD'; touch /data/file '$PWD/of-node-1'"
check "a machine's folders are not the computer's" test ! -e of-node-1
check "nor those of another machine" at troupe dev shell node-2 -- test ! -e /data/file
on h1 install -d -o 65534 /etc/of-user
check_text "the user's folders in /etc are read-only" 'Read-only' "$(at troupe dev shell node-1 -- touch /etc/of-user/file 2>&1)"
check_text "and so is its PATH, also for a mount that asks to write" 'denied' \
    "$(at troupe dev shell node-1 -- sh -c "mkdir /rw; mount --bind $WORK/bin /rw && mount -o remount,bind,rw /rw" 2>&1)"
check "a machine has its own shared memory" at troupe dev shell node-1 -- touch "/dev/shm/$LAB"
check "which the computer lacks" on h1 test ! -e "/dev/shm/$LAB"
soon "the pod reaches a Service on another node by its name" reaches_web
soon "the computer reaches a load balancer" answers 'public, load balancer'
soon "a node port" answers 'public, node port'
soon "and an Ingress" answers '80/TCP +ingress' -H 'Host: web.test'
# shellcheck source=tests/e2e/network/gateway_api.sh
. "$here/tests/e2e/network/gateway_api.sh"
gateway_api_definitions | ctl apply -f - > /dev/null
put() { gateway_api_object "$@" | ctl apply -f -; }
await 15 put Gateway front 'gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}]'
await 15 put HTTPRoute web 'parentRefs: [{name: front}], rules: [{backendRefs: [{name: web, port: 80}]}]'
soon "and a Gateway" answers 'front-troupe, load balancer'
background forward sh -c 'eval "$(troupe dev env one)"; exec troupectl port-forward service/web 7100:80'
soon "port-forward works" on h1 curl -fsS --max-time 3 http://127.0.0.1:7100/
signal TERM forward
ctl apply -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {matchLabels: {app: web}}}}'
soon "a policy holds" is_refused
ctl delete networkpolicy closed > /dev/null
check "status has no complaint" prints_no_line 'Warning|has left' at troupe status
check "troupe check passes on a machine" at troupe dev shell node-1 -- troupe check

# ---- faults -------------------------------------------------------------------------------------------------------
soon "the Service is open again" reaches_web
ctl chaos unplug node/node-2 --for=5m > /dev/null
soon "an unplugged machine is not reached" is_refused
check "but it runs" runs_on node-2
check "resume plugs it in" ctl chaos resume node/node-2
soon "and it is reached" reaches_web
for fault in power-off stop; do
    ctl chaos $fault node/node-3 --for=5m > /dev/null
    soon "$fault ends a machine" is_off node-3
    check_text "it is listed" "$fault .*node/node-3" "$(ctl chaos list)"
    ctl chaos resume node/node-3 > /dev/null
    soon "it boots again, with its volume" shows kept ctl exec p -- cat /v/file
done
ctl apply -f - > /dev/null <<< '{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: x}, spec: {duration: 3s, recoveryTimeout: 90s,
    faults: [{action: power-off, targets: [node/node-2], for: 3s}]}}'
soon "an experiment cuts the power" is_off node-2
soon "and passes" shows 'Completed, Passed' ctl chaos report x
ctl apply -f - > /dev/null << 'Y'
{apiVersion: apps/v1, kind: Deployment, metadata: {name: frail}, spec: {selector: {matchLabels: {app: frail}}, template: {metadata: {labels: {app: frail}},
 spec: {nodeName: node-2, terminationGracePeriodSeconds: 0, volumes: [{name: v, emptyDir: {}}], containers: [{name: c, image: "lab.test/app:1",
  command: [sh, -c, 'mkdir /v/lock && touch /tmp/ok; sleep 9999'], volumeMounts: [{name: v, mountPath: /v}],
  readinessProbe: {exec: {command: [cat, /tmp/ok]}, periodSeconds: 1}}]}}}}
---
{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: late}, spec: {duration: 2s, recoveryTimeout: 15s,
 steadyState: [{type: Replicas, name: frail}], faults: [{action: power-off, targets: [node/node-2], at: 1900ms}]}}
Y
await 90 ctl wait experiment/late --for=jsonpath='{.status.phase}'=Completed --timeout=5s
check_text "a power-off in its last moment fails it, if a pod does not survive that" 'Completed, Failed.*node/node-2' "$(ctl chaos report late 2>&1 | tr '\n' ' ')"
ctl delete deployment frail > /dev/null
ctl create -f - > /dev/null <<< '{apiVersion: v1, kind: Pod, metadata: {name: host}, spec: {hostNetwork: true, containers: [{name: c, image: "lab.test/app:1", command: [sleep, "9999"]}]}}'
await 90 ctl exec host -- true; await 90 reaches_web
ctl apply -f - > /dev/null <<< '{apiVersion: chaos.troupe.io/v1, kind: Experiment, metadata: {name: cut}, spec: {duration: 15s, recoveryTimeout: 90s, faults: [
    {action: partition, targets: [pods/default/p], for: 1h}, {action: drop, probability: 0.1, targets: [pods/default/web-*]},
    {action: partition, targets: [pods/default/host]}]}}'
soon "an experiment cuts a pod off" is_refused
check "for more than a moment" is_refused
soon "until its end" reaches_web
await 90 ctl wait experiment/cut --for=jsonpath='{.status.phase}'=Completed --timeout=5s
check_text "but no pod in the node's network" 'Completed, Failed.*pods/default/host.*no network of its own' "$(ctl chaos report cut 2>&1 | tr '\n' ' ')"
check_text "the other faults were set" '^2$' "$(ctl chaos report cut 2>&1 | grep -cE 'pods/default/(p|web-[^ ]*) .* ms +(shortened from 3600 s to 15 s.*)?$')"
check "the only master can lose its power" ctl chaos power-off node/node-1 --for=3s
soon "and does" is_off node-1
soon "it boots again by itself" reaches_web

# ---- a second cluster, with three masters -------------------------------------------------------------------------
pulls() { grep -c 'GET .*/blobs/' "$WORK/registry.log"; }
before=$(pulls)
cluster=two
check "another one starts beside it" user troupe dev --containers --masters=3 --name two
ctl run p --image=lab.test/app:1 -- sleep 9999 > /dev/null
soon "its pod runs" ctl exec p -- true
check "the image was kept" test "$before" -gt 0 -a "$(pulls)" = "$before"
ctl chaos power-off node/node-1 --for=5m > /dev/null
await 30 is_off node-1
soon "the kubeconfig works without the first master" https /api/v1/nodes
soon "so does troupectl" ctl create configmap written
check "delete ends a cluster" user troupe dev delete two
check "and another" user troupe dev delete one
check_empty "nothing is left" leftovers

# ---- kill -9 ------------------------------------------------------------------------------------------------------
background killed troupe dev --containers -- sh -c 'troupectl run p --image=busybox -- sleep 9999; troupectl wait pod/p --for=condition=Ready; exec sleep 9999'
await 90 grep -q 'condition met' killed.out
signal KILL killed
soon "kill -9 leaves no file" is_clean
soon "and no process of any user" has_no_process
