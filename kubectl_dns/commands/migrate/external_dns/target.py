"""Reads the cluster's installation of dnsapi, and checks that its upgrade has finished."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import DNS, Cluster, Document
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.translation import API_VERSION
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.leaders import CORE, leader
from kubectl_dns.shared.installation.pods import COMPONENT, SELECTOR, VERSION
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, ExitCode, RequestError
from libdnsapi import __version__
from libdnsapi.api._leader_version import version_of
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS

SOURCES = "dnsapi-sources"
"""The Lease of the sources controller."""
UNSEEN = "that dnsapi's upgrade has finished, the existing Zones and pipelines, and the API server's own rules"


@dataclass(slots=True)
class Target:
    """The installation of dnsapi. Without a cluster, its fields are empty."""

    is_installed: bool = False
    pods: Sequence[Document] = ()
    zones: Sequence[Document] = ()
    pipelines: Sequence[Document] = ()
    leases: Sequence[str] = ()
    """The names of the Leases."""
    namespace: str = ""
    unchecked: list[str] = field(default_factory=list)
    """What could not be checked, and why."""

    def setting(self, component: str, flag: str) -> list[str]:
        """Return the values that the running pods of a component have for a flag."""
        pods = (one for one in self.pods if one["metadata"]["labels"].get(COMPONENT) == component)
        words = (word for pod in pods for one in objects(pod, "spec.containers") for word in texts(one, "args"))
        words = (f"{word}=true" if word == f"--{flag}" else word for word in words)
        lists = (word.partition("=")[2] for word in words if word.startswith(f"--{flag}="))
        return list(dict.fromkeys(value for one in lists for value in one.split(",")))


def look(cluster: Cluster) -> Target:
    """Read the cluster's dnsapi installation. Raises if a part of it is too old for the new fields of a pipeline."""
    groups = {one["name"] for one in cluster.request("GET", "/apis").document["groups"]}
    if DNS.partition("/")[0] not in groups:
        return Target(
            unchecked=[
                f"dnsapi is not installed (see {manual.page('how-to/install.md')}), so this was not checked: {UNSEEN}"
            ]
        )
    found = Target(is_installed=True)

    def listed(resource: str, group: str = DNS, selector: str = "") -> list[Document]:
        try:
            return cluster.list(resource, group=group, selector=selector)
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            found.unchecked += [f"You may not list {resource}, so they were not checked"] * (error.status == FORBIDDEN)
            return []

    found.pods = [
        one for one in listed("pods", "v1", SELECTOR) if at(one, "status.phase") not in {"Succeeded", "Failed"}
    ]
    leases = listed("leases", "coordination.k8s.io/v1")
    if old := [*_old_schemas(cluster, listed("providers")), *_old_pods(found.pods), *_old_leaders(cluster, leases)]:
        message = (
            "the upgrade of dnsapi has not finished, and older parts would ignore the preview and publish too much"
        )
        raise CommandError(
            message, *old, f"Finish the upgrade: see {manual.page('how-to/upgrade.md')}.", code=ExitCode.NO
        )
    homes = [*found.pods, *(one for one in leases if text(one, "metadata.name") == CORE)]
    found.namespace = next((text(one, "metadata.namespace") for one in homes), "")
    found.leases = [text(one, "metadata.name") for one in leases]
    found.zones = listed("zones")
    kinds = (CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS)
    found.pipelines = [one for kind in kinds for one in listed(kind.plural, API_VERSION)]
    return found


def _old_schemas(cluster: Cluster, providers: Sequence[Document]) -> Iterator[str]:
    """Report CRDs and Providers that are too old to migrate. Uses OpenAPI, which everybody may read, unlike CRDs."""
    if '"takeOver"' not in cluster.text(f"/openapi/v3/apis/{API_VERSION}"):
        yield "The CRD of ClusterDNSProvider has no spec.takeOver."
    built_in = {row.group for row in BUILT_IN}
    for one in providers:
        if text(one, "metadata.name") in built_in and "'whenDifferent'" not in str(one["spec"]):
            yield f"The Provider {text(one, 'metadata.name')} has no adoption.whenDifferent."


def _old_pods(pods: Sequence[Document]) -> Iterator[str]:
    for pod in pods:
        version = pod["metadata"]["labels"].get(VERSION, "")
        if _numbers(version) < _numbers(__version__):
            name = f"{text(pod, 'metadata.namespace')}/{text(pod, 'metadata.name')}"
            yield f"The pod {name} runs {version or 'an unknown version'}; this program is {__version__}."


def _old_leaders(cluster: Cluster, leases: Sequence[Document]) -> Iterator[str]:
    """Find old leaders by their Leases. These also cover processes outside of pods, and pods with a wrong label."""
    names = {CORE, SOURCES, *(row.process for row in BUILT_IN)}
    for lease in (one for one in leases if text(one, "metadata.name") in names):
        name, holder = text(lease, "metadata.name"), text(lease, "spec.holderIdentity")
        version = version_of(holder, mapping(lease, "metadata.annotations"))
        leads = leader(name, [lease], cluster.now(), "").result is ExplanationResult.OK
        if leads and _numbers(version) < _numbers(__version__):
            yield f"The leader of {name}, {holder}, runs {version or 'an older version'}."


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]
