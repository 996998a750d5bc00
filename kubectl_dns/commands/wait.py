"""`kubectl dns wait`: waits until RecordSets are live or gone. It ends at once if waiting cannot help."""

import time
from collections.abc import Sequence

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import awaited
from kubectl_dns.inputs.options import FILE, RECORD_SET, ConnectionOptions, connected, namespace_of, seconds
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import claims, problems, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import State

PAUSE_SECONDS = 1.0
GROUP_SECONDS = 10.0
"""How long a conflict between members is tolerated, because the edits of a group arrive one by one."""
States = dict[ZoneKey, tuple[State | None, str]]
"""Each RecordSet with its state, None if it does not exist, and a message."""
FINAL = {State.REFUSED, State.CONFLICT, State.FAILED}
"""States that do not change without a person's help."""
RESULTS = {ExitCode.DONE: "met", ExitCode.NO: "refused", None: "timeout"}


@click.command
@click.argument("names", nargs=-1, metavar="RECORDSET...", type=RECORD_SET)
@click.option("-l", "--selector", default="", help="Wait for the RecordSets with these labels.")
@click.option(
    "-f", "--filename", "files", type=FILE, multiple=True, help="Wait for the RecordSets of this file or folder."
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

    `programmed`: the provider has them. `resolvable`: the Zone's name servers return them too (for a group, any
    member). For a private Zone, only --name-server is queried. Exit status: 0 done, 1 waiting does not help, 4 timed
    out.
    """
    if [bool(names), bool(selector), bool(files)].count(True) != 1:
        raise CommandError("name the RecordSets, or give either --selector or --filename")
    namespace, begun = namespace_of(connection), time.monotonic()
    until = begun + seconds("--timeout", timeout)
    keys = _of_files(files, namespace) if files else []
    with connection.open() as cluster:
        meant: dict[str, list[ZoneKey]] = {}
        first = True
        while True:
            keys = awaited.of_names(cluster, names, namespace, goal, meant) if names else keys
            found = _found(cluster, namespace, keys, selector)
            states = {key: _state(one, goal, cluster, servers) for key, one in found.items()}
            is_early = time.monotonic() < min(begun + GROUP_SECONDS, until)
            unsettled = {key for key, one in found.items() if is_early and _may_soon_fit(one)}
            code = verdict([(State.PENDING, "") if key in unsettled else states[key] for key in states], goal)
            if code is None and time.monotonic() < until:
                if first and goal != "gone" and (absent := [key for key, one in found.items() if one is None]):
                    output.say(f"Waiting for these objects to be created: {', '.join(map('/'.join, absent))}")
                first = False
                time.sleep(PAUSE_SECONDS)
                continue
            if shape == "json":
                output.document("Wait", _json(states, found, code, round(time.monotonic() - begun)))
            else:
                _print(states, code)
            return ExitCode.TIMEOUT if code is None else code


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


def _of_files(files: Sequence[str], namespace: str) -> list[ZoneKey]:
    from kubectl_dns.plans import manifests  # noqa: PLC0415 — slow imports that the other ways do not need

    keys = [key[1:] for key in manifests.read(files, namespace).objects if key[0] == "RecordSet"]
    if not keys:
        raise CommandError("there are no RecordSets in these files")
    return keys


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
    if problems.awaits_takeover(summary):
        return State.PENDING, message
    if goal != "resolvable" or summary.state is not State.LIVE:
        return summary.state, "" if summary.state is State.LIVE else message
    return _resolvable(record, cluster, servers)


def _resolvable(record: ClaimedRecord, cluster: Cluster, servers: tuple[str, ...]) -> tuple[State, str]:
    from kubectl_dns.explain import dns_queries  # noqa: PLC0415 — slow imports that the other goals do not need
    from kubectl_dns.explain.explanation import ExplanationResult  # noqa: PLC0415 — only this goal needs it

    zone = claims.readable_zone(cluster, record.zone) if servers else cluster.get("zones", *record.zone[::-1])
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
    state = State.LIVE if step.result in {ExplanationResult.OK, ExplanationResult.INFO} else State.PENDING
    return state, "" if step.result is ExplanationResult.OK else step.message


def _json(states: States, found: dict[ZoneKey, Document | None], code: ExitCode | None, waited: int) -> Document:
    objects = []
    for key, (state, message) in states.items():
        claim = found[key]
        reason = "" if claim is None else claims.record(claim, {}).summary.reason
        owner = {"namespace": key[0], "name": key[1]}
        fields = {"state": state and state.value, "reason": reason, "message": message, "seconds": waited}
        objects.append({"owner": owner, **fields})
    return {"result": RESULTS[code], "objects": objects}


def _print(states: States, code: ExitCode | None) -> None:
    for key, (state, message) in states.items():
        output.line(f"{'/'.join(key)}: ", output.Sign(state or "absent"), f", {message}" if message else "")
    if code is ExitCode.NO:
        output.say("Waiting does not help. Run kubectl dns explain to see who can act.")
    elif code is None:
        output.say("Timed out; it may still succeed.")
