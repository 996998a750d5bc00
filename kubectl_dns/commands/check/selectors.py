"""Whether a selector in the webhook's configuration lets objects pass without admission.

No value of the chart sets a selector, so each one comes from a person or a platform. AKS, for example, adds one that
exempts every namespace with the label control-plane=true.
"""

from collections import Counter
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.objects import reading
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.kinds import WebhookConfiguration
from kubectl_dns.terminal import manual
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.names import GROUP

_ID = "selectors"
_SELECTED = {"namespaceSelector": "namespaces", "objectSelector": "objects"}
"""The fields of an entry, and whose labels each of them reads."""


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield a warning for each selector in the configuration of any installation."""
    configurations = reading.list_or_explain_gap(cluster, WebhookConfiguration)
    if isinstance(configurations, GapCause):
        message = f"{configurations} read whether the webhook skips some namespaces"
        yield Finding(_ID, ExplanationResult.UNKNOWN, message)
        return
    for configuration in filter(_is_ours, configurations):
        for field in _SELECTED:
            yield from _report_selectors(configuration, field)


def _is_ours(configuration: WebhookConfiguration) -> bool:
    """Go by the entries, because the configuration's own name follows Helm's release."""
    return any(entry.name.endswith(f".validate.{GROUP}") for entry in configuration.webhooks)


def _report_selectors(configuration: WebhookConfiguration, field: str) -> Iterator[Finding]:
    """Yield one warning for all entries that have the same selector in this field."""
    entries = configuration.webhooks
    counts = Counter[str]()
    first_entries: dict[str, str] = {}
    for entry in entries:
        selector = entry.namespace_selector if field == "namespaceSelector" else entry.object_selector
        # The API server fills in an empty selector, which exempts nothing.
        exempted = ", or ".join(_describe_exemptions(selector))
        if exempted:
            counts[exempted] += 1
            first_entries.setdefault(exempted, entry.name)

    for exempted, count in counts.items():
        where = f"the entry {first_entries[exempted]}" if count == 1 else f"{count} of its {len(entries)} entries"
        message = (
            f"the webhook skips {_SELECTED[field]} {exempted}, so they can pass its rules. Remove the {field} that "
            f"was added to ValidatingWebhookConfiguration {configuration.metadata.name}, in {where}"
        )
        yield Finding(_ID, ExplanationResult.WAIT, message, manual.WEBHOOK_SELECTORS)


def _describe_exemptions(selector: LabelSelector) -> Iterator[str]:
    """Yield the opposite of each requirement. One that is not met is enough to skip the webhook."""
    for key, value in selector.match_labels.items():
        yield f"without the label {key}={value}"
    for requirement in selector.match_expressions:
        key = requirement.key
        labels = " or ".join(f"{key}={value}" for value in requirement.values) or key
        excludes = requirement.operator in ("NotIn", "DoesNotExist")
        yield f"with the label {labels}" if excludes else f"without the label {labels}"
