"""Random pull requests for a repository of Zones and RecordSets. Few names and namespaces make them collide often."""

import random

from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.dns import rdata
from tests.apiserver.manifests import ABSENT, API, Document, changed

OWNER, TEAMS = "plans-owner", ("plans-a", "plans-b")
PROVIDERS = {row.name: {"name": row.group, "version": "v1alpha1"} for row in BUILT_IN}
NAMES = ("www", "www", "www", "api", "api", "sub", "_sip._tcp", "@")
BODIES: dict[str, list[Document]] = {
    "A": [{"addresses": ["192.0.2.1", "192.0.2.2"]}, {"addresses": ["192.0.2.2", "192.0.2.1"]}, {"addresses": ["::1"]}],
    "AAAA": [{"addresses": ["2001:db8::1"]}, {"addresses": ["2001:DB8:0::1"]}, {"addresses": ["2001:db8::2"]}],
    "CNAME": [{"target": "one.example.net"}, {"target": "two.example.net"}, {"target": "One.example.net."}],
    "TXT": [{"values": ["one"]}, {"values": ["one", "two"]}],
    "NS": [{"nameServers": ["ns1.example.net"]}, {"nameServers": ["ns2.example.net"]}],
    "SRV": [{"values": [text]} for text in ("1 2 3 sip.example.net.", "1 2 3 SIP.example.net", "1 2 sip.example.net")],
    "HTTPS": [{"values": [text]} for text in ("1 . alpn=h2 port=443", '1 . port=443 alpn="h2"', "1 . alpn=h3")],
    **{type_: [{"values": [rdata.TYPES[type_].example]}] for type_ in ("DS", "LOC")},
}
TYPES = (*BODIES, "A", "A", "CNAME", "CNAME", "CNAME")
TYPOS: tuple[dict[str, object], ...] = (
    {"spec__tll": 300},
    {"spec__ttl": "300"},
    {"spec__ttl": ABSENT},
    {"spec__ttl": 30},
    {"ttl": 300},
    {"metadata__lables": {"a": "b"}},
    {"spec__name": "www."},
    {"spec__type": "a"},
    {"spec__zoneRef__name": "rout53"},
    {"spec__zoneRef": "route53"},
    {"spec__provider__version": "v1"},
    {"spec__provider": PROVIDERS["rfc2136"]},
    {"spec__options": {"comment": "one\ntwo"}},
    {"spec__options": {"proxied": True}},
    {"spec__cname": "www.example.net"},
)
Key = tuple[str, str, str]
Repository = dict[Key, Document]


def key_of(document: Document) -> Key:
    return document["kind"], document["metadata"]["namespace"], document["metadata"]["name"]


def zone_class(provider: str) -> Document:
    spec = {"provider": PROVIDERS[provider], "controllerName": "example.com/controller", "parameters": {}}
    spec |= {"identityRef": {"name": "account"}, "allowedZones": {"namespaces": {}}}
    return {"apiVersion": API, "kind": "ZoneClass", "metadata": {"namespace": OWNER, "name": provider}, "spec": spec}


def zone(provider: str, pattern: str = "www|api|_sip._tcp") -> Document:
    teams = {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": list(TEAMS)}]}
    records = [{"name": {"pattern": pattern}, "types": ["A", "AAAA", "CNAME", "TXT", "SRV", "HTTPS"]}]
    spec = {"domainName": f"{provider}.example", "zoneClassRef": {"name": provider}, "provider": PROVIDERS[provider]}
    spec |= {"allowedRecordSets": [{"namespaces": {"selector": teams}, "records": records}]}
    return {"apiVersion": API, "kind": "Zone", "metadata": {"namespace": OWNER, "name": provider}, "spec": spec}


class Author:
    """Writes one pull request after the other."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)  # noqa: S311 — no secret
        self.number = 0

    def propose(self, main: Repository, edits: int) -> Repository:
        """Return the repository with some changes. An object is touched at most once."""
        new = dict(main)
        untouched = [one for key, one in main.items() if key[0] == "RecordSet"]
        self.random.shuffle(untouched)
        steps = [self._edit, self._delete, self._swap, self._mistype]
        for _ in range(edits):
            if untouched and self.random.random() < 0.5:
                self.random.choice(steps)(new, untouched.pop())
            else:
                self._create(new)
        if self.random.random() < 0.4:
            edited = zone(self.random.choice(list(PROVIDERS)), self.random.choice(["www|sub", ".*", "www|api"]))
            new[key_of(edited)] = edited
        return new

    def _create(self, new: Repository, **spec: object) -> None:
        provider, type_ = self.random.choice(list(PROVIDERS)), self.random.choice(TYPES)
        self.number += 1
        metadata = {"namespace": self.random.choice((OWNER, OWNER, *TEAMS)), "name": f"r{self.number:04}"}
        content = {"zoneRef": {"namespace": OWNER, "name": provider}, "provider": PROVIDERS[provider], "type": type_}
        content |= {"name": self.random.choice(NAMES), "ttl": 300, rdata.body_field(type_): BODIES[type_][0]}
        metadata["namespace"] = str(spec.pop("namespace", metadata["namespace"]))
        made = {"apiVersion": API, "kind": "RecordSet", "metadata": metadata, "spec": content | spec}
        new[key_of(made)] = made
        if self.random.random() < 0.15:
            self._mistype(new, made)

    def _edit(self, new: Repository, old: Document) -> None:
        type_ = old["spec"]["type"]
        body = {f"spec__{rdata.body_field(type_)}": self.random.choice(BODIES[type_])}
        retyped = {f"spec__{rdata.body_field(type_)}": ABSENT, "spec__type": "TXT", "spec__txt": BODIES["TXT"][0]}
        new[key_of(old)] = changed(old, **self.random.choice([body, body, {"spec__ttl": 600}, retyped]))

    def _delete(self, new: Repository, old: Document) -> None:
        del new[key_of(old)]

    def _swap(self, new: Repository, old: Document) -> None:
        self._delete(new, old)
        place = {field: old["spec"][field] for field in ("zoneRef", "provider", "name")}
        self._create(new, **place, namespace=self.random.choice([old["metadata"]["namespace"]] * 2 + [OWNER]))

    def _mistype(self, new: Repository, old: Document) -> None:
        new[key_of(old)] = changed(old, **self.random.choice(TYPOS))
