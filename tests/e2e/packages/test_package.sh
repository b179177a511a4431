#!/usr/bin/env bash
# The Debian packages on a machine that systemd boots: installed, used, upgraded, removed, purged.
#
#   tests/e2e/packages/test_package.sh                     on a copy of this machine, without a network
#   tests/e2e/packages/test_package.sh --release trixie    on a fresh Debian of that release, compiled for it; several
#                                                 minutes, and Debian's packages must be within reach
#
# TROUPE_TEST_PACKAGES=DIR: take the packages from there instead of building them.
. "$(dirname "$0")/../lab.sh"
. "$(dirname "$0")/../boot.sh"
. "$(dirname "$0")/../packages.sh"
release=
case $#:${1:-} in 0:) ;; 2:--release) release=$2 ;; *) sed -n '4,8p' "$0"; exit 2 ;; esac
lab_new
packages_needed
host_add m1 11

# ---- packages: these, and the same as a next version --------------------------------------------------------
debs=$WORK/debs; mkdir "$debs" "$debs/next"
packages_make "$debs" ${release:+--release "$release"}
node=$(ls "$debs"/troupe_*.deb) client=$(ls "$debs"/troupectl_*.deb) || exit 1
version=$(dpkg-deb -f "$node" Version)
for deb in "$node" "$client"; do
    dpkg-deb -R "$deb" "$WORK/next"
    sed -i "s/$version/$version.next/" "$WORK/next/DEBIAN/control"
    dpkg-deb -Znone -b "$WORK/next" "$debs/next" > /dev/null
    rm -r "$WORK/next"
done

# ---- the machine ------------------------------------------------------------------------------------------------
base=/ install="dpkg -i"
if [ -n "$release" ]; then
    base=$here/build/package/$release/machine install="apt-get install -y -q"
    fresh() { # kept for the next time
        # shellcheck disable=SC2016
        [ -d "$base" ] || { rm -rf "$base.new"; mmdebstrap --quiet --include=systemd,systemd-sysv,curl "$release" "$base.new" \
            "$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | awk 'NR == 1')" && mv "$base.new" "$base"; } || return 1
        rm -rf "$base/debs"; cp -r "$debs" "$base/debs"
        chroot "$base" apt-get update -q && chroot "$base" sh -c 'apt-get install -y -q --download-only /debs/*.deb'
    }
    check "a fresh Debian $release, and what the packages depend on" fresh
fi
boot_with_packages "$base" "$debs"

# ---- install ----------------------------------------------------------------------------------------------------
check "the client alone" on_machine "$install /debs/troupectl_*.deb && troupectl version --client"
check "install" on_machine "$install /debs/*.deb"
check_text "nothing was started, and will not be" "^inactive disabled none$" \
    "$(on_machine 'echo $(systemctl is-active troupe) $(systemctl is-enabled troupe) $(pgrep -x troupe || echo none)')"
check "the group exists" on_machine "getent group troupe"
as_user() { on_machine "cd /; setpriv --reuid=65534 --regid=65534 --clear-groups $*"; }
check_text "an ordinary user runs two development clusters at once" "^namespace/inner created$" \
    "$(as_user "troupe dev -- sh -c 'troupectl create namespace inner >&2 && troupe dev -- troupectl create namespace inner'" 2> /dev/null)"
check_empty "they leave nothing" on_machine "find /tmp /dev/shm -name 'troupe-dev-*' -uid 65534; pgrep troupe || true"

# ---- use ---------------------------------------------------------------------------------------------------------
ready() { ctl get node m1 --no-headers | grep -qw Ready; }
answers() { from_lan curl -fsS --max-time 3 "http://${IP_OF[m1]}:$port/" | grep -q "Welcome to nginx"; }
back() { ready && [ "$(containers)" = "$pods" ]; }
on_machine "mkdir -p /var/lib/troupe/images /etc/troupe; printf 'kind: ApiServer\neventTTL: 30m\n' > /etc/troupe/apiserver.yaml"
inside sh -c 'cat > /var/lib/troupe/images/nginx.tar' < "$images/nginx.tar"
check "systemctl enable --now troupe" inside systemctl enable --now troupe
until_true 30 ready > /dev/null && ok "the node is Ready" || not_ok "the node is Ready"
check "a deployment" ctl run nginx-deploy --image=nginx --port=80 --replicas=2
check "its pods run, from images on the machine" ctl rollout status deployment/nginx-deploy --timeout=60s
check "a service" ctl expose deployment nginx-deploy --name=myweb --port=80 --type=NodePort
port=$(ctl get service myweb -o jsonpath='{.spec.ports[0].nodePort}')
until_true 15 answers > /dev/null && ok "it answers other machines" || not_ok "it answers other machines"
pods=$(containers)
check "troupe init makes it the first master" inside troupe init --workload
until_true 15 back > /dev/null && ok "with the same containers, by the package's unit" || not_ok "with the same containers, by the package's unit"
check_text "systemd runs it" "^/(usr/)?lib/systemd/system/troupe.service active$" "$(on_machine 'echo $(systemctl show troupe -p FragmentPath --value) $(systemctl is-active troupe)')"

# ---- upgrade --------------------------------------------------------------------------------------------------------
before=$(main_pid)
check "upgrade" on_machine "$install /debs/next/*.deb"
is_another "$before" && until_true 15 back > /dev/null && ok "the new program runs; the same containers" || not_ok "the new program runs; the same containers"
check_text "the configuration is as it was" "^eventTTL: 30m$" "$(inside cat /etc/troupe/apiserver.yaml)"
inside systemctl disable --now troupe 2> /dev/null
inside troupe up -d > /dev/null
check_text "the same version once more: what systemd does not run must be restarted by hand" "still runs the old version" "$(on_machine "dpkg -i /debs/next/*.deb 2>&1")"
check_text "a service that was stopped and disabled stays so" "^inactive disabled$" "$(on_machine 'echo $(systemctl is-active troupe) $(systemctl is-enabled troupe)')"
inside troupe down > /dev/null; inside systemctl enable --now troupe 2> /dev/null
until_true 15 back > /dev/null && ok "it takes the containers over" || not_ok "it takes the containers over"

# ---- remove, purge ------------------------------------------------------------------------------------------------
check "remove" on_machine "dpkg -r troupe"
check "no process, container or rule is left" prints_no_line '^(troupe|nginx|pause|.*-shim)|^-A KUBE|/var/lib/troupe' \
    on_machine "ps -e -o comm= && iptables-save && cat /proc/self/mountinfo"
check "the data are left" inside test -d /var/lib/troupe/store -a -e /etc/troupe/apiserver.yaml -a -e /etc/troupe/topology.yaml
check "install again" on_machine "$install /debs/next/*.deb && systemctl start troupe"
until_true 30 answers > /dev/null && ok "the same service answers again" || not_ok "the same service answers again"
inside cp /var/lib/dpkg/info/troupe.postrm /root/
kept="/var/lib/troupe/volumes/a/file /var/lib/troupe/backups/a.backup /var/lib/troupe/pki/keyring /etc/troupe/backup.env"
on_machine "mkdir -p /var/lib/troupe/volumes/a /var/lib/troupe/backups && touch $kept"
check "purge" on_machine "dpkg -P troupe"
check "it keeps the volumes, the backups and what opens them" on_machine "ls $kept"
check "and removes the sockets" on_machine "test ! -e /run/troupe"
check "a purge deletes nothing in a folder that is bound below those" on_machine "mkdir -p /root/kept /var/lib/troupe/pods/u && touch /root/kept/file &&
    for dir in /run/troupe/b /var/log/pods/n_p_u/c; do mkdir -p \$dir && mount --bind /root/kept \$dir || exit; done &&
    DPKG_MAINTSCRIPT_PACKAGE=troupe /root/troupe.postrm purge && ls /root/kept/file && umount /run/troupe/b /var/log/pods/n_p_u/c"
check "install once more" on_machine "$install /debs/next/*.deb && systemctl start troupe"
check "the same service answers after a purge" until_true 60 answers
check "purge again" on_machine "dpkg -P troupe"
check "the client still works" on_machine "troupectl version --client && dpkg -P troupectl"
[ "$FAILURES" = 0 ] || inside journalctl -u troupe -n 40 --no-pager -o cat | sed 's/^/#   /'
