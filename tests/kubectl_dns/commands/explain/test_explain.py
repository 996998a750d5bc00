"""Each state of a record set is explained, with who can act; name servers are asked themselves."""

import dns.resolver
import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.explain import subjects
from kubectl_dns.commands.reconcile import command as reconcile
from kubectl_dns.commands.wait.rows import verdict
from kubectl_dns.inputs.options import seconds
from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import nowhere, places, places_of
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.diagnosis.explanation import Explanation
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult as Result
from kubectl_dns.shared.diagnosis.offers import SAMPLES
from kubectl_dns.shared.diagnosis.record_steps import list_steps
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.api.status.states import State
from libdnsapi.dns.records import content_problems
from tests.apiserver.program import condition
from tests.kubectl_dns.commands.explain.records import describe, resolver_at
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.objects.claims import record_set

ACCEPTED, PROGRAMMED = condition("Accepted", "True", "Accepted"), condition("Programmed", "True", "Programmed")


def explained(*conditions: Document, warnings: tuple[Document, ...] = (), zone: Document | None = None) -> Explanation:
    claim = record_set(a={"addresses": ["192.0.2.1"]}, fqdn="www.shop.example").document
    claim["status"] |= {"conditions": list(conditions), "warnings": list(warnings)}
    return explain_document(claim, zone)


def explain_document(claim: Document, zone: Document | None) -> Explanation:
    record = describe(claim)
    stored_zone = Zone.read(zone | {"metadata": zone["metadata"] | as_reference(record.zone)}) if zone else None
    return Explanation(record, list(list_steps(RecordSet.read(claim), record, stored_zone)))


@pytest.mark.parametrize(
    ("conditions", "stopped", "who"),
    [
        ((ACCEPTED, PROGRAMMED), None, []),
        ((), "policy", ["nobody"]),
        ((condition("Accepted", "False", "NotAllowedByZone"),), "policy", ["owner of the Zone"]),
        ((condition("Accepted", "False", "RecordSetConflict"),), "policy", ["author"]),
        ((ACCEPTED, condition("Programmed", "False", "ProviderConflict")), "provider", ["author"]),
        ((ACCEPTED, condition("Programmed", "False", "ProviderAccessDenied")), "provider", ["owner of the class"]),
        ((ACCEPTED, condition("Programmed", "False", "ProviderChangeDeferred")), "provider", ["owner of the Zone"]),
        ((ACCEPTED, condition("Programmed", "False", "ProviderUnavailable")), "provider", ["operator"]),
    ],
)
def test_the_first_step_that_is_wrong_says_who_can_act(
    conditions: tuple[Document, ...], stopped: str | None, who: list[str]
) -> None:
    one = explained(*conditions)

    assert (one.stopped.id if one.stopped else None) == stopped
    assert [action.who for action in one.actions] == who
    assert all(action.text for action in one.actions)


@pytest.mark.parametrize(
    ("reason", "who"),
    [("ProviderInvalidRequest", ["operator", "author"]), ("ProviderUnavailable", ["operator"])],
)
def test_a_fault_of_the_zone_does_not_hide_what_the_author_must_do(reason: str, who: list[str]) -> None:
    status = {"conditions": [ACCEPTED, condition("Programmed", "False", "ProviderUnavailable")]}
    zone = {"metadata": {"generation": 1}, "spec": {"domainName": "shop.example"}, "status": status}
    one = explained(ACCEPTED, condition("Programmed", "False", reason), zone=zone)

    assert [action.who for action in one.actions] == who


def test_a_name_below_a_delegation_is_not_live_although_all_conditions_are_true() -> None:
    warning = {"reason": "HiddenByDelegation", "message": "shop is delegated"}
    one = explained(ACCEPTED, PROGRAMMED, warnings=(warning,))

    assert one.stopped is not None
    assert (one.stopped.id, one.stopped.message) == ("hidden", "shop is delegated")


def test_a_zone_that_may_not_be_read_is_no_fault() -> None:
    first = explained(ACCEPTED, PROGRAMMED).steps[0]

    assert (first.result, first.message) == (Result.UNKNOWN, "Zone dns/shop, which you may not read")


@pytest.mark.parametrize(("held", "who"), [(None, []), ({"count": 42}, ["owner of the Zone"])])
def test_a_deletion_that_is_held_waits_for_the_owner_of_the_zone(held: Document | None, who: list[str]) -> None:
    claim = record_set(fqdn="www.shop.example").document
    claim["metadata"] |= {"deletionTimestamp": "2026-01-01T00:00:00Z", "generation": 2}
    claim["status"] |= {"conditions": [ACCEPTED, PROGRAMMED]}
    status = {"conditions": [ACCEPTED, PROGRAMMED], "heldDeletions": held}
    zone = {"metadata": {"generation": 1}, "spec": {"domainName": "shop.example"}, "status": status}
    one = explain_document(claim, zone)

    assert [step.id for step in one.steps] == ["zone", "claim", "deletion"]
    assert [action.who for action in one.actions] == who


def test_a_zone_that_is_refused_stops_all_names_in_it() -> None:
    refused = condition("Accepted", "False", "NotAllowedByZoneClass")
    zone = {"metadata": {"generation": 1}, "spec": {"domainName": "shop.example"}, "status": {"conditions": [refused]}}
    one = explained(ACCEPTED, PROGRAMMED, zone=zone)

    assert one.stopped is not None
    assert one.stopped.id == "zone"


@pytest.mark.parametrize(
    ("spec", "served", "result"),
    [
        (
            {"type": "A", "a": {"addresses": ["192.0.2.1", "192.0.2.2"]}},
            ["192.0.2.2", "192.0.2.1"],
            Result.OK,
        ),
        ({"type": "A", "a": {"addresses": ["192.0.2.1"]}}, ["192.0.2.9"], Result.WAIT),
        ({"type": "A", "a": {"addresses": ["192.0.2.1"]}}, [], Result.WAIT),
        (
            {"type": "HTTPS", "rdata": {"values": ["1 A.example port=1 alpn=h2"]}},
            ["1 a.Example. alpn=h2 port=1"],
            Result.OK,
        ),
        ({"type": "SRV", "rdata": {"values": ["1 2 3 a.example"]}}, ["1 2 4 a.example."], Result.WAIT),
        ({"type": "DS", "rdata": {"values": ["1 13 2 " + "AB" * 32]}}, ["1 13 2 " + "ab" * 32], Result.OK),
        ({"type": "TXT", "txt": {"values": ['a "b"; c']}}, ['"a \\"b\\"" "; c"'], Result.OK),
        (
            {"type": "MX", "mx": {"records": [{"preference": 10, "exchange": "m.example"}]}},
            ["10 M.example."],
            Result.OK,
        ),
        (
            {"type": "CAA", "caa": {"records": [{"flags": 0, "tag": "issue", "value": "ca"}]}},
            ['0 issue "ca"'],
            Result.OK,
        ),
        (
            {"type": "A", "ttl": None, "options": {"alias": {"dnsName": "lb.example."}}},
            ["192.0.2.7"],
            Result.OK,
        ),
    ],
)
def test_name_servers_are_asked_for_the_values(spec: Document, served: list[str], result: Result) -> None:
    record = claims.describe_record(record_set(fqdn="www.shop.example", **spec), {})
    with serving({("www.shop.example", record.type): served}) as server:
        step = dns_queries.step(record, [dns_queries.ask(server, record)])

    assert step.result is result


def test_a_name_belongs_to_the_closest_zone_or_the_zones_are_named() -> None:
    provider = {"name": "p.example", "version": "v1"}
    zones = [
        {"metadata": {"namespace": "dns", "name": name}, "spec": {"domainName": domain, "provider": provider}}
        for name, domain in {"one": "shop.example", "two": "api.shop.example"}.items()
    ]
    known = list(places([Zone.read(zone) for zone in zones], []))

    found = [[place.zone for place in places_of(f"{one}shop.example", known)] for one in ("x.api.", "", "x")]

    assert found == [[("dns", "two")], [("dns", "one")], []]
    assert "(api.shop.example, shop.example)" in nowhere(known)


@pytest.mark.parametrize(
    ("served", "result"),
    [
        (["ns1.zone.example.", "NS2.zone.example."], Result.OK),
        (["ns1.other.example."], Result.FAIL),
        ([], Result.FAIL),
    ],
)
def test_a_zone_has_to_be_delegated_to_its_name_servers(served: list[str], result: Result) -> None:
    with serving({("shop.example", "NS"): served}) as server:
        step = dns_queries.delegation("shop.example", ["ns2.zone.example"], resolver_at(server))

    assert step.result is result


@pytest.mark.parametrize(
    ("served", "result", "message"),
    [
        ({"A": ["192.0.2.1"]}, Result.OK, "this machine's resolver answers as asked, for up to 60 s"),
        (
            {"A": ["192.0.2.9"]},
            Result.INFO,
            "this machine's resolver still answers 192.0.2.9, for up to 60 s",
        ),
        ({"TXT": ["x"]}, Result.INFO, "this machine's resolver still answers nothing, for up to 900 s"),
        ({}, Result.INFO, "this machine's resolver still answers nothing, for up to 900 s"),
    ],
)
def test_a_resolver_may_repeat_an_old_answer_for_a_while(
    served: dict[str, list[str]], result: Result, message: str
) -> None:
    record = claims.describe_record(record_set(a={"addresses": ["192.0.2.1"]}, fqdn="www.shop.example"), {})
    with serving({("www.shop.example", type_): values for type_, values in served.items()}) as server:
        step = dns_queries.caches(record, resolver_at(server))

    assert (step.result, step.message) == (result, message)


@pytest.mark.parametrize("nameservers", [[], ["127.0.0.1"]])
def test_a_resolver_that_does_not_answer_is_no_fault(nameservers: list[str]) -> None:
    record = claims.describe_record(record_set(fqdn="www.shop.example"), {})
    with serving({}) as server:
        resolver = resolver_at(server)
    resolver.nameservers = nameservers  # its port is closed by now
    step = dns_queries.caches(record, resolver)

    assert (step.result, step.stops) == (Result.UNKNOWN, False)


@pytest.mark.parametrize(
    ("live", "fqdn", "servers", "steps"),
    [
        (True, "www.shop.example", False, ["caches"]),
        (False, "www.shop.example", False, []),
        (True, "", False, []),
        (True, "www.shop.example", True, ["answer"]),
    ],
    ids=["live", "not live", "full name unknown", "another server is asked"],
)
def test_the_resolver_is_asked_last_and_only_if_it_learns_nothing_wrong(
    live: bool, fqdn: str, servers: bool, steps: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    record = claims.describe_record(record_set(a={"addresses": ["192.0.2.1"]}, fqdn=fqdn), {})
    with serving({("www.shop.example", "A"): ["192.0.2.1"]}) as server:
        monkeypatch.setattr(dns.resolver, "default_resolver", resolver_at(server))
        found, heard = dns_queries.follow(record, None, [server] if servers else [], live=live)

    assert [step.id for step in found] == steps
    assert len(heard) == servers


@pytest.mark.parametrize(
    ("states", "goal", "code"),
    [
        ([State.LIVE, State.LIVE], "programmed", ExitCode.DONE),
        ([State.LIVE, State.PENDING], "programmed", None),
        ([State.PENDING, State.CONFLICT], "programmed", ExitCode.NO),
        ([State.HELD], "programmed", None),
        ([None], "programmed", None),
        ([], "programmed", None),
        ([None], "gone", ExitCode.DONE),
        ([State.LEAVING], "gone", None),
    ],
)
def test_waiting_ends_when_it_is_clear(states: list[State | None], goal: str, code: ExitCode | None) -> None:
    assert verdict(states, goal) is code


REFUSED = condition("Accepted", "False", "NotAllowedByZoneClass")


@pytest.mark.parametrize(
    ("before", "now", "handled", "code"),
    [
        ([ACCEPTED, PROGRAMMED], [ACCEPTED, PROGRAMMED], "now", ExitCode.DONE),
        ([ACCEPTED, PROGRAMMED], [ACCEPTED, PROGRAMMED], "an earlier one", None),
        ([ACCEPTED, PROGRAMMED], [REFUSED], None, ExitCode.NO),
        ([REFUSED], [REFUSED], None, None),
        ([REFUSED], [ACCEPTED], None, None),
    ],
)
def test_a_comparison_ends_when_it_is_handled_or_new_trouble_prevents_it(
    before: list[Document], now: list[Document], handled: str | None, code: ExitCode | None
) -> None:
    old, new = ({"metadata": {"generation": 1}, "status": {"conditions": found}} for found in (before, now))
    new["status"]["handledReconcileRequest"] = handled

    assert reconcile.verdict(Zone.read(old), Zone.read(new), "now") is code


@pytest.mark.parametrize(("text", "number"), [("90", 90), ("90s", 90), ("3m", 180), ("1h30m", 5400)])
def test_durations_are_written_as_for_kubectl(text: str, number: int) -> None:
    assert seconds("--timeout", text) == number


def test_a_duration_without_a_unit_that_is_known_is_refused() -> None:
    with pytest.raises(CommandError, match="--timeout 3 days"):
        seconds("--timeout", "3 days")


@pytest.mark.parametrize("type_", RecordType)
def test_a_free_name_can_be_tried_with_every_type(type_: RecordType) -> None:
    assert content_problems("www", type_, RecordContent.model_validate({"ttl": 300, **SAMPLES[type_]})) == ()


@pytest.mark.parametrize(
    ("error", "said"), [("REFUSED", "REFUSED"), ("SERVFAIL", "SERVFAIL"), ("NXDOMAIN", "with no A record")]
)
def test_a_server_that_reports_an_error_is_quoted(error: str, said: str) -> None:
    record = claims.describe_record(record_set(fqdn="www.shop.example", a={"addresses": ["192.0.2.1"]}), {})
    with serving({}, error) as server:
        step = dns_queries.step(record, [dns_queries.ask(server, record)])

    assert (step.result, step.message) == (Result.WAIT, f"{server} answers {said}")


@pytest.mark.parametrize(
    ("given", "name"),
    [
        ("192.0.2.200", "200.2.0.192.in-addr.arpa"),
        ("2001:db8::1", f"1.{'0.' * 23}8.b.d.0.1.0.0.2.ip6.arpa"),
        ("192.0.2.example", "192.0.2.example"),
    ],
)
def test_an_address_stands_for_its_reverse_name(given: str, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    view = read_view(MemoryCluster(monkeypatch), "team-a", None)

    assert subjects.resolve_name(given, view) == (name, None)
