"""Reads only the ledger slices with an item that may lack a RecordSet. A Zone of 10,000 records has 400 slices.

No selector can look into a list of items, but a printer column can. So the API server's table of the slices shows
which of them are needed.
"""

from urllib.parse import urlencode

from kubectl_dns.client.cluster import AS_TABLE, Cluster, Document, collection
from kubectl_dns.client.kind_reader import read_key
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.ledger.lifecycle import UNCLAIMED_FIELDS

_RESOURCE = ZONE_UNIT_SLICES.plural
MOST_SELECTED = 20
"""For more slices than this, one list of all is cheaper than a request for each."""


def table_path(namespace: str) -> str:
    """Return the path that `list_slices` requests first."""
    return f"{collection(_RESOURCE, namespace)}?resourceVersion=0&{AS_TABLE}"


def list_slices(cluster: Cluster, namespace: str) -> list[Document]:
    """Return at least those slices of a namespace ("" for all) that have such an item. Raises RequestError."""
    names = _find_names(cluster.request("GET", table_path(namespace)).document)
    if names is None or len(names) > MOST_SELECTED:
        return cluster.list(_RESOURCE, namespace, exact=False)

    # A row has no namespace, so each slice is selected by its name.
    paths = [_select_path(namespace, name) for name in sorted(names)]
    slices: list[Document] = []
    with cluster.read_ahead(*paths):
        for path in paths:
            slices += cluster.request("GET", path).document["items"]
    return sorted(slices, key=read_key)


def _find_names(table: Document) -> set[str] | None:
    """Return the names of the slices that are needed, or None if the answer does not tell."""
    titles = [column["name"] for column in table.get("columnDefinitions") or ()]
    if not set(UNCLAIMED_FIELDS) <= set(titles):
        return None  # Older format: the CRD of 0.8.0 lacks the columns.
    names = set()
    for row in table["rows"] or ():
        cells = dict(zip(titles, row["cells"], strict=True))
        if any(cells[state] for state in UNCLAIMED_FIELDS):
            names.add(cells["Name"])
    return names


def _select_path(namespace: str, name: str) -> str:
    query = {"resourceVersion": "0", "fieldSelector": f"metadata.name={name}"}
    return f"{collection(_RESOURCE, namespace)}?{urlencode(query)}"
