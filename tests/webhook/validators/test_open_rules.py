"""Admission warns of a rule that gives all namespaces `_acme-challenge`, NS or DS, and refuses nothing for it."""

import pytest

from kubectl_dns.commands.init.teams import build_open_rule
from tests.webhook.objects import cluster_dns_provider, creation, update, zone
from webhook.answer import AdmissionAnswer
from webhook.validators.dnsprovider import validate_cluster
from webhook.validators.snapshot import Snapshot
from webhook.validators.zone import validate_spec


@pytest.mark.parametrize(
    ("pattern", "type_", "danger"),
    [(r"_acme-challenge\.shop", "TXT", "get certificates"), ("shop", "NS", "delegate"), ("shop", "DS", "take")],
)
def test_an_addition_to_the_rule_of_all_namespaces_gets_a_warning(
    pattern: str, type_: str, danger: str, snapshot: Snapshot
) -> None:
    before = zone(spec__allowedRecordSets=[build_open_rule()])
    widened = build_open_rule()
    widened["records"].append({"name": {"pattern": pattern}, "types": [type_]})

    answer = validate_spec(update(before, zone(spec__allowedRecordSets=[widened])), snapshot)

    assert validate_spec(creation(before), snapshot) == AdmissionAnswer()
    assert answer.allowed
    assert f"spec.allowedRecordSets[0].records[1] lets every namespace {danger}" in str(*answer.warnings)


@pytest.mark.parametrize(
    ("records", "warns"), [({}, False), ({"name": {"pattern": ".*"}}, True), ({"types": ["A", "NS"]}, True)]
)
def test_a_managed_pipeline_gets_the_same_warning(records: dict, warns: bool, snapshot: Snapshot) -> None:
    everybody = build_open_rule()["namespaces"]
    pipeline = cluster_dns_provider(spec__allowedNamespaces=everybody, spec__allowedRecords=records)

    answer = validate_cluster(creation(pipeline), snapshot)

    assert answer.allowed
    assert ("spec.allowedRecords lets every namespace" in "".join(answer.warnings)) is warns
    assert validate_cluster(creation(cluster_dns_provider(spec__allowedRecords=records)), snapshot).warnings == ()
