#!/usr/bin/env bash
# Every command in the help of an unmodified kubectl, with the configuration that `troupe up` writes.
# It begins with a first day's session: a deployment, a node port, a file of an old API group.
here=$(cd "$(dirname "$0")/.." && pwd)
tools=$("$here/../fetch_kubectl" 33 2>&1) || { echo "ok 1 - kubectl's commands # SKIP $tools"; echo 1..1; exit 0; }
. "$here/lab.sh"
lab_m1_up
cd "$WORK" || exit
export KUBECONFIG=$WORK/m1/run/kubeconfig

k() { echo "$1" >> typed; on m1 timeout 60 "$tools/kubectl" "$@" 2>&1; }
says() { local wanted=$1; shift; check_text "kubectl $*" "$wanted" "$(k "$@")"; } # REGEX ARGUMENT…
prints() { local wanted=$1; shift; k "$@" | tee /dev/stderr | grep -E -- "$wanted" > /dev/null; }
soon() { check "kubectl ${*:2}, soon" until_true 30 prints "$@"; } # REGEX ARGUMENT…
# The ages in a table may differ by the time between two commands.
table() { sed -E 's/\b([0-9]+m)?[0-9]+[sm]\b/AGE/g; s/ +/ /g'; }
same_table() { check_same "troupectl prints the same table: $*" "$(k get "$@" | table)" "$(ctl get "$@" | table)"; }
page() { on m1 curl -fsS --max-time "$(limit_s 5)" "$1" | grep -q 'Welcome to nginx'; } # URL

# ---- the first day ------------------------------------------------------------------------------------------
says '^deployment.apps/web created$' create deployment web --image=nginx --port=80 --replicas=2
says 'successfully rolled out' rollout status deployment/web --timeout=50s
says '^web +2/2 +2 +2 .* nginx +nginx +app=web$' get deployments -o wide
says '^service/myweb exposed$' expose deployment web --name=myweb --port=80 --type=NodePort
check "its node port answers" until_true 20 page "http://$IP:$(k get service myweb -o 'jsonpath={.spec.ports[0].nodePort}')/"
for kinds in pods deployments,replicasets services nodes; do same_table $kinds -o wide; done
says '^deployment.apps/web scaled$' scale deployment web --replicas=1
says 'condition met' wait deployment/web '--for=jsonpath={.status.replicas}=1' --timeout=30s
cat > old.yaml <<'YAML'
kind: Deployment
apiVersion: extensions/v1beta1
metadata: {name: old}
spec: {replicas: 0, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: nginx, image: nginx}]}}}
YAML
says '^deployment.extensions/old created$' apply -f old.yaml
says '^deployment.extensions/old unchanged$' apply -f old.yaml

# ---- changing objects ---------------------------------------------------------------------------------------
printf 'a\0b\0\0' > with-nul # valid UTF-8, so kubectl sends it as text
says '^configmap/nul created$' create configmap nul --from-file=k=with-nul
cat > nul.yaml <<'YAML'
kind: Pod
apiVersion: v1
metadata: {name: nul}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, configMap: {name: nul}}]
  containers: [{name: nul, image: nginx, envFrom: [{configMapRef: {name: nul}}], volumeMounts: [{name: v, mountPath: /v}]}]
YAML
says '^pod/nul created$' apply -f nul.yaml
says 'condition met' wait pod/nul --for=condition=Ready --timeout=50s
check "a file with NUL reaches a pod" cmp with-nul <(k exec nul -- cat /v/k)
check "and troupectl prints it" cmp with-nul <(ctl get configmap nul -o 'jsonpath={.data.k}')
says 'deleted' delete pod/nul configmap/nul --wait=false
mkdir files
for name in a b; do
    printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, labels: {set: x}}\ndata: {k: one}\n' $name > files/$name.yaml
done
says '^configmap/b created$' apply -f files
rm files/b.yaml
says '^configmap/b pruned$' apply -f files --prune -l set=x --prune-allowlist=core/v1/ConfigMap
sed -i s/one/two/ files/a.yaml
says '^\+  k: two$' diff -f files
says '^configmap/a serverside-applied$' apply --server-side -f files
says '^configmap/a patched$' patch configmap a -p '{"data": {"k": "three"}}'
says 'conflict with "kubectl-patch" using v1: .data.k' apply --server-side -f files
says '^configmap/a replaced$' replace -f files/a.yaml
KUBE_EDITOR='sed -i s/two/four/' says '^configmap/a edited$' edit configmap a
says '^configmap/a labeled$' label configmap a tier=back
says '^configmap/a annotated$' annotate configmap a note=text
says '^four back text$' get configmap a -o 'jsonpath={.data.k} {.metadata.labels.tier} {.metadata.annotations.note}'
printf 'resources: [a.yaml]\nnamePrefix: my-\n' > files/kustomization.yaml
says '^  name: my-a$' kustomize files
says '^configmap "a" deleted$' delete configmap a
says '^Error from server \(NotFound\): configmaps "a" not found$' get configmap a
says 'env updated$' set env deployment/old WORD=new
soon '^2 ' rollout history deployment/old
says 'rolled back$' rollout undo deployment/old
says '^horizontalpodautoscaler.autoscaling/old autoscaled$' autoscale deployment old --max=3

# ---- containers ---------------------------------------------------------------------------------------------
says '^pod/box created$' run box --image=busybox --restart=Never --stdin --attach=false -- \
    sh -c 'echo begun; read -r line; echo "got $line"; sleep 300'
says '^pod/box condition met$' wait --for=condition=Ready pod/box --timeout=30s
soon '^begun$' logs box
k attach -i box <<< words > attached & JOBS+=($!)
check "kubectl attach passes input and output on" until_true 20 grep -q '^got words$' attached
head -c 300000 /dev/urandom > sent
k cp sent box:/tmp/file > /dev/null && k cp box:/tmp/file received > /dev/null
check "kubectl cp copies a file there and back" cmp sent received
echo exec >> typed
# Without --foreground, timeout takes kubectl out of the terminal's process group, and kubectl is stopped.
check_text "kubectl exec -it has a terminal of the right size" '/dev/pts/[0-9]+ 30 100' \
    "$(script -qec "stty rows 30 cols 100; nsenter -t ${INIT_PID[m1]} -n timeout --foreground 30 $tools/kubectl exec -it box -- \
        sh -c 'until stty size 2> /dev/null | grep -q 100; do sleep 0.1; done; echo \$(tty) \$(stty size)'" /dev/null <&"$SILENCE")"
k debug box --image=busybox --container=look --profile=general -- echo seen > /dev/null
soon '^seen$' logs box -c look
k port-forward service/myweb 18080:80 > /dev/null & JOBS+=($!)
check "kubectl port-forward" until_true 20 page http://127.0.0.1:18080/
k proxy --port=18001 > /dev/null & JOBS+=($!)
check "kubectl proxy" until_true 20 page http://127.0.0.1:18001/api/v1/namespaces/default/services/myweb/proxy/
says '^Status: +Running$' describe pod box
soon 'Normal +Started +Pod/box' events --for pod/box
soon '^box +[0-9]+m +[0-9]+Mi' top pod box
soon '^m1 +[0-9]+m +[0-9]+%' top node

# ---- the cluster --------------------------------------------------------------------------------------------
says "control plane.* is running at .*https://$IP:6443" cluster-info
says '^Server Version: v1\.' version
says '^apps/v1$' api-versions
says '^deployments +deploy +apps/v1 +true +Deployment$' api-resources
says '^FIELD: replicas <integer>$' explain deployment.spec.replicas
says '^troupe$' config current-context
says '^no$' auth can-i delete pods --as=jane
says '^Groups +\[system:masters system:authenticated\]$' auth whoami
says '__start_kubectl' completion bash
mkdir plugins && ln -s /bin/true plugins/kubectl-nothing
PATH=$PATH:$WORK/plugins says 'plugins/kubectl-nothing$' plugin list
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout anna.key -subj /CN=anna -out anna.csr 2> /dev/null
k create -f - > /dev/null << YAML
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: anna}
spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: $(base64 -w0 anna.csr)}
YAML
says 'anna approved$' certificate approve anna
soon 'Approved,Issued$' get csr anna
says '^node/m1 tainted$' taint node m1 disk=slow:PreferNoSchedule
says '^node/m1 cordoned$' cordon m1
says 'cannot delete Pods that declare no controller.*default/box' drain m1
says '^node/m1 drained$' drain m1 --force --grace-period=1 --timeout=50s
soon '^web-.* Pending ' get pods
says '^node/m1 uncordoned$' uncordon m1
soon '^web-.* Running ' get pods

"$tools/kubectl" --help | sed -nE 's/^  ([a-z-]+)  .*/\1/p' | sort > known
check "kubectl's help names its commands" grep -qx drain known
check_empty "each of them was typed" comm -13 <(sort -u typed) known
