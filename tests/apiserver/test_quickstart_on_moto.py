"""The quick start on moto's server, an imitation of Route 53 that this project did not write."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from e2e.kube import Kube, load_documents
from e2e.route53_records import Route53Reader
from e2e.stack import demo
from e2e.stack.layout import ROOT
from e2e.suite.documented import EXPECTED, ZONE
from tests.apiserver import definitions
from tests.apiserver.on_moto import controllers_on_moto


@pytest.fixture
def moto(kube: Kube, kubeconfig: Path) -> Iterator[str]:
    definitions.install(kube)
    kube.apply_all(load_documents((ROOT / "route53_controller" / "provider.yaml").read_text()))
    with controllers_on_moto(kubeconfig) as url:
        yield url


@pytest.mark.parametrize("keeps_zone", [True, False], ids=["as written", "with Delete"])
def test_the_quick_start_is_published_and_deleted(kube: Kube, moto: str, keeps_zone: bool) -> None:
    manifests = demo.read_as_written() if keeps_zone else demo.documents()
    demo.apply_and_wait(kube, manifests)

    with closing(Route53Reader(moto)) as route53:
        (zone_id,) = route53.zones()
        found = {key: set(each.shown()) for key, each in route53.records(zone_id).items()}
        del found[ZONE, "NS"], found[ZONE, "SOA"]
        assert found == EXPECTED
        assert route53.tags(zone_id)["example"] == "quickstart"

        demo.remove(kube, [each for each in manifests if each["kind"] != "Namespace"], print)
        left = {kept: set(route53.records(kept)) for kept in route53.zones()}
        assert left == ({zone_id: {(ZONE, "NS"), (ZONE, "SOA")}} if keeps_zone else {})
