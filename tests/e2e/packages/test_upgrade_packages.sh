#!/usr/bin/env bash
# dpkg upgrades a machine of release 0.4.0, which is built from git. It changes nothing while a site would fail by a new default.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/boot.sh
. "$here/tests/e2e/boot.sh"
# shellcheck source=tests/e2e/packages.sh
. "$here/tests/e2e/packages.sh"
lab_new
packages_needed
OLD=$("$here/tests/build_released" 64633466 2> "$WORK/build.log") || { skip "an upgrade from 0.4.0" "$(tail -n 1 "$WORK/build.log")"; exit 0; }
host_add m1 11

# The old packages are the new ones with the old programs, and without the check.
debs=$WORK/debs; mkdir -p "$debs/old"
packages_make "$debs"
for name in troupe troupectl; do
    dpkg-deb -R "$debs/$name"_*.deb "$WORK/$name"
    cp "$OLD/$name" "$WORK/$name/usr/bin"
    sed -i "s/$(dpkg-deb -f "$debs/$name"_*.deb Version)/0.4.0/" "$WORK/$name/DEBIAN/control"
    rm "$WORK/$name"/DEBIAN/{check,preinst,md5sums}
    dpkg-deb -Znone -b "$WORK/$name" "$debs/old" > /dev/null
done
boot_with_packages / "$debs"
check "0.4.0 starts" on_machine "dpkg -i /debs/old/*.deb && systemctl enable --now troupe"
await 60 ctl get serviceaccount default
ctl create secret generic word --from-literal=a=b > /dev/null
ctl apply -f - > /dev/null << 'END'
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: busybox,
  command: [sh, -c, 'echo hello > /tmp/index.html; exec httpd -f -p 8080 -h /tmp']}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 8080}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 8080}}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}
END
answers() { from_lan curl -fsS --max-time 3 "http://${IP_OF[m1]}/" | grep -x hello; }
check "its ingress passes a network policy" until_true 90 answers
versions() { inside dpkg-query -W -f '${Version} ' troupe troupectl; }
server() { ctl version | sed -n 's/^Server Version: //p'; }
pods=$(containers)

check_text "the upgrade names the site that would fail" 'nothing was changed.*touch /etc/troupe/accept-0.5.*Service default/web: NetworkPolicy closed' \
    "$(on_machine 'dpkg -i /debs/*.deb 2>&1' | tr '\n' ' ')"
check_text "both packages are as they were" '^0.4.0 0.4.0 $' "$(versions)"
check "and the old version serves" until_true 60 eval 'server | grep ^0.4'

# ---- a webhook, a registry and a pod that Kubernetes would refuse
hook() { # NAME PORT [OPENSSL FLAGS]
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=localhost "${@:3}" \
        -keyout "$WORK/$1.key" -out "$WORK/$1.crt" 2> /dev/null
    ip netns exec "$LAB-m1" python3 "$here/tests/e2e/webhook_server.py" "$2" "$WORK/$1.crt" "$WORK/$1.key" > "$WORK/$1.log" 2>&1 & JOBS+=($!)
    await 10 grep -q listening "$WORK/$1.log"
    ctl apply -f - > /dev/null <<< "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: $1},
        webhooks: [{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None,
        clientConfig: {caBundle: $(base64 -w0 "$WORK/$1.crt"), url: 'https://localhost:$2/$1'}}]}"
}
hook check 8443 -addext subjectAltName=DNS:localhost; hook label 8444 -addext subjectAltName=DNS:localhost; hook nameless 8445
inside sh -c 'cat > /etc/troupe/registries.yaml' <<< 'mirrors: {docker.io: {endpoint: ["https://mirror.test"], rewrite: {"^a/(.*)": "b/$1-c"}}}'
ctl create -f - > /dev/null 2>&1 << 'END'
{apiVersion: v1, kind: Namespace, metadata: {name: pinned, labels: {pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/enforce-version: v1.22}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: pinned}, spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},
  spec: {securityContext: {sysctls: [{name: net.ipv4.tcp_keepalive_time, value: "60"}]}, containers: [{name: c, image: busybox}]}}}}
END
said=$(on_machine 'dpkg-deb -x /debs/troupe_*.deb /root/new && /root/new/usr/bin/troupe upgrade --check 2>&1')
check_text "a check names a certificate without a name" 'WebhookConfiguration nameless: .*Common Name' "$said"
check_text "a webhook that patches while it validates" 'WebhookConfiguration label: .*answers with a patch' "$said"
check "but no sound one" prints_no_line 'WebhookConfiguration check' echo "$said"
check_text "a rewrite that has no effect" 'no image would be pulled: .*registries.yaml' "$said"
check_text "and a pinned version of Pod Security" 'namespace pinned: new pods are refused' "$said"
ctl delete validatingwebhookconfiguration/{label,nameless} namespace/pinned > /dev/null; inside rm /etc/troupe/registries.yaml

inside systemctl stop troupe
check_text "a master that does not run cannot be checked" "objects cannot be checked" "$(on_machine 'dpkg -i /debs/*.deb 2>&1')"
inside systemctl start troupe
await 60 ctl delete networkpolicy closed
check "without the cause it goes on" on_machine 'dpkg -i /debs/*.deb'
check "the new version serves" until_true 60 eval 'server | grep ^0.5'
check_text "a backup was saved before" ': sound' "$(inside troupe snapshot status /var/lib/troupe/backups/before-0.5.0.backup 2>&1)"
check "and the site answers" until_true 60 answers

check "it goes back" on_machine 'dpkg -i /debs/old/*.deb'
check "the old version serves" until_true 60 eval 'server | grep ^0.4'
check "with its Secrets" ctl get secret word
ctl apply -f - > /dev/null <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}'
check_text "the next upgrade is checked again" 'NetworkPolicy closed' "$(on_machine 'dpkg -i /debs/*.deb 2>&1')"
check "until the user accepts it" on_machine 'touch /etc/troupe/accept-0.5 && dpkg -i /debs/*.deb'
check "then the new version serves" until_true 60 eval 'server | grep ^0.5'
check_same "no container was restarted" "$pods" "$(containers)"
