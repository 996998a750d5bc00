"""A plan says what it means for signing, and for the chain between parent and child."""

from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from kubectl_dns.shared.plans.dnssec import (
    DELAYED,
    DELETED,
    DS_GOES,
    DS_REMOVED,
    DS_STAYS,
    EFFECTS,
    INSECURE,
    NO_STATE,
    NS_WAITS,
    REMOVED,
    UNFIT,
    UNWATCHED,
)
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, DS_REMOVED_ANNOTATION
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.manifests import PRIVATE_CLASS, planned
from tests.kubectl_dns.dnssec_zones import DS, LAB, NO_DS, NS, OTHER_KEY, RIGHT, WRONG, child, fixed
from tests.kubectl_dns.memory_cluster import PUBLIC, SHARED_CLASS, MemoryCluster, claim
from tests.kubectl_dns.teams import TeamCluster

SIGNED, UNSIGNED = (changed(PUBLIC, spec__dnssec={"state": state}) for state in ("Signed", "Unsigned"))
WATCHED, PROTECTED = changed(PUBLIC, spec__dnssec={}), changed(PUBLIC, spec__protection={})
NEW = child(metadata__name="new", status__nameServers=["ns.example.net"], status__dnssec__keys=[OTHER_KEY])
MOVED_NS, MOVED_DS = changed(NS, spec__ns__fromZone__name="new"), changed(DS, spec__rdata__fromZone__name="new")
IN_PARENT, IN_CHILD = (
    claim("a", metadata__namespace="dns", spec__name="www.lab"),
    claim("b", "lab", metadata__namespace="dns"),
)
EXPOSED, PRIVATE, SHARED = INSECURE.format("example.com", LAB), NO_STATE.format("private"), NO_STATE.format("shared")
NOTES = (*EFFECTS.values(), REMOVED, PRIVATE, SHARED, UNWATCHED, UNFIT, DELAYED, NS_WAITS, DS_STAYS, EXPOSED)
Case = tuple[list[Document], list[Document], list[Document], list[str]]
"""The objects that stay, the old and the new ones, and the notes."""
IN_FILES: list[Case] = [
    ([], [PUBLIC], [SIGNED], [EFFECTS["Signed"]]),
    ([], [SIGNED], [UNSIGNED], [EFFECTS["Unsigned"]]),
    ([], [PUBLIC], [WATCHED], [EFFECTS[None]]),
    ([], [SIGNED], [PUBLIC], [REMOVED]),
    ([], [SIGNED], [changed(SIGNED, spec__protection={})], []),
    ([SHARED_CLASS], [PUBLIC], [SIGNED], [SHARED]),
    ([changed(PRIVATE_CLASS, metadata=SHARED_CLASS["metadata"])], [PUBLIC], [SIGNED], [PRIVATE]),
    ([PUBLIC, child(spec__dnssec=ABSENT, status__dnssec=ABSENT), NS], [], [DS], [UNWATCHED]),
    ([PROTECTED, child(), NS], [DS], [], [DELAYED]),
    ([PROTECTED, child(), NS], [DS], [changed(DS, metadata__name="renamed")], []),
    ([PROTECTED, child(), NS], [changed(DS, metadata__annotations={DELETION_POLICY_ANNOTATION: "Immediate"})], [], []),
    ([PUBLIC, child(), NS], [DS], [], []),
    ([PUBLIC, child(), NEW, DS], [NS], [MOVED_NS], [NS_WAITS, DS_STAYS]),
    ([PUBLIC, child(), NEW], [NS, DS], [MOVED_NS, MOVED_DS], [NS_WAITS]),
    ([PUBLIC, child(), NEW], [NS, DS], [MOVED_NS], [NS_WAITS]),
    ([PUBLIC, child(), NEW], [NS], [MOVED_NS], []),
    ([PUBLIC, child(), fixed(WRONG)], [NS], [changed(NS, spec__ttl=77)], []),
    ([SIGNED, child()], [], [NS], [EXPOSED]),
    ([SIGNED, child("Unsigned")], [], [NS, DS], [EXPOSED]),
    ([SIGNED, child(spec__dnssec={"state": "Signed"})], [], [NS, DS], []),
    ([SIGNED, child("Unsigned"), NS], [IN_PARENT], [IN_CHILD], [EXPOSED]),
    ([PUBLIC, child("Unsigned")], [IN_PARENT], [NS, IN_CHILD], []),
]
IN_STATUSES: list[Case] = [
    ([PUBLIC, child(), NS], [], [fixed(WRONG)], [UNFIT]),
    ([PUBLIC, child(), NS], [], [fixed(RIGHT.upper())], []),
    ([PUBLIC, child("Unknown"), NS], [], [fixed(WRONG)], []),
    ([PUBLIC, child(), fixed(RIGHT)], [], [NS], []),
    (
        [PUBLIC, child(), NEW, DS],
        [NS],
        [changed(NS, spec__ns={"nameServers": ["ns.example.net"]})],
        [NS_WAITS, DS_STAYS],
    ),
    (
        [changed(PUBLIC, status__childZones=[{"domainName": LAB, "dnssec": {"ds": [WRONG]}}]), child()],
        [],
        [NS],
        [NS_WAITS, DS_STAYS],
    ),
    ([PROTECTED, child("Unsigned"), NS], [NO_DS], [], []),
]


def written(objects: list[Document]) -> list[Document]:
    return [{name: value for name, value in one.items() if name != "status"} for one in objects]


@pytest.mark.parametrize("case", IN_FILES)
def test_the_files_show_what_a_change_means(tmp_path: Path, case: Case) -> None:
    same, old, new, said = case

    ended = planned(tmp_path, written(same + new), written(same + old))

    assert (ended.status, [one for one in NOTES if one in ended.out]) == (0, said), ended


@pytest.mark.parametrize("case", IN_FILES + IN_STATUSES)
def test_a_cluster_shows_it_for_objects_outside_the_files(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, case: Case
) -> None:
    same, old, new, said = case
    MemoryCluster(monkeypatch, changed(SHARED_CLASS, spec__parameters={}), *same, *old)
    for name, objects in {"old": old, "new": new or same}.items():
        (tmp_path / name).write_text(yaml.safe_dump_all(written(objects)))

    ended = called("plan", "-f", tmp_path / "new", "--old", tmp_path / "old", "--namespace=dns")

    assert (ended.status, [one for one in NOTES if one in ended.out]) == (0, said), ended


@pytest.mark.parametrize(
    ("new", "old", "said"),
    [
        ([PUBLIC, child(), changed(DS, spec__name="other")], [], "spec.rdata.fromZone: Zone dns/lab has the domain"),
        ([PUBLIC, NS, DS], [PUBLIC, child(), NS, DS], "The DS record of RecordSet dns/ds is withdrawn"),
        ([changed(DS, spec__rdata__fromZone="lab")], [], "for a DS, {fromZone: {name: ZONE}}"),
        ([changed(PUBLIC, spec__dnssec=True)], [], "write dnssec: {state: Signed}"),
        ([PUBLIC, NEW, MOVED_NS, DS], [changed(PUBLIC, spec__dnssec=1), changed(DS, spec__rdata=1)], REMOVED),
    ],
)
def test_a_message_names_the_right_field_and_type(
    tmp_path: Path, new: list[Document], old: list[Document], said: str
) -> None:
    assert said in planned(tmp_path, written(new), written(old)).out


WAITING = {"type": "Accepted", "status": "Unknown", "reason": "ZoneNotResolved", "message": "", "observedGeneration": 1}
ORPHAN = changed(NS, status={"conditions": [WAITING], "zone": {"ref": {"namespace": "dns", "name": "public"}}})


@pytest.mark.parametrize(
    ("stored", "old", "new", "result"),
    [
        ([PUBLIC, child(), NS], [], [PUBLIC, fixed(WRONG)], (0, UNFIT)),
        ([PUBLIC, child(), NS, DS], [DS], [NS], (0, DS_GOES)),
        ([PUBLIC, child()], [child()], [PUBLIC], (0, DELETED)),
        ([UNSIGNED], [], [changed(UNSIGNED, metadata__annotations={DS_REMOVED_ANNOTATION: "ds-1"})], (0, DS_REMOVED)),
        ([PUBLIC, ORPHAN], [], [NS, child()], (0, "+ Zone dns/lab")),
        ([PUBLIC, ORPHAN], [], [NS], (1, "Zone dns/lab does not exist")),
    ],
)
def test_the_rights_in_one_namespace_are_enough_to_see_the_risky_steps(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, stored: list, old: list, new: list, result: tuple[int, str]
) -> None:
    TeamCluster(monkeypatch, changed(SHARED_CLASS, spec__parameters={}), *stored, team="dns")
    for name, objects in {"old": old, "new": new}.items():
        (tmp_path / name).write_text(yaml.safe_dump_all(written(objects)))

    ended = called("plan", "-f", tmp_path / "new", "--old", tmp_path / "old", "--namespace=dns")

    assert (ended.status, result[1] in ended.out) == (result[0], True), ended


def test_a_type_and_a_state_of_a_later_release_end_no_plan(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    later = changed(IN_PARENT, spec__type="LATER", spec__a=ABSENT, spec__rdata={"values": ["1"]})
    MemoryCluster(monkeypatch, PROTECTED, later)
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: True)
    new = [changed(PROTECTED, spec__dnssec={"state": "Later"}), changed(later, metadata__name="b", spec__name="b")]
    for name, objects in {"old": [later], "new": new}.items():
        (tmp_path / name).write_text(yaml.safe_dump_all(written(objects)))

    ended = called("plan", "-f", tmp_path / "new", "--old", tmp_path / "old", "--namespace=dns")

    assert (ended.status, ended.out.count(" LATER "), "stays at least 5m" in ended.out) == (0, 2, True), ended


def test_a_plan_advises_no_spec_dnssec_for_a_child_whose_provider_reports_no_keys(tmp_path: Path) -> None:
    at_azure = child(spec__dnssec=ABSENT, status__dnssec=ABSENT, spec__provider__name="azure.dns.appthrust.io")
    staying = [PUBLIC, at_azure, NS]

    said = " ".join(planned(tmp_path, [*staying, DS], staying).out.split())

    assert "Write the DS into spec.rdata.values instead." in said
    assert UNWATCHED not in said
