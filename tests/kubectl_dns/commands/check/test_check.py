"""`kubectl dns check` also checks delegations, versions and certificates."""

from datetime import UTC, datetime

import dns.resolver
import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.installation import delegations, leaders, pods, providers
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.kinds import Identity
from kubectl_dns.shared.installation.providers import InstalledProvider
from libdnsapi.api.providers.bridge.names import BRIDGE_GROUP, controller_name, lease_name
from tests.kubectl_dns.commands.check.installation import Listed, hook, pod
from tests.kubectl_dns.commands.explain.records import resolver_at
from tests.kubectl_dns.name_server import serving


def told_by_pods(cluster: Listed) -> list[Finding]:
    return list(pods.findings(cluster))


@pytest.mark.parametrize(
    ("days", "told"),
    [
        (90, ("ok", "the webhook's authority is valid for 90 days")),
        (3, ("wait", "the webhook's authority is valid for 3 days")),
    ],
)
def test_the_age_of_the_authority_is_read_from_the_configuration(days: int, told: tuple[str, str]) -> None:
    objects = {"pods": [pod("core"), pod("webhook")], "validatingwebhookconfigurations": [hook(days)]}
    found = told_by_pods(Listed(objects))

    assert [one.id for one in found] == ["version", "certificate"]
    assert (found[1].result, found[1].message) == told


def test_without_a_webhook_there_is_no_certificate_and_without_rights_it_is_unknown() -> None:
    assert told_by_pods(Listed({"pods": [], "validatingwebhookconfigurations": []})) == []
    assert told_by_pods(Listed({"pods": [], "validatingwebhookconfigurations": [hook(0)]})) == []
    assert [(one.id, one.result) for one in told_by_pods(Listed({}))] == [("certificate", "unknown")]


@pytest.mark.parametrize(
    ("one", "other", "fits"),
    [("0.1.0", "0.2.3", True), ("0.1.0", "0.3.0", False), ("1.0.0", "0.9.0", False), ("main", "0.1.0", True)],
)
def test_programs_work_together_that_are_one_minor_version_apart(one: str, other: str, fits: bool) -> None:
    assert pods.near(one, other) is fits


def test_the_first_zone_without_a_delegation_is_named_with_its_name_servers(monkeypatch: pytest.MonkeyPatch) -> None:
    status = {"nameServers": ["ns1.zone.example"]}
    zones = [{"spec": {"domainName": f"{name}.example"}, "status": status} for name in ("one", "two")]
    cluster = Listed({"zones": zones})
    with serving({("one.example", "NS"): ["ns1.zone.example."]}) as server:
        monkeypatch.setattr(dns.resolver, "default_resolver", resolver_at(server))
        (found,) = delegations.findings(cluster)
        first, second = (delegations.DELEGATED.get(step.result) for step in delegations.asked([*map(Zone.read, zones)]))

    assert (first, second) == (True, False)
    assert found.result == "wait"
    assert found.message.startswith("the parent zones delegate to 1 of 2 Zones: two.example is not delegated yet")
    assert found.message.endswith("ns1.zone.example")


def test_where_dns_is_blocked_delegations_are_unknown(monkeypatch: pytest.MonkeyPatch) -> None:
    zone = {"spec": {"domainName": "one.example"}, "status": {"nameServers": ["ns1.zone.example"]}}
    with serving({}) as server:
        closed = resolver_at(server)
    monkeypatch.setattr(dns.resolver, "default_resolver", closed)
    monkeypatch.setattr("kubectl_dns.shared.diagnosis.dns_queries.SECONDS", 0.1)
    (found,) = delegations.findings(Listed({"zones": [zone]}))

    assert found.result == "unknown"


def lease(instance: str, holder: str) -> Document:
    spec = {"holderIdentity": holder, "leaseDurationSeconds": 3600, "renewTime": datetime.now(UTC).isoformat()}
    return {"metadata": {"name": lease_name(instance)}, "spec": spec}


@pytest.mark.parametrize(
    ("holders", "needed", "results"),
    [
        ({"a": "pod", "b": ""}, ["a", "b"], {"dnsapi-bridge-a": "ok", "dnsapi-bridge-b": "fail"}),
        ({"home": "pod"}, ["hoem"], {"dnsapi-bridge-hoem": "fail", "dnsapi-bridge-home": "ok"}),
        ({"removed": ""}, [], {"dnsapi-bridge-removed": "info"}),
        ({"a": ""}, None, {"dnsapi-bridge-a": "unknown"}),
        ({}, [], {"dnsapi-bridge": "fail"}),
    ],
)
def test_an_instance_without_a_leader_fails_if_a_class_needs_it(
    holders: dict[str, str], needed: list[str] | None, results: dict[str, str]
) -> None:
    objects = {"leases": [lease(instance, holder) for instance, holder in holders.items()]}
    if needed is not None:
        specs = [{"provider": {"name": BRIDGE_GROUP}, "controllerName": controller_name(one)} for one in needed]
        objects["zoneclasses"] = [{"spec": spec} for spec in specs]

    _core, *found = leaders.findings(Listed(objects), "dns", [InstalledProvider(BRIDGE_GROUP, ())])

    assert {one.id: one.result for one in found} == results


def test_an_identity_that_no_instance_has_checked_names_its_instance(monkeypatch: pytest.MonkeyPatch) -> None:
    identity = {"kind": "BridgeIdentity", "metadata": {"name": "home"}, "spec": {"instance": "hoem"}}
    monkeypatch.setattr(providers, "_list_identities", lambda *_: [Identity.read(identity)])
    bridge = InstalledProvider(BRIDGE_GROUP, ((BRIDGE_GROUP, "BridgeIdentity"),))

    found = providers.accounts(Listed({}), [bridge])

    assert (found.page, "no instance hoem has checked it" in found.message) == ("troubleshooting.md", True)


@pytest.mark.parametrize(
    ("holders", "pipelines", "results"),
    [
        (["pod"], [{"status": {"records": 1}}], ["ok"]),
        ([""], [{"status": {"records": 1}}], ["wait"]),
        ([""], [], []),
        ([], [{}], ["wait"]),
        ([], [{"status": {"records": 1}}], ["unknown"]),
    ],
)
@pytest.mark.parametrize("kind", ["dnsproviders", "clusterdnsproviders"])
def test_pipelines_need_a_leader_of_the_sources(
    kind: str, holders: list[str], pipelines: list[Document], results: list[str]
) -> None:
    leases = [lease("any", holder) | {"metadata": {"name": "dnsapi-sources"}} for holder in holders]
    found = leaders.findings(Listed({"leases": leases, kind: pipelines}), "apps", [])

    assert [one.result for one in found if one.id == "dnsapi-sources"] == results
