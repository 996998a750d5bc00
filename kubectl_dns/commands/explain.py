"""`kubectl dns explain`: why a name is live or not, and who can act."""

import ipaddress
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import asdict
from typing import TYPE_CHECKING

import click

from kubectl_dns import claims, output
from kubectl_dns.claims import ClaimedRecord, Document, ZoneKey
from kubectl_dns.cluster import Cluster
from kubectl_dns.errors import FORBIDDEN, CommandError, ExitCode, RequestError
from kubectl_dns.explain import availability
from kubectl_dns.explain.explanation import Explanation, steps
from kubectl_dns.imports.found import canonical
from kubectl_dns.options import FULL_NAME, ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.options import output as output_option
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.dns_queries import DnsAnswer

SIGNS = {"ok": "ok", "wait": "wait", "fail": "FAIL", "info": "info", "unknown": "?"}
PREFIX = "recordset/"


@click.command
@click.argument("name", type=FULL_NAME, metavar="NAME")
@click.argument("type_", metavar="[TYPE]", required=False)
@click.option("--zone", type=ZONE, metavar="[NAMESPACE/]ZONE", help="Look at this Zone only, if several have the name.")
@click.option("--dns/--no-dns", "ask", default=True, show_default=True, help="Ask name servers and the resolver.")
@click.option("--name-server", "servers", multiple=True, metavar="HOST[:PORT]", help="Ask this name server instead.")
@output_option("text", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    name: str,
    type_: str | None,
    zone: str | None,
    ask: bool,
    servers: tuple[str, ...],
    shape: str,
) -> int:
    """Say why NAME is live or not, and who can act.

    NAME is a full name such as www.example.com, an IP address for its reverse name, or recordset/OBJECT.

    Exit status: 0 live, 1 not live, 2 unknown.
    """
    namespace = namespace_of(connection)
    with connection.open() as cluster:
        listed, whole = claims.widest(cluster, "recordsets", namespace)
        zones, listed = _looked_at(cluster, namespace, listed, zone and claims.named(zone, namespace))
        domains = claims.domains(zones, listed)
        pairs = [(one, claims.record(one, domains)) for one in listed]
        wanted, kind = _wanted(name, namespace, pairs), (type_ or "").upper()
        found = [pair for pair in pairs if _is(pair[1], wanted) and kind in ("", pair[1].type)]
        known = list(availability.places(zones, listed))
        place = availability.place_of(wanted, known)
        usual = "PTR" if wanted.endswith((".in-addr.arpa", ".ip6.arpa")) else "A"
        offered = availability.offer(cluster, wanted, kind or usual, namespace, place) if place and not found else ""
    explained = [_explain(group, zones, ask=ask, servers=servers) for group in _by_type(found)]
    if shape == "json":
        records = [_json(*one) for one in explained]
        first = next((one for one in records if not one["live"]), records[0] if records else {})
        output.document("Explanation", {**first, "name": wanted, "records": records, "offer": offered or None})
    else:
        for one, _ in explained:
            _print(one)
    if not explained:
        where = "in all namespaces" if whole else f"in {namespace}; you may not read the others"
        output.say(availability.nobody(wanted, [record for _, record in pairs], where))
        output.say(offered if place else availability.nowhere(known))
        return ExitCode.NO if whole and place else ExitCode.UNKNOWN
    return ExitCode.NO if any(one.stopped for one, _ in explained) else ExitCode.DONE


def _looked_at(
    cluster: Cluster, namespace: str, listed: list[Document], chosen: ZoneKey | str | None
) -> tuple[list[Document], list[Document]]:
    """Return the Zones that may be read, and the RecordSets; of a chosen Zone alone, where there is one."""
    if not isinstance(chosen, tuple):
        return claims.widest(cluster, "zones", namespace)[0], listed
    try:
        zones = [cluster.get("zones", chosen[1], chosen[0])]
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        zones = []
    return zones, [one for one in listed if claims.zone_of(one) == chosen]


def _wanted(name: str, namespace: str, pairs: Sequence[tuple[Document, ClaimedRecord]]) -> str:
    """Return the full name that is asked for."""
    with suppress(ValueError):
        return ipaddress.ip_address(name).reverse_pointer
    if not name.startswith(PREFIX):
        try:
            return canonical(name)
        except ValueError as error:
            raise CommandError(f"{name} is no domain name") from error
    owner = claims.named(name.removeprefix(PREFIX), namespace)
    found = next((record.name for _, record in pairs if record.owner == owner), None)
    if found is None:
        raise CommandError(f"there is no RecordSet {'/'.join(owner)} that you may read")
    return found


def _is(record: ClaimedRecord, wanted: str) -> bool:
    """Return whether a record has this full name, or may have it: a Zone that refuses it does not tell its domain."""
    return record.name == wanted or (not record.has_full_name and wanted.startswith(record.name.partition("[")[0]))


def _by_type(found: Sequence[tuple[Document, ClaimedRecord]]) -> list[list[tuple[Document, ClaimedRecord]]]:
    """Return the claims by type. The owner of the name comes first, then the one closest to Live."""
    ranked = sorted(found, key=lambda pair: (not claims.accepted(pair[0]), list(State).index(pair[1].summary.state)))
    types = dict.fromkeys(sorted(record.type for _, record in ranked))
    return [[pair for pair in ranked if pair[1].type == type_] for type_ in types]


def _explain(
    group: Sequence[tuple[Document, ClaimedRecord]],
    zones: Sequence[Document],
    *,
    ask: bool,
    servers: tuple[str, ...],
) -> tuple[Explanation, list["DnsAnswer"]]:

    (claim, record), *others = group
    zone = next((one for one in zones if claims.key_of(one) == record.zone), None)
    found_steps = list(steps(claim, record, zone))
    heard: list[DnsAnswer] = []
    if ask:
        from kubectl_dns import dns_queries  # noqa: PLC0415 — slow imports that --no-dns does not need

        more, heard = dns_queries.follow(record, zone, servers, live=not any(step.stops for step in found_steps))
        found_steps += more
    return Explanation(record, found_steps, [other for _, other in others]), heard


def _json(one: Explanation, heard: Sequence["DnsAnswer"]) -> Document:
    stopped = one.stopped
    return {
        **one.record.as_json(),
        "live": stopped is None,
        "stoppedAt": stopped and stopped.id,
        "steps": [asdict(step) for step in one.steps],
        "answers": [asdict(answer) for answer in heard],
        "actions": [asdict(action) for action in one.actions],
        "claims": [other.as_json() for other in (one.record, *one.others)],
        "others": [other.as_json() for other in one.others],
    }


def _print(one: Explanation) -> None:
    record, stopped = one.record, one.stopped
    word = "" if record.summary.state is State.LIVE else f" ({record.summary.state})"
    state = "is live" if stopped is None else f"is not live{word}"
    if record.summary.state is State.LEAVING:
        state = "is being deleted, and may still answer"
    output.line(f"{record.name} {record.type} {state}. RecordSet {'/'.join(record.owner)} asks for it.")
    output.line()
    for step in one.steps:
        reason = f"{step.reason}: " if step.reason else ""
        output.line("  ", output.Sign(f"{SIGNS[step.result]:<6}"), f"{step.id:<9} {reason}{step.message}")
    for action in one.actions:
        output.line()
        output.line(f"  Who can act: {action.who}. {action.text}")
    if one.others:
        output.line()
        output.line("  Also asked for by")
    for other in one.others:
        state = output.Sign(f"{other.summary.state:<10}")
        output.line("  ", state, f"{'/'.join(other.owner)}  {', '.join(other.values)}")
    output.line()
