"""Which record sets a plan lets share a name: by the Provider's rules, and beside RecordSets that it does not touch."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import owners
from kubectl_dns.shared.plans.changes import KeyedSpec, PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.apiserver.manifests import RECORD_SET, changed
from tests.kubectl_dns.commands.plan.changes import ZONE_KEY, Stored, change, taken, together

OUTSIDE = {"name": "dns.example.com", "version": "v1"}
BODIES: Document = {
    "A": {"a": {"addresses": ["192.0.2.1"]}},
    "CNAME": {"cname": {"target": "other.example"}},
    "NS": {"ns": {"nameServers": ["ns.other.example"]}},
    "TXT": {"txt": {"values": ["x"]}},
}


def record_set(type_: str, **spec: object) -> KeyedSpec:
    content = {"zoneRef": {"name": "example-com"}, "provider": OUTSIDE, "name": "www", "type": type_, "ttl": 60}
    return KeyedSpec(ManifestKey("RecordSet", "team-a", type_.lower()), content | BODIES[type_] | spec)


def provider(**rules: object) -> Document:
    version = {"name": "v1", "served": True, "storage": True, "zoneUnit": rules}
    return {"metadata": {"name": OUTSIDE["name"]}, "spec": {"display": {"name": "Example"}, "versions": [version]}}


def test_a_rule_sees_the_contents_of_both_record_sets_in_the_storage_version() -> None:
    rules = PairRules(ProviderContracts(lambda _: provider(validationRules=[{"rule": "self.ttl == other.ttl"}])))
    older = {**OUTSIDE, "version": "v0"}

    assert not rules.exclude(ZONE_KEY, record_set("A"), record_set("TXT"))
    assert rules.exclude(ZONE_KEY, record_set("A"), record_set("TXT", ttl=300))
    assert not rules.exclude(ZONE_KEY, record_set("A"), record_set("TXT", ttl=300, provider=older))


def test_a_rule_about_the_zone_refuses_nothing_while_the_zone_is_not_known() -> None:
    found = provider(validationRules=[{"rule": "zone.spec.domainName != 'example.com'"}])
    zones = {ZONE_KEY: {"spec": {"domainName": "example.com"}}}

    assert PairRules(ProviderContracts(lambda _: found), zones).exclude(ZONE_KEY, record_set("A"), record_set("TXT"))
    assert not PairRules(ProviderContracts(lambda _: found)).exclude(ZONE_KEY, record_set("A"), record_set("TXT"))


@pytest.mark.parametrize("found", [None, {"spec": "of a later release"}])
def test_without_a_usable_provider_a_cname_is_alone(found: Document | None) -> None:
    rules = PairRules(ProviderContracts(lambda _: found))

    assert rules.exclude(ZONE_KEY, record_set("CNAME"), record_set("TXT"))
    assert not rules.exclude(ZONE_KEY, record_set("A"), record_set("TXT"))


def test_a_provider_name_that_is_a_path_is_not_sent_to_the_server() -> None:
    rules = PairRules(ProviderContracts(pytest.fail))

    assert not rules.exclude(ZONE_KEY, record_set("A"), record_set("TXT", provider={"name": "../zones"}))


def test_cloudflare_takes_other_types_beside_ns_only_at_the_apex() -> None:
    reference = {"name": "cloudflare.dns.appthrust.io", "version": "v1alpha1"}
    excluded = [
        PairRules(ProviderContracts()).exclude(
            ZONE_KEY, *(record_set(type_, name=name, provider=reference) for type_ in ("NS", "TXT"))
        )
        for name in ("@", "www")
    ]

    assert excluded == [False, True]


def replacement(cluster: Stored) -> PlannedChange:
    """Return the verdict on a CNAME that replaces an A record set."""
    new = taken(change(PlannedAction.CREATE, "new", type="CNAME"))
    return together([change(PlannedAction.DELETE), new], cluster)[1]


V6 = changed(
    RECORD_SET,
    metadata__name="v6",
    metadata__finalizers=[RECORDSET_FINALIZER],
    spec__type="AAAA",
    spec__zoneRef={"namespace": "team-a", "name": "example-com"},
)
DELETED = "2026-01-01T00:00:00Z"


@pytest.mark.parametrize(
    ("other", "verdict"),
    [
        (V6, PlanVerdict.REFUSED),
        (changed(V6, metadata__namespace="team-b", metadata__deletionTimestamp=DELETED), PlanVerdict.REFUSED),
        (changed(V6, metadata__deletionTimestamp=DELETED), PlanVerdict.ACCEPTED),
        (changed(V6, metadata__finalizers=[]), PlanVerdict.ACCEPTED),
        (changed(V6, spec__name="api"), PlanVerdict.ACCEPTED),
        (changed(V6, spec__zoneRef={"name": "other"}), PlanVerdict.ACCEPTED),
    ],
)
def test_only_a_record_set_that_keeps_the_name_blocks_a_replacement(other: Document, verdict: PlanVerdict) -> None:
    assert replacement(Stored(other)).verdict is verdict


def test_a_tenant_learns_that_another_namespace_can_block_a_replacement() -> None:
    found = replacement(Stored(changed(V6, metadata__namespace="team-b"), only="team-a"))

    assert (found.verdict, found.notes) == (PlanVerdict.ACCEPTED, (owners.UNSEEN,))
