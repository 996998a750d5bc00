"""`kubectl dns records`: lists records with their owners and states."""

from collections import Counter
from collections.abc import Sequence
from itertools import compress

import click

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
from kubectl_dns.listings import records
from kubectl_dns.listings.filters import RecordFilter
from kubectl_dns.objects import members
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.terminal import output
from libdnsapi.api.states import State

HEAD = ("NAME", "TYPE", "TTL", "VALUE", "ROUTING", "OWNER", "ZONE", "STATE", "PROBLEM")
SHOWN = 60
"""How many characters of the values a table shows; -o wide shows all."""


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
@click.option("--problems", is_flag=True, help="Only records that need attention, with the reason.")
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
) -> None:
    """List record sets with their full names.

    PATTERN is a full name, with * for any part of it: '*.shop.example.com'. rset/NAME is one RecordSet.

    Records that wait for their deletion in a protected Zone are listed with their time. A follower's copies are
    listed only with its --zone.
    """
    namespace = namespace_of(connection, everywhere=all_namespaces)
    is_object = pattern is not None and typed_names.without_kind("recordsets", pattern) != pattern
    name, named = (None, pattern) if is_object else (pattern, None)
    tests = RecordFilter(name or "", type_ or "", state or "", points_to or "", problems).tests()
    owners = [one for one in (owner, named) if one]
    with connection.open() as cluster:
        found = records.read(cluster, namespace, tests, zone=zone or "", owners=owners, selector=selector)
    if found.hint:
        output.say(found.hint)
    _print(found.items, shape, namespace, problems=problems)
    for key, number in sorted(Counter(one.zone for one in found.copies).items()):
        output.say(f"Not shown: {output.count(number, 'copy', 'copies')}. To list them, add --zone {'/'.join(key)}.")
    if found.doubt and (points_to or not found.items or found.expects_waiting):
        output.say(found.doubt)
    if found.lacks_kept and points_to:
        output.say(records.KEPT_UNSEEN)
    if shape != "json":
        _sum_up(found, namespace, problems=problems)
        if not found.items and not all_namespaces and not connection.namespace:
            output.say("For the other namespaces, add --all-namespaces.")


def _sum_up(found: records.RecordList, namespace: str, *, problems: bool) -> None:
    output.say(f"{output.count(len(found.items), 'record set')} of {found.total} in {namespace or 'all namespaces'}.")
    if problems and (causes := _causes(found.items)):
        output.say(f"Waiting for: {causes}. To see who can act: kubectl dns explain NAME")
    if number := sum(bool(one.unclaimed) for one in found.items):
        output.say(f"{output.count(number, 'has', 'have')} no RecordSet. To see why: kubectl dns explain NAME")


def _causes(shown: Sequence[ClaimedRecord]) -> str:
    counts = Counter(one.summary.waits_for for one in shown)
    return ", ".join(f"{cause} ({number})" for cause, number in counts.most_common() if cause)


def _print(shown: Sequence[ClaimedRecord], shape: str, namespace: str, *, problems: bool) -> None:
    if shape == "json":
        output.document("RecordList", {"items": [one.as_json() for one in shown], "namespaces": [namespace or "*"]})
    elif shape == "name":
        for one in shown:
            output.line(f"{'/'.join(one.owner)}")
    else:
        _table(shown, wide=shape == "wide", problems=problems)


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
        "/".join(one.owner) + (f" ({one.why_unclaimed})" if one.unclaimed else ""),
        "/".join(one.zone),
        output.Sign(one.summary.state.value),
        one.problem,
    )
