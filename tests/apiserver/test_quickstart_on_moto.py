"""The quick start on moto's server, an imitation of Route 53 that this project did not write."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from e2e.kube import Kube, load_documents
from e2e.route53_records import Route53Reader
from e2e.stack import demo
from e2e.stack.layout import DUMMY_CREDENTIALS, ROOT
from e2e.stack.stack import endpoints
from e2e.suite.test_quickstart import EXPECTED, ZONE
from tests.apiserver import definitions


@pytest.fixture
def moto() -> Iterator[str]:
    from moto.server import ThreadedMotoServer  # noqa: PLC0415 — slow, and only this test needs it

    server = ThreadedMotoServer("127.0.0.1", port=0, verbose=False)
    server.start()
    yield f"http://127.0.0.1:{server.get_host_and_port()[1]}"
    server.stop()


@pytest.fixture
def controllers(kube: Kube, kubeconfig: Path, moto: str) -> Iterator[None]:
    definitions.install(kube)
    kube.apply_all(load_documents((ROOT / "route53_controller" / "provider.yaml").read_text()))
    options = ["--kubeconfig", str(kubeconfig), "--health-host", "127.0.0.1", "--health-port", "0", "--no-leader-elect"]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")}
    environment |= {"AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull}
    environment |= {**DUMMY_CREDENTIALS, **endpoints(moto)}
    with ExitStack() as running:
        for module in ("core_controller", "route53_controller"):
            process = subprocess.Popen([sys.executable, "-m", module, *options], env=environment)  # noqa: S603 — ours
            running.callback(running.enter_context(process).kill)
        yield


@pytest.mark.usefixtures("controllers")
def test_the_quick_start_is_published_and_deleted(kube: Kube, moto: str) -> None:
    manifests = demo.documents()
    demo.apply_and_wait(kube, manifests)

    with closing(Route53Reader(moto)) as route53:
        (zone_id,) = route53.zones()
        found = {key: set(each.shown()) for key, each in route53.records(zone_id).items()}
        del found[ZONE, "NS"], found[ZONE, "SOA"]
        assert found == EXPECTED
        assert route53.tags(zone_id)["example"] == "quickstart"

        demo.remove(kube, [each for each in manifests if each["kind"] != "Namespace"], print)
        assert route53.zones() == {}
