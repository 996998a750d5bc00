"""The emulator's rules: what a record must be like, what may stand beside it, and how a batch is carried out."""

import pytest
from pydantic import JsonValue

from e2e.emulators.cloudflare.batch import Records, apply
from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.records import PLANS, Plan, Record, normal

DOMAIN = "example.com"
DS: JsonValue = {"key_tag": 2371, "algorithm": 13, "digest_type": 2, "digest": "AB" * 32}
PRO, FREE = PLANS["pro"], PLANS["free"]


def record(type_: str = "A", content: str = "192.0.2.1", name: str = "www", **fields: JsonValue) -> Record:
    return {"name": name, "type": type_, "content": content, "ttl": 300, **fields}


def after(*batches: dict[str, JsonValue], plan: Plan = PRO) -> Records:
    records: Records = {}
    for batch in batches:
        records, _ = apply(records, DOMAIN, plan, batch, points=True)
    return records


@pytest.mark.parametrize(
    ("fields", "stored"),
    [
        (record(), {"name": "www.example.com", "ttl": 300, "proxied": False}),
        (record(name="WWW.example.com."), {"name": "www.example.com"}),
        (record(name="@"), {"name": "example.com"}),
        (record(tags=["a:", "a", "b:c:", "b:c:"]), {"tags": ["a", "b:c:"]}),
        (record(proxied=True), {"proxied": True, "ttl": 1}),
        (record("TXT", "v=spf1 -all"), {"content": '"v=spf1 -all"'}),
        (record("TXT", '"a" "b"'), {"content": '"a" "b"'}),
        (record(content="10.0.0.7"), {"proxied": False, "proxiable": False}),
        (record("AAAA", "100::", proxied=True), {"proxied": True, "proxiable": True}),
        (record("CNAME", "X.example.net."), {"content": "x.example.net"}),
        (record("MX", "mail.example.com", priority=10), {"content": "mail.example.com", "priority": 10}),
    ],
)
def test_records_are_stored_in_cloudflares_form(fields: Record, stored: Record) -> None:
    assert normal(fields, DOMAIN, PRO, "1").items() >= stored.items()


@pytest.mark.parametrize(
    ("fields", "plan", "code"),
    [
        (record(ttl=30), PRO, 9021),
        (record("TXT", "x", proxied=True), PRO, 9004),
        (record(content="10.0.0.7", proxied=True), PRO, 9003),
        (record(content="192.168.1.1", proxied=True), FREE, 9003),
        (record("AAAA", "fd00::1", proxied=True), PRO, 9003),
        (record(content="192.0.2.256"), PRO, 9005),
        (record("AAAA", "192.0.2.1"), PRO, 9006),
        (record("MX", "mail.example.com"), PRO, 9100),
        (record(tags=["a:b"]), FREE, 9300),
        (record(comment="x" * 101), FREE, 9207),
        (record(comment="two\nlines"), PRO, 9208),
        (record(tags=["my tag:x"]), PRO, 9301),
        (record(tags=["a:two\rlines"]), PRO, 9301),
    ],
)
def test_a_wrong_record_is_refused_with_the_code_of_its_fault(fields: Record, plan: Plan, code: int) -> None:
    with pytest.raises(CloudflareError) as raised:
        after({"posts": [fields]}, plan=plan)
    error = raised.value.body()["errors"]
    assert error == [{"code": code, "message": raised.value.message, "source": {"pointer": "/posts/0"}}]


@pytest.mark.parametrize(
    ("first", "second", "code"),
    [
        (record(), record(), 81058),
        (record(), record(content="192.0.2.2"), 0),
        (record(), record("CNAME", "x.example.net"), 81053),
        (record("CNAME", "x.example.net"), record(), 81054),
        (record("CNAME", "x.example.net"), record("TXT", "x"), 0),
        (record("NS", "ns1.example.net"), record("TXT", "x"), 81056),
        (record("TXT", "x"), record("NS", "ns1.example.net"), 81056),
        (record("NS", "ns1.example.net"), record("NS", "ns2.example.net"), 0),
        (record("NS", "ns1.example.net", "@"), record(name="@"), 0),
        (record("TXT", "x", "@"), record("NS", "ns1.example.net", "@"), 0),
        (record("CNAME", "x.example.net", "@"), record(name="@"), 81054),
        (record("NS", "ns1.example.net"), record("DS", data=DS), 0),
        (record("TXT", "x"), record("DS", data=DS), 9999),
    ],
)
def test_what_may_stand_beside_what(first: Record, second: Record, code: int) -> None:
    if code == 0:
        assert len(after({"posts": [first]}, {"posts": [second]})) == 2
        return
    with pytest.raises(CloudflareError) as raised:
        after({"posts": [first]}, {"posts": [second]})
    assert raised.value.code == code


def test_deletions_come_first_and_one_failure_undoes_all() -> None:
    records = after({"posts": [record()]})
    (identifier,) = records
    replaced, _ = apply(
        records,
        DOMAIN,
        PRO,
        {"posts": [record("CNAME", "x.example.net")], "deletes": [{"id": identifier}]},
        points=False,
    )
    assert [one["type"] for one in replaced.values()] == ["CNAME"]
    with pytest.raises(CloudflareError, match="81044"):
        apply(records, DOMAIN, PRO, {"deletes": [{"id": identifier}, {"id": "gone"}]}, points=False)
    assert list(records) == [identifier]


def test_a_patch_keeps_what_it_does_not_name() -> None:
    records = after({"posts": [record(settings={"ipv4_only": True})]})
    (identifier,) = records
    patched, _ = apply(records, DOMAIN, PRO, {"patches": [{"id": identifier, "content": "192.0.2.9"}]}, points=False)
    assert (patched[identifier]["content"], patched[identifier]["settings"]) == ("192.0.2.9", {"ipv4_only": True})


def test_plans_limit_batches_and_zones() -> None:
    full = {"posts": [record(name=f"n{number}") for number in range(200)]}
    with pytest.raises(CloudflareError, match="200 operations"):
        after({"posts": [*full["posts"], record()]}, plan=FREE)  # type: ignore[dict-item]
    with pytest.raises(CloudflareError) as raised:
        after(full, {"posts": [record()]}, plan=FREE)  # type: ignore[arg-type]
    assert raised.value.code == 81045
