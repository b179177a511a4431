#!/usr/bin/env bash
# The commands in tests/data/everyday_commands succeed with troupectl, one after the other.
. "$(dirname "$0")/../lab.sh"
lab_m1_up
cd "$WORK" || exit
deployment() { # NAME
    cat << YAML
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: nginx, image: nginx, readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}}]
YAML
}
deployment web > web.yaml
deployment two | ctl create -f - -o json > two.json
ctl apply -f web.yaml > /dev/null
ctl create configmap settings --from-literal=tls.pem=text > /dev/null
for name in a b; do openssl req -x509 -newkey ed25519 -nodes -subj /CN=shop -keyout "$WORK/$name.key" -out "$WORK/$name.crt" 2> /dev/null; done
tls_secret() { ctl create secret tls shop --cert "$WORK/a.crt" --key "$WORK/$1.key" --dry-run=server -o 'jsonpath={.type}' 2>&1; }
check_text "create secret tls takes a pair" '^kubernetes.io/tls$' "$(tls_secret a)"
check_text "and refuses another key" '^error: .*key' "$(tls_secret b)"
ctl create secret generic token-a --from-literal=client-key=text > /dev/null
echo a=b > envs.txt
echo 'resources: [web.yaml]' > kustomization.yaml

# POD is a pod without a controller, whose container has been restarted once.
pod_up() {
    ctl create -f - << 'YAML'
apiVersion: v1
kind: Pod
metadata: {name: alone}
spec:
  terminationGracePeriodSeconds: 0
  volumes: [{name: state, emptyDir: {}}]
  containers:
  - name: nginx
    image: busybox
    command: [sh, -c, 'echo begun; [ -e /state/ran ] && exec sleep 300; touch /state/ran']
    volumeMounts: [{name: state, mountPath: /state}]
YAML
    ctl wait pod/alone '--for=jsonpath={.status.containerStatuses[0].restartCount}=1' --timeout=40s &&
        ctl wait pod/alone --for=condition=Ready --timeout=20s
}
check "a pod runs" pod_up

web_is_whole() { local pods; pods=$(ctl get pods -l app=web --no-headers) && ! grep -v ' 1/1 *Running' <<< "$pods"; }
settled() { ctl rollout status deployment/web --timeout=40s && until_true 30 web_is_whole; }
# What a command needs, and those before it have not left.
prepare() { # COMMAND
    case $1 in
    'logs POD') pod_up ;;
    'rollout undo deployment/web') ctl rollout restart deployment/web && settled ;; # revision 1 stays
    'rollout '* | 'logs -l'* | 'logs deploy'* | 'exec deploy'* | *rs/RS) settled ;;
    'scale --current-replicas=2'*) ctl scale deployment web --replicas=2 ;; # its controller writes meanwhile
    'top pod'*) until_true 30 ctl top pod alone ;;
    'drain '*) ctl delete pod alone ;;
    'config set-context'*) ctl create namespace u1 ;;
    esac
}
mkdir plugins && ln -s /bin/true plugins/troupectl-nothing
PATH=$PATH:$WORK/plugins

while read -r -u 3 command; do
    [[ $command = '#'* ]] && continue
    prepare "$command" > prepared 2>&1 || { not_ok "before: $command"; sed 's/^/#   /' prepared; }
    typed=$(sed -E 's/\bPOD\b/alone/; s/ NODE( |$)/ m1\1/' <<< "$command")
    [[ $typed != *rs/RS ]] || typed=${typed%rs/RS}$(ctl get rs -l app=web -o name | head -n 1)
    check "troupectl $command" eval "ctl $typed < /dev/null"
done 3< "$here/tests/data/everyday_commands"
