"""`kubectl dns activate`: make this cluster the one that publishes. A list comes before any change."""

import sys
from functools import partial
from typing import NamedTuple

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.activate import comparison, progress, warnings
from kubectl_dns.commands.activate.listing import Switch, plan_switch
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.shared.takeovers import comparing, confirming, over_quota, questions, survey, takeovers
from kubectl_dns.terminal import commands, output
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, ExitCode, RequestError
from libdnsapi.api.meta import ObjectKey

OWNERS = "Only a Zone's owner can activate it. If you own the Zones of one namespace, name it with --namespace."


class _Activation(NamedTuple):
    """The switches of the compared Zones, the remarks on them, and whether something is left out."""

    switches: list[Switch]
    remarks: list[str]
    is_partial: bool

    @property
    def code(self) -> str:
        """What a person types to confirm exactly this list."""
        return takeovers.make_code(*(repr((switch.token, switch.lines)) for switch in self.switches))

    @property
    def needs_consent(self) -> bool:
        """True if a role would change, or a record would be taken over."""
        return any(switch.token or switch.offers for switch in self.switches)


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
    asks = not (dry_run or codes)
    if asks and not sys.stdin.isatty():
        raise CommandError("without a terminal, use --dry-run, and then --confirm")
    with connection.open() as cluster:
        namespace, name = (connection.namespace, "") if zone is None else typed_names.zone(cluster, zone, connection)
        read = partial(_read_activation, cluster, namespace, name, patience, replaces=replaces)
        activation = read()
        _show(activation)

        if activation.needs_consent:
            if asks and click.confirm("Activate this cluster as listed?", err=True):
                if read().switches != activation.switches:  # the prompt may have been open for hours
                    raise CommandError(f"the list is outdated: {confirming.CHANGED}", code=ExitCode.NO)
            elif dry_run or activation.code not in codes:
                _say_how(activation.code, codes, namespace, name, replaces=replaces)
                return ExitCode.DONE if dry_run and not activation.is_partial else ExitCode.NO

        has_dropped = _drop_doubtful(activation.switches, codes, asks=asks)
        code = ExitCode.NO if activation.is_partial or has_dropped else ExitCode.DONE
        if dry_run:
            return code
        return max(code, progress.run_switches(cluster, namespace, activation.switches, patience))


def _show(activation: _Activation) -> None:
    for switch in activation.switches:
        for line in switch.lines:
            output.line(line)
    for remark in activation.remarks:
        output.say(remark)


def _say_how(code: str, typed: list[str], namespace: str, name: str, *, replaces: bool) -> None:
    """Name the command that confirms the list."""
    cause = "The code is mistyped or used, or its list has changed. " if typed and code not in typed else ""
    arguments = [name] if name else []
    again = commands.spell_dns("activate", *arguments, namespace=namespace, replace_other_types=replaces, confirm=code)
    output.say(f"{cause}Nothing was changed. To activate this cluster as listed, run")
    output.say(f"  {again}")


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


def _read_activation(cluster: Cluster, namespace: str, name: str, patience: float, *, replaces: bool) -> _Activation:
    """Compare the Zones, and plan their switches."""
    try:
        keys = _list_zones_with_roles(cluster, namespace, name)
        output.say(f"Comparing {output.count(len(keys), 'Zone')} with the provider...")
        failures = comparing.compare_zones(cluster, keys, patience)
    except RequestError as error:
        hints = [OWNERS] if error.status == FORBIDDEN else []
        raise CommandError(error.message, *hints) from error

    compared = set(keys) - failures.keys()
    surveyed = survey.await_survey(cluster, namespace, patience, lambda found: found.uncompared.isdisjoint(compared))
    for key in surveyed.quotas.pending.intersection(keys):
        failures.setdefault(key, over_quota.PENDING)

    view = read_view(cluster, namespace, None)
    source_warnings = list(warnings.warn_of_sources(view))
    found = {ledger.key: ledger for ledger in ledgers.read_ledgers(cluster, namespace)}
    switches = []
    for key in keys:
        if obstacle := comparison.find_obstacle(cluster, view.zones.get(key), found.get(key)):
            failures[key] = obstacle
        elif key not in failures:
            of_sources = [text for zone, text in source_warnings if zone == key]
            switches.append(plan_switch(found[key], view, of_sources, replaces=replaces))

    remarks = list(warnings.name_unchecked(view, [switch.key for switch in switches]))
    remarks += [f"Zone {key} is left out: {cause}" for key, cause in failures.items()]
    return _Activation(switches, remarks, bool(failures) or any(switch.is_partial for switch in switches))


def _list_zones_with_roles(cluster: Cluster, namespace: str, name: str) -> list[ObjectKey]:
    """Return the named Zone, or all with spec.activePassive. Raises CommandError if there is none."""
    if name:
        zones = [reading.get_object(cluster, Zone, ObjectKey(namespace, name))]
    else:
        zones = reading.list_objects(cluster, Zone, namespace)
    keys = sorted(zone.key for zone in zones if zone.spec.active_passive is not None)
    if not keys:
        problem = f"Zone {name} lacks" if name else "found no Zone with"
        raise CommandError(f"{problem} spec.activePassive", OWNERS)
    return keys
