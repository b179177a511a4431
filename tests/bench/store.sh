#!/usr/bin/env bash
# The store against etcd, all of it: rates, latencies, CPU, memory and starts of one member and of three
# (bench_store), then how long a leader that is killed is missed (failover.sh).
#
#   sudo tests/bench/store.sh [ROUNDS [RUNS]]     3 rounds of each row, 20 deaths: half an hour
#   ETCD=/PATH …                                  bench_store compares with this etcd
set -euo pipefail
. "$(dirname "$0")/../../scripts/lib/programs.sh"
need_programs "scripts/packages bench" etcd etcdctl
here=$(cd "$(dirname "$0")/../.." && pwd)
"$here/scripts/packages" bench
"$here/build/release/bin/bench_store" --rounds "${1:-3}" ${ETCD:+--etcd "$ETCD"}
exec "$here/tests/bench/failover.sh" "${2:-20}" leaders etcd
