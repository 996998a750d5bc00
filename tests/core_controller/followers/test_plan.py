"""The writes and differences at one name of a follower."""

from dataclasses import replace

import pytest

from core_controller.followers.plan import plan_name
from core_controller.followers.snapshot import Ending, Entry, NameFacts, PairFacts
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.rules.zones.followers import override_refusal
from tests.core_controller.followers.pairs import CNAME, EDITED, PROXIED, alias, entry, pair

A, ORIGINAL = RecordSetKey("A"), ObjectKey("team", "www")
DELETED = {A: Ending(ORIGINAL, Outcome.DELETED)}
RESTORED = {"restored": {"at": "2026-01-01T00:00:00Z", "content": {}, "confirmed": True}}


def copy_of(original: Entry, zones: PairFacts | None = None) -> RecordSet:
    body = plan_name(zones or pair(), NameFacts("www", (original,)))[0].write.body
    return RecordSet.model_validate(body | {"metadata": body["metadata"] | {"generation": 1}})


def with_copy(*originals: Entry, zones: PairFacts | None = None, **result: object) -> NameFacts:
    """Return a name at which the usual A record was copied."""
    copy = copy_of(entry(), zones)
    return NameFacts("www", originals, {copy.key: entry(str(copy.key), **result)}, (copy,))


def outcome(facts: NameFacts, zones: PairFacts | None = None) -> list[str]:
    """Return, for each record set, its write or else how it differs."""
    decisions = plan_name(zones or pair(), facts)
    return [type(write).__name__ if write else found.kind.name if found else "equal" for found, write in decisions]


@pytest.mark.parametrize(
    ("original", "expected"),
    [
        (entry(), ["Create"]),
        (entry(reason="ProviderChangePending", marked=False), []),
        (entry(reason="ProviderConflict", marked=False), []),
        (entry(reason="ProviderConflict"), ["OTHER"]),
        (entry(**RESTORED), ["OTHER"]),
        (entry(**alias()), ["NOT_COPIED"]),
    ],
)
@pytest.mark.spec("CORE-FO-002")
def test_a_record_is_first_copied_when_the_leader_owns_it(original: Entry, expected: list[str]) -> None:
    assert outcome(NameFacts("www", (original,))) == expected


@pytest.mark.parametrize(
    ("originals", "expected"),
    [
        ([entry()], ["equal"]),
        ([entry(reason="ProviderUnavailable", **EDITED)], ["Patch"]),
        ([entry(reason="ProviderUnavailable")], ["OTHER"]),
        ([entry(reason="ProviderChangeDeferred", deletionRequested=True)], ["equal"]),
        ([entry(**PROXIED, **EDITED)], ["OUTDATED"]),
        ([entry(**RESTORED, **EDITED)], ["OTHER"]),
        ([entry("other/www", "ProviderConflict", marked=False, **EDITED)], ["NO_ORIGINAL"]),
        ([], ["NO_ORIGINAL"]),
    ],
)
def test_a_copy_follows_accepted_edits_and_otherwise_stays(originals: list[Entry], expected: list[str]) -> None:
    assert outcome(with_copy(*originals)) == expected


@pytest.mark.parametrize(
    ("ending", "policy"),
    [
        (Ending(ORIGINAL, Outcome.DELETED), "Immediate"),
        (Ending(ORIGINAL, Outcome.RETAINED), "Retain"),
        (Ending(ORIGINAL, None), None),
        (Ending(ObjectKey("other", "www"), Outcome.DELETED), None),
    ],
)
def test_a_copy_ends_as_its_own_original_did(ending: Ending, policy: str | None) -> None:
    ((_, write),) = plan_name(pair(), replace(with_copy(), endings={A: ending}))
    assert (write and write.patch["metadata"]["annotations"][DELETION_POLICY_ANNOTATION]) == policy


@pytest.mark.parametrize(
    ("successor", "expected"),
    [
        (entry("team/new", "ProviderChangePending", marked=False, **CNAME), ["OTHER"]),
        (entry("team/new", **CNAME), ["Create", "UNDER_WAY"]),
        (entry("team/new", **CNAME, **PROXIED), ["NOT_COPIED", "OUTDATED"]),
        (entry("team/new", setIdentifier="blue", options={"weight": 1}), ["NOT_COPIED", "OUTDATED"]),
        (entry("team/new", "ProviderConflict", marked=False, **CNAME), ["Delete"]),
    ],
)
def test_a_replaced_copy_stays_until_its_successor_has_one(successor: Entry, expected: list[str]) -> None:
    assert outcome(replace(with_copy(successor), endings=DELETED)) == expected


def test_a_replaced_copy_hands_its_record_over() -> None:
    facts = with_copy(successor := entry("team/new", **CNAME))
    _, (_, write) = plan_name(pair(), replace(facts, endings=DELETED, claims=(*facts.claims, copy_of(successor))))
    assert write.patch["metadata"]["annotations"] == {
        YIELDS_TO_ANNOTATION: "dns",
        DELETION_POLICY_ANNOTATION: "Immediate",
    }


@pytest.mark.parametrize("provider", [row.name for row in BUILT_IN])
def test_a_copy_may_adopt_only_while_that_is_permitted(provider: str) -> None:
    filling, later = pair(follower=provider, adopts=True), pair(follower=provider)
    assert copy_of(entry(), filling).spec.adoption == {"enabled": True, "whenMissing": "Create"}
    assert copy_of(entry(), later).spec.adoption is None
    assert outcome(with_copy(entry(), zones=filling), later) == ["equal"]
    refused = with_copy(entry(), zones=filling, reason="ExternalResourceMismatch", marked=False)
    assert plan_name(later, refused)[0].write.patch["spec"] == {"adoption": None}


@pytest.mark.parametrize(
    ("original", "override", "private", "expected"),
    [
        (entry(), entry("team/own"), False, "equal"),
        (entry(), entry("team/own", **EDITED), False, "OTHER"),
        (entry(), entry("team/own", **EDITED), True, "equal"),
        (entry(**alias("example.net.")), entry("dns/own", **CNAME), False, "equal"),
        (entry(**alias()), entry("dns/own", "ProviderConflict", marked=False), False, "OTHER"),
        (entry(), entry("other/own"), False, "Create"),
        (entry(), entry("team/own", deletionDueAt="2026-01-01T00:00:00Z"), False, "Create"),
    ],
)
def test_a_rightful_override_needs_no_copy(original: Entry, override: Entry, private: bool, expected: str) -> None:
    assert outcome(NameFacts("www", (original,), {override.item.key: override}), pair(private=private)) == [expected]


@pytest.mark.parametrize(("serve", "expected"), [("Standby", []), ("Together", ["OTHER"])])
def test_a_record_of_the_follower_alone_differs_only_if_both_serve(serve: str, expected: list[str]) -> None:
    zones = pair(follows={"name": "leader", "serve": serve})
    assert outcome(NameFacts("www", (), {ORIGINAL: entry()}), zones) == expected


@pytest.mark.parametrize(("namespace", "refused"), [("team", []), ("dns", []), ("other", ["A", "AAAA", "CNAME"])])
@pytest.mark.spec("CORE-FO-010")
def test_only_the_originals_namespace_and_the_zones_own_may_override(namespace: str, refused: list[str]) -> None:
    types, follower = ("A", "AAAA", "CNAME", "TXT"), ObjectKey("dns", "follower")
    assert [one for one in types if override_refusal(follower, namespace, one, [(ORIGINAL, "A")])] == refused


@pytest.mark.parametrize(
    "facts", [NameFacts("www", (entry(),)), with_copy(entry(**EDITED)), replace(with_copy(), endings=DELETED)]
)
def test_a_paused_leader_creates_edits_and_deletes_no_copy(facts: NameFacts) -> None:
    assert outcome(facts, replace(pair(), frozen="paused")) == ["UNDER_WAY"]


def test_a_copy_that_is_deleted_during_a_pause_comes_back_without_the_edit_that_waits() -> None:
    facts = with_copy(entry(reason="ProviderChangeDeferred", **EDITED), deletionDueAt="2026-01-01T00:00:00Z")
    ((_, write),) = plan_name(replace(pair(), frozen="paused"), replace(facts, claims=()))
    assert write.body["spec"]["a"] == {"addresses": ["192.0.2.1"]}


@pytest.mark.parametrize(("fields", "expected"), [({}, "Create"), (RESTORED, "OTHER")])
def test_a_deleted_override_gets_a_conflicting_edit_but_nothing_from_a_backup(fields: dict, expected: str) -> None:
    original, override = entry(reason="ProviderConflict", **fields), entry("team/own", deletionRequested=True)
    assert outcome(NameFacts("www", (original,), {override.item.key: override})) == [expected]


def test_a_team_is_warned_if_an_override_hides_its_record() -> None:
    override = entry("dns/own", **CNAME)
    ((found, _),) = plan_name(pair(), NameFacts("www", (entry(),), {override.item.key: override}))
    assert (found.original, "RecordSet dns/own" in found.warning) == (ORIGINAL, True)
