"""What an earlier version settled goes on under today's services: nothing is sent, nothing turns, little is written."""

import json
from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e import releases
from e2e.claims import DNS, title
from e2e.conditions import conditions_of
from e2e.kube import Document, Kube, KubeError
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.request_counts import object_writes
from e2e.stack.stack import Stack
from tests.golden import pipelines
from tests.golden.cluster import at_rest, await_word, claim
from tests.golden.sites import Site, settle, side_by_side

CLAIMS = ("Zone", "RecordSet")
*_, LAST = releases.BY_VERSION


@dataclass(frozen=True)
class Released:
    """The stack of a release, with a site for each of its providers."""

    stack: Stack
    kube: Kube
    sites: Sequence[Site]
    version: str

    def changes(self) -> dict[str, int]:
        """Return how much each provider was asked to change so far."""
        return {site.name: site.backend.changes() for site in self.sites}

    def reads(self) -> dict[str, int]:
        return {site.name: site.backend.reads() for site in self.sites}

    def looked_at(self, reads: dict[str, int]) -> list[Document]:
        """Return all objects once each provider was read again and nothing is written any more."""
        eventually(self.reads, lambda now: all(now[name] > reads[name] for name in now), what="a read of each provider")
        return at_rest(self.kube)


@pytest.fixture(params=repeated(releases.BY_VERSION, first=[LAST]))
def released(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Released]:
    """A release at rest, with all types and with claims that are refused. Since 0.3.0 it also has pipelines."""
    with side_by_side(releases.BY_VERSION[request.param], tmp_path) as (stack, kube, sites):
        settle(kube, sites)
        settled = pipelines.settle(stack, kube, sites) if sites[0].since_third else stack
        yield Released(settled, kube, sites, request.param)


def versions(objects: list[Document]) -> dict[str, str]:
    """Return the resource versions of the claims."""
    return {title(one): one["metadata"]["resourceVersion"] for one in objects if one["kind"] in CLAIMS}


def parts(objects: list[Document]) -> dict[tuple[str, str], str]:
    """Return the parts of the claims that an upgrade may write. Core writes statuses, and the sources annotations."""
    return {
        (title(one), name): json.dumps(part, sort_keys=True)
        for one in objects
        if one["kind"] in CLAIMS
        for name, part in (("status", one["status"]), ("annotations", one["metadata"].get("annotations")))
    }


def verdicts(objects: list[Document]) -> dict[str, list[tuple[str, str, str]]]:
    """Return what each claim says, without its words."""
    return {
        title(one): sorted((each["type"], each["status"], each["reason"]) for each in conditions_of(one))
        for one in objects
        if one["kind"] in CLAIMS
    }


def without_advice(objects: list[Document]) -> list[Document]:
    """Return the objects with only the first sentence of a conflict at the provider. The advice after it is new."""
    found = deepcopy(objects)
    for claim_ in found:
        for condition in conditions_of(claim_):
            if condition["reason"] == "ProviderConflict":
                condition["message"] = condition["message"].partition(". ")[0]
    return found


def name_take_over(objects: list[Document]) -> list[Document]:
    """Return the objects with today's command for a takeover. Up to 0.9.0, that was `restore`, without a name."""
    found = deepcopy(objects)
    for claim_ in found:
        for condition in conditions_of(claim_):
            if claim_["kind"] == "RecordSet" and condition["reason"] == "ProviderConflict":
                command = f"kubectl dns take-over {claim_['status']['fqdn']}"
                condition["message"] = condition["message"].replace("kubectl dns restore", command)
    return found


def hide_strangers_values(objects: list[Document]) -> list[Document]:
    """Return the objects with each conflict in today's words. Up to 0.8.0, only a protected Zone hid the value."""
    found = deepcopy(objects)
    for claim_ in found:
        for condition in conditions_of(claim_):
            if claim_["kind"] == "RecordSet" and condition["reason"] == "ProviderConflict":
                result, _, _ = condition["message"].partition("; this one asks for")
                condition["message"] = result.replace("(TTL 300, 203.0.113.1)", "(value not shown)")
    return found


def without_values(objects: list[Document]) -> dict[str, Document]:
    """Return the statuses of the RecordSets, without the one field that an upgrade from 0.4.0 adds."""
    return {title(one): one["status"] | {"shortValues": None} for one in objects if one["kind"] == "RecordSet"}


def without_counts(objects: list[Document]) -> list[Document]:
    """Return the objects without the fields that an upgrade from 0.5.0 adds to a claim."""
    found = deepcopy(objects)
    for zone in (one for one in found if one["kind"] == "Zone"):
        zone["status"].pop("unmanagedRecordSets", None)
        for child in zone["status"].get("childZones", ()):
            for field in ("basis", "ttl", "formerUntil", "movedUntil"):
                child.pop(field, None)
    return found


def writes(kube: Kube) -> int:
    """Return how often claims were written so far."""
    found = object_writes(kube).items()
    return sum(count for name, count in found if name.split()[1].partition("/")[0] in {"zones", "recordsets"})


def read_previous_version(kube: Kube, zone: Document) -> Document:
    """Return a Zone as it was before its last write. The API server keeps that for five minutes."""
    moment = int(zone["metadata"]["resourceVersion"]) - 1
    listed = kube.request("GET", f"{kube.path(DNS, 'Zone')}?resourceVersion={moment}&resourceVersionMatch=Exact")
    return next(one for one in listed["items"] if one["metadata"]["uid"] == zone["metadata"]["uid"])


def count_late_warnings(kube: Kube, before: list[Document], after: list[Document]) -> int:
    """Return how many Zones were written a second time, only to add the warning `NotDelegated`.

    It follows from a report in the parent's status, which 0.3.0 did not write. Core may come to the child first.
    """
    old_versions = versions(before)
    count = 0
    for zone in after:
        if zone["kind"] != "Zone" or zone["metadata"]["resourceVersion"] == old_versions[title(zone)]:
            continue
        previous = read_previous_version(kube, zone)
        if previous["metadata"]["resourceVersion"] == old_versions[title(zone)]:
            continue
        warnings = zone["status"].get("warnings", [])
        earlier = previous["status"].get("warnings", [])
        added = [warning["reason"] for warning in warnings if warning not in earlier]
        have_earlier_stayed = all(warning in warnings for warning in earlier)
        is_rest_equal = previous["status"] | {"warnings": warnings} == zone["status"]
        if added == ["NotDelegated"] and have_earlier_stayed and is_rest_equal:
            count += 1
    return count


def work_during_the_upgrade(released: Released) -> None:
    """The old pods still run when today's definitions and Providers arrive: they send nothing, and still take edits."""
    kube, changes = released.kube, released.changes()
    before = verdicts(at_rest(kube))
    releases.install_today(released.stack)
    assert verdicts(at_rest(kube)) == before
    assert released.changes() == changes
    for site in released.sites:
        edited = kube.merge_patch(DNS, "RecordSet", "app", f"{site.prefix}host-4", {"spec": {"ttl": 120}})
        await_word(kube, edited, "True/Programmed")
        assert site.backend.ttls()["host-4"] == 120


def edit_and_delete(released: Released, ttl: int, name: str) -> None:
    kube, changes = released.kube, released.changes()
    for site in released.sites:
        edited = kube.merge_patch(DNS, "RecordSet", "app", f"{site.prefix}host-5", {"spec": {"ttl": ttl}})
        deleted = (DNS, "RecordSet", "app", f"{site.prefix}{name}")
        kube.delete(*deleted)
        await_word(kube, edited, "True/Programmed")
        eventually(lambda deleted=deleted: kube.find(*deleted) is None, what=f"the end of {deleted}")
        if "protection" in kube.get(DNS, "Zone", "dns", site.zone_ref["name"])["spec"]:  # the RecordSet goes first
            eventually(site.backend.ttls, lambda ttls: name not in ttls, what=f"the end of {name} at {site.name}")
        ttls = site.backend.ttls()
        assert ttls["host-5"] == ttl
        assert name not in ttls
        assert site.backend.changes() > changes[site.name]


def use_todays_features(released: Released) -> None:
    """Protect each site's Zone, and publish a record in it. A running webhook still checks built-in Providers."""
    kube, sites = released.kube, released.sites
    protection: Document = {"spec": {"protection": {"deletionDelay": "0s"}}}
    for one in [kube.merge_patch(DNS, "Zone", "dns", site.zone_ref["name"], protection) for site in sites]:
        await_word(kube, one, "True/Programmed")
    for one in kube.apply_all(site.own(claim("newer")) for site in sites):
        await_word(kube, one, "True/Programmed")
    provider = kube.get(DNS, "Provider", "", "route53.dns.appthrust.io")
    provider["spec"]["versions"][0]["recordSet"]["validationRules"][0]["rule"] = "("
    with pytest.raises(KubeError, match="denied the request"):
        kube.replace(provider)


def test_todays_services_go_on_with_what_an_earlier_version_settled(released: Released) -> None:
    kube = released.kube
    work_during_the_upgrade(released)
    before = at_rest(kube)
    releases.stop_services(released.stack)
    changes, reads, written = released.changes(), released.reads(), writes(kube)

    today = releases.hand_over(released.stack, before_core=lambda: released.looked_at(reads))
    eventually(lambda: all("shortValues" in one["status"] for one in kube.list(DNS, "RecordSet")), what="the backfill")
    after = released.looked_at(reads)

    assert released.changes() == changes
    assert verdicts(after) == verdicts(before)
    renewed = parts(after).items() - parts(before).items()
    expected = len(renewed)
    if released.version == "0.3.0":
        expected += count_late_warnings(kube, before, after)
    assert writes(kube) - written == expected, "a claim's status and its annotations are each written once at most"
    old = hide_strangers_values(without_advice(before))
    new = without_advice(after)
    if released.version == "0.4.0":
        assert without_values(new) == without_values(old)
    if released.version == "0.5.0":
        assert parts(without_counts(new)) == parts(old)
    if released.version in {"0.6.0", "0.7.0", "0.8.0"}:
        assert parts(new) == parts(old)
    if released.sites[0].since_ninth:
        assert parts(after) == parts(name_take_over(before))

    releases.stop_services(today)
    reads = released.reads()
    releases.start_services(today)
    again = released.looked_at(reads)

    assert released.changes() == changes
    assert versions(again) == versions(after)

    edit_and_delete(released, 60, "host-6")
    if released.sites[0].since_third:  # in the same test, because a stack with all providers is slow to start
        use_todays_features(released)


def test_a_checkout_without_its_history_says_how_to_get_it(tmp_path: Path) -> None:
    with pytest.raises(releases.HistoryMissingError, match=r"git fetch --unshallow.*fetch-depth: 0"):
        releases.unpack("0" * 40, tmp_path / "source")
