"""An override is compared with an original that cannot be copied."""

import pytest

from core_controller.followers.plan import plan_name
from core_controller.followers.snapshot import Entry, NameFacts
from core_controller.zoneunit.indexes.follower_findings import Difference
from libdnsapi.api.dns.recordset import RecordSet
from tests.core_controller.followers.pairs import CNAME, EDITED, PROXIED, alias, entry, pair

TXT = {"type": "TXT", "a": None, "txt": {"values": ["v=spf1 -all"]}}


def azure(name: str) -> dict:
    return {"a": None, "options": {"alias": {"resourceID": f"/subscriptions/1/publicIPAddresses/{name}"}}}


def group(blue: int, green: int) -> list[Entry]:
    return [
        entry("team/blue", setIdentifier="blue", options={"weight": blue}),
        entry("team/green", setIdentifier="green", options={"weight": green}, **EDITED),
    ]


def differences(originals: list[Entry], fields: dict, token: str = "", *, private: bool = False) -> list[Difference]:
    zones, own = pair(private=private), entry("team/own", **fields)
    metadata = {"namespace": "team", "name": "own", "annotations": {"dns.appthrust.io/replaces": token}}
    claim = RecordSet.model_validate({"metadata": metadata, "spec": zones.pair.copy_of(own.item).to_json()})
    facts = NameFacts("www", tuple(originals), {own.item.key: own}, (claim,))
    return [found for found, _ in plan_name(zones, facts) if found]


@pytest.mark.parametrize(
    ("originals", "override", "certain"),
    [
        ([entry(**alias("Example.net."))], CNAME, []),
        ([entry(**alias("dualstack.example.net."))], CNAME, []),
        ([entry(**alias("dualstack.example.net."), type="AAAA")], CNAME, [True]),
        ([entry(**alias())], CNAME, [True]),
        ([entry(**alias())], {}, [False]),
        ([entry(**azure("shop"))], {}, [False]),
        ([entry(**PROXIED)], {}, []),
        ([entry(**PROXIED)], EDITED, [False]),
        (group(1, 1), {}, []),
        (group(0, 0), {}, []),
        (group(0, 1), {}, [True, True]),
    ],
)
def test_an_override_is_equal_only_with_the_originals_targets(originals: list, override: dict, certain: list) -> None:
    assert [one.is_certain for one in differences(originals, override)] == certain
    assert differences(originals, override, private=True) == []


@pytest.mark.parametrize(
    ("old", "new"), [(alias(), alias("new.example.net.")), (azure("old"), azure("new")), (PROXIED, PROXIED | EDITED)]
)
def test_an_accepted_override_is_equal_until_the_original_changes(old: dict, new: dict) -> None:
    (found,) = differences([entry(**old)], CNAME)
    token = found.warning.rpartition("=")[2]
    assert token not in found.cause
    assert [len(differences([entry(**one)], CNAME, token)) for one in (old, new)] == [0, 1]


@pytest.mark.parametrize("private", [False, True])
def test_a_record_that_an_existing_override_hides_differs(private: bool) -> None:
    (found,) = differences([entry(**alias("example.net.")), entry("team/spf", **TXT)], CNAME, private=private)
    assert (found.record, found.cause) == ("www TXT", "hidden by RecordSet team/own")
