"""The annotation of a pipeline that never deletes counts only if such a pipeline serves the Zone and the namespace."""

import pytest

from core_controller.zoneunit.probes.policy_marks import judge_policy_mark
from core_controller.zoneunit.snapshot import PolicyMark
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns._labels import hashed
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider, DNSProvider
from libdnsapi.api.externaldns.names import PIPELINE_ANNOTATION, PIPELINE_LABEL
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from tests.apiserver.manifests import changed
from tests.core_controller.zoneunit.objects import ZONE, record_set, zone

CONFIRMED, REFUTED, UNKNOWN = PolicyMark.CONFIRMED, PolicyMark.REFUTED, PolicyMark.UNKNOWN
MAIN = "ClusterDNSProvider/main"


def pipeline(namespace: str = "", **spec: object) -> ClusterDNSProvider | DNSProvider:
    usual = {"type": "dns-api", "policy": "upsert-only", "zones": {"refs": [ZONE._asdict()]}}
    model = DNSProvider if namespace else ClusterDNSProvider
    return model.model_validate({"metadata": {"namespace": namespace, "name": "main"}, "spec": usual | spec})


def judge(pipelines: list | None, maker: str = MAIN, namespace: str = "team", **zone_metadata: dict) -> PolicyMark:
    claim = changed(record_set("www", namespace)[1], metadata__annotations={PIPELINE_ANNOTATION: maker})
    document = zone()[1]
    document["metadata"] |= zone_metadata
    return judge_policy_mark(RecordSet.model_validate(claim), Zone.model_validate(document), pipelines)


@pytest.mark.parametrize(
    ("spec", "mark"),
    [
        ({}, CONFIRMED),
        ({"policy": "create-only"}, CONFIRMED),
        ({"namespaces": ["team"]}, CONFIRMED),
        ({"policy": "sync"}, REFUTED),
        ({"policy": None}, REFUTED),
        ({"preview": True}, REFUTED),
        ({"namespaces": ["other"]}, REFUTED),
        ({"type": "aws"}, REFUTED),
        ({"zones": {"refs": [{"namespace": "platform", "name": "other"}]}}, REFUTED),
        ({"zones": {"selector": {"matchLabels": {"public": "yes"}}}}, REFUTED),
        ({"zones": None}, REFUTED),
    ],
)
def test_the_pipeline_must_never_delete_and_serve_both(spec: dict, mark: PolicyMark) -> None:
    assert judge([pipeline(**spec)]) is mark


@pytest.mark.parametrize(
    ("zones", "labels"),
    [({"selector": {"matchLabels": {"a": "b"}}}, {"a": "b"}), (None, {PIPELINE_LABEL: hashed(MAIN)})],
)
def test_a_pipeline_serves_the_zones_that_it_selects_or_has_made(zones: dict | None, labels: dict) -> None:
    assert judge([pipeline(zones=zones)], labels=labels) is CONFIRMED


@pytest.mark.parametrize(("namespace", "mark"), [("team", CONFIRMED), ("other", REFUTED)])
def test_a_dns_provider_serves_only_its_own_namespace(namespace: str, mark: PolicyMark) -> None:
    assert judge([pipeline(namespace)], maker=f"DNSProvider/{namespace}/main") is mark


@pytest.mark.parametrize(
    ("pipelines", "maker", "mark"),
    [
        ([], "", REFUTED),
        ([], MAIN, UNKNOWN),
        ([pipeline(policy="sync")], "DNSProvider/team/gone", UNKNOWN),
        ([pipeline()], "ClusterDNSProvider/former-name", CONFIRMED),
        (None, "", UNKNOWN),
    ],
)
def test_a_missing_or_unreadable_pipeline_leaves_it_open(pipelines: list | None, maker: str, mark: PolicyMark) -> None:
    assert judge(pipelines, maker) is mark


def test_whoever_may_retain_needs_no_pipeline() -> None:
    assert judge([], "", annotations={ALLOW_RETAIN_ANNOTATION: "true"}) is CONFIRMED
    assert judge([], "", namespace=ZONE.namespace) is CONFIRMED
