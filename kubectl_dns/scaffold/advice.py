"""What `init` says on standard error: what the manifests do, what they need, and the next commands."""

import shlex
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from typing import Any

from kubectl_dns.scaffold import teams
from kubectl_dns.scaffold.model import ZoneRequest
from kubectl_dns.scaffold.providers.table import SETUPS
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.steps import Step, numbered, wrapped
from libdnsapi.api.externaldns._open_endpoints import CHART_VALUE
from libdnsapi.api.names import GROUP
from libdnsapi.dns.names import APEX, fqdn, fqdn_problem


def lines(request: ZoneRequest) -> Iterator[str]:
    """Yield the instructions that `init` prints: what the manifests do, what they need, and the next steps."""
    yield f"These manifests describe the protected Zone {request.namespace}/{request.name}."
    for text in (*_zone_facts(request), *_publishers(request), *_replacements(request)):
        yield from wrapped(text, "  - ")
    yield from ("", "The Zone needs these steps. Skip those that are done:")
    yield from numbered(_needs(request))
    yield from ("", "After kubectl apply:")
    yield from numbered(_next_steps(request))


def _zone_facts(request: ZoneRequest) -> Iterator[str]:
    if (ids := SETUPS[request.provider].zone_ids) and not request.zone_id:
        yield (
            f"dnsapi creates a NEW public zone {request.domain}. If the zone exists already, run this command again "
            f"with --zone-id and {ids.words}."
        )
    else:
        yield f"dnsapi uses the existing zone {request.domain}, and leaves its present records alone."
    yield "If you delete the Zone, the zone stays at the provider."


def _publishers(request: ZoneRequest) -> Iterator[str]:
    if request.follows:
        yield f"It gets a copy of each record that Zone {request.follows} has published. Teams change nothing."
        yield "To let a team replace its copies, such as those of aliases, give it the same --owner as in the leader."
    elif not request.owners and not request.subdomains:
        yield f"Only the namespace {request.namespace} may publish records. To admit a team, add --owner NAMESPACE."
    if request.subdomains:
        yield (
            f"Each namespace with the label {request.domain}/dns=true may publish {', '.join(teams.TYPES)} at and "
            f"below NAMESPACE.{request.subdomains}.{request.domain}. Whoever may create or label a namespace chooses "
            "its names."
        )
        yield f"To keep one team from filling the zone, add spec.quotas: see {manual.page('how-to/many-teams.md')}."
    for team in request.owners:
        names = ", ".join(fqdn(name, request.domain) for name in team.patterns)
        yield f"The namespace {team.namespace} may publish {', '.join(teams.TYPES)} at {names}."
        if any(fnmatchcase(name, pattern) for name in (APEX, "_acme-challenge") for pattern in team.patterns):
            yield f"WARNING: with these names, {team.namespace} can get certificates for {request.domain} itself."
    if request.has_pipeline:
        yield "The pipeline publishes the hosts of existing and new Ingresses and routes, if the Zone admits them."
        yield (
            "It also publishes DNSEndpoints, the short form for records, if you set the chart value "
            f"{CHART_VALUE}=true. Do not set it while an ExternalDNS reads DNSEndpoints: that would publish them "
            "without the Zone's rules."
        )


def _replacements(request: ZoneRequest) -> Iterator[str]:
    yield (
        "If this Zone is already in the cluster, repeat all earlier options. The output replaces the Zone's "
        "credentials and rules, so a team that you leave out can no longer publish."
    )
    if request.creates_namespace:
        yield (
            f"If you have your own manifest for the namespace {request.namespace}, add --no-create-namespace. "
            "Otherwise kubectl apply removes that manifest's labels and annotations."
        )
        yield "Do not pass this output to kubectl delete: that would delete the namespace with all its Zones."


def _needs(request: ZoneRequest) -> Iterator[Step]:
    setup = SETUPS[request.provider]
    yield from setup.preparations(request)
    if request.secret and setup.secret_step:
        if request.creates_namespace:
            words = "If you have not applied the manifests yet, create the namespace. The next two steps need it:"
            yield Step(words, (spell_kubectl("create", "namespace", request.namespace, "--save-config"),))
        yield setup.secret_step(request)
    options = " ".join(_helm_options(_values(request)))
    words = "Give the chart dnsapi these values, with helm install or with helm upgrade --reset-then-reuse-values."
    yield Step(words + " Helm replaces a list, so add its present entries." * ("{" in options), (options,))
    if request.follows:
        command = spell_dns("plan", filename="FILE")
        yield Step("Save the manifests, and see which records cannot be copied:", (command,))
    yield Step("Apply the manifests. If kubectl said that the Provider does not exist, apply them again now.")


def _values(request: ZoneRequest) -> dict[str, Any]:
    runtime = None if request.secret else SETUPS[request.provider].runtime_values
    own = runtime(request) if runtime else {"settings": {"secretNamespaces": [request.namespace]}}
    sources = {"sources": {"enabled": True}} if request.has_pipeline else {}
    return {request.provider.name: {"enabled": True, **own}, **sources}


def _helm_options(values: Mapping[str, Any], prefix: str = "") -> Iterator[str]:
    """Yield an option for each value. --set-string keeps Helm from reading a text as a number or a boolean."""
    for key, value in values.items():
        path = prefix + key.replace(".", r"\.")
        if isinstance(value, dict):
            yield from _helm_options(value, f"{path}.")
        elif value is True:
            yield f"--set {path}=true"
        else:
            text = f"{{{','.join(value)}}}" if isinstance(value, list) else value
            yield shlex.join(["--set-string", f"{path}={text}"])


def _next_steps(request: ZoneRequest) -> Iterator[Step]:
    zone = f"zones.{GROUP}/{request.name}", "--namespace", request.namespace
    words = "Wait for the Zone. If that fails, `kubectl dns check` says why:"
    yield Step(words, (spell_kubectl("wait", *zone, "--for=condition=Programmed", "--timeout=5m"),))
    if request.follows:
        command = spell_dns("zones", namespace=request.namespace)
        yield Step("Wait until it is Equal. This also names the records that differ:", (command,))
        yield Step(
            "To answer from both providers, set spec.follows.serve to Together, and wait until it is Serving. To "
            "change providers, or for a second domain, delegate the domain to the Zone's status.nameServers."
        )
    elif SETUPS[request.provider].zone_ids and not request.zone_id:
        command = spell_kubectl("get", *zone, "--output", "jsonpath={.status.nameServers}")
        yield Step("When the zone has all its records, delegate the domain to these name servers:", (command,))
    if request.dnssec:
        words = (
            "When the domain is delegated and signing is Ready, which can take two days, enter the value of `ds` at "
            "the registrar or in the parent zone. `kubectl dns check` then compares it with public DNS:"
        )
        yield Step(words, (spell_kubectl("get", *zone, "--output", "jsonpath={.status.dnssec}"),))
    if not (request.follows or fqdn_problem("test", request.domain)):
        record, chosen = (f"test.{request.domain}", "A", "192.0.2.10"), request.name * (request.name != request.domain)
        command = spell_dns("create", *record, namespace=request.namespace, zone=chosen, wait=True)
        yield Step("Publish a record:", (command,))
