"""Writes what 0.1.0 stores, as JSON: `python -m tests.golden.record` runs that version and asks it.

Three moments of one cluster: all is settled; changes are in flight, one of them while its call is under way; and so
many are that others are put off. The objects have the names that `tests/libdnsapi/engine/zone/world.py` uses, so
that its world can take them over.
"""

import json
import sys
import tempfile
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from e2e import releases
from e2e.claims import DNS, ROUTE53, verdict
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.emulators.route53.faults import Fault
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import services
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from tests.golden.cluster import NAMESPACES, PROVIDER, SMALL, at_rest, await_word, claim, made, zone
from tests.golden.scenes import FOLDER

UNIT = ("dns", "example-com")
HELD_SECONDS = 25
"""How long the call takes that is under way when the second moment is recorded."""


SURROUNDINGS = (
    *NAMESPACES,
    made(
        ROUTE53,
        "Route53Identity",
        "platform",
        "aws",
        {"accountID": ACCOUNT_ID, "region": "eu-central-1", "credentials": {"runtime": {}}},
    ),
    made(
        DNS,
        "ZoneClass",
        "platform",
        "public",
        {
            "provider": PROVIDER,
            "controllerName": "route53.dns.appthrust.io/controller",
            "identityRef": {"name": "aws"},
            "parameters": {"zoneDeletionPolicy": "Delete", "tags": {"team": "dns"}},
            "allowedZones": {"namespaces": {"from": "All"}},
        },
    ),
    zone("example-com", "example.com"),
)
PROGRAMMED = (
    *(claim(f"host-{number}", a={"addresses": [f"192.0.2.{number}"]}) for number in range(1, 9)),
    claim("v6", "AAAA", aaaa={"addresses": ["2001:db8::1"]}),
    claim("apex-txt", "TXT", at="@", txt={"values": ["v=spf1 -all", 'a "quoted" \\ one', "long " * 80]}),
    claim("any", "CNAME", at="*.apps", cname={"target": "lb.example.net"}),
    claim("mail", "MX", at="@", mx={"records": [{"preference": 10, "exchange": "mail.example.net"}]}),
    claim("caa", "CAA", at="@", caa={"records": [{"flags": 0, "tag": "issue", "value": "ca.example.net"}]}),
    claim("sub", "NS", ns={"nameServers": ["ns1.example.net", "ns2.example.net"]}),
    claim("adopted", adoption={"enabled": True}, a={"addresses": ["192.0.2.77"]}),
)
REFUSED = (
    (claim("loser", at="host-1", a={"addresses": ["198.51.100.1"]}), "False/RecordSetConflict"),
    (claim("taken"), "False/ProviderConflict"),
    (claim("stranger", namespace="other"), "False/NotAllowedByZone"),
)


def main() -> int:
    """Record both moments; return the exit status."""
    with (
        tempfile.TemporaryDirectory(prefix="dnsapi-golden-") as folder,
        releases.stack_of(releases.FIRST, Path(folder)) as found,
    ):
        stack = with_small_objects(found)
        kube = stack.kube()
        try:
            settle(stack, kube)
            write("settled", stack, kube)
            send(stack, kube)
            write("in-flight", stack, kube)
            use_up(kube)
            write("put-off", stack, kube)
        finally:
            kube.close()
    return 0


def with_small_objects(stack: Stack) -> Stack:
    """Return a stack whose core is to be started with few items in an object, so that few claims need slices."""
    return replace(stack, runner=replace(stack.runner, extra={services.CORE.name: SMALL}))


def settle(stack: Stack, kube: Kube) -> None:
    """Have everything decided and, where it can be, programmed; core is started again, with the stack's options."""
    daemons.stop_recorded(services.CORE.name, stack.layout.pids)
    stack.runner.start(services.CORE)
    kube.apply_all(SURROUNDINGS)
    await_word(kube, SURROUNDINGS[-1], "True/Programmed")
    theirs = {"taken": "203.0.113.1", "adopted": "192.0.2.77"}
    put = tuple(
        RecordDocument(name=f"{name}.example.com", type="A", ttl=300, values=(value,)) for name, value in theirs.items()
    )
    stack.emulator.edit(RecordEdits(hosted_zone_id=str(stack.emulator.zones()[0]["id"]), put=put))
    kube.apply_all(PROGRAMMED)
    for one in PROGRAMMED:
        await_word(kube, one, "True/Programmed")
    for one, word in REFUSED:
        kube.apply(one)
        await_word(kube, one, word)


def send(stack: Stack, kube: Kube) -> None:
    """Have changes in flight: one that Route 53 has taken, one whose call is under way, and one of a hosted zone."""
    stack.emulator.settings(insyncDelaySeconds=3600)
    kube.apply(zone("second", "second.example"))
    kube.apply_all([claim("host-1", ttl=60), *(claim(f"new-{number}") for number in range(3))])
    kube.delete(DNS, "RecordSet", "app", "host-2")
    eventually(lambda: {"host-1", "host-2", "new-2"} <= under_way(kube, "PENDING"), what="a change that is pending")
    daemons.stop_recorded(services.ROUTE53.name, stack.layout.pids)  # so that all of it goes with one call
    stack.emulator.arm(Fault(action="ChangeResourceRecordSets", kind="delay", hold_seconds=HELD_SECONDS))
    kube.delete(DNS, "RecordSet", "app", "host-4")
    kube.apply_all([claim("host-3", ttl=60), *(claim(f"late-{number}") for number in range(3))])
    eventually(lambda: "late-2" in placed(kube), what="the ledger with all of it")
    stack.runner.start(services.ROUTE53)
    eventually(lambda: bool(under_way(kube, "SUBMITTING")), what="a call that is under way")


def use_up(kube: Kube) -> None:
    """Make changes one after the other until one has to wait."""
    eventually(lambda: not under_way(kube, "SUBMITTING"), what="the end of the call")
    for number in range(20):
        one = claim(f"one-by-one-{number}")
        kube.apply(one)
        word = eventually(lambda one=one: reason_of(kube, one), what=f"a word on {one['metadata']['name']}")
        if word == "ProviderChangeDeferred":
            return
    raise AssertionError("no change was put off")


def reason_of(kube: Kube, claim_: Document) -> str:
    """Return what the provider says of a claim's record set; empty while that is nothing."""
    key = (claim_["metadata"]["namespace"], claim_["metadata"]["name"])
    word = verdict(kube.get(DNS, "RecordSet", *key), "Programmed").partition("/")[2]
    return word if word.startswith("ProviderChange") else ""


def placed(kube: Kube) -> set[str]:
    """Return the claims that have an item."""
    objects_ = [one for kind in ("ZoneUnit", "ZoneUnitSlice") for one in kube.list(DNS, kind)]
    return {item["recordSetName"] for one in objects_ for item in one["spec"].get("recordSets", ())}


def under_way(kube: Kube, status: str) -> set[str]:
    """Return the claims whose record sets are in changes of a status."""
    state = kube.get(DNS, "ZoneUnit", *UNIT)["status"]["provider"]["state"]
    changes = [change for change in state.get("pendingRecordSetChanges", ()) if change["status"] == status]
    return {affected["name"] for change in changes for affected in change["affectedRecordSets"]}


def write(scene: str, stack: Stack, kube: Kube) -> None:
    """Write one moment: what the API server stores, and what Route 53 holds."""
    found = at_rest(kube)
    document = {
        "recordedAt": datetime.now(UTC).isoformat(timespec="seconds"),
        "objects": found,
        "route53": [
            {**zone_, "records": [one.model_dump(mode="json", by_alias=True) for one in records(stack, zone_)]}
            for zone_ in stack.emulator.zones()
        ],
    }
    FOLDER.mkdir(exist_ok=True)
    (FOLDER / f"{scene}.json").write_text(json.dumps(document, indent=1, sort_keys=True) + "\n")


def records(stack: Stack, zone_: Document) -> list[RecordDocument]:
    return stack.emulator.records(str(zone_["id"]))


if __name__ == "__main__":
    sys.exit(main())
