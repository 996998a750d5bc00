"""All tests share one pair of clusters. Each has its own namespaces and domains."""

from collections.abc import Iterator

import pytest

from e2e.active_passive.accounts import PROVIDERS, build_values
from e2e.active_passive.clusters import Pair, run_pair
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; `make replacement` starts the guard

pytest.register_assert_rewrite("e2e.active_passive.lab")


@pytest.fixture(scope="session")
def pair(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pair]:
    """Yield the clusters. Their logs stay in the temporary folder."""
    with run_pair(tmp_path_factory.mktemp("clusters"), print, build_values(PROVIDERS)) as running:
        yield running
