"""Stories about a DS record that waits for its delegation."""

from tests.simulation.helpers import answers, publish, status
from tests.simulation.simulation import Simulation


def test_a_ds_that_waits_for_its_delegation_does_not_take_the_name_from_a_cname_at_cloudflare() -> None:
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.tenants.create("team-a", "shop", "DS", series=1, size=1, twin="-b")
        s.tenants.create("team-a", "shop", "CNAME", series=3, size=3, twin="")
        s.time.wait(90)
        s.tenants.replace("team-a/shop-cname", "CNAME", series=1, pause=15)


def test_a_ds_that_waits_says_so_at_once_also_in_a_bulk() -> None:
    with Simulation("rfc2136") as s:
        for type_ in ("NS", "DS"):
            s.tenants.create("dns", "shop", type_)
        s.time.wait(60)
        for number in range(30):
            s.tenants.create("dns", f"host-{number}", "A")
        s.tenants.create("dns", "lab", "DS")
        s.tenants.delete("dns/shop-ns")
        s.time.wait(15)
        assert "Waiting for an NS record" in status(s, "dns/lab-ds")
        assert "Waiting for an NS record" in status(s, "dns/shop-ds")


def test_a_new_ds_waits_while_the_deletion_of_its_ns_is_held() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "shop", "NS")
        publish(s, "www", "api")
        s.tenants.delete(*s.claims)
        s.time.wait(15)
        s.tenants.create("dns", "shop", "DS")
        s.time.wait(90)
        assert "Waiting for an NS record" in status(s, "dns/shop-ds")
        assert (len(answers(s, "shop", "NS")), answers(s, "shop", "DS")) == (1, [])


def test_a_new_ds_waits_while_the_deletion_of_its_ns_is_paused() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "shop", "NS")
        s.time.wait(60)
        s.owner.pause()
        s.tenants.replace("dns/shop-ns", "DS")
        s.time.wait(90)
        assert "Waiting for an NS record" in status(s, "dns/shop-ds")
