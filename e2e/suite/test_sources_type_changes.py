"""An alias that shall become a CNAME beside somebody else's record: the name always has an answer."""

from collections.abc import Iterator

import pytest

from e2e.claims import DNS
from e2e.emulators.route53.edits import AliasDocument, RecordDocument, RecordEdits, RecordKey
from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite.cluster import Cluster
from e2e.suite.provider import REQUEST, last_batch
from e2e.suite.sources import Implementer, document
from e2e.suite.sources_examples import Applied, Records, await_records, published

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")

BALANCER = "k8s-shop-0123456789-111.us-east-1.elb.amazonaws.com"
MISSING_CHECK = "0f1e2d3c-0000-4000-8000-123456789abc"
CDN = "cdn.example.net"
CLOUDFRONT = "d111111abcdef8.cloudfront.net"
ALIAS = (None, (f"ALIAS {BALANCER}",))
MARKER = ('"heritage=external-dns"',)


@pytest.fixture
def zone_id(cluster: Cluster, zone: Document, domain: str) -> Iterator[str]:
    """Yield the hosted zone, with what ExternalDNS leaves: a TXT marker at `a`, and an AAAA alias at `b`."""
    found = cluster.hosted_zone_id(zone)
    balancer = AliasDocument(hosted_zone_id="Z35SXDOTRQ7X7K", dns_name=f"{BALANCER}.")
    foreign = (
        RecordDocument(name=f"a.{domain}.", type="TXT", ttl=300, values=MARKER),
        RecordDocument(name=f"b.{domain}.", type="AAAA", alias=balancer),
    )
    cluster.emulator.edit(RecordEdits(hosted_zone_id=found, put=foreign))
    yield found
    left = (one for one in cluster.emulator.records(found) if one.type in ("TXT", "AAAA"))
    keys = tuple(RecordKey(name=one.name, type=one.type) for one in left)
    cluster.emulator.edit(RecordEdits(hosted_zone_id=found, delete=keys))


@pytest.mark.spec("ROUTE-LC-013")
def test_an_alias_stays_until_its_cname_can_be_created_or_the_change_is_undone(
    cluster: Cluster, applied: Applied, zone_id: str, team: str, domain: str
) -> None:
    """The CNAME of `a` is created when the marker goes; the change of `b` is undone."""
    a, b = f"a.{domain}", f"b.{domain}"
    applied.apply(_ingress(team, a), _ingress(team, b), implementer=Implementer(cluster.kube, (BALANCER,)))
    of_b: Records = {(b, "A"): ALIAS, (b, "AAAA"): ALIAS}
    before: Records = {(a, "A"): ALIAS, (a, "TXT"): (300, MARKER), **of_b}
    await_records(cluster, {domain: before})
    since = last_batch(cluster)

    cluster.apply(_ingress(team, a, target=CDN), _ingress(team, b, target=CDN))
    eventually(lambda: _told_of_conflict(cluster, team), lambda names: names == {"a", "b"}, what="an Event on both")
    assert published(cluster, domain) == before

    cluster.apply(_ingress(team, b))
    _await_record_sets(cluster, team, [("a", "A", "deleted"), ("a", "CNAME", "wanted"), ("b", "A", "wanted")])
    assert published(cluster, domain) == before

    cluster.emulator.edit(RecordEdits(hosted_zone_id=zone_id, delete=(RecordKey(name=f"{a}.", type="TXT"),)))
    cluster.kube.merge_patch(DNS, "Zone", team, "zone", {"metadata": {"annotations": {REQUEST: "now"}}})
    await_records(cluster, {domain: {(a, "CNAME"): (60, (CDN,)), **of_b}})
    _await_record_sets(cluster, team, [("a", "CNAME", "wanted"), ("b", "A", "wanted")])

    batches = [batch.changes for batch in cluster.emulator.log(since) if batch.hosted_zone_id == zone_id]
    sent = [[(one.action, one.record_set.name, one.record_set.type) for one in batch] for batch in batches]
    assert sent == [[("DELETE", f"{a}.", "A"), ("CREATE", f"{a}.", "CNAME")]]


def test_an_object_gets_changes_and_loses_its_set_identifier_without_a_gap(
    cluster: Cluster, applied: Applied, zone: Document, team: str, domain: str
) -> None:
    """Two weighted members stand together for a moment; all other changes are one batch."""
    zone_id, host = cluster.hosted_zone_id(zone), f"a.{domain}"
    applied.apply(_ingress(team, host), implementer=Implementer(cluster.kube, (BALANCER,)))
    await_records(cluster, {domain: {(host, "A"): ALIAS}})
    since = last_batch(cluster)

    for annotations in (
        {"set_identifier": "blue", "aws_weight": "9"},
        {"set_identifier": "green", "aws_weight": "9"},
        {"set_identifier": "first", "aws_failover": "PRIMARY"},
        {},
    ):
        cluster.apply(_ingress(team, host, **annotations))
        _await_only_member(cluster, team, annotations.get("set_identifier"))

    batches = [batch.changes for batch in cluster.emulator.log(since) if batch.hosted_zone_id == zone_id]
    assert [[(one.action, one.record_set.set_identifier) for one in batch] for batch in batches] == [
        [("DELETE", ""), ("CREATE", "blue")],
        [("CREATE", "green")],
        [("DELETE", "blue")],
        [("DELETE", "green"), ("CREATE", "first")],
        [("DELETE", "first"), ("CREATE", "")],
    ]


def test_a_primary_stays_while_its_new_identifier_is_refused_and_the_edit_can_be_undone(
    cluster: Cluster, applied: Applied, zone: Document, team: str, domain: str
) -> None:
    """The Secondary would get all traffic."""
    zone_id, host = cluster.hosted_zone_id(zone), f"a.{domain}"
    main = _ingress(team, host, set_identifier="main", aws_failover="PRIMARY")
    spare = _ingress(team, host, set_identifier="spare", aws_failover="SECONDARY")
    spare["metadata"]["name"] = "spare"
    applied.apply(main, spare, implementer=Implementer(cluster.kube, (BALANCER,)))
    _await_reasons(cluster, team, main="Programmed", spare="Programmed")
    since = last_batch(cluster)

    cluster.apply(_ingress(team, host, set_identifier="new", aws_failover="PRIMARY", aws_health_check_id=MISSING_CHECK))
    _await_reasons(cluster, team, main="ProviderChangeDeferred", new="ProviderInvalidRequest", spare="Programmed")
    cluster.apply(main)
    _await_reasons(cluster, team, main="Programmed", spare="Programmed")

    assert not [batch for batch in cluster.emulator.log(since) if batch.hosted_zone_id == zone_id]


def test_failover_from_cloudfront_to_a_load_balancer_is_admitted_and_published(
    cluster: Cluster, applied: Applied, zone: Document, team: str, domain: str
) -> None:
    """AWS forbids to evaluate the health of a CloudFront target."""
    main = _ingress(team, f"a.{domain}", set_identifier="main", aws_failover="PRIMARY", target=CLOUDFRONT)
    spare = _ingress(team, f"a.{domain}", set_identifier="spare", aws_failover="SECONDARY", target=BALANCER)
    spare["metadata"]["name"] = "spare"
    applied.apply(spare)
    _await_reasons(cluster, team, spare="Programmed")
    applied.apply(main)
    _await_reasons(cluster, team, main="Programmed", spare="Programmed")

    records = cluster.emulator.records(cluster.hosted_zone_id(zone))
    health = {one.set_identifier: one.alias.evaluate_target_health for one in records if one.alias}
    assert health == {"main": False, "spare": True}


def _await_reasons(cluster: Cluster, team: str, **wanted: str) -> None:
    def look() -> list[tuple[str, str]]:
        return sorted(
            (one["spec"]["setIdentifier"], condition["reason"])
            for one in cluster.kube.list(DNS, "RecordSet", team)
            for condition in one.get("status", {}).get("conditions", ())
            if condition["type"] == "Programmed"
        )

    eventually(look, lambda found: found == sorted(wanted.items()), what=f"the members {wanted}")


def _await_only_member(cluster: Cluster, team: str, identifier: str | None) -> None:
    (found,) = eventually(
        lambda: cluster.kube.list(DNS, "RecordSet", team),
        lambda found: [one["spec"].get("setIdentifier") for one in found] == [identifier],
        what=f"one RecordSet, with the set identifier {identifier}",
    )
    cluster.programmed({**found, "apiVersion": DNS, "kind": "RecordSet"})


def _ingress(team: str, host: str, **annotations: str) -> Document:
    spec = {"ingressClassName": "alb", "rules": [{"host": host}]}
    return document("networking.k8s.io/v1", "Ingress", team, host.partition(".")[0], spec, **annotations)


def _told_of_conflict(cluster: Cluster, team: str) -> set[str]:
    events = cluster.kube.list("events.k8s.io/v1", "Event", team)
    about = (one["regarding"] for one in events if one["reason"] == "ProviderConflict")
    return {one["name"] for one in about if one["kind"] == "Ingress"}


def _await_record_sets(cluster: Cluster, team: str, wanted: list[tuple[str, str, str]]) -> None:
    def look() -> list[tuple[str, str, str]]:
        return sorted(
            (
                one["spec"]["name"],
                one["spec"]["type"],
                "deleted" if "deletionTimestamp" in one["metadata"] else "wanted",
            )
            for one in cluster.kube.list(DNS, "RecordSet", team)
        )

    eventually(look, lambda found: found == wanted, what=f"the RecordSets {wanted}")
