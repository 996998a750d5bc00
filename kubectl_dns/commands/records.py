"""`kubectl dns records`: lists records with their owners and states."""

from collections import Counter
from itertools import compress

import click

from kubectl_dns.inputs import record_filters, typed_names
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
from kubectl_dns.objects import claims, members, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.waiting import beside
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
def command(
    connection: ConnectionOptions,
    *,
    all_namespaces: bool,
    shape: str,
    pattern: str | None,
    selector: str,
    **filters: str | bool | None,
) -> None:
    """List record sets with their full names.

    PATTERN is a full name, with * for any part of it: '*.shop.example.com'. rset/NAME is one RecordSet.

    Records that wait for their deletion in a protected Zone are listed with their time.
    """
    namespace = namespace_of(connection, everywhere=all_namespaces)
    is_object = pattern is not None and typed_names.without_kind("recordsets", pattern) != pattern
    tests = record_filters.tests_of(None if is_object else pattern, filters)
    with connection.open() as cluster:
        found = claims.requested(cluster, "recordsets", namespace, selector, exact=False)
        left = unclaimed.Visible() if selector else unclaimed.visible(cluster, namespace)
        found += [one for one in beside(found, left.records) if namespace in ("", one["metadata"]["namespace"])]
        if filters["zone"]:
            zone = record_filters.zone(cluster, str(filters["zone"]), namespace, found)
            tests.append(lambda one: record_filters.matches(one.zone, zone))
        zones = claims.zones_of(cluster, found)
        domains = claims.known_domains(cluster, zones.values(), found) if any(map(_lacks_name, found)) else {}
    records = claims.records(found, domains, zones)
    owners = filter(None, (filters["owner"], is_object and pattern))
    tests += [record_filters.owned_by(str(owner), namespace, records) for owner in owners]
    shown = [one for one in records if all(test(one) for test in tests)]
    _print(shown, shape, namespace, problems=bool(filters["problems"]))
    may_miss = filters["points_to"] or not shown or any(map(zone_facts.waiting_deletions, zones.values()))
    if left.doubt and (may_miss or left.omitted):
        output.say(left.doubt)
    if left.has_grants and filters["points_to"]:
        output.say("Records that were kept without a RecordSet are not listed. The Zone's owner sees them.")
    if shape != "json":
        output.say(f"{output.count(len(shown), 'record set')} of {len(found)} in {namespace or 'all namespaces'}.")
        if filters["problems"] and (causes := _causes(shown)):
            output.say(f"Waiting for: {causes}. To see who can act: kubectl dns explain NAME")
        if number := sum(bool(one.unclaimed) for one in shown):
            output.say(f"{output.count(number, 'has', 'have')} no RecordSet. To see why: kubectl dns explain NAME")
        if not shown and not all_namespaces and not connection.namespace:
            output.say("For the other namespaces, add --all-namespaces.")


def _causes(shown: list[ClaimedRecord]) -> str:
    counts = Counter(one.summary.waits_for for one in shown)
    return ", ".join(f"{cause} ({number})" for cause, number in counts.most_common() if cause)


def _lacks_name(claim: Document) -> bool:
    """Return True if a RecordSet's status does not have its full name."""
    return "fqdn" not in (claim.get("status") or {})


def _print(shown: list[ClaimedRecord], shape: str, namespace: str, *, problems: bool) -> None:
    if shape == "json":
        output.document("RecordList", {"items": [one.as_json() for one in shown], "namespaces": [namespace or "*"]})
    elif shape == "name":
        for one in shown:
            output.line(f"{'/'.join(one.owner)}")
    else:
        _table(shown, wide=shape == "wide", problems=problems)


def _table(shown: list[ClaimedRecord], *, wide: bool, problems: bool) -> None:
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
