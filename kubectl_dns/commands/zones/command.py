"""`kubectl dns zones`: lists Zones with their domains, the state of their records and their problems."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import compress

import click

from kubectl_dns.client.cluster import Cluster, list_path
from kubectl_dns.client.kind_reader import MOST_NARROW_REQUESTS
from kubectl_dns.commands.zones import listing
from kubectl_dns.commands.zones.listing import Grant, ListedZone, Rule
from kubectl_dns.inputs.options import ConnectionOptions, all_namespaces, connected, namespace_of
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import active_passive, grants, reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.remembering import RememberingCluster
from kubectl_dns.objects.zone_rules import describe_names
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.shared.problems.finding import find_problems
from kubectl_dns.shared.problems.first_reads import LIKELY_IMPORTS, list_problem_paths
from kubectl_dns.shared.problems.model import ProblemList
from kubectl_dns.shared.sources.reading import list_source_paths
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.reason_table import needs_somebody
from libdnsapi.api.status.states import State

HEAD = ("DOMAIN", "ZONE", "VISIBILITY", "STATE", "RECORDS", "LIVE", "OTHER", "PROTECTION", "NOTICE")
GRANT_HEAD = ("DOMAIN", "ZONE", "VISIBILITY", "NAMES", "TYPES")


@click.command(cls=CommandWithExamples)
@click.option("--dns", "ask", is_flag=True, help="Check that the parent zones delegate to the public Zones.")
@output_option("table", "json", "yaml", "name")
@all_namespaces
@connected
def command(connection: ConnectionOptions, *, all_namespaces: bool, ask: bool, shape: str) -> int:
    """List Zones with their domains, how many of their records are live, and what needs attention.

    For one namespace, it also lists the names and types that the namespace may use in the Zones of other namespaces. It
    reads them from the namespace's ZoneGrants, unless the operator has turned those off. The column NAMES is a regular
    expression for the name without the domain.

    Exit status: 0 listed, even if there are problems; 2 an error, or the API server did not list a kind of source
    object.
    """
    namespace = namespace_of(connection, everywhere=all_namespaces)
    needs_problems = shape != "name"
    home = namespace
    first_paths = _list_first_paths(namespace)
    if needs_problems:
        home = namespace or namespace_of(connection)
        first_paths += list_problem_paths(home, namespace)

    with connection.open() as opened, opened.read_ahead(*first_paths):
        cluster = RememberingCluster(opened)
        if needs_problems:
            cluster.import_while_waiting(*LIKELY_IMPORTS)
        zones = reading.list_requested(cluster, Zone, namespace)
        with cluster.read_ahead(*_list_owner_paths(zones, needs_problems=needs_problems)):
            listed = listing.read_zones(cluster, namespace, ask=ask)
            granted = listing.read_granted(cluster, namespace) if namespace else []
            found = ProblemList()
            if needs_problems:
                found = _read_problems(cluster, home, namespace, listed, ask=ask)
                listed = listing.with_problems(listed, found)
    code = ExitCode.UNKNOWN if found.failures else ExitCode.DONE
    if shape == "json":
        lists = {"items": [zone.as_json() for zone in listed], "grants": [grant.as_json() for grant in granted]}
        output.document("ZoneList", {**lists, **found.as_json(), "namespaces": [namespace or "*"]})
        return code
    if shape == "name":
        for zone in listed:
            output.line(str(zone.key))
        for grant in granted:
            output.line(str(grant.key))
    else:
        _tables(listed, granted)
        _say_limits(listed, granted)
        _say_followers(listed, granted)
        _say_problems(found, listed, namespace)
    _say_counts(listed, granted, namespace)
    return code


def _list_first_paths(namespace: str) -> list[str]:
    paths = [list_path("zones", namespace), list_path("recordsets")]
    if namespace:
        paths += [list_path("zonegrants", namespace), list_path("recordsets", namespace)]
    return paths


def _list_owner_paths(zones: Sequence[Zone], *, needs_problems: bool) -> list[str]:
    """Return the paths that these Zones add: the ledgers for their quotas, and the source objects of their teams."""
    paths = []
    with_quotas = {zone.key.namespace for zone in zones if zone.spec.quotas}
    if len(with_quotas) <= MOST_NARROW_REQUESTS:
        for namespace in sorted(with_quotas):
            paths += [list_path("zoneunits", namespace), list_path("zoneunitslices", namespace)]
    if zones and needs_problems:
        paths += list_source_paths("")
    return paths


def _say_counts(listed: Sequence[ListedZone], granted: Sequence[Grant], namespace: str) -> None:
    if granted and not listed:
        output.say(f"{namespace} may use {output.count(len(granted), 'Zone')}.")
    else:
        others = f", and {len(granted)} of other namespaces that it may use" if granted else ""
        output.say(f"{output.count(len(listed), 'Zone')} in {namespace or 'all namespaces'}{others}.")


def _read_problems(
    cluster: Cluster, home: str, namespace: str, listed: Sequence[ListedZone], *, ask: bool
) -> ProblemList:
    """Return the problems of a namespace ("" for all), and those of other namespaces in its Zones."""
    view = read_view(cluster, home, None)
    own = {zone.key for zone in listed}
    found = find_problems(view, "" if view.whole and own else namespace, () if ask else None)
    items = [item for item in found.items if namespace in ("", item.subject.namespace) or item.zone in own]
    doubts = [doubt for doubt in found.doubts if namespace in ("", doubt.subject.namespace) or doubt.zone in own]
    unowned = [record for record in found.unowned if namespace in ("", record.owner.namespace) or record.zone in own]
    return replace(found, items=items, doubts=doubts, unowned=unowned)


def _say_problems(found: ProblemList, listed: Sequence[ListedZone], namespace: str) -> None:
    for zone in listed:
        if zone.unmanaged:
            number = output.count(zone.unmanaged, "unmanaged record set")
            key = str(zone.key)
            output.say(f"{key} has {number}: {spell_dns('records', unmanaged=True, zone=key)}")
    if unowned := found.describe_unowned():
        output.say(unowned)
    if found.items:
        is_own = namespace and all(problem.subject.namespace == namespace for problem in found.items)
        command = spell_dns("records", problems=True, namespace=namespace if is_own else "", all_namespaces=not is_own)
        output.say(f"{output.count(len(found.items), 'problem')}: {command}")
    if listed or found.items or found.doubts or found.failures:  # a mere list of grants says nothing of health
        for sentence in found.unseen:
            output.say(sentence)


def _tables(listed: Sequence[ListedZone], granted: Sequence[Grant]) -> None:
    if listed or not granted:
        # Without protected Zones, scripts find the columns where they have always been.
        has_protection = any(zone.deletion_delay for zone in listed)
        shown = [title != "PROTECTION" or has_protection for title in HEAD]
        output.table([*compress(HEAD, shown)], ([*compress(_row(zone), shown)] for zone in listed))
    if listed and granted:
        output.line()
    if granted:
        rows: list[tuple[str, ...]] = []
        for grant in granted:
            rows += (_grant_row(grant, rule) for rule in grant.rules)
        output.table(GRANT_HEAD, rows)


def _say_limits(listed: Sequence[ListedZone], granted: Sequence[Grant]) -> None:
    for zone in listed:
        _say_about(zone.key, zone.quota.lines)
    for grant in granted:
        _say_about(grant.key, grant.quota.lines)
    for grant in granted:
        _say_about(grant.key, grant.notes)
    for grant in granted:
        _say_about(grant.key, [f"{text}." for text in grants.describe_missing_labels(grant.spec)])
    for grant in granted:
        if passive := active_passive.explain_passive(grants.as_zone(grant.spec)):
            _say_about(grant.key, [passive])


def _say_about(zone: ObjectKey, sentences: Iterable[str]) -> None:
    for sentence in sentences:
        output.say(f"{zone}: {sentence}")


def _say_followers(listed: Sequence[ListedZone], granted: Sequence[Grant]) -> None:
    for zone in listed:
        if zone.following:
            _say_about(zone.key, zone.following.details)
    for grant in granted:
        if leader := grants.leader_of(grant.spec):
            output.say(f"{grant.key} follows {leader}, and gets the records that you publish there.")


def _grant_row(grant: Grant, rule: Rule) -> tuple[str, ...]:
    return grant.domain, str(grant.key), grant.visibility, describe_names(rule.names), ",".join(rule.types)


def _row(zone: ListedZone) -> tuple[str, ...]:
    notices = list(zone.notices)
    is_stuck = zone.summary.state is State.LEAVING and needs_somebody(zone.summary.reason)
    if is_stuck:
        notices.insert(0, zone.summary.reason)
    if zone.unread and zone.summary.state is State.LIVE:
        notices.insert(0, "the provider cannot be read")
    if zone.problems:
        notices.append(output.count(zone.problems, "problem"))
    return (
        zone.domain,
        str(zone.key),
        zone.visibility,
        output.Sign(zone.summary.state),
        str(sum(zone.counts.values())),
        str(zone.counts.get(State.LIVE, 0)),
        ", ".join(f"{count} {state}" for state, count in zone.counts.items() if state is not State.LIVE),
        zone.deletion_delay or "",
        "; ".join(notices),
    )
