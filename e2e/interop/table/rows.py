"""Reads the table, and compares records with its columns."""

import json
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from inspect import signature
from pathlib import Path

from e2e.interop.table import builtin_kinds, custom_kinds
from e2e.interop.table.builtin_kinds import NEW, Draft
from e2e.interop.table.records import AWS_HOSTS, Record, host_of, parse, row_of
from e2e.kube import Document, load_documents

FOLDER = Path(__file__).parent
ROUTES = ("HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute")
INGRESS_ROUTES = ("IngressRoute", "IngressRouteTCP", "IngressRouteUDP")
KINDS: Mapping[str, Callable[..., list[Document]]] = {
    "LoadBalancer": builtin_kinds.load_balancer,
    "ClusterIP": builtin_kinds.cluster_ip,
    "ExternalName": builtin_kinds.external_name,
    "NodePort": builtin_kinds.node_port,
    "Headless": builtin_kinds.headless,
    "Node": builtin_kinds.node,
    "Ingress": builtin_kinds.ingress,
    "Gateway": custom_kinds.gateway,
    "ListenerSet": custom_kinds.listener_set,
    **{kind: partial(custom_kinds.route, kind) for kind in ROUTES},
    "EditedRoute": custom_kinds.edited_route,
    "DNSEndpoint": custom_kinds.dns_endpoint,
    "IstioGateway": custom_kinds.istio_gateway,
    "VirtualService": custom_kinds.virtual_service,
    **{kind: partial(custom_kinds.ingress_route, kind) for kind in INGRESS_ROUTES},
    "Route": custom_kinds.openshift_route,
}


@dataclass(frozen=True)
class Row:
    """Objects, and the records that each program publishes for them."""

    name: str
    objects: Document
    external_dns: list[str]
    dnsapi: list[str]
    difference: str
    preview: str

    @property
    def result(self) -> str:
        """The preview's result that needs no cause."""
        return self.preview or "TakenOver"

    def documents(self, prefix: str) -> list[Document]:
        """Return its objects, with this prefix in their annotations."""
        text = json.dumps([one for kind, given in self.objects.items() for one in _made(kind, given, prefix)])
        words = {"$": host_of(self.name), "%": self.name} | {word: host for word, (host, _) in AWS_HOSTS.items()}
        for word, meaning in words.items():
            text = text.replace(word, meaning)
        return list(json.loads(text))

    def is_explained(self, items: list[Document]) -> bool:
        """Whether the preview takes over all records of an equal row, or names the difference for those it does not."""
        if not self.difference:
            return [one["result"] for one in items] == [self.result] * len(self.dnsapi)
        causes = [one.get("differences", ()) for one in items if one["result"] != self.result]
        return bool(items if self.preview else causes) and all(self.difference in some for some in causes)


@dataclass(frozen=True)
class Table:
    """The rows of one installation of ExternalDNS. `flags` lack those of the provider's account."""

    provider: str
    flags: list[str]
    rows: list[Row]

    def documents(self) -> list[Document]:
        """Return the objects of all rows."""
        prefix = next((one.partition("=")[2] for one in self.flags if one.startswith("--annotation-prefix=")), NEW)
        return [one for row in self.rows for one in row.documents(prefix)]

    def mistakes(self, column: Callable[[Row], list[str]], records: Iterable[Record]) -> list[str]:
        """Return a line for each row whose records are not those of the column, and for records without a row."""
        stated, found = {row.name: column(row) for row in self.rows}, defaultdict[str, list[str]](list)
        for record in sorted(records):
            found[record.row].append(record.text)
        wrong = [name for name in sorted({*stated, *found}) if stated.get(name) != found[name]]
        return [f"{name}: found {found[name]}, but the table says {stated.get(name)}" for name in wrong]

    def unexplained(self, items: list[Document]) -> list[str]:
        """Return a line for each row that these items of `migrate status` describe wrongly."""
        by_row = defaultdict[str, list[Document]](list)
        for item in items:
            by_row[row_of(item["name"])].append(item)
        wrong = [row for row in self.rows if not row.is_explained(by_row[row.name])]
        return [f"{row.name}: expected {row.difference or row.result}, found {by_row[row.name]}" for row in wrong]


def _made(kind: str, given: Document | list[Document], prefix: str) -> Iterator[Document]:
    for number, one in enumerate(given if isinstance(given, list) else [given], 1):
        rest = {"name": "%" if number == 1 else f"%-{number}", **one}
        general = {key: rest.pop(key) for key in ("name", "namespace", "labels", "spec") if key in rest}
        own = {key: rest.pop(key) for key in signature(KINDS[kind]).parameters if key in rest}
        yield from KINDS[kind](Draft(prefix=prefix, annotations=rest, **general), **own)


def _row(name: str, cells: Document) -> Row:
    columns = [cells.pop("both")] * 2 if "both" in cells else [cells.pop("external-dns"), cells.pop("dnsapi")]
    difference, preview = cells.pop("difference", ""), cells.pop("preview", "")
    return Row(name, cells, parse(columns[0]), parse(columns[1]), difference, preview)


def _read(file: Path) -> Document:
    return load_documents(file.read_text())[0]


FILES = {file.stem: [_row(*item) for item in _read(file).items()] for file in sorted(FOLDER.glob("rows/*.yaml"))}
TABLES = {
    name: Table(one.get("provider", "aws"), one["flags"].split(), [row for file in one["rows"] for row in FILES[file]])
    for name, one in _read(FOLDER / "installations.yaml").items()
}
