"""The scenarios that every adapter passes, against a server, an emulator or a fake of its provider.

A test module takes the classes in and defines the fixture `provider`, which gives each test a zone of its own:

    from libdnsapi.testing.conformance import *

    @pytest.fixture
    async def provider() -> AsyncIterator[ProviderSetup]:
        async with server() as address:
            yield ProviderSetup(dialect=EXAMPLE, service=ExampleService(address), domain="example.com")

The scenarios need pytest with pytest-asyncio in its mode `auto`. In between, time jumps: give the service a request
budget that never waits.
"""

from libdnsapi.testing.conformance._markers import TestMarkers
from libdnsapi.testing.conformance._take_over import TestTakeOver
from libdnsapi.testing.conformance._traits import TestTraits
from libdnsapi.testing.conformance._types import TestTypes, declared_types
from libdnsapi.testing.conformance._weaknesses import TestWeaknesses
from libdnsapi.testing.conformance.adoption import TestAdoption
from libdnsapi.testing.conformance.failures import TestFailures
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.conformance.records import TestRecordSets
from libdnsapi.testing.conformance.strangers import TestStrangers
from libdnsapi.testing.conformance.zones import TestZones

__all__ = [
    "ProviderSetup",
    "TestAdoption",
    "TestFailures",
    "TestMarkers",
    "TestRecordSets",
    "TestStrangers",
    "TestTakeOver",
    "TestTraits",
    "TestTypes",
    "TestWeaknesses",
    "TestZones",
    "TestedZone",
    "declared_types",
]
