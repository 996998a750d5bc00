"""Stories about the history. The judge compares it with the provider's log; the assertions add causes and gaps."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS

WWW = "team-a/www-a"


def causes(s: Simulation) -> list[str]:
    return [entry["cause"] + "?" * ("unconfirmed" in entry) for entry in s.world.judge.history.entries]


def published(provider: str = "route53") -> Simulation:
    s = Simulation(provider)
    s.tenants.create("team-a", "www", "A")
    s.time.wait(90)
    return s


@pytest.mark.parametrize("provider", repeated(PROVIDERS))
def test_the_history_tells_the_life_of_a_record(provider: str) -> None:
    with published(provider) as s:
        s.tenants.edit(WWW, series=2)
        s.time.wait(60)
        s.owner.pause()
        s.stranger.write("edit", "www", "A")
        s.time.wait(800)
        s.owner.resume()
        s.time.wait(60)
        s.tenants.delete(WWW)
        s.owner.delete_zone()
        s.time.wait(120)
        assert causes(s) == ["Created", "Edited", "Restored", "Deleted"]


def test_a_crash_of_a_settled_zone_leaves_no_gap() -> None:
    with published() as s:
        s.machine.kill("engine")
        s.time.wait(60)
    assert not s.world.judge.history.gaps


def test_an_orderly_restart_right_after_a_write_leaves_no_gap() -> None:
    with published("rfc2136") as s:
        s.tenants.edit(WWW, series=2)
        s.time.wait(1)
        assert causes(s) == ["Created"]
        s.time.run(s.world.processes["engine"].restart())
        s.time.wait(60)
        assert (causes(s), s.world.judge.history.gaps) == (["Created", "Edited"], [])


def test_a_crash_after_a_call_leaves_one_gap() -> None:
    with published() as s:
        s.machine.kill_at("write", after=True)
        s.tenants.edit(WWW, series=2)
        s.time.wait(90)
        s.machine.kill("engine")
        s.time.wait(60)
    assert (causes(s), len(s.world.judge.history.gaps)) == (["Created", "Deleted"], 1)


def test_a_call_without_an_answer_is_an_unconfirmed_entry() -> None:
    with published() as s:
        s.provider.lose_answer()
        s.tenants.edit(WWW, series=2)
        s.time.wait(90)
    assert causes(s) == ["Created", "Edited?", "Deleted"]


@pytest.mark.parametrize("applied", [False, True])
def test_a_failed_write_of_a_page_is_made_once(applied: bool) -> None:
    with published() as s:
        s.machine.fail_write("engine", applied=applied)
        s.tenants.edit(WWW, series=2)
        s.time.wait(90)
        assert (causes(s), s.world.judge.history.gaps) == (["Created", "Edited"], [])


def test_an_intent_that_was_stored_without_an_answer_is_no_gap() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "www", "A", series=2, size=3)
        s.time.wait(0.3)
        s.machine.fail_write("engine", applied=True)
        s.tenants.edit("dns/www-a", series=1, size=2)
        s.time.wait(5)
    assert not s.world.judge.history.gaps


@pytest.mark.parametrize("provider", ["cloudflare", "ids-only"])
def test_an_entry_describes_old_records_with_different_ttls(provider: str) -> None:
    with Simulation(provider) as s:
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(90)
        s.stranger.edit_ttl("www", "A", 60)
        s.owner.ask_for_comparison()
        s.time.wait(60)
        assert "text" in s.world.judge.history.entries[-1]["old"]


def test_a_deleted_ledger_stays_until_the_crashed_controller_has_marked_its_gap() -> None:
    with Simulation("no-promises", deletes_zones=True) as s:
        s.tenants.create("team-a", "api", "SRV", series=3, size=1, twin="")
        s.tenants.create("team-b", "www", "SRV", series=2, size=12, twin="-b")
        s.tenants.create("team-a", "mail", "SRV", series=1, size=2, twin="")
        s.time.wait(60)
        s.tenants.replace("team-a/api-srv", "CNAME", series=2, pause=0)
        s.time.wait(1)
        s.owner.delete_zone(with_ledger=True)
        s.machine.replace_leader("write", skip=0, frozen_for=16)
        s.tenants.delete(
            "team-a/shop-ns",
            "team-a/mail-srv-b",
            "dns/www-ds",
            "team-a/shop-ds-b",
            "team-b/www-srv-b",
            "team-a/mail-srv",
            "team-a/api-cname",
            "team-b/shop-ns",
        )
        s.time.wait(40)
        s.tenants.retain("team-a/mail-srv")
        s.time.wait(0.3)
        s.owner.confirm()
        s.time.wait(5)
        s.owner.keep()
    assert s.world.judge.history.gaps


@pytest.mark.parametrize("provider", ["route53", "cloudflare"])
def test_an_entry_tells_of_the_wait_and_the_drift_before_it(provider: str) -> None:
    with published(provider) as s:
        s.owner.pause()
        s.time.wait(10)
        s.tenants.edit(WWW, series=2)
        s.stranger.write("edit", "www", "A")
        s.owner.ask_for_comparison()
        s.time.wait(60)
        s.owner.resume()
        s.time.wait(60)
    _, edit, deletion = s.world.judge.history.entries
    assert (edit["drifted"], edit["recordSet"]["pendingSince"][11:18]) == (True, "00:01:4")
    assert ("drifted" in deletion, "deletedAt" in deletion["recordSet"]) == (False, True)


def test_the_history_is_true_if_a_stranger_copies_a_new_record_while_reads_lag() -> None:
    with Simulation("cloudflare") as s:
        s.owner.allow_adoption(allowed=True)
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(60)
        s.provider.lag(20)
        s.tenants.delete("team-a/www-a")
        s.tenants.take_over("team-b/mail-a", overwrite=True, size=1)
        s.time.wait(0.3)
        s.stranger.imitate("team-b/mail-a", comment="theirs")
        s.tenants.edit("team-b/mail-a", size=1, series=2)
