"""The providers that `kubectl dns check` looks at, and whether their identities are ready."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from urllib.parse import quote

from kubectl_dns.client.cluster import Cluster, conditions
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding, some
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api._providers import BUILT_IN, ProviderRow
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.states import State, Summary, summarise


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

    def page(self, alert: str) -> str:
        """Return the runbook for an alert of a built-in provider, or the troubleshooting page for other providers."""
        return f"runbooks/{self.row.alert_prefix}{alert}.md" if self.row else "troubleshooting.md"


def installed(cluster: Cluster) -> list[InstalledProvider]:
    """Return the providers that have a Provider object, or the built-in ones if these may not be listed."""
    try:
        found = cluster.list("providers")
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return [InstalledProvider(row.group, ((row.group, row.identity_kind),), declared=False) for row in BUILT_IN]
    return [InstalledProvider(one["metadata"]["name"], tuple(dict.fromkeys(_identity_kinds(one)))) for one in found]


def _identity_kinds(provider: Document) -> Iterator[tuple[str, str]]:
    for version in provider["spec"]["versions"]:
        if identity := version.get("identity"):
            yield identity["resource"]["group"], identity["resource"]["kind"]


def accounts(cluster: Cluster, providers: Sequence[InstalledProvider]) -> Finding:
    """Return one finding for the identities of all providers. A kind that cannot be read hides no other kind."""
    found: list[tuple[Document, InstalledProvider]] = []
    unread: list[str] = []
    for (group, kind), provider in {kind: one for one in providers for kind in one.identity_kinds}.items():
        try:
            found += [(one, provider) for one in _identities(cluster, group, kind)]
        except RequestError as error:
            if error.status == FORBIDDEN:
                unread.append(f"you may not list {kind}")
            elif error.status != NOT_FOUND:
                unread.append(f"{kind} cannot be listed: {error.message}")
            elif provider.declared:
                unread.append(f"the kind {kind} is not installed")
    wrong = [(one, provider) for one, provider in found if _summary(one).state is not State.LIVE]
    if wrong:
        wrong.sort(key=lambda one: _summary(one[0]).state.passes)
        named = some([f"{_name(one)} {_unclaimed(one, its) or _summary(one).reason}".rstrip() for one, its in wrong])
        message = "; ".join((f"{len(wrong)} of {len(found)} are not ready: {named}", *unread))
        first, provider = wrong[0]
        result = ExplanationResult.WAIT if _summary(first).state.passes else ExplanationResult.FAIL
        where = ["--namespace", namespace] if (namespace := first["metadata"].get("namespace")) else []
        hint = spell_kubectl("describe", first["kind"].lower(), first["metadata"]["name"], *where)
        # An instance cannot tell a denial from other failures, so it has no alert for it.
        alert = "Unavailable" if provider.row and provider.row.has_instances else "Denied"
        page = "troubleshooting.md" if _unclaimed(first, provider) else provider.page(alert)
        return Finding("accounts", result, message, page, hint)
    ready = [f"{len(found)} of {len(found)} are ready"] if found or not unread else []
    result = ExplanationResult.UNKNOWN if unread else ExplanationResult.OK
    return Finding("accounts", result, "; ".join((*ready, *unread)))


def _identities(cluster: Cluster, group: str, kind: str) -> list[Document]:
    """List a kind. A Provider names neither its version nor its plural, so API discovery gives them."""
    for version in cluster.request("GET", f"/apis/{quote(group, safe='')}").document["versions"]:
        for resource in cluster.request("GET", f"/apis/{version['groupVersion']}").document["resources"]:
            if resource["kind"] == kind and "/" not in resource["name"]:
                return cluster.list(resource["name"], group=version["groupVersion"])
    raise RequestError(f"{group} has no kind {kind}", NOT_FOUND)


def _unclaimed(identity: Document, provider: InstalledProvider) -> str:
    """Return a remark if the instance that an identity names has not checked its current spec."""
    is_unchecked = provider.row and provider.row.has_instances and not _summary(identity).reason
    return f"(no instance {identity['spec']['instance']} has checked it; see spec.instance)" if is_unchecked else ""


def _name(identity: Document) -> str:
    return "/".join(filter(None, (identity["metadata"].get("namespace"), identity["metadata"]["name"])))


def _summary(identity: Document) -> Summary:
    """Return an identity's state. An outside provider may report only Ready."""
    has_accepted = ConditionType.ACCEPTED in conditions(identity)
    return summarise(
        identity, (ConditionType.ACCEPTED, ConditionType.READY) if has_accepted else (ConditionType.READY,)
    )
