"""allow-marker-adoption lets teams take over the records of one ExternalDNS, and no other. A plan knows that."""

import json
from collections.abc import Callable

import pytest

from libdnsapi.api.names import ALLOW_MARKER_ADOPTION_ANNOTATION
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import ADOPTS, NEW, OLD, OVERWRITES, record_set, states, stranger

PERMITTED = {"txtOwnerId": "old"}
TEAMS = {
    "marked": OVERWRITES | {"marker": PERMITTED},
    "unmarked": OVERWRITES | {"marker": PERMITTED},
    "nas": OVERWRITES,
    "equal": ADOPTS,
    "theirs": OVERWRITES | {"marker": {"txtOwnerId": "other"}},
    # With these settings, the marker a-ed-prefixed, which is about ed-prefixed, would count for this name.
    "prefixed": OVERWRITES | {"marker": PERMITTED | {"txtPrefix": "%{record_type}-ed-"}},
}
"""By name: the adoption of a team's RecordSet."""
MARKERS = {"a-marked": "old", "a-theirs": "other", "a-ed-prefixed": "old"}


@pytest.mark.parametrize("is_protected", [True, False])
def test_a_team_gets_only_the_records_with_a_permitted_marker(
    publish: Callable[..., Publishing], *, is_protected: bool
) -> None:
    existing = [stranger(name, "A", OLD) for name in TEAMS]
    for name, owner in MARKERS.items():
        existing.append(stranger(name, "TXT", f'"heritage=external-dns,external-dns/owner={owner}"'))
    running = publish(*existing, protection={}) if is_protected else publish(*existing)
    running.annotate(ALLOW_MARKER_ADOPTION_ANNOTATION, json.dumps(PERMITTED))
    manifests = []
    for name, adoption in TEAMS.items():
        manifests.append(record_set("team-a", name, "A", OLD if name == "equal" else NEW, adoption=adoption))

    changes = json.loads(running.plan(*manifests, options=("-ojson",)).out)["changes"]
    running.apply(*manifests)

    live = {"marked"}
    assert {name for name, state in states().items() if state == "Live"} == live
    assert len(running.route53.batches) == 1
    # A plan cannot see markers, and says so.
    accepted = {name for name, change in zip(TEAMS, changes, strict=True) if change["verdict"] == "accepted"}
    assert accepted == live | {"unmarked"}
