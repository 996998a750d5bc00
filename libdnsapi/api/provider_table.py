"""The built-in providers, one row for each. CRDs, charts, rights, alerts and webhook entries are derived from it.

Where a cluster is at hand, ask its Provider objects instead: they include the providers of other projects.
The help of `dnsapi crds` imports this module, so it must not import models.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from importlib import import_module
from types import ModuleType

from libdnsapi.api.names import GROUP, VERSION

INSTANCE_PATTERN = "^[a-z]([-a-z0-9]{0,18}[a-z0-9])?$"
"""For the instances of the bridge. Short, because it becomes a part of the names of Kubernetes objects."""


@dataclass(frozen=True, slots=True)
class Right:
    """A rule of a ClusterRole."""

    group: str
    resources: tuple[str, ...]
    verbs: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ProviderRow:
    """The facts about one provider that code outside of its folder needs."""

    name: str
    """The component's name, in lower-case letters and digits. Chart, image, extra and metrics are named after it."""
    title: str
    """The name for people."""
    identity_kind: str
    pipeline_type: str = ""
    """The `spec.type` of a DNSProvider that uses only this provider's Zones. Empty: only `dns-api` reaches them."""
    adopts_by_name: bool = False
    """True if a pipeline with `adoption: Matching` gives its RecordSets `adoption.enabled`."""
    extra_rights: tuple[Right, ...] = ()
    """What its controller needs in addition to the rights of every provider's controller."""
    parent_folder: str = "providers"
    """The folder of the repository that holds its package."""
    more_pipeline_types: tuple[str, ...] = ()
    """Further types, where ExternalDNS has several providers for one cloud."""
    import_format: str = ""
    """The `--format` of its own listing. `kubectl_dns/readers/<name>.py` reads that, and its Terraform resources."""
    instance_pattern: str = ""
    """The pattern for names of its instances, if it has any."""
    keeps_ttls: bool = False
    """True if its RecordSets have `adoption.keepTTL`, because an edit can leave a name empty for a moment."""
    standby_options: tuple[tuple[str, object], ...] = ()
    """The options with which a member of a routing group gets clients only if no other member can."""
    has_visibility_in_class: bool = True
    """False if only its identities say whether zones are private. Otherwise a class without `zoneType` is public."""
    is_cloud: bool = False
    """True if the internet asks each of its zones that is not private. Other servers may be inside a company."""
    is_marked_by_class: bool = False
    """True if only `zoneType` in a ZoneClass can tell who asks its zones."""
    can_serve_together: bool = True
    """False if its controller cannot add name servers to the apex NS."""
    wildcards_cover_empty_names: bool = False
    """True if a wildcard also answers for a name that has only records below it, unlike RFC 4592."""
    can_be_passive: bool = True
    """False if its Zones cannot have `activePassive`, which needs a current read of one name before each write."""
    reports_signing: bool = True
    """False if its controller cannot read a zone's DNSSEC keys, so that a Zone never offers a DS."""
    describes_pipelines: bool = False
    """True if modules of its name describe the settings of its pipelines, and the flags of ExternalDNS for them."""
    has_identity_rules: bool = False
    """True if `webhook/validators/<kind>.py` checks its identities. Otherwise the rules for any identity apply."""

    @property
    def has_instances(self) -> bool:
        """True if the provider runs a separate controller for each instance.

        Each has the Lease `<process>-<instance>` and the controllerName `<group>/<instance>`.
        """
        return bool(self.instance_pattern)

    @property
    def group(self) -> str:
        """The API group of its identities. This is also the name of its Provider object."""
        return f"{self.name}.{GROUP}"

    @property
    def api_version(self) -> str:
        """The `apiVersion` of its identities."""
        return f"{self.group}/{VERSION}"

    @property
    def identity_plural(self) -> str:
        """The resource name of its identities, such as route53identities."""
        singular = self.identity_kind.lower()
        return f"{singular[:-1]}ies" if singular.endswith("y") else f"{singular}s"

    @property
    def controller_name(self) -> str:
        """The default `controllerName` of its ZoneClasses."""
        return f"{self.group}/controller"

    @property
    def process(self) -> str:
        """The name of its lease, image and script, such as dnsapi-route53."""
        return f"dnsapi-{self.name}"

    @property
    def package(self) -> str:
        """The Python package of its controller."""
        return f"{self.name}_controller"

    @property
    def folder(self) -> str:
        """The path of the provider's controller package in the repository."""
        return f"{self.parent_folder}/{self.package}" if self.parent_folder else self.package

    @property
    def alert_prefix(self) -> str:
        """The start of the names of its alerts, such as DnsapiRoute53."""
        return f"Dnsapi{self.name.capitalize()}"


BUILT_IN = (
    ProviderRow(
        "route53",
        "Route 53",
        "Route53Identity",
        pipeline_type="aws",
        adopts_by_name=True,
        has_identity_rules=True,
        parent_folder="",
        is_cloud=True,
        standby_options=(("weight", 0), ("failover", "Secondary")),
    ),
    ProviderRow(
        "cloudflare",
        "Cloudflare",
        "CloudflareIdentity",
        pipeline_type="cloudflare",
        adopts_by_name=True,
        has_identity_rules=True,
        is_cloud=True,
        wildcards_cover_empty_names=True,  # on its standard name servers
    ),
    ProviderRow(
        "rfc2136",
        "DNS servers",
        "Rfc2136Identity",
        pipeline_type="rfc2136",
        is_marked_by_class=True,
        adopts_by_name=True,
        has_identity_rules=True,
    ),
    ProviderRow(
        "google",
        "Google Cloud DNS",
        "GoogleIdentity",
        pipeline_type="google",
        adopts_by_name=True,
        has_identity_rules=True,
        import_format="gcloud",
        is_cloud=True,
        describes_pipelines=True,
        has_visibility_in_class=False,
    ),
    ProviderRow(
        "azure",
        "Azure",
        "AzureIdentity",
        pipeline_type="azure",
        more_pipeline_types=("azure-private-dns",),
        adopts_by_name=True,
        has_identity_rules=True,
        import_format="azure",
        is_cloud=True,
        describes_pipelines=True,
        reports_signing=False,
    ),
    ProviderRow(
        "bridge",
        "Webhook providers",
        "BridgeIdentity",
        pipeline_type="webhook",
        adopts_by_name=True,
        has_identity_rules=True,
        instance_pattern=INSTANCE_PATTERN,
        describes_pipelines=True,
        keeps_ttls=True,
        can_serve_together=False,
        can_be_passive=False,
        reports_signing=False,
    ),
)

PIPELINE_PROVIDERS = {
    type_: row for row in BUILT_IN for type_ in (row.pipeline_type, *row.more_pipeline_types) if type_
}
"""The providers that have a type of pipeline, by that type."""
DESCRIBING_PROVIDERS = tuple(row for row in BUILT_IN if row.describes_pipelines)


def is_standby(provider: str, options: Mapping[str, object] | None) -> bool:
    """Return True if a member with these options is a standby. `provider` is the name of the Provider object."""
    settings = (setting for row in BUILT_IN if row.group == provider for setting in row.standby_options)
    return options is not None and any(setting in options.items() for setting in settings)


def import_modules(pattern: str, rows: Iterable[ProviderRow]) -> dict[ProviderRow, ModuleType]:
    """Import one module for each of these providers. `{}` in the pattern is the provider's name.

    A missing module is an error. If it were skipped, its rules would be lost without a sign.
    """
    return {row: import_module(pattern.format(row.name)) for row in rows}


def wildcards_cover_empty_names(provider: str) -> bool:
    """Return True if the Provider of this name is known to answer for empty non-terminals from a wildcard."""
    return any(row.wildcards_cover_empty_names and row.group == provider for row in BUILT_IN)


def is_marked_by_class(provider: str) -> bool:
    """Return True if the Provider of this name is known to leave it to a ZoneClass who asks a zone."""
    return any(row.is_marked_by_class and row.group == provider for row in BUILT_IN)


def lacks_signing_reports(provider: str) -> bool:
    """Return True if the Provider of this name is known to report no DNSSEC keys."""
    return any(not row.reports_signing and row.group == provider for row in BUILT_IN)
