#!/usr/bin/env bash
# Runs labs with the programs that were built with AddressSanitizer and UBSan (preset dev), the gateway included.
# A process that a sanitizer ends is restarted and may pass all checks, so its report counts by itself.
#
#   tests/e2e/cluster/test_sanitizers.sh [SCRIPT…]       default: gateway webhooks guards threads pod_setup
here=$(cd "$(dirname "$0")/../../.." && pwd)
export TROUPE_BIN=$here/build/dev/bin
reports=${LOG_DIR:-$here/build/log/labs/test_sanitizers}
rm -rf "$reports"; mkdir -p "$reports"
# Leaks are the unit tests' matter: here processes are killed, and commands exit without freeing.
export ASAN_OPTIONS=detect_leaks=0:log_path=$reports/report UBSAN_OPTIONS=print_stacktrace=1:log_path=$reports/report
[ $# -gt 0 ] || set -- gateway webhooks guards threads pod_setup
code=0
if [[ $(ldd "$TROUPE_BIN/troupe") = *libasan* ]]; then echo "ok - the program has the sanitizers"; else echo "not ok - the program has the sanitizers"; exit 1; fi
for name in "$@"; do LOG_DIR=$reports/$name bash "$here"/tests/e2e/*/"test_$name.sh" || code=1; done
if compgen -G "$reports/report.*" > /dev/null; then
    echo "not ok - no sanitizer has a finding"
    head -n 25 "$reports"/report.* | sed 's/^/#   /'
    exit 1
fi
echo "ok - no sanitizer has a finding"
exit $code
