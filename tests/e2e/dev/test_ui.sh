#!/usr/bin/env bash
# `troupectl ui` in Chromium, on a cluster of `troupe dev`: tests/ui/test_page.js.
. "$(dirname "$0")/../lab.sh"
. "$here/tests/ui/page.sh"
lab_new
host_add m1 11
ends_without_cluster "the page shows a cluster of troupe dev"

size=$(cat "$here"/cli/troupectl/ui/page/* | wc -c)
check "the page has at most 150 KB ($size bytes)" [ "$size" -le 150000 ]
page_test test_model.js
page_test test_page.js troupe dev --masters=3 --
