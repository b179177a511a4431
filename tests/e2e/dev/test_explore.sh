#!/usr/bin/env bash
# `troupe dev explore` as an ordinary user: it finds the bugs of operators/widgets.py, repeats them, and has no false alarm.
# With EXPLORE_QUICK=1 it only repeats two of them.
. "$(dirname "$0")/../lab.sh"
. "$here/tests/e2e/dev.sh"
install -m 644 "$here"/tests/e2e/operators/*.{py,yaml} .

declare -A steps=([intermediate]='--apply widget.yaml' [duplicate]='--apply widget.yaml' [restless]='--apply widget.yaml'
    [stale]='--apply widget.yaml --delete widget.yaml --apply widget.yaml' [unobserved]='--apply widget.yaml --apply paused.yaml')
declare -A fault=([intermediate]=kill:1:create:configmaps:1:demo [duplicate]=late:1:create:configmaps:1 [restless]=lost:1:create:configmaps:1
    [stale]=behind:2:patch:widgets:1:demo [unobserved]=expired:2:delete:configmaps:1:demo)
declare -A symptom=([intermediate]='persistentvolumeclaims default/demo: 0 at rest' [duplicate]='configmaps default/demo-\*: [2-9] at rest'
    [restless]='rest' [stale]='persistentvolumeclaims default/demo: 1 deleted' [unobserved]='persistentvolumeclaims default/demo: 1 at rest')
explore() { # BUG OPTION…
    user troupe dev explore --setup definition.yaml --quiet 1s --timeout 3s "${@:2}" -- python3 widgets.py "$1" 2>&1
    echo "exit $?"
}

check_text "a wrong fault is refused" 'is no fault of this scenario' "$(explore none --apply widget.yaml --fault rain:1)"
check_text "so is a missing file" 'missing.yaml is missing' "$(explore none --apply missing.yaml)"
check_text "and a pipe" 'save it as a file' "$(: | explore none --apply /dev/stdin)"
check_text "a program that writes nothing does not pass" '^exit 1$' "$(explore none --run true)"
check_text "a check that fails is a finding" '^exit 2$' "$(explore none --apply widget.yaml --check false)"
check_text "a write after its step is an error" 'changed persistentvolumeclaims/default/demo after step 1 .* raise --quiet' \
    "$(explore slow --apply widget.yaml --delete widget.yaml)"
check_text "so is a program that writes only at its start" 'changed nothing in any step' "$(user troupe dev explore --quiet 500ms --run true -- python3 tokens.py 2>&1)"
check_text "a conflict hits the patch that changes something" 'finalizers.* is not set|0 at rest' \
    "$(explore careless --apply widget.yaml --fault conflict:1:patch:widgets:1:demo)"
check_text "an expired version stays expired" '^exit 2$' "$(explore stubborn --apply widget.yaml --fault expired:1)"
# shellcheck disable=SC2086
check_text "a last step that deletes does not hide a stale read" "${symptom[stale]}" \
    "$(explore stale ${steps[stale]} --delete widget.yaml --fault "${fault[stale]}")"
slowly='import time, operator_base; time.sleep(3); operator_base.call("GET", "/api"); time.sleep(0.3); import widgets'
# shellcheck disable=SC2086
check_text "nor does a program that starts slowly" "${symptom[stale]}" "$(user troupe dev explore --setup definition.yaml --quiet 1s --timeout 3s \
    ${steps[stale]} --fault "${fault[stale]}" -- python3 -c "$slowly" stale 2>&1)"
forgetful() { explore forgetful --apply widget.yaml --fault lost:1:create:configmaps:1:demo "$@"; }
check_text "an exit of the program gives a warning" 'Warning, with lost.*exits with code 3' "$(forgetful --run 'sleep 777 &')"
check "a step's processes end with the run" prints_no_line 'sleep 777' on h1 ps -eo args
rm cloud
check_text "a check that cleans up does not hide its failure" 'Finding 1, with lost' "$(forgetful --check 'if rm cloud; then false; fi')"
by_token() { user troupe dev explore --quiet 1s --timeout 1s --fault conflict:0:update:configmaps:1:by-token "$@" -- python3 tokens.py 2>&1; }
check_text "a write with the token of a service account gets its fault" 'data.updated is not set' "$(by_token)"
cat > policy.yaml << 'Y'
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: plain}, spec: {validations: [{expression: '!has(object.metadata.annotations)'}],
 matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}]}}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: plain}, spec: {policyName: plain, validationActions: [Deny]}}
Y
check_text "a conflict that admission prevents does not pass" 'a fault was not reached' "$(by_token --setup policy.yaml)"
# `timeout` has a process group of its own.
check_text "a new process need not wait for the old one's Lease" '^0 findings' "$(user troupe dev explore --setup definition.yaml --quiet 1s --timeout 3s \
    --apply widget.yaml --fault kill:1 -- sh -c 'timeout 100 python3 widgets.py leader; true' 2>&1)"

check_text "jobs that may share a file get a warning" 'warning: .*TROUPE_EXPLORE_JOB' "$(user troupe dev explore --jobs 2 --run false --timeout 100ms -- false 2>&1)"

# ---- operators/machines.py ----------------------------------------------------------------------------------------
# shellcheck disable=SC2016
machines() { # BUG OPTION…
    user troupe dev explore --setup definition.yaml --quiet 1s --timeout 3s --run ': > cloud.$TROUPE_EXPLORE_JOB' --apply widget.yaml \
        --delete widget.yaml --apply paused.yaml --check '[ -z "$(sort cloud.$TROUPE_EXPLORE_JOB | uniq -d)" ]' "${@:2}" -- python3 machines.py "$1" 2>&1 | tr '\n' ' '
}
declare -A shown=([ignores]='with refused:[^ ]* +configmaps default/demo: .*the program gets 500' [repeats]='check .*exit code 1.*> orders a machine'
    [blind]='an update without a resourceVersion.*update configmaps default/demo: data.ready' [mistakes]='firstPaused.*--fault=(kill|expired):3-4')
if [ -n "${EXPLORE_QUICK:-}" ]; then
    check_text "an update without a resourceVersion is found" "${shown[blind]}" "$(machines blind --fault conflict:2:update:configmaps:1:demo)"
else
    for bug in "${!shown[@]}"; do
        check_text "$bug: it is found, and that ends the search" "${shown[$bug]}.* 1 finding in" "$(machines "$bug" --jobs 4 --fail-fast)"
    done
    check_text "the corrected form has no finding" ' 0 findings in' "$(machines none --jobs 4)"
fi

# shellcheck disable=SC2086
if [ -n "${EXPLORE_QUICK:-}" ]; then
    for bug in intermediate stale; do
        check_text "$bug: its fault shows it" "${symptom[$bug]}" "$(explore $bug ${steps[$bug]} --fault "${fault[$bug]}")"
    done
    check_text "the right operator has no finding" '^exit 0$' "$(explore none --apply widget.yaml --runs 4)"
else
    for bug in "${!steps[@]}"; do # they mostly wait, so they run side by side
        {
            explore "$bug" ${steps[$bug]} --runs 60 --junit "$bug.xml" > "$bug.said"
            line=$(awk -v wanted="${symptom[$bug]//\\\*/.}" '$0 ~ wanted { found = 1 } found && /--fault=/ { print; exit }' "$bug.said")
            for _ in {1..10}; do user sh -c "$line" 2>&1 | grep -m 1 -E "${symptom[$bug]}"; done > "$bug.repeated"
        } &
        JOBS+=($!)
    done
    wait "${JOBS[@]: -${#steps[@]}}"
    for bug in "${!steps[@]}"; do
        check_text "$bug: it is found" "${symptom[$bug]}" "$(< "$bug.said")"
        check_text "the exit code says so" '^exit 2$' "$(< "$bug.said")"
        check "so does JUnit" python3 -c 'import sys, xml.dom.minidom as x; assert x.parse(sys.argv[1]).getElementsByTagName("failure")' "$bug.xml"
        check_text "its line repeats it ten times of ten" '^10$' "$(wc -l < "$bug.repeated")"
    done
    check_text "a race that needs no fault is no finding" 'Finding 1, .*Finding 1 is withdrawn.* 0 findings .* exit 0' "$(explore racy --apply widget.yaml --runs 3 | tr '\n' ' ')"
    check_text "damage outside the cluster does not pass" 'all runs without faults differ: .*winner.* exit 1' "$(explore leaky --apply widget.yaml --runs 20 | tr '\n' ' ')"
    began=$(now_ms)
    check_text "the right operator has no finding" '^0 findings in 103 runs' "$(explore none ${steps[stale]} --apply paused.yaml --runs 100 --jobs 4)"
    note "100 runs: $((($(now_ms) - began) / 1000)) s"
fi
check_empty "nothing is left" leftovers
check "and no operator" prints_no_line 'widgets.py' on h1 ps -eo args
