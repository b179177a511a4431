#!/usr/bin/env bash
# Runs labs with containerd 2 and runc in place of the machine's own. They are unpacked from Debian 14's packages into
# build/containerd-2, once; nothing is installed.
#
#   tests/e2e/node/test_containerd_2.sh [SCRIPT…]       default: service pods pod_life pod_setup pod_care isolation devices run_once
here=$(cd "$(dirname "$0")/../../.." && pwd)
. "$here/scripts/lib/debian.sh"
dir=$here/build/containerd-2
if [ ! -e "$dir/unpacked" ]; then
    rm -rf "$dir"; mkdir -p "$dir"
    (cd "$dir" && debian_apt "$dir" forky "$(dpkg --print-architecture)" apt-get -qq download containerd runc libc6 libseccomp2) ||
        { echo "ok - containerd 2 # SKIP its packages cannot be downloaded"; exit 0; }
    for package in "$dir"/*.deb; do dpkg-deb -x "$package" "$dir" || exit; done
    # This runc needs a newer C library, and it runs itself again, so a wrapper would not do.
    loader=$(find "$dir/usr/lib" -type f -name 'ld-linux*')
    patchelf --set-interpreter "$loader" --force-rpath --set-rpath "$(dirname "$loader")" "$(realpath "$dir/usr/bin/runc")" && touch "$dir/unpacked" || exit
fi
export PATH=$dir/usr/bin:$PATH
[ $# -gt 0 ] || set -- service pods pod_life pod_setup pod_care isolation devices run_once
logs=${LOG_DIR:-$here/build/log/labs/test_containerd_2}

(
    LOG_DIR=$logs/version
    . "$here/tests/e2e/lab.sh"
    lab_m1
    echo 'configs: {lab.test: {auth: {username: a, password: b}}}' > "$WORK/m1/config/registries.yaml"
    await 60 m1_up && await 60 m1_ready || exit
    check_text "its configuration has no deprecated key" '^none$' "$(on m1 ctr -a "$WORK/m1/run/containerd.sock" deprecations list 2>&1 | grep -E 'deprecation/(cri|tracing)|^ctr:' || echo none)"
    check_text "the node runs containerd 2" '^containerd://2\.' "$(ctl get node m1 -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion}')"
) || exit
code=0
for name in "$@"; do LOG_DIR=$logs/$name bash "$here"/tests/e2e/*/"test_$name.sh" || code=1; done
exit $code
