# shellcheck shell=bash
# packages - Debian packages of Troupe, and machines that have them. Sourced after lab.sh and boot.sh.
#
#   packages_needed; packages_make DIR            or the test is skipped
#   boot_with_packages / DIR                      host $BOOTED: a copy of this machine, with DIR at /debs
#   on_machine 'dpkg -i /debs/*.deb'              a shell command there
#
# TROUPE_TEST_PACKAGES=DIR: take the packages from there instead of building them.
packages_needed() {
    [ -x "$SYSTEMD" ] || { skip "$0" "no systemd here"; exit 0; }
    "$here/scripts/packages" package > "$WORK/packages.log" 2>&1 || { skip "$0" "no access to Debian's packages: $(tail -n 1 "$WORK/packages.log")"; exit 0; }
    images=${TROUPE_TEST_IMAGES:-$here/build/images}
    "$here/scripts/images" "$images" > "$WORK/images.log" 2>&1 || { skip "$0" "no images: $(tail -n 1 "$WORK/images.log")"; exit 0; }
}
packages_make() { # DIR FLAGS…
    local dir=$1; shift
    if [ -n "${TROUPE_TEST_PACKAGES:-}" ]; then cp "$TROUPE_TEST_PACKAGES"/*.deb "$dir"
    else check "scripts/package builds what lintian accepts" "$here/scripts/package" --only debs "$@" --images "$images" --out "$dir"; fi
}
# Changes go to memory. Images cannot lie on an overlay, so /var/lib has only what Debian's tools need.
boot_with_packages() { # ROOT DIR
    boot "mkdir changes work root lib
mount -t overlay overlay -o lowerdir=$1,upperdir=changes,workdir=work root
cp -a $1/var/lib/dpkg $1/var/lib/apt $1/var/lib/systemd $1/var/lib/pam lib
mount --bind lib root/var/lib
cd root
rm -rf etc/systemd/system/* etc/troupe usr/local/bin/* var/log/*
sed -i /^troupe:/d etc/group etc/gshadow
rm -f usr/sbin/policy-rc.d
rm -rf debs; cp -r $2 debs"
}
# The machine is a copy of this one, so the caller's PATH might find a build in place of the packages.
inside() { nsenter -t "${INIT_PID[$BOOTED]}" -a --wd env PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"; }
on_machine() { inside env DEBIAN_FRONTEND=noninteractive sh -c "$*"; }
