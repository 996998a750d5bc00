"""A Service that is published through a managed pipeline."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from e2e.claims import DNS
from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, document
from e2e.suite.sources_examples import withdraw_managed

DOMAIN, ADDRESS = "managed.example.org", "192.0.2.7"
NAME = f"www.{DOMAIN}"


@contextmanager
def published(
    cluster: Cluster,
    namespace: str,
    spec: Document,
    keys: dict[str, str],
    unblock: Callable[[Document], None] = lambda _: None,
) -> Iterator[None]:
    """Publish a Service through a managed pipeline, whose Secret is misspelt at first. Then remove everything.

    `unblock` gets the generated RecordSet before it must be programmed.
    """
    metadata = {"namespace": namespace, "name": "keys"}
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": keys}
    wrong, right = ({**spec, "credentialsRef": {"name": name}} for name in ("kyes", "keys"))
    cluster.apply(secret)
    try:
        with corrected(cluster, namespace, (wrong, right), "False/AuthFailed", unblock):
            yield
    finally:
        cluster.delete(secret)


@contextmanager
def corrected(
    cluster: Cluster,
    namespace: str,
    specs: tuple[Document, Document],
    at_first: str,
    unblock: Callable[[Document], None] = lambda _: None,
) -> Iterator[None]:
    """Do the same with any wrong spec and its correction. `at_first` is the condition Ready of the wrong one."""
    misspelt, pipeline = (document(EXTERNAL_DNS, "DNSProvider", namespace, "main", spec) for spec in specs)
    service = document("v1", "Service", namespace, "web", {"ports": [{"port": 80}]}, hostname=NAME, target=ADDRESS)
    cluster.apply(misspelt, service)
    try:
        cluster.having(misspelt, "Ready", at_first)
        cluster.apply(pipeline)
        cluster.having(pipeline, "Ready", "True/ProviderInitialized")
        (record,) = eventually(lambda: cluster.kube.list(DNS, "RecordSet", namespace), what="a RecordSet")
        generated = {**record, "apiVersion": DNS, "kind": "RecordSet"}
        unblock(generated)
        cluster.programmed(generated)
        yield
    finally:
        cluster.delete(service)
        eventually(lambda: not cluster.kube.list(DNS, "RecordSet", namespace), what="the end of the RecordSet")
        cluster.delete(pipeline)
        withdraw_managed(cluster, (namespace,))
