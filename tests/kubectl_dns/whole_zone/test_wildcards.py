"""A record below a wildcard takes its host away. The warning lasts while that host has no answer."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.running import Running, read_json, record_set, stranger

Start = Callable[..., Running]
WILDCARD, TOKEN = (
    record_set("team-a", "*.apps", "A", "192.0.2.70"),
    record_set("team-a", "_verify.shop.apps", "TXT", "a"),
)


def problems() -> dict[str, str]:
    listed = read_json("records", "-A", "--problems")["problems"]
    return {one["name"].removesuffix(".example.com"): one["message"] for one in listed}


def explain(name: str) -> str:
    return called("explain", f"{name}.example.com", "--no-dns", "--namespace=team-a").err.splitlines()[0]


@pytest.mark.parametrize("order", [(WILDCARD, TOKEN), (TOKEN, WILDCARD)], ids=["wildcard first", "token first"])
def test_both_records_warn_until_the_host_has_an_address(order: tuple[dict, ...], start: Start) -> None:
    running = start()
    for document in order:
        running.apply(document)
    running.run(running.engine.restart(), seconds=4000)

    assert problems().keys() == {"*.apps", "_verify.shop.apps"}
    assert "does not answer for it, because _verify.shop.apps.example.com TXT" in explain("shop.apps")
    assert "*.apps.example.com (RecordSet team-a/any.apps-a) answers" in explain("blog.apps")

    running.apply(record_set("team-a", "shop.apps", "A", "192.0.2.70"))
    assert problems() == {}

    running.run(running.api.delete(RECORD_SETS, ObjectKey("team-a", "shop.apps-a")))
    assert len(problems()) == 2
    running.run(running.api.delete(RECORD_SETS, ObjectKey("team-a", "xverify.shop.apps-txt")))
    assert problems() == {}


@pytest.mark.parametrize("name", ["_dmarc.apps", "s1._domainkey.apps", "_acme-challenge.apps", "other"])
def test_a_name_that_is_about_no_host_of_the_wildcard_is_no_problem(name: str, start: Start) -> None:
    start().apply(WILDCARD, record_set("team-a", name, "TXT", "a"))

    assert problems() == {}


def test_a_strangers_record_is_named_only_to_the_zones_owner(start: Start) -> None:
    for spec in ({}, {"protection": {}}):
        running = start(stranger("_verify.shop.apps", "TXT", '"a"'), **spec)
        running.apply(WILDCARD)

        assert "_verify.shop.apps.example.com TXT" in explain("shop.apps")
        running.tenant = "team-a"
        (problem,) = read_json("records", "--problems", "--namespace=team-a")["problems"]
        assert ("_verify.shop" in problem["message"], "may answer" in explain("shop.apps")) == (False, True)


def test_a_refused_wildcard_answers_for_nothing(start: Start) -> None:
    start(allowedRecordSets=None).apply(WILDCARD)

    assert explain("shop.apps") == "No RecordSet asks for shop.apps.example.com in all namespaces."


@pytest.mark.parametrize(("more", "warned"), [([], 1), ([record_set("team-a", "shop.apps", "A", "192.0.2.1")], 0)])
def test_a_plan_warns_if_the_wildcard_is_new_too(more: list[dict], warned: int, start: Start, tmp_path: Path) -> None:
    running, documents = start(), [WILDCARD, TOKEN, record_set("team-a", "_dmarc", "TXT", "v=DMARC1; p=none"), *more]
    (tmp_path / "new.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": documents}))

    plans = [called("plan", "-f", tmp_path / "new.json", "-n=team-a", *flag).out for flag in ((), ("--offline",))]
    running.apply(*documents)

    assert [plan.count("will not answer for shop.apps") for plan in plans] == [warned, warned]
    assert bool(problems()) == bool(warned)
