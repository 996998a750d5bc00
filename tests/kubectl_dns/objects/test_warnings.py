"""`explain`, `records` and `check` judge warnings by what resolvers get."""

import json

import pytest

from kubectl_dns.commands.check import findings
from kubectl_dns.terminal import manual
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim, zone


def warnings(*reasons: str) -> list:
    return [{"reason": reason, "message": "Why."} for reason in reasons]


def problems() -> dict:
    items = json.loads(called("records", "-A", "--problems", "-o=json").out)["items"]
    return {one["owner"]["name"]: one["problem"] for one in items}


NAME, BELONGS, HIDDEN = "www.shop.example.com", "BelongsToOtherZone", "HiddenByDelegation"
SHOP = zone("shop", "shop.example.com", nameServers=["NS1.example.org."])
UNDELEGATED = changed(SHOP, status__warnings=warnings("NotDelegated"))
LOST = [condition("Accepted", "True", "Accepted"), condition("Programmed", "False", "ExternalResourceNotFound")]


def delegating(*servers: str) -> dict:
    report = {"domainName": "shop.example.com", "delegatedAt": "shop.example.com", "nameServers": list(servers)}
    return changed(PUBLIC, status__childZones=[report])


@pytest.mark.parametrize(
    ("zones", "said", "wrong"),
    [
        ([PUBLIC, UNDELEGATED], [BELONGS], {"child": "NotDelegated"}),
        ([PUBLIC, changed(SHOP, status__conditions=LOST)], [BELONGS], {"child": "ExternalResourceNotFound"}),
        ([delegating("ns1.example.org"), SHOP], [BELONGS, HIDDEN], {"parent": HIDDEN}),
        ([delegating("other.example"), UNDELEGATED], [HIDDEN], {"parent": HIDDEN, "child": "NotDelegated"}),
        ([delegating("ns1.example.org", "other.example"), UNDELEGATED], [HIDDEN], {"parent": HIDDEN}),
        ([], [BELONGS], {}),
    ],
    ids=["not delegated", "gone", "delegated", "elsewhere", "two providers", "unreadable"],
)
def test_of_a_name_in_two_zones_the_record_that_resolvers_get_is_live(
    zones: list, said: list, wrong: dict, monkeypatch: pytest.MonkeyPatch
) -> None:
    parent = claim("parent", spec__name="www.shop", status__fqdn=NAME, status__warnings=warnings(*said))
    MemoryCluster(monkeypatch, *zones, parent, claim("child", "shop", status__fqdn=NAME))
    explained = json.loads(called("explain", NAME, "-n=a", "--no-dns", "-o=json").out)["records"]

    assert {one["owner"]["name"] for one in explained if not one["live"]} == set(wrong)
    assert problems() == wrong


@pytest.mark.parametrize("reason", ["DanglingTarget", "DelegationOutdated", "KeptWithoutAddress", "OnlyStandbys"])
def test_a_published_record_that_may_mislead_clients_needs_attention(
    reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, claim("www", status__warnings=warnings("TTLAdjusted", reason)))
    ended = called("explain", "www.example.com", "-n=a", "--no-dns")

    assert problems() == {"www": reason}
    assert (ended.status, ended.out.partition(". ")[0]) == (1, "www.example.com A is published, but needs attention")
    assert f"warn  warning   {reason}: Why." in ended.out


@pytest.mark.parametrize("reason", ["RecordSetsMissing", "RestoreUnfinished"])
@pytest.mark.parametrize("record_sets", [[], [claim("www")]])
def test_check_warns_of_records_that_wait_for_a_restore(
    reason: str, record_sets: list, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, zone("public", warnings=warnings(reason)), *record_sets)
    found = next(findings.records(cluster, "a"))

    assert (found.result, found.hint) == ("wait", "kubectl dns restore --dry-run")
    assert f"dns/public has the warning {reason}" in found.message


def test_check_warns_of_a_zone_that_is_not_delegated(monkeypatch: pytest.MonkeyPatch) -> None:
    found = findings.zones(MemoryCluster(monkeypatch, PUBLIC, UNDELEGATED))
    assert (found.result, found.message) == ("wait", "dns/shop has the warning NotDelegated")


@pytest.mark.parametrize("reason", ["WebhookUnreachable", "RecordsLeftBehind"])
def test_check_warns_of_a_zone_that_waits_for_a_person(reason: str, monkeypatch: pytest.MonkeyPatch) -> None:
    found = findings.zones(MemoryCluster(monkeypatch, zone("public", warnings=warnings(reason))))
    assert (found.result, found.message) == ("wait", f"dns/public has the warning {reason}")


def test_check_names_the_repair_of_a_webhook_that_cannot_be_called(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, faults=[Fault("/", 500, "x509: certificate signed by unknown authority")])
    found = findings._webhook(cluster, "a")

    assert manual.page(found.page) == 'the manual\'s page "Alerts", section DnsapiWebhookUnreachable'


@pytest.mark.parametrize(
    ("zones", "adoption", "who"),
    [
        ([], None, "owner of the Zone"),
        ([], {"enabled": True, "whenMissing": "Create"}, "owner of the Zone"),
        ([changed(PUBLIC, status__conditions=LOST)], {"enabled": True}, "owner of the Zone"),
        ([PUBLIC], {"enabled": True}, "author"),
    ],
)
def test_only_its_owner_can_bring_a_missing_zone_back(
    zones: list, adoption: dict | None, who: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, *zones, claim("www", spec__adoption=adoption, status__conditions=LOST))
    (action,) = json.loads(called("explain", "www.example.com", "-n=a", "--no-dns", "-o=json").out)["actions"]

    assert (action["who"], "spec.adoption" in action["text"]) == (who, who == "author")


@pytest.mark.parametrize(("zones", "status"), [([], 1), (["public"], 0), (["shop"], 1)])
def test_explain_says_once_that_the_domain_of_a_child_zone_is_not_delegated(
    zones: list[str], status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(
        monkeypatch, PUBLIC, UNDELEGATED, *(claim("a", one, status__fqdn="shop.example.com") for one in zones)
    )
    ended = called("explain", "shop.example.com", "-n=a", "--no-dns")

    assert (ended.status, (ended.out + ended.err).count("NotDelegated: Why.")) == (status, 1)
    assert "NotDelegated" not in called("explain", "www.example.com", "-n=a", "--no-dns").expect(1).err
