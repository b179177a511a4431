"""answers - removes what must differ between two servers from their answers, and lists the rest."""
import functools
import json
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

YEAR = time.gmtime().tm_year
MASKS = [(re.compile(pattern), text) for pattern, text in (
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (rf"({YEAR}|{YEAR + 1})-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z", "NOW"),
    (r"\b10\.96\.\d+\.\d+", "SERVICE-ADDRESS"),
    (r"kube-api-access-\w{5}", "kube-api-access"),
    (r"^eyJ[\w.-]+$", "TOKEN"),
    (r"(ResourceVersion in (record|object meta):? \(?)\d+", r"\1N"),
)]
DRAWN = ("resourceVersion", "nodePort", "healthCheckNodePort", "expirationTimestamp")
ABSENT = object()


@dataclass
class Answer:
    code: int
    body: Any
    warnings: list[str]


def manager_key(entry: dict[str, Any], entries: list[dict[str, Any]]) -> str:
    """Has the version only if the manager has entries in several versions."""
    def name(e: dict[str, Any]) -> str:
        return f"{e.get('manager')}/{e.get('operation')}/{e.get('subresource', '')}"

    is_alone = [name(e) for e in entries].count(name(entry)) == 1
    return name(entry) if is_alone else f"{name(entry)}/{entry.get('apiVersion')}"


@functools.lru_cache(maxsize=4096)
def masked_text(value: str) -> str:
    for pattern, text in MASKS:
        value = pattern.sub(text, value)
    return value


def masked(value: Any) -> Any:
    if isinstance(value, str):
        return masked_text(value)
    if isinstance(value, list):
        return [masked(item) for item in value]
    if not isinstance(value, dict):
        return value
    result = {masked(key) if key.startswith("k:") else key: "N" if key in DRAWN and item else masked(item) for key, item in value.items()}
    if isinstance(result.get("managedFields"), list):  # the order depends on the second of each write
        result["managedFields"] = {manager_key(e, result["managedFields"]): e for e in result["managedFields"]}
    if result.get("reason") == "Conflict" and "causes" in result.get("details", {}):  # in random order
        result["details"]["causes"].sort(key=str)
    return result


def shown(value: Any) -> str:
    return "absent" if value is ABSENT else json.dumps(value, sort_keys=True)[:400]


def walk(path: str, real: Any, troupe: Any) -> Iterator[str]:
    if real == troupe:
        return
    if isinstance(real, dict) and isinstance(troupe, dict):
        for key in sorted(real.keys() | troupe.keys()):
            yield from walk(f"{path}.{key}", real.get(key, ABSENT), troupe.get(key, ABSENT))
    elif isinstance(real, list) and isinstance(troupe, list) and len(real) == len(troupe):
        for index, (a, b) in enumerate(zip(real, troupe)):
            yield from walk(f"{path}[{index}]", a, b)
    else:
        yield f"{path}: {shown(real)} | {shown(troupe)}"


def causes_of(status: Any) -> set[str]:
    """Takes the causes out of a Status. Kubernetes finds some in random order, and some twice."""
    details = status.get("details") if isinstance(status, dict) and status.get("reason") == "Invalid" else None
    if not details or "causes" not in details:
        return set()
    status["message"] = status["message"].split(" is invalid: ")[0]
    return {f"{cause.get('field', '')}: {cause.get('message', '')}" for cause in details.pop("causes")}


def printed_otherwise(real: str, troupe: set[str]) -> str | None:
    """Returns Troupe's cause that differs from the real one only in how it prints the value."""
    match = re.match(r"(.*?: (?:Invalid|Unsupported|Duplicate) value: )(.*)", real, re.DOTALL)
    if not match:
        return None
    try:
        end = json.JSONDecoder().raw_decode(match[2])[1]
    except ValueError:
        return None
    return next((cause for cause in sorted(troupe) if cause.startswith(match[1]) and cause.endswith(match[2][end:])), None)


def cause_differences(real: set[str], troupe: set[str]) -> Iterator[str]:
    only_troupe = troupe - real
    for cause in sorted(real - troupe):
        other = printed_otherwise(cause, only_troupe)
        only_troupe.discard(other or "")
        yield f"value of a cause: {shown(cause)} | {shown(other)}" if other else f"cause: {shown(cause)} | absent"
    for cause in sorted(only_troupe):
        yield f"cause: absent | {shown(cause)}"


def message_of(answer: Answer) -> str:
    body = answer.body
    return shown(masked(body.get("message", body.get("kind")) if isinstance(body, dict) else body))


def differences(real: Answer, troupe: Answer) -> Iterator[str]:
    """Yields lines of the form `what: Kubernetes' value | Troupe's value`."""
    if real.code != troupe.code:
        yield f"code: {real.code} {message_of(real)} | {troupe.code} {message_of(troupe)}"
        return
    if real.body != troupe.body:
        a, b = masked(real.body), masked(troupe.body)
        yield from cause_differences(causes_of(a), causes_of(b))
        yield from walk("body", a, b)
    for warning in sorted(set(real.warnings) - set(troupe.warnings)):
        yield f"warning: {warning} | absent"
    for warning in sorted(set(troupe.warnings) - set(real.warnings)):
        yield f"warning: absent | {warning}"
