"""A Zone warns its owner while a placeholder gives away names that others use."""

import pytest

from core_controller.zoneunit import reconciler
from core_controller.zoneunit.indexes.names_in_use import NamesInUse
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneTargetStatus
from libdnsapi.api.meta import NAMESPACES, JsonObject, Namespace, ObjectKey
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from libdnsapi.rules.access.team_names import NAME_LABEL
from libdnsapi.runtime.store import Store
from tests.core_controller.zoneunit.objects import ZONE, allow, namespace, record_set, zone
from tests.core_controller.zoneunit.reading import items
from tests.core_controller.zoneunit.world import World

OWN = allow(r"(.+\.)?{namespace}\.apps")
SHARED = allow(r"(.+\.)?{label:team}\.teams")
PREVIEWS = allow(r"(.+\.)?{namespace}")


def narrow(rule: JsonObject, key: str, operator: str, *values: str) -> JsonObject:
    term = {"key": key, "operator": operator, "values": [*values]}
    return rule | {"namespaces": {"selector": {"matchLabels": {"dns": "yes"}, "matchExpressions": [term]}}}


def except_names(rule: JsonObject, *exceptions: str) -> JsonObject:
    (entry,) = rule["records"]
    return rule | {"records": [entry | {"name": entry["name"] | {"except": [*exceptions]}}]}


async def publish(world: World, rules: list[JsonObject], *records: str) -> None:
    """Each record is NAMESPACE/NAME."""
    world.put(zone(allowedRecordSets=[*rules]))
    for team in ("a", "b"):
        world.put(namespace(team, **{"dns": "yes", "team": "shop", NAME_LABEL: team}))
    for key in map(ObjectKey.parse, records):
        world.put(record_set(key.name, key.namespace))
    await world.settle()
    assert len(items(world)) == len(records)


def read_warning(world: World) -> str:
    warnings = world.zone(ZONE).status.warnings or ()
    return "".join(warning.message for warning in warnings if warning.reason == "NamesInUse")


def read_examples(world: World) -> str:
    return read_warning(world).partition("such as ")[2].partition(". A team")[0]


CASES = {
    "the teams' own records": ([OWN, SHARED], ["a/a.apps", "a/*.a.apps", "a/shop.teams", "b/b.shop.teams"], ""),
    "the owner's other names": ([OWN], ["platform/apps", "platform/*", "platform/www", "platform/platform.apps"], ""),
    "a Zone of previews": ([PREVIEWS], ["a/a", "b/www.b", "platform/@"], ""),
    "no placeholder": ([allow(r".+\.apps")], ["platform/*.apps", "a/b.apps"], ""),
    "the owner's wildcard": ([OWN], ["platform/*.apps"], "each host of the wildcard *.apps"),
    "a team's wildcard": ([OWN, allow(r"\*\.apps")], ["a/*.apps"], "each host of the wildcard *.apps"),
    "a wildcard beside labels": ([SHARED], ["platform/*.teams"], "each host of the wildcard *.teams"),
    "the owner's hosts": ([OWN], ["platform/grafana.apps", "platform/db.a.apps"], "db.a.apps, grafana.apps"),
    "a host at the apex": ([PREVIEWS], ["platform/mail"], "mail"),
    "the owner's host among labels": ([SHARED], ["platform/shop.teams"], "shop.teams"),
    "a team in another's names": (
        [OWN, allow(r"(.+\.)?{namespace}\.staging\.apps")],
        ["b/api.b.staging.apps"],
        "api.b.staging.apps",
    ),
    "a reserved name": ([narrow(OWN, NAME_LABEL, "NotIn", "grafana")], ["platform/db.grafana.apps"], ""),
    "an excepted name": ([except_names(OWN, r"c\.apps")], ["platform/c.apps", "platform/d.apps"], "d.apps"),
    "a second rule without the exception": ([except_names(OWN, r"c\.apps"), OWN], ["platform/c.apps"], "c.apps"),
    "a reserved label": ([narrow(SHARED, "team", "NotIn", "sso")], ["platform/sso.teams"], ""),
    "a second rule without the reservation": (
        [narrow(OWN, NAME_LABEL, "NotIn", "grafana"), OWN],
        ["platform/grafana.apps"],
        "grafana.apps",
    ),
    "a wildcard beside reserved names": (
        [narrow(OWN, NAME_LABEL, "NotIn", "grafana")],
        ["platform/*.apps"],
        "each host of the wildcard *.apps",
    ),
    "a wildcard beside listed teams": (
        [narrow(OWN, NAME_LABEL, "In", "a")],
        ["platform/*.apps", "platform/c.apps"],
        "",
    ),
    "many": (
        [OWN],
        ["platform/c.apps", "platform/d.apps", "platform/e.apps", "platform/*.apps"],
        "each host of the wildcard *.apps, c.apps, d.apps",
    ),
}


@pytest.mark.parametrize(("rules", "records", "examples"), CASES.values(), ids=CASES)
async def test_only_names_that_another_team_could_get_are_named(
    world: World, rules: list[JsonObject], records: list[str], examples: str
) -> None:
    await publish(world, rules, *records)

    assert read_examples(world) == examples


@pytest.mark.parametrize("policy", ["Delete", "Retain"])
async def test_the_warning_ends_with_the_record_set(world: World, policy: str) -> None:
    key = ObjectKey("platform", "grafana.apps")
    await publish(world, [OWN], str(key))
    await world.edit(RECORD_SETS, key, {"metadata": {"annotations": {"dns.appthrust.io/deletion-policy": policy}}})

    await world.delete(RECORD_SETS, key)
    await world.settle()

    assert (items(world), read_warning(world)) == ({}, "")


async def test_the_warning_follows_the_rules_and_the_labels(world: World) -> None:
    await publish(world, [SHARED], "a/shop.teams")

    await world.edit(NAMESPACES, ObjectKey("", "a"), {"metadata": {"labels": {"team": "blog"}}})
    await world.settle()
    assert read_examples(world) == "shop.teams"

    await world.edit(ZONES, ZONE, {"spec": {"allowedRecordSets": [OWN]}})
    await world.settle()
    assert read_warning(world) == ""


async def test_a_restart_writes_nothing_although_it_takes_several_passes(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await publish(world, [OWN], "a/a.apps", "b/b.apps", "platform/z.apps")
    monkeypatch.setattr(reconciler, "NAMES_A_PASS", 1)
    before = world.api.writes()

    world.restart()
    await world.settle()

    assert (read_examples(world), world.api.writes()) == ("z.apps", before)


@pytest.mark.parametrize(
    ("is_shared", "examples"),
    [(False, "each host of the wildcard *.apps, c.apps (unmanaged)"), (True, "each host of the wildcard *.apps")],
)
async def test_unmanaged_records_count_unless_they_may_be_another_clusters(
    world: World, examples: str, *, is_shared: bool
) -> None:
    await publish(world, [narrow(OWN, NAME_LABEL, "NotIn", "reserved")])
    report = {"unmanagedTeamNames": ["*.apps", "c.apps", "reserved.apps"], "shared": is_shared}

    await world.api.merge_patch(ZONE_UNITS, ZONE, {"status": {"zone": report}}, subresource="status")
    await world.sync()
    await world.reconcile()

    assert read_examples(world) == examples


async def test_the_advice_for_a_pipelines_zone_names_the_fields_of_the_pipeline(world: World) -> None:
    await publish(world, [OWN], "platform/grafana.apps")

    await world.edit(ZONES, ZONE, {"metadata": {"labels": {MANAGED_BY_LABEL: MANAGED_BY}}})
    await world.settle()

    assert "A placeholder in its pipeline's spec.allowedRecords" in read_warning(world)


async def test_the_copies_in_a_follower_are_no_strangers(world: World) -> None:
    await publish(world, [OWN], "a/a.apps")
    follower = ObjectKey(ZONE.namespace, "follower")

    world.put(zone(follower, protection={}, follows={"name": ZONE.name}, allowedRecordSets=[OWN]))
    world.put(record_set("a.apps", zoneRef={"name": follower.name}))
    await world.settle()

    assert [item.name for item in world.unit(follower).spec.record_sets] == ["a.apps"]
    assert "NamesInUse" not in [warning.reason for warning in world.zone(follower).status.warnings or ()]


@pytest.mark.parametrize(("role", "names"), [("Active", ["*.apps", "c.apps"]), ("Passive", ["*.apps"])])
def test_a_passive_cluster_does_not_take_the_active_ones_teams_for_strangers(role: str, names: list[str]) -> None:
    _, document = zone(allowedRecordSets=[OWN], activePassive={"group": "main"})
    report = {"unmanagedTeamNames": ["*.apps", "c.apps"], "activePassive": {"role": role}, "shared": True}
    known = NamesInUse(Zone.model_validate(document), Store(Namespace))

    assert [found.name for found in known.list_first(ZoneTargetStatus.model_validate(report))] == names
