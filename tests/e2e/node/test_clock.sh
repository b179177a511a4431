#!/usr/bin/env bash
# Wrong clocks, by libfaketime for Troupe's processes alone; and what the API's certificate must hold.
. "$(dirname "$0")/../lab.sh"
lib=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1 2> /dev/null) || { skip "$0" "needs libfaketime"; exit 0; }
lab_new; host_add m1 11; host_add w1 12
for h in m1 w1; do lab_kubelet $h; on $h mount -t tmpfs shm /dev/shm; done # libfaketime leaves files there
images || exit 1
export CTL_HOST=m1
IP=${IP_OF[m1]} PKI=$WORK/m1/data/pki

set_clock() { echo "$2" > "$WORK/$1/clock.part"; mv "$WORK/$1/clock.part" "$WORK/$1/clock"; } # HOST OFFSET
to_1970() { echo "-$((EPOCHSECONDS - 86400))"; }
# With its "monotonic fix", libfaketime 0.9.10 compares a monotonic deadline with the faked wall clock.
# In 1970 a timeout then grows with the uptime of the machine.
faked() { # HOST COMMAND…
    local h=$1; shift
    on "$h" env LD_PRELOAD="$lib" FAKETIME_TIMESTAMP_FILE="$WORK/$h/clock" FAKETIME_NO_CACHE=1 FAKETIME_DONT_FAKE_MONOTONIC=1 \
        FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1 "$@"
}
faked_up() { local h=$1; shift; faked "$h" "$BIN/troupe" up "$@" --data "$WORK/$h/data" --run-dir "$WORK/$h/run" --config-dir "$WORK/$h/config"; }
down() { troupe "$1" down --run-dir "$WORK/$1/run" > /dev/null; }
soon() { local what=$1; shift; if until_true 60 "$@" > /dev/null; then ok "$what"; else not_ok "$what"; exit 1; fi; }
is_ready() { ctl get node "$1" --no-headers --request-timeout=2s | grep -qw Ready; }
serves_by() { # KUBECONFIG, for a client with the right clock
    local key
    for key in certificate-authority client-certificate client-key; do sed -n "s/^ *$key-data: //p" "$1" | base64 -d > "$WORK/$key"; done
    from_lan curl -fsS -m 2 --noproxy '*' --cacert "$WORK/certificate-authority" --cert "$WORK/client-certificate" --key "$WORK/client-key" "https://$IP:6443/api/v1/nodes"
}
accepts() { from_lan openssl s_client -connect "$IP:6443" -CAfile "$PKI/ca.crt" -verify_return_error -x509_strict "$@" < /dev/null; }

# ---- a first start in 1970 -----------------------------------------------------------------------------
printf 'kind: ApiServer\nserviceRange: 10.43.0.0/16\n' > "$WORK/m1/config/apiserver.yaml"
echo 'clusterDomain: lab.test' >> "$WORK/m1/config/kubelet.yaml"
printf 'kind: Gateway\ncertSANs: ["api.example.org:443"]\n' > "$WORK/m1/config/gateway.yaml"
check_text "a wrong name for the certificate is refused" 'gateway.yaml:2: certSANs: must be an IP address or a DNS name' "$(m1_up 2>&1)"
printf 'kind: Gateway\ncertSANs: [api.example.org, 192.0.2.7]\n' > "$WORK/m1/config/gateway.yaml"

set_clock m1 "$(to_1970)"
check_text "a first start in 1970 is refused in the background" 'the clock shows 1970.*set the clock first' "$(faked_up m1 -d 2>&1)"
faked_up m1 > "$WORK/m1/troupe.log" 2>&1 &
soon "it waits in the foreground" grep -q 'waiting: the clock shows 1970' "$WORK/m1/troupe.log"
check "and has made no CA" test ! -e "$PKI/ca.crt"

# ---- a clock that is a year ahead, and then corrected ----------------------------------------------------
set_clock m1 +365d
soon "it starts when the clock is set" is_ready m1
ctl run first --image=busybox -- sleep 600 > /dev/null
has_token() { ctl exec first --request-timeout=3s -- cat /var/run/secrets/kubernetes.io/serviceaccount/token > "$WORK/token"; }
token_works() { has_token && from_lan curl -fsS -m 2 --noproxy '*' --cacert "$PKI/ca.crt" -H "Authorization: Bearer $(< "$WORK/token")" "https://$IP:6443/apis"; }
soon "a pod has a token" has_token
set_clock m1 +0
soon "after the correction the kubeconfig and the certificate are valid" serves_by "$WORK/m1/run/kubeconfig"
soon "the node is Ready" is_ready m1
soon "the pod has a token that is valid" token_works

# ---- the certificate -----------------------------------------------------------------------------------
check "a strict client accepts the certificate" accepts
soon "it has the first address of the range of services" accepts -verify_ip 10.43.0.1
check "the cluster's domain" accepts -verify_hostname kubernetes.default.svc.lab.test
check "a further name" accepts -verify_hostname api.example.org
check "a further address" accepts -verify_ip 192.0.2.7
check_text "no other name" 'hostname mismatch' "$(accepts -verify_hostname other.example.org 2>&1)"

# ---- a worker whose clock is behind that of its last start -----------------------------------------------
line=$(cluster m1 init | join_line)
# shellcheck disable=SC2086
check "a worker joins" cluster w1 join $line
soon "it is Ready" is_ready w1
down w1
is_tainted() { ctl get node w1 -o jsonpath='{.spec.taints}' | grep -q unreachable; }
soon "it is stopped" is_tainted
set_clock w1 -120
check "it starts two minutes earlier" faked_up w1 -d
ctl cordon m1 > /dev/null
ctl run second --image=nginx > /dev/null
check "and runs a new pod" ctl wait --for=condition=Ready pod/second --timeout=60s
status_of_m1() { troupe m1 status --data "$WORK/m1/data" --run-dir "$WORK/m1/run" --config-dir "$WORK/m1/config"; }
names_clock() { { status_of_m1 || true; } | grep 'w1.*differ by four minutes'; }
check "status accepts two minutes" prints_no_line 'differ by' status_of_m1
set_clock w1 -320
soon "but it names a clock that drifts further" names_clock
set_clock w1 -120
soon "until that is corrected" prints_no_line 'differ by' status_of_m1

# ---- a CA that an earlier release made in 1970 -----------------------------------------------------------
down m1
set_clock m1 "$(to_1970)"
faked m1 openssl req -x509 -key "$PKI/ca.key" -subj /CN=troupe-ca -days 3650 -out "$PKI/ca.crt"
faked m1 "$BIN/troupe" kubeconfig --data "$WORK/m1/data" > "$WORK/m1/config/admin.conf"
check_text "a CA that ended in 1979" 'notAfter=.* 19(79|80) ' "$(openssl x509 -in "$PKI/ca.crt" -noout -enddate)"
check "the master starts" cluster m1 up -d
soon "the CA has new dates, and admin.conf works" serves_by "$WORK/m1/config/admin.conf"
check_text "the line for troupe join has the same hash" "${line##* }" "$(cluster m1 token create)"

# ---- certificates that end soon --------------------------------------------------------------------------
set_clock m1 -340d
faked m1 "$BIN/troupe" kubeconfig --data "$WORK/m1/data" > "$WORK/ending.conf"
headers_for() { serves_by "$1" > /dev/null && from_lan curl -sS -o /dev/null -D - --noproxy '*' --cacert "$PKI/ca.crt" --cert "$WORK/client-certificate" --key "$WORK/client-key" "https://$IP:6443/api/v1/nodes"; }
check_text "a user is warned of the end of the certificate" 'your client certificate ends at' "$(headers_for "$WORK/ending.conf")"
check "but not before" prints_no_line '[Ww]arning' headers_for "$WORK/m1/config/admin.conf"
down m1
before=$(cat "$WORK/m1/config/admin.conf")
set_clock m1 +340d
check "the master starts 340 days later" faked_up m1 -d
check_changed "admin.conf is renewed before its end" "$before" "$(cat "$WORK/m1/config/admin.conf")"
openssl req -x509 -key "$PKI/ca.key" -subj /CN=troupe-ca -days 29 -out "$PKI/ca.crt"
warns() { { troupe m1 status --data "$WORK/m1/data" || true; } | grep 'The CA .*ca.crt ends at'; }
soon "status warns of the CA's end" warns
