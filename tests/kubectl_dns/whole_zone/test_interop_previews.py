"""The real controllers and `migrate status` give the previews that the table of `make interop` expects."""

import json
import time
from collections import Counter
from collections.abc import Callable
from functools import partial

import pytest
from pydantic.alias_generators import to_snake
from structlog.testing import capture_logs

from e2e.interop.table import records
from e2e.interop.table.builtin_kinds import NAMESPACE, OTHER_NAMESPACE
from e2e.interop.table.rows import TABLES, Table
from e2e.switch.installation import IMAGE, NAME
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from sources_controller.assembly import add_sources
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import deployment, translated
from tests.kubectl_dns.whole_zone.external_dns_zone import OWNER, WILDCARD, list_record_sets
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import ZONE
from tests.simulation.world.network import Network
from tests.simulation.world.process import Process
from tests.sources_controller.world import World

AT_ROUTE53 = {name: table for name, table in TABLES.items() if table.provider == "aws"}
TEAM_LABELS = {"team": "yes"}


def start_preview(running: Publishing, table: Table) -> None:
    """Store the table's objects, and run the sources with the pipeline and settings that its flags become."""
    flags = ["--provider=aws", f"--domain-filter={records.DOMAIN}", "--policy=sync", *table.flags]
    flags += [f"--txt-owner-id={OWNER}", f"--txt-wildcard-replacement={WILDCARD}"]
    result = translated(deployment(*flags, image=IMAGE), options=f"--zone {ZONE.namespace}/{ZONE.name}")
    world = World(**{to_snake(key): value for key, value in result.values["sources"]["settings"].items()})
    world.api = running.api
    for namespace in (NAMESPACE, OTHER_NAMESPACE):
        labels = TEAM_LABELS | {"kubernetes.io/metadata.name": namespace}
        world.put(NAMESPACES, {"metadata": {"name": namespace, "labels": labels}})
    world.put_all(table.documents())
    world.put(CLUSTER_DNS_PROVIDERS, *result.pipelines)
    sources = partial(add_sources, settings=world.settings)
    Process("sources", running.api, Network(running.clock, Counter()), running.events, sources)
    running.run()


@pytest.mark.sample(2)
@pytest.mark.slow
@pytest.mark.parametrize("table", AT_ROUTE53.values(), ids=AT_ROUTE53)
def test_the_preview_explains_each_difference_and_writes_nothing(
    publish: Callable[..., Publishing], monkeypatch: pytest.MonkeyPatch, table: Table
) -> None:
    every_name = {"name": {"pattern": ".*"}, "types": ["A", "AAAA", "CNAME", "TXT", "MX", "NS", "SRV", "NAPTR"]}
    rule = {"namespaces": {"selector": {"matchLabels": TEAM_LABELS}}, "records": [every_name]}
    running = publish(allowedRecordSets=[rule])
    running.served.append(CLUSTER_DNS_PROVIDERS)
    running.route53.put(running.zone_id, *list_record_sets(table, running.zone_id))
    theirs = running.route53.records(running.zone_id)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    running.compare()
    start_preview(running, table)
    monkeypatch.setattr(time, "monotonic", running.clock.monotonic)

    with capture_logs():  # or the controllers would write into the output
        ended = called("migrate", "status", NAME, "--output=json")

    mistakes = table.unexplained(json.loads(ended.out)["items"])
    assert not mistakes, "\n".join([*mistakes, ended.err])
    assert ended.status in {ExitCode.DONE, ExitCode.CHANGES}, ended.err
    assert running.route53.records(running.zone_id) == theirs
