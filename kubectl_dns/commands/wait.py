"""`kubectl dns wait`: waits until RecordSets are live or gone. It ends at once if waiting cannot help."""

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import awaited
from kubectl_dns.inputs.options import FILE, RECORD_SET, ConnectionOptions, connected, namespace_of, seconds
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import claims, grants, problems, roles, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord, as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api._waits import IS_PASSIVE, WaitCause
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.states import State, summarise

if TYPE_CHECKING:
    from kubectl_dns.sources.progress import Step

PAUSE_SECONDS = 1.0
GROUP_SECONDS = 10.0
"""How long a conflict between members is tolerated, because the edits of a group arrive one by one."""
SOURCES_SECONDS = 10.0
"""How long the sources may write no RecordSet before an entry without one can count as refused."""
FINAL = {State.REFUSED, State.CONFLICT, State.FAILED, State.PASSIVE}
"""States that do not change without a person's help."""
RESULTS = {ExitCode.DONE: "met", ExitCode.NO: "refused", None: "timeout"}


@dataclass(frozen=True, slots=True)
class Row:
    """A RecordSet or an entry of a DNSEndpoint. Its state is None if the object does not exist."""

    owner: ZoneKey
    label: str
    state: State | None
    message: str
    reason: str
    may_soon_fit: bool = False
    more: Document = field(default_factory=dict)
    """More fields for scripts."""
    record_set: Document | None = None


@click.command
@click.argument("names", nargs=-1, metavar="RECORDSET...", type=RECORD_SET)
@click.option("-l", "--selector", default="", help="Wait for the RecordSets with these labels.")
@click.option(
    "-f",
    "--filename",
    "files",
    type=FILE,
    multiple=True,
    help="Wait for the RecordSets and DNSEndpoints of this file or folder.",
)
@click.option(
    "--for", "goal", type=click.Choice(["programmed", "resolvable", "gone"]), default="programmed", show_default=True
)
@click.option("--timeout", default="5m", show_default=True, help="How long to wait, such as 90s or 3m.")
@click.option(
    "--name-server",
    "servers",
    multiple=True,
    metavar="HOST[:PORT]",
    help="The name server to query for --for resolvable.",
)
@output_option("text", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    names: tuple[str, ...],
    selector: str,
    files: tuple[str, ...],
    goal: str,
    timeout: str,
    servers: tuple[str, ...],
    shape: str,
) -> int:
    """Wait until RecordSets are live, or gone.

    RECORDSET is NAME, NAMESPACE/NAME or rset/NAME. A full DNS name means all RecordSets of the namespace that have it.
    With dnsendpoint/NAME, it waits for all entries of a DNSEndpoint, and fails if one is bad or refused.

    `programmed`: the provider has them. `resolvable`: the Zone's name servers return them too (for a group, any
    member). For a private Zone, only --name-server is queried. Exit status: 0 done, 1 waiting does not help, 4 timed
    out.
    """
    if [bool(names), bool(selector), bool(files)].count(True) != 1:
        raise CommandError("name the RecordSets, or give either --selector or --filename")
    namespace, begun = namespace_of(connection), time.monotonic()
    until = begun + seconds("--timeout", timeout)
    keys, endpoints = _of_files(files, namespace) if files else ([], [])
    endpoints += filter(None, (awaited.endpoint(name, namespace) for name in names))
    names = tuple(name for name in names if not awaited.endpoint(name, namespace))
    with connection.open() as cluster:
        for name in names:
            awaited.check_kind(cluster, name, namespace)
        meant: dict[str, list[ZoneKey]] = {}
        entries = _Entries(cluster, endpoints, goal, servers)
        first, used = True, set[ZoneKey]()
        while True:
            keys = awaited.of_names(cluster, names, namespace, goal, meant) if names else keys
            found = _found(cluster, namespace, keys, selector)
            rows = [_row(key, one, goal, cluster, servers) for key, one in found.items()] + entries.rows()
            rows = _await_activation(cluster, rows)
            used.update(claims.zone_of(row.record_set) for row in rows if row.record_set)
            is_early = time.monotonic() < min(begun + GROUP_SECONDS, until)
            states = [(State.PENDING if is_early and one.may_soon_fit else one.state, one.message) for one in rows]
            code = verdict(states, goal)
            if code is None and time.monotonic() < until:
                if first and goal != "gone" and (absent := [one.label for one in rows if one.state is None]):
                    output.say(f"Waiting for these objects to be created: {', '.join(absent)}")
                first = False
                time.sleep(PAUSE_SECONDS)
                continue
            zones = claims.zones_of(
                cluster, [one.record_set for one in rows if one.record_set and one.state is State.LIVE]
            )
            rows = [_with_problem(one, zones) for one in rows]
            if shape == "json":
                output.document("Wait", _json(rows, code, round(time.monotonic() - begun)))
            else:
                _print(rows, code)
            known = roles.read_zones(cluster, rows[0].owner[0] if rows else namespace) if goal == "gone" else {}
            # A RecordSet that was gone from the start may have been in any Zone.
            for passive in filter(None, (roles.explain_passive(known.get(key)) for key in sorted(used or known))):
                output.say(f"{passive} The active cluster's records stay when you delete RecordSets here.")
            return ExitCode.TIMEOUT if code is None else code


def _await_activation(cluster: Cluster, rows: Sequence[Row]) -> list[Row]:
    """Return the rows, with Pending for those that still say Passive after their Zone was activated."""
    passive = [row for row in rows if row.state is State.PASSIVE]
    zones = roles.read_zones(cluster, passive[0].owner[0]) if passive else {}
    active = {key for key, zone in zones.items() if not roles.explain_passive(zone)}
    late = {row.label for row in passive if row.record_set and claims.zone_of(row.record_set) in active}
    return [replace(row, state=State.PENDING) if row.label in late else row for row in rows]


class _Entries:
    """The entries of the DNSEndpoints to wait for."""

    def __init__(self, cluster: Cluster, keys: Sequence[ZoneKey], goal: str, servers: tuple[str, ...]) -> None:
        self._cluster, self._keys, self._goal, self._servers = cluster, keys, goal, servers
        self._unwritten, self._since = 0, time.monotonic()

    def rows(self) -> list[Row]:
        if not self._keys:
            return []
        from kubectl_dns.sources import progress  # noqa: PLC0415 — slow imports that RecordSets do not need

        is_stalled = time.monotonic() >= self._since + SOURCES_SECONDS
        steps = list(progress.steps(self._cluster, self._keys, gone=self._goal == "gone", is_stalled=is_stalled))
        if (unwritten := sum(one.record_set is None for one in steps)) != self._unwritten:
            self._unwritten, self._since = unwritten, time.monotonic()
        return [self._row(one) for one in steps]

    def _row(self, step: "Step") -> Row:
        row = Row(step.source, "", step.state, step.message, step.reason)
        if step.record_set is not None:
            row = _row(step.source, step.record_set, self._goal, self._cluster, self._servers)
        if row.state is State.CONFLICT:  # a change of type causes one for a moment
            row = replace(row, state=State.PENDING if step.replaces else row.state, may_soon_fit=True)
        entry, label = step.entry, f"DNSEndpoint {'/'.join(step.source)}"
        if entry is not None and entry.fault is None:
            label += f" {entry.path} {entry.name} {entry.type}"
        return replace(row, label=label, more={"kind": "DNSEndpoint", "entry": entry and entry.path})


def _row(key: ZoneKey, one: Document | None, goal: str, cluster: Cluster, servers: tuple[str, ...]) -> Row:
    reason = "" if one is None else claims.record(one, {}).summary.reason
    return Row(key, "/".join(key), *_state(one, goal, cluster, servers), reason, _may_soon_fit(one), record_set=one)


def verdict(states: Sequence[tuple[State | None, str]], goal: str) -> ExitCode | None:
    """Return the exit code once it is known, or None to keep waiting. A state of None means a missing object."""
    if goal == "gone":
        return ExitCode.DONE if all(state is None for state, _ in states) else None
    if any(state in FINAL for state, _ in states):
        return ExitCode.NO
    return ExitCode.DONE if states and all(state is State.LIVE for state, _ in states) else None


def _may_soon_fit(one: Document | None) -> bool:
    record = one and claims.record(one, {})
    return bool(record and record.set_identifier and record.summary.reason == Reason.PROVIDER_CONFLICT)


def _of_files(files: Sequence[str], namespace: str) -> tuple[list[ZoneKey], list[ZoneKey]]:
    """Return the RecordSets and the DNSEndpoints of files."""
    from kubectl_dns.plans import manifests  # noqa: PLC0415 — slow imports that the other ways do not need

    found = manifests.read(files, namespace)
    keys = [key[1:] for key in found.objects if key[0] == "RecordSet"]
    if not keys and not found.endpoints:
        raise CommandError("there are no RecordSets or DNSEndpoints in these files")
    return keys, [key[1:] for key in found.endpoints]


def _found(cluster: Cluster, namespace: str, keys: Sequence[ZoneKey], selector: str) -> dict[ZoneKey, Document | None]:
    if selector:
        listed = cluster.list("recordsets", namespace, selector=selector)
        return {claims.key_of(one): one for one in listed}
    return {key: cluster.find("recordsets", key) for key in keys}


def _state(one: Document | None, goal: str, cluster: Cluster, servers: tuple[str, ...]) -> tuple[State | None, str]:
    if one is None:
        return None, "it does not exist"
    record = claims.record(one, {})
    summary = record.summary
    message = f"{summary.reason}: {summary.message}" if summary.reason else "not decided yet"
    if summary.state is State.PASSIVE:  # the state says so already
        return summary.state, summary.message.removeprefix(f"{IS_PASSIVE} ")
    if problems.awaits_takeover(summary):
        return State.PENDING, message
    remark = "no DS is published, because the child Zone offers none" * record.has_no_ds
    if goal != "resolvable" or summary.state is not State.LIVE:
        return summary.state, remark if summary.state is State.LIVE else message
    if differs := zone_facts.warnings(one).get(WarningReason.ANSWERS_DIFFER):
        return State.PENDING, f"{WarningReason.ANSWERS_DIFFER}: {differs}"
    return _resolvable(record, cluster, servers)


def _resolvable(record: ClaimedRecord, cluster: Cluster, servers: tuple[str, ...]) -> tuple[State, str]:
    from kubectl_dns.explain import dns_queries  # noqa: PLC0415 — slow imports that the other goals do not need
    from kubectl_dns.explain.explanation import ExplanationResult  # noqa: PLC0415 — only this goal needs it

    zone = claims.readable_zone(cluster, record.zone) or _granted_zone(cluster, record)
    if zone is None and not servers:
        zone = cluster.get("zones", *record.zone[::-1])
    private = zone_facts.is_private(zone)
    if private and not servers:
        return (
            State.LIVE,
            "DNS was not queried, because the Zone is private; give a resolver in its networks with --name-server",
        )
    if zone_facts.hides_name_servers(zone) and not servers:
        message = f"the provider of Zone {'/'.join(record.zone)} reports no name servers"
        raise CommandError(message, "Name one with --name-server, or wait --for programmed.")
    heard = [dns_queries.ask(one, record, recursive=private) for one in servers or zone_facts.name_servers(zone)]
    step = dns_queries.step(record, heard)
    if step.result in {ExplanationResult.OK, ExplanationResult.INFO}:
        return State.LIVE, "" if step.result is ExplanationResult.OK else step.message
    return State.PENDING, step.message + f"; it has the problem {record.problem}" * bool(record.problem)


def _granted_zone(cluster: Cluster, record: ClaimedRecord) -> Document | None:
    """Return what a team knows of a Zone, if that says where to ask."""
    for grant in grants.granted(cluster, record.owner[0]):
        if grants.zone_of(grant) == record.zone and (
            grant.get("nameServers") or grant.get("visibility") == zone_facts.PRIVATE
        ):
            return grants.as_zone(grant)
    return None


def _with_problem(row: Row, zones: Mapping[ZoneKey, Document]) -> Row:
    """Add why a record set that the provider has still needs a person."""
    record_set = row.record_set
    if (
        row.state is not State.LIVE
        or record_set is None
        or not (problem := claims.record(record_set, {}, zones).problem)
    ):
        return row
    zone = zones.get(claims.zone_of(record_set), {})
    said = zone_facts.warnings(record_set).get(problem) or zone_facts.warnings(zone).get(problem)
    message = f"but it needs attention. {problem}" + f": {said}" * bool(said)
    return replace(row, message=message, more=row.more | {"problem": problem})


def _json(rows: Sequence[Row], code: ExitCode | None, waited: int) -> Document:
    objects = []
    for one in rows:
        fields = {"state": one.state and one.state.value, "reason": one.reason, "message": one.message}
        objects.append({"owner": as_reference(one.owner), **fields, "seconds": waited, **one.more})
    return {"result": RESULTS[code], "objects": objects}


def _lacks_room(row: Row) -> bool:
    return row.reason == Reason.QUOTA_EXCEEDED or summarise(row.record_set or {}).waits_for == WaitCause.ROOM


def _print(rows: Sequence[Row], code: ExitCode | None) -> None:
    for one in rows:
        output.line(f"{one.label}: ", output.Sign(one.state or "absent"), f", {one.message}" if one.message else "")
    if code is ExitCode.NO and all(one.reason == Reason.QUOTA_EXCEEDED for one in rows if one.state in FINAL):
        output.say(problems.QUOTA_REMEDY)
    elif code is ExitCode.NO and all(_lacks_room(one) for one in rows if one.state in FINAL):
        output.say(f"Somebody must make room first. Run {spell_dns('explain', 'NAME')} to see who can act.")
    elif code is ExitCode.NO:
        output.say(f"Waiting does not help. Run {spell_dns('explain', 'NAME')} to see who can act.")
    elif code is None:
        output.say("Timed out; it may still succeed.")
