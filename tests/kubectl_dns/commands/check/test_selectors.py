"""`kubectl dns check` reports each selector that somebody has added to the webhook's configuration."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import selectors
from kubectl_dns.shared.installation.finding import Finding
from tests.kubectl_dns.commands.check.installation import Listed
from webhook.configuration import configuration, service_client

OF_AKS = {
    "matchExpressions": [
        {"key": "control-plane", "operator": "NotIn", "values": ["true"]},
        {"key": "kubernetes.azure.com/managedby", "operator": "NotIn", "values": ["aks"]},
    ]
}


def build_configuration(name: str = "dnsapi-webhook", **fields: Document) -> Document:
    """Return our configuration, with these fields in every entry."""
    document: Document = configuration(service_client("dns-system", name), b"", [], name=name, acme=True)
    for entry in document["webhooks"]:
        entry.update(fields)
    return document


def check(*configurations: Document) -> list[Finding]:
    cluster = Listed({"validatingwebhookconfigurations": [*configurations]})
    return list(selectors.findings(cluster))


@pytest.mark.parametrize("empty", [{}, {"matchLabels": {}, "matchExpressions": []}])
def test_the_empty_selectors_that_the_api_server_fills_in_are_no_finding(empty: Document) -> None:
    assert check(build_configuration(), build_configuration(namespaceSelector=empty, objectSelector=empty)) == []


def test_the_selector_of_aks_is_one_warning_for_all_entries() -> None:
    patched = build_configuration(namespaceSelector=OF_AKS)
    count = len(patched["webhooks"])

    (finding,) = check(patched)

    assert finding.result == "wait"
    assert finding.message == (
        "the webhook skips namespaces with the label control-plane=true, or with the label "
        "kubernetes.azure.com/managedby=aks, so they can pass its rules. Remove the namespaceSelector that was added "
        f"to ValidatingWebhookConfiguration dnsapi-webhook, in {count} of its {count} entries"
    )


@pytest.mark.parametrize(
    ("selector", "exempted"),
    [
        ({"matchLabels": {"dns": "on"}}, "without the label dns=on"),
        ({"matchExpressions": [{"key": "a", "operator": "In", "values": ["1", "2"]}]}, "without the label a=1 or a=2"),
        ({"matchExpressions": [{"key": "a", "operator": "NotIn", "values": ["1", "2"]}]}, "with the label a=1 or a=2"),
        ({"matchExpressions": [{"key": "a", "operator": "Exists"}]}, "without the label a"),
        ({"matchExpressions": [{"key": "a", "operator": "DoesNotExist"}]}, "with the label a"),
    ],
)
def test_a_selector_in_any_one_entry_is_reported_with_what_it_exempts(selector: Document, exempted: str) -> None:
    for position in range(len(build_configuration()["webhooks"])):
        patched = build_configuration()
        entry = patched["webhooks"][position]
        entry["objectSelector"] = selector

        (finding,) = check(patched)

        assert finding.message.startswith(f"the webhook skips objects {exempted}, so")
        assert finding.message.endswith(f"in the entry {entry['name']}")


def test_each_installation_is_checked_and_no_other_projects_webhook() -> None:
    entry = {"name": "webhook.cert-manager.io", "namespaceSelector": OF_AKS}
    strangers = {"metadata": {"name": "cert-manager"}, "webhooks": [entry]}
    second = build_configuration("second-webhook", namespaceSelector=OF_AKS)

    (finding,) = check(strangers, {"metadata": {"name": "empty"}}, build_configuration(), second)

    assert "ValidatingWebhookConfiguration second-webhook" in finding.message


def test_who_may_not_read_the_configuration_gets_no_all_clear() -> None:
    (finding,) = selectors.findings(Listed({}))

    assert finding.result == "unknown"
