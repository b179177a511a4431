"""compare - compares Troupe with a real kube-apiserver, and prints TAP. tests/e2e/api/test_compare.sh starts both."""
import argparse
import re
import sys
from pathlib import Path

import cluster
import drawn
import guards
import rights
from servers import Pair, Server

SEED = 1
SHOWN_MAX = 40
PARTS = (("the built-in roles", rights.compare_roles), ("every verb for every user", rights.compare_verbs),
         ("what policies see", guards.compare_policies), ("guards", guards.compare_guards),
         ("random objects and patches", drawn.compare_objects), ("random applies", drawn.compare_applies),
         ("random delete options", drawn.compare_deletes))


def report(number: int, title: str, problems: list[str]) -> bool:
    print(f"{'not ok' if problems else 'ok'} {number} - {title}")
    for line in problems[:SHOWN_MAX]:
        print("#   " + line)
    if len(problems) > SHOWN_MAX:
        print(f"#   and {len(problems) - SHOWN_MAX} more")
    sys.stdout.flush()
    return not problems


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("real_port", type=int)
    parser.add_argument("troupe_port", type=int)
    parser.add_argument("known", type=Path, help="the list of known differences")
    parser.add_argument("--seed", type=int, default=SEED)
    args = parser.parse_args()
    known = [re.compile(line) for line in args.known.read_text().splitlines() if line and not line.startswith("#")]
    pair = Pair(Server("Kubernetes", args.real_port), Server("Troupe", args.troupe_port), known)
    resources = cluster.set_up(pair)
    passed = True
    for number, (title, part) in enumerate(PARTS, 1):
        part(pair, resources, args.seed)
        new = [f"{line}\t{request[:1000]}" for line, request in pair.found]
        passed &= report(number, f"{title}: {pair.requests} requests, {pair.known_found} known differences", new)
        pair.requests, pair.known_found, pair.found = 0, 0, []
    passed &= report(len(PARTS) + 1, "each known difference still exists", sorted(pair.unused) if args.seed == SEED else [])
    print(f"1..{len(PARTS) + 1}")
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
