"""churn - creates, changes, lists and deletes objects of many kinds and sizes, 20 requests a second.

    churn.py PID MINUTES    prints the private memory of the process in MiB, once a minute
"""

import json
import random
import re
import sys
import time
from pathlib import Path

import objects
import shapes
from send import send
from shapes import Request, text

NAMES = 20  # of each kind
PER_MINUTE = 1200  # the level of memory depends on the rate, so it is the same on a busy machine
KINDS = [(path, obj) for path, obj in shapes.objects() if obj["kind"] != "Node"]


def change(rng: random.Random) -> Request:
    path, obj = rng.choice(KINDS)
    name, verb = f"n{rng.randrange(NAMES)}", rng.random()
    if obj["kind"] == "CustomResourceDefinition":
        obj = {**obj, **objects.definition(f"{name}s", name.upper())}
        name = obj["metadata"]["name"]
    obj = json.loads(text(obj).replace('"containers":', '"schedulerName":"none","containers":'))  # no pod starts
    if verb < 0.1:
        return Request("list", "GET", path)
    if verb < 0.3:
        return Request("delete", "DELETE", f"{path}/{name}?propagationPolicy=Background")
    filler = rng.randbytes(rng.choice((50, 500, 5000, 50_000))).hex()
    obj["metadata"] = {"name": name, "annotations": {"filler": filler}}
    return Request("apply", "PATCH", f"{path}/{name}?fieldManager=test&force=true", text(obj), shapes.APPLY)


def main(pid: str, minutes: int) -> None:
    rng, start = random.Random(1), time.monotonic()
    for minute in range(1, minutes + 1):
        for number in range(PER_MINUTE):
            send(change(rng), "admin")
            time.sleep(max(0, start + 60 * (minute - 1 + number / PER_MINUTE) - time.monotonic()))
        print(int(re.findall(r"RssAnon:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) >> 10, flush=True)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
