"""What a type of pipeline takes. A provider describes its types as `TYPES` in the module of its name here."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class Setting:
    """A key of `spec.config`. Its value must match `pattern` as a whole; `words` says so, such as "must be a port"."""

    pattern: str
    words: str
    is_required: bool = False
    """True if a managed pipeline needs it."""
    is_of_identity: bool = True
    """True if it has no effect beside `spec.zones`, because existing Zones have their own identity."""
    names_account: bool = False
    """True if two pipelines with different values never find the same zone."""
    is_immutable: bool = False
    """True if it cannot change, because the pipeline's Zones are bound to its value."""


@dataclass(frozen=True, slots=True)
class PipelineType:
    """A `spec.type` whose identity sees either public or private zones."""

    settings: Mapping[str, Setting] = field(default_factory=dict)
    secret_key: str = ""
    """The key in the Secret of `spec.credentialsRef`. Empty if the identity has no credentials."""
    has_runtime: bool = False
    """True if a ClusterDNSProvider without `spec.credentialsRef` uses the controller's own credentials."""
    visibility: str = "public"
    """Or private."""
    has_private_zones: bool = True
    """False if the provider's Zones never report that they are private."""
    visibility_key: str = ""
    """A setting that replaces `visibility`. Without it in `spec.config`, existing Zones of both kinds are used."""
    zone_ids: tuple[tuple[str, ...], ...] = ()
    """The paths in a Zone's adoption or provider data whose values `spec.zoneIDFilter` is compared with."""
    problems: Callable[[Mapping[str, str], bool], Iterable[tuple[str, str]]] = lambda _config, _has_secret: ()
    """Returns further keys of a managed pipeline that are wrong, each with the reason."""

    def wanted_visibility(self, config: Mapping[str, str], *, is_managed: bool) -> str:
        """Return the zone visibility that a pipeline asks for: `public`, `private` or `any`."""
        if not self.visibility_key:
            return self.visibility
        return config.get(self.visibility_key, self.visibility if is_managed else "any")

    def managed_problems(self, config: Mapping[str, str], *, has_secret: bool) -> Iterator[tuple[str, str]]:
        """Yield the keys that keep a managed pipeline from getting an identity, each with the reason."""
        for key, setting in self.settings.items():
            if setting.is_required and key not in config:
                yield key, "is required without spec.zones"
        yield from self.problems(config, has_secret)
