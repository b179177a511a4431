"""mutate - stores mutated objects in the cluster on this host, and keeps changing them. Prints one line for each fault.

    mutate.py play FOLDER SEED    FOLDER has a certificate, and gets requests.log with all accepted writes
    mutate.py clear FOLDER        deletes the objects, and all that was derived from them

Each step draws from a seed of its own, so an answer that depends on timing changes no other object.
"""

import http.client
import json
import ssl
import sys
import time
from pathlib import Path
from random import Random

import world
from mutator import Mutator
from values import Json

MUTATIONS_AT_CREATION, STEPS, REPAIRS, CLEAR_S = 4, 500, 4, 120
FOLDER = Path(sys.argv[2])
CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
CONTEXT.check_hostname, CONTEXT.verify_mode = False, ssl.CERT_NONE
LINK = http.client.HTTPSConnection("127.0.0.1", 6443, context=CONTEXT, timeout=120)
NAMESPACE = f"/api/v1/namespaces/{world.NAMESPACE}"


def send(method: str, path: str, body: Json = None) -> tuple[int, Json]:
    text = None if body is None else json.dumps(body)
    form = "merge-patch+json" if method == "PATCH" else "json"
    with (FOLDER / "last-request.log").open("w") as log:
        print(method, path, text, file=log)
    LINK.request(method, path, text, {"Authorization": "Bearer t-admin", "Content-Type": f"application/{form}"})
    response = LINK.getresponse()
    code, answer = response.status, json.loads(response.read())
    if code >= 500:
        print(f"{method} {path}: {code} {answer.get('message', '')[:300]}")
    if code < 300 and method != "GET" and "dryRun" not in path:
        with (FOLDER / "requests.log").open("a") as log:
            print(time.strftime("%T"), method, path, text, file=log)
    return code, answer


def merge_patch(old: Json, new: Json) -> Json:
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    return {key: merge_patch(old.get(key), new.get(key)) for key in {**old, **new} if old.get(key) != new.get(key)}


class Subject:
    """One object, as this program has last written it."""

    def __init__(self, example: Json) -> None:
        self.example = self.now = example
        self.kind, version = example["kind"], example["apiVersion"]
        root = "/api/v1" if version == "v1" else f"/apis/{version}"
        resource, *subresources = sorted((r for r in send("GET", root)[1]["resources"] if r["kind"] == self.kind), key=lambda r: str(r["name"]))
        self.collection = f"{root}{f'/namespaces/{world.NAMESPACE}' if resource['namespaced'] else ''}/{resource['name']}"
        self.path = f"{self.collection}/{example['metadata']['name']}"
        self.subresources = [r["name"].split("/")[1] for r in subresources]

    def schema(self, mutator: Mutator) -> Json:
        group, _, version = self.example["apiVersion"].rpartition("/")
        wanted = {"group": group, "version": version, "kind": self.kind}
        return next(schema for schema in mutator.types.values() if wanted in schema.get("x-kubernetes-group-version-kind", []))

    def mutate(self, mutator: Mutator, method: str, path: str, names: list[str]) -> bool:
        """Changes one of these fields. Returns true if the server has accepted that, perhaps after repairs."""
        schema = self.schema(mutator)
        new = mutator.fields(schema, names or sorted(set(schema["properties"]) - {"status"}), self.now, 0)
        for _ in range(REPAIRS):
            code, answer = send(method, path, new if method == "POST" else merge_patch(self.now, new))
            if code < 300:
                self.now = new
                return True
            if code != 422 or any(word in answer["message"] for word in ("immutable", "may not change", "updates to")):
                break
            new = mutator.repair(schema, new, answer.get("details", {}).get("causes", []))
        return False

    def may_write_status(self) -> bool:
        """The status of a pod on the real node is its kubelet's, and `troupe check` compares it with the node."""
        return "status" in self.subresources and (self.kind != "Pod" or self.now.get("spec", {}).get("nodeName") == "far")

    def create(self, mutator: Mutator) -> int:
        """Returns the number of mutations that the stored object has."""
        self.now = self.example
        tries = mutator.rng.randrange(MUTATIONS_AT_CREATION * (4 if self.kind == "Pod" else 2))
        count = sum(self.mutate(mutator, "POST", self.collection + "?dryRun=All", []) for _ in range(tries))
        is_stored = send("POST", self.collection, self.now)[0] < 300
        if "status" in self.now and self.may_write_status():
            send("PATCH", self.path + "/status", {"status": self.now["status"]})
        return count * is_stored

    def step(self, mutator: Mutator) -> int:
        draw = mutator.rng.random()
        if draw < 0.05:
            send("DELETE", f"{self.path}?gracePeriodSeconds={mutator.rng.choice((0, 0, 1, 2**63 - 1))}")
            return self.create(mutator)
        if draw < 0.4 and self.may_write_status():
            return self.mutate(mutator, "PATCH", self.path + "/status", ["status"])
        if draw < 0.8 and self.kind == "Pod":
            return self.mutate(mutator, "PATCH", self.path + mutator.rng.choice(("/resize", "/ephemeralcontainers")), ["spec"])
        return self.mutate(mutator, "PATCH", self.path, [])


def play(seed: str) -> None:
    examples = world.objects(FOLDER)
    mutator, subjects = Mutator(send("GET", "/openapi/v2")[1]["definitions"], examples), [Subject(example) for example in examples]
    count = 0
    for number in range(len(subjects) + STEPS):
        mutator.rng = Random(f"{seed} {number}")
        count += subjects[number].create(mutator) if number < len(subjects) else mutator.rng.choice(subjects).step(mutator)
    print(f"# seed {seed}: {count} mutations were stored", file=sys.stderr)
    if count < STEPS // 2:
        print(f"only {count} mutations were stored")


def delete(path: str) -> bool:
    """Returns true if the object is gone. Removes the finalizer of the mutations, and ends long grace periods."""
    code, left = send("DELETE", path + "?gracePeriodSeconds=0&propagationPolicy=Background")
    finalizers = left.get("metadata", {}).get("finalizers", [])
    if "a.test/a" in finalizers:
        send("PATCH", path, {"metadata": {"finalizers": [name for name in finalizers if name != "a.test/a"]}})
    return code == 404


def clear() -> None:
    subjects = [Subject(example) for example in world.objects(FOLDER)]
    collections = sorted({s.collection for s in subjects if world.NAMESPACE in s.collection})
    end = time.monotonic() + CLEAR_S
    while True:
        paths = [f"{path}/{item['metadata']['name']}" for path in collections for item in send("GET", path)[1]["items"]]
        paths = [NAMESPACE] + paths + [s.path for s in subjects if world.NAMESPACE not in s.collection]
        left = [path for path in paths if not delete(path)]
        if not left or time.monotonic() > end:
            break
    for path in left:
        print(f"{path} is not deleted: {json.dumps(send('GET', path)[1].get('metadata', {}).get('finalizers'))}")


if sys.argv[1] == "play":
    play(sys.argv[3])
else:
    clear()
