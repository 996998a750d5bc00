"""Whether core, the sources and the controller of each provider run. Their Leases show it."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.pipelines import GROUP
from kubectl_dns.shared.installation.providers import InstalledProvider
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api._providers import BUILT_IN

CORE = "dnsapi-core"
SOURCES = "dnsapi-sources"
_TURN_ON = "set the chart value sources.enabled=true"


def findings(cluster: Cluster, namespace: str, providers: Sequence[InstalledProvider]) -> Iterator[Finding]:
    """Yield one finding for core, one for the sources if there are pipelines, and one for each provider or instance."""
    try:
        listed = cluster.list("leases", group="coordination.k8s.io/v1")
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        for name in (CORE, *map(_lease_name, providers)):
            yield Finding(name, ExplanationResult.UNKNOWN, "you may not list leases")
        return
    now, leases = cluster.now(), dict[str, list[Document]]()
    for lease in listed:
        leases.setdefault(lease["metadata"]["name"], []).append(lease)
    yield leader(CORE, leases.get(CORE, ()), now, "runbooks/DnsapiCoreAbsent.md")
    if not providers:
        yield Finding("providers", ExplanationResult.FAIL, "no Provider is installed", "how-to/install.md")
    yield from _controllers(providers, leases, now, claims.widest(cluster, "zoneclasses", namespace))
    if pipelines := [*_pipelines(cluster)]:
        yield _sources(leases.get(SOURCES, ()), now, pipelines)


def _pipelines(cluster: Cluster) -> Iterator[Document]:
    for resource in ("clusterdnsproviders", "dnsproviders"):
        try:
            yield from cluster.list(resource, group=GROUP)
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise


def _sources(leases: Sequence[Document], now: datetime, pipelines: Sequence[Document]) -> Finding:
    """Warn if the sources have no leader. That is no failure, because they can also run under core's Lease."""
    found = leader(SOURCES, leases, now, "runbooks/DnsapiSourcesAbsent.md")
    if found.result is ExplanationResult.OK:
        return found
    if not leases and any(pipeline.get("status") for pipeline in pipelines):
        message = f"no Lease has this name. Unless the sources run inside core, {_TURN_ON}"
        return Finding(SOURCES, ExplanationResult.UNKNOWN, message)
    message = f"{found.message}, so records do not follow routes, Services and Ingresses"
    if not leases:
        message += f": {_TURN_ON}"
    return Finding(SOURCES, ExplanationResult.WAIT, message, found.page)


def _controllers(
    providers: Sequence[InstalledProvider],
    leases: Mapping[str, Sequence[Document]],
    now: datetime,
    readable_classes: tuple[list[Document], bool],
) -> Iterator[Finding]:
    """Yield a finding for each provider. One that never ran fails if a ZoneClass needs it, or if no other one ran."""
    classes, whole = readable_classes
    used = {one["spec"]["provider"]["name"] for one in classes}
    some_ran = any(_lease_name(one) in leases or _instance_leases(one, leases) or not one.row for one in providers)
    for provider in providers:
        name = _lease_name(provider)
        if instances := [*_instances(provider, leases, now, readable_classes)]:
            yield from instances
        elif name in leases:
            yield leader(name, leases[name], now, provider.page("Absent"))
        elif provider.row is None:
            message = f"no Lease has this name; the controller of {provider.name} may use another one"
            yield Finding(name, ExplanationResult.UNKNOWN, message)
        elif provider.name in used or not some_ran:
            yield leader(name, (), now, provider.page("Absent"))
        elif whole:  # `dnsapi providers` installs all Provider objects, also for controllers that nobody wants
            yield Finding(name, ExplanationResult.INFO, "it has never run, and no ZoneClass needs it")
        else:
            yield Finding(name, ExplanationResult.UNKNOWN, "it has never run, and you may not list all ZoneClasses")


def _instances(
    provider: InstalledProvider,
    leases: Mapping[str, Sequence[Document]],
    now: datetime,
    readable_classes: tuple[list[Document], bool],
) -> Iterator[Finding]:
    """Yield a finding for each instance that has a Lease or a ZoneClass. The Lease of a removed instance stays."""
    row, (classes, whole) = provider.row, readable_classes
    if row is None or not row.has_instances:
        return
    named = (one["spec"]["controllerName"].partition("/") for one in classes)
    needed = {f"{row.process}-{instance}" for group, _, instance in named if group == row.group}
    for name in sorted(needed | _instance_leases(provider, leases)):
        found = leader(name, leases.get(name, ()), now, provider.page("Absent"))
        if found.result is ExplanationResult.OK or name in needed:
            yield found
        elif whole:
            yield Finding(name, ExplanationResult.INFO, "it has no leader, and no ZoneClass needs it")
        else:
            yield Finding(name, ExplanationResult.UNKNOWN, "it has no leader, and you may not list all ZoneClasses")


def _instance_leases(provider: InstalledProvider, leases: Mapping[str, object]) -> set[str]:
    row = provider.row
    return {name for name in leases if row is not None and row.has_instances and name.startswith(f"{row.process}-")}


def _lease_name(provider: InstalledProvider) -> str:
    """Return the usual name of a provider's Lease. A Provider does not declare it."""
    if provider.row is not None:
        return provider.row.process
    usual = f"dnsapi-{provider.name.partition('.')[0]}"
    return provider.name if usual in {CORE, *(row.process for row in BUILT_IN)} else usual


def leader(name: str, leases: Sequence[Document], now: datetime, page: str) -> Finding:
    """Say whether a controller has a leader that is alive."""
    for lease in leases:
        spec = lease["spec"]
        renewed = datetime.fromisoformat(spec["renewTime"]) if spec.get("renewTime") else None
        if spec.get("holderIdentity") and renewed is not None:
            age = (now - renewed).total_seconds()
            if age <= spec.get("leaseDurationSeconds", 15):
                return Finding(name, ExplanationResult.OK, f"{spec['holderIdentity']} is the leader")
    return Finding(name, ExplanationResult.FAIL, "it has no leader" if leases else "it has never run", page)
