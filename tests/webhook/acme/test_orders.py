"""A namespace orders from a ClusterIssuer only names that it could prove itself."""

from pathlib import Path

import pytest

from libdnsapi.acme.issuers import CLUSTER_ISSUERS, AcmeIssuer
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ResourceType
from tests.kubectl_dns.commands.init.options import AWS, printed
from tests.libdnsapi.acme.objects import FQDN, NAME, order, solver, zone
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.acme.requests import CNAME, DELEGATION, HTTP, MAIN, PATH
from tests.webhook.objects import creation
from tests.webhook.running import running
from webhook.acme.orders import Order, ordered_record

X = {"recordName": "x.example.org"}
NO_NAMES = "The ClusterIssuer's solver with config.recordName must select by dnsNames or dnsZones."
NO_SOLVER = f"The ClusterIssuer has no solver for {NAME}."


@pytest.mark.parametrize(
    ("solvers", "ordered", "checked"),
    [
        ([solver()], order(NAME, f"*.{NAME}"), [FQDN, FQDN]),
        ([solver()], order(commonName=NAME), [FQDN]),
        ([solver()], order(commonName="192.0.2.1"), []),
        ([solver(X)], order(NAME), ["x.example.org"]),
        ([solver(X, dnsZones=[NAME], matchLabels={"a": "b"})], order(NAME, labels={"a": "b"}), ["x.example.org"]),
        ([solver(X), solver(matchLabels={"a": "b"})], order(NAME), [NO_NAMES]),
        ([HTTP], order(f"*.{NAME}"), []),
        ([HTTP, solver()], order(NAME), []),
        ([solver(), HTTP], order(NAME), [FQDN]),
        ([HTTP, solver()], order(f"*.{NAME}"), [FQDN]),
        ([HTTP, solver(dnsZones=["example.com"])], order(f"{NAME.upper()}.", "notexample.com"), [FQDN]),
        ([solver(dnsZones=["example.com"]), solver(X, dnsZones=[NAME])], order(NAME), ["x.example.org"]),
        ([solver(dnsZones=[NAME]), solver(X, dnsNames=[NAME])], order(NAME, f"*.{NAME}"), [FQDN, "x.example.org"]),
        ([solver(), solver(X, matchLabels={"a": "b"})], order(NAME, labels={"a": "b"}), [NO_NAMES]),
        ([solver(X, matchLabels={"a": "b"}), solver(dnsZones=[NAME])], order(NAME, labels={"a": "b"}), [FQDN]),
        ([solver(matchLabels={"a": "b"})], order(NAME), [NO_SOLVER]),
        ([solver(dnsZones=["example.com"]), HTTP | {"selector": {"dnsZones": [f"{NAME}."]}}], order(NAME), [FQDN]),
        ([HTTP, solver(dnsZones=["example.com.", ".example.com", "", "."])], order(NAME), []),
        ([HTTP, solver(dnsZones=["EXAMPLE.com"])], order(NAME), [FQDN]),
        ([solver(), HTTP | {"selector": {"dnsNames": [NAME.upper(), f"{NAME}."]}}], order(NAME), [FQDN]),
        (
            [solver(), HTTP | {"selector": {"dnsZones": ["\N{KELVIN SIGN}.com"]}}],
            order("k.com"),
            ["_acme-challenge.k.com"],
        ),
        ([solver(), {"selector": {"dnsNames": [NAME]}}], order(NAME), [FQDN]),
    ],
)
def test_each_name_is_checked_with_the_solver_that_cert_manager_would_choose(
    solvers: list[Document], ordered: Document, checked: list[str]
) -> None:
    wanted = Order.model_validate(ordered)
    records = filter(None, (ordered_record("team-a", one, wanted, AcmeIssuer(solvers=solvers)) for one in wanted.names))
    assert [getattr(one, "fqdn", None) or one.message for one in records] == checked


def zone_of_team_b(domain: str, status: Document | None = None) -> tuple[ResourceType, Document]:
    return ZONES, zone(domain=domain, status=status, namespace="team-b")


BY_TEAM_B = order(NAME, f"*.{NAME}", team="team-b")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("config", "objects", "ordered", "words"),
    [
        (None, [], order(NAME, f"*.{NAME}"), "admitted"),
        (None, [], BY_TEAM_B, "does not allow namespace team-b"),
        (None, [], order(*[NAME] * 501), "An Order may have at most 500 names."),
        (None, [], order(NAME, commonName="example.com"), "the TXT record _acme-challenge.example.com."),
        (None, [], order(NAME, issuerRef={"kind": "ClusterIssuer", "name": "later"}), "does not exist"),
        (None, [], order(NAME, team="team-b", issuerRef={"name": "acme"}), "admitted"),
        (MAIN, [DELEGATION], order(f"www.{NAME}"), "to another zone"),
        (MAIN, [CNAME], order(NAME), "by CNAME"),
        (MAIN, [CNAME], BY_TEAM_B, "by CNAME"),
        (MAIN | {"recordName": "shop.team-a"}, [], order(NAME), "config.recordName must be a full name"),
        (None, [zone_of_team_b(NAME, status={})], BY_TEAM_B, "does not allow namespace team-b"),
        (None, [zone_of_team_b(NAME, status={})], order(NAME), "admitted"),
        (None, [zone_of_team_b(NAME)], BY_TEAM_B, "Zones of several namespaces"),
        (None, [zone_of_team_b("example.com")], BY_TEAM_B, "Zones of several namespaces"),
        (None, [zone_of_team_b("com")], BY_TEAM_B, "Zones of several namespaces"),
        ({"zoneRef": {"name": "main"}}, [zone_of_team_b(NAME)], BY_TEAM_B, "Zones of several namespaces"),
        (None, [zone_of_team_b(NAME), DELEGATION], BY_TEAM_B, "admitted"),
        (MAIN, [zone_of_team_b(NAME)], BY_TEAM_B, "does not allow namespace team-b"),
        (MAIN, [zone_of_team_b(NAME)], order(NAME), "admitted"),
    ],
)
async def test_admission_refuses_each_name_that_the_zones_do_not_give_to_the_namespace(
    *, world: AcmeWorld, tmp_path: Path, config: object, objects: list, ordered: Document, words: str
) -> None:
    world.put(CLUSTER_ISSUERS, {"metadata": {"name": "acme"}, "spec": {"acme": {"solvers": [solver(config)]}}})
    for resource, body in objects:
        world.put(resource, body)
    async with running(world.api, tmp_path) as webhook:
        answer = await webhook.review(PATH, creation(ordered))
    assert ("admitted" if answer["allowed"] else answer["status"]["message"]).count(words) == 1


@pytest.mark.slow
@pytest.mark.parametrize("others", ["team-b=@,*", "team-b=**"])
async def test_only_its_owner_orders_a_certificate_for_a_reserved_name(
    world: AcmeWorld, tmp_path: Path, others: str
) -> None:
    options = f"{AWS} --all-namespaces --owner team-a=www,_acme-challenge.www --owner '{others}'"
    world.put(ZONES, zone(rules=printed(options)["Zone"]["spec"]["allowedRecordSets"]))
    world.put(CLUSTER_ISSUERS, {"metadata": {"name": "acme"}, "spec": {"acme": {"solvers": [solver()]}}})

    async with running(world.api, tmp_path) as webhook:
        owners = await webhook.review(PATH, creation(order("www.example.com")))
        rivals = await webhook.review(PATH, creation(order("www.example.com", team="team-b")))

    assert owners["allowed"]
    assert "does not allow namespace team-b" in rivals["status"]["message"]
