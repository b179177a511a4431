"""compare - compares Troupe with a real kube-apiserver, and prints TAP. tests/e2e/api/test_compare.sh starts both."""
import argparse
import re
import sys
from pathlib import Path

import cluster
import custom_schemas
import drawn
import events
import every_field
import guards
import rights
import transports
import unusual
import upgrades
import webhooks
from servers import Pair, Server

SEEDS = [1, 2]
SHOWN_MAX = 40
FIXED = (("the built-in roles", rights.compare_roles), ("every verb for every user", rights.compare_verbs),
         ("what policies see", guards.compare_policies), ("what webhooks see", webhooks.compare_webhooks),
         ("guards", guards.compare_guards), ("transports", transports.compare_transports), ("watch events", events.compare_events),
         ("schemas of custom kinds", custom_schemas.compare_schemas),
         ("unusual requests", unusual.compare_unusual), ("every field", every_field.compare_fields))
DRAWN = (("random objects and patches", drawn.compare_objects), ("random applies", drawn.compare_applies),
         ("random delete options", drawn.compare_deletes), ("a custom kind that is upgraded", upgrades.compare_gadgets),
         ("autoscalers in two versions", upgrades.compare_autoscalers))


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
    parser.add_argument("--seed", type=int, nargs="+", default=SEEDS)
    parser.add_argument("--only", default="", help="a regular expression for the titles of the parts to run")
    args = parser.parse_args()
    known = [re.compile(line) for line in args.known.read_text().splitlines() if line and not line.startswith("#")]
    pair = Pair(Server("Kubernetes", args.real_port), Server("Troupe", args.troupe_port), known)
    resources = cluster.set_up(pair)
    passed = True
    parts = [(title, part, args.seed[0]) for title, part in FIXED]
    parts += [(f"{title}, seed {seed}", part, seed) for seed in args.seed for title, part in DRAWN]
    parts = [part for part in parts if re.search(args.only, part[0])]
    for number, (title, part, seed) in enumerate(parts, 1):
        part(pair, resources, seed)
        new = [f"{line}\t{request[:1000]}" for line, request in pair.found]
        passed &= report(number, f"{title}: {pair.requests} requests, {pair.known_found} known differences", new)
        pair.requests, pair.known_found, pair.found = 0, 0, []
    passed &= report(len(parts) + 1, "each known difference still exists", sorted(pair.unused) if args.seed == SEEDS and not args.only else [])
    print(f"1..{len(parts) + 1}")
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
