"""Which ledger becomes active without a person, with `activation: Automatic`."""

from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.restores import as_restored
from libdnsapi.testing.items import UNIT, a, leaving
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, EDITED, GREEN, MAIL, PROVIDERS, Cluster, Site
from tests.libdnsapi.engine.zone.active_passive.rebuilds import AUTOMATIC, SETTLED, RebuiltSite, apply

OTHER = ObjectKey(UNIT.namespace, "other")


async def lose_cluster(provider: str = "route53", **parameters: object) -> tuple[RebuiltSite, Cluster]:
    site = RebuiltSite(provider, **parameters)
    return site, await site.build("old", MAIL, a("www", BLUE))


async def set_other_state(cluster: Cluster, **state: object) -> None:
    document = cluster.kubernetes.read(ZONE_UNITS, OTHER)
    stored = document["status"]["provider"]["state"] | state
    document["status"]["provider"]["state"] = {name: value for name, value in stored.items() if value is not None}
    cluster.put(ZONE_UNITS, document)


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_the_first_cluster_publishes_and_a_rebuilt_one_follows_without_a_command(provider: str) -> None:
    site, old = await lose_cluster(provider)
    assert (await site.active(), old.status.rebuild_problem) == ("turn=1 name=lab", None)
    new = await site.build("new", MAIL, a("www", GREEN))
    assert (await site.active(), await site.values("www")) == ("turn=2 name=lab", [GREEN])
    assert new.causes() == {"mail": "Programmed", "www": "Programmed"}
    assert [event.note for event in new.events if event.reason == "RoleChanged"] == [
        "This cluster is active in turn 2. The active cluster: lab."
    ]


async def test_the_lost_cluster_returns_and_knows_that_it_was_replaced() -> None:
    site, old = await lose_cluster()
    await site.build("new", MAIL, a("www", GREEN))
    old.calls.log.clear()
    await apply(old, leaving(MAIL), a("www", EDITED, generation=2))
    old.start()
    await old.work(SETTLED)
    assert (old.status.role, old.status.active, old.zone_condition()) == ("Passive", "lab", "True Programmed")
    assert old.calls.writes == 0


@pytest.mark.parametrize(("old_name", "new_name"), [("lab", "spare"), ("lab", ""), ("", "lab"), ("", "")])
async def test_only_the_same_name_succeeds(old_name: str, new_name: str) -> None:
    site = RebuiltSite()
    await site.build("old", a("www", BLUE), name=old_name)
    new = await site.build("new", a("www", GREEN), name=new_name)
    assert (new.status.role, new.calls.writes) == ("Passive", 0)
    assert ("global.clusterName" in (new.status.rebuild_problem or "")) is (new_name == "")


async def test_a_cluster_that_gets_its_name_late_fails_until_a_person_activates_it() -> None:
    site, _ = await lose_cluster()
    new = await site.build("new", a("www", GREEN), name="")
    assert "kubectl dns activate" in new.status.rebuild_problem

    new.settings = replace(new.settings, cluster_name="lab")
    new.start()
    await new.work()
    assert (new.status.active, new.zone_condition()) == (None, "False ProviderConflict")
    assert "did not take over at its start" in new.zone_message()
    await new.activate()
    assert (await site.values("www"), new.status.rebuild_problem) == ([GREEN], None)


@pytest.mark.parametrize("first_field", [None, {"group": "prod"}])
async def test_a_cluster_that_gets_the_field_late_stays_passive(first_field: dict | None) -> None:
    site, _ = await lose_cluster()
    late = await site.prepare("late", field=first_field)
    late.put_identity(ready="False", reason="AccessDenied")
    await late.work()
    await late.edit_zone(activePassive=AUTOMATIC)
    late.put_identity()
    await apply(late, a("www", GREEN))
    assert (late.status.role, late.calls.writes) == ("Passive", 0)


async def test_late_credentials_and_an_edit_do_not_end_the_chance() -> None:
    site, _ = await lose_cluster()
    new = await site.prepare("new")
    new.put_identity(ready="False", reason="AccessDenied")
    await new.work()
    await new.edit_zone()
    new.start()
    new.put_identity()
    await apply(new, a("www", GREEN))
    assert await site.values("www") == [GREEN]


@pytest.mark.parametrize("is_annotated", [True, False])
async def test_a_ledger_from_a_backup_stays_passive(*, is_annotated: bool) -> None:
    site, _ = await lose_cluster()
    drill = await site.prepare("drill")
    if is_annotated:
        await drill.annotate(restored="drill")
        await apply(drill, a("www", GREEN))
    else:
        await apply(drill, as_restored(a("www", GREEN), site.clock.now()))
    assert (drill.status.role, drill.calls.writes) == ("Passive", 0)


async def test_of_two_new_clusters_the_slower_one_gives_up() -> None:
    site, _ = await lose_cluster()
    slow = await site.prepare("slow")
    await slow.annotate(paused="true")
    await apply(slow, a("www", EDITED))
    await site.build("new", a("www", GREEN))
    await slow.annotate(paused=None)
    await slow.work(SETTLED)
    assert (slow.status.role, slow.calls.writes, await site.values("www")) == ("Passive", 0, [GREEN])


async def test_a_persons_no_stands_although_the_ledger_could_have_succeeded() -> None:
    site, _ = await lose_cluster()
    new = await site.prepare("new")
    await new.annotate(paused="true")
    await apply(new, a("www", GREEN))
    await new.annotate(confirm_adoptions=new.status.token, paused=None)
    await new.work(SETTLED)
    assert (new.status.role, await site.values("www")) == ("Active", [BLUE])


async def test_receipts_do_not_count_after_a_later_activation() -> None:
    site, _ = await lose_cluster()
    new = await site.build("new")
    spare = await site.build("spare", name="spare")
    await spare.annotate(confirm_adoptions=spare.status.token)
    await spare.step()
    await new.work(SETTLED)
    await new.annotate(confirm_adoptions=new.status.token)
    await apply(new, a("www", GREEN))
    assert (await site.active(), await site.values("www")) == ("turn=4 name=lab", [BLUE])


async def test_a_shared_zone_needs_its_permission_only_for_the_rebuild() -> None:
    site, old = await lose_cluster(tags={"appthrust.io/shared": "true"})
    new = await site.build("new", a("www", GREEN))
    assert (old.status.role, new.status.role) == ("Active", "Passive")
    assert "allow-adoption" in new.zone_message()
    await new.annotate(allow_adoption="true")
    await new.work(SETTLED)
    assert await site.values("www") == [GREEN]


@pytest.mark.parametrize("has_record", [True, False])
@pytest.mark.parametrize("active", ["lab", ""])
async def test_a_passive_zone_of_the_group_ends_the_chance(active: str, *, has_record: bool) -> None:
    site = (await lose_cluster())[0] if has_record else RebuiltSite()
    returned = await site.prepare("returned")
    returned.put_other_zone("other", "Active")
    await apply(returned, a("www", EDITED))
    assert "once Zone dns/other has read its role" in returned.zone_message()

    returned.put_other_zone("other", "Passive", active=active)
    await returned.work()
    await returned.kubernetes.delete(ZONE_UNITS, OTHER)
    returned.sync()
    await returned.work(SETTLED)
    assert (returned.status.role, returned.calls.writes) == ("Passive", 0)


async def test_a_new_zone_waits_until_an_active_one_has_read_its_record_again() -> None:
    site, _ = await lose_cluster()
    new = await site.prepare("new")
    new.put_other_zone("other", "Active")
    asked_at = site.clock.now()
    await set_other_state(new, roleReadFor=(asked_at - timedelta(seconds=1)).isoformat())
    await apply(new, a("www", GREEN))
    assert new.calls.writes == 0
    await set_other_state(new, roleReadFor=asked_at.isoformat())
    await new.work(SETTLED)
    assert await site.values("www") == [GREEN]


async def test_a_new_zone_waits_for_one_that_has_only_just_got_the_field() -> None:
    site, _ = await lose_cluster()
    returned = await site.prepare("returned")
    returned.put_other_zone("other", "Active")
    await set_other_state(returned, role=None, hostedZoneID="Z-other")
    await apply(returned, a("www", EDITED))
    assert returned.calls.writes == 0


@pytest.mark.parametrize("is_replaced", [False, True])
async def test_an_active_zone_answers_a_new_one_only_after_a_read(*, is_replaced: bool) -> None:
    site, old = await lose_cluster()
    if is_replaced:
        await site.put_record("v=1 ledger=0123456789abcdef turn=2 name=lab")
    old.put_other_zone("other", "Passive", active="")
    role = old.kubernetes.read(ZONE_UNITS, OTHER)["status"]["provider"]["state"]["role"]
    await set_other_state(old, role=role | {"ownTurn": 1})
    await old.step()
    has_answered = "roleReadFor" in old.unit.status.provider.state
    assert (old.status.role, has_answered) == (("Passive", False) if is_replaced else ("Active", True))


async def test_a_rebuilt_cluster_finds_the_zone_that_the_first_one_has_created() -> None:
    site = Site()
    first = await site.add("lab", a("www", BLUE), activation="Automatic")
    await first.work(SETTLED)
    new = await site.add("new", a("www", GREEN), cluster_name="lab", activation="Automatic")
    assert (new.zone_id, new.status.role, await site.values("www")) == (first.zone_id, "Active", [GREEN])
