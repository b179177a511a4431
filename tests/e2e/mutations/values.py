"""values - the numbers and texts that a mutation may choose, by the name and the type of a field.

Addresses are those of the lab's own network and names end in .test. No text is a path of the machine.
"""

import re
from pathlib import Path
from typing import Any

Json = Any
SMALL = (0, 0, 1, 1, 2, 3, 10, 80, 100, 8080)
INT32 = (-1, 255, 511, 65535, 65536, 2**30, 2**31 - 2, 2**31 - 1, 2**31 - 1, -(2**31))
# Seconds that just fit when they become nanoseconds, microseconds or milliseconds, and those that do not.
INT64 = INT32 + (2**32, 2**63 - 1, 2**63 - 1, -(2**63)) + tuple(2**63 // 1000**k + more for k in (1, 2, 3) for more in (0, 1))
DAYS = ("0001-01-01T00:00:01", "1969-12-31T23:59:59", "2020-02-29T00:00:00", "2262-04-12T00:00:00", "9999-12-31T23:59:59")
BY_TYPE: dict[str, tuple[Json, ...]] = {
    "Quantity": ("0", "1", "2", "1n", "1m", "100m", "1.5", "20Mi", "64Mi", "1Pi", "4Ei", "7Ei", "8Ei", "1e18", "1e100", "-1",
                 f"{2**63 - 1}", f"{2**63 - 1}m", f"{2**63 // 1000}"),
    "IntOrString": SMALL + INT32 + ("a", "http", "0%", "1%", "50%", "100%", f"{2**31 - 1}%", f"{2**64}%"),
    "Time": tuple(f"{day}Z" for day in DAYS),
    "MicroTime": tuple(f"{day}.999999Z" for day in DAYS),
    "RawExtension": ({}, {"a": "b"}, {"spec": {"template": {"$patch": "replace"}}}, {"spec": {"template": 1}}),
    "JSON": (None, 1, "a", [], {}, 1e308),
}
BYTES = ("", "YQ==", "AA==", "/w==", "e30=", "eyJhdXRocyI6eyJhIjp7ImF1dGgiOiIifX19")
NAMES = ("a", "a", "b", "c", "http", "far", "m1", "a.test", "a.test/a", "0", "a" * 63, ".".join(["a" * 62] * 4))
ODD = ("", " ", "A_b", "a b", "a\nb", "a\0b", "%s%n", "$(A)$$(", "\"'\\#;{", "\u00e4\U0001f600" * 99, "a" * 5000, "*", "true", "1",
       "-1", f"{2**31 - 1}", f"{2**63 - 1}", f"{2**64}", "{}", '{"a":1}', "[]", "a,b", "Auto", f"{DAYS[-1]}Z")
ADDRESSES = ("172.31.20.77", "172.31.20.200", "10.244.0.77", "10.244.0.0", "10.96.0.77", "fd00:10:244::77", "fd00:10:96::77",
             "FD00:10:244:0::77", "::ffff:10.244.0.77", "010.244.0.77", "None")
RANGES = ("0.0.0.0/0", "::/0", "10.244.0.0/16", "10.244.77.0/24", "10.244.0.77/32", "10.244.0.77/24", "fd00:10:244:77::/64",
          "fd00:10:244::77/128", "::ffff:10.244.0.0/112", " 172.31.20.0/24")
RESOURCES = ("cpu", "memory", "storage", "ephemeral-storage", "pods", "hugepages-2Mi", "a.test/a", "requests.cpu", "limits.memory",
             "requests.storage", "services.nodeports", "count/pods")
EXPRESSIONS = ("true", "false", "1 / 0 == 0", "device.attributes['a.test'].a == 1", "device.driver.size() < 9223372036854775807 + 1",
               "device.capacity['a.test'].a.isLessThan(quantity('8Ei'))", "object.spec.size() > 0", "self == oldSelf", "'a'")
BY_NAME: tuple[tuple[str, tuple[str, ...]], ...] = (
    (r"^address$", ("172.31.20.77", "172.31.20.79", "fd00:31:20::77", "::ffff:172.31.20.77", "a.test", "")),  # of a node
    (r"^(ip|addresses|nameservers)$|IPs?$", ADDRESSES),
    (r"(?i)cidrs?$|^except$|Ranges$", RANGES),
    (r"^(host|hosts|externalName|searches)$", ("a.test", "*.a.test", "b.a.test", "a.test.", NAMES[-1][:-4] + "test", "")),
    (r"^(image|reference)$", ("busybox", "busybox", "busybox:latest", "a.test/a@sha256:" + "0" * 64, "a.test/A:", "")),
    (r"^fieldPath$", ("metadata.name", "metadata.labels", "metadata.annotations['a']", "status.podIPs", "spec.nodeName")),
    (r"^resource$", ("limits.cpu", "limits.memory", "requests.cpu", "requests.ephemeral-storage", "limits.hugepages-2Mi")),
    (r"(?i)path(Expr)?$|Dir$", ("a", "a/b", "a//b/.", "$(A)", "/", "/a", "/a/b/", "/a(/|$)(.*)", "/%2f%", "/" + "a" * 999, "")),
    (r"^schedule$", ("* * * * *", "@every 1s", "@yearly", "0 0 30 2 *", "*/59 0-23/23 ? * 0", "@every 2562047h")),
    (r"^timeZone$", ("UTC", "Pacific/Apia", "Australia/Lord_Howe")),
    (r"^(expression|messageExpression|rule)$", EXPRESSIONS),
    (r"Indexes$", ("0", "0-1", "1,3-5", f"0-{2**31 - 1}", "5-1")),
    (r"^(status|operator)$", ("True", "False", "Unknown", "In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt", "Equal")),
    (r"^phase$", ("Pending", "Running", "Succeeded", "Failed", "Bound", "Released", "Available", "Lost")),
    (r"^(storageClassName|appProtocol)$", ("a", "", "local-path", "local-sized", "https", "kubernetes.io/h2c")),
    (r"^finalizers$", ("a.test/a", "orphan", "foregroundDeletion")),
)


def keys_of_sources() -> list[str]:
    """Returns the labels, annotations and taints that the actors' code names."""
    root, key = Path(__file__).parents[3], re.compile(r'"((?:[a-z-]+\.)*(?:kubernetes|troupe)\.io/[\w.-]+)"')
    files = (file for folder in ("actors", "runtime") for file in (root / folder).rglob("*.[ch]"))
    return sorted({found for file in files for found in key.findall(file.read_text())})
