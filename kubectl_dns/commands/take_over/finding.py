"""Finds the Zones that a DNS name or a namespace means."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.takeovers.scope import Scope
from kubectl_dns.terminal.commands import omit_identity, spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, ExitCode, RequestError
from libdnsapi.api.domains import fqdn, is_subdomain
from libdnsapi.api.meta import ObjectKey


class Target(NamedTuple):
    """What the command is about."""

    namespace: str
    """The namespace of the Zones, or "" if they have several."""
    scope: Scope
    ledgers: list[Ledger]
    """Those of the scope's Zones, before anything is taken over."""


def find_target(cluster: Cluster, name: str, namespace: str) -> Target:
    """Return the Zones of a name and a namespace. Each may be "". Raises CommandError if no Zone has the name."""
    zones = _select_covering(reading.list_requested(cluster, Zone, namespace), name)
    scope = Scope(name=name)
    if namespace and not zones:
        zones = _select_covering(_read_used_zones(cluster, name, namespace), name)
        scope = replace(scope, team=namespace)
    if name and not zones:
        raise _explain_missing_zone(name, namespace)
    if not (name or scope.team):
        return Target(namespace, scope, ledgers.read_ledgers(cluster, namespace))

    found = _read_ledgers(cluster, zones)
    keys = _select_responsible(zones, found, name) if name else {zone.key for zone in zones}
    namespaces = {key.namespace for key in keys} or {namespace}
    shared_namespace = namespaces.pop() if len(namespaces) == 1 else ""
    chosen = [ledger for ledger in found if ledger.key in keys]
    return Target(shared_namespace, replace(scope, zones=frozenset(keys)), chosen)


def _select_covering(zones: Sequence[Zone], name: str) -> list[Zone]:
    return [zone for zone in zones if not name or is_subdomain(name, zone.spec.domain_name)]


def _read_used_zones(cluster: Cluster, name: str, team: str) -> list[Zone]:
    """Return the Zones that a team's RecordSets use. With a name, those that are known to have another do not count."""
    keys = set()
    for claim in reading.list_objects(cluster, RecordSet, team):
        if not name or claim.status.fqdn in (None, "", name):
            keys.add(claim.zone_key)

    zones = []
    for key in sorted(keys):
        try:
            zone = reading.find_object(cluster, Zone, key)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            raise _refer_to_owner(key, name, team) from error
        if zone is not None:
            zones.append(zone)
    return zones


def _refer_to_owner(zone: ObjectKey, name: str, team: str) -> CommandError:
    with omit_identity(when=True):
        command = spell_dns("take-over", *filter(None, [name]), namespace=zone.namespace)
    message = f"the RecordSets of {team} use Zone {zone}, which you may not read"
    return CommandError(message, f"Only the Zone's owner can take a record over, with: {command}")


def _explain_missing_zone(name: str, namespace: str) -> CommandError:
    if namespace:
        message = f"namespace {namespace} has no Zone and no RecordSet for {name}"
        step = f"To look in all namespaces: {spell_dns('take-over', name)}"
    else:
        message = f"no Zone covers {name}"
        step = f"Give the record's full name. To see the domains: {spell_dns('zones', all_namespaces=True)}"
    return CommandError(message, step, code=ExitCode.NO)


def _read_ledgers(cluster: Cluster, zones: Sequence[Zone]) -> list[Ledger]:
    keys = {zone.key for zone in zones}
    found = []
    for namespace in sorted({key.namespace for key in keys}):
        found += [ledger for ledger in ledgers.read_ledgers(cluster, namespace) if ledger.key in keys]
    return found


def _select_responsible(covering: Sequence[Zone], found: Sequence[Ledger], name: str) -> set[ObjectKey]:
    """Return the Zones with the longest domain, and the parents that have the name too, such as for a delegation."""
    longest = max((zone.spec.domain_name for zone in covering), key=len)
    keys = {zone.key for zone in covering if zone.spec.domain_name == longest}
    for ledger in found:
        domain = ledger.unit.spec.zone.domain_name
        if any(fqdn(item.name, domain) == name for item in ledger.items()):
            keys.add(ledger.key)
    return keys
