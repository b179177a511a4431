#!/usr/bin/env bash
# Lists every kind by discovery, prunes by a label, and creates all objects again in a new cluster. The results must
# be those of a real kube-apiserver.
set -o pipefail
saved=$(mktemp -d /tmp/troupe-kinds-XXXXXX)
trap 'rm -rf "$saved"' EXIT
step() { COMPARE_PROGRAM=all_kinds.py "$(dirname "$0")/test_compare.sh" "$1" "$saved"; }
{ step save && step restore; } | awk '/^(not )?ok / { sub(/[0-9]+/, ++n) } !/^1\.\./ { print } END { print "1.." n }'
