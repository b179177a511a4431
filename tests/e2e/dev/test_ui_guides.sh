#!/usr/bin/env bash
# `troupectl ui` in Chromium: real nodes of a cluster made by init and join, and the five guided experiments.
. "$(dirname "$0")/../lab.sh"
. "$here/tests/ui/page.sh"
lab_cluster 1

cluster m1 user anna > "$WORK/anna.cluster" # troupectl connects as from another computer
chmod 600 "$WORK/anna.cluster"
page_test test_real_nodes.js env TROUPE_CONFIG="$WORK/anna.cluster"
page_test test_guides.js troupe dev --masters=3 --
