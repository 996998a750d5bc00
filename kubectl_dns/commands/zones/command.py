"""`kubectl dns zones`: lists Zones with their domains, the state of their records and their problems."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import compress

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.zones import listing as zones
from kubectl_dns.commands.zones.listing import Grant, ListedZone, Rule
from kubectl_dns.inputs.options import ConnectionOptions, all_namespaces, connected, namespace_of
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import active_passive, grants, problems
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.shared.problems.finding import find_problems
from kubectl_dns.shared.problems.model import ProblemList
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.states import State

HEAD = ("DOMAIN", "ZONE", "VISIBILITY", "STATE", "RECORDS", "LIVE", "OTHER", "PROTECTION", "NOTICE")
GRANT_HEAD = ("DOMAIN", "ZONE", "VISIBILITY", "NAMES", "TYPES")


@click.command
@click.option("--dns", "ask", is_flag=True, help="Check that the parent zones delegate to the public Zones.")
@output_option("table", "json", "yaml", "name")
@all_namespaces
@connected
def command(connection: ConnectionOptions, *, all_namespaces: bool, ask: bool, shape: str) -> None:
    """List Zones with their domains, how many of their records are live, and what needs attention.

    If the installation keeps ZoneGrants, it also lists the names and types that other Zones allow the namespace.
    NAMES is a regular expression for the name without the domain.
    """
    namespace = namespace_of(connection, everywhere=all_namespaces)
    with connection.open() as cluster:
        listed = zones.read(cluster, namespace, ask=ask)
        granted = zones.granted(cluster, namespace) if namespace else []
        found = ProblemList()
        if shape != "name":
            found = _read_problems(cluster, namespace_of(connection), namespace, listed, ask=ask)
            listed = zones.with_problems(listed, found)
    if shape == "json":
        specs = [one.spec | ({"quota": one.quota.fields} if one.quota.fields else {}) for one in granted]
        lists = {"items": [one.as_json() for one in listed], "grants": specs}
        output.document("ZoneList", {**lists, **found.as_json(), "namespaces": [namespace or "*"]})
        return
    if shape == "name":
        for key in [one.key for one in listed] + [one.key for one in granted]:
            output.line("/".join(key))
    else:
        _tables(listed, granted)
        _say_limits(listed, granted)
        _say_followers(listed, granted)
        _say_problems(found, listed, namespace)
    if granted and not listed:
        output.say(f"{namespace} may use {output.count(len(granted), 'Zone')}.")
    else:
        others = f", and {len(granted)} of other namespaces that it may use" if granted else ""
        output.say(f"{output.count(len(listed), 'Zone')} in {namespace or 'all namespaces'}{others}.")


def _read_problems(
    cluster: Cluster, home: str, namespace: str, listed: Sequence[ListedZone], *, ask: bool
) -> ProblemList:
    """Return the problems of a namespace ("" for all), and those of other namespaces in its Zones."""
    view, own = read_view(cluster, home, None), {zone.key for zone in listed}
    found = find_problems(view, "" if view.whole and own else namespace, () if ask else None)
    items = [one for one in found.items if namespace in ("", one.subject.namespace) or one.zone in own]
    doubts = [one for one in found.doubts if namespace in ("", one.subject.namespace) or one.zone in own]
    return replace(found, items=items, doubts=doubts)


def _say_problems(found: ProblemList, listed: Sequence[ListedZone], namespace: str) -> None:
    for zone in listed:
        if zone.unmanaged:
            number, key = output.count(zone.unmanaged, "unmanaged record set"), "/".join(zone.key)
            output.say(f"{key} has {number}: {spell_dns('records', unmanaged=True, zone=key)}")
    if found.items:
        is_own = namespace and all(one.subject.namespace == namespace for one in found.items)
        listing = spell_dns("records", problems=True, namespace=namespace if is_own else "", all_namespaces=not is_own)
        output.say(f"{output.count(len(found.items), 'problem')}: {listing}")
    if listed or found.items or found.doubts:  # a mere list of grants says nothing of health
        for sentence in found.unseen:
            output.say(sentence)


def _tables(listed: Sequence[ListedZone], granted: Sequence[Grant]) -> None:
    if listed or not granted:
        # Without protected Zones, scripts find the columns where they have always been.
        shown = [one != "PROTECTION" or any(zone.deletion_delay for zone in listed) for one in HEAD]
        output.table([*compress(HEAD, shown)], ([*compress(_row(zone), shown)] for zone in listed))
    if listed and granted:
        output.line()
    if granted:
        output.table(GRANT_HEAD, (_grant_row(grant, rule) for grant in granted for rule in grant.rules))


def _say_limits(listed: Sequence[ListedZone], granted: Sequence[Grant]) -> None:
    lines = [(zone.key, text) for zone in listed for text in zone.quota.lines]
    lines += ((grant.key, text) for grant in granted for text in grant.quota.lines)
    lines += ((grant.key, text) for grant in granted for text in grant.notes)
    lines += ((grant.key, f"{text}.") for grant in granted for text in grants.describe_missing_labels(grant.spec))
    lines += (
        (grant.key, text) for grant in granted if (text := active_passive.explain_passive(grants.as_zone(grant.spec)))
    )
    for key, text in lines:
        output.say(f"{'/'.join(key)}: {text}")


def _say_followers(listed: Sequence[ListedZone], granted: Sequence[Grant]) -> None:
    for zone in listed:
        for line in zone.following.details if zone.following else ():
            output.say(f"{'/'.join(zone.key)}: {line}")
    for grant in granted:
        if leader := grants.leader_of(grant.spec):
            output.say(
                f"{'/'.join(grant.key)} follows {'/'.join(leader)}, and gets the records that you publish there."
            )


def _grant_row(grant: Grant, rule: Rule) -> tuple[str, ...]:
    return grant.domain, "/".join(grant.key), grant.visibility, rule.pattern, ",".join(rule.types)


def _row(zone: ListedZone) -> tuple[str, ...]:
    is_stuck = zone.summary.state is State.LEAVING and problems.needs_somebody(zone.summary.reason)
    return (
        zone.domain,
        "/".join(zone.key),
        zone.visibility,
        output.Sign(zone.summary.state),
        str(sum(zone.counts.values())),
        str(zone.counts.get(State.LIVE, 0)),
        ", ".join(f"{count} {state}" for state, count in zone.counts.items() if state is not State.LIVE),
        zone.deletion_delay or "",
        "; ".join(
            [
                *[zone.summary.reason] * is_stuck,
                *zone.notices,
                *[output.count(zone.problems, "problem")] * bool(zone.problems),
            ]
        ),
    )
