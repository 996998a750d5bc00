"""The warning about a tunnel without proxy stays in the status, where GitOps tools show it."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.core_controller.zoneunit.objects import cname
from tests.core_controller.zoneunit.reading import PROGRAMMED, WWW, words
from tests.core_controller.zoneunit.world import World


async def test_a_cname_to_a_tunnel_without_proxy_is_published_with_a_warning(served: World) -> None:
    served.put(cname("www"))
    await served.edit(RECORD_SETS, WWW, {"spec": {"cname": {"target": f"{'0' * 32}.cfargotunnel.com"}}})
    await served.settle()
    (warning,) = served.record_set(WWW).status.warnings
    assert warning.reason == "LikelyMistake"
    assert "is a Cloudflare Tunnel" in warning.message
    assert words(served, WWW) == PROGRAMMED
