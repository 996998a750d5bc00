"""The providers that `kubectl dns check` looks at, and whether their identities are ready."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import quote

from kubectl_dns.client.cluster import Cluster, list_path
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.objects import reading
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.kinds import Identity, Provider, discover_resources, discover_versions
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from kubectl_dns.terminal.output import join_first
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.provider_table import BUILT_IN, ProviderRow
from libdnsapi.api.status.states import State, Summary, summarise


@dataclass(frozen=True, slots=True)
class InstalledProvider:
    """A provider. `declared` is False if its Provider object may not be read, so that it may not be installed."""

    name: str
    identity_kinds: tuple[tuple[str, str], ...]
    """API group and kind."""
    declared: bool = True

    @property
    def row(self) -> ProviderRow | None:
        """The provider's row in the table of built-in providers, or None."""
        return next((row for row in BUILT_IN if row.group == self.name), None)

    @property
    def has_instances(self) -> bool:
        """True for a built-in provider whose controller runs as several named instances."""
        return self.row is not None and self.row.has_instances

    def page(self, alert: str) -> str:
        """Return the section for an alert of a built-in provider, or the troubleshooting page for other providers."""
        return manual.locate_alert(f"{self.row.alert_prefix}{alert}") if self.row else "troubleshooting.md"


def installed(cluster: Cluster) -> list[InstalledProvider]:
    """Return the providers that have a Provider object, or the built-in ones if these may not be listed."""
    found = reading.list_or_explain_gap(cluster, Provider)
    if isinstance(found, GapCause):
        return [InstalledProvider(row.group, ((row.group, row.identity_kind),), declared=False) for row in BUILT_IN]
    return [InstalledProvider(provider.metadata.name, _list_identity_kinds(provider)) for provider in found]


def _list_identity_kinds(provider: Provider) -> tuple[tuple[str, str], ...]:
    resources = [version.identity.resource for version in provider.spec.versions if version.identity]
    return tuple(dict.fromkeys((resource.group, resource.kind) for resource in resources))


class _Account(NamedTuple):
    """An identity with its provider and its state."""

    identity: Identity
    provider: InstalledProvider
    summary: Summary

    @property
    def is_unchecked(self) -> bool:
        """True if the instance that the identity names has not checked its current spec."""
        return self.provider.has_instances and not self.summary.reason


def list_account_paths(providers: Sequence[InstalledProvider]) -> list[str]:
    """Return the paths that `accounts` will probably read. For a provider of another project, only discovery tells."""
    paths = []
    for provider in providers:
        if row := provider.row:
            identities = list_path(row.identity_plural, group=row.api_version)
            paths += [f"/apis/{row.group}", f"/apis/{row.api_version}", identities]
    return paths


def accounts(cluster: Cluster, providers: Sequence[InstalledProvider]) -> Finding:
    """Return one finding for the identities of all providers. A kind that cannot be read hides no other kind."""
    found, unread = _read_accounts(cluster, providers)
    wrong = [account for account in found if account.summary.state is not State.LIVE]
    if wrong:
        return _report_unready(wrong, len(found), unread)

    ready = f"{len(found)} of {len(found)} are ready"
    if not unread:
        return Finding("accounts", ExplanationResult.OK, ready)
    return Finding("accounts", ExplanationResult.UNKNOWN, "; ".join([ready, *unread] if found else unread))


def _read_accounts(cluster: Cluster, providers: Sequence[InstalledProvider]) -> tuple[list[_Account], list[str]]:
    """Return the identities, and a remark on each kind that cannot be read."""
    provider_of: dict[tuple[str, str], InstalledProvider] = {}
    for provider in providers:
        provider_of |= dict.fromkeys(provider.identity_kinds, provider)

    found = []
    unread = []
    for (group, kind), provider in provider_of.items():
        try:
            identities = _list_identities(cluster, group, kind)
        except RequestError as error:
            if error.status == FORBIDDEN:
                unread.append(f"{GapCause.of_error(error)} list {kind}")
            elif error.status != NOT_FOUND:
                unread.append(f"{kind} cannot be listed: {error.message}")
            elif provider.declared:
                unread.append(f"the kind {kind} is not installed")
        else:
            found += [_Account(identity, provider, _summarise_identity(identity)) for identity in identities]
    return found, unread


def _report_unready(wrong: Sequence[_Account], total: int, unread: Sequence[str]) -> Finding:
    """Name the identities that are not ready. Those that need a person come first, and the first decides the advice."""
    wrong = sorted(wrong, key=lambda account: account.summary.state.passes)
    named = join_first([_describe_unready(account) for account in wrong])
    message = "; ".join((f"{len(wrong)} of {total} are not ready: {named}", *unread))

    first = wrong[0]
    result = ExplanationResult.WAIT if first.summary.state.passes else ExplanationResult.FAIL
    namespace, name = first.identity.key
    where = ["--namespace", namespace] if namespace else []
    hint = spell_kubectl("describe", first.identity.kind.lower(), name, *where)
    # An instance cannot tell a denial from other failures, so it has no alert for it.
    alert = "Unavailable" if first.provider.has_instances else "Denied"
    page = "troubleshooting.md" if first.is_unchecked else first.provider.page(alert)
    return Finding("accounts", result, message, page, hint)


def _describe_unready(account: _Account) -> str:
    identity = account.identity
    if account.is_unchecked:
        return f"{identity.key} (no instance {identity.spec.instance} has checked it; see spec.instance)"
    return f"{identity.key} {account.summary.reason}".rstrip()


def _list_identities(cluster: Cluster, group: str, kind: str) -> list[Identity]:
    """List a kind. A Provider names neither its version nor its plural, so API discovery gives them."""
    for api_version in discover_versions(cluster, quote(group, safe="")):
        for resource in discover_resources(cluster, api_version):
            if resource.kind == kind and "/" not in resource.name:
                return [Identity.read(document) for document in cluster.list(resource.name, group=api_version)]
    raise RequestError(f"{group} has no kind {kind}", NOT_FOUND)


def _summarise_identity(identity: Identity) -> Summary:
    """Return an identity's state. An outside provider may report only Ready."""
    if find_condition(identity.status.conditions, ConditionType.ACCEPTED) is None:
        return summarise(identity.document, [ConditionType.READY])
    return summarise(identity.document, [ConditionType.ACCEPTED, ConditionType.READY])
