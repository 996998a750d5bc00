"""A zone's signing is turned on and off. The judge checks the order and the waiting times."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.dnssec.provider import MANUAL, PLAIN, SLOW
from tests.simulation.dnssec.simulation import DAY, HOUR, DnssecSimulation


@pytest.mark.spec("CORE-DS-014")
def test_a_zone_with_ttls_of_days_is_signed_and_unsigned() -> None:
    with DnssecSimulation(SLOW, zone_ttl=2 * DAY, interval=4 * HOUR) as s:
        s.blue.create("")
        s.parent.delegate()
        s.parent.follow(ttl=DAY)
        s.rest()
        assert (s.said("ds"), s.objects.claim("ds")["status"]["ds"]) == ("Programmed", [])
        s.blue.ask("Signed")
        s.time.wait(2 * DAY)
        assert (s.state(), s.said("ds")) == ("Settling CachedAnswers", "ChildKeys")
        s.time.wait(3 * HOUR)
        assert s.ds
        s.blue.ask("Unsigned")
        s.time.wait(DAY)
        assert s.state() == "Leaving CachedDS"
        s.time.wait(2 * HOUR)
        assert s.state() == "Unsigned"
        assert "Leaving" not in str(s.objects.claim("ds")["status"])


def test_settling_begins_when_all_name_servers_sign() -> None:
    with DnssecSimulation(SLOW, zone_ttl=60) as s:
        assert s.secure()


def test_a_crash_does_not_shorten_the_time_until_all_name_servers_sign() -> None:
    with DnssecSimulation(SLOW, zone_ttl=60) as s:
        s.blue.create("")
        s.rest()
        s.child_machine.kill_at("write", after=True, skip=1)
        s.blue.ask("Signed")
        s.until("Ready")


def test_a_ttl_that_was_just_lowered_does_not_shorten_settling() -> None:
    with DnssecSimulation(PLAIN, zone_ttl=HOUR) as s:
        s.blue.create("")
        s.rest()
        s.signer.set_ttl("blue", 60)
        s.blue.compare()
        s.blue.ask("Signed")
        s.time.wait(1800)
        assert s.state() == "Settling CachedAnswers"


def test_a_zone_that_is_first_seen_signed_settles_and_may_have_a_ds_elsewhere() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create(None)
        s.time.wait(60)
        s.signer.start()
        s.blue.ask("Signed")
        s.until("Settling CachedAnswers")
        s.blue.ask("Unsigned")
        s.rest()
        assert s.state() == "Leaving Registrar"


def test_unsigned_and_a_pruned_ds_in_one_apply_wait_for_the_delay_and_the_ttl() -> None:
    with DnssecSimulation(PLAIN, protected=True) as s:
        s.secure()
        s.blue.ask("Unsigned")
        s.parent.prune("ds")
        s.until("Unsigned")


def test_a_ds_ttl_that_was_just_lowered_does_not_shorten_leaving() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure(ttl=1800)
        s.parent.follow(ttl=60)
        s.time.wait(10)
        s.blue.ask("Unsigned")
        s.until("Unsigned")


def test_leaving_counts_from_when_no_name_server_has_the_ds() -> None:
    with DnssecSimulation(SLOW) as s:
        s.secure(ttl=60)
        s.blue.ask("Unsigned")
        s.until("Unsigned")


@pytest.mark.spec("CORE-DS-013")
def test_a_rollback_that_removes_the_field_keeps_signing_and_the_ds() -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.blue.ask("")
        s.rest()
        s.blue.ask(None)
        s.rest()
        assert (s.state(), s.ds) == ("Ready", ds)


@pytest.mark.parametrize("state", ["Signed", None])
@pytest.mark.spec("CORE-DS-020")
def test_leaving_is_taken_back_with_the_same_keys(state: str | None) -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.blue.ask(state)
        s.time.wait(5)
        assert (s.state(), s.ds) == ("Ready", ds)


def test_leaving_is_no_shortcut_through_settling() -> None:
    with DnssecSimulation(PLAIN, registry=True) as s:
        s.blue.create("Signed")
        s.until("Settling")
        s.blue.ask("Unsigned")
        s.until("Leaving")
        s.blue.ask("Signed")
        s.until("Ready")


def test_a_zone_that_is_half_turned_off_and_shows_no_key_still_waits() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.signer.set(hides_keys=True)
        s.blue.ask("Unsigned")
        s.until("Unsigned")


@pytest.mark.spec("CORE-DS-019")
def test_leaving_waits_for_a_paused_parent() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.parent.pause()
        s.blue.ask("Unsigned")
        s.time.wait(HOUR)
        assert (s.state(), s.objects.warnings("blue")) == ("Leaving RemainingDS", {"SigningStalled"})


def test_a_paused_zone_is_neither_signed_nor_unsigned() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        for wish, state in (("Unsigned", "Leaving Resume"), ("Signed", "Unsigned Resume")):
            s.blue.pause()
            s.blue.ask(wish)
            s.time.wait(HOUR)
            assert s.state() == state
            s.rest()


def test_a_ds_that_a_stranger_puts_back_keeps_the_zone_signed() -> None:
    with DnssecSimulation(PLAIN, interval=4 * HOUR) as s:
        s.secure()
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.registrar.paste()
        s.time.wait(HOUR)
        assert (s.state(), s.said("ds")) == ("Leaving RemainingDS", "ProviderConflict")


def test_a_child_that_cannot_be_read_while_leaving_gets_no_ds_back() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.signer.trouble("denied")
        s.time.wait(HOUR)
        assert (s.state(), s.ds) == ("Unknown Repair", set())


@pytest.mark.spec("CORE-DS-008")
def test_below_a_registry_signing_stops_two_days_after_the_confirmation() -> None:
    with DnssecSimulation(PLAIN, registry=True, interval=4 * HOUR) as s:
        for _ in range(2):  # the second time, the annotation of the first is still there
            s.blue.ask("Signed")
            s.secure(ttl=2 * DAY)
            s.blue.ask("Unsigned")
            s.time.wait(3 * DAY)
            assert (s.state(), s.objects.warnings("blue")) == ("Leaving Registrar", {"SigningStalled"})
            s.registrar.remove_ds()
            s.time.wait(1)
            s.blue.confirm_removal()
            s.time.wait(2 * DAY + HOUR + 60)
            assert s.state() == "Unsigned"


@pytest.mark.spec("CORE-DS-017")
def test_a_disabled_key_is_reported_and_the_ds_stays() -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.signer.set(fails=True)
        s.rest()
        assert (s.state(), s.objects.warnings("blue"), s.ds) == ("Failing Repair", {"SigningStalled"}, ds)
        s.signer.set(fails=False)


@pytest.mark.parametrize("keeps_key", [True, False])
@pytest.mark.spec("CORE-DS-018")
def test_signing_that_a_stranger_stops_is_turned_on_again(*, keeps_key: bool) -> None:
    with DnssecSimulation(SLOW) as s:
        ds = s.secure()
        s.signer.stop(keeps_key=keeps_key)
        s.rest()
        assert (s.state(), s.ds == ds) == ("Ready", keeps_key)


def test_a_watched_zone_that_stops_signing_keeps_its_ds_and_warns() -> None:
    with DnssecSimulation(MANUAL) as s:
        ds = s.secure()
        s.signer.stop()
        s.rest()
        assert s.ds == ds
        assert "DSMismatch" in s.objects.warnings("blue")


@pytest.mark.parametrize("skip", [0, 1])
def test_a_switch_whose_answer_is_lost_is_completed(skip: int) -> None:
    with DnssecSimulation(SLOW) as s:
        s.secure()
        for wish, state in (("Unsigned", "Unsigned"), ("Signed", "Ready")):
            s.child_provider.lose_answer(skip=skip)
            s.blue.ask(wish)
            s.until(state)


def test_a_stop_that_arrives_late_meets_no_new_ds() -> None:
    with DnssecSimulation(PLAIN, zone_ttl=5) as s:
        s.secure()
        s.child_provider.apply_late(25)
        s.blue.ask("Unsigned")
        s.until("Leaving Provider")
        s.blue.ask("Signed")
        s.until("Ready")


def test_no_ds_is_offered_for_signing_that_stopped_while_it_settled() -> None:
    with DnssecSimulation(PLAIN, registry=True, interval=4 * HOUR) as s:
        s.blue.create("Signed")
        s.until("Settling CachedAnswers")
        s.signer.stop()
        s.until("Ready")


def test_a_zone_settles_again_if_its_signing_was_interrupted_before_the_first_ds() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create("Signed")
        s.parent.delegate()
        s.until("Ready")
        s.signer.stop(keeps_key=True)
        s.time.wait(60)
        s.parent.follow()
        s.rest()
        assert s.ds


def test_all_controllers_are_killed_in_every_state() -> None:
    with DnssecSimulation(SLOW) as s:
        s.blue.create("")
        s.parent.move("blue")
        s.until("Unsigned")
        ways = {
            "Signed": ("Settling Provider", "Settling CachedAnswers", "Ready"),
            "Unsigned": ("Leaving ParentDS", "Leaving CachedDS", "Unsigned"),
        }
        for wish, states in ways.items():
            s.blue.ask(wish)
            for state in states:
                s.until(state)
                s.machine.kill("core")
                s.machine.kill("engine")
                s.child_machine.kill("engine")
            s.rest()


def _restore_in_leaving(way: str) -> None:
    with DnssecSimulation(PLAIN, unseen_ttl=60) as s:  # a DS can have a higher TTL than the assumed one
        s.secure(ttl=1800)
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.backups.back_up()
        s.blue.ask("Signed")
        s.rest()
        s.blue.ask("Unsigned")
        s.backups.recover(way)
        s.until("Unsigned")


def test_leaving_begins_again_after_a_restore_of_etcd() -> None:
    _restore_in_leaving("snapshot")


@pytest.mark.parametrize("way", repeated(["etcd", "command", "kubectl", "velero"], first=["command"]))
@pytest.mark.spec("CORE-DS-015")
def test_leaving_begins_again_after_a_restore_of_the_ledger(way: str) -> None:
    _restore_in_leaving(way)


@pytest.mark.spec("CORE-DS-007")
def test_a_deleted_zone_stays_signed_until_no_resolver_has_its_ds() -> None:
    with DnssecSimulation(PLAIN, deletes_zones=True) as s:
        s.secure()
        s.blue.delete()
        s.time.wait(410)
        assert [each.signs for each in s.world.provider.keys.values()] == [True]
        s.time.wait(60)
        assert not s.world.provider.keys


def test_a_zone_is_released_and_created_again_while_a_call_hangs() -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.signer.trouble("hang")
        s.blue.ask("Unsigned")
        s.time.wait(5)
        s.blue.delete()
        s.time.wait(5)
        assert not s.objects.zone("blue")
        assert s.secure() == ds
