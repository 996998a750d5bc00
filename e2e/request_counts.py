"""The API server's own counts of the requests that it has answered."""

import re
from collections import Counter
from collections.abc import Callable, Mapping

from e2e.kube import Kube
from libdnsapi.api.names import GROUP

WRITE_VERBS = frozenset({"POST", "PUT", "PATCH", "DELETE", "APPLY"})
_REQUESTS = re.compile(r"^apiserver_request_total\{(?P<labels>[^}]*)\} (?P<value>\S+)$")
_LABEL = re.compile(r'(\w+)="([^"]*)"')


def object_writes(kube: Kube) -> Counter[str]:
    """Return the API server's successful writes so far, by verb and resource; leases and reviews left out."""
    return _requests(kube, lambda one: one["verb"] in WRITE_VERBS and one["code"].startswith("2"))


def object_reads(kube: Kube) -> Counter[str]:
    """Return the gets and lists of our kinds so far, by verb and resource."""
    return _requests(kube, lambda one: one["verb"] in ("GET", "LIST") and one["group"].endswith(GROUP))


def _requests(kube: Kube, is_wanted: Callable[[Mapping[str, str]], bool]) -> Counter[str]:
    counted: Counter[str] = Counter()
    for line in kube.text("/metrics").splitlines():
        match = _REQUESTS.match(line)
        if match is None:
            continue
        labels = dict(_LABEL.findall(match["labels"]))
        if is_wanted(labels) and labels["resource"] != "leases":
            name = "/".join(filter(None, (labels["resource"], labels.get("subresource", ""))))
            counted[f"{labels['verb']} {name}"] += int(float(match["value"]))
    return counted
