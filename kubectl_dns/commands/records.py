"""`kubectl dns records`: which names there are, whose they are, and how they are."""

import ipaddress
from collections.abc import Callable
from fnmatch import fnmatchcase
from itertools import compress

import click

from kubectl_dns import claims, members, output
from kubectl_dns.claimed_record import ClaimedRecord
from kubectl_dns.claims import Document, ZoneKey
from kubectl_dns.cluster import Cluster
from kubectl_dns.errors import CommandError
from kubectl_dns.options import FULL_NAME, RECORD_SET, ZONE, ConnectionOptions, all_namespaces, connected, namespace_of
from kubectl_dns.options import output as output_option
from kubectl_dns.zone_actions import zones_of_domain
from libdnsapi.api.states import State

HEAD = ("NAME", "TYPE", "TTL", "VALUE", "ROUTING", "OWNER", "ZONE", "STATE")
SHOWN = 60
"""How many characters of the values a table shows; -o wide shows all."""
Test = Callable[[ClaimedRecord], bool]


@click.command
@click.argument("pattern", required=False, type=FULL_NAME, metavar="[PATTERN]")
@click.option("--zone", type=ZONE, metavar="[NAMESPACE/]NAME", help="Only records of this Zone.")
@click.option("--type", "type_", help="Only records of this type, such as CNAME.")
@click.option(
    "--state", type=click.Choice([state.value for state in State], case_sensitive=False), help="Only this state."
)
@click.option("--owner", type=RECORD_SET, metavar="[NAMESPACE/]NAME", help="Only the RecordSet of this name.")
@click.option(
    "--points-to", metavar="VALUE", help="Only records with this address, network (192.0.2.0/24) or host name."
)
@click.option("-l", "--selector", default="", help="Only RecordSets with these labels.")
@click.option("--problems", is_flag=True, help="Only records that are neither Live, Pending nor Leaving.")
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

    PATTERN is a full name, with * for any part of it: '*.shop.example.com'.
    """
    namespace = namespace_of(connection, everywhere=all_namespaces)
    tests = _tests(pattern, namespace, filters)
    with connection.open() as cluster:
        found = cluster.list("recordsets", namespace, selector=selector, exact=False)
        if filters["zone"]:
            _check_zone(cluster, claims.named(str(filters["zone"]), namespace), found)
        needed = any("fqdn" not in (one.get("status") or {}) for one in found)
        domains = claims.domains(claims.readable(cluster, "zones", [""]), found) if needed else {}
    shown = [one for one in claims.records(found, domains) if all(test(one) for test in tests)]
    _print(shown, shape, namespace)
    if shape != "json":
        output.say(f"{output.count(len(shown), 'record set')} of {len(found)} in {namespace or 'all namespaces'}.")


def _check_zone(cluster: Cluster, wanted: ZoneKey, found: list[Document]) -> None:
    """Raise if --zone is a domain and not a Zone. An empty list would look like a Zone without records."""
    if not any(_matches(claims.zone_of(one), wanted) for one in found) and (hints := zones_of_domain(cluster, wanted)):
        raise CommandError(f"there is no Zone with the name {wanted[1]}", *hints)


def _print(shown: list[ClaimedRecord], shape: str, namespace: str) -> None:
    if shape == "json":
        output.document("RecordList", {"items": [one.as_json() for one in shown], "namespaces": [namespace or "*"]})
    elif shape == "name":
        for one in shown:
            output.line(f"{'/'.join(one.owner)}")
    else:
        _table(shown, wide=shape == "wide")


def _table(shown: list[ClaimedRecord], *, wide: bool) -> None:
    """Print the table, with the columns ROUTING and ZONE only if rows cannot be told apart without them."""
    zones = {one.name: one.zone for one in shown}
    needed = {
        "ROUTING": any(one.set_identifier for one in shown),
        "ZONE": any(zones[one.name] != one.zone for one in shown),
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
        "/".join(one.owner),
        "/".join(one.zone),
        output.Sign(one.summary.state.value),
    )


def _tests(pattern: str | None, namespace: str, filters: dict[str, str | bool | None]) -> list[Test]:
    """Return the filters. They ignore case and the final dot of names."""
    tests: list[Test] = []
    if pattern:
        wanted = pattern.lower().rstrip(".")
        tests.append(lambda one: fnmatchcase(one.name, wanted) or one.name == wanted)
    if filters["zone"]:
        zone = claims.named(str(filters["zone"]), namespace)
        tests.append(lambda one: _matches(one.zone, zone))
    if filters["owner"]:
        owner = claims.named(str(filters["owner"]), namespace)
        tests.append(lambda one: _matches(one.owner, owner))
    if filters["type_"]:
        type_ = str(filters["type_"]).upper()
        tests.append(lambda one: one.type == type_)
    if filters["state"]:
        state = str(filters["state"]).lower()
        tests.append(lambda one: one.summary.state.value.lower() == state)
    if filters["points_to"]:
        tests.append(points_to(str(filters["points_to"])))
    if filters["problems"]:
        tests.append(lambda one: one.summary.state is not State.LIVE and not one.summary.state.passes)
    return tests


def points_to(text: str) -> Test:
    """Return whether a record has an address, an address of a network, or a host name as its target."""
    try:
        network = ipaddress.ip_network(text, strict=False)
    except ValueError:
        if "/" in text:
            raise CommandError(
                f"--points-to {text}: write an address, a network such as 192.0.2.0/24, or a host name"
            ) from None
        host = text.lower().rstrip(".")
        return lambda one: any(value.split()[-1].rstrip(".").lower() == host for value in one.values if value)
    return lambda one: (
        one.type in {"A", "AAAA"} and not one.alias and any(_within(value, network) for value in one.values)
    )


def _within(address: str, network: ipaddress.IPv4Network | ipaddress.IPv6Network) -> bool:
    try:
        return ipaddress.ip_address(address) in network
    except ValueError:
        return False


def _matches(key: tuple[str, str], wanted: tuple[str, str]) -> bool:
    return key[1] == wanted[1] and wanted[0] in ("", key[0])
