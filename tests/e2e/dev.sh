# shellcheck shell=bash
# dev - a host of the lab with an ordinary user, for the tests of `troupe dev`. Source it after lab.sh.
# The user's folder is the current one. Clusters keep their folders in $WORK/tmp.
lab_new
host_add h1 11
ends_without_cluster "troupe dev has folders of its own"
chmod 711 "$WORK"
install -d -o 65534 "$WORK/home" "$WORK/tmp"
install -D -t "$WORK/bin" "$BIN/troupe" "$BIN/troupectl"
cd "$WORK/home" || exit 1

user() { # COMMAND…
    on h1 setpriv --reuid=65534 --regid=65534 --clear-groups env -C "$PWD" PATH="$WORK/bin:/usr/bin:/bin" TMPDIR="$WORK/tmp" HOME="$PWD" "$@"
}
background() { # NAME COMMAND…: writes NAME.pid and NAME.out, and at its end NAME.code
    local name=$1; shift
    rm -f "$name".{pid,out,code}
    # shellcheck disable=SC2016
    { user sh -c 'echo $$ > "$0.pid"; exec "$@"' "$name" "$@" > "$name.out" 2>&1; echo $? > "$name.code"; } 2> /dev/null &
    await 10 test -s "$name.pid"
}
signal() { on h1 kill "-$1" "$(< "$2.pid")"; }                # SIGNAL NAME
exit_code() { await 20 test -s "$1.code" && cat "$1.code"; } # NAME
leftovers() { ls -A "$WORK/tmp" 2>&1; on h1 pgrep -a -u 65534 -r D,R,S,T 2>&1; true; } # errors count, too
is_clean() { prints_nothing leftovers; }
processes_of_users() { on h1 ps -eo uid=,stat=,args= | awk '$1 && $2 !~ /Z/'; }
has_no_process() { prints_nothing processes_of_users; }
