"""A seeded zone in which wildcards, delegations, strangers' records, refusals and source objects meet."""

import random
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto
from ipaddress import IPv4Address
from itertools import count, islice

from e2e.followers.site import TTL, Site
from e2e.kube import Document
from e2e.suite import manifests
from e2e.suite.sources import document

TARGET = "target"
"""The host that all CNAMEs point to."""
ELSEWHERE = "elsewhere.servers.example"
"""A name server that does not exist, so that nothing below a delegation has an answer."""
REFUSED_LABEL = "secret"
"""The Zone allows the teams no name that begins with it."""
_SHAPES = ("{}", "*.{}", "a.{}", "*.a.{}", "b.a.{}", "_verify.b.a.{}", "x.{}", "_verify.x.{}", REFUSED_LABEL + ".{}")


class Writer(Enum):
    """Who asks for a record, and how."""

    STRANGER = auto()
    NEIGHBOUR = auto()
    """Another team, with a RecordSet."""
    RECORD_SET = auto()
    INGRESS = auto()
    INGRESS_WITHOUT_ADDRESS = auto()
    ENDPOINT = auto()
    BAD_ENDPOINT = auto()


_WEIGHTS = (4, 3, 5, 2, 1, 2, 1)


@dataclass(frozen=True)
class Wish:
    """One record that somebody wants. No other wish has its value, except for delegations."""

    writer: Writer
    name: str
    """Relative to the zone."""
    type: str
    value: str
    number: int

    @property
    def is_the_teams(self) -> bool:
        """True if its object is in the namespace of the tenant."""
        return self.writer not in {Writer.STRANGER, Writer.NEIGHBOUR}

    @property
    def object_name(self) -> str:
        """The name of its object."""
        return f"wish-{self.number}"


def generate_names(size: int) -> list[str]:
    """Return relative names. Each group of them has its own subdomain."""
    return list(islice((shape.format(f"c{number}") for number in count() for shape in _SHAPES), size))


def generate_wishes(seed: int, names: list[str]) -> Iterator[Wish]:
    """Yield wishes for about half of the names. Sometimes the team wants what a stranger or a neighbour has."""
    chance, numbers = random.Random(seed), count(1)  # noqa: S311 — repeatable, and no secret
    for name in names:
        if chance.random() < (0.8 if name.startswith("*") else 0.4):
            first = _make_wish(chance, chance.choices([*Writer], _WEIGHTS)[0], name, next(numbers))
            yield first
            if not first.is_the_teams and chance.random() < 0.3:
                yield _make_wish(chance, chance.choice((Writer.RECORD_SET, Writer.INGRESS)), name, next(numbers))


def _make_wish(chance: random.Random, writer: Writer, name: str, number: int) -> Wish:
    if name.startswith("_") and writer in {Writer.INGRESS, Writer.INGRESS_WITHOUT_ADDRESS}:
        writer = Writer.RECORD_SET
    is_free = writer in {Writer.STRANGER, Writer.NEIGHBOUR, Writer.RECORD_SET}
    types = ["A"] * 5 + ["CNAME", "TXT"] + ["NS"] * (not name.startswith("*")) if is_free else ["A"]
    type_ = "TXT" if name.startswith("_") else chance.choice(types)
    values = {"A": str(IPv4Address("198.18.0.0") + number), "TXT": f"text-{number}", "NS": ELSEWHERE}
    return Wish(writer, name, type_, values.get(type_, f"n{number}.{TARGET}"), number)


def as_manifest(wish: Wish, site: Site, zone: Document, namespace: str) -> Document:
    """Return the object of a wish that is no stranger's."""
    name = f"{wish.name}.{site.domain}"
    match wish.writer:
        case Writer.INGRESS | Writer.INGRESS_WITHOUT_ADDRESS:
            target = {"target": wish.value, "ttl": str(TTL)} if wish.writer is Writer.INGRESS else {}
            spec = {"rules": [{"host": name}]}
            return document("networking.k8s.io/v1", "Ingress", namespace, wish.object_name, spec, **target)
        case Writer.ENDPOINT | Writer.BAD_ENDPOINT:
            targets = [wish.value] if wish.writer is Writer.ENDPOINT else ["198.18.0.300"]
            type_ = wish.type if wish.writer is Writer.ENDPOINT else "A"
            entries = {"endpoints": [{"dnsName": name, "recordType": type_, "targets": targets, "recordTTL": TTL}]}
            return document("externaldns.k8s.io/v1alpha1", "DNSEndpoint", namespace, wish.object_name, entries)
        case _:
            bodies: dict[str, Document] = {
                "A": {"addresses": [wish.value]},
                "TXT": {"values": [wish.value]},
                "NS": {"nameServers": [wish.value]},
                "CNAME": {"target": f"{wish.value}.{site.domain}"},
            }
            spec = site.record(zone, wish.name, wish.type, bodies[wish.type])["spec"]
            return manifests.record_set(namespace, wish.object_name, spec["zoneRef"], spec)


def as_answer(wish: Wish, domain: str) -> str:
    """Return the value of a wish as DNS writes it."""
    forms = {"TXT": f'"{wish.value}"', "NS": f"{wish.value}.", "CNAME": f"{wish.value}.{domain}."}
    return forms.get(wish.type, wish.value)
