"""A team that creates, edits, renames and deletes RecordSets at random, and knows what DNS must have in the end."""

import time
from dataclasses import dataclass, field
from random import Random

from e2e.followers.site import Site, key_of
from e2e.kube import Document

_NAMES = [*(f"host{number}" for number in range(24)), "*.apps", "deep.below.host0"]
_LONGEST_PAUSE = 0.2


def _contents(number: int) -> dict[str, tuple[Document, str]]:
    """Return a body for each type, with its value as in a zone file."""
    target = f"target{number}.example.net"
    return {
        "A": ({"addresses": [f"192.0.2.{number}"]}, f"192.0.2.{number}"),
        "AAAA": ({"addresses": [f"2001:db8::{number}"]}, f"2001:db8::{number}"),
        "TXT": ({"values": [f"text {number}"]}, f'"text {number}"'),
        "MX": ({"records": [{"preference": number, "exchange": target}]}, f"{number} {target}."),
        "CNAME": ({"target": target}, f"{target}."),
    }


@dataclass
class Team:
    """It never waits for dnsapi."""

    site: Site
    zone: Document
    random: Random
    records: dict[tuple[str, str], tuple[Document, str]] = field(default_factory=dict)
    """By name and type: the manifest, and its line in a transfer."""

    @property
    def lines(self) -> set[str]:
        """Its records as a transfer shows them."""
        return {line for _, line in self.records.values()}

    def act(self, count: int) -> None:
        """Do some acts. Their uneven pace lets them meet the controllers in different phases."""
        for _ in range(count):
            act = self.random.choice(["create", "create", "edit", "rename", "delete"]) if self.records else "create"
            keys = [(name, type_) for name in _NAMES for type_ in _contents(1)] if act == "create" else [*self.records]
            key = self.random.choice(keys)
            if act in {"rename", "delete"}:
                self._delete(key)
            if act != "delete":
                self._write(*key)
            time.sleep(self.random.uniform(0, _LONGEST_PAUSE))

    def _delete(self, key: tuple[str, str]) -> None:
        self.site.kube.delete(*key_of(self.records.pop(key)[0]))

    def _write(self, name: str, type_: str) -> None:
        for key in [*self.records]:
            if key[0] == name and (key[1] == "CNAME") != (type_ == "CNAME"):
                self._delete(key)
        (body, value), ttl = _contents(self.random.randint(1, 250))[type_], self.random.choice([60, 300])
        manifest = self.site.record(self.zone, name, type_, body, ttl)
        manifest["metadata"]["name"] += f"-{self.random.getrandbits(32)}"  # a deleted one may still have its finalizer
        if (name, type_) in self.records:
            manifest["metadata"] = self.records[name, type_][0]["metadata"]
        self.site.apply(manifest)
        self.records[name, type_] = manifest, f"{name} {ttl} {type_} {value}"
