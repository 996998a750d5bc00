"""Stories about records that dnsapi takes over from others."""

from tests.simulation.helpers import answers, repeated_everywhere, status
from tests.simulation.simulation import Simulation


@repeated_everywhere
def test_a_record_that_has_changed_since_the_last_comparison_is_not_adopted(provider: str) -> None:
    with Simulation(provider) as s:
        s.owner.allow_adoption(allowed=True)
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.time.wait(800)
        s.machine.delay_watch("core", "RecordSet", 1)
        s.tenants.adopt("team-a", "www", "A")
        s.stranger.write("edit", "www", "A", series=3)
        s.time.wait(800)
        assert (answers(s), status(s).partition(":")[0]) == (["192.0.3.1"], "ExternalResourceMismatch")


def test_a_change_of_an_earlier_record_set_with_the_same_name_spares_no_adoption_its_read() -> None:
    with Simulation("no-promises") as s:
        s.tenants.create("team-a", "mail", "AAAA", size=12)
        s.tenants.create("dns", "shop", "CNAME", size=3)
        s.tenants.create("team-a", "mail", "A", size=2)
        s.machine.kill_at("write", after=False, skip=1, down_for=700)
        s.time.wait(15)
        s.stranger.write("put", "shop", "CNAME")
        s.machine.kill_at("write", after=False, skip=0, down_for=40)
        s.tenants.delete("dns/shop-cname")
        s.machine.kill("engine", down_for=1)
        s.time.wait(40)
        s.tenants.adopt("dns", "shop", "CNAME")
        s.time.wait(60)
        assert status(s, "dns/shop-cname").startswith("Programmed")


def test_an_adoption_reads_its_name_although_its_lost_change_is_still_stored() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(30)
        s.stranger.write("put", "shop", "A", series=2)
        s.time.wait(60)
        s.provider.lose_call("write")
        s.tenants.take_over("dns/shop-a")
        s.time.wait(5)
        s.owner.pause()  # the change stays stored, and is not sent again
        s.time.wait(35)
        s.stranger.write("put", "shop", "A", series=3)
        s.tenants.edit("dns/shop-a", series=2)
        s.time.wait(5)
        assert not status(s, "dns/shop-a").startswith("Programmed")


def test_a_read_that_began_for_another_record_set_does_not_serve_an_adoption() -> None:
    with Simulation("rfc2136") as s:
        s.owner.allow_adoption(allowed=True)
        s.tenants.create("dns", "shop", "A", series=3, size=12)
        s.tenants.create("dns", "shop", "TXT", twin="-b")
        s.stranger.write("put", "shop", "A", new_version=False)
        s.time.wait(7200)
        s.tenants.move("dns/shop-txt-b", "team-a")
        s.tenants.edit("dns/shop-a", series=3, size=1, ttl=300)
        s.time.wait(5)
        assert status(s, "team-a/shop-txt").startswith("Programmed")


def test_a_value_that_a_lagging_read_hid_from_an_adoption_is_drift() -> None:
    with Simulation("route53") as s:
        s.tenants.create("dns", "api", "AAAA", series=2, size=3, twin="-b")
        s.time.wait(15)
        s.provider.lag(200)
        s.tenants.move("dns/api-aaaa-b", "team-a")
        s.tenants.create("team-b", "api", "A", series=1, size=3, twin="-b")
        s.time.wait(1)
        s.stranger.write("add", "api", "AAAA", series=1, new_version=True)


def test_the_list_of_marked_records_follows_a_removal_of_markers_at_once() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(5)
        s.owner.allow_adoption(allowed=True)
        s.external_dns.publish("blue", "shop", "TXT", series=1)
        s.stranger.write("put", "shop", "AAAA", series=9)
        s.provider.lose_answer()
        s.tenants.take_over("team-b/shop-aaaa", owner="green", overwrite=True, preview=False, series=2, size=1)
        s.tenants.take_over("team-a/mail-aaaa", owner="green", overwrite=True, preview=True, series=9, size=2)
        s.time.wait(40)
        s.owner.remove_markers("blue")
        s.provider.refuse("shop", 200)
        s.stranger.write("delete-one", "shop", "AAAA", series=9, new_version=True)
        s.tenants.end_preview("team-a/mail-aaaa")
        s.time.wait(0.3)
        s.external_dns.publish("blue", "shop", "A", series=1, typed=False)
