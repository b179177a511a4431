#!/usr/bin/env bash
# The commands of the README and the user manual (docs/*.md), as they stand there, on hosts of their own
# with default folders. manual.py reads the pages and compares what the commands print with what the pages show.
#
#   tests/e2e/packages/test_manual.sh [PAGE…]       default: every page
. "$(dirname "$0")/../lab.sh"
pages=("$@")
[ $# -gt 0 ] || pages=("$here"/README.md "$here"/docs/several-machines.md "$here"/docs/[!s]*.md "$here"/docs/s[!e]*.md "$here"/docs/security.md)

lab_new
ends_without_cluster "the pages use the default folders, and take their clusters down"

made=$("$here/docs/man/settings" "$BIN/troupe")
check "docs/reference/settings.md has every option (docs/man/settings PROGRAM writes it)" diff "$here/docs/reference/settings.md" - <<< "$made"

# ---- hosts: /run, /var/lib, /etc and /root are their own ------------------------------------------------
manual_host() { # NAME LAST-BYTE
    host_add "$1" "$2"
    lab_kubelet "$1"
    mkdir -p "$WORK/$1"/{root,state,etc,etc-work}
    on "$1" sh -c "set -e; cd $WORK/$1; mount -t tmpfs tmpfs /run; mkdir /run/lock
        mount --bind state /var/lib; mkdir /var/lib/troupe; mount --bind root /root
        mount -t overlay overlay -o lowerdir=/etc,upperdir=etc,workdir=etc-work /etc
        cp ../resolv.conf /etc/resolv.conf; mkdir -p /etc/troupe; mount --bind config /etc/troupe; ln -s $WORK/$1/data/images /var/lib/troupe/images"
}
# Programs that the hosts lack: sudo, and ssh and scp to each other, for folders that the manual names.
tools=$WORK/tools; mkdir "$tools"
# shellcheck disable=SC2016
printf '#!/bin/sh\nexec "$@"\n' > "$tools/sudo"
cat > "$tools/ssh" << 'S'
#!/bin/bash
host=${1#*@}; shift
eval "$(sed "s|/etc/troupe|$WORK/$host/config|g; s|/var/lib|$WORK/$host/state|g" <<< "$*")"
S
cat > "$tools/scp" << 'S'
#!/bin/bash
to=${*: -1}; host=${to%%:*}; host=${host#*@}
to=$(sed "s|/etc/troupe|$WORK/$host/config|; s|/var/lib|$WORK/$host/state|" <<< "${to#*:}")
cp "${@:1:$#-1}" "$to"
S
chmod +x "$tools"/*

export WORK NET SOURCE=$WORK/source PATH=$tools:$BIN:$PATH
mkdir "$SOURCE" && ln -s "$here/configs" "$SOURCE/configs"

# ---- pages: first what is typed on one machine, then what is typed on several ------------------------------
type_pages() { # HOST…
    local h line
    for h in "$@"; do export "PID_${h//-/_}=${INIT_PID[$h]}"; done
    while IFS= read -r line; do
        case $line in
        "pass "*) ok "${line#pass }" ;;
        "fail "*) not_ok "${line#fail }" ;;
        *) echo "$line" ;;
        esac
    done < <("$here/tests/e2e/manual.py" "${pages[@]}" 2>&1)
    for h in "$@"; do unset "PID_${h//-/_}"; done
}
manual_host server 10
images || exit 1
check "troupe up" on server troupe up -d
demo() { # as scripts/up leaves it
    on server troupectl run nginx-deploy --image=nginx --port=80 --replicas=2 &&
        on server troupectl rollout status deployment/nginx-deploy --timeout=60s &&
        on server troupectl expose deployment nginx-deploy --name=myweb --port=80 --type=NodePort
}
check "the demonstration of scripts/up" demo
type_pages server
on server troupe down

# In the order of all pages, these meet the cluster of by-hand.md. So they are first typed on joined masters.
type_on_joined_masters() { # PAGE…
    local pages=("$@") h line
    line=$(on master-1 troupe init --master-token | join_line)
    # shellcheck disable=SC2086
    for h in master-2 master-3; do check "$h joins" on $h troupe join $line --master; done
    await 60 on master-1 sh -c '[ "$(troupe member list | grep -cw voter)" = 3 ]'
    type_pages master-1 master-2 master-3
    for h in master-1 master-2 master-3; do check "$h is reset" on $h sh -c 'troupe down && troupe reset --yes'; done
}

if grep -q '^```sh host=' "${pages[@]}"; then
    i=0; for h in master-1 master-2 master-3 node-1; do i=$((i + 1)); manual_host $h $((10 + i)); done
    images || exit 1
    mapfile -t joined < <(printf '%s\n' "${pages[@]}" | grep -E '/(recovery|rotation|troubleshooting|upgrade).md$')
    [ ${#joined[@]} = 0 ] || type_on_joined_masters "${joined[@]}"
    mapfile -t pages < <(printf '%s\n' "${pages[@]}" | grep -vE '/(recovery|rotation).md$') # they need Machine objects
    [ ${#pages[@]} = 0 ] || type_pages master-1 master-2 master-3 node-1
fi
