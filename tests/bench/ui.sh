#!/usr/bin/env bash
# ui.sh - what an open page of `troupectl ui` costs the cluster, and how soon it shows a change.
#
#   tests/bench/ui.sh [NODES]        three masters; default 3 nodes
set -euo pipefail
here=$(cd "$(dirname "$0")/../.." && pwd)
UI_TOOLS=$("$here/tests/ui/fetch_tools")
export UI_TOOLS PATH=${TROUPE_BIN:-$here/build/release/bin}:$PATH
exec troupe dev --masters=3 --nodes="${1:-3}" -- node "$here/tests/ui/cost.js"
