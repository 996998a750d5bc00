"""A refusal names its real causes, and the person who can remove them."""

import time
from pathlib import Path

import pytest

from e2e.nameservers.bind import Bind, BindSecondary
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer, running
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.testing.items import a, item
from tests.dns_servers.client import zone_id, zone_on
from tests.rfc2136_controller.records import create, record_set


async def test_a_journal_that_cannot_be_written_is_the_operators_matter(tmp_path: Path) -> None:
    with running(Bind(tmp_path, zone_options='journal "missing/zone.jnl";')) as server:
        world = await zone_on(server)
        await world.set_items(a("www"))
        await world.step()
        assert world.programmed("www") == "False ProviderUnavailable"
        assert all(word in world.message("www") for word in ("log", "journal"))

        (tmp_path / "missing").mkdir()
        await world.run()
        world.check_programmed(a("www"))


async def test_records_that_bind_refuses_name_the_cause_and_delay_no_other(tmp_path: Path) -> None:
    many = a("many", *(f"192.0.2.{number}" for number in range(101)))
    mail = {"ttl": 300, "mx": {"records": [{"preference": 10, "exchange": "mail.example.test"}]}}
    with running(Bind(tmp_path)) as server:
        world = await zone_on(server)
        await world.set_items(many, item("@", "MX", content=mail), a("_host"), a("www"))
        await world.run()

    assert world.all_programmed() == {
        "many": "False ProviderUnavailable",
        "apex": "False ProviderAccessDenied",
        "_host": "False ProviderAccessDenied",
        "www": "True Programmed",
    }
    assert "max-records-per-type" in world.message("many")
    assert "check-integrity" in world.message("apex")
    assert "check-names" in world.message("_host")


async def test_a_secondary_that_cannot_pass_an_update_on(tmp_path: Path) -> None:
    async def refusal(server: NameServer) -> ServiceError:
        with pytest.raises(ServiceError) as caught:
            await service(server).submit(zone_id(server), [create(record_set("www", "A", "192.0.2.1"))])
        return caught.value

    with (
        running(Bind(tmp_path / "primary")) as primary,
        running(BindSecondary(tmp_path / "secondary", key=primary.key, primary=primary, forwards=False)) as secondary,
    ):
        message = failure_message(await refusal(secondary))
        assert all(word in message for word in ("secondary", "frozen", "policy"))
        assert "grant it" not in message

        secondary.forwards = True
        secondary.restart()
        primary.stop()
        assert consequence_of(await refusal(secondary)).maybe_applied


async def test_a_wrong_clock_is_named(server: NameServer, monkeypatch: pytest.MonkeyPatch) -> None:
    later = time.time() + 3600
    monkeypatch.setattr(time, "time", lambda: later)
    with pytest.raises(ServiceError) as caught:
        await service(server).zone(zone_id(server))
    assert "clock" in failure_message(caught.value)
    assert "grant it" not in failure_message(caught.value)


async def test_a_zone_whose_identity_names_another_server_says_so_and_goes_on_after_the_undo(tmp_path: Path) -> None:
    with running(Bind(tmp_path)) as server:
        world = await zone_on(server)
        world.put_identity(account=f"localhost:{server.port}/dnsapi")
        await world.run()
        assert world.zone_condition("Accepted") == "False InvalidIdentityRef"
        assert "another server" in world.zone_message("Accepted")
        assert "account" not in world.zone_message("Accepted").replace("platform/account", "")

        world.put_identity()
        await world.run()
        assert world.zone_condition("Accepted") == "True Accepted"
