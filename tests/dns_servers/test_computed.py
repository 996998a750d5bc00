"""Records from which a server computes answers, such as DNAME and PowerDNS's LUA and ALIAS."""

from collections.abc import Iterator
from datetime import timedelta

import pytest

from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer, running
from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.errors import ServiceError
from libdnsapi.testing.items import a, cname, item, leaving, txt
from tests.dns_servers.client import look, stranger, zone_id, zone_on
from tests.rfc2136_controller.records import DOMAIN, create, record_set

LUA_A, LUA_TXT = "A \"'198.51.100.1'\"", "TXT \"'hello'\""


@pytest.fixture(scope="module")
def powerdns(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PowerDns]:
    with running(PowerDns(tmp_path_factory.mktemp("server"))) as started:
        yield started


async def test_a_record_conflicts_with_one_that_computes_the_same_answer(powerdns: PowerDns) -> None:
    for name, type_, content in [
        ("lua", "LUA", LUA_A),
        ("both", "LUA", LUA_TXT),
        ("both", "LUA", LUA_A),
        ("alias", "ALIAS", "lb.example.net"),
        ("moved", "ALIAS", "lb.example.net"),
        ("text", "LUA", LUA_TXT),
    ]:
        powerdns.store(DOMAIN, f"{name}.{DOMAIN}", type_, content)
    six = item("alias", "AAAA", content={"ttl": 300, "aaaa": {"addresses": ["2001:db8::1"]}})
    world = await zone_on(powerdns)
    await world.set_items(a("lua"), a("both"), six, cname("moved"), txt("text"), a("text"), txt("lua"), txt("alias"))
    await world.run()

    assert world.all_programmed() == {
        **dict.fromkeys(("lua", "both", "alias", "moved", "text-txt"), "False ProviderConflict"),
        **dict.fromkeys(("text", "lua-txt", "alias-txt"), "True Programmed"),
    }
    assert "LUA A (value not shown)" in world.message("lua")
    assert "ALIAS (value not shown)" in world.message("alias")


async def test_our_record_reports_a_script_that_joins_it_and_can_still_be_deleted(powerdns: PowerDns) -> None:
    world = await zone_on(powerdns)
    await world.set_items(a("joined"))
    await world.run()
    powerdns.store(DOMAIN, f"joined.{DOMAIN}", "LUA", LUA_A)
    await world.annotate(reconcile_request="1")
    await world.run()
    assert world.programmed("joined") == "False ProviderConflict"
    assert "LUA A" in world.message("joined")
    world.forget_calls()
    await world.pass_time(timedelta(minutes=15))
    assert not world.kubernetes.writes()

    await world.set_items(leaving(a("joined")))
    await world.run()
    assert [each.key.type for each in await look(service(powerdns), powerdns, f"joined.{DOMAIN}")] == ["LUA A"]


@pytest.mark.parametrize(("code", "data"), [(65401, r"\# 3 016100"), (65402, r"\# 5 0001022727")], ids=["ALIAS", "LUA"])
async def test_one_that_comes_between_reading_and_writing_stops_the_update(
    server: NameServer, code: int, data: str
) -> None:
    client, text = service(server), record_set(f"raced{code}", "TXT", '"x"')
    await client.submit(zone_id(server), [create(text)])
    stranger(server, text.key.name, f"TYPE{code}", data)

    address = record_set(f"raced{code}", "A", "192.0.2.1")
    with pytest.raises(ServiceError) as caught:
        await client.submit(zone_id(server), [NameChange(text.key.name, (), (address,), (text,))])
    assert [refusal.name for refusal in caught.value.refusals] == [text.key.name]
    assert address not in await look(client, server, text.key.name)


async def test_a_name_below_a_dname_has_a_warning_until_the_dname_goes(server: NameServer) -> None:
    stranger(server, f"old.{DOMAIN}", "DNAME", "new.example.net.")
    world = await zone_on(server)
    await world.set_items(a("www.old"))
    await world.run()
    (entry,) = world.item_statuses()
    assert [warning.reason for warning in entry.warnings or ()] == ["HiddenByDelegation"]

    (dname,) = await look(service(server), server, f"old.{DOMAIN}")
    await service(server).submit(zone_id(server), [NameChange(dname.key.name, (dname,), ())])
    await world.pass_time(timedelta(minutes=15))
    (entry,) = world.item_statuses()
    assert entry.warnings is None
    world.check_programmed(a("www.old"))
