#!/usr/bin/env bash
# `troupe backup`, `config set apiAddress`, `recover` and `restore` are killed at each of their steps, and typed again.
# A restore outlives its terminal.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
# shellcheck source=tests/e2e/kill_steps.sh
. "$here/tests/e2e/kill_steps.sh"
lab_new
ends_without_cluster "the hosts have no images, so no node is Ready"
host_add m1 11; host_add m2 12; host_add spare 13
for h in "${HOSTS[@]}"; do lab_kubelet "$h"; lab_long_timeouts "$h"; done
export CTL_HOST=m1
DATA=$WORK/m1/data
# All files in a database that is being built are removed together, so one of these steps stands for all.
KILL_IGNORED='/store\.new/db[^/]*/'

t() { troupe "$1" "${@:2}" --data "$WORK/$1/data" --run-dir "$WORK/$1/run" --config-dir "$WORK/$1/config"; } # HOST VERB…
steps() { # WHAT BEFORE AFTER HOST VERB…
    kill_at_each_step "${@:1:4}" "$BIN/troupe" "${@:5}" --data "$WORK/$4/data" --run-dir "$WORK/$4/run" --config-dir "$WORK/$4/config"
}
says() { local said; said=$("${@:2}" 2>&1); echo "$said"; grep -qE -- "$1" <<< "$said"; } # REGEX COMMAND…
down() { troupe "$1" down --run-dir "$WORK/$1/run"; }
has() { ctl get configmap "$1" --request-timeout="$(limit_s 5)s"; }
voters_are() { [ "$(t m1 member list --timeout 3 | grep -cw voter)" = "$1" ]; }

echo "key1 $(printf '%032d' 7 | base64)" > "$WORK/m1/config/secrets.keys"; chmod 600 "$WORK/m1/config/secrets.keys"
for h in m1 m2; do echo "{kind: ApiServer, encryptionKeys: $WORK/m1/config/secrets.keys}" > "$WORK/$h/config/apiserver.yaml"; done
echo '{kind: Backup, interval: 0s, keep: 1}' > "$WORK/m1/config/backup.yaml"
line=$(cluster m1 init --master-token | join_line)
# shellcheck disable=SC2086
check "a master joins" cluster m2 join $line --master
await 60 voters_are 2 || exit 1
ctl create secret generic login --from-literal=password=swordfish > /dev/null
await 30 t m1 backup && await 30 t m1 backup "$WORK/saved" || exit 1

# ---- backup: the former file stays until the new one is whole
is_sound() { troupe m1 snapshot status "$1"; }
file_is_written() { is_sound "$WORK/saved" && on m1 "$@" && is_sound "$WORK/saved" && ! compgen -G "$WORK/saved?*"; }
opens() { t m1 restore "$WORK/sealed.backup" -i "$WORK/age.key" --dry-run; }
sealed_file_is_written() {
    says 'still runs' opens && on m1 "$@" && says 'still runs' opens && ! compgen -G "$WORK/sealed.backup?*" && ! compgen -G "$DATA/backup.*"
}
steps "backup FILE" true file_is_written m1 backup "$WORK/saved"
age-keygen -o "$WORK/age.key" 2> /dev/null
echo "{kind: Backup, interval: 0s, recipients: [$(age-keygen -y "$WORK/age.key")]}" > "$WORK/m1/config/backup.yaml"
t m1 backup "$WORK/sealed.backup" > /dev/null
steps "an encrypted backup" true sealed_file_is_written m1 backup "$WORK/sealed.backup"

# ---- apiAddress
set_first_address() { t m1 config set apiAddress=first.lab.test; }
leads_to() { grep "server: https://$1:6443" "$WORK/m1/config/admin.conf"; }
address_is_set() { on m1 "$@" && says "apiAddress *$NET.100 " t m2 config show apiAddress && leads_to "$NET.100"; }
address_is_removed() { on m1 "$@" && says 'apiAddress *none ' t m2 config show apiAddress && leads_to "${IP_OF[m1]}"; }
steps "apiAddress=ADDRESS" set_first_address address_is_set m1 config set "apiAddress=$NET.100"
steps "apiAddress=none" set_first_address address_is_removed m1 config set apiAddress=none

# ---- recover and restore
export KILL_COPY=1 # a copy of the typed process does the work
# The command has done its work when it has printed the line for the other machines. If it is killed earlier, the
# new cluster may serve already; what it acknowledges then must stay.
# A start that the killed command has only just spawned is refused.
runs() { on "$CTL_HOST" pgrep -f '^troupe run' > /dev/null; }
was_refused() { finds_nothing runs && says 'is unfinished' t "$CTL_HOST" status; }
accepts_or_ends() { was_refused || { ctl create configmap "meanwhile-$STEP" && touch "$WORK/accepted"; }; }
finishes() { # COMMAND…
    local serves=
    ! grep -q 'sudo troupe join' "$WORK/step.log" || return 0
    if runs && ! grep -qE 'killed after (kill|pidfd)' "$WORK/step.log"; then
        rm -f "$WORK/accepted"
        until_true 60 accepts_or_ends || return
        [ ! -e "$WORK/accepted" ] || serves=yes
        ! has later || [ "$2" = recover ] || serves= # this is still the former cluster
    fi
    says 'sudo troupe join' on "$CTL_HOST" "$@" || return
    [ -z "$serves" ] || has "meanwhile-$STEP"
}
cluster_of() { od -An -tx8 -N64 "$(printf '%s\n' "$1"/log/*.seg | head -n 1)"; } # FOLDER: the header of its log
keeps_old_data() { # one folder has them, and no other is left
    ls -d "$DATA"/store*
    [ "$(compgen -G "$DATA/store.*" | wc -l)" = 1 ] && [ "$(cluster_of "$DATA"/store.before-*)" = "$former" ]
}
has_backup() { says '^c3dvcmRmaXNo$' ctl get secret login -o 'jsonpath={.data.password}' && says 'not found' has later; }

ctl create configmap later > /dev/null
down m1 > /dev/null; down m2 > /dev/null
cp -a "$DATA/store" "$WORK/two-masters"
lose_quorum() { down m1; rm -rf "$DATA"/store*; cp -a "$WORK/two-masters" "$DATA/store"; former=$(cluster_of "$DATA/store"); }
is_recovered() { finishes "$@" && has later && keeps_old_data; }
steps "recover" lose_quorum is_recovered m1 recover --yes

# Where two folders cannot be exchanged in one step, a kill can leave none in place.
lose_quorum > /dev/null 2>&1
mv "$DATA/store" "$DATA/store.before-77"
printf 'cluster 5\nkept 77\nbackup 0\nnew-machine 0\n' > "$DATA/unfinished"
check "a recovery finds the store that an interrupted one has moved aside" t m1 recover --yes
check "and keeps it" keeps_old_data

change_cluster() { rm -rf "$DATA"/store.*; former=$(cluster_of "$DATA/store"); has later || ctl create configmap later; }
is_restored() { finishes "$@" && has_backup && keeps_old_data; }
steps "restore on a master" change_cluster is_restored m1 restore "$WORK/saved" --yes

# The terminal closes as soon as the master is being stopped.
hang_up() { # COMMAND…
    on m1 python3 -c 'import os, pty, sys
pid, terminal = pty.fork()
if not pid: os.execv(sys.argv[1], sys.argv[1:])
said = b""
for awaited, answer in (b"[y/N]", b"y\n"), (b"stopping Troupe", b""):
    while awaited not in said: said += os.read(terminal, 4096)
    os.write(terminal, answer)
os.close(terminal)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) != -1)' "$@"
}
RESTORE=("$BIN/troupe" restore "$WORK/saved" --data "$DATA" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config")
change_cluster > /dev/null 2>&1
check "a hangup ends the typed process of a restore" hang_up "${RESTORE[@]}"
check "the restore goes on, and starts the master" until_true 60 grep -x '# exit: 0' "$WORK/m1/run/command.log"
check "with the objects of the backup" has_backup
ctl create configmap after-hangup > /dev/null
check "typed again, it prints its result" says 'sudo troupe join' on m1 "${RESTORE[@]}"
check "and does not go back once more" has after-hangup

power_cut m1
CTL_HOST=spare
empty_machine() {
    power_cut spare; rm -rf "$WORK"/spare/{run,config} "$WORK/m1/config/secrets.keys"; mkdir "$WORK/spare/config"
    if [ -e "$WORK/spare/disk.img" ]; then find "$WORK/spare/data/" -mindepth 1 -delete; else rm -rf "$WORK/spare/data"; fi
    lab_kubelet spare; host_power_on spare
}
is_new_master() {
    finishes "$@" && has_backup && ! compgen -G "$WORK/spare/data/store.*" &&
        says "^${IP_OF[spare]}\$" ctl get machine m1 -o 'jsonpath={.spec.address}' &&
        grep "server: https://${IP_OF[spare]}:" "$WORK/spare/config/admin.conf"
}
steps "restore on an empty machine" empty_machine is_new_master spare restore "$WORK/saved" --yes
