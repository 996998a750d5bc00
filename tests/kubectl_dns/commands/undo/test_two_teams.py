"""No command shows a team a value or a waiting record of another team."""

from datetime import datetime
from random import Random

import pytest

from core_controller.grants.deletions import deletions_in, shown
from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.zoneunit import ZoneUnit
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.histories import a, at, live, page, ref, write
from tests.kubectl_dns.protected import DELAYING, ledger
from tests.kubectl_dns.teams import TeamCluster, event, grant

TEAMS = ("team-a", "team-b")
NAMES = ("www", "api", "shop", "mail")


def world(random: Random) -> tuple[list[Document], dict[str, list[str]], dict[str, list[str]]]:
    """Return objects, and by team all addresses and the waiting ones. Both teams use the same DNS and object names."""
    objects, items, writes = [DELAYING], [], []
    addresses, waiting = {team: [] for team in TEAMS}, {team: [] for team in TEAMS}
    for number, (name, team) in enumerate(((name, team) for name in NAMES for team in TEAMS), start=100):
        content, full, state = a(number), f"{name}.example.com", random.choice(["live", "leaving", "waiting", "gone"])
        address = content["a"]["addresses"][0]
        addresses[team].append(address)
        objects.append(event(name, 1, f"New: {full} A ({address}).", team))
        writes.append(write(1, None, content, name=full, recordSet=ref(name, namespace=team)))
        if state == "waiting":
            items.append({"recordSetNamespace": team, "recordSetName": name, "name": name, **content})
            waiting[team].append(address)
        elif state != "gone":
            claim = live(content, name, metadata__namespace=team, spec__name=name, status__fqdn=full)
            objects.append(changed(claim, metadata__deletionTimestamp=at(11)) if state == "leaving" else claim)
    unit = ledger(*items) if items else changed(ledger(), spec__recordSets=[])
    return [*objects, unit, page(*writes), *(_grant(unit, team, random) for team in TEAMS)], addresses, waiting


def _grant(unit: Document, team: str, random: Random) -> Document:
    """Return the grant with the deletions that core picks from a ledger."""
    model = ZoneUnit.model_validate(unit)
    own, created = deletions_in(model).get(team, ()), datetime.fromisoformat("2020-01-01T00:00:00Z")
    made = changed(grant(allows=random.random() < 0.8), metadata__namespace=team)
    if listed := shown(own, model.spec.provider, created, held=random.random() < 0.3):
        made["spec"]["deletions"] = listed.model_dump(mode="json", by_alias=True, exclude_none=True)
    return made


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_a_team_sees_its_own_waiting_records_and_nothing_of_another_team(
    monkeypatch: pytest.MonkeyPatch, seed: int
) -> None:
    random = Random(seed)  # noqa: S311 — seeded examples
    objects, addresses, waiting = world(random)
    for team, other in (TEAMS, TEAMS[::-1]):
        TeamCluster(monkeypatch, *objects, team=team)
        name = random.choice(NAMES)
        subjects = (f"{name}.example.com", f"rset/{name}", f"{other}/{name}")
        reads = ["records", "records -A", "history", "history --zone dns/public", f"records --owner {other}/{name}"]
        reads += [f"{command} {one}" for command in ("history", "explain --no-dns") for one in subjects]
        undos = [
            *subjects,
            f"--since {at(0)}",
            f"--since {at(0)} --zone dns/public",
            f"--since {at(0)} --deleted-from {other}",
        ]
        typed = [*reads, *(f"{one} -o=json" for one in reads), *(f"undo {one}" for one in undos)]
        ended = {one: called(*one.split(), f"--namespace={team}") for one in typed}

        leaks = [
            (one, value) for one, said in ended.items() for value in addresses[other] if value in said.out + said.err
        ]
        assert leaks == []
        for one in ("records", "records -o=json", "history", f"undo --since {at(0)}"):
            assert [value for value in waiting[team] if value not in ended[one].out] == [], one
