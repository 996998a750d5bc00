"""Stories about a webhook provider. The judge checks each; the assertions add what a user sees."""

import pytest

from tests.simulation.helpers import answers, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.providers.changes import WWW, publish


def test_one_short_list_does_not_hide_a_strangers_record() -> None:
    with Simulation("bridge") as s:
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.bridge.cut_list()
        publish(s)
        assert answers(s, "www", "A") == ["192.0.9.1"]


def test_one_short_list_does_not_complete_an_ignored_deletion() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.bridge.ignore_writes(1)
        s.bridge.cut_list(skip=2)
        s.tenants.delete(WWW)
        s.time.wait(10)
        assert s.claims == [WWW]


def test_empty_lists_do_not_complete_a_deletion() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.bridge.list_nothing(800)
        s.tenants.delete(WWW)
        s.time.wait(700)
        assert s.claims == [WWW]


def test_a_deletion_that_is_ignored_for_long_is_not_complete() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.bridge.ignore_writes(1500)
        s.tenants.delete(WWW)
        s.time.wait(1400)
        assert s.claims == [WWW]


def test_a_creation_with_a_500_and_a_raised_ttl_is_ours() -> None:
    with Simulation("bridge") as s:
        s.bridge.raise_ttls(900)
        s.bridge.break_write(after=1000)
        publish(s)
        s.tenants.delete(WWW)
        s.time.wait(60)
        assert not answers(s, "www", "A")


def test_a_deletion_that_broke_off_is_finished() -> None:
    with Simulation("bridge") as s:
        publish(s, size=3)
        s.bridge.break_write(after=1)
        s.tenants.delete(WWW)
        s.time.wait(60)
        assert not answers(s, "www", "A")


def test_an_edit_of_a_raised_ttl_is_sent() -> None:
    with Simulation("bridge") as s:
        s.bridge.raise_ttls(450)
        publish(s)
        s.tenants.edit(WWW, ttl=600)


def test_a_successor_owns_the_old_content_that_it_writes_after_its_predecessor_is_gone() -> None:
    with Simulation("bridge") as s:
        s.bridge.raise_ttls(450)
        publish(s)
        s.tenants.edit(WWW, ttl=400)
        s.time.wait(60)
        s.bridge.break_write(after=1)
        s.machine.kill_at("write", after=True)
        s.tenants.replace(WWW, "A", series=1, pause=1)
        s.time.wait(5)
        s.stranger.write("put", "www", "CNAME")  # nothing can be put back, so the predecessor goes
        s.time.wait(35)
        assert WWW not in s.claims
        s.stranger.write("delete", "www", "CNAME")
        s.bridge.break_write(after=1000)
        s.owner.ask_for_comparison()
        s.time.wait(120)
        s.tenants.delete(f"{WWW}-b")
        s.time.wait(60)
        assert not answers(s, "www", "A")


def test_a_successor_that_writes_the_old_content_again_owns_it() -> None:
    with Simulation("bridge") as s:
        s.bridge.raise_ttls(450)
        publish(s)
        s.tenants.edit(WWW, ttl=400)
        s.time.wait(60)
        for after in (1, *[0] * 6, 1000):  # each try to put the old record back fails too
            s.bridge.break_write(after=after)
        s.tenants.replace(WWW, "A", series=1, pause=1)
        s.time.wait(120)
        s.tenants.delete(f"{WWW}-b")
        s.time.wait(60)
        assert not answers(s, "www", "A")


def test_the_witness_is_not_adopted() -> None:
    with Simulation("bridge") as s:
        s.tenants.adopt("dns", "watch", "TXT")
        s.time.wait(60)
        s.tenants.delete("dns/watch-txt")
        s.time.wait(60)
        assert answers(s, "watch", "TXT")


def test_another_instance_publishes_nothing_and_reports_no_edit_as_programmed() -> None:
    with Simulation("bridge") as s:
        s.bridge.start_second_instance()
        publish(s)
        s.bridge.misdirect_class(100)
        s.tenants.edit(WWW, series=2)
        s.time.wait(90)
        assert answers(s, "www", "A") == ["192.0.1.1"]
        s.time.wait(30)
        assert answers(s, "www", "A") == ["192.0.2.1"]


def test_a_change_of_type_whose_second_call_fails_is_in_the_history() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.provider.throttle("write", skip=1)
        s.tenants.replace(WWW, "CNAME")


@pytest.mark.parametrize("silently", [False, True])
def test_a_record_whose_successor_fails_is_put_back(silently: bool) -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.bridge.reject_successors(400, silently=silently)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(390)
        assert (answers(s, "www", "A"), WWW in s.waiting) == (["192.0.1.1"], True)
        s.time.wait(600)
        assert (bool(answers(s, "www", "CNAME")), WWW in s.claims) == (True, False)


def test_the_history_marks_the_repetitions_of_an_ignored_write() -> None:
    with Simulation("bridge") as s:
        s.bridge.ignore_writes(200)
        publish(s)
        s.time.wait(130)
        marks = [bool(entry.get("unconfirmed")) for entry in s.world.judge.stored_entries]
        assert marks == [False, True, True]


def test_the_history_lists_a_successor_that_was_ignored_while_the_lists_lagged() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.provider.lag(20)
        s.bridge.reject_successors(400, silently=True)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(15)
        (entry,) = (each for each in s.world.judge.stored_entries if each["type"] == "CNAME")
        assert ("unconfirmed" in entry, answers(s, "www", "CNAME")) == (False, [])
        s.tenants.delete("team-a/www-cname")


def test_a_record_that_somebody_has_edited_is_put_back_as_it_was_and_still_ours() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.stranger.write("edit", "www", "A")
        s.bridge.reject_successors(100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(60)
        assert answers(s, "www", "A") == ["192.0.9.1"]
        s.time.wait(400)
        assert not answers(s, "www", "A")


def test_an_adoption_reads_its_name_although_another_instance_has_refused_it_first() -> None:
    with Simulation("bridge") as s:
        s.owner.allow_adoption(allowed=True)
        s.bridge.start_second_instance()
        s.tenants.create("team-a", "www", "AAAA", series=1, size=3, twin="")
        s.tenants.create("team-b", "mail", "CNAME", series=3, size=1, twin="-b")
        s.tenants.create("team-a", "api", "AAAA", series=3, size=3, twin="")
        s.tenants.retain("team-b/mail-cname-b", policy="Retain")
        s.time.wait(90)
        s.tenants.delete("team-b/mail-cname-b")
        s.time.wait(5)
        s.tenants.adopt("team-a", "mail", "CNAME", twin="")
        s.bridge.misdirect_class(0.1)
        s.time.wait(60)
        assert status(s, "team-a/mail-cname").startswith("Programmed")


def test_a_record_that_a_stranger_has_just_deleted_is_put_back_too() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.stranger.write_at_call("delete-one", "write", after=False, type_="A")
        s.bridge.reject_successors(100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(60)
        assert answers(s, "www", "A") == ["192.0.1.1"]


def test_an_ignored_write_is_ours_if_the_first_list_that_shows_it_comes_after_the_longest_lag() -> None:
    with Simulation("bridge") as s:
        s.tenants.create("team-b", "shop", "A")
        s.bridge.ignore_writes(5)
        s.time.wait(20)
        s.provider.lag(120)  # hides the second try, which then counts as ignored too
        s.time.wait(35)
        s.owner.allow("mail")  # no third try, which would read the name
        s.time.wait(60)
        s.owner.ask_for_comparison()  # sees nothing, and puts off the next one
        s.time.wait(560)
        s.owner.allow("api")  # a plan without a read, more than ten minutes after the write
        s.time.wait(900)
        assert answers(s, "shop", "A")
        s.tenants.delete("team-b/shop-a")
        s.time.wait(60)
        assert not answers(s, "shop", "A")


def test_a_write_that_counts_as_ignored_and_shows_up_later_is_ours_without_another_try() -> None:
    with Simulation("bridge") as s:
        s.bridge.start_second_instance()
        s.tenants.create("team-b", "shop", "A", series=2, size=3, twin="")
        s.tenants.create("team-a", "www", "CNAME", series=2, size=3, twin="-b")
        s.tenants.create("dns", "api", "TXT", series=1, size=2, twin="")
        s.tenants.create("dns", "api", "A", series=2, size=3, twin="-b")
        s.tenants.create("team-a", "api", "AAAA", series=3, size=12, twin="")
        s.bridge.ignore_writes(5)
        s.time.wait(40)
        s.provider.lag(20)
        s.tenants.delete("dns/api-txt")
        s.time.wait(15)
        s.owner.allow("mail")
        s.time.wait(1500)
        s.tenants.delete("team-b/shop-a")
        s.time.wait(60)
        assert not answers(s, "shop", "A")


def test_what_appears_after_a_deletion_is_not_ours_because_of_an_earlier_unanswered_write() -> None:
    with Simulation("bridge", deletes_zones=True) as s:
        s.tenants.create("team-a", "mail", "AAAA", series=3, size=12, twin="")
        s.time.wait(800)
        s.machine.kill_at("write", after=False, skip=1, down_for=1)
        s.bridge.break_write(after=1000)
        s.stranger.write("put", "mail", "AAAA", series=9, new_version=True)
        s.owner.ask_for_comparison()
        s.provider.apply_late(90)
        s.time.wait(0.3)
        s.tenants.delete("team-a/mail-aaaa")
        s.time.wait(800)
        assert len(answers(s, "mail", "AAAA")) == 12


def test_the_listed_record_is_put_back_if_a_stranger_replaced_it_just_before_a_failed_change_of_type() -> None:
    with Simulation("bridge") as s:
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(60)
        s.provider.lose_answer()
        s.tenants.replace("team-a/www-cname", "A", series=1, pause=0.02)
        s.time.wait(0.3)
        s.stranger.write("put", "www", "CNAME", series=9, new_version=True)
        s.time.wait(40)
        assert answers(s, "www", "CNAME") == ["host-1-1.example.net"]


def test_refused_edits_keep_their_records_at_a_provider_that_deletes_first() -> None:
    with Simulation("bridge") as s:
        s.bridge.delete_first()
        s.tenants.create("team-a", "api", "A")
        publish(s)
        s.owner.pause()
        s.time.wait(15)
        s.bridge.reject_edits(200)
        for claim in s.claims:
            s.tenants.edit(claim, series=2)
        s.time.wait(15)
        s.owner.resume()
        s.time.wait(100)
        assert answers(s, "www", "A") == answers(s, "api", "A") == ["192.0.1.1"]


def test_a_failed_repair_proves_nothing_for_a_new_record_set_of_the_same_name() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.provider.refuse("www", 200)
        s.stranger.write("put", "www", "A")
        s.owner.ask_for_comparison()
        s.time.wait(40)
        s.tenants.recreate(WWW, "www", retain=True)
        s.time.wait(400)
        assert answers(s, "www", "A") == ["192.0.9.1"]


@pytest.mark.parametrize(("type_", "target"), [("CNAME", "host-1-1.example.net"), ("NS", "ns-1-1.example.net")])
def test_a_target_that_lost_its_final_dot_gets_it_back(type_: str, target: str) -> None:
    with Simulation("bridge") as s:
        s.bridge.keep_dots()
        s.tenants.create("dns", "www", type_)
        s.time.wait(60)
        assert answers(s, "www", type_) == [target]

        s.bridge.drop_dots("www", type_)
        assert answers(s, "www", type_) != [target]
        s.machine.kill("engine")
        s.time.wait(700)
        assert answers(s, "www", type_) == [target]
