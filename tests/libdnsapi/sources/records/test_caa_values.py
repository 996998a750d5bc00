"""The sources ask for no CAA value that admission refuses, and keep those that are stored."""

from dataclasses import replace

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.endpoints import EndpointOptions
from libdnsapi.sources.records.plan import Create, HostSnapshot
from libdnsapi.sources.records.previews import plan_host
from tests.libdnsapi.sources.records.endpoints import HOST, TABLE, endpoint, existing, plan

GOOD = endpoint('0 issue "ca.example"', type_="CAA", source="good")
ODD = endpoint('0 issue "c\\344.example"', type_="CAA")


def stored() -> RecordSet:
    body = existing(replace(ODD, values=GOOD.values)).to_json()
    body["spec"]["caa"]["records"][0]["value"] = "c\u00e4.example"
    return RecordSet.model_validate(body)


def test_a_new_value_that_is_not_printable_is_reported_and_takes_nothing_from_others() -> None:
    found = plan_host(HostSnapshot(HOST, (ODD, GOOD), TABLE))
    (action,) = found.actions

    assert isinstance(action, Create)
    assert action.desired.spec["caa"] == {"records": [{"flags": 0, "tag": "issue", "value": "ca.example"}]}
    assert [(source, one.reason) for source, one in found.findings] == [(ODD.source, "InvalidRecord")]
    assert "must be printable ASCII" in found.findings[0][1].note


def test_a_stored_value_stays_and_its_ttl_can_change() -> None:
    (action,) = plan(replace(ODD, options=EndpointOptions(ttl=60)), existing=(stored(),))

    assert action.patch == {"spec": {"ttl": 60}}


def test_a_record_stays_as_it_is_when_its_value_becomes_unprintable() -> None:
    assert plan(replace(GOOD, values=ODD.values), existing=(existing(GOOD),)) == []
