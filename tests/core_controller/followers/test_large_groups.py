"""The work for the copies of a routing group."""

from core_controller.followers.plan import plan_name
from core_controller.followers.snapshot import NameFacts
from libdnsapi.api.dns.recordset import RecordSet
from tests.core_controller.followers.pairs import entry, pair
from tests.growth import MOST_GROWTH, Work, measure_growth


def test_the_comparison_of_a_group_grows_only_with_its_members() -> None:
    zones = pair("route53", "route53")

    def prepare(size: int) -> Work:
        members = [{"setIdentifier": f"m{number}", "options": {"weight": 1}} for number in range(size)]
        originals = tuple(entry(f"team/{member['setIdentifier']}", **member) for member in members)
        bodies = [decision.write.body for decision in plan_name(zones, NameFacts("www", originals))]
        copies = [
            RecordSet.model_validate(body | {"metadata": body["metadata"] | {"generation": 1}}) for body in bodies
        ]
        entries = {copy.key: entry(str(copy.key), **member) for copy, member in zip(copies, members, strict=True)}
        facts = NameFacts("www", originals, entries, tuple(copies))

        def compare() -> None:
            assert plan_name(zones, facts) == [(None, None)] * size

        return compare

    assert measure_growth(prepare, 10) < MOST_GROWTH
