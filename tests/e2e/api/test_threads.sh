#!/usr/bin/env bash
# A gateway and an API server with four threads each: many writers and watchers at once get the right objects.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
echo 't-admin,admin,1,"system:masters"' > "$WORK/tokens"
printf '%s\n' 'kind: Gateway' "tokenFile: $WORK/tokens" 'threads: 17' > "$WORK/m1/config/gateway.yaml"
check_text "too many threads are refused" 'threads.*16' "$(m1_up 2>&1)"
sed -i 's/17$/4/' "$WORK/m1/config/gateway.yaml"
printf '%s\n' 'kind: ApiServer' 'threads: 4' > "$WORK/m1/config/apiserver.yaml"
check "troupe up starts a cluster" m1_up
until_true 20 m1_ready > /dev/null || { not_ok "the node is Ready"; exit 1; }

pools() { on m1 sh -c "cat /proc/$(pid_of main)/task/*/comm" | grep -- -pool | sort -u | xargs; }
mkdir "$WORK/requests"
results=$(on m1 python3 "$here/tests/e2e/parallel_writes.py" https://127.0.0.1:6443 t-admin "$WORK/requests" 2>&1)
for kind in configmaps gadgets; do
    for what in answers watchers lists; do
        check_text "$kind: the $what have the objects that were written" "^$kind $what: right$" "$results"
    done
done
check_text "both pools have worked" '^api-pool gateway-pool$' "$(pools)"
