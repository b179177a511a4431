# shellcheck shell=bash disable=SC2154
# rootless - a host of the lab on which an ordinary user can run `troupe dev --containers`. Source it after dev.sh.
# The host has its own /etc and its own device for tunnels.
mkdir -p "$WORK"/h1/etc{,.work}
cp "$WORK/resolv.conf" "$WORK/h1/etc"
prepare_host() { # after each boot
    # shellcheck disable=SC2016
    on h1 sh -ec 'mount --make-rslave /; mount -t overlay -o "lowerdir=/etc,upperdir=$0/etc,workdir=$0/etc.work" etc /etc
        : > /etc/subuid; : > /etc/subgid
        mount -t tmpfs net /dev/net; mknod -m 600 /dev/net/tun c 10 200' "$WORK/h1" || exit 1
}
prepare_host
CACHE=$WORK/home/.cache/troupe
# shellcheck disable=SC2034
STATE=$WORK/home/.local/state/troupe
allow_containers() { on h1 sh -ec 'echo 65534:100000:65536 | tee /etc/subuid > /etc/subgid; chmod 666 /dev/net/tun'; }
give_images() { # NAME…: every cluster has these
    local name
    "$here/scripts/images" "$here/build/images" > /dev/null && user mkdir -p "$CACHE/images" || return
    for name; do install -o 65534 -m 644 "$here/build/images/$name.tar" "$CACHE/images"; done
}
