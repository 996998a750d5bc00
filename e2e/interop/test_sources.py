# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A real ExternalDNS and the sources read the same objects. Needs a stack of its own: it changes kinds and rights."""

import json
from collections.abc import Iterator

import pytest

from e2e.interop.external_dns import run_once
from e2e.interop.table import on_stack, records
from e2e.interop.table.rows import TABLES, Table
from e2e.polling import eventually
from e2e.stack import Stack
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources_examples import Applied
from e2e.switch import providers
from e2e.switch.installation import NAME, NAMESPACE, Installation
from e2e.switch.reader import Reader
from e2e.switch.steps import record_sets
from e2e.switch.zones import CloudflareZone, Route53Zone

pytest_plugins = ("e2e.switch.fixtures",)


@pytest.fixture(scope="module", autouse=True)
def kinds(cluster: Cluster) -> None:
    cluster.apply(manifests.namespace(NAMESPACE))
    on_stack.install_kinds(cluster.kube)


@pytest.fixture
def installation(cluster: Cluster, stack: Stack, table: Table) -> Iterator[Installation]:
    """Yield an installation with an empty zone and the table's objects."""
    provider = {
        "aws": providers.route53(cluster, records.DOMAIN),
        "cloudflare": providers.cloudflare(cluster, stack, records.DOMAIN),
    }[table.provider]
    with provider as found, on_stack.created(cluster.kube, table.documents()):
        yield found
        cluster.delete(*record_sets(cluster))
        providers.withdraw(Applied(cluster))


@pytest.mark.parametrize("table", TABLES.values(), ids=TABLES)
def test_both_programs_publish_what_the_table_says_and_the_preview_explains_each_difference(
    cluster: Cluster, stack: Stack, reader: Reader, installation: Installation, table: Table
) -> None:
    zone, flags = installation.zone, [one for one in table.flags if one not in installation.flags]
    assert isinstance(zone, Route53Zone | CloudflareZone)
    # Some rows cause errors. A run that fails as a whole leaves the zone empty, and that fits no table.
    log = run_once(installation, cluster.kube.kubeconfig, *flags, check=False)
    theirs = on_stack.published(cluster, zone)
    mistakes = table.mistakes(lambda row: row.external_dns, theirs)
    assert not mistakes, "\n".join([*mistakes, *(line for line in log.splitlines() if "level=info" not in line)])

    def our_mistakes() -> list[str]:
        ours = [records.of_record_set(one["spec"], zone.id) for one in record_sets(cluster)]
        return table.mistakes(lambda row: row.dnsapi, ours)

    cluster.apply(*installation.manifests(*flags))
    with on_stack.previewing(stack, cluster.kube, reader):
        eventually(our_mistakes, [].__eq__, pause=1, what="the column dnsapi")
        said = reader.type(f"kubectl dns migrate status {NAME} --output json > status.json").stdout
        items = json.loads((reader.folder / "status.json").read_text())["items"]
        mistakes = our_mistakes() + table.unexplained(items)
    assert not mistakes, "\n".join([*mistakes, said])
    assert on_stack.published(cluster, zone) == theirs
