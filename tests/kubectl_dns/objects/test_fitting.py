"""An object that does not fit its model is read as far as it fits."""

from copy import deepcopy

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims
from kubectl_dns.objects.fitting import UNKNOWN_TIME, fit_model
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.dns import recordset
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

CONDITION = {"type": "Accepted", "status": "True", "reason": "Accepted", "message": ""}
STORED = claim("www", status__conditions=[CONDITION | {"lastTransitionTime": "2026-01-01T10:00:00Z"}])
LATER = claim("digest", spec__type="ZONEMD", spec__a=ABSENT, spec__rdata={"values": ["1 1 1 ab"]})
JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(max_size=3),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from(["name", "values", "type"]), inner),
    max_leaves=4,
)


def list_paths(value: object, path: tuple = ()) -> list[tuple]:
    children = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    paths = [path] if path else []
    for key, child in children:
        paths += list_paths(child, (*path, key))
    return paths


def test_an_object_that_fits_is_read_as_the_library_reads_it() -> None:
    assert fit_model(recordset.RecordSet, STORED, unfit := set()) == recordset.RecordSet.model_validate(STORED)
    assert not unfit


@pytest.mark.parametrize(
    ("changes", "unfit"),
    [
        ({"spec__later": {"field": 1}}, ()),
        ({"spec__provider": ABSENT}, ()),
        ({"spec__ttl": 2**40}, ()),
        ({"spec__ttl": "soon"}, ("spec.ttl",)),
        ({"spec__type": "ZONEMD"}, ("spec.type",)),
        ({"status__delegation": "Later"}, ("status.delegation",)),
        ({"status__warnings": [{"reason": ["x"], "message": ""}]}, ("status.warnings.reason",)),
    ],
)
def test_only_a_value_whose_meaning_is_lost_is_reported(changes: Document, unfit: tuple[str, ...]) -> None:
    document = changed(STORED, **changes)

    stored = RecordSet.read(document)

    assert (stored.unfit, stored.document) == (unfit, document)
    assert (stored.key, stored.zone_key, stored.spec.name) == (("team-a", "www"), ("dns", "public"), "www")


def test_a_later_record_type_keeps_its_name_and_equals_none_of_ours() -> None:
    spec = RecordSet.read(LATER).spec

    assert (str(spec.type), spec.type.body, spec.rdata.values) == ("ZONEMD", "rdata", ("1 1 1 ab",))
    assert spec.type not in list(RecordType)


def test_an_unfit_entry_of_a_map_does_not_hide_the_others() -> None:
    annotations = {DELETION_POLICY_ANNOTATION: "Retain", "note": None, "ticket": 7}

    stored = RecordSet.read(changed(STORED, metadata__annotations=annotations))

    assert (claims.deletion_policy(stored), stored.unfit) == ("Retain", ("metadata.annotations",))
    assert list(stored.metadata.annotations) == [DELETION_POLICY_ANNOTATION]


def test_a_later_word_in_the_status_does_not_make_a_missing_ds_unknown() -> None:
    body = {"spec__type": "DS", "spec__a": ABSENT, "spec__rdata": {"fromZone": {"name": "child"}}}
    document = changed(STORED, **body, status__ds=[], status__delegation="Later")

    assert claims.describe_record(RecordSet.read(document), {}).shown == "ZONE team-a/child: no DS"


def test_a_condition_without_a_time_still_counts() -> None:
    (condition,) = Zone.read(changed(PUBLIC, status__conditions=[CONDITION])).status.conditions

    assert (condition.is_true, condition.last_transition_time) == (True, UNKNOWN_TIME)


def test_a_manifest_cannot_set_the_fields_that_only_the_plugin_sets() -> None:
    forged = {"document": {}, "unfit": ["x"], "item": 1, "unclaimed": "kept", "dueAt": "now", "is_unguarded": True}

    for document in (STORED | forged, LATER | forged):
        stored = RecordSet.read(document)
        assert (stored.item, stored.unclaimed, stored.due_at, stored.is_unguarded) == (None, "", "", False)
        assert (stored.document, "x" in stored.unfit) == (document, False)


@seed(1)
@settings(max_examples=200, deadline=None)
@given(st.sampled_from(list_paths(STORED)), JSON)
def test_any_value_at_any_place_can_be_read(path: tuple, value: object) -> None:
    document = deepcopy(STORED)
    parent = document
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value
    given_document = deepcopy(document)

    stored = RecordSet.read(document)

    assert stored.document == given_document
    assert all(isinstance(part, str) for part in (*stored.key, *stored.zone_key, stored.spec.name, stored.spec.type))
    assert all(isinstance(condition.reason, str) for condition in stored.status.conditions)


def test_records_has_a_row_for_a_later_type_and_names_the_way_out_once(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, STORED, LATER, changed(LATER, metadata__name="other"))

    done = called("records", "-A")

    assert done.status == 0
    assert done.out.count("(unknown to this version of kubectl dns)") == 2
    assert "192.0.2.1" in done.out
    assert [line for line in done.err.splitlines() if "understand" in line] == [
        "This version of kubectl dns does not understand spec.type of RecordSet team-a/digest. "
        "Install the version that the cluster runs."
    ]
