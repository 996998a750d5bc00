"""Managed pipelines of the type rfc2136. DNS cannot list the zones of a server, so the pipeline names them. Pure."""

from libdnsapi.api.externaldns.accounts.rfc2136 import identity_spec
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.externaldns.pipeline_types.rfc2136 import missing_settings, zones_of
from libdnsapi.api.providers.rfc2136.identity import RFC2136_IDENTITY_KIND, Rfc2136Identity
from libdnsapi.sources.pipelines.accounts.account import AccountType, FoundZone


def _zones(spec: PipelineSpec, _: Rfc2136Identity) -> list[FoundZone]:
    return [FoundZone(domain, domain) for domain in zones_of(spec.config or {})]


def _problem(config: dict[str, str]) -> str | None:
    missing = missing_settings(config)
    return f"without spec.zones, config needs {', '.join(missing)}" if missing else None


ACCOUNT = AccountType(RFC2136_IDENTITY_KIND, identity_spec, _zones, _problem, matches_zone_names=lambda _: False)
