# shellcheck shell=bash
# page.sh - runs a script of this folder on a lab's host, where the browser reaches nothing but loopback.
# Sourced after lab.sh.
UI_TOOLS=$("$here/tests/ui/fetch_tools" 2>&1) || { skip "the page" "$UI_TOOLS"; echo 1..1; exit 0; }
command -v chromium > /dev/null || { skip "the page" "chromium is not installed"; echo 1..1; exit 0; }

page_test() { # SCRIPT [COMMAND…]: the command gets node and the script as further arguments
    local script=$1 line checks=$TESTS; shift
    while read -r line; do
        case $line in
        "ok "*) ok "${line#ok }" ;;
        "not ok "*) not_ok "${line#not ok }" ;;
        "exit "*) [ "$line" = "exit 0" ] && [ "$TESTS" -gt "$checks" ] || not_ok "$script runs to its end ($line)" ;;
        *) note "${line#\# }" ;;
        esac
    done < <(on m1 env PATH="$BIN:$PATH" UI_TOOLS="$UI_TOOLS" TMPDIR="$WORK" LOG_DIR="$LOG_DIR-pictures" "$@" node "$here/tests/ui/$script" 2>&1; echo "exit $?")
}
