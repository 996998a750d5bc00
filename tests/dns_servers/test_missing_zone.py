"""A real server that starts without the zone, and later has it again."""

from datetime import timedelta
from pathlib import Path

from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import running
from libdnsapi.testing.items import a, leaving
from tests.dns_servers.client import zone_on
from tests.rfc2136_controller.records import DOMAIN


async def test_a_deletion_waits_until_bind_has_the_zone_again(tmp_path: Path) -> None:
    with running(Bind(tmp_path / "bind")) as server:
        world = await zone_on(server)
        await world.set_items(a("www"), a("api"))
        await world.run()
        server.zones = ["other.test"]
        server.restart()

        await world.set_items(leaving(a("www")), a("api"))
        await world.pass_time(timedelta(minutes=15))
        assert not world.item_status("www").deletion_completed
        assert world.programmed("www") == "False ExternalResourceNotFound"

        server.zones = [DOMAIN]
        server.restart()
        assert ask(server, f"www.{DOMAIN}.", "A") == ("192.0.2.1",)
        await world.pass_time(timedelta(minutes=15))
        assert [ask(server, f"{name}.{DOMAIN}.", "A") for name in ("www", "api")] == [(), ("192.0.2.1",)]
        assert world.item_status("www").deletion_completed
