"""Steps and findings of the short stories."""

from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation


def test_an_old_token_confirms_nothing() -> None:
    with Simulation("route53", most_deletions=1) as s:
        publish(s, "www", "api", "mail")
        for going in ([WWW, "team-a/api-a"], ["team-a/mail-a"]):
            s.tenants.delete(*going)
            s.time.wait(30)
        s.owner.confirm_old()
        s.time.wait(60)
        assert s.world.judge.objects.confirmed - {""}
        assert answers(s, "mail") == ["192.0.1.1"]


def test_a_proxied_record_keeps_its_options_through_an_edit_and_a_move() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www")
        s.tenants.set_options(WWW, proxied=True, tags=["team:a"])
        s.tenants.edit(WWW, series=2)
        s.time.wait(30)
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(30)
        (record,) = s.world.zone.records.values()
        assert (record.value, dict(record.routing)) == ("192.0.2.1", {"proxied": True, "tags": ("team:a",)})
        assert status(s, "team-b/www-a").startswith("Programmed")


def test_a_delay_ends_although_another_namespace_has_nothing_to_adopt() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.stranger.write("delete", "www", "A")
        s.stranger.write("put", "www", "CNAME")
        s.tenants.adopt("team-b", "www", "CNAME")
        s.stranger.write("delete", "www", "CNAME")
        s.stranger.imitate(WWW)
        s.tenants.delete(WWW)
        s.time.wait(290)
        assert answers(s) == ["192.0.1.1"]
        s.time.wait(60)
        assert answers(s) == []


def test_an_adoption_that_lacked_permission_succeeds_when_the_zone_gives_it() -> None:
    with Simulation("bridge") as s:
        publish(s, "www")
        s.tenants.move(WWW, "team-b")
        s.time.wait(1)
        s.owner.allow_adoption(allowed=True)
        s.time.wait(30)
        assert status(s, "team-b/www-a").startswith("Programmed")
