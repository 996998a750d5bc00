"""The client of the end-to-end suite watches while it waits, and never reads a state from before its own write."""

from collections.abc import Iterator
from contextlib import closing
from functools import partial
from unittest.mock import patch

import pytest

from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.watching import WatchingKube, follow, waiting

ADDRESS = "v1", "ConfigMap", "default", "watched"


def config_map(value: str) -> Document:
    metadata = {"namespace": "default", "name": "watched"}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"value": value}}


@pytest.fixture
def watching(kube: Kube, monkeypatch: pytest.MonkeyPatch) -> Iterator[WatchingKube]:
    monkeypatch.setattr("e2e.watching._WATCH_SECONDS", 600)
    with closing(WatchingKube(kube.kubeconfig, timeout=600)) as client:
        client.path(*ADDRESS)
        yield client
    kube.delete(*ADDRESS)


def test_a_wait_sees_an_object_come_change_and_go_after_a_single_list(kube: Kube, watching: WatchingKube) -> None:
    writes = [partial(kube.apply, config_map("a")), partial(kube.apply, config_map("b")), lambda: kube.delete(*ADDRESS)]
    stored = None

    def has_seen_all() -> bool:
        nonlocal stored
        if watching.find(*ADDRESS) == stored:
            if not writes:
                return True
            stored = writes.pop(0)()
        return False

    with patch.object(watching, "request", wraps=watching.request) as request:
        eventually(has_seen_all, pause=0.01)
    assert request.call_count == 1


@pytest.mark.parametrize("is_watched", [False, True])
def test_a_wait_reads_its_own_write_at_once(watching: WatchingKube, *, is_watched: bool) -> None:
    with waiting():
        for value in "abc":
            assert watching.apply(config_map(value)) == watching.get(*ADDRESS)
            if is_watched:
                follow()


def test_a_new_wait_reads_what_another_client_wrote_before_it(kube: Kube, watching: WatchingKube) -> None:
    with waiting():
        for value in "abc":
            written = kube.apply(config_map(value))
            assert eventually(lambda: watching.get(*ADDRESS)) == written == watching.get(*ADDRESS)
