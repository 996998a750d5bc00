"""`kubectl dns activate`: make this cluster the one that publishes. A list comes before any change."""

import sys
from functools import partial
from itertools import chain

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.activate import comparison, progress, warnings
from kubectl_dns.commands.activate.listing import Switch, plan_switch
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.shared.takeovers import comparing, confirming, over_quota, questions, survey, takeovers
from kubectl_dns.terminal import commands, output
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, ExitCode, RequestError

OWNERS = "Only a Zone's owner can activate it. If you own the Zones of one namespace, name it with --namespace."


@click.command
@click.argument("zone", metavar="[[NAMESPACE/]ZONE]", type=ZONE, required=False)
@click.option("--confirm", "codes", metavar="CODE", multiple=True, help="Do what a list, or a row, showed with it.")
@click.option("--replace-other-types", "replaces", is_flag=True, help="Also remove the listed A, AAAA and CNAME.")
@click.option("--dry-run", is_flag=True, help="Only compare, and list what would be done.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for each step, such as 90s.")
@partial(connected, namespace_help="Only the Zones of this namespace. Default: all.")
def command(
    connection: ConnectionOptions, *, zone: str | None, codes: list[str], replaces: bool, dry_run: bool, timeout: str
) -> int:
    """Make this cluster publish a Zone, or all with spec.activePassive. It first lists what would change, and asks.

    Exit status: 0 active and live; 1 something was left out, or the answer was no; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    if not (dry_run or codes or sys.stdin.isatty()):
        raise CommandError("without a terminal, use --dry-run, and then --confirm")
    with connection.open() as cluster:
        namespace, name = (connection.namespace, "") if zone is None else typed_names.zone(cluster, zone, connection)
        read = partial(_read_switches, cluster, namespace, name, patience, replaces=replaces)
        switches, remarks, is_partial = read()
        for line in chain.from_iterable(switch.lines for switch in switches):
            output.line(line)
        for remark in remarks:
            output.say(remark)
        code = takeovers.make_code(*(repr((switch.token, switch.lines)) for switch in switches))
        needs_consent, asks = any(switch.token or switch.offers for switch in switches), not (dry_run or codes)
        if needs_consent and asks and click.confirm("Activate this cluster as listed?", err=True):
            if read()[0] != switches:  # the prompt may have been open for hours
                raise CommandError(f"the list is outdated: {confirming.CHANGED}", code=ExitCode.NO)
        elif needs_consent and (dry_run or code not in codes):
            spell = partial(commands.spell_dns, "activate", namespace=namespace, replace_other_types=replaces)
            cause = "The code is mistyped or used, or its list has changed. " if codes and code not in codes else ""
            output.say(f"{cause}Nothing was changed. To activate this cluster as listed, run")
            output.say(f"  {spell(*[name] if name else [], confirm=code)}")
            return ExitCode.DONE if dry_run and not is_partial else ExitCode.NO
        is_partial |= _drop_doubtful(switches, codes, asks=asks)
        result = ExitCode.DONE if dry_run else progress.run_switches(cluster, namespace, switches, patience)
        return max(result, ExitCode.NO if is_partial else ExitCode.DONE)


def _drop_doubtful(switches: list[Switch], codes: list[str], *, asks: bool) -> bool:
    """Remove the rows that lack their own confirmation. Return True if there were any."""
    has_dropped = False
    for switch in switches:
        for offer in switch.offers.copy():
            if offer.is_doubtful and offer.code not in codes and not (asks and questions.is_agreed(offer)):
                output.say(f"{offer.name} {offer.title} is left out: it needs a further --confirm with its row's code.")
                switch.offers.remove(offer)
                has_dropped = True
    return has_dropped


def _read_switches(
    cluster: Cluster, namespace: str, name: str, patience: float, *, replaces: bool
) -> tuple[list[Switch], list[str], bool]:
    """Compare the Zones. Return their switches, the remarks on them, and whether something is left out."""
    try:
        zones = [cluster.get("zones", name, namespace)] if name else cluster.list("zones", namespace)
        if not (keys := sorted(claims.key_of(zone) for zone in zones if "activePassive" in zone["spec"])):
            raise CommandError(f"{f'Zone {name} lacks' if name else 'found no Zone with'} spec.activePassive", OWNERS)
        output.say(f"Comparing {output.count(len(keys), 'Zone')} with the provider...")
        failures = comparing.compare_zones(cluster, keys, patience)
    except RequestError as error:
        raise CommandError(error.message, *[OWNERS] if error.status == FORBIDDEN else []) from error
    seen = survey.settled(cluster, namespace, patience, lambda seen: seen.uncompared.isdisjoint(keys - failures.keys()))
    for key in seen.quotas.pending.intersection(keys):
        failures.setdefault(key, over_quota.PENDING)
    view, switches = read_view(cluster, namespace, None), list[Switch]()
    source_warnings = list(warnings.warn_of_sources(view))
    found = {ledger.key: ledger for ledger in ledgers.read(cluster, namespace)}
    for key in keys:
        if cause := next(comparison.find_obstacles(cluster, view.zones.get(key), found.get(key)), failures.get(key)):
            failures[key] = cause
        else:
            of_sources = [text for zone, text in source_warnings if zone == key]
            switches.append(plan_switch(found[key], view, of_sources, replaces=replaces))
    remarks = list(warnings.name_unchecked(view, [switch.key for switch in switches]))
    remarks += [f"Zone {'/'.join(key)} is left out: {cause}" for key, cause in failures.items()]
    return switches, remarks, bool(failures) or any(switch.is_partial for switch in switches)
