#!/usr/bin/env python3
"""Refuses code that searches one of Troupe's own sentences, so that rewording changes no behaviour."""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The variables and fields that hold a text for people.
SENTENCE = (r"(?:or_empty\()?[\w.>\[\]-]*?"
            r"(?:\b(?:why|message|problem|refusal|title|help|wait|waitingfor|last_words)(?:(?:->|\.)text)?"
            r"|\bsteps?(?:\[\w+\])?->name)\)?,\s*")
SEARCH = re.compile(rf"\b(?:strstr|strcasestr|memmem|sscanf|has_prefix|has_suffix)\(\s*{SENTENCE}"
                    rf'|\bstreq\(\s*{SENTENCE}(?:"|[A-Z_]+\))'
                    r"|\.(?:text|message|words|what)\.(?:includes|startsWith|endsWith|match|replace)\(")

# These read the words of other programs, or of the previous release.
FOREIGN = (
    "actors/shared/previous/",
    # containerd
    "actors/kubelet/cri/", "actors/kubelet/pod/", "actors/kubelet/kubelet_sandbox_check.c",
    "actors/kubelet/streams/kubelet_exec.c",
    # restic
    "actors/shared/restic/", "actors/steps/volume/volume_fetch.c", "cli/troupe/operations/set_up_verb.c",
)
# The number of searches that a file may have, and why.
ALLOWED = {
    # Kubernetes fixes these words, and its answers have no field for them.
    "actors/apiserver/admission/mutating_policies.c": 1,
    "actors/apiserver/write/decide_update.c": 2,
    "actors/scheduler/device_gate.c": 1,
    "actors/shared/operations/move_pods.c": 1,
    "cli/troupe/cmd/cmd_import.c": 2,
    "runtime/api/errors.c": 1,
    "runtime/api/schema/openapi_rules.c": 2,
    # These search for a name, a path or a number, whatever words stand around it.
    "actors/kubelet/host/payload.c": 1,
    "actors/machine/supervisor/cluster.c": 1,
    "actors/shared/operations/restore_create.c": 2,
    "actors/shared/status/node_problems.c": 1,
    "cli/troupe/check/check_probes.c": 1,
    # These only format a text, or keep it from being printed twice.
    "actors/apiserver/server/refusal.c": 1,
    "actors/kubelet/replicas/kubelet_replicas.c": 1,
    "actors/shared/problems/problem.c": 2,
    "actors/shared/problems/problem_table.c": 1,
    "actors/shared/volumes/verdict_text.c": 1,
    "cli/troupe/config/setting_show.c": 2,
    "cli/troupectl/cmd/cmd_kustomize.c": 1,
    "runtime/api/codec/codec.c": 1,
}


def count_searches(source: str) -> int:
    return len(SEARCH.findall(source))


def self_test() -> None:
    for line in ('strstr(or_empty(found->message), "ports:")', 'has_prefix(why->text, "json: ")',
                 "has_prefix(status->steps[i]->name, STRAY)", "streq(v->primary.problem, GONE_BACK)",
                 "step.text.startsWith(verb)"):
        assert count_searches(line) == 1, line
    assert not count_searches('streq(was->message, is->message) || strstr(path, "..")')


def main() -> int:
    self_test()
    counts = {str(path.relative_to(ROOT)): count_searches(path.read_text())
              for folder in ["runtime", "store", "actors", "cli"]
              for path in sorted((ROOT / folder).rglob("*")) if path.suffix in (".c", ".h", ".js")}
    complaints = [f"{name} searches a sentence: put a typed reason, id or field beside it"
                  for name, count in counts.items()
                  if count > ALLOWED.get(name, 0) and not name.startswith(FOREIGN)]
    complaints += [f"tests/tidy/sentences.py allows more searches than {name} has"
                   for name, count in ALLOWED.items() if counts.get(name, 0) < count]
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
