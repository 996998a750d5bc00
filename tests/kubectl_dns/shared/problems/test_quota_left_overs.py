"""Records without a RecordSet fill a team's quota. After the step that `zones` gives, its new name answers."""

from collections.abc import Callable

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import ADDRESS, TEAM, Installation
from tests.kubectl_dns.whole_zone.running import ZONE, record_set

pytestmark = pytest.mark.slow
Install = Callable[..., Installation]
QUOTA = {"name": "teams", "namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "perNamespace": 1}
DELAY = 400


def create(cluster: Installation, name: str) -> None:
    cluster.apply(record_set(TEAM, name, "A", ADDRESS))


def delete(cluster: Installation, name: str) -> None:
    cluster.run(cluster.api.delete(RECORD_SETS, ObjectKey(TEAM, f"{name}-a")))


def start_with_deleted_record(install: Install) -> Installation:
    cluster = install(protection={}, quotas=[QUOTA])
    create(cluster, "old")
    delete(cluster, "old")
    return cluster


def read_quota(cluster: Installation) -> str:
    cluster.tenant = TEAM
    said = called("zones", f"--namespace={TEAM}").expect(0).err
    cluster.tenant = ""
    return " ".join(said.split())


def test_the_record_of_an_earlier_namespace_goes_by_itself(install: Install) -> None:
    cluster = start_with_deleted_record(install)
    cluster.run(cluster.api.delete(NAMESPACES, ObjectKey("", TEAM)))
    cluster.run(cluster.api.create(NAMESPACES, "", {"metadata": {"name": TEAM, "labels": {"team": "yes"}}}))
    create(cluster, "new")
    assert cluster.answer("new.example.com") == []
    assert "A deleted record goes by itself after the Zone's delay." in read_quota(cluster)

    cluster.run(seconds=DELAY)

    assert cluster.answer("new.example.com") == [ADDRESS]
    assert "no RecordSet" not in read_quota(cluster)


def test_the_owner_removes_a_record_that_stays(install: Install) -> None:
    cluster = start_with_deleted_record(install)
    assert called("keep", str(ZONE), "--yes").status == 0
    create(cluster, "new")
    cluster.run(seconds=DELAY)
    assert cluster.answer("new.example.com") == []
    assert "Ask the Zone's owner to remove any that stays." in read_quota(cluster)

    create(cluster, "old")
    delete(cluster, "old")
    cluster.run(seconds=DELAY)

    assert (cluster.answer("old.example.com"), cluster.answer("new.example.com")) == ([], [ADDRESS])
    assert "no RecordSet" not in read_quota(cluster)
