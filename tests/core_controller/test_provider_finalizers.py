"""Which kinds `release` looks at for an outside provider."""

from unittest.mock import AsyncMock

import orjson

from core_controller.provider_finalizers import served_kinds
from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.errors import NotFoundError


async def test_a_version_that_is_gone_hides_no_later_one() -> None:
    kind = {"kind": "Account", "name": "accounts", "namespaced": True, "verbs": ["list"]}
    versions = {"versions": [{"version": "v2"}, {"version": "v1"}]}
    gone = NotFoundError(404, "NotFound", "v2")
    transport = AsyncMock()
    transport.request.side_effect = [orjson.dumps(versions), gone, orjson.dumps({"resources": [kind]})]

    assert await served_kinds(transport, "example.org") == [ResourceType("example.org", "v1", "Account", "accounts")]
