"""The kinds of story: the usual one for each provider, and those about one subject. Several providers take turns."""

from tests.simulation.acme.author import RENEWING, ChallengesAuthor, RenewalsAuthor, WildcardAuthor
from tests.simulation.active_passive.author import RebuildsAuthor
from tests.simulation.active_passive.namesake_author import NamesakesAuthor
from tests.simulation.authors import lists, policies, protection, short, unmanaged
from tests.simulation.authors.active_passive import SwitchesAuthor
from tests.simulation.authors.author import Author
from tests.simulation.authors.azure import AzureAuthor
from tests.simulation.authors.bridge import BridgeAuthor
from tests.simulation.authors.budget import BudgetAuthor
from tests.simulation.authors.bulks import BulksAuthor, ProtectedBulksAuthor
from tests.simulation.authors.choices import ChoicesAuthor
from tests.simulation.authors.dates import with_dates
from tests.simulation.authors.delegation import DelegationAuthor
from tests.simulation.authors.dnssec_server import SigningAuthor
from tests.simulation.authors.edits import EditsAuthor
from tests.simulation.authors.gitops import GitOpsAuthor
from tests.simulation.authors.groups import GroupsAuthor
from tests.simulation.authors.init_rules import InitAuthor, InitOtherNamesAuthor
from tests.simulation.authors.marked_namespaces import MarkedNamespacesAuthor
from tests.simulation.authors.networks import NetworksAuthor
from tests.simulation.authors.other_names import OtherNamesAuthor
from tests.simulation.authors.outages import OutageAuthor, SourcesOutageAuthor
from tests.simulation.authors.quota_disposables import DisposablesAuthor
from tests.simulation.authors.quotas import ProtectedQuotasAuthor, QuotasAuthor
from tests.simulation.authors.restores import RestoresAuthor
from tests.simulation.authors.revocations import RevocationsAuthor
from tests.simulation.authors.room import RoomAuthor
from tests.simulation.authors.rules import RulesAuthor
from tests.simulation.authors.sharing import SharingAuthor
from tests.simulation.authors.sight import BridgeSightAuthor, SightAuthor
from tests.simulation.authors.zone_namespace import ZoneNamespaceAuthor
from tests.simulation.dnssec.author import DnssecAuthor
from tests.simulation.dnssec.provider import SIGNERS
from tests.simulation.followers.authors import PAIR_AUTHORS
from tests.simulation.reports.authors import with_reports, with_troubles
from tests.simulation.sources.authors import (
    ChildAuthor,
    FloodAuthor,
    PipelinesAuthor,
    RoutingAuthor,
    SourcesAuthor,
    SourcesBulksAuthor,
)
from tests.simulation.sources.private_author import PrivateAuthor
from tests.simulation.sources.protection import (
    OtherNamesSourcesAuthor,
    ProtectedPipelinesAuthor,
    ProtectedRoutingAuthor,
    ProtectedSourcesAuthor,
    UnmanagedSourcesAuthor,
)
from tests.simulation.sources.provider_authors import InsideAuthor, ProxyAuthor
from tests.simulation.sources.rebuild_author import RebuildAuthor
from tests.simulation.world.providers import PROVIDERS

SHORT = {
    kind: (author.PROVIDERS, author)
    for kind, author in {
        "short": short.ShortAuthor,
        "short-races": short.RacesAuthor,
        "short-restores": short.RestoreAuthor,
        "short-orders": short.OrdersAuthor,
    }.items()
}
"""The search leaves these out. Their fixed seeds notice some safety rules."""
HEARD = {
    "groups": RoutingAuthor,
    "child": ChildAuthor,
    "private": PrivateAuthor,
    "strangers": UnmanagedSourcesAuthor,
    "other-names": OtherNamesSourcesAuthor,
}
TROUBLED = {"sources": SourcesAuthor, "protected": ProtectedSourcesAuthor, "pipelines": ProtectedPipelinesAuthor}
"""The judge of reports listens to these stories about the sources. The troubled ones also have lasting troubles."""
OTHER_PROVIDERS = ("cloudflare", "rfc2136", "google", "azure", "bridge")
CLOUDS = ("cloudflare", "route53", "google", "azure")
ELSEWHERE = {
    "elsewhere": (OTHER_PROVIDERS, SourcesAuthor),
    "elsewhere-pipelines": (OTHER_PROVIDERS, PipelinesAuthor),
    "elsewhere-protected": (OTHER_PROVIDERS, ProtectedPipelinesAuthor),
    "elsewhere-reports": (OTHER_PROVIDERS, with_reports(ProtectedSourcesAuthor)),
    "elsewhere-troubles": (OTHER_PROVIDERS, with_reports(with_troubles(SourcesAuthor))),
    "proxy": ("cloudflare", ProxyAuthor),
    "proxy-troubles": ("cloudflare", with_reports(with_troubles(ProxyAuthor))),
    "inside": (CLOUDS, InsideAuthor),
    "inside-troubles": (CLOUDS, with_reports(with_troubles(InsideAuthor))),
}
"""The stories with source objects that are not only about Route 53."""
KINDS: dict[str, tuple[str | tuple[str, ...], type[Author]]] = {
    **{provider: (provider, Author) for provider in PROVIDERS},
    "azure": ("azure", AzureAuthor),
    "bridge": ("bridge", BridgeAuthor),
    "route53-edits": ("route53", EditsAuthor),
    "route53-groups": ("route53", GroupsAuthor),
    "route53-shared": ("route53", SharingAuthor),
    "route53-private": ("route53", NetworksAuthor),
    "route53-delegation": ("route53", DelegationAuthor),
    "rfc2136-signed": ("rfc2136", SigningAuthor),
    "rules": (("cloudflare", "google", "azure"), RulesAuthor),
    "route53-rules": ("route53", RulesAuthor),
    "gitops": (("google", "rfc2136", "cloudflare", "azure"), GitOpsAuthor),
    "route53-gitops": ("route53", GitOpsAuthor),
    "revocations": (("rfc2136", "cloudflare", "route53", "azure"), RevocationsAuthor),
    "zone-namespace": (("route53", "rfc2136", "cloudflare", "google"), ZoneNamespaceAuthor),
    "expiry": (("route53", "cloudflare", "rfc2136", "google"), lists.ExpiryAuthor),
    "protected-expiry": (("route53", "rfc2136", "cloudflare"), lists.ProtectedExpiryAuthor),
    "sources-expiry": ("route53", lists.SourcesExpiryAuthor),
    "etcd": (("route53", "cloudflare", "rfc2136", "google", "azure"), lists.EtcdAuthor),
    "protected-etcd": (("route53", "rfc2136", "cloudflare"), lists.ProtectedEtcdAuthor),
    "sources": ("route53", SourcesAuthor),
    "sources-bulks": ("route53", SourcesBulksAuthor),
    "sources-floods": ("route53", FloodAuthor),
    "sources-groups": ("route53", RoutingAuthor),
    "sources-pipelines": ("route53", PipelinesAuthor),
    "sources-child": ("route53", ChildAuthor),
    "sources-private": ("route53", PrivateAuthor),
    "sources-rebuilt": ("route53", RebuildAuthor),
    "route53-restores": ("route53", RestoresAuthor),
    "restores": (("cloudflare", "rfc2136", "google", "azure"), RestoresAuthor),
    **{f"{each}-unseen": (each, SightAuthor) for each in ("route53", "cloudflare", "rfc2136", "google", "azure")},
    "bridge-unseen": ("bridge", BridgeSightAuthor),
    **{f"{each}-budget": (each, BudgetAuthor) for each in ("route53", "cloudflare")},
    "full": (("route53", "cloudflare", "azure", "google"), RoomAuthor),
    "limited": (("route53", "rfc2136", "cloudflare", "google", "azure"), QuotasAuthor),
    "protected-limited": (("route53", "rfc2136", "cloudflare"), ProtectedQuotasAuthor),
    "bulks": (("route53", "rfc2136", "cloudflare"), BulksAuthor),
    "protected-bulks": (("route53", "rfc2136", "cloudflare"), ProtectedBulksAuthor),
    "protected": (("cloudflare", "rfc2136", "google", "ids-only", "no-promises"), protection.ProtectionAuthor),
    "protected-route53": ("route53", protection.ProtectionAuthor),
    "protected-azure": ("azure", protection.ProtectedAzureAuthor),
    "protected-bridge": ("bridge", protection.ProtectedBridgeAuthor),
    "protected-groups": ("route53", protection.ProtectedGroupsAuthor),
    "protected-gitops": (("route53", "rfc2136", "cloudflare", "google", "azure"), protection.ProtectedGitOpsAuthor),
    "protected-small": (("route53", "rfc2136", "cloudflare"), protection.SmallZoneAuthor),
    "protected-choices": (("route53", "rfc2136", "cloudflare"), ChoicesAuthor),
    "protected-disposables": (("route53", "rfc2136", "cloudflare"), DisposablesAuthor),
    "protected-outage": (("route53", "rfc2136", "cloudflare"), OutageAuthor),
    "policies": (("route53", "rfc2136", "cloudflare"), policies.PolicyAuthor),
    "protected-policies": (("route53", "rfc2136", "cloudflare"), policies.ProtectedPolicyAuthor),
    "sources-policies": ("route53", policies.SourcesPolicyAuthor),
    "protected-labels": (("route53", "rfc2136", "cloudflare"), policies.LabelsAuthor),
    "sources-outage": ("route53", SourcesOutageAuthor),
    "protected-sources": ("route53", ProtectedSourcesAuthor),
    "protected-sources-groups": ("route53", ProtectedRoutingAuthor),
    "protected-pipelines": ("route53", ProtectedPipelinesAuthor),
    "protected-delegation": ("route53", protection.ProtectedDelegationAuthor),
    "protected-restores": (("route53", "rfc2136", "cloudflare", "google", "azure"), protection.ProtectedRestoresAuthor),
    "protected-shared": ("route53", protection.ProtectedSharingAuthor),
    "protected-old": (("route53", "rfc2136", "cloudflare"), protection.OldZoneAuthor),
    "unmanaged": (("route53", "rfc2136", "google"), unmanaged.UnmanagedAuthor),
    "unmanaged-stepwise": (("azure", "no-promises"), unmanaged.UnmanagedWithoutHttpsAuthor),
    "unmanaged-proxy": ("cloudflare", unmanaged.UnmanagedProxyAuthor),
    "other-names": (OtherNamesAuthor.PROVIDERS, OtherNamesAuthor),
    "marked-namespaces": (MarkedNamespacesAuthor.PROVIDERS, MarkedNamespacesAuthor),
    "init": (("route53", "cloudflare", "rfc2136", "google", "azure"), InitAuthor),
    "init-other-names": (OtherNamesAuthor.PROVIDERS, InitOtherNamesAuthor),
    "sources-unmanaged": ("route53", UnmanagedSourcesAuthor),
    "sources-other-names": ("route53", OtherNamesSourcesAuthor),
    "switches": (SwitchesAuthor.PROVIDERS, SwitchesAuthor),
    "rebuilds": (RebuildsAuthor.PROVIDERS, RebuildsAuthor),
    "namesakes": (NamesakesAuthor.PROVIDERS, NamesakesAuthor),
    "challenges": (tuple(PROVIDERS), ChallengesAuthor),
    "challenges-wildcard": (tuple(PROVIDERS), WildcardAuthor),
    "challenges-alone": (RENEWING, RenewalsAuthor),
    "dnssec": (tuple(SIGNERS), DnssecAuthor),
    **{kind: (author.LEADERS, author) for kind, author in PAIR_AUTHORS.items()},
    "dates": (("route53", "rfc2136", "cloudflare", "google"), with_dates(protection.ProtectionAuthor)),
    "dates-azure": ("azure", with_dates(protection.ProtectedAzureAuthor)),
    "dates-bridge": ("bridge", with_dates(protection.ProtectedBridgeAuthor)),
    "dates-sources": ("route53", with_dates(ProtectedSourcesAuthor, "sources")),
    "dates-challenges": (tuple(PROVIDERS), with_dates(ChallengesAuthor, "sources")),
    "dates-dnssec": (tuple(SIGNERS), with_dates(DnssecAuthor)),
    "dates-followers": (PAIR_AUTHORS["followers"].LEADERS, with_dates(PAIR_AUTHORS["followers"])),
    "dates-switches": (SwitchesAuthor.PROVIDERS, with_dates(SwitchesAuthor)),
    "reports": (("route53", "cloudflare", "rfc2136", "google"), with_reports(Author)),
    "reports-protected": (("route53", "rfc2136", "cloudflare"), with_reports(protection.ProtectionAuthor)),
    "reports-unmanaged": (("route53", "rfc2136", "google"), with_reports(unmanaged.UnmanagedAuthor)),
    **{f"reports-{kind}": ("route53", with_reports(author)) for kind, author in HEARD.items()},
    **{f"troubles-{kind}": ("route53", with_reports(with_troubles(author))) for kind, author in TROUBLED.items()},
    **ELSEWHERE,
    **SHORT,
}
