"""The annotation of a pipeline that never deletes counts only if such a pipeline serves the Zone and the namespace."""

from datetime import timedelta

import pytest

from core_controller.zoneunit.probes.policy_marks import judge_policy_mark, with_policy_marks
from core_controller.zoneunit.snapshot import PolicyMark
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, ClusterDNSProvider, DNSProvider, short_hash
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.api.source_metadata.names import PIPELINE_ANNOTATION, PIPELINE_LABEL, POLICY_ANNOTATION
from libdnsapi.testing.faults import Fault, refused
from tests.apiserver.manifests import changed
from tests.core_controller.zoneunit.objects import ZONE, namespace, record_set, zone
from tests.core_controller.zoneunit.world import World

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
    [({"selector": {"matchLabels": {"a": "b"}}}, {"a": "b"}), (None, {PIPELINE_LABEL: short_hash(MAIN)})],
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


async def judge_with_stale_zone(world: World, labels_now: dict | None) -> PolicyMark:
    """Judge a mark while the cached Zone lacks the labels that the stored one has. None: the Zone cannot be read."""
    hold = ["example.com/hold"]
    marks = {PIPELINE_ANNOTATION: MAIN, POLICY_ANNOTATION: "upsert-only"}
    team = changed(namespace("team")[1], metadata__finalizers=hold)
    claim = changed(record_set("www", "team")[1], metadata__annotations=marks, metadata__finalizers=hold)
    selecting = pipeline(zones={"selector": {"matchLabels": {"public": "yes"}}})
    world.put((NAMESPACES, team), (RECORD_SETS, claim), (CLUSTER_DNS_PROVIDERS, selecting))
    await world.delete(NAMESPACES, ObjectKey("", "team"))
    world.clock.jump(timedelta(seconds=5))  # then Kubernetes empties the namespace
    await world.delete(RECORD_SETS, ObjectKey("team", "www"))
    await world.sync()
    stale = await world.gatherer.snapshot(ZONE, ("www",), world.clock.now())

    if labels_now is None:
        world.api.fail(Fault(refused(503, "ServiceUnavailable"), "get", ZONES))
    else:
        await world.edit(ZONES, ZONE, {"metadata": {"labels": labels_now}})
    judged = await with_policy_marks(world.api, stale)
    return judged.policy_marks[ObjectKey("team", "www")]


@pytest.mark.parametrize(
    ("labels_now", "mark"), [({"public": "yes"}, CONFIRMED), ({"public": "no"}, REFUTED), (None, UNKNOWN)]
)
async def test_a_cached_zone_refutes_no_mark(served: World, labels_now: dict | None, mark: PolicyMark) -> None:
    assert await judge_with_stale_zone(served, labels_now) is mark
