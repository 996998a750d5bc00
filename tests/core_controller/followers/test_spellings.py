"""An override is compared with an original that could be copied."""

import pytest

from core_controller.followers.plan import plan_name
from core_controller.followers.snapshot import NameFacts
from libdnsapi.api.dns.recordset import RecordSet
from tests.core_controller.followers.pairs import EDITED, PROXIED, entry, pair

TAGS = {"tags": ["team:a", "web"]}
OVERRIDES = {
    "tags in another order": ({"options": {"tags": ["web", "team:a"]}}, []),
    "a proxy that is off": ({"options": TAGS | {"proxied": False}}, []),
    "another TTL": ({"options": TAGS, "ttl": 60}, [False]),
    "a comment": ({"options": TAGS | {"comment": "ours"}}, [False]),
    "a proxy": (PROXIED, [True]),
    "another address": (EDITED | {"options": TAGS}, [True]),
}
"""The fields of an override, and for each difference whether clients certainly get another answer."""


@pytest.mark.parametrize(("fields", "certain"), OVERRIDES.values(), ids=OVERRIDES)
def test_an_override_differs_only_in_its_meaning(fields: dict, certain: list[bool]) -> None:
    zones = pair("cloudflare", "cloudflare")
    own = entry("team/own", **fields)
    metadata = {"namespace": "team", "name": "own"}
    claim = RecordSet.model_validate({"metadata": metadata, "spec": zones.pair.copy_of(own.item).to_json()})
    facts = NameFacts("www", (entry(options=TAGS),), {own.item.key: own}, (claim,))

    assert [found.is_certain for found, _ in plan_name(zones, facts) if found] == certain
