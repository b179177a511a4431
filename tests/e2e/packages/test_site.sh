#!/usr/bin/env bash
# The site that scripts/site builds, in Chromium: tests/ui/test_site.js.
. "$(dirname "$0")/../lab.sh"
. "$here/tests/ui/page.sh"
lab_new
host_add m1 11
ends_without_cluster "its host only serves the site"

check "the site is built" "$here/scripts/site" "$WORK/site"
check_text "no other folder is emptied for it" 'is no site' "$("$here/scripts/site" "$WORK/m1" 2>&1)"
on m1 python3 -m http.server -b 127.0.0.1 -d "$WORK/site" 8000 > "$WORK/server.log" 2>&1 &
await 30 on m1 curl -fs http://127.0.0.1:8000/
page_test test_site.js
