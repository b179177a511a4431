"""An operator for kopf. It prints what its handlers are called for, and gives each Shelf a status."""
from typing import Any

import kopf  # type: ignore  # only its lab installs it


def seen(name: str, resource: Any, **_: Any) -> None:
    print("seen", resource.plural, name, flush=True)


def created(spec: Any, **_: Any) -> dict[str, int]:
    return {"size": spec["size"]}


def changed(name: str, reason: str, **_: Any) -> None:
    print(reason, name, flush=True)


# Without a group, these names must be unique in discovery.
kopf.on.event("deployments")(seen)
kopf.on.event("ingresses")(seen)
kopf.on.create("shelves")(created)
kopf.on.update("shelves")(changed)
kopf.on.delete("shelves")(changed)
