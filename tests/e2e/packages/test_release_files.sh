#!/usr/bin/env bash
# The npm package and the OCI image of scripts/package. TROUPE_TEST_RELEASE=DIR: take them from there.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1_up
out=${TROUPE_TEST_RELEASE:-$WORK/out} arch=$(dpkg --print-architecture)
file=$out/troupe-linux-$arch
[ -e "$file" ] || check "scripts/package makes the files" "$here/scripts/package" --only file --out "$out"
check "the checksums are right" env -C "$out" sha256sum -c "SHA256SUMS-$arch"

chmod 711 "$WORK"
install -d -o 1000 "$WORK/user"
check "npm installs the package" npm install --offline --no-audit --prefix "$WORK/user/project" "$file.npm.tgz"
as_user() { on m1 setpriv --reuid 1000 --regid 1000 --clear-groups env -i -C "$WORK/user" HOME="$WORK/user" PATH="$WORK/user/project/node_modules/.bin:/bin" "$@" 2>&1; }
check_text "an ordinary user runs troupe dev" '^default +Active' "$(as_user troupe dev -- troupectl get namespace default)"
check_text "and troupectl" 'Client Version' "$(as_user troupectl version --client)"

image=localhost/troupe:$("$BIN/troupe" version | sed -n 's/^troupe //p')
check "the image is imported" troupe m1 image import "$file.oci.tar" --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"
ctl run dev --image="$image" --restart=Never -- dev -- troupectl get namespace default > /dev/null
has_answered() { ctl logs dev | grep -E '^default +Active'; }
check "a pod of it runs troupe dev" until_true 60 has_answered
