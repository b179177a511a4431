#!/usr/bin/env python3
"""widgets.py BUG - an operator that gives each Widget a ConfigMap and a claim. It has the named bug, or `none`.

intermediate  makes the claim only directly after the ConfigMap, so a kill between the two leaves it out
stale         deletes the claim of a Widget that is being deleted by its name, without asking for its UID
unobserved    deletes the claim of a paused Widget only while it sees the ConfigMap being deleted
duplicate     gives the ConfigMap a generated name, and trusts its cache
restless      writes a counter without end after a write has failed
leader        has no bug, and first takes a Lease that no other process holds
careless      sends a patch that changes nothing before its real one, and does not repeat that after a conflict
leaky         keeps the file `taken` while it creates the ConfigMap, and gives it another label if the file was there at its start
forgetful     writes a line to the file `cloud` for each write that fails, and then exits
stubborn      does not list again after 410
slow          has no bug, but waits 1.5 s before its claim
racy          has no bug, but a label that differs between its starts, as after a race. It counts them in the file `starts`
"""
import os
import sys
import time

from operator_base import CLAIMS, MAPS, WIDGETS, ApiError, Object, Operator, call, owned_by

BUG = sys.argv[1]
FINALIZER = "example.com/claim"
operator = Operator(WIDGETS, MAPS, CLAIMS)
operator.lists_again = BUG != "stubborn"
failures: list[int] = []


def count_start() -> int:
    with open("starts", "a", encoding="ascii") as file:
        file.write(".")
        return file.tell()


# The first run with a fault has the starts 4 and 5. The three runs without one that follow it are like the first three.
WINNER = "second" if BUG == "racy" and count_start() not in (1, 2, 3, 6, 7, 8, 13) else "first"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
while BUG == "leader" and not call("POST", LEASES, {"metadata": {"name": "widgets"}, "spec": {"leaseDurationSeconds": 15}}, accept=409):
    time.sleep(0.1)
if BUG == "leaky" and os.path.exists("taken"):
    WINNER = "another"


def of_widget(path: str, widget: Object) -> list[Object]:
    return [o for o in operator.cache[path].values() if o["metadata"].get("labels", {}).get("widget") == widget["metadata"]["name"]]


def set_finalizers(widget: Object, finalizers: list[str]) -> None:
    meta = widget["metadata"]
    if BUG == "careless" and failures:
        return
    if BUG == "careless":
        meta = call("PATCH", f"{WIDGETS}/{meta['name']}", {"metadata": {"name": meta["name"]}})["metadata"]
    call("PATCH", f"{WIDGETS}/{meta['name']}", {"metadata": {"finalizers": finalizers, "resourceVersion": meta["resourceVersion"]}})


def is_current(widget: Object) -> bool:
    live = call("GET", f"{WIDGETS}/{widget['metadata']['name']}", accept=404)
    return bool(live) and live["metadata"]["resourceVersion"] == widget["metadata"]["resourceVersion"]


def create_parts(widget: Object) -> None:
    name = widget["metadata"]["name"]
    labels = {"widget": name}
    has_map = bool(of_widget(MAPS, widget))
    takes_name = BUG == "leaky" and WINNER == "first" and not has_map
    if takes_name:
        open("taken", "wb").close()
    if not has_map:
        named = {"generateName": name + "-"} if BUG == "duplicate" else {"name": name}
        call("POST", MAPS, {"metadata": {**named, "labels": {**labels, "winner": WINNER}, "ownerReferences": owned_by(widget)}}, accept=409)
    if takes_name:
        os.remove("taken")
    if not of_widget(CLAIMS, widget) and not (BUG == "intermediate" and has_map):
        time.sleep(1.5 if BUG == "slow" else 0)
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
        call("POST", CLAIMS, {"metadata": {"name": name, "labels": labels}, "spec": spec}, accept=409)


def pause(widget: Object) -> None:
    name = widget["metadata"]["name"]
    if of_widget(MAPS, widget):
        call("DELETE", f"{MAPS}/{name}", {"propagationPolicy": "Foreground"}, accept=404)
    is_seen = any("deletionTimestamp" in o["metadata"] for o in of_widget(MAPS, widget))
    if of_widget(CLAIMS, widget) and (is_seen or BUG != "unobserved"):
        call("DELETE", f"{CLAIMS}/{name}", accept=404)


def reconcile_one(widget: Object) -> None:
    meta = widget["metadata"]
    if not (BUG == "stale" and "deletionTimestamp" in meta) and not is_current(widget):
        return
    if "deletionTimestamp" in meta:
        call("DELETE", f"{CLAIMS}/{meta['name']}", accept=404)
        set_finalizers(widget, [])
    elif FINALIZER not in meta.get("finalizers", []):
        set_finalizers(widget, [FINALIZER])
    elif BUG == "restless" and failures:
        call("PATCH", f"{WIDGETS}/{meta['name']}", {"status": {"turns": widget.get("status", {}).get("turns", 0) + 1}})
    elif widget["spec"].get("paused"):
        pause(widget)
    else:
        create_parts(widget)


def reconcile() -> None:
    try:
        for widget in list(operator.cache[WIDGETS].values()):
            reconcile_one(widget)
    except ApiError as error:
        failures.append(error.code)
        if BUG == "forgetful":
            with open("cloud", "a", encoding="ascii") as file:
                file.write("a second machine\n")
            sys.exit(3)
        raise


operator.run(reconcile)
