"""Keys are lost and retired, and a DS outlasts its confirmation. Most parents here are registries."""

import re

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.dnssec.caches import fits
from tests.simulation.dnssec.objects import key
from tests.simulation.dnssec.provider import MANUAL, PLAIN, SLOW
from tests.simulation.dnssec.simulation import DAY, HOUR, DnssecSimulation


def below_a_registry(provider: str = PLAIN) -> DnssecSimulation:
    return DnssecSimulation(provider, registry=True, interval=4 * HOUR)


def compare(s: DnssecSimulation) -> str:
    s.blue.compare()
    s.time.wait(20)
    return s.state()


@pytest.mark.parametrize("hides_cds", [False, True])
def test_each_loss_of_a_key_fails_with_the_new_ds_until_it_is_confirmed(*, hides_cds: bool) -> None:
    with below_a_registry(MANUAL) as s:
        s.secure()
        s.signer.set(hides_cds=hides_cds)
        for _ in range(2):
            s.signer.replace_key()
            assert (compare(s), s.objects.warnings("blue")) == ("Failing NewDS", {"SigningStalled"})
            s.registrar.copy_ds()
            assert fits(s.ds, s.objects.keys("blue").published)
            s.child_machine.kill("engine")
            s.time.wait(HOUR)
            assert s.state() == "Failing NewDS"
            s.blue.confirm()
            assert compare(s) == "Ready"


@pytest.mark.parametrize(("keeps_key", "state"), [(True, "Ready"), (False, "Failing NewDS")])
def test_signing_that_is_turned_on_again_shows_its_ds_at_once(state: str, *, keeps_key: bool) -> None:
    with below_a_registry() as s:
        s.secure()
        s.signer.stop(keeps_key=keeps_key)
        assert compare(s) == state
        assert fits(s.objects.status("blue")["ds"], s.objects.keys("blue").published)
        s.registrar.copy_ds()
        s.blue.confirm()


@pytest.mark.parametrize("state", ["", "Unsigned"])
def test_signing_that_ends_before_its_ds_fails_until_that_is_confirmed(state: str) -> None:
    with below_a_registry() as s:
        s.secure()
        s.blue.ask(state)
        compare(s)
        s.signer.stop()
        assert compare(s) == "Failing LostKey"
        s.registrar.remove_ds()
        s.blue.confirm()
        assert compare(s) == "Unsigned"


def test_a_zone_that_was_found_signed_may_have_a_ds_that_it_never_offered() -> None:
    with below_a_registry(MANUAL) as s:
        s.blue.create(None)
        s.time.wait(60)
        s.signer.start()
        s.blue.ask("")
        s.until("Settling")
        s.signer.stop(keeps_key=True)
        assert compare(s) == "Failing LostKey"
        s.signer.start()


def test_a_zone_that_is_created_anew_remembers_the_ds_of_the_lost_one() -> None:
    with below_a_registry() as s:
        s.secure()
        s.blue.ask("")
        lost, provider = s.objects.zone_id("blue"), s.world.provider
        s.world.run(provider.delete_zone(lost))
        s.world.judge.changed(None)
        compare(s)
        token = re.search(r"recreate-zone=(\w+)", str(s.objects.zone("blue")))[1]
        s.world.annotate(ZONES, key("blue"), "recreate-zone", token)
        s.time.wait(600)
        assert s.state() == "Failing LostKey"
        s.blue.confirm()


def test_a_rollover_and_an_end_that_the_cds_announces_raise_no_alarm() -> None:
    with below_a_registry(MANUAL) as s:
        s.secure()
        s.signer.roll()
        for _ in range(2):
            s.time.wait(HOUR)
            assert compare(s) == "Ready"
            s.registrar.copy_ds()
        assert len(s.objects.status("blue")["keys"]) == 1
        s.signer.set(deletes_ds=True)
        compare(s)
        s.registrar.remove_ds()
        s.signer.stop()
        assert compare(s) == "Unsigned"


@pytest.mark.parametrize(("overlap", "state"), [(HOUR, "Failing NewDS"), (2 * DAY, "Ready")])
def test_one_of_two_offered_keys_may_go_only_after_the_ttl_of_a_registry(overlap: int, state: str) -> None:
    with below_a_registry() as s:
        s.secure()
        s.signer.add_key()
        compare(s)
        s.registrar.copy_ds()
        s.time.wait(overlap)
        s.signer.remove_oldest_key()
        assert compare(s) == state
        s.blue.confirm()


def test_a_retired_key_leaves_the_ds_before_it_is_removed() -> None:
    with DnssecSimulation(SLOW) as s:
        old = s.secure(ttl=1800)
        s.blue.retire_oldest_key()
        assert (compare(s), s.ds) == ("Ready Repair", old)
        s.signer.add_key()
        compare(s)
        s.until("Ready KeyRemoval")
        assert s.ds.isdisjoint(old)
        s.signer.remove_oldest_key()
        assert compare(s) == "Ready"


@pytest.mark.parametrize(("wait", "state"), [(HOUR, "Failing NewDS"), (49 * HOUR, "Ready")])
def test_a_retired_key_must_outlive_its_ds_at_a_registry(wait: int, state: str) -> None:
    with below_a_registry() as s:
        old = s.secure()
        s.signer.add_key()
        s.time.wait(49 * HOUR - wait)
        s.blue.retire_oldest_key()
        s.until("Ready RegistrarRollover")
        s.registrar.copy_ds()
        assert s.ds.isdisjoint(old)
        s.time.wait(wait)
        s.signer.remove_oldest_key()
        assert compare(s) == state
        s.blue.confirm()
        assert compare(s) == "Ready"
        assert s.objects.status("blue")["message"].count("No key has a tag of spec.dnssec.retiredKeys") == 1


def _confirm_too_early(s: DnssecSimulation, *, shows_ds: bool) -> str:
    """Return the state when the first wait is over. Then the DS goes."""
    s.secure(ttl=2 * DAY)
    s.signer.set(checks_ds=True, shows_ds=shows_ds)
    s.blue.ask("Unsigned")
    s.until("Leaving Registrar")
    assert s.objects.keys("blue").deletes_ds == shows_ds
    s.blue.confirm()
    s.time.wait(2 * DAY - HOUR if shows_ds else 2 * DAY + HOUR)
    state = s.state()
    s.registrar.remove_ds()
    s.time.wait(2 * DAY + 7 * HOUR)
    return state


def test_the_wait_begins_when_the_provider_no_longer_sees_the_ds() -> None:
    with below_a_registry() as s:
        assert (_confirm_too_early(s, shows_ds=True), s.state()) == ("Leaving RegistrarDS", "Unsigned")


def test_a_refused_stop_needs_a_new_confirmation() -> None:
    with below_a_registry() as s:
        assert _confirm_too_early(s, shows_ds=False) == s.state() == "Leaving RefusedStop"
        s.blue.confirm()
        assert compare(s) == "Leaving CachedDS"


def test_the_request_to_remove_the_ds_waits_for_a_pause_and_can_be_taken_back() -> None:
    with below_a_registry() as s:
        s.secure()
        s.signer.set(shows_ds=True)
        s.blue.pause()
        s.blue.ask("Unsigned")
        assert (compare(s), s.objects.keys("blue").deletes_ds) == ("Leaving Resume", False)
        s.child_provider.lose_answer()
        s.blue.resume()
        s.until("Leaving Registrar")
        s.blue.ask("Signed")
        assert (compare(s), s.objects.keys("blue").deletes_ds) == ("Ready", False)


def test_a_zone_whose_signing_may_not_be_read_is_not_deleted() -> None:
    with DnssecSimulation(PLAIN, registry=True, deletes_zones=True) as s:
        s.signer.trouble("denied")
        s.blue.create("Signed")
        s.until("Unknown")
        s.signer.start()
        s.registrar.paste()
        s.blue.delete()
        s.time.wait(600)
        assert s.objects.keys("blue")


def test_a_delegation_to_vanity_name_servers_gets_its_ds_and_keeps_it() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create("Signed")
        s.time.wait(60)
        s.registrar.delegate_to("ns1.example.org")
        s.parent.follow()
        s.rest()
        assert s.said("ds") == "DSMismatch"
        s.blue.configure(state=None, vanityNameServers=["NS1.example.org."])
        s.rest()
        assert (s.said("ds"), s.objects.warnings("blue")) == ("Programmed", set())
        s.signer.stop(keeps_key=True)
        assert (compare(s), "DSMismatch" in s.objects.warnings("blue")) == ("Failing Repair", True)
        s.signer.start()
