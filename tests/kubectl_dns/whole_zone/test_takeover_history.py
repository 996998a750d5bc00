"""What a takeover has destroyed is in the history, and `undo` brings it back."""

from collections.abc import Callable

import pytest
import yaml

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.running import ZONE, Running, confirm_all, read_json, record_set, stranger

Start = Callable[..., Running]
OWNER, OLD, NEW = f"--namespace={ZONE.namespace}", "192.0.2.10", "198.51.100.20"
BLUE = stranger("_dnsapi-active-prod", "TXT", '"v=1 ledger=other turn=1 name=blue"')
SHORT = "v=spf1 include:mail.example.net -all"
LONG = f"v=spf1 {' '.join(f'include:mail{number}.example.net' for number in range(40))} -all"


def policy(text: str) -> RecordSet:
    strings = (f'"{text[start : start + 255]}"' for start in range(0, len(text), 255))
    return RecordSet(RecordKey("example.com", "TXT"), 300, (" ".join(strings), '"other=1"'))


def verification(**more: object) -> dict:
    wanted = record_set(ZONE.namespace, "@", "TXT", "site-verification=abc", **more)
    wanted["metadata"]["name"] = "apex"
    return wanted


def show_history(running: Running, name: str) -> str:
    return called("history", name, OWNER).out


@pytest.mark.parametrize("text", [SHORT, LONG], ids=["short", "long"])
@pytest.mark.parametrize("way", ["take-over", "activate", "overwrite"])
def test_an_overwritten_policy_is_shown_whole_and_comes_back(start: Start, way: str, text: str) -> None:
    running = start(policy(text), BLUE, activePassive={"group": "prod"}) if way == "activate" else start(policy(text))
    if way == "overwrite":
        running.apply(verification(adoption={"enabled": True, "whenDifferent": "Overwrite"}))
    else:
        running.apply(verification())
        confirm_all(running)

    (row,) = show_history(running, "example.com").splitlines()[1:]
    assert ("Adopted" in row, text in row, "other=1" in row) == (True, True, True)

    undone = called("undo", "example.com", OWNER)
    (manifest,) = yaml.safe_load_all(undone.out)
    assert "before dnsapi adopted them" in undone.err
    running.run(running.api.merge_patch(RECORD_SETS, ObjectKey(ZONE.namespace, "apex"), {"spec": manifest["spec"]}))
    now = running.route53.records(running.zone_id)[policy(text).key]
    assert sorted(now.values) == sorted(policy(text).values)


def test_a_removed_type_is_shown_and_undo_deletes_no_answer(start: Start) -> None:
    running = start(stranger("www", "A", OLD), stranger("www", "AAAA", "2001:db8::1"))
    running.apply(record_set(ZONE.namespace, "www", "A", NEW))
    confirm_all(running)

    shown = show_history(running, "www.example.com")
    undone = called("undo", "www.example.com", OWNER)

    assert (OLD in shown, "2001:db8::1" in shown) == (True, True)
    specs = {manifest["spec"]["type"]: manifest["spec"] for manifest in yaml.safe_load_all(undone.out)}
    assert (specs["A"]["a"], specs["AAAA"]["aaaa"]) == ({"addresses": [OLD]}, {"addresses": ["2001:db8::1"]})
    assert "kubectl delete" not in undone.err


@pytest.mark.slow
def test_a_large_switch_pushes_nothing_out(start: Start) -> None:
    names = [f"host{number}" for number in range(1000)]
    running = start(BLUE, policy(SHORT), *(stranger(name, "A", OLD) for name in names), activePassive={"group": "prod"})
    running.apply(verification(), *(record_set("team-a", name, "A", NEW) for name in names))
    confirm_all(running)
    running.run(seconds=120)

    assert SHORT in show_history(running, "example.com")
    whole = read_json("history", f"--zone={ZONE}")
    assert (len(whole["entries"]), whole["gaps"]) == (1001, [])
