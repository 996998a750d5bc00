"""Faults of followers that are not mended yet. Each has a row in docs/reference/edge-cases.md."""


from tests.simulation.followers.helpers import equal_pair
from tests.simulation.helpers import WWW
from tests.simulation.world.terminal import Terminal


def test_a_record_that_was_deleted_after_the_backup_does_not_come_back_at_the_follower() -> None:
    with equal_pair("www") as s:
        s.etcd.back_up()
        s.tenants.delete(WWW)
        s.etcd.roll_back(raises_revision=True)
        s.etcd.mark()
        s.time.wait(120)
        s.etcd.apply_manifests()
        s.time.wait(120)
        terminal = Terminal(s.world)
        assert "comes first" in terminal.run("restore", "--yes").err
        assert "kubectl delete recordset copy-www-a-" in terminal.run("restore", "--yes").err
        s.follower.delete_copy("www")
        assert terminal.run("restore", "--yes").status == 0


def test_a_deleted_copy_comes_back_while_the_leaders_provider_refuses_an_edit() -> None:
    with equal_pair("www") as s:
        s.provider.refuse("www", 5)
        s.tenants.edit(WWW, series=2)
        s.time.wait(30)
        s.follower.delete_copy("www")


def test_an_override_that_is_taken_back_during_a_freeze_deletes_no_copy() -> None:
    with equal_pair("www") as s:
        s.owner.pause()
        s.time.wait(20)
        s.follower.override("team-a", "www", "A")
        s.time.wait(20)
        s.follower.tenants.delete("team-a/www-a-f")
        s.time.wait(20)
        s.owner.resume()


def test_a_record_set_behind_the_held_deletion_of_a_copy_has_a_conflict() -> None:
    with equal_pair("www", "api", "mail") as s:
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.owner.confirm()
        s.time.wait(100)
        s.follower.override("team-b", "mail", "A")
