"""Admission of Zones and pipelines with `spec.activePassive`, and of their RecordSets."""

import pytest

from libdnsapi.api.meta import JsonObject
from tests.webhook.lookup.clusters import LEADER, STANDBY, answer
from tests.webhook.objects import changed, creation, deletion, dns_provider, record_set, update
from webhook.validators.dnsprovider import validate_namespaced
from webhook.validators.previews import preview_zone_delete
from webhook.validators.snapshot import Snapshot

FIELD, OWN = "spec.activePassive", "spec.activePassive.ownNames"
GROUP: JsonObject = {"group": "prod"}
ZONE = changed(LEADER, spec__activePassive=GROUP)
LONG = ("a" * 57 + ".") * 4


@pytest.mark.parametrize(
    ("new", "stored", "paths"),
    [
        (changed(ZONE, spec__activePassive__ownNames=r"[a-z]{2,5}\.(blue|green)"), [], []),
        (changed(ZONE, spec__activePassive__ownNames="*.blue"), [], [OWN]),
        (changed(ZONE, spec__activePassive__ownNames="{namespace}[.]blue"), [], [OWN]),
        (changed(ZONE, spec__activePassive__ownNames=".+[.]{cluster}"), [], [OWN]),
        (changed(ZONE, spec__domainName=f"{LONG[1:]}de"), [], []),
        (changed(ZONE, spec__domainName=f"{LONG}de"), [], [f"{FIELD}.group"]),
        (
            changed(ZONE, spec__provider__name="bridge.dns.appthrust.io"),
            [],
            [FIELD, "spec.provider.name"],
        ),  # not installed
        (changed(STANDBY, spec__activePassive=GROUP), [LEADER], [FIELD]),
        (STANDBY, [ZONE], ["spec.follows.name"]),
        (ZONE, [STANDBY], [FIELD]),
        (record_set(spec__name="_dnsapi-active-prod"), [ZONE], ["spec.name"]),
        (record_set(spec__name="_dnsapi-active-other"), [ZONE], ["spec.name"]),
        (record_set(spec__name="_dnsapi-active-prod.sub"), [ZONE], []),
        (record_set(spec__name="_dnsapi-active-prod"), [LEADER], []),
    ],
)
async def test_a_refusal_has_the_fields_path(new: JsonObject, stored: list[JsonObject], paths: list[str]) -> None:
    assert [problem.path for problem in (await answer(creation(new), *stored)).problems] == paths


@pytest.mark.parametrize(("role", "removal", "end"), [("Active", 0, 1), ("Passive", 1, 0), ("Unknown", 1, 0)])
async def test_leaving_the_group_gets_a_warning_where_it_changes_dns(role: str, removal: int, end: int) -> None:
    old = changed(ZONE, status__activePassive={"role": role})
    removed, deleted = await answer(update(old, LEADER)), preview_zone_delete(deletion(old), Snapshot())
    assert (removed.allowed, len(removed.warnings), len(deleted.warnings)) == (True, removal, end)


@pytest.mark.parametrize(("activation", "words"), [("Manual", "No other cluster"), ("Automatic", "a new Zone can")])
def test_the_warning_of_a_deletion_says_who_can_take_over(activation: str, words: str) -> None:
    old = changed(ZONE, spec__activePassive__activation=activation, status__activePassive={"role": "Active"})
    (warning,) = preview_zone_delete(deletion(old), Snapshot()).warnings
    assert words in warning


def test_a_pipeline_is_checked_like_its_zones() -> None:
    wrong = dns_provider(spec={"type": "webhook", "activePassive": {"group": "prod", "ownNames": "("}})
    assert {FIELD, OWN} <= {problem.path for problem in validate_namespaced(creation(wrong), Snapshot()).problems}
    assert FIELD in validate_namespaced(update(wrong, dns_provider()), Snapshot()).warnings[-1]
