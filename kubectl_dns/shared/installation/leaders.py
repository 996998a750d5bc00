"""Whether core, the sources and the controller of each provider run. Their Leases show it."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.objects import reading
from kubectl_dns.objects.leases import CORE, Lease
from kubectl_dns.objects.models import ZoneClass
from kubectl_dns.objects.pipelines import Pipeline
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.pipelines import list_readable_pipelines
from kubectl_dns.shared.installation.providers import InstalledProvider
from kubectl_dns.terminal import manual
from libdnsapi.api.provider_table import BUILT_IN

SOURCES = "dnsapi-sources"
_TURN_ON = "set the chart value sources.enabled=true"


class _Classes(NamedTuple):
    """The ZoneClasses that the user may read."""

    listed: list[ZoneClass]
    gap: GapCause | None
    """Why some may be missing, or None if these are all."""


def findings(cluster: Cluster, namespace: str, providers: Sequence[InstalledProvider]) -> Iterator[Finding]:
    """Yield one finding for core, one for the sources if there are pipelines, and one for each provider or instance."""
    listed = reading.list_or_explain_gap(cluster, Lease)
    if isinstance(listed, GapCause):
        for name in (CORE, *map(_lease_name, providers)):
            yield Finding(name, ExplanationResult.UNKNOWN, f"{listed} list leases")
        return
    now = cluster.now()
    leases: dict[str, list[Lease]] = {}
    for lease in listed:
        leases.setdefault(lease.metadata.name, []).append(lease)
    yield leader(CORE, leases.get(CORE, ()), now, manual.locate_alert("DnsapiCoreAbsent"))
    if not providers:
        yield Finding("providers", ExplanationResult.FAIL, "no Provider is installed", "how-to/install.md")
    yield from _controllers(providers, leases, now, _read_classes(cluster, namespace))
    if pipelines := list_readable_pipelines(cluster):
        yield _sources(leases.get(SOURCES, ()), now, pipelines)


def _read_classes(cluster: Cluster, namespace: str) -> _Classes:
    listed = reading.list_or_explain_gap(cluster, ZoneClass)
    if isinstance(listed, GapCause):
        return _Classes(reading.list_readable(cluster, ZoneClass, [namespace]), gap=listed)
    return _Classes(listed, gap=None)


def _sources(leases: Sequence[Lease], now: datetime, pipelines: Sequence[Pipeline]) -> Finding:
    """Warn if the sources have no leader. That is no failure, because they can also run under core's Lease."""
    found = leader(SOURCES, leases, now, manual.locate_alert("DnsapiSourcesAbsent"))
    if found.result is ExplanationResult.OK:
        return found
    has_status = any(pipeline.status.model_fields_set for pipeline in pipelines)
    if has_status and not leases:
        message = f"no Lease has this name. Unless the sources run inside core, {_TURN_ON}"
        return Finding(SOURCES, ExplanationResult.UNKNOWN, message)
    message = f"{found.message}, so records do not follow routes, Services and Ingresses"
    if not leases:
        message += f": {_TURN_ON}"
    return Finding(SOURCES, ExplanationResult.WAIT, message, found.page)


def _controllers(
    providers: Sequence[InstalledProvider],
    leases: Mapping[str, Sequence[Lease]],
    now: datetime,
    classes: _Classes,
) -> Iterator[Finding]:
    """Yield a finding for each provider. One that never ran fails if a ZoneClass needs it, or if no other one ran."""
    used = {zone_class.spec.provider.name for zone_class in classes.listed}
    has_any_run = any(_may_have_run(provider, leases) for provider in providers)
    for provider in providers:
        name = _lease_name(provider)
        if instances := [*_instances(provider, leases, now, classes)]:
            yield from instances
        elif name in leases:
            yield leader(name, leases[name], now, provider.page("Absent"))
        elif provider.row is None:
            message = f"no Lease has this name; the controller of {provider.name} may use another one"
            yield Finding(name, ExplanationResult.UNKNOWN, message)
        elif provider.name in used or not has_any_run:
            yield leader(name, (), now, provider.page("Absent"))
        elif classes.gap is None:
            # `dnsapi providers` installs all Provider objects, also for controllers that nobody wants.
            yield Finding(name, ExplanationResult.INFO, "it has never run, and no ZoneClass needs it")
        else:
            message = f"it has never run, and {classes.gap} list all ZoneClasses"
            yield Finding(name, ExplanationResult.UNKNOWN, message)


def _may_have_run(provider: InstalledProvider, leases: Mapping[str, Sequence[Lease]]) -> bool:
    if provider.row is None:
        return True  # the Lease of an outside provider can have any name
    return _lease_name(provider) in leases or bool(_instance_leases(provider, leases))


def _instances(
    provider: InstalledProvider,
    leases: Mapping[str, Sequence[Lease]],
    now: datetime,
    classes: _Classes,
) -> Iterator[Finding]:
    """Yield a finding for each instance that has a Lease or a ZoneClass. The Lease of a removed instance stays."""
    row = provider.row
    if row is None or not row.has_instances:
        return
    needed = set()
    for zone_class in classes.listed:
        group, _, instance = zone_class.spec.controller_name.partition("/")
        if group == row.group:
            needed.add(f"{row.process}-{instance}")
    for name in sorted(needed | _instance_leases(provider, leases)):
        found = leader(name, leases.get(name, ()), now, provider.page("Absent"))
        if found.result is ExplanationResult.OK or name in needed:
            yield found
        elif classes.gap is None:
            yield Finding(name, ExplanationResult.INFO, "it has no leader, and no ZoneClass needs it")
        else:
            message = f"it has no leader, and {classes.gap} list all ZoneClasses"
            yield Finding(name, ExplanationResult.UNKNOWN, message)


def _instance_leases(provider: InstalledProvider, leases: Mapping[str, object]) -> set[str]:
    row = provider.row
    if row is None or not row.has_instances:
        return set()
    return {name for name in leases if name.startswith(f"{row.process}-")}


def _lease_name(provider: InstalledProvider) -> str:
    """Return the usual name of a provider's Lease. A Provider does not declare it."""
    if provider.row is not None:
        return provider.row.process
    usual = f"dnsapi-{provider.name.partition('.')[0]}"
    return provider.name if usual in {CORE, *(row.process for row in BUILT_IN)} else usual


def leader(name: str, leases: Sequence[Lease], now: datetime, page: str) -> Finding:
    """Say whether a controller has a leader that is alive."""
    for lease in leases:
        spec = lease.spec
        if not spec.holder_identity or spec.renew_time is None:
            continue
        if (now - spec.renew_time).total_seconds() <= spec.lease_duration_seconds:
            return Finding(name, ExplanationResult.OK, f"{spec.holder_identity} is the leader")
    return Finding(name, ExplanationResult.FAIL, "it has no leader" if leases else "it has never run", page)
