"""The release command: what it says, what it lets go of, and what it leaves alone."""

import io
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from pydantic import JsonValue

from core_controller import release
from core_controller.release_survey import Held, Remainder, find_remainders, survey
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from libdnsapi.runtime.errors import ConflictError, ForbiddenError, UnavailableError
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.faults import Fault
from libdnsapi.testing.kubernetes import FakeKubernetes

FOREIGN = "example.org/keep"
HELD: list[tuple[ResourceType, str, str]] = [
    (RECORD_SETS, "www", "dns.appthrust.io/recordset-finalizer"),
    (ZONES, "example-com", "dns.appthrust.io/zone-finalizer"),
    (ZONE_UNIT_SLICES, "example-com-0", "dns.appthrust.io/zoneunit-finalizer"),
    (ZONE_UNITS, "example-com", "route53.dns.appthrust.io/zoneunit-finalizer"),
    (ZONE_CLASSES, "public", "route53.dns.appthrust.io/in-use"),
    (ROUTE53_IDENTITIES, "account", "route53.dns.appthrust.io/in-use"),
]
ZONE_SPEC: JsonObject = {
    "ref": {"namespace": "team", "name": "example-com"},
    "domainName": "example.com",
    "zoneClassRef": {"namespace": "team", "name": "public"},
}
SPECS: dict[ResourceType, JsonObject] = {
    ZONE_UNITS: {"provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"}, "zone": ZONE_SPEC},
    ZONE_UNIT_SLICES: {"zoneUnitRef": {"name": "example-com"}},
}


def entry(name: str, *, mark: bool, done: bool = False) -> JsonObject:
    """Return a status entry of a record set, with or without the provider's mark."""
    state: JsonObject = {"provider": {"state": {"recordName": name}}} if mark else {}
    return {"recordSetNamespace": "team", "recordSetName": name, "deletionCompleted": done} | state


@pytest.fixture
def api() -> FakeKubernetes:
    """Return a namespace in which everything is held by us, and a namespace beside it."""
    made = FakeKubernetes(FakeClock())
    statuses: dict[ResourceType, JsonObject] = {
        ZONE_UNITS: {
            "zone": {"provider": {"data": {"hostedZoneID": "Z1"}}},
            "recordSets": [entry("a", mark=True), entry("b", mark=False)],
        },
        ZONE_UNIT_SLICES: {"recordSets": [entry("c", mark=True), entry("d", mark=True, done=True)]},
    }
    for namespace in ("team", "beside"):
        for resource, name, finalizer in HELD:
            body: JsonObject = {
                "metadata": {"namespace": namespace, "name": name, "finalizers": [finalizer, FOREIGN]},
                "spec": SPECS.get(resource, {}),
            }
            if namespace == "team" and resource in statuses:
                body["status"] = statuses[resource]
            made.seed(resource, body)
    return made


def finalizers(api: FakeKubernetes, namespace: str) -> set[str]:
    """Return all finalizers in a namespace."""
    found = set()
    for resource, name, _ in HELD:
        document = api.read(resource, ObjectKey(namespace, name))
        assert document is not None
        metadata = document["metadata"]
        assert isinstance(metadata, dict)
        found.update(str(one) for one in metadata.get("finalizers", ()) or ())  # type: ignore[union-attr]
    return found


async def surveyed(api: FakeKubernetes, namespace: str) -> tuple[list[Held], list[Remainder]]:
    """Return the objects to release and what stays, in a cluster without other API groups."""
    found = await survey(api, (namespace,) if namespace else (), AsyncMock(return_value=[]))
    return found.blocked, found.left


async def test_everything_that_we_hold_is_found_claims_first(api: FakeKubernetes) -> None:
    blocked, _ = await surveyed(api, "team")
    assert [(each.resource, each.key.name) for each in blocked] == [(resource, name) for resource, name, _ in HELD]


@pytest.mark.spec("CORE-BY-007")
async def test_what_stays_at_the_provider_is_told_with_slices_counted(api: FakeKubernetes) -> None:
    _, left = await surveyed(api, "team")
    assert left == [Remainder(ObjectKey("team", "example-com"), "example.com", {"hostedZoneID": "Z1"}, 2)]


@pytest.mark.spec("CORE-BY-007")
async def test_what_a_namespace_has_in_zones_of_another_one_is_told_as_well(api: FakeKubernetes) -> None:
    zone: JsonObject = {"provider": {"data": {"hostedZoneID": "Z2"}}}
    entries = [entry("e", mark=True), {**entry("f", mark=True), "recordSetNamespace": "beside"}]
    api.seed(
        ZONE_UNITS,
        {
            "metadata": {"namespace": "platform", "name": "example-com"},
            "spec": SPECS[ZONE_UNITS],
            "status": {"zone": zone, "recordSets": entries},
        },
    )

    _, left = await surveyed(api, "team")

    assert {each.unit.namespace: each.record_sets for each in left} == {"platform": 1, "team": 2}


async def test_who_may_see_one_namespace_alone_is_told_of_that_one(api: FakeKubernetes) -> None:
    api.fail(Fault(ForbiddenError(403, "Forbidden", "zoneunits is forbidden"), "list", ZONE_UNITS, skip=1))

    _, left = await surveyed(api, "team")

    assert [each.unit for each in left] == [ObjectKey("team", "example-com")]


@pytest.mark.spec("CORE-BY-007")
async def test_only_our_finalizers_go_and_only_in_that_namespace(api: FakeKubernetes) -> None:
    blocked, _ = await surveyed(api, "team")
    assert await release.release(api, blocked) == len(HELD)
    assert finalizers(api, "team") == {FOREIGN}
    assert len(finalizers(api, "beside")) == 6


async def test_all_namespaces_are_released_with_an_empty_name(api: FakeKubernetes) -> None:
    blocked, _ = await surveyed(api, "")
    assert len(blocked) == 2 * len(HELD)


async def test_a_second_run_finds_nothing(api: FakeKubernetes) -> None:
    blocked, _ = await surveyed(api, "team")
    await release.release(api, blocked)
    again, _ = await surveyed(api, "team")
    assert again == []


async def test_an_object_that_changed_meanwhile_is_not_touched(api: FakeKubernetes) -> None:
    blocked, _ = await surveyed(api, "team")
    await api.merge_patch(RECORD_SETS, ObjectKey("team", "www"), {"metadata": {"labels": {"new": "yes"}}})
    with pytest.raises(ConflictError):
        await release.release(api, blocked)


async def test_an_object_that_has_gone_meanwhile_needs_nothing(api: FakeKubernetes) -> None:
    blocked, _ = await surveyed(api, "team")
    await api.merge_patch(RECORD_SETS, ObjectKey("team", "www"), {"metadata": {"finalizers": None}})
    await api.delete(RECORD_SETS, ObjectKey("team", "www"))
    assert await release.release(api, blocked) == len(HELD) - 1


async def test_a_kind_that_is_not_installed_holds_nothing(api: FakeKubernetes) -> None:
    api.missing.add(ROUTE53_IDENTITIES)
    blocked, _ = await surveyed(api, "team")
    assert ROUTE53_IDENTITIES not in {each.resource for each in blocked}


async def test_what_nobody_holds_is_not_touched() -> None:
    api = FakeKubernetes(FakeClock())
    api.seed(ZONES, {"metadata": {"namespace": "team", "name": "z", "finalizers": [FOREIGN]}, "spec": {}})
    assert await surveyed(api, "team") == ([], [])
    assert api.writes() == {}


async def test_a_ledger_that_cannot_be_read_is_named_and_holds_up_nothing(api: FakeKubernetes) -> None:
    body: JsonObject = {"metadata": {"namespace": "team", "name": "torn"}, "spec": {"zoneUnitRef": "example-com"}}
    api.seed(ZONE_UNIT_SLICES, body)
    blocked, left = await surveyed(api, "team")
    assert len(blocked) == len(HELD)
    assert Remainder(ObjectKey("team", "torn"), "cannot be read", {}, 0) in left


@pytest.mark.parametrize(
    "arguments", [[], ["--namespace="], ["--namespace=,"], ["--namespace", "team", "--all-namespaces"]]
)
def test_a_namespace_or_all_of_them_must_be_named(arguments: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert release.main(arguments) == 2
    assert "either --namespace or --all-namespaces" in capsys.readouterr().err


@pytest.fixture
def connected(api: FakeKubernetes, monkeypatch: pytest.MonkeyPatch) -> FakeKubernetes:
    """Let the command talk to the API server in memory."""
    connection = SimpleNamespace(endpoint=SimpleNamespace(url="https://cluster.example"))
    monkeypatch.setattr(release, "connect", AsyncMock(return_value=connection))
    monkeypatch.setattr(release, "KubernetesClient", lambda *_, **__: api)
    monkeypatch.setattr(release, "Transport", lambda *_, **__: AsyncMock())
    monkeypatch.setattr(api, "close", AsyncMock(), raising=False)
    return api


@pytest.mark.parametrize(
    ("flags", "typed", "status"),
    [(["--yes"], "", 0), ([], "y\n", 0), ([], "\n", 2), (["--no-yes", "--no-all-namespaces"], "n\n", 2), ([], "", 1)],
)
def test_finalizers_are_removed_only_after_a_yes(
    connected: FakeKubernetes, monkeypatch: pytest.MonkeyPatch, flags: list[str], typed: str, status: int
) -> None:
    monkeypatch.setattr(sys, "stdin", io.StringIO(typed))

    assert release.main(["--namespace", "team", *flags]) == status
    assert (finalizers(connected, "team") == {FOREIGN}) is (status == 0)


@pytest.mark.parametrize(
    "flags", [["--namespace=team", "-n", "beside", "-n", "team"], ["--namespace=team,beside"], ["-A"]]
)
def test_every_namespace_that_is_named_is_released(
    connected: FakeKubernetes, flags: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    assert release.main([*flags, "--yes"]) == 0
    assert finalizers(connected, "team") == finalizers(connected, "beside") == {FOREIGN}
    assert capsys.readouterr().out.endswith("Released 12 objects.\n")


async def test_the_claims_of_all_named_namespaces_come_before_any_ledger(api: FakeKubernetes) -> None:
    found = await survey(api, ("beside", "team"), AsyncMock(return_value=[]))

    assert [one.resource for one in found.blocked] == [resource for resource, _, _ in HELD for _ in range(2)]
    assert [one.record_sets for one in found.left] == [0, 2]


def test_a_dry_run_lists_the_objects_and_writes_nothing(
    connected: FakeKubernetes, capsys: pytest.CaptureFixture[str]
) -> None:
    assert release.main(["--namespace=team", "--dry-run", "--yes"]) == 0
    assert connected.writes() == {}
    assert capsys.readouterr().out.splitlines()[-7:] == [
        *(f"{resource.kind} team/{name}" for resource, name, _ in HELD),
        "Would release these 6 objects. Nothing was changed.",
    ]


def test_an_interrupt_ends_it_with_130(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(release, "connect", AsyncMock(side_effect=KeyboardInterrupt))

    assert release.main(["--all-namespaces"]) == 130


@pytest.mark.slow
def test_it_needs_neither_typer_nor_rich() -> None:
    code = "import sys; sys.modules.update(typer=None, rich=None); from core_controller.__main__ import run; run()"
    done = subprocess.run([sys.executable, "-c", code, "release", "--help"], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python

    assert "--all-namespaces" in done.stdout


def test_an_unreadable_kubeconfig_is_an_error_in_words(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert release.main(["--namespace", "team", "--kubeconfig", str(tmp_path / "none")]) == 1
    assert "error:" in capsys.readouterr().err


def test_what_stays_is_told_in_full_in_a_narrow_window(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "60")
    left = [Remainder(ObjectKey("platform", "a" * 30), "long.name.example.com", {"hostedZoneID": "Z" + "0" * 30}, 7)]
    _, head, row = release.table_of(left).splitlines()
    assert row.split() == [f"platform/{'a' * 30}", "long.name.example.com", f"hostedZoneID=Z{'0' * 30}", "7"]
    assert head.index("AT THE PROVIDER") == row.index("hostedZoneID")


def test_what_a_provider_wrote_is_shown_as_it_is_and_moves_no_terminal() -> None:
    data: JsonObject = {"note": "[/end] [bold]x[/bold] \x1b[2J"}
    table = release.table_of([Remainder(ObjectKey("platform", "zone"), "example.com", data, 7)])
    assert "note=[/end] [bold]x[/bold] \\x1b[2J" in table


def test_without_a_kubeconfig_the_usual_file_is_taken_but_never_in_a_pod(tmp_path: Path) -> None:
    assert release.usual_kubeconfig(tmp_path, {}) == ""
    (tmp_path / ".kube").mkdir()
    (tmp_path / ".kube" / "config").touch()

    assert release.usual_kubeconfig(tmp_path, {}) == str(tmp_path / ".kube" / "config")
    assert release.usual_kubeconfig(tmp_path, {"KUBERNETES_SERVICE_HOST": "10.0.0.1"}) == ""


ACCOUNTS = ResourceType("accounts.example.com", "v1", "Account", "accounts")
OTHERS = ResourceType("accounts.example.com", "v1", "Other", "others")


def with_outside_provider(api: FakeKubernetes) -> None:
    """Add a Provider whose identities are in a group with another name, and two objects of that group."""
    identity: JsonObject = {"resource": {"group": ACCOUNTS.group, "kind": ACCOUNTS.kind}}
    api.seed(PROVIDERS, {"metadata": {"name": "dns.example.com"}, "spec": {"versions": [{"identity": identity}]}})
    for resource in (ACCOUNTS, OTHERS):
        metadata: JsonObject = {"namespace": "team", "name": "a", "finalizers": ["accounts.example.com/in-use"]}
        api.seed(resource, {"metadata": metadata})


async def test_only_the_kind_that_a_provider_declares_is_released_in_its_group(api: FakeKubernetes) -> None:
    with_outside_provider(api)

    found = await survey(api, ("team",), AsyncMock(return_value=[OTHERS, ACCOUNTS]))

    assert [each.resource for each in found.blocked[len(HELD) :]] == [ACCOUNTS]


async def test_a_group_that_does_not_answer_is_named_and_the_rest_is_found(api: FakeKubernetes) -> None:
    with_outside_provider(api)

    found = await survey(api, ("team",), AsyncMock(side_effect=UnavailableError(503, "Unavailable", "no")))

    assert len(found.blocked) == len(HELD)
    assert ["accounts.example.com" in message for message in found.unread] == [True]


@pytest.mark.parametrize("provider", [{"name": "../../api"}, {"name": 7}, "text", None])
async def test_a_provider_name_that_is_no_group_is_not_looked_up(api: FakeKubernetes, provider: JsonValue) -> None:
    api.seed(ZONE_CLASSES, {"metadata": {"namespace": "team", "name": "odd"}, "spec": {"provider": provider}})
    discover = AsyncMock()

    found = await survey(api, ("team",), discover)

    assert (len(found.blocked), discover.call_count) == (len(HELD), 0)


def test_a_provider_that_publishes_no_data_is_shown_by_its_zones_id() -> None:
    status = {"provider": {"state": {"hostedZoneID": "files.example"}}}
    metadata = {"namespace": "team", "name": "example-com"}
    unit = ZoneUnit.model_validate({"metadata": metadata, "spec": SPECS[ZONE_UNITS], "status": status})

    assert [one.data for one in find_remainders([unit], [], ())] == [{"zoneID": "files.example"}]


async def test_a_release_names_the_records_that_wait_for_their_deletion(api: FakeKubernetes) -> None:
    def waiting(name: str) -> JsonObject:
        key: JsonObject = {"recordSetNamespace": "team", "recordSetName": name, "observedGeneration": 1}
        return key | {"name": name, "type": "A", "allowed": False, "deletionDueAt": "2026-01-01T00:00:00Z"}

    for resource, name, held in ((ZONE_UNITS, "example-com", "a"), (ZONE_UNIT_SLICES, "example-com-0", "cd")):
        await api.merge_patch(resource, ObjectKey("team", name), {"spec": {"recordSets": [*map(waiting, held)]}})

    assert (await survey(api, (), AsyncMock(return_value=[]))).warnings == [
        "in Zone team/example-com, these records of deleted RecordSets stay at the provider too: a A, c A"
    ]
    assert not (await survey(api, ("beside",), AsyncMock(return_value=[]))).warnings


@pytest.mark.parametrize(("activation", "has_receipts"), [("Manual", False), ("Automatic", True)])
async def test_the_records_of_a_group_of_clusters_are_named(
    api: FakeKubernetes, activation: str, *, has_receipts: bool
) -> None:
    field: JsonObject = {"activePassive": {"group": "main", "activation": activation}}
    for namespace in ("team", "beside"):
        await api.merge_patch(ZONE_UNITS, ObjectKey(namespace, "example-com"), {"spec": {"zone": field}})
    (warning,) = (await survey(api, ("team",), AsyncMock(return_value=[]))).warnings
    assert warning.startswith("in Zone team/example-com, the TXT record _dnsapi-active-main stays")
    assert ("receipts in _dnsapi-active-_*" in warning) is has_receipts
