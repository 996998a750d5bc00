"""The rules that `explain` repeats give the results of core and the engine."""

from dataclasses import dataclass
from pathlib import Path

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.record_set_reader import RecordSetReader
from kubectl_dns.shared.diagnosis.groups import Group
from kubectl_dns.shared.diagnosis.lookup import PublishedZone
from kubectl_dns.shared.diagnosis.record_index import RecordIndex, RecordSetList
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.providers.route53.identity import ROUTE53_GROUP
from libdnsapi.dns.targets import Target
from libdnsapi.rules.ownership.owners import NameClaim, conflict
from tests.kubectl_dns.memory_cluster import claim

DOMAIN = "example.com"
HOSTS = st.lists(st.sampled_from("ab"), min_size=1, max_size=3).map(".".join)
NAMES = HOSTS | HOSTS.map("*.{}".format) | st.just("*")
RECORDS = st.lists(st.tuples(NAMES, st.sampled_from(["A", "TXT", "CNAME"]), st.booleans()), max_size=8)
"""The relative name, the type, and whether it is published."""


def build_index(documents: list[Document]) -> RecordIndex:
    return RecordIndex(RecordSetList(RecordSetReader(Cluster(Path()), "", documents)), (), {}, {})


def build_claim(name: str, type_: str, is_published: bool) -> Document:
    document = claim("any", spec__name=name, spec__type=type_, status__fqdn=f"{name}.{DOMAIN}")
    return document if is_published else document | {"status": {"fqdn": f"{name}.{DOMAIN}"}}


@pytest.mark.parametrize("provider", [ROUTE53_GROUP, CLOUDFLARE_PROVIDER])
@given(records=RECORDS, host=HOSTS, type_=st.sampled_from(["A", "TXT"]))
@example(records=[("*", "A", True), ("*.a", "A", True)], host="a", type_="A")
def test_a_name_answers_from_the_records_in_which_the_engine_finds_a_target(
    provider: str, records: list[tuple[str, str, bool]], host: str, type_: str
) -> None:
    published = [(name, kind) for name, kind, is_published in records if is_published]
    covers_empty_names = wildcards_cover_empty_names(provider)

    def list_types(name: str) -> list[str]:
        return [kind for owner, kind in published if owner == name]

    def has_names_below(name: str) -> bool:
        return not covers_empty_names and any(owner.endswith(f".{name}") for owner, _ in published)

    target = Target(host, frozenset({type_, "CNAME"}))
    source = target.find_source(list_types, has_names_below)
    expected = [(f"{source}.{DOMAIN}", kind) for kind in list_types(source) if kind in target.types]

    place = Place(DOMAIN, ObjectKey("dns", "public"), ProviderRef(name=provider, version="v1alpha1"))
    index = build_index([build_claim(*record) for record in records])
    prediction = PublishedZone(place, (), index).predict(f"{host}.{DOMAIN}", type_)

    assert [(record.name, record.type) for record in prediction.records] == expected
    assert prediction == PublishedZone(place, [pair.record for pair in index.pairs]).predict(f"{host}.{DOMAIN}", type_)


@pytest.mark.parametrize(("provider", "blocker"), [(ROUTE53_GROUP, "*.a.b"), (CLOUDFLARE_PROVIDER, "b")])
def test_a_wildcard_below_a_name_is_its_blocker_only_where_empty_names_exist(provider: str, blocker: str) -> None:
    place = Place(DOMAIN, ObjectKey("dns", "public"), ProviderRef(name=provider, version="v1alpha1"))
    index = build_index([build_claim(name, "A", is_published=True) for name in ("*", "b", "*.a.b")])

    prediction = PublishedZone(place, (), index).predict(f"a.b.{DOMAIN}", "A")

    assert prediction.blocker is not None
    assert prediction.blocker.name == f"{blocker}.{DOMAIN}"


@dataclass(frozen=True)
class Claim:
    """A RecordSet as core compares it."""

    key: ObjectKey
    set_identifier: str
    type: RecordType = RecordType.A
    leaving: bool = False

    def to_json(self) -> JsonObject:
        return {}


class NoRules:
    """A Provider without rules of its own."""

    def coexist(self, *_: NameClaim) -> bool:
        return False

    def problem(self, *_: NameClaim) -> str:
        return ""


@given(st.lists(st.tuples(st.sampled_from(["team-a", "team-b"]), st.sampled_from(["", "blue", "green"])), max_size=6))
def test_a_group_has_the_members_that_core_admits(asked: list[tuple[str, str]]) -> None:
    admitted: list[Claim] = []
    documents = []
    for number, (namespace, identifier) in enumerate(asked):
        new = Claim(ObjectKey(namespace, str(number)), identifier)
        if conflict(new, admitted, NoRules()) is None:
            admitted.append(new)
        member = {"spec__setIdentifier": identifier} if identifier else {}
        documents.append(claim(str(number), metadata__namespace=namespace, **member))

    group = Group()
    for pair in build_index(documents).pairs:
        group.add(*pair)

    assert [record.owner for _, record in group.owners.values()] == [owner.key for owner in admitted]
