"""Reads the cluster's installation of dnsapi, and checks that its upgrade has finished."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import DNS, Cluster
from kubectl_dns.commands.migrate.external_dns.translation import API_VERSION
from kubectl_dns.objects import discovery, reading
from kubectl_dns.objects.leases import CORE, Lease
from kubectl_dns.objects.models import Stored, Zone
from kubectl_dns.objects.pipelines import ClusterDNSProvider, DNSProvider, Pipeline
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.kinds import Pod, Provider
from kubectl_dns.shared.installation.leaders import SOURCES, leader
from kubectl_dns.shared.installation.pods import COMPONENT, SELECTOR, VERSION
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, ExitCode, RequestError
from libdnsapi import __version__
from libdnsapi.api.kubernetes.leader_version import version_of
from libdnsapi.api.provider_table import BUILT_IN

UNSEEN = "that dnsapi's upgrade has finished, the existing Zones and pipelines, and the API server's own rules"


@dataclass(slots=True)
class Target:
    """The installation of dnsapi. Without a cluster, its fields are empty."""

    is_installed: bool = False
    pods: Sequence[Pod] = ()
    zones: Sequence[Zone] = ()
    pipelines: Sequence[Pipeline] = ()
    leases: Sequence[str] = ()
    """The names of the Leases."""
    namespace: str = ""
    unchecked: list[str] = field(default_factory=list)
    """What could not be checked, and why."""

    def setting(self, component: str, flag: str) -> list[str]:
        """Return the values that the running pods of a component have for a flag."""
        values: list[str] = []
        for pod in self.pods:
            if pod.metadata.labels.get(COMPONENT) == component:
                for container in pod.spec.containers:
                    values += _read_flag(container.args, flag)
        return list(dict.fromkeys(values))


def _read_flag(arguments: Sequence[str], flag: str) -> Iterator[str]:
    for word in arguments:
        if word == f"--{flag}":
            yield "true"
        elif word.startswith(f"--{flag}="):
            yield from word.removeprefix(f"--{flag}=").split(",")


def look(cluster: Cluster) -> Target:
    """Read the cluster's dnsapi installation. Raises if a part of it is too old for the new fields of a pipeline."""
    groups = set(discovery.index_groups(cluster.request("GET", "/apis").document))
    if DNS.partition("/")[0] not in groups:
        page = manual.page("how-to/install.md")
        return Target(unchecked=[f"dnsapi is not installed (see {page}), so this was not checked: {UNSEEN}"])
    found = Target(is_installed=True)

    def list_allowed[S: Stored](model: type[S], selector: str = "") -> list[S]:
        try:
            return reading.list_objects(cluster, model, selector=selector)
        except RequestError as error:
            if error.status == FORBIDDEN:
                found.unchecked.append(f"You may not list {model.resource.plural}, so they were not checked")
            elif error.status != NOT_FOUND:
                raise
            return []

    found.pods = [pod for pod in list_allowed(Pod, SELECTOR) if pod.status.phase not in {"Succeeded", "Failed"}]
    leases = list_allowed(Lease)
    old_parts = [*_old_schemas(cluster, list_allowed(Provider)), *_old_pods(found.pods), *_old_leaders(cluster, leases)]
    if old_parts:
        message = (
            "the upgrade of dnsapi has not finished, and older parts would ignore the preview and publish too much"
        )
        advice = f"Finish the upgrade: see {manual.page('how-to/upgrade.md')}."
        raise CommandError(message, *old_parts, advice, code=ExitCode.NO)

    if found.pods:
        found.namespace = found.pods[0].metadata.namespace
    else:
        found.namespace = next((lease.metadata.namespace for lease in leases if lease.metadata.name == CORE), "")
    found.leases = [lease.metadata.name for lease in leases]
    found.zones = list_allowed(Zone)
    found.pipelines = [*list_allowed(ClusterDNSProvider), *list_allowed(DNSProvider)]
    return found


def _old_schemas(cluster: Cluster, providers: Sequence[Provider]) -> Iterator[str]:
    """Report CRDs and Providers that are too old to migrate. Uses OpenAPI, which everybody may read, unlike CRDs."""
    if '"takeOver"' not in cluster.text(f"/openapi/v3/apis/{API_VERSION}"):
        yield "The CRD of ClusterDNSProvider has no spec.takeOver."
    built_in = {row.group for row in BUILT_IN}
    for provider in providers:
        name = provider.metadata.name
        if name in built_in and "'whenDifferent'" not in str(provider.document["spec"]):
            yield f"The Provider {name} has no adoption.whenDifferent."


def _old_pods(pods: Sequence[Pod]) -> Iterator[str]:
    for pod in pods:
        version = pod.metadata.labels.get(VERSION, "")
        if _numbers(version) < _numbers(__version__):
            yield f"The pod {pod.key} runs {version or 'an unknown version'}; this program is {__version__}."


def _old_leaders(cluster: Cluster, leases: Sequence[Lease]) -> Iterator[str]:
    """Find old leaders by their Leases. These also cover processes outside of pods, and pods with a wrong label."""
    names = {CORE, SOURCES, *(row.process for row in BUILT_IN)}
    for lease in leases:
        name = lease.metadata.name
        if name not in names:
            continue
        holder = lease.spec.holder_identity
        version = version_of(holder, lease.metadata.annotations)
        leads = leader(name, [lease], cluster.now(), "").result is ExplanationResult.OK
        if leads and _numbers(version) < _numbers(__version__):
            yield f"The leader of {name}, {holder}, runs {version or 'an older version'}."


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]
