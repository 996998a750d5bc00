"""Which names a change makes the engine look at again, and which hosts a wildcard has to look at."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from libdnsapi.dns.wildcards import find_ended_wildcard
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.hosts import HostIndex, Records


def records(types_by_name: dict[str, str]) -> Records:
    found = {}
    for name, types in types_by_name.items():
        found[name] = tuple(RecordSet(RecordKey(name, type_), 60, ("x",)) for type_ in types.split())
    return found


ZONE = records(
    {
        "z": "NS",
        "*.z": "A",
        "_verify.shop.z": "TXT",
        "*.red.z": "A",
        "mail.red.z": "MX",
        "blue.z": "A",
        "mail.blue.z": "MX",
    }
)


@pytest.mark.parametrize(
    ("change", "affected"),
    [
        ({"*.green.z": "A"}, set()),
        ({"z": "NS TXT"}, {"z"}),
        ({"blue.z": "A AAAA"}, set()),
        ({"*.z": ""}, {"*.z", "_verify.shop.z"}),
        ({"*.red.z": "A AAAA"}, {"*.red.z", "mail.red.z"}),
        ({"mail.red.z": "MX TXT"}, {"*.red.z", "mail.red.z"}),
        ({"*.red.z": ""}, {"*.z", "*.red.z", "mail.red.z"}),
        ({"blue.z": ""}, {"*.z", "mail.blue.z"}),
    ],
    ids=str,
)
def test_a_change_marks_only_the_names_that_it_can_affect(change: dict[str, str], affected: set[str]) -> None:
    assert HostIndex(ZONE).note_read(ZONE, records(change)) == affected


@pytest.mark.parametrize(("wildcard", "hosts"), [("*.z", ["shop.z"]), ("*.red.z", ["mail.red.z"]), ("*.green.z", [])])
def test_a_wildcard_looks_only_at_the_hosts_in_its_reach(wildcard: str, hosts: list[str]) -> None:
    assert list(HostIndex(ZONE).find_in_reach(wildcard, ZONE)) == hosts


def list_losses(zone: Records) -> set[tuple[str, str, str]]:
    """Return each wildcard with a host that it has lost, and a name that is the cause."""

    def types_at(name: str) -> list[str]:
        return [record_set.key.type for record_set in zone.get(name, ())]

    losses = set()
    for host, names in HostIndex(zone).names.items():
        if wildcard := find_ended_wildcard(host, types_at):
            losses.update((wildcard, host, name) for name in names)
    return losses


NAMES = ["z", "*.z", "a.z", "*.a.z", "b.a.z", "*.b.a.z", "c.b.a.z", "_x.c.b.a.z", "_x.a.z", "e.d.z"]
READS = st.dictionaries(st.sampled_from(NAMES), st.sampled_from(["", "A", "TXT", "NS"]))


@given(st.lists(READS, max_size=6))
def test_each_name_whose_warning_changes_is_read_or_marked(reads: list[dict[str, str]]) -> None:
    index = HostIndex()
    old: Records = {}
    for found in map(records, reads):
        new = {name: record_sets for name, record_sets in {**old, **found}.items() if record_sets}

        looked_at = index.note_read(old, found) | found.keys()

        for wildcard, _, name in list_losses(old) ^ list_losses(new):
            assert {wildcard, name} <= looked_at
        for wildcard, host, _ in list_losses(new):
            assert host in index.find_in_reach(wildcard, new)
        assert index.names == HostIndex(new).names
        old = new


def test_the_names_of_roles_and_receipts_are_kept_apart_from_the_other_names_about_the_apex() -> None:
    role, page = "_dnsapi-active-main.z", "_dnsapi-active-_0d6e4079-0.z"
    zone = records({role: "TXT", **{f"s{number}._domainkey.z": "TXT" for number in range(100)}})
    index = HostIndex(zone)
    assert index.active_passive_names == {role}
    index.note_read(zone, records({role: "", page: "TXT"}))
    assert index.active_passive_names == {page}
