"""`plan --offline` refuses what admission refuses, and nothing that it accepts."""

from collections.abc import Iterator
from copy import deepcopy
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from kubectl_dns.shared.plans import checks, forms, manifests, other_kinds, schema_rules
from kubectl_dns.shared.plans.providers import ProviderContracts
from tests.apiserver import schema_cases
from tests.apiserver.manifests import Document
from tests.kubectl_dns.calls import called
from tests.webhook import objects
from tests.webhook.generation import MODELS
from webhook.routes import ENTRIES
from webhook.validators.snapshot import Snapshot

HERE = Path(__file__).parent
WITH_DS: Document = objects.provider()
WITH_DS["spec"]["versions"][0]["recordSet"]["rdataTypes"] = ["DS"]
PROVIDERS = ProviderContracts({objects.PROVIDER: WITH_DS}.get)
RULES = {entry.resource.kind: entry for entry in ENTRIES if not entry.warns}
NOT_BY_PEOPLE = {"ZoneUnit", "ZoneUnitSlice", "ZoneGrant", "ZoneHistory", "Order"}
SELECTOR: Any = {"matchLabels": {"team": "a"}, "matchExpressions": [{"key": "tier", "operator": "In", "values": ["a"]}]}
VALID: list[Document] = [
    objects.record_set(spec__zoneRef__namespace="dns", spec__options={"flat": True}),
    objects.record_set(spec__type="NS", spec__a=None, spec__ns={"fromZone": {"namespace": "app", "name": "child"}}),
    objects.record_set(spec__type="DS", spec__a=None, spec__rdata={"fromZone": {"namespace": "app", "name": "child"}}),
    objects.zone(spec__dnssec={"state": "Signed"}),
    objects.zone(spec__adoption={"id": "Z1"}, spec__protection={"deletionDelay": "5m"}),
    objects.zone_class(
        spec__allowedZones={"namespaces": {"from": "Selector", "selector": SELECTOR}, "domainNames": ["example.com"]}
    ),
    objects.provider(spec__versions=[{"name": "v1", "served": True, "storage": True, "zone": {}}]),
    objects.identity(
        spec__credentials={"secretRef": {"name": "keys"}},
        spec__zoneDiscovery={"enabled": True, "domains": ["a.example"]},
    ),
    objects.azure_identity(
        spec__tenantID="1" * 8 + "-1111" * 3 + "-" + "1" * 12, spec__clientID="2" * 8 + "-2222" * 3 + "-" + "2" * 12
    ),
    objects.google_identity(),
    objects.bridge_identity(),
    objects.cloudflare_identity(),
    objects.rfc2136_identity(),
    objects.dns_provider(spec__registry={"txtOwnerId": "app/team"}),
    objects.cluster_dns_provider(spec__allowedNamespaces__selector=SELECTOR),
]
TEXTS = ("", "other", "Team A", "example.com.", "a..b", "(", "v0", "large", "Exists")


def variants(value: object) -> Iterator[object]:
    """Yield copies in which one place has another value, is repeated or is missing."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield {key: each for key, each in value.items() if key != name}
            yield from ({**value, name: other} for other in variants(inner))
    elif isinstance(value, list):
        yield from ([], value * 2)
        for position, inner in enumerate(value):
            yield from ([*value[:position], other, *value[position + 1 :]] for other in variants(inner))
    else:
        yield from TEXTS if isinstance(value, str) else (not value,) if isinstance(value, bool) else (-1, 1)


def offline(document: Document, before: Document | None = None, providers: ProviderContracts = PROVIDERS) -> list[str]:
    placed = document | {"metadata": {"namespace": "default"} | document["metadata"]}
    if document["kind"] in manifests.OTHER_KINDS:
        return other_kinds.problems(placed, before)
    return checks.problems(document["kind"], placed, before, providers)


@cache
def snapshot() -> Snapshot:
    contract = PROVIDERS.contract(objects.PROVIDER)
    assert contract is not None
    return Snapshot(contracts={objects.PROVIDER: contract})


def is_admitted(document: Document, old: Document | None) -> bool:
    """Ask the webhook, and then the rules of the CRD, which other tests here compare with those of an API server."""
    review = objects.creation(document) if old is None else objects.update(old, document)
    rule = RULES[document["kind"]].rule(review)
    assert rule is not None
    if not rule(review, snapshot()).allowed:
        return False
    model: Any = MODELS[document["kind"]].model_fields["spec"].annotation
    return not any(schema_rules.problems(model, document["spec"], old and old["spec"]))


def test_every_kind_that_people_write_is_checked_and_compared() -> None:
    assert {*forms.SPECS, *manifests.OTHER_KINDS} == {one["kind"] for one in VALID} == RULES.keys() - NOT_BY_PEOPLE


@pytest.mark.slow
@pytest.mark.parametrize("is_edit", [False, True], ids=["new", "edited"])
@pytest.mark.parametrize("valid", VALID, ids=lambda one: one["kind"])
def test_both_give_the_same_verdict_whichever_field_changes(valid: Document, is_edit: bool) -> None:
    old = valid if is_edit else None
    assert offline(valid) == []
    verdicts = set()
    for spec in variants(valid["spec"]):
        document = deepcopy(valid | {"spec": spec})
        if document["spec"].get("provider", {}).get("name", objects.PROVIDER) != objects.PROVIDER:
            continue  # only a cluster knows which Providers exist
        found = offline(document, old and old["spec"])
        assert (not found) == is_admitted(document, old), (spec, found)
        verdicts.add(not found)
    assert False in verdicts


def test_an_edit_cannot_make_a_preview() -> None:
    preview = objects.record_set(spec__adoption={"preview": True})
    assert "cannot be added later" in "".join(offline(preview, objects.record_set()["spec"]))


def test_a_new_record_set_cannot_have_a_misspelt_deletion_policy() -> None:
    misspelt = objects.record_set(metadata__annotations={"dns.appthrust.io/deletionPolicy": "Retain"})
    assert "write dns.appthrust.io/deletion-policy" in "".join(offline(misspelt))
    assert not is_admitted(misspelt, None)


REFUSED = {
    case: document
    for case, (document, field, _) in schema_cases.REFUSED.items()
    if document["kind"] not in NOT_BY_PEOPLE and not field.startswith("status")
}
BUILT_IN = ProviderContracts()


@pytest.mark.parametrize("case", REFUSED)
def test_what_a_crd_refuses_is_refused(case: str) -> None:
    """An unknown Provider has no rules that could refuse it first."""
    document = deepcopy(REFUSED[case])
    if "name" in document.get("spec", {}).get("provider", {}):
        document["spec"]["provider"]["name"] = "unknown.example.org"
    assert offline(document, providers=BUILT_IN)


def test_the_rules_of_the_crds_pass_what_an_api_server_accepts() -> None:
    for case, document in schema_cases.ACCEPTED.items():
        model: Any = MODELS[document["kind"]].model_fields["spec"].annotation
        assert list(schema_rules.problems(model, document["spec"], document["spec"])) == [], case


def test_classes_and_zones_that_admission_refuses_fail_the_plan() -> None:
    done = called("plan", "--offline", "-f", HERE / "refused.yaml")
    assert (done.status, done.out.count("  ! ")) == (1, 7)
    assert "  ! ClusterDNSProvider nowhere  in " in done.out
    assert "2 of other kinds only checked" in done.err


def test_a_label_that_no_object_can_have_is_refused() -> None:
    assert offline(objects.record_set(metadata__labels={"team": "Team A"}))[0].startswith("metadata.labels.team: ")
