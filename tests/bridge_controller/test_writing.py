"""What is sent for a change, and what is refused before anything is sent."""

import json
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import pytest

from bridge_controller.dialect import DIALECT
from bridge_controller.splits import is_split
from e2e.emulators.bridge.api import InProcess
from e2e.interop.bridge_adapter import adapter, identity, zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet, UnwritableError
from libdnsapi.engine.errors import Cause, Failure, ServiceError
from libdnsapi.testing.items import txt
from tests.bridge_controller.builders import provider_with_zone

WWW, ONE, TWO = "www.example.com", "192.0.2.1", "192.0.2.2"
ALL = ("A", "AAAA", "CNAME", "TXT", "MX", "NS", "SRV")


@dataclass
class Recording(InProcess):
    """Keeps the changes. `adjust` edits each entry of the answer to /adjustendpoints."""

    sent: list[Any] = field(default_factory=list)
    adjust: Callable[[dict[str, Any]], dict[str, Any]] = dict

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        if (method, path) == ("POST", "/records"):
            self.sent.append(json.loads(body))
        status, content = await super().send(method, path, body)
        if path == "/adjustendpoints":
            content = json.dumps([*map(self.adjust, json.loads(content) or ())]).encode()
        return status, content

    async def change(self, *after: RecordSet, name: str = WWW, **spec: object) -> None:
        """Replace all that is listed at a name."""
        ours = adapter(self).service(identity(**spec))
        zone_id = ours.zone_id("example.com")
        before = tuple(each for each in (await ours.page(zone_id)).record_sets if each.key.name == name)
        await ours.submit(zone_id, [NameChange(name, before, after)])


def record_set(type_: str, *values: str, name: str = WWW) -> RecordSet:
    return RecordSet(RecordKey(name, type_), 60, values)


@pytest.mark.parametrize(
    ("type_", "value", "form", "target"),
    [
        ("CNAME", "lb.example.net.", "Quoted", "lb.example.net"),
        ("MX", "10 mail.example.net.", "Quoted", "10 mail.example.net"),
        ("MX", "0 .", "Quoted", "0 ."),
        ("SRV", "1 2 443 a.example.net.", "Quoted", "1 2 443 a.example.net."),
        ("TXT", '"a b."', "Quoted", '"a b."'),
        ("TXT", '"a b."', "QuotedWrites", '"a b."'),
        ("TXT", '"a b."', "Bare", "a b."),
    ],
)
async def test_values_are_sent_as_external_dns_sends_them(type_: str, value: str, form: str, target: str) -> None:
    provider = Recording(provider_with_zone(txt=form))
    await provider.change(record_set(type_, value), types=ALL, txt=form)
    entry = {"dnsName": WWW, "recordType": type_, "targets": [target], "recordTTL": 60, "labels": {}}
    assert provider.sent == [{"create": [entry]}]


async def test_an_edit_returns_the_old_entry_as_listed_and_keeps_the_settings_of_the_provider() -> None:
    provider = Recording(provider_with_zone(added_settings={"proxied": "false", "comment": "new"}))
    provider.world.put(
        WWW, "A", [TWO, ONE], labels={"id": "7"}, providerSpecific=[{"name": "proxied", "value": "true"}]
    )
    old = provider.world.records[WWW, "A"]
    await provider.change(record_set("A", ONE))
    ((sent_old,), (new,)) = provider.sent[0].values()
    assert (sent_old, new["labels"]) == (old, {})
    assert new["providerSpecific"] == [{"name": "proxied", "value": "true"}, {"name": "comment", "value": "new"}]


async def test_what_is_in_the_way_is_deleted_in_an_earlier_call() -> None:
    provider = Recording(provider_with_zone())
    provider.world.put(WWW, "A", [ONE])
    await provider.change(record_set("CNAME", "lb.example.net."))
    assert ([list(body) for body in provider.sent], (WWW, "CNAME") in provider.world.records) == (
        [["delete"], ["create"]],
        True,
    )


async def test_a_record_set_that_is_listed_as_several_entries_is_deleted_and_created() -> None:
    provider = Recording(provider_with_zone(overwrites=True))
    provider.world.put(WWW, "A", [ONE])
    provider.world.records["the second", "A"] = provider.world.records[WWW, "A"] | {"targets": [TWO]}
    await provider.change(record_set("A", TWO))
    targets = [
        {verb: [each["targets"] for each in entries]} for body in provider.sent for verb, entries in body.items()
    ]
    assert targets == [{"delete": [[ONE], [TWO]]}, {"create": [[TWO]]}]


@pytest.mark.parametrize(
    ("new", "switches", "spec", "words"),
    [
        (record_set("MX", "1 a.example."), {}, {}, "MX is not in spec.types"),
        (record_set("TXT", '"a"'), {"txt": "QuotedWrites"}, {}, "to QuotedWrites or Bare"),
        (record_set("A", ONE), {"domain_filter": {"exclude": [WWW]}}, {}, "outside the provider's domain filter"),
        (record_set("A", ONE), {}, {"zones": [zone(), zone(WWW)]}, f"belongs to the zone {WWW}"),
        (record_set("TXT", '"a"', name="_dnsapi.example.com"), {}, {}, "witness"),
        (record_set("A", ONE), {"dropped_types": {"A"}}, {}, "would leave out"),
    ],
)
async def test_what_a_provider_would_ignore_is_refused(
    new: RecordSet, switches: dict[str, object], spec: dict[str, object], words: str
) -> None:
    provider = Recording(provider_with_zone(**switches))
    with pytest.raises(ServiceError) as raised:
        await provider.change(new, name=new.key.name, **spec)
    error = raised.value
    assert (error.failure, error.wrote_nothing, provider.sent) == (Failure.BATCH_REFUSED, True, [])
    assert (error.refusals[-1].name, words in error.refusals[-1].message) == (new.key.name, True), error


@pytest.mark.parametrize(
    "adjusted", [{"targets": [ONE]}, {"recordType": "CNAME"}, {"dnsName": "example.com"}, {"setIdentifier": "eu"}]
)
async def test_an_adjustment_that_changes_the_meaning_is_refused(adjusted: dict[str, object]) -> None:
    provider = Recording(provider_with_zone(), adjust=lambda entry: entry | adjusted)
    with pytest.raises(ServiceError) as raised:
        await provider.change(record_set("A", ONE, TWO))
    assert ([each.cause for each in raised.value.refusals], provider.sent) == ([Cause.MALFORMED], [])


async def test_an_adjustment_of_spelling_and_ttl_is_sent() -> None:
    adjusted = {"dnsName": f"{WWW}.", "targets": ["LB.example.net."], "recordTTL": 3600}
    provider = Recording(provider_with_zone(), adjust=lambda entry: entry | adjusted)
    await provider.change(record_set("CNAME", "lb.example.net."))
    assert provider.sent == [{"create": [{"recordType": "CNAME", "labels": {}, **adjusted}]}]


async def test_a_change_of_something_else_than_the_last_list_has_is_not_sent() -> None:
    provider = Recording(provider_with_zone(overwrites=True))
    provider.world.put(WWW, "A", [TWO])
    ours = adapter(provider).service(identity())
    with pytest.raises(ServiceError) as raised:
        await ours.submit(ours.zone_id("example.com"), [NameChange(WWW, (record_set("A", ONE),), ())])
    assert ([each.cause for each in raised.value.refusals], provider.sent) == ([Cause.STALE], [])


@pytest.mark.parametrize("text", ["x" * 256, 'a"b', "a\\b", "é", "a\tb"])
def test_text_that_providers_read_differently_is_unwritable(text: str) -> None:
    assert DIALECT.desired(RecordSetItem.model_validate(txt("www", "x" * 255)), "example.com").values
    with pytest.raises(UnwritableError, match="1 to 255 printable ASCII"):
        DIALECT.desired(RecordSetItem.model_validate(txt("www", text)), "example.com")


@pytest.mark.parametrize("old", [None, ["old"]])
async def test_bare_text_that_comes_back_split_is_taken_back_and_not_sent_again(old: list[str] | None) -> None:
    provider = Recording(provider_with_zone(txt="QuotedWrites"))
    if old:
        provider.world.put(WWW, "TXT", old)
    ours = adapter(provider).service(identity(txt="Bare"))
    zone_id = ours.zone_id("example.com")
    listed = (await ours.page(zone_id)).record_sets
    change = NameChange(WWW, listed[1:], (record_set("TXT", '"v=spf1 mx -all"'),))
    for wrote_nothing in (False, True):
        provider.sent.clear()
        with pytest.raises(ServiceError, match=r"set spec\.txt of the BridgeIdentity to QuotedWrites") as raised:
            await ours.submit(zone_id, [change])
        assert (raised.value.wrote_nothing, not provider.sent) == (wrote_nothing, wrote_nothing)
        assert (await ours.page(zone_id)).record_sets == listed


@pytest.mark.parametrize(
    ("text", "before", "after", "expected"),
    [
        ("v=spf1 mx -all", [], ["-all", "mx", "v=spf1"], True),
        ("v=spf1 mx", ["v=spf1 -all"], ["v=spf1 -all", "mx", "v=spf1"], True),
        ("v=DMARC1; p=none", [], ["v=DMARC1"], True),
        ("v=DMARC1; p=none", [], ["v=DMARC1;", "p=none"], True),
        ("a b", [], ["a", "a b", "b"], False),
        ("a b", ["a", "b"], ["a", "b"], False),
        ("a b", [], [], False),
        ("a b", [], ["other"], False),
    ],
)
def test_only_new_pieces_of_a_text_count_as_split(
    text: str, before: list[str], after: list[str], *, expected: bool
) -> None:
    assert is_split(text, set(before), set(after)) is expected


async def test_a_cname_comes_back_if_its_successor_is_taken_back() -> None:
    provider = Recording(provider_with_zone(txt="QuotedWrites"))
    provider.world.put(WWW, "CNAME", ["lb.example.net"], labels={"id": "7"})
    with pytest.raises(ServiceError) as raised:
        await provider.change(record_set("TXT", '"a b"'), txt="Bare")
    assert [each.cause for each in raised.value.refusals] == [Cause.OTHER, Cause.UNDONE]
    assert provider.world.records[WWW, "CNAME"]["labels"] == {}
