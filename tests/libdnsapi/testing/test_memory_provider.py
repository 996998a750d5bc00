"""The scenarios of all adapters with the provider in memory, whatever it promises."""

from dataclasses import replace

import pytest

from e2e.repetitions import repeated
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup
from tests.libdnsapi.testing.setups import STRONG, setup_of

pytestmark = pytest.mark.slow

ATOMIC = Traits(atomic=True, batch_load=(100,))
PROMISES = {
    "all": STRONG,
    "no guard": replace(STRONG, guard=Guard.NONE),
    "changes are over when answered": replace(STRONG, propagates=False),
    "versions and granted zones": replace(ATOMIC, guard=Guard.CONTENT, versions=True, grants_zones=True),
    "ids": replace(ATOMIC, guard=Guard.PRESENCE, creates_zones=True),
    "ids, one name at a time": Traits(guard=Guard.PRESENCE),
    "versions only": replace(ATOMIC, versions=True),
    "contents, one name at a time": Traits(guard=Guard.CONTENT, creates_zones=True),
    "nothing": Traits(),
}
FIRST = ("nothing",)
"""The built-in providers promise more, and `.ci/run` runs the same scenarios with each of them."""


@pytest.fixture(params=repeated(PROMISES, first=FIRST))
def provider(request: pytest.FixtureRequest) -> ProviderSetup:
    return setup_of(PROMISES[request.param])
