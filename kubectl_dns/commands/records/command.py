"""`kubectl dns records`: lists records with their owners and states."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import compress
from typing import TYPE_CHECKING

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.records import listing as records
from kubectl_dns.commands.records.filters import RecordFilter, matches
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import (
    FULL_NAME,
    RECORD_SET,
    ZONE,
    ConnectionOptions,
    all_namespaces,
    connected,
    namespace_of,
)
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import active_passive, grants, inventory, members
from kubectl_dns.objects.claimed_record import UNMANAGED, ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.problems import QUOTA_REMEDY
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.shared.problems.model import ProblemList

HEAD = ("NAME", "TYPE", "TTL", "VALUE", "ROUTING", "OWNER", "ZONE", "STATE", "PROBLEM")
REQUEST_HEAD = ("NAME", "TYPE", "OBJECT", "WHO CAN ACT", "PROBLEM")
SHOWN = 60
"""How many characters of the values a table shows; -o wide shows all."""
STEPS_SHOWN = 3


@click.command
@click.argument("pattern", required=False, type=FULL_NAME, metavar="[PATTERN]")
@click.option("--zone", type=ZONE, metavar="[NAMESPACE/]NAME", help="Only records of this Zone, by name or domain.")
@click.option("--type", "type_", help="Only records of this type, such as CNAME.")
@click.option(
    "--state", type=click.Choice([state.value for state in State], case_sensitive=False), help="Only this state."
)
@click.option("--owner", type=RECORD_SET, metavar="[NAMESPACE/]NAME", help="Only the RecordSet of this name.")
@click.option(
    "--points-to", metavar="VALUE", help="Only records with this address, network (192.0.2.0/24) or host name."
)
@click.option("-l", "--selector", default="", help="Only RecordSets with these labels.")
@click.option("--problems", is_flag=True, help="Only what was asked for and DNS does not give, with the reason.")
@click.option("--unmanaged", is_flag=True, help="Only the records at the provider that no RecordSet owns.")
@click.option("--dns", "ask", is_flag=True, help="With --problems: ask the name servers what the cluster cannot tell.")
@output_option("table", "wide", "json", "yaml", "name")
@all_namespaces
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    all_namespaces: bool,
    shape: str,
    pattern: str | None,
    selector: str,
    zone: str | None,
    type_: str | None,
    state: str | None,
    owner: str | None,
    points_to: str | None,
    problems: bool,
    unmanaged: bool,
    ask: bool,
) -> None:
    """List record sets with their full names.

    PATTERN is a full name, with * for any part of it: '*.shop.example.com'. rset/NAME is one RecordSet.

    Records that wait for their deletion in a protected Zone are listed with their time. A follower's copies are
    listed only with its --zone. --points-to also searches the unmanaged records. --problems also lists the Ingresses,
    routes, Services and DNSEndpoints that get no record.
    """
    if unmanaged and (problems or selector or owner or state or shape == "name"):
        raise click.UsageError("--unmanaged cannot be used with --problems, --selector, --owner, --state or -o name")
    if ask and not problems:
        raise click.UsageError("--dns needs --problems")
    namespace = namespace_of(connection, everywhere=all_namespaces)
    is_object = pattern is not None and typed_names.without_kind("recordsets", pattern) != pattern
    name, named = (None, pattern) if is_object else (pattern, None)
    tests = RecordFilter(name or "", type_ or "", state or "", points_to or "").tests()
    owners = [one for one in (owner, named) if one]
    is_by_record_set = bool(selector or owners or state or shape == "name")
    with connection.open() as cluster:
        found = records.read(cluster, namespace, tests, zone=zone or "", owners=owners, selector=selector)
        zones = {} if is_by_record_set or problems else records.zones_in_scope(cluster, namespace, found)
        searches = unmanaged or bool(points_to)
        others, notes = (
            records.read_unmanaged(cluster, zones, tests, found.items) if searches else ([], [*_counts(zones)])
        )
        troubles = None
        if problems:
            home = namespace or namespace_of(connection)
            every = _read_problems(cluster, home, namespace, ask=ask)
            found = records.keep_problems(found, every)
            if not (is_by_record_set or points_to):
                troubles = _choose_problems(every, RecordFilter(name or "", type_ or ""), found)
        shown = others if unmanaged else [*found.items, *others]
        is_empty = not shown and not (troubles and troubles.items)
        has_chosen = all_namespaces or bool(connection.namespace)
        may_look_further = shape != "json" and is_empty and not has_chosen and records.has_others(cluster, namespace)
    if found.hint:
        output.say(found.hint)
    if not (problems and is_empty) or shape == "json":
        _print(shown, troubles, shape, namespace, notes, problems=problems)
    if not unmanaged:
        _say_gaps(found, is_search=bool(points_to))
    _say_all([*notes, *(troubles.unseen if troubles else ())])
    if shape == "json":
        return
    if problems and is_empty:
        is_filtered = bool(pattern or zone or type_) or troubles is None
        _say_no_problems(troubles, namespace, is_filtered=is_filtered)
    else:
        _sum_up(None if unmanaged else found, others, troubles, namespace, problems=problems)
    if may_look_further:
        output.say("For the other namespaces, add --all-namespaces.")


def _counts(zones: Mapping[ZoneKey, Document | None]) -> Iterator[str]:
    if number := sum(
        inventory.count(zone) or 0 for zone in zones.values() if zone and not active_passive.explain_passive(zone)
    ):
        yield f"Not shown: {output.count(number, 'unmanaged record set')}. To list them, add --unmanaged."


def _read_problems(cluster: Cluster, home: str, namespace: str, *, ask: bool) -> "ProblemList":
    from kubectl_dns.shared.diagnosis.view import read_view  # noqa: PLC0415 — slow imports that only --problems needs
    from kubectl_dns.shared.problems.finding import find_problems  # noqa: PLC0415 — the same

    return find_problems(read_view(cluster, home, None), namespace, () if ask else None, with_copies=True)


def _choose_problems(every: "ProblemList", chosen: RecordFilter, found: records.RecordList) -> "ProblemList":
    """Return the problems and doubts that pass the filters. `found` are the RecordSets that have passed them."""

    def is_chosen(name: str, zone: ZoneKey | None) -> bool:
        is_in_zone = found.zone is None or (zone is not None and matches(zone, found.zone))
        return is_in_zone and chosen.matches_name(name)

    listed = {(record.owner, record.zone, record.title) for record in found.items}
    items = []
    for problem in every.items:
        if problem.record is not None:
            passes = (problem.record.owner, problem.zone, problem.type) in listed
        else:
            passes = is_chosen(problem.name, problem.zone) and chosen.type.upper() in ("", problem.type)
        if passes:
            items.append(problem)
    return replace(every, items=items, doubts=[doubt for doubt in every.doubts if is_chosen(doubt.name, doubt.zone)])


def _say_no_problems(troubles: "ProblemList | None", namespace: str, *, is_filtered: bool) -> None:
    what = "problems"
    if is_filtered:
        what = f"matching {what}"
    if troubles is not None and troubles.unseen:
        what = f"known {what}"
    output.say(f"No {what} in {namespace or 'any namespace'}.")


def _say_next_steps(troubles: "ProblemList") -> None:
    """Say what to do for source objects. Many of them often lack the same thing."""
    of_sources = [problem for problem in troubles.items if problem.sources or problem.record is None]
    steps = {problem.next_step: problem for problem in reversed(of_sources) if problem.next_step}
    if len(steps) > STEPS_SHOWN:
        output.say(f"To see the next step for a name: {spell_dns('explain', 'NAME')}")
        return
    for step, problem in reversed(steps.items()):
        about = f" for {problem.name}" if problem.name and len(troubles.items) > 1 else ""
        output.say(f"Next step{about} ({problem.actor}): {step}")


def _say_all(sentences: Sequence[str]) -> None:
    for sentence in sentences:
        output.say(sentence)


def _say_gaps(found: records.RecordList, *, is_search: bool) -> None:
    for key, number in sorted(Counter(one.zone for one in found.copies).items()):
        output.say(f"Not shown: {output.count(number, 'copy', 'copies')}. To list them, add --zone {'/'.join(key)}.")
    if found.doubt and (is_search or not found.items or found.expects_waiting):
        output.say(found.doubt)
    if found.hidden_kept:
        output.say(f"Not shown: {grants.describe_kept_records(found.hidden_kept)}")
    elif found.lacks_kept and is_search:
        output.say(records.KEPT_UNSEEN)


def _sum_up(
    found: records.RecordList | None,
    others: Sequence[ClaimedRecord],
    troubles: "ProblemList | None",
    namespace: str,
    *,
    problems: bool,
) -> None:
    unmanaged = output.count(len(others), "unmanaged record set")
    if found is None:
        output.say(f"{unmanaged}, as of the last comparison with the provider.")
        return
    more = f", and {unmanaged}" if others else ""
    if number := sum(one.record is None and one.subject.kind != "Zone" for one in (troubles.items if troubles else ())):
        more = f", and {output.count(number, 'request')} of source objects"
    output.say(
        f"{output.count(len(found.items), 'record set')} of {found.total} in {namespace or 'all namespaces'}{more}."
    )
    if full := dict.fromkeys(one.summary.message for one in found.items if one.problem == Reason.QUOTA_EXCEEDED):
        _say_all([*full, QUOTA_REMEDY])
    explain = spell_dns("explain", "NAME")
    if problems and (causes := _causes(found.items)):
        output.say(f"Waiting for: {causes}. To see who can act: {explain}")
    if number := sum(bool(one.unclaimed) for one in found.items):
        output.say(f"{output.count(number, 'has', 'have')} no RecordSet. To see why: {explain}")
    if troubles is not None:
        _say_next_steps(troubles)


def _causes(shown: Sequence[ClaimedRecord]) -> str:
    counts = Counter(one.summary.waits_for for one in shown)
    return ", ".join(f"{cause} ({number})" for cause, number in counts.most_common() if cause)


def _print(
    shown: Sequence[ClaimedRecord],
    troubles: "ProblemList | None",
    shape: str,
    namespace: str,
    notes: Sequence[str],
    *,
    problems: bool,
) -> None:
    if shape == "json":
        fields: Document = {"items": [one.as_json() for one in shown], "namespaces": [namespace or "*"]}
        if troubles is not None:
            fields |= troubles.as_json()
        output.document("RecordList", fields | {"unseen": [*notes, *fields.get("unseen", ())]})
    elif shape == "name":
        for one in shown:
            output.line(f"{'/'.join(one.owner)}")
    else:
        requests = [one for one in (troubles.items if troubles else ()) if one.record is None]
        if shown or not requests:
            _table(shown, wide=shape == "wide", problems=problems or any(map(_hides_problem, shown)))
        if shown and requests:
            output.line()
        if requests:
            rows = (
                (one.name, one.type, str(one.subject), one.actor, f"{one.reason}: {one.message}") for one in requests
            )
            output.table(REQUEST_HEAD, rows)


def _hides_problem(record: ClaimedRecord) -> bool:
    return bool(record.problem) and record.summary.state is State.LIVE


def _table(shown: Sequence[ClaimedRecord], *, wide: bool, problems: bool) -> None:
    """Print the table, with the columns ROUTING and ZONE only if rows cannot be told apart without them."""
    zones = {one.name: one.zone for one in shown}
    needed = {
        "ROUTING": any(one.set_identifier for one in shown),
        "ZONE": any(zones[one.name] != one.zone for one in shown),
        "PROBLEM": problems,
    }
    kept = [needed.get(title, True) for title in HEAD]
    output.table(list(compress(HEAD, kept)), (list(compress(_row(one, wide=wide), kept)) for one in shown))


def _row(one: ClaimedRecord, *, wide: bool) -> tuple[str, ...]:
    value = one.shown
    if not wide and len(value) > SHOWN:
        value = f"{value[: SHOWN - 3]}..."
    return (
        one.name,
        one.type,
        "" if one.ttl is None else str(one.ttl),
        value,
        f"[{one.set_identifier}] {members.described(one.routing)}" if one.set_identifier else "",
        f"({UNMANAGED})"
        if one.unclaimed == UNMANAGED
        else "/".join(one.owner) + (f" ({one.why_unclaimed})" if one.unclaimed else ""),
        "/".join(one.zone),
        output.Sign(one.summary.state.value),
        one.problem,
    )
