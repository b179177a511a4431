#!/usr/bin/env bash
# `troupectl ui` in Chromium: real nodes of a cluster made by init and join, and the five guided experiments.
. "$(dirname "$0")/../lab.sh"
. "$here/tests/ui/page.sh"
lab_cluster 1

page_test test_real_nodes.js env TROUPE_SOCKET="$WORK/m1/run/troupe.sock"
page_test test_guides.js troupe dev --masters=3 --
