"""A follower of the parent has a copy of the child's DS."""

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.engine.adapter import RecordKey
from tests.simulation.dnssec.objects import PARENT, key
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import HOUR, DnssecSimulation
from tests.simulation.world.records import CHILD_DOMAIN, DOMAIN


def test_a_child_signs_until_the_follower_of_its_parent_has_removed_the_ds() -> None:
    with DnssecSimulation(PLAIN, protected=True) as s:
        spec = {"domainName": DOMAIN, "zoneClassRef": {"name": PARENT}, "protection": {}, "follows": {"name": PARENT}}
        s.world.apply(ZONES, "follower", spec)
        ds = s.secure()

        def copied() -> set[str]:
            records = s.world.provider.zones[s.objects.zone_id("follower")].records
            return {each.value.lower() for each in records.get(RecordKey(CHILD_DOMAIN, "DS"), ())}

        s.world.annotate(ZONES, key("follower"), "paused", "true")
        s.blue.ask("Unsigned")
        s.time.wait(HOUR)
        assert (s.ds, copied(), s.state()) == (set(), ds, "Leaving RemainingDS")
        s.world.annotate(ZONES, key("follower"), "paused", None)
        s.until("Leaving CachedDS")
        s.rest()
        assert (copied(), s.state()) == (set(), "Unsigned")
        s.blue.ask("Signed")
        s.rest()
        assert copied() == s.ds != set()
