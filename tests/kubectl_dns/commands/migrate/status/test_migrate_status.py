"""`migrate status` and `migrate remove-markers` against a cluster in memory whose time passes only in their pauses."""

import json
import re
import sys
import time
from collections.abc import Callable
from typing import Any

import click
import pytest

from kubectl_dns.commands.migrate.progress.results import Result, rows
from kubectl_dns.objects.ledgers import LedgerReader
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.codes import Codes
from libdnsapi.api import names
from libdnsapi.api.dns.fields.marker_report import MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL, PIPELINE_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.rights import READ, Right
from tests.kubectl_dns.connection.stores import ComputedStore, DictionaryStore

Document = dict[str, Any]
LIST, REMOVE = names.LIST_MARKERS_ANNOTATION, names.REMOVE_MARKERS_ANNOTATION
OLD = {"unmanaged": [{"name": "old.example.com", "type": "A"}], "unmanagedCount": 1}


def condition(type_: str, reason: str) -> Document:
    holds = reason in {"Accepted", "Programmed", "ProviderInitialized"}
    return {"type": type_, "status": str(holds), "reason": reason, "message": "why", "observedGeneration": 1}


def record_set(name: str, reason: str, pipeline: str = "ClusterDNSProvider/main") -> Document:
    refused = reason in {"NotAllowedByZone", "RecordSetConflict"}
    said = [("Accepted", reason)] if refused else [("Accepted", "Accepted"), ("Programmed", reason)]
    spec = {"name": name, "type": "A", "zoneRef": {"namespace": "dns", "name": "z"}, "adoption": {"marker": {}}}
    spec["adoption"]["preview"] = reason != "Programmed"
    metadata = {"namespace": "app", "name": name, "generation": 1, "annotations": {PIPELINE_ANNOTATION: pipeline}}
    metadata["labels"] = {MANAGED_BY_LABEL: MANAGED_BY}
    return {"metadata": metadata, "spec": spec, "status": {"conditions": [condition(*each) for each in said]}}


class World(Connection):
    """One pipeline with one Zone. The controllers act during each pause of the command."""

    def __init__(self) -> None:
        self._written = DictionaryStore()
        computed = ComputedStore(
            self._written,
            clusterdnsproviders=lambda: [self.pipeline],
            zones=self._list_zones,
            zoneunits=lambda: self.units,
            recordsets=lambda: self.record_sets,
        )
        super().__init__(computed, writable=["zones"])
        self.settle = self._share_annotations
        self.seconds = 0.0
        zones = [{"ref": {"namespace": "dns", "name": "z"}, "domainName": "example.com"}]
        self.pipeline: Document = {
            "metadata": {"name": "main", "generation": 1},
            "spec": {"takeOver": {"txtOwnerId": "prod"}, "preview": True},
            "status": {"zones": zones, "conditions": [condition("Ready", "ProviderInitialized")]},
        }
        self.annotations = {names.ALLOW_ADOPTION_ANNOTATION: "true"}
        self.zone: Document = {"metadata": {"namespace": "dns", "name": "z", "annotations": self.annotations}}
        self.record_sets = [record_set("www", "WouldAdopt"), record_set("x", "WouldCreate", "DNSProvider/app/main")]
        self.units: list[Document] = []
        self.markers: Document = {"count": 2}
        self.more_status: Document = {}
        self.more_zones: dict[str, Document] = {}
        """By name: how their status differs. They share the annotations of the first one."""
        self.act: Callable[[], None] = self.answer

    def answer(self) -> None:
        status = {"handledReconcileRequest": self.annotations.get(names.RECONCILE_REQUEST_ANNOTATION)}
        removes = REMOVE in self.annotations
        if removes and "heldDeletions" not in self.more_status:
            self.markers["count"] = max(self.markers["count"] - 1, self.markers.get("keptCount", 0))
        if request := self.annotations.get(REMOVE) or self.annotations.get(LIST):
            report = {"request": request, "removing": removes or None, **self.markers}
            status["markers"] = MarkerReport.model_validate(report, extra="forbid").to_json()
        self.zone["status"] = status | self.more_status

    def sleep(self, seconds: float) -> None:
        self.seconds += seconds
        self.act()

    def _list_zones(self) -> list[Document]:
        zones = [self.zone]
        for name, status in self.more_zones.items():
            zones.append(changed(self.zone, metadata__name=name, status=self.zone.get("status", {}) | status))
        return zones

    def _share_annotations(self) -> None:
        _, zone = self._written.objects.popitem()
        self.annotations.clear()
        self.annotations.update(zone["metadata"]["annotations"])

    def switch(self) -> None:
        del self.pipeline["spec"]["preview"]
        self.record_sets = [record_set("www", "Programmed")]


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch) -> World:
    world = World()
    world.serve_commands(monkeypatch)
    monkeypatch.setattr(time, "sleep", world.sleep)
    monkeypatch.setattr(time, "monotonic", lambda: world.seconds)
    return world


def migrate(command: str, *arguments: str) -> Ended:
    return called("migrate", command, "main", "-n", "app", *arguments)


@pytest.mark.parametrize(
    ("reason", "result", "status"),
    [
        ("WouldAdopt", "TakenOver", 0),
        ("WouldCorrect", "Corrected", 0),
        ("WouldOverwrite", "Overwritten", 3),
        ("WouldCreate", "Created", 3),
        ("ExternalResourceNotMarked", "LeftToOwner", 0),
        ("ProviderConflict", "Blocked", 0),
        ("RecordSetConflict", "Blocked", 0),
        ("NotAllowedByZone", "Blocked", 0),
        ("Programmed", "Live", 2),  # an earlier pipeline published it, and the preview does not compare it
        ("ProviderChangeDeferred", "Held", 3),
        ("ProviderAccessDenied", "Unknown", 2),
        ("ProviderUnavailable", "Pending", 4),
    ],
)
def test_the_reason_decides_result_and_exit_status(world: World, reason: str, result: str, status: int) -> None:
    world.record_sets.append(record_set("api", reason))
    ended = migrate("status", "-o=json")

    results = {item["name"]: item["result"] for item in json.loads(ended.out)["items"]}
    assert (results, ended.status) == ({"api.example.com": result, "www.example.com": "TakenOver"}, status)
    assert LIST not in world.annotations


def test_an_omitted_name_has_its_object_and_the_remedy(world: World) -> None:
    world.markers |= OLD
    world.pipeline["status"]["omitted"] = [
        {"name": "old.example.com", "source": "DNSEndpoint/app/old", "cause": "invalid-values"}
    ]
    ended = migrate("status")

    assert "for DNSEndpoint/app/old. It stays as it is. (possible cause: invalid-values)" in ended.out
    assert "Correct or remove the value" in ended.err
    assert json.loads(migrate("status", "-o=json").out)["items"][0]["differences"] == ["invalid-values"]


def test_the_list_has_differences_unmanaged_records_and_the_next_step(world: World) -> None:
    world.record_sets.append(record_set("api", "WouldCorrect"))
    world.markers |= {**OLD, "unmanagedCount": 3}
    world.pipeline["status"]["conditions"][0]["message"] = "publishes into 1 Zones; a source is not read"
    ended = migrate("status")

    assert [" ".join(line.split()) for line in ended.out.splitlines()] == [
        "NAME TYPE RESULT DETAIL",
        "api.example.com A corrected, same answers why",
        "old.example.com A no longer managed It has the marker, but no object requests this name. It stays as it is.",
        "www.example.com A taken over as it is",
    ]
    assert "a source is not read" in ended.err
    for text in ("3 no longer managed", "2 more records", "would change no answer", "patch clusterdnsprovider main"):
        assert text in ended.err


def test_the_printed_switch_reaches_the_same_cluster_and_shows_no_token(world: World) -> None:
    del world
    last = migrate("status", "--context=prod", "--token=secret").err.splitlines()[-1]

    assert last.endswith("""--type=merge -p '{"spec":{"preview":null}}' --context=prod '--token=<AS_BEFORE>'""")


def test_a_status_that_comes_after_the_answer_of_the_zone_counts(world: World) -> None:
    def late() -> None:
        world.answer()
        world.record_sets = [record_set("www", "WouldOverwrite" if world.seconds >= 3 else "WouldAdopt")]

    world.act = late
    assert migrate("status").status == 3


def not_ready(world: World) -> None:
    world.pipeline["status"]["conditions"] = [condition("Ready", "AuthFailed")]


def without_permission(world: World) -> None:
    world.annotations.clear()
    world.record_sets.append(record_set("api", "NotAllowedByZone"))


def old_controller(world: World) -> None:
    world.more_status["markers"] = None


@pytest.mark.parametrize(
    ("arrange", "status", "text"),
    [
        (not_ready, 2, "is not Ready: AuthFailed: why"),
        (without_permission, 2, "cannot be compared, such as api.example.com"),
        (old_controller, 2, "does not list its markers"),
        (lambda world: setattr(world, "rights", [Right(verbs=READ)]), 2, "may not read or annotate Zone dns/z"),
        (lambda world: world.markers.update(count=0, encryptedCount=2), 2, "seem to be encrypted"),
        (lambda world: setattr(world, "act", lambda: None), 4, "Timed out. Waiting for the comparison of 1 Zone"),
    ],
)
def test_where_it_cannot_tell_it_lists_what_it_can(
    world: World, arrange: Callable[[World], None], status: int, text: str
) -> None:
    arrange(world)
    ended = migrate("status")

    assert (ended.status, text in ended.err, "www.example.com" in ended.out) == (status, True, True), ended.err
    assert LIST not in world.annotations


@pytest.mark.parametrize(
    ("markers", "hint"),
    [({"count": 0, "otherOwners": ["default"]}, "markers there name: default"), ({"count": 2}, "Check txtPrefix")],
)
def test_settings_that_select_no_record_get_a_hint(world: World, markers: Document, hint: str) -> None:
    world.record_sets, world.markers = [record_set("www", "ExternalResourceNotMarked")], markers

    assert hint in migrate("status").err


@pytest.mark.parametrize(("command", "annotation"), [(["status"], LIST), (["remove-markers", "--yes"], REMOVE)])
def test_ctrl_c_takes_the_annotation_back(world: World, command: list[str], annotation: str) -> None:
    def interrupt() -> None:
        if annotation in world.annotations:
            raise KeyboardInterrupt
        world.answer()

    world.switch()
    world.act = interrupt

    assert (migrate(*command).status, {LIST, REMOVE} & world.annotations.keys()) == (130, set())


@pytest.mark.usefixtures("world")
@pytest.mark.parametrize("name", ["other", "app/main", "app/", "clusterdnsprovider/a/b"])
def test_a_pipeline_that_does_not_exist_is_named(name: str) -> None:
    ended = called("migrate", "status", name, "-n", "app")

    assert (ended.status, "found no " in ended.err) == (2, True)


def test_the_printed_removal_removes_the_markers(world: World) -> None:
    world.switch()
    world.markers |= OLD
    words = migrate("status", "--context=prod").err.splitlines()[-1].split()

    assert (words[-1], called(*words[2:], "--yes").status, world.markers["count"]) == ("--context=prod", 0, 0)


def test_markers_are_removed_after_the_consequences_were_named(world: World) -> None:
    world.switch()
    world.markers |= OLD
    ended = migrate("remove-markers", "--yes")

    assert (ended.status, ended.out.split(), world.markers["count"]) == (0, ["old.example.com", "A"], 0)
    for text in ("you cannot go back", "must be stopped", "2 markers removed", "no markers left"):
        assert text in ended.err
    assert not {LIST, REMOVE} & world.annotations.keys()


@pytest.mark.parametrize(
    ("arrange", "arguments", "status", "text"),
    [
        (lambda world: world.pipeline["spec"].update(preview=True), ["--yes"], 1, "is a preview"),
        (lambda world: world.pipeline["spec"].clear(), ["--yes"], 2, "has no spec.takeOver"),
        (
            lambda world: world.more_status.update(paused={"since": "2026-01-01T00:00:00Z"}),
            ["--yes"],
            1,
            "resume dns/z",
        ),
        (not_ready, ["--yes"], 2, "no removal was started"),
        (lambda _: None, [], 2, "without a terminal, use --yes"),
        (lambda _: None, ["--dry-run"], 0, "2 markers of the owner prod can be removed"),
    ],
)
def test_nothing_is_removed_unless_all_is_clear(
    world: World, arrange: Callable[[World], None], arguments: list[str], status: int, text: str
) -> None:
    world.switch()
    arrange(world)
    ended = migrate("remove-markers", *arguments)

    assert (ended.status, text in ended.err, world.markers["count"]) == (status, True, 2), ended.err


@pytest.mark.parametrize(("agrees", "status", "left"), [(True, 0, 0), (False, 1, 2)])
def test_on_a_terminal_it_asks(
    world: World, monkeypatch: pytest.MonkeyPatch, *, agrees: bool, status: int, left: int
) -> None:
    world.switch()
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    monkeypatch.setattr(click, "confirm", lambda *_, **__: agrees)

    assert (migrate("remove-markers").status, world.markers["count"]) == (status, left)


def test_a_hold_keeps_the_annotation_and_a_second_run_finishes(world: World) -> None:
    world.switch()
    world.more_status["heldDeletions"] = {"token": "abc"}
    held = migrate("remove-markers", "--yes")
    assert (held.status, "confirm dns/z" in held.err, REMOVE in world.annotations) == (1, True, True)

    world.more_status.clear()
    assert (migrate("remove-markers", "--yes").status, REMOVE in world.annotations) == (0, False)


@pytest.mark.parametrize(("reason", "status"), [("Refused", 1), ("StillNeeded", 1), ("WrittenByRecordSet", 0)])
def test_markers_that_stay_are_named(world: World, reason: str, status: int) -> None:
    world.switch()
    kept = [{"name": "a-www.example.com", "reason": reason, "message": "why"}]
    world.markers |= {"kept": kept, "keptCount": 1}
    ended = migrate("remove-markers", "--yes", "-o=json")
    document = json.loads(ended.out)

    assert (ended.status, document["markers"], document["left"], document["kept"]) == (status, 2, 1, kept)


@pytest.mark.parametrize("address", ["192.0.2.1", "192.0.2.2"])
def test_the_second_namespace_that_wants_a_name_is_blocked_whatever_its_answers(address: str) -> None:
    first, second = record_set("www", "WouldAdopt"), record_set("www", "RecordSetConflict")
    second["metadata"]["namespace"] = "other"
    for one, value in ((first, "192.0.2.1"), (second, address)):
        one["spec"] |= {"a": {"addresses": [value]}, "adoption": {"preview": True}}

    found = rows(map(RecordSet.read, [first, second]), {ObjectKey("dns", "z"): "example.com"}, {}, {})
    assert [row.result for row in found] == [Result.ADOPTED, Result.BLOCKED]


def test_a_wrong_owner_id_is_named_after_the_switch_too(world: World) -> None:
    world.switch()
    world.record_sets += [record_set(name, "ExternalResourceNotMarked") for name in ("a", "b")]
    world.markers = {"count": 0, "otherOwners": ["production"]}

    for ended in (migrate("status"), migrate("remove-markers", "--yes")):
        assert "No marker names the owner prod" in ended.err


def test_an_aaaa_alias_is_not_called_unmanaged_while_its_a_alias_cannot_be_compared() -> None:
    zone = ObjectKey("dns", "z")
    reports = {zone: MarkerReport(request="", count=1, unmanaged=[{"name": "www.example.com", "type": "AAAA"}])}
    found = rows([RecordSet.read(record_set("www", "NotAllowedByZone"))], {zone: "example.com"}, {}, reports)

    assert [(row.type, row.result) for row in found] == [("A", Result.UNKNOWN)]


def member(identifier: str, reason: str, weight: int = 1) -> Document:
    one = record_set("shop", reason)
    one["spec"] |= {"setIdentifier": identifier, "options": {"weight": weight}}
    return one


def test_each_member_has_its_own_row(world: World) -> None:
    world.record_sets = [member("green", "ExternalResourceNotMarked"), member("blue", "WouldAdopt")]
    marked = [{"name": "shop.example.com", "type": "A", "setIdentifier": one} for one in ("blue", "canary")]
    world.markers |= {"unmanaged": marked, "unmanagedCount": 2}

    assert [line.split()[:4] for line in migrate("status").out.splitlines()] == [
        ["NAME", "TYPE", "IDENTIFIER", "RESULT"],
        ["shop.example.com", "A", "blue", "taken"],
        ["shop.example.com", "A", "canary", "no"],
        ["shop.example.com", "A", "green", "left"],
    ]
    items = json.loads(migrate("status", "-o=json").out)["items"]
    assert [one["setIdentifier"] for one in items] == ["blue", "canary", "green"]


@pytest.mark.parametrize(("identifier", "weight"), [("blue", 1), ("blue", 2), ("green", 1)])
def test_the_members_of_a_second_namespace_are_blocked(world: World, identifier: str, weight: int) -> None:
    world.record_sets = [member("blue", "WouldAdopt"), member(identifier, "RecordSetConflict", weight)]
    world.record_sets[1]["metadata"]["namespace"] = "other"

    assert [one["result"] for one in json.loads(migrate("status", "-o=json").out)["items"]] == ["TakenOver", "Blocked"]


def test_the_removal_names_the_members_that_nobody_manages_and_the_markers_that_stay(world: World) -> None:
    world.switch()
    stays = {"name": "a-shop.example.com", "setIdentifier": "blue", "reason": "StillNeeded", "message": "why"}
    marked = {"name": "shop.example.com", "type": "A", "setIdentifier": "canary"}
    world.markers |= {"unmanaged": [marked], "unmanagedCount": 1, "kept": [stays], "keptCount": 1}
    ended = migrate("remove-markers", "--dry-run")

    assert "shop.example.com  A  canary" in ended.out
    assert "a-shop.example.com (blue)" in ended.out


def with_second_zone(world: World, **status: str) -> None:
    world.more_zones["inside"] = status
    world.pipeline["status"]["zones"].append(
        {"ref": {"namespace": "dns", "name": "inside"}, "domainName": "example.com"}
    )


def test_a_name_in_a_public_and_a_private_zone_has_a_row_for_each(world: World) -> None:
    with_second_zone(world, visibility="Private")
    world.record_sets.append(record_set("www", "WouldCreate"))
    world.record_sets[-1]["spec"]["zoneRef"]["name"] = "inside"
    ended = migrate("status")

    assert [" ".join(line.split()) for line in ended.out.splitlines()] == [
        "NAME TYPE ZONE RESULT DETAIL",
        "www.example.com A dns/inside (private) created why",
        "www.example.com A dns/z taken over as it is",
    ]
    assert ended.status == 3


def test_two_private_zones_of_one_domain_make_the_result_unknown(world: World) -> None:
    world.more_status["visibility"] = "Private"
    with_second_zone(world, visibility="Private")
    ended = migrate("status")

    assert ended.status == 2
    assert "2 private Zones for example.com (dns/inside, dns/z)" in ended.err


@pytest.mark.parametrize(
    ("offer", "is_switched", "result", "status"),
    [
        ({}, True, "Unmarked", 3),
        ({"wanted": "A (192.0.2.2)"}, True, "Unmarked", 3),
        ({}, False, "Unmarked", 0),
        ({"markerOwners": ["green"]}, True, "LeftToOwner", 0),
    ],
)
def test_a_record_without_any_marker_is_named_with_its_step_and_the_switch_is_no_success(
    world: World, offer: Document, result: str, status: int, *, is_switched: bool
) -> None:
    if is_switched:
        world.switch()
    world.record_sets.append(record_set("apex", "ExternalResourceNotMarked"))
    key, zone = {"recordSetNamespace": "app", "recordSetName": "apex"}, {"namespace": "dns", "name": "z"}
    item = key | {"name": "@", "type": "A", "observedGeneration": 1, "adoption": {"preview": not is_switched}}
    entry = key | world.record_sets[-1]["status"] | {"adoptable": {"token": "t", "found": "A (192.0.2.1)", **offer}}
    spec = {"zone": {"ref": zone, "domainName": "example.com"}, "recordSets": [item]}
    world.units = [{"kind": "ZoneUnit", "metadata": zone, "spec": spec, "status": {"recordSets": [entry]}}]

    ended, row = migrate("status"), json.loads(migrate("status", "-o", "json").out)["items"][0]

    assert (row["result"], ended.status) == (result, status)
    assert (f"take-over --namespace dns --confirm {row.get('code')} " in ended.err) == bool(status)


def test_each_fold_without_markers_has_a_code_that_covers_no_row_of_another_pipeline(world: World) -> None:
    world.switch()
    cdn, balancer = "A (alias d1.cloudfront.net)", "A (192.0.2.1)"
    old = dict.fromkeys(("www", "shop", "img"), cdn) | dict.fromkeys(("a", "b", "c", "other"), balancer)
    items, entries = [], []
    for name, value in old.items():
        claim = record_set(name, "ExternalResourceNotMarked")
        if name != "other":
            world.record_sets.append(claim)
        key = {"recordSetNamespace": "app", "recordSetName": name}
        items.append(key | {"name": name, "type": "A", "observedGeneration": 1})
        entries.append(key | claim["status"] | {"adoptable": {"token": name, "found": value, "wanted": "A (new)"}})
    zone = {"namespace": "dns", "name": "z"}
    spec = {"zone": {"ref": zone, "domainName": "example.com"}, "recordSets": items}
    world.units = [{"kind": "ZoneUnit", "metadata": zone, "spec": spec, "status": {"recordSets": entries}}]

    printed = re.findall(
        r"--confirm (\S+)   # overwrites the 3 rows with the old value (.+) at ", migrate("status").err
    )

    codes = Codes(takeovers.list_takeovers([LedgerReader(world).find_readable(ObjectKey("dns", "z"))], []))
    covered = {value: {row.token for row in codes.cover([code]).rows} for code, value in printed}
    assert covered == {cdn: {"www", "shop", "img"}, balancer: {"a", "b", "c"}}


def test_a_long_table_folds_what_is_alike_and_ends_with_the_rest(world: World) -> None:
    world.record_sets = [record_set(f"h{number}", "WouldAdopt") for number in range(30)]
    world.record_sets.append(record_set("api", "WouldOverwrite"))

    _, folded, last = migrate("status").out.splitlines()

    assert ("and 29 more" in folded, last.split()[0]) == (True, "api.example.com")
    assert len(migrate("status", "--all").out.splitlines()) == 32
    assert len(json.loads(migrate("status", "-o", "json").out)["items"]) == 31


def test_a_passive_cluster_reports_no_finished_switch_and_removes_no_marker(world: World) -> None:
    world.switch()
    world.record_sets = [record_set("www", "Passive")]
    world.zone["spec"] = {"activePassive": {"group": "prod"}}
    world.more_status = {"activePassive": {"role": "Passive", "active": "blue"}}

    shown = called("migrate", "status", "main", "-n=dns")
    removal = called("migrate", "remove-markers", "main", "--yes", "-n=dns")

    assert (shown.status, removal.status, world.markers["count"]) == (2, 1, 2)
    assert all("cluster blue publishes" in ended.err for ended in (shown, removal))


def test_the_way_back_lists_the_pipelines_records_without_a_marker(world: World) -> None:
    world.switch()
    world.record_sets.append(record_set("new", "Programmed"))
    assert "If you go back" not in migrate("status").expect(0).err

    unmarked = [{"name": f"{name}.example.com", "type": "A"} for name in ("new", "of-another-pipeline")]
    world.markers |= {"unmarked": unmarked, "unmarkedCount": 2}
    ended = migrate("status")

    assert ended.status == 0
    assert "resume 1 record without a marker of owner prod:\n  new.example.com A\nAfter going back, delete" in ended.err
    assert [row["name"] for row in json.loads(migrate("status", "-ojson").out)["notResumed"]] == ["new.example.com"]

    world.markers["unmarkedCount"] = 5
    assert "and 3 more; a Zone lists only the first ones" in migrate("status").err
