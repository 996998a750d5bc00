"""The first examples of the guides to pipelines, certificates and child zones do what the pages say."""

from pathlib import Path

import yaml

from e2e import first_zone
from e2e.pages import commands, manifests
from kubectl_dns.commands.check import issuers
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from tests.docs.many_teams import read_section
from tests.docs.pages import ROOT, YAML
from tests.kubectl_dns.commands.plan.manifests import planned
from tests.libdnsapi.acme.objects import zone
from tests.sources_controller.world import SERVICES, Document, World, load_balancer

HOW_TO = ROOT / "docs" / "how-to"


async def test_the_pipeline_publishes_a_host_and_its_filters_leave_out_a_private_address() -> None:
    (pipeline,) = manifests(HOW_TO / "sources.md", "Write a pipeline")
    (filters,) = map(yaml.safe_load, YAML.findall(read_section("sources.md", "Filters")))
    pipeline["spec"] |= filters["spec"]
    world = World()
    world.zone("example.com", name="example.com", namespace="dns-platform")
    world.put(CLUSTER_DNS_PROVIDERS, pipeline)
    for name, address in (("shop", "192.0.2.7"), ("wiki", "10.0.0.7")):
        service = load_balancer(f"{name}.example.com", ip=address)
        service["metadata"]["name"] = name
        world.put(SERVICES, service)

    await world.start()
    await world.stop()

    assert world.records() == {"apps/shop A": ["192.0.2.7"]}


def test_the_inside_view_is_prepared_as_on_the_page_about_dns_servers() -> None:
    servers = ROOT / "docs" / "providers" / "rfc2136.md"
    named_conf = read_section("sources.md", "1. Prepare the server").split("```")[1]
    (upgrade,) = commands(HOW_TO / "sources.md", "2. Turn on the controller")

    assert named_conf in servers.read_text()
    assert upgrade in commands(servers)


class GuideCluster:
    """Has the guide's ClusterIssuer and its Zone."""

    def list(self, plural: str, *_: object, **__: object) -> list[Document]:
        objects = {
            "clusterissuers": manifests(HOW_TO / "certificates.md", "Set it up"),
            "issuers": [],
            "zones": [zone("example.com", namespace="dns-platform")],
        }
        return objects[plural]


def test_check_finds_no_mistake_in_the_cluster_issuer() -> None:
    shown = read_section("certificates.md", "Set it up").partition("```text\n")[2].splitlines()[0]

    (finding,) = issuers.findings(GuideCluster())

    assert shown.split(maxsplit=2) == [issuers.ID, finding.result, finding.message]


def test_the_delegation_is_accepted_only_with_the_guides_rule(tmp_path: Path) -> None:
    _, rule, _ = YAML.findall(read_section("child-zones.md", "Delegate a subdomain"))
    *account, parent = first_zone.objects()
    team = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team-a"}}
    objects = [*account, parent, team, *manifests(HOW_TO / "child-zones.md", "Delegate a subdomain")]
    assert "! team-a.example.com NS" in planned(tmp_path, objects).out

    parent["spec"]["allowedRecordSets"] += yaml.safe_load(rule)
    ended = planned(tmp_path, objects)

    assert ended.status == 0
    assert "+ team-a.example.com NS  300 ZONE team-a/team-a.example.com  (team-a/delegation)" in ended.out
