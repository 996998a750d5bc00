"""`kubectl dns activate`: what it lists, what its code covers, and what it says of a switch."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.activate import warnings
from kubectl_dns.objects import inventory
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.shared.takeovers import confirming
from libdnsapi.api import names
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION as CONFIRM
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.activate.clusters import (
    PASSIVE,
    Served,
    activate,
    annotations,
    entry,
    group,
    printed,
    switch,
    unprogrammed,
)
from tests.kubectl_dns.commands.restore.ledgers import OFFER, OLD, RIVAL, UNIT, WWW, ZONE
from tests.kubectl_dns.connection.rights import READ, WRITE, Right
from tests.kubectl_dns.memory_cluster import SHARED_CLASS, MemoryCluster, claim, zone
from tests.kubectl_dns.shared.sources.beside import TARGET, TEAM, Beside, ingress


def in_conflict(name: str) -> Document:
    return entry(name) | {"conditions": unprogrammed("ProviderConflict"), "waitsFor": None}


def test_a_dry_run_lists_everything_and_confirms_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    blocked = entry("blocked")
    del blocked["adoptable"]
    equal = [entry(f"h{number}", "PassiveEqual", wanted="") for number in range(30)]
    cluster = Served(monkeypatch, *group(entry("api"), entry("new", "PassiveMissing"), blocked, *equal), RIVAL)
    ended = called("activate", "--dry-run")
    for text in ("cluster is blue", "differs  api.", "create  new.", "obstacle  blocked.", "rival is not accepted"):
        assert text in ended.out
    assert "Not checked: which records nobody" in ended.err
    assert (ended.status, cluster.confirmed, len(ended.out.splitlines())) == (0, [], 9)


@pytest.mark.parametrize("arguments", [[], ["dns/public"], ["--namespace=dns"]])
def test_the_printed_command_switches(arguments: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Served(monkeypatch, *group(entry("www"), entry("new", "PassiveMissing"), in_conflict("own")))
    ended = activate(*arguments)
    assert "2 of 2 live" in ended.err
    assert (ended.status, cluster.confirmed, cluster.is_confirmed) == (0, [{"turn-1", "www"}], False)


LATER = {
    "turn": group(entry("www"), role=PASSIVE | {"token": "turn-3"}),
    "value": group(entry("www") | {"adoptable": OFFER}),
    "Zone": [*group(entry("www")), *group(name="second")],
}


@pytest.mark.parametrize("later", LATER.values(), ids=LATER)
def test_an_outdated_code_changes_nothing(later: list[Document], monkeypatch: pytest.MonkeyPatch) -> None:
    Served(monkeypatch, *group(entry("www")))
    command, cluster = printed(), Served(monkeypatch, *later)
    assert (called(*command).status, cluster.confirmed) == (1, [])


@pytest.mark.parametrize(("agrees", "turn", "status"), [(True, "turn-1", 0), (False, "turn-1", 1), (True, "turn-3", 1)])
def test_an_answer_covers_only_its_list(agrees: bool, turn: str, status: int, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Served(monkeypatch, *group(entry("www")))
    role = cluster.objects[UNIT]["status"]["zone"]["activePassive"]
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("click.confirm", lambda *_, **__: role.update(token=turn) or agrees)
    assert (called("activate").status, bool(cluster.confirmed)) == (status, status == 0)


def test_a_doubtful_row_needs_its_own_code_and_a_repetition_finishes(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Served(monkeypatch, *group(entry("www", markerOwners=["other"])))
    assert activate().status == 1
    row = called("activate", "--dry-run").out.splitlines()[1].split()[0]
    assert (called(*printed(), "--confirm", row).status, cluster.confirmed) == (0, [{"turn-1"}, {"www"}])


OBSTACLES = {
    "paused": ({"metadata__annotations": {names.PAUSED_ANNOTATION: "true"}}, {}),
    "preview": ({"metadata__annotations": {names.PREVIEW_ANNOTATION: "true"}}, {}),
    "restore is not finished": ({}, {"metadata__annotations": {names.RESTORE_ANNOTATION: "review"}}),
    "ProviderAccessDenied": ({"status__conditions": unprogrammed("ProviderAccessDenied")}, {}),
    "allow-adoption": ({"spec__zoneClassRef": {"name": "shared"}}, {}),
}


@pytest.mark.parametrize("cause", OBSTACLES)
def test_one_zone_is_left_out_and_the_other_switches(cause: str, monkeypatch: pytest.MonkeyPatch) -> None:
    second = [changed(one, **edit) for one, edit in zip(group(name="second"), OBSTACLES[cause], strict=True)]
    cluster = Served(monkeypatch, *group(entry("www")), *second, changed(SHARED_CLASS, metadata__name="shared"))
    ended = activate()
    assert cause in ended.err.partition("dns/second is left out")[2]
    assert (ended.status, cluster.confirmed) == (1, [{"turn-1", "www"}])


NEW_ZONES = {
    "waits for the active cluster": ({}, True),
    "another group": ({"spec__activePassive": {"group": "test"}}, False),
    "adopts a missing zone": ({"spec__adoption": {"hostedZoneId": "Z1"}}, False),
    "no access": ({"status__conditions": unprogrammed("ProviderAccessDenied")}, False),
}


@pytest.mark.parametrize(("edit", "follows"), NEW_ZONES.values(), ids=NEW_ZONES)
def test_a_new_zone_that_will_follow_is_not_called_left_out(
    edit: Document, monkeypatch: pytest.MonkeyPatch, *, follows: bool
) -> None:
    new = changed(zone("new"), spec__activePassive={"group": "prod"})
    new = changed(new, status__conditions=unprogrammed("ExternalResourceNotFound"))
    cluster = Served(monkeypatch, *group(entry("www")), changed(new, **edit))
    ended = activate()
    assert ("dns/new has no zone at the provider yet. It follows the other Zones" in ended.err) is follows
    assert ("dns/new is left out" in ended.err) is not follows
    assert (ended.status, cluster.confirmed) == (1, [{"turn-1", "www"}])


def test_a_zone_that_is_not_compared_is_not_offered(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, *group(entry("www")))
    ended = called("activate", "--dry-run", "--timeout=0")
    assert (ended.status, ended.out, "--confirm" in ended.err) == (1, "", False)


def interrupt(*_: object) -> None:
    raise KeyboardInterrupt


def change_row(confirmed: Document, status: Document) -> None:
    status["recordSets"][0]["adoptable"] = OFFER
    switch(confirmed, status)


ENDS = {
    "cluster is red": (1, lambda _, status: status["zone"]["activePassive"].update({"active": "red", "token": "2"})),
    "ProviderAccessDenied": (1, lambda one, _: one["status"].update(conditions=unprogrammed("ProviderAccessDenied"))),
    "withdrawn": (1, lambda one, _: annotations(one).pop(CONFIRM)),
    "changed": (1, change_row),
    "still stands": (4, lambda *_: None),
    f"annotate zone public --namespace dns {CONFIRM}-": (130, interrupt),
}


@pytest.mark.parametrize("text", ENDS)
def test_a_failure_withdraws_the_confirmation_and_a_wait_keeps_it(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Served(monkeypatch, *group(entry("www")))
    status, cluster.obey = ENDS[text]
    ended = activate()
    assert text in ended.err
    assert (ended.status, cluster.is_confirmed) == (status, status != 1)


def test_the_list_ends_with_a_warning_of_a_mistyped_group(monkeypatch: pytest.MonkeyPatch) -> None:
    Served(monkeypatch, *group(entry("www"), role={"role": "Passive", "token": "turn-1", "otherGroup": "live"}))
    assert "Only the group live has a record" in called("activate", "--dry-run").out.splitlines()[-1]


def test_an_unknown_role_is_mended(monkeypatch: pytest.MonkeyPatch) -> None:
    unclear, ledger = group(entry("www"), role={"role": "Unknown", "token": "turn-1"})
    Served(monkeypatch, changed(unclear, status__conditions=unprogrammed("ProviderConflict")), ledger)
    assert activate().status == 0


def test_more_rows_than_an_annotation_holds_are_confirmed_in_parts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(confirming, "AT_ONCE", 2)
    cluster = Served(monkeypatch, *group(*map(entry, "abcde")))
    assert activate(timeout="1m").status == 0
    assert [tokens - {"turn-1"} for tokens in cluster.confirmed] == [{"a", "b"}, {"c", "d"}, {"e"}]


@pytest.mark.parametrize("refused", ["GET", "PATCH"])
def test_a_tenant_is_refused(refused: str, monkeypatch: pytest.MonkeyPatch) -> None:
    allowed = READ if refused == "PATCH" else WRITE
    Served(monkeypatch, *group(entry("www"))).rights = [Right(verbs=allowed)]
    ended = called("activate", "--dry-run")
    assert (ended.status, "Only a Zone's owner can activate" in ended.err) == (2, True)


def test_only_an_unowned_record_with_a_replaced_value_gets_a_warning(monkeypatch: pytest.MonkeyPatch) -> None:
    values = {"www": ["192.0.2.1", "192.0.2.7"], "old": ["192.0.2.7"], "kept": ["192.0.2.1"], "far": ["192.0.2.70"]}
    listed = [
        {"name": f"{name}.example.com", "type": "A", "content": {"a": {"addresses": addresses}}}
        for name, addresses in values.items()
    ]
    cluster = Served(monkeypatch, *group(entry("www")), claim("www", status__conditions=unprogrammed("Passive")))
    cluster.objects[ZONE]["metadata"]["annotations"] = {inventory.LIST_UNMANAGED_ANNOTATION: "true"}
    cluster.objects[ZONE]["status"]["unmanagedRecordSets"] = 4
    page = {"provider": {}, "pages": 1, "omitted": 0, "recordSets": listed}
    metadata = {"labels": {inventory.INVENTORY_LABEL: "public"}}
    cluster.objects["zoneinventories", "dns", "public"] = {"metadata": metadata, "spec": page}
    ended = called("activate", "--dry-run")
    assert [line.split()[1] for line in ended.out.splitlines() if "warning" in line] == ["old.example.com"]
    assert "Not checked: which records" not in ended.err


async def test_an_object_without_an_address_gets_a_warning_even_if_it_resolves(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Beside(monkeypatch)
    await cluster.apply(ingress("*.example.com", TARGET), ingress("a.example.com"), ingress("b.example.org"))
    await cluster.world.stop()
    (request,) = warnings.list_open_requests(read_view(cluster, "", None))
    assert (request.zone, "Ingress apps/a" in request.note.text, request.waits) == (("dns", "public"), True, True)
    cluster.tenant = TEAM
    assert "Ingress" in next(warnings.name_unchecked(read_view(cluster, TEAM, None), [])).text


@pytest.mark.parametrize(("flags", "status", "more"), [([], 1, []), (["--replace-other-types"], 0, ["six"])])
def test_another_type_goes_only_with_the_flag(
    flags: list, status: int, more: list, monkeypatch: pytest.MonkeyPatch
) -> None:
    others = [{"token": "six", "type": "AAAA", "found": "AAAA (2001:db8::1)"}]
    cluster = Served(monkeypatch, *group(entry("www", otherTypes=others) | {"recordSetNamespace": "dns"}))
    ended = activate(*flags)
    assert "2001:db8::1" in ended.out
    assert (ended.status, cluster.confirmed) == (status, [{"turn-1", "www", *more}])


def test_a_passive_restore_offers_nothing_finishes_and_names_the_next_step(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Served(monkeypatch, *group(entry("www")), WWW)
    cluster.objects[UNIT]["metadata"]["annotations"] = {names.RESTORE_ANNOTATION: "review"}
    cluster.objects[UNIT]["spec"]["recordSets"][0].update(OLD)
    ended = called("restore", "--yes", "--timeout=0")
    assert (ended.status, cluster.writes, "www" in ended.out) == (0, ["PUT dns/public"], False)
    assert ended.err.endswith("kubectl dns activate\n")
