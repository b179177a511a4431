#!/usr/bin/env bash
# `troupectl ui` in Chromium, on a cluster of `troupe dev --containers`: tests/ui/test_dev_machines.js.
. "$(dirname "$0")/../lab.sh"
. "$here/tests/ui/page.sh"
lab_new
host_add m1 11
ends_without_cluster "the page shows a cluster of troupe dev"

"$here/scripts/images" "$here/build/images" > /dev/null
install -D -t "$WORK/cache/troupe/images" "$here"/build/images/{pause,busybox}.tar
page_test test_dev_machines.js env XDG_CACHE_HOME="$WORK/cache" troupe dev --containers --nodes=2 --
