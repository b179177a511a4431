#!/usr/bin/env python3
"""machines.py BUG - an operator that orders a machine for each Widget, as a line in the file `cloud.JOB`, and notes it in a ConfigMap.

ignores    does not repeat a failed write
repeats    orders again if a live read shows no ConfigMap, without asking the cloud
blind      updates the ConfigMap without a resourceVersion
mistakes   takes the ConfigMap of a deleted Widget for that of a new one with its name
none       has no bug
"""
import os
import sys

from operator_base import MAPS, WIDGETS, ApiError, Object, Operator, call

BUG = sys.argv[1]
CLOUD = f"cloud.{os.environ['TROUPE_EXPLORE_JOB']}"
operator = Operator(WIDGETS)
given_up: set[str] = set()


def order(uid: str) -> None:
    with open(CLOUD, "a+", encoding="ascii") as file:
        file.seek(0)
        if BUG == "repeats" or uid not in file.read():
            print("orders a machine", flush=True)
            file.write(uid + "\n")


def reconcile_one(widget: Object) -> None:
    name, uid = widget["metadata"]["name"], widget["metadata"]["uid"]
    note = call("GET", f"{MAPS}/{name}", accept=404)
    if note and note["data"]["of"] != uid and BUG != "mistakes":
        note = call("DELETE", f"{MAPS}/{name}") and {}
    if not note:
        order(uid)
        data = {"of": uid, "firstPaused": str(widget["spec"]["paused"])}
        note = call("POST", MAPS, {"metadata": {"name": name, "labels": {"of": "widget"}}, "data": data})
    if "ready" not in note["data"]:
        note["data"]["ready"] = "yes"
        if BUG == "blind":
            del note["metadata"]["resourceVersion"]
        call("PUT", f"{MAPS}/{name}", note)


def reconcile() -> None:
    widgets = call("GET", WIDGETS)["items"]
    for note in call("GET", f"{MAPS}?labelSelector=of=widget")["items"]:
        if all(widget["metadata"]["name"] != note["metadata"]["name"] for widget in widgets):
            call("DELETE", f"{MAPS}/{note['metadata']['name']}", accept=404)
    for widget in widgets:
        try:
            if widget["metadata"]["uid"] not in given_up:
                reconcile_one(widget)
        except ApiError as error:
            if BUG != "ignores" or error.code != 500:
                raise
            given_up.add(widget["metadata"]["uid"])


operator.run(reconcile)
