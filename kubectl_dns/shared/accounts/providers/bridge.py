"""The bridge: the instance and the zone's witness. The credentials belong to the instance."""

from collections.abc import Iterator, Mapping
from contextlib import suppress

from kubectl_dns.objects.names import canonical
from kubectl_dns.shared.accounts.model import ProviderOption, ProviderSetup, ZoneRequest
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.accounts.bridge import identity_spec
from libdnsapi.api.externaldns.pipeline_types.bridge import (
    INSTANCE,
    RECORD_TYPES,
    TXT,
    ZONES,
    entries,
    zone_problems,
    zones_of,
)
from libdnsapi.api.providers.bridge.identity import BridgeIdentity
from libdnsapi.api.providers.bridge.names import controller_name
from libdnsapi.dns.names import domain_name_problem


def _completed(config: Mapping[str, str], domain: str) -> Mapping[str, str]:
    if ZONES not in config:
        return config
    default = "example.com" if domain_name_problem(domain) else domain  # a wrong DOMAIN is not the witness's fault
    return {**config, ZONES: ",".join(_with_domain(entry, default) for entry in entries(config[ZONES]))}


def _with_domain(entry: str, default: str) -> str:
    domain, _, witness = entry.rpartition("=")
    with suppress(ValueError):  # the rules for the config report it
        domain = canonical(domain or default)
    return f"{domain}={witness}"


def _problems(request: ZoneRequest) -> Iterator[tuple[str, str]]:
    if ZONES in request.config and (domain_name_problem(request.domain) or any(zone_problems(request.config[ZONES]))):
        return
    if all(zone.domain != request.domain for zone in zones_of(request.config)):
        yield ZONES, "must name an existing record of this zone that dnsapi will not manage, such as _dnsapi/TXT"


def _preparations(request: ZoneRequest) -> Iterator[Step]:
    witnesses = tuple(f"{zone.witness_name} {zone.witness.type}" for zone in zones_of(request.config))
    yield Step("Make sure that each witness exists at the provider. While it is missing, all changes wait:", witnesses)
    yield Step(
        f"Put the provider's image and credentials into the chart value bridge.instances.{request.config[INSTANCE]}"
        ".webhook. The credentials need the same rights as with ExternalDNS: to list and change the zone's records."
    )


SETUP = ProviderSetup(
    options=(
        ProviderOption(INSTANCE, "NAME", "The instance, a key of the chart value bridge.instances. Required."),
        ProviderOption(
            ZONES,
            "[DOMAIN=]NAME/TYPE",
            "A record in the zone that you manage yourself. Required. Add one for each child zone at this provider.",
            name="witness",
            is_repeatable=True,
        ),
        ProviderOption(
            RECORD_TYPES, "TYPES", "The types that the provider writes and lists. Default: A,AAAA,CNAME,TXT."
        ),
        ProviderOption(TXT, "FORM", "How the provider takes TXT values: Quoted (the default), Bare or QuotedWrites."),
    ),
    model=BridgeIdentity,
    identity=identity_spec,
    preparations=_preparations,
    runtime_values=lambda request: {
        "instances": {request.config[INSTANCE]: {"identityNamespaces": [request.namespace]}}
    },
    completed=_completed,
    problems=_problems,
    controller_name=lambda request: controller_name(request.config[INSTANCE]),
)
