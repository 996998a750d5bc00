"""Stories for the judge's exceptions that random stories rarely reach."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager

from tests.simulation.actors import contents
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import HOUR, DnssecSimulation
from tests.simulation.helpers import answers, publish
from tests.simulation.judge.exceptions import USES, Excuse
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.world.network import Accident, Request, Route

WWW, BLUE, GREEN = "team-a/www-a", "team-a/www-a-blue", "team-a/www-a-green"


@contextmanager
def needing(excuse: Excuse, provider: str, **options: int) -> Iterator[Simulation]:
    """Fail if the story does not need the exception."""
    USES.clear()
    with Simulation(provider, **options) as s:
        s.time.wait(60)
        yield s
    assert USES[excuse.name]


def until_sent(s: Simulation, route: Route = "write") -> None:
    """Wait until our next request is on its way. The next step comes before it arrives."""
    sent = asyncio.Event()

    async def happen(_: Request) -> None:
        sent.set()
        await asyncio.sleep(0.2)

    s.world.network.accidents.append(Accident(route, 0, False, happen))
    s.world.run(asyncio.wait_for(sent.wait(), 120))


def test_a_record_that_comes_after_the_last_list_goes_with_the_zone() -> None:
    with needing(Excuse.GOES_WITH_THE_ZONE, "cloudflare", deletes_zones=True) as s:
        s.owner.delete_zone()
        until_sent(s)
        s.stranger.write("put", "www", "A")


def test_a_tag_that_comes_after_the_last_read_does_not_save_the_zone() -> None:
    with needing(Excuse.SHARED_JUST_BEFORE_DELETION, "route53", deletes_zones=True) as s:
        s.owner.delete_zone()
        until_sent(s)
        s.owner.share()


def test_a_marker_that_is_edited_after_the_last_read_is_removed() -> None:
    with needing(Excuse.MARKER_EDITED_AFTER_READ, "cloudflare") as s:
        s.external_dns.publish("blue", "www", "A")
        s.owner.ask_for_comparison()
        s.time.wait(60)
        s.owner.remove_markers("blue")
        until_sent(s)
        s.stranger.write("edit", "a-www", "TXT", value=contents.marker("green"))


def test_a_first_member_joins_a_group_that_begins_after_the_last_read() -> None:
    with needing(Excuse.GROUP_BEGUN_AFTER_READ, "route53") as s:
        s.tenants.join(BLUE, weight=1)
        until_sent(s)
        s.stranger.write_member("put", "www", "A", "theirs")


def test_a_member_joins_one_that_is_retained_during_the_call() -> None:
    with needing(Excuse.GROUP_JUST_RETAINED, "route53") as s:
        s.tenants.join(BLUE, weight=1)
        s.time.wait(60)
        s.tenants.join(GREEN, weight=1)
        until_sent(s)
        s.tenants.abandon(BLUE)


def test_a_member_goes_although_a_stranger_deletes_the_other_during_the_call() -> None:
    with needing(Excuse.MEMBERS_DELETED_UNSEEN, "route53") as s:
        s.tenants.join(BLUE, weight=1)
        s.tenants.join(GREEN, weight=1)
        s.time.wait(60)
        s.tenants.delete(BLUE)
        until_sent(s)
        s.stranger.write_member("delete", "www", "A", "green")


def test_a_slow_slice_reports_a_deletion_after_the_call_for_the_successor() -> None:
    with needing(Excuse.REPORT_AFTER_NEXT_CALL, "route53") as s:
        for name in ("api", "mail", "www"):  # the third item is in a slice
            s.tenants.create("team-a", name, "A")
            s.time.wait(60)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.machine.kill("engine", down_for=60)
        s.time.wait(60.1)  # a successor that the new process sees at once would go before its poll
        s.tenants.create("team-a", "www", "A", twin="-b", series=2)
        s.world.network.accidents += [
            Accident("engine", skip, False, lambda _: asyncio.sleep(0.2)) for skip in range(5)
        ]
        s.time.wait(70)


def test_a_record_that_is_replaced_while_its_zone_is_not_accepted_needs_no_exception() -> None:
    with Simulation("bridge") as s:
        s.tenants.create("team-a", "www", "A")
        s.tenants.create("team-b", "www", "TXT")
        s.time.wait(60)
        s.bridge.start_second_instance()
        s.bridge.misdirect_class(60)
        s.time.wait(10)
        s.tenants.replace(WWW, "CNAME", pause=1)
        s.time.wait(150)
        assert answers(s, "www", "A") == ["192.0.1.1"]


def test_signing_stops_although_a_stranger_had_a_ds_between_two_reads() -> None:
    USES.clear()
    with DnssecSimulation(PLAIN, interval=4 * HOUR) as s:
        s.secure()
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.registrar.paste(ttl=HOUR)
        s.time.wait(60)
        s.registrar.remove_ds()
    assert USES[Excuse.ANSWER_BETWEEN_READS.name]


def test_a_record_that_a_stranger_deletes_after_a_lost_replacement_is_put_back() -> None:
    with needing(Excuse.DELETED_WHILE_UNCONFIRMED, "no-promises", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(20)
        s.machine.kill_at("write", after=False)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(10)
        s.stranger.write("delete-one", "www", "A")
        s.tenants.delete("team-a/www-cname")
        s.time.wait(90)


def test_a_record_that_a_stranger_deletes_after_an_ignored_replacement_is_put_back() -> None:
    with needing(Excuse.DELETED_WHILE_UNCONFIRMED, "bridge", protected=True) as s:
        publish(s, "www")
        s.bridge.ignore_writes(20)
        s.tenants.replace(WWW, "A", series=2, pause=1)
        s.time.wait(10)
        s.stranger.write("delete", "www", "A")
        s.provider.refuse("www", 200)
        s.time.wait(200)


def test_the_bridge_puts_back_a_value_that_a_stranger_deletes_during_a_lost_edit() -> None:
    with needing(Excuse.PUT_BACK_OF_VALUE, "bridge") as s:
        s.tenants.create("team-a", "mail", "SRV", series=2, size=3)
        s.time.wait(60)
        s.stranger.write("edit", "mail", "SRV", series=9, new_version=True)
        s.stranger.write_at_call("delete-one", "write", after=False, type_="", series=1)
        s.tenants.edit("team-a/mail-srv", series=3, size=1, ttl=300)
        s.provider.lose_call("write")
        s.time.wait(40)


def test_a_record_set_that_comes_back_takes_a_record_whose_unanswered_deletion_no_read_shows() -> None:
    with needing(Excuse.DELETED_BUT_SHOWN, "cloudflare", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(280)
        s.provider.lag(200)
        s.provider.lose_answer()
        s.time.wait(95)
        s.tenants.apply_again(WWW)
        s.time.wait(5)
        s.time.wait(1400)  # the first comparison still lags
        assert answers(s) == ["192.0.1.1"]


def test_a_backup_tool_brings_back_a_record_set_that_had_no_item() -> None:
    with needing(Excuse.RESTORED_WITHOUT_ITEM, "route53") as s:
        publish(s, "www")
        s.machine.kill("core", down_for=30)
        s.tenants.create("team-a", "api", "A")
        s.backups.back_up()
        s.tenants.delete("team-a/api-a")
        s.backups.restore("velero-all")
        s.time.wait(60)
        assert answers(s, "api") == ["192.0.1.1"]
        s.backups.apply_manifests()
        s.time.wait(60)
        s.backups.finish()


def test_a_zone_stays_if_the_provider_denies_it_for_minutes() -> None:
    with needing(Excuse.ZONE_DENIED, "cloudflare", deletes_zones=True) as s:
        s.account.hide_zone(900)
        s.owner.delete_zone()


def test_a_record_does_not_wait_for_ever_for_another_team_whose_policy_engine_hangs() -> None:
    with needing(Excuse.GAP_BETWEEN_NAMESPACES, "rfc2136") as s:
        publish(s, "www")
        s.tenants.create("team-b", "www", "CNAME")
        s.time.wait(20)
        s.machine.break_policy("team-b", 200, hangs_for=10)
        s.tenants.delete("team-a/www-a")
        s.time.wait(100)
        assert answers(s)
        s.time.wait(160)
        assert answers(s, "www", "CNAME")


def test_no_record_stays_for_another_teams_cname_that_a_strangers_text_keeps_out() -> None:
    USES.clear()
    with SourcesSimulation("cloudflare", pipeline="cluster", protected=True) as s:
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        s.teams.apply("Ingress/team-b/web", balancer="host")
        s.stranger.write("put", "www", "TXT")
        s.teams.delete("Ingress/team-a/web")
        s.time.wait(400)
        assert s.answer("www") == []
    assert USES[Excuse.SUCCESSOR_NEEDS_A_PERSON.name]
